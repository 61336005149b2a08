//! Sends a leader's records to a follower. Kafka: `FileRecords.slice`, `FileRecords.writeTo`.

use alloc::sync::Arc;

use super::PartitionSide;
use crate::Context;
use crate::message::{FetchResult, Fetched, Msg};
use crate::state::continuation::NextStep;
use crate::terms::ids::{BrokerId, Node};
use crate::terms::{Batch, Code, Thread};

impl PartitionSide<'_> {
    /// Sends a response, or leaves that to the network thread. Kafka copies the records from the file to the socket without a lock.
    #[inline]
    pub(super) fn send_records(&mut self, cx: &mut Context<'_>, follower: BrokerId, response: Fetched) {
        let has_records = matches!(&response.result, FetchResult::Records { batches, .. } if !batches.is_empty());
        if has_records && self.rules(cx).send_race().is_open() && !self.log.has_irregular_files() {
            return self.continue_later(cx, Thread::Network, follower, NextStep::SendRecords(response));
        }
        cx.send(Node::Broker(follower), Msg::Fetched(Arc::new(response)));
    }

    /// Sends what the file has now in the range of a response. After a truncation, these can be other records (KAFKA-18723).
    pub(super) fn send_from_file(&mut self, cx: &mut Context<'_>, follower: BrokerId, mut response: Fetched) {
        if let FetchResult::Records { batches, .. } = &mut response.result {
            let present = self.log.read_from(response.from).get(..batches.len());
            let is_aligned = |(old, new): (&Batch, &Batch)| (old.base, old.end()) == (new.base, new.end());
            match present.filter(|present| batches.iter().zip(*present).all(is_aligned)) {
                Some(present) => batches.clone_from_slice(present),
                // A shorter file closes the connection, and a range that splits a batch fails its checksum. The follower retries.
                None => response.result = FetchResult::Error(Code::NetworkException),
            }
        }
        cx.send(Node::Broker(follower), Msg::Fetched(Arc::new(response)));
    }
}
