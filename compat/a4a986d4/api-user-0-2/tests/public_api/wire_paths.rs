//! Imports each public path of `wire`. Generated.

use wire::{BrokerStatus as _, Cluster as _, Error as _, Excerpt as _, Extent as _, GroupStatus as _, Listener as _,
    Loss as _, LostRecord as _, Options as _, PartitionStatus as _, Plan as _, Purpose as _, Session as _,
    SessionResult as _, Status as _, Window as _};
use wire::Purpose::{Listing as _, Explanation as _};
