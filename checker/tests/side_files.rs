//! State that a broker finds on its disk when it starts. Each rule about it is tested off, with a failure, and on.

use checker::properties::{LIVENESS, REGISTERED, STEP};
use models::config::{Config, MessageFormat};
use models::message::{Command, Election};
use models::rules::{Features, LongerFollower, Switch, Truncation};
use models::settle::{next_harmless, settled};
use models::state::log::Log;
use models::state::slots::{Slot, Value};
use models::terms::actions::Event;
use models::terms::faults::Faults;
use models::terms::ids::{BrokerId, ClientId, Node, Offset, Partition};
use models::{Kafka, World};
use sim_core::{Action, Recorded, Scratch};

const P: Partition = Partition(0);
const CLIENT: Node = Node::Client(ClientId(0));
const ONE: BrokerId = BrokerId(1);
const TWO: BrokerId = BrokerId(2);

/// A manual run, and the step properties that it violated.
struct Run<'c> {
    world: World<'c>,
    scratch: Scratch<Kafka>,
    broken: Vec<&'static str>,
}

impl<'c> Run<'c> {
    fn new(config: &'c Config) -> Self {
        Self {
            world: settled(config),
            scratch: Scratch::watching(STEP.to_vec()),
            broken: Vec::new(),
        }
    }

    /// Performs an action with these answers to its choices.
    fn performs(&mut self, action: &Action<Kafka>, answers: &[u32]) {
        let offer = self.world.find(action);
        let offer = offer.unwrap_or_else(|| panic!("`{action}` is not possible"));
        let mut answers = Recorded::new(answers);
        self.world.apply(&offer, &mut answers, &mut self.scratch);
        self.note();
    }

    fn happens(&mut self, event: Event) {
        self.performs(&Action::Environment(event), &[]);
    }

    fn writes(&mut self) {
        self.performs(&Action::Command(CLIENT, Command::Refresh), &[]);
        self.rests();
        self.performs(&Action::Command(CLIENT, Command::SendNext), &[]);
        self.rests();
    }

    /// Performs everything that happens by itself.
    fn rests(&mut self) {
        let mut offers = Vec::new();
        for _ in 0..10_000 {
            self.world.enabled(&mut offers);
            let Some(next) = next_harmless(&offers) else { return };
            self.world.apply_default(next, &mut self.scratch);
            self.note();
        }
        panic!("the cluster does not come to rest");
    }

    fn note(&mut self) {
        self.broken.extend(self.scratch.failures.iter().map(|(name, _)| *name));
    }

    fn log(&self, id: BrokerId) -> &Log {
        match self.world.get(Slot::Log(id, P)) {
            Value::Log(log) => log,
            other => panic!("the slot of a log holds {other:?}"),
        }
    }

    fn is_up(&self, id: BrokerId) -> bool {
        match self.world.get(Slot::Life(id)) {
            Value::Life(life) => life.is_up(),
            other => panic!("the slot of a life holds {other:?}"),
        }
    }

    /// Checks the state property or the liveness property with this name.
    fn judged(&self, name: &str) -> Result<(), String> {
        let state = REGISTERED.iter().find(|property| property.name == name);
        let Some(property) = state else {
            let property = LIVENESS.iter().find(|property| property.name == name);
            let property = property.expect("it is registered");
            return (property.check)(&self.world).map_err(|failure| failure.reason);
        };
        (property.instances)(self.world.config())
            .iter()
            .try_for_each(|instance| {
                let values: Vec<&Value> = instance.slots.iter().map(|slot| self.world.get(*slot)).collect();
                (instance.check)(self.world.config(), &values).map_err(|failure| failure.reason)
            })
    }
}

fn config(features: Features, brokers: u8) -> Config {
    let mut config = Config::small(features, brokers, 2);
    config.faults = Faults::unlimited();
    config
}

