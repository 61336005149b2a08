//! The sentences for timeouts and tasks.

use sim_formats::scenario::schema::Control;

use super::sentence::{Sentence, one};
use crate::pattern::{Event, Who};
use crate::timers::{LAG, SESSION};

pub(super) const SENTENCES: &[Sentence] = &[
    Sentence {
        template: "([zookeeper] session of {broker}|{broker} [zookeeper] session) (ends|expires|times out)",
        example: "the session of broker 2 ends",
        remark: "At the controller or in ZooKeeper. The broker may be running.",
        meaning: |words| one(Event::timer(SESSION, Who::Anyone, words.who("broker"))),
    },
    Sentence {
        template: "(controller resigns|([zookeeper] session of controller|controller [zookeeper] session) (ends|expires|times out))",
        example: "the controller resigns",
        remark: "It loses its session in ZooKeeper, or the leadership of its quorum.",
        meaning: |words| match words.cast.scenario.control {
            Control::ZooKeeper { .. } => one(Event::timer(SESSION, Who::ZooKeeper, Who::Controller)),
            _ => one(Event::timer("check-quorum timeout", Who::Controller, Who::Anyone)),
        },
    },
    Sentence {
        template: "(session of {client}|{client} session) (ends|expires|times out)",
        example: "the session of the consumer ends",
        remark: "At the coordinator of its group.",
        meaning: |words| one(Event::timer("member timeout", Who::Anyone, words.who("client"))),
    },
    Sentence {
        template: "{broker} (lags [behind [{leader}]]|falls behind [{leader}]) [for longer than replica.lag.time.max.ms]",
        example: "broker 2 lags",
        remark: "Its lag timeout expires at the leader. A record is written first if it needs one.",
        meaning: |words| one(Event::timer(LAG, words.who("leader"), words.who("broker"))),
    },
    Sentence {
        template: "({timer} [of {node}]|{node} {timer}) (expires|passes|ends|fires|runs) [for {peer}]",
        example: "the election timeout of controller 102 expires",
        remark: "",
        meaning: |words| one(Event::timer(words.name("timer"), words.who("node"), words.who("peer"))),
    },
];
