//! Maps each protocol rule to a small world in which a property fails without the rule and holds with it.

use std::ops::{ControlFlow, Range};

use models::consensus::net::{Faults, Kind, Layer, LinkHealing};
use models::consensus::raft::Config;
use models::consensus::raft::rules::Rules;
use models::consensus::zab;
use models::rules::Switch;
use sim_search::engine::{BfsOptions, SearchError, SearchReport, SearchVerdict};

use super::{Draw, Granularity, QuorumModel, Sampled, liveness};

/// A rule, the property that fails without it, and a world that shows the failure.
#[derive(Clone, Copy)]
pub struct RuleTest {
    /// Entry in the catalogue of bugs, or 0 for a rule without an entry.
    pub entry: u8,
    /// Name of the protocol model.
    pub model: &'static str,
    /// Name of the switch.
    pub switch: &'static str,
    /// Value of the switch that disables the rule.
    pub off: &'static str,
    /// Property that fails without the rule.
    pub property: &'static str,
    /// Source of the rule: a KIP, a ticket, a class, or a part of the Zab protocol.
    pub source: &'static str,
    world: World,
}

pub use super::answer::Answer;

/// World that shows the failure.
#[derive(Clone, Copy)]
enum World {
    /// A search of a metadata quorum.
    Raft(fn(Rules) -> Config, Granularity),
    /// A search of a ZooKeeper ensemble.
    Zab(fn(zab::Rules) -> zab::Config, Granularity),
    /// A search for a fair run in which no leader returns.
    RaftForEver(fn(Rules) -> Config),
}

impl RuleTest {
    /// Searches for the failure with the rule disabled.
    ///
    /// # Errors
    /// Fails if a frontier that does not fit into memory cannot be written to a temporary file.
    pub fn without(&self, threads: usize, max_states: u64) -> Result<Answer, SearchError> {
        self.search(self.off, threads, max_states)
    }

    /// Searches the same world with all rules enabled.
    ///
    /// # Errors
    /// Fails if a frontier that does not fit into memory cannot be written to a temporary file.
    pub fn with(&self, threads: usize, max_states: u64) -> Result<Answer, SearchError> {
        self.search("", threads, max_states)
    }

    /// Samples random runs with the rule disabled. Returns `None` for properties of endless runs and of quiescent
    /// states.
    pub fn sample(&self, draw: Draw, seeds: Range<u64>) -> Option<Sampled> {
        let (model, _) = self.subject(self.off)?;
        (self.property != "leader-active").then(|| model.sample(Some(self.property), draw, seeds))
    }

    /// Returns the world with this value of the switch, or with all rules if `value` is empty. Returns `None` for
    /// searches of endless runs.
    pub fn subject(&self, value: &str) -> Option<(QuorumModel, Granularity)> {
        match self.world {
            World::Raft(world, grain) => Some((QuorumModel::Raft(world(self.rules(base(self.switch), value))), grain)),
            World::Zab(world, grain) => {
                let mut rules = zab::Rules::ALL_ON;
                if !value.is_empty() {
                    rules.set(self.switch, value).expect(KNOWN);
                }
                Some((QuorumModel::Zab(world(rules)), grain))
            }
            World::RaftForEver(_) => None,
        }
    }

    /// Sets the switch to `value`, unless `value` is empty.
    fn rules(&self, mut rules: Rules, value: &str) -> Rules {
        if !value.is_empty() {
            rules.set(self.switch, value).expect(KNOWN);
        }
        rules
    }

    fn search(&self, value: &str, threads: usize, max_states: u64) -> Result<Answer, SearchError> {
        if let World::RaftForEver(world) = self.world {
            return Ok(liveness::of_raft(&world(self.rules(Rules::NEWEST, value)), max_states));
        }
        let (model, grain) = self.subject(value).expect("only a run for ever has none");
        let only = (!value.is_empty()).then_some(self.property);
        let bounds = BfsOptions {
            threads,
            max_states: Some(max_states),
            ..BfsOptions::default()
        };
        let searched = model.search(only, grain, &bounds, &mut |_| ControlFlow::Continue(()))?;
        Ok(answer(&searched.report))
    }
}

/// Reason why setting a switch of the table cannot fail.
const KNOWN: &str = "the table names switches and values that there are";

/// Returns the other rules of the world. Pre-vote is disabled unless it is tested, because it adds messages.
fn base(switch: &str) -> Rules {
    match switch {
        "pre_vote" => Rules::NEWEST,
        _ => Rules::WITHOUT_PRE_VOTE,
    }
}

