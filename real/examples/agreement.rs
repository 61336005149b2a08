//! Plays random timed scripts on the model and on whole servers, and compares leaders, ISRs, logs and acknowledgements.
//!
//! ```sh
//! cargo run --release --package real --example agreement -- 3.9.1 zk FIRST-SEED SCRIPTS
//! ```
//!
//! The control plane is `zk`, with three servers, or `kraft`, with three controllers. A script has three to five faults or
//! commands. A minute and a write follow each, so it compares settled states, and no races. It prints each script that differs.
//! Kafka's results are kept in `out/agreement`, so after a change of the model, the same command takes seconds.

use std::collections::BTreeSet;
use std::error::Error;
use std::fs;

use models::state::slots::{Slot, Value};
use models::terms::ids::Partition;
use models::world::authority;
use real::Kafka;
use real::servers::{Servers, Setup};
use sim_cluster::play::{Show, play_at_worst};
use sim_core::{Purpose, Stream};
use sim_formats::build::names;
use sim_formats::scenario::load::load;
use sim_formats::scenario::schema::Scenario;

/// Sentences such as `leader 2`, `broker 1 has m0 m1` and `m1 is acknowledged`.
type Facts = BTreeSet<String>;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [version, plane, first, count] = &arguments[..] else {
        return Err("usage: agreement VERSION zk|kraft FIRST-SEED SCRIPTS".into());
    };
    let kafka = Kafka::find(version, &mut |_| {})?;
    let mut started = None;
    fs::create_dir_all("out/agreement")?;
    let mut equal = 0;
    for seed in (first.parse()?..).take(count.parse()?) {
        let text = scenario_text(plane, kafka.release(), seed);
        let scenario = load("random.ron", text.as_bytes(), &names())
            .map_err(|why| format!("{text}: {why:?}"))?
            .scenario;
        let of_model = facts_of_model(&scenario)?;
        let path = format!("out/agreement/{version}-{plane}-{seed}.txt");
        let kept = fs::read_to_string(&path).unwrap_or_default();
        let of_kafka = if let Some(lines) = kept.strip_prefix(&format!("{text}\n")) {
            lines.lines().map(str::to_owned).collect()
        } else {
            let servers = match &mut started {
                Some(servers) => servers,
                none => none.insert(Servers::start(&kafka, || false, &mut |_| {})?),
            };
            let facts = facts_of_kafka(servers, &Setup::new(&scenario, &kafka)?, seed)?;
            fs::write(&path, facts.iter().fold(text.clone(), |all, fact| all + "\n" + fact))?;
            facts
        };
        if of_model == of_kafka {
            equal += 1;
        } else {
            println!(
                "seed {seed}\n  model: {:?}\n  Kafka: {:?}\n  {text}",
                &of_model - &of_kafka,
                &of_kafka - &of_model
            );
        }
    }
    println!("{equal} of {count} scripts agree");
    Ok(())
}

