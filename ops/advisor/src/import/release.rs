//! The Kafka release of a container image, of a setting, or of a version number.

use models::rules::{ControlPlane, FeatureRelease};
use sim_formats::preset::preset_of;
use sim_formats::scenario::settings::{Setting, Unit};

/// Kafka's feature releases in Confluent Platform. Source: "Supported Versions and Interoperability" of its documentation
/// (docs.confluent.io/legacy/platform/5.5.15/installation/versions-interoperability.html). Later releases continue the series.
/// The releases of github.com/conduktor/kafka-stack-docker-compose confirm this for 6.2 to 7.2.
const CONFLUENT: [((u32, u32), (u32, u32)); 16] = [
    ((2, 0), (0, 9)),
    ((3, 0), (0, 10)),
    ((3, 1), (0, 10)),
    ((3, 2), (0, 10)),
    ((3, 3), (0, 11)),
    ((4, 0), (1, 0)),
    ((4, 1), (1, 1)),
    ((5, 0), (2, 0)),
    ((5, 1), (2, 1)),
    ((5, 2), (2, 2)),
    ((5, 3), (2, 3)),
    ((5, 4), (2, 4)),
    ((5, 5), (2, 5)),
    ((6, 0), (2, 6)),
    ((6, 1), (2, 7)),
    ((6, 2), (2, 8)),
];

/// A feature release of Kafka, and where the files name it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Release {
    /// Such as `(3, 9)`.
    pub line: (u32, u32),
    /// Such as `apache/kafka:3.9.1`.
    pub source: String,
}

/// Returns the name of an image without its registry, tag and digest, and its tag.
fn parts(image: &str) -> (&str, &str) {
    let image = image.split('@').next().unwrap_or_default();
    let slash = image.rfind('/').map_or(0, |at| at + 1);
    match image[slash..].split_once(':') {
        Some((name, tag)) => (&image[..slash + name.len()], tag),
        None => (image, ""),
    }
}

/// Returns true for images that run a Kafka node.
pub(super) fn is_kafka(image: &str) -> bool {
    let (path, _) = parts(image);
    let name = path.rsplit('/').next().unwrap_or_default();
    matches!(
        name,
        "kafka" | "kafka-native" | "confluent-local" | "cp-kafka" | "cp-server" | "cp-enterprise-kafka"
    )
}

/// Returns the name of an image without its tag and digest.
pub(super) fn repository(image: &str) -> &str {
    parts(image).0
}

/// Returns the release in an image of Kafka.
pub(super) fn of_image(image: &str) -> Option<Release> {
    let (path, tag) = parts(image);
    if !is_kafka(image) || path.contains("debezium/") {
        return None;
    }
    let line = if path
        .rsplit('/')
        .next()
        .is_some_and(|name| name.starts_with("cp-") || name == "confluent-local")
    {
        match of_version(tag)? {
            // 7.0 to 7.9 have Kafka 3.0 to 3.9, and 8.x has 4.x.
            (platform @ 7.., minor) => (platform - 4, minor),
            own => CONFLUENT.iter().find(|(platform, _)| *platform == own)?.1,
        }
    } else if let Some((_, version)) = tag.split_once("kafka-") {
        // Strimzi: `0.45.0-kafka-3.9.0`.
        of_version(version)?
    } else if path.contains("wurstmeister/") {
        // The release of Scala comes first: `2.13-2.8.1`.
        // The last image has Kafka 2.8.1.
        of_version(tag.split_once('-').map_or(tag, |(_, version)| version)).unwrap_or((2, 8))
    } else {
        of_version(tag)?
    };
    Some(Release {
        line,
        source: image.to_owned(),
    })
}

/// Returns the feature release of a version, such as `3.9.1` or `3.9-IV0`.
pub(super) fn of_version(version: &str) -> Option<(u32, u32)> {
    let mut numbers = version.trim().trim_start_matches('v').split(['.', '-']).map(str::parse);
    match (numbers.next()?, numbers.next()?) {
        (Ok(major), Ok(minor)) => Some((major, minor)),
        _ => None,
    }
}

/// Returns the last version of the message format in the table of settings that is not newer than this one.
pub(super) fn known_format(setting: &Setting, version: &str) -> Option<&'static str> {
    let Unit::Word(versions) = setting.unit else {
        return None;
    };
    let line = of_version(version).filter(|_| setting.name == "message.format.version")?;
    versions
        .iter()
        .copied()
        .rfind(|known| of_version(known).is_some_and(|known| known <= line))
}

/// Returns the preset with the rules of a release. A release without a preset has that of the next newer one, and a release
/// that is newer than all presets has the newest one.
pub(super) fn preset(plane: ControlPlane, line: (u32, u32)) -> &'static str {
    preset_of(plane, line).unwrap_or(FeatureRelease::newest(plane).preset.name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tag_of_an_image_names_the_release() {
        for (image, line) in [
            ("apache/kafka:3.9.1", Some((3, 9))),
            ("docker.io/apache/kafka-native:4.0.0", Some((4, 0))),
            ("localhost:5000/apache/kafka:4.1.0@sha256:00", Some((4, 1))),
            ("confluentinc/cp-kafka:7.4.0", Some((3, 4))),
            ("confluentinc/cp-server:5.5.1-1-ubi8", Some((2, 5))),
            ("bitnami/kafka:3.6", Some((3, 6))),
            ("bitnamilegacy/kafka:3.6.1-debian-11-r0", Some((3, 6))),
            ("quay.io/strimzi/kafka:0.45.0-kafka-3.9.0", Some((3, 9))),
            ("wurstmeister/kafka:2.13-2.8.1", Some((2, 8))),
            ("apache/kafka:latest", None),
            ("apache/kafka", None),
            ("localhost:5000/apache/kafka", None),
            ("confluentinc/cp-schema-registry:7.4.0", None),
            ("postgres:16.1", None),
        ] {
            assert_eq!(of_image(image).map(|release| release.line), line, "{image}");
        }
        assert_eq!(of_version("3.9-IV0"), Some((3, 9)));
        assert_eq!(of_version("0.10.2"), Some((0, 10)));
    }

    #[test]
    fn each_release_has_a_preset() {
        assert_eq!(preset(ControlPlane::Kraft, (3, 4)), "kraft-3.3");
        assert_eq!(preset(ControlPlane::ZooKeeper, (3, 4)), "zk-3.9");
        assert_eq!(preset(ControlPlane::Kraft, (9, 0)), models::rules::NEWEST);
    }

    #[test]
    fn each_version_of_the_message_format_is_known() {
        let setting =
            sim_formats::scenario::settings::topic_setting("message.format.version").expect("it is in the table");
        for (version, known) in [
            ("2.5", "2.5-IV0"),
            ("2.8-IV1", "2.5-IV0"),
            ("0.10.1-IV2", "0.10.2"),
            ("3.4", "3.0-IV1"),
        ] {
            assert_eq!(known_format(setting, version), Some(known));
        }
    }
}
