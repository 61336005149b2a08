//! The levels of `metadata.version`. Kafka: `MetadataVersion`.

/// 3.3-IV3, the lowest level of the releases from 4.0 on.
pub const MINIMUM: u16 = 7;
/// 3.5-IV1: fetches carry the broker epoch (KIP-903).
pub const BROKER_EPOCHS: u16 = 10;
/// 3.6-IV0: a shrink of the ISR keeps the leader epoch (KAFKA-15021).
pub const SHRINK_KEEPS_EPOCH: u16 = 12;
/// 3.7-IV0: controllers register (KIP-919).
pub const CONTROLLER_REGISTRATION: u16 = 15;
/// 3.7-IV2: registrations and partitions have directories (KIP-858).
pub const DIRECTORIES: u16 = 17;
/// 4.0-IV1: the records of partitions have eligible leader replicas (KIP-966).
pub const ELR_RECORDS: u16 = 23;
/// 4.4-IV2: controllers can be unregistered.
pub const CONTROLLER_UNREGISTRATION: u16 = 33;

/// The name of each level from 1 on, and whether it has changed the records of the metadata log.
const VERSIONS: [(&str, bool); 33] = [
    ("3.0-IV1", true),
    ("3.1-IV0", false),
    ("3.2-IV0", true),
    ("3.3-IV0", false),
    ("3.3-IV1", true),
    ("3.3-IV2", true),
    ("3.3-IV3", true),
    ("3.4-IV0", true),
    ("3.5-IV0", false),
    ("3.5-IV1", false),
    ("3.5-IV2", true),
    ("3.6-IV0", false),
    ("3.6-IV1", true),
    ("3.6-IV2", true),
    ("3.7-IV0", true),
    ("3.7-IV1", false),
    ("3.7-IV2", true),
    ("3.7-IV3", false),
    ("3.7-IV4", false),
    ("3.8-IV0", false),
    ("3.9-IV0", false),
    ("4.0-IV0", false),
    ("4.0-IV1", true),
    ("4.0-IV2", false),
    ("4.0-IV3", false),
    ("4.1-IV0", false),
    ("4.1-IV1", false),
    ("4.2-IV0", false),
    ("4.2-IV1", false),
    ("4.3-IV0", true),
    ("4.4-IV0", false),
    ("4.4-IV1", true),
    ("4.4-IV2", true),
];

fn row(level: u16) -> Option<(&'static str, bool)> {
    VERSIONS.get(usize::from(level).checked_sub(1)?).copied()
}

/// Returns the name of a level, such as `3.9-IV0`.
pub fn name(level: u16) -> Option<&'static str> {
    row(level).map(|(name, _)| name)
}

/// Returns the level with this name. A release such as `3.7` or `3.7.1` means its last level.
pub fn parse(text: &str) -> Option<u16> {
    let is_patch = |(release, patch): &(&str, &str)| release.contains('.') && patch.parse::<u8>().is_ok();
    let text = text
        .rsplit_once('.')
        .filter(is_patch)
        .map_or(text, |(release, _)| release);
    let is_meant = |(name, _): &(&str, bool)| *name == text || name.split('-').next() == Some(text);
    VERSIONS.iter().rposition(is_meant).map(|at| at as u16 + 1)
}

/// Returns true if the level has changed the records, so that a cluster cannot return to a lower one.
pub fn changes_records(level: u16) -> bool {
    row(level).is_some_and(|(_, changes)| changes)
}

/// Returns the lowest level to which a cluster with this level can return. Kafka: `checkIfMetadataChanged`.
pub fn lowest_reachable(level: u16) -> u16 {
    (1..=level).rfind(|level| changes_records(*level)).unwrap_or(level)
}
