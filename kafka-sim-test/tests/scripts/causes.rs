//! Checks that a test can ask why a script loses a record.

use kafka_sim_test::prelude::*;

fn two_crashes() -> Script {
    Script::of([
        (Moment::AtOnce, Action::Write),
        (Moment::AtOnce, Action::Kill(Role::Leader)),
        (Moment::Next(Change::Leader, 1), Action::Kill(Role::Leader)),
    ])
}

#[test]
fn a_bug_is_the_cause_only_under_rules_that_have_it() {
    let causes = |model: Model| model.loss_causes(&two_crashes()).unwrap();
    assert_eq!(causes(Model::preset("hw-truncation")), [Cause::Bug("kip-101")]);
    assert_eq!(causes(Model::release("4.4")), []);
}

#[test]
fn a_loss_that_the_settings_allow_names_the_setting() {
    let script = Script::of([Action::Write, Action::LoseDisk(Role::Leader)].map(|action| (Moment::AtOnce, action)));
    let causes = Model::newest().set("acks", "1").loss_causes(&script).unwrap();
    assert_eq!(causes, [Cause::Allowed("allowed: acks=1".to_owned())]);
}

#[test]
fn a_loss_has_a_cause_even_if_no_safer_setting_can_prevent_it() {
    let script = Script::of([Action::Write, Action::LoseDisk(Role::Leader)].map(|action| (Moment::AtOnce, action)));
    let alone = Model::newest().replicas(1).set("min.insync.replicas", "1");
    let causes = alone.loss_causes(&script).unwrap();
    assert_eq!(
        causes[0],
        Cause::Allowed("allowed by design: too many copies destroyed".to_owned())
    );
}

#[test]
fn the_printed_test_has_the_release_and_an_unknown_one_is_refused() {
    let failure = Model::release("3.9").check(&Script::of([]), |_| false).unwrap_err();
    assert!(
        failure.to_string().contains(r#"let driver = Model::release("3.9");"#),
        "{failure}"
    );
    let refusal = Model::release("3.17").loss_causes(&two_crashes()).unwrap_err();
    assert!(refusal.to_string().contains("there is no Kafka 3.17"), "{refusal}");
}

#[test]
fn a_record_that_no_broker_has_received_has_a_cause() {
    let script = Script::of([Action::Kill(Role::Leader), Action::Write].map(|action| (Moment::AtOnce, action)));
    let causes = Model::newest().set("acks", "0").loss_causes(&script).unwrap();
    assert_eq!(causes, [Cause::Allowed("allowed: acks=0".to_owned())]);
}

#[test]
fn a_record_that_lacks_only_a_leader_has_the_cause_of_the_outage() {
    let script = Script::of([
        (Moment::AtOnce, Action::Write),
        (Moment::Settled, Action::Isolate(Role::Leader)),
        (Moment::Next(Change::Leader, 1), Action::LoseDisk(Role::Leader)),
        (Moment::Next(Change::Leader, 1), Action::LoseDisk(Role::Leader)),
    ]);
    let causes = Model::release("3.9").loss_causes(&script).unwrap();
    assert_eq!(causes, [Cause::Bug("late-directory")]);
}
