//! A shell script that repeats a trace on a real cluster in containers, as far as commands can do it.

use std::collections::BTreeSet;
use std::fmt::{Display, Write};

use models::config::Config;
use models::fact::Fact;
use models::message::Command as Order;
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, Node, Partition, RecordId};
use models::terms::{Acks, Event, Records, Timer};
use sim_core::Action;
use sim_explain::narrate::{ReplayedTrace, Step, metadata_change, short};
use sim_formats::names::name;
use sim_formats::scenario::schema::Scenario;
use sim_tools::command::{Command, Input, Words};
use sim_tools::ids::TopicPartition;

/// The addresses of all brokers, as a word of the script.
const SERVERS: &str = "\"$BOOT\"";

const HEAD: &str = r#"set -eu
: "${SIM_EXPORT_CLUSTER:?set it to disposable, because this script stops brokers and loses records}"
[ "$SIM_EXPORT_CLUSTER" = disposable ] || exit 2
BOOT="${BOOT:-localhost:9092,localhost:9093,localhost:9094}"   # all brokers
trap 'kill $(jobs -p) 2>/dev/null || :' EXIT
until_seen() { # pattern command...
  pattern=$1; shift
  for _ in $(seq 60); do timeout 20 "$@" 2>/dev/null | grep -Eq "$pattern" && return; sleep 1; done
  echo "not seen: $pattern" >&2; exit 1
}
"#;

/// How well a command repeats a step.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fidelity {
    /// The command does the same.
    Exact,
    /// The cluster does it by itself, and the script waits. Or something else has the same effect.
    Likely,
    /// No command does it from outside.
    Manual,
}

/// The commands of a step.
struct Part {
    step: usize,
    title: String,
    fidelity: Fidelity,
    commands: String,
}

/// Converts the steps of a trace one after the other.
struct Script<'t, 'c> {
    replayed: &'t ReplayedTrace<'c>,
    parts: &'t mut Vec<Part>,
    /// Brokers that are suspended because their session ends.
    suspended: &'t mut BTreeSet<BrokerId>,
    /// The first records of all batches that were sent.
    sent: &'t mut BTreeSet<RecordId>,
}

/// Returns the script for the trace with this name. Returns `None` if the trace has groups or transactions, because no Kafka
/// tool repeats their requests.
pub fn of_trace(name: &str, scenario: &Scenario, replayed: &ReplayedTrace<'_>) -> Option<String> {
    if replayed.config().coordination.is_some() {
        return None;
    }
    let (mut parts, mut suspended, mut sent) = (Vec::new(), BTreeSet::new(), BTreeSet::new());
    replayed.walk(1..=replayed.last(), |replayed, step, _| {
        let mut script = Script {
            replayed,
            parts: &mut parts,
            suspended: &mut suspended,
            sent: &mut sent,
        };
        script.step(step);
    });
    let count = |wanted: Fidelity| parts.iter().filter(|part| part.fidelity == wanted).count();
    let (exact, likely, manual) = (count(Fidelity::Exact), count(Fidelity::Likely), count(Fidelity::Manual));
    // A line break in the name of the file would end the comment.
    let name = name.replace(char::is_control, " ");
    let mut text = format!(
        "#!/bin/sh\n# The trace {name} on containers kafka1, kafka2, ...: {exact} steps exact, {likely} likely, {manual} manual.\n\
         # Short timeouts make it quick: broker.session.timeout.ms, replica.lag.time.max.ms.\n{HEAD}",
    );
    text += &topics(replayed.config(), scenario);
    for part in &parts {
        let fidelity = match part.fidelity {
            Fidelity::Exact => "exact",
            Fidelity::Likely => "likely",
            Fidelity::Manual => "manual: no command does this from outside",
        };
        let (step, title, commands) = (part.step, &part.title, &part.commands);
        // Writing to a text never fails.
        let _ = write!(text, "\n# step {step}  {title}   [{fidelity}]\n{commands}\n");
    }
    text += &records(replayed);
    Some(text)
}

/// Returns the commands that create the topics with the replicas and settings of the scenario.
fn topics(config: &Config, scenario: &Scenario) -> String {
    let topics = scenario.topics.iter();
    let created = topics.filter_map(|topic| topic.creation(config));
    let lines: String = created.map(|command| command.script(SERVERS) + "\n").collect();
    format!("\n# the topics of the scenario\n{lines}")
}

/// Returns the commands that compare the acknowledged records with those that consumers read.
fn records(replayed: &ReplayedTrace<'_>) -> String {
    let facts = replayed.steps().iter().flat_map(Step::facts);
    let acked = facts.filter_map(|(_, fact)| match fact {
        Fact::Acked { partition, records, .. } => Some((replayed.config().topic_of(*partition).name.clone(), records)),
        _ => None,
    });
    let (mut names, mut topics) = (Vec::new(), BTreeSet::new());
    for (topic, records) in acked {
        names.extend(records.iter().map(ToString::to_string));
        topics.insert(topic);
    }
    let mut text = format!(
        "\necho \"acknowledged: {}\"\necho \"consumers read:\"\n",
        names.join(" ")
    );
    for topic in topics {
        let words = Words::new("kafka-console-consumer", ["--topic", &topic, "--from-beginning"]);
        let _ = writeln!(
            text,
            "{} 2>/dev/null || :",
            words.with("--timeout-ms", 10_000).script(SERVERS)
        );
    }
    text
}

