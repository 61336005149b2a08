//! Text as people write it: encodings, diagnostics with positions, and files that are always complete.
//!
//! | module | job |
//! |---|---|
//! | [`encoding`] | decodes text files |
//! | [`input`] | texts that people write, and their problems |
//! | [`secrets`] | keeps passwords out of messages and saved files |
//! | [`terminal`] | wraps text and tables to the width of a terminal |
//! | [`whole_file`] | writes the files of all commands |

pub mod encoding;
pub mod input;
pub mod renamed;
pub mod secrets;
pub mod terminal;
pub mod whole_file;

#[cfg(not(unix))]
#[cfg(test)]
#[path = "../../../scenarios/tests/needs.rs"]
pub mod needs;
