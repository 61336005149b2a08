//! Reads the tables of a report from a state: topics, logs, processes, and the metadata of each broker.

use std::collections::{BTreeMap, BTreeSet};

use models::World;
use models::config::Config;
use models::state::log::Log;
use models::state::slots::{Slot, Value};
use models::terms::Batch;
use models::terms::ids::{BrokerId, Offset, Partition};
use models::world::authority;
use serde_json::{Value as Json, json};
use sim_cluster::state::{life, log};
use sim_cluster::view::{Seen, View, dialect, quorum_text};
use sim_explain::narrate::{PartitionLogs, ReplayedTrace, ReplicaLog, Step, metadata_change, stage};
use sim_formats::build::ClusterSetup;
use sim_tools::tools::describe::Filter;

use super::data::Cells;

/// Maximum number of partitions times brokers for which a page has the metadata of each broker.
const VIEWED_MAX: usize = 300;

/// Returns true if the page has the metadata of each broker.
pub fn has_views(config: &Config) -> bool {
    config.broker_ids().count() * config.all_partitions().count() <= VIEWED_MAX
}

/// The cells as the page has them after the latest step. Lists never lose a cell: a smaller count hides the last ones.
#[derive(Default)]
pub struct CellTracker {
    cells: Cells,
    /// The batches of each log that have their cells.
    logs: BTreeMap<(Partition, BrokerId), Prefix>,
}

/// The first batches of a log.
#[derive(PartialEq, Eq)]
struct Prefix {
    batches: usize,
    end: Offset,
    checksum: u64,
}

impl Prefix {
    /// Returns `None` if the log has no such batches, or no checksum of them.
    fn of(log: &Log, batches: usize) -> Option<Self> {
        let prefix = log.batches().get(..batches)?;
        let end = prefix.last()?.end();
        let checksum = log.sum(prefix[0].base, end)?;
        Some(Self { batches, end, checksum })
    }
}

impl CellTracker {
    /// Reads the whole state. Returns the cells that are new or changed.
    pub fn update(&mut self, setup: &ClusterSetup, world: &World<'_>) -> Cells {
        let mut cells = Cells::new();
        self.of_metadata(setup, world, &mut cells);
        for id in setup.config.broker_ids() {
            of_life(world, id, &mut cells);
            of_view(setup, world, id, &mut cells);
        }
        of_quorum(setup, world, &mut cells);
        self.changed(cells)
    }

    /// Reads only the parts of the state that a step changed. Returns the cells that are new or changed.
    pub fn follow(
        &mut self,
        setup: &ClusterSetup,
        replayed: &ReplayedTrace<'_>,
        step: &Step,
        world: &World<'_>,
    ) -> Cells {
        let mut cells = Cells::new();
        let mut partitions = BTreeSet::new();
        let mut has_new_metadata = metadata_change(replayed, step).is_some();
        let mut has_new_quorum = false;
        for change in replayed.changes(step) {
            match change {
                (Slot::Replica(_, partition) | Slot::Log(_, partition), ..) => drop(partitions.insert(partition)),
                (Slot::Life(id), ..) => of_life(world, id, &mut cells),
                (Slot::Image(id), ..) => of_view(setup, world, id, &mut cells),
                (Slot::RaftManager(_), ..) => has_new_quorum = true,
                (_, Value::ZooKeeper(before), Value::ZooKeeper(after)) => {
                    has_new_metadata |= before.doomed != after.doomed;
                }
                _ => {}
            }
        }
        if has_new_metadata {
            self.of_metadata(setup, world, &mut cells);
        }
        for partition in partitions {
            self.of_partition(world, partition, &mut cells);
        }
        if has_new_quorum {
            of_quorum(setup, world, &mut cells);
        }
        self.changed(cells)
    }

    pub fn changed(&mut self, mut cells: Cells) -> Cells {
        cells.retain(|name, value| self.cells.get(name) != Some(value));
        self.cells.extend(cells.clone());
        cells
    }

    /// Adds all cells that depend on the controller's metadata.
    fn of_metadata(&mut self, setup: &ClusterSetup, world: &World<'_>, cells: &mut Cells) {
        let mut names = Vec::new();
        for (partition, _) in authority(world).partitions() {
            names.push(setup.config.partition_name(partition));
            self.of_partition(world, partition, cells);
        }
        cells.insert("logs".into(), json!(names));
        lines("describe", &table(setup, world, Seen::ByController), cells);
    }

