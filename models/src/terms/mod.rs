//! Words of all protocols: ids, error codes, settings, and names of inputs. Batches also carry the entries of coordinators.

pub(crate) mod actions;
pub mod choices;
pub(crate) mod codes;
pub mod disks;
pub mod faults;
pub mod ids;
pub(crate) mod lanes;
pub mod members;
pub mod migration;
pub(crate) mod records;
pub(crate) mod settings;
pub mod supplied;
pub(crate) mod threads;
pub mod tiered;

pub use actions::{BatchTimer, CoordinatorTimer, Disk, End, Event, Local, Mark, Moment, Silence, Timer};
pub use codes::Code;
pub use lanes::Lane;
pub use records::{Batch, Header, PartitionResult, Records, Stamp};
pub use settings::{Acks, Choice, Control, Election, TopicSettings, UncleanElection};
pub use threads::Thread;
