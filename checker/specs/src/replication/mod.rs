//! Published single-partition specifications of Kafka's replication (2018 to 2020) as one model, with five variants of
//! truncation and fencing. Source: the `kafka-specification` models of the KIP authors, restated.

mod controller;
mod follower;
mod invariants;
mod leader;
mod state;

use std::fmt::{self, Display, Formatter};

use sim_search::{Findings, Steps, System};

use super::replicas::{MAX_REPLICAS, Replica, ReplicaSet, renamings};
use super::{BoundsError, Symmetry};
use crate::bounds::in_range;

pub use state::{LeaderEpoch, State};
use state::{MAX_LEADER_EPOCH, MAX_LOG_SIZE, MAX_RECORDS};

/// Truncation and fencing rules.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Variant {
    /// Followers truncate to their own high watermark: Kafka before KIP-101.
    TruncHw,
    /// Followers truncate to the offset at which the epoch of their last record ends in the leader's log.
    Kip101,
    /// Followers truncate to just after the last record that both logs share.
    Kip279,
    /// First draft of KIP-320: fencing by the epoch of the last record, and truncation as a separate step.
    Kip320First,
    /// KIP-320: leaders and followers must agree on the leader epoch.
    Kip320,
}

/// Size limits of a replication model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    replicas: usize,
    log_size: usize,
    records: usize,
    max_leader_epoch: usize,
}

/// A specification as a system to search.
#[derive(Clone)]
pub struct Replication {
    variant: Variant,
    bounds: Bounds,
    /// Permutations of the replicas; only the identity without symmetry.
    renamings: Vec<Vec<Replica>>,
}

/// One step of a specification.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    /// The controller removes a replica from the ISR. If the replica leads, it also loses the leadership.
    ControllerRemoves(Replica),
    /// The controller elects a member of the ISR.
    ControllerElects(Replica),
    /// A replica applies the request of this epoch, which makes it the leader.
    BecomesLeader(Replica, LeaderEpoch),
    /// A replica that considers itself the leader appends the next record.
    Writes(Replica),
    /// A leader removes a follower from the ISR.
    ShrinksIsr(Replica, Replica),
    /// A leader adds a follower to the ISR.
    ExpandsIsr(Replica, Replica),
    /// A leader advances its high watermark by one record.
    AdvancesHighWatermark(Replica),
    /// The first replica applies the request of this epoch, which names the second as leader.
    BecomesFollower(Replica, Replica, LeaderEpoch),
    /// The first replica truncates its log to the part that it shares with the second, its leader.
    Truncates(Replica, Replica),
    /// The first replica copies one record from the second, its leader.
    Replicates(Replica, Replica),
}

impl Variant {
    /// All variants, oldest rule first.
    pub const ALL: [Variant; 5] = [
        Variant::TruncHw,
        Variant::Kip101,
        Variant::Kip279,
        Variant::Kip320First,
        Variant::Kip320,
    ];

    /// Returns the name used on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Variant::TruncHw => "trunc-hw",
            Variant::Kip101 => "kip-101",
            Variant::Kip279 => "kip-279",
            Variant::Kip320First => "kip-320-first",
            Variant::Kip320 => "kip-320",
        }
    }
}

impl Bounds {
    /// Checks the limits. A log holds up to `log_size` records, and `records` records can be written in total. Leader
    /// epochs go from 0 to `max_leader_epoch`, so the controller makes at most `max_leader_epoch + 1` decisions.
    pub fn new(
        replicas: usize,
        log_size: usize,
        records: usize,
        max_leader_epoch: usize,
    ) -> Result<Bounds, BoundsError> {
        in_range("replicas", replicas, 1, MAX_REPLICAS)?;
        in_range("log-size", log_size, 1, MAX_LOG_SIZE)?;
        in_range("records", records, 0, MAX_RECORDS)?;
        in_range("max-leader-epoch", max_leader_epoch, 0, MAX_LEADER_EPOCH)?;
        Ok(Bounds {
            replicas,
            log_size,
            records,
            max_leader_epoch,
        })
    }

