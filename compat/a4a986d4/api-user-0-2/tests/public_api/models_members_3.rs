//! Uses each public member of `models` with its types. Generated.

const _: () = { fn _implemented_traits() where models::message::Standing: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_visible(v: &models::message::Visible) { let _: &_ = &v.records; let _: &Option<models::ids::LeaderEpoch> = &v.last_epoch; let _: &Option<models::ids::RecordId> = &v.before; let _: &models::ids::TopicId = &v.topic; let _: &models::ids::Offset = &v.start; let _: &models::ids::Offset = &v.end; let _: &Option<models::ids::BrokerId> = &v.preferred; }
    fn _implemented_traits() where models::message::Visible: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::message::Wish: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_group(v: &models::message::coordination::Call) { if let Some(models::message::coordination::Call::Group { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::ids::GroupIndex = f0; let _: &models::message::coordination::Turn = f1; let _: &models::coordinator::group::Request = f2; } }
    fn _fields_of_groupresponse(v: &models::message::coordination::Call) { if let Some(models::message::coordination::Call::GroupResponse { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::message::coordination::Turn = f0; let _: &models::coordinator::group::Response = f1; } }
    fn _fields_of_transaction(v: &models::message::coordination::Call) { if let Some(models::message::coordination::Call::Transaction { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::ids::TransactionIndex = f0; let _: &models::message::coordination::Turn = f1; let _: &models::coordinator::txn::Request = f2; } }
    fn _fields_of_transactionresponse(v: &models::message::coordination::Call) { if let Some(models::message::coordination::Call::TransactionResponse { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::message::coordination::Turn = f0; let _: &models::coordinator::txn::Response = f1; } }
    fn _fields_of_produce(v: &models::message::coordination::Call) { if let Some(models::message::coordination::Call::Produce { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::RecordId = f1; let _: &models::terms::Stamp = f2; } }
    fn _fields_of_verify(v: &models::message::coordination::Call) { if let Some(models::message::coordination::Call::Verify { 0: f0, .. }) = Some(v) { let _: &models::message::coordination::Verification = f0; } }
    fn _fields_of_verified(v: &models::message::coordination::Call) { if let Some(models::message::coordination::Call::Verified { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::message::coordination::Verification = f0; let _: &models::coordinator::txn::Response = f1; } }
    fn _fields_of_mark(v: &models::message::coordination::Call) { if let Some(models::message::coordination::Call::Mark { 0: f0, .. }) = Some(v) { let _: &models::message::coordination::Marking = f0; } }
    fn _fields_of_marked(v: &models::message::coordination::Call) { if let Some(models::message::coordination::Call::Marked { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::message::coordination::Marking = f0; let _: &Result<(), models::message::Code> = f1; } }
    fn _fields_of_commitintransaction(v: &models::message::coordination::Call) { if let Some(models::message::coordination::Call::CommitInTransaction { 0: f0, 1: f1, 2: f2, 3: f3, .. }) = Some(v) { let _: &models::ids::GroupIndex = f0; let _: &models::message::coordination::Turn = f1; let _: &models::coordinator::txn::Producer = f2; let _: &models::coordinator::group::Commit = f3; } }
    fn _lane(a0: &models::message::coordination::Call) { let _: models::message::Lane = <models::message::coordination::Call>::lane(a0); }
    fn _is_request(a0: &models::message::coordination::Call) { let _: bool = <models::message::coordination::Call>::is_request(a0); }
    fn _implemented_traits() where models::message::coordination::Call: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_marking(v: &models::message::coordination::Marking) { let _: &models::ids::TransactionIndex = &v.id; let _: &models::ids::Partition = &v.partition; let _: &models::coordinator::txn::Marker = &v.marker; let _: &models::ids::LeaderEpoch = &v.coordinator; }
    fn _implemented_traits() where models::message::coordination::Marking: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_turn(v: &models::message::coordination::Turn) { let _: &u8 = &v.0; }
    fn _implemented_traits() where models::message::coordination::Turn: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_verification(v: &models::message::coordination::Verification) { let _: &models::ids::TransactionIndex = &v.id; let _: &models::ids::ClientId = &v.client; let _: &models::ids::Partition = &v.partition; let _: &models::ids::RecordId = &v.record; let _: &models::terms::Stamp = &v.stamp; let _: &(models::ids::LeaderEpoch, models::ids::Offset) = &v.since; }
    fn _implemented_traits() where models::message::coordination::Verification: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_partitionbatch(v: &models::message::producing::PartitionBatch) { let _: &models::ids::Partition = &v.partition; let _: &models::message::Records = &v.records; let _: &Option<models::terms::Stamp> = &v.stamp; }
    fn _implemented_traits() where models::message::producing::PartitionBatch: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_record(v: &models::message::producing::Record) { let _: &models::ids::RecordId = &v.id; let _: &u32 = &v.bytes; let _: &models::message::producing::Target = &v.target; }
    fn _implemented_traits() where models::message::producing::Record: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_produce(v: &models::message::producing::Request) { if let Some(models::message::producing::Request::Produce { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::message::Acks = f0; let _: &Vec<models::message::producing::PartitionBatch> = f1; } }
    fn _fields_of_append(v: &models::message::producing::Request) { if let Some(models::message::producing::Request::Append { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::message::Acks = f0; let _: &models::message::producing::PartitionBatch = f1; } }
    fn _fields_of_metadata(v: &models::message::producing::Request) { if let Some(models::message::producing::Request::Metadata { 0: f0, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; } }
    fn _implemented_traits() where models::message::producing::Request: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_produced(v: &models::message::producing::Response) { if let Some(models::message::producing::Response::Produced { 0: f0, .. }) = Some(v) { let _: &Vec<models::terms::PartitionResult> = f0; } }
    fn _fields_of_metadata(v: &models::message::producing::Response) { if let Some(models::message::producing::Response::Metadata { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; let _: &models::ids::TopicId = f1; let _: &Vec<models::message::producing::Led> = f2; } }
    fn _implemented_traits() where models::message::producing::Response: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_partition(v: &models::message::producing::Target) { if let Some(models::message::producing::Target::Partition { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_hash(v: &models::message::producing::Target) { if let Some(models::message::producing::Target::Hash { 0: f0, .. }) = Some(v) { let _: &u32 = f0; } }
    fn _implemented_traits() where models::message::producing::Target: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::message::producing::Then: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_open(v: &models::message::producing::Write) { if let Some(models::message::producing::Write::Open { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; let _: &Option<i64> = f1; } }
    fn _fields_of_send(v: &models::message::producing::Write) { if let Some(models::message::producing::Write::Send { 0: f0, 1: f1, .. }) = Some(v) { let _: &Vec<models::message::producing::Record> = f0; let _: &models::message::producing::Then = f1; } }
    fn _implemented_traits() where models::message::producing::Write: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::message::raft::Ballot: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_leaderchange(v: &models::message::raft::Content) { if let Some(models::message::raft::Content::LeaderChange { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_metadata(v: &models::message::raft::Content) { if let Some(models::message::raft::Content::Metadata { 0: f0, .. }) = Some(v) { let _: &u8 = f0; } }
    fn _fields_of_voters(v: &models::message::raft::Content) { if let Some(models::message::raft::Content::Voters { 0: f0, .. }) = Some(v) { let _: &Vec<models::message::raft::VoterKey> = f0; } }
    fn _fields_of_decision(v: &models::message::raft::Content) { if let Some(models::message::raft::Content::Decision { 0: f0, .. }) = Some(v) { let _: &std::sync::Arc<models::message::raft::Decision> = f0; } }
    fn _implemented_traits() where models::message::raft::Content: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_decision(v: &models::message::raft::Decision) { let _: &Vec<models::cluster::Record> = &v.records; let _: &Vec<models::fact::Fact> = &v.facts; }
    fn _implemented_traits() where models::message::raft::Decision: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_entry(v: &models::message::raft::Entry) { let _: &models::quorum::Epoch = &v.epoch; let _: &models::message::raft::Content = &v.content; }
    fn _is_idle(a0: &models::message::raft::Entry) { let _: bool = <models::message::raft::Entry>::is_idle(a0); }
    fn _implemented_traits() where models::message::raft::Entry: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_fetch(v: &models::message::raft::Fetch) { let _: &models::quorum::Epoch = &v.epoch; let _: &models::message::raft::VoterKey = &v.replica; let _: &models::message::raft::Tip = &v.from; let _: &models::ids::Offset = &v.high_watermark; }
    fn _implemented_traits() where models::message::raft::Fetch: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_entries(v: &models::message::raft::Fetched) { if let Some(models::message::raft::Fetched::Entries { from: f0, entries: f1, high_watermark: f2, .. }) = Some(v) { let _: &models::ids::Offset = f0; let _: &Vec<models::message::raft::Entry> = f1; let _: &models::ids::Offset = f2; } }
    fn _fields_of_diverging(v: &models::message::raft::Fetched) { if let Some(models::message::raft::Fetched::Diverging { 0: f0, .. }) = Some(v) { let _: &models::message::raft::Tip = f0; } }
    fn _fields_of_snapshot(v: &models::message::raft::Fetched) { if let Some(models::message::raft::Fetched::Snapshot { 0: f0, .. }) = Some(v) { let _: &models::message::raft::Tip = f0; } }
    fn _implemented_traits() where models::message::raft::Fetched: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_vote(v: &models::message::raft::Msg) { if let Some(models::message::raft::Msg::Vote { 0: f0, .. }) = Some(v) { let _: &models::message::raft::Vote = f0; } }
    fn _fields_of_voted(v: &models::message::raft::Msg) { if let Some(models::message::raft::Msg::Voted { ballot: f0, epoch: f1, leader: f2, granted: f3, .. }) = Some(v) { let _: &models::message::raft::Ballot = f0; let _: &models::quorum::Epoch = f1; let _: &Option<models::quorum::NodeId> = f2; let _: &bool = f3; } }
    fn _fields_of_begin(v: &models::message::raft::Msg) { if let Some(models::message::raft::Msg::Begin { 0: f0, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; } }
    fn _fields_of_end(v: &models::message::raft::Msg) { if let Some(models::message::raft::Msg::End { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; let _: &models::quorum::NodeId = f1; } }
    fn _fields_of_current(v: &models::message::raft::Msg) { if let Some(models::message::raft::Msg::Current { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; let _: &Option<models::quorum::NodeId> = f1; } }
    fn _fields_of_fetch(v: &models::message::raft::Msg) { if let Some(models::message::raft::Msg::Fetch { 0: f0, .. }) = Some(v) { let _: &models::message::raft::Fetch = f0; } }
    fn _fields_of_fetched(v: &models::message::raft::Msg) { if let Some(models::message::raft::Msg::Fetched { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; let _: &models::message::raft::Fetched = f1; } }
    fn _fields_of_fetchsnapshot(v: &models::message::raft::Msg) { if let Some(models::message::raft::Msg::FetchSnapshot { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; let _: &models::message::raft::Tip = f1; } }
    fn _fields_of_snapshot(v: &models::message::raft::Msg) { if let Some(models::message::raft::Msg::Snapshot { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; let _: &Vec<models::message::raft::Entry> = f1; } }
    fn _fields_of_notice(v: &models::message::raft::Msg) { if let Some(models::message::raft::Msg::Notice { 0: f0, .. }) = Some(v) { let _: &models::message::raft::Notice = f0; } }
    fn _matters(a0: &models::message::raft::Msg, a1: models::quorum::Epoch, a2: models::quorum::Waiting) { let _: bool = <models::message::raft::Msg>::matters(a0, a1, a2); }
    fn _lane(a0: &models::message::raft::Msg) { let _: models::quorum::Lane = <models::message::raft::Msg>::lane(a0); }
    fn _implemented_traits() where models::message::raft::Msg: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_committed(v: &models::message::raft::Notice) { if let Some(models::message::raft::Notice::Committed { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Offset = f0; let _: &Vec<models::message::raft::Entry> = f1; } }
    fn _fields_of_leads(v: &models::message::raft::Notice) { if let Some(models::message::raft::Notice::Leads { 0: f0, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; } }
    fn _fields_of_loaded(v: &models::message::raft::Notice) { if let Some(models::message::raft::Notice::Loaded { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Offset = f0; let _: &Vec<models::message::raft::Entry> = f1; } }
    fn _implemented_traits() where models::message::raft::Notice: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_tip(v: &models::message::raft::Tip) { let _: &models::quorum::Epoch = &v.epoch; let _: &models::ids::Offset = &v.end; }
    fn _implemented_traits() where models::message::raft::Tip: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_vote(v: &models::message::raft::Vote) { let _: &models::message::raft::Ballot = &v.ballot; let _: &models::quorum::Epoch = &v.epoch; let _: &models::message::raft::VoterKey = &v.candidate; let _: &models::message::raft::VoterKey = &v.voter; let _: &models::message::raft::Tip = &v.tip; }
    fn _implemented_traits() where models::message::raft::Vote: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_voterkey(v: &models::message::raft::VoterKey) { let _: &models::quorum::NodeId = &v.id; let _: &models::ids::Directory = &v.directory; }
    fn _implemented_traits() where models::message::raft::VoterKey: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _entries(a0: &[models::message::raft::Entry]) { let _: _ = models::message::raft::entries(a0); } };
const _: () = {
    fn _fields_of_number(v: &models::message::zab::Content) { if let Some(models::message::zab::Content::Number { 0: f0, .. }) = Some(v) { let _: &u8 = f0; } }
    fn _fields_of_order(v: &models::message::zab::Content) { if let Some(models::message::zab::Content::Order { 0: f0, .. }) = Some(v) { let _: &Box<models::zookeeper::Order> = f0; } }
    fn _implemented_traits() where models::message::zab::Content: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_vote(v: &models::message::zab::Msg) { if let Some(models::message::zab::Msg::Vote { 0: f0, .. }) = Some(v) { let _: &models::message::zab::Tip = f0; } }
    fn _fields_of_lead(v: &models::message::zab::Msg) { if let Some(models::message::zab::Msg::Lead { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_info(v: &models::message::zab::Msg) { if let Some(models::message::zab::Msg::Info { 0: f0, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; } }
    fn _fields_of_newepoch(v: &models::message::zab::Msg) { if let Some(models::message::zab::Msg::NewEpoch { 0: f0, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; } }
    fn _fields_of_ackepoch(v: &models::message::zab::Msg) { if let Some(models::message::zab::Msg::AckEpoch { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; let _: &Option<models::message::zab::Tip> = f1; } }
    fn _fields_of_sync(v: &models::message::zab::Msg) { if let Some(models::message::zab::Msg::Sync { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; let _: &Vec<models::message::zab::Txn> = f1; } }
    fn _fields_of_synced(v: &models::message::zab::Msg) { if let Some(models::message::zab::Msg::Synced { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; let _: &u16 = f1; } }
    fn _fields_of_proposal(v: &models::message::zab::Msg) { if let Some(models::message::zab::Msg::Proposal { 0: f0, 1: f1, .. }) = Some(v) { let _: &u16 = f0; let _: &models::message::zab::Txn = f1; } }
    fn _fields_of_ack(v: &models::message::zab::Msg) { if let Some(models::message::zab::Msg::Ack { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; let _: &u16 = f1; } }
    fn _fields_of_commit(v: &models::message::zab::Msg) { if let Some(models::message::zab::Msg::Commit { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; let _: &u16 = f1; } }
    fn _fields_of_connect(v: &models::message::zab::Msg) { if let Some(models::message::zab::Msg::Connect { 0: f0, .. }) = Some(v) { let _: &models::message::zab::Zxid = f0; } }
    fn _fields_of_write(v: &models::message::zab::Msg) { if let Some(models::message::zab::Msg::Write { 0: f0, .. }) = Some(v) { let _: &models::message::zab::Content = f0; } }
    fn _fields_of_request(v: &models::message::zab::Msg) { if let Some(models::message::zab::Msg::Request { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; let _: &models::message::zab::Content = f1; } }
    fn _fields_of_revalidate(v: &models::message::zab::Msg) { if let Some(models::message::zab::Msg::Revalidate { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_validated(v: &models::message::zab::Msg) { if let Some(models::message::zab::Msg::Validated { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_tree(v: &models::message::zab::Msg) { if let Some(models::message::zab::Msg::Tree { 0: f0, .. }) = Some(v) { let _: &Vec<models::message::zab::Txn> = f0; } }
    fn _fields_of_written(v: &models::message::zab::Msg) { if let Some(models::message::zab::Msg::Written { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::message::zab::Content = f0; let _: &Vec<models::message::zab::Txn> = f1; } }
    fn _fields_of_moved(v: &models::message::zab::Msg) { if let Some(models::message::zab::Msg::Moved { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _is_about_session_of(a0: &models::message::zab::Msg, a1: models::quorum::NodeId) { let _: bool = <models::message::zab::Msg>::is_about_session_of(a0, a1); }
    fn _is_of_client(a0: &models::message::zab::Msg) { let _: bool = <models::message::zab::Msg>::is_of_client(a0); }
    fn _lane(a0: &models::message::zab::Msg) { let _: models::quorum::Lane = <models::message::zab::Msg>::lane(a0); }
    fn _implemented_traits() where models::message::zab::Msg: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_tip(v: &models::message::zab::Tip) { let _: &models::quorum::Epoch = &v.epoch; let _: &models::message::zab::Zxid = &v.zxid; }
    fn _implemented_traits() where models::message::zab::Tip: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_txn(v: &models::message::zab::Txn) { let _: &models::message::zab::Zxid = &v.zxid; let _: &models::message::zab::Content = &v.content; }
    fn _implemented_traits() where models::message::zab::Txn: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_zxid(v: &models::message::zab::Zxid) { let _: &models::quorum::Epoch = &v.epoch; let _: &u16 = &v.counter; }
    fn _implemented_traits() where models::message::zab::Zxid: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _last(a0: &[models::message::zab::Txn]) { let _: models::message::zab::Zxid = models::message::zab::last(a0); } };
const _: () = { fn _txns(a0: &[models::message::zab::Txn]) { let _: _ = models::message::zab::txns(a0); } };
const _: () = { fn _implemented_traits() where models::quorum::End: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_epoch(v: &models::quorum::Epoch) { let _: &u8 = &v.0; }
    fn _next(a0: models::quorum::Epoch) { let _: models::quorum::Epoch = <models::quorum::Epoch>::next(a0); }
    fn _implemented_traits() where models::quorum::Epoch: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_of(v: &models::quorum::Fault) { if let Some(models::quorum::Fault::Of { 0: f0, .. }) = Some(v) { let _: &models::quorum::Kind = f0; } }
    fn _fields_of_write(v: &models::quorum::Fault) { if let Some(models::quorum::Fault::Write { 0: f0, .. }) = Some(v) { let _: &u8 = f0; } }
    fn _implemented_traits() where models::quorum::Fault: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _entries(a0: u8) { let _: models::quorum::Faults = <models::quorum::Faults>::entries(a0); }
    fn _with(a0: models::quorum::Faults, a1: models::quorum::Kind, a2: u8) { let _: models::quorum::Faults = <models::quorum::Faults>::with(a0, a1, a2); }
    fn _without_end(a0: models::quorum::Faults, a1: models::quorum::Kind) { let _: models::quorum::Faults = <models::quorum::Faults>::without_end(a0, a1); }
    fn _left(a0: &models::quorum::Faults, a1: models::quorum::Kind) { let _: sim_core::Budget = <models::quorum::Faults>::left(a0, a1); }
    fn _all_entries(a0: &models::quorum::Faults) { let _: u8 = <models::quorum::Faults>::all_entries(a0); }
    fn _allows(a0: &models::quorum::Faults, a1: models::quorum::Fault) { let _: bool = <models::quorum::Faults>::allows(a0, a1); }
    fn _spend(a0: &mut models::quorum::Faults, a1: models::quorum::Fault) { let _: () = <models::quorum::Faults>::spend(a0, a1); }
    fn _iter(a0: &models::quorum::Faults) { let _: _ = <models::quorum::Faults>::iter(a0); }
    fn _implemented_traits() where models::quorum::Faults: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::quorum::Healing: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _constant_all() { let _: &&'static [models::quorum::Kind] = &<models::quorum::Kind>::ALL; }
    fn _name(a0: models::quorum::Kind) { let _: &'static str = <models::quorum::Kind>::name(a0); }
    fn _about(a0: models::quorum::Kind) { let _: &'static str = <models::quorum::Kind>::about(a0); }
    fn _named(a0: &str) { let _: Option<models::quorum::Kind> = <models::quorum::Kind>::named(a0); }
    fn _implemented_traits() where models::quorum::Kind: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::quorum::Lane: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::quorum::Layer: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _iter(a0: &models::quorum::Links) { let _: _ = <models::quorum::Links>::iter(a0); }
    fn _is_cut(a0: &models::quorum::Links, a1: models::quorum::NodeId, a2: models::quorum::NodeId) { let _: bool = <models::quorum::Links>::is_cut(a0, a1, a2); }
    fn _mark(a0: &mut models::quorum::Links, a1: models::quorum::Mark) { let _: () = <models::quorum::Links>::mark(a0, a1); }
    fn _implemented_traits() where models::quorum::Links: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_end(v: &models::quorum::Local) { if let Some(models::quorum::Local::End { 0: f0, .. }) = Some(v) { let _: &models::quorum::End = f0; } }
    fn _implemented_traits() where models::quorum::Local: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_close(v: &models::quorum::Mark) { if let Some(models::quorum::Mark::Close { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; let _: &models::quorum::NodeId = f1; } }
    fn _fields_of_open(v: &models::quorum::Mark) { if let Some(models::quorum::Mark::Open { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; let _: &models::quorum::NodeId = f1; } }
    fn _fields_of_gone(v: &models::quorum::Mark) { if let Some(models::quorum::Mark::Gone { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_dead(v: &models::quorum::Mark) { if let Some(models::quorum::Mark::Dead { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_outdated(v: &models::quorum::Mark) { if let Some(models::quorum::Mark::Outdated { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; let _: &models::quorum::Waiting = f1; } }
    fn _implemented_traits() where models::quorum::Mark: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_start(v: &models::quorum::MemberEvent) { if let Some(models::quorum::MemberEvent::Start { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_kill(v: &models::quorum::MemberEvent) { if let Some(models::quorum::MemberEvent::Kill { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_power(v: &models::quorum::MemberEvent) { if let Some(models::quorum::MemberEvent::Power { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_wipe(v: &models::quorum::MemberEvent) { if let Some(models::quorum::MemberEvent::Wipe { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_fail(v: &models::quorum::MemberEvent) { if let Some(models::quorum::MemberEvent::Fail { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_snapshot(v: &models::quorum::MemberEvent) { if let Some(models::quorum::MemberEvent::Snapshot { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_cut(v: &models::quorum::MemberEvent) { if let Some(models::quorum::MemberEvent::Cut { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; let _: &models::quorum::NodeId = f1; } }
    fn _fields_of_cutoneway(v: &models::quorum::MemberEvent) { if let Some(models::quorum::MemberEvent::CutOneWay { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; let _: &models::quorum::NodeId = f1; } }
    fn _fields_of_heal(v: &models::quorum::MemberEvent) { if let Some(models::quorum::MemberEvent::Heal { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; let _: &models::quorum::NodeId = f1; } }
    fn _fields_of_reset(v: &models::quorum::MemberEvent) { if let Some(models::quorum::MemberEvent::Reset { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; let _: &models::quorum::NodeId = f1; } }
    fn _fields_of_late(v: &models::quorum::MemberEvent) { if let Some(models::quorum::MemberEvent::Late { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; let _: &models::quorum::NodeId = f1; } }
    fn _implemented_traits() where models::quorum::MemberEvent: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_nodeid(v: &models::quorum::NodeId) { let _: &u8 = &v.0; }
    fn _constant_client() { let _: &models::quorum::NodeId = &<models::quorum::NodeId>::CLIENT; }
    fn _client(a0: u8) { let _: models::quorum::NodeId = <models::quorum::NodeId>::client(a0); }
    fn _is_client(a0: models::quorum::NodeId) { let _: bool = <models::quorum::NodeId>::is_client(a0); }
    fn _implemented_traits() where models::quorum::NodeId: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _constant_empty() { let _: &models::quorum::NodeSet = &<models::quorum::NodeSet>::EMPTY; }
    fn _constant_members_max() { let _: &usize = &<models::quorum::NodeSet>::MEMBERS_MAX; }
    fn _with(a0: models::quorum::NodeSet, a1: models::quorum::NodeId) { let _: models::quorum::NodeSet = <models::quorum::NodeSet>::with(a0, a1); }
    fn _without(a0: models::quorum::NodeSet, a1: models::quorum::NodeId) { let _: models::quorum::NodeSet = <models::quorum::NodeSet>::without(a0, a1); }
    fn _contains(a0: models::quorum::NodeSet, a1: models::quorum::NodeId) { let _: bool = <models::quorum::NodeSet>::contains(a0, a1); }
    fn _len(a0: models::quorum::NodeSet) { let _: usize = <models::quorum::NodeSet>::len(a0); }
    fn _is_empty(a0: models::quorum::NodeSet) { let _: bool = <models::quorum::NodeSet>::is_empty(a0); }
    fn _iter(a0: models::quorum::NodeSet) { let _: _ = <models::quorum::NodeSet>::iter(a0); }
    fn _implemented_traits() where models::quorum::NodeSet: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::iter::FromIterator<models::quorum::NodeId> + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _nodes<This: models::quorum::Quorum>(a0: &This::Config) { let _: models::quorum::NodeSet = <This as models::quorum::Quorum>::nodes(a0); }
    fn _healing<This: models::quorum::Quorum>(a0: &This::Config) { let _: models::quorum::Healing = <This as models::quorum::Quorum>::healing(a0); }
    fn _controllers<This: models::quorum::Quorum>(a0: &This::Config) { let _: models::quorum::Layer = <This as models::quorum::Quorum>::controllers(a0); }
    fn _client<This: models::quorum::Quorum>(a0: &This::Config) { let _: models::quorum::Layer = <This as models::quorum::Quorum>::client(a0); }
};
const _: () = {
    fn _fields_of_member(v: &models::quorum::Slot) { if let Some(models::quorum::Slot::Member { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_log(v: &models::quorum::Slot) { if let Some(models::quorum::Slot::Log { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_controller(v: &models::quorum::Slot) { if let Some(models::quorum::Slot::Controller { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_queue(v: &models::quorum::Slot) { if let Some(models::quorum::Slot::Queue { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; let _: &models::quorum::NodeId = f1; let _: &models::quorum::Lane = f2; } }
    fn _key(a0: models::quorum::Slot) { let _: u64 = <models::quorum::Slot>::key(a0); }
    fn _implemented_traits() where models::quorum::Slot: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::quorum::Waiting: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _lanes(a0: models::quorum::NodeSet) { let _: _ = models::quorum::lanes(a0); } };
const _: () = { fn _of_links<M: models::quorum::Quorum>(a0: &M::Config, a1: &models::quorum::Links, a2: &mut sim_core::Offers<'_, M>) { let _: () = models::quorum::of_links::<M>(a0, a1, a2); } };
const _: () = { fn _of_process<M: models::quorum::Quorum>(a0: &M::Config, a1: models::quorum::NodeId, a2: bool, a3: &mut sim_core::Offers<'_, M>) { let _: () = models::quorum::of_process::<M>(a0, a1, a2, a3); } };
const _: () = { fn _of_queue<M: models::quorum::Quorum>(a0: (models::quorum::NodeId, models::quorum::NodeId, models::quorum::Lane), a1: &sim_core::Queue<M::Msg>, a2: &mut sim_core::Offers<'_, M>) { let _: () = models::quorum::of_queue::<M>(a0, a1, a2); } };
const _: () = { fn _offered_by<M: models::quorum::Quorum>(a0: &sim_core::Action<M>) { let _: models::quorum::Slot = models::quorum::offered_by::<M>(a0); } };
const _: () = { fn _on_queue<M: models::quorum::Quorum>(a0: &mut sim_core::Queue<M::Msg>, a1: &sim_core::Op<M>) { let _: () = models::quorum::on_queue::<M>(a0, a1); } };
const _: () = {
    fn _fields_of_write(v: &models::raft::Command) { if let Some(models::raft::Command::Write { 0: f0, .. }) = Some(v) { let _: &u8 = f0; } }
    fn _fields_of_addvoter(v: &models::raft::Command) { if let Some(models::raft::Command::AddVoter { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_removevoter(v: &models::raft::Command) { if let Some(models::raft::Command::RemoveVoter { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _implemented_traits() where models::raft::Command: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_config(v: &models::raft::Config) { let _: &u8 = &v.voters; let _: &u8 = &v.observers; let _: &models::raft::Rules = &v.rules; let _: &models::quorum::Faults = &v.faults; let _: &usize = &v.fetch_max; let _: &models::quorum::Layer = &v.commit_news; let _: &models::quorum::Layer = &v.followers; let _: &models::quorum::Layer = &v.controllers; let _: &models::quorum::Healing = &v.healing; let _: &models::raft::Flushing = &v.flushing; }
    fn _new(a0: u8, a1: models::raft::Rules, a2: models::quorum::Faults) { let _: models::raft::Config = <models::raft::Config>::new(a0, a1, a2); }
    fn _leader_must_stay(a0: &models::raft::Config) { let _: bool = <models::raft::Config>::leader_must_stay(a0); }
    fn _nodes(a0: &models::raft::Config) { let _: models::quorum::NodeSet = <models::raft::Config>::nodes(a0); }
    fn _first_voters(a0: &models::raft::Config) { let _: _ = <models::raft::Config>::first_voters(a0); }
    fn _implemented_traits() where models::raft::Config: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_controller(v: &models::raft::Controller) { let _: &Option<models::quorum::Epoch> = &v.active; let _: &Vec<u8> = &v.memory; let _: &u8 = &v.committed; let _: &models::ids::Offset = &v.told; }
    fn _implemented_traits() where models::raft::Controller: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_controllerside<'a>(v: &models::raft::ControllerSide<'a>) { let _: &models::quorum::NodeId = &v.me; let _: &&'a mut models::raft::Controller = &v.controller; } };
const _: () = {
    fn _fields_of_elected(v: &models::raft::Fact) { if let Some(models::raft::Fact::Elected { 0: f0, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; } }
    fn _fields_of_deposed(v: &models::raft::Fact) { if let Some(models::raft::Fact::Deposed { 0: f0, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; } }
    fn _fields_of_follows(v: &models::raft::Fact) { if let Some(models::raft::Fact::Follows { 0: f0, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; } }
    fn _fields_of_committed(v: &models::raft::Fact) { if let Some(models::raft::Fact::Committed { epoch: f0, from: f1, entries: f2, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; let _: &models::ids::Offset = f1; let _: &Vec<models::message::raft::Entry> = f2; } }
    fn _fields_of_truncated(v: &models::raft::Fact) { if let Some(models::raft::Fact::Truncated { end: f0, high_watermark: f1, .. }) = Some(v) { let _: &models::ids::Offset = f0; let _: &models::ids::Offset = f1; } }
    fn _fields_of_active(v: &models::raft::Fact) { if let Some(models::raft::Fact::Active { 0: f0, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; } }
    fn _implemented_traits() where models::raft::Fact: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::raft::Flushing: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_ledger(v: &models::raft::Ledger) { let _: &std::collections::BTreeMap<models::quorum::Epoch, models::quorum::NodeSet> = &v.elected; let _: &Vec<models::raft::ledger::Committed> = &v.committed; let _: &std::collections::BTreeMap<models::quorum::NodeId, models::quorum::Epoch> = &v.following; }
    fn _record(a0: &mut models::raft::Ledger, a1: models::quorum::NodeId, a2: &models::raft::Fact) { let _: () = <models::raft::Ledger>::record(a0, a1, a2); }
    fn _implemented_traits() where models::raft::Ledger: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _entries(a0: &models::raft::Log) { let _: &[models::message::raft::Entry] = <models::raft::Log>::entries(a0); }
    fn _start(a0: &models::raft::Log) { let _: models::ids::Offset = <models::raft::Log>::start(a0); }
    fn _end(a0: &models::raft::Log) { let _: models::ids::Offset = <models::raft::Log>::end(a0); }
    fn _flushed(a0: &models::raft::Log) { let _: models::ids::Offset = <models::raft::Log>::flushed(a0); }
    fn _high_watermark(a0: &models::raft::Log) { let _: models::ids::Offset = <models::raft::Log>::high_watermark(a0); }
    fn _commit(a0: &mut models::raft::Log, a1: models::ids::Offset) { let _: &[models::message::raft::Entry] = <models::raft::Log>::commit(a0, a1); }
    fn _epoch_before(a0: &models::raft::Log, a1: models::ids::Offset) { let _: models::quorum::Epoch = <models::raft::Log>::epoch_before(a0, a1); }
    fn _tip(a0: &models::raft::Log) { let _: models::message::raft::Tip = <models::raft::Log>::tip(a0); }
    fn _tip_at(a0: &models::raft::Log, a1: models::ids::Offset) { let _: models::message::raft::Tip = <models::raft::Log>::tip_at(a0, a1); }
    fn _end_of_epoch(a0: &models::raft::Log, a1: models::quorum::Epoch) { let _: models::message::raft::Tip = <models::raft::Log>::end_of_epoch(a0, a1); }
    fn _read(a0: &models::raft::Log, a1: models::ids::Offset, a2: usize) { let _: &[models::message::raft::Entry] = <models::raft::Log>::read(a0, a1, a2); }
    fn _voters(a0: &models::raft::Log) { let _: Option<(models::ids::Offset, &[models::message::raft::VoterKey])> = <models::raft::Log>::voters(a0); }
    fn _decided(a0: &models::raft::Log) { let _: models::ids::Offset = <models::raft::Log>::decided(a0); }
    fn _append(a0: &mut models::raft::Log, a1: models::message::raft::Entry) { let _: () = <models::raft::Log>::append(a0, a1); }
    fn _truncate(a0: &mut models::raft::Log, a1: models::ids::Offset) { let _: () = <models::raft::Log>::truncate(a0, a1); }
    fn _flush(a0: &mut models::raft::Log) { let _: () = <models::raft::Log>::flush(a0); }
    fn _at_risk(a0: &models::raft::Log) { let _: usize = <models::raft::Log>::at_risk(a0); }
    fn _lose(a0: &mut models::raft::Log, a1: usize) { let _: () = <models::raft::Log>::lose(a0, a1); }
    fn _close(a0: &mut models::raft::Log) { let _: () = <models::raft::Log>::close(a0); }
    fn _snapshot_end(a0: &models::raft::Log, a1: &models::raft::Rules) { let _: models::ids::Offset = <models::raft::Log>::snapshot_end(a0, a1); }
    fn _snapshot(a0: &mut models::raft::Log, a1: models::ids::Offset) { let _: () = <models::raft::Log>::snapshot(a0, a1); }
    fn _is_behind_snapshot(a0: &models::raft::Log, a1: models::message::raft::Tip) { let _: bool = <models::raft::Log>::is_behind_snapshot(a0, a1); }
    fn _load(a0: &mut models::raft::Log, a1: &[models::message::raft::Entry]) { let _: () = <models::raft::Log>::load(a0, a1); }
    fn _implemented_traits() where models::raft::Log: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_member(v: &models::raft::Member) { let _: &models::ids::Directory = &v.directory; let _: &models::raft::member::Role = &v.role; }
    fn _state(a0: &models::raft::Member) { let _: &models::raft::member::QuorumState = <models::raft::Member>::state(a0); }
    fn _epoch(a0: &models::raft::Member) { let _: models::quorum::Epoch = <models::raft::Member>::epoch(a0); }
    fn _is_up(a0: &models::raft::Member) { let _: bool = <models::raft::Member>::is_up(a0); }
    fn _leads(a0: &models::raft::Member) { let _: bool = <models::raft::Member>::leads(a0); }
    fn _key(a0: &models::raft::Member, a1: models::quorum::NodeId) { let _: models::message::raft::VoterKey = <models::raft::Member>::key(a0, a1); }
    fn _write(a0: &mut models::raft::Member, a1: models::raft::member::QuorumState, a2: bool) { let _: () = <models::raft::Member>::write(a0, a1, a2); }
    fn _is_at_risk(a0: &models::raft::Member) { let _: bool = <models::raft::Member>::is_at_risk(a0); }
    fn _lose_power(a0: &mut models::raft::Member, a1: sim_core::Fate) { let _: () = <models::raft::Member>::lose_power(a0, a1); }
    fn _wipe(a0: &mut models::raft::Member) { let _: () = <models::raft::Member>::wipe(a0); }
    fn _mark(a0: &mut models::raft::Member, a1: models::quorum::Mark) { let _: () = <models::raft::Member>::mark(a0, a1); }
    fn _implemented_traits() where models::raft::Member: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::raft::Raft: for<'de> serde::de::Deserialize<'de> + models::quorum::Quorum + serde::ser::Serialize + sim_core::Model + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_rules(v: &models::raft::Rules) { let _: &models::features::Switch = &v.resign_on_restart; let _: &models::features::Switch = &v.flush_before_ack; let _: &models::features::Switch = &v.vote_durable; let _: &models::features::Switch = &v.vote_up_to_date; let _: &models::features::Switch = &v.fetch_divergence; let _: &models::features::Switch = &v.commit_own_epoch; let _: &models::features::Switch = &v.check_quorum; let _: &models::raft::rules::PreVote = &v.pre_vote; let _: &models::raft::rules::VoterIdentity = &v.voter_identity; let _: &models::raft::rules::ReconfigGate = &v.reconfig_gate; let _: &models::raft::rules::PendingReconfig = &v.max_pending_reconfig; let _: &models::features::Switch = &v.controller_resign_coupled; let _: &models::features::Switch = &v.snapshot_on_promotion; let _: &models::features::Switch = &v.snapshot_committed; }
    fn _constant_table() { let _: &&'static [(&'static str, &'static str, &'static str)] = &<models::raft::Rules>::TABLE; }
    fn _values() { let _: Vec<(&'static str, Vec<&'static str>)> = <models::raft::Rules>::values(); }
    fn _meanings() { let _: Vec<(&'static str, Vec<(&'static str, &'static str)>)> = <models::raft::Rules>::meanings(); }
    fn _words(a0: &models::raft::Rules) { let _: Vec<(&'static str, &'static str)> = <models::raft::Rules>::words(a0); }
    fn _set(a0: &mut models::raft::Rules, a1: &str, a2: &str) { let _: Result<(), models::features::NotASwitch> = <models::raft::Rules>::set(a0, a1, a2); }
    fn _constant_newest() { let _: &models::raft::Rules = &<models::raft::Rules>::NEWEST; }
    fn _constant_listed_voters() { let _: &models::raft::Rules = &<models::raft::Rules>::LISTED_VOTERS; }
    fn _of_preset(a0: &str) { let _: models::raft::Rules = <models::raft::Rules>::of_preset(a0); }
    fn _is_same(a0: &models::raft::Rules, a1: &models::message::raft::VoterKey, a2: models::message::raft::VoterKey) { let _: bool = <models::raft::Rules>::is_same(a0, a1, a2); }
    fn _constant_without_pre_vote() { let _: &models::raft::Rules = &<models::raft::Rules>::WITHOUT_PRE_VOTE; }
    fn _implemented_traits() where models::raft::Rules: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_side<'a>(v: &models::raft::Side<'a>) { let _: &models::quorum::NodeId = &v.me; let _: &&'a mut models::raft::Member = &v.member; let _: &&'a mut models::raft::Log = &v.log; } };
const _: () = { fn _implemented_traits() where models::raft::Timer: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_faults(v: &models::raft::Value) { if let Some(models::raft::Value::Faults { 0: f0, .. }) = Some(v) { let _: &models::quorum::Faults = f0; } }
    fn _fields_of_links(v: &models::raft::Value) { if let Some(models::raft::Value::Links { 0: f0, .. }) = Some(v) { let _: &models::quorum::Links = f0; } }
    fn _fields_of_member(v: &models::raft::Value) { if let Some(models::raft::Value::Member { 0: f0, .. }) = Some(v) { let _: &models::raft::Member = f0; } }
    fn _fields_of_log(v: &models::raft::Value) { if let Some(models::raft::Value::Log { 0: f0, .. }) = Some(v) { let _: &models::raft::Log = f0; } }
    fn _fields_of_controller(v: &models::raft::Value) { if let Some(models::raft::Value::Controller { 0: f0, .. }) = Some(v) { let _: &models::raft::Controller = f0; } }
    fn _fields_of_queue(v: &models::raft::Value) { if let Some(models::raft::Value::Queue { 0: f0, .. }) = Some(v) { let _: &sim_core::Queue<models::message::raft::Msg> = f0; } }
    fn _fields_of_ledger(v: &models::raft::Value) { if let Some(models::raft::Value::Ledger { 0: f0, .. }) = Some(v) { let _: &models::raft::Ledger = f0; } }
    fn _implemented_traits() where models::raft::Value: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_writeside<'a>(v: &models::raft::WriteSide<'a>) { let _: &models::quorum::NodeId = &v.me; let _: &&'a mut models::raft::Controller = &v.controller; let _: &&'a mut models::raft::Member = &v.member; let _: &&'a mut models::raft::Log = &v.log; } };
const _: () = { fn _on_end(a0: models::raft::ControllerSide<'_>) { let _: () = models::raft::controller::on_end(a0); } };
const _: () = { fn _on_fail(a0: models::raft::WriteSide<'_>, a1: &mut models::raft::Context<'_>) { let _: () = models::raft::controller::on_fail(a0, a1); } };
const _: () = { fn _on_notice(a0: models::raft::ControllerSide<'_>, a1: &mut models::raft::Context<'_>, a2: &models::message::raft::Notice) { let _: () = models::raft::controller::on_notice(a0, a1, a2); } };
const _: () = { fn _on_write(a0: models::raft::WriteSide<'_>, a1: &mut models::raft::Context<'_>, a2: u8) { let _: () = models::raft::controller::on_write(a0, a1, a2); } };
const _: () = {
    fn _fields_of_committed(v: &models::raft::ledger::Committed) { let _: &models::message::raft::Entry = &v.entry; let _: &models::quorum::Epoch = &v.epoch; }
    fn _implemented_traits() where models::raft::ledger::Committed: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::raft::member::Contact: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::raft::member::Fetching: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_following(v: &models::raft::member::Following) { let _: &models::quorum::NodeId = &v.leader; let _: &models::raft::member::Contact = &v.contact; let _: &models::raft::member::Fetching = &v.fetch; }
    fn _implemented_traits() where models::raft::member::Following: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_leading(v: &models::raft::member::Leading) { let _: &std::collections::BTreeMap<models::quorum::NodeId, models::ids::Offset> = &v.ends; let _: &std::collections::BTreeMap<models::quorum::NodeId, models::raft::member::Parked> = &v.parked; let _: &models::ids::Offset = &v.start; }
    fn _implemented_traits() where models::raft::member::Leading: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_parked(v: &models::raft::member::Parked) { let _: &models::ids::Directory = &v.directory; let _: &models::ids::Offset = &v.offset; let _: &models::ids::Offset = &v.high_watermark; }
    fn _implemented_traits() where models::raft::member::Parked: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_quorumstate(v: &models::raft::member::QuorumState) { let _: &models::quorum::Epoch = &v.epoch; let _: &Option<models::quorum::NodeId> = &v.leader; let _: &Option<models::message::raft::VoterKey> = &v.voted; }
    fn _leader_in(a0: &models::raft::member::QuorumState, a1: models::quorum::Epoch) { let _: Option<models::quorum::NodeId> = <models::raft::member::QuorumState>::leader_in(a0, a1); }
    fn _implemented_traits() where models::raft::member::QuorumState: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_prospective(v: &models::raft::member::Role) { if let Some(models::raft::member::Role::Prospective { granted: f0, refused: f1, fetch: f2, .. }) = Some(v) { let _: &models::quorum::NodeSet = f0; let _: &models::quorum::NodeSet = f1; let _: &models::raft::member::Fetching = f2; } }
    fn _fields_of_candidate(v: &models::raft::member::Role) { if let Some(models::raft::member::Role::Candidate { granted: f0, .. }) = Some(v) { let _: &models::quorum::NodeSet = f0; } }
    fn _fields_of_leader(v: &models::raft::member::Role) { if let Some(models::raft::member::Role::Leader { 0: f0, .. }) = Some(v) { let _: &models::raft::member::Leading = f0; } }
    fn _fields_of_follower(v: &models::raft::member::Role) { if let Some(models::raft::member::Role::Follower { 0: f0, .. }) = Some(v) { let _: &models::raft::member::Following = f0; } }
    fn _implemented_traits() where models::raft::member::Role: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _of(a0: &models::raft::Config) { let _: Option<models::raft::mirror::Mirror> = <models::raft::mirror::Mirror>::of(a0); }
    fn _straight(a0: models::raft::mirror::Mirror) { let _: models::raft::mirror::Mirror = <models::raft::mirror::Mirror>::straight(a0); }
    fn _node(a0: models::raft::mirror::Mirror, a1: models::quorum::NodeId) { let _: models::quorum::NodeId = <models::raft::mirror::Mirror>::node(a0, a1); }
    fn _slot(a0: models::raft::mirror::Mirror, a1: models::quorum::Slot) { let _: models::quorum::Slot = <models::raft::mirror::Mirror>::slot(a0, a1); }
    fn _value(a0: models::raft::mirror::Mirror, a1: &models::raft::Value) { let _: models::raft::Value = <models::raft::mirror::Mirror>::value(a0, a1); }
    fn _implemented_traits() where models::raft::mirror::Mirror: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::raft::rules::PendingReconfig: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::raft::rules::PreVote: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::raft::rules::ReconfigGate: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::raft::rules::VoterIdentity: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _goes_on(a0: &sim_core::Offer<models::raft::Raft>) { let _: bool = models::raft::settle::goes_on(a0); } };
const _: () = { fn _settled(a0: &models::raft::Config) { let _: models::raft::World<'_> = models::raft::settle::settled(a0); } };
const _: () = {
    fn _fields_of_inflight(v: &models::replication::FetchState) { if let Some(models::replication::FetchState::InFlight { 0: f0, .. }) = Some(v) { let _: &models::ids::Offset = f0; } }
    fn _fields_of_asking(v: &models::replication::FetchState) { if let Some(models::replication::FetchState::Asking { 0: f0, .. }) = Some(v) { let _: &models::ids::LeaderEpoch = f0; } }
    fn _implemented_traits() where models::replication::FetchState: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_following(v: &models::replication::Following) { let _: &Option<models::ids::BrokerId> = &v.leader; let _: &models::replication::FetchState = &v.fetch; let _: &_ = &v.leftover; }
    fn _implemented_traits() where models::replication::Following: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_leadership(v: &models::replication::Leadership) { let _: &models::ids::LeaderEpoch = &v.epoch; let _: &bool = &v.accepts_writes; let _: &models::ids::Offset = &v.high_watermark; }
    fn _of(a0: &models::World<'_>, a1: models::ids::BrokerId, a2: models::ids::Partition) { let _: Option<models::replication::Leadership> = <models::replication::Leadership>::of(a0, a1, a2); }
    fn _has_replicated(a0: models::replication::Leadership, a1: models::ids::Offset) { let _: bool = <models::replication::Leadership>::has_replicated(a0, a1); }
    fn _implemented_traits() where models::replication::Leadership: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_leading(v: &models::replication::Leading) { let _: &models::ids::Brokers = &v.isr; let _: &Option<models::replication::Proposal> = &v.pending; let _: &bool = &v.asked; let _: &u8 = &v.turn; let _: &models::ids::Offset = &v.epoch_start; let _: &models::cluster::Recovery = &v.recovery; let _: &_ = &v.peers; let _: &_ = &v.waiting; }
    fn _peer(a0: &models::replication::Leading, a1: models::ids::BrokerId) { let _: Option<&models::replication::Peer> = <models::replication::Leading>::peer(a0, a1); }
    fn _peer_mut(a0: &mut models::replication::Leading, a1: models::ids::BrokerId) { let _: Option<&mut models::replication::Peer> = <models::replication::Leading>::peer_mut(a0, a1); }
    fn _know(a0: &mut models::replication::Leading, a1: &[models::ids::BrokerId]) { let _: () = <models::replication::Leading>::know(a0, a1); }
    fn _maximal_isr(a0: &models::replication::Leading) { let _: models::ids::Brokers = <models::replication::Leading>::maximal_isr(a0); }
    fn _implemented_traits() where models::replication::Leading: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_orderedside<'a>(v: &models::replication::OrderedSide<'a>) { let _: &models::ids::BrokerId = &v.me; let _: &models::ids::Partition = &v.partition; let _: &&'a models::broker::Life = &v.life; let _: &&'a mut models::slots::Image = &v.image; let _: &&'a mut models::kafka_controller::Allegiance = &v.allegiance; let _: &&'a mut models::replication::Replica = &v.replica; let _: &&'a mut models::log::Log = &v.log; } };
const _: () = { fn _fields_of_partitionside<'a>(v: &models::replication::PartitionSide<'a>) { let _: &models::ids::BrokerId = &v.me; let _: &models::ids::Partition = &v.partition; let _: &&'a models::slots::Image = &v.image; let _: &&'a mut models::replication::Replica = &v.replica; let _: &&'a mut models::log::Log = &v.log; } };
const _: () = {
    fn _fields_of_peer(v: &models::replication::Peer) { let _: &Option<models::ids::Offset> = &v.end; let _: &Option<models::ids::BrokerEpoch> = &v.epoch; let _: &Option<models::ids::Offset> = &v.parked; let _: &Option<models::ids::Offset> = &v.told; let _: &models::ids::Offset = &v.leader_end; let _: &bool = &v.lagging; let _: &models::ids::Offset = &v.start; }
    fn _implemented_traits() where models::replication::Peer: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_proposal(v: &models::replication::Proposal) { let _: &_ = &v.0; }
    fn _brokers(a0: &models::replication::Proposal) { let _: _ = <models::replication::Proposal>::brokers(a0); }
    fn _names(a0: &models::replication::Proposal, a1: models::ids::BrokerId) { let _: bool = <models::replication::Proposal>::names(a0, a1); }
    fn _implemented_traits() where models::replication::Proposal: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_reader<'a>(v: &models::replication::Reader<'a>) { let _: &&'a models::log::Log = &v.log; }
    fn _of<'a>(a0: &'a models::World<'_>, a1: models::ids::BrokerId, a2: models::ids::Partition) { let _: Option<models::replication::Reader<'a>> = <models::replication::Reader<'a>>::of(a0, a1, a2); }
    fn _fetch<'a>(a0: &models::replication::Reader<'a>, a1: Option<models::ids::LeaderEpoch>, a2: std::ops::Range<models::ids::Offset>) { let _: Result<models::message::Visible, models::message::Code> = <models::replication::Reader<'a>>::fetch(a0, a1, a2); }
    fn _start_offset<'a>(a0: &models::replication::Reader<'a>, a1: Option<models::ids::LeaderEpoch>) { let _: Result<models::ids::Offset, models::message::Code> = <models::replication::Reader<'a>>::start_offset(a0, a1); }
    fn _end_offset<'a>(a0: &models::replication::Reader<'a>, a1: Option<models::ids::LeaderEpoch>) { let _: Result<models::ids::Offset, models::message::Code> = <models::replication::Reader<'a>>::end_offset(a0, a1); }
    fn _epoch_end<'a>(a0: &models::replication::Reader<'a>, a1: Option<models::ids::LeaderEpoch>, a2: models::ids::LeaderEpoch) { let _: Result<models::message::EpochEnd, models::message::Code> = <models::replication::Reader<'a>>::epoch_end(a0, a1, a2); }
    fn _successor<'a>(a0: &models::replication::Reader<'a>, a1: models::message::Code) { let _: Option<(models::ids::BrokerId, models::ids::LeaderEpoch)> = <models::replication::Reader<'a>>::successor(a0, a1); }
};
const _: () = {
    fn _fields_of_replica(v: &models::replication::Replica) { let _: &models::replication::Role = &v.role; let _: &models::ids::LeaderEpoch = &v.leader_epoch; let _: &models::ids::PartitionEpoch = &v.partition_epoch; let _: &Option<models::ids::PartitionEpoch> = &v.unmade; let _: &_ = &v.slices; let _: &sim_core::Timers<models::actions::Timer> = &v.timers; }
    fn _implemented_traits() where models::replication::Replica: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_replicaside<'a>(v: &models::replication::ReplicaSide<'a>) { let _: &models::ids::BrokerId = &v.me; let _: &models::ids::Partition = &v.partition; let _: &&'a mut models::replication::Replica = &v.replica; let _: &&'a mut models::log::Log = &v.log; } };
const _: () = {
    fn _fields_of_leader(v: &models::replication::Role) { if let Some(models::replication::Role::Leader { 0: f0, .. }) = Some(v) { let _: &models::replication::Leading = f0; } }
    fn _fields_of_follower(v: &models::replication::Role) { if let Some(models::replication::Role::Follower { 0: f0, .. }) = Some(v) { let _: &models::replication::Following = f0; } }
    fn _implemented_traits() where models::replication::Role: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_slice(v: &models::replication::Slice) { let _: &models::ids::ClientId = &v.client; let _: &models::ids::Offset = &v.from; let _: &models::ids::Offset = &v.end; }
    fn _implemented_traits() where models::replication::Slice: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_stoppingside<'a>(v: &models::replication::StoppingSide<'a>) { let _: &models::ids::BrokerId = &v.me; let _: &models::ids::Partition = &v.partition; let _: &&'a models::broker::Life = &v.life; let _: &&'a models::slots::Image = &v.image; let _: &&'a mut models::replication::Replica = &v.replica; let _: &&'a mut models::log::Log = &v.log; } };
const _: () = {
    fn _fields_of_waiting(v: &models::replication::Waiting) { let _: &models::ids::ClientId = &v.client; let _: &models::ids::RecordId = &v.first; let _: &models::ids::Offset = &v.base; let _: &models::ids::Offset = &v.until; }
    fn _new(a0: models::ids::ClientId, a1: models::ids::RecordId, a2: std::ops::Range<models::ids::Offset>) { let _: models::replication::Waiting = <models::replication::Waiting>::new(a0, a1, a2); }
    fn _implemented_traits() where models::replication::Waiting: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_connectionside<'a>(v: &models::replication::connection::ConnectionSide<'a>) { let _: &models::ids::BrokerId = &v.me; let _: &models::ids::ClientId = &v.client; let _: &&'a mut models::state::sender::Connection = &v.connection; } };
const _: () = { fn _on_append(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::ClientId, a3: models::message::Acks, a4: &models::message::producing::PartitionBatch) { let _: () = models::replication::connection::on_append(a0, a1, a2, a3, a4); } };
const _: () = { fn _on_closed(a0: models::replication::connection::ConnectionSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::replication::connection::on_closed(a0, a1); } };
const _: () = { fn _on_request(a0: models::replication::connection::ConnectionSide<'_>, a1: &mut models::Context<'_>, a2: models::message::Acks, a3: &[models::message::producing::PartitionBatch]) { let _: () = models::replication::connection::on_request(a0, a1, a2, a3); } };
const _: () = { fn _on_respond(a0: models::replication::connection::ConnectionSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::replication::connection::on_respond(a0, a1); } };
const _: () = { fn _on_alter_lane_lost(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::replication::on_alter_lane_lost(a0, a1); } };
const _: () = { fn _on_altered(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: &models::message::Altered) { let _: () = models::replication::on_altered(a0, a1, a2); } };
const _: () = { fn _on_ask_again(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::replication::on_ask_again(a0, a1); } };
const _: () = { fn _on_ask_end(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::ClientId, a3: models::ids::LeaderEpoch) { let _: () = models::replication::on_ask_end(a0, a1, a2, a3); } };
const _: () = { fn _on_ask_epoch_end(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: Option<models::ids::LeaderEpoch>, a4: models::ids::LeaderEpoch) { let _: () = models::replication::on_ask_epoch_end(a0, a1, a2, a3, a4); } };
const _: () = { fn _on_checkpoint(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::replication::on_checkpoint(a0, a1); } };
const _: () = { fn _on_delete_records(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: Option<models::ids::Offset>) { let _: () = models::replication::on_delete_records(a0, a1, a2); } };
const _: () = { fn _on_end(a0: models::replication::ReplicaSide<'_>, a1: &mut models::Context<'_>, a2: models::actions::End) { let _: () = models::replication::on_end(a0, a1, a2); } };
const _: () = { fn _on_epoch_ended(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: Option<models::ids::LeaderEpoch>, a4: models::ids::LeaderEpoch, a5: Result<models::message::EpochEnd, models::message::Code>) { let _: () = models::replication::on_epoch_ended(a0, a1, a2, a3, a4, a5); } };
const _: () = { fn _on_fetch(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: &models::message::Fetch) { let _: () = models::replication::on_fetch(a0, a1, a2, a3); } };
const _: () = { fn _on_fetch_answer_lost(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId) { let _: () = models::replication::on_fetch_answer_lost(a0, a1, a2); } };
const _: () = { fn _on_fetch_backoff(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::replication::on_fetch_backoff(a0, a1); } };
const _: () = { fn _on_fetch_lane_lost(a0: &mut models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId) { let _: () = models::replication::on_fetch_lane_lost(a0, a1, a2); } };
const _: () = { fn _on_fetch_wait(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId) { let _: () = models::replication::on_fetch_wait(a0, a1, a2); } };
const _: () = { fn _on_fetched(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: &models::message::Fetched) { let _: () = models::replication::on_fetched(a0, a1, a2, a3); } };
const _: () = { fn _on_isr_check(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::replication::on_isr_check(a0, a1); } };
const _: () = { fn _on_lag(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId) { let _: () = models::replication::on_lag(a0, a1, a2); } };
const _: () = { fn _on_leader_and_isr(a0: models::replication::OrderedSide<'_>, a1: &mut models::Context<'_>, a2: &models::kafka_controller::LeaderAndIsr) { let _: () = models::replication::on_leader_and_isr(a0, a1, a2); } };
const _: () = { fn _on_look_again(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::replication::on_look_again(a0, a1); } };
const _: () = { fn _on_numbered(a0: &mut models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::ClientId, a3: models::ids::RecordId, a4: models::terms::Stamp) { let _: () = models::replication::on_numbered(a0, a1, a2, a3, a4); } };
const _: () = { fn _on_produce(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::ClientId, a3: &models::message::Records, a4: models::message::Acks) { let _: () = models::replication::on_produce(a0, a1, a2, a3, a4); } };
const _: () = { fn _on_produce_wait(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::ClientId) { let _: () = models::replication::on_produce_wait(a0, a1, a2); } };
const _: () = { fn _on_propose(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::replication::on_propose(a0, a1); } };
const _: () = { fn _on_publish(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::replication::on_publish(a0, a1); } };
const _: () = { fn _on_publish_unless_stopping(a0: models::replication::StoppingSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::replication::on_publish_unless_stopping(a0, a1); } };
const _: () = { fn _on_read(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::ClientId, a3: Option<models::ids::LeaderEpoch>, a4: models::ids::Offset) { let _: () = models::replication::on_read(a0, a1, a2, a3, a4); } };
const _: () = { fn _on_relayed(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::ClientId, a3: models::message::Relayed) { let _: () = models::replication::on_relayed(a0, a1, a2, a3); } };
const _: () = { fn _on_slice(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::ClientId) { let _: () = models::replication::on_slice(a0, a1, a2); } };
const _: () = { fn _on_stop_replica(a0: models::replication::OrderedSide<'_>, a1: &mut models::Context<'_>, a2: &models::kafka_controller::StopReplica) { let _: () = models::replication::on_stop_replica(a0, a1, a2); } };
const _: () = { fn _on_told(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::replication::on_told(a0, a1); } };
const _: () = { fn _on_validate(a0: models::replication::PartitionSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::ClientId, a3: models::ids::LeaderEpoch, a4: models::ids::LeaderEpoch) { let _: () = models::replication::on_validate(a0, a1, a2, a3, a4); } };
const _: () = { fn _on_wipe(a0: models::replication::ReplicaSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::replication::on_wipe(a0, a1); } };
const _: () = { fn _constant_batch_bytes() { let _: &u64 = &models::replication::segments::BATCH_BYTES; } };
const _: () = {
    fn _fields_of_bounds(v: &models::replication::segments::Bounds) { let _: &i64 = &v.high_watermark; let _: &i64 = &v.start; }
    fn _implemented_traits() where models::replication::segments::Bounds: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_startsat(v: &models::replication::segments::Cleaned) { if let Some(models::replication::segments::Cleaned::StartsAt { 0: f0, .. }) = Some(v) { let _: &i64 = f0; } }
    fn _fields_of_removed(v: &models::replication::segments::Cleaned) { if let Some(models::replication::segments::Cleaned::Removed { 0: f0, .. }) = Some(v) { let _: &usize = f0; } }
    fn _implemented_traits() where models::replication::segments::Cleaned: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_intervals(v: &models::replication::segments::Intervals) { let _: &sim_core::Span = &v.first_check; let _: &sim_core::Span = &v.check; let _: &sim_core::Span = &v.cleaner_pause; }
    fn _read<'v>(a0: impl std::ops::Fn(&str) -> Option<&'v str>) { let _: models::replication::segments::Intervals = <models::replication::segments::Intervals>::read(a0); }
    fn _settled_after(a0: &models::replication::segments::Intervals, a1: &models::replication::segments::LogSettings) { let _: sim_core::Span = <models::replication::segments::Intervals>::settled_after(a0, a1); }
    fn _implemented_traits() where models::replication::segments::Intervals: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _compact(a0: &mut models::replication::segments::LogFiles, a1: i64, a2: i64, a3: &models::replication::segments::LogSettings) { let _: bool = <models::replication::segments::LogFiles>::compact(a0, a1, a2, a3); }
    fn _retain(a0: &mut models::replication::segments::LogFiles, a1: i64, a2: models::replication::segments::Bounds, a3: &models::replication::segments::LogSettings) { let _: models::replication::segments::NewStart = <models::replication::segments::LogFiles>::retain(a0, a1, a2, a3); }
    fn _end(a0: &models::replication::segments::LogFiles) { let _: i64 = <models::replication::segments::LogFiles>::end(a0); }
    fn _run(a0: &mut models::replication::segments::LogFiles, a1: models::replication::segments::Task, a2: i64, a3: models::replication::segments::Standing, a4: &models::replication::segments::LogSettings) { let _: Option<models::replication::segments::Cleaned> = <models::replication::segments::LogFiles>::run(a0, a1, a2, a3, a4); }
    fn _new(a0: i64, a1: &models::replication::segments::LogSettings) { let _: models::replication::segments::LogFiles = <models::replication::segments::LogFiles>::new(a0, a1); }
    fn _segments(a0: &models::replication::segments::LogFiles) { let _: &[models::replication::segments::Segment] = <models::replication::segments::LogFiles>::segments(a0); }
    fn _cleaned(a0: &models::replication::segments::LogFiles) { let _: i64 = <models::replication::segments::LogFiles>::cleaned(a0); }
    fn _removed_count(a0: &models::replication::segments::LogFiles) { let _: usize = <models::replication::segments::LogFiles>::removed_count(a0); }
    fn _is_removed(a0: &models::replication::segments::LogFiles, a1: i64) { let _: bool = <models::replication::segments::LogFiles>::is_removed(a0, a1); }
    fn _batch_at(a0: &models::replication::segments::LogFiles, a1: i64) { let _: Option<&models::replication::segments::StoredBatch> = <models::replication::segments::LogFiles>::batch_at(a0, a1); }
    fn _append(a0: &mut models::replication::segments::LogFiles, a1: models::replication::segments::StoredBatch, a2: &models::replication::segments::LogSettings) { let _: () = <models::replication::segments::LogFiles>::append(a0, a1, a2); }
    fn _skip(a0: &mut models::replication::segments::LogFiles, a1: i64, a2: i64) { let _: () = <models::replication::segments::LogFiles>::skip(a0, a1, a2); }
    fn _truncate(a0: &mut models::replication::segments::LogFiles, a1: i64) { let _: () = <models::replication::segments::LogFiles>::truncate(a0, a1); }
    fn _begin_at(a0: &mut models::replication::segments::LogFiles, a1: i64, a2: &models::replication::segments::LogSettings) { let _: () = <models::replication::segments::LogFiles>::begin_at(a0, a1, a2); }
    fn _size(a0: &models::replication::segments::LogFiles) { let _: u64 = <models::replication::segments::LogFiles>::size(a0); }
    fn _files(a0: &models::replication::segments::LogFiles, a1: i64, a2: &models::replication::segments::LogSettings) { let _: Vec<(String, u64)> = <models::replication::segments::LogFiles>::files(a0, a1, a2); }
    fn _implemented_traits() where models::replication::segments::LogFiles: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_logsettings(v: &models::replication::segments::LogSettings) { let _: &u64 = &v.segment_bytes; let _: &i64 = &v.segment_ms; let _: &u64 = &v.index_bytes; let _: &u64 = &v.index_interval; let _: &Option<u64> = &v.retention_bytes; let _: &Option<i64> = &v.retention_ms; let _: &bool = &v.deletes; let _: &bool = &v.compacts; let _: &u64 = &v.dirty_ratio; let _: &i64 = &v.compaction_lag_min; let _: &i64 = &v.compaction_lag_max; let _: &i64 = &v.tombstones_ms; let _: &bool = &v.has_horizons; let _: &bool = &v.delays_tombstones; let _: &i64 = &v.delete_delay; let _: &u64 = &v.message_bytes; }
    fn _read<'v>(a0: impl std::ops::Fn(&str) -> Option<&'v str>) { let _: models::replication::segments::LogSettings = <models::replication::segments::LogSettings>::read(a0); }
    fn _implemented_traits() where models::replication::segments::LogSettings: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_marker() { let _: &(u64, u64) = &models::replication::segments::MARKER; } };
const _: () = {
    fn _fields_of_needs(v: &models::replication::segments::Needs) { let _: &Option<sim_core::Instant> = &v.retention; let _: &Option<u64> = &v.compaction; }
    fn _of(a0: &models::replication::segments::LogSettings, a1: sim_core::Instant) { let _: models::replication::segments::Needs = <models::replication::segments::Needs>::of(a0, a1); }
    fn _and(a0: models::replication::segments::Needs, a1: models::replication::segments::Needs) { let _: models::replication::segments::Needs = <models::replication::segments::Needs>::and(a0, a1); }
    fn _implemented_traits() where models::replication::segments::Needs: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _base(a0: &models::replication::segments::Segment) { let _: i64 = <models::replication::segments::Segment>::base(a0); }
    fn _size(a0: &models::replication::segments::Segment) { let _: u64 = <models::replication::segments::Segment>::size(a0); }
    fn _batches(a0: &models::replication::segments::Segment) { let _: &[models::replication::segments::StoredBatch] = <models::replication::segments::Segment>::batches(a0); }
    fn _offset_index(a0: &models::replication::segments::Segment) { let _: &[(i64, u64)] = <models::replication::segments::Segment>::offset_index(a0); }
    fn _time_index(a0: &models::replication::segments::Segment) { let _: &[(i64, i64)] = <models::replication::segments::Segment>::time_index(a0); }
    fn _implemented_traits() where models::replication::segments::Segment: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_standing(v: &models::replication::segments::Standing) { let _: &bool = &v.leads; let _: &models::replication::segments::Bounds = &v.bounds; let _: &i64 = &v.stable; }
    fn _implemented_traits() where models::replication::segments::Standing: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_storedbatch(v: &models::replication::segments::StoredBatch) { let _: &i64 = &v.base; let _: &i64 = &v.last; let _: &i32 = &v.epoch; let _: &i64 = &v.time; let _: &Option<(u32, u16, u32)> = &v.producer; let _: &Option<(u32, u16, u32)> = &v.idempotent; let _: &Option<models::coordinator::TxnResult> = &v.ends; let _: &Option<i64> = &v.horizon; let _: &Vec<models::replication::segments::StoredRecord> = &v.records; }
    fn _bytes(a0: &models::replication::segments::StoredBatch) { let _: u64 = <models::replication::segments::StoredBatch>::bytes(a0); }
    fn _is_empty(a0: &models::replication::segments::StoredBatch) { let _: bool = <models::replication::segments::StoredBatch>::is_empty(a0); }
    fn _implemented_traits() where models::replication::segments::StoredBatch: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_storedrecord(v: &models::replication::segments::StoredRecord) { let _: &i64 = &v.offset; let _: &Option<String> = &v.key; let _: &Option<String> = &v.value; }
    fn _implemented_traits() where models::replication::segments::StoredRecord: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _concerns(a0: models::replication::segments::Task, a1: &models::replication::segments::LogSettings) { let _: bool = <models::replication::segments::Task>::concerns(a0, a1); }
    fn _implemented_traits() where models::replication::segments::Task: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new(a0: sim_core::Instant) { let _: models::replication::segments::Upkeep = <models::replication::segments::Upkeep>::new(a0); }
    fn _arm(a0: &mut models::replication::segments::Upkeep, a1: sim_core::Instant, a2: models::replication::segments::Needs, a3: &models::replication::segments::Intervals) { let _: () = <models::replication::segments::Upkeep>::arm(a0, a1, a2, a3); }
    fn _next(a0: &models::replication::segments::Upkeep, a1: u64) { let _: Option<sim_core::Instant> = <models::replication::segments::Upkeep>::next(a0, a1); }
    fn _fire(a0: &mut models::replication::segments::Upkeep, a1: sim_core::Instant) { let _: _ = <models::replication::segments::Upkeep>::fire(a0, a1); }
    fn _implemented_traits() where models::replication::segments::Upkeep: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_whole() { let _: &u64 = &models::replication::segments::WHOLE; } };
const _: () = { fn _record_bytes(a0: i64, a1: Option<&str>, a2: Option<&str>) { let _: u64 = models::replication::segments::record_bytes(a0, a1, a2); } };
const _: () = { fn _ends_a_fault(a0: &sim_core::Action<models::Kafka>) { let _: bool = models::settle::ends_a_fault(a0); } };
const _: () = { fn _goes_on(a0: &sim_core::Offer<models::Kafka>) { let _: bool = models::settle::goes_on(a0); } };
const _: () = { fn _needs_nobody(a0: &sim_core::Action<models::Kafka>) { let _: bool = models::settle::needs_nobody(a0); } };
const _: () = { fn _next_harmless(a0: &[sim_core::Offer<models::Kafka>]) { let _: Option<&sim_core::Offer<models::Kafka>> = models::settle::next_harmless(a0); } };
const _: () = { fn _settle(a0: &mut models::World<'_>, a1: &mut sim_core::Scratch<models::Kafka>) { let _: () = models::settle::settle(a0, a1); } };
const _: () = { fn _settled(a0: &models::config::Config) { let _: models::World<'_> = models::settle::settled(a0); } };
const _: () = {
    fn _fields_of_image(v: &models::slots::Image) { let _: &models::cluster::Cluster = &v.0; }
    fn _implemented_traits() where models::slots::Image: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _is_cut(a0: &models::slots::Links, a1: models::ids::Node, a2: models::ids::Node) { let _: bool = <models::slots::Links>::is_cut(a0, a1, a2); }
    fn _cut(a0: &models::slots::Links) { let _: &[(models::ids::Node, models::ids::Node)] = <models::slots::Links>::cut(a0); }
    fn _close(a0: &mut models::slots::Links, a1: models::ids::Node, a2: models::ids::Node) { let _: () = <models::slots::Links>::close(a0, a1, a2); }
    fn _open(a0: &mut models::slots::Links, a1: models::ids::Node, a2: models::ids::Node) { let _: () = <models::slots::Links>::open(a0, a1, a2); }
    fn _implemented_traits() where models::slots::Links: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_life(v: &models::slots::Slot) { if let Some(models::slots::Slot::Life { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_image(v: &models::slots::Slot) { if let Some(models::slots::Slot::Image { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_allegiance(v: &models::slots::Slot) { if let Some(models::slots::Slot::Allegiance { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_kafkacontroller(v: &models::slots::Slot) { if let Some(models::slots::Slot::KafkaController { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_replica(v: &models::slots::Slot) { if let Some(models::slots::Slot::Replica { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::Partition = f1; } }
    fn _fields_of_log(v: &models::slots::Slot) { if let Some(models::slots::Slot::Log { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::Partition = f1; } }
    fn _fields_of_client(v: &models::slots::Slot) { if let Some(models::slots::Slot::Client { 0: f0, .. }) = Some(v) { let _: &models::ids::ClientId = f0; } }
    fn _fields_of_queue(v: &models::slots::Slot) { if let Some(models::slots::Slot::Queue { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::ids::Node = f0; let _: &models::ids::Node = f1; let _: &models::message::Lane = f2; } }
    fn _fields_of_raftmanager(v: &models::slots::Slot) { if let Some(models::slots::Slot::RaftManager { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_quorumcontroller(v: &models::slots::Slot) { if let Some(models::slots::Slot::QuorumController { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_zkserver(v: &models::slots::Slot) { if let Some(models::slots::Slot::ZkServer { 0: f0, .. }) = Some(v) { let _: &models::ids::ServerId = f0; } }
    fn _fields_of_zksession(v: &models::slots::Slot) { if let Some(models::slots::Slot::ZkSession { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_coordinator(v: &models::slots::Slot) { if let Some(models::slots::Slot::Coordinator { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::Partition = f1; } }
    fn _fields_of_purgatory(v: &models::slots::Slot) { if let Some(models::slots::Slot::Purgatory { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::Partition = f1; } }
    fn _fields_of_connection(v: &models::slots::Slot) { if let Some(models::slots::Slot::Connection { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::ClientId = f1; } }
    fn _key(a0: models::slots::Slot) { let _: u64 = <models::slots::Slot>::key(a0); }
    fn _kind(a0: &models::slots::Slot) { let _: &'static str = <models::slots::Slot>::kind(a0); }
    fn _implemented_traits() where models::slots::Slot: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_faults(v: &models::slots::Value) { if let Some(models::slots::Value::Faults { 0: f0, .. }) = Some(v) { let _: &models::faults::Faults = f0; } }
    fn _fields_of_links(v: &models::slots::Value) { if let Some(models::slots::Value::Links { 0: f0, .. }) = Some(v) { let _: &models::slots::Links = f0; } }
    fn _fields_of_controller(v: &models::slots::Value) { if let Some(models::slots::Value::Controller { 0: f0, .. }) = Some(v) { let _: &models::kraft::Controller = f0; } }
    fn _fields_of_life(v: &models::slots::Value) { if let Some(models::slots::Value::Life { 0: f0, .. }) = Some(v) { let _: &models::broker::Life = f0; } }
    fn _fields_of_image(v: &models::slots::Value) { if let Some(models::slots::Value::Image { 0: f0, .. }) = Some(v) { let _: &models::slots::Image = f0; } }
    fn _fields_of_replica(v: &models::slots::Value) { if let Some(models::slots::Value::Replica { 0: f0, .. }) = Some(v) { let _: &models::replication::Replica = f0; } }
    fn _fields_of_log(v: &models::slots::Value) { if let Some(models::slots::Value::Log { 0: f0, .. }) = Some(v) { let _: &models::log::Log = f0; } }
    fn _fields_of_client(v: &models::slots::Value) { if let Some(models::slots::Value::Client { 0: f0, .. }) = Some(v) { let _: &models::client::Client = f0; } }
    fn _fields_of_queue(v: &models::slots::Value) { if let Some(models::slots::Value::Queue { 0: f0, .. }) = Some(v) { let _: &sim_core::Queue<models::message::Msg> = f0; } }
    fn _fields_of_ledger(v: &models::slots::Value) { if let Some(models::slots::Value::Ledger { 0: f0, .. }) = Some(v) { let _: &models::ledger::Ledger = f0; } }
    fn _fields_of_zookeeper(v: &models::slots::Value) { if let Some(models::slots::Value::ZooKeeper { 0: f0, .. }) = Some(v) { let _: &Box<models::zookeeper::ZooKeeper> = f0; } }
    fn _fields_of_allegiance(v: &models::slots::Value) { if let Some(models::slots::Value::Allegiance { 0: f0, .. }) = Some(v) { let _: &models::kafka_controller::Allegiance = f0; } }
    fn _fields_of_kafkacontroller(v: &models::slots::Value) { if let Some(models::slots::Value::KafkaController { 0: f0, .. }) = Some(v) { let _: &Box<models::kafka_controller::KafkaController> = f0; } }
    fn _fields_of_raftmanager(v: &models::slots::Value) { if let Some(models::slots::Value::RaftManager { 0: f0, .. }) = Some(v) { let _: &Box<models::control::raft_host::RaftManager> = f0; } }
    fn _fields_of_quorumcontroller(v: &models::slots::Value) { if let Some(models::slots::Value::QuorumController { 0: f0, .. }) = Some(v) { let _: &Box<models::control::raft_host::QuorumController> = f0; } }
    fn _fields_of_committed(v: &models::slots::Value) { if let Some(models::slots::Value::Committed { 0: f0, .. }) = Some(v) { let _: &Box<models::control::raft_host::Committed> = f0; } }
    fn _fields_of_zkserver(v: &models::slots::Value) { if let Some(models::slots::Value::ZkServer { 0: f0, .. }) = Some(v) { let _: &Box<models::state::ensemble::ZkServer> = f0; } }
    fn _fields_of_zksession(v: &models::slots::Value) { if let Some(models::slots::Value::ZkSession { 0: f0, .. }) = Some(v) { let _: &Box<models::state::ensemble::ZkSession> = f0; } }
    fn _fields_of_agreed(v: &models::slots::Value) { if let Some(models::slots::Value::Agreed { 0: f0, .. }) = Some(v) { let _: &Box<models::state::ensemble::Agreed> = f0; } }
    fn _fields_of_coordinator(v: &models::slots::Value) { if let Some(models::slots::Value::Coordinator { 0: f0, .. }) = Some(v) { let _: &Box<models::state::coordinator::Coordinator> = f0; } }
    fn _fields_of_purgatory(v: &models::slots::Value) { if let Some(models::slots::Value::Purgatory { 0: f0, .. }) = Some(v) { let _: &Box<models::state::coordinator::Purgatory> = f0; } }
    fn _fields_of_connection(v: &models::slots::Value) { if let Some(models::slots::Value::Connection { 0: f0, .. }) = Some(v) { let _: &models::state::sender::Connection = f0; } }
    fn _implemented_traits() where models::slots::Value: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _lanes(a0: &models::config::Config) { let _: Vec<(models::ids::Node, models::ids::Node, models::message::Lane)> = models::slots::lanes(a0); } };
const _: () = { fn _lanes_at(a0: &models::config::Config, a1: models::ids::Node) { let _: _ = models::slots::lanes_at(a0, a1); } };
const _: () = { fn _lanes_between(a0: &models::config::Config, a1: models::ids::Node, a2: models::ids::Node) { let _: _ = models::slots::lanes_between(a0, a1, a2); } };
const _: () = { fn _layout(a0: &models::config::Config) { let _: Vec<(models::slots::Slot, models::slots::Value)> = models::slots::layout(a0); } };
const _: () = { fn _outbound(a0: &models::config::Config, a1: models::ids::BrokerId) { let _: Vec<models::slots::Slot> = models::slots::outbound(a0, a1); } };
const _: () = {
    fn _fields_of_application(v: &models::state::application::Application) { let _: &models::state::application::Network = &v.network; let _: &models::state::application::Job = &v.job; }
    fn _new(a0: &models::config::Config, a1: models::ids::ClientId) { let _: Option<models::state::application::Application> = <models::state::application::Application>::new(a0, a1); }
    fn _is_idle(a0: &models::state::application::Application) { let _: bool = <models::state::application::Application>::is_idle(a0); }
    fn _implemented_traits() where models::state::application::Application: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_sent(v: &models::state::application::Attempt) { if let Some(models::state::application::Attempt::Sent { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &i16 = f1; } }
    fn _implemented_traits() where models::state::application::Attempt: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_member(v: &models::state::application::Job) { if let Some(models::state::application::Job::Member { 0: f0, .. }) = Some(v) { let _: &models::state::application::Subscriber = f0; } }
    fn _fields_of_producer(v: &models::state::application::Job) { if let Some(models::state::application::Job::Producer { 0: f0, .. }) = Some(v) { let _: &models::state::application::Numbering = f0; } }
    fn _fields_of_processor(v: &models::state::application::Job) { if let Some(models::state::application::Job::Processor { 0: f0, .. }) = Some(v) { let _: &Box<models::state::application::Processor> = f0; } }
    fn _subscriber(a0: &models::state::application::Job) { let _: Option<&models::state::application::Subscriber> = <models::state::application::Job>::subscriber(a0); }
    fn _numbering(a0: &models::state::application::Job) { let _: Option<&models::state::application::Numbering> = <models::state::application::Job>::numbering(a0); }
    fn _implemented_traits() where models::state::application::Job: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_network(v: &models::state::application::Network) { let _: &std::collections::BTreeMap<models::ids::Partition, (models::ids::BrokerId, models::ids::LeaderEpoch)> = &v.leaders; let _: &Option<models::ids::Partition> = &v.lookup; let _: &Option<models::ids::BrokerId> = &v.asked; let _: &models::message::coordination::Turn = &v.turn; }
    fn _implemented_traits() where models::state::application::Network: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_numbering(v: &models::state::application::Numbering) { let _: &Option<models::coordinator::txn::Producer> = &v.producer; let _: &u32 = &v.taken; let _: &Vec<models::state::application::Unacked> = &v.batches; let _: &std::collections::BTreeMap<models::ids::Partition, models::state::application::Sequences> = &v.sequences; let _: &u8 = &v.ended; let _: &std::collections::BTreeSet<models::ids::Partition> = &v.added; let _: &Option<models::state::application::TxnRequest> = &v.request; let _: &bool = &v.failed; }
    fn _take_sequence(a0: &mut models::state::application::Numbering, a1: models::ids::Partition) { let _: i32 = <models::state::application::Numbering>::take_sequence(a0, a1); }
    fn _continue_as(a0: &mut models::state::application::Numbering, a1: models::coordinator::txn::Producer) { let _: () = <models::state::application::Numbering>::continue_as(a0, a1); }
    fn _implemented_traits() where models::state::application::Numbering: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_at(v: &models::state::application::Position) { if let Some(models::state::application::Position::At { 0: f0, .. }) = Some(v) { let _: &models::ids::Offset = f0; } }
    fn _offset(a0: models::state::application::Position) { let _: Option<models::ids::Offset> = <models::state::application::Position>::offset(a0); }
    fn _implemented_traits() where models::state::application::Position: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_end(v: &models::state::application::Processing) { if let Some(models::state::application::Processing::End { 0: f0, .. }) = Some(v) { let _: &models::coordinator::TxnResult = f0; } }
    fn _implemented_traits() where models::state::application::Processing: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_processor(v: &models::state::application::Processor) { let _: &models::state::application::Subscriber = &v.subscriber; let _: &models::state::application::Numbering = &v.numbering; let _: &Option<(models::fact::Polled, models::state::application::Processing)> = &v.transaction; }
    fn _implemented_traits() where models::state::application::Processor: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_sequences(v: &models::state::application::Sequences) { let _: &i32 = &v.next; let _: &i32 = &v.acked; }
    fn _implemented_traits() where models::state::application::Sequences: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_subscriber(v: &models::state::application::Subscriber) { let _: &bool = &v.started; let _: &models::coordinator::group::member::Member = &v.member; let _: &std::collections::BTreeMap<models::ids::Partition, models::state::application::Position> = &v.positions; let _: &Option<models::state::application::Task> = &v.task; let _: &bool = &v.heartbeat_due; }
    fn _has_stopped(a0: &models::state::application::Subscriber) { let _: bool = <models::state::application::Subscriber>::has_stopped(a0); }
    fn _implemented_traits() where models::state::application::Subscriber: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_end(v: &models::state::application::Task) { if let Some(models::state::application::Task::End { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_read(v: &models::state::application::Task) { if let Some(models::state::application::Task::Read { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::Offset = f1; } }
    fn _fields_of_commit(v: &models::state::application::Task) { if let Some(models::state::application::Task::Commit { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::Offset = f1; } }
    fn _implemented_traits() where models::state::application::Task: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_add(v: &models::state::application::TxnRequest) { if let Some(models::state::application::TxnRequest::Add { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_end(v: &models::state::application::TxnRequest) { if let Some(models::state::application::TxnRequest::End { 0: f0, .. }) = Some(v) { let _: &models::coordinator::TxnResult = f0; } }
    fn _implemented_traits() where models::state::application::TxnRequest: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_unacked(v: &models::state::application::Unacked) { let _: &models::ids::Partition = &v.partition; let _: &models::ids::RecordId = &v.record; let _: &i32 = &v.sequence; let _: &models::state::application::Attempt = &v.attempt; }
    fn _implemented_traits() where models::state::application::Unacked: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_group<G, T>(v: &models::state::coordinator::Alarm<G, T>) { if let Some(models::state::coordinator::Alarm::Group { 0: f0, 1: f1, .. }) = Some(v) { let _: &G = f0; let _: &models::coordinator::group::Timer = f1; } }
    fn _fields_of_append<G, T>(v: &models::state::coordinator::Alarm<G, T>) { if let Some(models::state::coordinator::Alarm::Append { 0: f0, 1: f1, .. }) = Some(v) { let _: &G = f0; let _: &models::coordinator::RequestId = f1; } }
    fn _fields_of_transaction<G, T>(v: &models::state::coordinator::Alarm<G, T>) { if let Some(models::state::coordinator::Alarm::Transaction { 0: f0, 1: f1, .. }) = Some(v) { let _: &T = f0; let _: &models::coordinator::txn::Timer = f1; } }
    fn _fields_of_markers<G, T>(v: &models::state::coordinator::Alarm<G, T>) { if let Some(models::state::coordinator::Alarm::Markers { 0: f0, .. }) = Some(v) { let _: &T = f0; } }
};
const _: () = {
    fn _fields_of_client(v: &models::state::coordinator::Caller) { if let Some(models::state::coordinator::Caller::Client { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::ClientId = f0; let _: &models::message::coordination::Turn = f1; } }
    fn _fields_of_leader(v: &models::state::coordinator::Caller) { if let Some(models::state::coordinator::Caller::Leader { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::message::coordination::Verification = f1; } }
    fn _implemented_traits() where models::state::coordinator::Caller: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_contact(v: &models::state::coordinator::Contact) { let _: &String = &v.id; let _: &u8 = &v.ids; let _: &Option<i32> = &v.steady; }
    fn _implemented_traits() where models::state::coordinator::Contact: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_coordinator<G: std::cmp::Ord, T: std::cmp::Ord>(v: &models::state::coordinator::Coordinator<G, T>) { let _: &Option<models::ids::LeaderEpoch> = &v.epoch; let _: &std::collections::BTreeMap<G, models::state::coordinator::HostedGroup> = &v.groups; let _: &std::collections::BTreeMap<T, models::state::coordinator::HostedTransaction> = &v.transactions; let _: &std::collections::VecDeque<(models::ids::Offset, models::state::coordinator::Owner<G, T>)> = &v.writes; let _: &models::state::coordinator::InSlot = &v.slot; let _: &std::collections::BTreeMap<models::state::coordinator::Alarm<G, T>, sim_core::Instant> = &v.deadlines; }
    fn _extend_sessions<G: std::cmp::Ord, T: std::cmp::Ord>(a0: &mut models::state::coordinator::Coordinator<G, T>, a1: sim_core::Span) { let _: () = <models::state::coordinator::Coordinator<G, T>>::extend_sessions(a0, a1); }
};
const _: () = {
    fn _fields_of_sent(v: &models::state::coordinator::Delivery) { if let Some(models::state::coordinator::Delivery::Sent { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _implemented_traits() where models::state::coordinator::Delivery: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_heldcommit(v: &models::state::coordinator::HeldCommit) { let _: &(models::ids::BrokerId, models::message::coordination::Verification) = &v.asked; let _: &models::ids::GroupIndex = &v.group; let _: &models::coordinator::RequestId = &v.request; let _: &models::coordinator::group::Commit = &v.commit; }
    fn _implemented_traits() where models::state::coordinator::HeldCommit: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_hostedgroup(v: &models::state::coordinator::HostedGroup) { let _: &models::coordinator::group::Group = &v.group; let _: &std::collections::BTreeSet<models::coordinator::group::Timer> = &v.timers; let _: &std::collections::BTreeMap<models::ids::ClientId, models::state::coordinator::Contact> = &v.clients; }
    fn _implemented_traits() where models::state::coordinator::HostedGroup: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_hostedtransaction(v: &models::state::coordinator::HostedTransaction) { let _: &models::coordinator::txn::Transaction = &v.transaction; let _: &Option<models::state::coordinator::Caller> = &v.caller; let _: &std::collections::BTreeMap<models::ids::Partition, (models::coordinator::txn::Marker, models::state::coordinator::Delivery)> = &v.markers; }
    fn _implemented_traits() where models::state::coordinator::HostedTransaction: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_inslot(v: &models::state::coordinator::InSlot) { let _: &bool = &v.frozen; let _: &bool = &v.loading; let _: &std::collections::BTreeSet<models::ids::ClientId> = &v.stopped; let _: &Vec<models::state::coordinator::HeldCommit> = &v.commits; let _: &models::state::coordinator::Purgatory = &v.purgatory; let _: &Option<models::state::coordinator::Leftover> = &v.leftover; }
    fn _implemented_traits() where models::state::coordinator::InSlot: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_cache(v: &models::state::coordinator::Leftover) { if let Some(models::state::coordinator::Leftover::Cache { 0: f0, .. }) = Some(v) { let _: &models::ids::LeaderEpoch = f0; } }
    fn _implemented_traits() where models::state::coordinator::Leftover: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_group<G, T>(v: &models::state::coordinator::Owner<G, T>) { if let Some(models::state::coordinator::Owner::Group { 0: f0, .. }) = Some(v) { let _: &G = f0; } }
    fn _fields_of_transaction<G, T>(v: &models::state::coordinator::Owner<G, T>) { if let Some(models::state::coordinator::Owner::Transaction { 0: f0, .. }) = Some(v) { let _: &T = f0; } }
};
const _: () = {
    fn _fields_of_purgatory(v: &models::state::coordinator::Purgatory) { let _: &Vec<(models::ids::BrokerId, models::message::coordination::Verification)> = &v.batches; let _: &Vec<(models::ids::BrokerId, models::message::coordination::Marking, models::ids::Offset)> = &v.markers; }
    fn _implemented_traits() where models::state::coordinator::Purgatory: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_agreed(v: &models::state::ensemble::Agreed) { let _: &models::zab::Ledger = &v.0; }
    fn _implemented_traits() where models::state::ensemble::Agreed: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_zkserver(v: &models::state::ensemble::ZkServer) { let _: &models::zab::Member = &v.member; let _: &models::zab::Log = &v.log; let _: &models::zookeeper::ZooKeeper = &v.tree; let _: &sim_core::Timers<models::actions::Timer> = &v.timers; let _: &models::kraft::Silences = &v.silent; }
    fn _new(a0: &models::config::Config, a1: models::zab::Member, a2: models::zab::Log) { let _: models::state::ensemble::ZkServer = <models::state::ensemble::ZkServer>::new(a0, a1, a2); }
    fn _is_settled(a0: &models::state::ensemble::ZkServer) { let _: bool = <models::state::ensemble::ZkServer>::is_settled(a0); }
    fn _is_patient(a0: &models::state::ensemble::ZkServer) { let _: bool = <models::state::ensemble::ZkServer>::is_patient(a0); }
    fn _leads(a0: &models::state::ensemble::ZkServer) { let _: bool = <models::state::ensemble::ZkServer>::leads(a0); }
    fn _mark(a0: &mut models::state::ensemble::ZkServer, a1: models::actions::Mark) { let _: () = <models::state::ensemble::ZkServer>::mark(a0, a1); }
    fn _implemented_traits() where models::state::ensemble::ZkServer: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_zksession(v: &models::state::ensemble::ZkSession) { let _: &sim_core::Timers<models::actions::Timer> = &v.timers; }
    fn _mark(a0: &mut models::state::ensemble::ZkSession, a1: models::actions::Mark) { let _: () = <models::state::ensemble::ZkSession>::mark(a0, a1); }
    fn _implemented_traits() where models::state::ensemble::ZkSession: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_commits(v: &models::state::remarks::Commits) { let _: &std::collections::BTreeMap<(models::ids::GroupIndex, models::ids::Partition), models::ids::Offset> = &v.offsets; let _: &std::collections::BTreeMap<(models::ids::ClientId, u8), models::fact::Ending> = &v.transactions; let _: &std::collections::BTreeMap<(models::ids::ClientId, u8), models::fact::Polled> = &v.inputs; let _: &std::collections::BTreeSet<models::ids::RecordId> = &v.read; }
    fn _implemented_traits() where models::state::remarks::Commits: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_batch(v: &models::state::sender::Batch) { let _: &models::ids::Partition = &v.partition; let _: &models::message::Records = &v.records; let _: &u32 = &v.bytes; let _: &bool = &v.closed; let _: &Option<models::actions::BatchTimer> = &v.pause; let _: &u8 = &v.attempts; let _: &Option<models::message::Code> = &v.error; let _: &Option<models::terms::Stamp> = &v.stamp; let _: &bool = &v.renumbered; let _: &bool = &v.tracked; let _: &bool = &v.expired; }
    fn _first(a0: &models::state::sender::Batch) { let _: models::ids::RecordId = <models::state::sender::Batch>::first(a0); }
    fn _implemented_traits() where models::state::sender::Batch: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_connection(v: &models::state::sender::Connection) { let _: &Vec<(models::ids::Partition, models::ids::RecordId, Option<models::terms::PartitionResult>)> = &v.batches; }
    fn _is_complete(a0: &models::state::sender::Connection) { let _: bool = <models::state::sender::Connection>::is_complete(a0); }
    fn _implemented_traits() where models::state::sender::Connection: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_metadata(v: &models::state::sender::Metadata) { let _: &models::ids::TopicId = &v.id; let _: &Vec<models::ids::Partition> = &v.partitions; let _: &std::collections::BTreeMap<models::ids::Partition, models::ids::BrokerId> = &v.leaders; let _: &std::collections::BTreeMap<models::ids::Partition, models::ids::LeaderEpoch> = &v.epochs; let _: &bool = &v.outdated; let _: &Option<models::ids::BrokerId> = &v.asked; let _: &models::ids::Brokers = &v.unreachable; }
    fn _implemented_traits() where models::state::sender::Metadata: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_sender(v: &models::state::sender::Sender) { let _: &models::ids::TopicIndex = &v.topic; let _: &u32 = &v.left; let _: &models::message::producing::Then = &v.then; let _: &Vec<models::message::producing::Record> = &v.unplaced; let _: &models::state::sender::Metadata = &v.metadata; let _: &models::state::sender::Sticky = &v.sticky; let _: &std::collections::BTreeMap<models::ids::Partition, std::collections::VecDeque<models::state::sender::Batch>> = &v.queues; let _: &std::collections::BTreeMap<models::ids::BrokerId, std::collections::VecDeque<Vec<models::state::sender::Batch>>> = &v.requests; let _: &Vec<models::state::sender::Batch> = &v.stranded; let _: &Option<models::coordinator::txn::Producer> = &v.producer; let _: &std::collections::BTreeMap<models::ids::Partition, models::state::sender::Sequences> = &v.sequences; }
    fn _new(a0: models::ids::TopicIndex, a1: u32, a2: Option<i64>) { let _: models::state::sender::Sender = <models::state::sender::Sender>::new(a0, a1, a2); }
    fn _in_flight(a0: &models::state::sender::Sender) { let _: _ = <models::state::sender::Sender>::in_flight(a0); }
    fn _batches(a0: &models::state::sender::Sender) { let _: _ = <models::state::sender::Sender>::batches(a0); }
    fn _records(a0: &models::state::sender::Sender) { let _: _ = <models::state::sender::Sender>::records(a0); }
    fn _is_idle(a0: &models::state::sender::Sender) { let _: bool = <models::state::sender::Sender>::is_idle(a0); }
    fn _implemented_traits() where models::state::sender::Sender: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_sequences(v: &models::state::sender::Sequences) { let _: &i16 = &v.epoch; let _: &i32 = &v.next; let _: &i32 = &v.acked; let _: &Option<i32> = &v.unresolved; }
    fn _implemented_traits() where models::state::sender::Sequences: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_sticky(v: &models::state::sender::Sticky) { let _: &Option<models::ids::Partition> = &v.partition; let _: &u32 = &v.bytes; let _: &u32 = &v.next; }
    fn _implemented_traits() where models::state::sender::Sticky: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::terms::Choice: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_data(v: &models::terms::Header) { if let Some(models::terms::Header::Data { 0: f0, .. }) = Some(v) { let _: &models::terms::Stamp = f0; } }
    fn _fields_of_marker(v: &models::terms::Header) { if let Some(models::terms::Header::Marker { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::coordinator::txn::Marker = f0; let _: &models::ids::LeaderEpoch = f1; } }
    fn _fields_of_group(v: &models::terms::Header) { if let Some(models::terms::Header::Group { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::GroupIndex = f0; let _: &Vec<models::coordinator::group::Entry> = f1; } }
    fn _fields_of_transaction(v: &models::terms::Header) { if let Some(models::terms::Header::Transaction { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::TransactionIndex = f0; let _: &Option<models::coordinator::txn::Metadata> = f1; } }
    fn _fields_of_offsets(v: &models::terms::Header) { if let Some(models::terms::Header::Offsets { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::ids::GroupIndex = f0; let _: &Vec<models::coordinator::group::Entry> = f1; let _: &models::coordinator::txn::Producer = f2; } }
    fn _label(a0: &models::terms::Header) { let _: models::ids::RecordId = <models::terms::Header>::label(a0); }
    fn _implemented_traits() where models::terms::Header: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
