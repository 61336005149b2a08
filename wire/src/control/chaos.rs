//! Random faults from a seed: one at a time, each followed by its repair.

use std::ops::RangeInclusive;

use sim_core::{Purpose, Span, Stream};
use sim_formats::scenario::schema::{Control, Scenario};
use sim_tools::deployment::Process;

/// The pause between two faults, and the duration of a fault, in milliseconds. A broker's session lasts 9 s.
const PAUSE: RangeInclusive<u64> = 4_000..=10_000;
const LENGTH: RangeInclusive<u64> = 1_000..=15_000;

/// Each fault with its repair. `{a}` and `{b}` are two brokers, and `{start}` brings the first one back.
const FAULTS: [(&str, &str); 11] = [
    ("docker kill {a}", "{start}"),
    ("docker stop {a}", ".wait until {a} is down\n{start}"),
    (".power {a}", "{start}"),
    ("docker pause {a}", "docker unpause {a}"),
    (".cut client {a}", ".heal client {a}"),
    (".slow client {a} 500ms", ".heal client {a}"),
    (".late client {a} 2s", ".heal client {a}"),
    (".reset client {a}", ""),
    (
        ".settle\nkafka-leader-election --election-type preferred --all-topic-partitions",
        "",
    ),
    (".cut {a} {b}", ".heal {a} {b}"),
    (".slow {a} {b} 500ms", ".slow {a} {b} 0ms"),
];

/// Returns commands with their virtual times, without an end. Faults and repairs alternate; a repair may be empty.
pub(crate) fn faults(seed: u64, scenario: &Scenario) -> impl Iterator<Item = (Span, String)> + Send + use<> {
    let nodes = scenario.nodes();
    let brokers: Vec<String> = scenario
        .brokers
        .iter()
        .map(|id| nodes.name(Process::Node(*id)))
        .collect();
    let possible = FAULTS
        .iter()
        .filter(|(fault, _)| brokers.len() > 1 || !fault.contains("{b}"));
    let possible: Vec<(&str, &str)> = possible.copied().collect();
    let start = match scenario.control {
        // A broker exits if ZooKeeper still has its last session.
        Control::ZooKeeper { .. } => ".wait until {a} is fenced\ndocker start {a}\n.settle",
        Control::Kraft { .. } | Control::KraftCombined { .. } => "docker start {a}\n.settle",
    };
    let (mut stream, mut time) = (Stream::new(seed, Purpose::Faults), Span::ZERO);
    let rounds = std::iter::from_fn(move || {
        let (fault, repair) = *stream.pick(&possible)?;
        let one = stream.pick(&brokers)?;
        let others: Vec<&String> = brokers.iter().filter(|other| *other != one).collect();
        let other = stream.pick(&others).unwrap_or(&one);
        let filled = |command: &str| {
            command
                .replace("{start}", start)
                .replace("{a}", one)
                .replace("{b}", other)
        };
        let begin = time + Span::from_ms(stream.range(PAUSE));
        time = begin + Span::from_ms(if repair.is_empty() { 0 } else { stream.range(LENGTH) });
        Some([(begin, filled(fault)), (time, filled(repair))])
    });
    rounds.flatten()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_seed_has_its_own_faults_in_the_order_of_their_times() {
        let scenario = crate::Options::default().scenario;
        let first = |seed| faults(seed, &scenario).take(200).collect::<Vec<_>>();
        assert_eq!(first(7), first(7));
        assert_ne!(first(7), first(8));
        assert!(first(7).is_sorted_by_key(|(time, _)| *time));
    }
}
