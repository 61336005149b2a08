//! `kafka-consumer-groups`: lists, describes and deletes groups.
//!
//! During a rebalance, the tool shows no owners for a classic group up to 3.9, and later the previous ones. With the
//! consumer protocol, a partition that awaits revocation has an owner only from 4.4 on.

use models::coordinator::group::Request;
use sim_core::Span;
use sim_tools::command::tools::groups::ConsumerGroups;
use sim_tools::tools::group_offsets::{DeleteGroupError, groups_deleted};
use sim_tools::tools::groups::{describe_all, list, without_coordinator};
use sim_tools::tools::output::ToolOutput;
use sim_tools::tools::usage::{CONSUMER_GROUPS, misused};

use super::offsets::{delete_offsets, reset_offsets};
use crate::applications;
use crate::applications::ApplicationContext;
use crate::driver::Goal;
use crate::execution::{Executed, NoOutput};
use crate::metadata::partition_of_group;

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

/// `kafka-consumer-groups`
pub(crate) fn run_consumer_groups(context: &mut dyn ApplicationContext<'_>, flags: &ConsumerGroups) -> Executed {
    let release = context.settings().release();
    if let Some(sentence) = flags.misuse(release.release()) {
        return Ok(misused(release, CONSUMER_GROUPS, sentence));
    }
    if flags.list {
        return Ok(list_groups(context, flags));
    }
    // The first request for a coordinator creates the topic.
    if !flags.group.is_empty() {
        applications::create_offsets_topic(context)?;
    }
    if !find_group_coordinators(context, &flags.group, TIMEOUT) {
        return Ok(without_coordinator());
    }
    let groups = if flags.all_groups {
        let all = context.coordinators().all_groups(context, context.files());
        all.into_iter().map(|group| group.name).collect()
    } else {
        flags.group.clone()
    };
    if flags.reset_offsets {
        reset_offsets(context, flags, &groups)
    } else if flags.delete_offsets {
        delete_offsets(context, &groups[0], &flags.topic)
    } else if flags.delete {
        delete_groups(context, groups)
    } else {
        let view = |name| context.coordinators().group(context, context.files(), name);
        let views = groups.iter().map(|name| (name.as_str(), view(name)));
        Ok(describe_all(release, &views.collect(), flags.table()))
    }
}

/// Waits until the coordinators of these groups work and have loaded them. Returns false if that takes too long.
///
/// Kafka: `CoordinatorStrategy` of the admin client.
fn find_group_coordinators(context: &mut dyn ApplicationContext<'_>, groups: &[String], limit: Span) -> bool {
    let end = context.now() + limit;
    groups.iter().all(|group| {
        partition_of_group(context.world(), group).is_some_and(|home| {
            context.coordinators_mut().use_home(home);
            context.run(end, &Goal::Coordinated(home))
        })
    })
}

/// `--list`. The values of `--state` and `--type` select groups.
fn list_groups(context: &dyn ApplicationContext<'_>, flags: &ConsumerGroups) -> ToolOutput {
    let wrong = |what, wanted: &Option<Vec<String>>, valid: &[&str]| {
        let is_valid = |name: &String| valid.iter().any(|value| value.eq_ignore_ascii_case(name.trim()));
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
        return misused(context.settings().release(), CONSUMER_GROUPS, sentence);
    }
    let selects = |wanted: &Option<Vec<String>>, value: &str| {
        let wanted = wanted.as_deref().unwrap_or_default();
        wanted.is_empty() || wanted.iter().any(|name| name.trim().eq_ignore_ascii_case(value))
    };
    let mut groups = context.coordinators().all_groups(context, context.files());
    groups.retain(|group| selects(&flags.state, group.state.name()));
    groups.retain(|group| selects(&flags.kind, if group.is_classic { "classic" } else { "consumer" }));
    list(&groups, flags.state.is_some(), flags.kind.is_some())
}

fn delete_groups(context: &mut dyn ApplicationContext<'_>, names: Vec<String>) -> Executed {
    let mut results = Vec::new();
    for name in names {
        let error = match context.coordinators().group(context, context.files(), &name) {
            None => Some(DeleteGroupError::NotFound),
            Some(group) if !group.members.is_empty() => Some(DeleteGroupError::NotEmpty),
            Some(_) => None,
        };
        if error.is_none() {
            context.ledger_mut().forget_readings(&name);
            context.client_runtime().ask_group(&name, Request::Delete);
            if !applications::wait_for_writes(context) {
                return Err(NoOutput::Unanswered);
            }
        }
        results.push((name, error));
    }
    Ok(groups_deleted(context.settings().release(), results))
}
