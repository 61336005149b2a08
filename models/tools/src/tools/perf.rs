//! The output of `kafka-producer-perf-test` and `kafka-consumer-perf-test`. It follows Kafka's source, and is not recorded.

use super::files::calendar_time;
use super::output::ToolOutput;

/// The sentence about the meaning of the numbers.
pub const MEANING: &str =
    "the rates and latencies are those of the simulated network, and predict none of a real cluster";

/// `--reporting-interval`, in milliseconds.
const REPORT_INTERVAL: u64 = 5_000;
/// Maximum number of failed records that are printed.
const ERRORS_MAX: u64 = 1_000;
const MEGABYTE: u64 = 1 << 20;

/// Returns a rounded quotient with so many digits behind the point. A divisor of 0 counts as 1.
fn quotient(dividend: u64, divisor: u64, digits: u32) -> String {
    let (scale, divisor) = (10_u128.pow(digits), u128::from(divisor.max(1)));
    let scaled = (u128::from(dividend) * scale + divisor / 2) / divisor;
    format!("{}.{:0width$}", scaled / scale, scaled % scale, width = digits as usize)
}

/// The acknowledged records since a time.
#[derive(Clone, Debug, Default)]
struct Window {
    start: u64,
    bytes: u64,
    latencies: Vec<u64>,
}

impl Window {
    /// Returns the summary up to a time, with so many digits for the rate and for the latencies.
    fn summary(&self, end: u64, rate_digits: u32, digits: u32) -> String {
        let (count, elapsed) = (self.latencies.len() as u64, (end - self.start).max(1));
        format!(
            "{count} records sent, {} records/sec ({} MB/sec), {} ms avg latency, {} ms max latency",
            quotient(count * 1_000, elapsed, rate_digits),
            quotient(self.bytes * 1_000, elapsed * MEGABYTE, 2),
            quotient(self.latencies.iter().sum(), count, digits),
            quotient(self.latencies.iter().copied().max().unwrap_or(0), 1, digits),
        )
    }
}

/// The results of a producer's test. Times are milliseconds since its start. Kafka: `ProducerPerformance.Stats`.
#[derive(Clone, Debug, Default)]
pub struct ProducerStats {
    total: Window,
    window: Window,
    /// The time of the latest result.
    last: u64,
    failures: u64,
    /// The lines that were not shown yet.
    pub output: ToolOutput,
}

impl ProducerStats {
    /// Adds the result of a record. An error has the class and the message of its exception.
    pub fn add(&mut self, (sent, done): (u64, u64), bytes: u64, error: Option<(String, String)>) {
        self.last = self.last.max(done);
        if let Some((class, message)) = error {
            self.failures += 1;
            let line = (self.failures <= ERRORS_MAX).then(|| format!("{class}: {message}"));
            return self.output.stderr.extend(line);
        }
        for window in [&mut self.total, &mut self.window] {
            window.bytes += bytes;
            window.latencies.push(done.saturating_sub(sent));
        }
        if self.last - self.window.start >= REPORT_INTERVAL {
            self.output.stdout.push(self.window.summary(self.last, 1, 1) + ".");
            self.window = Window {
                start: self.last,
                ..Window::default()
            };
        }
    }

    /// Adds the last line of a test that has sent until this time.
    pub fn finish(&mut self, sent_until: u64) {
        let summary = self.total.summary(self.last.max(sent_until), 6, 2);
        let latencies = &mut self.total.latencies;
        latencies.sort_unstable();
        let at = |permille: usize| latencies.get(latencies.len() * permille / 1_000).unwrap_or(&0);
        let [p50, p95, p99, p999] = [500, 950, 990, 999].map(at);
        let line = format!("{summary}, {p50} ms 50th, {p95} ms 95th, {p99} ms 99th, {p999} ms 99.9th.");
        self.output.stdout.push(line);
        if self.failures > ERRORS_MAX {
            let line = format!(
                "sim: {} records have failed, and {ERRORS_MAX} of them are printed",
                self.failures
            );
            self.output.stderr.push(line);
        }
    }
}

/// The course of a consumer's test. Times are milliseconds since 1970.
pub struct ConsumerRun<'r> {
    pub start: i64,
    pub end: i64,
    pub values: &'r [String],
    /// The timeout, if it has ended the test.
    pub timeout: Option<u64>,
}

impl ConsumerRun<'_> {
    /// Returns the table.
    ///
    /// Differs from Kafka: `kafka-consumer-perf-test` reports all its time as the wait for the group, because simulated
    /// fetches take no time of their own.
    pub fn table(&self, has_header: bool) -> Vec<String> {
        let header = "start.time, end.time, data.consumed.in.MB, MB.sec, data.consumed.in.nMsg, nMsg.sec, \
                      rebalance.time.ms, fetch.time.ms, fetch.MB.sec, fetch.nMsg.sec";
        let warning = self.timeout.map(|timeout| {
            format!(
                "WARNING: Exiting before consuming the expected number of messages: timeout ({timeout} ms) exceeded. \
                 You can use the --timeout option to increase the timeout."
            )
        });
        let bytes: u64 = self.values.iter().map(|value| value.len() as u64).sum();
        let (count, elapsed) = (self.values.len() as u64, self.end.abs_diff(self.start).max(1));
        let fetching = self.timeout.unwrap_or(1).clamp(1, elapsed);
        let rates = |time: u64| {
            (
                quotient(bytes * 1_000, time * MEGABYTE, 4),
                quotient(count * 1_000, time, 4),
            )
        };
        let ((megabytes, records), (fetched_megabytes, fetched_records)) = (rates(elapsed), rates(fetching));
        let [start, end] = [self.start, self.end].map(|time| calendar_time(time, ' ', ':'));
        let row = format!(
            "{start}, {end}, {}, {megabytes}, {count}, {records}, {}, {fetching}, {fetched_megabytes}, {fetched_records}",
            quotient(bytes, MEGABYTE, 4),
            elapsed - fetching
        );
        let lines = [has_header.then(|| header.to_owned()), warning, Some(row)];
        lines.into_iter().flatten().collect()
    }
}
