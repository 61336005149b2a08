//! Reduces a trace to the few lines that give it back.
//!
//! The lines begin as the faults alone. If a search does not find the outcome from them, they get the next most telling kind of step,
//! and so on. Then each line is removed that the search does not miss, except those that tell the bug: the write, the decisive step and the harm.

use models::Kafka;
use models::config::TimeModel;
use models::rules::{RELEASES, plane};
use sim_core::Scratch;
use sim_core::trace::Decision;
use sim_explain::stream::View;
use sim_formats::build::ClusterSetup;
use sim_formats::preset::of_release;
use sim_formats::scenario::changes::switch_of;
use sim_formats::scenario::load::to_ron;
use sim_formats::scenario::schema::{Acks, Client, Control, Expectation, Faults, Scenario};
use sim_formats::trace::TraceFile;
use sim_text::input::diagnostic::{Diagnostic, Kind};
use sim_tools::tools::KafkaRelease;

use crate::describe::{ACTS_AS_LEADER, APPENDS, Describer, IS_ACKNOWLEDGED, TRUNCATES, Weight};
use crate::file::Steps;
use crate::grammar::{RECORDS_MAX, record_number};
use crate::header::log_dirs;
use crate::pattern::listed;
use crate::reader::Scenarios;
use crate::roles::first_partition;
use crate::search::{Leeway, Searcher, Stage, decide, find, walk};

/// The numbers of steps that the search may try for the first lines, at first and if that fails. They are well below the limit of a
/// play, so that the file survives a change of the model.
const FIRST_SEARCHES: [u64; 2] = [30_000, 150_000];
/// More lines than these are worth longer searches.
const LINES_FEW: usize = 12;
/// The number of steps that it may always try without one of them.
const SHORT_SEARCH: u64 = 3_000;
/// The kinds of steps, the least telling one first.
const WEIGHTS: [Weight; 5] = [
    Weight::Background,
    Weight::Traffic,
    Weight::Replication,
    Weight::Decision,
    Weight::Fault,
];
/// The length of the longest trace.
const TRACE_STEPS_MAX: usize = 190;

/// Returns the text of a file of steps with the loss and the violation of a trace, or else with its last leader, ISR and logs.
///
/// # Errors
/// Fails for a trace with a clock, for a long one, and for one that the sentences cannot give back.
pub fn steps_of(trace: &TraceFile, scenarios: Scenarios<'_>) -> Result<String, Box<Diagnostic>> {
    let mut decisions = trace.decisions();
    if trace.pace() == TimeModel::Clock {
        return Err(refuse(
            "steps have no clock, and this trace has one",
            "`--to kafka-cli` prints its commands",
        ));
    }
    let built = trace.built()?;
    let stage = Stage::new(&built);
    let violated = trace.header.violated.as_ref();
    let loss = first_loss(&stage, &decisions);
    let last_step = violated.map(|it| it.step).max(loss.as_ref().map(|(step, _)| *step));
    decisions.truncate(last_step.unwrap_or(usize::MAX));
    if decisions.len() > TRACE_STEPS_MAX {
        let message = format!("a trace for a steps file can have at most {TRACE_STEPS_MAX} steps");
        return Err(refuse(&message, "`sim shrink` makes it shorter"));
    }
    // The plain search is quicker. The search of a play is the last resort, because it also finds long races.
    let headers = headers(&trace.scenario, scenarios);
    let attempts = [find as Searcher, decide].map(|search| headers.iter().cloned().map(move |it| (search, it)));
    for (search, (header, has_client_names)) in attempts.into_iter().flatten() {
        let describer = Describer {
            scenario: &trace.scenario,
            has_client_names,
            story_about: None,
        };
        let mut lines = Vec::new();
        let last = walk(&stage, &decisions, &mut Scratch::default(), |step| {
            lines.push(describer.describe(step));
            true
        });
        let Some((world, history)) = last else { break };
        let of_loss = loss.iter().map(|(_, record)| format!("{record} is lost"));
        let mut expectations: Vec<String> = of_loss
            .chain(violated.map(|it| format!("{} is violated", it.property)))
            .collect();
        if expectations.is_empty() {
            expectations = last_state(&stage.view(&world, &history));
        }
        let record = loss.as_ref().map(|(_, record)| record).or(violated.map(|it| &it.about));
        let telling = record
            .map(|record| telling_steps(&lines, record, violated.map(|it| it.step)))
            .unwrap_or_default();
        for (leeway, kept) in [(Leeway::Strict, &telling[..]), (Leeway::Lenient, &[])] {
            let mut draft = Draft {
                header: header.clone(),
                lines: weighted(&lines, kept),
                expectations: expectations.clone(),
                leeway,
                search,
                scenarios,
            };
            if draft.reduce().is_some() {
                let draft = violated
                    .filter(|_| loss.is_none())
                    .and_then(|it| draft.with_loss(&it.property, &it.about))
                    .unwrap_or(draft);
                let older = (!has_client_names)
                    .then(|| draft.in_old_release(&trace.scenario))
                    .flatten();
                return Ok(older.unwrap_or(draft).text());
            }
        }
    }
    Err(refuse(
        "no steps file gives this trace back",
        "`sim replay` prints its steps",
    ))
}

