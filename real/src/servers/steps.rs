//! Plays the run of a file of steps, and judges its expectations by what the servers have done.

use models::state::slots::{Slot, Value};
use sim_core::Action;
use sim_explain::narrate::ReplayedTrace;
use sim_steps::judge::{KafkaRun, OneOrder};
use sim_steps::pattern::{Event, Pattern, Who};
use sim_steps::{Played, Steps};
use sim_tools::command::steps::Isolation;

use super::lenient::LenientDriver;
use super::of_trace::script_by_step;
use super::script::Player;
use super::snapshots::Snapshots;
use super::{Journal, SESSION, Servers, Setup};
use crate::Error;
use crate::confirm::TestCluster;
use crate::confirm::plan::{Act, Plan};

impl Servers {
    /// Delivers the messages in the order of the run, and then lets the cluster settle. Returns `None` if no plan can do that.
    pub fn force_steps(
        &self,
        steps: &Steps,
        played: &Played,
        replayed: &ReplayedTrace<'_>,
        seed: u64,
    ) -> Result<Option<(OneOrder, Journal)>, Error> {
        let Ok(plan) = Plan::up_to(None, &played.trace, replayed) else {
            return Ok(None);
        };
        plan.check_release(&self.kafka)?;
        let mut live = self.start_plan(&plan, seed)?;
        let began = self.simulation.now();
        let mut seen = Snapshots::new(steps, replayed.config());
        let mut driver = LenientDriver::new(&mut live);
        let (mut followed, mut driven) = (0, 0);
        for number in 0..=replayed.last() {
            let mut part = plan.clone();
            part.steps.retain(|step| step.number == number);
            if !driver.take_all(&part.steps)? {
                break;
            }
            driven = number;
            seen.add(driver.live.responses(), &mut driver.live.cluster);
            if !driver.has_left_model {
                followed = number;
                seen.note_commits(&part);
            }
        }
        seen.is_settled = can_settle(replayed, driven);
        if seen.is_settled {
            live.act(&Act::Release)?;
            live.cluster.holds_within(2 * SESSION, &mut |_| false)?;
        }
        seen.add(live.responses(), &mut live.cluster);
        let kafka = KafkaRun {
            observed: &seen,
            followed,
            driven,
            violation: None,
        };
        let journal = self.journal(&live.cluster, seed, began)?;
        Ok(Some((steps.judge_kafka(played, &kafka), journal)))
    }

    /// Plays the writes, commands and faults of the run, and leaves the order of the messages to Kafka.
    pub fn play_steps(
        &self,
        steps: &Steps,
        played: &Played,
        replayed: &ReplayedTrace<'_>,
        seed: u64,
    ) -> Result<(OneOrder, super::Played), Error> {
        let refusals = steps_with(steps, played, |event| matches!(event, Event::Refuses(..)));
        let is_read =
            |event: &Event| matches!(event, Event::Receives(it) if it.to == Who::Consumer && !it.records.is_empty());
        let reads = steps_with(steps, played, is_read);
        let (scenario, ends) = script_by_step(&played.trace.scenario, replayed, &refusals)?;
        let setup = Setup::new(&scenario, &self.kafka)?;
        let mut player = Player::start(self, &setup, seed)?;
        let mut seen = Snapshots::new(steps, replayed.config());
        seen.add(player.responses.clone(), &mut player.cluster);
        for (number, step) in (1..).zip(ends.windows(2)) {
            let events = &scenario.script[step[0]..step[1]];
            events.iter().try_for_each(|event| player.play(event))?;
            seen.add(player.responses.clone(), &mut player.cluster);
            if reads.contains(&number) {
                let read = player
                    .cluster
                    .consume(&seen.partition, Isolation::ReadUncommitted, SESSION)?;
                seen.note_read(read.records.into_iter().map(|(_, value)| value));
            }
        }
        player.outlast_timeouts()?;
        seen.add(player.responses.clone(), &mut player.cluster);
        let run = player.finish()?;
        let harm = run.outcomes.iter().find(|it| it.allowed.is_none());
        let kafka = KafkaRun {
            observed: &seen,
            followed: 0,
            driven: replayed.last(),
            violation: harm.map(|_| "a guarantee of Kafka"),
        };
        Ok((steps.judge_kafka(played, &kafka), run))
    }
}

/// Returns the steps at which the lines with such an event happen in the model.
fn steps_with(steps: &Steps, played: &Played, is_wanted: impl Fn(&Event) -> bool) -> Vec<usize> {
    let has_event = |line: usize| {
        let mut clauses = steps.clauses().iter().filter(|it| it.line == line);
        clauses.any(|it| matches!(&it.pattern, Pattern::Event(event) if is_wanted(event)))
    };
    let marks = played.marks.iter().filter(|mark| has_event(mark.line));
    marks.map(|mark| mark.step).collect()
}

/// A plan imitates a cut link by holding its messages, so their release would end that fault. And it has no periodic election.
fn can_settle(replayed: &ReplayedTrace<'_>, driven: usize) -> bool {
    let is_connected = matches!(replayed.world_after(driven).get(Slot::Links), Value::Links(it) if it.cut().is_empty());
    let mut unforced = replayed.steps()[driven..].iter();
    is_connected && !unforced.any(|step| matches!(step.action, Action::Command(..)))
}
