//! Causes incidents with damaged disks on a simulated cluster, carries out the advice for their files, and counts the records.

mod disk_files;
mod incident;
mod operator;
mod partial;
mod runner;

use std::cell::Cell;

use proptest::prelude::*;

use crate::recorded::{Files, answer};
use incident::{Control, Event, FAULTS, Incident, Site, TOPICS};

/// What became of an incident.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Outcome {
    /// All partitions had a leader, so there was nothing to choose.
    Served,
    Recovered,
    /// The answer found no order of starts, and asked for a copy of a log or listed the cost of each choice.
    NoHarmlessWay,
    /// The answer asked for a check before its orders, and the check failed.
    FailedCheck,
}

/// Follows the advice for these files. Fails if a partition ends with fewer records than its best replica had.
fn follow(mut site: Site, files: &Files, must_recover: bool) -> Result<Outcome, String> {
    let leaderless: Vec<usize> = (0..TOPICS.len())
        .filter(|topic| site.leader(*topic).is_none())
        .collect();
    let best: Vec<usize> = leaderless.iter().map(|topic| site.best_possible(*topic)).collect();
    let text = answer(files).text(usize::MAX);
    let failure = |what: String| format!("{what}\n{text}");
    operator::carry_out(&mut site, &text).map_err(failure)?;
    let has_way = must_recover && !text.contains("No harmless way") && !text.contains("Replace the shorter logs");
    if has_way && leaderless.iter().any(|topic| site.leader(*topic).is_none()) {
        // The controller tries again every five minutes, for example after a broker has reported a new directory.
        site.type_in("sleep 310");
    }
    let mut outcome = if leaderless.is_empty() {
        Outcome::Served
    } else {
        Outcome::Recovered
    };
    for (topic, best) in leaderless.into_iter().zip(best) {
        match site.leader(topic).map(|leader| site.intact_records(topic, leader)) {
            Some(kept) if kept + site.excused_records(topic, &text) < best => {
                return Err(failure(format!("{} has {kept} of {best} records", TOPICS[topic])));
            }
            Some(_) => {}
            None if text.contains("Check that the offsets") => outcome = Outcome::FailedCheck,
            None if !has_way => outcome = Outcome::NoHarmlessWay,
            None => return Err(failure(format!("{} has no leader", TOPICS[topic]))),
        }
    }
    Ok(outcome)
}

#[test]
fn with_all_segments_the_advice_loses_no_more_than_the_best_choice() {
    let counts: [Cell<u32>; 4] = Default::default();
    let result = runner::runner(12).run(&incident::incidents(), |incident| {
        let mut site = Site::of(&incident);
        let files = site.files(incident.has_logs);
        let outcome = follow(site, &files, true).map_err(TestCaseError::fail)?;
        counts[outcome as usize].update(|count| count + 1);
        Ok(())
    });
    result.unwrap_or_else(|failure| panic!("{failure}"));
    let [served, recovered, without_way, checked] = counts.map(Cell::into_inner);
    println!(
        "{recovered} recovered, {without_way} without a harmless way, {checked} stopped by a check, {served} without an outage"
    );
    assert!(recovered > served + without_way + checked);
}

/// The faults are those of the recordings of damaged disks, on the last leader, with a follower that lacks one record.
#[test]
fn no_subset_of_the_files_of_a_damaged_disk_gets_advice_that_loses_more() {
    for (fault, name) in FAULTS.iter().enumerate() {
        let is_clean = fault % 2 == 0;
        let mut events = vec![
            Event::Write(3),
            Event::Roll,
            Event::Copy(1),
            Event::Write(3),
            Event::Roll,
        ];
        events.extend([
            Event::Write(3),
            Event::Stop(3, true),
            Event::Write(2),
            Event::Stop(2, true),
            Event::Write(1),
        ]);
        events.extend([Event::Stop(1, is_clean), Event::Damage(1, fault), Event::Start(3)]);
        let mut site = Site::of(&Incident {
            preset: "kraft-4.4",
            control: Control::Dedicated,
            replicas: [vec![1, 3, 2], vec![1]],
            min_isr: 1,
            events,
            has_logs: true,
        });
        let all = site.files(true);
        for left_out in [
            "nothing",
            "server.log",
            "checkpoint",
            "broker-1/data/a-0",
            "broker-2/data",
            "endpoints",
        ] {
            let mut files = all.clone();
            files.retain(|path, _| !path.contains(left_out));
            let outcome = follow(site.clone(), &files, left_out == "nothing");
            outcome.unwrap_or_else(|why| panic!("`{name}` without {left_out}: {why}"));
        }
    }
}

