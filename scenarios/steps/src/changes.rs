//! Gives the sentences that say more than a state their exact meaning: "becomes", "stays" and "again".

use models::terms::ids::BrokerId;
use sim_explain::stream::View;

use crate::conditions::Situation;
use crate::pattern::{Aspect, Change, Clause, Condition, Event, IsrSize, Listing, Needs, Pattern, Who};
use crate::read_lines::Line;
use crate::search::Stage;
use crate::windows::is_in_group;

/// The words with which a sentence about a state says that this state is new.
pub(crate) const VERBS: [&str; 17] = [
    "becomes", "moves", "expands", "joins", "rejoins", "enters", "back", "reaches", "rises", "advances", "shrinks",
    "drops", "falls", "leaves", "removed", "dropped", "loses",
];

/// Reads "the producer sends m1 again" as a second send. Elsewhere, "again" adds nothing.
pub(crate) fn mark_repetitions(clauses: &mut [Clause], lines: &[Line]) {
    for of_line in clauses.chunk_by_mut(|one, other| one.line == other.line) {
        let [clause] = of_line else { continue };
        let is_about_record =
            matches!(clause.any_event(), Some(Event::Sends(it) | Event::Receives(it)) if !it.records.is_empty());
        if is_about_record && clause.is_expected() && lines[clause.line].says("again") {
            clause.aspect = Aspect::Repeated;
        }
    }
}

/// Returns the clause that goes with "stays": the state does not end.
pub(crate) fn without_end(clause: &Clause) -> Option<Clause> {
    let state = clause.condition().filter(|_| clause.aspect == Aspect::Lasting)?;
    let end = Event::Begins(Box::new(Condition::Not(Box::new(decided(state)))));
    let (pattern, needs) = match clause.needs {
        Needs::Step => (Pattern::Condition(Condition::NotYet(Box::new(end))), Needs::Step),
        Needs::SometimesAtEnd | Needs::Sometimes => (Pattern::Event(end), Needs::SometimesNever),
        Needs::Always | Needs::Plain => (Pattern::Event(end), Needs::Never),
        Needs::Never | Needs::SometimesNever => return None,
    };
    Some(Clause {
        needs,
        begins_claim: clause.is_expected(),
        line: clause.line,
        partition: clause.partition.clone(),
        aspect: Aspect::Lasting,
        ..Clause::new(pattern)
    })
}

/// A leader learns of each new leader epoch a moment after the controller, which does not end its leadership.
fn decided(state: &Condition) -> Condition {
    match state {
        Condition::Leads {
            broker,
            is_elected: true,
            ..
        } => Condition::IsElected(broker.clone()),
        _ => state.clone(),
    }
}

/// Opens the window of each lasting state, and makes each change wait for the step that brings it.
pub(crate) fn assign(clauses: &mut [Clause], stage: &Stage<'_>) {
    let start = stage.first_view();
    for at in 0..clauses.len() {
        match clauses[at].aspect {
            Aspect::Lasting if clauses[at].any_event().is_some() => {
                let first = if clauses[at].is_expected() && !ends_trouble(&clauses[at]) {
                    behind_told(clauses, at).unwrap_or(0)
                } else {
                    first_gap(clauses, at)
                };
                clauses[at].counts_from = Some(first);
            }
            Aspect::New | Aspect::Grown => await_change(clauses, at, stage, &start),
            // In "the ISR shrinks from 1,2 to 1", the first ISR can lie before the last action.
            Aspect::Plain if is_origin(clauses, at) => {
                (clauses[at].aspect, clauses[at].counts_from) = (Aspect::New, Some(first_gap(clauses, at)));
            }
            Aspect::Plain | Aspect::Lasting | Aspect::Repeated => {}
        }
    }
}

fn await_change(clauses: &mut [Clause], at: usize, stage: &Stage<'_>, start: &View<'_, '_>) {
    let (earlier, clause) = (&clauses[..at], &clauses[at]);
    // A report can begin with "A becomes the leader".
    let is_opening = !clause.is_expected()
        && earlier
            .iter()
            .all(|it| it.event().is_none() && !it.has_cause() && it.records().is_empty());
    let Some(state) = clause.condition().filter(|_| !is_opening).cloned() else {
        return;
    };
    if matches!(state, Condition::AllOf(_)) || clause.counts_from.is_some() {
        return;
    }
    let situation = Situation {
        view: start,
        named: stage.partition_of(clause),
    };
    // A line can repeat the one before it in other words, so only a state from before the last action is an old one.
    let action = earlier.iter().rposition(is_action).unwrap_or(0);
    let is_same =
        |it: &Clause| it.partition == clause.partition && it.condition().map(Condition::as_written) == Some(&state);
    let told = earlier[..action].iter().rposition(is_same).map(|told| told + 1);
    let since = told.unwrap_or(0);
    let has_ended = earlier[since..]
        .iter()
        .any(|it| !it.is_expected() && it.partition == clause.partition && ends(it, &state));
    let may_be_old = clause.aspect == Aspect::Grown || (told.is_some() || state.holds(situation)) && !has_ended;
    if may_be_old {
        let event = beginning(&state, clause.aspect);
        let only_after_event = Condition::AllOf(vec![state, Condition::AnyOf(Vec::new())]);
        let clause = &mut clauses[at];
        (clause.pattern, clause.lifted_by) = (Pattern::Condition(only_after_event), Some(event));
        clause.counts_from = Some(since);
    } else if clause.needs == Needs::Always && is_alone(clauses, at) && !has_ended {
        // "Always: broker 2 drops out of the ISR" is true even if it is back in the end.
        clauses[at].counts_from = Some(first_gap(clauses, at));
    }
}

