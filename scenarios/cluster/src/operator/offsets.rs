//! `kafka-consumer-groups --reset-offsets` and `--delete-offsets`.
//!
//! Kafka: `ConsumerGroupCommand.resetOffsets` and `deleteOffsets`, `OffsetsUtils`.

use std::collections::BTreeMap;

use jiff::{SpanRelativeTo, Timestamp};
use models::World;
use models::coordinator::group::Request;
use sim_formats::names;
use sim_formats::names::requested;
use sim_tools::command::tools::admin::Position;
use sim_tools::command::tools::groups::{ConsumerGroups, ResetTarget};
use sim_tools::command::tools::values::Scope;
use sim_tools::ids::TopicPartition;
use sim_tools::tools::group_offsets as text;
use sim_tools::tools::group_offsets::{DeleteOffsetError, GroupOffsets, ResetOffsetsError};
use sim_tools::tools::groups::GroupState;
use sim_tools::tools::output::ToolOutput;

use crate::applications;
use crate::applications::ApplicationContext;
use crate::context::Core;
use crate::execution::{Executed, NoOutput};
use crate::metadata::{has_partition, has_topic, partitions_of_topic};
use crate::state::controlled;

/// The new offsets of all partitions.
enum Target {
    At(Position),
    Offset(i64),
    Shift(i64),
    Current,
    /// The lines of a file, each with its group if it names one.
    Listed(Vec<(Option<String>, TopicPartition, i64)>),
}

/// The reason why a reset ends early.
enum Stopped {
    Wrong(ResetOffsetsError),
    /// A partition has no leader.
    Unanswered,
}

impl From<ResetOffsetsError> for Stopped {
    fn from(why: ResetOffsetsError) -> Self {
        Self::Wrong(why)
    }
}

impl Target {
    /// `now` is in milliseconds since 1970.
    fn of(flags: &ResetTarget, now: i64) -> Result<Self, ResetOffsetsError> {
        if flags.given().is_empty() {
            return Err(ResetOffsetsError::NoTarget);
        }
        Ok(if let Some(text) = &flags.to_datetime {
            Self::At(Position::Time(datetime(text)?))
        } else if let Some(text) = &flags.by_duration {
            let age = duration(text).ok_or(ResetOffsetsError::Duration)?;
            Self::At(Position::Time(now.saturating_sub(age)))
        } else if let Some(text) = &flags.from_file {
            let lines = text.lines().filter(|line| !line.trim().is_empty());
            let offsets: Option<_> = lines.map(listed).collect();
            Self::Listed(offsets.ok_or(ResetOffsetsError::File)?)
        } else if flags.to_earliest {
            Self::At(Position::Start)
        } else if flags.to_latest {
            Self::At(Position::End)
        } else {
            let moved = flags.shift_by.map(Self::Shift);
            flags.to_offset.map(Self::Offset).or(moved).unwrap_or(Self::Current)
        })
    }
}

/// Returns the milliseconds since 1970. A time without a zone is in UTC. Kafka: `Utils.getDateTime`.
fn datetime(text: &str) -> Result<i64, ResetOffsetsError> {
    let (_, time) = text.split_once('T').ok_or(ResetOffsetsError::DateWithoutTime)?;
    let zone = if time.contains(['+', '-', 'Z']) { "" } else { "Z" };
    let parsed = format!("{text}{zone}").parse::<Timestamp>().ok();
    let with_milliseconds = parsed.filter(|_| time.contains('.')).map(Timestamp::as_millisecond);
    with_milliseconds.ok_or_else(|| ResetOffsetsError::Date(format!("{text}{zone}")))
}

/// Returns the milliseconds of a duration such as `PT1H`.
fn duration(text: &str) -> Option<i64> {
    let span: jiff::Span = text.parse().ok().filter(|_| text.starts_with(['P', 'p']))?;
    let length = span.to_duration(SpanRelativeTo::days_are_24_hours()).ok()?;
    length.as_millis().try_into().ok()
}

