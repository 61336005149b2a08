//! Continues a run at random. Most messages arrive promptly, a few connections are held back, and a few faults happen.

use std::collections::BTreeSet;

use models::terms::{BrokerId, Fault};
use sim_core::Stream;

use crate::action::{Action, Batches};
use crate::run::{Cost, Run};

/// A step takes up to some dozen locks.
const LOCKS_MAX: [u64; 3] = [6, 16, 48];
const RACE_WEIGHT: u32 = 6;
/// A timeout has the effects of a crash on the metadata, without the twenty steps of a restart.
const EXPIRY_WEIGHT: u32 = 32;

/// The deliveries that a walk holds back. That of all metadata stands for any of a broker.
pub(super) type Held = BTreeSet<Action>;

/// The choices of one run, with the odds that it has drawn for them.
pub(super) struct Walk<'w> {
    random: &'w mut Stream,
    pub(super) held: Held,
    /// The number of steps and holds that are not prompt deliveries.
    moves_left: u64,
    /// Each fault on the way to a feature is missing later, so most walks have few.
    faults_left: u64,
    /// The chance of a move while a delivery is possible, and that of holding a delivery back, in percent.
    move_percent: u64,
    hold_percent: u64,
}

#[derive(Clone, Copy)]
enum Move {
    Fault,
    Send,
    Recovery,
    /// All that was held back on one connection arrives from now on.
    Release,
    /// One message that was held back arrives.
    Leak,
    /// A periodic task, or a timer of a healthy broker.
    Background,
}

impl<'w> Walk<'w> {
    /// Begins a walk in the state of a run, which an earlier one has left with these deliveries held back.
    pub(super) fn new(random: &'w mut Stream, run: &Run<'_>, mut held: Held) -> Self {
        let keep_percent = *random.pick(&[100, 100, 70, 0]).expect("it has items");
        held.retain(|_| random.below(100) < keep_percent);
        // What makes a state rare is often in flight, and would be gone after the next few deliveries.
        let freeze_percent = *random.pick(&[0, 30, 60, 100]).expect("it has items");
        let in_flight = run.deliveries().into_iter().filter(|action| !action.is_timer());
        held.extend(in_flight.filter(|_| random.below(100) < freeze_percent));
        Self {
            held,
            moves_left: random.range(2..=12),
            faults_left: *random.pick(&[0, 1, 1, 1, 2, 2, 4]).expect("it has items"),
            move_percent: *random.pick(&[3, 10, 30]).expect("it has items"),
            hold_percent: *random.pick(&[0, 5, 15, 30]).expect("it has items"),
            random,
        }
    }

    fn chance(&mut self, percent: u64) -> bool {
        self.random.below(100) < percent
    }

    /// Returns the next step, or `None` at the end of the walk.
    pub(super) fn next(&mut self, run: &Run<'_>) -> Option<Action> {
        loop {
            let mut prompt = run.deliveries();
            prompt.retain(|action| !self.held.contains(action) && run.is_useful(action));
            let wants_move = self.moves_left > 0 && (prompt.is_empty() || self.chance(self.move_percent));
            if wants_move {
                self.moves_left -= 1;
                match self.make_move(run) {
                    Some(action) => return Some(self.vary(run, action)),
                    None => continue,
                }
            }
            let action = self.random.pick(&prompt)?.clone();
            if self.moves_left > 0 && self.chance(self.hold_percent) {
                self.held.insert(action);
            } else {
                return Some(self.vary(run, action));
            }
        }
    }

    fn make_move(&mut self, run: &Run<'_>) -> Option<Action> {
        let (waiting, others): (Vec<Action>, Vec<Action>) = run
            .deliveries()
            .into_iter()
            .partition(|action| self.held.contains(action));
        let (sends, recoveries) = (run.sends(), run.recoveries());
        let weight = |actions: &[Action], weight: u32| if actions.is_empty() { 0 } else { weight };
        let moves = [
            (Move::Fault, if self.faults_left > 0 { 12 } else { 0 }),
            (Move::Send, weight(&sends, 7)),
            (Move::Recovery, weight(&recoveries, 8)),
            (Move::Release, weight(&waiting, 5)),
            (Move::Leak, weight(&waiting, 8)),
            (Move::Background, 1),
        ];
        let (kind, _) = moves[self.random.weighted(&moves.map(|(_, weight)| weight))?];
        match kind {
            Move::Fault => self.fault(run),
            Move::Send => self.send(run, &sends),
            Move::Recovery => self.random.pick(&recoveries).cloned(),
            Move::Release => {
                let action = self.random.pick(&waiting)?.clone();
                self.held.take(&action)
            }
            Move::Leak => self.random.pick(&waiting).cloned(),
            Move::Background => self.random.pick(&[others, run.background()].concat()).cloned(),
        }
    }

    /// Only a producer changes the state of a broker, so consumers get a small share.
    fn send(&mut self, run: &Run<'_>, sends: &[Action]) -> Option<Action> {
        let writes = |send: &Action| matches!(send, Action::Send(client, _) if run.batch_of(*client).is_some());
        let weights: Vec<u32> = sends.iter().map(|send| if writes(send) { 3 } else { 1 }).collect();
        self.random.weighted(&weights).map(|at| sends[at].clone())
    }

    fn fault(&mut self, run: &Run<'_>) -> Option<Action> {
        self.faults_left -= 1;
        let weight = |fault: Fault| {
            if fault == Fault::Expiry {
                EXPIRY_WEIGHT
            } else {
                fault.weight()
            }
        };
        let kinds = Fault::ALL.iter().map(|fault| (Cost::Fault(*fault), weight(*fault)));
        let kinds = kinds
            .chain([(Cost::Race, RACE_WEIGHT)])
            .filter(|(cost, _)| run.affords(*cost));
        let mut kinds: Vec<(Cost, u32)> = kinds.collect();
        loop {
            let weights: Vec<u32> = kinds.iter().map(|(_, weight)| *weight).collect();
            let (cost, _) = kinds.remove(self.random.weighted(&weights)?);
            if let Some(action) = self.random.pick(&run.faults(cost)) {
                return Some(action.clone());
            }
        }
    }

    /// Draws the number of a step that has one.
    fn vary(&mut self, run: &Run<'_>, action: Action) -> Action {
        let cluster = run.cluster();
        let longest = |id: &BrokerId| cluster.broker(*id).records.values().map(Vec::len).max().unwrap_or(0) as u64;
        let mut damage = |longest: u64| self.random.range(longest.min(1)..=longest) as u32;
        match action {
            Action::Power(id, _) => Action::Power(id, damage(longest(&id))),
            Action::PowerAll(_) => Action::PowerAll(damage(cluster.brokers.keys().map(longest).max().unwrap_or(0))),
            Action::Stall(id, _) => {
                let most = *self.random.pick(&LOCKS_MAX).expect("it has items");
                Action::Stall(id, self.random.range(1..=most) as u32)
            }
            Action::Metadata(id, _) => {
                let broker = cluster.broker(id);
                let deltas = u64::from(cluster.batches + 1 - broker.backlog.max(broker.applied + 1));
                match self.random.range(1..=2 * deltas) {
                    count if count < deltas => Action::Metadata(id, Batches::Next(count as u32)),
                    _ => action,
                }
            }
            _ => action,
        }
    }
}
