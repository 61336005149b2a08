//! Pairs the items of the notes with those of the simulator, and describes those that remain.

use std::collections::{BTreeMap, BTreeSet};

use crate::verify::items::{Item, Parsed, Syntax};
use crate::verify::values::{Ids, same_record, same_words};

/// The columns with numbers of records.
const OFFSETS: [&str; 5] = ["CURRENT-OFFSET", "LOG-END-OFFSET", "LAG", "NEW-OFFSET", "OFFSET"];
/// The cells that name a row.
const KEYS: [&str; 8] = [
    "Topic",
    "Partition",
    "TOPIC",
    "PARTITION",
    "topic",
    "partition",
    "section",
    "name",
];
/// Maximum number of differences of an output that get the most similar line of the simulator.
const PAIRED_MAX: usize = 100;

/// Maximum number of lines into which one sentence is broken.
const WRAPPED_MAX: usize = 4;

/// A line that differs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Difference {
    /// The line of the notes.
    pub(crate) line: usize,
    pub(crate) expected: Option<String>,
    pub(crate) got: Option<String>,
    /// The names of the cells that differ.
    pub(crate) columns: Vec<String>,
}

/// The result for one output.
#[derive(Clone, Debug, Default)]
pub(crate) struct Comparison {
    pub(crate) differences: Vec<Difference>,
    /// The number of items that agree, or that are the same row with other values.
    pub(crate) related: usize,
    /// The columns that only the simulator prints.
    pub(crate) further_columns: BTreeSet<String>,
    /// The pairs of ids after this output.
    pub(crate) ids: Ids,
}

/// The way in which two outputs are compared.
#[derive(Clone, Copy)]
pub(crate) struct Rules {
    pub(crate) syntax: Syntax,
    /// Whether the items must have the same order.
    pub(crate) is_ordered: bool,
}

pub(crate) fn compare(shown: &Parsed, own: &[Item], rules: Rules, ids: &Ids) -> Comparison {
    let mut comparison = Comparison {
        ids: ids.clone(),
        ..Comparison::default()
    };
    comparison.ids.begin_output();
    let (mut is_taken, mut missing, mut next) = (vec![false; own.len()], Vec::new(), 0);
    let items = unwrapped(&shown.items, own, rules.syntax);
    for item in &items {
        let earlier = if rules.is_ordered && !item.is_optional {
            0..0
        } else {
            0..next
        };
        let mut candidates = (next..own.len()).chain(earlier).filter(|at| !is_taken[*at]);
        match candidates.find(|at| agrees(item, &own[*at], rules.syntax, &comparison.ids)) {
            Some(at) => {
                is_taken[at] = true;
                next = if rules.is_ordered && item.is_optional {
                    next
                } else {
                    at + 1
                };
                comparison.relate(item, &own[at]);
            }
            None if item.words == ["progress"] || item.may_be_caption && items.len() > 1 => {}
            None => missing.push(item),
        }
    }
    for (count, item) in missing.into_iter().enumerate() {
        let free = (0..own.len()).rev().filter(|at| !is_taken[*at] && count < PAIRED_MAX);
        let nearest = free.max_by_key(|at| (similarity(item, &own[*at]), !own[*at].is_optional));
        let nearest = nearest.filter(|at| similarity(item, &own[*at]) > 0 || !own[*at].is_optional);
        nearest.into_iter().for_each(|at| is_taken[at] = true);
        comparison.differ(item, nearest.map(|at| &own[at]));
    }
    let last_line = shown.items.last().map_or(0, |item| item.line);
    let further = own
        .iter()
        .zip(is_taken)
        .filter(|(item, is_taken)| !is_taken && !item.is_optional && !shown.is_elided);
    comparison.differences.extend(further.map(|(item, _)| Difference {
        line: last_line,
        expected: None,
        got: Some(item.text.clone()),
        columns: Vec::new(),
    }));
    comparison
}

/// Joins the lines of the notes that a terminal or the author has broken, if together they are a sentence of the simulator.
fn unwrapped(shown: &[Item], own: &[Item], syntax: Syntax) -> Vec<Item> {
    let is_printed = |item: &Item| {
        own.iter()
            .any(|own| own.cells.is_empty() && same_words(&item.words, &own.words))
    };
    let (mut items, mut rest) = (Vec::new(), shown);
    while let Some(first) = rest.first() {
        let sentences = rest
            .iter()
            .take(WRAPPED_MAX)
            .take_while(|item| item.cells.is_empty())
            .count();
        let may_be_wrapped = syntax == Syntax::Tool && sentences > 1 && !is_printed(first);
        let mut joins = (2..=sentences)
            .filter(|_| may_be_wrapped)
            .map(|count| (Item::joined(&rest[..count]), count));
        let (item, count) = joins
            .find(|(item, _)| is_printed(item))
            .unwrap_or_else(|| (first.clone(), 1));
        items.push(item);
        rest = &rest[count..];
    }
    items
}

