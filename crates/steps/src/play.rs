//! Plays a file of steps: the run as a trace, or the line that cannot happen, and whether that was expected.

use checker::narrate::{ReplayedTrace, sentence};
use checker::quiescence::{Alone, Order, let_alone};
use checker::watch::Violation;
use models::Kafka;
use models::config::TimeModel;
use models::terms::actions::Event as Environment;
use models::terms::disks::DiskEvent;
use models::terms::faults::Fault;
use sim_core::trace::Decision;
use sim_core::{Action, Enabled, Scratch};
use sim_formats::build::{ClusterSetup, build};
use sim_formats::scenario::prelude::Prelude;
use sim_formats::scenario::schema::{Expectation, Faults, Scenario};
use sim_formats::trace::{Run, TraceFile};
use sim_text::input::diagnostic::{Diagnostic, Kind};

use crate::conditions::Situation;
use crate::describe::{Describer, Weight};
use crate::disks::{budget_of_directory, budget_of_file};
use crate::events::error_of;
use crate::file::Steps;
use crate::pattern::{Clause, Condition, Event, Pattern};
use crate::search::{Goal, Searched, Stage, follow, search, shortened, walk};

/// The number of steps that the search for one file may try. That takes a few seconds.
pub const STEPS_MAX: u64 = 400_000;
/// The number of lines that an obstacle lists as possible.
const POSSIBLE_MAX: usize = 8;

/// A file of steps under one set of rules.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Played {
    /// The run. With an obstacle, it ends with what Kafka does in place of that line, or else before it.
    pub trace: TraceFile,
    /// For each line that has happened, the numbers of its steps. A condition has the step after which it holds, which may be 0.
    pub marks: Vec<Mark>,
    pub obstacle: Option<Obstacle>,
    pub verdict: Verdict,
    /// The number of steps that the search has tried.
    pub steps_tried: u64,
}

/// The place of a line in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Mark {
    /// The index of the line.
    pub line: usize,
    pub step: usize,
    /// Whether the line says what holds after the step, and not what the step does.
    pub is_condition: bool,
}

/// The first line that no run has reached.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Obstacle {
    /// The index of the line.
    pub line: usize,
    pub certainty: Certainty,
    /// What Kafka does, or what holds, in its place.
    pub instead: Option<String>,
    /// The error with which Kafka refuses the request of the line.
    pub error: Option<String>,
    /// Sentences that are possible in its place.
    pub possible: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Certainty {
    /// The search has tried each order of the steps that it may insert.
    Impossible,
    /// The search has reached its limit.
    NotFound,
}

/// Whether the run is what the file expects. Without an expectation, that is a run of all lines without a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Verdict {
    AsExpected,
    Unexpected,
    Inconclusive,
}

impl Mark {
    pub fn new(line: usize, step: usize, is_condition: bool) -> Self {
        Self {
            line,
            step,
            is_condition,
        }
    }
}

impl Obstacle {
    /// Returns the obstacle of a run without gaps, which has no other order to try.
    pub fn impossible(line: usize, instead: Option<String>, possible: Vec<String>) -> Self {
        Self {
            line,
            certainty: Certainty::Impossible,
            instead,
            error: None,
            possible,
        }
    }
}

impl Steps {
    /// Searches for a run of the lines in a cluster, which is the one of the header or a changed copy of it.
    ///
    /// # Errors
    /// Fails if the cluster cannot be simulated, or lacks a partition or a property of the lines.
    pub fn play(&self, scenario: &Scenario, steps_max: u64) -> Result<Played, Vec<Diagnostic>> {
        self.refuse_steps_of_classes().map_err(|problem| vec![*problem])?;
        let searched_scenario = self.with_budget(scenario);
        let built = self.built(&searched_scenario)?;
        let stage = Stage::new(&built);
        let count = self.searched_clauses();
        let searched = search(&Goal::new(&stage, &self.clauses, count, &self.spare_records), steps_max);
        let goal = Goal::new(&stage, &self.clauses, searched.reached, &self.spare_records);
        let mut decisions = shortened(&goal, searched.decisions.clone());
        let mut counts = follow(&goal, &decisions).expect("the search has found this run");
        let mut obstacle = (searched.reached < count).then(|| self.obstacle(&stage, &searched, &decisions));
        if let Some(obstacle) = &mut obstacle
            && let Some(other) = self.replacement(&stage, searched.reached, steps_max / 4, obstacle)
        {
            (decisions, counts) = other;
        }
        let violation = obstacle
            .is_none()
            .then(|| end_in_cycle(&goal, &mut decisions, &mut counts))
            .flatten();
        let trace = record(&stage, searched_scenario, &decisions, violation).map_err(|problem| vec![*problem])?;
        Ok(Played {
            marks: self.marks(&stage, &decisions, &counts, searched.reached),
            verdict: self.verdict(obstacle.as_ref(), trace.header.violated.is_some()),
            obstacle,
            trace,
            steps_tried: searched.steps,
        })
    }

