//! `sim plan recover`: why partitions have no leader, and which brokers to start first.

use std::collections::BTreeMap;

use autopsy::{Answer, History, Options};
use models::decisions::partition_change::Choice;
use serde_json::{Value, json};
use sim_advisor::import::{Files, ImportResult};
use sim_advisor::plan::recover::{Case, Recovery, Start, recover, recover_by};
use sim_advisor::rules::{copy_rules, untried};
use sim_text::input::spelling::listed;
use sim_tools::tools::view::TopicView;

use super::cluster::read;
use crate::args::Recover;
use crate::commands::Call;
use crate::evidence::ClusterEvidence;
use crate::exit::{CallError, CommandResult, expected_if};
use crate::file_kind::File;
use crate::process::output::{Output, counted, grouped};
use crate::report::{Report, each};
use crate::{input, live, pasted};

/// Number of partitions that a line lists.
const NAMES_MAX: usize = 3;
/// Number of groups of partitions that the answer lists.
const ROWS_MAX: usize = 20;

pub fn run(call: &mut Call<'_>, args: &Recover) -> CommandResult {
    let mut evidence = ClusterEvidence::of(&args.layout);
    let (mut topics, imported): (Vec<_>, _) = match live::read(&mut evidence, &args.live)? {
        Some(snapshot) => {
            let (topics, imported) = live::import(call, &mut evidence, &snapshot)?;
            (topics.into_iter().map(|topic| topic.view).collect(), imported)
        }
        None => outage(call, &mut evidence, &args.layout)?,
    };
    sim_advisor::import::add_unclean_default(&imported.scenario, &mut topics);
    call.out.gaps.extend(untried(&imported.scenario, &topics));
    let overruling = evidence
        .autopsy
        .as_ref()
        .filter(|answer| answer.obstacle_to_starts().is_some());
    let plan = match overruling {
        Some(answer) => recover_by(&topics, &imported.scenario, &answer.start_first),
        None => recover(&topics, &imported.scenario)?,
    };
    let warnings = if overruling.is_some() {
        Vec::new()
    } else {
        warnings(&plan)
    };
    let exit = expected_if(plan.cases.is_empty());
    let report = RecoveryPlan {
        plan,
        imported,
        warnings,
    };
    evidence.advise(call, &report, exit, Answer::obstacle_to_starts)
}

/// A plan with its assumptions and warnings.
struct RecoveryPlan {
    plan: Recovery,
    imported: ImportResult,
    warnings: Vec<String>,
}

impl Report for RecoveryPlan {
    const SCHEMA: &'static str = "sim.plan.recover/1";

    fn text(&self, out: &mut Output) {
        match self.plan.cases.is_empty() {
            true => print_led(out, &self.plan),
            false => print(out, &self.plan, &self.imported.assumed, &self.warnings),
        }
    }

    /// # JSON: sim.plan.recover/1
    ///
    /// The answer of `sim plan recover`.
    ///
    /// - `preset`, `assumed`, `warnings`: The release, the assumptions and the warnings of the plan.
    /// - `partitions`, `without_leader`: The number of all partitions, and of those without a leader.
    /// - `order`, `later`: Each `broker` to start in turn, and the other stopped brokers.
    /// - `below_min_isr`: The partitions that have a leader but refuse writes.
    /// - `cases`: The sets of partitions that lack a leader for the same reason.
    fn json(&self) -> Value {
        let plan = &self.plan;
        json!({
            "preset": self.imported.scenario.preset,
            "partitions": plan.partitions,
            "without_leader": plan.cases.iter().map(|case| case.partitions.len()).sum::<usize>(),
            "order": each(&plan.order, |(broker, partitions)| json!({ "broker": broker, "partitions": partitions })),
            "later": plan.later,
            "below_min_isr": plan.below_min_isr,
            "cases": each(&plan.cases, case_json),
            "assumed": self.imported.assumed,
            "warnings": self.warnings,
        })
    }
}

