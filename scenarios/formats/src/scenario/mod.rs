//! The scenario file: schema, loader and validation.
//!
//! ```
//! use sim_formats::scenario::load::load;
//! use sim_formats::scenario::names::Names;
//!
//! let names = Names {
//!     presets: &["kraft-3.9", "kraft-4.3"],
//!     default_release: None,
//!     properties: &["no-committed-loss"],
//!     witnesses: &[],
//!     switches: &[],
//!     samplers: &[],
//! };
//! let text = r#"(
//!     name: "one-broker-stops",
//!     control: Kraft(controllers: [101]),
//!     brokers: [1, 2, 3],
//!     topics: [(name: "t", assignment: [[1, 2, 3]], config: {"min.insync.replicas": 2})],
//!     script: [Stop(broker: 4, how: Kill)],
//! )"#;
//! let problems = load("lab.ron", text.as_bytes(), &names).expect_err("there is no broker 4");
//! assert_eq!(
//!     problems[0].to_string(),
//!     "\
//! error[scenario]: script[0] stops broker 4, but the cluster has brokers 1, 2, 3
//!  --> lab.ron:6:27
//!   |
//! 6 |     script: [Stop(broker: 4, how: Kill)],
//!   |                           ^
//!   = note: brokers are declared at lab.ron:4:14
//! "
//! );
//! ```

pub mod changes;
pub mod config_value;
mod constructors;
pub(crate) mod control_characters;
mod defaults;
pub mod event;
pub mod event_list;
pub mod explain;
pub mod extension;
mod faults;
mod gaps;
mod layout;
pub mod levels;
pub mod load;
pub mod migration;
pub mod names;
pub mod nodes;
pub mod prelude;
pub mod producer;
mod resolved;
mod revisions;
pub mod schema;
pub mod settings;
pub mod start_state;
mod steady_load;
pub mod syntax;
mod topic;
pub mod validate;
mod writes;

pub use faults::{CONSUMER_FAULTS, RACE};
pub use layout::ron_options;
