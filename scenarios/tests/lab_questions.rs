//! Tests of the questions of all labs: no constant answer wins, and each asked value follows from what was shown before.

use std::fmt::Write;

use scenarios::lab::{ALL, Lab, Plays, Question, See, Step, Words, find};

/// Returns the answers that a learner types: for choices, the number of the right option as it is shown.
fn answers(lab: &Lab) -> Vec<String> {
    let questions = lab.steps.iter().flat_map(|step| &step.predict);
    let answer = |question: &Question| match question {
        Question::Cell { answer, .. } => answer.clone(),
        Question::Number { answer, .. } => answer.to_string(),
        Question::Set { answer, .. } => answer.join(","),
        Question::Order { .. } => "an order".to_owned(),
        Question::Choice { options, .. } => {
            let right = options.iter().position(|option| option.right);
            (right.expect("one is right") + 1).to_string()
        }
    };
    questions.map(answer).collect()
}

#[test]
fn no_constant_answer_is_right_more_often_than_by_chance() {
    let (mut first, mut choices) = (0, 0);
    for shelf in ALL {
        let lab = shelf.lab().with_shuffled_options();
        let answers = answers(&lab);
        assert!(
            answers.len() > 1,
            "lab {}: a single question can be guessed",
            lab.number
        );
        for constant in &answers {
            let right = answers.iter().filter(|answer| *answer == constant).count();
            assert!(
                2 * right <= answers.len() + 1,
                "lab {}: `{constant}` is right {right} times",
                lab.number
            );
        }
        for question in lab.steps.iter().flat_map(|step| &step.predict) {
            if let Question::Choice { options, .. } = question {
                choices += 1;
                first += usize::from(options[0].right);
            }
        }
    }
    assert!(
        first * 10 > choices * 3 && first * 10 < choices * 7,
        "{first} of {choices} first options are right"
    );
}

#[test]
fn shuffled_options_are_those_of_the_file() {
    for shelf in ALL {
        let lab = shelf.lab();
        for (step, orders) in lab.steps.iter().zip(lab.option_orders()) {
            for (question, mut order) in step.predict.iter().zip(orders) {
                let count = match question {
                    Question::Choice { options, .. } => options.len(),
                    _ => 0,
                };
                order.sort_unstable();
                assert_eq!(order, (0..count).collect::<Vec<_>>());
            }
        }
        assert_eq!(lab.option_orders(), lab.option_orders());
    }
}

/// A sheet of answers to lab 7 that learners have stored names the second option.
#[test]
fn the_options_of_lab_7_keep_their_numbers() {
    let lab = find(7).expect("it ships").lab().with_shuffled_options();
    assert_eq!(answers(&lab)[5], "2");
}

/// How a learner finds a value.
enum From {
    /// Computes it from these numbers.
    Numbers(&'static [i64], fn(&[i64]) -> i64),
    /// Concludes it from these words.
    Words(&'static [&'static str]),
}
use From::{Numbers, Words as Text};

