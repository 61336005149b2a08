//! A node that is being saturated: its edges can still change, and some wait to be expanded.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use super::diagram::{Edge, NONE, Node};

#[derive(Clone, Copy)]
struct Children {
    /// [`NONE`] if the node has no edge with this label.
    now: Node,
    /// The child when the edge was last expanded, or [`NONE`]. The edge waits as long as the two differ.
    expanded: Node,
}

const NO_EDGE: Children = Children {
    now: NONE,
    expanded: NONE,
};

/// The edges of a node, with direct access by label.
#[derive(Default)]
pub(super) struct OpenNode {
    /// By label.
    children: Vec<Children>,
    /// The labels of all edges.
    labels: Vec<u32>,
    /// The labels of the edges that wait. Labels that were discovered earlier go first, because they tend to lead to the later ones.
    waiting: BinaryHeap<Reverse<u32>>,
}

impl OpenNode {
    /// Begins with these edges. Those that `closed` has, too, are expanded already. `closed` is a subset of the node.
    pub(super) fn begin(&mut self, edges: &[Edge], closed: &[Edge]) {
        for label in self.labels.drain(..) {
            self.children[label as usize] = NO_EDGE;
        }
        self.waiting.clear();
        for edge in closed {
            self.add_label(edge.label);
            self.set_expanded(edge.label, edge.child);
        }
        for edge in edges {
            self.set_child(edge.label, edge.child);
        }
    }

    #[inline]
    pub(super) fn child(&self, label: u32) -> Option<Node> {
        let children = self.children.get(label as usize)?;
        (children.now != NONE).then_some(children.now)
    }

    /// Returns the child of an edge, and its child when it was last expanded, or [`NONE`].
    pub(super) fn children(&self, label: u32) -> (Node, Node) {
        let children = self.children[label as usize];
        (children.now, children.expanded)
    }

    /// Adds an edge, or replaces its child by a set that contains the old one.
    #[inline]
    pub(super) fn set_child(&mut self, label: u32, child: Node) {
        if self.child(label).is_none() {
            self.add_label(label);
        }
        let children = &mut self.children[label as usize];
        if child != children.now && children.now == children.expanded {
            self.waiting.push(Reverse(label));
        }
        children.now = child;
    }

    /// Replaces the child of an edge by the saturated one, with which the edge is expanded.
    pub(super) fn set_expanded(&mut self, label: u32, child: Node) {
        self.children[label as usize] = Children {
            now: child,
            expanded: child,
        };
    }

    /// Lets an edge wait again whose expansion was cut short. `expanded` is its child at the last whole expansion, or [`NONE`].
    pub(super) fn reopen(&mut self, label: u32, expanded: Node) {
        self.children[label as usize].expanded = expanded;
        self.waiting.push(Reverse(label));
    }

    /// Removes the next label from those that wait.
    pub(super) fn next(&mut self) -> Option<u32> {
        self.waiting.pop().map(|Reverse(label)| label)
    }

    /// Lets labels wait again that [`next`](Self::next) has returned, but whose edges were not expanded.
    pub(super) fn resume(&mut self, labels: Vec<u32>) {
        self.waiting.extend(labels.into_iter().map(Reverse));
    }

    /// Returns all edges, sorted by label.
    pub(super) fn edges(&mut self) -> impl Iterator<Item = Edge> {
        self.labels.sort_unstable();
        self.labels.iter().map(|&label| Edge {
            label,
            child: self.children[label as usize].now,
        })
    }

    /// Returns all nodes to which this one refers.
    pub(super) fn all_children(&self) -> impl Iterator<Item = Node> {
        let all = self
            .children
            .iter()
            .flat_map(|children| [children.now, children.expanded]);
        all.filter(|child| *child != NONE)
    }

    /// Gives all children their new numbers.
    pub(super) fn renumber(&mut self, numbers: &[Node]) {
        let all = self
            .children
            .iter_mut()
            .flat_map(|children| [&mut children.now, &mut children.expanded]);
        all.filter(|child| **child != NONE)
            .for_each(|child| *child = numbers[*child as usize]);
    }

    fn add_label(&mut self, label: u32) {
        if label as usize >= self.children.len() {
            self.children.resize(label as usize + 1, NO_EDGE);
        }
        self.labels.push(label);
    }
}
