//! Sends the requests for one snapshot, and turns each failure into a gap.
//!
//! # A running cluster
//!
//! With `--bootstrap-server`, `sim` reads the topics, the reassignments, the metadata quorum, the release, and the
//! racks and settings of the brokers. Apart from the login, it sends only `ApiVersions`, `Metadata`, `DescribeCluster`,
//! `DescribeTopicPartitions`, `DescribeConfigs`, `DescribeQuorum`, `ListPartitionReassignments`, `DescribeLogDirs` and
//! `DescribeAcls`.
//!
//! Kafka silently hides topics that the user may not describe. To detect that, `sim` compares the topics with the logs
//! of all brokers. If a broker may be down, it also compares them with the names in the ACLs. It then asks for each
//! missing name, and for a topic that does not exist, with a request that cannot create them. An authorizer may
//! therefore log refusals. An authorizer without ACLs can still hide a topic whose replicas are all down.
//!
//! Anything that the cluster refuses or does not send in time is listed after `Not known:`, and in the `gaps` of the
//! JSON. The exit code is then 3 instead of 0.

use std::collections::BTreeMap;
use std::time::Instant;

use kafka_protocol::messages::{ApiKey, ApiVersionsResponse, DescribeQuorumRequest, ListPartitionReassignmentsRequest};
use models::rules::{ControlPlane, FeatureRelease};
use models::terms::ids::BrokerId;
use sim_core::words::truncated_list;
use sim_formats::preset::{INTER_BROKER_PROTOCOL, preset_of};
use sim_search::in_order::map_in_order;
use sim_tools::tools::features::METADATA_VERSION;

use crate::brokers::{self, Brokers};
use crate::client::Client;
use crate::config::ClientConfig;
use crate::connection::Address;
use crate::error::{Error, Failure, printable};
use crate::quorum::{self, QuorumTables};
use crate::settings::{self, Setting};
use crate::snapshot::{Gap, Part, Snapshot};
use crate::topics::{self, Listing};
use crate::visibility::{self, Stored, Witnesses};

/// Maximum number of connections at a time.
const THREADS_MAX: usize = 64;
/// The brokers that are asked for the quorum. One of them may be cut off from the controllers.
const QUORUM_SOURCES: usize = 3;
/// Number of brokers that a gap lists.
const NAMES_MAX: usize = 5;
const ELR_FEATURE: &str = "eligible.leader.replicas.version";
/// The key of `LeaderAndIsr`, which only brokers with ZooKeeper offer. Kafka 4.0 has removed it from the protocol.
const LEADER_AND_ISR: i16 = 4;

/// Reads a cluster. `servers` has addresses such as `kafka1:9092`, with commas between them.
///
/// # Errors
/// If an address is malformed, or if no broker at these addresses lists the brokers of its cluster.
pub fn read(servers: &str, config: &ClientConfig) -> Result<Snapshot, Error> {
    let end = Instant::now() + config.total_timeout;
    let (mut source, mut brokers) = bootstrap(servers, config, end)?;
    let mut snapshot = Snapshot::default();
    let mut visits = visit(&mut source, &brokers, config, end);
    if let Some(mut connected) = visits.connected.take() {
        // The first broker is cut off from the controllers, so its metadata may be old.
        if let Ok(newer) = brokers::read(&mut connected) {
            (source, brokers) = (connected, newer);
        }
    }
    snapshot.add_release(source.offered(), &visits.settings);
    snapshot.add_quorum(visits.quorum.clone(), &brokers);
    snapshot.add_broker_settings(&visits.settings);
    match topics::list(&mut source) {
        Ok(mut listing) => {
            // With a silent quorum, this request would only wait for a second timeout.
            let moves = match visits.quorum {
                Err(Failure::TimedOut) => Err(Failure::TimedOut),
                Ok(_) | Err(_) => add_reassignments(&mut source, &brokers, snapshot.has_zookeeper, &mut listing),
            };
            snapshot.note(Part::Reassignments, "the running reassignments", moves);
            snapshot.add_topics(&mut source, &mut listing);
            let has_no_authorizer = |own: &Vec<Setting>| settings::value(own, "authorizer.class.name").is_none();
            let mut all_settings = visits
                .settings
                .iter()
                .filter_map(|(_, own)| own.as_ref().ok())
                .peekable();
            let witnesses = Witnesses {
                may_have_authorizer: all_settings.peek().is_none() || !all_settings.all(has_no_authorizer),
                runs_all_brokers: brokers.lists_fenced && brokers.running().count() == brokers.endpoints.len(),
                stored: visits.stored,
            };
            // Without ZooKeeper, this check would only wait for a second timeout.
            let visible = if snapshot.is_zookeeper_silent {
                Err(Failure::TimedOut)
            } else {
                visibility::check(&mut source, &listing, &witnesses)
            };
            snapshot.note(
                Part::Topics,
                "whether there are topics that this user may not describe",
                visible,
            );
        }
        Err(why) => snapshot.note(Part::Topics, "the topics", Err(why)),
    }
    snapshot.brokers = brokers.endpoints;
    snapshot.gaps.sort_by_key(|gap| gap.part);
    Ok(snapshot)
}

