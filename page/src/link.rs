//! The version of links, and the revision of the rules that a shared session names.
//!
//! The page adds `rulesRevision` to a session whenever it writes a link or a file. The revision is no field of
//! [`Session`](crate::Session), because it does not affect the run: each session is played under the rules of this build.

use scenarios::lab::Words;
use serde_json::Value;
use sim_formats::trace::RULES_REVISION;

use crate::session::REVISION_OF_ORDER_FLAG;
use crate::words::say;

/// The latest `v` of a link that this build can read. A link without `v` has version 1.
pub const VERSION: u64 = 1;

/// Returns a warning if the JSON of a session was made under other rules than those of this build.
pub fn other_rules(session: &Value) -> Option<Words> {
    // Sessions had no revision up to the one that brought Kafka's order of placement, which has a flag of its own.
    let implied = (session["hasKafkaOrder"] == true).then_some(REVISION_OF_ORDER_FLAG.into());
    match session["rulesRevision"].as_u64().or(implied) {
        Some(revision) if revision == u64::from(RULES_REVISION) => None,
        Some(revision) => Some(say!(
            "This session was made with revision {revision} of the simulator's rules. It is played with revision {RULES_REVISION}, \
             so the run can differ from the one that was shared.",
            "이 세션은 시뮬레이터 규칙 개정판 {revision}에서 만들어졌습니다. 지금은 개정판 {RULES_REVISION}에서 실행하므로 공유된 실행과 다를 수 있습니다."
        )),
        None => Some(say!(
            "This session was made with an earlier revision of the simulator's rules. It is played with revision {RULES_REVISION}, \
             so the run can differ from the one that was shared.",
            "이 세션은 시뮬레이터 규칙의 이전 개정판에서 만들어졌습니다. 지금은 개정판 {RULES_REVISION}에서 실행하므로 공유된 실행과 다를 수 있습니다."
        )),
    }
}
