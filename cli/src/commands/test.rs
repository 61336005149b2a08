//! `sim test`: runs a program under aimed faults, and prints the verdict.

use std::fmt::Write;
use std::path::{Path, PathBuf};

use serde_json::json;
use sim_core::words::{counted, grouped};
use sim_formats::scenario::config_value::ConfigValue;
use sim_text::input::diagnostic::Kind;
use sim_text::input::quote::quoted;
use wire::judge::evidence::Flow;
use wire::judge::verdict::{Finding, Kind as Damage, Verdict};
use wire::trial::{Confirmations, Fault, Input, Outcome, Trial};
use wire::{Cluster, Options};

use super::{Call, shell};
use crate::args::Test;
use crate::exit::{CallError, CommandResult, Exit};
use crate::input;
use crate::process::interrupt;
use crate::process::output::Format;

/// Maximum size of a file of `--input` in bytes.
const INPUT_BYTES_MAX: u64 = 16 << 20;

/// The session of a trial.
struct SessionFile {
    path: PathBuf,
    /// The tools of `--setup` move its virtual time ahead of the real time of the findings.
    ahead_ms: u64,
}

/// Runs the trial. Ends with 1 after a finding, and with 3 if the evidence does not suffice.
pub fn run(call: &mut Call<'_>, args: &Test) -> CommandResult {
    let mut scenario = shell::scenario(call, args.scenario.as_deref(), None)?;
    if args.scenario.is_none() {
        scenario
            .settings
            .entry("min.insync.replicas".to_owned())
            .or_insert(ConfigValue::Int(2));
    }
    call.out.gaps.extend(sim_cluster::switch_gaps(&scenario));
    let mut trial = trial(args)?;
    let folder = new_folder(call.settings.out())?;
    (trial.output, trial.errors) = (folder.join("stdout.txt"), folder.join("stderr.txt"));
    let session = folder.join("run.session");
    let options = Options {
        scenario,
        seed: args.seed,
        check: true,
        session: Some(session.clone()),
        ..Options::default()
    };
    let cluster = Cluster::start_with(options).map_err(|why| CallError::io(why.0))?;
    for commands in &args.setup {
        cluster
            .run(commands)
            .map_err(|why| CallError::usage(format!("--setup has failed: {why}")))?;
    }
    // A consumer does not create its topic.
    for topic in trial
        .flows
        .iter()
        .map(|flow| &flow.input)
        .chain(trial.inputs.iter().map(|input| &input.topic))
    {
        let created = cluster.run(&format!(
            "kafka-topics --create --if-not-exists --topic {}",
            quoted(topic)
        ));
        created.map_err(|why| CallError::usage(format!("cannot create the topic {topic}: {why}")))?;
    }
    let times = cluster
        .status()
        .and_then(|status| Ok(status.time_ms.saturating_sub(cluster.traffic()?.now_ms)));
    let session = SessionFile {
        path: session,
        ahead_ms: times.unwrap_or(0),
    };
    interrupt::also_on_termination();
    let outcome = wire::trial::run(&cluster, &trial, &interrupt::is_requested, |fault| {
        call.out.hint(format_args!("playing {}", fault.name()))
    });
    cluster.stop();
    let outcome = match outcome {
        Err(_) if interrupt::is_requested() => return Ok(Exit::Interrupted),
        outcome => outcome.map_err(|why| CallError::io(why.0))?,
    };
    let describe = |finding: &Finding| describe(&outcome, finding, &session);
    if let Some(path) = &args.junit {
        std::fs::write(path, outcome.junit(describe))
            .map_err(|why| CallError::io(format!("cannot write {path}: {why}")))?;
    }
    if call.settings.format() == Format::Human {
        call.out.name_gaps("");
        call.out.verbatim(text(&outcome, describe, &folder));
    } else {
        call.out.json(&call.out.with_gaps(as_json(&outcome, &session)));
    }
    Ok(exit(&outcome.verdict))
}

