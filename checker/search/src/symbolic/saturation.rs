//! Closes sets of states under all actions, from the lowest level up (saturation: Ciardo, Lüttgen and Siminiceanu, 2001).
//!
//! A node is *saturated* if no action whose top is its level or a lower one leads out of it. Unlike in the paper, the successors of a set
//! are saturated only after their union with the known states. Most of them are known already.
//!
//! Most actions cannot happen in most nodes, and two sets of bits tell that without a walk through the node: the groups that it offers,
//! and the tops of the actions that an earlier walk has met in it.

use super::actions::{Actions, Context, GroupBits, Move};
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

/// A set of tops. Levels can share a bit, which only costs time.
type Tops = u32;

fn top_bit(top: usize) -> Tops {
    1 << (top % Tops::BITS as usize)
}

/// The known results of operations on the nodes of a level.
#[derive(Default)]
struct Level {
    /// By node and context: the tops of all actions that can happen, and the position of the latest list in `results`, or [`NONE`].
    fired: PairMap<4>,
    /// Lists of successors. Each begins with its top and the position of the list for another top, or [`NONE`]. Then come effects on
    /// higher levels, each with its node, and [`NONE`] ends the list.
    results: Vec<[u32; 2]>,
    /// By node: the groups that its paths offer, or 0 if they are not known.
    offered_by_nodes: Vec<GroupBits>,
    /// The same by label.
    offered_by_labels: Vec<GroupBits>,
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
        self.follow(level, level, Edge { label, child }, context, split);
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

    /// Adds the successors of the paths through an edge to `pending`, for the actions with this top. Returns the tops of all actions
    /// that can happen there. `split` is [`Actions::split`] of the context.
    #[inline(always)]
    fn follow(
        &mut self,
        top: usize,
        level: usize,
        edge: Edge,
        context: Context,
        (passing, has_tests): (Option<Move>, bool),
    ) -> Tops {
        let mut tops = 0;
        if let Some(passing) = passing {
            tops = self.take(top, level, edge, passing);
        }
        if has_tests {
            for position in self.actions.moves(context, edge.label) {
                tops |= self.take(top, level, edge, self.actions.move_at(position));
            }
        }
        tops
    }

    /// Does the part of [`follow`](Self::follow) that belongs to one move.
    #[inline(always)]
    fn take(&mut self, wanted_top: usize, level: usize, edge: Edge, taken: Move) -> Tops {
        match taken {
            Move::Descend { context, pattern } => match self.actions.awaited(pattern) {
                Some(groups) if groups & self.offered(level + 1, edge.child) == 0 => 0,
                Some(_) | None => self.descend(wanted_top, level, edge, context),
            },
            Move::Happen {
                top,
                above,
                change,
                below,
            } => {
                if usize::from(top) == wanted_top {
                    let label = if change == NONE {
                        edge.label
                    } else {
                        self.actions.changed(level, edge.label, change)
                    };
                    let child = self.apply(level + 1, edge.child, below);
                    let edge = Edge { label, child };
                    self.pending.push(Successors { above, edge });
                }
                top_bit(top.into())
            }
        }
    }

    /// Returns the groups that the paths of a node offer.
    #[inline]
    fn offered(&mut self, level: usize, node: Node) -> GroupBits {
        match self.levels[level].offered_by_nodes.get(node as usize) {
            Some(0) | None => self.find_offered(level, node),
            Some(known) => *known,
        }
    }

    fn find_offered(&mut self, level: usize, node: Node) -> GroupBits {
        let by_label = &mut self.levels[level].offered_by_labels;
        let new_labels = by_label.len()..self.actions.labels.count(level);
        by_label.extend(new_labels.map(|label| self.actions.offered(level, label as u32)));
        let mut groups = 0;
        for position in self.diagram.nodes(level).range(node) {
            let edge = self.diagram.nodes(level).item(position);
            groups |= self.levels[level].offered_by_labels[edge.label as usize];
            if level + 1 < self.levels.len() {
                groups |= self.offered(level + 1, edge.child);
            }
        }
        let by_node = &mut self.levels[level].offered_by_nodes;
        by_node.resize(self.diagram.nodes(level).len(), 0);
        by_node[node as usize] = groups;
        groups
    }

    /// Lets the actions of a context with this top happen in the child of an edge, and then changes the label.
    fn descend(&mut self, top: usize, level: usize, edge: Edge, context: Context) -> Tops {
        let below = &self.levels[level + 1];
        let (mut tops, latest) = match below.fired.get(edge.child, context) {
            Some(known) if known[0] & top_bit(top) == 0 => return known[0],
            Some(known) => (known[0], known[1]),
            None => (0, NONE),
        };
        let mut list = latest;
        while list != NONE && below.results[list as usize][0] != top as u32 {
            list = below.results[list as usize][1];
        }
        if list == NONE {
            [tops, list] = self.fire(top, level + 1, edge.child, context, latest);
        }
        while tops & top_bit(top) != 0
            && let [effect, child] = self.levels[level + 1].results[list as usize + 1]
            && effect != NONE
        {
            self.ascend(level, edge.label, effect, child);
            list += 1;
        }
        tops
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
        if link.level == level {
            (self.actions.changed(level, label, link.change), link.rest)
        } else {
            (label, effect)
        }
    }

    /// Computes the successors of a node by the actions of a context with this top. Returns the new entry of [`Level::fired`], whose
    /// list so far is `latest`.
    #[inline(never)]
    fn fire(&mut self, top: usize, level: usize, node: Node, context: Context, mut latest: u32) -> [u32; 2] {
        if self.is_returning() {
            return [0, NONE];
        }
        let first = self.pending.len();
        let split = self.actions.split(context);
        let edges = self.diagram.nodes(level).range(node);
        self.diagram.work += edges.len() as u64;
        let mut tops = 0;
        for position in edges {
            tops |= self.follow(top, level, self.diagram.nodes(level).item(position), context, split);
        }
        if tops & top_bit(top) != 0 {
            let found = &mut self.pending[first..];
            found.sort_unstable_by_key(|successors| pair(successors.above, successors.edge.label));
            let results = &mut self.levels[level].results;
            results.push([top as u32, latest]);
            latest = results.len() as u32 - 1;
            for same in found.chunk_by(|one, next| one.above == next.above) {
                let node = self.diagram.node(level, same.iter().map(|successors| successors.edge));
                results.push([same[0].above, node]);
            }
            results.push([NONE, 0]);
        }
        let fired = [tops, latest];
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

    /// Goes on with the actions of another phase, in which no known result holds.
    pub(super) fn begin_phase(&mut self, phase: u32) {
        self.actions.source.begin_phase(phase);
        self.actions.learn_anew(self.levels.len());
        self.levels.fill_with(Level::default);
        self.diagram.forget_closures();
    }

    /// Drops all nodes that the root does not reach, and all known results.
    pub(super) fn collect_garbage(&mut self, root: &mut OpenNode) {
        self.levels.fill_with(Level::default);
        self.actions.forget_contexts(self.levels.len());
        let numbers = self.diagram.retain(root.all_children());
        root.renumber(&numbers);
    }

    pub(super) fn bytes(&self) -> usize {
        let bytes = |level: &Level| {
            let offered = size_of_val(&level.offered_by_nodes[..]) + size_of_val(&level.offered_by_labels[..]);
            offered + size_of_val(&level.results[..]) + level.fired.bytes() + level.applied.bytes()
        };
        self.diagram.bytes() + self.levels.iter().map(bytes).sum::<usize>() + self.actions.bytes()
    }
}
