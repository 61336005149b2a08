//! Describes the steps of Kafka's classes in the words and the columns of a trace of the model.

use checker::damage::effect_clause;
use models::config::Config;
use models::fact::{DiskFact, Fact, Stored};
use models::metadata::BrokerState;
use models::terms::disks::DiskEffect;
use models::terms::ids::{BrokerId, Node, Partition};
use models::terms::{Acks, Choice};
use sim_core::words::{joined, plural};
use sim_explain::narrate::{Entry, Line, Note, Subject, decision};
use sim_steps::pattern::listed;

use crate::action::{Action, Api};
use crate::cluster::{Call, CallStage, Cluster, Ending, Message, Replica, Stage};
use crate::event::Event;
use crate::observed::{ObservedStep, Promise};
use crate::sentence::{node, place};

/// Returns a step with its effects, its changes, its messages and its notes.
pub fn entry(step: ObservedStep<'_>) -> Entry {
    let sentence = [action(step)].into_iter().chain(effects(step));
    let messages = step.requests().chain(step.responses());
    let decisions = decisions(step);
    Entry {
        number: step.number,
        sentence: sentence.collect::<Vec<_>>().join("; "),
        decision: (!decisions.is_empty()).then(|| decisions.join("; ")),
        changes: changes(step),
        messages: messages.map(|(_, call)| message(step.config(), call)).collect(),
        notes: notes(step).into_iter().map(|text| Note { at: None, text }).collect(),
    }
}

/// Returns true for a step that changes nothing but the messages in flight, such as a heartbeat.
pub fn is_quiet(step: ObservedStep<'_>) -> bool {
    let is_traffic = matches!(
        step.action,
        Action::Overtake(..)
            | Action::Request(_)
            | Action::Response(_)
            | Action::Timeout(_)
            | Action::Fire(..)
            | Action::Controller(_)
    );
    is_traffic && step.effects.facts.is_empty() && effects(step).is_empty() && changes(step).is_empty()
}

/// Returns true if a step sends a response with an error.
pub fn has_error(step: ObservedStep<'_>) -> bool {
    step.responses().any(|(_, call)| error_of(&call.response).is_some())
}

/// Returns the lines that Kafka has logged in a step, and its exceptions with their stack frames.
pub fn log(step: ObservedStep<'_>) -> Vec<String> {
    let mut lines = Vec::new();
    let mut is_logged = false;
    for event in &step.effects.events {
        match event {
            Event::Log(line) => {
                // The event of an exception follows the frames that the log has for it.
                is_logged = line.starts_with(' ');
                lines.push(line.clone());
            }
            Event::Exception { .. } | Event::Frame(_) if is_logged => {}
            Event::Exception { text, .. } => lines.push(format!("ERROR {text}")),
            Event::Frame(frame) => lines.push(format!("    at {frame}")),
            _ => is_logged = false,
        }
    }
    lines
}

/// Returns what the line of a step does not say.
pub(crate) fn remark(step: ObservedStep<'_>) -> Option<String> {
    let details = step
        .call()
        .map(|(_, call)| details(step.config(), call))
        .filter(|text| !text.is_empty());
    let parts = details
        .into_iter()
        .chain(effects(step))
        .chain(decisions(step))
        .chain(notes(step));
    // A parenthesis or a number sign in a text of Kafka would end the remark.
    let text = parts.collect::<Vec<_>>().join("; ").replace(['(', ')', '#'], "");
    (!text.is_empty()).then_some(text)
}

/// Returns `broker 2 -> broker 1   Fetch offset 0`.
fn message(config: &Config, call: &Call) -> String {
    let (from, to, api) = (
        node(config, call.link.from),
        node(config, call.link.to),
        call.link.api.name(),
    );
    let text = match call.stage {
        CallStage::Response => format!("{to} -> {from}   {api} response {}", details(config, call)),
        _ => format!("{from} -> {to}   {api} {}", details(config, call)),
    };
    text.trim_end().to_owned()
}

/// Returns the main fields of the message that a call has in flight.
fn details(config: &Config, call: &Call) -> String {
    let message = if call.stage == CallStage::Response {
        &call.response
    } else {
        &call.request
    };
    let mut fields: Vec<String> = message.error.iter().cloned().collect();
    fields.extend(message.offset.map(|offset| format!("offset {offset}")));
    fields.extend(message.wants_shutdown.then(|| "wants to shut down".to_owned()));
    for part in &message.partitions {
        fields.extend((config.partitions.len() > 1).then(|| config.partition_name(part.partition)));
        if let Some(error) = &part.error {
            fields.push(error.clone());
            continue;
        }
        fields.extend(part.offset.map(|offset| format!("offset {offset}")));
        fields.extend((!part.isr.is_empty()).then(|| format!("ISR {}", listed(&part.isr))));
        fields.extend((!part.records.is_empty()).then(|| names(&part.records)));
        fields.extend(part.diverging_end.map(|end| format!("diverges at offset {end}")));
        fields.extend(part.high_watermark.map(|offset| format!("HW {offset}")));
    }
    fields.join(", ")
}

