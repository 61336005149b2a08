//! The rolling restart that all plans consist of, and the state that a cluster needs before one.

use sim_core::words::truncated_list;

use super::evidence::{Evidence, Role, Selection};
use super::procedure::{OperatorStep, Procedure};

const UNDER_REPLICATED: &str = "kafka-topics.sh --bootstrap-server HOST:PORT --describe --under-replicated-partitions";
const QUORUM: &str = "kafka-metadata-quorum.sh --bootstrap-server HOST:PORT describe";

impl Selection {
    /// Returns a rolling restart. `how` completes the sentence, and `edits` has the changes of each file.
    pub(super) fn restart(&self, name: &'static str, how: &str, edits: &str) -> OperatorStep {
        let (wait, command) = match self.role {
            Role::Broker => ("this prints nothing", UNDER_REPLICATED.to_owned()),
            Role::Controller => ("no voter lags", format!("{QUORUM} --replication")),
        };
        let pace = if self.ids.len() == 1 { "" } else { ", one at a time" };
        let detail = format!("{edits} After each restart, wait until {wait}:");
        OperatorStep::new(name, format!("Restart {self} {how}{pace}."), detail.trim_start())
            .on(&self.ids)
            .run(command)
    }
}

/// Puts the repair of fenced brokers and of missing replicas before the other steps.
pub(super) fn check(evidence: &Evidence, plan: &mut Procedure) {
    if plan.steps.is_empty() {
        return;
    }
    let mut repairs = Vec::new();
    for (id, node) in evidence.members(Role::Broker).filter(|(_, node)| node.is_fenced) {
        plan.problems.push(format!("broker {id} is down or fenced"));
        repairs.push(if node.has_replicas || evidence.levels.is_none() {
            OperatorStep::new(
                "start-broker",
                format!("Start broker {id}, or move its replicas to other brokers."),
                "",
            )
            .on(&[id])
        } else {
            let action = format!("Start broker {id}. If it is gone for good and has no replicas, unregister it.");
            let detail = "Its registration stays, and the controller refuses each level that its old release lacks.";
            OperatorStep::new("start-or-unregister", action, detail)
                .on(&[id])
                .run(format!(
                    "kafka-cluster.sh unregister --bootstrap-server HOST:PORT --id {id}"
                ))
        });
    }
    if !evidence.under_replicated.is_empty() {
        plan.problems.push(format!(
            "replicas of {} are not in sync",
            truncated_list(&evidence.under_replicated, 3)
        ));
        let detail =
            "A restart would take another replica away. `sim plan restart` names the brokers that may restart now.";
        repairs
            .push(OperatorStep::new("await-isr", "Wait until all replicas are in sync.", detail).run(UNDER_REPLICATED));
    }
    plan.steps.splice(..0, repairs);
}
