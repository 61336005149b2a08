//! Plays a step of the advice in all variants of all partitions, and finds the harm that it can do.
//!
//! The controller decides about each partition by itself, so the variants of different partitions need not be combined.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use models::terms::ids::{BrokerId, Brokers};
use models::terms::{Choice, UncleanElection};

use super::situation::Situation;
use super::variant::{Arrival, Controller, Outcomes, Variant};
use crate::evidence::ProcessEvent;
use crate::history::Stop;
use crate::judge::Input;

/// A step that changes the cluster. Partitions are indexes of subjects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// Sets `unclean.leader.election.enable=false` for these partitions.
    TurnOff(Vec<usize>, Channel),
    /// Starts nodes together. One with a failed log directory is restarted with that directory.
    Start(Brokers),
    Stop(BrokerId),
    Reassign(BTreeMap<usize, Brokers>),
    Elect(Vec<usize>),
    Cancel(Vec<usize>),
}

/// The way in which a setting is changed. It depends on the processes that run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Channel {
    Broker,
    Controller,
    ZooKeeper,
    /// The configuration files of the stopped controllers.
    Files,
}

/// The reason why a step is no advice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Harm {
    /// This broker can get to lead the partition, although another replica has, or may have, more of its records.
    Elects(usize, BrokerId, Choice),
    EndsQuorum,
    /// The files do not show which brokers are voters that the quorum needs.
    MayEndQuorum,
    TakesOffline(usize),
    RefusesWrites(usize),
    /// The controller refuses the command, the step does not reach its aim, or it has too many outcomes.
    Fails(usize),
}

impl Harm {
    pub(crate) fn subject(&self) -> Option<usize> {
        match self {
            Self::Elects(at, ..) | Self::TakesOffline(at) | Self::RefusesWrites(at) | Self::Fails(at) => Some(*at),
            Self::EndsQuorum | Self::MayEndQuorum => None,
        }
    }
}

/// The outcomes of the arrivals that were played, by the variants before them. Many partitions of a large cluster are alike.
type Races = BTreeMap<(Rc<[Variant]>, Vec<Arrival>), Outcomes>;

/// The cluster after the steps so far.
#[derive(Clone)]
pub(super) struct Rehearsal<'r> {
    situation: &'r Situation<'r>,
    pub has_quorum: bool,
    running: BTreeSet<BrokerId>,
    /// The voters that have their votes.
    voting: BTreeSet<BrokerId>,
    /// The variants of each subject.
    variants: Vec<Rc<[Variant]>>,
    races: Rc<RefCell<Races>>,
}

impl<'r> Rehearsal<'r> {
    pub(crate) fn begin(situation: &'r Situation<'r>) -> Self {
        let has_vote = |id: &BrokerId| {
            // The controller in a process can work while its broker is fenced, and an observer runs without a vote.
            let is_missing = situation.quorum.is_some_and(|quorum| quorum.missing.contains(id));
            !is_missing && (situation.has_quorum() || situation.runs(*id))
        };
        let subjects = situation.subjects.iter();
        Self {
            situation,
            races: Rc::default(),
            has_quorum: situation.has_quorum(),
            running: situation
                .presence
                .keys()
                .copied()
                .filter(|id| situation.runs(*id))
                .collect(),
            voting: situation.voters().iter().copied().filter(has_vote).collect(),
            variants: subjects
                .map(|subject| Variant::all(situation, subject).into())
                .collect(),
        }
    }

    pub(crate) fn runs(&self, id: BrokerId) -> bool {
        self.running.contains(&id)
    }

    /// Returns the number of voters that a majority lacks.
    pub(crate) fn missing_votes(&self) -> usize {
        (self.situation.voters().len() / 2 + 1).saturating_sub(self.voting.len())
    }

    fn expected(&self, at: usize) -> impl Iterator<Item = &Variant> {
        self.variants[at].iter().filter(|variant| variant.is_expected)
    }

    /// Whether a replica is on a running broker, in a log directory that works.
    pub(crate) fn is_live(&self, at: usize, id: BrokerId) -> bool {
        self.expected(at).all(|variant| variant.is_live(id))
    }

