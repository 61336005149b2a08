//! Plays a script with random faults, and saves the first violation as a scenario.

use std::time::Duration;

use checker::properties;
use checker::properties::applies::summary;
use models::config::Pace;
use scenarios::build::{Built, build, uncounted_losses};
use scenarios::expect::Verdict;
use scenarios::input::diagnostic::{Diagnostic, Kind};
use scenarios::input::quote::quoted;
use scenarios::losses::Loss;
use scenarios::play::explore::{FailingPlay, Plays, Trials, explore};
use scenarios::play::random_faults::impossible_faults;
use scenarios::player::{AfterViolation, Options, Until, play};
use scenarios::scenario::load::event_to_ron;
use scenarios::scenario::schema::Scenario;

use super::report::{Json, JsonRow, JsonTiming};
use super::rules::RuleSet;
use super::{Call, share};
use crate::args::Explore;
use crate::exit::{CallError, Ended, Exit};
use crate::output::{Format, Tone, counted, grouped};
use crate::progress::Progress;
use crate::settings::{Source, Timing};
use crate::{crash, input, interrupt, overrides, traces};

/// Number of plays if neither flag nor setting gives one. A play takes a hundred times as long as a run without a clock.
const PLAYS: u64 = 200;

/// Explores one script, and prints the answer.
pub fn run(call: &mut Call<'_>, args: &Explore, set: &RuleSet) -> Ended {
    let given = args.scenario.as_deref().unwrap_or_default();
    suits(args, &set.scenario, given)?;
    let scenario = &set.scenario;
    crash::working_on(format!("{}, rules {}", scenario.name, set.label));
    let mut progress = Progress::new(call.settings.talk);
    let end = args.budget.map(|budget| share(budget, set));
    let trials = Trials {
        scenario,
        first_seed: args.seed,
        runs: match args.budget {
            Some(_) => u64::MAX,
            None if *call.settings.source("runs") == Source::Default => PLAYS,
            None => call.settings.number("runs"),
        },
        jobs: call.settings.jobs(),
        after_violation: match args.keep_going {
            true => AfterViolation::GoOn,
            false => AfterViolation::Stop,
        },
    };
    let tried = explore(&trials, &mut |runs, steps| {
        progress.tick(|_| format!("{}: {} plays, {} steps", set.label, grouped(runs), grouped(steps)));
        match end {
            Some(end) if progress.elapsed() >= end => std::ops::ControlFlow::Break(()),
            _ => interrupt::flow(),
        }
    });
    let mut tried = tried.map_err(|problem| input::placed(*problem, given))?;
    let found = tried.first.take();
    let saved = found.map(|found| SavedPlay::of(call, args, set, found)).transpose()?;
    let others = Others::of(call, set, &tried);
    let elapsed = progress.elapsed();
    drop(progress);
    let built = build(scenario, Some(Pace::Clock)).map_err(|problem| input::placed(*problem, given))?;
    let verdict = match &saved {
        Some(saved) => Verdict::Violated(saved.found.violation.property),
        None if built.checks_nothing() => Verdict::Inconclusive,
        None => Verdict::NoneFound,
    };
    let judged = set.expected.judge(verdict);
    let exit = match interrupt::asked() {
        true => Exit::Interrupted,
        false => traces::exit_with(saved.as_ref().map(|saved| &saved.file), judged),
    };
    let answer = Answer {
        set,
        tried: &tried,
        saved: saved.as_ref(),
        others,
        built: &built,
        judged,
        exit,
    };
    answer.print(call, args, elapsed);
    if let Some(Err(refusal)) = saved.as_ref().map(|saved| &saved.file) {
        call.out.problems(&refusal.0);
    }
    Ok(exit)
}

/// The first violation, with its files.
struct SavedPlay {
    found: FailingPlay,
    /// The number of events before shrinking.
    events_before: usize,
    /// The path of the scenario.
    file: Result<String, CallError>,
    /// The path of the trace that explains the violation.
    trace: Option<String>,
}

impl SavedPlay {
    /// Shrinks a violation, and saves it.
    fn of(call: &mut Call<'_>, args: &Explore, set: &RuleSet, found: FailingPlay) -> Result<Self, CallError> {
        let events_before = found.scenario.meanwhile.len();
        let found = match args.no_shrink {
            true => found,
            false => found.shrunk().map_err(|problem| CallError::from(*problem))?,
        };
        let name = format!("{}-{}", set.file, found.seed);
        let folder = call.settings.out().to_owned();
        Ok(Self {
            events_before,
            file: traces::keep_scenario(&found.scenario, found.play_seed, &folder, &name, call.out),
            trace: trace_of(call, &found, &folder, &name)?,
            found,
        })
    }
}

/// The scenarios of plays that are worth a look, though they violate nothing.
struct Others {
    /// The play with most lost records.
    lost: Option<String>,
    /// The play in which a group has read most records again.
    repeating: Option<String>,
}