/// Returns a sentence for each step of a run that is a fault, the end of one, or a command of an operator. A story about a
/// record has plainer words than a file.
pub fn fault_sentences(
    scenario: &Scenario,
    built: &ClusterSetup,
    decisions: &[Decision<Kafka>],
    story_about: Option<&str>,
) -> Vec<Option<String>> {
    let describer = Describer {
        scenario,
        has_client_names: false,
        story_about,
    };
    let mut sentences = Vec::new();
    walk(&Stage::new(built), decisions, &mut Scratch::default(), |step| {
        let of_fault = describer.describe(step).filter(|(weight, _)| *weight == Weight::Fault);
        sentences.push(of_fault.map(|(_, sentence)| sentence));
        true
    });
    sentences
}

/// Returns the record that is lost at the end of a run, with the step from which on it is.
fn first_loss(stage: &Stage<'_>, decisions: &[Decision<Kafka>]) -> Option<(usize, String)> {
    let names: Vec<String> = (1..=RECORDS_MAX).map(|number| format!("m{number}")).collect();
    let (mut loss, mut count) = (None::<(usize, String)>, 0);
    walk(stage, decisions, &mut Scratch::default(), |step| {
        count += 1;
        let lost = names.iter().find(|name| step.after.is_lost(name));
        loss = lost.map(|name| {
            loss.take()
                .filter(|(_, known)| known == name)
                .unwrap_or((count, name.clone()))
        });
        count <= TRACE_STEPS_MAX
    })?;
    loss
}

/// Returns the positions of the steps by which a reader knows a bug: what happens to its record, the last new leader, and the step
/// of the violation.
fn telling_steps(lines: &[Option<(Weight, String)>], record: &str, violating: Option<usize>) -> Vec<usize> {
    let ending = |end: String| {
        (0..lines.len()).filter(move |at| lines[*at].as_ref().is_some_and(|(_, text)| text.ends_with(&end)))
    };
    let write = ending(format!("{record} {IS_ACKNOWLEDGED}"))
        .chain(ending(format!("{APPENDS} {record}")))
        .next();
    let leader = ending(ACTS_AS_LEADER.to_owned())
        .next_back()
        .filter(|_| write.is_some());
    let is_worth_a_line = |at: &usize| {
        lines
            .get(*at)
            .and_then(Option::as_ref)
            .is_some_and(|(weight, _)| *weight >= Weight::Replication)
    };
    let decisive = violating.and_then(|step| step.checked_sub(1)).filter(is_worth_a_line);
    [write, leader, decisive]
        .into_iter()
        .flatten()
        .chain(ending(format!("{TRUNCATES} {record}")))
        .collect()
}

#[derive(Clone)]
struct Draft<'d> {
    leeway: Leeway,
    search: Searcher,
    header: String,
    lines: Vec<(Weight, String)>,
    expectations: Vec<String>,
    scenarios: Scenarios<'d>,
}

