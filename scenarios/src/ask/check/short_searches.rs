//! The short searches beside an exhaustive one, which turn its violations into outcomes.

use checker::explore::Found;
use checker::properties::no_acked_loss;
use models::Kafka;
use sim_core::Registered;
use sim_diagnosis::answer::{Answer, Extent, Harm, Origin, Violation};
use sim_diagnosis::gaps::Gap;
use sim_diagnosis::judge::Judged;
use sim_diagnosis::survey::Survey;

use super::{AcceptedLoss, Checked};
use crate::ask::search::Search;

pub(super) struct ShortSearches<'s> {
    search: &'s Search<'s>,
    survey: Survey<'s>,
    /// Whether they may look for outcomes of their own.
    may_search: bool,
    has_replayed_known_bugs: bool,
}

impl<'s> ShortSearches<'s> {
    pub(super) fn begin(search: &'s Search<'s>) -> Self {
        let (question, options) = (search.question, &search.question.exhaustive);
        // A scenario that waits for one violation asks about nothing else.
        let is_open = !question.expected.expects_violation();
        let may_search = is_open && options.is_unbounded();
        let has_all_runs = !options.kills_only_brokers && options.bounds.max_depth.is_none();
        let mut survey = Survey::new(search.judge, crate::catalogued, question.first_seed);
        if may_search && question.scenario.properties.is_empty() {
            survey.search_for_harms();
        } else if may_search || is_open && options.is_shared() && has_all_runs {
            survey.search_for_losses();
        }
        Self {
            search,
            survey,
            may_search,
            has_replayed_known_bugs: false,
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

    /// Returns a violation of safety by the steps of a known bug. It also announces a loss, because the search may go on for long.
    pub(super) fn known_violation(&mut self) -> Option<Found> {
        if self.may_search {
            self.survey.replay_known_bugs();
            self.has_replayed_known_bugs = true;
        }
        self.search.announce_loss_of(&self.survey);
        let is_usable = |judged: &Judged| {
            let entry = checker::properties::find(judged.case.property());
            let is_safety = entry.is_some_and(|entry| entry.end.or(entry.hosted.end).is_none());
            is_safety && judged.case.scenario == self.search.question.scenario
        };
        self.survey
            .selected_violations()
            .find(is_usable)
            .map(|judged| judged.case.found)
    }

    /// Returns the answer of a finished search. A violation that only the short searches find goes into its verdicts, too.
    pub(super) fn finish(mut self, checked: &mut Checked) -> Answer {
        let extent = checked.extent(self.search);
        let watched = self.add_violations_of(checked);
        let counterexample = checked.counterexample().map(|case| case.property());
        if !self.has_replayed_known_bugs && self.survey.loss().is_none() {
            if counterexample.is_none() && !matches!(extent, Extent::Inconclusive(..)) {
                self.survey
                    .try_timeouts(self.search.question.exhaustive.cluster(self.search.built).is_omitted);
            } else if self.may_search {
                // The search has ended before it has seen all states of the release, so a known bug may still lose a record.
                self.survey.replay_known_bugs();
            }
        }
        if self.may_search {
            self.survey.minimise_faults();
        }
        let mut answer = self.survey.answer(extent, &watched);
        answer.origin = Origin::Check;
        answer.violated = counterexample.map(str::to_owned);
        answer.violations = checked.past_known.violations.iter().map(violation).collect();
        if let Some(property) = checked.past_known.accepted {
            property.clone_into(&mut answer.violations[0].property);
        }
        if counterexample.is_none()
            && checked.verdicts.gaps.all.contains(&Gap::Timeouts)
            && let Some(behind_timeout) = self.survey.selected_violations().next()
        {
            checked.verdicts.add_violation(behind_timeout.case.property());
            answer.violated = Some(behind_timeout.case.property().to_owned());
            answer.violations.push(violation(&behind_timeout));
        }
        answer.gaps = [&checked.verdicts.gaps.all[..], &checked.past_known.gaps].concat();
        if self.may_search {
            answer.remedy = answer.head().and_then(|head| self.survey.remedy(head));
        }
        answer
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

fn violation(judged: &Judged) -> Violation {
    Violation {
        property: judged.case.property().to_owned(),
        bug: judged.known.map(|known| known.name.as_str()),
    }
}
