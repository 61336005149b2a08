//! Prints the results of `sim audit` as JSON.

use serde_json::{Value, json};
use sim_advisor::audit::{Answer, FailureDomain, Question, Voter, Weakness};
use sim_advisor::survival::{Reassignment, Row, Table, Writes};

use super::{AuditReport, GroupResult};
use crate::report::each;

/// Number of partitions that a single failure lists.
const NAMES_MAX: usize = 3;

/// # JSON: sim.audit/1
///
/// The answer of `sim audit`. Its `answer` is `safe`, `LOST`, `OUTAGE`, `NOT SAFE` or `INCONCLUSIVE`.
///
/// - `preset`, `has_elr`: The release, and whether it has eligible leader replicas.
/// - `summary`, `assumed`, `warnings`: The sentences of the text.
/// - `trace`: The path of the run with the first loss of the verdict, or null.
/// - `tables`: What each failure does to a set of partitions, the weakest first.
/// - `helps`: The `flags` of each change that mends the weakest row, with its `prices`.
/// - `bugs`, `races`: The bugs of the release that lose a record with up to two faults, and those that may do so in a narrow race.
/// - `reassignment`: The answer for `--reassignment`, or null. All other keys are then about the cluster after it.
/// - `single_failures`: Each `broker` or `rack` that must not fail. `how` is `stop`, `kill`, `power` or `cut`, and `effect` is
///   `writes`, `leader`, `loss` or `quorum`. `count` is the number of affected partitions, of which `partitions` lists only the
///   first.
/// - `assumption`: The assumption of a safe verdict about unknown voters or racks, or null.
/// - `voters`: Each has `id`, `rack`, `is_broker` and `is_down`. It is null if the input does not show them.
/// - `stalled_us`: The longest time for which a failed follower stalled writes.
/// - `groups`: The sets of partitions that behave alike.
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
        "preset": audited.layout.cluster.base.preset,
        "has_elr": audited.release.has_elr,

        "tables": each(&audited.survival.tables, |one| table(audited, one)),
        "helps": each(&audited.survival.advice, |advice| json!({"flags": advice.flags, "prices": advice.prices})),
        "bugs": each(&audited.survival.bugs, |bug| json!(bug.cause.name())),
        "races": audited.survival.races,
        "reassignment": audited.reassignment.as_ref().map(reassignment),
        "trace": audited.trace,
        "assumed": super::print::assumptions(audited),
        "summary": audited.summary(),
        "single_failures": failures,
        "assumption": single.assumption(),
        "voters": control.voters.as_ref().map(|voters| each(&voters.all, voter)),
        "stalled_us": single.stalled_us,
        "warnings": each(audited.layout.ignored.iter().chain(&audited.warnings), |sentence| json!(sentence)),
        "groups": each(&audited.answered, |answered| group(audited, answered)),
    })
}

/// # JSON: sim.audit/1
///
/// Each of `groups` has these keys.
///
/// - `partitions`, `replicas`, `in_sync`, `min_insync_replicas`: Its partitions and their common state.
/// - `answers`: The number of faults that does each kind of harm.
/// - `changes`: The proposals of `--fixes`, best first. Each `change` has its own `answers`, and says what it `gives` and `costs`.
///   `beware` lists the bugs that it can trigger.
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
///
/// # JSON: sim.audit/1
///
/// Each of `answers` has these keys.
///
/// - `question`: `writes`, `leader`, `loss`, `loss-of-disks` or `loss-during-stops`.
/// - `answer`: `fewest`, `survives` (up to the limit of faults), `never` or `not-tried`.
/// - `faults`, `trace`: With `fewest`, the faults that do the harm, and the path of their trace.
/// - `unplanned`, `hard`: How many of these faults are not planned stops, and how many lose records on a disk.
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

/// # JSON: sim.audit/1
///
/// Each of `tables` has its `partitions`, and `rows` with these keys.
///
/// - `failure`: `broker`, `two-brokers`, `lag-then-leader`, `rack`, `link-then-rack`, `minority` (of at least five voters),
///   `controllers`, `blackout`, `rolling-restart` or `hasty-restart`.
/// - `writes`, `wait_s`: `go-on`, `wait` or `stop`, and the seconds of the longest wait, which follows a power loss.
/// - `wait_after_crash_s`: The seconds of the wait after a crash, or null.
/// - `records`: The sentence of the text.
/// - `lost_by`, `cause`: The mildest of `stop`, `kill`, `power` and `wipe` that loses a record, and the setting or the bug to blame, or null.
/// - `only_there`, `unavailable`: Whether only the failed brokers have some records, and whether there is no leader meanwhile.
/// - `partitions`: Those with this worst effect. It is empty if all have it.
fn table(audited: &AuditReport<'_>, table: &Table) -> Value {
    let row = |row: &Row| {
        let parts = |writes| match writes {
            Writes::GoOn => ("go-on", None),
            Writes::Wait { seconds } => ("wait", Some(seconds)),
            Writes::Stop => ("stop", None),
        };
        let ((writes, wait), records) = (parts(row.effect.writes), row.effect.records);
        json!({
            "failure": row.failure.name(),
            "writes": writes,
            "wait_s": wait,
            "wait_after_crash_s": parts(row.effect.writes_after_crash).1,
            "records": table.fate(&audited.layout.cluster, &audited.survival, row.failure, &row.effect),
            "lost_by": records.lost_by.map(|kind| kind.name()),
            "cause": row.effect.cause().map(|cause| cause.to_string()),
            "only_there": records.are_only_there,
            "unavailable": records.are_unavailable,
            "partitions": row.partitions,
        })
    };
    json!({"partitions": table.partitions, "rows": each(&table.rows, row)})
}

/// # JSON: sim.audit/1
///
/// `reassignment` has these keys.
///
/// - `blocked`, `unwritable`: The partitions whose move cannot complete, and those that refuse writes after it.
/// - `waiting`: The other partitions that refuse writes with `acks=all` while their new replicas copy the log.
/// - `weaker`: The `partitions` on which a `failure` newly has the `effect` `loss` or `writes`.
/// - `moves`: The `partitions` that move alike, and the sentence about their `loss` on the way, or null.
fn reassignment(reassignment: &Reassignment) -> Value {
    let weaker = [("loss", &reassignment.losing), ("writes", &reassignment.stopping)]
        .into_iter()
        .flat_map(|(effect, by_failure)| {
            by_failure
                .iter()
                .map(move |(failure, names)| json!({"failure": failure.name(), "effect": effect, "partitions": names}))
        });
    let moves = each(
        &reassignment.moves,
        |one| json!({"partitions": one.partitions, "loss": one.loss.as_ref().map(|loss| loss.possibility())}),
    );
    json!({"blocked": reassignment.blocked, "unwritable": reassignment.unwritable, "waiting": reassignment.waiting, "weaker": Value::from_iter(weaker), "moves": moves})
}
