//! The sentences for what happens to records, leaders, the ISR and segments.

use models::terms::ids::BrokerId;
use sim_explain::stream::Field;

use super::sentence::{Sentence, each_record, one};
use crate::grammar::Captures;
use crate::pattern::{Api, Change, Clause, Condition, Event, Listing, MessagePattern, TierStep, Who};
use crate::timers::{LAG, SESSION};

pub(super) const RECORDS: &[Sentence] = &[
    Sentence {
        template: "{client} sends {written} [to {broker}]",
        example: "the producer sends m1",
        remark: "The request stays in flight.",
        meaning: |words| {
            written(words, |record| {
                let (from, to) = (words.who("client"), words.who("broker"));
                Event::Sends(MessagePattern {
                    from,
                    to,
                    ..produce(record)
                })
                .into()
            })
        },
    },
    Sentence {
        template: "({client} (writes|produces) {written}|{written} is (written|produced|appended)) [to {broker}] [at offset {offset}]",
        example: "m1 is written to broker 1",
        remark: "A leader appends it. \"3 records\" means the next three names.",
        meaning: stored,
    },
    Sentence {
        template: "{broker} (appends|writes|stores|receives|fetches|replicates|copies) {written} [at offset {offset}]",
        example: "broker 2 fetches m1",
        remark: "The record enters its log.",
        meaning: stored,
    },
    Sentence {
        template: "{broker} gains {written}",
        example: "all replicas gain m1",
        remark: "The same, but several brokers can get it in any order.",
        meaning: |words| {
            written(words, |record| {
                Condition::Has {
                    broker: words.who("broker"),
                    record,
                    has: true,
                }
                .into()
            })
        },
    },
    Sentence {
        template: "({broker} (acknowledges|acks) {written}|{written} is [written and] (acknowledged|acked) [by {broker}]) [to {client}]",
        example: "broker 1 acknowledges m1",
        remark: "The response reaches the producer.",
        meaning: |words| written(words, |record| Event::Acknowledges(words.who("broker"), record).into()),
    },
    Sentence {
        template: "({broker} commits {written}|{written} is [written and] committed)",
        example: "m1 is committed",
        remark: "A high watermark has passed it.",
        meaning: |words| {
            let committed = written(words, |record| Condition::IsCommitted(record).into());
            let broker = words.who("broker");
            let leads = (broker != Who::Anyone).then_some(Condition::Leads {
                broker,
                epoch: None,
                is_elected: false,
            });
            committed.into_iter().chain(leads.map(Clause::from)).collect()
        },
    },
    Sentence {
        template: "({broker} (refuses|rejects) {written}|{written} is (refused|rejected) [by {broker}]) [(with|:) [a] {error}]",
        example: "broker 1 refuses m2 with NOT_ENOUGH_REPLICAS",
        remark: "",
        meaning: |words| {
            written(words, |record| {
                let request = MessagePattern {
                    to: words.who("broker"),
                    ..produce(record)
                };
                let times_out = words.word("error").is_some_and(|error| error == "request_timed_out");
                let timeout = times_out.then(|| Event::timer("produce timeout", words.who("broker"), Who::Anyone));
                Clause::from(Event::Refuses(request, words.word("error"))).implying(timeout)
            })
        },
    },
    Sentence {
        template: "{client} gives up [on] {written}",
        example: "the producer gives up on m1",
        remark: "Its application gets an error.",
        meaning: |words| written(words, |record| Event::GivesUp(record).into()),
    },
    Sentence {
        template: "{broker} fetches [[from|at] offset {offset}] [from {leader}]",
        example: "broker 2 fetches offset 1",
        remark: "The request reaches the leader.",
        meaning: |words| {
            let offset = words.number("offset").map(|offset| ("offset", Field::Number(offset)));
            one(Event::Receives(MessagePattern {
                is_response: Some(false),
                from: words.who("broker"),
                to: words.who_or("leader", Who::AnyBroker),
                fields: offset.into_iter().collect(),
                ..MessagePattern::of("Fetch")
            }))
        },
    },
    Sentence {
        template: "{broker} truncates [{records}|[its log] [to [offset] {offset}]]",
        example: "broker 2 truncates its log to offset 1",
        remark: "It removes at least one record.",
        meaning: |words| {
            let truncates = |record| Event::Truncates {
                broker: words.who("broker"),
                to: words.number("offset"),
                record,
            };
            if words.list("records").is_empty() {
                return one(truncates(None));
            }
            each_record(words, |record| truncates(Some(record)))
        },
    },
    Sentence {
        template: "{client} (reads|consumes|receives) {records} [from {broker}]",
        example: "the consumer reads m1",
        remark: "",
        meaning: |words| {
            let response = |record| MessagePattern {
                from: words.who("broker"),
                to: words.who("client"),
                records: vec![record],
                ..MessagePattern::of("Fetch")
            };
            each_record(words, |record| Event::Receives(response(record)))
        },
    },
    Sentence {
        template: "{client} detects [a] [log] truncation",
        example: "the consumer detects the truncation",
        remark: "The new leader tells it that its position is beyond the end of its leader epoch (KIP-320).",
        meaning: |words| one(Event::DetectsTruncation(words.who("client"))),
    },
];

