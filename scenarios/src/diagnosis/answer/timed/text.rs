//! Words the answer of a single run.

use sim_cluster::Ended;
use sim_cluster::play::Played;
use sim_core::words::counted;
use sim_formats::scenario::schema::Scenario;
use sim_text::input::numbers::seconds;

use crate::diagnosis::answer::text::{Line, under};
use crate::diagnosis::answer::{Answer, Extent, Outcome, Verdict, phrases};

/// Returns the line `verdict`, and a line for each further outcome.
pub fn events(outcomes: &[Outcome]) -> Vec<Line> {
    let line = |(position, outcome): (usize, &Outcome)| match position {
        0 => Line::Verdict(outcome.verdict(), outcome.happening()),
        1 => Line::Prose("also", outcome.event()),
        _ => Line::Prose("", outcome.event()),
    };
    outcomes.iter().enumerate().map(line).collect()
}

/// Returns the verdict of a run unless nothing is wrong, a line for each further outcome, and the reason for a surprising exit code.
pub fn summary(answer: &Answer) -> Vec<Line> {
    let head = answer.head();
    let sentence = match (head, &answer.extent) {
        (Some(head), _) => Some(head.happening()),
        (None, Extent::Inconclusive(_, why)) => Some(answer.with_missing_damage(why.clone())),
        (None, _) => answer
            .missing()
            .map(|_| answer.with_missing_damage("this seed shows none".to_owned())),
    };
    let is_further = |outcome: &&Outcome| head.is_none_or(|head| !std::ptr::eq(head, *outcome));
    let further = answer.outcomes.iter().filter(is_further).map(Outcome::event);

    let mut lines = Vec::from_iter(sentence.map(|sentence| Line::Verdict(answer.verdict(), sentence)));
    lines.extend(under("also", further, Line::Prose));
    lines.extend(answer.exit_line());
    lines
}

/// Returns the first lines of the answer: the outcomes and the cluster.
pub fn heading(outcomes: &[Outcome], scenario: &Scenario) -> Vec<Line> {
    let mut lines = events(outcomes);
    if lines.is_empty() {
        let text = "this run loses no acknowledged record, and breaks no checked property";
        lines.push(Line::Verdict(Verdict::NoneFound, text.to_owned()));
    }
    lines.insert(1, Line::Prose("cluster", phrases::cluster(scenario)));
    lines
}

/// Describes a play that ended before its script, or that reached the maximum number of steps.
pub fn cut_short(played: &Played) -> Option<String> {
    let is_whole = played.not_played == 0 && !matches!(played.ended, Ended::TooLong | Ended::Exhausted(_));
    if is_whole {
        return None;
    }
    let steps = counted(played.decisions.len(), "step");
    let mut sentence = format!("stopped after {steps} at {}", seconds(played.time));
    if let Ended::Exhausted(counter) = played.ended {
        sentence += &format!(", because {}", counter.reached_limit());
    }
    Some(match played.not_played {
        0 => sentence,
        left => format!("{sentence}, {} of the script not played", counted(left, "event")),
    })
}
