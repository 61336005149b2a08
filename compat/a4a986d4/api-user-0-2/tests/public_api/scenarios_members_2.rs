//! Uses each public member of `scenarios` with its types. Generated.

const _: () = {
    fn _of(a0: &scenarios::recording::Recording) { let _: scenarios::conform::Hints = <scenarios::conform::Hints>::of(a0); }
    fn _first_to_register(a0: &mut scenarios::conform::Hints, a1: &[models::ids::BrokerId]) { let _: Option<models::ids::BrokerId> = <scenarios::conform::Hints>::first_to_register(a0, a1); }
    fn _first_to_unfence(a0: &mut scenarios::conform::Hints, a1: &[models::ids::BrokerId]) { let _: Option<models::ids::BrokerId> = <scenarios::conform::Hints>::first_to_unfence(a0, a1); }
    fn _first_to_expire(a0: &mut scenarios::conform::Hints, a1: &[models::ids::BrokerId]) { let _: Option<models::ids::BrokerId> = <scenarios::conform::Hints>::first_to_expire(a0, a1); }
    fn _next_controller(a0: &mut scenarios::conform::Hints, a1: &[models::ids::BrokerId]) { let _: Option<models::ids::BrokerId> = <scenarios::conform::Hints>::next_controller(a0, a1); }
    fn _next_to_control(a0: &scenarios::conform::Hints, a1: &[models::ids::BrokerId]) { let _: Option<models::ids::BrokerId> = <scenarios::conform::Hints>::next_to_control(a0, a1); }
    fn _wins_next_election(a0: &scenarios::conform::Hints, a1: models::ids::BrokerId, a2: i64) { let _: bool = <scenarios::conform::Hints>::wins_next_election(a0, a1, a2); }
    fn _next_to_unfence(a0: &scenarios::conform::Hints, a1: &[models::ids::BrokerId]) { let _: Option<models::ids::BrokerId> = <scenarios::conform::Hints>::next_to_unfence(a0, a1); }
    fn _next_to_expire(a0: &scenarios::conform::Hints, a1: &[models::ids::BrokerId]) { let _: Option<models::ids::BrokerId> = <scenarios::conform::Hints>::next_to_expire(a0, a1); }
    fn _reached(a0: &mut scenarios::conform::Hints, a1: &scenarios::ids::TopicPartition, a2: &scenarios::recording::PartitionState) { let _: () = <scenarios::conform::Hints>::reached(a0, a1, a2); }
    fn _next_state(a0: &scenarios::conform::Hints, a1: &scenarios::ids::TopicPartition) { let _: Option<&scenarios::recording::PartitionState> = <scenarios::conform::Hints>::next_state(a0, a1); }
    fn _is_shown_by(a0: &scenarios::conform::Hints, a1: sim_core::Span, a2: &scenarios::ids::TopicPartition, a3: &scenarios::recording::PartitionState) { let _: bool = <scenarios::conform::Hints>::is_shown_by(a0, a1, a2, a3); }
    fn _copying(a0: &scenarios::conform::Hints, a1: &scenarios::ids::TopicPartition, a2: scenarios::ids::LeaderEpoch, a3: models::ids::BrokerId) { let _: Option<scenarios::conform::Copying> = <scenarios::conform::Hints>::copying(a0, a1, a2, a3); }
    fn _count(a0: &mut scenarios::conform::Hints) { let _: () = <scenarios::conform::Hints>::count(a0); }
    fn _leader_in_metadata(a0: &mut scenarios::conform::Hints, a1: usize) { let _: Option<models::ids::BrokerId> = <scenarios::conform::Hints>::leader_in_metadata(a0, a1); }
    fn _tool_outcome(a0: &mut scenarios::conform::Hints, a1: usize) { let _: Option<scenarios::conform::ToolOutcome> = <scenarios::conform::Hints>::tool_outcome(a0, a1); }
    fn _refused_connections(a0: &mut scenarios::conform::Hints, a1: usize, a2: &[models::ids::BrokerId]) { let _: Vec<models::ids::BrokerId> = <scenarios::conform::Hints>::refused_connections(a0, a1, a2); }
    fn _placement(a0: &mut scenarios::conform::Hints, a1: &str) { let _: Option<Vec<Vec<models::ids::BrokerId>>> = <scenarios::conform::Hints>::placement(a0, a1); }
    fn _proposal(a0: &mut scenarios::conform::Hints, a1: usize, a2: &str) { let _: Vec<Vec<models::ids::BrokerId>> = <scenarios::conform::Hints>::proposal(a0, a1, a2); }
    fn _matching_rows(a0: &scenarios::conform::Hints, a1: usize, a2: impl std::ops::Fn(&scenarios::ids::TopicPartition) -> Option<[String; 3]>) { let _: usize = <scenarios::conform::Hints>::matching_rows(a0, a1, a2); }
    fn _has_settings(a0: &scenarios::conform::Hints, a1: usize, a2: impl std::ops::Fn(&str) -> String) { let _: bool = <scenarios::conform::Hints>::has_settings(a0, a1, a2); }
    fn _member_rank(a0: &mut scenarios::conform::Hints, a1: &str, a2: &str) { let _: Option<u32> = <scenarios::conform::Hints>::member_rank(a0, a1, a2); }
    fn _timeout_check(a0: &scenarios::conform::Hints, a1: models::ids::BrokerId, a2: sim_core::Span, a3: sim_core::Span) { let _: Option<sim_core::Span> = <scenarios::conform::Hints>::timeout_check(a0, a1, a2, a3); }
    fn _used(a0: &scenarios::conform::Hints) { let _: usize = <scenarios::conform::Hints>::used(a0); }
    fn _single_copies(a0: &scenarios::conform::Hints, a1: &str) { let _: std::collections::BTreeMap<scenarios::ids::PartitionIndex, models::ids::BrokerId> = <scenarios::conform::Hints>::single_copies(a0, a1); }
    fn _implemented_traits() where scenarios::conform::Hints: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _constant_all() { let _: &[scenarios::conform::Kind; 10] = &<scenarios::conform::Kind>::ALL; }
    fn _name(a0: scenarios::conform::Kind) { let _: &'static str = <scenarios::conform::Kind>::name(a0); }
    fn _implemented_traits() where scenarios::conform::Kind: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _all() { let _: scenarios::conform::Kinds = <scenarios::conform::Kinds>::all(); }
    fn _contains(a0: &scenarios::conform::Kinds, a1: scenarios::conform::Kind) { let _: bool = <scenarios::conform::Kinds>::contains(a0, a1); }
    fn _implemented_traits() where scenarios::conform::Kinds: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::str::FromStr {}
};
const _: () = {
    fn _fields_of_notunderstood(v: &scenarios::conform::NotUnderstood) { let _: &usize = &v.line; let _: &String = &v.why; let _: &usize = &v.cells; let _: &usize = &v.later; }
    fn _implemented_traits() where scenarios::conform::NotUnderstood: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_preset(v: &scenarios::conform::Preset) { let _: &&'static str = &v.name; let _: &Vec<scenarios::conform::TurnedBack> = &v.turned_back; }
    fn _note(a0: &scenarios::conform::Preset, a1: &scenarios::recording::Head) { let _: Option<String> = <scenarios::conform::Preset>::note(a0, a1); }
    fn _of(a0: &scenarios::recording::Head) { let _: Option<scenarios::conform::Preset> = <scenarios::conform::Preset>::of(a0); }
    fn _implemented_traits() where scenarios::conform::Preset: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::conform::RecordingGuide: std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_report(v: &scenarios::conform::Report) { let _: &Vec<scenarios::conform::FileReport> = &v.files; }
    fn _cells(a0: &scenarios::conform::Report) { let _: usize = <scenarios::conform::Report>::cells(a0); }
    fn _equal(a0: &scenarios::conform::Report) { let _: usize = <scenarios::conform::Report>::equal(a0); }
    fn _exit_code(a0: &scenarios::conform::Report) { let _: u8 = <scenarios::conform::Report>::exit_code(a0); }
    fn _human(a0: &scenarios::conform::Report) { let _: String = <scenarios::conform::Report>::human(a0); }
    fn _json(a0: &scenarios::conform::Report) { let _: String = <scenarios::conform::Report>::json(a0); }
    fn _implemented_traits() where scenarios::conform::Report: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_statechange(v: &scenarios::conform::StateChange) { let _: &scenarios::ids::TopicPartition = &v.partition; let _: &scenarios::recording::PartitionState = &v.state; }
    fn _implemented_traits() where scenarios::conform::StateChange: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_topic(v: &scenarios::conform::Thing) { if let Some(scenarios::conform::Thing::Topic { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_group(v: &scenarios::conform::Thing) { if let Some(scenarios::conform::Thing::Group { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_node(v: &scenarios::conform::Thing) { if let Some(scenarios::conform::Thing::Node { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_client(v: &scenarios::conform::Thing) { if let Some(scenarios::conform::Thing::Client { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _implemented_traits() where scenarios::conform::Thing: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::conform::ToolOutcome: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where scenarios::conform::TurnedBack: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _cells(a0: &scenarios::recording::Recording) { let _: std::collections::BTreeMap<scenarios::conform::Kind, usize> = scenarios::conform::cells(a0); } };
const _: () = { fn _conform(a0: &str, a1: &scenarios::recording::Recording, a2: &scenarios::conform::Kinds, a3: &mut scenarios::conform::SimulatedCluster<'_>) { let _: scenarios::conform::FileReport = scenarios::conform::conform(a0, a1, a2, a3); } };
const _: () = { fn _not_modelled(a0: &str, a1: &scenarios::recording::Recording, a2: &scenarios::conform::Kinds, a3: &str) { let _: scenarios::conform::FileReport = scenarios::conform::not_modelled(a0, a1, a2, a3); } };
const _: () = { fn _decode(a0: &str, a1: scenarios::input::diagnostic::Kind, a2: &[u8]) { let _: Result<String, Box<scenarios::input::diagnostic::Diagnostic>> = scenarios::encoding::decode(a0, a1, a2); } };
const _: () = { fn _plain(a0: &str) { let _: std::borrow::Cow<'_, str> = scenarios::encoding::plain(a0); } };
const _: () = { fn _ron<'t>(a0: &str, a1: scenarios::input::diagnostic::Kind, a2: &'t str) { let _: Result<std::borrow::Cow<'t, str>, Box<scenarios::input::diagnostic::Diagnostic>> = scenarios::encoding::ron(a0, a1, a2); } };
const _: () = {
    fn _exit_code(a0: scenarios::expect::Meeting) { let _: u8 = <scenarios::expect::Meeting>::exit_code(a0); }
    fn _implemented_traits() where scenarios::expect::Meeting: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_violated<'v>(v: &scenarios::expect::Verdict<'v>) { if let Some(scenarios::expect::Verdict::Violated { 0: f0, .. }) = Some(v) { let _: &&'v str = f0; } } };
const _: () = { fn _meets(a0: &scenarios::scenario::schema::Expectation, a1: scenarios::expect::Verdict<'_>) { let _: scenarios::expect::Meeting = scenarios::expect::meets(a0, a1); } };
const _: () = { fn _implemented_traits() where scenarios::groups::Protocol: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_times(v: &scenarios::groups::Times) { let _: &sim_core::Span = &v.session; let _: &sim_core::Span = &v.heartbeat; let _: &sim_core::Span = &v.rebalance; }
    fn _implemented_traits() where scenarios::groups::Times: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_commit(v: &scenarios::groups::lag::Commit) { let _: &i64 = &v.offset; let _: &i64 = &v.at; let _: &Option<i64> = &v.lag; }
    fn _implemented_traits() where scenarios::groups::lag::Commit: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _name(a0: scenarios::groups::lag::Status) { let _: &'static str = <scenarios::groups::lag::Status>::name(a0); }
    fn _of_group(a0: scenarios::groups::lag::Status) { let _: &'static str = <scenarios::groups::lag::Status>::of_group(a0); }
    fn _implemented_traits() where scenarios::groups::lag::Status: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _evaluate(a0: &[scenarios::groups::lag::Commit], a1: i64, a2: i64) { let _: scenarios::groups::lag::Status = scenarios::groups::lag::evaluate(a0, a1, a2); } };
const _: () = {
    fn _fields_of_pasted(v: &scenarios::groups::pasted::Pasted) { let _: &Vec<scenarios::groups::pasted::Snapshot> = &v.tables; let _: &Vec<scenarios::tools::pasted::UnreadLine> = &v.unread; }
    fn _implemented_traits() where scenarios::groups::pasted::Pasted: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_row(v: &scenarios::groups::pasted::Row) { let _: &Option<i64> = &v.committed; let _: &Option<i64> = &v.end; let _: &bool = &v.is_owned; }
    fn _implemented_traits() where scenarios::groups::pasted::Row: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _parse(a0: &str) { let _: Vec<scenarios::groups::pasted::Snapshot> = scenarios::groups::pasted::parse(a0); } };
const _: () = { fn _read(a0: &str) { let _: scenarios::groups::pasted::Pasted = scenarios::groups::pasted::read(a0); } };
const _: () = {
    fn _fields_of_directoryid(v: &scenarios::ids::DirectoryId) { let _: &u128 = &v.0; }
    fn _constant_unassigned() { let _: &scenarios::ids::DirectoryId = &<scenarios::ids::DirectoryId>::UNASSIGNED; }
    fn _of_node(a0: u32, a1: u8) { let _: scenarios::ids::DirectoryId = <scenarios::ids::DirectoryId>::of_node(a0, a1); }
    fn _implemented_traits() where scenarios::ids::DirectoryId: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_leader(v: &scenarios::ids::Leader) { let _: &Option<models::ids::BrokerId> = &v.0; }
    fn _of(a0: impl std::convert::TryInto<u32>) { let _: scenarios::ids::Leader = <scenarios::ids::Leader>::of(a0); }
    fn _implemented_traits() where scenarios::ids::Leader: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::str::FromStr {}
};
const _: () = {
    fn _fields_of_leaderepoch(v: &scenarios::ids::LeaderEpoch) { let _: &i32 = &v.0; }
    fn _implemented_traits() where scenarios::ids::LeaderEpoch: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::ids::NotATopicId: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_offset(v: &scenarios::ids::Offset) { let _: &i64 = &v.0; }
    fn _implemented_traits() where scenarios::ids::Offset: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_partitionindex(v: &scenarios::ids::PartitionIndex) { let _: &u32 = &v.0; }
    fn _implemented_traits() where scenarios::ids::PartitionIndex: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<u32> + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::str::FromStr {}
};
const _: () = {
    fn _fields_of_topicid(v: &scenarios::ids::TopicId) { let _: &u128 = &v.0; }
    fn _constant_zero() { let _: &scenarios::ids::TopicId = &<scenarios::ids::TopicId>::ZERO; }
    fn _from_index(a0: u32) { let _: scenarios::ids::TopicId = <scenarios::ids::TopicId>::from_index(a0); }
    fn _implemented_traits() where scenarios::ids::TopicId: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::str::FromStr {}
};
const _: () = {
    fn _fields_of_topicpartition(v: &scenarios::ids::TopicPartition) { let _: &String = &v.topic; let _: &scenarios::ids::PartitionIndex = &v.partition; }
    fn _new(a0: impl std::convert::Into<String>, a1: impl std::convert::Into<scenarios::ids::PartitionIndex>) { let _: scenarios::ids::TopicPartition = <scenarios::ids::TopicPartition>::new(a0, a1); }
    fn _implemented_traits() where scenarios::ids::TopicPartition: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync + std::str::FromStr {}
};
const _: () = {
    fn _set_preset(a0: &mut scenarios::import::Files, a1: &str) { let _: () = <scenarios::import::Files>::set_preset(a0, a1); }
    fn _add(a0: &mut scenarios::import::Files, a1: scenarios::import::Form, a2: &str, a3: &str, a4: scenarios::import::Neighbours<'_>) { let _: Result<(), Box<scenarios::input::diagnostic::Diagnostic>> = <scenarios::import::Files>::add(a0, a1, a2, a3, a4); }
    fn _add_topics(a0: &mut scenarios::import::Files, a1: &str) { let _: Vec<scenarios::tools::pasted::UnreadLine> = <scenarios::import::Files>::add_topics(a0, a1); }
    fn _add_views(a0: &mut scenarios::import::Files, a1: &[scenarios::tools::view::TopicView]) { let _: () = <scenarios::import::Files>::add_views(a0, a1); }
    fn _add_quorum(a0: &mut scenarios::import::Files, a1: &str) { let _: () = <scenarios::import::Files>::add_quorum(a0, a1); }
    fn _scenario(a0: &scenarios::import::Files, a1: &str) { let _: Result<scenarios::import::Imported, String> = <scenarios::import::Files>::scenario(a0, a1); }
    fn _implemented_traits() where scenarios::import::Files: std::default::Default {}
};
const _: () = {
    fn _of(a0: &str, a1: &str) { let _: Option<scenarios::import::Form> = <scenarios::import::Form>::of(a0, a1); }
    fn _implemented_traits() where scenarios::import::Form: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_imported(v: &scenarios::import::Imported) { let _: &scenarios::scenario::schema::Scenario = &v.scenario; let _: &Option<String> = &v.release; let _: &Vec<String> = &v.assumed; let _: &Vec<String> = &v.without_effect; }
    fn _implemented_traits() where scenarios::import::Imported: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_diagnostic(v: &scenarios::input::diagnostic::Diagnostic) { let _: &scenarios::input::diagnostic::Kind = &v.kind; let _: &scenarios::input::diagnostic::Severity = &v.severity; let _: &scenarios::input::text::Text = &v.message; let _: &Option<String> = &v.file; let _: &Option<scenarios::input::diagnostic::Place> = &v.place; let _: &Option<String> = &v.path; let _: &Vec<scenarios::input::diagnostic::SourceLine> = &v.source; let _: &Vec<String> = &v.details; let _: &Option<scenarios::input::text::Text> = &v.help; let _: &Vec<scenarios::input::text::Text> = &v.notes; }
    fn _error(a0: scenarios::input::diagnostic::Kind, a1: impl std::convert::Into<scenarios::input::text::Text>) { let _: scenarios::input::diagnostic::Diagnostic = <scenarios::input::diagnostic::Diagnostic>::error(a0, a1); }
    fn _warning(a0: scenarios::input::diagnostic::Kind, a1: impl std::convert::Into<scenarios::input::text::Text>) { let _: scenarios::input::diagnostic::Diagnostic = <scenarios::input::diagnostic::Diagnostic>::warning(a0, a1); }
    fn _in_file(a0: scenarios::input::diagnostic::Diagnostic, a1: impl std::convert::Into<String>) { let _: scenarios::input::diagnostic::Diagnostic = <scenarios::input::diagnostic::Diagnostic>::in_file(a0, a1); }
    fn _at(a0: scenarios::input::diagnostic::Diagnostic, a1: scenarios::input::diagnostic::Place) { let _: scenarios::input::diagnostic::Diagnostic = <scenarios::input::diagnostic::Diagnostic>::at(a0, a1); }
    fn _about(a0: scenarios::input::diagnostic::Diagnostic, a1: impl std::convert::Into<String>) { let _: scenarios::input::diagnostic::Diagnostic = <scenarios::input::diagnostic::Diagnostic>::about(a0, a1); }
    fn _show(a0: scenarios::input::diagnostic::Diagnostic, a1: scenarios::input::diagnostic::SourceLine) { let _: scenarios::input::diagnostic::Diagnostic = <scenarios::input::diagnostic::Diagnostic>::show(a0, a1); }
    fn _detail(a0: scenarios::input::diagnostic::Diagnostic, a1: impl std::convert::Into<String>) { let _: scenarios::input::diagnostic::Diagnostic = <scenarios::input::diagnostic::Diagnostic>::detail(a0, a1); }
    fn _help(a0: scenarios::input::diagnostic::Diagnostic, a1: impl std::convert::Into<scenarios::input::text::Text>) { let _: scenarios::input::diagnostic::Diagnostic = <scenarios::input::diagnostic::Diagnostic>::help(a0, a1); }
    fn _note(a0: scenarios::input::diagnostic::Diagnostic, a1: impl std::convert::Into<scenarios::input::text::Text>) { let _: scenarios::input::diagnostic::Diagnostic = <scenarios::input::diagnostic::Diagnostic>::note(a0, a1); }
    fn _to_json(a0: &scenarios::input::diagnostic::Diagnostic) { let _: scenarios::input::diagnostic::JsonDiagnostic = <scenarios::input::diagnostic::Diagnostic>::to_json(a0); }
    fn _render(a0: &scenarios::input::diagnostic::Diagnostic, a1: scenarios::input::render::Color) { let _: String = <scenarios::input::diagnostic::Diagnostic>::render(a0, a1); }
    fn _implemented_traits() where scenarios::input::diagnostic::Diagnostic: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_jsondiagnostic(v: &scenarios::input::diagnostic::JsonDiagnostic) { let _: &scenarios::input::diagnostic::Kind = &v.kind; let _: &scenarios::input::diagnostic::Severity = &v.severity; let _: &Option<String> = &v.file; let _: &Option<u32> = &v.line; let _: &Option<u32> = &v.column; let _: &Option<String> = &v.path; let _: &String = &v.message; let _: &Option<String> = &v.help; let _: &Vec<String> = &v.notes; }
    fn _implemented_traits() where scenarios::input::diagnostic::JsonDiagnostic: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _name(a0: scenarios::input::diagnostic::Kind) { let _: &'static str = <scenarios::input::diagnostic::Kind>::name(a0); }
    fn _exit_code(a0: scenarios::input::diagnostic::Kind) { let _: u8 = <scenarios::input::diagnostic::Kind>::exit_code(a0); }
    fn _implemented_traits() where scenarios::input::diagnostic::Kind: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_mark(v: &scenarios::input::diagnostic::Mark) { let _: &u32 = &v.column; let _: &u32 = &v.len; let _: &scenarios::input::diagnostic::MarkStyle = &v.style; let _: &Option<scenarios::input::text::Text> = &v.label; }
    fn _implemented_traits() where scenarios::input::diagnostic::Mark: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::input::diagnostic::MarkStyle: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_place(v: &scenarios::input::diagnostic::Place) { let _: &u32 = &v.line; let _: &u32 = &v.column; }
    fn _implemented_traits() where scenarios::input::diagnostic::Place: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::input::diagnostic::Severity: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_sourceline(v: &scenarios::input::diagnostic::SourceLine) { let _: &Option<u32> = &v.number; let _: &String = &v.text; let _: &Option<scenarios::input::diagnostic::Mark> = &v.mark; }
    fn _implemented_traits() where scenarios::input::diagnostic::SourceLine: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _reason(a0: &std::io::Error) { let _: &'static str = scenarios::input::diagnostic::reason(a0); } };
const _: () = { fn _constant_acks_differ() { let _: &scenarios::input::text::Message = &scenarios::input::messages::ACKS_DIFFER; } };
const _: () = { fn _constant_all() { let _: &&[&scenarios::input::text::Message] = &scenarios::input::messages::ALL; } };
const _: () = { fn _constant_assignment_and_count() { let _: &scenarios::input::text::Message = &scenarios::input::messages::ASSIGNMENT_AND_COUNT; } };
const _: () = { fn _constant_assignment_empty() { let _: &scenarios::input::text::Message = &scenarios::input::messages::ASSIGNMENT_EMPTY; } };
const _: () = { fn _constant_assignment_twice() { let _: &scenarios::input::text::Message = &scenarios::input::messages::ASSIGNMENT_TWICE; } };
const _: () = { fn _constant_assignment_uneven() { let _: &scenarios::input::text::Message = &scenarios::input::messages::ASSIGNMENT_UNEVEN; } };
const _: () = { fn _constant_at_backwards() { let _: &scenarios::input::text::Message = &scenarios::input::messages::AT_BACKWARDS; } };
const _: () = { fn _constant_batch_empty() { let _: &scenarios::input::text::Message = &scenarios::input::messages::BATCH_EMPTY; } };
const _: () = { fn _constant_batch_none() { let _: &scenarios::input::text::Message = &scenarios::input::messages::BATCH_NONE; } };
const _: () = { fn _constant_bound_none() { let _: &scenarios::input::text::Message = &scenarios::input::messages::BOUND_NONE; } };
const _: () = { fn _constant_brokers_none() { let _: &scenarios::input::text::Message = &scenarios::input::messages::BROKERS_NONE; } };
const _: () = { fn _constant_broker_is() { let _: &scenarios::input::text::Message = &scenarios::input::messages::BROKER_IS; } };
const _: () = { fn _constant_broker_unknown() { let _: &scenarios::input::text::Message = &scenarios::input::messages::BROKER_UNKNOWN; } };
const _: () = { fn _constant_burst_none() { let _: &scenarios::input::text::Message = &scenarios::input::messages::BURST_NONE; } };
const _: () = { fn _constant_client_id_empty() { let _: &scenarios::input::text::Message = &scenarios::input::messages::CLIENT_ID_EMPTY; } };
const _: () = { fn _constant_client_no_producer() { let _: &scenarios::input::text::Message = &scenarios::input::messages::CLIENT_NO_PRODUCER; } };
const _: () = { fn _constant_client_too_new() { let _: &scenarios::input::text::Message = &scenarios::input::messages::CLIENT_TOO_NEW; } };
const _: () = { fn _constant_client_twice() { let _: &scenarios::input::text::Message = &scenarios::input::messages::CLIENT_TWICE; } };
const _: () = { fn _constant_client_unknown() { let _: &scenarios::input::text::Message = &scenarios::input::messages::CLIENT_UNKNOWN; } };
const _: () = { fn _constant_client_with_time() { let _: &scenarios::input::text::Message = &scenarios::input::messages::CLIENT_WITH_TIME; } };
const _: () = { fn _constant_clock_off() { let _: &scenarios::input::text::Message = &scenarios::input::messages::CLOCK_OFF; } };
const _: () = { fn _constant_comma_after() { let _: &scenarios::input::text::Message = &scenarios::input::messages::COMMA_AFTER; } };
const _: () = { fn _constant_comma_missing() { let _: &scenarios::input::text::Message = &scenarios::input::messages::COMMA_MISSING; } };
const _: () = { fn _constant_consumer_unknown() { let _: &scenarios::input::text::Message = &scenarios::input::messages::CONSUMER_UNKNOWN; } };
const _: () = { fn _constant_controllers_none() { let _: &scenarios::input::text::Message = &scenarios::input::messages::CONTROLLERS_NONE; } };
const _: () = { fn _constant_controller_unknown() { let _: &scenarios::input::text::Message = &scenarios::input::messages::CONTROLLER_UNKNOWN; } };
const _: () = { fn _constant_fault_without_time() { let _: &scenarios::input::text::Message = &scenarios::input::messages::FAULT_WITHOUT_TIME; } };
const _: () = { fn _constant_field_missing() { let _: &scenarios::input::text::Message = &scenarios::input::messages::FIELD_MISSING; } };
const _: () = { fn _constant_field_twice() { let _: &scenarios::input::text::Message = &scenarios::input::messages::FIELD_TWICE; } };
const _: () = { fn _constant_field_unknown() { let _: &scenarios::input::text::Message = &scenarios::input::messages::FIELD_UNKNOWN; } };
const _: () = { fn _constant_file_binary() { let _: &scenarios::input::text::Message = &scenarios::input::messages::FILE_BINARY; } };
const _: () = { fn _constant_file_empty() { let _: &scenarios::input::text::Message = &scenarios::input::messages::FILE_EMPTY; } };
const _: () = { fn _constant_file_is_trace() { let _: &scenarios::input::text::Message = &scenarios::input::messages::FILE_IS_TRACE; } };
const _: () = { fn _constant_file_not_utf8() { let _: &scenarios::input::text::Message = &scenarios::input::messages::FILE_NOT_UTF8; } };
const _: () = { fn _constant_file_too_large() { let _: &scenarios::input::text::Message = &scenarios::input::messages::FILE_TOO_LARGE; } };
const _: () = { fn _constant_file_unreadable() { let _: &scenarios::input::text::Message = &scenarios::input::messages::FILE_UNREADABLE; } };
const _: () = { fn _constant_file_utf16() { let _: &scenarios::input::text::Message = &scenarios::input::messages::FILE_UTF16; } };
const _: () = { fn _constant_group_id_empty() { let _: &scenarios::input::text::Message = &scenarios::input::messages::GROUP_ID_EMPTY; } };
const _: () = { fn _constant_help_broker_setting() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_BROKER_SETTING; } };
const _: () = { fn _constant_help_client_setting() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_CLIENT_SETTING; } };
const _: () = { fn _constant_help_client_with_time() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_CLIENT_WITH_TIME; } };
const _: () = { fn _constant_help_combined() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_COMBINED; } };
const _: () = { fn _constant_help_control() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_CONTROL; } };
const _: () = { fn _constant_help_fields() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_FIELDS; } };
const _: () = { fn _constant_help_initial() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_INITIAL; } };
const _: () = { fn _constant_help_list() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_LIST; } };
const _: () = { fn _constant_help_meant() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_MEANT; } };
const _: () = { fn _constant_help_meant_fields() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_MEANT_FIELDS; } };
const _: () = { fn _constant_help_meant_list() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_MEANT_LIST; } };
const _: () = { fn _constant_help_meant_one_of() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_MEANT_ONE_OF; } };
const _: () = { fn _constant_help_meanwhile() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_MEANWHILE; } };
const _: () = { fn _constant_help_meanwhile_time() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_MEANWHILE_TIME; } };
const _: () = { fn _constant_help_name() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_NAME; } };
const _: () = { fn _constant_help_names() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_NAMES; } };
const _: () = { fn _constant_help_newer() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_NEWER; } };
const _: () = { fn _constant_help_one_of() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_ONE_OF; } };
const _: () = { fn _constant_help_parentheses() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_PARENTHESES; } };
const _: () = { fn _constant_help_racks() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_RACKS; } };
const _: () = { fn _constant_help_replay() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_REPLAY; } };
const _: () = { fn _constant_help_save_utf8() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_SAVE_UTF8; } };
const _: () = { fn _constant_help_selector() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_SELECTOR; } };
const _: () = { fn _constant_help_sign() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_SIGN; } };
const _: () = { fn _constant_help_state_unplaced() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_STATE_UNPLACED; } };
const _: () = { fn _constant_help_time() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_TIME; } };
const _: () = { fn _constant_help_topic_name() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_TOPIC_NAME; } };
const _: () = { fn _constant_help_topic_named() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_TOPIC_NAMED; } };
const _: () = { fn _constant_help_where_scenarios() { let _: &scenarios::input::text::Message = &scenarios::input::messages::HELP_WHERE_SCENARIOS; } };
const _: () = { fn _constant_idempotent_acks() { let _: &scenarios::input::text::Message = &scenarios::input::messages::IDEMPOTENT_ACKS; } };
const _: () = { fn _constant_idempotent_retries() { let _: &scenarios::input::text::Message = &scenarios::input::messages::IDEMPOTENT_RETRIES; } };
const _: () = { fn _constant_initial_alone() { let _: &scenarios::input::text::Message = &scenarios::input::messages::INITIAL_ALONE; } };
const _: () = { fn _constant_in_flight() { let _: &scenarios::input::text::Message = &scenarios::input::messages::IN_FLIGHT; } };
const _: () = { fn _constant_join_version() { let _: &scenarios::input::text::Message = &scenarios::input::messages::JOIN_VERSION; } };
const _: () = { fn _constant_label_empty() { let _: &scenarios::input::text::Message = &scenarios::input::messages::LABEL_EMPTY; } };
const _: () = { fn _constant_label_twice() { let _: &scenarios::input::text::Message = &scenarios::input::messages::LABEL_TWICE; } };
const _: () = { fn _constant_listed_twice() { let _: &scenarios::input::text::Message = &scenarios::input::messages::LISTED_TWICE; } };
const _: () = { fn _constant_meanwhile_alone() { let _: &scenarios::input::text::Message = &scenarios::input::messages::MEANWHILE_ALONE; } };
const _: () = { fn _constant_meanwhile_event() { let _: &scenarios::input::text::Message = &scenarios::input::messages::MEANWHILE_EVENT; } };
const _: () = { fn _constant_meanwhile_time() { let _: &scenarios::input::text::Message = &scenarios::input::messages::MEANWHILE_TIME; } };
const _: () = { fn _constant_min_isr_equal() { let _: &scenarios::input::text::Message = &scenarios::input::messages::MIN_ISR_EQUAL; } };
const _: () = { fn _constant_min_isr_larger() { let _: &scenarios::input::text::Message = &scenarios::input::messages::MIN_ISR_LARGER; } };
const _: () = { fn _constant_mismatch() { let _: &scenarios::input::text::Message = &scenarios::input::messages::MISMATCH; } };
const _: () = { fn _constant_moves_nothing() { let _: &scenarios::input::text::Message = &scenarios::input::messages::MOVES_NOTHING; } };
const _: () = { fn _constant_name_characters() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NAME_CHARACTERS; } };
const _: () = { fn _constant_name_control() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NAME_CONTROL; } };
const _: () = { fn _constant_name_empty() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NAME_EMPTY; } };
const _: () = { fn _constant_name_unknown() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NAME_UNKNOWN; } };
const _: () = { fn _constant_node_both() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NODE_BOTH; } };
const _: () = { fn _constant_node_id() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NODE_ID; } };
const _: () = { fn _constant_node_twice() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NODE_TWICE; } };
const _: () = { fn _constant_node_unknown() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NODE_UNKNOWN; } };
const _: () = { fn _constant_note_assignment() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NOTE_ASSIGNMENT; } };
const _: () = { fn _constant_note_brokers_at() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NOTE_BROKERS_AT; } };
const _: () = { fn _constant_note_broker_is() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NOTE_BROKER_IS; } };
const _: () = { fn _constant_note_idempotent() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NOTE_IDEMPOTENT; } };
const _: () = { fn _constant_note_min_isr_equal() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NOTE_MIN_ISR_EQUAL; } };
const _: () = { fn _constant_note_min_isr_larger() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NOTE_MIN_ISR_LARGER; } };
const _: () = { fn _constant_note_more() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NOTE_MORE; } };
const _: () = { fn _constant_note_nothing_read() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NOTE_NOTHING_READ; } };
const _: () = { fn _constant_note_open() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NOTE_OPEN; } };
const _: () = { fn _constant_note_replication() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NOTE_REPLICATION; } };
const _: () = { fn _constant_note_setting() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NOTE_SETTING; } };
const _: () = { fn _constant_note_signs() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NOTE_SIGNS; } };
const _: () = { fn _constant_not_a_command() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NOT_A_COMMAND; } };
const _: () = { fn _constant_no_assignor() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NO_ASSIGNOR; } };
const _: () = { fn _constant_no_ensemble() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NO_ENSEMBLE; } };
const _: () = { fn _constant_no_metadata_log() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NO_METADATA_LOG; } };
const _: () = { fn _constant_no_value() { let _: &scenarios::input::text::Message = &scenarios::input::messages::NO_VALUE; } };
const _: () = { fn _constant_opened_here() { let _: &scenarios::input::text::Message = &scenarios::input::messages::OPENED_HERE; } };
const _: () = { fn _constant_parentheses_missing() { let _: &scenarios::input::text::Message = &scenarios::input::messages::PARENTHESES_MISSING; } };
const _: () = { fn _constant_partitions_none() { let _: &scenarios::input::text::Message = &scenarios::input::messages::PARTITIONS_NONE; } };
const _: () = { fn _constant_partitions_no_increase() { let _: &scenarios::input::text::Message = &scenarios::input::messages::PARTITIONS_NO_INCREASE; } };
const _: () = { fn _constant_partition_unknown() { let _: &scenarios::input::text::Message = &scenarios::input::messages::PARTITION_UNKNOWN; } };
const _: () = { fn _constant_preset_needs() { let _: &scenarios::input::text::Message = &scenarios::input::messages::PRESET_NEEDS; } };
const _: () = { fn _constant_property_ignored() { let _: &scenarios::input::text::Message = &scenarios::input::messages::PROPERTY_IGNORED; } };
const _: () = { fn _constant_property_not_checked() { let _: &scenarios::input::text::Message = &scenarios::input::messages::PROPERTY_NOT_CHECKED; } };
const _: () = { fn _constant_property_omitted() { let _: &scenarios::input::text::Message = &scenarios::input::messages::PROPERTY_OMITTED; } };
const _: () = { fn _constant_property_refused() { let _: &scenarios::input::text::Message = &scenarios::input::messages::PROPERTY_REFUSED; } };
const _: () = { fn _constant_rack_unknown() { let _: &scenarios::input::text::Message = &scenarios::input::messages::RACK_UNKNOWN; } };
const _: () = { fn _constant_rack_without_selector() { let _: &scenarios::input::text::Message = &scenarios::input::messages::RACK_WITHOUT_SELECTOR; } };
const _: () = { fn _constant_reason_empty() { let _: &scenarios::input::text::Message = &scenarios::input::messages::REASON_EMPTY; } };
const _: () = { fn _constant_replication_none() { let _: &scenarios::input::text::Message = &scenarios::input::messages::REPLICATION_NONE; } };
const _: () = { fn _constant_replication_too_large() { let _: &scenarios::input::text::Message = &scenarios::input::messages::REPLICATION_TOO_LARGE; } };
const _: () = { fn _constant_rows_wrong() { let _: &scenarios::input::text::Message = &scenarios::input::messages::ROWS_WRONG; } };
const _: () = { fn _constant_same_node() { let _: &scenarios::input::text::Message = &scenarios::input::messages::SAME_NODE; } };
const _: () = { fn _constant_settings_no_start() { let _: &scenarios::input::text::Message = &scenarios::input::messages::SETTINGS_NO_START; } };
const _: () = { fn _constant_setting_ignored() { let _: &scenarios::input::text::Message = &scenarios::input::messages::SETTING_IGNORED; } };
const _: () = { fn _constant_setting_not_in_release() { let _: &scenarios::input::text::Message = &scenarios::input::messages::SETTING_NOT_IN_RELEASE; } };
const _: () = { fn _constant_setting_not_modelled() { let _: &scenarios::input::text::Message = &scenarios::input::messages::SETTING_NOT_MODELLED; } };
const _: () = { fn _constant_setting_not_node() { let _: &scenarios::input::text::Message = &scenarios::input::messages::SETTING_NOT_NODE; } };
const _: () = { fn _constant_setting_not_topic() { let _: &scenarios::input::text::Message = &scenarios::input::messages::SETTING_NOT_TOPIC; } };
const _: () = { fn _constant_setting_twice() { let _: &scenarios::input::text::Message = &scenarios::input::messages::SETTING_TWICE; } };
const _: () = { fn _constant_setting_value() { let _: &scenarios::input::text::Message = &scenarios::input::messages::SETTING_VALUE; } };
const _: () = { fn _constant_sign_lookalike() { let _: &scenarios::input::text::Message = &scenarios::input::messages::SIGN_LOOKALIKE; } };
const _: () = { fn _constant_state_cold() { let _: &scenarios::input::text::Message = &scenarios::input::messages::STATE_COLD; } };
const _: () = { fn _constant_state_down() { let _: &scenarios::input::text::Message = &scenarios::input::messages::STATE_DOWN; } };
const _: () = { fn _constant_state_leader() { let _: &scenarios::input::text::Message = &scenarios::input::messages::STATE_LEADER; } };
const _: () = { fn _constant_state_no_topics() { let _: &scenarios::input::text::Message = &scenarios::input::messages::STATE_NO_TOPICS; } };
const _: () = { fn _constant_state_replica() { let _: &scenarios::input::text::Message = &scenarios::input::messages::STATE_REPLICA; } };
const _: () = { fn _constant_state_unplaced() { let _: &scenarios::input::text::Message = &scenarios::input::messages::STATE_UNPLACED; } };
const _: () = { fn _constant_switch_value() { let _: &scenarios::input::text::Message = &scenarios::input::messages::SWITCH_VALUE; } };
const _: () = { fn _constant_time_wrong() { let _: &scenarios::input::text::Message = &scenarios::input::messages::TIME_WRONG; } };
const _: () = { fn _constant_too_deep() { let _: &scenarios::input::text::Message = &scenarios::input::messages::TOO_DEEP; } };
const _: () = { fn _constant_too_many() { let _: &scenarios::input::text::Message = &scenarios::input::messages::TOO_MANY; } };
const _: () = { fn _constant_topic_name() { let _: &scenarios::input::text::Message = &scenarios::input::messages::TOPIC_NAME; } };
const _: () = { fn _constant_topic_none() { let _: &scenarios::input::text::Message = &scenarios::input::messages::TOPIC_NONE; } };
const _: () = { fn _constant_topic_twice() { let _: &scenarios::input::text::Message = &scenarios::input::messages::TOPIC_TWICE; } };
const _: () = { fn _constant_topic_unknown() { let _: &scenarios::input::text::Message = &scenarios::input::messages::TOPIC_UNKNOWN; } };
const _: () = { fn _constant_trailing() { let _: &scenarios::input::text::Message = &scenarios::input::messages::TRAILING; } };
const _: () = { fn _constant_transaction_empty() { let _: &scenarios::input::text::Message = &scenarios::input::messages::TRANSACTION_EMPTY; } };
const _: () = { fn _constant_unclosed() { let _: &scenarios::input::text::Message = &scenarios::input::messages::UNCLOSED; } };
const _: () = { fn _constant_unclosed_comment() { let _: &scenarios::input::text::Message = &scenarios::input::messages::UNCLOSED_COMMENT; } };
const _: () = { fn _constant_unclosed_text() { let _: &scenarios::input::text::Message = &scenarios::input::messages::UNCLOSED_TEXT; } };
const _: () = { fn _constant_unreadable() { let _: &scenarios::input::text::Message = &scenarios::input::messages::UNREADABLE; } };
const _: () = { fn _constant_value_out_of_bounds() { let _: &scenarios::input::text::Message = &scenarios::input::messages::VALUE_OUT_OF_BOUNDS; } };
const _: () = { fn _constant_value_wrong() { let _: &scenarios::input::text::Message = &scenarios::input::messages::VALUE_WRONG; } };
const _: () = { fn _constant_variant_unknown() { let _: &scenarios::input::text::Message = &scenarios::input::messages::VARIANT_UNKNOWN; } };
const _: () = { fn _constant_version_unknown() { let _: &scenarios::input::text::Message = &scenarios::input::messages::VERSION_UNKNOWN; } };
const _: () = { fn _constant_voters_listed() { let _: &scenarios::input::text::Message = &scenarios::input::messages::VOTERS_LISTED; } };
const _: () = { fn _counted(a0: impl std::fmt::Display, a1: &str) { let _: String = scenarios::input::numbers::counted(a0, a1); } };
const _: () = { fn _grouped(a0: impl std::fmt::Display) { let _: String = scenarios::input::numbers::grouped(a0); } };
const _: () = { fn _seconds(a0: sim_core::Span) { let _: String = scenarios::input::numbers::seconds(a0); } };
const _: () = { fn _outer_fields(a0: &str) { let _: Vec<&str> = scenarios::input::outer_fields(a0); } };
const _: () = {
    fn _root() { let _: scenarios::input::path::Path = <scenarios::input::path::Path>::root(); }
    fn _field(a0: &'static str) { let _: scenarios::input::path::Path = <scenarios::input::path::Path>::field(a0); }
    fn _child(a0: &scenarios::input::path::Path, a1: &'static str) { let _: scenarios::input::path::Path = <scenarios::input::path::Path>::child(a0, a1); }
    fn _index(a0: &scenarios::input::path::Path, a1: usize) { let _: scenarios::input::path::Path = <scenarios::input::path::Path>::index(a0, a1); }
    fn _key(a0: &scenarios::input::path::Path, a1: impl std::fmt::Display) { let _: scenarios::input::path::Path = <scenarios::input::path::Path>::key(a0, a1); }
    fn _then(a0: &scenarios::input::path::Path, a1: scenarios::input::path::Segment) { let _: scenarios::input::path::Path = <scenarios::input::path::Path>::then(a0, a1); }
    fn _parse(a0: &str) { let _: Option<scenarios::input::path::Path> = <scenarios::input::path::Path>::parse(a0); }
    fn _segments(a0: &scenarios::input::path::Path) { let _: &[scenarios::input::path::Segment] = <scenarios::input::path::Path>::segments(a0); }
    fn _top(a0: &scenarios::input::path::Path) { let _: Option<&str> = <scenarios::input::path::Path>::top(a0); }
    fn _last_name(a0: &scenarios::input::path::Path) { let _: Option<&str> = <scenarios::input::path::Path>::last_name(a0); }
    fn _implemented_traits() where scenarios::input::path::Path: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_field(v: &scenarios::input::path::Segment) { if let Some(scenarios::input::path::Segment::Field { 0: f0, .. }) = Some(v) { let _: &&'static str = f0; } }
    fn _fields_of_index(v: &scenarios::input::path::Segment) { if let Some(scenarios::input::path::Segment::Index { 0: f0, .. }) = Some(v) { let _: &usize = f0; } }
    fn _fields_of_key(v: &scenarios::input::path::Segment) { if let Some(scenarios::input::path::Segment::Key { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _implemented_traits() where scenarios::input::path::Segment: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _quoted(a0: &str) { let _: String = scenarios::input::quote::quoted(a0); } };
const _: () = { fn _implemented_traits() where scenarios::input::render::Color: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _render_all(a0: &[scenarios::input::diagnostic::Diagnostic], a1: scenarios::input::render::Color) { let _: String = scenarios::input::render::render_all(a0, a1); } };
const _: () = {
    fn _fields_of_source<'a>(v: &scenarios::input::source::Source<'a>) { let _: &&'a str = &v.file; let _: &&'a str = &v.text; }
    fn _place<'a>(a0: &scenarios::input::source::Source<'a>, a1: usize) { let _: scenarios::input::diagnostic::Place = <scenarios::input::source::Source<'a>>::place(a0, a1); }
    fn _offset<'a>(a0: &scenarios::input::source::Source<'a>, a1: scenarios::input::diagnostic::Place) { let _: usize = <scenarios::input::source::Source<'a>>::offset(a0, a1); }
    fn _line<'a>(a0: &scenarios::input::source::Source<'a>, a1: usize, a2: usize, a3: scenarios::input::diagnostic::MarkStyle, a4: Option<scenarios::input::text::Text>) { let _: scenarios::input::diagnostic::SourceLine = <scenarios::input::source::Source<'a>>::line(a0, a1, a2, a3, a4); }
};
const _: () = {
    fn _fields_of_command<'a>(v: &scenarios::input::spelling::Listing<'a>) { if let Some(scenarios::input::spelling::Listing::Command { 0: f0, .. }) = Some(v) { let _: &&'a str = f0; } }
    fn _fields_of_here<'a>(v: &scenarios::input::spelling::Listing<'a>) { if let Some(scenarios::input::spelling::Listing::Here { 0: f0, .. }) = Some(v) { let _: &&'a str = f0; } }
};
const _: () = {
    fn _fields_of_unknownname(v: &scenarios::input::spelling::UnknownName) { let _: &scenarios::input::text::Text = &v.message; let _: &scenarios::input::text::Text = &v.help; }
    fn _implemented_traits() where scenarios::input::spelling::UnknownName: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _did_you_mean<'a>(a0: &str, a1: impl std::iter::IntoIterator<Item = &'a str>) { let _: Option<&'a str> = scenarios::input::spelling::did_you_mean(a0, a1); } };
const _: () = { fn _listed<T: std::fmt::Display>(a0: impl std::iter::IntoIterator<Item = T>, a1: usize) { let _: String = scenarios::input::spelling::listed::<T>(a0, a1); } };
const _: () = { fn _unknown_name(a0: &str, a1: scenarios::input::spelling::Listing<'_>, a2: &str, a3: &[&str]) { let _: Option<scenarios::input::spelling::UnknownName> = scenarios::input::spelling::unknown_name(a0, a1, a2, a3); } };
const _: () = {
    fn _fields_of_message(v: &scenarios::input::text::Message) { let _: &&'static str = &v.id; let _: &&'static str = &v.en; }
    fn _with(a0: &'static scenarios::input::text::Message, a1: &[(&'static str, &dyn std::fmt::Display)]) { let _: scenarios::input::text::Text = <scenarios::input::text::Message>::with(a0, a1); }
    fn _implemented_traits() where scenarios::input::text::Message: std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_plain(v: &scenarios::input::text::Text) { if let Some(scenarios::input::text::Text::Plain { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_keyed(v: &scenarios::input::text::Text) { if let Some(scenarios::input::text::Text::Keyed { message: f0, args: f1, .. }) = Some(v) { let _: &&'static scenarios::input::text::Message = f0; let _: &Vec<(&'static str, String)> = f1; } }
    fn _implemented_traits() where scenarios::input::text::Text: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<&'static scenarios::input::text::Message> + std::convert::From<String> + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fill(a0: &str, a1: &[(&'static str, String)]) { let _: String = scenarios::input::text::fill(a0, a1); } };
const _: () = { fn _placeholders(a0: &str) { let _: Vec<&str> = scenarios::input::text::placeholders(a0); } };
const _: () = {
    fn _from_micros(a0: u64) { let _: scenarios::input::time_span::TimeSpan = <scenarios::input::time_span::TimeSpan>::from_micros(a0); }
    fn _micros(a0: scenarios::input::time_span::TimeSpan) { let _: u64 = <scenarios::input::time_span::TimeSpan>::micros(a0); }
    fn _implemented_traits() where scenarios::input::time_span::TimeSpan: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::str::FromStr {}
};
const _: () = { fn _implemented_traits() where scenarios::input::time_span::TimeSpanError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _lines(a0: &str, a1: usize) { let _: Vec<String> = scenarios::input::wrap::lines(a0, a1); } };
const _: () = { fn _constant_all() { let _: &&[scenarios::lab::OnShelf] = &scenarios::lab::ALL; } };
const _: () = {
    fn _fields_of_cell(v: &scenarios::lab::Cell) { let _: &String = &v.row; let _: &String = &v.column; let _: &String = &v.value; }
    fn _implemented_traits() where scenarios::lab::Cell: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_celldifference(v: &scenarios::lab::CellDifference) { let _: &String = &v.table; let _: &String = &v.row; let _: &String = &v.column; let _: &Option<String> = &v.expected; let _: &Option<String> = &v.got; }
    fn _implemented_traits() where scenarios::lab::CellDifference: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_choosable(v: &scenarios::lab::Choosable) { let _: &scenarios::lab::Words = &v.text; let _: &scenarios::lab::Words = &v.because; let _: &bool = &v.right; }
    fn _implemented_traits() where scenarios::lab::Choosable: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_claim(v: &scenarios::lab::Claim) { let _: &Vec<String> = &v.names; let _: &scenarios::lab::Words = &v.text; let _: &Vec<String> = &v.commands; }
    fn _implemented_traits() where scenarios::lab::Claim: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_found(v: &scenarios::lab::Found) { let _: &scenarios::lab::See = &v.table; let _: &Option<String> = &v.row; let _: &String = &v.column; let _: &Option<String> = &v.value; }
    fn _implemented_traits() where scenarios::lab::Found: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_lab(v: &scenarios::lab::Lab) { let _: &u16 = &v.number; let _: &scenarios::lab::Words = &v.title; let _: &scenarios::lab::Level = &v.level; let _: &u16 = &v.minutes; let _: &scenarios::lab::Words = &v.story; let _: &Vec<scenarios::lab::Playing> = &v.plays; let _: &Vec<scenarios::lab::Step> = &v.steps; let _: &scenarios::lab::Words = &v.what_if; let _: &scenarios::lab::Claim = &v.property; let _: &Vec<String> = &v.recorded; }
    fn _tables(a0: &scenarios::lab::Lab) { let _: Vec<&scenarios::lab::See> = <scenarios::lab::Lab>::tables(a0); }
    fn _with_shuffled_options(a0: scenarios::lab::Lab) { let _: scenarios::lab::Lab = <scenarios::lab::Lab>::with_shuffled_options(a0); }
    fn _option_orders(a0: &scenarios::lab::Lab) { let _: Vec<Vec<Vec<usize>>> = <scenarios::lab::Lab>::option_orders(a0); }
    fn _implemented_traits() where scenarios::lab::Lab: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_labreport(v: &scenarios::lab::LabReport) { let _: &u16 = &v.number; let _: &usize = &v.cells; let _: &Vec<scenarios::lab::CellDifference> = &v.differ; }
    fn _implemented_traits() where scenarios::lab::LabReport: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::lab::Level: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_onshelf(v: &scenarios::lab::OnShelf) { let _: &&'static str = &v.folder; let _: &&'static str = &v.text; let _: &&'static str = &v.tables; }
    fn _read(a0: &str) { let _: Result<&'static scenarios::lab::OnShelf, Vec<scenarios::input::diagnostic::Diagnostic>> = <scenarios::lab::OnShelf>::read(a0); }
    fn _write_tables(a0: &scenarios::lab::OnShelf) { let _: Result<(), scenarios::lab::Unplayable> = <scenarios::lab::OnShelf>::write_tables(a0); }
    fn _lab(a0: &scenarios::lab::OnShelf) { let _: scenarios::lab::Lab = <scenarios::lab::OnShelf>::lab(a0); }
    fn _tables(a0: &scenarios::lab::OnShelf) { let _: Vec<(String, String)> = <scenarios::lab::OnShelf>::tables(a0); }
    fn _implemented_traits() where scenarios::lab::OnShelf: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_playing(v: &scenarios::lab::Playing) { let _: &String = &v.id; let _: &String = &v.scenario; let _: &Option<scenarios::compare::Plane> = &v.control; let _: &Option<String> = &v.preset; let _: &std::collections::BTreeMap<String, scenarios::scenario::config_value::ConfigValue> = &v.config; let _: &Option<scenarios::scenario::schema::Expectation> = &v.expect; }
    fn _implemented_traits() where scenarios::lab::Playing: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _of(a0: &scenarios::lab::Lab) { let _: Result<scenarios::lab::Plays, scenarios::lab::Unplayable> = <scenarios::lab::Plays>::of(a0); }
    fn _of_shelf(a0: &scenarios::lab::OnShelf) { let _: Result<scenarios::lab::Plays, scenarios::lab::Unplayable> = <scenarios::lab::Plays>::of_shelf(a0); }
    fn _scenarios(a0: &scenarios::lab::OnShelf) { let _: Result<std::collections::BTreeMap<String, scenarios::scenario::schema::Scenario>, scenarios::lab::Unplayable> = <scenarios::lab::Plays>::scenarios(a0); }
    fn _show(a0: &scenarios::lab::Plays, a1: &scenarios::lab::See) { let _: Result<String, scenarios::lab::Unplayable> = <scenarios::lab::Plays>::show(a0, a1); }
    fn _implemented_traits() where scenarios::lab::Plays: std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_cell(v: &scenarios::lab::Question) { if let Some(scenarios::lab::Question::Cell { ask: f0, found: f1, answer: f2, .. }) = Some(v) { let _: &scenarios::lab::Words = f0; let _: &scenarios::lab::Found = f1; let _: &String = f2; } }
    fn _fields_of_choice(v: &scenarios::lab::Question) { if let Some(scenarios::lab::Question::Choice { ask: f0, options: f1, .. }) = Some(v) { let _: &scenarios::lab::Words = f0; let _: &Vec<scenarios::lab::Choosable> = f1; } }
    fn _fields_of_number(v: &scenarios::lab::Question) { if let Some(scenarios::lab::Question::Number { ask: f0, found: f1, answer: f2, .. }) = Some(v) { let _: &scenarios::lab::Words = f0; let _: &Option<scenarios::lab::Found> = f1; let _: &i64 = f2; } }
    fn _fields_of_set(v: &scenarios::lab::Question) { if let Some(scenarios::lab::Question::Set { ask: f0, found: f1, answer: f2, .. }) = Some(v) { let _: &scenarios::lab::Words = f0; let _: &Option<scenarios::lab::Found> = f1; let _: &Vec<String> = f2; } }
    fn _fields_of_order(v: &scenarios::lab::Question) { if let Some(scenarios::lab::Question::Order { ask: f0, answer: f1, .. }) = Some(v) { let _: &scenarios::lab::Words = f0; let _: &Vec<scenarios::lab::Words> = f1; } }
    fn _implemented_traits() where scenarios::lab::Question: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_describe(v: &scenarios::lab::See) { if let Some(scenarios::lab::See::Describe { play: f0, at: f1, topic: f2, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; let _: &Option<String> = f2; } }
    fn _fields_of_broker(v: &scenarios::lab::See) { if let Some(scenarios::lab::See::Broker { play: f0, at: f1, broker: f2, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; let _: &u32 = f2; } }
    fn _fields_of_partitions(v: &scenarios::lab::See) { if let Some(scenarios::lab::See::Partitions { play: f0, at: f1, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; } }
    fn _fields_of_logs(v: &scenarios::lab::See) { if let Some(scenarios::lab::See::Logs { play: f0, at: f1, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; } }
    fn _fields_of_events(v: &scenarios::lab::See) { if let Some(scenarios::lab::See::Events { play: f0, from: f1, to: f2, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; let _: &String = f2; } }
    fn _fields_of_quorum(v: &scenarios::lab::See) { if let Some(scenarios::lab::See::Quorum { play: f0, at: f1, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; } }
    fn _fields_of_group(v: &scenarios::lab::See) { if let Some(scenarios::lab::See::Group { play: f0, at: f1, group: f2, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; let _: &String = f2; } }
    fn _fields_of_missing(v: &scenarios::lab::See) { if let Some(scenarios::lab::See::Missing { play: f0, at: f1, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; } }
    fn _fields_of_commits(v: &scenarios::lab::See) { if let Some(scenarios::lab::See::Commits { name: f0, offsets: f1, lags: f2, silent: f3, .. }) = Some(v) { let _: &String = f0; let _: &Vec<i64> = f1; let _: &Vec<i64> = f2; let _: &i64 = f3; } }
    fn _play(a0: &scenarios::lab::See) { let _: &str = <scenarios::lab::See>::play(a0); }
    fn _style(a0: &scenarios::lab::See) { let _: scenarios::lab::Style = <scenarios::lab::See>::style(a0); }
    fn _implemented_traits() where scenarios::lab::See: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_step(v: &scenarios::lab::Step) { let _: &scenarios::lab::Words = &v.action; let _: &Vec<String> = &v.commands; let _: &Vec<scenarios::lab::See> = &v.given; let _: &Vec<scenarios::lab::Question> = &v.predict; let _: &Vec<scenarios::lab::See> = &v.see; let _: &scenarios::lab::Words = &v.why; }
    fn _implemented_traits() where scenarios::lab::Step: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::lab::Style: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_unplayable(v: &scenarios::lab::Unplayable) { let _: &String = &v.0; }
    fn _implemented_traits() where scenarios::lab::Unplayable: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_words(v: &scenarios::lab::Words) { let _: &String = &v.en; let _: &String = &v.ko; }
    fn _implemented_traits() where scenarios::lab::Words: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _begin(a0: &str) { let _: std::io::Result<()> = scenarios::lab::begin(a0); } };
const _: () = { fn _cells(a0: &str, a1: scenarios::lab::Style) { let _: Vec<scenarios::lab::Cell> = scenarios::lab::cells(a0, a1); } };
const _: () = { fn _check(a0: &scenarios::lab::OnShelf) { let _: Result<scenarios::lab::LabReport, scenarios::lab::Unplayable> = scenarios::lab::check(a0); } };
const _: () = { fn _differences(a0: &str, a1: &[scenarios::lab::Cell], a2: &[scenarios::lab::Cell]) { let _: Vec<scenarios::lab::CellDifference> = scenarios::lab::differences(a0, a1, a2); } };
const _: () = { fn _find(a0: u16) { let _: Option<&'static scenarios::lab::OnShelf> = scenarios::lab::find(a0); } };
const _: () = {
    fn _fields_of_loss(v: &scenarios::losses::Loss) { let _: &scenarios::losses::State = &v.state; let _: &bool = &v.promised; let _: &String = &v.reason; let _: &Vec<scenarios::losses::LostRecord> = &v.records; }
    fn _sentences(a0: &scenarios::losses::Loss) { let _: [String; 2] = <scenarios::losses::Loss>::sentences(a0); }
    fn _implemented_traits() where scenarios::losses::Loss: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_lostrecord(v: &scenarios::losses::LostRecord) { let _: &String = &v.partition; let _: &u32 = &v.offset; let _: &String = &v.value; }
    fn _implemented_traits() where scenarios::losses::LostRecord: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::losses::State: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _gone(a0: &[scenarios::losses::Loss]) { let _: usize = scenarios::losses::gone(a0); } };
const _: () = { fn _names(a0: &[scenarios::losses::LostRecord]) { let _: String = scenarios::losses::names(a0); } };
const _: () = {
    fn _fields_of_layout(v: &scenarios::plan::Layout) { let _: &Vec<scenarios::plan::Partition> = &v.partitions; let _: &std::collections::BTreeSet<u32> = &v.brokers; let _: &std::collections::BTreeSet<u32> = &v.down; let _: &std::collections::BTreeMap<u32, String> = &v.racks; let _: &std::collections::BTreeSet<u32> = &v.voters; let _: &Option<u32> = &v.controller; }
    fn _of(a0: &[scenarios::tools::view::TopicView], a1: Option<usize>) { let _: scenarios::plan::Layout = <scenarios::plan::Layout>::of(a0, a1); }
    fn _with(a0: scenarios::plan::Layout, a1: &scenarios::scenario::schema::Scenario) { let _: scenarios::plan::Layout = <scenarios::plan::Layout>::with(a0, a1); }
    fn _implemented_traits() where scenarios::plan::Layout: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_partition(v: &scenarios::plan::Partition) { let _: &String = &v.topic; let _: &String = &v.name; let _: &Vec<u32> = &v.replicas; let _: &Vec<u32> = &v.isr; let _: &Vec<u32> = &v.elr; let _: &Option<u32> = &v.leader; let _: &usize = &v.min_isr; let _: &bool = &v.is_moving; }
    fn _implemented_traits() where scenarios::plan::Partition: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_case(v: &scenarios::plan::recover::Case) { let _: &Vec<String> = &v.partitions; let _: &scenarios::plan::recover::Leaderless = &v.state; let _: &Vec<scenarios::plan::recover::Start> = &v.starts; let _: &Option<u32> = &v.unclean; let _: &bool = &v.is_confirmed; }
    fn _implemented_traits() where scenarios::plan::recover::Case: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::plan::recover::Ended: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_leaderless(v: &scenarios::plan::recover::Leaderless) { let _: &Vec<u32> = &v.replicas; let _: &Vec<u32> = &v.isr; let _: &Vec<u32> = &v.elr; let _: &Vec<u32> = &v.last_known_elr; let _: &Vec<u32> = &v.adding; let _: &Vec<u32> = &v.removing; let _: &Vec<u32> = &v.down; let _: &usize = &v.min_isr; let _: &models::config::UncleanElection = &v.unclean; }
    fn _implemented_traits() where scenarios::plan::recover::Leaderless: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_recovery(v: &scenarios::plan::recover::Recovery) { let _: &usize = &v.partitions; let _: &Vec<scenarios::plan::recover::Case> = &v.cases; let _: &Vec<(u32, usize)> = &v.order; let _: &Vec<u32> = &v.later; let _: &Vec<String> = &v.below_min_isr; let _: &bool = &v.forgets_elr; }
    fn _implemented_traits() where scenarios::plan::recover::Recovery: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_start(v: &scenarios::plan::recover::Start) { let _: &u32 = &v.broker; let _: &Option<models::terms::Choice> = &v.after_clean; let _: &Option<models::terms::Choice> = &v.after_crash; }
    fn _implemented_traits() where scenarios::plan::recover::Start: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _recover(a0: &[scenarios::tools::view::TopicView], a1: &scenarios::scenario::schema::Scenario) { let _: Result<scenarios::plan::recover::Recovery, scenarios::build::Refusal> = scenarios::plan::recover::recover(a0, a1); } };
const _: () = {
    fn _fields_of_advice(v: &scenarios::plan::restart::Advice) { let _: &usize = &v.partition; let _: &Vec<u32> = &v.brokers; let _: &scenarios::plan::restart::Change = &v.change; }
    fn _implemented_traits() where scenarios::plan::restart::Advice: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_bringback(v: &scenarios::plan::restart::Change) { if let Some(scenarios::plan::restart::Change::BringBack { 0: f0, .. }) = Some(v) { let _: &Vec<u32> = f0; } }
    fn _fields_of_addreplicas(v: &scenarios::plan::restart::Change) { if let Some(scenarios::plan::restart::Change::AddReplicas { on: f0, count: f1, min_isr: f2, .. }) = Some(v) { let _: &Vec<u32> = f0; let _: &usize = f1; let _: &Option<usize> = f2; } }
    fn _implemented_traits() where scenarios::plan::restart::Change: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_plan(v: &scenarios::plan::restart::Plan) { let _: &Vec<u32> = &v.lagging; let _: &Vec<u32> = &v.left_out; let _: &Vec<scenarios::plan::restart::Round> = &v.rounds; let _: &usize = &v.rounds_min; let _: &Vec<scenarios::plan::restart::Advice> = &v.blocked; let _: &Vec<u32> = &v.missing_voters; let _: &bool = &v.is_quorum_too_small; }
    fn _is_possible(a0: &scenarios::plan::restart::Plan) { let _: bool = <scenarios::plan::restart::Plan>::is_possible(a0); }
    fn _has_fewest_rounds(a0: &scenarios::plan::restart::Plan) { let _: bool = <scenarios::plan::restart::Plan>::has_fewest_rounds(a0); }
    fn _implemented_traits() where scenarios::plan::restart::Plan: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_proof(v: &scenarios::plan::restart::Proof) { let _: &usize = &v.partitions; let _: &bool = &v.is_sample; let _: &u64 = &v.acknowledged; let _: &u64 = &v.refused; let _: &std::collections::BTreeSet<String> = &v.below; let _: &std::collections::BTreeSet<String> = &v.stuck; let _: &sim_core::Span = &v.leaderless_max; }
    fn _holds(a0: &scenarios::plan::restart::Proof) { let _: bool = <scenarios::plan::restart::Proof>::holds(a0); }
    fn _implemented_traits() where scenarios::plan::restart::Proof: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_partition(v: &scenarios::plan::restart::Reason) { if let Some(scenarios::plan::restart::Reason::Partition { index: f0, stopped: f1, needed: f2, .. }) = Some(v) { let _: &usize = f0; let _: &Vec<u32> = f1; let _: &usize = f2; } }
    fn _implemented_traits() where scenarios::plan::restart::Reason: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_request(v: &scenarios::plan::restart::Request) { let _: &std::collections::BTreeSet<u32> = &v.brokers; let _: &Option<usize> = &v.together_max; let _: &usize = &v.keep; let _: &bool = &v.mixes_racks; }
    fn _implemented_traits() where scenarios::plan::restart::Request: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_round(v: &scenarios::plan::restart::Round) { let _: &Vec<u32> = &v.start; let _: &Vec<u32> = &v.restart; let _: &scenarios::plan::restart::Reason = &v.reason; }
    fn _implemented_traits() where scenarios::plan::restart::Round: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _defects(a0: &str, a1: &scenarios::plan::Layout, a2: &scenarios::plan::restart::Plan) { let _: Vec<(&'static str, &'static str)> = scenarios::plan::restart::defects(a0, a1, a2); } };
const _: () = { fn _fewest_in_sync(a0: &scenarios::plan::Layout, a1: &scenarios::plan::restart::Plan) { let _: Vec<Option<usize>> = scenarios::plan::restart::fewest_in_sync(a0, a1); } };
const _: () = { fn _plan(a0: &scenarios::plan::Layout, a1: &scenarios::plan::restart::Request) { let _: scenarios::plan::restart::Plan = scenarios::plan::restart::plan(a0, a1); } };
const _: () = { fn _prove(a0: &scenarios::scenario::schema::Scenario, a1: &scenarios::plan::Layout, a2: &scenarios::plan::restart::Plan) { let _: Result<scenarios::plan::restart::Proof, scenarios::build::Refusal> = scenarios::plan::restart::prove(a0, a1, a2); } };
const _: () = {
    fn _fields_of_clientlog(v: &scenarios::play::ClientLog) { let _: &Vec<scenarios::cluster::Exchange> = &v.exchanges; let _: &Vec<(scenarios::cluster::Moment, String)> = &v.lines; let _: &Vec<(usize, checker::watch::Violation)> = &v.violations; }
    fn _of(a0: &scenarios::trace::TraceFile, a1: &scenarios::build::Built) { let _: Option<scenarios::play::ClientLog> = <scenarios::play::ClientLog>::of(a0, a1); }
    fn _confirmation(a0: &scenarios::play::ClientLog, a1: &scenarios::trace::Violated) { let _: Option<&checker::watch::Violation> = <scenarios::play::ClientLog>::confirmation(a0, a1); }
    fn _by_step(a0: &scenarios::play::ClientLog, a1: bool) { let _: std::collections::BTreeMap<usize, Vec<String>> = <scenarios::play::ClientLog>::by_step(a0, a1); }
    fn _subject(a0: &scenarios::play::ClientLog, a1: &scenarios::trace::Violated) { let _: Option<&str> = <scenarios::play::ClientLog>::subject(a0, a1); }
    fn _explain(a0: &scenarios::play::ClientLog, a1: &scenarios::trace::Violated, a2: &checker::narrate::Tale<'_>, a3: &checker::causality::Causality) { let _: Vec<checker::causality::Paragraph> = <scenarios::play::ClientLog>::explain(a0, a1, a2, a3); }
    fn _implemented_traits() where scenarios::play::ClientLog: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_failingplay(v: &scenarios::play::FailingPlay) { let _: &scenarios::scenario::schema::Scenario = &v.scenario; let _: &u64 = &v.seed; let _: &checker::watch::Violation = &v.violation; }
    fn _of(a0: &scenarios::scenario::schema::Scenario, a1: u64) { let _: Option<scenarios::play::FailingPlay> = <scenarios::play::FailingPlay>::of(a0, a1); }
    fn _play(a0: &scenarios::play::FailingPlay) { let _: scenarios::play::Played = <scenarios::play::FailingPlay>::play(a0); }
    fn _shrink(a0: scenarios::play::FailingPlay, a1: scenarios::play::Removable, a2: u64) { let _: checker::shrink::Shrunk<scenarios::play::FailingPlay> = <scenarios::play::FailingPlay>::shrink(a0, a1, a2); }
    fn _implemented_traits() where scenarios::play::FailingPlay: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_options(v: &scenarios::play::Options) { let _: &u64 = &v.seed; let _: &scenarios::play::Until = &v.until; }
    fn _implemented_traits() where scenarios::play::Options: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_played(v: &scenarios::play::Played) { let _: &scenarios::build::Built = &v.built; let _: &scenarios::scenario::schema::Scenario = &v.scenario; let _: &u64 = &v.seed; let _: &Vec<scenarios::cluster::Entry> = &v.entries; let _: &Vec<sim_core::trace::Decision<models::Kafka>> = &v.decisions; let _: &std::collections::BTreeMap<String, usize> = &v.labels; let _: &Option<checker::watch::Violation> = &v.violation; let _: &Vec<(usize, checker::watch::Violation)> = &v.violations; let _: &Vec<String> = &v.reasons; let _: &Vec<(String, u64)> = &v.repeated; let _: &Vec<String> = &v.unchecked; let _: &checker::witness::Reached = &v.reached; let _: &Vec<scenarios::cluster::Outage> = &v.outages; let _: &Vec<scenarios::cluster::AfterFault> = &v.faults; let _: &Vec<scenarios::losses::Loss> = &v.losses; let _: &Vec<models::slots::Value> = &v.values; let _: &Option<scenarios::tools::configs::Given> = &v.given; let _: &Vec<scenarios::tools::groups::GroupView> = &v.groups; let _: &sim_core::Span = &v.time; let _: &scenarios::cluster::Ended = &v.ended; let _: &usize = &v.not_played; }
    fn _text(a0: &scenarios::play::Played, a1: &scenarios::play::Show) { let _: String = <scenarios::play::Played>::text(a0, a1); }
    fn _outages(a0: &scenarios::play::Played) { let _: String = <scenarios::play::Played>::outages(a0); }
    fn _head(a0: &scenarios::play::Played) { let _: String = <scenarios::play::Played>::head(a0); }
    fn _tables(a0: &scenarios::play::Played, a1: &scenarios::play::Show) { let _: String = <scenarios::play::Played>::tables(a0, a1); }
    fn _uncounted_loss(a0: &scenarios::play::Played) { let _: Option<String> = <scenarios::play::Played>::uncounted_loss(a0); }
    fn _verdict(a0: &scenarios::play::Played) { let _: String = <scenarios::play::Played>::verdict(a0); }
    fn _world(a0: &scenarios::play::Played) { let _: models::World<'_> = <scenarios::play::Played>::world(a0); }
    fn _unclean_elections(a0: &scenarios::play::Played) { let _: Vec<String> = <scenarios::play::Played>::unclean_elections(a0); }
    fn _trace(a0: &scenarios::play::Played) { let _: Result<scenarios::trace::TraceFile, scenarios::build::Refusal> = <scenarios::play::Played>::trace(a0); }
    fn _implemented_traits() where scenarios::play::Played: std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::play::Removable: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _new<'s>(a0: &'s scenarios::scenario::schema::Scenario, a1: checker::explore::SamplerKind, a2: u64) { let _: Result<scenarios::play::Script<'s>, scenarios::build::Refusal> = <scenarios::play::Script<'s>>::new(a0, a1, a2); }
    fn _faults<'s>(a0: &scenarios::play::Script<'s>, a1: u64) { let _: Vec<scenarios::scenario::event::Event> = <scenarios::play::Script<'s>>::faults(a0, a1); }
    fn _play<'s>(a0: &scenarios::play::Script<'s>, a1: u64) { let _: scenarios::play::Played = <scenarios::play::Script<'s>>::play(a0, a1); }
};
const _: () = {
    fn _fields_of_show(v: &scenarios::play::Show) { let _: &Vec<scenarios::play::Table> = &v.0; }
    fn _implemented_traits() where scenarios::play::Show: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::play::Table: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_time(v: &scenarios::play::Until) { if let Some(scenarios::play::Until::Time { 0: f0, .. }) = Some(v) { let _: &sim_core::Span = f0; } }
    fn _fields_of_step(v: &scenarios::play::Until) { if let Some(scenarios::play::Until::Step { 0: f0, .. }) = Some(v) { let _: &usize = f0; } }
    fn _implemented_traits() where scenarios::play::Until: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _event_lines(a0: &[scenarios::cluster::Entry]) { let _: String = scenarios::play::event_lines(a0); } };
const _: () = { fn _has_word(a0: &str, a1: &str) { let _: bool = scenarios::play::has_word(a0, a1); } };
const _: () = { fn _play(a0: &scenarios::scenario::schema::Scenario, a1: &scenarios::play::Options, a2: Option<&mut dyn std::ops::FnMut(&scenarios::cluster::Watched)>) { let _: Result<scenarios::play::Played, scenarios::build::Refusal> = scenarios::play::play(a0, a1, a2); } };
const _: () = { fn _play_and(a0: scenarios::cluster::AfterViolation, a1: &scenarios::scenario::schema::Scenario, a2: &scenarios::play::Options, a3: Option<&mut dyn std::ops::FnMut(&scenarios::cluster::Watched)>) { let _: Result<scenarios::play::Played, scenarios::build::Refusal> = scenarios::play::play_and(a0, a1, a2, a3); } };
const _: () = { fn _table(a0: &scenarios::play::Played, a1: &[models::slots::Value], a2: Option<&scenarios::tools::configs::Given>, a3: scenarios::play::Table) { let _: String = scenarios::play::table(a0, a1, a2, a3); } };
const _: () = {
    fn _fields_of_batch(v: &scenarios::recording::Batch) { let _: &scenarios::ids::Offset = &v.base_offset; let _: &scenarios::ids::Offset = &v.last_offset; let _: &scenarios::ids::LeaderEpoch = &v.epoch; let _: &scenarios::recording::BatchKind = &v.kind; let _: &Vec<scenarios::recording::LogRecord> = &v.records; }
    fn _implemented_traits() where scenarios::recording::Batch: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::recording::BatchKind: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_block(v: &scenarios::recording::Block) { let _: &usize = &v.line; let _: &sim_core::Span = &v.at; let _: &scenarios::recording::Content = &v.content; }
    fn _implemented_traits() where scenarios::recording::Block: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::recording::Checkpoint: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_clientrun(v: &scenarios::recording::ClientRun) { let _: &String = &v.name; let _: &Vec<scenarios::command::Command> = &v.commands; let _: &Vec<String> = &v.result; let _: &scenarios::recording::Part = &v.part; }
    fn _action(a0: &scenarios::recording::ClientRun) { let _: Option<&scenarios::command::client::ClientCommand> = <scenarios::recording::ClientRun>::action(a0); }
    fn _implemented_traits() where scenarios::recording::ClientRun: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_toolrun(v: &scenarios::recording::Command) { let _: &scenarios::command::Words = &v.words; let _: &Vec<String> = &v.stdout; let _: &Vec<String> = &v.stderr; let _: &scenarios::recording::Exit = &v.exit; }
    fn _implemented_traits() where scenarios::recording::Command: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_process(v: &scenarios::recording::Content) { if let Some(scenarios::recording::Content::Process { 0: f0, .. }) = Some(v) { let _: &scenarios::command::process::ProcessCommand = f0; } }
    fn _fields_of_relabel(v: &scenarios::recording::Content) { if let Some(scenarios::recording::Content::Relabel { node: f0, from: f1, to: f2, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &String = f1; let _: &String = f2; } }
    fn _fields_of_command(v: &scenarios::recording::Content) { if let Some(scenarios::recording::Content::Command { 0: f0, .. }) = Some(v) { let _: &scenarios::recording::Command = f0; } }
    fn _fields_of_client(v: &scenarios::recording::Content) { if let Some(scenarios::recording::Content::Client { 0: f0, .. }) = Some(v) { let _: &scenarios::recording::ClientRun = f0; } }
    fn _fields_of_observed(v: &scenarios::recording::Content) { if let Some(scenarios::recording::Content::Observed { 0: f0, .. }) = Some(v) { let _: &scenarios::recording::Observed = f0; } }
    fn _fields_of_disk(v: &scenarios::recording::Content) { if let Some(scenarios::recording::Content::Disk { 0: f0, .. }) = Some(v) { let _: &scenarios::recording::Disk = f0; } }
    fn _fields_of_logline(v: &scenarios::recording::Content) { if let Some(scenarios::recording::Content::LogLine { node: f0, text: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &String = f1; } }
    fn _fields_of_remark(v: &scenarios::recording::Content) { if let Some(scenarios::recording::Content::Remark { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_unparsed(v: &scenarios::recording::Content) { if let Some(scenarios::recording::Content::Unparsed { text: f0, why: f1, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; } }
    fn _implemented_traits() where scenarios::recording::Content: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_checkpoint(v: &scenarios::recording::Disk) { if let Some(scenarios::recording::Disk::Checkpoint { node: f0, checkpoint: f1, entries: f2, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &scenarios::recording::Checkpoint = f1; let _: &Vec<(scenarios::ids::TopicPartition, scenarios::ids::Offset)> = f2; } }
    fn _fields_of_leaderepochs(v: &scenarios::recording::Disk) { if let Some(scenarios::recording::Disk::LeaderEpochs { node: f0, partition: f1, entries: f2, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &scenarios::ids::TopicPartition = f1; let _: &Vec<scenarios::recording::EpochEntry> = f2; } }
    fn _fields_of_log(v: &scenarios::recording::Disk) { if let Some(scenarios::recording::Disk::Log { node: f0, partition: f1, base_offset: f2, batches: f3, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &scenarios::ids::TopicPartition = f1; let _: &scenarios::ids::Offset = f2; let _: &Vec<scenarios::recording::Batch> = f3; } }
    fn _fields_of_files(v: &scenarios::recording::Disk) { if let Some(scenarios::recording::Disk::Files { node: f0, partition: f1, label: f2, files: f3, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &scenarios::ids::TopicPartition = f1; let _: &String = f2; let _: &Vec<(String, u64)> = f3; } }
    fn _fields_of_quorumstate(v: &scenarios::recording::Disk) { if let Some(scenarios::recording::Disk::QuorumState { node: f0, fields: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &scenarios::recording::Fields = f1; } }
    fn _fields_of_metadata(v: &scenarios::recording::Disk) { if let Some(scenarios::recording::Disk::Metadata { 0: f0, .. }) = Some(v) { let _: &scenarios::recording::MetadataRecord = f0; } }
    fn _fields_of_znode(v: &scenarios::recording::Disk) { if let Some(scenarios::recording::Disk::Znode { path: f0, content: f1, .. }) = Some(v) { let _: &String = f0; let _: &_ = f1; } }
    fn _fields_of_assignment(v: &scenarios::recording::Disk) { if let Some(scenarios::recording::Disk::Assignment { member: f0, partitions: f1, .. }) = Some(v) { let _: &String = f0; let _: &Vec<scenarios::ids::TopicPartition> = f1; } }
    fn _fields_of_read(v: &scenarios::recording::Disk) { if let Some(scenarios::recording::Disk::Read { member: f0, offsets: f1, .. }) = Some(v) { let _: &String = f0; let _: &Vec<String> = f1; } }
    fn _fields_of_committed(v: &scenarios::recording::Disk) { if let Some(scenarios::recording::Disk::Committed { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_placement(v: &scenarios::recording::Disk) { if let Some(scenarios::recording::Disk::Placement { topic: f0, replicas: f1, .. }) = Some(v) { let _: &String = f0; let _: &Vec<Vec<models::ids::BrokerId>> = f1; } }
    fn _implemented_traits() where scenarios::recording::Disk: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_epochentry(v: &scenarios::recording::EpochEntry) { let _: &scenarios::ids::LeaderEpoch = &v.epoch; let _: &scenarios::ids::Offset = &v.start_offset; }
    fn _implemented_traits() where scenarios::recording::EpochEntry: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_status(v: &scenarios::recording::Exit) { if let Some(scenarios::recording::Exit::Status { 0: f0, .. }) = Some(v) { let _: &i32 = f0; } }
    fn _implemented_traits() where scenarios::recording::Exit: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_head(v: &scenarios::recording::Head) { let _: &String = &v.name; let _: &scenarios::recording::Version = &v.version; let _: &scenarios::recording::Mode = &v.mode; let _: &Vec<models::ids::BrokerId> = &v.brokers; let _: &Vec<models::ids::BrokerId> = &v.controllers; let _: &u32 = &v.zookeepers; let _: &Vec<(String, String)> = &v.settings; let _: &String = &v.sentence; }
    fn _broker_at(a0: &scenarios::recording::Head, a1: &str) { let _: Option<models::ids::BrokerId> = <scenarios::recording::Head>::broker_at(a0, a1); }
    fn _controller_at(a0: &scenarios::recording::Head, a1: &str) { let _: Option<models::ids::BrokerId> = <scenarios::recording::Head>::controller_at(a0, a1); }
    fn _address_of(a0: &scenarios::recording::Head, a1: models::ids::BrokerId) { let _: String = <scenarios::recording::Head>::address_of(a0, a1); }
    fn _setting(a0: &scenarios::recording::Head, a1: &str) { let _: Option<&str> = <scenarios::recording::Head>::setting(a0, a1); }
    fn _implemented_traits() where scenarios::recording::Head: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::recording::Isolation: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_data(v: &scenarios::recording::LogRecord) { if let Some(scenarios::recording::LogRecord::Data { offset: f0, key: f1, value: f2, .. }) = Some(v) { let _: &scenarios::ids::Offset = f0; let _: &Option<String> = f1; let _: &Option<String> = f2; } }
    fn _fields_of_marker(v: &scenarios::recording::LogRecord) { if let Some(scenarios::recording::LogRecord::Marker { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _implemented_traits() where scenarios::recording::LogRecord: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_metadatarecord(v: &scenarios::recording::MetadataRecord) { let _: &scenarios::ids::Offset = &v.offset; let _: &i32 = &v.epoch; let _: &String = &v.kind; let _: &scenarios::recording::Fields = &v.fields; }
    fn _key(a0: &scenarios::recording::MetadataRecord) { let _: scenarios::recording::RecordKey = <scenarios::recording::MetadataRecord>::key(a0); }
    fn _nodes(a0: &scenarios::recording::MetadataRecord, a1: &str) { let _: Option<Vec<models::ids::BrokerId>> = <scenarios::recording::MetadataRecord>::nodes(a0, a1); }
    fn _number(a0: &scenarios::recording::MetadataRecord, a1: &str) { let _: Option<i32> = <scenarios::recording::MetadataRecord>::number(a0, a1); }
    fn _implemented_traits() where scenarios::recording::MetadataRecord: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::recording::Mode: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::str::FromStr {} };
const _: () = {
    fn _fields_of_change(v: &scenarios::recording::Observed) { if let Some(scenarios::recording::Observed::Change { partition: f0, old: f1, new: f2, .. }) = Some(v) { let _: &scenarios::ids::TopicPartition = f0; let _: &scenarios::recording::PartitionState = f1; let _: &scenarios::recording::PartitionState = f2; } }
    fn _fields_of_member(v: &scenarios::recording::Observed) { if let Some(scenarios::recording::Observed::Member { member: f0, call: f1, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; } }
    fn _fields_of_ended(v: &scenarios::recording::Observed) { if let Some(scenarios::recording::Observed::Ended { 0: f0, .. }) = Some(v) { let _: &scenarios::recording::Process = f0; } }
    fn _fields_of_stillruns(v: &scenarios::recording::Observed) { if let Some(scenarios::recording::Observed::StillRuns { 0: f0, .. }) = Some(v) { let _: &scenarios::recording::Process = f0; } }
    fn _fields_of_controller(v: &scenarios::recording::Observed) { if let Some(scenarios::recording::Observed::Controller { old: f0, new: f1, seen_by: f2, .. }) = Some(v) { let _: &scenarios::ids::Leader = f0; let _: &scenarios::ids::Leader = f1; let _: &Option<models::ids::BrokerId> = f2; } }
    fn _implemented_traits() where scenarios::recording::Observed: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::recording::Part: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_partitionstate(v: &scenarios::recording::PartitionState) { let _: &scenarios::ids::Leader = &v.leader; let _: &scenarios::ids::LeaderEpoch = &v.epoch; let _: &Vec<models::ids::BrokerId> = &v.isr; }
    fn _isr_text(a0: &scenarios::recording::PartitionState) { let _: String = <scenarios::recording::PartitionState>::isr_text(a0); }
    fn _implemented_traits() where scenarios::recording::PartitionState: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::recording::Problem: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_node(v: &scenarios::recording::Process) { if let Some(scenarios::recording::Process::Node { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_zookeeper(v: &scenarios::recording::Process) { if let Some(scenarios::recording::Process::ZooKeeper { 0: f0, .. }) = Some(v) { let _: &u32 = f0; } }
    fn _implemented_traits() where scenarios::recording::Process: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::str::FromStr {}
};
const _: () = {
    fn _fields_of_partition(v: &scenarios::recording::RecordKey) { if let Some(scenarios::recording::RecordKey::Partition { 0: f0, .. }) = Some(v) { let _: &scenarios::ids::TopicPartition = f0; } }
    fn _fields_of_topic(v: &scenarios::recording::RecordKey) { if let Some(scenarios::recording::RecordKey::Topic { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_broker(v: &scenarios::recording::RecordKey) { if let Some(scenarios::recording::RecordKey::Broker { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_feature(v: &scenarios::recording::RecordKey) { if let Some(scenarios::recording::RecordKey::Feature { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_other(v: &scenarios::recording::RecordKey) { if let Some(scenarios::recording::RecordKey::Other { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _implemented_traits() where scenarios::recording::RecordKey: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_recording(v: &scenarios::recording::Recording) { let _: &scenarios::recording::Head = &v.head; let _: &Vec<scenarios::recording::Block> = &v.blocks; }
    fn _parse(a0: &str) { let _: Result<scenarios::recording::Recording, Box<scenarios::recording::RecordingError>> = <scenarios::recording::Recording>::parse(a0); }
    fn _time_of(a0: &scenarios::recording::Recording, a1: usize) { let _: Option<sim_core::Span> = <scenarios::recording::Recording>::time_of(a0, a1); }
    fn _implemented_traits() where scenarios::recording::Recording: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_recordingerror(v: &scenarios::recording::RecordingError) { let _: &scenarios::recording::Problem = &v.problem; let _: &usize = &v.line; let _: &usize = &v.column; let _: &String = &v.text; let _: &usize = &v.width; let _: &String = &v.message; let _: &String = &v.label; let _: &Option<String> = &v.help; }
    fn _render(a0: &scenarios::recording::RecordingError, a1: &str) { let _: String = <scenarios::recording::RecordingError>::render(a0, a1); }
    fn _implemented_traits() where scenarios::recording::RecordingError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_version(v: &scenarios::recording::Version) { let _: &u32 = &v.major; let _: &u32 = &v.minor; let _: &u32 = &v.patch; }
    fn _line(a0: scenarios::recording::Version) { let _: (u32, u32) = <scenarios::recording::Version>::line(a0); }
    fn _implemented_traits() where scenarios::recording::Version: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::str::FromStr {}
};
const _: () = { fn _expand(a0: &str) { let _: String = scenarios::recording::expand(a0); } };
const _: () = { fn _shorten(a0: &str) { let _: String = scenarios::recording::shorten(a0); } };
const _: () = { fn _constant_problems_max() { let _: &usize = &scenarios::scenario::PROBLEMS_MAX; } };
const _: () = {
    fn _fields_of_int(v: &scenarios::scenario::config_value::ConfigValue) { if let Some(scenarios::scenario::config_value::ConfigValue::Int { 0: f0, .. }) = Some(v) { let _: &i64 = f0; } }
    fn _fields_of_bool(v: &scenarios::scenario::config_value::ConfigValue) { if let Some(scenarios::scenario::config_value::ConfigValue::Bool { 0: f0, .. }) = Some(v) { let _: &bool = f0; } }
    fn _fields_of_text(v: &scenarios::scenario::config_value::ConfigValue) { if let Some(scenarios::scenario::config_value::ConfigValue::Text { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _of_text(a0: &str) { let _: scenarios::scenario::config_value::ConfigValue = <scenarios::scenario::config_value::ConfigValue>::of_text(a0); }
    fn _implemented_traits() where scenarios::scenario::config_value::ConfigValue: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<bool> + std::convert::From<i64> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_elect(v: &scenarios::scenario::event::AdminCommand) { if let Some(scenarios::scenario::event::AdminCommand::Elect { topic: f0, partition: f1, kind: f2, .. }) = Some(v) { let _: &String = f0; let _: &Option<scenarios::ids::PartitionIndex> = f1; let _: &scenarios::scenario::event::ElectionKind = f2; } }
    fn _fields_of_alterconfig(v: &scenarios::scenario::event::AdminCommand) { if let Some(scenarios::scenario::event::AdminCommand::AlterConfig { topic: f0, key: f1, value: f2, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; let _: &scenarios::scenario::config_value::ConfigValue = f2; } }
    fn _fields_of_createtopic(v: &scenarios::scenario::event::AdminCommand) { if let Some(scenarios::scenario::event::AdminCommand::CreateTopic { topic: f0, .. }) = Some(v) { let _: &scenarios::scenario::schema::Topic = f0; } }
    fn _fields_of_reassign(v: &scenarios::scenario::event::AdminCommand) { if let Some(scenarios::scenario::event::AdminCommand::Reassign { topic: f0, to: f1, .. }) = Some(v) { let _: &String = f0; let _: &scenarios::scenario::event::Moves = f1; } }
    fn _fields_of_cancelreassignment(v: &scenarios::scenario::event::AdminCommand) { if let Some(scenarios::scenario::event::AdminCommand::CancelReassignment { topic: f0, partition: f1, .. }) = Some(v) { let _: &String = f0; let _: &Option<scenarios::ids::PartitionIndex> = f1; } }
    fn _fields_of_addpartitions(v: &scenarios::scenario::event::AdminCommand) { if let Some(scenarios::scenario::event::AdminCommand::AddPartitions { topic: f0, partitions: f1, assignment: f2, .. }) = Some(v) { let _: &String = f0; let _: &u32 = f1; let _: &Option<Vec<Vec<models::ids::BrokerId>>> = f2; } }
    fn _fields_of_deletetopic(v: &scenarios::scenario::event::AdminCommand) { if let Some(scenarios::scenario::event::AdminCommand::DeleteTopic { topic: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_deleterecords(v: &scenarios::scenario::event::AdminCommand) { if let Some(scenarios::scenario::event::AdminCommand::DeleteRecords { topic: f0, partition: f1, below: f2, .. }) = Some(v) { let _: &String = f0; let _: &scenarios::ids::PartitionIndex = f1; let _: &Option<u32> = f2; } }
    fn _fields_of_addcontroller(v: &scenarios::scenario::event::AdminCommand) { if let Some(scenarios::scenario::event::AdminCommand::AddController { controller: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_removecontroller(v: &scenarios::scenario::event::AdminCommand) { if let Some(scenarios::scenario::event::AdminCommand::RemoveController { controller: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _implemented_traits() where scenarios::scenario::event::AdminCommand: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::scenario::event::Disk: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where scenarios::scenario::event::ElectionKind: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_stop(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::Stop { broker: f0, how: f1, at: f2, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &scenarios::scenario::event::StopKind = f1; let _: &Option<scenarios::input::time_span::TimeSpan> = f2; } }
    fn _fields_of_start(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::Start { broker: f0, disk: f1, at: f2, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &scenarios::scenario::event::Disk = f1; let _: &Option<scenarios::input::time_span::TimeSpan> = f2; } }
    fn _fields_of_pause(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::Pause { broker: f0, at: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &Option<scenarios::input::time_span::TimeSpan> = f1; } }
    fn _fields_of_resume(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::Resume { broker: f0, at: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &Option<scenarios::input::time_span::TimeSpan> = f1; } }
    fn _fields_of_cut(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::Cut { between: f0, at: f1, .. }) = Some(v) { let _: &(models::ids::BrokerId, models::ids::BrokerId) = f0; let _: &Option<scenarios::input::time_span::TimeSpan> = f1; } }
    fn _fields_of_cutoneway(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::CutOneWay { from: f0, to: f1, at: f2, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::BrokerId = f1; let _: &Option<scenarios::input::time_span::TimeSpan> = f2; } }
    fn _fields_of_heal(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::Heal { between: f0, at: f1, .. }) = Some(v) { let _: &Option<(models::ids::BrokerId, models::ids::BrokerId)> = f0; let _: &Option<scenarios::input::time_span::TimeSpan> = f1; } }
    fn _fields_of_reset(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::Reset { between: f0, at: f1, .. }) = Some(v) { let _: &(models::ids::BrokerId, models::ids::BrokerId) = f0; let _: &Option<scenarios::input::time_span::TimeSpan> = f1; } }
    fn _fields_of_slowlink(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::SlowLink { between: f0, by: f1, at: f2, .. }) = Some(v) { let _: &(models::ids::BrokerId, models::ids::BrokerId) = f0; let _: &scenarios::input::time_span::TimeSpan = f1; let _: &Option<scenarios::input::time_span::TimeSpan> = f2; } }
    fn _fields_of_settle(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::Settle { label: f0, at: f1, .. }) = Some(v) { let _: &Option<String> = f0; let _: &Option<scenarios::input::time_span::TimeSpan> = f1; } }
    fn _fields_of_wait(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::Wait { 0: f0, .. }) = Some(v) { let _: &scenarios::input::time_span::TimeSpan = f0; } }
    fn _fields_of_label(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::Label { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_elect(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::Elect { topic: f0, partition: f1, kind: f2, at: f3, .. }) = Some(v) { let _: &String = f0; let _: &Option<scenarios::ids::PartitionIndex> = f1; let _: &scenarios::scenario::event::ElectionKind = f2; let _: &Option<scenarios::input::time_span::TimeSpan> = f3; } }
    fn _fields_of_alterconfig(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::AlterConfig { topic: f0, key: f1, value: f2, at: f3, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; let _: &scenarios::scenario::config_value::ConfigValue = f2; let _: &Option<scenarios::input::time_span::TimeSpan> = f3; } }
    fn _fields_of_alterbrokerconfig(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::AlterBrokerConfig { broker: f0, key: f1, value: f2, at: f3, .. }) = Some(v) { let _: &Option<models::ids::BrokerId> = f0; let _: &String = f1; let _: &Option<scenarios::scenario::config_value::ConfigValue> = f2; let _: &Option<scenarios::input::time_span::TimeSpan> = f3; } }
    fn _fields_of_describebrokerconfig(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::DescribeBrokerConfig { broker: f0, at: f1, .. }) = Some(v) { let _: &Option<models::ids::BrokerId> = f0; let _: &Option<scenarios::input::time_span::TimeSpan> = f1; } }
    fn _fields_of_createtopic(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::CreateTopic { topic: f0, at: f1, .. }) = Some(v) { let _: &scenarios::scenario::schema::Topic = f0; let _: &Option<scenarios::input::time_span::TimeSpan> = f1; } }
    fn _fields_of_describeconfig(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::DescribeConfig { topic: f0, at: f1, .. }) = Some(v) { let _: &String = f0; let _: &Option<scenarios::input::time_span::TimeSpan> = f1; } }
    fn _fields_of_proposereassignment(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::ProposeReassignment { topic: f0, among: f1, at: f2, .. }) = Some(v) { let _: &String = f0; let _: &Vec<models::ids::BrokerId> = f1; let _: &Option<scenarios::input::time_span::TimeSpan> = f2; } }
    fn _fields_of_reassign(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::Reassign { topic: f0, to: f1, additional: f2, throttle: f3, at: f4, .. }) = Some(v) { let _: &String = f0; let _: &scenarios::scenario::event::Moves = f1; let _: &bool = f2; let _: &Option<u64> = f3; let _: &Option<scenarios::input::time_span::TimeSpan> = f4; } }
    fn _fields_of_verifyreassignment(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::VerifyReassignment { topic: f0, to: f1, at: f2, .. }) = Some(v) { let _: &String = f0; let _: &scenarios::scenario::event::Moves = f1; let _: &Option<scenarios::input::time_span::TimeSpan> = f2; } }
    fn _fields_of_cancelreassignment(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::CancelReassignment { topic: f0, partition: f1, at: f2, .. }) = Some(v) { let _: &String = f0; let _: &Option<scenarios::ids::PartitionIndex> = f1; let _: &Option<scenarios::input::time_span::TimeSpan> = f2; } }
    fn _fields_of_listreassignments(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::ListReassignments { at: f0, .. }) = Some(v) { let _: &Option<scenarios::input::time_span::TimeSpan> = f0; } }
    fn _fields_of_addpartitions(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::AddPartitions { topic: f0, partitions: f1, assignment: f2, at: f3, .. }) = Some(v) { let _: &String = f0; let _: &u32 = f1; let _: &Option<Vec<Vec<models::ids::BrokerId>>> = f2; let _: &Option<scenarios::input::time_span::TimeSpan> = f3; } }
    fn _fields_of_deletetopic(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::DeleteTopic { topic: f0, at: f1, .. }) = Some(v) { let _: &String = f0; let _: &Option<scenarios::input::time_span::TimeSpan> = f1; } }
    fn _fields_of_deleterecords(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::DeleteRecords { topic: f0, partition: f1, below: f2, at: f3, .. }) = Some(v) { let _: &String = f0; let _: &scenarios::ids::PartitionIndex = f1; let _: &Option<u32> = f2; let _: &Option<scenarios::input::time_span::TimeSpan> = f3; } }
    fn _fields_of_addcontroller(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::AddController { controller: f0, at: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &Option<scenarios::input::time_span::TimeSpan> = f1; } }
    fn _fields_of_removecontroller(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::RemoveController { controller: f0, at: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &Option<scenarios::input::time_span::TimeSpan> = f1; } }
    fn _fields_of_produce(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::Produce { client: f0, topic: f1, partition: f2, value: f3, acks: f4, at: f5, .. }) = Some(v) { let _: &Option<String> = f0; let _: &String = f1; let _: &scenarios::ids::PartitionIndex = f2; let _: &String = f3; let _: &scenarios::scenario::schema::Acks = f4; let _: &Option<scenarios::input::time_span::TimeSpan> = f5; } }
    fn _fields_of_producebatch(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::ProduceBatch { topic: f0, partition: f1, key: f2, value: f3, records: f4, numbered: f5, tombstone: f6, at: f7, .. }) = Some(v) { let _: &String = f0; let _: &Option<scenarios::ids::PartitionIndex> = f1; let _: &Option<String> = f2; let _: &String = f3; let _: &u32 = f4; let _: &bool = f5; let _: &bool = f6; let _: &Option<scenarios::input::time_span::TimeSpan> = f7; } }
    fn _fields_of_consume(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::Consume { consumer: f0, group: f1, topics: f2, assignor: f3, protocol: f4, reset: f5, isolation: f6, session: f7, at: f8, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; let _: &Vec<String> = f2; let _: &Option<String> = f3; let _: &scenarios::groups::Protocol = f4; let _: &scenarios::scenario::schema::Reset = f5; let _: &scenarios::recording::Isolation = f6; let _: &Option<scenarios::input::time_span::TimeSpan> = f7; let _: &Option<scenarios::input::time_span::TimeSpan> = f8; } }
    fn _fields_of_changeconsumer(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::ChangeConsumer { consumer: f0, change: f1, at: f2, .. }) = Some(v) { let _: &String = f0; let _: &scenarios::cluster::applications::ConsumerChange = f1; let _: &Option<scenarios::input::time_span::TimeSpan> = f2; } }
    fn _fields_of_transaction(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::Transaction { client: f0, does: f1, at: f2, .. }) = Some(v) { let _: &String = f0; let _: &scenarios::scenario::event::Transacting = f1; let _: &Option<scenarios::input::time_span::TimeSpan> = f2; } }
    fn _fields_of_run(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::Run { command: f0, at: f1, .. }) = Some(v) { let _: &String = f0; let _: &Option<scenarios::input::time_span::TimeSpan> = f1; } }
    fn _fields_of_powerall(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::PowerAll { at: f0, .. }) = Some(v) { let _: &Option<scenarios::input::time_span::TimeSpan> = f0; } }
    fn _fields_of_stopzookeeper(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::StopZooKeeper { at: f0, .. }) = Some(v) { let _: &Option<scenarios::input::time_span::TimeSpan> = f0; } }
    fn _fields_of_startzookeeper(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::StartZooKeeper { at: f0, .. }) = Some(v) { let _: &Option<scenarios::input::time_span::TimeSpan> = f0; } }
    fn _fields_of_snapshot(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::Snapshot { node: f0, at: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &Option<scenarios::input::time_span::TimeSpan> = f1; } }
    fn _fields_of_dirfail(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::DirFail { broker: f0, at: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &Option<scenarios::input::time_span::TimeSpan> = f1; } }
    fn _fields_of_fulldisk(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::FullDisk { broker: f0, at: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &Option<scenarios::input::time_span::TimeSpan> = f1; } }
    fn _fields_of_slowdisk(v: &scenarios::scenario::event::Event) { if let Some(scenarios::scenario::event::Event::SlowDisk { broker: f0, delay: f1, lasts: f2, at: f3, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &Option<scenarios::input::time_span::TimeSpan> = f1; let _: &Option<scenarios::input::time_span::TimeSpan> = f2; let _: &Option<scenarios::input::time_span::TimeSpan> = f3; } }
    fn _at(a0: &scenarios::scenario::event::Event) { let _: Option<scenarios::input::time_span::TimeSpan> = <scenarios::scenario::event::Event>::at(a0); }
    fn _set_at(a0: &mut scenarios::scenario::event::Event, a1: scenarios::input::time_span::TimeSpan) { let _: () = <scenarios::scenario::event::Event>::set_at(a0, a1); }
    fn _implemented_traits() where scenarios::scenario::event::Event: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::scenario::event::StopKind: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_init(v: &scenarios::scenario::event::Transacting) { if let Some(scenarios::scenario::event::Transacting::Init { id: f0, timeout: f1, .. }) = Some(v) { let _: &String = f0; let _: &Option<scenarios::input::time_span::TimeSpan> = f1; } }
    fn _fields_of_write(v: &scenarios::scenario::event::Transacting) { if let Some(scenarios::scenario::event::Transacting::Write { topic: f0, partition: f1, value: f2, .. }) = Some(v) { let _: &String = f0; let _: &scenarios::ids::PartitionIndex = f1; let _: &String = f2; } }
    fn _fields_of_offset(v: &scenarios::scenario::event::Transacting) { if let Some(scenarios::scenario::event::Transacting::Offset { group: f0, topic: f1, partition: f2, offset: f3, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; let _: &scenarios::ids::PartitionIndex = f2; let _: &u32 = f3; } }
    fn _implemented_traits() where scenarios::scenario::event::Transacting: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_events() { let _: &&[(&str, &str, &str)] = &scenarios::scenario::event_list::EVENTS; } };
const _: () = {
    fn _none() { let _: scenarios::scenario::gaps::Gaps = <scenarios::scenario::gaps::Gaps>::none(); }
    fn _in_field(a0: &mut scenarios::scenario::gaps::Gaps, a1: &str) { let _: () = <scenarios::scenario::gaps::Gaps>::in_field(a0, a1); }
    fn _everywhere(a0: &mut scenarios::scenario::gaps::Gaps) { let _: () = <scenarios::scenario::gaps::Gaps>::everywhere(a0); }
    fn _element(a0: &mut scenarios::scenario::gaps::Gaps, a1: &str, a2: usize) { let _: () = <scenarios::scenario::gaps::Gaps>::element(a0, a1, a2); }
    fn _is_complete(a0: &scenarios::scenario::gaps::Gaps, a1: &str) { let _: bool = <scenarios::scenario::gaps::Gaps>::is_complete(a0, a1); }
    fn _position(a0: &scenarios::scenario::gaps::Gaps, a1: &str, a2: usize) { let _: usize = <scenarios::scenario::gaps::Gaps>::position(a0, a1, a2); }
    fn _implemented_traits() where scenarios::scenario::gaps::Gaps: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_file_bytes_max() { let _: &usize = &scenarios::scenario::load::FILE_BYTES_MAX; } };
