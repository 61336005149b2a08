//! Parses the text of a trace file, or reports its problem.

use std::collections::BTreeMap;
use std::fmt;

use models::Kafka;
use ron::error::SpannedError;
use ron::value::RawValue;
use serde::de::{self, IgnoredAny, MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use sim_core::trace::Decision;
use sim_core::{Action, Digest};
use sim_text::encoding;
use sim_text::input::diagnostic::{Diagnostic, Kind, Severity};
use sim_text::input::messages as say;
use sim_text::input::outline::{Flaw, Outline};
use sim_text::input::quote::quoted;
use sim_text::input::source::{Source, pointed};
use sim_text::input::text::Text;

use super::{
    FORMAT_VERSION, Header, KAFKA_ORDER_REVISION, LOCK_STEP_REVISION, RACK_AWARE_REVISION, Replay, TraceFile,
    TraceStep, UNCLEAN_DEFAULT_REVISION, Violated, WHOLE_SERVERS_REVISION,
};
use crate::build::{ClusterSetup, names, order_decides_placement, racks_decide_placement};
use crate::fixes::version::first_of;
use crate::scenario::config_value::ConfigValue;
use crate::scenario::control_characters::control_character;
use crate::scenario::explain::bytes_of;
use crate::scenario::load::{check, check_names};
use crate::scenario::ron_options;
use crate::scenario::schema::{Clock, Scenario};
use crate::scenario::syntax::explain_flaw;

/// Fields of a trace file.
const FIELDS: &[&str] = &[
    "format",
    "build",
    "rules_revision",
    "preset",
    "seed",
    "clock",
    "parent",
    "why",
    "violated",
    "labels",
    "scenario",
    "steps",
];

/// Maximum size of a trace file in bytes.
pub const FILE_BYTES_MAX: usize = 64 << 20;

impl TraceFile {
    /// Parses the text of a trace file. `file` is its name for messages.
    ///
    /// # Errors
    /// Fails if the text is no trace, has another format, or if this build cannot simulate its scenario.
    pub fn parse(file: &str, text: &str) -> Result<TraceFile, Box<Diagnostic>> {
        if text.len() > FILE_BYTES_MAX {
            return Err(wrong(file, "the file is too large for a trace"));
        }
        let text = &*encoding::ron(file, Kind::Trace, text)?;
        let Format(format) = ron_options()
            .from_str(text)
            .map_err(|why| unreadable(file, text, &why))?;
        if format != FORMAT_VERSION {
            let sentence = format!("written by format {format}, this build reads {FORMAT_VERSION}");
            let problem = wrong(file, &sentence);
            return Err(if format > FORMAT_VERSION {
                Box::new(problem.help("use the newer sim"))
            } else {
                problem
            });
        }
        let Whole(mut trace) = ron_options()
            .from_str(text)
            .map_err(|why| unreadable(file, text, &why))?;
        if let Some(problem) = check(&trace.scenario, &names())
            .into_iter()
            .find(|p| p.severity == Severity::Error)
        {
            return Err(in_scenario(file, problem));
        }
        if let Some(problem) = check_names(&trace.scenario) {
            return Err(in_scenario(file, problem));
        }
        if let Some(sentence) = control_character_in(&trace) {
            let problem = Diagnostic::error(Kind::Trace, sentence).in_file(file);
            return Err(Box::new(problem.help(&say::HELP_CONTROL)));
        }
        if trace.header.rules_revision < RACK_AWARE_REVISION && racks_decide_placement(&trace.scenario) {
            trace.scenario.ignore_racks_in_placement();
        }
        if trace.header.rules_revision < KAFKA_ORDER_REVISION && order_decides_placement(&trace.scenario) {
            trace.scenario.keep_fixed_placement(trace.header.seed);
        }
        if trace.header.rules_revision < UNCLEAN_DEFAULT_REVISION {
            trace.scenario.keep_earlier_defaults();
        }
        let built = trace.built().map_err(|problem| in_scenario(file, *problem))?;
        if trace.header.rules_revision < LOCK_STEP_REVISION {
            trace.keep_earlier_model_if_needed(&built);
        }
        trace.keep_uncorrected_rules(&built);
        Ok(trace)
    }

    /// Turns back the fewest rules that were corrected after the trace was saved, if the steps need that.
    fn keep_uncorrected_rules(&mut self, built: &ClusterSetup) {
        let config = &built.config;
        let has_transactions = config
            .coordination
            .iter()
            .any(|clients| !clients.transactions.is_empty());
        let has_idempotence = config.senders.values().any(|sender| sender.settings.idempotent);
        let has_directories = config.has_zookeeper() && config.disks.directories > 1;
        let mut rules = Vec::new();
        if self.header.rules_revision < WHOLE_SERVERS_REVISION {
            rules.extend([
                ("elected_controller_starts", "off", config.ensemble.is_some()),
                ("early_coordinator", "off", has_transactions),
                ("missed_deadline", "never", has_idempotence),
                ("offline_directories", "off", has_directories),
            ]);
        }
        if first_of(&self.header.build) < first_of("0.6.0") {
            let is_before_2_1 = !config.controller.unclean_on_change.is_on();
            rules.extend([
                ("unclean_on_change", "on", is_before_2_1),
                ("remote_last_copied_once", "off", self.scenario.has_tiers()),
            ]);
        }
        rules.retain(|(switch, _, applies)| *applies && !self.scenario.switches.contains_key(*switch));
        if rules.is_empty() || self.fits() {
            return;
        }
        let mut subsets = Vec::from_iter(1..1_u32 << rules.len());
        subsets.sort_by_key(|subset| subset.count_ones());
        let fitting = subsets.into_iter().find_map(|subset| {
            let chosen = rules.iter().enumerate().filter(|(index, _)| subset >> index & 1 == 1);
            self.with_earlier_rules(chosen.map(|(_, (switch, value, _))| (*switch, *value)))
        });
        if let Some(earlier) = fitting {
            *self = earlier;
        }
    }

    /// Returns the trace with these values of switches, if its steps fit them.
    fn with_earlier_rules<'r>(&self, rules: impl Iterator<Item = (&'r str, &'r str)>) -> Option<Self> {
        let mut earlier = self.clone();
        let switches = rules.map(|(switch, value)| (switch.to_owned(), ConfigValue::Text(value.to_owned())));
        earlier.scenario.switches.extend(switches);
        if earlier.header.rules_revision < LOCK_STEP_REVISION {
            earlier.keep_earlier_model_if_needed(&earlier.built().ok()?);
        }
        earlier.fits().then_some(earlier)
    }

    fn fits(&self) -> bool {
        self.built()
            .is_ok_and(|built| Replay::new(self, &built).finish().is_ok())
    }

    /// Selects the earlier model if the steps fit only with it. All other traces keep their scenario as it was written.
    fn keep_earlier_model_if_needed(&mut self, built: &ClusterSetup) {
        let fits = |trace: &Self, built| Replay::new(trace, built).finish().is_ok();
        if self.scenario.earlier_model || fits(self, built) {
            return;
        }
        self.scenario.earlier_model = true;
        let lenient = self.built();
        self.scenario.earlier_model = lenient.as_ref().is_ok_and(|lenient| fits(self, lenient));
    }
}

