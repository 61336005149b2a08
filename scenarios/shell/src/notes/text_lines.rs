//! Recognises lines that are no commands: logs, the output of tools, the content of files, and prose.

const LEVELS: [&str; 6] = ["INFO", "WARN", "ERROR", "DEBUG", "TRACE", "FATAL"];
/// The beginnings of other lines that a JVM or librdkafka logs.
const LOG_STARTS: [&str; 8] = [
    "Caused by:",
    "SLF4J",
    "log4j:",
    "OpenJDK ",
    "Picked up ",
    "%3|",
    "%4|",
    "%5|",
];
/// The beginnings of sentences that Kafka's tools print.
const TOOL_STARTS: [&str; 18] = [
    "Created topic ",
    "Error while executing ",
    "Completed updating ",
    "Completed Updating ",
    "Successfully completed ",
    "Successfully started ",
    "Valid replica already ",
    "Current partition replica assignment",
    "Proposed partition reassignment",
    "Status of partition reassignment",
    "Reassignment of partition ",
    "Dynamic configs for ",
    "Consumer group '",
    "Deletion of requested ",
    "Processed a total of ",
    "Records delete operation ",
    "Metadata for ",
    "Adding partitions succeeded",
];
/// Words with which notes announce an output.
const OUTPUT_WORDS: &str =
    "output result response expect 출력 결과 输出 结果 輸出 結果 出力 вывод результат saída salida sortie ausgabe";
/// Frequent words of sentences that are no arguments of programs.
const PROSE_WORDS: &str = "\
    the a an is are was were will would should can must has have you we your it this that these which of and or to \
    with be then now not command script tool example que una para est und der die das";

/// Returns true for a line of a log or of a stack trace.
pub fn is_log(line: &str) -> bool {
    let line = line.trim_start();
    // Compose writes the name of the service before each line.
    let service = line.split_once(" | ").filter(|(name, _)| !name.trim().contains(' '));
    let line = service.map_or(line, |(_, rest)| rest.trim_start());
    let mut words = line.split_whitespace().map(|word| word.trim_matches(['[', ']']));
    let first = words.next().unwrap_or_default();
    let is_time = first.starts_with(|letter: char| letter.is_ascii_digit()) && first.contains(['-', ':', '/']);
    let has_level = words.take(4).any(|word| LEVELS.contains(&word));
    let is_frame = first == "at" && line.contains('(') && line.contains('.') && line.split(' ').count() < 6;
    let is_exception = first.contains('.') && first.trim_end_matches(':').ends_with("Exception");
    let is_logger = ["(kafka.", "(org.apache."].iter().any(|name| line.starts_with(name));
    (LEVELS.contains(&first) && line.contains(['[', '(']))
        || (has_level && (is_time || (line.starts_with('[') && !first.is_empty())))
        || LOG_STARTS.iter().any(|start| line.starts_with(start))
        || is_frame
        || is_exception
        || is_logger
}

/// Returns true for a line in one of the forms that only Kafka's tools print.
pub fn is_tool_output(line: &str) -> bool {
    let line = line.trim();
    let is_row = line.starts_with("Topic:") && line.contains("Partition");
    let is_header = line.starts_with("GROUP ") || (line.starts_with("TOPIC ") && line.contains("PARTITION"));
    let is_setting = is_setting(line) && line.contains(" sensitive=");
    is_row || is_header || is_setting || TOOL_STARTS.iter().any(|start| line.starts_with(start))
}

/// Returns true for a line that stands for lines which the author has left out, such as `...` or `[snip]`.
pub fn is_elision(line: &str) -> bool {
    let line = line.trim().trim_start_matches(['#', '/', ' ']);
    let inside = line.trim_matches(['(', ')', '[', ']', '<', '>', '-', ' ']);
    let has_dots = inside.starts_with("..") || inside.starts_with(['…', '⋮']) || inside.starts_with(". .");
    let is_named = ["snip", "omitted", "truncated", "생략", "省略", "略"].contains(&inside);
    // Behind the dots may stand a remark, but no cell of a table.
    (has_dots && !inside.contains([':', '/'])) || is_named
}

/// Returns true for a line of a properties file, such as `log.dirs=/data`. Variables of a script have no dots.
pub(super) fn is_setting(line: &str) -> bool {
    let is_part = |letter: char| letter.is_ascii_alphanumeric() || "._-".contains(letter);
    let name = line.split_once('=').map(|(name, _)| name.trim());
    name.is_some_and(|name| name.contains('.') && !name.starts_with(['-', '.']) && name.chars().all(is_part))
}

/// Returns true for the title of a section in a file of settings, such as `[Service]`.
pub(super) fn is_section(line: &str) -> bool {
    let inside = line.trim().strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
    inside.is_some_and(|name| {
        !name.is_empty() && name.chars().all(|letter| letter.is_ascii_alphabetic() || letter == '.')
    })
}

/// Returns the text behind the marker of an item of a list, such as `- ` or `2. `.
pub(super) fn list_item(line: &str) -> Option<&str> {
    let line = line.trim_start();
    let behind_number = line.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let rest = match line.len() - behind_number.len() {
        0 => line.strip_prefix(['-', '*', '+', '•'])?,
        1 | 2 => behind_number.strip_prefix(['.', ')'])?,
        _ => return None,
    };
    rest.starts_with([' ', '\t']).then(|| rest.trim_start())
}

/// Returns true for a line that no program prints: an item of a list, a remark, or a drawing.
pub(super) fn is_marked_prose(line: &str) -> bool {
    let line = line.trim();
    let is_drawn = line.contains(|letter| ('\u{2500}'..='\u{257f}').contains(&letter));
    let is_rule = line.len() > 2 && line.chars().all(|letter| "-=*_".contains(letter));
    let is_title = line.starts_with('<') && line.ends_with('>') && !line.contains('/');
    list_item(line).is_some() || line.starts_with("//") || line.starts_with("->") || is_drawn || is_rule || is_title
}

/// Returns true if a line begins in another script than Latin, or has such a second word. Tools print only English.
pub(super) fn is_foreign(line: &str) -> bool {
    let has_foreign = |word: &str| word.chars().any(|letter| letter.is_alphabetic() && !letter.is_ascii());
    line.split_whitespace().take(2).any(has_foreign)
}

/// Returns true for a word that only a sentence has.
pub(super) fn is_prose_word(word: &str) -> bool {
    let is_foreign = word.starts_with(|letter: char| letter.is_alphabetic() && !letter.is_ascii());
    is_foreign || PROSE_WORDS.split(' ').any(|known| known == word)
}

/// Returns true if a heading or a comment has a word such as "output".
pub(super) fn names_output(text: &str) -> bool {
    let text = text.to_lowercase();
    OUTPUT_WORDS.split(' ').any(|word| text.contains(word))
}

/// Returns the text behind a short label such as `Expected output:`.
pub(super) fn behind_output_label(line: &str) -> Option<&str> {
    let (label, rest) = line.split_once([':', '：'])?;
    let is_short = label.split_whitespace().count() <= 4 && !label.contains(['"', '{', '=', '.']);
    (is_short && names_output(label)).then(|| rest.trim())
}
