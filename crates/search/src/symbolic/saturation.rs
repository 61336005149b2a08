//! Closes sets of states under all actions, from the lowest level up (saturation: Ciardo, Lüttgen and Siminiceanu, 2001).
//!
//! A node is *saturated* if no action whose top is its level or a lower one leads out of it. Unlike in the paper, the successors of a set
//! are saturated only after their union with the known states. Most of them are known already.

use super::actions::{Actions, Context, Move};
use super::diagram::{Diagram, Edge, NONE, Node};
use super::labels::{Effect, NO_EFFECT};
use super::limits::Limits;
use super::open_node::OpenNode;
use super::tables::{PairMap, pair};

/// Paths after an action whose changes of higher levels are still to be applied.
#[derive(Clone, Copy)]
struct Successors {
    above: Effect,
    edge: Edge,
}

/// Marks an entry of [`Level::fired`] without successors.
const NOTHING: u32 = NONE;
/// Marks an entry of [`Level::fired`] whose successors have several effects.
const SEVERAL: u32 = NONE - 1;

/// The known results of operations on the nodes of a level.
#[derive(Default)]
struct Level {
    /// By node and context: the successors, as their effect on higher levels and their node. After [`SEVERAL`] comes a position in `results`.
    fired: PairMap<4>,
    /// Lists of effects, each with its node. A list ends with [`NOTHING`].
    results: Vec<[u32; 2]>,
    /// By node and effect: the node after it.
    applied: PairMap<3>,
    /// Reusable memory of the node that is being saturated.
    open: OpenNode,
}

/// A diagram with the actions that change its sets.
pub(super) struct Saturation<'s> {
    pub(super) diagram: Diagram,
    pub(super) actions: Actions<'s>,
    pub(super) limits: Limits<'s>,
    levels: Vec<Level>,
    /// The results of the operations under way. Those of lower levels come last.
    pending: Vec<Successors>,
}

impl<'s> Saturation<'s> {
    pub(super) fn new(actions: Actions<'s>, depth: usize, limits: Limits<'s>) -> Self {
        Self {
            diagram: Diagram::new(depth),
            actions,
            limits,
            levels: (0..depth).map(|_| Level::default()).collect(),
            pending: Vec::new(),
        }
    }

    /// Whether all operations must return to the root. They then return the successors that they have, all of which are reachable. They
    /// keep none of these partial results, so the root can repeat its operation later.
    #[inline]
    pub(super) fn is_returning(&mut self) -> bool {
        if self.limits.is_due(self.diagram.work) {
            let bytes = self.bytes();
            self.limits.check(&self.diagram, bytes);
        }
        self.limits.is_reached() || self.actions.labels.violating.is_some()
    }

    /// Saturates the child of one edge of a node, and adds its successors by the actions of this level to the node.
    pub(super) fn expand(&mut self, level: usize, open: &mut OpenNode, label: u32) {
        let (child, expanded) = open.children(label);
        let child = self.saturate(level + 1, child, expanded);
        open.set_expanded(label, child);
        let first = self.pending.len();
        let context = Actions::first_context(level);
        let split = self.actions.split(context);
        self.follow(level, Edge { label, child }, context, split);
        for position in first..self.pending.len() {
            let Successors { above, edge } = self.pending[position];
            debug_assert_eq!(above, NO_EFFECT, "this level is the top of the action");
            let child = match open.child(edge.label) {
                Some(known) => self.diagram.union(level + 1, known, edge.child),
                None => edge.child,
            };
            open.set_child(edge.label, child);
        }
        self.pending.truncate(first);
        if self.is_returning() {
            open.reopen(label, expanded);
        }
    }

    /// Returns the smallest saturated set that contains a node. `closed` is a saturated subset of the node, or [`NONE`].
    fn saturate(&mut self, level: usize, node: Node, closed: Node) -> Node {
        let Some(own) = self.levels.get_mut(level) else {
            return node;
        };
        if let Some(known) = self.diagram.closure(level, node) {
            return known;
        }
        let mut open = std::mem::take(&mut own.open);
        let closed = if closed == NONE {
            &[]
        } else {
            self.diagram.edges(level, closed)
        };
        open.begin(self.diagram.edges(level, node), closed);
        while !self.is_returning()
            && let Some(label) = open.next()
        {
            self.expand(level, &mut open, label);
        }
        let result = self.diagram.node(level, open.edges());
        self.levels[level].open = open;
        if !self.is_returning() {
            self.diagram.set_closure(level, node, result);
        }
        result
    }

