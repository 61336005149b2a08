//! Plays the history of a group on the model's coordinator, and notes where a known defect of Kafka begins to act.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::hash::Hash;

use models::coordinator::RequestId;
use models::coordinator::group::{
    Config, Context, Effect, Entry, Group, Input, Membership, Phase, Request, Response, Timer,
};
use serde::Serialize;
use sim_core::{Instant, Span};

/// The topics with their numbers of partitions.
pub(super) const TOPICS: [(&str, u32); 2] = [("a", 3), ("b", 2)];

/// The kinds of the differences that follow a defect. `real/src/plane/known.txt` has their causes.
const DOWNGRADE: &str = "a timer from before a downgrade";
const REPLACED: &str = "the SyncGroup of a replaced member";
const DELAY: &str = "an initial delay that has ended early";
const LEADER: &str = "the leader after a downgrade";
const DROPPED: &str = "a refused JoinGroup to an empty consumer group";

/// An event in the history of a group.
#[derive(Clone, Debug, Serialize)]
pub enum Step {
    Request(Box<Request>),
    Wait(Span),
    /// Another broker loads the group from the log.
    Failover,
}

/// A coordinator of the model with a virtual clock. Each append is replicated at once.
#[derive(Clone)]
pub(super) struct Host<'c> {
    config: &'c Config,
    group: Group,
    log: Vec<Entry>,
    /// In the order in which they were set.
    timers: Vec<(Timer, Instant)>,
    /// The timers that only Kafka has, because of a defect.
    stale: Vec<(Timer, Instant)>,
    /// The members of a classic group that have sent the `SyncGroup` of this generation.
    synced: BTreeSet<String>,
    defect: Option<&'static str>,
    /// Whether a downgrade has chosen among several members. Kafka follows the order of a hash map.
    has_drawn_leader: bool,
    now: Instant,
    steps: usize,
    /// The step of each request without a response, by its id. Ids are used again, so that equal states compare equal.
    open: BTreeMap<u64, usize>,
    responses: Vec<(usize, Response)>,
}

impl<'c> Host<'c> {
    pub(super) fn new(config: &'c Config) -> Self {
        Self {
            config,
            group: Group::default(),
            log: Vec::new(),
            timers: Vec::new(),
            stale: Vec::new(),
            synced: BTreeSet::new(),
            defect: None,
            has_drawn_leader: false,
            now: Instant::ZERO,
            steps: 0,
            open: BTreeMap::new(),
            responses: Vec::new(),
        }
    }

