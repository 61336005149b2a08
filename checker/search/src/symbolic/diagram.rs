//! Sets of states as a multi-valued decision diagram.
//!
//! A node is a set of paths through its own level and all lower ones. It has one edge for each label with which a path begins. Equal sets
//! are the same node. Level 0 is the root's, no path skips a level, and the empty set has no node.

use super::tables::{Item, Lists, PairMap, pair};

/// The number of a node within its level.
pub(super) type Node = u32;

/// The node below the last level. Its only path is empty.
pub(super) const END: Node = 0;
/// Marks a missing number.
pub(super) const NONE: u32 = u32::MAX;

/// The paths of a node that begin with one label.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(super) struct Edge {
    pub(super) label: u32,
    pub(super) child: Node,
}

impl Item for Edge {
    #[inline]
    fn bits(self) -> u64 {
        pair(self.child, self.label)
    }
}

#[derive(Default)]
struct Level {
    /// The edges of each node, sorted by label.
    nodes: Lists<Edge>,
    /// The union of two nodes. The smaller number comes first.
    unions: PairMap<3>,
    /// By node: its closure, or [`NONE`]. Later nodes can be missing.
    closures: Vec<Node>,
}

/// The nodes of any number of sets.
pub(super) struct Diagram {
    levels: Vec<Level>,
    /// The edges of the nodes under construction. Those of lower levels come last.
    stack: Vec<Edge>,
    /// Number of edges that operations have produced.
    pub(super) work: u64,
}

impl Diagram {
    pub(super) fn new(levels: usize) -> Self {
        Self {
            levels: (0..levels).map(|_| Level::default()).collect(),
            stack: Vec::new(),
            work: 0,
        }
    }

    /// Returns the number of levels.
    pub(super) fn depth(&self) -> usize {
        self.levels.len()
    }

    /// Returns the edge lists of a level, by node.
    #[inline]
    pub(super) fn nodes(&self, level: usize) -> &Lists<Edge> {
        &self.levels[level].nodes
    }

    #[inline]
    pub(super) fn edges(&self, level: usize, node: Node) -> &[Edge] {
        self.levels[level].nodes.get(node)
    }

    /// Returns the node with these edges, which are sorted by label. Edges with the same label are united.
    pub(super) fn node(&mut self, level: usize, edges: impl Iterator<Item = Edge>) -> Node {
        let first = self.stack.len();
        for edge in edges {
            match self.stack[first..].last() {
                Some(&last) if last.label == edge.label => {
                    let child = self.union(level + 1, last.child, edge.child);
                    let position = self.stack.len() - 1;
                    self.stack[position].child = child;
                }
                _ => self.stack.push(edge),
            }
        }
        self.finish_node(level, first)
    }

    #[inline]
    pub(super) fn union(&mut self, level: usize, one: Node, other: Node) -> Node {
        if one == other {
            return one;
        }
        let (older, newer) = (one.min(other), one.max(other));
        match self.levels[level].unions.get(older, newer) {
            Some(known) => known[0],
            None => self.merge(level, older, newer),
        }
    }

    #[inline(never)]
    fn merge(&mut self, level: usize, older: Node, newer: Node) -> Node {
        let first = self.stack.len();
        let (mut left, mut right) = (self.nodes(level).range(older), self.nodes(level).range(newer));
        while !left.is_empty() && !right.is_empty() {
            let (one, other) = (self.nodes(level).item(left.start), self.nodes(level).item(right.start));
            left.start += usize::from(one.label <= other.label);
            right.start += usize::from(other.label <= one.label);
            let mut edge = if one.label <= other.label { one } else { other };
            if one.label == other.label {
                edge.child = self.union(level + 1, one.child, other.child);
            }
            self.stack.push(edge);
        }
        let nodes = &self.levels[level].nodes;
        self.stack
            .extend(left.chain(right).map(|position| nodes.item(position)));
        // Often one set contains the other. Both are in the processor's cache, which the table of nodes is not.
        let containing = [older, newer]
            .into_iter()
            .find(|node| nodes.get(*node) == &self.stack[first..]);
        let union = match containing {
            Some(node) => {
                self.work += (self.stack.len() - first) as u64;
                self.stack.truncate(first);
                node
            }
            None => self.finish_node(level, first),
        };
        self.levels[level].unions.insert(older, newer, &[union]);
        // Each step leads from one state to one state, so the union of closed sets is closed.
        if self.closure(level, older) == Some(older) && self.closure(level, newer) == Some(newer) {
            self.set_closure(level, union, union);
        }
        union
    }

