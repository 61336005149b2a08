//! Finds the lines that say more than the model can test. Each gets the nearest sentence, and makes the answer inconclusive.

use sim_formats::scenario::event::AdminCommand;
use sim_formats::scenario::schema::{Acks, Scenario, Topic};

use crate::grammar::Cast;
use crate::pattern::{ANY_RECORD, Aspect, Clause, Condition, Event, Needs, Who};
use crate::read_lines::Line;

pub(crate) fn mark(clauses: &[Clause], lines: &mut [Line], scenario: &Scenario) {
    for (at, clause) in clauses.iter().enumerate() {
        let (earlier, line) = (&clauses[..at], &lines[clause.line]);
        let nearest = changed_topic(clause, clauses, scenario)
            .or_else(|| leader_of_the_past(clause, earlier, line, scenario))
            .or_else(|| origin_in_every_order(&clauses[at..], line))
            .or_else(|| committed_loss(clause, line, scenario))
            .or_else(|| unpromised_survivor(clause, earlier, line));
        let line = &mut lines[clause.line];
        line.nearest = line.nearest.take().or(nearest);
    }
}

/// The model creates a deleted topic only with its first settings and number of partitions, and each time on the same replicas.
fn changed_topic(clause: &Clause, all: &[Clause], scenario: &Scenario) -> Option<String> {
    let topic = created_topic(clause)?;
    let first = scenario.topics.iter().find(|it| it.name == topic.name)?;
    let row_count = |it: &Topic| it.assignment.as_ref().map(Vec::len);
    let mut creations = all.iter().filter_map(created_topic).filter(|it| it.name == topic.name);
    let is_only_moved = first.config == topic.config
        && first.assignment.is_some()
        && row_count(first) == row_count(topic)
        && creations.all(|it| it == topic);
    (first != topic && !is_only_moved).then(|| format!("the operator creates topic {}", topic.name))
}

fn created_topic(clause: &Clause) -> Option<&Topic> {
    match clause.event()? {
        Event::Command(AdminCommand::CreateTopic { topic }) => Some(topic),
        _ => None,
    }
}

/// "Regains" and "is still" also say who has led before, which only the lines can tell.
fn leader_of_the_past(clause: &Clause, earlier: &[Clause], line: &Line, scenario: &Scenario) -> Option<String> {
    let broker @ Who::Broker(id) = clause.elected()? else {
        return None;
    };
    if !clause.is_expected() || clause.is_denied() || clause.partition.is_some() {
        return None;
    }
    if line.says("still") && earlier.iter().any(|it| it.ended() == Some(broker)) {
        return Some(format!("broker {id} stays the leader"));
    }
    let first = Cast::new(scenario, &[]).replicas().first().copied();
    let has_led = first.is_none_or(|first| first == *id) || earlier.iter().any(|it| it.elected() == Some(broker));
    let says_again = ["again", "back", "regains", "returns", "re", "reelected"]
        .iter()
        .any(|word| line.says(word));
    (says_again && !has_led).then(|| format!("broker {id} becomes the leader"))
}

/// A proof follows only one state that need not last, so it cannot cover both ends of "from 1 to 1,2", or the leader that makes a change.
fn origin_in_every_order(clauses: &[Clause], line: &Line) -> Option<String> {
    let (origin, rest) = clauses.split_first().filter(|(it, _)| it.needs == Needs::Always)?;
    let mut changes = rest.iter().take_while(|it| it.continues_sentence);
    let change = changes.find(|it| matches!(it.aspect, Aspect::New | Aspect::Grown))?;
    let is_leader = match origin.condition()?.as_written() {
        Condition::Leads { broker, is_elected, .. } => broker.is_fixed() && !is_elected,
        Condition::Not(inner) => matches!(**inner, Condition::IsElected(_)) && change.elected().is_some(),
        _ => false,
    };
    let last_part = line.standard.as_deref()?.rsplit(", then ").next()?;
    (is_leader || origin.is_state_with_window()).then(|| last_part.to_owned())
}

/// "Lost" also covers a record that only its leader has acknowledged, and that was never committed.
fn committed_loss(clause: &Clause, line: &Line, scenario: &Scenario) -> Option<String> {
    let is_any_loss = matches!(clause.condition()?.alternatives(), [Condition::IsLost(it), ..] if it == ANY_RECORD);
    let mut writes = scenario.writes();
    let article = if clause.is_denied() { "no" } else { "an" };
    (is_any_loss && line.says("committed") && writes.any(|(acks, _)| acks == Acks::One))
        .then(|| format!("{article} acknowledged record is lost"))
}

/// Only an acknowledged or committed record can be lost, so "never lost" says nothing about the survival of another one.
fn unpromised_survivor(clause: &Clause, earlier: &[Clause], line: &Line) -> Option<String> {
    let [Condition::IsLost(record), ..] = clause.condition()?.alternatives() else {
        return None;
    };
    let promises = |it: &Clause| {
        let is_promise = matches!(it.event(), Some(Event::Acknowledges(..) | Event::Receives(_)))
            || matches!(it.condition(), Some(Condition::IsCommitted(_)));
        is_promise && it.records().contains(&record)
    };
    let is_about_survival =
        clause.is_denied() && record != ANY_RECORD && !line.says("lost") && !line.says("gone") && !line.says("loss");
    (is_about_survival && !earlier.iter().any(promises)).then(|| format!("{record} is never lost"))
}
