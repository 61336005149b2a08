//! Tries the usual changes against the weakest row, and keeps those that mend it without a greater concern.

use scenarios::diagnosis::survey::price_of;
use sim_core::words::joined;
use sim_formats::build::Refusal;
use sim_formats::scenario::schema::Acks;
use sim_formats::workload::{ACKS, REPLICATION};
use sim_tools::tools::view::MIN_INSYNC_REPLICAS as MIN_ISR;

use super::effects::{Effect, Simulator, Writes};
use super::tables::{Concern, Row, Table, tables, worst};
use super::{Cluster, Failure};
use crate::audit::{Condition, FaultKind, Limits, Question, answers};
use crate::racks::QUORUM;
use crate::table::{FLUSH, UNCLEAN};

const RACKS: &str = "--racks";

/// A change that was tried.
pub struct Advice {
    /// The flags that repeat the audit with it.
    pub flags: String,
    /// What it mends, or `None` for the loss by an unclean election.
    pub(super) concern: Option<Concern>,
    /// What the failure of the weakest row does then.
    pub effect: Effect,
    pub prices: Vec<&'static str>,
}

type Change = (&'static str, String);

/// Returns the changes to try, the cheapest first.
fn candidates(condition: &Condition, failure: Failure, racks: usize) -> Vec<Vec<Change>> {
    let number = |key, value: usize| (key, value.to_string());
    let replicas = condition.replicas.len();
    let mut risks = Vec::new();
    risks.extend((condition.acks != Acks::All).then(|| (ACKS, "all".to_owned())));
    if failure == Failure::Blackout {
        return vec![[risks, vec![number(FLUSH, 1)]].concat()];
    }
    risks.extend(condition.is_unclean.then(|| (UNCLEAN, "false".to_owned())));
    let mut usual = vec![number(REPLICATION, replicas.max(QUORUM))];
    usual.extend((condition.min_isr != 2).then(|| number(MIN_ISR, 2)));
    let mut all = vec![Vec::new()];
    all.extend(
        (2..=replicas)
            .filter(|min_isr| *min_isr != condition.min_isr)
            .map(|min_isr| vec![number(MIN_ISR, min_isr)]),
    );
    all.push(usual.clone());
    if racks > 0 {
        // The replicas may be well placed, and only the voters not.
        all.push(vec![number(RACKS, QUORUM)]);
        usual[0] = number(REPLICATION, QUORUM);
        all.push([usual, vec![number(RACKS, QUORUM)]].concat());
    }
    all.into_iter()
        .map(|changes| [risks.clone(), changes].concat())
        .filter(|changes| !changes.is_empty())
        .collect()
}

pub(super) fn advice(
    cluster: &Cluster,
    simulator: &mut Simulator<'_>,
    table: &Table,
    row: &Row,
) -> Result<Vec<Advice>, Refusal> {
    let condition = &table.condition;
    // No setting is the cure for a replica that is out of sync.
    if condition.in_sync < condition.replicas.len() {
        return Ok(Vec::new());
    }
    let mut advice = Vec::new();

    for changes in candidates(condition, row.failure, cluster.rack_count()) {
        let has = |wanted| changes.iter().any(|(key, _)| *key == wanted);
        // Another placement is the only alternative that is worth a second line.
        let needs_alternative = advice.iter().all(|first: &Advice| {
            has(REPLICATION) && first.effect.writes == Writes::Stop && row.failure == Failure::LinkThenRack
        });
        if !needs_alternative {
            continue;
        }
        let mut changed = cluster.clone();
        let settings: Vec<(&str, &str)> = changes
            .iter()
            .filter(|(key, _)| *key != RACKS)
            .map(|(key, value)| (*key, value.as_str()))
            .collect();
        changed.change(&settings, has(RACKS).then_some(QUORUM))?;
        let is_wanted =
            |failure: Failure| failure == row.failure || failure.faults().is_some() && row.failure != Failure::Blackout;
        let after = tables(&changed.only(&table.partitions), simulator, &is_wanted)?;
        let rows = || after.iter().flat_map(|table| &table.rows);
        let is_worse = |new: &Row| {
            new.concern()
                .is_some_and(|concern| Some(concern) <= row.concern() || concern == Concern::LossAfterCut)
        };
        if rows().any(is_worse) {
            continue;
        }
        let effect_of = |failure| worst(rows().filter(|new| new.failure == failure).map(|new| &new.effect));
        let stops_now = |old: &&Row| old.effect.writes != Writes::Stop && effect_of(old.failure).writes == Writes::Stop;
        let stopping = table
            .rows
            .iter()
            .filter(stops_now)
            .min_by_key(|old| old.failure.faults());
        let prices = stopping.map(|old| price_of_stop(old.failure)).into_iter();
        let flag = |(key, value): &Change| {
            if *key == RACKS {
                format!("{key} {value}")
            } else {
                format!("--set {key}={value}")
            }
        };
        advice.push(Advice {
            flags: joined(changes.iter().map(flag), " "),
            concern: row.concern(),
            effect: effect_of(row.failure),
            prices: prices
                .chain(changes.iter().filter_map(|change| price(change, condition, cluster)))
                .collect(),
        });
    }
    Ok(advice)
}

/// Tries whether the crashes of all replicas lose nothing without unclean elections.
pub(super) fn clean_elections(cluster: &Cluster, table: &Table) -> Result<Option<Advice>, Refusal> {
    let condition = Condition {
        is_unclean: false,
        ..table.condition.clone()
    };
    let limits = Limits {
        faults_max: condition.in_sync,
        kinds: vec![FaultKind::Kill],
    };
    let answers = answers(
        &cluster.base,
        (&table.partitions[0], &condition),
        &limits,
        &[Question::Loss],
    )?;
    Ok(answers[0].weakness().is_none().then(|| Advice {
        flags: format!("--set {UNCLEAN}=false"),
        concern: None,
        effect: Effect::default(),
        prices: Vec::from_iter(price_of(UNCLEAN)),
    }))
}

fn price_of_stop(failure: Failure) -> &'static str {
    match failure {
        Failure::Broker => "Writes stop while a broker is down",
        Failure::Rack => "Writes stop while a rack is down",
        Failure::TwoBrokers => "Writes stop while two brokers are down",
        _ => "Writes stop while too few replicas are in sync",
    }
}

fn price((key, value): &Change, condition: &Condition, cluster: &Cluster) -> Option<&'static str> {
    let number: usize = value.parse().unwrap_or(0);
    match *key {
        MIN_ISR => (number < condition.min_isr).then_some("A write can then succeed with fewer copies"),
        REPLICATION if number <= condition.replicas.len() => {
            (cluster.rack_count() >= QUORUM).then_some("That needs a reassignment across the racks")
        }
        REPLICATION if number > cluster.brokers().len() => Some("That needs more brokers"),
        RACKS if cluster.rack_count() < QUORUM => Some("Brokers and voters must move to three sites"),
        RACKS => Some("Nodes have to move between the racks"),
        _ => price_of(key),
    }
}
