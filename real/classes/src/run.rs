//! One run of Kafka's classes: takes steps, follows their events, and checks the properties after each.

use std::collections::BTreeMap;
use std::hash::Hasher;

use checker::properties::shared::was_made_again;
use checker::watch::Violation;
use checker::witness::Reached;
use models::World;
use models::fact::Fact;
use models::message::Command;
use models::state::ledger::Ledger;
use models::terms::Records;
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, ClientId, LeaderEpoch, Node, Partition};
use rustc_hash::FxHasher;
use scenarios::diagnosis::answer::NO_EXCEPTION;
use scenarios::diagnosis::mark::Mark;
use scenarios::diagnosis::skips::Skips;
use sim_core::Failure;

use crate::action::{Action, Api, Cost, Setting};
use crate::clients::{Client, Source};
use crate::cluster::{Cluster, PendingId, Race};
use crate::event::{self, Event};
use crate::exceptions::is_reaction_to_disks;
use crate::harness::Harness;
pub use crate::history::History;
use crate::judge::{Facts, Judge, Thread};
use crate::setup::Setup;
use crate::{Error, FailedRun, order};

/// A cluster in a JVM, with its history.
pub struct Run<'r> {
    setup: &'r Setup,
    harness: &'r mut Harness,
    cluster: Cluster,
    clients: Vec<Client>,
    judge: Judge<'r>,
    budget: Budget,
    history: History,
    /// The first batch of metadata with each leader epoch.
    epochs: Vec<(u32, Partition, LeaderEpoch)>,
    /// The number of changes of any state, and that number at the last firing of each timer.
    changes: u32,
    fired: BTreeMap<Action, u32>,
    skips: Skips,
    last: Step,
}

/// The faults that a run has left.
struct Budget {
    faults: Faults,
    races: u8,
    commands: Vec<Command>,
    settings: Vec<Setting>,
}

/// The effects of one step.
#[derive(Clone, Debug, Default)]
pub struct Step {
    pub events: Vec<Event>,
    pub facts: Vec<(Node, Fact)>,
    /// A violation of a property in this step, or in the state after it.
    pub violation: Option<Violation>,
}

impl<'r> Run<'r> {
    /// Starts a settled cluster on empty disks.
    ///
    /// # Errors
    /// If the JVM fails.
    pub fn start(setup: &'r Setup, harness: &'r mut Harness) -> Result<Self, Error> {
        Self::repeating(setup, harness, &[])
    }

    /// Like [`Run::start`], for a run whose first steps are going to have the orders of an earlier one.
    pub(crate) fn repeating(setup: &'r Setup, harness: &'r mut Harness, orders: &[String]) -> Result<Self, Error> {
        harness.discard_ahead()?;
        harness.send_ahead(std::iter::once(&setup.order).chain(orders).map(String::as_str))?;
        let config = setup.config();
        let mut run = Self {
            setup,
            harness,
            cluster: Cluster::new(config),
            clients: config.client_ids().map(|id| Client::new(config, id)).collect(),
            judge: Judge::new(setup),
            budget: Budget {
                faults: config.faults.clone(),
                races: setup.races(),
                commands: config.admin.clone(),
                settings: setup.settings().to_vec(),
            },
            history: History::default(),
            epochs: Vec::new(),
            changes: 0,
            fired: BTreeMap::new(),
            skips: Skips::default(),
            last: Step::default(),
        };
        run.execute(&Action::Settle, std::slice::from_ref(&setup.order))?;
        Ok(run)
    }

    /// Takes those of the steps that are possible and within the budget, up to the first violation.
    pub(crate) fn play(setup: &'r Setup, harness: &'r mut Harness, actions: &[Action]) -> Result<History, Error> {
        let mut run = Self::start(setup, harness)?;
        for action in actions {
            // Without an earlier step, a timeout can become a fault.
            if run.history.violation.is_none() && run.allows(action) {
                run.take(action)?;
            }
        }
        Ok(run.into_history())
    }

