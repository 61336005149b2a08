//! Prints the table of `sim compare --runs` as text, JSON or CSV.

use scenarios::ask::grid::{Count, GridFindings, MeasuredRow, Metric, Spread};
use scenarios::diagnosis::answer::text::Line;
use serde_json::{Map, Value, json};
use sim_cluster::{Lasted, Measurements};
use sim_core::words::joined;
use sim_formats::fixes::LaterRules;
use sim_text::input::quote::quoted;

use crate::answers::outcomes;
use crate::args::Compare;
use crate::process::output::Output;
use crate::report::{Report, each, sparse};

/// The keys of a row that have one number each, in the order of their columns in CSV.
const COUNTS: [&str; 9] = [
    "runs",
    "acknowledged",
    "failed",
    "lost",
    "duplicated",
    "runs_with_loss",
    "lost_median",
    "lost_max",
    "unsettled_runs",
];

pub struct GridReport<'r> {
    pub args: &'r Compare,
    pub findings: &'r GridFindings<'r>,
    /// The file of the plot, if it is saved.
    pub plot: Option<&'r str>,
    pub is_interrupted: bool,
}

impl GridReport<'_> {
    /// Prints the rows of the JSON with one column for each number. Whatever limits them goes to stderr.
    pub fn print_csv(&self, out: &mut Output) {
        let rows = &self.findings.rows;
        let head = csv_cells(&rows[0]).into_iter().map(|(name, _)| name).collect();
        let lines = rows
            .iter()
            .map(|row| csv_cells(row).into_iter().map(|(_, cell)| cell).collect());
        out.verbatim(csv_text([head].into_iter().chain(lines)));

        out.warn_of_gaps();
        self.findings.caveats().into_iter().for_each(|caveat| out.hint(caveat));
        out.hint(format_args!("the durations count {}", self.findings.counts()));
    }
}

impl Report for GridReport<'_> {
    const SCHEMA: &'static str = "sim.compare.grid/1";

    fn names_gaps(&self) -> bool {
        true
    }

    fn text(&self, out: &mut Output) {
        let mut lines = self.findings.lines();
        let mut stand_ins = Vec::from_iter(
            self.findings
                .rows
                .iter()
                .filter_map(later_rules)
                .map(|it| it.to_string()),
        );
        stand_ins.dedup();
        lines.splice(2..2, stand_ins.into_iter().map(|text| Line::Prose("", text)));
        if self.is_interrupted {
            let text = "interrupted, so the table has only the seeds that all rows had finished";
            lines.insert(1, Line::Prose("stopped", text.to_owned()));
        }
        lines.extend(self.plot.map(|file| Line::Whole("plot", quoted(file).to_string())));
        outcomes::print(out, &lines);
    }

    /// # JSON: sim.compare.grid/1
    ///
    /// The answer of `sim compare --runs` for timed runs.
    ///
    /// - `input`, `scenario`: The file, and the name of its scenario.
    /// - `first_seed`, `runs`: The seeds, which are the same in each row.
    /// - `for_us`: The length of a run with `--for`.
    /// - `added_producers`: Whether the scenario had no producer, so that one was added for each topic.
    /// - `rows`: One for each combination of the varied values. The last key changes fastest.
    /// - `caveats`: The sentences that the text has under `however`.
    /// - `plot`: The file of `--plot`.
    /// - `stopped`: `interrupted`, after Ctrl-C or SIGTERM.
    fn json(&self) -> Value {
        let (findings, grid) = (self.findings, self.findings.grid);
        let json = json!({
            "input": self.args.input,
            "scenario": grid.variants[0].scenario.name,
            "first_seed": grid.first_seed,
            "runs": findings.seeds,
            "for_us": grid.random_faults.as_ref().map(|faults| faults.lasts.micros()),
            "added_producers": grid.has_added_producers,
            "rows": each(&findings.rows, row_json),
            "caveats": findings.caveats(),
            "plot": self.plot,
            "stopped": self.is_interrupted.then_some("interrupted"),
        });
        sparse(&["for_us", "plot", "stopped"], json)
    }
}

/// Returns the later release that stands in for the varied release of a row.
fn later_rules(row: &MeasuredRow<'_>) -> Option<LaterRules> {
    let (_, named) = row.variant.values.iter().find(|(key, _)| key == "release")?;
    LaterRules::of(named, &row.variant.scenario)
}

