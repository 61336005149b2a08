//! Reads the evidence in the output of Kafka's tools. One text may have several outputs, with or without their commands.

use std::collections::BTreeSet;

use models::state::migration::MigrationState;
use serde_json::Value;
use sim_text::encoding::plain;
use sim_text::input::diagnostic::Diagnostic;
use sim_text::input::given::Document;
use sim_tools::tools::view::TopicView;

use super::evidence::{Evidence, Progress};
use crate::import::{DescribedFeatures, replicas, voters};
use crate::lines::line_start;

const QUOTES: [char; 2] = ['"', '\''];

/// The part of a text that a line belongs to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Section<'t> {
    /// No command or heading has come yet.
    Start,
    /// The output of `get` or `ls` for this path in ZooKeeper.
    Znode(&'t str),
    Endpoints,
    Replication,
    Other,
}

impl<'t> Section<'t> {
    /// Returns the section that begins with a command or a heading.
    fn of(words: &[&'t str]) -> Option<Self> {
        let has = |word| words.contains(&word);
        if let Some(verb) = words
            .iter()
            .position(|word| ["get", "ls"].contains(&word.trim_start_matches(QUOTES)))
        {
            let path = words[verb..].iter().find(|word| word.starts_with('/'));
            Some(path.map_or(Self::Other, |path| Self::Znode(path.trim_end_matches(QUOTES))))
        } else if has("ENDPOINT_TYPE") {
            Some(Self::Endpoints)
        } else if has("NodeId") && has("LogEndOffset") {
            Some(Self::Replication)
        } else {
            (words.first() == Some(&"$")).then_some(Self::Other)
        }
    }

    /// Returns true if a bare number or list can be the content of this node. A chroot may precede its path.
    fn may_show(self, path: &str) -> bool {
        match self {
            Self::Znode(asked) => asked.ends_with(path),
            Self::Other => false,
            Self::Start | Self::Endpoints | Self::Replication => true,
        }
    }
}

impl Evidence {
    /// Adds the output of `kafka-features`, `kafka-cluster`, `kafka-metadata-quorum` and `zookeeper-shell`, and the metric
    /// `ZkMigrationState`. Returns false if the text has none of them.
    ///
    /// # Errors
    /// If such output is damaged.
    pub fn add_output(&mut self, file: &str, text: &str) -> Result<bool, Box<Diagnostic>> {
        let document = Document::new(file, &plain(text));
        let mut is_output = DescribedFeatures::is_in(text);
        if is_output {
            let described = DescribedFeatures::parse(file, text)?;
            self.levels = Some(described.levels);
            self.responding.insert(described.release);
            self.foreign_features.extend(described.foreign);
        }
        let mut section = Section::Start;
        let mut node_setting = None;
        for (whole, number) in document.text.lines().zip(1..) {
            let refuse = |message: &str| document.refuse(line_start(number), whole.len(), message);
            let line = whole.trim_start_matches(['>', ' ', '\t']).trim_end();
            let words: Vec<&str> = line.split_whitespace().collect();
            if let Some(next) = Section::of(&words) {
                section = next;
            } else if matches!(words[..], [word] if word.starts_with("node.id=") || word.starts_with("broker.id=")) {
                node_setting
                    .get_or_insert_with(|| refuse("the settings of a node need a file without the output of tools"));
            } else if !line.starts_with('#') {
                is_output |= self.add_line(section, line, &words).map_err(refuse)?;
            }
        }
        node_setting.filter(|_| is_output).map_or(Ok(is_output), Err)
    }

    /// Adds a topic of `kafka-topics --describe`.
    pub fn add_topic(&mut self, topic: &TopicView) {
        for partition in &topic.partitions {
            for id in replicas(partition) {
                let node = self.node(id.0);
                node.is_broker = true;
                node.has_replicas = true;
            }
            if partition.leader.is_none() || partition.isr.len() < replicas(partition).len() {
                self.under_replicated
                    .push(format!("{}-{}", topic.name, partition.partition));
            }
        }
    }

