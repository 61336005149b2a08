//! Words of all protocols: ids, error codes, settings, and names of inputs. Batches also carry the entries of coordinators.

mod actions;
pub mod choices;
mod codes;
mod derived;
pub mod disks;
pub mod faults;
pub mod ids;
mod lanes;
pub mod members;
pub mod migration;
mod records;
mod settings;
pub mod supplied;
mod threads;
pub mod tiered;

pub use actions::{BatchTimer, CoordinatorTimer, Disk, End, Event, Local, Mark, Moment, Silence, Timer};
pub use codes::Code;
pub use derived::Derived;
pub use lanes::Lane;
pub use records::{Batch, Header, PartitionResult, Records, Stamp};
pub use settings::{Acks, Choice, Control, Election, TopicSettings, UncleanElection};
pub use threads::Thread;
