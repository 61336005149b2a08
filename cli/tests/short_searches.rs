//! Tests losses that the main search cannot report, such as those that need a consequence of a fault.

use crate::outcomes::check;

const TWO_REPLICAS: &str = "--set replication.factor=2 --set min.insync.replicas=1";
const ONE_REPLICA: &str = "--set replication.factor=1 --set min.insync.replicas=1";

#[test]
#[ignore = "slow"]
fn a_follower_that_cannot_fetch_leaves_the_isr() {
    for fault in ["cut", "cut-one-way", "slow-disk"] {
        let question = format!("explore tour --faults {fault}=1,kill=1");
        check(&format!("{question} --release 4.4"), 1, &["lost: forgotten-proposal"]);
        let older = format!("{question} --release zk-3.9 {TWO_REPLICAS}");
        check(
            &format!("{older} --set unclean.leader.election.enable=true"),
            1,
            &["lost: unclean election"],
        );
        check(&older, 0, &["duplicated: enable.idempotence=false"]);
    }
}

#[test]
#[ignore = "slow"]
fn two_stalled_disks_leave_the_leader_alone_in_the_isr() {
    let settings = "--set min.insync.replicas=1 --set unclean.leader.election.enable=true";
    for seed in [10, 20] {
        let line = format!("explore tour --release zk-3.9 {settings} --faults slow-disk=2,kill=1 --seed {seed}");
        check(&line, 1, &["lost: unclean election"]);
    }
}

#[test]
fn the_explorer_wipes_the_disk_of_a_running_broker() {
    let line = format!("explore tour --release 4.4 {ONE_REPLICA} --faults wipe=1 --sampler explorer --runs 1");
    check(&line, 1, &["lost: only one copy promised"]);
}

#[test]
fn a_check_with_a_checkpoint_names_an_allowed_loss() {
    let line = format!("check two-kills --release 4.4 {ONE_REPLICA} --faults power=1 --checkpoint saved");
    check(&line, 1, &["lost: only one copy promised"]);
}

#[test]
fn a_stalled_disk_makes_a_write_time_out() {
    check(
        "explore tour --release 4.4 --faults slow-disk=1",
        0,
        &["duplicated: enable.idempotence=false"],
    );
}

#[test]
#[ignore = "slow"]
fn a_harm_that_the_settings_allow_comes_before_a_bug_with_the_same_faults() {
    let line = "explore tour --release 4.0 --faults power-all=1 --property no-read-loss";
    check(line, 1, &["read-then-gone: all promised copies destroyed"]);
}

#[test]
#[ignore = "slow"]
fn a_check_that_ends_at_once_still_tries_the_timeouts() {
    let line = "check tour --release 4.4 --faults slow-disk=1,kill=1";
    let result = check(line, 1, &["lost: forgotten-proposal"]);
    assert_eq!(result["answer"], "LOST");
    assert_eq!(result["trace"], result["outcomes"][0]["trace"]);
    for flag in ["--fail-on new", "--expect any", "--expect violates"] {
        check(&format!("{line} {flag}"), 0, &["lost: forgotten-proposal"]);
    }
    check(&line.replace("kill", "broker-kill"), 1, &["lost: forgotten-proposal"]);
}

#[test]
#[ignore = "slow"]
fn the_explicit_engine_tries_the_timeouts_too() {
    let settings = "--set replication.factor=2 --set min.insync.replicas=1 --set unclean.leader.election.enable=true";
    let line = format!("check two-kills --release 4.4 {settings} --faults slow-disk=1,kill=1 --exact");
    check(&line, 1, &["lost: unclean election"]);
}
