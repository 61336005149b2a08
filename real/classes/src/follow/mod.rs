//! The lock step: plays the decisions of a run of the model on Kafka's classes, and compares both states after each step.
//!
//! Kafka's classes get only [`Action`]s, so they take a run that they could take by themselves. No value of the model is written into
//! them. Most steps of the model are one action, and those of its bookkeeping are none. A search of the model has no clock, and skips
//! what real brokers do periodically. A [`Bridge`] takes those steps in addition.
//!
//! | module | job |
//! |---|---|
//! | `model`, `driver` | reads the model's world; takes the steps of Kafka's classes |
//! | `mapping` | dispatches one step of the model |
//! | `lifecycle`, `crashes`, `disks`, `fetches`, `proposals`, `clients` | the actions for each kind of step |
//! | `sharing` | the order of steps for partitions that share a request or a file in Kafka |
//! | `compare` | the values that must be equal |
//! | `bridge`, `known` | the additional steps, and the causes of known differences |
//! | `seeds` | the ways to rare states of the model, as beginnings for a search of Kafka's classes |

mod bridge;
mod clients;
mod compare;
mod crashes;
mod disks;
mod driver;
mod fetches;
mod known;
mod lifecycle;
mod mapping;
mod model;
mod proposals;
mod seeds;
mod sharing;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use models::config::{ClientKind, Config};
use models::{Kafka, World};
use scenarios::diagnosis::answer::Verdict;
use sim_core::trace::Decision;
use sim_core::{Offer, Recorded, Scratch};
use sim_tools::tools::java_hash::string_hash;

use crate::Error;
use crate::action::Action;
use crate::harness::Harness;
use crate::run::Run;
use crate::setup::Setup;
pub use bridge::Bridge;
pub use compare::{Aspect, Mismatch};
use driver::Driver;
pub use known::Cause;
use mapping::{Mapping, Memory};
use model::Model;
pub(crate) use seeds::ways_to_rare_states;
use sharing::OneCheckpoint;

/// The sizes in a batch of the harness: its header, its first record, and each further one.
const HEADER_BYTES: i64 = 61;
const FIRST_RECORD_BYTES: i64 = 9;
const RECORD_BYTES: i64 = 10;
const FETCHERS_MAX: u32 = 64;
/// A decision needs at most a few moves. The limit only makes sure that a walk ends.
const MOVES_PER_DECISION: usize = 8;

/// The first step after which the model and Kafka's classes have different states.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The number of the model's step, from 1. It is 0 if the settled clusters differ.
    pub step: usize,
    /// The name of a known cause, or else the values that differ and the kind of the step.
    pub kind: String,
    pub mismatches: Vec<Mismatch>,
    pub cause: Option<Cause>,
}

/// A run of the model, as Kafka's classes have followed it.
#[derive(Clone, Debug, Default)]
pub struct Followed {
    /// The decisions that were possible in the model.
    pub decisions: Vec<Decision<Kafka>>,
    /// Each of them as a line of text, with its message.
    pub lines: Vec<String>,
    /// The steps of Kafka's classes.
    pub actions: Vec<Action>,
    /// For each decision, the number of these steps up to its end.
    pub ends: Vec<usize>,
    /// How often each bridge was needed.
    pub bridges: BTreeMap<Bridge, u64>,
    /// Whether steps of the model were moved, because its partitions do not share what those of Kafka share.
    pub is_reordered: bool,
    pub difference: Option<Difference>,
}

/// The reason for following a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// It ends at the first difference. Steps of partitions that share a request or a file in Kafka are moved together.
    Comparison,
    /// The model takes exactly the given steps. After a difference, Kafka's classes still take each step that they can.
    Replay,
}

/// Returns the cluster in which Kafka's fetches are most like those of the model. The scenario's own settings stay.
///
/// The model has one connection for each partition, which Kafka has with enough fetcher threads. And it limits a response by its
/// batches, which `replica.fetch.max.bytes` does if all batches have the same size.
pub fn with_fetches_of_model(setup: Setup) -> Setup {
    let (fetchers, bytes) = (fetchers_for(setup.config()), fetch_bytes(setup.config()));
    let setup = setup.with_default("num.replica.fetchers", fetchers.into());
    match bytes {
        Some(bytes) => setup.with_default("replica.fetch.max.bytes", bytes),
        None => setup,
    }
}

