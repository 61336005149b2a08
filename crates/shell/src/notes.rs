//! Finds the commands in what people have: scripts, Markdown files, transcripts of terminals, pasted blocks.

use brush_parser::ParseError;
use brush_parser::ast::{Command, CommandPrefixOrSuffixItem as Item, CompoundList, IoRedirect, Program};
use sim_tools::command::program_name as name;

use super::budget::Budget;
use super::programs::is_known;
use super::shown_files::to_here_documents;
use super::{panics, parsing};

/// The number of lines up to which an open command is parsed again after each line.
const SHORT_LINES_MAX: usize = 32;

/// A complete command as it was typed, with its continuation lines and its input.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EnteredCommand {
    /// The lines without prompts.
    pub lines: Vec<String>,
    /// The lines as a shell reads them, without line continuations.
    pub(super) script: String,
    /// The records that were typed for a console producer.
    pub(super) records: Option<String>,
    /// The lines before it that are output of earlier commands.
    pub(super) outputs: Vec<String>,
    /// The number of the code block or file. `exit` ends only its block.
    pub(super) block: usize,
    /// The reason why it could not be parsed, such as a limit of the budget.
    pub(super) refusal: Option<String>,
}

impl EnteredCommand {
    /// Returns the words of a command of the simulator, such as `.advance 10s`.
    pub fn own(&self) -> Option<Vec<&str>> {
        let words: Vec<&str> = self.script.split_whitespace().collect();
        super::programs::is_simulator_command(words.first()?).then_some(words)
    }

    /// Returns the number of its code block.
    pub fn block(&self) -> usize {
        self.block
    }

    /// Returns the lines before it that are output of earlier commands, and so do not run.
    pub fn outputs(&self) -> &[String] {
        &self.outputs
    }

    /// Returns its lines with prompts, for a transcript. Comments and empty lines have none.
    pub fn with_prompts(&self) -> String {
        let mut text = String::new();
        for (at, line) in self.lines.iter().enumerate() {
            let is_command = !line.trim().is_empty() && !line.trim_start().starts_with('#');
            text.push_str(match at {
                0 if is_command => "$ ",
                0 => "",
                _ => "> ",
            });
            text.push_str(line);
            text.push('\n');
        }
        text
    }

    /// Returns true for a comment or an empty line.
    pub fn is_remark(&self) -> bool {
        self.script
            .lines()
            .all(|line| line.trim().is_empty() || line.trim_start().starts_with('#'))
    }
}

/// The source of the lines.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Mode {
    /// A person types commands.
    #[default]
    Terminal,
    /// A script, in which each line is a command.
    Script,
    /// A text in which lines with a prompt or a known program are commands, and all others are output.
    Transcript,
}

impl Mode {
    /// Returns the mode of some lines. If one of them has a prompt, unknown lines without a prompt are output.
    fn of(lines: &[&str]) -> Self {
        match lines.iter().any(|line| after_prompt(line).is_some()) {
            true => Self::Transcript,
            false => Self::Script,
        }
    }
}

/// Collects lines until a command is complete.
#[derive(Debug, Default)]
pub struct Lines {
    mode: Mode,
    block: usize,
    open: EnteredCommand,
    /// The line that ends the open here-document.
    end: Option<String>,
    /// Whether the first line of the open command had a prompt.
    has_prompt: bool,
    /// Whether the open command is complete, and gets its records.
    is_reading: bool,
    outputs: Vec<String>,
    /// The work of parsing the open command.
    work: usize,
    /// Whether the parser has asked for more lines of the open command.
    is_incomplete: bool,
}

impl Lines {
    /// Returns true if the last command needs more lines.
    pub fn is_open(&self) -> bool {
        !self.open.lines.is_empty()
    }

    /// Returns true if the next lines are records of a console producer.
    pub fn reads_records(&self) -> bool {
        self.is_reading
    }

    /// Adds a line. Returns the commands that it completes.
    pub fn push(&mut self, line: &str) -> Vec<EnteredCommand> {
        let line = line.trim_end_matches(['\r', '\n']).replace('\u{a0}', " ");
        let prompted = after_prompt(&line).map(str::to_owned);
        let mut done = Vec::new();
        if self.is_reading {
            if self.takes_record(&line, prompted.is_some()) {
                return Vec::new();
            }
            done.extend(self.finish());
            if ["^C", "^D"].contains(&line.trim().trim_start_matches('>')) {
                return done;
            }
        }
        // A prompt cannot stand inside a command: the one before it has a quote too many.
        if self.is_open() && self.end.is_none() && prompted.is_some() && self.mode != Mode::Terminal {
            done.extend(self.finish());
        }
        done.extend(match self.is_open() {
            true => self.continue_command(&line),
            false => self.begin(&line, prompted),
        });
        done
    }

