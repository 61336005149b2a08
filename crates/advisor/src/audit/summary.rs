//! Says in short sentences which single broker or rack may fail.

use std::collections::{BTreeMap, BTreeSet};

use sim_core::words::{joined, prose_list};
use sim_text::input::numbers::grouped;
use sim_text::input::spelling::listed;

use super::faults::FaultKind;
use super::single::{Failure, FailureDomain, Impact, SingleFailures};

/// The number of brokers or racks that a sentence lists.
const UNITS_MAX: usize = 5;

/// The partitions with each problem.
type PartitionsByImpact<'f> = BTreeMap<Impact, &'f [usize]>;

/// The problems that each broker or rack causes if it fails in one way.
type ImpactsByDomain<'f> = BTreeMap<&'f FailureDomain, PartitionsByImpact<'f>>;

/// Ways to fail with the same consequences.
struct EquivalentKinds<'f> {
    kinds: Vec<FaultKind>,
    by_unit: ImpactsByDomain<'f>,
}

/// Brokers, or racks.
#[derive(Clone, Copy)]
struct DomainClass {
    name: &'static str,
    count: usize,
    includes: fn(&FailureDomain) -> bool,
}

impl SingleFailures {
    /// Returns the summary: the most important sentence first.
    ///
    /// If a broker or rack is called safe although the input lacks something, the first element also says what it lacks.
    pub fn sentences(&self) -> Vec<String> {
        if let Some(voters) = self.control.voters.as_ref().filter(|voters| !voters.survives(0)) {
            let (down, all) = (voters.all.len() - voters.running().count(), voters.all.len());
            let verb = if down == 1 { "is" } else { "are" };
            let first = format!("Nothing may fail: {down} of the {all} voters {verb} down, so no leader is elected.");
            let trouble = self
                .existing_problems()
                .map(|trouble| format!("An outage has begun: {trouble}."));
            return [first].into_iter().chain(trouble).collect();
        }
        let mut sentences = self.verdicts();
        if let (Some(first), Some(assumption)) = (sentences.first_mut(), self.assumption()) {
            *first = format!("{first} {assumption}");
        }
        sentences.extend(self.spare_voters());
        sentences
    }

    /// Says what the input lacks, if the summary calls a broker or rack safe that may not be.
    pub fn assumption(&self) -> Option<String> {
        if self.names.is_empty() {
            return None;
        }
        let [has_safe_broker, has_safe_rack] = self.classes().map(|class| self.harmful(class).len() < class.count);
        let Some(voters) = &self.control.voters else {
            let text = "This assumes that a majority of the voters survives: the input does not show where they run.";
            return (has_safe_broker || has_safe_rack).then(|| text.to_owned());
        };
        let list = |noun: &str, ids: &[u32]| {
            let plural = if ids.len() > 1 { "s" } else { "" };
            format!("{noun}{plural} {}", listed(ids, UNITS_MAX))
        };
        match (&voters.unplaced()[..], &self.control.unplaced_brokers[..]) {
            _ if !has_safe_rack => None,
            ([], []) => None,
            ([], brokers) => Some(format!(
                "This assumes that no other broker fails with a rack: the input shows no rack of {}.",
                list("broker", brokers)
            )),
            (ids, _) => Some(format!(
                "This assumes that a majority of the voters survives: the input shows no rack of {}.",
                list(voters.noun(), ids)
            )),
        }
    }

    /// Returns the brokers and the racks. A combined node is a broker even without a replica.
    fn classes(&self) -> [DomainClass; 2] {
        let is_idle = |unit: &&FailureDomain| matches!(unit, FailureDomain::Broker(id) if !self.serving.contains(id));
        let brokers = DomainClass {
            name: "broker",
            count: self.serving.len() + self.control.hosts.keys().filter(is_idle).count(),
            includes: |unit| matches!(unit, FailureDomain::Broker(_)),
        };
        let racks = DomainClass {
            name: "rack",
            count: self.racks.len(),
            includes: |unit| matches!(unit, FailureDomain::Rack(_)),
        };
        [brokers, racks]
    }