/// Returns the first of the given brokers that responds. All are asked at once, so that their timeouts do not add up.
fn bootstrap<'c>(servers: &str, config: &'c ClientConfig, end: Instant) -> Result<(Client<'c>, Brokers), Error> {
    let parse = |text: &str| {
        let help = "write HOST:PORT, such as localhost:9092";
        let refuse = || Error::new(format!("`{}` is not the address of a broker", printable(text)), help);
        Address::parse(text.trim()).ok_or_else(refuse)
    };
    let addresses = servers
        .trim_end_matches(',')
        .split(',')
        .map(parse)
        .collect::<Result<Vec<_>, _>>()?;
    let attempts = map_in_order(&addresses, THREADS_MAX, |address| {
        let mut client = Client::connect(address, config, end)?;
        brokers::read(&mut client).map(|brokers| (client, brokers))
    });
    let (mut found, mut failures) = (Vec::new(), Vec::new());
    for (address, attempt) in addresses.iter().zip(attempts) {
        match attempt {
            Ok(pair) => found.push(pair),
            Err(why) => failures.push((address, why)),
        }
    }
    if found
        .windows(2)
        .any(|pair| pair[0].1.cluster_id != pair[1].1.cluster_id)
    {
        let help = "give the brokers of one cluster at a time";
        return Err(Error::new("the addresses belong to different clusters", help));
    }
    found.into_iter().next().ok_or_else(|| {
        let reasons: Vec<String> = failures
            .iter()
            .map(|(address, why)| format!("{address}: {why}"))
            .collect();
        // A broker that has responded shows more than one that is down.
        let is_down = |why: &Failure| matches!(why, Failure::TimedOut | Failure::Unreachable(_));
        let most_useful = failures.iter().map(|(_, why)| why).min_by_key(|why| is_down(why));
        let message = format!("cannot read the cluster at {}", reasons.join("; "));
        Error::new(message, most_useful.map_or("", Failure::help))
    })
}

/// The responses of all running brokers.
struct Visits<'c> {
    settings: Vec<(BrokerId, Result<Vec<Setting>, Failure>)>,
    stored: Vec<Result<Stored, Failure>>,
    quorum: Result<QuorumTables, Failure>,
    /// A broker that reaches the quorum, if the first one does not.
    connected: Option<Client<'c>>,
}

/// Asks each broker for its settings and its logs, and some for the quorum.
fn visit<'c>(source: &mut Client<'c>, brokers: &Brokers, config: &'c ClientConfig, end: Instant) -> Visits<'c> {
    let running: Vec<_> = brokers.running().enumerate().collect();
    let ask_all = || {
        map_in_order(&running, THREADS_MAX, |(at, broker)| {
            let mut client = match Client::connect(&brokers::address(broker), config, end) {
                Ok(client) => client,
                Err(why) => return (((broker.id, Err(why.clone())), Err(why)), None),
            };
            let settings = settings::of_broker(&mut client, broker.id);
            let stored = visibility::stored(&mut client);
            let is_asked = *at < QUORUM_SOURCES && client.version::<DescribeQuorumRequest>().is_some();
            let tables = is_asked.then(|| quorum::read(&mut client, &brokers.cluster_id).ok());
            (
                ((broker.id, settings), stored),
                tables.flatten().map(|tables| (tables, client)),
            )
        })
    };
    let (quorum, responses) = std::thread::scope(|scope| {
        let quorum = scope.spawn(|| quorum::read(source, &brokers.cluster_id));
        let responses = ask_all();
        (quorum.join().expect("a request does not panic"), responses)
    });
    let ((settings, stored), others): ((Vec<_>, Vec<_>), Vec<_>) = responses.into_iter().unzip();
    let (quorum, connected) = match (quorum, others.into_iter().flatten().next()) {
        (Err(_), Some((tables, client))) => (Ok(tables), Some(client)),
        (quorum, _) => (quorum, None),
    };
    Visits {
        settings,
        stored,
        quorum,
        connected,
    }
}

fn add_reassignments(
    source: &mut Client<'_>,
    brokers: &Brokers,
    has_zookeeper: bool,
    listing: &mut Listing,
) -> Result<(), Failure> {
    let is_offered = source.version::<ListPartitionReassignmentsRequest>().is_some();
    let controller = brokers.running().find(|broker| Some(broker.id) == brokers.controller);
    match controller.filter(|_| has_zookeeper && is_offered) {
        Some(broker) => topics::add_reassignments(&mut source.connect_other(&brokers::address(broker))?, listing),
        None => topics::add_reassignments(source, listing),
    }
}

impl Snapshot {
    fn note(&mut self, part: Part, subject: &str, result: Result<(), Failure>) {
        self.gaps.extend(result.err().map(|why| Gap {
            part,
            subject: subject.to_owned(),
            reason: why.to_string(),
        }));
    }

    /// Adds one gap for all topics that lack a part, with the first reason.
    fn note_topics(&mut self, part: Part, subject: &str, failures: Vec<&Failure>) {
        let Some(&why) = failures.first() else { return };
        let noun = if failures.len() == 1 { "topic" } else { "topics" };
        let subject = format!("{subject} of {} {noun}", failures.len());
        self.note(part, &subject, Err(why.clone()));
    }

