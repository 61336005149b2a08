//! Builds a simulated cluster in the state of the real one, with its quorum and with one partition of each kind.
//!
//! Partitions with the same replicas, state and settings react alike. So do the running brokers that no step touches, and
//! a few spare brokers stand for all of them.

use std::collections::{BTreeMap, BTreeSet};

use models::metadata::PartitionState;
use models::terms::UncleanElection;
use models::terms::ids::{BrokerId, Brokers};
use sim_cluster::{Cluster, ProcessChange};
use sim_formats::build::build_session;
use sim_formats::scenario::schema::{Control, PartitionIndex, Scenario, Topic};
use sim_formats::scenario::start_state::PartitionStart;

use super::situation::{Need, Situation, Subject};
use crate::history::{MIN_ISR, UNCLEAN};
use crate::judge::brokers_where;

/// Maximum number of kinds of partitions that are simulated.
pub(super) const SHAPES_MAX: usize = 500;

/// A kind of partition, with the ids of the simulated brokers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Shape {
    pub replicas: Brokers,
    pub start: PartitionStart,
    pub min_isr: usize,
    is_unclean: bool,
    /// The replicas of which one should become its leader. Empty if it is served.
    pub best: Brokers,
    pub unfit: Brokers,
    pub is_endless: bool,
}

pub(super) struct Stage {
    /// The kinds of partitions, each with the indexes of its subjects.
    pub shapes: Vec<(Shape, Vec<usize>)>,
    /// For a broker with a failed log directory: a stopped broker that has the replicas of that directory.
    directories: BTreeMap<BrokerId, BrokerId>,
    /// The voters, each with whether it has its vote now.
    voters: BTreeMap<BrokerId, bool>,
    /// Brokers that run. The first one has no replica, so that the tools always reach a broker.
    spares: Vec<BrokerId>,
}

impl Stage {
    pub fn of(situation: &Situation<'_>) -> Self {
        let mut unused = (1000..).map(BrokerId).filter(|id| !situation.presence.contains_key(id));
        let mut fresh = || unused.next().expect("a cluster has fewer nodes than there are ids");
        let subjects = &situation.subjects;
        let failed: BTreeSet<BrokerId> = subjects.iter().flat_map(in_failed_directory).collect();
        let widest = subjects.iter().map(|subject| subject.state.replicas.len()).max();
        let voter = |id: &BrokerId| {
            let is_missing = situation.quorum.is_some_and(|quorum| quorum.missing.contains(id));
            let has_vote = !is_missing && (situation.has_quorum() || situation.runs(*id));
            // The controller in a process can work while its broker is fenced, and an observer runs without a vote.
            (if has_vote == situation.runs(*id) { *id } else { fresh() }, has_vote)
        };
        let mut stage = Self {
            shapes: Vec::new(),
            voters: situation.voters().iter().map(voter).collect(),
            directories: failed.iter().map(|id| (*id, fresh())).collect(),
            spares: (0..=widest.unwrap_or(0)).map(|_| fresh()).collect(),
        };
        let leaderless = subjects
            .iter()
            .filter(|subject| matches!(subject.need, Need::Leader(_)));
        let mut touched: BTreeSet<BrokerId> = leaderless
            .flat_map(|subject| &subject.state.replicas)
            .copied()
            .collect();
        touched.extend(
            situation
                .presence
                .keys()
                .filter(|id| !situation.runs(**id))
                .chain(&failed),
        );
        let mut shapes: BTreeMap<Shape, Vec<usize>> = BTreeMap::new();
        for (at, subject) in subjects.iter().enumerate() {
            let is_touched = subject.is_endless || subject.state.replicas.iter().any(|id| touched.contains(id));
            // No step starts a replica of an undecided partition.
            if is_touched && !subject.is_undecided() {
                shapes.entry(stage.shape(subject, &touched)).or_default().push(at);
            }
        }
        stage.shapes = shapes.into_iter().collect();
        stage
    }

    fn shape(&self, subject: &Subject<'_>, touched: &BTreeSet<BrokerId>) -> Shape {
        let PartitionState { replicas, .. } = subject.state;
        let mut spares = self.spares[1..].iter().copied();
        let stand_in = |id: &BrokerId| match self.directories.get(id) {
            Some(directory) if subject.has_failed_directory(*id) => *directory,
            _ if touched.contains(id) => *id,
            _ => spares.next().expect("there is a spare for each replica"),
        };
        let stand_ins: Brokers = replicas.iter().map(stand_in).collect();
        let simulated = |list: &[BrokerId]| -> Brokers {
            let listed = replicas.iter().zip(&stand_ins).filter(|(id, _)| list.contains(id));
            listed.map(|(_, stand_in)| *stand_in).collect()
        };
        let state = subject.state;
        let is_seen = subject.is_eligibility_seen || state.leader.is_some();
        let (isr, elr, last_known_elr): (&[_], &[_], &[_]) = match is_seen {
            true => (&state.isr, &state.elr, &state.last_known_elr),
            false => (&subject.eligible, &[], &[]),
        };
        Shape {
            start: PartitionStart {
                leader: simulated(state.leader.as_slice()).first().copied(),
                isr: simulated(isr).to_vec(),
                elr: simulated(elr).to_vec(),
                last_known_elr: simulated(last_known_elr).to_vec(),
                adding: simulated(&state.adding).to_vec(),
                removing: simulated(&state.removing).to_vec(),
            },
            min_isr: subject.entry.min_isr().clamp(1, replicas.len().max(1)),
            is_unclean: subject.entry.unclean() == UncleanElection::Allowed,
            best: match &subject.need {
                Need::Leader(best) => simulated(best),
                Need::Nothing | Need::Logs(_) | Need::Processes(_) => Brokers::new(),
            },
            unfit: simulated(&subject.unfit.keys().copied().collect::<Brokers>()),
            is_endless: subject.is_endless,
            replicas: stand_ins,
        }
    }