    /// Returns the sentences about brokers and racks.
    pub(super) fn verdicts(&self) -> Vec<String> {
        let [brokers, racks] = self.classes();
        let is_rack = |(unit, _): (&FailureDomain, usize)| (racks.includes)(unit);
        let rack_has_majority = self.control.necessary().any(is_rack);
        let of_brokers = self.class_sentences(brokers);
        let of_racks = self.class_sentences(racks);
        let of_brokers_is_safe = of_brokers.is_empty();
        let mut sentences = match (of_brokers.is_empty(), of_racks.is_empty()) {
            _ if self.names.is_empty() => {
                vec!["No verdict: the input has no partition on which to try a fault.".to_owned()]
            }
            (true, _) if self.racks.is_empty() => vec![self.all_may_fail("broker")],
            (true, true) => vec![self.all_may_fail("broker or rack")],
            (true, false) if rack_has_majority => [of_racks, vec![self.all_may_fail("broker")]].concat(),
            (true, false) => [vec![self.all_may_fail("broker")], of_racks].concat(),
            (false, true) if !self.racks.is_empty() => [of_brokers, vec![self.all_may_fail("rack")]].concat(),
            (false, _) => [of_brokers, of_racks].concat(),
        };
        if let Some(trouble) = self.existing_problems() {
            // No fault is tried on a partition without a leader, so nothing is known about all partitions.
            if self.already.contains_key(&Impact::Leader) && of_brokers_is_safe {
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

    /// Says how long writes wait after the crash of a follower, if they do.
    pub fn stall_sentence(&self) -> Option<String> {
        let seconds = self.stalled_us.div_ceil(1_000_000);
        (seconds > 0).then(|| {
            format!(
                "A follower that crashes stalls writes with acks=all for about {seconds} s, until it has left the ISR."
            )
        })
    }

    /// Returns the problems that exist already.
    fn existing_problems(&self) -> Option<String> {
        let problem = |harm, text| {
            let partitions = self.already.get(&harm)?;
            Some(format!("{} already {text}", self.first_and_others(partitions)))
        };
        let verb = |harm, one, more| match self.already.get(&harm).map_or(0, Vec::len) {
            1 => one,
            _ => more,
        };
        let leaderless = problem(Impact::Leader, verb(Impact::Leader, "has no leader", "have no leader"));
        let refusing = problem(Impact::Writes, verb(Impact::Writes, "refuses writes", "refuse writes"));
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
    fn class_sentences(&self, class: DomainClass) -> Vec<String> {
        let necessary = self.control.necessary().filter(|(unit, _)| (class.includes)(unit));
        let necessary: BTreeMap<&FailureDomain, usize> = necessary.collect();
        let mut sentences: Vec<String> = necessary
            .iter()
            .map(|(unit, count)| self.majority(unit, *count))
            .collect();
        let stops = |failure: &Failure| failure.harm != Impact::Loss && !necessary.contains_key(&failure.unit);
        let stopping = self.equivalent_kinds(class, stops);
        sentences.extend(stopping.iter().map(|alike| self.stops(class, alike)));
        let harmful = self.harmful(class);
        sentences.extend(harmful.iter().filter_map(|unit| self.cut_off(unit)));
        let losses = self.equivalent_kinds(class, |failure| failure.harm == Impact::Loss);
        if !harmful.is_empty() && harmful.len() < class.count {
            sentences.push(format!("Any other single {} may fail.", class.name));
        }
        sentences.extend(losses.iter().map(|alike| self.losses(class, alike)));
        sentences
    }

    fn failures_of(&self, unit: &FailureDomain) -> impl Iterator<Item = &Failure> {
        self.failures.iter().filter(move |failure| failure.unit == *unit)
    }

    /// Returns the brokers or racks that must not fail or must not be cut off.
    fn harmful(&self, class: DomainClass) -> BTreeSet<&FailureDomain> {
        let failing = self.failures.iter().map(|failure| &failure.unit);
        let necessary = self.control.necessary().map(|(unit, _)| unit);
        let cut = self.control.cuts.keys().map(|(unit, _)| unit);
        let all = failing.chain(necessary).chain(cut);
        all.filter(|unit| (class.includes)(unit)).collect()
    }

    /// Returns the sentence about a broker or rack with so many voters that the others have no majority.
    fn majority(&self, unit: &FailureDomain, count: usize) -> String {
        let voters = self.control.voters.as_ref().expect("only known voters have a majority");
        let (all, running) = (voters.all.len(), voters.running().count());
        let share = match (all, all - running) {
            (1, _) => "the only voter".to_owned(),
            (_, 0) if count == all => format!("all {all} voters"),
            (_, 0) => format!("{count} of the {all} voters"),
            (_, 1) => format!("{count} of the {all} voters, and 1 is down"),
            (_, down) => format!("{count} of the {all} voters, and {down} are down"),
        };
        let crashes = self.failures_of(unit).filter(|failure| failure.kind == FaultKind::Kill);
        let problems = self.problems(crashes.map(|failure| (failure.harm, &failure.partitions[..])));
        let problems = problems.map(|text| format!(" Then {text}.")).unwrap_or_default();
        let name = with_capital(&full_name(unit));
        format!("{name} must not fail: it has {share}, so no leader would be elected.{problems}")
    }

    /// Returns the sentence about a cut, if it has other consequences than a failure.
    fn cut_off(&self, unit: &FailureDomain) -> Option<String> {
        let voters = self.control.voters.as_ref()?;
        let cuts = || self.control.cuts.iter().filter(|((own, _), _)| own == unit);
        let problems = self.problems(cuts().map(|((_, harm), partitions)| (*harm, &partitions[..])));
        let name = full_name(unit);
        let own = self.control.hosts.get(unit).map_or(0, Vec::len);
        if voters.is_majority(own) && matches!(unit, FailureDomain::Rack(_)) && self.racks.len() > 1 {
            let problems = problems.map(|text| format!(", and {text}")).unwrap_or_default();
            return Some(format!(
                "If {name} is cut off, it keeps the quorum: only its brokers serve clients{problems}."
            ));
        }
        let is_known = |harm: Impact| self.failures_of(unit).any(|failure| failure.harm == harm);
        let is_new = voters.survives(own) && cuts().any(|((_, harm), _)| !is_known(*harm));
        let problems = problems.as_deref().unwrap_or("records would be lost");
        is_new.then(|| format!("{} must not be cut off: {problems}.", with_capital(&name)))
    }

    /// Says which voters that are not brokers leave no majority if one of them fails.
    fn spare_voters(&self) -> Option<String> {
        let voters = self.control.voters.as_ref().filter(|voters| !voters.survives(1))?;
        let separate = voters.running().filter(|voter| !voter.is_broker);
        let ids: Vec<String> = separate.map(|voter| voter.id.to_string()).collect();
        let reason = match voters.all.len() {
            1 => "it is the only voter",
            _ => "the other voters have no majority",
        };
        let (noun, has_any) = (voters.noun(), !ids.is_empty());
        has_any.then(|| {
            format!(
                "While {noun} {} is down, no leader is elected: {reason}.",
                prose_list(ids, "or")
            )
        })
    }

    /// Says which partitions stop. Returns `None` if none does.
    fn problems<'p>(&self, harms: impl Iterator<Item = (Impact, &'p [usize])>) -> Option<String> {
        let problem = |(harm, partitions)| {
            let text = match harm {
                Impact::Leader => "have no leader",
                Impact::Writes => "refuse writes",
                Impact::Loss => return None,
            };
            Some(format!("{} would {text}", self.first_and_others(partitions)))
        };
        let mut problems: Vec<String> = harms.filter_map(problem).collect();
        problems.reverse();
        (!problems.is_empty()).then(|| problems.join(", and "))
    }

    /// Returns the consequences of each kind of failure. Kinds with the same consequences stand together.
    fn equivalent_kinds(&self, class: DomainClass, concerns: impl Fn(&Failure) -> bool) -> Vec<EquivalentKinds<'_>> {
        let mut by_kind: BTreeMap<FaultKind, ImpactsByDomain<'_>> = BTreeMap::new();
        let is_concerned = |failure: &&Failure| (class.includes)(&failure.unit) && concerns(failure);
        for failure in self.failures.iter().filter(is_concerned) {
            let by_unit = by_kind.entry(failure.kind).or_default();
            let harms = by_unit.entry(&failure.unit).or_default();
            harms.insert(failure.harm, &failure.partitions);
        }
        let mut alike: Vec<EquivalentKinds<'_>> = Vec::new();
        for (kind, by_unit) in by_kind {
            match alike.iter_mut().find(|known| known.by_unit == by_unit) {
                Some(known) => known.kinds.push(kind),
                None => alike.push(EquivalentKinds {
                    kinds: vec![kind],
                    by_unit,
                }),
            }
        }
        alike
    }

    /// Returns the sentence about brokers or racks that stop partitions.
    fn stops(&self, class: DomainClass, alike: &EquivalentKinds<'_>) -> String {
        let are_all = alike.by_unit.len() == class.count && class.count > 1;
        let modal = if are_all { "may" } else { "must not" };
        let verb = match alike.kinds[..] {
            [_, _, _] => "fail".to_owned(),
            _ => joined(alike.kinds.iter().copied().map(verb), " or "),
        };
        let subject = subject(class, &alike.by_unit);
        format!("{subject} {modal} {verb}: {}.", self.reason(&alike.by_unit))
    }

    /// Returns the problems of the partitions. It is true for each of the brokers or racks.
    fn reason(&self, by_unit: &ImpactsByDomain<'_>) -> String {
        let mut all = by_unit.values();
        let first = all.next().expect("a broker or rack with a problem");
        if all.all(|harms| harms == first) {
            let harms = first.iter().map(|(harm, partitions)| (*harm, *partitions));
            return self.problems(harms).unwrap_or_default();
        }
        let examples = self.examples(&union(by_unit));
        let is_leaderless = |harms: &PartitionsByImpact<'_>| harms.keys().all(|harm| *harm == Impact::Leader);
        if by_unit.values().all(is_leaderless) {
            format!("each would leave some partitions without a leader, {examples}")
        } else {
            format!("each would stop writes to some partitions, {examples}")
        }
    }

    /// Returns the sentence about failures that lose records.
    fn losses(&self, class: DomainClass, alike: &EquivalentKinds<'_>) -> String {
        let how = match alike.kinds[..] {
            [FaultKind::Power] => "A loss of power",
            [FaultKind::Kill, FaultKind::Power] => "A crash or a loss of power",
            [FaultKind::Kill] => "A crash",
            _ => "Even a planned stop",
        };
        let partitions = union(&alike.by_unit);
        let units = &alike.by_unit;
        let there = match units.len() {
            1 => units.keys().next().map_or(String::new(), |unit| full_name(unit)),
            count if count == class.count => format!("any {}", class.name),
            count if count <= UNITS_MAX => format!("{} {}", class.name, short_names(units, "or")),
            count => format!("one of {count} {}s", class.name),
        };
        let partitions = match units.len() {
            1 => self.first_and_others(&partitions),
            _ => format!("some partitions, {}", self.examples(&partitions)),
        };
        format!("{how} at {there} would lose records of {partitions}.")
    }

    /// Returns the first name, and the number of the others.
    fn first_and_others(&self, partitions: &[usize]) -> String {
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
fn union(by_unit: &ImpactsByDomain<'_>) -> Vec<usize> {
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
fn subject(class: DomainClass, units: &ImpactsByDomain<'_>) -> String {
    let name = class.name;
    match units.len() {
        1 => with_capital(&units.keys().next().map_or(String::new(), |unit| full_name(unit))),
        count if count == class.count => format!("No {name}"),
        count if count <= UNITS_MAX => format!("{}s {}", with_capital(name), short_names(units, "and")),
        count => {
            let first = units.keys().next().map_or(String::new(), |unit| short_name(unit));
            format!(
                "{} of {} {name}s, such as {first},",
                grouped(count),
                grouped(class.count)
            )
        }
    }
}

fn short_names(units: &ImpactsByDomain<'_>, conjunction: &str) -> String {
    prose_list(units.keys().copied().map(short_name), conjunction)
}

fn full_name(unit: &FailureDomain) -> String {
    match unit {
        FailureDomain::Broker(id) => format!("broker {id}"),
        FailureDomain::Rack(name) => format!("rack {name}"),
    }
}

fn short_name(unit: &FailureDomain) -> String {
    match unit {
        FailureDomain::Broker(id) => id.to_string(),
        FailureDomain::Rack(name) => name.clone(),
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
