//! Shared parts of these tests: names of presets and properties, and a function from a text to its messages.

use sim_formats::scenario::load::{Loaded, load};
use sim_formats::scenario::names::{Names, SwitchName};
use sim_text::input::diagnostic::Diagnostic;
use sim_text::input::render::{Color, render_all};

pub const NAMES: Names<'static> = Names {
    presets: &[
        "zk-2.5",
        "zk-3.9",
        "kraft-3.8",
        "kraft-3.9",
        "kraft-4.3",
        "kraft-4.4",
        "hw-truncation",
        "kip-101",
        "kip-279",
        "kip-320",
    ],
    default_release: None,
    properties: &["no-committed-loss", "leader-in-isr", "log-agreement"],
    witnesses: &["leader-changed", "follower-truncated"],
    switches: &[
        SwitchName {
            name: "elr",
            values: &["off", "on"],
        },
        SwitchName {
            name: "hw-needs-min-isr",
            values: &["off", "on"],
        },
    ],
    samplers: &["swarm", "uniform"],
};

/// A scenario without a problem that uses most fields.
pub const SAMPLE: &str = include_str!("sample.ron");

/// Returns the messages about a text: its problems, or the warnings if it can be simulated.
pub fn said(text: &str) -> String {
    render_all(&problems(text), Color::Plain)
}

/// Returns the problems of a text, or the warnings if it can be simulated.
pub fn problems(text: &str) -> Vec<Diagnostic> {
    match load("lab.ron", text.as_bytes(), &NAMES) {
        Ok(Loaded { warnings, .. }) => warnings,
        Err(problems) => problems,
    }
}

/// Returns the sample with one text replaced.
pub fn sample_with(old: &str, new: &str) -> String {
    assert!(SAMPLE.contains(old), "the sample has no {old}");
    SAMPLE.replacen(old, new, 1)
}
