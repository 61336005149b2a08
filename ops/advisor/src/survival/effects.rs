//! Simulates one way in which a failure hits a partition, with each kind of fault.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use scenarios::diagnosis::answer::{Allowed, Cause, Outcome, timed};
use sim_formats::build::Refusal;
use sim_formats::scenario::event::{Disk, StopKind};
use sim_formats::scenario::schema::{Acks, Control, Scenario};
use sim_formats::trace::TraceFile;

use super::failures::{Failure, Hit};
use crate::audit::condition::Shape;
use crate::audit::faults::restart_orders;
use crate::audit::site::{Site, SiteFault, cut, run};
use crate::audit::trial::{Trial, TrialResult, settle, start, stop, trace_of_loss};
use crate::audit::{Condition, Fault, FaultKind, Release};

/// What happens to the writes of a partition's producers, the best first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Writes {
    #[default]
    GoOn,
    Wait {
        seconds: u64,
    },
    /// They stop for as long as the failure lasts.
    Stop,
}

/// What happens to the acknowledged records.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Records {
    /// The mildest kind of fault with which some are gone after all brokers have returned.
    pub lost_by: Option<FaultKind>,
    /// Whether only the failed brokers have some of those that were written with `acks=all`.
    pub are_only_there: bool,
    /// Whether the partition has no leader while the failure lasts.
    pub are_unavailable: bool,
    /// Whether the voters have no majority meanwhile.
    pub lack_quorum: bool,
}

impl Records {
    /// Whether the design of the cluster can lose some. Otherwise a loss needs the election of a broker that has returned without its data.
    pub(super) fn are_at_risk(self) -> bool {
        self.are_only_there || self.lost_by.is_some_and(|kind| !kind.is_hard())
    }

    pub(super) fn severity(self) -> impl Ord {
        (
            self.are_at_risk(),
            self.lost_by.map(Reverse),
            self.are_only_there,
            self.are_unavailable,
            self.lack_quorum,
        )
    }
}

/// Faults that lose a record.
#[derive(Debug, Default)]
pub struct Loss {
    /// The links between brokers that are cut first.
    pub cuts: Vec<(u32, u32)>,
    /// The faults of each round happen together, and then the cluster settles.
    pub rounds: Vec<Vec<Fault>>,
    /// The order in which the brokers return.
    pub returning: Vec<u32>,
    pub(super) acks: Acks,
    pub(super) scenario: Option<Scenario>,
    pub(super) cause: OnceLock<Option<Cause>>,
}

impl Loss {
    /// Returns the cause that `sim run` and `sim explore` name for such a run.
    pub(crate) fn cause(&self) -> Option<&Cause> {
        let find = |scenario: &Scenario| {
            let loss = timed::outcomes_at_worst(scenario).into_iter().find(Outcome::is_loss);
            loss.map(|loss| loss.cause)
        };
        self.cause
            .get_or_init(|| match find(self.scenario.as_ref()?)? {
                Cause::Allowed {
                    by: Allowed::AcksOne, ..
                } if self.acks == Acks::None => Some(Cause::of_acks_none()),
                cause => Some(cause),
            })
            .as_ref()
    }

    pub(crate) fn trace(&self) -> Option<TraceFile> {
        trace_of_loss(self.scenario.clone()?).ok()
    }
}

/// The two answers for a failure.
#[derive(Clone, Debug, Default)]
pub struct Effect {
    /// The worst that happens to writes. A power loss closes no connection, so they can wait longer than after a crash.
    pub writes: Writes,
    pub writes_after_crash: Writes,
    pub records: Records,
    pub loss: Option<Arc<Loss>>,
}

impl Effect {
    /// Keeps the worse of each answer.
    pub(super) fn add(&mut self, other: &Self) {
        self.writes = self.writes.max(other.writes);
        self.writes_after_crash = self.writes_after_crash.max(other.writes_after_crash);
        if other.records.severity() > self.records.severity() {
            self.records = other.records;
            self.loss.clone_from(&other.loss);
        }
    }

    /// Orders effects, whatever the length of a wait.
    pub(super) fn severity(&self) -> impl Ord + use<> {
        (self.records.severity(), self.writes == Writes::Stop)
    }

