//! `sim explore --control-plane`: compares the model's decisions, in random runs or in all states, with those of Kafka's own classes.

use checker::explore::{Plan, Runner};
use models::config::TimeModel;
use real::plane::graph::Graph;
use real::plane::groups::{self, Histories, Step};
use real::plane::small_groups::SmallGroups;
use real::plane::{Difference, Part, Processes, RunComparison, assignors, brokers, controller, worlds};
use scenarios::ask::STEPS_MAX;
use sim_core::trace::Decision;
use sim_core::words::grouped;
use sim_formats::build::ClusterSetup;
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::{Run, TraceFile};

use super::control_plane_report::{Differences, FirstDifference, SearchExtent};
use super::limits::{apply_flags, sampler};
use super::rules;
use crate::args::{ComparedPart, Explore};
use crate::commands::Call;
use crate::exit::{CallError, CommandResult};
use crate::process::interrupt;
use crate::process::output::Verbosity;
use crate::process::progress::Progress;
use crate::{input, traces};

/// The default number of seeds.
const RUNS: u64 = 200;
/// The default number of steps in all histories of a group.
const HISTORY: u8 = 3;
/// Maximum number of states of one search. They need about a gigabyte.
const STATES_MAX: u64 = 1_000_000;
/// The name of the random clusters in messages.
const RANDOM: &str = "a random cluster";

pub(super) struct Comparison<'a> {
    pub(super) args: &'a Explore,
    plane: Processes,
    progress: Progress,
    pub(super) report: Differences,
}

/// Compares the controller and the brokers in the runs of a scenario. Without one, compares all parts in random worlds.
pub fn run(call: &mut Call<'_>, args: &Explore, name: &str) -> CommandResult {
    apply_flags(call, args)?;
    let given = args
        .scenario
        .as_deref()
        .map(|given| rules::searchable(call, args, given));
    let given = given.transpose()?;
    let name = name
        .strip_prefix("kafka-")
        .filter(|_| !std::path::Path::new(name).is_dir())
        .unwrap_or(name);
    let kafka = real::Kafka::find(name, &mut |line| call.out.hint(line))?;
    let release = kafka.release();
    let mut comparison = Comparison {
        args,
        plane: Processes::of(kafka.clone())?,
        progress: Progress::new(call.settings.verbosity),
        report: Differences {
            kafka: kafka.version().to_owned(),
            preset: given
                .as_ref()
                .map_or_else(|| preset(call, release), |own| Ok(own.preset.clone()))?,
            shows_known: call.settings.verbosity >= Verbosity::Verbose,
            ..Differences::default()
        },
    };
    let compared = if args.exhaustive {
        comparison.search(call, given, release)
    } else {
        comparison.sample(call, given.as_ref(), &kafka)
    };
    // Ctrl-C also ends the Java processes.
    if !interrupt::is_requested() {
        compared?;
    }
    drop(comparison.progress);
    call.answer(&comparison.report, comparison.report.exit())
}

/// Returns the preset of the command line, or else that of the release.
fn preset(call: &Call<'_>, (major, minor): (u32, u32)) -> Result<String, CallError> {
    let name = call
        .settings
        .preset()
        .map_or_else(|| format!("kraft-{major}.{minor}"), str::to_owned);
    if name.starts_with("kraft-") && models::rules::preset(&name).is_some() {
        Ok(name)
    } else {
        Err(CallError::usage(format!("`{name}` is not a release with KRaft"))
            .help(format!("name one, such as --release {}", models::rules::NEWEST)))
    }
}

