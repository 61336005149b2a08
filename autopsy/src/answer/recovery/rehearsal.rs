//! Plays the steps of the advice on the simulated cluster, and finds the harm that a step does.

use models::metadata::PartitionState;
use models::terms::ids::{BrokerId, Brokers};
use sim_cluster::state::{controlled, has_controller};
use sim_cluster::{Cluster, ProcessChange};
use sim_tools::command::Command;
use sim_tools::command::disks::{DiskCommand, ReplicaChange};
use sim_tools::command::process::ProcessCommand;
use sim_tools::ids::TopicPartition;

use super::situation::Situation;
use super::stage::{Stage, topic_name};
use crate::answer::commands::{Call, Target};
use crate::history::Stop;

/// Maximum number of simulated clusters. Each start of a broker that may or may not have stopped cleanly doubles them.
const VARIANTS_MAX: usize = 8;

/// A step that changes the cluster. Partitions are indexes of shapes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// Starts real nodes together. One with a failed log directory is restarted with that directory.
    Start(Brokers),
    Stop(BrokerId),
    /// Gives partitions these simulated replicas.
    Reassign(Vec<(usize, Brokers)>),
    Elect(Vec<usize>),
    Cancel(Vec<usize>),
}

/// The reason why a step is no advice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Harm {
    EndsQuorum,
    /// The files do not show which brokers are voters that the quorum needs.
    MayEndQuorum,
    TakesOffline(usize),
    RefusesWrites(usize),
    /// This simulated broker leads the partition, although another replica has more of its records.
    Elects(usize, BrokerId),
    /// A tool refuses the command, or the step does not reach its aim.
    Fails,
}

/// The simulated cluster after the steps so far, once for each way in which its brokers may have stopped.
#[derive(Clone)]
pub(super) struct Rehearsal<'r> {
    situation: &'r Situation<'r>,
    stage: &'r Stage,
    variants: Vec<Variant>,
}

#[derive(Clone)]
struct Variant {
    cluster: Cluster<'static>,
    /// For each shape, the replicas that must not lead. One that has caught up with a leader leaves this list.
    unfit: Vec<Brokers>,
}

impl<'r> Rehearsal<'r> {
    /// Returns `None` if the simulated cluster does not stay in the state of the real one.
    pub fn begin(situation: &'r Situation<'r>, stage: &'r Stage) -> Option<Self> {
        let mut variant = Variant {
            cluster: stage.open(situation)?,
            unfit: stage.shapes.iter().map(|(shape, _)| shape.unfit.clone()).collect(),
        };
        variant.cluster.settle();
        let is_as_real = |at: usize| variant.leader(at).is_some() == stage.shapes[at].0.best.is_empty();
        let has_quorum = variant.has_quorum();
        let is_as_real =
            has_quorum == situation.has_quorum() && (!has_quorum || (0..stage.shapes.len()).all(is_as_real));
        is_as_real.then(|| Self {
            situation,
            stage,
            variants: vec![variant],
        })
    }

    pub fn has_quorum(&self) -> bool {
        self.variants.iter().all(Variant::has_quorum)
    }

    /// Whether a simulated broker runs. The steps are the same in all variants.
    pub fn runs(&self, id: BrokerId) -> bool {
        self.variants[0].cluster.runs(id)
    }

    pub fn leaders(&self, shape: usize) -> impl Iterator<Item = Option<BrokerId>> {
        self.variants.iter().map(move |variant| variant.leader(shape))
    }

    pub fn is_led(&self, shape: usize) -> bool {
        self.leaders(shape).all(|leader| leader.is_some())
    }

    pub fn accepts_writes(&self, shape: usize) -> bool {
        self.variants
            .iter()
            .all(|variant| variant.accepts_writes(self.stage, shape))
    }

    pub fn states(&self, shape: usize) -> impl Iterator<Item = &PartitionState> {
        self.variants.iter().map(move |variant| variant.state(shape))
    }

    /// Returns the cluster after a step, or the first harm in any variant.
    pub fn after(&self, action: &Action) -> Result<Self, Harm> {
        let mut next = self.clone();
        match action {
            Action::Start(nodes) => {
                for id in nodes.iter().filter(|id| self.runs(**id)) {
                    next = next.after(&Action::Stop(*id))?;
                }
                nodes.iter().for_each(|id| next.start(*id));
            }
            Action::Stop(id) => next.change(*id, ProcessChange::Stop),
            Action::Reassign(shapes) => next.call(&Call::reassign(&targets(shapes.iter().cloned())))?,
            Action::Elect(shapes) => next.call(&Call::elect(&self.as_assigned(shapes)))?,
            Action::Cancel(shapes) => next.call(&Call::cancel(&self.as_assigned(shapes)))?,
        }
        // A start makes copies of all variants, and appends them in the same order.
        for (variant, before) in next.variants.iter_mut().zip(self.variants.iter().cycle()) {
            variant.cluster.settle();
            variant.compare_with(before, self.stage)?;
        }
        let lacks_voters = self.situation.quorum.is_some_and(|quorum| !quorum.shows_each_voter());
        match action {
            Action::Stop(_) if lacks_voters => Err(Harm::MayEndQuorum),
            Action::Stop(_) | Action::Start(_) | Action::Reassign(_) | Action::Elect(_) | Action::Cancel(_) => Ok(next),
        }
    }

