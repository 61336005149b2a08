//! Prints the table as the lists of the manual.

use sim_core::words::prose_list;

use super::row::{Class, Owner, Row};
use super::table::TABLE;

/// Returns one section in Markdown for each class that is not modelled.
pub fn markdown() -> String {
    let sections = [
        (Class::Warned, "Able to make an answer worse", "the model lacks"),
        (
            Class::Refused,
            "Refused in scenarios and commands",
            "the model lacks, or the way that works",
        ),
        (Class::Harmless, "Harmless", "because"),
    ];
    let section = |(class, title, column): (Class, &str, &str)| {
        let rows: String = TABLE.iter().filter(|row| row.class == class).map(line).collect();
        let heading = if class == Class::Harmless {
            format!("| of | names | {column} |\n|---|---|---|")
        } else {
            format!("| of | names | {column} | INCONCLUSIVE with |\n|---|---|---|---|")
        };
        format!("## {title}\n\n{heading}\n{rows}")
    };
    sections.map(section).join("\n")
}

fn line(row: &Row) -> String {
    let owner = match row.owner {
        Owner::Topic => "topic",
        Owner::Broker => "broker",
        Owner::Producer => "producer",
        Owner::Consumer => "consumer",
        Owner::Flag => "tool",
        Owner::File => "file",
    };
    let name = |entry: &&str| match entry.split_once("!=") {
        Some((name, values)) => format!(
            "`{name}` unless {}",
            values.replace('|', " or ").replace("..", " or more")
        ),
        None if row.owner == Owner::File => (*entry).to_owned(),
        None => format!("`{}`", entry.trim_end_matches(['=', '?'])),
    };
    let names: Vec<String> = row.names.iter().map(name).collect();
    let cells = format!("| {owner} | {} | {} |", names.join(", "), row.reason);
    let conditions = match row.worse_with {
        _ if row.class == Class::Harmless => return format!("{cells}\n"),
        _ if row.class == Class::Refused && row.owner == Owner::Flag => "-".to_owned(),
        None => "no question".to_owned(),
        Some([]) => "any question".to_owned(),
        Some(conditions) => prose_list(conditions.iter().map(|condition| condition.text()), "and"),
    };
    format!("{cells} {conditions} |\n")
}
