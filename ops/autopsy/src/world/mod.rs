//! Carries an incident into the simulator: as a table of topics, and as a scenario whose script repeats its events.
//!
//! `sim autopsy --save` writes the earlier state to `before.ron`, and the events to `incident.ron`, with up to 2,000
//! records.

mod script;

use std::collections::{BTreeMap, BTreeSet};

use models::metadata::{Assignment, PartitionState};
use models::rules::defects;
use models::terms::ids::BrokerId;
use sim_cluster::play::{Options, Played, play};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::{Control, Expectation, Scenario, Topic};
use sim_formats::scenario::start_state::PartitionStart;
use sim_text::input::diagnostic::Diagnostic;
use sim_tools::ids::PartitionIndex;
use sim_tools::tools::KafkaRelease;
use sim_tools::tools::describe::{Filter, describe};
use sim_tools::tools::view::{ConfigEntry, PartitionView, Reassignment, TopicView};

use crate::answer::{Answer, period};
use crate::history::{Change, History, MIN_ISR, PartitionEntry, Step, UNCLEAN};
use crate::judge;
use crate::offsets::{Certainty, Logs};
use crate::read::Error;
use script::Script;

/// The moment that a table shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moment {
    /// The last state before the current trouble in which each partition had all replicas in sync.
    Before,
    /// The end of the files.
    End,
}

/// Returns the partitions as `kafka-topics --describe` prints them.
///
/// # Errors
/// If the files show the state of no partition.
pub fn table(history: &History, moment: Moment) -> Result<String, Error> {
    let trouble = |entry: PartitionEntry<'_>| {
        let steps = &entry.partition.steps;
        let last_healthy = steps.iter().rposition(Step::is_healthy)?;
        Some(steps.get(last_healthy + 1)?.time)
    };
    let until = history
        .partition_entries()
        .filter_map(trouble)
        .min()
        .filter(|_| moment == Moment::Before);
    let mut topics: BTreeMap<String, TopicView> = BTreeMap::new();
    for entry in history.partition_entries() {
        let steps = &entry.partition.steps;
        let Some(step) = steps
            .iter()
            .rfind(|step| until.is_none_or(|until| step.time < until))
            .or(steps.first())
        else {
            continue;
        };
        let topic = topics.entry(entry.topic_label()).or_insert_with(|| TopicView {
            name: entry.topic_label(),
            id: entry.topic.id,
            partitions: Vec::new(),
            configs: settings(entry)
                .map(|(name, value)| ConfigEntry::new(name, value))
                .collect(),
        });
        topic.partitions.push(row(entry.index, &step.state));
    }
    let edition = KafkaRelease::of_preset(history.release.assumed().name).ok_or(Error::NoPartition);
    let topics: Vec<TopicView> = topics.into_values().collect();
    if topics.is_empty() {
        Err(Error::NoPartition)
    } else {
        Ok(describe(&topics, Filter::None, &BTreeSet::new(), edition?.dialect()).stdout_text())
    }
}

fn settings(entry: PartitionEntry<'_>) -> impl Iterator<Item = (&'static str, String)> {
    let settings = entry.settings();
    let unclean = settings
        .unclean
        .filter(|is_on| *is_on)
        .map(|_| (UNCLEAN, "true".to_owned()));
    settings
        .min_isr
        .map(|count| (MIN_ISR, count.to_string()))
        .into_iter()
        .chain(unclean)
}

fn row(index: u32, state: &PartitionState) -> PartitionView {
    PartitionView {
        partition: PartitionIndex(index),
        leader: state.leader,
        replicas: state.replicas.to_vec(),
        isr: state.isr.to_vec(),
        reassignment: Assignment::of(state).is_moving().then(|| Reassignment {
            replicas: state.replicas.to_vec(),
            adding: state.adding.to_vec(),
            removing: state.removing.to_vec(),
        }),
        elr: state.elr.to_vec(),
        last_known_elr: state.last_known_elr.to_vec(),
    }
}

/// The incident of one partition in the simulator.
pub struct Incident {
    /// The partition, such as `orders-0`.
    pub partition: String,
    /// The state before the incident, without a script.
    pub before: Scenario,
    /// The same cluster with the events of the incident as its script.
    pub scenario: Scenario,
    /// The real state at the end, and whether records were lost.
    end: PartitionState,
    has_lost: bool,
}

