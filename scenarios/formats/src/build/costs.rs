//! Builds the costs of work from those of a scenario, and from the measurements in `benches/costs.json`.

use models::config::costs::{WorkCost, WorkCosts};
use sim_core::Span;
use sim_text::input::time_span::TimeSpan;

use super::{Refusal, refuse};
use crate::scenario::schema::{Control, Cost, CostDefaults, Costs, Scenario};

const FIXED_MAX: Span = Span::from_s(600);
const PER_PARTITION_MAX: Span = Span::from_s(1);

/// The median of all measured copies. The two control planes have the same fetchers.
const COPY_RATE: Option<u64> = Some(56_000_000);

/// Kafka 3.9.1 with ZooKeeper: the lines `start.ready`, `recovery.extra`, `shutdown.closing`, `load.can_act` and `election.last_isr`.
const ZOOKEEPER: WorkCosts = WorkCosts {
    start: measured(5_650, 4_250),
    recovery: measured(480, 5_390),
    shutdown: measured(730, 8_950),
    controller_load: measured(480, 540),
    election: measured(180, 2_420),
    copy_rate: COPY_RATE,
};

/// Kafka 4.4.0 with KRaft: the same lines. That of the recovery begins just below zero.
const KRAFT: WorkCosts = WorkCosts {
    start: measured(6_070, 4_170),
    recovery: measured(0, 3_430),
    shutdown: measured(530, 3_040),
    controller_load: measured(170, 8),
    election: measured(100, 900),
    copy_rate: COPY_RATE,
};

const fn measured(fixed_ms: u64, per_partition_us: u64) -> WorkCost {
    WorkCost {
        fixed: Span::from_ms(fixed_ms),
        per_partition: Span::from_us(per_partition_us),
    }
}

pub(super) fn of(scenario: &Scenario) -> WorkCosts {
    let given = &scenario.costs;
    let defaults = match (given.defaults, &scenario.control) {
        (CostDefaults::Zero, _) => WorkCosts::default(),
        (CostDefaults::Measured, Control::ZooKeeper { .. }) => ZOOKEEPER,
        (CostDefaults::Measured, Control::Kraft { .. } | Control::KraftCombined { .. }) => KRAFT,
    };
    WorkCosts {
        start: or_default(given.start, defaults.start),
        recovery: or_default(given.recovery, defaults.recovery),
        shutdown: or_default(given.shutdown, defaults.shutdown),
        controller_load: or_default(given.controller_load, defaults.controller_load),
        election: or_default(given.election, defaults.election),
        copy_rate: given.copy_rate.or(defaults.copy_rate).filter(|rate| *rate > 0),
    }
}

fn or_default(given: Cost, default: WorkCost) -> WorkCost {
    let span = |time: TimeSpan| Span::from_us(time.micros());
    WorkCost {
        fixed: given.fixed.map_or(default.fixed, span),
        per_partition: given.per_partition.map_or(default.per_partition, span),
    }
}

/// Refuses costs beyond their limits.
pub(super) fn check(mut costs: Costs) -> Result<(), Refusal> {
    for (kind, cost) in Costs::KINDS.into_iter().zip(costs.each_mut()) {
        let cost = or_default(*cost, WorkCost::default());
        if cost.fixed > FIXED_MAX || cost.per_partition > PER_PARTITION_MAX {
            let sentence =
                format!("in `costs.{kind}`, `fixed` must be at most 10 min, and `per_partition` at most 1 s");
            return Err(refuse(format!("costs.{kind}"), sentence));
        }
    }
    Ok(())
}
