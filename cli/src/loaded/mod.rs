//! A trace or a window of a session, as each command that takes one opens it.

mod filter;
mod trace;
pub mod window;

pub use filter::StepFilter;
pub use trace::{
    LoadedTrace, QUIET_STEPS_MAX, alternative_rules, harmless_step, is_trace, load, open, repeat, repeat_with_notes,
};
pub use window::open_window;
