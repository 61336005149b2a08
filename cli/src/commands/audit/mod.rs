//! `sim audit`: the single brokers that may fail, and the fewest faults that stop the partitions of a cluster or lose their
//! records.

mod json;
mod layout;
mod print;
mod results;

use serde_json::Value;
use sim_advisor::audit::{
    Answer, Change, Condition, Effects, Group, Limits, Question, Release, Voters, answers, groups,
    single_failures_with, warnings,
};
use sim_diagnosis::answer::{SearchEnd, SearchGoal};
use sim_text::input::diagnostic::Kind;

use super::Call;
use crate::args::Audit;
use crate::evidence::ClusterEvidence;
use crate::exit::{CallError, CommandResult};
use crate::process::interrupt;
use crate::process::jobs::in_parallel;
use crate::process::output::Output;
use crate::report::Report;
use crate::{input, traces};
use results::{AuditReport, ChangeResult, GroupResult, Layout};

pub fn run(call: &mut Call<'_>, args: &Audit) -> CommandResult {
    call.settings.flag("out", args.out.clone());
    traces::check_folder(&call.settings)?;
    let mut evidence = ClusterEvidence::of(&args.layout);
    let mut layout = layout::read(call, &mut evidence, args)?;
    if let Some(file) = &args.features {
        let text = input::text(file, Kind::Layout, input::TABLE_BYTES_MAX)?;
        layout.base = input::with_features(layout.base, file, &text, &call.settings, call.out)?;
    }
    sim_advisor::import::add_unclean_default(&layout.base, &mut layout.topics);
    call.out
        .gaps
        .extend(sim_advisor::rules::untried(&layout.base, &layout.topics));
    let voters = voters(args, &layout, evidence.autopsy.as_ref())?;
    let single = single_failures_with(
        &layout.base,
        &layout.topics,
        args.min_isr(),
        &layout.racks,
        voters.as_ref(),
    )?;
    let release = Release::of(&layout.base)?;
    let groups = groups(&layout.topics, args.min_isr());
    let answered = answer_questions(call, args, &layout, groups, single.brokers.len())?;
    let is_partial = !sim_advisor::rules::untried_mechanisms(&layout.base, &layout.topics).is_empty();
    let audited = AuditReport {
        args,
        folder: call.settings.out().to_owned(),
        warnings: warnings(&layout.topics, args.min_isr()),
        layout,
        release,
        single,
        answered,
    };
    let ending = SearchEnd::complete_if(!audited.single.names.is_empty() && !is_partial);
    let exit = SearchGoal::NoFinding.exit(ending, interrupt::is_requested());
    evidence.advise(call, &audited, exit, autopsy::Answer::obstacle)
}

/// Returns the voters of `--voters`, or else those of a scenario.
fn voters(args: &Audit, layout: &Layout, autopsy: Option<&autopsy::Answer>) -> Result<Option<Voters>, CallError> {
    let seen = autopsy
        .iter()
        .flat_map(|answer| &answer.nodes)
        .filter(|node| node.is_voter);
    let seen: Vec<(u32, Option<String>)> = seen.map(|node| (node.id.0, None)).collect();
    let given = if args.voters.is_empty() { &seen } else { &args.voters };
    if given.is_empty() {
        return Ok((!layout.is_pasted).then(|| Voters::of(&layout.base, &layout.racks)));
    }
    let named = Voters::named(&layout.base, given, &layout.topics, &layout.racks);
    named
        .map(Some)
        .map_err(|why| CallError::usage(format!("--voters: {why}")).help("name each voter once, with one rack"))
}

/// Answers all questions about each group, and about each change of it. Several threads take the next condition each.
fn answer_questions(
    call: &mut Call<'_>,
    args: &Audit,
    layout: &Layout,
    groups: Vec<Group>,
    brokers: usize,
) -> Result<Vec<GroupResult>, CallError> {
    let limits = Limits {
        faults_max: usize::from(args.max_faults),
        kinds: args.kinds(),
    };
    let mut jobs: Vec<(usize, Option<Change>, Condition)> = Vec::new();
    for (at, group) in groups.iter().enumerate() {
        jobs.push((at, None, group.condition.clone()));
        let changes = args.fixes.then(|| Change::all(&group.condition)).into_iter().flatten();
        jobs.extend(changes.map(|change| (at, Some(change), change.apply(&group.condition))));
    }
    let answer = |(at, _, condition): &(usize, Option<Change>, Condition)| {
        answers(
            &layout.base,
            (&groups[*at].partitions[0], condition),
            &limits,
            &Question::WITH_STOPS,
        )
    };
    let mut found = in_parallel(&jobs, call.settings.jobs(), answer)
        .into_iter()
        .zip(&jobs)
        .peekable();
    let mut answered = Vec::new();
    for (at, group) in groups.iter().enumerate() {
        let mut own = Vec::new();
        while let Some((found, (_, change, _))) = found.next_if(|(_, (of, ..))| *of == at) {
            let Some(found) = found else { return Ok(answered) };
            own.push((*change, found?));
        }
        let mut own = own.into_iter();
        let (_, as_it_is) = own.next().expect("each group has a job");
        let changes = own.filter_map(|(change, answers)| {
            let change = change?;
            let effects = Effects::of(change, &as_it_is, &answers, brokers);
            Some(ChangeResult {
                change,
                answers,
                effects,
            })
        });
        let mut changes: Vec<ChangeResult> = changes.collect();
        changes.sort_by(|one, other| one.effects.compare(&other.effects));
        answered.push(GroupResult {
            answers: save_traces(call, group, as_it_is)?,
            group: group.clone(),
            changes,
        });
    }
    Ok(answered)
}

/// Saves the traces of the answers.
fn save_traces(
    call: &Call<'_>,
    group: &Group,
    answers: Vec<Answer>,
) -> Result<Vec<(Answer, Option<String>)>, CallError> {
    let folder = call.settings.out().to_owned();
    let mut saved = Vec::new();
    for (question, answer) in Question::WITH_STOPS.into_iter().zip(answers) {
        let trace = answer.weakness().and_then(|weakness| weakness.trace.as_ref());
        let name = format!("{}-{}", group.partitions[0], question.name());
        let file = trace.map(|trace| traces::keep_quietly(trace, &folder, &name));
        let file = file.transpose()?;
        saved.push((answer, file));
    }
    Ok(saved)
}

impl Report for AuditReport<'_> {
    const SCHEMA: &'static str = "sim.audit/1";

    fn text(&self, out: &mut Output) {
        print::print(out, self);
    }

    fn json(&self) -> Value {
        json::json(self)
    }
}
