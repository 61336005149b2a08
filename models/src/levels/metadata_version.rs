//! The levels of `metadata.version`. Kafka: `MetadataVersion`.

use crate::rules::RELEASES;

/// 3.3-IV3, the lowest level of the releases from 4.0 on.
pub const MINIMUM: u16 = 7;
/// 3.5-IV1: fetches carry the broker epoch (KIP-903).
pub(crate) const BROKER_EPOCHS: u16 = 10;
/// 3.6-IV0: a shrink of the ISR keeps the leader epoch (KAFKA-15021).
pub(crate) const SHRINK_KEEPS_EPOCH: u16 = 12;
/// 3.7-IV0: controllers register (KIP-919).
pub(crate) const CONTROLLER_REGISTRATION: u16 = 15;
/// 3.7-IV2: registrations and partitions have directories (KIP-858).
pub(crate) const DIRECTORIES: u16 = 17;
/// 4.0-IV1: the records of partitions have eligible leader replicas (KIP-966).
pub(crate) const ELR_RECORDS: u16 = 23;
/// 4.4-IV2: controllers can be unregistered.
pub(crate) const CONTROLLER_UNREGISTRATION: u16 = 33;

/// The levels from before KRaft was ready for production. The later ones are in [`RELEASES`].
const EARLY: [(&str, bool); 3] = [("3.0-IV1", true), ("3.1-IV0", false), ("3.2-IV0", true)];

/// Returns the name of each level from 1 on, and whether it has changed the records of the metadata log.
fn rows() -> impl Iterator<Item = (&'static str, bool)> {
    let of_releases = RELEASES.iter().flat_map(|release| release.metadata_versions);
    EARLY.iter().chain(of_releases).copied()
}

fn row(level: u16) -> Option<(&'static str, bool)> {
    rows().nth(usize::from(level).checked_sub(1)?)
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
    let is_meant = |name: &str| name == text || name.split('-').next() == Some(text);
    let meant = (1..).zip(rows()).filter(|(_, (name, _))| is_meant(name));
    meant.map(|(level, _)| level).last()
}

/// Returns true if the level has changed the records, so that a cluster cannot return to a lower one.
fn changes_records(level: u16) -> bool {
    row(level).is_some_and(|(_, changes)| changes)
}

/// Returns the lowest level to which a cluster with this level can return. Kafka: `checkIfMetadataChanged`.
pub fn lowest_reachable(level: u16) -> u16 {
    (1..=level).rfind(|level| changes_records(*level)).unwrap_or(level)
}
