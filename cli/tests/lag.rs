//! Tests `sim lag` on pasted tables of consumer groups.

use crate::folder::Folder;

const HEAD: &str = "GROUP           TOPIC           PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG             \
                    CONSUMER-ID                                     HOST            CLIENT-ID\n";
const MEMBER: &str = "consumer-1-9bd8d6a2-2a3e-4e0b-b9ab-4d8a2c2cbf2f";

/// Returns a table with a row for each partition of `orders`.
fn table(member: &str, partitions: usize, committed: u64, lag: u64) -> String {
    let (host, client) = if member == "-" {
        ("-", "-")
    } else {
        ("/10.0.0.5", "consumer-1")
    };
    let row = |partition| {
        format!(
            "shop            orders          {partition:<10} {committed:<15} {:<15} {lag:<15} {member:<47} {host:<15} {client}\n",
            committed + lag
        )
    };
    format!("{HEAD}{}\n", (0..partitions).map(row).collect::<String>())
}

#[test]
fn one_table_does_not_judge_a_consumer() {
    let folder = Folder::new();
    folder.write("once.txt", table(MEMBER, 1, 2, 2));
    let ran = folder.line("lag once.txt");
    assert_eq!((ran.code, ran.stdout.as_str()), (4, ""));
    assert!(ran.stderr.contains("add a second table"), "{}", ran.stderr);
    folder.write("once.txt", table(MEMBER, 1, 2, 0));
    assert_eq!(folder.line("lag once.txt").code, 0, "without a lag there is no doubt");
}

#[test]
fn tables_of_several_files_are_one_history() {
    let folder = Folder::new();
    folder.write("a.txt", table(MEMBER, 1, 2, 2));
    folder.write("b.txt", table(MEMBER, 1, 4, 2));
    let ran = folder.line("lag a.txt b.txt");
    assert_eq!((ran.code, ran.stderr.as_str()), (0, ""));
    assert!(
        ran.stdout.contains("orders-0   OK      4          2 -> 2"),
        "{}",
        ran.stdout
    );
    assert_eq!(folder.line("lag a.txt a.txt").code, 1, "the consumer stalls");
}

#[test]
fn a_consumer_without_membership_works_while_its_offsets_grow() {
    let folder = Folder::new();
    let tables = |offsets: &[u64]| {
        offsets
            .iter()
            .map(|offset| table("-", 1, *offset, 5))
            .collect::<String>()
    };
    folder.write("assigned.txt", tables(&[10, 20, 30, 40]));
    let ran = folder.line("lag assigned.txt");
    assert_eq!((ran.code, ran.stderr.as_str()), (0, ""));
    assert!(
        ran.stdout.starts_with("verdict    PASSED") && ran.stdout.contains("\nshop   OK"),
        "{}",
        ran.stdout
    );
    folder.write("stopped.txt", tables(&[10, 20, 20, 20, 20]));
    let ran = folder.line("lag stopped.txt");
    assert!(ran.code == 1 && ran.stdout.contains("STOP"), "{}", ran.stdout);
}

#[test]
fn broken_and_damaged_rows_follow_the_rules_of_other_tables() {
    let folder = Folder::new();
    let text = table(MEMBER, 3, 2, 2) + &table(MEMBER, 3, 4, 2);
    let wrapped = text.lines().flat_map(|line| {
        let cut = line.len().min(80);
        [line[..cut].trim_end().to_owned(), line[cut..].to_owned()]
    });
    let wrapped: Vec<String> = wrapped.filter(|line| !line.is_empty()).collect();
    folder.write("whole.txt", &text);
    folder.write("wrapped.txt", wrapped.join("\n"));
    assert_eq!(
        folder.line("lag wrapped.txt").stdout,
        folder.line("lag whole.txt").stdout
    );
    folder.write("damaged.txt", text.replacen(" 4 ", " x ", 1));
    let ran = folder.line("lag damaged.txt");
    assert_eq!((ran.code, ran.stdout.as_str()), (4, ""));
    assert!(ran.stderr.contains("damaged.txt:2:1"), "{}", ran.stderr);
    folder.write(
        "members.txt",
        "GROUP  CONSUMER-ID  HOST  CLIENT-ID  #PARTITIONS\nshop  c1  /127.0.0.1  c1  2\n",
    );
    let ran = folder.line("lag members.txt");
    assert!(ran.code == 4 && ran.stderr.contains("--members"), "{}", ran.stderr);
}

#[test]
fn the_tables_of_hours_are_read() {
    let folder = Folder::new();
    let tables = (0..60).map(|minute| table(MEMBER, 300, 100 + minute, 0));
    folder.write("day.txt", tables.collect::<String>());
    let ran = folder.line("lag day.txt");
    assert_eq!((ran.code, ran.stderr.as_str()), (0, ""));
    assert_eq!(ran.stdout.matches(" OK ").count(), 300, "{}", ran.stdout);
}
