//! Imports each public path of `real`. Generated.

use real::{Error as _, Kafka as _, Patience as _, cluster as _, confirm as _, kafka as _, plane as _, record as _};
use real::cluster::{Cluster as _, Listener as _, Metadata as _, Observable as _, Placement as _, Position as _,
    Runtime as _, Transcript as _, relay as _};
use real::cluster::Listener::{Broker as _, Controller as _, ZooKeeper as _};
use real::cluster::Observable::{Partitions as _, Assignments as _, Losses as _, Group as _, Transaction as _};
use real::cluster::relay::{Admission as _, Connection as _, Lane as _, Relay as _, Reply as _};
use real::cluster::relay::Admission::{Nothing as _, Registration as _, All as _};
use real::cluster::relay::Lane::{Metadata as _, Fetch as _, Alter as _};
use real::cluster::relay::Reply::{Deliver as _, Hold as _, Lose as _};
use real::confirm::{Confirmation as _, FINDINGS as _, Live as _, Obstacle as _, Plan as _, Stage as _, Timeouts as _,
    drive as _, plan as _};
use real::confirm::Confirmation::{Seen as _, NotSeen as _, NotForced as _, Disturbed as _};
use real::confirm::plan::{Act as _, Order as _, Place as _, Plan as _, Step as _, Subject as _, Symptom as _};
use real::confirm::plan::Act::{Run as _, Await as _, Order as _, Produce as _, Power as _, Lose as _, Hold as _,
    Release as _, Open as _, Learn as _, Admit as _, Fetch as _, Fetched as _, Propose as _, Proposed as _};
use real::confirm::plan::Order::{Create as _, Delete as _, Reassign as _, Elect as _};
use real::confirm::plan::Subject::{Partition as _, Broker as _, Process as _, Log as _, HighWatermark as _,
    Response as _, Directory as _, Result as _, Of as _};
use real::confirm::plan::Symptom::{State as _, Lost as _, NoLeader as _, Reassigning as _};
use real::kafka::{Kafka as _, cache as _};
use real::plane::{Compared as _, Difference as _, Field as _, Part as _, Plane as _, Processes as _, assignors as _,
    controller as _, graph as _, groups as _, small_groups as _, worlds as _};
use real::plane::Part::{Controller as _, Groups as _, Assignors as _};
use real::plane::assignors::{compare as _};
use real::plane::controller::{Runs as _};
use real::plane::graph::{Graph as _};
use real::plane::groups::{Histories as _, OLDEST as _, Step as _};
use real::plane::groups::Step::{Request as _, Wait as _, Failover as _};
use real::plane::small_groups::{SmallGroups as _};
use real::plane::worlds::{small as _, world as _};
use real::record::{Recorder as _, changes as _, repeat as _};
use real::record::changes::{Change as _, Comparison as _, compare as _};
use real::record::repeat::{experiment as _, obstacle as _, run as _};
