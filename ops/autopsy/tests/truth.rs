//! Holds the rule of all answers, for subsets of the files of an incident and for earlier times.
//!
//! No statement contradicts the truth, trouble never becomes `healthy`, and no start is advised that loses more than the best one.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use autopsy::{Answer, Basis, Certainty, History, NodeState, Options, Time, Trouble, Verdict};
use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};
use serde_json::{Value, json};

use crate::incidents::range;
use crate::recorded::{FOLLOWED, Files, INCIDENTS, OUTAGES, answer, until, write};

/// The random subsets of each incident. `AUTOPSY_SUBSETS=all` takes every subset.
const SUBSETS: usize = 6;

fn all_incidents() -> impl Iterator<Item = (&'static String, &'static (Files, Value))> {
    INCIDENTS.iter().chain(OUTAGES.iter())
}

/// Returns the group of files that a person copies together: a log of one process, the folders of its partitions, the rest of its
/// disk, the metadata log, or a table.
fn group(path: &str) -> &str {
    match path.split_once('/') {
        Some(("metadata-dump" | "__cluster_metadata-0", _)) => "metadata",
        Some((_, "server.log" | "state-change.log")) | None => path,
        Some((_, "controller.log")) => "controller.log",
        Some((process, rest)) if is_of_partition(rest) => &path[..=process.len()],
        Some((process, _)) => process,
    }
}

fn is_of_partition(path: &str) -> bool {
    path.contains("0000.") && !path.contains("__cluster_metadata")
}

/// Whether a group of files is from a voter that no longer runs at the time of the question.
fn is_of_stopped_voter(group: &str, truth: &Value) -> bool {
    let folder = group.split('/').next().unwrap();
    let id = folder.strip_prefix("node-").and_then(|id| id.parse().ok());
    let has_stopped = |id: &u64| truth["running"].is_array() && !ids(&truth["running"]).contains(id);
    id.is_some_and(|id| ids(&truth["controllers"]).contains(&id) && has_stopped(&id))
}

/// Returns the subsets of `count` groups as bits: each group alone, all but each one, and random ones.
fn subsets(count: usize, seed: u64) -> BTreeSet<u32> {
    let all = (1 << count) - 1;
    let setting = std::env::var("AUTOPSY_SUBSETS").unwrap_or_default();
    let random = setting.parse().unwrap_or(SUBSETS);
    if setting == "all" || random >= all as usize {
        return (1..=all).collect();
    }
    let mut rng = ChaCha8Rng::seed_from_u64(seed);
    let edges = (0..count).flat_map(|bit| [1 << bit, all ^ 1 << bit]);
    let random = (0..random).map(|_| rng.next_u32() & all);
    edges.chain(random).filter(|bits| *bits > 0).collect()
}

/// Fails with the first example of each kind of false statement.
fn report(faults: Vec<(String, String)>, answers: usize) {
    let first: BTreeMap<&String, &String> = faults.iter().rev().map(|(kind, text)| (kind, text)).collect();
    let examples: Vec<String> = first.iter().map(|(kind, text)| format!("{kind}\n{text}")).collect();
    assert!(
        faults.is_empty(),
        "{} faults in {answers} answers\n{}",
        faults.len(),
        examples.join("\n")
    );
    println!("{answers} answers");
}

