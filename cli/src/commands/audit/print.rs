//! Prints the answer of `sim audit` as text.

use std::collections::BTreeSet;

use scenarios::diagnosis::answer::text::{Line, under};
use scenarios::diagnosis::answer::{Outcome, phrases};
use scenarios::diagnosis::known::bug_name;
use sim_advisor::audit::{Answer, FaultKind, Impact, Question, Weakness};
use sim_advisor::survival::{Advice, Table};
use sim_core::words::{counted, joined, labelled_list, prose_list, truncated_list};
use sim_formats::scenario::schema::{Acks, Control, Faults};
use sim_text::input::quote::quoted;
use sim_tools::tools::view::{MIN_INSYNC_REPLICAS, TopicView};

use super::{AuditReport, Layout, fewest};
use crate::process::output::{Output, Verbosity};
use crate::racks;

/// Number of partitions that a line lists.
const NAMES_MAX: usize = 3;
/// Number of tables without `-v`.
const TABLES_MAX: usize = 3;

pub(super) fn print(out: &mut Output, audited: &AuditReport<'_>) {
    let AuditReport { args, survival, .. } = audited;
    let cluster = &audited.layout.cluster;
    out.line(Line::Prose("verdict", audited.summary().join(" ")));
    under("ignored", audited.layout.ignored.clone(), Line::Prose).for_each(|line| out.line(line));
    if audited.single.names.is_empty() {
        return;
    }
    let is_verbose = out.verbosity >= Verbosity::Verbose;
    let label = if audited.reassignment.is_some() {
        "afterwards"
    } else {
        "cluster"
    };
    let mut lines = vec![Line::Prose(label, survival.description(cluster))];
    match &audited.reassignment {
        Some(reassignment) => {
            lines.push(Line::Prose("", survival.verdict().join(" ")));
            lines.extend(reassignment.lines());
        }
        None => lines.extend(failures(audited, if is_verbose { usize::MAX } else { TABLES_MAX })),
    }
    lines.extend(under("assumed", assumptions(audited), Line::Prose));
    if cluster.base.has_own_levels() {
        lines.push(Line::Prose(
            "features",
            sim_advisor::plan::rollout::summary(&cluster.base.levels()),
        ));
    }
    lines.extend(under("warning", audited.warnings.clone(), Line::Prose));
    if audited.reassignment.is_none() {
        lines.extend(races(audited));
    }
    lines.extend(
        audited
            .trace
            .iter()
            .map(|file| Line::Whole("replay", format!("sim replay {}", quoted(file)))),
    );
    if audited.single.already.contains_key(&Impact::Leader) {
        lines.push(Line::Whole(
            "recover",
            format!("sim plan recover {}{}", quoted(&args.layout), audited.release_flag),
        ));
    }
    lines.iter().for_each(|line| out.line(line));
    if audited.has_second_table(out) {
        fewest::print(out, audited);
    }
}

/// Returns the tables with their reason, their advice and the bugs.
fn failures(audited: &AuditReport<'_>, tables_max: usize) -> Vec<Line> {
    let survival = &audited.survival;
    let cluster = &audited.layout.cluster;
    let mut lines = Vec::new();
    for table in survival.tables.iter().take(tables_max) {
        lines.push(Line::Bare(String::new()));
        if audited.answered.len() > 1 {
            lines.push(Line::Bare(format!(
                "{}: {}",
                truncated_list(&table.partitions, NAMES_MAX),
                table.settings()
            )));
        }
        lines.extend(table.lines(cluster, survival));
        lines.extend(in_a_row(audited, table));
    }
    lines.push(Line::Bare(String::new()));
    if let Some(more @ 1..) = survival.tables.len().checked_sub(tables_max) {
        lines.push(Line::Prose(
            "more",
            format!(
                "-v has {} for partitions that are no weaker",
                counted(more, "further table")
            ),
        ));
    }
    lines.extend(survival.why(cluster).map(|why| Line::Prose("cause", why)));
    lines.extend(under("try", survival.advice.iter().map(Advice::sentence), Line::Prose));
    lines.extend(under(
        "bugs",
        survival.bugs.iter().map(Outcome::possibility),
        Line::Prose,
    ));
    lines
}