    /// Adds the lines of a pasted block, and reads them as those of a file. Returns the commands that they complete.
    /// A console producer without records still waits for them.
    pub fn paste(&mut self, text: &str) -> Vec<EnteredCommand> {
        let text = text.replace("\r\n", "\n").replace('\r', "\n");
        if self.is_open() || text.lines().count() < 2 {
            return text.split('\n').flat_map(|line| self.push(line)).collect();
        }
        if !blocks(&text).is_empty() {
            return commands(&text, true);
        }
        let text = to_here_documents(&text);
        let lines: Vec<&str> = text.lines().collect();
        self.mode = Mode::of(&lines);
        let mut done: Vec<EnteredCommand> = lines.iter().flat_map(|line| self.push(line)).collect();
        self.mode = Mode::Terminal;
        if self.open.records.is_some() {
            done.extend(self.finish());
        }
        done
    }

    /// Adds a record for the open producer. Returns false if the line ends its input.
    fn takes_record(&mut self, line: &str, has_prompt: bool) -> bool {
        let typed = line
            .strip_prefix('>')
            .map(|record| record.strip_prefix(' ').unwrap_or(record));
        let is_end = ["^C", "^D"].contains(&typed.unwrap_or(line).trim());
        let is_record = match self.mode {
            Mode::Terminal => !is_end,
            Mode::Script | Mode::Transcript => {
                let is_command = has_prompt || line.trim().is_empty() || line.starts_with('#') || runs_program(line);
                !is_end && (typed.is_some() || !is_command)
            }
        };
        if is_record {
            let record = typed.unwrap_or(line);
            self.open.lines.push(record.to_owned());
            let records = self.open.records.get_or_insert_default();
            if !record.is_empty() {
                records.push_str(record);
                records.push('\n');
            }
        }
        is_record
    }

    fn begin(&mut self, line: &str, prompted: Option<String>) -> Option<EnteredCommand> {
        self.has_prompt = prompted.is_some();
        let command = prompted.as_deref().unwrap_or(line);
        let is_remark = command.trim().is_empty() || command.trim_start().starts_with('#');
        let is_command = match self.mode {
            Mode::Terminal => true,
            Mode::Script => self.has_prompt || !is_output(command),
            Mode::Transcript => self.has_prompt || runs_program(command),
        };
        if !is_remark && !is_command {
            self.outputs.push(line.to_owned());
            return None;
        }
        // `@echo off` of a batch file.
        self.add(command.strip_prefix('@').unwrap_or(command))
    }

    fn continue_command(&mut self, line: &str) -> Option<EnteredCommand> {
        if let Some(end) = &self.end {
            let line = line.strip_prefix("> ").filter(|_| self.has_prompt).unwrap_or(line);
            let is_end = line.trim() == end;
            self.open.lines.push(line.to_owned());
            self.open.script.push_str(if is_end { end } else { line });
            self.open.script.push('\n');
            let parsed = is_end.then(|| self.parse())?;
            return self.take_complete(parsed);
        }
        // The prompt of a continuation line, unless it is a redirection.
        let typed = line.trim_start().strip_prefix('>').map(str::trim_start);
        let is_prompt = |rest: &&str| self.has_prompt || rest.starts_with('-') || rest.is_empty();
        self.add(typed.filter(is_prompt).unwrap_or(line))
    }

    /// Adds a line to the open command.
    fn add(&mut self, line: &str) -> Option<EnteredCommand> {
        self.open.lines.push(line.to_owned());
        if let Some(begin) = strip_continuation(line) {
            self.open.script.push_str(begin);
            return None;
        }
        let mut earlier = self.open.lines.iter().rev().skip(1).take(SHORT_LINES_MAX);
        let was_joined = earlier.any(|line| line.trim_end().ends_with(['|', '&', '\\']));
        self.open.script.push_str(line);
        self.open.script.push('\n');
        if self.open.lines.len() > SHORT_LINES_MAX && !was_joined && !may_end_command(line) && self.is_incomplete {
            return None;
        }
        let parsed = self.parse();
        match &parsed {
            Some(Err(ParseError::Tokenizing { .. })) => self.end = document_end(line),
            Some(Err(ParseError::ParsingAtEndOfInput)) if is_continued(&self.open.script) => {}
            // The end of the refused command is unknown, and its remaining lines must not run as commands of their own.
            None if self.is_incomplete => {}
            _ => return self.take_complete(parsed),
        }
        self.is_incomplete = true;
        None
    }

