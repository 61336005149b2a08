//! Each property of consumer groups and transactions: one state in which it fails, and a similar one that is allowed.

use checker::clients::{Clients, Group, GroupOffset, TransactionResult, TransactionalRecord};
use checker::properties;

/// Checks that a property fails for the first clients, with this reason, and holds for the others.
fn check(name: &str, fails: &Clients, reason: &str, holds: &Clients) {
    let property = properties::find(name).and_then(|entry| entry.clients);
    let property = property.expect("it is a property of clients");
    let failure = (property.check)(fails).expect_err("it fails");
    assert_eq!(failure.reason, reason);
    assert!((property.check)(holds).is_ok());
}

fn group(group: Group) -> Clients {
    let name = "g".to_owned();
    Clients {
        groups: vec![Group { name, ..group }],
        ..Clients::default()
    }
}

fn offset(acked: Option<i64>, committed: Option<i64>, end: i64) -> Clients {
    let partition = "t-0".to_owned();
    let offset = GroupOffset {
        partition,
        acked,
        committed,
        end,
    };
    group(Group {
        offsets: vec![offset],
        ..Group::default()
    })
}

fn records(records: &[(&str, Option<TransactionResult>, usize)]) -> Clients {
    let record = |(value, result, visible): &(&str, _, usize)| TransactionalRecord {
        value: (*value).to_owned(),
        partition: "t-0".to_owned(),
        transaction: 1,
        result: *result,
        visible: *visible,
    };
    Clients {
        records: records.iter().map(record).collect(),
        ..Clients::default()
    }
}

#[test]
fn a_group_must_find_its_last_commit() {
    let holds = offset(Some(10), Some(10), 10);
    let none = "g committed offset 10 of t-0, but finds none";
    check("offsets-kept", &offset(Some(10), None, 10), none, &holds);
    let older = "g committed offset 10 of t-0, but finds 5";
    check(
        "offsets-kept",
        &offset(Some(10), Some(5), 10),
        older,
        &offset(None, Some(5), 10),
    );
}

#[test]
fn no_record_is_skipped() {
    let skipped = vec![("t-0".to_owned(), 3)];
    let fails = group(Group {
        skipped,
        ..Group::default()
    });
    let reason = "no member of g has read 3 records of t-0";
    check("nothing-skipped", &fails, reason, &group(Group::default()));
}

#[test]
fn a_lag_is_not_negative() {
    let reason = "g has committed offset 10 of t-0, which ends at offset 7: its lag is -3";
    check(
        "lag-adds-up",
        &offset(None, Some(10), 7),
        reason,
        &offset(None, Some(7), 7),
    );
}

#[test]
fn a_group_with_members_reads_all_partitions() {
    let unowned = vec!["t-1".to_owned()];
    let fails = group(Group {
        unowned,
        ..Group::default()
    });
    check(
        "rebalance-ends",
        &fails,
        "no member of g reads t-1",
        &group(Group::default()),
    );
}

#[test]
fn two_members_must_not_process_the_same_partition() {
    let shared = vec![("t-1".to_owned(), ["c1".to_owned(), "c2".to_owned()])];
    let fails = group(Group {
        shared,
        ..Group::default()
    });
    check(
        "group-owns-once",
        &fails,
        "c1 and c2 both process t-1",
        &group(Group::default()),
    );
}

#[test]
fn a_transaction_is_read_whole_and_once_or_not_at_all() {
    let (committed, aborted) = (Some(TransactionResult::Committed), Some(TransactionResult::Aborted));
    let holds = records(&[("a", committed, 1), ("b", committed, 1)]);
    let lost = "b in t-0 was committed, but consumers do not get it";
    check(
        "exactly-once",
        &records(&[("a", committed, 1), ("b", committed, 0)]),
        lost,
        &holds,
    );
    let twice = "a in t-0 was written once, but consumers get it more than once";
    check("exactly-once", &records(&[("a", committed, 2)]), twice, &holds);
    let visible = "a in t-0 was aborted, but consumers get it";
    check(
        "exactly-once",
        &records(&[("a", aborted, 1)]),
        visible,
        &records(&[("a", aborted, 0)]),
    );
    let split = "b in t-0 is in a transaction of which consumers get only a part of the records";
    let unknown = |second| records(&[("a", None, 1), ("b", None, second)]);
    check("exactly-once", &unknown(0), split, &unknown(1));
}

#[test]
fn a_transaction_must_not_hang() {
    let fails = Clients {
        hanging: vec![("t-0".to_owned(), 7)],
        ..Clients::default()
    };
    let reason = "producer 7 has an open transaction in t-0, and no coordinator will end it";
    check("transaction-ends", &fails, reason, &Clients::default());
}
