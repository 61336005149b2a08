//! Derives the requests of groups and transactions for the trace of a play, and explains a violation with them.
//!
//! A trace has the scenario and the seed of its play. If this build plays them with the steps of the trace, the clients of
//! that play are those of the trace.

use std::collections::{BTreeMap, BTreeSet};

use checker::losses::{Fate, Missing};
use checker::watch::Violation;
use models::config::TRANSACTION_STATE;
use models::terms::ids::RecordId;
use sim_explain::causality::{Causality, Finding, Paragraph, explain};
use sim_explain::narrate::{ReplayedTrace, short};
use sim_formats::build::ClusterSetup;
use sim_formats::internal_topics::GROUP_OFFSETS;
use sim_formats::trace::{Reach, TraceFile, Violated};

use super::Player;
use super::repeat::{from_beginning, has_steps};
use crate::Cluster;
use crate::exchanges::{Exchange, Moment, READS, RequestKind};
use crate::guide::Observer;
use crate::journal::{ClientActivity, Journal};

/// The maximum number of requests and events in an explanation. The earliest ones are left out.
const PARAGRAPHS_MAX: usize = 16;

/// The work of groups and transactions between the steps of a trace.
#[derive(Clone, Debug)]
pub struct ClientLog {
    /// All attempts of requests, in the order in which they were sent.
    pub exchanges: Vec<Exchange>,
    /// The events at clients and coordinators, as `sim run` prints them.
    pub lines: Vec<(Moment, String)>,
    /// The first violation of each property, with its step.
    pub violations: Vec<(usize, Violation)>,
    /// The acknowledged records that are gone at the end, each with its partition and its value.
    gone: Vec<(RecordId, String, String)>,
}

/// Decides whether a trace reproduces on this build. Also returns its clients, if it is the trace of a play with them.
pub fn reproduce(trace: &TraceFile, built: &ClusterSetup) -> (Reach, Option<ClientLog>) {
    let clients = ClientLog::of(trace, built);
    let of_play = clients.as_ref().map_or(&[][..], |log| &log.violations);
    let reach = trace.reach(built, of_play);
    let has_all_steps = reach.steps() == trace.steps.len();
    if !has_all_steps {
        return (reach, None);
    }
    (reach, clients)
}

impl ClientLog {
    /// Plays the scenario of a trace. Returns `None` without groups and transactions, or if the play has other steps.
    pub fn of(trace: &TraceFile, built: &ClusterSetup) -> Option<Self> {
        built.topic(GROUP_OFFSETS).or(built.topic(TRANSACTION_STATE))?;
        let whole = trace.scenario.resumed.as_ref().and_then(|_| from_beginning(trace));
        let (trace, built) = whole.as_ref().map_or((trace, built), |(trace, built)| (trace, built));
        let mut player = Player::of_trace(trace, built)?;
        player.cluster.guide_mut().collect_client_activity();
        player.play();
        let gone = gone(&player.cluster);
        let (run, _) = player.cluster.finish();
        if !has_steps(trace, &run.history.decisions) {
            return None;
        }
        let ClientActivity { exchanges, lines } = run.client_activity?;
        let mut violations = run.violations;
        for (step, _) in &mut violations {
            *step = step.saturating_sub(trace.header.after_steps);
        }
        Some(Self {
            exchanges,
            lines,
            violations,
            gone,
        })
    }