/// Returns the cause of a step. It is the step's line, unless a trace of the model has words that say more.
fn action(step: ObservedStep<'_>) -> String {
    let Some((id, call)) = step.call() else {
        return step.line();
    };
    let config = step.config();
    let (from, to) = (node(config, call.link.from), node(config, call.link.to));
    let response = step
        .responses()
        .find(|(own, _)| *own == id)
        .map(|(_, own)| &own.response);
    let refusal = response.and_then(error_of);
    let batch = joined(step.records(), ", ");
    let is_acknowledged = step.promises().iter().any(|own| own.is_acknowledgement);
    let details = details(config, call);
    match (step.action, call.link.api, refusal) {
        (Action::Request(_), Api::Produce, Some(error)) => format!("{to} refuses {batch} with {error}"),
        (Action::Request(_), Api::Produce, None) => format!("{to} receives {batch} from {from}"),
        (Action::Request(_), Api::Fetch, None) if !details.is_empty() => format!("{from} fetches {details} from {to}"),
        (Action::Request(_), Api::AlterPartition, None) => format!("{to} accepts {details} of {from}"),
        (Action::Request(_), Api::AlterPartition, Some(error)) => {
            format!("{to} refuses {details} of {from} with {error}")
        }
        (Action::Request(_) | Action::LateRequest(_), _, Some(error)) => {
            format!("{}, and refuses it with {error}", step.line())
        }
        (Action::Response(_), Api::Produce, _) if is_acknowledged => format!("{to} acknowledges {batch} to {from}"),
        (Action::Response(_), ..) if call.stage == CallStage::Closed => step.line(),
        _ if details.is_empty() => step.line(),
        _ => format!("{} ({details})", step.line()),
    }
}

fn error_of(message: &Message) -> Option<&String> {
    let of_partitions = message.partitions.iter().filter_map(|part| part.error.as_ref());
    message.error.iter().chain(of_partitions).next()
}

/// Returns what a step does beyond its cause, in the order in which one effect leads to the next.
fn effects(step: ObservedStep<'_>) -> Vec<String> {
    let config = step.config();
    let mut effects = of_controller(step);
    for (id, after) in &step.after.brokers {
        let before = step.before.broker(*id);
        match (after.stage, after.ending) {
            _ if before.stage == after.stage => {}
            (Stage::Down, Some(Ending::Halted)) => effects.push(format!("broker {id} halts")),
            (Stage::Loaded, _) => effects.push(format!("broker {id} has loaded its logs")),
            (Stage::Serving, _) => effects.push(format!("broker {id} serves")),
            _ => {}
        }
        for (partition, replica) in &after.replicas {
            let role = role(replica);
            if before.replicas.get(partition).is_none_or(|own| self::role(own) != role) {
                effects.push(format!("broker {id} {role}{}", place(config, *partition)));
            }
        }
    }
    for (actor, fact) in &step.effects.facts {
        let actor = node(config, *actor);
        match fact {
            Fact::Truncated { records, .. } => effects.push(format!("{actor} truncates {}", names(records))),
            Fact::Lost { records, .. } if !records.is_empty() => {
                effects.push(format!("{actor} loses {}", names(records)))
            }
            Fact::Disk(_, fact) => effects.extend(of_disk(&actor, fact)),
            Fact::Dropped(partition) if is_deletion(step) => {
                effects.push(format!("{actor} deletes its replica{}", place(config, *partition)));
            }
            Fact::Purged { partition, below, .. } => {
                effects.push(format!(
                    "the log of {actor} starts at offset {below}{}",
                    place(config, *partition)
                ));
            }
            _ => {}
        }
    }
    for (id, partition, new) in step.appended() {
        let (offset, place) = (new[0].offset, place(config, partition));
        effects.push(format!("broker {id} appends {} at offset {offset}{place}", names(&new)));
    }
    for (leader, partition, isr) in step.proposals() {
        effects.push(format!(
            "{leader} requests ISR {}{}",
            listed(isr),
            place(config, partition)
        ));
    }
    effects.extend(of_events(step));
    effects
}

