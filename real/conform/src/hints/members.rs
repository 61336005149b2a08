//! The order of the random member ids of a group. It decides the ties of the coordinator's assignors, and of the sticky ones.

use std::collections::{BTreeMap, VecDeque};

use models::coordinator::group::Release;
use models::coordinator::group::assignor::{Assignor, Library, Subscriber};
use models::coordinator::{PartitionCounts, Partitions, TopicPartition};
use sim_cluster::applications::ConsumerSettings;
use sim_formats::recording::{Content, Disk, Recording};
use sim_tools::command::client::ClientCommand;
use sim_tools::command::steps::ConsumerChange;
use sim_tools::groups::Protocol;

use crate::joining::joining;

/// The places of the ids of each client among all ids of its group, by group and client. A client has one id for each start.
pub(super) type Ranks = BTreeMap<(String, String), VecDeque<u32>>;

/// The number of orders that are followed at the same time.
const ORDERS_MAX: usize = 48;

/// An event of a group.
enum Step<'r> {
    Join(&'r str, &'r [String], Box<ConsumerSettings>),
    Leave(&'r str),
    /// The recording shows the partitions of a member.
    Owns(&'r str, Partitions),
}

/// A possible order of the ids, with its result so far.
#[derive(Clone, Default)]
struct Order<'r> {
    /// Each id in its place: its client, the number of its join, and the member until it leaves.
    ids: Vec<(&'r str, usize, Option<Subscriber>)>,
    /// The number of partitions whose owner differs from the recording.
    misses: usize,
}

impl Order<'_> {
    fn assign(&mut self, assignor: Assignor, release: Release, counts: &PartitionCounts) {
        // Only the id of a classic member begins with its client.
        let is_classic = assignor == Assignor::Sticky;
        let id = |place: usize, client: &str| format!("{}{place:036}", if is_classic { client } else { "" });
        let members = self.ids.iter().enumerate();
        let members = members.filter_map(|(place, (client, _, member))| Some((id(place, client), member.clone()?)));
        let mut targets = assignor.target(release, &members.collect(), counts);
        for (place, (client, _, member)) in self.ids.iter_mut().enumerate() {
            if let Some(member) = member {
                member.owned = targets.remove(&id(place, client)).unwrap_or_default();
            }
        }
    }
}

/// Returns the order for each group that comes closest to the recorded partitions of its members.
pub(super) fn ranks(recording: &Recording) -> Ranks {
    let (groups, counts) = steps(recording);
    let release = Release::of(recording.head.version.line());
    let mut ranks = Ranks::new();
    for (group, steps) in groups {
        let mut ids: Vec<_> = best_order(&steps, release, &counts).ids.into_iter().zip(0..).collect();
        ids.sort_by_key(|((_, number, _), _)| *number);
        for ((client, ..), rank) in ids {
            ranks
                .entry((group.clone(), client.to_owned()))
                .or_default()
                .push_back(rank);
        }
    }
    ranks
}

/// Tries each place for each new member, and keeps the orders with the fewest misses. The last place wins a tie.
fn best_order<'r>(steps: &[Step<'r>], release: Release, counts: &PartitionCounts) -> Order<'r> {
    let (mut orders, mut assignor) = (vec![Order::default()], Assignor::Uniform);
    for (number, step) in steps.iter().enumerate() {
        match step {
            Step::Join(client, topics, settings) => {
                let member = Subscriber {
                    instance: settings.instance.clone(),
                    topics: topics.iter().cloned().collect(),
                    ..Subscriber::default()
                };
                let with_member = |order: &Order<'r>| {
                    let insert = |place| {
                        let mut next = order.clone();
                        next.ids.insert(place, (*client, number, Some(member.clone())));
                        next
                    };
                    (0..=order.ids.len()).rev().map(insert).collect::<Vec<_>>()
                };
                orders = orders.iter().take(ORDERS_MAX).flat_map(with_member).collect();
                assignor = with_ties(settings).unwrap_or(assignor);
            }
            Step::Leave(client) => {
                let ids = orders.iter_mut().flat_map(|order| &mut order.ids);
                ids.filter(|(own, ..)| own == client)
                    .for_each(|(.., member)| *member = None);
            }
            Step::Owns(client, partitions) => {
                for order in &mut orders {
                    let own = order.ids.iter().filter(|(own, ..)| own == client);
                    let members = own.filter_map(|(.., member)| member.as_ref());
                    order.misses += members.map(|member| (&member.owned ^ partitions).len()).sum::<usize>();
                }
                orders.sort_by_key(|order| order.misses);
                continue;
            }
        }
        orders
            .iter_mut()
            .for_each(|order| order.assign(assignor, release, counts));
    }
    orders.swap_remove(0)
}

/// Returns the events of each group whose assignor has ties, and the partitions that members have owned.
fn steps(recording: &Recording) -> (BTreeMap<String, Vec<Step<'_>>>, PartitionCounts) {
    let (mut groups, mut counts) = (BTreeMap::<String, Vec<Step<'_>>>::new(), PartitionCounts::new());
    let mut group_of: BTreeMap<&str, String> = BTreeMap::new();
    for block in &recording.blocks {
        let step = match &block.content {
            Content::Client(run) => match (run.action(), run.action().and_then(joining)) {
                (Some(ClientCommand::Join { topics, .. }), Some((client, settings))) => {
                    group_of.insert(client, settings.group.clone());
                    Step::Join(client, topics, Box::new(settings))
                }
                (Some(ClientCommand::Change(ConsumerChange::Close | ConsumerChange::Kill, client)), _) => {
                    Step::Leave(client)
                }
                _ => continue,
            },
            Content::Disk(Disk::Assignment { member, partitions }) => {
                let owned = partitions.iter().map(|one| {
                    let count = counts.entry(one.topic.clone()).or_default();
                    *count = (one.partition.0 + 1).max(*count);
                    TopicPartition::new(&one.topic, one.partition.0.cast_signed())
                });
                Step::Owns(member, owned.collect())
            }
            _ => continue,
        };
        let (Step::Join(client, ..) | Step::Leave(client) | Step::Owns(client, _)) = step;
        if let Some(group) = group_of.get(client) {
            groups.entry(group.clone()).or_default().push(step);
        }
    }
    let has_ties = |step: &Step<'_>| matches!(step, Step::Join(.., settings) if with_ties(settings).is_some());
    groups.retain(|_, steps| steps.iter().any(has_ties));
    (groups, counts)
}

/// Returns the assignor of a member if its result depends on the ids. The cooperative one ends with the result of the eager one.
fn with_ties(settings: &ConsumerSettings) -> Option<Assignor> {
    match (settings.protocol, settings.assignor, settings.library) {
        (Protocol::Consumer, assignor, _) => Some(assignor),
        (Protocol::Classic, Assignor::Sticky | Assignor::CooperativeSticky, Library::Java) => Some(Assignor::Sticky),
        (Protocol::Classic, ..) => None,
    }
}
