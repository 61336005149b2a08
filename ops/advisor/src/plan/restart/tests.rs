//! Tests plans of layouts with known answers, and compares random ones with all possible orders.

use proptest::prelude::*;
use sim_formats::scenario::schema::{Control, Scenario};
use sim_tools::tools::pasted::parse;

use super::*;

/// Returns the layout of rows such as `1,2,3 isr 1,2`. The first in-sync replica leads; `none` is a partition without a leader.
fn layout(min_isr: usize, rows: &[&str]) -> Layout {
    let line = |(number, row): (usize, &&str)| {
        let (row, is_led) = row.strip_prefix("none ").map_or((*row, true), |row| (row, false));
        let (replicas, isr) = row.split_once(" isr ").unwrap_or((row, row));
        let leader = if is_led {
            isr.split(',').next().unwrap_or_default()
        } else {
            "none"
        };
        format!(
            "Topic: t\tPartition: {number}\tLeader: {leader}\tReplicas: {replicas}\tIsr: {isr}\tElr: \tLastKnownElr: \n"
        )
    };
    let text: String = rows.iter().enumerate().map(line).collect();
    let read = parse(&text);
    assert_eq!(read.unread, [], "{text}");
    let topics: Vec<_> = read.topics.into_iter().map(|topic| topic.view).collect();
    Layout::of(&topics, Some(min_isr))
}

fn all(layout: &Layout) -> Request {
    Request {
        brokers: layout.brokers.clone(),
        ..Request::default()
    }
}

/// Returns the rounds as text, such as `start 3 | 1 | 2`, and then the changes to make first.
fn text(layout: &Layout, plan: &Plan) -> String {
    let ids = |ids: &[u32]| ids.iter().map(ToString::to_string).collect::<Vec<_>>().join(",");
    let round = |round: &Round| {
        if round.start.is_empty() {
            ids(&round.restart)
        } else {
            format!("start {} {}", ids(&round.start), ids(&round.restart))
                .trim_end()
                .to_owned()
        }
    };
    let mut text = plan.rounds.iter().map(round).collect::<Vec<_>>().join(" | ");
    for advice in &plan.blocked {
        let change = match &advice.change {
            Change::BringBack(brokers) => format!("bring back {}", ids(brokers)),
            Change::AddReplicas { on, count, min_isr } => {
                let min_isr = min_isr.map(|min_isr| format!(" or minimum {min_isr}"));
                format!("{count} more on {}{}", ids(on), min_isr.unwrap_or_default())
            }
        };
        text.push_str(&format!("; {}: {change}", layout.partitions[advice.partition].name));
    }
    text
}

#[track_caller]
fn check(min_isr: usize, rows: &[&str], expected: &str) {
    let layout = layout(min_isr, rows);
    let plan = plan(&layout, &all(&layout));
    assert_eq!(text(&layout, &plan), expected);
    assert!(plan.has_fewest_rounds());
}

#[test]
fn brokers_that_share_no_partition_restart_together() {
    check(1, &["1,2", "3,4"], "1,3 | 2,4");
    check(2, &["1,2,3", "4,5,6"], "1,4 | 2,5 | 3,6");
}

#[test]
fn replicas_of_one_partition_restart_one_by_one() {
    check(2, &["1,2,3"], "1 | 2 | 3");
    check(2, &["1,2,3", "2,3,4", "3,4,5", "4,5,1", "5,1,2"], "1 | 2 | 3 | 4 | 5");
}

#[test]
fn replicas_in_three_racks_need_three_rounds() {
    // Brokers 1 and 2 share a rack, as do 3 and 4, and 5 and 6.
    let rows = ["1,3,5", "4,6,2", "5,1,4", "2,3,6", "6,2,4", "3,5,2"];
    check(2, &rows, "1,2 | 3,4 | 5,6");
}

#[test]
fn a_low_minimum_allows_several_replicas_of_a_partition() {
    check(1, &["1,2,3"], "1,2 | 3");
    check(2, &["1,2,3,4"], "1,2 | 3,4");
}

#[test]
fn more_replicas_can_stay_than_the_minimum() {
    let layout = layout(1, &["1,2,3", "4,5"]);
    let request = Request {
        keep: 2,
        ..all(&layout)
    };
    assert_eq!(text(&layout, &plan(&layout, &request)), "1,4 | 2,5 | 3");
}

#[test]
fn partitions_that_need_all_replicas_need_another_one_first() {
    check(2, &["1,2", "3,4,5"], "1,3 | 2,4 | 5; t-0: 1 more on 3 or minimum 1");
    check(2, &["1,2"], "1 | 2; t-0: 1 more on  or minimum 1");
}

