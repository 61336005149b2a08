//! The log files of simulated brokers and controllers, in Kafka's own words.
//!
//! A [`Recorder`] follows a run and keeps its events as values. [`print()`] turns them into lines when a command asks for them.
//!
//! `docker logs` and each node's `server.log`, `controller.log` and `state-change.log` report starts, elections, ISR
//! changes, truncations and rebalances. A file is read inside its container, or by a path such as
//! `kafka-2/logs/server.log`. `docker logs` takes `--tail`, `--since`, `--until` and `--timestamps`, but `--follow`
//! stops at the present.
//!
//! Notes that end with `docker compose logs` are practice material for `sim run notes.sh | sim autopsy -`. If more than
//! 64 KB of other output come first, it needs the filter `grep '  | '`.
//!
//! Differs from Kafka: server logs keep the cluster's last 50,000 events, and their clock starts on 13 September 2020.
//! Their lines lack durations, and ZooKeeper logs only its start and expired sessions.
//!
//! | module | job |
//! |---|---|
//! | `output` | selects the lines of `docker logs` or of a file |
//! | `wording` | the lines of each event, by control plane and release |
//! | `recorder` | finds the events in the changes of each step |
//! | `event` | the events, and the bounded list that keeps them |

mod event;
mod output;
mod recorder;
mod wording;

pub use output::print;
pub use recorder::Recorder;
pub use wording::Deployment;
