//! Finds the fewest faults that lose an acknowledged record, from a moment of a session on.
//!
//! `sim audit` names the faults for the state at that moment. They are then played in the session, whose producer writes orders.

use models::metadata::PartitionState;
use scenarios::lab::Words;
use serde::Serialize;
use sim_advisor::audit::{Fault, FaultKind, Limits, Voters};
use sim_advisor::survival::{Cluster, Loss, losses};
use sim_cluster::view::{Seen, dialect};
use sim_core::words::plural;
use sim_formats::build::Refusal;
use sim_tools::deployment::Process;
use sim_tools::ids::{NodeId, TopicPartition};

use crate::orders::PERIOD;
use crate::player::Player;
use crate::run::{Run, SECOND};
use crate::session::{Session, Step};
use crate::words::{join, listed, say, verbatim};

/// Maximum number of seconds for which a trial waits until the cluster has reacted.
const PATIENCE: u64 = 50;

#[derive(Clone, Debug, Serialize)]
pub struct SearchResult {
    /// The session with the faults, if some lose a record.
    pub session: Option<Session>,
    /// The time at which the faults begin.
    from: u64,
    /// The number of faults.
    pub faults: usize,
    /// The sentence that counts them.
    pub headline: Words,
    /// What was tried.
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
    let mut begin = Trial {
        run,
        has_acks_one: session.acks_one,
    };
    begin.wait(PERIOD + 1);
    let written = begin.run.stage.orders.partitions();
    let targets: Vec<TopicPartition> = written.filter(|name| begin.state(name).is_some()).cloned().collect();
    let Some(first) = targets.first() else {
        return Err(say!(
            "No partition gets orders here. Create a topic first, or go to an earlier time.",
            "주문을 받는 파티션이 없습니다. 먼저 토픽을 만들거나 더 이른 시각으로 가세요."
        ));
    };
    let limits = Limits::default();
    let ways = begin
        .audited(&targets)
        .and_then(|cluster| losses(&cluster, &limits))
        .map_err(|problem| verbatim(&problem.message))?;
    // The audit does not know what the disks have lost already, so the return of the stopped brokers is tried first.
    let down = begin.down();
    let returns =
        (0..down.len()).map(|turn| (0, begin.clone().repair(first, &[&down[turn..], &down[..turn]].concat())));
    // Here the seed decides what a power loss takes, so a lost disk stands in if it spares the record.
    let attempts = ways
        .iter()
        .flat_map(|way| [(way, FaultKind::Power), (way, FaultKind::Wipe)]);
    let played = attempts.filter_map(|((faults, partition, loss), hard)| {
        let name = targets.iter().find(|name| name.to_string() == *partition)?;
        Some((*faults, begin.clone().play(name, loss, hard)))
    });
    let found = returns.chain(played).find(|(_, trial)| trial.run.stage.gone() > gone);
    let faults = found.as_ref().map(|(faults, _)| *faults);
    let headline = headline(faults.or(ways.first().map(|(faults, ..)| *faults)), limits.faults_max);
    let Words { en, ko } = listed(&targets);
    let tried = if found.is_none() && !ways.is_empty() {
        say!(
            "The faults of sim audit lost none in this session, whose timing differs.",
            "sim audit의 장애를 이 세션에서 실행했지만, 타이밍이 달라 유실되지 않았습니다."
        )
    } else {
        say!(
            "As sim audit does, it tried crashes, power losses and lost disks of brokers and zones on {en}, also after a cut, but no races.",
            "sim audit처럼 {ko}에서 브로커와 존의 비정상 종료, 정전, 디스크 손실을 일으켰고, 그에 앞서 연결도 끊어 보았습니다. 경쟁 상태는 찾지 않습니다."
        )
    };
    Ok(SearchResult {
        text: join([headline.clone(), tried], " "),
        headline,
        faults: faults.unwrap_or(0),
        from,
        session: found.map(|(_, trial)| Session {
            steps: trial.run.steps,
            ..session
        }),
    })
}

