//! A run with its state after each step. Kafka's code cannot go back, so whatever tells, draws or repeats a run reads these copies.

use models::World;
use models::config::Config;
use models::fact::{Fact, Stored};
use models::state::slots::Value;
use models::terms::Records;
use models::terms::ids::{BrokerId, ClientId, Node, Offset, Partition, RecordId};
use sim_formats::trace::Violated;

use crate::Error;
use crate::action::{Action, Api};
use crate::cluster::{Call, CallStage, Cluster, PendingId};
use crate::event::Event;
use crate::judge::describe;
use crate::run::{Run, Step};
use crate::setup::Setup;

/// The steps of a run. Those of [`Action::Settle`] are listed one by one.
#[derive(Clone)]
pub struct ObservedRun {
    pub setup: Setup,
    /// The first violation.
    pub violated: Option<Violated>,
    /// The number of steps before the cluster has settled, if that was the last action.
    pub settles_after: Option<usize>,
    /// The start, and then one for each step.
    observations: Vec<Observation>,
}

#[derive(Clone)]
struct Observation {
    action: Action,
    effects: Step,
    cluster: Cluster,
    /// The slots of the world that the properties have judged.
    slots: Vec<Value>,
    /// The current or next batch of each client.
    batches: Vec<Option<Records>>,
}

/// One step, with the states before and after it.
#[derive(Clone, Copy)]
pub struct ObservedStep<'o> {
    pub run: &'o ObservedRun,
    /// Its number, from 1.
    pub number: usize,
    pub action: &'o Action,
    pub effects: &'o Step,
    pub before: &'o Cluster,
    pub after: &'o Cluster,
}

/// A record that a leader has committed or acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Promise {
    pub partition: Partition,
    pub offset: Offset,
    pub record: RecordId,
    pub step: usize,
    /// Whether this step is its acknowledgement, and not its commit.
    pub is_acknowledgement: bool,
}

impl ObservedRun {
    /// Begins with a run that has taken no step.
    pub fn new(run: &Run<'_>) -> Self {
        Self {
            setup: run.setup().clone(),
            violated: None,
            settles_after: None,
            observations: vec![Observation::of(&Action::Settle, run)],
        }
    }

    /// Like `Run::take`, and keeps the state after each step.
    ///
    /// # Errors
    /// If the JVM fails.
    pub fn take(&mut self, run: &mut Run<'_>, action: &Action) -> Result<bool, Error> {
        self.settles_after = (*action == Action::Settle).then(|| self.last());
        let observations = &mut self.observations;
        let is_taken = run.take_showing(action, &mut |action, run| {
            observations.push(Observation::of(action, run))
        })?;
        if let (None, Some(violation)) = (&self.violated, &run.history().violation) {
            // No step shows a violation of liveness, which is judged after the last one.
            let first = self.observations.iter().position(|own| own.effects.violation.is_some());
            self.violated = Some(Violated {
                property: violation.property.to_owned(),
                about: violation.failure.about.clone(),
                step: first.unwrap_or(self.last()),
                reason: violation.failure.reason.clone(),
            });
        }
        Ok(is_taken)
    }

    pub fn config(&self) -> &Config {
        self.setup.config()
    }

    /// Returns the number of the last step.
    pub fn last(&self) -> usize {
        self.observations.len() - 1
    }

    /// Returns the state after this number of steps.
    pub fn cluster(&self, steps: usize) -> &Cluster {
        &self.observations[steps].cluster
    }

    /// Returns that state as a world of the model, with the ledger. Its messages, clients and brokers' metadata are not Kafka's.
    pub(crate) fn world(&self, steps: usize) -> World<'_> {
        let mut world = World::new(self.config());
        world.set_values(self.observations[steps].slots.clone());
        describe(&mut world, self.cluster(steps));
        world
    }

    pub fn step(&self, number: usize) -> Option<ObservedStep<'_>> {
        let (before, own) = (
            self.observations.get(number.checked_sub(1)?)?,
            self.observations.get(number)?,
        );
        Some(ObservedStep {
            run: self,
            number,
            action: &own.action,
            effects: &own.effects,
            before: &before.cluster,
            after: &own.cluster,
        })
    }

    pub fn steps(&self) -> impl Iterator<Item = ObservedStep<'_>> {
        (1..=self.last()).filter_map(|number| self.step(number))
    }

    /// Returns the current or next batch of a producer after this number of steps.
    pub(crate) fn batch(&self, steps: usize, client: ClientId) -> &[RecordId] {
        self.observations[steps].batches[usize::from(client.0)]
            .as_deref()
            .unwrap_or_default()
    }

    /// Returns the records of a `Produce`. Its producer may have gone on to another batch if the request is late.
    pub fn records_of(&self, call: PendingId) -> &[RecordId] {
        let mut sends = self.steps().filter(|step| matches!(step.action, Action::Send(..)));
        let send = sends.find(|step| step.requests().any(|(id, _)| id == call));
        send.map_or(&[], ObservedStep::records)
    }

    /// Returns the commits and acknowledgements of this number of steps, in order. The deletion of a topic ends them.
    pub(crate) fn promises(&self, steps: usize) -> impl Iterator<Item = Promise> {
        let promises = self.steps().take(steps).flat_map(ObservedStep::promises);
        promises.filter(move |promise| {
            !(promise.step..=steps).any(|later| self.cluster(later).is_deleted(promise.partition))
        })
    }

    /// Returns true if a broker has a promised record at its offset after this number of steps, or has passed it with its log start.
    pub(crate) fn keeps(&self, steps: usize, id: BrokerId, promise: &Promise) -> bool {
        let cluster = self.cluster(steps);
        let mut records = cluster.records(id, promise.partition).iter();
        let replica = cluster.replica(id, promise.partition);
        records.any(|stored| (stored.offset, stored.record) == (promise.offset, promise.record))
            || replica.is_some_and(|replica| replica.start > promise.offset)
    }

    /// Returns true if the elected leader lacks a promised record after this number of steps, even if it does not lead yet.
    pub(crate) fn has_lost(&self, steps: usize, promise: &Promise) -> bool {
        let leader = self.cluster(steps).partitions[&promise.partition].leader;
        leader.is_some_and(|id| !self.keeps(steps, id, promise))
    }
}

