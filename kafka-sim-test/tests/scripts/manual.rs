//! The examples of `docs/library.md` that are tests themselves, so that rustdoc cannot run them.

use kafka_sim_test::prelude::*;

const MANUAL: &str = include_str!("../../../docs/library.md");

fn without_spaces(text: &str) -> String {
    text.split_whitespace().collect()
}

#[test]
fn each_example_that_rustdoc_ignores_stands_in_this_file() {
    let source = without_spaces(&include_str!("manual.rs").replace(r#"#[ignore = "slow"]"#, ""));
    let blocks = MANUAL.split("```rust,ignore\n").skip(1);
    let examples: Vec<&str> = blocks.filter_map(|block| block.split("```").next()).collect();
    assert!(!examples.is_empty());
    for example in examples {
        assert!(source.contains(&without_spaces(example)), "{example}");
    }
}

#[test]
fn the_page_lists_each_action_and_each_field_of_an_outcome() {
    let members = |source: &'static str, declaration: &str| {
        let (_, body) = source.split_once(declaration).unwrap();
        let lines = body.lines().skip(1).take_while(|line| *line != "}");
        // The fields of a variant are indented further.
        let lines = lines.filter_map(|line| line.strip_prefix("    ").filter(|rest| !rest.starts_with([' ', '}'])));
        let code = lines.filter(|line| !line.starts_with("///"));
        code.map(|line| line.trim_start_matches("pub ").split([':', ',', ' ']).next().unwrap())
    };
    let actions = members(include_str!("../../src/script.rs"), "pub enum Action");
    let fields = members(include_str!("../../src/outcome.rs"), "pub struct Outcome");
    for member in actions.chain(fields) {
        let is_listed = [format!("`{member}`"), format!("`{member} {{")]
            .iter()
            .any(|entry| MANUAL.contains(entry));
        assert!(is_listed, "{member}");
    }
}

mod with_the_model {
    use kafka_sim_test::prelude::*;

    proptest! {
        #[test]
        fn acknowledged_records_survive(script in survivable_scripts(1)) {
            let cluster = Model::release("4.4").set("min.insync.replicas", "2");
            cluster.check(&script, |outcome| outcome.lost.is_empty())?;
        }
    }

    #[test]
    fn regression() {
        let script = Script::of([
            (Moment::AtOnce, Action::StopFollowers { except: 0 }),
            (Moment::AtOnce, Action::Write),
            (Moment::AtOnce, Action::LoseDisk(Role::Leader)),
        ]);
        let driver = Model::release("4.4").set("min.insync.replicas", "2");
        let checked = driver.check(&script, |outcome| outcome.lost.is_empty());
        checked.unwrap_or_else(|failure| panic!("{failure}"));
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(64))]
        #[test]
        fn only_a_known_bug_loses_records(script in survivable_scripts(1)) {
            let cluster = Model::release("3.9").allow("kip-966");
            cluster.check(&script, |outcome| outcome.lost.is_empty())?;
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(32))]
        #[test]
        fn each_stored_record_was_written(script in lossy_scripts()) {
            let cluster = Model::release("3.9").replicas(5).set("min.insync.replicas", "3");
            cluster.check(&script, |outcome| outcome.stored.iter().all(|value| outcome.written.contains(value)))?;
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(16))]
        #[test]
        fn the_settings_allow_each_loss(script in scripts()) {
            for cause in Model::release("3.9").set("acks", "1").loss_causes(&script)? {
                prop_assert!(matches!(cause, Cause::Allowed(_)), "{cause:?}");
            }
        }
    }
}

#[test]
fn a_failure_prints_the_report_of_the_manual() {
    let script = Script::of([
        (Moment::AtOnce, Action::StopFollowers { except: 0 }),
        (Moment::AtOnce, Action::Write),
        (Moment::AtOnce, Action::LoseDisk(Role::Leader)),
    ]);
    let model = Model::release("4.4").set("min.insync.replicas", "1");
    let report = model
        .check(&script, |outcome| outcome.lost.is_empty())
        .unwrap_err()
        .to_string();
    let shown = &report[report.find("verdict").unwrap()..report.find("sim replay").unwrap()];
    assert!(MANUAL.contains(shown), "{report}");
}

#[test]
fn the_readme_has_the_first_example() {
    let (_, example) = include_str!("../../../README.md")
        .split_once("```rust,ignore\n")
        .unwrap();
    assert!(MANUAL.contains(example.split("```").next().unwrap()));
}

#[test]
fn the_example_of_the_readme_of_wire_runs() -> Result<(), wire::Error> {
    let cluster = wire::Cluster::start();
    let servers = cluster.bootstrap(); // `bootstrap.servers` of any client
    cluster.run("docker kill kafka1")?;
    assert!(servers.starts_with("127.0.0.1:"));

    let (_, example) = include_str!("../../../wire/README.md").split_once("```rust\n").unwrap();
    let example = without_spaces(example.split("```").next().unwrap());
    assert!(without_spaces(include_str!("manual.rs")).contains(&example));
    Ok(())
}

mod with_a_client {
    use kafka_sim_test::prelude::*;

    use crate::producer::Producer;

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(4))]
        #[test]
        #[ignore = "slow"]
        fn my_producer_loses_nothing(script in scripts()) {
            let live = Live::new(|bootstrap| {
                let producer = Producer::connect(bootstrap, "acks=all");
                move |value: &str| producer.send(TOPIC, value).is_ok()
            });
            live.check(&script, |outcome| outcome.lost.is_empty())?;
        }
    }
}

mod with_a_cluster {
    use crate::producer::PatientProducer as Producer;

    #[test]
    fn an_order_survives_a_failover() -> Result<(), wire::Error> {
        let cluster = wire::Cluster::start();
        cluster.run("kafka-topics --create --topic orders --replica-assignment 1:2:3")?;
        cluster.wait_until("orders-0 is in sync")?;
        let producer = Producer::connect(cluster.bootstrap(), "acks=all");
        assert!(producer.send("orders", "paid").is_ok());
        cluster.run("docker stop kafka1")?;
        cluster.wait_until("orders-0 has another leader")?;
        assert!(cluster.lost()?.is_empty());
        Ok(())
    }
}

mod with_generated_clusters {
    use proptest::prelude::*;
    use scenarios::arbitrary::{Size, scenarios};
    use scenarios::testing::check_seeds;

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(16))]
        #[test]
        fn no_small_cluster_loses_a_record(scenario in scenarios(Size::default())) {
            check_seeds(&scenario, 0..4);
        }
    }
}