fn is_origin(clauses: &[Clause], at: usize) -> bool {
    let is_isr = |it: &Clause| {
        matches!(
            it.condition().map(Condition::as_written),
            Some(Condition::List(Listing::Isr, _))
        )
    };
    let mut rest = clauses[at + 1..].iter().take_while(|it| it.continues_sentence);
    is_isr(&clauses[at])
        && !is_in_group(clauses, at)
        && clauses[..at].iter().any(is_action)
        && rest.any(|it| is_isr(it) && matches!(it.aspect, Aspect::New | Aspect::Grown))
}

fn is_action(clause: &Clause) -> bool {
    clause.has_cause() && !clause.is_expected()
}

fn is_alone(clauses: &[Clause], at: usize) -> bool {
    let ends_claim = clauses
        .get(at + 1)
        .is_none_or(|next| next.begins_claim || next.needs != clauses[at].needs);
    clauses[at].begins_claim && ends_claim && !is_in_group(clauses, at)
}

/// Returns the event with which a state begins.
fn beginning(state: &Condition, aspect: Aspect) -> Event {
    match state {
        _ if aspect == Aspect::Grown => Event::Changes(Change::IsrExpands),
        Condition::Leads { broker, .. } => Event::Elects {
            broker: broker.clone(),
            is_unclean: false,
        },
        // Kafka also makes a follower a follower when the leader changes.
        Condition::Follows {
            broker,
            leader: Who::Anyone,
        } => Event::Begins(Box::new(Condition::Follows {
            broker: broker.clone(),
            leader: Who::Leader,
        })),
        _ => Event::Begins(Box::new(state.clone())),
    }
}

/// Whether a clause shows that a state has ended. The search then need not watch for its beginning, which costs time.
fn ends(clause: &Clause, state: &Condition) -> bool {
    let lacks = |id: &BrokerId| match clause.condition().map(Condition::as_written) {
        Some(Condition::List(Listing::Isr, isr)) => !isr.contains(id),
        Some(Condition::IsListed {
            broker,
            listing: Listing::Isr,
            is_in: false,
        }) => *broker == Who::Broker(*id),
        Some(_) | None => false,
    };
    let takes_down = |broker: &Who| {
        clause.ended().is_some_and(|who| who == broker || !who.is_fixed())
            || matches!(clause.event(), Some(Event::Power(None, _)))
    };
    match state {
        Condition::Leads { broker, .. } | Condition::Follows { broker, .. } if takes_down(broker) => true,
        Condition::Leads { broker, .. } => {
            let is_other = |leader: &Who| leader.is_fixed() && broker.is_fixed() && leader != broker;
            clause.elected().is_some_and(is_other) || clause.condition() == Some(&Condition::HasNoLeader)
        }
        Condition::HasJoined(broker @ Who::Broker(id)) => takes_down(broker) || lacks(id),
        Condition::List(Listing::Isr, isr) => isr.iter().any(lacks),
        _ => false,
    }
}

/// Returns the gap before the last action, or that behind the last line since then which is about the same subject.
fn first_gap(clauses: &[Clause], at: usize) -> usize {
    let steps = &clauses[..clauses[..at].iter().take_while(|it| !it.is_expected()).count()];
    let line = steps.iter().rfind(|it| is_action(it)).map(|it| it.line);
    let action = steps.iter().position(|it| is_action(it) && Some(it.line) == line);
    action.max(behind_told(clauses, at)).unwrap_or(0)
}

/// Returns the gap behind the last numbered line with the same subject as a clause.
fn behind_told(clauses: &[Clause], at: usize) -> Option<usize> {
    let subject = Subject::of(&clauses[at])?;
    let is_told = |it: &Clause| !it.is_expected() && Subject::of(it).as_ref() == Some(&subject);
    clauses[..at].iter().rposition(is_told).map(|told| told + 1)
}

/// Whether a clause is about the end of a state that a healthy cluster does not have. Earlier faults may have caused that, too.
fn ends_trouble(clause: &Clause) -> bool {
    let Some(Event::Begins(end)) = clause.event() else {
        return false;
    };
    let Condition::Not(state) = &**end else { return false };
    matches!(
        **state,
        Condition::IsListed { is_in: false, .. }
            | Condition::Not(_)
            | Condition::HasNoLeader
            | Condition::IsrBelow(_)
            | Condition::IsFenced(_)
    )
}

#[derive(PartialEq, Eq)]
enum Subject {
    Leader,
    Isr,
    Log,
    Session,
}

impl Subject {
    fn of(clause: &Clause) -> Option<Self> {
        match clause.any_event() {
            Some(Event::Begins(state)) => Self::of_state(state),
            Some(Event::Elects { .. }) => Some(Self::Leader),
            Some(Event::Changes(change)) if *change != Change::LeaderEpoch => Some(Self::Isr),
            Some(Event::Truncates { .. }) => Some(Self::Log),
            Some(Event::Fences(_) | Event::Unfences(_)) => Some(Self::Session),
            Some(_) => None,
            None => Self::of_state(clause.condition()?),
        }
    }

    fn of_state(state: &Condition) -> Option<Self> {
        match state.as_written() {
            Condition::Not(inner) => Self::of_state(inner),
            Condition::Leads { .. } | Condition::IsElected(_) | Condition::HasNoLeader => Some(Self::Leader),
            Condition::List(Listing::Isr, _) | Condition::IsListed { .. } | Condition::HasJoined(_) => Some(Self::Isr),
            Condition::IsrBelow(IsrSize::Replicas | IsrSize::Minimum) => Some(Self::Isr),
            Condition::Has { .. } => Some(Self::Log),
            Condition::IsFenced(_) => Some(Self::Session),
            _ => None,
        }
    }
}
