//! A cluster, a seed, and commands with their times. The address of a page holds this value, and nothing else reaches a run.

use models::rules::plane;
use scenarios::lab::Words;
use serde::{Deserialize, Serialize};
use sim_cluster::Intervention;
use sim_cluster::compare::{Plane, under_preset};
use sim_formats::build::{MIN_ISR, UNCLEAN, names};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::load;
use sim_formats::scenario::schema::{Control, Scenario, Topic};
use sim_text::input::diagnostic::{Diagnostic, Severity};
use sim_text::input::render::{Color, render_all};
use sim_tools::ids::NodeId;

use crate::words::{say, verbatim};

pub(crate) const FLUSH: &str = "flush.messages";
/// The revision of the rules that added `hasKafkaOrder` to links.
pub(crate) const REVISION_OF_ORDER_FLAG: u32 = 5;
/// The length of a new session in milliseconds.
const FIRST_LENGTH: u64 = 60_000;
/// Maximum number of steps.
const STEPS_MAX: usize = 500;
/// The latest time of a step in milliseconds: ten years.
const TIME_MAX: u64 = 10 * 365 * 24 * 3_600_000;

/// Everything that determines a run. Times are virtual milliseconds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Session {
    /// The text of a scenario file.
    pub scenario: String,
    /// Whether the placement of replicas follows racks. Stored addresses without this field ignore them.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub follows_racks: bool,
    /// Whether brokers get replicas in Kafka's order. Stored addresses without this field have the fixed one.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_kafka_order: bool,
    /// Whether releases before 0.11 have unclean elections by default, and the other defaults of rules revision 6 apply.
    /// Stored addresses lack this field.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_unclean_default: bool,
    /// Whether work takes its measured time. In stored addresses without this field, only a start takes time.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_costs: bool,
    /// The seed, as text: a number of JavaScript has only 53 bits.
    pub seed: String,
    /// The number of events of the scenario's script that happen. Default: all.
    pub events: Option<usize>,
    /// The preset, if it is not that of the scenario.
    pub preset: Option<String>,
    /// `min.insync.replicas` of all topics of the scenario, if it is not their own.
    pub min_isr: Option<u16>,
    /// `unclean.leader.election.enable` of these topics, if it is not their own.
    pub unclean: Option<bool>,
    /// Whether these topics flush each record, if that is not their own setting.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub flush: Option<bool>,
    /// The number of racks over which the nodes are spread, if they do not keep those of the scenario.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub zones: Option<u8>,
    /// Whether orders are written with `acks=1`, and not with `acks=all`.
    pub acks_one: bool,
    /// The time from which orders arrive, if they do.
    pub orders: Option<u64>,
    /// The commands, in the order of their times.
    pub steps: Vec<Step>,
    /// The messages that a learner has held or dropped.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub interventions: Vec<Intervention>,
    /// The earliest end of the run.
    pub until: u64,
    /// The question of a teacher.
    pub question: String,
}

/// Lines of a shell with their time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Step {
    /// The step begins at this time, or when the one before it has ended.
    pub at: u64,
    /// The commands. The cluster settles between two of them, as in `sim run`.
    pub line: String,
    /// Whether the search has added it. The next search replaces such steps.
    pub is_found: bool,
}

impl Step {
    /// Returns the step of a person.
    pub fn new(at: u64, line: impl Into<String>) -> Self {
        Self {
            at,
            line: line.into(),
            is_found: false,
        }
    }
}

/// Returns a topic `orders` with three partitions on these brokers. It has three replicas, if there are enough brokers.
pub fn orders_topic(scenario: &Scenario) -> Topic {
    let ids = || scenario.brokers.iter().map(|id| id.0);
    let copies = scenario.brokers.len().min(3);
    let topic = Topic::new("orders", (0..3).map(|first| ids().cycle().skip(first).take(copies)));
    topic.with(MIN_ISR, if copies == 3 { 2 } else { 1 })
}

impl Session {
    /// Returns a session without commands in which orders arrive.
    pub fn new(scenario: &Scenario, seed: u64) -> Self {
        Self {
            scenario: load::to_ron(scenario),
            follows_racks: !scenario.placement_racks().is_empty(),
            has_kafka_order: true,
            has_unclean_default: true,
            has_costs: true,
            seed: seed.to_string(),
            orders: Some(0),
            until: FIRST_LENGTH,
            ..Self::default()
        }
    }

    /// Returns the session of a new cluster with the topic `orders`, which has this number of replicas on as many brokers.
    pub(crate) fn of_brokers(count: u32) -> Self {
        let ids = 1..=count.clamp(1, 9);
        let mut scenario = Scenario::new("orders", Control::kraft([101]), ids.clone());
        let rows = (0..3).map(|first| ids.clone().cycle().skip(first).take(scenario.brokers.len()));
        let min_isr = i64::from(*ids.end() / 2 + 1);
        scenario.topics = vec![Topic::new("orders", rows).with(MIN_ISR, min_isr)];
        Self::new(&scenario, 0)
    }

