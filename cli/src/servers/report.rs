//! Prints a run or a search on whole servers, and finds its exit code.

use std::time::Duration;

use real::confirm::plan::Symptom;
use real::confirm::{Confirmation, Plan};
use real::servers::{Journal, Outcome, PartitionState, Played};
use serde_json::{Value, json};
use sim_diagnosis::answer::Harm;
use sim_formats::scenario::schema::{self, Expectation, Scenario};

use crate::args::{Expect, FailOn};
use crate::exit::Exit;
use crate::expected::{ExpectedVerdict, threshold};
use crate::process::output::{Output, counted};
use crate::report::{Report, each};

/// The properties that ask for more than Kafka promises, so that an allowed outcome violates them.
const STRICT: [&str; 5] = [
    "no-acked-loss",
    "no-sent-loss",
    "no-read-loss",
    "no-duplicate",
    "order-per-key",
];
const NO_HARM: &str = "no record is lost, duplicated or reordered, and the cluster recovers";

/// Decides the exit code by the outcomes.
pub struct Criteria {
    expected: ExpectedVerdict,
    fails_on_any: bool,
    /// The harms that count even if they are allowed.
    named: Vec<Harm>,
}

impl Criteria {
    pub fn of(scenario: &Scenario, fail_on: Option<FailOn>, expect: Option<Expect>) -> Self {
        let threshold =
            threshold(scenario, fail_on, expect).filter(|_| fail_on.is_some() || scenario.fail_on.is_some());
        if let Some(threshold) = threshold {
            let fails_on_any = threshold.fail_on == schema::FailOn::Any;
            return Self {
                expected: ExpectedVerdict::Claim(Expectation::Holds),
                fails_on_any,
                named: Vec::new(),
            };
        }
        let mut named: Vec<&String> = scenario
            .properties
            .iter()
            .filter(|name| STRICT.contains(&name.as_str()))
            .collect();
        if let Expectation::Violates(property) = &scenario.expect {
            named.push(property);
        }
        Self {
            expected: ExpectedVerdict::of(scenario, expect),
            fails_on_any: false,
            named: named.into_iter().map(|name| Harm::of(name)).collect(),
        }
    }

    pub fn counts(&self, outcome: &Outcome) -> bool {
        outcome.allowed.is_none() || self.fails_on_any || self.named.contains(&outcome.harm)
    }

    pub fn violation<'p>(&self, played: &'p Played) -> Option<&'p Outcome> {
        played.outcomes.iter().find(|outcome| self.counts(outcome))
    }

    fn exit(&self, violation: Option<&Outcome>, unchecked: &[String]) -> Exit {
        match (&self.expected, violation) {
            (ExpectedVerdict::Claim(Expectation::Any), _) | (ExpectedVerdict::SomeViolation, Some(_)) => Exit::Expected,
            (ExpectedVerdict::Claim(Expectation::Holds), None) if unchecked.is_empty() => Exit::Expected,
            // A broken invariant of the model shows on whole servers only by the harm that it does.
            (ExpectedVerdict::Claim(Expectation::Violates(property)), Some(outcome))
                if [outcome.harm, Harm::BrokenInvariant].contains(&Harm::of(property)) =>
            {
                Exit::Expected
            }
            (_, Some(_)) => Exit::Unexpected,
            (_, None) => Exit::Inconclusive,
        }
    }
}

pub struct ServersReport {
    pub exit: Exit,
    verdict: &'static str,
    summary: String,
    /// The first line of the text, if the summary alone would mislead.
    headline: Option<String>,
    cluster: String,
    /// The run that is shown. A search without a harm has none.
    journal: Option<Journal>,
    /// Whether the text has only the titles of a plan's steps, without their commands.
    is_brief: bool,
    outcomes: Vec<Outcome>,
    unchecked: Vec<String>,
    partitions: Vec<PartitionState>,
    pub rows: Vec<(&'static str, String)>,
    /// The runs of a search, and the file to which it has saved the one that is shown.
    pub runs: Vec<Played>,
    pub saved: Option<String>,
}

impl ServersReport {
    fn new(verdict: &'static str, summary: String, exit: Exit, cluster: String) -> Self {
        Self {
            exit,
            verdict,
            summary,
            headline: None,
            cluster,
            journal: None,
            is_brief: false,
            outcomes: Vec::new(),
            unchecked: Vec::new(),
            partitions: Vec::new(),
            rows: Vec::new(),
            runs: Vec::new(),
            saved: None,
        }
    }

