//! A controller of a quorum during an upgrade: its release, the format of its disk, and its requests to the leader.

use alloc::vec;

use sim_core::Since;

use crate::Context;
use crate::config::Config;
use crate::consensus::raft::process;
use crate::control::raft_host::Part;
use crate::fact::Fact;
use crate::levels::{Feature, Release, metadata_version};
use crate::message::Msg;
use crate::message::raft::{Content, Entry, Notice};
use crate::message::upgrade::UpgradeMsg;
use crate::metadata::{Cluster, Record};
use crate::rules::Rules;
use crate::state::host::{Format, Host};
use crate::terms::ids::Node;
use crate::terms::members::Epoch;
use crate::terms::{Code, Timer};

/// The first release with `controller.quorum.auto.join.enable`.
const AUTO_JOIN: Release = Release::new(4, 2);

impl Part<'_> {
    /// Installs the release of the next process.
    pub(crate) fn install(&mut self, cx: &Context<'_>, release: Release) {
        self.manager.host.installed = (release != cx.config().releases.release).then_some(release);
    }

    /// Gives a stopped controller a disk that names it as the only voter. Kafka: `StorageTool.runFormatCommand`.
    pub(crate) fn format_standalone(&mut self, cx: &mut Context<'_>) {
        let config = cx.config();
        let release = self.manager.host.installed.unwrap_or(config.releases.release);
        let rules = Rules::new(config.releases.rules(release, &config.releases.levels), &config.reads);
        if release.range(Feature::Kraft).is_none() {
            return cx.announce(Fact::Ordered(Err(Code::UnsupportedVersion)));
        }
        if !self.manager.has_logged_voters(config) && rules.standalone_check().is_on() {
            return cx.announce(Fact::Ordered(Err(Code::InvalidRequest)));
        }
        self.run(cx, process::on_wipe);
        self.manager.host.format = Format::Standalone;
        // Differs from Kafka: after `kafka-storage format --standalone`, the voters are the first entry of the log, and not in a
        // snapshot before it. Commands that change metadata reach only the first quorum.
        let content = Content::Voters(vec![self.manager.member.key(self.me)]);
        self.manager.log.append(Entry {
            epoch: Epoch(0),
            content,
        });
        self.manager.log.flush();
        cx.announce(Fact::Ordered(Ok(())));
    }

    /// Chooses the format of a replaced disk. After `kraft.version=1`, Kafka's guide removes the list of voters from the files.
    pub(crate) fn prepare_format(&mut self, config: &Config) {
        let level = self
            .committed
            .as_ref()
            .map_or(0, |committed| committed.cluster.levels(config).get(Feature::Kraft));
        let was_upgraded = level > config.releases.levels.get(Feature::Kraft);
        self.manager.host.format = if was_upgraded {
            Format::Observer
        } else {
            Format::AsConfigured
        };
    }

    /// Ends a controller that does not support the committed levels. Returns true if it may apply the notice.
    /// Kafka: `FeatureControlManager.replay`.
    ///
    /// Differs from Kafka: an old controller can replay a level that was lowered again, as if a snapshot had replaced its record.
    /// In Kafka it ends if it reads that record.
    pub(crate) fn supports(&mut self, cx: &mut Context<'_>, notice: &Notice) -> bool {
        let host = &mut self.manager.host;
        if let Notice::Committed(from, entries) | Notice::Loaded(from, entries) = notice {
            let has_upgrade = entries.iter().any(has_upgrade);
            host.has_seen_upgrade |= has_upgrade;
            if has_upgrade || (*from == self.manager.log.base() && host.running.is_some()) {
                let committed = self.manager.log.below(from.plus(entries.len()));
                let release = host.running.unwrap_or(cx.config().releases.release);
                if !release.supports(&versions_in(committed).levels(cx.config())) {
                    host.is_unsupported = true;
                    cx.arm(&mut self.manager.timers, Timer::Halt, Since::Now);
                }
            }
        }
        !host.is_unsupported
    }

    /// Asks the leader for a registration, or for a place among the voters, unless the own log has them.
    /// Kafka: `ControllerRegistrationManager`, `KafkaRaftClient.pollFollowerAsObserver`.
    ///
    /// Differs from Kafka: a controller repeats its registration, and its request to join the voters, after each fetch response.
    /// In Kafka a timer repeats them, and they get responses.
    pub(crate) fn request_membership(&self, cx: &mut Context<'_>) {
        let (config, manager) = (cx.config(), &*self.manager);
        let auto_join = config.releases.auto_join.is_on();
        if (manager.host == Host::default() && !auto_join) || manager.is_leaving() {
            return;
        }
        let roster = config.roster();
        let leader = manager.leader().filter(|leader| *leader != self.me);
        let (Node::Voter(id), Some(leader)) = (roster.node(self.me), leader) else {
            return;
        };
        let release = manager.host.running.unwrap_or(config.releases.release);
        let known = versions_in(manager.log.entries());
        let levels = known.levels(config);
        let registers = levels.get(Feature::Metadata) >= metadata_version::CONTROLLER_REGISTRATION;
        if registers && release.supports(&levels) && known.controller_registration(config, id) != Some(release) {
            cx.send(
                roster.node(leader),
                Msg::Upgrade(UpgradeMsg::RegisterController(id, release)),
            );
        }
        if auto_join && release >= AUTO_JOIN && manager.has_logged_voters(config) {
            let key = manager.member.key(self.me);
            let request = match roster
                .voters(&manager.log)
                .into_iter()
                .find(|voter| voter.id == self.me)
            {
                Some(voter) if voter == key => return,
                Some(earlier_disk) => UpgradeMsg::RemoveVoter(earlier_disk),
                None => UpgradeMsg::AddVoter(key),
            };
            cx.send(roster.node(leader), Msg::Upgrade(request));
        }
    }
}

fn is_upgrade(record: &&Record) -> bool {
    matches!(record, Record::Upgrade(_))
}

fn has_upgrade(entry: &Entry) -> bool {
    let has_merged_one = matches!(&entry.content, Content::Merged(merged) if merged.cluster.versions().is_some());
    has_merged_one || entry.records().iter().any(|record| is_upgrade(&record))
}

/// Returns metadata with the levels and the releases of a log. Its other parts can be outdated.
fn versions_in(entries: &[Entry]) -> Cluster {
    let mut cluster = match entries.first().map(|first| &first.content) {
        Some(Content::Merged(merged)) => merged.cluster.clone(),
        Some(_) | None => Cluster::default(),
    };
    let records = entries.iter().flat_map(Entry::records);
    records.filter(is_upgrade).for_each(|record| cluster.apply(record));
    cluster
}
