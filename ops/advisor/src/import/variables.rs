//! Variables of containers: the property that an image makes of a variable, and the placeholders of compose files.

use std::collections::BTreeMap;

use super::shell_words::closing_bracket;

/// The prefix of variables that images turn into settings.
pub(super) const PREFIX: &str = "KAFKA_";

/// The prefix of Bitnami's images, which turn each `_` into a dot.
pub(super) const BITNAMI_PREFIX: &str = "KAFKA_CFG_";

/// The list of topics that the image of wurstmeister creates.
pub(super) const CREATE_TOPICS: &str = "KAFKA_CREATE_TOPICS";

/// Variables for the start scripts, which are no settings. Kafka: `KafkaDockerWrapper.ExcludeServerPropsEnv`, and those of
/// Bitnami's and Strimzi's images.
const OTHERS: [&str; 18] = [
    "KAFKA_VERSION",
    "KAFKA_HEAP_OPTS",
    "KAFKA_LOG4J_OPTS",
    "KAFKA_OPTS",
    "KAFKA_JMX_OPTS",
    "KAFKA_JMX_PORT",
    "KAFKA_JMX_HOSTNAME",
    "KAFKA_JVM_PERFORMANCE_OPTS",
    "KAFKA_GC_LOG_OPTS",
    "KAFKA_LOG4J_ROOT_LOGLEVEL",
    "KAFKA_LOG4J_LOGGERS",
    "KAFKA_TOOLS_LOG4J_LOGLEVEL",
    "KAFKA_CLUSTER_ID",
    "KAFKA_KRAFT_CLUSTER_ID",
    "KAFKA_ENABLE_KRAFT",
    "KAFKA_HOME",
    CREATE_TOPICS,
    "KAFKA_CREATE_TOPICS_SEPARATOR",
];

/// Maximum depth of placeholders within placeholders.
const DEPTH_MAX: usize = 16;

/// Maximum letters of a placeholder.
const LETTERS_MAX: usize = 1_000;

/// Returns the property that a variable stands for. Whether an image reads the variable is up to `images`.
pub(super) fn property(variable: &str) -> Option<String> {
    if OTHERS.contains(&variable) {
        return None;
    }
    if let Some(name) = variable.strip_prefix(BITNAMI_PREFIX) {
        return Some(name.to_lowercase().replace('_', "."));
    }
    // Kafka: KafkaDockerWrapper.getServerConfigsFromEnv. Confluent's `env_to_props` has the same rule.
    let name = variable.strip_prefix(PREFIX)?.to_lowercase();
    Some(name.replace('_', ".").replace("...", "-").replace("..", "_"))
}

/// A text whose placeholders were replaced.
#[derive(Default)]
pub(super) struct Interpolation {
    pub text: String,
    /// Variables without a value.
    pub missing: Vec<String>,
}

/// Replaces `$NAME`, `${NAME}`, `${NAME:-default}` and their relatives, as `docker compose` does.
pub(super) fn interpolate(text: &str, values: &BTreeMap<String, String>) -> Interpolation {
    let mut filled = Interpolation::default();
    fill(text, values, DEPTH_MAX, &mut filled);
    filled
}

fn fill(text: &str, values: &BTreeMap<String, String>, depth: usize, filled: &mut Interpolation) {
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('$') {
        filled.text.push_str(before);
        let is_name = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
        let name_end = |text: &str| text.find(|letter| !is_name(letter)).unwrap_or(text.len());
        if let Some(after) = after.strip_prefix('$') {
            filled.text.push('$');
            rest = after;
        } else if let Some((inside, after)) = after
            .strip_prefix('{')
            .and_then(split_at_closing_brace)
            .filter(|_| depth > 0)
        {
            let (name, rule) = inside.split_at(name_end(inside));
            replace(name, rule, values, depth - 1, filled);
            rest = after;
        } else {
            let (name, after) = after.split_at(name_end(after));
            match name {
                "" => filled.text.push('$'),
                name => replace(name, "", values, 0, filled),
            }
            rest = after;
        }
    }
    filled.text.push_str(rest);
}

/// Splits a text at the bracket that closes it.
fn split_at_closing_brace(text: &str) -> Option<(&str, &str)> {
    let at = closing_bracket(text.char_indices().take(LETTERS_MAX), '{', '}')?;
    Some((&text[..at], &text[at + 1..]))
}

/// Adds the value of a variable. `rule` is the part behind its name, such as `:-default`.
fn replace(name: &str, rule: &str, values: &BTreeMap<String, String>, depth: usize, filled: &mut Interpolation) {
    let value = values.get(name);
    let (is_set, rule) = match rule.strip_prefix(':') {
        Some(rule) => (value.is_some_and(|value| !value.is_empty()), rule),
        None => (value.is_some(), rule),
    };
    match (rule.chars().next(), is_set) {
        (Some('-'), false) | (Some('+'), true) => fill(&rule[1..], values, depth, filled),
        (Some('+'), false) => {}
        (_, true) => filled.text.push_str(value.map_or("", String::as_str)),
        (_, false) => filled.missing.push(name.to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn underscores_become_dots_underscores_and_hyphens() {
        for (variable, name) in [
            ("KAFKA_NODE_ID", Some("node.id")),
            ("KAFKA_CFG_NODE_ID", Some("node.id")),
            ("KAFKA_ABC__DEF", Some("abc_def")),
            ("KAFKA_ABC___DEF", Some("abc-def")),
            ("KAFKA_HEAP_OPTS", None),
            ("SCHEMA_REGISTRY_HOST_NAME", None),
        ] {
            assert_eq!(property(variable).as_deref(), name, "{variable}");
        }
    }

    // The table of the compose specification, "Interpolation".
    #[test]
    fn placeholders_are_replaced_as_in_compose_files() {
        let values = BTreeMap::from([("A".to_owned(), "1".to_owned()), ("E".to_owned(), String::new())]);
        for (text, expected) in [
            ("x$A-${A}", "x1-1"),
            ("${B:-2} ${B-2} ${E:-2} [${E-2}]", "2 2 2 []"),
            ("${B:-${C:-${A}}}", "1"),
            ("${A:+yes}${B:+yes}${E+yes}", "yesyes"),
            ("$$A ${A:?needed} $(date) 5$", "$A 1 $(date) 5$"),
            ("${open", "${open"),
        ] {
            let filled = interpolate(text, &values);
            assert_eq!((filled.text.as_str(), filled.missing), (expected, Vec::new()), "{text}");
        }
        assert_eq!(interpolate("${B}$C", &values).missing, ["B", "C"]);
    }
}
