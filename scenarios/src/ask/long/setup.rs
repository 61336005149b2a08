//! Decides the scenario and the faults of one run. The seed draws what the user has left open.

use models::terms::faults::Fault;
use sim_cluster::random_faults::{FaultKind, FaultLimit, FaultRates};
use sim_core::{Purpose, Span, Stream};
use sim_formats::build::{Refusal, span};
use sim_formats::scenario::schema::{Client, Load, Scenario};
use sim_text::input::diagnostic::{Diagnostic, Kind};

use super::drawn::{self, one_of};
use super::{LongRuns, fault_name};
use crate::diagnosis::case::first_error;

const ADMIN: FaultKind = FaultKind::OfCluster(Fault::Admin);
const LATE: FaultKind = FaultKind::OfCluster(Fault::Late);

/// The defaults for a scenario of the user.
const RATE: u32 = 30;
const EVERY: Span = Span::from_s(30);

/// A partition keeps at least so many records, and those of so many seconds, which outlast each fault.
const RETAINED_MIN: u32 = 1_000;
const RETAINED_SECONDS: u32 = 100;

/// The most faults of a run. Its scenario must have room for their events.
const FAULTS_MAX: u64 = 200_000;

/// The kinds that a seed can turn on. Each one is on in three of four runs.
const DRAWN_KINDS: [Fault; 14] = [
    Fault::Kill,
    Fault::Stop,
    Fault::Pause,
    Fault::Cut,
    Fault::CutOneWay,
    Fault::Reset,
    Fault::Late,
    Fault::Expiry,
    Fault::SlowDisk,
    Fault::Admin,
    Fault::Power,
    Fault::Wipe,
    Fault::DirFail,
    Fault::FullDisk,
];

/// Returns the scenario of a seed with its load, and its faults.
pub(in crate::ask) fn of_seed(
    question: &LongRuns,
    given: &Scenario,
    seed: u64,
) -> Result<(Scenario, FaultRates), Refusal> {
    let mut dice = Stream::new(seed, Purpose::Rest);
    let (mut scenario, rate, every) = match &question.draws {
        Some(adjust) => {
            let scenario = drawn::scenario(given, adjust, &mut dice);
            (
                scenario,
                one_of(&mut dice, &[10, 30, 100]),
                Span::from_s(one_of(&mut dice, &[10, 20, 30, 60])),
            )
        }
        None => (given.clone(), given.load.as_ref().map_or(RATE, |load| load.rate), EVERY),
    };
    let rates = faults(question, &mut scenario, every, &mut dice)?;

    let rate = question.rate.unwrap_or(rate);
    let written = scenario
        .topics
        .iter()
        .filter(|topic| scenario.clients.iter().any(|client| client.topic() == topic.name));
    let partitions = written
        .map(|topic| scenario.partitions_of(topic))
        .min()
        .unwrap_or(1)
        .max(1) as u32;
    let retained = RETAINED_MIN.max(rate.saturating_mul(RETAINED_SECONDS) / partitions);
    let load = Load {
        rate,
        lasts: question.lasts,
        retained: scenario.load.as_ref().and_then(|load| load.retained).or(Some(retained)),
    };
    let scenario = scenario.under_load(load);
    refuse_unfit(&scenario)?;
    Ok((scenario, rates))
}

fn refusal(message: String, help: &str) -> Refusal {
    Box::new(Diagnostic::error(Kind::Scenario, message).help(help.to_owned()))
}

fn refuse_unfit(scenario: &Scenario) -> Result<(), Refusal> {
    if scenario.prelude.is_some() {
        return Err(refusal(
            "a long run cannot continue a steps file".to_owned(),
            "give a scenario, or leave out --for",
        ));
    }
    if scenario.clients.iter().all(|client| client.records().is_none()) {
        let help = r#"add one, such as `clients: [Producer(id: "p", topic: "t", records: 1)]`"#;
        return Err(refusal(
            "a long run needs a producer among the clients of its scenario".to_owned(),
            help,
        ));
    }
    if let Some(client) = scenario.clients.iter().find(|client| Client::needs_search(client)) {
        let message = format!(
            "client `{}` has a field that only a search without a clock follows",
            client.id()
        );
        return Err(refusal(
            message,
            "remove `instance`, `join_version`, `stops`, `reads` and `epoch`, or leave out --for",
        ));
    }
    first_error(scenario).map_or(Ok(()), |error| Err(Box::new(error)))
}

