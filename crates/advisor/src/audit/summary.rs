//! Says in short sentences which single broker or rack may fail.

use std::collections::{BTreeMap, BTreeSet};

use sim_core::words::prose_list;
use sim_text::input::numbers::grouped;

use super::faults::FaultKind;
use super::single::{Failure, Harm, SingleFailures, Unit};

/// The number of brokers or racks that a sentence lists.
const UNITS_MAX: usize = 5;

/// The partitions with each problem.
type Harms<'f> = BTreeMap<Harm, &'f [usize]>;

/// The problems that each broker or rack causes if it fails in one way.
type ByUnit<'f> = BTreeMap<&'f Unit, Harms<'f>>;

/// Ways to fail with the same consequences.
struct Alike<'f> {
    kinds: Vec<FaultKind>,
    by_unit: ByUnit<'f>,
}

/// Brokers, or racks.
#[derive(Clone, Copy)]
struct Class {
    name: &'static str,
    count: usize,
    includes: fn(&Unit) -> bool,
}

impl SingleFailures {
    /// Returns the summary: the most important sentence first.
    pub fn sentences(&self) -> Vec<String> {
        let brokers = Class {
            name: "broker",
            count: self.serving.len(),
            includes: |unit| matches!(unit, Unit::Broker(_)),
        };
        let racks = Class {
            name: "rack",
            count: self.racks.len(),
            includes: |unit| matches!(unit, Unit::Rack(_)),
        };
        let of_brokers = self.of_class(brokers);
        let of_racks = self.of_class(racks);
        let of_brokers_is_safe = of_brokers.is_empty();
        let mut sentences = match (of_brokers.is_empty(), of_racks.is_empty()) {
            _ if self.names.is_empty() => Vec::new(),
            (true, _) if self.racks.is_empty() => vec![self.all_may_fail("broker")],
            (true, true) => vec![self.all_may_fail("broker or rack")],
            (true, false) => [vec![self.all_may_fail("broker")], of_racks].concat(),
            (false, true) if !self.racks.is_empty() => [of_brokers, vec![self.all_may_fail("rack")]].concat(),
            (false, _) => [of_brokers, of_racks].concat(),
        };
        if let Some(trouble) = self.trouble() {
            // No fault is tried on a partition without a leader, so nothing is known about all partitions.
            if self.already.contains_key(&Harm::Leader) && of_brokers_is_safe {
                sentences.clear();
            }
            if let Some(first) = sentences.first_mut() {
                *first = format!("Apart from that, {}", with_small_letter(first));
            }
            let verdict = match of_brokers_is_safe && !sentences.is_empty() {
                true => "An outage has begun",
                false => "Nothing may fail",
            };
            sentences.insert(0, format!("{verdict}: {trouble}."));
        }
        sentences
    }

    /// Returns the problems that exist already.
    fn trouble(&self) -> Option<String> {
        let problem = |harm, text| {
            let partitions = self.already.get(&harm)?;
            Some(format!("{} already {text}", self.some(partitions)))
        };
        let verb = |harm, one, more| match self.already.get(&harm).map_or(0, Vec::len) {
            1 => one,
            _ => more,
        };
        let leaderless = problem(Harm::Leader, verb(Harm::Leader, "has no leader", "have no leader"));
        let refusing = problem(Harm::Writes, verb(Harm::Writes, "refuses writes", "refuse writes"));
        let problems: Vec<String> = leaderless.into_iter().chain(refusing).collect();
        (!problems.is_empty()).then(|| problems.join(", and "))
    }

    fn all_may_fail(&self, class: &str) -> String {
        match self.already.is_empty() {
            true => format!("Any one {class} may fail: writes continue and no record is lost."),
            false => format!("Any one {class} may fail: no other partition stops, and no record is lost."),
        }
    }

    /// Returns the sentences about the brokers or racks that must not fail.
    fn of_class(&self, class: Class) -> Vec<String> {
        let stops = |harm| harm != Harm::Loss;
        let mut sentences: Vec<String> = self
            .alike(class, stops)
            .iter()
            .map(|alike| self.stops(class, alike))
            .collect();
        let losses = self.alike(class, |harm| harm == Harm::Loss);
        let harmful = self.failures.iter().map(|failure| &failure.unit);
        let harmful: BTreeSet<&Unit> = harmful.filter(|unit| (class.includes)(unit)).collect();
        if !harmful.is_empty() && harmful.len() < class.count {
            sentences.push(format!("Any other single {} may fail.", class.name));
        }
        sentences.extend(losses.iter().map(|alike| self.losses(class, alike)));
        sentences
    }

