//! The answer that `sim explore` gives to `sim compare` for one side.

use scenarios::diagnosis::answer::Answer;
use scenarios::diagnosis::answer::text::LosingSeeds;

pub struct SearchedSide {
    pub name: String,
    pub answer: Answer,
    /// `None` unless the search went on to its last seed.
    pub losing_seeds: Option<LosingSeeds>,
}
