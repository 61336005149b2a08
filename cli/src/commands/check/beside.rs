//! The short searches beside an exhaustive one, which turn its violations into outcomes.

use checker::explore::Found;
use checker::properties::no_acked_loss;
use models::Kafka;
use sim_core::Registered;
use sim_diagnosis::answer::{Answer, Doubt, Extent, Harm, Origin};
use sim_diagnosis::gaps::Gap;
use sim_diagnosis::judge::{Judge, Judged};
use sim_diagnosis::search::Coverage;
use sim_diagnosis::survey::Survey;
use sim_formats::expect::Verdict;

use super::answer::{CheckReport, omitted_actions};
use super::outcome::AcceptedLoss;
use super::{report, symbolic};
use crate::answers::outcomes;
use crate::args::Check;
use crate::commands::Call;
use crate::exit::{CallError, Exit};
use crate::expected::ExpectedVerdict;
use crate::process::output::{Verbosity, counted, to_stderr};

pub struct Beside<'s> {
    survey: Survey<'s>,
    judge: Judge<'s>,
    /// Whether the short searches may look for outcomes of their own. They know no bound on depth or states, and kill any process.
    may_search: bool,
    is_quiet: bool,
    has_tried_known_steps: bool,
}

impl<'s> Beside<'s> {
    pub fn new(
        call: &Call<'_>,
        args: &Check,
        judge: Judge<'s>,
        expected: &ExpectedVerdict,
        kills_only_brokers: bool,
    ) -> Self {
        // A scenario that waits for one violation asks about nothing else.
        let is_open = expected.judge(Verdict::Holds) == Exit::Expected;
        let may_search = is_open && symbolic::is_selected(&call.settings, args) && !kills_only_brokers;
        let mut survey = Survey::new(judge, scenarios::catalogued, 0);
        let is_shared = args.checkpoint.is_some() || args.workers.is_some();
        match judge.original.properties.is_empty() {
            // Such a search is too large to run a second time for the losses that the settings allow.
            _ if is_shared && is_open && !kills_only_brokers && args.max_depth.is_none() => survey.watch_losses(),
            _ if !may_search => {}
            true => survey.watch_records(),
            false => survey.watch_losses(),
        }
        let is_quiet = call.settings.verbosity == Verbosity::Quiet;
        Self {
            survey,
            judge,
            may_search,
            is_quiet,
            has_tried_known_steps: false,
        }
    }

    /// Returns the properties of the outcomes other than a loss that the exhaustive search still has to decide.
    pub fn open_properties(&self) -> Vec<Registered<Kafka>> {
        let asks_about_all = self.judge.original.properties.is_empty();
        let open = self
            .survey
            .open_properties()
            .into_iter()
            .filter(|name| asks_about_all && Harm::of(name) != Harm::Lost);
        open.filter_map(|name| checker::properties::find(name)?.states)
            .collect()
    }

    /// Returns a violation of safety by the steps of a known bug. Without one, announces a loss, because the search goes on for long.
    pub fn known_violation(&mut self) -> Option<Found> {
        if self.may_search {
            self.survey.try_known_steps();
            self.has_tried_known_steps = true;
        }
        let is_usable = |judged: &Judged| {
            let is_safety = checker::properties::find(judged.case.property())
                .is_some_and(|entry| entry.end.or(entry.hosted.end).is_none());
            is_safety && judged.case.scenario == *self.judge.original
        };
        if let Some(loss) = self.survey.loss().filter(|_| !self.is_quiet) {
            to_stderr(format_args!("found so far: {}\n", loss.possibility()));
        }
        self.survey
            .selected_violations()
            .find(is_usable)
            .map(|judged| judged.case.found)
    }

    /// Returns the outcomes of a finished search, and saves their traces.
    pub fn answer(mut self, call: &mut Call<'_>, searched: &CheckReport<'_>, name: &str) -> Result<Answer, CallError> {
        let past = &searched.past_known;
        let extent = extent(searched);
        let loss = searched
            .unchecked_loss
            .as_ref()
            .map(|loss| (self.judge.judge_whole(&loss.found.case), loss.found.path.clone().ok()));
        for (judged, _) in past.judged.iter().chain(&loss) {
            self.survey.add(judged);
        }
        let mut watched = Vec::from_iter(
            matches!(searched.answer.accepted_loss, AcceptedLoss::None).then_some(no_acked_loss::ABOUT.name),
        );
        for (property, trace) in &searched.answer.tolerated {
            watched.push(property);
            trace.iter().for_each(|trace| self.survey.add_trace(property, trace));
        }
        // The search has ended before it has seen all states of the release, so a known bug may still lose a record.
        let is_partial = searched.found.is_some() || matches!(extent, Extent::Inconclusive(..));
        if !self.has_tried_known_steps && self.survey.loss().is_none() {
            match is_partial {
                true if self.may_search => self.survey.try_known_steps(),
                true => {}
                false => self.survey.try_timeouts(omitted_actions(searched.kills_only_brokers)),
            }
        }
        if self.may_search {
            self.survey.reduce_faults();
        }
        let mut answer = self.survey.answer(extent, &watched);
        answer.origin = Origin::Check;
        // A proof lacks the timeouts that follow from a fault, so a short search can still violate one of its properties.
        let behind_timeout = || {
            let lacks_timeouts = searched.verdicts.gaps.all.contains(&Gap::Timeouts);
            let judged = lacks_timeouts.then(|| self.survey.selected_violations().next())??;
            Some(judged.case.property())
        };
        let violated = searched.found.as_ref().map(|found| found.case.property());
        answer.violated = violated.or_else(behind_timeout).map(str::to_owned);
        answer.gaps = [&searched.verdicts.gaps.all[..], &past.gaps].concat();
        answer.remedy = answer
            .head()
            .filter(|_| self.may_search)
            .and_then(|head| self.survey.remedy(head));
        let saved = past
            .judged
            .iter()
            .chain(&loss)
            .filter_map(|(judged, path)| Some((&judged.case, path.as_deref()?)));
        outcomes::save(call, &mut answer, &saved.collect::<Vec<_>>(), name, 0)?;
        Ok(answer)
    }
}

fn extent(searched: &CheckReport<'_>) -> Extent {
    match (&searched.found, searched.past_known.coverage) {
        (None, _) => report::why_inconclusive(searched).map_or(Extent::AllStates(searched.answer.states()), |why| {
            Extent::Inconclusive(Doubt::Incomplete, why)
        }),
        (Some(_), Some(Coverage::AllStates(states))) => Extent::AllStates(states),
        // Exit code 0 of `check` stands for a proof.
        (Some(_), Some(Coverage::Events(events))) if searched.threshold.is_some() => Extent::Inconclusive(
            Doubt::Incomplete,
            format!(
                "none found in {}, but not all states were searched",
                counted(events, "random event")
            ),
        ),
        (Some(_), Some(Coverage::Events(events))) => Extent::Sample(counted(events, "event")),
        (Some(_), None) => Extent::FirstViolation,
    }
}
