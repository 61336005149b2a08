//! The controller of a cluster with ZooKeeper. It runs on one of the brokers, and handles events one after the other. Kafka:
//! `KafkaController`, `ControllerEventManager`.

mod brokers;
mod cached_isr;
mod channel;
mod directories;
mod moves;
mod partitions;
mod plan;

use alloc::vec::Vec;

use sim_core::Since;

use crate::Context;
use crate::control::command_result;
use crate::message::zookeeper::{Request, Watch, ZkResponse};
use crate::message::{AlterPartition, Altered, Command, Msg};
use crate::rules::{ExpiredController, ZkWriteFencing};
use crate::state::broker::ControllerFence as Allegiance;
use crate::state::slots::{Slot, Value};
use crate::state::zk::{ControllerEvent, KafkaController, RequestPurpose, Session, Then};
use crate::terms::ids::{BrokerEpoch, BrokerId, Node};
use crate::terms::{Code, Election, Timer};
pub(crate) use directories::on_storage_error;

sim_core::footprint! { crate::Kafka, Slot, Value;
    /// The controller on a broker.
    pub struct KafkaControllerSide(me: BrokerId) {
        allegiance: read Allegiance(me),
        controller: write KafkaController(me),
    }

    /// The controller on a broker, when its process ends.
    pub struct ControllerEndSide(me: BrokerId) {
        allegiance: write Allegiance(me),
        controller: write KafkaController(me),
    }
}

/// Clears the state in memory when the process ends.
pub fn on_end(at: ControllerEndSide<'_>, _cx: &mut Context<'_>) {
    *at.allegiance = Allegiance::default();
    *at.controller = KafkaController::default();
}

/// Starts an election in the broker's new session. A controller that continues after an expired session resends its request instead.
pub fn on_session(mut at: KafkaControllerSide<'_>, cx: &mut Context<'_>) {
    if let Some(active) = &at.controller.active
        && active.session == Session::Replaced
    {
        return at.ask_again(cx);
    }
    at.controller.active = None;
    at.request(cx, Request::Elect);
}

/// Handles the expiry of a session.
pub fn on_expired(mut at: KafkaControllerSide<'_>, cx: &mut Context<'_>, epoch: BrokerEpoch) {
    if epoch == at.allegiance.epoch {
        at.session_ended(cx);
    }
}

/// Handles a response from ZooKeeper, or a watch event.
pub fn on_answer(mut at: KafkaControllerSide<'_>, cx: &mut Context<'_>, answer: &ZkResponse) {
    match answer {
        ZkResponse::Elected(epoch, tree, doomed) => at.fail_over(cx, *epoch, tree, doomed),
        ZkResponse::Fired(Watch::Controller) => at.request(cx, Request::Elect),
        ZkResponse::Fired(Watch::Brokers) => at.event(cx, ControllerEvent::BrokerChange),
        ZkResponse::Fired(Watch::IsrChanges) => at.event(cx, ControllerEvent::IsrChange),
        ZkResponse::Fired(Watch::LogDirEvents) => at.event(cx, ControllerEvent::LogDirEvent),
        ZkResponse::LogDirEvents(brokers) => at.on_log_dir_events(cx, brokers),
        ZkResponse::Brokers(brokers) => at.on_brokers(cx, brokers),
        ZkResponse::IsrChanges(changes) => at.on_isr_changes(cx, changes),
        ZkResponse::State(partition, state) => at.on_state(cx, *partition, state.as_deref()),
        ZkResponse::Done(changed) => at.on_written(cx, changed),
        ZkResponse::ControllerMoved => {
            at.resign(cx);
            at.request(cx, Request::Elect);
        }
        ZkResponse::Connected(_)
        | ZkResponse::NodeExists
        | ZkResponse::Expired(_)
        | ZkResponse::NotElected
        | ZkResponse::Config(..) => {}
    }
}

