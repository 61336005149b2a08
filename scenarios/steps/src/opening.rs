//! The lines give the cluster: the nodes that they mention, and the state with which they begin.

use std::collections::BTreeSet;

use models::terms::ids::BrokerId;
use sim_formats::scenario::event::{AdminCommand, ElectionKind};
use sim_formats::scenario::schema::{Control, Scenario};
use sim_formats::workload::REPLICATION;
use sim_tools::ids::{NodeId, PartitionIndex};

use crate::clients::TOPIC;
use crate::grammar::{Cast, words};
use crate::header::{FIRST_CONTROLLER, Header, NODES_MAX, log_dirs};
use crate::mentions::{OF_QUORUM, mentions};
use crate::pattern::{Clause, Condition, Event, Happening, Listing, Pattern, Who};
use crate::read_lines::{Denial, ReadLines};
use crate::roles::is_same_set;
use crate::timers::{LAG, SESSION};

/// The usual number of replicas and of controllers.
const USUAL: usize = 3;

/// Gives a header without brokers or controllers those that the lines name by an id, unless it has them by default.
pub(crate) fn add_nodes<'t>(header: &mut Header, lines: impl Iterator<Item = &'t str>) {
    let (mut brokers, mut controllers) = (BTreeSet::<u32>::new(), BTreeSet::new());
    for line in lines.filter(|_| header.scenario.is_none()) {
        let words = words(line);
        for (at, title) in words.iter().enumerate() {
            let is_list = title.lower.ends_with('s');
            let items = words[at + 1..]
                .iter()
                .filter(|it| !is_list || ![",", "and"].contains(&it.lower.as_str()));
            let ids = items.map_while(|it| it.text.parse::<u32>().ok());
            if title.is("broker") {
                brokers.extend(ids);
            } else if title.is("controller") {
                controllers.extend(ids);
            }
        }
    }
    if header.brokers.is_empty()
        && header.partitions.is_empty()
        && brokers.iter().any(|id| !(1..=USUAL as u32).contains(id))
    {
        header.brokers = filled(brokers.clone(), 1);
        header.settings.insert(0, format!("{REPLICATION}={USUAL}"));
    }
    // With ZooKeeper, "controller 1" is a broker.
    let is_broker = |id: &u32| header.brokers.contains(&id.to_string()) || *id < FIRST_CONTROLLER - 1;
    if header.controllers.is_empty() && controllers.iter().any(|id| *id != FIRST_CONTROLLER && !is_broker(id)) {
        header.controllers = filled(controllers, FIRST_CONTROLLER);
    }
}

/// Returns these ids with the three that begin at `first`, or at the lowest one if that is far from it or below it.
fn filled(mut ids: BTreeSet<u32>, first: u32) -> Vec<String> {
    let lowest = ids.first().copied().filter(|id| !(first..first + 9).contains(id));
    let is_complete = lowest.is_some() && ids.len() >= USUAL;
    ids.extend((lowest.unwrap_or(first)..=u32::MAX).take(if is_complete { 0 } else { USUAL }));
    ids.iter().map(u32::to_string).collect()
}

/// Returns the clauses with which a file says how things are at its start.
pub(crate) fn opening<'c>(clauses: &'c [Clause], denial: Option<&Denial>) -> &'c [Clause] {
    let is_given = |clause: &&Clause| {
        let is_denied = denial.is_some_and(|denial| denial.line <= clause.line);
        clause.is_state && clause.any_event().is_none() && !clause.is_expected() && !clause.is_harm() && !is_denied
    };
    &clauses[..clauses.iter().take_while(is_given).count()]
}

/// Adds the quorum and the log directories that the lines need, and the assignment that they begin with.
pub(crate) fn complete_header(header: &mut Header, scenario: &Scenario, read: &ReadLines) {
    if header.scenario.is_some() || header.classes.is_some() {
        return;
    }
    let clauses = &read.story.clauses;
    let hits_controller = |clause: &Clause| {
        matches!(clause.condition(), Some(Condition::IsCut(Who::Controller, _)))
            || clause.events().any(|event| {
                matches!(
                    event,
                    Event::Process(Who::Controller, _) | Event::Power(Some(Who::Controller), _)
                )
            })
    };
    if let Control::Kraft { controllers } = &scenario.control
        && header.controllers.is_empty()
        && clauses
            .iter()
            .any(|clause| hits_controller(clause) || mentions(clause, OF_QUORUM))
    {
        header.controllers = (controllers[0].0..=u32::MAX)
            .take(USUAL)
            .map(|id| id.to_string())
            .collect();
    }
    let directories = clauses.iter().filter_map(|clause| match clause.event()? {
        Event::Directory(_, index, _) | Event::Move(_, index) => Some(u32::from(index.0) + 1),
        _ => None,
    });
    if let Some(count @ 2..=NODES_MAX) = directories.max()
        && header.setting("log.dirs").is_none()
    {
        header.settings.push(log_dirs(count));
    }
    let usual = Cast::new(scenario, &[]).replicas();
    let mut before_moves = clauses
        .iter()
        .take_while(|it| !it.is_expected() && !matches!(it.event(), Some(Event::Command(_))));
    let named = before_moves.find_map(|clause| match clause.condition()? {
        Condition::List(Listing::Replicas, replicas)
            if !replicas.is_empty() && read.denial.as_ref().is_none_or(|it| it.line > clause.line) =>
        {
            Some(replicas)
        }
        _ => None,
    });
    let mut replicas = named.filter(|it| !is_same_set(it, &usual)).unwrap_or(&usual).clone();
    let opening = opening(clauses, read.denial.as_ref());
    let leader = leader_of(opening).map(|leader| longer_log(opening, leader).unwrap_or(leader));
    replicas.sort_by_key(|id| Some(*id) != leader);
    if header.partitions.is_empty() && replicas != usual {
        if header.brokers.is_empty() {
            header.brokers = ('A'..='Z').take(scenario.brokers.len()).map(String::from).collect();
        }
        header
            .partitions
            .push(replicas.iter().map(BrokerId::to_string).collect());
    }
}

