//! Prints a run or a search on whole servers.

use std::collections::BTreeSet;
use std::time::Duration;

use real::confirm::Confirmation;
use real::confirm::plan::{Plan, Symptom};
use real::servers::answer::{Criteria, summary, verdict_of_plan};
use real::servers::saved::Reproduction;
use real::servers::{Durations, Journal, Outcome, PartitionState, Played};
use scenarios::diagnosis::answer::text::Line;
use scenarios::diagnosis::answer::{Answer, Cause, Exit, Verdict};
use scenarios::diagnosis::known;
use serde_json::{Value, json};
use sim_steps::judge::OneOrder;

use crate::answers::outcomes;
use crate::answers::steps::{losses, verdict_of};
use crate::process::output::Output;
use crate::report::{Report, each};

/// The label of the row for an exception.
pub const EXCEPTION: &str = "exception";

pub struct ServersReport {
    pub exit: Exit,
    verdict: Verdict,
    summary: String,
    /// The first line of the text, if the summary alone would mislead.
    headline: Option<String>,
    cluster: String,
    /// Why a saved run no longer reproduces.
    misfit: Option<String>,
    /// The run that is shown. A search without a harm has none.
    journal: Option<Journal>,
    /// Whether the text has only the titles of a plan's steps and the changes of its partitions.
    pub is_brief: bool,
    outcomes: Vec<Outcome>,
    unchecked: Vec<String>,
    partitions: Vec<PartitionState>,
    durations: Option<Durations>,
    pub rows: Vec<(&'static str, String)>,
    /// The runs of a search, and the file to which it has saved the one that is shown.
    pub runs: Vec<Played>,
    pub saved: Option<String>,
}

impl ServersReport {
    fn new(verdict: Verdict, summary: String, cluster: String) -> Self {
        Self {
            exit: verdict.exit(),
            verdict,
            summary,
            headline: None,
            cluster,
            misfit: None,
            journal: None,
            is_brief: false,
            outcomes: Vec::new(),
            unchecked: Vec::new(),
            partitions: Vec::new(),
            durations: None,
            rows: Vec::new(),
            runs: Vec::new(),
            saved: None,
        }
    }

    pub fn of_plan(plan: &Plan, confirmation: &Confirmation, journal: Journal) -> Self {
        let summary = match confirmation {
            Confirmation::Seen(text) => format!("{}: {text}", Verdict::Seen),
            Confirmation::NotSeen(text) => format!("{}: {text}", Verdict::NotSeen),
            Confirmation::NotForced(at) | Confirmation::Disturbed(at) => {
                format!("{}: in step {}, {}", Verdict::NotForced, at.step, at.why)
            }
        };
        let verdict = verdict_of_plan(plan, confirmation);
        let cluster = cluster_of(&journal);
        let mut headline = match verdict {
            Verdict::AsPlanClaims => format!("{verdict}: {}", plan.claim),
            _ => summary.clone(),
        };
        if plan.name.ends_with("-control") && matches!(verdict, Verdict::AsPlanClaims | Verdict::NotSeen) {
            headline = headline.replacen(": ", ": this is a control, and the bug did not happen: ", 1);
        }
        let mut rows = explain(plan, confirmation);
        if let Confirmation::Seen(_) = confirmation {
            let bug = known::all().find(|bug| bug.name == plan.name);
            rows.extend(bug.map(|bug| ("cause", bug.title.clone())));
        }
        Self {
            is_brief: journal.log.is_empty(),
            headline: Some(headline),
            rows,
            journal: Some(journal),
            ..Self::new(verdict, summary, cluster)
        }
    }

    pub fn of_steps(order: &OneOrder, journal: Journal, script: Option<Played>) -> Self {
        let verdict = verdict_of(order);
        let summary = format!("{verdict}: {}", order.summary);
        let mut report = Self::new(verdict, summary, cluster_of(&journal));
        report.is_brief = script.is_none() && journal.log.is_empty();
        report.journal = Some(journal);
        report.rows.extend(losses(order).map(|text| ("records", text)));
        if let Some(script) = script {
            let harms = script.outcomes.iter();
            report
                .rows
                .extend(harms.map(|it| ("also", format!("{}: {}", kind(it), it.text))));
            report.outcomes = script.outcomes;
            report.partitions = script.partitions;
        }
        report
    }

    fn of_answer(answer: &Answer, cluster: String) -> Self {
        Self {
            exit: answer.exit(),
            ..Self::new(answer.verdict(), summary(answer), cluster)
        }
    }

