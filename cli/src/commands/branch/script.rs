//! `sim branch` for the trace of a script: changes the script at a label, and plays it again.

use std::collections::BTreeSet;

use models::terms::ids::BrokerId;
use scenarios::diagnosis::answer::Exit;
use sim_cluster::losses::{self, State};
use sim_cluster::play::{Options, Played, Until, play};
use sim_core::words::counted;
use sim_formats::scenario::event::{Disk, ElectionKind, Event, StopKind};
use sim_formats::scenario::schema::Scenario;
use sim_text::input::quote::quoted;

use crate::call::Call;
use crate::exit::{CallError, CommandResult};
use crate::loaded::LoadedTrace;
use crate::traces;

const ACTIONS: &str = "start ID, stop ID, kill ID, elect unclean, elect preferred, nothing";

/// Performs actions at a label, separated by commas. Without any, lists the possible ones.
pub fn run(call: &mut Call<'_>, opened: &LoadedTrace, label: &str, wanted: &str) -> CommandResult {
    let original = &opened.trace.scenario;
    let is_label =
        |event: &Event| matches!(event, Event::Label(name) | Event::Settle { label: Some(name), .. } if name == label);
    let Some(at) = original.script.iter().position(is_label) else {
        return Err(CallError::usage(format!("the script has no label `{label}`")));
    };
    if wanted.is_empty() {
        writeln!(call.out, "possible at {label}, also several with commas: {ACTIONS}");
        return Ok(Exit::Expected);
    }
    let (mut script, mut later) = (original.script[..=at].to_vec(), original.script[at + 1..].to_vec());
    for action in wanted.split(',') {
        let words: Vec<&str> = action.split_whitespace().filter(|word| *word != "broker").collect();
        if words == ["nothing"] {
            // The events up to the next `Settle` belong together.
            let settle = later.iter().position(|event| matches!(event, Event::Settle { .. }));
            later.drain(..settle.unwrap_or(later.len().min(1)));
        } else if let Some(events) = events(original, &words) {
            script.extend(events);
            script.push(Event::Settle { label: None, at: None });
        } else {
            let refusal = CallError::usage(format!("no action matches `{}`", action.trim()));
            return Err(refusal.help(format!("a script takes {ACTIONS}")));
        }
    }
    let changed = Scenario {
        script: still_possible(original, script, later),
        ..original.clone()
    };
    let options = Options {
        seed: opened.trace.header.seed,
        until: Until::Quiet,
    };
    let played = |scenario| play(scenario, &options, None).map_err(CallError::from);
    let (before, after) = (played(original)?, played(&changed)?);
    let mut trace = after.trace()?;
    trace.header.parent = Some(format!("{} at label {label}", opened.name));
    let path = traces::keep(call, &trace, &format!("{}-branch", opened.name));
    call.out.line(path.as_deref().unwrap_or("not saved"));
    writeln!(call.out, "  as it was   {}", outcome(&before));
    writeln!(call.out, "  the branch  {}", outcome(&after));
    if let Some(path) = path.as_deref().map(quoted) {
        writeln!(call.out, "\n  replay      sim replay {path} --diff");
    }
    Ok(Exit::Expected)
}

fn events(scenario: &Scenario, words: &[&str]) -> Option<Vec<Event>> {
    let at = None;
    let elect = |kind| {
        let topics = scenario.topics.iter().map(|topic| topic.name.clone());
        topics
            .map(|topic| Event::Elect {
                topic,
                partition: None,
                kind,
                at,
            })
            .collect()
    };
    Some(match words {
        ["elect", "unclean"] => elect(ElectionKind::Unclean),
        ["elect", "preferred"] => elect(ElectionKind::Preferred),
        [verb, id] => {
            let broker = Some(BrokerId(id.parse().ok()?)).filter(|id| scenario.brokers.contains(id))?;
            let stop = |how| Event::Stop { broker, how, at };
            vec![match *verb {
                "start" => Event::Start {
                    broker,
                    disk: Disk::Kept,
                    at,
                },
                "stop" => stop(StopKind::Clean),
                "kill" => stop(StopKind::Kill),
                _ => return None,
            }]
        }
        _ => return None,
    })
}

/// Appends the later events to a script, without starts of brokers that run and stops of those that are down.
fn still_possible(scenario: &Scenario, mut script: Vec<Event>, later: Vec<Event>) -> Vec<Event> {
    let mut down: BTreeSet<BrokerId> = scenario.state.offline().collect();
    let mut is_possible = |event: &Event| match event {
        Event::Start { broker, .. } => down.remove(broker),
        Event::Stop { broker, .. } => down.insert(*broker),
        Event::PowerAll { .. } => {
            down.extend(&scenario.brokers);
            true
        }
        _ => true,
    };
    script.iter().for_each(|event| _ = is_possible(event));
    let (fixed, mut uncut) = (script.len(), Vec::new());
    for event in later {
        match (&event, script[fixed..].last()) {
            (
                Event::Heal {
                    between: Some(link), ..
                },
                _,
            ) if uncut.contains(link) => uncut.retain(|other| other != link),
            _ if is_possible(&event) => script.push(event),
            // A cut just before a start only keeps that broker from catching up.
            (Event::Start { .. }, Some(Event::Cut { between, .. })) => {
                uncut.push(*between);
                script.pop();
            }
            _ => {}
        }
    }
    script
}

/// Describes the end of a play: its partitions without a leader, and its lost records.
fn outcome(played: &Played) -> String {
    let world = played.world();
    let leaderless = models::world::authority(&world)
        .partitions()
        .filter(|(_, state)| state.leader.is_none())
        .count();
    let leaders = match leaderless {
        0 => "each partition has a leader".to_owned(),
        count => format!("{} without a leader", counted(count, "partition")),
    };
    let gone = played.losses.iter().filter(|loss| loss.state == State::Gone);
    let records = gone.flat_map(|loss| &loss.records);
    let offsets: BTreeSet<u32> = records.map(|record| record.offset).collect();
    let lost = counted(losses::gone(&played.losses), "acknowledged record");
    match offsets.first().zip(offsets.last()) {
        None => format!("{leaders}, no acknowledged record is lost"),
        Some((first, last)) => format!("{leaders}, {lost} lost, at offsets {first} to {last}"),
    }
}
