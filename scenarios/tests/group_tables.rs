//! Tables of consumer groups can be pasted from terminals of any width.

use std::collections::BTreeMap;

use sim_tools::groups::pasted::{parse, read};
use sim_tools::ids::TopicPartition;

/// A row of `kafka-consumer-groups --describe`, which pads each column.
fn row(cells: [&str; 9]) -> String {
    let [group, topic, partition, committed, end, lag, member, host, client] = cells;
    format!(
        "{group:<15} {topic:<15} {partition:<10} {committed:<15} {end:<15} {lag:<15} {member:<47} {host:<15} {client}\n"
    )
}

fn head() -> String {
    row([
        "GROUP",
        "TOPIC",
        "PARTITION",
        "CURRENT-OFFSET",
        "LOG-END-OFFSET",
        "LAG",
        "CONSUMER-ID",
        "HOST",
        "CLIENT-ID",
    ])
}

fn table(group: &str, offset: &str, owner: &str) -> String {
    let member = match owner {
        "-" => ["-", "-", "-"],
        _ => [owner, "/10.0.0.15", "consumer-1"],
    };
    let lag = (90 - offset.parse::<i64>().expect("it is a number")).to_string();
    format!(
        "\n{}{}",
        head(),
        row([group, "t", "0", offset, "90", &lag, member[0], member[1], member[2]])
    )
}

const MEMBER: &str = "consumer-1-9bd8d6a2-2a3e-4e0b-b9ab-4d8a2c2cbf2f";

#[test]
fn tables_of_one_group_are_moments_and_those_of_several_are_one() {
    let text = table("g", "70", "c-1") + &table("h", "10", "-") + "\n$ sleep 60\n" + &table("g", "80", "c-1");
    let pasted = read(&text);
    assert_eq!(pasted.unread, []);
    let tables = pasted.tables;
    let sizes: Vec<usize> = tables.iter().map(BTreeMap::len).collect();
    assert_eq!(sizes, [2, 1]);
    let key = |group: &str| (group.to_owned(), TopicPartition::new("t", 0));
    assert_eq!(tables[1][&key("g")].committed, Some(80));
    assert!(!tables[0][&key("h")].is_owned);
}

#[test]
fn tables_of_terminals_of_any_width_are_joined() {
    let text =
        table("shop", "70", MEMBER) + "\nuser@host:~$ \n" + &table("shop", "80", "-") + &table("shop", "85", MEMBER);
    let expected = read(&text);
    assert_eq!((expected.tables.len(), expected.unread.len()), (3, 0));
    for width in 60..200 {
        for keeps_spaces in [false, true] {
            let lines = text.lines().flat_map(|line| {
                let letters: Vec<char> = line.chars().collect();
                let parts = letters.chunks(width).map(|part| part.iter().collect::<String>());
                let parts = parts.map(|part| if keeps_spaces { part } else { part.trim_end().to_owned() });
                let mut parts: Vec<String> = parts.collect();
                if parts.is_empty() {
                    parts.push(String::new());
                }
                parts
            });
            let broken = lines.collect::<Vec<_>>().join("\n");
            assert_eq!(read(&broken), expected, "{width}\n{broken}");
        }
    }
}

#[test]
fn a_row_that_cannot_be_read_is_listed() {
    let text = table("shop", "70", MEMBER);
    let damaged = text.clone() + "shop  t  1  x  9  9  -  -  -\n" + "\nshop  t  2  7  9\n\nThat was 1 table.\n";
    let lines: Vec<usize> = read(&damaged).unread.iter().map(|line| line.line).collect();
    assert_eq!(lines, [4, 6]);
    let bars = text.replace("  ", " | ");
    assert_eq!(read(&bars), read(&text));
}

#[test]
fn text_without_a_table_has_none() {
    assert_eq!(parse("Topic: t\tPartition: 0\n"), []);
}
