//! Decides which steps may be inserted before a clause, and which clauses a step fulfils.

use checker::watch::Watch;
use models::config::ClientKind;
use models::message::{Command, Msg};
use models::settle::ends_a_fault;
use models::state::client::Work;
use models::state::slots::{Slot, Value};
use models::terms::actions::{Event as Environment, Timer};
use models::terms::ids::{ClientId, Node, Partition, RecordId};
use models::terms::migration::MigrationCommand;
use models::{Kafka, World, authority};
use sim_core::trace::Decision;
use sim_core::{Action, Candidate, Enabled, Scratch};
use sim_formats::build::ClusterSetup;
use sim_stream::{History, Observed, Packet, View};

use super::stuck::stuck;
use crate::conditions::{Situation, cannot_fetch};
use crate::events::{Trial, happening};
use crate::header::SPARE_RECORDS_MAX;
use crate::pattern::{Clause, Condition, Event, Happening, Pattern, Who};
use crate::timers::needs_a_record;

/// The cluster in which the steps happen.
pub(crate) struct Stage<'c> {
    pub(crate) built: &'c ClusterSetup,
    pub(crate) start: World<'c>,
    partitions: Vec<Partition>,
    value: Box<dyn Fn(RecordId) -> String + 'c>,
}

/// The clauses that a run has to fulfil.
pub(crate) struct Goal<'g, 'c> {
    pub(crate) stage: &'g Stage<'c>,
    clauses: &'g [Clause],
    gaps: Vec<Gap>,
}

/// What is known in advance about a clause, and about the gap before it.
struct Gap {
    partition: Option<Partition>,
    /// The last clause that refers to the message of this one.
    last_reference: Option<usize>,
    /// The records that a later line writes.
    withheld: Vec<String>,
    /// The processes that a later line starts.
    kept_down: Vec<Who>,
    /// The property that the clause expects to be violated.
    watch: Option<Watch>,
}

/// How far a run has come.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Progress {
    /// The number of fulfilled clauses.
    pub(crate) next: usize,
    /// The clauses that a later one refers to, each with its message once that is sent.
    messages: Vec<(usize, Option<(Slot, Msg)>)>,
    /// The later clauses whose property has been violated already.
    violated: Vec<usize>,
}

impl<'c> Stage<'c> {
    pub(crate) fn new(built: &'c ClusterSetup) -> Self {
        Self {
            built,
            start: built.initial(),
            partitions: built.config.all_partitions().collect(),
            value: Box::new(|record| built.record(record)),
        }
    }

    pub(crate) fn view<'v>(&'v self, world: &'v World<'c>, history: &'v History) -> View<'v, 'c> {
        View {
            world,
            history,
            partitions: &self.partitions,
            value: &self.value,
        }
    }

    pub(crate) fn partition(&self, name: &str) -> Option<Partition> {
        let mut all = self.partitions.iter().copied();
        all.find(|partition| self.built.config.partition_name(*partition) == name)
    }

    fn watch(&self, property: &str) -> Watch {
        let built = self.built;
        let states: Vec<_> = built
            .properties
            .iter()
            .filter(|own| own.name == property)
            .copied()
            .collect();
        let ends: Vec<_> = built
            .liveness
            .iter()
            .filter(|own| own.name == property)
            .copied()
            .collect();
        Watch::new(&self.start, &states, &[]).ending(&ends)
    }
}

impl<'g, 'c> Goal<'g, 'c> {
    /// Returns the goal of the first `count` clauses. The later ones only hold their records and processes back.
    pub(crate) fn new(stage: &'g Stage<'c>, all: &'g [Clause], count: usize, spare_records: &[String]) -> Self {
        let refers_to = |clause: &Clause| clause.event()?.message()?.same_as;
        let gap = |at: usize| Gap {
            partition: all[at].partition.as_ref().and_then(|name| stage.partition(name)),
            last_reference: all[..count].iter().rposition(|later| refers_to(later) == Some(at)),
            withheld: withheld(all, at, spare_records),
            kept_down: kept_down(&all[at..]),
            watch: match all[at].pattern {
                Pattern::Condition(Condition::IsViolated(property)) => Some(stage.watch(property)),
                Pattern::Condition(_) | Pattern::Event(_) => None,
            },
        };
        Self {
            stage,
            clauses: &all[..count],
            gaps: (0..count).map(gap).collect(),
        }
    }

