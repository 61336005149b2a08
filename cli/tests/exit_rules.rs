//! The rules for the exit code of each kind of answer, as one table. Scripts rely on each cell.

use checker::losses::Premise;
use checker::properties::Harm;
use real::servers::answer::{Criteria, summary};
use real::servers::{Journal, Played};
use scenarios::diagnosis::answer::{
    Allowed, Answer, Cause, Claim, Doubt, Expected, Extent, Origin, Outcome, SearchEnd,
};
use scenarios::diagnosis::known::{self, Known};
use sim_formats::scenario::schema::{Expectation, FailOn, Scenario};
use sim_steps::Verdict;

/// Each row has what is expected, what is found, and the exit codes of `explore`, `check`, `run`, `run --until`, `explore --kafka` and
/// `--servers`. A `-` stands for what that command cannot expect or find.
///
/// | found | meaning |
/// |---|---|
/// | `nothing`, `proof` | nothing went wrong in some runs, or in all states |
/// | `limit`, `vacuous`, `unfinished` | the kinds of [`Doubt`] |
/// | `allowed` | a loss that `acks=1` allows, and that violates no checked property |
/// | `retry` | a duplicate that a producer without idempotence has written, and that nobody has asked about |
/// | `bug`, `loss`, `duplicate`, `invariant` | a violation: the loss of a known bug, and three new ones |
/// | `in-release` | the nearest release has the new violation of a build, too |
/// | `failure`, `ctrl-c` | the JVM of Kafka's classes has failed, or the user has ended the search |
const TABLE: &str = "
    # expected        found                    explore check run until classes servers
    holds             nothing                        0     -   0     0       0       0
    holds             proof                          0     0   -     -       -       -
    holds             allowed                        1     1   1     1       1       1
    holds             allowed+limit                  1     1   1     1       1       1
    holds             retry                          0     -   0     0       -       0
    lost              allowed                        0     0   0     0       -       0
    lost              bug                            0     0   0     0       0       -
    lost              loss                           1     1   1     1       1       1
    lost              nothing                        3     -   3     0       3       3
    lost              proof                          1     1   -     -       -       -
    holds             bug                            1     1   1     1       1       1
    holds             loss                           1     1   1     1       1       1
    holds             vacuous                        -     3   -     -       -       -
    holds             unfinished                     -     -   3     3       -       3
    violates          loss                           0     0   0     0       0       0
    violates          duplicate                      0     0   0     0       0       0
    violates          proof                          -     1   -     -       -       -
    violates          vacuous                        -     1   -     -       -       -
    violates=loss     loss                           0     0   0     0       0       0
    violates=loss     duplicate                      1     1   1     1       1       1
    violates=loss     unfinished                     -     -   3     3       -       3
    any               nothing                        0     -   0     0       0       0
    any               loss                           0     0   0     0       0       0
    any               unfinished                     -     -   3     3       -       3
    fail-on=any       nothing                        0     -   0     0       0       0
    fail-on=any       allowed                        1     1   1     1       1       1
    fail-on=bug       allowed                        0     0   0     0       0       0
    fail-on=bug       bug                            1     1   1     1       1       1
    fail-on=new       loss                           1     1   1     1       1       1
    fail-on=new       loss+limit                     1     1   1     1       1       1
    violates=bug      bug                            0     0   0     0       0       0
    violates=bug      proof                          1     1   -     -       -       -
    fail-on=new       nothing+ctrl-c               130   130   -     -     130     130
    holds             limit+ctrl-c                 130   130   -     -     130     130
    holds             limit                          3     3   3     -       3       3
    any               limit                          3     3   3     -       3       3
    fail-on=new       limit                          3     3   3     -       3       3
    fail-on=bug       allowed+limit                  3     3   3     -       3       3

    # A run that the user ends with --until may have its expected damage still to come.
    violates=loss     nothing                        3     -   3     0       3       3
    violates=bug      nothing                        3     -   3     0       3       3

    # A proof or a counterexample of `check` stands after Ctrl-C.
    holds             proof+ctrl-c                 130     0   -     -       -       -
    holds             loss+ctrl-c                  130     1   -     -     130     130

    # Real Kafka classes pass if one of several violations is the expected one.
    violates=loss     loss+duplicate                 1     1   -     -       0       -

    # With --fail-on new, they pass what the release has, too.
    fail-on=new       loss+in-release                -     -   -     -       0       -
    fail-on=bug       loss+in-release                -     -   -     -       1       -

    # The failure of their JVM decides, unless an unexplained violation fails the search.
    holds             limit+failure                  -     -   -     -       4       -
    holds             bug+failure                    -     -   -     -       4       -
    violates          loss+failure                   -     -   -     -       4       -
    holds             loss+failure                   -     -   -     -       1       -

    # Without storms, real Kafka servers do not recognise a known bug, so --fail-on new acts as bug, and any violation can be the expected bug.
    fail-on=new       bug                            0     0   0     0       0       1
    violates=bug      duplicate                      1     1   1     1       1       0

    # They see only harms, so any harm can stand for a broken invariant.
    violates=invariant  loss                         1     1   1     1       1       0
    violates=invariant  invariant                    0     0   0     0       0       0
