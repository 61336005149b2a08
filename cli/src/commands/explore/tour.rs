//! The rows that `sim explore` searches if the user names neither a scenario nor a release.

use models::config::TimeModel;
use models::rules::NEWEST;
use scenarios::ask::Strategy;
use scenarios::builtin;
use scenarios::diagnosis::answer::Claim;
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

/// Returns three rows. If the user has changed nothing, the table teaches by contrast: two crashes lose a record in an old release,
/// they lose none today, and here is what it takes today. Otherwise the user's question is asked under each rule set of the tour.
pub fn rows(call: &mut Call<'_>, args: &Explore) -> Result<Vec<RuleSet>, CallError> {
    let [old, newest, unclean] = builtin::tour();
    let newest = row_of(call, args, newest)?;

    let has_question = !(args.faults.is_empty() && args.property.is_empty() && call.settings.overrides.is_empty());
    let has_expectation = args.expect.is_some() || args.fail_on.is_some();
    let is_default_search = newest.question.sampling.strategy == Strategy::Default && args.budget.is_none();
    if is_default_search && !has_question && !has_expectation {
        let tour = &newest.question.scenario;
        let in_old_release = with_two_crashes(tour.clone(), BEFORE_LEADER_EPOCHS)?;
        let in_newest_release = with_two_crashes(tour.clone(), NEWEST)?;
        return Ok(vec![
            brief_row(call, args, BEFORE_LEADER_EPOCHS, in_old_release),
            brief_row(call, args, "two-crashes", in_newest_release),
            newest,
        ]);
    }

    let mut old = row_of(call, args, old)?;
    old.title = "before KIP-101".to_owned();
    let mut unclean = row_of(call, args, unclean)?;
    unclean.title += ", unclean election";
    warn_in_search(call, &old.question.scenario);
    Ok(vec![old, newest, unclean])
}

/// This is the first command that anybody runs, so it has to answer within seconds.
fn brief_row(call: &Call<'_>, args: &Explore, label: &str, scenario: Scenario) -> RuleSet {
    let mut question = question(call, args, scenario);
    question.seeds = 1;
    question.sampling.seeks_remedy = false;
    RuleSet::new(label, question)
}

fn row_of(call: &mut Call<'_>, args: &Explore, stop: builtin::RuleSet) -> Result<RuleSet, CallError> {
    let scenario = input::apply_overrides(stop.scenario, TOUR, &call.settings, changes(args), call.out)?;
    overrides::applicable(&scenario, &args.property, TimeModel::Free)?;
    let mut question = question(call, args, scenario);
    // The table has no room for advice.
    question.sampling.seeks_remedy = false;
    // The user's faults need not suffice for the loss that this row has with the faults of the tour.
    if !args.faults.is_empty()
        && args.expect.is_none()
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
