//! Sends the numbered records of a recording about damaged disks.

use sim_cluster::{NotModelled, Ticket};
use sim_core::Span;
use sim_formats::recording::{Block, Content, DiskLine};
use sim_tools::command::ProduceResult;
use sim_tools::command::client::Produce;
use sim_tools::ids::TopicPartition;

use crate::run::Run;

/// The size of the value of each record.
pub(super) const RECORD_BYTES: usize = 100_000;
/// The recorder's `request.timeout.ms`.
const REQUEST_TIMEOUT: Span = Span::from_ms(3_500);
/// The time for which the producer waits beyond that.
const DELIVERY_MARGIN: Span = Span::from_s(5);

/// Returns how long before its time the action of a line has begun. The line of a record is written when it has its result.
pub(super) fn duration(content: &DiskLine) -> Span {
    let DiskLine::Produce { results, .. } = content else {
        return Span::ZERO;
    };
    let timeouts = results
        .iter()
        .filter(|result| result.to_string().ends_with("TIMED_OUT"));
    REQUEST_TIMEOUT * timeouts.count() as u64
}

impl Run<'_, '_, '_> {
    /// Sends each record of a line, and waits for its result before the next. Returns the line with these results.
    pub(super) fn produce_numbered(
        &mut self,
        block: &Block,
        content: &DiskLine,
    ) -> Result<Option<DiskLine>, NotModelled> {
        let mut got = content.clone();
        let DiskLine::Produce {
            partition,
            acks,
            numbers,
            results,
        } = &mut got
        else {
            return Ok(None);
        };
        self.place_in_advance(block.line, partition)?;
        if results.is_empty() {
            for number in numbers.clone() {
                let timeout = self.time_until_result(block, partition, number);
                let ticket = self.send_numbered(block.line, (partition, number), acks, timeout)?;
                self.disks.sent.insert((partition.clone(), number), ticket);
            }
            return Ok(None);
        }
        results.clear();
        for number in numbers.clone() {
            let ticket = match self.disks.sent.remove(&(partition.clone(), number)) {
                Some(ticket) => ticket,
                None => self.send_numbered(block.line, (partition, number), acks, REQUEST_TIMEOUT)?,
            };
            self.reply(ticket, self.cluster.time() + REQUEST_TIMEOUT + DELIVERY_MARGIN * 2);
            let result = self.cluster.replies().produce_result(ticket);
            if matches!(result, ProduceResult::At(..)) {
                let acknowledged = self.disks.acknowledged.entry(partition.clone()).or_default();
                acknowledged.insert(number);
            }
            results.push(result);
        }
        self.check_sizes()?;
        Ok(Some(got))
    }

    /// Returns the timeout of a record that is sent without a wait. The recording shows only that it has ended by its next line.
    fn time_until_result(&self, block: &Block, name: &TopicPartition, number: u32) -> Span {
        let has_result = |later: &&Block| match &later.content {
            Content::DiskLine(DiskLine::Produce { partition, numbers, .. }) => {
                later.line > block.line && partition == name && numbers.contains(&number)
            }
            _ => false,
        };
        let end = self.recording.blocks.iter().find(has_result).map(|later| later.at);
        let span = end.map_or(Span::ZERO, |end| end.saturating_sub(block.at));
        span.saturating_sub(REQUEST_TIMEOUT).max(REQUEST_TIMEOUT)
    }

    fn send_numbered(
        &mut self,
        line: usize,
        (partition, number): (&TopicPartition, u32),
        acks: &str,
        timeout: Span,
    ) -> Result<Ticket, NotModelled> {
        let mut value = format!("m{number:03} ");
        value.push_str(&"x".repeat(RECORD_BYTES - value.len()));
        let milliseconds = |span: Span| (span.as_us() / 1_000).to_string();
        let properties = [
            ("acks", acks.to_owned()),
            ("retries", "0".to_owned()),
            ("request.timeout.ms", milliseconds(timeout)),
            ("delivery.timeout.ms", milliseconds(timeout + DELIVERY_MARGIN)),
        ];
        let produce = Produce {
            properties: properties.map(|(name, value)| (name.to_owned(), value)).into(),
            ..Produce::new(partition.clone(), None, vec![Some(value)])
        };
        Ok(self.cluster.send(line, &produce, None)?.tickets[0])
    }
}