/// Returns the topics of a table or of a scenario, and the cluster in this state.
fn outage(
    call: &mut Call<'_>,
    evidence: &mut ClusterEvidence,
    given: &str,
) -> Result<(Vec<TopicView>, ImportResult), CallError> {
    let text = input::tables(given)?;
    let Some(text) = text.filter(|text| File::of(text) != Some(File::Scenario)) else {
        let given = read(call, given)?;
        let mut files = Files::default();
        files.set_preset(&given.base.preset);
        for (switch, value) in &given.base.switches {
            files.set_switch(switch, &value.to_string());
        }
        files.add_views(&given.topics);
        let mut imported = files.scenario("recover").map_err(CallError::io)?;
        imported.assumed.clear();
        copy_rules(&given.base, &mut imported.scenario);
        call.out.gaps.extend(untried(&given.base, &[]));
        return Ok((given.topics, imported));
    };
    let topics = pasted::topics(given, &text)?.topics.into_iter().map(|topic| topic.view);
    let mut imported = input::imported(given, &text, &call.settings)?;
    imported.scenario = live::apply_overrides_to_import(imported.scenario, given, call)?;
    if evidence.autopsy.is_none() {
        let options = Options {
            preset: models::rules::preset(&imported.scenario.preset),
            ..Options::default()
        };
        let mut history = History::of_table(given, &text, &options)?;
        history.set_rules(imported.scenario.rules_in_force()?);
        evidence.autopsy = Some(Answer::of(&history));
    }
    call.out.gaps.extend(imported.scenario.gaps());
    Ok((topics.collect(), imported))
}

fn warnings(plan: &Recovery) -> Vec<String> {
    let has_no_isr = plan.cases.iter().any(|case| case.state.isr.is_empty());
    let mut warnings = Vec::new();
    if plan.forgets_elr && has_no_isr {
        warnings.push(
            "do not set min.insync.replicas before all partitions have a leader: this release then forgets the eligible \
             replicas, and starting their brokers no longer helps (docs/findings/min-isr.md)"
                .to_owned(),
        );
    }
    let others = plan.cases.iter().filter(|case| !case.is_confirmed);
    let others: Vec<&String> = others.flat_map(|case| &case.partitions).collect();
    if !others.is_empty() {
        let partitions = listed(&others, NAMES_MAX);
        warnings.push(format!(
            "the simulated cluster elects other leaders than the rules say: {partitions}"
        ));
    }
    warnings
}

/// Prints the answer for a table in which all partitions have a leader.
fn print_led(out: &mut Output, plan: &Recovery) {
    out.line("all partitions have a leader");
    print_refusing(out, plan);
    if !plan.later.is_empty() {
        let down = listed(&plan.later, usize::MAX);
        writeln!(out, "Start the brokers that are down, in any order: {down}.");
    }
}

fn print_refusing(out: &mut Output, plan: &Recovery) {
    if !plan.below_min_isr.is_empty() {
        writeln!(
            out,
            "Writes with acks=all fail until more replicas are in sync: {}.",
            listed(&plan.below_min_isr, NAMES_MAX)
        );
    }
}

fn print(out: &mut Output, plan: &Recovery, assumed: &[String], warnings: &[String]) {
    let without: usize = plan.cases.iter().map(|case| case.partitions.len()).sum();
    writeln!(
        out,
        "{} of {} without a leader\n",
        grouped(without),
        counted(plan.partitions, "partition")
    );
    if plan
        .cases
        .iter()
        .any(|case| case.state.replicas.len() > 1 && !case.starts.is_empty())
    {
        out.line(
            "A table does not show whether a log is whole, and the followers cut theirs to that of the first leader.",
        );
        out.line("So copy the folders of these partitions on all replicas before any start, and let the command `autopsy` compare them.\n");
    }
    for (at, (broker, partitions)) in plan.order.iter().enumerate() {
        let next = if at == 0 { "First start" } else { "Then start" };
        let get = if *partitions == 1 { "gets" } else { "get" };
        let partitions = counted(*partitions, "partition");
        writeln!(out, "{next} broker {broker}: {partitions} {get} a leader.");
    }
    if !plan.later.is_empty() {
        let later = listed(&plan.later, usize::MAX);
        writeln!(out, "Start the others afterwards: {later}.");
    }
    print_refusing(out, plan);
    let mut rows = vec![
        ["  partitions", "no leader, because", "start", "lost records"]
            .map(str::to_owned)
            .to_vec(),
    ];
    let mut groups: BTreeMap<(String, String, String), Vec<&String>> = BTreeMap::new();
    for case in &plan.cases {
        let starts: Vec<u32> = case.starts.iter().map(|start| start.broker).collect();
        let starts = match starts.is_empty() {
            true => "-".to_owned(),
            false => listed(&starts, NAMES_MAX),
        };
        let group = groups.entry((reason(case), starts, loss(case))).or_default();
        group.extend(&case.partitions);
    }
    let more = groups.len().saturating_sub(ROWS_MAX);
    for ((reason, starts, loss), partitions) in groups.into_iter().take(ROWS_MAX) {
        rows.push(vec![
            format!("  {}", listed(partitions, NAMES_MAX)),
            reason,
            starts,
            loss,
        ]);
    }
    out.line("");
    out.list(&rows);
    if more > 0 {
        let more = counted(more, "more group");
        writeln!(out, "  {more}: `--format json` lists all");
    }
    print_unclean(out, plan);
    out.line("");
    if plan.cases.iter().all(|case| case.is_confirmed) {
        out.line("simulated  each start, and each unclean election, gives the leaders that this plan expects");
    }
    assumed.iter().for_each(|text| writeln!(out, "assumed    {text}"));
    warnings.iter().for_each(|text| writeln!(out, "warning    {text}"));
}

