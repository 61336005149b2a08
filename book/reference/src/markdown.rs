//! Turns the text of comments into the Markdown of a page in `docs/`.

/// Returns the text of a comment for a page. A link to a Rust item becomes its name, and the path of a page becomes a link.
pub fn prose(comment: &str) -> String {
    let text = without_item_links(comment);
    let parts = text.split('`').enumerate().map(|(at, part)| match at % 2 {
        0 => part.replace('<', "&lt;").replace('*', "\\*").replace("__", "\\_\\_"),
        _ => page_link(part).unwrap_or_else(|| format!("`{part}`")),
    });
    parts.collect()
}

/// Returns a link for a path such as `docs/shell.md#client-libraries`, with the last name as its text.
fn page_link(code: &str) -> Option<String> {
    let target = code.strip_prefix("docs/").filter(|target| target.contains(".md"))?;
    let name = target.rsplit(['/', '#']).next()?.trim_end_matches(".md");
    Some(format!("[{}]({target})", name.replace('-', " ")))
}

/// Returns the paragraphs and list items of a comment, each on one line.
pub fn blocks(comment: &str) -> Vec<String> {
    let lines: Vec<&str> = comment.lines().collect();
    let blocks = lines.chunk_by(|_, next| !next.is_empty() && !next.starts_with("- "));
    let joined = blocks.map(|block| block.join(" ").trim().to_owned());
    joined.filter(|block| !block.is_empty()).collect()
}

/// Returns a table, with an empty line before it.
pub fn table<const COLUMNS: usize>(header: [&str; COLUMNS], rows: &[[String; COLUMNS]]) -> String {
    let mut table = format!("\n| {} |\n{}|\n", header.join(" | "), "|---".repeat(COLUMNS));
    for row in rows {
        let cells = row
            .each_ref()
            .map(|cell| cell.trim_start_matches("<br>").replace('|', "\\|"));
        table += &format!("| {} |\n", cells.join(" | "));
    }
    table
}

/// Returns "a, b or c".
pub fn alternatives(words: &[String]) -> String {
    match words {
        [others @ .., last] if !others.is_empty() => format!("{} or {last}", others.join(", ")),
        _ => words.concat(),
    }
}

/// Returns "label: text", or only the label if there is no text.
pub fn labelled(label: &str, text: &str) -> String {
    match text {
        "" => label.to_owned(),
        _ => format!("{label}: {text}"),
    }
}

fn without_item_links(comment: &str) -> String {
    let (mut text, mut rest) = (String::new(), comment);
    while let Some((before, link)) = rest.split_once("[`") {
        let is_in_code = (text.matches('`').count() + before.matches('`').count()) % 2 == 1;
        text += before;
        match link.split_once("`]") {
            Some((name, after)) if !is_in_code && !name.contains('`') => {
                text += &format!("`{}`", name.trim_start_matches("Self::"));
                let target = after.strip_prefix('(').and_then(|target| target.split_once(')'));
                rest = target.map_or(after, |(_, after)| after);
            }
            _ => {
                text += "[`";
                rest = link;
            }
        }
    }
    text + rest
}

/// Returns the text with a capital first letter.
pub fn capitalized(text: &str) -> String {
    let mut letters = text.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(letters).collect()
}

#[cfg(test)]
mod tests {
    use super::prose;

    #[test]
    fn a_link_to_an_item_becomes_its_name() {
        assert_eq!(prose("See [`Self::a`] and [`b`](crate::b)."), "See `a` and `b`.");
        assert_eq!(prose("From `[` to `]`."), "From `[` to `]`.");
    }

    #[test]
    fn the_path_of_a_page_becomes_a_link() {
        assert_eq!(prose("See `docs/a.md#b-c`."), "See [b c](a.md#b-c).");
    }

    #[test]
    fn signs_are_escaped_only_outside_code() {
        assert_eq!(prose("a < b, `a < b`"), "a &lt; b, `a < b`");
    }
}
