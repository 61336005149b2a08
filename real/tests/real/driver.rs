//! Tests the driver against a stand-in for a cluster.

use std::time::Duration;

use real::confirm::plan::{Act, Step, Subject, Symptom};
use real::confirm::{Confirmation, TestCluster, drive};
use real::{Error, WaitLimit};

use crate::plans::finding;

/// The way in which the stand-in leaves the plan.
#[derive(Clone, Copy, PartialEq)]
enum Deviation {
    Never,
    Recovers,
    Differs(usize),
    MissesHeartbeats(usize),
}

/// A cluster that reaches each state of the plan at the second look.
struct StandIn {
    deviation: Deviation,
    step: usize,
    left: Vec<Act>,
    has_looked: bool,
}

impl TestCluster for StandIn {
    fn begin(&mut self, step: &Step) {
        assert!(self.left.is_empty(), "the driver has skipped acts");
        (self.step, self.left) = (step.number, step.acts.clone());
    }

    fn act(&mut self, act: &Act) -> Result<(), Error> {
        assert_eq!(*act, self.left.remove(0));
        Ok(())
    }

    fn observe(&mut self, subject: &Subject) -> String {
        self.has_looked = !self.has_looked;
        let Act::Await(awaited, state) = &self.left[0] else {
            panic!("an act is due")
        };
        assert_eq!(awaited, subject);
        let is_behind = self.has_looked || self.deviation == Deviation::Differs(self.step);
        if is_behind {
            "0:m1 e0, 1:x e0".to_owned()
        } else {
            state.clone()
        }
    }

    fn disturbance(&mut self) -> Option<String> {
        (self.deviation == Deviation::MissesHeartbeats(self.step)).then(|| "busy".to_owned())
    }

    fn examine(&mut self, symptom: Symptom) -> Result<(bool, String), Error> {
        Ok((self.deviation != Deviation::Recovers, format!("{symptom:?}")))
    }
}

fn run(deviation: Deviation, is_interrupted: fn() -> bool) -> Result<Confirmation, Error> {
    let mut stage = StandIn {
        deviation,
        step: 0,
        left: Vec::new(),
        has_looked: false,
    };
    let limit = Duration::from_millis(if matches!(deviation, Deviation::Differs(_)) {
        0
    } else {
        60_000
    });
    let mut plan = finding("missed-deposition");
    plan.steps.retain(|step| [10, 12].contains(&step.number));
    drive(&plan, &mut stage, WaitLimit { limit, is_interrupted }, &mut |_| {})
}

#[test]
fn only_the_symptom_decides_after_all_steps() {
    assert_eq!(
        run(Deviation::Never, || false),
        Ok(Confirmation::Seen("Lost".to_owned()))
    );
    assert_eq!(
        run(Deviation::Recovers, || false),
        Ok(Confirmation::NotSeen("Lost".to_owned()))
    );
}

#[test]
fn a_state_that_is_not_reached_names_the_step_and_both_states() {
    let Ok(Confirmation::NotForced(obstacle)) = run(Deviation::Differs(10), || false) else {
        panic!("it is forced")
    };
    assert_eq!(obstacle.step, 10);
    assert_eq!(
        obstacle.why,
        "the log of t-0 on broker 2 should be `empty`, and Kafka has `0:m1 e0, 1:x e0`"
    );
}

#[test]
fn a_missed_heartbeat_is_no_result_about_kafka() {
    let outcome = run(Deviation::MissesHeartbeats(12), || false);
    assert!(
        matches!(outcome, Ok(Confirmation::Disturbed(obstacle)) if (obstacle.step, obstacle.why.as_str()) == (12, "busy"))
    );
}

#[test]
fn an_interrupted_run_has_no_outcome() {
    assert_eq!(run(Deviation::Never, || true), Err(Error::new("interrupted")));
}
