//! Plans the messages of a trace that the relay passes one by one: writes, fetches and ISR proposals.

use models::fact::Fact;
use models::message::{FetchResult, Msg, RequestedState};
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, Node, Partition, RecordId, TopicId};
use models::terms::{Acks, Mark, PartitionResult, Timer};
use sim_core::{Action, Op};
use sim_explain::narrate::{Step, metadata_change};
use sim_tools::ids::TopicPartition;

use super::of_trace::{LAG_MS, Link, ModelState, Planner, wait};
use super::plan::{Act, FetchPosition, Subject, state};
use crate::cluster::FIRST_DIRECTORY;
use crate::cluster::relay::{Admission, Reply};

impl Planner {
    /// Adds the act that delivers the message of a step.
    pub(super) fn deliver(&mut self, model: ModelState<'_, '_>, step: &Step) -> Result<(), String> {
        self.acts.extend(self.deliveries.remove(&step.number));
        match step.received() {
            Some((Node::Broker(to), Node::Broker(from), Msg::Fetched(fetched))) => {
                self.repeat_dropped_fetch(model, step, (to, from, fetched.partition));
            }
            Some((Node::Broker(to), Node::Client(client), message)) => {
                for (partition, records, acks) in message.batches() {
                    let is_retry = records.first().is_some_and(|first| !self.sent.insert(*first));
                    if is_retry && model.config().idempotent.contains(&client) {
                        return Err("a plan has no idempotent producer that could retry".to_owned());
                    }
                    self.prepare_partial_lag(model, to, partition);
                    self.acts.push(produce(to, model.name(partition), acks, records));
                }
            }
            Some((Node::Broker(to), Node::Broker(from), Msg::Fetch(fetch))) => {
                let place = FetchPosition {
                    generation: self.generation(model, fetch.partition, fetch.topic),
                    offset: fetch.from.0.into(),
                    epoch: fetch.epoch.map_or(-1, |epoch| epoch.signed()),
                };
                self.fetch(model, step, (from, to, fetch.partition), place);
            }
            Some((_, Node::Broker(from), Msg::AlterPartition(_))) => {
                // With ZooKeeper, the controller responds in a later step, after its write.
                let steps = &model.replayed.steps()[model.number - 1..];
                let reach = if model.config().has_zookeeper() { steps.len() } else { 1 };
                let delivery = steps[..reach].iter().find_map(|later| {
                    let (queue, message) = later.sent().find(|(queue, message)| {
                        matches!((queue, message), (Slot::Queue(_, to, _), Msg::Altered(_)) if *to == Node::Broker(from))
                    })?;
                    Some(delivery(model.at(later.number), queue, message))
                });
                let delivery = delivery.flatten();
                self.deliveries
                    .extend(delivery.map(|later| (later.number, Act::Proposed(from))));
                self.acts
                    .push(Act::Propose(from, delivery.map_or(Reply::Lose, |_| Reply::Hold)));
            }
            Some((Node::Controller, Node::Broker(from), Msg::Heartbeat(_, RequestedState::ShutDown))) => {
                self.acts.push(Act::Admit(from, Admission::All));
            }
            Some((Node::Controller, Node::Broker(from), Msg::AssignDirectory { partition, .. }))
                if metadata_change(model.replayed, step).is_some() =>
            {
                // A starting broker reports its directories only after a heartbeat, and is then unfenced before they arrive.
                if self.starting.contains(&from) {
                    self.acts.push(Act::Admit(from, Admission::CatchUp));
                }
                let expected = state::directory(FIRST_DIRECTORY, FIRST_DIRECTORY);
                self.acts
                    .push(Act::Await(Subject::Directory(from, model.name(*partition)), expected));
            }
            _ => {}
        }
        Ok(())
    }

