//! Pairs the rows or the cells of two tables, so that a comparison finds the changed, the missing and the additional ones.

use std::collections::{BTreeMap, VecDeque};

/// The items with one key in two lists.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Pair<'t, T> {
    Both(&'t T, &'t T),
    OnlyLeft(&'t T),
    OnlyRight(&'t T),
}

/// Pairs the items of equal keys (a full outer join). The result has the order of `left`, followed by the rest of `right`.
///
/// If a key occurs several times, its first items form a pair, then its second items, and so on.
pub(super) fn pair_by_key<'t, T, K: Ord>(left: &'t [T], right: &'t [T], key: impl Fn(&'t T) -> K) -> Vec<Pair<'t, T>> {
    let mut unpaired: BTreeMap<K, VecDeque<usize>> = BTreeMap::new();
    for (index, item) in right.iter().enumerate() {
        unpaired.entry(key(item)).or_default().push_back(index);
    }
    let mut pairs = Vec::new();
    for item in left {
        match unpaired.get_mut(&key(item)).and_then(VecDeque::pop_front) {
            Some(index) => pairs.push(Pair::Both(item, &right[index])),
            None => pairs.push(Pair::OnlyLeft(item)),
        }
    }
    let mut rest: Vec<usize> = unpaired.into_values().flatten().collect();
    rest.sort_unstable();
    pairs.extend(rest.into_iter().map(|index| Pair::OnlyRight(&right[index])));
    pairs
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_item_is_in_one_pair_and_keeps_its_order() {
        let pairs = pair_by_key(&["b1", "c1", "b2"], &["z3", "b3", "a3", "b4", "b5"], |item| &item[..1]);
        let expected = [
            Pair::Both(&"b1", &"b3"),
            Pair::OnlyLeft(&"c1"),
            Pair::Both(&"b2", &"b4"),
            Pair::OnlyRight(&"z3"),
            Pair::OnlyRight(&"a3"),
            Pair::OnlyRight(&"b5"),
        ];
        assert_eq!(pairs, expected);
    }
}