    /// Returns the brokers that lead a partition in any variant.
    pub(crate) fn leaders(&self, at: usize) -> BTreeSet<BrokerId> {
        self.expected(at).filter_map(Variant::leader).collect()
    }

    pub(crate) fn is_led(&self, at: usize) -> bool {
        self.expected(at).all(|variant| variant.leader().is_some())
    }

    pub(crate) fn in_sync_count(&self, at: usize) -> usize {
        self.expected(at).map(Variant::in_sync_count).min().unwrap_or(0)
    }

    pub(crate) fn accepts_writes(&self, at: usize) -> bool {
        self.is_led(at) && self.in_sync_count(at) >= self.situation.subjects[at].min_isr
    }

    pub(crate) fn may_elect_uncleanly(&self, at: usize) -> bool {
        self.variants[at]
            .iter()
            .any(|variant| variant.unclean == UncleanElection::Allowed)
    }

    /// Plays a step, and returns all its harms. A partition that is harmed keeps its earlier state.
    pub(crate) fn play(&mut self, action: &Action) -> Vec<Harm> {
        let command = |rehearsal: &mut Self, at: usize, input: Input| {
            let mut outcomes = Outcomes::default();
            for variant in rehearsal.variants[at].iter() {
                rehearsal.controller().command(variant, &input, &mut outcomes);
            }
            let lacks_leader = |variant: &Variant| variant.is_expected && variant.leader().is_none();
            outcomes.has_failed |= input == Input::Force && outcomes.variants.iter().any(lacks_leader);
            rehearsal.adopt(at, outcomes)
        };
        match action {
            Action::TurnOff(subjects, _) => {
                subjects.iter().for_each(|at| self.turn_off(*at));
                Vec::new()
            }
            Action::Start(nodes) => self.start(nodes),
            Action::Stop(id) => self.stop(*id),
            Action::Reassign(orders) => orders
                .iter()
                .flat_map(|(at, replicas)| command(self, *at, Input::Reassign(replicas.clone())))
                .collect(),
            Action::Elect(subjects) => subjects
                .iter()
                .flat_map(|at| command(self, *at, Input::Force))
                .collect(),
            Action::Cancel(subjects) => subjects
                .iter()
                .flat_map(|at| command(self, *at, Input::Cancel))
                .collect(),
        }
    }

    pub(crate) fn turn_off(&mut self, at: usize) {
        let mut variants = self.variants[at].to_vec();
        for variant in &mut variants {
            variant.unclean = UncleanElection::Refused;
        }
        variants.dedup();
        self.variants[at] = variants.into();
    }

    /// Gives stopped replicas a copy of the best log.
    pub(crate) fn replace_logs(&mut self, at: usize, replicas: &[BrokerId]) {
        for variant in Rc::make_mut(&mut self.variants[at]) {
            variant.fit.extend(replicas.iter().copied());
        }
    }

    /// Returns what the start of these nodes can do to one partition, once the quorum works.
    pub(crate) fn outcomes_of_start(&self, at: usize, nodes: &[BrokerId]) -> Outcomes {
        let replicas = &self.situation.subjects[at].state.replicas;
        let started = nodes.iter().filter(|id| replicas.contains(id));
        self.race(at, &started.map(|id| self.registration(at, *id)).collect::<Vec<_>>())
    }

    fn start(&mut self, nodes: &[BrokerId]) -> Vec<Harm> {
        let situation = self.situation;
        let mut harms = Vec::new();
        for id in nodes {
            if self.runs(*id) {
                harms.extend(self.stop(*id));
            }
            self.running.insert(*id);
            // With a new directory id, a voter of a dynamic quorum is only an observer.
            if situation.voters().contains(id) && !situation.history.has_lost_metadata(*id) {
                self.voting.insert(*id);
            }
        }
        // A further voter makes the active controller decide nothing.
        if self.has_quorum && !nodes.iter().any(|id| situation.brokers.contains(id)) {
            return harms;
        }
        self.has_quorum |= self.missing_votes() == 0;
        for (at, subject) in situation.subjects.iter().enumerate() {
            let has_replica = nodes.iter().any(|id| subject.state.replicas.contains(id));
            if has_replica || !self.variants[at].iter().all(Variant::is_settled) {
                harms.extend(self.adopt(at, self.outcomes_of_start(at, nodes)));
            }
        }
        harms
    }

