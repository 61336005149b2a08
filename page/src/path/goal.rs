//! Finds the facts that a lesson names in the stream of its run.

use std::collections::BTreeMap;

use models::terms::ids::BrokerId;
use serde::Deserialize;
use sim_explain::stream::availability::Writes;
use sim_explain::stream::{Fact, Party, Program, QuorumRole, Step};

use crate::viewer::footage::Footage;
use crate::viewer::scene::{Position, Scene};

/// A fact of a run. Brokers are numbers, and records are their values.
#[derive(Clone, Debug, Deserialize)]
pub enum Goal {
    /// The present moment.
    Stay,
    /// The time at which the other run stops.
    OtherRun,
    /// So many milliseconds later.
    After(u64),
    Label(String),
    /// A request with this name from this broker, or from any node, arrives.
    Request(String, Option<u32>),
    Response(String),
    /// A broker sends a request with this name.
    Sends(u32, String),
    Has(u32, String),
    Removes(u32, String),
    Flushed(u32, String),
    /// A leader sees this follower at this offset.
    Sees(u32, u32),
    HighWatermark(u32, u32),
    Offered(String),
    Committed(String),
    Acknowledged(String),
    Failed(String),
    Lost(String),
    Down(u32),
    Up(u32),
    SessionEnds(u32),
    Elected(u32),
    /// The broker has learned that it leads.
    Leads(u32),
    /// The controller's ISR has this number of members.
    IsrSize(usize),
    WritesWork,
    /// The remote store has this record.
    Stored(String),
    /// The remote store does not have it.
    NotStored(String),
    /// The broker is in the controller's ISR.
    InSync(u32),
    /// The broker's release does not support a finalized level.
    Unsupported(u32),
    /// A value of the whole cluster, such as `metadata.version`, has this text.
    Cluster(String, String),
    /// A controller of either kind is active, or none is.
    HasController(bool),
    Controller(u32, QuorumRole),
    /// The leader of the quorum has committed its whole log, or has not.
    MetadataCommitted(bool),
    /// These goals, one after the other.
    Then(Vec<Goal>),
}

/// A statement about the future of a run.
#[derive(Clone, Debug, Deserialize)]
pub enum Claim {
    Happens(Goal),
    Never(Goal),
    /// The first goal is reached, and the second one is not reached earlier.
    Before(Goal, Goal),
    /// The time from one goal to the other is in this range of milliseconds.
    Takes(Goal, Goal, u64, u64),
    All(Vec<Claim>),
}

/// A moment of a run: the number of steps so far, and the time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Moment {
    pub index: usize,
    pub position: Position,
}

/// A run in which goals are looked up.
pub struct Searched<'s> {
    pub footage: &'s Footage,
    pub labels: BTreeMap<String, Moment>,
}

