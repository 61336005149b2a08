//! The faults that a scenario offers to a plan, each as the events that begin and end it.

use models::terms::disks::DirectoryChange;
use models::terms::faults::Fault;
use serde::{Deserialize, Serialize};
use sim_core::Span;
use sim_formats::scenario::event::{AdminCommand, Disk, Event, LogDirChange, StopKind};
use sim_formats::scenario::schema::{Client, Control, Faults, Scenario};
use sim_text::input::time_span::TimeSpan;
use sim_tools::command::disks::DiskCommand;
use sim_tools::command::steps::ConsumerChange;
use sim_tools::ids::NodeId;

use super::disk_offers;

/// The event that begins a fault, and those that end it. None has a time yet.
pub(crate) type Offered = Vec<Event>;

/// A kind of fault in a timed run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum FaultKind {
    OfCluster(Fault),
    ConsumerCrash,
    ConsumerPause,
}

impl FaultKind {
    /// Returns the kinds that the fault budget of a scenario allows, each with its number.
    pub fn budget(faults: &Faults) -> impl Iterator<Item = (Self, u8)> {
        let of_cluster = faults.listed().map(|(fault, number)| (Self::OfCluster(fault), number));
        let of_consumers = [
            (Self::ConsumerCrash, faults.consumer_kill),
            (Self::ConsumerPause, faults.consumer_pause),
        ];
        of_cluster.chain(of_consumers).filter(|(_, number)| *number > 0)
    }

    /// Returns the number of different faults of this kind in a scenario. `None` if the kind needs a search without a clock.
    pub fn choices(self, scenario: &Scenario) -> Option<usize> {
        self.offers(scenario).map(|offers| offers.len())
    }

    fn offers(self, scenario: &Scenario) -> Option<Vec<Offered>> {
        match self {
            Self::OfCluster(fault) => of_kind(scenario, fault),
            Self::ConsumerCrash => Some(of_consumers(scenario, ConsumerChange::Kill)),
            Self::ConsumerPause => Some(of_consumers(scenario, ConsumerChange::Pause)),
        }
    }
}

/// The possible faults of some kinds in one scenario.
#[derive(Clone, Debug)]
pub(crate) struct Menu {
    pub(crate) kinds: Vec<(FaultKind, Vec<Offered>)>,
    /// The nodes that the scenario itself does not stop.
    pub(super) supervised: Vec<NodeId>,
}

impl Menu {
    /// Leaves out the kinds that need a search without a clock.
    fn new(scenario: &Scenario, kinds: impl Iterator<Item = FaultKind>) -> Self {
        Self {
            kinds: kinds.filter_map(|kind| Some((kind, kind.offers(scenario)?))).collect(),
            supervised: running(scenario)
                .filter(|node| !scenario.state.down.contains(node))
                .collect(),
        }
    }

    /// Returns the faults of a long run. Each of them ends, so an operator repairs a failed disk before its broker starts.
    pub(crate) fn of_long_run(scenario: &Scenario, kinds: impl Iterator<Item = FaultKind>) -> Self {
        let mut menu = Self::new(scenario, kinds);
        for offered in menu.kinds.iter_mut().flat_map(|(_, offers)| offers) {
            if let Event::DirFail { broker, at } = offered[0] {
                let repair = Event::ChangeDirectory {
                    broker,
                    directory: None,
                    change: LogDirChange::Repair,
                    at,
                };
                offered.insert(1, repair);
            }
        }
        menu
    }

    /// Returns the kinds for which the seeds of a script draw numbers. The plays of saved searches depend on their order.
    pub(crate) fn of_script(scenario: &Scenario) -> Self {
        let is_always_drawn = |fault: Fault| {
            fault.is_drawn_without_budget() && ![Fault::Late, Fault::Expiry, Fault::Admin].contains(&fault)
        };
        let faults = Fault::ALL.iter().copied();
        let drawn = faults.filter(|fault| scenario.faults.number(*fault) > 0 || is_always_drawn(*fault));
        let of_consumers = [FaultKind::ConsumerCrash, FaultKind::ConsumerPause];
        Self::new(scenario, drawn.map(FaultKind::OfCluster).chain(of_consumers))
    }

