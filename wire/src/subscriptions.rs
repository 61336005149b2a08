//! Resolves the regular expressions by which members of consumer groups subscribe (KIP-848).
//!
//! Differs from Kafka: for a subscription by pattern (KIP-848), the coordinator stores only the matching topics, and
//! each heartbeat of the member renews them. Kafka also stores the pattern.

use std::collections::{BTreeMap, BTreeSet};

use kafka_protocol::messages::ConsumerGroupHeartbeatRequest;
use regex_lite::Regex;

/// Maximum number of patterns, including those of members that have failed. A member without its pattern keeps its topics.
const PATTERNS_MAX: usize = 10_000;

/// The members that subscribe by a pattern, by group id and member id, each with the topics that it also names.
#[derive(Default)]
pub(crate) struct RegexSubscriptions(BTreeMap<(String, String), (Regex, BTreeSet<String>)>);

impl RegexSubscriptions {
    /// Applies a heartbeat. Returns the topics that its member subscribes to, or `None` if they are unchanged.
    pub(crate) fn resolve<'t>(
        &mut self,
        request: &ConsumerGroupHeartbeatRequest,
        member_id: &str,
        existing_topics: impl Iterator<Item = &'t str>,
    ) -> Result<Option<BTreeSet<String>>, regex_lite::Error> {
        let key = (request.group_id.to_string(), member_id.to_owned());
        // A heartbeat leaves out the fields that have not changed.
        let (previous_pattern, previous_names) = self.0.remove(&key).unzip();
        let pattern = match request.subscribed_topic_regex.as_deref() {
            None => previous_pattern,
            Some("") => None,
            Some(pattern) => Some(Regex::new(&format!("^(?:{pattern})$"))?),
        };
        let names = request.subscribed_topic_names.as_ref();
        let names = names.map(|names| names.iter().map(|name| name.to_string()).collect());
        let names: Option<BTreeSet<String>> = names.or(previous_names);
        // A member leaves its group with a negative epoch.
        let Some(pattern) = pattern.filter(|_| request.member_epoch >= 0) else {
            return Ok(names);
        };
        let names = names.unwrap_or_default();
        let matching = existing_topics.filter(|name| pattern.is_match(name));
        let topics = matching.map(str::to_owned).chain(names.iter().cloned()).collect();
        if self.0.len() >= PATTERNS_MAX {
            self.0.pop_first();
        }
        self.0.insert(key, (pattern, names));
        Ok(Some(topics))
    }
}