/// Parses `topic,partition,offset`, or the same behind a group.
fn listed(line: &str) -> Option<(Option<String>, TopicPartition, i64)> {
    let cells: Vec<&str> = line.split(',').map(|cell| cell.trim().trim_matches('"')).collect();
    let (group, [topic, number, offset]) = cells.split_last_chunk()?;
    let partition = TopicPartition::new(*topic, number.parse::<u32>().ok()?);
    let group = group.first().map(|group| (*group).to_owned());
    Some((group, partition, offset.parse().ok()?))
}

/// `--reset-offsets`
pub(super) fn reset_offsets(
    context: &mut dyn ApplicationContext<'_>,
    flags: &ConsumerGroups,
    groups: &[String],
) -> Executed {
    let mut output = ToolOutput::default();
    if !flags.execute && !flags.dry_run {
        output.stderr.push(text::reset_unsaid(context.settings().release()));
    }
    let mut new = GroupOffsets::new();
    for group in text::in_admin_order(groups) {
        match new_offsets(context, flags, group, &mut output) {
            Ok(offsets) => new.insert(group.clone(), offsets),
            Err(Stopped::Wrong(why)) => {
                return Ok(text::not_reset(context.settings().release(), &why).after(output.stderr));
            }
            Err(Stopped::Unanswered) => return Err(NoOutput::Unanswered),
        };
    }
    for (group, offsets) in new.iter().filter(|(_, offsets)| flags.execute && !offsets.is_empty()) {
        context.ledger_mut().forget_readings(group);
        context
            .client_runtime()
            .store_offsets(group, offsets.iter().map(|(name, offset)| (name.clone(), *offset)));
        if !applications::wait_for_writes(context) {
            return Err(NoOutput::Unanswered);
        }
    }
    output.stdout.extend(if flags.export {
        text::export(context.settings().release(), &new, flags.group.len() == 1)
    } else {
        text::reset(context.settings().release(), &new)
    });
    Ok(output)
}

/// Returns the new offsets of a group, and adds the warnings about them. A group with members gets none.
fn new_offsets(
    context: &dyn ApplicationContext<'_>,
    flags: &ConsumerGroups,
    group: &str,
    output: &mut ToolOutput,
) -> Result<BTreeMap<TopicPartition, i64>, Stopped> {
    let world = context.world();
    let release = context.settings().release();
    let target = Target::of(&flags.target, context.core().time_of_day())?;
    let known = context.coordinators().group(context, context.files(), group);
    if let Some(known) = known.filter(|known| known.state != GroupState::Empty) {
        output.stdout.extend(text::not_inactive(group, known.state));
        return Ok(BTreeMap::new());
    }
    let committed = context.coordinators().committed(world, group);
    let mut planned = BTreeMap::new();
    let partitions: Vec<TopicPartition> = match &target {
        Target::Listed(lines) => {
            let of_group = lines.iter().filter(|(of, ..)| of.as_ref().is_none_or(|of| of == group));
            planned.extend(of_group.map(|(_, name, offset)| (name.clone(), *offset)));
            if planned.is_empty() {
                output.stdout.extend(text::not_planned(group));
            }
            planned.keys().cloned().collect()
        }
        _ if flags.all_topics => committed.keys().cloned().collect(),
        _ if flags.topic.is_empty() => return Err(ResetOffsetsError::NoScope.into()),
        _ => {
            let named: Option<Vec<_>> = flags.topic.iter().map(|scope| partitions_in(world, scope)).collect();
            named.ok_or(ResetOffsetsError::UnknownTopic)?.concat()
        }
    };
    check_partitions(context.core(), &partitions)?;
    if let (Target::Shift(_), Some(name)) = (&target, partitions.iter().find(|name| !committed.contains_key(name))) {
        return Err(ResetOffsetsError::NotCommitted(name.clone()).into());
    }
    let mut offsets = BTreeMap::new();
    for name in text::in_tool_order(release, partitions) {
        let offset_at = |position| context.files().offset_at(world, &name, position);
        let start = offset_at(Position::Start).ok_or(Stopped::Unanswered)?;
        let end = offset_at(Position::End).ok_or(Stopped::Unanswered)?;
        let current = committed.get(&name);
        let asked = match &target {
            Target::At(position) => offset_at(*position).unwrap_or_else(|| {
                output.stdout.extend(text::falls_back(&name));
                end
            }),
            Target::Offset(offset) => *offset,
            Target::Shift(by) => committed[&name].saturating_add(*by),
            Target::Current => current.copied().unwrap_or(end),
            Target::Listed(_) => planned[&name],
        };
        let offset = asked.clamp(start, end);
        if offset != asked {
            output.stderr.push(text::adjusted(release, &name, asked, offset));
        }
        offsets.insert(name, offset);
    }
    Ok(offsets)
}

