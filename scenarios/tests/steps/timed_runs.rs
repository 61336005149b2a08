//! The driver with a clock is a second opinion: what one of its runs does, no search of steps may rule out.

use models::terms::ids::Node;
use models::terms::{Event, Timer};
use proptest::prelude::*;
use proptest::sample::select;
use sim_cluster::AfterViolation;
use sim_cluster::play::play_recorded;
use sim_explain::stream::{Cause, Fact, Party, State, Stream};
use sim_formats::build::names;
use sim_formats::scenario::load::load;
use sim_steps::pattern::listed;
use sim_steps::{Certainty, STEPS_MAX, Verdict};

use super::parse;

/// Each fault of a script with its end. `#` is a broker, and `%` the next one.
const FAULTS: [[&str; 2]; 7] = [
    ["Stop(broker: #, how: Kill)", "Start(broker: #)"],
    ["Stop(broker: #, how: Kill)", "Start(broker: #, disk: Wiped)"],
    ["Stop(broker: #, how: PowerLoss)", "Start(broker: #)"],
    ["Stop(broker: #, how: Clean), Wait(\"60s\")", "Start(broker: #)"],
    ["Pause(broker: #)", "Resume(broker: #)"],
    ["Cut(between: (#, %))", "Heal(between: (#, %))"],
    ["CutOneWay(from: #, to: %)", "Heal(between: (#, %))"],
];

/// Returns a scenario with a script, and the header of its cluster. Each move writes, or begins or ends the fault of one broker.
fn clusters() -> impl Strategy<Value = (String, String)> {
    let presets = select(vec![
        "zk-0.10",
        "zk-2.5",
        "zk-3.9",
        "kraft-3.3",
        "kraft-3.9",
        "kraft-4.4",
    ]);
    let moves = prop::collection::vec((0..4_usize, 0..FAULTS.len(), select(vec!["1ms", "2s", "50s"])), 2..6);
    (presets, 2..=3_usize, 1..=2, any::<[bool; 2]>(), moves).prop_map(|(preset, count, min_isr, [is_unclean, waits], moves)| {
        let (mut script, mut ends, mut records) = (String::new(), [None; 3], 0);
        for (index, fault, pause) in moves {
            if index >= count {
                records += 1;
                script += &format!("Produce(client: \"p\", topic: \"t\", value: \"m{records}\")");
            } else {
                let event = ends[index].take().unwrap_or_else(|| {
                    ends[index] = Some(FAULTS[fault][1]);
                    FAULTS[fault][0]
                });
                script += &event.replace('#', &(index + 1).to_string()).replace('%', &((index + 1) % count + 1).to_string());
            }
            script += &format!(", Wait(\"{pause}\"), ");
        }
        let brokers = listed(&Vec::from_iter(1..=count));
        let control = if preset.starts_with("zk") { "ZooKeeper(ensemble: 1)" } else { "Kraft(controllers: [101])" };
        let (acks, number) = if waits { ("All", "all") } else { ("One", "1") };
        let scenario = format!(
            r#"(name: "timed", preset: "{preset}", control: {control}, brokers: [{brokers}],
                topics: [(name: "t", assignment: [[{brokers}]],
                          config: {{"min.insync.replicas": {min_isr}, "unclean.leader.election.enable": {is_unclean}}})],
                clients: [Producer(id: "p", topic: "t", records: 0, acks: {acks}, retries: 0)],
                script: [{script} Wait("700s")])"#
        );
        let settings = format!("min.insync.replicas={min_isr}, unclean.leader.election.enable={is_unclean}, acks={number}");
        (scenario, format!("kafka {preset}, brokers {brokers}, {settings}"))
    })
}

