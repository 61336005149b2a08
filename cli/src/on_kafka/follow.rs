//! `sim replay` and `sim run` with `--kafka` for a run of the model: Kafka's classes follow it, and are judged by the same property.

use models::config::TimeModel;
use real::classes::Duration;
use real::plane::brokers::Walks;
use scenarios::diagnosis::answer::Verdict;
use serde_json::{Value, json};
use sim_classes::Error;
use sim_classes::action::Action;
use sim_classes::follow::{Difference, Followed, Purpose};
use sim_classes::harness::Harness;
use sim_classes::observed::ObservedRun;
use sim_classes::run::Run;
use sim_classes::setup::Setup;
use sim_classes::steps::{judge, settle_under_faults};
use sim_core::words::counted;
use sim_explain::narrate::Layout;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::trace::{TraceFile, Violated};
use sim_steps::judge::OneOrder;

use crate::answers::outcomes;
use crate::answers::steps::report::{MARGIN, ToldStep, print_violation};
use crate::answers::steps::{losses, verdict_of};
use crate::call::Call;
use crate::exit::CommandResult;
use crate::loaded::repeat_with_notes;
use crate::process::output::{Output, Tone};
use crate::report::{Report, each};
use crate::steps::Test;
use crate::{classes, servers, traces};

/// The first release whose new clusters have eligible leader replicas.
const ELR_BY_DEFAULT: (u32, u32) = (4, 1);

struct FollowReport<'r> {
    given: &'r str,
    version: &'r str,
    /// The violation of the model.
    expected: Option<&'r Violated>,
    followed: &'r Followed,
    verdict: Verdict,
    /// What the run says about the expectations of a file of steps.
    order: Option<OneOrder>,
    run: &'r ObservedRun,
    told: Vec<ToldStep>,
    /// The command that plays this finding on whole servers.
    on_servers: Option<String>,
}

/// Lets the classes of the Kafka with this name follow a trace.
pub fn run(
    call: &mut Call<'_>,
    (trace, given): (TraceFile, &str),
    test: Option<Test>,
    kafka: &str,
    layout: Layout,
    log: Option<&str>,
) -> CommandResult {
    if trace.pace() == TimeModel::Clock {
        return Err(Error::Unsupported(vec!["a trace with a clock".to_owned()]).into());
    }
    let opened = repeat_with_notes(call, trace, given)?.whole()?;
    let (trace, expected) = (&opened.trace, opened.trace.header.violated.as_ref());
    let on_servers = servers::command_of_finding(given, kafka);
    let kafka = classes::find(call, kafka)?;
    let mut scenario = trace.scenario.clone();
    // The release in the header of a file only finds the order of its lines. It must not turn the ELR of a newer Kafka off.
    if test.is_some() && kafka.release() >= ELR_BY_DEFAULT && !opened.built.config.controller.elr.is_on() {
        scenario
            .switches
            .entry("elr".to_owned())
            .or_insert_with(|| ConfigValue::of_text("on"));
    }
    let walks = Walks::of(&scenario, &opened.built)?;
    let setup = judged_by(walks.setup(), expected)?.with_log(log);
    let mut harness = classes::prepare(call, &kafka)?.start(Duration::Seconds)?;
    let followed = walks.follow(&mut harness, &trace.decisions(), Purpose::Replay)?;
    let (mut live, mut run) = observe(&setup, &mut harness, &followed.actions)?;
    let mut order = None;
    if let Some(Test { steps, played }) = &test {
        let is_settled = settle_under_faults(&mut live, &mut run)?;
        order = Some(judge(steps, played, &followed, &run, is_settled));
    } else if expected.is_some() && run.violated.is_none() {
        run.take(&mut live, &Action::Settle)?;
    }
    let of_properties = followed.verdict(property(expected), property(run.violated.as_ref()));
    let report = FollowReport {
        given,
        version: kafka.version(),
        expected,
        followed: &followed,
        verdict: order.as_ref().map_or(of_properties, verdict_of),
        order,
        told: super::told::tell(&run, layout, |_| false),
        run: &run,
        on_servers,
    };
    call.answer(&report, report.verdict.exit())
}

/// Returns the setup without the other properties of safety, because only the first violation of a run is reported.
fn judged_by(setup: &Setup, expected: Option<&Violated>) -> Result<Setup, Error> {
    let Some(expected) = expected else {
        return Ok(setup.clone());
    };
    if setup.not_checked().contains(&expected.property.as_str()) {
        return Err(Error::Unsupported(vec![format!(
            "the property `{}`",
            expected.property
        )]));
    }
    let built = setup.built();
    let names = built.properties.iter().map(|own| own.name);
    let names = names.chain(built.step_properties.iter().map(|own| own.name));
    let others = names.filter(|name| *name != expected.property);
    Ok(others.fold(setup.clone(), |setup, name| setup.without(name)))
}

/// Takes the steps again, and keeps each state.
fn observe<'r>(
    setup: &'r Setup,
    harness: &'r mut Harness,
    actions: &[Action],
) -> Result<(Run<'r>, ObservedRun), Error> {
    let mut run = Run::start(setup, harness)?;
    let mut observed = ObservedRun::new(&run);
    for action in actions {
        if !observed.take(&mut run, action)? {
            return Err(Error::NotDeterministic);
        }
    }
    Ok((run, observed))
}

fn property(violated: Option<&Violated>) -> Option<&str> {
    violated.map(|violated| violated.property.as_str())
}