/// Parses the values of `--flow`.
pub fn flows(given: &[String]) -> Result<Vec<Flow>, CallError> {
    let parse = |text: &String| {
        text.parse()
            .map_err(|why| CallError::usage(format!("--flow {text}: {why}")))
    };
    given.iter().map(parse).collect()
}

/// Returns the exit code of a verdict.
pub fn exit(verdict: &Verdict) -> Exit {
    match (verdict.findings.is_empty(), verdict.doubts.is_empty()) {
        (false, _) => Exit::Unexpected,
        (true, false) => Exit::Inconclusive,
        (true, true) => Exit::Expected,
    }
}

/// Returns the first line of a verdict, then its findings, doubts and notes.
pub fn verdict_text(verdict: &Verdict, describe: impl Fn(&Finding) -> String) -> String {
    let traffic = format!(
        "clients have sent {} and fetched {}",
        counted(verdict.written, "record"),
        grouped(verdict.read)
    );
    let mut text = match (&verdict.findings[..], verdict.doubts.first()) {
        ([], Some(doubt)) => format!("INCONCLUSIVE: {doubt}\n"),
        ([], None) if verdict.written + verdict.read == 0 => {
            "NOT JUDGED: no client has written or read a record\n".to_owned()
        }
        ([], None) => format!("PASSED: no mistake was found; {traffic}\n"),
        (findings, _) => format!("FAILED: {}; {traffic}\n", counted(findings.len(), "finding")),
    };
    for finding in &verdict.findings {
        let _ = write!(text, "\n{}\n", describe(finding));
    }
    let remarks = verdict
        .doubts
        .iter()
        .skip(usize::from(verdict.findings.is_empty()))
        .chain(&verdict.notes);
    remarks.fold(text, |text, remark| format!("{text}note: {remark}\n"))
}

fn trial(args: &Test) -> Result<Trial, CallError> {
    let fault = |name: &String| {
        name.parse()
            .map_err(|why| CallError::usage(format!("--fault {name}: {why}")))
    };
    let input = |given: &String| {
        let (topic, file) = given
            .split_once('=')
            .ok_or_else(|| CallError::usage("--input needs TOPIC=FILE"))?;
        let text = input::text(file, Kind::Io, INPUT_BYTES_MAX)?;
        let values: Vec<String> = text
            .lines()
            .filter(|line| !line.trim().is_empty())
            .map(str::to_owned)
            .collect();
        if values.is_empty() {
            return Err(CallError::io(format!("{file} has no values")));
        }
        Ok(Input {
            topic: topic.to_owned(),
            values,
        })
    };
    Ok(Trial {
        command: args.program.clone(),
        faults: args.fault.iter().map(fault).collect::<Result<_, _>>()?,
        flows: flows(&args.flow)?,
        confirmations: args.confirmed.as_deref().map(|file| match file {
            "-" => Confirmations::StandardOutput,
            file => Confirmations::File(file.into()),
        }),
        inputs: args.input.iter().map(input).collect::<Result<_, _>>()?,
        ..Trial::default()
    })
}

/// Creates the first free folder of `test-1`, `test-2` and so on, because a run cannot be made again.
fn new_folder(out: &str) -> Result<PathBuf, CallError> {
    let refused = |why| CallError::io(format!("cannot create a folder in {out}: {why}"));
    std::fs::create_dir_all(out).map_err(refused)?;
    let mut folders = (1..).map(|number: u32| Path::new(out).join(format!("test-{number}")));
    let created = folders.find_map(|folder| match std::fs::create_dir(&folder) {
        Err(why) if why.kind() == std::io::ErrorKind::AlreadyExists => None,
        result => Some(result.map(|()| folder)),
    });
    created
        .expect("a folder has fewer entries than there are numbers")
        .map_err(refused)
}

