//! Holds the advice and the warnings to their promises if files are missing, and if the nodes have different settings.

use std::cell::Cell;
use std::collections::BTreeSet;

use autopsy::{Answer, Certainty};
use proptest::prelude::*;
use proptest::sample::select;

use super::incident::{Control, Incident, Site, TOPICS, incidents};
use super::operator::carry_out;
use super::runner::runner;
use crate::recorded::{Files, answer, edit, read};

const UNCLEAN: &str = "unclean.leader.election.enable";
/// More than the groups of files of any incident.
const GROUPS_MAX: usize = 32;

/// The place at which unclean elections are turned on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Enabled {
    Nowhere,
    Topics,
    /// In the files of all nodes that can be the controller, but not in that of broker 1, which responds to the tools.
    Controllers,
    /// In the file of broker 1 alone.
    Broker,
}

fn settings() -> impl Strategy<Value = Enabled> {
    select(&[Enabled::Nowhere, Enabled::Topics, Enabled::Controllers, Enabled::Broker][..])
}

/// Returns the cluster after an incident. The model has one value for each topic, so that stands for the controller's, too.
fn site(incident: &Incident, enabled: Enabled) -> Site {
    if matches!(enabled, Enabled::Nowhere | Enabled::Broker) {
        return Site::as_left(incident);
    }
    let mut site = Site::of(incident);
    for topic in TOPICS {
        let entity = format!("--entity-type topics --entity-name {topic}");
        site.type_in(&format!(
            "kafka-configs --bootstrap-server kafka4:9092 {entity} --alter --add-config {UNCLEAN}=true"
        ));
    }
    site.settle();
    site
}

/// Returns all files, in which the setting shows only where Kafka would show it.
pub fn files(site: &mut Site, control: Control, enabled: Enabled) -> Files {
    let mut files = site.files(true);
    for id in 1..=3 {
        let log = String::from_utf8(files[&format!("broker-{id}/server.log")].clone()).unwrap();
        let lines = log
            .split_inclusive('\n')
            .filter(|line| enabled == Enabled::Topics || !line.contains(UNCLEAN));
        let (changes, others): (String, String) = lines.partition(|line| line.contains("state.change.logger"));
        files.insert(format!("broker-{id}/state-change.log"), changes.into());
        files.insert(format!("broker-{id}/server.log"), others.into());
    }
    edit(&mut files, "topics.txt", |table| match enabled {
        Enabled::Nowhere | Enabled::Topics => table.to_owned(),
        Enabled::Controllers => table.replace(&format!("{UNCLEAN}=true"), &format!("{UNCLEAN}=false")),
        Enabled::Broker => table.replace("Configs: ", &format!("Configs: {UNCLEAN}=true,")),
    });
    if control == Control::Combined {
        let voters = r#"{"leaderEpoch":1,"votedId":-1,"currentVoters":[{"voterId":2},{"voterId":3},{"voterId":4}]}"#;
        files.insert("broker-4/quorum-state".to_owned(), voters.into());
        files.insert(
            "broker-4/server.log".to_owned(),
            site.type_in("docker logs kafka4")
                .lines()
                .filter(|line| !line.contains(UNCLEAN))
                .flat_map(|line| [line, "\n"])
                .collect::<String>()
                .into(),
        );
    }
    for id in [1, 2, 3, 4, 100] {
        let (roles, can_control) = match (control, id) {
            (Control::Dedicated, 100) => ("controller", true),
            (_, 100) => continue,
            (Control::Combined, 2..) => ("broker, controller", true),
            (Control::ZooKeeper, _) => ("", id > 1),
            (Control::Dedicated | Control::Combined, _) => ("broker", false),
        };
        let is_on = enabled == Enabled::Controllers && can_control || enabled == Enabled::Broker && id == 1;
        let list = format!(
            "[2020-01-01 00:00:00,000] INFO KafkaConfig values: \n\tnode.id = {id}\n\tprocess.roles = [{roles}]\n\t{UNCLEAN} = {is_on}\n"
        );
        files.insert(format!("broker-{id}/server.log.1"), list.into());
    }
    files
}

