//! `sim whence`: prints the shortest events that lead from one pasted table to another.

use autopsy::Answer;
use autopsy::world::Moment;
use scenarios::diagnosis::answer::Verdict;
use scenarios::diagnosis::answer::text::Line;
use serde_json::{Value, json};
use sim_advisor::import::Files;
use sim_advisor::infer::{Cause, Inference, explain};
use sim_core::words::{counted, truncated_list};
use sim_text::input::diagnostic::Kind;
use sim_text::input::quote::quoted;
use sim_tools::tools::pasted::{PastedTopics, guess_release};
use sim_tools::tools::view::TopicView;

use super::Call;
use crate::args::Whence;
use crate::evidence::ClusterEvidence;
use crate::exit::{CallError, CommandResult};
use crate::process::output::Output;
use crate::report::{Report, each, sparse};
use crate::{evidence, input, pasted};

/// Number of partitions that a line lists.
const NAMES_MAX: usize = 8;

pub fn run(call: &mut Call<'_>, args: &Whence) -> CommandResult {
    let after_file = args.after.as_ref().unwrap_or(&args.before);
    let text = first_table(args)?;
    let before = pasted::topics(&args.before, &text)?;
    let after = pasted::wanted_topics(after_file, &read(after_file)?)?;
    // Eligible leader replicas may show only in the second table.
    let guess = guess_release(before.dialect.max(after.dialect), None);
    let (before, after) = (views(before), views(after));
    let mut files = Files::default();
    files.set_preset(call.settings.preset().unwrap_or(guess));
    files.add_topics(&text);
    let imported = files.scenario("whence").map_err(CallError::io)?;
    let scenario = input::apply_overrides(imported.scenario, &args.before, &call.settings, |_| Ok(()), call.out)?;
    let explained = explain(&scenario, &before, &after, usize::from(args.max_events))?;
    let verdict = match (explained.sequences.is_empty(), explained.is_cut) {
        (false, _) => Verdict::Explained,
        (true, true) => Verdict::Inconclusive,
        (true, false) => Verdict::NotExplained,
    };
    // Files of a cluster have the events themselves, also those after which the tables are the same again.
    let answer = match args.after {
        None => ClusterEvidence::of(&args.before).autopsy,
        Some(_) => None,
    };
    let report = Sequences {
        args,
        verdict,
        explained,
        answer,
    };
    call.answer(&report, verdict.exit())
}

/// The shortest sequences of events between two tables.
struct Sequences<'a> {
    args: &'a Whence,
    verdict: Verdict,
    explained: Inference,
    answer: Option<Answer>,
}

impl Report for Sequences<'_> {
    const SCHEMA: &'static str = "sim.whence/1";

    fn verdict(&self) -> Option<Verdict> {
        Some(self.verdict)
    }

    fn text(&self, out: &mut Output) {
        let Sequences {
            args,
            verdict,
            explained,
            answer,
        } = self;
        let summary = match explained.sequences.first().map(Vec::len) {
            None if explained.is_cut => "the search reached its limit before it had tried all sequences".to_owned(),
            None => format!("no sequence of up to {} does this", counted(args.max_events, "event")),
            Some(0) if answer.is_some() => "all partitions end as they began".to_owned(),
            Some(0) => "the tables do not differ".to_owned(),
            Some(1) => "1 event does this".to_owned(),
            Some(events) => format!("{events} events do this"),
        };
        out.line(Line::Prose("verdict", format!("{verdict}: {summary}")));
        for (at, events) in explained
            .sequences
            .iter()
            .filter(|events| !events.is_empty())
            .enumerate()
        {
            let or = if at == 0 { "" } else { "or " };
            writeln!(out, "  {or}{}", words(events).join(", then "));
        }
        let after = args.after.as_ref().unwrap_or(&args.before);
        for (file, partitions) in [(&args.before, &explained.only_before), (after, &explained.only_after)] {
            if !partitions.is_empty() {
                writeln!(out, "only in {file}: {}", truncated_list(partitions, NAMES_MAX));
            }
        }
        if let Some(answer) = answer {
            let verdict = evidence::word(answer);
            writeln!(
                out,
                "the files have these events; `sim autopsy {}` explains the verdict `{verdict}`",
                quoted(&args.before)
            );
            for line in &answer.story {
                writeln!(
                    out,
                    "  {}  {}",
                    line.time.seen_from(answer.time.unwrap_or_default()),
                    line.text
                );
            }
        }
    }

    /// # JSON: sim.whence/1
    ///
    /// The answer of `sim whence`.
    ///
    /// - `events`, `max_events`: The shortest sequences that explain the difference, and the limit of their length.
    /// - `only_before`, `only_after`: The partitions that one of the outputs lacks.
    /// - `story`: The events that the logs show, as in `sim.autopsy/1`.
    fn json(&self) -> Value {
        let json = json!({
            "story": self.answer.as_ref().map(|answer| &answer.story),
            "events": each(&self.explained.sequences, |events| json!(words(events))),
            "max_events": self.args.max_events,
            "only_before": self.explained.only_before,
            "only_after": self.explained.only_after,
        });
        sparse(&["story"], json)
    }
}

fn words(events: &[Cause]) -> Vec<String> {
    events.iter().map(Cause::words).collect()
}

/// Reads the first table. Files of a cluster alone have both states.
fn first_table(args: &Whence) -> Result<String, CallError> {
    if args.after.is_some() {
        return read(&args.before);
    }
    let refusal = || CallError::usage("the second table is missing").help("`sim whence before.txt after.txt`");
    evidence::topics(&args.before, Moment::Before)?.ok_or_else(refusal)
}

fn read(file: &str) -> Result<String, CallError> {
    input::text(file, Kind::Layout, input::TABLE_BYTES_MAX)
}

fn views(table: PastedTopics) -> Vec<TopicView> {
    table.topics.into_iter().map(|topic| topic.view).collect()
}
