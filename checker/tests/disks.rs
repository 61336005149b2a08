//! Faults of files and log directories. The numbers are those of the rules in `docs/disks.md`.

use checker::properties::{LIVENESS, REGISTERED};
use models::config::Config;
use models::message::Command;
use models::metadata::PartitionState;
use models::rules::{Features, Switch};
use models::terms::disks::{
    CheckpointFile, Cut, Damage, DirectoryChange, DirectoryIndex, DiskEvent, FileFault, IndexEntry, LogCommand,
    Position, TextFault,
};
use models::terms::faults::Faults;
use models::terms::ids::{BrokerId, LeaderEpoch, Node, Offset};
use models::terms::{Control, Event};
use models::world::authority;
use sim_core::Action;

use crate::manual_run::{ENDLESS, P, Run};

const ONE: BrokerId = BrokerId(1);
const TWO: BrokerId = BrokerId(2);
const THREE: BrokerId = BrokerId(3);

/// The properties that take over after silent damage.
const LIMITS: [&str; 5] = [
    "damage-stays-local",
    "log-start-stays-local",
    "gap-stays-local",
    "intact-records-readable",
    "writes-resume",
];

/// Returns three brokers with a minimum of 2, and a producer with one more record than [`with_three_segments`] writes.
pub(crate) fn config(features: Features, directories: u8) -> Config {
    let mut config = Config::small(features, 3, 4);
    config.faults = Faults::unlimited();
    (config.disks.directories, config.disks.has_metadata_directory) = (directories, true);
    config
}

/// Returns a run in which broker 1 leads, and each replica has three segments with one committed record each.
pub(crate) fn with_three_segments(config: &Config) -> Run<'_> {
    let mut run = Run::new(config);
    run.writes();
    for _ in 0..2 {
        for id in config.broker_ids() {
            let roll = Command::Log(P, LogCommand::Roll(None));
            run.performs(&Action::Command(Node::Broker(id), roll), &[]);
        }
        run.rests();
        run.writes();
    }
    run
}

pub(crate) fn file(id: BrokerId, fault: FileFault) -> Event {
    Event::Disk(id, DiskEvent::Replica(P, fault))
}

pub(crate) fn directory(id: BrokerId, change: DirectoryChange) -> Event {
    Event::Disk(id, DiskEvent::Directory(DirectoryIndex(0), change))
}

pub(crate) fn state<'r>(run: &'r Run<'_>) -> &'r PartitionState {
    authority(&run.world).partition(P).expect("the topic exists")
}