/// Handles an ISR proposal by a partition leader (KIP-497).
pub fn on_alter_partition(
    mut at: KafkaControllerSide<'_>,
    cx: &mut Context<'_>,
    from: BrokerId,
    alter: &AlterPartition,
) {
    if at.controller.active.is_none() {
        return reject(cx, from, alter, Code::NotController);
    }
    at.event(cx, ControllerEvent::Alter(from, alter.clone()));
}

/// Handles a request for a controlled shutdown.
pub fn on_controlled_shutdown(
    mut at: KafkaControllerSide<'_>,
    cx: &mut Context<'_>,
    from: BrokerId,
    epoch: BrokerEpoch,
) {
    if at.controller.active.is_none() {
        return cx.reply(
            Node::Broker(from),
            Msg::ControlledShutdownAnswer(Err(Code::NotController)),
        );
    }
    at.event(cx, ControllerEvent::Shutdown(from, epoch));
}

/// Handles an operator's command. All brokers receive it, and only the active controller executes it.
pub fn on_command(mut at: KafkaControllerSide<'_>, cx: &mut Context<'_>, command: &Command) {
    if let Command::Elect(partition, Election::Preferred) = *command
        && at.preferred_may_have_joined(cx, partition)
    {
        at.event(cx, ControllerEvent::ReadIsr(partition));
        at.event(cx, ControllerEvent::Validate(command.clone()));
    } else if at.controller.active.is_some() && at.respond(cx, command).is_ok() {
        at.event(cx, ControllerEvent::Order(command.clone()));
    }
}

/// Queues the periodic preferred leader election.
pub fn on_balance(mut at: KafkaControllerSide<'_>, cx: &mut Context<'_>) {
    at.controller.timers.cancel(Timer::FirstBalance);
    cx.arm(&mut at.controller.timers, Timer::Balance, Since::Now);
    at.event(cx, ControllerEvent::Balance);
}

/// Handles a reconnect to ZooKeeper. Resends the request in flight, and reads what the watches may have missed.
pub fn on_reconnected(mut at: KafkaControllerSide<'_>, cx: &mut Context<'_>) {
    match &mut at.controller.active {
        None => at.request(cx, Request::Elect),
        Some(active) => {
            active
                .events
                .extend([ControllerEvent::BrokerChange, ControllerEvent::IsrChange]);
            if cx.config().has_log_dir_events(at.me) {
                active.events.push(ControllerEvent::LogDirEvent);
            }
            at.ask_again(cx);
            at.go_on(cx);
        }
    }
}

fn reject(cx: &mut Context<'_>, from: BrokerId, alter: &AlterPartition, code: Code) {
    let altered = Altered {
        partition: alter.partition,
        to: alter.id(),
        result: Err(code),
    };
    cx.send(Node::Broker(from), Msg::Altered(alloc::boxed::Box::new(altered)));
}