#[test]
fn a_single_replica_needs_a_second_one_first() {
    check(1, &["1", "2,3"], "1,2 | 3; t-0: 1 more on 2");
    check(2, &["1", "2,3,4"], "1,2 | 3 | 4; t-0: 2 more on 2,3");
}

#[test]
fn a_broker_that_is_down_starts_first() {
    check(2, &["1,2,3 isr 1,2", "2,3,1 isr 2,1"], "start 3 | 1 | 2");
    check(2, &["1,2,3 isr 1,2", "4,5,6"], "start 3 | 1,4 | 2,5 | 6");
}

#[test]
fn a_broker_that_stays_down_blocks_the_others() {
    let layout = layout(2, &["1,2,3 isr 1,2", "4,5,6"]);
    let request = Request {
        brokers: BTreeSet::from([1, 4]),
        ..Request::default()
    };
    let found = plan(&layout, &request);
    assert_eq!(text(&layout, &found), "1,4; t-0: bring back 3");
    assert_eq!(found.left_out, [3]);
}

#[test]
fn a_partition_without_a_leader_gets_it_in_the_first_round() {
    check(2, &["none 1,2,3 isr 3", "1,4,5", "2,4,5"], "start 3 | 1 | 2 | 4 | 5");
}

#[test]
fn replicas_that_wait_for_a_leader_run_and_need_their_restart() {
    check(2, &["none 1,2,3 isr 3"], "start 3 | 1 | 2");
}

/// Returns the plan for one row of a table with `min.insync.replicas=2`.
fn plan_of_row(row: &str) -> String {
    let read = parse(&format!("Topic: t Partition: 0 {row}"));
    let topics: Vec<_> = read.topics.into_iter().map(|topic| topic.view).collect();
    let layout = Layout::of(&topics, Some(2));
    text(&layout, &plan(&layout, &all(&layout)))
}

#[test]
fn the_last_known_leader_starts_first() {
    let row = "Leader: none Replicas: 1,2,3 Isr: Elr: LastKnownElr: 2";
    assert_eq!(plan_of_row(row), "start 2 | 1 | 3");
}

#[test]
fn rounds_are_for_the_replicas_after_a_reassignment() {
    let plan = plan_of_row("Leader: 1 Replicas: 4,1,2,3 Isr: 1,2,3 Adding Replicas: 4 Removing Replicas: 3");
    let of_target = |round: &str| round.split(',').filter(|id| *id != "3").count();
    assert_eq!(
        plan.split(" | ").map(of_target).collect::<Vec<_>>(),
        [1, 1, 1],
        "{plan}"
    );
    assert!(!plan.contains("start"), "{plan}");
}

#[test]
fn a_partition_without_an_electable_replica_stays_blocked() {
    let layout = layout(1, &["none 1,2 isr 2", "1,3"]);
    let request = Request {
        brokers: BTreeSet::from([1, 3]),
        ..Request::default()
    };
    assert_eq!(text(&layout, &plan(&layout, &request)), "1 | 3; t-0: bring back 2");
}

#[test]
fn a_replica_that_lags_restarts_first_if_no_partition_needs_it() {
    check(2, &["1,2,3 isr 1,2", "3,4,5"], "3 | 1,4 | 2,5");
    let layout = layout(2, &["1,2,3 isr 1,2", "3,4,5 isr 3,4", "5,6,7"]);
    let found = plan(&layout, &all(&layout));
    assert_eq!((&found.rounds[0].restart[..], &found.lagging[..]), (&[5][..], &[3][..]));
}

#[test]
fn the_quorum_keeps_a_majority_and_its_leader_restarts_last() {
    let mut layout = layout(1, &["1,4", "2,5", "3,6"]);
    layout.voters = BTreeSet::from([1, 2, 3]);
    layout.controller = Some(1);
    let found = plan(&layout, &all(&layout));
    assert!(
        found
            .rounds
            .iter()
            .all(|round| round.restart.iter().filter(|id| **id <= 3).count() <= 1)
    );
    let last = found.rounds.last().expect("there are rounds");
    assert!(last.restart.contains(&1) && found.has_fewest_rounds(), "{found:?}");
    assert_eq!(found.rounds.len(), 3);
}

#[test]
fn a_round_has_one_rack_and_a_limited_size() {
    let mut layout = layout(2, &["1,2,3", "4,5,6"]);
    layout.racks = (1..=6)
        .map(|id| (id, if id <= 3 { "a" } else { "b" }.to_owned()))
        .collect();
    assert_eq!(text(&layout, &plan(&layout, &all(&layout))), "1 | 2 | 3 | 4 | 5 | 6");
    let mixed = Request {
        mixes_racks: true,
        ..all(&layout)
    };
    assert_eq!(plan(&layout, &mixed).rounds.len(), 3);
    let small = Request {
        together_max: Some(1),
        ..mixed
    };
    assert_eq!(plan(&layout, &small).rounds.len(), 6);
}