    fn of(result: &TrialResult, acks: Acks) -> Self {
        let is_led = result.stages.iter().all(|stage| stage.has_leader);
        let (works, wait_us) = match acks {
            Acks::All => (
                result.stages.iter().all(|stage| stage.accepts_writes),
                result.unwritable_us,
            ),
            Acks::One | Acks::None => (is_led, result.leaderless_us),
        };
        let writes = match wait_us {
            _ if !works => Writes::Stop,
            ..1_000_000 => Writes::GoOn,
            _ => Writes::Wait {
                seconds: wait_us.div_ceil(1_000_000),
            },
        };
        Self {
            writes,
            writes_after_crash: writes,
            records: Records {
                are_unavailable: !is_led,
                ..Records::default()
            },
            loss: None,
        }
    }
}

/// The values that decide the effect of a hit.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Case {
    failure: Failure,
    brokers: usize,
    voters: (usize, usize),
    quorum: Option<usize>,
    apart: (usize, usize),
}

/// Simulates each case once.
pub(super) struct Simulator<'b> {
    base: &'b Scenario,
    release: Release,
    known: BTreeMap<Shape, BTreeMap<Case, Effect>>,
}

impl<'b> Simulator<'b> {
    pub fn new(base: &'b Scenario) -> Result<Self, Refusal> {
        Ok(Self {
            base,
            release: Release::of(base)?,
            known: BTreeMap::new(),
        })
    }

    pub(crate) fn trial<'t>(&self, partition: &'t str, condition: &'t Condition) -> Trial<'t>
    where
        'b: 't,
    {
        Trial {
            base: self.base,
            release: self.release,
            condition,
            partition,
        }
    }

    /// Leaders move, so this is the worse effect with the leader among the failed brokers, and with it elsewhere.
    pub(crate) fn effect(&mut self, partition: &str, condition: &Condition, hit: &Hit<'_>) -> Result<Effect, Refusal> {
        let Hit { failure, site, .. } = hit;
        let case = Case {
            failure: *failure,
            brokers: site.brokers.len(),
            voters: site.voter_counts(),
            quorum: site.voters.map(|voters| voters.all.len()),
            apart: (site.apart.len(), site.apart_voters.len()),
        };
        let shape = condition.shape();
        if let Some(effect) = self.known.get(&shape).and_then(|cases| cases.get(&case)) {
            return Ok(effect.clone());
        }
        // A run reports neither the outages nor the losses of an internal topic.
        let partition = if partition.starts_with("__") { "t-0" } else { partition };
        let may_lead_elsewhere = site.apart.is_empty() && site.lagging.is_empty();
        let elsewhere = condition
            .live()
            .iter()
            .find(|id| may_lead_elsewhere && !site.brokers.contains(id));
        let mut effect = Effect::default();
        // With ZooKeeper, the lowest broker of a trial is its controller, which hands its partitions over sooner.
        let lowest = if failure.is_restart() && condition.acks != Acks::All {
            condition
                .live()
                .iter()
                .min()
                .filter(|id| site.brokers.first() != Some(id))
        } else {
            None
        };
        for leader in site.brokers.first().into_iter().chain(elsewhere).chain(lowest) {
            let condition = condition.led_by(*leader);

            let trial = self.trial(partition, &condition);
            effect.add(&if failure.is_restart() {
                restart(&trial, *failure)?
            } else {
                fail(&trial, *failure, site)?
            });
        }
        // With ZooKeeper, the lowest broker of a trial is its controller. Behind the cut, it would keep the ISR from shrinking.
        if matches!(self.base.control, Control::ZooKeeper { .. })
            && !may_lead_elsewhere
            && site.leaves_majority()
            && let Some(lowest) = condition.live().iter().min()
        {
            let condition = condition.led_by(*lowest);
            let (inside, outside) = condition.live().split_at(site.brokers.len());
            let around_controller = Site {
                brokers: inside.to_vec(),
                apart: outside[..site.apart.len()].to_vec(),
                lagging: outside[..site.lagging.len()].to_vec(),
                ..Site::default()
            };
            effect.add(&fail(&self.trial(partition, &condition), *failure, &around_controller)?);
        }
        self.known.entry(shape).or_default().insert(case, effect.clone());
        Ok(effect)
    }
}

