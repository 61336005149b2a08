//! Finds the commands in what people have: scripts, Markdown files, transcripts of terminals, pasted blocks.
//!
//! Commands stand in code blocks or on lines of their own, with or without a prompt such as `$`. Prose and pasted
//! output are skipped and counted, so a command inside a sentence does not run. Placeholders such as `<group>` are
//! refused, and setup commands such as `tar` do nothing.
//!
//! - A line without a prompt is a command if it names a known program or looks like one, for example by its flags. In a
//!   script, every line that could be a command counts, so that a mistyped program is reported.
//! - `#` begins a comment, unless the block has no other commands, in which case it is the prompt of root.
//! - Lines below a console producer become its records, as do later lines that begin with `>`, until `^C`.
//! - Text below `vi plan.json` or `cat plan.json` becomes that file if a later flag names it. Other files are looked up
//!   beside the notes.
//! - If the notes show a broker in the output of `ps`, `kill` accepts that process id.
//! - A `.bat` file may use `set`, `%NAME%`, `rem` and `timeout /t`.
//!
//! | module | job |
//! |---|---|
//! | `markdown` | finds the code blocks of a file |
//! | `shown_files` | finds the JSON and properties files that notes show |
//! | `reader` | divides the lines of blocks into commands, records, output and prose |
//! | `prompts`, `command_lines`, `text_lines` | recognise the form of a single line |
//! | `open_command` | collects the lines of a command |
//! | `batch` | translates the lines of batch files |
//! | `typed` | reads the lines that a person types or pastes |
//! | `entered` | a command with its output |

mod batch;
mod command_lines;
mod entered;
mod markdown;
mod open_command;
mod prompts;
mod reader;
mod shown_files;
mod text_lines;
mod typed;

pub use entered::{EnteredCommand, NoteLine, Passage, Position};
pub use reader::{Notes, NotesFormat};
pub(crate) use text_lines::{is_elision, is_log, is_tool_output};
pub use typed::Lines;

/// Returns the commands of a file: all lines of a script, or the code blocks of a Markdown file.
pub fn commands(text: &str, is_markdown: bool) -> Vec<EnteredCommand> {
    let format = if is_markdown {
        NotesFormat::Markdown
    } else {
        NotesFormat::Script
    };
    Notes::read(text, format).commands
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scripts(text: &str, is_markdown: bool) -> Vec<String> {
        let found = commands(text, is_markdown).into_iter();
        found.map(|entered| entered.script.trim_end().to_owned()).collect()
    }

    #[track_caller]
    fn check(text: &str, expected: &[&str]) {
        assert_eq!(scripts(text, false), expected, "{text}");
    }

    #[test]
    fn prompts_are_removed_and_output_is_skipped() {
        for prompt in [
            "$ ",
            "[root@host ~]# ",
            "user@host:~/kafka$ ",
            "bash-4.4$ ",
            "me@mac kafka % ",
            "PS C:\\kafka> ",
            "C:\\kafka>",
            "[zk: localhost:2181(CONNECTED) 0] ",
        ] {
            check(
                &format!("{prompt}kafka-topics --list\norders\n"),
                &["kafka-topics --list"],
            );
        }
        check("log.dirs=/var/lib/kafka-1\n$ ls\n", &["ls"]);
        check("# a comment\nls > x", &["# a comment", "ls > x"]);
    }

    #[test]
    fn one_prompt_does_not_silence_the_other_commands() {
        check(
            "kafka-topics --list\n$ export A=1\nB=2\n./bin/kafka-topics.sh --list\norders\n",
            &[
                "kafka-topics --list",
                "export A=1",
                "B=2",
                "./bin/kafka-topics.sh --list",
            ],
        );
    }

    #[test]
    fn a_table_between_commands_is_output() {
        let found = commands(
            "kafka-topics --describe\nTopic: t\tPartitionCount: 1\n\tTopic: t\nls\n",
            false,
        );
        assert_eq!(found.len(), 2);
        assert_eq!(found[1].outputs().len(), 2);
    }

    #[test]
    fn a_command_may_have_several_lines() {
        check("a \\\n  --b \\\n  c\nd", &["a   --b   c", "d"]);
        check("a ^\n --b\n", &["a  --b"]);
        check("echo '{\n}' > x\nd", &["echo '{\n}' > x", "d"]);
        check("# it ends with \\\nd", &["# it ends with \\", "d"]);
        check("$ a \\\n  > --b \\   # why\n  > --c\n", &["a --b --c"]);
        check(
            "for i in 1 2\ndo\n  a $i\ndone\nd",
            &["for i in 1 2\ndo\n  a $i\ndone", "d"],
        );
        check("a |\n  b\nd", &["a |\n  b", "d"]);
    }

    #[test]
    fn a_here_document_belongs_to_its_command() {
        let found = commands("cat <<EOF > x.json\n{ it's\n}\nEOF\nd\n", false);
        assert_eq!(found.len(), 2);
        assert_eq!(found[0].lines.len(), 4);
    }

    #[test]
    fn records_are_typed_below_a_producer() {
        let found = commands(
            "$ kafka-console-producer.sh --topic t\n>good morning\n>good night\n>^C\n$ ls\n",
            false,
        );
        assert_eq!(found[0].records.as_deref(), Some("good morning\ngood night\n"));
        assert_eq!(found.len(), 2);
        let found = commands("kafka-console-producer --topic t\nhello\nkafka-topics --list\n", false);
        assert_eq!(found[0].records.as_deref(), Some("hello\n"));
        assert_eq!(found.len(), 2);
        let piped = commands("echo a | kafka-console-producer --topic t\nls\n", false);
        assert_eq!((piped.len(), piped[0].records.as_deref()), (2, None));
    }

    #[test]
    fn a_pasted_block_is_read_like_a_file() {
        let read = |text: &str| Lines::default().paste(text);
        for text in [
            "$ kafka-topics --create --topic t\nCreated topic t.\n$ ls\n",
            "$ kafka-console-producer --topic t\n>a\n$ kafka-console-producer --topic u\n>b\n",
        ] {
            assert_eq!(read(text), commands(text, false));
            assert_eq!(read(&text.replace('\n', "\r")), commands(text, false));
            let markdown = format!("Run this:\n```\n{text}```\n");
            assert_eq!(read(&markdown), commands(&markdown, true));
            assert_eq!(scripts(&markdown, true), scripts(text, false));
        }
        let mut lines = Lines::default();
        assert_eq!(lines.paste("ls\nkafka-console-producer --topic t\n").len(), 1);
        assert!(lines.paste("kafka-topics\nis a record").is_empty() && lines.reads_records());
    }

    #[test]
    fn code_blocks_with_commands_are_found_whatever_their_label() {
        let text = "# Notes\nRun it:\n```sh\na\n```\n```json\n{}\n```\n```\nTopic: t\n```\n~~~log\n$ kafka-topics --list\nt\n~~~\n\
                    ```sh\nbroker.id=1\nlisteners=PLAINTEXT://:9093\nlog.dirs=/var/lib/kafka-1\n```\n";
        assert_eq!(scripts(text, true), ["a", "kafka-topics --list"]);
    }
}
