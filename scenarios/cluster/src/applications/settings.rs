//! The settings of consumers, with the defaults of each release.

use models::config::Backoff;
use models::coordinator::group::assignor::{Assignor, Library};
use models::coordinator::group::member::Strategy;
use models::coordinator::group::{Client, member};
use models::library::consumer::{ResetPolicy, Settings};
use sim_core::Span;
use sim_tools::command::steps::Isolation;
use sim_tools::groups::{Protocol, Times};

use crate::context::Core;
use crate::coordinators::ConsumerTimes;
use crate::execution::NotModelled;
use crate::settings::ClusterSettings;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsumerSettings {
    /// `client.id`
    pub client: String,
    /// `group.id`
    pub group: String,
    /// `group.instance.id`
    pub instance: Option<String>,
    pub topics: Vec<String>,
    /// `group.protocol`
    pub protocol: Protocol,
    /// The first value of `partition.assignment.strategy`, or `group.remote.assignor`.
    pub assignor: Assignor,
    /// The further values of `partition.assignment.strategy`.
    pub fallbacks: Vec<Assignor>,
    /// The client library.
    pub library: Library,
    /// The timeouts.
    pub times: Times,
    /// Whether a session of the default length stands for the default of the cluster's release.
    pub follows_release: bool,
    /// `auto.commit.interval.ms`. `None` commits only on request.
    pub auto_commit: Option<Span>,
    /// Whether it commits the offset behind each record that it has read. Its offset then stays before the marker of a transaction.
    pub commits_records: bool,
    /// Whether a partition without a committed offset is read from the beginning (`auto.offset.reset=earliest`).
    pub from_beginning: bool,
    /// Whether it ends without a valid committed offset (`auto.offset.reset=none`).
    pub requires_offset: bool,
    /// The age of the oldest record that it reads without a valid committed offset (`auto.offset.reset=by_duration`, KIP-1106).
    pub reset_age: Option<Span>,
    /// `metadata.max.age.ms`, or `topic.metadata.refresh.interval.ms` of librdkafka.
    pub metadata_age: Span,
    /// `isolation.level`
    pub isolation: Isolation,
}

impl ConsumerSettings {
    /// Returns the settings of `kafka-console-consumer --group`.
    pub fn new(client: impl Into<String>, group: impl Into<String>, topic: impl Into<String>) -> Self {
        Self {
            client: client.into(),
            group: group.into(),
            instance: None,
            topics: vec![topic.into()],
            protocol: Protocol::Classic,
            assignor: Assignor::Range,
            fallbacks: Vec::new(),
            library: Library::Java,
            times: Times::default(),
            follows_release: true,
            auto_commit: Some(Span::from_s(5)),
            commits_records: false,
            from_beginning: false,
            requires_offset: false,
            reset_age: None,
            metadata_age: Span::from_s(300),
            isolation: Isolation::default(),
        }
    }

    /// Uses the consumer protocol with this assignor.
    pub fn with_remote(self, assignor: Assignor) -> Self {
        Self {
            protocol: Protocol::Consumer,
            assignor,
            ..self
        }
    }
}

/// Returns the settings of a consumer for its handlers, unless the release lacks one of its features.
pub(super) fn effective_settings(core: &Core<'_>, settings: &ConsumerSettings) -> Result<Settings, NotModelled> {
    let is_java = settings.library == Library::Java;
    Ok(Settings {
        member: member_settings(&core.settings, settings)?,
        heartbeat: settings.times.heartbeat,
        auto_commit: settings.auto_commit,
        commits_records: settings.commits_records,
        reset: match settings.reset_age {
            _ if settings.requires_offset => ResetPolicy::Fail,
            Some(age) => ResetPolicy::Age(age),
            None if settings.from_beginning => ResetPolicy::Earliest,
            None => ResetPolicy::Latest,
        },
        metadata_age: settings.metadata_age,
        // KIP-447
        require_stable: is_java && core.settings.version() >= (2, 5) || settings.isolation == Isolation::ReadCommitted,
        has_epochs: core.world().config().client_rules().consumer_epoch().is_on(),
        retention: core.settings.group_config().retention,
    })
}

fn member_settings(
    cluster_settings: &ClusterSettings,
    settings: &ConsumerSettings,
) -> Result<member::Settings, NotModelled> {
    let assignors: Vec<Assignor> = [settings.assignor].iter().chain(&settings.fallbacks).copied().collect();
    let is_cooperative = assignors.contains(&Assignor::CooperativeSticky);
    let is_consumer_protocol = settings.protocol == Protocol::Consumer;
    let features = [
        (true, "a group with a coordinator", (0, 9)),
        (assignors.contains(&Assignor::Sticky), "the assignor sticky", (0, 11)),
        (settings.instance.is_some(), "group.instance.id", (2, 3)),
        (settings.reset_age.is_some(), "auto.offset.reset=by_duration", (4, 0)),
        (is_cooperative, "the assignor cooperative-sticky", (2, 4)),
        (is_consumer_protocol, "group.protocol=consumer", (4, 0)),
    ];
    for (_, feature, since) in features.into_iter().filter(|(is_used, ..)| *is_used) {
        cluster_settings.require(feature, since)?;
    }
    // Kafka: `ConsumerConfig`, KIP-62 and KIP-735.
    let session = match cluster_settings.version() {
        _ if !settings.follows_release || settings.times.session != Times::default().session => settings.times.session,
        _ if !cluster_settings.is_at_least("0.10.1.0") => Span::from_s(30),
        version if version < (3, 0) => Span::from_s(10),
        _ => settings.times.session,
    };
    Ok(member::Settings {
        client: Client {
            id: settings.client.clone(),
            host: String::new(),
            instance: settings.instance.clone(),
        },
        topics: settings.topics.iter().cloned().collect(),
        strategy: match settings.protocol {
            Protocol::Classic => Strategy::Classic(assignors),
            Protocol::Consumer => Strategy::Consumer(Some(settings.assignor)),
        },
        library: settings.library,
        session,
        rebalance: settings.times.rebalance,
        join_version: 9,
    })
}

/// Returns the timeouts and the backoff of a Java consumer. Kafka: `ConsumerConfig`.
pub(super) fn java_times(cluster: &ClusterSettings, own: &Settings) -> ConsumerTimes {
    let request = Span::from_s(match (cluster.is_at_least("0.10.1.0"), cluster.is_at_least("2.0.0")) {
        (_, true) => 30,
        (true, false) => 305,
        (false, false) => 40,
    });
    let rest_of_session = own.member.session.saturating_sub(own.heartbeat).max(Span::from_s(1));
    ConsumerTimes {
        request,
        heartbeat: request.min(rest_of_session),
        backoff: Backoff {
            first: Span::from_ms(100),
            max: Span::from_ms(if cluster.is_at_least("3.7.0") { 1_000 } else { 100 }),
        },
    }
}
