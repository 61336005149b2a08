//! Compares a change of a partition with the decisions of the model's controller in the same state.
//!
//! A record does not name its reason. The judge tries each input that the controller may have had, and runs
//! [`models::decisions`] on it.

use models::decisions::isr::Candidate;
use models::decisions::partition_change::{PartitionChangeBuilder, default_election, without};
use models::decisions::reassignment::difference;
use models::metadata::{Assignment, PartitionState, Registration};
use models::rules::defects::{Defect, EMPTIED_ELR, KAFKA_15665, KAFKA_19522, KIP_841, KIP_966_CLEAR, MOVED_ELR};
use models::rules::{Features, Reads, Rules, RulesInForce};
use models::terms::ids::{BrokerId, Brokers};
use models::terms::{Choice, Election, UncleanElection};

/// The defects that show in a single decision of the controller.
const OF_DECISIONS: [&Defect; 6] = [
    &MOVED_ELR,
    &EMPTIED_ELR,
    &KAFKA_19522,
    &KAFKA_15665,
    &KIP_841,
    &KIP_966_CLEAR,
];

/// An input of the controller that can change a partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Input {
    /// The broker is fenced, shuts down, or loses the directory of the replica.
    Leave(BrokerId),
    /// The broker registers after an unclean shutdown.
    Recover(BrokerId),
    /// The leader proposes this ISR.
    Propose(Brokers),
    /// The controller looks for a leader, because a broker is unfenced or time has passed.
    Check,
    Preferred,
    /// An operator orders an unclean election.
    Force,
    Reassign(Brokers),
    Cancel,
    /// A broker reports the directory of its replica.
    Report,
}

/// The state in which the controller decides about a partition.
#[derive(Clone, Copy)]
pub(crate) struct DecisionContext<'c> {
    pub state: &'c PartitionState,
    pub rules: &'c RulesInForce,
    pub min_isr: usize,
    pub unclean: UncleanElection,
    /// Whether a broker can become the leader.
    pub acceptable: &'c dyn Fn(BrokerId) -> bool,
    pub registration: &'c dyn Fn(BrokerId) -> Option<Registration>,
}

/// The result of judging a change.
#[derive(Clone, Debug)]
pub(crate) struct DecisionCheck {
    pub input: Input,
    pub choice: Choice,
    /// The known defect without which the controller would have decided otherwise, and that other state.
    pub defect: Option<(&'static str, Option<PartitionState>)>,
}

impl DecisionContext<'_> {
    /// Returns the state after an input and how its leader was chosen, or `None` if the controller refuses the input.
    pub(crate) fn decide(&self, input: &Input) -> Option<(PartitionState, Choice)> {
        let (state, reads) = (self.state, Reads::default());
        let rules = Rules::new(&self.rules.features, &reads);
        let unclean = if rules.unclean_setting().is_on() {
            self.unclean
        } else {
            UncleanElection::Refused
        };
        let gone = match input {
            Input::Leave(id) | Input::Recover(id) => Some(*id),
            Input::Propose(_) | Input::Check | Input::Preferred | Input::Force => None,
            Input::Reassign(_) | Input::Cancel | Input::Report => None,
        };
        let acceptable = |id: BrokerId| Some(id) != gone && (self.acceptable)(id);
        let mut builder = PartitionChangeBuilder {
            state,
            features: rules,
            acceptable: &acceptable,
            target_isr: gone.map_or_else(|| state.isr.clone(), |id| without(&state.isr, id)),
            assignment: Assignment::of(state),
            unclean_shutdown: &[],
            election: default_election(unclean),
            min_isr: self.min_isr,
            recovery: None,
        };
        let mut forced = Choice::Clean;
        match input {
            Input::Leave(_) | Input::Check => {}
            Input::Recover(id) => builder.unclean_shutdown = std::slice::from_ref(id),
            Input::Propose(isr) => builder.target_isr = self.accepts(isr, rules).then(|| isr.clone())?,
            Input::Preferred => builder.election = Election::Preferred,
            Input::Force => builder.election = state.leader.is_none().then_some(Election::Unclean)?,
            Input::Reassign(target) => builder.assignment = builder.assignment.towards(target),
            Input::Cancel => {
                let revert = builder.assignment.reverted(&state.isr);
                let revert =
                    revert.filter(|revert| revert.choice == Choice::Clean || unclean == UncleanElection::Allowed)?;
                (builder.target_isr, forced) = (revert.isr, revert.choice);
                builder.assignment = Assignment::settled(revert.replicas);
            }
            Input::Report => {
                let mut next = state.clone();
                next.elr.retain(|_| rules.elr_kept_by_report().is_on());
                return Some((next, Choice::Clean));
            }
        }
        let (change, choice) = builder.build();
        Some((merged(&change, state), choice.max(forced)))
    }

    /// Whether the controller accepts this ISR from the leader.
    fn accepts(&self, isr: &[BrokerId], rules: Rules<'_>) -> bool {
        let may_enter = |id: &BrokerId| {
            let registration = (self.registration)(*id);
            let candidate = Candidate {
                registration: registration.as_ref(),
                broker_epoch: None,
                progress: None,
            };
            self.state.replicas.contains(id) && candidate.may_enter(rules)
        };
        self.state.leader.is_some_and(|leader| isr.contains(&leader))
            && difference(isr, &self.state.isr).iter().all(may_enter)
    }

