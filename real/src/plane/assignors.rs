//! Compares the assignors of the Java consumer over a few generations of a random group.

use std::collections::{BTreeMap, BTreeSet};

use models::coordinator::group::assignor::{Assignor, Library, Subscriber};
use models::coordinator::{PartitionCounts, Partitions};
use serde::Serialize;
use sim_core::{Purpose, Stream};

use super::{ControlPlane, Difference, Part, RunComparison, ask, differing, id_in_bucket, listed};
use crate::Error;

const GENERATIONS: i32 = 5;
const MEMBERS_MAX: u64 = 4;

#[derive(Serialize)]
struct JsonRequest<'q> {
    assignor: Assignor,
    topics: &'q PartitionCounts,
    members: Vec<Member<'q>>,
}

#[derive(Serialize)]
struct Member<'q> {
    id: &'q str,
    instance: &'q Option<String>,
    topics: &'q BTreeSet<String>,
    owned: &'q Partitions,
    generation: i32,
}

/// Compares the assignments of the group with this seed. Before each one, a member joins or leaves.
///
/// # Errors
/// If the plane does not respond.
pub fn compare(plane: &mut dyn ControlPlane, seed: u64) -> Result<RunComparison, Error> {
    let mut stream = Stream::new(seed, Purpose::Workload);
    let assignor = Assignor::ALL[stream.below(4) as usize];
    let names = ["a", "b", "c"].into_iter().take(stream.range(1..=3) as usize);
    let topics: PartitionCounts = names
        .map(|name| (name.to_owned(), stream.range(1..=5) as u32))
        .collect();
    let (are_equal, mut members, mut compared) = (stream.below(2) == 0, BTreeMap::new(), RunComparison::default());
    for generation in 0..GENERATIONS {
        let number = stream.below(MEMBERS_MAX);
        let id = id_in_bucket(number as usize, |suffix| format!("m{number}-{suffix}"));
        if members.len() < 2 || members.remove(&id).is_none() {
            let subscriber = Subscriber {
                instance: (stream.below(4) == 0).then(|| format!("i{}", MEMBERS_MAX - number)),
                topics: topics
                    .keys()
                    .filter(|_| are_equal || stream.below(3) > 0)
                    .cloned()
                    .collect(),
                owned: Partitions::new(),
                generation: -1,
            };
            members.insert(id, subscriber);
        }
        let mut assignment = assignor.assign(Library::Java, &members, &topics);
        let model = members
            .keys()
            .map(|id| (id.clone(), listed(assignment.get(id).into_iter().flatten())));
        let difference = decide(plane, (assignor, &topics, &members), &model.collect())?;
        compared.decisions += 1;
        compared.differences.extend(difference.map(|one| (1, one)));
        for (id, member) in &mut members {
            (member.owned, member.generation) = (assignment.remove(id).unwrap_or_default(), generation);
        }
    }
    Ok(compared)
}

fn decide(
    plane: &mut dyn ControlPlane,
    (assignor, topics, members): (Assignor, &PartitionCounts, &BTreeMap<String, Subscriber>),
    model: &BTreeMap<String, String>,
) -> Result<Option<Difference>, Error> {
    // The assignor gets only subscribed topics.
    let mut topics = topics.clone();
    topics.retain(|name, _| members.values().any(|member| member.topics.contains(name)));
    let all = members.iter().map(|(id, member)| Member {
        id,
        instance: &member.instance,
        topics: &member.topics,
        owned: &member.owned,
        generation: member.generation,
    });
    let question = JsonRequest {
        assignor,
        topics: &topics,
        members: all.collect(),
    };
    let fields = differing(model, &ask(plane, Part::Assignors, &question)?);
    let subscriptions: BTreeSet<_> = members.values().map(|member| &member.topics).collect();
    let subscribed = match subscriptions.len() {
        _ if subscriptions.iter().any(|topics| topics.is_empty()) => "a member without topics",
        1 => "equal subscriptions",
        _ => "different subscriptions",
    };
    let line = |member: &Member<'_>| {
        let instance = member
            .instance
            .as_ref()
            .map(|id| format!(" instance={id}"))
            .unwrap_or_default();
        format!(
            "{}:{instance} topics={} owned={}",
            member.id,
            listed(member.topics),
            listed(member.owned)
        )
    };
    Ok((!fields.is_empty()).then(|| Difference {
        part: Part::Assignors,
        kind: format!("{}: {subscribed}", assignor.name()),
        before: question.members.iter().map(line).collect(),
        request: format!("assign the partitions of {topics:?}"),
        fields,
    }))
}
