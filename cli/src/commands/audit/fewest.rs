//! Prints the second table of `sim audit`: the fewest faults in a row for each harm.

use sim_advisor::audit::{ALL_ORDERS_MAX, Answer, Condition, Question};
use sim_core::words::{counted, truncated_list};
use sim_text::input::quote::quoted;

use super::{AuditReport, ChangeResult, GroupResult};
use crate::args::Audit;
use crate::process::output::Output;

/// Number of partitions that a heading lists.
const NAMES_MAX: usize = 3;

/// The questions in the order of the table: those about lost records stand together.
const ROWS: [Question; 5] = [
    Question::Writes,
    Question::Leader,
    Question::Loss,
    Question::LossDuringStops,
    Question::LossOfDisks,
];

pub(super) fn print(out: &mut Output, audited: &AuditReport<'_>) {
    for answered in &audited.answered {
        print_group(out, audited, answered);
    }
    print_bounds(out, audited.args, &audited.answered);
    let file =
        suggested(&audited.answered).and_then(|(at, question)| audited.answered[at].answer_to(question).1.as_ref());
    if let Some(file) = file {
        let file = quoted(file);
        writeln!(out, "\n  see it      sim report {file}");
        writeln!(out, "  its steps   sim replay {file} --diff");
    }
}

/// Prints the faults that were tried, and those that were not.
fn print_bounds(out: &mut Output, args: &Audit, answered: &[GroupResult]) {
    let in_sync = || answered.iter().map(|one| one.group.condition.in_sync);
    let added = usize::from(args.fixes);
    writeln!(
        out,
        "\nTried: up to {} from the state above, each at the leader or at a follower. The cluster settles after each,\n\
         and in the end all brokers return. During planned stops, only the other faults are counted.",
        counted(u64::from(args.max_faults), "fault"),
    );
    if in_sync().any(|count| count == 0) {
        out.line("Without a leader, the faults hit the brokers with all records while they are down.");
    }
    let longest = in_sync().max().unwrap_or(0) + added;
    let orders = if longest > ALL_ORDERS_MAX {
        format!(", most orders of more than {ALL_ORDERS_MAX} faults and stops")
    } else {
        String::new()
    };
    writeln!(
        out,
        "Not in these tables: faults before the cluster has settled, faults of the network and the controllers{orders}."
    );
    out
        .line("Hard: the machine forgets records, because it loses power or its disk. A power loss takes all unflushed records.");
}

/// Returns the group and the question of the first loss, or else of the first trace.
pub(super) fn suggested(answered: &[GroupResult]) -> Option<(usize, Question)> {
    let questions = [
        Question::Loss,
        Question::Leader,
        Question::Writes,
        Question::LossDuringStops,
    ];
    questions.into_iter().find_map(|question| {
        let has_trace = |one: &GroupResult| one.answer_to(question).0.trace().is_some();
        Some((answered.iter().position(has_trace)?, question))
    })
}

/// Prints the answers for the partitions in the same condition.
fn print_group(out: &mut Output, audited: &AuditReport<'_>, answered: &GroupResult) {
    let GroupResult { group, changes, .. } = answered;
    let condition = &group.condition;
    writeln!(
        out,
        "\n{}   {}, {}, min.insync.replicas={}{}",
        truncated_list(&group.partitions, NAMES_MAX),
        counted(condition.replicas.len(), "replica"),
        in_sync(condition),
        condition.min_isr,
        if condition.is_unclean {
            ", unclean elections"
        } else {
            ""
        },
    );
    let mut rows = Vec::new();
    for row in ROWS {
        let (answer, _) = answered.answer_to(row);
        let (hard, text) = match answer {
            Answer::Fewest(weakness) if weakness.faults.is_empty() => match weakness.returning.first() {
                None => ("0".to_owned(), "already so".to_owned()),
                Some(first) => ("0".to_owned(), format!("none, if broker {first} returns first")),
            },
            Answer::Fewest(weakness) => (
                weakness.hard().to_string(),
                truncated_list(&weakness.faults, usize::MAX),
            ),
            Answer::Never => (String::new(), "even if all in-sync replicas fail".to_owned()),
            Answer::NotTried(reason) => (String::new(), (*reason).to_owned()),
            Answer::Survives(_) => (String::new(), String::new()),
        };
        rows.push(vec![format!("  {}", row.effect()), answer.figure(), hard, text]);
    }
    out.table(
        &["  effect", "faults", "hard", "the fewest faults, in this order"],
        rows,
    );
    if !changes.is_empty() {
        print_changes(out, audited, answered);
    }
}

/// Returns `2 in sync`, `1 in sync, 1 in the ELR` or `no leader, 2 in the ELR`.
fn in_sync(condition: &Condition) -> String {
    let live = match condition.in_sync {
        0 => "no leader".to_owned(),
        count => format!("{count} in sync"),
    };
    match condition.awaited.elr.len() {
        0 => live,
        count => format!("{live}, {count} in the ELR"),
    }
}

/// Prints the changes, the best first: their numbers, then what each gives and costs.
fn print_changes(out: &mut Output, audited: &AuditReport<'_>, answered: &GroupResult) {
    let head = ["  change", "writes", "leader", "loss (hard)", "loss during stops"];
    let as_it_is: Vec<&Answer> = answered.answers.iter().map(|(answer, _)| answer).collect();
    let mut rows = vec![change_row("as it is", &as_it_is)];
    rows.extend(answered.changes.iter().map(|changed| {
        let answers: Vec<&Answer> = changed.answers.iter().collect();
        change_row(&changed.change.name(), &answers)
    }));
    out.line("");
    out.table(&head, rows);
    for changed in &answered.changes {
        print_effects(out, audited, changed);
    }
}

fn print_effects(out: &mut Output, audited: &AuditReport<'_>, changed: &ChangeResult) {
    let effects = &changed.effects;
    writeln!(out, "\n  {}", changed.change.name());
    if effects.gives.is_empty() && effects.costs.is_empty() {
        out.line("    makes no difference here");
    }
    let gives = effects.gives.iter().map(|text| ("gives ", text.as_str()));
    let costs = effects.costs.iter().map(|text| ("costs ", text.as_str()));
    let defects = changed.change.defects(audited.release);
    let defects = defects.into_iter().map(|text| ("beware", text));
    for (word, text) in gives.chain(costs).chain(defects) {
        writeln!(out, "    {word}  {text}");
    }
}

/// Returns the row of a change: the number of faults for each question except the one about lost disks.
fn change_row(name: &str, answers: &[&Answer]) -> Vec<String> {
    let [writes, leader, loss, _, during_stops] = answers else {
        return Vec::new();
    };
    let hard = loss.weakness().map(|weakness| format!(" ({})", weakness.hard()));
    let loss = loss.figure() + &hard.unwrap_or_default();
    vec![
        format!("  {name}"),
        writes.figure(),
        leader.figure(),
        loss,
        during_stops.figure(),
    ]
}