    pub(super) fn offers(&self, kind: FaultKind) -> &[Offered] {
        let found = self.kinds.iter().find(|(other, _)| *other == kind);
        found.map_or(&[], |(_, offers)| offers)
    }
}

/// Gives the events of a fault their times.
pub(crate) fn timed(offered: &[Event], begin: Span, end: Span) -> Vec<Event> {
    let [begin, end] = [begin, end].map(Span::as_us);
    let mut events = offered.to_vec();
    for (position, event) in events.iter_mut().enumerate() {
        event.set_at(TimeSpan::from_micros(if position == 0 { begin } else { end }));
        match event {
            Event::SlowDisk { lasts, .. } => *lasts = Some(TimeSpan::from_micros(end - begin)),
            // A request and its response are then late by as long as the fault lasts.
            Event::SlowLink { by, .. } if position == 0 => {
                *by = TimeSpan::from_micros((end - begin).div_ceil(2_000) * 1_000)
            }
            _ => {}
        }
    }
    events
}

/// Returns the node that an event hits, or the two ends of its link.
pub(super) fn targets(event: &Event) -> (Option<NodeId>, Option<NodeId>) {
    match event {
        Event::Cut { between, .. } | Event::Reset { between, .. } | Event::SlowLink { between, .. } => {
            (Some(between.0), Some(between.1))
        }
        Event::CutOneWay { from, to, .. } => (Some(*from), Some(*to)),
        Event::Stop { broker, .. }
        | Event::Start { broker, .. }
        | Event::Pause { broker, .. }
        | Event::SlowDisk { broker, .. }
        | Event::DirFail { broker, .. }
        | Event::FullDisk { broker, .. }
        | Event::ChangeDirectory { broker, .. }
        | Event::Damage { broker, .. }
        | Event::Roll { broker, .. } => (Some(*broker), None),
        _ => (None, None),
    }
}

/// Returns true if the later event ends the fault that the first one begins.
pub(crate) fn undoes(fault: &Event, later: &Event) -> bool {
    match (fault, later) {
        (
            Event::Stop { broker, .. } | Event::DirFail { broker, .. } | Event::FullDisk { broker, .. },
            Event::Start { broker: other, .. },
        )
        | (Event::Pause { broker, .. }, Event::Resume { broker: other, .. }) => broker == other,
        (
            Event::FullDisk { broker, .. },
            Event::ChangeDirectory {
                broker: other, change, ..
            },
        ) => broker == other && *change == LogDirChange::Free,
        (Event::ChangeDirectory { .. }, Event::ChangeDirectory { .. }) => undoes_change(fault, later),
        (Event::Cut { between, .. }, Event::Heal { between: healed, .. }) => *healed == Some(*between),
        (Event::SlowLink { between, .. }, Event::SlowLink { between: other, .. }) => between == other,
        (
            Event::SlowMessages { broker, of, .. },
            Event::SlowMessages {
                broker: other,
                of: same,
                ..
            },
        ) => (broker, of) == (other, same),
        (Event::CutOneWay { from, to, .. }, Event::Heal { between, .. }) => *between == Some((*from, *to)),
        (
            Event::ChangeConsumer { consumer, .. },
            Event::ChangeConsumer { consumer: other, .. } | Event::Consume { consumer: other, .. },
        ) => consumer == other,
        _ => false,
    }
}

/// Returns true if the later change of a log directory ends the first one.
fn undoes_change(fault: &Event, later: &Event) -> bool {
    use DirectoryChange::{Fail, Fill, Free, Repair, Restore, Save};
    match (fault.disk_command(), later.disk_command()) {
        (Some(DiskCommand::Directory(broker, index, first)), Some(DiskCommand::Directory(other, same, second))) => {
            (broker, index) == (other, same)
                && matches!((first, second), (Fail, Repair) | (Fill, Free) | (Save(_), Restore(_)))
        }
        _ => false,
    }
}