impl Others {
    fn of(call: &mut Call<'_>, set: &RuleSet, tried: &Plays) -> Self {
        let folder = call.settings.out().to_owned();
        let mut keep = |scenario: &Scenario, seed: u64, word: &str| {
            let name = format!("{}-{seed}-{word}", set.file);
            let file = traces::keep_scenario(scenario, seed, &folder, &name, call.out).ok()?;
            Some(format!("sim run {}{}", quoted(&file), seed_flag(seed)))
        };
        let lost = tried.lost.as_ref();
        let repeating = tried.repeating.as_ref().zip(tried.repeated.as_ref());
        Self {
            lost: lost.and_then(|lost| keep(&lost.scenario, lost.seed, "lost")),
            repeating: repeating.and_then(|(scenario, (.., seed))| keep(scenario, *seed, "repeats")),
        }
    }
}

/// Saves the trace of a violation, if `sim explain` can explain it. A trace has no consumer groups and no transactions.
fn trace_of(call: &mut Call<'_>, found: &FailingPlay, folder: &str, name: &str) -> Result<Option<String>, CallError> {
    let property = properties::find(found.violation.property);
    if property.is_none_or(|property| property.clients.is_some()) {
        return Ok(None);
    }
    let options = Options {
        seed: found.play_seed,
        until: Until::Quiet,
    };
    let trace = play(&found.scenario, &options, None).and_then(|played| played.trace());
    let trace = trace.map_err(|problem| CallError::from(*problem))?;
    Ok(traces::keep(&trace, folder, name, call.out).ok())
}

/// Refuses flags and faults that need a search without a clock.
fn suits(args: &Explore, scenario: &Scenario, given: &str) -> Result<(), CallError> {
    let flags = [
        ("--sampler", args.sampler.is_some()),
        ("--save", args.save.is_some()),
        ("--shard", args.shard.is_some()),
    ];
    if let Some((flag, _)) = flags.into_iter().find(|(_, is_there)| *is_there) {
        return Err(
            CallError::usage(format!("{flag} has no effect on a scenario with a script")).help("remove the flag"),
        );
    }
    let impossible = impossible_faults(&scenario.faults);
    if let Some(kind) = impossible.first() {
        let message = format!("a script cannot have random faults of the kind `{kind}`");
        if !args.faults.is_empty() {
            return Err(CallError::usage(message).help("remove it from --faults"));
        }
        let problem = Diagnostic::error(Kind::Scenario, message).about(format!("faults.{kind}"));
        let help = "remove the fault, or remove the script for a search without a clock";
        return Err(input::placed(problem.help(help.to_owned()), given));
    }
    Ok(())
}

/// The answer of this command.
struct Answer<'r> {
    set: &'r RuleSet,
    tried: &'r Plays,
    saved: Option<&'r SavedPlay>,
    others: Others,
    built: &'r Built,
    /// The result compared with the expected one.
    judged: Exit,
    exit: Exit,
}

