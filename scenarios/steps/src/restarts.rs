//! What a line about the ISR means after a restart. The ISR still has the broker until the session of its old process has ended.

use models::terms::ids::BrokerId;
use sim_formats::scenario::schema::{Control, Scenario};

use crate::grammar::Cast;
use crate::pattern::{Change, Clause, Condition, Event, Happening, IsrSize, Listing, Needs, Pattern, Who};
use crate::read_lines::Line;
use crate::roles::is_same_set;

/// Keeps the membership of an old process from fulfilling a line, unless that says "still".
pub(crate) fn exclude_old_processes(clauses: &mut [Clause], lines: &[Line], scenario: &Scenario) {
    let replicas = Cast::new(scenario, &[]).replicas();
    for at in 0..clauses.len() {
        let (earlier, [clause, ..]) = clauses.split_at_mut(at) else {
            continue;
        };
        let says_still = lines[clause.line].says("still");
        let Some(condition) = clause.condition().cloned() else {
            continue;
        };
        if says_still || !matches!(clause.needs, Needs::Step | Needs::Plain | Needs::Sometimes) {
            continue;
        }
        let narrowing = match condition {
            // With ZooKeeper, even the new process can get its role before the controller has removed the old one.
            Condition::HasJoined(Who::Broker(id)) if matches!(scenario.control, Control::ZooKeeper { .. }) => {
                let Some(outage) = open_outage(earlier, id) else {
                    continue;
                };
                clause.lifted_by = Some(Event::Changes(Change::JoinsIsr(id)));
                clause.counts_from = Some(outage + 1);
                // The last member never leaves.
                vec![Condition::List(Listing::Isr, vec![id])]
            }
            _ => {
                let restarted = named_members(&condition, earlier, &replicas).into_iter();
                let restarted = restarted.filter(|id| has_just_started(earlier, *id));
                restarted.map(|id| Condition::HasJoined(Who::Broker(id))).collect()
            }
        };
        if !narrowing.is_empty() {
            clause.pattern = Pattern::Condition(Condition::AllOf([vec![condition], narrowing].concat()));
        }
    }
}

/// Returns the brokers that a condition has in the ISR, unless it tells a change of the ISR, which their old processes can be part of.
fn named_members(condition: &Condition, earlier: &[Clause], replicas: &[BrokerId]) -> Vec<BrokerId> {
    match condition {
        Condition::List(Listing::Isr, isr) => {
            let last = earlier.iter().rev().find_map(told_isr);
            let is_unchanged = is_same_set(isr, last.unwrap_or(replicas));
            if is_unchanged { isr.clone() } else { Vec::new() }
        }
        Condition::IsListed {
            broker: Who::Broker(id),
            listing: Listing::Isr,
            is_in: true,
        } => vec![*id],
        Condition::Not(inner) if **inner == Condition::IsrBelow(IsrSize::Replicas) => {
            let is_moved = |clause: &Clause| matches!(clause.event(), Some(Event::Command(_)));
            if earlier.iter().any(is_moved) {
                Vec::new()
            } else {
                replicas.to_vec()
            }
        }
        _ => Vec::new(),
    }
}

fn told_isr(clause: &Clause) -> Option<&[BrokerId]> {
    match clause.condition()?.as_written() {
        Condition::List(Listing::Isr, isr) => Some(isr),
        _ => None,
    }
}

/// Whether the last fault or start of a broker is a start.
fn has_just_started(earlier: &[Clause], id: BrokerId) -> bool {
    let broker = Who::Broker(id);
    let last = earlier
        .iter()
        .rfind(|it| !it.is_expected() && it.has_cause() && it.nodes().contains(&&broker));
    last.and_then(Clause::event) == Some(&Event::Process(broker.clone(), Happening::Start))
}

/// Returns the last clause that has taken a broker down, unless a later one says that it has joined the ISR since.
fn open_outage(earlier: &[Clause], id: BrokerId) -> Option<usize> {
    let broker = Who::Broker(id);
    let ends_it = |it: &Clause| it.ended() == Some(&broker) || matches!(it.event(), Some(Event::Power(None, _)));
    let outage = earlier.iter().rposition(|it| !it.is_expected() && ends_it(it))?;
    let joined = Condition::HasJoined(broker.clone());
    let has_joined = |it: &Clause| it.condition().map(Condition::as_written) == Some(&joined);
    (!earlier[outage..].iter().any(has_joined)).then_some(outage)
}
