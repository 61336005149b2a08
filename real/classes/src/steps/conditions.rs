//! Decides whether a state of Kafka's classes fits a condition, a step an effect, and a message the details that a line gives it.

use models::fact::{Fact, Stored};
use models::terms::Choice;
use models::terms::ids::{BrokerId, Node, RecordId};
use sim_explain::stream::{Field, History, View};
use sim_steps::pattern::{self, ANY_RECORD, ClassesEvent, Condition, Event, MessagePattern, Who};
use sim_steps::{Situation, is_same_set};

use super::meaning::Names;
use crate::action::Action;
use crate::cluster::{CallStage, Message, PartitionFields};
use crate::narrate::choice;
use crate::observed::{ObservedRun, ObservedStep, Promise};
use crate::run::Run;

impl Names<'_> {
    /// Returns true if a condition holds after this number of steps.
    pub(super) fn holds(self, condition: &Condition, run: &ObservedRun, steps: usize) -> bool {
        let any_promise = |name: &str, fits: &dyn Fn(&Promise) -> bool| {
            let mut promises = run.promises(steps);
            promises.any(|promise| (name == ANY_RECORD || promise.record.to_string() == name) && fits(&promise))
        };
        match condition {
            // The model would look for a deleted record below the log start, where Kafka's logs no longer have it.
            Condition::IsLost(record) => any_promise(record, &|promise| run.has_lost(steps, promise)),
            Condition::IsDestroyed(record) => any_promise(record, &|promise| {
                self.config.broker_ids().all(|id| !run.keeps(steps, id, promise))
            }),
            Condition::IsCommitted(record) => any_promise(record, &|promise| !promise.is_acknowledgement),
            Condition::IsViolated(property) => run.violated.as_ref().is_some_and(|own| own.property == *property),
            Condition::AnyOf(all) => all.iter().any(|one| self.holds(one, run, steps)),
            // This line is a step, which lets the cluster settle.
            Condition::IsSettled => false,
            _ => self.in_world(run, steps, |situation| condition.holds(situation)),
        }
    }

    /// Returns a sentence about the values that a condition reads.
    pub(super) fn actual(self, condition: &Condition, run: &ObservedRun) -> Option<String> {
        match condition {
            Condition::IsLost(_) => self.actual(&Condition::Log(Who::Leader, Vec::new()), run),
            Condition::IsCommitted(_) => None,
            Condition::AnyOf(all) => self.actual(all.first()?, run),
            _ => self.in_world(run, run.last(), |situation| condition.actual(situation)),
        }
    }

    /// Asks `sim-steps` about a state. The view has no history of promises.
    fn in_world<T>(self, run: &ObservedRun, steps: usize, ask: impl FnOnce(Situation<'_, '_>) -> T) -> T {
        let view = View {
            world: &run.world(steps),
            history: &History::default(),
            partitions: &Vec::from_iter(self.config.all_partitions()),
            value: &|record| record.to_string(),
        };
        ask(Situation {
            view: &view,
            named: Some(self.partition()),
        })
    }

    /// Returns true if a step has this effect.
    pub(super) fn has_effect(self, event: &Event, step: ObservedStep<'_>) -> bool {
        let is = |who: &Who, id: BrokerId| self.is(who, Node::Broker(id));
        let is_named = |record: RecordId, name: &str| record.to_string() == name;
        let registrations = |who: &Who| {
            let of = |id| (step.before.broker(id), step.after.broker(id));
            self.brokers(who).into_iter().map(of)
        };
        let proposes = |who: &Who, fits: &dyn Fn(&[BrokerId]) -> bool| {
            let mut proposals = step.proposals();
            proposals.any(|(from, partition, isr)| self.is(who, from) && self.is_about(partition) && fits(isr))
        };
        let mut facts = step.effects.facts.iter();
        match event {
            Event::Elects { broker, is_unclean } => step.elections().any(|(partition, leader)| {
                let is_outsider = choice(step, partition) != Choice::Clean;
                self.is_about(partition) && leader.is_some_and(|id| is(broker, id)) && (is_outsider || !is_unclean)
            }),
            Event::Fences(who) => registrations(who).any(|(before, after)| !before.is_fenced() && after.is_fenced()),
            Event::Unfences(who) => registrations(who).any(|(before, after)| before.is_fenced() && !after.is_fenced()),
            Event::Registers(who) => registrations(who).any(|(before, after)| after.has_registered_since(before)),
            Event::Proposes(who, wanted) => proposes(who, &|isr| is_same_set(isr, wanted)),
            Event::Sends(request) => step.requests().any(|(_, call)| {
                let has_api = request.api == pattern::Api::Named(call.link.api.name());
                has_api && self.is(&request.from, call.link.from) && self.has_details(request, &call.request, &[])
            }),
            Event::Stores { broker, record, offset } => step.appended().any(|(id, _, records)| {
                let is_it = |own: &Stored| is_named(own.record, record) && offset.is_none_or(|at| at == own.offset.0);
                is(broker, id) && records.iter().any(is_it)
            }),
            Event::Acknowledges(who, record) => {
                let is_sender = step.call().is_some_and(|(_, call)| self.is(who, call.link.to));
                let mut promises = step.promises().into_iter();
                is_sender && promises.any(|own| own.is_acknowledgement && is_named(own.record, record))
            }
            Event::Truncates { broker, to, record } => facts.any(|(node, fact)| {
                let Fact::Truncated {
                    partition,
                    to: end,
                    records,
                    ..
                } = fact
                else {
                    return false;
                };
                let has_record = |name: &String| records.iter().any(|own| is_named(own.record, name));
                let has_details = to.is_none_or(|to| to == end.0) && record.as_ref().is_none_or(has_record);
                self.is(broker, *node) && self.is_about(*partition) && has_details
            }),
            _ => false,
        }
    }

    /// Returns true if the message of a possible action is the one that an event describes.
    pub(super) fn is_message_of(self, event: &Event, action: &Action, run: &Run<'_>) -> bool {
        let call = self.cluster.call_of(action).map(|(_, call)| call);
        let batch = |node: Node| match node {
            Node::Client(id) => run.batch_of(id).unwrap_or_default(),
            _ => Default::default(),
        };
        match (event, action, call) {
            (Event::Sends(wanted), Action::Send(client, _), _) => {
                self.has_details(wanted, &Message::default(), &batch(Node::Client(*client)))
            }
            (Event::Receives(wanted), Action::Response(link), Some(call)) => {
                call.stage == CallStage::Response && self.has_details(wanted, &call.response, &batch(link.from))
            }
            (Event::Receives(wanted) | Event::OfClasses(ClassesEvent::ReceivesLate(wanted)), _, Some(call)) => {
                self.has_details(wanted, &call.request, &batch(call.link.from))
            }
            (Event::Disconnected { .. } | Event::OfClasses(ClassesEvent::Disconnected(_)), _, Some(call)) => {
                call.stage == CallStage::Closed
            }
            _ => true,
        }
    }

    pub(super) fn has_details(self, wanted: &MessagePattern, message: &Message, batch: &[RecordId]) -> bool {
        let parts = || message.partitions.iter().filter(|part| self.is_about(part.partition));
        let has_field = |(name, value): &(&str, Field)| {
            let is_offset = *name == "offset" && message.offset.is_some_and(|own| *value == Field::Number(own.0));
            is_offset || parts().any(|part| has_field(part, name, value))
        };
        let has_record = |name: &String| {
            let fetched = parts().flat_map(|part| &part.records).map(|stored| &stored.record);
            fetched.chain(batch).any(|record| record.to_string() == *name)
        };
        let has_error = |word: &String| {
            let mut errors = message
                .error
                .iter()
                .chain(parts().filter_map(|part| part.error.as_ref()));
            errors.any(|error| error.eq_ignore_ascii_case(word))
        };
        wanted.fields.iter().all(has_field)
            && wanted.records.iter().all(has_record)
            && wanted.word.as_ref().is_none_or(has_error)
    }
}

fn has_field(part: &PartitionFields, name: &str, value: &Field) -> bool {
    match (name, value) {
        ("offset", Field::Number(number)) => part.offset.is_some_and(|own| own.0 == *number),
        ("epoch", Field::Number(number)) => part.epoch.is_some_and(|own| own.0 == *number),
        ("high_watermark", Field::Number(number)) => part.high_watermark.is_some_and(|own| own.0 == *number),
        ("end_offset", Field::Number(number)) => part.diverging_end.is_some_and(|own| own.0 == *number),
        ("isr", Field::Brokers(isr)) => is_same_set(&part.isr, isr),
        _ => false,
    }
}
