//! Checks the invariants of the specification of KIP-966 that no property has, in random runs with each strategy of unclean recovery.

use models::World;
use models::config::Config;
use models::rules::{Features, RecoveryStrategy};
use models::state::slots::{Slot, Value};
use models::terms::faults::{Fault, Faults};
use models::terms::ids::Partition;
use models::world::authority;
use models::world::settle::settled;
use sim_core::{Action, Purpose, Recorded, Scratch, Stream};

const PARTITION: Partition = Partition(0);
const MIN_ISR: usize = 2;
const RUNS: u64 = 300;
const STEPS_MAX: usize = 300;

/// Calls `check` after each step of random runs with three replicas, of which one can lose power.
fn walk(strategy: RecoveryStrategy, check: &mut dyn FnMut(&World<'_>)) {
    let features = Features {
        unclean_recovery_strategy: strategy,
        ..Features::KRAFT_4_4
    };
    let mut config = Config::small(features, 3, 2);
    config.faults = Faults::default()
        .with(Fault::Kill, 5)
        .with(Fault::Power, 1)
        .with(Fault::Expiry, 2);
    let (start, mut scratch) = (settled(&config), Scratch::default());
    for seed in 0..RUNS {
        let (mut world, mut random) = (start.clone(), Stream::new(seed, Purpose::Faults));
        for _ in 0..STEPS_MAX {
            let mut offers = Vec::new();
            world.enabled(&mut offers);
            // Without this, all faults would come before the first commit.
            let is_calm = random.below(6) > 0;
            if is_calm
                && offers
                    .iter()
                    .any(|offer| !matches!(offer.action, Action::Environment(_)))
            {
                offers.retain(|offer| offer.spends.is_none());
            }
            let Some(offer) = random.pick(&offers) else { continue };
            // For a power loss, this choice is the number of batches that it takes.
            let first_choice = [random.below(2) as u32];
            world.apply(offer, &mut Recorded::new(&first_choice), &mut scratch);
            check(&world);
        }
    }
}

/// `MinIsrRecoveryQuorum` asks for exactly `min.insync.replicas` members. An aggressive recovery can add a leader that was not one.
#[test]
#[ignore = "slow"]
fn the_last_known_elr_has_the_minimum_of_members_once_isr_and_elr_are_empty() {
    for (strategy, members_max) in [
        (RecoveryStrategy::Manual, MIN_ISR),
        (RecoveryStrategy::Balanced, MIN_ISR),
        (RecoveryStrategy::Aggressive, MIN_ISR + 1),
    ] {
        let mut sizes = Vec::new();
        walk(strategy, &mut |world| {
            let state = authority(world).partition(PARTITION).expect("it is never deleted");
            if state.isr.is_empty() && state.elr.is_empty() {
                sizes.push(state.last_known_elr.len());
            }
        });
        assert_eq!(sizes.iter().min(), Some(&MIN_ISR), "{strategy:?}");
        assert_eq!(sizes.iter().max(), Some(&members_max), "{strategy:?}");
    }
}

/// `NoCommittedRecordLostGlobally`. An aggressive recovery breaks it, which `cli/tests/unclean_recovery.rs` shows.
#[test]
#[ignore = "slow"]
fn some_disk_has_each_acknowledged_record_unless_the_recovery_is_aggressive() {
    for strategy in [RecoveryStrategy::Manual, RecoveryStrategy::Balanced] {
        let mut checked = 0;
        walk(strategy, &mut |world| {
            let Value::Ledger(ledger) = world.get(Slot::Ledger) else {
                panic!("the slot holds something else")
            };
            for (offset, promise) in &ledger.promises(PARTITION).acked {
                let has_record = |value: &Value| matches!(value, Value::Log(log) if log.at(*offset).is_some_and(|(record, _)| record == promise.record));
                assert!(world.values().iter().any(has_record), "{strategy:?}");
                checked += 1;
            }
        });
        assert!(checked > 0, "{strategy:?}");
    }
}
