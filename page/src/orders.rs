//! The producers of the page: those that keep a cluster busy with `a1`, `a2` and `b1`, and those of the button "Write".

use models::terms::Acks;
use models::terms::ids::ClientId;
use sim_cluster::Cluster;
use sim_cluster::view::Seen;
use sim_tools::ids::TopicPartition;

/// The letter of each partition that gets orders.
const LETTERS: [char; 6] = ['a', 'b', 'c', 'd', 'e', 'f'];
/// Each partition gets an order every so many seconds.
pub const PERIOD: u64 = 2;
/// Number of seconds in which orders arrive.
const SECONDS_MAX: u64 = 900;
/// The command of the button "Write": `.send orders-0 m1`. Unlike `.produce`, it does not wait for the response.
pub const SEND: &str = ".send";
/// Number of such records that can wait for a response at the same time. Each one needs a producer.
const WRITERS_MAX: usize = 8;

/// One producer for each partition, so that an outage of one does not delay the others.
#[derive(Clone, Debug)]
pub struct Orders {
    pub acks: Acks,
    /// Each partition with its producer and its number of orders.
    producers: Vec<(TopicPartition, ClientId, u32)>,
    seconds: u64,
}

impl Orders {
    pub fn new(acks: Acks) -> Self {
        Self {
            acks,
            producers: Vec::new(),
            seconds: 0,
        }
    }

    /// Returns the partitions that get orders.
    pub fn partitions(&self) -> impl Iterator<Item = &TopicPartition> {
        self.producers.iter().map(|(name, ..)| name)
    }

    pub fn is_over(&self) -> bool {
        self.seconds >= SECONDS_MAX
    }

    /// Sends the orders of the next second. A producer that still waits for a response skips its turn.
    pub fn send(&mut self, cluster: &mut Cluster<'static>) {
        if self.is_over() {
            return;
        }
        self.add_producers(cluster);
        let turns = (self.seconds..).zip(LETTERS).zip(&mut self.producers);
        for ((turn, letter), (name, client, count)) in turns {
            if turn % PERIOD == 0 && cluster.offer(*client, name, &format!("{letter}{}", *count + 1), self.acks) {
                *count += 1;
            }
        }
        self.seconds += 1;
    }

    /// Sends the record of a [`SEND`] command with these arguments.
    pub fn send_one(&self, cluster: &mut Cluster<'static>, arguments: &[String]) -> Result<(), String> {
        let [name, value] = arguments else {
            return Err(format!("{SEND} needs a partition and a value: {SEND} orders-0 m1"));
        };
        let view = cluster.view(Seen::ByController);
        let found = view.partitions().find(|(partition, _)| partition.to_string() == *name);
        let (partition, _) = found.ok_or_else(|| format!("there is no partition {name}"))?;
        for number in 1..=WRITERS_MAX {
            let client = cluster
                .producer(&format!("writer-{number}"), false)
                .map_err(|why| why.0)?;
            if cluster.offer(client, &partition, value, self.acks) {
                return Ok(());
            }
        }
        Err(format!(
            "{WRITERS_MAX} records still wait for a response: let some time pass"
        ))
    }

    /// Adds producers for partitions that have none, first for those with the fewest replicas in sync.
    fn add_producers(&mut self, cluster: &mut Cluster<'static>) {
        if self.producers.len() == LETTERS.len() {
            return;
        }
        let view = cluster.view(Seen::ByController);
        let is_new = |name: &TopicPartition| !name.topic.starts_with("__") && self.partitions().all(|own| own != name);
        let new = view.partitions().filter(|(name, _)| is_new(name));
        let mut new: Vec<_> = new.map(|(name, state)| (name, state.isr.len())).collect();
        new.sort_by_key(|(_, in_sync)| *in_sync);
        for ((name, _), letter) in new.into_iter().zip(&LETTERS[self.producers.len()..]) {
            if let Ok(client) = cluster.producer(&format!("order-{letter}"), false) {
                self.producers.push((name, client, 0));
            }
        }
    }
}
