//! The active controller changes feature levels. Kafka: `FeatureControlManager`, `ConfigurationControlManager.updateFeatures`.

use crate::Context;
use crate::control::kraft::{Batch, ControllerSide};
use crate::fact::Fact;
use crate::levels::{Feature, Levels, Release, check_update};
use crate::message::upgrade::{UpdateFeatures, UpgradeCommand};
use crate::metadata::{Record, UpgradeFact, UpgradeRecord};
use crate::terms::ids::Node;
use crate::terms::{Code, TopicSettings};

impl ControllerSide<'_> {
    /// Executes a command of an operator.
    pub(crate) fn on_upgrade_command(&mut self, cx: &mut Context<'_>, command: &UpgradeCommand) -> Result<(), Code> {
        match command {
            UpgradeCommand::UpdateFeatures(request) => self.update_features(cx, request),
            UpgradeCommand::UnregisterBroker(id) => self.unregister_broker(cx, *id),
            UpgradeCommand::UnregisterController(id) => self.unregister_controller(cx, *id),
            // Differs from Kafka: a single controller never fails, so it changes its release without a pause.
            UpgradeCommand::RestartAs(_, release) if release.supports(&self.controller.cluster.levels(cx.config())) => {
                self.activate(cx, *release);
                Ok(())
            }
            UpgradeCommand::RestartAs(..) | UpgradeCommand::FormatStandalone(_) => Err(Code::UnsupportedVersion),
        }
    }

    /// Decides by the rules of this release from now on.
    pub(super) fn activate(&mut self, cx: &mut Context<'_>, release: Release) {
        if self.controller.cluster.active_release(cx.config()) != release {
            self.write_alone(cx, UpgradeRecord::Activation(release));
        }
    }

    /// Returns the levels after a request, and changes nothing.
    pub(super) fn check(&self, cx: &Context<'_>, request: &UpdateFeatures) -> Result<Levels, Code> {
        let (config, cluster) = (cx.config(), &self.controller.cluster);
        let me = if let Node::Voter(id) = cx.me() {
            id
        } else {
            config.releases.single_controller
        };
        let members = cluster.members(config, me);
        check_update(&cluster.levels(config), &members, &request.updates, request.kind)
            .map_err(|_| Code::InvalidUpdateVersion)
    }

    /// Writes new levels in one batch. In all releases, no partition changes, not even if ELR is turned on or off.
    fn update_features(&mut self, cx: &mut Context<'_>, request: &UpdateFeatures) -> Result<(), Code> {
        let before = self.controller.cluster.levels(cx.config());
        let after = self.check(cx, request)?;
        if after.get(Feature::Elr) < before.get(Feature::Elr) && self.needs_elr(cx) {
            return Err(Code::InvalidUpdateVersion);
        }
        let mut batch = Batch::new();
        if request.enables(Feature::Elr) {
            self.set_default_min_isr(cx, &mut batch, request);
        }
        for feature in Feature::ALL {
            if after.get(feature) != before.get(feature) {
                self.write(cx, &mut batch, UpgradeRecord::Level(feature, after.get(feature)));
            }
        }
        match (before.get(Feature::Elr), after.get(Feature::Elr)) {
            (0, 1..) if self.rules(cx).elr_adopts_offline().is_on() => self.adopt_offline_partitions(cx, &mut batch),
            (1.., 0) if self.rules(cx).elr_dissolved().is_on() => self.dissolve_elrs(cx, &mut batch),
            _ => {}
        }
        for id in cx.config().broker_ids() {
            if self.controller.cluster.lacks_directories(cx.config(), id) {
                self.accept_any_directory(cx, &mut batch, id);
            }
        }
        self.commit(cx, batch, None);
        Ok(())
    }

    /// With ELR, the controller and the leaders must agree on `min.insync.replicas`. So the value in the controller's file
    /// becomes the dynamic default, which overrides the files of the brokers. Kafka: `maybeGenerateElrSafetyRecords`.
    fn set_default_min_isr(&mut self, cx: &mut Context<'_>, batch: &mut Batch, request: &UpdateFeatures) {
        let to = cx.config().releases.controller_min_isr;
        for &(topic, from) in request.inherited_min_isr.iter().filter(|(_, from)| *from != to) {
            // In a search, an earlier command may have given the topic a value of its own.
            let known = self.controller.cluster.topic(topic).copied();
            if let Some(known) = known.filter(|known| known.min_isr == from) {
                cx.announce(Fact::Upgrade(UpgradeFact::MinIsrChanged { topic, from, to }));
                self.put(batch, Record::Topic(topic, TopicSettings { min_isr: to, ..known }));
            }
        }
    }
}
