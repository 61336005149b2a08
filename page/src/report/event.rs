//! Names the action of a step by a word and its subjects, from which the page makes a sentence in other languages.

use models::config::Config;
use models::message::Command;
use models::state::slots::Slot;
use models::terms::ids::{BrokerId, Node};
use models::terms::{BatchTimer, CoordinatorTimer, Event, Timer};
use sim_core::Action;
use sim_explain::narrate::Step;

use super::lanes::name;

/// Returns the word and the subjects: `["deliver", "broker 1", "broker 2", "Fetched"]`, `["kill", "broker 1"]`.
pub fn words(config: &Config, step: &Step) -> Vec<String> {
    let names = |word: &str, nodes: &[Node]| {
        let nodes = nodes.iter().map(|node| name(config, *node));
        std::iter::once(word.to_owned()).chain(nodes).collect::<Vec<_>>()
    };
    match &step.action {
        Action::Deliver(slot) | Action::DeliverOverdue(slot) => match (step.received(), *slot) {
            (Some((to, from, msg)), _) => {
                let mut words = names("deliver", &[from, to]);
                words.extend(msg.to_string().split(' ').next().map(str::to_owned));
                words
            }
            (None, Slot::Queue(from, to, _)) => names("disconnected", &[from, to]),
            (None, _) => names("deliver", &[]),
        },
        Action::Fire(node, Timer::Session(id)) => names("session", &[*node, Node::Broker(*id)]),
        Action::Fire(node, timer) => names(of_timer(*timer), &[*node]),
        Action::Command(node, Command::SendNext) => names("produce", &[*node]),
        Action::Command(node, command) => {
            let mut words = names("command", &[*node]);
            words.push(command.to_string());
            words
        }
        Action::Environment(event) => {
            let (word, nodes) = of_event(*event);
            names(word, &nodes)
        }
    }
}

fn of_timer(timer: Timer) -> &'static str {
    match timer {
        Timer::Session(_) | Timer::Coordinator(_, CoordinatorTimer::Session(..)) => "session",
        Timer::Coordinator(_, CoordinatorTimer::Markers(_)) | Timer::Lookup(_) => "retry",
        Timer::Coordinator(..) | Timer::UncleanRecovery(_) | Timer::UncleanScan => "timeout",
        Timer::Balance | Timer::FirstBalance => "balance",
        Timer::Heartbeat | Timer::Idle => "heartbeat",
        Timer::Lag(..) | Timer::IsrCheck => "lag",
        Timer::Election(_) => "election",
        Timer::Halt | Timer::Exit(_) => "halt",
        Timer::Continue(..) | Timer::Tier(..) => "write",
        Timer::Registration | Timer::CopyLog(_) => "write",
        Timer::Checkpoint(_) | Timer::Flush | Timer::Propose(_) | Timer::IsrNotice | Timer::Slice(..) => "write",
        Timer::Retry | Timer::FetchBackoff(_) | Timer::ClientRetry | Timer::Backoff(_) => "retry",
        Timer::Channel | Timer::Leave | Timer::LookAgain(_) | Timer::ReadReplica => "retry",
        Timer::Batch(BatchTimer::Backoff(_), _) => "retry",
        Timer::Batch(..) | Timer::Respond(_) | Timer::Migration(_) => "timeout",
        Timer::FetchWait(..) | Timer::ProduceWait(..) | Timer::Request | Timer::Delivery => "timeout",
        Timer::FetchTimeout | Timer::CheckQuorum | Timer::QuorumWait | Timer::MetadataAge => "timeout",
    }
}

fn of_event(event: Event) -> (&'static str, Vec<Node>) {
    let broker = |word, id: BrokerId| (word, vec![Node::Broker(id)]);
    match event {
        Event::Start(id) => broker("start", id),
        Event::Stop(id) => broker("stop", id),
        Event::Kill(id) => broker("kill", id),
        Event::Power(id) => broker("power", id),
        Event::PowerAll => ("power-all", Vec::new()),
        Event::PowerRack(node) => ("power", vec![node]),
        Event::WipeRack(node) => ("wipe", vec![node]),
        Event::CutRack(node) => ("cut", vec![node]),
        Event::HealRack(node) => ("heal", vec![node]),
        Event::Wipe(id) => broker("wipe", id),
        Event::Pause(id) => broker("pause", id),
        Event::Resume(id) => broker("resume", id),
        Event::Stall(id) => broker("stall", id),
        Event::Unstall(id) => broker("unstall", id),
        Event::FailDisk(id) | Event::FillDisk(id) | Event::Disk(id, _) | Event::KillAndDisk(id, _) => {
            broker("disk", id)
        }
        Event::Merge(id) => broker("merge", id),
        Event::AddReplica(id, _) | Event::AddBroker(id) => broker("room", id),
        Event::AddClient(id) => ("room", vec![Node::Client(id)]),
        Event::Cut(a, b) | Event::CutOneWay(a, b) => ("cut", vec![a, b]),
        Event::Heal(a, b) => ("heal", vec![a, b]),
        Event::Reset(a, b, _) | Event::Late(a, b, _) => ("reset", vec![a, b]),
        Event::KillServer(_) => ("kill", vec![Node::ZooKeeper]),
        Event::StartServer(_) => ("start", vec![Node::ZooKeeper]),
        Event::KillZooKeeper(id) => ("kill", vec![Node::Server(id)]),
        Event::PowerZooKeeper(id) => ("power", vec![Node::Server(id)]),
        Event::StartZooKeeper(id) => ("start", vec![Node::Server(id)]),
        Event::StartController(id) => ("start", vec![Node::Voter(id)]),
        Event::KillController(id) => ("kill", vec![Node::Voter(id)]),
        Event::PowerController(id) => ("power", vec![Node::Voter(id)]),
        Event::WipeController(id) => ("wipe", vec![Node::Voter(id)]),
        Event::StopController(id) => ("stop", vec![Node::Voter(id)]),
        Event::PauseController(id) => ("pause", vec![Node::Voter(id)]),
        Event::ResumeController(id) => ("resume", vec![Node::Voter(id)]),
        Event::Snapshot(node) => ("snapshot", vec![node]),
    }
}
