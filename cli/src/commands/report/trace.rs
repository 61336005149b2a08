//! Converts a trace to the data of a report: its steps, its story, and its counterfactuals.

use checker::causality::{self, Causality, Explanation, Loss};
use checker::narrate::ReplayedTrace;
use checker::properties;
use models::terms::ids::Node;

use super::branches::branches;
use super::cells::{Known, has_views};
use super::course::CourseBuilder;
use super::data::{LeftOut, Lost, Paragraph, Step, Story, Text, Trace, Violation};
use super::lanes::Lanes;
use crate::commands::replay::Opened;
use crate::exit::CallError;

/// Returns the data of a trace for a page.
pub fn trace(opened: &Opened) -> Result<Trace, CallError> {
    // An explanation looks back at the values of all steps.
    let tale = match opened.trace.header.violated.is_some() || opened.followed().is_some() {
        true => opened.tale()?,
        false => opened.outline()?,
    };
    let causality = Causality::of(&tale);
    let explanation = opened.explanation(&tale, &causality);
    let mut trace = converted(opened, (&tale, &causality), Some(Known::default()), explanation);
    if let Some((headline, paragraphs)) = opened.story_of_clients(&tale, &causality) {
        trace.story = Some(story(headline, paragraphs));
    }
    for (number, lines) in opened.requests(false) {
        if let Some(step) = trace.steps.get_mut(number - 1) {
            step.notes.extend(lines);
            step.quiet = false;
        }
    }
    Ok(trace)
}

/// Returns the steps and messages of a trace, without states and explanation.
pub fn diagram(opened: &Opened) -> Result<Trace, CallError> {
    let tale = opened.outline()?;
    Ok(converted(opened, (&tale, &Causality::of(&tale)), None, None))
}

fn converted(
    opened: &Opened,
    (tale, causality): (&ReplayedTrace<'_>, &Causality),
    known: Option<Known>,
    explanation: Option<Explanation>,
) -> Trace {
    let lanes = Lanes::of(tale);
    let teller = CourseBuilder {
        built: &opened.built,
        tale,
        causality,
        lanes: &lanes,
    };
    let (start, mut steps) = teller.steps(known, 0, tale.last());
    steps.extend(opened.recorded().map(|(_, step)| Step {
        text: step.what.clone(),
        recorded: true,
        ..Step::default()
    }));
    let found = explanation
        .as_ref()
        .map(|explanation| branches(opened, &teller, explanation));
    let (branches, mut left_out) = found.unwrap_or_default();
    if !has_views(tale.config()) {
        left_out.push(LeftOut::Views);
    }
    let (header, scenario) = (&opened.trace.header, &opened.trace.scenario);
    let loss = explanation.as_ref().and_then(|explanation| explanation.loss.as_ref());
    let config = tale.config();
    Trace {
        name: opened.name.clone(),
        scenario: scenario.name.clone(),
        about: scenario.about.as_ref().map(|about| Text {
            en: about.en.clone(),
            ko: about.ko.clone(),
        }),
        preset: header.preset.clone(),
        seed: header.seed,
        violated: violation(opened, &lanes, loss, &steps),
        lost: loss
            .filter(|loss| loss.sealed.is_some() || loss.passed_by.is_some())
            .map(|loss| Lost {
                record: loss.record.to_string(),
                partition: config.partition_name(loss.partition),
                promised: loss.promised_in(),
                acknowledged: loss.acked.is_some(),
            }),
        story: explanation.map(|explanation| story(explanation.headline(), explanation.paragraphs(tale))),
        lanes: lanes.all.clone(),
        partitions: config
            .all_partitions()
            .map(|partition| config.partition_name(partition))
            .collect(),
        start,
        steps,
        arrows: teller.arrows(0, tale.last()),
        branches,
        differs: opened.problem().map(|problem| problem.message.to_string()),
        left_out,
    }
}

fn story(headline: String, paragraphs: Vec<causality::Paragraph>) -> Story {
    let paragraphs = paragraphs.into_iter().map(|paragraph| Paragraph {
        label: paragraph.label,
        step: paragraph.step,
        words: paragraph.words,
    });
    Story {
        headline,
        paragraphs: paragraphs.collect(),
    }
}

/// Returns the violation. It shows at the leader without the record, or else where the last step happens.
fn violation(opened: &Opened, lanes: &Lanes, loss: Option<&Loss>, steps: &[Step]) -> Option<Violation> {
    let violated = opened.trace.header.violated.as_ref()?;
    let leader = loss
        .and_then(|loss| loss.sealed.as_ref())
        .map(|sealed| Node::Broker(sealed.leader));
    let last = steps.get(violated.step.checked_sub(1)?);
    Some(Violation {
        property: violated.property.clone(),
        claim: properties::about(&violated.property).map(|about| Text {
            en: about.claim.to_owned(),
            ko: Some(about.korean.to_owned()),
        }),
        step: violated.step,
        reason: violated.reason.clone(),
        lane: leader
            .and_then(|leader| lanes.place(leader))
            .or(last.and_then(|step| step.lane)),
    })
}
