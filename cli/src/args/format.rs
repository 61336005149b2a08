//! The values of the flags for the form of the output.

use clap::ValueEnum;

/// Output formats.
#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
pub enum Format {
    /// Text for people.
    Human,
    /// One JSON object.
    Json,
    /// One JSON object per event and line, or else the same as json.
    Jsonl,
    /// The rows of `sim compare --runs`.
    Csv,
}

/// When colours are used.
#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
pub enum ColorMode {
    /// Only on a terminal, and only while `NO_COLOR` is unset or empty.
    Auto,
    /// Always.
    Always,
    /// Never.
    Never,
}

/// A switch of the command line.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub enum OnOff {
    /// Yes.
    On,
    /// No.
    Off,
}
