//! Decides which versions and settings from a file may reach a JVM. Such a file can come from a stranger, so it must not choose code.

/// Words in the names of settings whose value is a class, a program or a place to load them from.
const CODE_WORDS: &str = "class classes cmd jaas path provider providers reporters";
/// Endings of the names of settings whose value can be any text. Each cluster replaces or checks the log directories itself.
const TEXT_ENDINGS: &str = ".id .rack .separator .delimiter .literal .marker log.dir log.dirs";
/// Kafka's own plugins that only compute, each with the beginning and the end of its name.
const OWN_CLASSES: [(&str, &str); 10] = [
    ("org.apache.kafka.clients.consumer.", "Assignor"),
    ("org.apache.kafka.clients.producer.", "Partitioner"),
    ("org.apache.kafka.common.replica.", "ReplicaSelector"),
    ("org.apache.kafka.common.serialization.", "erializer"),
    ("org.apache.kafka.coordinator.group.assignor.", "Assignor"),
    ("org.apache.kafka.metadata.authorizer.", "Authorizer"),
    ("org.apache.kafka.tools.consumer.", "Formatter"),
    ("kafka.security.authorizer.", "Authorizer"),
    ("kafka.serializer.", "Decoder"),
    ("kafka.", "MessageFormatter"),
];

/// Returns true for the version of a release, such as `4.4` or `4.4.0`.
pub fn is_version(name: &str) -> bool {
    let is_number = |part: &str| !part.is_empty() && part.bytes().all(|digit| digit.is_ascii_digit());
    (2..=3).contains(&name.split('.').count()) && name.split('.').all(is_number)
}

/// Returns true for one of Kafka's own assignors, partitioners, serializers and similar plugins.
pub fn is_own_class(name: &str) -> bool {
    consists_of(name, ".$")
        && OWN_CLASSES
            .iter()
            .any(|(start, end)| name.starts_with(start) && name.ends_with(end))
}

/// Returns true if a setting of a node, a topic or a client names no code and no file, and hides no other setting.
///
/// Each release adds settings for plugins, so this goes by the value: numbers and plain words cannot name a class in a package,
/// a path or a URL.
pub fn is_harmless(name: &str, value: &str) -> bool {
    // A properties file has escapes, and ends a name at a space or a colon, too. A config provider expands `${...}`.
    let is_special = |sign: char| sign == '\\' || sign.is_control() && sign != '\t';
    if name.is_empty() || !consists_of(name, "._-") || value.contains(is_special) || value.contains("${") {
        return false;
    }
    let is_for_code = name
        .split('.')
        .any(|word| CODE_WORDS.split(' ').any(|known| known == word));
    let is_text = TEXT_ENDINGS.split(' ').any(|end| name.ends_with(end));
    let mut items = value.split(',').map(str::trim);
    items.all(|item| item.is_empty() || is_own_class(item) || !is_for_code && (is_text || is_plain(item)))
}

/// Returns true for values such as `compact`, `0.5`, `3.9-IV0` and `0:1`. No part of the name of a class begins with a digit.
fn is_plain(value: &str) -> bool {
    let mut after_dots = value.split('.').skip(1);
    consists_of(value, "._-+:*") && after_dots.all(|part| part.starts_with(|first: char| first.is_ascii_digit()))
}

fn consists_of(text: &str, signs: &str) -> bool {
    text.chars()
        .all(|sign| sign.is_ascii_alphanumeric() || signs.contains(sign))
}
