//! Continues a run at random. Most messages arrive promptly, a few connections are held back, and a few faults happen.

use std::collections::BTreeSet;

use models::message::Command;
use models::terms::ids::{BrokerId, Node};
use sim_core::Stream;

use super::odds;
use crate::action::{Action, Api, Batches, ControllerTask, Link, Timer};
use crate::run::Run;

/// A step takes up to some dozen locks.
const LOCKS_MAX: [u64; 3] = [6, 16, 48];
/// The share of the walks that postpone the end of their feature, and otherwise go on as the earlier run would.
const POSTPONING_PERCENT: u64 = 65;
/// The share of the other walks in which a leader gets no metadata until the end.
const SLOW_METADATA_PERCENT: u64 = 30;
/// The share of the reassignments that an election of the preferred leader follows, as it does when an operator moves a leader.
const ELECTION_PERCENT: u64 = 70;
/// The chance that a broker whose metadata was postponed applies only its next batch.
const CATCH_UP_PERCENT: u64 = 75;
/// The share of the clean shutdowns after which the host loses power. Only that shows what a shutdown has not flushed.
const POWER_OFF_PERCENT: u64 = 30;

/// The deliveries that a walk holds back. That of all metadata stands for any of a broker.
pub(super) type Held = BTreeSet<Action>;

/// The choices of one run, with the odds that it has drawn for them.
pub(super) struct Walk<'w> {
    random: &'w mut Stream,
    pub(super) held: Held,
    /// The delivery that is held back until no other move is left. The walk then goes on for a while, to show its effects.
    postponed: Option<Action>,
    /// The steps that follow the last one, as far as they are possible. The last of them comes first.
    sequel: Vec<Action>,
    /// The number of steps that are not prompt deliveries.
    moves_left: u64,
    /// Each fault on the way to a feature is missing later, so most walks have few.
    faults_left: u64,
    /// The chance of a move while a delivery is possible, and that of holding a delivery back, in percent.
    move_percent: u64,
    hold_percent: u64,
    /// Whether a broker that has ended starts again without a move.
    restarts: bool,
    is_long: bool,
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
    /// Time passes, so half of all periodic tasks run.
    Tasks,
}

impl<'w> Walk<'w> {
    /// Begins a walk in the state of a run, which an earlier one has left with these deliveries held back. `ending` is the delivery
    /// that would end the feature for which this state was chosen.
    pub(super) fn new(random: &'w mut Stream, run: &Run<'_>, held: Held, ending: Option<Action>) -> Self {
        let mut walk = Self {
            held,
            postponed: ending.filter(|_| random.below(100) < POSTPONING_PERCENT),
            sequel: Vec::new(),
            moves_left: random.range(2..=10),
            faults_left: *random.pick(&[0, 1, 1, 1, 2, 2, 4]).expect("it has items"),
            move_percent: *random.pick(&[3, 10, 30]).expect("it has items"),
            hold_percent: *random.pick(&[0, 5, 15, 30]).expect("it has items"),
            restarts: random.below(2) == 0,
            is_long: false,
            random,
        };
        match walk.postponed.clone() {
            Some(ending) => {
                walk.hold_anew(run, &[100, 100, 50, 0], &[0, 0, 0, 30]);
                walk.restarts |= matches!(ending, Action::Start(_));
                walk.held.insert(ending);
                walk.moves_left = walk.random.range(1..=5);
            }
            // What makes a state rare is often in flight, and would be gone after the next few deliveries.
            None => walk.hold_anew(run, &[100, 100, 70, 0], &[0, 0, 30, 60, 100]),
        }
        if walk.postponed.is_none() && walk.chance(SLOW_METADATA_PERCENT) {
            let leader = run.cluster().leaders().next();
            walk.postponed = leader.map(|(id, ..)| Action::Metadata(id, Batches::All));
            walk.held.extend(walk.postponed.clone());
        }
        walk
    }