    /// Returns the first of the inputs that leads to `next`, and the known defect that this decision has.
    pub(crate) fn judge(&self, inputs: &[Input], next: &PartitionState) -> Option<DecisionCheck> {
        let (input, choice) = self.find(inputs, next)?;
        let present = OF_DECISIONS.iter().filter(|defect| defect.is_unfixed(self.rules));
        // All known defects concern eligible leaders or reassignments.
        let is_plain = |state: &PartitionState| {
            state.elr.is_empty() && state.last_known_elr.is_empty() && !Assignment::of(state).is_moving()
        };
        let may_differ = !is_plain(self.state) || !is_plain(next) || self.state.replicas != next.replicas;
        let mut present = may_differ.then_some(present).into_iter().flatten();
        let defect = present.find_map(|defect| {
            let mended = DecisionContext {
                rules: &defect.fixed_in(self.rules),
                ..*self
            };
            let other = mended.decide(input).map(|(state, _)| state);
            (!other.as_ref().is_some_and(|other| is_same(other, next))).then_some((defect.name, other))
        });
        let input = input.clone();
        Some(DecisionCheck { input, choice, defect })
    }

    /// Returns the defect of the catalogue with which a controller would make a change that these rules do not allow.
    pub(crate) fn fitting_defect(&self, inputs: &[Input], next: &PartitionState) -> Option<&'static str> {
        OF_DECISIONS.iter().find_map(|defect| {
            let faulty = DecisionContext {
                rules: &defect.unfixed_in(self.rules),
                ..*self
            };
            faulty.find(inputs, next).map(|_| defect.name)
        })
    }

    fn find<'i>(&self, inputs: &'i [Input], next: &PartitionState) -> Option<(&'i Input, Choice)> {
        inputs.iter().find_map(|input| {
            let (state, choice) = self.decide(input)?;
            is_same(&state, next).then_some((input, choice))
        })
    }
}

/// Applies a change. The epochs of the model stay 0, because those of a real cluster can exceed their types.
pub(crate) fn merged(change: &models::metadata::PartitionChange, state: &PartitionState) -> PartitionState {
    PartitionState {
        leader_epoch: state.leader_epoch,
        partition_epoch: state.partition_epoch,
        ..change.merged(state)
    }
}

/// Returns the inputs that may have led from one state to the next, the most likely first. `is_leaving` is true for a broker
/// that is out of service, or that the same batch takes out. `is_registering` is true if the batch has its registration.
pub(crate) fn inputs(
    state: &PartitionState,
    next: &PartitionState,
    is_leaving: impl Fn(BrokerId) -> bool,
    is_registering: impl Fn(BrokerId) -> bool,
) -> Vec<Input> {
    let mut inputs = Vec::new();
    if is_same(state, next) && state.recovery == next.recovery {
        inputs.push(Input::Report);
    }
    let leaving = state.isr.iter().filter(|id| is_leaving(**id));
    inputs.extend(leaving.map(|id| Input::Leave(*id)));
    let recovering = state.isr.iter().chain(&state.elr).filter(|id| is_registering(**id));
    inputs.extend(recovering.map(|id| Input::Recover(*id)));
    // A completed reassignment removes replicas from the proposed ISR.
    let removed = state.isr.iter().filter(|id| !next.replicas.contains(id));
    inputs.extend([
        Input::Check,
        Input::Propose(next.isr.iter().chain(removed).copied().collect()),
    ]);
    if Assignment::of(state).is_moving() {
        inputs.push(Input::Cancel);
    }
    if Assignment::of(state) != Assignment::of(next) {
        // An empty list of replicas to remove keeps the old list.
        let with_old = next
            .replicas
            .iter()
            .copied()
            .chain(difference(&state.removing, &next.replicas));
        let targets = [Assignment::of(next).target(), next.replicas.clone(), with_old.collect()];
        inputs.extend(targets.map(Input::Reassign));
    }
    inputs.extend([Input::Preferred, Input::Force, Input::Report]);
    inputs
}

/// Whether two states have the same leader, replicas and sets.
pub(crate) fn is_same(one: &PartitionState, other: &PartitionState) -> bool {
    let sets = [
        (&one.isr, &other.isr),
        (&one.elr, &other.elr),
        (&one.last_known_elr, &other.last_known_elr),
        (&one.adding, &other.adding),
        (&one.removing, &other.removing),
    ];
    one.leader == other.leader
        && one.replicas == other.replicas
        && sets.iter().all(|(one, other)| is_same_set(one, other))
}

/// Returns the brokers of a list that fit, in the same order.
pub(crate) fn brokers_where(list: &[BrokerId], fits: impl Fn(&BrokerId) -> bool) -> Brokers {
    list.iter().copied().filter(fits).collect()
}

/// Whether two lists have the same members.
pub(crate) fn is_same_set(one: &[BrokerId], other: &[BrokerId]) -> bool {
    one.len() == other.len() && one.iter().all(|id| other.contains(id))
}

/// Whether a reassignment stays in progress under these rules although all its replicas are in sync.
pub(crate) fn never_completes(state: &PartitionState, features: &Features) -> bool {
    let assignment = Assignment::of(state);
    assignment.is_moving()
        && assignment
            .completed(features.reassignment_completion, &state.replicas)
            .is_none()
}