    /// Returns the consequences of each kind of failure. Kinds with the same consequences stand together.
    fn alike(&self, class: Class, concerns: impl Fn(Harm) -> bool) -> Vec<Alike<'_>> {
        let mut by_kind: BTreeMap<FaultKind, ByUnit<'_>> = BTreeMap::new();
        let is_concerned = |failure: &&Failure| (class.includes)(&failure.unit) && concerns(failure.harm);
        for failure in self.failures.iter().filter(is_concerned) {
            let by_unit = by_kind.entry(failure.kind).or_default();
            let harms = by_unit.entry(&failure.unit).or_default();
            harms.insert(failure.harm, &failure.partitions);
        }
        let mut alike: Vec<Alike<'_>> = Vec::new();
        for (kind, by_unit) in by_kind {
            match alike.iter_mut().find(|known| known.by_unit == by_unit) {
                Some(known) => known.kinds.push(kind),
                None => alike.push(Alike {
                    kinds: vec![kind],
                    by_unit,
                }),
            }
        }
        alike
    }

    /// Returns the sentence about brokers or racks that stop partitions.
    fn stops(&self, class: Class, alike: &Alike<'_>) -> String {
        let must_not = format!(
            "{} {}",
            subject(class, &alike.by_unit),
            match alike.by_unit.len() == class.count && class.count > 1 {
                true => "may",
                false => "must not",
            }
        );
        let verb = match alike.kinds[..] {
            [_, _, _] => "fail".to_owned(),
            _ => alike
                .kinds
                .iter()
                .map(|kind| verb(*kind))
                .collect::<Vec<_>>()
                .join(" or "),
        };
        format!("{must_not} {verb}: {}.", self.reason(&alike.by_unit))
    }

    /// Returns the problems of the partitions. It is true for each of the brokers or racks.
    fn reason(&self, by_unit: &ByUnit<'_>) -> String {
        let mut all = by_unit.values();
        let first = all.next().expect("a broker or rack with a problem");
        if all.all(|harms| harms == first) {
            let problem = |(harm, partitions): (&Harm, &&[usize])| {
                let text = match harm {
                    Harm::Leader => "have no leader",
                    Harm::Writes | Harm::Loss => "refuse writes",
                };
                format!("{} would {text}", self.some(partitions))
            };
            let problems: Vec<String> = first.iter().rev().map(problem).collect();
            return problems.join(", and ");
        }
        let partitions = union(by_unit);
        let is_leaderless = |harms: &Harms<'_>| harms.keys().all(|harm| *harm == Harm::Leader);
        match by_unit.values().all(is_leaderless) {
            true => format!(
                "each would leave some partitions without a leader, {}",
                self.examples(&partitions)
            ),
            false => format!(
                "each would stop writes to some partitions, {}",
                self.examples(&partitions)
            ),
        }
    }

    /// Returns the sentence about failures that lose records.
    fn losses(&self, class: Class, alike: &Alike<'_>) -> String {
        let how = match alike.kinds[..] {
            [FaultKind::Power] => "A loss of power",
            [FaultKind::Kill, FaultKind::Power] => "A crash or a loss of power",
            [FaultKind::Kill] => "A crash",
            _ => "Even a planned stop",
        };
        let partitions = union(&alike.by_unit);
        let units = &alike.by_unit;
        let there = match units.len() {
            1 => units.keys().next().map_or(String::new(), |unit| named(unit)),
            count if count == class.count => format!("any {}", class.name),
            count if count <= UNITS_MAX => {
                format!("{} {}", class.name, prose_list(units.keys().copied().map(short), "or"))
            }
            count => format!("one of {count} {}s", class.name),
        };
        match units.len() {
            1 => format!("{how} at {there} would lose records of {}.", self.some(&partitions)),
            _ => format!(
                "{how} at {there} would lose records of some partitions, {}.",
                self.examples(&partitions)
            ),
        }
    }

    /// Returns the first name, and the number of the others.
    fn some(&self, partitions: &[usize]) -> String {
        let names: Vec<&String> = partitions.iter().map(|at| &self.names[*at]).collect();
        match names[..] {
            [] => "no partition".to_owned(),
            [one] => one.clone(),
            [one, other] => format!("{one} and {other}"),
            [first, ..] => format!("{first} and {} more partitions", grouped(names.len() - 1)),
        }
    }

    fn examples(&self, partitions: &[usize]) -> String {
        match partitions {
            [first, _, _, _, ..] => format!("such as {} ({} in all)", self.names[*first], grouped(partitions.len())),
            few => format!(
                "such as {}",
                prose_list(few.iter().map(|at| self.names[*at].clone()), "or")
            ),
        }
    }
}

/// Returns the partitions with a problem, each once.
fn union(by_unit: &ByUnit<'_>) -> Vec<usize> {
    let partitions = by_unit.values().flat_map(BTreeMap::values).copied().flatten();
    let partitions: BTreeSet<usize> = partitions.copied().collect();
    partitions.into_iter().collect()
}

fn verb(kind: FaultKind) -> &'static str {
    match kind {
        FaultKind::Stop => "be stopped",
        FaultKind::Kill => "crash",
        FaultKind::Power => "lose power",
        FaultKind::Wipe => "lose its disk",
    }
}

/// Returns the brokers or racks as the subject of a sentence.
fn subject(class: Class, units: &ByUnit<'_>) -> String {
    let name = class.name;
    match units.len() {
        1 => with_capital(&units.keys().next().map_or(String::new(), |unit| named(unit))),
        count if count == class.count => format!("No {name}"),
        count if count <= UNITS_MAX => {
            format!(
                "{} {}",
                with_capital(name) + "s",
                prose_list(units.keys().copied().map(short), "and")
            )
        }
        count => {
            let first = units.keys().next().map_or(String::new(), |unit| short(unit));
            format!(
                "{} of {} {name}s, such as {first},",
                grouped(count),
                grouped(class.count)
            )
        }
    }
}

fn named(unit: &Unit) -> String {
    match unit {
        Unit::Broker(id) => format!("broker {id}"),
        Unit::Rack(name) => format!("rack {name}"),
    }
}

fn short(unit: &Unit) -> String {
    match unit {
        Unit::Broker(id) => id.to_string(),
        Unit::Rack(name) => name.clone(),
    }
}

fn with_capital(text: &str) -> String {
    let mut letters = text.chars();
    let first = letters.next().map(|first| first.to_ascii_uppercase());
    first.into_iter().chain(letters).collect()
}

fn with_small_letter(text: &str) -> String {
    let mut letters = text.chars();
    let first = letters.next().map(|first| first.to_ascii_lowercase());
    first.into_iter().chain(letters).collect()
}
