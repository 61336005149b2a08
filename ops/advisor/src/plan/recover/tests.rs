//! Tests the order of starts, and the words of elections, for tables of outages.

use sim_tools::tools::pasted::parse;

use super::*;
use crate::import::Files;

fn plan(rows: &[&str], preset: &str) -> Recovery {
    let mut text = format!(
        "Topic: t  PartitionCount: {}  ReplicationFactor: 3  Configs: min.insync.replicas=2\n",
        rows.len()
    );
    for (number, row) in rows.iter().enumerate() {
        text += &format!("  Topic: t  Partition: {number}  {row}\n");
    }
    let mut files = Files::default();
    files.set_preset(preset);
    assert_eq!(files.add_topics(&text), []);
    let scenario = files.scenario("outage").expect("the table names brokers").scenario;
    let topics: Vec<TopicView> = parse(&text).topics.into_iter().map(|topic| topic.view).collect();
    recover(&topics, &scenario).expect("the partitions can be simulated")
}

#[test]
fn the_last_replica_in_sync_starts_first() {
    for preset in ["kraft-3.7", "zk-2.5"] {
        let rows = [
            "Leader: none  Replicas: 1,2,3  Isr: 3",
            "Leader: none  Replicas: 2,3,1  Isr: 3",
            "Leader: none  Replicas: 4,1,2  Isr: 4",
            "Leader: 1  Replicas: 1,5  Isr: 1",
        ];
        let plan = plan(&rows, preset);
        assert_eq!(plan.order, [(3, 2), (4, 1)], "{preset}");
        assert_eq!(plan.later, [5], "{preset}");
        let clean =
            |start: &Start| start.after_clean == Some(Choice::Clean) && start.after_crash == Some(Choice::Clean);
        assert!(plan.cases.iter().all(|case| case.starts.iter().all(clean)), "{preset}");
        assert!(plan.cases.iter().all(|case| case.is_confirmed), "{preset}");
        assert_eq!(plan.cases[0].unclean, Some(1), "{preset}");
    }
}

#[test]
fn a_broker_that_has_crashed_leaves_the_elr() {
    let rows = ["Leader: none  Replicas: 1,2,3  Isr:   Elr: 2,3  LastKnownElr: 2"];
    let plan = plan(&rows, "kraft-4.4");
    let case = &plan.cases[0];
    assert!(case.is_confirmed);
    assert!(plan.forgets_elr);
    let starts: Vec<(u32, Option<Choice>)> = case
        .starts
        .iter()
        .map(|start| (start.broker, start.after_clean))
        .collect();
    assert_eq!(starts, [(2, Some(Choice::Clean)), (3, Some(Choice::Clean))]);
}

#[test]
fn a_healthy_table_needs_no_start() {
    let plan = plan(&["Leader: 1  Replicas: 1,2,3  Isr: 1,2,3"], "kraft-4.4");
    assert_eq!((plan.cases, plan.order), (Vec::new(), Vec::new()));
}
