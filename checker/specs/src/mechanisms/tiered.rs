//! A tiered partition on two brokers, while unclean elections change its records.
//!
//! It runs the cluster's own handlers in a few coarse steps: one broker is down at a time, and the cluster settles after each step.
//! `sim check` of a scenario with a tiered topic covers the other orders and faults.

use std::cmp::Ordering;
use std::fmt::{self, Display, Formatter};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use checker::properties::tiered::tiered_readable::TieredReadable;
use checker::properties::tiered::unclean_bounded::UncleanBounded;
use checker::watch::Watch;
use models::config::Config;
use models::message::{Command, InitialMetadata};
use models::replication::{Reader, remote_store};
use models::rules::{Features, Switch};
use models::state::log::Log;
use models::state::slots::Value;
use models::terms::faults::Fault;
use models::terms::ids::{BrokerId, ClientId, Node, Partition, RecordId, TopicIndex};
use models::terms::tiered::{RemoteStorage, TierSettings, TierTimer};
use models::terms::{Acks, Event, Timer, UncleanElection};
use models::world::settle::{next_harmless, settled};
use models::{Kafka, World};
use sim_core::{Action as Step, Budget, Scratch, register};
use sim_search::{Findings, Steps, System};

use super::hosted::switch;
use crate::Guard;

/// Each record below the end of the leader's log is on its disk, or can be read from the remote storage.
pub const READABLE: &str = "records-stay-readable";

/// The leader has deleted a record from its disk.
const DELETED: &str = "local-record-deleted";
/// The remote storage has two records with the same offset.
const FORKED: &str = "two-histories-stored";

const PARTITION: Partition = Partition(0);
/// A follower that cannot rebuild its state retries for ever, so a step ends after this many actions.
const ACTIONS_MAX: usize = 80;

/// A partition with two replicas and the remote storage.
///
/// ```
/// use sim_specs::Guard;
/// use sim_specs::mechanisms::tiered::Tiered;
/// use checker::{Search, Verdict};
///
/// let today = Tiered { proposed_fixes: Guard::Off, ..Tiered::new(2) };
/// assert!(matches!(Search::breadth_first().run(&today).verdict, Verdict::Violated { .. }));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tiered {
    /// Maximum number of records in the log.
    pub records: u8,
    /// Maximum number of unclean elections.
    pub elections: u8,
    /// The switch `remote_end_by_epoch` (KAFKA-15241).
    pub copied_offset: Guard,
    /// The switches `remote_truncation_exact` and `remote_longest_wins`, which no release of Kafka has.
    pub proposed_fixes: Guard,
}

/// The slots of the cluster. Two states are equal if their logs, their store and their tasks are. A settled cluster has little else
/// but broker epochs, which count the restarts.
#[derive(Clone, Debug)]
pub struct State {
    config: Arc<Config>,
    values: Vec<Value>,
    elections: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// The leader appends a record.
    Write,
    /// The follower starts, catches up with the leader, and fails again.
    Fetch,
    /// The other replica becomes the leader, with the records that it has.
    Elect,
    /// The leader closes the segment that ends with this record, and its copy task runs.
    Upload(usize),
    /// The leader deletes the segment that begins with this record from its disk.
    Delete(usize),
}

impl Display for Action {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Write => f.write_str("the leader appends a record"),
            Self::Fetch => f.write_str("the follower starts, catches up, and fails again"),
            Self::Elect => f.write_str("an unclean election makes the other replica the leader"),
            Self::Upload(offset) => write!(
                f,
                "the leader closes its segment after record {offset}, and its copy task runs"
            ),
            Self::Delete(offset) => write!(f, "the leader deletes the segment with record {offset} from its disk"),
        }
    }
}

impl Tiered {
    /// Returns a partition with two unclean elections, and with both guards, although Kafka has only the first.
    pub fn new(records: u8) -> Self {
        Self {
            records,
            elections: 2,
            copied_offset: Guard::On,
            proposed_fixes: Guard::On,
        }
    }

    fn config(&self) -> Config {
        let features = Features {
            elr: Switch::Off,
            // No two brokers lead at once here, so Kafka's rule would only delete records that an unclean election has lost.
            remote_foreign_kept: Switch::On,
            remote_end_by_epoch: switch(self.copied_offset),
            remote_truncation_exact: switch(self.proposed_fixes),
            remote_longest_wins: switch(self.proposed_fixes),
            ..Features::KRAFT_4_4
        };
        let mut config = Config::small(features, 2, 0);
        config.faults.set(Fault::Kill, Budget::Unlimited);
        config.topics[0].settings.min_isr = 1;
        config.topics[0].settings.unclean = UncleanElection::Allowed;
        let settings = TierSettings {
            storage: RemoteStorage::Enabled,
            ..TierSettings::default()
        };
        config.tiers.insert(TopicIndex(0), settings);
        config
    }

