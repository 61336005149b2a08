//! Distributes brokers to as few rounds as possible: an iterated greedy colouring, then an exact search with a step limit.
//!
//! The conflicts are a hypergraph. Of RF 4 with `min.insync.replicas=2`, any two replicas may be down, but no three.

use sim_core::{Purpose, Stream};

/// Number of greedy colourings, each of which begins with the rounds of the last one.
const TRIES: usize = 200;
/// Maximum work of an exact search: placements, times brokers, times rounds.
const WORK_MAX: usize = 30_000_000;

/// Brokers of which only some may be in the same round.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Group {
    /// Indexes of the brokers, in ascending order.
    pub(super) brokers: Vec<usize>,
    /// Maximum number of them in one round, at least 1.
    pub(super) together_max: usize,
}

/// A distribution of brokers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Distribution {
    /// The brokers of each round.
    pub(super) rounds: Vec<Vec<usize>>,
    /// No distribution has fewer rounds than this.
    pub(super) rounds_min: usize,
}

/// Distributes the brokers `0..count`.
pub(super) fn distribute(count: usize, groups: &[Group]) -> Distribution {
    let mut of_broker = vec![Vec::new(); count];
    for (index, group) in groups.iter().enumerate() {
        group.brokers.iter().for_each(|broker| of_broker[*broker].push(index));
    }
    let conflicts = Conflicts {
        groups,
        of_broker: &of_broker,
    };
    let rounds_min = conflicts.rounds_min();
    let mut rounds = conflicts.greedy(rounds_min);
    let mut proven = rounds_min;
    while rounds.len() > proven {
        match conflicts.exact(rounds.len() - 1) {
            SearchOutcome::Found(fewer) => rounds = fewer,
            SearchOutcome::Impossible => proven = rounds.len(),
            SearchOutcome::Unknown => break,
        }
    }
    conflicts.balance(&mut rounds);
    Distribution {
        rounds,
        rounds_min: proven,
    }
}

/// The result of a search for a number of rounds.
enum SearchOutcome {
    Found(Vec<Vec<usize>>),
    Impossible,
    /// The search reached its limit.
    Unknown,
}

/// The groups of all brokers.
struct Conflicts<'g> {
    groups: &'g [Group],
    /// The groups of each broker.
    of_broker: &'g [Vec<usize>],
}

impl Conflicts<'_> {
    fn count(&self) -> usize {
        self.of_broker.len()
    }

    /// Returns a lower bound: the size of a clique, or that of a group.
    fn rounds_min(&self) -> usize {
        let count = self.count();
        let mut is_apart = vec![vec![false; count]; count];
        for group in self.groups.iter().filter(|group| group.together_max == 1) {
            for one in &group.brokers {
                group
                    .brokers
                    .iter()
                    .for_each(|other| is_apart[*one][*other] = one != other);
            }
        }
        let degree = |broker: &usize| is_apart[*broker].iter().filter(|apart| **apart).count();
        let mut order: Vec<usize> = (0..count).collect();
        order.sort_by_cached_key(|broker| std::cmp::Reverse(degree(broker)));
        let clique = |first: usize| {
            let mut clique = vec![first];
            for broker in &order {
                if clique.iter().all(|member| is_apart[*member][*broker]) {
                    clique.push(*broker);
                }
            }
            clique.len()
        };
        let of_groups = self
            .groups
            .iter()
            .map(|one| one.brokers.len().div_ceil(one.together_max));
        (0..count).map(clique).chain(of_groups).max().unwrap_or(0)
    }

    /// Colours greedily, round by round in a new order each time. Then the number of rounds never grows.
    fn greedy(&self, rounds_min: usize) -> Vec<Vec<usize>> {
        let mut order: Vec<usize> = (0..self.count()).collect();
        order.sort_by_key(|broker| std::cmp::Reverse(self.of_broker[*broker].len()));
        let mut rounds = self.first_fit(&order, self.count());
        let mut stream = Stream::new(0, Purpose::Schedule);
        for _ in 0..TRIES {
            if rounds.len() <= rounds_min {
                break;
            }
            let mut next = rounds.clone();
            match stream.below(10) {
                0..5 => next.reverse(),
                5..7 => next.sort_by_key(|round| std::cmp::Reverse(round.len())),
                _ => next.sort_by_cached_key(|_| stream.word()),
            }
            rounds = self.first_fit(&next.concat(), rounds.len());
        }
        rounds
    }

    /// Puts each broker into the first round that allows it.
    fn first_fit(&self, order: &[usize], rounds_max: usize) -> Vec<Vec<usize>> {
        let mut placed = PartialAssignment::new(self, rounds_max);
        let mut rounds: Vec<Vec<usize>> = Vec::new();
        for broker in order {
            let round = placed.allowed_rounds(*broker, rounds_max).next();
            let round = round.expect("there are as many rounds as brokers, or as in the last colouring");
            placed.put(*broker, round);
            if round == rounds.len() {
                rounds.push(Vec::new());
            }
            rounds[round].push(*broker);
        }
        rounds
    }

    /// Searches all distributions to this number of rounds.
    fn exact(&self, rounds_max: usize) -> SearchOutcome {
        let mut search = Search {
            placed: PartialAssignment::new(self, rounds_max),
            round_of: vec![None; self.count()],
            placements_left: WORK_MAX / (self.count() * rounds_max).max(1),
        };
        match search.place_next(0, 0) {
            Some(true) => {
                let mut rounds = vec![Vec::new(); rounds_max];
                for (broker, round) in search.round_of.iter().enumerate() {
                    rounds[round.expect("the search has placed all brokers")].push(broker);
                }
                rounds.retain(|round| !round.is_empty());
                SearchOutcome::Found(rounds)
            }
            Some(false) => SearchOutcome::Impossible,
            None => SearchOutcome::Unknown,
        }
    }

    /// Moves brokers from large rounds to small ones, so that fewer of them are down at the same time.
    fn balance(&self, rounds: &mut [Vec<usize>]) {
        let mut placed = PartialAssignment::new(self, rounds.len());
        for (round, brokers) in rounds.iter().enumerate() {
            brokers.iter().for_each(|broker| placed.put(*broker, round));
        }
        loop {
            let moves = (0..rounds.len()).flat_map(|from| rounds[from].iter().map(move |broker| (from, *broker)));
            let better = moves.flat_map(|(from, broker)| {
                let smaller = placed.allowed_rounds(broker, rounds.len());
                smaller.map(move |to| (from, broker, to))
            });
            let gain =
                |(from, _, to): &(usize, usize, usize)| rounds[*from].len().saturating_sub(rounds[*to].len() + 1);
            let best = better.max_by_key(|one| (gain(one), std::cmp::Reverse(*one)));
            let Some((from, broker, to)) = best.filter(|one| gain(one) > 0) else {
                break;
            };
            placed.take(broker, from);
            placed.put(broker, to);
            rounds[from].retain(|other| *other != broker);
            rounds[to].push(broker);
        }
        rounds.iter_mut().for_each(|round| round.sort_unstable());
    }
}

