//! Takes each setting from the nodes that decide it, and reports the values that have no effect where they stand.

use std::collections::BTreeSet;

use models::rules::release_named;
use sim_core::words::truncated_list;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::{Control, Scenario};

use super::limits::NAMES_MAX;
use super::nodes::{Node, is_needed};

const REPLICATION_FACTOR: &str = "default.replication.factor";

/// The nodes whose value counts in a KRaft cluster. With ZooKeeper, the controller is one of the brokers.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Decider {
    Brokers,
    Controllers,
    /// The controllers from this release on.
    ControllersFrom((u32, u32)),
    /// With ELR, the active controller stores its own value as the default of the cluster, which outranks the brokers' files.
    ControllersWithElr,
}

/// The direction in which a setting weakens the cluster.
#[derive(Clone, Copy)]
enum Weaker {
    Lower,
    Higher,
}

/// The settings that the controllers decide, and those that can change a row of an audit. The brokers decide all others.
#[rustfmt::skip] // Keeps each setting on one line.
const OWNERS: [(&str, Decider, Option<Weaker>); 15] = [
    // Kafka: ActivationRecordsGenerator.recordsForEmptyLog, KIP-966.
    ("min.insync.replicas", Decider::ControllersWithElr, Some(Weaker::Lower)),
    // Kafka: ConfigurationControlManager.getTopicConfig. Earlier releases ignore the setting on all nodes.
    ("unclean.leader.election.enable", Decider::ControllersFrom((3, 9)), Some(Weaker::Higher)),
    // Kafka: ControllerServer.startup passes these to the QuorumController. Also see `Owners::add_automatic_creation`.
    (REPLICATION_FACTOR, Decider::Controllers, Some(Weaker::Lower)),
    ("num.partitions", Decider::Controllers, None),
    ("broker.session.timeout.ms", Decider::Controllers, Some(Weaker::Higher)),
    ("auto.leader.rebalance.enable", Decider::Controllers, None),
    ("leader.imbalance.check.interval.seconds", Decider::Controllers, None),
    ("unclean.leader.election.interval.ms", Decider::Controllers, None),
    ("controller.quorum.auto.join.enable", Decider::Controllers, None),
    // A coordinator puts these into its request to create the internal topic.
    ("offsets.topic.replication.factor", Decider::Brokers, Some(Weaker::Lower)),
    ("transaction.state.log.replication.factor", Decider::Brokers, Some(Weaker::Lower)),
    ("transaction.state.log.min.isr", Decider::Brokers, Some(Weaker::Lower)),
    ("log.flush.interval.messages", Decider::Brokers, Some(Weaker::Higher)),
    ("replica.lag.time.max.ms", Decider::Brokers, Some(Weaker::Higher)),
    ("zookeeper.session.timeout.ms", Decider::Brokers, Some(Weaker::Higher)),
];

/// The settings that place replicas and their data, and so can change a row of an audit, too.
const PLACEMENT: [&str; 3] = ["broker.rack", "log.dir", "log.dirs"];

fn ownership(name: &str) -> (Decider, Option<Weaker>) {
    let row = OWNERS.iter().find(|(setting, ..)| *setting == name);
    row.map_or((Decider::Brokers, None), |(_, decider, weaker)| (*decider, *weaker))
}

/// Orders the values of a setting. `max` is greater than each number.
fn magnitude(value: &str) -> u64 {
    match value {
        "false" => 0,
        _ => value.parse().unwrap_or(u64::MAX),
    }
}

/// Decides the settings of a cluster.
pub(super) struct Owners<'n> {
    nodes: &'n [(Option<u32>, Node)],
    has_elr: bool,
    pub assumed: Vec<String>,
    /// Those of the assumptions that are about an ignored value which would change a row of an audit.
    pub ignored: Vec<String>,
}

impl<'n> Owners<'n> {
    pub(super) fn new(nodes: &'n [(Option<u32>, Node)], has_elr: bool) -> Self {
        Self {
            nodes,
            has_elr,
            assumed: Vec::new(),
            ignored: Vec::new(),
        }
    }

