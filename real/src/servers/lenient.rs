//! Takes the plan for a file of steps to its end, even if Kafka does not pass through the states of the model.
//!
//! The lines of the file decide the answer, so a condition of the plan only says how long to wait. A release with a fix thereby gets
//! the same faults as one without it.

use std::time::Duration;

use super::SESSION;
use crate::Error;
use crate::cluster::{Listener, requests};
use crate::confirm::plan::{Act, Step, Subject, state};
use crate::confirm::{LiveCluster, TestCluster};

/// The wait for an effect that needs no timeout, once it is likely that Kafka does something else.
const BRIEF: Duration = Duration::from_secs(2);
/// The wait for the end of a session, or for a lag.
const PATIENT: Duration = SESSION.saturating_mul(2);

pub(super) struct LenientDriver<'l> {
    pub live: &'l mut LiveCluster,
    /// Whether Kafka has differed from the model, which then no longer says what has happened.
    pub has_left_model: bool,
}

impl<'l> LenientDriver<'l> {
    pub(crate) fn new(live: &'l mut LiveCluster) -> Self {
        Self {
            live,
            has_left_model: false,
        }
    }

    /// Returns false if a fault or a command has failed, or the cluster has had a fault without a line.
    pub(crate) fn take_all(&mut self, steps: &[Step]) -> Result<bool, Error> {
        for step in steps {
            if !self.take(step)? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    fn take(&mut self, step: &Step) -> Result<bool, Error> {
        let mut shown = step.clone();
        if self.has_left_model {
            shown.title.insert_str(0, "in the model, ");
        }
        self.live.begin(&shown);
        for act in &step.acts {
            let result = self.perform(act);
            if (self.live.cluster.patience.is_interrupted)() {
                return Err(Error::new("interrupted"));
            }
            let obstacle = match result {
                Err(why) if is_about_order(act) => {
                    self.note(step, "differs from the model", &why.message);
                    None
                }
                other => other.err().map(|why| why.message),
            };
            if let Some(why) = self.live.disturbance().or(obstacle) {
                self.note(step, "is not forced", &why);
                return Ok(false);
            }
        }
        Ok(true)
    }

    fn note(&mut self, step: &Step, what: &str, why: &str) {
        self.has_left_model = true;
        let text = format!("# step {} {what}: {why}", step.number);
        self.live.cluster.transcript.add(text);
    }

    fn perform(&mut self, act: &Act) -> Result<(), Error> {
        match act {
            Act::Await(subject, expected) => self.wait(subject, expected)?,
            // The epoch and the offset of a fetch are those of the model.
            Act::Fetch { .. } if self.has_left_model => {
                let mut any_fetch = act.clone();
                if let Act::Fetch { at, .. } = &mut any_fetch {
                    *at = None;
                }
                return self.act_within(&any_fetch, BRIEF);
            }
            Act::Fetch { .. } | Act::Propose(..) => return self.act_within(act, PATIENT),
            Act::Produce { to, partition, .. } if self.has_left_model => {
                let view = requests::leader_and_isr(&self.live.cluster.endpoint(Listener::Broker(*to)), partition);
                if view.is_none_or(|(leader, _)| leader != to.0 as i32) {
                    return Err(Error::new(format!("broker {to} does not lead {partition}")));
                }
            }
            _ => {}
        }
        self.live.act(act)
    }

    fn act_within(&mut self, act: &Act, limit: Duration) -> Result<(), Error> {
        let usual = std::mem::replace(&mut self.live.cluster.patience.limit, limit);
        let result = self.live.act(act);
        self.live.cluster.patience.limit = usual;
        result
    }

    fn wait(&mut self, subject: &Subject, expected: &str) -> Result<(), Error> {
        let needs_timeout = matches!(subject, Subject::Broker(_) | Subject::Process(_) | Subject::View(..));
        let limit = if needs_timeout || !self.has_left_model {
            PATIENT
        } else {
            BRIEF
        };
        let is_alike = |observed: &str| state::without_epochs(observed) == state::without_epochs(expected);
        let mut observed = self.observe_until(subject, limit, &is_alike)?;
        if !self.has_left_model {
            observed = self.observe_until(subject, BRIEF / 2, &|observed| observed == expected)?;
        }
        if observed == expected || self.has_left_model && is_alike(&observed) {
            return Ok(());
        }
        Err(Error::new(format!(
            "{subject} should be `{expected}`, and Kafka has `{observed}`"
        )))
    }

    fn observe_until(
        &mut self,
        subject: &Subject,
        limit: Duration,
        ends: &dyn Fn(&str) -> bool,
    ) -> Result<String, Error> {
        let mut observed = String::new();
        let (host, patience) = (self.live.cluster.host.clone(), self.live.cluster.patience.of(limit));
        host.holds(patience, &mut || {
            observed = self.live.observe(subject);
            ends(&observed) || self.live.disturbance().is_some()
        })?;
        Ok(observed)
    }
}

/// Returns true for an act that only waits, or that delivers a message between the servers.
fn is_about_order(act: &Act) -> bool {
    matches!(
        act,
        Act::Await(..) | Act::Fetch { .. } | Act::Fetched { .. } | Act::Propose(..) | Act::Proposed(_)
    )
}
