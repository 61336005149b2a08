//! Each setting at its smallest and its largest value: a play ends, or the scenario is refused.

use sim_cluster::Ended;
use sim_cluster::play::{Options, Until, play};
use sim_formats::build::names;
use sim_formats::scenario::load::load;
use sim_formats::scenario::settings::{Release, SETTINGS, Scope, Setting, Support, Unit};

/// Maximum steps of a play. A follower that never waits fetches once in each millisecond.
const STEPS_MAX: usize = 200_000;

/// Returns the values at both ends of a setting's range. Most counts have 32 bits.
fn extremes(setting: &Setting) -> Vec<String> {
    let numbers = |numbers: &[i64]| numbers.iter().map(ToString::to_string).collect();
    match setting.unit {
        Unit::Millis(min) | Unit::Seconds(min) | Unit::Minutes(min) | Unit::Hours(min) | Unit::Bytes(min) => {
            numbers(&[min, setting.max])
        }
        Unit::Count(min) => numbers(&[min, i32::MAX.into(), setting.max]),
        Unit::Percent => numbers(&[0, 100]),
        Unit::Ratio => numbers(&[0, 1]),
        Unit::Flag | Unit::Word(_) | Unit::Text => Vec::new(),
    }
}

/// Returns a scenario in which the setting has an effect.
fn scenario(setting: &Setting, value: &str) -> String {
    let name = setting.name;
    let (control, shutdown) = match setting.default_in(Release::Kraft44) {
        Some(_) => ("control: Kraft(controllers: [101])", "3s"),
        None => (r#"preset: "zk-3.9", control: ZooKeeper(ensemble: 1)"#, "100ms"),
    };
    let (clients, small) = match name.split('.').next() {
        Some("group" | "offsets") => (
            r#"Consume(consumer: "c", group: "g", topics: ["t"]),"#,
            "offsets.topic.num.partitions",
        ),
        Some("transaction") => (
            r#"Transaction(client: "a", does: Init(id: "x")),"#,
            "transaction.state.log.num.partitions",
        ),
        _ => ("", name),
    };
    let small = if small == name {
        String::new()
    } else {
        format!(r#""{small}": 1,"#)
    };
    format!(
        r#"(
    name: "extreme", {control}, brokers: [1, 2, 3], settings: {{{small} "{name}": "{value}"}},
    topics: [(name: "t", partitions: 1, replication: 3, config: {{"cleanup.policy": "compact,delete"}})],
    script: [
        Produce(topic: "t", value: "a"), {clients} CreateTopic(topic: (name: "u")),
        Stop(broker: 1, how: Clean), Wait("{shutdown}"), Start(broker: 1), Wait("{shutdown}"),
    ],
)"#
    )
}

#[test]
fn no_value_of_a_setting_causes_a_crash_or_a_play_without_an_end() {
    let is_of_nodes = |setting: &&Setting| matches!(setting.scope, Scope::Node | Scope::Topic);
    let settings = SETTINGS.iter().filter(is_of_nodes);
    let mut played_values = 0;
    for setting in settings.filter(|setting| setting.support == Support::Modelled) {
        for value in extremes(setting) {
            let case = format!("{}={value}", setting.name);
            let (seed, until) = (0, Until::Quiet);
            let played = load("extreme.ron", scenario(setting, &value).as_bytes(), &names())
                .map_err(|problems| problems.iter().map(ToString::to_string).collect::<String>())
                .and_then(|loaded| {
                    play(&loaded.scenario, &Options { seed, until }, None).map_err(|why| why.to_string())
                });
            match played {
                Ok(played) => {
                    assert!(
                        played.ended != Ended::TooLong && played.decisions.len() < STEPS_MAX,
                        "{case}"
                    );
                    played_values += 1;
                }
                Err(refusal) => assert!(refusal.contains(&value), "{case}: {refusal}"),
            }
        }
    }
    assert!(played_values > 60, "only {played_values} values were played");
}
