//! Tracks the parts of a broken scenario that were removed to parse the rest, so that no check reports them as missing.

use std::collections::{BTreeMap, BTreeSet};

use sim_text::renamed::released_name;

/// The parts that are missing from a scenario with errors.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Gaps {
    fields: BTreeSet<String>,
    elements: BTreeMap<String, BTreeSet<usize>>,
    everywhere: bool,
}

impl Gaps {
    /// Returns a value without gaps.
    pub(crate) fn none() -> Gaps {
        Gaps::default()
    }

    /// Marks a field of the scenario as incomplete.
    pub(crate) fn in_field(&mut self, field: &str) {
        self.fields.insert(released_name(field).to_owned());
    }

    /// Marks every field as incomplete.
    pub(crate) fn everywhere(&mut self) {
        self.everywhere = true;
    }

    /// Marks an element of a list as removed, by its position in the file.
    pub(crate) fn element(&mut self, list: &str, position: usize) {
        self.elements.entry(list.to_owned()).or_default().insert(position);
    }

    /// Returns true if this field of the scenario was parsed completely.
    pub(crate) fn is_complete(&self, field: &str) -> bool {
        !self.everywhere && !self.fields.contains(field)
    }

    /// Returns the position in the file of the parsed element at `index`.
    pub(crate) fn position(&self, list: &str, index: usize) -> usize {
        let mut position = index;
        for dropped in self.elements.get(list).into_iter().flatten() {
            if *dropped <= position {
                position += 1;
            }
        }
        position
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn positions_count_the_elements_that_were_left_out() {
        let mut gaps = Gaps::none();
        gaps.element("script", 1);
        gaps.element("script", 2);
        gaps.element("script", 5);
        let positions: Vec<usize> = (0..4).map(|index| gaps.position("script", index)).collect();
        assert_eq!(positions, [0, 3, 4, 6]);
        assert_eq!(gaps.position("clients", 2), 2);
    }
}
