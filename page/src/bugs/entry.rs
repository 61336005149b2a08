//! Joins the catalogue of bugs, the known defects, the findings and the embedded traces into one list.

use models::rules::releases;
use scenarios::bugs::card::{Card, Kind};
use scenarios::bugs::{embedded_card, embedded_opening};
use scenarios::builtin::{current_name, traces};
use scenarios::findings::{self, Finding};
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

/// A bug or a finding. It has a card, an entry among the known defects, or both.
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
    /// Whether it has a page. Otherwise the list refers to its description.
    has_trace: bool,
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

    /// Returns the entry with this name, if it has a trace.
    pub(super) fn named(name: &str) -> Option<Self> {
        let (name, _) = traces().find(|(own, _)| *own == name || *own == current_name(name))?;
        Self::new(name)
    }

    fn new(name: &'static str) -> Option<Self> {
        let card = embedded_card(name);
        let known = known::all().iter().find(|known| known.name == name);
        (card.is_some() || known.is_some()).then(|| Self {
            name,
            card,
            known,
            finding: Finding::named(name),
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
            .is_some_and(|finding| finding.has_all_releases() && finding.presets().is_empty())
    }

    pub(super) fn group(&self) -> Group {
        match (self.card.as_ref().map(|card| &card.kind), self.known) {
            (Some(Kind::Mutation), _) => Group::Weakened,
            _ if self.is_mistake_of_model() => Group::Weakened,
            (Some(Kind::Accepted(_)), _) => Group::Accepted,
            (_, Some(known)) if known.kind != KnownKind::Defect => Group::Accepted,
            _ if self.finding.is_some_and(|finding| finding.own_ticket().is_none()) => Group::Finding,
            (Some(Kind::Entry) | None, _) => Group::History,
        }
    }

    pub(super) fn row(&self) -> Row {
        let (title, tickets) = match &self.card {
            Some(card) => (&*card.title, card.tickets.clone()),
            None => {
                let ticket = self.finding.and_then(Finding::own_ticket).map(str::to_owned);
                (
                    self.known.map_or(self.name, |known| &known.title),
                    Vec::from_iter(ticket),
                )
            }
        };
        let of_card = self.card.as_ref().map(|card| card.affected.clone());
        let of_finding = || self.finding.map(Finding::releases_text);
        Row {
            name: self.name,
            title: sentence_case(title),
            tickets,
            group: self.group(),
            affected: of_card.or_else(of_finding),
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

    /// Returns the sentences below the title. The story of a finding only refers to its page, so a finding has its long title.
    pub(super) fn summary(&self) -> Option<String> {
        self.card.as_ref()?;
        match self.known.filter(|_| self.group() == Group::Finding) {
            Some(known) => Some(sentence_case(&known.title) + "."),
            None => embedded_opening(self.name).map(without_links),
        }
    }

    /// Returns the path of its whole description in the repository.
    fn description(&self) -> String {
        match self
            .known
            .filter(|_| self.card.is_none() || self.group() == Group::Finding)
        {
            Some(known) => known.page.clone(),
            None => format!("{}/{}/story.md", scenarios::bugs::FOLDER, self.name),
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

/// Replaces each link in Markdown by its text.
fn without_links(markdown: &str) -> String {
    let (mut plain, mut rest) = (String::new(), markdown);
    while let Some((before, target)) = rest.split_once("](") {
        let (outside, text) = before.rsplit_once('[').unwrap_or((before, ""));
        plain.extend([outside, text]);
        rest = target.split_once(')').map_or("", |(_, after)| after);
    }
    plain + rest
}
