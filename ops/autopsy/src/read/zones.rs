//! Determines the time zone of each log file from events that another file has, too.

use std::collections::BTreeMap;

use models::terms::ids::BrokerId;

use crate::evidence::{FileIndex, LogTime};
use crate::time::{MINUTE, SECOND, Time};

/// All zones are multiples of this.
const ZONE_STEP: i64 = 15 * MINUTE;
const ZONE_MAX: i64 = 26 * 60 * MINUTE;
/// Two times of one event differ by a zone and at most this much.
const RESIDUE_MAX: i64 = 30 * SECOND;
/// The votes with which a file gets another zone than its process, as after a change to summer time.
const VOTES_OF_FILE: u32 = 3;

/// The time of an event in another file.
#[derive(Clone, Copy, Debug)]
pub(super) enum Reference {
    Utc(Time),
    Line(LogTime),
}

#[derive(Default)]
pub(super) struct Zones {
    /// The process of each file.
    pub owners: Vec<Option<BrokerId>>,
    /// Whether the stamps of each file have a zone.
    pub is_utc: Vec<bool>,
    /// How often a file was ahead of another one, or of UTC, by a zone.
    votes: BTreeMap<(FileIndex, Option<FileIndex>, i64), u32>,
}

/// The milliseconds by which each file is ahead of UTC, and whether that is proven for it.
pub(super) struct ZoneOffsets(pub Vec<i64>, pub Vec<bool>);

impl Zones {
    pub(crate) fn vote(&mut self, line: LogTime, reference: Reference) {
        let (other, time) = match reference {
            Reference::Utc(time) => (None, time),
            Reference::Line(other) => (Some(other.file), other.time),
        };
        let ahead = line.time.since(time);
        let zone = (ahead + ZONE_STEP / 2).div_euclid(ZONE_STEP) * ZONE_STEP;
        if (ahead - zone).abs() <= RESIDUE_MAX && zone.abs() <= ZONE_MAX && other != Some(line.file) {
            *self.votes.entry((line.file, other, zone)).or_default() += 1;
        }
    }

    /// Spreads the zones from the files that are tied to UTC. A file without such a tie keeps its times.
    pub(crate) fn shifts(&self) -> ZoneOffsets {
        let mut shifts: Vec<Option<i64>> = self.is_utc.iter().map(|is_utc| is_utc.then_some(0)).collect();
        while self.spread(&mut shifts) {}
        let is_proven = shifts.iter().map(Option::is_some).collect();
        while let Some(open) = shifts.iter().position(Option::is_none) {
            if !self.spread(&mut shifts) {
                shifts[open] = Some(0);
            }
        }
        ZoneOffsets(shifts.into_iter().flatten().collect(), is_proven)
    }

    /// Determines the files that are tied to determined ones. Returns false if there is none.
    fn spread(&self, shifts: &mut [Option<i64>]) -> bool {
        let mut of_file: BTreeMap<usize, BTreeMap<i64, u32>> = BTreeMap::new();
        for ((file, other, zone), count) in &self.votes {
            let (file, other) = (*file as usize, other.map(|other| other as usize));
            let tie = match (shifts[file], other.map_or(Some(0), |other| shifts[other]), other) {
                (None, Some(known), _) => (file, known + zone),
                (Some(known), None, Some(other)) => (other, known - zone),
                _ => continue,
            };
            *of_file.entry(tie.0).or_default().entry(tie.1).or_default() += count;
        }
        let mut of_process: BTreeMap<BrokerId, BTreeMap<i64, u32>> = BTreeMap::new();
        for (file, owner) in self.owners.iter().enumerate() {
            let known = shifts[file].filter(|_| !self.is_utc[file]).map(|shift| (shift, 1));
            let votes = of_file
                .get(&file)
                .into_iter()
                .flatten()
                .map(|(zone, count)| (*zone, *count));
            for (owner, (zone, count)) in votes.chain(known).filter_map(|vote| Some(((*owner)?, vote))) {
                *of_process.entry(owner).or_default().entry(zone).or_default() += count;
            }
        }
        let best = |votes: Option<&BTreeMap<i64, u32>>| {
            let (zone, count) = votes?.iter().max_by_key(|(zone, count)| (**count, -zone.abs()))?;
            Some((*zone, *count))
        };
        let mut has_spread = false;
        for (file, shift) in shifts.iter_mut().enumerate().filter(|(_, shift)| shift.is_none()) {
            let voted = best(of_file.get(&file));
            let of_owner = best(self.owners[file].and_then(|owner| of_process.get(&owner)));
            *shift = voted
                .filter(|(_, count)| *count >= VOTES_OF_FILE)
                .or(of_owner)
                .or(voted)
                .map(|(zone, _)| zone);
            has_spread |= shift.is_some();
        }
        has_spread
    }
}
