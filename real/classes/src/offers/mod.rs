//! The steps that are possible in a state, and the faults that they spend. They follow from what Kafka's code waits for.

mod disks;

use models::message::Command;
use models::terms::UncleanElection;
use models::terms::disks::{DirectoryIndex, LogCommand};
use models::terms::faults::Fault;
use models::terms::ids::{BrokerId, ClientId, Node, Partition};

use crate::action::{Action, Api, Batches, ControllerTask, Cost, Link, Timer};
use crate::cluster::{Broker, Call, Cluster, Race, Session, Stage};
use crate::run::Run;

impl Run<'_> {
    /// Returns the cost of a step, or `None` if it is not possible now. It does not consider the budget.
    pub(crate) fn cost(&self, action: &Action) -> Option<Cost> {
        let cluster = self.cluster();
        let broker = |id: &BrokerId| cluster.brokers.get(id);
        let can_run = |id: &BrokerId| broker(id).is_some_and(|own| own.is_up() && !own.is_paused);
        // The process of a stalled thread could end, too, but that thread cannot be unwound.
        let can_end = |id: &BrokerId| broker(id).is_some_and(Broker::is_up) && !cluster.has_stalled(*id);
        let is_down = |id: &BrokerId| broker(id).is_some_and(|own| !own.is_up());
        let free = |is_possible: bool| is_possible.then_some(Cost::Free);
        let spends = |fault, is_possible: bool| is_possible.then_some(Cost::Fault(fault));
        let call = cluster.call_of(action).map(|(_, call)| call);
        let has_call = call.is_some();
        match action {
            Action::Request(link) | Action::LateRequest(link) => free(has_call && cluster.arrives(link.from, link.to)),
            Action::Response(link) => free(has_call && cluster.arrives(link.to, link.from)),
            Action::Timeout(link) => {
                let is_possible = has_call && !cluster.is_paused(link.to);
                match link.api {
                    Api::Fetch => free(is_possible),
                    _ => spends(Fault::Expiry, is_possible),
                }
            }
            Action::Reset(_) if call?.is_orphaned => Some(Cost::Free),
            Action::Reset(_) => Some(Cost::Fault(Fault::Reset)),
            Action::Late(_) => spends(Fault::Late, has_call),
            Action::Overtake(link, position) => free(cluster.calls_of(*link).nth(*position).is_some()),
            Action::Metadata(id, batches) => free(can_run(id) && cluster.batches_of(*id, *batches).is_some()),
            Action::Fire(id, timer) => {
                let is_armed = cluster
                    .timers
                    .values()
                    .any(|own| own.broker == *id && own.timer == *timer);
                free(is_armed && can_run(id) && (*timer != Timer::Exit || can_end(id)))
            }
            Action::SessionEnds(id) => session_cost(cluster, *id, broker(id)?),
            Action::Lag {
                leader,
                partition,
                follower,
            } => lag_cost(cluster, *leader, *partition, *follower).filter(|_| can_run(leader)),
            Action::Controller(task) => free(self.has_work(*task)),
            Action::Kill(id) => spends(Fault::Kill, can_end(id)),
            Action::Power(id, _) | Action::PowerLogs(id, _) => spends(Fault::Power, can_end(id) || is_down(id)),
            Action::PowerAll(_) => spends(Fault::PowerAll, !matches!(cluster.race, Some(Race::Stalled { .. }))),
            Action::KeepSegments(id, _) => free(broker(id).is_some()),
            Action::Wipe(id) => spends(Fault::Wipe, can_end(id) || is_down(id)),
            Action::Disk(id, event) => self.disk_cost(*id, *event),
            Action::Roll(id, of) => spends(Fault::Roll, can_run(id) && can_end(id) && can_roll(broker(id)?, *of)),
            Action::Stop(id) => spends(Fault::Stop, can_run(id) && cluster.broker(*id).stage == Stage::Serving),
            // A search could repeat a start for ever that ends its process again.
            Action::Start(id) if broker(id)?.disks.would_fail_again() => spends(Fault::Kill, is_down(id)),
            Action::Start(id) => free(is_down(id)),
            Action::Pause(id) => spends(Fault::Pause, can_run(id) && can_end(id)),
            Action::Resume(id) => free(broker(id)?.is_paused),
            Action::Cut(a, b) => spends(Fault::Cut, a != b && !is_cut(cluster, *a, *b)),
            Action::CutOneWay(a, b) => spends(Fault::CutOneWay, a != b && !is_cut(cluster, *a, *b)),
            Action::Heal(a, b) => free(is_cut(cluster, *a, *b)),
            Action::Send(client, to) => free(self.client(*client)?.can_send() && broker(to).is_some()),
            Action::Command(command) => spends(Fault::Admin, can_order(cluster, command)),
            Action::Set(_) => Some(Cost::Fault(Fault::Admin)),
            Action::Move(id, of, to) => spends(Fault::Admin, can_run(id) && self.can_move(*id, *of, *to)),
            Action::DeleteAt(id, ..) => spends(Fault::Admin, can_run(id) && can_end(id)),
            Action::Stall(id, _) => (can_run(id) && cluster.race.is_none()).then_some(Cost::Race),
            Action::Continue(id) => free(cluster.has_stalled(*id)),
            Action::Settle => Some(Cost::Free),
        }
    }

    /// Returns the messages and timers that can arrive or fire now without a fault, the oldest first, and the brokers' next metadata.
    pub(crate) fn deliveries(&self) -> Vec<Action> {
        let cluster = self.cluster();
        let metadata = cluster.brokers.keys().map(|id| Action::Metadata(*id, Batches::All));
        let calls = cluster.calls.values().filter_map(Call::next_step);
        let timers = cluster.timers.values().filter(|armed| !armed.is_background);
        let timers = timers.map(|armed| Action::Fire(armed.broker, armed.timer.clone()));
        self.free(metadata.chain(calls).chain(timers))
    }

    /// Returns the steps without a fault that end one, or that follow from one when enough time passes.
    pub(crate) fn recoveries(&self) -> Vec<Action> {
        let cluster = self.cluster();
        let of_brokers = cluster.brokers.keys().flat_map(|id| {
            [Action::Continue, Action::Resume, Action::SessionEnds, Action::Start].map(|action| action(*id))
        });
        let heals = cluster.cuts.iter().map(|(from, to)| Action::Heal(*from, *to));
        let tasks = [ControllerTask::ElectUnclean, ControllerTask::ElectPreferred].map(Action::Controller);
        let ends = heals.chain(self.disk_repairs());
        self.free(ends.chain(of_brokers).chain(self.lags()).chain(tasks))
    }

    /// Returns the steps without a fault that bring a broker back after the end of its process.
    pub(crate) fn restarts(&self) -> Vec<Action> {
        let brokers = self.cluster().brokers.iter();
        self.free(brokers.flat_map(|(id, broker)| {
            let session = (broker.session == Session::Orphaned).then_some(Action::SessionEnds(*id));
            session.into_iter().chain([Action::Start(*id)])
        }))
    }

    /// Returns the periodic tasks of the brokers, and those that only clean up.
    pub(crate) fn background(&self) -> Vec<Action> {
        let timers = self.cluster().timers.values().filter(|armed| armed.is_background);
        self.free(timers.map(|armed| Action::Fire(armed.broker, armed.timer.clone())))
    }

    /// Returns the requests that clients can send to the brokers that act as leaders.
    pub(crate) fn sends(&self) -> Vec<Action> {
        let cluster = self.cluster();
        let leaders = cluster.leaders().filter(|(id, ..)| cluster.broker(*id).is_serving());
        self.free(leaders.flat_map(|(leader, partition, ..)| {
            let config = self.setup().config();
            let clients = config.client_ids().filter(move |id| config.target(*id) == partition);
            clients.map(move |id: ClientId| Action::Send(id, leader))
        }))
    }

    /// Returns the steps that would spend a fault of this kind. A power loss has the damage 0, and a race the lock 1.
    fn faults(&self, cost: Cost) -> Vec<Action> {
        let cluster = self.cluster();
        let each = |action: fn(BrokerId) -> Action| cluster.brokers.keys().map(move |id| action(*id));
        let links = |action: fn(Link) -> Action| cluster.calls.values().map(move |call| action(call.link));
        let nodes = || {
            cluster
                .brokers
                .keys()
                .map(|id| Node::Broker(*id))
                .chain([Node::Controller])
        };
        let pairs = || nodes().flat_map(|a| nodes().map(move |b| (a, b)));
        let mut actions: Vec<Action> = match cost {
            Cost::Free => Vec::new(),
            Cost::Race => each(|id| Action::Stall(id, 1)).collect(),
            Cost::Fault(Fault::Kill) => each(Action::Kill).collect(),
            Cost::Fault(Fault::Power) => each(|id| Action::Power(id, 0)).collect(),
            Cost::Fault(Fault::PowerAll) => vec![Action::PowerAll(0)],
            Cost::Fault(Fault::Wipe) => each(Action::Wipe).collect(),
            Cost::Fault(Fault::Pause) => each(Action::Pause).collect(),
            Cost::Fault(Fault::Stop) => each(Action::Stop).collect(),
            Cost::Fault(Fault::Reset) => links(Action::Reset).collect(),
            Cost::Fault(Fault::Late) => links(Action::Late).collect(),
            Cost::Fault(Fault::Cut) => pairs().filter(|(a, b)| a < b).map(|(a, b)| Action::Cut(a, b)).collect(),
            Cost::Fault(Fault::CutOneWay) => pairs().map(|(a, b)| Action::CutOneWay(a, b)).collect(),
            Cost::Fault(Fault::Expiry) => {
                let sessions = each(Action::SessionEnds);
                sessions.chain(self.lags()).chain(links(Action::Timeout)).collect()
            }
            Cost::Fault(Fault::Admin) => self.of_operator(),
            Cost::Fault(Fault::Roll) => {
                let brokers = cluster.brokers.iter();
                let rolls = brokers.flat_map(|(id, own)| own.replicas.keys().map(|of| Action::Roll(*id, *of)));
                rolls.collect()
            }
            Cost::Fault(fault) if Fault::OF_FILES.contains(&fault) => self.disk_faults(),
            // `Setup` refuses the others.
            Cost::Fault(_) => Vec::new(),
        };
        actions.retain(|action| self.cost(action) == Some(cost));
        actions
    }

    /// Returns the steps for the commands that the budget has left.
    fn of_operator(&self) -> Vec<Action> {
        let mut actions: Vec<Action> = self.settings_left().iter().cloned().map(Action::Set).collect();
        for command in self.commands_left() {
            match command {
                Command::Log(partition, LogCommand::Move(to)) => {
                    actions.extend(
                        self.cluster()
                            .brokers
                            .keys()
                            .map(|id| Action::Move(*id, *partition, *to)),
                    );
                }
                // It would only use up the command.
                Command::CreateTopic(topic)
                    if !self
                        .setup()
                        .config()
                        .partitions_of(*topic)
                        .all(|partition| self.cluster().is_deleted(partition)) => {}
                command => actions.push(Action::Command(command.clone())),
            }
        }
        actions
    }

    fn can_move(&self, id: BrokerId, partition: Partition, to: DirectoryIndex) -> bool {
        let broker = self.cluster().broker(id);
        broker.is_serving()
            && !self.cluster().has_stalled(id)
            && broker.replicas.contains_key(&partition)
            && to.0 < self.setup().config().disks.directories
    }

    /// Returns the steps of all faults that the budget has left.
    pub(crate) fn affordable_faults(&self) -> Vec<Action> {
        let costs = Fault::ALL.iter().map(|fault| Cost::Fault(*fault)).chain([Cost::Race]);
        let costs = costs.filter(|cost| self.affords(*cost));
        costs.flat_map(|cost| self.faults(cost)).collect()
    }

    /// Returns false for a timer that probably changes nothing. Most would add three steps to a run.
    pub(crate) fn is_useful(&self, action: &Action) -> bool {
        let cluster = self.cluster();
        let is_needed = match action {
            Action::Fire(id, Timer::Heartbeat) => {
                let broker = cluster.broker(*id);
                // The controller lets a broker shut down only after the heartbeats of all others.
                let is_awaited = cluster.brokers.values().any(|other| other.stage == Stage::Stopping);
                broker.stage != Stage::Serving || !broker.is_active() || is_awaited
            }
            // A follower joins the ISR only with a new fetch.
            Action::Timeout(link) => cluster.leaders().any(|(leader, .., leadership)| {
                let may_join = |id: BrokerId| !leadership.maximal_isr.contains(&id) && cluster.broker(id).is_active();
                link.to == Node::Broker(leader) && matches!(link.from, Node::Broker(id) if may_join(id))
            }),
            _ => true,
        };
        is_needed && !self.is_idle(action)
    }

    /// Returns a lag timeout for each follower that is behind its leader, whether or not it is possible.
    pub(crate) fn lags(&self) -> impl Iterator<Item = Action> {
        self.cluster()
            .leaders()
            .flat_map(|(leader, partition, replica, leadership)| {
                let behind = leadership.followers.iter().filter(|own| own.end != Some(replica.end));
                behind.map(move |follower| Action::lag(leader, partition, follower.id))
            })
    }

    pub(crate) fn free(&self, actions: impl Iterator<Item = Action>) -> Vec<Action> {
        actions.filter(|action| self.cost(action) == Some(Cost::Free)).collect()
    }

    fn has_work(&self, task: ControllerTask) -> bool {
        let cluster = self.cluster();
        cluster.partitions.iter().any(|(partition, state)| match task {
            ControllerTask::ElectPreferred => {
                self.setup().balances_leaders() && state.leader != state.replicas.first().copied()
            }
            ControllerTask::ElectUnclean => {
                state.leader.is_none() && cluster.settings[partition].unclean == UncleanElection::Allowed
            }
        })
    }
}