    /// Returns true if the line has a fact.
    fn add_line(&mut self, section: Section<'_>, line: &str, words: &[&str]) -> Result<bool, &'static str> {
        let number = |text: &str| text.parse::<i64>().map_err(|_| "expected a number");
        let id = words.first().and_then(|word| word.parse::<u32>().ok());
        match (words, id) {
            (["LeaderId:", value], _) => self.quorum.leader = number(value)?.try_into().ok(),
            (["LeaderEpoch:", value], _) => self.quorum.epoch = self.quorum.epoch.max(Some(number(value)?)),
            // A new leader reports -1 until it has committed a record.
            (["HighWatermark:", value], _) => {
                self.quorum.high_watermark = Some(number(value)?).filter(|offset| *offset >= 0)
            }
            (["CurrentVoters:", ..], _) => voters(line)
                .into_iter()
                .for_each(|id| self.node(id).is_controller = true),
            ([_, _, ..], Some(id)) if section == Section::Endpoints => self.add_endpoint(id, words)?,
            ([.., status @ ("Leader" | "Follower")], Some(id)) if section == Section::Replication => {
                self.node(id).is_controller = true;
                if *status == "Leader" {
                    self.quorum.leader = Some(id);
                }
            }
            ([_], Some(epoch)) if section.may_show("/controller_epoch") => {
                self.znodes.controller_epoch = Some(epoch.into())
            }
            _ if line.to_lowercase().contains("zkmigrationstate") => return Ok(self.add_metric(line)),
            _ => return self.add_znode(section, line),
        }
        Ok(true)
    }

    fn add_endpoint(&mut self, id: u32, words: &[&str]) -> Result<(), &'static str> {
        let node = self.node(id);
        match words {
            [_, _, _, .., state, "broker"] => {
                node.is_broker = true;
                node.is_fenced = *state == "fenced";
            }
            [_, _, _, .., "controller"] => node.is_controller = true,
            _ => return Err("a row of `kafka-cluster list-endpoints` ends with `broker` or `controller`"),
        }
        Ok(())
    }

    /// Kafka: `ZkMigrationState`. A standby controller can be behind, so the latest state counts.
    fn add_metric(&mut self, line: &str) -> bool {
        let value = line.rsplit([' ', '\t', '=', ',']).next().unwrap_or_default();
        let state = match value.trim_end_matches(".0") {
            "2" => Some(MigrationState::PreMigration),
            "1" => Some(MigrationState::Migration),
            "3" => Some(MigrationState::PostMigration),
            "0" | "4" => None,
            _ => return false,
        };
        self.migration_state = self.migration_state.max(state);
        true
    }

    /// Kafka: `MigrationZNode`, `ControllerZNode`.
    fn add_znode(&mut self, section: Section<'_>, line: &str) -> Result<bool, &'static str> {
        const DAMAGED: &str = "this is not the whole JSON of a node in ZooKeeper";
        let json = || serde_json::from_str::<Value>(line).map_err(|_| DAMAGED);
        let is_absent =
            |path| (line.contains("Node does not exist") || line.contains("NoNode")) && line.ends_with(path);
        if is_absent("/migration") {
            self.znodes.progress = Some(Progress::NotCopied);
        } else if is_absent("/controller") {
            self.znodes.is_claimed = Some(false);
        } else if line.contains("\"kraft_") {
            let node = json()?;
            let writer = node["kraft_controller_epoch"].as_i64().filter(|epoch| *epoch >= 0);
            self.znodes.is_inherited = writer.is_some() && node["kraft_metadata_epoch"].as_i64() > writer;
            let offset = node["kraft_metadata_offset"].as_i64().ok_or(DAMAGED)?;
            self.znodes.progress = Some(if offset > 0 {
                Progress::Written(offset)
            } else {
                Progress::NotCopied
            });
            self.quorum.epoch = self.quorum.epoch.max(writer);
        } else if line.contains("\"brokerid\"") {
            let epoch = json()?["kraftControllerEpoch"].as_i64().filter(|epoch| *epoch >= 0);
            self.znodes.is_claimed = Some(epoch.is_some());
            self.quorum.epoch = self.quorum.epoch.max(epoch);
        } else if section.may_show("/brokers/ids")
            && let Ok(ids) = serde_json::from_str::<BTreeSet<u32>>(line)
        {
            ids.iter().for_each(|id| self.node(*id).is_broker = true);
            self.znodes.brokers = Some(ids);
        } else {
            return Ok(false);
        }
        Ok(true)
    }
}