    /// Returns the smallest saturated set that contains a node, if it is known.
    #[inline]
    pub(super) fn closure(&self, level: usize, node: Node) -> Option<Node> {
        let closure = self.levels[level].closures.get(node as usize);
        closure.copied().filter(|closure| *closure != NONE)
    }

    pub(super) fn forget_closures(&mut self) {
        self.levels.iter_mut().for_each(|level| level.closures.clear());
    }

    /// Returns the node of level 1 whose only path has the first label of each level.
    pub(super) fn initial(&mut self) -> Node {
        let below = (1..self.depth()).rev();
        below.fold(END, |child, level| {
            self.node(level, [Edge { label: 0, child }].into_iter())
        })
    }

    pub(super) fn set_closure(&mut self, level: usize, node: Node, closure: Node) {
        let Level { nodes, closures, .. } = &mut self.levels[level];
        closures.resize(nodes.len(), NONE);
        closures[node as usize] = closure;
        closures[closure as usize] = closure;
    }

    /// Makes a node of the edges on the stack from position `first` on, and removes them.
    fn finish_node(&mut self, level: usize, first: usize) -> Node {
        let edges = &self.stack[first..];
        debug_assert!(!edges.is_empty() && edges.is_sorted_by(|one, next| one.label < next.label));
        self.work += edges.len() as u64;
        let node = self.levels[level].nodes.add(edges);
        self.stack.truncate(first);
        node
    }

    /// Returns, by level, the nodes that these edges of level 0 lead to, in ascending order. Level 0 has none.
    pub(super) fn reachable(&self, roots: impl Iterator<Item = Node>) -> Vec<Vec<Node>> {
        let mut reachable = vec![Vec::new()];
        let mut roots = Some(roots);
        for level in 1..self.depth() {
            let mut is_reached = vec![false; self.nodes(level).len()];
            let below = reachable[level - 1]
                .iter()
                .flat_map(|node| self.edges(level - 1, *node));
            below.for_each(|edge| is_reached[edge.child as usize] = true);
            roots
                .take()
                .into_iter()
                .flatten()
                .for_each(|node| is_reached[node as usize] = true);
            let reached = (0..).zip(is_reached).filter(|(_, is_reached)| *is_reached);
            reachable.push(reached.map(|(node, _)| node).collect());
        }
        reachable
    }

    /// Returns the number of paths that begin with these edges of level 0.
    pub(super) fn count(&self, root: &[Edge]) -> u128 {
        let sum = |edges: &[Edge], below: &[u128]| {
            let paths = edges.iter().map(|edge| below[edge.child as usize]);
            paths.fold(0, u128::saturating_add)
        };
        let mut below = vec![1];
        for level in (1..self.depth()).rev() {
            let nodes = 0..self.nodes(level).len() as Node;
            below = nodes.map(|node| sum(self.edges(level, node), &below)).collect();
        }
        sum(root, &below)
    }

    /// Drops all nodes that these nodes of level 1 do not reach, and all known unions. Returns the new number of each node of level 1, or
    /// [`NONE`].
    pub(super) fn retain(&mut self, roots: impl Iterator<Item = Node>) -> Vec<Node> {
        self.levels
            .iter_mut()
            .for_each(|level| level.unions = PairMap::default());
        let reachable = self.reachable(roots);
        let mut numbers_below = vec![END];
        for level in (1..self.depth()).rev() {
            let old = std::mem::take(&mut self.levels[level]);
            let mut numbers = vec![NONE; old.nodes.len()];
            for &node in &reachable[level] {
                let edges = old.nodes.get(node).iter().map(|edge| Edge {
                    label: edge.label,
                    child: numbers_below[edge.child as usize],
                });
                self.stack.extend(edges);
                numbers[node as usize] = self.levels[level].nodes.add(&self.stack);
                self.stack.clear();
            }
            let renumbered = |closure: &Node| numbers.get(*closure as usize).copied();
            let closure = |node: &Node| old.closures.get(*node as usize).and_then(renumbered).unwrap_or(NONE);
            self.levels[level].closures = reachable[level].iter().map(closure).collect();
            numbers_below = numbers;
        }
        numbers_below
    }

    /// Returns the numbers of all nodes and of their edges.
    pub(super) fn size(&self) -> (u64, u64) {
        let sizes = self
            .levels
            .iter()
            .map(|level| (level.nodes.len(), level.nodes.item_count()));
        sizes.fold((0, 0), |sum, (nodes, edges)| {
            (sum.0 + nodes as u64, sum.1 + edges as u64)
        })
    }

    pub(super) fn bytes(&self) -> usize {
        let levels = self.levels.iter();
        levels
            .map(|level| level.nodes.bytes() + level.unions.bytes() + size_of_val(&level.closures[..]))
            .sum()
    }
}