    /// Adds the successors of the paths through an edge to `pending`. `split` is [`Actions::split`] of the context.
    #[inline]
    fn follow(&mut self, level: usize, edge: Edge, context: Context, (passing, has_tests): (Option<Context>, bool)) {
        if let Some(below) = passing {
            self.descend(level, edge, below);
        }
        if !has_tests {
            return;
        }
        for position in self.actions.moves(context, edge.label) {
            match self.actions.move_at(position) {
                Move::Descend(below) => self.descend(level, edge, below),
                Move::Happen { above, change, below } => {
                    let label = if change == NONE {
                        edge.label
                    } else {
                        self.actions.changed(level, edge.label, change)
                    };
                    let child = self.apply(level + 1, edge.child, below);
                    let edge = Edge { label, child };
                    self.pending.push(Successors { above, edge });
                }
            }
        }
    }

    /// Lets the actions of a context happen in the child of an edge, and then changes the label.
    #[inline]
    fn descend(&mut self, level: usize, edge: Edge, context: Context) {
        let fired = match self.levels[level + 1].fired.get(edge.child, context) {
            Some(known) => [known[0], known[1]],
            None => self.fire(level + 1, edge.child, context),
        };
        match fired {
            [NOTHING, _] => {}
            [SEVERAL, first] => {
                let mut position = first as usize;
                while let [effect, child] = self.levels[level + 1].results[position]
                    && effect != NOTHING
                {
                    self.ascend(level, edge.label, effect, child);
                    position += 1;
                }
            }
            [effect, child] => self.ascend(level, edge.label, effect, child),
        }
    }

    #[inline]
    fn ascend(&mut self, level: usize, label: u32, effect: Effect, child: Node) {
        let (label, above) = self.apply_to_label(level, label, effect);
        let edge = Edge { label, child };
        self.pending.push(Successors { above, edge });
    }

    /// Returns a label after an effect, and the effect on the other levels.
    #[inline]
    fn apply_to_label(&mut self, level: usize, label: u32, effect: Effect) -> (u32, Effect) {
        let link = self.actions.labels.link(effect);
        match link.level == level {
            true => (self.actions.changed(level, label, link.change), link.rest),
            false => (label, effect),
        }
    }

    /// Computes the successors of a node by the actions of a context, as an entry of [`Level::fired`].
    fn fire(&mut self, level: usize, node: Node, context: Context) -> [u32; 2] {
        if self.is_returning() {
            return [NOTHING, 0];
        }
        let first = self.pending.len();
        let split = self.actions.split(context);
        let edges = self.diagram.nodes(level).range(node);
        self.diagram.work += edges.len() as u64;
        for position in edges {
            self.follow(level, self.diagram.nodes(level).item(position), context, split);
        }
        let found = &mut self.pending[first..];
        found.sort_unstable_by_key(|successors| pair(successors.above, successors.edge.label));
        let results = &mut self.levels[level].results;
        let first_result = results.len();
        for same in found.chunk_by(|one, next| one.above == next.above) {
            let node = self.diagram.node(level, same.iter().map(|successors| successors.edge));
            results.push([same[0].above, node]);
        }
        let fired = match results[first_result..] {
            [] => [NOTHING, 0],
            [only] => {
                results.pop();
                only
            }
            _ => {
                results.push([NOTHING, 0]);
                [SEVERAL, first_result as u32]
            }
        };
        self.pending.truncate(first);
        if !self.is_returning() {
            self.levels[level].fired.insert(node, context, &fired);
        }
        fired
    }

    /// Returns a node after an effect that changes only its level and lower ones.
    #[inline]
    fn apply(&mut self, level: usize, node: Node, effect: Effect) -> Node {
        if effect == NO_EFFECT {
            return node;
        }
        match self.levels[level].applied.get(node, effect) {
            Some(known) => known[0],
            None => self.apply_to_edges(level, node, effect),
        }
    }

    fn apply_to_edges(&mut self, level: usize, node: Node, effect: Effect) -> Node {
        let first = self.pending.len();
        for position in self.diagram.nodes(level).range(node) {
            let edge = self.diagram.nodes(level).item(position);
            let (label, rest) = self.apply_to_label(level, edge.label, effect);
            let child = self.apply(level + 1, edge.child, rest);
            let (above, edge) = (NO_EFFECT, Edge { label, child });
            self.pending.push(Successors { above, edge });
        }
        let found = &mut self.pending[first..];
        found.sort_unstable_by_key(|successors| successors.edge.label);
        let result = self.diagram.node(level, found.iter().map(|successors| successors.edge));
        self.pending.truncate(first);
        self.levels[level].applied.insert(node, effect, &[result]);
        result
    }

    /// Drops all nodes that the root does not reach, and all known results.
    pub(super) fn collect_garbage(&mut self, root: &mut OpenNode) {
        self.levels.fill_with(Level::default);
        self.actions.forget_contexts(self.levels.len());
        let numbers = self.diagram.retain(root.all_children());
        root.renumber(&numbers);
    }

    pub(super) fn bytes(&self) -> usize {
        let bytes = |level: &Level| size_of_val(&level.results[..]) + level.fired.bytes() + level.applied.bytes();
        self.diagram.bytes() + self.levels.iter().map(bytes).sum::<usize>() + self.actions.bytes()
    }
}