fn scenario_text(plane: &str, (major, minor): (u32, u32), seed: u64) -> String {
    let mut random = Stream::new(seed, Purpose::Faults);
    let (control, server) = match plane {
        "zk" => ("ZooKeeper(ensemble: 3, protocol: Zab)", "zookeeper"),
        _ => ("Kraft(controllers: [101, 102, 103])", "kafka10"),
    };
    let mut script = r#"Produce(topic: "t", value: "m0"), Wait("10s")"#.to_owned();
    // The event that ends the fault of each broker, and last that of the control plane.
    let mut repairs: [Option<String>; 4] = Default::default();
    for number in 1..=random.range(3..=5) {
        let id = random.range(1..=4);
        let repair = &mut repairs[id as usize - 1];
        let event = repair.take().unwrap_or_else(|| {
            let (fault, end) = fault(&mut random, id, server);
            *repair = end;
            fault
        });
        script += &format!(r#", {event}, Wait("60s"), Produce(topic: "t", value: "m{number}"), Wait("10s")"#);
    }
    let min_isr = random.range(1..=2);
    let is_unclean = random.below(4) == 0;
    format!(
        "(name: \"random\", preset: \"{plane}-{major}.{minor}\", control: {control}, brokers: [1, 2, 3, 4], \
         settings: {{\"auto.leader.rebalance.enable\": false, \"min.insync.replicas\": {min_isr}, \
         \"unclean.leader.election.enable\": {is_unclean}}}, \
         topics: [(name: \"t\", assignment: [[1, 2, 3]])], script: [{script}])"
    )
}

/// Returns a fault of a broker, or for the id 4 one of the control plane or a command, and the event that ends it.
fn fault(random: &mut Stream, id: u64, server: &str) -> (String, Option<String>) {
    let other = (id + random.below(2)) % 3 + 1;
    let stop = |how, disk| {
        (
            format!("Stop(broker: {id}, how: {how})"),
            Some(format!("Start(broker: {id}, disk: {disk})")),
        )
    };
    let of_server = |verb, number| format!(r#"Run(command: "docker {verb} {server}{number}")"#);
    match (id, random.below(6)) {
        (4, 0) => (r#"Elect(topic: "t", kind: Preferred)"#.to_owned(), None),
        (4, number @ 1..=3) => (of_server("kill", number), Some(of_server("start", number))),
        (4, _) => (
            format!(
                r#"Reassign(topic: "t", to: {{0: [{other}, 4, {}]}}, additional: true)"#,
                other % 3 + 1
            ),
            None,
        ),
        (_, 0) => stop("Kill", "Kept"),
        (_, 1) => stop("Clean", "Kept"),
        (_, 2) => stop("PowerLoss", "Kept"),
        (_, 3) => stop("Kill", "Wiped"),
        (_, 4) => (format!("Pause(broker: {id})"), Some(format!("Resume(broker: {id})"))),
        _ => (format!("Cut(between: ({id}, {other}))"), Some("Heal()".to_owned())),
    }
}

/// A power loss destroys all unflushed records, as on whole servers.
fn facts_of_model(scenario: &Scenario) -> Result<Facts, Box<dyn Error>> {
    let played = play_at_worst(scenario).map_err(|why| why.to_string())?;
    let (world, partition) = (played.world(), Partition(0));
    let state = authority(&world).partition(partition).ok_or("the topic is gone")?;
    let isr = state.isr.iter().map(|id| id.0 as i32);
    let mut facts = Facts::from_iter(placement(state.leader.map(|id| id.0), isr));
    for id in &state.replicas {
        if let Value::Log(files) = world.get(Slot::Log(*id, partition)) {
            let records = files.records(files.start(), files.end());
            facts.extend(log(id.0, records.map(|(_, record, _)| played.built.record(record))));
        }
    }
    for line in played.body(&Show(Vec::new())).lines() {
        if let [.., value, "acknowledged", "at", _, "offset", _, _] = line.split_whitespace().collect::<Vec<_>>()[..] {
            facts.insert(format!("{value} is acknowledged"));
        }
    }
    Ok(facts)
}

fn facts_of_kafka(servers: &Servers, setup: &Setup, seed: u64) -> Result<Facts, Box<dyn Error>> {
    let played = servers.play(setup, &setup.scenario().script, seed)?;
    let mut facts = Facts::new();
    for state in &played.partitions {
        facts.extend(placement(state.leader, state.isr.iter().copied()));
        facts.extend(
            state
                .logs
                .iter()
                .filter_map(|(id, records)| log(*id, records.values().cloned())),
        );
    }
    let writes = played
        .journal
        .events
        .iter()
        .filter(|(_, block)| block.contains("' -> 0@"));
    facts.extend(writes.filter_map(|(_, block)| Some(format!("{} is acknowledged", block.split('\'').nth(1)?))));
    Ok(facts)
}

fn placement(leader: Option<u32>, isr: impl Iterator<Item = i32>) -> Vec<String> {
    leader
        .map(|id| format!("leader {id}"))
        .into_iter()
        .chain([format!("ISR {:?}", BTreeSet::from_iter(isr))])
        .collect()
}

fn log(broker: u32, values: impl Iterator<Item = String>) -> Option<String> {
    let values = Vec::from_iter(values);
    (!values.is_empty()).then(|| format!("broker {broker} has {}", values.join(" ")))
}