    /// Waits for the responses to producers, and obtains the responses to fetches that have waited at a leader.
    pub(super) fn respond(&mut self, model: ModelState<'_, '_>, step: &Step) {
        let is_timeout = matches!(step.action, Action::Fire(_, Timer::ProduceWait(..)));
        for (queue, op) in &step.ops {
            match (*queue, op) {
                (
                    _,
                    Op::Push(Msg::Produced { first, result, .. })
                    | Op::Mark(Mark::Produced(PartitionResult { first, result, .. })),
                ) if !is_timeout => {
                    let expected = state::response(result.ok().map(|offset| offset.0.into()));
                    self.acts
                        .push(Act::Await(Subject::Response(first.to_string()), expected));
                }
                (
                    Slot::Queue(Node::Broker(leader), Node::Broker(follower), _),
                    Op::Push(message @ Msg::Fetched(fetched)),
                ) => {
                    let link = (follower, leader, fetched.partition);
                    if !is_fetch_of(step, link) && self.hold(model, link, (*queue, message)) {
                        self.pass(model, link, Reply::Hold);
                    }
                }
                _ => {}
            }
        }
    }

    /// Returns the number of earlier topics with the name of this one.
    fn generation(&self, model: ModelState<'_, '_>, partition: Partition, topic: TopicId) -> usize {
        let known = self.generations.get(&model.config().placed(partition).topic);
        known
            .and_then(|ids| ids.iter().rposition(|id| *id == topic))
            .unwrap_or(0)
    }

    /// Lets a follower fetch again if the model appends a response of an earlier leader epoch to an empty log.
    ///
    /// Kafka before 4.0 drops that response, because a follower without records begins each epoch in the state `Truncating`.
    fn repeat_dropped_fetch(&mut self, model: ModelState<'_, '_>, step: &Step, link: Link) {
        let (follower, _, partition) = link;
        let old_log = model.at(model.number - 1).stored_log(follower, partition);
        let fills_log = old_log.is_some_and(|it| it.end().0 == 0) && step.changes(Slot::Log(follower, partition));
        let image = model.image(follower);
        let Some(state) = image.partition(partition).filter(|_| fills_log && self.is_before_4_0) else {
            return;
        };
        let place = FetchPosition {
            generation: self.generation(model, partition, image.topic_id(model.config().placed(partition).topic)),
            offset: 0,
            epoch: state.leader_epoch.signed(),
        };
        let is_stale = match self.places.get(&link) {
            Some(asked) => asked.epoch < place.epoch,
            None => place.generation == 0 && place.epoch > 0,
        };
        if is_stale {
            // The model has already sent this fetch, which is then a repetition.
            self.places.insert(link, place);
            self.pass(model, link, Reply::Deliver);
        }
    }

    /// Holds the heartbeats of a broker in controlled shutdown if it gets a write before its next one. It would exit otherwise.
    pub(super) fn delay_exit(&mut self, model: ModelState<'_, '_>, step: &Step) {
        let sender = |step: &Step| match step.received()? {
            (Node::Controller, Node::Broker(id), Msg::Heartbeat(_, RequestedState::ShutDown)) => Some(id),
            _ => None,
        };
        let Some(id) = sender(step) else { return };
        let later = model.replayed.steps()[model.number..].iter();
        let mut until_next = later.take_while(|later| sender(later) != Some(id));
        if until_next
            .any(|later| matches!(later.received(), Some((Node::Broker(to), _, Msg::Produce { .. })) if to == id))
        {
            self.acts.push(Act::Admit(id, Admission::Nothing));
        }
    }

    /// Prepares a write after which only some followers lag.
    ///
    /// A real leader removes all followers whose last complete fetch is too old. So that time passes first, and then
    /// the followers that stay in the ISR fetch once more.
    fn prepare_partial_lag(&mut self, model: ModelState<'_, '_>, leader: BrokerId, partition: Partition) {
        let before = model.replayed.value(Slot::Log(leader, partition), model.number - 1);
        let (Some(Value::Log(log)), Some(state)) = (before, model.cluster().partition(partition)) else {
            return;
        };
        let is_complete = |follower: &BrokerId| {
            let place = self.places.get(&(*follower, leader, partition));
            *follower != leader && place.map_or(0, |place| place.offset) == i64::from(log.end().0)
        };
        let lags = |follower: &BrokerId| {
            let later = model.replayed.steps()[model.number..].iter();
            let mut silent = later.take_while(|later| !is_fetch_of(later, (*follower, leader, partition)));
            silent.any(|later| later.action == Action::Fire(Node::Broker(leader), Timer::Lag(partition, *follower)))
        };
        let (lagging, staying): (Vec<_>, Vec<_>) = state.isr.iter().copied().filter(is_complete).partition(lags);
        if !lagging.is_empty() && !staying.is_empty() {
            self.acts.push(wait(LAG_MS));
            for follower in staying {
                self.pass(model, (follower, leader, partition), Reply::Deliver);
            }
        }
    }