    fn all(&self) -> impl Iterator<Item = Replica> + Clone + use<> {
        Replica::first(self.replicas)
    }

    /// Returns the replicas that consider themselves the leader.
    fn leaders(&self, state: &State) -> ReplicaSet {
        let bit = |replica: Replica| u8::from(state.leads(replica)) << replica.0;
        ReplicaSet(self.all().fold(0, |set, replica| set | bit(replica)))
    }
}

impl Display for Bounds {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let Bounds {
            replicas,
            log_size,
            records,
            max_leader_epoch,
        } = self;
        write!(
            f,
            "replicas {replicas}, log size {log_size}, records {records}, leader epochs 0 to {max_leader_epoch}"
        )
    }
}

impl Replication {
    /// Creates the specification of `variant` within `bounds`. With symmetry, states that differ only in replica names
    /// count as one.
    pub fn new(variant: Variant, bounds: Bounds, symmetry: Symmetry) -> Replication {
        let fixed = match symmetry {
            Symmetry::Off => bounds.replicas,
            Symmetry::On => 0,
        };
        Replication {
            variant,
            bounds,
            renamings: renamings(bounds.replicas, fixed),
        }
    }

    #[inline(never)]
    fn least_renaming(&self, state: &State) -> State {
        let renamed = self.renamings.iter().map(|renaming| state.renamed(renaming));
        renamed.min_by_key(State::rank).unwrap_or(*state)
    }

    /// Adds the steps of the controller, and those of replicas that become leaders.
    fn elections(&self, state: &State, steps: &mut Steps<Self>) {
        if usize::from(state.decided()) <= self.bounds.max_leader_epoch {
            for replica in self.bounds.all() {
                add(
                    steps,
                    Action::ControllerRemoves(replica),
                    self.controller_removes(state, replica),
                );
            }
            for replica in state.quorum().isr.iter() {
                add(
                    steps,
                    Action::ControllerElects(replica),
                    self.controller_elects(state, replica),
                );
            }
        }
        for replica in elected(state).iter() {
            for request in state.requests() {
                add(
                    steps,
                    Action::BecomesLeader(replica, request.0),
                    self.become_leader(state, replica, request),
                );
            }
        }
    }

    fn steps_of_leaders(&self, state: &State, leaders: ReplicaSet, steps: &mut Steps<Self>) {
        for leader in leaders.iter() {
            add(steps, Action::Writes(leader), self.write(state, leader));
        }
        // Only the leader of the quorum can change the ISR.
        if let Some(leader) = state.quorum().leader.filter(|leader| state.truly_leads(*leader)) {
            let isr = state.view(leader).isr;
            for follower in isr.without(leader).iter() {
                add(
                    steps,
                    Action::ShrinksIsr(leader, follower),
                    self.shrink_isr(state, leader, follower),
                );
            }
            for follower in self.bounds.all().filter(|other| !isr.with(leader).contains(*other)) {
                add(
                    steps,
                    Action::ExpandsIsr(leader, follower),
                    self.expand_isr(state, leader, follower),
                );
            }
        }
        for leader in leaders.iter() {
            add(
                steps,
                Action::AdvancesHighWatermark(leader),
                self.advance_high_watermark(state, leader),
            );
        }
    }

    fn steps_of_followers(&self, state: &State, leaders: ReplicaSet, steps: &mut Steps<Self>) {
        let elected = elected(state);
        for follower in self.bounds.all() {
            let known = state.view(follower).leader_epoch;
            for leader in elected.without(follower).iter() {
                for request in state.requests().skip((known.0 + 1) as usize) {
                    let next = self.become_follower(state, follower, leader, request);
                    add(steps, Action::BecomesFollower(follower, leader, request.0), next);
                }
            }
        }
        let leader_of = |follower| {
            let leader = state.view(follower).leader?;
            leaders.without(follower).contains(leader).then_some((follower, leader))
        };
        if self.variant == Variant::Kip320First {
            for (follower, leader) in self.bounds.all().filter_map(leader_of) {
                add(
                    steps,
                    Action::Truncates(follower, leader),
                    self.truncate(state, follower, leader),
                );
            }
        }
        for (follower, leader) in self.bounds.all().filter_map(leader_of) {
            add(
                steps,
                Action::Replicates(follower, leader),
                self.replicate(state, follower, leader),
            );
        }
    }
}

