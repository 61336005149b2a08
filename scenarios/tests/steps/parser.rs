//! The forms in which people write steps, the errors of the parser, and damaged files.

use expect_test::expect;
use scenarios::builtin;
use sim_core::{Purpose, Stream};
use sim_steps::Steps;
use sim_steps::vocabulary::{CHAPTERS, PHRASES};

use super::play;

#[test]
fn names_numbers_letter_case_and_remarks_do_not_change_the_run() {
    let run = |text: &str| play(text).1.trace.decisions();
    let plain = run(
        "kafka 3.9, brokers 1 and 2\n1. broker 1 acknowledges m1\n2. broker 1 is killed\n3. broker 2 becomes the leader",
    );
    for text in [
        "Kafka 3.9, Brokers A and B\nA ACKNOWLEDGES M1.\nA is killed.\nB becomes leader.",
        "# A ticket\r\nkafka 3.9\r\nreplicas r1, r2\r\n\r\n- r1 acks m1 (with acks=all)\r\n- It crashes.\r\n* Now r2 leads # at last",
        "kafka 3.9, 2 brokers\n1. m1 is acknowledged\n1. replica A fails, and then follower B becomes the new leader",
        "kafka kraft-3.9, brokers [1, 2]\nT0: one record is acknowledged\nStep 2: the leader dies\n 3  leadership moves to 2",
        "kafka 3.9, 2 brokers\nm1 is acknowledged\nbroker 1 is killed\nbroker 2 re-takes the leadership",
        "kafka 3.9 (KRaft), 2 brokers\nm1 had been acknowledged\nkill -9 broker 1\nThen the follower took over as leader",
    ] {
        assert_eq!(run(text), plain, "{text}");
    }
}

#[test]
fn an_error_names_its_line_and_its_cause() {
    let texts = [
        "1. broker 2 is kiled",
        "1. broker 2 is killed, and explodes",
        "3 brokers\n1. broker 7 is killed",
        "1. the controller accepts that request",
        "1. the controller learns of the failed disk",
        "1. broker 1 is killed (for good",
        "expect: isr-complet is violated",
        "1. broker 1 is killed\nexpect: line 2 is refused",
        "expect: m1 is lost\n1. broker 1 is killed",
        "kafka 3.9, min.isr=2\n1. broker 1 is killed",
        "kafka 9.9\n1. broker 1 is killed",
        "kafka 3.9, many brokers\n1. broker 1 is killed",
        "kafka 3.9, brokers 1 and 2, replicas 2 and 3\n1. broker 1 is killed",
        "scenario kip-101, 2 brokers\n1. broker 1 is killed",
        "scenario nowhere.ron\n1. broker 1 is killed",
        "scenario (name: \"x\",\n1. broker 1 is killed",
        "kafka 3.9",
    ];
    let error = |text: &&str| {
        let problem = Steps::parse("test.steps", text, &builtin::scenario)
            .unwrap_err()
            .remove(0);
        let help = problem.help.map(|help| format!("\n    {help}")).unwrap_or_default();
        format!(
            "{}: {}{help}\n",
            problem.place.map_or(0, |place| place.line),
            problem.message
        )
    };
    expect![[r#"
        1: no known sentence fits this line
            in its place you can write `1. broker 2 is killed`
        1: no known sentence fits this line from `explodes` on
            in its place you can write `1. broker 2 is killed`, but that leaves out "explodes"
        2: there is no broker 7: the cluster has the brokers 1,2,3
            in its place you can write `1. broker 2 is killed`
        1: no earlier line has a message that `that request` could mean
            in its place you can write `1. the controller accepts AlterPartition with ISR 1,2`, `1. the controller accepts ISR 1,2 of broker 1`, `1. the producer detects that its connection to broker 1 is closed`
        1: no known sentence fits this line
            the search fills in what a node learns, so you can write `# 1. the controller learns of the failed disk`
        1: no known sentence fits this line
            in its place you can write `1. broker 1 is killed`, but that leaves out "(for good"
        1: there is no property `isr-complet`: did you mean `isr-complete`?
            in its place you can write `expect: isr-complete is violated`
        2: there is no line 2
        2: this line stands behind the last expectation
        1: there is no setting or switch `min.isr`: did you mean `min.insync.replicas`?
        1: the newest release that is modelled is Kafka 4.4
        1: `many brokers` in this header is not understood
            a header has these parts, with commas between them: `kafka 3.3`, `with ZooKeeper`, `brokers A, B and C`, `controllers 101, 102 and 103`, `replicas A and B`, `replication factor 2`, `2 log directories`, `min.insync.replicas=2`, `scenario kip-101`, `the classes of Kafka 4.4.0`, `with the fix of moved-elr`
        1: the replica 3 is none of the brokers
        1: a scenario has its own nodes and topics, so the header cannot name any
        1: there is no file and no scenario `nowhere.ron`
        1: the parenthesis of this scenario is never closed
        0: this file has no steps
    "#]].assert_eq(&texts.iter().map(error).collect::<String>());
}

/// Set `STEPS_SEED` for other files than those of seed 0.
#[test]
#[ignore = "slow"]
fn a_damaged_file_is_played_or_refused_but_never_panics() {
    let seed = std::env::var("STEPS_SEED").map_or(0, |seed| seed.parse().unwrap());
    let mut random = Stream::new(seed, Purpose::Workload);
    let sentences: Vec<&str> = CHAPTERS
        .iter()
        .flat_map(|it| it.sentences)
        .map(|it| it.example)
        .collect();
    let phrases: Vec<&str> = PHRASES.iter().map(|phrase| phrase.example).collect();
    let mut words: Vec<&str> = sentences
        .iter()
        .chain(&phrases)
        .flat_map(|text| text.split(' '))
        .collect();
    words.extend([
        ",",
        "(",
        ")",
        "\n",
        "\n",
        "expect:",
        "line 1",
        "never:",
        "always",
        "not",
        "before",
        "while",
        "after",
        "immediately",
        "(acks=1)",
        "it",
        "that",
        "0",
        "4294967295",
        "m40",
        "é",
        "=",
        "t-9",
        "\"",
    ]);
    let headers = [
        "",
        "kafka 2.5",
        "kafka 4.4, 3 controllers",
        "scenario kafka-17754",
        "scenario kafka-15241",
    ];
    let mut played = 0;
    for _ in 0..1_500 {
        let mut parts = vec![*random.pick(&headers).unwrap(), "\n"];
        for _ in 0..=random.below(3) {
            parts.extend(random.pick(&sentences).unwrap().split(' '));
            parts.push(random.pick(&["\n", "\n", "and", ";"]).unwrap());
        }
        for _ in 0..random.below(3) {
            let (at, word) = (random.below(parts.len() as u64) as usize, *random.pick(&words).unwrap());
            match random.below(2) {
                0 => parts[at] = word,
                _ => parts.insert(at, word),
            }
        }
        let text = parts.join(" ");
        let outcome = std::panic::catch_unwind(|| {
            let steps = Steps::parse("test.steps", &text, &builtin::scenario)?;
            steps.play(&steps.scenario, 100)
        });
        played += usize::from(outcome.unwrap_or_else(|_| panic!("this file panics:\n{text}")).is_ok());
    }
    assert!(played > 200, "only {played} files were valid");
}