    /// Returns the number of steps that a search tries until it has found a run of all lines, unless that exceeds a limit.
    pub(crate) fn effort(&self, steps_max: u64) -> Option<u64> {
        let built = self.built(&self.with_budget(&self.scenario)).ok()?;
        let stage = Stage::new(&built);
        let goal = Goal::new(&stage, &self.clauses, self.clauses.len(), &self.spare_records);
        let searched = search(&goal, steps_max);
        (searched.reached == goal.len()).then_some(searched.steps)
    }

    /// Returns the scenario in which a search begins after the run of these steps, with the scenario's own fault budget.
    pub fn continued(&self, scenario: &Scenario, played: &Played) -> Scenario {
        let faults = Faults {
            admin: self.commands(),
            ..played.trace.scenario.faults.clone()
        };
        Scenario {
            prelude: Some(Box::new(Prelude::new(played.trace.decisions(), faults))),
            expect: Expectation::Holds,
            witnesses: Vec::new(),
            ..scenario.clone()
        }
    }

    /// Returns the scenario with the commands and properties of the lines, and enough of each fault that they name.
    fn with_budget(&self, scenario: &Scenario) -> Scenario {
        let mut scenario = scenario.clone();
        let admin = [std::mem::take(&mut scenario.faults.admin), self.commands()].concat();
        scenario.faults = Faults {
            admin,
            ..Faults::default()
        };
        let events = self
            .clauses
            .iter()
            .flat_map(|clause| clause.event().into_iter().chain(&clause.implied));
        // The lag timeout of a follower that cannot fetch may always be inserted, although the model counts it as a fault.
        for fault in events.flat_map(Event::faults).chain(&[Fault::Expiry]) {
            scenario
                .faults
                .number_mut(*fault)
                .into_iter()
                .for_each(|number| *number = u8::MAX);
        }
        if !self.properties().is_empty() {
            (scenario.properties, scenario.omit) = (self.properties(), Vec::new());
        }
        scenario
    }

    fn refuse_steps_of_classes(&self) -> Result<(), Box<Diagnostic>> {
        let of_header = |message: &str| Diagnostic::error(Kind::Trace, message.to_owned()).in_file(&self.file);
        let mut clauses = self.clauses.iter();
        let finer = clauses.find(|clause| matches!(clause.event(), Some(Event::OfClasses(_))));
        let problem = match finer {
            _ if self.classes.is_some() => {
                let problem = of_header("these steps are for Kafka's own classes, and this command runs the model");
                let help =
                    "`sim run` and `sim replay` take them, also with --kafka, and so do `sim report` and `sim confirm`";
                return Err(Box::new(problem.help(help.to_owned())));
            }
            Some(clause) => self.problem(clause.line, Kind::Trace, "the model has no such step".to_owned()),
            None if !self.fixes.is_empty() => {
                of_header("the model takes a fix as a switch, not by the name of its defect")
            }
            None => return Ok(()),
        };
        let help = "it needs Kafka's own classes (--kafka): begin the file with `the classes of Kafka 4.4.0`, and leave no gaps";
        Err(Box::new(problem.help(help.to_owned())))
    }

    fn built(&self, scenario: &Scenario) -> Result<ClusterSetup, Vec<Diagnostic>> {
        let built = build(scenario, Some(TimeModel::Free)).map_err(|problem| vec![problem.in_file(&self.file)])?;
        let config = &built.config;
        for (at, clause) in self.clauses.iter().enumerate() {
            let refuse = |message: String| Err(vec![self.problem(clause.line, Kind::Trace, message)]);
            if let Some(name) = &clause.partition
                && config
                    .all_partitions()
                    .all(|known| config.partition_name(known) != *name)
            {
                return refuse(format!("the cluster has no partition {name}"));
            }
            if let Some(Event::Directory(_, index, _) | Event::Move(_, index)) = clause.event()
                && index.0 >= config.disks.directories
            {
                let count = config.disks.directories;
                return refuse(format!(
                    "there is no such log directory: each broker has {count}, unless the header says `3 log directories`"
                ));
            }
            let Pattern::Condition(Condition::IsViolated(name)) = clause.pattern else {
                continue;
            };
            if let Some(none) = built.not_applicable.iter().find(|none| none.name == name) {
                return refuse(format!("`{name}` does not apply to this cluster: {}", none.reason));
            }
            let has_safety = built.properties.iter().any(|own| own.name == name);
            let is_liveness = !has_safety && built.liveness.iter().any(|own| own.name == name);
            if is_liveness && (at + 1 < self.clauses.len() || clause.is_joined) {
                return refuse(format!(
                    "`{name}` is judged at the end of a run, so it needs the last line for itself"
                ));
            }
        }
        Ok(built)
    }

