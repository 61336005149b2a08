//! Judges the expectations in one order, which Kafka's own code has taken along a run of the model.

use models::terms::ids::RecordId;
use sim_formats::build::ClusterSetup;

use super::{Judge, ModelRun, Run};
use crate::expectations::{Claim, Fate};
use crate::file::Steps;
use crate::pattern::{Api, Clause, Condition, Event, MessagePattern, Needs, Who};
use crate::played::{Played, Verdict};
use crate::read_lines::Denial;
use crate::search::Stage;
use crate::timers::SESSION;

pub struct KafkaRun<'k> {
    /// It has one step for each step of the model, and then those in which it settles.
    pub observed: &'k dyn Run,
    /// The number of steps after each of which Kafka has had the state of the model.
    pub followed: usize,
    /// The number of steps whose faults, commands and writes Kafka has got.
    pub driven: usize,
    /// The property that it has violated.
    pub violation: Option<&'k str>,
}

/// What one order says about a file.
pub struct OneOrder {
    pub verdict: Verdict,
    pub summary: String,
    /// The records that are lost at its end.
    pub lost: Vec<String>,
}

/// The model stands in for Kafka in the numbered lines, as far as Kafka has followed it. It never does in an expectation.
struct BothRuns<'b>(&'b dyn Run, &'b KafkaRun<'b>);

impl Run for BothRuns<'_> {
    fn last(&self) -> usize {
        self.1.observed.last()
    }

    fn fits(&self, clause: &Clause, event: &Event, step: usize, origin: Option<(&Clause, usize)>) -> Option<bool> {
        let Self(model, kafka) = self;
        let of_kafka = |step| kafka.observed.fits(clause, event, step, origin);
        let is_driven = match event {
            Event::Timer { name, .. } => *name == SESSION,
            Event::Sends(request) => matches!(request.from, Who::Producer | Who::ProducerOf(_)),
            _ => event.names_cause(),
        };
        if clause.is_expected() || step > if is_driven { kafka.driven } else { kafka.followed } {
            return of_kafka(step);
        }
        Some(model.fits(clause, event, step, origin)? && (1..=self.last()).any(|it| of_kafka(it) != Some(false)))
    }

    fn holds(&self, clause: &Clause, condition: &Condition, state: usize) -> Option<bool> {
        let Self(model, kafka) = self;
        let is_driven = matches!(
            condition,
            Condition::IsCut(..) | Condition::IsConnected(..) | Condition::IsStored(_)
        );
        let one = |it| self.holds(clause, it, state);
        let any_is = |all: &[Option<bool>], it| {
            if all.contains(&Some(it)) {
                Some(it)
            } else {
                (!all.contains(&None)).then_some(!it)
            }
        };
        match condition {
            _ if !clause.is_expected() && state <= if is_driven { kafka.driven } else { kafka.followed } => {
                model.holds(clause, condition, state)
            }
            Condition::Not(inner) => one(inner).map(|holds| !holds),
            Condition::AnyOf(all) => any_is(&Vec::from_iter(all.iter().map(one)), true),
            Condition::AllOf(all) => any_is(&Vec::from_iter(all.iter().map(one)), false),
            _ => kafka.observed.holds(clause, condition, state),
        }
    }

    fn is_settled(&self) -> bool {
        self.1.observed.is_settled()
    }
}