    /// Returns the session with three KRaft controllers, because a single one never fails in the model.
    pub(crate) fn with_quorum(mut self) -> Result<Self, Words> {
        let mut scenario = parse_scenario(&self.scenario)?;
        Plane::Kraft.apply(&mut scenario);
        // The first controller keeps its id, which earlier commands may name.
        if let Control::Kraft { controllers } = &mut scenario.control
            && let [first] = controllers[..]
        {
            let free = (101..)
                .map(NodeId)
                .filter(|id| *id != first && !scenario.brokers.contains(id));
            controllers.extend(free.take(2));
        }
        self.scenario = load::to_ron(&scenario);
        Ok(self)
    }

    /// Returns true if both sessions run the same cluster up to their first steps.
    pub(crate) fn begins_like(&self, other: &Self) -> bool {
        let beginning = |session: &Self| Self {
            steps: Vec::new(),
            until: 0,
            question: String::new(),
            ..session.clone()
        };
        beginning(self) == beginning(other)
    }

    pub(crate) fn seed(&self) -> Result<u64, Words> {
        let seed = &self.seed;
        let refusal = || say!("The seed `{seed}` is no number.", "시드 `{seed}`: 숫자가 아닙니다.");
        seed.parse().map_err(|_| refusal())
    }

    /// Refuses a session beyond the limits.
    pub(crate) fn check(&self) -> Result<(), Words> {
        let mut times = self
            .steps
            .iter()
            .map(|step| step.at)
            .chain([self.until])
            .chain(self.orders);
        if self.steps.len() + self.interventions.len() > STEPS_MAX || times.any(|time| time > TIME_MAX) {
            Err(say!(
                "A session has at most {STEPS_MAX} commands and ten years.",
                "세션은 명령 {STEPS_MAX}개와 10년을 넘을 수 없습니다."
            ))
        } else {
            Ok(())
        }
    }

    /// Returns the revision of the rules that added the newest flag of this session. Each flag stands for one change of
    /// what a scenario means, and older links have no other sign of their revision.
    fn implied_revision(&self) -> u32 {
        let flags = [
            (self.has_costs, 11),
            (self.has_unclean_default, 6),
            (self.has_kafka_order, REVISION_OF_ORDER_FLAG),
            (self.follows_racks, 4),
        ];
        let newest = flags.into_iter().find(|(is_set, _)| *is_set);
        newest.map_or(3, |(_, revision)| revision)
    }

    /// Returns the scenario with the changes of this session.
    pub(crate) fn changed_scenario(&self) -> Result<Scenario, Words> {
        let mut scenario = parse_scenario(&self.scenario)?;
        if let Some(preset) = self.preset.as_ref().filter(|preset| **preset != scenario.preset) {
            match (plane(preset), &scenario.control) {
                (Some("zk"), _) => Plane::ZooKeeper.apply(&mut scenario),
                (Some(_), Control::ZooKeeper { .. }) => Plane::Kraft.apply(&mut scenario),
                _ => {}
            }
            scenario = under_preset(&scenario, preset);
        }
        scenario.migrate(self.implied_revision(), self.seed().unwrap_or_default());
        for topic in scenario.topics.iter_mut().filter(|topic| !topic.name.starts_with("__")) {
            let min_isr = self.min_isr.map(|count| (MIN_ISR, ConfigValue::Int(count.into())));
            let unclean = self.unclean.map(|is_on| (UNCLEAN, ConfigValue::Bool(is_on)));
            let settings = min_isr.into_iter().chain(unclean);
            topic
                .config
                .extend(settings.map(|(name, value)| (name.to_owned(), value)));
        }
        if let Some(is_on) = self.flush {
            // The model has one value for all topics.
            scenario
                .topics
                .iter_mut()
                .for_each(|topic| topic.config.retain(|name, _| name != FLUSH));
            scenario.set_on_nodes(FLUSH, &if is_on { 1 } else { i64::MAX }.to_string());
        }
        if let Some(zones @ 1..) = self.zones {
            sim_advisor::racks::spread(&mut scenario, zones.into());
        }
        // The page checks no properties, and some of them do not apply under other rules.
        (scenario.properties, scenario.witnesses) = (Vec::new(), Vec::new());
        let problems = load::check(&scenario, &names());
        match problems.iter().find(|problem| problem.severity == Severity::Error) {
            Some(problem) => Err(verbatim(&problem.message)),
            None => Ok(scenario),
        }
    }
}

/// Parses the text of a scenario file.
pub(crate) fn parse_scenario(text: &str) -> Result<Scenario, Words> {
    let loaded = load::load("scenario", text.as_bytes(), &names());
    loaded
        .map(|loaded| loaded.scenario)
        .map_err(|problems| refusal(&problems))
}

/// Returns the first errors of a file with their lines.
pub(crate) fn refusal(problems: &[Diagnostic]) -> Words {
    verbatim(render_all(&problems[..problems.len().min(2)], Color::Plain).trim_end())
}
