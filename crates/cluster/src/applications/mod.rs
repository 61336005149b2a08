//! Hosts the clients of [`models::library`] under virtual time. Their requests travel through `super::coordinators`.
//!
//! | module | job |
//! |---|---|
//! | `consumers` | starts, changes and ends consumers |
//! | `advance` | the work of consumers that is due |
//! | `consumer` | the connections and the application of a consumer |
//! | `settings`, `properties` | the settings of consumers and of group coordinators |
//! | `producer` | the calls and the connections of a transactional producer |
//! | `command` | `.transaction` |
//! | `observed` | the cluster as the properties of clients see it |

mod advance;
mod command;
mod consumer;
mod consumers;
mod observed;
mod producer;
mod properties;
mod settings;

use std::collections::BTreeMap;

use checker::clients::Ledger;
use models::coordinator::CoordinatorError;
use models::coordinator::group::Response;
use models::library::consumer::{Consumer, Found, Purpose};
use models::library::transactional::Transactional;
use models::message::Code;
use sim_core::{Instant, Span};

use super::Cluster;
use super::coordinators::{Call, Number, Reply, Sender};
use super::driver::Guide;

pub(super) use command::problem;
pub use consumer::Received;
pub use settings::ConsumerSettings;
pub use sim_formats::scenario::event::ConsumerChange;

/// How long a client or a tool waits for a coordinator (`default.api.timeout.ms`, `max.block.ms`).
pub(super) const TIMEOUT: Span = Span::from_s(60);

/// The consumers and the transactional producers of a cluster, by their names.
#[derive(Clone, Debug, Default)]
pub(crate) struct Applications {
    consumers: BTreeMap<String, Running>,
    producers: BTreeMap<String, (Transactional, producer::Process)>,
    pub(crate) ledger: Ledger,
    /// The errors that have ended consumers, by name.
    failures: BTreeMap<String, String>,
    /// The calls of rebalance listeners that were not taken yet, with the clients. `None` if they are not collected.
    callbacks: Option<Vec<(String, String)>>,
    /// The purpose of each request of a consumer to its coordinator that has no result.
    purposes: BTreeMap<Number, Purpose>,
    /// The last response of a coordinator to a producer. Only one of them waits at a time.
    response: Option<Reply>,
    /// The error of a leader for a record, by the number of its producer.
    refusals: BTreeMap<u32, CoordinatorError>,
    /// The time at which consumers work next. `None` without groups.
    pub(super) next: Option<Instant>,
    /// The last number of a client or of a transaction.
    count: u32,
    /// The numbers of member ids and of refused commits so far.
    ids: u32,
    refused: u64,
}

/// A consumer in its process.
#[derive(Clone, Debug)]
struct Running {
    consumer: Consumer,
    process: consumer::Process,
}

/// The process of a client in its cluster, during one call of its library.
struct Hosted<'a, 'c, G, P> {
    cluster: &'a mut Cluster<'c, G>,
    process: &'a mut P,
}

impl Applications {
    fn next_number(&mut self) -> u32 {
        self.count += 1;
        self.count
    }

    /// Returns the consumer with this number, and lets consumers work at once.
    fn wake(&mut self, number: u32, now: Instant) -> Option<&mut Consumer> {
        self.next = Some(now);
        let found = self.consumers.values_mut().find(|one| one.process.number == number);
        found.map(|one| &mut one.consumer)
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    fn host<'a, P>(&'a mut self, process: &'a mut P) -> Hosted<'a, 'c, G, P> {
        Hosted { cluster: self, process }
    }

    /// Returns the number of a new client. `subject` is its group or its `transactional.id`.
    fn new_client(&mut self, name: &str, subject: &str) -> u32 {
        let number = self.applications.next_number();
        self.name_sender(Sender::Client(number), name, subject);
        number
    }

    /// Gives a client the result of a request. A consumer treats a failed connection like the loss of its leader or its coordinator.
    pub(super) fn client_gets(&mut self, client: u32, number: Number, call: Call, reply: Reply) {
        let (own, now) = (&mut self.applications, self.timed.now());
        match (call, own.purposes.remove(&number), reply) {
            (Call::Read(partition, question, _), _, reply) => {
                let found = match reply {
                    Reply::Read(found) => found,
                    _ => Found::Error(Code::NetworkException, None),
                };
                if let Some(consumer) = own.wake(client, now) {
                    consumer.deliver_from_leader(partition, question, found);
                }
            }
            (_, Some(purpose), reply) => {
                let response = match reply {
                    Reply::Group(response) => response,
                    _ => Response::Refused(CoordinatorError::NotCoordinator),
                };
                own.refused += u64::from(purpose == Purpose::Commit && response != Response::Done);
                if let Some(consumer) = own.wake(client, now) {
                    consumer.deliver(purpose, response);
                }
            }
            (Call::Produce(batch), None, Reply::Appended(Ok(offset))) => own.ledger.acknowledged(batch.record, offset),
            (Call::Produce(_), None, reply) => {
                let error = match reply {
                    Reply::Transaction(Err(error)) => error,
                    Reply::Appended(Err(Code::InvalidTxnState)) => CoordinatorError::InvalidTxnState,
                    _ => CoordinatorError::InvalidProducerEpoch,
                };
                own.refusals.insert(client, error);
            }
            (_, None, reply) => own.response = Some(reply),
        }
    }
}