    pub(crate) fn len(&self) -> usize {
        self.clauses.len()
    }

    pub(crate) fn scratch(&self) -> Scratch<Kafka> {
        let is_needed = self.gaps.iter().any(|gap| gap.watch.is_some());
        Scratch::watching(if is_needed {
            self.stage.built.step_properties.clone()
        } else {
            Vec::new()
        })
    }

    /// Returns the progress before the first step.
    pub(crate) fn start(&self) -> Progress {
        let (world, history) = (&self.stage.start, History::default());
        let is_violated = |at: &usize| {
            self.gaps[*at]
                .watch
                .as_ref()
                .is_some_and(|watch| watch.of(world).is_some())
        };
        let mut progress = Progress {
            violated: (0..self.len()).filter(is_violated).collect(),
            ..Progress::default()
        };
        self.pass_conditions(&mut progress, &self.stage.view(world, &history));
        progress
    }

    /// Returns the actions that may come next, in the cluster's usual order. Each says whether it may happen without fulfilling a clause.
    pub(crate) fn actions(&self, progress: &Progress, view: &View<'_, 'c>) -> Vec<(Action<Kafka>, bool)> {
        let (Some(clause), Some(gap)) = (self.clauses.get(progress.next), self.gaps.get(progress.next)) else {
            return Vec::new();
        };
        let mut actions = Vec::new();
        for candidate in Enabled::new(view.world).candidates() {
            let is_cause =
                |event: &Event| !clause.only_observes && event.is_caused_by(&candidate.action, view, gap.partition);
            let can_insert = self.is_harmless(candidate, gap, view) || clause.implied.iter().any(is_cause);
            if can_insert || clause.event().is_some_and(is_cause) {
                actions.push((candidate.action.clone(), can_insert));
            }
        }
        let named = clause.event().map(|event| event.disk_actions(view, gap.partition));
        for action in named.filter(|_| !clause.only_observes).unwrap_or_default() {
            if actions.iter().all(|(known, _)| *known != action) && view.world.find(&action).is_some() {
                actions.push((action, false));
            }
        }
        // A real producer learns of a new leader by a failed attempt, but this one would give its record up then.
        let outdated = view
            .world
            .config()
            .client_ids()
            .filter(|id| has_old_leader(view.world, *id));
        let outdated = outdated.filter(|id| self.may_send(*id, gap, view.world));
        actions.extend(outdated.map(|id| (Action::Command(Node::Client(id), Command::Refresh), true)));
        actions.sort_by_key(|(action, _)| match action {
            Action::Deliver(_) | Action::DeliverOverdue(_) => 0,
            Action::Fire(..) => 1,
            Action::Command(_, Command::Refresh) => 2,
            Action::Command(..) => 3,
            Action::Environment(_) => 4,
        });
        actions
    }

    fn is_harmless(&self, candidate: &Candidate<Kafka>, gap: &Gap, view: &View<'_, 'c>) -> bool {
        let is_about_liveness = gap.watch.as_ref().is_some_and(|watch| !watch.ends.is_empty());
        match &candidate.action {
            Action::Fire(leader, Timer::Lag(_, follower)) => cannot_fetch(view, *follower, *leader),
            _ if candidate.spends.is_some() => false,
            Action::Command(Node::Client(id), _) => self.may_send(*id, gap, view.world),
            Action::Command(_, command) => *command != Command::Migration(MigrationCommand::FailOver),
            Action::Deliver(_) | Action::DeliverOverdue(_) | Action::Fire(..) => true,
            Action::Environment(Environment::Merge(_)) => true,
            action @ Action::Environment(event) => match happening(*event) {
                Some((Happening::Start, node)) => !gap.kept_down.iter().any(|who| who.is(node, view, None)),
                // Liveness is judged after all faults have ended.
                Some(_) | None => is_about_liveness && ends_a_fault(action),
            },
        }
    }

