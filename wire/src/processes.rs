//! Tells the processes of `sim test` apart. Each one gets a listener of its own, because they all have the same `client.id`.

use std::collections::{BTreeMap, BTreeSet};

/// The processes of a program under test, each by its [life](crate::judge::history::Event::life). Empty without `sim test`.
#[derive(Default)]
pub(crate) struct Processes {
    /// True under `sim test`. A connection without a process then belongs to a helper of the test, which has no history.
    pub(crate) are_known: bool,
    by_listener: BTreeMap<String, u32>,
    /// The process of each member, by group and member id.
    members: BTreeMap<(String, String), u32>,
    /// The processes that have used a name that only one client may have, such as `transactional.id=billing`.
    names: BTreeMap<String, BTreeSet<u32>>,
}

impl Processes {
    /// Notes that all new connections to a listener come from this process.
    pub(crate) fn assign(&mut self, listener: &str, life: u32) {
        self.by_listener.insert(listener.to_owned(), life);
    }

    pub(crate) fn at(&self, listener: &str) -> Option<u32> {
        self.by_listener.get(listener).copied()
    }

    pub(crate) fn on_member(&mut self, group: &str, member: &str, life: u32) {
        self.members.insert((group.to_owned(), member.to_owned()), life);
    }

    pub(crate) fn on_name(&mut self, name: String, life: u32) {
        self.names.entry(name).or_default().insert(life);
    }

    pub(crate) fn has_member(&self, life: u32, group: &str, member: &str) -> bool {
        self.members.get(&(group.to_owned(), member.to_owned())) == Some(&life)
    }

    /// Returns a name that both processes have used.
    pub(crate) fn shared_name(&self, lives: [u32; 2]) -> Option<String> {
        let mut names = self.names.iter();
        let shared = names.find(|(_, users)| lives.iter().all(|life| users.contains(life)));
        shared.map(|(name, _)| name.clone())
    }
}