    /// Begins a walk with many faults and commands, between which the cluster mostly comes to rest.
    pub(super) fn long(random: &'w mut Stream) -> Self {
        Self {
            held: Held::new(),
            postponed: None,
            sequel: Vec::new(),
            moves_left: u64::from(u8::MAX),
            faults_left: u64::from(u8::MAX),
            move_percent: *random.pick(&[2, 8]).expect("it has items"),
            hold_percent: *random.pick(&[0, 0, 3]).expect("it has items"),
            restarts: random.below(3) == 0,
            is_long: true,
            random,
        }
    }

    /// Returns the next step, or `None` at the end of the walk.
    pub(super) fn next(&mut self, run: &Run<'_>) -> Option<Action> {
        self.keep_uncounted_member_behind(run);
        while let Some(sequel) = self.sequel.pop() {
            if run.allows(&sequel) {
                return Some(self.vary(run, sequel));
            }
        }
        loop {
            let prompt = self.prompt(run);
            let wants_move = prompt.is_empty() || self.chance(self.move_percent);
            if wants_move && self.moves_left > 0 {
                self.moves_left -= 1;
                match self.make_move(run) {
                    Some(action) => return Some(self.vary(run, action)),
                    None => continue,
                }
            }
            if prompt.is_empty() {
                let postponed = self.postponed.take()?;
                // In half of the cases, all else that was held back overtakes it, too.
                if self.held.len() > 1 && self.chance(50) {
                    self.held.retain(|held| *held == postponed);
                    self.postponed = Some(postponed);
                    continue;
                }
                // A broker that is behind catches up in several deltas, and handles requests between them.
                if let Action::Metadata(id, _) = postponed
                    && run.allows(&Action::Metadata(id, Batches::Next(2)))
                    && self.chance(CATCH_UP_PERCENT)
                {
                    self.postponed = Some(postponed);
                    self.sequel = Vec::from_iter(self.weighted(&run.sends(), |send| odds::of_send(run, send)));
                    self.moves_left = self.random.range(0..=1);
                    return Some(Action::Metadata(id, Batches::Next(1)));
                }
                self.held.remove(&postponed);
                self.moves_left = self.random.range(0..=3);
                continue;
            }
            let action = self.random.pick(&prompt)?.clone();
            if self.moves_left > 0 && self.chance(self.hold_percent * odds::of_hold(&action) / odds::USUAL_HOLD) {
                self.held.insert(action);
            } else if let Some(late) = self.timeout_of(run, &action) {
                return Some(late);
            } else {
                if let Action::Fire(id, Timer::Exit) = action
                    && self.chance(POWER_OFF_PERCENT)
                {
                    self.sequel.push(Action::Power(id, 0));
                }
                return Some(self.vary(run, action));
            }
        }
    }

    /// A leader that does not count a member of the controller's ISR can commit without it. The next message would end that state, so
    /// the walk goes straight for such a commit.
    fn keep_uncounted_member_behind(&mut self, run: &Run<'_>) {
        for (leader, partition, replica, leadership) in run.cluster().leaders() {
            let state = &run.cluster().partitions[&partition];
            let uncounted = state.isr.iter().find(|id| !leadership.maximal_isr.contains(id));
            let Some(&follower) = uncounted.filter(|_| state.leader_epoch == replica.leader_epoch) else {
                continue;
            };
            let fetch = Link::fetch(follower, leader);
            let held = Held::from([
                Action::Request(fetch),
                Action::Response(fetch),
                Action::Metadata(leader, Batches::All),
            ]);
            if self.held != held {
                self.held = held;
                self.postponed = None;
                self.moves_left = 0;
                self.sequel = run.sends();
                self.sequel.push(Action::lag(leader, partition, follower));
            }
            return;
        }
    }

    /// A request that changes metadata is in flight so briefly that no move hits it. So a long walk lets some time out, and arrive later.
    fn timeout_of(&mut self, run: &Run<'_>, delivery: &Action) -> Option<Action> {
        let Action::Request(link) = *delivery else { return None };
        let changes_metadata = link.to == Node::Controller && link.api != Api::BrokerHeartbeat;
        (self.is_long && changes_metadata && run.allows(&Action::Late(link)) && self.chance(15)).then(|| {
            self.held.insert(Action::LateRequest(link));
            Action::Late(link)
        })
    }