impl Observation {
    fn of(action: &Action, run: &Run<'_>) -> Self {
        Self {
            action: action.clone(),
            effects: run.last_step().clone(),
            cluster: run.cluster().clone(),
            slots: run.world().values().to_vec(),
            batches: run.setup().config().client_ids().map(|id| run.batch_of(id)).collect(),
        }
    }
}

impl<'o> ObservedStep<'o> {
    pub fn config(self) -> &'o Config {
        self.run.config()
    }

    /// Returns the call that the action is about, as it was before the step.
    pub fn call(self) -> Option<(PendingId, &'o Call)> {
        self.before.call_of(self.action)
    }

    /// Returns the records of the `Produce` that the action sends or is about.
    pub fn records(self) -> &'o [RecordId] {
        match (self.action, self.call()) {
            (Action::Send(client, _), _) => self.run.batch(self.number - 1, *client),
            (_, Some((id, _))) => self.run.records_of(id),
            (_, None) => &[],
        }
    }

    /// Returns the requests that the step has sent.
    pub fn requests(self) -> impl Iterator<Item = (PendingId, &'o Call)> {
        self.reaching(CallStage::Request)
    }

    /// Returns the calls that have got their response in the step. These values lack the request.
    pub fn responses(self) -> impl Iterator<Item = (PendingId, &'o Call)> {
        self.reaching(CallStage::Response)
    }

    /// Returns the ISRs that a leader has requested in the step.
    pub fn proposals(self) -> impl Iterator<Item = (Node, Partition, &'o [BrokerId])> {
        let calls = self.requests().map(|(_, call)| call);
        calls
            .filter(|call| call.link.api == Api::AlterPartition)
            .flat_map(|call| {
                let parts = call.request.partitions.iter();
                parts.map(|part| (call.link.from, part.partition, &part.isr[..]))
            })
    }

    /// Returns the new records of each log that has any.
    pub(crate) fn appended(self) -> impl Iterator<Item = (BrokerId, Partition, Vec<Stored>)> {
        let logs = self.after.brokers.iter().flat_map(move |(id, broker)| {
            broker.records.iter().map(move |(partition, records)| {
                let before = self.before.records(*id, *partition);
                let new = records.iter().filter(|stored| !before.contains(stored));
                (*id, *partition, new.copied().collect::<Vec<_>>())
            })
        });
        // A damaged offset or epoch makes a record look new.
        logs.filter(move |(.., new)| !new.is_empty() && !matches!(self.action, Action::Disk(..)))
    }

    /// Returns the partitions that have got a new leader or have lost theirs, with that leader.
    pub fn elections(self) -> impl Iterator<Item = (Partition, Option<BrokerId>)> {
        let leaders = self
            .after
            .partitions
            .iter()
            .map(|(partition, state)| (*partition, state.leader));
        leaders.filter(move |(partition, leader)| self.before.partitions[partition].leader != *leader)
    }

    /// Returns the method of Kafka in which a thread has stalled in the step.
    pub fn stalled_in(self) -> Option<&'o str> {
        self.effects.events.iter().find_map(|event| match event {
            Event::Stalled(method) => Some(method.as_str()),
            _ => None,
        })
    }

    pub(crate) fn promises(self) -> Vec<Promise> {
        let promise = |partition: &Partition, offset, record, is_acknowledgement| Promise {
            partition: *partition,
            offset,
            record,
            step: self.number,
            is_acknowledgement,
        };
        let mut promises = Vec::new();
        for (_, fact) in &self.effects.facts {
            match fact {
                Fact::Committed { partition, records, .. } => {
                    promises.extend(
                        records
                            .iter()
                            .map(|own| promise(partition, own.offset, own.record, false)),
                    );
                }
                Fact::Acked {
                    partition,
                    base,
                    records,
                    ..
                } => {
                    let each = records.iter().enumerate();
                    promises.extend(each.map(|(at, record)| promise(partition, base.plus(at), *record, true)));
                }
                _ => {}
            }
        }
        promises
    }

    fn reaching(self, stage: CallStage) -> impl Iterator<Item = (PendingId, &'o Call)> {
        self.effects.events.iter().filter_map(move |event| match event {
            Event::Call(id, call) if call.stage == stage => Some((*id, call)),
            _ => None,
        })
    }
}