/// Returns the properties that a settled run violates, or has violated in a step.
pub(crate) fn violated(run: &Run<'_>) -> Vec<&'static str> {
    let promised = REGISTERED.iter().map(|own| own.name);
    let names = promised.chain(LIVENESS.iter().map(|own| own.name)).chain(LIMITS);
    let failed = names.filter(|name| run.judged(name).is_err());
    failed.chain(run.broken.iter().copied()).collect()
}

fn offsets(run: &Run<'_>, id: BrokerId) -> Vec<u32> {
    let log = run.log(id);
    let records = log.records(log.start(), log.end());
    records.map(|(offset, ..)| offset.0).collect()
}

/// Stops a broker cleanly, changes its files, and starts it.
fn while_stopped(run: &mut Run<'_>, id: BrokerId, fault: FileFault) {
    run.goes_through(&[Event::Stop(id), file(id, fault), Event::Start(id)]);
}

#[test]
fn followers_adopt_the_log_start_offset_of_a_leader_without_its_first_segment() {
    let config = config(Features::KRAFT_4_4, 1);
    let mut run = with_three_segments(&config);
    while_stopped(&mut run, TWO, FileFault::RemoveSegment(Position::First));
    assert_eq!(state(&run).isr.len(), 3, "nothing notices the loss");
    assert_eq!(violated(&run), [""; 0]);
    run.goes_through(&[Event::Stop(ONE)]);
    assert_eq!(offsets(&run, THREE), [1, 2]);
    let reason = "m1 was committed at offset 0, and only the disk of broker 2 has damaged it, but broker 3 has adopted the \
                  log start offset 1 of its leader";
    assert_eq!(run.judged("log-start-stays-local"), Err(reason.to_owned()));
    assert_eq!(run.judged("no-committed-loss"), Ok(()), "Kafka promises nothing");
}

#[test]
fn a_new_zookeeper_controller_learns_of_an_offline_replica_from_its_response() {
    let mut config = config(Features::ZK_3_9, 2);
    config.control = Control::ZooKeeper { ensemble: 1 };
    let mut run = with_three_segments(&config);
    run.goes_through(&[
        Event::Stop(THREE),
        Event::Stop(ONE),
        directory(TWO, DirectoryChange::Fail),
    ]);
    assert_eq!((state(&run).leader, &state(&run).isr[..]), (None, &[TWO][..]));
    // The next controller elects the last member of the ISR, which refuses.
    let epoch = state(&run).leader_epoch;
    run.goes_through(&[Event::Start(ONE), Event::Stop(TWO), Event::Start(TWO)]);
    assert_eq!((state(&run).leader, state(&run).leader_epoch > epoch), (None, true));
    // As in Kafka, broker 1 skips a `LeaderAndIsr` without a leader, and so repeats its failed fetch.
    assert_eq!(violated(&run), [ENDLESS]);
    run.goes_through(&[
        Event::Stop(TWO),
        directory(TWO, DirectoryChange::Repair),
        Event::Start(TWO),
    ]);
    assert_eq!((state(&run).leader, state(&run).isr.len()), (Some(TWO), 2));
}

/// All three brokers stop, so 1 and 2 stay eligible. Broker 1 starts first.
fn after_the_last_leader_lacks_its_topic_id(end: Event, check: impl Fn(&Run<'_>)) {
    let config = config(Features::KRAFT_4_4, 1);
    let mut run = with_three_segments(&config);
    let removal = file(ONE, FileFault::TopicIdFile(TextFault::Removed));
    run.goes_through(&[Event::Stop(THREE), Event::Stop(TWO), end, removal]);
    run.goes_through(&[Event::Start(ONE), Event::Start(TWO), Event::Start(THREE)]);
    check(&run);
}

#[test]
fn a_clean_start_without_partition_metadata_leads_with_an_empty_log() {
    after_the_last_leader_lacks_its_topic_id(Event::Stop(ONE), |run| {
        assert_eq!(state(run).leader, Some(ONE));
        assert_eq!([ONE, TWO, THREE].map(|id| run.log(id).end()), [Offset(0); 3]);
        assert!(run.judged("damage-stays-local").is_err());
    });
}

#[test]
fn the_same_fault_after_a_crash_loses_nothing_because_the_broker_leaves_the_elr() {
    after_the_last_leader_lacks_its_topic_id(Event::Kill(ONE), |run| {
        assert_eq!(state(run).leader, Some(TWO));
        assert_eq!(offsets(run, ONE), [0, 1, 2]);
        assert_eq!(violated(run), [""; 0]);
    });
}

#[test]
fn a_new_follower_copies_the_gap_of_its_leader() {
    let config = config(Features::KRAFT_4_4, 1);
    let mut run = with_three_segments(&config);
    while_stopped(&mut run, TWO, FileFault::RemoveSegment(Position::Middle));
    run.goes_through(&[Event::Stop(THREE), Event::Wipe(THREE), Event::Stop(ONE)]);
    run.goes_through(&[Event::Start(THREE)]);
    assert_eq!(offsets(&run, THREE), [0, 2]);
    assert!(state(&run).isr.contains(&THREE));
    assert!(run.judged("gap-stays-local").is_err());
}

#[test]
fn a_leader_with_a_damaged_batch_keeps_leading_and_blocks_an_empty_follower() {
    let config = config(Features::KRAFT_4_4, 1);
    let mut run = with_three_segments(&config);
    run.goes_through(&[file(ONE, FileFault::Damage(Position::Middle, Damage::Body))]);
    let reason = "leader 1 cannot serve m2 at offset 1, although there is an intact copy on broker 2,3";
    assert_eq!(run.judged("intact-records-readable"), Err(reason.to_owned()));
    assert_eq!(run.judged("writes-resume"), Ok(()));

    run.goes_through(&[Event::Stop(THREE), Event::Wipe(THREE), Event::Start(THREE)]);
    assert_eq!(offsets(&run, THREE), [0], "no follower stores a damaged body");
    assert_eq!(state(&run).leader, Some(ONE));
    assert_eq!(violated(&run), ["intact-records-readable", "writes-resume"]);
}

#[test]
fn a_recovery_checks_only_the_segments_from_the_recovery_point_on() {
    let config = config(Features::KRAFT_4_4, 1);
    for (position, is_mended) in [(Position::First, false), (Position::Last, true)] {
        let mut run = with_three_segments(&config);
        let damage = file(TWO, FileFault::Damage(position, Damage::Body));
        run.goes_through(&[damage, Event::Kill(TWO), Event::Start(TWO)]);
        assert_eq!(run.log(TWO).has_irregular_files(), !is_mended, "{position:?}");
        assert_eq!(violated(&run), [""; 0]);
    }
}

/// Returns the end of the log of broker 2 after a start on a full disk, and the violated properties.
/// Returns a run in which each replica has m1 and m2 in one segment.
fn with_two_batches(config: &Config) -> Run<'_> {
    let mut run = Run::new(config);
    run.writes();
    run.writes();
    run
}

#[test]
fn a_follower_that_truncates_its_own_raised_batch_ends_behind_the_gap() {
    let config = config(Features::KRAFT_4_4, 1);
    let mut run = with_two_batches(&config);
    while_stopped(&mut run, THREE, FileFault::Damage(Position::Last, Damage::Offset));
    assert_eq!((offsets(&run, THREE), run.log(THREE).end()), (vec![0], Offset(2)));
    assert!(state(&run).isr.contains(&THREE));
}

#[test]
fn a_recovery_accepts_a_raised_offset_in_the_first_batch_of_a_segment() {
    let config = config(Features::KRAFT_4_4, 1);
    let mut run = with_two_batches(&config);
    let damage = file(TWO, FileFault::Damage(Position::First, Damage::Offset));
    run.goes_through(&[damage, Event::Kill(TWO), Event::Start(TWO)]);
    assert_eq!(run.log(TWO).damage_at(Offset::ZERO), Some(Damage::Offset));
}

#[test]
fn a_log_start_offset_at_the_log_end_keeps_the_last_epoch() {
    let config = config(Features::KRAFT_4_4, 1);
    let mut run = with_two_batches(&config);
    let fault = FileFault::WrongCheckpoint(CheckpointFile::LogStartOffsets, Position::Last);
    while_stopped(&mut run, THREE, fault);
    assert_eq!(run.log(THREE).epochs(), [(LeaderEpoch(0), Offset(2))]);
}

#[test]
fn an_append_that_a_stale_index_fails_still_assigns_its_epoch() {
    let config = config(Features::KRAFT_4_4, 1);
    let mut run = with_two_batches(&config);
    let fault = FileFault::Shorten(Position::First, Cut::Before, IndexEntry::Beyond);
    while_stopped(&mut run, THREE, fault);
    let log = run.log(THREE);
    assert_eq!((log.end(), log.last_epoch()), (Offset::ZERO, Some(LeaderEpoch(0))));
}

#[test]
fn a_recovery_leaves_no_gap_where_a_power_loss_has_taken_the_next_segment() {
    let config = config(Features::KRAFT_4_4, 1);
    let mut run = with_two_batches(&config);
    run.happens(file(THREE, FileFault::Damage(Position::First, Damage::Body)));
    // The closed segment is not flushed, and loses one batch. The file of the next one is gone.
    let roll = Command::Log(P, LogCommand::Roll(None));
    run.performs(&Action::Command(Node::Broker(THREE), roll), &[1]);
    run.performs(&Action::Environment(Event::Power(THREE)), &[0, 1]);
    assert_eq!(run.log(THREE).end(), Offset(1));
    run.happens(Event::Start(THREE));
    assert_eq!(run.log(THREE).end(), Offset::ZERO);
}

fn after_a_start_on_a_full_disk(features: Features) -> (Offset, Vec<&'static str>) {
    let config = config(features, 1);
    let mut run = with_three_segments(&config);
    run.goes_through(&[Event::FillDisk(TWO), Event::Start(TWO)]);
    assert!(!run.is_up(TWO), "the disk stays full");
    let end = run.log(TWO).end();
    run.goes_through(&[directory(TWO, DirectoryChange::Free), Event::Start(TWO)]);
    assert_eq!(offsets(&run, TWO), [0, 1, 2]);
    (end, violated(&run))
}

#[test]
fn a_start_on_a_full_disk_empties_an_intact_segment_since_4_0() {
    let emptied = (Offset(2), vec!["start-keeps-batches"]);
    assert_eq!(after_a_start_on_a_full_disk(Features::KRAFT_4_4), emptied);
    assert_eq!(after_a_start_on_a_full_disk(Features::KRAFT_3_9), (Offset(3), vec![]));
}

#[test]
fn a_failed_directory_takes_its_replica_out_of_the_isr_and_leaves_the_broker_running() {
    let config = config(Features::KRAFT_4_4, 2);
    let mut run = with_three_segments(&config);
    run.goes_through(&[directory(ONE, DirectoryChange::Fail)]);
    assert!(run.is_up(ONE));
    assert_eq!((state(&run).leader, state(&run).isr.len()), (Some(TWO), 2));

    // Rule 19: a restart does not create the replica in the other directory.
    run.goes_through(&[Event::Stop(ONE), Event::Start(ONE)]);
    assert_eq!(state(&run).isr.len(), 2);
    let replacement = directory(ONE, DirectoryChange::Replace);
    run.goes_through(&[Event::Stop(ONE), replacement, Event::Start(ONE)]);
    assert_eq!((state(&run).isr.len(), offsets(&run, ONE)), (3, vec![0, 1, 2]));
    assert_eq!(violated(&run), [""; 0]);
}

#[test]
fn a_broker_halts_with_the_directory_of_its_metadata_log() {
    let mut config = config(Features::KRAFT_4_4, 2);
    config.disks.has_metadata_directory = false;
    let mut run = with_three_segments(&config);
    run.goes_through(&[directory(ONE, DirectoryChange::Fail)]);
    assert!(!run.is_up(ONE));
}

/// Broker 2 enters the ELR when its directory fails, and starts without that directory while broker 1 is down.
fn loss_after_a_dropped_directory(dropped_directory_unclean: Switch) -> Result<(), String> {
    let features = Features {
        dropped_directory_unclean,
        ..Features::KRAFT_4_4
    };
    let config = config(features, 2);
    let mut run = with_three_segments(&config);
    let [failure, drop] = [DirectoryChange::Fail, DirectoryChange::Drop].map(|change| directory(TWO, change));
    run.goes_through(&[Event::Stop(THREE), failure, Event::Stop(TWO), drop]);
    run.goes_through(&[Event::Stop(ONE), Event::Start(TWO)]);
    run.judged("no-committed-loss")
}

#[test]
fn a_start_without_a_failed_directory_counts_as_clean_and_elects_an_empty_replica() {
    assert!(loss_after_a_dropped_directory(Switch::Off).is_err());
    assert_eq!(loss_after_a_dropped_directory(Switch::On), Ok(()));
}
