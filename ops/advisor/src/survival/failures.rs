//! The rows of the table, and the ways in which each can hit a partition.

use std::collections::BTreeSet;

use super::Cluster;
use crate::audit::site::Site;
use crate::audit::{Condition, FailureDomain, Voter, Voters};
use crate::racks::{self, QUORUM};

/// A failure or an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Failure {
    Broker,
    TwoBrokers,
    /// The followers drop out of the ISR one after the other, and then the leader fails.
    LagThenLeader,
    Rack,
    /// The link between two racks is cut, and then the one with the leader fails.
    LinkThenRack,
    /// As many voters fail as the others can do without.
    Minority,
    /// So many voters fail that the others have no majority.
    Controllers,
    Blackout,
    /// A rolling restart that waits for a complete ISR after each broker.
    Restart,
    /// One that stops the next broker before the last one has caught up.
    HastyRestart,
}

impl Failure {
    /// Returns the name for JSON.
    pub fn name(self) -> &'static str {
        match self {
            Self::Broker => "broker",
            Self::TwoBrokers => "two-brokers",
            Self::LagThenLeader => "lag-then-leader",
            Self::Rack => "rack",
            Self::LinkThenRack => "link-then-rack",
            Self::Minority => "minority",
            Self::Controllers => "controllers",
            Self::Blackout => "blackout",
            Self::Restart => "rolling-restart",
            Self::HastyRestart => "hasty-restart",
        }
    }

    pub(super) fn is_restart(self) -> bool {
        matches!(self, Self::Restart | Self::HastyRestart)
    }

    /// Returns the number of its faults, if it is a failure that replication is meant to survive.
    pub(super) fn faults(self) -> Option<usize> {
        match self {
            Self::Broker | Self::Rack => Some(1),
            Self::TwoBrokers | Self::LagThenLeader | Self::LinkThenRack => Some(2),
            Self::Minority | Self::Controllers | Self::Blackout | Self::Restart | Self::HastyRestart => None,
        }
    }
}

/// One way in which a failure hits a partition.
pub(super) struct Hit<'c> {
    pub failure: Failure,
    /// The broker or the rack, if a single one fails.
    pub domain: Option<FailureDomain>,
    pub site: Site<'c>,
}

/// What can fail together in a cluster.
pub(super) struct Domains<'c> {
    cluster: &'c Cluster,
    has_two_brokers: bool,
    /// The voters of the cluster, or three separate ones if it does not show any.
    quorum: Voters,
}

impl<'c> Domains<'c> {
    pub(crate) fn of(cluster: &'c Cluster) -> Self {
        let quorum = cluster.voters.clone().unwrap_or_else(|| {
            let mut usual = cluster.base.clone();
            racks::set_voters(&mut usual, QUORUM);
            Voters::of(&usual, &cluster.racks)
        });
        Self {
            cluster,
            has_two_brokers: cluster.brokers().len() > 1,
            quorum,
        }
    }

