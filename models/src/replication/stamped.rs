//! Appends of a leader whose batches have a header: numbered records, markers, and the entries of a coordinator.

use alloc::boxed::Box;

use super::leader::produce;
use super::{PartitionSide, append};
use crate::Context;
use crate::config::Flush;
use crate::decisions::producers;
use crate::state::log::Log;
use crate::state::replica::Role;
use crate::terms::{Acks, Batch, ClientId, Code, Header, LeaderEpoch, Offset, RecordId, Stamp};

/// Appends a numbered batch, unless the state of its producer refuses it or has it already.
pub fn on_numbered(at: &mut PartitionSide<'_>, cx: &mut Context<'_>, client: ClientId, record: RecordId, stamp: Stamp) {
    let (config, me) = (cx.config(), at.me);
    let stored = |log: &Log| match config.rules(me).producer_state().is_on() {
        true => producers::admit(log.batches(), log.start(), stamp, &config.coordination().rules),
        false => Ok(None),
    };
    let (records, header) = ([record].into_iter().collect(), Box::new(Header::Data(stamp)));
    produce(at, cx, client, (&records, Some(header), Acks::All), stored);
}

impl PartitionSide<'_> {
    /// Returns the leader epoch if this replica has the role of a leader.
    pub(crate) fn leads_in(&self) -> Option<LeaderEpoch> {
        matches!(self.replica.role, Role::Leader(_)).then_some(self.replica.leader_epoch)
    }

    /// Checks that this replica accepts an append with `acks=all`.
    pub(crate) fn accepts_writes(&self, cx: &Context<'_>) -> Result<(), Code> {
        match &self.replica.role {
            Role::Leader(leading) if leading.isr.len() < self.min_isr(cx) => Err(Code::NotEnoughReplicas),
            Role::Leader(_) => Ok(()),
            Role::Follower(_) | Role::Offline => Err(self.why_not_leader()),
        }
    }

    /// Returns true if an append that ends at this offset is complete.
    pub(crate) fn has_replicated(&self, cx: &Context<'_>, end: Offset) -> bool {
        end <= self.log.high_watermark() && self.accepts_writes(cx).is_ok()
    }

    /// Appends a marker or an entry as the leader. Returns its end offset.
    pub(crate) fn append_own(&mut self, cx: &mut Context<'_>, header: Header) -> Offset {
        let batch = Batch {
            base: self.log.end(),
            epoch: self.leads_in().expect("only a leader appends"),
            records: [header.label()].into_iter().collect(),
            header: Some(Box::new(header)),
        };
        append(self.log, cx, self.partition, batch);
        if cx.config().flush == Flush::EveryAppend {
            self.log.flush();
        }
        self.watch_lag(cx);
        self.advance_high_watermark(cx);
        self.answer_parked(cx);
        self.log.end()
    }
}
