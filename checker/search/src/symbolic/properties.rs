//! Checks properties on a set of states. Step properties are checked where labels change.

use std::collections::BTreeMap;
use std::ops::ControlFlow;

use super::diagram::{Diagram, END, Edge, NONE, Node};
use super::labels::Labels;
use super::paths::{each_path, first_path};
use super::saturation::Saturation;
use super::source::{Instance, Place};
use super::tables::Lists;

/// A state that violates a property.
pub(super) struct Violation {
    /// The property, as a bit.
    pub(super) property: u32,
    /// The label of the state on each level.
    pub(super) path: Vec<u32>,
}

/// Returns one violation of each state property in `wanted` that the states of these edges violate.
///
/// A property reads at most three slots. So it is checked once for each combination of their values, and not for each state.
pub(super) fn in_states(search: &mut Saturation<'_>, root: &[Edge], mut wanted: u32) -> Vec<Violation> {
    let instances = search.actions.source.instances();
    let mut by_slots = BTreeMap::<Vec<Place>, Vec<(usize, &Instance)>>::new();
    for (number, instance) in instances.iter().enumerate() {
        let mut places = instance.places.clone();
        places.sort_by_key(|place| search.actions.labels.position(*place));
        places.dedup();
        by_slots.entry(places).or_default().push((number, instance));
    }
    let reachable = search.diagram.reachable(root.iter().map(|edge| edge.child));
    let mut violations = Vec::new();
    for (places, instances) in &by_slots {
        if instances.iter().all(|(_, instance)| instance.property & wanted == 0) {
            continue;
        }
        let (diagram, labels) = (&search.diagram, &search.actions.labels);
        let projection = Projection::of(diagram, root, &reachable, labels, places);
        let mut own_values = Vec::new();
        projection.each_combination(&mut |values| {
            let value_of = |place: Place| places.iter().position(|read| *read == place).map(|index| values[index]);
            for (number, instance) in instances.iter().copied() {
                own_values.clear();
                own_values.extend(instance.places.iter().filter_map(|place| value_of(*place)));
                if instance.property & wanted == 0 || search.actions.source.holds(number, &own_values) {
                    continue;
                }
                wanted &= !instance.property;
                let agrees = |(place, value)| value_of(place).is_none_or(|read| read == value);
                let path = first_path(diagram, root, &mut |level, label| {
                    labels.values(level, label).all(agrees)
                });
                violations.push(Violation {
                    property: instance.property,
                    path: path.expect("a projection has only values of states"),
                });
            }
        });
        search.limits.check(&search.diagram, search.bytes());
    }
    violations
}

/// Returns a quiescent state of these edges that violates a property in `wanted`. A state is quiescent if each of its values is.
pub(super) fn in_quiescent_states(search: &mut Saturation<'_>, root: &[Edge], wanted: u32) -> Option<Violation> {
    /// States between two reports of progress.
    const BETWEEN_CHECKS: u64 = 1 << 10;
    let bytes = search.bytes();
    let Saturation {
        diagram,
        actions,
        limits,
        ..
    } = search;
    let (labels, source) = (&actions.labels, &*actions.source);
    if !source.judges_quiescent_states() {
        return None;
    }
    let mut known: Vec<Vec<Option<bool>>> = (0..diagram.depth())
        .map(|level| vec![None; labels.count(level)])
        .collect();
    // A level of many slots has far more labels than any of its slots has values, and listing the actions of a value is expensive.
    let mut of_values: BTreeMap<(Place, u32), bool> = BTreeMap::new();
    let mut is_quiescent = |level: usize, label: u32| {
        let all_are = || {
            labels.values(level, label).all(|(place, value)| {
                let known = of_values.entry((place, value));
                *known.or_insert_with(|| source.is_quiescent(place, value))
            })
        };
        *known[level][label as usize].get_or_insert_with(all_are)
    };
    let mut judged = 0_u64;
    let found = each_path(diagram, root, &mut is_quiescent, &mut |path| {
        let violated = source.violated_when_quiescent(&labels.state(path)) & wanted;
        if violated != 0 {
            let (property, path) = (1 << violated.trailing_zeros(), path.to_vec());
            return ControlFlow::Break(Some(Violation { property, path }));
        }
        judged += 1;
        if judged.is_multiple_of(BETWEEN_CHECKS) {
            limits.check(diagram, bytes);
            if limits.stopped.is_some() {
                return ControlFlow::Break(None);
            }
        }
        ControlFlow::Continue(())
    });
    found.flatten()
}