impl Draft<'_> {
    fn reduce(&mut self) -> Option<()> {
        let all = std::mem::take(&mut self.lines);
        let effort = FIRST_SEARCHES
            .into_iter()
            .find_map(|limit| self.start_with(&all, limit))?;
        self.remove_lines(SHORT_SEARCH.max(2 * effort));
        if self.lines.len() > LINES_FEW {
            self.remove_lines(FIRST_SEARCHES[0].max(effort));
        }
        Some(())
    }

    /// Adds the loss that a property has announced, which shows only when the next leader has taken over.
    fn with_loss(&self, property: &str, record: &str) -> Option<Self> {
        let mut draft = (property.ends_with("-loss") && record_number(record).is_some()).then(|| self.clone())?;
        draft.expectations.insert(0, format!("{record} is lost"));
        draft.effort(FIRST_SEARCHES[0]).map(|_| draft)
    }

    /// Returns the same lines under the newest release that has the old rules of the switches by itself, if they need those rules there.
    fn in_old_release(&self, scenario: &Scenario) -> Option<Self> {
        const UNCLEAN: &str = "unclean.leader.election.enable";
        let stock = |preset: &str| Scenario {
            preset: preset.to_owned(),
            switches: Default::default(),
            ..scenario.clone()
        };
        let usual = stock(&scenario.preset);
        let earlier = RELEASES
            .iter()
            .map(|it| it.preset.name)
            .take_while(|name| *name != scenario.preset);
        let with_old_rules = earlier.map(|name| {
            let (old, mut switches) = (stock(name), Vec::from_iter(scenario.switches.keys()));
            switches.retain(|it| {
                switch_of(&old, it) == switch_of(scenario, it) && switch_of(&usual, it) != switch_of(scenario, it)
            });
            (old, switches)
        });
        let (mut old, built_in) = with_old_rules
            .max_by_key(|(_, switches)| switches.len())
            .filter(|(_, it)| !it.is_empty())?;
        old.switches = scenario.switches.clone();
        old.switches.retain(|switch, _| !built_in.contains(&switch));
        // With the other control plane, a switch that is left may mean something else.
        if plane(&old.preset) != plane(&scenario.preset)
            && old
                .switches
                .keys()
                .any(|it| switch_of(&stock(&old.preset), it) != switch_of(&old, it))
        {
            return None;
        }
        let has_unclean = old.topics.iter().any(|topic| topic.config.contains_key(UNCLEAN));
        // Before 0.11, unclean elections were on by default.
        if !has_unclean && KafkaRelease::version_of_preset(&old.preset).is_some_and(|version| version < (0, 11)) {
            old.set(UNCLEAN, "false").then_some(())?;
        }
        let draft = Self {
            header: plain_header(&old)?,
            ..self.clone()
        };
        let effort = draft.effort(FIRST_SEARCHES[1])?;
        // With the fix, the lines must not reach the same harm through another bug of that release.
        let mut control = draft.clone();
        for switch in built_in {
            control.header += &format!(", {switch}={}", switch_of(&usual, switch)?);
        }
        control
            .effort(FIRST_SEARCHES[0].max(2 * effort))
            .is_none()
            .then_some(draft)
    }

    /// Takes as few kinds of lines as the search needs, and returns its effort.
    fn start_with(&mut self, all: &[(Weight, String)], steps_max: u64) -> Option<u64> {
        let mut count = None;
        WEIGHTS.into_iter().rev().find_map(|least| {
            self.lines = all.iter().filter(|(weight, _)| *weight >= least).cloned().collect();
            let has_new_lines = count.replace(self.lines.len()) != Some(self.lines.len());
            has_new_lines.then(|| self.effort(steps_max)).flatten()
        })
    }

    fn remove_lines(&mut self, steps_max: u64) {
        loop {
            let length = self.lines.len();
            for weight in WEIGHTS {
                for at in (0..self.lines.len()).rev() {
                    if self.lines[at].0 == weight {
                        let line = self.lines.remove(at);
                        if self.effort(steps_max).is_none() {
                            self.lines.insert(at, line);
                        }
                    }
                }
            }
            if self.lines.len() == length {
                return;
            }
        }
    }

    fn effort(&self, steps_max: u64) -> Option<u64> {
        Steps::parse("-", &self.text(), self.scenarios)
            .ok()?
            .effort(self.search, self.leeway, steps_max)
    }

    fn text(&self) -> String {
        let lines = (1..)
            .zip(&self.lines)
            .map(|(number, (_, text))| format!("{number}. {text}\n"));
        let expectations = self.expectations.iter().map(|text| format!("expect: {text}\n"));
        format!("{}\n\n{}", self.header, lines.chain(expectations).collect::<String>())
    }
}

/// Returns one condition for the leader, the ISR and the logs of the first partition.
fn last_state(view: &View<'_, '_>) -> Vec<String> {
    let Some((partition, decision)) = first_partition(view).and_then(|it| Some((it, view.decision(it)?))) else {
        return Vec::new();
    };
    let leader = view.leader(partition).map(|id| format!("broker {id} is the leader"));
    let logs = decision.replicas.iter().filter_map(|id| {
        let names: Vec<String> = view
            .log(*id, partition)?
            .appended
            .into_iter()
            .map(|record| record.name)
            .collect();
        let has_names =
            names.len() <= RECORDS_MAX as usize / 4 && names.iter().all(|name| record_number(name).is_some());
        has_names.then(|| format!("the log of broker {id} is {}", listed(&names)))
    });
    leader
        .into_iter()
        .chain([format!("the ISR is {}", listed(&decision.isr))])
        .chain(logs)
        .collect()
}

