//! Checkpoints: a search continues from its file, and refuses any other one.

use std::fs;
use std::ops::ControlFlow;
use std::path::Path;
use std::time::Duration;

use checker::cluster::{at_rest, interned, search, search_in_order};
use checker::properties::{LIVENESS, REGISTERED, STEP};
use checker::reduction::Steps;
use models::Kafka;
use models::config::Config;
use models::rules::Features;
use models::terms::faults::{Fault, Faults};
use sim_core::trace::Decision;
use sim_search::engine::{BfsOptions, Checkpointing, SearchError, SearchReport, SearchVerdict, Stopped};
use sim_search::interned::{Interned, InternedSystem};
use sim_search::search::{OnViolation, Search};

type Found = SearchReport<Decision<Kafka>>;

fn small(features: Features, faults: &[(Fault, u8)]) -> Config {
    let mut config = Config::small(features, 2, 1);
    let faults = faults.iter();
    config.faults = faults.fold(Faults::default(), |all, (fault, times)| all.with(*fault, *times));
    config
}

fn world(config: &Config) -> Interned<'_, Kafka> {
    interned(config, REGISTERED, STEP).resting(at_rest(LIVENESS))
}

/// Writes a checkpoint after each round.
fn saved(bounds: &BfsOptions, path: &Path, resume: bool) -> BfsOptions {
    BfsOptions {
        checkpoint: Some(Checkpointing {
            path: path.to_owned(),
            every: Duration::ZERO,
            world: "small".to_owned(),
            resume,
        }),
        ..bounds.clone()
    }
}

fn run(space: &Interned<'_, Kafka>, bounds: &BfsOptions) -> Result<Found, SearchError> {
    search(bounds, space, &mut |_| ControlFlow::Continue(()))
}

/// Searches the world, and returns the number of values of each slot, too.
fn whole(space: &Interned<'_, Kafka>, bounds: &BfsOptions) -> (Found, usize) {
    let report = run(space, bounds).expect("the temporary folder can be written");
    let values = space.values_per_slot().iter().map(|(_, count)| count).sum();
    (SearchReport { memory: 0, ..report }, values)
}

/// Ends a search after some rounds. The file at `copy` is the one that a killed process leaves.
fn cut(space: &Interned<'_, Kafka>, bounds: &BfsOptions, rounds: usize, copy: &Path) {
    let file = &bounds.checkpoint.as_ref().expect("it has a file").path;
    let mut done = 0;
    let ended = search(bounds, space, &mut |_| {
        done += 1;
        if done <= rounds {
            return ControlFlow::Continue(());
        }
        fs::copy(file, copy).expect("each round writes a checkpoint");
        ControlFlow::Break(())
    });
    let verdict = ended.expect("the folder can be written").verdict;
    assert_eq!(verdict, SearchVerdict::Inconclusive(Stopped::Interrupted));
}

#[test]
fn a_search_that_was_killed_after_any_round_ends_with_the_same_report() {
    let folder = tempfile::tempdir().expect("there is a temporary folder");
    let (file, copy) = (folder.path().join("check"), folder.path().join("copy"));
    let all = BfsOptions {
        on_violation: OnViolation::CountAll,
        ..BfsOptions::default()
    };
    let exact = BfsOptions {
        exact: true,
        ..all.clone()
    };
    let deep = BfsOptions {
        max_depth: Some(14),
        ..all.clone()
    };
    let kill = small(Features::KRAFT_4_3, &[(Fault::Kill, 1)]);
    let old = small(Features::HW_TRUNCATION, &[(Fault::Power, 1)]);
    let late = small(Features::KRAFT_3_8, &[(Fault::Late, 1)]);
    let searches = [
        ("kill", &kill, &all),
        ("whole states", &kill, &exact),
        ("some levels", &kill, &deep),
        ("all violations", &old, &all),
        ("first violation", &old, &BfsOptions::default()),
        ("late", &late, &all),
    ];
    for (name, config, bounds) in searches {
        let expected = whole(&world(config), bounds);
        for rounds in [1, 4, 9, 13] {
            cut(&world(config), &saved(bounds, &file, false), rounds, &copy);
            for from in [&copy, &file] {
                let resumed = whole(&world(config), &saved(bounds, from, true));
                assert!(
                    resumed == expected,
                    "{name}, {rounds} rounds\n{resumed:?}\n{expected:?}"
                );
            }
        }
    }
}

