//! `sim plan recover`: why partitions have no leader, and the steps that the planner of `sim autopsy` finds.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use autopsy::world::{Moment, table};
use autopsy::{Answer, History, Options};
use models::terms::Choice;
use models::terms::ids::BrokerId;
use scenarios::diagnosis::answer::Verdict;
use scenarios::diagnosis::answer::text::Line;
use serde_json::{Value, json};
use sim_advisor::import::{Files, ImportResult};
use sim_advisor::plan::recover::{Case, Recovery, recover, recover_by};
use sim_advisor::rules::{copy_rules, untried};
use sim_core::words::{counted, grouped, truncated_list};
use sim_tools::tools::KafkaRelease;
use sim_tools::tools::describe::{Filter, describe};
use sim_tools::tools::view::TopicView;

use super::cluster::read;
use crate::args::Recover;
use crate::commands::Call;
use crate::evidence::ClusterEvidence;
use crate::exit::{CallError, CommandResult};
use crate::file_kind::File;
use crate::process::output::Output;
use crate::report::{Report, each};
use crate::{evidence, input, live, pasted};

/// Number of partitions that a line lists.
const NAMES_MAX: usize = 3;
/// Number of groups of partitions, and of steps, that the answer lists.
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
    let answer = evidence.autopsy.as_ref().expect("each kind of input gets an autopsy");
    let (mut plan, warnings) = if answer.obstacle_to_starts().is_some() {
        (recover_by(&topics, &imported.scenario, &answer.start_first), Vec::new())
    } else {
        let plan = recover(&topics, &imported.scenario)?;
        let warnings = warnings(&plan);
        (plan, warnings)
    };
    plan.order
        .retain(|(id, _)| !answer.keep_stopped.contains(&BrokerId(*id)));
    let has_leaders = plan.cases.is_empty();
    let (verdict, summary) = judge(&plan, answer, evidence.doubt());
    let exit = verdict.exit();
    let report = RecoveryPlan {
        verdict,
        summary,
        plan,
        imported,
        warnings,
        answer,
    };
    // The leaders in logs can be out of date, and so they are no all-clear.
    let has_failed_node = answer.nodes.iter().any(|node| node.error.is_some());
    let is_troubled = answer.verdict > autopsy::Verdict::Degraded || has_failed_node;
    if has_leaders && is_troubled && answer.time.is_some() && answer.obstacle_to_starts().is_none() {
        return evidence.advise(call, &report, exit, |_| Some("the files do not show a healthy cluster"));
    }
    evidence.advise(call, &report, exit, Answer::obstacle_to_starts)
}

/// Returns the verdict, and the sentence that follows its word.
fn judge(plan: &Recovery, answer: &Answer, doubt: Option<&str>) -> (Verdict, String) {
    let leaderless: usize = plan.cases.iter().map(|case| case.partitions.len()).sum();
    if leaderless > 0 {
        let all = counted(plan.partitions, "partition");
        return (
            Verdict::Outage,
            format!("{} of {all} without a leader", grouped(leaderless)),
        );
    }

    let (verdict, rest) = match doubt {
        _ if !plan.below_min_isr.is_empty() => (Verdict::Outage, "but not all accept writes".to_owned()),
        _ if answer.verdict > autopsy::Verdict::Degraded => {
            (evidence::verdict(answer), "but trouble remains".to_owned())
        }
        Some(doubt) => (Verdict::Inconclusive, format!("but {doubt}")),
        None => (Verdict::Available, "and accept writes".to_owned()),
    };
    (verdict, format!("all partitions have a leader, {rest}"))
}

/// A plan with its assumptions and warnings.
struct RecoveryPlan<'a> {
    verdict: Verdict,
    summary: String,
    plan: Recovery,
    imported: ImportResult,
    warnings: Vec<String>,
    answer: &'a Answer,
}

impl Report for RecoveryPlan<'_> {
    const SCHEMA: &'static str = "sim.plan.recover/1";

    fn verdict(&self) -> Option<Verdict> {
        Some(self.verdict)
    }

    fn text(&self, out: &mut Output) {
        out.line(Line::Prose("verdict", format!("{}: {}", self.verdict, self.summary)));
        let has_outage = !self.plan.cases.is_empty();
        if has_outage {
            print_cases(out, &self.plan);
        }
        print_refusing(out, &self.plan);
        let grave = self
            .answer
            .partitions
            .iter()
            .filter(|trouble| trouble.verdict >= autopsy::Verdict::AtRisk);
        grave.take(ROWS_MAX).for_each(|trouble| out.line(&trouble.sentence));
        if !self.answer.advice.is_empty() {
            out.line("\nWhat to do now");
        }
        for step in self.answer.advice.iter().take(ROWS_MAX) {
            writeln!(out, "  {}", step.replace('\n', "\n      "));
        }
        if let Some(more @ 1..) = self.answer.advice.len().checked_sub(ROWS_MAX) {
            writeln!(out, "  {}: `--format json` lists all", counted(more, "more step"));
        }
        if !self.answer.check_first.is_empty() {
            out.line("  To ask again, give a folder with this table and those files.");
        }
        if has_outage {
            out.line("");
            self.imported
                .assumed
                .iter()
                .for_each(|text| writeln!(out, "assumed    {text}"));
            self.warnings.iter().for_each(|text| writeln!(out, "warning    {text}"));
        }
    }

    /// # JSON: sim.plan.recover/1
    ///
    /// The answer of `sim plan recover`.
    ///
    /// - `preset`, `assumed`, `warnings`: The release, the assumptions and the warnings of the plan.
    /// - `partitions`, `without_leader`: The number of all partitions, and of those without a leader.
    /// - `advice`, `check_first`, `keep_stopped`: The steps, and the brokers that must not start yet, as in `sim autopsy`.
    /// - `order`, `later`: Each `broker` that the partitions wait for, and the other stopped brokers. A start in this order keeps the
    ///   records only if these logs are whole, so follow `advice`.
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
            "advice": self.answer.advice,
            "check_first": self.answer.check_first,
            "keep_stopped": self.answer.keep_stopped,
        })
    }
}

