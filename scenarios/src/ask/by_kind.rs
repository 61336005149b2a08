//! Asks about each kind of partition of a large cluster, before the whole is searched.

use std::time::Duration;

use sim_formats::build::{ClusterSetup, Refusal};

use super::host::Host;
use super::question::Question;
use super::search::Findings;
use crate::diagnosis::answer::story::Story;
use crate::diagnosis::answer::{Exit, Extent};
use crate::diagnosis::case::Case;
use crate::diagnosis::kinds::{Kind, description, kinds};

/// Above this size, a single start of the whole cluster takes too long for a search.
pub(super) const PARTITIONS_SEARCHED_MAX: usize = 200;
/// A run of the whole cluster is repeated and saved within this time for each partition.
const TIME_OF_PARTITION: Duration = Duration::from_micros(1_500);

/// Returns the worst answer of any kind with the outcomes of all, or `None` if the cluster has no kinds. `cases` lists the runs in its
/// details, which become runs of the large cluster, too.
pub(super) fn ask<D>(
    question: &Question,
    built: &ClusterSetup,
    host: &dyn Host,
    search: fn(&Question, &dyn Host) -> Result<Findings<D>, Refusal>,
    cases: fn(&mut D) -> Vec<&mut Case>,
) -> Result<Option<Findings<D>>, Refusal> {
    let kinds = kinds(&question.scenario, built);
    let mut all: Vec<Findings<D>> = Vec::new();
    for kind in &kinds {
        let small = Question {
            scenario: kind.scenario.clone(),
            has_deadline: false,
            seeds: question.seeds.div_ceil(kinds.len() as u64 + 1),
            ..question.clone()
        };
        let mut findings = search(&small, host)?;
        let partitions = built.config.partitions.len();
        let runs_max = if partitions > PARTITIONS_SEARCHED_MAX {
            findings.answer.head().iter().count()
        } else {
            usize::MAX
        };
        let has_time = || {
            host.stop().is_none()
                && host
                    .time_left()
                    .is_none_or(|left| left > TIME_OF_PARTITION * partitions as u32)
        };
        lift(kind, &mut findings, question, cases, &|lifted| {
            lifted < runs_max && has_time()
        });
        all.push(findings);
    }
    let Some(mut worst) = all.into_iter().reduce(joined) else {
        return Ok(None);
    };
    worst.answer.scenario.clone_from(&question.scenario);
    worst.answer.stand_ins = Some(description(&kinds, &built.config));
    Ok(Some(worst))
}

/// Returns the worse of two answers, with the outcomes and the gaps of both.
pub(super) fn joined<D>(first: Findings<D>, second: Findings<D>) -> Findings<D> {
    let weight = |findings: &Findings<D>| {
        let answer = &findings.answer;
        let head = answer.head().map(|head| std::cmp::Reverse(head.rank()));
        let doubt = (
            matches!(answer.extent, Extent::Inconclusive(..)),
            !matches!(answer.extent, Extent::AllStates(_)),
        );
        (
            findings.exit == Exit::Unexpected,
            answer.violated.is_some(),
            head,
            doubt,
        )
    };
    let (mut worse, other) = if weight(&second) > weight(&first) {
        (second, first)
    } else {
        (first, second)
    };
    worse.answer.include(other.answer);
    Findings::new(worse.answer, worse.details)
}

/// Repeats the worst runs in the large cluster. One that does not fit, or for which no time is left, keeps its small cluster, and the answer says so.
fn lift<D>(
    kind: &Kind,
    findings: &mut Findings<D>,
    question: &Question,
    cases: fn(&mut D) -> Vec<&mut Case>,
    may_go_on: &dyn Fn(usize) -> bool,
) {
    let mut known: Vec<(Case, Option<Case>)> = Vec::new();
    let mut lifted = |case: &Case| {
        let earlier = known
            .iter()
            .find(|(small, _)| small.found.decisions == case.found.decisions && small.property() == case.property());
        if let Some((_, large)) = earlier {
            return large.clone();
        }
        let large = if may_go_on(known.len()) {
            kind.lift(case, &question.scenario)
        } else {
            None
        };
        known.push((case.clone(), large.clone()));
        large
    };
    for outcome in &mut findings.answer.outcomes {
        let Some(large) = outcome.case.as_ref().and_then(&mut lifted) else {
            continue;
        };
        // The records of the large cluster can have other numbers.
        if large.found.violation.failure.about != outcome.subject {
            outcome.subject.clone_from(&large.found.violation.failure.about);
            outcome.reason = large.reason();
            outcome.story = Story::of_case(&large, &outcome.reason);
        }
        outcome.case = Some(large);
    }
    for case in cases(&mut findings.details) {
        if let Some(large) = lifted(case) {
            *case = large;
        }
    }
}