    /// Returns false for a producer whose next record is withheld.
    fn may_send(&self, id: ClientId, gap: &Gap, world: &World<'_>) -> bool {
        let config = world.config();
        match (&config.clients[usize::from(id.0)].kind, world.get(Slot::Client(id))) {
            (ClientKind::Producer(producer), Value::Client(client)) => match client.work {
                Work::Producer { left, .. } => {
                    let sent = (producer.batches - left) * u32::from(producer.batch_records);
                    let next = RecordId(config.records_of(id).start + sent);
                    !gap.withheld.contains(&self.stage.built.record(next))
                }
                _ => true,
            },
            _ => true,
        }
    }

    /// Returns each progress that a step can lead to. It is empty if the step must not happen here.
    pub(crate) fn after(&self, before: &Progress, step: &Observed<'_, 'c>, can_insert: bool) -> Vec<Progress> {
        let mut progress = before.clone();
        self.note_violations(&mut progress, step);
        self.bind_messages(&mut progress, step, false);
        let (mut outcomes, mut fulfilled, mut may_stop) = (Vec::new(), Vec::new(), can_insert);
        loop {
            if may_stop {
                self.pass_conditions(&mut progress, &step.after);
            }
            // One step can fulfil several clauses, such as the end of a session and the election that follows from it.
            let event = self.clauses.get(progress.next).and_then(Clause::event);
            let event = event.filter(|event| progress.next == before.next || !event.names_cause());
            let event = event.filter(|event| !fulfilled.contains(event) && event.fits(self.trial(&progress, step)));
            // The earliest step that fits is as good as any later one, unless a later clause needs its very message.
            if may_stop && (event.is_none() || self.gaps[progress.next].last_reference.is_some()) {
                outcomes.push(progress.clone());
            }
            let Some(event) = event else { break };
            fulfilled.push(event);
            if self.gaps[progress.next].last_reference.is_some() {
                progress.messages.push((progress.next, None));
                self.bind_messages(&mut progress, step, true);
            }
            progress.next += 1;
            may_stop = true;
        }
        outcomes.retain_mut(|outcome| self.keeps_messages(before, outcome, step));
        outcomes.reverse();
        outcomes
    }

    /// Returns the steps that show a violation of liveness, if only that clause is left after `count` fulfilled ones.
    pub(crate) fn stuck(&self, count: usize, world: &World<'_>) -> Option<Vec<Decision<Kafka>>> {
        let last = self.gaps.last().filter(|_| count + 1 == self.len())?;
        stuck(last.watch.as_ref()?, world)
    }

    fn trial<'t>(&self, progress: &'t Progress, step: &'t Observed<'t, 'c>) -> Trial<'t, 'c> {
        let event = self.clauses[progress.next].event();
        let earlier = event.and_then(|event| event.message()?.same_as);
        let known = progress.messages.iter().find(|(clause, _)| Some(*clause) == earlier);
        let bound = known.and_then(|(_, message)| message.as_ref());
        Trial {
            step,
            partition: self.gaps[progress.next].partition,
            bound: bound.map(|(queue, msg)| Packet { queue: *queue, msg }),
        }
    }

    fn pass_conditions(&self, progress: &mut Progress, view: &View<'_, 'c>) {
        let holds = |at: usize, violated: &[usize]| match &self.clauses[at].pattern {
            Pattern::Condition(Condition::IsViolated(_)) => violated.contains(&at),
            Pattern::Condition(condition) => condition.holds(Situation {
                view,
                named: self.gaps[at].partition,
            }),
            Pattern::Event(_) => false,
        };
        while progress.next < self.len() {
            let joined = self.clauses[progress.next + 1..]
                .iter()
                .take_while(|later| later.is_joined);
            let end = progress.next + 1 + joined.count();
            if !(progress.next..end).all(|at| holds(at, &progress.violated)) {
                break;
            }
            progress.next = end;
        }
    }

    fn note_violations(&self, progress: &mut Progress, step: &Observed<'_, 'c>) {
        for (at, (clause, gap)) in self.clauses.iter().zip(&self.gaps).enumerate().skip(progress.next) {
            if let (Pattern::Condition(Condition::IsViolated(name)), Some(watch)) = (&clause.pattern, &gap.watch)
                && !progress.violated.contains(&at)
                && (step.scratch.failures.iter().any(|(own, _)| own == name)
                    || watch
                        .after(step.after.world, step.scratch)
                        .is_some_and(|found| found.property == *name))
            {
                progress.violated.push(at);
            }
        }
    }

    /// Gives the clauses that wait for their message the first one that fits. A leader sends its request some time after its decision.
    fn bind_messages(&self, progress: &mut Progress, step: &Observed<'_, 'c>, may_be_received: bool) {
        for (clause, message) in progress.messages.iter_mut().filter(|(_, message)| message.is_none()) {
            let trial = Trial {
                step,
                partition: self.gaps[*clause].partition,
                bound: None,
            };
            let pattern = self.clauses[*clause]
                .message()
                .expect("only a clause with a message is referred to");
            let received = step.received().filter(|_| may_be_received);
            let found = step
                .sent()
                .chain(received)
                .find(|packet| trial.is_message(&pattern, *packet));
            *message = found.map(|packet| (packet.queue, packet.msg.clone()));
        }
    }

    /// Forgets the messages that no clause needs any more. Returns false if the step has delivered one too early.
    fn keeps_messages(&self, before: &Progress, outcome: &mut Progress, step: &Observed<'_, 'c>) -> bool {
        let next = outcome.next;
        outcome
            .messages
            .retain(|(clause, _)| self.gaps[*clause].last_reference >= Some(next));
        let mut awaited = outcome.messages.iter().filter(|known| before.messages.contains(known));
        !awaited.any(|(_, message)| {
            let is_it = |packet: Packet<'_>| {
                message
                    .as_ref()
                    .is_some_and(|(queue, msg)| packet == Packet { queue: *queue, msg })
            };
            step.received().any(is_it)
        })
    }
}