    /// Returns the requests, responses and events that follow each step. Heartbeats that succeed are left out, unless `is_whole`.
    pub fn by_step(&self, is_whole: bool) -> BTreeMap<usize, Vec<String>> {
        let mut all = self.lines.clone();
        for one in &self.exchanges {
            let has_failed = one.response.as_ref().is_some_and(|response| !response.is_success);
            if is_whole || one.kind != RequestKind::Heartbeat || has_failed {
                let (client, broker, subject) = (&one.client, one.broker, &one.subject);
                let request = format!("{client} -> broker {broker}, for {subject}: {}", one.request);
                all.push((one.sent, request));
                if let Some(got) = &one.response {
                    let response = format!("broker {broker} -> {client}, for {subject}: {}", got.text);
                    all.push((got.at, response));
                }
            }
        }
        all.sort_by_key(|(moment, _)| *moment);
        let mut steps: BTreeMap<usize, Vec<String>> = BTreeMap::new();
        for (moment, text) in all {
            // The events before the first step are shown with it.
            steps.entry(moment.step.max(1)).or_default().push(text);
        }
        steps
    }

    /// Returns the group or the `transactional.id` that a violation is about.
    pub fn subject(&self, violated: &Violated) -> Option<&str> {
        let own = self.exchanges.iter().find(|one| one.subject == violated.about);
        let found = own.or_else(|| self.naming(violated).map(|at| &self.exchanges[at]));
        found.map(|one| one.subject.as_str())
    }

    /// Returns the index of the last request before a violation that names its record or its partition.
    fn naming(&self, violated: &Violated) -> Option<usize> {
        let is_write = |one: &Exchange| one.request.starts_with("Produce") && has_word(&one.request, &violated.about);
        let mut all = self.exchanges.iter();
        all.rposition(|one| one.sent.step <= violated.step && is_write(one))
    }

    /// Explains a violation: the promises to its clients, the faults, and the responses after them. Adds the history of a lost record.
    pub fn explain(&self, violated: &Violated, replayed: &ReplayedTrace<'_>, causality: &Causality) -> Vec<Paragraph> {
        let subject = self.subject(violated).unwrap_or(&violated.about);
        let config = replayed.config();
        let mut names = config.all_partitions().map(|one| config.partition_name(one));
        let partition = names.find(|name| has_word(&violated.reason, name)).unwrap_or_default();
        let faults = replayed.steps().iter().filter(|step| step.is_fault());
        let faults: Vec<usize> = faults
            .map(|step| step.number)
            .filter(|step| *step <= violated.step)
            .collect();
        let mut events = self.events(violated, (subject, &partition), &faults);
        events.sort_by_key(|(moment, ..)| *moment);
        let shown = events.split_off(events.len().saturating_sub(PARAGRAPHS_MAX));
        let of_faults = faults.iter().filter_map(|step| replayed.step(*step));
        let mut all: Vec<Paragraph> = of_faults
            .map(|step| paragraph("fault", step.number, short(replayed, step)))
            .collect();
        for (at, label, words) in shown {
            all.push(paragraph(label, at.step, words));
        }
        all.sort_by_key(|paragraph| paragraph.step);
        all.push(paragraph("violated", violated.step, violated.reason.clone()));
        if let Some((record, place, value)) = self.lost(violated, (subject, &partition)) {
            let finding = Finding {
                property: "no-committed-loss".to_owned(),
                about: record.to_string(),
            };
            let explanation = explain(replayed, causality, &finding, violated.step);
            let promised = explanation.loss.as_ref().map(|loss| loss.promised_in());
            if promised.is_some_and(|step| step <= violated.step) {
                let words = format!("{place} has lost {record}, which is `{value}`:");
                all.push(Paragraph {
                    label: "record",
                    step: None,
                    words,
                });
                all.extend(explanation.paragraphs(replayed));
            }
        }
        all
    }