    /// The lines behind one that is expected not to happen do not matter.
    fn searched_clauses(&self) -> usize {
        let is_searched = |clause: &&Clause| self.denial.as_ref().is_none_or(|denial| clause.line <= denial.line);
        self.clauses.iter().filter(is_searched).count()
    }

    /// Describes the first clause that no run has reached. `decisions` fulfil those before it.
    fn obstacle(&self, stage: &Stage<'_>, searched: &Searched, decisions: &[Decision<Kafka>]) -> Obstacle {
        let clause = &self.clauses[searched.reached];
        let walked = walk(stage, decisions, &mut Scratch::default(), |_| true);
        let (mut world, mut history) = walked.expect("the search has found this run");
        let possible = self.possible(stage, decisions, &world);
        // A condition may only be late, so its values are those of the settled cluster.
        let_alone(
            &mut world,
            &mut Scratch::default(),
            Order::UnderFaults,
            |world, scratch, _| {
                if let Some(later) = history.after(world, scratch) {
                    history = later;
                }
                Alone::GoesOn
            },
        );
        let view = stage.view(&world, &history);
        let unmet = self.clauses[searched.reached..].iter().enumerate();
        let mut unmet = unmet.take_while(|(at, clause)| *at == 0 || clause.is_joined);
        let instead = unmet.find_map(|(_, clause)| {
            let named = clause.partition.as_ref().and_then(|name| stage.partition(name));
            let at = Situation { view: &view, named };
            match &clause.pattern {
                Pattern::Condition(condition) if !condition.holds(at) => condition.actual(at),
                Pattern::Condition(_) | Pattern::Event(_) => None,
            }
        });
        Obstacle {
            line: clause.line,
            certainty: if searched.is_exhausted {
                Certainty::Impossible
            } else {
                Certainty::NotFound
            },
            instead,
            error: None,
            possible,
        }
    }

    /// Returns sentences for what can happen next without a fault: at once, or while the cluster settles.
    fn possible(&self, stage: &Stage<'_>, decisions: &[Decision<Kafka>], world: &models::World<'_>) -> Vec<String> {
        let enabled = Enabled::new(world);
        let free = enabled.candidates().filter(|next| next.spends.is_none());
        let mut runs: Vec<Vec<Decision<Kafka>>> = free
            .map(|next| {
                vec![Decision {
                    action: next.action.clone(),
                    choices: Vec::new(),
                }]
            })
            .collect();
        let mut settling = Vec::new();
        let_alone(
            &mut world.clone(),
            &mut Scratch::default(),
            Order::UnderFaults,
            |_, scratch, action| {
                settling.push(Decision::performed(action, scratch));
                if settling.len() < 100 {
                    Alone::GoesOn
                } else {
                    Alone::Ends
                }
            },
        );
        runs.push(settling);
        let describer = Describer {
            scenario: &self.scenario,
            has_client_names: !self.is_plain,
        };
        let mut sentences: Vec<(Weight, String)> = Vec::new();
        for run in runs {
            let mut number = 0;
            walk(stage, &[decisions, &run].concat(), &mut Scratch::default(), |step| {
                number += 1;
                let found = (number > decisions.len()).then(|| describer.describe(step)).flatten();
                sentences.extend(found.filter(|found| !sentences.contains(found)));
                true
            });
        }
        sentences.sort_by_key(|(weight, _)| std::cmp::Reverse(*weight));
        sentences.into_iter().take(POSSIBLE_MAX).map(|(_, text)| text).collect()
    }

    /// Searches for what Kafka does in place of an event, and adds it to the obstacle. Returns that run with its counts of clauses.
    fn replacement(
        &self,
        stage: &Stage<'_>,
        reached: usize,
        steps_max: u64,
        obstacle: &mut Obstacle,
    ) -> Option<(Vec<Decision<Kafka>>, Vec<usize>)> {
        let mut clauses = self.clauses.clone();
        let relaxed = clauses[reached].event()?.relaxed()?;
        let is_refusal = matches!(relaxed, Event::Refuses(..));
        clauses[reached].pattern = Pattern::Event(relaxed);
        let goal = Goal::new(stage, &clauses, reached + 1, &self.spare_records);
        let searched = Some(search(&goal, steps_max)).filter(|searched| searched.reached == goal.len())?;
        let decisions = shortened(&goal, searched.decisions);
        walk(stage, &decisions, &mut Scratch::default(), |step| {
            let mut sent = step.sent().filter_map(|packet| step.before.message(packet));
            obstacle.error = sent.find_map(|message| error_of(&message)).filter(|_| is_refusal);
            true
        });
        let replayed = ReplayedTrace::of(&stage.built.config, stage.start.values(), &decisions).ok()?;
        obstacle.instead = Some(sentence(&replayed, replayed.steps().last()?));
        let counts = follow(&goal, &decisions)?;
        Some((decisions, counts))
    }

