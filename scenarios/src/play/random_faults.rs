//! Draws faults at random times for a script.

use sim_core::{Purpose, Span, Stream};

use crate::input::time_span::TimeSpan;
use crate::scenario::event::{ConsumerChange, Disk, Event, StopKind};
use crate::scenario::schema::{Client, Control, Faults, NodeId, Scenario};

/// The longest times that a fault lasts, in milliseconds. Each one is as likely as the others.
const LASTS_MAX: [u64; 4] = [1_000, 5_000, 20_000, 60_000];

/// A kind of fault that a script can have, with its number in the budget.
type Kind = (fn(&mut Drawing<'_>, Moment) -> Vec<Event>, fn(&Faults) -> u8);

/// The kinds of faults.
const KINDS: [Kind; 14] = [
    (|all, when| all.stopped(when, StopKind::Kill, Disk::Kept), |of| of.kill),
    (
        |all, when| all.stopped(when, StopKind::PowerLoss, Disk::Kept),
        |of| of.power,
    ),
    (|all, when| all.powerless(when), |of| of.power_all),
    (|all, when| all.stopped(when, StopKind::Kill, Disk::Wiped), |of| of.wipe),
    (|all, when| all.paused(when), |of| of.pause),
    (|all, when| all.stopped(when, StopKind::Clean, Disk::Kept), |of| of.stop),
    (|all, when| all.reset(when), |of| of.reset),
    (|all, when| all.cut(when), |of| of.cut),
    (|all, when| all.cut_one_way(when), |of| of.cut_one_way),
    (|all, when| all.slow_disk(when), |of| of.slow_disk),
    (
        |all, when| all.failed_disk(when, |broker, at| Event::DirFail { broker, at }),
        |of| of.dir_fail,
    ),
    (
        |all, when| all.failed_disk(when, |broker, at| Event::FullDisk { broker, at }),
        |of| of.full_disk,
    ),
    (
        |all, when| all.consumer(when, ConsumerChange::Kill),
        |of| of.consumer_kill,
    ),
    (
        |all, when| all.consumer(when, ConsumerChange::Pause),
        |of| of.consumer_pause,
    ),
];

/// The begin and the end of a fault.
#[derive(Clone, Copy)]
struct Moment {
    begin: Option<TimeSpan>,
    end: Option<TimeSpan>,
}

/// Returns the faults of a seed in the order of their times. At least one happens, and none begins after `within`.
pub fn random_faults(scenario: &Scenario, within: Span, seed: u64) -> Vec<Event> {
    let mut all = Drawing {
        scenario,
        stream: Stream::new(seed, Purpose::Faults),
    };
    let budget = KINDS.map(|(_, number)| u64::from(number(&scenario.faults)));
    let mut numbers = budget.map(|most| all.stream.below(most + 1));
    let possible: Vec<usize> = (0..KINDS.len()).filter(|at| budget[*at] > 0).collect();
    if numbers.iter().all(|number| *number == 0)
        && let Some(at) = all.stream.pick(&possible)
    {
        numbers[*at] = 1;
    }
    let mut events = Vec::new();
    for ((draw, _), number) in KINDS.iter().zip(numbers) {
        for _ in 0..number {
            let when = all.moment(within);
            events.extend(draw(&mut all, when));
        }
    }
    events.sort_by_key(Event::at);
    events
}

/// Returns the names of faults in the budget of a scenario that a script cannot have, because its timers follow the clock.
pub fn impossible_faults(faults: &Faults) -> Vec<&'static str> {
    let kinds = [
        ("late", faults.late > 0),
        ("expiry", faults.expiry > 0),
        ("snapshot", faults.snapshot > 0),
        ("admin", !faults.admin.is_empty()),
    ];
    kinds
        .into_iter()
        .filter(|(_, is_there)| *is_there)
        .map(|(name, _)| name)
        .collect()
}

struct Drawing<'s> {
    scenario: &'s Scenario,
    stream: Stream,
}