/// Returns the records that must not be sent before a clause.
fn withheld(clauses: &[Clause], at: usize, spare_records: &[String]) -> Vec<String> {
    // Conditions that hold in the same state have only one gap, as in "broker 1 commits m1 and m2".
    let later = clauses[at + 1..]
        .iter()
        .skip_while(|clause| clause.is_joined)
        .filter_map(|clause| clause.writes.clone());
    let lags = clauses[..=at].iter().filter(|clause| needs_a_record(clause)).count();
    let released = if needs_a_record(&clauses[at]) {
        lags.min(SPARE_RECORDS_MAX)
    } else {
        0
    };
    later.chain(spare_records.iter().cloned()).skip(released).collect()
}

/// Returns the processes that one of these clauses starts or wipes, before any can have taken them down.
fn kept_down(clauses: &[Clause]) -> Vec<Who> {
    let (mut kept, mut ended) = (Vec::new(), Vec::new());
    for clause in clauses {
        match &clause.pattern {
            Pattern::Event(Event::Process(who, Happening::Start | Happening::Wipe)) if !ended.contains(&who) => {
                kept.push(who.clone());
            }
            Pattern::Event(Event::Process(who, Happening::Start | Happening::Wipe)) => ended.push(who),
            Pattern::Event(Event::Process(who @ (Who::Broker(_) | Who::Voter(_)), _))
            | Pattern::Event(Event::Power(Some(who @ (Who::Broker(_) | Who::Voter(_))), _))
            | Pattern::Condition(Condition::IsDown(who @ (Who::Broker(_) | Who::Voter(_)))) => ended.push(who),
            // These can end any process.
            Pattern::Event(Event::Process(..) | Event::Power(..) | Event::Timer { name: "exit", .. })
            | Pattern::Condition(Condition::IsDown(_)) => break,
            Pattern::Event(_) | Pattern::Condition(_) => {}
        }
    }
    kept
}

/// Returns true for an idle producer with records left, whose metadata does not name the present leader.
fn has_old_leader(world: &World<'_>, id: ClientId) -> bool {
    let Value::Client(client) = world.get(Slot::Client(id)) else {
        return false;
    };
    let is_idle = matches!(
        client.work,
        Work::Producer {
            left: 1..,
            sending: None
        }
    ) && client.waits_for.is_none();
    let leader = authority(world)
        .partition(world.config().target(id))
        .and_then(|state| state.leader);
    is_idle && leader.is_some() && client.leader.is_some_and(|(known, _)| Some(known) != leader)
}