#[test]
fn a_simulated_plan_refuses_no_write() {
    let base = Scenario::new("restart", Control::kraft([100]), [1]);
    for (min_isr, rows) in [
        (2, &["1,2,3", "2,3,4"][..]),
        (1, &["1,2,3"]),
        (2, &["1,2,3 isr 1,2", "2,3,1 isr 2,1"]),
        (2, &["none 1,2,3 isr 3"]),
    ] {
        let layout = layout(min_isr, rows);
        let plan = plan(&layout, &all(&layout));
        let proof = prove(&base, &layout, &plan).expect("the cluster is small");
        assert!(proof.holds() && proof.acknowledged > 0, "{rows:?}: {proof:?}");
        assert!(
            proof.leaderless_max < sim_core::Span::from_ms(300),
            "{rows:?}: {proof:?}"
        );
    }
}

#[test]
fn a_wrong_plan_refuses_writes() {
    let layout = layout(2, &["1,2,3"]);
    let mut plan = plan(&layout, &all(&layout));
    let second = plan.rounds.remove(1);
    plan.rounds[0].restart.extend(second.restart);
    let base = Scenario::new("restart", Control::kraft([100]), [1]);
    let proof = prove(&base, &layout, &plan).expect("the cluster is small");
    assert!(proof.refused > 0 && proof.below.contains("t-0"), "{proof:?}");
}

/// Returns the fewest rounds by trying all distributions of the remaining brokers.
fn fewest(layout: &Layout, rest: &[u32], rounds: &mut Vec<BTreeSet<u32>>) -> usize {
    let Some((broker, rest)) = rest.split_first() else {
        return rounds.len();
    };
    let mut best = usize::MAX;
    for at in 0..=rounds.len() {
        if at == rounds.len() {
            rounds.push(BTreeSet::new());
        }
        rounds[at].insert(*broker);
        if layout.partitions.iter().all(|one| keeps_writes(one, &rounds[at])) {
            best = best.min(fewest(layout, rest, rounds));
        }
        rounds[at].remove(broker);
        rounds.retain(|round| !round.is_empty());
    }
    best
}

/// Returns true if enough replicas stay in sync. Partitions that need all replicas do not count.
fn keeps_writes(partition: &crate::plan::Partition, stopped: &BTreeSet<u32>) -> bool {
    let left = partition.replicas.iter().filter(|id| !stopped.contains(id)).count();
    let one_down = partition.replicas.len() - 1;
    left >= partition.min_isr.min(one_down)
}

proptest! {
    #[test]
    fn no_round_stops_a_partition_and_no_order_has_fewer_rounds(
        rows in prop::collection::vec((prop::sample::subsequence((1..=7_u32).collect::<Vec<_>>(), 1..=4), 1..=3_usize), 1..9),
    ) {
        let partition = |(number, (replicas, min_isr)): (usize, (Vec<u32>, usize))| crate::plan::Partition {
            topic: "t".to_owned(),
            name: format!("t-{number}"),
            isr: replicas.clone(),
            elr: Vec::new(),
            leader: replicas.first().copied(),
            replicas,
            min_isr,
            is_moving: false,
        };
        let partitions: Vec<_> = rows.into_iter().enumerate().map(partition).collect();
        let brokers: BTreeSet<u32> = partitions.iter().flat_map(|one| one.replicas.iter().copied()).collect();
        let layout = Layout { partitions, brokers, ..Layout::default() };
        let found = plan(&layout, &all(&layout));
        for round in &found.rounds {
            let stopped = BTreeSet::from_iter(round.restart.iter().copied());
            prop_assert!(layout.partitions.iter().all(|one| keeps_writes(one, &stopped)), "{found:?}");
        }
        let restarted: BTreeSet<u32> = found.rounds.iter().flat_map(|round| round.restart.iter().copied()).collect();
        prop_assert_eq!(&restarted, &layout.brokers);
        let ids: Vec<u32> = layout.brokers.iter().copied().collect();
        prop_assert_eq!(found.rounds.len(), fewest(&layout, &ids, &mut Vec::new()));
        prop_assert!(found.has_fewest_rounds());
        for (partition, fewest) in layout.partitions.iter().zip(fewest_in_sync(&layout, &found)) {
            let is_blocked = found.blocked.iter().any(|one| layout.partitions[one.partition].name == partition.name);
            prop_assert!(is_blocked || fewest >= Some(partition.min_isr));
        }
    }
}