#[test]
#[ignore = "slow"]
fn no_subset_of_files_contradicts_the_truth() {
    let (mut faults, mut answers) = (Vec::new(), 0);
    for ((name, (files, truth)), seed) in all_incidents().chain(FOLLOWED.iter()).zip(0..) {
        let (folder, _) = write(files);
        let groups: Vec<&str> = files
            .keys()
            .map(|path| group(path))
            .collect::<BTreeSet<_>>()
            .into_iter()
            .collect();
        for bits in subsets(groups.len(), seed) {
            let chosen: Vec<&str> = (0..groups.len())
                .filter(|bit| bits >> bit & 1 == 1)
                .map(|bit| groups[bit])
                .collect();
            let paths = files
                .keys()
                .filter(|path| chosen.contains(&group(path)) && !path.contains("dump"));
            let paths: Vec<PathBuf> = paths.map(|path| folder.path().join(path)).collect();
            let Ok(history) = History::read(&paths, &Options::default()) else {
                continue;
            };
            let answer = Answer::of(&history);
            let mut found = [of_past(&answer, truth), of_orders(&answer, truth, &paths)].concat();
            if chosen.iter().all(|group| is_of_stopped_voter(group, truth)) && answer.verdict != Verdict::Unknown {
                // These files end before the question, and nothing in them shows that. The answer must name their end.
                let is_dated = answer.text(20).contains("The last record of the metadata log is from");
                let is_true = of_verdict(&answer, truth).is_empty() && of_present(&answer, truth).is_empty();
                found.extend((!is_dated && !is_true).then(|| "an old state without its time".to_owned()));
            } else {
                found.extend([of_verdict(&answer, truth), of_present(&answer, truth)].concat());
            }
            let example = || format!("{chosen:?}\n{}", answer.text(20));
            faults.extend(found.iter().map(|fault| (format!("{name}: {fault}"), example())));
            answers += 1;
        }
    }
    assert!(answers > 30 * SUBSETS, "{answers}");
    report(faults, answers);
}

#[test]
fn no_prefix_in_time_contradicts_the_truth() {
    let (mut faults, mut answers) = (Vec::new(), 0);
    for (name, (files, truth)) in all_incidents() {
        let partitions = truth["partitions"].as_object().unwrap();
        let elections = partitions
            .values()
            .flat_map(|partition| partition["leaders"].as_array().unwrap());
        let events = truth["timeline"].as_array().unwrap().iter().chain(elections);
        let clocks: BTreeSet<&str> = events.map(|event| &event["time"].as_str().unwrap()[11..19]).collect();
        let first = partitions
            .values()
            .map(|partition| &partition["leaders"][0]["time"].as_str().unwrap()[11..19]);
        let (first, asked) = (first.max().unwrap(), &truth["asked_at"].as_str().unwrap()[11..19]);
        for clock in clocks.into_iter().filter(|clock| (first..=asked).contains(clock)) {
            let answer = answer(&until(files, clock));
            let mut found = of_past(&answer, truth);
            found.extend(
                partitions
                    .iter()
                    .filter_map(|(partition, truth)| of_leader_at(&answer, partition, truth, clock)),
            );
            found.extend((answer.verdict == Verdict::Healthy).then(|| "healthy without a sign of life".to_owned()));
            let example = || format!("{clock}\n{}", answer.text(20));
            faults.extend(found.iter().map(|fault| (format!("{name}: {fault}"), example())));
            answers += 1;
        }
    }
    assert!(answers > 150, "{answers}");
    report(faults, answers);
}

/// Compares the leader of a partition with the one that it had at the end of a second.
fn of_leader_at(answer: &Answer, partition: &str, truth: &Value, clock: &str) -> Option<String> {
    let mut elections = truth["leaders"].as_array()?.iter();
    let last = elections.rfind(|election| election["time"].as_str().is_some_and(|time| &time[11..19] <= clock))?;
    let leader = last["leader"].as_u64();
    let trouble = answer.partitions.iter().find(|trouble| trouble.partition == partition);
    let is_right = match trouble {
        _ if last["how"] == "topic deleted" => true,
        Some(trouble) => trouble.basis == Basis::Unknown || trouble.leader.map(|id| u64::from(id.0)) == leader,
        None => leader.is_some() || answer.unknown_count > 0,
    };
    (!is_right).then(|| format!("the leader of {partition}"))
}

