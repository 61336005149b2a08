//! Sampling: random runs, each from one seed. All of them go through one loop, [`sample`].
//!
//! | module | job |
//! |---|---|
//! | [`strategy`] | selection of the next action, one file per strategy |
//! | [`system`] | runs of any [`System`](sim_search::System), and shrinking of their violations |

pub mod strategy;
pub mod system;

use std::ops::ControlFlow;

use sim_core::{Candidate, Enabled, Model, Offer, Purpose, Sampler, Scratch, Seeded, StepProperty, Stream, World};

/// A run in progress.
pub trait Run {
    /// An action that was performed.
    type Performed;

    /// Selects one of the possible actions and performs it. Returns `None` if the run is over.
    fn step(&mut self) -> Option<Self::Performed>;
}

/// Performs at most `steps_max` steps of a run and calls `after` for each one. If `after` breaks, the run ends, and its
/// value is returned.
pub fn sample<R: Run, B>(
    run: &mut R,
    steps_max: usize,
    mut after: impl FnMut(&R, R::Performed) -> ControlFlow<B>,
) -> Option<B> {
    for _ in 0..steps_max {
        let performed = run.step()?;
        if let ControlFlow::Break(end) = after(run, performed) {
            return Some(end);
        }
    }
    None
}

/// A run through the world of any model. A sampler selects the actions, the seed answers their choices.
///
/// ```
/// use std::ops::ControlFlow;
///
/// use checker::sample::strategy::Uniform;
/// use checker::sample::{WorldRun, sample};
/// use models::consensus::net::Faults;
/// use models::consensus::raft::Config;
/// use models::consensus::raft::rules::Rules;
/// use models::consensus::raft::settle::settled;
///
/// let config = Config::new(3, Rules::NEWEST, Faults::entries(1));
/// let mut world = settled(&config);
/// let mut run = WorldRun::new(&mut world, Uniform, 7, Vec::new());
/// let mut actions = Vec::new();
/// sample(&mut run, 20, |_, performed| {
///     actions.push(performed.action.to_string());
///     ControlFlow::<()>::Continue(())
/// });
/// assert!(!actions.is_empty());
/// ```
pub struct WorldRun<'w, 'm, M: Model, S> {
    /// The world after the last step.
    pub world: &'w mut World<'m, M>,
    /// Effects of the last step.
    pub scratch: Scratch<M>,
    enabled: Enabled<M>,
    /// The last offer, whose memory the next one reuses.
    offer: Option<Offer<M>>,
    sampler: S,
    schedule: Stream,
    choices: Stream,
}

impl<'w, 'm, M: Model, S: Sampler<M>> WorldRun<'w, 'm, M, S> {
    /// Starts a run in this world. The scratch reports violations of these step properties.
    pub fn new(world: &'w mut World<'m, M>, sampler: S, seed: u64, step_properties: Vec<StepProperty<M>>) -> Self {
        Self {
            enabled: Enabled::new(world),
            world,
            scratch: Scratch::watching(step_properties),
            offer: None,
            sampler,
            schedule: Stream::new(seed, Purpose::Schedule),
            choices: Stream::new(seed, Purpose::Choices),
        }
    }
}

impl<M: Model, S: Sampler<M>> Run for WorldRun<'_, '_, M, S> {
    type Performed = Candidate<M>;

    fn step(&mut self) -> Option<Candidate<M>> {
        // Only when another step follows: a run reports the switches that it reads, and offers read them, too.
        self.enabled.update(self.world, &self.scratch.written);
        self.enabled.busy().next()?;
        let (place, picked) = self.sampler.select(&self.enabled, &mut self.schedule)?;
        let offer = self.world.listed(place, &picked.action, &mut self.offer);
        self.world
            .apply(offer, &mut Seeded(&mut self.choices), &mut self.scratch);
        Some(picked.clone())
    }
}
