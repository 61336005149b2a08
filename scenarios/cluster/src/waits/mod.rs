//! Makes an action wait for as long as Kafka would take, where the model has no timer for that.
//!
//! A handler of the model takes no time, and repeats a request as soon as there is somebody to take it. A search can delay each such
//! step for any time. A timed run delays it here, so the states and the traces of both remain the same.
//!
//! | module | waits for |
//! |---|---|
//! | `work` | the costs of work: starts, recoveries, shutdowns, elections and copies |
//! | `heartbeats` | the timeouts and backoffs of a broker's heartbeats and registrations |
//! | `controller_requests` | the timeouts of ISR changes and controlled shutdowns at a controller that hangs |
//! | `request_timeouts` | the thread of a Java producer, which notices a timeout only when it wakes |
//! | `discovery` | the time until a broker learns of a new leader of the quorum, of a commit, or of its expired session |

mod controller_requests;
mod discovery;
mod due;
mod heartbeats;
mod request_timeouts;
mod work;

use std::collections::BTreeMap;

use models::Kafka;
use models::state::slots::Slot;
use models::terms::ids::{BrokerId, Node};
use models::terms::{BatchTimer, Event, Lane, Timer};
use rustc_hash::FxHashMap;
use sim_core::{Action, Instant, Purpose, Span, Stream};

use crate::context::Core;
use controller_requests::ControllerRequests;
pub(crate) use due::Due;
use heartbeats::Heartbeats;
pub(crate) use heartbeats::is_in_vain;
use request_timeouts::RequestTimeouts;
use work::Work;

/// The waits of all processes.
#[derive(Clone)]
pub(crate) struct Waits {
    work: Work,
    heartbeats: Heartbeats,
    requests: ControllerRequests,
    timeouts: RequestTimeouts,
    /// The end of the delay that each action has got. Its next attempt at that time has no further delay.
    delayed: FxHashMap<Action<Kafka>, Instant>,
    /// The time at which each broker has last resumed after a pause.
    resumed: BTreeMap<BrokerId, Instant>,
    random: Stream,
}

impl Waits {
    pub(crate) fn new(seed: u64) -> Self {
        Self {
            work: Work::default(),
            heartbeats: Heartbeats::default(),
            requests: ControllerRequests::default(),
            timeouts: RequestTimeouts::default(),
            delayed: FxHashMap::default(),
            resumed: BTreeMap::new(),
            random: Stream::new(seed, Purpose::Timers),
        }
    }

    /// Returns the time for which an action has to wait. It is asked again then.
    #[inline]
    pub(crate) fn delay(&mut self, due: Due<'_, '_>, action: &Action<Kafka>) -> Option<Span> {
        match action {
            Action::Deliver(lane @ Slot::Queue(_, _, Lane::Fetch(_))) => self.work.copy_delay(due, *lane),
            Action::Fire(Node::Client(client), timer @ Timer::Batch(BatchTimer::Request, _)) => {
                let end = self.timeouts.noticed_at(due, *client, *timer)?;
                Some(end.saturating_since(due.timed.now()))
            }
            _ if is_traffic(action) => None,
            _ => self.delay_of_control(due, action),
        }
    }

    fn delay_of_control(&mut self, due: Due<'_, '_>, action: &Action<Kafka>) -> Option<Span> {
        let now = due.timed.now();
        let blocked_until = (self.work.end_of_start(due, action))
            .max(self.heartbeats.next_attempt(due, action))
            .max(self.requests.end_of_wait(due, action));
        if let Some(end) = blocked_until.filter(|end| *end > now) {
            return Some(end.saturating_since(now));
        }

        let end = match self.delayed.remove(action).filter(|end| *end >= now) {
            Some(end) => end,
            None => {
                now + self
                    .work
                    .cost(due, action)
                    .max(discovery::delay(due, action, &self.resumed, &mut self.random))
            }
        };
        if end == now {
            return None;
        }
        self.delayed.insert(action.clone(), end);
        Some(end.saturating_since(now))
    }

    /// Lets the requests in flight move along with a clock that has skipped idle time.
    pub(crate) fn on_time_skipped(&mut self, skipped: Span) {
        self.heartbeats.on_time_skipped(skipped);
    }

    /// Follows the last action.
    #[inline]
    pub(crate) fn on_step(&mut self, core: &Core<'_>, action: &Action<Kafka>) {
        if let Action::Environment(event) = action {
            self.on_event(core, *event);
        }
        if !is_traffic(action) {
            self.work.on_step(core);
            self.heartbeats.on_step(core, action);
        }
        self.requests.on_step(core, action, &mut self.random);
        self.timeouts.on_step(core, action);
    }

    fn on_event(&mut self, core: &Core<'_>, event: Event) {
        if let Event::Start(id) = event {
            // The queues of the new process have other messages.
            let is_for_it = |action: &Action<Kafka>| matches!(action, Action::Deliver(Slot::Queue(_, Node::Broker(to), _)) if *to == id);
            self.delayed.retain(|action, _| !is_for_it(action));
        }
        if let Event::Resume(id) = event {
            self.resumed.insert(id, core.now());
        }
        self.work.on_event(core, event);
        self.heartbeats.on_event(core, event);
        self.requests.on_event(core, event);
    }
}

/// Returns true for the actions of clients and replicas, which are most of a run and do not concern the control plane.
#[inline]
fn is_traffic(action: &Action<Kafka>) -> bool {
    matches!(
        action,
        Action::Deliver(Slot::Queue(_, _, Lane::Client | Lane::Fetch(_)))
            | Action::Fire(Node::Client(_), _)
            | Action::Command(Node::Client(_), _)
            | Action::Fire(_, Timer::FetchWait(..) | Timer::Respond(_) | Timer::Checkpoint(_))
    )
}