/// # JSON: sim.compare.grid/1
///
/// Each of `rows` has these keys. `--format csv` has the same numbers, in columns such as `without_leader_median_us`.
///
/// - `values`, `preset`: The value of each varied key as a text, and the release of the row.
/// - `rate`, `counts`: The records a second, or null if only the script writes, and what the durations count.
/// - `without_leader`: The longest time of each run in which some partition had no working leader.
/// - `without_writes`: The longest time of each run in which a producer had a record waiting for a partition, and got no
///   acknowledgement from that partition. A failed record does not end it.
/// - `latency`: The time from the send call to the acknowledgement, over the records of all runs. Except for the maximum, it is
///   rounded down to three digits.
/// - `until_in_sync`: The time from the script's last fault or repair until each partition has a leader and all replicas
///   in sync for good. It is null with `--for`.
/// - `acknowledged`, `failed`, `lost`, `duplicated`: The records of all `runs` together.
/// - `runs_with_loss`: The runs that lose a record. Their share compares the rows, and is no probability in production.
/// - `lost_median`, `lost_max`: The lost records of a single run.
/// - `unsettled_runs`: The runs that ended before the cluster had settled.
/// - `violations`: The number of runs that have violated each property.
/// - `later_rules`: If the release is varied, see `docs/json.md#limits-of-a-result`.
fn row_json(row: &MeasuredRow<'_>) -> Value {
    let summary = &row.summary;
    let values = row.variant.values.iter();
    let json = json!({
        "values": Map::from_iter(values.map(|(key, value)| (key.clone(), json!(value)))),
        "preset": row.variant.scenario.preset,
        "rate": row.rate,
        "counts": row.counts,
        "runs": summary.runs,
        "without_leader": summary.spread(Metric::WithoutLeader).map(spread_json),
        "without_writes": summary.spread(Metric::WithoutWrites).map(spread_json),
        "latency": summary.spread(Metric::Latency).map(spread_json),
        "until_in_sync": summary.spread(Metric::UntilInSync).map(spread_json),
        "acknowledged": summary.records.acknowledged,
        "failed": summary.records.failed,
        "lost": summary.records.lost,
        "duplicated": summary.records.duplicated,
        "runs_with_loss": summary.runs_with_loss,
        "lost_median": summary.spread_of_records(Count::Lost).map_or(0, |spread| spread.median),
        "lost_max": summary.lost_max,
        "unsettled_runs": summary.unsettled_runs,
        "violations": summary.violations,
        "later_rules": later_rules(row),
    });
    sparse(&["later_rules"], json)
}

/// # JSON: sim.compare.grid/1
///
/// Each of the four durations is null if no run has it, or else has these keys.
///
/// - `samples`, `unended`: The number of runs or records, and of the runs at whose end the outage still lasted.
/// - `min_us`, `p25_us`, `median_us`, `p75_us`, `p99_us`, `max_us`: The quantiles in microseconds. An outage without an end counts
///   as longer than all others, and a quantile that falls on one is null.
fn spread_json(spread: Spread) -> Value {
    let [min, p25, median, p75, p99, max] = spread.quantiles().map(micros);
    json!({
        "samples": spread.samples,
        "unended": spread.unended,
        "min_us": min,
        "p25_us": p25,
        "median_us": median,
        "p75_us": p75,
        "p99_us": p99,
        "max_us": max,
    })
}

fn micros(lasted: Lasted) -> Option<u64> {
    match lasted {
        Lasted::For(time) => Some(time.as_us()),
        Lasted::Unended => None,
    }
}

/// # JSON: sim.compare/2
///
/// `measured` has these keys, which mean the same as in `sim.compare.grid/1`.
///
/// - `without_leader_us`, `without_writes_us`, `until_in_sync_us`: Each is null if the run lacks this duration, or if it had no end.
/// - `unended`: The durations without an end, such as `without_leader`.
/// - `acknowledged`, `failed`, `lost`, `duplicated`, `counts`: The records, and what the durations count.
pub fn run_json(run: &Measurements, counts: &str) -> Value {
    let durations = [
        (Metric::WithoutLeader, Some(run.without_leader)),
        (Metric::WithoutWrites, run.without_writes),
        (Metric::UntilInSync, run.until_in_sync),
    ];
    let unended = durations.iter().filter(|(_, lasted)| *lasted == Some(Lasted::Unended));
    json!({
        "without_leader_us": micros(run.without_leader),
        "without_writes_us": run.without_writes.and_then(micros),
        "until_in_sync_us": run.until_in_sync.and_then(micros),
        "unended": each(unended, |(metric, _)| json!(metric.key())),
        "acknowledged": run.records.acknowledged,
        "failed": run.records.failed,
        "lost": run.records.lost,
        "duplicated": run.records.duplicated,
        "counts": counts,
    })
}

/// Returns the name and the content of each cell of a row. A null of the JSON is an empty cell.
fn csv_cells(row: &MeasuredRow<'_>) -> Vec<(String, String)> {
    let json = row_json(row);
    let number = |value: &Value| joined(value.as_u64(), "");

    let mut cells = row.variant.values.clone();
    cells.push(("preset".to_owned(), row.variant.scenario.preset.clone()));
    cells.extend(COUNTS.map(|key| (key.to_owned(), number(&json[key]))));
    for metric in Metric::ALL.map(Metric::key) {
        let quantiles = Spread::NAMES.map(|name| format!("{name}_us"));
        let keys = ["samples", "unended"].map(str::to_owned).into_iter().chain(quantiles);
        cells.extend(keys.map(|key| (format!("{metric}_{key}"), number(&json[metric][&key]))));
    }
    cells
}

/// Formats lines of the same length as CSV.
pub fn csv_text(lines: impl IntoIterator<Item = Vec<String>>) -> String {
    let mut writer = csv::Writer::from_writer(Vec::new());
    for line in lines {
        writer
            .write_record(line)
            .expect("all lines have the same number of cells");
    }
    let bytes = writer.into_inner().expect("writing to memory cannot fail");
    String::from_utf8(bytes).expect("the cells are texts")
}