    fn fetch(&mut self, model: ModelState<'_, '_>, step: &Step, link: Link, place: FetchPosition) {
        let is_new = self.places.insert(link, place) != Some(place);
        let decides = step
            .facts()
            .any(|(_, fact)| matches!(fact, Fact::IsrProposed { .. } | Fact::Committed { .. }));
        let response = step.sent().find(|(queue, message)| {
            let is_back = matches!(queue, Slot::Queue(_, to, _) if *to == Node::Broker(link.0));
            is_back && matches!(message, Msg::Fetched(fetched) if fetched.partition == link.2)
        });
        // With ZooKeeper, the real leader has its role at once, so it would not refuse this fetch.
        let is_refusal =
            |message: &Msg| matches!(message, Msg::Fetched(it) if matches!(it.result, FetchResult::Error(_)));
        if model.config().has_zookeeper() && response.is_some_and(|(_, message)| is_refusal(message)) {
            self.places.remove(&link);
            return;
        }
        match response {
            Some(response) if self.hold(model, link, response) => self.pass(model, link, Reply::Hold),
            _ if !is_new && !decides => {}
            Some(_) => self.pass(model, link, Reply::Lose),
            // The real leader ends its wait with an empty response.
            None => self.pass(model, link, Reply::Deliver),
        }
    }

    /// Returns true if a later step delivers a response with an effect, and plans that delivery.
    fn hold(
        &mut self,
        model: ModelState<'_, '_>,
        (follower, leader, partition): Link,
        (queue, message): (Slot, &Msg),
    ) -> bool {
        let has_records =
            matches!(message, Msg::Fetched(fetched) if matches!(fetched.result, FetchResult::Records { .. }));
        let has_effect = |later: &&Step| {
            if has_records {
                later.changes(Slot::Log(follower, partition))
            } else {
                !later.is_idle()
            }
        };
        let later = delivery(model, queue, message).filter(has_effect);
        let act = Act::Fetched {
            from: leader,
            to: follower,
        };
        self.deliveries.extend(later.map(|later| (later.number, act)));
        later.is_some()
    }

    fn pass(&mut self, model: ModelState<'_, '_>, link: Link, reply: Reply) {
        self.acts.push(Act::Fetch {
            from: link.0,
            to: link.1,
            partition: model.name(link.2),
            at: self.places.get(&link).copied(),
            reply,
        });
    }
}

pub(super) fn produce(to: BrokerId, partition: TopicPartition, acks: Acks, records: &[RecordId]) -> Act {
    Act::Produce {
        to,
        partition,
        acks: match acks {
            Acks::None => 0,
            Acks::Leader => 1,
            Acks::All => -1,
        },
        values: records.iter().map(ToString::to_string).collect(),
    }
}

fn is_fetch_of(step: &Step, (follower, _, partition): Link) -> bool {
    matches!(step.received(), Some((_, Node::Broker(from), Msg::Fetch(fetch))) if (from, fetch.partition) == (follower, partition))
}

/// Returns the step that delivers a message, unless the same message is sent again before.
fn delivery<'t>(model: ModelState<'t, '_>, queue: Slot, message: &Msg) -> Option<&'t Step> {
    let Slot::Queue(from, to, _) = queue else { return None };
    let delivers = |later: &Step| later.received() == Some((to, from, message));
    let repeats = |later: &Step| later.sent().any(|sent| sent == (queue, message));
    let mut later = model.replayed.steps()[model.number..].iter();
    later
        .find(|later| delivers(later) || repeats(later))
        .filter(|later| delivers(later))
}
