//! Reads the texts that people write, and reports their problems.
//!
//! | module | job |
//! |---|---|
//! | [`diagnostic`], [`render`] | a problem with its place, and its form on a terminal |
//! | [`text`], [`messages`] | sentences with placeholders |
//! | [`source`], `given` | lines and columns of a file |
//! | `outline`, [`path`] | the position of each value of a RON text |
//! | `properties`, [`time_span`] | Java's properties files, and times such as `1.5s` |
//! | [`spelling`] | suggests the valid name for a misspelt word |
//! | [`quote`], [`wrap`] | words for a shell, and lines of a limited width |

pub mod diagnostic;
pub mod given;
pub mod messages;
pub mod numbers;
pub mod outline;
pub mod path;
pub mod properties;
pub mod quote;
pub mod render;
pub mod source;
pub mod spelling;
pub mod text;
pub mod time_span;
pub mod wrap;
