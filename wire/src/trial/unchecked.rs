//! Lists what a trial has not checked, so that a pass claims no more than it has seen.

use sim_core::words::{counted, prose_list};

use crate::trial::faults::Fault;
use crate::trial::outcome::{Played, Unchecked};
use crate::trial::runner::Runner;

/// Returns the gaps of a trial that has ended.
pub(super) fn unchecked(runner: &Runner<'_>, faults: &[Played]) -> Vec<Unchecked> {
    let all = [
        ("processing", processing(runner)),
        ("confirmations", confirmations(runner).into_iter().collect()),
        ("input", inputs(runner)),
        ("faults", missing_faults(faults)),
    ];
    let each = |(what, reasons): (&'static str, Vec<String>)| {
        reasons.into_iter().map(move |reason| Unchecked { what, reason })
    };
    all.into_iter().flat_map(each).collect()
}

fn processing(runner: &Runner<'_>) -> Vec<String> {
    if runner.processed.is_some() {
        return Vec::new();
    }
    let written = &runner.traffic.written_topics;
    let reason = |input: String| match written.first() {
        Some(output) => format!(
            "the processing of {input}. The program reads it and writes {}, and only --flow {input}:{output} or --processed \
             checks that each input has its output",
            prose_list(written, "and")
        ),
        None => format!(
            "the processing of {input}. The program reads it, and only --processed checks what has become of each record"
        ),
    };
    runner.inputs_without_flow().into_iter().map(reason).collect()
}

fn confirmations(runner: &Runner<'_>) -> Option<String> {
    let written = &runner.traffic.written_topics;
    // The commit of an input is the confirmation of a consumer.
    let is_source = runner.feeder.topics.is_empty() && !written.is_empty();
    (is_source && runner.confirmed.is_none()).then(|| {
        let topics = prose_list(written, "and");
        format!(
            "confirmations. Only --confirmed finds a record for {topics} that the program has accepted and never sent"
        )
    })
}

fn inputs(runner: &Runner<'_>) -> Vec<String> {
    let given = runner.trial.inputs.iter().map(|input| &input.topic);
    let unused = given.filter(|topic| !runner.feeder.topics.contains_key(*topic));
    let unused = unused.map(|topic| {
        if runner.traffic.read_topics.contains(topic) {
            format!("--input {topic}. The program writes that topic itself, so no input was given")
        } else {
            format!("--input {topic}. Nobody has read that topic, so no input was given")
        }
    });
    let repeated = runner
        .feeder
        .topics
        .iter()
        .filter(|(_, topic)| topic.repeated_count > 0);
    let repeated = repeated.map(|(name, topic)| {
        let records = counted(topic.repeated_count, "record");
        format!("{records} of {name} with the value of an earlier one, because one output then stands for all of them")
    });
    unused.chain(repeated).collect()
}

/// Returns a sentence for each reason why a fault has not hit.
fn missing_faults(faults: &[Played]) -> Vec<String> {
    let mut by_reason: Vec<(&str, Vec<&str>)> = Vec::new();
    for fault in Fault::USUAL {
        let played = faults.iter().find(|played| played.fault == fault);
        let Some(reason) = played.map_or(Some("not chosen with --fault"), |played| played.skipped.as_deref()) else {
            continue;
        };
        match by_reason.iter_mut().find(|(known, _)| *known == reason) {
            Some((_, names)) => names.push(fault.name()),
            None => by_reason.push((reason, vec![fault.name()])),
        }
    }
    let sentence = |(reason, names): (&str, Vec<&str>)| format!("{}: {reason}", prose_list(names, "and"));
    by_reason.into_iter().map(sentence).collect()
}
