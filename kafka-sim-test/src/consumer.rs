//! Reads the values of the partition from a live cluster, as a consumer does.

use std::error::Error;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::time::Duration;

use bytes::Bytes;
use kafka_protocol::messages::fetch_request::{FetchPartition, FetchTopic};
use kafka_protocol::messages::{FetchRequest, FetchResponse, RequestHeader, ResponseHeader};
use kafka_protocol::protocol::{Decodable, Encodable, HeaderVersion, Request, StrBytes};
use kafka_protocol::records::RecordBatchDecoder;

/// The last version of `Fetch` that names topics.
const VERSION: i16 = 12;
const TIMEOUT: Duration = Duration::from_secs(30);

/// Returns all values of partition 0 below the high watermark of the leader at this address.
pub(crate) fn read_partition(leader: &str, topic: &str) -> Result<Vec<String>, Box<dyn Error>> {
    let mut stream = TcpStream::connect(leader)?;
    stream.set_read_timeout(Some(TIMEOUT))?;
    let mut values = Vec::new();
    let mut offset = 0;
    loop {
        let response = fetch(&mut stream, topic, offset)?;
        let mut partitions = response.responses.into_iter().flat_map(|topic| topic.partitions);
        let partition = partitions.next().ok_or("the response has no partition")?;
        if partition.error_code != 0 {
            return Err(format!("the leader responds with error {}", partition.error_code).into());
        }
        let batches = RecordBatchDecoder::decode_all(&mut partition.records.unwrap_or_default())?;
        let records: Vec<_> = batches.into_iter().flat_map(|batch| batch.records).collect();
        let Some(last) = records.last() else {
            return Ok(values);
        };
        offset = last.offset + 1;
        let data = records.into_iter().filter(|record| !record.control);
        values.extend(data.map(|record| String::from_utf8_lossy(&record.value.unwrap_or_default()).into_owned()));
    }
}

fn fetch(stream: &mut TcpStream, topic: &str, offset: i64) -> Result<FetchResponse, Box<dyn Error>> {
    let partition = FetchPartition::default()
        .with_fetch_offset(offset)
        .with_partition_max_bytes(1 << 20);
    let topic = FetchTopic::default()
        .with_topic(StrBytes::from_string(topic.to_owned()).into())
        .with_partitions(vec![partition]);
    let header = RequestHeader::default()
        .with_request_api_key(FetchRequest::KEY)
        .with_request_api_version(VERSION);
    let mut request = Vec::new();
    header.encode(&mut request, FetchRequest::header_version(VERSION))?;
    FetchRequest::default()
        .with_topics(vec![topic])
        .encode(&mut request, VERSION)?;
    stream.write_all(&[&u32::try_from(request.len())?.to_be_bytes(), request.as_slice()].concat())?;

    let mut length = [0; 4];
    stream.read_exact(&mut length)?;
    let mut response = vec![0; u32::from_be_bytes(length) as usize];
    stream.read_exact(&mut response)?;
    let mut response = Bytes::from(response);
    ResponseHeader::decode(&mut response, FetchResponse::header_version(VERSION))?;
    Ok(FetchResponse::decode(&mut response, VERSION)?)
}
