//! Lines of tools without what may differ: ids, times, metadata offsets, the order of lists from hash sets.

/// Replaces a number that is not compared.
pub(super) const MASK: &str = "#";
/// The ways in which tools print that a value is missing.
const NO_VALUE: [&str; 6] = ["", "-", "-1", "None", "null", "AAAAAAAAAAAAAAAAAAAAAA"];
/// Words before a number that is an id, a metadata offset or a checksum.
const NUMBERS: [&str; 5] = [
    "console-consumer-",
    "correlation id ",
    "clientId=adminclient-",
    "crc: ",
    "  Epoch: ",
];
/// Words before a list in the order of a hash set.
const LISTS: [&str; 6] = [
    " for partitions ",
    "one of these options: ",
    "the following options: ",
    "the following scenarios: [",
    "Valid states are: ",
    "Valid types are: ",
];
/// Words before the id of a directory, and what ends it.
const DIRECTORIES: [(&str, char); 3] = [
    ("\"directoryId\": \"", '"'),
    ("directoryId=", ')'),
    ("with directory id ", ' '),
];
/// Members of a quorum in the order of a hash set: how a list of them opens, and how each of them ends.
const MEMBERS: [(&str, &str); 2] = [("[{\"id\": ", "}"), ("[ReplicaKey(", ")")];
/// Milliseconds since 1970 have this many digits.
const TIME_DIGITS: usize = 13;

/// Returns [`MASK`] for a random value. A missing value stays, so that it differs from any other.
pub(super) fn masked(value: &str) -> &str {
    if NO_VALUE.contains(&value) { value } else { MASK }
}

/// A line of a tool as it is compared.
pub(crate) fn plain(line: &str) -> String {
    let mut text = masked_times(line.trim_end());
    for word in NUMBERS {
        text = masked_after(&text, word);
    }
    // A client that retries until its timeout makes as many attempts as the machine allows.
    if let Some((_, rest)) = text.split_once("tries=").filter(|(_, rest)| digits_at(rest) > 2) {
        let tries = &rest[..digits_at(rest)];
        text = text
            .replace(&format!("={tries},"), "=#,")
            .replace(&format!(" {tries} attempt"), " # attempt");
    }
    for word in LISTS {
        if let Some((before, list)) = text.split_once(word) {
            let end = if word.ends_with('[') { "]" } else { "" };
            let mut items: Vec<&str> = list.strip_suffix(end).unwrap_or(list).split(", ").collect();
            items.sort_unstable();
            text = format!("{before}{word}{}{end}", items.join(", "));
        }
    }
    let text = DIRECTORIES
        .iter()
        .fold(text, |text, (word, end)| masked_ids(&text, word, *end));
    MEMBERS
        .iter()
        .fold(text, |text, (open, close)| in_order(&text, open, close))
}

/// Replaces every number of 13 digits.
fn masked_times(line: &str) -> String {
    let mut out = String::new();
    let mut rest = line;
    while let Some(start) = rest.find(|c: char| c.is_ascii_digit()) {
        let digits = digits_at(&rest[start..]);
        let number = &rest[start..start + digits];
        out += &rest[..start];
        out += if digits == TIME_DIGITS { MASK } else { number };
        rest = &rest[start + digits..];
    }
    out + rest
}

/// Replaces the number behind each `word`.
fn masked_after(line: &str, word: &str) -> String {
    let mut out = String::new();
    let mut rest = line;
    while let Some(at) = rest.find(word) {
        let after = at + word.len();
        let digits = digits_at(&rest[after..]);
        out += &rest[..after];
        if digits > 0 {
            out += MASK;
        }
        rest = &rest[after + digits..];
    }
    out + rest
}

/// Replaces the ids of directories, which are random.
fn masked_ids(line: &str, word: &str, end: char) -> String {
    let mut parts = line.split(word);
    let mut out = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let end = part.find(end).unwrap_or(part.len());
        out = out + word + masked(&part[..end]) + &part[end..];
    }
    out
}

/// Puts the members of a list in order.
fn in_order(line: &str, open: &str, close: &str) -> String {
    let Some((before, list)) = line.split_once(open) else {
        return line.to_owned();
    };
    let ends = format!("{close}]");
    let Some((list, after)) = list.split_once(&ends) else {
        return line.to_owned();
    };
    let between = format!("{close}, {}", &open[1..]);
    let mut members: Vec<&str> = list.split(&between).collect();
    members.sort_unstable();
    format!("{before}{open}{}{ends}{after}", members.join(&between))
}

fn digits_at(text: &str) -> usize {
    text.bytes().take_while(u8::is_ascii_digit).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(line: &str, expected: &str) {
        assert_eq!(plain(line), expected);
    }

    #[test]
    fn ids_times_and_metadata_offsets_are_not_compared() {
        check(
            "deadlineMs=1795256083256, tries=1) after 1 attempt(s)",
            "deadlineMs=#, tries=1) after 1 attempt(s)",
        );
        check("tries=16914, after 16914 attempt(s)", "tries=#, after # attempt(s)");
        check(
            "request with correlation id 7 due to node 1",
            "request with correlation id # due to node 1",
        );
        check(
            "FinalizedVersionLevel: 1                Epoch: 40",
            "FinalizedVersionLevel: 1                Epoch: #",
        );
        check(
            "[{\"id\": 1, \"directoryId\": \"uDjN\"}]",
            "[{\"id\": 1, \"directoryId\": \"#\"}]",
        );
        check(
            "[{\"id\": 1, \"directoryId\": null}]",
            "[{\"id\": 1, \"directoryId\": null}]",
        );
    }

    #[test]
    fn a_missing_id_is_not_masked() {
        check("ReplicaKey(id=3, directoryId=)", "ReplicaKey(id=3, directoryId=)");
        let unassigned = "with directory id AAAAAAAAAAAAAAAAAAAAAA ";
        check(unassigned, unassigned.trim_end());
    }

    #[test]
    fn members_of_a_quorum_have_no_order_and_no_directory() {
        check(
            r#"[{"id": 12, "directoryId": "CO-k"}, {"id": 1, "directoryId": "nZWp"}]"#,
            r##"[{"id": 1, "directoryId": "#"}, {"id": 12, "directoryId": "#"}]"##,
        );
        check(
            "voter ReplicaKey(id=3, directoryId=Ab) of [ReplicaKey(id=2, directoryId=CO-k), ReplicaKey(id=1, directoryId=KR)]",
            "voter ReplicaKey(id=3, directoryId=#) of [ReplicaKey(id=1, directoryId=#), ReplicaKey(id=2, directoryId=#)]",
        );
    }

    #[test]
    fn a_list_from_a_hash_set_has_no_order() {
        let text = "Successfully completed leader election (PREFERRED) for partitions t-2, t-0";
        check(
            text,
            "Successfully completed leader election (PREFERRED) for partitions t-0, t-2",
        );
    }

    #[test]
    fn other_lines_stay_as_they_are() {
        check("Created topic t6.", "Created topic t6.");
        check(
            "baseOffset: 0 partitionLeaderEpoch: 3",
            "baseOffset: 0 partitionLeaderEpoch: 3",
        );
    }
}
