//! Finds the fewest faults that lose an acknowledged record, from a moment of a session on.
//!
//! Each trial is a run in which a producer writes orders. After each fault the cluster gets the time to react, and in the end all brokers return.
//! The search is that of `sim audit`: a power loss or a lost disk stands for a kill, and one follower for the others. A sequence that
//! loses a record is then tried with milder faults.

use std::collections::BTreeMap;
use std::convert::Infallible;

use models::decisions::partition_change::without;
use models::metadata::PartitionState;
use serde::Serialize;
use sim_advisor::audit::FaultKind;
use sim_advisor::audit::fewest::{FaultSpace, fewest_faults, sequences};
use sim_cluster::view::Seen;
use sim_formats::scenario::schema::{Control, NodeId};
use sim_tools::command::Nodes;
use sim_tools::deployment::Process;
use sim_tools::tools::TopicPartition;

use crate::orders::PERIOD;
use crate::player::Player;
use crate::run::{Run, SECOND};
use crate::session::{Session, Step};
use crate::words::{Words, join, listed, plural, say};

/// Maximum number of faults.
const FAULTS_MAX: usize = 3;
/// Maximum number of seconds for which a trial waits until the cluster has reacted.
const PATIENCE: u64 = 50;

/// A fault of the leader of a partition, or of its first follower that has not failed yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Fault {
    Leader(FaultKind),
    Follower(FaultKind),
    /// The leader cannot reach the controller.
    CutController,
    /// The leader cannot reach its followers.
    CutFollowers,
}

#[derive(Clone, Debug, Serialize)]
pub struct SearchResult {
    /// The session with the faults, if some lose a record.
    pub session: Option<Session>,
    /// The time at which the faults begin.
    from: u64,
    /// The number of faults.
    pub faults: usize,
    /// The bounds, and the number of runs.
    pub text: Words,
}

/// Searches from this time on. Later steps are dropped. The steps of an earlier search are dropped too, with all behind them.
pub fn search(player: &mut Player, session: &Session, time: u64) -> Result<SearchResult, Words> {
    let earlier = session.steps.iter().find(|step| step.is_found);
    let time = earlier.map_or(time, |step| time.min(step.at.saturating_sub((PERIOD + 1) * SECOND)));
    let mut session = session.clone();
    session.steps.retain(|step| step.at <= time && !step.is_found);
    session.orders = Some(session.orders.map_or(time, |begin| begin.min(time)));
    let mut run = player.play_steps(&session, time)?;
    run.stage.cluster_mut().stop_film();
    run.stage.advance(time.max(run.stage.now()).next_multiple_of(SECOND));
    let (from, gone) = (run.stage.now(), run.stage.gone());
    let mut begin = Trial { run, cut: false };
    begin.wait(PERIOD + 1);
    let mut search = Search {
        targets: targets(&begin),
        begin,
        gone,
        trials: BTreeMap::new(),
        runs: 0,
    };
    if search.targets.is_empty() {
        return Err(say!(
            "No partition gets orders here. Create a topic first, or go to an earlier time.",
            "주문을 받는 파티션이 없습니다. 먼저 토픽을 만들거나 더 이른 시각으로 가세요."
        ));
    }
    let Ok(fewest) = fewest_faults(&mut search, 0..=FAULTS_MAX);
    let faults = fewest.as_ref().map(|fewest| fewest.count);
    Ok(SearchResult {
        text: search.describe(faults),
        faults: faults.unwrap_or(0),
        from,
        session: fewest.map(|fewest| Session {
            steps: fewest.counterexample.run.steps,
            ..session
        }),
    })
}

/// Returns one partition with orders for each condition.
fn targets(trial: &Trial) -> Vec<TopicPartition> {
    let mut conditions = BTreeMap::new();
    for name in trial.run.stage.orders.partitions() {
        if let Some(state) = trial.state(name) {
            let condition = (state.isr.len(), state.replicas.len(), name.topic.clone());
            conditions.entry(condition).or_insert_with(|| name.clone());
        }
    }
    conditions.into_values().collect()
}

struct Search {
    begin: Trial,
    targets: Vec<TopicPartition>,
    /// The number of records that were gone before.
    gone: usize,
    /// The state after each sequence of faults of a target. `None` if its last fault is not possible.
    trials: BTreeMap<PartitionFaults, Option<Trial>>,
    runs: usize,
}

/// Faults of the replicas of one partition.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct PartitionFaults {
    /// An index into [`Search::targets`].
    target: usize,
    faults: Vec<Fault>,
}

impl FaultSpace for Search {
    type Faults = PartitionFaults;
    type Counterexample = Trial;
    type Error = Infallible;

