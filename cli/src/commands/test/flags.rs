//! Turns the flags of `sim test` into a trial.

use sim_text::input::diagnostic::Kind;
use wire::trial::{Fault, Input, ListSource, Trial, Values, finding_kind};

use crate::answers::clients::flows;
use crate::args::Test;
use crate::exit::CallError;
use crate::input;

/// Maximum size of a file of `--input` in bytes.
const INPUT_BYTES_MAX: u64 = 16 << 20;
/// Begins a command in the place of a file.
const COMMAND_PREFIX: &str = "cmd:";

/// Returns the trial without its folder.
pub(super) fn trial(args: &Test) -> Result<Trial, CallError> {
    let kind = |name: &String| finding_kind(name).map_err(|why| CallError::usage(format!("--allow {name}: {why}")));
    let confirmed = args.confirmed.as_deref().map(file_or_output);
    let processed = args
        .processed
        .as_deref()
        .map(|given| match given.strip_prefix(COMMAND_PREFIX) {
            Some(line) => ListSource::Command(line.to_owned()),
            None => file_or_output(given),
        });
    if confirmed.is_some() && confirmed == processed {
        let refusal = CallError::usage("--confirmed and --processed cannot read the same lines");
        return Err(refusal.help("let the program write one of the lists to a file of its own"));
    }
    Ok(Trial {
        command: args.program.clone(),
        faults: faults(args)?,
        outage: args.outage,
        flows: flows(&args.flow)?,
        confirmed,
        processed,
        is_once: args.once,
        shows_values: args.show_values,
        inputs: args.input.iter().map(|given| input(given)).collect::<Result<_, _>>()?,
        allowed: args.allow.iter().map(kind).collect::<Result<_, _>>()?,
        ..Trial::default()
    })
}

fn faults(args: &Test) -> Result<Vec<Fault>, CallError> {
    let mut faults = Vec::new();
    for name in &args.fault {
        let fault = name
            .parse()
            .map_err(|why| CallError::usage(format!("--fault {name}: {why}")))?;
        if args.kafka.is_none() && Fault::ON_SERVERS.contains(&fault) {
            let refusal = CallError::usage(format!("--fault {name} needs real Kafka servers"));
            return Err(refusal.help("test a Java program with `--kafka 4.4.0`"));
        }
        faults.push(fault);
    }
    Ok(faults)
}

fn file_or_output(given: &str) -> ListSource {
    match given {
        "-" => ListSource::StandardOutput,
        file => ListSource::File(file.into()),
    }
}

fn input(given: &str) -> Result<Input, CallError> {
    let (topic, source) = given
        .split_once('=')
        .ok_or_else(|| CallError::usage("--input needs TOPIC=FILE or TOPIC=cmd:COMMAND"))?;
    let values = match source.strip_prefix(COMMAND_PREFIX) {
        Some(line) => Values::Producer(line.to_owned()),
        None => Values::Lines(lines_of(source)?),
    };
    Ok(Input {
        topic: topic.to_owned(),
        values,
    })
}

fn lines_of(file: &str) -> Result<Vec<String>, CallError> {
    let text = input::text(file, Kind::Io, INPUT_BYTES_MAX)?;
    let lines = text.lines().filter(|line| !line.trim().is_empty());
    let lines: Vec<String> = lines.map(str::to_owned).collect();
    if lines.is_empty() {
        Err(CallError::io(format!("{file} has no values")))
    } else {
        Ok(lines)
    }
}
