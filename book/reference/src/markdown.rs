//! Turns the text of comments into the Markdown of a page in `docs/`.

/// Returns the text of a comment for a page. A link to a Rust item becomes its name.
pub fn prose(comment: &str) -> String {
    let text = without_item_links(comment);
    let parts = text.split('`').enumerate().map(|(at, part)| match at % 2 {
        0 => part.replace('<', "&lt;").replace('*', "\\*").replace("__", "\\_\\_"),
        _ => part.to_owned(),
    });
    parts.collect::<Vec<_>>().join("`")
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
    fn signs_are_escaped_only_outside_code() {
        assert_eq!(prose("a < b, `a < b`"), "a &lt; b, `a < b`");
    }
}
