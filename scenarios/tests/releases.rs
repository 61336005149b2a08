//! Checks that each row of the table of releases reaches the tools, the settings and the list of defects.

use models::levels::{self, metadata_version};
use models::rules::defects::{self, DEFECTS};
use models::rules::{ControlPlane, FeatureRelease, NEWEST, RELEASES, RulesInForce, release_named, releases};
use scenarios::bugs::Catalogue;
use scenarios::bugs::releases::named;
use sim_cluster::Cluster;
use sim_formats::preset::{of_release, releases_of};
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::names::switch_value;
use sim_formats::scenario::schema::{Control, Scenario, Topic};
use sim_formats::scenario::settings::{self, node_setting};
use sim_tools::tools::KafkaRelease;

fn cluster_of(preset: &str) -> Scenario {
    let control = match release_named(preset) {
        Some((ControlPlane::ZooKeeper, _)) => Control::ZooKeeper {
            ensemble: 1,
            protocol: None,
            session: None,
        },
        _ => Control::kraft([101]),
    };
    let mut scenario = Scenario::new("release", control, [1]);
    scenario.topics.push(Topic::new("t", [[1]]));
    preset.clone_into(&mut scenario.preset);
    scenario
}

#[test]
fn a_user_can_name_each_release() {
    for row in RELEASES {
        let (major, minor) = row.version;
        let preset = of_release(&format!("{major}.{minor}.1"), Some(row.control_plane));
        assert_eq!(preset, Ok(Some(row.preset.name)));
        assert!(releases_of(row.preset.name).is_some(), "{}", row.preset.name);
    }
}

#[test]
fn the_tools_know_each_release() {
    for preset in releases() {
        let (control_plane, _) = release_named(preset.name).unwrap();
        assert_eq!(
            KafkaRelease::of_preset(preset.name).unwrap().control_plane(),
            control_plane
        );
        let mut cluster = Cluster::owning(cluster_of(preset.name), 0).unwrap();
        let mut output = |command: &str| cluster.submit(command).unwrap().unwrap().stdout_text();
        let of_topic = output("kafka-configs --describe --all --entity-type topics --entity-name t");
        let of_broker = output("kafka-configs --describe --all --entity-type brokers --entity-name 1");
        assert!(
            of_topic.contains(" cleanup.policy=delete "),
            "{}: {of_topic}",
            preset.name
        );
        assert!(of_broker.contains(" num.io.threads=8 "), "{}: {of_broker}", preset.name);
        if control_plane == ControlPlane::Kraft {
            let level = levels::Release::parse(preset.name).unwrap().metadata_version();
            let finalized = format!("FinalizedVersionLevel: {}", metadata_version::name(level).unwrap());
            let features = output("kafka-features describe");
            assert!(features.contains(&finalized), "{}: {features}", preset.name);
        }
    }
}

#[test]
fn each_release_has_the_settings_of_its_control_plane_and_the_newest_has_the_last_defaults() {
    let session_timeout = node_setting("zookeeper.session.timeout.ms").unwrap();
    for row in RELEASES {
        let default = session_timeout.default_in(settings::Release::of_preset(row.preset.name));
        assert_eq!(
            default.is_some(),
            row.control_plane == ControlPlane::ZooKeeper,
            "{row:?}"
        );
    }
    for column in settings::Release::ALL {
        assert_eq!(settings::Release::of_preset(column.name()), column);
    }
    let last = settings::Release::ALL.last().copied();
    for name in [NEWEST, "kraft-4.99", "kraft-99.0"] {
        assert_eq!(Some(settings::Release::of_preset(name)), last, "{name}");
    }
}

#[test]
fn each_release_with_kraft_has_the_preset_and_the_levels_of_its_row() {
    let rows = FeatureRelease::all(ControlPlane::Kraft);
    assert_eq!(levels::Release::ALL.len(), rows.len());
    for (release, row) in levels::Release::ALL.into_iter().zip(rows) {
        assert_eq!(release.preset(), row.preset.name);
        let first = metadata_version::parse(&format!("{release}-IV0"));
        assert_eq!(first, Some(row.first_metadata_version));
        assert_eq!(
            metadata_version::parse(&release.to_string()),
            Some(release.metadata_version())
        );
    }
}

#[test]
fn a_new_cluster_has_the_rules_of_its_preset() {
    for preset in models::rules::PRESETS {
        let rules = cluster_of(preset.name).rules_in_force().unwrap();
        assert_eq!(rules, RulesInForce::of_preset(preset), "{}", preset.name);
    }
}

#[test]
fn the_list_of_defects_agrees_with_the_cards_of_the_catalogue() {
    // Advice and autopsies name these, so they must not be claimed for a release that their cards leave out.
    let exact = [
        defects::MOVED_ELR,
        defects::MIN_ISR,
        defects::MISSED_DEPOSITION,
        defects::REPLACED_TARGET,
        defects::EMPTIED_ELR,
        defects::KAFKA_19522,
        defects::KAFKA_15665,
    ];
    let catalogue = Catalogue::embedded().unwrap();
    for defect in DEFECTS {
        let page = format!(
            "{}/../{}",
            env!("CARGO_MANIFEST_DIR"),
            defect.page.split('#').next().unwrap()
        );
        assert!(std::path::Path::new(&page).exists(), "{page}");
        let Some(bug) = catalogue.find(defect.name) else {
            assert!(!exact.contains(defect), "{} has no card", defect.name);
            continue;
        };
        let (switch, value) = defect.fix[0];
        let safeguard = bug.card.safeguard.get(switch).map(switch_value);
        assert_eq!(safeguard.as_deref(), Some(value), "{}", defect.name);
        for preset in releases().map(|preset| preset.name) {
            let is_unfixed = |scenario: &Scenario| defect.is_unfixed(&scenario.rules_in_force().unwrap());
            let cluster = cluster_of(preset);
            let is_as_on_card = match named(bug, preset) {
                // With ZooKeeper it was never fixed, so there it has the entry `stale-expansion`.
                Some(_) if defect.name == "kip-903" && preset.starts_with("zk") => !is_unfixed(&cluster),
                Some(range) => is_unfixed(&changed(&cluster, &range.with)),
                None => !exact.contains(defect) || !is_unfixed(&cluster),
            };
            assert!(is_as_on_card, "{} under {preset}", defect.name);
        }
    }
}