impl Script<'_, '_> {
    fn add(&mut self, step: &Step, fidelity: Fidelity, commands: String) {
        self.parts.push(Part {
            step: step.number,
            title: short(self.replayed, step),
            fidelity,
            commands,
        });
    }

    fn step(&mut self, step: &Step) {
        match &step.action {
            // The messages of clients count, and the cluster makes its own snapshots.
            Action::Command(Node::Client(_), _) | Action::Command(_, Order::Relay(..)) => {}
            Action::Environment(Event::Merge(_) | Event::Snapshot(_)) => {}
            Action::Environment(Event::AddReplica(..) | Event::AddClient(_) | Event::AddBroker(_)) => {}
            Action::Command(_, order) => self.cause(step, order),
            Action::Environment(event) => self.cause(step, event),
            Action::Fire(_, Timer::Session(id)) => self.expire(step, *id),
            Action::Deliver(_) | Action::DeliverOverdue(_) | Action::Fire(..) => {}
        }
        self.write(step);
        self.resume(step);
        self.await_leaders(step);
        self.await_responses(step);
    }

    /// Adds the command that causes an order or a fault. Without one, the script asks its user to cause it.
    fn cause(&mut self, step: &Step, what: &dyn Display) {
        let Some(command) = Command::of_action(self.replayed.config(), &step.action) else {
            return self.add(
                step,
                Fidelity::Manual,
                format!("echo \"now: {what}, then press Enter\"; read -r _"),
            );
        };
        let wake = match step.action {
            Action::Environment(Event::Kill(id) | Event::Stop(id)) if self.suspended.remove(&id) => {
                self.line(Event::Resume(id)) + "\n"
            }
            _ => String::new(),
        };
        self.add(step, Fidelity::Exact, wake + &command.script(SERVERS));
    }

    /// Returns the line that changes a process.
    fn line(&self, event: Event) -> String {
        let command = Command::of_action(self.replayed.config(), &Action::Environment(event));
        command.expect("each change of a process has a command").script(SERVERS)
    }

    /// Ends the session of a broker. A broker that runs is suspended until the cluster accepts it again.
    fn expire(&mut self, step: &Step, id: BrokerId) {
        let life = self.replayed.value(Slot::Life(id), step.number - 1);
        let runs = matches!(life, Some(Value::Life(life)) if life.is_up() && !life.timers.is_frozen());
        if runs && self.suspended.insert(id) {
            self.add(step, Fidelity::Likely, self.line(Event::Pause(id)));
        }
    }

    /// Resumes suspended brokers that are accepted again.
    fn resume(&mut self, step: &Step) {
        let Some((before, after)) = metadata_change(self.replayed, step) else {
            return;
        };
        let returns = |id: &BrokerId| !before.is_live(*id) && after.is_live(*id);
        let returned: Vec<BrokerId> = self.suspended.iter().copied().filter(returns).collect();
        for id in returned {
            self.suspended.remove(&id);
            self.add(step, Fidelity::Likely, self.line(Event::Resume(id)));
        }
    }

    /// Sends the records that a leader appends in this step. The producer waits for its response in the background.
    fn write(&mut self, step: &Step) {
        if let Some((Node::Broker(id), Node::Client(_), msg)) = step.received() {
            msg.batches().iter().for_each(|batch| self.write_batch(step, id, batch));
        }
    }

    fn write_batch(&mut self, step: &Step, id: BrokerId, (partition, records, acks): &(Partition, &Records, Acks)) {
        let is_appended = step.changes(Slot::Log(id, *partition));
        let Some(first) = records.first().filter(|first| is_appended && self.sent.insert(**first)) else {
            return;
        };
        let topic = &self.replayed.config().topic_of(*partition).name;
        let words = Words::new("kafka-console-producer", ["--topic", topic]);
        let words = Words {
            inputs: records.iter().map(|record| Input::Line(record.to_string())).collect(),
            is_background: true,
            ..words.with("--producer-property", format!("acks={}", acks.text()))
        };
        let command = format!("{}\np{}=$!", words.script(SERVERS), first.0);
        self.add(step, Fidelity::Exact, command);
    }

    fn await_responses(&mut self, step: &Step) {
        let acked = step.facts().filter_map(|(_, fact)| match fact {
            Fact::Acked { records, .. } => records.first().copied(),
            _ => None,
        });
        let acked: Vec<RecordId> = acked.filter(|first| self.sent.contains(first)).collect();
        for first in acked {
            self.add(step, Fidelity::Likely, format!("wait \"$p{}\"", first.0));
        }
    }

    /// Waits for each leader that the step elects.
    fn await_leaders(&mut self, step: &Step) {
        let Some((before, after)) = metadata_change(self.replayed, step) else {
            return;
        };
        let changed = after.partitions().filter_map(|(partition, state)| {
            let old = before.partition(partition)?.leader;
            let new = state.leader.filter(|new| Some(*new) != old)?;
            Some((name(self.replayed.config(), partition), new))
        });
        let changed: Vec<_> = changed.collect();
        for (TopicPartition { topic, partition }, leader) in changed {
            self.parts.push(Part {
                step: step.number,
                title: format!("broker {leader} leads {topic}-{partition}"),
                fidelity: Fidelity::Likely,
                commands: format!(
                    "until_seen 'Partition: {partition}[[:space:]]+Leader: {leader}' {}",
                    Words::new("kafka-topics", ["--describe", "--topic", &topic]).script(SERVERS)
                ),
            });
        }
    }
}
