//! The rows of the list of bugs, from the records of the catalogue.

use scenarios::bugs::record::Record;
use scenarios::diagnosis::known::Status;
use scenarios::findings::{self, Finding};
use serde::Serialize;
use sim_formats::trace::TraceFile;

use crate::words::{capitalized, verbatim};

/// A part of the list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Group {
    /// A bug with a ticket, a KIP or a fix of Kafka.
    History,
    /// A risk that Kafka accepts, or a case in which it promises nothing.
    Accepted,
    /// A defect that this project has found.
    Finding,
    /// A rule of Kafka without one of its conditions.
    Weakened,
}

/// A bug, with its evidence if it is a finding.
pub(super) struct Entry {
    pub(super) record: &'static Record,
    pub(super) finding: Option<&'static Finding>,
}

/// A row of the list.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Row {
    pub(crate) name: &'static str,
    title: String,
    korean_title: Option<&'static str>,
    tickets: Vec<String>,
    group: Group,
    /// The affected releases in words.
    affected: Option<String>,
    /// The presets of the releases that are known to have it.
    releases: Vec<&'static str>,
    /// Whether the other releases are known not to have it.
    is_complete: bool,
    /// Its place among the findings that matter most.
    rank: Option<usize>,
    /// Whether its page has pictures.
    has_trace: bool,
    /// The path of the whole description in the repository.
    description: String,
}

impl Entry {
    /// Returns the findings, the most important one first, and then the other bugs.
    pub(super) fn all() -> impl Iterator<Item = Self> {
        let found = findings::all().iter().map(|finding| finding.name.as_str());
        let others = Record::all().iter().filter(|record| record.evidence.is_none());
        found.chain(others.map(|record| record.name)).filter_map(Self::named)
    }

    pub(super) fn named(name: &str) -> Option<Self> {
        let record = Record::named(name)?;
        let finding = Finding::named(record.name);
        Some(Self { record, finding })
    }

    /// Returns the traces of its story and of its regression test. A bug that the model cannot show has neither.
    pub(super) fn traces(&self) -> impl Iterator<Item = TraceFile> {
        let of_story = self.record.story().map(|(_, trace)| trace);
        let texts = of_story.into_iter().chain(self.record.regression());
        texts.filter_map(|text| TraceFile::parse(self.record.name, text).ok())
    }

    pub(super) fn has_trace(&self) -> bool {
        self.record.story().is_some() || self.record.regression().is_some()
    }

    pub(super) fn group(&self) -> Group {
        match self.record.status {
            Status::Fixed | Status::Reported | Status::NeverReleased(_) => Group::History,
            Status::Unreported => Group::Finding,
            Status::ByDesign | Status::Limit => Group::Accepted,
            Status::SafeguardRemoved | Status::Withdrawn => Group::Weakened,
        }
    }

    pub(super) fn row(&self) -> Row {
        let Self { record, finding } = *self;
        Row {
            name: record.name,
            title: finding.map_or_else(
                || sentence_case(&record.title),
                |finding| finding.account().title.to_owned(),
            ),
            korean_title: finding.and_then(Finding::korean_account).map(|account| account.title),
            tickets: record.tickets.clone(),
            group: self.group(),
            affected: Some(record.releases_with_remarks()),
            releases: record.presets(),
            is_complete: !record.others_unchecked && record.client.is_none(),
            rank: finding.and_then(|finding| finding.rank),
            has_trace: self.has_trace(),
            description: record.page(),
        }
    }
}

/// Begins a title with a capital letter, unless its first word is the name of a setting.
fn sentence_case(title: &str) -> String {
    let first_word = title.split(' ').next().unwrap_or_default();
    if first_word.contains(['.', '=', '_']) {
        title.to_owned()
    } else {
        capitalized(verbatim(title)).en
    }
}
