//! Finds the words in the commands of notes that can name a file, a container or an address.

use super::shell_words::split_commands;

/// Programs whose arguments are texts or files, and never a command.
const TEXT_PROGRAMS: &str =
    "echo printf grep egrep sed awk cat less head tail ls cd mkdir cp mv chmod vi vim nano which man";

/// Returns the words of each command in these scripts.
pub(super) fn words_of_commands<'s>(scripts: impl IntoIterator<Item = &'s str>) -> Vec<Vec<String>> {
    let mut commands = Vec::new();
    for script in scripts {
        for line in script.replace("\\\n", " ").lines() {
            add_commands(line, &mut commands);
        }
    }
    commands
}

/// Adds the words of each command of a line, without their folders. Leaves out texts, and the names of topics and groups.
fn add_commands(line: &str, commands: &mut Vec<Vec<String>>) {
    // A substitution runs its command even as an argument of `echo`.
    let substitutions = line.split("$(").skip(1).filter_map(|rest| rest.split(')').next());
    for text in [line].into_iter().chain(substitutions) {
        // The quote of `bash -c "...` may end on a later line.
        let split = split_commands(text).or_else(|_| split_commands(&text.replace(['"', '\''], "")));
        for command in split.unwrap_or_default() {
            let mut words = Vec::new();
            let mut previous = "";
            for word in &command {
                match previous {
                    "--topic" | "--group" | "--entity-name" => {}
                    "-c" | "-lc" => add_commands(&word.replace("$(", "; "), commands),
                    _ if TEXT_PROGRAMS.split(' ').any(|program| program == word) => break,
                    _ => words.extend(
                        word.split(' ')
                            .filter_map(|part| part.rsplit(['/', '\\']).next())
                            .map(str::to_owned),
                    ),
                }
                previous = word;
            }
            commands.push(words);
        }
    }
}
