//! Uses each public member of `models` with its types. Generated.

const _: () = {
    fn _fields_of_partitionresult(v: &models::terms::PartitionResult) { let _: &models::ids::Partition = &v.partition; let _: &models::ids::RecordId = &v.first; let _: &Result<models::ids::Offset, models::message::Code> = &v.result; let _: &Option<(models::ids::BrokerId, models::ids::LeaderEpoch)> = &v.leader; }
    fn _implemented_traits() where models::terms::PartitionResult: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_stamp(v: &models::terms::Stamp) { let _: &models::coordinator::txn::Producer = &v.producer; let _: &i32 = &v.sequence; let _: &bool = &v.transactional; }
    fn _implemented_traits() where models::terms::Stamp: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _advance<'c>(a0: &mut sim_core::Timed<'c, models::Kafka>, a1: sim_core::Instant, a2: &mut dyn sim_core::Chooser, a3: &mut models::world::clock::Delay<'_, 'c>) { let _: Option<sim_core::Action<models::Kafka>> = models::world::clock::advance(a0, a1, a2, a3); } };
const _: () = { fn _perform(a0: &mut sim_core::Timed<'_, models::Kafka>, a1: &sim_core::Offer<models::Kafka>, a2: &mut dyn sim_core::Chooser) { let _: () = models::world::clock::perform(a0, a1, a2); } };
const _: () = {
    fn _world<This: models::world::start_state::Preparation>(a0: &This) { let _: &models::World<'_> = <This as models::world::start_state::Preparation>::world(a0); }
    fn _set_values<This: models::world::start_state::Preparation>(a0: &mut This, a1: Vec<models::slots::Value>) { let _: () = <This as models::world::start_state::Preparation>::set_values(a0, a1); }
    fn _perform<This: models::world::start_state::Preparation>(a0: &mut This, a1: &sim_core::Offer<models::Kafka>) { let _: () = <This as models::world::start_state::Preparation>::perform(a0, a1); }
    fn _settle<This: models::world::start_state::Preparation>(a0: &mut This) { let _: () = <This as models::world::start_state::Preparation>::settle(a0); }
};
const _: () = { fn _earlier_record(a0: models::ids::Partition) { let _: models::ids::RecordId = models::world::start_state::earlier_record(a0); } };
const _: () = { fn _prepare(a0: &mut impl models::world::start_state::Preparation) { let _: () = models::world::start_state::prepare(a0); } };
const _: () = {
    fn _fields_of_client(v: &models::zab::Client) { let _: &models::zab::client::Place = &v.place; let _: &models::message::zab::Zxid = &v.seen; }
    fn _implemented_traits() where models::zab::Client: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_clientside<'a>(v: &models::zab::ClientSide<'a>) { let _: &&'a mut models::zab::Client = &v.client; } };
const _: () = {
    fn _fields_of_write(v: &models::zab::Command) { if let Some(models::zab::Command::Write { 0: f0, .. }) = Some(v) { let _: &u8 = f0; } }
    fn _fields_of_go(v: &models::zab::Command) { if let Some(models::zab::Command::Go { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _implemented_traits() where models::zab::Command: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_config(v: &models::zab::Config) { let _: &u8 = &v.servers; let _: &models::zab::Rules = &v.rules; let _: &models::quorum::Faults = &v.faults; let _: &models::quorum::Layer = &v.client; }
    fn _nodes(a0: &models::zab::Config) { let _: models::quorum::NodeSet = <models::zab::Config>::nodes(a0); }
    fn _implemented_traits() where models::zab::Config: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_accepted(v: &models::zab::Fact) { if let Some(models::zab::Fact::Accepted { 0: f0, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; } }
    fn _fields_of_established(v: &models::zab::Fact) { if let Some(models::zab::Fact::Established { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; let _: &Vec<models::message::zab::Txn> = f1; } }
    fn _fields_of_committed(v: &models::zab::Fact) { if let Some(models::zab::Fact::Committed { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; let _: &u16 = f1; let _: &Vec<models::message::zab::Txn> = f2; } }
    fn _fields_of_truncated(v: &models::zab::Fact) { if let Some(models::zab::Fact::Truncated { 0: f0, 1: f1, .. }) = Some(v) { let _: &u16 = f0; let _: &u16 = f1; } }
    fn _fields_of_shown(v: &models::zab::Fact) { if let Some(models::zab::Fact::Shown { 0: f0, .. }) = Some(v) { let _: &Vec<models::message::zab::Txn> = f0; } }
    fn _fields_of_answered(v: &models::zab::Fact) { if let Some(models::zab::Fact::Answered { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::message::zab::Content = f0; let _: &Vec<models::message::zab::Txn> = f1; } }
    fn _implemented_traits() where models::zab::Fact: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_ledger(v: &models::zab::Ledger) { let _: &std::collections::BTreeMap<models::quorum::Epoch, models::quorum::NodeSet> = &v.accepted; let _: &Vec<models::zab::ledger::Committed> = &v.committed; let _: &u16 = &v.seen; }
    fn _record(a0: &mut models::zab::Ledger, a1: models::quorum::NodeId, a2: &models::zab::Fact) { let _: () = <models::zab::Ledger>::record(a0, a1, a2); }
    fn _implemented_traits() where models::zab::Ledger: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _txns(a0: &models::zab::Log) { let _: &[models::message::zab::Txn] = <models::zab::Log>::txns(a0); }
    fn _end(a0: &models::zab::Log) { let _: u16 = <models::zab::Log>::end(a0); }
    fn _flushed(a0: &models::zab::Log) { let _: u16 = <models::zab::Log>::flushed(a0); }
    fn _committed(a0: &models::zab::Log) { let _: u16 = <models::zab::Log>::committed(a0); }
    fn _tree(a0: &models::zab::Log) { let _: &[models::message::zab::Txn] = <models::zab::Log>::tree(a0); }
    fn _zxid(a0: &models::zab::Log) { let _: models::message::zab::Zxid = <models::zab::Log>::zxid(a0); }
    fn _commit(a0: &mut models::zab::Log, a1: u16) { let _: &[models::message::zab::Txn] = <models::zab::Log>::commit(a0, a1); }
    fn _append(a0: &mut models::zab::Log, a1: models::message::zab::Txn) { let _: () = <models::zab::Log>::append(a0, a1); }
    fn _parting(a0: &models::zab::Log, a1: &[models::message::zab::Txn]) { let _: u16 = <models::zab::Log>::parting(a0, a1); }
    fn _truncate(a0: &mut models::zab::Log, a1: u16) { let _: () = <models::zab::Log>::truncate(a0, a1); }
    fn _flush(a0: &mut models::zab::Log) { let _: () = <models::zab::Log>::flush(a0); }
    fn _at_risk(a0: &models::zab::Log) { let _: usize = <models::zab::Log>::at_risk(a0); }
    fn _lose(a0: &mut models::zab::Log, a1: usize) { let _: () = <models::zab::Log>::lose(a0, a1); }
    fn _close(a0: &mut models::zab::Log) { let _: () = <models::zab::Log>::close(a0); }
    fn _implemented_traits() where models::zab::Log: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_member(v: &models::zab::Member) { let _: &models::zab::member::Role = &v.role; let _: &models::zab::connections::Service = &v.service; }
    fn _accepted(a0: &models::zab::Member) { let _: models::quorum::Epoch = <models::zab::Member>::accepted(a0); }
    fn _current(a0: &models::zab::Member) { let _: models::quorum::Epoch = <models::zab::Member>::current(a0); }
    fn _is_up(a0: &models::zab::Member) { let _: bool = <models::zab::Member>::is_up(a0); }
    fn _turn(a0: &mut models::zab::Member, a1: models::zab::member::Role) { let _: models::zab::member::Role = <models::zab::Member>::turn(a0, a1); }
    fn _accept(a0: &mut models::zab::Member, a1: models::quorum::Epoch, a2: bool) { let _: () = <models::zab::Member>::accept(a0, a1, a2); }
    fn _enter(a0: &mut models::zab::Member, a1: models::quorum::Epoch) { let _: () = <models::zab::Member>::enter(a0, a1); }
    fn _is_at_risk(a0: &models::zab::Member) { let _: bool = <models::zab::Member>::is_at_risk(a0); }
    fn _lose_power(a0: &mut models::zab::Member, a1: sim_core::Fate) { let _: () = <models::zab::Member>::lose_power(a0, a1); }
    fn _wipe(a0: &mut models::zab::Member) { let _: () = <models::zab::Member>::wipe(a0); }
    fn _mark(a0: &mut models::zab::Member, a1: models::quorum::Mark) { let _: () = <models::zab::Member>::mark(a0, a1); }
    fn _implemented_traits() where models::zab::Member: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_rules(v: &models::zab::Rules) { let _: &models::features::Switch = &v.election_by_zxid; let _: &models::features::Switch = &v.history_checked; let _: &models::features::Switch = &v.accepted_epoch_durable; let _: &models::features::Switch = &v.sync_before_broadcast; let _: &models::features::Switch = &v.epoch_after_history; let _: &models::features::Switch = &v.log_before_ack; let _: &models::features::Switch = &v.quorum_of_acks; let _: &models::features::Switch = &v.seen_zxid_checked; let _: &models::features::Switch = &v.session_owner_checked; }
    fn _constant_table() { let _: &&'static [(&'static str, &'static str, &'static str)] = &<models::zab::Rules>::TABLE; }
    fn _values() { let _: Vec<(&'static str, Vec<&'static str>)> = <models::zab::Rules>::values(); }
    fn _meanings() { let _: Vec<(&'static str, Vec<(&'static str, &'static str)>)> = <models::zab::Rules>::meanings(); }
    fn _words(a0: &models::zab::Rules) { let _: Vec<(&'static str, &'static str)> = <models::zab::Rules>::words(a0); }
    fn _set(a0: &mut models::zab::Rules, a1: &str, a2: &str) { let _: Result<(), models::features::NotASwitch> = <models::zab::Rules>::set(a0, a1, a2); }
    fn _constant_all_on() { let _: &models::zab::Rules = &<models::zab::Rules>::ALL_ON; }
    fn _constant_shipped() { let _: &models::zab::Rules = &<models::zab::Rules>::SHIPPED; }
    fn _implemented_traits() where models::zab::Rules: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_side<'a>(v: &models::zab::Side<'a>) { let _: &models::quorum::NodeId = &v.me; let _: &&'a mut models::zab::Member = &v.member; let _: &&'a mut models::zab::Log = &v.log; } };
const _: () = { fn _implemented_traits() where models::zab::Timer: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_faults(v: &models::zab::Value) { if let Some(models::zab::Value::Faults { 0: f0, .. }) = Some(v) { let _: &models::quorum::Faults = f0; } }
    fn _fields_of_links(v: &models::zab::Value) { if let Some(models::zab::Value::Links { 0: f0, .. }) = Some(v) { let _: &models::quorum::Links = f0; } }
    fn _fields_of_member(v: &models::zab::Value) { if let Some(models::zab::Value::Member { 0: f0, .. }) = Some(v) { let _: &models::zab::Member = f0; } }
    fn _fields_of_log(v: &models::zab::Value) { if let Some(models::zab::Value::Log { 0: f0, .. }) = Some(v) { let _: &models::zab::Log = f0; } }
    fn _fields_of_client(v: &models::zab::Value) { if let Some(models::zab::Value::Client { 0: f0, .. }) = Some(v) { let _: &models::zab::Client = f0; } }
    fn _fields_of_queue(v: &models::zab::Value) { if let Some(models::zab::Value::Queue { 0: f0, .. }) = Some(v) { let _: &sim_core::Queue<models::message::zab::Msg> = f0; } }
    fn _fields_of_ledger(v: &models::zab::Value) { if let Some(models::zab::Value::Ledger { 0: f0, .. }) = Some(v) { let _: &models::zab::Ledger = f0; } }
    fn _implemented_traits() where models::zab::Value: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::zab::Zab: for<'de> serde::de::Deserialize<'de> + models::quorum::Quorum + serde::ser::Serialize + sim_core::Model + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _on_ack(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId, a3: models::quorum::Epoch, a4: u16) { let _: () = models::zab::broadcast::on_ack(a0, a1, a2, a3, a4); } };
const _: () = { fn _on_commit(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId, a3: models::quorum::Epoch, a4: u16) { let _: () = models::zab::broadcast::on_commit(a0, a1, a2, a3, a4); } };
const _: () = { fn _on_flush(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>) { let _: () = models::zab::broadcast::on_flush(a0, a1); } };
const _: () = { fn _on_proposal(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId, a3: u16, a4: &models::message::zab::Txn) { let _: () = models::zab::broadcast::on_proposal(a0, a1, a2, a3, a4); } };
const _: () = { fn _on_synced(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId, a3: models::quorum::Epoch, a4: u16) { let _: () = models::zab::broadcast::on_synced(a0, a1, a2, a3, a4); } };
const _: () = { fn _on_write(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::message::zab::Content) { let _: () = models::zab::broadcast::on_write(a0, a1, a2); } };
const _: () = {
    fn _fields_of_asking(v: &models::zab::client::Place) { if let Some(models::zab::client::Place::Asking { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_served(v: &models::zab::client::Place) { if let Some(models::zab::client::Place::Served { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_reading(v: &models::zab::client::Place) { if let Some(models::zab::client::Place::Reading { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _server(a0: models::zab::client::Place) { let _: Option<models::quorum::NodeId> = <models::zab::client::Place>::server(a0); }
    fn _implemented_traits() where models::zab::client::Place: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _on_closed(a0: models::zab::ClientSide<'_>, a1: models::quorum::NodeId) { let _: () = models::zab::client::on_closed(a0, a1); } };
const _: () = { fn _on_go(a0: models::zab::ClientSide<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId) { let _: () = models::zab::client::on_go(a0, a1, a2); } };
const _: () = { fn _on_read(a0: models::zab::ClientSide<'_>, a1: &mut models::zab::Context<'_>) { let _: () = models::zab::client::on_read(a0, a1); } };
const _: () = { fn _on_shown(a0: models::zab::ClientSide<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId, a3: &[models::message::zab::Txn]) { let _: () = models::zab::client::on_shown(a0, a1, a2, a3); } };
const _: () = { fn _on_write(a0: models::zab::ClientSide<'_>, a1: &mut models::zab::Context<'_>, a2: models::message::zab::Content) { let _: () = models::zab::client::on_write(a0, a1, a2); } };
const _: () = { fn _on_written(a0: models::zab::ClientSide<'_>, a1: &mut models::zab::Context<'_>, a2: &models::message::zab::Content, a3: &[models::message::zab::Txn]) { let _: () = models::zab::client::on_written(a0, a1, a2, a3); } };
const _: () = { fn _implemented_traits() where models::zab::connections::Connection: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _connection(a0: &models::zab::connections::Service, a1: models::quorum::NodeId) { let _: Option<models::zab::connections::Connection> = <models::zab::connections::Service>::connection(a0, a1); }
    fn _clients(a0: &models::zab::connections::Service) { let _: _ = <models::zab::connections::Service>::clients(a0); }
    fn _leaves(a0: &mut models::zab::connections::Service, a1: models::quorum::NodeId) { let _: () = <models::zab::connections::Service>::leaves(a0, a1); }
    fn _is_owned(a0: &models::zab::connections::Service, a1: models::quorum::NodeId, a2: models::quorum::NodeId) { let _: bool = <models::zab::connections::Service>::is_owned(a0, a1, a2); }
    fn _implemented_traits() where models::zab::connections::Service: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _on_ack_epoch(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId, a3: models::quorum::Epoch, a4: Option<models::message::zab::Tip>) { let _: () = models::zab::election::on_ack_epoch(a0, a1, a2, a3, a4); } };
const _: () = { fn _on_bye(a0: models::zab::Side<'_>, a1: models::quorum::NodeId) { let _: () = models::zab::election::on_bye(a0, a1); } };
const _: () = { fn _on_election(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>) { let _: () = models::zab::election::on_election(a0, a1); } };
const _: () = { fn _on_info(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId, a3: models::quorum::Epoch) { let _: () = models::zab::election::on_info(a0, a1, a2, a3); } };
const _: () = { fn _on_lead(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId) { let _: () = models::zab::election::on_lead(a0, a1, a2); } };
const _: () = { fn _on_new_epoch(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId, a3: models::quorum::Epoch) { let _: () = models::zab::election::on_new_epoch(a0, a1, a2, a3); } };
const _: () = { fn _on_sync(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId, a3: models::quorum::Epoch, a4: &[models::message::zab::Txn]) { let _: () = models::zab::election::on_sync(a0, a1, a2, a3, a4); } };
const _: () = { fn _on_vote(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId, a3: models::message::zab::Tip) { let _: () = models::zab::election::on_vote(a0, a1, a2, a3); } };
const _: () = {
    fn _fields_of_committed(v: &models::zab::ledger::Committed) { let _: &models::message::zab::Txn = &v.txn; let _: &models::quorum::Epoch = &v.epoch; }
    fn _implemented_traits() where models::zab::ledger::Committed: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_leading(v: &models::zab::member::Leading) { let _: &Option<models::quorum::Epoch> = &v.epoch; let _: &std::collections::BTreeMap<models::quorum::NodeId, models::quorum::Epoch> = &v.infos; let _: &models::quorum::NodeSet = &v.accepted; let _: &models::quorum::NodeSet = &v.synced; let _: &std::collections::BTreeMap<models::quorum::NodeId, u16> = &v.acks; let _: &models::zab::member::Stage = &v.stage; }
    fn _forget(a0: &mut models::zab::member::Leading, a1: models::quorum::NodeId) { let _: () = <models::zab::member::Leading>::forget(a0, a1); }
    fn _implemented_traits() where models::zab::member::Leading: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::zab::member::Phase: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_looking(v: &models::zab::member::Role) { if let Some(models::zab::member::Role::Looking { infos: f0, .. }) = Some(v) { let _: &std::collections::BTreeMap<models::quorum::NodeId, models::quorum::Epoch> = f0; } }
    fn _fields_of_following(v: &models::zab::member::Role) { if let Some(models::zab::member::Role::Following { leader: f0, phase: f1, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; let _: &models::zab::member::Phase = f1; } }
    fn _fields_of_leading(v: &models::zab::member::Role) { if let Some(models::zab::member::Role::Leading { 0: f0, .. }) = Some(v) { let _: &models::zab::member::Leading = f0; } }
    fn _looking() { let _: models::zab::member::Role = <models::zab::member::Role>::looking(); }
    fn _implemented_traits() where models::zab::member::Role: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::zab::member::Stage: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _on_end(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::End) { let _: () = models::zab::process::on_end(a0, a1, a2); } };
const _: () = { fn _on_start(a0: models::zab::Side<'_>) { let _: () = models::zab::process::on_start(a0); } };
const _: () = { fn _on_wipe(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>) { let _: () = models::zab::process::on_wipe(a0, a1); } };
const _: () = { fn _on_connect(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId, a3: models::message::zab::Zxid) { let _: () = models::zab::service::on_connect(a0, a1, a2, a3); } };
const _: () = { fn _on_forwarded(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId, a3: models::quorum::NodeId, a4: &models::message::zab::Content) { let _: () = models::zab::service::on_forwarded(a0, a1, a2, a3, a4); } };
const _: () = { fn _on_read(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId) { let _: () = models::zab::service::on_read(a0, a1, a2); } };
const _: () = { fn _on_request(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId, a3: &models::message::zab::Content) { let _: () = models::zab::service::on_request(a0, a1, a2, a3); } };
const _: () = { fn _on_revalidate(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId, a3: models::quorum::NodeId) { let _: () = models::zab::service::on_revalidate(a0, a1, a2, a3); } };
const _: () = { fn _on_validated(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId, a3: models::quorum::NodeId) { let _: () = models::zab::service::on_validated(a0, a1, a2, a3); } };
const _: () = { fn _goes_on(a0: &sim_core::Offer<models::zab::Zab>) { let _: bool = models::zab::settle::goes_on(a0); } };
const _: () = { fn _settled(a0: &models::zab::Config) { let _: models::zab::World<'_> = models::zab::settle::settled(a0); } };
const _: () = { fn _at_server(a0: models::zab::Side<'_>, a1: &mut models::zab::Context<'_>, a2: models::quorum::NodeId, a3: &models::message::zab::Msg) { let _: () = models::zab::step::at_server(a0, a1, a2, a3); } };
const _: () = { fn _step(a0: models::quorum::NodeId, a1: &sim_core::Input<models::zab::Zab>, a2: &mut models::zab::Stages<'_>) { let _: () = models::zab::step::step(a0, a1, a2); } };
const _: () = {
    fn _fields_of_request(v: &models::zookeeper::Order) { if let Some(models::zookeeper::Order::Request { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::BrokerEpoch = f1; let _: &models::zookeeper::Request = f2; } }
    fn _fields_of_isr(v: &models::zookeeper::Order) { if let Some(models::zookeeper::Order::Isr { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::message::AlterPartition = f1; } }
    fn _fields_of_end(v: &models::zookeeper::Order) { if let Some(models::zookeeper::Order::End { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::BrokerEpoch = f1; } }
    fn _run(a0: &models::zookeeper::Order, a1: &mut models::zookeeper::ZooKeeper, a2: &mut models::Context<'_>) { let _: () = <models::zookeeper::Order>::run(a0, a1, a2); }
    fn _is_local(a0: &models::zookeeper::Order) { let _: bool = <models::zookeeper::Order>::is_local(a0); }
    fn _implemented_traits() where models::zookeeper::Order: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_broker(v: &models::zookeeper::Path) { if let Some(models::zookeeper::Path::Broker { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_topic(v: &models::zookeeper::Path) { if let Some(models::zookeeper::Path::Topic { 0: f0, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; } }
    fn _fields_of_config(v: &models::zookeeper::Path) { if let Some(models::zookeeper::Path::Config { 0: f0, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; } }
    fn _fields_of_state(v: &models::zookeeper::Path) { if let Some(models::zookeeper::Path::State { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _implemented_traits() where models::zookeeper::Path: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_readstate(v: &models::zookeeper::Request) { if let Some(models::zookeeper::Request::ReadState { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_multi(v: &models::zookeeper::Request) { if let Some(models::zookeeper::Request::Multi { author: f0, check: f1, writes: f2, .. }) = Some(v) { let _: &models::ids::ControllerEpoch = f0; let _: &Option<models::ids::ControllerEpoch> = f1; let _: &Vec<models::zookeeper::Write> = f2; } }
    fn _implemented_traits() where models::zookeeper::Request: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_stored(v: &models::zookeeper::Stored) { let _: &models::ids::Partition = &v.partition; let _: &models::cluster::PartitionState = &v.state; let _: &models::terms::Choice = &v.choice; }
    fn _implemented_traits() where models::zookeeper::Stored: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::zookeeper::Watch: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_topic(v: &models::zookeeper::Write) { if let Some(models::zookeeper::Write::Topic { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; let _: &models::config::TopicSettings = f1; } }
    fn _fields_of_assignment(v: &models::zookeeper::Write) { if let Some(models::zookeeper::Write::Assignment { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::cluster::Assignment = f1; } }
    fn _fields_of_delete(v: &models::zookeeper::Write) { if let Some(models::zookeeper::Write::Delete { 0: f0, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; } }
    fn _fields_of_notopic(v: &models::zookeeper::Write) { if let Some(models::zookeeper::Write::NoTopic { 0: f0, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; } }
    fn _fields_of_config(v: &models::zookeeper::Write) { if let Some(models::zookeeper::Write::Config { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; let _: &models::config::TopicSettings = f1; } }
    fn _fields_of_state(v: &models::zookeeper::Write) { if let Some(models::zookeeper::Write::State { 0: f0, .. }) = Some(v) { let _: &models::zookeeper::Stored = f0; } }
    fn _implemented_traits() where models::zookeeper::Write: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_connected(v: &models::zookeeper::ZkResponse) { if let Some(models::zookeeper::ZkResponse::Connected { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerEpoch = f0; } }
    fn _fields_of_expired(v: &models::zookeeper::ZkResponse) { if let Some(models::zookeeper::ZkResponse::Expired { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerEpoch = f0; } }
    fn _fields_of_elected(v: &models::zookeeper::ZkResponse) { if let Some(models::zookeeper::ZkResponse::Elected { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::ids::ControllerEpoch = f0; let _: &Box<models::cluster::Cluster> = f1; let _: &Vec<models::ids::TopicIndex> = f2; } }
    fn _fields_of_fired(v: &models::zookeeper::ZkResponse) { if let Some(models::zookeeper::ZkResponse::Fired { 0: f0, .. }) = Some(v) { let _: &models::zookeeper::Watch = f0; } }
    fn _fields_of_brokers(v: &models::zookeeper::ZkResponse) { if let Some(models::zookeeper::ZkResponse::Brokers { 0: f0, .. }) = Some(v) { let _: &Vec<(models::ids::BrokerId, models::ids::BrokerEpoch)> = f0; } }
    fn _fields_of_isrchanges(v: &models::zookeeper::ZkResponse) { if let Some(models::zookeeper::ZkResponse::IsrChanges { 0: f0, .. }) = Some(v) { let _: &Vec<(models::ids::Partition, models::cluster::PartitionState)> = f0; } }
    fn _fields_of_state(v: &models::zookeeper::ZkResponse) { if let Some(models::zookeeper::ZkResponse::State { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &Option<Box<models::cluster::PartitionState>> = f1; } }
    fn _fields_of_done(v: &models::zookeeper::ZkResponse) { if let Some(models::zookeeper::ZkResponse::Done { 0: f0, .. }) = Some(v) { let _: &Vec<models::zookeeper::Changed> = f0; } }
    fn _fields_of_config(v: &models::zookeeper::ZkResponse) { if let Some(models::zookeeper::ZkResponse::Config { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; let _: &models::config::TopicSettings = f1; } }
    fn _implemented_traits() where models::zookeeper::ZkResponse: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_controller(v: &models::zookeeper::Znode) { if let Some(models::zookeeper::Znode::Controller { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_controllerepoch(v: &models::zookeeper::Znode) { if let Some(models::zookeeper::Znode::ControllerEpoch { 0: f0, .. }) = Some(v) { let _: &models::ids::ControllerEpoch = f0; } }
    fn _fields_of_broker(v: &models::zookeeper::Znode) { if let Some(models::zookeeper::Znode::Broker { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerEpoch = f0; } }
    fn _fields_of_config(v: &models::zookeeper::Znode) { if let Some(models::zookeeper::Znode::Config { 0: f0, .. }) = Some(v) { let _: &models::config::TopicSettings = f0; } }
    fn _fields_of_state(v: &models::zookeeper::Znode) { if let Some(models::zookeeper::Znode::State { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::cluster::PartitionState = f0; let _: &models::ids::ControllerEpoch = f1; } }
    fn _implemented_traits() where models::zookeeper::Znode: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_zookeeper(v: &models::zookeeper::ZooKeeper) { let _: &models::cluster::Cluster = &v.cluster; let _: &Option<models::ids::BrokerId> = &v.controller; let _: &models::ids::ControllerEpoch = &v.controller_epoch; let _: &_ = &v.written_by; let _: &_ = &v.isr_changes; let _: &_ = &v.doomed; let _: &u8 = &v.servers_down; let _: &models::kraft::Silences = &v.silent; let _: &sim_core::Timers<models::actions::Timer> = &v.timers; }
    fn _new(a0: &models::config::Config) { let _: models::zookeeper::ZooKeeper = <models::zookeeper::ZooKeeper>::new(a0); }
    fn _get(a0: &models::zookeeper::ZooKeeper, a1: models::zookeeper::Path) { let _: Option<models::zookeeper::Znode> = <models::zookeeper::ZooKeeper>::get(a0, a1); }
    fn _is_session(a0: &models::zookeeper::ZooKeeper, a1: models::ids::BrokerId, a2: models::ids::BrokerEpoch) { let _: bool = <models::zookeeper::ZooKeeper>::is_session(a0, a1, a2); }
    fn _session_epoch(a0: &models::zookeeper::ZooKeeper, a1: models::ids::BrokerId) { let _: Option<models::ids::BrokerEpoch> = <models::zookeeper::ZooKeeper>::session_epoch(a0, a1); }
    fn _hears_no_more(a0: &mut models::zookeeper::ZooKeeper, a1: models::ids::BrokerId, a2: models::actions::Silence) { let _: () = <models::zookeeper::ZooKeeper>::hears_no_more(a0, a1, a2); }
    fn _implemented_traits() where models::zookeeper::ZooKeeper: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_zookeeperside<'a>(v: &models::zookeeper::ZooKeeperSide<'a>) { let _: &&'a mut models::zookeeper::ZooKeeper = &v.tree; } };
const _: () = { fn _fields_of_serverside<'a>(v: &models::zookeeper::ensemble::ServerSide<'a>) { let _: &models::ids::ServerId = &v.me; let _: &&'a mut models::state::ensemble::ZkServer = &v.server; let _: &&'a mut models::zookeeper::ZooKeeper = &v.tree; let _: &&'a mut models::state::ensemble::Agreed = &v.agreed; } };
const _: () = { fn _fields_of_sessionside<'a>(v: &models::zookeeper::ensemble::SessionSide<'a>) { let _: &models::ids::BrokerId = &v.me; let _: &&'a mut models::state::ensemble::ZkSession = &v.session; } };
const _: () = { fn _on_end(a0: models::zookeeper::ensemble::ServerSide<'_>, a1: &mut models::Context<'_>, a2: models::actions::End) { let _: () = models::zookeeper::ensemble::server::on_end(a0, a1, a2); } };
const _: () = { fn _on_lost(a0: models::zookeeper::ensemble::ServerSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::ServerId) { let _: () = models::zookeeper::ensemble::server::on_lost(a0, a1, a2); } };
const _: () = { fn _on_message(a0: models::zookeeper::ensemble::ServerSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::Node, a3: &models::message::zab::Msg) { let _: () = models::zookeeper::ensemble::server::on_message(a0, a1, a2, a3); } };
const _: () = { fn _on_start(a0: models::zookeeper::ensemble::ServerSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::zookeeper::ensemble::server::on_start(a0, a1); } };
const _: () = { fn _on_timer(a0: models::zookeeper::ensemble::ServerSide<'_>, a1: &mut models::Context<'_>, a2: models::actions::Timer) { let _: () = models::zookeeper::ensemble::server::on_timer(a0, a1, a2); } };
const _: () = { fn _on_touch(a0: models::zookeeper::ensemble::ServerSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: models::ids::BrokerEpoch) { let _: () = models::zookeeper::ensemble::server::on_touch(a0, a1, a2, a3); } };
const _: () = { fn _on_closed(a0: models::zookeeper::ensemble::SessionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::ServerId) { let _: () = models::zookeeper::ensemble::session::on_closed(a0, a1, a2); } };
const _: () = { fn _on_loss_noticed(a0: models::zookeeper::ensemble::SessionSide<'_>, a1: &mut models::Context<'_>, a2: models::message::Lane) { let _: () = models::zookeeper::ensemble::session::on_loss_noticed(a0, a1, a2); } };
const _: () = { fn _on_message(a0: models::zookeeper::ensemble::SessionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::ServerId, a3: &models::message::zab::Msg) { let _: () = models::zookeeper::ensemble::session::on_message(a0, a1, a2, a3); } };
const _: () = { fn _on_reply(a0: models::zookeeper::ensemble::SessionSide<'_>, a1: &mut models::Context<'_>, a2: models::message::zab::Zxid, a3: &models::message::Msg) { let _: () = models::zookeeper::ensemble::session::on_reply(a0, a1, a2, a3); } };
const _: () = { fn _on_request(a0: models::zookeeper::ensemble::SessionSide<'_>, a1: &mut models::Context<'_>, a2: &models::message::Msg) { let _: () = models::zookeeper::ensemble::session::on_request(a0, a1, a2); } };
const _: () = { fn _on_retry(a0: models::zookeeper::ensemble::SessionSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::zookeeper::ensemble::session::on_retry(a0, a1); } };
const _: () = { fn _on_isr_notice(a0: models::zookeeper::ZooKeeperSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::zookeeper::on_isr_notice(a0, a1); } };
const _: () = { fn _on_isr_write(a0: models::zookeeper::ZooKeeperSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: &models::message::AlterPartition) { let _: () = models::zookeeper::on_isr_write(a0, a1, a2, a3); } };
const _: () = { fn _on_majority_back(a0: models::zookeeper::ZooKeeperSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::zookeeper::on_majority_back(a0, a1); } };
const _: () = { fn _on_request(a0: models::zookeeper::ZooKeeperSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: models::ids::BrokerEpoch, a4: &models::zookeeper::Request) { let _: () = models::zookeeper::on_request(a0, a1, a2, a3, a4); } };
const _: () = { fn _on_server(a0: models::zookeeper::ZooKeeperSide<'_>, a1: &mut models::Context<'_>, a2: u8) { let _: () = models::zookeeper::on_server(a0, a1, a2); } };
const _: () = { fn _on_session_end(a0: models::zookeeper::ZooKeeperSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId) { let _: () = models::zookeeper::on_session_end(a0, a1, a2); } };
