//! Tells with which `acks` the producers of a scenario write.

use models::terms;

use super::producer::configured;
use super::schema::{Acks, Client, Scenario};

impl Scenario {
    /// Returns the `acks` and the number of records of each producer.
    pub fn writes(&self) -> impl Iterator<Item = (Acks, u64)> + '_ {
        let clients = self.clients.iter();
        clients.filter_map(|client| self.acks_of(client).zip(client.records()))
    }

    /// Returns the `acks` of a producer. The default of the Java client is 1 before Kafka 3.0 (KIP-679).
    pub fn acks_of(&self, client: &Client) -> Option<Acks> {
        match client {
            Client::Producer { acks, .. } => Some(*acks),
            Client::KafkaProducer { .. } => {
                // The validation of the scenario reports properties that the library refuses.
                let producer = configured(&self.preset, &client.properties()?);
                Some(
                    match producer.map_or(terms::Acks::All, |producer| producer.settings.acks) {
                        terms::Acks::All => Acks::All,
                        terms::Acks::Leader => Acks::One,
                        terms::Acks::None => Acks::None,
                    },
                )
            }
            Client::Idempotent { .. } | Client::Transactional { .. } => Some(Acks::All),
            Client::Consumer { .. } | Client::Group { .. } | Client::Member { .. } => None,
        }
    }
}