/// Decides the faults, and lets the scenario allow each of their kinds, so that it has the properties for them.
fn faults(question: &LongRuns, scenario: &mut Scenario, usual: Span, dice: &mut Stream) -> Result<FaultRates, Refusal> {
    let totals: Vec<(FaultKind, u8)> = FaultKind::budget(&scenario.faults).collect();
    let is_drawn = question.at_once.is_empty() && totals.is_empty();
    let mut at_once = match (&question.at_once[..], is_drawn) {
        (_, true) => drawn_kinds(scenario, dice),
        ([], false) => totals.clone(),
        (named, false) => named.to_vec(),
    };
    at_once.retain(|(_, at_once)| *at_once > 0);
    if scenario.faults.admin.is_empty() && at_once.iter().any(|(kind, _)| *kind == ADMIN) {
        scenario.faults.admin = drawn::commands(scenario, dice);
    }

    let total_of = |kind| totals.iter().find(|(other, _)| *other == kind).map(|(_, total)| *total);
    let limit = |(kind, at_once)| FaultLimit {
        kind,
        at_once,
        total: total_of(kind),
    };
    let limits: Vec<FaultLimit> = at_once.into_iter().map(limit).collect();
    limits.iter().try_for_each(|limit| allow(scenario, limit.kind))?;

    let total: Option<u64> = limits.iter().map(|limit| limit.total.map(u64::from)).sum();
    let spread = total.map(|total| Span::from_us(question.lasts.micros() / (total + 1)).max(Span::from_s(1)));
    let every = question.every.map(span).or(spread).unwrap_or(usual);
    if total.is_none() && question.lasts.micros() / every.as_us().max(1) > FAULTS_MAX {
        let message = format!("a run can have at most {FAULTS_MAX} faults");
        return Err(refusal(
            message,
            "make several shorter runs with --runs, or raise --every",
        ));
    }
    Ok(FaultRates {
        every,
        limits,
        is_survivable: is_drawn,
        varies_timing: !question.at_once.contains(&(LATE, 0)),
    })
}

fn drawn_kinds(scenario: &Scenario, dice: &mut Stream) -> Vec<(FaultKind, u8)> {
    let keeps_two_copies = scenario.topics.iter().all(|topic| scenario.promised_copies(topic) > 1);
    let of_cluster = DRAWN_KINDS.into_iter().map(FaultKind::OfCluster);
    let mut kinds = Vec::new();
    for kind in of_cluster.chain([FaultKind::ConsumerCrash, FaultKind::ConsumerPause]) {
        let is_possible = kind == ADMIN || kind.choices(scenario).is_some_and(|choices| choices > 0);
        let is_on = dice.below(4) > 0 || kind == FaultKind::OfCluster(Fault::Kill);
        if is_on && is_possible && (keeps_two_copies || !kind.destroys_data()) {
            kinds.push((kind, one_of(dice, &[1, 2, 3])));
        }
    }
    kinds
}

/// Gives a kind a budget in the scenario, or refuses it.
fn allow(scenario: &mut Scenario, kind: FaultKind) -> Result<(), Refusal> {
    let name = fault_name(kind);
    match kind.choices(scenario) {
        Some(1..) => {}
        Some(0) => {
            return Err(refusal(
                format!("nothing in this cluster can have the fault `{name}`"),
                "leave it out",
            ));
        }
        None if kind == ADMIN => {
            let message = "a command in `faults.admin` works only in a search without a clock".to_owned();
            return Err(refusal(
                message,
                "remove the commands of upgrades and of log directories, or leave out --for",
            ));
        }
        None => {
            return Err(refusal(
                format!("a long run cannot have the fault `{name}`"),
                "leave it out, or search without --for",
            ));
        }
    }

    let faults = &mut scenario.faults;
    let number = match kind {
        FaultKind::OfCluster(fault) => faults.number_mut(fault),
        FaultKind::ConsumerCrash => Some(&mut faults.consumer_kill),
        FaultKind::ConsumerPause => Some(&mut faults.consumer_pause),
    };
    number.into_iter().for_each(|number| *number = (*number).max(1));
    Ok(())
}
