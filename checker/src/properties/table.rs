//! The row of a property: its description, its checks, and when it applies.

use models::{Kafka, World};
use sim_core::{Failure, Property, Registered, StepCheck, StepProperty, register};

use super::changes::{Incremental, NewMonitor, new_monitor};
use super::harm::{Harm, Kept};
use super::need::Need;
use crate::clients::{ClientProperty, Clients};

/// Description of a property, as printed by `sim list properties NAME`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct About {
    /// Name, never translated.
    pub name: &'static str,
    /// Claim in one sentence.
    pub claim: &'static str,
    /// Claim in first-order logic with `□` (always) and `⇝` (leads to). [`crate::properties`] explains the symbols.
    pub formula: &'static str,
    /// Assumptions under which the claim holds.
    pub assumptions: &'static str,
    /// KIPs, tickets, and the Kafka classes that implement it.
    pub source: &'static str,
    /// The claim in Korean.
    pub korean: &'static str,
}

/// A liveness property, checked on the final world of a run.
#[derive(Clone, Copy)]
pub struct Liveness {
    pub name: &'static str,
    /// Claim in one sentence.
    pub claim: &'static str,
    /// Checks a quiescent world.
    pub check: fn(&World<'_>) -> Result<(), Failure>,
}

/// When a property is checked.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Checked {
    /// Unless a scenario names other properties.
    ByDefault,
    /// Only if a scenario names it, because Kafka does not guarantee it to all clients.
    IfNamed,
}

/// Committed records that a violation reports as lost.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Losses {
    /// The property does not look for lost records.
    NotCovered,
    /// Records that a broker lacks which can be elected.
    OfElectable,
    /// Records that the leader lacks. `sim explain` prints their history.
    OfLeader,
}

/// A row of [`PROPERTIES`](super::PROPERTIES).
#[derive(Clone, Copy)]
pub struct Entry {
    /// Description.
    pub about: About,
    /// Check of states, if there is one.
    pub states: Option<Registered<Kafka>>,
    /// The same check for a whole run, if it can be limited to what each step has changed.
    pub(crate) monitor: Option<NewMonitor>,
    /// Check of steps, if there is one.
    pub steps: Option<StepProperty<Kafka>>,
    /// Check of the quiescent world at the end of a run, if there is one.
    pub end: Option<Liveness>,
    /// Check of consumer groups and transactions, if there is one.
    pub clients: Option<ClientProperty>,
    /// Checks of groups and transactions in a world with coordinators in its slots.
    pub hosted: Hosted,
    /// Requirements. The first missing one is reported as the reason why the property does not apply.
    pub needs: &'static [Need],
    /// When it is checked.
    pub checked: Checked,
    /// Losses that it covers.
    pub losses: Losses,
    /// What a violation means for a user.
    pub harm: Harm,
    /// The records that the leader must have. A violation is about one of them.
    pub kept: Option<Kept>,
    /// What faults can do if the cluster is stuck, in the words of a verdict.
    pub outage: &'static str,
    /// What a verdict says if only this property is checked, and holds. By default, it names the property.
    pub promise: Option<&'static str>,
}

/// The checks of a property of clients in a world with coordinators in its slots.
#[derive(Clone, Copy)]
pub struct Hosted {
    /// Check of states, if there is one.
    pub states: Option<Registered<Kafka>>,
    /// Check of the quiescent world at the end of a run, if there is one.
    pub end: Option<Liveness>,
}

type EndCheck = fn(&World<'_>) -> Result<(), Failure>;
type ClientCheck = fn(&Clients) -> Result<(), Failure>;

/// Creates the row of a state property.
pub(super) const fn states<P: Property<Kafka> + 'static>(about: About, needs: &'static [Need], harm: Harm) -> Entry {
    Entry {
        states: Some(register::<Kafka, P>()),
        ..unchecked(about, needs, harm)
    }
}

/// Creates the row of a state property that reads only what a step has changed.
pub(super) const fn incremental<P: Incremental>(about: About, needs: &'static [Need], harm: Harm) -> Entry {
    Entry {
        monitor: Some(new_monitor::<P>),
        ..states::<P>(about, needs, harm)
    }
}

/// Creates the row of a step property.
pub(super) const fn steps(about: About, check: StepCheck<Kafka>, needs: &'static [Need], harm: Harm) -> Entry {
    unchecked(about, needs, harm).and_steps(check)
}

/// Creates the row of a liveness property.
pub(super) const fn ends(about: About, check: EndCheck, needs: &'static [Need], harm: Harm) -> Entry {
    unchecked(about, needs, harm).and_end(check)
}

/// Creates the row of a property of clients.
pub(super) const fn clients(about: About, check: ClientCheck, needs: &'static [Need], harm: Harm) -> Entry {
    let name = about.name;
    Entry {
        clients: Some(ClientProperty { name, check }),
        ..unchecked(about, needs, harm)
    }
}