    fn stop(&mut self, id: BrokerId) -> Vec<Harm> {
        let situation = self.situation;
        let mut harms = Vec::new();
        self.running.remove(&id);
        if self.voting.remove(&id) && self.missing_votes() > 0 {
            harms.push(Harm::EndsQuorum);
        }
        for (at, subject) in situation.subjects.iter().enumerate() {
            if subject.state.replicas.contains(&id) {
                harms.extend(self.adopt(at, self.race(at, &[Arrival::Fence(id)])));
            }
        }
        if situation.quorum.is_some_and(|quorum| !quorum.shows_each_voter()) {
            harms.push(Harm::MayEndQuorum);
        }
        harms
    }

    fn controller(&self) -> Controller<'r> {
        Controller {
            rules: &self.situation.rules,
        }
    }

    fn race(&self, at: usize, arrivals: &[Arrival]) -> Outcomes {
        let key = (Rc::clone(&self.variants[at]), arrivals.to_vec());
        if let Some(known) = self.races.borrow().get(&key) {
            return known.clone();
        }
        let mut outcomes = Outcomes::default();
        for variant in self.variants[at].iter() {
            self.controller().race(variant, arrivals, &mut outcomes);
        }
        self.races.borrow_mut().insert(key, outcomes.clone());
        outcomes
    }

    /// Makes the outcomes the new variants of a partition, unless one of them is a harm.
    fn adopt(&mut self, at: usize, outcomes: Outcomes) -> Vec<Harm> {
        if !outcomes.elected.is_empty() {
            let by_broker: BTreeMap<BrokerId, Choice> = outcomes.elected.into_iter().rev().collect();
            return by_broker
                .into_iter()
                .map(|(id, choice)| Harm::Elects(at, id, choice))
                .collect();
        }
        if outcomes.has_failed {
            return vec![Harm::Fails(at)];
        }
        let (was_led, was_accepting) = (self.is_led(at), self.accepts_writes(at));
        let before = std::mem::replace(&mut self.variants[at], outcomes.variants.into_iter().collect());
        let harm = if was_led && !self.is_led(at) {
            Harm::TakesOffline(at)
        } else if was_accepting && !self.accepts_writes(at) {
            Harm::RefusesWrites(at)
        } else {
            return Vec::new();
        };
        self.variants[at] = before;
        vec![harm]
    }

    /// Returns how a broker comes back: with the marker of a clean shutdown, without it, or in either way.
    fn registration(&self, at: usize, id: BrokerId) -> Arrival {
        let (situation, history) = (self.situation, self.situation.history);
        let stored = situation.subjects[at].entry.partition.stored_log(id);
        let has_marker = stored.is_some_and(|log| log.has_marker);
        let mut life = history.life(id).iter().map(|(_, event)| *event);
        // The controller sees only the beginning of a shutdown, and a kill can still end it.
        let has_finished =
            has_marker || life.rfind(|event| *event != ProcessEvent::Expired) == Some(ProcessEvent::Stopped);
        match history.current_stop(id) {
            _ if history.has_new_disk(id) => Arrival::UncleanRegistration(id),
            _ if situation.is_cut_off(id) => Arrival::Unfence(id),
            // An old copy of a disk has the marker of another shutdown, and a failed directory gets none.
            Some(Stop::Clean) if has_finished && !situation.damaged.contains(&id) => Arrival::Unfence(id),
            Some(Stop::Crash) if !has_finished => Arrival::UncleanRegistration(id),
            Some(Stop::Clean | Stop::Crash | Stop::Stall | Stop::Unknown) | None => Arrival::AnyRegistration(id),
        }
    }
}
