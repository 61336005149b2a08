//! The access that the tools of clients get to their cluster, and the topics that they create on demand.

use sim_core::Instant;
use sim_tools::command::{Command, Words};
use sim_tools::tools::output::ToolOutput;
use sim_tools::tools::records::unknown_topic;

use crate::driver::Driver;
use crate::execution::NotModelled;
use crate::metadata::has_topic;

/// Lets a client cause the work of an admin tool, as a broker does that creates a topic for it.
pub(crate) trait ClientContext<'c>: Driver<'c> {
    /// Executes a command as a person starts it. Returns `None` if a tool gets no response.
    fn run_command(&mut self, command: &Command) -> Result<Option<ToolOutput>, NotModelled>;
}

/// Creates a topic because a client asks for it (`auto.create.topics.enable`). Returns the warning of the client, or none if
/// the topic exists or no broker responds.
pub(crate) fn create_for_client(context: &mut dyn ClientContext<'_>, client: &str, topic: &str) -> Option<String> {
    if has_topic(context.world(), topic)
        || context.settings().configs().of_file("auto.create.topics.enable") == Some("false")
    {
        return None;
    }
    let command = Words::new("kafka-topics", ["--create", "--topic", topic])
        .try_into()
        .ok()?;
    let created = context.run_command(&command);
    let is_created = created.is_ok_and(|output| output.is_some_and(|output| output.exit_code == 0));
    is_created.then(|| unknown_topic(context.settings().release(), client, topic))
}

/// Returns the timestamp of an event of a verifiable client.
pub(super) fn milliseconds(time: Instant) -> u64 {
    time.as_us() / 1_000
}
