//! The sentences that a line can have. The parser and the manual's list both come from these tables.

mod classes;
mod disks;
mod faults;
mod messages;
mod operators;
pub mod paraphrases;
mod replicas;
mod sentence;
mod states;
mod timers;

use std::sync::LazyLock;

use crate::grammar::Template;
pub use crate::header::PHRASES;
pub use crate::timers::{NamedTimer, TIMERS};
pub(crate) use sentence::Meaning;
pub use sentence::Sentence;

/// The sentences about one subject.
pub struct Chapter {
    pub title: &'static str,
    pub sentences: &'static [Sentence],
}

/// All sentences. If several fit the same words, the first one counts.
pub const CHAPTERS: &[Chapter] = &[
    Chapter {
        title: "Processes and disks",
        sentences: faults::PROCESSES,
    },
    Chapter {
        title: "Files and log directories",
        sentences: disks::SENTENCES,
    },
    Chapter {
        title: "The network",
        sentences: faults::NETWORK,
    },
    Chapter {
        title: "Timeouts and tasks",
        sentences: timers::SENTENCES,
    },
    Chapter {
        title: "Records",
        sentences: replicas::RECORDS,
    },
    Chapter {
        title: "Leaders and the ISR",
        sentences: replicas::LEADERS,
    },
    Chapter {
        title: "Tiered storage",
        sentences: replicas::TIERS,
    },
    Chapter {
        title: "Groups and transactions",
        sentences: messages::APPLICATIONS,
    },
    Chapter {
        title: "Requests and responses",
        sentences: messages::SENTENCES,
    },
    Chapter {
        title: "Commands of an operator",
        sentences: operators::SENTENCES,
    },
    Chapter {
        title: "Conditions",
        sentences: states::SENTENCES,
    },
    Chapter {
        title: "Steps that only real Kafka classes have",
        sentences: classes::SENTENCES,
    },
];

/// Returns each sentence with its parsed template.
pub(crate) fn templates() -> impl Iterator<Item = (&'static Sentence, &'static Template)> {
    fn sentences() -> impl Iterator<Item = &'static Sentence> {
        CHAPTERS.iter().flat_map(|chapter| chapter.sentences)
    }
    static TEMPLATES: LazyLock<Vec<Template>> =
        LazyLock::new(|| sentences().map(|sentence| Template::new(sentence.template)).collect());
    sentences().zip(TEMPLATES.iter())
}