impl Searched<'_> {
    pub fn at(&self, position: Position) -> Moment {
        let index = self.footage.index_at(position);
        Moment { index, position }
    }

    /// Returns the first moment from this one on at which a goal is reached.
    pub fn find(&self, goal: &Goal, from: Moment) -> Option<Moment> {
        match goal {
            Goal::Stay | Goal::OtherRun => Some(from),
            Goal::After(ms) => Some(self.at(from.position + ms * 1_000)),
            Goal::Label(name) => self.labels.get(name).map(|moment| from.max(*moment)),
            Goal::Then(goals) => goals.iter().try_fold(from, |moment, goal| self.find(goal, moment)),
            _ => {
                let mut scene = self.footage.scene(from.index);
                if holds(goal, &scene) {
                    return Some(from);
                }
                self.footage.steps()[from.index..].iter().find_map(|step| {
                    scene.apply(step);
                    let (index, position) = (scene.index, scene.position);
                    (holds(goal, &scene) || self.happens(goal, step)).then_some(Moment { index, position })
                })
            }
        }
    }

    /// Returns the microseconds from one goal to the next.
    pub fn duration(&self, first: &Goal, second: &Goal, from: Moment) -> Option<u64> {
        let begin = self.find(first, from)?;
        Some(self.find(second, begin)?.position - begin.position)
    }

    pub fn bears_out(&self, claim: &Claim, from: Moment) -> bool {
        match claim {
            Claim::Happens(goal) => self.find(goal, from).is_some(),
            Claim::Never(goal) => self.find(goal, from).is_none(),
            Claim::Before(first, second) => {
                let second = self.find(second, from);
                self.find(first, from)
                    .is_some_and(|first| second.is_none_or(|second| first <= second))
            }
            Claim::Takes(first, second, least_ms, most_ms) => {
                let us = self.duration(first, second, from);
                us.is_some_and(|us| (least_ms * 1_000..most_ms * 1_000).contains(&us))
            }
            Claim::All(claims) => claims.iter().all(|claim| self.bears_out(claim, from)),
        }
    }

    /// Returns true if a step is the event that a goal names.
    fn happens(&self, goal: &Goal, step: &Step) -> bool {
        let mut delivered = step.delivered().map(|id| &self.footage.flights[&id].message);
        let broker = |id: &u32| Party::Broker(BrokerId(*id));
        match goal {
            Goal::Request(api, from) => delivered.any(|message| {
                !message.response && message.api == *api && from.as_ref().is_none_or(|id| message.from == broker(id))
            }),
            Goal::Response(api) => delivered.any(|message| message.response && message.api == *api),
            Goal::Sends(id, api) => step
                .sent
                .iter()
                .any(|message| message.from == broker(id) && message.api == *api),
            _ => step.facts.iter().any(|fact| match (goal, fact) {
                (Goal::Offered(name), Fact::Offered { record, .. }) => record == name,
                (Goal::Committed(name), Fact::Committed { record, .. }) => record.name == *name,
                (Goal::Failed(name), Fact::Failed { record, .. }) => record == name,
                (Goal::Removes(id, name), Fact::Removed { broker, record, .. }) => {
                    broker.0 == *id && record.name == *name
                }
                (Goal::Elected(id), Fact::Elected { leader, .. }) => leader.0 == *id,
                _ => false,
            }),
        }
    }
}

/// Returns true if a scene is in the state that a goal names.
fn holds(goal: &Goal, scene: &Scene) -> bool {
    let broker = |id: &u32| scene.brokers.get(&BrokerId(*id));
    match goal {
        Goal::Has(id, name) => broker(id).is_some_and(|broker| broker.record(name).is_some()),
        Goal::Flushed(id, name) => broker(id).is_some_and(|broker| {
            broker
                .record(name)
                .is_some_and(|record| record.offset < broker.log.flushed)
        }),
        Goal::Sees(id, offset) => {
            let mut followers = scene
                .brokers
                .values()
                .filter_map(|broker| broker.leading())
                .flat_map(|leader| &leader.followers);
            followers.any(|(follower, end)| follower.0 == *id && end.is_some_and(|end| end.0 == *offset))
        }
        Goal::HighWatermark(id, offset) => broker(id).is_some_and(|broker| broker.log.high_watermark.0 == *offset),
        Goal::Acknowledged(name) => scene.acknowledged.iter().any(|ack| ack.record == *name),
        Goal::Lost(name) => scene.lost_record(name).is_some(),
        Goal::Down(id) => broker(id).is_some_and(|broker| !broker.is_up()),
        Goal::Up(id) => broker(id).is_some_and(|broker| broker.is_up()),
        Goal::SessionEnds(id) => !scene.control.live.contains(&BrokerId(*id)),
        Goal::Leads(id) => scene.working_leader().is_some_and(|(leader, _)| leader.0 == *id),
        Goal::IsrSize(size) => scene.isr().len() == *size,
        Goal::WritesWork => scene.writes == Writes::Ok,
        Goal::Stored(name) => scene.remote_record(name).is_some(),
        Goal::NotStored(name) => scene.remote_record(name).is_none(),
        Goal::InSync(id) => scene.isr().contains(&BrokerId(*id)),
        Goal::Unsupported(id) => matches!(scene.program(BrokerId(*id)), Some(Program::Unsupported(_))),
        Goal::Cluster(name, value) => scene.has_cluster_value(name, value),
        Goal::Controller(id, role) => scene.quorum.iter().any(|one| one.id == *id && one.role == *role),
        Goal::MetadataCommitted(is_all) => {
            let mut leaders = scene.quorum.iter().filter(|one| one.role == QuorumRole::Leader);
            leaders.any(|leader| (leader.high_watermark == leader.end) == *is_all)
        }
        Goal::HasController(is_active) => scene.running_controller().is_some() == *is_active,
        _ => false,
    }
}
