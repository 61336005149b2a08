//! The search for a user who has chosen how to sample, and the single runs of `--runs`. It only runs the seeds.

use sim_formats::build::Refusal;

use super::seeds::Seeds;
use super::{Explored, repeats};
use crate::ask::search::{Findings, Search};
use crate::diagnosis::answer::SearchStage;

/// Runs all seeds, and repeats some of them for the outcomes that violate no selected property.
pub(super) fn explore(search: &Search<'_>) -> Result<Findings<Explored>, Refusal> {
    let mut seeds = Seeds::new(search);
    seeds.run_all()?;

    let mut survey = search.survey();
    let mut explored = survey.during(SearchStage::Seeds, |survey| {
        survey.count(seeds.events());
        let explored = seeds.finish(None);
        repeats::add_outcomes(search, survey, &explored);
        explored
    });

    let answer = explored.answer(search, &survey);
    Ok(search.findings(answer, explored))
}