    /// Parses the open command. Returns `None` if it is refused.
    fn parse(&mut self) -> Option<Result<Program, ParseError>> {
        if self.open.refusal.is_some() {
            return None;
        }
        // Each line parses the earlier ones again. Half of that work counts, so that long functions still fit.
        let budget = Budget::default();
        budget.add(self.work / 2);
        let parsed = panics::catch(|| parsing::script(&self.open.script, &budget)).and_then(|parsed| parsed);
        self.work = self.work.saturating_add(budget.work() - self.work / 2);
        parsed.map_err(|why| self.open.refusal = Some(why)).ok()
    }

    /// Returns the open command, unless it is a console producer that waits for records.
    fn take_complete(&mut self, parsed: Option<Result<Program, ParseError>>) -> Option<EnteredCommand> {
        self.end = None;
        self.is_reading = matches!(parsed, Some(Ok(program)) if waits_for_records(&program));
        match self.is_reading {
            true => None,
            false => self.finish(),
        }
    }

    /// Returns the command that the last line leaves open.
    pub fn finish(&mut self) -> Option<EnteredCommand> {
        (self.end, self.is_reading) = (None, false);
        (self.work, self.is_incomplete) = (0, false);
        let mut entered = std::mem::take(&mut self.open);
        entered.outputs = std::mem::take(&mut self.outputs);
        entered.block = self.block;
        (!entered.lines.is_empty()).then_some(entered)
    }
}

/// Returns true if a line has a sign or a word that can complete a command, or begin a here-document.
fn may_end_command(line: &str) -> bool {
    let mut words = line.split(|letter: char| !letter.is_alphanumeric());
    line.contains(['}', ')', ']', '\'', '"', '`', '<']) || words.any(|word| ["fi", "done", "esac"].contains(&word))
}

/// Returns a line without the sign that continues it on the next line. A comment may stand behind the sign.
fn strip_continuation(line: &str) -> Option<&str> {
    if line.trim_start().starts_with('#') {
        return None;
    }
    let code = match line.split_once(" #") {
        Some((code, _)) if code.trim_end().ends_with('\\') => code,
        _ => line,
    };
    let code = code.trim_end();
    let begin = code.strip_suffix('\\');
    begin.or_else(|| {
        [" ^", " `"]
            .iter()
            .find_map(|sign| code.strip_suffix(sign))
            .map(|begin| &code[..begin.len() + 1])
    })
}

/// Returns the line that ends the here-document of a command.
fn document_end(line: &str) -> Option<String> {
    let (_, rest) = line.split_once("<<").filter(|(_, rest)| !rest.starts_with('<'))?;
    let word = rest.trim_start_matches('-').split_whitespace().next()?;
    let word = word.split(['>', '|', ';', '&']).next()?;
    Some(word.trim_matches(['"', '\'', '\\']).to_owned())
}

/// Returns true if an incomplete command continues on the next line. A redirection without a file does not.
fn is_continued(script: &str) -> bool {
    !script.trim_end().ends_with(['<', '>'])
}

/// Returns true if the only program is a console producer whose input is the terminal.
fn waits_for_records(program: &Program) -> bool {
    let [CompoundList(items)] = &program.complete_commands[..] else {
        return false;
    };
    let [item] = &items[..] else { return false };
    let [Command::Simple(command)] = &item.0.first.seq[..] else {
        return false;
    };
    let suffix = || command.suffix.iter().flat_map(|suffix| &suffix.0);
    let words = command
        .word_or_name
        .iter()
        .chain(suffix().filter_map(|item| match item {
            Item::Word(word) => Some(word),
            _ => None,
        }));
    let has_input = suffix().any(|item| match item {
        Item::IoRedirect(IoRedirect::File(_, kind, _)) => matches!(kind, brush_parser::ast::IoFileRedirectKind::Read),
        Item::IoRedirect(IoRedirect::HereDocument(..) | IoRedirect::HereString(..)) => true,
        _ => false,
    });
    item.0.additional.is_empty()
        && !has_input
        && words
            .into_iter()
            .any(|word| name(&word.value) == "kafka-console-producer")
}