fn answer<A>(report: &SearchReport<A>) -> Answer {
    let (found, shortest_steps) = match &report.verdict {
        SearchVerdict::Violated { property, trace } => (Some(*property), Some(trace.len())),
        SearchVerdict::Holds | SearchVerdict::Inconclusive(_) => (None, None),
    };
    Answer {
        found,
        shortest_steps,
        distinct_states: report.states,
        is_complete: !matches!(report.verdict, SearchVerdict::Inconclusive(_)),
    }
}

/// All rules.
pub const ALL: &[RuleTest] = &[
    raft(22, "resign_on_restart", "off", "log-matching", "KAFKA-10527", |rules| {
        Config::new(3, rules, Faults::entries(2).with(Kind::Power, 1))
    }),
    raft(
        22,
        "flush_before_ack",
        "off",
        "leader-completeness",
        "KAFKA-10533",
        |rules| {
            Config::new(
                3,
                rules,
                Faults::entries(1).with(Kind::Election, 1).with(Kind::Power, 1),
            )
        },
    ),
    raft(22, "vote_durable", "off", "election-safety", "KIP-595", |rules| {
        Config::new(
            3,
            rules,
            Faults::entries(0).with(Kind::Election, 2).with(Kind::Power, 1),
        )
    }),
    raft(0, "vote_up_to_date", "off", "leader-completeness", "KIP-595", |rules| {
        Config::new(3, rules, Faults::entries(1).with(Kind::Election, 1))
    }),
    raft(0, "fetch_divergence", "off", "committed-stable", "KIP-595", |rules| {
        Config {
            commit_news: Layer::Attached,
            ..Config::new(3, rules, Faults::entries(1).with(Kind::Election, 1))
        }
    }),
    coarse(
        0,
        "commit_own_epoch",
        "off",
        "leader-completeness",
        "KIP-595",
        |rules| Config {
            fetch_max: 1,
            ..Config::new(3, rules, Faults::entries(1).with(Kind::Election, 3))
        },
    ),
    raft(40, "pre_vote", "off", "leader-undisturbed", "KIP-996", |rules| Config {
        followers: Layer::Attached,
        ..Config::new(
            3,
            rules,
            Faults::entries(1).with(Kind::Election, 1).with(Kind::CutOneWay, 1),
        )
    }),
    for_ever(40, "pre_vote", "naive", "KIP-996", |rules| Config {
        healing: LinkHealing::Never,
        ..Config::new(3, rules, endless().with(Kind::Kill, 1))
    }),
    for_ever(40, "check_quorum", "off", "KAFKA-15489", |rules| Config {
        healing: LinkHealing::Never,
        ..Config::new(3, rules, endless().without_end(Kind::Expiry).with(Kind::Cut, 2))
    }),
    raft(41, "voter_identity", "id", "leader-completeness", "KIP-853", |rules| {
        let faults = Faults::entries(1).with(Kind::Election, 1).with(Kind::Wipe, 1);
        Config::new(3, rules, faults)
    }),
    coarse(41, "reconfig_gate", "none", "leader-completeness", "KIP-853", |rules| {
        Config::new(
            4,
            rules,
            Faults::entries(0).with(Kind::Election, 2).with(Kind::Reconfigure, 2),
        )
    }),
    raft(
        41,
        "max_pending_reconfig",
        "many",
        "leader-completeness",
        "KIP-853",
        |rules| {
            Config::new(
                3,
                rules,
                Faults::entries(0).with(Kind::Election, 1).with(Kind::Reconfigure, 2),
            )
        },
    ),
    raft(
        42,
        "controller_resign_coupled",
        "off",
        "leader-active",
        "KAFKA-13104",
        |rules| Config {
            controllers: Layer::Attached,
            commit_news: Layer::Attached,
            ..Config::new(3, rules, Faults::entries(0).with(Kind::Fail, 1))
        },
    ),
    raft(
        42,
        "snapshot_on_promotion",
        "off",
        "metadata-agreement",
        "KAFKA-13100",
        |rules| Config {
            controllers: Layer::Attached,
            commit_news: Layer::Attached,
            ..Config::new(3, rules, Faults::entries(1).with(Kind::Election, 1))
        },
    ),
    raft(
        0,
        "snapshot_committed",
        "off",
        "metadata-agreement",
        "KIP-630",
        |rules| Config {
            controllers: Layer::Attached,
            commit_news: Layer::Attached,
            ..Config::new(3, rules, Faults::entries(1).with(Kind::Kill, 1).with(Kind::Snapshot, 1))
        },
    ),
    // The next two rules back each other up, so each world disables the other one.
    ensemble(
        "election_by_zxid",
        "leader-completeness",
        "FastLeaderElection",
        |rules| {
            let history_checked = Switch::Off;
            let rules = zab::Rules {
                history_checked,
                ..rules
            };
            three(rules, Faults::entries(1).with(Kind::Election, 1).with(Kind::Kill, 1))
        },
    ),
    ensemble(
        "history_checked",
        "leader-completeness",
        "Leader.waitForEpochAck",
        |rules| {
            let election_by_zxid = Switch::Off;
            let rules = zab::Rules {
                election_by_zxid,
                ..rules
            };
            three(rules, Faults::entries(1).with(Kind::Election, 1).with(Kind::Kill, 1))
        },
    ),
    ensemble("accepted_epoch_durable", "one-leader-per-epoch", "Zab 3.3", |rules| {
        let faults = Faults::entries(0).with(Kind::Election, 2);
        three(rules, faults.with(Kind::Kill, 1).with(Kind::Power, 1))
    }),
    ensemble("sync_before_broadcast", "linear-history", "Zab 3.4", |rules| {
        three(rules, Faults::entries(2).with(Kind::Election, 1).with(Kind::Kill, 1))
    }),
    ensemble(
        "epoch_after_history",
        "leader-completeness",
        "ZOOKEEPER-4643",
        |rules| {
            let faults = Faults::entries(1).with(Kind::Election, 2);
            three(rules, faults.with(Kind::Kill, 1).with(Kind::Power, 1))
        },
    ),
    ensemble("log_before_ack", "leader-completeness", "Zab 3.5", |rules| {
        let faults = Faults::entries(1).with(Kind::Election, 1);
        three(rules, faults.with(Kind::Kill, 1).with(Kind::Power, 1))
    }),
    ensemble("quorum_of_acks", "leader-completeness", "Zab 3.5", |rules| {
        three(rules, Faults::entries(1).with(Kind::Election, 1).with(Kind::Kill, 1))
    }),
    // The client loses its connection once and reconnects to another server.
    RuleTest {
        world: World::Zab(
            |rules| serving(rules, Faults::entries(1).with(Kind::Reset, 1).with(Kind::Election, 1)),
            Granularity::RoundTrips,
        ),
        ..ensemble(
            "seen_zxid_checked",
            "reads-go-on",
            "ZooKeeperServer.processConnectRequest",
            |rules| serving(rules, Faults::entries(0)),
        )
    },
    ensemble("session_owner_checked", "writes-in-order", "ZOOKEEPER-417", |rules| {
        serving(rules, Faults::entries(2).with(Kind::Reset, 1))
    }),
];