    /// Returns the steps within the bounds, each with the actions of the cluster that it stands for.
    fn possible(&self, state: &State, world: &World<'_>) -> Vec<(Action, Vec<Step<Kafka>>)> {
        let leader = BrokerId(1 + u32::from(state.elections % 2));
        let follower = BrokerId(3 - leader.0);
        let (log, other) = (log_of(world, leader), log_of(world, follower));
        let task = |timer| vec![Step::Fire(Node::Broker(leader), Timer::Tier(PARTITION, timer))];
        let events = |events: [Event; 2]| events.map(Step::Environment).to_vec();
        let mut possible = Vec::new();
        if log.end().0 < u32::from(self.records) {
            let record = RecordId(u32::from(state.elections) * u32::from(self.records) + log.end().0 + 1);
            let send = Command::Send {
                partition: PARTITION,
                records: [record].into_iter().collect(),
                acks: Acks::All,
                retries: 3,
                knowledge: InitialMetadata::Fresh,
            };
            possible.push((Action::Write, vec![Step::Command(Node::Client(ClientId(0)), send)]));
        }
        if log.batches().last() != other.batches().last() {
            possible.push((Action::Fetch, events([Event::Start(follower), Event::Kill(follower)])));
        }
        if state.elections < self.elections {
            possible.push((Action::Elect, events([Event::Kill(leader), Event::Start(follower)])));
        }
        possible.push((
            Action::Upload(log.end().0.saturating_sub(1) as usize),
            task(TierTimer::Roll),
        ));
        possible.push((
            Action::Delete(log.local_base().0 as usize),
            task(TierTimer::DeleteLocal),
        ));
        possible
    }
}

impl State {
    fn world(&self) -> World<'_> {
        let mut world = World::new(&self.config);
        world.set_values(self.values.clone());
        world
    }

    fn key(&self) -> impl Ord + Hash + '_ {
        let (mut logs, mut tasks, mut stores) = (Vec::new(), Vec::new(), Vec::new());
        for value in &self.values {
            match value {
                Value::Log(log) => logs.push((log.start(), log.batches(), log.epochs(), log.local_segments())),
                Value::Replica(replica) => tasks.push(replica.remote.as_deref()),
                Value::RemoteStore(store) => stores.push(store),
                _ => {}
            }
        }
        (self.elections, logs, tasks, stores)
    }
}

impl Ord for State {
    fn cmp(&self, other: &Self) -> Ordering {
        self.key().cmp(&other.key())
    }
}

impl PartialOrd for State {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for State {
    fn eq(&self, other: &Self) -> bool {
        self.key() == other.key()
    }
}

impl Eq for State {}

impl Hash for State {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.key().hash(hasher);
    }
}

fn log_of<'w>(world: &'w World<'_>, broker: BrokerId) -> &'w Log {
    Reader::of(world, broker, PARTITION)
        .expect("both brokers have a replica")
        .log
}

/// Performs an action and all that follows by itself, except the two tasks that are steps of their own. Returns false if it is impossible.
fn perform(world: &mut World<'_>, action: &Step<Kafka>) -> bool {
    let Some(first) = world.find(action) else { return false };
    let (mut scratch, mut offers) = (Scratch::default(), Vec::new());
    world.apply_default(&first, &mut scratch);
    for _ in 0..ACTIONS_MAX {
        world.enabled(&mut offers);
        offers.retain(|offer| {
            !matches!(
                offer.action,
                Step::Fire(_, Timer::Tier(_, TierTimer::Roll | TierTimer::DeleteLocal))
            )
        });
        let Some(next) = next_harmless(&offers) else { break };
        world.apply_default(next, &mut scratch);
    }
    true
}

fn has_two_histories(world: &World<'_>) -> bool {
    let objects = remote_store(world, PARTITION)
        .into_iter()
        .flat_map(|store| store.objects.values());
    let batches: Vec<_> = objects.flat_map(|files| files.batches.iter()).collect();
    batches
        .iter()
        .any(|one| batches.iter().any(|other| one.base == other.base && one != other))
}

impl System for Tiered {
    type State = State;
    type Action = Action;

    fn initial(&self) -> Vec<State> {
        let config = Arc::new(self.config());
        let mut world = settled(&config);
        perform(&mut world, &Step::Environment(Event::Kill(BrokerId(2))));
        vec![State {
            values: world.into_values(),
            elections: 0,
            config: Arc::clone(&config),
        }]
    }

    fn successors(&self, state: &State, steps: &mut Steps<Self>) {
        let before = state.world();
        for (action, actions) in self.possible(state, &before) {
            let mut world = before.clone();
            // A step without progress would only raise the broker epochs, without an end.
            let records = |world: &World<'_>| [1, 2].map(|id| log_of(world, BrokerId(id)).batches().to_vec());
            let moves_records = matches!(action, Action::Write | Action::Fetch);
            if !actions.iter().all(|next| perform(&mut world, next))
                || moves_records && records(&world) == records(&before)
            {
                continue;
            }
            let is_forked = has_two_histories(&world);
            let next = State {
                config: Arc::clone(&state.config),
                values: world.into_values(),
                elections: state.elections + u8::from(action == Action::Elect),
            };
            let found = steps.add(action, next);
            if is_forked {
                found.reached(FORKED);
            }
            if matches!(action, Action::Delete(_)) {
                found.reached(DELETED);
            }
        }
    }

    fn properties(&self) -> Vec<&'static str> {
        vec![READABLE]
    }

    fn witnesses(&self) -> Vec<&'static str> {
        vec![DELETED, FORKED]
    }

    fn judge(&self, state: &State, found: &mut Findings) {
        let world = state.world();
        let properties = [register::<Kafka, TieredReadable>(), register::<Kafka, UncleanBounded>()];
        if Watch::new(&world, &properties, &[]).of(&world).is_some() {
            found.violated(READABLE);
        }
    }
}