    fn of_run(verdict: &'static str, summary: String, exit: Exit, journal: Journal) -> Self {
        let cluster = format!("{}, seed {}", journal.cluster, journal.seed);
        Self {
            journal: Some(journal),
            ..Self::new(verdict, summary, exit, cluster)
        }
    }

    pub fn of_plan(plan: &Plan, confirmation: &Confirmation, journal: Journal) -> Self {
        let (verdict, text, exit) = match confirmation {
            Confirmation::Seen(text) => ("seen", text.clone(), Exit::Expected),
            Confirmation::NotSeen(text) => ("not-seen", text.clone(), Exit::Unexpected),
            Confirmation::NotForced(at) | Confirmation::Disturbed(at) => (
                "not-forced",
                format!("in step {}, {}", at.step, at.why),
                Exit::Inconclusive,
            ),
        };
        let summary = format!("{}: {text}", verdict.replace('-', " ").to_uppercase());
        let (headline, rows) = explain(plan, confirmation);
        Self {
            is_brief: journal.log.is_empty(),
            headline,
            rows,
            ..Self::of_run(verdict, summary, exit, journal)
        }
    }

    pub fn of_script(played: Played, criteria: &Criteria) -> Self {
        let violation = criteria.violation(&played);
        let exit = criteria.exit(violation, &played.unchecked);
        let worst = violation.or(played.outcomes.first());
        let summary = match worst {
            Some(outcome) if outcome.harm == Harm::BrokenInvariant => format!("VIOLATED: {}", outcome.text),
            Some(outcome) => format!("{}: {}", outcome.harm.word().to_uppercase(), outcome.text),
            None => without_harm("in this run", &played.unchecked, exit),
        };
        let cause = worst.map(|outcome| match &outcome.allowed {
            Some(reason) => format!("allowed: {reason}"),
            None => "no setting allows this. It may be a known bug, which whole servers do not recognise".to_owned(),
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
        rows.extend(played.failures.iter().map(|text| ("exception", text.clone())));
        rows.push(("records", records(std::slice::from_ref(&played))));
        let verdict = verdict_word(violation.is_some(), exit);
        Self {
            outcomes: played.outcomes,
            unchecked: played.unchecked,
            partitions: played.partitions,
            rows,
            ..Self::of_run(verdict, summary, exit, played.journal)
        }
    }

    pub fn of_clean_search(runs: &[Played], unchecked: Vec<String>, criteria: &Criteria) -> Self {
        let exit = criteria.exit(None, &unchecked);
        let rows = vec![("records", records(runs))];
        let summary = without_harm(&format!("in {}", counted(runs.len(), "seed")), &unchecked, exit);
        let cluster = runs[0].journal.cluster.clone();
        Self {
            unchecked,
            rows,
            ..Self::new(verdict_word(false, exit), summary, exit, cluster)
        }
    }

    /// Says that a search has not run all its seeds.
    pub fn end_early(&mut self, why: &str) {
        self.rows.push(("stopped", why.to_owned()));
        if self.verdict == "none-found" {
            self.summary = format!(
                "INCONCLUSIVE: the search has stopped early. Until then, {}",
                self.summary
            );
            self.verdict = "inconclusive";
            self.exit = Exit::Inconclusive;
        }
    }

    /// Returns the events and Kafka's log, in the order of their times.
    fn lines(&self) -> Vec<(Duration, String)> {
        let events = self.journal.iter().flat_map(|journal| &journal.events);
        let events = events
            .filter(|(_, block)| !self.is_brief || block.starts_with("# step "))
            .filter_map(|(at, block)| Some((*at, sentence(block)?)));
        let indented = |line: &str| format!("    {}", line.replace('\t', "    ").replace('\n', "\n    "));
        let log = self.journal.iter().flat_map(|journal| &journal.log);
        let mut lines: Vec<_> = events.chain(log.map(|(at, line)| (*at, indented(line)))).collect();
        lines.sort_by_key(|(at, _)| *at);
        lines
    }
}

/// Returns the headline and the rows for the result of a plan. The state in its last step can be a bug, or the healthy
/// result of a control, and only its claim says which.
fn explain(plan: &Plan, confirmation: &Confirmation) -> (Option<String>, Vec<(&'static str, String)>) {
    let claim = ("claim", plan.claim.clone());
    let last_step = plan.steps.last().map(|step| step.number);
    match (plan.symptom, confirmation) {
        (Symptom::State, Confirmation::Seen(state)) => (
            Some(format!("AS THE PLAN CLAIMS: {}", plan.claim)),
            vec![("observed", state.clone())],
        ),
        (Symptom::State, Confirmation::NotForced(at)) if Some(at.step) == last_step => {
            let note =
                "only the last step, which states the claim, has failed. If that is a bug, this release may have a fix";
            (None, vec![claim, ("note", note.to_owned())])
        }
        _ => (None, vec![claim]),
    }
}

/// Returns `duplicated (allowed: enable.idempotence=false)`.
pub fn kind(outcome: &Outcome) -> String {
    let allowed = outcome.allowed.as_ref().map(|reason| format!(" (allowed: {reason})"));
    outcome.harm.word().to_owned() + &allowed.unwrap_or_default()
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

fn without_harm(place: &str, unchecked: &[String], exit: Exit) -> String {
    match (unchecked, exit) {
        ([], Exit::Inconclusive) => format!("INCONCLUSIVE: the expected violation does no harm {place}"),
        ([], _) => format!("none found: {place}, {NO_HARM}"),
        _ => format!(
            "INCONCLUSIVE: no harm {place}, but that does not cover {}",
            unchecked.join(", or ")
        ),
    }
}

fn verdict_word(is_violated: bool, exit: Exit) -> &'static str {
    match (is_violated, exit) {
        (true, _) => "violated",
        (false, Exit::Inconclusive) => "inconclusive",
        (false, _) => "none-found",
    }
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
    const SCHEMA: &'static str = "sim.servers/1";

    fn text(&self, out: &mut Output) {
        writeln!(out, "verdict    {}", self.headline.as_ref().unwrap_or(&self.summary));
        writeln!(out, "cluster    {}", self.cluster);
        let lines = self.lines();
        if !lines.is_empty() {
            out.line("");
            for (at, text) in &lines {
                writeln!(
                    out,
                    "{:>7.3} s  {}",
                    at.as_secs_f64(),
                    text.replace('\n', "\n           ")
                );
            }
            out.line("");
        }
        self.rows
            .iter()
            .for_each(|(label, text)| writeln!(out, "{label:<10} {text}"));
    }

    /// # JSON: sim.servers/1
    ///
    /// The answer of `sim run`, `sim replay` and `sim explore` on whole servers.
    ///
    /// - `verdict`: For a plan, `seen`, `not-seen` or `not-forced`. Otherwise `violated`, `none-found` or `inconclusive`.
    /// - `summary`, `cluster`: The verdict in words, and what has run.
    /// - `seed`, `digest`: Those of the run that is shown, or null. The digest covers the bytes and the arrival time of each message.
    /// - `events`, `log`: Its commands and changes in the form of a recording, and Kafka's log, each with `time_us` and `text`.
    /// - `outcomes`: Each has a `harm`, a `text`, and in `allowed` the setting or fault that allows it, or null. A plan has none.
    /// - `unchecked`: What could not be judged.
    /// - `partitions`: The `partition`, its `leader`, `epoch` and `isr`, and the `logs` of its replicas, after the last event.
    /// - `runs`, `scenario`: For a search, the `seed`, `digest`, `outcomes` and `failures` of each run, and the saved file. A failure is
    ///   an exception that has ended a client, or one in Kafka's log that points to a bug.
    fn json(&self) -> Value {
        let timed = |lines: &[(Duration, String)]| {
            each(
                lines,
                |(at, text)| json!({"time_us": at.as_micros() as u64, "text": text}),
            )
        };
        let journal = self.journal.as_ref();
        json!({
            "verdict": self.verdict,
            "summary": self.summary,
            "cluster": self.cluster,
            "seed": journal.map(|journal| journal.seed),
            "digest": journal.map(|journal| &journal.digest),
            "events": timed(journal.map_or(&[], |journal| &journal.events)),
            "log": timed(journal.map_or(&[], |journal| &journal.log)),
            "outcomes": self.outcomes,
            "unchecked": self.unchecked,
            "partitions": self.partitions,
            "runs": each(&self.runs, |run| json!({
                "seed": run.journal.seed,
                "digest": run.journal.digest,
                "outcomes": run.outcomes,
                "failures": run.failures,
            })),
            "scenario": self.saved,
        })
    }
}