pub(super) const LEADERS: &[Sentence] = &[
    Sentence {
        template: "(controller elects {broker}|{broker} is elected) [[as] [new] leader] [uncleanly]",
        example: "the controller elects broker 2",
        remark: "The broker need not know it yet.",
        meaning: |words| {
            one(Event::Elects {
                broker: words.who("broker"),
                is_unclean: words.has("uncleanly"),
            })
        },
    },
    Sentence {
        template: "(controller fences {broker}|{broker} is fenced)",
        example: "the controller fences broker 2",
        remark: "Its session may end for that, although it is running.",
        meaning: |words| {
            let timeout = Event::timer(SESSION, Who::Anyone, words.who("broker"));
            one(Clause::from(Event::Fences(words.who("broker"))).implying([timeout]))
        },
    },
    Sentence {
        template: "(controller unfences {broker}|{broker} is unfenced)",
        example: "the controller unfences broker 2",
        remark: "With ZooKeeper, it registers.",
        meaning: |words| one(Event::Unfences(words.who("broker"))),
    },
    Sentence {
        template: "{broker} (registers|is registered)",
        example: "broker 2 registers",
        remark: "",
        meaning: |words| one(Event::Registers(words.who("broker"))),
    },
    Sentence {
        template: "{broker} (applies|loads) [all|new] metadata",
        example: "broker 1 applies metadata",
        remark: "With ZooKeeper, it receives `LeaderAndIsr` or `UpdateMetadata`.",
        meaning: |words| {
            let to = words.who("broker");
            one(Event::Receives(MessagePattern {
                api: Api::ClusterMetadata,
                to,
                ..MessagePattern::default()
            }))
        },
    },
    Sentence {
        template: "{broker} (requests|will request|proposes|asks for) [new] ISR {brokers}",
        example: "broker 1 requests ISR 1,2",
        remark: "The request stays in flight. Followers outside the list may lag for that.",
        meaning: |words| {
            let request = MessagePattern::proposal(words.who("broker"), words.brokers());
            one(Clause::from(Event::Sends(request)).implying(lags_outside(words, &words.brokers())))
        },
    },
    Sentence {
        template: "{broker} decides to request ISR {brokers}",
        example: "broker 1 decides to request ISR 1,2",
        remark: "Before KAFKA-15221, it builds the request later, and further lines can come in between.",
        meaning: |words| {
            let proposal = Event::Proposes(words.who("broker"), words.brokers());
            one(Clause::from(proposal).implying(lags_outside(words, &words.brokers())))
        },
    },
    Sentence {
        template: "(ISR shrinks|{broker} shrinks ISR) to {brokers}",
        example: "the ISR shrinks to 1",
        remark: "Followers outside the list may lag for that.",
        meaning: |words| {
            let lags = lags_outside(words, &words.brokers());
            match words.who("broker") {
                Who::Anyone => one(Clause::from(Condition::List(Listing::Isr, words.brokers())).implying(lags)),
                leader => {
                    let request = Event::Sends(MessagePattern::proposal(leader, words.brokers()));
                    vec![
                        Clause::from(request).implying(lags),
                        Condition::List(Listing::Isr, words.brokers()).into(),
                    ]
                }
            }
        },
    },
    Sentence {
        template: "(ISR (shrinks|expands)|leader epoch (changes|rises|increases|is (bumped|incremented)))",
        example: "the leader epoch rises",
        remark: "",
        meaning: |words| match (words.has("shrinks"), words.has("expands")) {
            (true, _) => one(Event::Changes(Change::IsrShrinks)),
            (_, true) => one(Event::Changes(Change::IsrExpands)),
            _ => one(Event::Changes(Change::LeaderEpoch)),
        },
    },
    Sentence {
        template: "{broker} (leaves|is (removed|dropped) from|drops out of) ELR",
        example: "broker 2 leaves the ELR",
        remark: "An expectation holds only if it has been in the ELR.",
        meaning: |words| match words.who("broker") {
            Who::Broker(id) if words.cast.is_expectation && words.cast.has_gaps => {
                one(Event::Changes(Change::LeavesElr(id)))
            }
            broker => one(Condition::IsListed {
                broker,
                listing: Listing::Elr,
                is_in: false,
            }),
        },
    },
    Sentence {
        template: "{broker} ((drops|falls) out of|leaves|is removed from) ISR",
        example: "broker 2 drops out of the ISR",
        remark: "It may lag for that.",
        meaning: |words| {
            let is_out = Condition::IsListed {
                broker: words.who("broker"),
                listing: Listing::Isr,
                is_in: false,
            };
            one(Clause::from(is_out).implying([Event::timer(LAG, Who::Anyone, words.who("broker"))]))
        },
    },
];

