//! Tests that a word or a question leads to its lesson, its lab and its section of the manual.

use expect_test::expect;
use serde_json::Value;

use crate::folder::{Folder, root, words};

/// Each line has a question, the first item of its answer, and possibly another item that the answer must have.
const QUESTIONS: &str = include_str!("concepts.tsv");

fn items(folder: &Folder, args: &[&str]) -> Vec<Value> {
    let ran = folder.sim(&[args, &["--format", "json"]].concat());
    let answer: Value = serde_json::from_str(&ran.stdout).unwrap_or_default();
    answer["items"].as_array().cloned().unwrap_or_default()
}

fn names(items: &[Value]) -> Vec<&str> {
    items.iter().map(|item| item["name"].as_str().unwrap()).collect()
}

fn check_questions(step: usize) {
    let folder = Folder::new();
    let mut wrong = Vec::new();
    for line in QUESTIONS.lines().step_by(step) {
        let cells = Vec::from_iter(line.split('\t'));
        let found = items(&folder, &["help", cells[0]]);
        let found = names(&found);
        if found.first() != Some(&cells[1]) || !cells[2..].iter().all(|name| found.contains(name)) {
            wrong.push(format!("{line}: {found:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_sample_of_the_questions_leads_to_the_right_lessons_and_labs() {
    check_questions(8);
}

#[test]
#[ignore = "slow"]
fn each_question_leads_to_the_right_lessons_and_labs() {
    check_questions(1);
}

#[test]
fn a_concept_has_its_lesson_its_manual_and_its_labs() {
    let folder = Folder::new();
    let ran = folder.line("help epochs");
    expect![[r#"
        lesson 5  Leader epochs: two histories
        open      sim serve --lesson 5
        question  What is a leader epoch for?
        manual    docs/replication.md#why-leader-epochs-exist

        lab 16    Leader epochs: two elections in quick succession
        open      sim lab play 16
        question  Why does the leader's truncation answer include an epoch?

        lab 15    Leader epochs: a power loss and two histories
        open      sim lab play 15
        question  How do the logs differ with and without leader epochs?
    "#]]
    .assert_eq(&ran.stdout);
    for same in ["help EPOCH", "help epoch --all", "list lessons epoch"] {
        assert_eq!(folder.line(same).stdout, ran.stdout, "sim {same}");
    }
    let korean = folder.line("help 에포크").stdout;
    assert!(korean.contains("리더 에포크: 두 갈래 이력") && korean.contains("--lesson 5 --lang ko"));
    let lesson = korean.split_once("\n\n").unwrap().0;
    for same in ["help epoch --lang ko", "--lang ko help epoch"] {
        assert!(folder.line(same).stdout.starts_with(lesson), "sim {same}");
    }
}

#[test]
fn the_list_has_each_lesson_with_its_command() {
    let folder = Folder::new();
    let list = folder.line("list lessons").stdout;
    expect![[r#"
        NAME       OPEN                   DESCRIPTION
        lesson 1   sim serve --lesson 1   acks=all and high watermark: one write
        lesson 2   sim serve --lesson 2   In-sync replicas (ISR): a slow follower
        lesson 3   sim serve --lesson 3   Failover and acks=1: a leader dies
        lesson 4   sim serve --lesson 4   Log truncation: a lost record (KIP-101)
        lesson 5   sim serve --lesson 5   Leader epochs: two histories
        lesson 6   sim serve --lesson 6   Zombie leaders: two at once
        lesson 7   sim serve --lesson 7   Unclean election: the last replica (ELR)
        lesson 8   sim serve --lesson 8   Tiered storage: the only copy
        lesson 9   sim serve --lesson 9   Upgrades: no way back
        lesson 10  sim serve --lesson 10  Migration: leaving ZooKeeper
        lesson 11  sim serve --lesson 11  KRaft and ZooKeeper: the controller dies
    "#]]
    .assert_eq(&list);
    assert_eq!(folder.line("help lessons").stdout, list);
    assert_eq!(names(&items(&folder, &["list", "lessons", "7"]))[0], "lesson 7");
}

#[test]
fn the_printed_commands_work_in_an_empty_folder() {
    let folder = Folder::new();
    folder.write("no-answers.txt", "");
    let found = items(&folder, &["help", "좀비"]);
    assert_eq!(names(&found), ["lesson 6", "lab 17"]);
    let [lesson, lab] = [0, 1].map(|at| found[at]["open"].as_str().unwrap());
    assert!(sim_cli::args::command().try_get_matches_from(words(lesson)).is_ok());
    let ran = folder.line(&format!("{} --answers no-answers.txt", &lab["sim ".len()..]));
    assert!(ran.stdout.contains(found[1]["about"].as_str().unwrap()), "{ran:?}");
}

#[test]
fn each_section_of_the_manual_that_a_lesson_names_exists() {
    let anchor = |heading: &str| {
        let kept = heading.replace(|sign: char| !sign.is_alphanumeric() && !" -_".contains(sign), "");
        kept.trim().to_lowercase().replace(' ', "-")
    };
    let lessons = items(&Folder::new(), &["list", "lessons"]);
    assert_eq!(lessons.len(), page::LESSON_COUNT);
    for lesson in &lessons {
        for section in lesson["manual"].as_str().unwrap().split(' ') {
            let (page, wanted) = section.split_once('#').unwrap();
            let text = std::fs::read_to_string(root().join(page)).unwrap();
            let mut headings = text.lines().filter(|line| line.starts_with('#'));
            assert!(headings.any(|heading| anchor(heading) == wanted), "{section}");
        }
    }
}

#[test]
fn the_title_of_each_lesson_begins_with_a_concept_that_leads_to_it() {
    let folder = Folder::new();
    for lang in ["en", "ko"] {
        for lesson in items(&folder, &["list", "lessons", "--lang", lang]) {
            let (concept, _) = lesson["about"].as_str().unwrap().split_once(": ").unwrap();
            assert_eq!(
                items(&folder, &["help", concept])[0]["name"],
                lesson["name"],
                "{concept}"
            );
        }
    }
}

#[test]
fn an_unknown_word_gets_the_nearest_name() {
    let folder = Folder::new();
    let mut errors = String::new();
    for line in ["epcohs", "explroe", "how do I bake bread", "lab paly", "lab 7"] {
        let ran = folder.line(&format!("help {line}"));
        assert_eq!((ran.code, ran.stdout.as_str()), (2, ""), "{line}");
        errors += &ran.stderr;
    }
    expect![[r#"
        error[usage]: there is no command, lesson or lab for `epcohs`
          = help: did you mean `sim help epochs`? `sim list lessons` lists the lessons,
                  and `sim help --all` the commands
        error[usage]: there is no command, lesson or lab for `explroe`
          = help: did you mean `sim help explore`? `sim list lessons` lists the lessons,
                  and `sim help --all` the commands
        error[usage]: there is no command, lesson or lab for `how do I bake bread`
          = help: `sim list lessons` lists the lessons, and `sim help --all` the
                  commands
        error[usage]: `sim lab` has no command `paly`
          = help: did you mean `sim lab play`?
        error[usage]: `sim lab` has no command `7`
          = help: `sim lab play 7` plays this lab, and `sim lab show 7` prints it
    "#]]
    .assert_eq(&errors);
}
