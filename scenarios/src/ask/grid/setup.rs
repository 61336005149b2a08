//! Gives the scenario of a row what a measurement needs: producers that write all the time, and latencies that differ.

use std::collections::BTreeMap;

use models::rules::defects::behind_closed_races;
use models::rules::preset;
use sim_cluster::external::is_internal;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::event::Event;
use sim_formats::scenario::schema::{Bounds, Client, Control, Latency, Load, Scenario};
use sim_text::input::time_span::TimeSpan;

use super::question::{Grid, RandomFaults};
use crate::ask::long::LongRuns;

/// The mean of these latencies is the fixed latency of a single run.
const LATENCY: Latency = Latency {
    base: TimeSpan::from_micros(300),
    jitter: Some(TimeSpan::from_micros(400)),
};

/// Without a load, a producer sends so many times in a second.
const SENDS_IN_SECOND: u32 = 10;

/// The producers have records for this much time at each event that waits for the cluster, and again at the end of the run.
const WAIT_MAX_US: u64 = 700_000_000;

/// Gives each topic a producer, if nothing else in the scenario writes steadily. Returns true if it has added one.
///
/// A script that writes its own records keeps them as its only ones, unless the user `asks_for_load`.
pub fn add_producers(scenario: &mut Scenario, asks_for_load: bool) -> bool {
    if has_producers(scenario) || scenario.events().any(is_write) && !asks_for_load {
        return false;
    }

    // The default partitioner would stay with one partition for minutes, and miss the outages of the others.
    let partitioner = ConfigValue::of_text("org.apache.kafka.clients.producer.RoundRobinPartitioner");
    let topics = scenario.topics.iter().filter(|topic| !is_internal(&topic.name));
    let producers = topics.enumerate().map(|(number, topic)| Client::KafkaProducer {
        id: format!("steady-{}", number + 1),
        topic: topic.name.clone(),
        partition: None,
        records: 1,
        burst: None,
        properties: BTreeMap::from([("partitioner.class".to_owned(), partitioner.clone())]),
    });
    scenario.clients.extend(producers);
    has_producers(scenario)
}

/// Returns true if a client writes by itself. One without records only lends its settings to the events of a script.
pub(super) fn has_producers(scenario: &Scenario) -> bool {
    scenario.writes().any(|(_, records)| records > 0)
}

fn is_write(event: &Event) -> bool {
    matches!(
        event,
        Event::Produce { .. } | Event::ProduceBatch { .. } | Event::Transaction { .. }
    )
}

/// Returns the rate of all rows that have no load of their own: the usual pace of the busiest row.
fn usual_rate(grid: &Grid) -> u32 {
    let rate_of = |scenario: &Scenario| {
        let producers = scenario.clients.iter().filter(|client| client.records().is_some());
        let bursts = producers.map(Client::burst).fold(0, u32::saturating_add);
        bursts.saturating_mul(SENDS_IN_SECOND)
    };
    let rates = grid.variants.iter().map(|variant| rate_of(&variant.scenario));
    rates.max().unwrap_or(0).clamp(1, Load::RATE_MAX)
}

/// Returns the scenario with latencies that the seed draws.
pub(super) fn with_jitter(scenario: &Scenario) -> Scenario {
    Scenario {
        latency: scenario.latency.or(Some(LATENCY)),
        ..scenario.clone()
    }
}

/// Returns the scenario in which a restarted broker fetches before the controller has registered it, if its release does so. That
/// ends a stall of `acks=all` before the old session does. A preset closes this race only to keep searches small.
pub(super) fn with_early_fetches(scenario: &Scenario) -> Scenario {
    const SWITCH: &str = "registration_race";
    let mut races = preset(&scenario.preset)
        .into_iter()
        .flat_map(|preset| behind_closed_races(&preset.features));
    let has_race = races.any(|(_, switch)| switch == SWITCH);
    let is_kraft = !matches!(scenario.control, Control::ZooKeeper { .. });

    let mut opened = scenario.clone();
    if has_race && is_kraft && !scenario.switches.contains_key(SWITCH) {
        assert!(opened.set(SWITCH, "open"), "the table of races names a switch");
    }
    opened
}

/// Returns the scenario in which the producers write during the whole script, however many `records` they were given.
pub(super) fn under_steady_load(grid: &Grid, given: &Scenario) -> Scenario {
    if !has_producers(given) {
        return given.clone();
    }

    let load = given.load.clone().unwrap_or(Load {
        rate: usual_rate(grid),
        lasts: TimeSpan::from_micros(1_000_000),
        retained: None,
    });
    let load = Load {
        rate: grid.rate.unwrap_or(load.rate),
        ..load
    };
    let mut scenario = given.under_load(Load {
        lasts: TimeSpan::from_micros(load.lasts.micros().saturating_add(script_length_max_us(given))),
        ..load.clone()
    });

    // A long run drops the last waits and the bounds, but here they say how long the experiment lasts.
    if !given.script.is_empty() {
        scenario.script.clone_from(&given.script);
    }
    scenario.bounds = Bounds {
        time: given.bounds.time,
        ..Bounds::default()
    };
    scenario.load = Some(load);
    scenario
}

fn script_length_max_us(scenario: &Scenario) -> u64 {
    let last_time = scenario
        .events()
        .filter_map(Event::at)
        .max()
        .map_or(0, TimeSpan::micros);
    let waits = scenario.script.iter().map(|event| match event {
        Event::Wait(time) => time.micros(),
        Event::Settle { .. } | Event::Produce { .. } => WAIT_MAX_US,
        _ => 0,
    });
    waits.fold(last_time.saturating_add(WAIT_MAX_US), u64::saturating_add)
}

/// Returns the question from which each seed of a row draws its faults, exactly as in `sim explore --for`.
pub(super) fn long_runs(grid: &Grid, faults: &RandomFaults, scenario: &Scenario) -> LongRuns {
    let mut question = LongRuns::new(scenario.clone(), faults.lasts);
    question.rate = grid.rate;
    question.every = faults.every;
    question.at_once.clone_from(&faults.at_once);
    question
}
