//! Symmetry reduction: swaps two interchangeable voters, so that a search can treat both states as one.

use alloc::collections::BTreeMap;

use sim_core::Budget;

use super::ledger::Ledger;
use super::member::{Contact, DelayedFetch, Following, Leading, QuorumState, Role};
use super::rules::PreVote;
use super::{Config, Value};
use crate::consensus::net::{Kind, Layer, Links, Mark, Slot};
use crate::message::raft::{Content, Entry, Fetch, Msg, Vote, VoterKey};
use crate::terms::ids::Offset;
use crate::terms::members::{NodeId, NodeSet};

/// Swaps two voters in all values, and clears fields that no rule and no property reads.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Mirror {
    first: NodeId,
    second: NodeId,
    /// Whether leaders read the high watermark of a fetch.
    news: Layer,
    /// Whether a rule or a property reads if a follower has fetched from its leader.
    contact: Layer,
}

impl Mirror {
    /// Returns a mirror for the two followers of a settled quorum of three, if they are interchangeable.
    ///
    /// Only two places distinguish them: a resigning leader names the first of the most caught-up voters, and a changed voter set is
    /// ordered. Budgets without these events rule out both. Otherwise rules use ids only to send and to compare, and properties treat all
    /// nodes alike. A state and its image therefore have equivalent futures, and equally short paths to a violation.
    pub fn of(config: &Config) -> Option<Self> {
        let ordered = [Kind::Expiry, Kind::Reconfigure, Kind::Fail];
        let alike = ordered.iter().all(|kind| config.faults.left(*kind) == Budget::Left(0));
        let plain = (config.voters, config.observers, config.controllers) == (3, 0, Layer::Absent);
        // A pre-vote reads it, and so does the ledger if a leader must stay.
        let contact = if config.rules.pre_vote == PreVote::Off && !config.leader_must_stay() {
            Layer::Absent
        } else {
            Layer::Attached
        };
        (alike && plain).then_some(Self {
            first: NodeId(2),
            second: NodeId(3),
            news: config.commit_news,
            contact,
        })
    }

    /// Returns a mirror that swaps no nodes, but clears the same fields.
    #[must_use]
    pub fn straight(self) -> Self {
        let second = self.first;
        Self { second, ..self }
    }

    /// Returns the high watermark of a follower, or zero if no leader reads it.
    fn told(self, high_watermark: Offset) -> Offset {
        match self.news {
            Layer::Attached => high_watermark,
            Layer::Absent => Offset::ZERO,
        }
    }

    /// Returns the image of a node.
    fn node(self, id: NodeId) -> NodeId {
        match id {
            id if id == self.first => self.second,
            id if id == self.second => self.first,
            id => id,
        }
    }

    /// Returns the image of a slot.
    pub fn slot(self, slot: Slot) -> Slot {
        match slot {
            Slot::Faults | Slot::Links | Slot::Ledger | Slot::Client => slot,
            Slot::Member(id) => Slot::Member(self.node(id)),
            Slot::Log(id) => Slot::Log(self.node(id)),
            Slot::Controller(id) => Slot::Controller(self.node(id)),
            Slot::Queue(from, to, lane) => Slot::Queue(self.node(from), self.node(to), lane),
        }
    }

    /// Returns the image of a value.
    pub fn value(self, value: &Value) -> Value {
        match value {
            Value::Lent | Value::Faults(_) | Value::Controller(_) => value.clone(),
            Value::Links(links) => Value::Links(self.links(links)),
            Value::Member(member) => {
                let mut member = member.clone();
                member.rewrite(|state| self.state(state));
                member.role = self.role(&member.role);
                Value::Member(member)
            }
            Value::Log(log) => {
                let mut log = log.clone();
                log.rewrite(|entry| self.entry(entry));
                Value::Log(log)
            }
            Value::Queue(queue) => Value::Queue(queue.map(|msg| self.msg(msg))),
            Value::Ledger(ledger) => Value::Ledger(self.ledger(ledger)),
        }
    }

