//! All settings of a topic or a broker, for `kafka-configs --describe --all`.

use models::terms::ids::BrokerId;

use super::cluster::ClusterConfigs;
use super::described::{config, synonym};
use super::names::on_brokers;
use super::topics::of_release;
use super::{ConfigSource, DescribedConfig, Entity};
use crate::tools::release::Release;

/// The settings of brokers, recorded for 3.7, 4.0, 4.2 and 4.4. Each line has a name, two releases, and the default.
const BROKERS: &str = include_str!("brokers.txt");

/// The last release of a setting that the newest release still has.
const NOT_REMOVED: &str = "-";
/// The value of settings without a default.
const NONE: &str = "null";
/// The default in the list that marks a password.
const SECRET: &str = "secret";

/// The start of the names of settings that came after 2.5, with the first release in [`Release`] that has them.
const LATER: [(&str, Release); 31] = [
    ("broker.heartbeat.interval.ms", Release::V2_8),
    ("broker.session.timeout.ms", Release::V2_8),
    ("controller.listener.names", Release::V2_8),
    ("controller.quorum.", Release::V2_8),
    ("controller.quota.window.", Release::V2_8),
    ("initial.broker.registration.timeout.ms", Release::V2_8),
    ("max.connection.creation.rate", Release::V2_8),
    ("metadata.log.", Release::V2_8),
    ("node.id", Release::V2_8),
    ("process.roles", Release::V2_8),
    ("sasl.mechanism.controller.protocol", Release::V2_8),
    ("early.start.listeners", Release::V3_3),
    ("metadata.max.", Release::V3_3),
    ("remote.log.", Release::V3_3),
    ("sasl.login.connect.timeout.ms", Release::V3_3),
    ("sasl.login.read.timeout.ms", Release::V3_3),
    ("sasl.login.retry.backoff.", Release::V3_3),
    ("sasl.oauthbearer.", Release::V3_3),
    ("socket.listen.backlog.size", Release::V3_3),
    ("auto.include.jmx.reporter", Release::V3_4),
    ("producer.id.expiration.", Release::V3_4),
    ("zookeeper.metadata.migration.", Release::V3_4),
    ("group.consumer.", Release::V3_5),
    ("group.coordinator.", Release::V3_5),
    ("log.local.retention.", Release::V3_6),
    ("log.message.timestamp.after.max.ms", Release::V3_6),
    ("log.message.timestamp.before.max.ms", Release::V3_6),
    ("transaction.partition.verification.enable", Release::V3_6),
    ("eligible.leader.replicas.enable", Release::V3_7),
    ("ssl.allow.", Release::V3_7),
    ("telemetry.max.bytes", Release::V3_7),
];

/// Returns the newest protocol of the brokers of a release, the default of `inter.broker.protocol.version`. Kafka: `ApiVersion`,
/// `MetadataVersion`.
fn protocol(release: Release) -> &'static str {
    match release {
        Release::V2_5 => "2.5-IV0",
        Release::V2_8 => "2.8-IV1",
        Release::V3_3 => "3.3-IV3",
        Release::V3_4 => "3.4-IV0",
        Release::V3_5 => "3.5-IV2",
        Release::V3_6 => "3.6-IV2",
        Release::V3_7 => "3.7-IV4",
        Release::V3_8 => "3.8-IV0",
        // Later releases do not have the setting.
        _ => "3.9-IV0",
    }
}

