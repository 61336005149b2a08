//! The implementation of [`Model`]: layout, offers, and operations on slots.

use alloc::vec::Vec;

use sim_core::{Action, Input, Model, Never, Offer, Offers, Op, Queue, Span};

use super::ledger::{Fact, Ledger};
use super::member::{Contact, Following, Member, Role};
use super::{Command, Config, Controller, Flushing, Log, Raft, Stage, Timer, Value, step};
use crate::consensus::net::{
    Fault, Kind, Layer, LinkHealing, Links, Local, Mark, MemberEvent, Quorum, Slot, lanes, of_links, of_process,
    of_queue, offered_by, on_queue,
};
use crate::message::raft::Msg;
use crate::terms::members::{Lane, NodeId, NodeSet};

impl Quorum for Raft {
    fn nodes(config: &Config) -> NodeSet {
        config.nodes()
    }

    fn healing(config: &Config) -> LinkHealing {
        config.healing
    }

    fn controllers(config: &Config) -> Layer {
        config.controllers
    }
}

impl Model for Raft {
    type Config = Config;
    type Node = NodeId;
    type Slot = Slot;
    type Value = Value;
    type Msg = Msg;
    type Fact = Fact;
    type Command = Command;
    type Event = MemberEvent;
    type Timer = Timer;
    type Moment = Never;
    type Fault = Fault;
    type Local = Local;
    type Mark = Mark;

    fn layout(config: &Config) -> Vec<(Slot, Value)> {
        let mut slots = alloc::vec![
            (Slot::Faults, Value::Faults(config.faults.clone())),
            (Slot::Links, Value::Links(Links::default())),
            (Slot::Ledger, Value::Ledger(Ledger::default())),
        ];
        for id in config.nodes().iter() {
            slots.push((Slot::Member(id), Value::Member(Member::default())));
            slots.push((Slot::Log(id), Value::Log(Log::default())));
            if config.controllers == Layer::Attached {
                slots.push((Slot::Controller(id), Value::Controller(Controller::default())));
                slots.push((Slot::Queue(id, id, Lane::Ask), Value::Queue(Queue::default())));
            }
        }
        let between = lanes(config.nodes());
        slots.extend(between.map(|(from, to, lane)| (Slot::Queue(from, to, lane), Value::Queue(Queue::unattended()))));
        slots.sort_by_key(|(slot, _)| *slot);
        slots
    }

    fn key(slot: Slot) -> u64 {
        slot.key()
    }

    fn offers(config: &Config, slot: Slot, value: &Value, out: &mut Offers<'_, Self>) {
        match (slot, value) {
            (Slot::Links, Value::Links(links)) => of_links(config, links, out),
            (Slot::Member(id), Value::Member(member)) => of_member(config, id, member, out),
            (Slot::Log(id), Value::Log(log)) => of_log(config, id, log, out),
            (Slot::Controller(id), Value::Controller(controller)) => of_controller(config, id, controller, out),
            (Slot::Queue(from, to, lane), Value::Queue(queue)) => of_queue((from, to, lane), queue, out),
            (Slot::Faults, Value::Faults(_)) | (Slot::Ledger, Value::Ledger(_)) => {}
            (slot, value) => panic!("{slot} holds a content of another kind: {value:?}"),
        }
    }

    fn offered_by(config: &Config, action: &Action<Self>) -> Slot {
        match action {
            Action::Fire(id, Timer::Flush) => Slot::Log(*id),
            Action::Command(id, Command::Write(_)) if config.controllers == Layer::Attached => Slot::Controller(*id),
            action => offered_by(action),
        }
    }

    fn scripted(_config: &Config, _action: &Action<Self>) -> Option<Offer<Self>> {
        None
    }

    fn step(config: &Config, node: NodeId, input: &Input<Self>, stage: &mut Stage<'_>) {
        step::step(config, node, input, stage);
    }

