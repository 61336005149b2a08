//! Joins the catalogue of bugs, the known defects, the findings and the embedded traces into one list.

use models::rules::releases;
use scenarios::bugs::card::{Card, Kind};
use scenarios::bugs::{embedded_card, embedded_opening};
use scenarios::builtin::{current_name, traces};
use scenarios::findings::{self, Finding, Standing};
use serde::Serialize;
use sim_diagnosis::known::{self, Known, KnownKind};
use sim_formats::trace::TraceFile;

use crate::words::{Words, capitalized, verbatim};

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

/// A bug or a finding. It has at least one of a card, an entry among the known defects and a finding.
pub(super) struct Entry {
    pub(super) name: &'static str,
    pub(super) card: Option<Card>,
    pub(super) known: Option<&'static Known>,
    pub(super) finding: Option<&'static Finding>,
    /// Some findings have none, because the model cannot show them.
    trace: Option<&'static str>,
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
    pub(super) has_trace: bool,
    /// The path of the whole description in the repository.
    description: String,
}

impl Entry {
    /// Returns the findings, the most important one first, and then the other bugs.
    pub(super) fn all() -> impl Iterator<Item = Self> {
        let found = findings::all().iter().map(|finding| finding.name.as_str());
        let traced = traces().map(|(name, _)| name);
        let others = traced.filter(|name| Finding::named(name).is_none());
        found.chain(others).filter_map(Self::new)
    }

    /// Returns the entry with this name, if it is a finding or has a trace.
    pub(super) fn named(name: &str) -> Option<Self> {
        if let Some(finding) = Finding::named(name) {
            return Self::new(&finding.name);
        }
        let (name, _) = traces().find(|(own, _)| *own == name || *own == current_name(name))?;
        Self::new(name)
    }

    fn new(name: &'static str) -> Option<Self> {
        let card = embedded_card(name);
        let known = known::all().iter().find(|known| known.name == name);
        let finding = Finding::named(name);
        (card.is_some() || known.is_some() || finding.is_some()).then(|| Self {
            name,
            card,
            known,
            finding,
            trace: traces().find_map(|(own, trace)| (own == name).then_some(trace)),
        })
    }

    pub(super) fn trace(&self) -> Result<TraceFile, Words> {
        let text = self
            .trace
            .ok_or_else(|| verbatim(format!("{} has no trace", self.name)))?;
        TraceFile::parse(self.name, text).map_err(|problem| verbatim(&problem.message))
    }

    /// Whether it is a withdrawn finding, which no release has because only the model lacks the rule.
    pub(super) fn is_mistake_of_model(&self) -> bool {
        self.finding
            .is_some_and(|finding| finding.standing() == Standing::Withdrawn)
    }

    /// Whether its card says that no release had it.
    pub(super) fn is_unreleased(&self) -> bool {
        self.card.as_ref().is_some_and(|card| card.unreleased)
    }

    pub(super) fn group(&self) -> Group {
        match (self.card.as_ref().map(|card| &card.kind), self.known) {
            (Some(Kind::Mutation), _) => Group::Weakened,
            _ if self.is_mistake_of_model() => Group::Weakened,
            // A KIP is a design and no bug report, so such an entry only leaves out a rule of it.
            _ if self.is_unreleased() && self.name.starts_with("kip-") => Group::Weakened,
            (Some(Kind::Accepted(_)), _) => Group::Accepted,
            (_, Some(known)) if known.kind != KnownKind::Defect => Group::Accepted,
            _ if self.finding.is_some_and(|finding| finding.standing() == Standing::Ours) => Group::Finding,
            (Some(Kind::Entry) | None, _) => Group::History,
        }
    }

    pub(super) fn row(&self) -> Row {
        let (title, tickets) = match &self.card {
            Some(card) => (&*card.title, card.tickets.clone()),
            None => {
                let ticket = self.finding.and_then(Finding::reported_in).map(str::to_owned);
                (
                    self.known.map_or(self.name, |known| &known.title),
                    Vec::from_iter(ticket),
                )
            }
        };
        let of_card = self.card.as_ref().map(|card| card.affected.clone());
        let of_finding = self.finding.map(Finding::releases_text);
        Row {
            name: self.name,
            title: self
                .finding
                .map_or_else(|| sentence_case(title), |finding| finding.account().title.to_owned()),
            korean_title: self
                .finding
                .and_then(Finding::korean_account)
                .map(|account| account.title),
            tickets,
            group: self.group(),
            affected: of_finding.or(of_card),
            releases: self.releases(),
            is_complete: self.card.is_some() || self.finding.is_some_and(Finding::has_all_releases),
            rank: self.finding.and_then(|finding| finding.rank),
            has_trace: self.trace.is_some(),
            description: self.description(),
        }
    }

    /// Returns the presets of the releases that are known to have it. Without a card, the release of its trace is one of them.
    pub(super) fn releases(&self) -> Vec<&'static str> {
        if self.is_mistake_of_model() {
            return Vec::new();
        }
        let presets = releases().map(|preset| preset.name);
        if let Some(card) = &self.card {
            let is_named = |preset: &&str| card.releases.iter().any(|range| range.contains(preset));
            return presets.filter(is_named).collect();
        }
        let traced = self.trace().map(|trace| trace.header.preset).unwrap_or_default();
        let of_finding = self.finding.map(Finding::presets).unwrap_or_default();
        let has_it = |preset: &&str| *preset == traced || of_finding.contains(preset);
        presets.filter(has_it).collect()
    }

    /// Returns the sentences below the title.
    pub(super) fn summary(&self) -> Option<&'static str> {
        let of_finding = self.finding.map(|finding| finding.account().summary);
        of_finding.or_else(|| embedded_opening(self.name))
    }

    /// Returns the path of its whole description in the repository.
    fn description(&self) -> String {
        match (self.finding, self.known.filter(|_| self.card.is_none())) {
            (Some(finding), _) => finding.page(),
            (None, Some(known)) => known.page.clone(),
            (None, None) => format!("{}/{}/story.md", scenarios::bugs::FOLDER, self.name),
        }
    }
}

/// Begins a title with a capital letter, unless its first word is the name of a setting.
fn sentence_case(title: &str) -> String {
    let first_word = title.split(' ').next().unwrap_or_default();
    match first_word.contains(['.', '=', '_']) {
        true => title.to_owned(),
        false => capitalized(verbatim(title)).en,
    }
}
