//! Plays the history of a group on the model's coordinator and on Kafka's, and compares the responses after each step.

use std::collections::BTreeMap;
use std::fmt;

use models::coordinator::PartitionCounts;
use models::coordinator::group::{Config, Join, Release, Request, Response, Sender, SyncGroup};
use serde::Serialize;

pub use super::host::Step;
use super::host::{Host, TOPICS};
use super::members::Members;
use super::{ControlPlane, Difference, Part, RunComparison, ask, differing, listed, shrink};
use crate::Error;

/// The first release in which these classes serve groups by default.
pub const OLDEST: (u32, u32) = (4, 0);
const STEPS: usize = 60;

#[derive(Serialize)]
struct JsonRequest<'q> {
    topics: PartitionCounts,
    steps: &'q [Step],
}

/// The histories of groups under the rules of one release.
pub struct Histories {
    pub(super) config: Config,
}

impl Histories {
    pub fn of(release: (u32, u32)) -> Self {
        Self {
            config: Config {
                release: Release::of(release),
                assignment_interval: sim_core::Span::ZERO,
                ..Config::default()
            },
        }
    }

    /// Returns a random history. Its members mostly act on the responses of the model.
    pub fn history(&self, seed: u64) -> Vec<Step> {
        let (mut host, mut members) = (Host::new(&self.config), Members::new(seed));
        let next = |at| {
            let step = members.next(at);
            for (request, response) in host.play(&step) {
                members.receive(request, &response);
            }
            step
        };
        (0..STEPS).map(next).collect()
    }

    /// Compares the responses up to the first difference.
    ///
    /// # Errors
    /// If the plane does not respond.
    pub fn compare(&self, plane: &mut dyn ControlPlane, steps: &[Step]) -> Result<RunComparison, Error> {
        let topics = TOPICS.map(|(name, count)| (name.to_owned(), count)).into();
        let responses: Vec<BTreeMap<usize, String>> = ask(plane, Part::Groups, &JsonRequest { topics, steps })?;
        let (mut host, mut compared, mut before) = (Host::new(&self.config), RunComparison::default(), Vec::new());
        let named = |(request, text): (usize, String)| (format!("response to {}", request + 1), text);
        for (at, (step, kafka)) in steps.iter().zip(responses).enumerate() {
            let model = host
                .play(step)
                .into_iter()
                .filter(|(request, _)| kafka.contains_key(request) || !step.abandons(&steps[..at], *request))
                .map(|(request, response)| (request, text(&response)));
            let model: BTreeMap<String, String> = model.map(named).collect();
            let fields = differing(&model, &kafka.into_iter().map(named).collect());
            compared.decisions += 1;
            if let Some(first) = fields.first() {
                let summary = first_difference(&first.model, &first.kafka);
                let difference = Difference {
                    part: Part::Groups,
                    kind: host
                        .reason(&summary)
                        .map_or_else(|| format!("{}: {summary}", step.kind()), str::to_owned),
                    before,
                    request: format!("{}. {step}", at + 1),
                    fields,
                };
                compared.differences.push((at + 1, difference));
                break;
            }
            before.push(format!("{}. {step}", at + 1));
            before.extend(model.iter().map(|(name, text)| format!("     {name}: {text}")));
        }
        Ok(compared)
    }

    /// Compares the last step of a history. A history with an earlier difference has no decision.
    ///
    /// # Errors
    /// If the plane does not respond.
    pub fn compare_last(&self, plane: &mut dyn ControlPlane, steps: &[Step]) -> Result<RunComparison, Error> {
        let compared = self.compare(plane, steps)?;
        Ok(if compared.decisions == steps.len() as u64 {
            RunComparison {
                decisions: 1,
                ..compared
            }
        } else {
            RunComparison::default()
        })
    }

    /// Returns a difference of the same kind with a shorter history.
    ///
    /// # Errors
    /// If the plane does not respond.
    pub fn shrink(
        &self,
        plane: &mut dyn ControlPlane,
        steps: &[Step],
        found: &(usize, Difference),
    ) -> Result<Difference, Error> {
        Ok(shrink(steps, found, |shorter| {
            Ok((shorter.to_vec(), self.compare(plane, shorter)?))
        })?
        .1)
    }
}

/// Names the first part in which two responses differ: `epoch`, or `NONE instead of UNKNOWN_MEMBER_ID`.
fn first_difference(model: &str, kafka: &str) -> String {
    let mut pairs = model.split("; ").zip(kafka.split("; "));
    let (model, kafka) = pairs.find(|(model, kafka)| model != kafka).unwrap_or((model, kafka));
    let [model, kafka] = [model, kafka].map(|part| match part.split_once('=') {
        Some((name, _)) => name,
        None if part == "-" => "no response",
        None => part,
    });
    if model == kafka {
        model.to_owned()
    } else {
        format!("{model} instead of {kafka}")
    }
}

