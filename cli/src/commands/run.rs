//! `sim run`: plays a scenario once with a clock, and prints the events and the final tables.

use std::path::Path;

use checker::narrate::Tale;
use checker::properties::applies::NotApplicable;
use checker::watch::Violation;
use models::config::Pace;
use scenarios::expect::Verdict;
use scenarios::input::diagnostic::{Diagnostic, Kind};
use scenarios::input::quote::quoted;
use scenarios::input::time_span::TimeSpan;
use scenarios::losses::Loss;
use scenarios::player::{
    AfterFault, AfterViolation, Ended as PlayEnded, Entry, Options, Played, Show, Table as Shown, Until, play_and,
};
use scenarios::scenario::schema::{Expectation, Scenario};
use scenarios::tools::pasted::{Table as Stored, differences, has_table};
use scenarios::whole_file;
use serde::Serialize;
use sim_core::Span;

use super::Call;
use super::history::{self, History, JsonHistory};
use super::{page, shell};
use crate::args::Run;
use crate::exit::{CallError, Ended, Exit};
use crate::expected::Expected;
use crate::kind::{self, File};
use crate::output::{Format, counted};
use crate::parse::Table;
use crate::{crash, input, overrides, pasted, traces};

/// Plays a scenario.
pub fn run(call: &mut Call<'_>, args: &Run) -> Ended {
    if let Some(session) = page::session::read(&args.scenario)? {
        shell::refuse_for_session(call, args)?;
        return page::session::play(call, session);
    }
    if shell::is_notes(&args.scenario) {
        return shell::play(call, args);
    }
    without_brokers(args)?;
    if !args.then.is_empty() {
        return shell::then(call, args);
    }
    let change = |scenario: &mut Scenario| overrides::properties(scenario, &args.property);
    let scenario = input::scenario(&args.scenario, &call.settings, change, call.out)?;
    overrides::applicable(&scenario, &args.property, Pace::Clock)?;
    let until = until(args.until.as_deref())?;
    if args.watch {
        call.text_flag("--watch");
    }
    let stored = args.expect_file.as_deref().map(stored).transpose()?;
    args.write_expected.as_deref().map_or(Ok(()), can_store)?;
    args.save.as_deref().map_or(Ok(()), traces::can_save_as)?;
    crash::working_on(format!(
        "{}, rules {}, seed {}",
        scenario.name, scenario.preset, args.seed
    ));
    let options = Options { seed: args.seed, until };
    let after_violation = match args.stop_at_violation {
        true => AfterViolation::Stop,
        false => AfterViolation::GoOn,
    };
    let played = match (args.watch, call.out.format) {
        (true, Format::Human) => {
            let out = &mut *call.out;
            let mut print = |step: &scenarios::player::Watched| {
                out.line(format_args!(
                    "{:>5}  {:>8}  {}",
                    step.step,
                    seconds(step.time),
                    step.what
                ));
            };
            play_and(after_violation, &scenario, &options, Some(&mut print))
        }
        _ => play_and(after_violation, &scenario, &options, None),
    };
    let played = played.map_err(|problem| input::placed(*problem, &args.scenario))?;
    let show = Show(args.show.iter().map(|table| shown(*table)).collect());
    let mut exit = judge(&played, until);
    let history = tale(&played, args)?;
    print(call, args, &played, &show, history.as_ref());
    // Prints before it writes files, so that a write error does not lose the answer.
    if let Some(file) = &args.write_expected {
        store(&played.tables(&show), file)?;
    }
    if let Some(file) = &args.save {
        let trace = played.trace().map_err(|problem| CallError::from(*problem))?;
        traces::save_as(&trace, file)?;
        call.out
            .hint(format_args!("  see it      sim replay {} --diff", quoted(file)));
    }
    if let (Some(stored), Some(file)) = (stored, &args.expect_file)
        && !same(call, &played.tables(&show), &stored, file)
    {
        exit = Exit::Unexpected;
    }
    Ok(exit)
}

/// Reads the table of `--expect-file`.
fn stored(file: &str) -> Result<String, CallError> {
    let text = input::text(file, Kind::Io, input::TABLE_BYTES_MAX)?;
    kind::expect(file, &text, &[File::Table, File::Quorum], Kind::Io, "a table")?;
    pasted::rows(file, text)
}

/// Refuses `--brokers` and `--no-wait` for a scenario, which names its brokers and its waits.
fn without_brokers(args: &Run) -> Result<(), CallError> {
    if args.no_wait && args.then.is_empty() {
        return Err(CallError::usage("--no-wait needs a file with commands, or --then"));
    }
    if args.brokers.is_none() {
        return Ok(());
    }
    let refusal = CallError::usage("--brokers needs a file with commands, because a scenario names its brokers");
    Err(refusal.help("`sim run notes.sh --brokers 3` runs the commands of notes.sh"))
}

