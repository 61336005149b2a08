//! Selects the next fault or operator's command: first its kind, and then one of that kind.

use models::state::slots::Slot;
use models::terms::faults::{Fault, FaultTarget, Faults};
use models::terms::ids::Node;
use models::terms::{Event, Timer};
use models::world::authority;
use models::{Kafka, World};
use sim_core::{Action, Budget, Model};

use crate::aim;
use crate::random::Random;
use crate::scope::Scope;
use crate::simulation::{ActionId, Simulation};
use crate::timeouts::{Obstacle, is_caused};

/// A fault that concerns the partition of the scope is this many times as likely as another one.
const RELEVANT_WEIGHT: u32 = 5;
/// A small cluster offers fewer faults of one kind.
const FAULTS_USUAL: usize = 32;

/// For each kind of fault, the indexes of the slots that can offer one.
pub struct FaultSites(Vec<Vec<usize>>);

impl FaultSites {
    pub fn of(world: &World<'_>) -> Self {
        let sites = |fault: &Fault| {
            let places = 0..world.slots().len();
            places
                .filter(|place| can_offer(world.slots()[*place], *fault))
                .collect()
        };
        Self(Fault::ALL.iter().map(sites).collect())
    }

    /// Returns the faults of one kind that can happen now, each with the index of the slot that offers it.
    pub fn possible(&self, simulation: &mut Simulation<'_>, fault: Fault) -> Vec<(usize, ActionId)> {
        let mut possible = Vec::with_capacity(FAULTS_USUAL);
        for &place in &self.0[fault as usize] {
            simulation.list_faults(place, fault, &mut possible);
        }
        possible
    }

    /// Performs a fault or a command. Returns false if none is possible, or if none has an effect.
    pub fn inject(&self, simulation: &mut Simulation<'_>, scope: &Scope, random: &mut Random) -> bool {
        let mut kinds: [u32; Fault::ALL.len()] = std::array::from_fn(|index| {
            let fault = Fault::ALL[index];
            u32::from(simulation.budget.left(fault).allows()) * fault.weight()
        });
        let aims = scope.aims(random);
        while let Some(kind) = random.weighted(&kinds) {
            kinds[kind] = 0;
            let fault = Fault::ALL[kind];
            let mut possible = self.possible(simulation, fault);
            possible.retain(|(_, id)| scope.allows(simulation.action(*id)));
            if aims {
                possible.retain(|(place, id)| {
                    aim::is_aimed(&simulation.world, scope.partition, *place, simulation.action(*id))
                });
            }
            let share = |(_, id): &(usize, ActionId)| {
                if is_relevant(&simulation.world, scope, simulation.action(*id)) {
                    RELEVANT_WEIGHT
                } else {
                    1
                }
            };
            let mut shares: Vec<u32> = possible.iter().map(share).collect();
            while let Some(chosen) = random.weighted(&shares) {
                shares[chosen] = 0;
                let (place, id) = possible[chosen];
                if simulation.inject(place, fault, id, random) {
                    return true;
                }
            }
        }
        false
    }

    /// Lets a timeout fire that another fault causes, and begins that fault first if it does not last already.
    /// Returns whether it has begun one.
    pub fn cause_timeout(&self, simulation: &mut Simulation<'_>, scope: &Scope, random: &mut Random) -> bool {
        let armed = self.possible(simulation, Fault::Expiry);
        let config = simulation.world.shared_config();
        let mut ways = Vec::new();
        for (place, id) in armed {
            let timeout = simulation.action(id).clone();
            let slots = |slot| simulation.world.get(slot);
            if is_caused(&config, &timeout, &slots) {
                ways.push((place, id, None));
                continue;
            }
            let mut obstacles = Obstacle::all(&config, &timeout);
            obstacles.retain(|obstacle| obstacle.is_in_way_of(&config, &timeout, &slots));
            let causes = obstacles.iter().flat_map(|obstacle| obstacle.faults());
            let causes: Vec<_> = causes
                .filter(|(fault, _)| simulation.budget.left(*fault).allows())
                .collect();
            ways.extend(random.pick(&causes).map(|cause| (place, id, Some(cause))));
        }
        let Some((place, timeout, cause)) = random.pick(&ways) else {
            return false;
        };
        if let Some((fault, event)) = cause {
            let action = Action::Environment(event);
            let mut offered = Vec::new();
            simulation.list_faults(
                simulation.world.index(Kafka::offered_by(&config, &action)),
                fault,
                &mut offered,
            );
            let begin = offered
                .into_iter()
                .find(|(_, id)| *simulation.action(*id) == action && scope.allows(&action));
            let Some((site, id)) = begin else { return false };
            simulation.inject(site, fault, id, random);
        }
        simulation.time_out(place, timeout, random);
        cause.is_some()
    }
}