impl FollowReport<'_> {
    fn summary(&self) -> String {
        let way = match &self.followed.difference {
            None => "real Kafka classes follow the model to its end".to_owned(),
            Some(difference) => format!(
                "real Kafka classes leave the model's way at its step {}",
                difference.step
            ),
        };
        if let Some(order) = &self.order {
            return format!("{}. {way}", order.summary);
        }
        match (property(self.expected), property(self.run.violated.as_ref())) {
            (None, None) => format!("{way}, and neither violates a property"),
            (None, Some(of_kafka)) => format!("{way}, and only they violate {of_kafka}"),
            (Some(of_model), None) => format!("{way}, and do not violate {of_model}"),
            (Some(of_model), Some(of_kafka)) if of_model == of_kafka => format!("{way}, and violate {of_kafka}, too"),
            (Some(of_model), Some(of_kafka)) => format!("{way}, and violate {of_kafka} in place of {of_model}"),
        }
    }

    /// Returns the number of the model's step for a step of Kafka's classes. Those in which the cluster settles have none.
    fn step_of_model(&self, number: usize) -> Option<usize> {
        let ends = &self.followed.ends;
        Some(ends.partition_point(|end| *end < number) + 1).filter(|step| *step <= ends.len())
    }

    fn print_difference(&self, out: &mut Output, difference: &Difference) {
        let line = difference
            .step
            .checked_sub(1)
            .map_or("the start", |at| &self.followed.lines[at]);
        writeln!(
            out,
            "{:>MARGIN$}  {} after {line}",
            format!("{}.", difference.step),
            out.paint(Tone::Bad, "DIFFERS")
        );
        for mismatch in &difference.mismatches {
            let (name, model, kafka) = (mismatch.name(), &mismatch.model, &mismatch.kafka);
            writeln!(
                out,
                "{:MARGIN$}        {name} is {model} in the model, and {kafka} in Kafka",
                ""
            );
        }
        if let Some(cause) = difference.cause {
            writeln!(
                out,
                "{:MARGIN$}        known as {}: {}",
                "",
                cause.name(),
                cause.description().0
            );
        }
    }
}

impl Report for FollowReport<'_> {
    const SCHEMA: &'static str = "sim.follow/1";

    fn verdict(&self) -> Option<Verdict> {
        Some(self.verdict)
    }

    fn text(&self, out: &mut Output) {
        outcomes::print_headline(out, self.verdict, &self.summary());
        for loss in self.order.iter().flat_map(losses) {
            writeln!(out, "verdict    {loss}");
        }
        let (own, of_model) = (counted(self.told.len(), "step"), self.followed.decisions.len());
        let (name, version) = (traces::stem(self.given), self.version);
        writeln!(
            out,
            "{name}   the classes of Kafka {version}   {own} for {of_model} of the model"
        );
        if let (Some(command), Verdict::NotAsInModel) = (&self.on_servers, self.verdict) {
            writeln!(
                out,
                "This does not refute the finding. Real Kafka servers decide it: {command}"
            );
        }
        writeln!(out, "\n{:>MARGIN$}  step", "model");
        let difference = self.followed.difference.as_ref();
        let end_of = |difference: &Difference| difference.step.checked_sub(1).map_or(0, |at| self.followed.ends[at]);
        for number in 0..=self.run.last() {
            if let Some(step) = number.checked_sub(1).map(|at| &self.told[at]) {
                let mut margin = self
                    .step_of_model(number)
                    .map(|step| format!("{step}."))
                    .unwrap_or_default();
                for row in step.rows.lines() {
                    writeln!(out, "{:>MARGIN$}  {row}", std::mem::take(&mut margin));
                }
            }
            if let Some(violated) = self.run.violated.as_ref().filter(|violated| violated.step == number) {
                print_violation(out, violated);
            }
            if let Some(difference) = difference.filter(|own| end_of(own) == number) {
                self.print_difference(out, difference);
            }
        }
    }

    /// # JSON: sim.follow/1
    ///
    /// The answer of `sim replay --kafka` for a trace of the model, and of `sim run --kafka` for steps with gaps.
    ///
    /// - `file`, `kafka`, `summary`: The input, the version whose classes have followed the model, and the outcome in words.
    /// - `violated`, `violated_in_model`: The violation of real Kafka classes and that of the model, or null.
    /// - `difference`: The first `step` of the model after which their states differ, or null. `fields` has the `name` of each such
    ///   value, with that of the `model` and that of `kafka`. `known` is the name of its cause, or null.
    /// - `steps`: Each `step` of real Kafka classes with its `text`, and the `model_step` that it belongs to.
    fn json(&self) -> Value {
        let difference = self.followed.difference.as_ref().map(|difference| {
            let fields = each(
                &difference.mismatches,
                |own| json!({ "name": own.name(), "model": own.model, "kafka": own.kafka }),
            );
            let known = difference.cause.map(sim_classes::follow::Cause::name);
            json!({ "step": difference.step, "fields": fields, "known": known })
        });
        let step = |(number, step): (usize, &ToldStep)| json!({ "step": number, "text": step.sentence, "model_step": self.step_of_model(number) });
        json!({
            "file": self.given,
            "kafka": self.version,
            "summary": self.summary(),
            "violated": self.run.violated,
            "violated_in_model": self.expected,
            "difference": difference,
            "steps": each((1..).zip(&self.told), step),
        })
    }
}
