//! Tests `unclean.recovery.strategy` (KIP-966): what each strategy loses, each safeguard, and what the program says about a proposal.

use crate::folder::{Folder, Ran, root};

const NOTICE: &str = "No release of Kafka has unclean.recovery.strategy=";

/// Runs a command on a copy of a file of `scenarios/unclean-recovery`.
fn run(verb: &str, file: &str, strategy: &str, flags: &str) -> Ran {
    let folder = Folder::new();
    let path = root().join("scenarios/unclean-recovery").join(file);
    folder.write(file, std::fs::read(path).expect("the file exists"));
    folder.line(&format!(
        "{verb} {file} --set unclean.recovery.strategy={strategy} {flags}"
    ))
}

fn is_lost(ran: &Ran) -> bool {
    assert!(ran.code <= 1, "{}{}", ran.stdout, ran.stderr);
    ran.stdout.contains(" LOST: ")
}

#[test]
fn a_balanced_recovery_keeps_the_record_that_the_last_known_leader_has_lost() {
    let folder = Folder::new();
    assert!(is_lost(&folder.line("run two-unclean-shutdowns")));
    let ran = folder.line("run two-unclean-shutdowns --set unclean.recovery.strategy=Balanced --expect holds");
    assert!(
        !is_lost(&ran) && ran.stdout.contains("leader none -> 2"),
        "{}",
        ran.stdout
    );
    assert!(ran.stdout.starts_with(NOTICE), "{}", ran.stdout);
}

#[test]
fn a_balanced_recovery_has_no_excuse_for_a_loss_without_one_of_its_safeguards() {
    for (file, switch) in [
        ("last-leader.steps", "unclean_recovery_waits"),
        ("stale-response.steps", "unclean_recovery_broker_epoch"),
        ("second-recovery.steps", "unclean_recovery_members"),
    ] {
        let ran = run("run", file, "balanced", &format!("--set {switch}=off"));
        assert!(ran.stdout.contains("and is gone (NEW)"), "{switch}: {}", ran.stdout);
    }
}

#[test]
fn an_aggressive_recovery_needs_the_epochs_of_the_logs() {
    for (value, lost) in [("on", "LOST: m1"), ("off", "LOST: m3")] {
        let flags = format!("--set unclean_recovery_log_epoch={value}");
        let ran = run("run", "longer-log.ron", "aggressive", &flags);
        // Only m3 was written with acks=all.
        assert!(ran.stdout.contains(lost), "{}", ran.stdout);
    }
}

#[test]
fn only_an_aggressive_recovery_loses_a_record_after_clean_shutdowns() {
    for strategy in ["off", "none", "balanced", "aggressive"] {
        let ran = run("run", "stale-returns-first.ron", strategy, "");
        assert_eq!(is_lost(&ran), strategy == "aggressive", "{}", ran.stdout);
    }
}

#[test]
fn a_balanced_recovery_waits_for_a_member_that_is_down() {
    for (strategy, outage) in [("off", "16.2 s"), ("aggressive", "21.2 s"), ("balanced", "306.2 s")] {
        let ran = run("run", "member-stays-away.ron", strategy, "");
        let sentence = format!("had no leader and accepted no writes for {outage}");
        assert!(ran.stdout.contains(&sentence), "{}", ran.stdout);
    }
}

#[test]
fn the_strategy_none_allows_a_lasting_outage() {
    let ran = run("run", "two-full-disks.ron", "none", "--format json");
    assert!(ran.stdout.contains(r#""proposal":"unclean.recovery.strategy=none""#));
    let ran = run("check", "pair.ron", "none", "--faults kill=2");
    assert!(
        ran.stdout.contains("only an operator elects a leader"),
        "{}",
        ran.stdout
    );
}

#[test]
#[ignore = "slow"]
fn a_balanced_recovery_holds_with_late_responses_and_broken_connections() {
    for faults in ["kill=2,power=1", "kill=2,reset=1", "kill=2,late=1"] {
        // No recovery strategy prevents the bug `unregistered-follower`.
        let flags = format!("--faults {faults} --set registration_race=closed");
        let ran = run("check", "pair.ron", "balanced", &flags);
        assert!(
            ran.code == 0 && ran.stdout.contains("HOLDS"),
            "{faults}: {}",
            ran.stdout
        );
    }
}

#[test]
fn a_cluster_that_would_not_follow_the_strategy_is_refused() {
    for (flags, reason) in [
        ("--release kraft-3.9", "needs KRaft with eligible leader replicas"),
        ("--release zk-3.9", "needs KRaft with eligible leader replicas"),
        ("--set controllers=3", "only with a single controller"),
        ("--set unclean.leader.election.enable=true", "set only one of them"),
    ] {
        let ran = run("run", "longer-log.ron", "balanced", flags);
        assert!(ran.code > 1 && ran.stderr.contains(reason), "{flags}: {}", ran.stderr);
    }
}

#[test]
fn a_trace_with_a_strategy_says_so_first_and_is_not_for_real_kafka() {
    let folder = Folder::new();
    let steps = root().join("scenarios/unclean-recovery/second-recovery.steps");
    folder.write("a.steps", std::fs::read(steps).expect("the file exists"));
    folder.line("run a.steps --set unclean_recovery_members=off --save a.trace.ron");
    let ran = folder.line("replay a.trace.ron");
    assert!(ran.stdout.starts_with(NOTICE), "{}{}", ran.stdout, ran.stderr);
    for verb in ["confirm", "replay"] {
        let ran = folder.line(&format!("{verb} a.trace.ron --kafka 4.4.0"));
        let output = ran.stdout + &ran.stderr;
        assert!(ran.code > 1 && output.contains("no release of Kafka has"), "{output}");
    }
}
