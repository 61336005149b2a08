//! Lets a search answer for its whole release: with the races that the release has, and without an all-clear for what the model lacks.

use models::config::TimeModel;
use sim_formats::build::Refusal;
use sim_formats::scenario::schema::{Expectation, FailOn, Scenario};

use super::Question;
use super::host::Host;
use super::search::Findings;
use crate::diagnosis::answer::{Claim, Exit};
use crate::diagnosis::gaps::{Gap, with_open_races};
use crate::diagnosis::{known, unmodelled};

type SearchOf<D> = fn(&Question, &dyn Host) -> Result<Findings<D>, Refusal>;

/// Answers a question with a search.
pub(super) fn ask<D>(question: &Question, host: &dyn Host, search: SearchOf<D>) -> Result<Findings<D>, Refusal> {
    let mut findings = search_with_races(question, host, search)?;
    let answer = &mut findings.answer;

    let pace = if question.scenario.script.is_empty() {
        TimeModel::Free
    } else {
        TimeModel::Clock
    };
    let mut gaps = unmodelled::settings(&answer.scenario, pace);
    // `--fail-on new` accepts the known bugs, so they cannot fail the damage that it has passed.
    let accepts_bugs = answer.head().is_some() && question.expected.fail_on == FailOn::New;
    let asks_about_bugs = !is_about_one_bug(&question.scenario) && !accepts_bugs;
    if asks_about_bugs {
        gaps.extend(answer.unmodelled_behaviour());
    }

    answer.withdraw_all_clear(gaps);
    if asks_about_bugs {
        answer.withdraw_for_open_bugs();
    }
    answer.withdraw_for_returning_record();
    if findings.exit == Exit::Expected {
        findings.exit = answer.exit();
    }
    Ok(findings)
}

/// Returns the question with the races of its release. Returns `None` if its faults reach none of them.
pub(super) fn with_races(question: &Question) -> Option<Question> {
    if is_about_one_bug(&question.scenario) {
        return None;
    }
    Some(Question {
        scenario: with_open_races(&question.scenario)?,
        ..question.clone()
    })
}

/// An open race multiplies the states, and makes other bugs harder to find. So it gets a search of its own, after one that has passed.
fn search_with_races<D>(question: &Question, host: &dyn Host, search: SearchOf<D>) -> Result<Findings<D>, Refusal> {
    let Some(opened) = with_races(question) else {
        return search(question, host);
    };
    let search_opened = || {
        let mut findings = search(&opened, host)?;
        findings
            .answer
            .scenario
            .switches
            .clone_from(&question.scenario.switches);
        Ok(findings)
    };
    // A time limit, a checkpoint and the other processes of a proof are good for only one search.
    if question.has_deadline || question.exhaustive.is_shared() {
        return search_opened();
    }

    let mut closed = search(question, host)?;
    let is_all_clear = closed.answer.is_all_clear();
    let is_accepted = closed.exit == Exit::Expected && question.expected.claim == Claim::Holds;
    if !is_all_clear && !is_accepted || host.stop().is_some() {
        return Ok(closed);
    }

    let open = search_opened()?;
    if is_all_clear || open.exit != Exit::Expected {
        return Ok(open);
    }
    closed.answer.gaps.retain(|gap| !matches!(gap, Gap::ClosedRace { .. }));
    Ok(closed)
}

/// Whether it is the scenario of a bug in the catalogue. With the fix, it asks only whether that bug is gone.
fn is_about_one_bug(scenario: &Scenario) -> bool {
    known::named(&scenario.name).is_some() && matches!(scenario.expect, Expectation::Violates(_))
}
