//! Uses each public member of `real` with its types. Generated.

const _: () = {
    fn _fields_of_error(v: &real::Error) { let _: &String = &v.message; let _: &Option<String> = &v.help; }
    fn _new(a0: impl std::convert::Into<String>) { let _: real::Error = <real::Error>::new(a0); }
    fn _help(a0: real::Error, a1: impl std::convert::Into<String>) { let _: real::Error = <real::Error>::help(a0, a1); }
    fn _at(a0: &std::path::Path) { let _: _ = <real::Error>::at(a0); }
    fn _implemented_traits() where real::Error: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _find(a0: &str, a1: &mut dyn std::ops::FnMut(&str)) { let _: Result<real::Kafka, real::Error> = <real::Kafka>::find(a0, a1); }
    fn _in_folder(a0: &std::path::Path) { let _: Result<real::Kafka, real::Error> = <real::Kafka>::in_folder(a0); }
    fn _version(a0: &real::Kafka) { let _: &str = <real::Kafka>::version(a0); }
    fn _release(a0: &real::Kafka) { let _: (u32, u32) = <real::Kafka>::release(a0); }
    fn _libs(a0: &real::Kafka) { let _: &std::path::Path = <real::Kafka>::libs(a0); }
    fn _java(a0: &real::Kafka, a1: Option<&std::path::Path>) { let _: Result<std::process::Command, real::Error> = <real::Kafka>::java(a0, a1); }
    fn _compile(a0: &real::Kafka, a1: &str, a2: &[(&str, &str)]) { let _: Result<std::path::PathBuf, real::Error> = <real::Kafka>::compile(a0, a1, a2); }
    fn _cached(a0: &real::Kafka, a1: &str, a2: impl std::hash::Hash) { let _: Result<std::path::PathBuf, real::Error> = <real::Kafka>::cached(a0, a1, a2); }
    fn _implemented_traits() where real::Kafka: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_patience(v: &real::Patience) { let _: &std::time::Duration = &v.limit; let _: &fn() -> bool = &v.is_interrupted; }
    fn _of(a0: real::Patience, a1: std::time::Duration) { let _: real::Patience = <real::Patience>::of(a0, a1); }
    fn _until<T>(a0: real::Patience, a1: impl std::ops::FnMut() -> Result<Option<T>, real::Error>) { let _: Result<Option<T>, real::Error> = <real::Patience>::until::<T>(a0, a1); }
    fn _holds(a0: real::Patience, a1: impl std::ops::FnMut() -> bool) { let _: Result<bool, real::Error> = <real::Patience>::holds(a0, a1); }
    fn _pass(a0: real::Patience, a1: std::time::Duration) { let _: Result<(), real::Error> = <real::Patience>::pass(a0, a1); }
    fn _implemented_traits() where real::Patience: std::clone::Clone + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _log(a0: &real::cluster::Cluster, a1: models::ids::BrokerId, a2: &scenarios::ids::TopicPartition) { let _: Vec<(i64, String, i64)> = <real::cluster::Cluster>::log(a0, a1, a2); }
    fn _boot(a0: &mut real::cluster::Cluster) { let _: Result<(), real::Error> = <real::cluster::Cluster>::boot(a0); }
    fn _runs(a0: &mut real::cluster::Cluster, a1: scenarios::recording::Process) { let _: bool = <real::cluster::Cluster>::runs(a0, a1); }
    fn _awake(a0: &real::cluster::Cluster) { let _: Vec<models::ids::BrokerId> = <real::cluster::Cluster>::awake(a0); }
    fn _logs(a0: &real::cluster::Cluster) { let _: Vec<(scenarios::recording::Process, String)> = <real::cluster::Cluster>::logs(a0); }
    fn _new(a0: &real::cluster::Runtime, a1: scenarios::recording::Head, a2: u8, a3: real::Patience) { let _: Result<real::cluster::Cluster, real::Error> = <real::cluster::Cluster>::new(a0, a1, a2, a3); }
    fn _head(a0: &real::cluster::Cluster) { let _: &scenarios::recording::Head = <real::cluster::Cluster>::head(a0); }
    fn _execute(a0: &mut real::cluster::Cluster, a1: &scenarios::command::Command) { let _: Result<scenarios::tools::ToolOutput, real::Error> = <real::cluster::Cluster>::execute(a0, a1); }
    fn _settle(a0: &mut real::cluster::Cluster) { let _: Result<(), real::Error> = <real::cluster::Cluster>::settle(a0); }
    fn _metadata(a0: &mut real::cluster::Cluster) { let _: &real::cluster::Metadata = <real::cluster::Cluster>::metadata(a0); }
    fn _address(a0: &real::cluster::Cluster, a1: real::cluster::Listener) { let _: std::net::SocketAddr = <real::cluster::Cluster>::address(a0, a1); }
    fn _recording(a0: &real::cluster::Cluster) { let _: String = <real::cluster::Cluster>::recording(a0); }
    fn _implemented_traits() where real::cluster::Cluster: std::marker::Send {}
};
const _: () = {
    fn _fields_of_broker(v: &real::cluster::Listener) { if let Some(real::cluster::Listener::Broker { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_controller(v: &real::cluster::Listener) { if let Some(real::cluster::Listener::Controller { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_zookeeper(v: &real::cluster::Listener) { if let Some(real::cluster::Listener::ZooKeeper { 0: f0, 1: f1, .. }) = Some(v) { let _: &u32 = f0; let _: &u8 = f1; } }
    fn _implemented_traits() where real::cluster::Listener: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_metadata(v: &real::cluster::Metadata) { let _: &i64 = &v.last; let _: &Vec<(scenarios::ids::TopicId, String)> = &v.topics; let _: &std::collections::BTreeMap<scenarios::ids::TopicPartition, real::cluster::Placement> = &v.partitions; let _: &_ = &v.brokers; let _: &Vec<String> = &v.lines; }
    fn _implemented_traits() where real::cluster::Metadata: std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_partitions(v: &real::cluster::Observable) { if let Some(real::cluster::Observable::Partitions { 0: f0, .. }) = Some(v) { let _: &Vec<String> = f0; } }
    fn _fields_of_assignments(v: &real::cluster::Observable) { if let Some(real::cluster::Observable::Assignments { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_losses(v: &real::cluster::Observable) { if let Some(real::cluster::Observable::Losses { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_group(v: &real::cluster::Observable) { if let Some(real::cluster::Observable::Group { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_transaction(v: &real::cluster::Observable) { if let Some(real::cluster::Observable::Transaction { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _implemented_traits() where real::cluster::Observable: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_placement(v: &real::cluster::Placement) { let _: &Option<models::ids::BrokerId> = &v.leader; let _: &i64 = &v.epoch; let _: &Vec<models::ids::BrokerId> = &v.replicas; let _: &Vec<models::ids::BrokerId> = &v.isr; let _: &Vec<models::ids::BrokerId> = &v.elr; let _: &Vec<models::ids::BrokerId> = &v.adding; let _: &Vec<models::ids::BrokerId> = &v.removing; let _: &Vec<String> = &v.directories; }
    fn _implemented_traits() where real::cluster::Placement: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_position(v: &real::cluster::Position) { let _: &scenarios::ids::TopicId = &v.topic; let _: &i32 = &v.partition; let _: &i64 = &v.offset; let _: &i32 = &v.epoch; }
    fn _implemented_traits() where real::cluster::Position: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _kafka(a0: &real::cluster::Runtime) { let _: &real::Kafka = <real::cluster::Runtime>::kafka(a0); }
    fn _prepare(a0: &real::Kafka, a1: real::Patience, a2: &mut dyn std::ops::FnMut(&str)) { let _: Result<real::cluster::Runtime, real::Error> = <real::cluster::Runtime>::prepare(a0, a1, a2); }
    fn _head(a0: &real::cluster::Runtime, a1: &str, a2: scenarios::recording::Mode, a3: &[models::ids::BrokerId]) { let _: scenarios::recording::Head = <real::cluster::Runtime>::head(a0, a1, a2, a3); }
    fn _implemented_traits() where real::cluster::Runtime: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _now(a0: &real::cluster::Transcript) { let _: std::time::Duration = <real::cluster::Transcript>::now(a0); }
    fn _add(a0: &real::cluster::Transcript, a1: impl std::convert::Into<String>) { let _: () = <real::cluster::Transcript>::add(a0, a1); }
    fn _add_at(a0: &real::cluster::Transcript, a1: std::time::Duration, a2: impl std::convert::Into<String>) { let _: () = <real::cluster::Transcript>::add_at(a0, a1, a2); }
    fn _implemented_traits() where real::cluster::Transcript: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where real::cluster::relay::Admission: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_connection(v: &real::cluster::relay::Connection) { let _: &Vec<real::cluster::Position> = &v.positions; let _: &bool = &v.is_orphan; }
    fn _implemented_traits() where real::cluster::relay::Connection: std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where real::cluster::relay::Lane: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _serve(a0: &mut real::cluster::relay::Relay, a1: std::net::TcpListener, a2: real::cluster::Listener, a3: std::net::SocketAddr) { let _: std::io::Result<()> = <real::cluster::relay::Relay>::serve(a0, a1, a2, a3); }
    fn _hold(a0: &real::cluster::relay::Relay) { let _: () = <real::cluster::relay::Relay>::hold(a0); }
    fn _release(a0: &real::cluster::relay::Relay) { let _: () = <real::cluster::relay::Relay>::release(a0); }
    fn _let_learn(a0: &real::cluster::relay::Relay, a1: std::collections::BTreeSet<models::ids::BrokerId>) { let _: () = <real::cluster::relay::Relay>::let_learn(a0, a1); }
    fn _admit(a0: &real::cluster::relay::Relay, a1: models::ids::BrokerId, a2: real::cluster::relay::Admission) { let _: () = <real::cluster::relay::Relay>::admit(a0, a1, a2); }
    fn _delay(a0: &real::cluster::relay::Relay, a1: models::ids::BrokerId, a2: models::ids::BrokerId, a3: std::time::Duration) { let _: () = <real::cluster::relay::Relay>::delay(a0, a1, a2, a3); }
    fn _heal(a0: &real::cluster::relay::Relay, a1: impl std::ops::Fn(models::ids::BrokerId, models::ids::BrokerId) -> bool) { let _: std::collections::BTreeSet<(models::ids::BrokerId, models::ids::BrokerId)> = <real::cluster::relay::Relay>::heal(a0, a1); }
    fn _reset(a0: &real::cluster::relay::Relay, a1: models::ids::BrokerId, a2: models::ids::BrokerId) { let _: () = <real::cluster::relay::Relay>::reset(a0, a1, a2); }
    fn _remove(a0: &real::cluster::relay::Relay, a1: models::ids::BrokerId) { let _: () = <real::cluster::relay::Relay>::remove(a0, a1); }
    fn _applied(a0: &real::cluster::relay::Relay, a1: models::ids::BrokerId) { let _: Option<i64> = <real::cluster::relay::Relay>::applied(a0, a1); }
    fn _is_still(a0: &real::cluster::relay::Relay) { let _: bool = <real::cluster::relay::Relay>::is_still(a0); }
    fn _pass(a0: &real::cluster::relay::Relay, a1: (real::cluster::relay::Lane, models::ids::BrokerId, models::ids::BrokerId), a2: real::cluster::relay::Reply, a3: impl std::ops::FnMut(&real::cluster::relay::Connection) -> bool) { let _: bool = <real::cluster::relay::Relay>::pass(a0, a1, a2, a3); }
    fn _deliver(a0: &real::cluster::relay::Relay, a1: (real::cluster::relay::Lane, models::ids::BrokerId, models::ids::BrokerId)) { let _: bool = <real::cluster::relay::Relay>::deliver(a0, a1); }
    fn _implemented_traits() where real::cluster::relay::Relay: std::default::Default + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where real::cluster::relay::Reply: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_seen(v: &real::confirm::Confirmation) { if let Some(real::confirm::Confirmation::Seen { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_notseen(v: &real::confirm::Confirmation) { if let Some(real::confirm::Confirmation::NotSeen { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_notforced(v: &real::confirm::Confirmation) { if let Some(real::confirm::Confirmation::NotForced { 0: f0, .. }) = Some(v) { let _: &real::confirm::Obstacle = f0; } }
    fn _fields_of_disturbed(v: &real::confirm::Confirmation) { if let Some(real::confirm::Confirmation::Disturbed { 0: f0, .. }) = Some(v) { let _: &real::confirm::Obstacle = f0; } }
    fn _implemented_traits() where real::confirm::Confirmation: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_findings() { let _: &[(&str, &str); 14] = &real::confirm::FINDINGS; } };
const _: () = {
    fn _start(a0: &real::cluster::Runtime, a1: &real::confirm::Plan, a2: real::confirm::Timeouts) { let _: Result<real::confirm::Live, real::Error> = <real::confirm::Live>::start(a0, a1, a2); }
    fn _finish(a0: real::confirm::Live) { let _: real::cluster::Cluster = <real::confirm::Live>::finish(a0); }
    fn _implemented_traits() where real::confirm::Live: real::confirm::Stage + std::marker::Send {}
};
const _: () = {
    fn _fields_of_obstacle(v: &real::confirm::Obstacle) { let _: &usize = &v.step; let _: &String = &v.title; let _: &String = &v.why; }
    fn _implemented_traits() where real::confirm::Obstacle: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_plan(v: &real::confirm::Plan) { let _: &String = &v.name; let _: &String = &v.claim; let _: &Vec<models::ids::BrokerId> = &v.brokers; let _: &u8 = &v.directories; let _: &Vec<(String, String)> = &v.settings; let _: &Vec<real::confirm::plan::Step> = &v.steps; let _: &real::confirm::plan::Symptom = &v.symptom; }
    fn _of(a0: &scenarios::trace::TraceFile, a1: &checker::narrate::Tale<'_>) { let _: Result<real::confirm::Plan, real::confirm::Obstacle> = <real::confirm::Plan>::of(a0, a1); }
    fn _is_one(a0: &str) { let _: bool = <real::confirm::Plan>::is_one(a0); }
    fn _parse(a0: &str) { let _: Result<real::confirm::Plan, real::Error> = <real::confirm::Plan>::parse(a0); }
    fn _implemented_traits() where real::confirm::Plan: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _begin<This: real::confirm::Stage>(a0: &mut This, a1: &real::confirm::plan::Step) { let _: () = <This as real::confirm::Stage>::begin(a0, a1); }
    fn _act<This: real::confirm::Stage>(a0: &mut This, a1: &real::confirm::plan::Act) { let _: Result<(), real::Error> = <This as real::confirm::Stage>::act(a0, a1); }
    fn _observe<This: real::confirm::Stage>(a0: &mut This, a1: &real::confirm::plan::Subject) { let _: String = <This as real::confirm::Stage>::observe(a0, a1); }
    fn _disturbance<This: real::confirm::Stage>(a0: &mut This) { let _: Option<String> = <This as real::confirm::Stage>::disturbance(a0); }
    fn _examine<This: real::confirm::Stage>(a0: &mut This, a1: real::confirm::plan::Symptom) { let _: Result<(bool, String), real::Error> = <This as real::confirm::Stage>::examine(a0, a1); }
};
const _: () = {
    fn _fields_of_timeouts(v: &real::confirm::Timeouts) { let _: &std::time::Duration = &v.session; let _: &real::Patience = &v.patience; }
    fn _implemented_traits() where real::confirm::Timeouts: std::clone::Clone + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _drive(a0: &real::confirm::Plan, a1: &mut dyn real::confirm::Stage, a2: real::Patience, a3: &mut dyn std::ops::FnMut(&real::confirm::plan::Step)) { let _: Result<real::confirm::Confirmation, real::Error> = real::confirm::drive(a0, a1, a2, a3); } };
const _: () = {
    fn _fields_of_run(v: &real::confirm::plan::Act) { if let Some(real::confirm::plan::Act::Run { 0: f0, .. }) = Some(v) { let _: &scenarios::command::Command = f0; } }
    fn _fields_of_await(v: &real::confirm::plan::Act) { if let Some(real::confirm::plan::Act::Await { 0: f0, 1: f1, .. }) = Some(v) { let _: &real::confirm::plan::Subject = f0; let _: &String = f1; } }
    fn _fields_of_order(v: &real::confirm::plan::Act) { if let Some(real::confirm::plan::Act::Order { 0: f0, .. }) = Some(v) { let _: &real::confirm::plan::Order = f0; } }
    fn _fields_of_produce(v: &real::confirm::plan::Act) { if let Some(real::confirm::plan::Act::Produce { to: f0, partition: f1, acks: f2, values: f3, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &scenarios::ids::TopicPartition = f1; let _: &i16 = f2; let _: &Vec<String> = f3; } }
    fn _fields_of_power(v: &real::confirm::plan::Act) { if let Some(real::confirm::plan::Act::Power { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_lose(v: &real::confirm::plan::Act) { if let Some(real::confirm::plan::Act::Lose { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &scenarios::ids::TopicPartition = f1; let _: &i64 = f2; } }
    fn _fields_of_open(v: &real::confirm::plan::Act) { if let Some(real::confirm::plan::Act::Open { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_learn(v: &real::confirm::plan::Act) { if let Some(real::confirm::plan::Act::Learn { 0: f0, .. }) = Some(v) { let _: &Vec<models::ids::BrokerId> = f0; } }
    fn _fields_of_admit(v: &real::confirm::plan::Act) { if let Some(real::confirm::plan::Act::Admit { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &real::cluster::relay::Admission = f1; } }
    fn _fields_of_fetch(v: &real::confirm::plan::Act) { if let Some(real::confirm::plan::Act::Fetch { from: f0, to: f1, partition: f2, at: f3, reply: f4, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::BrokerId = f1; let _: &scenarios::ids::TopicPartition = f2; let _: &Option<real::confirm::plan::Place> = f3; let _: &real::cluster::relay::Reply = f4; } }
    fn _fields_of_fetched(v: &real::confirm::plan::Act) { if let Some(real::confirm::plan::Act::Fetched { from: f0, to: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::BrokerId = f1; } }
    fn _fields_of_propose(v: &real::confirm::plan::Act) { if let Some(real::confirm::plan::Act::Propose { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &real::cluster::relay::Reply = f1; } }
    fn _fields_of_proposed(v: &real::confirm::plan::Act) { if let Some(real::confirm::plan::Act::Proposed { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _implemented_traits() where real::confirm::plan::Act: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_create(v: &real::confirm::plan::Order) { if let Some(real::confirm::plan::Order::Create { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &String = f0; let _: &Vec<Vec<models::ids::BrokerId>> = f1; let _: &u8 = f2; } }
    fn _fields_of_delete(v: &real::confirm::plan::Order) { if let Some(real::confirm::plan::Order::Delete { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_reassign(v: &real::confirm::plan::Order) { if let Some(real::confirm::plan::Order::Reassign { 0: f0, 1: f1, .. }) = Some(v) { let _: &scenarios::ids::TopicPartition = f0; let _: &Vec<models::ids::BrokerId> = f1; } }
    fn _fields_of_elect(v: &real::confirm::plan::Order) { if let Some(real::confirm::plan::Order::Elect { 0: f0, .. }) = Some(v) { let _: &scenarios::ids::TopicPartition = f0; } }
    fn _implemented_traits() where real::confirm::plan::Order: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_place(v: &real::confirm::plan::Place) { let _: &usize = &v.generation; let _: &i64 = &v.offset; let _: &i32 = &v.epoch; }
    fn _implemented_traits() where real::confirm::plan::Place: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_step(v: &real::confirm::plan::Step) { let _: &usize = &v.number; let _: &String = &v.title; let _: &Vec<real::confirm::plan::Act> = &v.acts; }
    fn _implemented_traits() where real::confirm::plan::Step: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_partition(v: &real::confirm::plan::Subject) { if let Some(real::confirm::plan::Subject::Partition { 0: f0, .. }) = Some(v) { let _: &scenarios::ids::TopicPartition = f0; } }
    fn _fields_of_broker(v: &real::confirm::plan::Subject) { if let Some(real::confirm::plan::Subject::Broker { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_process(v: &real::confirm::plan::Subject) { if let Some(real::confirm::plan::Subject::Process { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_log(v: &real::confirm::plan::Subject) { if let Some(real::confirm::plan::Subject::Log { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &scenarios::ids::TopicPartition = f1; let _: &i64 = f2; } }
    fn _fields_of_highwatermark(v: &real::confirm::plan::Subject) { if let Some(real::confirm::plan::Subject::HighWatermark { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &scenarios::ids::TopicPartition = f1; let _: &i64 = f2; } }
    fn _fields_of_response(v: &real::confirm::plan::Subject) { if let Some(real::confirm::plan::Subject::Response { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_directory(v: &real::confirm::plan::Subject) { if let Some(real::confirm::plan::Subject::Directory { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &scenarios::ids::TopicPartition = f1; } }
    fn _fields_of_of(v: &real::confirm::plan::Subject) { if let Some(real::confirm::plan::Subject::Of { 0: f0, .. }) = Some(v) { let _: &real::cluster::Observable = f0; } }
    fn _implemented_traits() where real::confirm::plan::Subject: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where real::confirm::plan::Symptom: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _cache() { let _: Result<std::path::PathBuf, real::Error> = real::kafka::cache(); } };
const _: () = {
    fn _fields_of_compared(v: &real::plane::Compared) { let _: &u64 = &v.decisions; let _: &Vec<(usize, real::plane::Difference)> = &v.differences; }
    fn _implemented_traits() where real::plane::Compared: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_difference(v: &real::plane::Difference) { let _: &real::plane::Part = &v.part; let _: &String = &v.kind; let _: &Vec<String> = &v.before; let _: &String = &v.request; let _: &Vec<real::plane::Field> = &v.fields; }
    fn _cause(a0: &real::plane::Difference) { let _: Option<&'static str> = <real::plane::Difference>::cause(a0); }
    fn _implemented_traits() where real::plane::Difference: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_field(v: &real::plane::Field) { let _: &String = &v.name; let _: &String = &v.model; let _: &String = &v.kafka; }
    fn _implemented_traits() where real::plane::Field: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _name(a0: real::plane::Part) { let _: &'static str = <real::plane::Part>::name(a0); }
    fn _implemented_traits() where real::plane::Part: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _ask<This: real::plane::Plane>(a0: &mut This, a1: real::plane::Part, a2: &str) { let _: Result<String, real::Error> = <This as real::plane::Plane>::ask(a0, a1, a2); } };
const _: () = {
    fn _of(a0: real::Kafka) { let _: Result<real::plane::Processes, real::Error> = <real::plane::Processes>::of(a0); }
    fn _implemented_traits() where real::plane::Processes: real::plane::Plane + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _compare(a0: &mut dyn real::plane::Plane, a1: u64) { let _: Result<real::plane::Compared, real::Error> = real::plane::assignors::compare(a0, a1); } };
const _: () = {
    fn _of<'c>(a0: &'c models::config::Config) { let _: Result<real::plane::controller::Runs<'c>, real::Error> = <real::plane::controller::Runs<'c>>::of(a0); }
    fn _compare<'c>(a0: &real::plane::controller::Runs<'c>, a1: &mut dyn real::plane::Plane, a2: &[sim_core::trace::Decision<models::Kafka>]) { let _: Result<real::plane::Compared, real::Error> = <real::plane::controller::Runs<'c>>::compare(a0, a1, a2); }
    fn _compare_last<'c>(a0: &real::plane::controller::Runs<'c>, a1: &mut dyn real::plane::Plane, a2: &[sim_core::trace::Decision<models::Kafka>]) { let _: Result<real::plane::Compared, real::Error> = <real::plane::controller::Runs<'c>>::compare_last(a0, a1, a2); }
    fn _shrink<'c>(a0: &real::plane::controller::Runs<'c>, a1: &mut dyn real::plane::Plane, a2: &[sim_core::trace::Decision<models::Kafka>], a3: &(usize, real::plane::Difference)) { let _: Result<(Vec<sim_core::trace::Decision<models::Kafka>>, real::plane::Difference), real::Error> = <real::plane::controller::Runs<'c>>::shrink(a0, a1, a2, a3); }
};
const _: () = {
    fn _new<'c>(a0: &real::plane::controller::Runs<'c>) { let _: real::plane::graph::Graph<'c> = <real::plane::graph::Graph<'c>>::new(a0); }
    fn _states<'c>(a0: &real::plane::graph::Graph<'c>) { let _: u64 = <real::plane::graph::Graph<'c>>::states(a0); }
    fn _expand<'c>(a0: &mut real::plane::graph::Graph<'c>) { let _: Option<Vec<Vec<sim_core::trace::Decision<models::Kafka>>>> = <real::plane::graph::Graph<'c>>::expand(a0); }
};
const _: () = {
    fn _of(a0: (u32, u32)) { let _: real::plane::groups::Histories = <real::plane::groups::Histories>::of(a0); }
    fn _history(a0: &real::plane::groups::Histories, a1: u64) { let _: Vec<real::plane::groups::Step> = <real::plane::groups::Histories>::history(a0, a1); }
    fn _compare(a0: &real::plane::groups::Histories, a1: &mut dyn real::plane::Plane, a2: &[real::plane::groups::Step]) { let _: Result<real::plane::Compared, real::Error> = <real::plane::groups::Histories>::compare(a0, a1, a2); }
    fn _compare_last(a0: &real::plane::groups::Histories, a1: &mut dyn real::plane::Plane, a2: &[real::plane::groups::Step]) { let _: Result<real::plane::Compared, real::Error> = <real::plane::groups::Histories>::compare_last(a0, a1, a2); }
    fn _shrink(a0: &real::plane::groups::Histories, a1: &mut dyn real::plane::Plane, a2: &[real::plane::groups::Step], a3: &(usize, real::plane::Difference)) { let _: Result<real::plane::Difference, real::Error> = <real::plane::groups::Histories>::shrink(a0, a1, a2, a3); }
    fn _implemented_traits() where real::plane::groups::Histories: std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_oldest() { let _: &(u32, u32) = &real::plane::groups::OLDEST; } };
const _: () = {
    fn _fields_of_request(v: &real::plane::groups::Step) { if let Some(real::plane::groups::Step::Request { 0: f0, .. }) = Some(v) { let _: &Box<models::coordinator::group::Request> = f0; } }
    fn _fields_of_wait(v: &real::plane::groups::Step) { if let Some(real::plane::groups::Step::Wait { 0: f0, .. }) = Some(v) { let _: &sim_core::Span = f0; } }
    fn _implemented_traits() where real::plane::groups::Step: serde::ser::Serialize + std::clone::Clone + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new<'h>(a0: &'h real::plane::groups::Histories, a1: usize) { let _: real::plane::small_groups::SmallGroups<'h> = <real::plane::small_groups::SmallGroups<'h>>::new(a0, a1); }
    fn _states<'h>(a0: &real::plane::small_groups::SmallGroups<'h>) { let _: u64 = <real::plane::small_groups::SmallGroups<'h>>::states(a0); }
    fn _expand<'h>(a0: &mut real::plane::small_groups::SmallGroups<'h>) { let _: Option<Vec<Vec<real::plane::groups::Step>>> = <real::plane::small_groups::SmallGroups<'h>>::expand(a0); }
};
const _: () = { fn _small(a0: &str) { let _: Vec<scenarios::scenario::schema::Scenario> = real::plane::worlds::small(a0); } };
const _: () = { fn _world(a0: u64, a1: &str) { let _: scenarios::scenario::schema::Scenario = real::plane::worlds::world(a0, a1); } };
const _: () = {
    fn _start(a0: &real::cluster::Runtime, a1: &scenarios::scenario::schema::Scenario, a2: scenarios::shell::terminal::Pause, a3: real::Patience) { let _: Result<real::record::Recorder, real::Error> = <real::record::Recorder>::start(a0, a1, a2, a3); }
    fn _remark(a0: &real::record::Recorder, a1: &str) { let _: () = <real::record::Recorder>::remark(a0, a1); }
    fn _finish(a0: real::record::Recorder) { let _: real::cluster::Cluster = <real::record::Recorder>::finish(a0); }
    fn _implemented_traits() where real::record::Recorder: scenarios::shell::Machine + std::marker::Send {}
};
const _: () = {
    fn _fields_of_change(v: &real::record::changes::Change) { let _: &String = &v.step; let _: &Vec<String> = &v.old; let _: &Vec<String> = &v.new; }
    fn _implemented_traits() where real::record::changes::Change: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_comparison(v: &real::record::changes::Comparison) { let _: &String = &v.old; let _: &String = &v.new; let _: &usize = &v.compared; let _: &bool = &v.is_same_experiment; let _: &Vec<real::record::changes::Change> = &v.changes; }
    fn _implemented_traits() where real::record::changes::Comparison: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _compare(a0: (&scenarios::recording::Recording, &str), a1: (&scenarios::recording::Recording, &str)) { let _: real::record::changes::Comparison = real::record::changes::compare(a0, a1); } };
const _: () = { fn _experiment(a0: &scenarios::recording::Head) { let _: &str = real::record::repeat::experiment(a0); } };
const _: () = { fn _obstacle(a0: &scenarios::recording::Recording, a1: (u32, u32)) { let _: Option<String> = real::record::repeat::obstacle(a0, a1); } };
const _: () = { fn _run(a0: &real::cluster::Runtime, a1: &scenarios::recording::Recording, a2: &str, a3: real::Patience) { let _: Result<real::cluster::Cluster, real::Error> = real::record::repeat::run(a0, a1, a2, a3); } };
