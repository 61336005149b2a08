//! Sorts the settings that a scenario cannot have: the harmless ones, and those that can change its answers.

use std::collections::BTreeSet;

use sim_formats::scenario::schema::Scenario;
use sim_tools::coverage::{Class, Gap, Owner, gap, gap_if_dropped, has_class};

/// Everything in the files that does not reach the model.
#[derive(Clone, Default)]
pub(super) struct Gate {
    harmless: BTreeSet<String>,
    gaps: BTreeSet<Gap>,
}

impl Gate {
    /// Takes a setting that the scenario does not get.
    pub(super) fn drop_setting(&mut self, owner: Owner, name: &str, value: &str) {
        match gap_if_dropped(owner, name, value) {
            Some(gap) => self.gaps.extend([gap]),
            None => self.drop_harmless(name),
        }
    }

    /// Takes a setting that has no effect in this cluster, such as one that its release lacks.
    pub(super) fn drop_harmless(&mut self, name: &str) {
        self.harmless.insert(name.to_owned());
    }

    /// Takes a part of a file that the scenario does not get. `part` is its name in the table.
    pub(super) fn drop_part(&mut self, file: &str, part: &str) {
        let named = |gap: Gap| Gap {
            name: format!("{part} in {file}"),
            ..gap
        };
        self.gaps.extend(gap(Owner::File, part, "").map(named));
    }

    /// Removes the settings of topics that are not modelled, and writes all gaps into the scenario. Returns the harmless names.
    pub(super) fn close(mut self, scenario: &mut Scenario) -> Vec<String> {
        for topic in &mut scenario.topics {
            topic.config.retain(|name, value| {
                let is_modelled = has_class(Owner::Topic, name, Class::Modelled);
                if !is_modelled {
                    self.drop_setting(Owner::Topic, name, &value.to_string());
                }
                is_modelled
            });
        }
        scenario.not_modelled = self.gaps.into_iter().map(|gap| (gap.name, gap.reason)).collect();
        self.harmless.into_iter().collect()
    }
}
