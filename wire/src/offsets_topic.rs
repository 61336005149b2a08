//! The records of `__consumer_offsets` in Kafka's format, for monitoring tools that read this topic.
//!
//! Differs from Kafka: if a client reads `__consumer_offsets`, the offsets of a transaction look like other commits. A
//! group with the consumer protocol shows only its epoch, and not its members.

use bytes::{BufMut, Bytes, BytesMut};
use models::coordinator::TopicPartition;
use models::coordinator::group::{ClassicGroup, Committed, Entry, Membership};

use crate::clock::milliseconds;

/// The versions of keys, which are the types of the records.
const OFFSET_KEY: i16 = 1;
const CLASSIC_GROUP_KEY: i16 = 2;
const CONSUMER_GROUP_KEY: i16 = 3;
/// The version of the values for offsets and classic groups.
const VALUE: i16 = 3;

/// Returns key and value of the record for an entry. A marker is a batch of its own, and has neither.
pub(crate) fn record(group: &str, entry: &Entry) -> (Option<Bytes>, Option<Bytes>) {
    let key = |kind: i16, partition: Option<&TopicPartition>| {
        let mut key = BytesMut::new();
        key.put_i16(kind);
        put_text(&mut key, Some(group));
        if let Some(TopicPartition { topic, partition }) = partition {
            put_text(&mut key, Some(topic));
            key.put_i32(*partition);
        }
        Some(key.freeze())
    };
    match entry {
        Entry::Offset(partition, committed) => (key(OFFSET_KEY, Some(partition)), committed.as_ref().map(offset)),
        Entry::PendingOffset(_, partition, committed) => (key(OFFSET_KEY, Some(partition)), Some(offset(committed))),
        Entry::Group(Membership::Absent) => (key(CLASSIC_GROUP_KEY, None), None),
        Entry::Group(Membership::Classic(classic)) => (key(CLASSIC_GROUP_KEY, None), Some(classic_group(classic))),
        Entry::Group(Membership::Consumer(consumer)) => {
            // Version 0, the epoch, and no tagged fields.
            let value = [&[0, 0][..], &consumer.epoch.to_be_bytes(), &[0]].concat();
            (key(CONSUMER_GROUP_KEY, None), Some(value.into()))
        }
        Entry::Marker(..) => (None, None),
    }
}

/// Kafka: `OffsetCommitValue`.
fn offset(committed: &Committed) -> Bytes {
    let mut value = BytesMut::new();
    value.put_i16(VALUE);
    value.put_i64(committed.offset);
    value.put_i32(committed.leader_epoch.unwrap_or(-1));
    put_text(&mut value, Some(&committed.metadata));
    value.put_i64(milliseconds(committed.time));
    value.freeze()
}

/// Kafka: `GroupMetadataValue`. The time of the last change is unknown.
fn classic_group(group: &ClassicGroup) -> Bytes {
    let mut value = BytesMut::new();
    value.put_i16(VALUE);
    put_text(&mut value, Some(group.protocol_type.as_deref().unwrap_or_default()));
    value.put_i32(group.generation);
    put_text(&mut value, group.protocol.as_deref());
    put_text(&mut value, group.leader.as_deref());
    value.put_i64(-1);
    value.put_u32(group.members.len() as u32);
    for (id, member) in &group.members {
        let client = &member.client;
        for text in [Some(id), client.instance.as_ref(), Some(&client.id), Some(&client.host)] {
            put_text(&mut value, text.map(String::as_str));
        }
        for timeout in [member.rebalance, member.session] {
            value.put_u32((timeout.as_us() / 1_000) as u32);
        }
        let subscription = group.protocol.as_ref().and_then(|protocol| member.metadata(protocol));
        for bytes in [
            subscription.map_or(&[][..], |known| &known.bytes),
            &member.assignment.bytes,
        ] {
            value.put_u32(bytes.len() as u32);
            value.put_slice(bytes);
        }
    }
    value.freeze()
}

/// Appends a string with its length, which has 15 bits.
fn put_text(out: &mut BytesMut, text: Option<&str>) {
    let bytes = text.map(|text| &text.as_bytes()[..text.len().min(i16::MAX as usize)]);
    out.put_i16(bytes.map_or(-1, |bytes| bytes.len() as i16));
    out.put_slice(bytes.unwrap_or_default());
}
