//! Lists the paths of a diagram whose labels all pass a filter.

use std::ops::ControlFlow;

use rustc_hash::FxHashSet;

use super::diagram::{Diagram, Edge, Node};

/// Calls `found` with the labels of each path that `allows` accepts on all levels, oldest labels first.
pub(super) fn each_path<B>(
    diagram: &Diagram,
    root: &[Edge],
    allows: &mut dyn FnMut(usize, u32) -> bool,
    found: &mut dyn FnMut(&[u32]) -> ControlFlow<B>,
) -> Option<B> {
    let mut walk = Walk {
        diagram,
        allows,
        found,
        path: Vec::new(),
        without_paths: FxHashSet::default(),
    };
    walk.follow(root).break_value()
}

/// Returns the first path that `allows` accepts on all levels.
pub(super) fn first_path(
    diagram: &Diagram,
    root: &[Edge],
    allows: &mut dyn FnMut(usize, u32) -> bool,
) -> Option<Vec<u32>> {
    each_path(diagram, root, allows, &mut |path| ControlFlow::Break(path.to_vec()))
}

struct Walk<'w, B> {
    diagram: &'w Diagram,
    allows: &'w mut dyn FnMut(usize, u32) -> bool,
    found: &'w mut dyn FnMut(&[u32]) -> ControlFlow<B>,
    path: Vec<u32>,
    /// Nodes with their levels.
    without_paths: FxHashSet<(usize, Node)>,
}

impl<B> Walk<'_, B> {
    /// Follows the edges of a node on the next level of the path. Returns whether it has an accepted path.
    fn follow(&mut self, edges: &[Edge]) -> ControlFlow<B, bool> {
        let level = self.path.len();
        let mut has_path = false;
        for edge in edges {
            if !(self.allows)(level, edge.label) || self.without_paths.contains(&(level + 1, edge.child)) {
                continue;
            }
            self.path.push(edge.label);
            if level + 1 == self.diagram.depth() {
                (self.found)(&self.path)?;
                has_path = true;
            } else if self.follow(self.diagram.edges(level + 1, edge.child))? {
                has_path = true;
            } else {
                self.without_paths.insert((level + 1, edge.child));
            }
            self.path.pop();
        }
        ControlFlow::Continue(has_path)
    }
}
