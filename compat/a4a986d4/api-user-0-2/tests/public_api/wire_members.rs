//! Uses each public member of `wire` with its types. Generated.

const _: () = {
    fn _fields_of_brokerstatus(v: &wire::BrokerStatus) { let _: &u32 = &v.id; let _: &&'static str = &v.state; let _: &Vec<String> = &v.addresses; }
    fn _implemented_traits() where wire::BrokerStatus: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _start() { let _: wire::Cluster = <wire::Cluster>::start(); }
    fn _start_with(a0: wire::Options) { let _: Result<wire::Cluster, wire::Error> = <wire::Cluster>::start_with(a0); }
    fn _bootstrap(a0: &wire::Cluster) { let _: &str = <wire::Cluster>::bootstrap(a0); }
    fn _run(a0: &wire::Cluster, a1: &str) { let _: Result<String, wire::Error> = <wire::Cluster>::run(a0, a1); }
    fn _wait_until(a0: &wire::Cluster, a1: &str) { let _: Result<(), wire::Error> = <wire::Cluster>::wait_until(a0, a1); }
    fn _lost(a0: &wire::Cluster) { let _: Result<Vec<scenarios::losses::Loss>, wire::Error> = <wire::Cluster>::lost(a0); }
    fn _status(a0: &wire::Cluster) { let _: Result<wire::Status, wire::Error> = <wire::Cluster>::status(a0); }
    fn _film(a0: &wire::Cluster) { let _: Result<scenarios::cluster::film::Film, wire::Error> = <wire::Cluster>::film(a0); }
    fn _renew(a0: &wire::Cluster) { let _: Result<(), wire::Error> = <wire::Cluster>::renew(a0); }
    fn _has_failed(a0: &wire::Cluster) { let _: bool = <wire::Cluster>::has_failed(a0); }
    fn _stop(a0: &wire::Cluster) { let _: () = <wire::Cluster>::stop(a0); }
    fn _implemented_traits() where wire::Cluster: std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_error(v: &wire::Error) { let _: &String = &v.0; }
    fn _implemented_traits() where wire::Error: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_excerpt(v: &wire::Excerpt) { let _: &scenarios::trace::TraceFile = &v.trace; let _: &Vec<models::slots::Value> = &v.initial; let _: &wire::Extent = &v.extent; }
    fn _implemented_traits() where wire::Excerpt: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_extent(v: &wire::Extent) { let _: &usize = &v.skipped; let _: &sim_core::Span = &v.from; let _: &Option<sim_core::Span> = &v.to; let _: &Option<(models::ids::RecordId, models::ids::RecordId)> = &v.record; let _: &Option<scenarios::losses::Loss> = &v.loss; }
    fn _implemented_traits() where wire::Extent: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_groupstatus(v: &wire::GroupStatus) { let _: &String = &v.name; let _: &u32 = &v.coordinator; let _: &String = &v.state; let _: &usize = &v.members; }
    fn _implemented_traits() where wire::GroupStatus: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_listener(v: &wire::Listener) { let _: &String = &v.name; let _: &u16 = &v.port; let _: &std::collections::BTreeMap<Option<u32>, String> = &v.advertised; }
    fn _at(a0: u16) { let _: wire::Listener = <wire::Listener>::at(a0); }
    fn _parse(a0: &str) { let _: Result<Vec<wire::Listener>, String> = <wire::Listener>::parse(a0); }
    fn _advertise(a0: &mut [wire::Listener], a1: &str) { let _: Result<(), String> = <wire::Listener>::advertise(a0, a1); }
    fn _implemented_traits() where wire::Listener: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_options(v: &wire::Options) { let _: &scenarios::scenario::schema::Scenario = &v.scenario; let _: &u64 = &v.seed; let _: &u32 = &v.speed; let _: &Vec<wire::Listener> = &v.listeners; let _: &bool = &v.check; let _: &Option<std::path::PathBuf> = &v.session; let _: &usize = &v.memory; let _: &wire::Plan = &v.plan; let _: &Option<u64> = &v.chaos; let _: &Box<dyn std::ops::Fn(&str) + std::marker::Send> = &v.log; }
    fn _implemented_traits() where wire::Options: std::default::Default + std::marker::Send {}
};
const _: () = {
    fn _fields_of_partitionstatus(v: &wire::PartitionStatus) { let _: &String = &v.name; let _: &Option<u32> = &v.leader; let _: &Vec<u32> = &v.replicas; let _: &Vec<u32> = &v.isr; let _: &Option<u32> = &v.start; let _: &Option<u32> = &v.end; }
    fn _implemented_traits() where wire::PartitionStatus: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where wire::Plan: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::iter::IntoIterator + std::marker::Send + std::marker::Sync + std::str::FromStr {} };
const _: () = { fn _implemented_traits() where wire::Purpose: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _excerpt(a0: &wire::Session, a1: &wire::Window) { let _: Result<wire::Excerpt, wire::Error> = <wire::Session>::excerpt(a0, a1); }
    fn _time_of(a0: &wire::Session, a1: usize) { let _: Result<Option<sim_core::Span>, wire::Error> = <wire::Session>::time_of(a0, a1); }
    fn _is_one(a0: &str) { let _: bool = <wire::Session>::is_one(a0); }
    fn _parse(a0: &str) { let _: Result<wire::Session, wire::Error> = <wire::Session>::parse(a0); }
    fn _to_text(a0: &wire::Session) { let _: String = <wire::Session>::to_text(a0); }
    fn _length(a0: &wire::Session) { let _: sim_core::Span = <wire::Session>::length(a0); }
    fn _commands(a0: &wire::Session) { let _: _ = <wire::Session>::commands(a0); }
    fn _with_command(a0: &wire::Session, a1: sim_core::Span, a2: &str) { let _: Result<wire::Session, wire::Error> = <wire::Session>::with_command(a0, a1, a2); }
    fn _without_command(a0: &wire::Session, a1: sim_core::Span) { let _: Result<wire::Session, wire::Error> = <wire::Session>::without_command(a0, a1); }
    fn _with_moved_faults(a0: &wire::Session, a1: u64) { let _: _ = <wire::Session>::with_moved_faults(a0, a1); }
    fn _outcome(a0: &wire::Session) { let _: Result<wire::SessionResult, wire::Error> = <wire::Session>::outcome(a0); }
    fn _trace(a0: &wire::Session) { let _: Result<scenarios::trace::TraceFile, wire::Error> = <wire::Session>::trace(a0); }
    fn _implemented_traits() where wire::Session: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_sessionresult(v: &wire::SessionResult) { let _: &Option<String> = &v.violation; let _: &usize = &v.missing; }
    fn _implemented_traits() where wire::SessionResult: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_status(v: &wire::Status) { let _: &u64 = &v.time_ms; let _: &usize = &v.connections; let _: &usize = &v.memory; let _: &Vec<wire::BrokerStatus> = &v.brokers; let _: &Vec<wire::PartitionStatus> = &v.partitions; let _: &Vec<wire::GroupStatus> = &v.groups; let _: &Vec<String> = &v.violations; let _: &Vec<String> = &v.log; }
    fn _implemented_traits() where wire::Status: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_window(v: &wire::Window) { let _: &Option<sim_core::Span> = &v.from; let _: &Option<sim_core::Span> = &v.to; let _: &Option<String> = &v.record; let _: &wire::Purpose = &v.purpose; }
    fn _implemented_traits() where wire::Window: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
