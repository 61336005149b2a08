//! Lays out the rows of a grid in 100 columns. The columns that do not fit go into a further table below.

use sim_cluster::{Lasted, Measurements};
use sim_core::Span;
use sim_core::words::grouped;

use super::runs::MeasuredRow;
use super::summary::{Count, Metric, RowSummary};

const WIDTH_MAX: usize = 100;

/// Wider values of the varied keys leave too little room, so they get a table of their own, and the others have row numbers.
const LABELS_WIDTH_MAX: usize = 48;

/// A longer key takes both lines of the head.
const KEY_WIDTH: usize = 14;

const INDENT: &str = "  ";
const BETWEEN_COLUMNS: &str = "  ";
const BETWEEN_GROUPS: &str = "   ";

/// Stands for a duration that had not ended when its run ended.
pub(super) const NO_END: &str = "no end";

/// Stands for something that was not measured.
const ABSENT: &str = "-";

/// Formats a time with at most three digits, as in `1.5ms`, `120ms`, `8.01s` and `134s`.
pub fn short_time(time: Span) -> String {
    let millis = time.as_us() as f64 / 1e3;
    match time.as_us() {
        0 => "0".to_owned(),
        1..9_950 => format!("{millis:.1}ms"),
        9_950..999_500 => format!("{millis:.0}ms"),
        999_500..9_995_000 => format!("{:.2}s", millis / 1e3),
        9_995_000..99_950_000 => format!("{:.1}s", millis / 1e3),
        99_950_000.. => format!("{:.0}s", millis / 1e3),
    }
}

fn time_cell(lasted: Option<Lasted>) -> String {
    match lasted {
        Some(Lasted::For(time)) => short_time(time),
        Some(Lasted::Unended) => NO_END.to_owned(),
        None => ABSENT.to_owned(),
    }
}

/// Some columns that stay together, as lines of equal width. The first two lines are the head.
#[derive(Clone)]
struct Block(Vec<String>);

#[derive(Clone, Copy)]
enum Align {
    Left,
    Right,
}

impl Block {
    fn column(head: [&str; 2], cells: impl IntoIterator<Item = String>, align: Align) -> Self {
        let lines: Vec<String> = head.map(str::to_owned).into_iter().chain(cells).collect();
        let width = lines.iter().map(|line| line.chars().count()).max().unwrap_or(0);
        let padded = lines.iter().map(|line| match align {
            Align::Left => format!("{line:<width$}"),
            Align::Right => format!("{line:>width$}"),
        });
        Self(padded.collect())
    }

    fn width(&self) -> usize {
        self.0[0].chars().count()
    }

    fn beside(self, gap: &str, other: &Self) -> Self {
        let pairs = self.0.into_iter().zip(&other.0);
        Self(pairs.map(|(left, right)| left + gap + right).collect())
    }

    fn joined(columns: impl IntoIterator<Item = Self>) -> Option<Self> {
        let columns = columns.into_iter();
        columns.reduce(|left, right| left.beside(BETWEEN_COLUMNS, &right))
    }

    /// Writes a title above all columns.
    fn titled(mut self, title: &str) -> Self {
        let width = self.width().max(title.len());
        self.0[0] = format!("{title:<width$}");
        Self(self.0.iter().map(|line| format!("{line:>width$}")).collect())
    }

    fn lines(&self) -> impl Iterator<Item = String> {
        let lines = self.0.iter().filter(|line| !line.trim().is_empty());
        lines.map(|line| format!("{INDENT}{}", line.trim_end()))
    }
}