    fn with_role(&self, has_role: fn(&Node) -> bool) -> Vec<&'n (Option<u32>, Node)> {
        self.nodes.iter().filter(|(_, node)| has_role(node)).collect()
    }

    fn is_of_controllers(&self, name: &str, scenario: &Scenario) -> bool {
        if matches!(scenario.control, Control::ZooKeeper { .. }) {
            return false;
        }
        match ownership(name).0 {
            Decider::Brokers => false,
            Decider::Controllers => true,
            Decider::ControllersFrom(first) => is_at_least(scenario, first),
            // A running broker reports the default of the cluster.
            Decider::ControllersWithElr => self.has_elr && !self.nodes.iter().any(|(_, node)| node.has_reported(name)),
        }
    }

    /// Gives the scenario the value that Kafka uses for a setting which some node has.
    pub(super) fn add(&mut self, name: &str, scenario: &mut Scenario) {
        let mut roles = [
            ("brokers", self.with_role(Node::is_broker)),
            ("controllers", self.with_role(Node::is_controller)),
        ];
        if self.is_of_controllers(name, scenario) {
            roles.reverse();
        }
        let [(owner, owners), (other, others)] = roles;
        let value = self.common_value(name, if owners.is_empty() { &others } else { &owners }, scenario);
        if let Some(value) = &value {
            scenario.settings.insert(name.to_owned(), ConfigValue::of_text(value));
        }
        let (decider, weaker) = ownership(name);
        let used = used_value(name, scenario);
        if owners.is_empty() {
            if weaker.is_some() && !others.iter().any(|(_, node)| node.has_reported(name)) {
                self.assumed.push(format!(
                    "the {owner} have {name}={used}, too: only their value counts, and the input lacks their files"
                ));
            }
            return;
        }
        let is_other = |(_, node): &&&(Option<u32>, Node)| !(node.is_broker() && node.is_controller());
        let mut misplaced = others
            .iter()
            .filter(is_other)
            .filter_map(|(_, node)| node.written(name));
        // Each node has its own `log.dirs`.
        let Some(misplaced) = misplaced.find(|value| *value != used && name != "log.dirs") else {
            return;
        };
        let mut sentence = match value {
            None => format!("{name}={misplaced} is set only on the {other}, where it has no effect"),
            Some(_) => format!("{name}={misplaced} has no effect on the {other}"),
        };
        if decider == Decider::ControllersWithElr && !matches!(scenario.control, Control::ZooKeeper { .. }) {
            sentence += if self.has_elr { " with ELR" } else { " without ELR" };
        }
        if matches!(name, REPLICATION_FACTOR | "num.partitions") && owner == "controllers" && self.creates_topics() {
            sentence += ", except for automatically created topics";
        }
        sentence += &format!(". Kafka uses {used}, the value of the {owner}, so set it there");
        if matches!(decider, Decider::ControllersWithElr | Decider::ControllersFrom(_)) {
            sentence += " or on the topic";
        }
        self.report(name, sentence);
    }

    /// Returns the value of these nodes, or the weakest if they differ: any of them can be the leader or the active controller.
    fn common_value(&mut self, name: &str, nodes: &[&(Option<u32>, Node)], scenario: &Scenario) -> Option<String> {
        let mut values: Vec<&str> = nodes.iter().filter_map(|(_, node)| node.get(name)).collect();
        values.retain(|value| name != "log.dirs" || value.contains(','));
        let first = *values.first()?;
        let weaker = ownership(name).1;
        // A file without an id has settings for all nodes, and a node without a row has no file that could lack the setting.
        let is_for_all = nodes
            .iter()
            .any(|(id, node)| id.is_none() && node.get(name).is_some() || self.has_elr && node.has_reported(name));
        let is_unset = nodes
            .iter()
            .any(|(id, node)| id.is_some() && node.row.is_some() && node.get(name).is_none());
        if weaker.is_some() && is_unset && !is_for_all {
            values.extend(scenario.default_of(name));
        }
        let weakest = match weaker {
            Some(Weaker::Lower) => values.iter().min_by_key(|value| magnitude(value)),
            Some(Weaker::Higher) => values.iter().max_by_key(|value| magnitude(value)),
            None => None,
        };
        let value = weakest.copied().unwrap_or(first);
        let others: BTreeSet<&str> = values.into_iter().filter(|other| *other != value).collect();
        if !others.is_empty() {
            let others = truncated_list(&others, NAMES_MAX);
            let mut sentence = format!("{name}={value} on all nodes, though some have {others}");
            if weaker.is_some() {
                sentence += ". The weakest value counts, so set it alike on all of them";
            }
            self.report(name, sentence);
        }
        (value != "max").then(|| value.to_owned())
    }

    fn creates_topics(&self) -> bool {
        let brokers = self.with_role(Node::is_broker);
        brokers
            .iter()
            .any(|(_, node)| node.get("auto.create.topics.enable") != Some("false"))
    }

    /// Lowers the default replication factor to that of the brokers, which they use for the topics that they create for a client.
    /// Kafka: `DefaultAutoTopicCreationManager`. From 4.3 on, a broker without the setting leaves it to the controller (KAFKA-19655).
    pub(super) fn add_automatic_creation(&mut self, scenario: &mut Scenario) {
        let of_controllers = used_value(REPLICATION_FACTOR, scenario);
        let unset = (!is_at_least(scenario, (4, 3))).then_some("1");
        let brokers = self.with_role(|node| node.is_broker() && !node.is_controller() && node.row.is_some());
        let is_off = |value: &str| value.eq_ignore_ascii_case("false");
        let values = brokers
            .iter()
            .filter(|(_, node)| !node.get("auto.create.topics.enable").is_some_and(is_off))
            .filter_map(|(_, node)| node.get(REPLICATION_FACTOR).or(unset));
        let Some(lowest) = values.min_by_key(|value| magnitude(value)) else {
            return;
        };
        let has_controllers =
            self.is_of_controllers(REPLICATION_FACTOR, scenario) && !self.with_role(Node::is_controller).is_empty();
        if !has_controllers || !self.creates_topics() || magnitude(lowest) >= magnitude(&of_controllers) {
            return;
        }
        for topic in scenario.topics.iter_mut().filter(|topic| topic.assignment.is_none()) {
            topic.replication = topic.replication.or(of_controllers.parse().ok());
        }
        scenario
            .settings
            .insert(REPLICATION_FACTOR.to_owned(), ConfigValue::of_text(lowest));
        let sentence = format!(
            "{REPLICATION_FACTOR}={of_controllers} of the controllers has no effect on automatically created topics. \
             These get {lowest}, the value of the brokers, so set it there, too"
        );
        self.report(REPLICATION_FACTOR, sentence);
    }

    /// Reports the values that an image or an operator has kept from Kafka, unless Kafka uses the same value anyway.
    pub(super) fn add_dropped(&mut self, scenario: &Scenario) {
        for (_, node) in self.nodes {
            for dropped in node
                .ignored
                .iter()
                .filter(|dropped| is_needed(&dropped.name) || dropped.name == "log.dir")
            {
                let used = node
                    .get(&dropped.name)
                    .map_or_else(|| used_value(&dropped.name, scenario), str::to_owned);
                if !dropped.value.is_empty() && !used.eq_ignore_ascii_case(&dropped.value) {
                    self.report(&dropped.name, dropped.sentence.clone());
                }
            }
        }
    }

    fn report(&mut self, name: &str, sentence: String) {
        if self.assumed.contains(&sentence) {
            return;
        }
        if ownership(name).1.is_some() || PLACEMENT.contains(&name) {
            self.ignored.push(sentence.clone());
        }
        self.assumed.push(sentence);
    }
}

fn is_at_least(scenario: &Scenario, first: (u32, u32)) -> bool {
    release_named(&scenario.preset).is_none_or(|(_, version)| version >= first)
}

fn used_value(name: &str, scenario: &Scenario) -> String {
    let given = scenario.settings.get(name).map(ConfigValue::to_string);
    given.unwrap_or_else(|| scenario.default_of(name).unwrap_or_default().to_owned())
}
