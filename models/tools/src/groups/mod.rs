//! The settings of group members, and the evaluation of lag. The coordinator and the assignors are in [`models::coordinator::group`].
//!
//! | module | job |
//! |---|---|
//! | `settings` | the protocol and the timeouts of a member |
//! | [`lag`] | decides from committed offsets whether a consumer works, as Burrow does |
//! | [`pasted`] | parses tables of `kafka-consumer-groups --describe` |

pub mod lag;
pub mod pasted;
mod settings;

pub use settings::{Protocol, Times};