    /// Returns the real broker of a simulated one.
    pub fn real(&self, id: BrokerId) -> BrokerId {
        let owner = self.directories.iter().find(|(_, directory)| **directory == id);
        owner.map_or(id, |(owner, _)| *owner)
    }

    /// Returns the simulated broker that has the failed log directory of a real one.
    pub fn failed_directory(&self, id: BrokerId) -> Option<BrokerId> {
        self.directories.get(&id).copied()
    }

    /// Returns the cluster, or `None` if the simulator refuses its size or its state.
    pub fn open(&self, situation: &Situation<'_>) -> Option<Cluster<'static>> {
        if self.shapes.len() > SHAPES_MAX {
            return None;
        }
        let runs = |id: &BrokerId| match self.voters.get(id) {
            Some(has_vote) => *has_vote,
            None => situation.runs(*id) || self.spares.contains(id),
        };
        let shapes = || self.shapes.iter().map(|(shape, _)| shape);
        let mut brokers: BTreeSet<BrokerId> = shapes().flat_map(|shape| &shape.replicas).copied().collect();
        brokers.extend(self.directories.keys().chain(&self.spares[..1]));
        let mut scenario = self.scenario(situation, brokers);
        // A start state cannot have a stopped broker in the ISR of a leader, so these brokers end afterwards.
        let led = shapes().filter(|shape| shape.start.leader.is_some());
        let in_sync: BTreeSet<BrokerId> = led.flat_map(|shape| &shape.start.isr).copied().collect();
        let down = scenario.brokers.iter().copied().filter(|id| !runs(id));
        let (late, early): (Vec<_>, Vec<_>) = down.partition(|id| in_sync.contains(id) || self.shapes.is_empty());
        scenario.state.stopped = early;
        let mut built = build_session(&scenario).ok()?;
        built.properties.clear();
        built.step_properties.clear();
        let mut cluster = Cluster::owning_built(built, scenario, 0);
        for id in late {
            cluster.change(id, ProcessChange::Kill);
        }
        Some(cluster)
    }

    fn scenario(&self, situation: &Situation<'_>, mut brokers: BTreeSet<BrokerId>) -> Scenario {
        let is_at_stake = |(id, has_vote): (&BrokerId, &bool)| !has_vote || brokers.contains(id);
        let control = if situation.history.control.has_zookeeper {
            Control::ZooKeeper {
                ensemble: 1,
                protocol: None,
                session: None,
            }
        } else if self.voters.iter().any(is_at_stake) {
            // A dedicated controller is a combined node without replicas here, so that one way stops and starts all nodes.
            brokers.extend(self.voters.keys());
            let nodes = self.voters.keys().copied().collect();
            Control::KraftCombined { nodes }
        } else {
            Control::kraft((1..).find(|id| !brokers.contains(&BrokerId(*id))))
        };
        let mut scenario = Scenario::new("advice", control, brokers.iter().map(|id| id.0));
        situation.history.release.apply_to(&mut scenario);
        // Only a controller without eligible leader replicas keeps the last broker in the ISR, and elects it after a crash, too.
        let starts = || self.shapes.iter().map(|(shape, _)| &shape.start);
        let keeps_last = starts().any(|start| start.leader.is_none() && !start.isr.is_empty());
        let has_elr = starts().any(|start| start.isr.is_empty() || !start.elr.is_empty());
        if keeps_last && !has_elr && situation.history.rules().has_elr() {
            scenario.switches.insert("elr".to_owned(), "off".into());
        }
        scenario
            .settings
            .insert("auto.leader.rebalance.enable".to_owned(), false.into());
        scenario.state.stuck_followers = true;
        for (at, (shape, _)) in self.shapes.iter().enumerate() {
            let topic = Topic::new(&topic_name(at), [shape.replicas.iter().map(|id| id.0)]);
            let topic = topic
                .with(MIN_ISR, shape.min_isr as i64)
                .with(UNCLEAN, shape.is_unclean);
            scenario.topics.push(topic);
            let start = [(PartitionIndex(0), shape.start.clone())].into();
            scenario.state.partitions.insert(topic_name(at), start);
        }
        scenario
    }
}

/// Returns the name of the topic that has the partition of a shape.
pub(super) fn topic_name(shape: usize) -> String {
    format!("t{shape}")
}

fn in_failed_directory(subject: &Subject<'_>) -> Brokers {
    brokers_where(&subject.state.replicas, |id| subject.has_failed_directory(*id))
}
