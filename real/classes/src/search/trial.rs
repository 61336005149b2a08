//! One run of a search: repeats the beginning of an earlier one, walks on from there, and notes the features that it reaches.

use std::sync::Arc;

use checker::witness::Reached;
use rustc_hash::FxHashSet;
use sim_core::{Purpose, Stream};

use super::archive::{Archive, Mark, Prefix};
use super::features::{self, Feature, Sighting};
use super::walk::{Held, Walk};
use crate::Error;
use crate::action::Action;
use crate::harness::Harness;
use crate::run::{History, Run};
use crate::setup::Setup;

const WALKS_MAX: usize = 3;
const WALK_STEPS_MAX: usize = 120;
const LONG_WALK_STEPS: usize = 300;
/// The end of a run takes as long as its walk, so only some runs have one.
const SETTLE_PERCENT: u64 = 25;
// The price of a way, in steps.
const PRICE_OF_FAULT: usize = 25;
const PRICE_OF_SEND: usize = 8;
/// Most properties are about committed records, so a way without one is a poor beginning.
const PRICE_OF_NO_COMMIT: usize = 40;

/// The beginning of a run.
pub(super) enum Origin {
    Archived(Prefix),
    /// Steps from elsewhere, of which those happen that are possible.
    Proposed(Vec<Action>),
    /// A way of the corpus. The cluster settles directly after it, so that its last step shows its effects.
    Stored(Vec<Action>),
    /// One long walk behind these steps, which no other run continues.
    Long(Vec<Action>),
}

pub(super) struct Trial {
    pub(super) history: Arc<History>,
    pub(super) reached: Reached,
    /// Each feature of the walk, with its first point if that is cheaper than the archive's way.
    pub(super) features: Vec<(Feature, Option<Mark>)>,
}

pub(super) fn run(
    setup: &Setup,
    harness: &mut Harness,
    archive: &Archive,
    origin: &Origin,
    seed: u64,
) -> Result<Trial, Error> {
    let mut notes = Notes {
        archive,
        seen: FxHashSet::default(),
        features: Vec::new(),
        buffer: Vec::new(),
        new: 0,
    };
    let (mut run, mark) = match origin {
        Origin::Archived(prefix) => (repeat(setup, harness, prefix)?, prefix.mark.clone()),
        Origin::Proposed(actions) => (follow(setup, harness, actions, &mut notes)?, Mark::default()),
        Origin::Long(actions) => {
            let mut run = follow(setup, harness, actions, &mut notes)?;
            let mut random = Stream::new(seed, Purpose::Schedule);
            let mut walk = Walk::long(&mut random);
            while run.history().violation.is_none()
                && run.history().actions.len() < LONG_WALK_STEPS
                && let Some(action) = walk.next(&run)
            {
                run.take(&action)?;
            }
            return end(run, notes, Ending::Settled);
        }
        Origin::Stored(actions) => {
            let run = follow(setup, harness, actions, &mut notes)?;
            return end(run, notes, Ending::Settled);
        }
    };
    // The features of the first state count as old, so that a run does not credit itself with what it has inherited.
    notes.skip(&run);
    let mut random = Stream::new(seed, Purpose::Schedule);
    let (mut held, mut ending) = (Held::clone(&mark.held), mark.ending);
    for _ in 0..WALKS_MAX {
        let before = notes.new;
        let mut walk = Walk::new(&mut random, &run, held, ending.take());
        for _ in 0..WALK_STEPS_MAX {
            let next = run.history().violation.is_none().then(|| walk.next(&run));
            let Some(action) = next.flatten() else { break };
            run.take(&action)?;
            notes.look(&run, &walk.held);
        }
        held = walk.held;
        // A new cluster costs as much as fifty steps, so a run that is on to something goes on.
        if notes.new == before {
            break;
        }
    }
    if random.below(100) < SETTLE_PERCENT {
        end(run, notes, Ending::Settled)
    } else {
        end(run, notes, Ending::AsItIs)
    }
}