    /// `counts` has the number of fulfilled clauses after each number of steps.
    fn marks(&self, stage: &Stage<'_>, decisions: &[Decision<Kafka>], counts: &[usize], reached: usize) -> Vec<Mark> {
        // A fault that a sentence implies belongs to its line, too.
        let mut implied = Vec::new();
        walk(stage, decisions, &mut Scratch::default(), |step| {
            let faults = self
                .clauses
                .get(counts[implied.len()])
                .map_or(&[][..], |clause| &clause.implied);
            implied.push(
                faults
                    .iter()
                    .any(|fault| fault.is_caused_by(step.action(), &step.before, None)),
            );
            true
        });
        let mut marks: Vec<Mark> = Vec::new();
        for (at, clause) in self.clauses[..reached].iter().enumerate() {
            let last = counts.iter().position(|count| *count > at).unwrap_or(counts.len() - 1);
            let faults = (1..=last).filter(|step| counts[step - 1] == at && implied[step - 1]);
            for (step, is_condition) in faults
                .map(|step| (step, false))
                .chain([(last, clause.event().is_none())])
            {
                let line = clause.line;
                if marks.last().is_none_or(|last| (last.line, last.step) != (line, step)) {
                    marks.push(Mark {
                        line,
                        step,
                        is_condition,
                    });
                }
            }
        }
        marks
    }

    /// Returns whether the file expects a run that ends at this obstacle, or that has all lines.
    pub fn verdict(&self, obstacle: Option<&Obstacle>, has_violation: bool) -> Verdict {
        let is_expected = match (obstacle, &self.denial) {
            (Some(obstacle), _) if obstacle.certainty == Certainty::NotFound => return Verdict::Inconclusive,
            (Some(obstacle), Some(denial)) => {
                let has_error = obstacle.error.is_some() && (denial.error.is_none() || denial.error == obstacle.error);
                obstacle.line == denial.line && (has_error || !denial.is_refusal)
            }
            (Some(_), None) | (None, Some(_)) => false,
            (None, None) => {
                let expects = !self.expectations().is_empty() || !self.properties().is_empty();
                expects && self.is_about_harm() || !has_violation
            }
        };
        if is_expected {
            Verdict::AsExpected
        } else {
            Verdict::Unexpected
        }
    }
}

/// Appends the cycle that shows a violation of liveness, if the last clause is one. Returns that violation.
fn end_in_cycle(
    goal: &Goal<'_, '_>,
    decisions: &mut Vec<Decision<Kafka>>,
    counts: &mut Vec<usize>,
) -> Option<Violation> {
    let last_world = |decisions: &[Decision<Kafka>]| walk(goal.stage, decisions, &mut Scratch::default(), |_| true);
    let unfinished = goal.len().checked_sub(1)?;
    decisions.extend(goal.stuck(unfinished, &last_world(decisions)?.0)?);
    counts.pop();
    counts.resize(decisions.len(), unfinished);
    counts.push(goal.len());
    let (world, _) = last_world(decisions)?;
    goal.stage.built.watch(&world).in_the_end(&world)
}

/// Records a run as a trace, whose scenario has exactly the faults that it spends.
fn record(
    stage: &Stage<'_>,
    mut scenario: Scenario,
    decisions: &[Decision<Kafka>],
    at_end: Option<Violation>,
) -> Result<TraceFile, Box<Diagnostic>> {
    scenario.faults = Faults {
        admin: scenario.faults.admin,
        ..Faults::default()
    };
    walk(stage, decisions, &mut Scratch::default(), |step| {
        let number = step.offer.spends.and_then(|fault| scenario.faults.number_mut(fault));
        number.into_iter().for_each(|number| *number += 1);
        true
    });
    // A fault that the model does not offer spends nothing, but its budget decides which properties apply.
    for decision in decisions {
        let budget = match decision.action {
            Action::Environment(Environment::Disk(_, DiskEvent::Replica(_, fault))) => budget_of_file(fault),
            Action::Environment(Environment::Disk(_, DiskEvent::Directory(_, change))) => budget_of_directory(change),
            _ => &[],
        };
        let number = budget.first().and_then(|fault| scenario.faults.number_mut(*fault));
        number.into_iter().for_each(|number| *number = (*number).max(1));
    }
    let run = Run {
        scenario: &scenario,
        pace: TimeModel::Free,
        seed: 0,
        decisions,
        violation: at_end.as_ref(),
    };
    let mut trace = TraceFile::record(&run)?;
    trace.header.violated = trace.violation_on_replay(&trace.built()?).or(trace.header.violated);
    Ok(trace)
}
