//! The steps of a Kafka cluster that a search takes at once: deliveries without a visible effect, which commute with all other steps.
//!
//! | file | content |
//! |---|---|
//! | `class` | classes of such steps, the reason why each commutes, and the scenarios in which it does |
//! | `metadata` | metadata that leaves the role of a broker as it is |
//! | `responses` | responses that a broker or a client ignores |
//! | `trace` | shorter traces of violations |
//!
//! `checker/tests/steps_at_once.rs` compares the reduced states with the whole graphs of small worlds.

mod class;
mod metadata;
mod responses;
mod trace;

use std::fmt;

use models::Kafka;
use models::config::{Config, TimeModel};
use models::message::{Msg, Standing};
use models::state::slots::{Slot, Value};
use models::terms::faults::Faults;
use models::terms::ids::Node;
use models::terms::{Control, Lane, Timer};
use sim_core::{Action, Input, Offer, Registered};
use sim_search::interned::reduction::{AtOnce, READS_MAX};

pub use class::{Class, Obstacle};
pub use trace::shortened;

/// The steps of one scenario that a search takes at once.
pub struct Steps<'c> {
    config: &'c Config,
    classes: Vec<Class>,
    obstacles: Vec<Obstacle>,
}

/// Worlds in which no step is taken at once.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unsupported {
    /// With ZooKeeper.
    ZooKeeper,
    /// With a quorum of controllers.
    Quorum,
    /// With a clock.
    Clock,
}

impl fmt::Display for Unsupported {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::ZooKeeper => "ZooKeeper",
            Self::Quorum => "a quorum of controllers",
            Self::Clock => "a clock",
        })
    }
}

impl<'c> Steps<'c> {
    /// Returns the steps of a scenario for a search that checks these properties of states. Leaves out a class if a property can see
    /// its steps. Also leaves it out if the steps do not commute under these rules and faults.
    ///
    /// # Errors
    /// If the world has another control plane than a single KRaft controller, or a clock.
    pub fn new(config: &'c Config, properties: &[Registered<Kafka>]) -> Result<Self, Unsupported> {
        match (config.control, config.pace) {
            (Control::Kraft, TimeModel::Free) => {}
            (Control::Kraft, TimeModel::Clock) => return Err(Unsupported::Clock),
            (Control::ZooKeeper { .. }, _) => return Err(Unsupported::ZooKeeper),
            (Control::Quorum, _) => return Err(Unsupported::Quorum),
        }
        let (mut classes, mut obstacles) = (Vec::new(), Vec::new());
        for class in Class::ALL {
            let found = class.obstacles(config, properties);
            if found.is_empty() {
                classes.push(*class);
            }
            obstacles.extend(found);
        }
        obstacles.sort_unstable();
        obstacles.dedup();
        Ok(Self {
            config,
            classes,
            obstacles,
        })
    }

    /// The classes whose steps are taken at once.
    pub fn classes(&self) -> &[Class] {
        &self.classes
    }

    /// The reasons why other classes are left out, each once.
    pub fn obstacles(&self) -> &[Obstacle] {
        &self.obstacles
    }

    /// Returns the class of a step that is taken at once if all faults that are left permit it.
    fn class(&self, offer: &Offer<Kafka>, faults: &Faults, values: &[&Value]) -> Option<Class> {
        let Some((to, msg)) = delivered(offer) else {
            return match values {
                [Value::Life(life)] => responses::to_registering(life),
                _ => None,
            };
        };
        match (to, msg, values) {
            (Node::Broker(_), Some(Msg::DuplicateRegistration), [Value::Life(life)]) => responses::to_registering(life),
            (Node::Broker(_), Some(Msg::HeartbeatAnswer(..)), []) => Some(Class::Unfenced),
            (Node::Broker(_), Some(Msg::Altered(altered)), [Value::Replica(replica)]) => {
                responses::altered(altered, replica)
            }
            (Node::Broker(_), Some(Msg::Fetched(fetched)), [Value::Replica(replica), Value::Log(log)]) => {
                responses::fetched(faults, fetched, replica, log)
            }
            (
                Node::Broker(me),
                Some(Msg::Metadata(records)),
                [Value::Life(life), Value::Image(image), replicas @ ..],
            ) => {
                let replicas = self.config.hosted(me).zip(replicas);
                let replicas = replicas.map(|(partition, value)| match value {
                    Value::Replica(replica) => (partition, replica),
                    other => panic!("the slot of a replica holds {other:?}"),
                });
                let broker = metadata::Broker {
                    me,
                    life,
                    image: &image.0,
                    replicas: replicas.collect(),
                };
                broker.class(self.config, faults, records)
            }
            (Node::Client(_), _, [Value::Client(client)]) => responses::to_client(client),
            _ => None,
        }
    }
}

impl AtOnce<Kafka> for Steps<'_> {
    fn is_source(&self, slot: Slot) -> bool {
        match slot {
            Slot::Queue(Node::Controller, Node::Broker(_), Lane::Control | Lane::Metadata | Lane::Alter(_)) => true,
            Slot::Queue(Node::Broker(_), Node::Broker(_), Lane::Fetch(_)) => true,
            Slot::Queue(Node::Broker(_), Node::Client(_), Lane::Client) => true,
            // The retry of a registration.
            Slot::Life(_) => true,
            _ => false,
        }
    }

    fn reads(&self, offer: &Offer<Kafka>) -> Option<Vec<Slot>> {
        if let Action::Fire(Node::Broker(id), Timer::Retry) = offer.action {
            return Some(vec![Slot::Faults, Slot::Life(id)]);
        }
        let slots = match delivered(offer)? {
            (Node::Broker(id), Some(Msg::DuplicateRegistration)) => vec![Slot::Life(id)],
            (Node::Broker(_), Some(Msg::HeartbeatAnswer(_, Standing::Unfenced))) => Vec::new(),
            (Node::Broker(id), Some(Msg::Altered(altered))) => vec![Slot::Replica(id, altered.partition)],
            (Node::Broker(id), Some(Msg::Fetched(fetched))) => {
                vec![Slot::Replica(id, fetched.partition), Slot::Log(id, fetched.partition)]
            }
            (Node::Broker(id), Some(Msg::Metadata(_))) => {
                let replicas = self.config.hosted(id).map(|partition| Slot::Replica(id, partition));
                [Slot::Life(id), Slot::Image(id)].into_iter().chain(replicas).collect()
            }
            (Node::Client(id), _) => vec![Slot::Client(id)],
            _ => return None,
        };
        let slots: Vec<Slot> = std::iter::once(Slot::Faults).chain(slots).collect();
        (slots.len() <= READS_MAX).then_some(slots)
    }

    fn holds(&self, offer: &Offer<Kafka>, values: &[&Value]) -> bool {
        let [Value::Faults(faults), values @ ..] = values else {
            return false;
        };
        let class = self.class(offer, faults, values);
        class.is_some_and(|class| self.classes.contains(&class) && class.is_due(faults))
    }
}

/// Returns the receiver of a delivery in order, and its message. A disconnect has no message.
fn delivered(offer: &Offer<Kafka>) -> Option<(Node, Option<&Msg>)> {
    let (Action::Deliver(_), Some((to, input))) = (&offer.action, offer.steps.first()) else {
        return None;
    };
    match input {
        Input::Received { msg, .. } => Some((*to, Some(msg))),
        Input::Disconnected(_) => Some((*to, None)),
        Input::Fired(_) | Input::Commanded(_) | Input::Local(_) => None,
    }
}
