//! Keeps the cheapest state for each pair of symptoms, and gives each sign its own share of the runs.
//!
//! A *cell* stands for all states with one pair. The cells with the same sign and the same number of faults form a *group*.
//! A run first draws a group and then a cell, so a rare sign is continued nearly as often as one that thousands of cells have.

use models::terms::ids::BrokerId;
use rustc_hash::FxHashMap;

use crate::random::Random;
use crate::symptoms::{Danger, Key, Sign};

/// A selection compares this many cells of a group.
const DRAWS: usize = 48;
/// A run from a cell makes it as common as this many visits do.
const VISITS_OF_A_RUN: u32 = 16;
/// A replica that would be the next leader needs only one election to lose a record, so its groups get so many times the tickets.
const NEXT_LEADER_FACTOR: usize = 5;

/// What the cells of a group have in common.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct CellGroup {
    pub subject: CellSubject,
    pub faults: u8,
    /// Whether a fault or a reassignment can still replace the leader.
    pub can_depose: bool,
}

/// What a cell describes.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum CellSubject {
    /// All replicas in outline, with the highest danger among them.
    Partition(Option<Danger>),
    /// A follower without a sign.
    Follower,
    /// A follower with this sign, and whether an election can still make it the next leader.
    Suspect(Sign, bool),
}

impl CellGroup {
    /// Returns the tickets that the group gets each time that its size doubles.
    fn tickets(self) -> usize {
        let (danger, is_next) = match self.subject {
            CellSubject::Partition(danger) => (danger, false),
            CellSubject::Follower => (None, false),
            CellSubject::Suspect(sign, is_next) => (Some(sign.danger()), is_next),
        };
        // Without a fault left, only an election that is already under way can lose a record.
        let (with_fault, without_fault) = match danger {
            None => (16, 1),
            Some(Danger::Usual) => (4, 1),
            Some(Danger::AllowedLoss) => (4, 2),
            Some(Danger::Misinformed) => (16, 4),
            Some(Danger::Loss) => (20, 20),
        };
        let tickets = if self.can_depose { with_fault } else { without_fault };
        if is_next { tickets * NEXT_LEADER_FACTOR } else { tickets }
    }
}

/// A state, as a cell holds it.
#[derive(Clone, Copy)]
pub struct Occupant {
    /// The number of the saved state, and the replica that the cell describes in it.
    pub state: usize,
    pub replica: BrokerId,
    pub price: u32,
}

struct Cell {
    occupant: Occupant,
    runs: u32,
    visits: u32,
}

#[derive(Default)]
pub struct Cells {
    numbers: FxHashMap<CellGroup, usize>,
    /// The cells of each group, and their positions by their pairs of symptoms.
    groups: Vec<(Vec<Cell>, FxHashMap<Key, u32>)>,
    /// The numbers of the groups, once for each ticket.
    tickets: Vec<u16>,
    count: usize,
}

impl Cells {
    /// Offers a state to the cells of all pairs of these symptoms. Returns whether one of them has taken it.
    ///
    /// `context` is a part of each pair. With `replaces_equal`, the state can also take the place of one with the same price.
    pub fn offer(
        &mut self,
        occupant: Occupant,
        group: CellGroup,
        (context, symptoms): (Key, &[Key]),
        replaces_equal: bool,
    ) -> bool {
        let number = *self.numbers.entry(group).or_insert_with(|| {
            self.groups.push(Default::default());
            self.groups.len() - 1
        });
        let ((cells, positions), mut is_taken) = (&mut self.groups[number], false);
        for (last, one) in symptoms.iter().enumerate() {
            for other in &symptoms[..=last] {
                let pair = Key::of((context, one.min(other), one.max(other)));
                let position = *positions.entry(pair).or_insert(cells.len() as u32) as usize;
                if position == cells.len() {
                    cells.push(Cell {
                        occupant,
                        runs: 0,
                        visits: 0,
                    });
                    (self.count, is_taken) = (self.count + 1, true);
                    if cells.len().is_power_of_two() {
                        self.tickets.extend(std::iter::repeat_n(number as u16, group.tickets()));
                    }
                }
                let cell = &mut cells[position];
                cell.visits += 1;
                // A common cell is hardly ever selected, so a fresh state for it would only take memory.
                let is_due = replaces_equal && cell.visits < 8 * (cell.runs + 1);
                if occupant.price < cell.occupant.price || occupant.price == cell.occupant.price && is_due {
                    (cell.occupant, is_taken) = (occupant, true);
                }
            }
        }
        is_taken
    }

    pub fn count(&self) -> usize {
        self.count
    }

    /// Draws a group, and selects a cell that has had little attention. If `is_finished` rejects its state, any other may replace that.
    pub fn select(&mut self, random: &mut Random, is_finished: impl Fn(usize) -> bool) -> Option<Occupant> {
        let (cells, _) = &mut self.groups[usize::from(random.pick(&self.tickets)?)];
        let attention = |position: &usize| cells[*position].runs * VISITS_OF_A_RUN + cells[*position].visits;
        let position = (0..DRAWS).map(|_| random.below(cells.len())).min_by_key(attention)?;
        let cell = &mut cells[position];
        cell.runs += 1;
        if is_finished(cell.occupant.state) {
            cell.occupant.price = u32::MAX;
            return None;
        }
        Some(cell.occupant)
    }
}
