//! The settings that a scenario really has.

use super::clients::model_acks;
use super::topics::{MIN_ISR, settings};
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
    scenario.writes().map(|(acks, _)| acks)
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
}