fn of_events(step: ObservedStep<'_>) -> Vec<String> {
    let config = step.config();
    // The sentence of a request names its own error.
    let answered = step
        .call()
        .filter(|_| matches!(step.action, Action::Request(_) | Action::LateRequest(_)));
    let mut effects = Vec::new();
    for event in &step.effects.events {
        match event {
            Event::Call(id, call) if answered.is_none_or(|(answered, _)| answered != *id) => {
                effects.extend(error_of(&call.response).map(|error| {
                    let [from, to] = [call.link.from, call.link.to].map(|end| node(config, end));
                    format!("{to} answers the {} of {from} with {error}", call.link.api.name())
                }));
            }
            Event::Copy(id, partition, Some(offsets)) => effects.push(format!(
                "the copy of broker {id} ends at offset {}{}",
                offsets.end,
                place(config, *partition)
            )),
            Event::Copy(id, partition, None) => {
                effects.push(format!("the move of broker {id} is over{}", place(config, *partition)))
            }
            Event::Result(Some(error)) => effects.push(format!("the command fails with {error}")),
            Event::Stalled(method) => effects.push(format!("the thread stalls in {method}")),
            Event::Exception { kind, .. } => effects.push(format!("Kafka throws {kind}")),
            _ => {}
        }
    }
    effects.dedup();
    effects
}

/// The line of a fault says what has happened, so only its records are added.
fn of_disk(actor: &str, fact: &DiskFact) -> Option<String> {
    let hit = (!fact.records.is_empty()).then(|| format!("that hits {}", names(&fact.records)));
    let cause =
        (!matches!(fact.effect, DiskEffect::Fault(_))).then(|| format!("{actor} {}", effect_clause(fact.effect)));
    cause
        .into_iter()
        .chain(hit)
        .reduce(|cause, hit| format!("{cause}, and {hit}"))
}

/// A replica also vanishes with its process, but then its log stays.
fn is_deletion(step: ObservedStep<'_>) -> bool {
    !step
        .effects
        .events
        .iter()
        .any(|event| matches!(event, Event::Ended(..)))
}

fn of_controller(step: ObservedStep<'_>) -> Vec<String> {
    let mut effects = Vec::new();
    for (id, after) in &step.after.brokers {
        let before = step.before.broker(*id);
        let verb = match after.registration {
            _ if after.has_registered_since(before) => "registers",
            registration if registration == before.registration => continue,
            Some((_, BrokerState::Unfenced)) => "unfences",
            Some((_, BrokerState::ShuttingDown)) => "starts the controlled shutdown of",
            // The end of a session says it already.
            _ if matches!(step.action, Action::SessionEnds(_)) => continue,
            _ => "fences",
        };
        effects.push(format!("controller {verb} broker {id}"));
    }
    for (partition, leader) in step.elections() {
        let how = match choice(step, partition) {
            Choice::Clean => "",
            Choice::LastKnown => " as the last known leader",
            Choice::Unclean | Choice::BestLog => " uncleanly",
        };
        let place = place(step.config(), partition);
        effects.push(match leader {
            Some(id) => format!("controller elects broker {id}{place}{how}"),
            None => format!("no leader is left{place}"),
        });
    }
    effects
}

/// Returns the way in which the controller has chosen the leader of a partition in a step.
pub(crate) fn choice(step: ObservedStep<'_>, partition: Partition) -> Choice {
    let mut choices = step.effects.facts.iter().filter_map(|(_, fact)| match fact {
        Fact::Decided {
            partition: own, choice, ..
        } if *own == partition => Some(*choice),
        _ => None,
    });
    choices.find(|choice| *choice != Choice::Clean).unwrap_or(Choice::Clean)
}

fn role(replica: &Replica) -> String {
    match (&replica.leadership, replica.leader) {
        (Some(_), _) => format!("leads in epoch {}", replica.leader_epoch.0),
        (None, Some(leader)) => format!("follows broker {leader}"),
        (None, None) => "has no leader".to_owned(),
    }
}

fn decisions(step: ObservedStep<'_>) -> Vec<String> {
    let each = step.after.partitions.iter().filter_map(|(partition, after)| {
        let before = &step.before.partitions[partition];
        let moved = (before.replicas != after.replicas).then(|| format!("replicas {}", listed(&after.replicas)));
        let parts: Vec<String> = decision(before, after).into_iter().chain(moved).collect();
        (!parts.is_empty()).then(|| parts.join(", ") + &place(step.config(), *partition))
    });
    each.collect()
}

