//! Uses each public member of `scenarios` with its types. Generated.

const _: () = {
    fn _fields_of_loaded(v: &scenarios::scenario::load::Loaded) { let _: &scenarios::scenario::schema::Scenario = &v.scenario; let _: &Vec<scenarios::input::diagnostic::Diagnostic> = &v.warnings; }
    fn _implemented_traits() where scenarios::scenario::load::Loaded: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _check(a0: &scenarios::scenario::schema::Scenario, a1: &scenarios::scenario::names::Names<'_>) { let _: Vec<scenarios::input::diagnostic::Diagnostic> = scenarios::scenario::load::check(a0, a1); } };
const _: () = { fn _event_to_ron(a0: &scenarios::scenario::event::Event) { let _: String = scenarios::scenario::load::event_to_ron(a0); } };
const _: () = { fn _load(a0: &str, a1: &[u8], a2: &scenarios::scenario::names::Names<'_>) { let _: Result<scenarios::scenario::load::Loaded, Vec<scenarios::input::diagnostic::Diagnostic>> = scenarios::scenario::load::load(a0, a1, a2); } };
const _: () = { fn _load_file(a0: &std::path::Path, a1: &scenarios::scenario::names::Names<'_>) { let _: Result<scenarios::scenario::load::Loaded, Vec<scenarios::input::diagnostic::Diagnostic>> = scenarios::scenario::load::load_file(a0, a1); } };
const _: () = { fn _placed(a0: scenarios::input::diagnostic::Diagnostic, a1: &str, a2: &str) { let _: scenarios::input::diagnostic::Diagnostic = scenarios::scenario::load::placed(a0, a1, a2); } };
const _: () = { fn _to_ron(a0: &scenarios::scenario::schema::Scenario) { let _: String = scenarios::scenario::load::to_ron(a0); } };
const _: () = { fn _fields_of_names<'a>(v: &scenarios::scenario::names::Names<'a>) { let _: &&'a [&'a str] = &v.presets; let _: &&'a [&'a str] = &v.properties; let _: &&'a [&'a str] = &v.witnesses; let _: &&'a [scenarios::scenario::names::SwitchName<'a>] = &v.switches; let _: &&'a [&'a str] = &v.samplers; } };
const _: () = { fn _fields_of_switchname<'a>(v: &scenarios::scenario::names::SwitchName<'a>) { let _: &&'a str = &v.name; let _: &&'a [&'a str] = &v.values; } };
const _: () = { fn _switch_value(a0: &scenarios::scenario::config_value::ConfigValue) { let _: String = scenarios::scenario::names::switch_value(a0); } };
const _: () = { fn _ron_options() { let _: _ = scenarios::scenario::ron_options(); } };
const _: () = {
    fn _fields_of_topic(v: &scenarios::scenario::room::Room) { if let Some(scenarios::scenario::room::Room::Topic { 0: f0, .. }) = Some(v) { let _: &scenarios::scenario::schema::Topic = f0; } }
    fn _fields_of_partitions(v: &scenarios::scenario::room::Room) { if let Some(scenarios::scenario::room::Room::Partitions { topic: f0, partitions: f1, replication: f2, assignment: f3, .. }) = Some(v) { let _: &String = f0; let _: &u32 = f1; let _: &u32 = f2; let _: &Option<Vec<Vec<models::ids::BrokerId>>> = f3; } }
    fn _fields_of_replicas(v: &scenarios::scenario::room::Room) { if let Some(scenarios::scenario::room::Room::Replicas { topic: f0, partition: f1, brokers: f2, .. }) = Some(v) { let _: &String = f0; let _: &scenarios::ids::PartitionIndex = f1; let _: &Vec<models::ids::BrokerId> = f2; } }
    fn _fields_of_producer(v: &scenarios::scenario::room::Room) { if let Some(scenarios::scenario::room::Room::Producer { id: f0, idempotent: f1, timeouts: f2, .. }) = Some(v) { let _: &String = f0; let _: &bool = f1; let _: &Option<(scenarios::input::time_span::TimeSpan, scenarios::input::time_span::TimeSpan)> = f2; } }
    fn _fields_of_kafkaproducer(v: &scenarios::scenario::room::Room) { if let Some(scenarios::scenario::room::Room::KafkaProducer { id: f0, properties: f1, .. }) = Some(v) { let _: &String = f0; let _: &Vec<(String, String)> = f1; } }
    fn _fields_of_broker(v: &scenarios::scenario::room::Room) { if let Some(scenarios::scenario::room::Room::Broker { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _implemented_traits() where scenarios::scenario::room::Room: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_about(v: &scenarios::scenario::schema::About) { let _: &String = &v.en; let _: &Option<String> = &v.ko; }
    fn _implemented_traits() where scenarios::scenario::schema::About: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::scenario::schema::Acks: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_bounds(v: &scenarios::scenario::schema::Bounds) { let _: &Option<u64> = &v.steps; let _: &Option<scenarios::input::time_span::TimeSpan> = &v.time; let _: &Option<u32> = &v.leader_epochs; }
    fn _implemented_traits() where scenarios::scenario::schema::Bounds: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_producer(v: &scenarios::scenario::schema::Client) { if let Some(scenarios::scenario::schema::Client::Producer { id: f0, topic: f1, partition: f2, acks: f3, records: f4, idempotent: f5, retries: f6, timeout: f7, batch: f8, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; let _: &Option<scenarios::ids::PartitionIndex> = f2; let _: &scenarios::scenario::schema::Acks = f3; let _: &u32 = f4; let _: &Option<bool> = f5; let _: &Option<u32> = f6; let _: &Option<scenarios::input::time_span::TimeSpan> = f7; let _: &Option<u32> = f8; } }
    fn _fields_of_consumer(v: &scenarios::scenario::schema::Client) { if let Some(scenarios::scenario::schema::Client::Consumer { id: f0, topic: f1, reset: f2, wants: f3, rack: f4, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; let _: &scenarios::scenario::schema::Reset = f2; let _: &scenarios::scenario::schema::Wants = f3; let _: &Option<String> = f4; } }
    fn _fields_of_group(v: &scenarios::scenario::schema::Client) { if let Some(scenarios::scenario::schema::Client::Group { id: f0, topic: f1, members: f2, reset: f3, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; let _: &u32 = f2; let _: &scenarios::scenario::schema::Reset = f3; } }
    fn _fields_of_member(v: &scenarios::scenario::schema::Client) { if let Some(scenarios::scenario::schema::Client::Member { id: f0, group: f1, topic: f2, protocol: f3, assignor: f4, reset: f5, isolation: f6, instance: f7, join_version: f8, stops: f9, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; let _: &String = f2; let _: &scenarios::groups::Protocol = f3; let _: &Option<String> = f4; let _: &scenarios::scenario::schema::Reset = f5; let _: &scenarios::recording::Isolation = f6; let _: &Option<String> = f7; let _: &Option<u8> = f8; let _: &Option<scenarios::scenario::schema::MemberStop> = f9; } }
    fn _fields_of_idempotent(v: &scenarios::scenario::schema::Client) { if let Some(scenarios::scenario::schema::Client::Idempotent { id: f0, topic: f1, partition: f2, records: f3, in_flight: f4, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; let _: &Option<scenarios::ids::PartitionIndex> = f2; let _: &u32 = f3; let _: &Option<u32> = f4; } }
    fn _fields_of_transactional(v: &scenarios::scenario::schema::Client) { if let Some(scenarios::scenario::schema::Client::Transactional { id: f0, topic: f1, partition: f2, records: f3, ends: f4, transactional_id: f5, reads: f6, epoch: f7, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; let _: &Option<scenarios::ids::PartitionIndex> = f2; let _: &u32 = f3; let _: &Vec<scenarios::scenario::schema::TransactionEnd> = f4; let _: &Option<String> = f5; let _: &Option<scenarios::scenario::schema::Source> = f6; let _: &Option<u16> = f7; } }
    fn _fields_of_kafkaproducer(v: &scenarios::scenario::schema::Client) { if let Some(scenarios::scenario::schema::Client::KafkaProducer { id: f0, topic: f1, partition: f2, records: f3, burst: f4, properties: f5, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; let _: &Option<scenarios::ids::PartitionIndex> = f2; let _: &u32 = f3; let _: &Option<u32> = f4; let _: &std::collections::BTreeMap<String, scenarios::scenario::config_value::ConfigValue> = f5; } }
    fn _producer(a0: &str, a1: &str, a2: u32) { let _: scenarios::scenario::schema::Client = <scenarios::scenario::schema::Client>::producer(a0, a1, a2); }
    fn _consumer(a0: &str, a1: &str) { let _: scenarios::scenario::schema::Client = <scenarios::scenario::schema::Client>::consumer(a0, a1); }
    fn _members(a0: &scenarios::scenario::schema::Client) { let _: Vec<scenarios::scenario::event::Event> = <scenarios::scenario::schema::Client>::members(a0); }
    fn _id(a0: &scenarios::scenario::schema::Client) { let _: &str = <scenarios::scenario::schema::Client>::id(a0); }
    fn _topic(a0: &scenarios::scenario::schema::Client) { let _: &str = <scenarios::scenario::schema::Client>::topic(a0); }
    fn _partition(a0: &scenarios::scenario::schema::Client) { let _: Option<scenarios::ids::PartitionIndex> = <scenarios::scenario::schema::Client>::partition(a0); }
    fn _writes(a0: &scenarios::scenario::schema::Client) { let _: Option<(scenarios::scenario::schema::Acks, u64)> = <scenarios::scenario::schema::Client>::writes(a0); }
    fn _needs_search(a0: &scenarios::scenario::schema::Client) { let _: bool = <scenarios::scenario::schema::Client>::needs_search(a0); }
    fn _needs_slots(a0: &scenarios::scenario::schema::Client) { let _: bool = <scenarios::scenario::schema::Client>::needs_slots(a0); }
    fn _properties(a0: &scenarios::scenario::schema::Client) { let _: Option<Vec<(String, String)>> = <scenarios::scenario::schema::Client>::properties(a0); }
    fn _burst(a0: &scenarios::scenario::schema::Client) { let _: u32 = <scenarios::scenario::schema::Client>::burst(a0); }
    fn _is_pipelined(a0: &scenarios::scenario::schema::Client) { let _: bool = <scenarios::scenario::schema::Client>::is_pipelined(a0); }
    fn _implemented_traits() where scenarios::scenario::schema::Client: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::scenario::schema::Clock: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_kraft(v: &scenarios::scenario::schema::Control) { if let Some(scenarios::scenario::schema::Control::Kraft { controllers: f0, .. }) = Some(v) { let _: &Vec<models::ids::BrokerId> = f0; } }
    fn _fields_of_kraftcombined(v: &scenarios::scenario::schema::Control) { if let Some(scenarios::scenario::schema::Control::KraftCombined { nodes: f0, .. }) = Some(v) { let _: &Vec<models::ids::BrokerId> = f0; } }
    fn _fields_of_zookeeper(v: &scenarios::scenario::schema::Control) { if let Some(scenarios::scenario::schema::Control::ZooKeeper { ensemble: f0, protocol: f1, session: f2, .. }) = Some(v) { let _: &u32 = f0; let _: &Option<scenarios::scenario::schema::Protocol> = f1; let _: &Option<scenarios::input::time_span::TimeSpan> = f2; } }
    fn _kraft(a0: impl std::iter::IntoIterator<Item = u32>) { let _: scenarios::scenario::schema::Control = <scenarios::scenario::schema::Control>::kraft(a0); }
    fn _implemented_traits() where scenarios::scenario::schema::Control: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_violates(v: &scenarios::scenario::schema::Expectation) { if let Some(scenarios::scenario::schema::Expectation::Violates { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _implemented_traits() where scenarios::scenario::schema::Expectation: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_format_version() { let _: &u32 = &scenarios::scenario::schema::FORMAT_VERSION; } };
const _: () = {
    fn _fields_of_faults(v: &scenarios::scenario::schema::Faults) { let _: &u8 = &v.kill; let _: &u8 = &v.power; let _: &u8 = &v.power_all; let _: &u8 = &v.wipe; let _: &u8 = &v.pause; let _: &u8 = &v.stop; let _: &u8 = &v.reset; let _: &u8 = &v.cut; let _: &u8 = &v.cut_one_way; let _: &u8 = &v.late; let _: &u8 = &v.slow_disk; let _: &u8 = &v.dir_fail; let _: &u8 = &v.full_disk; let _: &u8 = &v.expiry; let _: &u8 = &v.snapshot; let _: &u8 = &v.consumer_kill; let _: &u8 = &v.consumer_pause; let _: &Vec<scenarios::scenario::event::AdminCommand> = &v.admin; }
    fn _number(a0: &scenarios::scenario::schema::Faults, a1: models::faults::Fault) { let _: u8 = <scenarios::scenario::schema::Faults>::number(a0, a1); }
    fn _number_mut(a0: &mut scenarios::scenario::schema::Faults, a1: models::faults::Fault) { let _: Option<&mut u8> = <scenarios::scenario::schema::Faults>::number_mut(a0, a1); }
    fn _listed(a0: &scenarios::scenario::schema::Faults) { let _: _ = <scenarios::scenario::schema::Faults>::listed(a0); }
    fn _implemented_traits() where scenarios::scenario::schema::Faults: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_in_flight_max() { let _: &u32 = &scenarios::scenario::schema::IN_FLIGHT_MAX; } };
const _: () = { fn _implemented_traits() where scenarios::scenario::schema::MemberStop: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_newest_preset() { let _: &&str = &scenarios::scenario::schema::NEWEST_PRESET; } };
const _: () = {
    fn _fields_of_omission(v: &scenarios::scenario::schema::Omission) { let _: &String = &v.property; let _: &String = &v.reason; }
    fn _implemented_traits() where scenarios::scenario::schema::Omission: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::scenario::schema::Protocol: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where scenarios::scenario::schema::Reset: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_scenario(v: &scenarios::scenario::schema::Scenario) { let _: &String = &v.name; let _: &Option<scenarios::scenario::schema::About> = &v.about; let _: &String = &v.preset; let _: &scenarios::scenario::schema::Control = &v.control; let _: &Vec<models::ids::BrokerId> = &v.brokers; let _: &Vec<scenarios::scenario::schema::Topic> = &v.topics; let _: &std::collections::BTreeMap<String, u32> = &v.first_partition; let _: &Vec<scenarios::scenario::schema::Client> = &v.clients; let _: &Vec<scenarios::scenario::event::Event> = &v.script; let _: &Vec<scenarios::scenario::event::Event> = &v.meanwhile; let _: &Vec<scenarios::scenario::room::Room> = &v.grown; let _: &scenarios::scenario::schema::Faults = &v.faults; let _: &scenarios::scenario::schema::Bounds = &v.bounds; let _: &std::collections::BTreeMap<String, scenarios::scenario::config_value::ConfigValue> = &v.settings; let _: &scenarios::scenario::schema::Start = &v.start; let _: &scenarios::scenario::start_state::StartState = &v.state; let _: &Option<scenarios::scenario::schema::Clock> = &v.clock; let _: &std::collections::BTreeMap<String, scenarios::scenario::config_value::ConfigValue> = &v.switches; let _: &std::collections::BTreeMap<models::ids::BrokerId, String> = &v.broker_presets; let _: &std::collections::BTreeMap<models::ids::BrokerId, String> = &v.racks; let _: &Vec<models::ids::BrokerId> = &v.initial_controllers; let _: &Vec<String> = &v.properties; let _: &Vec<scenarios::scenario::schema::Omission> = &v.omit; let _: &Vec<String> = &v.witnesses; let _: &scenarios::scenario::schema::Expectation = &v.expect; let _: &bool = &v.allow_invalid; let _: &u32 = &v.version; }
    fn _new(a0: &str, a1: scenarios::scenario::schema::Control, a2: impl std::iter::IntoIterator<Item = u32>) { let _: scenarios::scenario::schema::Scenario = <scenarios::scenario::schema::Scenario>::new(a0, a1, a2); }
    fn _events(a0: &scenarios::scenario::schema::Scenario) { let _: _ = <scenarios::scenario::schema::Scenario>::events(a0); }
    fn _has_time(a0: &scenarios::scenario::schema::Scenario) { let _: bool = <scenarios::scenario::schema::Scenario>::has_time(a0); }
    fn _implemented_traits() where scenarios::scenario::schema::Scenario: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_source(v: &scenarios::scenario::schema::Source) { let _: &String = &v.group; let _: &String = &v.topic; let _: &scenarios::groups::Protocol = &v.protocol; }
    fn _implemented_traits() where scenarios::scenario::schema::Source: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::scenario::schema::Start: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_topic(v: &scenarios::scenario::schema::Topic) { let _: &String = &v.name; let _: &Option<Vec<Vec<models::ids::BrokerId>>> = &v.assignment; let _: &Option<u32> = &v.partitions; let _: &Option<u32> = &v.replication; let _: &std::collections::BTreeMap<String, scenarios::scenario::config_value::ConfigValue> = &v.config; }
    fn _new<R: std::iter::IntoIterator<Item = u32>>(a0: &str, a1: impl std::iter::IntoIterator<Item = R>) { let _: scenarios::scenario::schema::Topic = <scenarios::scenario::schema::Topic>::new::<R>(a0, a1); }
    fn _with(a0: scenarios::scenario::schema::Topic, a1: &str, a2: impl std::convert::Into<scenarios::scenario::config_value::ConfigValue>) { let _: scenarios::scenario::schema::Topic = <scenarios::scenario::schema::Topic>::with(a0, a1, a2); }
    fn _partition_count(a0: &scenarios::scenario::schema::Topic) { let _: u64 = <scenarios::scenario::schema::Topic>::partition_count(a0); }
    fn _replication_factor(a0: &scenarios::scenario::schema::Topic) { let _: u64 = <scenarios::scenario::schema::Topic>::replication_factor(a0); }
    fn _implemented_traits() where scenarios::scenario::schema::Topic: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::scenario::schema::TransactionEnd: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where scenarios::scenario::schema::Wants: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_same(v: &scenarios::scenario::settings::Defaults) { if let Some(scenarios::scenario::settings::Defaults::Same { 0: f0, .. }) = Some(v) { let _: &&'static str = f0; } }
    fn _fields_of_zookeeper(v: &scenarios::scenario::settings::Defaults) { if let Some(scenarios::scenario::settings::Defaults::ZooKeeper { 0: f0, .. }) = Some(v) { let _: &&'static str = f0; } }
    fn _fields_of_kraft(v: &scenarios::scenario::settings::Defaults) { if let Some(scenarios::scenario::settings::Defaults::Kraft { 0: f0, .. }) = Some(v) { let _: &&'static str = f0; } }
    fn _fields_of_each(v: &scenarios::scenario::settings::Defaults) { if let Some(scenarios::scenario::settings::Defaults::Each { 0: f0, .. }) = Some(v) { let _: &[Option<&'static str>; 7] = f0; } }
    fn _implemented_traits() where scenarios::scenario::settings::Defaults: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_rack_aware() { let _: &&str = &scenarios::scenario::settings::RACK_AWARE; } };
const _: () = {
    fn _constant_all() { let _: &[scenarios::scenario::settings::Release; 7] = &<scenarios::scenario::settings::Release>::ALL; }
    fn _name(a0: scenarios::scenario::settings::Release) { let _: &'static str = <scenarios::scenario::settings::Release>::name(a0); }
    fn _of_preset(a0: &str) { let _: scenarios::scenario::settings::Release = <scenarios::scenario::settings::Release>::of_preset(a0); }
    fn _implemented_traits() where scenarios::scenario::settings::Release: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_selector() { let _: &&str = &scenarios::scenario::settings::SELECTOR; } };
const _: () = { fn _constant_settings() { let _: &&[scenarios::scenario::settings::Setting] = &scenarios::scenario::settings::SETTINGS; } };
const _: () = {
    fn _name(a0: scenarios::scenario::settings::Scope) { let _: &'static str = <scenarios::scenario::settings::Scope>::name(a0); }
    fn _implemented_traits() where scenarios::scenario::settings::Scope: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_setting(v: &scenarios::scenario::settings::Setting) { let _: &&'static str = &v.name; let _: &Option<&'static str> = &v.broker_name; let _: &scenarios::scenario::settings::Scope = &v.scope; let _: &scenarios::scenario::settings::Unit = &v.unit; let _: &i64 = &v.max; let _: &scenarios::scenario::settings::Defaults = &v.defaults; let _: &scenarios::scenario::settings::Support = &v.support; let _: &&'static str = &v.meaning; }
    fn _refusal(a0: &scenarios::scenario::settings::Setting, a1: &scenarios::scenario::config_value::ConfigValue) { let _: Option<String> = <scenarios::scenario::settings::Setting>::refusal(a0, a1); }
    fn _default_in(a0: &scenarios::scenario::settings::Setting, a1: scenarios::scenario::settings::Release) { let _: Option<&'static str> = <scenarios::scenario::settings::Setting>::default_in(a0, a1); }
    fn _is_called(a0: &scenarios::scenario::settings::Setting, a1: &str) { let _: bool = <scenarios::scenario::settings::Setting>::is_called(a0, a1); }
    fn _implemented_traits() where scenarios::scenario::settings::Setting: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::scenario::settings::Support: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_millis(v: &scenarios::scenario::settings::Unit) { if let Some(scenarios::scenario::settings::Unit::Millis { 0: f0, .. }) = Some(v) { let _: &i64 = f0; } }
    fn _fields_of_seconds(v: &scenarios::scenario::settings::Unit) { if let Some(scenarios::scenario::settings::Unit::Seconds { 0: f0, .. }) = Some(v) { let _: &i64 = f0; } }
    fn _fields_of_minutes(v: &scenarios::scenario::settings::Unit) { if let Some(scenarios::scenario::settings::Unit::Minutes { 0: f0, .. }) = Some(v) { let _: &i64 = f0; } }
    fn _fields_of_hours(v: &scenarios::scenario::settings::Unit) { if let Some(scenarios::scenario::settings::Unit::Hours { 0: f0, .. }) = Some(v) { let _: &i64 = f0; } }
    fn _fields_of_bytes(v: &scenarios::scenario::settings::Unit) { if let Some(scenarios::scenario::settings::Unit::Bytes { 0: f0, .. }) = Some(v) { let _: &i64 = f0; } }
    fn _fields_of_count(v: &scenarios::scenario::settings::Unit) { if let Some(scenarios::scenario::settings::Unit::Count { 0: f0, .. }) = Some(v) { let _: &i64 = f0; } }
    fn _fields_of_word(v: &scenarios::scenario::settings::Unit) { if let Some(scenarios::scenario::settings::Unit::Word { 0: f0, .. }) = Some(v) { let _: &&'static [&'static str] = f0; } }
    fn _name(a0: scenarios::scenario::settings::Unit) { let _: &'static str = <scenarios::scenario::settings::Unit>::name(a0); }
    fn _refusal(a0: scenarios::scenario::settings::Unit, a1: &scenarios::scenario::config_value::ConfigValue) { let _: Option<String> = <scenarios::scenario::settings::Unit>::refusal(a0, a1); }
    fn _implemented_traits() where scenarios::scenario::settings::Unit: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _client_setting(a0: &str) { let _: Option<&'static scenarios::scenario::settings::Setting> = scenarios::scenario::settings::client_setting(a0); } };
const _: () = { fn _node_setting(a0: &str) { let _: Option<&'static scenarios::scenario::settings::Setting> = scenarios::scenario::settings::node_setting(a0); } };
const _: () = { fn _topic_setting(a0: &str) { let _: Option<&'static scenarios::scenario::settings::Setting> = scenarios::scenario::settings::topic_setting(a0); } };
const _: () = {
    fn _fields_of_partitionstart(v: &scenarios::scenario::start_state::PartitionStart) { let _: &Option<models::ids::BrokerId> = &v.leader; let _: &Vec<models::ids::BrokerId> = &v.isr; let _: &Vec<models::ids::BrokerId> = &v.elr; let _: &Vec<models::ids::BrokerId> = &v.last_known_elr; let _: &Vec<models::ids::BrokerId> = &v.adding; let _: &Vec<models::ids::BrokerId> = &v.removing; }
    fn _lists(a0: &scenarios::scenario::start_state::PartitionStart) { let _: [(&'static str, &[models::ids::BrokerId]); 5] = <scenarios::scenario::start_state::PartitionStart>::lists(a0); }
    fn _implemented_traits() where scenarios::scenario::start_state::PartitionStart: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_startstate(v: &scenarios::scenario::start_state::StartState) { let _: &Vec<models::ids::BrokerId> = &v.down; let _: &Vec<models::ids::BrokerId> = &v.stopped; let _: &std::collections::BTreeMap<String, std::collections::BTreeMap<scenarios::ids::PartitionIndex, scenarios::scenario::start_state::PartitionStart>> = &v.partitions; }
    fn _is_settled(a0: &scenarios::scenario::start_state::StartState) { let _: bool = <scenarios::scenario::start_state::StartState>::is_settled(a0); }
    fn _offline(a0: &scenarios::scenario::start_state::StartState) { let _: _ = <scenarios::scenario::start_state::StartState>::offline(a0); }
    fn _partition(a0: &scenarios::scenario::start_state::StartState, a1: &str, a2: u32) { let _: Option<&scenarios::scenario::start_state::PartitionStart> = <scenarios::scenario::start_state::StartState>::partition(a0, a1, a2); }
    fn _implemented_traits() where scenarios::scenario::start_state::StartState: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_brokers_max() { let _: &u64 = &scenarios::scenario::validate::BROKERS_MAX; } };
const _: () = { fn _constant_controllers_max() { let _: &u64 = &scenarios::scenario::validate::CONTROLLERS_MAX; } };
const _: () = { fn _constant_elements_max() { let _: &u64 = &scenarios::scenario::validate::ELEMENTS_MAX; } };
const _: () = { fn _constant_events_max() { let _: &u64 = &scenarios::scenario::validate::EVENTS_MAX; } };
const _: () = {
    fn _fields_of_finding(v: &scenarios::scenario::validate::Finding) { let _: &scenarios::input::diagnostic::Severity = &v.severity; let _: &scenarios::input::path::Path = &v.path; let _: &scenarios::scenario::validate::Point = &v.point; let _: &scenarios::input::text::Text = &v.message; let _: &Option<scenarios::input::text::Text> = &v.help; let _: &Vec<scenarios::input::text::Text> = &v.notes; let _: &Option<(&'static scenarios::input::text::Message, scenarios::input::path::Path)> = &v.declared; }
    fn _implemented_traits() where scenarios::scenario::validate::Finding: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_partitions_max() { let _: &u64 = &scenarios::scenario::validate::PARTITIONS_MAX; } };
const _: () = { fn _implemented_traits() where scenarios::scenario::validate::Point: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_records_max() { let _: &u64 = &scenarios::scenario::validate::RECORDS_MAX; } };
const _: () = { fn _constant_replicas_max() { let _: &u64 = &scenarios::scenario::validate::REPLICAS_MAX; } };
const _: () = { fn _validate(a0: &scenarios::scenario::schema::Scenario, a1: &scenarios::scenario::names::Names<'_>, a2: &scenarios::scenario::gaps::Gaps) { let _: Vec<scenarios::scenario::validate::Finding> = scenarios::scenario::validate::validate(a0, a1, a2); } };
const _: () = {
    fn _fields_of_entered(v: &scenarios::shell::Entered) { let _: &Vec<String> = &v.lines; }
    fn _own(a0: &scenarios::shell::Entered) { let _: Option<Vec<&str>> = <scenarios::shell::Entered>::own(a0); }
    fn _block(a0: &scenarios::shell::Entered) { let _: usize = <scenarios::shell::Entered>::block(a0); }
    fn _outputs(a0: &scenarios::shell::Entered) { let _: &[String] = <scenarios::shell::Entered>::outputs(a0); }
    fn _is_remark(a0: &scenarios::shell::Entered) { let _: bool = <scenarios::shell::Entered>::is_remark(a0); }
    fn _implemented_traits() where scenarios::shell::Entered: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _is_open(a0: &scenarios::shell::Lines) { let _: bool = <scenarios::shell::Lines>::is_open(a0); }
    fn _reads_records(a0: &scenarios::shell::Lines) { let _: bool = <scenarios::shell::Lines>::reads_records(a0); }
    fn _push(a0: &mut scenarios::shell::Lines, a1: &str) { let _: Vec<scenarios::shell::Entered> = <scenarios::shell::Lines>::push(a0, a1); }
    fn _paste(a0: &mut scenarios::shell::Lines, a1: &str) { let _: Vec<scenarios::shell::Entered> = <scenarios::shell::Lines>::paste(a0, a1); }
    fn _finish(a0: &mut scenarios::shell::Lines) { let _: Option<scenarios::shell::Entered> = <scenarios::shell::Lines>::finish(a0); }
    fn _implemented_traits() where scenarios::shell::Lines: std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _execute<This: scenarios::shell::Machine>(a0: &mut This, a1: &scenarios::command::Command) { let _: Result<scenarios::tools::ToolOutput, String> = <This as scenarios::shell::Machine>::execute(a0, a1); }
    fn _own<This: scenarios::shell::Machine>(a0: &mut This, a1: &[String]) { let _: Result<scenarios::tools::ToolOutput, String> = <This as scenarios::shell::Machine>::own(a0, a1); }
    fn _runs<This: scenarios::shell::Machine>(a0: &This, a1: models::ids::BrokerId) { let _: bool = <This as scenarios::shell::Machine>::runs(a0, a1); }
    fn _time<This: scenarios::shell::Machine>(a0: &This) { let _: i64 = <This as scenarios::shell::Machine>::time(a0); }
    fn _background<This: scenarios::shell::Machine>(a0: &mut This) { let _: Vec<String> = <This as scenarios::shell::Machine>::background(a0); }
};
const _: () = {
    fn _new(a0: &scenarios::scenario::schema::Scenario, a1: fn(&str) -> Option<String>) { let _: scenarios::shell::Shell = <scenarios::shell::Shell>::new(a0, a1); }
    fn _run(a0: &mut scenarios::shell::Shell, a1: &scenarios::shell::Entered, a2: &mut dyn scenarios::shell::Machine) { let _: scenarios::shell::Shown = <scenarios::shell::Shell>::run(a0, a1, a2); }
    fn _implemented_traits() where scenarios::shell::Shell: std::clone::Clone + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_shown(v: &scenarios::shell::Shown) { let _: &Vec<String> = &v.lines; let _: &bool = &v.is_understood; let _: &bool = &v.is_end; }
    fn _implemented_traits() where scenarios::shell::Shown: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _commands(a0: &str, a1: bool) { let _: Vec<scenarios::shell::Entered> = scenarios::shell::commands(a0, a1); } };
const _: () = { fn _implemented_traits() where scenarios::shell::terminal::Pause: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _open(a0: scenarios::scenario::schema::Scenario, a1: u64, a2: scenarios::shell::terminal::Pause) { let _: Result<scenarios::shell::terminal::Terminal, scenarios::build::Refusal> = <scenarios::shell::terminal::Terminal>::open(a0, a1, a2); }
    fn _of(a0: scenarios::cluster::Cluster<'static>, a1: scenarios::shell::terminal::Pause) { let _: scenarios::shell::terminal::Terminal = <scenarios::shell::terminal::Terminal>::of(a0, a1); }
    fn _save(a0: &mut scenarios::shell::terminal::Terminal) { let _: scenarios::shell::terminal::Saved = <scenarios::shell::terminal::Terminal>::save(a0); }
    fn _restore(a0: &mut scenarios::shell::terminal::Terminal, a1: scenarios::shell::terminal::Saved) { let _: () = <scenarios::shell::terminal::Terminal>::restore(a0, a1); }
    fn _losses(a0: &scenarios::shell::terminal::Terminal) { let _: Vec<String> = <scenarios::shell::terminal::Terminal>::losses(a0); }
    fn _cluster(a0: &scenarios::shell::terminal::Terminal) { let _: &scenarios::cluster::Cluster<'static> = <scenarios::shell::terminal::Terminal>::cluster(a0); }
    fn _cluster_mut(a0: &mut scenarios::shell::terminal::Terminal) { let _: &mut scenarios::cluster::Cluster<'static> = <scenarios::shell::terminal::Terminal>::cluster_mut(a0); }
    fn _prompt(a0: &scenarios::shell::terminal::Terminal) { let _: String = <scenarios::shell::terminal::Terminal>::prompt(a0); }
    fn _news(a0: &mut scenarios::shell::terminal::Terminal) { let _: Vec<String> = <scenarios::shell::terminal::Terminal>::news(a0); }
    fn _implemented_traits() where scenarios::shell::terminal::Terminal: scenarios::shell::Machine + std::clone::Clone {}
};
const _: () = { fn _examples() { let _: _ = scenarios::shell::terminal::examples(); } };
const _: () = { fn _is_quick(a0: &scenarios::command::Command) { let _: bool = scenarios::shell::terminal::is_quick(a0); } };
const _: () = {
    fn _fields_of_failed(v: &scenarios::testing::Failed) { let _: &String = &v.subject; let _: &std::ops::Range<u64> = &v.seeds; let _: &scenarios::testing::Why = &v.why; }
    fn _implemented_traits() where scenarios::testing::Failed: std::clone::Clone + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_finding(v: &scenarios::testing::Finding) { let _: &u64 = &v.seed; let _: &scenarios::trace::TraceFile = &v.trace; let _: &scenarios::scenario::schema::Expectation = &v.expected; let _: &scenarios::testing::Shrinking = &v.shrinking; let _: &String = &v.told; let _: &Result<std::path::PathBuf, String> = &v.kept; }
    fn _implemented_traits() where scenarios::testing::Finding: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_folder(v: &scenarios::testing::Folder) { let _: &std::path::PathBuf = &v.path; let _: &usize = &v.traces; let _: &Vec<scenarios::testing::Unfit> = &v.unfit; }
    fn _is_sound(a0: &scenarios::testing::Folder) { let _: bool = <scenarios::testing::Folder>::is_sound(a0); }
    fn _implemented_traits() where scenarios::testing::Folder: std::clone::Clone + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_passed(v: &scenarios::testing::Passed) { let _: &u64 = &v.runs; let _: &Option<u64> = &v.seed; }
    fn _implemented_traits() where scenarios::testing::Passed: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_from(v: &scenarios::testing::Shrinking) { if let Some(scenarios::testing::Shrinking::From { 0: f0, 1: f1, .. }) = Some(v) { let _: &usize = f0; let _: &checker::shrink::Minimal = f1; } }
    fn _implemented_traits() where scenarios::testing::Shrinking: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::testing::Subject: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_unfit(v: &scenarios::testing::Unfit) { let _: &std::path::PathBuf = &v.path; let _: &scenarios::input::diagnostic::Diagnostic = &v.problem; }
    fn _implemented_traits() where scenarios::testing::Unfit: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_unusable(v: &scenarios::testing::Unusable) { let _: &Vec<scenarios::input::diagnostic::Diagnostic> = &v.0; }
    fn _implemented_traits() where scenarios::testing::Unusable: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_unusable(v: &scenarios::testing::Why) { if let Some(scenarios::testing::Why::Unusable { 0: f0, .. }) = Some(v) { let _: &scenarios::testing::Unusable = f0; } }
    fn _fields_of_violated(v: &scenarios::testing::Why) { if let Some(scenarios::testing::Why::Violated { 0: f0, .. }) = Some(v) { let _: &Box<scenarios::testing::Finding> = f0; } }
    fn _fields_of_notfound(v: &scenarios::testing::Why) { if let Some(scenarios::testing::Why::NotFound { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_hollow(v: &scenarios::testing::Why) { if let Some(scenarios::testing::Why::Hollow { 0: f0, .. }) = Some(v) { let _: &Vec<String> = f0; } }
    fn _implemented_traits() where scenarios::testing::Why: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _check_seeds(a0: impl std::convert::Into<scenarios::testing::Subject>, a1: std::ops::Range<u64>) { let _: () = scenarios::testing::check_seeds(a0, a1); } };
const _: () = { fn _check_trace(a0: &str) { let _: () = scenarios::testing::check_trace(a0); } };
const _: () = { fn _replay_all(a0: impl std::convert::AsRef<std::path::Path>) { let _: () = scenarios::testing::replay_all(a0); } };
const _: () = { fn _replay_folder(a0: &std::path::Path) { let _: scenarios::testing::Folder = scenarios::testing::replay_folder(a0); } };
const _: () = { fn _try_seeds(a0: &scenarios::testing::Subject, a1: std::ops::Range<u64>, a2: &std::path::Path) { let _: Result<scenarios::testing::Passed, scenarios::testing::Failed> = scenarios::testing::try_seeds(a0, a1, a2); } };
const _: () = { fn _implemented_traits() where scenarios::tools::ControlPlane: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _constant_all() { let _: &[scenarios::tools::Dialect; 5] = &<scenarios::tools::Dialect>::ALL; }
    fn _name(a0: scenarios::tools::Dialect) { let _: &'static str = <scenarios::tools::Dialect>::name(a0); }
    fn _implemented_traits() where scenarios::tools::Dialect: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _constant_all() { let _: &[scenarios::tools::Edition; 15] = &<scenarios::tools::Edition>::ALL; }
    fn _of(a0: scenarios::tools::ControlPlane, a1: (u32, u32)) { let _: scenarios::tools::Edition = <scenarios::tools::Edition>::of(a0, a1); }
    fn _of_preset(a0: &str) { let _: Option<scenarios::tools::Edition> = <scenarios::tools::Edition>::of_preset(a0); }
    fn _version_of_preset(a0: &str) { let _: Option<(u32, u32)> = <scenarios::tools::Edition>::version_of_preset(a0); }
    fn _release(a0: scenarios::tools::Edition) { let _: scenarios::tools::Release = <scenarios::tools::Edition>::release(a0); }
    fn _control_plane(a0: scenarios::tools::Edition) { let _: scenarios::tools::ControlPlane = <scenarios::tools::Edition>::control_plane(a0); }
    fn _isr_set(a0: scenarios::tools::Edition) { let _: scenarios::tools::java_hash::IsrSet = <scenarios::tools::Edition>::isr_set(a0); }
    fn _command_exceptions(a0: scenarios::tools::Edition) { let _: &'static str = <scenarios::tools::Edition>::command_exceptions(a0); }
    fn _dialect(a0: scenarios::tools::Edition) { let _: scenarios::tools::Dialect = <scenarios::tools::Edition>::dialect(a0); }
    fn _implemented_traits() where scenarios::tools::Edition: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _version(a0: scenarios::tools::Release) { let _: (u32, u32) = <scenarios::tools::Release>::version(a0); }
    fn _implemented_traits() where scenarios::tools::Release: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_tooloutput(v: &scenarios::tools::ToolOutput) { let _: &Vec<String> = &v.stdout; let _: &Vec<String> = &v.stderr; let _: &u8 = &v.exit_code; }
    fn _success(a0: Vec<String>) { let _: scenarios::tools::ToolOutput = <scenarios::tools::ToolOutput>::success(a0); }
    fn _failure(a0: Vec<String>, a1: Vec<String>) { let _: scenarios::tools::ToolOutput = <scenarios::tools::ToolOutput>::failure(a0, a1); }
    fn _after(a0: scenarios::tools::ToolOutput, a1: impl std::iter::IntoIterator<Item = String>) { let _: scenarios::tools::ToolOutput = <scenarios::tools::ToolOutput>::after(a0, a1); }
    fn _no_such_script(a0: &str) { let _: scenarios::tools::ToolOutput = <scenarios::tools::ToolOutput>::no_such_script(a0); }
    fn _stdout_text(a0: &scenarios::tools::ToolOutput) { let _: String = <scenarios::tools::ToolOutput>::stdout_text(a0); }
    fn _implemented_traits() where scenarios::tools::ToolOutput: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_unknowntopicconfig(v: &scenarios::tools::configs::ConfigRefusal) { if let Some(scenarios::tools::configs::ConfigRefusal::UnknownTopicConfig { name: f0, arguments: f1, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; } }
    fn _fields_of_notset(v: &scenarios::tools::configs::ConfigRefusal) { if let Some(scenarios::tools::configs::ConfigRefusal::NotSet { names: f0, .. }) = Some(v) { let _: &Vec<String> = f0; } }
    fn _fields_of_rejected(v: &scenarios::tools::configs::ConfigRefusal) { if let Some(scenarios::tools::configs::ConfigRefusal::Rejected { class: f0, message: f1, arguments: f2, .. }) = Some(v) { let _: &&'static str = f0; let _: &String = f1; let _: &String = f2; } }
    fn _implemented_traits() where scenarios::tools::configs::ConfigRefusal: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::tools::configs::ConfigSource: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_describedconfig(v: &scenarios::tools::configs::DescribedConfig) { let _: &String = &v.name; let _: &String = &v.value; let _: &Vec<scenarios::tools::configs::Synonym> = &v.synonyms; }
    fn _of_topic(a0: &str, a1: &str) { let _: scenarios::tools::configs::DescribedConfig = <scenarios::tools::configs::DescribedConfig>::of_topic(a0, a1); }
    fn _of_topic_in(a0: scenarios::tools::Edition, a1: &str, a2: &str) { let _: scenarios::tools::configs::DescribedConfig = <scenarios::tools::configs::DescribedConfig>::of_topic_in(a0, a1, a2); }
    fn _implemented_traits() where scenarios::tools::configs::DescribedConfig: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_topic(v: &scenarios::tools::configs::Entity) { if let Some(scenarios::tools::configs::Entity::Topic { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_broker(v: &scenarios::tools::configs::Entity) { if let Some(scenarios::tools::configs::Entity::Broker { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _implemented_traits() where scenarios::tools::configs::Entity: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _all(a0: &scenarios::tools::configs::Given, a1: &scenarios::tools::configs::Entity, a2: models::ids::BrokerId) { let _: Vec<scenarios::tools::configs::DescribedConfig> = <scenarios::tools::configs::Given>::all(a0, a1, a2); }
    fn _new(a0: scenarios::tools::Edition, a1: scenarios::tools::configs::Settings) { let _: scenarios::tools::configs::Given = <scenarios::tools::configs::Given>::new(a0, a1); }
    fn _wrong_value(a0: &scenarios::tools::configs::Given, a1: &[(String, String)]) { let _: Option<String> = <scenarios::tools::configs::Given>::wrong_value(a0, a1); }
    fn _of(a0: &scenarios::tools::configs::Given, a1: &scenarios::tools::configs::Entity) { let _: Option<&scenarios::tools::configs::Settings> = <scenarios::tools::configs::Given>::of(a0, a1); }
    fn _create(a0: &mut scenarios::tools::configs::Given, a1: &str, a2: scenarios::tools::configs::Settings) { let _: () = <scenarios::tools::configs::Given>::create(a0, a1, a2); }
    fn _delete(a0: &mut scenarios::tools::configs::Given, a1: &str) { let _: () = <scenarios::tools::configs::Given>::delete(a0, a1); }
    fn _is_uneven(a0: &scenarios::tools::configs::Given) { let _: bool = <scenarios::tools::configs::Given>::is_uneven(a0); }
    fn _of_brokers(a0: &scenarios::tools::configs::Given) { let _: Option<scenarios::tools::configs::Given> = <scenarios::tools::configs::Given>::of_brokers(a0); }
    fn _alter(a0: &mut scenarios::tools::configs::Given, a1: &scenarios::tools::configs::Entity, a2: &[(String, String)], a3: &[String], a4: &str) { let _: Result<(), scenarios::tools::configs::ConfigRefusal> = <scenarios::tools::configs::Given>::alter(a0, a1, a2, a3, a4); }
    fn _limit(a0: &mut scenarios::tools::configs::Given, a1: &str, a2: &[scenarios::tools::configs::Move]) { let _: () = <scenarios::tools::configs::Given>::limit(a0, a1, a2); }
    fn _unlimit<'t>(a0: &mut scenarios::tools::configs::Given, a1: impl std::iter::Iterator<Item = &'t str>) { let _: () = <scenarios::tools::configs::Given>::unlimit(a0, a1); }
    fn _described(a0: &scenarios::tools::configs::Given, a1: &scenarios::tools::configs::Entity, a2: models::ids::BrokerId) { let _: Vec<scenarios::tools::configs::DescribedConfig> = <scenarios::tools::configs::Given>::described(a0, a1, a2); }
    fn _shown(a0: &scenarios::tools::configs::Given, a1: &str, a2: models::ids::BrokerId) { let _: scenarios::tools::configs::Settings = <scenarios::tools::configs::Given>::shown(a0, a1, a2); }
    fn _effective(a0: &scenarios::tools::configs::Given, a1: &str, a2: &str) { let _: Option<&str> = <scenarios::tools::configs::Given>::effective(a0, a1, a2); }
    fn _implemented_traits() where scenarios::tools::configs::Given: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::tools::configs::Listing: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_synonym(v: &scenarios::tools::configs::Synonym) { let _: &scenarios::tools::configs::ConfigSource = &v.source; let _: &String = &v.name; let _: &String = &v.value; }
    fn _implemented_traits() where scenarios::tools::configs::Synonym: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _alter(a0: &scenarios::tools::configs::Entity, a1: Result<(), scenarios::tools::configs::ConfigRefusal>) { let _: scenarios::tools::ToolOutput = scenarios::tools::configs::alter(a0, a1); } };
const _: () = { fn _broker_default(a0: &str) { let _: Option<(&'static str, &'static str)> = scenarios::tools::configs::broker_default(a0); } };
const _: () = { fn _describe(a0: &scenarios::tools::configs::Entity, a1: scenarios::tools::configs::Listing, a2: &[scenarios::tools::configs::DescribedConfig]) { let _: scenarios::tools::ToolOutput = scenarios::tools::configs::describe(a0, a1, a2); } };
const _: () = { fn _is_dynamic(a0: &str) { let _: bool = scenarios::tools::configs::is_dynamic(a0); } };
const _: () = { fn _is_topic_setting(a0: &str) { let _: bool = scenarios::tools::configs::is_topic_setting(a0); } };
const _: () = { fn _type_number(a0: &str) { let _: i8 = scenarios::tools::configs::type_number(a0); } };
const _: () = { fn _unknown_broker(a0: scenarios::tools::Edition, a1: models::ids::BrokerId, a2: &str) { let _: scenarios::tools::ToolOutput = scenarios::tools::configs::unknown_broker(a0, a1, a2); } };
const _: () = { fn _unknown_topic(a0: &str, a1: &str) { let _: scenarios::tools::ToolOutput = scenarios::tools::configs::unknown_topic(a0, a1); } };
const _: () = { fn _implemented_traits() where scenarios::tools::describe::Filter: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _config_order(a0: Vec<scenarios::tools::view::ConfigEntry>) { let _: Vec<scenarios::tools::view::ConfigEntry> = scenarios::tools::describe::config_order(a0); } };
const _: () = { fn _describe(a0: &[scenarios::tools::view::TopicView], a1: scenarios::tools::describe::Filter, a2: &std::collections::BTreeSet<models::ids::BrokerId>, a3: scenarios::tools::Dialect) { let _: scenarios::tools::ToolOutput = scenarios::tools::describe::describe(a0, a1, a2, a3); } };
const _: () = { fn _implemented_traits() where scenarios::tools::dump_log::Index: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_time() { let _: &i64 = &scenarios::tools::dump_log::TIME; } };
const _: () = { fn _dump(a0: &str, a1: &models::replication::segments::Segment, a2: bool) { let _: scenarios::tools::ToolOutput = scenarios::tools::dump_log::dump(a0, a1, a2); } };
const _: () = { fn _dump_index(a0: (&str, bool), a1: &models::replication::segments::Segment, a2: scenarios::tools::dump_log::Index, a3: bool) { let _: scenarios::tools::ToolOutput = scenarios::tools::dump_log::dump_index(a0, a1, a2, a3); } };
const _: () = { fn _without_horizons(a0: scenarios::tools::ToolOutput) { let _: scenarios::tools::ToolOutput = scenarios::tools::dump_log::without_horizons(a0); } };
const _: () = { fn _implemented_traits() where scenarios::tools::election::ElectionResult: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where scenarios::tools::election::ElectionType: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where scenarios::tools::election::Scope: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _leader_election(a0: scenarios::tools::Edition, a1: scenarios::tools::election::ElectionType, a2: scenarios::tools::election::Scope, a3: &[(scenarios::ids::TopicPartition, scenarios::tools::election::ElectionResult)]) { let _: scenarios::tools::ToolOutput = scenarios::tools::election::leader_election(a0, a1, a2, a3); } };
const _: () = { fn _timed_out(a0: scenarios::tools::Edition, a1: &str) { let _: scenarios::tools::ToolOutput = scenarios::tools::election::timed_out(a0, a1); } };
const _: () = {
    fn _fields_of_feature(v: &scenarios::tools::features::Feature) { let _: &&'static str = &v.name; let _: &u16 = &v.min_version; let _: &u16 = &v.max_version; let _: &u16 = &v.finalized_level; }
    fn _implemented_traits() where scenarios::tools::features::Feature: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_metadata_version() { let _: &&str = &scenarios::tools::features::METADATA_VERSION; } };
const _: () = { fn _bootstrap_levels(a0: scenarios::tools::Release) { let _: Vec<(&'static str, u16)> = scenarios::tools::features::bootstrap_levels(a0); } };
const _: () = { fn _describe(a0: scenarios::tools::Edition, a1: i64) { let _: scenarios::tools::ToolOutput = scenarios::tools::features::describe(a0, a1); } };
const _: () = { fn _metadata_version_name(a0: u16) { let _: String = scenarios::tools::features::metadata_version_name(a0); } };
const _: () = { fn _supported_features(a0: scenarios::tools::Release) { let _: &'static [scenarios::tools::features::Feature] = scenarios::tools::features::supported_features(a0); } };
const _: () = {
    fn _new(a0: String, a1: u64) { let _: scenarios::tools::files::File = <scenarios::tools::files::File>::new(a0, a1); }
    fn _folder(a0: String) { let _: scenarios::tools::files::File = <scenarios::tools::files::File>::folder(a0); }
    fn _implemented_traits() where scenarios::tools::files::File: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_listed(v: &scenarios::tools::files::Listed) { let _: &bool = &v.long; let _: &bool = &v.human; }
    fn _implemented_traits() where scenarios::tools::files::Listed: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _list(a0: Vec<scenarios::tools::files::File>, a1: scenarios::tools::files::Listed, a2: i64) { let _: scenarios::tools::ToolOutput = scenarios::tools::files::list(a0, a1, a2); } };
const _: () = { fn _implemented_traits() where scenarios::tools::group_offsets::Undeletable: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where scenarios::tools::group_offsets::Undeleted: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_notcommitted(v: &scenarios::tools::group_offsets::Unreset) { if let Some(scenarios::tools::group_offsets::Unreset::NotCommitted { 0: f0, .. }) = Some(v) { let _: &scenarios::ids::TopicPartition = f0; } }
    fn _fields_of_date(v: &scenarios::tools::group_offsets::Unreset) { if let Some(scenarios::tools::group_offsets::Unreset::Date { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_unknownpartitions(v: &scenarios::tools::group_offsets::Unreset) { if let Some(scenarios::tools::group_offsets::Unreset::UnknownPartitions { 0: f0, .. }) = Some(v) { let _: &Vec<scenarios::ids::TopicPartition> = f0; } }
    fn _fields_of_leaderless(v: &scenarios::tools::group_offsets::Unreset) { if let Some(scenarios::tools::group_offsets::Unreset::Leaderless { 0: f0, .. }) = Some(v) { let _: &Vec<scenarios::ids::TopicPartition> = f0; } }
    fn _implemented_traits() where scenarios::tools::group_offsets::Unreset: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _adjusted(a0: scenarios::tools::Edition, a1: &scenarios::ids::TopicPartition, a2: i64, a3: i64) { let _: String = scenarios::tools::group_offsets::adjusted(a0, a1, a2, a3); } };
const _: () = { fn _export(a0: scenarios::tools::Edition, a1: &scenarios::tools::group_offsets::GroupOffsets, a2: bool) { let _: Vec<String> = scenarios::tools::group_offsets::export(a0, a1, a2); } };
const _: () = { fn _falls_back(a0: &scenarios::ids::TopicPartition) { let _: [String; 2] = scenarios::tools::group_offsets::falls_back(a0); } };
const _: () = { fn _groups_deleted(a0: scenarios::tools::Edition, a1: Vec<(String, Option<scenarios::tools::group_offsets::Undeleted>)>) { let _: scenarios::tools::ToolOutput = scenarios::tools::group_offsets::groups_deleted(a0, a1); } };
const _: () = { fn _in_admin_order(a0: &[String]) { let _: Vec<&String> = scenarios::tools::group_offsets::in_admin_order(a0); } };
const _: () = { fn _in_tool_order(a0: scenarios::tools::Edition, a1: Vec<scenarios::ids::TopicPartition>) { let _: Vec<scenarios::ids::TopicPartition> = scenarios::tools::group_offsets::in_tool_order(a0, a1); } };
const _: () = { fn _not_inactive(a0: &str, a1: scenarios::tools::groups::GroupState) { let _: [String; 2] = scenarios::tools::group_offsets::not_inactive(a0, a1); } };
const _: () = { fn _not_planned(a0: &str) { let _: [String; 2] = scenarios::tools::group_offsets::not_planned(a0); } };
const _: () = { fn _not_reset(a0: scenarios::tools::Edition, a1: &scenarios::tools::group_offsets::Unreset) { let _: scenarios::tools::ToolOutput = scenarios::tools::group_offsets::not_reset(a0, a1); } };
const _: () = { fn _offsets_deleted(a0: scenarios::tools::Edition, a1: &str, a2: &[&str], a3: Vec<scenarios::tools::group_offsets::DeletedOffset>) { let _: scenarios::tools::ToolOutput = scenarios::tools::group_offsets::offsets_deleted(a0, a1, a2, a3); } };
const _: () = { fn _reset(a0: scenarios::tools::Edition, a1: &scenarios::tools::group_offsets::GroupOffsets) { let _: Vec<String> = scenarios::tools::group_offsets::reset(a0, a1); } };
const _: () = { fn _reset_unsaid(a0: scenarios::tools::Edition) { let _: String = scenarios::tools::group_offsets::reset_unsaid(a0); } };
const _: () = {
    fn _name(a0: scenarios::tools::groups::GroupState) { let _: &'static str = <scenarios::tools::groups::GroupState>::name(a0); }
    fn _implemented_traits() where scenarios::tools::groups::GroupState: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::tools::groups::GroupTable: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_groupview(v: &scenarios::tools::groups::GroupView) { let _: &String = &v.name; let _: &scenarios::tools::groups::GroupState = &v.state; let _: &String = &v.coordinator; let _: &u32 = &v.epoch; let _: &u32 = &v.target_epoch; let _: &bool = &v.is_classic; let _: &Option<&'static str> = &v.strategy; let _: &Vec<scenarios::tools::groups::MemberView> = &v.members; let _: &std::collections::BTreeMap<scenarios::ids::TopicPartition, scenarios::tools::groups::Progress> = &v.partitions; }
    fn _implemented_traits() where scenarios::tools::groups::GroupView: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_memberview(v: &scenarios::tools::groups::MemberView) { let _: &String = &v.id; let _: &Option<String> = &v.instance; let _: &String = &v.client; let _: &std::collections::BTreeSet<scenarios::ids::TopicPartition> = &v.partitions; let _: &Option<(i32, std::collections::BTreeSet<scenarios::ids::TopicPartition>)> = &v.target; let _: &bool = &v.is_upgraded; }
    fn _implemented_traits() where scenarios::tools::groups::MemberView: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_progress(v: &scenarios::tools::groups::Progress) { let _: &Option<i64> = &v.committed; let _: &Option<i64> = &v.epoch; let _: &Option<i64> = &v.end; }
    fn _lag(a0: scenarios::tools::groups::Progress) { let _: Option<i64> = <scenarios::tools::groups::Progress>::lag(a0); }
    fn _implemented_traits() where scenarios::tools::groups::Progress: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _describe(a0: scenarios::tools::Edition, a1: &str, a2: Option<&scenarios::tools::groups::GroupView>, a3: scenarios::tools::groups::GroupTable) { let _: scenarios::tools::ToolOutput = scenarios::tools::groups::describe(a0, a1, a2, a3); } };
const _: () = { fn _describe_all(a0: scenarios::tools::Edition, a1: &std::collections::BTreeMap<&str, Option<scenarios::tools::groups::GroupView>>, a2: scenarios::tools::groups::GroupTable) { let _: scenarios::tools::ToolOutput = scenarios::tools::groups::describe_all(a0, a1, a2); } };
const _: () = { fn _list(a0: &[scenarios::tools::groups::GroupView], a1: bool, a2: bool) { let _: scenarios::tools::ToolOutput = scenarios::tools::groups::list(a0, a1, a2); } };
const _: () = { fn _without_coordinator() { let _: scenarios::tools::ToolOutput = scenarios::tools::groups::without_coordinator(); } };
const _: () = {
    fn _fields_of_sizedfor(v: &scenarios::tools::java_hash::InitialTable) { if let Some(scenarios::tools::java_hash::InitialTable::SizedFor { 0: f0, .. }) = Some(v) { let _: &usize = f0; } }
    fn _buckets_with(a0: scenarios::tools::java_hash::InitialTable, a1: usize) { let _: usize = <scenarios::tools::java_hash::InitialTable>::buckets_with(a0, a1); }
    fn _implemented_traits() where scenarios::tools::java_hash::InitialTable: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_expand<'a, Id>(v: &scenarios::tools::java_hash::IsrChange<'a, Id>) { if let Some(scenarios::tools::java_hash::IsrChange::Expand { 0: f0, .. }) = Some(v) { let _: &Id = f0; } }
    fn _fields_of_shrink<'a, Id>(v: &scenarios::tools::java_hash::IsrChange<'a, Id>) { if let Some(scenarios::tools::java_hash::IsrChange::Shrink { 0: f0, .. }) = Some(v) { let _: &&'a [Id] = f0; } }
};
const _: () = { fn _implemented_traits() where scenarios::tools::java_hash::IsrSet: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _bucket(a0: i32, a1: usize) { let _: usize = scenarios::tools::java_hash::bucket(a0, a1); } };
const _: () = { fn _hash_map_order<T>(a0: Vec<T>, a1: scenarios::tools::java_hash::InitialTable, a2: impl std::ops::Fn(&T) -> i32) { let _: Vec<T> = scenarios::tools::java_hash::hash_map_order::<T>(a0, a1, a2); } };
const _: () = { fn _propose_isr_order<Id>(a0: scenarios::tools::java_hash::IsrSet, a1: &[Id], a2: scenarios::tools::java_hash::IsrChange<'_, Id>) where Id: std::marker::Copy + std::cmp::PartialEq + std::convert::Into<i32> { let _: Vec<Id> = scenarios::tools::java_hash::propose_isr_order::<Id>(a0, a1, a2); } };
const _: () = { fn _scala_map_order<T>(a0: Vec<T>, a1: impl std::ops::Fn(&T) -> i32) { let _: Vec<T> = scenarios::tools::java_hash::scala_map_order::<T>(a0, a1); } };
const _: () = { fn _string_hash(a0: &str) { let _: i32 = scenarios::tools::java_hash::string_hash(a0); } };
const _: () = { fn _topic_partition_hash(a0: &str, a1: u32) { let _: i32 = scenarios::tools::java_hash::topic_partition_hash(a0, a1); } };
const _: () = {
    fn _fields_of_directory(v: &scenarios::tools::log_dirs::Directory) { let _: &String = &v.path; let _: &Vec<scenarios::tools::log_dirs::ReplicaSize> = &v.replicas; }
    fn _new(a0: String) { let _: scenarios::tools::log_dirs::Directory = <scenarios::tools::log_dirs::Directory>::new(a0); }
    fn _implemented_traits() where scenarios::tools::log_dirs::Directory: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_replicasize(v: &scenarios::tools::log_dirs::ReplicaSize) { let _: &scenarios::ids::TopicPartition = &v.partition; let _: &u64 = &v.size; }
    fn _implemented_traits() where scenarios::tools::log_dirs::ReplicaSize: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _describe(a0: &[(models::ids::BrokerId, Vec<scenarios::tools::log_dirs::Directory>)]) { let _: scenarios::tools::ToolOutput = scenarios::tools::log_dirs::describe(a0); } };
const _: () = { fn _moved(a0: scenarios::tools::Edition, a1: &scenarios::ids::TopicPartition, a2: models::ids::BrokerId, a3: &str) { let _: String = scenarios::tools::log_dirs::moved(a0, a1, a2, a3); } };
const _: () = { fn _not_moved(a0: scenarios::tools::Edition, a1: &scenarios::ids::TopicPartition, a2: models::ids::BrokerId) { let _: [String; 4] = scenarios::tools::log_dirs::not_moved(a0, a1, a2); } };
const _: () = { fn _unknown_brokers(a0: &[models::ids::BrokerId], a1: &[models::ids::BrokerId]) { let _: scenarios::tools::ToolOutput = scenarios::tools::log_dirs::unknown_brokers(a0, a1); } };
const _: () = {
    fn _fields_of_logrecord(v: &scenarios::tools::logs::LogRecord) { let _: &scenarios::ids::Offset = &v.offset; let _: &String = &v.value; let _: &scenarios::ids::LeaderEpoch = &v.leader_epoch; }
    fn _implemented_traits() where scenarios::tools::logs::LogRecord: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_partitionlogs(v: &scenarios::tools::logs::PartitionLogs) { let _: &scenarios::ids::TopicPartition = &v.partition; let _: &scenarios::ids::LeaderEpoch = &v.leader_epoch; let _: &Option<models::ids::BrokerId> = &v.leader; let _: &Vec<models::ids::BrokerId> = &v.isr; let _: &usize = &v.min_insync_replicas; let _: &Vec<scenarios::tools::logs::ReplicaLog> = &v.replicas; }
    fn _implemented_traits() where scenarios::tools::logs::PartitionLogs: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_replicalog(v: &scenarios::tools::logs::ReplicaLog) { let _: &models::ids::BrokerId = &v.broker; let _: &scenarios::tools::logs::Role = &v.role; let _: &Vec<scenarios::tools::logs::LogRecord> = &v.records; let _: &scenarios::ids::Offset = &v.log_end_offset; let _: &scenarios::ids::Offset = &v.high_watermark; }
    fn _implemented_traits() where scenarios::tools::logs::ReplicaLog: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::tools::logs::Role: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _logs(a0: &[scenarios::tools::logs::PartitionLogs]) { let _: scenarios::tools::ToolOutput = scenarios::tools::logs::logs(a0); } };
const _: () = { fn _murmur2(a0: &[u8]) { let _: u32 = scenarios::tools::partitioner::murmur2(a0); } };
const _: () = { fn _partition_of_key(a0: &str, a1: u32) { let _: u32 = scenarios::tools::partitioner::partition_of_key(a0, a1); } };
const _: () = { fn _implemented_traits() where scenarios::tools::pasted::Fault: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_pasted(v: &scenarios::tools::pasted::Pasted) { let _: &Vec<scenarios::tools::pasted::PastedTopic> = &v.topics; let _: &Vec<scenarios::tools::pasted::UnreadLine> = &v.unread; let _: &usize = &v.understood; let _: &usize = &v.lines; let _: &Option<scenarios::tools::Dialect> = &v.dialect; }
    fn _errors(a0: &scenarios::tools::pasted::Pasted, a1: &str) { let _: Option<String> = <scenarios::tools::pasted::Pasted>::errors(a0, a1); }
    fn _implemented_traits() where scenarios::tools::pasted::Pasted: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_pastedtopic(v: &scenarios::tools::pasted::PastedTopic) { let _: &scenarios::tools::view::TopicView = &v.view; let _: &Option<scenarios::tools::pasted::TopicHead> = &v.head; }
    fn _implemented_traits() where scenarios::tools::pasted::PastedTopic: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _constant_all() { let _: &[scenarios::tools::pasted::Table; 3] = &<scenarios::tools::pasted::Table>::ALL; }
    fn _implemented_traits() where scenarios::tools::pasted::Table: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_topichead(v: &scenarios::tools::pasted::TopicHead) { let _: &usize = &v.line; let _: &usize = &v.partition_count; let _: &usize = &v.replication_factor; }
    fn _implemented_traits() where scenarios::tools::pasted::TopicHead: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_unreadline(v: &scenarios::tools::pasted::UnreadLine) { let _: &scenarios::tools::pasted::Fault = &v.fault; let _: &usize = &v.line; let _: &usize = &v.column; let _: &usize = &v.width; let _: &String = &v.text; let _: &String = &v.message; }
    fn _implemented_traits() where scenarios::tools::pasted::UnreadLine: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _cells(a0: &str) { let _: Vec<(&'static str, &str)> = scenarios::tools::pasted::cells(a0); } };
const _: () = { fn _differences(a0: &str, a1: &str, a2: &[scenarios::tools::pasted::Table]) { let _: Vec<String> = scenarios::tools::pasted::differences(a0, a1, a2); } };
const _: () = { fn _has_table(a0: &str) { let _: bool = scenarios::tools::pasted::has_table(a0); } };
const _: () = { fn _has_topics(a0: &str, a1: usize) { let _: bool = scenarios::tools::pasted::has_topics(a0, a1); } };
const _: () = { fn _parse(a0: &str) { let _: scenarios::tools::pasted::Pasted = scenarios::tools::pasted::parse(a0); } };
const _: () = {
    fn _fields_of_member(v: &scenarios::tools::quorum::Member) { let _: &i32 = &v.id; let _: &Option<scenarios::ids::DirectoryId> = &v.directory; let _: &String = &v.address; let _: &Option<i64> = &v.log_end; }
    fn _implemented_traits() where scenarios::tools::quorum::Member: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_quorum(v: &scenarios::tools::quorum::Quorum) { let _: &String = &v.cluster_id; let _: &(i32, u32) = &v.leader; let _: &i64 = &v.high_watermark; let _: &i64 = &v.log_end; let _: &Vec<scenarios::tools::quorum::Member> = &v.voters; let _: &Vec<scenarios::tools::quorum::Member> = &v.observers; }
    fn _status(a0: &scenarios::tools::quorum::Quorum, a1: scenarios::tools::Edition) { let _: scenarios::tools::ToolOutput = <scenarios::tools::quorum::Quorum>::status(a0, a1); }
    fn _status_at(a0: &scenarios::tools::quorum::Quorum, a1: scenarios::tools::Edition, a2: &scenarios::tools::quorum::FetchTimes) { let _: scenarios::tools::ToolOutput = <scenarios::tools::quorum::Quorum>::status_at(a0, a1, a2); }
    fn _replication(a0: &scenarios::tools::quorum::Quorum) { let _: scenarios::tools::ToolOutput = <scenarios::tools::quorum::Quorum>::replication(a0); }
    fn _replication_at(a0: &scenarios::tools::quorum::Quorum, a1: &scenarios::tools::quorum::FetchTimes) { let _: scenarios::tools::ToolOutput = <scenarios::tools::quorum::Quorum>::replication_at(a0, a1); }
    fn _changed(a0: &scenarios::tools::quorum::Quorum, a1: scenarios::tools::quorum::VoterChange, a2: i32, a3: Result<(), scenarios::tools::quorum::Unchanged>) { let _: scenarios::tools::ToolOutput = <scenarios::tools::quorum::Quorum>::changed(a0, a1, a2, a3); }
    fn _implemented_traits() where scenarios::tools::quorum::Quorum: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::tools::quorum::Unchanged: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where scenarios::tools::quorum::VoterChange: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_limits(v: &scenarios::tools::reassign::Limits) { let _: &Option<String> = &v.between_brokers; let _: &Option<String> = &v.between_folders; }
    fn _implemented_traits() where scenarios::tools::reassign::Limits: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_progress(v: &scenarios::tools::reassign::Progress) { let _: &scenarios::ids::TopicPartition = &v.partition; let _: &Vec<models::ids::BrokerId> = &v.wanted; let _: &Option<Vec<models::ids::BrokerId>> = &v.found; let _: &bool = &v.moves; }
    fn _implemented_traits() where scenarios::tools::reassign::Progress: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where scenarios::tools::reassign::Throttles: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _cancel(a0: &[scenarios::ids::TopicPartition]) { let _: scenarios::tools::ToolOutput = scenarios::tools::reassign::cancel(a0); } };
const _: () = { fn _cancel_and_clear(a0: &[scenarios::ids::TopicPartition], a1: Vec<&str>, a2: &[models::ids::BrokerId]) { let _: scenarios::tools::ToolOutput = scenarios::tools::reassign::cancel_and_clear(a0, a1, a2); } };
const _: () = { fn _execute(a0: scenarios::tools::Edition, a1: Vec<scenarios::tools::reassign::Row>, a2: &[(scenarios::ids::TopicPartition, String)], a3: &scenarios::tools::reassign::FolderOf<'_>) { let _: scenarios::tools::ToolOutput = scenarios::tools::reassign::execute(a0, a1, a2, a3); } };
const _: () = { fn _existing() { let _: scenarios::tools::ToolOutput = scenarios::tools::reassign::existing(); } };
const _: () = { fn _generate(a0: scenarios::tools::Edition, a1: Vec<scenarios::tools::reassign::Row>, a2: Vec<scenarios::tools::reassign::Row>, a3: &scenarios::tools::reassign::FolderOf<'_>) { let _: scenarios::tools::ToolOutput = scenarios::tools::reassign::generate(a0, a1, a2, a3); } };
const _: () = { fn _limited(a0: scenarios::tools::ToolOutput, a1: &scenarios::tools::reassign::Limits) { let _: scenarios::tools::ToolOutput = scenarios::tools::reassign::limited(a0, a1); } };
const _: () = { fn _list(a0: &[(scenarios::ids::TopicPartition, scenarios::tools::view::Reassignment)]) { let _: scenarios::tools::ToolOutput = scenarios::tools::reassign::list(a0); } };
const _: () = { fn _not_cancelled(a0: &[(scenarios::ids::TopicPartition, String)]) { let _: scenarios::tools::ToolOutput = scenarios::tools::reassign::not_cancelled(a0); } };
const _: () = { fn _too_few_brokers(a0: scenarios::tools::Edition, a1: usize, a2: usize) { let _: scenarios::tools::ToolOutput = scenarios::tools::reassign::too_few_brokers(a0, a1, a2); } };
const _: () = { fn _unknown_broker(a0: scenarios::tools::Edition, a1: models::ids::BrokerId) { let _: scenarios::tools::ToolOutput = scenarios::tools::reassign::unknown_broker(a0, a1); } };
const _: () = { fn _unknown_topic(a0: &str) { let _: scenarios::tools::ToolOutput = scenarios::tools::reassign::unknown_topic(a0); } };
const _: () = { fn _verify(a0: scenarios::tools::Edition, a1: &[scenarios::tools::reassign::Progress], a2: bool, a3: &[models::ids::BrokerId], a4: scenarios::tools::reassign::Throttles) { let _: scenarios::tools::ToolOutput = scenarios::tools::reassign::verify(a0, a1, a2, a3, a4); } };
const _: () = {
    fn _fields_of_lowwatermark(v: &scenarios::tools::records::Deleted) { if let Some(scenarios::tools::records::Deleted::LowWatermark { 0: f0, .. }) = Some(v) { let _: &i64 = f0; } }
    fn _fields_of_refused(v: &scenarios::tools::records::Deleted) { if let Some(scenarios::tools::records::Deleted::Refused { 0: f0, .. }) = Some(v) { let _: &models::message::Code = f0; } }
    fn _implemented_traits() where scenarios::tools::records::Deleted: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _of<'p>(a0: impl std::iter::Iterator<Item = &'p (String, String)>) { let _: Result<scenarios::tools::records::RecordForm, String> = <scenarios::tools::records::RecordForm>::of(a0); }
    fn _line(a0: &scenarios::tools::records::RecordForm, a1: i64, a2: (scenarios::ids::PartitionIndex, i64, u16), a3: (Option<&str>, &str)) { let _: String = <scenarios::tools::records::RecordForm>::line(a0, a1, a2, a3); }
    fn _implemented_traits() where scenarios::tools::records::RecordForm: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _consumer_timeout(a0: scenarios::tools::Edition) { let _: [String; 2] = scenarios::tools::records::consumer_timeout(a0); } };
const _: () = { fn _delete_records(a0: &[(scenarios::ids::TopicPartition, scenarios::tools::records::Deleted)]) { let _: scenarios::tools::ToolOutput = scenarios::tools::records::delete_records(a0); } };
const _: () = { fn _not_sent(a0: &str, a1: &(Option<String>, Option<String>), a2: &(String, String)) { let _: [String; 2] = scenarios::tools::records::not_sent(a0, a1, a2); } };
const _: () = { fn _produce_exception(a0: &scenarios::command::ProduceResult, a1: &scenarios::ids::TopicPartition) { let _: Option<(String, String)> = scenarios::tools::records::produce_exception(a0, a1); } };
const _: () = { fn _protocol_notice(a0: scenarios::tools::Edition) { let _: Option<String> = scenarios::tools::records::protocol_notice(a0); } };
const _: () = { fn _renamed_flags(a0: scenarios::tools::Edition, a1: &str, a2: impl std::ops::Fn(&str) -> bool) { let _: Vec<String> = scenarios::tools::records::renamed_flags(a0, a1, a2); } };
const _: () = { fn _unknown_topic(a0: scenarios::tools::Edition, a1: &str, a2: &str) { let _: String = scenarios::tools::records::unknown_topic(a0, a1, a2); } };
const _: () = { fn _implemented_traits() where scenarios::tools::storage::AlreadyFormatted: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where scenarios::tools::storage::DirectoryKind: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where scenarios::tools::storage::DirectoryState: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_logdirectory(v: &scenarios::tools::storage::LogDirectory) { let _: &String = &v.path; let _: &scenarios::tools::storage::DirectoryKind = &v.kind; let _: &scenarios::tools::storage::DirectoryState = &v.state; }
    fn _empty(a0: impl std::convert::Into<String>) { let _: scenarios::tools::storage::LogDirectory = <scenarios::tools::storage::LogDirectory>::empty(a0); }
    fn _implemented_traits() where scenarios::tools::storage::LogDirectory: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _format(a0: scenarios::tools::Edition, a1: &[scenarios::tools::storage::LogDirectory], a2: scenarios::tools::storage::AlreadyFormatted) { let _: scenarios::tools::ToolOutput = scenarios::tools::storage::format(a0, a1, a2); } };
const _: () = { fn _inconsistent_cluster_id(a0: scenarios::tools::Edition, a1: u32, a2: bool, a3: (&str, &str)) { let _: String = scenarios::tools::storage::inconsistent_cluster_id(a0, a1, a2, a3); } };
const _: () = {
    fn _constant_all() { let _: &[scenarios::tools::topics::AdminCall; 7] = &<scenarios::tools::topics::AdminCall>::ALL; }
    fn _name(a0: scenarios::tools::topics::AdminCall) { let _: &'static str = <scenarios::tools::topics::AdminCall>::name(a0); }
    fn _implemented_traits() where scenarios::tools::topics::AdminCall: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_refused(v: &scenarios::tools::topics::Failure) { if let Some(scenarios::tools::topics::Failure::Refused { 0: f0, .. }) = Some(v) { let _: &scenarios::tools::topics::TopicRefusal = f0; } }
    fn _fields_of_timedout(v: &scenarios::tools::topics::Failure) { if let Some(scenarios::tools::topics::Failure::TimedOut { 0: f0, .. }) = Some(v) { let _: &scenarios::tools::topics::Timeout = f0; } }
    fn _implemented_traits() where scenarios::tools::topics::Failure: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_timeout(v: &scenarios::tools::topics::Timeout) { let _: &scenarios::tools::topics::AdminCall = &v.call; let _: &scenarios::tools::topics::Waited = &v.waited; let _: &i64 = &v.deadline_ms; let _: &i64 = &v.timed_out_at_ms; }
    fn _implemented_traits() where scenarios::tools::topics::Timeout: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_alreadyexists(v: &scenarios::tools::topics::TopicRefusal) { if let Some(scenarios::tools::topics::TopicRefusal::AlreadyExists { topic: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_collides(v: &scenarios::tools::topics::TopicRefusal) { if let Some(scenarios::tools::topics::TopicRefusal::Collides { topic: f0, existing: f1, .. }) = Some(v) { let _: &String = f0; let _: &String = f1; } }
    fn _fields_of_toofewbrokers(v: &scenarios::tools::topics::TopicRefusal) { if let Some(scenarios::tools::topics::TopicRefusal::TooFewBrokers { replication_factor: f0, brokers: f1, .. }) = Some(v) { let _: &u32 = f0; let _: &u32 = f1; } }
    fn _fields_of_allbrokersfenced(v: &scenarios::tools::topics::TopicRefusal) { if let Some(scenarios::tools::topics::TopicRefusal::AllBrokersFenced { replication_factor: f0, .. }) = Some(v) { let _: &u32 = f0; } }
    fn _fields_of_allreplicasdown(v: &scenarios::tools::topics::TopicRefusal) { if let Some(scenarios::tools::topics::TopicRefusal::AllReplicasDown { partition: f0, .. }) = Some(v) { let _: &u32 = f0; } }
    fn _fields_of_wrongsetting(v: &scenarios::tools::topics::TopicRefusal) { if let Some(scenarios::tools::topics::TopicRefusal::WrongSetting { message: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_notanincrease(v: &scenarios::tools::topics::TopicRefusal) { if let Some(scenarios::tools::topics::TopicRefusal::NotAnIncrease { topic: f0, current: f1, requested: f2, .. }) = Some(v) { let _: &String = f0; let _: &u32 = f1; let _: &u32 = f2; } }
    fn _fields_of_reassignmentinprogress(v: &scenarios::tools::topics::TopicRefusal) { if let Some(scenarios::tools::topics::TopicRefusal::ReassignmentInProgress { topic: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_doesnotexist(v: &scenarios::tools::topics::TopicRefusal) { if let Some(scenarios::tools::topics::TopicRefusal::DoesNotExist { topic: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _message(a0: &scenarios::tools::topics::TopicRefusal, a1: scenarios::tools::Edition) { let _: String = <scenarios::tools::topics::TopicRefusal>::message(a0, a1); }
    fn _implemented_traits() where scenarios::tools::topics::TopicRefusal: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_foranswer(v: &scenarios::tools::topics::Waited) { if let Some(scenarios::tools::topics::Waited::ForAnswer { correlation_id: f0, node: f1, next_allowed_try_ms: f2, .. }) = Some(v) { let _: &u32 = f0; let _: &models::ids::BrokerId = f1; let _: &i64 = f2; } }
    fn _implemented_traits() where scenarios::tools::topics::Waited: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _change(a0: scenarios::tools::Edition, a1: Result<(), scenarios::tools::topics::Failure>) { let _: scenarios::tools::ToolOutput = scenarios::tools::topics::change(a0, a1); } };
const _: () = { fn _connection_warning(a0: models::ids::BrokerId, a1: &str) { let _: String = scenarios::tools::topics::connection_warning(a0, a1); } };
const _: () = { fn _create(a0: scenarios::tools::Edition, a1: &str, a2: Result<(), scenarios::tools::topics::Failure>) { let _: scenarios::tools::ToolOutput = scenarios::tools::topics::create(a0, a1, a2); } };
const _: () = { fn _describe_unknown(a0: scenarios::tools::Edition, a1: &str) { let _: scenarios::tools::ToolOutput = scenarios::tools::topics::describe_unknown(a0, a1); } };
const _: () = { fn _failed(a0: scenarios::tools::Edition, a1: &scenarios::tools::topics::Failure) { let _: scenarios::tools::ToolOutput = scenarios::tools::topics::failed(a0, a1); } };
const _: () = { fn _list(a0: &[String]) { let _: scenarios::tools::ToolOutput = scenarios::tools::topics::list(a0); } };
const _: () = { fn _not_an_increase(a0: scenarios::tools::Edition, a1: &str, a2: u32, a3: u32) { let _: String = scenarios::tools::topics::not_an_increase(a0, a1, a2, a3); } };
const _: () = {
    fn _fields_of_described(v: &scenarios::tools::transactions::Described) { let _: &String = &v.id; let _: &u32 = &v.coordinator; let _: &(u32, u16) = &v.producer; let _: &models::coordinator::txn::TransactionState = &v.state; let _: &i64 = &v.timeout; let _: &Option<i64> = &v.begun; let _: &i64 = &v.lasts; let _: &Vec<scenarios::ids::TopicPartition> = &v.partitions; }
    fn _implemented_traits() where scenarios::tools::transactions::Described: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_hanging(v: &scenarios::tools::transactions::Hanging) { let _: &scenarios::ids::TopicPartition = &v.partition; let _: &scenarios::tools::transactions::ProducerState = &v.producer; let _: &i64 = &v.minutes; }
    fn _implemented_traits() where scenarios::tools::transactions::Hanging: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_listed(v: &scenarios::tools::transactions::Listed) { let _: &String = &v.id; let _: &u32 = &v.coordinator; let _: &u32 = &v.partition; let _: &u32 = &v.producer; let _: &models::coordinator::txn::TransactionState = &v.state; }
    fn _implemented_traits() where scenarios::tools::transactions::Listed: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_producerstate(v: &scenarios::tools::transactions::ProducerState) { let _: &u32 = &v.id; let _: &u16 = &v.epoch; let _: &Option<i32> = &v.coordinator_epoch; let _: &Option<i32> = &v.last_sequence; let _: &i64 = &v.last_time; let _: &Option<i64> = &v.begins; }
    fn _implemented_traits() where scenarios::tools::transactions::ProducerState: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _describe(a0: &scenarios::tools::transactions::Described) { let _: scenarios::tools::ToolOutput = scenarios::tools::transactions::describe(a0); } };
const _: () = { fn _describe_producers(a0: &[scenarios::tools::transactions::ProducerState], a1: i64) { let _: scenarios::tools::ToolOutput = scenarios::tools::transactions::describe_producers(a0, a1); } };
const _: () = { fn _hanging(a0: &[scenarios::tools::transactions::Hanging]) { let _: scenarios::tools::ToolOutput = scenarios::tools::transactions::hanging(a0); } };
const _: () = { fn _list(a0: Vec<scenarios::tools::transactions::Listed>) { let _: scenarios::tools::ToolOutput = scenarios::tools::transactions::list(a0); } };
const _: () = { fn _nothing_to_abort(a0: &scenarios::ids::TopicPartition, a1: i64) { let _: scenarios::tools::ToolOutput = scenarios::tools::transactions::nothing_to_abort(a0, a1); } };
const _: () = { fn _unknown(a0: &str) { let _: scenarios::tools::ToolOutput = scenarios::tools::transactions::unknown(a0); } };
const _: () = { fn _unscoped(a0: bool) { let _: scenarios::tools::ToolOutput = scenarios::tools::transactions::unscoped(a0); } };
const _: () = { fn _constant_consumer_groups() { let _: &&str = &scenarios::tools::usage::CONSUMER_GROUPS; } };
const _: () = { fn _misused(a0: scenarios::tools::Edition, a1: &str, a2: String) { let _: scenarios::tools::ToolOutput = scenarios::tools::usage::misused(a0, a1, a2); } };
const _: () = {
    fn _add(a0: &mut scenarios::tools::verifiable::Events, a1: u64, a2: &str) { let _: () = <scenarios::tools::verifiable::Events>::add(a0, a1, a2); }
    fn _sent(a0: &mut scenarios::tools::verifiable::Events, a1: u64, a2: &scenarios::tools::verifiable::Record<'_>, a3: &str, a4: &scenarios::command::ProduceResult, a5: scenarios::tools::verifiable::Exception<'_>) { let _: () = <scenarios::tools::verifiable::Events>::sent(a0, a1, a2, a3, a4, a5); }
    fn _summary(a0: &mut scenarios::tools::verifiable::Events, a1: u64, a2: (u32, u32), a3: u64) { let _: () = <scenarios::tools::verifiable::Events>::summary(a0, a1, a2, a3); }
    fn _partitions(a0: &mut scenarios::tools::verifiable::Events, a1: u64, a2: &str, a3: &[scenarios::ids::TopicPartition]) { let _: () = <scenarios::tools::verifiable::Events>::partitions(a0, a1, a2, a3); }
    fn _record(a0: &mut scenarios::tools::verifiable::Events, a1: u64, a2: &scenarios::tools::verifiable::Record<'_>, a3: &scenarios::ids::TopicPartition, a4: i64) { let _: () = <scenarios::tools::verifiable::Events>::record(a0, a1, a2, a3, a4); }
    fn _consumed(a0: &mut scenarios::tools::verifiable::Events, a1: u64, a2: usize, a3: &std::collections::BTreeMap<scenarios::ids::TopicPartition, Vec<i64>>) { let _: () = <scenarios::tools::verifiable::Events>::consumed(a0, a1, a2, a3); }
    fn _committed(a0: &mut scenarios::tools::verifiable::Events, a1: u64, a2: &std::collections::BTreeMap<scenarios::ids::TopicPartition, Vec<i64>>, a3: bool) { let _: () = <scenarios::tools::verifiable::Events>::committed(a0, a1, a2, a3); }
    fn _output(a0: scenarios::tools::verifiable::Events) { let _: scenarios::tools::ToolOutput = <scenarios::tools::verifiable::Events>::output(a0); }
    fn _implemented_traits() where scenarios::tools::verifiable::Events: std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_record<'r>(v: &scenarios::tools::verifiable::Record<'r>) { let _: &Option<&'r str> = &v.key; let _: &&'r str = &v.value; } };
const _: () = {
    fn _fields_of_configentry(v: &scenarios::tools::view::ConfigEntry) { let _: &String = &v.name; let _: &String = &v.value; }
    fn _new(a0: impl std::convert::Into<String>, a1: impl std::convert::Into<String>) { let _: scenarios::tools::view::ConfigEntry = <scenarios::tools::view::ConfigEntry>::new(a0, a1); }
    fn _implemented_traits() where scenarios::tools::view::ConfigEntry: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_min_insync_replicas() { let _: &&str = &scenarios::tools::view::MIN_INSYNC_REPLICAS; } };
const _: () = {
    fn _fields_of_partitionview(v: &scenarios::tools::view::PartitionView) { let _: &scenarios::ids::PartitionIndex = &v.partition; let _: &Option<models::ids::BrokerId> = &v.leader; let _: &Vec<models::ids::BrokerId> = &v.replicas; let _: &Vec<models::ids::BrokerId> = &v.isr; let _: &Option<scenarios::tools::view::Reassignment> = &v.reassignment; let _: &Vec<models::ids::BrokerId> = &v.elr; let _: &Vec<models::ids::BrokerId> = &v.last_known_elr; }
    fn _replication_factor(a0: &scenarios::tools::view::PartitionView, a1: scenarios::tools::Dialect) { let _: usize = <scenarios::tools::view::PartitionView>::replication_factor(a0, a1); }
    fn _implemented_traits() where scenarios::tools::view::PartitionView: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_reassignment(v: &scenarios::tools::view::Reassignment) { let _: &Vec<models::ids::BrokerId> = &v.replicas; let _: &Vec<models::ids::BrokerId> = &v.adding; let _: &Vec<models::ids::BrokerId> = &v.removing; }
    fn _implemented_traits() where scenarios::tools::view::Reassignment: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_topicview(v: &scenarios::tools::view::TopicView) { let _: &String = &v.name; let _: &Option<scenarios::ids::TopicId> = &v.id; let _: &Vec<scenarios::tools::view::PartitionView> = &v.partitions; let _: &Vec<scenarios::tools::view::ConfigEntry> = &v.configs; }
    fn _min_insync_replicas(a0: &scenarios::tools::view::TopicView) { let _: usize = <scenarios::tools::view::TopicView>::min_insync_replicas(a0); }
    fn _in_table_order(a0: scenarios::tools::view::TopicView) { let _: scenarios::tools::view::TopicView = <scenarios::tools::view::TopicView>::in_table_order(a0); }
    fn _implemented_traits() where scenarios::tools::view::TopicView: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_build() { let _: &&str = &scenarios::trace::BUILD; } };
const _: () = {
    fn _fields_of_notpossible(v: &scenarios::trace::Difference) { if let Some(scenarios::trace::Difference::NotPossible { instead: f0, .. }) = Some(v) { let _: &Vec<String> = f0; } }
    fn _fields_of_otherchoices(v: &scenarios::trace::Difference) { if let Some(scenarios::trace::Difference::OtherChoices { asked: f0, .. }) = Some(v) { let _: &Vec<(String, u32)> = f0; } }
    fn _fields_of_othereffects(v: &scenarios::trace::Difference) { if let Some(scenarios::trace::Difference::OtherEffects { digest: f0, effects: f1, .. }) = Some(v) { let _: &sim_core::Digest = f0; let _: &Vec<String> = f1; } }
    fn _fields_of_othermessage(v: &scenarios::trace::Difference) { if let Some(scenarios::trace::Difference::OtherMessage { what: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _implemented_traits() where scenarios::trace::Difference: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<sim_core::trace::Misfit> + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_divergence(v: &scenarios::trace::Divergence) { let _: &usize = &v.step; let _: &String = &v.recorded; let _: &Option<sim_core::Digest> = &v.digest; let _: &scenarios::trace::Difference = &v.now; let _: &_ = &v.by; }
    fn _diagnostic(a0: &scenarios::trace::Divergence) { let _: scenarios::input::diagnostic::Diagnostic = <scenarios::trace::Divergence>::diagnostic(a0); }
    fn _implemented_traits() where scenarios::trace::Divergence: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_format_version() { let _: &u32 = &scenarios::trace::FORMAT_VERSION; } };
const _: () = {
    fn _fields_of_header(v: &scenarios::trace::Header) { let _: &u32 = &v.format; let _: &String = &v.build; let _: &u32 = &v.rules_revision; let _: &String = &v.preset; let _: &u64 = &v.seed; let _: &scenarios::scenario::schema::Clock = &v.clock; let _: &Option<String> = &v.parent; let _: &Option<String> = &v.why; let _: &Option<scenarios::trace::Violated> = &v.violated; let _: &std::collections::BTreeMap<String, usize> = &v.labels; let _: &_ = &v.unknown; }
    fn _implemented_traits() where scenarios::trace::Header: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_step(v: &scenarios::trace::Parting) { if let Some(scenarios::trace::Parting::Step { 0: f0, .. }) = Some(v) { let _: &Box<scenarios::trace::Divergence> = f0; } }
    fn _fields_of_verdict(v: &scenarios::trace::Parting) { if let Some(scenarios::trace::Parting::Verdict { recorded: f0, now: f1, .. }) = Some(v) { let _: &scenarios::trace::Violated = f0; let _: &Option<(usize, String)> = f1; } }
    fn _difference(a0: &scenarios::trace::Parting) { let _: (usize, String, String) = <scenarios::trace::Parting>::difference(a0); }
    fn _diagnostic(a0: &scenarios::trace::Parting) { let _: scenarios::input::diagnostic::Diagnostic = <scenarios::trace::Parting>::diagnostic(a0); }
    fn _implemented_traits() where scenarios::trace::Parting: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_rules_revision() { let _: &u32 = &scenarios::trace::RULES_REVISION; } };
const _: () = {
    fn _fields_of_reach(v: &scenarios::trace::Reach) { let _: &usize = &v.steps; let _: &Option<scenarios::trace::Parting> = &v.parting; }
    fn _implemented_traits() where scenarios::trace::Reach: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new<'t>(a0: &'t scenarios::trace::TraceFile, a1: &'t scenarios::build::Built) { let _: scenarios::trace::Replay<'t> = <scenarios::trace::Replay<'t>>::new(a0, a1); }
    fn _world<'t>(a0: &scenarios::trace::Replay<'t>) { let _: &models::World<'t> = <scenarios::trace::Replay<'t>>::world(a0); }
    fn _scratch<'t>(a0: &scenarios::trace::Replay<'t>) { let _: &sim_core::Scratch<models::Kafka> = <scenarios::trace::Replay<'t>>::scratch(a0); }
    fn _done<'t>(a0: &scenarios::trace::Replay<'t>) { let _: usize = <scenarios::trace::Replay<'t>>::done(a0); }
    fn _step<'t>(a0: &mut scenarios::trace::Replay<'t>) { let _: Result<Option<scenarios::trace::Stepped<'t>>, Box<scenarios::trace::Divergence>> = <scenarios::trace::Replay<'t>>::step(a0); }
    fn _finish<'t>(a0: scenarios::trace::Replay<'t>) { let _: Result<scenarios::trace::Replayed, Box<scenarios::trace::Divergence>> = <scenarios::trace::Replay<'t>>::finish(a0); }
};
const _: () = {
    fn _fields_of_replayed(v: &scenarios::trace::Replayed) { let _: &Vec<models::slots::Value> = &v.values; let _: &Option<(usize, checker::watch::Violation)> = &v.violation; }
    fn _confirms(a0: &scenarios::trace::Replayed, a1: &scenarios::trace::Violated) { let _: bool = <scenarios::trace::Replayed>::confirms(a0, a1); }
    fn _implemented_traits() where scenarios::trace::Replayed: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_run<'r>(v: &scenarios::trace::Run<'r>) { let _: &&'r scenarios::scenario::schema::Scenario = &v.scenario; let _: &models::config::Pace = &v.pace; let _: &u64 = &v.seed; let _: &&'r [sim_core::trace::Decision<models::Kafka>] = &v.decisions; let _: &Option<&'r checker::watch::Violation> = &v.violation; } };
const _: () = { fn _fields_of_stepped<'t>(v: &scenarios::trace::Stepped<'t>) { let _: &usize = &v.number; let _: &&'t scenarios::trace::TraceStep = &v.recorded; let _: &String = &v.what; let _: &Option<checker::watch::Violation> = &v.violation; } };
const _: () = {
    fn _fields_of_tracefile(v: &scenarios::trace::TraceFile) { let _: &scenarios::trace::Header = &v.header; let _: &scenarios::scenario::schema::Scenario = &v.scenario; let _: &Vec<scenarios::trace::TraceStep> = &v.steps; }
    fn _reach(a0: &scenarios::trace::TraceFile, a1: &scenarios::build::Built) { let _: scenarios::trace::Reach = <scenarios::trace::TraceFile>::reach(a0, a1); }
    fn _parse(a0: &str, a1: &str) { let _: Result<scenarios::trace::TraceFile, Box<scenarios::input::diagnostic::Diagnostic>> = <scenarios::trace::TraceFile>::parse(a0, a1); }
    fn _names_only_what_exists(a0: &scenarios::trace::TraceFile, a1: &scenarios::build::Built) { let _: bool = <scenarios::trace::TraceFile>::names_only_what_exists(a0, a1); }
    fn _replay(a0: &scenarios::trace::TraceFile) { let _: Result<scenarios::trace::Replayed, Box<scenarios::trace::Divergence>> = <scenarios::trace::TraceFile>::replay(a0); }
    fn _to_text(a0: &scenarios::trace::TraceFile) { let _: String = <scenarios::trace::TraceFile>::to_text(a0); }
    fn _save(a0: &scenarios::trace::TraceFile, a1: &std::path::Path) { let _: Result<(), Box<scenarios::input::diagnostic::Diagnostic>> = <scenarios::trace::TraceFile>::save(a0, a1); }
    fn _record(a0: &scenarios::trace::Run<'_>) { let _: Result<scenarios::trace::TraceFile, scenarios::build::Refusal> = <scenarios::trace::TraceFile>::record(a0); }
    fn _record_from(a0: &scenarios::trace::Run<'_>, a1: Option<&[models::slots::Value]>) { let _: Result<scenarios::trace::TraceFile, scenarios::build::Refusal> = <scenarios::trace::TraceFile>::record_from(a0, a1); }
    fn _built(a0: &scenarios::trace::TraceFile) { let _: Result<scenarios::build::Built, scenarios::build::Refusal> = <scenarios::trace::TraceFile>::built(a0); }
    fn _pace(a0: &scenarios::trace::TraceFile) { let _: models::config::Pace = <scenarios::trace::TraceFile>::pace(a0); }
    fn _decisions(a0: &scenarios::trace::TraceFile) { let _: Vec<sim_core::trace::Decision<models::Kafka>> = <scenarios::trace::TraceFile>::decisions(a0); }
    fn _implemented_traits() where scenarios::trace::TraceFile: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_tracestep(v: &scenarios::trace::TraceStep) { let _: &sim_core::trace::Decision<models::Kafka> = &v.decision; let _: &Option<sim_core::Digest> = &v.digest; let _: &String = &v.what; }
    fn _implemented_traits() where scenarios::trace::TraceStep: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_violated(v: &scenarios::trace::Violated) { let _: &String = &v.property; let _: &String = &v.about; let _: &usize = &v.step; let _: &String = &v.reason; }
    fn _in_the_end(a0: &scenarios::trace::Violated, a1: &scenarios::build::Built, a2: &models::World<'_>) { let _: Option<checker::watch::Violation> = <scenarios::trace::Violated>::in_the_end(a0, a1, a2); }
    fn _implemented_traits() where scenarios::trace::Violated: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _what(a0: &models::World<'_>, a1: &sim_core::Action<models::Kafka>) { let _: String = scenarios::trace::what(a0, a1); } };
const _: () = { fn _what_is_spent(a0: &scenarios::trace::TraceFile) { let _: Result<Vec<(models::faults::Fault, u8)>, scenarios::build::Refusal> = scenarios::trace::what_is_spent(a0); } };
const _: () = { fn _write_whole(a0: &std::path::Path, a1: &str) { let _: Result<(), Box<scenarios::input::diagnostic::Diagnostic>> = scenarios::trace::write_whole(a0, a1); } };
const _: () = {
    fn _fields_of_bybroker(v: &scenarios::view::Seen) { if let Some(scenarios::view::Seen::ByBroker { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _implemented_traits() where scenarios::view::Seen: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new<'v, 'm>(a0: &'v scenarios::build::Built, a1: &'v models::World<'m>, a2: scenarios::view::Seen, _: &scenarios::view::View<'v, 'm>) { let _: scenarios::view::View<'v, 'm> = <scenarios::view::View<'v, 'm>>::new(a0, a1, a2); }
    fn _with<'v, 'm>(a0: scenarios::view::View<'v, 'm>, a1: Option<&'v scenarios::tools::configs::Given>) { let _: scenarios::view::View<'v, 'm> = <scenarios::view::View<'v, 'm>>::with(a0, a1); }
    fn _cluster<'v, 'm>(a0: &scenarios::view::View<'v, 'm>) { let _: &'v models::cluster::Cluster = <scenarios::view::View<'v, 'm>>::cluster(a0); }
    fn _live_brokers<'v, 'm>(a0: &scenarios::view::View<'v, 'm>) { let _: std::collections::BTreeSet<models::ids::BrokerId> = <scenarios::view::View<'v, 'm>>::live_brokers(a0); }
    fn _topics<'v, 'm>(a0: &scenarios::view::View<'v, 'm>, a1: scenarios::tools::Dialect) { let _: Vec<scenarios::tools::view::TopicView> = <scenarios::view::View<'v, 'm>>::topics(a0, a1); }
    fn _partitions<'v, 'm>(a0: &scenarios::view::View<'v, 'm>) { let _: _ = <scenarios::view::View<'v, 'm>>::partitions(a0); }
    fn _describe<'v, 'm>(a0: &scenarios::view::View<'v, 'm>, a1: scenarios::tools::describe::Filter, a2: scenarios::tools::Dialect) { let _: scenarios::tools::ToolOutput = <scenarios::view::View<'v, 'm>>::describe(a0, a1, a2); }
    fn _logs<'v, 'm>(a0: &scenarios::view::View<'v, 'm>) { let _: Vec<scenarios::tools::logs::PartitionLogs> = <scenarios::view::View<'v, 'm>>::logs(a0); }
};
const _: () = { fn _controlled<'w>(a0: &'w models::World<'_>) { let _: &'w models::cluster::Cluster = scenarios::view::controlled(a0); } };
const _: () = { fn _dialect(a0: &scenarios::build::Built) { let _: scenarios::tools::Dialect = scenarios::view::dialect(a0); } };
const _: () = { fn _edition(a0: &scenarios::build::Built) { let _: scenarios::tools::Edition = scenarios::view::edition(a0); } };
const _: () = { fn _log<'w>(a0: &'w models::World<'_>, a1: models::ids::BrokerId, a2: models::ids::Partition) { let _: &'w models::log::Log = scenarios::view::log(a0, a1, a2); } };
const _: () = { fn _name(a0: &scenarios::build::Built, a1: models::ids::Partition) { let _: scenarios::ids::TopicPartition = scenarios::view::name(a0, a1); } };
const _: () = { fn _fields_of_wish<'w>(v: &scenarios::view::proposal::Wish<'w>) { let _: &scenarios::tools::Edition = &v.edition; let _: &&'w [Vec<(models::ids::Partition, scenarios::ids::TopicPartition)>] = &v.topics; let _: &&'w [models::ids::BrokerId] = &v.among; } };
const _: () = { fn _answering(a0: &models::cluster::Cluster, a1: fn(models::ids::BrokerId) -> String) { let _: _ = scenarios::view::proposal::answering(a0, a1); } };
const _: () = { fn _proposal(a0: &models::cluster::Cluster, a1: &scenarios::view::proposal::Wish<'_>, a2: models::controller::placement::Choose<'_>, a3: fn(models::ids::BrokerId) -> String) { let _: scenarios::tools::ToolOutput = scenarios::view::proposal::proposal(a0, a1, a2, a3); } };
const _: () = { fn _usable(a0: &models::cluster::Cluster, a1: &[models::ids::BrokerId]) { let _: Vec<models::ids::BrokerId> = scenarios::view::proposal::usable(a0, a1); } };
const _: () = { fn _quorum(a0: &models::World<'_>, a1: &str, a2: impl std::ops::Fn(i32) -> String) { let _: Option<scenarios::tools::quorum::Quorum> = scenarios::view::quorum(a0, a1, a2); } };
const _: () = { fn _quorum_status(a0: &scenarios::build::Built, a1: &models::World<'_>) { let _: String = scenarios::view::quorum_status(a0, a1); } };
const _: () = { fn _quorum_text(a0: &scenarios::build::Built, a1: &models::World<'_>) { let _: String = scenarios::view::quorum_text(a0, a1); } };
const _: () = {
    fn _fields_of_stop(v: &scenarios::whence::Cause) { if let Some(scenarios::whence::Cause::Stop { 0: f0, 1: f1, .. }) = Some(v) { let _: &Vec<models::ids::BrokerId> = f0; let _: &scenarios::scenario::event::StopKind = f1; } }
    fn _fields_of_start(v: &scenarios::whence::Cause) { if let Some(scenarios::whence::Cause::Start { 0: f0, .. }) = Some(v) { let _: &Vec<models::ids::BrokerId> = f0; } }
    fn _fields_of_electpreferred(v: &scenarios::whence::Cause) { if let Some(scenarios::whence::Cause::ElectPreferred { 0: f0, .. }) = Some(v) { let _: &Vec<String> = f0; } }
    fn _fields_of_electunclean(v: &scenarios::whence::Cause) { if let Some(scenarios::whence::Cause::ElectUnclean { 0: f0, .. }) = Some(v) { let _: &Vec<String> = f0; } }
    fn _fields_of_reassign(v: &scenarios::whence::Cause) { if let Some(scenarios::whence::Cause::Reassign { 0: f0, .. }) = Some(v) { let _: &Vec<String> = f0; } }
    fn _words(a0: &scenarios::whence::Cause) { let _: String = <scenarios::whence::Cause>::words(a0); }
    fn _implemented_traits() where scenarios::whence::Cause: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_explained(v: &scenarios::whence::Explained) { let _: &Vec<Vec<scenarios::whence::Cause>> = &v.sequences; let _: &Vec<String> = &v.only_before; let _: &Vec<String> = &v.only_after; let _: &bool = &v.is_cut; }
    fn _implemented_traits() where scenarios::whence::Explained: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _explain(a0: &scenarios::scenario::schema::Scenario, a1: &[scenarios::tools::view::TopicView], a2: &[scenarios::tools::view::TopicView], a3: usize) { let _: Result<scenarios::whence::Explained, scenarios::build::Refusal> = scenarios::whence::explain(a0, a1, a2, a3); } };
const _: () = { fn _whence(a0: &scenarios::scenario::schema::Scenario, a1: &[scenarios::tools::view::TopicView], a2: &[scenarios::tools::view::TopicView], a3: usize) { let _: Result<Vec<Vec<scenarios::scenario::event::Event>>, scenarios::build::Refusal> = scenarios::whence::whence(a0, a1, a2, a3); } };
const _: () = { fn _words(a0: &scenarios::scenario::event::Event) { let _: String = scenarios::whence::words(a0); } };
const _: () = { fn _write(a0: &std::path::Path, a1: impl std::convert::AsRef<[u8]>) { let _: std::io::Result<()> = scenarios::whole_file::write(a0, a1); } };
