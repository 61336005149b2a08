//! The faults that a script offers to a fault plan, each as the events that begin and end it.

use checker::sample::strategy::Planned;
use models::terms::faults::Fault;
use sim_formats::scenario::event::{ConsumerChange, Disk, Event, StopKind};
use sim_formats::scenario::schema::{Client, Control, NodeId, Scenario};
use sim_text::input::time_span::TimeSpan;

/// Kinds of faults that need a world without a clock, or commands of their own.
pub(super) const WITHOUT_CLOCK: [Fault; 5] = [Fault::Store, Fault::Late, Fault::Expiry, Fault::Snapshot, Fault::Admin];

/// The event that begins a fault, and those that end it. None has a time yet.
pub(super) type Offered = Vec<Event>;

/// Returns the budget and the possible faults of each kind. The kinds of brokers come first, then those of consumers.
pub(super) fn offers(scenario: &Scenario) -> Vec<(u8, Vec<Offered>)> {
    let budget = &scenario.faults;
    let kinds = Fault::ALL.iter().filter(|kind| !WITHOUT_CLOCK.contains(kind));
    let of_brokers = kinds.map(|kind| (budget.number(*kind), of_kind(scenario, *kind)));
    let of_consumers = [
        (budget.consumer_kill, of_consumers(scenario, ConsumerChange::Kill)),
        (budget.consumer_pause, of_consumers(scenario, ConsumerChange::Pause)),
    ];
    of_brokers.chain(of_consumers).collect()
}

/// Gives the events of a fault the times of its plan.
pub(super) fn timed(offered: &Offered, planned: &Planned) -> Vec<Event> {
    let [begin, end] = [planned.begin, planned.end].map(|time| time.as_us());
    let mut events = offered.clone();
    for (at, event) in events.iter_mut().enumerate() {
        event.set_at(TimeSpan::from_micros(if at == 0 { begin } else { end }));
        if let Event::SlowDisk { lasts, .. } = event {
            *lasts = Some(TimeSpan::from_micros(end - begin));
        }
    }
    events
}

/// Returns true if the later event ends the fault that the first one begins.
pub(super) fn undoes(fault: &Event, later: &Event) -> bool {
    match (fault, later) {
        (
            Event::Stop { broker, .. } | Event::DirFail { broker, .. } | Event::FullDisk { broker, .. },
            Event::Start { broker: other, .. },
        )
        | (Event::Pause { broker, .. }, Event::Resume { broker: other, .. }) => broker == other,
        (Event::Cut { between, .. }, Event::Heal { between: healed, .. }) => *healed == Some(*between),
        (Event::CutOneWay { from, to, .. }, Event::Heal { between, .. }) => *between == Some((*from, *to)),
        (
            Event::ChangeConsumer { consumer, .. },
            Event::ChangeConsumer { consumer: other, .. } | Event::Consume { consumer: other, .. },
        ) => consumer == other,
        _ => false,
    }
}

fn of_kind(scenario: &Scenario, kind: Fault) -> Vec<Offered> {
    let at = None;
    let start = |broker, disk| Event::Start { broker, disk, at };
    let restart = |how, disk| move |broker| vec![Event::Stop { broker, how, at }, start(broker, disk)];
    let heal = |link| Event::Heal {
        between: Some(link),
        at,
    };
    let (brokers, nodes, links) = (scenario.brokers.iter().copied(), nodes(scenario), links(scenario));
    // A random fault must not start a node that the script has stopped.
    let stops = |event: &Event, node| matches!(event, Event::Stop { broker, .. } if *broker == node);
    let running = nodes
        .clone()
        .filter(|node| !scenario.script.iter().any(|event| stops(event, *node)));
    let halt = |event, broker| vec![event, start(broker, Disk::Kept)];
    match kind {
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
        Fault::DirFail => running
            .map(|broker| halt(Event::DirFail { broker, at }, broker))
            .collect(),
        Fault::FullDisk => running
            .map(|broker| halt(Event::FullDisk { broker, at }, broker))
            .collect(),
        Fault::Late | Fault::Expiry | Fault::Snapshot | Fault::Store | Fault::Admin => Vec::new(),
    }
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
