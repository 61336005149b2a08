//! The output of `kafka-verifiable-producer` and `kafka-verifiable-consumer`, as recorded in `segments-combined-3.9` and with 4.4.

use std::collections::BTreeMap;

use super::output::ToolOutput;
use crate::ids::{Offset, TopicPartition};
use crate::tools::produced::ProduceResult;

/// The events of a verifiable client, a line each. Times are in milliseconds.
#[derive(Debug, Default)]
pub struct Events(Vec<String>);

/// A record of a verifiable client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record<'r> {
    pub key: Option<&'r str>,
    pub value: &'r str,
}

impl Record<'_> {
    fn fields(&self) -> String {
        let key = self.key.map_or_else(|| "null".to_owned(), |key| format!("\"{key}\""));
        format!(r#""key":{key},"value":"{}""#, self.value)
    }
}

/// The exception of a failed request: its class and its message.
pub type Exception<'e> = (&'e str, &'e str);

impl Events {
    /// Adds an event that has only a name.
    pub fn add(&mut self, time: u64, name: &str) {
        self.0.push(format!(r#"{{"timestamp":{time},"name":"{name}"}}"#));
    }

    /// Adds the response to a record.
    pub fn sent(&mut self, time: u64, record: &Record<'_>, topic: &str, result: &ProduceResult, why: Exception<'_>) {
        let fields = record.fields();
        self.0.push(match result {
            ProduceResult::At(partition, Offset(offset)) => format!(
                r#"{{"timestamp":{time},"name":"producer_send_success",{fields},"offset":{offset},"topic":"{topic}","partition":{partition}}}"#
            ),
            _ => format!(
                r#"{{"timestamp":{time},"name":"producer_send_error",{fields},"topic":"{topic}","exception":"class {}","message":"{}"}}"#,
                why.0, why.1
            ),
        });
    }

    /// Adds the summary of a producer that ran for so many microseconds.
    pub fn summary(&mut self, time: u64, (sent, acked): (u32, u32), took: u64) {
        // Hundredths of a record per second, because results have no floating-point numbers.
        let speed = u64::from(sent) * 100_000_000 / took.max(1);
        self.0.push(format!(
            r#"{{"timestamp":{time},"name":"tool_data","sent":{sent},"acked":{acked},"target_throughput":-1,"avg_throughput":{}.{:02}}}"#,
            speed / 100,
            speed % 100
        ));
    }

    /// Adds the partitions that a consumer gets (`assigned`) or gives up (`revoked`).
    pub fn partitions(&mut self, time: u64, verb: &str, partitions: &[TopicPartition]) {
        let named = partitions.iter().map(|one| format!("{{{}}}", place(one)));
        let named = named.collect::<Vec<_>>().join(",");
        self.0.push(format!(
            r#"{{"timestamp":{time},"name":"partitions_{verb}","partitions":[{named}]}}"#
        ));
    }

    /// Adds a record that a consumer has read.
    pub fn record(&mut self, time: u64, record: &Record<'_>, partition: &TopicPartition, offset: i64) {
        let (fields, place) = (record.fields(), place(partition));
        self.0.push(format!(
            r#"{{"timestamp":{time},"name":"record_data",{fields},{place},"offset":{offset}}}"#
        ));
    }

    /// Adds what a consumer has read at once: `fetched` records, and the offsets of those that it needed.
    pub fn consumed(&mut self, time: u64, fetched: usize, read: &BTreeMap<TopicPartition, Vec<i64>>) {
        let of_partition = |(partition, offsets): (&TopicPartition, &Vec<i64>)| {
            let (count, place) = (offsets.len(), place(partition));
            let (first, last) = (offsets.iter().min().unwrap_or(&0), offsets.iter().max().unwrap_or(&0));
            format!(r#"{{{place},"count":{count},"minOffset":{first},"maxOffset":{last}}}"#)
        };
        let partitions = read.iter().map(of_partition).collect::<Vec<_>>().join(",");
        self.0.push(format!(
            r#"{{"timestamp":{time},"name":"records_consumed","count":{fetched},"partitions":[{partitions}]}}"#
        ));
    }

    /// Adds the offsets that a consumer has committed after these records.
    pub fn committed(&mut self, time: u64, read: &BTreeMap<TopicPartition, Vec<i64>>, success: bool) {
        let next = |(partition, offsets): (&TopicPartition, &Vec<i64>)| {
            let next = offsets.iter().max().map_or(0, |last| last + 1);
            format!(r#"{{{},"offset":{next}}}"#, place(partition))
        };
        let offsets = read.iter().map(next).collect::<Vec<_>>().join(",");
        self.0.push(format!(
            r#"{{"timestamp":{time},"name":"offsets_committed","offsets":[{offsets}],"success":{success}}}"#
        ));
    }

    /// Returns the output of the tool.
    pub fn output(self) -> ToolOutput {
        ToolOutput::success(self.0)
    }
}

fn place(partition: &TopicPartition) -> String {
    format!(r#""topic":"{}","partition":{}"#, partition.topic, partition.partition)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prints_what_kafka_4_4_printed() {
        let mut events = Events::default();
        let partition = TopicPartition::new("plain", 0);
        let read = [(partition.clone(), vec![0, 1])].into_iter().collect();
        events.partitions(1, "assigned", std::slice::from_ref(&partition));
        events.consumed(2, 2, &read);
        events.committed(3, &read, true);
        assert_eq!(
            events.output().stdout,
            [
                r#"{"timestamp":1,"name":"partitions_assigned","partitions":[{"topic":"plain","partition":0}]}"#,
                r#"{"timestamp":2,"name":"records_consumed","count":2,"partitions":[{"topic":"plain","partition":0,"count":2,"minOffset":0,"maxOffset":1}]}"#,
                r#"{"timestamp":3,"name":"offsets_committed","offsets":[{"topic":"plain","partition":0,"offset":2}],"success":true}"#,
            ]
        );
    }
}