/// Returns the reason why a partition has no leader.
fn reason(case: &Case) -> String {
    let state = &case.state;
    let of = |ids: &[u32]| listed(ids, usize::MAX);
    match (&state.isr[..], &state.elr[..], &state.last_known_elr[..]) {
        ([], [], []) => "no replica is known to have all records".to_owned(),
        ([], [], last) => format!("no replica is eligible, and the last leader is down: {}", of(last)),
        ([], elr, _) => format!("no replica is in sync, and the eligible ones are down: {}", of(elr)),
        (isr, ..) if isr.iter().all(|id| state.down.contains(id)) => {
            format!("all replicas in sync are down: {}", of(isr))
        }
        (isr, ..) => format!(
            "replicas in sync run, but cannot lead: {}. Look at their log directories",
            of(isr)
        ),
    }
}

/// Returns what an election after the best start can lose.
fn loss(case: &Case) -> String {
    let words = match case.starts.first() {
        None => "see below",
        Some(Start {
            after_clean: Some(Choice::Clean),
            after_crash: Some(Choice::Clean),
            ..
        }) => "none, unless it has lost power or its disk",
        Some(Start {
            after_clean: Some(Choice::Clean),
            after_crash: Some(_),
            ..
        }) => "those that its disk lacks, such as the unflushed ones after a crash",
        Some(Start { after_crash: None, .. }) => "those that its disk lacks; after a crash, start the next one, too",
        Some(Start { .. }) => "those that were not on its disk yet",
    };
    words.to_owned()
}

/// Prints what to do if the brokers cannot start.
fn print_unclean(out: &mut Output, plan: &Recovery) {
    let Some(case) = plan.cases.iter().find(|case| case.unclean.is_some()) else {
        return;
    };
    let (topic, number) = case.partitions[0].rsplit_once('-').expect("a partition has a number");
    let leader = case.unclean.expect("the case has this leader");
    let only = match case.starts.is_empty() {
        true => "Only",
        false => "If these brokers cannot start, only",
    };
    for text in [
        format!("\n{only} an unclean election helps. It loses all records that the new leader lacks."),
        format!("It takes the first running replica: for {topic}-{number}, broker {leader}. The table does not show which replica has the most records."),
        "Give the command `autopsy` this table and the folder of the partition from each replica. It compares their leader epochs, then their last valid batches,".to_owned(),
        "and prints the steps that elect the best one without harm to the quorum or to other partitions.".to_owned(),
    ] {
        out.line(text);
    }
}

fn word(choice: Choice) -> &'static str {
    match choice {
        Choice::Clean => "clean",
        Choice::LastKnown => "last-known",
        Choice::Unclean => "unclean",
    }
}

/// # JSON: sim.plan.recover/1
///
/// Each of `cases` has these keys.
///
/// - `partitions`, `reason`: Its partitions, and why they have no leader.
/// - `starts`: The election that follows the start of each `broker`, in `after_clean_shutdown` and `after_crash`. It is `clean`,
///   `last-known`, `unclean` or null.
/// - `confirmed`: Whether the simulation agrees.
/// - `unclean_leader`: The broker that an unclean election would choose now.
fn case_json(case: &Case) -> Value {
    let starts = each(&case.starts, |start| {
        let (clean, crash) = (start.after_clean.map(word), start.after_crash.map(word));
        json!({ "broker": start.broker, "after_clean_shutdown": clean, "after_crash": crash })
    });
    json!({
        "partitions": case.partitions,
        "reason": reason(case),
        "starts": starts,
        "unclean_leader": case.unclean,
        "confirmed": case.is_confirmed,
    })
}