#[test]
fn where_each_start_elects_a_damaged_log_the_answer_lists_the_choices() {
    let mut site = Site::of(&Incident {
        preset: "kraft-3.9",
        control: Control::Dedicated,
        replicas: [vec![1, 2], vec![2, 1]],
        min_isr: 1,
        events: vec![Event::Write(4)],
        has_logs: false,
    });
    // Each leader drops its follower from the ISR, because that has not fetched the last record.
    site.type_in(".cut kafka1 kafka2; .produce a x; .produce b x; sleep 60");
    site.type_in("docker kill kafka1 kafka2; .heal; sleep 30; .disk shorten kafka1 a-0 1; .disk shorten kafka2 b-0 3");
    let files = site.files(false);
    let text = answer(&files).text(20);
    for words in [
        "Replace the shorter logs of a-0 and b-0",
        "A start of node 1 can elect broker 1 for a-0, and a-0 would lose at least offsets 1 to",
        "A start of node 2 can elect broker 2 for b-0, and b-0 would lose at least offsets 3 to",
    ] {
        assert!(text.contains(words), "{words}\n{text}");
    }
    assert_eq!(follow(site, &files, true), Ok(Outcome::NoHarmlessWay));
}

#[test]
fn the_printed_dumps_decide_as_the_segments_do() {
    let mut site = Site::of(&Incident {
        preset: "kraft-4.4",
        control: Control::Dedicated,
        replicas: [vec![1, 2], vec![1, 2]],
        min_isr: 1,
        events: vec![
            Event::Write(3),
            Event::Roll,
            Event::Write(3),
            Event::Stop(2, true),
            Event::Stop(1, false),
        ],
        has_logs: false,
    });
    site.type_in(".disk damage kafka1 a-0 4");
    let all = site.files(false);
    let mut files = all.clone();
    files.retain(|path, _| !path.starts_with("broker-"));
    operator::carry_out(&mut site, &answer(&files).text(20)).unwrap();
    for name in ["broker-1.txt", "broker-2.txt"] {
        files.insert(name.to_owned(), site.type_in(&format!("cat {name}")).into());
    }
    assert_eq!(answer(&files).advice, answer(&all).advice);
    assert!(
        answer(&files)
            .text(20)
            .contains("its batch at offset 4 has a wrong checksum")
    );
    assert_eq!(follow(site, &files, true), Ok(Outcome::Recovered));
}

/// Incidents that runs with free seeds have found.
#[test]
fn an_earlier_clean_stop_a_new_disk_and_a_raised_offset_mislead_no_step() {
    use Event::{Damage, Start, Stop, Write};
    let earlier_clean_stop = vec![
        Write(4),
        Stop(1, true),
        Start(1),
        Stop(3, true),
        Stop(1, false),
        Damage(3, 3),
    ];
    let new_disk = vec![Write(4), Stop(3, true), Stop(1, false), Damage(1, 13), Start(1)];
    let raised_offset = vec![Write(3), Stop(3, false), Write(1), Stop(1, false), Damage(1, 3)];
    for (preset, min_isr, events) in [
        ("kraft-4.4", 2, earlier_clean_stop),
        ("kraft-3.9", 2, new_disk),
        ("kraft-4.4", 1, raised_offset),
    ] {
        let mut site = Site::of(&Incident {
            preset,
            control: Control::Dedicated,
            replicas: [vec![1, 3], vec![1, 3]],
            min_isr,
            events,
            has_logs: true,
        });
        let files = site.files(true);
        assert_ne!(follow(site, &files, true).unwrap(), Outcome::Served);
    }
}

#[test]
fn the_short_log_of_a_restarted_broker_is_not_taken_for_an_old_copy() {
    use Event::{Damage, Start, Stop, Write};
    let mut site = Site::of(&Incident {
        preset: "zk-3.9",
        control: Control::ZooKeeper,
        replicas: [vec![2, 3], vec![2, 3]],
        min_isr: 1,
        events: vec![Write(3), Stop(2, true), Stop(3, false), Damage(2, 7), Start(2)],
        has_logs: true,
    });
    let files = site.files(true);
    assert_eq!(follow(site, &files, true), Ok(Outcome::Recovered));
}

