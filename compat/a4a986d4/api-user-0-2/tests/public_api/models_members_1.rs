//! Uses each public member of `models` with its types. Generated.

const _: () = { fn _implemented_traits() where models::Kafka: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + sim_core::Grow + sim_core::Model + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_backoff(v: &models::actions::BatchTimer) { if let Some(models::actions::BatchTimer::Backoff { 0: f0, .. }) = Some(v) { let _: &u8 = f0; } }
    fn _implemented_traits() where models::actions::BatchTimer: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_initialdelay(v: &models::actions::CoordinatorTimer) { if let Some(models::actions::CoordinatorTimer::InitialDelay { 0: f0, .. }) = Some(v) { let _: &models::ids::GroupIndex = f0; } }
    fn _fields_of_session(v: &models::actions::CoordinatorTimer) { if let Some(models::actions::CoordinatorTimer::Session { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::ClientId = f0; let _: &u8 = f1; } }
    fn _fields_of_retention(v: &models::actions::CoordinatorTimer) { if let Some(models::actions::CoordinatorTimer::Retention { 0: f0, .. }) = Some(v) { let _: &models::ids::GroupIndex = f0; } }
    fn _fields_of_timeout(v: &models::actions::CoordinatorTimer) { if let Some(models::actions::CoordinatorTimer::Timeout { 0: f0, .. }) = Some(v) { let _: &models::ids::TransactionIndex = f0; } }
    fn _fields_of_markers(v: &models::actions::CoordinatorTimer) { if let Some(models::actions::CoordinatorTimer::Markers { 0: f0, .. }) = Some(v) { let _: &models::ids::TransactionIndex = f0; } }
    fn _fields_of_rebalance(v: &models::actions::CoordinatorTimer) { if let Some(models::actions::CoordinatorTimer::Rebalance { 0: f0, .. }) = Some(v) { let _: &models::ids::GroupIndex = f0; } }
    fn _fields_of_expiry(v: &models::actions::CoordinatorTimer) { if let Some(models::actions::CoordinatorTimer::Expiry { 0: f0, .. }) = Some(v) { let _: &models::ids::TransactionIndex = f0; } }
    fn _implemented_traits() where models::actions::CoordinatorTimer: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::actions::Disk: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::actions::End: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_start(v: &models::actions::Event) { if let Some(models::actions::Event::Start { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_stop(v: &models::actions::Event) { if let Some(models::actions::Event::Stop { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_kill(v: &models::actions::Event) { if let Some(models::actions::Event::Kill { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_power(v: &models::actions::Event) { if let Some(models::actions::Event::Power { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_wipe(v: &models::actions::Event) { if let Some(models::actions::Event::Wipe { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_pause(v: &models::actions::Event) { if let Some(models::actions::Event::Pause { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_resume(v: &models::actions::Event) { if let Some(models::actions::Event::Resume { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_stall(v: &models::actions::Event) { if let Some(models::actions::Event::Stall { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_unstall(v: &models::actions::Event) { if let Some(models::actions::Event::Unstall { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_faildisk(v: &models::actions::Event) { if let Some(models::actions::Event::FailDisk { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_filldisk(v: &models::actions::Event) { if let Some(models::actions::Event::FillDisk { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_cut(v: &models::actions::Event) { if let Some(models::actions::Event::Cut { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Node = f0; let _: &models::ids::Node = f1; } }
    fn _fields_of_cutoneway(v: &models::actions::Event) { if let Some(models::actions::Event::CutOneWay { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Node = f0; let _: &models::ids::Node = f1; } }
    fn _fields_of_heal(v: &models::actions::Event) { if let Some(models::actions::Event::Heal { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Node = f0; let _: &models::ids::Node = f1; } }
    fn _fields_of_reset(v: &models::actions::Event) { if let Some(models::actions::Event::Reset { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::ids::Node = f0; let _: &models::ids::Node = f1; let _: &models::message::Lane = f2; } }
    fn _fields_of_late(v: &models::actions::Event) { if let Some(models::actions::Event::Late { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::ids::Node = f0; let _: &models::ids::Node = f1; let _: &models::message::Lane = f2; } }
    fn _fields_of_merge(v: &models::actions::Event) { if let Some(models::actions::Event::Merge { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_killserver(v: &models::actions::Event) { if let Some(models::actions::Event::KillServer { 0: f0, .. }) = Some(v) { let _: &u8 = f0; } }
    fn _fields_of_startserver(v: &models::actions::Event) { if let Some(models::actions::Event::StartServer { 0: f0, .. }) = Some(v) { let _: &u8 = f0; } }
    fn _fields_of_killzookeeper(v: &models::actions::Event) { if let Some(models::actions::Event::KillZooKeeper { 0: f0, .. }) = Some(v) { let _: &models::ids::ServerId = f0; } }
    fn _fields_of_powerzookeeper(v: &models::actions::Event) { if let Some(models::actions::Event::PowerZooKeeper { 0: f0, .. }) = Some(v) { let _: &models::ids::ServerId = f0; } }
    fn _fields_of_startzookeeper(v: &models::actions::Event) { if let Some(models::actions::Event::StartZooKeeper { 0: f0, .. }) = Some(v) { let _: &models::ids::ServerId = f0; } }
    fn _fields_of_startcontroller(v: &models::actions::Event) { if let Some(models::actions::Event::StartController { 0: f0, .. }) = Some(v) { let _: &models::ids::ControllerId = f0; } }
    fn _fields_of_killcontroller(v: &models::actions::Event) { if let Some(models::actions::Event::KillController { 0: f0, .. }) = Some(v) { let _: &models::ids::ControllerId = f0; } }
    fn _fields_of_powercontroller(v: &models::actions::Event) { if let Some(models::actions::Event::PowerController { 0: f0, .. }) = Some(v) { let _: &models::ids::ControllerId = f0; } }
    fn _fields_of_wipecontroller(v: &models::actions::Event) { if let Some(models::actions::Event::WipeController { 0: f0, .. }) = Some(v) { let _: &models::ids::ControllerId = f0; } }
    fn _fields_of_stopcontroller(v: &models::actions::Event) { if let Some(models::actions::Event::StopController { 0: f0, .. }) = Some(v) { let _: &models::ids::ControllerId = f0; } }
    fn _fields_of_pausecontroller(v: &models::actions::Event) { if let Some(models::actions::Event::PauseController { 0: f0, .. }) = Some(v) { let _: &models::ids::ControllerId = f0; } }
    fn _fields_of_resumecontroller(v: &models::actions::Event) { if let Some(models::actions::Event::ResumeController { 0: f0, .. }) = Some(v) { let _: &models::ids::ControllerId = f0; } }
    fn _fields_of_snapshot(v: &models::actions::Event) { if let Some(models::actions::Event::Snapshot { 0: f0, .. }) = Some(v) { let _: &models::ids::Node = f0; } }
    fn _fields_of_addreplica(v: &models::actions::Event) { if let Some(models::actions::Event::AddReplica { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::Partition = f1; } }
    fn _fields_of_addclient(v: &models::actions::Event) { if let Some(models::actions::Event::AddClient { 0: f0, .. }) = Some(v) { let _: &models::ids::ClientId = f0; } }
    fn _fields_of_addbroker(v: &models::actions::Event) { if let Some(models::actions::Event::AddBroker { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _implemented_traits() where models::actions::Event: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_end(v: &models::actions::Local) { if let Some(models::actions::Local::End { 0: f0, .. }) = Some(v) { let _: &models::actions::End = f0; } }
    fn _fields_of_endreplica(v: &models::actions::Local) { if let Some(models::actions::Local::EndReplica { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::actions::End = f0; let _: &models::ids::Partition = f1; } }
    fn _fields_of_publish(v: &models::actions::Local) { if let Some(models::actions::Local::Publish { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_disk(v: &models::actions::Local) { if let Some(models::actions::Local::Disk { 0: f0, .. }) = Some(v) { let _: &models::actions::Disk = f0; } }
    fn _fields_of_wipereplica(v: &models::actions::Local) { if let Some(models::actions::Local::WipeReplica { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_checkisr(v: &models::actions::Local) { if let Some(models::actions::Local::CheckIsr { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_expired(v: &models::actions::Local) { if let Some(models::actions::Local::Expired { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerEpoch = f0; } }
    fn _fields_of_lossnoticed(v: &models::actions::Local) { if let Some(models::actions::Local::LossNoticed { 0: f0, .. }) = Some(v) { let _: &models::message::Lane = f0; } }
    fn _fields_of_told(v: &models::actions::Local) { if let Some(models::actions::Local::Told { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_askagain(v: &models::actions::Local) { if let Some(models::actions::Local::AskAgain { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_servers(v: &models::actions::Local) { if let Some(models::actions::Local::Servers { 0: f0, .. }) = Some(v) { let _: &u8 = f0; } }
    fn _fields_of_endmember(v: &models::actions::Local) { if let Some(models::actions::Local::EndMember { 0: f0, .. }) = Some(v) { let _: &models::actions::End = f0; } }
    fn _fields_of_follow(v: &models::actions::Local) { if let Some(models::actions::Local::Follow { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_unanswered(v: &models::actions::Local) { if let Some(models::actions::Local::Unanswered { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::BrokerId = f1; } }
    fn _fields_of_abandoned(v: &models::actions::Local) { if let Some(models::actions::Local::Abandoned { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::BrokerId = f1; } }
    fn _fields_of_lookup(v: &models::actions::Local) { if let Some(models::actions::Local::Lookup { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::ClientId = f0; let _: &models::ids::Partition = f1; } }
    fn _fields_of_storagefailed(v: &models::actions::Local) { if let Some(models::actions::Local::StorageFailed { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::BrokerId = f1; } }
    fn _implemented_traits() where models::actions::Local: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_silence(v: &models::actions::Mark) { if let Some(models::actions::Mark::Silence { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::actions::Silence = f1; } }
    fn _fields_of_unsilence(v: &models::actions::Mark) { if let Some(models::actions::Mark::Unsilence { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::actions::Silence = f1; } }
    fn _fields_of_close(v: &models::actions::Mark) { if let Some(models::actions::Mark::Close { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Node = f0; let _: &models::ids::Node = f1; } }
    fn _fields_of_heal(v: &models::actions::Mark) { if let Some(models::actions::Mark::Heal { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Node = f0; let _: &models::ids::Node = f1; } }
    fn _fields_of_gone(v: &models::actions::Mark) { if let Some(models::actions::Mark::Gone { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_dead(v: &models::actions::Mark) { if let Some(models::actions::Mark::Dead { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_apart(v: &models::actions::Mark) { if let Some(models::actions::Mark::Apart { 0: f0, .. }) = Some(v) { let _: &models::quorum::NodeId = f0; } }
    fn _fields_of_outdated(v: &models::actions::Mark) { if let Some(models::actions::Mark::Outdated { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::quorum::Epoch = f0; let _: &models::quorum::Waiting = f1; } }
    fn _fields_of_heard(v: &models::actions::Mark) { if let Some(models::actions::Mark::Heard { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_applied(v: &models::actions::Mark) { if let Some(models::actions::Mark::Applied { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::BrokerId = f1; } }
    fn _fields_of_leader(v: &models::actions::Mark) { if let Some(models::actions::Mark::Leader { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::BrokerId = f1; let _: &models::ids::LeaderEpoch = f2; } }
    fn _fields_of_stopped(v: &models::actions::Mark) { if let Some(models::actions::Mark::Stopped { 0: f0, .. }) = Some(v) { let _: &models::ids::ClientId = f0; } }
    fn _fields_of_produced(v: &models::actions::Mark) { if let Some(models::actions::Mark::Produced { 0: f0, .. }) = Some(v) { let _: &models::terms::PartitionResult = f0; } }
    fn _implemented_traits() where models::actions::Mark: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_lastfetch(v: &models::actions::Moment) { if let Some(models::actions::Moment::LastFetch { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::BrokerId = f1; } }
    fn _fields_of_caughtup(v: &models::actions::Moment) { if let Some(models::actions::Moment::CaughtUp { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::BrokerId = f1; } }
    fn _implemented_traits() where models::actions::Moment: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::actions::Silence: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_session(v: &models::actions::Timer) { if let Some(models::actions::Timer::Session { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_lag(v: &models::actions::Timer) { if let Some(models::actions::Timer::Lag { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::BrokerId = f1; } }
    fn _fields_of_fetchwait(v: &models::actions::Timer) { if let Some(models::actions::Timer::FetchWait { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::BrokerId = f1; } }
    fn _fields_of_fetchbackoff(v: &models::actions::Timer) { if let Some(models::actions::Timer::FetchBackoff { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_checkpoint(v: &models::actions::Timer) { if let Some(models::actions::Timer::Checkpoint { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_slice(v: &models::actions::Timer) { if let Some(models::actions::Timer::Slice { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::ClientId = f1; } }
    fn _fields_of_producewait(v: &models::actions::Timer) { if let Some(models::actions::Timer::ProduceWait { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::ClientId = f1; } }
    fn _fields_of_propose(v: &models::actions::Timer) { if let Some(models::actions::Timer::Propose { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_exit(v: &models::actions::Timer) { if let Some(models::actions::Timer::Exit { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_lookagain(v: &models::actions::Timer) { if let Some(models::actions::Timer::LookAgain { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _fields_of_election(v: &models::actions::Timer) { if let Some(models::actions::Timer::Election { 0: f0, .. }) = Some(v) { let _: &u8 = f0; } }
    fn _fields_of_backoff(v: &models::actions::Timer) { if let Some(models::actions::Timer::Backoff { 0: f0, .. }) = Some(v) { let _: &u8 = f0; } }
    fn _fields_of_coordinator(v: &models::actions::Timer) { if let Some(models::actions::Timer::Coordinator { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::actions::CoordinatorTimer = f1; } }
    fn _fields_of_lookup(v: &models::actions::Timer) { if let Some(models::actions::Timer::Lookup { 0: f0, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; } }
    fn _fields_of_batch(v: &models::actions::Timer) { if let Some(models::actions::Timer::Batch { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::actions::BatchTimer = f0; let _: &models::ids::RecordId = f1; } }
    fn _fields_of_respond(v: &models::actions::Timer) { if let Some(models::actions::Timer::Respond { 0: f0, .. }) = Some(v) { let _: &models::ids::ClientId = f0; } }
    fn _implemented_traits() where models::actions::Timer: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _next_command(a0: &models::config::Config, a1: models::ids::ClientId, a2: &models::state::application::Application) { let _: Option<models::message::Command> = models::application::next_command(a0, a1, a2); } };
const _: () = { fn _on_input(a0: &mut models::state::application::Application, a1: &mut models::Context<'_>, a2: models::ids::ClientId, a3: &sim_core::Input<models::Kafka>) { let _: () = models::application::on_input(a0, a1, a2, a3); } };
const _: () = { fn _on_lookup(a0: models::broker::ImageSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::ClientId, a3: models::ids::Partition) { let _: () = models::application::on_lookup(a0, a1, a2, a3); } };
const _: () = { fn _timers(a0: &models::config::Config, a1: models::ids::ClientId, a2: &models::state::application::Application) { let _: Vec<models::actions::Timer> = models::application::timers(a0, a1, a2); } };
const _: () = { fn _authority<'w>(a0: &'w models::World<'_>) { let _: &'w models::cluster::Cluster = models::authority(a0); } };
const _: () = { fn _authority_of(a0: &models::slots::Value) { let _: Option<&models::cluster::Cluster> = models::authority_of(a0); } };
const _: () = { fn _authority_slot(a0: &models::config::Config) { let _: models::slots::Slot = models::authority_slot(a0); } };
const _: () = { fn _fields_of_brokerside<'a>(v: &models::broker::BrokerSide<'a>) { let _: &models::ids::BrokerId = &v.me; let _: &&'a mut models::broker::Life = &v.life; let _: &&'a mut models::slots::Image = &v.image; } };
const _: () = { fn _fields_of_imageside<'a>(v: &models::broker::ImageSide<'a>) { let _: &models::ids::BrokerId = &v.me; let _: &&'a models::slots::Image = &v.image; } };
const _: () = {
    fn _fields_of_life(v: &models::broker::Life) { let _: &models::broker::Stage = &v.stage; let _: &models::ids::BrokerEpoch = &v.epoch; let _: &Option<models::ids::BrokerEpoch> = &v.clean_marker; let _: &models::ids::Directory = &v.directory; let _: &models::actions::Disk = &v.disk; let _: &bool = &v.gave_up; let _: &sim_core::Timers<models::actions::Timer> = &v.timers; }
    fn _is_up(a0: &models::broker::Life) { let _: bool = <models::broker::Life>::is_up(a0); }
    fn _implemented_traits() where models::broker::Life: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_lifeside<'a>(v: &models::broker::LifeSide<'a>) { let _: &models::ids::BrokerId = &v.me; let _: &&'a mut models::broker::Life = &v.life; } };
const _: () = {
    fn _fields_of_registering(v: &models::broker::Stage) { if let Some(models::broker::Stage::Registering { 0: f0, .. }) = Some(v) { let _: &Option<models::ids::BrokerEpoch> = f0; } }
    fn _fields_of_leaving(v: &models::broker::Stage) { if let Some(models::broker::Stage::Leaving { 0: f0, .. }) = Some(v) { let _: &u8 = f0; } }
    fn _implemented_traits() where models::broker::Stage: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_zkbrokerside<'a>(v: &models::broker::ZkBrokerSide<'a>) { let _: &models::ids::BrokerId = &v.me; let _: &&'a mut models::broker::Life = &v.life; let _: &&'a mut models::slots::Image = &v.image; let _: &&'a mut models::kafka_controller::Allegiance = &v.allegiance; } };
const _: () = { fn _on_control_lost(a0: models::broker::LifeSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::broker::on_control_lost(a0, a1); } };
const _: () = { fn _on_controller_lost(a0: models::broker::ZkBrokerSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::broker::on_controller_lost(a0, a1); } };
const _: () = { fn _on_disk(a0: models::broker::LifeSide<'_>, a1: &mut models::Context<'_>, a2: models::actions::Disk) { let _: () = models::broker::on_disk(a0, a1, a2); } };
const _: () = { fn _on_duplicate(a0: models::broker::LifeSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::broker::on_duplicate(a0, a1); } };
const _: () = { fn _on_end(a0: models::broker::BrokerSide<'_>, a1: &mut models::Context<'_>, a2: models::actions::End) { let _: () = models::broker::on_end(a0, a1, a2); } };
const _: () = { fn _on_heartbeat_answer(a0: models::broker::LifeSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerEpoch, a3: models::message::Standing) { let _: () = models::broker::on_heartbeat_answer(a0, a1, a2, a3); } };
const _: () = { fn _on_heartbeat_due(a0: models::broker::LifeSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::broker::on_heartbeat_due(a0, a1); } };
const _: () = { fn _on_isr_check(a0: models::broker::LifeSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::broker::on_isr_check(a0, a1); } };
const _: () = { fn _on_leave_due(a0: models::broker::ZkBrokerSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::broker::on_leave_due(a0, a1); } };
const _: () = { fn _on_let_go(a0: models::broker::LifeSide<'_>, a1: &mut models::Context<'_>, a2: Result<u8, models::message::Code>) { let _: () = models::broker::on_let_go(a0, a1, a2); } };
const _: () = { fn _on_metadata(a0: models::broker::BrokerSide<'_>, a1: &mut models::Context<'_>, a2: &[models::cluster::Record]) { let _: () = models::broker::on_metadata(a0, a1, a2); } };
const _: () = { fn _on_retry(a0: models::broker::LifeSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::broker::on_retry(a0, a1); } };
const _: () = { fn _on_snapshot(a0: models::broker::BrokerSide<'_>, a1: &mut models::Context<'_>, a2: &models::cluster::Cluster) { let _: () = models::broker::on_snapshot(a0, a1, a2); } };
const _: () = { fn _on_start(a0: models::broker::LifeSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::broker::on_start(a0, a1); } };
const _: () = { fn _on_stop(a0: models::broker::LifeSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::broker::on_stop(a0, a1); } };
const _: () = { fn _on_topic_metadata(a0: models::broker::ImageSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::ClientId, a3: models::ids::TopicIndex) { let _: () = models::broker::on_topic_metadata(a0, a1, a2, a3); } };
const _: () = { fn _on_update_metadata(a0: models::broker::ZkBrokerSide<'_>, a1: &mut models::Context<'_>, a2: &models::kafka_controller::UpdateMetadata) { let _: () = models::broker::on_update_metadata(a0, a1, a2); } };
const _: () = { fn _on_who(a0: models::broker::ImageSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::ClientId, a3: models::ids::Partition) { let _: () = models::broker::on_who(a0, a1, a2, a3); } };
const _: () = { fn _on_wipe(a0: models::broker::LifeSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::broker::on_wipe(a0, a1); } };
const _: () = { fn _on_zk_answer(a0: models::broker::ZkBrokerSide<'_>, a1: &mut models::Context<'_>, a2: &models::zookeeper::ZkResponse) { let _: () = models::broker::on_zk_answer(a0, a1, a2); } };
const _: () = { fn _on_zk_lost(a0: models::broker::LifeSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::broker::on_zk_lost(a0, a1); } };
const _: () = { fn _on_zk_stop(a0: models::broker::ZkBrokerSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::broker::on_zk_stop(a0, a1); } };
const _: () = {
    fn _fields_of_client(v: &models::client::Client) { let _: &Option<(models::ids::BrokerId, models::ids::LeaderEpoch)> = &v.leader; let _: &Option<(models::ids::TopicId, models::ids::LeaderEpoch)> = &v.seen; let _: &bool = &v.outdated; let _: &Option<models::ids::BrokerId> = &v.waits_for; let _: &models::ids::Brokers = &v.unreachable; let _: &models::client::Work = &v.work; let _: &sim_core::Timers<models::actions::Timer> = &v.timers; }
    fn _new(a0: &models::config::Config, a1: models::ids::ClientId) { let _: models::client::Client = <models::client::Client>::new(a0, a1); }
    fn _is_idle(a0: &models::client::Client) { let _: bool = <models::client::Client>::is_idle(a0); }
    fn _next_command(a0: &models::client::Client) { let _: Option<models::message::Command> = <models::client::Client>::next_command(a0); }
    fn _implemented_traits() where models::client::Client: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_clientside<'a>(v: &models::client::ClientSide<'a>) { let _: &models::ids::ClientId = &v.me; let _: &&'a mut models::client::Client = &v.client; } };
const _: () = {
    fn _fields_of_consuming(v: &models::client::Consuming) { let _: &models::ids::Offset = &v.position; let _: &bool = &v.busy; let _: &Option<(Option<models::ids::RecordId>, models::ids::LeaderEpoch)> = &v.last; let _: &models::ids::LeaderEpoch = &v.validated; let _: &models::ids::Offset = &v.end; let _: &Option<models::ids::BrokerId> = &v.preferred; let _: &Option<(models::ids::LeaderEpoch, models::ids::Offset)> = &v.shown; }
    fn _is_idle(a0: &models::client::Consuming) { let _: bool = <models::client::Consuming>::is_idle(a0); }
    fn _implemented_traits() where models::client::Consuming: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_inflight(v: &models::client::InFlight) { let _: &models::ids::BrokerId = &v.to; let _: &models::ids::RecordId = &v.first; let _: &u32 = &v.count; let _: &models::message::Acks = &v.acks; }
    fn _implemented_traits() where models::client::InFlight: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_relay(v: &models::client::Relay) { let _: &Vec<models::client::InFlight> = &v.batches; let _: &Option<models::message::Msg> = &v.response; }
    fn _implemented_traits() where models::client::Relay: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_sending(v: &models::client::Sending) { let _: &models::ids::Partition = &v.partition; let _: &models::message::Records = &v.records; let _: &models::message::Acks = &v.acks; let _: &u8 = &v.retries; let _: &u8 = &v.failures; let _: &Option<models::message::Code> = &v.error; }
    fn _implemented_traits() where models::client::Sending: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_producer(v: &models::client::Work) { if let Some(models::client::Work::Producer { left: f0, sending: f1, .. }) = Some(v) { let _: &u32 = f0; let _: &Option<models::client::Sending> = f1; } }
    fn _fields_of_consumer(v: &models::client::Work) { if let Some(models::client::Work::Consumer { 0: f0, .. }) = Some(v) { let _: &models::client::Consuming = f0; } }
    fn _fields_of_relay(v: &models::client::Work) { if let Some(models::client::Work::Relay { 0: f0, .. }) = Some(v) { let _: &Box<models::client::Relay> = f0; } }
    fn _fields_of_application(v: &models::client::Work) { if let Some(models::client::Work::Application { 0: f0, .. }) = Some(v) { let _: &Box<models::state::application::Application> = f0; } }
    fn _fields_of_sender(v: &models::client::Work) { if let Some(models::client::Work::Sender { 0: f0, .. }) = Some(v) { let _: &Box<models::state::sender::Sender> = f0; } }
    fn _implemented_traits() where models::client::Work: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _on_connection_lost(a0: models::client::ClientSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId) { let _: () = models::client::on_connection_lost(a0, a1, a2); } };
const _: () = { fn _on_delivery_timeout(a0: models::client::ClientSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::client::on_delivery_timeout(a0, a1); } };
const _: () = { fn _on_end(a0: models::client::ClientSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: Result<models::ids::Offset, models::message::Code>) { let _: () = models::client::on_end(a0, a1, a2, a3); } };
const _: () = { fn _on_leader(a0: models::client::ClientSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: models::ids::Partition, a4: models::ids::TopicId, a5: Option<(models::ids::BrokerId, models::ids::LeaderEpoch)>) { let _: () = models::client::on_leader(a0, a1, a2, a3, a4, a5); } };
const _: () = { fn _on_metadata_age(a0: models::client::ClientSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::client::on_metadata_age(a0, a1); } };
const _: () = { fn _on_poll(a0: models::client::ClientSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::client::on_poll(a0, a1); } };
const _: () = { fn _on_produced(a0: models::client::ClientSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: models::ids::RecordId, a4: Result<models::ids::Offset, models::message::Code>, a5: Option<(models::ids::BrokerId, models::ids::LeaderEpoch)>) { let _: () = models::client::on_produced(a0, a1, a2, a3, a4, a5); } };
const _: () = { fn _on_read_answer(a0: models::client::ClientSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: models::ids::Offset, a4: &Result<models::message::Visible, models::message::Code>, a5: Option<(models::ids::BrokerId, models::ids::LeaderEpoch)>) { let _: () = models::client::on_read_answer(a0, a1, a2, a3, a4, a5); } };
const _: () = { fn _on_read_replica_expired(a0: models::client::ClientSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::client::on_read_replica_expired(a0, a1); } };
const _: () = { fn _on_refresh(a0: models::client::ClientSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::client::on_refresh(a0, a1); } };
const _: () = { fn _on_refused(a0: models::client::ClientSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId) { let _: () = models::client::on_refused(a0, a1, a2); } };
const _: () = { fn _on_relay(a0: models::client::ClientSide<'_>, a1: models::ids::BrokerId, a2: models::message::Relayed) { let _: () = models::client::on_relay(a0, a1, a2); } };
const _: () = { fn _on_request_timeout(a0: models::client::ClientSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::client::on_request_timeout(a0, a1); } };
const _: () = { fn _on_response(a0: models::client::ClientSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: &models::message::Msg) { let _: () = models::client::on_response(a0, a1, a2, a3); } };
const _: () = { fn _on_retry(a0: models::client::ClientSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::client::on_retry(a0, a1); } };
const _: () = { fn _on_send(a0: models::client::ClientSide<'_>, a1: &mut models::Context<'_>, a2: models::client::Sending, a3: models::message::Knowledge) { let _: () = models::client::on_send(a0, a1, a2, a3); } };
const _: () = { fn _on_send_next(a0: models::client::ClientSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::client::on_send_next(a0, a1); } };
const _: () = { fn _on_validated(a0: models::client::ClientSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: models::ids::LeaderEpoch, a4: Result<models::message::EpochEnd, models::message::Code>) { let _: () = models::client::on_validated(a0, a1, a2, a3, a4); } };
const _: () = {
    fn _fields_of_assignment(v: &models::cluster::Assignment) { let _: &models::ids::Brokers = &v.replicas; let _: &models::ids::Brokers = &v.adding; let _: &models::ids::Brokers = &v.removing; }
    fn _settled(a0: models::ids::Brokers) { let _: models::cluster::Assignment = <models::cluster::Assignment>::settled(a0); }
    fn _is_moving(a0: &models::cluster::Assignment) { let _: bool = <models::cluster::Assignment>::is_moving(a0); }
    fn _target(a0: &models::cluster::Assignment) { let _: models::ids::Brokers = <models::cluster::Assignment>::target(a0); }
    fn _origin(a0: &models::cluster::Assignment) { let _: models::ids::Brokers = <models::cluster::Assignment>::origin(a0); }
    fn _reassign_to(a0: &models::cluster::Assignment, a1: &[models::ids::BrokerId]) { let _: models::cluster::Assignment = <models::cluster::Assignment>::reassign_to(a0, a1); }
    fn _is_done(a0: &models::cluster::Assignment, a1: &[models::ids::BrokerId]) { let _: bool = <models::cluster::Assignment>::is_done(a0, a1); }
    fn _towards(a0: &models::cluster::Assignment, a1: &[models::ids::BrokerId]) { let _: models::cluster::Assignment = <models::cluster::Assignment>::towards(a0, a1); }
    fn _completed(a0: &models::cluster::Assignment, a1: models::features::ReassignmentCompletion, a2: &[models::ids::BrokerId]) { let _: Option<(models::ids::Brokers, models::ids::Brokers)> = <models::cluster::Assignment>::completed(a0, a1, a2); }
    fn _reverted(a0: &models::cluster::Assignment, a1: &[models::ids::BrokerId]) { let _: Option<models::controller::reassignment::Revert> = <models::cluster::Assignment>::reverted(a0, a1); }
    fn _of(a0: &models::cluster::PartitionState) { let _: models::cluster::Assignment = <models::cluster::Assignment>::of(a0); }
    fn _given(a0: &models::cluster::Assignment, a1: &models::cluster::PartitionState) { let _: models::cluster::PartitionState = <models::cluster::Assignment>::given(a0, a1); }
    fn _implemented_traits() where models::cluster::Assignment: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::cluster::BrokerState: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _empty(a0: &models::config::Config) { let _: models::cluster::Cluster = <models::cluster::Cluster>::empty(a0); }
    fn _widen(a0: &mut models::cluster::Cluster, a1: &models::config::Config) { let _: () = <models::cluster::Cluster>::widen(a0, a1); }
    fn _delete(a0: &mut models::cluster::Cluster, a1: &models::config::Config, a2: models::ids::TopicIndex) { let _: () = <models::cluster::Cluster>::delete(a0, a1, a2); }
    fn _proposed(a0: &models::cluster::Cluster, a1: &models::config::Config, a2: &models::message::AlterPartition) { let _: Result<&models::cluster::PartitionState, models::message::Code> = <models::cluster::Cluster>::proposed(a0, a1, a2); }
    fn _min_isr_of_topic(a0: &models::cluster::Cluster, a1: &models::config::Config, a2: models::features::Rules<'_>, a3: models::ids::Partition) { let _: usize = <models::cluster::Cluster>::min_isr_of_topic(a0, a1, a2, a3); }
    fn _min_isr(a0: &models::cluster::Cluster, a1: &models::config::Config, a2: models::features::Rules<'_>, a3: models::ids::Partition, a4: Option<usize>) { let _: usize = <models::cluster::Cluster>::min_isr(a0, a1, a2, a3, a4); }
    fn _unclean(a0: &models::cluster::Cluster, a1: &models::config::Config, a2: models::ids::Partition) { let _: models::config::UncleanElection = <models::cluster::Cluster>::unclean(a0, a1, a2); }
    fn _broker(a0: &models::cluster::Cluster, a1: models::ids::BrokerId) { let _: Option<&models::cluster::Registration> = <models::cluster::Cluster>::broker(a0, a1); }
    fn _brokers(a0: &models::cluster::Cluster) { let _: &[(models::ids::BrokerId, models::cluster::Registration)] = <models::cluster::Cluster>::brokers(a0); }
    fn _is_active(a0: &models::cluster::Cluster, a1: models::ids::BrokerId) { let _: bool = <models::cluster::Cluster>::is_active(a0, a1); }
    fn _is_live(a0: &models::cluster::Cluster, a1: models::ids::BrokerId) { let _: bool = <models::cluster::Cluster>::is_live(a0, a1); }
    fn _controller(a0: &models::cluster::Cluster) { let _: Option<models::ids::BrokerId> = <models::cluster::Cluster>::controller(a0); }
    fn _assign(a0: &mut models::cluster::Cluster, a1: models::ids::Partition, a2: &models::cluster::Assignment) { let _: () = <models::cluster::Cluster>::assign(a0, a1, a2); }
    fn _lead(a0: &mut models::cluster::Cluster, a1: models::ids::Partition, a2: &models::cluster::PartitionState) { let _: () = <models::cluster::Cluster>::lead(a0, a1, a2); }
    fn _unregister(a0: &mut models::cluster::Cluster, a1: models::ids::BrokerId) { let _: () = <models::cluster::Cluster>::unregister(a0, a1); }
    fn _is_placed(a0: &models::cluster::Cluster, a1: models::ids::Partition, a2: models::ids::BrokerId) { let _: bool = <models::cluster::Cluster>::is_placed(a0, a1, a2); }
    fn _partition(a0: &models::cluster::Cluster, a1: models::ids::Partition) { let _: Option<&models::cluster::PartitionState> = <models::cluster::Cluster>::partition(a0, a1); }
    fn _partitions(a0: &models::cluster::Cluster) { let _: _ = <models::cluster::Cluster>::partitions(a0); }
    fn _partitions_since<'a>(a0: &'a models::cluster::Cluster, a1: &'a models::cluster::Cluster) { let _: _ = <models::cluster::Cluster>::partitions_since(a0, a1); }
    fn _topic(a0: &models::cluster::Cluster, a1: models::ids::TopicIndex) { let _: Option<&models::config::TopicSettings> = <models::cluster::Cluster>::topic(a0, a1); }
    fn _is_gone(a0: &models::cluster::Cluster, a1: models::ids::TopicIndex) { let _: bool = <models::cluster::Cluster>::is_gone(a0, a1); }
    fn _topic_id(a0: &models::cluster::Cluster, a1: models::ids::TopicIndex) { let _: models::ids::TopicId = <models::cluster::Cluster>::topic_id(a0, a1); }
    fn _identify(a0: &mut models::cluster::Cluster, a1: models::ids::TopicIndex, a2: models::ids::TopicId) { let _: () = <models::cluster::Cluster>::identify(a0, a1, a2); }
    fn _apply(a0: &mut models::cluster::Cluster, a1: &models::cluster::Record) { let _: () = <models::cluster::Cluster>::apply(a0, a1); }
    fn _implemented_traits() where models::cluster::Cluster: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_registerbroker(v: &models::cluster::LogRecord) { if let Some(models::cluster::LogRecord::RegisterBroker { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::BrokerEpoch = f1; } }
    fn _fields_of_brokerchange(v: &models::cluster::LogRecord) { if let Some(models::cluster::LogRecord::BrokerChange { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::ids::BrokerEpoch = f1; let _: &models::cluster::BrokerState = f2; } }
    fn _fields_of_topic(v: &models::cluster::LogRecord) { if let Some(models::cluster::LogRecord::Topic { 0: f0, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; } }
    fn _fields_of_removetopic(v: &models::cluster::LogRecord) { if let Some(models::cluster::LogRecord::RemoveTopic { 0: f0, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; } }
    fn _fields_of_config(v: &models::cluster::LogRecord) { if let Some(models::cluster::LogRecord::Config { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; let _: &models::config::TopicSettings = f1; } }
    fn _fields_of_clearelr(v: &models::cluster::LogRecord) { if let Some(models::cluster::LogRecord::ClearElr { 0: f0, .. }) = Some(v) { let _: &Option<models::ids::TopicIndex> = f0; } }
    fn _fields_of_partition(v: &models::cluster::LogRecord) { if let Some(models::cluster::LogRecord::Partition { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::cluster::PartitionState = f1; } }
    fn _fields_of_partitionchange(v: &models::cluster::LogRecord) { if let Some(models::cluster::LogRecord::PartitionChange { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::cluster::PartitionChange = f1; } }
    fn _fields_of_directories(v: &models::cluster::LogRecord) { if let Some(models::cluster::LogRecord::Directories { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::BrokerId = f1; } }
    fn _implemented_traits() where models::cluster::LogRecord: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_partitionchange(v: &models::cluster::PartitionChange) { let _: &Option<models::ids::Brokers> = &v.isr; let _: &Option<Option<models::ids::BrokerId>> = &v.leader; let _: &Option<models::cluster::Recovery> = &v.recovery; let _: &Option<models::ids::Brokers> = &v.elr; let _: &Option<models::ids::Brokers> = &v.last_known_elr; let _: &Option<models::ids::Brokers> = &v.replicas; let _: &Option<models::ids::Brokers> = &v.adding; let _: &Option<models::ids::Brokers> = &v.removing; }
    fn _is_empty(a0: &models::cluster::PartitionChange) { let _: bool = <models::cluster::PartitionChange>::is_empty(a0); }
    fn _merged(a0: &models::cluster::PartitionChange, a1: &models::cluster::PartitionState) { let _: models::cluster::PartitionState = <models::cluster::PartitionChange>::merged(a0, a1); }
    fn _implemented_traits() where models::cluster::PartitionChange: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_partitionstate(v: &models::cluster::PartitionState) { let _: &models::ids::Brokers = &v.replicas; let _: &models::ids::Brokers = &v.adding; let _: &models::ids::Brokers = &v.removing; let _: &models::ids::Brokers = &v.isr; let _: &models::ids::Brokers = &v.elr; let _: &models::ids::Brokers = &v.last_known_elr; let _: &Option<models::ids::BrokerId> = &v.leader; let _: &models::cluster::Recovery = &v.recovery; let _: &models::ids::LeaderEpoch = &v.leader_epoch; let _: &models::ids::PartitionEpoch = &v.partition_epoch; }
    fn _implemented_traits() where models::cluster::PartitionState: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_broker(v: &models::cluster::Record) { if let Some(models::cluster::Record::Broker { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::BrokerId = f0; let _: &models::cluster::Registration = f1; } }
    fn _fields_of_topic(v: &models::cluster::Record) { if let Some(models::cluster::Record::Topic { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; let _: &models::config::TopicSettings = f1; } }
    fn _fields_of_partition(v: &models::cluster::Record) { if let Some(models::cluster::Record::Partition { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::cluster::PartitionState = f1; } }
    fn _fields_of_placed(v: &models::cluster::Record) { if let Some(models::cluster::Record::Placed { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::ids::Partition = f0; let _: &models::ids::BrokerId = f1; } }
    fn _fields_of_notopic(v: &models::cluster::Record) { if let Some(models::cluster::Record::NoTopic { 0: f0, .. }) = Some(v) { let _: &models::ids::TopicIndex = f0; } }
    fn _fields_of_nopartition(v: &models::cluster::Record) { if let Some(models::cluster::Record::NoPartition { 0: f0, .. }) = Some(v) { let _: &models::ids::Partition = f0; } }
    fn _implemented_traits() where models::cluster::Record: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::cluster::Recovery: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_registration(v: &models::cluster::Registration) { let _: &models::ids::BrokerEpoch = &v.epoch; let _: &models::cluster::BrokerState = &v.state; let _: &models::ids::Directory = &v.directory; }
    fn _is_fenced(a0: &models::cluster::Registration) { let _: bool = <models::cluster::Registration>::is_fenced(a0); }
    fn _is_active(a0: &models::cluster::Registration) { let _: bool = <models::cluster::Registration>::is_active(a0); }
    fn _implemented_traits() where models::cluster::Registration: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::config::Balance: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::config::Birth: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_brokerconfig(v: &models::config::BrokerConfig) { let _: &models::ids::BrokerId = &v.id; let _: &models::features::Features = &v.features; }
    fn _implemented_traits() where models::config::BrokerConfig: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_clientconfig(v: &models::config::ClientConfig) { let _: &String = &v.name; let _: &models::config::ClientKind = &v.kind; }
    fn _implemented_traits() where models::config::ClientConfig: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_producer(v: &models::config::ClientKind) { if let Some(models::config::ClientKind::Producer { 0: f0, .. }) = Some(v) { let _: &models::config::ProducerConfig = f0; } }
    fn _fields_of_consumer(v: &models::config::ClientKind) { if let Some(models::config::ClientKind::Consumer { 0: f0, .. }) = Some(v) { let _: &models::config::ConsumerConfig = f0; } }
    fn _implemented_traits() where models::config::ClientKind: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_config(v: &models::config::Config) { let _: &models::config::Pace = &v.pace; let _: &models::config::Control = &v.control; let _: &Vec<models::config::BrokerConfig> = &v.brokers; let _: &models::features::Features = &v.controller; let _: &Option<models::config::Roster> = &v.quorum; let _: &Option<models::zab::Config> = &v.ensemble; let _: &Vec<models::config::TopicConfig> = &v.topics; let _: &Vec<models::config::PartitionConfig> = &v.partitions; let _: &Vec<models::config::ClientConfig> = &v.clients; let _: &std::collections::BTreeSet<models::ids::ClientId> = &v.idempotent; let _: &std::collections::BTreeMap<models::ids::ClientId, models::config::SenderConfig> = &v.senders; let _: &Option<models::config::Coordination> = &v.coordination; let _: &models::faults::Faults = &v.faults; let _: &Vec<models::message::Command> = &v.admin; let _: &models::config::Times = &v.times; let _: &models::config::Balance = &v.balance; let _: &models::config::Flush = &v.flush; let _: &u8 = &v.fetch_batches; let _: &models::features::Reads = &v.reads; }
    fn _coordination(a0: &models::config::Config) { let _: &models::config::Coordination = <models::config::Config>::coordination(a0); }
    fn _topic_partition(a0: &models::config::Config, a1: models::ids::Partition) { let _: models::coordinator::TopicPartition = <models::config::Config>::topic_partition(a0, a1); }
    fn _partition_named(a0: &models::config::Config, a1: &models::coordinator::TopicPartition) { let _: models::ids::Partition = <models::config::Config>::partition_named(a0, a1); }
    fn _partition_count(a0: &models::config::Config, a1: &str) { let _: u32 = <models::config::Config>::partition_count(a0, a1); }
    fn _subscribed(a0: &models::config::Config, a1: models::ids::ClientId) { let _: _ = <models::config::Config>::subscribed(a0, a1); }
    fn _member_settings(a0: &models::config::Config, a1: models::ids::ClientId) { let _: models::coordinator::group::member::Settings = <models::config::Config>::member_settings(a0, a1); }
    fn _planned_end(a0: &models::config::Config, a1: models::ids::Partition) { let _: models::ids::Offset = <models::config::Config>::planned_end(a0, a1); }
    fn _small(a0: models::features::Features, a1: u8, a2: u16) { let _: models::config::Config = <models::config::Config>::small(a0, a1, a2); }
    fn _rules(a0: &models::config::Config, a1: models::ids::BrokerId) { let _: models::features::Rules<'_> = <models::config::Config>::rules(a0, a1); }
    fn _controller_rules(a0: &models::config::Config) { let _: models::features::Rules<'_> = <models::config::Config>::controller_rules(a0); }
    fn _client_rules(a0: &models::config::Config) { let _: models::features::Rules<'_> = <models::config::Config>::client_rules(a0); }
    fn _hosted(a0: &models::config::Config, a1: models::ids::BrokerId) { let _: _ = <models::config::Config>::hosted(a0, a1); }
    fn _hosts_above(a0: &models::config::Config, a1: models::ids::Partition, a2: models::ids::BrokerId) { let _: models::ids::Brokers = <models::config::Config>::hosts_above(a0, a1, a2); }
    fn _down_at_start(a0: &models::config::Config) { let _: std::collections::BTreeMap<models::ids::BrokerId, models::actions::End> = <models::config::Config>::down_at_start(a0); }
    fn _all_partitions(a0: &models::config::Config) { let _: _ = <models::config::Config>::all_partitions(a0); }
    fn _broker_ids(a0: &models::config::Config) { let _: _ = <models::config::Config>::broker_ids(a0); }
    fn _placed(a0: &models::config::Config, a1: models::ids::Partition) { let _: &models::config::PartitionConfig = <models::config::Config>::placed(a0, a1); }
    fn _topic_of(a0: &models::config::Config, a1: models::ids::Partition) { let _: &models::config::TopicConfig = <models::config::Config>::topic_of(a0, a1); }
    fn _partitions_of(a0: &models::config::Config, a1: models::ids::TopicIndex) { let _: _ = <models::config::Config>::partitions_of(a0, a1); }
    fn _partition_name(a0: &models::config::Config, a1: models::ids::Partition) { let _: String = <models::config::Config>::partition_name(a0, a1); }
    fn _target(a0: &models::config::Config, a1: models::ids::ClientId) { let _: models::ids::Partition = <models::config::Config>::target(a0, a1); }
    fn _nearby(a0: &models::config::Config, a1: models::ids::ClientId) { let _: &[models::ids::BrokerId] = <models::config::Config>::nearby(a0, a1); }
    fn _has_redirects(a0: &models::config::Config) { let _: bool = <models::config::Config>::has_redirects(a0); }
    fn _records_of(a0: &models::config::Config, a1: models::ids::ClientId) { let _: std::ops::Range<u32> = <models::config::Config>::records_of(a0, a1); }
    fn _client_ids(a0: &models::config::Config) { let _: _ = <models::config::Config>::client_ids(a0); }
    fn _has_zookeeper(a0: &models::config::Config) { let _: bool = <models::config::Config>::has_zookeeper(a0); }
    fn _has_quorum(a0: &models::config::Config) { let _: bool = <models::config::Config>::has_quorum(a0); }
    fn _roster(a0: &models::config::Config) { let _: &models::config::Roster = <models::config::Config>::roster(a0); }
    fn _ensemble(a0: &models::config::Config) { let _: &models::zab::Config = <models::config::Config>::ensemble(a0); }
    fn _servers(a0: &models::config::Config) { let _: _ = <models::config::Config>::servers(a0); }
    fn _has_majority(a0: &models::config::Config, a1: u8) { let _: bool = <models::config::Config>::has_majority(a0, a1); }
    fn _keeper(a0: &models::config::Config) { let _: models::ids::Node = <models::config::Config>::keeper(a0); }
    fn _nodes(a0: &models::config::Config) { let _: _ = <models::config::Config>::nodes(a0); }
    fn _is_finite(a0: &models::config::Config) { let _: bool = <models::config::Config>::is_finite(a0); }
    fn _implemented_traits() where models::config::Config: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_consumerconfig(v: &models::config::ConsumerConfig) { let _: &models::ids::Partition = &v.partition; let _: &models::config::Reset = &v.reset; let _: &models::config::Wants = &v.wants; let _: &models::ids::Brokers = &v.nearby; }
    fn _implemented_traits() where models::config::ConsumerConfig: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_zookeeper(v: &models::config::Control) { if let Some(models::config::Control::ZooKeeper { ensemble: f0, .. }) = Some(v) { let _: &u8 = f0; } }
    fn _implemented_traits() where models::config::Control: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_coordination(v: &models::config::Coordination) { let _: &models::features::coordination::Rules = &v.rules; let _: &Vec<models::config::coordination::Coordinated> = &v.groups; let _: &Vec<models::config::coordination::Coordinated> = &v.transactions; let _: &std::collections::BTreeMap<models::ids::ClientId, models::config::coordination::MemberConfig> = &v.members; let _: &std::collections::BTreeMap<models::ids::ClientId, models::config::coordination::NumberingConfig> = &v.producers; let _: &std::collections::BTreeMap<models::ids::TransactionIndex, i16> = &v.first_epochs; let _: &bool = &v.ids_expire; }
    fn _new(a0: models::features::coordination::Rules) { let _: models::config::Coordination = <models::config::Coordination>::new(a0); }
    fn _group(a0: &models::config::Coordination, a1: models::ids::GroupIndex) { let _: &models::config::coordination::Coordinated = <models::config::Coordination>::group(a0, a1); }
    fn _transaction(a0: &models::config::Coordination, a1: models::ids::TransactionIndex) { let _: &models::config::coordination::Coordinated = <models::config::Coordination>::transaction(a0, a1); }
    fn _groups_in(a0: &models::config::Coordination, a1: models::ids::Partition) { let _: _ = <models::config::Coordination>::groups_in(a0, a1); }
    fn _transactions_in(a0: &models::config::Coordination, a1: models::ids::Partition) { let _: _ = <models::config::Coordination>::transactions_in(a0, a1); }
    fn _is_home(a0: &models::config::Coordination, a1: models::ids::Partition) { let _: bool = <models::config::Coordination>::is_home(a0, a1); }
    fn _is_processor(a0: &models::config::Coordination, a1: models::ids::ClientId) { let _: bool = <models::config::Coordination>::is_processor(a0, a1); }
    fn _reads_committed(a0: &models::config::Coordination, a1: models::ids::ClientId) { let _: bool = <models::config::Coordination>::reads_committed(a0, a1); }
    fn _home_of(a0: &models::config::Coordination, a1: models::ids::ClientId) { let _: models::ids::Partition = <models::config::Coordination>::home_of(a0, a1); }
    fn _has_transactions(a0: &models::config::Coordination, a1: models::ids::Partition) { let _: bool = <models::config::Coordination>::has_transactions(a0, a1); }
    fn _of_groups(a0: &models::config::Coordination) { let _: models::coordinator::group::Config = <models::config::Coordination>::of_groups(a0); }
    fn _of_transactions(a0: &models::config::Coordination) { let _: models::coordinator::txn::Config = <models::config::Coordination>::of_transactions(a0); }
    fn _version(a0: &models::config::Coordination) { let _: models::coordinator::txn::Version = <models::config::Coordination>::version(a0); }
    fn _implemented_traits() where models::config::Coordination: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::config::Flush: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::config::MessageFormat: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::config::Pace: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_partitionconfig(v: &models::config::PartitionConfig) { let _: &models::ids::TopicIndex = &v.topic; let _: &u32 = &v.number; let _: &models::ids::Brokers = &v.assignment; let _: &models::ids::Brokers = &v.hosts; let _: &models::config::Birth = &v.birth; let _: &models::config::Placement = &v.placement; let _: &Option<models::config::PartitionStart> = &v.start; let _: &Vec<(models::ids::BrokerId, models::actions::End)> = &v.down; }
    fn _new(a0: models::ids::TopicIndex, a1: u32, a2: models::ids::Brokers) { let _: models::config::PartitionConfig = <models::config::PartitionConfig>::new(a0, a1, a2); }
    fn _placed_later(a0: models::config::PartitionConfig, a1: &[models::ids::BrokerId]) { let _: models::config::PartitionConfig = <models::config::PartitionConfig>::placed_later(a0, a1); }
    fn _may_move_to(a0: &mut models::config::PartitionConfig, a1: &[models::ids::BrokerId]) { let _: () = <models::config::PartitionConfig>::may_move_to(a0, a1); }
    fn _implemented_traits() where models::config::PartitionConfig: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_partitionstart(v: &models::config::PartitionStart) { let _: &Option<models::ids::BrokerId> = &v.leader; let _: &models::ids::Brokers = &v.isr; let _: &models::ids::Brokers = &v.elr; let _: &models::ids::Brokers = &v.last_known_elr; let _: &models::ids::Brokers = &v.adding; let _: &models::ids::Brokers = &v.removing; }
    fn _is_complete(a0: &models::config::PartitionStart, a1: models::ids::BrokerId) { let _: bool = <models::config::PartitionStart>::is_complete(a0, a1); }
    fn _has_earlier_record(a0: &models::config::PartitionStart, a1: &[models::ids::BrokerId]) { let _: bool = <models::config::PartitionStart>::has_earlier_record(a0, a1); }
    fn _implemented_traits() where models::config::PartitionStart: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::config::Placement: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_producerconfig(v: &models::config::ProducerConfig) { let _: &models::ids::Partition = &v.partition; let _: &models::message::Acks = &v.acks; let _: &u32 = &v.batches; let _: &u8 = &v.batch_records; let _: &u8 = &v.retries; }
    fn _implemented_traits() where models::config::ProducerConfig: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_producertimes(v: &models::config::ProducerTimes) { let _: &sim_core::Span = &v.request; let _: &sim_core::Span = &v.delivery; }
    fn _implemented_traits() where models::config::ProducerTimes: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::config::Reset: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_roster(v: &models::config::Roster) { let _: &models::raft::Config = &v.raft; let _: &models::config::roster::Voters = &v.voters; let _: &models::features::Switch = &v.idle_records; }
    fn _new(a0: &[models::ids::ControllerId], a1: &[models::ids::BrokerId], a2: models::raft::Rules) { let _: models::config::Roster = <models::config::Roster>::new(a0, a1, a2); }
    fn _with_initial(a0: models::config::Roster, a1: usize) { let _: models::config::Roster = <models::config::Roster>::with_initial(a0, a1); }
    fn _with_idle_records(a0: models::config::Roster) { let _: models::config::Roster = <models::config::Roster>::with_idle_records(a0); }
    fn _add_observer(a0: &mut models::config::Roster, a1: models::ids::BrokerId) { let _: bool = <models::config::Roster>::add_observer(a0, a1); }
    fn _voters(a0: &models::config::Roster, a1: &models::raft::Log) { let _: Vec<models::message::raft::VoterKey> = <models::config::Roster>::voters(a0, a1); }
    fn _is_voter(a0: &models::config::Roster, a1: &models::raft::Log, a2: models::message::raft::VoterKey) { let _: bool = <models::config::Roster>::is_voter(a0, a1, a2); }
    fn _members(a0: &models::config::Roster) { let _: _ = <models::config::Roster>::members(a0); }
    fn _controllers(a0: &models::config::Roster) { let _: _ = <models::config::Roster>::controllers(a0); }
    fn _separate(a0: &models::config::Roster) { let _: _ = <models::config::Roster>::separate(a0); }
    fn _is_controller(a0: &models::config::Roster, a1: models::quorum::NodeId) { let _: bool = <models::config::Roster>::is_controller(a0, a1); }
    fn _node(a0: &models::config::Roster, a1: models::quorum::NodeId) { let _: models::ids::Node = <models::config::Roster>::node(a0, a1); }
    fn _member(a0: &models::config::Roster, a1: models::ids::Node) { let _: Option<models::quorum::NodeId> = <models::config::Roster>::member(a0, a1); }
    fn _controller(a0: &models::config::Roster, a1: models::ids::ControllerId) { let _: models::quorum::NodeId = <models::config::Roster>::controller(a0, a1); }
    fn _host(a0: &models::config::Roster, a1: models::ids::BrokerId) { let _: models::quorum::NodeId = <models::config::Roster>::host(a0, a1); }
    fn _broker(a0: &models::config::Roster, a1: models::quorum::NodeId) { let _: Option<models::ids::BrokerId> = <models::config::Roster>::broker(a0, a1); }
    fn _process(a0: &models::config::Roster, a1: models::ids::Node) { let _: Vec<models::ids::Node> = <models::config::Roster>::process(a0, a1); }
    fn _implemented_traits() where models::config::Roster: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_senderconfig(v: &models::config::SenderConfig) { let _: &models::config::sender::Settings = &v.settings; let _: &models::features::coordination::Rules = &v.rules; let _: &Option<models::ids::Partition> = &v.partition; let _: &u32 = &v.burst; }
    fn _implemented_traits() where models::config::SenderConfig: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_times(v: &models::config::Times) { let _: &sim_core::Span = &v.session; let _: &sim_core::Span = &v.heartbeat; let _: &sim_core::Span = &v.lag; let _: &sim_core::Span = &v.fetch_wait; let _: &sim_core::Span = &v.fetch_backoff; let _: &sim_core::Span = &v.checkpoint; let _: &sim_core::Span = &v.request; let _: &sim_core::Span = &v.delivery; let _: &sim_core::Span = &v.retry; let _: &sim_core::Span = &v.retry_max; let _: &sim_core::Span = &v.metadata_age; let _: &sim_core::Span = &v.balance; let _: &sim_core::Span = &v.shutdown_retry; let _: &sim_core::Span = &v.isr_notice; let _: &sim_core::Span = &v.boot; let _: &sim_core::Latency = &v.latency; let _: &std::collections::BTreeMap<models::ids::ClientId, models::config::ProducerTimes> = &v.producers; }
    fn _backoff(a0: &models::config::Times, a1: u8) { let _: sim_core::Span = <models::config::Times>::backoff(a0, a1); }
    fn _of_producer(a0: &models::config::Times, a1: models::ids::ClientId) { let _: models::config::ProducerTimes = <models::config::Times>::of_producer(a0, a1); }
    fn _implemented_traits() where models::config::Times: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_topicconfig(v: &models::config::TopicConfig) { let _: &String = &v.name; let _: &models::config::TopicSettings = &v.settings; let _: &bool = &v.exists; let _: &models::config::MessageFormat = &v.format; }
    fn _implemented_traits() where models::config::TopicConfig: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_topicsettings(v: &models::config::TopicSettings) { let _: &u8 = &v.min_isr; let _: &models::config::UncleanElection = &v.unclean; }
    fn _constant_stock() { let _: &models::config::TopicSettings = &<models::config::TopicSettings>::STOCK; }
    fn _implemented_traits() where models::config::TopicSettings: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::config::UncleanElection: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::config::Wants: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_coordinated(v: &models::config::coordination::Coordinated) { let _: &String = &v.name; let _: &models::ids::Partition = &v.home; }
    fn _implemented_traits() where models::config::coordination::Coordinated: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_memberconfig(v: &models::config::coordination::MemberConfig) { let _: &models::ids::GroupIndex = &v.group; let _: &models::coordinator::group::member::Strategy = &v.strategy; let _: &Option<String> = &v.instance; let _: &Option<i16> = &v.join_version; let _: &bool = &v.reads_committed; let _: &Option<models::config::coordination::Stop> = &v.stops; let _: &Option<models::ids::Partition> = &v.source; }
    fn _new(a0: models::ids::GroupIndex, a1: models::coordinator::group::member::Strategy) { let _: models::config::coordination::MemberConfig = <models::config::coordination::MemberConfig>::new(a0, a1); }
    fn _implemented_traits() where models::config::coordination::MemberConfig: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_numberingconfig(v: &models::config::coordination::NumberingConfig) { let _: &Vec<models::ids::Partition> = &v.partitions; let _: &u8 = &v.in_flight; let _: &Option<models::config::coordination::Workload> = &v.transactions; }
    fn _implemented_traits() where models::config::coordination::NumberingConfig: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::config::coordination::Stop: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_workload(v: &models::config::coordination::Workload) { let _: &models::ids::TransactionIndex = &v.id; let _: &u32 = &v.records; let _: &Vec<models::coordinator::TxnResult> = &v.ends; }
    fn _implemented_traits() where models::config::coordination::Workload: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_members_max() { let _: &usize = &models::config::roster::MEMBERS_MAX; } };
const _: () = { fn _implemented_traits() where models::config::roster::Voters: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::config::sender::Library: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_settings(v: &models::config::sender::Settings) { let _: &models::config::sender::Library = &v.library; let _: &models::message::Acks = &v.acks; let _: &bool = &v.idempotent; let _: &u8 = &v.retries; let _: &u32 = &v.in_flight; let _: &u32 = &v.batch_bytes; let _: &u32 = &v.batch_records; let _: &u32 = &v.request_bytes; let _: &models::config::sender::Stickiness = &v.stickiness; let _: &sim_core::Span = &v.linger; let _: &sim_core::Span = &v.request; let _: &sim_core::Span = &v.delivery; let _: &Option<sim_core::Span> = &v.block; let _: &sim_core::Span = &v.backoff; let _: &sim_core::Span = &v.backoff_max; let _: &sim_core::Span = &v.metadata_age; }
    fn _java(a0: (u32, u32)) { let _: models::config::sender::Settings = <models::config::sender::Settings>::java(a0); }
    fn _librdkafka() { let _: models::config::sender::Settings = <models::config::sender::Settings>::librdkafka(); }
    fn _span(a0: &models::config::sender::Settings, a1: models::actions::BatchTimer) { let _: sim_core::Span = <models::config::sender::Settings>::span(a0, a1); }
    fn _implemented_traits() where models::config::sender::Settings: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_time(v: &models::config::sender::Stickiness) { if let Some(models::config::sender::Stickiness::Time { 0: f0, .. }) = Some(v) { let _: &sim_core::Span = f0; } }
    fn _implemented_traits() where models::config::sender::Stickiness: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_activeside<'a>(v: &models::control::raft_host::ActiveSide<'a>) { let _: &models::quorum::NodeId = &v.me; let _: &&'a mut models::control::raft_host::QuorumController = &v.controller; let _: &&'a mut models::control::raft_host::RaftManager = &v.manager; let _: &&'a mut models::control::raft_host::Committed = &v.committed; } };
const _: () = {
    fn _fields_of_committed(v: &models::control::raft_host::Committed) { let _: &models::cluster::Cluster = &v.cluster; let _: &models::raft::Ledger = &v.ledger; }
    fn _new(a0: &models::config::Config) { let _: models::control::raft_host::Committed = <models::control::raft_host::Committed>::new(a0); }
    fn _implemented_traits() where models::control::raft_host::Committed: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_observerside<'a>(v: &models::control::raft_host::ObserverSide<'a>) { let _: &models::quorum::NodeId = &v.me; let _: &&'a mut models::control::raft_host::RaftManager = &v.manager; } };
const _: () = { fn _fields_of_part<'a>(v: &models::control::raft_host::Part<'a>) { let _: &models::quorum::NodeId = &v.me; let _: &&'a mut models::control::raft_host::RaftManager = &v.manager; let _: &Option<&'a mut models::control::raft_host::Committed> = &v.committed; } };
const _: () = {
    fn _fields_of_quorumcontroller(v: &models::control::raft_host::QuorumController) { let _: &Option<models::quorum::Epoch> = &v.active; let _: &models::kraft::Controller = &v.controller; }
    fn _new(a0: &models::config::Config) { let _: models::control::raft_host::QuorumController = <models::control::raft_host::QuorumController>::new(a0); }
    fn _told(a0: &models::control::raft_host::QuorumController) { let _: models::ids::Offset = <models::control::raft_host::QuorumController>::told(a0); }
    fn _mark(a0: &mut models::control::raft_host::QuorumController, a1: models::actions::Mark) { let _: () = <models::control::raft_host::QuorumController>::mark(a0, a1); }
    fn _implemented_traits() where models::control::raft_host::QuorumController: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_quorumcontrollerside<'a>(v: &models::control::raft_host::QuorumControllerSide<'a>) { let _: &models::quorum::NodeId = &v.me; let _: &&'a mut models::control::raft_host::QuorumController = &v.controller; } };
const _: () = {
    fn _fields_of_raftmanager(v: &models::control::raft_host::RaftManager) { let _: &models::raft::Member = &v.member; let _: &models::raft::Log = &v.log; let _: &sim_core::Timers<models::actions::Timer> = &v.timers; }
    fn _leader(a0: &models::control::raft_host::RaftManager) { let _: Option<models::quorum::NodeId> = <models::control::raft_host::RaftManager>::leader(a0); }
    fn _is_leaving(a0: &models::control::raft_host::RaftManager) { let _: bool = <models::control::raft_host::RaftManager>::is_leaving(a0); }
    fn _is_patient(a0: &models::control::raft_host::RaftManager) { let _: bool = <models::control::raft_host::RaftManager>::is_patient(a0); }
    fn _mark(a0: &mut models::control::raft_host::RaftManager, a1: models::actions::Mark) { let _: () = <models::control::raft_host::RaftManager>::mark(a0, a1); }
    fn _implemented_traits() where models::control::raft_host::RaftManager: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_voterside<'a>(v: &models::control::raft_host::VoterSide<'a>) { let _: &models::quorum::NodeId = &v.me; let _: &&'a mut models::control::raft_host::RaftManager = &v.manager; let _: &&'a mut models::control::raft_host::Committed = &v.committed; } };
const _: () = { fn _on_command(a0: models::control::raft_host::ActiveSide<'_>, a1: &mut models::Context<'_>, a2: &models::message::Command) { let _: () = models::control::raft_host::controller::on_command(a0, a1, a2); } };
const _: () = { fn _on_early(a0: models::control::raft_host::ActiveSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::control::raft_host::controller::on_early(a0, a1); } };
const _: () = { fn _on_end(a0: models::control::raft_host::QuorumControllerSide<'_>, a1: &mut models::Context<'_>) { let _: () = models::control::raft_host::controller::on_end(a0, a1); } };
const _: () = { fn _on_notice(a0: models::control::raft_host::QuorumControllerSide<'_>, a1: &mut models::Context<'_>, a2: &models::message::raft::Notice) { let _: () = models::control::raft_host::controller::on_notice(a0, a1, a2); } };
const _: () = { fn _on_request(a0: models::control::raft_host::ActiveSide<'_>, a1: &mut models::Context<'_>, a2: models::ids::BrokerId, a3: &models::message::Msg) { let _: () = models::control::raft_host::controller::on_request(a0, a1, a2, a3); } };
const _: () = { fn _on_timer(a0: models::control::raft_host::ActiveSide<'_>, a1: &mut models::Context<'_>, a2: models::actions::Timer) { let _: () = models::control::raft_host::controller::on_timer(a0, a1, a2); } };
const _: () = { fn _on_connection_lost(a0: models::control::raft_host::Part<'_>, a1: &mut models::Context<'_>, a2: models::quorum::NodeId) { let _: () = models::control::raft_host::manager::on_connection_lost(a0, a1, a2); } };
const _: () = { fn _on_end(a0: models::control::raft_host::Part<'_>, a1: &mut models::Context<'_>, a2: models::actions::End) { let _: () = models::control::raft_host::manager::on_end(a0, a1, a2); } };
const _: () = { fn _on_message(a0: models::control::raft_host::Part<'_>, a1: &mut models::Context<'_>, a2: models::quorum::NodeId, a3: &models::message::raft::Msg) { let _: () = models::control::raft_host::manager::on_message(a0, a1, a2, a3); } };
const _: () = { fn _on_snapshot_due(a0: models::control::raft_host::Part<'_>, a1: &mut models::Context<'_>) { let _: () = models::control::raft_host::manager::on_snapshot_due(a0, a1); } };
const _: () = { fn _on_start(a0: models::control::raft_host::Part<'_>, a1: &mut models::Context<'_>) { let _: () = models::control::raft_host::manager::on_start(a0, a1); } };
const _: () = { fn _on_stop(a0: models::control::raft_host::Part<'_>, a1: &mut models::Context<'_>) { let _: () = models::control::raft_host::manager::on_stop(a0, a1); } };
const _: () = { fn _on_wipe(a0: models::control::raft_host::Part<'_>, a1: &mut models::Context<'_>) { let _: () = models::control::raft_host::manager::on_wipe(a0, a1); } };
const _: () = {
    fn _fields_of_candidate<'a>(v: &models::controller::isr::Candidate<'a>) { let _: &Option<&'a models::cluster::Registration> = &v.registration; let _: &Option<models::ids::BrokerEpoch> = &v.broker_epoch; let _: &Option<models::controller::isr::Progress> = &v.progress; }
    fn _may_enter(a0: &models::controller::isr::Candidate<'_>, a1: models::features::Rules<'_>) { let _: bool = <models::controller::isr::Candidate<'_>>::may_enter(a0, a1); }
};
const _: () = {
    fn _fields_of_progress(v: &models::controller::isr::Progress) { let _: &models::ids::Offset = &v.end; let _: &models::ids::Offset = &v.epoch_start; let _: &models::ids::Offset = &v.high_watermark; }
    fn _implemented_traits() where models::controller::isr::Progress: std::clone::Clone + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_partitionchangebuilder<'a>(v: &models::controller::partition_change::PartitionChangeBuilder<'a>) { let _: &&'a models::cluster::PartitionState = &v.state; let _: &models::features::Rules<'a> = &v.features; let _: &&'a dyn std::ops::Fn(models::ids::BrokerId) -> bool = &v.acceptable; let _: &models::ids::Brokers = &v.target_isr; let _: &models::cluster::Assignment = &v.assignment; let _: &&'a [models::ids::BrokerId] = &v.unclean_shutdown; let _: &models::message::Election = &v.election; let _: &usize = &v.min_isr; let _: &Option<models::cluster::Recovery> = &v.recovery; }
    fn _build(a0: models::controller::partition_change::PartitionChangeBuilder<'_>) { let _: (models::cluster::PartitionChange, models::terms::Choice) = <models::controller::partition_change::PartitionChangeBuilder<'_>>::build(a0); }
};
const _: () = { fn _default_election(a0: models::config::UncleanElection) { let _: models::message::Election = models::controller::partition_change::default_election(a0); } };
const _: () = { fn _without(a0: &[models::ids::BrokerId], a1: models::ids::BrokerId) { let _: models::ids::Brokers = models::controller::partition_change::without(a0, a1); } };
const _: () = { fn _constant_order() { let _: &&str = &models::controller::placement::ORDER; } };
const _: () = { fn _constant_shift() { let _: &&str = &models::controller::placement::SHIFT; } };
const _: () = { fn _constant_start() { let _: &&str = &models::controller::placement::START; } };
const _: () = { fn _cached(a0: &[models::ids::BrokerId]) { let _: Vec<models::ids::BrokerId> = models::controller::placement::cached(a0); } };
const _: () = { fn _of_new(a0: &models::config::Config, a1: &[models::ids::Partition], a2: &[models::ids::BrokerId], a3: &[models::ids::BrokerId]) { let _: Option<Vec<models::ids::Brokers>> = models::controller::placement::of_new(a0, a1, a2, a3); } };
const _: () = { fn _shifted(a0: &[models::ids::BrokerId], a1: usize, a2: usize, a3: usize, a4: models::controller::placement::Choose<'_>) { let _: Vec<models::ids::Brokers> = models::controller::placement::shifted(a0, a1, a2, a3, a4); } };
const _: () = { fn _striped(a0: &[models::ids::BrokerId], a1: usize, a2: usize, a3: models::controller::placement::Choose<'_>) { let _: Vec<models::ids::Brokers> = models::controller::placement::striped(a0, a1, a2, a3); } };
const _: () = { fn _unfenced_first(a0: &[models::ids::BrokerId], a1: &[models::ids::BrokerId], a2: usize, a3: usize, a4: models::controller::placement::Choose<'_>) { let _: Vec<models::ids::Brokers> = models::controller::placement::unfenced_first(a0, a1, a2, a3, a4); } };
const _: () = {
    fn _fields_of_producerstate(v: &models::controller::producers::ProducerState) { let _: &models::coordinator::txn::ProducerEntry = &v.entry; let _: &Option<(models::ids::Offset, i16)> = &v.marker; }
    fn _has_ended(a0: &models::controller::producers::ProducerState, a1: i16, a2: models::ids::Offset, a3: models::coordinator::txn::Version) { let _: bool = <models::controller::producers::ProducerState>::has_ended(a0, a1, a2, a3); }
    fn _implemented_traits() where models::controller::producers::ProducerState: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _aborted(a0: &[models::log::Batch]) { let _: Vec<models::ids::Offset> = models::controller::producers::aborted(a0); } };
const _: () = { fn _admit(a0: &[models::log::Batch], a1: models::ids::Offset, a2: models::terms::Stamp, a3: &models::features::coordination::Rules) { let _: Result<Option<models::ids::Offset>, models::message::Code> = models::controller::producers::admit(a0, a1, a2, a3); } };
const _: () = { fn _admit_marker(a0: &[models::log::Batch], a1: models::coordinator::txn::Marker, a2: models::ids::LeaderEpoch, a3: &models::features::coordination::Rules) { let _: Result<(), models::message::Code> = models::controller::producers::admit_marker(a0, a1, a2, a3); } };
const _: () = { fn _admit_several(a0: &[models::log::Batch], a1: models::ids::Offset, a2: (models::terms::Stamp, usize), a3: &models::features::coordination::Rules) { let _: Result<Option<models::ids::Offset>, models::message::Code> = models::controller::producers::admit_several(a0, a1, a2, a3); } };
const _: () = { fn _code(a0: models::coordinator::CoordinatorError) { let _: models::message::Code = models::controller::producers::code(a0); } };
const _: () = { fn _decided(a0: &[models::log::Batch], a1: models::ids::Offset) { let _: Vec<(models::ids::RecordId, models::coordinator::TxnResult)> = models::controller::producers::decided(a0, a1); } };
const _: () = { fn _follower_refuses(a0: &[models::log::Batch], a1: &models::log::Batch, a2: &models::features::coordination::Rules) { let _: bool = models::controller::producers::follower_refuses(a0, a1, a2); } };
const _: () = { fn _last_stable_offset(a0: &[models::log::Batch], a1: models::ids::Offset) { let _: models::ids::Offset = models::controller::producers::last_stable_offset(a0, a1); } };
const _: () = { fn _needs_verification(a0: &models::coordinator::txn::ProducerEntry, a1: i16, a2: models::coordinator::txn::Version) { let _: Result<bool, models::message::Code> = models::controller::producers::needs_verification(a0, a1, a2); } };
const _: () = { fn _states<'b>(a0: impl std::iter::IntoIterator<Item = &'b models::log::Batch>) { let _: std::collections::BTreeMap<i64, models::controller::producers::ProducerState> = models::controller::producers::states(a0); } };
const _: () = { fn _unverified(a0: models::coordinator::CoordinatorError, a1: models::coordinator::txn::Version) { let _: models::message::Code = models::controller::producers::unverified(a0, a1); } };
const _: () = {
    fn _fields_of_revert(v: &models::controller::reassignment::Revert) { let _: &models::ids::Brokers = &v.replicas; let _: &models::ids::Brokers = &v.isr; let _: &models::terms::Choice = &v.choice; }
    fn _implemented_traits() where models::controller::reassignment::Revert: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _difference(a0: &[models::ids::BrokerId], a1: &[models::ids::BrokerId]) { let _: models::ids::Brokers = models::controller::reassignment::difference(a0, a1); } };
const _: () = { fn _constant_batches_retained() { let _: &usize = &models::controller::sequence::BATCHES_RETAINED; } };
const _: () = {
    fn _fields_of_numbered(v: &models::controller::sequence::Numbered) { let _: &i16 = &v.epoch; let _: &i32 = &v.first; let _: &i32 = &v.last; }
    fn _implemented_traits() where models::controller::sequence::Numbered: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _place(a0: models::controller::sequence::Numbered, a1: impl std::iter::IntoIterator<Item = models::controller::sequence::Numbered>) { let _: models::message::Sequence = models::controller::sequence::place(a0, a1); } };
const _: () = { fn _controlled_shutdown(a0: &models::cluster::PartitionState, a1: impl std::ops::Fn(models::ids::BrokerId) -> bool, a2: impl std::ops::Fn(models::ids::BrokerId) -> bool) { let _: Option<models::controller::zk_election::Outcome> = models::controller::zk_election::controlled_shutdown(a0, a1, a2); } };
const _: () = { fn _first(a0: &[models::ids::BrokerId], a1: impl std::ops::Fn(models::ids::BrokerId) -> bool) { let _: Option<models::cluster::PartitionState> = models::controller::zk_election::first(a0, a1); } };
const _: () = { fn _is_new(a0: &models::cluster::PartitionState) { let _: bool = models::controller::zk_election::is_new(a0); } };
const _: () = { fn _next_epoch(a0: &models::cluster::PartitionState) { let _: models::cluster::PartitionState = models::controller::zk_election::next_epoch(a0); } };
const _: () = { fn _offline(a0: &models::cluster::PartitionState, a1: impl std::ops::Fn(models::ids::BrokerId) -> bool, a2: models::config::UncleanElection) { let _: Option<models::controller::zk_election::Outcome> = models::controller::zk_election::offline(a0, a1, a2); } };
const _: () = { fn _preferred(a0: &models::cluster::PartitionState, a1: impl std::ops::Fn(models::ids::BrokerId) -> bool) { let _: Option<models::controller::zk_election::Outcome> = models::controller::zk_election::preferred(a0, a1); } };
const _: () = { fn _reassigned(a0: &models::cluster::PartitionState, a1: impl std::ops::Fn(models::ids::BrokerId) -> bool) { let _: Option<models::controller::zk_election::Outcome> = models::controller::zk_election::reassigned(a0, a1); } };
const _: () = { fn _without_replica(a0: &models::cluster::PartitionState, a1: models::ids::BrokerId) { let _: Option<models::cluster::PartitionState> = models::controller::zk_election::without_replica(a0, a1); } };
const _: () = { fn _without_state(a0: &[models::ids::BrokerId]) { let _: models::cluster::PartitionState = models::controller::zk_election::without_state(a0); } };
const _: () = {
    fn _number(a0: models::coordinator::CoordinatorError) { let _: i16 = <models::coordinator::CoordinatorError>::number(a0); }
    fn _name(a0: models::coordinator::CoordinatorError) { let _: &'static str = <models::coordinator::CoordinatorError>::name(a0); }
    fn _misses_coordinator(a0: models::coordinator::CoordinatorError) { let _: bool = <models::coordinator::CoordinatorError>::misses_coordinator(a0); }
    fn _is_retriable(a0: models::coordinator::CoordinatorError) { let _: bool = <models::coordinator::CoordinatorError>::is_retriable(a0); }
    fn _implemented_traits() where models::coordinator::CoordinatorError: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_requestid(v: &models::coordinator::RequestId) { let _: &u64 = &v.0; }
    fn _implemented_traits() where models::coordinator::RequestId: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_topicpartition(v: &models::coordinator::TopicPartition) { let _: &String = &v.topic; let _: &i32 = &v.partition; }
    fn _new(a0: impl std::convert::Into<String>, a1: i32) { let _: models::coordinator::TopicPartition = <models::coordinator::TopicPartition>::new(a0, a1); }
    fn _implemented_traits() where models::coordinator::TopicPartition: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _marker(a0: models::coordinator::TxnResult) { let _: &'static str = <models::coordinator::TxnResult>::marker(a0); }
    fn _implemented_traits() where models::coordinator::TxnResult: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_assignment(v: &models::coordinator::group::Assignment) { let _: &Vec<u8> = &v.bytes; let _: &models::coordinator::Partitions = &v.partitions; }
    fn _implemented_traits() where models::coordinator::group::Assignment: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<std::collections::BTreeSet<models::coordinator::TopicPartition>> + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_consumer_type() { let _: &&str = &models::coordinator::group::CONSUMER_TYPE; } };
const _: () = {
    fn _fields_of_classicgroup(v: &models::coordinator::group::ClassicGroup) { let _: &models::coordinator::group::Phase = &v.phase; let _: &i32 = &v.generation; let _: &Option<String> = &v.protocol_type; let _: &Option<String> = &v.protocol; let _: &Option<String> = &v.leader; let _: &std::collections::BTreeMap<String, models::coordinator::group::ClassicMember> = &v.members; }
    fn _awaited(a0: &models::coordinator::group::ClassicGroup) { let _: Option<(models::coordinator::group::Timer, Vec<&models::coordinator::group::ClassicMember>)> = <models::coordinator::group::ClassicGroup>::awaited(a0); }
    fn _has_consumers(a0: &models::coordinator::group::ClassicGroup) { let _: bool = <models::coordinator::group::ClassicGroup>::has_consumers(a0); }
    fn _implemented_traits() where models::coordinator::group::ClassicGroup: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_classicmember(v: &models::coordinator::group::ClassicMember) { let _: &models::coordinator::group::Client = &v.client; let _: &sim_core::Span = &v.session; let _: &sim_core::Span = &v.rebalance; let _: &Vec<models::coordinator::group::Protocol> = &v.protocols; let _: &models::coordinator::group::Assignment = &v.assignment; }
    fn _metadata(a0: &models::coordinator::group::ClassicMember, a1: &str) { let _: Option<&models::coordinator::group::Metadata> = <models::coordinator::group::ClassicMember>::metadata(a0, a1); }
    fn _implemented_traits() where models::coordinator::group::ClassicMember: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_client(v: &models::coordinator::group::Client) { let _: &String = &v.id; let _: &String = &v.host; let _: &Option<String> = &v.instance; }
    fn _implemented_traits() where models::coordinator::group::Client: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_commit(v: &models::coordinator::group::Commit) { let _: &models::coordinator::group::Sender = &v.sender; let _: &Option<i64> = &v.producer; let _: &Vec<(models::coordinator::TopicPartition, models::coordinator::group::Committed)> = &v.offsets; }
    fn _implemented_traits() where models::coordinator::group::Commit: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_committed(v: &models::coordinator::group::Committed) { let _: &i64 = &v.offset; let _: &Option<i32> = &v.leader_epoch; let _: &String = &v.metadata; let _: &sim_core::Instant = &v.time; }
    fn _at(a0: i64) { let _: models::coordinator::group::Committed = <models::coordinator::group::Committed>::at(a0); }
    fn _implemented_traits() where models::coordinator::group::Committed: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_config(v: &models::coordinator::group::Config) { let _: &sim_core::Span = &v.initial_delay; let _: &sim_core::Span = &v.session_min; let _: &sim_core::Span = &v.session_max; let _: &sim_core::Span = &v.consumer_session; let _: &sim_core::Span = &v.consumer_heartbeat; let _: &sim_core::Span = &v.assignment_interval; let _: &models::coordinator::group::Migration = &v.migration; let _: &models::coordinator::group::Release = &v.release; let _: &sim_core::Span = &v.retention; let _: &models::coordinator::group::Expiry = &v.expiry; let _: &models::coordinator::group::Safeguards = &v.safeguards; }
    fn _implemented_traits() where models::coordinator::group::Config: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_consumergroup(v: &models::coordinator::group::ConsumerGroup) { let _: &i32 = &v.epoch; let _: &i32 = &v.target_epoch; let _: &models::coordinator::PartitionCounts = &v.topics; let _: &std::collections::BTreeMap<String, models::coordinator::group::ConsumerMember> = &v.members; }
    fn _phase(a0: &models::coordinator::group::ConsumerGroup) { let _: models::coordinator::group::Phase = <models::coordinator::group::ConsumerGroup>::phase(a0); }
    fn _assignor(a0: &models::coordinator::group::ConsumerGroup) { let _: models::coordinator::group::assignor::Assignor = <models::coordinator::group::ConsumerGroup>::assignor(a0); }
    fn _implemented_traits() where models::coordinator::group::ConsumerGroup: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_consumerheartbeat(v: &models::coordinator::group::ConsumerHeartbeat) { let _: &String = &v.member; let _: &i32 = &v.epoch; let _: &models::coordinator::group::Client = &v.client; let _: &Option<sim_core::Span> = &v.rebalance; let _: &Option<std::collections::BTreeSet<String>> = &v.topics; let _: &Option<String> = &v.assignor; let _: &Option<models::coordinator::Partitions> = &v.owned; }
    fn _implemented_traits() where models::coordinator::group::ConsumerHeartbeat: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_consumermember(v: &models::coordinator::group::ConsumerMember) { let _: &models::coordinator::group::Client = &v.client; let _: &i32 = &v.epoch; let _: &models::coordinator::group::Progress = &v.progress; let _: &std::collections::BTreeSet<String> = &v.topics; let _: &Option<models::coordinator::group::assignor::Assignor> = &v.assignor; let _: &sim_core::Span = &v.rebalance; let _: &models::coordinator::Partitions = &v.assigned; let _: &models::coordinator::Partitions = &v.revoking; let _: &models::coordinator::Partitions = &v.target; let _: &Option<(sim_core::Span, Vec<models::coordinator::group::Protocol>)> = &v.classic; }
    fn _has_reached(a0: &models::coordinator::group::ConsumerMember, a1: i32) { let _: bool = <models::coordinator::group::ConsumerMember>::has_reached(a0, a1); }
    fn _implemented_traits() where models::coordinator::group::ConsumerMember: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_context<'a>(v: &models::coordinator::group::Context<'a>) { let _: &&'a models::coordinator::group::Config = &v.config; let _: &sim_core::Instant = &v.now; let _: &&'a dyn std::ops::Fn(&str) -> u32 = &v.partition_count; } };
const _: () = {
    fn _fields_of_respond(v: &models::coordinator::group::Effect) { if let Some(models::coordinator::group::Effect::Respond { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::coordinator::RequestId = f0; let _: &models::coordinator::group::Response = f1; } }
    fn _fields_of_settimer(v: &models::coordinator::group::Effect) { if let Some(models::coordinator::group::Effect::SetTimer { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::coordinator::group::Timer = f0; let _: &sim_core::Span = f1; } }
    fn _fields_of_canceltimer(v: &models::coordinator::group::Effect) { if let Some(models::coordinator::group::Effect::CancelTimer { 0: f0, .. }) = Some(v) { let _: &models::coordinator::group::Timer = f0; } }
    fn _fields_of_append(v: &models::coordinator::group::Effect) { if let Some(models::coordinator::group::Effect::Append { 0: f0, .. }) = Some(v) { let _: &Vec<models::coordinator::group::Entry> = f0; } }
    fn _implemented_traits() where models::coordinator::group::Effect: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_offset(v: &models::coordinator::group::Entry) { if let Some(models::coordinator::group::Entry::Offset { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::coordinator::TopicPartition = f0; let _: &Option<models::coordinator::group::Committed> = f1; } }
    fn _fields_of_pendingoffset(v: &models::coordinator::group::Entry) { if let Some(models::coordinator::group::Entry::PendingOffset { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &i64 = f0; let _: &models::coordinator::TopicPartition = f1; let _: &models::coordinator::group::Committed = f2; } }
    fn _fields_of_marker(v: &models::coordinator::group::Entry) { if let Some(models::coordinator::group::Entry::Marker { 0: f0, 1: f1, .. }) = Some(v) { let _: &i64 = f0; let _: &models::coordinator::TxnResult = f1; } }
    fn _fields_of_group(v: &models::coordinator::group::Entry) { if let Some(models::coordinator::group::Entry::Group { 0: f0, .. }) = Some(v) { let _: &models::coordinator::group::Membership = f0; } }
    fn _implemented_traits() where models::coordinator::group::Entry: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::coordinator::group::Expiry: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_group(v: &models::coordinator::group::Group) { let _: &models::coordinator::group::Membership = &v.membership; let _: &models::coordinator::group::Offsets = &v.offsets; }
    fn _load<'e>(a0: impl std::iter::IntoIterator<Item = &'e models::coordinator::group::Entry>, a1: &models::coordinator::group::Context<'_>) { let _: (models::coordinator::group::Group, Vec<models::coordinator::group::Effect>) = <models::coordinator::group::Group>::load(a0, a1); }
    fn _handle(a0: &mut models::coordinator::group::Group, a1: models::coordinator::group::Input, a2: &models::coordinator::group::Context<'_>) { let _: Vec<models::coordinator::group::Effect> = <models::coordinator::group::Group>::handle(a0, a1, a2); }
    fn _is_writing(a0: &models::coordinator::group::Group) { let _: bool = <models::coordinator::group::Group>::is_writing(a0); }
    fn _accepts_commit(a0: &models::coordinator::group::Group, a1: &models::coordinator::group::Sender, a2: &models::coordinator::TopicPartition, a3: &models::coordinator::group::Config) { let _: Result<(), models::coordinator::CoordinatorError> = <models::coordinator::group::Group>::accepts_commit(a0, a1, a2, a3); }
    fn _next_expiry(a0: &models::coordinator::group::Group, a1: &models::coordinator::group::Config) { let _: Option<sim_core::Instant> = <models::coordinator::group::Group>::next_expiry(a0, a1); }
    fn _implemented_traits() where models::coordinator::group::Group: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_request(v: &models::coordinator::group::Input) { if let Some(models::coordinator::group::Input::Request { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::coordinator::RequestId = f0; let _: &models::coordinator::group::Request = f1; } }
    fn _fields_of_fired(v: &models::coordinator::group::Input) { if let Some(models::coordinator::group::Input::Fired { 0: f0, .. }) = Some(v) { let _: &models::coordinator::group::Timer = f0; } }
    fn _fields_of_topicdeleted(v: &models::coordinator::group::Input) { if let Some(models::coordinator::group::Input::TopicDeleted { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _implemented_traits() where models::coordinator::group::Input: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_join(v: &models::coordinator::group::Join) { let _: &i16 = &v.version; let _: &String = &v.member; let _: &String = &v.uuid; let _: &models::coordinator::group::Client = &v.client; let _: &sim_core::Span = &v.session; let _: &sim_core::Span = &v.rebalance; let _: &String = &v.protocol_type; let _: &Vec<models::coordinator::group::Protocol> = &v.protocols; }
    fn _implemented_traits() where models::coordinator::group::Join: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_joined(v: &models::coordinator::group::Joined) { let _: &String = &v.member; let _: &i32 = &v.generation; let _: &String = &v.protocol_type; let _: &String = &v.protocol; let _: &String = &v.leader; let _: &std::collections::BTreeMap<String, (Option<String>, models::coordinator::group::Metadata)> = &v.members; let _: &bool = &v.skip_assignment; }
    fn _drop_older_claims(a0: &mut models::coordinator::group::Joined) { let _: () = <models::coordinator::group::Joined>::drop_older_claims(a0); }
    fn _implemented_traits() where models::coordinator::group::Joined: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_leave_epoch() { let _: &i32 = &models::coordinator::group::LEAVE_EPOCH; } };
const _: () = {
    fn _fields_of_classic(v: &models::coordinator::group::Membership) { if let Some(models::coordinator::group::Membership::Classic { 0: f0, .. }) = Some(v) { let _: &models::coordinator::group::ClassicGroup = f0; } }
    fn _fields_of_consumer(v: &models::coordinator::group::Membership) { if let Some(models::coordinator::group::Membership::Consumer { 0: f0, .. }) = Some(v) { let _: &models::coordinator::group::ConsumerGroup = f0; } }
    fn _phase(a0: &models::coordinator::group::Membership) { let _: Option<models::coordinator::group::Phase> = <models::coordinator::group::Membership>::phase(a0); }
    fn _generation(a0: &models::coordinator::group::Membership) { let _: i32 = <models::coordinator::group::Membership>::generation(a0); }
    fn _member_generation(a0: &models::coordinator::group::Membership, a1: &str) { let _: Option<i32> = <models::coordinator::group::Membership>::member_generation(a0, a1); }
    fn _members(a0: &models::coordinator::group::Membership) { let _: Vec<(&String, &models::coordinator::group::Client, &models::coordinator::Partitions)> = <models::coordinator::group::Membership>::members(a0); }
    fn _topics(a0: &models::coordinator::group::Membership) { let _: Option<std::collections::BTreeSet<&String>> = <models::coordinator::group::Membership>::topics(a0); }
    fn _implemented_traits() where models::coordinator::group::Membership: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_metadata(v: &models::coordinator::group::Metadata) { let _: &Vec<u8> = &v.bytes; let _: &Option<models::coordinator::group::Subscription> = &v.subscription; }
    fn _implemented_traits() where models::coordinator::group::Metadata: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::coordinator::group::Migration: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_offsets(v: &models::coordinator::group::Offsets) { let _: &std::collections::BTreeMap<models::coordinator::TopicPartition, models::coordinator::group::Committed> = &v.committed; let _: &std::collections::BTreeMap<i64, std::collections::BTreeMap<models::coordinator::TopicPartition, Option<models::coordinator::group::Committed>>> = &v.pending; }
    fn _is_empty(a0: &models::coordinator::group::Offsets) { let _: bool = <models::coordinator::group::Offsets>::is_empty(a0); }
    fn _is_pending(a0: &models::coordinator::group::Offsets, a1: &models::coordinator::TopicPartition) { let _: bool = <models::coordinator::group::Offsets>::is_pending(a0, a1); }
    fn _replay(a0: &mut models::coordinator::group::Offsets, a1: &models::coordinator::group::Entry) { let _: () = <models::coordinator::group::Offsets>::replay(a0, a1); }
    fn _implemented_traits() where models::coordinator::group::Offsets: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::coordinator::group::Phase: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where models::coordinator::group::Progress: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_protocol(v: &models::coordinator::group::Protocol) { let _: &String = &v.name; let _: &models::coordinator::group::Metadata = &v.metadata; }
    fn _implemented_traits() where models::coordinator::group::Protocol: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_reconciled(v: &models::coordinator::group::Reconciled) { let _: &String = &v.member; let _: &i32 = &v.epoch; let _: &sim_core::Span = &v.interval; let _: &Option<models::coordinator::Partitions> = &v.assignment; }
    fn _implemented_traits() where models::coordinator::group::Reconciled: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_release(v: &models::coordinator::group::Release) { let _: &bool = &v.stores_new_groups; let _: &bool = &v.reports_missing_groups; let _: &bool = &v.keeps_surplus; let _: &bool = &v.keeps_epoch_while_revoking; let _: &bool = &v.revokes_unsubscribed; let _: &bool = &v.returns_revoked; let _: &bool = &v.readmits; let _: &bool = &v.rebalances_after_downgrade; let _: &bool = &v.follows_target_epoch; let _: &bool = &v.accepts_older_epochs; let _: &bool = &v.follows_assignor; let _: &bool = &v.settles_when_empty; let _: &bool = &v.keeps_first_client; }
    fn _constant_latest() { let _: &models::coordinator::group::Release = &<models::coordinator::group::Release>::LATEST; }
    fn _constant_searched() { let _: &models::coordinator::group::Release = &<models::coordinator::group::Release>::SEARCHED; }
    fn _of(a0: (u32, u32)) { let _: models::coordinator::group::Release = <models::coordinator::group::Release>::of(a0); }
    fn _implemented_traits() where models::coordinator::group::Release: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_join(v: &models::coordinator::group::Request) { if let Some(models::coordinator::group::Request::Join { 0: f0, .. }) = Some(v) { let _: &models::coordinator::group::Join = f0; } }
    fn _fields_of_sync(v: &models::coordinator::group::Request) { if let Some(models::coordinator::group::Request::Sync { 0: f0, .. }) = Some(v) { let _: &models::coordinator::group::SyncGroup = f0; } }
    fn _fields_of_heartbeat(v: &models::coordinator::group::Request) { if let Some(models::coordinator::group::Request::Heartbeat { 0: f0, .. }) = Some(v) { let _: &models::coordinator::group::Sender = f0; } }
    fn _fields_of_leave(v: &models::coordinator::group::Request) { if let Some(models::coordinator::group::Request::Leave { 0: f0, .. }) = Some(v) { let _: &models::coordinator::group::Sender = f0; } }
    fn _fields_of_consumerheartbeat(v: &models::coordinator::group::Request) { if let Some(models::coordinator::group::Request::ConsumerHeartbeat { 0: f0, .. }) = Some(v) { let _: &models::coordinator::group::ConsumerHeartbeat = f0; } }
    fn _fields_of_commit(v: &models::coordinator::group::Request) { if let Some(models::coordinator::group::Request::Commit { 0: f0, .. }) = Some(v) { let _: &models::coordinator::group::Commit = f0; } }
    fn _fields_of_fetch(v: &models::coordinator::group::Request) { if let Some(models::coordinator::group::Request::Fetch { partitions: f0, require_stable: f1, .. }) = Some(v) { let _: &Option<models::coordinator::Partitions> = f0; let _: &bool = f1; } }
    fn _fields_of_deleteoffsets(v: &models::coordinator::group::Request) { if let Some(models::coordinator::group::Request::DeleteOffsets { 0: f0, .. }) = Some(v) { let _: &models::coordinator::Partitions = f0; } }
    fn _fields_of_endtransaction(v: &models::coordinator::group::Request) { if let Some(models::coordinator::group::Request::EndTransaction { 0: f0, 1: f1, .. }) = Some(v) { let _: &i64 = f0; let _: &models::coordinator::TxnResult = f1; } }
    fn _implemented_traits() where models::coordinator::group::Request: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_refused(v: &models::coordinator::group::Response) { if let Some(models::coordinator::group::Response::Refused { 0: f0, .. }) = Some(v) { let _: &models::coordinator::CoordinatorError = f0; } }
    fn _fields_of_memberidrequired(v: &models::coordinator::group::Response) { if let Some(models::coordinator::group::Response::MemberIdRequired { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_joined(v: &models::coordinator::group::Response) { if let Some(models::coordinator::group::Response::Joined { 0: f0, .. }) = Some(v) { let _: &models::coordinator::group::Joined = f0; } }
    fn _fields_of_synced(v: &models::coordinator::group::Response) { if let Some(models::coordinator::group::Response::Synced { 0: f0, .. }) = Some(v) { let _: &models::coordinator::group::Assignment = f0; } }
    fn _fields_of_reconciled(v: &models::coordinator::group::Response) { if let Some(models::coordinator::group::Response::Reconciled { 0: f0, .. }) = Some(v) { let _: &models::coordinator::group::Reconciled = f0; } }
    fn _fields_of_fetched(v: &models::coordinator::group::Response) { if let Some(models::coordinator::group::Response::Fetched { 0: f0, .. }) = Some(v) { let _: &models::coordinator::group::Fetched = f0; } }
    fn _implemented_traits() where models::coordinator::group::Response: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_static_leave_epoch() { let _: &i32 = &models::coordinator::group::STATIC_LEAVE_EPOCH; } };
const _: () = {
    fn _fields_of_safeguards(v: &models::coordinator::group::Safeguards) { let _: &bool = &v.fencing; let _: &bool = &v.revocation; let _: &bool = &v.replicated_commits; let _: &bool = &v.new_member_session; let _: &bool = &v.pending_keeps_group; let _: &bool = &v.static_rebalance; }
    fn _implemented_traits() where models::coordinator::group::Safeguards: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_sender(v: &models::coordinator::group::Sender) { let _: &String = &v.member; let _: &Option<String> = &v.instance; let _: &i32 = &v.generation; }
    fn _implemented_traits() where models::coordinator::group::Sender: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_subscription(v: &models::coordinator::group::Subscription) { let _: &std::collections::BTreeSet<String> = &v.topics; let _: &models::coordinator::Partitions = &v.owned; let _: &models::coordinator::Partitions = &v.previous; let _: &i32 = &v.generation; }
    fn _implemented_traits() where models::coordinator::group::Subscription: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_syncgroup(v: &models::coordinator::group::SyncGroup) { let _: &models::coordinator::group::Sender = &v.sender; let _: &Option<String> = &v.protocol; let _: &std::collections::BTreeMap<String, models::coordinator::group::Assignment> = &v.assignments; }
    fn _implemented_traits() where models::coordinator::group::SyncGroup: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_session(v: &models::coordinator::group::Timer) { if let Some(models::coordinator::group::Timer::Session { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_rebalance(v: &models::coordinator::group::Timer) { if let Some(models::coordinator::group::Timer::Rebalance { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_memberjoin(v: &models::coordinator::group::Timer) { if let Some(models::coordinator::group::Timer::MemberJoin { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_membersync(v: &models::coordinator::group::Timer) { if let Some(models::coordinator::group::Timer::MemberSync { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _implemented_traits() where models::coordinator::group::Timer: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _constant_remote() { let _: &[models::coordinator::group::assignor::Assignor; 2] = &<models::coordinator::group::assignor::Assignor>::REMOTE; }
    fn _constant_all() { let _: &[models::coordinator::group::assignor::Assignor; 4] = &<models::coordinator::group::assignor::Assignor>::ALL; }
    fn _name(a0: models::coordinator::group::assignor::Assignor) { let _: &'static str = <models::coordinator::group::assignor::Assignor>::name(a0); }
    fn _named(a0: &str) { let _: Option<models::coordinator::group::assignor::Assignor> = <models::coordinator::group::assignor::Assignor>::named(a0); }
    fn _is_cooperative(a0: models::coordinator::group::assignor::Assignor) { let _: bool = <models::coordinator::group::assignor::Assignor>::is_cooperative(a0); }
    fn _assign(a0: models::coordinator::group::assignor::Assignor, a1: models::coordinator::group::assignor::Library, a2: &std::collections::BTreeMap<String, models::coordinator::group::assignor::Subscriber>, a3: &models::coordinator::PartitionCounts) { let _: models::coordinator::group::assignor::Assignment = <models::coordinator::group::assignor::Assignor>::assign(a0, a1, a2, a3); }
    fn _target(a0: models::coordinator::group::assignor::Assignor, a1: models::coordinator::group::Release, a2: &std::collections::BTreeMap<String, models::coordinator::group::assignor::Subscriber>, a3: &models::coordinator::PartitionCounts) { let _: models::coordinator::group::assignor::Assignment = <models::coordinator::group::assignor::Assignor>::target(a0, a1, a2, a3); }
    fn _implemented_traits() where models::coordinator::group::assignor::Assignor: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::coordinator::group::assignor::Library: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_subscriber(v: &models::coordinator::group::assignor::Subscriber) { let _: &Option<String> = &v.instance; let _: &std::collections::BTreeSet<String> = &v.topics; let _: &models::coordinator::Partitions = &v.owned; let _: &i32 = &v.generation; }
    fn _implemented_traits() where models::coordinator::group::assignor::Subscriber: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_member(v: &models::coordinator::group::member::Member) { let _: &String = &v.id; let _: &Option<i32> = &v.generation; let _: &models::coordinator::group::member::Stage = &v.stage; let _: &models::coordinator::Partitions = &v.owned; }
    fn _sender(a0: &models::coordinator::group::member::Member, a1: &models::coordinator::group::member::Settings) { let _: models::coordinator::group::Sender = <models::coordinator::group::member::Member>::sender(a0, a1); }
    fn _request(a0: &mut models::coordinator::group::member::Member, a1: &models::coordinator::group::member::Settings, a2: impl std::ops::FnOnce() -> String) { let _: Option<models::coordinator::group::Request> = <models::coordinator::group::member::Member>::request(a0, a1, a2); }
    fn _leave(a0: &mut models::coordinator::group::member::Member, a1: &models::coordinator::group::member::Settings) { let _: Option<models::coordinator::group::Request> = <models::coordinator::group::member::Member>::leave(a0, a1); }
    fn _receive(a0: &mut models::coordinator::group::member::Member, a1: models::coordinator::group::Response, a2: &models::coordinator::group::member::Settings, a3: &mut dyn std::ops::FnMut(&str) -> u32) { let _: () = <models::coordinator::group::member::Member>::receive(a0, a1, a2, a3); }
    fn _has_divided_other_topics(a0: &models::coordinator::group::member::Member, a1: &dyn std::ops::Fn(&str) -> u32) { let _: bool = <models::coordinator::group::member::Member>::has_divided_other_topics(a0, a1); }
    fn _refused(a0: &mut models::coordinator::group::member::Member, a1: models::coordinator::CoordinatorError, a2: &models::coordinator::group::member::Settings) { let _: () = <models::coordinator::group::member::Member>::refused(a0, a1, a2); }
    fn _implemented_traits() where models::coordinator::group::member::Member: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_settings(v: &models::coordinator::group::member::Settings) { let _: &models::coordinator::group::Client = &v.client; let _: &std::collections::BTreeSet<String> = &v.topics; let _: &models::coordinator::group::member::Strategy = &v.strategy; let _: &models::coordinator::group::assignor::Library = &v.library; let _: &sim_core::Span = &v.session; let _: &sim_core::Span = &v.rebalance; let _: &i16 = &v.join_version; }
    fn _implemented_traits() where models::coordinator::group::member::Settings: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_syncing(v: &models::coordinator::group::member::Stage) { if let Some(models::coordinator::group::member::Stage::Syncing { 0: f0, .. }) = Some(v) { let _: &models::coordinator::group::SyncGroup = f0; } }
    fn _fields_of_failed(v: &models::coordinator::group::member::Stage) { if let Some(models::coordinator::group::member::Stage::Failed { 0: f0, .. }) = Some(v) { let _: &models::coordinator::CoordinatorError = f0; } }
    fn _implemented_traits() where models::coordinator::group::member::Stage: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_classic(v: &models::coordinator::group::member::Strategy) { if let Some(models::coordinator::group::member::Strategy::Classic { 0: f0, .. }) = Some(v) { let _: &Vec<models::coordinator::group::assignor::Assignor> = f0; } }
    fn _fields_of_consumer(v: &models::coordinator::group::member::Strategy) { if let Some(models::coordinator::group::member::Strategy::Consumer { 0: f0, .. }) = Some(v) { let _: &Option<models::coordinator::group::assignor::Assignor> = f0; } }
    fn _implemented_traits() where models::coordinator::group::member::Strategy: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_config(v: &models::coordinator::txn::Config) { let _: &sim_core::Span = &v.timeout_max; let _: &sim_core::Span = &v.expiration; let _: &i16 = &v.fence_epochs; let _: &bool = &v.keeps_start; let _: &models::coordinator::txn::Safeguards = &v.safeguards; }
    fn _implemented_traits() where models::coordinator::txn::Config: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_context<'a>(v: &models::coordinator::txn::Context<'a>) { let _: &&'a models::coordinator::txn::Config = &v.config; let _: &sim_core::Instant = &v.now; let _: &i64 = &v.next_producer_id; } };
const _: () = {
    fn _fields_of_respond(v: &models::coordinator::txn::Effect) { if let Some(models::coordinator::txn::Effect::Respond { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::coordinator::RequestId = f0; let _: &models::coordinator::txn::Response = f1; } }
    fn _fields_of_settimer(v: &models::coordinator::txn::Effect) { if let Some(models::coordinator::txn::Effect::SetTimer { 0: f0, .. }) = Some(v) { let _: &Option<(models::coordinator::txn::Timer, sim_core::Span)> = f0; } }
    fn _fields_of_append(v: &models::coordinator::txn::Effect) { if let Some(models::coordinator::txn::Effect::Append { 0: f0, .. }) = Some(v) { let _: &Option<models::coordinator::txn::Metadata> = f0; } }
    fn _fields_of_writemarker(v: &models::coordinator::txn::Effect) { if let Some(models::coordinator::txn::Effect::WriteMarker { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::coordinator::TopicPartition = f0; let _: &models::coordinator::txn::Marker = f1; } }
    fn _implemented_traits() where models::coordinator::txn::Effect: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_request(v: &models::coordinator::txn::Input) { if let Some(models::coordinator::txn::Input::Request { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::coordinator::RequestId = f0; let _: &models::coordinator::txn::Request = f1; } }
    fn _fields_of_fired(v: &models::coordinator::txn::Input) { if let Some(models::coordinator::txn::Input::Fired { 0: f0, .. }) = Some(v) { let _: &models::coordinator::txn::Timer = f0; } }
    fn _fields_of_markerwritten(v: &models::coordinator::txn::Input) { if let Some(models::coordinator::txn::Input::MarkerWritten { 0: f0, .. }) = Some(v) { let _: &models::coordinator::TopicPartition = f0; } }
    fn _implemented_traits() where models::coordinator::txn::Input: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_marker(v: &models::coordinator::txn::Marker) { let _: &models::coordinator::txn::Producer = &v.producer; let _: &models::coordinator::TxnResult = &v.outcome; }
    fn _implemented_traits() where models::coordinator::txn::Marker: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_metadata(v: &models::coordinator::txn::Metadata) { let _: &models::coordinator::txn::Producer = &v.producer; let _: &models::coordinator::txn::TransactionState = &v.state; let _: &sim_core::Span = &v.timeout; let _: &models::coordinator::Partitions = &v.partitions; let _: &Option<sim_core::Instant> = &v.begun; let _: &sim_core::Instant = &v.updated; }
    fn _implemented_traits() where models::coordinator::txn::Metadata: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_producer(v: &models::coordinator::txn::Producer) { let _: &i64 = &v.id; let _: &i16 = &v.epoch; }
    fn _implemented_traits() where models::coordinator::txn::Producer: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_producerentry(v: &models::coordinator::txn::ProducerEntry) { let _: &i16 = &v.epoch; let _: &Option<i32> = &v.coordinator_epoch; let _: &Option<i32> = &v.last_sequence; let _: &Option<i64> = &v.begins; }
    fn _check_record(a0: &models::coordinator::txn::ProducerEntry, a1: i16) { let _: Result<(), models::coordinator::CoordinatorError> = <models::coordinator::txn::ProducerEntry>::check_record(a0, a1); }
    fn _check_marker(a0: &models::coordinator::txn::ProducerEntry, a1: i16, a2: Option<i32>) { let _: Result<(), models::coordinator::CoordinatorError> = <models::coordinator::txn::ProducerEntry>::check_marker(a0, a1, a2); }
    fn _add_record(a0: &mut models::coordinator::txn::ProducerEntry, a1: i16, a2: i32, a3: i64) { let _: () = <models::coordinator::txn::ProducerEntry>::add_record(a0, a1, a2, a3); }
    fn _add_marker(a0: &mut models::coordinator::txn::ProducerEntry, a1: i16, a2: i32) { let _: () = <models::coordinator::txn::ProducerEntry>::add_marker(a0, a1, a2); }
    fn _implemented_traits() where models::coordinator::txn::ProducerEntry: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_init(v: &models::coordinator::txn::Request) { if let Some(models::coordinator::txn::Request::Init { timeout: f0, current: f1, .. }) = Some(v) { let _: &sim_core::Span = f0; let _: &Option<models::coordinator::txn::Producer> = f1; } }
    fn _fields_of_add(v: &models::coordinator::txn::Request) { if let Some(models::coordinator::txn::Request::Add { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::coordinator::txn::Producer = f0; let _: &models::coordinator::Partitions = f1; } }
    fn _fields_of_verify(v: &models::coordinator::txn::Request) { if let Some(models::coordinator::txn::Request::Verify { 0: f0, 1: f1, .. }) = Some(v) { let _: &models::coordinator::txn::Producer = f0; let _: &models::coordinator::TopicPartition = f1; } }
    fn _fields_of_end(v: &models::coordinator::txn::Request) { if let Some(models::coordinator::txn::Request::End { 0: f0, 1: f1, 2: f2, .. }) = Some(v) { let _: &models::coordinator::txn::Producer = f0; let _: &models::coordinator::TxnResult = f1; let _: &models::coordinator::txn::Version = f2; } }
    fn _implemented_traits() where models::coordinator::txn::Request: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_safeguards(v: &models::coordinator::txn::Safeguards) { let _: &bool = &v.storage_error_retried; let _: &bool = &v.failed_expiry_ends; let _: &bool = &v.failed_fence_keeps_epoch; }
    fn _implemented_traits() where models::coordinator::txn::Safeguards: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where models::coordinator::txn::Timer: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