/// Returns the possible faults of a kind. `None` if the kind needs a world without a clock, or commands of its own.
fn of_kind(scenario: &Scenario, kind: Fault) -> Option<Vec<Offered>> {
    let at = None;
    let start = |broker, disk| Event::Start { broker, disk, at };
    let restart = |how, disk| move |broker| vec![Event::Stop { broker, how, at }, start(broker, disk)];
    let heal = |link| Event::Heal {
        between: Some(link),
        at,
    };
    let (brokers, nodes, links) = (scenario.brokers.iter().copied(), nodes(scenario), links(scenario));
    let running = running(scenario);
    let of_disks = |broker| disk_offers::of_broker(scenario, kind, broker);
    Some(match kind {
        Fault::Kill => nodes.map(restart(StopKind::Kill, Disk::Kept)).collect(),
        Fault::Power => nodes.map(restart(StopKind::PowerLoss, Disk::Kept)).collect(),
        Fault::Stop => nodes.map(restart(StopKind::Clean, Disk::Kept)).collect(),
        Fault::Wipe => brokers.map(restart(StopKind::Kill, Disk::Wiped)).collect(),
        Fault::PowerAll => {
            let starts = running.map(|node| start(node, Disk::Kept));
            vec![[Event::PowerAll { at }].into_iter().chain(starts).collect()]
        }
        Fault::Pause => {
            let pause = |broker| vec![Event::Pause { broker, at }, Event::Resume { broker, at }];
            nodes.map(pause).collect()
        }
        Fault::Reset => links.map(|between| vec![Event::Reset { between, at }]).collect(),
        Fault::Cut => {
            let cut = |between| vec![Event::Cut { between, at }, heal(between)];
            links.map(cut).collect()
        }
        Fault::CutOneWay => {
            let cut = |(from, to)| vec![Event::CutOneWay { from, to, at }, heal((from, to))];
            links
                .flat_map(|(one, other)| [(one, other), (other, one)])
                .map(cut)
                .collect()
        }
        Fault::SlowDisk => {
            let (delay, lasts) = (None, None);
            let stall = |broker| {
                vec![Event::SlowDisk {
                    broker,
                    delay,
                    lasts,
                    at,
                }]
            };
            brokers.map(stall).collect()
        }
        Fault::Damage | Fault::Roll => brokers.flat_map(of_disks).collect(),
        Fault::DirFail | Fault::FullDisk | Fault::Restore | Fault::Shorten | Fault::RemoveFile | Fault::SpoilFile => {
            let running = running.filter(|node| scenario.brokers.contains(node));
            running.flat_map(of_disks).collect()
        }
        // With a clock, a timeout expires because messages are late for long enough.
        Fault::Late | Fault::Expiry => {
            let by = TimeSpan::from_micros(0);
            links
                .map(|between| vec![Event::SlowLink { between, by, at }; 2])
                .collect()
        }
        Fault::Admin => {
            let events = scenario.faults.admin.iter().map(AdminCommand::event);
            events.map(|event| Some(vec![event?])).collect::<Option<_>>()?
        }
        Fault::Snapshot | Fault::Store => return None,
        Fault::RackPower | Fault::RackWipe | Fault::RackCut => return None,
    })
}

fn controllers(scenario: &Scenario) -> &[NodeId] {
    match &scenario.control {
        Control::Kraft { controllers } => controllers,
        Control::KraftCombined { .. } | Control::ZooKeeper { .. } => &[],
    }
}

/// Returns the nodes that can fail. A single controller never does.
fn nodes(scenario: &Scenario) -> impl Iterator<Item = NodeId> + Clone {
    let quorum = Some(controllers(scenario)).filter(|all| all.len() > 1);
    scenario.brokers.iter().chain(quorum.unwrap_or_default()).copied()
}

/// Returns those of them that the script does not stop. A random fault must not start the others.
fn running(scenario: &Scenario) -> impl Iterator<Item = NodeId> {
    let stops = |event: &Event, node| matches!(event, Event::Stop { broker, .. } if *broker == node);
    nodes(scenario).filter(move |node| !scenario.script.iter().any(|event| stops(event, *node)))
}

/// Returns the links of each broker to the other nodes.
fn links(scenario: &Scenario) -> impl Iterator<Item = (NodeId, NodeId)> {
    scenario.brokers.iter().enumerate().flat_map(|(at, one)| {
        let others = scenario.brokers[at + 1..].iter().chain(controllers(scenario));
        others.map(|other| (*one, *other))
    })
}