/// Returns the headers for a cluster, the most readable one first. Each says whether the lines can name its clients.
fn headers(scenario: &Scenario, scenarios: Scenarios<'_>) -> Vec<(String, bool)> {
    let is_same = |header: &String, has_clients: bool| {
        let parsed = Steps::parse("-", &format!("{header}\nthe cluster settles"), scenarios);
        parsed.is_ok_and(|steps| bare(&steps.scenario, has_clients) == bare(scenario, has_clients))
    };
    let plain = plain_header(scenario).filter(|header| is_same(header, false));
    let named = format!("scenario {}", scenario.name);
    let named = [named.clone(), format!("{named}, {}", release(scenario))].into_iter();
    let named = named.into_iter().find(|header| is_same(header, true));
    let whole = Scenario {
        name: scenario.name.clone(),
        faults: Faults {
            admin: scenario.faults.admin.clone(),
            ..Faults::default()
        },
        ..bare(scenario, true)
    };
    let inline = format!("scenario {}", to_ron(&whole).trim_end());
    let with_clients = named.into_iter().chain([inline]).map(|header| (header, true));
    plain
        .map(|header| (header, false))
        .into_iter()
        .chain(with_clients)
        .collect()
}

/// Returns a scenario without the fields that do not change its runs.
fn bare(scenario: &Scenario, has_clients: bool) -> Scenario {
    Scenario {
        name: String::new(),
        about: None,
        clients: if has_clients {
            scenario.clients.clone()
        } else {
            Vec::new()
        },
        faults: Faults::default(),
        clock: None,
        properties: Vec::new(),
        omit: Vec::new(),
        witnesses: Vec::new(),
        expect: Expectation::default(),
        ..scenario.clone()
    }
}

fn release(scenario: &Scenario) -> String {
    let (plane, version) = scenario.preset.split_once('-').unwrap_or_default();
    let version = scenario.exact_version().unwrap_or(version);
    match of_release(version, None) {
        Ok(Some(preset)) if preset == scenario.preset => format!("kafka {version}"),
        Ok(Some(_)) => format!("kafka {plane}-{version}"),
        _ => format!("kafka {}", scenario.preset),
    }
}

/// Returns the header without a scenario, if the cluster has only plain producers and consumers.
fn plain_header(scenario: &Scenario) -> Option<String> {
    let mut parts = vec![release(scenario), format!("brokers {}", listed(&scenario.brokers))];
    match &scenario.control {
        Control::Kraft { controllers } if controllers.len() > 1 => {
            parts.push(format!("controllers {}", listed(controllers)))
        }
        Control::ZooKeeper { .. } if !scenario.preset.starts_with("zk-") => parts.push("with ZooKeeper".to_owned()),
        Control::Kraft { .. } | Control::KraftCombined { .. } | Control::ZooKeeper { .. } => {}
    }
    let topic = scenario.topics.first()?;
    let rows = topic.assignment.as_ref()?;
    if rows[..] != [scenario.brokers.clone()] {
        parts.extend(rows.iter().map(|row| format!("replicas {}", listed(row))));
    }
    let settings = topic.config.iter().chain(&scenario.settings).chain(&scenario.switches);
    parts.extend(settings.map(|(key, value)| {
        let setting = format!("{key}={value}");
        match setting.split(',').count() as u32 {
            count @ 2.. if setting == log_dirs(count) => format!("{count} log directories"),
            _ => setting,
        }
    }));
    for client in &scenario.clients {
        let Client::Producer {
            acks,
            retries,
            idempotent: None,
            batch: None,
            ..
        } = client
        else {
            return None;
        };
        let acks = (*acks != Acks::All).then(|| format!("acks={}", u8::from(*acks == Acks::One)));
        let retries = retries
            .filter(|retries| *retries > 0)
            .map(|retries| format!("retries={retries}"));
        let new: Vec<String> = acks
            .into_iter()
            .chain(retries)
            .filter(|part| !parts.contains(part))
            .collect();
        parts.extend(new);
    }
    Some(parts.join(", "))
}

/// Returns the lines of the steps that have one. Those at these positions tell the bug.
fn weighted(lines: &[Option<(Weight, String)>], telling: &[usize]) -> Vec<(Weight, String)> {
    let numbered = lines
        .iter()
        .enumerate()
        .filter_map(|(at, line)| Some((at, line.clone()?)));
    numbered
        .map(|(at, (weight, text))| (if telling.contains(&at) { Weight::Telling } else { weight }, text))
        .collect()
}

fn refuse(message: &str, help: &str) -> Box<Diagnostic> {
    Box::new(Diagnostic::error(Kind::Usage, message.to_owned()).help(help.to_owned()))
}
