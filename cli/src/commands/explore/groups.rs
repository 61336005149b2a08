//! Saves and prints the violations of all seeds, grouped by their known defects.

use std::collections::BTreeSet;

use serde_json::Value;
use sim_diagnosis::judge::Judged;
use sim_diagnosis::triage::Group;

use super::findings::{self, FoundViolation};
use super::rules::RuleSet;
use crate::answers::known::SavedViolation;
use crate::commands::Call;
use crate::exit::CallError;
use crate::process::output::{Output, counted, grouped};
use crate::report::each;

/// The seeds with the same known defect, or with an unknown violation of the same property.
pub struct SeedGroup {
    pub first_seed: u64,
    /// The places of the seeds among those of the call.
    pub places: Vec<u64>,
    pub first: SavedViolation,
    pub judged: Judged,
}

/// Saves a trace for each group. Also returns the violation of the first group.
pub fn save(
    call: &mut Call<'_>,
    set: &RuleSet,
    first_seed: u64,
    groups: Vec<Group>,
) -> Result<(Vec<SeedGroup>, Option<FoundViolation>), CallError> {
    let (mut saved, mut headline) = (Vec::<SeedGroup>::new(), None);
    for Group { places, first } in groups {
        let seed = first_seed.wrapping_add(places[0]);
        let file = match saved.iter().any(|earlier| earlier.first_seed == seed) {
            true => format!("{}-{seed}-{}", set.file, first.name()),
            false => format!("{}-{seed}", set.file),
        };
        let violation = findings::judged(call, &first, &file, Some(seed))?;
        saved.push(SeedGroup {
            first_seed: seed,
            places,
            first: SavedViolation::at(&first, &set.scenario, violation.trace.clone()),
            judged: first,
        });
        headline.get_or_insert(violation);
    }
    Ok((saved, headline))
}

/// Returns the places of the seeds with any judged violation.
pub fn places(groups: &[SeedGroup]) -> BTreeSet<u64> {
    groups.iter().flat_map(|group| &group.places).copied().collect()
}

/// Prints the groups of so many seeds.
pub fn print(out: &mut Output, groups: &[SeedGroup], seeds: u64) {
    for group in groups {
        let (own, all) = (grouped(group.places.len()), counted(seeds, "seed"));
        let extent = format!(" in {own} of {all}, first with seed {}", group.first_seed);
        group.first.print(out, group.first.label(), &extent);
    }
}

pub fn json(groups: &[SeedGroup]) -> Value {
    each(groups, |group| {
        let (seeds, first_seed) = (group.places.len().into(), group.first_seed.into());
        group.first.json([("seeds", seeds), ("first_seed", first_seed)])
    })
}
