//! The states of one partition that the files leave open, and what the model's controller decides in each of them.

use std::collections::BTreeSet;

use models::decisions::zk_election;
use models::metadata::{BrokerState, PartitionState};
use models::rules::{ControlPlane, RulesInForce, UncleanShutdown};
use models::terms::ids::{BrokerId, Brokers};
use models::terms::{Choice, UncleanElection};

use super::situation::{Need, Presence, Situation, Subject};
use crate::history::Broker;
use crate::judge::{DecisionContext, Input, brokers_where};

/// Maximum number of states that one step may pass through in one partition. Three replicas need a few hundred.
const STATES_MAX: usize = 100_000;

/// One possible state of a partition and of the brokers that have its replicas.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Variant {
    pub state: PartitionState,
    pub unclean: UncleanElection,
    min_isr: usize,
    /// The replicas whose brokers run and are unfenced.
    live: BTreeSet<BrokerId>,
    /// The replicas whose processes have ended, and that the controller has not fenced yet.
    unnoticed: BTreeSet<BrokerId>,
    /// The replicas whose election is known to destroy no record that another choice would keep.
    pub fit: Brokers,
    /// False if it supposes a failure of which the files have no sign. A step must do no harm in it, but need not help.
    pub is_expected: bool,
}

/// Something that reaches the controller.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Arrival {
    /// A new process registers without the marker of a clean shutdown.
    UncleanRegistration(BrokerId),
    /// The same, or a registration with the marker.
    AnyRegistration(BrokerId),
    Unfence(BrokerId),
    Fence(BrokerId),
}

/// The ends of all orders of some arrivals.
#[derive(Clone, Default)]
pub(super) struct Outcomes {
    pub variants: BTreeSet<Variant>,
    /// The replicas that get to lead although they are not fit, each with the kind of its election.
    pub elected: BTreeSet<(BrokerId, Choice)>,
    /// Whether the controller has refused a command, or there were too many states.
    pub has_failed: bool,
}

impl Variant {
    /// Returns each combination of the eligible replicas, the running brokers and the settings that the files allow.
    pub(crate) fn all(situation: &Situation<'_>, subject: &Subject<'_>) -> Vec<Self> {
        let (state, history) = (subject.state, situation.history);
        let running = brokers_where(&state.replicas, |id| {
            situation.runs(*id) && !subject.has_failed_directory(*id)
        });
        let is_unnoticed = |id: &BrokerId| {
            let is_in_sync = state.leader.is_some() && state.isr.contains(id);
            is_in_sync || !situation.has_quorum() && history.is_up(*id) == Some(true)
        };
        let settings: &[UncleanElection] = match subject.unclean {
            // The controller that has it in its file may not be the active one.
            Some(true) if !subject.entry.is_unclean_left_to_controllers() => &[UncleanElection::Allowed],
            Some(false) => &[UncleanElection::Refused],
            Some(true) | None => &[UncleanElection::Refused, UncleanElection::Allowed],
        };
        let fit = match &subject.need {
            Need::Leader(best) => best.clone(),
            Need::Logs(_) | Need::RecoveryPoints(_) | Need::Processes(_) => Brokers::new(),
            Need::Nothing => brokers_where(&state.replicas, |id| {
                let is_serving = running.contains(id) && state.isr.contains(id);
                let is_sound = is_serving && (state.leader == Some(*id) || !subject.unfit.contains_key(id));
                is_sound || subject.best.contains(id)
            }),
        };
        // The minimum decides which replicas enter the ELR.
        let minimums = if subject.entry.are_settings_seen() {
            subject.min_isr..=subject.min_isr
        } else {
            1..=state.replicas.len().max(1)
        };
        let with_minimum = |min_isr| {
            possible_states(subject, &situation.rules, min_isr)
                .into_iter()
                .map(move |state| (state, min_isr))
        };
        let states: Vec<(PartitionState, usize)> = minimums.flat_map(with_minimum).collect();
        let mut variants = Vec::new();
        for (live, is_expected) in possibly_live(situation, subject, &running) {
            let ended = state.replicas.iter().copied().filter(|id| !live.contains(id));
            let unnoticed: BTreeSet<BrokerId> = ended.filter(is_unnoticed).collect();
            for (state, min_isr) in &states {
                variants.extend(settings.iter().map(|unclean| Self {
                    state: state.clone(),
                    unclean: *unclean,
                    min_isr: *min_isr,
                    live: live.clone(),
                    unnoticed: unnoticed.clone(),
                    fit: fit.clone(),
                    is_expected,
                }));
            }
        }
        variants
    }

    /// Returns the leader, if it runs.
    pub(crate) fn leader(&self) -> Option<BrokerId> {
        self.state.leader.filter(|id| self.is_live(*id))
    }

