//! The bugs that the newest releases still have, ranked. A finding is a folder of the catalogue whose `bug.ron` has `evidence`.

use std::sync::LazyLock;

pub use crate::bugs::evidence::{Control, Finding, Harm, Needs, OnServers, Translation, Unlisted};
use crate::bugs::record::Record;
use crate::builtin::Account;
use crate::diagnosis::known::Status;

static FINDINGS: LazyLock<Vec<Finding>> = LazyLock::new(|| {
    let finding = |record: &Record| {
        Some(Finding {
            name: record.name.to_owned(),
            page: record.page(),
            unlisted: record.client.as_ref().map(|_| Unlisted {
                because: "it is a bug of a client, which no search runs".to_owned(),
                title: record.title.clone(),
                page: record.page(),
            }),
            ..record.evidence.clone()?
        })
    };
    let mut all: Vec<Finding> = Record::all().iter().filter_map(finding).collect();
    all.sort_by_key(|finding| (finding.rank.unwrap_or(usize::MAX), finding.harm, finding.needs));
    all
});

/// Whether a finding counts as ours, or why it does not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Standing {
    Ours,
    ReportedByOthers,
    Intended,
    Withdrawn,
}

/// The trace in which `forgotten-proposal` loses a record in a reassignment without a fault. The web UI draws it.
pub const PLAIN_MOVE_TRACE: &str = include_str!("../bugs/forgotten-proposal/variants/plain-move.trace.ron");

/// Returns all findings, the most important one first.
pub fn all() -> &'static [Finding] {
    &FINDINGS
}

impl Finding {
    pub fn named(name: &str) -> Option<&'static Self> {
        all().iter().find(|finding| finding.name == name)
    }

    fn record(&self) -> &'static Record {
        Record::named(&self.name).expect("each finding has a folder")
    }

    /// Returns the ticket, the KIP or the pull request in which others have described it.
    pub fn reported_in(&self) -> Option<&str> {
        let ticket = self.record().tickets.first()?;
        (self.standing() == Standing::ReportedByOthers).then_some(ticket)
    }

    pub fn standing(&self) -> Standing {
        match self.record().status {
            Status::Unreported => Standing::Ours,
            Status::Reported | Status::Fixed | Status::NeverReleased(_) => Standing::ReportedByOthers,
            Status::ByDesign | Status::Limit => Standing::Intended,
            Status::Withdrawn | Status::SafeguardRemoved => Standing::Withdrawn,
        }
    }

    /// Returns the path of its generated page in the repository.
    pub fn page(&self) -> String {
        self.page.clone()
    }

    pub fn account(&self) -> &'static Account {
        &self.record().folder().accounts[0]
    }

    pub fn korean_account(&self) -> Option<&'static Account> {
        self.record().folder().accounts.get(1)
    }

    /// Returns the scenario that plays its numbered steps.
    pub fn script(&self) -> Option<&'static str> {
        self.record().folder().pictures
    }

    /// Returns its evidence with a label for each part, as its page in the manual and `sim list` show it.
    pub fn facts(&self) -> Vec<(&'static str, String)> {
        vec![
            ("Status", self.standing().text().to_owned()),
            ("Releases", self.releases_text()),
            ("Conditions", self.conditions.clone()),
            ("Seen", self.seen.clone()),
            ("Real Kafka servers", self.servers_text()),
            ("Found by", self.found_by.clone()),
            ("Fix", self.fix.as_deref().unwrap_or("not tried").to_owned()),
            ("Ticket", self.ticket.as_deref().unwrap_or("none found").to_owned()),
        ]
    }

    /// Returns the command that plays it on whole servers, if they can.
    pub fn servers_command(&self) -> Option<String> {
        match &self.servers {
            OnServers::Reproduced { kafka, seed, .. } | OnServers::Withdrawn { kafka, seed } => {
                Some(replay_command(&self.name, kafka, *seed))
            }
            OnServers::OutOfReach(_) | OnServers::NotTried(_) => None,
        }
    }

    fn servers_text(&self) -> String {
        let name = &self.name;
        match &self.servers {
            OnServers::Reproduced { kafka, seed, control } => {
                let control = match control {
                    Control::OwnPlan => {
                        let command = replay_command(&format!("{name}-control"), kafka, *seed);
                        format!("Its control is clean: `{command}`")
                    }
                    Control::Step => "Its control is a step of that run, and is clean".to_owned(),
                };
                format!("reproduced by `{}`. {control}", replay_command(name, kafka, *seed))
            }
            OnServers::Withdrawn { kafka, seed } => {
                let command = replay_command(name, kafka, *seed);
                format!("withdrawn, because Kafka behaves correctly in `{command}`")
            }
            OnServers::OutOfReach(why) => format!("out of reach, because {why}"),
            OnServers::NotTried(why) => format!("no plan was written for them, because {why}"),
        }
    }

    /// Returns the affected releases in words, such as `4.1 to 4.4 with KRaft`.
    pub fn releases_text(&self) -> String {
        self.record().releases_text()
    }
}

impl Standing {
    pub fn text(self) -> &'static str {
        match self {
            Self::Ours => "Suspected Kafka bug, not reported",
            Self::ReportedByOthers => "Reported by others",
            Self::Intended => "Intended by Kafka",
            Self::Withdrawn => "Withdrawn",
        }
    }
}

impl Harm {
    pub fn text(self) -> &'static str {
        match self {
            Self::Stored => "Old records or whole topics are lost or unreadable",
            Self::Newest => "The newest records are lost, or a transaction is broken",
            Self::Outage => "A partition, a replica or a client is stuck",
            Self::Minor => "Delays and duplicates",
        }
    }
}

impl Needs {
    pub fn word(self) -> &'static str {
        match self {
            Self::Ordinary => "ordinary",
            Self::Feature => "feature",
            Self::Race => "race",
        }
    }
}

fn replay_command(name: &str, kafka: &str, seed: u64) -> String {
    format!("sim replay {name} --kafka {kafka} --servers --seed {seed}")
}