/// Tries the kinds of faults, the mildest first, until one loses a record.
fn fail(trial: &Trial<'_>, failure: Failure, site: &Site<'_>) -> Result<Effect, Refusal> {
    let condition = trial.condition;
    let mut orders = restart_orders(&[trial.down(), &site.brokers].concat());
    orders.resize(orders.len().max(1), Vec::new());
    let crashed = site.run(trial, SiteFault::Ends(FaultKind::Kill), &orders[0])?;
    let mut effect = Effect::of(&crashed, condition.acks);
    if condition
        .live()
        .first()
        .is_some_and(|leader| site.brokers.contains(leader))
    {
        let seconds = crashed.unnoticed_us(condition.acks).div_ceil(1_000_000);
        effect.writes = effect.writes.max(Writes::Wait { seconds });
    }
    effect.records.lack_quorum = !site.leaves_majority();
    effect.records.are_only_there =
        failure != Failure::Blackout && crashed.complete.iter().all(|id| site.brokers.contains(id));
    // While the partition has a leader, the others follow it in any order.
    if !effect.records.are_unavailable {
        orders.truncate(1);
    }
    let kinds: &[FaultKind] = match failure {
        Failure::Blackout => &[FaultKind::Power],
        // Without the disks of a majority, the metadata would be gone, too.
        _ if !site.leaves_majority() => &[FaultKind::Kill, FaultKind::Power],
        _ => &[FaultKind::Kill, FaultKind::Power, FaultKind::Wipe],
    };
    for (kind, returning) in kinds.iter().flat_map(|kind| orders.iter().map(|order| (*kind, order))) {
        let is_lost = if kind == FaultKind::Kill && *returning == orders[0] {
            crashed.is_record_lost
        } else {
            site.run(trial, SiteFault::Ends(kind), returning)?.is_record_lost
        };
        if is_lost {
            let others = site.apart.iter().chain(&site.lagging);
            effect.records.lost_by = Some(kind);
            effect.loss = Some(Arc::new(Loss {
                cuts: others
                    .flat_map(|other| site.brokers.iter().map(|id| (*id, *other)))
                    .collect(),
                rounds: vec![
                    site.brokers
                        .iter()
                        .map(|broker| Fault { kind, broker: *broker })
                        .collect(),
                ],
                returning: returning.clone(),
                scenario: Some(site.scenario(trial, SiteFault::Ends(kind), returning)),
                acks: condition.acks,
                cause: OnceLock::new(),
            }));
            break;
        }
    }
    Ok(effect)
}

/// Tries a rolling restart in which the brokers keep their disks, and then one in which they get empty ones.
fn restart(trial: &Trial<'_>, failure: Failure) -> Result<Effect, Refusal> {
    let mut effect = Effect::default();
    for (kind, disk) in [(FaultKind::Stop, Disk::Kept), (FaultKind::Wipe, Disk::Wiped)] {
        let scenario = rolling_restart(trial, failure, disk);
        let result = TrialResult::of(&scenario, |played, _, values| trial.stage(played, values))?;
        if disk == Disk::Kept {
            effect = Effect::of(&result, trial.condition.acks);
            // The trial starts the broker again at once, but writes fail for as long as a real restart takes.
            if trial.condition.in_sync == 1 {
                effect.writes = Writes::Stop;
            }
        }
        if result.is_record_lost {
            effect.records.lost_by = Some(kind);
            effect.loss = Some(Arc::new(Loss {
                scenario: Some(scenario),
                acks: trial.condition.acks,
                ..Loss::default()
            }));
            break;
        }
    }
    Ok(effect)
}

fn rolling_restart(trial: &Trial<'_>, failure: Failure, disk: Disk) -> Scenario {
    let live = trial.condition.live();
    let mut scenario = trial.undisturbed();
    let script = &mut scenario.script;
    for (round, id) in live.iter().enumerate() {
        let stopping = vec![stop(*id, StopKind::Clean)];
        script.extend(if round == 0 {
            trial.during_write(stopping)
        } else {
            stopping
        });
        script.push(settle(Some(format!("round-{round}"))));
        let waiting = &live[round + 1..];
        let is_hasty = failure == Failure::HastyRestart;
        script.extend(trial.write(
            if is_hasty { waiting.len() } else { live.len() - 1 },
            format!("without-{id}"),
        ));
        if is_hasty {
            // A large log takes long to copy. Here, the broker cannot fetch from those that are yet to restart.
            script.extend(waiting.iter().map(|other| cut(*id, *other)));
        }
        script.extend([start(*id, disk), settle(None)]);
    }
    script.push(run(".heal"));
    script.extend(trial.down().iter().map(|id| start(*id, Disk::Kept)));
    scenario
}