/// Returns the remarks about records that are committed, promised or lost in a step, and about known defects.
fn notes(step: ObservedStep<'_>) -> Vec<String> {
    let earlier = || step.run.promises(step.number - 1);
    let mut notes = Vec::new();
    for (actor, fact) in &step.effects.facts {
        match (actor, fact) {
            (_, Fact::Committed { records, .. }) => {
                let verb = plural(records.len(), "is", "are");
                notes.push(format!("{} {verb} committed here", names(records)));
            }
            (_, Fact::Acked { acks: Acks::All, .. }) => notes.push("and acknowledged here".to_owned()),
            (_, Fact::Acked { .. }) => notes.push("acknowledged by the leader alone".to_owned()),
            (_, Fact::Truncated { records, .. } | Fact::Lost { records, .. }) => {
                let is_removed = |own: &Promise| {
                    records
                        .iter()
                        .any(|it| (it.offset, it.record) == (own.offset, own.record))
                };
                notes.extend(earlier().find(is_removed).map(|promise| {
                    let brokers = step.after.brokers.keys();
                    match brokers.filter(|id| step.run.keeps(step.number, **id, &promise)).count() {
                        0 => format!("the last copy of {} is gone", promise.record),
                        left => format!("one of {} copies of {} is gone", left + 1, promise.record),
                    }
                }));
            }
            (Node::Broker(id), Fact::Led { partition, .. }) => {
                let missing =
                    earlier().filter(|own| own.partition == *partition && !step.run.keeps(step.number, *id, own));
                notes.extend(missing.last().map(|promise| {
                    let how = if promise.is_acknowledgement {
                        "acknowledged"
                    } else {
                        "committed"
                    };
                    format!("{} is {how}, and not in this log", promise.record)
                }));
            }
            (_, Fact::TookLate { newest, .. }) => notes.push(format!("its metadata already has epoch {}", newest.0)),
            _ => {}
        }
    }
    for event in &step.effects.events {
        if let Event::Defect(name) = event {
            let fix = if step.run.setup.fixes().contains(name) {
                "the fix"
            } else {
                "the place"
            };
            notes.push(format!("{fix} of {name}"));
        }
    }
    notes.extend(step.stalled_in().map(|_| "a race begins here".to_owned()));
    notes.extend(matches!(step.action, Action::Continue(_)).then(|| "the race ends here".to_owned()));
    notes.dedup();
    notes
}

fn changes(step: ObservedStep<'_>) -> Vec<Line> {
    let mut lines = Vec::new();
    for (id, after) in &step.after.brokers {
        for partition in step.after.partitions.keys() {
            let values = |cluster: &Cluster| values(*id, *partition, cluster);
            let changed = values(step.before)
                .into_iter()
                .zip(values(step.after))
                .filter(|(old, new)| old != new);
            lines.extend(changed.filter(|_| after.is_up()).map(|((name, old), (_, new))| Line {
                subject: Subject::Replica(*id, *partition),
                what: format!("{name}  {old} -> {new}"),
                detail: String::new(),
            }));
        }
    }
    lines
}

/// Returns the named values of a replica that `--diff` shows.
fn values(id: BrokerId, partition: Partition, cluster: &Cluster) -> [(&'static str, String); 7] {
    let replica = cluster.replica(id, partition);
    let leadership = replica.and_then(|own| own.leadership.as_ref());
    let or_none = |value: Option<String>| value.unwrap_or_else(|| "none".to_owned());
    let log = cluster.records(id, partition).iter();
    let log = log.map(|own| format!("{}@{} e{}", own.record, own.offset, own.epoch.0));
    let fetched = leadership.map(|own| {
        let each = own
            .followers
            .iter()
            .filter_map(|own| Some(format!("{}@{}", own.id, own.end?)));
        format!("[{}]", joined(each, ", "))
    });
    let proposal = leadership.filter(|own| !own.proposal.is_empty());
    [
        ("log", format!("[{}]", joined(log, ", "))),
        ("log start", or_none(replica.map(|own| own.start.to_string()))),
        ("HW", or_none(replica.map(|own| own.high_watermark.to_string()))),
        (
            "min.insync.replicas",
            or_none(replica.map(|own| own.min_isr.to_string())),
        ),
        ("ISR", or_none(leadership.map(|own| listed(&own.isr)))),
        ("proposed ISR", or_none(proposal.map(|own| listed(&own.proposal)))),
        ("followers", or_none(fetched)),
    ]
}

fn names(stored: &[Stored]) -> String {
    joined(stored.iter().map(|own| own.record), ", ")
}
