//! Explains why a value is what it is: the step that last changed it, and the causes of that step, up to six levels
//! deep.

use std::collections::BTreeSet;
use std::fmt;

use models::state::client::Work;
use models::state::replica::Role;
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, ClientId, Partition};

use super::cause::{in_brackets, step_words};
use super::{Causality, Cause};
use crate::narrate::{ReplayedTrace, is_up, listed, log_of, or_none, partition_state, work};

/// Maximum depth of a tree, including the root.
const LEVELS: usize = 6;

/// A path that does not exist in this scenario.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PathError {
    /// The path as given.
    pub path: String,
    /// The unknown part of the path.
    pub part: String,
    /// Valid values for that part.
    pub expected: Vec<String>,
}

impl fmt::Display for PathError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "`{}` in `{}` names nothing; expected one of: {}",
            self.part,
            self.path,
            self.expected.join(", ")
        )
    }
}

impl std::error::Error for PathError {}

/// A step in the tree of causes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Branch {
    /// Step number.
    pub step: usize,
    /// Links to the step above it.
    pub how: Vec<Cause>,
    /// Its own causes.
    pub causes: Vec<Branch>,
    /// Whether its causes are omitted, because they appear elsewhere in the tree or are too deep.
    pub cut: bool,
}

/// Explanation of a value at the end of a replayed trace.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Why {
    pub path: String,
    /// The value at the end.
    pub value: String,
    /// The value before its last change, if it changed.
    pub before: Option<String>,
    /// The last step that changed it. `None` if it still has its initial value.
    pub root: Option<Branch>,
}

#[derive(Clone, Copy)]
enum Path {
    Committed(Partition, Field),
    Believed(BrokerId, Partition, Field),
    Life(BrokerId),
    Client(ClientId, ClientField),
}

#[derive(Clone, Copy)]
enum Field {
    Isr,
    Leader,
    Epoch,
    Role,
    Log,
    End,
    HighWatermark,
}

#[derive(Clone, Copy)]
enum ClientField {
    Leader,
    Work,
}

const FIELDS: [(&str, Field); 7] = [
    ("isr", Field::Isr),
    ("leader", Field::Leader),
    ("epoch", Field::Epoch),
    ("role", Field::Role),
    ("log", Field::Log),
    ("leo", Field::End),
    ("hw", Field::HighWatermark),
];
/// The controller has only the first three fields.
const COMMITTED_FIELDS: usize = 3;

/// Explains the value at a path at the end of the replayed trace. Examples: `broker2.t-0.isr`, `controller.t-0.leader`,
/// `broker1.life`, `c1.leader`.
///
/// # Errors
/// Fails if the path does not exist in this scenario. The error names the unknown part and the valid values.
pub fn why(replayed: &ReplayedTrace<'_>, causality: &Causality, path: &str) -> Result<Why, PathError> {
    let parsed = parse(replayed, path)?;
    let mut texts = vec![parsed.read(replayed, 0)];
    replayed.walk(1..=replayed.last(), |replayed, step, _| {
        texts.push(parsed.read(replayed, step.number))
    });
    let writer = (1..=replayed.last()).rev().find(|step| texts[*step] != texts[step - 1]);
    let mut seen = BTreeSet::new();
    Ok(Why {
        path: path.into(),
        value: texts[replayed.last()].clone(),
        before: writer.map(|step| texts[step - 1].clone()),
        root: writer.map(|step| grow(causality, step, Vec::new(), 1, &mut seen)),
    })
}

fn grow(causality: &Causality, step: usize, how: Vec<Cause>, level: usize, seen: &mut BTreeSet<usize>) -> Branch {
    let known = !seen.insert(step);
    let found = causality.causes(step);
    if known || level == LEVELS {
        return Branch {
            step,
            how,
            causes: Vec::new(),
            cut: !found.is_empty(),
        };
    }
    // Keeps only direct causes. A cause of another cause appears below that one.
    let direct = |earlier: &usize| {
        !found
            .iter()
            .any(|(other, _)| causality.happens_before(*earlier, *other))
    };
    let direct: Vec<_> = found.iter().filter(|(earlier, _)| direct(earlier)).collect();
    let causes = direct
        .iter()
        .map(|(earlier, how)| grow(causality, *earlier, how.to_vec(), level + 1, seen));
    Branch {
        step,
        how,
        causes: causes.collect(),
        cut: false,
    }
}