    pub fn of_script(played: Played, answer: &Answer, criteria: &Criteria<'_>) -> Self {
        let worst = criteria.worst(&played);
        let cause = worst.map(|outcome| match (&outcome.allowed, outcome.bug) {
            (Some(reason), _) => format!("allowed: {reason}"),
            (None, Some(bug)) => bug.title.clone(),
            (None, None) => "no setting allows this. It may be a known bug that this run cannot recognise".to_owned(),
        });
        let mut rows = Vec::from_iter(cause.map(|cause| ("cause", cause)));
        let others = played.outcomes.iter().filter(|outcome| Some(*outcome) != worst);
        rows.extend(others.map(|outcome| ("also", format!("{}: {}", kind(outcome), outcome.text))));
        rows.extend(
            worst
                .iter()
                .flat_map(|_| &played.unchecked)
                .map(|text| ("unchecked", text.clone())),
        );
        let pauses = played.storms.iter().flat_map(|storms| &storms.pauses);
        rows.extend(pauses.map(|text| ("pause", text.clone())));
        rows.extend(played.failures.iter().map(|it| (EXCEPTION, it.text.clone())));
        let features = played.storms.iter().filter(|storms| !storms.features.is_empty());
        rows.extend(features.map(|storms| ("features", storms.features.join(", "))));
        rows.push(("records", records(std::slice::from_ref(&played))));
        rows.extend(played.durations.as_ref().and_then(outage).map(|text| ("outage", text)));
        rows.extend(remarks(std::slice::from_ref(&played)));
        let cluster = cluster_of(&played.journal);
        Self {
            outcomes: played.outcomes,
            unchecked: played.unchecked,
            partitions: played.partitions,
            durations: played.durations,
            journal: Some(played.journal),
            rows,
            ..Self::of_answer(answer, cluster)
        }
    }

    pub fn of_clean_search(runs: &[Played], unchecked: Vec<String>, answer: &Answer) -> Self {
        Self {
            unchecked,
            rows: [vec![("records", records(runs))], remarks(runs)].concat(),
            ..Self::of_answer(answer, runs[0].journal.cluster.clone())
        }
    }

    /// Adds how a replay compares with its file. Only a finding that is gone changes the exit code.
    pub fn add_reproduction(&mut self, reproduction: Reproduction) {
        match reproduction {
            Reproduction::Same => {}
            Reproduction::OtherDetails => {
                let note = "the saved run still reproduces, but its details differ on this build";
                self.rows.push(("note", note.to_owned()));
            }
            Reproduction::FindingGone(finding) => self.refute(&finding),
            Reproduction::FindingGoneAfterEdit(finding) => {
                let note = format!("this run lacks the finding that its file names: {finding}");
                self.rows.push(("note", note));
            }
        }
    }

    fn refute(&mut self, finding: &str) {
        let misfit = format!("this run lacks the saved finding: {finding}");
        self.exit = Exit::ReplayMismatch;
        self.headline = Some(format!("the saved run no longer reproduces, because {misfit}"));
        self.misfit = Some(misfit);

        let advice = "replay it with --kafka, --servers and a few other values of --seed, or search again \
            with sim explore. If you have edited the file, remove its line `digest`";
        let rows = [("this run", self.summary.clone()), ("try", advice.to_owned())];
        self.rows.splice(0..0, rows);
    }

