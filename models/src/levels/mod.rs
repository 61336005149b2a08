//! Releases, the feature levels that they support, and the decision whether a level may change (KIP-584, KIP-778).
//!
//! ```
//! use models::levels::{Feature, Release};
//!
//! // A cluster that was created with 3.9 keeps its levels when its nodes get 4.1, so it has no ELR.
//! let levels = Release::new(3, 9).default_levels();
//! assert!(Release::new(4, 1).supports(&levels));
//! assert_eq!(levels.get(Feature::Elr), 0);
//! ```

mod feature;
pub mod gates;
pub mod metadata_version;
mod release;
mod update;

pub use feature::{Feature, Levels, Range};
pub use release::{Program, Release};
pub use update::{Member, Members, Reason, Refusal, UpdateKind, check_update, updates_of_release};