    fn set(self, set: NodeSet) -> NodeSet {
        set.iter().map(|id| self.node(id)).collect()
    }

    fn key(self, key: VoterKey) -> VoterKey {
        let id = self.node(key.id);
        VoterKey { id, ..key }
    }

    fn keyed<T: Clone>(self, map: &BTreeMap<NodeId, T>) -> BTreeMap<NodeId, T> {
        map.iter()
            .map(|(id, content)| (self.node(*id), content.clone()))
            .collect()
    }

    fn parked(self, fetches: &BTreeMap<NodeId, DelayedFetch>) -> BTreeMap<NodeId, DelayedFetch> {
        let mut fetches = self.keyed(fetches);
        for parked in fetches.values_mut() {
            parked.high_watermark = self.told(parked.high_watermark);
        }
        fetches
    }

    fn links(self, links: &Links) -> Links {
        let mut image = Links::default();
        for (from, to) in links.iter() {
            image.mark(Mark::Close(self.node(from), self.node(to)));
        }
        image
    }

    fn state(self, state: &QuorumState) -> QuorumState {
        QuorumState {
            epoch: state.epoch,
            leader: state.leader.map(|id| self.node(id)),
            voted: state.voted.map(|key| self.key(key)),
        }
    }

    fn role(self, role: &Role) -> Role {
        match role {
            Role::Down | Role::Unattached | Role::Resigned => role.clone(),
            Role::Prospective {
                granted,
                refused,
                fetch,
            } => Role::Prospective {
                granted: self.set(*granted),
                refused: self.set(*refused),
                fetch: *fetch,
            },
            Role::Candidate { granted } => Role::Candidate {
                granted: self.set(*granted),
            },
            Role::Leader(leading) => Role::Leader(Leading {
                ends: self.keyed(&leading.ends),
                parked: self.parked(&leading.parked),
                start: leading.start,
            }),
            Role::Follower(following) => Role::Follower(Following {
                leader: self.node(following.leader),
                contact: match (self.contact, following.contact) {
                    (Layer::Absent, Contact::Fetched) => Contact::None,
                    (Layer::Absent | Layer::Attached, contact) => contact,
                },
                ..*following
            }),
        }
    }

    fn entry(self, entry: &Entry) -> Entry {
        let content = match &entry.content {
            Content::LeaderChange(id) => Content::LeaderChange(self.node(*id)),
            Content::Voters(voters) => Content::Voters(voters.iter().map(|key| self.key(*key)).collect()),
            Content::Metadata(_) | Content::Decision(_) | Content::Merged(_) => entry.content.clone(),
        };
        let epoch = entry.epoch;
        Entry { epoch, content }
    }

    fn msg(self, msg: &Msg) -> Msg {
        let entries = |list: &[Entry]| list.iter().map(|entry| self.entry(entry)).collect();
        match msg {
            Msg::Vote(vote) => Msg::Vote(Vote {
                candidate: self.key(vote.candidate),
                voter: self.key(vote.voter),
                ..*vote
            }),
            Msg::Voted {
                ballot,
                epoch,
                leader,
                granted,
            } => Msg::Voted {
                ballot: *ballot,
                epoch: *epoch,
                leader: leader.map(|id| self.node(id)),
                granted: *granted,
            },
            Msg::End(epoch, successor) => Msg::End(*epoch, self.node(*successor)),
            Msg::Current(epoch, leader) => Msg::Current(*epoch, leader.map(|id| self.node(id))),
            Msg::Fetch(fetch) => Msg::Fetch(Fetch {
                replica: self.key(fetch.replica),
                high_watermark: self.told(fetch.high_watermark),
                ..*fetch
            }),
            Msg::Fetched(epoch, fetched) => Msg::Fetched(*epoch, fetched.map(entries)),
            Msg::Snapshot(epoch, list) => Msg::Snapshot(*epoch, entries(list)),
            Msg::Begin(_) | Msg::FetchSnapshot(..) | Msg::Notice(_) => msg.clone(),
        }
    }

