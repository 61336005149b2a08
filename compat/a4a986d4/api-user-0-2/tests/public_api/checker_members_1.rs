//! Uses each public member of `checker` with its types. Generated.

const _: () = {
    fn _violated(a0: &mut checker::Findings, a1: &'static str) { let _: &mut checker::Findings = <checker::Findings>::violated(a0, a1); }
    fn _reached(a0: &mut checker::Findings, a1: &'static str) { let _: &mut checker::Findings = <checker::Findings>::reached(a0, a1); }
    fn _violates(a0: &checker::Findings, a1: &str) { let _: bool = <checker::Findings>::violates(a0, a1); }
    fn _implemented_traits() where checker::Findings: std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_report<S: checker::System>(v: &checker::Report<S>) { let _: &checker::Verdict<S> = &v.verdict; let _: &checker::search::Extent = &v.extent; let _: &usize = &v.states; let _: &u64 = &v.transitions; let _: &Vec<u64> = &v.levels; let _: &u64 = &v.digest; let _: &Vec<checker::search::Judged<S>> = &v.properties; let _: &Vec<checker::search::Reached> = &v.witnesses; let _: &Vec<(&'static str, u64)> = &v.kinds; let _: &checker::search::Traces = &v.traces; }
    fn _unreached<S: checker::System>(a0: &checker::Report<S>) { let _: _ = <checker::Report<S>>::unreached(a0); }
    fn _hollow<S: checker::System>(a0: &checker::Report<S>) { let _: bool = <checker::Report<S>>::hollow(a0); }
    fn _depth<S: checker::System>(a0: &checker::Report<S>) { let _: usize = <checker::Report<S>>::depth(a0); }
    fn _stopped_by<S: checker::System>(a0: &checker::Report<S>) { let _: Option<checker::search::Why> = <checker::Report<S>>::stopped_by(a0); }
};
const _: () = { fn _fields_of_sampled<S: checker::System>(v: &checker::Sampled<S>) { let _: &u64 = &v.runs; let _: &u64 = &v.steps; let _: &Vec<&'static str> = &v.reached; let _: &Option<checker::Violating<S>> = &v.found; } };
const _: () = {
    fn _fields_of_sampling(v: &checker::Sampling) { let _: &std::ops::Range<u64> = &v.seeds; let _: &usize = &v.steps_max; }
    fn _seeds(a0: std::ops::Range<u64>) { let _: checker::Sampling = <checker::Sampling>::seeds(a0); }
    fn _steps_max(a0: checker::Sampling, a1: usize) { let _: checker::Sampling = <checker::Sampling>::steps_max(a0, a1); }
    fn _run<S: checker::System>(a0: &checker::Sampling, a1: &S) { let _: checker::Sampled<S> = <checker::Sampling>::run::<S>(a0, a1); }
    fn _implemented_traits() where checker::Sampling: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_search(v: &checker::Search) { let _: &checker::search::Order = &v.order; let _: &Option<usize> = &v.max_states; let _: &Option<usize> = &v.max_depth; let _: &checker::search::OnViolation = &v.on_violation; let _: &checker::search::Deadlocks = &v.deadlocks; }
    fn _breadth_first() { let _: checker::Search = <checker::Search>::breadth_first(); }
    fn _depth_first() { let _: checker::Search = <checker::Search>::depth_first(); }
    fn _iterative() { let _: checker::Search = <checker::Search>::iterative(); }
    fn _max_states(a0: checker::Search, a1: usize) { let _: checker::Search = <checker::Search>::max_states(a0, a1); }
    fn _max_depth(a0: checker::Search, a1: usize) { let _: checker::Search = <checker::Search>::max_depth(a0, a1); }
    fn _count_all(a0: checker::Search) { let _: checker::Search = <checker::Search>::count_all(a0); }
    fn _report_deadlocks(a0: checker::Search) { let _: checker::Search = <checker::Search>::report_deadlocks(a0); }
    fn _traces(a0: &checker::Search) { let _: checker::search::Traces = <checker::Search>::traces(a0); }
    fn _run<S: checker::System>(a0: &checker::Search, a1: &S) { let _: checker::Report<S> = <checker::Search>::run::<S>(a0, a1); }
    fn _run_watched<S: checker::System>(a0: &checker::Search, a1: &S, a2: &mut dyn std::ops::FnMut(checker::search::Progress) -> std::ops::ControlFlow<()>) { let _: checker::Report<S> = <checker::Search>::run_watched::<S>(a0, a1, a2); }
    fn _run_on<S>(a0: &checker::Search, a1: usize, a2: &S, a3: &mut dyn std::ops::FnMut(checker::search::Progress) -> std::ops::ControlFlow<()>) where S: checker::System<State: std::marker::Send + std::marker::Sync> + std::marker::Sync { let _: checker::Report<S> = <checker::Search>::run_on::<S>(a0, a1, a2, a3); }
    fn _implemented_traits() where checker::Search: std::clone::Clone + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _add<S: checker::System + ?std::marker::Sized>(a0: &mut checker::Steps<S>, a1: S::Action, a2: S::State) { let _: &mut checker::Findings = <checker::Steps<S>>::add(a0, a1, a2); }
    fn _of<'a, S: checker::System + ?std::marker::Sized>(a0: &'a mut checker::Steps<S>, a1: &S, a2: &S::State) { let _: &'a mut Vec<checker::system::Step<S>> = <checker::Steps<S>>::of(a0, a1, a2); }
};
const _: () = {
    fn _type_state<This: checker::System>(_: &<This as checker::System>::State) {  }
    fn _type_action<This: checker::System>(_: &<This as checker::System>::Action) {  }
    fn _initial<This: checker::System>(a0: &This) { let _: Vec<This::State> = <This as checker::System>::initial(a0); }
    fn _successors<This: checker::System>(a0: &This, a1: &This::State, a2: &mut checker::Steps<This>) { let _: () = <This as checker::System>::successors(a0, a1, a2); }
    fn _properties<This: checker::System>(a0: &This) { let _: Vec<&'static str> = <This as checker::System>::properties(a0); }
    fn _witnesses<This: checker::System>(a0: &This) { let _: Vec<&'static str> = <This as checker::System>::witnesses(a0); }
    fn _judge<This: checker::System>(a0: &This, a1: &This::State, a2: &mut checker::Findings) { let _: () = <This as checker::System>::judge(a0, a1, a2); }
    fn _is_final<This: checker::System>(a0: &This, a1: &This::State) { let _: bool = <This as checker::System>::is_final(a0, a1); }
    fn _kinds<This: checker::System>(a0: &This) { let _: Vec<&'static str> = <This as checker::System>::kinds(a0); }
    fn _kind<This: checker::System>(a0: &This, a1: &This::Action) { let _: &'static str = <This as checker::System>::kind(a0, a1); }
    fn _representative<This: checker::System>(a0: &This, a1: This::State) { let _: This::State = <This as checker::System>::representative(a0, a1); }
    fn _fingerprint<This: checker::System>(a0: &This, a1: &This::State) { let _: u64 = <This as checker::System>::fingerprint(a0, a1); }
};
const _: () = {
    fn _fields_of_violated<S: checker::System>(v: &checker::Verdict<S>) { if let Some(checker::Verdict::Violated { property: f0, trace: f1, .. }) = Some(v) { let _: &&'static str = f0; let _: &checker::search::Trace<S> = f1; } }
    fn _fields_of_inconclusive<S: checker::System>(v: &checker::Verdict<S>) { if let Some(checker::Verdict::Inconclusive { 0: f0, .. }) = Some(v) { let _: &checker::search::Unfinished = f0; } }
};
const _: () = {
    fn _fields_of_violating<S: checker::System>(v: &checker::Violating<S>) { let _: &u64 = &v.seed; let _: &&'static str = &v.property; let _: &checker::search::Trace<S> = &v.trace; }
    fn _shrink<S: checker::System>(a0: &checker::Violating<S>, a1: &S) { let _: checker::Violating<S> = <checker::Violating<S>>::shrink(a0, a1); }
};
const _: () = {
    fn _constant_all() { let _: &&'static [checker::at_once::Class] = &<checker::at_once::Class>::ALL; }
    fn _implemented_traits() where checker::at_once::Class: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new<'c>(a0: &'c models::config::Config, a1: impl std::iter::IntoIterator<Item = &'static str>) { let _: Result<checker::at_once::FirstSteps<'c>, checker::at_once::Uncovered> = <checker::at_once::FirstSteps<'c>>::new(a0, a1); }
    fn _leftovers<'c>(a0: &checker::at_once::FirstSteps<'c>) { let _: checker::at_once::Leftovers = <checker::at_once::FirstSteps<'c>>::leftovers(a0); }
    fn _reduce<'c>(a0: checker::at_once::FirstSteps<'c>, a1: checker::interned::Interned<'c, models::Kafka>) { let _: checker::interned::Interned<'c, models::Kafka> = <checker::at_once::FirstSteps<'c>>::reduce(a0, a1); }
    fn _knows<'c>(a0: &str) { let _: bool = <checker::at_once::FirstSteps<'c>>::knows(a0); }
};
const _: () = { fn _implemented_traits() where checker::at_once::Leftovers: checker::interned::DeadParts<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_property(v: &checker::at_once::Obstacle) { if let Some(checker::at_once::Obstacle::Property { 0: f0, .. }) = Some(v) { let _: &&'static str = f0; } }
    fn _fields_of_switch(v: &checker::at_once::Obstacle) { if let Some(checker::at_once::Obstacle::Switch { 0: f0, .. }) = Some(v) { let _: &&'static str = f0; } }
    fn _fields_of_fault(v: &checker::at_once::Obstacle) { if let Some(checker::at_once::Obstacle::Fault { 0: f0, .. }) = Some(v) { let _: &models::faults::Fault = f0; } }
    fn _implemented_traits() where checker::at_once::Obstacle: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new<'c>(a0: &'c models::config::Config, a1: &[sim_core::Registered<models::Kafka>]) { let _: Result<checker::at_once::Steps<'c>, checker::at_once::Unsupported> = <checker::at_once::Steps<'c>>::new(a0, a1); }
    fn _classes<'c>(a0: &checker::at_once::Steps<'c>) { let _: &[checker::at_once::Class] = <checker::at_once::Steps<'c>>::classes(a0); }
    fn _obstacles<'c>(a0: &checker::at_once::Steps<'c>) { let _: &[checker::at_once::Obstacle] = <checker::at_once::Steps<'c>>::obstacles(a0); }
};
const _: () = {
    fn _fields_of_world(v: &checker::at_once::Uncovered) { if let Some(checker::at_once::Uncovered::World { 0: f0, .. }) = Some(v) { let _: &checker::at_once::Unsupported = f0; } }
    fn _fields_of_slot(v: &checker::at_once::Uncovered) { if let Some(checker::at_once::Uncovered::Slot { 0: f0, .. }) = Some(v) { let _: &&'static str = f0; } }
    fn _fields_of_property(v: &checker::at_once::Uncovered) { if let Some(checker::at_once::Uncovered::Property { 0: f0, .. }) = Some(v) { let _: &&'static str = f0; } }
    fn _fields_of_command(v: &checker::at_once::Uncovered) { if let Some(checker::at_once::Uncovered::Command { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _implemented_traits() where checker::at_once::Uncovered: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where checker::at_once::Unsupported: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _shortened(a0: &models::config::Config, a1: &checker::watch::Watch, a2: &[sim_core::trace::Decision<models::Kafka>], a3: u64) { let _: Option<checker::explore::Found> = checker::at_once::shortened(a0, a1, a2, a3); } };
const _: () = {
    fn _fields_of_branch(v: &checker::causality::Branch) { let _: &usize = &v.step; let _: &Vec<checker::causality::Cause> = &v.how; let _: &Vec<checker::causality::Branch> = &v.causes; let _: &bool = &v.cut; }
    fn _implemented_traits() where checker::causality::Branch: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _to_dot(a0: &checker::causality::Causality, a1: &checker::narrate::Tale<'_>, a2: &std::collections::BTreeSet<usize>) { let _: String = <checker::causality::Causality>::to_dot(a0, a1, a2); }
    fn _slice(a0: &checker::causality::Causality, a1: &[usize]) { let _: std::collections::BTreeSet<usize> = <checker::causality::Causality>::slice(a0, a1); }
    fn _happens_before(a0: &checker::causality::Causality, a1: usize, a2: usize) { let _: bool = <checker::causality::Causality>::happens_before(a0, a1, a2); }
    fn _of(a0: &checker::narrate::Tale<'_>) { let _: checker::causality::Causality = <checker::causality::Causality>::of(a0); }
    fn _causes(a0: &checker::causality::Causality, a1: usize) { let _: Vec<(usize, &[checker::causality::Cause])> = <checker::causality::Causality>::causes(a0, a1); }
    fn _effects(a0: &checker::causality::Causality, a1: usize) { let _: Vec<(usize, &[checker::causality::Cause])> = <checker::causality::Causality>::effects(a0, a1); }
    fn _lost_messages(a0: &checker::causality::Causality) { let _: &[checker::causality::LostMessage] = <checker::causality::Causality>::lost_messages(a0); }
    fn _in_flight(a0: &checker::causality::Causality) { let _: &[(usize, models::slots::Slot)] = <checker::causality::Causality>::in_flight(a0); }
    fn _implemented_traits() where checker::causality::Causality: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_message(v: &checker::causality::Cause) { if let Some(checker::causality::Cause::Message { 0: f0, .. }) = Some(v) { let _: &models::slots::Slot = f0; } }
    fn _fields_of_break(v: &checker::causality::Cause) { if let Some(checker::causality::Cause::Break { 0: f0, .. }) = Some(v) { let _: &models::slots::Slot = f0; } }
    fn _fields_of_release(v: &checker::causality::Cause) { if let Some(checker::causality::Cause::Release { 0: f0, .. }) = Some(v) { let _: &models::slots::Slot = f0; } }
    fn _fields_of_timer(v: &checker::causality::Cause) { if let Some(checker::causality::Cause::Timer { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Node = f0; let _: &models::actions::Timer = f1; } }
    fn _fields_of_slot(v: &checker::causality::Cause) { if let Some(checker::causality::Cause::Slot { 0: f0, .. }) = Some(v) { let _: &models::slots::Slot = f0; } }
    fn _words(a0: checker::causality::Cause, a1: &checker::narrate::Tale<'_>) { let _: String = <checker::causality::Cause>::words(a0, a1); }
    fn _implemented_traits() where checker::causality::Cause: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_committed(v: &checker::causality::Committed) { let _: &usize = &v.step; let _: &models::ids::BrokerId = &v.leader; let _: &Vec<models::ids::BrokerId> = &v.quorum; let _: &models::ids::Offset = &v.high_watermark; }
    fn _implemented_traits() where checker::causality::Committed: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_counterfactual(v: &checker::causality::Counterfactual) { let _: &checker::causality::TraceChange = &v.change; let _: &checker::causality::Outcome = &v.outcome; let _: &Vec<usize> = &v.skipped; let _: &Vec<sim_core::trace::Decision<models::Kafka>> = &v.decisions; }
    fn _implemented_traits() where checker::causality::Counterfactual: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_explanation(v: &checker::causality::Explanation) { let _: &checker::causality::Finding = &v.finding; let _: &Option<checker::causality::Loss> = &v.loss; let _: &checker::causality::Unfolding = &v.unfolding; let _: &std::collections::BTreeSet<usize> = &v.slice; let _: &Vec<checker::causality::LostMessage> = &v.lost_messages; }
    fn _text(a0: &checker::causality::Explanation, a1: &checker::narrate::Tale<'_>) { let _: String = <checker::causality::Explanation>::text(a0, a1); }
    fn _headline(a0: &checker::causality::Explanation) { let _: String = <checker::causality::Explanation>::headline(a0); }
    fn _paragraphs(a0: &checker::causality::Explanation, a1: &checker::narrate::Tale<'_>) { let _: Vec<checker::causality::Paragraph> = <checker::causality::Explanation>::paragraphs(a0, a1); }
    fn _implemented_traits() where checker::causality::Explanation: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_finding(v: &checker::causality::Finding) { let _: &String = &v.property; let _: &String = &v.about; }
    fn _implemented_traits() where checker::causality::Finding: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_gone(v: &checker::causality::Gone) { let _: &usize = &v.step; let _: &Vec<models::ids::BrokerId> = &v.brokers; let _: &checker::causality::Vanished = &v.how; let _: &Vec<models::ids::BrokerId> = &v.left; }
    fn _implemented_traits() where checker::causality::Gone: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new(a0: &[sim_core::Registered<models::Kafka>], a1: &[sim_core::StepProperty<models::Kafka>], a2: &[checker::properties::Liveness]) { let _: checker::causality::Judge = <checker::causality::Judge>::new(a0, a1, a2); }
    fn _named(a0: &str) { let _: Option<checker::causality::Judge> = <checker::causality::Judge>::named(a0); }
    fn _implemented_traits() where checker::causality::Judge: std::clone::Clone + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_loss(v: &checker::causality::Loss) { let _: &models::ids::RecordId = &v.record; let _: &models::ids::Partition = &v.partition; let _: &models::ids::Offset = &v.offset; let _: &Option<checker::causality::Committed> = &v.committed; let _: &Option<(usize, models::ids::ClientId, models::message::Acks)> = &v.acked; let _: &Vec<checker::causality::Unaware> = &v.unaware; let _: &Vec<(usize, Vec<models::ids::BrokerId>)> = &v.copies; let _: &Vec<checker::causality::Gone> = &v.gone; let _: &Option<checker::causality::PassedBy> = &v.passed_by; let _: &Option<checker::causality::Sealed> = &v.sealed; }
    fn _promised_in(a0: &checker::causality::Loss) { let _: usize = <checker::causality::Loss>::promised_in(a0); }
    fn _named_steps(a0: &checker::causality::Loss) { let _: Vec<usize> = <checker::causality::Loss>::named_steps(a0); }
    fn _implemented_traits() where checker::causality::Loss: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_lostmessage(v: &checker::causality::LostMessage) { let _: &usize = &v.sent; let _: &usize = &v.lost; let _: &models::slots::Slot = &v.queue; }
    fn _implemented_traits() where checker::causality::LostMessage: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_other(v: &checker::causality::Outcome) { if let Some(checker::causality::Outcome::Other { 0: f0, .. }) = Some(v) { let _: &checker::causality::Finding = f0; } }
    fn _is_failure(a0: &checker::causality::Outcome) { let _: bool = <checker::causality::Outcome>::is_failure(a0); }
    fn _text(a0: &checker::causality::Outcome, a1: &checker::causality::Explanation) { let _: String = <checker::causality::Outcome>::text(a0, a1); }
    fn _implemented_traits() where checker::causality::Outcome: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_paragraph(v: &checker::causality::Paragraph) { let _: &&'static str = &v.label; let _: &Option<usize> = &v.step; let _: &String = &v.words; }
    fn _implemented_traits() where checker::causality::Paragraph: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_passedby(v: &checker::causality::PassedBy) { let _: &usize = &v.step; let _: &Vec<models::ids::BrokerId> = &v.until_then; let _: &Vec<checker::causality::Stranded> = &v.stranded; }
    fn _implemented_traits() where checker::causality::PassedBy: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_patherror(v: &checker::causality::PathError) { let _: &String = &v.path; let _: &String = &v.part; let _: &Vec<String> = &v.expected; }
    fn _implemented_traits() where checker::causality::PathError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_rival<'c>(v: &checker::causality::Rival<'c>) { let _: &String = &v.name; let _: &&'c models::config::Config = &v.config; let _: &Vec<models::slots::Value> = &v.initial; }
    fn _settled<'c>(a0: impl std::convert::Into<String>, a1: &'c models::config::Config) { let _: checker::causality::Rival<'c> = <checker::causality::Rival<'c>>::settled(a0, a1); }
};
const _: () = {
    fn _fields_of_sealed(v: &checker::causality::Sealed) { let _: &usize = &v.step; let _: &models::ids::BrokerId = &v.leader; let _: &models::ids::LeaderEpoch = &v.epoch; let _: &models::terms::Choice = &v.choice; }
    fn _implemented_traits() where checker::causality::Sealed: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_stranded(v: &checker::causality::Stranded) { let _: &models::ids::BrokerId = &v.broker; let _: &bool = &v.down; }
    fn _implemented_traits() where checker::causality::Stranded: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_arrivesbefore(v: &checker::causality::TraceChange) { if let Some(checker::causality::TraceChange::ArrivesBefore { 0: f0, .. }) = Some(v) { let _: &usize = f0; } }
    fn _fields_of_delivered(v: &checker::causality::TraceChange) { if let Some(checker::causality::TraceChange::Delivered { 0: f0, .. }) = Some(v) { let _: &checker::causality::LostMessage = f0; } }
    fn _fields_of_without(v: &checker::causality::TraceChange) { if let Some(checker::causality::TraceChange::Without { 0: f0, .. }) = Some(v) { let _: &usize = f0; } }
    fn _fields_of_under(v: &checker::causality::TraceChange) { if let Some(checker::causality::TraceChange::Under { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _text(a0: &checker::causality::TraceChange, a1: &checker::narrate::Tale<'_>) { let _: String = <checker::causality::TraceChange>::text(a0, a1); }
    fn _implemented_traits() where checker::causality::TraceChange: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_unaware(v: &checker::causality::Unaware) { let _: &models::ids::BrokerId = &v.broker; let _: &models::ids::Offset = &v.high_watermark; let _: &Option<checker::causality::LostMessage> = &v.lost_answer; }
    fn _implemented_traits() where checker::causality::Unaware: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_unfolding(v: &checker::causality::Unfolding) { let _: &usize = &v.last; let _: &Vec<(usize, Vec<checker::causality::Cause>)> = &v.causes; let _: &Vec<usize> = &v.faults; }
    fn _implemented_traits() where checker::causality::Unfolding: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_ownhighwatermark(v: &checker::causality::Vanished) { if let Some(checker::causality::Vanished::OwnHighWatermark { to: f0, leader: f1, .. }) = Some(v) { let _: &models::ids::Offset = f0; let _: &Option<models::ids::BrokerId> = f1; } }
    fn _fields_of_divergence(v: &checker::causality::Vanished) { if let Some(checker::causality::Vanished::Divergence { to: f0, leader: f1, .. }) = Some(v) { let _: &models::ids::Offset = f0; let _: &models::ids::BrokerId = f1; } }
    fn _implemented_traits() where checker::causality::Vanished: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_why(v: &checker::causality::Why) { let _: &String = &v.path; let _: &String = &v.value; let _: &Option<String> = &v.before; let _: &Option<checker::causality::Branch> = &v.root; }
    fn _text(a0: &checker::causality::Why, a1: &checker::narrate::Tale<'_>) { let _: String = <checker::causality::Why>::text(a0, a1); }
    fn _implemented_traits() where checker::causality::Why: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _counterfactuals(a0: &checker::narrate::Tale<'_>, a1: &checker::causality::Explanation, a2: &[checker::causality::Rival<'_>], a3: &checker::causality::Judge) { let _: Vec<checker::causality::Counterfactual> = checker::causality::counterfactuals(a0, a1, a2, a3); } };
const _: () = { fn _explain(a0: &checker::narrate::Tale<'_>, a1: &checker::causality::Causality, a2: &checker::causality::Finding, a3: usize) { let _: checker::causality::Explanation = checker::causality::explain(a0, a1, a2, a3); } };
const _: () = { fn _first_failure(a0: &checker::narrate::Tale<'_>, a1: &checker::causality::Judge) { let _: Option<(usize, checker::causality::Finding)> = checker::causality::first_failure(a0, a1); } };
const _: () = { fn _loss_of(a0: &checker::narrate::Tale<'_>, a1: &checker::causality::Causality, a2: &str) { let _: Option<checker::causality::Loss> = checker::causality::loss_of(a0, a1, a2); } };
const _: () = { fn _paragraph(a0: &str, a1: Option<usize>, a2: &str) { let _: String = checker::causality::paragraph(a0, a1, a2); } };
const _: () = { fn _principal(a0: &[checker::causality::Cause]) { let _: Option<checker::causality::Cause> = checker::causality::principal(a0); } };
const _: () = { fn _table(a0: &checker::narrate::Tale<'_>, a1: &checker::causality::Explanation, a2: &[checker::causality::Counterfactual]) { let _: String = checker::causality::table(a0, a1, a2); } };
const _: () = { fn _under(a0: &checker::narrate::Tale<'_>, a1: &checker::causality::Explanation, a2: &checker::causality::Rival<'_>, a3: &checker::causality::Judge) { let _: checker::causality::Counterfactual = checker::causality::under(a0, a1, a2, a3); } };
const _: () = { fn _why(a0: &checker::narrate::Tale<'_>, a1: &checker::causality::Causality, a2: &str) { let _: Result<checker::causality::Why, checker::causality::PathError> = checker::causality::why(a0, a1, a2); } };
const _: () = {
    fn _fields_of_clientproperty(v: &checker::clients::ClientProperty) { let _: &&'static str = &v.name; let _: &fn(&checker::clients::Clients) -> Result<(), sim_core::Failure> = &v.check; }
    fn _implemented_traits() where checker::clients::ClientProperty: std::clone::Clone + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_clients(v: &checker::clients::Clients) { let _: &Vec<checker::clients::Group> = &v.groups; let _: &Vec<checker::clients::TransactionalRecord> = &v.records; let _: &Vec<(String, u32)> = &v.hanging; }
    fn _implemented_traits() where checker::clients::Clients: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_group(v: &checker::clients::Group) { let _: &String = &v.name; let _: &Vec<String> = &v.unowned; let _: &Vec<(String, [String; 2])> = &v.shared; let _: &Vec<checker::clients::GroupOffset> = &v.offsets; let _: &Vec<(String, u64)> = &v.skipped; }
    fn _implemented_traits() where checker::clients::Group: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_groupoffset(v: &checker::clients::GroupOffset) { let _: &String = &v.partition; let _: &Option<i64> = &v.acked; let _: &Option<i64> = &v.committed; let _: &i64 = &v.end; }
    fn _implemented_traits() where checker::clients::GroupOffset: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _replicated(a0: &mut checker::clients::Ledger, a1: &str, a2: &[models::coordinator::group::Entry]) { let _: () = <checker::clients::Ledger>::replicated(a0, a1, a2); }
    fn _noticed(a0: &mut checker::clients::Ledger, a1: &str, a2: &models::library::consumer::Notice) { let _: () = <checker::clients::Ledger>::noticed(a0, a1, a2); }
    fn _found(a0: &mut checker::clients::Ledger, a1: &str, a2: &models::coordinator::TopicPartition, a3: Option<i64>, a4: Option<i64>) { let _: () = <checker::clients::Ledger>::found(a0, a1, a2, a3, a4); }
    fn _resumed(a0: &mut checker::clients::Ledger, a1: &str, a2: &models::library::consumer::Consumer, a3: &models::coordinator::group::Membership) { let _: () = <checker::clients::Ledger>::resumed(a0, a1, a2, a3); }
    fn _wrote(a0: &mut checker::clients::Ledger, a1: u32, a2: models::ids::RecordId, a3: models::coordinator::TopicPartition, a4: &str) { let _: () = <checker::clients::Ledger>::wrote(a0, a1, a2, a3, a4); }
    fn _acknowledged(a0: &mut checker::clients::Ledger, a1: models::ids::RecordId, a2: models::ids::Offset) { let _: () = <checker::clients::Ledger>::acknowledged(a0, a1, a2); }
    fn _ended(a0: &mut checker::clients::Ledger, a1: u32, a2: models::coordinator::TxnResult) { let _: () = <checker::clients::Ledger>::ended(a0, a1, a2); }
    fn _forget_readings(a0: &mut checker::clients::Ledger, a1: &str) { let _: () = <checker::clients::Ledger>::forget_readings(a0, a1); }
    fn _forget_topic(a0: &mut checker::clients::Ledger, a1: &str) { let _: () = <checker::clients::Ledger>::forget_topic(a0, a1); }
    fn _repeated_reads(a0: &checker::clients::Ledger) { let _: Vec<(String, u64)> = <checker::clients::Ledger>::repeated_reads(a0); }
    fn _is_committed(a0: &checker::clients::Ledger, a1: models::ids::RecordId) { let _: bool = <checker::clients::Ledger>::is_committed(a0, a1); }
    fn _clients(a0: &checker::clients::Ledger, a1: &impl checker::clients::Observed) { let _: checker::clients::Clients = <checker::clients::Ledger>::clients(a0, a1); }
    fn _implemented_traits() where checker::clients::Ledger: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _groups<This: checker::clients::Observed>(a0: &This) { let _: Vec<(&str, Option<&models::coordinator::group::Group>)> = <This as checker::clients::Observed>::groups(a0); }
    fn _known_partitions<This: checker::clients::Observed>(a0: &This, a1: &str, a2: &str) { let _: u32 = <This as checker::clients::Observed>::known_partitions(a0, a1, a2); }
    fn _readable<This: checker::clients::Observed>(a0: &This, a1: &models::coordinator::TopicPartition) { let _: Option<checker::clients::Readable<'_>> = <This as checker::clients::Observed>::readable(a0, a1); }
    fn _may_end<This: checker::clients::Observed>(a0: &This, a1: i64, a2: &models::coordinator::TopicPartition) { let _: bool = <This as checker::clients::Observed>::may_end(a0, a1, a2); }
};
const _: () = { fn _fields_of_readable<'a>(v: &checker::clients::Readable<'a>) { let _: &&'a models::log::Log = &v.log; let _: &Vec<(models::ids::Offset, models::ids::RecordId)> = &v.records; let _: &Vec<models::log::Batch> = &v.transactions; } };
const _: () = { fn _implemented_traits() where checker::clients::TransactionResult: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_transactionalrecord(v: &checker::clients::TransactionalRecord) { let _: &String = &v.value; let _: &String = &v.partition; let _: &u32 = &v.transaction; let _: &Option<checker::clients::TransactionResult> = &v.result; let _: &usize = &v.visible; }
    fn _implemented_traits() where checker::clients::TransactionalRecord: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new<'c>(a0: &'c models::config::Config, a1: &[sim_core::Registered<models::Kafka>], a2: &[sim_core::StepProperty<models::Kafka>]) { let _: checker::cluster::Cluster<'c> = <checker::cluster::Cluster<'c>>::new(a0, a1, a2); }
    fn _values_per_slot<'c>(a0: &checker::cluster::Cluster<'c>) { let _: Vec<(models::slots::Slot, usize)> = <checker::cluster::Cluster<'c>>::values_per_slot(a0); }
};
const _: () = {
    fn _fields_of_decided(v: &checker::cluster::Decided) { let _: &sim_core::Action<models::Kafka> = &v.action; let _: &Vec<u32> = &v.choices; }
    fn _implemented_traits() where checker::cluster::Decided: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _answers_a_fetch(a0: &sim_core::Offer<models::Kafka>, a1: &sim_core::Offer<models::Kafka>) { let _: bool = checker::cluster::answers_a_fetch(a0, a1); } };
const _: () = { fn _at_rest(a0: &[checker::properties::Liveness]) { let _: checker::interned::AtRest<models::Kafka> = checker::cluster::at_rest(a0); } };
const _: () = { fn _check_in_order(a0: &checker::Search, a1: &checker::interned::Interned<'_, models::Kafka>, a2: &mut dyn std::ops::FnMut(checker::search::Progress) -> std::ops::ControlFlow<()>) { let _: checker::compact::CompactReport<sim_core::trace::Decision<models::Kafka>> = checker::cluster::check_in_order(a0, a1, a2); } };
const _: () = { fn _graph<'s, 'c>(a0: &'s checker::interned::Interned<'c, models::Kafka>, a1: usize, a2: &mut dyn std::ops::FnMut(usize) -> bool) { let _: Result<checker::interned::Graph<'s, 'c, models::Kafka>, checker::interned::TooLarge> = checker::cluster::graph(a0, a1, a2); } };
const _: () = { fn _in_a_circle(a0: &checker::interned::Graph<'_, '_, models::Kafka>, a1: &[checker::properties::Liveness]) { let _: Option<(&'static str, checker::interned::Lasso<models::Kafka>)> = checker::cluster::in_a_circle(a0, a1); } };
const _: () = { fn _interned<'c>(a0: &'c models::config::Config, a1: &[sim_core::Registered<models::Kafka>], a2: &[sim_core::StepProperty<models::Kafka>]) { let _: checker::interned::Interned<'c, models::Kafka> = checker::cluster::interned(a0, a1, a2); } };
const _: () = { fn _observe(a0: &checker::interned::Interned<'_, models::Kafka>, a1: u64) { let _: Option<checker::interned::Observed> = checker::cluster::observe(a0, a1); } };
const _: () = { fn _search(a0: &checker::compact::Compact, a1: &checker::interned::Interned<'_, models::Kafka>, a2: &mut dyn std::ops::FnMut(checker::search::Progress) -> std::ops::ControlFlow<()>) { let _: Result<checker::compact::CompactReport<sim_core::trace::Decision<models::Kafka>>, checker::compact::Trouble> = checker::cluster::search(a0, a1, a2); } };
const _: () = { fn _search_in_order<'s, 'c>(a0: &checker::Search, a1: &checker::interned::InternedSystem<'s, 'c, models::Kafka>, a2: &mut dyn std::ops::FnMut(checker::search::Progress) -> std::ops::ControlFlow<()>) { let _: checker::Report<checker::interned::InternedSystem<'s, 'c, models::Kafka>> = checker::cluster::search_in_order(a0, a1, a2); } };
const _: () = {
    fn _fields_of_change(v: &checker::compact::Change) { let _: &u16 = &v.at; let _: &u32 = &v.word; }
    fn _implemented_traits() where checker::compact::Change: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_checkpointing(v: &checker::compact::Checkpointing) { let _: &std::path::PathBuf = &v.path; let _: &std::time::Duration = &v.every; let _: &String = &v.world; let _: &bool = &v.resume; }
    fn _remove(a0: &checker::compact::Checkpointing) { let _: () = <checker::compact::Checkpointing>::remove(a0); }
    fn _is_of_another_build(a0: &checker::compact::Checkpointing) { let _: std::io::Result<bool> = <checker::compact::Checkpointing>::is_of_another_build(a0); }
    fn _implemented_traits() where checker::compact::Checkpointing: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_compact(v: &checker::compact::Compact) { let _: &usize = &v.threads; let _: &Option<u64> = &v.max_states; let _: &Option<usize> = &v.max_depth; let _: &Option<u64> = &v.max_memory; let _: &checker::search::OnViolation = &v.on_violation; let _: &bool = &v.exact; let _: &Option<checker::compact::Checkpointing> = &v.checkpoint; let _: &Option<checker::compact::Processes> = &v.processes; }
    fn _run<S: checker::compact::Space>(a0: &checker::compact::Compact, a1: &S, a2: &mut dyn std::ops::FnMut(checker::search::Progress) -> std::ops::ControlFlow<()>) { let _: Result<checker::compact::CompactReport<S::Action>, checker::compact::Trouble> = <checker::compact::Compact>::run::<S>(a0, a1, a2); }
    fn _implemented_traits() where checker::compact::Compact: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_compactreport<A>(v: &checker::compact::CompactReport<A>) { let _: &checker::compact::CompactVerdict<A> = &v.verdict; let _: &u64 = &v.states; let _: &u64 = &v.transitions; let _: &Vec<u64> = &v.levels; let _: &Option<usize> = &v.complete_to; let _: &u64 = &v.frontier; let _: &u64 = &v.digest; let _: &Vec<checker::compact::Counted> = &v.properties; let _: &Vec<(&'static str, Option<usize>)> = &v.witnesses; let _: &Vec<(&'static str, u64)> = &v.kinds; let _: &bool = &v.exact; let _: &u64 = &v.memory; let _: &Option<String> = &v.unsaved; }
    fn _of<A, S: checker::System>(a0: checker::Report<S>, a1: impl std::ops::Fn(&checker::search::Trace<S>) -> Vec<A>) { let _: checker::compact::CompactReport<A> = <checker::compact::CompactReport<A>>::of::<S>(a0, a1); }
    fn _depth<A>(a0: &checker::compact::CompactReport<A>) { let _: usize = <checker::compact::CompactReport<A>>::depth(a0); }
    fn _expected_omissions_ppt<A>(a0: &checker::compact::CompactReport<A>) { let _: u64 = <checker::compact::CompactReport<A>>::expected_omissions_ppt(a0); }
    fn _unreached<A>(a0: &checker::compact::CompactReport<A>) { let _: _ = <checker::compact::CompactReport<A>>::unreached(a0); }
};
const _: () = {
    fn _fields_of_violated<A>(v: &checker::compact::CompactVerdict<A>) { if let Some(checker::compact::CompactVerdict::Violated { property: f0, trace: f1, .. }) = Some(v) { let _: &&'static str = f0; let _: &Vec<A> = f1; } }
    fn _fields_of_inconclusive<A>(v: &checker::compact::CompactVerdict<A>) { if let Some(checker::compact::CompactVerdict::Inconclusive { 0: f0, .. }) = Some(v) { let _: &checker::compact::Stopped = f0; } }
};
const _: () = {
    fn _fields_of_counted(v: &checker::compact::Counted) { let _: &&'static str = &v.name; let _: &u64 = &v.violating_states; let _: &u64 = &v.violating_steps; }
    fn _implemented_traits() where checker::compact::Counted: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_marks(v: &checker::compact::Marks) { let _: &u32 = &v.violated; let _: &u32 = &v.reached; }
    fn _implemented_traits() where checker::compact::Marks: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_processes(v: &checker::compact::Processes) { let _: &Vec<String> = &v.addresses; let _: &usize = &v.own; let _: &String = &v.search; let _: &String = &v.password; let _: &std::time::Duration = &v.patience; let _: &std::time::Duration = &v.silence_max; let _: &u64 = &v.shared_min; }
    fn _implemented_traits() where checker::compact::Processes: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _type_action<This: checker::compact::Space>(_: &<This as checker::compact::Space>::Action) {  }
    fn _search<This: checker::compact::Space>(a0: &This, a1: &checker::compact::Compact, a2: &mut dyn std::ops::FnMut(checker::search::Progress) -> std::ops::ControlFlow<()>) { let _: Result<checker::compact::CompactReport<This::Action>, checker::compact::Trouble> = <This as checker::compact::Space>::search(a0, a1, a2); }
};
const _: () = { fn _implemented_traits() where checker::compact::Stopped: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_io(v: &checker::compact::Trouble) { if let Some(checker::compact::Trouble::Io { 0: f0, 1: f1, .. }) = Some(v) { let _: &std::path::PathBuf = f0; let _: &std::io::Error = f1; } }
    fn _fields_of_damaged(v: &checker::compact::Trouble) { if let Some(checker::compact::Trouble::Damaged { 0: f0, 1: f1, .. }) = Some(v) { let _: &std::path::PathBuf = f0; let _: &String = f1; } }
    fn _fields_of_othersubject(v: &checker::compact::Trouble) { if let Some(checker::compact::Trouble::OtherSubject { 0: f0, .. }) = Some(v) { let _: &std::path::PathBuf = f0; } }
    fn _fields_of_process(v: &checker::compact::Trouble) { if let Some(checker::compact::Trouble::Process { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _implemented_traits() where checker::compact::Trouble: std::convert::From<std::io::Error> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _search<M: checker::interned::Shareable>(a0: &checker::compact::Compact, a1: &checker::interned::Interned<'_, M>, a2: &mut dyn std::ops::FnMut(checker::search::Progress) -> std::ops::ControlFlow<()>) { let _: Result<checker::compact::CompactReport<sim_core::trace::Decision<M>>, checker::compact::Trouble> = checker::compact::search::<M>(a0, a1, a2); } };
const _: () = {
    fn _fields_of_found(v: &checker::explore::Found) { let _: &checker::watch::Violation = &v.violation; let _: &Vec<sim_core::trace::Decision<models::Kafka>> = &v.decisions; }
    fn _implemented_traits() where checker::explore::Found: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_fromstate<'s>(v: &checker::explore::FromState<'s>) { let _: &&'s checker::explore::Plan<'s> = &v.0; let _: &&'s [models::slots::Value] = &v.1; } };
const _: () = { fn _implemented_traits() where checker::explore::OnViolation: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_part(v: &checker::explore::Part) { let _: &Vec<checker::explore::Run> = &v.runs; let _: &Option<(u64, checker::explore::Found)> = &v.first; let _: &bool = &v.interrupted; }
    fn _joined(a0: &checker::explore::Plan<'_>, a1: Vec<checker::explore::Run>) { let _: checker::explore::Part = <checker::explore::Part>::joined(a0, a1); }
    fn _joined_from(a0: &checker::explore::Plan<'_>, a1: &dyn checker::explore::Source, a2: Vec<checker::explore::Run>) { let _: checker::explore::Part = <checker::explore::Part>::joined_from(a0, a1, a2); }
    fn _implemented_traits() where checker::explore::Part: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_plan<'p>(v: &checker::explore::Plan<'p>) { let _: &&'p models::config::Config = &v.config; let _: &&'p [sim_core::Registered<models::Kafka>] = &v.properties; let _: &&'p [sim_core::StepProperty<models::Kafka>] = &v.step_properties; let _: &&'p [checker::properties::Liveness] = &v.liveness; let _: &checker::explore::SamplerKind = &v.sampler; let _: &u64 = &v.first_seed; let _: &u64 = &v.runs; let _: &usize = &v.steps_max; let _: &usize = &v.jobs; let _: &checker::explore::OnViolation = &v.on_violation; let _: &(u64, u64) = &v.shard; }
    fn _new<'p>(a0: &'p models::config::Config) { let _: checker::explore::Plan<'p> = <checker::explore::Plan<'p>>::new(a0); }
};
const _: () = {
    fn _fields_of_run(v: &checker::explore::Run) { let _: &u64 = &v.at; let _: &u64 = &v.events; let _: &bool = &v.is_violated; let _: &u64 = &v.lost; let _: &u64 = &v.repeated; let _: &bool = &v.is_restless; let _: &checker::witness::Reached = &v.reached; let _: &u32 = &v.fired; let _: &u128 = &v.reads; let _: &Option<std::collections::BTreeSet<u64>> = &v.states; }
    fn _implemented_traits() where checker::explore::Run: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_runoutcome(v: &checker::explore::RunOutcome) { let _: &u64 = &v.seed; let _: &u64 = &v.events; let _: &Option<checker::explore::Found> = &v.found; let _: &u64 = &v.lost; let _: &u64 = &v.repeated; let _: &bool = &v.is_restless; let _: &checker::witness::Reached = &v.reached; let _: &u32 = &v.fired; let _: &Option<std::collections::BTreeSet<u64>> = &v.states; let _: &u128 = &v.reads; }
    fn _implemented_traits() where checker::explore::RunOutcome: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new<'c>(a0: &'c models::config::Config, a1: &checker::explore::Plan<'_>) { let _: checker::explore::Runner<'c> = <checker::explore::Runner<'c>>::new(a0, a1); }
    fn _starting<'c>(a0: &'c models::config::Config, a1: &checker::explore::Plan<'_>, a2: &[models::slots::Value]) { let _: checker::explore::Runner<'c> = <checker::explore::Runner<'c>>::starting(a0, a1, a2); }
    fn _decisions<'c>(a0: &mut checker::explore::Runner<'c>, a1: u64) { let _: Vec<sim_core::trace::Decision<models::Kafka>> = <checker::explore::Runner<'c>>::decisions(a0, a1); }
    fn _run<'c>(a0: &mut checker::explore::Runner<'c>, a1: u64, a2: u64) { let _: checker::explore::RunOutcome = <checker::explore::Runner<'c>>::run(a0, a1, a2); }
};
const _: () = { fn _constant_samplers() { let _: &&[(&str, checker::explore::SamplerKind, &str)] = &checker::explore::SAMPLERS; } };
const _: () = { fn _implemented_traits() where checker::explore::SamplerKind: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_series(v: &checker::explore::Series) { let _: &u64 = &v.events; let _: &u64 = &v.runs; let _: &Option<(u64, checker::explore::Found)> = &v.found; }
    fn _implemented_traits() where checker::explore::Series: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _runner<'r, This: checker::explore::Source>(a0: &'r This, a1: &'r models::config::Config) { let _: checker::explore::SeedRunner<'r> = <This as checker::explore::Source>::runner(a0, a1); } };
const _: () = {
    fn _fields_of_thoroughness(v: &checker::explore::Thoroughness) { let _: &Vec<(models::faults::Fault, bool)> = &v.faults; let _: &(usize, usize) = &v.switches; let _: &u128 = &v.reads; let _: &checker::witness::Reached = &v.reached; let _: &u64 = &v.states; let _: &u64 = &v.new_states; }
    fn _unreached(a0: &checker::explore::Thoroughness) { let _: _ = <checker::explore::Thoroughness>::unreached(a0); }
    fn _implemented_traits() where checker::explore::Thoroughness: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_tried(v: &checker::explore::Tried) { let _: &Option<(u64, checker::explore::Found)> = &v.first; let _: &u64 = &v.failing; let _: &Vec<u64> = &v.events_to; let _: &u64 = &v.runs; let _: &u64 = &v.events; let _: &Option<(u64, u64)> = &v.losing; let _: &checker::explore::Thoroughness = &v.thoroughness; let _: &bool = &v.interrupted; }
    fn _of(a0: &checker::explore::Plan<'_>, a1: &checker::explore::Part) { let _: checker::explore::Tried = <checker::explore::Tried>::of(a0, a1); }
    fn _implemented_traits() where checker::explore::Tried: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _explore(a0: &checker::explore::Plan<'_>, a1: &mut checker::explore::Watching<'_>) { let _: checker::explore::Tried = checker::explore::explore(a0, a1); } };
const _: () = { fn _explore_from(a0: &checker::explore::Plan<'_>, a1: &[models::slots::Value], a2: &mut checker::explore::Watching<'_>) { let _: checker::explore::Tried = checker::explore::explore_from(a0, a1, a2); } };
const _: () = { fn _explore_part(a0: &checker::explore::Plan<'_>, a1: &[models::slots::Value], a2: &mut checker::explore::Watching<'_>) { let _: checker::explore::Part = checker::explore::explore_part(a0, a1, a2); } };
const _: () = { fn _explore_source(a0: &checker::explore::Plan<'_>, a1: &dyn checker::explore::Source, a2: &mut checker::explore::Watching<'_>) { let _: checker::explore::Part = checker::explore::explore_source(a0, a1, a2); } };
const _: () = { fn _median(a0: &[checker::explore::Series]) { let _: Option<u64> = checker::explore::median(a0); } };
const _: () = { fn _seed_under_way() { let _: Option<u64> = checker::explore::seed_under_way(); } };
const _: () = { fn _series(a0: &checker::explore::Plan<'_>, a1: u64, a2: u64, a3: &mut checker::explore::Watching<'_>) { let _: Vec<checker::explore::Series> = checker::explore::series(a0, a1, a2, a3); } };
const _: () = {
    fn _fields_of_anomaly(v: &checker::history::Anomaly) { let _: &checker::history::Kind = &v.kind; let _: &String = &v.partition; let _: &usize = &v.step; let _: &String = &v.what; let _: &Option<&'static str> = &v.allowed; }
    fn _implemented_traits() where checker::history::Anomaly: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_clientevent(v: &checker::history::ClientEvent) { let _: &usize = &v.step; let _: &String = &v.client; let _: &String = &v.partition; let _: &checker::history::What = &v.what; }
    fn _implemented_traits() where checker::history::ClientEvent: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _constant_all() { let _: &[checker::history::Kind; 6] = &<checker::history::Kind>::ALL; }
    fn _name(a0: checker::history::Kind) { let _: &'static str = <checker::history::Kind>::name(a0); }
    fn _implemented_traits() where checker::history::Kind: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_sent(v: &checker::history::What) { if let Some(checker::history::What::Sent { records: f0, acks: f1, .. }) = Some(v) { let _: &Vec<models::ids::RecordId> = f0; let _: &models::message::Acks = f1; } }
    fn _fields_of_ok(v: &checker::history::What) { if let Some(checker::history::What::Ok { records: f0, base: f1, .. }) = Some(v) { let _: &Vec<models::ids::RecordId> = f0; let _: &models::ids::Offset = f1; } }
    fn _fields_of_failed(v: &checker::history::What) { if let Some(checker::history::What::Failed { first: f0, code: f1, .. }) = Some(v) { let _: &models::ids::RecordId = f0; let _: &models::message::Code = f1; } }
    fn _fields_of_unknown(v: &checker::history::What) { if let Some(checker::history::What::Unknown { first: f0, .. }) = Some(v) { let _: &models::ids::RecordId = f0; } }
    fn _fields_of_polled(v: &checker::history::What) { if let Some(checker::history::What::Polled { from: f0, records: f1, .. }) = Some(v) { let _: &models::ids::Offset = f0; let _: &Vec<(models::ids::Offset, models::ids::RecordId)> = f1; } }
    fn _fields_of_purged(v: &checker::history::What) { if let Some(checker::history::What::Purged { below: f0, .. }) = Some(v) { let _: &models::ids::Offset = f0; } }
    fn _implemented_traits() where checker::history::What: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _history_of(a0: &checker::narrate::Tale<'_>) { let _: Vec<checker::history::ClientEvent> = checker::history::history_of(a0); } };
const _: () = { fn _judge(a0: &[checker::history::ClientEvent]) { let _: Vec<checker::history::Anomaly> = checker::history::judge(a0); } };
const _: () = {
    fn _is_source<This: checker::interned::AtOnce<M>, M: sim_core::Model>(a0: &This, a1: M::Slot) { let _: bool = <This as checker::interned::AtOnce<M>>::is_source(a0, a1); }
    fn _reads<This: checker::interned::AtOnce<M>, M: sim_core::Model>(a0: &This, a1: &sim_core::Offer<M>) { let _: Option<Vec<M::Slot>> = <This as checker::interned::AtOnce<M>>::reads(a0, a1); }
    fn _can_read<This: checker::interned::AtOnce<M>, M: sim_core::Model>(a0: &This, a1: M::Slot, a2: M::Slot) { let _: bool = <This as checker::interned::AtOnce<M>>::can_read(a0, a1, a2); }
    fn _holds<This: checker::interned::AtOnce<M>, M: sim_core::Model>(a0: &This, a1: &sim_core::Offer<M>, a2: &[&M::Value]) { let _: bool = <This as checker::interned::AtOnce<M>>::holds(a0, a1, a2); }
};
const _: () = { fn _fields_of_atrest<M: sim_core::Model>(v: &checker::interned::AtRest<M>) { let _: &fn(&sim_core::Offer<M>) -> bool = &v.goes_on; let _: &Vec<(&'static str, checker::interned::Resting<M>)> = &v.properties; } };
const _: () = {
    fn _is_concerned<This: checker::interned::DeadParts<M>, M: sim_core::Model>(a0: &This, a1: M::Slot) { let _: bool = <This as checker::interned::DeadParts<M>>::is_concerned(a0, a1); }
    fn _is_affected<This: checker::interned::DeadParts<M>, M: sim_core::Model>(a0: &This, a1: M::Slot, a2: M::Fault) { let _: bool = <This as checker::interned::DeadParts<M>>::is_affected(a0, a1, a2); }
    fn _reset<This: checker::interned::DeadParts<M>, M: sim_core::Model>(a0: &This, a1: &M::Value, a2: &mut M::Value) { let _: () = <This as checker::interned::DeadParts<M>>::reset(a0, a1, a2); }
};
const _: () = {
    fn _may_go_first<This: checker::interned::GoFirst<M>, M: sim_core::Model>(a0: &This, a1: &sim_core::Offer<M>) { let _: bool = <This as checker::interned::GoFirst<M>>::may_go_first(a0, a1); }
    fn _is_judged<This: checker::interned::GoFirst<M>, M: sim_core::Model>(a0: &This, a1: &M::Fact) { let _: bool = <This as checker::interned::GoFirst<M>>::is_judged(a0, a1); }
    fn _goes_first<This: checker::interned::GoFirst<M>, M: sim_core::Model>(a0: &This, a1: &checker::interned::first::Unobserved<'_, M>) { let _: bool = <This as checker::interned::GoFirst<M>>::goes_first(a0, a1); }
};
const _: () = {
    fn _capacity<'s, 'c, M: checker::interned::Shareable>(a0: &checker::interned::Interned<'c, M>, a1: u64, _: &checker::interned::Graph<'s, 'c, M>) { let _: usize = <checker::interned::Graph<'s, 'c, M>>::capacity(a0, a1); }
    fn _explore<'s, 'c, M: checker::interned::Shareable>(a0: &'s checker::interned::Interned<'c, M>, a1: usize, a2: &mut dyn std::ops::FnMut(usize) -> bool, _: &checker::interned::Graph<'s, 'c, M>) { let _: Result<checker::interned::Graph<'s, 'c, M>, checker::interned::TooLarge> = <checker::interned::Graph<'s, 'c, M>>::explore(a0, a1, a2); }
    fn _states<'s, 'c, M: checker::interned::Shareable>(a0: &checker::interned::Graph<'s, 'c, M>) { let _: usize = <checker::interned::Graph<'s, 'c, M>>::states(a0); }
    fn _steps<'s, 'c, M: checker::interned::Shareable>(a0: &checker::interned::Graph<'s, 'c, M>) { let _: usize = <checker::interned::Graph<'s, 'c, M>>::steps(a0); }
    fn _lasso<'s, 'c, M: checker::interned::Shareable>(a0: &checker::interned::Graph<'s, 'c, M>, a1: &dyn std::ops::Fn(&sim_core::World<'_, M>) -> bool) { let _: Option<checker::interned::Lasso<M>> = <checker::interned::Graph<'s, 'c, M>>::lasso(a0, a1); }
    fn _depth<'s, 'c, M: checker::interned::Shareable>(a0: &checker::interned::Graph<'s, 'c, M>, a1: usize) { let _: usize = <checker::interned::Graph<'s, 'c, M>>::depth(a0, a1); }
    fn _violates<'s, 'c, M: checker::interned::Shareable>(a0: &checker::interned::Graph<'s, 'c, M>, a1: usize) { let _: Vec<&'static str> = <checker::interned::Graph<'s, 'c, M>>::violates(a0, a1); }
    fn _steps_of<'s, 'c, M: checker::interned::Shareable>(a0: &checker::interned::Graph<'s, 'c, M>, a1: usize) { let _: _ = <checker::interned::Graph<'s, 'c, M>>::steps_of(a0, a1); }
};
const _: () = { fn _implemented_traits() where checker::interned::Ids: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::hash::Hash + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _check_dead_parts<M: checker::interned::Shareable>(a0: &checker::interned::Interned<'_, M>, a1: usize) { let _: Option<checker::interned::dead::Resets> = <checker::interned::Interned<'_, M>>::check_dead_parts(a0, a1); }
    fn _observe<M: checker::interned::Shareable>(a0: &checker::interned::Interned<'_, M>, a1: u64, a2: fn(&M::Fact) -> bool) { let _: Option<checker::interned::Observed> = <checker::interned::Interned<'_, M>>::observe(a0, a1, a2); }
    fn _new<'c, M: checker::interned::Shareable>(a0: sim_core::World<'c, M>, a1: &[sim_core::Registered<M>], a2: &[sim_core::StepProperty<M>], a3: Vec<&'static str>, a4: checker::interned::Witnessing<M>) { let _: checker::interned::Interned<'c, M> = <checker::interned::Interned<'c, M>>::new(a0, a1, a2, a3, a4); }
    fn _with_round_trips<'c, M: checker::interned::Shareable>(a0: checker::interned::Interned<'c, M>, a1: checker::interned::Answers<M>) { let _: checker::interned::Interned<'c, M> = <checker::interned::Interned<'c, M>>::with_round_trips(a0, a1); }
    fn _with_steps_at_once<'c, M: checker::interned::Shareable>(a0: checker::interned::Interned<'c, M>, a1: Box<dyn checker::interned::AtOnce<M> + 'c>) { let _: checker::interned::Interned<'c, M> = <checker::interned::Interned<'c, M>>::with_steps_at_once(a0, a1); }
    fn _with_first_steps<'c, M: checker::interned::Shareable>(a0: checker::interned::Interned<'c, M>, a1: Box<dyn checker::interned::GoFirst<M> + 'c>) { let _: checker::interned::Interned<'c, M> = <checker::interned::Interned<'c, M>>::with_first_steps(a0, a1); }
    fn _without_dead_parts<'c, M: checker::interned::Shareable>(a0: checker::interned::Interned<'c, M>, a1: Box<dyn checker::interned::DeadParts<M> + 'c>) { let _: checker::interned::Interned<'c, M> = <checker::interned::Interned<'c, M>>::without_dead_parts(a0, a1); }
    fn _without_first_steps<'c, M: checker::interned::Shareable>(a0: checker::interned::Interned<'c, M>) { let _: checker::interned::Interned<'c, M> = <checker::interned::Interned<'c, M>>::without_first_steps(a0); }
    fn _without_steps_at_once<'c, M: checker::interned::Shareable>(a0: checker::interned::Interned<'c, M>) { let _: checker::interned::Interned<'c, M> = <checker::interned::Interned<'c, M>>::without_steps_at_once(a0); }
    fn _plain_worker<'c, M: checker::interned::Shareable>(a0: &checker::interned::Interned<'c, M>) { let _: checker::interned::Worker<M> = <checker::interned::Interned<'c, M>>::plain_worker(a0); }
    fn _with_mirror<'c, M: checker::interned::Shareable>(a0: checker::interned::Interned<'c, M>, a1: checker::interned::Mirror<M>) { let _: checker::interned::Interned<'c, M> = <checker::interned::Interned<'c, M>>::with_mirror(a0, a1); }
    fn _resting<'c, M: checker::interned::Shareable>(a0: checker::interned::Interned<'c, M>, a1: checker::interned::AtRest<M>) { let _: checker::interned::Interned<'c, M> = <checker::interned::Interned<'c, M>>::resting(a0, a1); }
    fn _values_per_slot<'c, M: checker::interned::Shareable>(a0: &checker::interned::Interned<'c, M>) { let _: Vec<(M::Slot, usize)> = <checker::interned::Interned<'c, M>>::values_per_slot(a0); }
    fn _runs<'c, M: checker::interned::Shareable>(a0: &checker::interned::Interned<'c, M>) { let _: (u64, u64, u64) = <checker::interned::Interned<'c, M>>::runs(a0); }
    fn _worker<M: checker::interned::Shareable>(a0: &checker::interned::Interned<'_, M>) { let _: checker::interned::Worker<M> = <checker::interned::Interned<'_, M>>::worker(a0); }
    fn _width<M: checker::interned::Shareable>(a0: &checker::interned::Interned<'_, M>) { let _: usize = <checker::interned::Interned<'_, M>>::width(a0); }
    fn _initial<M: checker::interned::Shareable>(a0: &checker::interned::Interned<'_, M>) { let _: (Vec<u32>, u64) = <checker::interned::Interned<'_, M>>::initial(a0); }
    fn _successors<M: checker::interned::Shareable>(a0: &checker::interned::Interned<'_, M>, a1: &mut checker::interned::Worker<M>, a2: &[u32], a3: u64, a4: &mut checker::interned::Successors) { let _: () = <checker::interned::Interned<'_, M>>::successors(a0, a1, a2, a3, a4); }
    fn _decisions<M: checker::interned::Shareable>(a0: &checker::interned::Interned<'_, M>, a1: &[u16]) { let _: Vec<sim_core::trace::Decision<M>> = <checker::interned::Interned<'_, M>>::decisions(a0, a1); }
};
const _: () = {
    fn _new<'s, 'c, M: checker::interned::Shareable>(a0: &'s checker::interned::Interned<'c, M>, _: &checker::interned::InternedSystem<'s, 'c, M>) { let _: checker::interned::InternedSystem<'s, 'c, M> = <checker::interned::InternedSystem<'s, 'c, M>>::new(a0); }
    fn _decisions<'s, 'c, M: checker::interned::Shareable>(a0: &checker::interned::InternedSystem<'s, 'c, M>, a1: &checker::search::Trace<checker::interned::InternedSystem<'s, 'c, M>>) { let _: Vec<sim_core::trace::Decision<M>> = <checker::interned::InternedSystem<'s, 'c, M>>::decisions(a0, a1); }
};
const _: () = { fn _fields_of_lasso<M: checker::interned::Shareable>(v: &checker::interned::Lasso<M>) { let _: &Vec<sim_core::trace::Decision<M>> = &v.stem; let _: &Vec<sim_core::trace::Decision<M>> = &v.cycle; let _: &usize = &v.entry; } };
const _: () = { fn _fields_of_mirror<M: sim_core::Model>(v: &checker::interned::Mirror<M>) { let _: &Box<dyn std::ops::Fn(M::Slot) -> M::Slot + std::marker::Sync> = &v.slot; let _: &checker::interned::Renamed<M> = &v.plain; let _: &checker::interned::Renamed<M> = &v.value; } };
const _: () = {
    fn _fields_of_missed(v: &checker::interned::Missed) { let _: &usize = &v.views; let _: &usize = &v.facts; let _: &usize = &v.quiescent; let _: &usize = &v.witnesses; }
    fn _implemented_traits() where checker::interned::Missed: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_numbered<M: sim_core::Model>(v: &checker::interned::Numbered<M>) { let _: &sim_core::Action<M> = &v.action; } };
const _: () = {
    fn _fields_of_observed(v: &checker::interned::Observed) { let _: &u64 = &v.states; let _: &std::collections::BTreeSet<&'static str> = &v.violated; }
    fn _missed_by(a0: &checker::interned::Observed, a1: &checker::interned::Observed) { let _: checker::interned::Missed = <checker::interned::Observed>::missed_by(a0, a1); }
    fn _implemented_traits() where checker::interned::Observed: std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _len(a0: &checker::interned::Successors) { let _: usize = <checker::interned::Successors>::len(a0); }
    fn _is_empty(a0: &checker::interned::Successors) { let _: bool = <checker::interned::Successors>::is_empty(a0); }
    fn _get(a0: &checker::interned::Successors, a1: usize) { let _: (u64, &[checker::compact::Change]) = <checker::interned::Successors>::get(a0, a1); }
    fn _marks(a0: &checker::interned::Successors, a1: usize) { let _: checker::compact::Marks = <checker::interned::Successors>::marks(a0, a1); }
    fn _violated(a0: &checker::interned::Successors) { let _: u32 = <checker::interned::Successors>::violated(a0); }
    fn _clear(a0: &mut checker::interned::Successors) { let _: () = <checker::interned::Successors>::clear(a0); }
    fn _implemented_traits() where checker::interned::Successors: std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_told<M: checker::interned::Shareable>(v: &checker::interned::Told<M>) { let _: &usize = &v.to; let _: &Vec<sim_core::trace::Decision<M>> = &v.decisions; let _: &Vec<&'static str> = &v.violates; } };
const _: () = { fn _implemented_traits() where checker::interned::TooLarge: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_reads_max() { let _: &usize = &checker::interned::at_once::READS_MAX; } };
const _: () = {
    fn _fields_of_resets(v: &checker::interned::dead::Resets) { let _: &usize = &v.states; let _: &usize = &v.reset; let _: &usize = &v.differing; }
    fn _implemented_traits() where checker::interned::dead::Resets: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_unobserved<'v, M: sim_core::Model>(v: &checker::interned::first::Unobserved<'v, M>) { let _: &&'v sim_core::Offer<M> = &v.offer; let _: &Vec<(M::Slot, &'v M::Value)> = &v.touched; let _: &Vec<(M::Slot, &'v M::Value)> = &v.changed; }
    fn _read<'v, M: sim_core::Model>(a0: &checker::interned::first::Unobserved<'v, M>, a1: M::Slot) { let _: &'v M::Value = <checker::interned::first::Unobserved<'v, M>>::read(a0, a1); }
};
const _: () = {
    fn _of(a0: &models::World<'_>) { let _: checker::losses::Acknowledged = <checker::losses::Acknowledged>::of(a0); }
    fn _records(a0: &checker::losses::Acknowledged, a1: models::ids::Partition) { let _: _ = <checker::losses::Acknowledged>::records(a0, a1); }
    fn _note(a0: &mut checker::losses::Acknowledged, a1: &models::World<'_>, a2: &sim_core::Scratch<models::Kafka>, a3: &sim_core::Action<models::Kafka>) { let _: () = <checker::losses::Acknowledged>::note(a0, a1, a2, a3); }
    fn _missing(a0: &checker::losses::Acknowledged, a1: &models::World<'_>) { let _: Vec<checker::losses::Missing> = <checker::losses::Acknowledged>::missing(a0, a1); }
    fn _implemented_traits() where checker::losses::Acknowledged: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where checker::losses::DiskLoss: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_gone(v: &checker::losses::Fate) { if let Some(checker::losses::Fate::Gone { reason: f0, promised: f1, .. }) = Some(v) { let _: &checker::losses::Reason = f0; let _: &bool = f1; } }
    fn _fields_of_unreadable(v: &checker::losses::Fate) { if let Some(checker::losses::Fate::Unreadable { 0: f0, .. }) = Some(v) { let _: &models::ids::Brokers = f0; } }
    fn _implemented_traits() where checker::losses::Fate: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_missing(v: &checker::losses::Missing) { let _: &models::ids::Partition = &v.partition; let _: &models::ids::Offset = &v.offset; let _: &models::ids::RecordId = &v.record; let _: &checker::losses::Fate = &v.fate; }
    fn _implemented_traits() where checker::losses::Missing: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_unclean(v: &checker::losses::Reason) { if let Some(checker::losses::Reason::Unclean { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_disks(v: &checker::losses::Reason) { if let Some(checker::losses::Reason::Disks { brokers: f0, how: f1, was_alone: f2, .. }) = Some(v) { let _: &models::ids::Brokers = f0; let _: &checker::losses::DiskLoss = f1; let _: &bool = f2; } }
    fn _implemented_traits() where checker::losses::Reason: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where checker::narrate::Diff: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_entry(v: &checker::narrate::Entry) { let _: &usize = &v.number; let _: &String = &v.sentence; let _: &Option<String> = &v.decision; let _: &Vec<checker::narrate::Line> = &v.changes; let _: &Vec<String> = &v.messages; let _: &Vec<checker::narrate::Note> = &v.notes; }
    fn _render(a0: &checker::narrate::Entry, a1: &checker::narrate::Tale<'_>, a2: checker::narrate::Layout) { let _: String = <checker::narrate::Entry>::render(a0, a1, a2); }
    fn _implemented_traits() where checker::narrate::Entry: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where checker::narrate::Glyphs: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_layout(v: &checker::narrate::Layout) { let _: &checker::narrate::Diff = &v.diff; let _: &checker::narrate::Messages = &v.messages; let _: &checker::narrate::Glyphs = &v.glyphs; }
    fn _implemented_traits() where checker::narrate::Layout: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_line(v: &checker::narrate::Line) { let _: &checker::narrate::Subject = &v.subject; let _: &String = &v.what; let _: &String = &v.detail; }
    fn _subject_name(a0: &checker::narrate::Line, a1: &models::config::Config) { let _: String = <checker::narrate::Line>::subject_name(a0, a1); }
    fn _implemented_traits() where checker::narrate::Line: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_logsview(v: &checker::narrate::LogsView) { let _: &Vec<checker::narrate::PartitionLogs> = &v.0; }
    fn _of(a0: &models::World<'_>) { let _: checker::narrate::LogsView = <checker::narrate::LogsView>::of(a0); }
    fn _implemented_traits() where checker::narrate::LogsView: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where checker::narrate::Mark: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where checker::narrate::Messages: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_note(v: &checker::narrate::Note) { let _: &Option<checker::narrate::Subject> = &v.at; let _: &String = &v.text; }
    fn _implemented_traits() where checker::narrate::Note: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_partitionlogs(v: &checker::narrate::PartitionLogs) { let _: &String = &v.name; let _: &models::ids::LeaderEpoch = &v.epoch; let _: &Option<models::ids::BrokerId> = &v.leader; let _: &models::ids::Brokers = &v.isr; let _: &models::ids::Brokers = &v.elr; let _: &u8 = &v.min_isr; let _: &Vec<checker::narrate::ReplicaLog> = &v.replicas; }
    fn _without_batches(a0: &models::World<'_>, a1: models::ids::Partition) { let _: Option<checker::narrate::PartitionLogs> = <checker::narrate::PartitionLogs>::without_batches(a0, a1); }
    fn _implemented_traits() where checker::narrate::PartitionLogs: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_replicalog(v: &checker::narrate::ReplicaLog) { let _: &models::ids::BrokerId = &v.broker; let _: &checker::narrate::Mark = &v.mark; let _: &Vec<models::log::Batch> = &v.batches; let _: &models::ids::Offset = &v.end; let _: &models::ids::Offset = &v.high_watermark; let _: &Option<String> = &v.note; }
    fn _batches_text(a0: &checker::narrate::ReplicaLog) { let _: String = <checker::narrate::ReplicaLog>::batches_text(a0); }
    fn _implemented_traits() where checker::narrate::ReplicaLog: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_slotchange(v: &checker::narrate::SlotChange) { let _: &models::slots::Slot = &v.slot; let _: &models::slots::Value = &v.before; let _: &models::slots::Value = &v.after; }
    fn _implemented_traits() where checker::narrate::SlotChange: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_step(v: &checker::narrate::Step) { let _: &usize = &v.number; let _: &sim_core::Action<models::Kafka> = &v.action; let _: &Vec<(models::ids::Node, sim_core::Input<models::Kafka>)> = &v.inputs; let _: &Vec<sim_core::Choice> = &v.choices; let _: &Vec<(models::slots::Slot, sim_core::Op<models::Kafka>)> = &v.ops; let _: &Vec<models::slots::Slot> = &v.touched; let _: &Vec<checker::narrate::SlotChange> = &v.changed; let _: &Vec<(models::ids::Node, models::actions::Timer)> = &v.armed; let _: &sim_core::Digest = &v.digest; }
    fn _facts(a0: &checker::narrate::Step) { let _: _ = <checker::narrate::Step>::facts(a0); }
    fn _sent(a0: &checker::narrate::Step) { let _: _ = <checker::narrate::Step>::sent(a0); }
    fn _received(a0: &checker::narrate::Step) { let _: Option<(models::ids::Node, models::ids::Node, &models::message::Msg)> = <checker::narrate::Step>::received(a0); }
    fn _change(a0: &checker::narrate::Step, a1: models::slots::Slot) { let _: Option<&checker::narrate::SlotChange> = <checker::narrate::Step>::change(a0, a1); }
    fn _is_idle(a0: &checker::narrate::Step) { let _: bool = <checker::narrate::Step>::is_idle(a0); }
    fn _is_fault(a0: &checker::narrate::Step) { let _: bool = <checker::narrate::Step>::is_fault(a0); }
    fn _implemented_traits() where checker::narrate::Step: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_stuck(v: &checker::narrate::Stuck) { let _: &usize = &v.step; let _: &sim_core::trace::Misfit = &v.misfit; }
    fn _implemented_traits() where checker::narrate::Stuck: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_broker(v: &checker::narrate::Subject) { if let Some(checker::narrate::Subject::Broker { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_replica(v: &checker::narrate::Subject) { if let Some(checker::narrate::Subject::Replica { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::Partition = f1; } }
    fn _fields_of_server(v: &checker::narrate::Subject) { if let Some(checker::narrate::Subject::Server { 0: f0, .. }) = Some(v) { let _: &models::ids::ServerId = f0; } }
    fn _fields_of_client(v: &checker::narrate::Subject) { if let Some(checker::narrate::Subject::Client { 0: f0, .. }) = Some(v) { let _: &models::ids::ClientId = f0; } }
    fn _implemented_traits() where checker::narrate::Subject: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _of<'c>(a0: &'c models::config::Config, a1: &[models::slots::Value], a2: &[sim_core::trace::Decision<models::Kafka>]) { let _: Result<checker::narrate::Tale<'c>, checker::narrate::Stuck> = <checker::narrate::Tale<'c>>::of(a0, a1, a2); }
    fn _outline<'c>(a0: &'c models::config::Config, a1: &[models::slots::Value], a2: &[sim_core::trace::Decision<models::Kafka>]) { let _: Result<checker::narrate::Tale<'c>, checker::narrate::Stuck> = <checker::narrate::Tale<'c>>::outline(a0, a1, a2); }
    fn _config<'c>(a0: &checker::narrate::Tale<'c>) { let _: &'c models::config::Config = <checker::narrate::Tale<'c>>::config(a0); }
    fn _initial<'c>(a0: &checker::narrate::Tale<'c>) { let _: &[models::slots::Value] = <checker::narrate::Tale<'c>>::initial(a0); }
    fn _decisions<'c>(a0: &checker::narrate::Tale<'c>) { let _: &[sim_core::trace::Decision<models::Kafka>] = <checker::narrate::Tale<'c>>::decisions(a0); }
    fn _steps<'c>(a0: &checker::narrate::Tale<'c>) { let _: &[checker::narrate::Step] = <checker::narrate::Tale<'c>>::steps(a0); }
    fn _step<'c>(a0: &checker::narrate::Tale<'c>, a1: usize) { let _: Option<&checker::narrate::Step> = <checker::narrate::Tale<'c>>::step(a0, a1); }
    fn _last<'c>(a0: &checker::narrate::Tale<'c>) { let _: usize = <checker::narrate::Tale<'c>>::last(a0); }
    fn _value<'c>(a0: &checker::narrate::Tale<'c>, a1: models::slots::Slot, a2: usize) { let _: Option<&models::slots::Value> = <checker::narrate::Tale<'c>>::value(a0, a1, a2); }
    fn _change<'c>(a0: &checker::narrate::Tale<'c>, a1: &checker::narrate::Step, a2: models::slots::Slot) { let _: Option<(&models::slots::Value, &models::slots::Value)> = <checker::narrate::Tale<'c>>::change(a0, a1, a2); }
    fn _changes<'c>(a0: &checker::narrate::Tale<'c>, a1: &checker::narrate::Step) { let _: _ = <checker::narrate::Tale<'c>>::changes(a0, a1); }
    fn _world_after<'c>(a0: &checker::narrate::Tale<'c>, a1: usize) { let _: models::World<'c> = <checker::narrate::Tale<'c>>::world_after(a0, a1); }
    fn _walk<'c>(a0: &checker::narrate::Tale<'c>, a1: std::ops::RangeInclusive<usize>, a2: impl std::ops::FnMut(&checker::narrate::Tale<'_>, &checker::narrate::Step, &models::World<'_>)) { let _: () = <checker::narrate::Tale<'c>>::walk(a0, a1, a2); }
};
const _: () = { fn _changes(a0: &checker::narrate::Tale<'_>, a1: &checker::narrate::Step) { let _: Vec<checker::narrate::Line> = checker::narrate::changes(a0, a1); } };
const _: () = { fn _decision(a0: &models::cluster::PartitionState, a1: &models::cluster::PartitionState) { let _: Option<String> = checker::narrate::decision(a0, a1); } };
const _: () = { fn _decisions(a0: &checker::narrate::Tale<'_>, a1: &checker::narrate::Step) { let _: Vec<(models::ids::Partition, String)> = checker::narrate::decisions(a0, a1); } };
const _: () = { fn _entry(a0: &checker::narrate::Tale<'_>, a1: &checker::narrate::Step) { let _: checker::narrate::Entry = checker::narrate::entry(a0, a1); } };
const _: () = { fn _messages(a0: &checker::narrate::Tale<'_>, a1: &checker::narrate::Step) { let _: Vec<String> = checker::narrate::messages(a0, a1); } };
const _: () = { fn _metadata_change<'t>(a0: &'t checker::narrate::Tale<'_>, a1: &checker::narrate::Step) { let _: Option<(&'t models::cluster::Cluster, &'t models::cluster::Cluster)> = checker::narrate::metadata_change(a0, a1); } };
const _: () = { fn _notes(a0: &checker::narrate::Tale<'_>, a1: &checker::narrate::Step) { let _: Vec<checker::narrate::Note> = checker::narrate::notes(a0, a1); } };
const _: () = { fn _page(a0: &checker::narrate::Tale<'_>, a1: usize, a2: usize, a3: checker::narrate::Layout) { let _: String = checker::narrate::page(a0, a1, a2, a3); } };
const _: () = { fn _sentence(a0: &checker::narrate::Tale<'_>, a1: &checker::narrate::Step) { let _: String = checker::narrate::sentence(a0, a1); } };
const _: () = { fn _short(a0: &checker::narrate::Tale<'_>, a1: &checker::narrate::Step) { let _: String = checker::narrate::short(a0, a1); } };
const _: () = { fn _stage(a0: &models::broker::Life) { let _: &'static str = checker::narrate::stage(a0); } };
const _: () = { fn _violated(a0: &str, a1: &str) { let _: String = checker::narrate::violated(a0, a1); } };
const _: () = { fn _constant_all() { let _: &&[checker::properties::About] = &checker::properties::ALL; } };
const _: () = {
    fn _fields_of_about(v: &checker::properties::About) { let _: &&'static str = &v.name; let _: &&'static str = &v.claim; let _: &&'static str = &v.formula; let _: &&'static str = &v.assumptions; let _: &&'static str = &v.source; let _: &&'static str = &v.korean; }
    fn _implemented_traits() where checker::properties::About: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where checker::properties::Checked: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_entry(v: &checker::properties::Entry) { let _: &checker::properties::About = &v.about; let _: &Option<sim_core::Registered<models::Kafka>> = &v.states; let _: &Option<sim_core::StepProperty<models::Kafka>> = &v.steps; let _: &Option<checker::properties::Liveness> = &v.end; let _: &Option<checker::clients::ClientProperty> = &v.clients; let _: &checker::properties::Hosted = &v.hosted; let _: &&'static [checker::properties::applies::Need] = &v.needs; let _: &checker::properties::Checked = &v.checked; let _: &checker::properties::Losses = &v.losses; }
    fn _implemented_traits() where checker::properties::Entry: std::clone::Clone + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_hosted(v: &checker::properties::Hosted) { let _: &Option<sim_core::Registered<models::Kafka>> = &v.states; let _: &Option<checker::properties::Liveness> = &v.end; }
    fn _implemented_traits() where checker::properties::Hosted: std::clone::Clone + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_liveness() { let _: &&[checker::properties::Liveness] = &checker::properties::LIVENESS; } };
const _: () = {
    fn _fields_of_liveness(v: &checker::properties::Liveness) { let _: &&'static str = &v.name; let _: &&'static str = &v.claim; let _: &fn(&models::World<'_>) -> Result<(), sim_core::Failure> = &v.check; }
    fn _implemented_traits() where checker::properties::Liveness: std::clone::Clone + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where checker::properties::Losses: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_of_an_ensemble() { let _: &[&str; 1] = &checker::properties::OF_AN_ENSEMBLE; } };
const _: () = { fn _constant_of_a_quorum() { let _: &[&str; 4] = &checker::properties::OF_A_QUORUM; } };
const _: () = { fn _constant_properties() { let _: &&[checker::properties::Entry] = &checker::properties::PROPERTIES; } };
const _: () = { fn _constant_registered() { let _: &&[sim_core::Registered<models::Kafka>] = &checker::properties::REGISTERED; } };
const _: () = { fn _constant_step() { let _: &&[sim_core::StepProperty<models::Kafka>] = &checker::properties::STEP; } };
const _: () = { fn _constant_unpromised() { let _: &&[sim_core::Registered<models::Kafka>] = &checker::properties::UNPROMISED; } };
const _: () = { fn _constant_unpromised_ends() { let _: &&[checker::properties::Liveness] = &checker::properties::UNPROMISED_ENDS; } };
const _: () = { fn _constant_unpromised_step() { let _: &&[sim_core::StepProperty<models::Kafka>] = &checker::properties::UNPROMISED_STEP; } };
const _: () = { fn _about(a0: &str) { let _: Option<&'static checker::properties::About> = checker::properties::about(a0); } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::acks_respect_min_isr::ABOUT; } };
const _: () = {
    fn _reason(a0: checker::properties::applies::Need) { let _: &'static str = <checker::properties::applies::Need>::reason(a0); }
    fn _implemented_traits() where checker::properties::applies::Need: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_notapplicable(v: &checker::properties::applies::NotApplicable) { let _: &&'static str = &v.name; let _: &&'static str = &v.reason; }
    fn _implemented_traits() where checker::properties::applies::NotApplicable: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _not_applicable(a0: &str, a1: impl std::ops::Fn(checker::properties::applies::Need) -> bool) { let _: Option<checker::properties::applies::NotApplicable> = checker::properties::applies::not_applicable(a0, a1); } };
const _: () = { fn _summary(a0: &[checker::properties::applies::NotApplicable]) { let _: String = checker::properties::applies::summary(a0); } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::complete_replica_leads::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::controller_agreement::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::controller_agreement::ControllerAgreement: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _fields_of_standby<'a>(v: &checker::properties::controller_agreement::Standby<'a>) { let _: &models::quorum::NodeId = &v.id; let _: &&'a models::control::raft_host::QuorumController = &v.controller; let _: &&'a models::control::raft_host::Committed = &v.committed; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::controller_fenced::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::end_offset_monotone::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::end_offset_monotone::EndOffsetMonotone: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::ensemble_agreement::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::ensemble_agreement::EnsembleAgreement: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _fields_of_server<'a>(v: &checker::properties::ensemble_agreement::Server<'a>) { let _: &models::ids::ServerId = &v.id; let _: &&'a models::state::ensemble::ZkServer = &v.server; let _: &&'a models::state::ensemble::Agreed = &v.agreed; let _: &&'a models::zookeeper::ZooKeeper = &v.tree; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::exactly_once::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::exactly_once::ExactlyOnce: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _find(a0: &str) { let _: Option<&'static checker::properties::Entry> = checker::properties::find(a0); } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::group_owns_once::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::group_owns_once::GroupOwnsOnce: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _fields_of_twomembers<'a>(v: &checker::properties::group_owns_once::TwoMembers<'a>) { let _: &models::ids::ClientId = &v.one; let _: &models::ids::ClientId = &v.other; let _: &&'a models::client::Client = &v.first; let _: &&'a models::client::Client = &v.second; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::isr_active::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::isr_active::IsrActive: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::isr_complete::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::isr_complete::IsrComplete: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::isr_recovers::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::lag_adds_up::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::leader_complete::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::leader_complete::LeaderComplete: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::leader_in_isr::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::leader_returns::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::log_agreement::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::log_agreement::LogAgreement: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::metadata_agreement::ABOUT; } };
const _: () = { fn _fields_of_copy<'a>(v: &checker::properties::metadata_agreement::Copy<'a>) { let _: &models::quorum::NodeId = &v.id; let _: &&'a models::control::raft_host::RaftManager = &v.manager; let _: &&'a models::control::raft_host::Committed = &v.committed; } };
const _: () = { fn _implemented_traits() where checker::properties::metadata_agreement::MetadataAgreement: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::metadata_complete::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::metadata_complete::MetadataComplete: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::no_acked_loss::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::no_acked_loss::NoAckedLoss: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::no_committed_loss::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::no_committed_loss::NoCommittedLoss: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::no_cut_below_hw::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::no_duplicate_idempotent::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::no_duplicate_idempotent::NoDuplicateIdempotent: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::no_needless_reset::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::no_sequence_gap::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::no_sequence_gap::NoSequenceGap: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::no_silent_skip::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::nothing_skipped::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::nothing_skipped::NothingSkipped: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::offsets_kept::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::offsets_kept::OffsetsKept: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _fields_of_onecoordinator<'a>(v: &checker::properties::offsets_kept::OneCoordinator<'a>) { let _: &models::ids::BrokerId = &v.broker; let _: &models::ids::Partition = &v.partition; let _: &&'a models::ledger::Ledger = &v.ledger; let _: &&'a models::log::Log = &v.log; let _: &&'a models::state::coordinator::Coordinator = &v.coordinator; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::one_controller_per_epoch::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::one_controller_per_epoch::OneControllerPerEpoch: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _fields_of_quorum<'a>(v: &checker::properties::one_controller_per_epoch::Quorum<'a>) { let _: &&'a models::control::raft_host::Committed = &v.committed; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::one_leader_per_epoch::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::one_view::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::order_per_key::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::order_per_key::OrderPerKey: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::partition_recovers::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::quorum_superset::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::reads_below_hw::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::reads_catch_up::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::reads_stable::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::properties::reads_stable::ReadsStable: sim_core::Property<models::Kafka> + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::reassignment_completes::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::reassignment_keeps_copies::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::rebalance_ends::ABOUT; } };
const _: () = {
    fn _fields_of_onereplica<'a>(v: &checker::properties::shared::OneReplica<'a>) { let _: &models::ids::BrokerId = &v.broker; let _: &models::ids::Partition = &v.partition; let _: &&'a models::ledger::Ledger = &v.ledger; let _: &&'a models::log::Log = &v.log; }
    fn _promises(a0: &checker::properties::shared::OneReplica<'_>) { let _: &models::ledger::Promises = <checker::properties::shared::OneReplica<'_>>::promises(a0); }
    fn _leads(a0: &checker::properties::shared::OneReplica<'_>) { let _: bool = <checker::properties::shared::OneReplica<'_>>::leads(a0); }
    fn _records_in(a0: &checker::properties::shared::OneReplica<'_>, a1: std::ops::Range<u32>) { let _: _ = <checker::properties::shared::OneReplica<'_>>::records_in(a0, a1); }
    fn _loss_is_declared(a0: &checker::properties::shared::OneReplica<'_>, a1: models::ids::Offset) { let _: bool = <checker::properties::shared::OneReplica<'_>>::loss_is_declared(a0, a1); }
    fn _must_hold(a0: &checker::properties::shared::OneReplica<'_>, a1: models::ids::Offset, a2: models::ids::RecordId, a3: &str, a4: &str) { let _: Result<(), sim_core::Failure> = <checker::properties::shared::OneReplica<'_>>::must_hold(a0, a1, a2, a3, a4); }
    fn _must_hold_committed(a0: &checker::properties::shared::OneReplica<'_>, a1: &str) { let _: Result<(), sim_core::Failure> = <checker::properties::shared::OneReplica<'_>>::must_hold_committed(a0, a1); }
};
const _: () = {
    fn _new<'w, 'm>(a0: &'w models::World<'m>, _: &checker::properties::shared::Quiet<'w, 'm>) { let _: Option<checker::properties::shared::Quiet<'w, 'm>> = <checker::properties::shared::Quiet<'w, 'm>>::new(a0); }
    fn _world<'w, 'm>(a0: &checker::properties::shared::Quiet<'w, 'm>) { let _: &'w models::World<'m> = <checker::properties::shared::Quiet<'w, 'm>>::world(a0); }
    fn _cluster<'w, 'm>(a0: &checker::properties::shared::Quiet<'w, 'm>) { let _: &'w models::cluster::Cluster = <checker::properties::shared::Quiet<'w, 'm>>::cluster(a0); }
    fn _partitions<'w, 'm>(a0: &checker::properties::shared::Quiet<'w, 'm>) { let _: _ = <checker::properties::shared::Quiet<'w, 'm>>::partitions(a0); }
    fn _is_up<'w, 'm>(a0: &checker::properties::shared::Quiet<'w, 'm>, a1: models::ids::BrokerId) { let _: bool = <checker::properties::shared::Quiet<'w, 'm>>::is_up(a0, a1); }
    fn _is_stopping<'w, 'm>(a0: &checker::properties::shared::Quiet<'w, 'm>, a1: models::ids::BrokerId) { let _: bool = <checker::properties::shared::Quiet<'w, 'm>>::is_stopping(a0, a1); }
    fn _gave_up<'w, 'm>(a0: &checker::properties::shared::Quiet<'w, 'm>, a1: models::ids::BrokerId) { let _: bool = <checker::properties::shared::Quiet<'w, 'm>>::gave_up(a0, a1); }
    fn _serving_leader<'w, 'm>(a0: &checker::properties::shared::Quiet<'w, 'm>, a1: models::ids::Partition, a2: &models::cluster::PartitionState) { let _: Option<models::ids::BrokerId> = <checker::properties::shared::Quiet<'w, 'm>>::serving_leader(a0, a1, a2); }
    fn _writable_leader<'w, 'm>(a0: &checker::properties::shared::Quiet<'w, 'm>, a1: models::ids::Partition) { let _: Option<models::ids::BrokerId> = <checker::properties::shared::Quiet<'w, 'm>>::writable_leader(a0, a1); }
    fn _stranger<'w, 'm>(a0: &checker::properties::shared::Quiet<'w, 'm>, a1: models::ids::BrokerId, a2: models::ids::Partition, a3: &models::cluster::PartitionState) { let _: Option<models::ids::BrokerId> = <checker::properties::shared::Quiet<'w, 'm>>::stranger(a0, a1, a2, a3); }
};
const _: () = { fn _fields_of_tworeplicas<'a>(v: &checker::properties::shared::TwoReplicas<'a>) { let _: &models::ids::BrokerId = &v.one; let _: &models::ids::BrokerId = &v.other; let _: &models::ids::Partition = &v.partition; let _: &&'a models::ledger::Ledger = &v.ledger; let _: &&'a models::log::Log = &v.log; let _: &&'a models::log::Log = &v.other_log; } };
const _: () = { fn _elections_were_clean(a0: &models::ledger::Promises) { let _: bool = checker::properties::shared::elections_were_clean(a0); } };
const _: () = { fn _found(a0: &models::log::Log, a1: models::ids::Offset) { let _: String = checker::properties::shared::found(a0, a1); } };
const _: () = { fn _is_governed(a0: &models::World<'_>) { let _: bool = checker::properties::shared::is_governed(a0); } };
const _: () = { fn _is_intact(a0: &models::ledger::Promises) { let _: bool = checker::properties::shared::is_intact(a0); } };
const _: () = { fn _ledger(a0: &models::slots::Value) { let _: &models::ledger::Ledger = checker::properties::shared::ledger(a0); } };
const _: () = { fn _of_idempotent(a0: &models::config::Config) { let _: Vec<(models::ids::BrokerId, models::ids::Partition)> = checker::properties::shared::of_idempotent(a0); } };
const _: () = { fn _pairs(a0: &models::config::Config) { let _: Vec<(models::ids::BrokerId, models::ids::BrokerId, models::ids::Partition)> = checker::properties::shared::pairs(a0); } };
const _: () = { fn _partitions<'w>(a0: &'w models::World<'_>) { let _: _ = checker::properties::shared::partitions(a0); } };
const _: () = { fn _replicas(a0: &models::config::Config) { let _: Vec<(models::ids::BrokerId, models::ids::Partition)> = checker::properties::shared::replicas(a0); } };
const _: () = { fn _subscriber(a0: &models::client::Client) { let _: Option<&models::state::application::Subscriber> = checker::properties::shared::subscriber(a0); } };
const _: () = { fn _was_made_again(a0: &models::ledger::Promises) { let _: bool = checker::properties::shared::was_made_again(a0); } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::shutdown_ends::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::transaction_ends::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::write_answered::ABOUT; } };
const _: () = { fn _constant_about() { let _: &checker::properties::About = &checker::properties::writes_end_with_leadership::ABOUT; } };
const _: () = { fn _implemented_traits() where checker::quiescence::Alone: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where checker::quiescence::Ending: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _fields_of_random<'s>(v: &checker::quiescence::Order<'s>) { if let Some(checker::quiescence::Order::Random { 0: f0, .. }) = Some(v) { let _: &&'s mut sim_core::Stream = f0; } } };
const _: () = { fn _is_at_rest(a0: &models::World<'_>) { let _: bool = checker::quiescence::is_at_rest(a0); } };
const _: () = { fn _is_for_good(a0: &models::World<'_>, a1: impl std::ops::Fn(&models::World<'_>) -> bool) { let _: bool = checker::quiescence::is_for_good(a0, a1); } };
const _: () = { fn _let_alone(a0: &mut models::World<'_>, a1: &mut sim_core::Scratch<models::Kafka>, a2: checker::quiescence::Order<'_>, a3: impl std::ops::FnMut(&models::World<'_>, &sim_core::Scratch<models::Kafka>, &sim_core::Action<models::Kafka>) -> checker::quiescence::Alone) { let _: checker::quiescence::Ending = checker::quiescence::let_alone(a0, a1, a2, a3); } };
const _: () = { fn _implemented_traits() where checker::quorum::Draw: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where checker::quorum::Grain: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_raft(v: &checker::quorum::QuorumModel) { if let Some(checker::quorum::QuorumModel::Raft { 0: f0, .. }) = Some(v) { let _: &models::raft::Config = f0; } }
    fn _fields_of_zab(v: &checker::quorum::QuorumModel) { if let Some(checker::quorum::QuorumModel::Zab { 0: f0, .. }) = Some(v) { let _: &models::zab::Config = f0; } }
    fn _has_alike(a0: &checker::quorum::QuorumModel) { let _: bool = <checker::quorum::QuorumModel>::has_alike(a0); }
    fn _sample(a0: &checker::quorum::QuorumModel, a1: Option<&str>, a2: checker::quorum::Draw, a3: std::ops::Range<u64>) { let _: checker::quorum::Sampled = <checker::quorum::QuorumModel>::sample(a0, a1, a2, a3); }
    fn _search(a0: &checker::quorum::QuorumModel, a1: Option<&str>, a2: impl std::convert::Into<checker::quorum::Reduced>, a3: &checker::compact::Compact, a4: &mut dyn std::ops::FnMut(checker::search::Progress) -> std::ops::ControlFlow<()>) { let _: Result<checker::quorum::Searched, checker::compact::Trouble> = <checker::quorum::QuorumModel>::search(a0, a1, a2, a3, a4); }
    fn _implemented_traits() where checker::quorum::QuorumModel: std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_reduced(v: &checker::quorum::Reduced) { let _: &checker::quorum::Grain = &v.grain; let _: &checker::quorum::Voters = &v.voters; }
    fn _implemented_traits() where checker::quorum::Reduced: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<checker::quorum::Grain> + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_sampled(v: &checker::quorum::Sampled) { let _: &u64 = &v.runs; let _: &u64 = &v.found; let _: &Option<usize> = &v.steps_median; }
    fn _implemented_traits() where checker::quorum::Sampled: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_searched(v: &checker::quorum::Searched) { let _: &checker::compact::CompactReport<checker::quorum::Step> = &v.report; let _: &Option<String> = &v.reason; let _: &(String, usize) = &v.widest; }
    fn _implemented_traits() where checker::quorum::Searched: std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_step(v: &checker::quorum::Step) { let _: &String = &v.action; let _: &Vec<String> = &v.facts; }
    fn _implemented_traits() where checker::quorum::Step: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where checker::quorum::Voters: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_leader_returns() { let _: &&str = &checker::quorum::liveness::LEADER_RETURNS; } };
const _: () = { fn _constant_leader_returns_claim() { let _: &&str = &checker::quorum::liveness::LEADER_RETURNS_CLAIM; } };
const _: () = { fn _implemented_traits() where checker::quorum::liveness::Round: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _of_raft(a0: &models::raft::Config, a1: u64) { let _: checker::quorum::needs::Answer = checker::quorum::liveness::of_raft(a0, a1); } };
const _: () = { fn _constant_all() { let _: &&[checker::quorum::needs::Need] = &checker::quorum::needs::ALL; } };
const _: () = {
    fn _fields_of_answer(v: &checker::quorum::needs::Answer) { let _: &Option<&'static str> = &v.found; let _: &Option<usize> = &v.shortest_steps; let _: &u64 = &v.distinct_states; let _: &bool = &v.is_complete; }
    fn _implemented_traits() where checker::quorum::needs::Answer: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_ruletest(v: &checker::quorum::needs::Need) { let _: &u8 = &v.entry; let _: &&'static str = &v.model; let _: &&'static str = &v.switch; let _: &&'static str = &v.off; let _: &&'static str = &v.property; let _: &&'static str = &v.source; }
    fn _without(a0: &checker::quorum::needs::Need, a1: usize, a2: u64) { let _: Result<checker::quorum::needs::Answer, checker::compact::Trouble> = <checker::quorum::needs::Need>::without(a0, a1, a2); }
    fn _with(a0: &checker::quorum::needs::Need, a1: usize, a2: u64) { let _: Result<checker::quorum::needs::Answer, checker::compact::Trouble> = <checker::quorum::needs::Need>::with(a0, a1, a2); }
    fn _sample(a0: &checker::quorum::needs::Need, a1: checker::quorum::Draw, a2: std::ops::Range<u64>) { let _: Option<checker::quorum::Sampled> = <checker::quorum::needs::Need>::sample(a0, a1, a2); }
    fn _subject(a0: &checker::quorum::needs::Need, a1: &str) { let _: Option<(checker::quorum::QuorumModel, checker::quorum::Grain)> = <checker::quorum::needs::Need>::subject(a0, a1); }
    fn _implemented_traits() where checker::quorum::needs::Need: std::clone::Clone + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_about() { let _: &&[(&str, &str)] = &checker::quorum::raft::ABOUT; } };
const _: () = { fn _fields_of_promised<'a>(v: &checker::quorum::raft::Promised<'a>) { let _: &models::quorum::NodeId = &v.id; let _: &&'a models::raft::Ledger = &v.ledger; let _: &&'a models::raft::Member = &v.member; let _: &&'a models::raft::Log = &v.log; } };
const _: () = { fn _fields_of_told<'a>(v: &checker::quorum::raft::Told<'a>) { let _: &models::quorum::NodeId = &v.id; let _: &&'a models::raft::Ledger = &v.ledger; let _: &&'a models::raft::Controller = &v.controller; } };
const _: () = { fn _fields_of_twologs<'a>(v: &checker::quorum::raft::TwoLogs<'a>) { let _: &models::quorum::NodeId = &v.a; let _: &models::quorum::NodeId = &v.b; let _: &&'a models::raft::Log = &v.first; let _: &&'a models::raft::Log = &v.second; } };
const _: () = { fn _constant_witnesses() { let _: &&[(&str, &str)] = &checker::quorum::raft::WITNESSES; } };
const _: () = { fn _constant_about() { let _: &&[(&str, &str)] = &checker::quorum::zab::ABOUT; } };
const _: () = { fn _constant_of_client() { let _: &&[&str] = &checker::quorum::zab::OF_CLIENT; } };
const _: () = { fn _fields_of_promised<'a>(v: &checker::quorum::zab::Promised<'a>) { let _: &models::quorum::NodeId = &v.id; let _: &&'a models::zab::Ledger = &v.ledger; let _: &&'a models::zab::Member = &v.member; let _: &&'a models::zab::Log = &v.log; } };
const _: () = { fn _fields_of_twologs<'a>(v: &checker::quorum::zab::TwoLogs<'a>) { let _: &models::quorum::NodeId = &v.a; let _: &models::quorum::NodeId = &v.b; let _: &&'a models::zab::Log = &v.first; let _: &&'a models::zab::Log = &v.second; } };
const _: () = { fn _constant_witnesses() { let _: &&[(&str, &str)] = &checker::quorum::zab::WITNESSES; } };
const _: () = {
    fn _type_performed<This: checker::sample::Run>(_: &<This as checker::sample::Run>::Performed) {  }
    fn _step<This: checker::sample::Run>(a0: &mut This) { let _: Option<This::Performed> = <This as checker::sample::Run>::step(a0); }
};
const _: () = {
    fn _fields_of_worldrun<'w, 'm, M: sim_core::Model, S>(v: &checker::sample::WorldRun<'w, 'm, M, S>) { let _: &&'w mut sim_core::World<'m, M> = &v.world; let _: &sim_core::Scratch<M> = &v.scratch; }
    fn _new<'w, 'm, M: sim_core::Model, S: sim_core::Sampler<M>>(a0: &'w mut sim_core::World<'m, M>, a1: S, a2: u64, a3: Vec<sim_core::StepProperty<M>>, _: &checker::sample::WorldRun<'w, 'm, M, S>) { let _: checker::sample::WorldRun<'w, 'm, M, S> = <checker::sample::WorldRun<'w, 'm, M, S>>::new(a0, a1, a2, a3); }
};
const _: () = { fn _sample<R: checker::sample::Run, B>(a0: &mut R, a1: usize, a2: impl std::ops::FnMut(&R, R::Performed) -> std::ops::ControlFlow<B>) { let _: Option<B> = checker::sample::sample::<R, B>(a0, a1, a2); } };
const _: () = { fn _implemented_traits() where checker::sample::strategy::ClassUniform: sim_core::Sampler<models::Kafka> + std::default::Default + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _new(a0: &models::config::Config, a1: u64) { let _: checker::sample::strategy::Pct = <checker::sample::strategy::Pct>::new(a0, a1); }
    fn _implemented_traits() where checker::sample::strategy::Pct: sim_core::Sampler<models::Kafka> + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_planned(v: &checker::sample::strategy::Planned) { let _: &usize = &v.kind; let _: &usize = &v.fault; let _: &sim_core::Span = &v.begin; let _: &sim_core::Span = &v.end; }
    fn _implemented_traits() where checker::sample::strategy::Planned: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new(a0: &models::config::Config, a1: u64) { let _: checker::sample::strategy::Pos = <checker::sample::strategy::Pos>::new(a0, a1); }
    fn _implemented_traits() where checker::sample::strategy::Pos: sim_core::Sampler<models::Kafka> + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new(a0: u64) { let _: checker::sample::strategy::QuorumSwarm = <checker::sample::strategy::QuorumSwarm>::new(a0); }
    fn _implemented_traits() where checker::sample::strategy::QuorumSwarm: std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new(a0: &models::config::Config, a1: u64) { let _: checker::sample::strategy::Swarm = <checker::sample::strategy::Swarm>::new(a0, a1); }
    fn _implemented_traits() where checker::sample::strategy::Swarm: sim_core::Sampler<models::Kafka> + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where checker::sample::strategy::Uniform: std::marker::Send + std::marker::Sync {} };
const _: () = { fn _plan_in_time(a0: checker::explore::SamplerKind, a1: &[(u8, usize)], a2: sim_core::Span, a3: u64) { let _: Vec<checker::sample::strategy::Planned> = checker::sample::strategy::plan_in_time(a0, a1, a2, a3); } };
const _: () = { fn _implemented_traits() where checker::search::Deadlocks: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_partial(v: &checker::search::Extent) { if let Some(checker::search::Extent::Partial { 0: f0, .. }) = Some(v) { let _: &checker::search::Unfinished = f0; } }
    fn _implemented_traits() where checker::search::Extent: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_judged<S: checker::System>(v: &checker::search::Judged<S>) { let _: &&'static str = &v.name; let _: &u64 = &v.violating_states; let _: &u64 = &v.violating_steps; let _: &Option<checker::search::Trace<S>> = &v.first; } };
const _: () = { fn _constant_no_deadlock() { let _: &&str = &checker::search::NO_DEADLOCK; } };
const _: () = { fn _implemented_traits() where checker::search::OnViolation: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where checker::search::Order: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
