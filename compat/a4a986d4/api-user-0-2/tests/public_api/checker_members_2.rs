//! Uses each public member of `checker` with its types. Generated.

const _: () = {
    fn _fields_of_progress(v: &checker::search::Progress) { let _: &usize = &v.states; let _: &u64 = &v.transitions; let _: &usize = &v.frontier; let _: &usize = &v.depth; let _: &u64 = &v.memory; }
    fn _implemented_traits() where checker::search::Progress: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_reached(v: &checker::search::Reached) { let _: &&'static str = &v.name; let _: &Option<usize> = &v.depth; }
    fn _implemented_traits() where checker::search::Reached: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _len<S: checker::System>(a0: &checker::search::Trace<S>) { let _: usize = <checker::search::Trace<S>>::len(a0); }
    fn _is_empty<S: checker::System>(a0: &checker::search::Trace<S>) { let _: bool = <checker::search::Trace<S>>::is_empty(a0); }
    fn _actions<S: checker::System>(a0: &checker::search::Trace<S>) { let _: _ = <checker::search::Trace<S>>::actions(a0); }
    fn _states<S: checker::System>(a0: &checker::search::Trace<S>) { let _: _ = <checker::search::Trace<S>>::states(a0); }
    fn _last<S: checker::System>(a0: &checker::search::Trace<S>) { let _: &S::State = <checker::search::Trace<S>>::last(a0); }
};
const _: () = { fn _implemented_traits() where checker::search::Traces: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_unfinished(v: &checker::search::Unfinished) { let _: &checker::search::Why = &v.why; let _: &usize = &v.frontier; let _: &Option<usize> = &v.complete_to; }
    fn _implemented_traits() where checker::search::Unfinished: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where checker::search::Why: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_drawing(v: &checker::search::drawing::Drawing) { let _: &Vec<checker::search::drawing::Node> = &v.nodes; let _: &usize = &v.initial; let _: &Vec<checker::search::drawing::Edge> = &v.edges; let _: &usize = &v.cut; }
    fn _of<S: checker::System>(a0: &S, a1: usize) { let _: checker::search::drawing::Drawing = <checker::search::drawing::Drawing>::of::<S>(a0, a1); }
    fn _to_dot(a0: &checker::search::drawing::Drawing) { let _: String = <checker::search::drawing::Drawing>::to_dot(a0); }
    fn _implemented_traits() where checker::search::drawing::Drawing: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_edge(v: &checker::search::drawing::Edge) { let _: &usize = &v.from; let _: &usize = &v.to; let _: &String = &v.action; let _: &Vec<&'static str> = &v.violates; }
    fn _implemented_traits() where checker::search::drawing::Edge: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_node(v: &checker::search::drawing::Node) { let _: &usize = &v.depth; let _: &Vec<&'static str> = &v.violates; let _: &bool = &v.dead_end; }
    fn _implemented_traits() where checker::search::drawing::Node: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_arc(v: &checker::search::fairness::Arc) { let _: &u32 = &v.to; let _: &Option<u16> = &v.duty; }
    fn _implemented_traits() where checker::search::fairness::Arc: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _add(a0: &mut checker::search::fairness::Arcs, a1: impl std::iter::IntoIterator<Item = checker::search::fairness::Arc>) { let _: () = <checker::search::fairness::Arcs>::add(a0, a1); }
    fn _states(a0: &checker::search::fairness::Arcs) { let _: usize = <checker::search::fairness::Arcs>::states(a0); }
    fn _of(a0: &checker::search::fairness::Arcs, a1: usize) { let _: &[checker::search::fairness::Arc] = <checker::search::fairness::Arcs>::of(a0, a1); }
    fn _target(a0: &checker::search::fairness::Arcs, a1: checker::search::fairness::Edge) { let _: usize = <checker::search::fairness::Arcs>::target(a0, a1); }
    fn _fair_parts(a0: &checker::search::fairness::Arcs, a1: impl std::ops::FnMut(usize) -> bool) { let _: Vec<Vec<usize>> = <checker::search::fairness::Arcs>::fair_parts(a0, a1); }
    fn _cycle(a0: &checker::search::fairness::Arcs, a1: usize, a2: &[usize]) { let _: Vec<checker::search::fairness::Edge> = <checker::search::fairness::Arcs>::cycle(a0, a1, a2); }
    fn _implemented_traits() where checker::search::fairness::Arcs: std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_edge(v: &checker::search::fairness::Edge) { let _: &usize = &v.from; let _: &usize = &v.number; }
    fn _implemented_traits() where checker::search::fairness::Edge: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_eventually<'g, T>(v: &checker::search::liveness::Goal<'g, T>) { if let Some(checker::search::liveness::Goal::Eventually { 0: f0, .. }) = Some(v) { let _: &&'g dyn std::ops::Fn(&T) -> bool = f0; } }
    fn _fields_of_alwayseventually<'g, T>(v: &checker::search::liveness::Goal<'g, T>) { if let Some(checker::search::liveness::Goal::AlwaysEventually { 0: f0, .. }) = Some(v) { let _: &&'g dyn std::ops::Fn(&T) -> bool = f0; } }
    fn _fields_of_leadsto<'g, T>(v: &checker::search::liveness::Goal<'g, T>) { if let Some(checker::search::liveness::Goal::LeadsTo { 0: f0, 1: f1, .. }) = Some(v) { let _: &&'g dyn std::ops::Fn(&T) -> bool = f0; let _: &&'g dyn std::ops::Fn(&T) -> bool = f1; } }
};
const _: () = {
    fn _explore<S: checker::System>(a0: &S, a1: usize) { let _: Result<checker::search::liveness::Graph<S>, checker::search::liveness::TooLarge> = <checker::search::liveness::Graph<S>>::explore(a0, a1); }
    fn _states<S: checker::System>(a0: &checker::search::liveness::Graph<S>) { let _: usize = <checker::search::liveness::Graph<S>>::states(a0); }
    fn _violation<S: checker::System, C: std::cmp::Ord>(a0: &checker::search::liveness::Graph<S>, a1: &checker::search::liveness::Goal<'_, S::State>, a2: &dyn std::ops::Fn(&S::Action) -> Option<C>) { let _: Option<checker::search::liveness::Lasso<S>> = <checker::search::liveness::Graph<S>>::violation::<C>(a0, a1, a2); }
};
const _: () = { fn _fields_of_lasso<S: checker::System>(v: &checker::search::liveness::Lasso<S>) { let _: &checker::search::Trace<S> = &v.stem; let _: &checker::search::Trace<S> = &v.cycle; } };
const _: () = {
    fn _fields_of_toolarge(v: &checker::search::liveness::TooLarge) { let _: &usize = &v.max_states; }
    fn _implemented_traits() where checker::search::liveness::TooLarge: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _type_input<This: checker::shrink::Experiment>(_: &<This as checker::shrink::Experiment>::Input) {  }
    fn _type_failing<This: checker::shrink::Experiment>(_: &<This as checker::shrink::Experiment>::Failing) {  }
    fn _inputs<This: checker::shrink::Experiment>(a0: &This::Failing) { let _: &[This::Input] = <This as checker::shrink::Experiment>::inputs(a0); }
    fn _attempt<This: checker::shrink::Experiment>(a0: &This, a1: &[This::Input], a2: &This::Failing) { let _: Option<This::Failing> = <This as checker::shrink::Experiment>::attempt(a0, a1, a2); }
    fn _is_fault<This: checker::shrink::Experiment>(a0: &This::Input) { let _: bool = <This as checker::shrink::Experiment>::is_fault(a0); }
    fn _undoes<This: checker::shrink::Experiment>(a0: &This::Input, a1: &This::Input) { let _: bool = <This as checker::shrink::Experiment>::undoes(a0, a1); }
    fn _plainer<This: checker::shrink::Experiment>(a0: &This::Input) { let _: Option<This::Input> = <This as checker::shrink::Experiment>::plainer(a0); }
};
const _: () = { fn _implemented_traits() where checker::shrink::Minimal: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_pass(v: &checker::shrink::Pass) { let _: &&'static str = &v.what; let _: &usize = &v.before; let _: &usize = &v.after; }
    fn _implemented_traits() where checker::shrink::Pass: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new<'c>(a0: &'c models::config::Config, a1: Vec<models::slots::Value>, a2: &'c checker::watch::Watch, a3: u64) { let _: checker::shrink::Shrinker<'c> = <checker::shrink::Shrinker<'c>>::new(a0, a1, a2, a3); }
    fn _shrink<'c>(a0: checker::shrink::Shrinker<'c>, a1: &checker::explore::Found) { let _: checker::shrink::Shrunk = <checker::shrink::Shrinker<'c>>::shrink(a0, a1); }
};
const _: () = {
    fn _fields_of_shrunk<F>(v: &checker::shrink::Shrunk<F>) { let _: &F = &v.found; let _: &Vec<checker::shrink::Pass> = &v.passes; let _: &u64 = &v.tries; let _: &checker::shrink::Minimal = &v.minimal; }
    fn _map<F, T>(a0: checker::shrink::Shrunk<F>, a1: impl std::ops::FnOnce(F) -> T) { let _: checker::shrink::Shrunk<T> = <checker::shrink::Shrunk<F>>::map::<T>(a0, a1); }
};
const _: () = { fn _shrink<E: checker::shrink::Experiment>(a0: &E, a1: &E::Failing, a2: u64) { let _: checker::shrink::Shrunk<E::Failing> = checker::shrink::shrink::<E>(a0, a1, a2); } };
const _: () = {
    fn _fields_of_boundserror(v: &checker::spec::BoundsError) { let _: &&'static str = &v.bound; let _: &usize = &v.value; let _: &usize = &v.min; let _: &usize = &v.max; }
    fn _implemented_traits() where checker::spec::BoundsError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where checker::spec::Guard: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_invariant(v: &checker::spec::Invariant) { let _: &u64 = &v.violating_states; let _: &Option<usize> = &v.shortest_trace_states; let _: &Vec<String> = &v.shortest_trace; }
    fn _implemented_traits() where checker::spec::Invariant: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_max_replicas() { let _: &usize = &checker::spec::MAX_REPLICAS; } };
const _: () = { fn _implemented_traits() where checker::spec::Replica: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where checker::spec::ReplicaSet: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_specreport(v: &checker::spec::SpecReport) { let _: &&'static str = &v.variant; let _: &String = &v.bounds; let _: &usize = &v.distinct; let _: &u64 = &v.transitions; let _: &usize = &v.depth; let _: &Vec<u64> = &v.levels; let _: &_ = &v.invariants; let _: &Option<String> = &v.stopped; }
    fn _implemented_traits() where checker::spec::SpecReport: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_replication(v: &checker::spec::Specification) { if let Some(checker::spec::Specification::Replication { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &checker::spec::replication::Variant = f0; let _: &checker::spec::replication::Bounds = f1; let _: &checker::spec::Symmetry = f2; } }
    fn _fields_of_isrnegotiation(v: &checker::spec::Specification) { if let Some(checker::spec::Specification::IsrNegotiation { 0: f0, 1: f1, .. }) = Some(v) { let _: &checker::spec::isr_negotiation::Bounds = f0; let _: &checker::spec::Symmetry = f1; } }
    fn _name(a0: &checker::spec::Specification) { let _: &'static str = <checker::spec::Specification>::name(a0); }
    fn _implemented_traits() where checker::spec::Specification: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where checker::spec::Symmetry: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_write(v: &checker::spec::cleaner::Action) { if let Some(checker::spec::cleaner::Action::Write { 0: f0, 1: f1, .. }) = Some(v) { let _: &u8 = f0; let _: &bool = f1; } }
    fn _fields_of_clean(v: &checker::spec::cleaner::Action) { if let Some(checker::spec::cleaner::Action::Clean { 0: f0, .. }) = Some(v) { let _: &u8 = f0; } }
    fn _implemented_traits() where checker::spec::cleaner::Action: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_cleaner(v: &checker::spec::cleaner::Cleaner) { let _: &checker::spec::cleaner::Policy = &v.policy; let _: &u8 = &v.records; let _: &u8 = &v.elections; let _: &checker::spec::Guard = &v.high_watermark; let _: &checker::spec::Guard = &v.horizon; let _: &checker::spec::Guard = &v.reports; }
    fn _new(a0: checker::spec::cleaner::Policy, a1: u8) { let _: checker::spec::cleaner::Cleaner = <checker::spec::cleaner::Cleaner>::new(a0, a1); }
    fn _implemented_traits() where checker::spec::cleaner::Cleaner: checker::System + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_keeps_newest() { let _: &&str = &checker::spec::cleaner::KEEPS_NEWEST; } };
const _: () = { fn _implemented_traits() where checker::spec::cleaner::Policy: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_reads_newest() { let _: &&str = &checker::spec::cleaner::READS_NEWEST; } };
const _: () = { fn _constant_skips_nothing() { let _: &&str = &checker::spec::cleaner::SKIPS_NOTHING; } };
const _: () = { fn _constant_start_committed() { let _: &&str = &checker::spec::cleaner::START_COMMITTED; } };
const _: () = { fn _implemented_traits() where checker::spec::cleaner::State: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_fail(v: &checker::spec::directories::Action) { if let Some(checker::spec::directories::Action::Fail { 0: f0, .. }) = Some(v) { let _: &usize = f0; } }
    fn _implemented_traits() where checker::spec::directories::Action: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_directories(v: &checker::spec::directories::Directories) { let _: &u8 = &v.records; let _: &u8 = &v.crashes; let _: &u8 = &v.failures; let _: &checker::spec::Guard = &v.failed_log; let _: &checker::spec::Guard = &v.adopted_copy; let _: &checker::spec::Guard = &v.whole_copy; }
    fn _new(a0: u8) { let _: checker::spec::directories::Directories = <checker::spec::directories::Directories>::new(a0); }
    fn _implemented_traits() where checker::spec::directories::Directories: checker::System + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_kept() { let _: &&str = &checker::spec::directories::KEPT; } };
const _: () = { fn _implemented_traits() where checker::spec::directories::State: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_step(v: &checker::spec::groups::Action) { let _: &sim_core::Action<models::Kafka> = &v.action; }
    fn _implemented_traits() where checker::spec::groups::Action: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_commits_advance() { let _: &&str = &checker::spec::groups::COMMITS_ADVANCE; } };
const _: () = { fn _constant_commits_stay() { let _: &&str = &checker::spec::groups::COMMITS_STAY; } };
const _: () = { fn _implemented_traits() where checker::spec::groups::Delivery: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_failover(v: &checker::spec::groups::Failover) { let _: &checker::spec::groups::Groups = &v.group; let _: &u8 = &v.changes; let _: &checker::spec::Guard = &v.replication; }
    fn _implemented_traits() where checker::spec::groups::Failover: checker::System + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<checker::spec::groups::Groups> + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_groups(v: &checker::spec::groups::Groups) { let _: &u8 = &v.members; let _: &u8 = &v.partitions; let _: &u8 = &v.records; let _: &u8 = &v.expiries; let _: &checker::spec::Guard = &v.fencing; let _: &checker::spec::groups::Delivery = &v.delivery; }
    fn _implemented_traits() where checker::spec::groups::Groups: checker::System + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_nothing_skipped() { let _: &&str = &checker::spec::groups::NOTHING_SKIPPED; } };
const _: () = { fn _constant_owns_once() { let _: &&str = &checker::spec::groups::OWNS_ONCE; } };
const _: () = { fn _implemented_traits() where checker::spec::groups::State: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_commits_once() { let _: &&str = &checker::spec::handover::COMMITS_ONCE; } };
const _: () = { fn _constant_ends() { let _: &&str = &checker::spec::handover::ENDS; } };
const _: () = {
    fn _fields_of_handover(v: &checker::spec::handover::Handover) { let _: &u8 = &v.members; let _: &u8 = &v.partitions; let _: &u8 = &v.expiries; let _: &checker::spec::Guard = &v.revocation; let _: &checker::spec::Guard = &v.fencing; }
    fn _new(a0: u8, a1: u8) { let _: checker::spec::handover::Handover = <checker::spec::handover::Handover>::new(a0, a1); }
    fn _implemented_traits() where checker::spec::handover::Handover: checker::System + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_in_order() { let _: &&str = &checker::spec::idempotence::IN_ORDER; } };
const _: () = {
    fn _fields_of_idempotence(v: &checker::spec::idempotence::Idempotence) { let _: &u8 = &v.records; let _: &u8 = &v.repeats; let _: &checker::spec::Guard = &v.producer_state; let _: &checker::spec::Guard = &v.first_sequence; }
    fn _new(a0: u8) { let _: checker::spec::idempotence::Idempotence = <checker::spec::idempotence::Idempotence>::new(a0); }
    fn _implemented_traits() where checker::spec::idempotence::Idempotence: checker::System + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_once() { let _: &&str = &checker::spec::idempotence::ONCE; } };
const _: () = {
    fn _fields_of_controllershrinks(v: &checker::spec::isr_negotiation::Action) { if let Some(checker::spec::isr_negotiation::Action::ControllerShrinks { 0: f0, .. }) = Some(v) { let _: &checker::spec::Replica = f0; } }
    fn _fields_of_controlleraccepts(v: &checker::spec::isr_negotiation::Action) { if let Some(checker::spec::isr_negotiation::Action::ControllerAccepts { 0: f0, .. }) = Some(v) { let _: &checker::spec::ReplicaSet = f0; } }
    fn _fields_of_askstoshrink(v: &checker::spec::isr_negotiation::Action) { if let Some(checker::spec::isr_negotiation::Action::AsksToShrink { 0: f0, .. }) = Some(v) { let _: &checker::spec::Replica = f0; } }
    fn _fields_of_askstoexpand(v: &checker::spec::isr_negotiation::Action) { if let Some(checker::spec::isr_negotiation::Action::AsksToExpand { 0: f0, .. }) = Some(v) { let _: &checker::spec::Replica = f0; } }
    fn _fields_of_replicates(v: &checker::spec::isr_negotiation::Action) { if let Some(checker::spec::isr_negotiation::Action::Replicates { 0: f0, .. }) = Some(v) { let _: &checker::spec::Replica = f0; } }
    fn _fields_of_applies(v: &checker::spec::isr_negotiation::Action) { if let Some(checker::spec::isr_negotiation::Action::Applies { 0: f0, 1: f1, .. }) = Some(v) { let _: &u8 = f0; let _: &checker::spec::ReplicaSet = f1; } }
    fn _implemented_traits() where checker::spec::isr_negotiation::Action: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new(a0: usize, a1: usize, a2: usize) { let _: Result<checker::spec::isr_negotiation::Bounds, checker::spec::BoundsError> = <checker::spec::isr_negotiation::Bounds>::new(a0, a1, a2); }
    fn _implemented_traits() where checker::spec::isr_negotiation::Bounds: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new(a0: checker::spec::isr_negotiation::Bounds, a1: checker::spec::Symmetry) { let _: checker::spec::isr_negotiation::IsrNegotiation = <checker::spec::isr_negotiation::IsrNegotiation>::new(a0, a1); }
    fn _implemented_traits() where checker::spec::isr_negotiation::IsrNegotiation: checker::System + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where checker::spec::isr_negotiation::State: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _new<'s, S: checker::System>(a0: &'s S) { let _: checker::spec::packed::PackedSpace<'s, S> = <checker::spec::packed::PackedSpace<'s, S>>::new(a0); } };
const _: () = {
    fn _fields_of_powerloss(v: &checker::spec::recovery::Action) { if let Some(checker::spec::recovery::Action::PowerLoss { end: f0, damaged: f1, .. }) = Some(v) { let _: &u8 = f0; let _: &Option<u8> = f1; } }
    fn _implemented_traits() where checker::spec::recovery::Action: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_checked() { let _: &&str = &checker::spec::recovery::CHECKED; } };
const _: () = { fn _constant_durable() { let _: &&str = &checker::spec::recovery::DURABLE; } };
const _: () = {
    fn _fields_of_recovery(v: &checker::spec::recovery::Recovery) { let _: &u8 = &v.records; let _: &u8 = &v.failures; let _: &checker::spec::Guard = &v.clean_marker; let _: &checker::spec::Guard = &v.recovery_point; let _: &checker::spec::Guard = &v.directory_flush; }
    fn _new(a0: u8) { let _: checker::spec::recovery::Recovery = <checker::spec::recovery::Recovery>::new(a0); }
    fn _implemented_traits() where checker::spec::recovery::Recovery: checker::System + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where checker::spec::recovery::State: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_controllerremoves(v: &checker::spec::replication::Action) { if let Some(checker::spec::replication::Action::ControllerRemoves { 0: f0, .. }) = Some(v) { let _: &checker::spec::Replica = f0; } }
    fn _fields_of_controllerelects(v: &checker::spec::replication::Action) { if let Some(checker::spec::replication::Action::ControllerElects { 0: f0, .. }) = Some(v) { let _: &checker::spec::Replica = f0; } }
    fn _fields_of_becomesleader(v: &checker::spec::replication::Action) { if let Some(checker::spec::replication::Action::BecomesLeader { 0: f0, 1: f1, .. }) = Some(v) { let _: &checker::spec::Replica = f0; let _: &checker::spec::replication::LeaderEpoch = f1; } }
    fn _fields_of_writes(v: &checker::spec::replication::Action) { if let Some(checker::spec::replication::Action::Writes { 0: f0, .. }) = Some(v) { let _: &checker::spec::Replica = f0; } }
    fn _fields_of_shrinksisr(v: &checker::spec::replication::Action) { if let Some(checker::spec::replication::Action::ShrinksIsr { 0: f0, 1: f1, .. }) = Some(v) { let _: &checker::spec::Replica = f0; let _: &checker::spec::Replica = f1; } }
    fn _fields_of_expandsisr(v: &checker::spec::replication::Action) { if let Some(checker::spec::replication::Action::ExpandsIsr { 0: f0, 1: f1, .. }) = Some(v) { let _: &checker::spec::Replica = f0; let _: &checker::spec::Replica = f1; } }
    fn _fields_of_advanceshighwatermark(v: &checker::spec::replication::Action) { if let Some(checker::spec::replication::Action::AdvancesHighWatermark { 0: f0, .. }) = Some(v) { let _: &checker::spec::Replica = f0; } }
    fn _fields_of_becomesfollower(v: &checker::spec::replication::Action) { if let Some(checker::spec::replication::Action::BecomesFollower { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &checker::spec::Replica = f0; let _: &checker::spec::Replica = f1; let _: &checker::spec::replication::LeaderEpoch = f2; } }
    fn _fields_of_truncates(v: &checker::spec::replication::Action) { if let Some(checker::spec::replication::Action::Truncates { 0: f0, 1: f1, .. }) = Some(v) { let _: &checker::spec::Replica = f0; let _: &checker::spec::Replica = f1; } }
    fn _fields_of_replicates(v: &checker::spec::replication::Action) { if let Some(checker::spec::replication::Action::Replicates { 0: f0, 1: f1, .. }) = Some(v) { let _: &checker::spec::Replica = f0; let _: &checker::spec::Replica = f1; } }
    fn _implemented_traits() where checker::spec::replication::Action: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new(a0: usize, a1: usize, a2: usize, a3: usize) { let _: Result<checker::spec::replication::Bounds, checker::spec::BoundsError> = <checker::spec::replication::Bounds>::new(a0, a1, a2, a3); }
    fn _implemented_traits() where checker::spec::replication::Bounds: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where checker::spec::replication::LeaderEpoch: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_max_leader_epoch() { let _: &usize = &checker::spec::replication::MAX_LEADER_EPOCH; } };
const _: () = { fn _constant_max_log_size() { let _: &usize = &checker::spec::replication::MAX_LOG_SIZE; } };
const _: () = { fn _constant_max_records() { let _: &usize = &checker::spec::replication::MAX_RECORDS; } };
const _: () = {
    fn _new(a0: checker::spec::replication::Variant, a1: checker::spec::replication::Bounds, a2: checker::spec::Symmetry) { let _: checker::spec::replication::Replication = <checker::spec::replication::Replication>::new(a0, a1, a2); }
    fn _implemented_traits() where checker::spec::replication::Replication: checker::System + std::clone::Clone + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where checker::spec::replication::State: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _constant_all() { let _: &[checker::spec::replication::Variant; 5] = &<checker::spec::replication::Variant>::ALL; }
    fn _name(a0: checker::spec::replication::Variant) { let _: &'static str = <checker::spec::replication::Variant>::name(a0); }
    fn _implemented_traits() where checker::spec::replication::Variant: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _run_spec(a0: &checker::spec::Specification) { let _: checker::spec::SpecReport = checker::spec::run_spec(a0); } };
const _: () = { fn _run_spec_on(a0: usize, a1: &checker::spec::Specification, a2: &mut dyn std::ops::FnMut(checker::search::Progress) -> std::ops::ControlFlow<()>) { let _: checker::spec::SpecReport = checker::spec::run_spec_on(a0, a1, a2); } };
const _: () = { fn _run_spec_watched(a0: &checker::spec::Specification, a1: &mut dyn std::ops::FnMut(checker::search::Progress) -> std::ops::ControlFlow<()>) { let _: checker::spec::SpecReport = checker::spec::run_spec_watched(a0, a1); } };
const _: () = {
    fn _fields_of_upload(v: &checker::spec::tiered::Action) { if let Some(checker::spec::tiered::Action::Upload { 0: f0, .. }) = Some(v) { let _: &usize = f0; } }
    fn _fields_of_delete(v: &checker::spec::tiered::Action) { if let Some(checker::spec::tiered::Action::Delete { 0: f0, .. }) = Some(v) { let _: &usize = f0; } }
    fn _implemented_traits() where checker::spec::tiered::Action: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_readable() { let _: &&str = &checker::spec::tiered::READABLE; } };
const _: () = { fn _implemented_traits() where checker::spec::tiered::State: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_tiered(v: &checker::spec::tiered::Tiered) { let _: &u8 = &v.records; let _: &u8 = &v.elections; let _: &checker::spec::Guard = &v.copied_offset; }
    fn _new(a0: u8) { let _: checker::spec::tiered::Tiered = <checker::spec::tiered::Tiered>::new(a0); }
    fn _implemented_traits() where checker::spec::tiered::Tiered: checker::System + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_write(v: &checker::spec::timestamps::Action) { if let Some(checker::spec::timestamps::Action::Write { 0: f0, .. }) = Some(v) { let _: &i8 = f0; } }
    fn _implemented_traits() where checker::spec::timestamps::Action: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_deletes_old() { let _: &&str = &checker::spec::timestamps::DELETES_OLD; } };
const _: () = { fn _constant_keeps_young() { let _: &&str = &checker::spec::timestamps::KEEPS_YOUNG; } };
const _: () = { fn _implemented_traits() where checker::spec::timestamps::State: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_timestamps(v: &checker::spec::timestamps::Timestamps) { let _: &u8 = &v.records; let _: &checker::spec::Guard = &v.old_limit; let _: &checker::spec::Guard = &v.future_limit; }
    fn _new(a0: u8) { let _: checker::spec::timestamps::Timestamps = <checker::spec::timestamps::Timestamps>::new(a0); }
    fn _implemented_traits() where checker::spec::timestamps::Timestamps: checker::System + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_atomic() { let _: &&str = &checker::spec::transactions::ATOMIC; } };
const _: () = { fn _constant_ends() { let _: &&str = &checker::spec::transactions::ENDS; } };
const _: () = {
    fn _fields_of_faults(v: &checker::spec::transactions::Faults) { let _: &u8 = &v.late; let _: &u8 = &v.repeat; let _: &u8 = &v.expiry; let _: &u8 = &v.change; }
    fn _implemented_traits() where checker::spec::transactions::Faults: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_transactions(v: &checker::spec::transactions::Transactions) { let _: &u8 = &v.records; let _: &checker::spec::transactions::Faults = &v.faults; let _: &checker::spec::Guard = &v.verification; let _: &checker::spec::Guard = &v.epoch_per_transaction; let _: &checker::spec::Guard = &v.fence_on_timeout; let _: &checker::spec::Guard = &v.coordinator_epoch; }
    fn _new(a0: u8) { let _: checker::spec::transactions::Transactions = <checker::spec::transactions::Transactions>::new(a0); }
    fn _implemented_traits() where checker::spec::transactions::Transactions: checker::System + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_hearsprepared(v: &checker::spec::two_phase_commit::Action) { if let Some(checker::spec::two_phase_commit::Action::HearsPrepared { 0: f0, .. }) = Some(v) { let _: &usize = f0; } }
    fn _fields_of_prepares(v: &checker::spec::two_phase_commit::Action) { if let Some(checker::spec::two_phase_commit::Action::Prepares { 0: f0, .. }) = Some(v) { let _: &usize = f0; } }
    fn _fields_of_choosestoabort(v: &checker::spec::two_phase_commit::Action) { if let Some(checker::spec::two_phase_commit::Action::ChoosesToAbort { 0: f0, .. }) = Some(v) { let _: &usize = f0; } }
    fn _fields_of_hearscommit(v: &checker::spec::two_phase_commit::Action) { if let Some(checker::spec::two_phase_commit::Action::HearsCommit { 0: f0, .. }) = Some(v) { let _: &usize = f0; } }
    fn _fields_of_hearsabort(v: &checker::spec::two_phase_commit::Action) { if let Some(checker::spec::two_phase_commit::Action::HearsAbort { 0: f0, .. }) = Some(v) { let _: &usize = f0; } }
    fn _implemented_traits() where checker::spec::two_phase_commit::Action: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where checker::spec::two_phase_commit::State: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _new(a0: usize, a1: checker::spec::Symmetry) { let _: Result<checker::spec::two_phase_commit::TwoPhaseCommit, checker::spec::BoundsError> = <checker::spec::two_phase_commit::TwoPhaseCommit>::new(a0, a1); }
    fn _implemented_traits() where checker::spec::two_phase_commit::TwoPhaseCommit: checker::System + std::clone::Clone + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_never() { let _: &sim_core::Span = &checker::stillness::NEVER; } };
const _: () = {
    fn _of(a0: &sim_core::Timed<'_, models::Kafka>) { let _: checker::stillness::Stillness = <checker::stillness::Stillness>::of(a0); }
    fn _grow(a0: &mut checker::stillness::Stillness, a1: &sim_core::Timed<'_, models::Kafka>) { let _: () = <checker::stillness::Stillness>::grow(a0, a1); }
    fn _note(a0: &mut checker::stillness::Stillness, a1: &sim_core::Timed<'_, models::Kafka>) { let _: () = <checker::stillness::Stillness>::note(a0, a1); }
    fn _last_changes(a0: &checker::stillness::Stillness) { let _: &[models::slots::Slot] = <checker::stillness::Stillness>::last_changes(a0); }
    fn _disturb(a0: &mut checker::stillness::Stillness, a1: &sim_core::Timed<'_, models::Kafka>) { let _: () = <checker::stillness::Stillness>::disturb(a0, a1); }
    fn _expect(a0: &mut checker::stillness::Stillness, a1: sim_core::Instant) { let _: () = <checker::stillness::Stillness>::expect(a0, a1); }
    fn _expect_isr_check(a0: &mut checker::stillness::Stillness, a1: &sim_core::Timed<'_, models::Kafka>, a2: models::ids::BrokerId) { let _: () = <checker::stillness::Stillness>::expect_isr_check(a0, a1, a2); }
    fn _changed(a0: &checker::stillness::Stillness) { let _: sim_core::Instant = <checker::stillness::Stillness>::changed(a0); }
    fn _is_settled(a0: &checker::stillness::Stillness, a1: &sim_core::Timed<'_, models::Kafka>) { let _: bool = <checker::stillness::Stillness>::is_settled(a0, a1); }
    fn _ask_again(a0: &checker::stillness::Stillness, a1: &sim_core::Timed<'_, models::Kafka>) { let _: sim_core::Instant = <checker::stillness::Stillness>::ask_again(a0, a1); }
    fn _implemented_traits() where checker::stillness::Stillness: std::clone::Clone + std::marker::Send {}
};
const _: () = { fn _window(a0: &sim_core::Timed<'_, models::Kafka>) { let _: sim_core::Span = checker::stillness::window(a0); } };
const _: () = { fn _fields_of_step<S: checker::System + ?std::marker::Sized>(v: &checker::system::Step<S>) { let _: &S::Action = &v.action; let _: &S::State = &v.state; let _: &checker::Findings = &v.found; } };
const _: () = { fn _implemented_traits() where checker::watch::Checked: std::clone::Clone + std::default::Default + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_violation(v: &checker::watch::Violation) { let _: &&'static str = &v.property; let _: &sim_core::Failure = &v.failure; }
    fn _is_like(a0: &checker::watch::Violation, a1: &checker::watch::Violation) { let _: bool = <checker::watch::Violation>::is_like(a0, a1); }
    fn _implemented_traits() where checker::watch::Violation: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_watch(v: &checker::watch::Watch) { let _: &Vec<sim_core::StepProperty<models::Kafka>> = &v.step_properties; let _: &Vec<checker::properties::Liveness> = &v.ends; }
    fn _new(a0: &models::World<'_>, a1: &[sim_core::Registered<models::Kafka>], a2: &[sim_core::StepProperty<models::Kafka>]) { let _: checker::watch::Watch = <checker::watch::Watch>::new(a0, a1, a2); }
    fn _grow(a0: &mut checker::watch::Watch, a1: &models::World<'_>) { let _: () = <checker::watch::Watch>::grow(a0, a1); }
    fn _ending(a0: checker::watch::Watch, a1: &[checker::properties::Liveness]) { let _: checker::watch::Watch = <checker::watch::Watch>::ending(a0, a1); }
    fn _for_good(a0: &checker::watch::Watch, a1: &models::World<'_>) { let _: Option<checker::watch::Violation> = <checker::watch::Watch>::for_good(a0, a1); }
    fn _in_the_end(a0: &checker::watch::Watch, a1: &models::World<'_>) { let _: Option<checker::watch::Violation> = <checker::watch::Watch>::in_the_end(a0, a1); }
    fn _all_in_the_end<'w>(a0: &'w checker::watch::Watch, a1: &'w models::World<'_>) { let _: _ = <checker::watch::Watch>::all_in_the_end(a0, a1); }
    fn _after(a0: &checker::watch::Watch, a1: &models::World<'_>, a2: &sim_core::Scratch<models::Kafka>) { let _: Option<checker::watch::Violation> = <checker::watch::Watch>::after(a0, a1, a2); }
    fn _first_new(a0: &checker::watch::Watch, a1: &models::World<'_>, a2: &sim_core::Scratch<models::Kafka>, a3: &mut checker::watch::Checked) { let _: Option<checker::watch::Violation> = <checker::watch::Watch>::first_new(a0, a1, a2, a3); }
    fn _all_new(a0: &checker::watch::Watch, a1: &models::World<'_>, a2: &sim_core::Scratch<models::Kafka>, a3: &mut checker::watch::Checked) { let _: Vec<checker::watch::Violation> = <checker::watch::Watch>::all_new(a0, a1, a2, a3); }
    fn _of(a0: &checker::watch::Watch, a1: &models::World<'_>) { let _: Option<checker::watch::Violation> = <checker::watch::Watch>::of(a0, a1); }
    fn _failing<'w>(a0: &'w checker::watch::Watch, a1: &'w models::config::Config, a2: &'w [&'w models::slots::Value]) { let _: _ = <checker::watch::Watch>::failing(a0, a1, a2); }
    fn _implemented_traits() where checker::watch::Watch: std::clone::Clone + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_all() { let _: &&[(&str, &str)] = &checker::witness::ALL; } };
const _: () = {
    fn _fields_of_reached(v: &checker::witness::Reached) { let _: &u32 = &v.0; }
    fn _note(a0: &mut checker::witness::Reached, a1: &models::config::Config, a2: &sim_core::Scratch<models::Kafka>) { let _: () = <checker::witness::Reached>::note(a0, a1, a2); }
    fn _has(a0: checker::witness::Reached, a1: &str) { let _: bool = <checker::witness::Reached>::has(a0, a1); }
    fn _names(a0: checker::witness::Reached) { let _: _ = <checker::witness::Reached>::names(a0); }
    fn _implemented_traits() where checker::witness::Reached: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _of_op(a0: &models::config::Config, a1: &sim_core::Op<models::Kafka>) { let _: u32 = checker::witness::of_op(a0, a1); } };