/// The rounds of some brokers, with the rounds that the others may join.
struct PartialAssignment<'c> {
    conflicts: &'c Conflicts<'c>,
    rounds_max: usize,
    /// Number of brokers of each group in each round.
    stopped: Vec<u32>,
    /// For each broker and round: the number of its groups that allow no further broker there.
    full: Vec<u32>,
}

impl<'c> PartialAssignment<'c> {
    fn new(conflicts: &'c Conflicts<'c>, rounds_max: usize) -> Self {
        Self {
            conflicts,
            rounds_max,
            stopped: vec![0; conflicts.groups.len() * rounds_max],
            full: vec![0; conflicts.count() * rounds_max],
        }
    }

    fn put(&mut self, broker: usize, round: usize) {
        for at in &self.conflicts.of_broker[broker] {
            let group = &self.conflicts.groups[*at];
            let stopped = &mut self.stopped[at * self.rounds_max + round];
            *stopped += 1;
            if *stopped as usize == group.together_max {
                group
                    .brokers
                    .iter()
                    .for_each(|one| self.full[one * self.rounds_max + round] += 1);
            }
        }
    }

    fn take(&mut self, broker: usize, round: usize) {
        for at in &self.conflicts.of_broker[broker] {
            let group = &self.conflicts.groups[*at];
            let stopped = &mut self.stopped[at * self.rounds_max + round];
            if *stopped as usize == group.together_max {
                group
                    .brokers
                    .iter()
                    .for_each(|one| self.full[one * self.rounds_max + round] -= 1);
            }
            *stopped -= 1;
        }
    }

    /// Returns the first rounds, up to this number, that a broker may join.
    fn allowed_rounds(&self, broker: usize, rounds: usize) -> impl Iterator<Item = usize> + '_ {
        let full = &self.full[broker * self.rounds_max..][..rounds];
        full.iter()
            .enumerate()
            .filter(|(_, full)| **full == 0)
            .map(|(round, _)| round)
    }
}

/// A search by backtracking. It places the broker with the fewest possible rounds first.
struct Search<'c> {
    placed: PartialAssignment<'c>,
    round_of: Vec<Option<usize>>,
    placements_left: usize,
}

impl Search<'_> {
    /// Places the remaining brokers. Empty rounds are alike, so only the first of them is tried. Returns `None` at the limit.
    fn place_next(&mut self, done: usize, used: usize) -> Option<bool> {
        if done == self.round_of.len() {
            return Some(true);
        }
        let open = (used + 1).min(self.placed.rounds_max);
        let unplaced = (0..self.round_of.len()).filter(|broker| self.round_of[*broker].is_none());
        let next = unplaced.min_by_key(|broker| {
            let groups = self.placed.conflicts.of_broker[*broker].len();
            (
                self.placed.allowed_rounds(*broker, open).count(),
                std::cmp::Reverse(groups),
            )
        });
        let broker = next.expect("some broker has no round yet");
        let rounds: Vec<usize> = self.placed.allowed_rounds(broker, open).collect();
        for round in rounds {
            self.placements_left = self.placements_left.checked_sub(1)?;
            self.placed.put(broker, round);
            self.round_of[broker] = Some(round);
            if self.place_next(done + 1, used.max(round + 1))? {
                return Some(true);
            }
            self.placed.take(broker, round);
            self.round_of[broker] = None;
        }
        Some(false)
    }
}