impl Incident {
    /// Makes the incident of the named partition, or else of the worst one in the answer.
    ///
    /// # Errors
    /// If the files do not show the states of such a partition.
    pub fn of(history: &History, answer: &Answer, partition: Option<&str>) -> Result<Self, Error> {
        let worst = answer.partitions.iter().find(|trouble| !trouble.replicas.is_empty());
        let wanted = partition.or(worst.map(|trouble| trouble.partition.as_str()));
        let places = history
            .partition_entries()
            .filter(|entry| wanted.is_none_or(|wanted| entry.label() == wanted));
        let leaders = |entry: &PartitionEntry<'_>| {
            entry
                .partition
                .steps
                .windows(2)
                .filter(|pair| pair[0].state.leader != pair[1].state.leader)
                .count()
        };
        let entry = places
            .min_by_key(|entry| std::cmp::Reverse(leaders(entry)))
            .ok_or(Error::NoPartition)?;
        let logs = Logs::of(entry);
        let losses = logs.losses();
        let steps = period(entry, &losses);
        let last = steps.last().ok_or(Error::NoPartition)?;
        let before = cluster(entry, steps);
        let script = Script::of(entry, &logs, &losses, steps, &before);
        let has_lost = losses.iter().any(|loss| loss.certainty != Certainty::Uncommitted);
        let property = match &entry.partition.findings[..] {
            _ if has_lost => Some("no-acked-loss"),
            [.., finding] if finding.defect == Some(defects::MIN_ISR.name) => Some("complete-replica-leads"),
            _ => None,
        };
        let scenario = Scenario {
            name: "incident".to_owned(),
            script,
            properties: property.into_iter().map(str::to_owned).collect(),
            expect: Expectation::Any,
            ..before.clone()
        };
        Ok(Self {
            partition: entry.label(),
            before,
            scenario,
            end: last.state.clone(),
            has_lost,
        })
    }

    /// Plays the incident. Returns the play, and how its end differs from the real one, if it does.
    ///
    /// # Errors
    /// If the simulator refuses the scenario.
    pub fn play(&self) -> Result<(Played, Option<String>), Box<Diagnostic>> {
        let played = play(&self.scenario, &Options::default(), None)?;
        let world = played.world();
        let reached = models::world::authority(&world)
            .partitions()
            .next()
            .map(|(_, state)| state.clone());
        let has_lost = sim_cluster::losses::gone(&played.losses) > 0;
        let difference = match reached {
            Some(state) if !judge::is_same(&state, &self.end) => Some(format!(
                "the model ends with ({}), the real cluster with ({})",
                crate::answer::state(&state),
                crate::answer::state(&self.end)
            )),
            _ if self.has_lost && !has_lost => Some(
                "the model loses no record, because that needs a timing or a directory that a script cannot have"
                    .to_owned(),
            ),
            _ if has_lost && !self.has_lost => {
                Some("the model loses records that the real cluster did not have".to_owned())
            }
            _ => None,
        };
        drop(world);
        Ok((played, difference))
    }
}

/// Returns the cluster in the first state of the steps.
fn cluster(entry: PartitionEntry<'_>, steps: &[Step]) -> Scenario {
    let (first, name) = (&steps[0], entry.topic_label());
    let brokers: BTreeSet<u32> = steps
        .iter()
        .flat_map(|step| step.state.replicas.iter().chain(&step.state.elr))
        .map(|id| id.0)
        .collect();
    let control = control(entry.history, &brokers);
    let mut scenario = Scenario::new("before", control, brokers.iter().copied());
    entry.history.release.apply_to(&mut scenario);
    let mut topic = Topic::new(&name, [first.state.replicas.iter().map(|id| id.0)]);
    for (key, value) in settings(entry) {
        topic.config.insert(key.to_owned(), ConfigValue::of_text(&value));
    }
    if let Some(count) = first.min_isr {
        topic.config.insert(MIN_ISR.to_owned(), (count as i64).into());
    }
    scenario.topics.push(topic);
    scenario
        .first_partition
        .extend((entry.index > 0).then(|| (name.clone(), entry.index)));
    let state = &first.state;
    if !first.is_healthy() || state.leader != state.replicas.first().copied() {
        let start = PartitionStart {
            leader: state.leader,
            isr: state.isr.to_vec(),
            elr: state.elr.to_vec(),
            last_known_elr: state.last_known_elr.to_vec(),
            adding: state.adding.to_vec(),
            removing: state.removing.to_vec(),
        };
        scenario
            .state
            .partitions
            .insert(name, [(PartitionIndex(entry.index), start)].into());
        scenario.state.stuck_followers = true;
    }
    // A broker was down if its next event is a start, or if it has none and is down now.
    let was_down = |id: &BrokerId| {
        let next = entry.history.changes(*id).iter().find(|(time, _)| *time > first.time);
        let is_down = next.map_or(entry.history.is_up(*id) == Some(false), |(_, change)| {
            !matches!(change, Change::Down(_) | Change::DirectoryFailed)
        });
        let is_eligible = state.isr.contains(id) || state.elr.contains(id);
        if is_eligible {
            state.leader.is_none() || is_down && !state.isr.contains(id)
        } else {
            is_down
        }
    };
    scenario.state.stopped = brokers.into_iter().map(BrokerId).filter(was_down).collect();
    scenario
}

fn control(history: &History, brokers: &BTreeSet<u32>) -> Control {
    let controller = (101..).find(|id| !brokers.contains(id)).expect("there are few brokers");
    if history.control.has_zookeeper {
        Control::ZooKeeper {
            ensemble: 1,
            protocol: None,
            session: None,
        }
    } else {
        Control::kraft([controller])
    }
}