fn until(word: Option<&str>) -> Result<Until, CallError> {
    let refuse = |word: &str| {
        CallError::usage(format!(
            "--until expects a time such as 12.5s, a step, or quiet, got `{word}`"
        ))
    };
    match word {
        None | Some("quiet") => Ok(Until::Quiet),
        Some(word) => match (word.parse::<usize>(), word.parse::<TimeSpan>()) {
            (Ok(step), _) => Ok(Until::Step(step)),
            (_, Ok(time)) => Ok(Until::Time(Span::from_us(time.micros()))),
            (Err(_), Err(_)) => Err(refuse(word)),
        },
    }
}

fn shown(table: Table) -> Shown {
    match table {
        Table::Describe => Shown::Describe,
        Table::Logs => Shown::Logs,
        Table::Quorum => Shown::Quorum,
        Table::Groups => Shown::Groups,
    }
}

/// Returns the exit code of a play. With `--until`, an inconclusive verdict is as expected.
fn judge(played: &Played, until: Until) -> Exit {
    let expected = Expected::of(&played.scenario, None);
    let verdict = match (&played.violation, played.ended) {
        (Some(violation), _) => Verdict::Violated(violation.property),
        (None, PlayEnded::Restless) => Verdict::Inconclusive,
        (None, PlayEnded::TooLong) => return Exit::Unsettled,
        (None, _) if played.not_played > 0 => return Exit::Unsettled,
        (None, _) if played.built.checks_nothing() => Verdict::Inconclusive,
        (None, _) => Verdict::NoneFound,
    };
    match expected.judge(verdict) {
        Exit::Unsettled if until != Until::Quiet => Exit::Expected,
        exit => exit,
    }
}

/// Describes a play that ended before its script, or that reached the maximum number of steps.
pub fn cut_short(played: &Played) -> Option<String> {
    let is_whole = played.not_played == 0 && played.ended != PlayEnded::TooLong;
    if is_whole {
        return None;
    }
    let steps = counted(played.decisions.len() as u64, "step");
    let sentence = format!("stopped after {steps} at {}", seconds(played.time));
    Some(match played.not_played {
        0 => sentence,
        left => format!("{sentence}, {} of the script not played", counted(left as u64, "event")),
    })
}

/// Returns the play as a [`Tale`], if `--history` asks for it.
fn tale<'p>(played: &'p Played, args: &Run) -> Result<Option<Tale<'p>>, CallError> {
    if !args.history {
        return Ok(None);
    }
    let initial = played.built.initial().into_values();
    let tale = Tale::outline(&played.built.config, &initial, &played.decisions);
    let told = tale.map_err(|stuck| CallError::from(Diagnostic::error(Kind::Internal, stuck.to_string())));
    told.map(Some)
}

/// Prints the events, the tables, the outages and the verdict. `--watch` has printed the events already.
fn print_play(call: &mut Call<'_>, args: &Run, played: &Played, show: &Show) {
    let verdict = played.verdict();
    if args.watch {
        call.out.text(played.tables(show));
    } else {
        let text = played.text(show);
        let head = played.head();
        call.out.text(&head);
        if let Some(words) = overrides::in_heading(&call.settings, &[], |_| false).strip_prefix(", ") {
            call.out.line(format_args!("settings  {words}"));
        }
        let text = text.strip_prefix(&head).unwrap_or(&text);
        call.out.text(text.strip_suffix(&verdict).unwrap_or(text));
    }
    call.out.text(played.outages());
    call.out.text(verdict);
}

