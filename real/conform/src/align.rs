//! Pairs rows of the model with rows of the recording, with the fewest differences.

use std::ops::Range;

use super::cells::Row;

/// A step through both lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Pair {
    /// The same thing: index in the recording, index in the model.
    Both(usize, usize),
    /// Only the recording has it.
    Missing(usize),
    /// Only the model has it.
    Extra(usize),
}

/// How many cells of a pair differ; none when the two cannot be the same thing.
fn distance(expected: &Row, got: &Row) -> Option<usize> {
    if expected.variant != got.variant {
        return None;
    }
    let different = expected
        .cells
        .iter()
        .filter(|(field, value)| got.value(field) != Some(value))
        .count();
    let added = got
        .cells
        .iter()
        .filter(|(field, _)| expected.value(field).is_none())
        .count();
    Some(different + added)
}

/// Pairs two lists, both in order, so that as few cells as possible differ. Of equals the first in order is taken.
pub(crate) fn align(expected: &[Row], got: &[Row]) -> Vec<Pair> {
    let ways = |i: usize, j: usize| {
        let (recorded, modelled) = (expected.get(i), got.get(j));
        let differences = recorded.and_then(|recorded| distance(recorded, modelled?));
        let both = differences.map(|price| (Pair::Both(i, j), price, i + 1, j + 1));
        let missing = recorded.map(|row| (Pair::Missing(i), row.cells.len().max(1), i + 1, j));
        let extra = modelled.map(|_| (Pair::Extra(j), 1, i, j + 1));
        [both, missing, extra].into_iter().flatten()
    };
    cheapest_steps(expected.len(), 0..got.len(), ways)
}

/// The way through both lists with the fewest differences; of equals the first in the order of `ways`. That function returns the
/// possible steps before row `i` of the recording and row `j` of the model: step, differences, and where it leads.
pub(crate) fn cheapest_steps<Step, Ways: IntoIterator<Item = (Step, usize, usize, usize)>>(
    rows: usize,
    columns: Range<usize>,
    ways: impl Fn(usize, usize) -> Ways,
) -> Vec<Step> {
    // `cost[i][j]`: differences of what follows the first i rows of the recording and the first j of the model.
    let mut cost = vec![vec![0_usize; columns.end + 1]; rows + 1];
    for i in (0..=rows).rev() {
        for j in (columns.start..=columns.end).rev() {
            let costs = ways(i, j).into_iter().map(|(_, price, a, b)| price + cost[a][b]);
            cost[i][j] = costs.min().unwrap_or(0);
        }
    }
    let (mut steps, mut i, mut j) = (Vec::new(), 0, columns.start);
    while i < rows || j < columns.end {
        let mut ways = ways(i, j).into_iter();
        let best = ways.find(|(_, price, a, b)| price + cost[*a][*b] == cost[i][j]);
        let (step, _, a, b) = best.expect("the least cost is the cost of one of the ways");
        steps.push(step);
        (i, j) = (a, b);
    }
    steps
}

#[cfg(test)]
mod tests {
    use super::super::cells::Kind;
    use super::*;

    fn rows(values: &[&str]) -> Vec<Row> {
        values
            .iter()
            .map(|v| Row::new(0, Kind::Log, "t-0", &[]).with("", *v))
            .collect()
    }

    #[track_caller]
    fn check(expected: &[&str], got: &[&str], pairs: &[Pair]) {
        assert_eq!(align(&rows(expected), &rows(got)), pairs);
    }

    #[test]
    fn a_row_too_few_or_too_many_does_not_spoil_the_others() {
        check(
            &["a", "b", "c"],
            &["a", "c"],
            &[Pair::Both(0, 0), Pair::Missing(1), Pair::Both(2, 1)],
        );
        check(
            &["a", "c"],
            &["a", "b", "c"],
            &[Pair::Both(0, 0), Pair::Extra(1), Pair::Both(1, 2)],
        );
        check(&["a"], &[], &[Pair::Missing(0)]);
    }

    #[test]
    fn a_changed_row_is_one_difference() {
        check(&["a", "b"], &["a", "x"], &[Pair::Both(0, 0), Pair::Both(1, 1)]);
    }

    #[test]
    fn rows_of_two_variants_are_never_paired() {
        let (expected, mut got) = (rows(&["a"]), rows(&["a"]));
        got[0].variant = "OTHER_RECORD".to_owned();
        assert_eq!(align(&expected, &got), [Pair::Missing(0), Pair::Extra(0)]);
    }
}