/// Each question that asks for a value: lab, number of the question, and its source.
const DERIVED: &[(u16, usize, From)] = &[
    (1, 1, Text(&["first broker of each list leads", "3:1:2"])),
    (
        1,
        4,
        Text(&["five partitions with two copies on five brokers", "one broker further"]),
    ),
    (2, 2, Numbers(&[10, 2], |n| n[0] + n[1])),
    (
        3,
        2,
        Text(&["2, 2, 5, 1, 4, 5, 2 and 3", "user-3 to events-2", "user-5 to events-1"]),
    ),
    (
        4,
        1,
        Text(&["in the order of Replicas", "Replicas: 0,2,1", "Isr: 1,0,2"]),
    ),
    (4, 2, Numbers(&[2, 2], |n| n[0] + n[1])),
    (4, 5, Numbers(&[2], |n| n[0] + 1)),
    (4, 6, Text(&["isr 0,2", "Start broker 1 again"])),
    (5, 2, Text(&["writes 34 records to skcc-college-0"])),
    (5, 3, Numbers(&[34, 26, 30], |n| n.iter().sum())),
    (6, 4, Numbers(&[540], |n| 2 * n[0])),
    (7, 1, Text(&["Replicas: 2,3,1 Isr: 2,3,1", "Stop broker 2"])),
    (7, 2, Text(&["Replicas: 2,3,1 Isr: 2,3,1", "Stop broker 2"])),
    (7, 3, Text(&["skcc-college-1 leader 3 epoch 0", "keeps leader 3"])),
    (7, 4, Text(&["Isr: 3,1", "Start broker 2 again"])),
    (
        7,
        5,
        Text(&[
            "Leader: 3 Replicas: 2,3,1",
            "Leader: 3 Replicas: 3,1,2",
            "Leader: 1 Replicas: 1,2,3",
        ]),
    ),
    (
        7,
        7,
        Text(&["Replicas: 1,2", "Replicas: 2,1", "stop broker 1 again, and broker 2"]),
    ),
    (8, 1, Text(&["Leader: 3 Replicas: 2,3,1", "Leader: 3 Replicas: 3,1,2"])),
    (
        8,
        2,
        Text(&["back to the first broker of its replica list", "Replicas: 2,3,1"]),
    ),
    (8, 4, Numbers(&[300], |n| n[0])),
    (10, 1, Text(&["Leader: 2"])),
    (11, 1, Text(&["Isr: 1"])),
    (11, 2, Text(&["ZooKeeper knows a broker by its number", "Isr: 1"])),
    (11, 3, Text(&["new after a wipe", "Isr: 1"])),
    (12, 2, Text(&["HW 0", "counts only what a fetch says"])),
    (
        12,
        6,
        Text(&["HW 1", "The slowest member of the ISR sets the high watermark"]),
    ),
    (13, 1, Text(&["min.insync.replicas=2"])),
    (13, 3, Text(&["Isr: 1", "Start 2 again"])),
    (
        13,
        5,
        Text(&[
            "only a member of the ISR may lead",
            "isr 1 min.insync.replicas 2",
            "Leader 1 dies",
        ]),
    ),
    (
        13,
        6,
        Text(&["the followers that left", "in the order of Replicas", "isr 1,2,3 -> 1"]),
    ),
    (
        13,
        8,
        Text(&[
            "it asks the controller",
            "broker 2 is the controller",
            "cut off from both followers",
        ]),
    ),
    (13, 9, Numbers(&[30], |n| n[0] + n[0] / 2)),
    (13, 10, Text(&["Follower 3 stands still", "its session lives on"])),
    (14, 1, Text(&["HW 2", "no fetch response since"])),
    (14, 3, Text(&["LEO 2", "The controller elects broker 2"])),
    (14, 6, Text(&["it still has m3 when it is elected"])),
    (15, 2, Text(&["broker 2 L |m1 e0| LEO 1"])),
    (15, 4, Text(&["|m1 e0|m3 e3|", "first record of a later epoch"])),
    (16, 1, Text(&["LEO 1", "Cut the network between brokers 1 and 2"])),
    (16, 2, Text(&["|m1 e1|m2 e1|m4 e3|", "the next higher epoch begins"])),
    (16, 4, Text(&["|m1 e1|m3 e2|", "the smaller of the two offsets"])),
    (
        17,
        1,
        Text(&["Broker 1 is the leader", "learn of elections from the controller"]),
    ),
    (17, 3, Text(&["LEO 3", "writes m5 to broker 2", "Only m4"])),
    (17, 5, Text(&["its next offset is 4", "|m5 e3|m6 e3|m7 e3|"])),
    (18, 2, Numbers(&[30, 100], |n| 1 + n[1] / n[0])),
    (18, 3, Text(&["only once"])),
    (19, 1, Text(&["Stop C, then B, then A", "A=1"])),
    (19, 3, Text(&["two-copies, lives on 1 and 2 only", "Start 3"])),
    (19, 4, Text(&["two-copies, lives on 1 and 2 only", "Stop 1, then 2"])),
    (19, 6, Text(&["The same stops", "Stop 1, then 2, then 3"])),
    (20, 1, Numbers(&[10], |n| 3 * n[0] - n[0])),
    (20, 2, Text(&["C 10, A 20, B 30"])),
    (20, 3, Numbers(&[20, 10], |n| n[0] - n[1])),
    (20, 4, Numbers(&[30, 20], |n| n[0] - n[1])),
    (20, 5, Numbers(&[20], |_| 0)),
    (20, 6, Numbers(&[30], |_| 0)),
    (
        21,
        1,
        Text(&[
            "while it is short of min.insync.replicas",
            "careful has min.insync.replicas=2",
            "Stop 3, then 2",
        ]),
    ),
    (21, 2, Text(&["Elr: 2", "kill the leader, 1"])),
    (21, 3, Text(&["nobody is listed there", "kill the leader, 1"])),
    (21, 5, Text(&["min.insync.replicas=2", "1 and 2 leave"])),
    (22, 3, Numbers(&[1], |n| n[0] + 1)),
    (22, 6, Text(&["has no majority", "the leader of by-2-0"])),
    (23, 1, Text(&["isr 1,2,3", "Kill brokers 2 and 3"])),
    (23, 2, Text(&["isr 1,2,3", "Kill brokers 2 and 3"])),
    (23, 3, Text(&["isr 1,2,3", "one of three controllers is left"])),
    (23, 4, Numbers(&[0, 2], |n| n[0] + n[1])),
    (
        23,
        5,
        Text(&["critical-data-0 leader 1 epoch 0", "raises it only for a new leader"]),
    ),
    (23, 8, Numbers(&[3], |n| n[0] / 2 + 1)),
    (23, 9, Numbers(&[5], |n| n[0] / 2 + 1)),
    (23, 12, Text(&["12 reaches both", "no pre-vote"])),
    (
        23,
        13,
        Text(&["10 leads", "That is the pre-vote", "first asks whether it could win"]),
    ),
    (
        24,
        2,
        Text(&["partition 0 to 4,3", "Replicas: 1,2", "The new ones come first"]),
    ),
    (24, 3, Text(&["from 1,2 to 5,6", "waits until they are in sync"])),
    (24, 5, Text(&["Replicas: 1,2", "Call it off"])),
    (24, 6, Text(&["move-0 leader 1 epoch 0", "costs one leader epoch"])),
    (24, 7, Text(&["partition 0 to 4,3"])),
    (24, 8, Text(&["Leader: 2 Replicas: 2,3,1", "before any election"])),
    (25, 1, Numbers(&[6, 10240, 3197], |n| n[0] / (n[1] / n[2]))),
    (25, 3, Numbers(&[3, 4096, 3197], |n| n[0] / (n[1] / n[2] + 2))),
    (
        26,
        1,
        Numbers(&[300, 22379, 9591, 10240], |n| {
            if n[1] - n[2] >= n[3] && n[1] - 2 * n[2] < n[3] {
                n[0]
            } else {
                -1
            }
        }),
    ),
    (27, 1, Numbers(&[5], |n| n[0] - 1)),
    (28, 1, Numbers(&[50], |n| n[0])),
    (28, 4, Numbers(&[50], |n| n[0])),
    (29, 1, Numbers(&[3, 2], |n| n[0] + n[1] - n[0])),
    (29, 4, Numbers(&[3], |n| n[0])),
    (30, 2, Numbers(&[50, 3], |n| (n[0] + n[1] - 1) / n[1])),
    (30, 3, Numbers(&[5], |n| n[0] + n[0])),
    (32, 3, Text(&["leaves a too small ISR", "stop broker 2 once more"])),
];