    pub(crate) fn is_live(&self, id: BrokerId) -> bool {
        self.live.contains(&id)
    }

    pub(crate) fn in_sync_count(&self) -> usize {
        self.state.isr.iter().filter(|id| self.is_live(**id)).count()
    }

    /// Whether a leader runs, and no session is about to expire.
    pub(crate) fn is_settled(&self) -> bool {
        self.leader().is_some() && self.unnoticed.is_empty()
    }
}

/// Returns the sets of replicas that may run, each with whether it is expected.
///
/// An election takes one replica, so it is enough to have each doubtful broker run alone, and all or none of them.
fn possibly_live(
    situation: &Situation<'_>,
    subject: &Subject<'_>,
    running: &[BrokerId],
) -> BTreeSet<(BTreeSet<BrokerId>, bool)> {
    let doubtful = brokers_where(&subject.state.replicas, |id| match situation.presence.get(id) {
        Some(Presence::Presumed) => running.contains(id),
        Some(Presence::Unknown) | None => true,
        Some(Presence::Running | Presence::Down) => false,
    });
    let certain = brokers_where(running, |id| !doubtful.contains(id));
    let with = |others: &[BrokerId]| {
        let live: BTreeSet<BrokerId> = certain.iter().chain(others).copied().collect();
        let is_expected = running.iter().all(|id| live.contains(id));
        (live, is_expected)
    };
    doubtful.chunks(1).chain([&[], running, &doubtful]).map(with).collect()
}

/// Returns the state in the files. If they do not show the eligible replicas, returns a state for each that may be the last one.
fn possible_states(subject: &Subject<'_>, rules: &RulesInForce, min_isr: usize) -> Vec<PartitionState> {
    let seen = subject.state;
    let with = |isr: &[BrokerId], elr: &[BrokerId], last_known_elr: &[BrokerId]| PartitionState {
        isr: isr.into(),
        elr: elr.into(),
        last_known_elr: last_known_elr.into(),
        ..seen.clone()
    };
    let is_elr_seen = subject.entry.partition.steps.last().is_some_and(|step| step.seen.elr);
    if seen.leader.is_some() && rules.has_elr() && !is_elr_seen && seen.isr.len() < min_isr {
        let behind = brokers_where(&seen.replicas, |id| !seen.isr.contains(id));
        return behind
            .chunks(1)
            .chain([&[][..]])
            .map(|elr| with(&seen.isr, elr, &[]))
            .collect();
    }
    if subject.is_eligibility_seen || seen.leader.is_some() || subject.eligible.is_empty() {
        return vec![seen.clone()];
    }
    let mut states = Vec::new();
    for eligible in subject.eligible.chunks(1) {
        if rules.has_elr() {
            states.extend(seen.replicas.chunks(1).map(|last| with(&[], eligible, last)));
        } else {
            states.push(with(eligible, &[], &[]));
        }
    }
    states
}

/// The controller of the model.
pub(super) struct Controller<'c> {
    pub rules: &'c RulesInForce,
}

