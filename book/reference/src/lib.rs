//! Generates the reference pages of the manual from the comments and types of the sources.
//!
//! Each generator returns the text below the marker line of its page, or says what the sources lack.
//! `cargo test -p sim-reference` fails if a page is out of date, and rewrites it with `UPDATE_EXPECT=1`.

pub mod differences;
pub mod interfaces;
pub mod json;
mod markdown;
pub mod scenario;
pub mod sources;
mod types;
