//! Makes a script with the writes, commands and faults of a trace, in their order. Unlike a plan, it forces no message.

use std::collections::BTreeSet;

use models::config::ClientKind;
use models::message::Command as Order;
use models::state::broker::Stage;
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, Node};
use models::terms::{Event as Fault, Timer};
use sim_core::Action;
use sim_explain::narrate::{ReplayedTrace, Step, metadata_change, short};
use sim_formats::scenario::event::Event;
use sim_formats::scenario::schema::{Client, Scenario};
use sim_tools::command::Command;

use super::setup::refuse;
use crate::Error;

/// Returns the scenario of a trace, with a script. It has no switches, because the jars decide which bugs Kafka has.
///
/// # Errors
/// If no command causes one of its faults.
pub fn scenario_of(original: &Scenario, replayed: &ReplayedTrace<'_>) -> Result<Scenario, Error> {
    script_by_step(original, replayed, &[]).map(|(scenario, _)| scenario)
}

/// Also returns the length of the script at the start and after each step. The writes that a broker refuses are left out, except in
/// the steps `refusals`.
pub(super) fn script_by_step(
    original: &Scenario,
    replayed: &ReplayedTrace<'_>,
    refusals: &[usize],
) -> Result<(Scenario, Vec<usize>), Error> {
    let recovery = original.unclean_recovery();
    refuse(Vec::from_iter(
        recovery.map(|_| "an unclean recovery, which no release has".to_owned()),
    ))?;
    let mut ends = vec![0];
    let mut scenario = Scenario {
        switches: Default::default(),
        faults: Default::default(),
        prelude: None,
        ..original.clone()
    };
    if !scenario.script.is_empty() {
        return Ok((scenario, ends));
    }
    // Transactions and sequence numbers need their own producers, which write at their own pace.
    let scripts_writes = replayed.config().coordination.is_none() && replayed.config().senders.is_empty();
    scenario
        .clients
        .retain(|client| !scripts_writes || !matches!(client, Client::Producer { .. }));
    let mut lacking = Vec::new();
    let mut written = BTreeSet::new();
    let mut paused = BTreeSet::new();
    replayed.walk(1..=replayed.last(), |replayed, step, _| {
        let mut lines = Vec::new();
        match cause(replayed, step, &mut paused) {
            Some(line) => lines.extend(line),
            None => lacking.push(format!(
                "step {} of this trace ({})",
                step.number,
                short(replayed, step)
            )),
        }
        let is_refusal = refusals.contains(&step.number);
        let is_new = |line: &String| scripts_writes && written.insert((line.clone(), is_refusal));
        lines.extend(writes(replayed, step, is_refusal).into_iter().filter(is_new));
        let change = metadata_change(replayed, step);
        if let Some((before, after)) = &change {
            let (back, still) = paused
                .iter()
                .partition(|id| !before.is_live(**id) && after.is_live(**id));
            paused = still;
            lines.extend(back.iter().map(|id| format!("docker unpause kafka{id}")));
        }
        scenario
            .script
            .extend(lines.into_iter().map(|command| Event::Run { command, at: None }));
        scenario
            .script
            .extend(change.map(|_| Event::Settle { label: None, at: None }));
        ends.push(scenario.script.len());
    });
    refuse(lacking).map(|()| (scenario, ends))
}

/// Returns the commands that cause a step, or `None` if there are none. What Kafka does by itself needs no command.
fn cause(replayed: &ReplayedTrace<'_>, step: &Step, paused: &mut BTreeSet<BrokerId>) -> Option<Vec<String>> {
    let line = match &step.action {
        Action::Command(Node::Client(_), _) | Action::Command(_, Order::Relay(..)) => return Some(Vec::new()),
        Action::Environment(Fault::Merge(_) | Fault::AddReplica(..) | Fault::AddClient(_)) => return Some(Vec::new()),
        Action::Fire(_, Timer::Session(id)) if is_running(replayed, step, *id) && paused.insert(*id) => {
            format!("docker pause kafka{id}")
        }
        Action::Deliver(_) | Action::DeliverOverdue(_) | Action::Fire(..) => return Some(Vec::new()),
        action => match (Command::of_action(replayed.config(), action), action) {
            (Some(command), _) => command.to_string(),
            (None, Action::Environment(fault)) => {
                return replayed.config().parts_of(*fault).iter().map(line_of).collect();
            }
            (None, _) => return None,
        },
    };
    Some(vec![line])
}

