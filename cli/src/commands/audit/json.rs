//! Prints the results of `sim audit` as JSON.

use serde_json::{Value, json};
use sim_advisor::audit::{Answer, FailureDomain, Question, Voter, Weakness};

use super::{AuditReport, GroupResult};
use crate::report::each;

/// Number of partitions that a single failure lists.
const NAMES_MAX: usize = 3;

pub(super) fn json(audited: &AuditReport<'_>) -> Value {
    let single = &audited.single;
    let failure = |unit: &FailureDomain, how: &str, effect: &str, partitions: &[usize]| {
        let (broker, rack) = match unit {
            FailureDomain::Broker(id) => (Some(id), None),
            FailureDomain::Rack(name) => (None, Some(name)),
        };
        json!({
            "broker": broker,
            "rack": rack,
            "how": how,
            "effect": effect,
            "count": partitions.len(),
            "partitions": each(partitions.iter().take(NAMES_MAX), |at| json!(single.names[*at])),
        })
    };
    let control = &single.control;
    let ends = single
        .failures
        .iter()
        .map(|one| failure(&one.unit, one.kind.name(), one.harm.name(), &one.partitions));
    let cuts = control
        .cuts
        .iter()
        .map(|((unit, harm), partitions)| failure(unit, "cut", harm.name(), partitions));
    let quorums = control
        .necessary()
        .flat_map(|(unit, _)| ["stop", "kill", "power"].map(|how| failure(unit, how, "quorum", &[])));
    let failures: Vec<Value> = ends.chain(cuts).chain(quorums).collect();
    let voter =
        |one: &Voter| json!({"id": one.id, "rack": one.rack, "is_broker": one.is_broker, "is_down": one.is_down});
    json!({
        "preset": audited.layout.base.preset,
        "has_elr": audited.release.has_elr,
        "summary": single.sentences(),
        "single_failures": failures,
        "assumption": single.assumption(),
        "voters": control.voters.as_ref().map(|voters| each(&voters.all, voter)),
        "stalled_us": single.stalled_us,
        "warnings": audited.warnings,
        "groups": each(&audited.answered, |answered| group(audited, answered)),
    })
}

fn group(audited: &AuditReport<'_>, answered: &GroupResult) -> Value {
    let condition = &answered.group.condition;
    let changes = each(&answered.changes, |changed| {
        json!({
            "change": changed.change.name(),
            "gives": changed.effects.gives,
            "costs": changed.effects.costs,
            "beware": changed.change.defects(audited.release),
            "answers": all(changed.answers.iter().map(|found| (found, None))),
        })
    });
    json!({
        "partitions": answered.group.partitions,
        "replicas": condition.replicas,
        "in_sync": condition.in_sync,
        "min_insync_replicas": condition.min_isr,
        "answers": all(answered.answers.iter().map(|(found, trace)| (found, trace.as_deref()))),
        "changes": changes,
    })
}

/// Returns the answers to [`Question::WITH_STOPS`], with the files of their traces.
fn all<'a>(answers: impl Iterator<Item = (&'a Answer, Option<&'a str>)>) -> Value {
    each(
        Question::WITH_STOPS.into_iter().zip(answers),
        |(question, (answer, trace))| {
            let weakness = answer.weakness();
            json!({
                "question": question.name(),
                "answer": match answer {
                    Answer::Fewest(_) => "fewest",
                    Answer::Survives(_) => "survives",
                    Answer::Never => "never",
                    Answer::NotTried(_) => "not-tried",
                },
                "faults": weakness.map(|weakness| each(&weakness.faults, |fault| fault.to_string().into())),
                "unplanned": weakness.map(Weakness::unplanned),
                "hard": weakness.map(Weakness::hard),
                "trace": trace,
            })
        },
    )
}