impl Controller<'_> {
    /// Plays the arrivals, and the expiry of each session whose process has ended, in every order.
    pub(crate) fn race(&self, start: &Variant, arrivals: &[Arrival], outcomes: &mut Outcomes) {
        let expiries = start.unnoticed.iter().map(|id| Arrival::Fence(*id));
        let mut open = vec![(
            start.clone(),
            expiries.chain(arrivals.iter().cloned()).collect::<BTreeSet<_>>(),
        )];
        let mut seen = BTreeSet::new();
        while let Some((variant, pending)) = open.pop() {
            if pending.is_empty() {
                // The controller also looks for leaders when any other broker is unfenced, and every five minutes.
                if let Some(mut end) = self.decide(variant, &Input::Check, outcomes) {
                    let has_new_leader = end.state.leader != start.state.leader;
                    self.catch_up(&mut end, |id| {
                        has_new_leader || arrivals.iter().any(|one| one.broker() == id)
                    });
                    outcomes.variants.insert(end);
                }
                continue;
            }
            if seen.len() > STATES_MAX {
                outcomes.has_failed = true;
                return;
            }
            for arrival in &pending {
                for (next, sequel) in self.receive(&variant, arrival, outcomes) {
                    let others = pending.iter().filter(|other| *other != arrival).cloned();
                    let successor = (next, others.chain(sequel).collect::<BTreeSet<_>>());
                    if seen.insert(successor.clone()) {
                        open.push(successor);
                    }
                }
            }
        }
    }

    /// Plays a command of the operator.
    pub(crate) fn command(&self, start: &Variant, input: &Input, outcomes: &mut Outcomes) {
        if *input == Input::Force && start.state.leader.is_some() {
            // Kafka: `ELECTION_NOT_NEEDED`.
            return self.race(start, &[], outcomes);
        }
        if let Some(mut next) = self.decide(start.clone(), input, outcomes) {
            self.catch_up(&mut next, |_| true);
            self.race(&next, &[], outcomes);
        }
    }

    /// Returns the states after an arrival, each with the next arrival from the same broker.
    fn receive(&self, before: &Variant, arrival: &Arrival, outcomes: &mut Outcomes) -> Vec<(Variant, Option<Arrival>)> {
        let (id, mut variant) = (arrival.broker(), before.clone());
        let (input, sequel) = match arrival {
            Arrival::Fence(_) => {
                variant.live.remove(&id);
                variant.unnoticed.remove(&id);
                (variant.state.isr.contains(&id).then_some(Input::Leave(id)), None)
            }
            // A new process cannot register before the session of the old one has ended.
            _ if variant.unnoticed.contains(&id) => return Vec::new(),
            _ if variant.is_live(id) => (None, None),
            Arrival::AnyRegistration(_) => {
                let ways = [Arrival::Unfence(id), Arrival::UncleanRegistration(id)];
                return ways.map(|way| (before.clone(), Some(way))).into();
            }
            Arrival::UncleanRegistration(_) => {
                let leaves_elr = self.rules.features.unclean_shutdown == UncleanShutdown::LeavesElr;
                let is_affected = leaves_elr && variant.state.elr.contains(&id);
                (is_affected.then_some(Input::Recover(id)), Some(Arrival::Unfence(id)))
            }
            Arrival::Unfence(_) => {
                variant.live.insert(id);
                (Some(Input::Check), None)
            }
        };
        let next = match input {
            Some(input) => self.decide(variant, &input, outcomes),
            None => Some(variant),
        };
        next.map(|next| (next, sequel)).into_iter().collect()
    }

    /// Returns the state after an input. If that is refused, or lets a replica lead that is not fit, notes it in `outcomes` instead.
    fn decide(&self, mut variant: Variant, input: &Input, outcomes: &mut Outcomes) -> Option<Variant> {
        let Some((state, choice)) = self.decision(&variant, input) else {
            outcomes.has_failed = true;
            return None;
        };
        variant.state = state;
        if let Some(leader) = variant.leader().filter(|leader| !variant.fit.contains(leader)) {
            outcomes.elected.insert((leader, choice));
            return None;
        }
        Some(variant)
    }

    fn decision(&self, variant: &Variant, input: &Input) -> Option<(PartitionState, Choice)> {
        if *input == Input::Check && variant.state.leader.is_some() {
            return Some((variant.state.clone(), Choice::Clean));
        }
        let acceptable = |id: BrokerId| variant.is_live(id) || variant.unnoticed.contains(&id);
        let context = DecisionContext {
            state: &variant.state,
            rules: self.rules,
            min_isr: variant.min_isr,
            unclean: variant.unclean,
            acceptable: &acceptable,
            registration: &|_| Some(Broker::new(BrokerState::Unfenced).registration()),
        };
        let (state, choice) = context.decide(input)?;
        // Both controllers change ISRs and assignments alike, but the one with ZooKeeper obeys the setting in each release.
        if self.rules.control_plane == ControlPlane::ZooKeeper && state.leader.is_none() {
            return zk_election::offline(&state, acceptable, variant.unclean).or(Some((state, choice)));
        }
        Some((state, choice))
    }

    /// Lets running followers join the ISR. One that is behind without a new start or a new leader is taken to be stuck.
    fn catch_up(&self, variant: &mut Variant, fetches_anew: impl Fn(BrokerId) -> bool) {
        if variant.leader().is_none() {
            return;
        }
        let in_sync = brokers_where(&variant.state.replicas, |id| {
            variant.state.isr.contains(id) || variant.is_live(*id) && fetches_anew(*id)
        });
        let has_joined = brokers_where(&in_sync, |id| !variant.state.isr.contains(id));
        if !has_joined.is_empty()
            && let Some((state, _)) = self.decision(variant, &Input::Propose(in_sync))
        {
            variant.state = state;
            variant.fit.extend(has_joined);
        }
        // The leader accepts writes again, which the other replicas lack.
        let state = &variant.state;
        variant.fit = brokers_where(&state.replicas, |id| {
            variant.fit.contains(id) && (state.isr.contains(id) || state.elr.contains(id))
        });
    }
}

impl Arrival {
    fn broker(&self) -> BrokerId {
        let (Self::UncleanRegistration(id) | Self::AnyRegistration(id) | Self::Unfence(id) | Self::Fence(id)) = self;
        *id
    }
}
