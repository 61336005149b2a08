//! Cases about scripts with random faults, and about events that happen while a script goes on.

use std::collections::BTreeSet;
use std::ops::ControlFlow;

use checker::explore::{Plan, SamplerKind, Tried, explore_source};
use models::config::TimeModel;
use sim_cluster::play::{ClientLog, FailingPlay, Removable, Script};
use sim_formats::build::build;
use sim_formats::scenario::event::Event;
use sim_formats::scenario::load::{event_to_ron, load, to_ron};
use sim_formats::scenario::schema::{Faults, Scenario};

use super::{events, line, names, play_to_end, played, scenario, violated};

fn script(scenario: &Scenario, sampler: SamplerKind) -> Script<'_> {
    let script = Script::new(scenario, sampler, 0);
    script.map_err(|why| why.to_string()).expect("it can be simulated")
}

/// Returns the result of the first seeds. Each play must settle.
fn tried(scenario: &Scenario, runs: u64, jobs: usize) -> Tried {
    let built = build(scenario, Some(TimeModel::Clock)).map_err(|why| why.to_string());
    let built = built.expect("it can be simulated");
    let plan = Plan {
        runs,
        jobs,
        ..built.plan()
    };
    let part = explore_source(&plan, &script(scenario, plan.sampler), &mut |_, _| {
        ControlFlow::Continue(())
    });
    assert!(part.runs.iter().all(|run| !run.is_restless) || scenario.faults.dir_fail > 0);
    Tried::of(&plan, &part)
}

fn first_failing(scenario: &Scenario) -> FailingPlay {
    let (seed, _) = tried(scenario, 100, 2).first.expect("one disk has all offsets");
    let played = script(scenario, SamplerKind::Swarm).play(seed);
    FailingPlay::of(&played.scenario, seed).expect("a seed repeats its play")
}

/// The offsets of a group have one copy. A broker loses its disk.
#[test]
fn the_smallest_faults_that_lose_the_offsets_of_a_group_are_found() {
    let scenario = scenario("offsets-with-one-copy");
    let small = first_failing(&scenario).shrink(Removable::Faults, 100).found;
    assert_eq!(small.violation.property, "offsets-kept");
    assert_eq!(
        (small.scenario.meanwhile.len(), &small.scenario.script),
        (2, &scenario.script)
    );
    let text = to_ron(&small.scenario);
    assert!(text.contains("disk: Wiped"), "{text}");
    let loaded = load("small.ron", text.as_bytes(), &names()).map_err(|problems| problems[0].to_string());
    let again = play_to_end(&loaded.expect("it is valid").scenario, small.seed);
    assert_eq!(violated(&again), Some("offsets-kept"), "{text}");
}

#[test]
fn the_requests_of_a_trace_confirm_its_violation_unless_its_steps_are_those_of_another_play() {
    let played = first_failing(&scenario("offsets-with-one-copy")).play();
    let mut trace = played.trace().map_err(|why| why.to_string()).expect("it was played");
    let recorded = trace.header.violated.clone().expect("it has a violation");
    let log = ClientLog::of(&trace, &played.built).expect("it is the trace of its scenario");
    assert!(
        log.violations
            .contains(&(recorded.step, played.violation.clone().unwrap()))
    );
    assert!(log.exchanges.iter().any(|one| one.request.starts_with("OffsetCommit")));
    scenarios::testing::check_trace(&trace.to_text());
    trace.header.seed += 1;
    assert!(ClientLog::of(&trace, &played.built).is_none());
}

#[test]
fn plays_with_random_faults_do_not_depend_on_the_number_of_threads() {
    let scenario = scenario("offsets-with-one-copy");
    let (one, two) = (tried(&scenario, 100, 1), tried(&scenario, 100, 2));
    assert_eq!((one.runs, one.events), (two.runs, two.events));
    let seed = |tried: &Tried| tried.first.as_ref().map(|(seed, _)| *seed);
    assert_eq!(seed(&one), seed(&two));
}

