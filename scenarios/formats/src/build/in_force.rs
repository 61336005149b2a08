//! The settings that a scenario really has, and the losses that they allow.

use checker::properties::{Losses, PROPERTIES, no_acked_loss};

use super::clients::model_acks;
use super::names::is_requested;
use super::topics::{MIN_ISR, settings};
use crate::scenario::event::{Disk, Event, StopKind};
use crate::scenario::schema::{Acks, Scenario};

/// A text with the values in force where it names settings of the scenario: `acks=all`, `min.insync.replicas=2`.
pub fn corrected(text: &str, scenario: &Scenario) -> String {
    let words = text.split(' ').map(|word| {
        let Some((key, rest)) = word.split_once('=') else {
            return word.to_owned();
        };
        let value = rest.trim_end_matches([',', '.', ';', ')', ':']);
        let end = &rest[value.len()..];
        let bare = key.trim_start_matches('(');
        match in_force(scenario, bare) {
            Some(actual) => format!("{key}={actual}{end}"),
            None => word.to_owned(),
        }
    });
    words.collect::<Vec<String>>().join(" ")
}

/// The value of a setting; the values of all topics or producers where they differ: `1/2`.
fn in_force(scenario: &Scenario, key: &str) -> Option<String> {
    let mut values: Vec<String> = match key {
        "acks" => producers(scenario)
            .map(|acks| model_acks(acks).text().to_owned())
            .collect(),
        MIN_ISR => {
            let topics = scenario.topics.iter();
            topics
                .map(|topic| settings(scenario, topic).min_isr.to_string())
                .collect()
        }
        _ => {
            let of_topics = scenario.topics.iter().filter_map(|topic| topic.config.get(key));
            let of_nodes = scenario.settings.get(key);
            let switch = scenario.switches.get(&key.replace('-', "_"));
            let given = of_topics.chain(of_nodes).chain(switch);
            given.map(ToString::to_string).collect()
        }
    };
    values.sort_unstable();
    values.dedup();
    (!values.is_empty()).then(|| values.join("/"))
}

fn producers(scenario: &Scenario) -> impl Iterator<Item = Acks> + '_ {
    scenario.clients.iter().filter_map(|client| Some(client.writes()?.0))
}

/// Returns the note `losses that min.insync.replicas=1 allows are not counted: ...`. Returns `None` if such losses are
/// impossible or counted.
pub fn uncounted_losses(scenario: &Scenario) -> Option<String> {
    let mut requested = PROPERTIES.iter().filter(|property| is_requested(scenario, property));
    let counts_all = requested.clone().any(|property| property.about == no_acked_loss::ABOUT);
    if counts_all || !requested.any(|property| property.losses != Losses::NotCovered) {
        return None;
    }
    let failures = Failures::of(scenario);
    let mut allowing: Vec<String> = Vec::new();
    if producers(scenario).any(|acks| acks == Acks::One) && failures.brokers > 0 {
        allowing.push("acks=1".to_owned());
    }
    if producers(scenario).any(|acks| acks == Acks::All) {
        let min_isr = scenario.topics.iter().map(|topic| settings(scenario, topic).min_isr);
        // One copy is promised: the end of one broker is enough of a risk to name it.
        let allows = |min_isr: &u8| match *min_isr {
            0 | 1 => failures.brokers > 0,
            copies => failures.disks >= u32::from(copies),
        };
        allowing.extend(min_isr.filter(allows).min().map(|min| format!("{MIN_ISR}={min}")));
    }
    (!allowing.is_empty()).then(|| sentence(&allowing))
}

/// The sentence on losses that these settings allow.
pub fn sentence(allowing: &[String]) -> String {
    let verb = if allowing.len() == 1 { "allows" } else { "allow" };
    let settings = allowing.join(" and ");
    let property = no_acked_loss::ABOUT.name;
    format!("losses that {settings} {verb} are not counted: `--property {property}`")
}

/// How many brokers may end, and how many disks may lose what was on them.
#[derive(Default)]
struct Failures {
    brokers: u32,
    disks: u32,
}

impl Failures {
    fn of(scenario: &Scenario) -> Self {
        let all = scenario.brokers.len() as u32;
        let faults = &scenario.faults;
        let power = u32::from(faults.power)
            + all
                * [faults.power_all, faults.rack_power, faults.rack_wipe]
                    .map(u32::from)
                    .iter()
                    .sum::<u32>();
        let mut failures = Self {
            brokers: u32::from(faults.kill) + power + u32::from(faults.wipe),
            disks: power + u32::from(faults.wipe),
        };
        for event in scenario.events() {
            let (brokers, disks) = match event {
                Event::Stop {
                    how: StopKind::Kill, ..
                } => (1, 0),
                Event::Stop {
                    how: StopKind::PowerLoss,
                    ..
                } => (1, 1),
                Event::Start {
                    disk: Disk::Wiped | Disk::OtherCluster,
                    ..
                } => (0, 1),
                Event::PowerAll { .. } => (all, all),
                _ => (0, 0),
            };
            failures.brokers += brokers;
            failures.disks += disks;
        }
        failures
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::build::names;
    use crate::scenario::config_value::ConfigValue;
    use crate::scenario::load::load;

    fn tour(min_isr: i64) -> Scenario {
        let text = r#"(
            name: "tour",
            control: Kraft(controllers: [101]),
            brokers: [1, 2, 3],
            topics: [(name: "t", assignment: [[1, 2, 3]])],
            clients: [Producer(id: "c1", topic: "t", acks: All, records: 4)],
            faults: (kill: 4, late: 2),
            properties: ["no-committed-loss"],
        )"#;
        let mut tour = load("tour.ron", text.as_bytes(), &names())
            .expect("it is valid")
            .scenario;
        for topic in &mut tour.topics {
            topic.config.insert(MIN_ISR.to_owned(), ConfigValue::Int(min_isr));
        }
        tour
    }

    #[test]
    fn a_text_gets_the_values_in_force() {
        let text = "One partition, acks=0, min.insync.replicas=2, seed=3";
        assert_eq!(
            corrected(text, &tour(1)),
            "One partition, acks=all, min.insync.replicas=1, seed=3"
        );
    }

    #[test]
    fn losses_that_settings_allow_are_named_only_where_they_can_happen_and_are_not_counted() {
        let said = "losses that min.insync.replicas=1 allows are not counted: `--property no-acked-loss`";
        assert_eq!(uncounted_losses(&tour(1)).as_deref(), Some(said));
        assert_eq!(uncounted_losses(&tour(2)), None, "no disk loses anything");
        let mut power = tour(2);
        power.faults.power = 2;
        assert!(uncounted_losses(&power).expect("two disks may").contains("replicas=2"));
        let mut counted = tour(1);
        counted.properties = vec!["no-acked-loss".to_owned()];
        assert_eq!(uncounted_losses(&counted), None);
    }
}