    fn ledger(self, ledger: &Ledger) -> Ledger {
        let mut image = ledger.clone();
        image.elected.values_mut().for_each(|set| *set = self.set(*set));
        for committed in &mut image.committed {
            committed.entry = self.entry(&committed.entry);
        }
        image.following = self.keyed(&ledger.following);
        image
    }
}

#[cfg(test)]
mod tests {
    use alloc::collections::BTreeSet;
    use alloc::vec::Vec;

    use sim_core::{ChoiceEnumerator, Scratch};

    use super::*;
    use crate::consensus::net::Faults;
    use crate::consensus::raft::rules::Rules;
    use crate::consensus::raft::settle::settled;
    use crate::consensus::raft::{Flushing, World};

    /// Number of states to check in each quorum.
    const STATES: usize = 150;

    /// Returns the successor states of all combinations of choices.
    fn next(world: &World<'_>) -> Vec<Vec<Value>> {
        let (mut all, mut offers, mut scratch) = (Vec::new(), Vec::new(), Scratch::default());
        world.enabled(&mut offers);
        for offer in &offers {
            let mut enumerator = ChoiceEnumerator::default();
            loop {
                let mut after = world.clone();
                after.apply(offer, &mut enumerator, &mut scratch);
                all.push(after.into_values());
                if !enumerator.advance() {
                    break;
                }
            }
        }
        all
    }

    /// Returns the image of a state. For a straight mirror, this is the state itself.
    fn image(mirror: Mirror, world: &World<'_>, values: &[Value]) -> Vec<Value> {
        let places = world.slots().iter().map(|slot| world.index(mirror.slot(*slot)));
        places.map(|at| mirror.value(&values[at])).collect()
    }

    /// Checks that the successors of a state's image are the images of its successors.
    fn check(config: &Config) {
        let mirror = Mirror::of(config).expect("nothing tells 2 and 3 apart");
        let mut world = settled(config);
        let mut known = alloc::vec![world.values().to_vec()];
        let mut at = 0;
        while let Some(values) = known.get(at).cloned().filter(|_| at < STATES) {
            world.set_values(values.clone());
            let after = next(&world);
            let images: BTreeSet<_> = after.iter().map(|after| image(mirror, &world, after)).collect();
            let mut there = world.clone();
            there.set_values(image(mirror, &world, &values));
            let straight = mirror.straight();
            let found: BTreeSet<_> = next(&there)
                .iter()
                .map(|after| image(straight, &world, after))
                .collect();
            assert!(
                images == found,
                "{:?}: state {at} is told apart from its image",
                config.rules
            );
            // Follow only every third successor, to reach deeper states within the limit.
            known.extend(after.into_iter().skip(at % 3).step_by(3));
            at += 1;
        }
        assert_eq!(at, STATES);
    }

    #[test]
    #[ignore = "slow"]
    fn every_step_has_its_image_whatever_rule_is_off() {
        let faults = Faults::entries(2).with(Kind::Election, 3).with(Kind::Power, 2);
        for (name, words) in Rules::values() {
            let mut rules = Rules::WITHOUT_PRE_VOTE;
            for word in words {
                rules.set(name, word).expect("the table names its own words");
                for flushing in [Flushing::Later, Flushing::AtOnce] {
                    check(&Config {
                        flushing,
                        ..Config::new(3, rules, faults.clone().with(Kind::Cut, 1).with(Kind::Reset, 1))
                    });
                }
            }
        }
    }

    #[test]
    fn a_leader_that_names_its_successor_tells_its_followers_apart() {
        let config = Config::new(3, Rules::NEWEST, Faults::entries(1).with(Kind::Expiry, 1));
        assert_eq!(Mirror::of(&config), None);
    }
}