    fn as_assigned(&self, shapes: &[usize]) -> Vec<Target> {
        targets(shapes.iter().map(|at| (*at, self.stage.shapes[*at].0.replicas.clone())))
    }

    fn change(&mut self, id: BrokerId, change: ProcessChange) {
        for variant in &mut self.variants {
            variant.cluster.change(id, change);
        }
    }

    fn call(&mut self, call: &Call) -> Result<(), Harm> {
        for variant in &mut self.variants {
            let output = variant.cluster.submit(&call.submitted()).ok().flatten();
            if output.is_none_or(|output| output.exit_code != 0) {
                return Err(Harm::Fails);
            }
        }
        Ok(())
    }

    /// Starts a real node with a clean shutdown marker, without one, or in a variant for each.
    fn start(&mut self, id: BrokerId) {
        let (history, directory) = (self.situation.history, self.stage.failed_directory(id));
        let stop = history.current_stop(id);
        let mut shapes = self.stage.shapes.iter().map(|(shape, _)| shape);
        let is_unfit = shapes.any(|shape| shape.unfit.contains(&id));
        let (may_have_marker, may_lack_marker) = match stop {
            // A failed directory gets no marker.
            _ if directory.is_some() || history.has_new_disk(id) => (false, true),
            _ if self.situation.runs(id) || self.situation.is_cut_off(id) => (true, false),
            // An old copy of a disk has the marker of another shutdown.
            Some(Stop::Clean) => (true, is_unfit),
            Some(Stop::Crash) => (false, true),
            Some(Stop::Stall | Stop::Unknown) | None => (true, true),
        };
        let is_eligible =
            |state: &PartitionState| state.elr.contains(&id) || state.leader.is_none() && state.isr.contains(&id);
        let matters = (0..self.stage.shapes.len()).any(|at| self.states(at).any(is_eligible));
        let mut first_unclean = if may_have_marker { self.variants.len() } else { 0 };
        if may_have_marker && may_lack_marker && matters {
            match 2 * self.variants.len() <= VARIANTS_MAX {
                true => self.variants.extend_from_within(..),
                false => first_unclean /= 2,
            }
        }
        for process in [id].into_iter().chain(directory) {
            for variant in &mut self.variants[first_unclean..] {
                variant.remove_marker(self.stage, process);
            }
            self.change(process, ProcessChange::Start);
        }
    }
}

fn targets(shapes: impl Iterator<Item = (usize, Brokers)>) -> Vec<Target> {
    let target = |(at, replicas)| Target {
        topic: topic_name(at),
        index: 0,
        replicas,
    };
    shapes.map(target).collect()
}

impl Variant {
    fn has_quorum(&self) -> bool {
        has_controller(self.cluster.world())
    }

    fn state(&self, shape: usize) -> &PartitionState {
        let partition = models::terms::ids::Partition(shape as u16);
        let state = controlled(self.cluster.world()).partition(partition);
        state.expect("each shape has one partition, and no step deletes it")
    }

    /// Returns the leader, if it runs.
    fn leader(&self, shape: usize) -> Option<BrokerId> {
        self.state(shape).leader.filter(|id| self.cluster.runs(*id))
    }

    fn accepts_writes(&self, stage: &Stage, shape: usize) -> bool {
        let in_sync = self.state(shape).isr.iter().filter(|id| self.cluster.runs(**id));
        self.leader(shape).is_some() && in_sync.count() >= stage.shapes[shape].0.min_isr
    }

    /// An empty disk is played like a crash. Whether its broker reports the new directory before its election is a race.
    fn remove_marker(&mut self, stage: &Stage, id: BrokerId) {
        let Some(at) = stage.shapes.iter().position(|(shape, _)| shape.replicas.contains(&id)) else {
            return;
        };
        let command = DiskCommand::Replica(id, TopicPartition::new(topic_name(at), 0), ReplicaChange::RemoveMarker);
        // A broker that was killed has no marker to remove.
        let _ = self.cluster.execute(&Command::Process(ProcessCommand::Files(command)));
    }

    /// Returns the harm since an earlier moment, and takes note of the replicas that have caught up.
    fn compare_with(&mut self, before: &Self, stage: &Stage) -> Result<(), Harm> {
        if !self.has_quorum() {
            return if before.has_quorum() {
                Err(Harm::EndsQuorum)
            } else {
                Err(Harm::Fails)
            };
        }
        let shapes = 0..stage.shapes.len();
        for at in shapes.clone() {
            match self.leader(at) {
                Some(leader) if self.unfit[at].contains(&leader) && before.leader(at) != Some(leader) => {
                    return Err(Harm::Elects(at, leader));
                }
                Some(_) => {
                    let isr = self.state(at).isr.clone();
                    self.unfit[at].retain(|id| !isr.contains(id));
                }
                None if before.leader(at).is_some() => return Err(Harm::TakesOffline(at)),
                None => {}
            }
        }
        let mut refusing = shapes.filter(|at| before.accepts_writes(stage, *at) && !self.accepts_writes(stage, *at));
        refusing.next().map_or(Ok(()), |at| Err(Harm::RefusesWrites(at)))
    }
}
