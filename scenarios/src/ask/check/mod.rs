//! The search of `sim check`: every order of events within bounds.

mod checked;
mod explicit;
mod loss;
mod monitor;
mod outcome;
mod past_known;
mod random_runs;
mod reductions;
mod short_searches;
mod symbolic;
mod verdict;

use checker::exact::Question as Cluster;
use checker::witness::{self, Reached};
use models::Kafka;
use models::config::TimeModel;
use models::rules::Exercised;
use sim_core::trace::Decision;
use sim_formats::build::{ClusterSetup, Refusal, build};
use sim_search::engine::{SearchReport, SearchVerdict, Stopped};
use sim_text::input::diagnostic::{Diagnostic, Kind};

use super::host::{Host, Stop};
use super::question::{Exhaustive, refuse_ignored_fields};
use super::search::{Findings, Search};
use super::{Question, by_kind, release};
use crate::diagnosis::answer::{Doubt, Exit, Extent};
use crate::diagnosis::kinds::PARTITIONS_MAX;
pub use checked::Checked;
pub use loss::UncheckedLoss;
pub use outcome::{AcceptedLoss, Cycles, SearchOutcome, SymbolicExtent};
pub use past_known::PastKnown;
pub use reductions::Reductions;
use short_searches::ShortSearches;
pub use verdict::{Verdict, Verdicts};

/// Maximum number of properties of one search, because a set of them has 32 bits.
const PROPERTIES_MAX: usize = 32;

/// The work on a large cluster with faults, unless the user gives a time. It takes some seconds, in which the random runs beside it can
/// find a bug that needs several partitions. A proof is out of reach, because each partition multiplies its time by about six.
const WORK_ON_LARGE_CLUSTER: u64 = 30_000_000;

/// Searches every order of events within the faults of a scenario, as `sim check` does.
///
/// # Errors
/// If the scenario has a script or cannot be simulated, or if the search cannot write what exceeds its memory.
pub fn check(question: &Question, host: &dyn Host) -> Result<Findings<Checked>, Refusal> {
    let mut findings = release::ask(question, host, check_by_kind)?;
    if !findings.answer.not_modelled.is_empty() {
        findings.details.verdicts.leave_open();
    }
    Ok(findings)
}

fn check_by_kind(question: &Question, host: &dyn Host) -> Result<Findings<Checked>, Refusal> {
    let built = setup(question)?;
    let is_open = question.exhaustive.is_unbounded() && !question.expected.expects_violation();
    if is_open && let Some(mut of_kinds) = by_kind::ask(question, &built, host, check_whole, Checked::cases)? {
        let is_decided = of_kinds.answer.failing().is_some();
        let is_hopeless = built.config.partitions.len() > by_kind::PARTITIONS_SEARCHED_MAX || host.stop().is_some();
        if !is_decided && !is_hopeless {
            let has_many_partitions = built.config.partitions.len() > PARTITIONS_MAX;
            let has_faults = question.scenario.faults.listed().next().is_some();
            let is_limited = has_many_partitions && has_faults && host.time_left().is_none();
            let mut of_whole = check_within(question, host, is_limited.then_some(WORK_ON_LARGE_CLUSTER))?;
            let is_unfinished = matches!(of_whole.answer.extent, Extent::Inconclusive(..));
            if !has_many_partitions || !is_unfinished || of_whole.answer.failing().is_some() {
                of_whole.answer.include(of_kinds.answer);
                return Ok(Findings::new(of_whole.answer, of_whole.details));
            }
            of_whole.answer.extent.clone_from(&of_kinds.answer.extent);
            of_kinds.answer.include(of_whole.answer);
        }
        if let Extent::AllStates(_) = of_kinds.answer.extent {
            let why = "all states of single partitions were searched, but not those of the whole cluster";
            of_kinds.answer.extent = Extent::Inconclusive(Doubt::Incomplete, why.to_owned());
        }
        of_kinds.details.verdicts.leave_open();
        return Ok(Findings::new(of_kinds.answer, of_kinds.details));
    }
    check_whole(question, host)
}

fn check_whole(question: &Question, host: &dyn Host) -> Result<Findings<Checked>, Refusal> {
    check_within(question, host, None)
}