    /// Returns the events and Kafka's log, in the order of their times.
    fn lines(&self) -> Vec<(Duration, String)> {
        let events = self.journal.iter().flat_map(|journal| &journal.events);
        let events = events
            .filter(|(_, block)| !self.is_brief || block.starts_with("# step ") || block.starts_with("# Kafka: "))
            .filter_map(|(at, block)| Some((*at, sentence(block)?)));
        let indented = |line: &str| format!("    {}", line.replace('\t', "    ").replace('\n', "\n    "));
        let log = self.journal.iter().flat_map(|journal| &journal.log);
        let mut lines: Vec<_> = events.chain(log.map(|(at, line)| (*at, indented(line)))).collect();
        lines.sort_by_key(|(at, _)| *at);
        lines
    }
}

fn cluster_of(journal: &Journal) -> String {
    format!("{}, seed {}", journal.cluster, journal.seed)
}

/// Returns the rows for the result of a plan.
fn explain(plan: &Plan, confirmation: &Confirmation) -> Vec<(&'static str, String)> {
    let claim = ("claim", plan.claim.clone());
    let last_step = plan.steps.last().map(|step| step.number);
    match (plan.symptom, confirmation) {
        (Symptom::State, Confirmation::Seen(state)) => vec![("observed", state.clone())],
        (Symptom::State, Confirmation::NotForced(at)) if Some(at.step) == last_step => {
            let note =
                "only the last step, which states the claim, has failed. If that is a bug, this release may have a fix";
            vec![claim, ("note", note.to_owned())]
        }
        (_, Confirmation::NotSeen(_)) => vec![("claim", format!("not true in this run: {}", plan.claim))],
        _ => vec![claim],
    }
}

/// Returns `duplicated (allowed: enable.idempotence=false)`.
pub fn kind(outcome: &Outcome) -> String {
    let allowed = outcome.allowed.as_ref().map(|reason| format!(" (allowed: {reason})"));
    let bug = outcome.bug.map(|bug| format!(" ({})", Cause::of_known(Some(bug))));
    let alarm = outcome.alarm.as_ref().map(|alarm| format!(" ({alarm})"));
    outcome.harm.word().to_owned() + &allowed.or(bug).or(alarm).unwrap_or_default()
}

fn remarks(runs: &[Played]) -> Vec<(&'static str, String)> {
    let all = BTreeSet::from_iter(runs.iter().flat_map(|run| &run.storms).flat_map(|it| &it.remarks));
    all.into_iter().map(|text| ("note", text.clone())).collect()
}

/// Returns `5 sent, 3 acknowledged, 2 failed or aborted first, 3 read`, without the parts that are zero.
fn records(runs: &[Played]) -> String {
    let total = |count: fn(&Played) -> u64| runs.iter().map(count).sum::<u64>();
    let (sent, acknowledged) = (total(|run| run.sent), total(|run| run.acknowledged));
    let others = [
        (sent - acknowledged, "failed or aborted first"),
        (total(|run| run.read), "read"),
    ];
    let others = others.into_iter().filter(|(count, _)| *count > 0);
    others.fold(
        format!("{sent} sent, {acknowledged} acknowledged"),
        |text, (count, word)| format!("{text}, {count} {word}"),
    )
}

/// Returns the text of the row `outage`, without the durations that were not measured.
fn outage(durations: &Durations) -> Option<String> {
    let seconds = |time: Option<Duration>| time.map(|time| format!("{:.1} s", time.as_secs_f64()));
    let parts = [
        seconds(durations.without_leader).map(|time| format!("{time} without a leader")),
        seconds(durations.without_writes).map(|time| format!("{time} without writes")),
        seconds(durations.until_in_sync)
            .map(|time| format!("all replicas in sync {time} after the script's last fault or repair")),
    ];
    let measured = Vec::from_iter(parts.into_iter().flatten());
    (!measured.is_empty()).then(|| measured.join(", "))
}

/// Words a block of a transcript for a reader, unless it only repeats another.
fn sentence(block: &str) -> Option<String> {
    let after = |change: &str| change.rsplit("->").next().unwrap_or_default().to_owned();
    Some(match block.split(' ').collect::<Vec<_>>()[..] {
        ["~", "process", _, "ended"] | ["$", "kafka-storage", ..] => return None,
        ["~", partition, "leader", leader, ..] if after(leader) == "-1" => format!("{partition} has no leader"),
        ["~", partition, "leader", leader, "epoch", _, "isr", isr] => format!(
            "{partition} has the leader {}, and the ISR {}",
            after(leader),
            after(isr)
        ),
        ["#", "step", _, "compare", "the", "whole", "state"] => return None,
        ["#", "step", _, "end", "all", "faults"] => "all faults end".to_owned(),
        ["==", "kill", "-9", node] => format!("node {node} crashes"),
        ["==", "power", node] => format!("node {node} loses power"),
        ["==", "wipe", node] => format!("node {node} gets an empty disk"),
        ["==", "stop", node] => format!("node {node} begins to shut down"),
        ["==", verb @ ("start" | "pause" | "resume"), node] => format!("node {node} {verb}s"),
        ["==", "slow", link, seconds] => format!("the link {link} has a latency of {seconds} s"),
        ["==", "cut", link] => format!("the link {link} is cut"),
        ["==", "heal", link] => format!("the link {link} works again"),
        _ => block.trim_start_matches(['=', '#', '>', '~', ' ']).to_owned(),
    })
}

impl Report for ServersReport {
    const SCHEMA: &'static str = "sim.servers/2";

    fn verdict(&self) -> Option<Verdict> {
        Some(self.verdict)
    }

    fn text(&self, out: &mut Output) {
        let headline = self.headline.as_ref().unwrap_or(&self.summary);
        let mut lines = vec![
            Line::Whole("verdict", headline.clone()),
            Line::Whole("cluster", self.cluster.clone()),
        ];
        let events = self.lines();
        if !events.is_empty() {
            let event = |(at, text): &(Duration, String)| {
                format!("{:>7.3} s  {}", at.as_secs_f64(), text.replace('\n', "\n           "))
            };
            lines.push(Line::Bare(String::new()));
            lines.extend(events.iter().map(event).map(Line::Bare));
            lines.push(Line::Bare(String::new()));
        }
        lines.extend(self.rows.iter().map(|(label, text)| Line::Whole(label, text.clone())));
        outcomes::print(out, &lines);
    }

