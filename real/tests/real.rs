//! Tests of this crate, in one program. They need no Java.

#[path = "real/brokers.rs"]
mod brokers;
#[path = "real/classes.rs"]
mod classes;
#[path = "real/driver.rs"]
mod driver;
#[path = "real/kafka.rs"]
mod kafka;
#[path = "real/plane.rs"]
mod plane;
#[path = "real/plans.rs"]
mod plans;
#[path = "real/recordings.rs"]
mod recordings;
#[path = "real/relay.rs"]
mod relay;