/// Searches the whole cluster. `work_max` limits a symbolic search.
fn check_within(question: &Question, host: &dyn Host, work_max: Option<u64>) -> Result<Findings<Checked>, Refusal> {
    let built = setup(question)?;
    let is_overdue = || host.stop() >= Some(Stop::Overdue);
    let search = Search::new(question, &built, host, &is_overdue);

    // What the settings allow violates no property, and a short search finds it before the long one begins.
    let announce = |outcome: &_| search.announce(outcome);
    let mut short_searches = ShortSearches::begin(&search, &announce);
    let mut outcome = search_all_states(&search, &mut short_searches, work_max)?;
    // A known bug must not hide a new one, so the search goes on with its fix.
    let past_known = PastKnown::search(&search, &mut outcome)?;
    let unchecked_loss = match &outcome.accepted_loss {
        AcceptedLoss::Found(property, trace) if past_known.violations.is_empty() => {
            Some(UncheckedLoss::of(question, property, trace))
        }
        _ => None,
    };
    let mut checked = Checked {
        verdicts: Verdicts::of(&question.scenario, &built, &outcome),
        built: built.clone(),
        switches_read: built.config.reads.bits(),
        outcome,
        past_known,
        unchecked_loss,
    };
    // A broken invariant is not yet a harm, and a proof lacks the timeouts that follow from a fault.
    let answer = short_searches.finish(&mut checked);
    Ok(search.findings(answer, checked))
}

/// Takes part in a search whose answer another process gives. Returns the counts of all processes, and the exit code of this one.
///
/// # Errors
/// Same as [`check`], or if another process fails.
pub fn take_part(question: &Question, host: &dyn Host) -> Result<(SearchReport<Decision<Kafka>>, Exit), Refusal> {
    let opened = release::with_races(question);
    let question = opened.as_ref().unwrap_or(question);
    let built = setup(question)?;
    let report = explicit::breadth_first(&Search::new(question, &built, host, &|| false))?.report;
    let is_stopped = report.verdict == SearchVerdict::Inconclusive(Stopped::Interrupted);
    let is_interrupted = is_stopped && host.stop() == Some(Stop::Interrupt);
    Ok((
        report,
        if is_interrupted {
            Exit::Interrupted
        } else {
            Exit::Expected
        },
    ))
}

/// Builds the cluster of a question.
///
/// # Errors
/// If it cannot be searched.
pub fn setup(question: &Question) -> Result<ClusterSetup, Refusal> {
    refuse_ignored_fields(&question.scenario, &question.scenario.name)?;
    let built = build(&question.scenario, Some(TimeModel::Free))?;
    let count = built.question().property_count();
    if count > PROPERTIES_MAX {
        let message = format!("a search checks at most {PROPERTIES_MAX} properties, and {count} apply here");
        let help = "name some of them with --property, and the others in a second call";
        return Err(Box::new(Diagnostic::error(Kind::Usage, message).help(help)));
    }
    Ok(built)
}

/// Searches all states with the engine that the question needs, and then the cycles.
fn search_all_states(
    search: &Search<'_>,
    short_searches: &mut ShortSearches<'_>,
    work_max: Option<u64>,
) -> Result<SearchOutcome, Refusal> {
    let options = &search.question.exhaustive;
    let cluster = &options.cluster(search.built);
    let mut losses = loss::unselected(&search.question.scenario);
    let is_loss_in_question = !losses.is_empty();
    losses.truncate(PROPERTIES_MAX - cluster.property_count());
    let mut outcome = if let Some(order) = options.order {
        explicit::search(search, order, &losses)?
    } else {
        let mut others = short_searches.open_properties();
        others.truncate(PROPERTIES_MAX - cluster.property_count() - losses.len());
        symbolic::search(search, cluster, &losses, &others, work_max, &mut || {
            short_searches.known_violation()
        })?
    };
    if !is_loss_in_question {
        outcome.accepted_loss = AcceptedLoss::NotInQuestion;
    }
    outcome.exercise.reached = reached(options, cluster, &outcome);
    if let SearchVerdict::Violated { property, .. } = outcome.report.verdict {
        let is_of_states = cluster.properties.iter().any(|other| other.name == property);
        let is_of_liveness = !is_of_states && cluster.liveness.iter().any(|other| other.name == property);
        let has_safety = cluster.property_count() > cluster.liveness.len();
        let is_open = has_safety && is_of_liveness && !matches!(outcome.cycles, Cycles::Found(_));
        outcome.is_safe = options.order.is_none() && is_open && symbolic::is_safe(search, cluster);
    }
    Ok(outcome)
}

/// Returns the witnesses of a search, and what else it has exercised.
fn reached(options: &Exhaustive, cluster: &Cluster<'_>, outcome: &SearchOutcome) -> Reached {
    let names = witness::ALL.iter().enumerate();
    let witnesses = names.filter(|(_, (name, _))| !outcome.unreached.contains(name));
    let mut bits = witnesses.fold(cluster.config.reads.take_exercised(), |bits, (at, _)| bits | 1 << at);
    // A command may have succeeded before the checkpoint, or in another process.
    if options.bounds.checkpoint.iter().any(|checkpoint| checkpoint.resume) || options.bounds.processes.is_some() {
        bits = (0..Exercised::COMMANDS_MAX).fold(bits, |bits, at| bits | Exercised::Command(at).bit());
    }
    Reached(bits)
}