/// A rule of a ZooKeeper ensemble.
const fn ensemble(
    switch: &'static str,
    property: &'static str,
    source: &'static str,
    world: fn(zab::Rules) -> zab::Config,
) -> RuleTest {
    RuleTest {
        entry: 0,
        model: "zab",
        switch,
        off: "off",
        property,
        source,
        world: World::Zab(world, Granularity::Fine),
    }
}

/// Three servers under these rules.
fn three(rules: zab::Rules, faults: Faults) -> zab::Config {
    zab::Config {
        servers: 3,
        rules,
        faults,
        client: Layer::Absent,
    }
}

/// Three servers and a client.
fn serving(rules: zab::Rules, faults: Faults) -> zab::Config {
    zab::Config {
        client: Layer::Attached,
        ..three(rules, faults)
    }
}

/// Allows an unlimited number of elections.
fn endless() -> Faults {
    Faults::entries(0).without_end(Kind::Election)
}

const fn raft(
    entry: u8,
    switch: &'static str,
    off: &'static str,
    property: &'static str,
    source: &'static str,
    world: fn(Rules) -> Config,
) -> RuleTest {
    RuleTest {
        entry,
        model: "raft",
        switch,
        off,
        property,
        source,
        world: World::Raft(world, Granularity::Fine),
    }
}

const fn coarse(
    entry: u8,
    switch: &'static str,
    off: &'static str,
    property: &'static str,
    source: &'static str,
    world: fn(Rules) -> Config,
) -> RuleTest {
    RuleTest {
        world: World::Raft(world, Granularity::RoundTrips),
        ..raft(entry, switch, off, property, source, world)
    }
}

const fn for_ever(
    entry: u8,
    switch: &'static str,
    off: &'static str,
    source: &'static str,
    world: fn(Rules) -> Config,
) -> RuleTest {
    RuleTest {
        world: World::RaftForEver(world),
        ..raft(entry, switch, off, liveness::LEADER_RETURNS, source, world)
    }
}