/// Returns the topics of a table or of a scenario, and the cluster in this state.
fn outage(
    call: &mut Call<'_>,
    evidence: &mut ClusterEvidence,
    given: &str,
) -> Result<(Vec<TopicView>, ImportResult), CallError> {
    let text = match input::tables(given) {
        Err(_) if Path::new(given).is_dir() => Some(table_of_folder(given, evidence)?),
        text => text?,
    };
    let Some(text) = text.filter(|text| File::of(text) != Some(File::Scenario)) else {
        let given = read(call, given, None)?;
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
        // The newest tool prints all columns.
        let release = KafkaRelease::of_preset(models::rules::NEWEST).expect("the newest preset is a release");
        let table = describe(&given.topics, Filter::None, &BTreeSet::new(), release.dialect()).stdout_text();
        evidence.autopsy = Some(autopsy_of(&given.base.name, &table, &imported)?);
        return Ok((given.topics, imported));
    };
    let topics = pasted::topics(given, &text)?.topics.into_iter().map(|topic| topic.view);
    let mut imported = input::imported(given, &text, &call.settings)?;
    imported.scenario = live::apply_overrides_to_import(imported.scenario, given, call)?;
    if evidence.autopsy.is_none() {
        evidence.autopsy = Some(autopsy_of(given, &text, &imported)?);
    }
    call.out.gaps.extend(imported.scenario.gaps());
    Ok((topics.collect(), imported))
}

/// Returns the table in a folder without logs, or else an error that names the files to add.
fn table_of_folder(given: &str, evidence: &mut ClusterEvidence) -> Result<String, CallError> {
    let history = History::read(&[given.into()], &Options::default())?;
    let answer = evidence.autopsy.insert(Answer::of(&history));
    let missing = answer.unproven.join(" ");
    let help = format!("start no broker yet; `sim autopsy` names the trouble. {missing}");
    table(&history, Moment::End).map_err(|why| CallError::io(why.to_string()).help(help))
}

fn autopsy_of(name: &str, table: &str, imported: &ImportResult) -> Result<Answer, CallError> {
    let options = Options {
        preset: models::rules::preset(&imported.scenario.preset),
        ..Options::default()
    };
    let mut history = History::of_table(name, table, &options)?;
    history.set_rules(imported.scenario.rules_in_force()?);
    Ok(Answer::of(&history))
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
        let partitions = truncated_list(&others, NAMES_MAX);
        warnings.push(format!(
            "the simulated cluster elects other leaders than the rules say: {partitions}"
        ));
    }
    warnings
}

fn print_refusing(out: &mut Output, plan: &Recovery) {
    if !plan.below_min_isr.is_empty() {
        writeln!(
            out,
            "Writes with acks=all fail until more replicas are in sync: {}.",
            truncated_list(&plan.below_min_isr, NAMES_MAX)
        );
    }
}

fn print_cases(out: &mut Output, plan: &Recovery) {
    let mut rows = vec![vec!["  partitions".to_owned(), "no leader, because".to_owned()]];
    let mut groups: BTreeMap<String, Vec<&String>> = BTreeMap::new();
    for case in &plan.cases {
        groups.entry(reason(case)).or_default().extend(&case.partitions);
    }
    let more = groups.len().saturating_sub(ROWS_MAX);
    for (reason, partitions) in groups.into_iter().take(ROWS_MAX) {
        rows.push(vec![format!("  {}", truncated_list(partitions, NAMES_MAX)), reason]);
    }
    out.list(&rows);
    if more > 0 {
        let more = counted(more, "more group");
        writeln!(out, "  {more}: `--format json` lists all");
    }
}

/// Returns the reason why a partition has no leader.
fn reason(case: &Case) -> String {
    let state = &case.state;
    let of = |ids: &[u32]| truncated_list(ids, usize::MAX);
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

fn word(choice: Choice) -> &'static str {
    match choice {
        Choice::Clean => "clean",
        Choice::LastKnown => "last-known",
        Choice::Unclean | Choice::BestLog => "unclean",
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