impl KafkaControllerSide<'_> {
    /// Sends a request to ZooKeeper, in the session of the broker's registration.
    fn request(&self, cx: &mut Context<'_>, request: Request) {
        let request = alloc::boxed::Box::new(request);
        cx.send(Node::ZooKeeper, Msg::Zk(self.allegiance.epoch, request));
    }

    /// Validates an operator's command, and announces the result.
    fn respond(&self, cx: &mut Context<'_>, command: &Command) -> Result<(), Code> {
        let result = self.judge(cx, command);
        command_result::announce(cx, command, result);
        result
    }

    /// Queues an event.
    fn event(&mut self, cx: &mut Context<'_>, event: ControllerEvent) {
        if let Some(active) = &mut self.controller.active {
            active.events.push(event);
            self.go_on(cx);
        }
    }

    /// Handles queued events until one has to wait for ZooKeeper.
    fn go_on(&mut self, cx: &mut Context<'_>) {
        while let Some(active) = &mut self.controller.active
            && active.doing.is_none()
        {
            if active.events.is_empty() {
                return;
            }
            let event = active.events.remove(0);
            self.handle(cx, event);
        }
    }

    fn handle(&mut self, cx: &mut Context<'_>, event: ControllerEvent) {
        match event {
            ControllerEvent::BrokerChange => self.wait_for(cx, RequestPurpose::ReadingBrokers),
            ControllerEvent::IsrChange => self.wait_for(cx, RequestPurpose::ReadingIsrChanges),
            ControllerEvent::LogDirEvent => self.wait_for(cx, RequestPurpose::ReadingLogDirEvents),
            ControllerEvent::OfflineReplica(id, epoch, partition) => self.take_offline(cx, id, epoch, partition),
            ControllerEvent::Recheck => self.recheck(cx, Then::Nothing),
            ControllerEvent::ReadIsr(partition) => self.wait_for(cx, RequestPurpose::ReadingIsr(partition)),
            ControllerEvent::HandOver(id) => self.hand_over_partitions(cx, id),
            ControllerEvent::Validate(command) => {
                if self.respond(cx, &command).is_ok() {
                    self.order(cx, &command);
                }
            }
            ControllerEvent::Alter(from, alter) => self.alter(cx, from, &alter),
            ControllerEvent::Shutdown(id, epoch) => self.shut_down(cx, id, epoch),
            ControllerEvent::Order(command) => self.order(cx, &command),
            ControllerEvent::Balance => self.balance(cx),
            ControllerEvent::Move(partition, resume) => self.go_on_moving(cx, partition, resume),
            ControllerEvent::Delete(topic) => self.delete_topic(cx, topic),
            ControllerEvent::Reelect => {
                self.resign(cx);
                self.request(cx, Request::Elect);
            }
        }
    }

    fn wait_for(&mut self, cx: &mut Context<'_>, doing: RequestPurpose) {
        if let Some(active) = &mut self.controller.active {
            active.doing = Some(doing);
        }
        self.ask_again(cx);
    }

    /// Sends the current request to ZooKeeper, for the first time or again in a new session.
    fn ask_again(&mut self, cx: &mut Context<'_>) {
        let fenced = cx.config().rules(self.me).zk_write_fencing() == ZkWriteFencing::ControllerEpoch;
        let Some(active) = &self.controller.active else { return };
        let request = match &active.doing {
            None => return,
            Some(RequestPurpose::ReadingBrokers) => Request::ReadBrokers,
            Some(RequestPurpose::ReadingIsrChanges) => Request::ReadIsrChanges,
            Some(RequestPurpose::ReadingLogDirEvents) => Request::ReadLogDirEvents,
            Some(RequestPurpose::ReadingState(partition, _) | RequestPurpose::ReadingIsr(partition)) => {
                Request::ReadState(*partition)
            }
            Some(RequestPurpose::Writing(plan)) => Request::Multi {
                author: active.epoch,
                check: fenced.then_some(active.epoch),
                writes: plan.writes(),
            },
        };
        self.request(cx, request);
    }

    /// Handles an expired session. Up to 1.0, the new election was queued behind other events, which were handled in the next session.
    /// Kafka: `SessionExpirationListener.handleNewSession`; since 1.1 `ControllerEventManager.clearAndPut`.
    fn session_ended(&mut self, cx: &mut Context<'_>) {
        let rule = cx.config().rules(self.me).expired_controller();
        match (&mut self.controller.active, rule) {
            (Some(active), ExpiredController::Continues) if active.doing.is_some() => {
                if active.session == Session::Alive {
                    active.session = Session::Replaced;
                    active.events.push(ControllerEvent::Reelect);
                }
            }
            (Some(_), _) => self.resign(cx),
            (None, _) => {}
        }
    }

    /// Stops acting as the controller, and closes the channels to all brokers. Kafka: `KafkaController.onControllerResignation`.
    fn resign(&mut self, cx: &mut Context<'_>) {
        if let Some(active) = self.controller.active.take() {
            let known: Vec<BrokerId> = active.cluster.brokers().iter().map(|(id, _)| *id).collect();
            for id in known {
                cx.send(Node::Broker(id), Msg::CloseChannel);
            }
        }
        self.controller.timers.cancel_where(|_| true);
    }
}
