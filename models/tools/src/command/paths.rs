//! Compares a typed path with the files and the folders of a deployment.

use crate::ids::NodeId;

/// How a typed path matches a known one. The greater match is the better one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Match {
    /// The number of equal parts.
    equal: usize,
    /// The number of typed parts behind them.
    pub(super) below: usize,
}

fn parts(path: &str) -> Vec<&str> {
    let parts = path.split(['/', '\\']);
    parts.filter(|part| !["", ".", "..", "~", "*"].contains(part)).collect()
}

/// Compares two paths of a file from their ends, because notes and files may be in different folders.
pub(super) fn file(typed: &str, known: &str) -> Option<Match> {
    let pairs = parts(typed).into_iter().rev().zip(parts(known).into_iter().rev());
    let equal = pairs.take_while(|(one, other)| one == other).count();
    (equal > 0).then_some(Match { equal, below: 0 })
}

/// Finds a folder in a typed path. A relative path may begin with only the last parts of the folder.
pub(super) fn folder(typed: &str, known: &str) -> Option<Match> {
    let is_relative = !typed.starts_with('/');
    let (typed, known) = (parts(typed), parts(known));
    let found = |at: usize, equal: usize| Match {
        equal,
        below: typed.len() - at - equal,
    };
    let whole = typed.windows(known.len().max(1)).position(|window| window == known);
    let last_parts = (1..known.len())
        .rev()
        .find(|count| is_relative && typed.starts_with(&known[known.len() - count..]));
    whole
        .map(|at| found(at, known.len()))
        .or(last_parts.map(|count| found(0, count)))
}

/// Matches `NAME/orders-0`, where the name of a container stands for its log directory.
pub(super) fn below_name(typed: &str, name: &str) -> Option<Match> {
    let below = typed.strip_prefix(name)?.strip_prefix('/')?;
    Some(Match {
        equal: 0,
        below: parts(below).len(),
    })
}

/// Returns the node with the best match, unless another node matches equally well.
pub(super) fn only_best(matches: impl Iterator<Item = (NodeId, Match)>) -> Option<NodeId> {
    let matches: Vec<(NodeId, Match)> = matches.collect();
    let most = matches.iter().map(|(_, found)| found.equal).max()?;
    let mut best = matches.iter().filter(|(_, found)| found.equal == most);
    best.next().map(|(id, _)| *id).filter(|_| best.next().is_none())
}
