//! Repeats the commands of a recording on a real cluster, with the same times between them.

use std::time::{Duration, Instant};

use sim_formats::recording::{Block, ClientRun, Content, Disk, Head, Mode, Part, Recording};
use sim_tools::command::Command;
use sim_tools::command::client::ClientCommand;
use sim_tools::command::process::{ProcessChange, ProcessCommand};

use super::complete;
use crate::cluster::{self, Cluster, Runtime, guard};
use crate::{Error, WaitLimit};

/// Returns the name of a recording without its release: `unclean-kraft` for `unclean-kraft-4.3`.
pub fn experiment(head: &Head) -> &str {
    let is_release = |end: &str| end.contains('.') && end.chars().all(|sign| sign == '.' || sign.is_ascii_digit());
    let parts = head.name.rsplit_once('-').filter(|(_, end)| is_release(end));
    parts.map_or(&head.name, |(stem, _)| stem)
}

/// Returns why a recording cannot be repeated on a release.
pub fn obstacle(recording: &Recording, release: (u32, u32)) -> Option<String> {
    let head = &recording.head;
    let nodes = [&head.brokers[..], &head.controllers].concat();
    let flushes = head.settings.iter().any(|(key, _)| key.contains("flush"));
    let of_block = |block: &Block| {
        let why = match &block.content {
            Content::Process(ProcessCommand::Change(ProcessChange::PowerLoss, ..)) if flushes => {
                Some("a power loss cannot spare the flushed records".to_owned())
            }
            Content::Process(ProcessCommand::RestartAs(_, program))
                if program.release.is_some() && release != head.version.line() =>
            {
                Some("an upgrade is repeated only from its own first release".to_owned())
            }
            Content::Process(command) => cluster::unsupported_change(command, &nodes).map(str::to_owned),
            Content::Command(run) if run.words.program == "kafka-storage" => None,
            Content::Command(run) => cluster::unsupported_tool(&run.words),
            Content::Client(run) => {
                let why = run.action().and_then(cluster::unsupported_client).map(str::to_owned);
                why.or_else(|| run.commands.iter().find_map(guard::of_command))
            }
            Content::Relabel { .. } => Some("a disk of another cluster is not made".to_owned()),
            Content::DiskLine(_) => Some("the experiments with damaged disks are not repeated".to_owned()),
            Content::Unparsed { why, .. } => Some(why.clone()),
            _ => None,
        };
        why.map(|why| format!("line {}: {why}", block.line))
    };
    let of_mode = cluster::unsupported_mode(head.mode, release).map(str::to_owned);
    let of_setting = || cluster::reserved_setting(head).map(|key| format!("the cluster sets {key} itself"));
    of_mode
        .or_else(of_setting)
        .or_else(|| guard::of_settings(&head.settings))
        .or_else(|| recording.blocks.iter().find_map(of_block))
}

/// Repeats a recording, and returns the cluster with its new transcript. `text` is the text of the recording.
///
/// # Errors
/// If a command cannot be repeated, or the user interrupts.
pub fn run(runtime: &Runtime, recording: &Recording, text: &str, patience: WaitLimit) -> Result<Cluster, Error> {
    let old = &recording.head;
    let version = runtime.head("", Mode::Kraft, &[]).version;
    let head = Head {
        name: format!("{}-{}.{}", experiment(old), version.major, version.minor),
        version,
        sentence: format!("the steps of {}", old.name),
        ..old.clone()
    };
    let mut cluster = Cluster::new(runtime, head, 1, patience)?;
    let (lines, mut last): (Vec<&str>, Option<(Duration, Instant)>) = (text.lines().collect(), None);
    for (index, block) in recording.blocks.iter().enumerate() {
        let is_storage = matches!(&block.content, Content::Command(run) if run.words.program == "kafka-storage");
        if is_storage
            || matches!(
                block.content,
                Content::Observed(_) | Content::Remark(_) | Content::LogLine { .. }
            )
        {
            continue;
        }
        let (at, is_start) = (Duration::from_micros(block.at.as_us()), starts(block));
        if let Some((before, began)) = last {
            patience.pass(at.saturating_sub(before).saturating_sub(began.elapsed()))?;
        }
        // The first starts take as long as they need.
        last = (last.is_some() || !is_start).then(|| (at, Instant::now()));
        let line = lines.get(block.line - 1).and_then(|line| line.split_once("] "));
        let is_known = recording.blocks[..index]
            .iter()
            .any(|earlier| is_same_file(earlier, block));
        let done = act(&mut cluster, block, line.map_or("", |(_, rest)| rest), is_known);
        done.map_err(|why| Error::new(format!("line {}: {why}", block.line)))?;
    }
    Ok(cluster)
}