    fn of_partition(&mut self, world: &World<'_>, partition: Partition, cells: &mut Cells) {
        let Some(logs) = PartitionLogs::without_batches(world, partition) else {
            return;
        };
        cells.insert(format!("logs/{}", logs.name), partition_head(&logs));
        for replica in &logs.replicas {
            let log = log(world, replica.broker, partition);
            let name = format!("log/{}/{}", logs.name, replica.broker);
            let (key, count) = ((partition, replica.broker), log.batches().len());
            let is_unchanged = |known: &Prefix| Prefix::of(log, known.batches).as_ref() == Some(known);
            let known = self.logs.remove(&key).filter(is_unchanged);
            for at in known.map_or(0, |known| known.batches)..count {
                cells.insert(format!("{name}/{at}"), batch(&log.batches()[at]));
            }
            self.logs.extend(Prefix::of(log, count).map(|prefix| (key, prefix)));
            cells.insert(name, replica_head(replica, count));
        }
    }
}

fn of_life(world: &World<'_>, id: BrokerId, cells: &mut Cells) {
    cells.insert(format!("life/{id}"), json!(stage(life(world, id))));
}

fn of_view(setup: &ClusterSetup, world: &World<'_>, id: BrokerId, cells: &mut Cells) {
    if has_views(&setup.config) {
        lines(&format!("view/{id}"), &table(setup, world, Seen::ByBroker(id)), cells);
    }
}

fn of_quorum(setup: &ClusterSetup, world: &World<'_>, cells: &mut Cells) {
    if setup.config.has_quorum() {
        lines("quorum", &quorum_text(setup, world), cells);
    }
}

fn table(setup: &ClusterSetup, world: &World<'_>, seen: Seen) -> String {
    let view = View::new(setup, world, seen);
    view.describe(Filter::None, dialect(setup)).stdout_text()
}

/// Adds a text: the number of its lines, and each line by its index.
fn lines(name: &str, text: &str, cells: &mut Cells) {
    for (at, line) in text.lines().enumerate() {
        cells.insert(format!("{name}/{at}"), json!(line));
    }
    cells.insert(name.into(), json!(text.lines().count()));
}

fn partition_head(partition: &PartitionLogs) -> Json {
    let ids = |ids: &[BrokerId]| ids.iter().map(ToString::to_string).collect::<Vec<_>>();
    let replicas: Vec<BrokerId> = partition.replicas.iter().map(|replica| replica.broker).collect();
    json!({
        "epoch": partition.epoch.0,
        "leader": partition.leader.map(|id| id.to_string()),
        "isr": ids(&partition.isr),
        "elr": ids(&partition.elr),
        "min": partition.min_isr,
        "replicas": ids(&replicas),
    })
}

fn replica_head(replica: &ReplicaLog, batches: usize) -> Json {
    json!({
        "mark": replica.mark.to_string(),
        "batches": batches,
        "leo": replica.end.0,
        "hw": replica.high_watermark.0,
        "note": replica.note,
    })
}

fn batch(batch: &Batch) -> Json {
    let records: Vec<String> = batch.records.iter().map(ToString::to_string).collect();
    json!([batch.base.0, batch.epoch.0, records.join(" ")])
}

#[cfg(test)]
mod tests {
    use sim_cluster::play::{Options, Until, play};
    use sim_formats::build::names;
    use sim_formats::scenario::load::load;

    use super::*;

    const SCRIPT: &str = r#"Produce(topic: "t", value: "a"), Settle(), Stop(broker: 2, how: Kill), Settle(),
        Produce(topic: "t", value: "b"), Settle(), Stop(broker: 1, how: PowerLoss), Start(broker: 2), Settle(),
        Produce(topic: "t", value: "c"), Start(broker: 1), Settle(), DeleteTopic(topic: "t"), Settle()"#;

    #[test]
    fn the_changes_of_each_step_add_up_to_the_whole_state() {
        for control in [
            "control: Kraft(controllers: [101])",
            "control: Kraft(controllers: [101, 102, 103])",
            r#"preset: "zk-3.9", control: ZooKeeper(ensemble: 1)"#,
        ] {
            let topic =
                r#"(name: "t", assignment: [[1, 2], [2, 3]], config: {"unclean.leader.election.enable": true})"#;
            let text = format!(r#"(name: "n", {control}, brokers: [1, 2, 3], topics: [{topic}], script: [{SCRIPT}])"#);
            let loaded = load("n.ron", text.as_bytes(), &names()).expect("the scenario is valid");
            let (seed, until) = (0, Until::Quiet);
            let played = play(&loaded.scenario, &Options { seed, until }, None).expect("the scenario is played");
            let (setup, initial) = (&played.built, played.built.initial());
            let replayed =
                ReplayedTrace::of(&setup.config, initial.values(), &played.decisions).expect("the steps fit");
            let mut known = CellTracker::default();
            known.update(setup, &initial);
            replayed.walk(1..=replayed.last(), |replayed, step, world| {
                known.follow(setup, replayed, step, world);
                for (name, value) in CellTracker::default().update(setup, world) {
                    assert_eq!(known.cells.get(&name), Some(&value), "{name}, step {}", step.number);
                }
            });
        }
    }
}
