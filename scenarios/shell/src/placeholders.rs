//! Finds the words of a command that a reader has to replace, such as `<group>`.

/// Returns the first placeholder of a script.
pub(super) fn first(script: &str) -> Option<&str> {
    in_angles(script).or_else(|| in_brackets(script))
}

/// Returns a placeholder such as `<group>`, which a shell takes for redirections.
fn in_angles(script: &str) -> Option<&str> {
    let mut is_quoted = false;
    let (at, _) = script.match_indices(['<', '"', '\'']).find(|(at, sign)| {
        is_quoted ^= *sign != "<";
        if is_quoted || *sign != "<" || !script[..*at].ends_with([' ', '=', ':', ',', '-', '/', '@']) {
            return false;
        }
        let rest = &script[at + 1..];
        let behind = rest.trim_start_matches(|letter: char| letter.is_alphanumeric() || " -_.:,".contains(letter));
        let inside = &rest[..rest.len() - behind.len()];
        behind.starts_with('>') && !inside.is_empty() && inside.trim() == inside
    })?;
    let end = script[at..].find('>')?;
    Some(&script[at..=at + end])
}

/// Returns a placeholder such as `[group name]` or `{topic}` behind a flag that takes a name. No name has these signs.
fn in_brackets(script: &str) -> Option<&str> {
    let flags = [
        "--topic ",
        "--group ",
        "--entity-name ",
        "--bootstrap-server ",
        "--broker-list ",
    ];
    let first_line = script.lines().next()?;
    flags.iter().find_map(|flag| {
        let value = first_line.split_once(flag)?.1.trim_start();
        let end = value.strip_prefix(['[', '{'])?.find([']', '}'])? + 2;
        let is_name = |letter: char| letter.is_alphanumeric() || " -_:".contains(letter);
        let is_whole_word = value[end..].chars().next().is_none_or(char::is_whitespace);
        // `[a-z]` and `[12]` are patterns of `--topic`, and `{}` belongs to `xargs`.
        let has_words = end > "[a-z]".len();
        (is_whole_word && has_words && value[1..end - 1].chars().all(is_name)).then(|| &value[..end])
    })
}
