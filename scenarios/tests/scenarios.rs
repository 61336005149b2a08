//! All tests of scenarios, tools, traces, labs and recordings in one program, which is built and linked only once.

mod bugs;
mod cases;
mod causes;
mod clusters;
mod compare;
mod describe;
mod differences;
mod documented_fields;
mod documented_switches;
mod encoding;
mod golden;
mod group_tables;
mod growth;
mod idle_records;
mod lab_questions;
mod labs;
mod pasted;
mod player;
mod recorded;
mod recordings;
mod regressions;
mod scenario;
mod session;
mod start_state;
mod texts;
mod whence;