/// Returns the tables of a grid, with an empty line between two of them.
pub(super) fn grid_tables(rows: &[MeasuredRow<'_>], metrics: &[Metric]) -> Vec<String> {
    let summaries: Vec<&RowSummary> = rows.iter().map(|row| &row.summary).collect();
    let durations = metrics.iter().map(|metric| quantile_columns(&summaries, *metric));
    let blocks = durations.chain(record_columns(&summaries)).collect();

    let keys = rows[0].variant.values.iter().enumerate();
    let labels = keys.map(|(position, (key, _))| {
        let values = rows.iter().map(|row| row.variant.values[position].1.clone());
        Block::column(split_key(key), values, Align::Left)
    });
    let labels = Block::joined(labels);
    packed(
        labels.unwrap_or(Block::column(["", ""], [rows[0].variant.name()], Align::Left)),
        blocks,
    )
}

/// Returns the table for one run of each named variant.
pub fn single_run_table(runs: &[(&str, &Measurements)]) -> Vec<String> {
    let time_column = |head, lasted: fn(&Measurements) -> Option<Lasted>| {
        let cells = runs.iter().map(|(_, run)| time_cell(lasted(run)));
        let is_measured = runs.iter().any(|(_, run)| lasted(run).is_some());
        is_measured.then(|| Block::column(head, cells, Align::Right))
    };
    let count_column = |head, count: fn(&Measurements) -> u64| {
        let has_writes = runs.iter().any(|(_, run)| run.without_writes.is_some());
        has_writes.then(|| Block::column(head, runs.iter().map(|(_, run)| grouped(count(run))), Align::Right))
    };
    let has_repair = runs
        .iter()
        .any(|(_, run)| matches!(run.until_in_sync, Some(Lasted::For(_))));
    let blocks = [
        time_column(["without", "a leader"], |run| Some(run.without_leader)),
        time_column(["without", "writes"], |run| run.without_writes),
        time_column(["until", "in sync"], |run| run.until_in_sync).filter(|_| has_repair),
        count_column(["failed", "records"], |run| run.records.failed),
        count_column(["lost", "records"], |run| run.records.lost),
        count_column(["duplicated", "records"], |run| run.records.duplicated),
    ];

    let names = Block::column(["", ""], runs.iter().map(|(name, _)| (*name).to_owned()), Align::Left);
    packed(names, blocks.into_iter().flatten().collect())
}

/// Breaks a long key behind the dot that is nearest to its middle.
fn split_key(key: &str) -> [&str; 2] {
    let breaks = key.match_indices('.').map(|(position, _)| position + 1);
    match breaks.min_by_key(|position| position.abs_diff(key.len() / 2)) {
        Some(position) if key.len() > KEY_WIDTH => key.split_at(position).into(),
        Some(_) | None => ["", key],
    }
}

fn quantile_columns(summaries: &[&RowSummary], metric: Metric) -> Block {
    let spreads: Vec<_> = summaries.iter().map(|summary| summary.spread(metric)).collect();
    let columns = ["median", "p99", "max"]
        .into_iter()
        .enumerate()
        .map(|(position, name)| {
            let values = spreads
                .iter()
                .map(|spread| spread.map(|it| [it.median, it.p99, it.max][position]));
            Block::column(["", name], values.map(time_cell), Align::Right)
        });
    let block = Block::joined(columns).expect("there are three columns");
    block.titled(metric.title())
}

/// Returns the totals if a producer has got a result, and the details of the losses if there is one.
fn record_columns(summaries: &[&RowSummary]) -> Vec<Block> {
    if !summaries.iter().any(|summary| summary.has_results()) {
        return Vec::new();
    }

    let column = |head, cell: fn(&RowSummary) -> String| {
        let cells = summaries.iter().map(|summary| {
            if summary.has_results() {
                cell(summary)
            } else {
                ABSENT.to_owned()
            }
        });
        Block::column(head, cells, Align::Right)
    };
    let totals = Block::joined([
        column(["", "acked"], |summary| grouped(summary.records.acknowledged)),
        column(["", "failed"], |summary| grouped(summary.records.failed)),
        column(["", "lost"], |summary| grouped(summary.records.lost)),
        column(["", "duplicated"], |summary| grouped(summary.records.duplicated)),
    ]);
    let totals = totals.expect("there are four columns").titled("records in all runs");
    let totals = totals.beside(BETWEEN_GROUPS, &column(["runs with", "a loss"], share_with_loss));
    if summaries.iter().all(|summary| summary.runs_with_loss == 0) {
        return vec![totals];
    }

    let median = column(["", "median"], |summary| {
        let spread = summary.spread_of_records(Count::Lost);
        grouped(spread.expect("the row has results").median)
    });
    let in_one_run = median.beside(
        BETWEEN_COLUMNS,
        &column(["", "max"], |summary| grouped(summary.lost_max)),
    );
    vec![
        totals.beside(BETWEEN_COLUMNS, &column(["", "95% range"], range_of_share)),
        in_one_run.titled("lost in a run"),
    ]
}

fn range_of_share(summary: &RowSummary) -> String {
    let (low, high) = summary.range_of_loss_share();
    format!("{:.0}-{:.0}%", low * 100.0, (high * 100.0).max(1.0))
}

/// Never rounds a loss down to 0 %.
fn share_with_loss(summary: &RowSummary) -> String {
    let percent = summary.runs_with_loss as f64 * 100.0 / summary.runs as f64;
    match summary.runs_with_loss {
        0 => "0%".to_owned(),
        _ if percent < 0.1 => "<0.1%".to_owned(),
        _ => format!("{}%", format!("{percent:.1}").trim_end_matches(".0")),
    }
}

/// Puts as many blocks beside the labels as fit, and begins a new table for the rest.
fn packed(mut labels: Block, blocks: Vec<Block>) -> Vec<String> {
    let mut tables = Vec::new();
    if labels.width() > LABELS_WIDTH_MAX {
        let numbers = (1..=labels.0.len() - 2).map(|number| number.to_string());
        let numbers = Block::column(["", "row"], numbers, Align::Left);
        tables.push(numbers.clone().beside(BETWEEN_COLUMNS, &labels));
        labels = numbers;
    }

    let mut blocks = blocks.into_iter().peekable();
    while let Some(first) = blocks.next() {
        let mut table = labels.clone().beside(BETWEEN_GROUPS, &first);
        while let Some(block) =
            blocks.next_if(|block| INDENT.len() + table.width() + BETWEEN_GROUPS.len() + block.width() <= WIDTH_MAX)
        {
            table = table.beside(BETWEEN_GROUPS, &block);
        }
        tables.push(table);
    }

    let lines = tables
        .iter()
        .flat_map(|table| [String::new()].into_iter().chain(table.lines()));
    lines.skip(1).collect()
}