impl Comparison {
    fn relate(&mut self, shown: &Item, own: &Item) {
        self.related += 1;
        for (name, value) in own.cells.iter().filter(|_| !shown.cells.is_empty()) {
            match shown.cell(name) {
                Some(cell) => self.ids.pair(name, cell, value),
                None => drop(self.further_columns.insert(name.clone())),
            }
        }
    }

    fn differ(&mut self, shown: &Item, own: Option<&Item>) {
        let row = own.filter(|own| is_same_row(shown, own));
        let columns = row.into_iter().flat_map(|own| different_cells(shown, own, &self.ids));
        self.differences.push(Difference {
            line: shown.line,
            expected: Some(shown.text.clone()),
            got: own.map(|own| own.text.clone()),
            columns: columns.map(str::to_owned).collect(),
        });
        row.into_iter().for_each(|own| self.relate(shown, own));
    }
}

fn agrees(shown: &Item, own: &Item, syntax: Syntax, ids: &Ids) -> bool {
    match syntax {
        Syntax::Records => same_record(&shown.words, &own.words),
        Syntax::Tool if shown.cells.is_empty() || own.cells.is_empty() => same_words(&shown.words, &own.words),
        Syntax::Tool => different_cells(shown, own, ids).next().is_none(),
    }
}

/// Returns the names of the cells of the notes that the simulator lacks, or for which it has another value.
fn different_cells<'i>(shown: &'i Item, own: &'i Item, ids: &'i Ids) -> impl Iterator<Item = &'i str> {
    let is_proposal = own.cell("section") == Some("proposed");
    let fits = move |name: &str, value: &str| match own.cell(name) {
        // `--generate` places the replicas at random.
        Some(own) if is_proposal && name == "replicas" => own.split(',').count() == value.split(',').count(),
        Some(own) => ids.fits(name, value, own),
        None => false,
    };
    let different = shown.cells.iter().filter(move |(name, value)| !fits(name, value));
    different.map(|(name, _)| name.as_str())
}

/// Returns true for two rows about the same partition or setting.
fn is_same_row(shown: &Item, own: &Item) -> bool {
    let has_column = shown.cells.iter().any(|(name, _)| own.cell(name).is_some());
    has_column && KEYS.iter().all(|key| shown.cell(key) == own.cell(key))
}

fn similarity(shown: &Item, own: &Item) -> usize {
    let common = shown
        .words
        .iter()
        .take(32)
        .filter(|word| own.words.iter().take(32).any(|own| own == *word));
    common.count() + usize::from(is_same_row(shown, own)) * 100
}

/// Replaces the offsets of the partitions of these topics by their sums, and removes the positions of single records.
pub(crate) fn with_sums(items: &[Item], topics: &BTreeSet<String>) -> Vec<Item> {
    let topic = |item: &Item| {
        let name = item.cell("TOPIC").or_else(|| item.cell("topic"))?;
        let group = item.cell("GROUP").unwrap_or_default();
        topics.contains(name).then(|| format!("{name} {group}"))
    };
    let mut sums: BTreeMap<(String, &str), i64> = BTreeMap::new();
    for (topic, item) in items.iter().filter_map(|item| Some((topic(item)?, item))) {
        for column in OFFSETS {
            let sum = sums.entry((topic.clone(), column)).or_default();
            *sum = sum.saturating_add(item.cell(column).and_then(|value| value.parse().ok()).unwrap_or(0));
        }
    }
    let mut summed = items.to_vec();
    for item in &mut summed {
        if item.cells.is_empty() {
            item.words
                .retain(|word| !word.starts_with("Partition:") && !word.starts_with("Offset:"));
        }
        let Some(topic) = topic(item) else { continue };
        if item.cell("offset").is_some() {
            item.cells.retain(|(name, _)| name != "partition" && name != "offset");
        }
        for (name, value) in &mut item.cells {
            let column = OFFSETS.into_iter().find(|column| column == name);
            if let Some(sum) = column.and_then(|column| sums.get(&(topic.clone(), column))) {
                *value = sum.to_string();
            }
        }
    }
    summed
}
