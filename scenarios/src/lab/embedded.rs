//! The labs that are embedded in the program.

use sim_formats::scenario::ron_options;

use super::schema::Lab;

/// The texts of a lab that is embedded in the program, or that was read from a folder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LabFiles {
    /// Folder below `scenarios/`.
    pub folder: &'static str,
    /// Content of `lab.ron`.
    pub text: &'static str,
    /// Expected tables, each below a line `== NAME`.
    pub tables: &'static str,
}

macro_rules! labs {
    ($($folder:literal,)*) => {
        /// All labs, ordered by number.
        pub const ALL: &[LabFiles] = &[$(LabFiles {
            folder: $folder,
            text: include_str!(concat!("../../", $folder, "/lab.ron")),
            tables: include_str!(concat!("../../", $folder, "/tables.txt")),
        },)*];
    };
}

labs! {
    "labs/01-make-a-topic",
    "labs/02-reading-does-not-remove",
    "labs/03-keys-choose-partitions",
    "labs/04-kill-the-leader",
    "labs/05-lag",
    "labs/06-windows-of-burrow",
    "labs/07-one-broker-down-and-back",
    "labs/08-preferred-leaders",
    "labs/09-crash-or-polite-stop",
    "labs/10-wipe-and-refill",
    "labs/11-when-a-wipe-hurts",
    "labs/12-replication-without-acks",
    "labs/13-acks-and-min-isr",
    "labs/14-two-crashes",
    "labs/15-power-loss",
    "labs/16-two-elections",
    "labs/17-zombie",
    "labs/18-retries-and-duplicates",
    "labs/19-everybody-is-down",
    "labs/20-unclean-election",
    "labs/21-the-last-replica",
    "labs/22-one-controller",
    "labs/23-two-control-planes",
    "labs/24-growing-and-moving",
    "labs/25-segments",
    "labs/26-retention",
    "labs/27-compaction",
    "labs/28-offset-surgery",
    "labs/29-members-come-and-go",
    "labs/30-one-copy-of-the-offsets",
    "labs/31-tiered-storage",
    "labs/32-finish-the-upgrade",
    "labs/33-from-zookeeper-to-kraft",
}

impl LabFiles {
    /// Parses the lab.
    pub fn lab(&self) -> Lab {
        match ron_options().from_str(self.text) {
            Ok(lab) => lab,
            Err(problem) => panic!(
                "a lab that ships with the program is not valid: {}: {problem}",
                self.folder
            ),
        }
    }

    /// Returns the expected tables by name, in order.
    pub fn tables(&self) -> Vec<(String, String)> {
        let mut tables: Vec<(String, String)> = Vec::new();
        for line in self.tables.lines() {
            match (line.strip_prefix("== "), tables.last_mut()) {
                (Some(name), _) => tables.push((name.to_owned(), String::new())),
                (None, Some((_, table))) => {
                    // Labs that were saved before 0.6.0 call a broker epoch a life.
                    table.push_str(&line.replace(" registers (life ", " registers (broker epoch "));
                    table.push('\n');
                }
                (None, None) => {}
            }
        }
        tables
    }
}

/// Returns the lab with this number.
pub fn find(number: u16) -> Option<&'static LabFiles> {
    ALL.iter().find(|lab| lab.lab().number == number)
}