fn starts(block: &Block) -> bool {
    matches!(
        block.content,
        Content::Process(ProcessCommand::Change(ProcessChange::Start, ..))
    )
}

/// Returns true if two blocks are parts of one look at a log.
fn is_same_file(earlier: &Block, later: &Block) -> bool {
    match (&earlier.content, &later.content) {
        (Content::Disk(Disk::Metadata(_)), Content::Disk(Disk::Metadata(_))) => true,
        (
            Content::Disk(Disk::Log { node, partition, .. }),
            Content::Disk(Disk::Log {
                node: other,
                partition: again,
                ..
            }),
        ) => (node, partition) == (other, again) && earlier.line + 1 == later.line,
        _ => false,
    }
}

/// Repeats a block whose first line is `line`. A part of a log that is shown already is not shown again.
fn act(cluster: &mut Cluster, block: &Block, line: &str, is_shown: bool) -> Result<(), Error> {
    match &block.content {
        Content::Process(command) => {
            drop(cluster.execute(&Command::Process(command.clone()))?);
            complete(cluster, command)?;
            if starts(block) {
                cluster.settle()?;
            }
        }
        Content::Command(run) => drop(cluster.tool(&run.words)?),
        Content::Client(run) => client(cluster, run, line)?,
        Content::Disk(_) if is_shown => {}
        Content::Disk(Disk::Log { node, partition, .. }) => cluster.show_log(*node, partition),
        Content::Disk(Disk::LeaderEpochs { node, partition, .. }) => cluster.show_epochs(*node, partition),
        Content::Disk(Disk::Checkpoint { node, .. }) => {
            let name = line.split([' ', ':']).find(|word| word.ends_with("-checkpoint"));
            cluster.show_checkpoint(*node, name.unwrap_or_default());
        }
        Content::Disk(Disk::Znode { path, .. }) => drop(cluster.show_znode(path)?),
        Content::Disk(Disk::Metadata(_)) => cluster.show_metadata(),
        _ => {}
    }
    Ok(())
}

/// Repeats the action of a client, and writes its line with the new result.
fn client(cluster: &mut Cluster, run: &ClientRun, line: &str) -> Result<(), Error> {
    let Some(ClientCommand::Produce(produce)) = run.action() else {
        return run
            .commands
            .iter()
            .try_for_each(|command| cluster.execute(command).map(drop));
    };
    let began = cluster.transcript.now();
    let action = |sign| line.rsplit_once(sign).map_or(line, |(action, _)| action);
    if run.part != Part::Answered {
        cluster.send(produce)?;
    }
    let block = match run.part {
        Part::Sent => line.to_owned(),
        Part::Answered => format!(
            "{}: answered {}",
            action(": answered "),
            cluster.results(produce)?.concat()
        ),
        Part::Whole if produce.batches_of.is_some() => {
            let acknowledged = cluster
                .results(produce)?
                .iter()
                .filter(|result| result.contains('@'))
                .count();
            format!("{} -> {acknowledged} acknowledged", action(" -> "))
        }
        Part::Whole => format!("{} -> {}", action(" -> "), cluster.results(produce)?.concat()),
    };
    cluster.transcript.add_at(began, block);
    Ok(())
}