    fn operate(value: &mut Value, op: &Op<Self>) {
        match (value, op) {
            (Value::Queue(queue), Op::Mark(Mark::Outdated(epoch, waiting))) => {
                queue.forget(|msg| msg.matters(*epoch, *waiting));
            }
            (Value::Queue(queue), op) => on_queue(queue, op),
            (Value::Faults(faults), Op::Spend(fault)) => faults.spend(*fault),
            (Value::Ledger(ledger), Op::Record(node, fact)) => ledger.record(*node, fact),
            (Value::Links(links), Op::Mark(mark)) => links.mark(*mark),
            (Value::Member(member), Op::Mark(mark)) => member.mark(*mark),
            (value, op) => panic!("no such operation on {value:?}: {op}"),
        }
    }

    fn faults() -> Slot {
        Slot::Faults
    }

    fn allows(faults: &Value, fault: Fault) -> bool {
        match faults {
            Value::Faults(faults) => faults.allows(fault),
            other => panic!("the slot of the faults holds {other:?}"),
        }
    }

    fn ledger() -> Slot {
        Slot::Ledger
    }

    fn queue(from: NodeId, to: NodeId, msg: &Msg) -> Slot {
        Slot::Queue(from, to, msg.lane())
    }

    fn span(_config: &Config, _node: NodeId, _timer: Timer) -> Span {
        panic!("no clock drives this model: its timers follow from what a member is")
    }

    fn suspended(value: &Value) -> bool {
        matches!(value, Value::Queue(queue) if queue.is_held())
    }
}

fn of_member(config: &Config, id: NodeId, member: &Member, out: &mut Offers<'_, Raft>) {
    let fired = |timer| Offer::new(Action::Fire(id, timer)).step(id, Input::Fired(timer));
    let ordered = |command| Offer::new(Action::Command(id, command)).step(id, Input::Commanded(command));
    match &member.role {
        Role::Down => {}
        Role::Leader(_) => {
            if config.rules.check_quorum.is_on() {
                out.push(fired(Timer::CheckQuorum).spending(Fault::Of(Kind::Expiry)));
            }
            if config.controllers == Layer::Absent {
                for number in 1..=config.faults.all_entries() {
                    out.push(ordered(Command::Write(number)).spending(Fault::Write(number)));
                }
            }
            for other in config.nodes().iter() {
                // Initial voters are only removed, and observers only added. Adding a removed voter back would show no new behavior.
                let command = if other.0 <= config.voters {
                    Command::RemoveVoter(other)
                } else {
                    Command::AddVoter(other)
                };
                out.push(ordered(command).spending(Fault::Of(Kind::Reconfigure)));
            }
        }
        // The leader resigned and named this member as successor, so the election needs no timeout.
        Role::Follower(Following {
            contact: Contact::Ended,
            ..
        }) => out.push(fired(Timer::Election)),
        Role::Unattached | Role::Prospective { .. } | Role::Candidate { .. } | Role::Follower(_) | Role::Resigned => {
            out.push(fired(Timer::Election).spending(Fault::Of(Kind::Election)));
        }
    }
    of_process(config, id, member.is_up(), out);
}

fn of_log(config: &Config, id: NodeId, log: &Log, out: &mut Offers<'_, Raft>) {
    if log.at_risk() > 0 && config.flushing == Flushing::Later {
        out.push(Offer::new(Action::Fire(id, Timer::Flush)).step(id, Input::Fired(Timer::Flush)));
    }
    if log.snapshot_end(&config.rules) > log.start() {
        let snapshot =
            Offer::new(Action::Environment(MemberEvent::Snapshot(id))).step(id, Input::Local(Local::Snapshot));
        out.push(snapshot.spending(Fault::Of(Kind::Snapshot)));
    }
}

fn of_controller(config: &Config, id: NodeId, controller: &Controller, out: &mut Offers<'_, Raft>) {
    if controller.active.is_none() {
        return;
    }
    for number in 1..=config.faults.all_entries() {
        let command = Command::Write(number);
        let offer = Offer::new(Action::Command(id, command)).step(id, Input::Commanded(command));
        out.push(offer.spending(Fault::Write(number)));
    }
    let fail = Offer::new(Action::Environment(MemberEvent::Fail(id))).step(id, Input::Local(Local::Fail));
    out.push(fail.spending(Fault::Of(Kind::Fail)));
}
