//! Finds the causes of every regression trace in the catalogue. They must include the safeguard on its card, and
//! counterfactual reruns must work.

use models::config::TimeModel;
use models::rules::PRESETS;
use scenarios::bugs::{Bug, Catalogue};
use scenarios::diagnosis::cause::{Evidence, diagnose};
use scenarios::diagnosis::search::{Coverage, Effort};
use sim_cluster::compare::under_preset;
use sim_explain::causality::{AlternativeRules, Causality, Explanation, Finding, Judge, counterfactuals, explain};
use sim_explain::narrate::ReplayedTrace;
use sim_formats::build::build;
use sim_formats::trace::TraceFile;

use crate::sample::sample;

/// Calls `look` for a sample of the entries, with the trace, tale and explanation of each.
fn explained(every: usize, mut look: impl FnMut(&Bug, &TraceFile, &ReplayedTrace<'_>, &Explanation)) {
    for bug in sample(Catalogue::embedded().expect("it is valid").bugs, every) {
        let trace = bug.regression.as_ref().expect("every bug has one");
        let built = trace.built().expect("it was recorded");
        let initial = built.initial().into_values();
        let replayed = ReplayedTrace::of(&built.config, &initial, &trace.decisions()).expect("it was recorded");
        let violated = trace.header.violated.as_ref().expect("it shows a bug");
        let finding = Finding {
            property: violated.property.clone(),
            about: violated.about.clone(),
        };
        let explanation = explain(&replayed, &Causality::of(&replayed), &finding, violated.step);
        look(&bug, trace, &replayed, &explanation);
    }
}

#[test]
fn the_cause_of_every_regression_is_the_safeguard_of_its_card() {
    let mut wrong = Vec::new();
    explained(6, |bug, trace, replayed, explanation| {
        // Short searches are enough, because none of them may refute the safeguard.
        let effort = Effort {
            events: 5_000,
            work: 0,
            seed: 0,
        };
        let diagnosis = diagnose(trace, replayed, explanation, effort);
        let found = diagnosis.map_or_else(Vec::new, |diagnosis| diagnosis.causes.found);
        let named = found.iter().any(|cause| bug.card.safeguard.contains_key(cause.rule));
        // An accepted risk may have no safeguard.
        if !bug.card.safeguard.is_empty() && !named {
            let rules: Vec<&str> = found.iter().map(|cause| cause.rule).collect();
            wrong.push(format!("{}: {rules:?}, not {:?}", bug.name, bug.card.safeguard));
        }
    });
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_searches_share_one_budget_and_call_no_rule_a_cause_beyond_it() {
    explained(1, |bug, trace, replayed, explanation| {
        // Two rules remove this violation, and the explorer needs far more events to find it.
        if bug.name != "kip-320" {
            return;
        }
        for events in [0, 3_000, 12_000] {
            let effort = Effort {
                events,
                work: 0,
                seed: 0,
            };
            let diagnosis = diagnose(trace, replayed, explanation, effort).unwrap();
            assert_eq!(diagnosis.causes.unconfirmed, ["truncation", "truncation_epoch"]);
            let mut spent = 0;
            for cause in &diagnosis.causes.found {
                assert_eq!(diagnosis.evidence(cause), Evidence::Weak);
                if let Coverage::Events(explored) = diagnosis.confirmed[cause.rule] {
                    spent += explored;
                }
            }
            // The explorer finishes its last run.
            assert!(spent <= events + 200, "{spent} of {events}");
            assert!(diagnosis.text().contains("budget"));
            for text in [diagnosis.text(), diagnosis.causes.text()] {
                assert_eq!(
                    text.lines().filter(|line| line.starts_with(" maybe ")).count(),
                    2,
                    "{text}"
                );
            }
        }
    });
}

#[test]
#[ignore = "slow"]
fn every_regression_can_be_asked_what_would_have_been_otherwise() {
    explained(1, |bug, trace, replayed, explanation| {
        let others: Vec<_> = PRESETS
            .iter()
            .filter_map(|preset| build(&under_preset(&trace.scenario, preset.name), Some(TimeModel::Free)).ok())
            .collect();
        let alternatives: Vec<AlternativeRules<'_>> = others
            .iter()
            .map(|built| AlternativeRules::settled(built.preset.clone(), &built.config))
            .collect();
        let judge = Judge::named(&explanation.finding.property).expect("it is violated");
        let rows = counterfactuals(replayed, explanation, &alternatives, &judge);
        assert!(rows.len() > alternatives.len(), "{}", bug.name);
    });
}
