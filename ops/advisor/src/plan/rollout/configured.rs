//! Reads the evidence in the files of nodes, and in a scenario.

use std::collections::BTreeMap;

use models::config::TimeModel;
use models::levels::Release;
use models::terms::migration::Mode;
use models::world::migration::MigrationView;
use sim_formats::build::{Refusal, build};
use sim_formats::preset::of_release;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::{Control, Scenario};

use super::evidence::{Evidence, Progress, Role};
use crate::import::Files;

/// Parses a release such as `2.8`, `4.1.1` or `zk-3.9`.
///
/// # Errors
/// If Kafka has no such release.
pub fn parse_release(text: &str) -> Result<Release, String> {
    let release = of_release(text, None)?.and_then(|_| of_version(text.rsplit('-').next()?));
    release.ok_or_else(|| "expected a release of Kafka, such as 4.1".to_owned())
}

/// Returns the release of a version such as `3.9.1` or `3.9-IV0`.
pub(super) fn of_version(version: &str) -> Option<Release> {
    let mut numbers = version.split(['.', '-']).map(|number| number.parse().ok());
    Some(Release::new(numbers.next()??, numbers.next()??))
}

fn texts(settings: &BTreeMap<String, ConfigValue>) -> impl Iterator<Item = (String, String)> {
    settings.iter().map(|(name, value)| (name.clone(), value.to_string()))
}

impl Evidence {
    /// Adds the nodes of properties files, compose files and manifests. Add the output of tools first, because it has ids.
    pub fn add_files(&mut self, files: &Files) {
        self.assumed.extend_from_slice(files.unread());
        let brokers = self.members(Role::Broker).map(|(id, _)| id).collect();
        for (id, file) in files.nodes(&brokers, &mut self.assumed) {
            for (voter, _) in file.voters() {
                self.node(voter).is_controller = true;
            }
            let Some(id) = id else {
                if file.mode().is_some() {
                    self.assumed
                        .push(format!("without {}, because it has no id", file.name));
                }
                continue;
            };
            let node = self.node(id);
            node.is_broker |= file.is_broker();
            node.is_controller |= file.is_controller();
            // The protocol version is no evidence of the release, because an upgrade raises it last.
            let line = file.release.as_ref().map(|release| release.line);
            node.release =
                line.and_then(|(major, minor)| Some(Release::new(major.try_into().ok()?, minor.try_into().ok()?)));
            node.mode = file.mode();
            node.has_file = true;
            node.settings = file.into_settings();
        }
        if self.nodes.values().any(|node| node.has_file) {
            self.assumed
                .push("each node runs with the file that was given".to_owned());
        }
        if files.has_strimzi() {
            self.assumed.push(
                "you take the steps yourself; Strimzi has a procedure of its own, whose state is not read".to_owned(),
            );
        }
        // A broker in KRaft mode has no session, so one that is listed has not restarted with its new file.
        for id in self.znodes.brokers.clone().unwrap_or_default() {
            let node = self.node(id);
            if node.mode == Some(Mode::Kraft) {
                node.mode = Some(Mode::Hybrid);
                node.has_file = false;
                self.assumed.push(format!(
                    "broker {id} does not run with its file yet, because it is in /brokers/ids"
                ));
            }
        }
    }

    /// Adds a scenario as it is before its first step.
    ///
    /// # Errors
    /// If its migration cannot be simulated.
    pub fn add_scenario(&mut self, scenario: &Scenario) -> Result<(), Refusal> {
        let (mode, controllers) = match &scenario.control {
            Control::ZooKeeper { .. } => (
                Mode::ZooKeeper,
                scenario.migration.iter().map(|one| one.controller).collect(),
            ),
            Control::Kraft { controllers } | Control::KraftCombined { nodes: controllers } => {
                (Mode::Kraft, controllers.clone())
            }
        };
        for id in scenario.brokers.iter().chain(&controllers) {
            let node = self.node(id.0);
            node.is_broker = scenario.brokers.contains(id);
            node.is_controller = controllers.contains(id);
            node.is_fenced = scenario.state.down.contains(id) || scenario.state.stopped.contains(id);
            node.release = parse_release(scenario.broker_presets.get(id).unwrap_or(&scenario.preset)).ok();
            node.mode = Some(mode);
            node.settings = texts(&scenario.settings).collect();
            if !node.is_broker {
                node.settings.extend(texts(&scenario.controller_settings));
            }
        }
        if mode == Mode::Kraft {
            self.levels.get_or_insert(scenario.levels());
        }
        if !scenario.script.is_empty() {
            self.assumed
                .push("the cluster as it is before the script of its scenario".to_owned());
        }
        if let Some(migration) = &scenario.migration {
            let mut at_start = scenario.clone();
            at_start.clients.clear();
            let built = build(&at_start, Some(TimeModel::Free))?;
            let world = built.initial();
            self.add_migration(
                migration.controller.0,
                &MigrationView::of(&world).expect("the scenario has a migration"),
            );
        }
        Ok(())
    }

    fn add_migration(&mut self, controller: u32, view: &MigrationView<'_>) {
        for (id, broker) in &view.brokers {
            self.node(id.0).mode = Some(broker.mode);
        }
        self.node(controller).mode = Some(view.driver.mode.unwrap_or(view.driver.configured));
        self.migration_state = Some(view.driver.log.state);
        let end = view.driver.log.end;
        self.quorum.is_stopped = view.driver.mode.is_none();
        self.quorum.leader = view.driver.mode.map(|_| controller);
        self.quorum.epoch = Some(end.epoch.0.into());
        let position = view.nodes.migration.and_then(|node| node.position);
        // Both positions of the model are ends, and Kafka's `/migration` has the offset of the last record.
        self.quorum.high_watermark = Some(i64::from(end.offset.0));
        self.znodes.progress = Some(position.map_or(Progress::NotCopied, |written| {
            Progress::Written(i64::from(written.offset.0) - 1)
        }));
        self.znodes.is_claimed = Some(view.nodes.claimed_in.is_some());
        self.znodes.controller_epoch = Some(view.tree.controller_epoch.0.into());
        let with_session = view.brokers.iter().filter(|(_, broker)| broker.mode != Mode::Kraft);
        self.znodes.brokers = Some(with_session.map(|(id, _)| id.0).collect());
    }
}
