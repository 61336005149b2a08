//! The rows that `sim explore` searches if the user names neither a scenario nor a release.

use models::config::TimeModel;
use models::rules::NEWEST;
use scenarios::ask::question::{Repeats, Strategy};
use scenarios::builtin;
use sim_diagnosis::answer::Claim;
use sim_formats::scenario::schema::{Faults, Scenario};

use super::Call;
use super::limits::question;
use super::rules::{RuleSet, changes};
use crate::args::Explore;
use crate::exit::CallError;
use crate::idle_settings::warn_in_search;
use crate::input::{self, TOUR};
use crate::overrides;
use crate::subject::expect_on_tour;

/// The last release in which a follower truncates its log to its own high watermark.
const BEFORE_LEADER_EPOCHS: &str = "zk-0.10";

/// Returns the three released rows, which keep their places in the JSON. If the user has changed nothing, two more rows follow, and the
/// table teaches by contrast: two crashes lose a record in an old release, they lose none today, and here is what it takes today.
pub fn rows(call: &mut Call<'_>, args: &Explore) -> Result<Vec<RuleSet>, CallError> {
    let mut rows = Vec::new();
    for stop in builtin::tour() {
        rows.push(released_row(call, args, stop)?);
    }
    warn_in_search(call, &rows[0].question.scenario);
    let [old, newest, unclean] = &mut rows[..] else {
        unreachable!("the tour has three released rows")
    };
    old.title = "before KIP-101".to_owned();
    unclean.title += ", unclean election";
    let has_question = !(args.faults.is_empty() && args.property.is_empty() && call.settings.overrides.is_empty());
    let has_expectation = args.expect.is_some() || args.fail_on.is_some();
    let is_default_search = newest.question.sampling.strategy == Strategy::Default && args.budget.is_none();
    if has_question || has_expectation || !is_default_search {
        return Ok(rows);
    }
    (old.place, newest.place, unclean.place) = (None, Some(1), None);
    let tour = newest.question.scenario.clone();
    for (label, release) in [(BEFORE_LEADER_EPOCHS, BEFORE_LEADER_EPOCHS), ("two-crashes", NEWEST)] {
        let mut row = RuleSet::new(label, question(call, args, with_two_crashes(tour.clone(), release)?));
        // This is the first command that anybody runs, so it has to answer within seconds.
        row.question.seeds = 1;
        row.question.sampling.is_brief = true;
        row.question.sampling.repeats = Repeats::None;
        row.question.sampling.asks_for_all = false;
        rows.push(row);
    }
    Ok(rows)
}

fn released_row(call: &mut Call<'_>, args: &Explore, stop: builtin::RuleSet) -> Result<RuleSet, CallError> {
    let scenario = input::apply_overrides(stop.scenario, TOUR, &call.settings, changes(args), call.out)?;
    overrides::applicable(&scenario, &args.property, TimeModel::Free)?;
    let mut question = question(call, args, scenario);
    // The table has no room for advice.
    question.sampling.seeks_remedy = false;
    // With the faults of the tour, a row that expects a loss shows only that loss.
    question.sampling.asks_for_all &= !args.faults.is_empty();
    // The user's faults need not suffice for the loss that this row has with the faults of the tour.
    if question.sampling.asks_for_all
        && question.sampling.strategy == Strategy::Default
        && question.expected.expects_violation()
    {
        question.expected.claim = Claim::Any;
    }
    Ok(RuleSet::new(stop.name, question))
}

fn with_two_crashes(mut tour: Scenario, release: &str) -> Result<Scenario, CallError> {
    input::follow_preset(&mut tour, release)?;
    release.clone_into(&mut tour.preset);
    tour.faults = Faults {
        kill: 2,
        ..Faults::default()
    };
    // Unclean elections were the default before 0.11, and the rows should differ only in their protocol.
    overrides::set(&mut tour, "unclean.leader.election.enable=false")?;
    expect_on_tour(&mut tour, &[]);
    Ok(tour)
}
