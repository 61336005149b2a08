//! Uses each public member of `scenarios` with its types. Generated.

const _: () = {
    fn _fields_of_size(v: &scenarios::arbitrary::Size) { let _: &std::ops::RangeInclusive<u32> = &v.brokers; let _: &std::ops::RangeInclusive<u32> = &v.partitions; let _: &std::ops::RangeInclusive<u32> = &v.records; let _: &scenarios::scenario::schema::Faults = &v.faults; let _: &Vec<&'static str> = &v.presets; }
    fn _implemented_traits() where scenarios::arbitrary::Size: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _faults(a0: scenarios::scenario::schema::Faults) { let _: _ = scenarios::arbitrary::faults(a0); } };
const _: () = { fn _presets() { let _: Vec<&'static str> = scenarios::arbitrary::presets(); } };
const _: () = { fn _scenarios(a0: scenarios::arbitrary::Size) { let _: _ = scenarios::arbitrary::scenarios(a0); } };
const _: () = { fn _workload(a0: u32, a1: std::ops::RangeInclusive<u32>) { let _: _ = scenarios::arbitrary::workload(a0, a1); } };
const _: () = { fn _constant_all_orders_max() { let _: &usize = &scenarios::audit::ALL_ORDERS_MAX; } };
const _: () = {
    fn _fields_of_fewest(v: &scenarios::audit::Answer) { if let Some(scenarios::audit::Answer::Fewest { 0: f0, .. }) = Some(v) { let _: &Box<scenarios::audit::Weakness> = f0; } }
    fn _fields_of_survives(v: &scenarios::audit::Answer) { if let Some(scenarios::audit::Answer::Survives { 0: f0, .. }) = Some(v) { let _: &usize = f0; } }
    fn _fields_of_nottried(v: &scenarios::audit::Answer) { if let Some(scenarios::audit::Answer::NotTried { 0: f0, .. }) = Some(v) { let _: &&'static str = f0; } }
    fn _weakness(a0: &scenarios::audit::Answer) { let _: Option<&scenarios::audit::Weakness> = <scenarios::audit::Answer>::weakness(a0); }
    fn _figure(a0: &scenarios::audit::Answer) { let _: String = <scenarios::audit::Answer>::figure(a0); }
    fn _implemented_traits() where scenarios::audit::Answer: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_awaited(v: &scenarios::audit::Awaited) { let _: &Vec<u32> = &v.isr; let _: &Vec<u32> = &v.elr; let _: &Vec<u32> = &v.last_known_elr; }
    fn _complete(a0: &scenarios::audit::Awaited) { let _: Vec<u32> = <scenarios::audit::Awaited>::complete(a0); }
    fn _implemented_traits() where scenarios::audit::Awaited: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_minisr(v: &scenarios::audit::Change) { if let Some(scenarios::audit::Change::MinIsr { 0: f0, .. }) = Some(v) { let _: &usize = f0; } }
    fn _fields_of_replicas(v: &scenarios::audit::Change) { if let Some(scenarios::audit::Change::Replicas { 0: f0, .. }) = Some(v) { let _: &usize = f0; } }
    fn _fields_of_unclean(v: &scenarios::audit::Change) { if let Some(scenarios::audit::Change::Unclean { 0: f0, .. }) = Some(v) { let _: &bool = f0; } }
    fn _all(a0: &scenarios::audit::Condition) { let _: Vec<scenarios::audit::Change> = <scenarios::audit::Change>::all(a0); }
    fn _apply(a0: scenarios::audit::Change, a1: &scenarios::audit::Condition) { let _: scenarios::audit::Condition = <scenarios::audit::Change>::apply(a0, a1); }
    fn _name(a0: scenarios::audit::Change) { let _: String = <scenarios::audit::Change>::name(a0); }
    fn _defects(a0: scenarios::audit::Change, a1: scenarios::audit::Release) { let _: Vec<&'static str> = <scenarios::audit::Change>::defects(a0, a1); }
    fn _implemented_traits() where scenarios::audit::Change: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_condition(v: &scenarios::audit::Condition) { let _: &Vec<u32> = &v.replicas; let _: &usize = &v.in_sync; let _: &usize = &v.min_isr; let _: &bool = &v.is_unclean; let _: &scenarios::audit::Awaited = &v.awaited; }
    fn _accepts_writes(a0: &scenarios::audit::Condition) { let _: bool = <scenarios::audit::Condition>::accepts_writes(a0); }
    fn _live(a0: &scenarios::audit::Condition) { let _: &[u32] = <scenarios::audit::Condition>::live(a0); }
    fn _implemented_traits() where scenarios::audit::Condition: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_effects(v: &scenarios::audit::Effects) { let _: &Vec<String> = &v.gives; let _: &Vec<String> = &v.costs; }
    fn _of(a0: scenarios::audit::Change, a1: &[scenarios::audit::Answer], a2: &[scenarios::audit::Answer], a3: usize) { let _: scenarios::audit::Effects = <scenarios::audit::Effects>::of(a0, a1, a2, a3); }
    fn _compare(a0: &scenarios::audit::Effects, a1: &scenarios::audit::Effects) { let _: std::cmp::Ordering = <scenarios::audit::Effects>::compare(a0, a1); }
    fn _implemented_traits() where scenarios::audit::Effects: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_failure(v: &scenarios::audit::Failure) { let _: &scenarios::audit::Unit = &v.unit; let _: &scenarios::audit::FaultKind = &v.kind; let _: &scenarios::audit::Harm = &v.harm; let _: &Vec<usize> = &v.partitions; }
    fn _implemented_traits() where scenarios::audit::Failure: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_fault(v: &scenarios::audit::Fault) { let _: &scenarios::audit::FaultKind = &v.kind; let _: &u32 = &v.broker; }
    fn _implemented_traits() where scenarios::audit::Fault: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _constant_all() { let _: &[scenarios::audit::FaultKind; 4] = &<scenarios::audit::FaultKind>::ALL; }
    fn _name(a0: scenarios::audit::FaultKind) { let _: &'static str = <scenarios::audit::FaultKind>::name(a0); }
    fn _is_planned(a0: scenarios::audit::FaultKind) { let _: bool = <scenarios::audit::FaultKind>::is_planned(a0); }
    fn _is_hard(a0: scenarios::audit::FaultKind) { let _: bool = <scenarios::audit::FaultKind>::is_hard(a0); }
    fn _implemented_traits() where scenarios::audit::FaultKind: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_group(v: &scenarios::audit::Group) { let _: &scenarios::audit::Condition = &v.condition; let _: &Vec<String> = &v.partitions; }
    fn _implemented_traits() where scenarios::audit::Group: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _name(a0: scenarios::audit::Harm) { let _: &'static str = <scenarios::audit::Harm>::name(a0); }
    fn _implemented_traits() where scenarios::audit::Harm: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_large(v: &scenarios::audit::Large) { let _: &scenarios::scenario::schema::Scenario = &v.base; let _: &Vec<scenarios::tools::view::TopicView> = &v.topics; }
    fn _implemented_traits() where scenarios::audit::Large: std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_limits(v: &scenarios::audit::Limits) { let _: &usize = &v.faults_max; let _: &Vec<scenarios::audit::FaultKind> = &v.kinds; }
    fn _implemented_traits() where scenarios::audit::Limits: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _constant_all() { let _: &[scenarios::audit::Question; 4] = &<scenarios::audit::Question>::ALL; }
    fn _constant_with_stops() { let _: &[scenarios::audit::Question; 5] = &<scenarios::audit::Question>::WITH_STOPS; }
    fn _name(a0: scenarios::audit::Question) { let _: &'static str = <scenarios::audit::Question>::name(a0); }
    fn _effect(a0: scenarios::audit::Question) { let _: &'static str = <scenarios::audit::Question>::effect(a0); }
    fn _implemented_traits() where scenarios::audit::Question: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_release(v: &scenarios::audit::Release) { let _: &bool = &v.is_min_isr_capped; let _: &bool = &v.has_elr; let _: &bool = &v.loses_elr_with_min_isr; let _: &bool = &v.keeps_removed_in_elr; let _: &bool = &v.sticks_after_rollback; }
    fn _of(a0: &scenarios::scenario::schema::Scenario) { let _: Result<scenarios::audit::Release, scenarios::build::Refusal> = <scenarios::audit::Release>::of(a0); }
    fn _required(a0: scenarios::audit::Release, a1: usize, a2: usize) { let _: usize = <scenarios::audit::Release>::required(a0, a1, a2); }
    fn _implemented_traits() where scenarios::audit::Release: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_singlefailures(v: &scenarios::audit::SingleFailures) { let _: &Vec<String> = &v.names; let _: &std::collections::BTreeSet<u32> = &v.brokers; let _: &std::collections::BTreeSet<u32> = &v.serving; let _: &std::collections::BTreeSet<String> = &v.racks; let _: &std::collections::BTreeMap<scenarios::audit::Harm, Vec<usize>> = &v.already; let _: &Vec<scenarios::audit::Failure> = &v.failures; }
    fn _sentences(a0: &scenarios::audit::SingleFailures) { let _: Vec<String> = <scenarios::audit::SingleFailures>::sentences(a0); }
    fn _implemented_traits() where scenarios::audit::SingleFailures: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_broker(v: &scenarios::audit::Unit) { if let Some(scenarios::audit::Unit::Broker { 0: f0, .. }) = Some(v) { let _: &u32 = f0; } }
    fn _fields_of_rack(v: &scenarios::audit::Unit) { if let Some(scenarios::audit::Unit::Rack { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _implemented_traits() where scenarios::audit::Unit: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_weakness(v: &scenarios::audit::Weakness) { let _: &Vec<scenarios::audit::Fault> = &v.faults; let _: &Vec<u32> = &v.returning; let _: &Option<scenarios::trace::TraceFile> = &v.trace; }
    fn _hard(a0: &scenarios::audit::Weakness) { let _: usize = <scenarios::audit::Weakness>::hard(a0); }
    fn _unplanned(a0: &scenarios::audit::Weakness) { let _: usize = <scenarios::audit::Weakness>::unplanned(a0); }
    fn _implemented_traits() where scenarios::audit::Weakness: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _answers(a0: &scenarios::scenario::schema::Scenario, a1: (&str, &scenarios::audit::Condition), a2: &scenarios::audit::Limits, a3: &[scenarios::audit::Question]) { let _: Result<Vec<scenarios::audit::Answer>, scenarios::build::Refusal> = scenarios::audit::answers(a0, a1, a2, a3); } };
const _: () = { fn _audit(a0: &scenarios::scenario::schema::Scenario, a1: &scenarios::audit::Condition, a2: &scenarios::audit::Limits) { let _: Result<[scenarios::audit::Answer; 4], scenarios::build::Refusal> = scenarios::audit::audit(a0, a1, a2); } };
const _: () = { fn _groups(a0: &[scenarios::tools::view::TopicView], a1: Option<usize>) { let _: Vec<scenarios::audit::Group> = scenarios::audit::groups(a0, a1); } };
const _: () = { fn _is_large(a0: &scenarios::scenario::schema::Scenario) { let _: bool = scenarios::audit::is_large(a0); } };
const _: () = { fn _large(a0: &str) { let _: Option<Result<scenarios::audit::Large, scenarios::build::Refusal>> = scenarios::audit::large(a0); } };
const _: () = { fn _single_failures(a0: &scenarios::scenario::schema::Scenario, a1: &[scenarios::tools::view::TopicView], a2: Option<usize>, a3: &std::collections::BTreeMap<u32, String>) { let _: Result<scenarios::audit::SingleFailures, scenarios::build::Refusal> = scenarios::audit::single_failures(a0, a1, a2, a3); } };
const _: () = { fn _warnings(a0: &[scenarios::tools::view::TopicView], a1: Option<usize>) { let _: Vec<String> = scenarios::audit::warnings(a0, a1); } };
const _: () = { fn _constant_budgets() { let _: &&str = &scenarios::bugs::BUDGETS; } };
const _: () = { fn _constant_budgets_file() { let _: &&str = &scenarios::bugs::BUDGETS_FILE; } };
const _: () = {
    fn _fields_of_bug(v: &scenarios::bugs::Bug) { let _: &String = &v.name; let _: &scenarios::bugs::card::Card = &v.card; let _: &scenarios::scenario::schema::Scenario = &v.scenario; let _: &Option<scenarios::trace::TraceFile> = &v.regression; }
    fn _implemented_traits() where scenarios::bugs::Bug: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_catalogue(v: &scenarios::bugs::Catalogue) { let _: &scenarios::bugs::card::Budgets = &v.budgets; let _: &Vec<scenarios::bugs::Bug> = &v.bugs; }
    fn _embedded() { let _: Result<scenarios::bugs::Catalogue, Vec<scenarios::input::diagnostic::Diagnostic>> = <scenarios::bugs::Catalogue>::embedded(); }
    fn _read(a0: &std::path::Path) { let _: Result<scenarios::bugs::Catalogue, Vec<scenarios::input::diagnostic::Diagnostic>> = <scenarios::bugs::Catalogue>::read(a0); }
    fn _find(a0: &scenarios::bugs::Catalogue, a1: &str) { let _: Option<&scenarios::bugs::Bug> = <scenarios::bugs::Catalogue>::find(a0, a1); }
    fn _implemented_traits() where scenarios::bugs::Catalogue: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_folder() { let _: &&str = &scenarios::bugs::FOLDER; } };
const _: () = { fn _budget_problems(a0: &std::path::Path) { let _: Vec<scenarios::input::diagnostic::Diagnostic> = scenarios::bugs::budget_problems(a0); } };
const _: () = {
    fn _fields_of_card(v: &scenarios::bugs::card::Card) { let _: &u32 = &v.entry; let _: &String = &v.title; let _: &Vec<String> = &v.tickets; let _: &scenarios::bugs::card::Layer = &v.layer; let _: &scenarios::bugs::card::Tier = &v.tier; let _: &scenarios::bugs::card::Kind = &v.kind; let _: &String = &v.property; let _: &std::collections::BTreeMap<String, scenarios::scenario::config_value::ConfigValue> = &v.safeguard; let _: &String = &v.affected; let _: &Vec<scenarios::bugs::card::Releases> = &v.releases; let _: &std::collections::BTreeMap<String, u8> = &v.beyond; let _: &Vec<String> = &v.without; let _: &scenarios::bugs::card::Sampling = &v.explore; let _: &std::collections::BTreeMap<String, u8> = &v.check; }
    fn _implemented_traits() where scenarios::bugs::card::Card: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_accepted(v: &scenarios::bugs::card::Kind) { if let Some(scenarios::bugs::card::Kind::Accepted { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _name(a0: &scenarios::bugs::card::Kind) { let _: &'static str = <scenarios::bugs::card::Kind>::name(a0); }
    fn _implemented_traits() where scenarios::bugs::card::Kind: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _constant_all() { let _: &[scenarios::bugs::card::Layer; 9] = &<scenarios::bugs::card::Layer>::ALL; }
    fn _name(a0: scenarios::bugs::card::Layer) { let _: &'static str = <scenarios::bugs::card::Layer>::name(a0); }
    fn _implemented_traits() where scenarios::bugs::card::Layer: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_releases(v: &scenarios::bugs::card::Releases) { let _: &String = &v.from; let _: &Option<String> = &v.to; let _: &std::collections::BTreeMap<String, scenarios::scenario::config_value::ConfigValue> = &v.with; }
    fn _implemented_traits() where scenarios::bugs::card::Releases: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_sampling(v: &scenarios::bugs::card::Sampling) { let _: &Option<String> = &v.sampler; let _: &Option<u32> = &v.steps; let _: &Option<u64> = &v.events; }
    fn _implemented_traits() where scenarios::bugs::card::Sampling: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::bugs::card::Tier: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _card_problems(a0: &std::path::Path) { let _: Vec<scenarios::input::diagnostic::Diagnostic> = scenarios::bugs::card_problems(a0); } };
const _: () = { fn _control(a0: &scenarios::bugs::Bug) { let _: scenarios::scenario::schema::Scenario = scenarios::bugs::control(a0); } };
const _: () = {
    fn _fields_of_draft(v: &scenarios::bugs::draft::Draft) { let _: &String = &v.card; let _: &String = &v.scenario; let _: &String = &v.story; let _: &scenarios::trace::TraceFile = &v.regression; let _: &Vec<String> = &v.guesses; }
    fn _implemented_traits() where scenarios::bugs::draft::Draft: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_given(v: &scenarios::bugs::draft::Given) { let _: &Option<scenarios::bugs::card::Layer> = &v.layer; let _: &std::collections::BTreeMap<String, scenarios::scenario::config_value::ConfigValue> = &v.safeguard; }
    fn _implemented_traits() where scenarios::bugs::draft::Given: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _draft(a0: &str, a1: &scenarios::trace::TraceFile, a2: &scenarios::bugs::card::Budgets, a3: u64) { let _: Result<scenarios::bugs::draft::Draft, scenarios::build::Refusal> = scenarios::bugs::draft::draft(a0, a1, a2, a3); } };
const _: () = { fn _draft_with(a0: &str, a1: &scenarios::trace::TraceFile, a2: &scenarios::bugs::card::Budgets, a3: &scenarios::bugs::draft::Given, a4: u64) { let _: Result<scenarios::bugs::draft::Draft, scenarios::build::Refusal> = scenarios::bugs::draft::draft_with(a0, a1, a2, a3, a4); } };
const _: () = { fn _constant_longer() { let _: &u64 = &scenarios::bugs::releases::LONGER; } };
const _: () = {
    fn _fields_of_under(v: &scenarios::bugs::releases::Under) { let _: &scenarios::bugs::trial::Explored = &v.explore; let _: &Option<scenarios::bugs::trial::Checked> = &v.check; let _: &bool = &v.despite_safeguard; }
    fn _is_found(a0: &scenarios::bugs::releases::Under) { let _: bool = <scenarios::bugs::releases::Under>::is_found(a0); }
    fn _verdict(a0: &scenarios::bugs::releases::Under, a1: bool) { let _: scenarios::bugs::releases::Verdict = <scenarios::bugs::releases::Under>::verdict(a0, a1); }
    fn _implemented_traits() where scenarios::bugs::releases::Under: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::bugs::releases::Verdict: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _named<'b>(a0: &'b scenarios::bugs::Bug, a1: &str) { let _: Option<&'b scenarios::bugs::card::Releases> = scenarios::bugs::releases::named(a0, a1); } };
const _: () = { fn _plane(a0: &str) { let _: Option<&str> = scenarios::bugs::releases::plane(a0); } };
const _: () = { fn _presets() { let _: _ = scenarios::bugs::releases::presets(); } };
const _: () = { fn _under(a0: &scenarios::bugs::Bug, a1: &str, a2: &scenarios::bugs::trial::Effort, a3: &mut scenarios::bugs::trial::Watching<'_>) { let _: Result<Option<scenarios::bugs::releases::Under>, scenarios::bugs::trial::Unfinished> = scenarios::bugs::releases::under(a0, a1, a2, a3); } };
const _: () = {
    fn _restored(a0: scenarios::bugs::saved::SavedCell) { let _: Option<scenarios::bugs::releases::Under> = <scenarios::bugs::saved::SavedCell>::restored(a0); }
    fn _implemented_traits() where scenarios::bugs::saved::SavedCell: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _restored(a0: scenarios::bugs::saved::SavedTrial, a1: &scenarios::bugs::Bug) { let _: Option<scenarios::bugs::trial::Tried> = <scenarios::bugs::saved::SavedTrial>::restored(a0, a1); }
    fn _implemented_traits() where scenarios::bugs::saved::SavedTrial: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _scenarios() { let _: _ = scenarios::bugs::scenarios(); } };
const _: () = { fn _first_steps(a0: &scenarios::build::Built) { let _: Result<checker::at_once::FirstSteps<'_>, checker::at_once::Uncovered> = scenarios::bugs::search::first_steps(a0); } };
const _: () = { fn _search(a0: &scenarios::build::Built, a1: &scenarios::bugs::trial::Effort, a2: &'static str, a3: &mut scenarios::bugs::trial::Watching<'_>) { let _: Result<checker::compact::CompactReport<sim_core::trace::Decision<models::Kafka>>, scenarios::bugs::trial::Unfinished> = scenarios::bugs::search::search(a0, a1, a2, a3); } };
const _: () = {
    fn _of(a0: &scenarios::bugs::Bug) { let _: Result<scenarios::bugs::small::Small, scenarios::build::Refusal> = <scenarios::bugs::small::Small>::of(a0); }
    fn _world(a0: &scenarios::bugs::small::Small, a1: &scenarios::scenario::schema::Scenario) { let _: scenarios::scenario::schema::Scenario = <scenarios::bugs::small::Small>::world(a0, a1); }
    fn _implemented_traits() where scenarios::bugs::small::Small: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_checked(v: &scenarios::bugs::trial::Checked) { let _: &bool = &v.found; let _: &Option<usize> = &v.shortest_steps; let _: &u64 = &v.distinct_states; let _: &Option<usize> = &v.complete_to; let _: &bool = &v.exhausted; let _: &Vec<(models::faults::Fault, u8)> = &v.faults; }
    fn _implemented_traits() where scenarios::bugs::trial::Checked: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_controlled(v: &scenarios::bugs::trial::Controlled) { let _: &u64 = &v.events; let _: &Option<(&'static str, u64)> = &v.violated; let _: &scenarios::bugs::trial::Checked = &v.search; let _: &Vec<checker::properties::applies::NotApplicable> = &v.not_applicable; }
    fn _is_clean(a0: &scenarios::bugs::trial::Controlled) { let _: bool = <scenarios::bugs::trial::Controlled>::is_clean(a0); }
    fn _implemented_traits() where scenarios::bugs::trial::Controlled: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_effort(v: &scenarios::bugs::trial::Effort) { let _: &u64 = &v.seeds; let _: &u64 = &v.events; let _: &usize = &v.steps; let _: &checker::explore::SamplerKind = &v.sampler; let _: &u64 = &v.check_states; let _: &scenarios::bugs::trial::Reduction = &v.check_reduction; let _: &u64 = &v.check_memory; let _: &u64 = &v.control_events; let _: &usize = &v.jobs; }
    fn _implemented_traits() where scenarios::bugs::trial::Effort: std::clone::Clone + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_explored(v: &scenarios::bugs::trial::Explored) { let _: &u64 = &v.found; let _: &u64 = &v.seeds; let _: &Option<u64> = &v.median_events; let _: &u64 = &v.events; let _: &&'static str = &v.sampler; let _: &Option<u64> = &v.first_seed; let _: &u64 = &v.sampled; let _: &std::time::Duration = &v.took; }
    fn _median_time(a0: &scenarios::bugs::trial::Explored) { let _: Option<std::time::Duration> = <scenarios::bugs::trial::Explored>::median_time(a0); }
    fn _implemented_traits() where scenarios::bugs::trial::Explored: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::bugs::trial::Reduction: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_tried(v: &scenarios::bugs::trial::Tried) { let _: &scenarios::bugs::trial::Explored = &v.explore; let _: &scenarios::bugs::trial::Checked = &v.check; let _: &Option<scenarios::bugs::trial::Checked> = &v.first; let _: &Option<scenarios::bugs::trial::Controlled> = &v.control; }
    fn _is_caught(a0: &scenarios::bugs::trial::Tried) { let _: bool = <scenarios::bugs::trial::Tried>::is_caught(a0); }
    fn _is_missed_by_first(a0: &scenarios::bugs::trial::Tried) { let _: bool = <scenarios::bugs::trial::Tried>::is_missed_by_first(a0); }
    fn _is_clean(a0: &scenarios::bugs::trial::Tried) { let _: bool = <scenarios::bugs::trial::Tried>::is_clean(a0); }
    fn _implemented_traits() where scenarios::bugs::trial::Tried: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_refused(v: &scenarios::bugs::trial::Unfinished) { if let Some(scenarios::bugs::trial::Unfinished::Refused { 0: f0, .. }) = Some(v) { let _: &scenarios::build::Refusal = f0; } }
    fn _fields_of_trouble(v: &scenarios::bugs::trial::Unfinished) { if let Some(scenarios::bugs::trial::Unfinished::Trouble { 0: f0, .. }) = Some(v) { let _: &checker::compact::Trouble = f0; } }
    fn _implemented_traits() where scenarios::bugs::trial::Unfinished: std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _explored(a0: &scenarios::bugs::Bug, a1: checker::explore::SamplerKind, a2: &scenarios::bugs::trial::Effort, a3: &mut scenarios::bugs::trial::Watching<'_>) { let _: Result<scenarios::bugs::trial::Explored, scenarios::bugs::trial::Unfinished> = scenarios::bugs::trial::explored(a0, a1, a2, a3); } };
const _: () = { fn _trial(a0: &scenarios::bugs::Bug, a1: &scenarios::bugs::trial::Effort, a2: &mut scenarios::bugs::trial::Watching<'_>) { let _: Result<scenarios::bugs::trial::Tried, scenarios::bugs::trial::Unfinished> = scenarios::bugs::trial::trial(a0, a1, a2); } };
const _: () = {
    fn _fields_of_built(v: &scenarios::build::Built) { let _: &models::config::Config = &v.config; let _: &String = &v.preset; let _: &Vec<sim_core::Registered<models::Kafka>> = &v.properties; let _: &Vec<sim_core::StepProperty<models::Kafka>> = &v.step_properties; let _: &Vec<checker::properties::Liveness> = &v.liveness; let _: &Vec<checker::clients::ClientProperty> = &v.client_properties; let _: &Vec<checker::properties::applies::NotApplicable> = &v.not_applicable; let _: &Vec<String> = &v.witnesses; let _: &scenarios::build::Roster = &v.roster; let _: &std::collections::BTreeMap<models::ids::RecordId, String> = &v.values; let _: &scenarios::scenario::schema::Start = &v.start; let _: &Vec<std::collections::BTreeMap<String, String>> = &v.topic_settings; }
    fn _timed(a0: &scenarios::build::Built, a1: u64) { let _: sim_core::Timed<'_, models::Kafka> = <scenarios::build::Built>::timed(a0, a1); }
    fn _initial(a0: &scenarios::build::Built) { let _: models::World<'_> = <scenarios::build::Built>::initial(a0); }
    fn _checks_nothing(a0: &scenarios::build::Built) { let _: bool = <scenarios::build::Built>::checks_nothing(a0); }
    fn _plan(a0: &scenarios::build::Built) { let _: checker::explore::Plan<'_> = <scenarios::build::Built>::plan(a0); }
    fn _watch(a0: &scenarios::build::Built, a1: &models::World<'_>) { let _: checker::watch::Watch = <scenarios::build::Built>::watch(a0, a1); }
    fn _violation_of(a0: &scenarios::build::Built, a1: &[sim_core::trace::Decision<models::Kafka>]) { let _: Option<checker::explore::Found> = <scenarios::build::Built>::violation_of(a0, a1); }
    fn _broker(a0: &scenarios::build::Built, a1: models::ids::BrokerId) { let _: Option<models::ids::BrokerId> = <scenarios::build::Built>::broker(a0, a1); }
    fn _controller(a0: &scenarios::build::Built, a1: models::ids::BrokerId) { let _: Option<models::ids::ControllerId> = <scenarios::build::Built>::controller(a0, a1); }
    fn _topic(a0: &scenarios::build::Built, a1: &str) { let _: Option<models::ids::TopicIndex> = <scenarios::build::Built>::topic(a0, a1); }
    fn _record(a0: &scenarios::build::Built, a1: models::ids::RecordId) { let _: String = <scenarios::build::Built>::record(a0, a1); }
    fn _implemented_traits() where scenarios::build::Built: std::clone::Clone + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_consumer_faults() { let _: &[(&str, &str); 2] = &scenarios::build::CONSUMER_FAULTS; } };
const _: () = { fn _constant_fresh() { let _: &&str = &scenarios::build::FRESH; } };
const _: () = {
    fn _scripted(a0: &scenarios::build::Roster, a1: usize) { let _: models::ids::RecordId = <scenarios::build::Roster>::scripted(a0, a1); }
    fn _writer(a0: &scenarios::build::Roster, a1: Option<&str>, a2: models::ids::Partition) { let _: Option<models::ids::ClientId> = <scenarios::build::Roster>::writer(a0, a1, a2); }
    fn _source(a0: &scenarios::build::Roster, a1: models::ids::ClientId) { let _: Option<&str> = <scenarios::build::Roster>::source(a0, a1); }
    fn _producer(a0: &scenarios::build::Roster, a1: models::ids::ClientId) { let _: Option<&models::config::ProducerConfig> = <scenarios::build::Roster>::producer(a0, a1); }
    fn _implemented_traits() where scenarios::build::Roster: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _altered(a0: models::config::TopicSettings, a1: &str, a2: &scenarios::scenario::config_value::ConfigValue) { let _: models::config::TopicSettings = scenarios::build::altered(a0, a1, a2); } };
const _: () = { fn _build(a0: &scenarios::scenario::schema::Scenario, a1: Option<models::config::Pace>) { let _: Result<scenarios::build::Built, scenarios::build::Refusal> = scenarios::build::build(a0, a1); } };
const _: () = { fn _build_session(a0: &scenarios::scenario::schema::Scenario) { let _: Result<scenarios::build::Built, scenarios::build::Refusal> = scenarios::build::build_session(a0); } };
const _: () = { fn _client_properties(a0: &scenarios::scenario::schema::Scenario, a1: models::config::Pace) { let _: Vec<checker::clients::ClientProperty> = scenarios::build::client_properties(a0, a1); } };
const _: () = { fn _corrected(a0: &str, a1: &scenarios::scenario::schema::Scenario) { let _: String = scenarios::build::corrected(a0, a1); } };
const _: () = { fn _liveness(a0: &scenarios::scenario::schema::Scenario) { let _: Vec<checker::properties::Liveness> = scenarios::build::liveness(a0); } };
const _: () = { fn _names() { let _: scenarios::scenario::names::Names<'static> = scenarios::build::names(); } };
const _: () = { fn _not_applicable(a0: &scenarios::scenario::schema::Scenario, a1: models::config::Pace) { let _: Vec<checker::properties::applies::NotApplicable> = scenarios::build::not_applicable(a0, a1); } };
const _: () = { fn _properties(a0: &scenarios::scenario::schema::Scenario) { let _: Vec<sim_core::Registered<models::Kafka>> = scenarios::build::properties(a0); } };
const _: () = { fn _step_properties(a0: &scenarios::scenario::schema::Scenario) { let _: Vec<sim_core::StepProperty<models::Kafka>> = scenarios::build::step_properties(a0); } };
const _: () = { fn _uncounted_losses(a0: &scenarios::scenario::schema::Scenario) { let _: Option<String> = scenarios::build::uncounted_losses(a0); } };
const _: () = { fn _constant_all() { let _: &&[scenarios::builtin::Builtin] = &scenarios::builtin::ALL; } };
const _: () = {
    fn _fields_of_builtin(v: &scenarios::builtin::Builtin) { let _: &&'static str = &v.folder; let _: &&'static str = &v.text; }
    fn _scenario(a0: &scenarios::builtin::Builtin) { let _: scenarios::scenario::schema::Scenario = <scenarios::builtin::Builtin>::scenario(a0); }
    fn _file(a0: &scenarios::builtin::Builtin) { let _: String = <scenarios::builtin::Builtin>::file(a0); }
    fn _name(a0: &scenarios::builtin::Builtin) { let _: &'static str = <scenarios::builtin::Builtin>::name(a0); }
    fn _implemented_traits() where scenarios::builtin::Builtin: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_recordings() { let _: &&[scenarios::builtin::Recorded] = &scenarios::builtin::RECORDINGS; } };
const _: () = {
    fn _fields_of_recorded(v: &scenarios::builtin::Recorded) { let _: &&'static str = &v.name; let _: &&'static str = &v.text; }
    fn _about(a0: &scenarios::builtin::Recorded) { let _: &'static str = <scenarios::builtin::Recorded>::about(a0); }
    fn _implemented_traits() where scenarios::builtin::Recorded: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_ruleset(v: &scenarios::builtin::RuleSet) { let _: &&'static str = &v.name; let _: &scenarios::scenario::schema::Scenario = &v.scenario; let _: &&'static str = &v.why; }
    fn _implemented_traits() where scenarios::builtin::RuleSet: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _find(a0: &str) { let _: Option<&'static scenarios::builtin::Builtin> = scenarios::builtin::find(a0); } };
const _: () = { fn _recording(a0: &str) { let _: Option<&'static scenarios::builtin::Recorded> = scenarios::builtin::recording(a0); } };
const _: () = { fn _tour() { let _: Vec<scenarios::builtin::RuleSet> = scenarios::builtin::tour(); } };
const _: () = {
    fn _fields_of_cause(v: &scenarios::cause::Cause) { let _: &&'static str = &v.rule; let _: &String = &v.value; let _: &&'static str = &v.instead; let _: &&'static str = &v.safe; let _: &&'static str = &v.about; let _: &&'static str = &v.source; let _: &Option<scenarios::cause::Parting> = &v.parts; }
    fn _safeguard(a0: &scenarios::cause::Cause) { let _: std::collections::BTreeMap<String, scenarios::scenario::config_value::ConfigValue> = <scenarios::cause::Cause>::safeguard(a0); }
    fn _implemented_traits() where scenarios::cause::Cause: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_causes(v: &scenarios::cause::Causes) { let _: &Vec<scenarios::cause::Cause> = &v.found; let _: &&'static str = &v.newest; let _: &Vec<(&'static str, &'static str)> = &v.older; let _: &bool = &v.together; }
    fn _text(a0: &scenarios::cause::Causes) { let _: String = <scenarios::cause::Causes>::text(a0); }
    fn _all_newest(a0: &scenarios::cause::Causes) { let _: std::collections::BTreeMap<String, scenarios::scenario::config_value::ConfigValue> = <scenarios::cause::Causes>::all_newest(a0); }
    fn _implemented_traits() where scenarios::cause::Causes: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_parting(v: &scenarios::cause::Parting) { let _: &usize = &v.step; let _: &String = &v.here; let _: &String = &v.otherwise; }
    fn _implemented_traits() where scenarios::cause::Parting: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _causes(a0: &scenarios::trace::TraceFile, a1: &checker::narrate::Tale<'_>, a2: &checker::causality::Explanation) { let _: Option<scenarios::cause::Causes> = scenarios::cause::causes(a0, a1, a2); } };
const _: () = {
    fn _fields_of_act(v: &scenarios::cluster::About) { if let Some(scenarios::cluster::About::Act { 0: f0, .. }) = Some(v) { let _: &usize = f0; } }
    fn _implemented_traits() where scenarios::cluster::About: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::cluster::After: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_afterfault(v: &scenarios::cluster::AfterFault) { let _: &String = &v.event; let _: &u64 = &v.time_us; let _: &Vec<scenarios::cluster::Effect> = &v.effects; let _: &std::collections::BTreeMap<String, u64> = &v.failed_writes; }
    fn _sentences(a0: &scenarios::cluster::AfterFault) { let _: Vec<String> = <scenarios::cluster::AfterFault>::sentences(a0); }
    fn _implemented_traits() where scenarios::cluster::AfterFault: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::cluster::AfterViolation: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _administer(a0: &mut scenarios::cluster::Cluster<'_>, a1: &scenarios::cluster::admin::Admin) { let _: Result<(), scenarios::cluster::admin::AdminError> = <scenarios::cluster::Cluster<'_>>::administer(a0, a1); }
    fn _check_topic(a0: &scenarios::cluster::Cluster<'_>, a1: &scenarios::scenario::schema::Topic) { let _: Result<(), scenarios::cluster::admin::AdminError> = <scenarios::cluster::Cluster<'_>>::check_topic(a0, a1); }
    fn _check_change(a0: &scenarios::cluster::Cluster<'_>, a1: &scenarios::tools::configs::Entity, a2: &[(String, String)], a3: &[String]) { let _: Result<Vec<String>, scenarios::cluster::admin::AdminError> = <scenarios::cluster::Cluster<'_>>::check_change(a0, a1, a2, a3); }
    fn _start_consumer<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: &str, a2: scenarios::cluster::applications::ConsumerSettings) { let _: Result<(), scenarios::cluster::NotModelled> = <scenarios::cluster::Cluster<'c>>::start_consumer(a0, a1, a2); }
    fn _change_consumer<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: &str, a2: scenarios::cluster::applications::ConsumerChange) { let _: bool = <scenarios::cluster::Cluster<'c>>::change_consumer(a0, a1, a2); }
    fn _limit_consumer<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: &str, a2: Option<u32>) { let _: bool = <scenarios::cluster::Cluster<'c>>::limit_consumer(a0, a1, a2); }
    fn _consumers<'c>(a0: &scenarios::cluster::Cluster<'c>) { let _: _ = <scenarios::cluster::Cluster<'c>>::consumers(a0); }
    fn _failure_of<'c>(a0: &scenarios::cluster::Cluster<'c>, a1: &str) { let _: Option<&str> = <scenarios::cluster::Cluster<'c>>::failure_of(a0, a1); }
    fn _group_of<'c>(a0: &scenarios::cluster::Cluster<'c>, a1: &str) { let _: Option<&str> = <scenarios::cluster::Cluster<'c>>::group_of(a0, a1); }
    fn _partitions_of<'c>(a0: &scenarios::cluster::Cluster<'c>, a1: &str) { let _: std::collections::BTreeSet<scenarios::ids::TopicPartition> = <scenarios::cluster::Cluster<'c>>::partitions_of(a0, a1); }
    fn _received<'c>(a0: &mut scenarios::cluster::Cluster<'c>) { let _: Vec<(String, scenarios::cluster::applications::Received)> = <scenarios::cluster::Cluster<'c>>::received(a0); }
    fn _commit_all<'c>(a0: &mut scenarios::cluster::Cluster<'c>) { let _: bool = <scenarios::cluster::Cluster<'c>>::commit_all(a0); }
    fn _commit_offsets<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: &str, a2: Vec<(scenarios::ids::TopicPartition, i64)>) { let _: bool = <scenarios::cluster::Cluster<'c>>::commit_offsets(a0, a1, a2); }
    fn _init_transactions<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: &str, a2: &str, a3: sim_core::Span) { let _: Result<models::library::transactional::CallResult, scenarios::cluster::NotModelled> = <scenarios::cluster::Cluster<'c>>::init_transactions(a0, a1, a2, a3); }
    fn _init_transactions_of<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: models::coordinator::group::assignor::Library, a2: &str, a3: &str, a4: sim_core::Span) { let _: Result<models::library::transactional::CallResult, scenarios::cluster::NotModelled> = <scenarios::cluster::Cluster<'c>>::init_transactions_of(a0, a1, a2, a3, a4); }
    fn _begin_transaction<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: &str) { let _: models::library::transactional::CallResult = <scenarios::cluster::Cluster<'c>>::begin_transaction(a0, a1); }
    fn _answer_name<'c>(a0: &scenarios::cluster::Cluster<'c>, a1: &str, a2: models::library::transactional::CallResult) { let _: &'static str = <scenarios::cluster::Cluster<'c>>::answer_name(a0, a1, a2); }
    fn _produce_in_transaction<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: &str, a2: &scenarios::ids::TopicPartition, a3: &str) { let _: Result<models::library::transactional::CallResult, scenarios::cluster::NotModelled> = <scenarios::cluster::Cluster<'c>>::produce_in_transaction(a0, a1, a2, a3); }
    fn _add_offset<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: &str, a2: &str, a3: scenarios::ids::TopicPartition, a4: i64) { let _: Result<models::library::transactional::CallResult, scenarios::cluster::NotModelled> = <scenarios::cluster::Cluster<'c>>::add_offset(a0, a1, a2, a3, a4); }
    fn _end_transaction<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: &str, a2: models::coordinator::TxnResult, a3: sim_core::Span) { let _: Result<models::library::transactional::CallResult, scenarios::cluster::NotModelled> = <scenarios::cluster::Cluster<'c>>::end_transaction(a0, a1, a2, a3); }
    fn _group_config<'c>(a0: &scenarios::cluster::Cluster<'c>) { let _: models::coordinator::group::Config = <scenarios::cluster::Cluster<'c>>::group_config(a0); }
    fn _transaction_config<'c>(a0: &scenarios::cluster::Cluster<'c>) { let _: models::coordinator::txn::Config = <scenarios::cluster::Cluster<'c>>::transaction_config(a0); }
    fn _now<'c>(a0: &scenarios::cluster::Cluster<'c>) { let _: sim_core::Instant = <scenarios::cluster::Cluster<'c>>::now(a0); }
    fn _execute<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: &scenarios::command::Command) { let _: Result<scenarios::tools::ToolOutput, scenarios::cluster::NotModelled> = <scenarios::cluster::Cluster<'c>>::execute(a0, a1); }
    fn _submit<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: &str) { let _: Result<Option<scenarios::tools::ToolOutput>, scenarios::cluster::NotModelled> = <scenarios::cluster::Cluster<'c>>::submit(a0, a1); }
    fn _time_of_day<'c>(a0: &scenarios::cluster::Cluster<'c>) { let _: i64 = <scenarios::cluster::Cluster<'c>>::time_of_day(a0); }
    fn _log_settings_of<'c>(a0: &scenarios::cluster::Cluster<'c>, a1: models::ids::Partition) { let _: models::replication::segments::LogSettings = <scenarios::cluster::Cluster<'c>>::log_settings_of(a0, a1); }
    fn _film<'c>(a0: &mut scenarios::cluster::Cluster<'c, scenarios::cluster::Journal<'c, '_>>) { let _: &mut scenarios::cluster::film::Film = <scenarios::cluster::Cluster<'c, scenarios::cluster::Journal<'c, '_>>>::film(a0); }
    fn _stop_film<'c>(a0: &mut scenarios::cluster::Cluster<'c, scenarios::cluster::Journal<'c, '_>>) { let _: () = <scenarios::cluster::Cluster<'c, scenarios::cluster::Journal<'c, '_>>>::stop_film(a0); }
    fn _grow<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: scenarios::scenario::room::Room) { let _: Result<(), scenarios::cluster::NotModelled> = <scenarios::cluster::Cluster<'c>>::grow(a0, a1); }
    fn _add_broker<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: models::ids::BrokerId) { let _: Result<(), scenarios::cluster::NotModelled> = <scenarios::cluster::Cluster<'c>>::add_broker(a0, a1); }
    fn _producer<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: &str, a2: bool) { let _: Result<models::ids::ClientId, scenarios::cluster::NotModelled> = <scenarios::cluster::Cluster<'c>>::producer(a0, a1, a2); }
    fn _notes<'c>(a0: &mut scenarios::cluster::Cluster<'c>) { let _: Vec<String> = <scenarios::cluster::Cluster<'c>>::notes(a0); }
    fn _background<'c>(a0: &mut scenarios::cluster::Cluster<'c>) { let _: Vec<String> = <scenarios::cluster::Cluster<'c>>::background(a0); }
    fn _news<'c>(a0: &mut scenarios::cluster::Cluster<'c, scenarios::cluster::Journal<'c, '_>>, a1: scenarios::cluster::After) { let _: Vec<String> = <scenarios::cluster::Cluster<'c, scenarios::cluster::Journal<'c, '_>>>::news(a0, a1); }
    fn _losses<'c>(a0: &scenarios::cluster::Cluster<'c, scenarios::cluster::Journal<'c, '_>>) { let _: Vec<scenarios::losses::Loss> = <scenarios::cluster::Cluster<'c, scenarios::cluster::Journal<'c, '_>>>::losses(a0); }
    fn _offer<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: models::ids::ClientId, a2: &scenarios::ids::TopicPartition, a3: &str, a4: models::message::Acks) { let _: bool = <scenarios::cluster::Cluster<'c>>::offer(a0, a1, a2, a3, a4); }
    fn _metadata_offset<'c>(a0: &scenarios::cluster::Cluster<'c>) { let _: i64 = <scenarios::cluster::Cluster<'c>>::metadata_offset(a0); }
    fn _partition_count<'c>(a0: &scenarios::cluster::Cluster<'c>, a1: &str) { let _: u32 = <scenarios::cluster::Cluster<'c>>::partition_count(a0, a1); }
    fn _admit_outside<'c>(a0: &mut scenarios::cluster::Cluster<'c>) { let _: Option<models::ids::RecordId> = <scenarios::cluster::Cluster<'c>>::admit_outside(a0); }
    fn _relay<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: models::ids::BrokerId, a2: models::ids::Partition, a3: models::message::Relayed) { let _: bool = <scenarios::cluster::Cluster<'c>>::relay(a0, a1, a2, a3); }
    fn _take_responses<'c>(a0: &mut scenarios::cluster::Cluster<'c>) { let _: Vec<(models::ids::BrokerId, models::message::Msg)> = <scenarios::cluster::Cluster<'c>>::take_responses(a0); }
    fn _world<'c>(a0: &scenarios::cluster::Cluster<'c>) { let _: &models::World<'c> = <scenarios::cluster::Cluster<'c>>::world(a0); }
    fn _settings<'c>(a0: &scenarios::cluster::Cluster<'c>) { let _: &scenarios::tools::configs::Given = <scenarios::cluster::Cluster<'c>>::settings(a0); }
    fn _transaction_rules<'c>(a0: &scenarios::cluster::Cluster<'c>) { let _: scenarios::cluster::outside::TransactionRules = <scenarios::cluster::Cluster<'c>>::transaction_rules(a0); }
    fn _has_controller<'c>(a0: &scenarios::cluster::Cluster<'c>) { let _: bool = <scenarios::cluster::Cluster<'c>>::has_controller(a0); }
    fn _next_due<'c>(a0: &scenarios::cluster::Cluster<'c>) { let _: sim_core::Instant = <scenarios::cluster::Cluster<'c>>::next_due(a0); }
    fn _content<'c>(a0: &scenarios::cluster::Cluster<'c>, a1: models::ids::RecordId) { let _: (Option<String>, String) = <scenarios::cluster::Cluster<'c>>::content(a0, a1); }
    fn _violations<'c>(a0: &scenarios::cluster::Cluster<'c>) { let _: &[(usize, checker::watch::Violation)] = <scenarios::cluster::Cluster<'c>>::violations(a0); }
    fn _take_entries<'c>(a0: &mut scenarios::cluster::Cluster<'c>) { let _: Vec<scenarios::cluster::Entry> = <scenarios::cluster::Cluster<'c>>::take_entries(a0); }
    fn _forget_steps<'c>(a0: &mut scenarios::cluster::Cluster<'c>) { let _: () = <scenarios::cluster::Cluster<'c>>::forget_steps(a0); }
    fn _create_for_client<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: &str, a2: &str) { let _: Option<String> = <scenarios::cluster::Cluster<'c>>::create_for_client(a0, a1, a2); }
    fn _save<'c>(a0: &mut scenarios::cluster::Cluster<'c>) { let _: scenarios::cluster::Saved<'c> = <scenarios::cluster::Cluster<'c>>::save(a0); }
    fn _restore<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: scenarios::cluster::Saved<'c>) { let _: () = <scenarios::cluster::Cluster<'c>>::restore(a0, a1); }
    fn _send_records<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: (&str, u32), a2: &[(Option<String>, Option<String>)], a3: models::message::Acks, a4: u8) { let _: Result<scenarios::command::ProduceResult, scenarios::cluster::NotModelled> = <scenarios::cluster::Cluster<'c>>::send_records(a0, a1, a2, a3, a4); }
    fn _open<'c>(a0: &'c scenarios::build::Built, a1: &'c scenarios::scenario::schema::Scenario, a2: u64) { let _: scenarios::cluster::Cluster<'c> = <scenarios::cluster::Cluster<'c>>::open(a0, a1, a2); }
    fn _owning<'c>(a0: scenarios::scenario::schema::Scenario, a1: u64) { let _: Result<scenarios::cluster::Cluster<'c>, scenarios::build::Refusal> = <scenarios::cluster::Cluster<'c>>::owning(a0, a1); }
    fn _owning_built<'c>(a0: scenarios::build::Built, a1: scenarios::scenario::schema::Scenario, a2: u64) { let _: scenarios::cluster::Cluster<'c> = <scenarios::cluster::Cluster<'c>>::owning_built(a0, a1, a2); }
    fn _scenario<'c>(a0: &scenarios::cluster::Cluster<'c>) { let _: &scenarios::scenario::schema::Scenario = <scenarios::cluster::Cluster<'c>>::scenario(a0); }
    fn _built<'c>(a0: &scenarios::cluster::Cluster<'c>) { let _: &scenarios::build::Built = <scenarios::cluster::Cluster<'c>>::built(a0); }
    fn _step<'c>(a0: &mut scenarios::cluster::Cluster<'c>) { let _: Option<String> = <scenarios::cluster::Cluster<'c>>::step(a0); }
    fn _settle<'c>(a0: &mut scenarios::cluster::Cluster<'c>) { let _: bool = <scenarios::cluster::Cluster<'c>>::settle(a0); }
    fn _produce<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: &str, a2: u32, a3: &str) { let _: Result<scenarios::command::ProduceResult, scenarios::cluster::NotModelled> = <scenarios::cluster::Cluster<'c>>::produce(a0, a1, a2, a3); }
    fn _produce_with_retries<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: (&str, u32), a2: &str, a3: u8) { let _: Result<scenarios::command::ProduceResult, scenarios::cluster::NotModelled> = <scenarios::cluster::Cluster<'c>>::produce_with_retries(a0, a1, a2, a3); }
    fn _send<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: (&str, u32), a2: &str, a3: models::message::Acks, a4: u8) { let _: Result<scenarios::command::ProduceResult, scenarios::cluster::NotModelled> = <scenarios::cluster::Cluster<'c>>::send(a0, a1, a2, a3, a4); }
    fn _consume<'c>(a0: &scenarios::cluster::Cluster<'c>, a1: &str) { let _: Vec<(scenarios::ids::TopicPartition, scenarios::ids::Offset, String)> = <scenarios::cluster::Cluster<'c>>::consume(a0, a1); }
    fn _view<'c>(a0: &scenarios::cluster::Cluster<'c>, a1: scenarios::view::Seen) { let _: scenarios::view::View<'_, 'c> = <scenarios::cluster::Cluster<'c>>::view(a0, a1); }
    fn _decisions<'c>(a0: &scenarios::cluster::Cluster<'c>) { let _: &[sim_core::trace::Decision<models::Kafka>] = <scenarios::cluster::Cluster<'c>>::decisions(a0); }
    fn _entries<'c>(a0: &scenarios::cluster::Cluster<'c>) { let _: &[scenarios::cluster::Entry] = <scenarios::cluster::Cluster<'c>>::entries(a0); }
    fn _group<'c>(a0: &scenarios::cluster::Cluster<'c>, a1: &str) { let _: Option<scenarios::tools::groups::GroupView> = <scenarios::cluster::Cluster<'c>>::group(a0, a1); }
    fn _all_groups<'c>(a0: &scenarios::cluster::Cluster<'c>) { let _: Vec<scenarios::tools::groups::GroupView> = <scenarios::cluster::Cluster<'c>>::all_groups(a0); }
    fn _wait<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: sim_core::Span) { let _: () = <scenarios::cluster::Cluster<'c>>::wait(a0, a1); }
    fn _change<'c>(a0: &mut scenarios::cluster::Cluster<'c>, a1: models::ids::BrokerId, a2: scenarios::cluster::ProcessChange) { let _: bool = <scenarios::cluster::Cluster<'c>>::change(a0, a1, a2); }
    fn _runs<'c>(a0: &scenarios::cluster::Cluster<'c>, a1: models::ids::BrokerId) { let _: bool = <scenarios::cluster::Cluster<'c>>::runs(a0, a1); }
    fn _new<'b>(a0: &'b scenarios::conform::Blueprint) { let _: scenarios::cluster::Cluster<'b, scenarios::conform::RecordingGuide> = <scenarios::cluster::Cluster<'b, scenarios::conform::RecordingGuide>>::new(a0); }
    fn _after_script<'c>(a0: scenarios::cluster::Cluster<'c>, a1: usize) { let _: scenarios::cluster::Cluster<'c> = <scenarios::cluster::Cluster<'c>>::after_script(a0, a1); }
};
const _: () = {
    fn _fields_of_effect(v: &scenarios::cluster::Effect) { let _: &String = &v.partition; let _: &u64 = &v.leaderless_us; let _: &u64 = &v.refused_us; let _: &bool = &v.is_led; let _: &bool = &v.is_writable; }
    fn _implemented_traits() where scenarios::cluster::Effect: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::cluster::Ended: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_line(v: &scenarios::cluster::Entry) { if let Some(scenarios::cluster::Entry::Line { step: f0, time: f1, about: f2, text: f3, .. }) = Some(v) { let _: &usize = f0; let _: &sim_core::Span = f1; let _: &scenarios::cluster::About = f2; let _: &String = f3; } }
    fn _fields_of_label(v: &scenarios::cluster::Entry) { if let Some(scenarios::cluster::Entry::Label { step: f0, time: f1, name: f2, values: f3, given: f4, groups: f5, .. }) = Some(v) { let _: &usize = f0; let _: &sim_core::Span = f1; let _: &String = f2; let _: &Vec<models::slots::Value> = f3; let _: &Option<scenarios::tools::configs::Given> = f4; let _: &Vec<scenarios::tools::groups::GroupView> = f5; } }
    fn _implemented_traits() where scenarios::cluster::Entry: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_exchange(v: &scenarios::cluster::Exchange) { let _: &String = &v.client; let _: &models::ids::BrokerId = &v.broker; let _: &String = &v.subject; let _: &scenarios::cluster::RequestKind = &v.kind; let _: &String = &v.request; let _: &scenarios::cluster::Moment = &v.sent; let _: &Option<scenarios::cluster::Responded> = &v.response; }
    fn _implemented_traits() where scenarios::cluster::Exchange: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_logfile(v: &scenarios::cluster::LogFile) { let _: &i64 = &v.base; let _: &Option<scenarios::tools::dump_log::Index> = &v.index; }
    fn _named(a0: &str) { let _: Option<scenarios::cluster::LogFile> = <scenarios::cluster::LogFile>::named(a0); }
    fn _implemented_traits() where scenarios::cluster::LogFile: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_moment(v: &scenarios::cluster::Moment) { let _: &usize = &v.step; let _: &sim_core::Span = &v.time; }
    fn _implemented_traits() where scenarios::cluster::Moment: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_notmodelled(v: &scenarios::cluster::NotModelled) { let _: &String = &v.0; }
    fn _implemented_traits() where scenarios::cluster::NotModelled: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_outage(v: &scenarios::cluster::Outage) { let _: &models::ids::Partition = &v.partition; let _: &sim_core::Span = &v.from; let _: &Option<sim_core::Span> = &v.to; }
    fn _implemented_traits() where scenarios::cluster::Outage: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::cluster::ProcessChange: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where scenarios::cluster::RequestKind: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_responded(v: &scenarios::cluster::Responded) { let _: &scenarios::cluster::Moment = &v.at; let _: &String = &v.text; let _: &bool = &v.is_success; }
    fn _implemented_traits() where scenarios::cluster::Responded: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_watched(v: &scenarios::cluster::Watched) { let _: &usize = &v.step; let _: &sim_core::Span = &v.time; let _: &String = &v.what; }
    fn _implemented_traits() where scenarios::cluster::Watched: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_createtopic(v: &scenarios::cluster::admin::Admin) { if let Some(scenarios::cluster::admin::Admin::CreateTopic { 0: f0, .. }) = Some(v) { let _: &scenarios::scenario::schema::Topic = f0; } }
    fn _fields_of_addpartitions(v: &scenarios::cluster::admin::Admin) { if let Some(scenarios::cluster::admin::Admin::AddPartitions { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &String = f0; let _: &u32 = f1; let _: &Vec<Vec<models::ids::BrokerId>> = f2; } }
    fn _fields_of_deletetopic(v: &scenarios::cluster::admin::Admin) { if let Some(scenarios::cluster::admin::Admin::DeleteTopic { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_alterconfigs(v: &scenarios::cluster::admin::Admin) { if let Some(scenarios::cluster::admin::Admin::AlterConfigs { topic: f0, broker: f1, set: f2, removed: f3, .. }) = Some(v) { let _: &Option<String> = f0; let _: &Option<models::ids::BrokerId> = f1; let _: &Vec<(String, String)> = f2; let _: &Vec<String> = f3; } }
    fn _fields_of_elect(v: &scenarios::cluster::admin::Admin) { if let Some(scenarios::cluster::admin::Admin::Elect { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::message::Election = f1; } }
    fn _fields_of_reassign(v: &scenarios::cluster::admin::Admin) { if let Some(scenarios::cluster::admin::Admin::Reassign { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &Option<Vec<models::ids::BrokerId>> = f1; } }
    fn _fields_of_deleterecords(v: &scenarios::cluster::admin::Admin) { if let Some(scenarios::cluster::admin::Admin::DeleteRecords { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::Partition = f1; let _: &Option<models::ids::Offset> = f2; } }
    fn _partition(a0: &scenarios::cluster::admin::Admin) { let _: Option<models::ids::Partition> = <scenarios::cluster::admin::Admin>::partition(a0); }
    fn _implemented_traits() where scenarios::cluster::admin::Admin: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_adminerror(v: &scenarios::cluster::admin::AdminError) { let _: &&'static str = &v.name; let _: &Option<String> = &v.message; }
    fn _new(a0: &'static str, a1: impl std::convert::Into<String>) { let _: scenarios::cluster::admin::AdminError = <scenarios::cluster::admin::AdminError>::new(a0, a1); }
    fn _implemented_traits() where scenarios::cluster::admin::AdminError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<models::message::Code> + std::convert::From<scenarios::cluster::NotModelled> + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_not_modelled() { let _: &&str = &scenarios::cluster::admin::NOT_MODELLED; } };
const _: () = { fn _implemented_traits() where scenarios::cluster::applications::ConsumerChange: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_consumersettings(v: &scenarios::cluster::applications::ConsumerSettings) { let _: &String = &v.client; let _: &String = &v.group; let _: &Option<String> = &v.instance; let _: &Vec<String> = &v.topics; let _: &scenarios::groups::Protocol = &v.protocol; let _: &models::coordinator::group::assignor::Assignor = &v.assignor; let _: &Vec<models::coordinator::group::assignor::Assignor> = &v.fallbacks; let _: &models::coordinator::group::assignor::Library = &v.library; let _: &scenarios::groups::Times = &v.times; let _: &bool = &v.follows_release; let _: &Option<sim_core::Span> = &v.auto_commit; let _: &bool = &v.commits_records; let _: &bool = &v.from_beginning; let _: &bool = &v.requires_offset; let _: &Option<sim_core::Span> = &v.reset_age; let _: &sim_core::Span = &v.metadata_age; let _: &scenarios::recording::Isolation = &v.isolation; }
    fn _new(a0: impl std::convert::Into<String>, a1: impl std::convert::Into<String>, a2: impl std::convert::Into<String>) { let _: scenarios::cluster::applications::ConsumerSettings = <scenarios::cluster::applications::ConsumerSettings>::new(a0, a1, a2); }
    fn _with_remote(a0: scenarios::cluster::applications::ConsumerSettings, a1: models::coordinator::group::assignor::Assignor) { let _: scenarios::cluster::applications::ConsumerSettings = <scenarios::cluster::applications::ConsumerSettings>::with_remote(a0, a1); }
    fn _implemented_traits() where scenarios::cluster::applications::ConsumerSettings: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_received(v: &scenarios::cluster::applications::Received) { let _: &scenarios::ids::TopicPartition = &v.partition; let _: &i64 = &v.offset; let _: &Option<String> = &v.key; let _: &String = &v.value; }
    fn _implemented_traits() where scenarios::cluster::applications::Received: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::cluster::film::Election: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_film(v: &scenarios::cluster::film::Film) { let _: &u64 = &v.begin; let _: &u64 = &v.end; let _: &std::collections::BTreeMap<u32, scenarios::cluster::film::Track<scenarios::cluster::film::NodeState>> = &v.nodes; let _: &scenarios::cluster::film::Track<Vec<scenarios::cluster::film::Link>> = &v.cuts; let _: &Vec<scenarios::cluster::film::PartitionFilm> = &v.partitions; let _: &scenarios::cluster::film::Track<Vec<scenarios::cluster::film::Gone>> = &v.losses; let _: &scenarios::cluster::film::Track<Vec<scenarios::cluster::film::Group>> = &v.groups; let _: &scenarios::cluster::film::Track<Vec<scenarios::cluster::film::Transaction>> = &v.transactions; }
    fn _forget_before(a0: &mut scenarios::cluster::film::Film, a1: u64) { let _: () = <scenarios::cluster::film::Film>::forget_before(a0, a1); }
    fn _implemented_traits() where scenarios::cluster::film::Film: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_gone(v: &scenarios::cluster::film::Gone) { let _: &String = &v.partition; let _: &usize = &v.count; let _: &bool = &v.is_promised; let _: &Vec<(u32, String)> = &v.records; }
    fn _implemented_traits() where scenarios::cluster::film::Gone: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_group(v: &scenarios::cluster::film::Group) { let _: &String = &v.name; let _: &String = &v.state; let _: &Vec<String> = &v.members; let _: &Vec<(String, Option<i64>, Option<i64>)> = &v.partitions; }
    fn _implemented_traits() where scenarios::cluster::film::Group: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_logs_max() { let _: &usize = &scenarios::cluster::film::LOGS_MAX; } };
const _: () = {
    fn _fields_of_logend(v: &scenarios::cluster::film::LogEnd) { let _: &u32 = &v.start; let _: &u32 = &v.committed; let _: &Vec<(u32, String)> = &v.records; }
    fn _implemented_traits() where scenarios::cluster::film::LogEnd: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_nodestate(v: &scenarios::cluster::film::NodeState) { let _: &scenarios::cluster::film::Process = &v.process; let _: &bool = &v.is_broker; let _: &bool = &v.is_live; let _: &bool = &v.is_stalled; }
    fn _implemented_traits() where scenarios::cluster::film::NodeState: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_partitionfilm(v: &scenarios::cluster::film::PartitionFilm) { let _: &String = &v.name; let _: &scenarios::cluster::film::Track<Option<scenarios::cluster::film::PartitionState>> = &v.state; let _: &std::collections::BTreeMap<u32, scenarios::cluster::film::Track<scenarios::cluster::film::LogEnd>> = &v.logs; }
    fn _implemented_traits() where scenarios::cluster::film::PartitionFilm: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_partitionstate(v: &scenarios::cluster::film::PartitionState) { let _: &Option<u32> = &v.leader; let _: &Option<u32> = &v.elected; let _: &scenarios::cluster::film::Election = &v.election; let _: &Vec<u32> = &v.replicas; let _: &Vec<u32> = &v.isr; let _: &Vec<u32> = &v.elr; let _: &usize = &v.min_isr; let _: &bool = &v.is_writable; }
    fn _implemented_traits() where scenarios::cluster::film::PartitionState: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _has_ended(a0: scenarios::cluster::film::Process) { let _: bool = <scenarios::cluster::film::Process>::has_ended(a0); }
    fn _implemented_traits() where scenarios::cluster::film::Process: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_records_max() { let _: &usize = &scenarios::cluster::film::RECORDS_MAX; } };
const _: () = {
    fn _set<T: std::cmp::PartialEq>(a0: &mut scenarios::cluster::film::Track<T>, a1: u64, a2: T) { let _: bool = <scenarios::cluster::film::Track<T>>::set(a0, a1, a2); }
    fn _at<T: std::cmp::PartialEq>(a0: &scenarios::cluster::film::Track<T>, a1: u64) { let _: Option<&T> = <scenarios::cluster::film::Track<T>>::at(a0, a1); }
    fn _last<T: std::cmp::PartialEq>(a0: &scenarios::cluster::film::Track<T>) { let _: Option<&T> = <scenarios::cluster::film::Track<T>>::last(a0); }
    fn _changes<T: std::cmp::PartialEq>(a0: &scenarios::cluster::film::Track<T>) { let _: &[(u64, T)] = <scenarios::cluster::film::Track<T>>::changes(a0); }
    fn _until<T: std::cmp::PartialEq>(a0: &scenarios::cluster::film::Track<T>, a1: u64) { let _: &[(u64, T)] = <scenarios::cluster::film::Track<T>>::until(a0, a1); }
    fn _values_mut<T: std::cmp::PartialEq>(a0: &mut scenarios::cluster::film::Track<T>) { let _: _ = <scenarios::cluster::film::Track<T>>::values_mut(a0); }
    fn _thin_out<T: std::cmp::PartialEq>(a0: &mut scenarios::cluster::film::Track<T>, a1: u64) { let _: () = <scenarios::cluster::film::Track<T>>::thin_out(a0, a1); }
    fn _forget_before<T: std::cmp::PartialEq>(a0: &mut scenarios::cluster::film::Track<T>, a1: u64) { let _: () = <scenarios::cluster::film::Track<T>>::forget_before(a0, a1); }
};
const _: () = {
    fn _fields_of_transaction(v: &scenarios::cluster::film::Transaction) { let _: &String = &v.id; let _: &&'static str = &v.state; let _: &u32 = &v.coordinator; }
    fn _implemented_traits() where scenarios::cluster::film::Transaction: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _shortened(a0: &str) { let _: String = scenarios::cluster::film::shortened(a0); } };
const _: () = { fn _constant_batch_records_max() { let _: &u32 = &scenarios::cluster::outside::BATCH_RECORDS_MAX; } };
const _: () = { fn _constant_offsets_topic() { let _: &&str = &scenarios::cluster::outside::OFFSETS_TOPIC; } };
const _: () = { fn _constant_records_end() { let _: &models::ids::RecordId = &scenarios::cluster::outside::RECORDS_END; } };
const _: () = { fn _constant_relay() { let _: &&str = &scenarios::cluster::outside::RELAY; } };
const _: () = { fn _constant_transactions_topic() { let _: &&str = &scenarios::cluster::outside::TRANSACTIONS_TOPIC; } };
const _: () = {
    fn _fields_of_transactionrules(v: &scenarios::cluster::outside::TransactionRules) { let _: &models::coordinator::txn::Version = &v.version; let _: &bool = &v.verifies; let _: &sim_core::Span = &v.check_interval; }
    fn _implemented_traits() where scenarios::cluster::outside::TransactionRules: std::clone::Clone + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _is_internal(a0: &str) { let _: bool = scenarios::cluster::outside::is_internal(a0); } };
const _: () = { fn _with_relay(a0: &scenarios::scenario::schema::Scenario) { let _: scenarios::scenario::schema::Scenario = scenarios::cluster::outside::with_relay(a0); } };
const _: () = { fn _sentences(a0: &[scenarios::cluster::Effect]) { let _: Vec<String> = scenarios::cluster::sentences(a0); } };
const _: () = { fn _timed_out(a0: scenarios::tools::Edition, a1: scenarios::tools::topics::AdminCall, a2: scenarios::tools::topics::Waited) { let _: scenarios::tools::ToolOutput = scenarios::cluster::timed_out(a0, a1, a2); } };
const _: () = {
    fn _fields_of_tool(v: &scenarios::command::Command) { if let Some(scenarios::command::Command::Tool { 0: f0, .. }) = Some(v) { let _: &Box<scenarios::command::tools::ToolCall> = f0; } }
    fn _fields_of_process(v: &scenarios::command::Command) { if let Some(scenarios::command::Command::Process { 0: f0, .. }) = Some(v) { let _: &scenarios::command::process::ProcessCommand = f0; } }
    fn _fields_of_client(v: &scenarios::command::Command) { if let Some(scenarios::command::Command::Client { 0: f0, .. }) = Some(v) { let _: &scenarios::command::client::ClientCommand = f0; } }
    fn _fields_of_ls(v: &scenarios::command::Command) { if let Some(scenarios::command::Command::Ls { 0: f0, .. }) = Some(v) { let _: &scenarios::command::files::Ls = f0; } }
    fn _fields_of_inspect(v: &scenarios::command::Command) { if let Some(scenarios::command::Command::Inspect { 0: f0, .. }) = Some(v) { let _: &scenarios::command::inspect::Inspect = f0; } }
    fn _fields_of_wait(v: &scenarios::command::Command) { if let Some(scenarios::command::Command::Wait { 0: f0, .. }) = Some(v) { let _: &sim_core::Span = f0; } }
    fn _parse(a0: scenarios::command::Words, a1: &scenarios::command::Context<'_>) { let _: Result<scenarios::command::Command, String> = <scenarios::command::Command>::parse(a0, a1); }
    fn _script(a0: &scenarios::command::Command, a1: &str) { let _: String = <scenarios::command::Command>::script(a0, a1); }
    fn _of_action(a0: &models::config::Config, a1: &sim_core::Action<models::Kafka>) { let _: Option<scenarios::command::Command> = <scenarios::command::Command>::of_action(a0, a1); }
    fn _creating(a0: &models::config::Config, a1: &scenarios::scenario::schema::Topic) { let _: Option<scenarios::command::Command> = <scenarios::command::Command>::creating(a0, a1); }
    fn _implemented_traits() where scenarios::command::Command: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<scenarios::command::tools::ToolCall> + std::convert::TryFrom<scenarios::command::Words> + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::str::FromStr {}
};
const _: () = {
    fn _fields_of_context<'c>(v: &scenarios::command::Context<'c>) { let _: &&'c scenarios::command::Nodes = &v.nodes; let _: &Option<models::ids::BrokerId> = &v.container; let _: &&'c str = &v.comment; let _: &scenarios::command::ReadFile<'c> = &v.read_file; }
    fn _of<'c>(a0: &'c scenarios::command::Nodes) { let _: scenarios::command::Context<'c> = <scenarios::command::Context<'c>>::of(a0); }
};
const _: () = {
    fn _fields_of_file(v: &scenarios::command::Input) { if let Some(scenarios::command::Input::File { name: f0, content: f1, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; } }
    fn _fields_of_line(v: &scenarios::command::Input) { if let Some(scenarios::command::Input::Line { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _implemented_traits() where scenarios::command::Input: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new(a0: &[models::ids::BrokerId], a1: Option<&[models::ids::BrokerId]>) { let _: scenarios::command::Nodes = <scenarios::command::Nodes>::new(a0, a1); }
    fn _all(a0: &scenarios::command::Nodes) { let _: &[models::ids::BrokerId] = <scenarios::command::Nodes>::all(a0); }
    fn _brokers(a0: &scenarios::command::Nodes) { let _: &[models::ids::BrokerId] = <scenarios::command::Nodes>::brokers(a0); }
    fn _node(a0: &scenarios::command::Nodes, a1: &str) { let _: Option<models::ids::BrokerId> = <scenarios::command::Nodes>::node(a0, a1); }
    fn _broker(a0: &scenarios::command::Nodes, a1: &str) { let _: Option<models::ids::BrokerId> = <scenarios::command::Nodes>::broker(a0, a1); }
    fn _process_id(a0: models::ids::BrokerId) { let _: u32 = <scenarios::command::Nodes>::process_id(a0); }
    fn _learn(a0: &mut scenarios::command::Nodes, a1: &str) { let _: () = <scenarios::command::Nodes>::learn(a0, a1); }
    fn _of(a0: &scenarios::scenario::schema::Scenario) { let _: scenarios::command::Nodes = <scenarios::command::Nodes>::of(a0); }
    fn _implemented_traits() where scenarios::command::Nodes: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_at(v: &scenarios::command::ProduceResult) { if let Some(scenarios::command::ProduceResult::At { 0: f0, 1: f1, .. }) = Some(v) { let _: &scenarios::ids::PartitionIndex = f0; let _: &scenarios::ids::Offset = f1; } }
    fn _fields_of_error(v: &scenarios::command::ProduceResult) { if let Some(scenarios::command::ProduceResult::Error { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _implemented_traits() where scenarios::command::ProduceResult: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::str::FromStr {}
};
const _: () = {
    fn _fields_of_words(v: &scenarios::command::Words) { let _: &String = &v.program; let _: &Vec<String> = &v.args; let _: &Vec<scenarios::command::Input> = &v.inputs; let _: &bool = &v.is_background; }
    fn _new(a0: &str, a1: impl std::iter::IntoIterator<Item = impl std::convert::Into<String>>) { let _: scenarios::command::Words = <scenarios::command::Words>::new(a0, a1); }
    fn _with(a0: scenarios::command::Words, a1: &str, a2: impl std::string::ToString) { let _: scenarios::command::Words = <scenarios::command::Words>::with(a0, a1, a2); }
    fn _with_some(a0: scenarios::command::Words, a1: &str, a2: Option<impl std::string::ToString>) { let _: scenarios::command::Words = <scenarios::command::Words>::with_some(a0, a1, a2); }
    fn _with_file(a0: scenarios::command::Words, a1: &str, a2: &str, a3: String) { let _: scenarios::command::Words = <scenarios::command::Words>::with_file(a0, a1, a2, a3); }
    fn _flag(a0: &scenarios::command::Words, a1: &str) { let _: Option<&str> = <scenarios::command::Words>::flag(a0, a1); }
    fn _flags(a0: &scenarios::command::Words, a1: &str) { let _: Vec<&str> = <scenarios::command::Words>::flags(a0, a1); }
    fn _has(a0: &scenarios::command::Words, a1: &str) { let _: bool = <scenarios::command::Words>::has(a0, a1); }
    fn _file(a0: &scenarios::command::Words, a1: &str) { let _: Option<&str> = <scenarios::command::Words>::file(a0, a1); }
    fn _lines(a0: &scenarios::command::Words) { let _: _ = <scenarios::command::Words>::lines(a0); }
    fn _line(a0: &scenarios::command::Words) { let _: String = <scenarios::command::Words>::line(a0); }
    fn _script(a0: &scenarios::command::Words, a1: &str) { let _: String = <scenarios::command::Words>::script(a0, a1); }
    fn _implemented_traits() where scenarios::command::Words: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::str::FromStr {}
};
const _: () = { fn _constant_actions() { let _: &[(&str, &str); 5] = &scenarios::command::client::ACTIONS; } };
const _: () = {
    fn _fields_of_produce(v: &scenarios::command::client::ClientCommand) { if let Some(scenarios::command::client::ClientCommand::Produce { 0: f0, .. }) = Some(v) { let _: &scenarios::command::client::Produce = f0; } }
    fn _fields_of_consume(v: &scenarios::command::client::ClientCommand) { if let Some(scenarios::command::client::ClientCommand::Consume { 0: f0, 1: f1, .. }) = Some(v) { let _: &scenarios::ids::TopicPartition = f0; let _: &scenarios::recording::Isolation = f1; } }
    fn _fields_of_join(v: &scenarios::command::client::ClientCommand) { if let Some(scenarios::command::client::ClientCommand::Join { name: f0, topics: f1, properties: f2, .. }) = Some(v) { let _: &String = f0; let _: &Vec<String> = f1; let _: &scenarios::command::client::Properties = f2; } }
    fn _fields_of_change(v: &scenarios::command::client::ClientCommand) { if let Some(scenarios::command::client::ClientCommand::Change { 0: f0, 1: f1, .. }) = Some(v) { let _: &scenarios::cluster::applications::ConsumerChange = f0; let _: &String = f1; } }
    fn _fields_of_poll(v: &scenarios::command::client::ClientCommand) { if let Some(scenarios::command::client::ClientCommand::Poll { 0: f0, 1: f1, .. }) = Some(v) { let _: &String = f0; let _: &Option<u32> = f1; } }
    fn _fields_of_begin(v: &scenarios::command::client::ClientCommand) { if let Some(scenarios::command::client::ClientCommand::Begin { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_transact(v: &scenarios::command::client::ClientCommand) { if let Some(scenarios::command::client::ClientCommand::Transact { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &String = f0; let _: &scenarios::scenario::event::Transacting = f1; let _: &scenarios::command::client::Properties = f2; } }
    fn _implemented_traits() where scenarios::command::client::ClientCommand: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_produce(v: &scenarios::command::client::Produce) { let _: &String = &v.topic; let _: &Option<u32> = &v.partition; let _: &Option<String> = &v.key; let _: &Vec<Option<String>> = &v.values; let _: &Option<String> = &v.client; let _: &Option<u32> = &v.batches_of; let _: &scenarios::command::client::Properties = &v.properties; }
    fn _new(a0: scenarios::ids::TopicPartition, a1: Option<String>, a2: Vec<Option<String>>) { let _: scenarios::command::client::Produce = <scenarios::command::client::Produce>::new(a0, a1, a2); }
    fn _named_partition(a0: &scenarios::command::client::Produce) { let _: Option<scenarios::ids::TopicPartition> = <scenarios::command::client::Produce>::named_partition(a0); }
    fn _target(a0: &scenarios::command::client::Produce) { let _: String = <scenarios::command::client::Produce>::target(a0); }
    fn _implemented_traits() where scenarios::command::client::Produce: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_directory(v: &scenarios::command::files::Directory) { let _: &models::ids::BrokerId = &v.broker; let _: &Option<scenarios::ids::TopicPartition> = &v.partition; }
    fn _implemented_traits() where scenarios::command::files::Directory: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_ls(v: &scenarios::command::files::Ls) { let _: &String = &v.path; let _: &scenarios::command::files::Directory = &v.directory; let _: &scenarios::tools::files::Listed = &v.form; }
    fn _implemented_traits() where scenarios::command::files::Ls: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_segmentpath(v: &scenarios::command::files::SegmentPath) { let _: &String = &v.path; let _: &models::ids::BrokerId = &v.broker; let _: &scenarios::ids::TopicPartition = &v.partition; let _: &scenarios::cluster::LogFile = &v.file; }
    fn _implemented_traits() where scenarios::command::files::SegmentPath: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_containers(v: &scenarios::command::inspect::Containers) { let _: &Vec<models::ids::BrokerId> = &v.nodes; let _: &bool = &v.has_exited; let _: &String = &v.name; let _: &String = &v.format; }
    fn _implemented_traits() where scenarios::command::inspect::Containers: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _at(a0: &str) { let _: Option<scenarios::command::inspect::DataFile> = <scenarios::command::inspect::DataFile>::at(a0); }
    fn _implemented_traits() where scenarios::command::inspect::DataFile: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_inspect(v: &scenarios::command::inspect::Inspect) { let _: &scenarios::command::Words = &v.words; let _: &scenarios::command::inspect::Target = &v.target; }
    fn _implemented_traits() where scenarios::command::inspect::Inspect: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_containers(v: &scenarios::command::inspect::Target) { if let Some(scenarios::command::inspect::Target::Containers { 0: f0, .. }) = Some(v) { let _: &scenarios::command::inspect::Containers = f0; } }
    fn _fields_of_file(v: &scenarios::command::inspect::Target) { if let Some(scenarios::command::inspect::Target::File { 0: f0, 1: f1, .. }) = Some(v) { let _: &scenarios::command::files::Directory = f0; let _: &scenarios::command::inspect::DataFile = f1; } }
    fn _fields_of_children(v: &scenarios::command::inspect::Target) { if let Some(scenarios::command::inspect::Target::Children { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_data(v: &scenarios::command::inspect::Target) { if let Some(scenarios::command::inspect::Target::Data { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _implemented_traits() where scenarios::command::inspect::Target: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _is_for_cluster(a0: &str) { let _: bool = scenarios::command::is_for_cluster(a0); } };
const _: () = { fn _implemented_traits() where scenarios::command::process::DiskChange: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_faults() { let _: &[(&str, &str); 7] = &scenarios::command::process::FAULTS; } };
const _: () = {
    fn _fields_of_slow(v: &scenarios::command::process::LinkChange) { if let Some(scenarios::command::process::LinkChange::Slow { 0: f0, .. }) = Some(v) { let _: &sim_core::Span = f0; } }
    fn _implemented_traits() where scenarios::command::process::LinkChange: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_change(v: &scenarios::command::process::ProcessCommand) { if let Some(scenarios::command::process::ProcessCommand::Change { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &scenarios::cluster::ProcessChange = f0; let _: &Vec<scenarios::recording::Process> = f1; let _: &Vec<String> = f2; } }
    fn _fields_of_restart(v: &scenarios::command::process::ProcessCommand) { if let Some(scenarios::command::process::ProcessCommand::Restart { 0: f0, 1: f1, .. }) = Some(v) { let _: &Vec<scenarios::recording::Process> = f0; let _: &Vec<String> = f1; } }
    fn _fields_of_disk(v: &scenarios::command::process::ProcessCommand) { if let Some(scenarios::command::process::ProcessCommand::Disk { 0: f0, 1: f1, .. }) = Some(v) { let _: &scenarios::command::process::DiskChange = f0; let _: &models::ids::BrokerId = f1; } }
    fn _fields_of_link(v: &scenarios::command::process::ProcessCommand) { if let Some(scenarios::command::process::ProcessCommand::Link { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &scenarios::command::process::LinkChange = f0; let _: &models::ids::BrokerId = f1; let _: &models::ids::BrokerId = f2; } }
    fn _fields_of_links(v: &scenarios::command::process::ProcessCommand) { if let Some(scenarios::command::process::ProcessCommand::Links { 0: f0, 1: f1, .. }) = Some(v) { let _: &scenarios::command::process::LinkChange = f0; let _: &models::ids::BrokerId = f1; } }
    fn _fields_of_snapshot(v: &scenarios::command::process::ProcessCommand) { if let Some(scenarios::command::process::ProcessCommand::Snapshot { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _change(a0: scenarios::cluster::ProcessChange, a1: models::ids::BrokerId) { let _: scenarios::command::process::ProcessCommand = <scenarios::command::process::ProcessCommand>::change(a0, a1); }
    fn _implemented_traits() where scenarios::command::process::ProcessCommand: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_topics(v: &scenarios::command::tools::Tool) { if let Some(scenarios::command::tools::Tool::Topics { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::admin::Topics = f0; } }
    fn _fields_of_configs(v: &scenarios::command::tools::Tool) { if let Some(scenarios::command::tools::Tool::Configs { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::admin::Configs = f0; } }
    fn _fields_of_leaderelection(v: &scenarios::command::tools::Tool) { if let Some(scenarios::command::tools::Tool::LeaderElection { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::admin::LeaderElection = f0; } }
    fn _fields_of_reassignpartitions(v: &scenarios::command::tools::Tool) { if let Some(scenarios::command::tools::Tool::ReassignPartitions { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::admin::ReassignPartitions = f0; } }
    fn _fields_of_deleterecords(v: &scenarios::command::tools::Tool) { if let Some(scenarios::command::tools::Tool::DeleteRecords { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::admin::DeleteRecords = f0; } }
    fn _fields_of_getoffsets(v: &scenarios::command::tools::Tool) { if let Some(scenarios::command::tools::Tool::GetOffsets { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::admin::GetOffsets = f0; } }
    fn _fields_of_consumergroups(v: &scenarios::command::tools::Tool) { if let Some(scenarios::command::tools::Tool::ConsumerGroups { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::groups::ConsumerGroups = f0; } }
    fn _fields_of_transactions(v: &scenarios::command::tools::Tool) { if let Some(scenarios::command::tools::Tool::Transactions { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::groups::Transactions = f0; } }
    fn _fields_of_consoleproducer(v: &scenarios::command::tools::Tool) { if let Some(scenarios::command::tools::Tool::ConsoleProducer { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::clients::ConsoleProducer = f0; } }
    fn _fields_of_consoleconsumer(v: &scenarios::command::tools::Tool) { if let Some(scenarios::command::tools::Tool::ConsoleConsumer { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::clients::ConsoleConsumer = f0; } }
    fn _fields_of_verifiableproducer(v: &scenarios::command::tools::Tool) { if let Some(scenarios::command::tools::Tool::VerifiableProducer { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::clients::VerifiableProducer = f0; } }
    fn _fields_of_verifiableconsumer(v: &scenarios::command::tools::Tool) { if let Some(scenarios::command::tools::Tool::VerifiableConsumer { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::clients::VerifiableConsumer = f0; } }
    fn _fields_of_logdirs(v: &scenarios::command::tools::Tool) { if let Some(scenarios::command::tools::Tool::LogDirs { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::nodes::LogDirs = f0; } }
    fn _fields_of_metadataquorum(v: &scenarios::command::tools::Tool) { if let Some(scenarios::command::tools::Tool::MetadataQuorum { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::nodes::MetadataQuorum = f0; } }
    fn _fields_of_features(v: &scenarios::command::tools::Tool) { if let Some(scenarios::command::tools::Tool::Features { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::nodes::Features = f0; } }
    fn _fields_of_storage(v: &scenarios::command::tools::Tool) { if let Some(scenarios::command::tools::Tool::Storage { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::nodes::Storage = f0; } }
    fn _fields_of_dumplog(v: &scenarios::command::tools::Tool) { if let Some(scenarios::command::tools::Tool::DumpLog { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::nodes::DumpLog = f0; } }
    fn _fields_of_help(v: &scenarios::command::tools::Tool) { if let Some(scenarios::command::tools::Tool::Help { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _is_admin(a0: &scenarios::command::tools::Tool) { let _: bool = <scenarios::command::tools::Tool>::is_admin(a0); }
    fn _implemented_traits() where scenarios::command::tools::Tool: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_toolcall(v: &scenarios::command::tools::ToolCall) { let _: &scenarios::command::Words = &v.words; let _: &scenarios::command::tools::Tool = &v.tool; let _: &String = &v.bootstrap; let _: &Vec<models::ids::BrokerId> = &v.servers; let _: &Vec<String> = &v.ignored; }
    fn _implemented_traits() where scenarios::command::tools::ToolCall: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::TryFrom<scenarios::command::Words> + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_configs(v: &scenarios::command::tools::admin::Configs) { let _: &bool = &v.alter; let _: &bool = &v.describe; let _: &bool = &v.all; let _: &Option<String> = &v.entity_type; let _: &Option<String> = &v.entity_name; let _: &bool = &v.entity_default; let _: &Option<String> = &v.topic; let _: &Option<String> = &v.broker; let _: &bool = &v.broker_defaults; let _: &Option<scenarios::command::client::Properties> = &v.add_config; let _: &Option<scenarios::command::client::Properties> = &v.add_config_file; let _: &Vec<String> = &v.delete_config; }
    fn _implemented_traits() where scenarios::command::tools::admin::Configs: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_deleterecords(v: &scenarios::command::tools::admin::DeleteRecords) { let _: &scenarios::command::tools::values::List<(scenarios::ids::TopicPartition, Option<u32>)> = &v.offset_json_file; }
    fn _implemented_traits() where scenarios::command::tools::admin::DeleteRecords: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_getoffsets(v: &scenarios::command::tools::admin::GetOffsets) { let _: &Option<scenarios::command::tools::values::Pattern> = &v.topic; let _: &Vec<u32> = &v.partitions; let _: &Vec<scenarios::command::tools::values::PartitionPattern> = &v.topic_partitions; let _: &scenarios::command::tools::admin::Position = &v.time; let _: &bool = &v.exclude_internal_topics; }
    fn _implemented_traits() where scenarios::command::tools::admin::GetOffsets: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_leaderelection(v: &scenarios::command::tools::admin::LeaderElection) { let _: &scenarios::tools::election::ElectionType = &v.election_type; }
    fn _partitions(a0: &scenarios::command::tools::admin::LeaderElection) { let _: Option<Vec<scenarios::ids::TopicPartition>> = <scenarios::command::tools::admin::LeaderElection>::partitions(a0); }
    fn _implemented_traits() where scenarios::command::tools::admin::LeaderElection: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_time(v: &scenarios::command::tools::admin::Position) { if let Some(scenarios::command::tools::admin::Position::Time { 0: f0, .. }) = Some(v) { let _: &i64 = f0; } }
    fn _implemented_traits() where scenarios::command::tools::admin::Position: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_reassignpartitions(v: &scenarios::command::tools::admin::ReassignPartitions) { let _: &bool = &v.generate; let _: &bool = &v.execute; let _: &bool = &v.verify; let _: &bool = &v.cancel; let _: &bool = &v.list; let _: &Option<scenarios::command::tools::values::Plan> = &v.reassignment_json_file; let _: &Option<scenarios::command::tools::values::List<String>> = &v.topics_to_move_json_file; let _: &Vec<models::ids::BrokerId> = &v.broker_list; let _: &bool = &v.additional; let _: &bool = &v.preserve_throttles; let _: &Option<String> = &v.throttle; let _: &Option<String> = &v.replica_alter_log_dirs_throttle; }
    fn _implemented_traits() where scenarios::command::tools::admin::ReassignPartitions: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_topics(v: &scenarios::command::tools::admin::Topics) { let _: &bool = &v.create; let _: &bool = &v.alter; let _: &bool = &v.delete; let _: &bool = &v.describe; let _: &bool = &v.list; let _: &Option<scenarios::command::tools::values::Pattern> = &v.topic; let _: &Option<u32> = &v.partitions; let _: &Option<u32> = &v.replication_factor; let _: &Option<scenarios::command::tools::values::List<Vec<models::ids::BrokerId>>> = &v.replica_assignment; let _: &Vec<(String, String)> = &v.config; let _: &bool = &v.if_not_exists; let _: &bool = &v.if_exists; let _: &bool = &v.exclude_internal; let _: &bool = &v.topics_with_overrides; }
    fn _filter(a0: &scenarios::command::tools::admin::Topics) { let _: scenarios::tools::describe::Filter = <scenarios::command::tools::admin::Topics>::filter(a0); }
    fn _name(a0: &scenarios::command::tools::admin::Topics) { let _: &str = <scenarios::command::tools::admin::Topics>::name(a0); }
    fn _implemented_traits() where scenarios::command::tools::admin::Topics: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::command::tools::clients::ClientProperties: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_consoleconsumer(v: &scenarios::command::tools::clients::ConsoleConsumer) { let _: &Option<String> = &v.topic; let _: &Option<scenarios::command::tools::values::Pattern> = &v.include; let _: &Option<u32> = &v.partition; let _: &Option<scenarios::command::tools::clients::First> = &v.offset; let _: &bool = &v.from_beginning; let _: &Option<i64> = &v.max_messages; let _: &Option<u64> = &v.timeout_ms; }
    fn _properties(a0: &scenarios::command::tools::clients::ConsoleConsumer) { let _: scenarios::command::client::Properties = <scenarios::command::tools::clients::ConsoleConsumer>::properties(a0); }
    fn _form(a0: &scenarios::command::tools::clients::ConsoleConsumer) { let _: _ = <scenarios::command::tools::clients::ConsoleConsumer>::form(a0); }
    fn _implemented_traits() where scenarios::command::tools::clients::ConsoleConsumer: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_consoleproducer(v: &scenarios::command::tools::clients::ConsoleProducer) { let _: &String = &v.topic; let _: &bool = &v.sync; }
    fn _properties(a0: &scenarios::command::tools::clients::ConsoleProducer) { let _: scenarios::command::client::Properties = <scenarios::command::tools::clients::ConsoleProducer>::properties(a0); }
    fn _reader(a0: &scenarios::command::tools::clients::ConsoleProducer) { let _: _ = <scenarios::command::tools::clients::ConsoleProducer>::reader(a0); }
    fn _implemented_traits() where scenarios::command::tools::clients::ConsoleProducer: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_at(v: &scenarios::command::tools::clients::First) { if let Some(scenarios::command::tools::clients::First::At { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::admin::Position = f0; } }
    fn _fields_of_offset(v: &scenarios::command::tools::clients::First) { if let Some(scenarios::command::tools::clients::First::Offset { 0: f0, .. }) = Some(v) { let _: &u32 = f0; } }
    fn _implemented_traits() where scenarios::command::tools::clients::First: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_verifiableconsumer(v: &scenarios::command::tools::clients::VerifiableConsumer) { let _: &String = &v.topic; let _: &Option<i64> = &v.max_messages; let _: &bool = &v.verbose; let _: &bool = &v.enable_autocommit; }
    fn _properties(a0: &scenarios::command::tools::clients::VerifiableConsumer) { let _: scenarios::command::client::Properties = <scenarios::command::tools::clients::VerifiableConsumer>::properties(a0); }
    fn _implemented_traits() where scenarios::command::tools::clients::VerifiableConsumer: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_verifiableproducer(v: &scenarios::command::tools::clients::VerifiableProducer) { let _: &String = &v.topic; let _: &u32 = &v.max_messages; let _: &i64 = &v.throughput; let _: &Option<models::message::Acks> = &v.acks; let _: &Option<u32> = &v.value_prefix; let _: &Option<u32> = &v.repeating_keys; }
    fn _properties(a0: &scenarios::command::tools::clients::VerifiableProducer) { let _: scenarios::command::client::Properties = <scenarios::command::tools::clients::VerifiableProducer>::properties(a0); }
    fn _implemented_traits() where scenarios::command::tools::clients::VerifiableProducer: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _flags_of(a0: &str) { let _: Vec<String> = scenarios::command::tools::flags_of(a0); } };
const _: () = {
    fn _fields_of_consumergroups(v: &scenarios::command::tools::groups::ConsumerGroups) { let _: &bool = &v.list; let _: &bool = &v.describe; let _: &bool = &v.reset_offsets; let _: &bool = &v.delete; let _: &bool = &v.delete_offsets; let _: &Vec<String> = &v.group; let _: &bool = &v.all_groups; let _: &Vec<scenarios::command::tools::values::Scope> = &v.topic; let _: &bool = &v.all_topics; let _: &Option<Vec<String>> = &v.state; let _: &Option<Vec<String>> = &v.kind; let _: &scenarios::command::tools::groups::ResetTarget = &v.target; let _: &bool = &v.execute; let _: &bool = &v.dry_run; let _: &bool = &v.export; }
    fn _misuse(a0: &scenarios::command::tools::groups::ConsumerGroups, a1: scenarios::tools::Release) { let _: Option<String> = <scenarios::command::tools::groups::ConsumerGroups>::misuse(a0, a1); }
    fn _table(a0: &scenarios::command::tools::groups::ConsumerGroups) { let _: scenarios::tools::groups::GroupTable = <scenarios::command::tools::groups::ConsumerGroups>::table(a0); }
    fn _implemented_traits() where scenarios::command::tools::groups::ConsumerGroups: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_resettarget(v: &scenarios::command::tools::groups::ResetTarget) { let _: &Option<i64> = &v.to_offset; let _: &Option<String> = &v.to_datetime; let _: &Option<String> = &v.by_duration; let _: &bool = &v.to_earliest; let _: &bool = &v.to_latest; let _: &bool = &v.to_current; let _: &Option<i64> = &v.shift_by; let _: &Option<String> = &v.from_file; }
    fn _given(a0: &scenarios::command::tools::groups::ResetTarget) { let _: Vec<&'static str> = <scenarios::command::tools::groups::ResetTarget>::given(a0); }
    fn _implemented_traits() where scenarios::command::tools::groups::ResetTarget: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_list(v: &scenarios::command::tools::groups::TransactionVerb) { if let Some(scenarios::command::tools::groups::TransactionVerb::List { duration_filter: f0, transactional_id_pattern: f1, .. }) = Some(v) { let _: &Option<u64> = f0; let _: &Option<scenarios::command::tools::values::Pattern> = f1; } }
    fn _fields_of_describe(v: &scenarios::command::tools::groups::TransactionVerb) { if let Some(scenarios::command::tools::groups::TransactionVerb::Describe { transactional_id: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_describeproducers(v: &scenarios::command::tools::groups::TransactionVerb) { if let Some(scenarios::command::tools::groups::TransactionVerb::DescribeProducers { topic: f0, partition: f1, broker_id: f2, .. }) = Some(v) { let _: &String = f0; let _: &u32 = f1; let _: &Option<models::ids::BrokerId> = f2; } }
    fn _fields_of_findhanging(v: &scenarios::command::tools::groups::TransactionVerb) { if let Some(scenarios::command::tools::groups::TransactionVerb::FindHanging { broker_id: f0, topic: f1, partition: f2, max_transaction_timeout: f3, .. }) = Some(v) { let _: &Option<models::ids::BrokerId> = f0; let _: &Option<String> = f1; let _: &Option<u32> = f2; let _: &u64 = f3; } }
    fn _fields_of_abort(v: &scenarios::command::tools::groups::TransactionVerb) { if let Some(scenarios::command::tools::groups::TransactionVerb::Abort { topic: f0, partition: f1, start_offset: f2, .. }) = Some(v) { let _: &String = f0; let _: &u32 = f1; let _: &i64 = f2; } }
    fn _fields_of_forceterminate(v: &scenarios::command::tools::groups::TransactionVerb) { if let Some(scenarios::command::tools::groups::TransactionVerb::ForceTerminate { transactional_id: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _implemented_traits() where scenarios::command::tools::groups::TransactionVerb: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_transactions(v: &scenarios::command::tools::groups::Transactions) { let _: &scenarios::command::tools::groups::TransactionVerb = &v.verb; }
    fn _implemented_traits() where scenarios::command::tools::groups::Transactions: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _names() { let _: _ = scenarios::command::tools::names(); } };
const _: () = {
    fn _fields_of_dumplog(v: &scenarios::command::tools::nodes::DumpLog) { let _: &bool = &v.print_data_log; let _: &Vec<scenarios::command::files::SegmentPath> = &v.segments; }
    fn _implemented_traits() where scenarios::command::tools::nodes::DumpLog: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::command::tools::nodes::Features: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_format(v: &scenarios::command::tools::nodes::Format) { let _: &Option<String> = &v.cluster_id; let _: &bool = &v.ignore_formatted; let _: &bool = &v.standalone; let _: &Option<String> = &v.initial_controllers; let _: &models::ids::BrokerId = &v.node; }
    fn _implemented_traits() where scenarios::command::tools::nodes::Format: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_logdirs(v: &scenarios::command::tools::nodes::LogDirs) { let _: &Vec<models::ids::BrokerId> = &v.broker_list; let _: &Vec<String> = &v.topic_list; }
    fn _implemented_traits() where scenarios::command::tools::nodes::LogDirs: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_metadataquorum(v: &scenarios::command::tools::nodes::MetadataQuorum) { let _: &scenarios::command::tools::nodes::QuorumVerb = &v.verb; }
    fn _implemented_traits() where scenarios::command::tools::nodes::MetadataQuorum: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_describe(v: &scenarios::command::tools::nodes::QuorumVerb) { if let Some(scenarios::command::tools::nodes::QuorumVerb::Describe { status: f0, replication: f1, .. }) = Some(v) { let _: &bool = f0; let _: &bool = f1; } }
    fn _fields_of_addcontroller(v: &scenarios::command::tools::nodes::QuorumVerb) { if let Some(scenarios::command::tools::nodes::QuorumVerb::AddController { controller: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_removecontroller(v: &scenarios::command::tools::nodes::QuorumVerb) { if let Some(scenarios::command::tools::nodes::QuorumVerb::RemoveController { controller_id: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _implemented_traits() where scenarios::command::tools::nodes::QuorumVerb: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_storage(v: &scenarios::command::tools::nodes::Storage) { let _: &scenarios::command::tools::nodes::StorageVerb = &v.verb; }
    fn _implemented_traits() where scenarios::command::tools::nodes::Storage: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_format(v: &scenarios::command::tools::nodes::StorageVerb) { if let Some(scenarios::command::tools::nodes::StorageVerb::Format { 0: f0, .. }) = Some(v) { let _: &scenarios::command::tools::nodes::Format = f0; } }
    fn _implemented_traits() where scenarios::command::tools::nodes::StorageVerb: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _matches(a0: &scenarios::command::tools::values::PartitionPattern, a1: &scenarios::ids::TopicPartition) { let _: bool = <scenarios::command::tools::values::PartitionPattern>::matches(a0, a1); }
    fn _implemented_traits() where scenarios::command::tools::values::PartitionPattern: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_pattern(v: &scenarios::command::tools::values::Pattern) { let _: &String = &v.text; }
    fn _matches(a0: &scenarios::command::tools::values::Pattern, a1: &str) { let _: bool = <scenarios::command::tools::values::Pattern>::matches(a0, a1); }
    fn _implemented_traits() where scenarios::command::tools::values::Pattern: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_plan(v: &scenarios::command::tools::values::Plan) { let _: &Vec<scenarios::tools::reassign::Row> = &v.targets; let _: &Vec<scenarios::command::tools::values::FolderMove> = &v.folders; }
    fn _implemented_traits() where scenarios::command::tools::values::Plan: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_scope(v: &scenarios::command::tools::values::Scope) { let _: &String = &v.text; let _: &String = &v.topic; let _: &Vec<u32> = &v.partitions; }
    fn _implemented_traits() where scenarios::command::tools::values::Scope: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_account(v: &scenarios::compare::Account) { let _: &usize = &v.steps; let _: &usize = &v.messages; let _: &sim_core::Span = &v.time; let _: &Vec<scenarios::compare::Unserved> = &v.outages; }
    fn _implemented_traits() where scenarios::compare::Account: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::compare::Counted: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_difference<'s>(v: &scenarios::compare::Difference<'s>) { let _: &Option<&'s scenarios::compare::Row> = &v.after; let _: &Vec<Vec<&'s scenarios::compare::Row>> = &v.cells; }
    fn _step(a0: &scenarios::compare::Difference<'_>) { let _: usize = <scenarios::compare::Difference<'_>>::step(a0); }
};
const _: () = {
    fn _apply(a0: scenarios::compare::Plane, a1: &mut scenarios::scenario::schema::Scenario) { let _: () = <scenarios::compare::Plane>::apply(a0, a1); }
    fn _implemented_traits() where scenarios::compare::Plane: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_row(v: &scenarios::compare::Row) { let _: &usize = &v.step; let _: &Option<sim_core::Span> = &v.time; let _: &scenarios::cluster::About = &v.about; let _: &String = &v.text; }
    fn _implemented_traits() where scenarios::compare::Row: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_side(v: &scenarios::compare::Side) { let _: &String = &v.name; let _: &String = &v.preset; let _: &Vec<scenarios::compare::Row> = &v.rows; let _: &Vec<usize> = &v.impossible; let _: &Option<(usize, checker::watch::Violation)> = &v.violation; let _: &Vec<scenarios::losses::Loss> = &v.losses; let _: &bool = &v.settled; let _: &Option<scenarios::compare::Account> = &v.account; }
    fn _implemented_traits() where scenarios::compare::Side: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_unserved(v: &scenarios::compare::Unserved) { let _: &String = &v.partition; let _: &sim_core::Span = &v.from; let _: &Option<sim_core::Span> = &v.to; }
    fn _implemented_traits() where scenarios::compare::Unserved: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _acts_apart(a0: &[scenarios::compare::Side], a1: scenarios::compare::Counted) { let _: Vec<scenarios::compare::Difference<'_>> = scenarios::compare::acts_apart(a0, a1); } };
const _: () = { fn _follow(a0: &str, a1: &scenarios::scenario::schema::Scenario, a2: models::config::Pace, a3: &[sim_core::trace::Decision<models::Kafka>]) { let _: Result<scenarios::compare::Side, scenarios::build::Refusal> = scenarios::compare::follow(a0, a1, a2, a3); } };
const _: () = { fn _played(a0: &str, a1: &scenarios::scenario::schema::Scenario, a2: &scenarios::play::Options) { let _: Result<scenarios::compare::Side, scenarios::build::Refusal> = scenarios::compare::played(a0, a1, a2); } };
const _: () = { fn _steps_apart(a0: &[scenarios::compare::Side]) { let _: Vec<scenarios::compare::Difference<'_>> = scenarios::compare::steps_apart(a0); } };
const _: () = { fn _under_preset(a0: &scenarios::scenario::schema::Scenario, a1: &str) { let _: scenarios::scenario::schema::Scenario = scenarios::compare::under_preset(a0, a1); } };
const _: () = {
    fn _of(a0: &scenarios::recording::Recording) { let _: Result<scenarios::conform::Blueprint, scenarios::cluster::NotModelled> = <scenarios::conform::Blueprint>::of(a0); }
    fn _implemented_traits() where scenarios::conform::Blueprint: std::clone::Clone + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_until(v: &scenarios::conform::Copying) { if let Some(scenarios::conform::Copying::Until { 0: f0, .. }) = Some(v) { let _: &sim_core::Span = f0; } }
    fn _fields_of_upto(v: &scenarios::conform::Copying) { if let Some(scenarios::conform::Copying::UpTo { 0: f0, .. }) = Some(v) { let _: &scenarios::ids::Offset = f0; } }
    fn _implemented_traits() where scenarios::conform::Copying: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_difference(v: &scenarios::conform::Difference) { let _: &usize = &v.line; let _: &String = &v.what; let _: &String = &v.expected; let _: &Option<String> = &v.got; }
    fn _implemented_traits() where scenarios::conform::Difference: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_filereport(v: &scenarios::conform::FileReport) { let _: &String = &v.file; let _: &String = &v.preset; let _: &Option<String> = &v.note; let _: &usize = &v.cells; let _: &usize = &v.equal; let _: &Vec<scenarios::conform::Difference> = &v.differ; let _: &Vec<scenarios::conform::NotUnderstood> = &v.not_understood; let _: &usize = &v.choices; }
    fn _conforms(a0: &scenarios::conform::FileReport) { let _: bool = <scenarios::conform::FileReport>::conforms(a0); }
    fn _first_line(a0: &scenarios::conform::FileReport) { let _: Option<usize> = <scenarios::conform::FileReport>::first_line(a0); }
    fn _implemented_traits() where scenarios::conform::FileReport: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
