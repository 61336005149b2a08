//! Validates the consumers and transactions of a script, and the commands that it runs.

use std::collections::BTreeSet;

use models::coordinator::group::assignor::Assignor;
use sim_text::input::messages as say;
use sim_text::input::path::Path;
use sim_tools::command::Command;
use sim_tools::command::steps::Transacting;
use sim_tools::groups::Protocol;

use super::{Finding, Judge, error, meant, topics};
use crate::scenario::event::Event;
use crate::scenario::schema::{Client, Scenario};

pub(super) fn check(judge: &Judge<'_>, event: &Event, path: &Path, findings: &mut Vec<Finding>) {
    match event {
        Event::Consume {
            topics: names,
            assignor,
            protocol,
            ..
        } => {
            for name in names {
                let what = format!("{path} reads");
                findings.extend(topics::reference(judge, &what, name, None, &path.child("topics")));
            }
            let valid: &[Assignor] = match protocol {
                Protocol::Classic => &Assignor::ALL,
                Protocol::Consumer => &Assignor::REMOTE,
            };
            let is_known = |name: &str| Assignor::named(name.trim()).is_some_and(|one| valid.contains(&one));
            let is_valid = |list: &&String| match protocol {
                Protocol::Classic => list.split(',').all(is_known),
                Protocol::Consumer => is_known(list),
            };
            let unknown = assignor.iter().find(|name| !is_valid(name));
            findings.extend(unknown.map(|name| {
                let known: Vec<&str> = valid.iter().map(|assignor| assignor.name()).collect();
                let message = say::NO_ASSIGNOR.with(&[("name", name), ("known", &known.join(", "))]);
                error(path.child("assignor"), message)
            }));
        }
        Event::ChangeConsumer { consumer, .. } => {
            let known = judge.consumers.get_or_init(|| names(judge.scenario));
            if !known.contains(consumer) && judge.gaps.is_complete("script") && judge.gaps.is_complete("clients") {
                let what = format!("{path} changes");
                let message = say::CONSUMER_UNKNOWN.with(&[("what", &what), ("id", consumer)]);
                let found = error(path.child("consumer"), message);
                findings.push(found.maybe_help(meant(consumer, known.iter().map(String::as_str))));
            }
        }
        Event::Transaction {
            does: Transacting::Write { topic, partition, .. },
            ..
        } => {
            let what = format!("{path} writes to");
            findings.extend(topics::reference(judge, &what, topic, Some(*partition), path));
        }
        Event::Run { command, .. } => {
            let refusal = Command::in_script(command, &judge.scenario.nodes()).err();
            let refusal = refusal.map(|why| say::NOT_A_COMMAND.with(&[("event", path), ("why", &why)]));
            findings.extend(refusal.map(|message| error(path.child("command"), message)));
        }
        _ => {}
    }
}

/// Returns the names of all consumers that the scenario starts.
fn names(scenario: &Scenario) -> BTreeSet<String> {
    let members = scenario
        .clients
        .iter()
        .filter(|client| !client.needs_slots() || scenario.loads_with(client))
        .flat_map(Client::members);
    let started = members
        .chain(scenario.events().cloned())
        .filter_map(|event| match event {
            Event::Consume { consumer, .. } => Some(consumer),
            _ => None,
        });
    started.collect()
}
