//! The sentences for steps of Kafka's own classes that are finer than those of the model.

use super::messages::received;
use super::operators::settings;
use super::sentence::{Sentence, one};
use crate::grammar::Captures;
use crate::pattern::{ClassesEvent, Clause, Event, MessagePattern};

pub(super) const SENTENCES: &[Sentence] = &[
    Sentence {
        template: "{broker} (applies|loads) {number} batches of metadata",
        example: "broker 1 applies 2 batches of metadata",
        remark: "As one delta. For a new process, all batches that existed at its start count as the first.",
        meaning: |words| event(ClassesEvent::Applies(words.who("broker"), number(words))),
    },
    Sentence {
        template: "{request} connection from {node} to {peer} (breaks|is reset) [[,|;] [but] [its] request still arrives]",
        example: "the Fetch connection from broker 2 to broker 1 breaks",
        remark: "Each kind of request has its own connection, which begins at the sender.",
        meaning: |words| {
            event(ClassesEvent::Break {
                request: request(words),
                is_late: words.has("arrives"),
            })
        },
    },
    Sentence {
        template: "{node} detects that its {request} connection to {peer} is closed",
        example: "broker 2 detects that its Fetch connection to broker 1 is closed",
        remark: "",
        meaning: |words| event(ClassesEvent::Disconnected(request(words))),
    },
    Sentence {
        template: "{node} (receives|handles) [a] late {message}",
        example: "the controller receives the late AlterPartition from broker 1",
        remark: "Its connection has broken before.",
        meaning: |words| event(ClassesEvent::ReceivesLate(received(words))),
    },
    Sentence {
        template: "{message} times out [at {node}]",
        example: "the ListOffsets of broker 2 times out at broker 1",
        remark: "It has waited in a purgatory, and gets its response.",
        meaning: |words| event(ClassesEvent::TimesOut(received(words))),
    },
    Sentence {
        template: "{node} runs [its] task {word}",
        example: "broker 1 runs its task highwatermark-checkpoint",
        remark: "The name is that in Kafka's scheduler. The controller has `electPreferred` and `electUnclean`.",
        meaning: |words| {
            event(ClassesEvent::Task(
                words.who("node"),
                words.word("word").unwrap_or_default(),
            ))
        },
    },
    Sentence {
        template: "next thread of {broker} stalls at lock {number}",
        example: "the next thread of broker 1 stalls at lock 3",
        remark: "Locks are counted from 1, in the order in which the thread reaches them. Other threads overtake it there.",
        meaning: |words| event(ClassesEvent::Stall(words.who("broker"), number(words))),
    },
    Sentence {
        template: "stalled thread of {broker} continues",
        example: "the stalled thread of broker 1 continues",
        remark: "",
        meaning: |words| event(ClassesEvent::Continue(words.who("broker"))),
    },
    Sentence {
        template: "[an] operator sets {settings} for all brokers",
        example: "the operator sets num.replica.fetchers=2 for all brokers",
        remark: "A dynamic setting, as with `kafka-configs --entity-default`.",
        meaning: |words| {
            let changes = settings(words).into_iter();
            changes
                .flat_map(|(name, value)| event(ClassesEvent::SetsForBrokers(name, value.to_string())))
                .collect()
        },
    },
    Sentence {
        template: "kafka throws {word}",
        example: "Kafka throws IllegalStateException",
        remark: "In any step so far. An error of the protocol does not count.",
        meaning: |words| event(ClassesEvent::Throws(words.word("word").unwrap_or_default())),
    },
    Sentence {
        template: "a step is endless",
        example: "a step is endless",
        remark: "Kafka's code has not returned from an earlier line, as in a loop or after a `StackOverflowError`.",
        meaning: |_| event(ClassesEvent::Endless),
    },
];

fn event(event: ClassesEvent) -> Vec<Clause> {
    one(Event::OfClasses(event))
}

fn number(words: &Captures<'_>) -> u32 {
    words.number("number").unwrap_or(0)
}

fn request(words: &Captures<'_>) -> MessagePattern {
    MessagePattern {
        from: words.who("node"),
        to: words.who("peer"),
        ..MessagePattern::of(words.name("request"))
    }
}