fn of_verdict(answer: &Answer, truth: &Value) -> Vec<String> {
    let is = |verdicts: &[&str]| verdicts.iter().any(|verdict| truth["verdict"] == *verdict);
    // Records that a person has deleted are an event, and no fault of the cluster.
    let is_on_request = is(&["lost"]) && truth["name"].as_str().unwrap().ends_with("-deleted");
    let is_right = match answer.verdict {
        Verdict::Unknown | Verdict::HealthyNow => true,
        Verdict::Healthy if is_on_request => !answer.cluster.is_empty() && !answer.removed.is_empty(),
        Verdict::Healthy | Verdict::Truncated => is(&["healthy"]),
        Verdict::Degraded => !is(&["healthy"]),
        Verdict::Offline => is(&["offline", "stuck", "at risk", "lost"]),
        Verdict::Stuck => is(&["stuck"]),
        Verdict::AtRisk => is(&["at risk"]),
        Verdict::MaybeLost | Verdict::Lost => is(&["lost"]),
    };
    let mut faults: Vec<String> = (!is_right)
        .then(|| format!("the verdict {:?}", answer.verdict))
        .into_iter()
        .collect();
    let text = answer.text(20);
    if text.contains("may be restarted") && answer.verdict != Verdict::Healthy {
        faults.push("a restart is allowed".to_owned());
    }
    let Some(running) = truth["running"].as_array() else {
        return faults;
    };
    for node in &answer.nodes {
        let is_right = match (node.state, running.contains(&json!(node.id))) {
            (NodeState::Running | NodeState::CutOff, runs) => runs,
            (NodeState::Stopped | NodeState::Failed, runs) => !runs,
            _ => true,
        };
        faults.extend((!is_right).then(|| format!("node {} is {:?}", node.id, node.state)));
    }
    let voters = truth["controllers"].as_array().unwrap();
    let has_majority = 2 * voters.iter().filter(|id| running.contains(id)).count() > voters.len();
    if has_majority && answer.quorum.as_ref().is_some_and(autopsy::Quorum::is_down) {
        faults.push("the quorum is down".to_owned());
    }
    faults
}

/// Compares the losses, the defects and the events.
fn of_past(answer: &Answer, truth: &Value) -> Vec<String> {
    let mut faults = Vec::new();
    for lost in answer
        .lost
        .iter()
        .filter(|lost| lost.certainty != Certainty::Possible || lost.exact)
    {
        let partition = &truth["partitions"][&lost.partition];
        let is_right = range(&partition["lost_offsets"]).is_some_and(|(first, last)| {
            lost.first == Some(first) && (lost.last == Some(last) || !lost.exact && lost.last <= Some(last))
        });
        // In `missed-deposition` the record is dropped uncommitted first, and acknowledged later.
        let was_promised = partition["lost_acks"] == json!(["all"]) && truth["defect"] != "missed-deposition";
        if !is_right || lost.certainty == Certainty::Uncommitted && was_promised {
            faults.push(format!("the loss of {}", lost.partition));
        }
    }
    let text = answer.text(20);
    let timeline = truth["timeline"].to_string().to_lowercase();
    let leaders = truth["partitions"].to_string();
    let has_defect = |name: &str| truth["defect"] == name;
    for (words, is_true) in [
        (
            "a reassignment to",
            timeline.contains("reassign") || timeline.contains("move"),
        ),
        ("a preferred election", timeline.contains("preferred")),
        (
            "elected uncleanly",
            leaders.contains("\"unclean\"") || leaders.contains("last known leader") || has_defect("moved-elr"),
        ),
        ("no rule allows", !truth["defect"].is_null()),
        ("the defect min-isr", has_defect("min-isr")),
        ("the defect moved-elr", has_defect("moved-elr")),
        ("the defect replaced-target", has_defect("replaced-target")),
        ("began anew", false),
    ] {
        faults.extend((text.contains(words) && !is_true).then(|| words.to_owned()));
    }
    let asked = truth["asked_at"].as_str().unwrap();
    let is_future =
        |time: Time| time.to_string()[..16] > asked[..16] && Time(time.0 - 60_000).to_string().as_str() > asked;
    faults.extend(
        answer
            .story
            .iter()
            .any(|line| is_future(line.time))
            .then(|| "a later event".to_owned()),
    );
    faults
}