/// Returns how many faults of a kind a budget has.
pub fn number(budget: &Faults, fault: Fault) -> u8 {
    match budget.left(fault) {
        Budget::Left(number) => number,
        Budget::Unlimited => u8::MAX,
    }
}

/// Whether a slot can ever offer this kind of fault. It saves the time to ask the others.
fn can_offer(slot: Slot, fault: Fault) -> bool {
    let is_of_connection = fault.target() == FaultTarget::Connection;
    let is_of_link = fault.target() == FaultTarget::Link;
    match slot {
        _ if !Kafka::can_offer(slot) => false,
        Slot::Queue(..) => is_of_connection,
        Slot::Links => !is_of_connection && !matches!(fault, Fault::Expiry | Fault::Admin | Fault::Kill),
        _ => !is_of_connection && !is_of_link,
    }
}

/// Whether an action happens at a controller, or at a broker with a replica of the partition of the scope.
pub fn is_relevant(world: &World<'_>, scope: &Scope, action: &Action<Kafka>) -> bool {
    let broker = match action {
        Action::Deliver(Slot::Queue(_, Node::Client(_), _)) => return false,
        Action::Deliver(Slot::Queue(_, Node::Broker(id), _)) | Action::Fire(_, Timer::Session(id)) => id,
        Action::Environment(
            Event::Kill(id)
            | Event::Power(id)
            | Event::Stop(id)
            | Event::Pause(id)
            | Event::Wipe(id)
            | Event::KillAndDisk(id, _),
        ) => id,
        _ => return true,
    };
    let metadata = authority(world);
    let has_replica = metadata
        .partition(scope.partition)
        .is_none_or(|state| state.replicas.contains(broker));
    has_replica || metadata.controller() == Some(*broker)
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use models::config::TimeModel;
    use sim_core::{Budget, Purpose, Scratch};
    use sim_formats::build::{build, names};
    use sim_formats::scenario::load::load_file;

    use super::*;

    #[test]
    fn no_slot_offers_a_fault_for_which_it_is_not_asked() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../scenarios/worlds");
        let mut kinds = std::collections::BTreeSet::new();
        for name in ["kraft", "zookeeper", "quorum", "combined", "zk-servers", "tiered"] {
            let loaded = load_file(&folder.join(format!("every-fault-{name}.ron")), &names()).unwrap();
            let mut built = build(&loaded.scenario, Some(TimeModel::Free)).unwrap();
            let rack = built.config.broker_ids().take(2).map(Node::Broker).collect();
            built.config.rack_members.insert("a".to_owned(), rack);
            let of_files = Fault::OF_FILES
                .into_iter()
                .chain([Fault::Roll])
                .chain(Fault::OF_RACKS)
                .filter(|_| name == "kraft");
            for fault in [Fault::PowerAll, Fault::Wipe, Fault::DirFail]
                .into_iter()
                .chain(of_files)
            {
                built.config.faults.set(fault, Budget::Left(1));
            }
            let (mut world, mut random) = (built.initial(), Random::new(0, Purpose::Schedule));
            let mut offers = Vec::new();
            for _ in 0..200 {
                world.enabled(&mut offers);
                for (offer, fault) in offers.iter().filter_map(|offer| Some((offer, offer.spends?))) {
                    let slot = Kafka::offered_by(world.config(), &offer.action);
                    assert!(can_offer(slot, fault), "{slot} offers {fault}");
                    kinds.insert(fault);
                }
                // An upload needs a committed record, which a run with many faults rarely has.
                offers.retain(|offer| name != "tiered" || offer.spends.is_none());
                if let Some(offer) = offers.get(random.below(offers.len().max(1))) {
                    world.apply(offer, &mut random, &mut Scratch::default());
                }
            }
        }
        assert_eq!(kinds.len(), Fault::ALL.len(), "{kinds:?}");
    }
}
