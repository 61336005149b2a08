//! Finds the differences between histories. For a script, it compares the effects of each act. It ignores their time
//! and order, because the same effects can take longer under other rules.

use std::collections::BTreeMap;

use super::{Row, Side};
use crate::About;

/// A place at which the sides differ.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Difference<'s> {
    /// The last act of the script before it, from the first side. `None` for traces.
    pub after: Option<&'s Row>,
    /// Rows of each side that not all other sides have, in order.
    pub cells: Vec<Vec<&'s Row>>,
}

impl Difference<'_> {
    /// Returns its first step on any side.
    pub fn step(&self) -> usize {
        self.cells.iter().flatten().map(|row| row.step).min().unwrap_or(0)
    }
}

/// Rows of a script that count as a difference.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Counted {
    /// All rows.
    All,
    /// All rows except those about internals of the control plane. Two control planes always differ in these, so they
    /// are shown only beside other differences.
    Served,
}

/// Returns the steps of a trace that differ between the sides. All sides have the same decisions, so steps are compared
/// by index.
pub fn steps_apart(sides: &[Side]) -> Vec<Difference<'_>> {
    let steps = sides.iter().map(|side| side.rows.len()).max().unwrap_or(0);
    let row = |at: usize| -> Vec<&[Row]> { sides.iter().map(|side| side.rows.get(at..=at).unwrap_or(&[])).collect() };
    (0..steps)
        .filter_map(|at| difference(None, &row(at), Counted::All))
        .collect()
}

/// Returns the acts of a script whose effects differ between the sides.
///
/// The text of a row has the old and the new value of a change, so the order of the rows need not be compared.
pub fn acts_apart(sides: &[Side], counted: Counted) -> Vec<Difference<'_>> {
    let mut after = None;
    let mut from = vec![0; sides.len()];
    let mut found = Vec::new();
    let ends = sides.iter().map(|side| side.rows.len()).collect();
    for places in acts(sides).into_iter().chain([ends]) {
        let between = sides.iter().zip(from.iter().zip(&places));
        let rows: Vec<&[Row]> = between.map(|(side, (from, to))| &side.rows[*from..*to]).collect();
        found.extend(difference(after, &rows, counted));
        after = sides.first().and_then(|side| side.rows.get(places[0]));
        from = places;
    }
    found
}

/// Returns the rows at which the common acts begin, as one index per side.
fn acts(sides: &[Side]) -> Vec<Vec<usize>> {
    let mut places: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    for (side, known) in sides.iter().zip(0..) {
        for (row, at) in side.rows.iter().zip(0..) {
            if let About::Act(event) = row.about {
                let places = places.entry(event).or_default();
                // An act with several sentences begins at the first one.
                if places.len() == known {
                    places.push(at);
                }
            }
        }
    }
    places
        .into_values()
        .filter(|places| places.len() == sides.len())
        .collect()
}

/// Removes the rows that all sides have. Returns the others if any of them counts.
fn difference<'s>(after: Option<&'s Row>, rows: &[&'s [Row]], counted: Counted) -> Option<Difference<'s>> {
    let told: Vec<Vec<(&str, usize)>> = rows.iter().map(|rows| numbered(rows)).collect();
    let mut sides: BTreeMap<(&str, usize), usize> = BTreeMap::new();
    for telling in told.iter().flatten() {
        *sides.entry(*telling).or_default() += 1;
    }
    let all = rows.len();
    let cell = |(rows, told): (&&'s [Row], &Vec<(&str, usize)>)| -> Vec<&'s Row> {
        let own = rows.iter().zip(told).filter(|(_, telling)| sides[*telling] < all);
        own.map(|(row, _)| row).collect()
    };
    let cells: Vec<Vec<&Row>> = rows.iter().zip(&told).map(cell).collect();
    let counts = |row: &&Row| counted == Counted::All || row.about != About::ControlPlane;
    let differs = cells.iter().flatten().any(counts);
    differs.then_some(Difference { after, cells })
}

/// Returns the texts of these rows, each with the number of equal texts before it, so that repeated events count
/// separately.
fn numbered(rows: &[Row]) -> Vec<(&str, usize)> {
    let mut times: BTreeMap<&str, usize> = BTreeMap::new();
    let mut told = Vec::new();
    for row in rows {
        let number = times.entry(&row.text).or_default();
        told.push((row.text.as_str(), *number));
        *number += 1;
    }
    told
}
