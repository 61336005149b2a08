//! The combinations of settings that Kafka refuses for tiered storage. Kafka: `LogConfig.validateTopicLogConfigValues`.

/// `local.retention.ms` and `local.retention.bytes` with this value are those of the whole log.
const AS_WHOLE_LOG: i64 = -2;
const UNLIMITED: i64 = -1;
const WEEK_MS: i64 = 604_800_000;

/// Returns Kafka's message if a change sets something that exists only with KRaft (KIP-950).
pub(super) fn zookeeper_refusal(set: &[(String, String)]) -> Option<String> {
    let needs_kraft = |(name, value): &(String, String)| {
        ["remote.log.delete.on.disable", "remote.log.copy.disable"].contains(&name.as_str())
            && value.eq_ignore_ascii_case("true")
    };
    let message =
        "It is invalid to set `remote.log.delete.on.disable` or `remote.log.copy.disable` under Zookeeper's mode.";
    set.iter().any(needs_kraft).then(|| message.to_owned())
}

/// Returns Kafka's message if it refuses the settings of a topic. `value` returns a setting after the change, unless it has its default.
pub fn tier_refusal(was_tiered: bool, value: impl Fn(&str) -> Option<String>) -> Option<String> {
    let is_set = |name| value(name).is_some_and(|flag| flag.eq_ignore_ascii_case("true"));
    if !is_set("remote.storage.enable") {
        let message = "It is invalid to disable remote storage without deleting remote data. If you want to keep the remote data and \
                       turn to read only, please set `remote.storage.enable=true,remote.log.copy.disable=true`. If you want to \
                       disable remote storage and delete all remote data, please set \
                       `remote.storage.enable=false,remote.log.delete.on.disable=true`.";
        return (was_tiered && !is_set("remote.log.delete.on.disable")).then(|| message.to_owned());
    }
    if value("cleanup.policy").is_some_and(|policy| policy.contains("compact")) {
        let message =
            "Remote log storage only supports topics with cleanup.policy=delete or cleanup.policy being an empty list.";
        return Some(message.to_owned());
    }
    [("retention.bytes", UNLIMITED), ("retention.ms", WEEK_MS)].into_iter().find_map(|(name, default)| {
        let number = |name: &str| value(name)?.parse::<i64>().ok();
        let whole = number(name).unwrap_or(default);
        let local = number(&format!("local.{name}")).filter(|local| ![AS_WHOLE_LOG, whole].contains(local))?;
        let invalid = format!("Invalid value {local} for configuration local.{name}: Value must not be");
        match local {
            UNLIMITED => Some(format!("{invalid} -1 as {name} value is set as {whole}.")),
            _ if whole != UNLIMITED && local > whole => Some(format!("{invalid} more than {name} property value: {whole}")),
            _ if is_set("remote.log.copy.disable") => Some(format!(
                "When `remote.log.copy.disable` is set to true, the `local.{name}` and `{name}` must be set to the identical \
                 value because there will be no more logs copied to the remote storage."
            )),
            _ => None,
        }
    })
}
