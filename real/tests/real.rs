//! Tests of this crate, in one program. They need no Java.

#[path = "real/kafka.rs"]
mod kafka;
