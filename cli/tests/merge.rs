//! Tests that the parts of a command give the answer of one run, and that missing and damaged parts are named.

use expect_test::expect;

use crate::folder::Folder;

/// Runs a part of a command, and saves it.
fn save(folder: &Folder, words: &str, part: u64, of: u64) {
    let ran = folder.line(&format!("{words} --shard {part}/{of} --save part{part}"));
    assert!([0, 1, 3].contains(&ran.code), "{}", ran.stderr);
}

#[track_caller]
fn check(words: &str) {
    let folder = Folder::new();
    for part in [2, 0, 1] {
        save(&folder, words, part, 3);
    }
    let whole = folder.line(words);
    let merged = folder.line("merge part1 part2 part0");
    assert_eq!((merged.stdout, merged.code), (whole.stdout, whole.code));
}

#[test]
fn the_parts_give_the_answer_of_one_run() {
    check("explore --seed 7 --sampler swarm --runs 300");
    check("explore tour --release hw-truncation --seed 200 --sampler swarm --runs 120 --keep-going --expect any");
    check("explore tour --set min.insync.replicas=1 --runs 60 --sampler pct --expect any");
    check("explore kafka-14292 --sampler swarm --runs 12");
}

#[test]
#[ignore = "slow"]
fn bugs_are_tried_on_several_machines() {
    let bugs = "kip-841 kafka-13173 kip-497 kafka-6082 acks-one";
    let few = "--seeds 2 --events 3000 --check-max-states 3000";
    check(&format!("mutants {bugs} {few} --control-events 1000"));
    check(&format!("mutants {bugs} {few} --control-events 1000 --format json"));
    check(&format!("matrix kip-841 kip-497 kafka-13100 {few} --release kraft-4.4"));
}

#[test]
fn parts_with_the_spellings_of_earlier_releases_are_merged() {
    let folder = Folder::new();
    let words = "explore tour --release kraft-4.4 --format human --sampler swarm --runs 20";
    for (part, earlier) in [
        (0, r#""--preset","kraft-4.4","--format","text""#),
        (1, r#""--preset","kraft-4.4","--format","human""#),
    ] {
        save(&folder, words, part, 2);
        let (file, current) = (format!("part{part}"), r#""--release","kraft-4.4","--format","human""#);
        let text = folder.read(&file);
        assert!(text.contains(current), "{text}");
        folder.write(&file, text.replacen(current, earlier, 1));
    }

    let (whole, merged) = (folder.line(words), folder.line("merge part0 part1"));
    assert_eq!((merged.stdout, merged.code), (whole.stdout, whole.code));
}

#[test]
fn missing_parts_are_named() {
    let folder = Folder::new();
    save(
        &folder,
        "explore tour --release kraft-4.4 --sampler swarm --runs 40",
        1,
        4,
    );
    let ran = folder.line("merge part1");
    assert_eq!(ran.code, 3);
    expect![[r#"
        the answer is incomplete: no file has part 0/4, 2/4, 3/4
    "#]]
    .assert_eq(&ran.stderr);
}

#[test]
fn other_files_are_refused() {
    let folder = Folder::new();
    save(
        &folder,
        "explore tour --release kraft-4.4 --sampler swarm --runs 20",
        0,
        2,
    );
    save(
        &folder,
        "explore tour --release kraft-3.9 --sampler swarm --runs 20",
        1,
        2,
    );
    folder.write("cut", folder.read("part0").split_at(4_000).0);
    folder.write("notes", "hello\n");
    let refused = |line: &str| {
        let ran = folder.line(line);
        assert_ne!(ran.code, 0, "{line}");
        ran.stderr
    };
    let lines = [
        "merge part0 part1",
        "merge part0 part0",
        "merge cut",
        "merge notes",
        "merge none",
    ];
    let said: String = lines.map(refused).concat();
    expect![[r#"
        error[io]: part1: it is a part of another run than part0
        error[io]: part0: part 0 of 2 was given already
        error[io]: cut: the end of this file is missing
        error[io]: notes: this file is not from `--save`
        error[io]: cannot read none: there is no such file
    "#]]
    .assert_eq(&said);
}