#[test]
fn transactions_survive_the_death_of_any_broker() {
    let tried = tried(&scenario("two-transactions"), 60, 2);
    assert_eq!(tried.first.map(|(seed, found)| (seed, found.violation)), None);
}

#[test]
fn a_uniform_plan_spends_the_whole_budget() {
    let mut scenario = scenario("offsets-with-one-copy");
    scenario.faults = Faults {
        kill: 2,
        reset: 1,
        ..Faults::default()
    };
    let (uniform, swarm) = (
        script(&scenario, SamplerKind::Uniform),
        script(&scenario, SamplerKind::Swarm),
    );
    assert!((0..20).all(|seed| uniform.faults(seed).len() == 5));
    let counts: BTreeSet<usize> = (0..50).map(|seed| swarm.faults(seed).len()).collect();
    assert_eq!(counts, (1..=5).collect());
}

/// The leader dies with several batches in flight.
#[test]
fn an_idempotent_producer_of_a_script_keeps_the_order_of_its_requests_in_flight() {
    let played = played("five-in-flight", None, 0);
    let events = events(&played);
    assert_eq!(violated(&played), None, "{events}");
    for number in 1..=20 {
        let text = format!("p: m{number} acknowledged at t-0 offset {} ", number - 1);
        assert!(line(&events, &text).is_some(), "{text}\n{events}");
    }
    assert_eq!(tried(&scenario("five-in-flight"), 10, 2).failing, 0);
}

#[test]
fn an_event_happens_while_the_script_waits() {
    let events = events(&played("killed-meanwhile", None, 0));
    let kill = line(&events, "kill broker 1").expect("it happens");
    assert!(kill.contains("3.000s"), "{events}");
    assert!(line(&events, "b acknowledged").is_some(), "{events}");
}

/// The follower ends before its leader has seen that their connection is broken.
#[test]
fn a_follower_that_restarts_after_a_reset_fetches_again() {
    let played = played("reset-then-restart", None, 0);
    assert_eq!(violated(&played), None, "{}", events(&played));
}

#[test]
fn each_kind_of_fault_happens_and_can_be_played() {
    let scenario = scenario("every-random-fault");
    let script = script(&scenario, SamplerKind::Swarm);
    let drawn = (0..200).flat_map(|seed| script.faults(seed));
    let drawn: BTreeSet<String> = drawn.map(|event| kind(&event)).collect();
    let expected = [
        "ChangeConsumer Kill",
        "ChangeConsumer Pause",
        "ChangeConsumer Resume",
        "ChangeDirectory",
        "Consume",
        "Cut",
        "CutOneWay",
        "DirFail",
        "FullDisk",
        "Heal",
        "Pause",
        "PowerAll",
        "Reset",
        "Resume",
        "SlowDisk",
        "Start Kept",
        "Start Wiped",
        "Stop Clean",
        "Stop Kill",
        "Stop PowerLoss",
    ];
    assert_eq!(drawn.iter().map(String::as_str).collect::<Vec<_>>(), expected);
    assert_eq!(tried(&scenario, 30, 2).runs, 30);
}

/// Returns the name of an event, with the way in which it happens.
fn kind(event: &Event) -> String {
    let text = event_to_ron(event);
    let name = text.split('(').next().unwrap_or_default().to_owned();
    match event {
        Event::Stop { how, .. } => format!("{name} {how:?}"),
        Event::Start { disk, .. } => format!("{name} {disk:?}"),
        Event::ChangeConsumer { change, .. } => format!("{name} {change:?}"),
        _ => name,
    }
}

/// KIP-62.
#[test]
fn a_consumer_that_is_paused_past_its_session_processes_partitions_of_others() {
    let mut scenario = scenario("every-random-fault");
    scenario.faults = Faults {
        consumer_pause: 1,
        ..Faults::default()
    };
    scenario.properties = vec!["group-owns-once".to_owned()];
    let (_, found) = tried(&scenario, 200, 2).first.expect("sessions last 10 s");
    let reason = found.violation.failure.reason;
    assert!(reason.contains("both process"), "{reason}");
}
