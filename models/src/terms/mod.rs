//! Words of all protocols: ids, error codes, settings, and names of inputs. Batches also carry the entries of coordinators.

pub mod actions;
pub mod choices;
pub mod codes;
pub mod disks;
pub mod faults;
pub mod ids;
pub mod lanes;
pub mod members;
pub mod migration;
pub mod records;
pub mod settings;
pub mod supplied;
pub mod threads;
pub mod tiered;

pub use actions::{BatchTimer, CoordinatorTimer, Disk, End, Event, Local, Mark, Moment, Silence, Timer};
pub use codes::Code;
pub use faults::{Fault, Faults};
pub use ids::{
    BrokerEpoch, BrokerId, Brokers, ClientId, ControllerEpoch, ControllerId, Directory, GroupIndex, LeaderEpoch,
    Listed, Node, Offset, Partition, PartitionEpoch, RecordId, ServerId, TopicId, TopicIndex, TransactionIndex,
};
pub use lanes::Lane;
pub use records::{Batch, Header, PartitionResult, Records, Stamp};
pub use settings::{Acks, Choice, Control, Election, TopicSettings, UncleanElection};
pub use threads::Thread;
