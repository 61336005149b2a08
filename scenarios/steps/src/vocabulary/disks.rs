//! The sentences for faults of files and of log directories, and for the moves of replicas between directories.

use models::terms::disks::{
    BackupId, CheckpointFile, Cut, Damage, DirectoryChange, DirectoryIndex, FileFault, IndexEntry, Position, TextFault,
};
use models::terms::ids::Offset;

use super::sentence::{Sentence, one};
use crate::disks::needs_stopped_broker;
use crate::grammar::Captures;
use crate::pattern::{Clause, Condition, Event, Happening};

pub(super) const SENTENCES: &[Sentence] = &[
    Sentence {
        template: "{broker} (gets|has) a (damaged (body|header|offset|epoch)|tear) in [its] ((first|middle|last) batch|batch at offset \
                   {offset})",
        example: "broker 1 gets a damaged offset in its last batch",
        remark: "It acts at once, also on a running broker.",
        meaning: damaged,
    },
    Sentence {
        template: "[(body|header|epoch) of] ((first|middle|last) batch|batch at offset {offset}) (of|on) {broker} is damaged",
        example: "the first batch of broker 1 is damaged",
        remark: "Default: its body.",
        meaning: damaged,
    },
    Sentence {
        template: "{broker} loses end of (a|an indexed) segment from [inside] [its] ((first|middle|last) batch|batch at offset {offset})",
        example: "broker 1 loses the end of a segment from its last batch",
        remark: "The index of an indexed segment points behind its new end. A running broker notices this and the next faults only \
                 when its process has ended.",
        meaning: |words| {
            let cut = if words.has("inside") { Cut::Inside } else { Cut::Before };
            let entry = if words.has("indexed") {
                IndexEntry::Beyond
            } else {
                IndexEntry::Within
            };
            file(words, FileFault::Shorten(position(words), cut, entry))
        },
    },
    Sentence {
        template: "{broker} loses [index of] [its] ((first|middle|last) segment|segment at offset {offset})",
        example: "broker 1 loses its first segment",
        remark: "A log has one segment until a line rolls it.",
        meaning: |words| {
            if words.has("index") {
                file(words, FileFault::RemoveIndex(position(words)))
            } else {
                file(words, FileFault::RemoveSegment(position(words)))
            }
        },
    },
    Sentence {
        template: "{broker} loses [its] (folder [of [its] replica]|leader-epoch-checkpoint|partition.metadata)",
        example: "broker 1 loses its partition.metadata",
        remark: "",
        meaning: |words| {
            if words.has("folder") {
                file(words, FileFault::RemoveFolder)
            } else {
                text_file(words, TextFault::Removed)
            }
        },
    },
    Sentence {
        template: "{broker} (gets|has) a (malformed (leader-epoch-checkpoint|partition.metadata)|wrong id in partition.metadata)",
        example: "broker 1 gets a malformed leader-epoch-checkpoint",
        remark: "",
        meaning: |words| {
            if words.has("malformed") {
                text_file(words, TextFault::Malformed)
            } else {
                text_file(words, TextFault::WrongNumber(Position::First))
            }
        },
    },
    Sentence {
        template: "{broker} (gets|has) ((first|middle|last) offset|offset {offset}) as a wrong entry in (leader-epoch-checkpoint|\
                   replication-offset-checkpoint|recovery-point-offset-checkpoint|log-start-offset-checkpoint)",
        example: "broker 1 gets offset 2 as a wrong entry in log-start-offset-checkpoint",
        remark: "The last offset is the log end offset. In `leader-epoch-checkpoint`, it becomes the start of the last epoch.",
        meaning: |words| match checkpoint(words) {
            Some(checkpoint) => file(words, FileFault::WrongCheckpoint(checkpoint, position(words))),
            None => text_file(words, TextFault::WrongNumber(position(words))),
        },
    },
    Sentence {
        template: "(disk|[log] directory [{number}]) of {broker} (fails|is repaired|is full|has free space|is emptied|is formatted|is \
                   copied)",
        example: "log directory 1 of broker 1 fails",
        remark: "Default: the first one. A full one stays full across starts. The broker halts if it has no other directory, or if this \
                 one has the metadata log.",
        meaning: changed,
    },
    Sentence {
        template: "(disk|[log] directory [{number}]) of {broker} is (replaced|dropped [from log.dirs]|added [to log.dirs]|restored \
                   [from its copy])",
        example: "the log directory of broker 1 is restored from its copy",
        remark: "The broker is shut down first, unless it is down. An earlier line takes the copy.",
        meaning: changed,
    },
    Sentence {
        template: "(disk|[log] directory [{number}]) of {broker} (loses .kafka_cleanshutdown|(loses|(gets|has) a malformed) \
                   (replication-offset-checkpoint|recovery-point-offset-checkpoint|log-start-offset-checkpoint))",
        example: "the log directory of broker 1 loses replication-offset-checkpoint",
        remark: "The broker is shut down first, unless it is down.",
        meaning: |words| match (checkpoint(words), words.has("malformed")) {
            (Some(file), true) => directory(words, DirectoryChange::SpoilCheckpoint(file)),
            (Some(file), false) => directory(words, DirectoryChange::RemoveCheckpoint(file)),
            (None, _) => directory(words, DirectoryChange::RemoveMarker),
        },
    },
    Sentence {
        template: "[an] operator moves [replica] (of|on) {broker} to [log] directory {number}",
        example: "the operator moves the replica of broker 1 to log directory 1",
        remark: "It needs several log directories.",
        meaning: |words| one(Event::Move(words.who("broker"), index(words))),
    },
    Sentence {
        template: "{broker} finishes [a|its] move",
        example: "broker 1 finishes its move",
        remark: "",
        meaning: |words| one(Event::Moved(words.who("broker"))),
    },
];

