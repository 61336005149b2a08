//! No two members of a consumer group process the same partition at the same time.
//! Formula, assumptions and source: `ABOUT`.

use models::Kafka;
use models::config::Config;
use models::coordinator::Partitions;
use models::state::client::Client;
use models::state::slots::{Slot, Value};
use models::terms::ids::ClientId;
use sim_core::{Failure, Property};

use super::About;
use super::shared::subscriber;
use crate::clients::Clients;

/// Claim, formula, assumptions and source.
pub(crate) const ABOUT: About = About {
    name: "group-owns-once",
    claim: "No two members of a consumer group process the same partition at the same time.",
    formula: "□(∀g ∈ Groups, m ≠ n ∈ running(g) : processing(m) ∩ processing(n) = ∅)",
    assumptions: "no member is paused for longer than its session timeout. Such a member learns only from its next request that it \
                  has lost its partitions",
    source: "KIP-62; ConsumerCoordinator, session.timeout.ms, max.poll.interval.ms",
    korean: "컨슈머 그룹의 두 멤버가 같은 파티션을 동시에 처리하지 않는다.",
};

/// Checks the members of all groups.
pub(super) fn check(clients: &Clients) -> Result<(), Failure> {
    let mut groups = clients.groups.iter();
    groups.try_for_each(|group| judge(&group.name, group.shared.first()))
}

/// Returns the partitions that two members process, each with their names.
pub(crate) fn shared<'a>(
    (one, own): (&'a str, &'a Partitions),
    (other, theirs): (&'a str, &'a Partitions),
) -> impl Iterator<Item = (String, [String; 2])> {
    let both = own.intersection(theirs);
    both.map(move |partition| (partition.to_string(), [one.to_owned(), other.to_owned()]))
}

fn judge(group: &str, shared: Option<&(String, [String; 2])>) -> Result<(), Failure> {
    shared.map_or(Ok(()), |(partition, [one, other])| {
        Err(Failure::new(
            group.to_owned(),
            format!("{one} and {other} both process {partition}"),
        ))
    })
}

sim_core::view! { Kafka, Slot, Value;
    /// Two members of one group.
    pub struct TwoMembers(one: ClientId, other: ClientId) {
        first: Client(one),
        second: Client(other),
    }
}

/// No partition has a position in two members.
pub struct GroupOwnsOnce;

impl Property<Kafka> for GroupOwnsOnce {
    type View = TwoMembers<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(ClientId, ClientId)> {
        let members = || config.coordination.iter().flat_map(|own| &own.members);
        let pairs = members().flat_map(|one| members().map(move |other| (one, other)));
        let together = pairs.filter(|(one, other)| one.0 < other.0 && one.1.group == other.1.group);
        together.map(|(one, other)| (*one.0, *other.0)).collect()
    }

    fn check(config: &Config, at: TwoMembers<'_>) -> Result<(), Failure> {
        let (Some(first), Some(second)) = (subscriber(at.first), subscriber(at.second)) else {
            return Ok(());
        };
        let [one, other] = [at.one, at.other].map(|id| config.clients[usize::from(id.0)].name.as_str());
        let group = config.coordination().members[&at.one].group;
        let first = shared((one, &first.member.owned), (other, &second.member.owned)).next();
        judge(&config.coordination().group(group).name, first.as_ref())
    }
}