/// Returns true if a broker has started, and runs. The session that ends during a start is that of the last process.
fn is_running(replayed: &ReplayedTrace<'_>, step: &Step, id: BrokerId) -> bool {
    let life = replayed.value(Slot::Life(id), step.number - 1);
    matches!(life, Some(Value::Life(life)) if life.stage == Stage::Serving && !life.timers.is_frozen())
}

fn line_of(fault: &Fault) -> Option<String> {
    let name = |node: &Node| match node {
        Node::Broker(id) => Some(format!("kafka{id}")),
        Node::Voter(id) => Some(format!("kafka{}", id.0)),
        Node::ZooKeeper => Some("zookeeper".to_owned()),
        Node::Server(id) => Some(format!("zookeeper{}", id.0)),
        Node::Controller | Node::Client(_) => None,
    };
    Some(match fault {
        Fault::Kill(id) => format!("docker kill kafka{id}"),
        Fault::Power(id) => format!(".power kafka{id}"),
        Fault::PowerAll => ".power all".to_owned(),
        Fault::Wipe(id) => format!(".disk wipe kafka{id}"),
        Fault::Cut(from, to) => format!(".cut {} {}", name(from)?, name(to)?),
        Fault::CutOneWay(from, to) => format!(".cut {} {} one-way", name(from)?, name(to)?),
        Fault::Heal(from, to) => format!(".heal {} {}", name(from)?, name(to)?),
        Fault::Reset(from, to, _) => format!(".reset {} {}", name(from)?, name(to)?),
        Fault::KillZooKeeper(id) => format!("docker kill zookeeper{}", id.0),
        Fault::StartZooKeeper(id) => format!("docker start zookeeper{}", id.0),
        Fault::KillController(id) => format!("docker kill kafka{}", id.0),
        Fault::WipeController(id) => format!(".disk wipe kafka{}", id.0),
        Fault::PowerController(id) => format!(".power kafka{}", id.0),
        Fault::StopController(id) => format!("docker stop kafka{}", id.0),
        Fault::StartController(id) => format!("docker start kafka{}", id.0),
        Fault::PauseController(id) => format!("docker pause kafka{}", id.0),
        Fault::ResumeController(id) => format!("docker unpause kafka{}", id.0),
        _ => return None,
    })
}

/// Returns a command for each record that a leader appends or refuses in a step.
fn writes(replayed: &ReplayedTrace<'_>, step: &Step, is_refusal: bool) -> Vec<String> {
    let mut lines = Vec::new();
    if let Some((Node::Broker(id), Node::Client(client), request)) = step.received() {
        // A retry that the trace does not allow would hide an error, and could store the record twice.
        let retries = match &replayed.config().clients[usize::from(client.0)].kind {
            ClientKind::Producer(producer) if producer.retries == 0 || is_refusal => " --with retries=0",
            ClientKind::Producer(_) | ClientKind::Consumer(_) => "",
        };
        for (partition, records, acks) in request
            .batches()
            .iter()
            .filter(|batch| is_refusal || step.changes(Slot::Log(id, batch.0)))
        {
            let topic = &replayed.config().topic_of(*partition).name;
            let number = replayed.config().placed(*partition).number;
            lines.extend(records.iter().map(|record| {
                format!(
                    ".produce {topic}-{number} --with acks={}{retries} {record}",
                    acks.text()
                )
            }));
        }
    }
    lines
}