fn line_of_fault(event: Event) -> Option<String> {
    Some(match event {
        Event::Kill(id) => format!("broker {id} is killed"),
        Event::Power(id) => format!("broker {id} loses power"),
        Event::Stop(id) => format!("broker {id} starts a controlled shutdown"),
        Event::Wipe(id) => format!("broker {id} is wiped"),
        Event::Start(id) => format!("broker {id} starts"),
        Event::Pause(id) => format!("broker {id} is paused"),
        Event::Resume(id) => format!("broker {id} resumes"),
        Event::Cut(Node::Broker(one), Node::Broker(other)) => format!("broker {one} is cut off from broker {other}"),
        Event::CutOneWay(Node::Broker(from), Node::Broker(to)) => format!("broker {from} cannot reach broker {to}"),
        Event::Heal(Node::Broker(one), Node::Broker(other)) => format!("broker {one} is reconnected to broker {other}"),
        _ => return None,
    })
}

/// Returns the faults of a run and their effects, without any timeout. Also returns its last ISR.
fn lines_of(stream: &Stream) -> (Vec<String>, String) {
    let (mut lines, mut isr) = (vec!["the cluster settles".to_owned()], String::new());
    for step in [&stream.start].into_iter().chain(&stream.steps) {
        match step.cause {
            Cause::Fault(event) => lines.extend(line_of_fault(event)),
            // The broker has met its old ZooKeeper session. A line "starts" alone means a start that succeeds.
            Cause::Timer {
                node: Party::Broker(id),
                timer: Timer::Halt,
            } => lines.push(format!("broker {id} is killed")),
            _ => {}
        }
        lines.extend(step.facts.iter().filter_map(|fact| match fact {
            Fact::Acknowledged { record, .. } => Some(format!("{record} is acknowledged")),
            Fact::Elected { leader, .. } => Some(format!("the controller elects broker {leader}")),
            Fact::Removed {
                broker, record, cause, ..
            } if cause.is_truncation() => Some(format!("broker {broker} truncates {}", record.name)),
            _ => None,
        }));
        for change in &step.changes {
            match (&change.node, &change.state) {
                (Party::Broker(id), State::Log(log)) => {
                    lines.extend(log.appended.iter().map(|it| format!("broker {id} appends {}", it.name)))
                }
                (_, State::Decision(Some(decision))) if listed(&decision.isr) != isr => {
                    isr = listed(&decision.isr);
                    lines.push(format!("the ISR is {isr}"));
                }
                _ => {}
            }
        }
    }
    (lines, isr)
}

proptest! {
    // `PROPTEST_CASES` and `PROPTEST_RNG_SEED` give more runs and other ones.
    #![proptest_config(ProptestConfig {
        cases: 16,
        max_shrink_iters: 0,
        rng_seed: prop::test_runner::RngSeed::Fixed(0),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    #[ignore = "slow"]
    fn no_verdict_contradicts_a_timed_run((scenario, header) in clusters()) {
        check(&scenario, &header);
    }
}

fn check(scenario: &str, header: &str) {
    let scenario = load("timed.ron", scenario.as_bytes(), &names()).unwrap().scenario;
    let (_, stream) = play_recorded(AfterViolation::GoOn, &scenario, &[], None).unwrap();
    let (lines, isr) = lines_of(&stream);
    let text = format!(
        "{header}\n{}\nnever: the ISR is {isr}\nalways: the ISR is not {isr}",
        lines.join("\n")
    );
    let steps = parse(&text);
    let played = match steps.play(&steps.scenario, STEPS_MAX / 10) {
        Ok(played) => played,
        // The model lacks a rule of old releases, so it refuses the question, and gives no verdict.
        Err(problems) if problems[0].to_string().contains("cannot be asked: before 2.1") => return,
        Err(problems) => panic!("{}\n{text}", problems[0]),
    };
    let summary = steps.summary(&played);
    assert!(
        played.obstacle.is_none_or(|it| it.certainty == Certainty::NotFound),
        "{summary}\n{text}"
    );
    assert!(
        played.expected.iter().all(|it| it.verdict != Verdict::AsExpected),
        "{:?}\n{text}",
        played.expected
    );
    assert_ne!(steps.is_possible_in_sets(STEPS_MAX / 20), Some(false), "{text}");
}