/// Describes the first control character in the texts of a trace. Answers print them, and other programs read them.
fn control_character_in(trace: &TraceFile) -> Option<Text> {
    let header = &trace.header;
    let violated = header.violated.iter();
    let violated = violated.flat_map(|violated| [&violated.property, &violated.about, &violated.reason]);
    let notes = [&header.parent, &header.why].into_iter().flatten();
    let mut texts = notes.chain(violated).chain(header.labels.keys());
    let mut steps = trace.steps.iter().enumerate();
    let in_header = texts.find_map(|text| control_character("the head of the trace", text));
    in_header.or_else(|| steps.find_map(|(at, step)| control_character(&format!("step {}", at + 1), &step.what)))
}

fn wrong(file: &str, sentence: &str) -> Box<Diagnostic> {
    Box::new(Diagnostic::error(Kind::Trace, sentence).in_file(file))
}

/// Describes a parse error: the text is something else, ends too early, or has a wrong value.
fn unreadable(file: &str, text: &str, why: &SpannedError) -> Box<Diagnostic> {
    let source = Source { file, text };
    let outline = Outline::of(text);
    if outline.has_fields(text, &["control", "brokers"]) {
        let problem = wrong(file, "this is a scenario, not a trace");
        return Box::new(problem.help(format!("`sim run {}` plays it", quoted(file))));
    }
    if let Some(flaw) = outline.flaws.last() {
        let mut problem = explain_flaw(&source, flaw);
        problem.kind = Kind::Trace;
        if matches!(flaw, Flaw::NoValue { .. }) {
            problem.message = "there is no trace in this file".into();
        }
        return Box::new(problem);
    }
    if let ron::Error::Message(sentence) = &why.code {
        return wrong(file, sentence);
    }
    if let ron::Error::MissingStructField { field, .. } = &why.code {
        let sentence = format!("the field `{field}` is missing, which every trace has");
        return wrong(file, &sentence);
    }
    let sentence = match &why.code {
        ron::Error::NoSuchEnumVariant { found, .. } => format!("`{found}` is not an action of this build"),
        ron::Error::NoSuchStructField { found, .. } => format!("there is no field `{found}` here"),
        other => format!("this cannot be understood: {other}"),
    };
    let mut problem = pointed(&source, sentence.into(), bytes_of(why, &source));
    problem.kind = Kind::Trace;
    Box::new(problem)
}