    pub(crate) fn setup(&self) -> &'r Setup {
        self.setup
    }

    pub(crate) fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    pub(crate) fn history(&self) -> &History {
        &self.history
    }

    pub(crate) fn into_history(self) -> History {
        self.history
    }

    /// Returns the effects of the last step. Before the first one, they are those of the cluster's start.
    pub(crate) fn last_step(&self) -> &Step {
        &self.last
    }

    /// Returns the world that the properties read. It has Kafka's logs and metadata, and the ledger.
    pub(crate) fn world(&self) -> &World<'r> {
        self.judge.world()
    }

    pub(crate) fn ledger(&self) -> &Ledger {
        self.judge.ledger()
    }

    pub(crate) fn reached(&self) -> Reached {
        self.judge.reached
    }

    /// Returns the records that a producer has in flight, or is going to send next.
    pub(crate) fn batch_of(&self, client: ClientId) -> Option<Records> {
        self.client(client)?.batch().map(|(records, _)| records)
    }

    /// Returns true if the budget has a fault of this kind left.
    pub(crate) fn affords(&self, cost: Cost) -> bool {
        match cost {
            Cost::Free => true,
            Cost::Fault(Fault::Admin) if !self.budget.settings.is_empty() => true,
            Cost::Fault(fault) => self.budget.faults.left(fault).allows(),
            Cost::Race => self.budget.races > 0,
        }
    }

    /// Returns true if a step is possible, and within the budget.
    pub(crate) fn allows(&self, action: &Action) -> bool {
        // A consumer learns a leader epoch together with its leader, so it never asks a follower with that follower's epoch.
        if matches!(action, Action::Send(client, _) if self.batch_of(*client).is_none()) {
            return self.sends().contains(action);
        }
        self.cost(action).is_some_and(|cost| self.affords(cost))
    }

    /// Returns true for a timer that has fired, if no step has changed any state since. It would probably change nothing again.
    pub(crate) fn is_idle(&self, action: &Action) -> bool {
        self.fired.get(action) == Some(&self.changes)
    }

    /// Takes a step, even if the budget has no fault left for it. Returns false if it is not possible.
    ///
    /// # Errors
    /// If the JVM fails.
    pub(crate) fn take(&mut self, action: &Action) -> Result<bool, Error> {
        self.take_showing(action, &mut |_, _| {})
    }

    /// Like [`Run::take`]. `show` gets the run after the step, or after each one of [`Action::Settle`].
    ///
    /// # Errors
    /// If the JVM fails.
    pub(crate) fn take_showing(
        &mut self,
        action: &Action,
        show: &mut dyn FnMut(&Action, &Self),
    ) -> Result<bool, Error> {
        let Some(cost) = self.cost(action) else {
            return Ok(false);
        };
        self.spend(cost, action);
        self.history.actions.push(action.clone());
        if *action == Action::Settle {
            self.settle(show)?;
        } else {
            self.perform(action)?;
            show(action, self);
        }
        Ok(true)
    }

    pub(crate) fn client(&self, id: ClientId) -> Option<&Client> {
        self.clients.get(usize::from(id.0))
    }

    pub(crate) fn commands_left(&self) -> &[Command] {
        &self.budget.commands
    }

    pub(crate) fn settings_left(&self) -> &[Setting] {
        &self.budget.settings
    }

    /// Returns the number of changes of any state so far.
    pub(crate) fn changes(&self) -> u32 {
        self.changes
    }

    /// Lets all timers count as useful again.
    pub(crate) fn wake_timers(&mut self) {
        self.fired.clear();
    }

    /// Returns the property of liveness that fails if the cluster stays as it is.
    pub(crate) fn unmet(&mut self) -> Option<Violation> {
        self.judge.in_the_end(&self.cluster, &self.clients)
    }

    pub(crate) fn fail(&mut self, violation: Violation) {
        if self.setup.exception.is_some() && violation.property != NO_EXCEPTION {
            return;
        }
        if self.history.violation.is_none() {
            self.history.premise = self.judge.premise(&violation);
            self.history.is_skipped_by_leader = self
                .skips
                .leader_has_skipped(self.judge.world(), &violation.failure.about);
            self.history.violation = Some(violation.clone());
        }
        self.last.violation.get_or_insert(violation);
    }

    /// Takes a step that is possible, without listing it.
    pub(crate) fn perform(&mut self, action: &Action) -> Result<(), Error> {
        self.history.steps += 1;
        let mut orders = order::of(action, &self.cluster, self.setup.config());
        orders.extend(self.perform_own_part(action));
        let armed = match self.cluster.race {
            Some(Race::Armed(id, lock)) if order::thread_of(action, &self.cluster) == Some(id) => Some((id, lock)),
            _ => None,
        };
        if let Some((id, lock)) = armed {
            self.cluster.race = None;
            orders[0] = format!("stall {id} {lock} {}", orders[0]);
        }
        self.execute(action, &orders)?;
        self.history.orders.extend(orders);
        if let Some((broker, _)) = armed {
            self.note_stall(broker, action);
        }
        // A move waits for this response, but no event shows that.
        if matches!(action, Action::Response(link) if link.api == Api::AssignReplicasToDirs)
            && self.cluster.brokers.values().any(|broker| !broker.copies.is_empty())
        {
            self.changes += 1;
        }
        if action.is_timer() {
            self.fired.insert(action.clone(), self.changes);
        }
        Ok(())
    }

    /// Changes the state that the JVM does not have. Returns the order of a client.
    fn perform_own_part(&mut self, action: &Action) -> Option<String> {
        match action {
            Action::Pause(id) => self.cluster.broker_mut(*id).is_paused = true,
            Action::Resume(id) => self.cluster.broker_mut(*id).is_paused = false,
            Action::Wipe(id) => self.cluster.broker_mut(*id).disks.wipe(),
            Action::Disk(id, event) => {
                let broker = self.cluster.broker_mut(*id);
                let located = broker.locate(*event).expect("the step is possible");
                broker.disks.note(located);
            }
            Action::Cut(a, b) => self.cluster.cuts.extend([(*a, *b), (*b, *a)]),
            Action::CutOneWay(from, to) => self.cluster.cuts.extend([(*from, *to)]),
            Action::Heal(a, b) => self.cluster.cuts.retain(|cut| *cut != (*a, *b) && *cut != (*b, *a)),
            Action::Overtake(link, position) => self.cluster.overtake(*link, *position),
            Action::Stall(id, lock) => self.cluster.race = Some(Race::Armed(*id, *lock)),
            Action::Send(id, to) => {
                let client = &mut self.clients[usize::from(id.0)];
                let epoch = self.cluster.replica(*to, client.partition).map(|own| own.leader_epoch);
                client.may_ask_deleted_topic =
                    epoch.is_none() && was_made_again(self.judge.ledger().promises(client.partition));
                let request = client.send(epoch.unwrap_or_default());
                return Some(format!("client {id} {to} {} {request}", client.partition.0));
            }
            _ => {}
        }
        None
    }

    fn spend(&mut self, cost: Cost, action: &Action) {
        match cost {
            Cost::Free => return,
            Cost::Fault(fault) if matches!(action, Action::Set(_)) || !self.budget.faults.left(fault).allows() => {}
            Cost::Fault(fault) => self.budget.faults.spend(fault),
            Cost::Race => self.budget.races = self.budget.races.saturating_sub(1),
        }
        self.history.spent.push(cost);
        self.budget
            .settings
            .retain(|left| !matches!(action, Action::Set(setting) if setting == left));
        let command = action.command();
        if let Some(at) = self
            .budget
            .commands
            .iter()
            .position(|left| Some(left) == command.as_ref())
        {
            self.budget.commands.remove(at);
        }
    }

    /// Sends the orders of a step, follows their events, and judges the result.
    fn execute(&mut self, action: &Action, orders: &[String]) -> Result<(), Error> {
        let mut events = Vec::new();
        for order in orders {
            let line = self.harness.ask(order).map_err(|error| match error {
                Error::Jvm(failure, None) if !self.history.actions.is_empty() => {
                    let run = FailedRun {
                        scenario: self.setup.scenario().clone(),
                        fixes: self.setup.fixes().clone(),
                        actions: self.history.actions.clone(),
                    };
                    Error::Jvm(failure, Some(Box::new(run)))
                }
                error => error,
            })?;
            let mut hasher = FxHasher::with_seed(self.history.digest as usize);
            hasher.write(line.as_bytes());
            self.history.digest = hasher.finish();
            events.extend(event::parse(line)?);
        }
        self.last = Step::default();
        // If a stalled thread goes on within another step, each of the two is judged in the state that it has left.
        let continued = events.iter().position(|event| *event == Event::Continued);
        let (of_stalled, rest) = events.split_at(continued.map_or(0, |at| at + 1));
        if continued.is_some() {
            self.follow(action, of_stalled, Thread::Stalled);
        }
        self.follow(action, rest, Thread::Undisturbed);
        self.last.events = events;
        Ok(())
    }

    /// Applies the events of one thread, and judges the result.
    fn follow(&mut self, action: &Action, events: &[Event], thread: Thread) {
        let mut facts = Facts::new(self.setup.config(), action, thread);
        for event in events {
            facts.note(event, &self.cluster, &self.clients);
            if let Event::Done(id) = event {
                facts.all.extend(self.end_call(*id));
            }
            self.remember(event, action);
            self.cluster.apply(event);
        }
        facts.finish(&self.cluster, self.judge.ledger(), |id, partition| {
            self.image_epoch(id, partition)
        });
        for fact in &facts.all {
            if let (Node::Broker(id), Fact::Disk(partition, fact)) = fact {
                self.cluster.broker_mut(*id).disks.note_effect(*partition, fact);
                self.history.marks_of_disks.extend(Mark::of_disk(fact));
            }
        }
        for (replica, start) in facts.skips(&self.cluster) {
            self.skips.note(replica, start);
        }
        let violation = self.judge.after(&self.cluster, &facts.changes, &facts.all);
        self.last.facts.extend(facts.all);
        violation.into_iter().for_each(|violation| self.fail(violation));
    }

    /// Gives a client the result of its call.
    fn end_call(&mut self, id: PendingId) -> Option<(Node, Fact)> {
        let call = self.cluster.calls.get(&id)?;
        let (Node::Client(client), Node::Broker(from)) = (call.link.from, call.link.to) else {
            return None;
        };
        // The client has given up the connection of a late request before.
        if call.stage == crate::cluster::CallStage::Late {
            return None;
        }
        let client = &mut self.clients[usize::from(client.0)];
        let promises = self.judge.ledger().promises(client.partition);
        Some((
            call.link.from,
            client.receive(
                call,
                Source {
                    from,
                    topic: promises.topic,
                    log_start: promises.purged,
                },
            )?,
        ))
    }

    fn remember(&mut self, event: &Event, action: &Action) {
        match event {
            Event::Decision(partition, state) => {
                self.epochs
                    .push((self.cluster.batches + 1, *partition, state.leader_epoch));
            }
            Event::Defect(name) => drop(self.history.defects.insert(name.clone())),
            Event::Exception { kind, .. } if self.cluster.has_had_disk_fault() && is_reaction_to_disks(kind) => {}
            Event::Exception { kind, text } => {
                self.history
                    .exceptions
                    .entry(kind.clone())
                    .or_insert_with(|| text.clone());
                if self.setup.exception.as_ref() == Some(kind) {
                    self.fail(Violation {
                        property: NO_EXCEPTION,
                        failure: Failure::new(kind.clone(), text.clone()),
                    });
                }
            }
            Event::Unfit { bug, reason } => drop(self.history.unfit_fixes.insert(bug.clone(), reason.clone())),
            Event::Deleted(partition) => {
                let clients = self.clients.iter_mut().filter(|client| client.partition == *partition);
                clients.for_each(Client::forget_topic);
            }
            // A deletion of records has no result, but it changes a replica if it succeeds.
            Event::Result(None) | Event::Replica(..) => match action {
                Action::Set(setting) => _ = self.history.changed.insert(setting.clone()),
                _ => self.history.accepted.extend(action.command()),
            },
            _ => {}
        }
        self.changes += u32::from(event.is_change());
    }

    fn note_stall(&mut self, broker: BrokerId, action: &Action) {
        let method = self.last.events.iter().rev().find_map(|event| match event {
            Event::Stalled(method) => Some(Some(method.clone())),
            Event::Continued => Some(None),
            _ => None,
        });
        self.cluster.race = method.flatten().map(|method| Race::Stalled {
            broker,
            method,
            applies_metadata: matches!(action, Action::Metadata(..)),
        });
    }

    /// Returns the number of the controller's decisions about a partition that a broker has not applied.
    pub(crate) fn unapplied_decisions(&self, id: BrokerId, partition: Partition) -> usize {
        let applied = self.cluster.broker(id).applied;
        self.epochs
            .iter()
            .filter(|(batch, about, _)| *batch > applied && *about == partition)
            .count()
    }

    /// Returns the leader epoch of a partition in the metadata that a broker has applied.
    fn image_epoch(&self, id: BrokerId, partition: Partition) -> LeaderEpoch {
        let applied = self.cluster.broker(id).applied;
        let mut epochs = self.epochs.iter().rev();
        let found = epochs.find(|(batch, own, _)| *batch <= applied && *own == partition);
        found.map_or(LeaderEpoch(0), |(.., epoch)| *epoch)
    }
}