/// Returns true if the active segment of a loaded replica is not empty.
fn can_roll(broker: &Broker, partition: Partition) -> bool {
    let active = broker.disks.segments.get(&partition).and_then(|all| all.last());
    let both = broker.replicas.get(&partition).zip(active);
    both.is_some_and(|(replica, active)| active.base < replica.end)
}

fn is_cut(cluster: &Cluster, a: Node, b: Node) -> bool {
    cluster.cuts.contains(&(a, b)) || cluster.cuts.contains(&(b, a))
}

/// A timeout is no fault if another fault keeps the messages away that would prevent it.
fn session_cost(cluster: &Cluster, id: BrokerId, broker: &Broker) -> Option<Cost> {
    match broker.session {
        Session::None => None,
        Session::Orphaned => Some(Cost::Free),
        Session::Live if broker.is_paused || is_cut(cluster, Node::Broker(id), Node::Controller) => Some(Cost::Free),
        Session::Live => Some(Cost::Fault(Fault::Expiry)),
    }
}

fn lag_cost(cluster: &Cluster, leader: BrokerId, partition: Partition, id: BrokerId) -> Option<Cost> {
    let replica = cluster.brokers.get(&leader)?.replicas.get(&partition)?;
    let leadership = replica.leadership.as_ref()?;
    let follower = leadership.follower(id)?;
    // Kafka counts a follower at the leader's log end as caught up, however old its fetch is.
    let is_behind = follower.end != Some(replica.end);
    // Outside the ISR, the age of its fetch still decides whether the high watermark waits for it after the next append.
    let is_outside = !leadership.maximal_isr.contains(&id);
    if !(is_behind || is_outside)
        || !(follower.was_caught_up || leadership.isr.contains(&id) && leadership.proposal.is_empty())
    {
        return None;
    }
    let own = cluster.broker(id);
    let is_kept_away = !own.is_up() || own.is_paused || is_cut(cluster, Node::Broker(id), Node::Broker(leader));
    // The time of this follower is up already, and only the periodic check is missing.
    let is_overdue = !follower.was_caught_up && follower.end.is_some();
    Some(if is_kept_away || is_overdue {
        Cost::Free
    } else {
        Cost::Fault(Fault::Expiry)
    })
}

fn can_order(cluster: &Cluster, command: &Command) -> bool {
    let Command::DeleteRecords(partition, _) = command else {
        return crate::setup::is_supported(command) && !matches!(command, Command::Log(..));
    };
    let leader = cluster.partitions.get(partition).and_then(|state| state.leader);
    leader.is_some_and(|id| {
        let broker = cluster.broker(id);
        let leads = broker
            .replicas
            .get(partition)
            .is_some_and(|own| own.leadership.is_some());
        leads && broker.is_serving() && !broker.is_paused && !cluster.has_stalled(id)
    })
}