/// Reports a problem of the scenario inside a trace.
fn in_scenario(file: &str, problem: Diagnostic) -> Box<Diagnostic> {
    let path = problem
        .path
        .map_or("scenario".to_owned(), |path| format!("scenario.{path}"));
    let sentence: Text = problem.message;
    let mut told = Diagnostic::error(Kind::Trace, sentence).in_file(file).about(path);
    told.help = problem.help;
    told.notes = problem.notes;
    Box::new(told)
}

/// The format number of a file. All other fields are ignored.
struct Format(u32);

impl<'de> Deserialize<'de> for Format {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Look;
        impl<'de> Visitor<'de> for Look {
            type Value = Format;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a trace")
            }

            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Format, A::Error> {
                let mut format = None;
                while let Some(key) = map.next_key::<String>()? {
                    if key == "format" {
                        format = Some(map.next_value()?);
                    } else {
                        map.next_value::<IgnoredAny>()?;
                    }
                }
                format.map(Format).ok_or_else(|| de::Error::missing_field("format"))
            }
        }
        deserializer.deserialize_struct("", FIELDS, Look)
    }
}

#[derive(Deserialize)]
struct Row(usize, Action<Kafka>, Vec<u32>, String, String);

/// A complete file.
struct Whole(TraceFile);

impl<'de> Deserialize<'de> for Whole {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_struct("", FIELDS, Fields::default())
    }
}

#[derive(Default)]
struct Fields {
    format: Option<u32>,
    build: Option<String>,
    rules_revision: Option<u32>,
    preset: Option<String>,
    seed: Option<u64>,
    clock: Option<Clock>,
    parent: Option<String>,
    why: Option<String>,
    violated: Option<Violated>,
    labels: BTreeMap<String, usize>,
    unknown: BTreeMap<String, Box<RawValue>>,
    scenario: Option<Scenario>,
    steps: Option<Vec<Row>>,
}

impl<'de> Visitor<'de> for Fields {
    type Value = Whole;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a trace")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut map: A) -> Result<Whole, A::Error> {
        while let Some(key) = map.next_key::<String>()? {
            match key.as_str() {
                "format" => self.format = Some(map.next_value()?),
                "build" => self.build = Some(map.next_value()?),
                "rules_revision" => self.rules_revision = Some(map.next_value()?),
                "preset" => self.preset = Some(map.next_value()?),
                "seed" => self.seed = Some(map.next_value()?),
                "clock" => self.clock = Some(map.next_value()?),
                "parent" => self.parent = map.next_value()?,
                "why" => self.why = map.next_value()?,
                "violated" => self.violated = map.next_value()?,
                "labels" => self.labels = map.next_value()?,
                "scenario" => self.scenario = Some(map.next_value()?),
                "steps" => self.steps = Some(map.next_value()?),
                _ => {
                    self.unknown.insert(key, map.next_value()?);
                }
            }
        }
        self.whole().map(Whole)
    }
}

impl Fields {
    fn whole<E: de::Error>(self) -> Result<TraceFile, E> {
        let missing = |field: &'static str| move || E::missing_field(field);
        let header = Header {
            format: self.format.ok_or_else(missing("format"))?,
            build: self.build.ok_or_else(missing("build"))?,
            rules_revision: self.rules_revision.ok_or_else(missing("rules_revision"))?,
            preset: self.preset.ok_or_else(missing("preset"))?,
            seed: self.seed.ok_or_else(missing("seed"))?,
            clock: self.clock.ok_or_else(missing("clock"))?,
            parent: self.parent,
            why: self.why,
            violated: self.violated,
            labels: self.labels,
            unknown: self.unknown,
        };
        let rows = self.steps.ok_or_else(missing("steps"))?;
        let steps = rows
            .into_iter()
            .enumerate()
            .map(|(at, row)| step(at + 1, row))
            .collect::<Result<_, _>>()?;
        Ok(TraceFile {
            header,
            scenario: self.scenario.ok_or_else(missing("scenario"))?,
            steps,
        })
    }
}

/// Converts a row to a step. Its number must match its position, so that a lost line is noticed.
fn step<E: de::Error>(place: usize, row: Row) -> Result<TraceStep, E> {
    let Row(number, action, choices, digest, what) = row;
    if number != place {
        return Err(E::custom(format_args!("expected step {place}, found step {number}")));
    }
    let digest = match digest.as_str() {
        "" => None,
        text => Some(Digest::try_from(text.to_owned()).map_err(|why| E::custom(format_args!("step {number}: {why}")))?),
    };
    Ok(TraceStep {
        decision: Decision { action, choices },
        digest,
        what,
    })
}
