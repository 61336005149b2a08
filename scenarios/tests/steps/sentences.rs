//! The manual's list of sentences is that of the parser. `UPDATE_EXPECT=1` rewrites it.

use std::path::Path;

use scenarios::builtin;
use sim_explain::stream::API_NAMES;
use sim_steps::Steps;
use sim_steps::vocabulary::{CHAPTERS, PHRASES, TIMERS, paraphrases};
use sim_text::input::diagnostic::Kind;

const START: &str =
    "<!-- `scenarios/tests/steps/sentences.rs` writes the rest of this page from the tables of the parser. -->\n";

#[test]
fn the_manual_lists_the_sentences_of_the_parser() {
    let row = |example: &str, template: &str, remark: &str| {
        format!("| {example} | `{}` | {remark} |\n", template.replace('|', "\\|"))
    };
    let table =
        |title: &str, rows: String| format!("\n## {title}\n\n| Example | All forms | Remark |\n|---|---|---|\n{rows}");
    let phrases = PHRASES.iter().map(|it| row(it.example, it.template, it.remark));
    let mut generated = table("The header", phrases.collect());
    for chapter in CHAPTERS {
        let rows = chapter
            .sentences
            .iter()
            .map(|it| row(it.example, it.template, it.remark));
        generated += &table(chapter.title, rows.collect());
    }
    generated += "\n## Other wordings\n\nIn a meaning, `newly` marks [a change](steps.md#what-a-file-means), `throughout` a state that lasts, and \
        `repeatedly` a second time. `roughly` marks one way to do what the words say, so such an expectation is inconclusive.\n";
    generated += "\n| All forms | Meaning |\n|---|---|\n";
    for (template, meaning) in paraphrases::all() {
        generated += &format!("| `{}` | `{meaning}` |\n", template.replace('|', "\\|"));
    }
    let timers: Vec<&str> = TIMERS.iter().map(|timer| timer.name).collect();
    generated += &format!("\n## Names of requests\n\n`{}`\n", API_NAMES.join("`, `"));
    generated += &format!("\n## Names of timers\n\n{}\n", timers.join(", "));
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/sentences.md");
    let page = std::fs::read_to_string(&path).unwrap();
    let (introduction, _) = page.split_once(START).unwrap();
    expect_test::expect_file![path].assert_eq(&format!("{introduction}{START}{generated}"));
}

/// Returns a file in which a sentence has something to refer to.
fn between_other_lines(sentence: &str) -> String {
    let earlier = "the operator reassigns t-0 to 1,2,3\nbroker 1 sends a Fetch response\nthe producer sends m1";
    format!("3 controllers\n{earlier}\n{sentence}\nthe cluster settles")
}

#[test]
fn the_parser_understands_the_meaning_of_each_paraphrase() {
    for (_, meaning) in paraphrases::all() {
        let meaning = meaning.rsplit(": ").next().unwrap();
        let filled = meaning.split(['{', '}']).enumerate().map(|(at, part)| match part {
            _ if at % 2 == 0 => part,
            "node" | "nodes" | "broker" => "broker 1",
            "peer" | "peers" | "leader" => "broker 2",
            "records" | "written" | "next" | "others" => "m1",
            "consumer" => "the consumer",
            "client" => "the producer",
            "ordinal" => "first",
            "error" => "NOT_ENOUGH_REPLICAS",
            "property" => "isr-complete",
            _ => "1",
        });
        let sentence = filled.collect::<String>().replace(['[', ']'], "");
        let text = format!("the operator reassigns t-0 to 1,2\nbroker 3 crashes\nexpect: {sentence}");
        Steps::parse("test.steps", &text, &builtin::scenario).unwrap_or_else(|problems| panic!("{}", problems[0]));
    }
}

#[test]
fn the_parser_understands_each_example() {
    let examples = CHAPTERS.iter().flat_map(|it| it.sentences).map(|it| it.example);
    let page = include_str!("../../../docs/steps.md");
    let table = page
        .lines()
        .skip_while(|line| !line.starts_with("| about |"))
        .take_while(|line| !line.is_empty());
    let of_manual = table.flat_map(|row| row.split('`').skip(1).step_by(2));
    let examples = examples.chain(of_manual).map(between_other_lines);
    for text in examples.chain(PHRASES.iter().map(|it| format!("{}\nthe cluster settles", it.example))) {
        // The cluster may refuse a command, which is a problem of its scenario.
        let problems = Steps::parse("test.steps", &text, &builtin::scenario)
            .err()
            .unwrap_or_default();
        assert!(
            problems.iter().all(|problem| problem.kind == Kind::Scenario),
            "{}",
            problems[0]
        );
    }
}