/// The combinations of the values of some slots that occur in a set, as a small diagram of its own.
struct Projection {
    /// It has a level for each level with one of the slots.
    diagram: Diagram,
    /// By level: the values of its slots in each label.
    labels: Vec<Lists<u32>>,
    root: Vec<Edge>,
}

impl Projection {
    /// Projects the states of these edges on slots, which are sorted by position. `reachable` has their nodes.
    fn of(diagram: &Diagram, root: &[Edge], reachable: &[Vec<Node>], labels: &Labels, places: &[Place]) -> Self {
        let level_of = |place: &Place| labels.position(*place).level;
        let by_level: Vec<&[Place]> = places.chunk_by(|one, next| level_of(one) == level_of(next)).collect();
        let mut projection = Projection {
            diagram: Diagram::new(by_level.len()),
            labels: by_level.iter().map(|_| Lists::default()).collect(),
            root: Vec::new(),
        };
        let (Some(highest), Some(lowest)) = (places.first().map(level_of), places.last().map(level_of)) else {
            return projection;
        };
        // By node of the level below: its projection.
        let mut below: Vec<Node> = Vec::new();
        for level in (highest..=lowest).rev() {
            let own = by_level.partition_point(|places| level_of(&places[0]) < level);
            let new_labels = (level_of(&by_level[own][0]) == level).then(|| {
                let values = |label| {
                    by_level[own]
                        .iter()
                        .map(|place| labels.value(*place, label))
                        .collect::<Vec<u32>>()
                };
                let all = 0..labels.count(level) as u32;
                all.map(|label| projection.labels[own].add(&values(label)))
                    .collect::<Vec<u32>>()
            });
            let project = |edge: &Edge| Edge {
                label: new_labels.as_ref().map_or(0, |new| new[edge.label as usize]),
                child: if level == lowest {
                    END
                } else {
                    below[edge.child as usize]
                },
            };
            if level == highest {
                let edges = reachable[level].iter().flat_map(|node| diagram.edges(level, *node));
                let edges = edges.chain(root.iter().filter(|_| level == 0));
                let distinct: rustc_hash::FxHashSet<Edge> = edges.map(project).collect();
                let mut edges = Vec::from_iter(distinct);
                let node = projection.node(0, &mut edges, true);
                projection.root = projection.diagram.edges(0, node).to_vec();
            } else {
                let mut projected = vec![NONE; diagram.nodes(level).len()];
                let mut edges = Vec::new();
                for &node in &reachable[level] {
                    edges.clear();
                    edges.extend(diagram.edges(level, node).iter().map(project));
                    projected[node as usize] = projection.node(own, &mut edges, new_labels.is_some());
                }
                below = projected;
            }
        }
        projection
    }

    /// Returns the node with these edges. If their level has none of the slots, that is the union of their children.
    fn node(&mut self, level: usize, edges: &mut Vec<Edge>, has_labels: bool) -> Node {
        edges.sort_unstable();
        edges.dedup();
        if has_labels {
            return self.diagram.node(level, edges.iter().copied());
        }
        let children = edges.iter().map(|edge| edge.child);
        let union = children.reduce(|union, child| self.diagram.union(level, union, child));
        union.expect("a node has an edge")
    }

    fn each_combination(&self, found: &mut dyn FnMut(&[u32])) {
        if self.labels.is_empty() {
            return found(&[]);
        }
        let mut values = Vec::new();
        each_path::<()>(&self.diagram, &self.root, &mut |_, _| true, &mut |path| {
            values.clear();
            for (labels, label) in self.labels.iter().zip(path) {
                values.extend_from_slice(labels.get(*label));
            }
            found(&values);
            ControlFlow::Continue(())
        });
    }
}
