//! Judges a violation at the end: all brokers have returned, the cluster has settled, and one more write was tried.

use checker::explore::Found;
use checker::losses::Acknowledged;
use checker::properties::shared::Quiet;
use checker::properties::{self, Harm, Kept};
use checker::watch::{Violation, Watch};
use models::config::{ClientKind, Config};
use models::message::{Command, InitialMetadata};
use models::state::client::Work;
use models::state::slots::{Slot, Value};
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{Node, RecordId};
use models::terms::{BatchTimer, Event, Lane, Timer};
use models::world::settle::needs_nobody;
use models::{Kafka, World};
use sim_core::trace::perform;
use sim_core::{Action, Budget, Model, Scratch};

use crate::prompt::{PromptRun, Urgency};
use crate::timeouts::without_budget;

/// An election of the quorum, a registration and a truncation each take a round or two.
const ROUNDS: usize = 12;

/// What ends a harm that does not last.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relief {
    /// The messages arrive, and the controller notices which brokers are down.
    Settling,
    Timeout,
    NextWrite,
    /// The processes that are down start again.
    Restart,
    /// The record is back, but the cluster never settles, so the run does not show that it stays.
    Undecided,
}

/// Returns what brings a missing record back, or ends an outage. `None` if nothing does, and for any other violation.
pub fn relief(config: &Config, found: &Found) -> Option<Relief> {
    if ![Harm::Lost, Harm::ReadThenGone, Harm::Stuck].contains(&Harm::of(found.violation.property)) {
        return None;
    }
    let mut world = without_budget(config);
    let mut scratch = Scratch::default();
    for decision in &found.decisions {
        perform(&mut world, decision, &mut scratch).ok()?;
    }
    relief_in(world, &found.violation)
}

pub(crate) fn relief_in(mut world: World<'_>, violation: &Violation) -> Option<Relief> {
    use Relief::{NextWrite, Restart, Settling, Timeout};
    let entry = properties::find(violation.property)?;
    let mut only_timeouts = Faults::default();
    only_timeouts.set(Fault::Expiry, Budget::Unlimited);
    world.set(world.index(Slot::Faults), Value::Faults(only_timeouts));
    if entry.harm == Harm::Stuck {
        let liveness = entry.end.or(entry.hosted.end)?;
        let is_well = |later: &World<'_>| Quiet::new(later).is_some() && (liveness.check)(later).is_ok();
        // If it only needs to settle, the violation is a cycle with other choices than those made here.
        let relief = first_relief(&world, &[Settling, Timeout, NextWrite, Restart, NextWrite], &is_well)
            .filter(|relief| *relief != Settling)?;
        return first_relief(&world, &[Restart, Timeout, NextWrite], &is_well).and(Some(relief));
    }
    if !matches!(entry.kept, Some(Kept::Acknowledged | Kept::Read)) {
        return None;
    }
    let acknowledged = Acknowledged::of(&world);
    let watch = Watch::new(&world, entry.states.as_slice(), &[]);
    // The property alone is silent while a partition has no leader.
    let is_back = |later: &World<'_>| acknowledged.missing(later).is_empty() && watch.of(later).is_none();
    // A broker can return before or after its session has ended, and the record is lost if it is so in either case.
    let relief = first_relief(&world, &[Settling, Restart, NextWrite], &is_back)?;
    first_relief(&world, &[Restart, NextWrite], &is_back)?;
    // Likewise, a broker can hear of its election before its last fetch returns.
    let mut informed = PromptRun::new(world, None);
    informed.settle(1, &|action| {
        needs_nobody(action) && !matches!(action, Action::Deliver(Slot::Queue(_, _, Lane::Fetch(_))))
    });
    first_relief(&informed.world, &[Settling, Restart, NextWrite], &is_back)?;
    let has_settled = first_relief(&informed.world, &[Settling, Restart], &have_servers_settled).is_some();
    Some(if has_settled { relief } else { Relief::Undecided })
}

/// Whether nothing happens by itself any more, except that clients retry and send heartbeats.
fn have_servers_settled(world: &World<'_>) -> bool {
    let is_of_server = |action: &Action<Kafka>| {
        let is_of_client = matches!(
            Kafka::offered_by(world.config(), action),
            Slot::Client(_) | Slot::Queue(Node::Client(_), ..) | Slot::Queue(_, Node::Client(_), _)
        );
        !is_of_client && Urgency::of(action) != Urgency::Anytime
    };
    !PromptRun::new(world.clone(), None).free_actions().any(is_of_server)
}

/// Goes through these stages, and returns the one from which on all is well.
fn first_relief(world: &World<'_>, stages: &[Relief], is_well: &dyn Fn(&World<'_>) -> bool) -> Option<Relief> {
    let mut run = PromptRun::new(world.clone(), None);
    let mut relief = None;
    for (position, stage) in (0..).zip(stages) {
        match stage {
            Relief::Settling | Relief::Undecided => {}
            Relief::Timeout => run
                .timeouts()
                .iter()
                .filter(|timeout| is_certain(timeout))
                .for_each(|timeout| run.perform(timeout, &[])),
            Relief::NextWrite => write(&mut run, position),
            Relief::Restart => run.settle(2, &is_restart),
        }
        run.settle(ROUNDS, &needs_nobody);
        relief = if is_well(&run.world) {
            relief.or(Some(*stage))
        } else {
            None
        };
    }
    relief
}

/// Whether a timer fires if a settled cluster stays as it is. The session of a running broker does not end.
fn is_certain(timeout: &Action<Kafka>) -> bool {
    matches!(
        timeout,
        Action::Fire(
            _,
            Timer::Lag(..) | Timer::Request | Timer::Batch(BatchTimer::Request, _)
        )
    )
}

/// A wipe spends no fault only if it replaces a failed disk.
fn is_restart(action: &Action<Kafka>) -> bool {
    use Event::{Start, StartController, StartServer, StartZooKeeper, Wipe};
    matches!(
        action,
        Action::Environment(Start(_) | StartController(_) | StartServer(_) | StartZooKeeper(_) | Wipe(_))
    )
}

/// Lets each idle producer send a record. A plain one that has sent all of its own gets a new one.
fn write(run: &mut PromptRun<'_>, turn: u32) {
    let config = run.world.shared_config();
    let last = config
        .client_ids()
        .flat_map(|id| config.records_of(id).last())
        .max()
        .unwrap_or(0);
    let unused = last + 1 + turn * config.clients.len() as u32..;
    for (id, record) in config.client_ids().zip(unused) {
        let (ClientKind::Producer(producer), Value::Client(client)) =
            (&config.clients[usize::from(id.0)].kind, run.world.get(Slot::Client(id)))
        else {
            continue;
        };
        let command = match client.work {
            Work::Producer { left: 0, sending: None } if producer.batches > 0 => Some(Command::Send {
                partition: producer.partition,
                records: [RecordId(record)].into_iter().collect(),
                acks: producer.acks,
                retries: 1,
                knowledge: InitialMetadata::Kept,
            }),
            _ => client.next_command(),
        };
        if let Some(command) = command {
            run.perform(&Action::Command(Node::Client(id), command), &[]);
        }
    }
}