#[test]
fn an_unclean_election_is_harmless_only_if_the_old_leader_has_logged_its_end() {
    use Event::{Start, Stop, Write};
    for (alone, is_clean, harmless) in [(0, true, true), (2, true, false), (2, false, false)] {
        let mut site = Site::of(&Incident {
            preset: "kraft-4.4",
            control: Control::Dedicated,
            replicas: [vec![1, 2], vec![3]],
            min_isr: 1,
            events: vec![Write(3), Stop(2, true), Write(alone), Stop(1, is_clean), Start(2)],
            has_logs: true,
        });
        if alone > 0 {
            // Both logs are equal then, although two acknowledged records are gone.
            site.type_in(".disk shorten kafka1 a-0 3");
        }
        site.type_in(
            "kafka-leader-election --bootstrap-server kafka4:9092 --election-type unclean --topic a --partition 0",
        );
        site.start(1);
        let answer = answer(&site.files(true));
        assert_eq!(site.has_dropped_records(0), !harmless);
        assert_eq!(
            (answer.harmless.len() == 1, answer.lost.is_empty()),
            (harmless, harmless),
            "{}",
            answer.text(20)
        );
    }
}

#[test]
fn a_log_without_a_shutdown_does_not_show_that_its_broker_runs() {
    use Event::{Damage, Stop, Write};
    let mut site = Site::of(&Incident {
        preset: "kraft-4.4",
        control: Control::Combined,
        replicas: [vec![1, 2, 3], vec![1, 2, 3]],
        min_isr: 1,
        events: vec![
            Write(3),
            Stop(2, false),
            Stop(3, false),
            Write(1),
            Stop(1, false),
            Damage(2, 0),
        ],
        has_logs: true,
    });
    let mut files = site.files(true);
    files.remove("endpoints.txt");
    let text = answer(&files).text(20);
    assert!(text.contains("kcat -L") && !text.contains("lect broker"), "{text}");
}

#[test]
fn without_a_quorum_neither_an_unseen_elr_nor_a_waiting_process_elects_a_damaged_log() {
    use Event::{Damage, Start, Stop, Write};
    let unseen_elr = vec![Write(3), Stop(1, true), Stop(2, false), Stop(3, false), Damage(1, 0)];
    let waiting = vec![
        Write(3),
        Stop(3, false),
        Stop(1, false),
        Stop(2, false),
        Damage(1, 0),
        Start(1),
    ];
    for (min_isr, events) in [(2, unseen_elr), (1, waiting)] {
        let mut site = Site::as_left(&Incident {
            preset: "kraft-4.4",
            control: Control::Combined,
            replicas: [vec![1, 3], vec![2, 3]],
            min_isr,
            events,
            has_logs: true,
        });
        let files = partial::files(&mut site, Control::Combined, partial::Enabled::Nowhere);
        assert_eq!(follow(site, &files, true), Ok(Outcome::Recovered));
    }
}

#[test]
fn the_recovery_point_is_asked_for_if_it_decides_which_log_is_the_best() {
    use Event::{Damage, Roll, Stop, Write};
    let mut site = Site::of(&Incident {
        preset: "kraft-4.4",
        control: Control::Dedicated,
        replicas: [vec![1, 3], vec![2]],
        min_isr: 1,
        events: vec![Write(3), Roll, Stop(3, false), Write(2), Stop(1, false), Damage(1, 1)],
        has_logs: false,
    });
    let all = site.files(false);
    let mut files = all.clone();
    files.retain(|path, _| !path.contains("recovery-point"));
    crate::outages::assert_says(
        &answer(&files),
        &["recovery-point-offset-checkpoint"],
        &["Start broker", "lect broker"],
    );
    assert_eq!(follow(site, &all, true), Ok(Outcome::Recovered));
}

#[test]
fn a_damaged_epoch_that_looks_like_a_later_election_costs_no_record() {
    use Event::{Damage, Start, Stop, Write};
    let mut site = Site::of(&Incident {
        preset: "kraft-4.4",
        control: Control::Dedicated,
        replicas: [vec![1, 3], vec![2]],
        min_isr: 1,
        events: vec![
            Write(1),
            Stop(3, false),
            Write(3),
            Stop(1, true),
            Damage(3, 4),
            Start(3),
        ],
        has_logs: false,
    });
    let files = site.files(false);
    assert_eq!(follow(site, &files, true), Ok(Outcome::Recovered));
}

#[test]
fn a_running_broker_that_has_lost_all_but_an_empty_segment_gets_a_check() {
    use Event::{Damage, Roll, Start, Stop, Write};
    let mut site = Site::of(&Incident {
        preset: "kraft-4.4",
        control: Control::Dedicated,
        replicas: [vec![2, 3], vec![1]],
        min_isr: 2,
        events: vec![Write(3), Roll, Stop(3, false), Stop(2, false), Damage(2, 7), Start(2)],
        has_logs: false,
    });
    let files = site.files(false);
    assert_eq!(follow(site, &files, true), Ok(Outcome::FailedCheck));
}