";

#[test]
fn each_answer_has_the_exit_code_of_the_table() {
    let tour = scenarios::builtin::find("tour").unwrap().scenario();
    let rows = TABLE.lines().map(str::trim);
    for row in rows.filter(|row| !row.is_empty() && !row.starts_with('#')) {
        let cells: Vec<&str> = row.split_whitespace().collect();
        let found: Vec<&str> = cells[1].split('+').collect();
        let is_new = ["loss", "duplicate", "invariant"]
            .iter()
            .any(|word| found.contains(word));
        let classes = Origin::Classes {
            has_unexplained: is_new && !found.contains(&"in-release"),
            has_failed: found.contains(&"failure"),
        };
        let origins = [
            Origin::Explore,
            Origin::Check,
            Origin::Run,
            Origin::PartOfRun,
            classes,
            Origin::Servers,
        ];
        assert_eq!(cells.len(), 2 + origins.len(), "{row}");
        for (origin, code) in origins.into_iter().zip(&cells[2..]).filter(|(_, code)| **code != "-") {
            let exit = answer(&tour, origin, &found)
                .expecting(&expected(&tour, cells[0], origin))
                .exit();
            assert_eq!(exit.code().to_string(), *code, "{origin:?}: {row}");
        }
    }
}

/// `spec`, `shrink` and `compare` of a steps file have no expectation.
#[test]
fn a_search_without_an_expectation_exits_as_check_does() {
    let tour = scenarios::builtin::find("tour").unwrap().scenario();
    for (ending, found, usual, interrupted) in [
        (SearchEnd::Finding, "loss", 1, 1),
        (SearchEnd::Complete, "proof", 0, 0),
        (SearchEnd::Incomplete, "limit", 3, 130),
    ] {
        for (is_interrupted, code) in [(false, usual), (true, interrupted)] {
            let answer = Answer {
                is_interrupted,
                ..answer(&tour, Origin::Check, &[found])
            };
            assert_eq!(ending.exit(is_interrupted).code(), code, "{ending:?}");
            assert_eq!(answer.exit().code(), code, "{ending:?}");
        }
    }
}

#[test]
fn a_file_of_steps_has_the_exit_code_of_its_own_expectations() {
    let tour = scenarios::builtin::find("tour").unwrap().scenario();
    for (verdict, code) in [
        (Verdict::AsExpected, 0),
        (Verdict::Unexpected, 1),
        (Verdict::Inconclusive, 3),
    ] {
        for words in ["holds", "violates=loss", "fail-on=any"] {
            let answer = answer(&tour, Origin::Steps(verdict), &["loss"]);
            assert_eq!(
                answer.expecting(&expected(&tour, words, Origin::Run)).exit().code(),
                code,
                "{words}"
            );
        }
    }
}

#[test]
fn whole_servers_word_their_verdict_by_what_they_have_checked() {
    let tour = scenarios::builtin::find("tour").unwrap().scenario();
    let journal = Journal {
        cluster: String::new(),
        seed: 0,
        digest: String::new(),
        events: Vec::new(),
        log: Vec::new(),
    };
    let clean = Played {
        journal,
        script: Vec::new(),
        partitions: Vec::new(),
        outcomes: Vec::new(),
        unchecked: Vec::new(),
        failures: Vec::new(),
        has_faults: true,
        sent: 1,
        acknowledged: 1,
        read: 0,
        storms: None,
        durations: None,
    };
    let unchecked = Played {
        unchecked: vec!["a group".to_owned()],
        ..clean.clone()
    };
    let loss = real::servers::Outcome {
        harm: Harm::Lost,
        text: "m1 is gone".to_owned(),
        allowed: None,
        alarm: None,
        bug: None,
    };
    let lossy = Played {
        outcomes: vec![loss],
        ..unchecked.clone()
    };
    let stopped = "INCONCLUSIVE: the search has stopped early. Until then, none found: in this run";
    for (words, played, has_failed, start, code) in [
        ("holds", &clean, false, "none found: in this run, no record is lost", 0),
        ("holds", &clean, true, stopped, 3),
        ("any", &clean, true, stopped, 3),
        (
            "holds",
            &unchecked,
            false,
            "INCONCLUSIVE: nothing went wrong in this run, but that does not cover a group",
            3,
        ),
        (
            "violates",
            &clean,
            false,
            "INCONCLUSIVE: the expected violation has no effect on clients",
            3,
        ),
        ("holds", &lossy, true, "LOST: m1 is gone", 1),
        ("violates=loss", &lossy, false, "LOST: m1 is gone", 0),
    ] {
        let criteria = Criteria::new(&tour, &expected(&tour, words, Origin::Servers));
        let mut answer = criteria.answer(played);
        if has_failed {
            answer = criteria.ended_early(answer);
        }
        assert!(summary(&answer).starts_with(start), "{}", summary(&answer));
        assert!(start.starts_with(&answer.verdict().to_string()), "{start}");
        assert_eq!(answer.exit().code(), code, "{start}");
    }
}

