//! Finds the steps that bring the quorum, the leaders and the replicas back, and plays each before it becomes advice.
//!
//! | module | job |
//! |---|---|
//! | `wording` | the steps and the dead ends as sentences with their commands |
//! | `blockers` | the states that are not played, and that end the advice |
//! | `disks` | warns of the records that lie outside of the logs which are compared |
//! | `plan` | chooses the next step among those that do no harm |
//! | `hazards` | warns of the starts that would elect a shorter log now |
//! | `rehearsal` | plays one step in all variants of all partitions, and finds its harm |
//! | `variant` | the states of a partition that the files leave open, and the decisions of the model's controller in them |
//! | `situation` | the processes that run, and the replicas that may lead each partition |

mod blockers;
mod disks;
mod hazards;
mod plan;
mod rehearsal;
mod situation;
mod variant;
mod wording;

use std::collections::BTreeSet;

use models::terms::ids::BrokerId;

use hazards::Hazards;
use plan::Plan;
use rehearsal::Rehearsal;
pub(super) use situation::{Need, Situation, Subject};

/// The advice that changes the cluster.
#[derive(Default)]
pub(super) struct Recovery {
    /// The warnings against starts, and the brokers that they name.
    pub warnings: Vec<String>,
    pub kept: BTreeSet<BrokerId>,
    /// The entries of the advice, in the order of their steps.
    pub advice: Vec<String>,
    /// The brokers that are started to give a partition its leader.
    pub leading_starts: Vec<BrokerId>,
    /// The brokers that a step stops or restarts.
    pub stopped: BTreeSet<BrokerId>,
    /// The partitions for which a step forces an election, or for which a dead end lists the choices.
    pub forced: BTreeSet<String>,
}

impl Recovery {
    pub fn of(situation: &Situation<'_>) -> Self {
        let is_sound = |subject: &Subject<'_>| {
            let is_moving = !subject.state.adding.is_empty() || subject.is_endless;
            subject.need == Need::Nothing && !is_moving && subject.left_behind.is_empty()
        };
        if situation.subjects.iter().all(is_sound) && situation.absent().is_empty() {
            return Self {
                warnings: disks::warnings(situation),
                ..Self::default()
            };
        }
        let beginning = Rehearsal::begin(situation);
        let blockers = blockers::steps(situation);
        let plan = if blockers.is_empty() {
            Plan::of(situation, &beginning)
        } else {
            Plan::default()
        };
        let hazards = Hazards::of(situation, beginning, plan.opening());
        Self {
            warnings: hazards.warnings().chain(disks::warnings(situation)).collect(),
            kept: hazards.brokers(),
            advice: wording::advice(situation, &plan, blockers),
            leading_starts: plan.leading_starts(situation),
            stopped: plan.stopped(situation),
            forced: plan.forced().map(|at| situation.subjects[at].entry.label()).collect(),
        }
    }
}
