//! Checks that a script gets the cluster that its user has described, or a refusal.

use kafka_sim_test::prelude::*;

/// Returns true if a write succeeds after two followers have stopped.
fn is_writable_without_two(model: &Model) -> bool {
    let stop = Action::Stop(Role::Follower);
    let script = Script::of([stop, stop, Action::Write].map(|action| (Moment::Settled, action)));
    let mut is_acknowledged = false;
    let remember = |outcome: &Outcome| {
        is_acknowledged = outcome.acknowledged == ["v1"] && outcome.stored == ["v1"];
        true
    };
    model.check(&script, remember).unwrap();
    is_acknowledged
}

fn refusal(model: Model) -> String {
    model.check(&Script::of([]), |_| true).unwrap_err().to_string()
}

#[test]
fn a_setting_of_the_topic_and_the_number_of_replicas_take_effect() {
    assert!(!is_writable_without_two(&Model::newest()));
    assert!(is_writable_without_two(
        &Model::newest().set("min.insync.replicas", "1")
    ));
    assert!(is_writable_without_two(&Model::newest().replicas(4)));
    assert!(is_writable_without_two(&Model::preset("2.8").replicas(4)));
}

#[test]
fn a_scenario_file_gives_the_cluster_and_the_topic() {
    let path = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("five.ron");
    let text = r#"(
        name: "five",
        control: Kraft(controllers: [101]),
        brokers: [11, 12, 13, 14, 15],
        topics: [(name: "payments", assignment: [[15, 12, 13, 14], [11, 12, 13, 14]], config: {"min.insync.replicas": 2})],
        faults: (kill: 1),
    )"#;
    std::fs::write(&path, text).unwrap();
    assert!(is_writable_without_two(&Model::from_file(&path)));
    assert!(!is_writable_without_two(
        &Model::from_file(&path).set("min.insync.replicas", "3")
    ));
}

#[test]
fn a_topic_that_flushes_each_record_keeps_it_through_a_power_loss() {
    let path = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("flushed.ron");
    let text = r#"(
        name: "flushed",
        control: Kraft(controllers: [101]),
        brokers: [1],
        topics: [(name: "payments", assignment: [[1]], config: {"flush.messages": 1})],
    )"#;
    std::fs::write(&path, text).unwrap();
    let script = Script::of([Action::Write, Action::PowerLoss(Role::Leader)].map(|action| (Moment::AtOnce, action)));
    let keeps = |model: Model| model.check(&script, |outcome| outcome.stored == ["v1"]).is_ok();
    assert!(keeps(Model::from_file(&path)));
    let single = || Model::newest().replicas(1).set("min.insync.replicas", "1");
    assert!(keeps(single().set("flush.messages", "1")));
    assert!(!keeps(single()));
}

#[test]
fn a_cluster_that_cannot_be_played_is_refused_with_the_reason() {
    let cases = [
        (
            Model::newest().set("min.insync.replica", "1"),
            "did you mean `min.insync.replicas`?",
        ),
        (Model::newest().set("min.insync.replicas", "two"), "min.insync.replicas"),
        (Model::newest().replicas(0), "1 to 9 replicas"),
        (Model::preset("kraft-0.1"), "0.1"),
        (Model::from_file("missing.ron"), "missing.ron"),
    ];
    for (model, reason) in cases {
        let refusal = refusal(model);
        assert!(
            refusal.contains("could not be played") && refusal.contains(reason),
            "{refusal}"
        );
    }
}

#[test]
fn the_settings_of_the_producer_and_the_replication_factor_take_effect() {
    let stop = Action::Stop(Role::Follower);
    let script = Script::of([stop, stop, Action::Write].map(|action| (Moment::Settled, action)));
    let leader_only = Model::newest().set("acks", "1");
    leader_only
        .check(&script, |outcome| outcome.acknowledged == ["v1"])
        .unwrap();
    assert!(refusal(leader_only.set("enable.idempotence", "true")).contains("needs acks=all"));
    let idempotent = Model::newest().set("enable.idempotence", "true");
    assert!(is_writable_without_two(&idempotent.set("replication.factor", "4")));
}

#[test]
fn settings_that_refuse_every_write_fail_a_test() {
    let script = Script::of([(Moment::AtOnce, Action::Write)]);
    let cluster = Model::release("3.6").replicas(2).set("min.insync.replicas", "3");
    let failure = cluster.check(&script, |outcome| outcome.lost.is_empty()).unwrap_err();
    assert!(
        failure
            .to_string()
            .contains("no write is acknowledged, even without faults"),
        "{failure}"
    );
    assert!(cluster.loss_causes(&script).is_err());
}

#[test]
fn a_script_whose_faults_refuse_its_write_passes() {
    let script = Script::of([
        (Moment::AtOnce, Action::StopFollowers { except: 0 }),
        (Moment::Settled, Action::Write),
    ]);
    let is_refused = |outcome: &Outcome| outcome.acknowledged.is_empty();
    Model::release("4.4").check(&script, is_refused).unwrap();
}
