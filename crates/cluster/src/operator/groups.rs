//! `kafka-consumer-groups`: lists, describes and deletes groups.

use models::coordinator::group::Request;
use sim_core::Span;
use sim_tools::command::tools::groups::ConsumerGroups;
use sim_tools::tools::ToolOutput;
use sim_tools::tools::group_offsets::{Undeleted, groups_deleted};
use sim_tools::tools::groups::{describe_all, list, without_coordinator};
use sim_tools::tools::usage::{CONSUMER_GROUPS, misused};

use crate::Cluster;
use crate::driver::Guide;
use crate::execute::{Executed, NoOutput};

/// `--timeout` of the tool.
const TIMEOUT: Span = Span::from_s(30);

/// The values of `--list --state`.
const STATES: [&str; 7] = [
    "PreparingRebalance",
    "CompletingRebalance",
    "Stable",
    "Dead",
    "Empty",
    "Assigning",
    "Reconciling",
];

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// `kafka-consumer-groups`
    pub(crate) fn consumer_groups(&mut self, flags: &ConsumerGroups) -> Executed {
        if let Some(sentence) = flags.misuse(self.edition.release()) {
            return Ok(misused(self.edition, CONSUMER_GROUPS, sentence));
        }
        if flags.list {
            return Ok(self.list_groups(flags));
        }
        // The first request for a coordinator creates the topic.
        if !flags.group.is_empty() {
            self.create_offsets_topic()?;
        }
        if !self.find_group_coordinators(&flags.group, TIMEOUT) {
            return Ok(without_coordinator());
        }
        let groups = match flags.all_groups {
            true => self.all_groups().into_iter().map(|group| group.name).collect(),
            false => flags.group.clone(),
        };
        if flags.reset_offsets {
            self.reset_offsets(flags, &groups)
        } else if flags.delete_offsets {
            self.delete_offsets(&groups[0], &flags.topic)
        } else if flags.delete {
            self.delete_groups(groups)
        } else {
            let views = groups.iter().map(|name| (name.as_str(), self.group(name)));
            Ok(describe_all(self.edition, &views.collect(), flags.table()))
        }
    }

    /// `--list`. The values of `--state` and `--type` select groups.
    fn list_groups(&self, flags: &ConsumerGroups) -> ToolOutput {
        let wrong = |what, wanted: &Option<Vec<String>>, valid: &[&str]| {
            let is_valid = |name: &String| valid.iter().any(|own| own.eq_ignore_ascii_case(name.trim()));
            let wanted = wanted.as_ref().filter(|names| !names.iter().all(is_valid))?;
            let (list, kinds) = what;
            Some(format!(
                "Invalid {list} list '{}'. Valid {kinds} are: {}",
                wanted.join(","),
                valid.join(", ")
            ))
        };
        let wrong_type = wrong(("types", "types"), &flags.kind, &["Consumer", "Classic"]);
        if let Some(sentence) = wrong_type.or_else(|| wrong(("state", "states"), &flags.state, &STATES)) {
            return misused(self.edition, CONSUMER_GROUPS, sentence);
        }
        let selects = |wanted: &Option<Vec<String>>, own: &str| {
            let wanted = wanted.as_deref().unwrap_or_default();
            wanted.is_empty() || wanted.iter().any(|name| name.trim().eq_ignore_ascii_case(own))
        };
        let mut groups = self.all_groups();
        groups.retain(|group| selects(&flags.state, group.state.name()));
        groups.retain(|group| selects(&flags.kind, if group.is_classic { "classic" } else { "consumer" }));
        list(&groups, flags.state.is_some(), flags.kind.is_some())
    }

    fn delete_groups(&mut self, names: Vec<String>) -> Executed {
        let mut results = Vec::new();
        for name in names {
            let error = match self.group(&name) {
                None => Some(Undeleted::NotFound),
                Some(group) if !group.members.is_empty() => Some(Undeleted::NotEmpty),
                Some(_) => None,
            };
            if error.is_none() {
                self.applications.ledger.forget_readings(&name);
                self.ask_group(&name, Request::Delete);
                self.wait_for_writes().then_some(()).ok_or(NoOutput::Unanswered)?;
            }
            results.push((name, error));
        }
        Ok(groups_deleted(self.edition, results))
    }
}