/// Plays decisions from a settled world of the model. It skips those that are not possible there.
///
/// # Errors
/// If the JVM fails.
pub fn follow(
    (settled, decisions): (&World<'_>, &[Decision<Kafka>]),
    (setup, harness): (&Setup, &mut Harness),
    purpose: Purpose,
) -> Result<Followed, Error> {
    let mut lock_step = LockStep {
        world: settled.clone(),
        scratch: Scratch::default(),
        kafka: Driver::new(Run::start(setup, harness)?),
        memory: Memory::default(),
        followed: Followed::default(),
        pending: decisions.iter().cloned().collect(),
        moves_left: match purpose {
            Purpose::Comparison => MOVES_PER_DECISION * decisions.len(),
            Purpose::Replay => 0,
        },
    };
    lock_step.compare("the start");
    while let Some(decision) = lock_step.pending.pop_front() {
        if lock_step.followed.difference.is_some() && purpose == Purpose::Comparison {
            break;
        }
        lock_step.take(decision);
        lock_step.kafka.check()?;
    }
    let mut followed = lock_step.followed;
    (followed.actions, followed.bridges) = lock_step.kafka.finish();
    Ok(followed)
}

struct LockStep<'w, 'r> {
    world: World<'w>,
    scratch: Scratch<Kafka>,
    kafka: Driver<'r>,
    memory: Memory,
    followed: Followed,
    pending: VecDeque<Decision<Kafka>>,
    /// How often it may still change the model's run to one that Kafka has.
    moves_left: usize,
}

impl LockStep<'_, '_> {
    fn take(&mut self, decision: Decision<Kafka>) {
        let Some(offer) = self.world.find(&decision.action) else {
            return;
        };
        if let Some(first) = sharing::step_before(&decision.action, Model(&self.world), &self.kafka)
            && self.spend_move()
        {
            // If a cut or a pause holds that step back, the proposal stays in flight, too.
            if self.world.find(&first).is_some() {
                self.pending.push_front(decision);
                self.pending.push_front(without_choices(first));
            }
            return;
        }
        let kind = self.perform(&offer, &decision.choices);
        let next = sharing::step_after(Model(&self.world), &self.kafka, &mut self.memory);
        let next = next.filter(|action| self.world.find(action).is_some());
        match next {
            // The states are compared when the model has taken that step, too.
            Some(action) if self.pending.front().is_some_and(|own| own.action == action) => {}
            Some(action) if self.spend_move() => self.pending.push_front(without_choices(action)),
            Some(_) | None => {
                self.memory.reporting = None;
                self.compare(&kind);
            }
        }
    }

    /// Takes a step in the model and in Kafka's classes. Returns the words of its kind.
    fn perform(&mut self, offer: &Offer<Kafka>, choices: &[u32]) -> String {
        let before = self.world.clone();
        self.world.apply(offer, &mut Recorded::new(choices), &mut self.scratch);
        if sharing::mixes_checkpoints(Model(&before), Model(&self.world)) && self.spend_move() {
            self.world = before.clone();
            self.world
                .apply(offer, &mut OneCheckpoint::new(choices), &mut self.scratch);
        }
        let (line, kind) = Model(&before).describe(&offer.action);
        let mut mapping = Mapping {
            before: Model(&before),
            after: Model(&self.world),
            effects: &self.scratch.ops,
            kafka: &mut self.kafka,
            memory: &mut self.memory,
        };
        mapping.follow(&offer.action);
        self.followed
            .decisions
            .push(Decision::performed(&offer.action, &self.scratch));
        self.followed.lines.push(line);
        self.followed.ends.push(self.kafka.run().history().actions.len());
        kind
    }

    fn spend_move(&mut self) -> bool {
        let has_move = self.moves_left > 0;
        self.moves_left = self.moves_left.saturating_sub(1);
        self.followed.is_reordered |= has_move;
        has_move
    }

    /// Notes the first difference.
    fn compare(&mut self, kind_of_step: &str) {
        if self.followed.difference.is_some() {
            return;
        }
        let (model, kafka) = (Model(&self.world), self.kafka.cluster());
        let mismatches = compare::states(model, kafka, &mut self.memory.epochs);
        if mismatches.is_empty() {
            return self.memory.suspects.forget_harmless(model, kafka);
        }
        let cause = self.memory.suspects.cause_of(&mismatches, model, kafka);
        let aspects: BTreeSet<Aspect> = mismatches.iter().map(|mismatch| mismatch.aspect).collect();
        let names: Vec<&str> = aspects.into_iter().map(Aspect::name).collect();
        self.followed.difference = Some(Difference {
            step: self.followed.decisions.len(),
            kind: match cause {
                Some(cause) => cause.name().to_owned(),
                None => format!("{kind_of_step}: {}", names.join(", ")),
            },
            mismatches,
            cause,
        });
    }
}

fn without_choices(action: sim_core::Action<Kafka>) -> Decision<Kafka> {
    Decision {
        action,
        choices: Vec::new(),
    }
}

/// Returns the smallest number of fetcher threads with which no two partitions share one. Kafka: `AbstractFetcherManager.getFetcherId`.
fn fetchers_for(config: &Config) -> u32 {
    let hash = |partition| {
        let topic = config.placed(partition).topic;
        let number = config.partitions_of(topic).take_while(|own| *own != partition).count();
        let of_topic = string_hash(&config.topics[usize::from(topic.0)].name).wrapping_mul(31);
        of_topic.wrapping_add(number as i32).unsigned_abs()
    };
    let hashes: Vec<u32> = config.all_partitions().map(hash).collect();
    let separates = |count: &u32| hashes.iter().map(|hash| hash % count).collect::<BTreeSet<_>>().len() == hashes.len();
    (1..FETCHERS_MAX).find(separates).unwrap_or(FETCHERS_MAX)
}

/// Returns a size that holds as many batches as a response of the model, and half a batch more for their longer values.
fn fetch_bytes(config: &Config) -> Option<i64> {
    let sizes = config.clients.iter().filter_map(|client| match &client.kind {
        ClientKind::Producer(producer) => Some(i64::from(producer.batch_records)),
        ClientKind::Consumer(_) => None,
    });
    let sizes: BTreeSet<i64> = sizes.collect();
    let records = sizes.first().filter(|_| sizes.len() == 1)?;
    let batch_bytes = HEADER_BYTES + FIRST_RECORD_BYTES + RECORD_BYTES * (records - 1);
    Some(batch_bytes * i64::from(config.fetch_batches) + batch_bytes / 2)
}

impl Followed {
    /// Compares the properties that the model and Kafka's classes violate. A run without a violation has nothing else to show, so it
    /// must also be equal in each step.
    pub fn verdict(&self, of_model: Option<&str>, of_kafka: Option<&str>) -> Verdict {
        if of_model == of_kafka && (of_model.is_some() || self.difference.is_none()) {
            return Verdict::AsInModel;
        }
        Verdict::NotAsInModel
    }
}
