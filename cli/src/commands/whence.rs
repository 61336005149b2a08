//! `sim whence`: prints the shortest events that lead from one pasted table to another.

use autopsy::world::Moment;
use scenarios::import::Files;
use scenarios::input::diagnostic::Kind;
use scenarios::input::spelling::listed;
use scenarios::tools::view::TopicView;
use scenarios::whence::{Cause, explain};
use serde::Serialize;

use super::Call;
use crate::args::Whence;
use crate::exit::{CallError, Ended, Exit};
use crate::output::{Format, counted};
use crate::{evidence, input, pasted};

/// Number of partitions that a line lists.
const NAMES_MAX: usize = 8;

pub fn run(call: &mut Call<'_>, args: &Whence) -> Ended {
    let after_file = args.after.as_ref().unwrap_or(&args.before);
    let (before, after) = (first_table(args)?, table(after_file)?);
    let mut files = Files::default();
    if let Some(preset) = call.settings.preset() {
        files.set_preset(preset);
    }
    files.add_topics(&before.0);
    let imported = files.scenario("whence").map_err(CallError::io)?;
    let scenario = input::changed(imported.scenario, &args.before, &call.settings, |_| Ok(()), call.out)?;
    let explained = explain(&scenario, &before.1, &after.1, usize::from(args.max_events));
    let explained = explained.map_err(|problem| CallError::from(*problem))?;
    let words = |sequence: &Vec<Cause>| sequence.iter().map(Cause::words).collect::<Vec<_>>();
    let found: Vec<Vec<String>> = explained.sequences.iter().map(words).collect();
    let exit = match (found.is_empty(), explained.is_cut) {
        (false, _) => Exit::Expected,
        (true, true) => Exit::Unsettled,
        (true, false) => Exit::Unexpected,
    };
    if call.out.format != Format::Human {
        call.out.json(&Json {
            schema: "sim.whence/1",
            events: &found,
            max_events: args.max_events,
            only_before: &explained.only_before,
            only_after: &explained.only_after,
            exit: exit.code(),
        });
        return Ok(exit);
    }
    for (file, partitions) in [
        (&args.before, &explained.only_before),
        (after_file, &explained.only_after),
    ] {
        if !partitions.is_empty() {
            let names = listed(partitions, NAMES_MAX);
            call.out.line(format_args!("only in {file}: {names}"));
        }
    }
    let count = |events: usize| counted(events as u64, "event");
    match found.first() {
        None if explained.is_cut => call
            .out
            .line("no answer: the search reached its limit before it had tried all sequences"),
        None => call.out.line(format_args!(
            "no sequence of up to {} does this",
            count(usize::from(args.max_events))
        )),
        Some(first) if first.is_empty() => call.out.line("the tables do not differ"),
        Some(first) => {
            call.out.line(format_args!(
                "{} {}",
                count(first.len()),
                if first.len() == 1 { "does this" } else { "do this" }
            ));
            for (at, events) in found.iter().enumerate() {
                let or = if at == 0 { "" } else { "or " };
                call.out.line(format_args!("  {or}{}", events.join(", then ")));
            }
        }
    }
    Ok(exit)
}

/// Reads the first table. Files of a cluster alone have both states.
fn first_table(args: &Whence) -> Result<(String, Vec<TopicView>), CallError> {
    if args.after.is_some() {
        return table(&args.before);
    }
    let refusal = || CallError::usage("the second table is missing").help("`sim whence before.txt after.txt`");
    parsed(
        &args.before,
        evidence::topics(&args.before, Moment::Before)?.ok_or_else(refusal)?,
    )
}

/// Reads a table. Returns its text and its topics.
fn table(file: &str) -> Result<(String, Vec<TopicView>), CallError> {
    parsed(file, input::text(file, Kind::Layout, input::TABLE_BYTES_MAX)?)
}

fn parsed(file: &str, text: String) -> Result<(String, Vec<TopicView>), CallError> {
    let read = pasted::topics(file, &text)?;
    Ok((text, read.topics.into_iter().map(|topic| topic.view).collect()))
}

#[derive(Serialize)]
struct Json<'a> {
    schema: &'static str,
    /// The event lists, all of the same length.
    events: &'a [Vec<String>],
    max_events: u16,
    /// Partitions that only one of the tables has.
    only_before: &'a [String],
    only_after: &'a [String],
    exit: u8,
}
