//! Endless runs in the graph of packed states are found if a broker never receives metadata, and only then.

use std::ops::ControlFlow;

use checker::cluster::interned;
use models::config::Config;
use models::rules::Features;
use models::state::slots::Slot;
use models::terms::Lane;
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, Node};
use models::world::settle::{goes_on, settled};
use models::{Kafka, World};
use sim_core::trace::perform;
use sim_core::{Action, Failure, Offer, Scratch};
use sim_search::interned::{AtRest, Graph};
use sim_search::symbolic::{FairCycles, SymbolicOptions};

fn small(fault: Fault) -> Config {
    let mut config = Config::small(Features::KRAFT_4_3, 2, 1);
    config.faults = Faults::default().with(fault, 1);
    config
}

/// Everything continues, except deliveries of metadata to this broker.
fn deaf(offer: &Offer<Kafka>) -> bool {
    let metadata = Slot::Queue(Node::Controller, Node::Broker(BrokerId(2)), Lane::Metadata);
    goes_on(offer) && offer.action != Action::Deliver(metadata)
}

fn is_busy(world: &World<'_>, goes_on: fn(&Offer<Kafka>) -> bool) -> bool {
    let mut offers = Vec::new();
    world.enabled(&mut offers);
    offers.iter().any(goes_on)
}

/// Returns the lengths of the stem and the cycle of a fair run that is busy forever.
fn on_ids(config: &Config, goes_on: fn(&Offer<Kafka>) -> bool) -> Option<(usize, usize)> {
    let properties = Vec::new();
    let space = interned(config, &[], &[]).resting(AtRest { goes_on, properties });
    let graph = Graph::explore(&space, 1_000_000, &mut |_| true).expect("a small world");
    let lasso = graph.lasso(&|world| is_busy(world, goes_on))?;
    let mut world = settled(config);
    let mut scratch = Scratch::default();
    for decision in &lasso.stem {
        perform(&mut world, decision, &mut scratch).expect("the stem replays");
    }
    let entry = world.clone().into_values();
    for decision in lasso.cycle.iter().chain(&lasso.cycle) {
        assert!(is_busy(&world, goes_on), "it never rests");
        perform(&mut world, decision, &mut scratch).expect("the circle replays");
    }
    assert_eq!(world.into_values(), entry, "twice round is back where it began");
    Some((lasso.stem.len(), lasso.cycle.len()))
}

#[test]
fn every_fair_run_comes_to_rest() {
    for fault in [Fault::Kill, Fault::Stop, Fault::Pause, Fault::Late, Fault::Reset] {
        assert_eq!(on_ids(&small(fault), goes_on), None, "{fault:?}");
    }
}

#[test]
fn who_never_hears_that_he_leads_is_asked_for_ever() {
    let config = small(Fault::Kill);
    let (stem, circle) = on_ids(&config, deaf).expect("broker 1 asks broker 2 again and again");
    assert!(circle >= 2, "asked and refused: {circle} steps");
    assert!(stem > 0, "the first leader has to end before");
}

/// Returns the same world, with one rule as before its fix.
fn before(switch: &str, value: &str, fault: Fault) -> Config {
    let mut config = small(fault);
    config.controller.set(switch, value).expect("a switch and its value");
    config
}

#[test]
fn a_shutdown_whose_end_each_heartbeat_puts_off_may_go_on_for_ever() {
    let config = before("shutdown_target", "moving", Fault::Stop);
    let (_, circle) = on_ids(&config, goes_on).expect("KAFKA-14292");
    assert_eq!(circle, 3, "asks, is put off, hears that");
}

#[test]
fn a_broker_that_must_reach_the_end_of_the_log_may_wait_for_ever_to_serve() {
    let config = before("unfence_at", "log-end", Fault::Kill);
    let (_, circle) = on_ids(&config, goes_on).expect("KAFKA-13959");
    assert_eq!(circle, 3, "asks, stays fenced, hears that");
}

#[test]
fn a_graph_with_too_many_states_is_not_kept() {
    let config = small(Fault::Kill);
    let space = interned(&config, &[], &[]);
    assert!(Graph::explore(&space, 100, &mut |_| true).is_err());
}

/// Whether the diagram has a fair cycle that never rests. Its trace must replay, and return to the first state of the cycle.
fn on_the_diagram(config: &Config, rest: AtRest<Kafka>) -> bool {
    let space = interned(config, &[], &[]).resting(rest);
    let mut watch = |_| ControlFlow::Continue(());
    let (_, cycles) = space.search_with_cycles(
        |slot| slot.kind(),
        &SymbolicOptions::default(),
        &mut watch,
        Some(&mut |_| {}),
    );
    let FairCycles::Found { trace, length, .. } = cycles else {
        assert_eq!(cycles, FairCycles::None);
        return false;
    };
    let (mut world, mut scratch, mut entry) = (settled(config), Scratch::default(), Vec::new());
    for (at, decision) in trace.iter().enumerate() {
        if at == trace.len() - length {
            entry = world.values().to_vec();
        }
        perform(&mut world, decision, &mut scratch).expect("the trace replays");
    }
    assert_eq!(world.values(), entry);
    true
}

fn rests(world: &World<'_>, goes_on: fn(&Offer<Kafka>) -> bool) -> Result<(), Failure> {
    if is_busy(world, goes_on) {
        Err(Failure::new("the cluster", "it is busy"))
    } else {
        Ok(())
    }
}

#[test]
fn the_diagram_has_a_fair_cycle_exactly_if_the_whole_graph_has_one() {
    let faults = [
        Fault::Kill,
        Fault::Stop,
        Fault::Pause,
        Fault::Late,
        Fault::Cut,
        Fault::Expiry,
    ];
    let defects = [
        before("shutdown_target", "moving", Fault::Stop),
        before("unfence_at", "log-end", Fault::Kill),
    ];
    let mut found = 0;
    for config in faults.map(small).into_iter().chain(defects) {
        let fair = AtRest::<Kafka> {
            goes_on,
            properties: vec![("rests", |world| rests(world, goes_on))],
        };
        let unfair = AtRest::<Kafka> {
            goes_on: deaf,
            properties: vec![("rests", |world| rests(world, deaf))],
        };
        for rest in [fair, unfair] {
            let expected = on_ids(&config, rest.goes_on).is_some();
            assert_eq!(on_the_diagram(&config, rest), expected, "{:?}", config.faults);
            found += usize::from(expected);
        }
    }
    assert!((4..12).contains(&found), "{found}");
}