/// Returns the text after a prompt, such as `$ `, `[root@host ~]# ` or `C:\kafka>`. A single `#` begins a comment.
fn after_prompt(line: &str) -> Option<&str> {
    if let Some((_, command)) = line.strip_prefix("[zk: ").and_then(|rest| rest.split_once("] ")) {
        return Some(command);
    }
    let at = line.find(['$', '#', '%', '>'])?;
    let (head, rest) = (line[..at].trim(), &line[at + 1..]);
    let is_prompt = match &line[at..=at] {
        ">" => head.starts_with("PS ") || (head.get(1..3) == Some(":\\") && !head.contains(' ')),
        "#" if head.is_empty() => false,
        _ => {
            let first = head.split(' ').next().unwrap_or_default();
            let is_shell = first.starts_with("bash-") || first.starts_with("sh-");
            rest.starts_with(' ') && (head.is_empty() || first.contains('@') || is_shell)
        }
    };
    is_prompt.then(|| rest.trim_start())
}

/// Returns the program of a line, without variables before it.
fn first_word(line: &str) -> Option<&str> {
    let is_assignment = |word: &&str| {
        word.split_once('=')
            .is_some_and(|(name, _)| !name.contains(['.', '-', '"', ':']))
    };
    line.split_whitespace().find(|word| !is_assignment(word))
}

/// Returns true if a line runs a known program, defines a variable, or begins a loop.
fn runs_program(line: &str) -> bool {
    match first_word(line) {
        None => !line.trim().is_empty(),
        Some(word) if word.contains('=') => false,
        Some(word) => is_known(name(word)) || (word.starts_with("./") && !word.ends_with(':')),
    }
}

/// Returns true if a line of a script can only be output or the content of a file.
fn is_output(line: &str) -> bool {
    let Some(word) = first_word(line) else { return false };
    let is_property = word.split_once('=').is_some_and(|(name, _)| name.contains('.'));
    let is_sentence = word.starts_with(|letter: char| letter.is_ascii_uppercase()) && !word.contains(['\\', '/', '_']);
    let is_title = word.ends_with(':') && !word.starts_with(':');
    is_property || (!is_known(name(word)) && (is_sentence || is_title))
}

/// Returns the commands of a file: all lines of a script, or the code blocks of a Markdown file.
pub fn commands(text: &str, is_markdown: bool) -> Vec<EnteredCommand> {
    let text = &to_here_documents(text);
    if !is_markdown {
        return of_block(&text.lines().collect::<Vec<_>>(), 0);
    }
    let blocks = blocks(text);
    let found = blocks.iter().enumerate().flat_map(|(at, block)| of_block(block, at));
    found.collect()
}

/// Returns the code blocks of a Markdown file that have commands.
fn blocks(text: &str) -> Vec<Vec<&str>> {
    let (mut blocks, mut lines) = (Vec::new(), text.lines());
    while let Some(line) = lines.next() {
        let fence = ["```", "~~~"]
            .into_iter()
            .find(|fence| line.trim_start().starts_with(fence));
        let Some(fence) = fence else { continue };
        let is_inside = |line: &&str| !line.trim_start().starts_with(fence);
        let block: Vec<&str> = lines.by_ref().take_while(is_inside).collect();
        let label = line.trim().trim_start_matches(['`', '~']).trim().to_lowercase();
        let label = label.split([' ', '{', ',']).next().unwrap_or_default();
        let is_shell = ["sh", "bash", "shell", "zsh", "console", "bat", "cmd", "powershell"].contains(&label);
        let has_command = |line: &&str| {
            after_prompt(line).is_some()
                || (line.starts_with("cat > ") && line.ends_with("<<'EOF'"))
                || first_word(line).is_some_and(|word| {
                    !word.contains('=') && (name(word).starts_with("kafka-") || name(word) == "docker")
                })
        };
        if block.iter().any(has_command) || (is_shell && !is_properties(&block)) {
            blocks.push(block);
        }
    }
    blocks
}

/// Returns true for the content of a properties file. Some of its names have dots; variables of a script have none.
fn is_properties(block: &[&str]) -> bool {
    let mut names = block
        .iter()
        .filter(|line| !line.trim().is_empty() && !line.starts_with('#'))
        .map(|line| line.split_once('=').map_or(" ", |(name, _)| name.trim()));
    let has_dot = block
        .iter()
        .any(|line| line.split_once('=').is_some_and(|(name, _)| name.contains('.')));
    has_dot && names.all(|name| !name.contains([' ', '\t']))
}

/// Returns the commands of some lines.
fn of_block(block: &[&str], number: usize) -> Vec<EnteredCommand> {
    let mut lines = Lines {
        mode: Mode::of(block),
        block: number,
        ..Lines::default()
    };
    let mut commands: Vec<EnteredCommand> = block.iter().flat_map(|line| lines.push(line)).collect();
    commands.extend(lines.finish());
    commands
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
            assert_eq!(read(&format!("Run this:\n```\n{text}```\n")), commands(text, false));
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