/// Returns the replicas that a request names as the leader.
fn elected(state: &State) -> ReplicaSet {
    let leaders = state.requests().filter_map(|(_, request)| request.leader);
    leaders.fold(ReplicaSet::default(), ReplicaSet::with)
}

/// Adds a step if it is possible.
#[inline]
fn add(steps: &mut Steps<Replication>, action: Action, next: Option<State>) {
    if let Some(next) = next {
        steps.add(action, next);
    }
}

impl Display for Action {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Action::ControllerRemoves(replica) => write!(f, "controller removes {replica} from the ISR"),
            Action::ControllerElects(replica) => write!(f, "controller elects {replica}"),
            Action::BecomesLeader(replica, epoch) => write!(f, "{replica} becomes leader of epoch {}", epoch.0),
            Action::Writes(leader) => write!(f, "{leader} writes a record"),
            Action::ShrinksIsr(leader, follower) => write!(f, "{leader} drops {follower} from the ISR"),
            Action::ExpandsIsr(leader, follower) => write!(f, "{leader} takes {follower} into the ISR"),
            Action::AdvancesHighWatermark(leader) => write!(f, "{leader} advances its high watermark"),
            Action::BecomesFollower(follower, leader, epoch) => {
                write!(f, "{follower} becomes follower of {leader} in epoch {}", epoch.0)
            }
            Action::Truncates(follower, leader) => write!(f, "{follower} truncates to what it shares with {leader}"),
            Action::Replicates(follower, leader) => write!(f, "{follower} copies a record from {leader}"),
        }
    }
}

impl System for Replication {
    type State = State;
    type Action = Action;

    fn initial(&self) -> Vec<State> {
        vec![State::initial(self.bounds.replicas)]
    }

    fn successors(&self, state: &State, steps: &mut Steps<Self>) {
        // The steps come in the order of their actions, so that the search has nothing to sort.
        let leaders = self.bounds.leaders(state);
        self.elections(state, steps);
        self.steps_of_leaders(state, leaders, steps);
        self.steps_of_followers(state, leaders, steps);
    }

    fn properties(&self) -> Vec<&'static str> {
        vec![
            "WeakIsr",
            "StrongIsr",
            "TypeOk",
            "LeaderInIsr",
            "LeaderInIsrOrNone",
            "IsrNonEmpty",
        ]
    }

    fn judge(&self, state: &State, found: &mut Findings) {
        let mut claim = |holds: bool, name| {
            if !holds {
                found.violated(name);
            }
        };
        claim(self.bounds.weak_isr(state), "WeakIsr");
        claim(self.bounds.strong_isr(state), "StrongIsr");
        claim(self.bounds.type_ok(state), "TypeOk");
        claim(self.bounds.leader_in_isr(state), "LeaderInIsr");
        claim(self.bounds.leader_in_isr_or_none(state), "LeaderInIsrOrNone");
        claim(self.bounds.isr_non_empty(state), "IsrNonEmpty");
    }

    #[inline]
    fn representative(&self, mut state: State) -> State {
        if self.renamings.len() > 1 {
            state = self.least_renaming(&state);
        }
        state
    }

    #[inline]
    fn fingerprint(&self, state: &State) -> u64 {
        state.hashed()
    }

    #[inline]
    fn kind(&self, action: &Action) -> &'static str {
        match action {
            Action::ControllerRemoves(_) => "controller removes",
            Action::ControllerElects(_) => "controller elects",
            Action::BecomesLeader(..) => "becomes leader",
            Action::Writes(_) => "writes",
            Action::ShrinksIsr(..) => "shrinks the ISR",
            Action::ExpandsIsr(..) => "expands the ISR",
            Action::AdvancesHighWatermark(_) => "advances the high watermark",
            Action::BecomesFollower(..) => "becomes follower",
            Action::Truncates(..) => "truncates",
            Action::Replicates(..) => "replicates",
        }
    }
}