fn print(call: &mut Call<'_>, args: &Run, played: &Played, show: &Show, tale: Option<&Tale<'_>>) {
    let wanted = History::of(args.history);
    match call.out.format {
        Format::Human => {
            print_play(call, args, played, show);
            if let Some(sentence) = cut_short(played) {
                call.out.line(sentence);
            }
            if let (Expectation::Violates(property), true) = (&played.scenario.expect, played.violations.is_empty()) {
                call.out.line(format_args!(
                    "expected    a violation of {property}, but this seed shows none"
                ));
            }
            if let Some(tale) = tale {
                history::print(call, tale, tale.last(), wanted);
            }
        }
        Format::Json => {
            let exit = judge(played, Until::Quiet).code();
            call.out.json(&Json {
                schema: "sim.run/1",
                scenario: &played.scenario.name,
                preset: &played.scenario.preset,
                seed: played.seed,
                events: played.entries.iter().map(event).collect(),
                steps: played.decisions.len(),
                time_us: played.time.as_us(),
                tables: played.tables(show),
                property: played.violation.as_ref().map(|violation| violation.property),
                reason: played.reasons.first().map(String::as_str),
                not_applicable: &played.built.not_applicable,
                not_counted: played.uncounted_loss(),
                faults: &played.faults,
                losses: &played.losses,
                stopped: cut_short(played),
                violations: played.violations.iter().zip(&played.reasons).map(violation).collect(),
                history: tale.and_then(|tale| history::json(tale, tale.last(), wanted)),
                exit,
            });
        }
        Format::Jsonl => {
            played.entries.iter().for_each(|entry| call.out.json(&event(entry)));
            if !args.show.is_empty() {
                let tables = played.tables(show);
                call.out.json(&serde_json::json!({ "tables": tables }));
            }
            if let Some(stopped) = cut_short(played) {
                call.out.json(&serde_json::json!({ "stopped": stopped }));
            }
            if !played.losses.is_empty() {
                call.out.json(&serde_json::json!({ "losses": played.losses }));
            }
            if let Some(tale) = tale {
                history::print_line(call, tale, tale.last(), wanted);
            }
        }
    }
}

/// Returns true if the tables equal the stored ones. Otherwise prints the cells that differ.
fn same(call: &mut Call<'_>, tables: &str, stored: &str, file: &str) -> bool {
    let differences = differences(stored, tables, &Stored::ALL);
    if !differences.is_empty() {
        call.out.line(format_args!("{file} differs (stored -> now)"));
    }
    for difference in &differences {
        call.out.line(format_args!("  {difference}"));
    }
    differences.is_empty()
}

/// Refuses to write tables over a file that holds something else.
fn can_store(file: &str) -> Result<(), CallError> {
    traces::has_folder(file)?;
    if !Path::new(file).exists() {
        return Ok(());
    }
    let there = input::text(file, Kind::Io, input::TABLE_BYTES_MAX)?;
    match File::of(&there) {
        Some(File::Table | File::Quorum) => Ok(()),
        None if there.trim().is_empty() || has_table(&there) => Ok(()),
        _ => Err(CallError::io(format!("{file} already exists and is not a table")).help("choose another name")),
    }
}

/// Stores the tables for `--expect-file`.
fn store(tables: &str, file: &str) -> Result<(), CallError> {
    whole_file::write(Path::new(file), tables)
        .map_err(|why| CallError::io(format!("cannot write {file}: {}", input::reason(&why))))
}

#[derive(Serialize)]
struct Json<'p> {
    schema: &'static str,
    scenario: &'p str,
    preset: &'p str,
    seed: u64,
    events: Vec<EventLine<'p>>,
    steps: usize,
    time_us: u64,
    tables: String,
    property: Option<&'p str>,
    reason: Option<&'p str>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    not_applicable: &'p [NotApplicable],
    #[serde(skip_serializing_if = "Option::is_none")]
    not_counted: Option<String>,
    /// The faults and starts, with their effects on clients.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    faults: &'p [AfterFault],
    /// Acknowledged records that consumers cannot read at the end.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    losses: &'p [Loss],
    /// Where the play stopped, if it left out events of the script.
    #[serde(skip_serializing_if = "Option::is_none")]
    stopped: Option<String>,
    /// The first violation of each property, in order.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    violations: Vec<Violated<'p>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    history: Option<JsonHistory>,
    exit: u8,
}

#[derive(Serialize)]
struct Violated<'p> {
    property: &'p str,
    about: &'p str,
    reason: &'p str,
    step: usize,
}

fn violation<'p>(((step, violation), reason): (&'p (usize, Violation), &'p String)) -> Violated<'p> {
    Violated {
        property: violation.property,
        about: &violation.failure.about,
        reason,
        step: *step,
    }
}

#[derive(Serialize)]
struct EventLine<'p> {
    step: usize,
    time_us: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<&'p str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    label: Option<&'p str>,
}

fn event(entry: &Entry) -> EventLine<'_> {
    match entry {
        Entry::Line { step, time, text, .. } => EventLine {
            step: *step,
            time_us: time.as_us(),
            text: Some(text),
            label: None,
        },
        Entry::Label { step, time, name, .. } => EventLine {
            step: *step,
            time_us: time.as_us(),
            text: None,
            label: Some(name),
        },
    }
}

/// Formats a time as `4.004s`. Truncates it to milliseconds.
fn seconds(time: Span) -> String {
    let millis = time.as_us() / 1_000;
    format!("{}.{:03}s", millis / 1_000, millis % 1_000)
}