impl Answer<'_> {
    fn print(&self, call: &mut Call<'_>, args: &Explore, elapsed: Duration) {
        if call.out.format != Format::Human {
            return self.json(call, elapsed);
        }
        let scenario = &self.set.scenario;
        let changed = overrides::in_heading(&call.settings, &args.faults, |_| false);
        let name = &scenario.name;
        call.out.line(format_args!(
            "{name}: its script with random faults{changed}      rules {}",
            self.set.label
        ));
        call.out.line("");
        let runs = counted(self.tried.runs, "play");
        match self.saved {
            Some(saved) => self.violation(call, saved),
            None if self.exit == Exit::Interrupted => {
                call.out
                    .line(format_args!("Interrupted: no violation found in {runs} so far."));
            }
            None if self.built.checks_nothing() => {
                let summary = summary(&self.built.not_applicable);
                call.out.line(format_args!("Nothing was checked: {summary}."));
            }
            None => call.out.line(format_args!(
                "No violation found in {runs}. This is not a proof: other runs exist."
            )),
        }
        if self.judged == Exit::Unsettled && !self.built.checks_nothing() {
            let claim = self.set.expected.claim();
            call.out.line(format_args!(
                "Inconclusive: the scenario claims {claim}, but no play shows it."
            ));
        }
        if let (None, Some(sentence)) = (self.saved, uncounted_losses(scenario)) {
            call.out
                .line(format_args!("{}: none found; {sentence}.", self.set.label));
        }
        self.counts(call, &runs);
        if call.settings.timing == Timing::Shown {
            let ms = elapsed.as_millis();
            call.out.line(format_args!("Time (differs from run to run): {ms} ms."));
        }
        self.next(call);
    }

    /// Prints the numbers of all plays.
    fn counts(&self, call: &mut Call<'_>, runs: &str) {
        if self.tried.failing > 1 {
            let counts = self.tried.by_property.iter();
            let counts: Vec<String> = counts
                .map(|(name, count)| format!("{name} {}", grouped(*count)))
                .collect();
            let failing = grouped(self.tried.failing);
            call.out.line(format_args!(
                "{failing} of {runs} have a violation: {}.",
                counts.join(", ")
            ));
        }
        if let Some(lost) = &self.tried.lost {
            let (losing, seed) = (grouped(self.tried.losing), lost.seed);
            call.out.line(format_args!(
                "Acknowledged records are gone in {losing} of {runs}, most of them with seed {seed}:"
            ));
            for line in lost.losses.iter().flat_map(Loss::sentences) {
                call.out.line(format_args!("  {line}"));
            }
        }
        if let Some((count, group, seed)) = &self.tried.repeated {
            let records = counted(*count, "record");
            call.out.line(format_args!(
                "Group {group} has read up to {records} again, with seed {seed}."
            ));
        }
        if self.tried.restless > 0 {
            let restless = counted(self.tried.restless, "play");
            call.out.line(format_args!("The cluster did not settle in {restless}."));
        }
    }

    /// Suggests the next commands.
    fn next(&self, call: &mut Call<'_>) {
        let mut commands = Vec::new();
        if let Some((saved, Ok(file))) = self.saved.map(|saved| (saved, &saved.file)) {
            let seed = seed_flag(saved.found.play_seed);
            commands.push(("see it", format!("sim run {}{seed}", quoted(file))));
            if let Some(trace) = &saved.trace {
                commands.push(("why", format!("sim explain {}", quoted(trace))));
            }
        }
        let others = [("see a loss", &self.others.lost), ("repeated", &self.others.repeating)];
        commands.extend(
            others
                .iter()
                .filter_map(|(label, command)| Some((*label, (*command).clone()?))),
        );
        if !commands.is_empty() {
            call.out.line("");
        }
        for (label, command) in commands {
            call.out.line(format_args!("  {label:<11} {command}"));
        }
    }

    fn violation(&self, call: &mut Call<'_>, saved: &SavedPlay) {
        let found = &saved.found;
        let word = call.out.paint(Tone::Bad, "VIOLATED");
        let (property, reason) = (found.violation.property, &found.reason);
        call.out.line(format_args!("{word} {property}, seed {}", found.seed));
        call.out.line(format_args!("  {reason}"));
        call.out.line("");
        let events = &found.scenario.meanwhile;
        match events.len() {
            0 => call.out.line("The script needs no fault for that."),
            left if left < saved.events_before => {
                let before = saved.events_before;
                call.out.line(format_args!("It needs {left} of {before} events:"));
            }
            _ => call.out.line("The events:"),
        }
        for event in events {
            call.out.line(format_args!("  {}", event_to_ron(event)));
        }
        if let Some(first) = found.unclean_elections.first() {
            let others = match found.unclean_elections.len() {
                1 => String::new(),
                all => format!(" and {} other partitions", all - 1),
            };
            call.out.line(format_args!(
                "Kafka allows losses here: the election of {first}{others} was unclean."
            ));
        }
        match self.judged {
            Exit::Expected => call.out.line("This was expected."),
            _ => call.out.line(format_args!(
                "NOT expected: the scenario claims {}.",
                self.set.expected.claim()
            )),
        }
    }

    fn json(&self, call: &mut Call<'_>, elapsed: Duration) {
        let first = self.saved.map(|saved| &saved.found);
        call.out.json(&Json {
            schema: "sim.explore/1",
            scenario: &self.set.scenario.name,
            results: vec![JsonRow {
                rule_set: &self.set.label,
                verdict: if first.is_some() { "violated" } else { "none-found" },
                expected: self.judged == Exit::Expected,
                seed: first.map(|found| found.seed),
                property: first.map(|found| found.violation.property),
                steps: first.map(|found| found.steps),
                trace: self.saved.and_then(|saved| saved.trace.as_deref()),
                file: self.saved.and_then(|saved| saved.file.as_deref().ok()),
                play_seed: first.map(|found| found.play_seed),
                losses: self.tried.lost.as_ref().map_or(&[], |lost| &lost.losses),
                losing_runs: Some(self.tried.losing).filter(|runs| *runs > 0),
                losing_seed: self.tried.lost.as_ref().map(|lost| lost.seed),
                unclean_elections: first.map_or(&[], |found| &found.unclean_elections),
                not_applicable: &self.built.not_applicable,
                ..JsonRow::default()
            }],
            runs: self.tried.runs,
            events: self.tried.steps,
            timing: (call.settings.timing == Timing::Shown).then_some(JsonTiming {
                milliseconds: elapsed.as_millis() as u64,
            }),
            exit: self.exit.code(),
        });
    }
}

/// Returns the flag for a seed other than the default.
fn seed_flag(seed: u64) -> String {
    match seed {
        0 => String::new(),
        seed => format!(" --seed {seed}"),
    }
}