    /// # JSON: sim.servers/2
    ///
    /// The answer of `sim run`, `sim replay` and `sim explore` on real Kafka servers.
    /// For a plan, it is `SEEN`, `NOT SEEN` or `NOT FORCED`. A plan that states its result has `AS THE PLAN CLAIMS` instead of `SEEN`.
    ///
    /// - `summary`, `cluster`: The verdict in words, and what has run.
    /// - `seed`, `digest`: Those of the run that is shown, or null. The digest covers the bytes and the arrival time of each message.
    /// - `events`, `log`: Its commands and changes in the form of a recording, and Kafka's log, each with `time_us` and `text`.
    /// - `outcomes`: Each has a `harm`, a `text`, and in `allowed` the setting or fault that allows it, or null. A plan has none.
    ///   `bug` is null, or has the `name` of a known bug that storms have recognised, and its cause as `title`.
    ///   `alarm` is null, or names the exception and the method for which a server has raised an alarm.
    /// - `unchecked`: What could not be judged.
    /// - `misfit`: Null, or the finding of a saved run that its replay lacks. The exit code is then 5.
    /// - `partitions`: The `partition`, its `leader`, `epoch` and `isr`, and the `logs` of its replicas, after the last event.
    /// - `durations`: Null, or for a script [how long its outages have lasted](real-kafka.md#measure-an-outage): `without_leader_us`,
    ///   `without_writes_us` and `until_in_sync_us`, each null if it was not measured. `first_controller` is the active controller at the
    ///   start, and `timeline` has the changes of controllers, leaders and ISRs and the stalls of producers, with `time_us` and `text`.
    /// - `runs`, `scenario`: For a search, the `seed`, `digest`, `outcomes` and `failures` of each run, and the saved file. A failure is
    ///   an exception that has ended a client, or one in Kafka's log that points to a bug. A run also counts its `acknowledged`
    ///   records, and `storms` is null, or has its `workload`, `features`, `faults`, `pauses` of threads, and `remarks` on how it differs from the scenario.
    fn json(&self) -> Value {
        let timed = |lines: &[(Duration, String)]| {
            each(
                lines,
                |(at, text)| json!({"time_us": at.as_micros() as u64, "text": text}),
            )
        };
        let micros = |time: Option<Duration>| time.map(|time| time.as_micros() as u64);
        let journal = self.journal.as_ref();
        json!({
            "summary": self.summary,
            "cluster": self.cluster,
            "seed": journal.map(|journal| journal.seed),
            "digest": journal.map(|journal| &journal.digest),
            "events": timed(journal.map_or(&[], |journal| &journal.events)),
            "log": timed(journal.map_or(&[], |journal| &journal.log)),
            "outcomes": self.outcomes,
            "unchecked": self.unchecked,
            "misfit": self.misfit,
            "partitions": self.partitions,
            "durations": self.durations.as_ref().map(|durations| json!({
                "without_leader_us": micros(durations.without_leader),
                "without_writes_us": micros(durations.without_writes),
                "until_in_sync_us": micros(durations.until_in_sync),
                "first_controller": durations.first_controller,
                "timeline": timed(&durations.timeline),
            })),
            "runs": each(&self.runs, |run| json!({
                "seed": run.journal.seed,
                "digest": run.journal.digest,
                "outcomes": run.outcomes,
                "failures": each(&run.failures, |it| json!(it.text)),
                "acknowledged": run.acknowledged,
                "storms": run.storms,
            })),
            "scenario": self.saved,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn report_with(reproduction: Reproduction) -> ServersReport {
        let mut report = ServersReport::new(Verdict::Seen, String::new(), String::new());
        report.add_reproduction(reproduction);
        report
    }

    #[test]
    fn only_a_missing_finding_changes_the_exit_code_of_a_saved_run() {
        let same = report_with(Reproduction::Same);
        assert_eq!((same.exit, same.rows.len()), (Verdict::Seen.exit(), 0));

        let other = report_with(Reproduction::OtherDetails);
        assert_eq!((other.exit, other.rows.len()), (same.exit, 1));
        assert_eq!(other.json()["misfit"], Value::Null);

        let gone = report_with(Reproduction::FindingGone("lost: full-disk".to_owned()));
        assert_eq!(gone.exit, Exit::ReplayMismatch);
        assert_ne!(gone.json()["misfit"], Value::Null);
    }
}
