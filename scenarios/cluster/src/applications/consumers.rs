//! Starts consumers, and lets them commit on request. These calls wait for the coordinators.

use models::coordinator::group::assignor::Library;
use models::library::consumer::{Consumer, Delivery};
use sim_formats::names::requested;
use sim_tools::ids::TopicPartition;

use super::consumer::ConsumerHost;
use super::context::ApplicationContext;
use super::internal_topics::create_offsets_topic;
use super::registry::{ConsumerProcess, Running};
use super::settings::{ConsumerSettings, effective_settings, java_times};
use crate::coordinators::{Sender, TIMEOUT};
use crate::driver::Goal;
use crate::execution::NotModelled;
use crate::metadata::{has_topic, partition_of_group};

/// Starts a consumer. `name` is unique among the running consumers.
pub(crate) fn start_consumer(
    context: &mut dyn ApplicationContext<'_>,
    name: &str,
    settings: ConsumerSettings,
) -> Result<(), NotModelled> {
    if context.applications().consumers.contains_key(name) {
        return Err(NotModelled(format!("the consumer {name} runs already")));
    }
    let effective = effective_settings(context.core(), &settings)?;
    if let Some(topic) = settings.topics.iter().find(|topic| !has_topic(context.world(), topic)) {
        return Err(NotModelled(format!("there is no topic {topic}")));
    }
    create_offsets_topic(context)?;
    context.client_runtime().use_group(&settings.group);
    let process = ConsumerProcess {
        corruption: None,
        number: context.client_runtime().new_client(&settings.client, &settings.group),
        home: partition_of_group(context.world(), &settings.group).expect("the topic was created"),
        coordinator: None,
        lookups: 0,
        is_paused: false,
        last_poll: context.now(),
        received: Vec::new(),
        settings,
    };
    if effective.member.library == Library::Java {
        let times = java_times(context.settings(), &effective);
        let requests = context.coordinators_mut().requests_mut();
        requests.set_times(Sender::Client(process.number), times);
    }
    let consumer = Consumer::new(effective, context.now());
    let all = context.applications_mut();
    all.failures.remove(name);
    all.last_received.remove(name);
    all.consumers.insert(name.to_owned(), Running { consumer, process });
    Ok(())
}

/// Lets all running consumers read and commit their positions, and waits for the responses. Returns false if a commit fails.
pub(crate) fn commit_all(context: &mut dyn ApplicationContext<'_>) -> bool {
    context.client_runtime().wake_consumers();
    context.client_runtime().advance();
    wait_for_writes(context);
    commit_with(context, |_, consumer, host| {
        consumer.commit_positions(host, Delivery::Repeated)
    })
}

/// Commits these offsets of a consumer, and waits for the response. Returns false if the commit fails.
pub(crate) fn commit_offsets(
    context: &mut dyn ApplicationContext<'_>,
    consumer: &str,
    offsets: Vec<(TopicPartition, i64)>,
) -> bool {
    let offsets = || offsets.iter().map(|(name, offset)| (requested(name), *offset));
    context.applications().consumers.contains_key(consumer)
        && commit_with(context, |name, library, host| {
            if name == consumer {
                library.commit(host, offsets().collect(), Delivery::Repeated);
            }
        })
}

/// Lets each running consumer commit, and waits for the responses.
fn commit_with(
    context: &mut dyn ApplicationContext<'_>,
    commit: impl Fn(&str, &mut Consumer, &mut ConsumerHost<'_, '_>),
) -> bool {
    let end = context.now() + TIMEOUT;
    context.client_runtime().wake_consumers();
    context.client_runtime().advance();
    let refused = context.applications().refused;
    context.client_runtime().for_each_consumer(commit);
    context.run(end, &Goal::GroupsWritten) && refused == context.applications().refused
}

/// Waits until everything is written to `__consumer_offsets`. Returns false if that takes too long.
pub(crate) fn wait_for_writes(context: &mut dyn ApplicationContext<'_>) -> bool {
    context.client_runtime().wake_consumers();
    context.run(context.now() + TIMEOUT, &Goal::GroupsWritten)
}
