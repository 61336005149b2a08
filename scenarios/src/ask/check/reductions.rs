//! Selects the reductions of the explicit engine, and explains why one of them is off or limited.

use checker::cluster::answers_a_fetch;
use checker::exact::Question as Cluster;
use checker::reduction::Steps;
use models::Kafka;
use sim_search::interned::Interned;

use crate::ask::Question;
use crate::ask::question::Exhaustive;

/// The reductions of a search.
pub struct Reductions<'c> {
    /// Whether a fetch and its immediate response are one step.
    pub coarse: bool,
    /// Steps that are taken at once.
    pub eager: Option<Steps<'c>>,
    /// Why a reduction is off or limited, although the question selects it.
    pub note: Option<String>,
}

impl<'c> Reductions<'c> {
    /// Returns the reductions that the question selects and that the search supports.
    pub fn of(question: &Question, cluster: &Cluster<'c>) -> Self {
        let (eager, note) = if question.exhaustive.is_eager {
            eager(question, cluster)
        } else {
            (None, None)
        };
        Self {
            coarse: question.exhaustive.is_coarse,
            eager,
            note,
        }
    }

    /// Returns the names of the active reductions.
    pub fn names(&self) -> Vec<&'static str> {
        let all = [("coarse", self.coarse), ("eager", self.eager.is_some())];
        all.into_iter()
            .filter_map(|(name, is_on)| is_on.then_some(name))
            .collect()
    }

    /// Returns the world with these reductions.
    pub(super) fn world(self, options: &Exhaustive, cluster: &Cluster<'c>) -> Interned<'c, Kafka> {
        let world = options.world_with_all_cycles(cluster);
        match self.eager {
            Some(steps) => world.with_steps_at_once(Box::new(steps)),
            None => world,
        }
    }
}

impl Exhaustive {
    /// Returns the world whose graph has all cycles. `coarse` changes what a step is, so it applies there, too.
    pub fn world_with_all_cycles<'c>(&self, cluster: &Cluster<'c>) -> Interned<'c, Kafka> {
        if self.is_coarse {
            cluster.world().with_round_trips(answers_a_fetch)
        } else {
            cluster.world()
        }
    }
}

fn eager<'c>(question: &Question, cluster: &Cluster<'c>) -> (Option<Steps<'c>>, Option<String>) {
    for (given, flag) in [
        (question.exhaustive.bounds.exact, "--exact"),
        (question.keeps_going, "--keep-going"),
    ] {
        if given {
            return (None, Some(format!("eager is off with {flag}")));
        }
    }
    match Steps::new(cluster.config, cluster.properties) {
        Err(unsupported) => (None, Some(format!("eager is off with {unsupported}"))),
        Ok(steps) => {
            let obstacles: Vec<String> = steps.obstacles().iter().map(ToString::to_string).collect();
            let limited = (!obstacles.is_empty()).then(|| format!("limited by {}", obstacles.join(", ")));
            (Some(steps), limited)
        }
    }
}