#[test]
fn a_world_that_was_used_before_continues_from_a_checkpoint() {
    let folder = tempfile::tempdir().expect("there is a temporary folder");
    let (file, copy) = (folder.path().join("check"), folder.path().join("copy"));
    let config = small(Features::KRAFT_4_3, &[(Fault::Kill, 1)]);
    for exact in [false, true] {
        let bounds = BfsOptions {
            exact,
            ..BfsOptions::default()
        };
        let eager = || {
            let steps = Steps::new(&config, REGISTERED).expect("a KRaft cluster without a clock");
            world(&config).with_steps_at_once(Box::new(steps))
        };
        let (expected, _) = whole(&eager(), &bounds);
        cut(&eager(), &saved(&bounds, &file, false), 9, &copy);
        // Another search gives other IDs to the values.
        let used = eager();
        let system = InternedSystem::new(&used);
        search_in_order(&Search::depth_first().max_states(500), &system, &mut |_| {
            ControlFlow::Continue(())
        });
        let (resumed, _) = whole(&used, &saved(&bounds, &copy, true));
        assert!(resumed == expected, "{resumed:?}\n{expected:?}");
    }
}

#[test]
fn a_damaged_or_foreign_checkpoint_is_refused() {
    let folder = tempfile::tempdir().expect("there is a temporary folder");
    let file = folder.path().join("check");
    let config = small(Features::KRAFT_4_3, &[]);
    let bounds = BfsOptions::default();
    let resumed = |bounds: &BfsOptions| run(&world(&config), &saved(bounds, &file, true));
    assert!(matches!(resumed(&bounds), Err(SearchError::Io(..))), "there is no file");
    run(&world(&config), &saved(&bounds, &file, false)).expect("the folder can be written");
    resumed(&bounds).expect("the file is complete");

    let other_bounds = BfsOptions {
        exact: true,
        ..bounds.clone()
    };
    assert!(matches!(resumed(&other_bounds), Err(SearchError::OtherSubject(_))));
    let mut other_world = saved(&bounds, &file, true);
    other_world.checkpoint.as_mut().expect("it has a file").world = "large".to_owned();
    let refused = run(&world(&config), &other_world);
    assert!(matches!(refused, Err(SearchError::OtherSubject(_))));

    let complete = fs::read(&file).expect("it was written");
    let mut damaged: Vec<Vec<u8>> = [0, 3, 40, complete.len() / 2, complete.len() - 1]
        .map(|len| complete[..len].to_vec())
        .into();
    damaged.push([&complete[..], b"more"].concat());
    for at in (0..complete.len()).step_by(complete.len() / 50) {
        let mut changed = complete.clone();
        changed[at] ^= 4;
        damaged.push(changed);
    }
    for bytes in damaged {
        fs::write(&file, bytes).expect("the folder can be written");
        assert!(matches!(resumed(&bounds), Err(SearchError::Damaged(..))));
    }
}

#[test]
fn a_full_disk_pauses_checkpoints_and_not_the_search() {
    let folder = tempfile::tempdir().expect("there is a temporary folder");
    let file = folder.path().join("check");
    let config = small(Features::KRAFT_4_3, &[(Fault::Kill, 1)]);
    let (expected, _) = whole(&world(&config), &BfsOptions::default());
    // A folder blocks the path of the new file, like a full disk.
    fs::create_dir(&file).expect("the folder is new");
    let bounds = saved(&BfsOptions::default(), &file, false);
    let blocked = run(&world(&config), &bounds).expect("the search goes on");
    assert!(blocked.unsaved.is_some() && !file.is_file());
    assert_eq!(
        (blocked.verdict, blocked.digest),
        (expected.verdict.clone(), expected.digest)
    );

    let mut rounds = 0;
    let freed = search(&bounds, &world(&config), &mut |_| {
        rounds += 1;
        if rounds == 5 {
            fs::remove_dir(&file).expect("it is empty");
        }
        ControlFlow::Continue(())
    });
    assert_eq!(freed.expect("the search goes on").unsaved, None);
    let (resumed, _) = whole(&world(&config), &saved(&BfsOptions::default(), &file, true));
    assert!(resumed == expected, "{resumed:?}\n{expected:?}");
}