/// Writes a response as `Groups.java` does.
fn text(response: &Response) -> String {
    match response {
        Response::Done => "NONE".to_owned(),
        Response::Refused(error) => error.name().to_owned(),
        Response::MemberIdRequired(id) => format!("MEMBER_ID_REQUIRED; member={id}"),
        Response::Joined(joined) => format!(
            "member={}; generation={}; protocol={}; leader={}; members={}; skip={}",
            joined.member,
            joined.generation,
            joined.protocol,
            joined.leader,
            listed(joined.members.keys()),
            joined.skip_assignment
        ),
        Response::Synced(assignment) => format!("assignment={}", listed(&assignment.partitions)),
        Response::Reconciled(reconciled) => {
            let assignment = reconciled.assignment.as_ref().map_or("unchanged".to_owned(), listed);
            format!("epoch={}; assignment={assignment}", reconciled.epoch)
        }
        Response::Fetched(offsets) => {
            let rows = offsets.iter().filter_map(|(partition, found)| {
                Some(format!("{partition}@{}", found.as_ref().ok()?.as_ref()?.offset))
            });
            format!("offsets={}", listed(rows))
        }
    }
}

impl Step {
    /// Returns true if a member gives up its earlier request with this step, because it repeats the request or leaves.
    ///
    /// Such a member has closed its connection. The model sends an error into it, and Kafka sends nothing.
    fn abandons(&self, earlier: &[Self], request: usize) -> bool {
        let (Self::Request(new), Some(Self::Request(old))) = (self, earlier.get(request)) else {
            return false;
        };
        match (&**old, &**new) {
            (Request::Join(old), Request::Join(new)) => old.client == new.client && !new.member.is_empty(),
            (Request::Sync(old), Request::Sync(SyncGroup { sender, .. }) | Request::Leave(sender)) => {
                old.sender.member == sender.member
            }
            _ => false,
        }
    }

    fn kind(&self) -> String {
        self.to_string().split(' ').next().unwrap_or_default().to_owned()
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let request = match self {
            Self::Request(request) => request,
            Self::Wait(span) => return write!(f, "wait {span}"),
            Self::Failover => return f.write_str("failover of the coordinator"),
        };
        let from = |sender: &Sender| {
            format!(
                "{} generation={}",
                member(&sender.member, &sender.instance),
                sender.generation
            )
        };
        match &**request {
            Request::Join(join) => write_join(f, join),
            Request::Sync(sync) => {
                let rows = sync
                    .assignments
                    .iter()
                    .map(|(id, assignment)| format!("{id}: {}", listed(&assignment.partitions)));
                write!(
                    f,
                    "SyncGroup {}{} assignments={}",
                    from(&sync.sender),
                    given("protocol", sync.protocol.clone()),
                    listed(rows)
                )
            }
            Request::Heartbeat(sender) => write!(f, "Heartbeat {}", from(sender)),
            Request::Leave(sender) => write!(f, "LeaveGroup {}", member(&sender.member, &sender.instance)),
            Request::ConsumerHeartbeat(beat) => {
                write!(
                    f,
                    "ConsumerGroupHeartbeat {} epoch={}",
                    member(&beat.member, &beat.client.instance),
                    beat.epoch
                )?;
                f.write_str(&given("topics", beat.topics.as_ref().map(listed)))?;
                f.write_str(&given("owned", beat.owned.as_ref().map(listed)))?;
                f.write_str(&given("assignor", beat.assignor.clone()))
            }
            Request::Commit(commit) => write!(f, "OffsetCommit {}", from(&commit.sender)),
            Request::Fetch { .. } => f.write_str("OffsetFetch"),
            Request::Delete => f.write_str("DeleteGroups"),
            Request::DeleteOffsets(_) | Request::EndTransaction(..) => write!(f, "{request:?}"),
        }
    }
}

fn write_join(f: &mut fmt::Formatter<'_>, join: &Join) -> fmt::Result {
    let names: Vec<&str> = join.protocols.iter().map(|protocol| protocol.name.as_str()).collect();
    let subscription = join
        .protocols
        .first()
        .and_then(|first| first.metadata.subscription.clone())
        .unwrap_or_default();
    write!(
        f,
        "JoinGroup v{} client={} {}",
        join.version,
        join.client.id,
        member(&join.member, &join.client.instance)
    )?;
    write!(
        f,
        " protocols={} topics={} owned={}",
        names.join(","),
        listed(subscription.topics),
        listed(subscription.owned)
    )?;
    write!(f, " session={} rebalance={}", join.session, join.rebalance)
}

fn member(id: &str, instance: &Option<String>) -> String {
    format!("member={id}{}", given("instance", instance.clone()))
}

fn given(name: &str, value: Option<String>) -> String {
    value.map(|value| format!(" {name}={value}")).unwrap_or_default()
}