fn file(words: &Captures<'_>, fault: FileFault) -> Vec<Clause> {
    one(Event::File(words.who("broker"), fault))
}

fn text_file(words: &Captures<'_>, fault: TextFault) -> Vec<Clause> {
    if words.has("partition.metadata") {
        file(words, FileFault::TopicIdFile(fault))
    } else {
        file(words, FileFault::EpochFile(fault))
    }
}

/// Returns the value of the first of these words that the sentence has.
fn chosen<T: Copy>(words: &Captures<'_>, choices: &[(&str, T)]) -> Option<T> {
    let found = choices.iter().find(|(word, _)| words.has(word));
    found.map(|(_, value)| *value)
}

fn position(words: &Captures<'_>) -> Position {
    let named = [
        ("first", Position::First),
        ("middle", Position::Middle),
        ("last", Position::Last),
    ];
    chosen(words, &named).unwrap_or(Position::At(Offset(words.number("offset").unwrap_or(0))))
}

fn checkpoint(words: &Captures<'_>) -> Option<CheckpointFile> {
    CheckpointFile::ALL.into_iter().find(|file| words.has(file.name()))
}

fn damaged(words: &Captures<'_>) -> Vec<Clause> {
    // "offset" also names a position, so the article shows the form in which it is the damaged field.
    let kinds = [
        ("body", Damage::Body),
        ("header", Damage::Header),
        ("epoch", Damage::Epoch),
        ("tear", Damage::Torn),
        ("a", Damage::Offset),
    ];
    let damage = chosen(words, &kinds).unwrap_or(Damage::Body);
    file(words, FileFault::Damage(position(words), damage))
}

/// A number that no directory has gives an index that the check of the cluster refuses.
fn index(words: &Captures<'_>) -> DirectoryIndex {
    let index = words.number("number").unwrap_or(1).checked_sub(1);
    DirectoryIndex(index.and_then(|index| index.try_into().ok()).unwrap_or(u8::MAX))
}

fn changed(words: &Captures<'_>) -> Vec<Clause> {
    let backup = BackupId(index(words).0);
    let changes = [
        ("repaired", DirectoryChange::Repair),
        ("full", DirectoryChange::Fill),
        ("free", DirectoryChange::Free),
        ("emptied", DirectoryChange::Empty),
        ("formatted", DirectoryChange::Format),
        ("replaced", DirectoryChange::Replace),
        ("dropped", DirectoryChange::Drop),
        ("added", DirectoryChange::Add),
        ("copied", DirectoryChange::Save(backup)),
        ("restored", DirectoryChange::Restore(backup)),
    ];
    directory(words, chosen(words, &changes).unwrap_or(DirectoryChange::Fail))
}

fn directory(words: &Captures<'_>, change: DirectoryChange) -> Vec<Clause> {
    let broker = words.who("broker");
    let stop = (needs_stopped_broker(change) && !words.story.is_down(&broker)).then(|| {
        Clause::from(Condition::IsDown(broker.clone())).implying([Event::Process(broker.clone(), Happening::Stop)])
    });
    stop.into_iter()
        .chain(one(Event::Directory(broker, index(words), change)))
        .collect()
}
