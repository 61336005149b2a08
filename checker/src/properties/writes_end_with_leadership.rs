//! A leader appends no records after its broker has received a newer leader epoch.
//! Formula, assumptions and source: [`ABOUT`].

use models::config::Config;
use models::fact::Fact;
use models::state::slots::Value;
use models::terms::ids::Node;
use sim_core::Failure;

use super::About;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "writes-end-with-leadership",
    claim: "A leader appends no records after its broker has received a newer leader epoch.",
    formula: "b appends r as leader of epoch e ⇒ e = the newest leader epoch that b has received",
    assumptions: "KRaft, where one metadata image contains both the leader and the broker's own role; a leader that \
                  has not received the new epoch may continue",
    source: "KAFKA-14296; ReplicaManager.applyDelta",
    korean: "더 새로운 리더 에포크를 받은 브로커는 이전 에포크의 리더로서 레코드를 더 추가하지 않는다.",
};

/// Checks each fact.
pub(super) fn check(_config: &Config, _before: &Value, node: Node, fact: &Fact) -> Result<(), Failure> {
    let Fact::TookLate {
        partition,
        epoch,
        newest,
    } = fact
    else {
        return Ok(());
    };
    let reason = format!("{node} appended records as the leader of {epoch}, though it had received {newest}");
    Err(Failure::new(partition.to_string(), reason))
}