fn parse(replayed: &ReplayedTrace<'_>, path: &str) -> Result<Path, PathError> {
    let config = replayed.config();
    let unknown = |part: &str, expected: Vec<String>| PathError {
        path: path.into(),
        part: part.into(),
        expected,
    };
    let (subject, rest) = path.split_once('.').unwrap_or((path, ""));
    if let Some(client) = config
        .client_ids()
        .find(|id| config.clients[usize::from(id.0)].name == subject)
    {
        return match rest {
            "leader" => Ok(Path::Client(client, ClientField::Leader)),
            "work" => Ok(Path::Client(client, ClientField::Work)),
            rest => Err(unknown(rest, vec!["leader".into(), "work".into()])),
        };
    }
    let broker = config.broker_ids().find(|id| format!("broker{id}") == subject);
    if broker.is_none() && subject != "controller" {
        let brokers = config.broker_ids().map(|id| format!("broker{id}"));
        let clients = config.clients.iter().map(|client| client.name.clone());
        return Err(unknown(
            subject,
            brokers.chain(["controller".into()]).chain(clients).collect(),
        ));
    }
    if let (Some(id), "life") = (broker, rest) {
        return Ok(Path::Life(id));
    }
    // Topic names can contain dots, so the field follows the last dot.
    let (name, field) = rest.rsplit_once('.').unwrap_or((rest, ""));
    let partition = config
        .all_partitions()
        .find(|partition| config.partition_name(*partition) == name);
    let Some(partition) = partition else {
        return Err(unknown(
            name,
            config
                .all_partitions()
                .map(|partition| config.partition_name(partition))
                .collect(),
        ));
    };
    let fields = if broker.is_some() {
        &FIELDS[..]
    } else {
        &FIELDS[..COMMITTED_FIELDS]
    };
    match (fields.iter().find(|(name, _)| *name == field), broker) {
        (Some((_, field)), Some(id)) => Ok(Path::Believed(id, partition, *field)),
        (Some((_, field)), None) => Ok(Path::Committed(partition, *field)),
        (None, _) => Err(unknown(field, fields.iter().map(|(name, _)| (*name).into()).collect())),
    }
}

impl Path {
    /// Returns the value after `after` steps, in words.
    fn read(self, replayed: &ReplayedTrace<'_>, after: usize) -> String {
        match self {
            Self::Committed(partition, field) => {
                let Some(state) = partition_state(replayed, partition, after) else {
                    return "nothing".into();
                };
                match field {
                    Field::Isr => listed(&state.isr),
                    Field::Leader => or_none(state.leader),
                    Field::Epoch => state.leader_epoch.0.to_string(),
                    Field::Role | Field::Log | Field::End | Field::HighWatermark => String::new(),
                }
            }
            Self::Believed(id, partition, field) => believed(replayed, id, partition, field, after),
            Self::Life(id) => if is_up(replayed, id, after) { "up" } else { "down" }.into(),
            Self::Client(id, field) => {
                let Some(Value::Client(client)) = replayed.value(Slot::Client(id), after) else {
                    return String::new();
                };
                match (field, &client.work) {
                    (ClientField::Leader, _) => or_none(client.leader.map(|(leader, _)| leader)),
                    (
                        ClientField::Work,
                        Work::Producer {
                            sending: Some(sending), ..
                        },
                    ) => {
                        format!("sending {}", sending.records[0])
                    }
                    (ClientField::Work, other) => work(replayed.config(), other),
                }
            }
        }
    }
}

fn believed(replayed: &ReplayedTrace<'_>, id: BrokerId, partition: Partition, field: Field, after: usize) -> String {
    let log = log_of(replayed, id, partition, after);
    let Some(Value::Replica(replica)) = replayed.value(Slot::Replica(id, partition), after) else {
        return "no replica".into();
    };
    let log_text = |text: fn(&models::state::log::Log) -> String| log.map_or_else(String::new, text);
    match (field, &replica.role) {
        (Field::Isr, Role::Leader(leading)) => listed(&leading.isr),
        (Field::Isr, Role::Follower(_) | Role::Offline) => match replayed.value(Slot::Image(id), after) {
            Some(Value::Image(image)) => image
                .0
                .partition(partition)
                .map_or_else(|| "unknown".into(), |state| listed(&state.isr)),
            Some(_) | None => "unknown".into(),
        },
        (Field::Leader, Role::Leader(_)) => id.to_string(),
        (Field::Leader, Role::Follower(following)) => or_none(following.leader),
        (Field::Leader, Role::Offline) => "none".into(),
        (Field::Epoch, _) => replica.leader_epoch.0.to_string(),
        (Field::Role, Role::Leader(_)) => "leader".into(),
        (Field::Role, Role::Follower(_)) => "follower".into(),
        (Field::Role, Role::Offline) => "offline".into(),
        (Field::Log, _) => log_text(|log| log.batches().iter().map(ToString::to_string).collect()),
        (Field::End, _) => log_text(|log| log.end().to_string()),
        (Field::HighWatermark, _) => log_text(|log| log.high_watermark().to_string()),
    }
}

impl Why {
    /// Returns the tree as text, with causes indented below their effects.
    pub fn text(&self, replayed: &ReplayedTrace<'_>) -> String {
        let value = if self.value.is_empty() { "empty" } else { &self.value };
        match (&self.root, &self.before) {
            (Some(root), before) => {
                let before = before.as_deref().filter(|before| !before.is_empty()).unwrap_or("empty");
                let mut text = format!("{} is {value}; it was {before} before step {}\n", self.path, root.step);
                root.write(replayed, 0, &mut text);
                text
            }
            (None, _) => format!("{} is {value}, as at the beginning\n", self.path),
        }
    }
}

impl Branch {
    fn write(&self, replayed: &ReplayedTrace<'_>, level: usize, text: &mut String) {
        let words = step_words(replayed, self.step);
        let how = in_brackets(replayed, &self.how);
        let more = if self.cut { " .." } else { "" };
        *text += &format!(
            "{:indent$}step {}  {words}{more}{how}\n",
            "",
            self.step,
            indent = 2 + 2 * level
        );
        self.causes
            .iter()
            .for_each(|cause| cause.write(replayed, level + 1, text));
    }
}
