//! Prints the table as the lists of the manual.

use super::row::{Class, Owner, Row};
use super::table::TABLE;

/// Returns one section in Markdown for each class that is not modelled.
pub fn markdown() -> String {
    let sections = [
        (Class::Warned, "Able to change an answer", "the model lacks"),
        (
            Class::Refused,
            "Refused in scenarios and commands",
            "the model lacks, or the way that works",
        ),
        (Class::Harmless, "Harmless", "because"),
    ];
    let section = |(class, title, column): (Class, &str, &str)| {
        let rows: String = TABLE.iter().filter(|row| row.class == class).map(line).collect();
        format!("## {title}\n\n| of | names | {column} |\n|---|---|---|\n{rows}")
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
        Some((name, values)) => format!("`{name}` unless {}", values.replace('|', " or ")),
        None if row.owner == Owner::File => (*entry).to_owned(),
        None => format!("`{}`", entry.trim_end_matches(['=', '?'])),
    };
    let names: Vec<String> = row.names.iter().map(name).collect();
    format!("| {owner} | {} | {} |\n", names.join(", "), row.reason)
}
