//! What a search of Kafka's classes has not covered.

use models::terms::faults::Fault;
use scenarios::diagnosis::answer::STEP_ENDS;
use scenarios::diagnosis::known::unexplained_omissions;
use sim_classes::action::Cost;
use sim_classes::finding::Finding;
use sim_classes::search::Outcome;
use sim_classes::setup::Setup;
use sim_formats::scenario::schema::Scenario;

pub struct Gap {
    pub kind: &'static str,
    pub name: String,
    pub text: String,
}

fn gap(kind: &'static str, name: impl ToString, text: String) -> Gap {
    Gap {
        kind,
        name: name.to_string(),
        text,
    }
}

pub fn of_search(scenario: &Scenario, setup: &Setup, outcome: &Outcome) -> Vec<Gap> {
    let mut gaps = Vec::new();
    for (bug, reason) in &outcome.unfit_fixes {
        gaps.push(gap(
            "fix",
            bug,
            format!("the fix of {bug} does not fit this Kafka, and is left out: {reason}"),
        ));
    }
    let faults = scenario.faults.listed().filter(|(fault, _)| *fault != Fault::Admin);
    let faults = faults.map(|(fault, _)| (Cost::Fault(fault), fault.name()));
    let faults = faults.chain((scenario.faults.race > 0).then_some((Cost::Race, "race")));
    for (_, name) in faults.filter(|(cost, _)| !outcome.spent.contains(cost)) {
        gaps.push(gap("fault", name, format!("the fault {name} never happened")));
    }
    for command in setup
        .config()
        .admin
        .iter()
        .filter(|command| !outcome.accepted.contains(command))
    {
        gaps.push(gap(
            "command",
            command,
            format!("the command `{command}` never succeeded"),
        ));
    }
    for setting in setup
        .settings()
        .iter()
        .filter(|setting| !outcome.changed.contains(setting))
    {
        gaps.push(gap(
            "command",
            &setting.name,
            format!("the change to {}={} never succeeded", setting.name, setting.value),
        ));
    }
    if outcome.failure.is_some() {
        // The runs of its last round are not counted.
        gaps.retain(|gap| gap.kind == "fix");
    }
    for (property, finding) in &outcome.given_up {
        gaps.push(gap(
            "without-property",
            property,
            format!("after {finding}, the search went on without {property}"),
        ));
    }
    for property in setup.not_checked() {
        gaps.push(gap(
            "omitted",
            property,
            format!("{property} is not checked, because the consumer is not Kafka's"),
        ));
    }
    for property in unexplained_omissions(scenario) {
        gaps.push(gap(
            "omitted",
            property,
            scenarios::diagnosis::gaps::Gap::Omitted(property.to_owned()).to_string(),
        ));
    }
    gaps
}

pub fn of_finding(finding: &Finding) -> Option<Gap> {
    match (finding.known, finding.exception()) {
        (Some(known), _) if !finding.is_shrunk => {
            let text = format!(
                "run {} was not shrunk, so its cause {} is a guess, and may be an unknown one",
                finding.run, known.name
            );
            Some(gap("guess", &known.name, text))
        }
        (None, Some(kind)) => Some(gap(
            "exception",
            kind,
            format!(
                "real Kafka classes have thrown {kind}: {}",
                finding.violation.failure.reason
            ),
        )),
        _ if finding.violation.property == STEP_ENDS => {
            let text = "the run is not shrunk, because each attempt would cost a JVM: fewer faults may be enough";
            Some(gap("unshrunk", STEP_ENDS, text.to_owned()))
        }
        _ => None,
    }
}

/// Returns the texts of some gaps, with one for all guesses.
pub fn in_lines(gaps: impl Iterator<Item = Gap>) -> Vec<String> {
    let (guesses, others): (Vec<Gap>, Vec<Gap>) = gaps.partition(|gap| gap.kind == "guess");
    let of_guesses = "the runs of the known bugs were not shrunk, so each name is a guess, and may hide a new bug";
    let of_guesses = (!guesses.is_empty()).then(|| of_guesses.to_owned());
    others.into_iter().map(|gap| gap.text).chain(of_guesses).collect()
}
