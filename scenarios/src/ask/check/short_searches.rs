//! The short searches beside an exhaustive one, which turn its violations into outcomes.

use std::ops::ControlFlow;

use checker::exact::ExactProgress;
use checker::explore::Found;
use checker::properties::{Harm, no_acked_loss};
use models::Kafka;
use sim_core::Registered;
use sim_formats::scenario::schema::{Acks, FailOn};

use super::monitor::Monitor;
use super::{AcceptedLoss, Checked};
use crate::ask::host::Progress;
use crate::ask::search::Search;
use crate::diagnosis::answer::{Answer, Doubt, Extent, Origin, Outcome};
use crate::diagnosis::assumptions::assumptions_of;
use crate::diagnosis::gaps::{Gap, lacks_timeouts};
use crate::diagnosis::judge::Judged;
use crate::diagnosis::survey::Survey;

pub(super) struct ShortSearches<'s> {
    search: &'s Search<'s>,
    survey: Survey<'s>,
    /// Whether they may look for outcomes of their own.
    may_search: bool,
    has_looked_for_narrow_losses: bool,
    /// Whether they have made the rest of the exhaustive search needless.
    has_ended_proof: bool,
}

impl<'s> ShortSearches<'s> {
    pub(super) fn begin(search: &'s Search<'s>, announce: &'s (dyn Fn(&Outcome) + Sync)) -> Self {
        let (question, options) = (search.question, &search.question.exhaustive);
        // A scenario that waits for one violation asks about nothing else.
        let is_open = !question.expected.expects_violation();
        let may_search = is_open && options.is_unbounded();
        let has_all_runs = !options.kills_only_brokers && options.bounds.max_depth.is_none();
        let mut survey = search.survey().counting_delays(may_search).announcing(announce);
        if may_search {
            let is_asked =
                |harm| question.scenario.properties.is_empty() || question.sampling.also_asked.contains(&harm);
            survey.search_with_few_delays(|harm| harm == Harm::Lost || is_asked(harm));
        }
        if may_search && question.scenario.properties.is_empty() {
            survey.search_for_harms();
        } else if may_search || is_open && options.is_shared() && has_all_runs {
            survey.search_for_losses();
        }
        Self {
            search,
            survey,
            may_search,
            has_looked_for_narrow_losses: false,
            has_ended_proof: false,
        }
    }

    /// Returns the properties of the outcomes other than a loss that the exhaustive search still has to decide.
    pub(super) fn open_properties(&self) -> Vec<Registered<Kafka>> {
        if !self.search.question.scenario.properties.is_empty() {
            return Vec::new();
        }
        let open = self.survey.open_properties().into_iter();
        let others = open.filter(|name| Harm::of(name) != Harm::Lost);
        others
            .filter_map(|name| checker::properties::find(name)?.states)
            .collect()
    }

    fn look_for_narrow_losses(&mut self) {
        if self.may_search && !std::mem::replace(&mut self.has_looked_for_narrow_losses, true) {
            let search = self.search;
            let mut races = self
                .survey
                .begin_races(search.race_goal(), search.question.jobs, search.judge.is_stopped);
            self.survey.resume_races(&mut races, u64::MAX);
            self.survey.conclude_races(&races);
        }
    }

    fn look_for_loss_by_lag(&mut self) {
        if self.may_search {
            self.survey.search_with_lagging_followers();
        }
    }

    /// Whether a short search has a loss that fails the question, although it may violate no property.
    fn has_failing_loss(&self) -> bool {
        let expected = &self.search.question.expected;
        self.may_search && self.survey.loss().is_some_and(|loss| !expected.accepts_outcome(loss))
    }

    /// Breaks if a short search violates safety or loses a record, which decides the question.
    pub(super) fn known_violation(&mut self) -> ControlFlow<Option<Found>> {
        let is_of_safety = |judged: &Judged| {
            let entry = checker::properties::find(judged.case.property());
            entry.is_some_and(|entry| entry.end.or(entry.hosted.end).is_none())
        };
        self.look_for_narrow_losses();
        self.look_for_loss_by_lag();
        let question = self.search.question;
        let violations: Vec<Judged> = self.survey.selected_violations().filter(is_of_safety).collect();
        match violations
            .iter()
            .find(|judged| judged.case.scenario == question.scenario)
        {
            Some(judged) => ControlFlow::Break(Some(judged.case.found.clone())),
            // A violation with another cause can still change the exit code.
            None if question.expected.depends_on_cause() => ControlFlow::Continue(()),
            None if violations.is_empty() && !self.has_failing_loss() => ControlFlow::Continue(()),
            None => {
                self.has_ended_proof = true;
                ControlFlow::Break(None)
            }
        }
    }