/// Returns the row for the fewest faults, one after the other, that lose a record, unless the rows above have them.
fn in_a_row(audited: &AuditReport<'_>, table: &Table) -> Option<Line> {
    let answered = audited
        .answered
        .iter()
        .find(|one| one.group.partitions[0] == table.partitions[0])?;
    let fate = match &answered.answer_to(Question::Loss).0 {
        Answer::Fewest(weakness) if weakness.faults.len() > 1 => {
            format!("LOST by {}", phrases::spent(&budget(weakness)))
        }
        Answer::Survives(_) if table.condition.in_sync > usize::from(audited.args.max_faults) => {
            format!("not tried: add --max-faults {}", table.condition.in_sync)
        }
        _ => return None,
    };
    Some(Table::line("all replicas, one by one", "stop", &fate))
}

fn budget(weakness: &Weakness) -> Faults {
    let number = |kind| weakness.faults.iter().filter(|fault| fault.kind == kind).count() as u8;
    Faults {
        kill: number(FaultKind::Kill),
        power: number(FaultKind::Power),
        wipe: number(FaultKind::Wipe),
        ..Faults::default()
    }
}

/// Says what the input does not show about racks and voters.
fn assumed_placement(audited: &AuditReport<'_>) -> Vec<String> {
    let Layout { cluster, is_pasted, .. } = &audited.layout;
    let control = &audited.single.control;
    let mut all = Vec::new();
    let count = racks::count(&audited.args.racks);
    let is_unplaced = cluster
        .voters
        .as_ref()
        .is_none_or(|voters| !voters.unplaced().is_empty());
    if is_unplaced && !cluster.racks.is_empty() || audited.has_third_site() {
        all.push("the controllers keep their majority when a rack fails, which needs three sites; `--voters 101=a,102=a,103=b` places them".to_owned());
    } else if cluster.voters.is_none() && !matches!(cluster.base.control, Control::ZooKeeper { .. }) {
        all.push("no broker is also a controller; `--voters 1,2,3` names those that are".to_owned());
    }
    if count.is_some() && *is_pasted {
        all.push(format!(
            "the racks are {}",
            truncated_list(cluster.racks.iter().map(|(id, rack)| format!("{id}={rack}")), 6)
        ));
    }
    if !cluster.racks.is_empty() && !control.unplaced_brokers.is_empty() {
        all.push(format!(
            "no rack has {}, which `--racks` lacks",
            labelled_list("broker", &control.unplaced_brokers)
        ));
    }
    all
}

/// Says what the input does not show.
pub(super) fn assumptions(audited: &AuditReport<'_>) -> Vec<String> {
    let Layout {
        cluster,
        is_pasted,
        implied,
        ..
    } = &audited.layout;
    let mut all = [audited.layout.assumed.clone(), assumed_placement(audited)].concat();
    if let Some(moved) = &audited.reassignment
        && !moved.unknown_brokers.is_empty()
    {
        all.push(format!(
            "the cluster also has {}",
            labelled_list("broker", &moved.unknown_brokers)
        ));
    }
    if cluster.base.preset == "zk-0.8.1" {
        all.push(
            "the settings for the ISR and for elections work, although Kafka has them only from 0.8.2 on".to_owned(),
        );
    }
    let is_silent =
        |topic: &&TopicView| *is_pasted && topic.configs.iter().all(|config| config.name != MIN_INSYNC_REPLICAS);
    let silent: Vec<&String> = cluster
        .topics
        .iter()
        .filter(is_silent)
        .map(|topic| &topic.name)
        .collect();
    if !silent.is_empty() {
        all.push(format!(
            "min.insync.replicas=1 for {}: the table shows no value; `--min-isr` sets it",
            truncated_list(silent, NAMES_MAX)
        ));
    }
    let mut partitions = cluster.topics.iter().flat_map(|topic| &topic.partitions);
    if partitions.clone().any(|row| row.isr.len() < row.replicas.len()) {
        all.push("replicas outside the ISR have crashed".to_owned());
    }
    let knows_elr = partitions.any(|row| !row.elr.is_empty())
        || audited.args.live.bootstrap_server.is_some()
        || cluster.base.switches.contains_key("elr")
        || cluster.base.has_own_levels();
    if audited.layout.is_release_guessed {
        all.push(format!(
            "release {}, by the columns of the table; `--release` names yours",
            cluster.base.preset
        ));
    } else if (*is_pasted || audited.layout.is_of_containers) && audited.release.has_elr && !knows_elr {
        all.push("eligible leader replicas (ELR) are on, as in a new cluster; `--release` names an older one, and `--features` takes `kafka-features describe`".to_owned());
    }
    if *is_pasted
        && audited.reassignment.is_none()
        && cluster.topics.iter().all(|topic| topic.name != "__consumer_offsets")
    {
        all.push("nothing about consumer groups: they need __consumer_offsets, which the table lacks".to_owned());
    }
    if !implied.topics.is_empty() {
        all.push(format!(
            "{}: as the settings would create them",
            truncated_list(implied.topics.iter().map(|topic| &topic.name), NAMES_MAX)
        ));
    }
    all
}

