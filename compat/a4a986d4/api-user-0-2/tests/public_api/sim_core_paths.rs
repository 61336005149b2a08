//! Imports each public path of `sim_core`. Generated.

use sim_core::{Access as _, Action as _, Arrival as _, Broken as _, Budget as _, Candidate as _, Choice as _,
    Chooser as _, Context as _, Digest as _, Effects as _, Enabled as _, Failure as _, Fate as _, File as _,
    Fingerprint as _, Footprint as _, Grow as _, Harmless as _, Hold as _, Input as _, Instance as _, Instant as _,
    Journal as _, Latency as _, Lender as _, Model as _, Name as _, Names as _, Never as _, Offer as _, Offers as _,
    Op as _, Property as _, Purpose as _, Queue as _, Ratio as _, Recorded as _, Registered as _, Sampler as _,
    Scratch as _, Seeded as _, Selected as _, Shared as _, Since as _, SmallVec as _, Span as _, Stage as _, State as _,
    StepCheck as _, StepProperty as _, Stream as _, Tear as _, Timed as _, Timers as _, Trust as _, View as _,
    World as _, budget as _, chooser as _, content as _, context as _, digest as _, disjoint as _, disk as _,
    fingerprint as _, footprint as _, model as _, offer as _, offers as _, outcome as _, property as _, queue as _,
    register as _, rng as _, sampler as _, shared as _, slot_mix as _, time as _, timed as _, timers as _, trace as _,
    view as _, world as _};
use sim_core::Access::{Read as _, Write as _};
use sim_core::Action::{Deliver as _, DeliverOverdue as _, Fire as _, Command as _, Environment as _};
use sim_core::Arrival::{InOrder as _, Overdue as _};
use sim_core::Budget::{Left as _, Unlimited as _};
use sim_core::Fate::{Kept as _, Lost as _};
use sim_core::Hold::{Cut as _, Pause as _, Stall as _, Down as _, Busy as _};
use sim_core::Input::{Received as _, Disconnected as _, Fired as _, Commanded as _, Local as _};
use sim_core::Op::{Push as _, Pop as _, PopOverdue as _, Open as _, Acknowledge as _, Learn as _, Refuse as _,
    Listen as _, Break as _, Drop as _, Reset as _, Outlive as _, Hold as _, Release as _, Spend as _, Record as _,
    Mark as _, Keep as _, Repeat as _};
use sim_core::Purpose::{Network as _, Disk as _, Faults as _, Workload as _, Choices as _, Schedule as _, Rest as _};
use sim_core::Shared::{Borrowed as _, Counted as _};
use sim_core::Since::{Now as _, Moment as _, Beat as _};
use sim_core::Stage::{Describe as _, Run as _, Lend as _, Done as _};
use sim_core::Tear::{Clean as _, Torn as _};
use sim_core::Trust::{None as _, Unseen as _};
use sim_core::budget::{Budget as _};
use sim_core::budget::Budget::{Left as _, Unlimited as _};
use sim_core::chooser::{Choice as _, Chooser as _, Harmless as _, Odometer as _, Recorded as _, Seeded as _};
use sim_core::context::{Context as _, Effects as _, Since as _};
use sim_core::context::Since::{Now as _, Moment as _, Beat as _};
use sim_core::digest::{Digest as _, ParseDigestError as _, content as _, slot_mix as _};
use sim_core::disk::{Fate as _, File as _, Journal as _, Tear as _, Trust as _};
use sim_core::disk::Fate::{Kept as _, Lost as _};
use sim_core::disk::Tear::{Clean as _, Torn as _};
use sim_core::disk::Trust::{None as _, Unseen as _};
use sim_core::fingerprint::{Fingerprint as _};
use sim_core::footprint::{Access as _, Footprint as _, Stage as _, View as _, disjoint as _};
use sim_core::footprint::Access::{Read as _, Write as _};
use sim_core::footprint::Stage::{Describe as _, Run as _, Lend as _, Done as _};
use sim_core::model::{Arrival as _, Input as _, Model as _, Name as _, Never as _, State as _};
use sim_core::model::Arrival::{InOrder as _, Overdue as _};
use sim_core::model::Input::{Received as _, Disconnected as _, Fired as _, Commanded as _, Local as _};
use sim_core::offer::{Action as _, Offer as _, Op as _};
use sim_core::offer::Action::{Deliver as _, DeliverOverdue as _, Fire as _, Command as _, Environment as _};
use sim_core::offer::Op::{Push as _, Pop as _, PopOverdue as _, Open as _, Acknowledge as _, Learn as _, Refuse as _,
    Listen as _, Break as _, Drop as _, Reset as _, Outlive as _, Hold as _, Release as _, Spend as _, Record as _,
    Mark as _, Keep as _, Repeat as _};
use sim_core::offers::{Candidate as _, Offers as _};
use sim_core::outcome::{Outcome as _, footprint as _, outcomes as _, run as _};
use sim_core::property::{Failure as _, Instance as _, Property as _, Registered as _, StepCheck as _, StepProperty as _,
    register as _};
use sim_core::queue::{Broken as _, Hold as _, Queue as _};
use sim_core::queue::Hold::{Cut as _, Pause as _, Stall as _, Down as _, Busy as _};
use sim_core::rng::{Latency as _, Purpose as _, Ratio as _, RatioError as _, Stream as _};
use sim_core::rng::Purpose::{Network as _, Disk as _, Faults as _, Workload as _, Choices as _, Schedule as _,
    Rest as _};
use sim_core::sampler::{Enabled as _, Sampler as _, Selected as _};
use sim_core::shared::{Shared as _};
use sim_core::shared::Shared::{Borrowed as _, Counted as _};
use sim_core::time::{Instant as _, ParseTimeError as _, Span as _};
use sim_core::time::ParseTimeError::{NoNumber as _, NoUnit as _, UnknownUnit as _, TooFine as _, TooLong as _};
use sim_core::timed::{Timed as _};
use sim_core::timers::{Timers as _};
use sim_core::trace::{Decision as _, Deed as _, Misfit as _, deed as _, perform as _};
use sim_core::trace::Misfit::{NotEnabled as _, OtherChoices as _, OtherDigest as _};
use sim_core::world::{Grow as _, Lender as _, Scratch as _, World as _};