impl Comparison<'_> {
    /// Shows the progress, and returns false if the comparison must end.
    fn should_continue(&mut self) -> bool {
        let report = &self.report;
        self.progress
            .tick(|_| format!("{} decisions", grouped(report.decisions.values().sum::<u64>())));
        let is_late = self.args.budget.is_some_and(|budget| self.progress.elapsed() >= budget);
        !is_late && !interrupt::is_requested() && (self.args.keep_going || !report.has_new_difference())
    }

    /// Returns the parts that each seed compares.
    fn parts(&self, has_scenario: bool, release: (u32, u32)) -> Result<Vec<ComparedPart>, CallError> {
        let parts = [
            (ComparedPart::Controller, true),
            (ComparedPart::Groups, !has_scenario && release >= groups::OLDEST),
            (ComparedPart::Assignors, !has_scenario),
            (ComparedPart::Brokers, release >= brokers::OLDEST),
        ];
        let possible = parts
            .into_iter()
            .filter_map(|(part, is_possible)| is_possible.then_some(part));
        let parts: Vec<_> = possible
            .filter(|part| self.args.only.is_none_or(|only| only == *part))
            .collect();
        if parts.is_empty() {
            Err(CallError::usage("--only names a part that this call cannot compare")
                .help("groups and brokers need Kafka 4.0 or later, and a scenario has neither groups nor assignors"))
        } else {
            Ok(parts)
        }
    }

    fn sample(&mut self, call: &mut Call<'_>, given: Option<&Scenario>, kafka: &real::Kafka) -> Result<(), CallError> {
        let args = self.args;
        let runs = args.runs.unwrap_or(if args.budget.is_some() { u64::MAX } else { RUNS });
        let parts = self.parts(given.is_some(), kafka.release())?;
        let mut harness = if parts.contains(&ComparedPart::Brokers) {
            self.start_brokers(call, kafka, runs)?
        } else {
            None
        };
        for seed in (args.seed..=u64::MAX).take(usize::try_from(runs).unwrap_or(usize::MAX)) {
            for part in &parts {
                match (part, &mut harness) {
                    (ComparedPart::Controller, _) => {
                        let scenario = self.scenario(call, given, worlds::world, seed)?;
                        self.controller(call, &scenario, seed)?;
                    }
                    (ComparedPart::Groups, _) => self.groups(kafka.release(), seed)?,
                    (ComparedPart::Assignors, _) => self.assignors(seed)?,
                    (ComparedPart::Brokers, Some(harness)) => {
                        let scenario = self.scenario(call, given, worlds::with_records, seed)?;
                        self.brokers(call, harness, &scenario, seed)?;
                    }
                    (ComparedPart::Brokers, None) => {}
                }
            }
            self.report.runs += 1;
            if !self.should_continue() {
                break;
            }
        }
        Ok(())
    }

    fn search(&mut self, call: &mut Call<'_>, given: Option<Scenario>, release: (u32, u32)) -> Result<(), CallError> {
        let steps = (given.is_none() && release >= groups::OLDEST).then(|| self.args.steps.unwrap_or(HISTORY));
        self.report.searched = Some(SearchExtent {
            steps,
            ..SearchExtent::default()
        });
        let changed =
            |world| input::apply_overrides(world, RANDOM, &call.settings, rules::changes(self.args), call.out);
        let worlds: Vec<Scenario> = match given {
            Some(scenario) => vec![scenario],
            None => worlds::small(&self.report.preset)
                .into_iter()
                .map(changed)
                .collect::<Result<_, _>>()?,
        };
        let mut complete = true;
        for scenario in &worlds {
            complete = complete && self.search_cluster(call, scenario)?;
        }
        if let Some(steps) = steps {
            complete = complete && self.search_groups(&Histories::of(release), steps)?;
        }
        self.report.searched.get_or_insert_default().complete = complete;
        Ok(())
    }

    /// Returns true if the search has ended by itself.
    fn search_cluster(&mut self, call: &mut Call<'_>, scenario: &Scenario) -> Result<bool, CallError> {
        let built = self.cluster_setup(scenario)?;
        let runs = controller::Runs::of(&built.config)?;
        let (mut graph, mut counted) = (Graph::new(&runs), 0);
        while let Some(new) = graph.expand() {
            for run in new {
                let compared = runs.compare_last(&mut self.plane, &run)?;
                self.note_run(call, (scenario, 0), (&runs, &run), &compared)?;
            }
            if !self.count_states(graph.states(), &mut counted) {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Returns true if the search has ended by itself.
    fn search_groups(&mut self, histories: &Histories, steps: u8) -> Result<bool, CallError> {
        let (mut groups, mut counted) = (SmallGroups::new(histories, steps.into()), 0);
        while let Some(new) = groups.expand() {
            for history in new {
                let compared = histories.compare_last(&mut self.plane, &history)?;
                self.note_history(0, (histories, &history), &compared)?;
            }
            if !self.count_states(groups.states(), &mut counted) {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Adds the new states of a search to the report, and returns false if the search must end.
    fn count_states(&mut self, states: u64, counted: &mut u64) -> bool {
        self.report.searched.get_or_insert_default().states += states - std::mem::replace(counted, states);
        states < STATES_MAX && self.should_continue()
    }

    pub(super) fn cluster_setup(&self, scenario: &Scenario) -> Result<ClusterSetup, CallError> {
        let given = self.args.scenario.as_deref().unwrap_or(RANDOM);
        input::build_without_clock(scenario, given)
    }

    fn note_history(
        &mut self,
        seed: u64,
        (histories, history): (&Histories, &[Step]),
        compared: &RunComparison,
    ) -> Result<(), CallError> {
        self.note(Part::Groups, seed, compared, |plane, found| {
            Ok((histories.shrink(plane, history, found)?, None))
        })
    }

    /// Returns the scenario of the command line, or else the random one of a seed.
    fn scenario(
        &self,
        call: &mut Call<'_>,
        given: Option<&Scenario>,
        draw: fn(u64, &str) -> Scenario,
        seed: u64,
    ) -> Result<Scenario, CallError> {
        if let Some(given) = given {
            return Ok(given.clone());
        }
        let world = draw(seed, &self.report.preset);
        input::apply_overrides(world, RANDOM, &call.settings, rules::changes(self.args), call.out)
    }

    fn groups(&mut self, release: (u32, u32), seed: u64) -> Result<(), CallError> {
        let histories = Histories::of(release);
        let history = histories.history(seed);
        let compared = histories.compare(&mut self.plane, &history)?;
        self.note_history(seed, (&histories, &history), &compared)
    }

    fn assignors(&mut self, seed: u64) -> Result<(), CallError> {
        let compared = assignors::compare(&mut self.plane, seed)?;
        self.note(Part::Assignors, seed, &compared, |_, (_, found)| {
            Ok((found.clone(), None))
        })
    }

    fn controller(&mut self, call: &mut Call<'_>, scenario: &Scenario, seed: u64) -> Result<(), CallError> {
        let built = self.cluster_setup(scenario)?;
        let runs = controller::Runs::of(&built.config)?;
        let run = random_run(call, (scenario, &built), seed);
        let compared = runs.compare(&mut self.plane, &run)?;
        self.note_run(call, (scenario, seed), (&runs, &run), &compared)
    }

    fn note_run(
        &mut self,
        call: &mut Call<'_>,
        (scenario, seed): (&Scenario, u64),
        (runs, run): (&controller::Runs<'_>, &[Decision<models::Kafka>]),
        compared: &RunComparison,
    ) -> Result<(), CallError> {
        let shrinks = !self.args.no_shrink;
        self.note(Part::Controller, seed, compared, |plane, found| {
            let (decisions, difference) = if shrinks {
                runs.shrink(plane, run, found)?
            } else {
                (run[..found.0].to_vec(), found.1.clone())
            };
            let trace = keep_trace(call, (scenario, seed), &decisions, &format!("difference-{seed}"))?;
            Ok((difference, trace))
        })
    }

    /// Counts the result of a run. `keep` returns the short form of a new kind of difference, with the path of its trace.
    fn note(
        &mut self,
        part: Part,
        seed: u64,
        compared: &RunComparison,
        mut keep: impl FnMut(&mut Processes, &(usize, Difference)) -> Result<(Difference, Option<String>), CallError>,
    ) -> Result<(), CallError> {
        let report = &mut self.report;
        *report.decisions.entry(part.into()).or_default() += compared.decisions;
        for found in &compared.differences {
            if !report.count_again(&found.1.kind) && (self.args.keep_going || !report.has_new_difference()) {
                let cause = found.1.cause();
                let (difference, trace) = if cause.is_none() || report.shows_known {
                    keep(&mut self.plane, found)?
                } else {
                    (found.1.clone(), None)
                };
                report.differences.push(FirstDifference {
                    seed,
                    count: 1,
                    difference: difference.into(),
                    cause,
                    risk: None,
                    trace,
                });
            }
        }
        Ok(())
    }
}

/// Returns the decisions of the run with this seed. A violation does not end it, because the steps after it count, too.
pub(super) fn random_run(
    call: &Call<'_>,
    (scenario, built): (&Scenario, &ClusterSetup),
    seed: u64,
) -> Vec<Decision<models::Kafka>> {
    let plan = Plan {
        properties: &[],
        step_properties: &[],
        liveness: &[],
        sampler: sampler(call),
        steps_max: scenario.bounds.steps.unwrap_or(STEPS_MAX) as usize,
        ..built.plan()
    };
    Runner::new(&built.config, &plan).decisions(seed)
}

/// Saves the trace of a difference, and returns its path.
pub(super) fn keep_trace(
    call: &mut Call<'_>,
    (scenario, seed): (&Scenario, u64),
    decisions: &[Decision<models::Kafka>],
    name: &str,
) -> Result<Option<String>, CallError> {
    let run = Run {
        scenario,
        pace: TimeModel::Free,
        seed,
        decisions,
        violation: None,
    };
    let mut trace = TraceFile::record(&run)?;
    // The run was chosen for its difference, but it can also violate a property.
    trace.header.violated = trace.violation_on_replay(&trace.built()?);
    Ok(traces::keep(call, &trace, name))
}