    /// Selects the events and requests of a subject up to a violation. Of the commits between two faults, only the last one counts.
    fn events(
        &self,
        violated: &Violated,
        (subject, partition): (&str, &str),
        faults: &[usize],
    ) -> Vec<(Moment, &'static str, String)> {
        let written = self.naming(violated).filter(|_| subject != violated.about);
        let own = self.exchanges[written.unwrap_or(0)..].iter();
        let own = own.filter(|one| one.subject == subject);
        let (mut promises, mut errors, mut events) = (BTreeMap::new(), BTreeSet::new(), Vec::new());
        for (at, one) in own.enumerate() {
            let Some(got) = one.response.as_ref().filter(|got| got.at.step <= violated.step) else {
                continue;
            };
            let words = format!(
                "{} sent {} to broker {}, and got {}.",
                one.client, one.request, one.broker, got.text
            );
            let period = faults.partition_point(|fault| *fault <= got.at.step);
            match one.kind {
                _ if written.is_some() && at == 0 => events.push((got.at, "written", words)),
                _ if !got.is_success && errors.insert((period, &one.client, &got.text)) => {
                    events.push((got.at, "failed", words));
                }
                _ if !got.is_success => {}
                RequestKind::Commit if written.is_some() => {
                    promises.entry(0).or_insert((got.at, "confirmed", words));
                }
                RequestKind::Commit if has_word(&one.request, partition) => {
                    promises.insert(period, (got.at, "confirmed", words));
                }
                RequestKind::Fetch if has_word(&got.text, partition) => events.push((got.at, "asked", words)),
                RequestKind::Commit | RequestKind::Fetch | RequestKind::Heartbeat | RequestKind::Other => {}
            }
        }
        let own = self.exchanges.iter().filter(|one| one.subject == subject);
        let names: BTreeSet<&str> = own.map(|one| one.client.as_str()).chain([subject]).collect();
        let is_poll = |text: &str| text.contains(&format!(": {READS} "));
        let is_own = |(at, text): &&(Moment, String)| {
            let is_about_others = is_poll(text) && !has_word(text, partition);
            at.step <= violated.step && !is_about_others && names.iter().any(|name| has_word(text, name))
        };
        let mut lines: Vec<&(Moment, String)> = self.lines.iter().filter(is_own).collect();
        lines.dedup_by(|later, first| is_poll(&later.1) && is_poll(&first.1));
        events.extend(lines.into_iter().map(|(at, text)| (*at, "client", text.clone())));
        events.into_iter().chain(promises.into_values()).collect()
    }

    /// Returns the lost record that is closest to a violation: the record itself, the commit of its partition, or another entry.
    fn lost(&self, violated: &Violated, (subject, partition): (&str, &str)) -> Option<&(RecordId, String, String)> {
        let closeness = |(_, place, value): &(RecordId, String, String)| match has_word(value, subject) {
            _ if *value == violated.about => 4,
            true if has_word(value, partition) => 3,
            _ if place == partition => 2,
            is_own => u8::from(is_own),
        };
        let close = self.gone.iter().filter(|one| closeness(one) > 0);
        close.max_by_key(|one| (closeness(one), one.0))
    }
}

fn gone<'c>(cluster: &Cluster<'c, Journal<'c, '_>>) -> Vec<(RecordId, String, String)> {
    let world = cluster.world();
    let journal = cluster.guide();
    let describe = |one: Missing| {
        let value = journal.record_value(one.record);
        (one.record, world.config().partition_name(one.partition), value)
    };
    let missing = journal
        .acknowledged()
        .into_iter()
        .flat_map(|records| records.missing(world));
    missing
        .filter(|one| matches!(one.fate, Fate::Gone { .. }))
        .map(describe)
        .collect()
}

fn paragraph(label: &'static str, step: usize, words: String) -> Paragraph {
    let step = Some(step);
    Paragraph { label, step, words }
}

/// Returns true if the text has this name, and no letter, digit, `_` or `-` touches it.
pub fn has_word(text: &str, name: &str) -> bool {
    let continues = |letter: Option<char>| letter.is_some_and(|one| one.is_alphanumeric() || "_-".contains(one));
    let stands_alone =
        |at: usize| !continues(text[..at].chars().next_back()) && !continues(text[at + name.len()..].chars().next());
    !name.is_empty() && text.match_indices(name).any(|(at, _)| stands_alone(at))
}