/// Returns the command line of this call with only one fault.
fn repeat_command(fault: Option<Fault>) -> String {
    let typed: Vec<String> = std::env::args().skip(1).collect();
    let (flags, program) = typed.split_at(typed.iter().position(|word| word == "--").unwrap_or(typed.len()));
    let is_fault = |at: usize| flags[at].starts_with("--fault") || at > 0 && flags[at - 1] == "--fault";
    let kept = (0..flags.len())
        .filter(|at| fault.is_none() || !is_fault(*at))
        .map(|at| flags[at].as_str());
    let words = kept
        .chain(fault.into_iter().flat_map(|fault| ["--fault", fault.name()]))
        .chain(program.iter().map(String::as_str));
    words.fold("sim".to_owned(), |line, word| format!("{line} {}", quoted(word)))
}

/// Returns the command that opens the viewer at the first record of a finding.
fn view_command(finding: &Finding, session: &SessionFile) -> String {
    let record = finding
        .record_id
        .filter(|_| matches!(finding.kind, Damage::Lost | Damage::ReadThenTruncated));
    let time_ms = finding.time_ms + session.ahead_ms;
    let window = match record {
        Some(record) => format!(" --record m{record}"),
        None if finding.kind == Damage::Violated => String::new(),
        None => format!(" --from {}ms --to {}ms", time_ms.saturating_sub(500), time_ms + 3_000),
    };
    format!("sim report {}{window}", quoted(&session.path.to_string_lossy()))
}

fn describe(outcome: &Outcome, finding: &Finding, session: &SessionFile) -> String {
    let fault = outcome.fault_of(finding);
    let name = fault.map_or("none so far", Fault::name);
    format!(
        "{finding}\n  fault    {name}\n  repeat   {}\n  view     {}",
        repeat_command(fault),
        view_command(finding, session)
    )
}

fn text(outcome: &Outcome, describe: impl Fn(&Finding) -> String, folder: &Path) -> String {
    let mut text = verdict_text(&outcome.verdict, describe) + "\n";
    for played in &outcome.faults {
        let fate = played
            .skipped
            .as_ref()
            .map_or("played".to_owned(), |why| format!("not played: {why}"));
        let _ = writeln!(text, "{:<20}{fate}", played.fault.name());
    }
    text + &format!(
        "\nThe session and the output of the program are in {}.\n",
        folder.display()
    )
}

/// # JSON: Tests of your program
///
/// The answer of `sim test` (see `docs/testing-your-program.md`).
///
/// - `verdict`: `passed`, `failed` or `inconclusive`.
/// - `findings`: Each has the `fault` that led to it, and the commands that `repeat` and `view` it.
/// - `doubts`: The questions that the evidence cannot answer.
/// - `notes`: Events that are no mistakes, but that you may not expect.
/// - `written`, `read`: The numbers of records that the clients have written and read.
/// - `faults`: The `name` of each fault, and the reason if it was `skipped`.
/// - `session`: The path of the saved run.
///
/// Each finding also has the fields of [`Finding`].
fn as_json(outcome: &Outcome, session: &SessionFile) -> serde_json::Value {
    let verdict = &outcome.verdict;
    let finding = |finding: &Finding| {
        let (mut value, fault) = (json!(finding), outcome.fault_of(finding));
        value["fault"] = json!(fault.map(Fault::name));
        value["repeat"] = json!(repeat_command(fault));
        value["view"] = json!(view_command(finding, session));
        value
    };
    let faults = outcome
        .faults
        .iter()
        .map(|played| json!({"name": played.fault.name(), "skipped": played.skipped}));
    json!({
        "verdict": match exit(verdict) {
            Exit::Expected => "passed",
            Exit::Inconclusive => "inconclusive",
            _ => "failed",
        },
        "findings": verdict.findings.iter().map(finding).collect::<Vec<_>>(),
        "doubts": verdict.doubts,
        "notes": verdict.notes,
        "written": verdict.written,
        "read": verdict.read,
        "faults": faults.collect::<Vec<_>>(),
        "session": session.path,
    })
}
