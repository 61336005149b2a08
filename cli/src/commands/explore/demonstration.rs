//! The table that `sim explore` shows if it gets no question.

use models::rules::NEWEST;
use scenarios::builtin;
use sim_formats::scenario::schema::{Expectation, Faults, Scenario};

use super::limits::question;
use super::rules::RuleSet;
use crate::args::Explore;
use crate::call::Call;
use crate::exit::CallError;
use crate::input::{self, TOUR};
use crate::settings::{Settings, Source};
use crate::{overrides, subject};

/// The last release in which a follower truncates its log to its own high watermark.
const BEFORE_LEADER_EPOCHS: &str = "zk-0.10";

/// Whether the command has no argument but a seed, and flags for its output or its jobs.
pub fn is_asked_for(settings: &Settings, args: &Explore) -> bool {
    let has_cluster = args.scenario.is_some() || settings.preset().is_some() || subject::changes_cluster(settings);
    let has_question =
        !args.faults.is_empty() || !args.property.is_empty() || args.expect.is_some() || args.fail_on.is_some();
    let has_limit = args.budget.is_some() || *settings.source("runs") != Source::Default;
    let has_method = settings.sampler() != "auto" || args.keep_going || args.no_shrink;
    let is_part = args.shard.is_some() || args.save.is_some();
    !(has_cluster || has_question || has_limit || has_method || is_part)
}

/// Returns three rows that teach by contrast: two crashes lose a record in an old release, they lose none today, and here is what it
/// takes today.
pub fn rows(call: &Call<'_>, args: &Explore) -> Result<Vec<RuleSet>, CallError> {
    let tour = builtin::scenario(TOUR).expect("the tour is built in");
    let mut in_old_release = with_two_crashes(tour.clone(), BEFORE_LEADER_EPOCHS)?;
    // The search then ends at that loss.
    in_old_release.expect = Expectation::Violates("no-committed-loss".to_owned());
    let in_newest_release = with_two_crashes(tour.clone(), NEWEST)?;

    let mut rows = vec![
        RuleSet::new(BEFORE_LEADER_EPOCHS, question(call, args, in_old_release)),
        RuleSet::new("two-crashes", question(call, args, in_newest_release)),
    ];
    // This is the first command that anybody runs, so it has to answer within seconds.
    rows.iter_mut().for_each(|row| row.question.seeds = 1);
    rows.push(RuleSet::new(NEWEST, question(call, args, tour)));
    // The table has no room for advice.
    rows.iter_mut()
        .for_each(|row| row.question.sampling.seeks_remedy = false);
    Ok(rows)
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
    Ok(tour)
}
