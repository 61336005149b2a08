//! Tests that `sim validate` handles valid files of each kind after small random changes.

use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};

use crate::folder::{Folder, root};

/// Number of changed copies of each file. `DAMAGED_COPIES` overrides it.
const COPIES: usize = 40;
/// Texts that often end up in files by mistake.
const ODD: [&str; 16] = [
    "\u{feff}",
    "\u{a0}",
    "\u{3000}",
    "\r",
    "\0",
    "\t",
    "\"",
    "“",
    "，",
    "(",
    "]",
    "//",
    "-",
    "99999999999",
    "\u{1b}",
    "Topic:",
];

fn below(rng: &mut ChaCha8Rng, limit: usize) -> usize {
    rng.next_u32() as usize % limit.max(1)
}

/// Returns the text with one to three changes: a part is removed, repeated, moved or replaced.
fn damaged(text: &str, rng: &mut ChaCha8Rng) -> Vec<u8> {
    let mut letters: Vec<char> = text.chars().collect();
    for _ in 0..=below(rng, 3) {
        let start = below(rng, letters.len());
        let end = (start + below(rng, 12)).min(letters.len());
        let piece: Vec<char> = letters[start..end].to_vec();
        let to = below(rng, letters.len());
        match below(rng, 4) {
            0 => drop(letters.drain(start..end)),
            1 => drop(letters.splice(start..start, piece)),
            2 => drop(letters.splice(to..to, piece)),
            _ => drop(letters.splice(start..end.min(start + 1), ODD[below(rng, ODD.len())].chars())),
        }
    }
    let mut bytes = letters.into_iter().collect::<String>().into_bytes();
    if below(rng, 8) == 0 {
        let at = below(rng, bytes.len());
        bytes[at] ^= 0x80;
    }
    bytes
}

#[test]
fn each_damaged_file_gets_an_answer() {
    let folder = Folder::new();
    let read = |path: &str| std::fs::read_to_string(root().join(path)).expect("the file exists");
    let input = "scenarios/tests/cases/input";
    let valid = [
        ("x.ron", read(&format!("{input}/scenario.ron"))),
        ("x.trace.ron", read("stored/traces/d99ada6/tour-294.trace.ron")),
        (
            "recording.txt",
            read("stored/recordings/d99ada6/placement-kraft-4.3.txt"),
        ),
        ("table.txt", read(&format!("{input}/table.txt"))),
        ("sim.ron", "(jobs: 2, color: \"never\", max_mem: \"1GiB\")".to_owned()),
    ];
    let more = std::env::var("DAMAGED_COPIES").ok();
    let copies = more.map_or(COPIES, |copies| copies.parse().expect("DAMAGED_COPIES is a number"));
    let mut rng = ChaCha8Rng::seed_from_u64(1);
    let mut files = vec!["validate".to_owned(), "--no-config".to_owned()];
    for (name, text) in &valid {
        for copy in 0..copies {
            let file = format!("{copy}-{name}");
            folder.write(&file, damaged(text, &mut rng));
            files.push(file);
        }
    }
    let ran = folder.sim(&files.iter().map(String::as_str).collect::<Vec<_>>());
    assert!([0, 4, 5].contains(&ran.code), "exit {}\n{}", ran.code, ran.stderr);
    assert_eq!(ran.stdout.lines().count(), valid.len() * copies, "{}", ran.stdout);
}
