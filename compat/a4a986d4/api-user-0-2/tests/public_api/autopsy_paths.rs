//! Imports each public path of `autopsy`. Generated.

use autopsy::{Answer as _, Cause as _, Certainty as _, Decision as _, Election as _, Error as _, History as _,
    Lost as _, Options as _, Restart as _, StoryLine as _, Time as _, Trouble as _, Verdict as _, decode_record as _,
    is_history as _, metrics as _, watch as _, world as _};
use autopsy::Cause::{UncleanBySetting as _, UncleanByCommand as _, Unclean as _, EmptyDisk as _, ShorterLog as _,
    MovedElr as _, MovedDirectory as _, MissedDeposition as _, CleanElection as _, Unknown as _};
use autopsy::Certainty::{Uncommitted as _, Possible as _, Lost as _};
use autopsy::Error::{Unreadable as _, NoKnownFile as _, TwoClusters as _, NoSegment as _, NoPartition as _};
use autopsy::Verdict::{Healthy as _, Truncated as _, Unknown as _, Degraded as _, Offline as _, Stuck as _, AtRisk as _,
    MaybeLost as _, Lost as _};
use autopsy::metrics::{Server as _, text as _};
use autopsy::watch::{Danger as _, Watch as _};
use autopsy::world::{Incident as _, Moment as _, table as _};
use autopsy::world::Moment::{Before as _, End as _};