fn headline(faults: Option<usize>, faults_max: usize) -> Words {
    match faults {
        None => say!(
            "The search lost no record with up to {faults_max} faults.",
            "장애 {faults_max}번까지는 레코드가 유실되지 않았습니다."
        ),
        Some(0) => say!(
            "No further fault is needed to lose a record here.",
            "추가 장애 없이도 레코드가 유실됩니다."
        ),
        Some(count) => {
            let noun = plural(count, "fault", "faults");
            say!(
                "It takes {count} {noun} to lose a record here.",
                "레코드가 유실되려면 장애가 {count}번 필요합니다."
            )
        }
    }
}

/// A run with some faults.
#[derive(Clone)]
struct Trial {
    run: Run,
    has_acks_one: bool,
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
        self.run.stage.cluster().scenario().nodes().name(Process::Node(id))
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

    /// Returns the cluster as `sim audit` would read it now, with these partitions.
    fn audited(&self, targets: &[TopicPartition]) -> Result<Cluster, Refusal> {
        let running = self.run.stage.cluster();
        let base = running.scenario().clone();
        let racks = base.racks.iter().map(|(id, rack)| (id.0, rack.clone())).collect();
        let mut topics = running.view(Seen::ByController).topics(dialect(running.built()));
        for topic in &mut topics {
            topic.partitions.retain(|row| {
                targets
                    .iter()
                    .any(|name| name.topic == topic.name && name.partition == row.partition)
            });
        }
        sim_advisor::import::add_unclean_default(&base, &mut topics);
        let mut cluster = Cluster {
            voters: Some(Voters::of(&base, &racks)),
            base,
            topics,
            racks,
            is_scenario: false,
        };
        cluster.change(&[("acks", if self.has_acks_one { "1" } else { "all" })], None)?;
        Ok(cluster)
    }

    /// Causes the faults of a loss. After each, it waits until the controller has reacted and another order has arrived.
    fn play(mut self, name: &TopicPartition, loss: &Loss, hard: FaultKind) -> Self {
        for (one, other) in &loss.cuts {
            self.execute(format!(
                ".cut {} {}",
                self.name(NodeId(*one)),
                self.name(NodeId(*other))
            ));
            self.wait_for(name, |state| {
                !state.isr.contains(&NodeId(*other)) || state.leader != Some(NodeId(*one))
            });
            self.wait(PERIOD);
        }
        for faults in &loss.rounds {
            let kind = faults[0].kind;
            self.fail(name, faults, if kind == FaultKind::Power { hard } else { kind });
            self.wait_for(name, |state| {
                state.leader.is_none() || faults.iter().all(|fault| !state.isr.contains(&NodeId(fault.broker)))
            });
            self.wait(PERIOD);
        }
        if !loss.cuts.is_empty() {
            self.execute(".heal".to_owned());
        }
        let mut returning = self.down();
        returning.sort_by_key(|id| loss.returning.iter().position(|other| other == id));
        self.repair(name, &returning)
    }

    /// Ends these brokers together. With `acks=1`, an order is then on its way to the followers.
    fn fail(&mut self, name: &TopicPartition, faults: &[Fault], kind: FaultKind) {
        let containers: Vec<String> = faults.iter().map(|fault| self.name(NodeId(fault.broker))).collect();
        let replicas = self
            .state(name)
            .map(|state| state.replicas.to_vec())
            .unwrap_or_default();
        let followers = replicas
            .into_iter()
            .map(|id| self.name(id))
            .filter(|other| self.has_acks_one && !containers.contains(other));
        let links: Vec<String> = followers
            .map(|other| format!(".slow {} {other}", containers[0]))
            .collect();
        for link in &links {
            self.execute(format!("{link} 5s"));
        }
        if !links.is_empty() {
            self.wait(PERIOD);
        }
        let program = if kind == FaultKind::Power {
            ".power"
        } else {
            "docker kill"
        };
        self.execute(format!("{program} {}", containers.join(" ")));
        for link in &links {
            self.execute(format!("{link} 0s"));
        }
        if kind == FaultKind::Wipe {
            containers
                .iter()
                .for_each(|container| self.execute(format!(".disk wipe {container}")));
        }
    }

    /// Starts brokers in this order, and waits for a leader.
    fn repair(mut self, name: &TopicPartition, brokers: &[u32]) -> Self {
        for id in brokers {
            self.execute(format!("docker start {}", self.name(NodeId(*id))));
            self.wait(PERIOD);
        }

        self.wait_for(name, |state| state.leader.is_some());
        self.wait(1);
        self
    }
}