/// Compares the states of partitions, the cost of elections, and the advice.
fn of_present(answer: &Answer, truth: &Value) -> Vec<String> {
    let mut faults = Vec::new();
    for trouble in answer
        .partitions
        .iter()
        .filter(|trouble| trouble.basis != Basis::Unknown)
    {
        let partition = &truth["partitions"][&trouble.partition];
        if partition["leader"].is_null() {
            continue;
        }
        let isr: BTreeSet<u64> = trouble.isr.iter().map(|id| id.0.into()).collect();
        let leader = partition["leader"].as_u64();
        let has_ended = trouble.basis == Basis::Bounded && leader.is_none() && !trouble.sentence.contains("works");
        let is_same =
            trouble.leader.map(|id| u64::from(id.0)) == leader && (isr.is_empty() || isr == ids(&partition["isr"]));
        let is_same = is_same || has_ended;
        faults.extend((!is_same).then(|| format!("the state of {}", trouble.partition)));
        faults.extend(of_elections(trouble, partition));
        faults.extend(of_starts(answer, trouble, partition));
    }
    faults
}

fn ids(list: &Value) -> BTreeSet<u64> {
    list.as_array()
        .into_iter()
        .flatten()
        .filter_map(Value::as_u64)
        .collect()
}

/// Returns the acknowledged offsets that a replica lacks.
fn missing(partition: &Value, id: u64) -> Option<(u64, u64)> {
    range(&partition["logs"][id.to_string()]["missing"])
}

fn of_elections(trouble: &Trouble, partition: &Value) -> Option<String> {
    let is_wrong = |election: &&autopsy::Election| match missing(partition, election.broker.0.into()) {
        Some(_) if election.loses == "nothing" => true,
        Some((first, last)) if election.exact => (election.first, election.last) != (Some(first), Some(last)),
        Some((first, last)) => election.first > Some(first) || election.last > Some(last),
        None => election.exact && election.last.is_some(),
    };
    let wrong = trouble.elections.iter().find(is_wrong)?;
    Some(format!("the cost of broker {} for {}", wrong.broker, trouble.partition))
}

/// An order that gives a partition its leader needs segments, and names a replica that lacks no more records than any other.
fn of_orders(answer: &Answer, truth: &Value, paths: &[PathBuf]) -> Vec<String> {
    let mut faults = Vec::new();
    let leaderless = answer
        .partitions
        .iter()
        .filter(|trouble| trouble.leader.is_none() && trouble.replicas.len() > 1);
    for trouble in leaderless {
        let partition = &truth["partitions"][&trouble.partition];
        let is_of_it = |step: &&String| {
            let gain = step
                .split_once(": that gives ")
                .and_then(|(_, gain)| gain.rsplit_once(" a leader"));
            gain.is_some_and(|(partitions, _)| partitions.contains(&trouble.partition))
        };
        let Some(step) = answer.advice.iter().find(is_of_it) else {
            continue;
        };
        let named = trouble
            .replicas
            .iter()
            .find(|id| step.contains(&format!("broker {id} ")));
        let least = trouble
            .replicas
            .iter()
            .map(|id| missing_count(partition, id.0.into()))
            .min();
        let is_best = named.is_none_or(|id| Some(missing_count(partition, id.0.into())) == least);
        let has_segments = paths.iter().any(|path| is_of_partition(path.to_str().unwrap()));
        faults.extend((!is_best || !has_segments).then(|| format!("the order for {}", trouble.partition)));
    }
    faults
}

fn missing_count(partition: &Value, id: u64) -> u64 {
    missing(partition, id).map_or(0, |(first, last)| last - first + 1)
}

/// A broker that is to start without a check, and that would be elected, must lack no more records than any other replica.
fn of_starts(answer: &Answer, trouble: &Trouble, partition: &Value) -> Option<String> {
    let count = |id: u64| missing_count(partition, id);
    let least = ids(&partition["replicas"]).into_iter().map(count).min()?;
    let eligible: BTreeSet<u64> = ["isr", "elr", "last_known_elr"]
        .iter()
        .flat_map(|key| ids(&partition[key]))
        .collect();
    let unchecked = answer.start_first.iter().filter(|id| !answer.check_first.contains(id));
    let mut elected = unchecked
        .map(|id| u64::from(id.0))
        .filter(|id| trouble.leader.is_none() && eligible.contains(id));
    let harmful = elected.find(|id| count(*id) > least)?;
    Some(format!(
        "the start of broker {harmful} loses records of {}",
        trouble.partition
    ))
}