fn leader_of(opening: &[Clause]) -> Option<BrokerId> {
    opening.iter().find_map(|clause| match clause.condition()? {
        Condition::Leads {
            broker: Who::Broker(id),
            is_elected: true,
            ..
        } => Some(*id),
        _ => None,
    })
}

/// Returns each broker with each record that it is said to have.
fn copies(opening: &[Clause]) -> Vec<(BrokerId, String)> {
    let copies = opening.iter().filter_map(|clause| match clause.condition()? {
        Condition::Has {
            broker: Who::Broker(id),
            has: true,
            ..
        }
        | Condition::Log(Who::Broker(id), _) => Some((*id, clause.records())),
        _ => None,
    });
    copies
        .flat_map(|(id, records)| records.into_iter().map(move |record| (id, record.clone())))
        .collect()
}

/// Returns a broker that has more records than the leader, and so must have led before it.
fn longer_log(opening: &[Clause], leader: BrokerId) -> Option<BrokerId> {
    let copies = copies(opening);
    let lacks =
        |record: &String| copies.iter().any(|(id, _)| *id == leader) && !copies.contains(&(leader, record.clone()));
    copies.iter().find(|(_, record)| lacks(record)).map(|(id, _)| *id)
}

/// Lets the clauses of the opening bring the faults and commands that lead to it.
pub(crate) fn set_up(scenario: &Scenario, clauses: &mut [Clause], denial: Option<&Denial>) {
    let given = opening(clauses, denial).to_vec();
    let copies = copies(&given);
    for clause in &mut clauses[..given.len()] {
        if clause
            .partition
            .as_ref()
            .is_none_or(|name| *name == format!("{TOPIC}-0"))
        {
            let way = clause.condition().map(|it| way_to(it, scenario, &given));
            clause.implied.extend(way.unwrap_or_default());
        }
        // "A has m1 and m2, and B has m1" also says what B lacks.
        if let Some(Condition::Has {
            broker: Who::Broker(id),
            has: true,
            ..
        }) = clause.condition()
            && leader_of(&given) == Some(*id)
            && longer_log(&given, *id).is_some()
        {
            let records = copies
                .iter()
                .filter(|(holder, _)| holder == id)
                .map(|(_, record)| record.clone());
            clause.pattern = Pattern::Condition(Condition::Log(Who::Broker(*id), records.collect()));
        }
    }
}

fn way_to(condition: &Condition, scenario: &Scenario, opening: &[Clause]) -> Vec<Event> {
    let replicas = Cast::new(scenario, &[]).replicas();
    let session = |id: &BrokerId| Event::timer(SESSION, Who::Anyone, Who::Broker(*id));
    // A follower lags only behind a record, and a leader does not lag.
    let has_records = opening.iter().any(|clause| !clause.records().is_empty());
    let removal = |id: &BrokerId| {
        if has_records && Some(id) != replicas.first() {
            Event::timer(LAG, Who::Anyone, Who::Broker(*id))
        } else {
            session(id)
        }
    };
    match condition {
        Condition::Leads {
            broker: Who::Broker(id),
            ..
        } if longer_log(opening, *id).is_some() => handover(&replicas, *id),
        Condition::Leads {
            broker: Who::Broker(id),
            ..
        } => replicas.iter().take_while(|it| *it != id).map(session).collect(),
        Condition::List(Listing::Isr, isr) => replicas.iter().filter(|id| !isr.contains(id)).map(removal).collect(),
        Condition::IsListed {
            broker: Who::Broker(id),
            listing: Listing::Isr,
            is_in: false,
        } => vec![removal(id)],
        Condition::HasNoLeader => replicas.iter().map(session).collect(),
        Condition::IsDown(who) => vec![Event::Process(who.clone(), Happening::Kill)],
        _ => Vec::new(),
    }
}

/// Returns the commands that make a broker the leader while the old one stays in the ISR.
fn handover(replicas: &[BrokerId], leader: BrokerId) -> Vec<Event> {
    let mut target: Vec<NodeId> = replicas.iter().map(|id| NodeId(id.0)).collect();
    target.sort_by_key(|id| id.0 != leader.0);
    let reassign = AdminCommand::Reassign {
        topic: TOPIC.to_owned(),
        to: [(PartitionIndex(0), target)].into(),
    };
    let elect = AdminCommand::Elect {
        topic: TOPIC.to_owned(),
        partition: Some(PartitionIndex(0)),
        kind: ElectionKind::Preferred,
    };
    vec![Event::Command(reassign), Event::Command(elect)]
}