/// Returns the default in a release. `recorded` is that of the first recorded release.
fn default_in(release: Release, name: &str, recorded: &'static str) -> &'static str {
    match name {
        "inter.broker.protocol.version" => protocol(release),
        "log.message.format.version" if release < Release::V3_3 => protocol(release),
        _ => recorded,
    }
}

struct BrokerSetting {
    name: &'static str,
    default: &'static str,
}

fn lines() -> impl Iterator<Item = (&'static str, &'static str, &'static str, &'static str)> {
    let lines = BROKERS.lines().filter(|line| !line.starts_with('#'));
    lines.filter_map(|line| {
        let mut words = line.splitn(4, ' ');
        let (name, since, until) = (words.next()?, words.next()?, words.next()?);
        Some((name, since, until, words.next().unwrap_or_default()))
    })
}

/// Returns true if the tools hide the value of a setting.
pub(super) fn is_secret(name: &str) -> bool {
    lines().any(|(known, _, _, default)| known == name && default == SECRET)
}

/// Returns the settings of the brokers of a release. A release that is not recorded has those of the one before it.
fn of_brokers(release: Release) -> Vec<BrokerSetting> {
    let recorded = [
        (Release::V2_5, "3.7"),
        (Release::V3_8, "3.8"),
        (Release::V4_0, "4.0"),
        (Release::V4_2, "4.2"),
        (Release::V4_4, "4.4"),
    ];
    let place = |name: &str| {
        let place = recorded.iter().position(|(_, known)| *known == name);
        place.expect("the list names only recorded releases")
    };
    let now = recorded.iter().rposition(|(since, _)| *since <= release).unwrap_or(0);
    let has = |since: &str, until: &str| {
        // Settings that 3.7 has last were removed in 4.0.
        let until = if until == "3.7" { "3.8" } else { until };
        place(since) <= now && (until == NOT_REMOVED || now <= place(until))
    };
    let later = || LATER.iter().filter(|(_, first)| release < *first);
    let comes_later = |name: &str| later().any(|(start, _)| name.starts_with(start));
    let settings = lines().filter(|(name, since, until, _)| has(since, until) && !comes_later(name));
    settings
        .map(|(name, _, _, default)| BrokerSetting {
            name,
            default: default_in(release, name, default),
        })
        .collect()
}

impl ClusterConfigs {
    /// Returns the settings that `kafka-configs --describe --all` lists for this entity if the broker `asked` responds.
    pub fn all(&self, entity: &Entity, asked: BrokerId) -> Vec<DescribedConfig> {
        let own = self.described(entity, asked);
        let release = self.edition().release();
        let others: Vec<DescribedConfig> = match entity {
            Entity::BrokerDefault => Vec::new(),
            Entity::Topic(_) => {
                let settings = of_release(release).map(|setting| {
                    // The `settings` of a scenario also take a topic setting that has no name on brokers.
                    let synonyms = self.chain(on_brokers(setting.name).unwrap_or(setting.name), asked);
                    config(setting.name, setting.default, synonyms)
                });
                settings.collect()
            }
            Entity::Broker(id) => {
                let settings = of_brokers(release).into_iter().map(|setting| {
                    let mut synonyms = self.chain(setting.name, *id);
                    synonyms.retain(|synonym| synonym.source != ConfigSource::DefaultConfig);
                    if ["broker.id", "node.id"].contains(&setting.name) {
                        synonyms.push(synonym(ConfigSource::StaticBrokerConfig, setting.name, &id.to_string()));
                    }
                    if ![NONE, SECRET].contains(&setting.default) {
                        let default = self.default_of(setting.name).unwrap_or(setting.default);
                        synonyms.push(synonym(ConfigSource::DefaultConfig, setting.name, default));
                    }
                    config(setting.name, NONE, synonyms)
                });
                settings.collect()
            }
        };
        let is_new = |config: &DescribedConfig| own.iter().all(|known| known.name != config.name);
        let others: Vec<DescribedConfig> = others.into_iter().filter(is_new).collect();
        own.into_iter().chain(others).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tools::configs::{Listing, Settings, describe};
    use crate::tools::release::KafkaRelease;

    fn listed(edition: KafkaRelease, entity: &Entity) -> Vec<String> {
        let files = [("min.insync.replicas".to_owned(), "2".to_owned())];
        let given = ClusterConfigs::new(edition, Settings::from(files));
        describe(entity, Listing::All, &given.all(entity, BrokerId(1))).stdout
    }

    #[test]
    fn topics_have_the_settings_of_their_release() {
        let topic = Entity::Topic("t".to_owned());
        for (edition, count) in [
            (KafkaRelease::Kraft3_7, 31),
            (KafkaRelease::Kraft4_0, 33),
            (KafkaRelease::Kraft4_2, 33),
            (KafkaRelease::Kraft4_4, 37),
        ] {
            assert_eq!(listed(edition, &topic).len(), 1 + count);
        }
        let (old, new) = (
            listed(KafkaRelease::Kraft3_7, &topic),
            listed(KafkaRelease::Kraft4_4, &topic),
        );
        assert_eq!(old[0], "All configs for topic t are:");
        assert_eq!(
            new[1],
            "  cleanup.policy=delete sensitive=false synonyms={DEFAULT_CONFIG:log.cleanup.policy=delete}"
        );
        let line = "  retention.ms=604800000 sensitive=false synonyms={}";
        assert!(new.iter().any(|other| other == line));
        let line = "  min.insync.replicas=2 sensitive=false synonyms={STATIC_BROKER_CONFIG:min.insync.replicas=2, \
                    DEFAULT_CONFIG:min.insync.replicas=1}";
        assert!(old.iter().any(|other| other == line), "{old:?}");
    }

    #[test]
    fn brokers_have_the_protocol_and_the_settings_of_their_release() {
        let has = |edition: KafkaRelease, start: &str| {
            let listed = listed(edition, &Entity::Broker(BrokerId(1)));
            listed.iter().any(|line| line.starts_with(&format!("  {start}")))
        };
        assert!(has(KafkaRelease::Zk2_5, "inter.broker.protocol.version=2.5-IV0 "));
        assert!(has(KafkaRelease::Zk2_5, "log.message.format.version=2.5-IV0 "));
        assert!(has(KafkaRelease::Kraft3_9, "inter.broker.protocol.version=3.9-IV0 "));
        assert!(has(KafkaRelease::Kraft3_9, "log.message.format.version=3.0-IV1 "));
        assert!(has(KafkaRelease::Zk3_9, "process.roles=") && !has(KafkaRelease::Zk2_5, "process.roles="));
        assert!(
            !has(KafkaRelease::Zk2_8, "remote.log.") && !has(KafkaRelease::Kraft4_0, "inter.broker.protocol.version")
        );
    }

    #[test]
    fn brokers_have_as_many_settings_as_recorded() {
        let broker = Entity::Broker(BrokerId(1));
        for (edition, count) in [
            (KafkaRelease::Kraft3_7, 285),
            (KafkaRelease::Kraft4_0, 290),
            (KafkaRelease::Kraft4_2, 321),
            (KafkaRelease::Kraft4_4, 351),
        ] {
            assert_eq!(listed(edition, &broker).len(), 1 + count);
        }
        let listed = listed(KafkaRelease::Kraft4_4, &broker);
        let line =
            "  broker.id=1 sensitive=false synonyms={STATIC_BROKER_CONFIG:broker.id=1, DEFAULT_CONFIG:broker.id=-1}";
        assert!(listed.iter().any(|other| other == line));
        let line = "  delegation.token.secret.key=null sensitive=true synonyms={}";
        assert!(listed.iter().any(|other| other == line));
    }
}