    fn severe(&self, count: usize) -> Vec<PartitionFaults> {
        let disks = [FaultKind::Power, FaultKind::Wipe].map(|kind| [Fault::Leader(kind), Fault::Follower(kind)]);
        let disks = disks.as_flattened();
        // The network fails first: a later cut meets fewer replicas.
        let first = [disks, &[Fault::CutController, Fault::CutFollowers]].concat();
        let sequences = sequences((0..count).map(|position| if position == 0 { &first[..] } else { disks }));
        let mut severe = Vec::new();
        for target in 0..self.targets.len() {
            severe.extend(
                sequences
                    .iter()
                    .cloned()
                    .map(|faults| PartitionFaults { target, faults }),
            );
        }
        severe
    }

    fn milder(&mut self, _: usize, severe: &PartitionFaults) -> Result<Vec<PartitionFaults>, Infallible> {
        let target = severe.target;
        let sequences = with_milder_kinds(&severe.faults).into_iter();
        Ok(sequences.map(|faults| PartitionFaults { target, faults }).collect())
    }

    fn simulate(&mut self, faults: &PartitionFaults) -> Result<Option<Trial>, Infallible> {
        Ok(self.loss(faults.target, &faults.faults))
    }
}

impl Search {
    fn state_after(&mut self, target: usize, faults: &[Fault]) -> Option<Trial> {
        let Some((last, earlier)) = faults.split_last() else {
            return Some(self.begin.clone());
        };
        let key = PartitionFaults {
            target,
            faults: faults.to_vec(),
        };
        if !self.trials.contains_key(&key) {
            let before = self.state_after(target, earlier);
            let trial = before.and_then(|trial| trial.fail(&self.targets[target], *last));
            self.trials.insert(key.clone(), trial);
        }
        self.trials[&key].clone()
    }

    /// Returns a run in which these faults lose a record. Tries each stopped broker as the first one to return.
    fn loss(&mut self, target: usize, faults: &[Fault]) -> Option<Trial> {
        let trial = self.state_after(target, faults)?;
        let name = &self.targets[target];
        let (state, mut down) = (trial.state(name)?, trial.down());
        // Followers copy a working leader, in whatever order they return.
        let is_led = state.leader.is_some_and(|leader| !down.contains(&leader.0));
        if is_led && trial.run.stage.gone() <= self.gone {
            self.runs += 1;
            return None;
        }
        for _ in 0..down.len().max(1) {
            self.runs += 1;
            let repaired = trial.clone().repair(name, &down);
            if repaired.run.stage.gone() > self.gone {
                return Some(repaired);
            }
            let turn = down.len().min(1);
            down.rotate_left(turn);
        }
        None
    }

    fn describe(&self, faults: Option<usize>) -> Words {
        let (Words { en, ko }, runs) = (listed(&self.targets), self.runs);
        let tried = say!(
            "It tried {runs} runs on {en}: a kill, a power loss or a lost disk of the leader or a follower, one after the other, and a cut link of the leader before them.",
            "{ko}에서 {runs}번 실행해 보았습니다. 리더나 팔로워의 강제 종료, 정전, 디스크 손실을 차례로 일으켰고, 그에 앞서 리더의 연결도 끊어 보았습니다."
        );
        let result = match faults {
            None => say!(
                "The search lost no record with up to {FAULTS_MAX} faults.",
                "장애 {FAULTS_MAX}번까지는 레코드가 유실되지 않았습니다."
            ),
            Some(0) => say!(
                "No further fault is needed to lose a record here.",
                "추가 장애 없이도 레코드가 유실됩니다."
            ),
            Some(count) => {
                let lose = plural(count, "fault loses", "faults lose");
                say!(
                    "{count} {lose} a record here; the search found no way with fewer.",
                    "장애 {count}번으로 레코드가 유실됩니다. 더 적은 장애로는 찾지 못했습니다."
                )
            }
        };
        join([result, tried], " ")
    }
}

/// Returns the same faults with milder kinds, the mildest first. Only the last fault may lose data.
fn with_milder_kinds(faults: &[Fault]) -> Vec<Vec<Fault>> {
    let ending_with = |last: FaultKind| -> Vec<Fault> {
        let kinds = (1..).map(|number| if number == faults.len() { last } else { FaultKind::Kill });
        let changed = faults.iter().zip(kinds).map(|(fault, kind)| match fault {
            Fault::Leader(_) => Fault::Leader(kind),
            Fault::Follower(_) => Fault::Follower(kind),
            Fault::CutController | Fault::CutFollowers => *fault,
        });
        changed.collect()
    };
    let mut all = vec![ending_with(FaultKind::Kill), ending_with(FaultKind::Power)];
    if let Some(Fault::Leader(FaultKind::Wipe) | Fault::Follower(FaultKind::Wipe)) = faults.last() {
        all.push(ending_with(FaultKind::Wipe));
    }
    all.dedup();
    all.retain(|milder| milder != faults);
    all
}