    /// Extends a proof to the timeouts that its faults cause, unless a short search has a violation behind one.
    fn with_timeouts(&mut self, checked: &mut Checked, watched: &[&str]) -> Option<Extent> {
        self.look_for_narrow_losses();
        if self.survey.selected_violations().next().is_some() {
            return None;
        }
        let cluster = self.search.question.exhaustive.cluster(self.search.built);
        let mut monitor = Monitor::begin(self.search.host);
        let mut watch = |reached| monitor.tick(Progress::States(ExactProgress::Symbolic(reached)));
        let states = self.survey.prove_with_timeouts(&cluster, watched, &mut watch);
        if self.survey.selected_violations().next().is_some() {
            return None;
        }
        let Some(states) = states else {
            checked.verdicts.leave_open();
            let why = "nothing is violated without the timeouts that these faults cause, but the search with them has not ended";
            return Some(Extent::Inconclusive(Doubt::Incomplete, why.to_owned()));
        };
        checked.verdicts.gaps.all.retain(|gap| *gap != Gap::Timeouts);
        Some(Extent::AllStates(states))
    }

    /// Returns the answer of a finished search. A violation that only the short searches find goes into its verdicts, too.
    pub(super) fn finish(mut self, checked: &mut Checked) -> Answer {
        let mut extent = if self.has_ended_proof {
            Extent::FirstViolation
        } else {
            checked.extent(self.search)
        };
        let watched = self.add_violations_of(checked);
        let counterexample = checked.counterexample().map(|case| case.property());
        let is_proved = counterexample.is_none() && matches!(extent, Extent::AllStates(_));
        if is_proved && lacks_timeouts(&self.search.question.scenario) {
            extent = self.with_timeouts(checked, &watched).unwrap_or(extent);
        } else if !is_proved && self.survey.loss().is_none() {
            // The search has ended before it has seen all states of the release, so a known bug may still lose a record.
            self.look_for_narrow_losses();
        }
        self.look_for_loss_by_lag();
        if self.may_search {
            self.survey.minimise_faults();
        }
        if is_proved && self.lacks_allowed_losses(checked) {
            let why = "no property is violated, but losses that the settings allow were not searched: add `--property no-acked-loss`";
            extent = Extent::Inconclusive(Doubt::Incomplete, why.to_owned());
        }
        let beside = if counterexample.is_none() {
            self.survey.selected_violations().next()
        } else {
            None
        };
        if let Some(judged) = &beside {
            self.survey.add_selected(judged);
            if !is_proved && !self.search.question.expected.depends_on_cause() {
                extent = Extent::FirstViolation;
            }
        }
        let mut answer = self.survey.answer(extent, &watched);
        answer.origin = Origin::Check;
        answer.violated = counterexample.map(str::to_owned);
        answer.violations = checked
            .past_known
            .violations
            .iter()
            .map(|judged| judged.case.property().to_owned())
            .collect();
        if let Some(property) = checked.past_known.accepted {
            property.clone_into(&mut answer.violations[0]);
        }
        if let Some(beside) = beside {
            checked.verdicts.add_violation(beside.case.property());
            answer.violated = Some(beside.case.property().to_owned());
            answer.violations.push(beside.case.property().to_owned());
        }
        let of_short_searches = std::mem::take(&mut answer.gaps);
        answer.gaps = [
            &checked.verdicts.gaps.all[..],
            &checked.past_known.gaps,
            &of_short_searches,
        ]
        .concat();
        checked.verdicts.gaps.all.extend(of_short_searches);
        if answer.denies_losses() {
            let (scenario, config) = (&self.search.question.scenario, &self.search.built.config);
            answer.assumptions = assumptions_of(scenario, config, self.survey.has_searched_lag());
        }
        if self.may_search {
            answer.remedy = answer.head().and_then(|head| self.survey.remedy(head));
            answer.is_loss_ruled_out = answer.violated.is_some() && self.survey.rules_out_losses();
        }
        answer
    }

    /// Whether a loss that violates no property would fail the question, and the search has not decided if there is one.
    fn lacks_allowed_losses(&self, checked: &Checked) -> bool {
        let question = self.search.question;
        let mut writes = question.scenario.writes();
        let is_possible = self.search.built.config.can_lose_data() || writes.any(|(acks, _)| acks != Acks::All);
        let would_fail = question.expected.fail_on == FailOn::Any && self.survey.asks_about(Harm::Lost);
        let is_undecided =
            matches!(checked.outcome.accepted_loss, AcceptedLoss::Undecided) && self.survey.loss().is_none();
        is_possible && would_fail && is_undecided
    }

    /// Returns the properties beside the selected ones that the search has decided.
    fn add_violations_of(&mut self, checked: &Checked) -> Vec<&'static str> {
        let loss = checked
            .unchecked_loss
            .as_ref()
            .map(|loss| self.search.judge.judge_whole(&loss.case));
        for judged in checked.past_known.violations.iter().chain(&loss) {
            self.survey.add(judged);
        }
        let mut watched = Vec::new();
        if matches!(checked.outcome.accepted_loss, AcceptedLoss::None) {
            watched.push(no_acked_loss::ABOUT.name);
        }
        for (property, trace) in &checked.outcome.tolerated {
            watched.push(property);
            trace.iter().for_each(|trace| self.survey.add_trace(property, trace));
        }
        watched
    }
}
