//! Seeds of scenarios and saved traces as tests, in the way a Kafka user writes them.

scenarios::sim_test!(the_smallest_cluster_is_sound: "worlds/smallest.ron", seeds = 0..64);
scenarios::sim_test!("labs/08-preferred-leaders/scenario.ron", seeds = 0..4);
scenarios::replay_all!("regressions");
scenarios::replay_all!(a_migration_needs_the_controller_epoch: "tests/cases/migration");