/// Broker 1 is alone in the ISR, loses the only record in a power failure, and leads again. Broker 2 still has the
/// record.
fn after_a_lossy_leader_is_back(longer_follower: LongerFollower, check: impl Fn(&Run<'_>)) {
    let features = Features {
        longer_follower,
        ..Features::HW_TRUNCATION
    };
    let config = config(features, 2);
    let mut run = Run::new(&config);
    run.writes();
    run.happens(Event::Kill(TWO));
    run.rests();
    // The high watermark file is up to date. One batch is lost, and it is not torn.
    run.performs(&Action::Environment(Event::Power(ONE)), &[0, 1, 0]);
    run.rests();
    run.happens(Event::Start(ONE));
    run.rests();
    assert_eq!((run.log(ONE).end(), run.log(TWO).end()), (Offset(0), Offset(1)));
    run.happens(Event::Start(TWO));
    run.rests();
    check(&run);
}

#[test]
fn a_follower_longer_than_its_leader_halts_its_broker_up_to_2_0_0() {
    after_a_lossy_leader_is_back(LongerFollower::Halt, |run| {
        assert!(!run.is_up(TWO));
        assert_eq!(run.log(TWO).end(), Offset(1));
        let reason = "broker 1 leads p0, but broker 2 has ended its own process and will not come back into the ISR";
        assert_eq!(run.judged("isr-recovers"), Err(reason.to_owned()));
    });
}

#[test]
fn a_follower_longer_than_its_leader_cuts_its_log_since_2_0_1() {
    after_a_lossy_leader_is_back(LongerFollower::Truncate, |run| {
        assert!(run.is_up(TWO));
        assert_eq!(run.log(TWO).end(), Offset(0));
        assert_eq!(run.judged("isr-recovers"), Ok(()));
        assert_eq!(run.broken, [""; 0]);
    });
}

/// Broker 2 starts while there is no leader, is killed, and starts again under a leader.
fn broken_by_a_start_without_a_leader(hw_file_complete: Switch) -> Vec<&'static str> {
    let features = Features {
        hw_file_complete,
        ..Features::HW_TRUNCATION
    };
    let config = config(features, 2);
    let mut run = Run::new(&config);
    run.writes();
    run.happens(Event::Kill(TWO));
    run.rests();
    run.happens(Event::Kill(ONE));
    run.rests();
    run.happens(Event::Start(TWO));
    run.rests();
    run.happens(Event::Kill(TWO));
    run.happens(Event::Start(ONE));
    run.rests();
    run.happens(Event::Start(TWO));
    run.rests();
    assert_eq!(run.log(TWO).end(), Offset(1), "what it cut it has fetched again");
    run.broken
}

#[test]
fn a_high_watermark_that_is_missing_in_its_file_empties_the_replica() {
    assert_eq!(broken_by_a_start_without_a_leader(Switch::Off), ["no-cut-below-hw"]);
    assert_eq!(broken_by_a_start_without_a_leader(Switch::On), [""; 0]);
}

/// Broker 1 writes a record, broker 2 leads for a while and writes another one, then broker 1 leads again. The records
/// have the format of 0.10.2.
fn broken_by_two_elections(epoch_by_format: Switch) -> Vec<&'static str> {
    let features = Features {
        truncation: Truncation::EpochAndEnd,
        epoch_by_format,
        ..Features::KRAFT_3_9
    };
    let mut config = config(features, 3);
    config.topics[0].format = MessageFormat::WithoutEpochs;
    let mut run = Run::new(&config);
    run.writes();
    run.happens(Event::Kill(ONE));
    run.rests();
    run.writes();
    run.happens(Event::Start(ONE));
    run.rests();
    let elect = Command::Elect(P, Election::Preferred);
    run.performs(&Action::Command(Node::Controller, elect), &[]);
    run.rests();
    assert_eq!(run.log(TWO).end(), Offset(2), "what it cut it has fetched again");
    run.broken
}

#[test]
fn epochs_noted_for_records_that_have_none_cut_what_is_committed() {
    assert_eq!(broken_by_two_elections(Switch::Off), ["no-cut-below-hw"]);
    assert_eq!(broken_by_two_elections(Switch::On), [""; 0]);
}

#[test]
fn a_marker_left_before_loading_hides_a_torn_batch_and_all_that_is_written_behind_it() {
    let features = Features {
        marker_after_loading: Switch::Off,
        ..Features::KRAFT_4_3
    };
    let config = config(features, 3);
    let mut run = Run::new(&config);
    run.writes();
    run.performs(&Action::Environment(Event::Power(TWO)), &[0, 1, 1]);
    run.rests();
    run.happens(Event::Start(TWO));
    run.happens(Event::Stop(TWO));
    assert!(!run.is_up(TWO));
    run.rests();
    run.happens(Event::Start(TWO));
    run.rests();
    assert_eq!(
        (run.log(TWO).end(), run.log(TWO).readable_end()),
        (Offset(1), Offset(0))
    );
    let reason = "m1 was committed in e0 at offset 0, but electable broker 2 cannot read what stands there";
    assert_eq!(run.judged("isr-complete"), Err(reason.to_owned()));

    // The next start without a clean shutdown marker scans the log, and truncates it at the torn batch.
    run.happens(Event::Kill(TWO));
    run.rests();
    run.happens(Event::Start(TWO));
    run.rests();
    assert_eq!(
        (run.log(TWO).end(), run.log(TWO).readable_end()),
        (Offset(1), Offset(1))
    );
}

#[test]
fn a_broker_that_has_not_loaded_its_logs_is_not_stopped_politely_since_3_6() {
    let config = config(Features::KRAFT_4_3, 3);
    let mut run = Run::new(&config);
    run.happens(Event::Kill(TWO));
    run.rests();
    run.happens(Event::Start(TWO));
    assert!(run.world.find(&Action::Environment(Event::Stop(TWO))).is_none());
}