/// Returns the files of the groups with these numbers. The files in one folder of a log directory are one group.
fn subset(all: &Files, numbers: &[usize]) -> Files {
    fn group(path: &str) -> &str {
        if path.contains("/data/") {
            path.rsplit_once('/').unwrap().0
        } else {
            path
        }
    }
    let groups: BTreeSet<&str> = all.keys().map(|path| group(path)).collect();
    assert!(groups.len() <= GROUPS_MAX);
    let chosen: Vec<&&str> = numbers.iter().filter_map(|at| groups.iter().nth(*at)).collect();
    let mut files = all.clone();
    files.retain(|path, _| chosen.contains(&&group(path)));
    files
}

fn orders() -> impl Strategy<Value = Vec<usize>> {
    Just(Vec::from_iter(0..GROUPS_MAX)).prop_shuffle().no_shrink()
}

/// The operator follows the answer for some of the files, and then that for all of them.
#[test]
fn following_the_advice_for_any_files_loses_no_record_that_was_on_a_disk() {
    let (recovered, turned_off) = (Cell::new(0), Cell::new(0));
    let cases = (
        incidents(),
        settings(),
        orders(),
        prop_oneof![3 => 0..5_usize, 1 => 5..20_usize],
    );
    let result = runner(12).run(&cases, |(incident, enabled, order, left_out)| {
        let mut site = site(&incident, enabled);
        let leaderless = (0..TOPICS.len()).filter(|topic| site.leader(*topic).is_none());
        let on_disk: Vec<(usize, usize)> = leaderless.map(|topic| (topic, site.best_possible(topic))).collect();
        let mut told = String::new();
        for given in [&order[left_out..], &order] {
            let files = subset(&files(&mut site, incident.control, enabled), given);
            let text = answer(&files).text(usize::MAX);
            told += &format!("{:?}\n{text}", files.keys());
            carry_out(&mut site, &text).map_err(|why| TestCaseError::fail(format!("{why}\n{told}")))?;
        }
        turned_off.update(|count| count + u32::from(told.contains("--add-config")));
        for (topic, before) in on_disk {
            let of_leader = site.leader(topic).map(|leader| site.intact_records(topic, leader));
            let after = of_leader.unwrap_or_else(|| site.best_possible(topic));
            prop_assert!(
                after + site.excused_records(topic, &told) >= before,
                "{} has {after} of {before} records\n{told}",
                TOPICS[topic]
            );
            recovered.update(|count| count + u32::from(of_leader.is_some()));
        }
        Ok(())
    });
    result.unwrap_or_else(|failure| panic!("{failure}"));
    println!(
        "{} partitions recovered, {} incidents with a change of the setting",
        recovered.get(),
        turned_off.get()
    );
    assert!(recovered.get() > 0 && turned_off.get() > 0);
}

/// A careless operator starts the brokers in any order, and forces an election after the first one.
#[test]
fn a_true_warning_of_a_loss_never_becomes_an_all_clear_when_a_file_is_added() {
    let warned = Cell::new(0);
    let cases = (incidents(), settings(), orders(), Just(vec![1, 2, 3]).prop_shuffle());
    let result = runner(12).run(&cases, |(incident, enabled, order, starts)| {
        let mut site = site(&incident, enabled);
        for id in starts {
            site.start(id);
            site.type_in(
                "kafka-leader-election --bootstrap-server kafka4:9092 --election-type unclean --all-topic-partitions",
            );
            site.settle();
        }
        let all = files(&mut site, incident.control, enabled);
        for topic in (0..TOPICS.len()).filter(|topic| site.has_dropped_records(*topic)) {
            let partition = format!("{}-0", TOPICS[topic]);
            let mut has_warned = false;
            for count in 1..=GROUPS_MAX {
                let files = subset(&all, &order[..count]);
                let Ok(history) = read(&files) else { continue };
                let answer = Answer::of(&history);
                let mut losses = answer.lost.iter().filter(|lost| lost.partition == partition);
                let warns = losses.any(|lost| lost.certainty != Certainty::Uncommitted);
                let text = answer.text(usize::MAX);
                let is_cleared = text.contains("No committed record")
                    || answer.harmless.iter().any(|line| line.contains(&partition));
                prop_assert!(
                    warns || !has_warned || !is_cleared,
                    "{partition} with {:?}\n{text}",
                    files.keys()
                );
                has_warned |= warns;
            }
            warned.update(|count| count + u32::from(has_warned));
        }
        Ok(())
    });
    result.unwrap_or_else(|failure| panic!("{failure}"));
    println!("{} losses with a warning", warned.get());
    assert!(warned.get() > 0);
}