    /// Returns the known reason for which Kafka's group now has another state. `contrast` names the part of a response that differs.
    pub(super) fn reason(&self, contrast: &str) -> Option<&'static str> {
        self.defect
            .or((self.has_drawn_leader && contrast == "leader").then_some(LEADER))
    }

    /// Returns the time until the next timer.
    pub(super) fn next_timeout(&self) -> Option<Span> {
        let next = self.timers.iter().chain(&self.stale).map(|(_, time)| *time).min()?;
        Some(next.saturating_since(self.now))
    }

    /// Returns all that later responses depend on.
    pub(super) fn state(&self) -> impl Hash {
        let left = |timers: &[(Timer, Instant)]| -> BTreeSet<(Timer, u64)> {
            timers
                .iter()
                .map(|(timer, time)| (timer.clone(), time.as_us() - self.now.as_us()))
                .collect()
        };
        let stored = self.log.iter().rfind(|entry| matches!(entry, Entry::Group(_)));
        (
            &self.group,
            stored,
            left(&self.timers),
            left(&self.stale),
            &self.synced,
            self.defect,
        )
    }

    /// Returns the responses that a step causes, each with the step of its request.
    pub(super) fn play(&mut self, step: &Step) -> Vec<(usize, Response)> {
        match step {
            Step::Request(request) => {
                self.watch(request);
                let id = (0..)
                    .find(|id| !self.open.contains_key(id))
                    .expect("few requests are open");
                self.open.insert(id, self.steps);
                self.handle(Input::Request(RequestId(id), (**request).clone()));
            }
            Step::Wait(span) => self.wait(self.now + *span),
            Step::Failover => {
                self.handle(Input::Resigned);
                self.timers.clear();
                self.stale.clear();
                let (group, effects) = Group::load(&self.log, &self.context());
                self.group = group;
                self.perform(effects);
            }
        }
        self.steps += 1;
        std::mem::take(&mut self.responses)
    }

    fn context(&self) -> Context<'c> {
        Context {
            config: self.config,
            // No offset expires.
            now: Instant::ZERO,
            partition_count: &partition_count,
        }
    }

    fn wait(&mut self, end: Instant) {
        let first = |timers: &[(Timer, Instant)]| {
            let due = timers.iter().enumerate().filter(|(_, (_, time))| *time <= end);
            due.map(|(at, (_, time))| (*time, at)).min()
        };
        loop {
            let next = first(&self.timers);
            if let Some((_, at)) = first(&self.stale).filter(|(time, _)| next.is_none_or(|(next, _)| *time <= next)) {
                let (timer, _) = self.stale.remove(at);
                self.defect = self.defect.or(self.defect_of(&timer));
            } else if let Some((time, at)) = next {
                self.now = time;
                let (timer, _) = self.timers.remove(at);
                let delays = |host: &Self| host.timers.iter().any(|(timer, _)| *timer == Timer::InitialDelay);
                let may_end_delay = delays(self) && matches!(timer, Timer::Session(_));
                self.handle(Input::Fired(timer));
                self.defect = self.defect.or((may_end_delay && !delays(self)).then_some(DELAY));
            } else {
                self.now = end;
                return;
            }
        }
    }

    /// Returns the defect that acts when Kafka fires a stale timer.
    fn defect_of(&self, timer: &Timer) -> Option<&'static str> {
        match (timer, &self.group.membership) {
            (Timer::Sync, _) => Some(REPLACED),
            (Timer::MemberJoin(id) | Timer::MemberSync(id), Membership::Consumer(group)) => {
                group.members.contains_key(id).then_some(DOWNGRADE)
            }
            _ => None,
        }
    }

    /// Notes the requests that Kafka handles wrongly.
    fn watch(&mut self, request: &Request) {
        match (request, &self.group.membership) {
            (Request::Sync(sync), Membership::Classic(group)) if sync.sender.generation == group.generation => {
                self.synced.insert(sync.sender.member.clone());
            }
            (Request::Join(join), Membership::Classic(group)) if join.member.is_empty() => {
                let mut members = group.members.iter().filter(|_| join.client.instance.is_some());
                if members.any(|(id, old)| old.client.instance == join.client.instance && !self.synced.contains(id)) {
                    let armed = self.timers.iter().filter(|(timer, _)| *timer == Timer::Sync);
                    self.stale.extend(armed.cloned());
                }
            }
            (Request::Join(join), Membership::Consumer(group))
                if group.members.is_empty() && !join.member.is_empty() =>
            {
                self.defect = self.defect.or(Some(DROPPED));
            }
            _ => {}
        }
    }

    fn handle(&mut self, input: Input) {
        let was_consumer = matches!(self.group.membership, Membership::Consumer(_));
        let effects = self.group.handle(input, &self.context());
        let (is_classic, phase) = (
            matches!(self.group.membership, Membership::Classic(_)),
            self.group.membership.phase(),
        );
        if was_consumer && is_classic {
            self.has_drawn_leader |= self.group.membership.members().len() > 1;
            let of_members =
                |(timer, _): &&(Timer, Instant)| matches!(timer, Timer::MemberJoin(_) | Timer::MemberSync(_));
            self.stale.extend(self.timers.iter().filter(of_members).cloned());
        }
        self.stale.retain(|(timer, _)| match timer {
            Timer::Sync => is_classic && phase == Some(Phase::Stable),
            _ if is_classic => true,
            Timer::MemberSync(_)
                if effects
                    .iter()
                    .any(|one| matches!(one, Effect::SetTimer(new, _) if new == timer)) =>
            {
                false
            }
            _ => !effects.contains(&Effect::CancelTimer(timer.clone())),
        });
        self.perform(effects);
    }

    fn perform(&mut self, effects: Vec<Effect>) {
        let mut effects = VecDeque::from(effects);
        while let Some(effect) = effects.pop_front() {
            match effect {
                Effect::Respond(id, response) => self
                    .responses
                    .push((self.open.remove(&id.0).expect("a request has one response"), response)),
                Effect::SetTimer(timer, span) => {
                    if timer == Timer::Sync {
                        self.synced.clear();
                    }
                    self.timers.retain(|(other, _)| *other != timer);
                    self.timers.push((timer, self.now + span));
                }
                Effect::CancelTimer(timer) => self.timers.retain(|(other, _)| *other != timer),
                Effect::Append(entries) => {
                    self.log.extend(entries);
                    effects.extend(self.group.handle(Input::Appended, &self.context()));
                }
            }
        }
    }
}

pub(super) fn partition_count(topic: &str) -> u32 {
    let found = TOPICS.iter().find(|(name, _)| *name == topic);
    found.map_or(0, |(_, count)| *count)
}