/// A run with some faults.
#[derive(Clone)]
struct Trial {
    run: Run,
    /// Whether a fault has cut links.
    cut: bool,
}

impl Trial {
    fn state(&self, name: &TopicPartition) -> Option<PartitionState> {
        let view = self.run.stage.cluster().view(Seen::ByController);
        view.partitions()
            .find(|(other, _)| other == name)
            .map(|(_, state)| state.clone())
    }

    /// Returns the brokers that are down, the one that has failed last first.
    fn down(&self) -> Vec<u32> {
        let cluster = self.run.stage.cluster();
        let down = cluster.scenario().brokers.iter().filter(|id| !cluster.runs(**id));
        let mut down: Vec<u32> = down.map(|id| id.0).collect();
        let names = |step: &Step, id: &u32| step.line.ends_with(&self.name(NodeId(*id)));
        down.sort_by_key(|id| std::cmp::Reverse(self.run.steps.iter().rposition(|step| names(step, id))));
        down
    }

    /// Returns the name by which commands call a node.
    fn name(&self, id: NodeId) -> String {
        Nodes::of(self.run.stage.cluster().scenario()).name(Process::Node(id))
    }

    fn wait(&mut self, seconds: u64) {
        self.run.stage.advance(self.run.stage.now() + seconds * SECOND);
    }

    /// Waits until the state of a partition meets a condition.
    fn wait_for(&mut self, name: &TopicPartition, fits: impl Fn(&PartitionState) -> bool) {
        for _ in 0..PATIENCE {
            if self.state(name).is_none_or(|state| fits(&state)) {
                return;
            }
            self.wait(1);
        }
    }

    /// Executes a line half a second after the last orders, and waits for the next ones.
    fn execute(&mut self, line: String) {
        let now = self.run.stage.now();
        self.run.step(&Step {
            at: now + SECOND / 2,
            line,
            is_found: true,
        });
        self.run.stage.advance(now + SECOND);
    }

    /// Causes a fault, and waits until the controller has reacted and another order has arrived.
    fn fail(mut self, name: &TopicPartition, fault: Fault) -> Option<Self> {
        let (state, cluster) = (self.state(name)?, self.run.stage.cluster());
        let leader = state.leader.filter(|id| cluster.runs(*id));
        let others = state.isr.iter().chain(&state.replicas).copied();
        let mut followers = others.filter(|id| Some(*id) != leader && cluster.runs(*id));
        let (victim, kind) = match fault {
            Fault::Leader(kind) => (leader?, kind),
            Fault::Follower(kind) => (followers.next()?, kind),
            Fault::CutController => {
                let Control::Kraft { controllers } = cluster.scenario().control.clone() else {
                    return None;
                };
                return self.cut(name, leader?, &controllers, |state| state.leader != leader);
            }
            Fault::CutFollowers => {
                let followers = without(&state.replicas, leader?);
                return self.cut(name, leader?, &followers, |state| state.isr.len() == 1);
            }
        };
        let container = self.name(victim);
        self.execute(match kind {
            FaultKind::Stop => format!("docker stop {container}"),
            FaultKind::Power => format!(".power {container}"),
            FaultKind::Kill | FaultKind::Wipe => format!("docker kill {container}"),
        });
        if kind == FaultKind::Wipe {
            self.execute(format!(".disk wipe {container}"));
        }
        self.wait_for(name, |state| state.leader.is_none() || !state.isr.contains(&victim));
        self.wait(PERIOD);
        Some(self)
    }

    fn cut(
        mut self,
        name: &TopicPartition,
        leader: NodeId,
        others: &[NodeId],
        has_reacted: impl Fn(&PartitionState) -> bool,
    ) -> Option<Self> {
        let cuts: Vec<String> = others
            .iter()
            .map(|id| format!(".cut {} {}", self.name(leader), self.name(*id)))
            .collect();
        cuts.first()?;
        self.execute(cuts.join("; "));
        self.cut = true;
        self.wait_for(name, has_reacted);
        self.wait(PERIOD);
        Some(self)
    }

    /// Starts brokers in this order, heals the links, and waits for a leader.
    fn repair(mut self, name: &TopicPartition, brokers: &[u32]) -> Self {
        for id in brokers {
            self.execute(format!("docker start {}", self.name(NodeId(*id))));
            self.wait(PERIOD);
        }
        if self.cut {
            self.execute(".heal".to_owned());
        }
        self.wait_for(name, |state| state.leader.is_some());
        self.wait(1);
        self
    }
}