    fn add_release(&mut self, offered: &ApiVersionsResponse, brokers: &[(BrokerId, Result<Vec<Setting>, Failure>)]) {
        let setting = |name: &str| {
            brokers
                .iter()
                .find_map(|(_, own)| settings::value(own.as_ref().ok()?, name))
        };
        let offers = |key: i16| offered.api_keys.iter().any(|api| api.api_key == key);
        self.has_zookeeper = !offers(ApiKey::DescribeQuorum as i16)
            && setting("process.roles").is_none()
            && (offers(LEADER_AND_ISR) || setting("zookeeper.connect").is_some());
        if self.has_zookeeper {
            let line = setting(INTER_BROKER_PROTOCOL).and_then(|version| {
                let mut numbers = version.split(['.', '-']).map(str::parse);
                Some((numbers.next()?.ok()?, numbers.next()?.ok()?))
            });
            self.preset = line.and_then(|line| preset_of(ControlPlane::ZooKeeper, line));
            return;
        }
        let supported = offered
            .supported_features
            .iter()
            .find(|one| one.name.as_str() == METADATA_VERSION);
        self.preset = supported.and_then(|feature| preset_of_level(feature.max_version));
        // Level 22 is the first of Kafka 4.0. A feature that is off is not among the finalized ones.
        if supported.is_some_and(|feature| feature.max_version >= 22) && offered.finalized_features_epoch >= 0 {
            let mut finalized = offered.finalized_features.iter();
            self.has_elr = Some(finalized.any(|one| one.name.as_str() == ELR_FEATURE && one.max_version_level > 0));
        }
    }

    fn add_quorum(&mut self, quorum: Result<QuorumTables, Failure>, brokers: &Brokers) {
        match quorum {
            Ok(tables) => {
                self.controller = tables.leader.try_into().ok();
                self.quorum = Some(tables);
            }
            Err(_) if self.has_zookeeper && brokers.controller.is_some() => {
                self.controller = brokers.controller.map(|id| id.0);
            }
            Err(why) => {
                self.is_quorum_silent = matches!(why, Failure::TimedOut) && !self.has_zookeeper;
                let reason = match why {
                    _ if self.has_zookeeper => "the broker names no controller".to_owned(),
                    Failure::TimedOut => format!("{why}: the controllers may have no majority"),
                    _ => why.to_string(),
                };
                self.gaps.push(Gap {
                    part: Part::Quorum,
                    subject: "the state of the controllers, and so whether the broker's metadata is current".to_owned(),
                    reason,
                });
            }
        }
    }

    fn add_broker_settings(&mut self, brokers: &[(BrokerId, Result<Vec<Setting>, Failure>)]) {
        let mut missing: BTreeMap<String, (&Failure, Vec<BrokerId>)> = BTreeMap::new();
        for (id, own) in brokers {
            match own {
                Ok(own) => self.broker_settings.push_str(&settings::text(*id, own)),
                Err(why) => missing.entry(why.to_string()).or_insert((why, Vec::new())).1.push(*id),
            }
        }
        for (why, ids) in missing.into_values() {
            let noun = if ids.len() == 1 { "broker" } else { "brokers" };
            let subject = format!("the settings of {noun} {}", truncated_list(&ids, NAMES_MAX));
            self.note(Part::BrokerSettings, &subject, Err(why.clone()));
        }
    }

    fn add_topics(&mut self, source: &mut Client<'_>, listing: &mut Listing) {
        let names: Vec<&str> = listing.topics.keys().map(String::as_str).collect();
        let columns = settings::of_topics(source, &names);
        let mut failures = BTreeMap::new();
        for (topic, column) in listing.topics.values_mut().zip(columns) {
            match column {
                Ok(configs) => topic.configs = configs,
                Err(why) => drop(failures.insert(topic.name.clone(), why)),
            }
        }
        let text = |lines: &mut dyn Iterator<Item = String>| lines.map(|line| line + "\n").collect();
        self.topics = text(&mut listing.table(|topic| !failures.contains_key(&topic.name)).into_iter());
        let without_settings = listing.table(|topic| failures.contains_key(&topic.name));
        self.topics_without_settings = text(&mut without_settings.into_iter().filter(|line| line.starts_with('\t')));
        self.note_topics(Part::Topics, "the partitions", listing.refused.iter().collect());
        self.note_topics(Part::TopicSettings, "the settings", failures.values().collect());
        let pages = listing.failed_pages.clone().map_or(Ok(()), Err);
        self.note(Part::Topics, "the eligible leader replicas", pages);
        // A broker reads the settings of topics from ZooKeeper, and all else from its memory.
        self.is_zookeeper_silent = self.has_zookeeper && failures.values().any(|why| *why == Failure::TimedOut);
    }
}

/// Returns the preset of the release whose highest `metadata.version` is this one.
fn preset_of_level(level: i16) -> Option<&'static str> {
    let release = FeatureRelease::of_metadata_version(level.try_into().ok()?)?;
    Some(release.preset.name)
}