impl Steps {
    /// Judges the run that Kafka has taken along the trace of [`for_kafka`](Self::for_kafka).
    pub fn judge_kafka(&self, played: &Played, kafka: &KafkaRun<'_>) -> OneOrder {
        let built = played.trace.built().expect("the trace was just recorded");
        let stage = Stage::new(&built);
        let model = ModelRun::new(&stage, &played.trace.decisions());
        let run = &BothRuns(&model, kafka);
        let judge = Judge::new(&self.clauses, run);
        let has_lines = judge.finds(&self.question(&built, &[]).wanted, Fate::Happens);
        // Only a difference in the middle of the run can be the work of a patch.
        let lacks_order = played.verdict == Verdict::Unexpected && [0, model.last()].contains(&kafka.followed);
        let mut answers = Vec::new();
        for claim in self.claims() {
            let has_restart = !played.notes.unnamed.is_empty() && !self.has_harm(&claim) && claim.needs != Needs::Plain;
            let (verdict, words) = match answer(judge, &claim, &self.question(&built, &claim.clauses).wanted) {
                _ if !has_lines => (Verdict::Inconclusive, "is not tested: a numbered line was not seen"),
                _ if has_restart => (Verdict::Inconclusive, "is not tested: a restart has no line"),
                (Verdict::AsExpected, _) if lacks_order && claim.needs.is_of_all_orders() => {
                    (Verdict::Inconclusive, "holds, but the file fails in the model")
                }
                answer => answer,
            };
            answers.push((verdict, format!("\"{}\" {words}", self.text_of(&claim))));
        }
        if let Some(denial) = &self.denial {
            // The run of the model ends with the refusal.
            let is_followed = played.verdict == Verdict::AsExpected && kafka.followed == model.last();
            let (verdict, words) = if has_lines {
                (Verdict::Unexpected, "does not hold")
            } else if is_followed && self.has_refusal(denial, kafka) {
                (Verdict::AsExpected, "holds")
            } else {
                (Verdict::Inconclusive, "cannot be observed")
            };
            answers.push((verdict, format!("\"{}\" {words}", denial.text)));
        }
        if let Some(property) = kafka
            .violation
            .filter(|it| !self.is_about_harm() && !self.expects_violation_of(it))
        {
            answers.push((Verdict::Unexpected, format!("{property} is violated")));
        }
        if self.inexact_line().is_some() {
            answers = vec![(Verdict::Inconclusive, self.summary(played))];
        }
        let verdict = Verdict::worst(answers.iter().map(|(verdict, _)| *verdict));
        answers.retain(|(it, _)| *it == verdict);
        answers.dedup();
        let texts: Vec<String> = answers.into_iter().map(|(_, text)| text).collect();
        OneOrder {
            verdict,
            summary: format!("in one order of Kafka's code, {}", texts.join("; ")),
            lost: lost_records(&built, kafka.observed),
        }
    }

    /// Whether Kafka refuses such a request as that of the denied line, in the last step that it has followed.
    fn has_refusal(&self, denial: &Denial, kafka: &KafkaRun<'_>) -> bool {
        let of_line = self.clauses.iter().filter(|it| it.line == denial.line);
        let mut refusals = of_line.filter_map(|it| match it.event()?.relaxed()? {
            Event::Refuses(
                MessagePattern {
                    api: Api::Named(name), ..
                },
                _,
            ) => Some((it, Event::Refuses(MessagePattern::of(name), denial.error.clone()))),
            _ => None,
        });
        kafka.followed > 0
            && refusals.any(|(it, refusal)| kafka.observed.fits(it, &refusal, kafka.followed, None) == Some(true))
    }
}

fn answer(judge: Judge<'_>, claim: &Claim, wanted: &[usize]) -> (Verdict, &'static str) {
    let fate = claim.deciding_fate();
    match (judge.finds(wanted, fate), claim.needs.is_of_all_orders()) {
        (true, true) => (Verdict::Unexpected, "does not hold"),
        (false, _) if !judge.run.is_settled() || judge.opponent().finds(wanted, fate) => {
            (Verdict::Inconclusive, "cannot be observed")
        }
        (false, false) => (Verdict::Inconclusive, "was not seen, but another order may have it"),
        (true, false) | (false, true) => (Verdict::AsExpected, "holds"),
    }
}

fn lost_records(built: &ClusterSetup, run: &dyn Run) -> Vec<String> {
    let records = built.config.client_ids().flat_map(|id| built.config.records_of(id));
    let is_lost = |name: &String| {
        let loss = Condition::IsLost(name.clone());
        run.holds(&loss.clone().into(), &loss, run.last()) == Some(true)
    };
    records.map(|it| built.record(RecordId(it))).filter(is_lost).collect()
}