#[derive(PartialEq)]
enum Ending {
    Settled,
    AsItIs,
}

fn end(mut run: Run<'_>, notes: Notes<'_>, ending: Ending) -> Result<Trial, Error> {
    if run.history().violation.is_none() && ending == Ending::Settled {
        run.take(&Action::Settle)?;
    }
    // A follower that has stopped fetching stays in the ISR until the next write.
    let is_write = |send: &Action| matches!(send, Action::Send(client, _) if run.batch_of(*client).is_some());
    if let Some(write) = run.sends().into_iter().find(is_write)
        && run.history().violation.is_none()
        && ending == Ending::Settled
    {
        run.take(&write)?;
        run.take(&Action::Settle)?;
    }
    Ok(Trial {
        reached: run.reached(),
        history: Arc::new(run.into_history()),
        features: notes.features,
    })
}

fn repeat<'r>(setup: &'r Setup, harness: &'r mut Harness, prefix: &Prefix) -> Result<Run<'r>, Error> {
    let Prefix { run: earlier, mark } = prefix;
    let mut run = Run::repeating(setup, harness, &earlier.orders[..mark.orders])?;
    for action in &earlier.actions[..mark.actions] {
        run.take(action)?;
    }
    if mark.actions == 0 || run.history().digest == mark.digest {
        Ok(run)
    } else {
        Err(Error::NotDeterministic)
    }
}

fn follow<'r>(
    setup: &'r Setup,
    harness: &'r mut Harness,
    actions: &[Action],
    notes: &mut Notes<'_>,
) -> Result<Run<'r>, Error> {
    let mut run = Run::start(setup, harness)?;
    for action in actions {
        if run.history().violation.is_none() && run.allows(action) {
            run.take(action)?;
            notes.look(&run, &Held::new());
        }
    }
    Ok(run)
}

struct Notes<'n> {
    archive: &'n Archive,
    seen: FxHashSet<Feature>,
    features: Vec<(Feature, Option<Mark>)>,
    buffer: Vec<Sighting>,
    /// The number of those that no earlier run has reached.
    new: usize,
}

impl Notes<'_> {
    fn skip(&mut self, run: &Run<'_>) {
        features::collect(run, &mut self.buffer);
        self.seen.extend(self.buffer.drain(..).map(|sighting| sighting.feature));
    }

    fn look(&mut self, run: &Run<'_>, held: &Held) {
        let history = run.history();
        if history.violation.is_some() {
            return;
        }
        features::collect(run, &mut self.buffer);
        let price = price(run);
        let mut mark = None;
        for Sighting { feature, ending } in self.buffer.drain(..).filter(|own| self.seen.insert(own.feature)) {
            self.new += usize::from(self.archive.price(feature).is_none());
            let is_better = self.archive.price(feature).is_none_or(|known| price < known);
            let way = is_better.then(|| {
                let new = || Mark {
                    actions: history.actions.len(),
                    orders: history.orders.len(),
                    digest: history.digest,
                    price,
                    held: Arc::new(held.clone()),
                    ending: None,
                    defects: Arc::new(history.defects.clone()),
                };
                Mark {
                    ending,
                    ..mark.get_or_insert_with(new).clone()
                }
            });
            self.features.push((feature, way));
        }
    }
}

fn price(run: &Run<'_>) -> u32 {
    let history = run.history();
    let sends = history.actions.iter().filter(|own| matches!(own, Action::Send(..)));
    let mut partitions = run.cluster().partitions.keys();
    let has_commit = partitions.any(|partition| !run.ledger().promises(*partition).committed.is_empty());
    let steps = history.actions.len() + PRICE_OF_FAULT * history.spent.len() + PRICE_OF_SEND * sends.count();
    (steps + if has_commit { 0 } else { PRICE_OF_NO_COMMIT }) as u32
}
