//! Removes the later batches from the response to a fetch of metadata.
//!
//! A controller sends the same response if these batches do not fit into the size limit of the request. The broker then applies
//! only the batches that it has, and fetches the others next.

use bytes::{Bytes, BytesMut};
use kafka_protocol::messages::{FetchResponse, ResponseHeader};
use kafka_protocol::protocol::{Decodable, Encodable, HeaderVersion, Message};

/// The bytes of a batch before its length ends: the base offset and the length.
const BATCH_PREFIX_BYTES: usize = 12;

/// Returns a frame without the batches that begin after the offset `last`. Returns `None` if it is no fetch response.
pub(super) fn shortened(frame: &[u8], version: i16, last: i64) -> Option<Vec<u8>> {
    // Versions that are newer than the library usually add only tagged fields.
    let version = version.min(FetchResponse::VERSIONS.max);
    let header_version = FetchResponse::header_version(version);
    let mut rest = Bytes::copy_from_slice(frame.get(4..)?);
    let header = ResponseHeader::decode(&mut rest, header_version).ok()?;
    let mut response = FetchResponse::decode(&mut rest, version).ok()?;
    let partitions = response.responses.iter_mut().flat_map(|topic| &mut topic.partitions);
    for records in partitions.filter_map(|partition| partition.records.as_mut()) {
        records.truncate(bytes_up_to(records, last));
    }
    let mut body = BytesMut::new();
    header.encode(&mut body, header_version).ok()?;
    response.encode(&mut body, version).ok()?;
    Some([&u32::try_from(body.len()).ok()?.to_be_bytes()[..], &body].concat())
}

/// Returns the length of the batches that begin at the offset `last` or before it.
fn bytes_up_to(batches: &[u8], last: i64) -> usize {
    let mut end = 0;
    while let Some((offset, rest)) = batches.get(end..).and_then(<[u8]>::split_first_chunk)
        && let Some(length) = rest.first_chunk()
        && i64::from_be_bytes(*offset) <= last
    {
        end += BATCH_PREFIX_BYTES + u32::from_be_bytes(*length) as usize;
    }
    end
}

#[cfg(test)]
mod tests {
    use kafka_protocol::messages::fetch_response::{FetchableTopicResponse, PartitionData};

    use super::*;

    const VERSION: i16 = 17;

    /// Returns a response with a batch of three bytes at each of these offsets.
    fn frame(offsets: &[i64]) -> Vec<u8> {
        let batch = |offset: &i64| [&offset.to_be_bytes()[..], &3_u32.to_be_bytes(), b"abc"].concat();
        let records: Vec<u8> = offsets.iter().flat_map(batch).collect();
        let partition = PartitionData::default()
            .with_high_watermark(9)
            .with_records(Some(records.into()));
        let topic = FetchableTopicResponse::default().with_partitions(vec![partition]);
        let mut body = BytesMut::new();
        ResponseHeader::default()
            .with_correlation_id(7)
            .encode(&mut body, 1)
            .unwrap();
        FetchResponse::default()
            .with_responses(vec![topic])
            .encode(&mut body, VERSION)
            .unwrap();
        [&(body.len() as u32).to_be_bytes()[..], &body].concat()
    }

    #[test]
    fn only_the_batches_up_to_the_offset_stay() {
        let whole = frame(&[4, 5, 8]);
        assert_eq!(shortened(&whole, VERSION, 7), Some(frame(&[4, 5])));
        assert_eq!(shortened(&whole, VERSION, 3), Some(frame(&[])));
        assert_eq!(shortened(&whole, VERSION, 8).as_ref(), Some(&whole));
        assert_eq!(shortened(&whole[..9], VERSION, 8), None);
    }
}
