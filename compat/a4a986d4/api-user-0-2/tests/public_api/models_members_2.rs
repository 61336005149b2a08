//! Uses each public member of `models` with its types. Generated.

const _: () = {
    fn _fields_of_transaction(v: &models::coordinator::txn::Transaction) { let _: &Option<models::coordinator::txn::Metadata> = &v.metadata; }
    fn _load(a0: Option<models::coordinator::txn::Metadata>, a1: &models::coordinator::txn::Context<'_>) { let _: (models::coordinator::txn::Transaction, Vec<models::coordinator::txn::Effect>) = <models::coordinator::txn::Transaction>::load(a0, a1); }
    fn _handle(a0: &mut models::coordinator::txn::Transaction, a1: models::coordinator::txn::Input, a2: &models::coordinator::txn::Context<'_>) { let _: Vec<models::coordinator::txn::Effect> = <models::coordinator::txn::Transaction>::handle(a0, a1, a2); }
    fn _is_pending(a0: &models::coordinator::txn::Transaction) { let _: bool = <models::coordinator::txn::Transaction>::is_pending(a0); }
    fn _implemented_traits() where models::coordinator::txn::Transaction: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_prepared(v: &models::coordinator::txn::TransactionState) { if let Some(models::coordinator::txn::TransactionState::Prepared { 0: f0, .. }) = Some(v) { let _: &models::coordinator::TxnResult = f0; } }
    fn _fields_of_complete(v: &models::coordinator::txn::TransactionState) { if let Some(models::coordinator::txn::TransactionState::Complete { 0: f0, .. }) = Some(v) { let _: &models::coordinator::TxnResult = f0; } }
    fn _name(a0: models::coordinator::txn::TransactionState) { let _: &'static str = <models::coordinator::txn::TransactionState>::name(a0); }
    fn _implemented_traits() where models::coordinator::txn::TransactionState: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::coordinator::txn::Version: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::fact::Ending: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_wrote(v: &models::fact::Fact) { if let Some(models::fact::Fact::Wrote { 0: f0, .. }) = Some(v) { let _: &Box<models::cluster::LogRecord> = f0; } }
    fn _fields_of_decided(v: &models::fact::Fact) { if let Some(models::fact::Fact::Decided { partition: f0, leader: f1, epoch: f2, electable: f3, admitted: f4, choice: f5, moved: f6, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &Option<models::ids::BrokerId> = f1; let _: &models::ids::LeaderEpoch = f2; let _: &models::ids::Brokers = f3; let _: &models::ids::Brokers = f4; let _: &models::terms::Choice = f5; let _: &Option<models::fact::Moved> = f6; } }
    fn _fields_of_assigned(v: &models::fact::Fact) { if let Some(models::fact::Fact::Assigned { partition: f0, electable: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::Brokers = f1; } }
    fn _fields_of_registered(v: &models::fact::Fact) { if let Some(models::fact::Fact::Registered { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::BrokerEpoch = f1; } }
    fn _fields_of_led(v: &models::fact::Fact) { if let Some(models::fact::Fact::Led { partition: f0, topic: f1, epoch: f2, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::TopicId = f1; let _: &models::ids::LeaderEpoch = f2; } }
    fn _fields_of_committed(v: &models::fact::Fact) { if let Some(models::fact::Fact::Committed { partition: f0, topic: f1, epoch: f2, isr: f3, min_isr: f4, quorum: f5, high_watermark: f6, records: f7, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::TopicId = f1; let _: &models::ids::LeaderEpoch = f2; let _: &u8 = f3; let _: &u8 = f4; let _: &models::ids::Brokers = f5; let _: &models::ids::Offset = f6; let _: &_ = f7; } }
    fn _fields_of_promised(v: &models::fact::Fact) { if let Some(models::fact::Fact::Promised { partition: f0, isr: f1, min_isr: f2, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::Brokers = f1; let _: &u8 = f2; } }
    fn _fields_of_tooklate(v: &models::fact::Fact) { if let Some(models::fact::Fact::TookLate { partition: f0, epoch: f1, newest: f2, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::LeaderEpoch = f1; let _: &models::ids::LeaderEpoch = f2; } }
    fn _fields_of_acked(v: &models::fact::Fact) { if let Some(models::fact::Fact::Acked { partition: f0, acks: f1, base: f2, records: f3, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::message::Acks = f1; let _: &models::ids::Offset = f2; let _: &models::message::Records = f3; } }
    fn _fields_of_gaveup(v: &models::fact::Fact) { if let Some(models::fact::Fact::GaveUp { first: f0, rest: f1, code: f2, last: f3, .. }) = Some(v) { let _: &models::ids::RecordId = f0; let _: &models::message::Records = f1; let _: &Option<models::message::Code> = f2; let _: &Option<models::message::Code> = f3; } }
    fn _fields_of_delivered(v: &models::fact::Fact) { if let Some(models::fact::Fact::Delivered { partition: f0, topic: f1, from: f2, records: f3, end: f4, shown: f5, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::TopicId = f1; let _: &models::ids::BrokerId = f2; let _: &_ = f3; let _: &models::ids::Offset = f4; let _: &models::ids::Offset = f5; } }
    fn _fields_of_startedover(v: &models::fact::Fact) { if let Some(models::fact::Fact::StartedOver { partition: f0, from: f1, position: f2, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::BrokerId = f1; let _: &models::ids::Offset = f2; } }
    fn _fields_of_skipped(v: &models::fact::Fact) { if let Some(models::fact::Fact::Skipped { partition: f0, at: f1, known: f2, found: f3, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::Offset = f1; let _: &models::ids::RecordId = f2; let _: &models::ids::RecordId = f3; } }
    fn _fields_of_endtold(v: &models::fact::Fact) { if let Some(models::fact::Fact::EndTold { partition: f0, end: f1, before: f2, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::Offset = f1; let _: &models::ids::Offset = f2; } }
    fn _fields_of_truncated(v: &models::fact::Fact) { if let Some(models::fact::Fact::Truncated { partition: f0, to: f1, covered: f2, records: f3, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::Offset = f1; let _: &models::ids::Offset = f2; let _: &_ = f3; } }
    fn _fields_of_lost(v: &models::fact::Fact) { if let Some(models::fact::Fact::Lost { partition: f0, from: f1, records: f2, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::Offset = f1; let _: &_ = f2; } }
    fn _fields_of_isrproposed(v: &models::fact::Fact) { if let Some(models::fact::Fact::IsrProposed { partition: f0, isr: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::Brokers = f1; } }
    fn _fields_of_ordered(v: &models::fact::Fact) { if let Some(models::fact::Fact::Ordered { 0: f0, .. }) = Some(v) { let _: &Result<(), models::message::Code> = f0; } }
    fn _fields_of_deleted(v: &models::fact::Fact) { if let Some(models::fact::Fact::Deleted { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_dropped(v: &models::fact::Fact) { if let Some(models::fact::Fact::Dropped { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_writtenby(v: &models::fact::Fact) { if let Some(models::fact::Fact::WrittenBy { author: f0, current: f1, .. }) = Some(v) { let _: &models::ids::ControllerEpoch = f0; let _: &models::ids::ControllerEpoch = f1; } }
    fn _fields_of_purged(v: &models::fact::Fact) { if let Some(models::fact::Fact::Purged { partition: f0, topic: f1, below: f2, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::TopicId = f1; let _: &models::ids::Offset = f2; } }
    fn _fields_of_forgotten(v: &models::fact::Fact) { if let Some(models::fact::Fact::Forgotten { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::Offset = f1; } }
    fn _fields_of_progress(v: &models::fact::Fact) { if let Some(models::fact::Fact::Progress { 0: f0, .. }) = Some(v) { let _: &models::fact::Progress = f0; } }
    fn _partition(a0: &models::fact::Fact) { let _: Option<models::ids::Partition> = <models::fact::Fact>::partition(a0); }
    fn _topic(a0: &models::fact::Fact) { let _: Option<(models::ids::Partition, models::ids::TopicId)> = <models::fact::Fact>::topic(a0); }
    fn _implemented_traits() where models::fact::Fact: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_moved(v: &models::fact::Moved) { let _: &u8 = &v.before; let _: &u8 = &v.after; let _: &u8 = &v.replicas; }
    fn _implemented_traits() where models::fact::Moved: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_polled(v: &models::fact::Polled) { let _: &models::ids::Partition = &v.partition; let _: &models::ids::Offset = &v.from; let _: &models::ids::Offset = &v.end; }
    fn _implemented_traits() where models::fact::Polled: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_offsetcommitted(v: &models::fact::Progress) { if let Some(models::fact::Progress::OffsetCommitted { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::ids::GroupIndex = f0; let _: &models::ids::Partition = f1; let _: &models::ids::Offset = f2; } }
    fn _fields_of_commit(v: &models::fact::Progress) { if let Some(models::fact::Progress::Commit { 0: f0, 1: f1, .. }) = Some(v) { let _: &u8 = f0; let _: &models::fact::Ending = f1; } }
    fn _fields_of_processing(v: &models::fact::Progress) { if let Some(models::fact::Progress::Processing { 0: f0, 1: f1, .. }) = Some(v) { let _: &u8 = f0; let _: &models::fact::Polled = f1; } }
    fn _fields_of_readcommitted(v: &models::fact::Progress) { if let Some(models::fact::Progress::ReadCommitted { 0: f0, .. }) = Some(v) { let _: &models::ids::RecordId = f0; } }
    fn _implemented_traits() where models::fact::Progress: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_stored(v: &models::fact::Stored) { let _: &models::ids::Offset = &v.offset; let _: &models::ids::RecordId = &v.record; let _: &models::ids::LeaderEpoch = &v.epoch; }
    fn _implemented_traits() where models::fact::Stored: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _constant_all() { let _: &&'static [models::faults::Fault] = &<models::faults::Fault>::ALL; }
    fn _name(a0: models::faults::Fault) { let _: &'static str = <models::faults::Fault>::name(a0); }
    fn _about(a0: models::faults::Fault) { let _: &'static str = <models::faults::Fault>::about(a0); }
    fn _implemented_traits() where models::faults::Fault: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _unlimited() { let _: models::faults::Faults = <models::faults::Faults>::unlimited(); }
    fn _left(a0: &models::faults::Faults, a1: models::faults::Fault) { let _: sim_core::Budget = <models::faults::Faults>::left(a0, a1); }
    fn _set(a0: &mut models::faults::Faults, a1: models::faults::Fault, a2: sim_core::Budget) { let _: () = <models::faults::Faults>::set(a0, a1, a2); }
    fn _with(a0: models::faults::Faults, a1: models::faults::Fault, a2: u8) { let _: models::faults::Faults = <models::faults::Faults>::with(a0, a1, a2); }
    fn _spend(a0: &mut models::faults::Faults, a1: models::faults::Fault) { let _: () = <models::faults::Faults>::spend(a0, a1); }
    fn _iter(a0: &models::faults::Faults) { let _: _ = <models::faults::Faults>::iter(a0); }
    fn _implemented_traits() where models::faults::Faults: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::features::BounceDetection: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::ExpiredController: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_features(v: &models::features::Features) { let _: &models::features::Truncation = &v.truncation; let _: &models::features::TruncateOn = &v.truncate_on; let _: &models::features::Switch = &v.truncation_epoch; let _: &models::features::LongerFollower = &v.longer_follower; let _: &models::features::Switch = &v.hw_file_complete; let _: &models::features::Switch = &v.epoch_on_election; let _: &models::features::Switch = &v.epoch_by_format; let _: &models::features::Switch = &v.epoch_trim_at_end; let _: &models::features::Switch = &v.diverging_fetch; let _: &models::features::Switch = &v.fetch_epoch; let _: &models::features::Switch = &v.fetched_epoch; let _: &models::features::Switch = &v.producer_state; let _: &models::features::Switch = &v.isr_epoch_start; let _: &models::features::Switch = &v.isr_high_watermark; let _: &models::features::Switch = &v.isr_version; let _: &models::features::Switch = &v.isr_idempotent; let _: &models::features::MaximalIsr = &v.maximal_isr; let _: &models::features::IsrEligible = &v.isr_eligible; let _: &models::features::Switch = &v.isr_broker_epoch; let _: &models::features::FollowerState = &v.follower_state; let _: &models::features::HwRecheck = &v.hw_recheck; let _: &models::features::FollowerEnds = &v.follower_ends; let _: &models::features::Switch = &v.hw_min_isr; let _: &models::features::Switch = &v.effective_min_isr; let _: &models::features::Switch = &v.elr; let _: &models::features::Switch = &v.elr_cleared; let _: &models::features::Switch = &v.elr_kept_by_report; let _: &models::features::Switch = &v.elr_assigned; let _: &models::features::Switch = &v.elr_leaderless; let _: &models::features::UncleanShutdown = &v.unclean_shutdown; let _: &models::features::Switch = &v.unclean_setting; let _: &models::features::Switch = &v.last_known_acceptable; let _: &models::features::Switch = &v.last_known_at_loss; let _: &models::features::Switch = &v.shrink_keeps_epoch; let _: &models::features::Switch = &v.fence_one_at_a_time; let _: &models::features::Switch = &v.consumer_epoch; let _: &models::features::RedirectBy = &v.redirect_by; let _: &models::features::RedirectTo = &v.redirect_to; let _: &models::features::Switch = &v.out_of_range_asks_leader; let _: &models::features::Switch = &v.leader_in_errors; let _: &models::features::Switch = &v.growing_backoff; let _: &models::features::ReadBounds = &v.read_bounds; let _: &models::features::Switch = &v.end_offset_gate; let _: &models::features::Switch = &v.marker_after_loading; let _: &models::features::Switch = &v.stopping_steps_down; let _: &models::features::UnfenceAt = &v.unfence_at; let _: &models::features::ShutdownTarget = &v.shutdown_target; let _: &models::features::Switch = &v.fenced_sessions; let _: &models::features::Switch = &v.periodic_tasks; let _: &models::features::TopicIdentity = &v.topic_identity; let _: &models::features::Switch = &v.fetched_topic_id; let _: &models::features::StrayCleanup = &v.stray_cleanup; let _: &models::features::IsrOrder = &v.isr_order; let _: &models::features::Switch = &v.directories; let _: &models::features::ReassignmentCompletion = &v.reassignment_completion; let _: &models::features::IsrAuthority = &v.isr_authority; let _: &models::features::IsrCasFailure = &v.isr_cas_failure; let _: &models::features::Switch = &v.control_controller_epoch; let _: &models::features::Switch = &v.control_broker_epoch; let _: &models::features::BounceDetection = &v.bounce_detection; let _: &models::features::Switch = &v.stop_replica_epoch; let _: &models::features::ZkWriteFencing = &v.zk_write_fencing; let _: &models::features::Switch = &v.isr_unassigned; let _: &models::features::Switch = &v.reassignment_epoch; let _: &models::features::ReassignmentIsr = &v.reassignment_isr; let _: &models::features::Switch = &v.reassignment_leader; let _: &models::features::ExpiredController = &v.expired_controller; let _: &models::features::Switch = &v.stop_replica_same_epoch; let _: &models::features::Switch = &v.stop_replica_answers; let _: &models::features::Switch = &v.elected_controller_starts; let _: &models::features::Switch = &v.reassignment_in_sync; }
    fn _constant_kraft_4_4() { let _: &models::features::Features = &<models::features::Features>::KRAFT_4_4; }
    fn _constant_kraft_4_3() { let _: &models::features::Features = &<models::features::Features>::KRAFT_4_3; }
    fn _constant_kraft_4_2() { let _: &models::features::Features = &<models::features::Features>::KRAFT_4_2; }
    fn _constant_kraft_4_1() { let _: &models::features::Features = &<models::features::Features>::KRAFT_4_1; }
    fn _constant_kraft_4_0() { let _: &models::features::Features = &<models::features::Features>::KRAFT_4_0; }
    fn _constant_kraft_3_9() { let _: &models::features::Features = &<models::features::Features>::KRAFT_3_9; }
    fn _constant_kraft_3_8() { let _: &models::features::Features = &<models::features::Features>::KRAFT_3_8; }
    fn _constant_kraft_3_7() { let _: &models::features::Features = &<models::features::Features>::KRAFT_3_7; }
    fn _constant_kraft_3_6() { let _: &models::features::Features = &<models::features::Features>::KRAFT_3_6; }
    fn _constant_kraft_3_5() { let _: &models::features::Features = &<models::features::Features>::KRAFT_3_5; }
    fn _constant_kraft_3_3() { let _: &models::features::Features = &<models::features::Features>::KRAFT_3_3; }
    fn _constant_kip_320() { let _: &models::features::Features = &<models::features::Features>::KIP_320; }
    fn _constant_kip_279() { let _: &models::features::Features = &<models::features::Features>::KIP_279; }
    fn _constant_kip_101() { let _: &models::features::Features = &<models::features::Features>::KIP_101; }
    fn _constant_zk_3_9() { let _: &models::features::Features = &<models::features::Features>::ZK_3_9; }
    fn _constant_zk_2_8() { let _: &models::features::Features = &<models::features::Features>::ZK_2_8; }
    fn _constant_zk_2_5() { let _: &models::features::Features = &<models::features::Features>::ZK_2_5; }
    fn _constant_zk_2_3() { let _: &models::features::Features = &<models::features::Features>::ZK_2_3; }
    fn _constant_zk_2_1() { let _: &models::features::Features = &<models::features::Features>::ZK_2_1; }
    fn _constant_zk_2_0() { let _: &models::features::Features = &<models::features::Features>::ZK_2_0; }
    fn _constant_zk_1_1() { let _: &models::features::Features = &<models::features::Features>::ZK_1_1; }
    fn _constant_zk_0_11() { let _: &models::features::Features = &<models::features::Features>::ZK_0_11; }
    fn _constant_zk_0_10() { let _: &models::features::Features = &<models::features::Features>::ZK_0_10; }
    fn _constant_zk_0_8_1() { let _: &models::features::Features = &<models::features::Features>::ZK_0_8_1; }
    fn _constant_hw_truncation() { let _: &models::features::Features = &<models::features::Features>::HW_TRUNCATION; }
    fn _constant_table() { let _: &&'static [(&'static str, &'static str, &'static str)] = &<models::features::Features>::TABLE; }
    fn _values() { let _: Vec<(&'static str, Vec<&'static str>)> = <models::features::Features>::values(); }
    fn _meanings() { let _: Vec<(&'static str, Vec<(&'static str, &'static str)>)> = <models::features::Features>::meanings(); }
    fn _words(a0: &models::features::Features) { let _: Vec<(&'static str, &'static str)> = <models::features::Features>::words(a0); }
    fn _set(a0: &mut models::features::Features, a1: &str, a2: &str) { let _: Result<(), models::features::NotASwitch> = <models::features::Features>::set(a0, a1, a2); }
    fn _constant_planes() { let _: &&'static [models::features::Planes] = &<models::features::Features>::PLANES; }
    fn _implemented_traits() where models::features::Features: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::features::FollowerEnds: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::FollowerState: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::HwRecheck: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::IsrAuthority: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::IsrCasFailure: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _admits(a0: models::features::IsrEligible, a1: Option<models::cluster::BrokerState>) { let _: bool = <models::features::IsrEligible>::admits(a0, a1); }
    fn _implemented_traits() where models::features::IsrEligible: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::features::IsrOrder: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::LongerFollower: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _counts_joining(a0: models::features::MaximalIsr) { let _: bool = <models::features::MaximalIsr>::counts_joining(a0); }
    fn _counts_leaving(a0: models::features::MaximalIsr) { let _: bool = <models::features::MaximalIsr>::counts_leaving(a0); }
    fn _implemented_traits() where models::features::MaximalIsr: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_newest() { let _: &&str = &models::features::NEWEST; } };
const _: () = { fn _constant_newest_with_zookeeper() { let _: &&str = &models::features::NEWEST_WITH_ZOOKEEPER; } };
const _: () = { fn _implemented_traits() where models::features::NotASwitch: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _constant_presets() { let _: &&[models::features::Preset] = &models::features::PRESETS; } };
const _: () = {
    fn _include(a0: models::features::Planes, a1: models::config::Control) { let _: bool = <models::features::Planes>::include(a0, a1); }
    fn _implemented_traits() where models::features::Planes: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_preset(v: &models::features::Preset) { let _: &&'static str = &v.name; let _: &&'static str = &v.about; let _: &models::features::Features = &v.features; }
    fn _implemented_traits() where models::features::Preset: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::features::ReadBounds: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _bits(a0: &models::features::Reads) { let _: u128 = <models::features::Reads>::bits(a0); }
    fn _take(a0: &models::features::Reads) { let _: u128 = <models::features::Reads>::take(a0); }
    fn _implemented_traits() where models::features::Reads: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::features::ReassignmentCompletion: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::ReassignmentIsr: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::RedirectBy: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::RedirectTo: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _new<'c>(a0: &'c models::features::Features, a1: &'c models::features::Reads) { let _: models::features::Rules<'c> = <models::features::Rules<'c>>::new(a0, a1); }
    fn _truncation(a0: &models::features::Rules<'_>) { let _: models::features::Truncation = <models::features::Rules<'_>>::truncation(a0); }
    fn _truncate_on(a0: &models::features::Rules<'_>) { let _: models::features::TruncateOn = <models::features::Rules<'_>>::truncate_on(a0); }
    fn _truncation_epoch(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::truncation_epoch(a0); }
    fn _longer_follower(a0: &models::features::Rules<'_>) { let _: models::features::LongerFollower = <models::features::Rules<'_>>::longer_follower(a0); }
    fn _hw_file_complete(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::hw_file_complete(a0); }
    fn _epoch_on_election(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::epoch_on_election(a0); }
    fn _epoch_by_format(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::epoch_by_format(a0); }
    fn _epoch_trim_at_end(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::epoch_trim_at_end(a0); }
    fn _diverging_fetch(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::diverging_fetch(a0); }
    fn _fetch_epoch(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::fetch_epoch(a0); }
    fn _fetched_epoch(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::fetched_epoch(a0); }
    fn _producer_state(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::producer_state(a0); }
    fn _isr_epoch_start(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::isr_epoch_start(a0); }
    fn _isr_high_watermark(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::isr_high_watermark(a0); }
    fn _isr_version(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::isr_version(a0); }
    fn _isr_idempotent(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::isr_idempotent(a0); }
    fn _maximal_isr(a0: &models::features::Rules<'_>) { let _: models::features::MaximalIsr = <models::features::Rules<'_>>::maximal_isr(a0); }
    fn _isr_eligible(a0: &models::features::Rules<'_>) { let _: models::features::IsrEligible = <models::features::Rules<'_>>::isr_eligible(a0); }
    fn _isr_broker_epoch(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::isr_broker_epoch(a0); }
    fn _follower_state(a0: &models::features::Rules<'_>) { let _: models::features::FollowerState = <models::features::Rules<'_>>::follower_state(a0); }
    fn _hw_recheck(a0: &models::features::Rules<'_>) { let _: models::features::HwRecheck = <models::features::Rules<'_>>::hw_recheck(a0); }
    fn _follower_ends(a0: &models::features::Rules<'_>) { let _: models::features::FollowerEnds = <models::features::Rules<'_>>::follower_ends(a0); }
    fn _hw_min_isr(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::hw_min_isr(a0); }
    fn _effective_min_isr(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::effective_min_isr(a0); }
    fn _elr(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::elr(a0); }
    fn _elr_cleared(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::elr_cleared(a0); }
    fn _elr_kept_by_report(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::elr_kept_by_report(a0); }
    fn _elr_assigned(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::elr_assigned(a0); }
    fn _elr_leaderless(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::elr_leaderless(a0); }
    fn _unclean_shutdown(a0: &models::features::Rules<'_>) { let _: models::features::UncleanShutdown = <models::features::Rules<'_>>::unclean_shutdown(a0); }
    fn _unclean_setting(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::unclean_setting(a0); }
    fn _last_known_acceptable(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::last_known_acceptable(a0); }
    fn _last_known_at_loss(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::last_known_at_loss(a0); }
    fn _shrink_keeps_epoch(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::shrink_keeps_epoch(a0); }
    fn _fence_one_at_a_time(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::fence_one_at_a_time(a0); }
    fn _consumer_epoch(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::consumer_epoch(a0); }
    fn _redirect_by(a0: &models::features::Rules<'_>) { let _: models::features::RedirectBy = <models::features::Rules<'_>>::redirect_by(a0); }
    fn _redirect_to(a0: &models::features::Rules<'_>) { let _: models::features::RedirectTo = <models::features::Rules<'_>>::redirect_to(a0); }
    fn _out_of_range_asks_leader(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::out_of_range_asks_leader(a0); }
    fn _leader_in_errors(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::leader_in_errors(a0); }
    fn _growing_backoff(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::growing_backoff(a0); }
    fn _read_bounds(a0: &models::features::Rules<'_>) { let _: models::features::ReadBounds = <models::features::Rules<'_>>::read_bounds(a0); }
    fn _end_offset_gate(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::end_offset_gate(a0); }
    fn _marker_after_loading(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::marker_after_loading(a0); }
    fn _stopping_steps_down(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::stopping_steps_down(a0); }
    fn _unfence_at(a0: &models::features::Rules<'_>) { let _: models::features::UnfenceAt = <models::features::Rules<'_>>::unfence_at(a0); }
    fn _shutdown_target(a0: &models::features::Rules<'_>) { let _: models::features::ShutdownTarget = <models::features::Rules<'_>>::shutdown_target(a0); }
    fn _fenced_sessions(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::fenced_sessions(a0); }
    fn _periodic_tasks(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::periodic_tasks(a0); }
    fn _topic_identity(a0: &models::features::Rules<'_>) { let _: models::features::TopicIdentity = <models::features::Rules<'_>>::topic_identity(a0); }
    fn _fetched_topic_id(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::fetched_topic_id(a0); }
    fn _stray_cleanup(a0: &models::features::Rules<'_>) { let _: models::features::StrayCleanup = <models::features::Rules<'_>>::stray_cleanup(a0); }
    fn _isr_order(a0: &models::features::Rules<'_>) { let _: models::features::IsrOrder = <models::features::Rules<'_>>::isr_order(a0); }
    fn _directories(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::directories(a0); }
    fn _reassignment_completion(a0: &models::features::Rules<'_>) { let _: models::features::ReassignmentCompletion = <models::features::Rules<'_>>::reassignment_completion(a0); }
    fn _isr_authority(a0: &models::features::Rules<'_>) { let _: models::features::IsrAuthority = <models::features::Rules<'_>>::isr_authority(a0); }
    fn _isr_cas_failure(a0: &models::features::Rules<'_>) { let _: models::features::IsrCasFailure = <models::features::Rules<'_>>::isr_cas_failure(a0); }
    fn _control_controller_epoch(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::control_controller_epoch(a0); }
    fn _control_broker_epoch(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::control_broker_epoch(a0); }
    fn _bounce_detection(a0: &models::features::Rules<'_>) { let _: models::features::BounceDetection = <models::features::Rules<'_>>::bounce_detection(a0); }
    fn _stop_replica_epoch(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::stop_replica_epoch(a0); }
    fn _zk_write_fencing(a0: &models::features::Rules<'_>) { let _: models::features::ZkWriteFencing = <models::features::Rules<'_>>::zk_write_fencing(a0); }
    fn _isr_unassigned(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::isr_unassigned(a0); }
    fn _reassignment_epoch(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::reassignment_epoch(a0); }
    fn _reassignment_isr(a0: &models::features::Rules<'_>) { let _: models::features::ReassignmentIsr = <models::features::Rules<'_>>::reassignment_isr(a0); }
    fn _reassignment_leader(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::reassignment_leader(a0); }
    fn _expired_controller(a0: &models::features::Rules<'_>) { let _: models::features::ExpiredController = <models::features::Rules<'_>>::expired_controller(a0); }
    fn _stop_replica_same_epoch(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::stop_replica_same_epoch(a0); }
    fn _stop_replica_answers(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::stop_replica_answers(a0); }
    fn _elected_controller_starts(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::elected_controller_starts(a0); }
    fn _reassignment_in_sync(a0: &models::features::Rules<'_>) { let _: models::features::Switch = <models::features::Rules<'_>>::reassignment_in_sync(a0); }
};
const _: () = { fn _implemented_traits() where models::features::ShutdownTarget: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::StrayCleanup: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _is_on(a0: models::features::Switch) { let _: bool = <models::features::Switch>::is_on(a0); }
    fn _implemented_traits() where models::features::Switch: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::features::TopicIdentity: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::TruncateOn: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::Truncation: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::UncleanShutdown: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::UnfenceAt: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::ZkWriteFencing: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::coordination::Loading: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::coordination::MarkerEpoch: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::coordination::OffsetExpiry: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_rules(v: &models::features::coordination::Rules) { let _: &models::features::Switch = &v.commit_fencing; let _: &models::features::Switch = &v.commit_replicated; let _: &models::features::Switch = &v.load_whole_log; let _: &models::features::Switch = &v.revoke_first; let _: &models::features::coordination::OffsetExpiry = &v.offset_expiry; let _: &models::features::Switch = &v.five_batches; let _: &models::features::coordination::UnknownProducer = &v.unknown_producer; let _: &models::features::Switch = &v.timeout_fences; let _: &models::features::Switch = &v.coordinator_epoch; let _: &models::features::Switch = &v.txn_verification; let _: &models::features::Switch = &v.txn_epoch_bump; let _: &models::features::coordination::MarkerEpoch = &v.marker_epoch; let _: &models::features::coordination::Loading = &v.coordinator_load; let _: &models::features::Switch = &v.load_all_buffers; let _: &models::features::Switch = &v.reload_keeps_groups; let _: &models::features::Switch = &v.new_member_session; let _: &models::features::coordination::SyncTimeout = &v.sync_timeout; let _: &models::features::Switch = &v.instance_ignorable; let _: &models::features::Switch = &v.txn_offset_fencing; let _: &models::features::Switch = &v.stable_offsets; let _: &models::features::Switch = &v.pending_keeps_group; let _: &models::features::Switch = &v.stable_offset_once; let _: &models::features::Switch = &v.marker_storage_retry; let _: &models::features::Switch = &v.markers_by_epoch; let _: &models::features::Switch = &v.failed_expiry_ends; let _: &models::features::Switch = &v.failed_fence_keeps_epoch; let _: &models::features::Switch = &v.fence_bumps_once; let _: &models::features::Switch = &v.renumber_in_order; let _: &models::features::Switch = &v.inflight_by_epoch; let _: &models::features::Switch = &v.unload_without_zk; let _: &models::features::Switch = &v.coordinator_unloads; let _: &models::features::Switch = &v.txn_replicated; let _: &models::features::Switch = &v.sequence_order; let _: &models::features::Switch = &v.last_stable_offset; let _: &models::features::Switch = &v.static_rebalance; let _: &models::features::Switch = &v.older_claims; let _: &models::features::Switch = &v.follower_any_sequence; }
    fn _constant_table() { let _: &&'static [(&'static str, &'static str, &'static str)] = &<models::features::coordination::Rules>::TABLE; }
    fn _values() { let _: Vec<(&'static str, Vec<&'static str>)> = <models::features::coordination::Rules>::values(); }
    fn _meanings() { let _: Vec<(&'static str, Vec<(&'static str, &'static str)>)> = <models::features::coordination::Rules>::meanings(); }
    fn _words(a0: &models::features::coordination::Rules) { let _: Vec<(&'static str, &'static str)> = <models::features::coordination::Rules>::words(a0); }
    fn _set(a0: &mut models::features::coordination::Rules, a1: &str, a2: &str) { let _: Result<(), models::features::NotASwitch> = <models::features::coordination::Rules>::set(a0, a1, a2); }
    fn _constant_newest() { let _: &models::features::coordination::Rules = &<models::features::coordination::Rules>::NEWEST; }
    fn _of_preset(a0: &str) { let _: models::features::coordination::Rules = <models::features::coordination::Rules>::of_preset(a0); }
    fn _has(a0: &str) { let _: bool = <models::features::coordination::Rules>::has(a0); }
    fn _implemented_traits() where models::features::coordination::Rules: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::features::coordination::SyncTimeout: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::features::coordination::UnknownProducer: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _is_readable(a0: models::config::Control, a1: &str) { let _: bool = models::features::is_readable(a0, a1); } };
const _: () = { fn _preset(a0: &str) { let _: Option<&'static models::features::Preset> = models::features::preset(a0); } };
const _: () = { fn _readable(a0: models::config::Control) { let _: usize = models::features::readable(a0); } };
const _: () = { fn _fields_of_coordinatorside<'a>(v: &models::hosting::CoordinatorSide<'a>) { let _: &models::ids::BrokerId = &v.me; let _: &models::ids::Partition = &v.partition; let _: &&'a models::slots::Image = &v.image; let _: &&'a mut models::replication::Replica = &v.replica; let _: &&'a mut models::log::Log = &v.log; let _: &&'a mut models::state::coordinator::Coordinator = &v.coordinator; } };
const _: () = { fn _implemented_traits() where models::hosting::Cost: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _fields_of_purgatoryside<'a>(v: &models::hosting::leader::PurgatorySide<'a>) { let _: &models::ids::BrokerId = &v.me; let _: &models::ids::Partition = &v.partition; let _: &&'a models::slots::Image = &v.image; let _: &&'a mut models::replication::Replica = &v.replica; let _: &&'a mut models::log::Log = &v.log; let _: &&'a mut models::state::coordinator::Purgatory = &v.purgatory; } };
const _: () = { fn _on_abandoned(a0: models::hosting::leader::PurgatorySide<'_>, a1: models::ids::BrokerId) { let _: () = models::hosting::leader::on_abandoned(a0, a1); } };
const _: () = { fn _on_batch(a0: models::hosting::leader::PurgatorySide<'_>, a1: &mut models::Context<'_>, a2: models::ids::ClientId, a3: models::ids::RecordId, a4: models::terms::Stamp) { let _: () = models::hosting::leader::on_batch(a0, a1, a2, a3, a4); } };
const _: () = { fn _on_marker(a0: models::hosting::leader::PurgatorySide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: models::message::coordination::Marking) { let _: () = models::hosting::leader::on_marker(a0, a1, a2, a3); } };
const _: () = { fn _on_replica_changed(a0: models::hosting::leader::PurgatorySide<'_>, a1: &mut models::Context<'_>) { let _: () = models::hosting::leader::on_replica_changed(a0, a1); } };
const _: () = { fn _on_unanswered(a0: models::hosting::leader::PurgatorySide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId) { let _: () = models::hosting::leader::on_unanswered(a0, a1, a2); } };
const _: () = { fn _on_verified(a0: models::hosting::leader::PurgatorySide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: models::message::coordination::Verification, a4: models::coordinator::txn::Response) { let _: () = models::hosting::leader::on_verified(a0, a1, a2, a3, a4); } };
const _: () = { fn _on_abandoned(a0: models::hosting::CoordinatorSide<'_>, a1: models::ids::BrokerId) { let _: () = models::hosting::offsets::on_abandoned(a0, a1); } };
const _: () = { fn _on_marker(a0: models::hosting::CoordinatorSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: models::message::coordination::Marking) { let _: () = models::hosting::offsets::on_marker(a0, a1, a2, a3); } };
const _: () = { fn _on_unanswered(a0: models::hosting::CoordinatorSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId) { let _: () = models::hosting::offsets::on_unanswered(a0, a1, a2); } };
const _: () = { fn _on_call(a0: models::hosting::CoordinatorSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::Node, a3: &models::message::coordination::Call) { let _: () = models::hosting::on_call(a0, a1, a2, a3); } };
const _: () = { fn _on_replica_changed(a0: models::hosting::CoordinatorSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::hosting::on_replica_changed(a0, a1); } };
const _: () = { fn _on_storage_failed(a0: models::hosting::CoordinatorSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId) { let _: () = models::hosting::on_storage_failed(a0, a1, a2); } };
const _: () = { fn _on_timer(a0: models::hosting::CoordinatorSide<'_>, a1: &mut models::Context<'_>, a2: models::actions::CoordinatorTimer) { let _: () = models::hosting::on_timer(a0, a1, a2); } };
const _: () = { fn _on_unanswered(a0: models::hosting::CoordinatorSide<'_>, a1: models::ids::BrokerId) { let _: () = models::hosting::on_unanswered(a0, a1); } };
const _: () = {
    fn _type_group<This: models::hosting::runtime::Host>(_: &<This as models::hosting::runtime::Host>::Group) {  }
    fn _type_transaction<This: models::hosting::runtime::Host>(_: &<This as models::hosting::runtime::Host>::Transaction) {  }
    fn _constant_has_clock<This: models::hosting::runtime::Host>() { let _: &bool = &<This as models::hosting::runtime::Host>::HAS_CLOCK; }
    fn _now<This: models::hosting::runtime::Host>(a0: &This) { let _: sim_core::Instant = <This as models::hosting::runtime::Host>::now(a0); }
    fn _leadership<This: models::hosting::runtime::Host>(a0: &This) { let _: Option<models::replication::Leadership> = <This as models::hosting::runtime::Host>::leadership(a0); }
    fn _stored<This: models::hosting::runtime::Host>(a0: &This) { let _: models::hosting::runtime::Stored<This::Group, This::Transaction> = <This as models::hosting::runtime::Host>::stored(a0); }
    fn _append<This: models::hosting::runtime::Host>(a0: &mut This, a1: models::hosting::runtime::Record<This::Group, This::Transaction>) { let _: models::ids::Offset = <This as models::hosting::runtime::Host>::append(a0, a1); }
    fn _group_config<This: models::hosting::runtime::Host>(a0: &This) { let _: models::coordinator::group::Config = <This as models::hosting::runtime::Host>::group_config(a0); }
    fn _transaction_config<This: models::hosting::runtime::Host>(a0: &This) { let _: models::coordinator::txn::Config = <This as models::hosting::runtime::Host>::transaction_config(a0); }
    fn _partition_count<This: models::hosting::runtime::Host>(a0: &This, a1: &str) { let _: u32 = <This as models::hosting::runtime::Host>::partition_count(a0, a1); }
    fn _partition<This: models::hosting::runtime::Host>(a0: &This, a1: &models::coordinator::TopicPartition) { let _: Option<models::ids::Partition> = <This as models::hosting::runtime::Host>::partition(a0, a1); }
    fn _next_producer_id<This: models::hosting::runtime::Host>(a0: &This, a1: &This::Transaction) { let _: i64 = <This as models::hosting::runtime::Host>::next_producer_id(a0, a1); }
    fn _take_producer_id<This: models::hosting::runtime::Host>(a0: &mut This) { let _: () = <This as models::hosting::runtime::Host>::take_producer_id(a0); }
    fn _checked_at<This: models::hosting::runtime::Host>(a0: &This, a1: models::coordinator::txn::Timer, a2: sim_core::Instant) { let _: sim_core::Instant = <This as models::hosting::runtime::Host>::checked_at(a0, a1, a2); }
    fn _respond_for_group<This: models::hosting::runtime::Host>(a0: &mut This, a1: &mut models::state::coordinator::HostedGroup, a2: models::coordinator::RequestId, a3: models::coordinator::group::Response) { let _: () = <This as models::hosting::runtime::Host>::respond_for_group(a0, a1, a2, a3); }
    fn _respond_for_transaction<This: models::hosting::runtime::Host>(a0: &mut This, a1: &mut models::state::coordinator::HostedTransaction, a2: models::coordinator::RequestId, a3: models::coordinator::txn::Response) { let _: () = <This as models::hosting::runtime::Host>::respond_for_transaction(a0, a1, a2, a3); }
    fn _send_marker<This: models::hosting::runtime::Host>(a0: &mut This, a1: &This::Transaction, a2: models::ids::Partition, a3: models::coordinator::txn::Marker) { let _: Option<models::ids::BrokerId> = <This as models::hosting::runtime::Host>::send_marker(a0, a1, a2, a3); }
    fn _resigned<This: models::hosting::runtime::Host>(a0: &mut This, a1: &std::collections::BTreeMap<This::Group, models::state::coordinator::HostedGroup>) { let _: () = <This as models::hosting::runtime::Host>::resigned(a0, a1); }
};
const _: () = {
    fn _fields_of_group<G, T>(v: &models::hosting::runtime::Record<G, T>) { if let Some(models::hosting::runtime::Record::Group { 0: f0, 1: f1, .. }) = Some(v) { let _: &G = f0; let _: &Vec<models::coordinator::group::Entry> = f1; } }
    fn _fields_of_transaction<G, T>(v: &models::hosting::runtime::Record<G, T>) { if let Some(models::hosting::runtime::Record::Transaction { 0: f0, 1: f1, .. }) = Some(v) { let _: &T = f0; let _: &Option<models::coordinator::txn::Metadata> = f1; } }
};
const _: () = {
    fn _fields_of_runtime<'c, H: models::hosting::runtime::Host>(v: &models::hosting::runtime::Runtime<'c, H>) { let _: &&'c mut models::state::coordinator::Coordinator<H::Group, H::Transaction> = &v.state; let _: &H = &v.host; }
    fn _ask_group<H: models::hosting::runtime::Host>(a0: &mut models::hosting::runtime::Runtime<'_, H>, a1: &H::Group, a2: models::coordinator::RequestId, a3: models::coordinator::group::Request) { let _: Result<(), models::coordinator::CoordinatorError> = <models::hosting::runtime::Runtime<'_, H>>::ask_group(a0, a1, a2, a3); }
    fn _groups_of_producer<H: models::hosting::runtime::Host>(a0: &models::hosting::runtime::Runtime<'_, H>, a1: i64) { let _: Vec<H::Group> = <models::hosting::runtime::Runtime<'_, H>>::groups_of_producer(a0, a1); }
    fn _to_all_groups<H: models::hosting::runtime::Host>(a0: &mut models::hosting::runtime::Runtime<'_, H>, a1: &models::coordinator::group::Input) { let _: () = <models::hosting::runtime::Runtime<'_, H>>::to_all_groups(a0, a1); }
    fn _to_group<H: models::hosting::runtime::Host>(a0: &mut models::hosting::runtime::Runtime<'_, H>, a1: &H::Group, a2: models::coordinator::group::Input) { let _: () = <models::hosting::runtime::Runtime<'_, H>>::to_group(a0, a1, a2); }
    fn _ask_transaction<H: models::hosting::runtime::Host>(a0: &mut models::hosting::runtime::Runtime<'_, H>, a1: &H::Transaction, a2: models::coordinator::RequestId, a3: models::coordinator::txn::Request) { let _: Option<models::coordinator::txn::Response> = <models::hosting::runtime::Runtime<'_, H>>::ask_transaction(a0, a1, a2, a3); }
    fn _to_transaction<H: models::hosting::runtime::Host>(a0: &mut models::hosting::runtime::Runtime<'_, H>, a1: &H::Transaction, a2: models::coordinator::txn::Input) { let _: () = <models::hosting::runtime::Runtime<'_, H>>::to_transaction(a0, a1, a2); }
    fn _marked<H: models::hosting::runtime::Host>(a0: &mut models::hosting::runtime::Runtime<'_, H>, a1: &H::Transaction, a2: (models::ids::Partition, models::coordinator::TopicPartition), a3: (models::coordinator::txn::Marker, models::ids::BrokerId), a4: Result<(), models::message::Code>) { let _: () = <models::hosting::runtime::Runtime<'_, H>>::marked(a0, a1, a2, a3, a4); }
    fn _retry_markers<H: models::hosting::runtime::Host>(a0: &mut models::hosting::runtime::Runtime<'_, H>, a1: &H::Transaction) { let _: () = <models::hosting::runtime::Runtime<'_, H>>::retry_markers(a0, a1); }
    fn _follow<H: models::hosting::runtime::Host>(a0: &mut models::hosting::runtime::Runtime<'_, H>) { let _: () = <models::hosting::runtime::Runtime<'_, H>>::follow(a0); }
    fn _resign<H: models::hosting::runtime::Host>(a0: &mut models::hosting::runtime::Runtime<'_, H>) { let _: () = <models::hosting::runtime::Runtime<'_, H>>::resign(a0); }
    fn _catch_up<H: models::hosting::runtime::Host>(a0: &mut models::hosting::runtime::Runtime<'_, H>) { let _: () = <models::hosting::runtime::Runtime<'_, H>>::catch_up(a0); }
    fn _fire<H: models::hosting::runtime::Host>(a0: &mut models::hosting::runtime::Runtime<'_, H>, a1: impl std::ops::Fn(&models::state::coordinator::Alarm<H::Group, H::Transaction>) -> bool) { let _: Option<models::state::coordinator::Alarm<H::Group, H::Transaction>> = <models::hosting::runtime::Runtime<'_, H>>::fire(a0, a1); }
};
const _: () = { fn _fields_of_stored<G, T>(v: &models::hosting::runtime::Stored<G, T>) { let _: &std::collections::BTreeMap<G, Vec<models::coordinator::group::Entry>> = &v.groups; let _: &std::collections::BTreeMap<T, Option<models::coordinator::txn::Metadata>> = &v.transactions; } };
const _: () = { fn _stored_group(a0: &models::config::Config, a1: &[models::log::Batch], a2: models::ids::GroupIndex) { let _: models::coordinator::group::Group = models::hosting::stored_group(a0, a1, a2); } };
const _: () = { fn _timers(a0: &models::config::Config, a1: &models::state::coordinator::Coordinator) { let _: Vec<(models::actions::CoordinatorTimer, models::hosting::Cost)> = models::hosting::timers(a0, a1); } };
const _: () = { fn _fields_of_unloadside<'a>(v: &models::hosting::unloading::UnloadSide<'a>) { let _: &models::ids::BrokerId = &v.me; let _: &models::ids::Partition = &v.partition; let _: &&'a models::zookeeper::ZooKeeper = &v.tree; let _: &&'a models::broker::Life = &v.life; let _: &&'a models::slots::Image = &v.image; let _: &&'a mut models::replication::Replica = &v.replica; let _: &&'a mut models::log::Log = &v.log; let _: &&'a mut models::state::coordinator::Coordinator = &v.coordinator; } };
const _: () = { fn _on_replica_changed(a0: models::hosting::unloading::UnloadSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::hosting::unloading::on_replica_changed(a0, a1); } };
const _: () = { fn _reads_zookeeper(a0: &models::config::Config, a1: models::ids::Partition) { let _: bool = models::hosting::unloading::reads_zookeeper(a0, a1); } };
const _: () = {
    fn _fields_of_brokerepoch(v: &models::ids::BrokerEpoch) { let _: &u16 = &v.0; }
    fn _next(a0: models::ids::BrokerEpoch) { let _: models::ids::BrokerEpoch = <models::ids::BrokerEpoch>::next(a0); }
    fn _implemented_traits() where models::ids::BrokerEpoch: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_brokerid(v: &models::ids::BrokerId) { let _: &u32 = &v.0; }
    fn _implemented_traits() where models::ids::BrokerId: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::str::FromStr {}
};
const _: () = {
    fn _fields_of_clientid(v: &models::ids::ClientId) { let _: &u16 = &v.0; }
    fn _implemented_traits() where models::ids::ClientId: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_controllerepoch(v: &models::ids::ControllerEpoch) { let _: &u16 = &v.0; }
    fn _next(a0: models::ids::ControllerEpoch) { let _: models::ids::ControllerEpoch = <models::ids::ControllerEpoch>::next(a0); }
    fn _implemented_traits() where models::ids::ControllerEpoch: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_controllerid(v: &models::ids::ControllerId) { let _: &u32 = &v.0; }
    fn _implemented_traits() where models::ids::ControllerId: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_directory(v: &models::ids::Directory) { let _: &u8 = &v.0; }
    fn _implemented_traits() where models::ids::Directory: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_groupindex(v: &models::ids::GroupIndex) { let _: &u8 = &v.0; }
    fn _implemented_traits() where models::ids::GroupIndex: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_leaderepoch(v: &models::ids::LeaderEpoch) { let _: &u16 = &v.0; }
    fn _next(a0: models::ids::LeaderEpoch) { let _: models::ids::LeaderEpoch = <models::ids::LeaderEpoch>::next(a0); }
    fn _implemented_traits() where models::ids::LeaderEpoch: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_listed<'a>(v: &models::ids::Listed<'a>) { let _: &&'a [models::ids::BrokerId] = &v.0; } };
const _: () = {
    fn _fields_of_broker(v: &models::ids::Node) { if let Some(models::ids::Node::Broker { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_client(v: &models::ids::Node) { if let Some(models::ids::Node::Client { 0: f0, .. }) = Some(v) { let _: &models::ids::ClientId = f0; } }
    fn _fields_of_voter(v: &models::ids::Node) { if let Some(models::ids::Node::Voter { 0: f0, .. }) = Some(v) { let _: &models::ids::ControllerId = f0; } }
    fn _fields_of_server(v: &models::ids::Node) { if let Some(models::ids::Node::Server { 0: f0, .. }) = Some(v) { let _: &models::ids::ServerId = f0; } }
    fn _implemented_traits() where models::ids::Node: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_offset(v: &models::ids::Offset) { let _: &u32 = &v.0; }
    fn _constant_zero() { let _: &models::ids::Offset = &<models::ids::Offset>::ZERO; }
    fn _plus(a0: models::ids::Offset, a1: usize) { let _: models::ids::Offset = <models::ids::Offset>::plus(a0, a1); }
    fn _implemented_traits() where models::ids::Offset: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_partition(v: &models::ids::Partition) { let _: &u16 = &v.0; }
    fn _implemented_traits() where models::ids::Partition: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_partitionepoch(v: &models::ids::PartitionEpoch) { let _: &u16 = &v.0; }
    fn _next(a0: models::ids::PartitionEpoch) { let _: models::ids::PartitionEpoch = <models::ids::PartitionEpoch>::next(a0); }
    fn _implemented_traits() where models::ids::PartitionEpoch: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_recordid(v: &models::ids::RecordId) { let _: &u32 = &v.0; }
    fn _label(a0: models::ids::RecordId) { let _: Option<&'static str> = <models::ids::RecordId>::label(a0); }
    fn _implemented_traits() where models::ids::RecordId: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_serverid(v: &models::ids::ServerId) { let _: &u8 = &v.0; }
    fn _implemented_traits() where models::ids::ServerId: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_topicid(v: &models::ids::TopicId) { let _: &u8 = &v.0; }
    fn _implemented_traits() where models::ids::TopicId: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_topicindex(v: &models::ids::TopicIndex) { let _: &u16 = &v.0; }
    fn _implemented_traits() where models::ids::TopicIndex: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_transactionindex(v: &models::ids::TransactionIndex) { let _: &u8 = &v.0; }
    fn _implemented_traits() where models::ids::TransactionIndex: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_active(v: &models::kafka_controller::Active) { let _: &models::ids::ControllerEpoch = &v.epoch; let _: &models::cluster::Cluster = &v.cluster; let _: &_ = &v.doomed; let _: &Option<models::kafka_controller::Doing> = &v.doing; let _: &_ = &v.events; let _: &models::kafka_controller::Session = &v.session; }
    fn _implemented_traits() where models::kafka_controller::Active: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_allegiance(v: &models::kafka_controller::Allegiance) { let _: &models::ids::BrokerEpoch = &v.epoch; let _: &models::ids::ControllerEpoch = &v.controller_epoch; }
    fn _accepts(a0: &mut models::kafka_controller::Allegiance, a1: models::features::Rules<'_>, a2: &models::kafka_controller::Sender) { let _: bool = <models::kafka_controller::Allegiance>::accepts(a0, a1, a2); }
    fn _implemented_traits() where models::kafka_controller::Allegiance: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_controllerendside<'a>(v: &models::kafka_controller::ControllerEndSide<'a>) { let _: &models::ids::BrokerId = &v.me; let _: &&'a mut models::kafka_controller::Allegiance = &v.allegiance; let _: &&'a mut models::kafka_controller::KafkaController = &v.controller; } };
const _: () = {
    fn _fields_of_alter(v: &models::kafka_controller::ControllerEvent) { if let Some(models::kafka_controller::ControllerEvent::Alter { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::message::AlterPartition = f1; } }
    fn _fields_of_shutdown(v: &models::kafka_controller::ControllerEvent) { if let Some(models::kafka_controller::ControllerEvent::Shutdown { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::BrokerEpoch = f1; } }
    fn _fields_of_order(v: &models::kafka_controller::ControllerEvent) { if let Some(models::kafka_controller::ControllerEvent::Order { 0: f0, .. }) = Some(v) { let _: &models::message::Command = f0; } }
    fn _fields_of_move(v: &models::kafka_controller::ControllerEvent) { if let Some(models::kafka_controller::ControllerEvent::Move { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::kafka_controller::Resume = f1; } }
    fn _fields_of_delete(v: &models::kafka_controller::ControllerEvent) { if let Some(models::kafka_controller::ControllerEvent::Delete { 0: f0, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; } }
    fn _implemented_traits() where models::kafka_controller::ControllerEvent: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_readingstate(v: &models::kafka_controller::Doing) { if let Some(models::kafka_controller::Doing::ReadingState { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::kafka_controller::Leaving = f1; } }
    fn _fields_of_writing(v: &models::kafka_controller::Doing) { if let Some(models::kafka_controller::Doing::Writing { 0: f0, .. }) = Some(v) { let _: &Box<models::kafka_controller::Plan> = f0; } }
    fn _implemented_traits() where models::kafka_controller::Doing: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::kafka_controller::Fate: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_kafkacontroller(v: &models::kafka_controller::KafkaController) { let _: &Option<models::kafka_controller::Active> = &v.active; let _: &sim_core::Timers<models::actions::Timer> = &v.timers; }
    fn _implemented_traits() where models::kafka_controller::KafkaController: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_kafkacontrollerside<'a>(v: &models::kafka_controller::KafkaControllerSide<'a>) { let _: &models::ids::BrokerId = &v.me; let _: &&'a models::kafka_controller::Allegiance = &v.allegiance; let _: &&'a mut models::kafka_controller::KafkaController = &v.controller; } };
const _: () = {
    fn _fields_of_leaderandisr(v: &models::kafka_controller::LeaderAndIsr) { let _: &models::kafka_controller::Sender = &v.sender; let _: &models::ids::Partition = &v.partition; let _: &models::ids::TopicId = &v.topic; let _: &models::cluster::PartitionState = &v.state; let _: &models::config::TopicSettings = &v.settings; }
    fn _implemented_traits() where models::kafka_controller::LeaderAndIsr: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::kafka_controller::Leaving: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::kafka_controller::Occasion: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_listed(v: &models::kafka_controller::Phase) { if let Some(models::kafka_controller::Phase::Listed { 0: f0, .. }) = Some(v) { let _: &models::ids::Brokers = f0; } }
    fn _fields_of_left(v: &models::kafka_controller::Phase) { if let Some(models::kafka_controller::Phase::Left { 0: f0, .. }) = Some(v) { let _: &models::kafka_controller::Leaving = f0; } }
    fn _fields_of_led(v: &models::kafka_controller::Phase) { if let Some(models::kafka_controller::Phase::Led { 0: f0, .. }) = Some(v) { let _: &models::ids::Brokers = f0; } }
    fn _implemented_traits() where models::kafka_controller::Phase: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_plan(v: &models::kafka_controller::Plan) { let _: &Vec<models::zookeeper::Write> = &v.topics; let _: &Vec<models::kafka_controller::Planned> = &v.planned; let _: &Vec<models::kafka_controller::Stop> = &v.stops; let _: &models::kafka_controller::Then = &v.then; }
    fn _new(a0: models::kafka_controller::Then) { let _: models::kafka_controller::Plan = <models::kafka_controller::Plan>::new(a0); }
    fn _writes(a0: &models::kafka_controller::Plan) { let _: Vec<models::zookeeper::Write> = <models::kafka_controller::Plan>::writes(a0); }
    fn _implemented_traits() where models::kafka_controller::Plan: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_planned(v: &models::kafka_controller::Planned) { let _: &models::zookeeper::Stored = &v.stored; let _: &u8 = &v.round; let _: &models::ids::Brokers = &v.to; }
    fn _implemented_traits() where models::kafka_controller::Planned: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::kafka_controller::Resume: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_sender(v: &models::kafka_controller::Sender) { let _: &models::ids::BrokerId = &v.controller; let _: &models::ids::ControllerEpoch = &v.epoch; let _: &Option<models::ids::BrokerEpoch> = &v.broker_epoch; }
    fn _implemented_traits() where models::kafka_controller::Sender: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::kafka_controller::Session: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_stop(v: &models::kafka_controller::Stop) { let _: &models::ids::BrokerId = &v.at; let _: &models::ids::Partition = &v.partition; let _: &models::kafka_controller::Fate = &v.fate; }
    fn _implemented_traits() where models::kafka_controller::Stop: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_stopreplica(v: &models::kafka_controller::StopReplica) { let _: &models::kafka_controller::Sender = &v.sender; let _: &models::ids::Partition = &v.partition; let _: &Option<models::ids::LeaderEpoch> = &v.leader_epoch; let _: &models::kafka_controller::Fate = &v.fate; }
    fn _implemented_traits() where models::kafka_controller::StopReplica: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_answer(v: &models::kafka_controller::Then) { if let Some(models::kafka_controller::Then::Answer { to: f0, partition: f1, proposal: f2, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::Partition = f1; let _: &models::message::ProposalId = f2; } }
    fn _fields_of_welcome(v: &models::kafka_controller::Then) { if let Some(models::kafka_controller::Then::Welcome { 0: f0, .. }) = Some(v) { let _: &Vec<(models::ids::BrokerId, models::ids::BrokerEpoch)> = f0; } }
    fn _fields_of_letgo(v: &models::kafka_controller::Then) { if let Some(models::kafka_controller::Then::LetGo { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_moved(v: &models::kafka_controller::Then) { if let Some(models::kafka_controller::Then::Moved { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::kafka_controller::Phase = f1; } }
    fn _fields_of_deleted(v: &models::kafka_controller::Then) { if let Some(models::kafka_controller::Then::Deleted { 0: f0, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; } }
    fn _implemented_traits() where models::kafka_controller::Then: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_updatemetadata(v: &models::kafka_controller::UpdateMetadata) { let _: &models::kafka_controller::Sender = &v.sender; let _: &models::ids::Brokers = &v.brokers; let _: &Vec<(models::ids::Partition, models::cluster::PartitionState, models::config::TopicSettings, models::ids::TopicId)> = &v.partitions; let _: &Vec<models::ids::TopicIndex> = &v.deleted; let _: &models::kafka_controller::Occasion = &v.occasion; }
    fn _implemented_traits() where models::kafka_controller::UpdateMetadata: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _on_alter_partition(a0: models::kafka_controller::KafkaControllerSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: &models::message::AlterPartition) { let _: () = models::kafka_controller::on_alter_partition(a0, a1, a2, a3); } };
const _: () = { fn _on_answer(a0: models::kafka_controller::KafkaControllerSide<'_>, a1: &mut models::Context<'_>, a2: &models::zookeeper::ZkResponse) { let _: () = models::kafka_controller::on_answer(a0, a1, a2); } };
const _: () = { fn _on_balance(a0: models::kafka_controller::KafkaControllerSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::kafka_controller::on_balance(a0, a1); } };
const _: () = { fn _on_command(a0: models::kafka_controller::KafkaControllerSide<'_>, a1: &mut models::Context<'_>, a2: &models::message::Command) { let _: () = models::kafka_controller::on_command(a0, a1, a2); } };
const _: () = { fn _on_controlled_shutdown(a0: models::kafka_controller::KafkaControllerSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: models::ids::BrokerEpoch) { let _: () = models::kafka_controller::on_controlled_shutdown(a0, a1, a2, a3); } };
const _: () = { fn _on_end(a0: models::kafka_controller::ControllerEndSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::kafka_controller::on_end(a0, a1); } };
const _: () = { fn _on_expired(a0: models::kafka_controller::KafkaControllerSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerEpoch) { let _: () = models::kafka_controller::on_expired(a0, a1, a2); } };
const _: () = { fn _on_reconnected(a0: models::kafka_controller::KafkaControllerSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::kafka_controller::on_reconnected(a0, a1); } };
const _: () = { fn _on_session(a0: models::kafka_controller::KafkaControllerSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::kafka_controller::on_session(a0, a1); } };
const _: () = {
    fn _fields_of_controller(v: &models::kraft::Controller) { let _: &models::cluster::Cluster = &v.cluster; let _: &sim_core::Timers<models::actions::Timer> = &v.timers; let _: &models::kraft::Silences = &v.silent; let _: &models::kraft::Departures = &v.departures; }
    fn _new(a0: &models::config::Config) { let _: models::kraft::Controller = <models::kraft::Controller>::new(a0); }
    fn _implemented_traits() where models::kraft::Controller: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_controllerside<'a>(v: &models::kraft::ControllerSide<'a>) { let _: &&'a mut models::kraft::Controller = &v.controller; } };
const _: () = {
    fn _begin(a0: &mut models::kraft::Departures, a1: models::ids::BrokerId, a2: &[models::ids::BrokerId]) { let _: () = <models::kraft::Departures>::begin(a0, a1, a2); }
    fn _put_off(a0: &mut models::kraft::Departures, a1: models::ids::BrokerId, a2: &[models::ids::BrokerId], a3: models::ids::Offset) { let _: () = <models::kraft::Departures>::put_off(a0, a1, a2, a3); }
    fn _applied(a0: &mut models::kraft::Departures, a1: models::ids::BrokerId, a2: models::ids::BrokerId) { let _: () = <models::kraft::Departures>::applied(a0, a1, a2); }
    fn _heard(a0: &mut models::kraft::Departures, a1: models::ids::BrokerId, a2: models::kraft::Read) { let _: () = <models::kraft::Departures>::heard(a0, a1, a2); }
    fn _forget(a0: &mut models::kraft::Departures, a1: models::ids::BrokerId) { let _: () = <models::kraft::Departures>::forget(a0, a1); }
    fn _await_others(a0: &models::kraft::Departures, a1: models::ids::BrokerId) { let _: bool = <models::kraft::Departures>::await_others(a0, a1); }
    fn _implemented_traits() where models::kraft::Departures: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_read(v: &models::kraft::Read) { let _: &models::ids::Offset = &v.up_to; let _: &models::ids::Offset = &v.end; }
    fn _implemented_traits() where models::kraft::Read: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _concern(a0: &models::kraft::Silences, a1: models::ids::BrokerId) { let _: bool = <models::kraft::Silences>::concern(a0, a1); }
    fn _begin(a0: &mut models::kraft::Silences, a1: models::ids::BrokerId, a2: models::actions::Silence) { let _: () = <models::kraft::Silences>::begin(a0, a1, a2); }
    fn _end(a0: &mut models::kraft::Silences, a1: models::ids::BrokerId, a2: models::actions::Silence) { let _: () = <models::kraft::Silences>::end(a0, a1, a2); }
    fn _heard(a0: &mut models::kraft::Silences, a1: models::ids::BrokerId) { let _: () = <models::kraft::Silences>::heard(a0, a1); }
    fn _implemented_traits() where models::kraft::Silences: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _on_alter_partition(a0: models::kraft::ControllerSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: &models::message::AlterPartition) { let _: () = models::kraft::on_alter_partition(a0, a1, a2, a3); } };
const _: () = { fn _on_assign(a0: models::kraft::ControllerSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: models::ids::BrokerEpoch, a4: models::ids::Partition, a5: models::ids::Directory) { let _: () = models::kraft::on_assign(a0, a1, a2, a3, a4, a5); } };
const _: () = { fn _on_balance(a0: models::kraft::ControllerSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::kraft::on_balance(a0, a1); } };
const _: () = { fn _on_command(a0: models::kraft::ControllerSide<'_>, a1: &mut models::Context<'_>, a2: &models::message::Command) { let _: () = models::kraft::on_command(a0, a1, a2); } };
const _: () = { fn _on_heartbeat(a0: models::kraft::ControllerSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: models::ids::BrokerEpoch, a4: models::message::Wish, a5: models::kraft::Read) { let _: () = models::kraft::on_heartbeat(a0, a1, a2, a3, a4, a5); } };
const _: () = { fn _on_register(a0: models::kraft::ControllerSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: models::ids::BrokerEpoch, a4: Option<models::ids::BrokerEpoch>, a5: models::ids::Directory) { let _: () = models::kraft::on_register(a0, a1, a2, a3, a4, a5); } };
const _: () = { fn _on_session_end(a0: models::kraft::ControllerSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId) { let _: () = models::kraft::on_session_end(a0, a1, a2); } };
const _: () = { fn _latency(a0: &models::config::Config, a1: models::slots::Slot) { let _: sim_core::Latency = models::latency(a0, a1); } };
const _: () = {
    fn _fields_of_commitment(v: &models::ledger::Commitment) { let _: &models::fact::Stored = &v.stored; let _: &models::ledger::Copies = &v.copies; }
    fn _implemented_traits() where models::ledger::Commitment: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_copies(v: &models::ledger::Copies) { let _: &u8 = &v.promised; let _: &models::ids::Brokers = &v.lost_by; }
    fn _are_lost(a0: &models::ledger::Copies) { let _: bool = <models::ledger::Copies>::are_lost(a0); }
    fn _implemented_traits() where models::ledger::Copies: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new(a0: &models::config::Config) { let _: models::ledger::Ledger = <models::ledger::Ledger>::new(a0); }
    fn _promises(a0: &models::ledger::Ledger, a1: models::ids::Partition) { let _: &models::ledger::Promises = <models::ledger::Ledger>::promises(a0, a1); }
    fn _is_lossy(a0: &models::ledger::Ledger, a1: models::ids::BrokerId) { let _: bool = <models::ledger::Ledger>::is_lossy(a0, a1); }
    fn _loss_is_declared(a0: &models::ledger::Ledger, a1: models::ids::Partition, a2: models::ids::Offset) { let _: bool = <models::ledger::Ledger>::loss_is_declared(a0, a1, a2); }
    fn _is_outdated(a0: &models::ledger::Ledger, a1: &models::fact::Fact) { let _: bool = <models::ledger::Ledger>::is_outdated(a0, a1); }
    fn _is_told_late(a0: &models::ledger::Ledger) { let _: bool = <models::ledger::Ledger>::is_told_late(a0); }
    fn _commits(a0: &models::ledger::Ledger) { let _: &models::state::remarks::Commits = <models::ledger::Ledger>::commits(a0); }
    fn _record(a0: &mut models::ledger::Ledger, a1: models::ids::Node, a2: &models::fact::Fact) { let _: () = <models::ledger::Ledger>::record(a0, a1, a2); }
    fn _implemented_traits() where models::ledger::Ledger: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_promise(v: &models::ledger::Promise) { let _: &models::ids::RecordId = &v.record; let _: &models::ledger::Copies = &v.copies; }
    fn _holds(a0: &models::ledger::Promise) { let _: bool = <models::ledger::Promise>::holds(a0); }
    fn _implemented_traits() where models::ledger::Promise: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_promises(v: &models::ledger::Promises) { let _: &std::collections::BTreeMap<models::ids::Offset, models::ledger::Commitment> = &v.committed; let _: &std::collections::BTreeSet<(models::ids::Offset, models::ids::RecordId, models::ids::BrokerId)> = &v.lost_early; let _: &std::collections::BTreeSet<models::ids::Offset> = &v.gave_way; let _: &std::collections::BTreeMap<models::ids::Offset, models::ledger::Promise> = &v.acked; let _: &std::collections::BTreeMap<models::ids::Offset, models::ids::RecordId> = &v.acked_alone; let _: &std::collections::BTreeMap<models::ids::Offset, models::ids::RecordId> = &v.read; let _: &models::ids::Offset = &v.shown_end; let _: &Option<(models::ids::LeaderEpoch, models::ids::BrokerId)> = &v.led; let _: &Option<(models::ids::LeaderEpoch, Option<models::ids::BrokerId>)> = &v.decided; let _: &models::ids::Brokers = &v.electable; let _: &models::terms::Choice = &v.unclean; let _: &models::ids::TopicId = &v.topic; let _: &std::collections::BTreeSet<models::ids::RecordId> = &v.buried; let _: &models::ids::Offset = &v.purged; }
    fn _are_all_in(a0: &models::ledger::Promises, a1: &models::log::Log) { let _: bool = <models::ledger::Promises>::are_all_in(a0, a1); }
    fn _committed_at(a0: &models::ledger::Promises, a1: models::ids::Offset) { let _: Option<&models::fact::Stored> = <models::ledger::Promises>::committed_at(a0, a1); }
    fn _implemented_traits() where models::ledger::Promises: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_consumer(v: &models::library::consumer::Consumer) { let _: &models::library::consumer::Settings = &v.settings; let _: &models::coordinator::group::member::Member = &v.member; let _: &Option<u32> = &v.records_left; let _: &Option<models::library::consumer::Fatal> = &v.failure; let _: &models::coordinator::PartitionCounts = &v.metadata; let _: &std::collections::BTreeMap<models::coordinator::TopicPartition, models::library::consumer::Leader> = &v.leaders; let _: &sim_core::Instant = &v.next_metadata; let _: &sim_core::Instant = &v.last_contact; }
    fn _awaited_partitions(a0: &models::library::consumer::Consumer) { let _: _ = <models::library::consumer::Consumer>::awaited_partitions(a0); }
    fn _converse(a0: &mut models::library::consumer::Consumer, a1: &mut impl models::library::consumer::Host) { let _: () = <models::library::consumer::Consumer>::converse(a0, a1); }
    fn _has_news(a0: &models::library::consumer::Consumer, a1: Option<&models::coordinator::group::Membership>, a2: impl std::ops::Fn(&str) -> u32) { let _: bool = <models::library::consumer::Consumer>::has_news(a0, a1, a2); }
    fn _close(a0: &mut models::library::consumer::Consumer, a1: &mut impl models::library::consumer::Host) { let _: () = <models::library::consumer::Consumer>::close(a0, a1); }
    fn _abandon(a0: &mut models::library::consumer::Consumer, a1: &mut impl models::library::consumer::Host) { let _: () = <models::library::consumer::Consumer>::abandon(a0, a1); }
    fn _leader(a0: &models::library::consumer::Consumer, a1: &models::coordinator::TopicPartition) { let _: Option<(models::ids::BrokerId, models::ids::LeaderEpoch)> = <models::library::consumer::Consumer>::leader(a0, a1); }
    fn _poll(a0: &mut models::library::consumer::Consumer, a1: &mut impl models::library::consumer::Host) { let _: () = <models::library::consumer::Consumer>::poll(a0, a1); }
    fn _commit(a0: &mut models::library::consumer::Consumer, a1: &mut impl models::library::consumer::Host, a2: models::library::consumer::Offsets, a3: models::library::consumer::Delivery) { let _: () = <models::library::consumer::Consumer>::commit(a0, a1, a2, a3); }
    fn _commit_positions(a0: &mut models::library::consumer::Consumer, a1: &mut impl models::library::consumer::Host, a2: models::library::consumer::Delivery) { let _: () = <models::library::consumer::Consumer>::commit_positions(a0, a1, a2); }
    fn _timers(a0: &models::library::consumer::Consumer) { let _: _ = <models::library::consumer::Consumer>::timers(a0); }
    fn _renew_offsets(a0: &mut models::library::consumer::Consumer, a1: &mut impl models::library::consumer::Host) { let _: () = <models::library::consumer::Consumer>::renew_offsets(a0, a1); }
    fn _commit_again(a0: &mut models::library::consumer::Consumer) { let _: () = <models::library::consumer::Consumer>::commit_again(a0); }
    fn _drop_topic(a0: &mut models::library::consumer::Consumer, a1: &str) { let _: () = <models::library::consumer::Consumer>::drop_topic(a0, a1); }
    fn _new(a0: models::library::consumer::Settings, a1: sim_core::Instant) { let _: models::library::consumer::Consumer = <models::library::consumer::Consumer>::new(a0, a1); }
    fn _deliver(a0: &mut models::library::consumer::Consumer, a1: models::library::consumer::Purpose, a2: models::coordinator::group::Response) { let _: () = <models::library::consumer::Consumer>::deliver(a0, a1, a2); }
    fn _deliver_from_leader(a0: &mut models::library::consumer::Consumer, a1: models::coordinator::TopicPartition, a2: models::library::consumer::Question, a3: models::library::consumer::Found) { let _: () = <models::library::consumer::Consumer>::deliver_from_leader(a0, a1, a2, a3); }
    fn _polls(a0: &models::library::consumer::Consumer) { let _: bool = <models::library::consumer::Consumer>::polls(a0); }
    fn _awaits(a0: &models::library::consumer::Consumer, a1: models::library::consumer::Purpose) { let _: bool = <models::library::consumer::Consumer>::awaits(a0, a1); }
    fn _offsets(a0: &models::library::consumer::Consumer) { let _: _ = <models::library::consumer::Consumer>::offsets(a0); }
    fn _implemented_traits() where models::library::consumer::Consumer: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::library::consumer::Delivery: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_refused(v: &models::library::consumer::Fatal) { if let Some(models::library::consumer::Fatal::Refused { 0: f0, .. }) = Some(v) { let _: &models::coordinator::CoordinatorError = f0; } }
    fn _implemented_traits() where models::library::consumer::Fatal: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_offset(v: &models::library::consumer::Found) { if let Some(models::library::consumer::Found::Offset { 0: f0, .. }) = Some(v) { let _: &models::ids::Offset = f0; } }
    fn _fields_of_epochend(v: &models::library::consumer::Found) { if let Some(models::library::consumer::Found::EpochEnd { 0: f0, .. }) = Some(v) { let _: &models::message::EpochEnd = f0; } }
    fn _fields_of_records(v: &models::library::consumer::Found) { if let Some(models::library::consumer::Found::Records { 0: f0, .. }) = Some(v) { let _: &Vec<models::library::consumer::Record> = f0; } }
    fn _fields_of_error(v: &models::library::consumer::Found) { if let Some(models::library::consumer::Found::Error { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::message::Code = f0; let _: &Option<(models::ids::BrokerId, models::ids::LeaderEpoch)> = f1; } }
    fn _implemented_traits() where models::library::consumer::Found: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _now<This: models::library::consumer::Host>(a0: &This) { let _: sim_core::Instant = <This as models::library::consumer::Host>::now(a0); }
    fn _partition_count<This: models::library::consumer::Host>(a0: &This, a1: &str) { let _: u32 = <This as models::library::consumer::Host>::partition_count(a0, a1); }
    fn _find_coordinator<This: models::library::consumer::Host>(a0: &mut This) { let _: bool = <This as models::library::consumer::Host>::find_coordinator(a0); }
    fn _reaches_coordinator<This: models::library::consumer::Host>(a0: &This) { let _: bool = <This as models::library::consumer::Host>::reaches_coordinator(a0); }
    fn _draw_id<This: models::library::consumer::Host>(a0: &mut This) { let _: String = <This as models::library::consumer::Host>::draw_id(a0); }
    fn _send<This: models::library::consumer::Host>(a0: &mut This, a1: models::library::consumer::Purpose, a2: models::coordinator::group::Request, a3: models::library::consumer::Delivery) { let _: () = <This as models::library::consumer::Host>::send(a0, a1, a2, a3); }
    fn _look_up<This: models::library::consumer::Host>(a0: &mut This, a1: &std::collections::BTreeSet<String>) { let _: Vec<(models::coordinator::TopicPartition, models::library::consumer::Leader)> = <This as models::library::consumer::Host>::look_up(a0, a1); }
    fn _ask_leader<This: models::library::consumer::Host>(a0: &mut This, a1: &models::coordinator::TopicPartition, a2: models::library::consumer::Question) { let _: bool = <This as models::library::consumer::Host>::ask_leader(a0, a1, a2); }
    fn _notice<This: models::library::consumer::Host>(a0: &mut This, a1: models::library::consumer::Notice) { let _: () = <This as models::library::consumer::Host>::notice(a0, a1); }
};
const _: () = {
    fn _fields_of_leader(v: &models::library::consumer::Leader) { let _: &models::ids::TopicId = &v.topic; let _: &Option<models::ids::BrokerId> = &v.broker; let _: &models::ids::LeaderEpoch = &v.epoch; }
    fn _implemented_traits() where models::library::consumer::Leader: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_listener(v: &models::library::consumer::Notice) { if let Some(models::library::consumer::Notice::Listener { 0: f0, 1: f1, .. }) = Some(v) { let _: &&'static str = f0; let _: &models::coordinator::Partitions = f1; } }
    fn _fields_of_begins(v: &models::library::consumer::Notice) { if let Some(models::library::consumer::Notice::Begins { partition: f0, stored: f1, first: f2, .. }) = Some(v) { let _: &models::coordinator::TopicPartition = f0; let _: &Option<i64> = f1; let _: &models::ids::Offset = f2; } }
    fn _fields_of_reset(v: &models::library::consumer::Notice) { if let Some(models::library::consumer::Notice::Reset { partition: f0, from: f1, to: f2, .. }) = Some(v) { let _: &models::coordinator::TopicPartition = f0; let _: &models::ids::Offset = f1; let _: &models::ids::Offset = f2; } }
    fn _fields_of_truncated(v: &models::library::consumer::Notice) { if let Some(models::library::consumer::Notice::Truncated { partition: f0, from: f1, to: f2, .. }) = Some(v) { let _: &models::coordinator::TopicPartition = f0; let _: &models::ids::Offset = f1; let _: &models::ids::Offset = f2; } }
    fn _fields_of_read(v: &models::library::consumer::Notice) { if let Some(models::library::consumer::Notice::Read { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::coordinator::TopicPartition = f0; let _: &Vec<models::library::consumer::Record> = f1; } }
    fn _implemented_traits() where models::library::consumer::Notice: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_poll() { let _: &sim_core::Span = &models::library::consumer::POLL; } };
const _: () = { fn _implemented_traits() where models::library::consumer::Purpose: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_offset(v: &models::library::consumer::Query) { if let Some(models::library::consumer::Query::Offset { 0: f0, .. }) = Some(v) { let _: &models::library::consumer::ResetPolicy = f0; } }
    fn _fields_of_epochend(v: &models::library::consumer::Query) { if let Some(models::library::consumer::Query::EpochEnd { 0: f0, .. }) = Some(v) { let _: &models::ids::LeaderEpoch = f0; } }
    fn _fields_of_records(v: &models::library::consumer::Query) { if let Some(models::library::consumer::Query::Records { 0: f0, .. }) = Some(v) { let _: &models::ids::Offset = f0; } }
    fn _implemented_traits() where models::library::consumer::Query: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_question(v: &models::library::consumer::Question) { let _: &models::ids::BrokerId = &v.broker; let _: &Option<models::ids::LeaderEpoch> = &v.current; let _: &models::library::consumer::Query = &v.query; }
    fn _implemented_traits() where models::library::consumer::Question: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_record(v: &models::library::consumer::Record) { let _: &models::ids::Offset = &v.offset; let _: &models::ids::RecordId = &v.id; let _: &Option<models::ids::LeaderEpoch> = &v.epoch; let _: &bool = &v.is_hidden; }
    fn _implemented_traits() where models::library::consumer::Record: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_age(v: &models::library::consumer::ResetPolicy) { if let Some(models::library::consumer::ResetPolicy::Age { 0: f0, .. }) = Some(v) { let _: &sim_core::Span = f0; } }
    fn _implemented_traits() where models::library::consumer::ResetPolicy: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_settings(v: &models::library::consumer::Settings) { let _: &models::coordinator::group::member::Settings = &v.member; let _: &sim_core::Span = &v.heartbeat; let _: &Option<sim_core::Span> = &v.auto_commit; let _: &bool = &v.commits_records; let _: &models::library::consumer::ResetPolicy = &v.reset; let _: &sim_core::Span = &v.metadata_age; let _: &bool = &v.require_stable; let _: &bool = &v.has_epochs; let _: &sim_core::Span = &v.retention; }
    fn _implemented_traits() where models::library::consumer::Settings: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_draw() { let _: &&str = &models::library::producer::DRAW; } };
const _: () = { fn _is_next(a0: &models::state::sender::Sender, a1: models::config::Pace, a2: models::actions::Timer) { let _: bool = models::library::producer::is_next(a0, a1, a2); } };
const _: () = { fn _on_input(a0: (&mut models::state::sender::Sender, &mut sim_core::Timers<models::actions::Timer>), a1: &mut models::Context<'_>, a2: models::ids::ClientId, a3: &sim_core::Input<models::Kafka>) { let _: () = models::library::producer::on_input(a0, a1, a2, a3); } };
const _: () = { fn _implemented_traits() where models::library::subscription::Remedy: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_truncated(v: &models::library::subscription::Validation) { if let Some(models::library::subscription::Validation::Truncated { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Offset = f0; let _: &Option<models::ids::LeaderEpoch> = f1; } }
    fn _implemented_traits() where models::library::subscription::Validation: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _commit_request(a0: &models::coordinator::group::member::Member, a1: &models::coordinator::group::member::Settings, a2: Vec<(models::coordinator::TopicPartition, models::coordinator::group::Committed)>) { let _: models::coordinator::group::Request = models::library::subscription::commit_request(a0, a1, a2); } };
const _: () = { fn _fetch_request(a0: models::coordinator::Partitions, a1: bool) { let _: models::coordinator::group::Request = models::library::subscription::fetch_request(a0, a1); } };
const _: () = { fn _fetched_position(a0: &models::coordinator::group::Fetched, a1: &models::coordinator::TopicPartition, a2: models::state::application::Position) { let _: models::state::application::Position = models::library::subscription::fetched_position(a0, a1, a2); } };
const _: () = { fn _follow_assignment<P: std::cmp::Ord>(a0: &mut std::collections::BTreeMap<P, models::state::application::Position>, a1: impl std::iter::Iterator<Item = P>) { let _: () = models::library::subscription::follow_assignment::<P>(a0, a1); } };
const _: () = { fn _offsets_refused(a0: &mut models::coordinator::group::member::Member, a1: models::coordinator::CoordinatorError, a2: &models::coordinator::group::member::Settings) { let _: bool = models::library::subscription::offsets_refused(a0, a1, a2); } };
const _: () = { fn _remedy(a0: models::message::Code) { let _: models::library::subscription::Remedy = models::library::subscription::remedy(a0); } };
const _: () = { fn _validate(a0: models::ids::Offset, a1: models::message::EpochEnd) { let _: models::library::subscription::Validation = models::library::subscription::validate(a0, a1); } };
const _: () = {
    fn _name(a0: models::library::transactional::CallResult) { let _: &'static str = <models::library::transactional::CallResult>::name(a0); }
    fn _java_name(a0: models::library::transactional::CallResult) { let _: &'static str = <models::library::transactional::CallResult>::java_name(a0); }
    fn _implemented_traits() where models::library::transactional::CallResult: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _name<This: models::library::transactional::Host>(a0: &This, a1: models::ids::Partition) { let _: models::coordinator::TopicPartition = <This as models::library::transactional::Host>::name(a0, a1); }
    fn _ask<This: models::library::transactional::Host>(a0: &mut This, a1: models::coordinator::txn::Request) { let _: Option<models::coordinator::txn::Response> = <This as models::library::transactional::Host>::ask(a0, a1); }
    fn _write<This: models::library::transactional::Host>(a0: &mut This, a1: models::ids::Partition, a2: models::coordinator::txn::Producer, a3: i32, a4: models::coordinator::txn::Version, a5: &str) { let _: () = <This as models::library::transactional::Host>::write(a0, a1, a2, a3, a4, a5); }
    fn _commit_offsets<This: models::library::transactional::Host>(a0: &mut This, a1: &str, a2: models::coordinator::group::Commit) { let _: bool = <This as models::library::transactional::Host>::commit_offsets(a0, a1, a2); }
    fn _flush<This: models::library::transactional::Host>(a0: &mut This) { let _: bool = <This as models::library::transactional::Host>::flush(a0); }
    fn _drop_records<This: models::library::transactional::Host>(a0: &mut This) { let _: () = <This as models::library::transactional::Host>::drop_records(a0); }
    fn _take_refusal<This: models::library::transactional::Host>(a0: &mut This) { let _: Option<models::coordinator::CoordinatorError> = <This as models::library::transactional::Host>::take_refusal(a0); }
};
const _: () = {
    fn _fields_of_transactional(v: &models::library::transactional::Transactional) { let _: &models::coordinator::group::assignor::Library = &v.library; }
    fn _init(a0: &mut impl models::library::transactional::Host, a1: models::coordinator::group::assignor::Library, a2: models::coordinator::txn::Version, a3: sim_core::Span) { let _: models::library::transactional::Transactional = <models::library::transactional::Transactional>::init(a0, a1, a2, a3); }
    fn _check(a0: &models::library::transactional::Transactional) { let _: Result<(), models::library::transactional::CallResult> = <models::library::transactional::Transactional>::check(a0); }
    fn _begin(a0: &mut models::library::transactional::Transactional) { let _: Result<(), models::library::transactional::CallResult> = <models::library::transactional::Transactional>::begin(a0); }
    fn _send(a0: &mut models::library::transactional::Transactional, a1: &mut impl models::library::transactional::Host, a2: models::ids::Partition, a3: &str) { let _: Result<(), models::library::transactional::CallResult> = <models::library::transactional::Transactional>::send(a0, a1, a2, a3); }
    fn _send_offset(a0: &mut models::library::transactional::Transactional, a1: &mut impl models::library::transactional::Host, a2: (&str, models::ids::Partition), a3: models::coordinator::TopicPartition, a4: i64) { let _: Result<(), models::library::transactional::CallResult> = <models::library::transactional::Transactional>::send_offset(a0, a1, a2, a3, a4); }
    fn _end(a0: &mut models::library::transactional::Transactional, a1: &mut impl models::library::transactional::Host, a2: models::coordinator::TxnResult) { let _: Result<(), models::library::transactional::CallResult> = <models::library::transactional::Transactional>::end(a0, a1, a2); }
    fn _implemented_traits() where models::library::transactional::Transactional: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_batch(v: &models::log::Batch) { let _: &models::ids::Offset = &v.base; let _: &models::ids::LeaderEpoch = &v.epoch; let _: &models::message::Records = &v.records; let _: &Option<Box<models::terms::Header>> = &v.header; }
    fn _new(a0: models::ids::Offset, a1: models::ids::LeaderEpoch, a2: models::message::Records, a3: Option<Box<models::terms::Header>>) { let _: models::log::Batch = <models::log::Batch>::new(a0, a1, a2, a3); }
    fn _end(a0: &models::log::Batch) { let _: models::ids::Offset = <models::log::Batch>::end(a0); }
    fn _offsets(a0: &models::log::Batch) { let _: _ = <models::log::Batch>::offsets(a0); }
    fn _implemented_traits() where models::log::Batch: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _outline(a0: &models::log::Log) { let _: Option<models::log::Outline> = <models::log::Log>::outline(a0); }
    fn _batches(a0: &models::log::Log) { let _: &[models::log::Batch] = <models::log::Log>::batches(a0); }
    fn _topic(a0: &models::log::Log) { let _: models::ids::TopicId = <models::log::Log>::topic(a0); }
    fn _belong_to(a0: &mut models::log::Log, a1: models::ids::TopicId) { let _: () = <models::log::Log>::belong_to(a0, a1); }
    fn _is_blank(a0: &models::log::Log) { let _: bool = <models::log::Log>::is_blank(a0); }
    fn _end(a0: &models::log::Log) { let _: models::ids::Offset = <models::log::Log>::end(a0); }
    fn _start(a0: &models::log::Log) { let _: models::ids::Offset = <models::log::Log>::start(a0); }
    fn _delete_below(a0: &mut models::log::Log, a1: models::ids::Offset) { let _: () = <models::log::Log>::delete_below(a0, a1); }
    fn _begin_at(a0: &mut models::log::Log, a1: models::ids::Offset) { let _: () = <models::log::Log>::begin_at(a0, a1); }
    fn _high_watermark(a0: &models::log::Log) { let _: models::ids::Offset = <models::log::Log>::high_watermark(a0); }
    fn _checkpoint(a0: &models::log::Log) { let _: models::ids::Offset = <models::log::Log>::checkpoint(a0); }
    fn _covered(a0: &models::log::Log) { let _: models::ids::Offset = <models::log::Log>::covered(a0); }
    fn _epochs(a0: &models::log::Log) { let _: &[(models::ids::LeaderEpoch, models::ids::Offset)] = <models::log::Log>::epochs(a0); }
    fn _last_epoch(a0: &models::log::Log) { let _: Option<models::ids::LeaderEpoch> = <models::log::Log>::last_epoch(a0); }
    fn _batch_at(a0: &models::log::Log, a1: models::ids::Offset) { let _: Option<&models::log::Batch> = <models::log::Log>::batch_at(a0, a1); }
    fn _base_of(a0: &models::log::Log, a1: models::ids::RecordId) { let _: Option<models::ids::Offset> = <models::log::Log>::base_of(a0, a1); }
    fn _forget_below(a0: &mut models::log::Log, a1: models::ids::Offset) { let _: models::ids::Offset = <models::log::Log>::forget_below(a0, a1); }
    fn _readable_end(a0: &models::log::Log) { let _: models::ids::Offset = <models::log::Log>::readable_end(a0); }
    fn _at(a0: &models::log::Log, a1: models::ids::Offset) { let _: Option<(models::ids::RecordId, models::ids::LeaderEpoch)> = <models::log::Log>::at(a0, a1); }
    fn _read(a0: &models::log::Log, a1: models::ids::Offset, a2: u8) { let _: _ = <models::log::Log>::read(a0, a1, a2); }
    fn _records(a0: &models::log::Log, a1: models::ids::Offset, a2: models::ids::Offset) { let _: _ = <models::log::Log>::records(a0, a1, a2); }
    fn _append_as_leader(a0: &mut models::log::Log, a1: models::ids::LeaderEpoch, a2: models::message::Records) { let _: models::ids::Offset = <models::log::Log>::append_as_leader(a0, a1, a2); }
    fn _append(a0: &mut models::log::Log, a1: models::log::Batch) { let _: () = <models::log::Log>::append(a0, a1); }
    fn _append_without_epoch(a0: &mut models::log::Log, a1: models::log::Batch) { let _: () = <models::log::Log>::append_without_epoch(a0, a1); }
    fn _assign_epoch(a0: &mut models::log::Log, a1: models::ids::LeaderEpoch, a2: models::ids::Offset) { let _: () = <models::log::Log>::assign_epoch(a0, a1, a2); }
    fn _end_of_epoch(a0: &models::log::Log, a1: models::ids::LeaderEpoch) { let _: Option<(models::ids::LeaderEpoch, models::ids::Offset)> = <models::log::Log>::end_of_epoch(a0, a1); }
    fn _end_by_next_epoch(a0: &models::log::Log, a1: models::ids::LeaderEpoch) { let _: Option<models::ids::Offset> = <models::log::Log>::end_by_next_epoch(a0, a1); }
    fn _truncate(a0: &mut models::log::Log, a1: models::ids::Offset) { let _: () = <models::log::Log>::truncate(a0, a1); }
    fn _sum(a0: &models::log::Log, a1: models::ids::Offset, a2: models::ids::Offset) { let _: Option<u64> = <models::log::Log>::sum(a0, a1, a2); }
    fn _set_high_watermark(a0: &mut models::log::Log, a1: models::ids::Offset) { let _: () = <models::log::Log>::set_high_watermark(a0, a1); }
    fn _write_checkpoint(a0: &mut models::log::Log) { let _: () = <models::log::Log>::write_checkpoint(a0); }
    fn _leave_out_of_checkpoint(a0: &mut models::log::Log) { let _: () = <models::log::Log>::leave_out_of_checkpoint(a0); }
    fn _checkpoint_is_due(a0: &models::log::Log) { let _: bool = <models::log::Log>::checkpoint_is_due(a0); }
    fn _flush(a0: &mut models::log::Log) { let _: () = <models::log::Log>::flush(a0); }
    fn _journal_mut(a0: &mut models::log::Log) { let _: &mut sim_core::Journal<models::log::Batch> = <models::log::Log>::journal_mut(a0); }
    fn _journal(a0: &models::log::Log) { let _: &sim_core::Journal<models::log::Batch> = <models::log::Log>::journal(a0); }
    fn _trust(a0: &mut models::log::Log, a1: sim_core::Trust) { let _: () = <models::log::Log>::trust(a0, a1); }
    fn _load(a0: &mut models::log::Log) { let _: () = <models::log::Log>::load(a0); }
    fn _forget_memory(a0: &mut models::log::Log) { let _: () = <models::log::Log>::forget_memory(a0); }
    fn _implemented_traits() where models::log::Log: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::log::Outline: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _text(a0: models::message::Acks) { let _: &'static str = <models::message::Acks>::text(a0); }
    fn _implemented_traits() where models::message::Acks: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_alterpartition(v: &models::message::AlterPartition) { let _: &models::ids::Partition = &v.partition; let _: &models::ids::TopicId = &v.topic; let _: &models::ids::BrokerEpoch = &v.broker_epoch; let _: &models::ids::LeaderEpoch = &v.leader_epoch; let _: &models::ids::PartitionEpoch = &v.partition_epoch; let _: &_ = &v.isr; let _: &models::cluster::Recovery = &v.recovery; let _: &u8 = &v.turn; }
    fn _id(a0: &models::message::AlterPartition) { let _: models::message::ProposalId = <models::message::AlterPartition>::id(a0); }
    fn _implemented_traits() where models::message::AlterPartition: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_altered(v: &models::message::Altered) { let _: &models::ids::Partition = &v.partition; let _: &models::message::ProposalId = &v.to; let _: &Result<(models::ids::Brokers, models::ids::PartitionEpoch), models::message::Code> = &v.result; }
    fn _implemented_traits() where models::message::Altered: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fails_transaction(a0: models::message::Code) { let _: bool = <models::message::Code>::fails_transaction(a0); }
    fn _is_retriable(a0: models::message::Code) { let _: bool = <models::message::Code>::is_retriable(a0); }
    fn _name(a0: models::message::Code) { let _: &'static str = <models::message::Code>::name(a0); }
    fn _implemented_traits() where models::message::Code: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_send(v: &models::message::Command) { if let Some(models::message::Command::Send { partition: f0, records: f1, acks: f2, retries: f3, knowledge: f4, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::message::Records = f1; let _: &models::message::Acks = f2; let _: &u8 = f3; let _: &models::message::Knowledge = f4; } }
    fn _fields_of_createtopic(v: &models::message::Command) { if let Some(models::message::Command::CreateTopic { 0: f0, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; } }
    fn _fields_of_altertopic(v: &models::message::Command) { if let Some(models::message::Command::AlterTopic { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; let _: &models::config::TopicSettings = f1; } }
    fn _fields_of_setminisr(v: &models::message::Command) { if let Some(models::message::Command::SetMinIsr { topic: f0, values: f1, .. }) = Some(v) { let _: &Option<models::ids::TopicIndex> = f0; let _: &Vec<(models::ids::TopicIndex, u8)> = f1; } }
    fn _fields_of_elect(v: &models::message::Command) { if let Some(models::message::Command::Elect { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::message::Election = f1; } }
    fn _fields_of_reassign(v: &models::message::Command) { if let Some(models::message::Command::Reassign { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::Brokers = f1; } }
    fn _fields_of_cancelreassignment(v: &models::message::Command) { if let Some(models::message::Command::CancelReassignment { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_addpartitions(v: &models::message::Command) { if let Some(models::message::Command::AddPartitions { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; let _: &u32 = f1; } }
    fn _fields_of_deletetopic(v: &models::message::Command) { if let Some(models::message::Command::DeleteTopic { 0: f0, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; } }
    fn _fields_of_addcontroller(v: &models::message::Command) { if let Some(models::message::Command::AddController { 0: f0, .. }) = Some(v) { let _: &models::ids::ControllerId = f0; } }
    fn _fields_of_removecontroller(v: &models::message::Command) { if let Some(models::message::Command::RemoveController { 0: f0, .. }) = Some(v) { let _: &models::ids::ControllerId = f0; } }
    fn _fields_of_deleterecords(v: &models::message::Command) { if let Some(models::message::Command::DeleteRecords { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &Option<models::ids::Offset> = f1; } }
    fn _fields_of_restore(v: &models::message::Command) { if let Some(models::message::Command::Restore { 0: f0, .. }) = Some(v) { let _: &Vec<(models::ids::Partition, models::cluster::PartitionState)> = f0; } }
    fn _fields_of_relay(v: &models::message::Command) { if let Some(models::message::Command::Relay { 0: f0, 1: f1, 2: f2, 3: f3, .. }) = Some(v) { let _: &models::ids::ClientId = f0; let _: &models::ids::BrokerId = f1; let _: &models::ids::Partition = f2; let _: &models::message::Relayed = f3; } }
    fn _fields_of_write(v: &models::message::Command) { if let Some(models::message::Command::Write { 0: f0, .. }) = Some(v) { let _: &models::message::producing::Write = f0; } }
    fn _is_for_controller(a0: &models::message::Command) { let _: bool = <models::message::Command>::is_for_controller(a0); }
    fn _implemented_traits() where models::message::Command: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::message::Election: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_unnamed(v: &models::message::EpochEnd) { if let Some(models::message::EpochEnd::Unnamed { 0: f0, .. }) = Some(v) { let _: &models::ids::Offset = f0; } }
    fn _fields_of_named(v: &models::message::EpochEnd) { if let Some(models::message::EpochEnd::Named { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::LeaderEpoch = f0; let _: &models::ids::Offset = f1; } }
    fn _implemented_traits() where models::message::EpochEnd: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_fetch(v: &models::message::Fetch) { let _: &models::ids::Partition = &v.partition; let _: &models::ids::TopicId = &v.topic; let _: &Option<models::ids::LeaderEpoch> = &v.epoch; let _: &Option<models::ids::BrokerEpoch> = &v.broker_epoch; let _: &models::ids::Offset = &v.from; let _: &Option<models::ids::LeaderEpoch> = &v.last_epoch; let _: &Option<models::ids::Offset> = &v.known; let _: &models::ids::Offset = &v.start; }
    fn _implemented_traits() where models::message::Fetch: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_records(v: &models::message::FetchResult) { if let Some(models::message::FetchResult::Records { batches: f0, high_watermark: f1, start: f2, .. }) = Some(v) { let _: &_ = f0; let _: &models::ids::Offset = f1; let _: &models::ids::Offset = f2; } }
    fn _fields_of_diverging(v: &models::message::FetchResult) { if let Some(models::message::FetchResult::Diverging { epoch: f0, end: f1, .. }) = Some(v) { let _: &models::ids::LeaderEpoch = f0; let _: &models::ids::Offset = f1; } }
    fn _fields_of_outofrange(v: &models::message::FetchResult) { if let Some(models::message::FetchResult::OutOfRange { start: f0, end: f1, .. }) = Some(v) { let _: &models::ids::Offset = f0; let _: &models::ids::Offset = f1; } }
    fn _fields_of_fenced(v: &models::message::FetchResult) { if let Some(models::message::FetchResult::Fenced { 0: f0, .. }) = Some(v) { let _: &models::ids::LeaderEpoch = f0; } }
    fn _fields_of_error(v: &models::message::FetchResult) { if let Some(models::message::FetchResult::Error { 0: f0, .. }) = Some(v) { let _: &models::message::Code = f0; } }
    fn _implemented_traits() where models::message::FetchResult: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_fetched(v: &models::message::Fetched) { let _: &models::ids::Partition = &v.partition; let _: &models::ids::TopicId = &v.topic; let _: &models::ids::Offset = &v.from; let _: &Option<models::ids::LeaderEpoch> = &v.epoch; let _: &models::message::FetchResult = &v.result; }
    fn _implemented_traits() where models::message::Fetched: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::message::Knowledge: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_alter(v: &models::message::Lane) { if let Some(models::message::Lane::Alter { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_fetch(v: &models::message::Lane) { if let Some(models::message::Lane::Fetch { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _is_of_transactions(a0: models::message::Lane) { let _: bool = <models::message::Lane>::is_of_transactions(a0); }
    fn _implemented_traits() where models::message::Lane: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<models::quorum::Lane> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_register(v: &models::message::Msg) { if let Some(models::message::Msg::Register { epoch: f0, previous: f1, directory: f2, .. }) = Some(v) { let _: &models::ids::BrokerEpoch = f0; let _: &Option<models::ids::BrokerEpoch> = f1; let _: &models::ids::Directory = f2; } }
    fn _fields_of_heartbeat(v: &models::message::Msg) { if let Some(models::message::Msg::Heartbeat { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerEpoch = f0; let _: &models::message::Wish = f1; } }
    fn _fields_of_heartbeatanswer(v: &models::message::Msg) { if let Some(models::message::Msg::HeartbeatAnswer { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerEpoch = f0; let _: &models::message::Standing = f1; } }
    fn _fields_of_snapshot(v: &models::message::Msg) { if let Some(models::message::Msg::Snapshot { 0: f0, .. }) = Some(v) { let _: &Box<models::cluster::Cluster> = f0; } }
    fn _fields_of_metadata(v: &models::message::Msg) { if let Some(models::message::Msg::Metadata { 0: f0, .. }) = Some(v) { let _: &std::sync::Arc<[models::cluster::Record]> = f0; } }
    fn _fields_of_assigndirectory(v: &models::message::Msg) { if let Some(models::message::Msg::AssignDirectory { epoch: f0, partition: f1, directory: f2, .. }) = Some(v) { let _: &models::ids::BrokerEpoch = f0; let _: &models::ids::Partition = f1; let _: &models::ids::Directory = f2; } }
    fn _fields_of_alterpartition(v: &models::message::Msg) { if let Some(models::message::Msg::AlterPartition { 0: f0, .. }) = Some(v) { let _: &Box<models::message::AlterPartition> = f0; } }
    fn _fields_of_altered(v: &models::message::Msg) { if let Some(models::message::Msg::Altered { 0: f0, .. }) = Some(v) { let _: &Box<models::message::Altered> = f0; } }
    fn _fields_of_fetch(v: &models::message::Msg) { if let Some(models::message::Msg::Fetch { 0: f0, .. }) = Some(v) { let _: &std::sync::Arc<models::message::Fetch> = f0; } }
    fn _fields_of_fetched(v: &models::message::Msg) { if let Some(models::message::Msg::Fetched { 0: f0, .. }) = Some(v) { let _: &std::sync::Arc<models::message::Fetched> = f0; } }
    fn _fields_of_produce(v: &models::message::Msg) { if let Some(models::message::Msg::Produce { partition: f0, records: f1, acks: f2, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::message::Records = f1; let _: &models::message::Acks = f2; } }
    fn _fields_of_produced(v: &models::message::Msg) { if let Some(models::message::Msg::Produced { partition: f0, first: f1, result: f2, leader: f3, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::RecordId = f1; let _: &Result<models::ids::Offset, models::message::Code> = f2; let _: &Option<(models::ids::BrokerId, models::ids::LeaderEpoch)> = f3; } }
    fn _fields_of_read(v: &models::message::Msg) { if let Some(models::message::Msg::Read { partition: f0, epoch: f1, from: f2, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &Option<models::ids::LeaderEpoch> = f1; let _: &models::ids::Offset = f2; } }
    fn _fields_of_readanswer(v: &models::message::Msg) { if let Some(models::message::Msg::ReadAnswer { partition: f0, from: f1, result: f2, leader: f3, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::Offset = f1; let _: &Result<models::message::Visible, models::message::Code> = f2; let _: &Option<(models::ids::BrokerId, models::ids::LeaderEpoch)> = f3; } }
    fn _fields_of_who(v: &models::message::Msg) { if let Some(models::message::Msg::Who { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_leader(v: &models::message::Msg) { if let Some(models::message::Msg::Leader { partition: f0, leader: f1, topic: f2, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &Option<(models::ids::BrokerId, models::ids::LeaderEpoch)> = f1; let _: &models::ids::TopicId = f2; } }
    fn _fields_of_askepochend(v: &models::message::Msg) { if let Some(models::message::Msg::AskEpochEnd { partition: f0, current: f1, epoch: f2, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &Option<models::ids::LeaderEpoch> = f1; let _: &models::ids::LeaderEpoch = f2; } }
    fn _fields_of_epochended(v: &models::message::Msg) { if let Some(models::message::Msg::EpochEnded { partition: f0, current: f1, asked: f2, result: f3, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &Option<models::ids::LeaderEpoch> = f1; let _: &models::ids::LeaderEpoch = f2; let _: &Result<models::message::EpochEnd, models::message::Code> = f3; } }
    fn _fields_of_validate(v: &models::message::Msg) { if let Some(models::message::Msg::Validate { partition: f0, current: f1, epoch: f2, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::LeaderEpoch = f1; let _: &models::ids::LeaderEpoch = f2; } }
    fn _fields_of_validated(v: &models::message::Msg) { if let Some(models::message::Msg::Validated { partition: f0, asked: f1, result: f2, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::LeaderEpoch = f1; let _: &Result<models::message::EpochEnd, models::message::Code> = f2; } }
    fn _fields_of_askend(v: &models::message::Msg) { if let Some(models::message::Msg::AskEnd { partition: f0, current: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::LeaderEpoch = f1; } }
    fn _fields_of_end(v: &models::message::Msg) { if let Some(models::message::Msg::End { partition: f0, result: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &Result<models::ids::Offset, models::message::Code> = f1; } }
    fn _fields_of_zk(v: &models::message::Msg) { if let Some(models::message::Msg::Zk { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerEpoch = f0; let _: &Box<models::zookeeper::Request> = f1; } }
    fn _fields_of_zkanswer(v: &models::message::Msg) { if let Some(models::message::Msg::ZkAnswer { 0: f0, .. }) = Some(v) { let _: &Box<models::zookeeper::ZkResponse> = f0; } }
    fn _fields_of_leaderandisr(v: &models::message::Msg) { if let Some(models::message::Msg::LeaderAndIsr { 0: f0, .. }) = Some(v) { let _: &std::sync::Arc<models::kafka_controller::LeaderAndIsr> = f0; } }
    fn _fields_of_updatemetadata(v: &models::message::Msg) { if let Some(models::message::Msg::UpdateMetadata { 0: f0, .. }) = Some(v) { let _: &std::sync::Arc<models::kafka_controller::UpdateMetadata> = f0; } }
    fn _fields_of_stopreplica(v: &models::message::Msg) { if let Some(models::message::Msg::StopReplica { 0: f0, .. }) = Some(v) { let _: &models::kafka_controller::StopReplica = f0; } }
    fn _fields_of_controlledshutdown(v: &models::message::Msg) { if let Some(models::message::Msg::ControlledShutdown { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerEpoch = f0; } }
    fn _fields_of_controlledshutdownanswer(v: &models::message::Msg) { if let Some(models::message::Msg::ControlledShutdownAnswer { 0: f0, .. }) = Some(v) { let _: &Result<u8, models::message::Code> = f0; } }
    fn _fields_of_raft(v: &models::message::Msg) { if let Some(models::message::Msg::Raft { 0: f0, .. }) = Some(v) { let _: &Box<models::message::raft::Msg> = f0; } }
    fn _fields_of_forwarded(v: &models::message::Msg) { if let Some(models::message::Msg::Forwarded { 0: f0, .. }) = Some(v) { let _: &Box<models::message::Msg> = f0; } }
    fn _fields_of_notcontroller(v: &models::message::Msg) { if let Some(models::message::Msg::NotController { 0: f0, .. }) = Some(v) { let _: &Option<models::ids::Partition> = f0; } }
    fn _fields_of_zab(v: &models::message::Msg) { if let Some(models::message::Msg::Zab { 0: f0, .. }) = Some(v) { let _: &Box<models::message::zab::Msg> = f0; } }
    fn _fields_of_zkreply(v: &models::message::Msg) { if let Some(models::message::Msg::ZkReply { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::message::zab::Zxid = f0; let _: &Box<models::message::Msg> = f1; } }
    fn _fields_of_zktouch(v: &models::message::Msg) { if let Some(models::message::Msg::ZkTouch { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::BrokerEpoch = f1; } }
    fn _fields_of_call(v: &models::message::Msg) { if let Some(models::message::Msg::Call { 0: f0, .. }) = Some(v) { let _: &Box<models::message::coordination::Call> = f0; } }
    fn _fields_of_request(v: &models::message::Msg) { if let Some(models::message::Msg::Request { 0: f0, .. }) = Some(v) { let _: &Box<models::message::producing::Request> = f0; } }
    fn _fields_of_response(v: &models::message::Msg) { if let Some(models::message::Msg::Response { 0: f0, .. }) = Some(v) { let _: &Box<models::message::producing::Response> = f0; } }
    fn _lane(a0: &models::message::Msg) { let _: models::message::Lane = <models::message::Msg>::lane(a0); }
    fn _batches(a0: &models::message::Msg) { let _: Vec<(models::ids::Partition, &models::message::Records, models::message::Acks)> = <models::message::Msg>::batches(a0); }
    fn _is_farewell(a0: &models::message::Msg) { let _: bool = <models::message::Msg>::is_farewell(a0); }
    fn _is_request(a0: &models::message::Msg) { let _: bool = <models::message::Msg>::is_request(a0); }
    fn _implemented_traits() where models::message::Msg: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_proposalid(v: &models::message::ProposalId) { let _: &models::ids::LeaderEpoch = &v.leader_epoch; let _: &u8 = &v.turn; }
    fn _implemented_traits() where models::message::ProposalId: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_produce(v: &models::message::Relayed) { if let Some(models::message::Relayed::Produce { first: f0, count: f1, acks: f2, sequence: f3, .. }) = Some(v) { let _: &models::ids::RecordId = f0; let _: &u32 = f1; let _: &models::message::Acks = f2; let _: &models::message::Sequence = f3; } }
    fn _fields_of_expire(v: &models::message::Relayed) { if let Some(models::message::Relayed::Expire { 0: f0, .. }) = Some(v) { let _: &models::ids::RecordId = f0; } }
    fn _fields_of_read(v: &models::message::Relayed) { if let Some(models::message::Relayed::Read { epoch: f0, from: f1, records_max: f2, .. }) = Some(v) { let _: &Option<models::ids::LeaderEpoch> = f0; let _: &models::ids::Offset = f1; let _: &u32 = f2; } }
    fn _fields_of_endoffset(v: &models::message::Relayed) { if let Some(models::message::Relayed::EndOffset { 0: f0, .. }) = Some(v) { let _: &Option<models::ids::LeaderEpoch> = f0; } }
    fn _fields_of_epochend(v: &models::message::Relayed) { if let Some(models::message::Relayed::EpochEnd { epoch: f0, asked: f1, .. }) = Some(v) { let _: &Option<models::ids::LeaderEpoch> = f0; let _: &models::ids::LeaderEpoch = f1; } }
    fn _fields_of_forget(v: &models::message::Relayed) { if let Some(models::message::Relayed::Forget { 0: f0, .. }) = Some(v) { let _: &models::ids::Offset = f0; } }
    fn _records(a0: models::ids::RecordId, a1: u32) { let _: models::message::Records = <models::message::Relayed>::records(a0, a1); }
    fn _text<P: std::fmt::Display>(a0: models::message::Relayed, a1: P) { let _: _ = <models::message::Relayed>::text::<P>(a0, a1); }
    fn _implemented_traits() where models::message::Relayed: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::message::Sequence: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
