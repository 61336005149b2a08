//! A broker during an upgrade: its release, a refused registration, and the second registration at 3.7-IV2.

use sim_core::Since;

use crate::Context;
use crate::broker::{BrokerSide, LifeSide};
use crate::levels::Release;
use crate::message::upgrade::UpgradeMsg;
use crate::message::{Msg, RequestedState};
use crate::state::broker::Stage;
use crate::terms::Timer;
use crate::terms::ids::Node;

impl LifeSide<'_> {
    /// Installs the release of the next process.
    pub(crate) fn install(&mut self, cx: &mut Context<'_>, release: Release) {
        self.life.host.installed = (release != cx.config().releases.of_broker(self.me)).then_some(release);
        // A broker without a registration cannot ask for a controlled shutdown.
        if matches!(self.life.stage, Stage::Registering(_)) {
            cx.arm(&mut self.life.timers, Timer::Halt, Since::Now);
        }
    }

    /// Ends a broker whose registration got `UNSUPPORTED_VERSION`.
    ///
    /// Differs from Kafka: a broker that does not support the finalized levels ends at once, and in a search each further start
    /// spends a `kill`. In Kafka it retries until `initial.broker.registration.timeout.ms` has passed.
    pub(crate) fn on_unsupported(&mut self, cx: &mut Context<'_>) {
        if matches!(self.life.stage, Stage::Registering(_)) {
            self.life.host.is_unsupported = true;
            self.life.timers.cancel(Timer::Retry);
            cx.arm(&mut self.life.timers, Timer::Halt, Since::Now);
        }
    }

    /// Sends the second registration, if the broker waits for one.
    pub(crate) fn amend_registration(&self, cx: &mut Context<'_>) {
        if self.life.host.is_amending {
            cx.send(Node::Controller, Msg::Upgrade(UpgradeMsg::Amend(self.life.epoch)));
        }
    }
}

impl BrokerSide<'_> {
    /// Registers again if new metadata shows the broker without directories. Kafka: `BrokerRegistrationTracker`.
    pub(crate) fn track_registration(&mut self, cx: &mut Context<'_>) {
        let (image, life) = (&self.image.0, &mut *self.life);
        let Some(registration) = image.versions().and_then(|_| image.broker(self.me)) else {
            return;
        };
        let was_amending = life.host.is_amending;
        life.host.is_amending = image.lacks_directories(cx.config(), self.me);
        if life.host.is_amending && !was_amending {
            life.host.reserved_epoch = Some(life.epoch.next());
            LifeSide { me: self.me, life }.amend_registration(cx);
        } else if was_amending && !life.host.is_amending && life.host.reserved_epoch.take() == Some(registration.epoch)
        {
            // Before KAFKA-16952. The broker ignores responses for its old epoch, so its heartbeats have to start again.
            life.epoch = registration.epoch;
            life.host.reserved_epoch = Some(life.epoch);
            let state = if life.stage == Stage::Stopping {
                RequestedState::ShutDown
            } else {
                RequestedState::Serve
            };
            cx.send(Node::Controller, Msg::Heartbeat(life.epoch, state));
        }
    }
}
