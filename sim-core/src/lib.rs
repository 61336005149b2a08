//! A deterministic simulation core: a world of slots, and the drivers that run it. It is independent of Kafka.
//!
//! A protocol is a [`Model`]: closed sets of names and values, and pure handlers. A handler maps `(local state, input)` to
//! `(local state, effects)`. It has no clock, no randomness, no I/O and no globals, and does not depend on its driver.
//!
//! - A *slot* is a named part of the state, such as a file or a queue. A [`World`] is an array of slots.
//! - An [`Action`] is one event, such as a delivery or an expired timer. An [`Offer`] is a possible action with its effects.
//! - A *driver* selects the next action: the timed scheduler ([`Timed`]), a [`Sampler`], an exhaustive search, or the replay
//!   of a [`trace`].
//!
//! `examples/ping_pong.rs` is a complete model.
//!
//! The crate is `no_std` with `alloc`, so that clocks, threads, files and hash maps are not available.

#![no_std]
extern crate alloc;

mod budget;
mod chooser;
mod context;
mod digest;
mod directory;
mod disk;
mod fingerprint;
mod footprint;
mod model;
mod offer;
mod offers;
pub mod outcome;
mod property;
mod queue;
mod rng;
mod sampler;
mod shared;
mod time;
mod timed;
mod timers;
pub mod trace;
pub mod words;
mod world;

pub use budget::Budget;
pub use chooser::{Choice, ChoiceEnumerator, Chooser, Harmless, Recorded, Seeded};
pub use context::{Context, Effects, Since};
pub use digest::{Digest, content, slot_mix};
pub use disk::{Fate, File, Journal, Tear, Trust};
pub use fingerprint::Fingerprint;
pub use footprint::{Access, Footprint, Stage, View, disjoint};
pub use model::{Arrival, Input, Model, Name, Never, State};
pub use offer::{Action, Offer, Op};
pub use offers::{Candidate, Offers};
pub use property::{Failure, Instance, Property, Registered, StepCheck, StepProperty, register};
pub use queue::{Broken, Hold, Queue};
pub use rng::{Latency, Purpose, Ratio, Stream};
pub use sampler::{Enabled, Sampler, Selected};
pub use shared::Shared;
pub use time::{Instant, ParseTimeError, Span};
pub use timed::Timed;
pub use timers::Timers;
pub use world::{Grow, Lender, Scratch, World};

/// The vector type in the code that [`footprint!`] and [`view!`] generate. Their callers need no `extern crate alloc`.
#[doc(hidden)]
pub use alloc::vec::Vec as Names;
/// Re-exported for models: vectors that store a few elements without an allocation.
pub use smallvec::SmallVec;