/// A killed consumer starts again, and a suspended one continues. Consumers that the script ends have no faults.
fn of_consumers(scenario: &Scenario, change: ConsumerChange) -> Vec<Offered> {
    let ends = |event: &Event, name: &String| matches!(event, Event::ChangeConsumer { consumer, change: ConsumerChange::Close | ConsumerChange::Kill, .. } if consumer == name);
    let offer = |start: Event| {
        let Event::Consume { consumer, .. } = &start else {
            return None;
        };
        let changed = |change| Event::ChangeConsumer {
            consumer: consumer.clone(),
            change,
            at: None,
        };
        let end = match change {
            ConsumerChange::Pause => changed(ConsumerChange::Resume),
            _ => start.clone(),
        };
        let lasts = !scenario.script.iter().any(|event| ends(event, consumer));
        lasts.then(|| vec![changed(change), end])
    };
    let members = scenario.clients.iter().flat_map(Client::members);
    members
        .chain(scenario.script.iter().cloned())
        .filter_map(offer)
        .collect()
}

#[cfg(test)]
mod tests {
    use sim_formats::build::names;
    use sim_formats::scenario::load::{load, to_ron};
    use sim_tools::command::process::{DISKS, FAULTS, ProcessCommand};

    use super::*;

    fn scenario() -> Scenario {
        let text = r#"(
            name: "a", control: Kraft(controllers: [101]), brokers: [1, 2, 3],
            topics: [(name: "t", replication: 3)], script: [Settle()],
        )"#;
        let loaded = load("a.ron", text.as_bytes(), &names());
        loaded.map_err(|problems| problems[0].to_string()).unwrap().scenario
    }

    /// Returns one fault of each kind that a script can have.
    fn examples() -> Vec<(Fault, Offered)> {
        let first = |kind: &Fault| Some((*kind, of_kind(&scenario(), *kind)?.first()?.clone()));
        Fault::ALL.iter().filter_map(first).collect()
    }

    fn problems(scenario: &Scenario) -> Vec<String> {
        let problems = match load("a.ron", to_ron(scenario).as_bytes(), &names()) {
            Ok(loaded) => loaded.warnings,
            Err(problems) => problems,
        };
        problems.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn each_event_of_a_fault_stands_for_a_command_that_the_shell_has_too() {
        for (kind, events) in examples() {
            assert!(events.iter().all(|event| !event.faults().is_empty()), "{kind}");
            for command in events.iter().flat_map(Event::faults) {
                let ProcessCommand::Disk(change, _) = command else {
                    continue;
                };
                let (word, _) = DISKS
                    .iter()
                    .find(|(_, known)| *known == change)
                    .expect("`.disk` has a word for it");
                let (example, others) = FAULTS.iter().find(|(example, _)| example.starts_with(".disk")).unwrap();
                assert!(
                    example.contains(word) || others.contains(word),
                    "the help lacks `{word}`"
                );
            }
        }
    }

    #[test]
    fn a_later_event_of_a_fault_undoes_the_first() {
        // A power loss of all hosts has no single event that ends it.
        for (kind, events) in examples().into_iter().filter(|(kind, _)| *kind != Fault::PowerAll) {
            let is_undone = events[1..].iter().any(|end| undoes(&events[0], end));
            assert!(is_undone || events.len() == 1, "{kind}");
        }
    }

    #[test]
    fn each_fault_is_valid_in_a_script_and_meanwhile() {
        for (kind, mut events) in examples() {
            events
                .iter_mut()
                .for_each(|event| event.set_at(TimeSpan::from_micros(1_000_000)));
            let mut in_script = scenario();
            in_script.script.clone_from(&events);
            assert_eq!(problems(&in_script), problems(&scenario()), "{kind}");
            let mut meanwhile = scenario();
            meanwhile.meanwhile = events;
            assert_eq!(problems(&meanwhile), problems(&scenario()), "{kind}");
        }
    }

    #[test]
    fn a_kind_that_needs_a_search_is_named() {
        let choices = |fault| FaultKind::OfCluster(fault).choices(&scenario());
        assert_eq!((choices(Fault::Kill), choices(Fault::Snapshot)), (Some(3), None));
    }
}