/// Kafka: `checkAllTopicPartitionsValid`. Before 4.2 the tool waits for a leader.
fn check_partitions(core: &Core<'_>, partitions: &[TopicPartition]) -> Result<(), ResetOffsetsError> {
    let (known, missing): (Vec<_>, Vec<_>) = partitions
        .iter()
        .cloned()
        .partition(|name| has_partition(core.world(), name));
    if !missing.is_empty() {
        return Err(ResetOffsetsError::UnknownPartitions(missing));
    }
    let is_leaderless = |name: &TopicPartition| {
        let place = names::partition(core.world().config(), name);
        let state = place.and_then(|place| controlled(core.world()).partition(place));
        state.is_some_and(|state| state.leader.is_none())
    };
    let leaderless: Vec<_> = known.into_iter().filter(is_leaderless).collect();
    if leaderless.is_empty() || core.settings.version() < (4, 2) {
        Ok(())
    } else {
        Err(ResetOffsetsError::Leaderless(leaderless))
    }
}

/// Returns the partitions that a `--topic` names. Returns `None` if it names all partitions of an unknown topic.
fn partitions_in(world: &World<'_>, scope: &Scope) -> Option<Vec<TopicPartition>> {
    let Scope { topic, partitions, .. } = scope;
    if partitions.is_empty() {
        return has_topic(world, topic).then(|| partitions_of_topic(world, topic));
    }
    let named = partitions.iter().map(|number| TopicPartition::new(topic, *number));
    Some(named.collect())
}

/// `--delete-offsets`
pub(super) fn delete_offsets(context: &mut dyn ApplicationContext<'_>, group: &str, scopes: &[Scope]) -> Executed {
    let known = context.coordinators().group(context, context.files(), group);
    let mut results = Vec::new();
    for scope in scopes {
        let Some(partitions) = partitions_in(context.world(), scope) else {
            results.push((scope.topic.clone(), None, Some(DeleteOffsetError::UnknownPartition)));
            continue;
        };
        for name in partitions {
            let error = match &known {
                None => Some(DeleteOffsetError::UnknownGroup),
                Some(_) if !has_partition(context.world(), &name) => Some(DeleteOffsetError::UnknownPartition),
                Some(_) if is_subscribed(context, group, &name.topic) => Some(DeleteOffsetError::Subscribed),
                Some(_) => None,
            };
            if error.is_none() {
                context
                    .client_runtime()
                    .ask_group(group, Request::DeleteOffsets([requested(&name)].into()));
            }
            results.push((name.topic, Some(name.partition), error));
        }
    }
    if !applications::wait_for_writes(context) {
        return Err(NoOutput::Unanswered);
    }
    let topics: Vec<&str> = scopes.iter().map(|scope| scope.text.as_str()).collect();
    let release = context.settings().release();
    Ok(text::offsets_deleted(release, group, &topics, results))
}

/// Returns true if a member of a group reads a topic.
fn is_subscribed(context: &dyn ApplicationContext<'_>, group: &str, topic: &str) -> bool {
    let known = context.coordinators().group(context, context.files(), group);
    let members = known.iter().flat_map(|known| &known.members);
    let mut owned = members.flat_map(|member| &member.partitions);
    context.applications().has_subscriber(group, topic) || owned.any(|partition| partition.topic == topic)
}