const fn unchecked(about: About, needs: &'static [Need], harm: Harm) -> Entry {
    Entry {
        about,
        states: None,
        monitor: None,
        steps: None,
        end: None,
        clients: None,
        hosted: Hosted {
            states: None,
            end: None,
        },
        needs,
        checked: Checked::ByDefault,
        losses: Losses::NotCovered,
        harm,
        kept: None,
        outage: "keep the cluster from recovering",
        promise: None,
    }
}

impl Entry {
    /// Adds a check of steps.
    pub(super) const fn and_steps(self, check: StepCheck<Kafka>) -> Self {
        let (name, claim) = (self.about.name, self.about.claim);
        Self {
            steps: Some(StepProperty { name, claim, check }),
            ..self
        }
    }

    /// Adds a check of the groups and transactions of a timed run.
    pub(super) const fn and_clients(mut self, check: ClientCheck) -> Self {
        let name = self.about.name;
        self.clients = Some(ClientProperty { name, check });
        self
    }

    /// Adds a check of the quiescent world.
    pub(super) const fn and_end(mut self, check: fn(&World<'_>) -> Result<(), Failure>) -> Self {
        let (name, claim) = (self.about.name, self.about.claim);
        self.end = Some(Liveness { name, claim, check });
        self
    }

    /// Adds a check of the states of a world with coordinators.
    pub(super) const fn and_hosted<P: Property<Kafka> + 'static>(mut self) -> Self {
        self.hosted.states = Some(register::<Kafka, P>());
        self
    }

    /// Adds a check of a quiescent world with coordinators.
    pub(super) const fn and_hosted_end(mut self, check: fn(&World<'_>) -> Result<(), Failure>) -> Self {
        let (name, claim) = (self.about.name, self.about.claim);
        self.hosted.end = Some(Liveness { name, claim, check });
        self
    }

    /// Marks a property that Kafka does not guarantee.
    pub(super) const fn only_if_named(self) -> Self {
        Self {
            checked: Checked::IfNamed,
            ..self
        }
    }

    /// Names the losses that the property covers.
    pub(super) const fn losses(self, losses: Losses) -> Self {
        Self { losses, ..self }
    }

    pub(super) const fn keeps(mut self, kept: Kept) -> Self {
        self.kept = Some(kept);
        self
    }

    pub(super) const fn outage(self, outage: &'static str) -> Self {
        Self { outage, ..self }
    }

    pub(super) const fn promise(mut self, promise: &'static str) -> Self {
        self.promise = Some(promise);
        self
    }
}

/// Returns the descriptions of all properties.
pub(super) const fn descriptions<const N: usize>(entries: &[Entry]) -> [About; N] {
    let mut all = [entries[0].about; N];
    let mut at = 0;
    while at < N {
        all[at] = entries[at].about;
        at += 1;
    }
    all
}

/// Lists one kind of check, of all properties that are checked by default, or only if a scenario names them.
macro_rules! checks {
    ($checked:ident, $kind:ident: $check:ty) => {{
        const COLUMN: &[Option<$check>] = &{
            let mut column = [None; PROPERTIES.len()];
            let mut at = 0;
            while at < PROPERTIES.len() {
                let is_general = $crate::properties::table::is_general(PROPERTIES[at].needs);
                if is_general && matches!(PROPERTIES[at].checked, Checked::$checked) {
                    column[at] = PROPERTIES[at].$kind;
                }
                at += 1;
            }
            column
        };
        &$crate::properties::table::present::<_, { $crate::properties::table::count(COLUMN) }>(COLUMN)
    }};
}
pub(super) use checks;

/// Whether a property is about any cluster. With those of all mechanisms, a list would exceed the 32 properties of a search.
pub(super) const fn is_general(needs: &[Need]) -> bool {
    match needs {
        [] => true,
        [first, rest @ ..] => !first.is_optional() && is_general(rest),
    }
}

/// Returns the number of values in a column.
pub(super) const fn count<T: Copy>(column: &[Option<T>]) -> usize {
    let (mut at, mut count) = (0, 0);
    while at < column.len() {
        count += column[at].is_some() as usize;
        at += 1;
    }
    count
}

/// Returns the `N` values in a column.
pub(super) const fn present<T: Copy, const N: usize>(column: &[Option<T>]) -> [T; N] {
    let mut first = 0;
    while column[first].is_none() {
        first += 1;
    }
    let mut values = [column[first].expect("the loop has stopped at a value"); N];
    let (mut at, mut next) = (first, 0);
    while at < column.len() {
        if let Some(value) = column[at] {
            values[next] = value;
            next += 1;
        }
        at += 1;
    }
    values
}
