//! Turns the clients that a search has in its slots into the clients and events of a play.

use std::borrow::Cow;

use models::rules::coordination::Rules;
use sim_formats::scenario::event::Event;
use sim_formats::scenario::schema::{Client, Clock, Expectation, Scenario, TransactionEnd};
use sim_tools::command::steps::Transacting;

/// Returns the scenario with a script that does the work of its `Member` and `Transactional` clients.
///
/// A scenario that expects a violation under a switch of the coordinators stays as it is, because only a search can find that.
pub(super) fn scripted(scenario: &Scenario) -> Cow<'_, Scenario> {
    let has_switch = scenario.switches.keys().any(|switch| Rules::has(switch));
    if has_switch && matches!(scenario.expect, Expectation::Violates(_))
        || scenario.clients.iter().any(Client::needs_search)
        || scenario.has_time()
        || !scenario.clients.iter().any(Client::needs_slots)
    {
        return Cow::Borrowed(scenario);
    }
    let members = scenario
        .clients
        .iter()
        .filter(|client| client.needs_slots())
        .flat_map(Client::members);
    let transactions = scenario
        .clients
        .iter()
        .flat_map(|client| transactions(scenario, client));
    let mut scripted = scenario.clone();
    scripted.clients.retain(|client| !client.needs_slots());
    scripted.script = members.chain(transactions).collect();
    scripted.clock = Some(Clock::On);
    Cow::Owned(scripted)
}

/// Returns the calls of a transactional producer. Its records are called `p-1`, `p-2`, ... and go to its partitions in turn.
fn transactions(scenario: &Scenario, client: &Client) -> Vec<Event> {
    let Client::Transactional {
        id,
        topic,
        partition,
        records,
        ends,
        transactional_id,
        ..
    } = client
    else {
        return Vec::new();
    };
    let known = scenario.topics.iter().find(|known| known.name == *topic);
    let count = known.map_or(1, |known| scenario.partitions_of(known).max(1));
    let write = |number: u64| Transacting::Write {
        topic: topic.clone(),
        partition: partition.unwrap_or(((number % count) as u32).into()),
        value: format!("{id}-{}", number + 1),
    };
    let mut calls = vec![Transacting::Init {
        id: transactional_id.as_ref().unwrap_or(id).clone(),
        timeout: None,
    }];
    for (before, end) in (0..).zip(ends) {
        let records = u64::from(*records);
        calls.extend((before * records..(before + 1) * records).map(write));
        calls.push(match end {
            TransactionEnd::Commit => Transacting::Commit,
            TransactionEnd::Abort => Transacting::Abort,
        });
    }
    let event = |does| Event::Transaction {
        client: id.clone(),
        does,
        at: None,
    };
    calls.into_iter().map(event).collect()
}
