//! Words the answer of a grid: what was run, the tables, and how to read them.

use std::collections::{BTreeMap, BTreeSet};

use sim_cluster::external::is_internal;
use sim_core::Span;
use sim_core::words::{counted, grouped, joined, prose_list};
use sim_formats::build::span;
use sim_formats::scenario::schema::{Acks, Client, Faults, Scenario};

use super::runs::{GridFindings, MeasuredRow};
use super::setup::with_jitter;
use super::summary::Metric;
use super::table::{NO_END, grid_tables, short_time};
use crate::diagnosis::answer::phrases;
use crate::diagnosis::answer::text::{Line, under};

impl GridFindings<'_> {
    /// Returns the whole answer for people.
    pub fn lines(&self) -> Vec<Line> {
        let mut lines = vec![
            Line::Prose("measured", self.title()),
            Line::Prose("cluster", self.cluster()),
        ];
        if self.seeds == 0 {
            return lines;
        }

        lines.push(Line::Bare(String::new()));
        lines.extend(grid_tables(&self.rows, &self.metrics()).into_iter().map(Line::Bare));
        lines.push(Line::Bare(String::new()));
        lines.extend(under("however", self.caveats(), Line::Prose));
        lines.push(Line::Prose("columns", self.columns()));
        lines.push(Line::Prose("load", self.load()));
        lines.extend(self.faults().map(|text| Line::Prose("faults", text)));
        lines.push(Line::Prose("seeds", self.draws()));
        lines.push(Line::Prose("counts", self.counts()));
        if self.rows.iter().any(|row| row.summary.records.acknowledged > 0) {
            let mut text =
                "the share of runs with a loss compares the rows, and is no probability in production".to_owned();
            if self.rows.iter().any(|row| row.summary.runs_with_loss > 0) {
                text += ". Where the ranges of two rows overlap, more runs may reverse their order";
            }
            lines.push(Line::Prose("note", text));
        }
        lines
    }

    /// Names the scenario and the runs.
    pub fn title(&self) -> String {
        let name = &self.first().name;
        if self.seeds == 0 {
            return format!("nothing: the runs of {name} were stopped before one seed had finished in all rows");
        }

        let mut runs = counted(self.seeds, "run");
        if let Some(faults) = &self.grid.random_faults {
            runs += &format!(" of {}", faults.lasts);
        }
        if self.rows.len() > 1 {
            runs += &format!(" in each of {} rows", self.rows.len());
        }
        format!("{name}, {runs}, from seed {}", self.grid.first_seed)
    }

    /// Says what the durations count. The rows differ in that if a cost is varied.
    pub fn counts(&self) -> String {
        let by_text = self.rows_by(|row| Some(row.counts.clone()));
        let parts = by_text
            .iter()
            .map(|(text, rows)| format!("{text}{}", self.in_rows(rows)));
        joined(parts, "; ")
    }

    fn first(&self) -> &Scenario {
        &self.rows[0].variant.scenario
    }

    fn scenarios(&self) -> impl Iterator<Item = &Scenario> {
        self.rows.iter().map(|row| &row.variant.scenario)
    }

    /// Groups the positions of the rows by a text.
    fn rows_by(&self, text_of: impl Fn(&MeasuredRow<'_>) -> Option<String>) -> BTreeMap<String, Vec<usize>> {
        let mut groups: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for (position, row) in self.rows.iter().enumerate() {
            if let Some(text) = text_of(row) {
                groups.entry(text).or_default().push(position);
            }
        }
        groups
    }

    /// Names some rows as in ` with acks=1`, by one value if that selects exactly them. Returns nothing for all rows.
    fn in_rows(&self, positions: &[usize]) -> String {
        if positions.len() == self.rows.len() {
            return String::new();
        }

        let first = self.rows[positions[0]].variant;
        let selects = |pair: &&(String, String)| {
            let with_pair = (0..self.rows.len()).filter(|position| self.rows[*position].variant.values.contains(pair));
            with_pair.eq(positions.iter().copied())
        };
        match (first.values.iter().find(selects), positions) {
            (Some((key, value)), _) => format!(" with {key}={value}"),
            (None, [_]) => format!(" with {}", first.name()),
            (None, _) => format!(" in the rows {}", prose_list(positions.iter().map(|it| it + 1), "and")),
        }
    }

    /// Names the rows that meet a condition, as [`Self::in_rows`] does. Returns `None` if there is none.
    fn rows_with(&self, condition: impl Fn(&MeasuredRow<'_>) -> bool) -> Option<String> {
        let positions = Vec::from_iter((0..self.rows.len()).filter(|position| condition(&self.rows[*position])));
        (!positions.is_empty()).then(|| self.in_rows(&positions))
    }

    /// Describes the release of each row, and the settings that all rows have in common.
    pub fn cluster(&self) -> String {
        let releases = self.rows_by(|row| Some(phrases::release(&row.variant.scenario)));
        let is_varied = self.rows[0].variant.values.iter().any(|(key, _)| key == "release");
        let releases = if is_varied {
            "Kafka".to_owned()
        } else {
            prose_list(
                releases
                    .iter()
                    .map(|(name, rows)| format!("{name}{}", self.in_rows(rows))),
                "and",
            )
        };

        let mut parts = phrases::settings(self.first());
        parts.retain(|part| {
            self.scenarios()
                .all(|scenario| phrases::settings(scenario).contains(part))
        });
        parts.insert(0, format!("model of {releases}"));
        let mut text = parts.join(", ");
        if self
            .scenarios()
            .all(|scenario| scenario.switches == self.first().switches)
        {
            text += &phrases::switches(self.first());
        }
        text
    }

    /// Returns the durations that the table and the plot show. A script that never repairs its fault has no time until in sync.
    pub fn metrics(&self) -> Vec<Metric> {
        let is_shown = |metric: &Metric| {
            let mut spreads = self.rows.iter().filter_map(|row| row.summary.spread(*metric));
            spreads.any(|spread| *metric != Metric::UntilInSync || spread.unended < spread.samples)
        };
        Metric::ALL.into_iter().filter(is_shown).collect()
    }

    fn columns(&self) -> String {
        let mut text = "each run gives its longest outage of any partition".to_owned();
        if self.metrics().contains(&Metric::Latency) {
            text += ", and each acknowledged record its latency";
        }
        if self.metrics().contains(&Metric::UntilInSync) {
            text += ". The time until all replicas are in sync counts from the last fault or repair";
        }
        text
    }

    fn load(&self) -> String {
        let Some(rate) = self.rows[0].rate else {
            return "only the records of the script are measured. --rate 10 adds a producer that writes steadily"
                .to_owned();
        };
        let writes = format!("{} a second", counted(rate, "record"));
        if self.grid.has_added_producers {
            format!("the scenario has no producer, so an added Java producer writes {writes} to all partitions in turn")
        } else {
            format!("the producers ignore their `records`, and write {writes} until the cluster has recovered")
        }
    }

    fn faults(&self) -> Option<String> {
        let has_budget = self.scenarios().any(|scenario| scenario.faults != Faults::default());
        let has_events = self.first().events().next().is_some();
        let text = match &self.grid.random_faults {
            Some(faults) if faults.at_once.is_empty() && !has_budget => {
                "each seed draws its kinds of faults as in a long run, and destroys a copy only in rows that promise two. \
                 --at-once gives all rows the same kinds"
            }
            Some(_) => "they come at random, as in a long run",
            None if has_budget => "each seed adds faults of the scenario's budget to the script, at random times",
            None if has_events => return None,
            None => "none, because the scenario has no script. --for adds random faults",
        };
        Some(text.to_owned())
    }

    /// Says what differs between the seeds.
    fn draws(&self) -> String {
        let latency = with_jitter(self.first()).latency.expect("it has just been given one");
        let (base, jitter) = (span(latency.base), latency.jitter.map_or(Span::ZERO, span));
        let latencies = if jitter == Span::ZERO {
            format!("each message takes {}", short_time(base))
        } else {
            format!("a message takes {} to {}", short_time(base), short_time(base + jitter))
        };

        match self.rows.iter().map(|row| row.delay_max).max() {
            Some(Span::ZERO) | None => {
                format!("the script begins at once, because the cluster does not start settled; {latencies}")
            }
            Some(delay) => format!(
                "each moves the faults by up to {} against the timers, and {latencies}",
                short_time(delay)
            ),
        }
    }

    /// Returns what a reader must know before trusting the numbers.
    pub fn caveats(&self) -> Vec<String> {
        let mut caveats = Vec::new();
        for metric in Metric::ALL {
            let spreads = self.rows.iter().filter_map(|row| row.summary.spread(metric));
            let unended: u64 = spreads.map(|spread| spread.unended).sum();
            let what = match metric {
                Metric::WithoutLeader => "a partition still had no leader",
                Metric::WithoutWrites => "a producer still could not write",
                Metric::UntilInSync | Metric::Latency => "a replica was still out of sync",
            };
            if unended > 0 && !self.metrics().contains(&metric) {
                caveats.push(format!("{what} at the end of {}", self.of_all_runs(unended)));
            } else if unended > 0 {
                caveats.push(format!(
                    "\"{NO_END}\": {what} at the end of {}",
                    self.of_all_runs(unended)
                ));
            }
        }

        let unsettled: u64 = self.rows.iter().map(|row| row.summary.unsettled_runs).sum();
        if unsettled > 0 {
            let runs = self.of_all_runs(unsettled);
            caveats.push(format!(
                "{runs} ended before the cluster had settled, so their losses are not final"
            ));
        }

        let properties = BTreeSet::from_iter(self.rows.iter().flat_map(|row| row.summary.violations.keys()));
        for property in properties {
            let counts = self.rows.iter().filter_map(|row| row.summary.violations.get(property));
            let (runs, all) = (counts.clone().sum::<u64>(), counts.count() as u64 * self.seeds);
            let rows = self
                .rows_with(|row| row.summary.violations.contains_key(property))
                .unwrap_or_default();
            caveats.push(format!(
                "the property {property} was violated in {} of {}{rows}",
                grouped(runs),
                counted(all, "run")
            ));
        }

        if self.rows.iter().any(has_unacknowledged_writes) {
            let text = "a producer with acks=0 gets no acknowledgements, so its writes and its losses are not measured";
            caveats.push(text.to_owned());
        }
        if let Some(rows) = self.rows_with(has_unwritten_partitions) {
            caveats.push(format!(
                "no run wrote to all partitions{rows}, so the producers can miss an outage. The default partitioner stays \
                 with one partition for batch.size bytes: raise --rate, or remove the producers to get one that takes turns"
            ));
        }
        if let Some(rows) = self.rows_with(|row| self.grid.has_added_producers && has_sparse_writes(row)) {
            caveats.push(format!(
                "a partition gets less than one record a second{rows}, so the producers can miss a part of an outage. \
                 A higher --rate measures more finely"
            ));
        }
        caveats
    }

    fn of_all_runs(&self, runs: u64) -> String {
        let all = self.seeds * self.rows.len() as u64;
        if runs == all {
            return "each run".to_owned();
        }
        format!("{} of {}", grouped(runs), counted(all, "run"))
    }
}

fn has_unacknowledged_writes(row: &MeasuredRow<'_>) -> bool {
    row.variant.scenario.writes().any(|(acks, _)| acks == Acks::None)
}

fn has_sparse_writes(row: &MeasuredRow<'_>) -> bool {
    let scenario = &row.variant.scenario;
    let topics = scenario.topics.iter().filter(|topic| !is_internal(&topic.name));
    let partitions: u64 = topics.map(|topic| scenario.partitions_of(topic)).sum();
    row.rate.is_some_and(|rate| partitions > u64::from(rate))
}

/// Returns true if a producer of the user has left out partitions of its topic in each run, although it was given none.
fn has_unwritten_partitions(row: &MeasuredRow<'_>) -> bool {
    let scenario = &row.variant.scenario;
    let is_sticky = |client: &Client| {
        let properties = client.properties().filter(|_| client.partition().is_none());
        properties.is_some_and(|properties| properties.iter().all(|(key, _)| key != "partitioner.class"))
    };
    let is_written = |name: &str| {
        scenario
            .clients
            .iter()
            .any(|client| client.topic() == name && is_sticky(client))
    };
    let topics = scenario.topics.iter().filter(|topic| is_written(&topic.name));
    let partitions: u64 = topics.map(|topic| scenario.partitions_of(topic)).sum();
    (1..partitions).contains(&(row.summary.written_partitions_max as u64))
}
