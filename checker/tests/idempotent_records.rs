//! Properties of the records of an idempotent producer.

use models::terms::ids::ClientId;

use crate::properties::{Bench, config, fails};

#[test]
fn a_record_of_an_idempotent_producer_is_once_in_the_log_and_in_its_order() {
    let mut config = config();
    config.idempotent.insert(ClientId(0));
    let bench = Bench::with_m1(&config).log(1, &[(0, 1), (0, 2)], 2);
    assert_eq!(bench.judge("no-duplicate-idempotent"), Ok(()));
    assert_eq!(bench.judge("order-per-key"), Ok(()));
    let twice = bench.log(1, &[(0, 1), (0, 2), (0, 1)], 2);
    let reason = "m1 is in the log of leader 1 again, at offset 2";
    fails(twice.judge("no-duplicate-idempotent"), "m1", reason);
    assert_eq!(twice.judge("order-per-key"), Ok(()));
    let reordered = twice.log(1, &[(0, 2), (0, 1)], 2);
    assert_eq!(reordered.judge("no-duplicate-idempotent"), Ok(()));
    let reason = "m1 is at offset 1 of leader 1, after m2";
    fails(reordered.judge("order-per-key"), "m1", reason);
}