pub(super) const TIERS: &[Sentence] = &[
    Sentence {
        template: "{broker} rolls a [new] segment",
        example: "broker 1 rolls a segment",
        remark: "With tiered storage, a segment with records can also roll without a line, as it does by its age.",
        meaning: |words| tier(words, TierStep::Rolls),
    },
    Sentence {
        template: "{broker} uploads (a|another) segment",
        example: "broker 1 uploads a segment",
        remark: "",
        meaning: |words| tier(words, TierStep::Uploads),
    },
    Sentence {
        template: "{broker} finishes (an|its) upload",
        example: "broker 1 finishes an upload",
        remark: "It writes `COPY_SEGMENT_FINISHED`.",
        meaning: |words| tier(words, TierStep::FinishesCopy),
    },
    Sentence {
        template: "{broker} (uploads {records} [to (remote|tiered) storage]|deletes [its] local (copy of|segment with) {records})",
        example: "broker 1 uploads m1",
        remark: "It finishes the upload of the segment with that record, or deletes that segment from its disk.",
        meaning: |words| {
            let step = if words.has("uploads") {
                TierStep::FinishesCopy
            } else {
                TierStep::DeletesLocal
            };
            each_record(words, |record| Event::TierOf(words.who("broker"), step, record))
        },
    },
    Sentence {
        template: "{broker} deletes [a|its] (local|remote) segment",
        example: "broker 1 deletes a local segment",
        remark: "",
        meaning: |words| {
            if words.has("local") {
                tier(words, TierStep::DeletesLocal)
            } else {
                tier(words, TierStep::DeletesRemote)
            }
        },
    },
];

/// Returns a clause for each record that the sentence writes.
fn written(words: &Captures<'_>, clause: impl Fn(String) -> Clause) -> Vec<Clause> {
    let writing = |record: String| Clause {
        writes: Some(record.clone()),
        ..clause(record)
    };
    words.list("written").into_iter().map(writing).collect()
}

fn stored(words: &Captures<'_>) -> Vec<Clause> {
    let records = words.list("written");
    written(words, |record| {
        let position = records.iter().position(|other| *other == record).unwrap_or(0) as u32;
        let offset = words.number("offset").map(|first| first.saturating_add(position));
        Event::Stores {
            broker: words.who("broker"),
            record,
            offset,
        }
        .into()
    })
}

fn produce(record: String) -> MessagePattern {
    MessagePattern {
        is_response: Some(false),
        records: vec![record],
        ..MessagePattern::of("Produce")
    }
}

/// Returns the lag timeouts of the brokers that are not in an ISR.
fn lags_outside(words: &Captures<'_>, isr: &[BrokerId]) -> Vec<Event> {
    let others = words.cast.brokers().filter(|id| !isr.contains(id));
    others
        .map(|id| Event::timer(LAG, Who::Anyone, Who::Broker(id)))
        .collect()
}

fn tier(words: &Captures<'_>, step: TierStep) -> Vec<Clause> {
    one(Event::Tier(words.who("broker"), step))
}
