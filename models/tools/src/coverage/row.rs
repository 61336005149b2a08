//! A row of the table: some names, and what the simulator does with them.

use super::condition::Condition;

/// The kind of thing that a name belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Owner {
    /// A setting of a topic.
    Topic,
    /// A setting of a broker or a controller. A default for topics has the row of its topic setting.
    Broker,
    /// A property of a producer.
    Producer,
    /// A property of a consumer.
    Consumer,
    /// A flag of one of Kafka's tools, behind the name of the tool.
    Flag,
    /// A file, or a part of one.
    File,
}

/// The treatment of a name by the simulator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Class {
    /// It has the effect that it has in Kafka.
    Modelled,
    /// The same, but it describes the nodes. A scenario has fields for it instead of `settings`.
    Structure,
    /// It is not modelled, and cannot make an answer worse.
    Harmless,
    /// It is not modelled, and can make an answer worse, so an answer without damage is inconclusive.
    Warned,
    /// The same, but scenarios and commands refuse it, as they did in each release. Files of a real cluster can still have it.
    Refused,
}

/// Names with the same class and the same reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    pub owner: Owner,
    pub class: Class,
    /// Why the names are harmless, or what the model lacks. For a refused flag: the way that works.
    pub reason: &'static str,
    /// A setting that ends in `*` is a prefix, and `name!=a|b` is harmless with the values `a` and `b`. `name!=3..` is harmless
    /// with 3 or more.
    ///
    /// A flag that ends in `=` has a value, and `=?` an optional one. The tool `*` stands for all tools.
    pub names: &'static [&'static str],
    /// What a question must have before an answer that ignores the names can be too good. `None` if it never is.
    pub worse_with: Option<&'static [Condition]>,
}

impl Row {
    /// Limits the questions to which its names matter.
    pub(super) const fn only_with(mut self, conditions: &'static [Condition]) -> Self {
        self.worse_with = Some(conditions);
        self
    }

    /// Says that Kafka keeps at least the records that the model keeps.
    pub(super) const fn never_worse(mut self) -> Self {
        self.worse_with = None;
        self
    }

    /// Returns true if the model lacks its names, and they can make some answer worse.
    pub(super) fn is_gap(&self) -> bool {
        matches!(self.class, Class::Warned | Class::Refused) && self.worse_with.is_some()
    }

    /// Returns the harmless values of a name, separated by `|`. Returns `None` if the row does not have the name.
    pub(super) fn harmless_values(&self, name: &str) -> Option<&'static str> {
        self.names.iter().find_map(|entry| {
            let (pattern, values) = entry.split_once("!=").unwrap_or((entry, ""));
            let pattern = pattern.trim_end_matches(['=', '?']);
            let fits = match (pattern.strip_prefix('*'), pattern.strip_suffix('*')) {
                (Some(end), _) => name.ends_with(end),
                (_, Some(start)) => name.starts_with(start),
                (None, None) => name == pattern,
            };
            fits.then_some(values)
        })
    }

    /// Returns true if the row has exactly this name, with or without harmless values.
    pub(super) const fn spells(&self, name: &str) -> bool {
        let (name, mut at) = (name.as_bytes(), 0);
        while at < self.names.len() {
            let entry = self.names[at].as_bytes();
            let ends_there = entry.len() == name.len() || entry.len() > name.len() && entry[name.len()] == b'!';
            let mut equal = 0;
            while ends_there && equal < name.len() && entry[equal] == name[equal] {
                equal += 1;
            }
            if ends_there && equal == name.len() {
                return true;
            }
            at += 1;
        }
        false
    }
}