    /// Returns all hits of a partition with a leader.
    pub(crate) fn hits(&self, condition: &Condition) -> Vec<Hit<'_>> {
        let live = condition.live();
        let mut hits = self.hits_of_racks(condition);
        let mut add = |failure, domain, site| hits.push(Hit { failure, domain, site });
        let of_brokers = |ids: &[u32]| {
            self.site(
                condition,
                |id| ids.contains(&id),
                |voter| voter.is_broker && ids.contains(&voter.id),
            )
        };
        let combined = self.voters().filter(|voter| voter.is_broker).map(|voter| voter.id);
        let brokers: BTreeSet<u32> = live.iter().copied().chain(combined).collect();
        for id in &brokers {
            add(Failure::Broker, Some(FailureDomain::Broker(*id)), of_brokers(&[*id]));
            // A pair with the same broker twice stands for one with a broker that has no replica.
            for other in brokers
                .iter()
                .filter(|other| *other > id || brokers.len() == 1 && self.has_two_brokers)
            {
                add(Failure::TwoBrokers, None, of_brokers(&[*id, *other]));
            }
        }
        if let [leader, followers @ ..] = live
            && !followers.is_empty()
        {
            add(
                Failure::LagThenLeader,
                None,
                Site {
                    brokers: vec![*leader],
                    lagging: followers.to_vec(),
                    ..Site::default()
                },
            );
        }
        let necessary = fewest_necessary(&self.quorum);
        // The rows of a broker and of a rack have the failure of a voter that runs there.
        let has_separate_voters = self.voters().any(|voter| !voter.is_broker && voter.rack.is_none());
        if necessary > 2 || necessary == 2 && has_separate_voters {
            add(Failure::Minority, None, self.of_voters(live, necessary - 1));
        }
        add(Failure::Controllers, None, self.of_voters(live, necessary));
        for failure in [Failure::Blackout, Failure::Restart, Failure::HastyRestart] {
            add(
                failure,
                None,
                Site {
                    brokers: live.to_vec(),
                    ..Site::default()
                },
            );
        }
        hits
    }

    fn hits_of_racks(&self, condition: &Condition) -> Vec<Hit<'_>> {
        let live = condition.live();
        let mut hits = Vec::new();
        let mut add = |failure, domain, site| hits.push(Hit { failure, domain, site });
        let with_replicas: BTreeSet<&String> = live.iter().filter_map(|id| self.rack_of(*id)).collect();
        let with_voters: BTreeSet<&String> = self.voters().filter_map(|voter| voter.rack.as_ref()).collect();
        let of_rack = |rack| {
            self.site(
                condition,
                |id| self.rack_of(id) == Some(rack),
                |voter| voter.rack.as_ref() == Some(rack),
            )
        };
        for rack in with_replicas.union(&with_voters).copied() {
            let site = of_rack(rack);
            for other in with_replicas
                .iter()
                .filter(|other| **other != rack && !site.brokers.is_empty())
            {
                let apart = of_rack(other);
                let voters = site.voters.or(apart.voters);
                add(
                    Failure::LinkThenRack,
                    None,
                    Site {
                        voters,
                        apart: apart.brokers,
                        apart_voters: apart.own_voters,
                        ..site.clone()
                    },
                );
            }
            add(Failure::Rack, Some(FailureDomain::Rack(rack.clone())), site);
        }
        hits
    }

    fn voters(&self) -> impl Iterator<Item = &'c Voter> {
        self.cluster.voters.iter().flat_map(Voters::running)
    }

    fn rack_of(&self, broker: u32) -> Option<&'c String> {
        let of_voter = || {
            self.voters()
                .find(|voter| voter.is_broker && voter.id == broker)?
                .rack
                .as_ref()
        };
        self.cluster.racks.get(&broker).or_else(of_voter)
    }

    /// The trial has all voters only if they make a difference.
    fn site(
        &self,
        condition: &Condition,
        has_broker: impl Fn(u32) -> bool,
        has_voter: impl Fn(&Voter) -> bool,
    ) -> Site<'c> {
        let own_voters: Vec<u32> = self
            .voters()
            .filter(|voter| has_voter(voter))
            .map(|voter| voter.id)
            .collect();
        Site {
            brokers: condition.live().iter().copied().filter(|id| has_broker(*id)).collect(),
            voters: self
                .cluster
                .voters
                .as_ref()
                .filter(|voters| !own_voters.is_empty() || !voters.survives(0)),
            own_voters,
            ..Site::default()
        }
    }

    /// Returns so many voters, those with a replica first.
    fn of_voters(&self, live: &[u32], count: usize) -> Site<'_> {
        let has_replica = |voter: &Voter| voter.is_broker && live.contains(&voter.id);
        let mut running: Vec<&Voter> = self.quorum.running().collect();
        running.sort_by_key(|voter| !has_replica(voter));
        if count == 1 && self.quorum.survives(1) {
            // The row of one broker has the failure of a combined node.
            running.retain(|voter| !voter.is_broker);
        }
        running.truncate(count);
        Site {
            brokers: running
                .iter()
                .filter(|voter| has_replica(voter))
                .map(|voter| voter.id)
                .collect(),
            own_voters: running.iter().map(|voter| voter.id).collect(),
            voters: Some(&self.quorum),
            ..Site::default()
        }
    }
}

/// Returns the fewest running voters without which the others have no majority.
pub(super) fn fewest_necessary(voters: &Voters) -> usize {
    (1..voters.all.len())
        .find(|count| !voters.survives(*count))
        .unwrap_or(1)
}