#[test]
fn fail_on_new_passes_only_a_recognised_bug_of_whole_servers() {
    let tour = scenarios::builtin::find("tour").unwrap().scenario();
    for (fail_on, bug, unchecked, code) in [
        (Some(FailOn::New), Some(bug()), None, 0),
        (Some(FailOn::New), Some(bug()), Some("a group".to_owned()), 3),
        (Some(FailOn::New), None, None, 1),
        (Some(FailOn::Bug), Some(bug()), None, 1),
        (None, Some(bug()), None, 1),
    ] {
        let loss = real::servers::Outcome {
            harm: Harm::Lost,
            text: "m1 is gone".to_owned(),
            allowed: None,
            alarm: None,
            bug,
        };
        let played = Played {
            outcomes: vec![loss],
            unchecked: Vec::from_iter(unchecked),
            ..Played::default()
        };
        let criteria = Criteria::new(&tour, &Expected::of(&tour, fail_on, None));
        assert_eq!(criteria.answer(&played).exit().code(), code, "{fail_on:?} {bug:?}");
    }
}

const LOSS: &str = "no-committed-loss";
const INVARIANT: &str = "leader-in-isr";

fn bug() -> &'static Known {
    known::all().find(|known| known.name == "moved-elr").unwrap()
}

fn expected(scenario: &Scenario, words: &str, origin: Origin) -> Expected {
    let mut scenario = scenario.clone();
    scenario.expect = Expectation::Holds;
    let mut claim = None;
    for word in words.split(',') {
        match word {
            "holds" => {}
            "lost" => scenario.expect = Expectation::Lost,
            "any" => scenario.expect = Expectation::Any,
            "violates" => claim = Some(Claim::SomeViolation),
            "violates=loss" => scenario.expect = Expectation::Violates(LOSS.to_owned()),
            "violates=invariant" => scenario.expect = Expectation::Violates(INVARIANT.to_owned()),
            "violates=bug" => scenario.expect = Expectation::Violates(bug().name.clone()),
            "fail-on=any" => scenario.fail_on = Some(FailOn::Any),
            "fail-on=bug" => scenario.fail_on = Some(FailOn::Bug),
            "fail-on=new" => scenario.fail_on = Some(FailOn::New),
            _ => panic!("the table expects {word}"),
        }
    }
    let expected = Expected::of(&scenario, None, claim);
    if origin == Origin::Servers {
        expected.on_servers()
    } else {
        expected
    }
}

fn answer(scenario: &Scenario, origin: Origin, found: &[&str]) -> Answer {
    let mut answer = Answer::new(scenario, Vec::new(), Extent::Sample("1 run".to_owned()));
    answer.origin = origin;
    let doubt = |doubt| Extent::Inconclusive(doubt, String::new());
    for word in found {
        match *word {
            "nothing" | "in-release" | "failure" => {}
            "ctrl-c" => answer.is_interrupted = true,
            "proof" => answer.extent = Extent::AllStates(100),
            "limit" => answer.extent = doubt(Doubt::Incomplete),
            "vacuous" => answer.extent = doubt(Doubt::VacuousProof),
            "retry" => {
                let cause = Cause::allowed(Allowed::NoIdempotence, "");
                answer.outcomes.push(Outcome::new("no-duplicate", "m1", "", cause));
            }
            "unfinished" => answer.extent = doubt(Doubt::Unfinished),
            "allowed" => {
                let cause = Cause::of_premise(Premise::NotCommitted);
                answer.outcomes.push(Outcome::new("no-acked-loss", "m1", "", cause));
            }
            "bug" if origin != Origin::Servers => {
                violate(&mut answer, LOSS, Cause::of_known(Some(bug())));
            }
            "bug" | "loss" => violate(&mut answer, LOSS, Cause::New),
            "duplicate" => violate(&mut answer, "no-duplicate-idempotent", Cause::New),
            "invariant" => violate(&mut answer, INVARIANT, Cause::New),
            _ => panic!("the table finds {word}"),
        }
    }
    answer
}

fn violate(answer: &mut Answer, property: &str, cause: Cause) {
    answer.violated.get_or_insert(property.to_owned());
    answer.violations.push(property.to_owned());
    answer.outcomes.push(Outcome::new(property, "m1", "", cause));
}
