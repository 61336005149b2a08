//! The part `brokers` of `sim explore --control-plane`: Kafka's brokers follow runs of the model in lock step.

use real::classes::{Classes, Duration};
use real::plane::Field;
use real::plane::brokers::Walks;
use sim_classes::Error;
use sim_classes::follow::{Cause, Followed, Purpose};
use sim_classes::harness::Harness;
use sim_formats::scenario::schema::Scenario;

use super::control_plane::{Comparison, keep_trace, random_run};
use super::control_plane_report::{FirstDifference, LockStep, Shown};
use crate::args::ComparedPart;
use crate::commands::Call;
use crate::exit::CallError;

/// With more walks than this, the optimising compiler of the JVM saves more than it costs.
const SHORT_RUNS_MAX: u64 = 2_000;

impl Comparison<'_> {
    /// Starts the JVM of the brokers. Without Maven, for example, only this part is left out, unless the call asks for it.
    pub(super) fn start_brokers(
        &mut self,
        call: &mut Call<'_>,
        kafka: &real::Kafka,
        runs: u64,
    ) -> Result<Option<Harness>, CallError> {
        let duration = if runs > SHORT_RUNS_MAX {
            Duration::Minutes
        } else {
            Duration::Seconds
        };
        let started =
            Classes::prepare(kafka, &mut |line| call.out.hint(line)).and_then(|classes| classes.start(duration));
        match started {
            Ok(harness) => Ok(Some(harness)),
            Err(error) if self.args.only.is_some() => Err(error.into()),
            Err(error) => {
                self.report.brokers = Some(LockStep::left_out(error.message));
                Ok(None)
            }
        }
    }

    /// Compares the brokers in the run of a seed.
    pub(super) fn brokers(
        &mut self,
        call: &mut Call<'_>,
        harness: &mut Harness,
        scenario: &Scenario,
        seed: u64,
    ) -> Result<(), CallError> {
        let built = self.cluster_setup(scenario)?;
        let walks = match Walks::of(scenario, &built) {
            Err(error @ Error::Unsupported(_)) if self.args.only.is_none() => {
                self.report.brokers = Some(LockStep::left_out(error.to_string()));
                return Ok(());
            }
            walks => walks?,
        };
        let run = random_run(call, (scenario, &built), seed);
        let followed = walks.follow(harness, &run, Purpose::Comparison)?;
        let report = &mut self.report;
        *report.decisions.entry(ComparedPart::Brokers).or_default() += followed.decisions.len() as u64;
        report
            .brokers
            .get_or_insert_default()
            .count(built.config.partitions.len(), &followed);
        let Some(difference) = &followed.difference else {
            return Ok(());
        };
        if report.count_again(&difference.kind) || (!self.args.keep_going && report.has_new_difference()) {
            return Ok(());
        }
        let is_shown = difference.cause.is_none() || report.shows_known;
        let shortest = if is_shown && !self.args.no_shrink {
            walks.shrink(harness, &followed)?
        } else {
            followed.clone()
        };
        let name = format!("brokers-difference-{seed}");
        let trace = is_shown.then(|| keep_trace(call, (scenario, seed), &shortest.decisions, &name));
        let (cause, risk) = difference.cause.map(Cause::description).unzip();
        report.differences.push(FirstDifference {
            seed,
            count: 1,
            difference: shown(&shortest, is_shown),
            cause,
            risk,
            trace: trace.transpose()?.flatten(),
        });
        Ok(())
    }
}

fn shown(followed: &Followed, has_steps: bool) -> Shown {
    let difference = followed.difference.as_ref().expect("shrinking keeps the difference");
    let (request, before) = match followed.lines.split_last() {
        Some((last, before)) => (last.clone(), before),
        None => ("the cluster has started".to_owned(), &[][..]),
    };
    let fields = difference.mismatches.iter().map(|mismatch| Field {
        name: mismatch.name(),
        model: mismatch.model.clone(),
        kafka: mismatch.kafka.clone(),
    });
    Shown {
        part: ComparedPart::Brokers,
        kind: difference.kind.clone(),
        before: if has_steps { before.to_vec() } else { Vec::new() },
        request,
        fields: fields.collect(),
    }
}