/// Returns the value of `--racks` that places the brokers of `tour` like the replicas of a table.
fn placement(audited: &AuditReport<'_>, table: &Table) -> Option<String> {
    let replicas = table.condition.replicas.iter();
    let racks: Vec<Option<&String>> = replicas.map(|id| audited.layout.cluster.racks.get(id)).collect();
    let count = BTreeSet::from_iter(racks.iter().flatten()).len();
    if count == 0 {
        return None;
    }
    let is_in_turn = racks
        .iter()
        .enumerate()
        .all(|(at, rack)| rack.is_some() && *rack == racks[at % count]);
    if is_in_turn || racks::count(&audited.args.racks).is_some() {
        return Some(count.to_string());
    }
    let named = (1..)
        .zip(racks)
        .filter_map(|(id, rack): (u32, _)| Some(format!("{id}={}", rack?)));
    Some(quoted(&joined(named, ",")).to_string())
}

/// Returns the search for a partition like the weakest one, because a table has no producer.
fn races(audited: &AuditReport<'_>) -> Vec<Line> {
    let cluster = &audited.layout.cluster;
    let Some(table) = audited.survival.tables.iter().find(|table| table.condition.in_sync > 1) else {
        return Vec::new();
    };
    let condition = &table.condition;
    let settings = [
        (
            condition.replicas.len() != 3,
            format!("replication.factor={}", condition.replicas.len()),
        ),
        (
            condition.min_isr != 2,
            format!("{MIN_INSYNC_REPLICAS}={}", condition.min_isr),
        ),
        (
            condition.acks != Acks::All,
            format!("acks={}", u8::from(condition.acks == Acks::One)),
        ),
        (
            condition.is_unclean != cluster.base.is_unclean_by_default(),
            format!("unclean.leader.election.enable={}", condition.is_unclean),
        ),
        (condition.is_flushed, "flush.messages=1".to_owned()),
        (
            cluster.base.has_own_levels() && !audited.release.has_elr,
            "elr=off".to_owned(),
        ),
    ];
    let settings = settings
        .into_iter()
        .filter(|(differs, _)| *differs)
        .map(|(_, setting)| setting);
    let switches = cluster
        .base
        .switches
        .iter()
        .map(|(name, value)| format!("{name}={value}"));
    let settings = settings.chain(switches).map(|setting| format!(" --set {setting}"));
    let faults = match placement(audited, table) {
        None => "--faults cut=1,crash=1".to_owned(),
        Some(racks) => format!("--racks {racks} --faults rack-cut=1,rack-power=1"),
    };
    let command = format!(
        "sim explore tour --release {}{} {faults}",
        cluster.base.preset,
        joined(settings, "")
    );
    let bugs = prose_list(audited.survival.races.iter().map(|name| bug_name(name)), "or");
    let mut text = "not searched here".to_owned();
    if !bugs.is_empty() {
        text += &format!(". In one, the bug {bugs} may lose a record");
    }
    if !audited.args.voters.is_empty() {
        text += ". This search has controllers of its own";
    }
    vec![Line::Prose("races", text + ":"), Line::Whole("", command)]
}
