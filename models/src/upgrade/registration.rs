//! The active controller checks, amends and removes registrations. Kafka: `ClusterControlManager`.

use sim_core::Since;

use crate::Context;
use crate::control::kraft::{Batch, ControllerSide, Leaving, register};
use crate::fact::Fact;
use crate::levels::{Feature, Levels, Release, metadata_version};
use crate::message::Msg;
use crate::message::upgrade::{RegisterBroker, UpgradeMsg};
use crate::metadata::{BrokerState, LogRecord, Record, UpgradeFact, UpgradeRecord};
use crate::terms::ids::{BrokerEpoch, BrokerId, ControllerId, Node};
use crate::terms::{Code, Timer};

impl ControllerSide<'_> {
    /// Handles a request of a broker.
    pub(crate) fn on_upgrade_request(mut self, cx: &mut Context<'_>, id: BrokerId, request: UpgradeMsg) {
        match request {
            UpgradeMsg::Register(request) => self.receive_registration(cx, id, request),
            UpgradeMsg::Amend(epoch) => self.amend(cx, id, epoch),
            UpgradeMsg::RegisterController(id, release) => self.register_controller(cx, id, release),
            UpgradeMsg::Unsupported(_) | UpgradeMsg::RemoveVoter(_) | UpgradeMsg::AddVoter(_) => {
                panic!("this is no request to a controller: {request}")
            }
        }
    }

    /// Reads the levels against which a registration is checked. Kafka: `QuorumController.registerBroker`.
    pub(crate) fn receive_registration(self, cx: &mut Context<'_>, id: BrokerId, request: RegisterBroker) {
        let levels = self.controller.cluster.levels(cx.config());
        if cx.config().controller.registration_levels.is_on() {
            return register(self, cx, id, request, &levels);
        }
        // Before KAFKA-18844, the thread of the request reads them. An update of features can still overtake the event.
        self.controller.registrations.push((id, request, levels));
        cx.arm(&mut self.controller.timers, Timer::Registration, Since::Now);
    }

    /// Handles the first registration that waits in the event queue.
    pub(crate) fn on_registration_event(self, cx: &mut Context<'_>) {
        let (id, request, levels) = self.controller.registrations.remove(0);
        self.controller.timers.cancel(Timer::Registration);
        if !self.controller.registrations.is_empty() {
            cx.arm(&mut self.controller.timers, Timer::Registration, Since::Now);
        }
        register(self, cx, id, request, &levels);
    }

    /// Refuses a broker that does not support these levels, and returns true then. Kafka: `processRegistrationFeature`.
    pub(crate) fn refuses(&self, cx: &mut Context<'_>, id: BrokerId, release: Release, levels: &Levels) -> bool {
        let first = &cx.config().releases;
        if *levels == first.levels && release == first.of_broker(id) {
            return false;
        }
        let rules = self.rules(cx);
        let is_checked = |feature: &Feature| release.range(*feature).is_some() || rules.unknown_features().is_on();
        let unsupported = release.unsupported(levels).find(is_checked);
        if let Some(feature) = unsupported {
            cx.reply(Node::Broker(id), Msg::Upgrade(UpgradeMsg::Unsupported(feature)));
        }
        unsupported.is_some()
    }

    /// Writes the ranges and the directories of a registration, unless the metadata has them.
    pub(crate) fn complete_registration(
        &mut self,
        cx: &mut Context<'_>,
        batch: &mut Batch,
        id: BrokerId,
        release: Release,
    ) {
        if self.controller.cluster.release_of(cx.config(), id) != release {
            self.write(cx, batch, UpgradeRecord::BrokerRelease(id, release));
        }
        if self.controller.cluster.lacks_directories(cx.config(), id) {
            self.write(cx, batch, UpgradeRecord::Directories(id));
            self.accept_any_directory(cx, batch, id);
        }
    }

    /// Replicas from before 3.7-IV2 have no directory in the metadata, so they may lead from any. Kafka: `DirectoryId.MIGRATING`.
    pub(super) fn accept_any_directory(&mut self, cx: &Context<'_>, batch: &mut Batch, id: BrokerId) {
        for partition in cx.config().hosted(id) {
            if !self.controller.cluster.is_placed(partition, id) {
                self.put(batch, Record::Placed(partition, id));
            }
        }
    }

    /// Replaces the registration of a running broker by one with directories.
    fn amend(&mut self, cx: &mut Context<'_>, id: BrokerId, epoch: BrokerEpoch) {
        let cluster = &self.controller.cluster;
        let known = cluster.broker(id).copied().filter(|known| known.epoch == epoch);
        let Some(known) = known.filter(|_| cluster.lacks_directories(cx.config(), id)) else {
            return;
        };
        let mut amended = known;
        if !self.rules(cx).reregistration_keeps_state().is_on() {
            // A new record is fenced by default. No partition changes, so the fenced broker still leads.
            amended.state = BrokerState::Fenced;
        }
        if !self.rules(cx).reregistration_keeps_epoch().is_on() {
            amended.epoch = epoch.next();
        }
        cx.announce(Fact::Upgrade(UpgradeFact::Amended {
            broker: id,
            is_newly_fenced: amended.is_fenced() && !known.is_fenced(),
            has_new_epoch: amended.epoch != epoch,
        }));
        let mut batch = Batch::new();
        batch.log.push(LogRecord::RegisterBroker(id, amended.epoch));
        self.put(&mut batch, Record::Broker(id, amended));
        self.write(cx, &mut batch, UpgradeRecord::Directories(id));
        self.commit(cx, batch, None);
    }

    /// Removes a registration, even if the broker runs or has replicas. Kafka: `ReplicationControlManager.unregisterBroker`.
    pub(super) fn unregister_broker(&mut self, cx: &mut Context<'_>, id: BrokerId) -> Result<(), Code> {
        let known = *self.controller.cluster.broker(id).ok_or(Code::InvalidRequest)?;
        let mut batch = Batch::new();
        self.leave_all(cx, &mut batch, id, Leaving::Unregistered);
        self.write(
            cx,
            &mut batch,
            UpgradeRecord::UnregisterBroker(id, known.epoch, known.directory),
        );
        self.controller.timers.cancel(Timer::Session(id));
        self.controller.departures.forget(id);
        self.commit(cx, batch, None);
        Ok(())
    }

    /// Kafka: `ClusterControlManager.registerController`.
    pub(super) fn register_controller(&mut self, cx: &mut Context<'_>, id: ControllerId, release: Release) {
        let cluster = &self.controller.cluster;
        let registers = cluster.levels(cx.config()).get(Feature::Metadata) >= metadata_version::CONTROLLER_REGISTRATION;
        if registers && cluster.controller_registration(cx.config(), id) != Some(release) {
            self.write_alone(cx, UpgradeRecord::Controller(id, Some(release)));
        }
    }

    /// A controller that still runs registers again.
    pub(super) fn unregister_controller(&mut self, cx: &mut Context<'_>, id: ControllerId) -> Result<(), Code> {
        let cluster = &self.controller.cluster;
        if cluster.levels(cx.config()).get(Feature::Metadata) < metadata_version::CONTROLLER_UNREGISTRATION {
            return Err(Code::UnsupportedVersion);
        }
        let mut controllers = cx.config().quorum.iter().flat_map(|roster| roster.controllers());
        let exists = controllers.any(|(_, known)| known == id);
        cluster
            .controller_registration(cx.config(), id)
            .filter(|_| exists)
            .ok_or(Code::InvalidRequest)?;
        self.write_alone(cx, UpgradeRecord::Controller(id, None));
        Ok(())
    }

    pub(super) fn write(&mut self, cx: &mut Context<'_>, batch: &mut Batch, record: UpgradeRecord) {
        cx.announce(Fact::Upgrade(UpgradeFact::Wrote(record)));
        self.put(batch, Record::Upgrade(record));
    }

    pub(super) fn write_alone(&mut self, cx: &mut Context<'_>, record: UpgradeRecord) {
        let mut batch = Batch::new();
        self.write(cx, &mut batch, record);
        self.commit(cx, batch, None);
    }
}
