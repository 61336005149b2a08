//! Everything that a producer reads and changes while it handles one input.

use alloc::collections::BTreeSet;

use sim_core::{Since, Timers};

use crate::Context;
use crate::config::TimeModel;
use crate::config::sender::{SenderConfig, Settings};
use crate::state::sender::Sender;
use crate::terms::Timer;
use crate::terms::ids::{ClientId, Partition};

pub(super) struct Turn<'t, 'c> {
    pub(super) own: &'t mut Sender,
    pub(super) timers: &'t mut Timers<Timer>,
    pub(super) cx: &'t mut Context<'c>,
    pub(super) me: ClientId,
    pub(super) config: &'c SenderConfig,
    pub(super) settings: &'c Settings,
    /// The partitions whose errors require the next producer epoch. Kafka: `partitionsToRewriteSequences`.
    pub(super) to_renumber: BTreeSet<Partition>,
}

impl<'t, 'c> Turn<'t, 'c> {
    pub(super) fn new(
        own: &'t mut Sender,
        timers: &'t mut Timers<Timer>,
        cx: &'t mut Context<'c>,
        me: ClientId,
    ) -> Self {
        let config = &cx.config().senders[&me];
        Self {
            own,
            timers,
            cx,
            me,
            config,
            settings: &config.settings,
            to_renumber: BTreeSet::new(),
        }
    }

    pub(super) fn arm(&mut self, timer: Timer) {
        self.cx.arm(self.timers, timer, Since::Now);
    }

    pub(super) fn has_clock(&self) -> bool {
        self.cx.config().pace == TimeModel::Clock
    }
}