    fn chance(&mut self, percent: u64) -> bool {
        self.random.below(100) < percent
    }

    /// Keeps a share of what is held back, and adds a share of what is in flight. Each share is one of these percentages.
    fn hold_anew(&mut self, run: &Run<'_>, kept: &[u64], added: &[u64]) {
        let [kept, added] = [kept, added].map(|shares| *self.random.pick(shares).expect("it has items"));
        self.held.retain(|_| self.random.below(100) < kept);
        let in_flight = run.deliveries().into_iter().filter(|action| !action.is_timer());
        self.held.extend(in_flight.filter(|_| self.random.below(100) < added));
    }

    /// Returns the steps that happen unless the walk holds them back.
    fn prompt(&self, run: &Run<'_>) -> Vec<Action> {
        let mut prompt = run.deliveries();
        if self.restarts {
            prompt.extend(run.restarts());
        }
        prompt.retain(|action| !self.held.contains(action) && run.is_useful(action));
        prompt
    }

    fn make_move(&mut self, run: &Run<'_>) -> Option<Action> {
        let (mut waiting, others): (Vec<Action>, Vec<Action>) = run
            .deliveries()
            .into_iter()
            .partition(|action| self.held.contains(action));
        waiting.retain(|action| self.postponed.as_ref() != Some(action));
        let (sends, mut recoveries) = (run.sends(), run.recoveries());
        recoveries.extend(run.disk_replacements());
        recoveries.retain(|action| self.postponed.as_ref() != Some(action));
        let weight = |actions: &[Action], weight: u32| if actions.is_empty() { 0 } else { weight };
        let moves = [
            (Move::Fault, if self.faults_left > 0 { 16 } else { 0 }),
            (Move::Send, weight(&sends, if self.is_long { 14 } else { 8 })),
            (Move::Recovery, weight(&recoveries, if self.is_long { 30 } else { 8 })),
            (Move::Release, weight(&waiting, 5)),
            (Move::Leak, weight(&waiting, 6)),
            (Move::Background, 1),
            (Move::Tasks, if self.is_long { 5 } else { 1 }),
        ];
        let (kind, _) = moves[self.random.weighted(&moves.map(|(_, weight)| weight))?];
        match kind {
            Move::Fault => self.fault(run),
            Move::Send => self.weighted(&sends, |send| odds::of_send(run, send)),
            Move::Recovery => self.random.pick(&recoveries).cloned(),
            Move::Release => {
                let action = self.random.pick(&waiting)?.clone();
                self.held.take(&action)
            }
            Move::Leak => self.random.pick(&waiting).cloned(),
            Move::Tasks => {
                self.sequel = run.background();
                self.sequel.retain(|_| self.random.below(2) == 0);
                self.sequel.pop()
            }
            Move::Background => self.random.pick(&[others, run.background()].concat()).cloned(),
        }
    }

    fn fault(&mut self, run: &Run<'_>) -> Option<Action> {
        self.faults_left -= 1;
        let postponed = self.postponed.clone();
        let weight = |fault: &Action| odds::of_fault(run.cluster(), fault, postponed.as_ref());
        let fault = self.weighted(&run.affordable_faults(), weight)?;
        if matches!(fault, Action::Command(Command::Reassign(..))) && self.chance(ELECTION_PERCENT) {
            self.sequel.push(Action::Controller(ControllerTask::ElectPreferred));
        }
        if let Action::Kill(id) = fault
            && self.is_long
            && self.chance(30)
        {
            self.sequel.push(Action::Wipe(id));
        }
        if matches!(fault, Action::Command(Command::DeleteTopic(_))) {
            // They are for its creation.
            self.faults_left += 1;
            self.moves_left += 3;
        }
        Some(fault)
    }

    fn weighted(&mut self, actions: &[Action], weight: impl Fn(&Action) -> u32) -> Option<Action> {
        let weights: Vec<u32> = actions.iter().map(weight).collect();
        self.random.weighted(&weights).map(|at| actions[at].clone())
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
