//! Tests that the judge excuses only the records that a fault of a disk explains.

use models::fact::Fact;
use models::terms::disks::{Damage, DirectoryChange, DirectoryIndex, DiskEffect, DiskEvent, FileFault, Position};
use models::terms::faults::Fault;
use models::terms::ids::Offset;

use super::{ONE, P, TWO, after_with};
use crate::action::{Action, Batches, Cost, Timer};
use crate::run::Run;

const FAULTS: &str = "(kill: 1, damage: 1, remove_file: 1, full_disk: 1)";
/// Both brokers have m1 and m2 in two segments, and the leader has committed them.
const COMMITTED: &str = "|records 1 0 0:1:0,1:2:0|segments 1 0 0:0,1:1|records 2 0 0:1:0,1:2:0|segments 2 0 0:0,1:1\
    |replica 2 0 follower 1 0 0 0 0 2 2 0:0|replica 1 0 leader 1 0 0 0 2 2 2 0:0 1,2 1,2 - 2:2:1:6";
const LOADED_EMPTY: &str = "|process 2 loaded -1 6|records 2 0 -|replica 2 0 follower 1 0 0 0 0 0 2 -";
const LOADED_WITH_M1: &str = "|process 2 loaded -1 6|records 2 0 0:1:0|replica 2 0 follower 1 0 0 0 1 1 2 0:0";

fn task() -> Action {
    Action::Fire(ONE, Timer::Task("any".into()))
}

fn file(fault: FileFault) -> Action {
    Action::Disk(TWO, DiskEvent::Replica(P, fault))
}

/// Returns the effects on disks in the last step, and the violated property.
fn judged(run: &Run<'_>) -> (Vec<DiskEffect>, Option<&'static str>) {
    let effects = run.last_step().facts.iter().filter_map(|(_, fact)| match fact {
        Fact::Disk(_, fact) => Some(fact.effect),
        _ => None,
    });
    let violation = run.history().violation.as_ref();
    (effects.collect(), violation.map(|violation| violation.property))
}

/// Judges a start of broker 2 after a kill and a fault.
fn start_after((fault, events): (Action, &str), loaded: &str) -> (Vec<DiskEffect>, Option<&'static str>) {
    let steps: [(Action, &[&str]); 5] = [
        (task(), &[COMMITTED]),
        (Action::Kill(TWO), &["|ended 2 killed"]),
        (fault, &[events]),
        (Action::Start(TWO), &["|process 2 starting -1 0"]),
        (Action::Metadata(TWO, Batches::All), &[loaded]),
    ];
    after_with(FAULTS, &steps, judged)
}

#[test]
fn a_start_may_cut_a_log_at_its_damaged_batch_but_not_before() {
    let damage = (
        file(FileFault::Damage(Position::First, Damage::Body)),
        "|records 2 0 1:2:0",
    );
    assert_eq!(
        start_after(damage, LOADED_EMPTY),
        (vec![DiskEffect::CutAtBadBatch], None)
    );
    let damage = (
        file(FileFault::Damage(Position::Last, Damage::Body)),
        "|records 2 0 0:1:0",
    );
    assert_eq!(start_after(damage, LOADED_EMPTY), (vec![], Some("isr-complete")));
}

#[test]
fn a_missing_index_excuses_no_record() {
    let removal = (file(FileFault::RemoveIndex(Position::Last)), "|records 2 0 0:1:0,1:2:0");
    assert_eq!(start_after(removal, LOADED_WITH_M1), (vec![], Some("isr-complete")));
}

#[test]
fn a_start_on_a_full_disk_must_keep_its_records() {
    let fill = Action::Disk(TWO, DiskEvent::Directory(DirectoryIndex(0), DirectoryChange::Fill));
    assert_eq!(
        start_after((fill, ""), LOADED_WITH_M1),
        (vec![DiskEffect::EmptiedOnFullDisk], Some("start-keeps-batches"))
    );
}

#[test]
fn a_replica_with_a_healthy_disk_must_keep_a_record_that_another_has_damaged() {
    let damage = Action::Disk(
        ONE,
        DiskEvent::Replica(P, FileFault::Damage(Position::Last, Damage::Body)),
    );
    let violated = |events: &str| {
        let steps: [(Action, &[&str]); 3] = [
            (task(), &[COMMITTED]),
            (damage.clone(), &["|records 1 0 0:1:0"]),
            (task(), &[events]),
        ];
        after_with(FAULTS, &steps, judged).1
    };
    assert_eq!(violated(""), None);
    assert_eq!(
        violated("|records 2 0 0:1:0|replica 2 0 follower 1 0 0 0 0 1 2 0:0"),
        Some("damage-stays-local")
    );
    assert_eq!(
        violated("|records 2 0 0:1:0|replica 2 0 follower 1 0 0 0 1 2 2 0:0"),
        Some("gap-stays-local")
    );
}

#[test]
fn only_a_damaged_batch_leaves_a_broker_running() {
    after_with(FAULTS, &[(task(), &[COMMITTED])], |run| {
        let damage = FileFault::Damage(Position::At(Offset(1)), Damage::Header);
        for (action, fault, kills) in [
            (file(damage), Fault::Damage, false),
            (file(FileFault::RemoveSegment(Position::First)), Fault::RemoveFile, true),
            (Action::Wipe(TWO), Fault::Wipe, true),
        ] {
            assert_eq!(run.cost(&action), Some(Cost::Fault(fault)));
            let orders = crate::order::of(&action, run.cluster(), run.setup().config());
            assert_eq!(orders[0] == "kill 2", kills, "{orders:?}");
        }
    });
}