/// Numbers that texts write as words.
const SPELT: [(i64, &str); 4] = [(2, "two"), (3, "three"), (5, "five"), (10, "ten")];

/// Returns true if the text has the number, as digits or as a word.
fn has_number(text: &str, number: i64) -> bool {
    let words = || text.split(|letter: char| !letter.is_alphanumeric() && letter != ',');
    let digits = |word: &str| word.replace(',', "") == number.to_string();
    let is_listed = |word: &str| word.split(',').any(|part| part == number.to_string());
    let spelt = SPELT.iter().find(|(value, _)| *value == number).map(|(_, word)| *word);
    words().any(|word| digits(word) || is_listed(word) || Some(word.to_lowercase().as_str()) == spelt)
}

/// Returns what a learner has read when the question is asked, with one space between words.
fn read_before(lab: &Lab, plays: &Plays, (step, question): (usize, usize)) -> String {
    let mut text = lab.story.en.clone();
    let tables = |text: &mut String, tables: &[See]| {
        for see in tables {
            let _ = write!(text, " {}", plays.show(see).expect("the table exists"));
        }
    };
    let task = |text: &mut String, step: &Step| {
        let _ = write!(text, " {} {}", step.action.en, step.commands.join(" "));
        tables(text, &step.given);
    };
    for earlier in &lab.steps[..step] {
        task(&mut text, earlier);
        for question in &earlier.predict {
            text += &explained(question);
        }
        tables(&mut text, &earlier.see);
        let _ = write!(text, " {}", earlier.why.en);
    }
    task(&mut text, &lab.steps[step]);
    for earlier in &lab.steps[step].predict[..question] {
        text += &explained(earlier);
    }
    let _ = write!(text, " {}", ask(&lab.steps[step].predict[question]).en);
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn ask(question: &Question) -> &Words {
    match question {
        Question::Cell { ask, .. } | Question::Choice { ask, .. } | Question::Number { ask, .. } => ask,
        Question::Set { ask, .. } | Question::Order { ask, .. } => ask,
    }
}

/// Returns a question with the options and explanations that are shown after it.
fn explained(question: &Question) -> String {
    let mut text = format!(" {}", ask(question).en);
    if let Question::Choice { options, .. } = question {
        for option in options {
            let _ = write!(text, " {} {}", option.text.en, option.because.en);
        }
    }
    text
}

#[test]
fn a_number_that_was_not_shown_is_noticed() {
    let shelf = find(5).expect("it ships");
    let (mut lab, plays) = (shelf.lab(), Plays::of_shelf(shelf).expect("it can be played"));
    let has = |lab: &Lab| has_number(&read_before(lab, &plays, (1, 1)), 34);
    assert!(has(&lab));
    lab.steps[1].given.clear();
    assert!(!has(&lab), "only this table has the number");
}

#[test]
fn each_value_that_a_question_asks_for_follows_from_what_was_shown() {
    let mut problems = Vec::new();
    for shelf in ALL {
        let lab = shelf.lab();
        let plays = Plays::of_shelf(shelf).expect("it can be played");
        let steps = lab.steps.iter().enumerate();
        let places = steps.flat_map(|(step, content)| (0..content.predict.len()).map(move |question| (step, question)));
        for (number, place) in (1..).zip(places) {
            let question = &lab.steps[place.0].predict[place.1];
            let name = format!("lab {}, question {number}", lab.number);
            let source = DERIVED
                .iter()
                .find(|(lab_number, at, _)| (*lab_number, *at) == (lab.number, number));
            let source = match (question, source) {
                (Question::Choice { .. } | Question::Order { .. }, None) => continue,
                (Question::Choice { .. } | Question::Order { .. }, Some(_)) => {
                    problems.push(format!("{name} asks for no value"));
                    continue;
                }
                (_, None) => {
                    problems.push(format!("{name}: add what the learner knows to DERIVED"));
                    continue;
                }
                (_, Some((_, _, source))) => source,
            };
            let text = read_before(&lab, &plays, place);
            match source {
                Text(facts) => {
                    let missing = facts.iter().filter(|fact| !text.contains(**fact));
                    problems.extend(missing.map(|fact| format!("{name}: not shown before: {fact}")));
                }
                Numbers(numbers, answer) => {
                    let missing = numbers.iter().filter(|number| !has_number(&text, **number));
                    problems.extend(missing.map(|number| format!("{name}: not shown before: {number}")));
                    let expected = match question {
                        Question::Cell { answer, .. } => answer.clone(),
                        Question::Number { answer, .. } => answer.to_string(),
                        _ => "a number".to_owned(),
                    };
                    let found = answer(numbers);
                    if found.to_string() != expected {
                        problems.push(format!("{name}: {found} follows, the answer is {expected}"));
                    }
                }
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}