impl Drawing<'_> {
    fn moment(&mut self, within: Span) -> Moment {
        let begin = self.stream.range(0..=within.as_us() / 1_000);
        let longest = self.stream.pick(&LASTS_MAX).copied().unwrap_or_default();
        let end = begin + self.stream.range(1..=longest);
        let time = |ms: u64| Some(TimeSpan::from_micros(ms * 1_000));
        Moment {
            begin: time(begin),
            end: time(end),
        }
    }

    /// Returns the nodes that are processes of their own.
    fn nodes(&self) -> Vec<NodeId> {
        let controllers = match &self.scenario.control {
            Control::Kraft { controllers } if controllers.len() > 1 => &controllers[..],
            Control::Kraft { .. } | Control::KraftCombined { .. } | Control::ZooKeeper { .. } => &[],
        };
        self.scenario.brokers.iter().chain(controllers).copied().collect()
    }

    /// Returns the nodes that the script does not stop. A random fault starts its node again.
    fn running(&self) -> Vec<NodeId> {
        let is_stopped = |node: &NodeId| {
            let stops = |event: &Event| matches!(event, Event::Stop { broker, .. } if broker == node);
            self.scenario.script.iter().any(stops)
        };
        let mut nodes = self.nodes();
        nodes.retain(|node| !is_stopped(node));
        nodes
    }

    fn node(&mut self) -> Option<NodeId> {
        let nodes = self.nodes();
        self.stream.pick(&nodes).copied()
    }

    fn broker(&mut self) -> Option<NodeId> {
        self.stream.pick(&self.scenario.brokers).copied()
    }

    /// Returns two nodes. One of them can be a controller that never fails.
    fn pair(&mut self) -> Option<(NodeId, NodeId)> {
        let one = self.broker()?;
        let mut others = self.nodes();
        if let Control::Kraft { controllers } = &self.scenario.control {
            others.extend(controllers.iter().filter(|_| controllers.len() == 1));
        }
        others.retain(|other| *other != one);
        Some((one, *self.stream.pick(&others)?))
    }

    fn stopped(&mut self, Moment { begin, end }: Moment, how: StopKind, disk: Disk) -> Vec<Event> {
        let node = if disk == Disk::Wiped {
            self.broker()
        } else {
            self.node()
        };
        let events = node.map(|broker| {
            [
                Event::Stop { broker, how, at: begin },
                Event::Start { broker, disk, at: end },
            ]
        });
        events.into_iter().flatten().collect()
    }

    fn powerless(&mut self, Moment { begin, end }: Moment) -> Vec<Event> {
        let start = |broker| Event::Start {
            broker,
            disk: Disk::Kept,
            at: end,
        };
        let starts = self.running().into_iter().map(start);
        std::iter::once(Event::PowerAll { at: begin }).chain(starts).collect()
    }

    fn paused(&mut self, Moment { begin, end }: Moment) -> Vec<Event> {
        let events = self
            .node()
            .map(|broker| [Event::Pause { broker, at: begin }, Event::Resume { broker, at: end }]);
        events.into_iter().flatten().collect()
    }

    fn reset(&mut self, Moment { begin, .. }: Moment) -> Vec<Event> {
        let event = self.pair().map(|between| Event::Reset { between, at: begin });
        event.into_iter().collect()
    }

    fn cut(&mut self, Moment { begin, end }: Moment) -> Vec<Event> {
        let events = self.pair().map(|between| {
            let heal = Event::Heal {
                between: Some(between),
                at: end,
            };
            [Event::Cut { between, at: begin }, heal]
        });
        events.into_iter().flatten().collect()
    }

    fn cut_one_way(&mut self, Moment { begin, end }: Moment) -> Vec<Event> {
        let is_back = self.stream.below(2) == 1;
        let events = self.pair().map(|(one, other)| {
            let (from, to) = if is_back { (other, one) } else { (one, other) };
            let heal = Event::Heal {
                between: Some((from, to)),
                at: end,
            };
            [Event::CutOneWay { from, to, at: begin }, heal]
        });
        events.into_iter().flatten().collect()
    }

    fn slow_disk(&mut self, Moment { begin, end }: Moment) -> Vec<Event> {
        let micros = end.unwrap_or_default().micros() - begin.unwrap_or_default().micros();
        let event = self.broker().map(|broker| Event::SlowDisk {
            broker,
            delay: None,
            lasts: Some(TimeSpan::from_micros(micros)),
            at: begin,
        });
        event.into_iter().collect()
    }

    /// The broker halts. Later, an operator starts it again.
    fn failed_disk(
        &mut self,
        Moment { begin, end }: Moment,
        fails: fn(NodeId, Option<TimeSpan>) -> Event,
    ) -> Vec<Event> {
        let nodes = self.running();
        let events = self.stream.pick(&nodes).copied().map(|broker| {
            let start = Event::Start {
                broker,
                disk: Disk::Kept,
                at: end,
            };
            [fails(broker, begin), start]
        });
        events.into_iter().flatten().collect()
    }

    /// A killed consumer starts again, and a suspended one continues.
    fn consumer(&mut self, Moment { begin, end }: Moment, change: ConsumerChange) -> Vec<Event> {
        let consumers = consumers(self.scenario);
        let Some(mut start) = self.stream.pick(&consumers).cloned() else {
            return Vec::new();
        };
        let Event::Consume { consumer, at, .. } = &mut start else {
            return Vec::new();
        };
        let (consumer, ends) = (consumer.clone(), at);
        *ends = end;
        let begins = Event::ChangeConsumer {
            consumer: consumer.clone(),
            change,
            at: begin,
        };
        let ends = match change {
            ConsumerChange::Pause => Event::ChangeConsumer {
                consumer,
                change: ConsumerChange::Resume,
                at: end,
            },
            _ => start,
        };
        vec![begins, ends]
    }
}

/// Returns an event for each consumer that starts it, unless the script ends this consumer.
fn consumers(scenario: &Scenario) -> Vec<Event> {
    let is_ended = |name: &str| {
        let ends = |event: &Event| match event {
            Event::ChangeConsumer { consumer, change, .. } => {
                consumer == name && matches!(change, ConsumerChange::Close | ConsumerChange::Kill)
            }
            _ => false,
        };
        scenario.script.iter().any(ends)
    };
    let of_script = scenario.script.iter().cloned();
    let all = scenario.clients.iter().flat_map(Client::members).chain(of_script);
    let lasting = all.filter(|event| matches!(event, Event::Consume { consumer, .. } if !is_ended(consumer)));
    lasting.collect()
}
