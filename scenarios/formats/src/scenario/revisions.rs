//! Migrates a stored scenario, so that it means what it meant to the build that wrote it.

use sim_text::input::time_span::TimeSpan;

use crate::scenario::config_value::ConfigValue;
use crate::scenario::resolved::REBALANCE;
use crate::scenario::schema::{Control, CostDefaults, Costs, PlacementOrder, Scenario};

/// The first revision whose placement of replicas follows racks.
const RACK_AWARE_REVISION: u32 = 4;

/// The first revision whose placement of replicas has Kafka's order with ZooKeeper, and follows the seed of a shell.
const KAFKA_ORDER_REVISION: u32 = 5;

/// The first revision in which old releases have their own defaults for unclean elections and for the election of
/// preferred leaders, and in which a follower outside the first ISR catches up.
const RELEASE_DEFAULTS_REVISION: u32 = 6;

/// The first revision in which work takes time. Before it, only a start did.
const COSTS_REVISION: u32 = 11;
const START_WITHOUT_COSTS: TimeSpan = TimeSpan::from_micros(1_500_000);

impl Scenario {
    /// Sets the fields whose defaults have changed since this revision of the rules, for a run with this seed. Traces,
    /// sessions, links and labs all store the revision that wrote them.
    pub fn migrate(&mut self, revision: u32, seed: u64) {
        if revision < RACK_AWARE_REVISION {
            self.ignore_racks_in_placement();
        }

        let has_other_order = seed != 0 || matches!(self.control, Control::ZooKeeper { .. });
        if revision < KAFKA_ORDER_REVISION && has_other_order {
            self.placement_order = PlacementOrder::Fixed;
        }

        if revision < RELEASE_DEFAULTS_REVISION {
            self.keep_clean_elections();
            if self.default_of(REBALANCE) == Some("false") && self.setting(REBALANCE).is_none() {
                self.settings.insert(REBALANCE.to_owned(), ConfigValue::Bool(true));
            }
            self.state.stuck_followers |= !self.state.partitions.is_empty();
        }

        if revision < COSTS_REVISION && self.costs == Costs::default() {
            self.costs.defaults = CostDefaults::Zero;
            self.costs.start.fixed = Some(START_WITHOUT_COSTS);
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::build::names;
    use crate::scenario::load::{load, to_ron};

    const OLD: &str = r#"(name: "old", preset: "zk-0.10", control: ZooKeeper(ensemble: 1), brokers: [1, 2],
        racks: {1: "east", 2: "west"}, topics: [(name: "t", assignment: [[1, 2]])])"#;

    const NEW: &str = r#"(name: "new", control: Kraft(controllers: [101]), brokers: [1, 2])"#;

    /// Returns the fields that the migration adds to a scenario.
    fn added(text: &str, revision: u32, seed: u64) -> Vec<&'static str> {
        let mut scenario = load("t.ron", text.as_bytes(), &names()).unwrap().scenario;
        scenario.migrate(revision, seed);
        let written = to_ron(&scenario);
        let fields = ["IgnoreRacks", "Fixed", "unclean_default: Off"];
        fields.into_iter().filter(|field| written.contains(field)).collect()
    }

    #[test]
    fn each_revision_keeps_the_defaults_of_its_time() {
        assert_eq!(added(OLD, 3, 0), ["IgnoreRacks", "Fixed", "unclean_default: Off"]);
        assert_eq!(added(OLD, 4, 0), ["Fixed", "unclean_default: Off"]);
        assert_eq!(added(OLD, 5, 0), ["unclean_default: Off"]);
        assert!(added(OLD, 6, 0).is_empty());
    }

    #[test]
    fn with_kraft_only_a_seed_changes_the_order_of_placement() {
        assert!(added(NEW, 1, 0).is_empty());
        assert_eq!(added(NEW, 4, 7), ["Fixed"]);
        assert!(added(NEW, 5, 7).is_empty());
    }
}
