//! The origin of a command, and the reasons why it has no output.

use models::terms::Code;
use models::terms::ids::BrokerId;
use sim_tools::tools::output::ToolOutput;

/// The reason why the simulator cannot do or show something, as one sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NotModelled(pub String);

/// The reason why a command has no output.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoOutput {
    /// The simulator cannot execute it.
    Refused(NotModelled),
    /// The cluster responds with an error for which the tool has no message.
    Failed(Code),
    /// No response arrives in time.
    Unanswered,
}

impl From<NotModelled> for NoOutput {
    fn from(why: NotModelled) -> Self {
        Self::Refused(why)
    }
}

/// The result of a command.
pub(crate) type Executed = Result<ToolOutput, NoOutput>;

/// The way of a command to the cluster. The default is a command of a script, which reaches the controller at once.
#[derive(Clone, Copy, Debug, Default)]
pub struct Origin {
    /// The line of the command in its recording.
    pub line: usize,
    /// The broker that the tool asks.
    pub asked: Option<BrokerId>,
}

/// Fails because the model cannot do what a command asks for.
pub(crate) fn refuse<T>(why: impl Into<String>) -> Result<T, NotModelled> {
    Err(NotModelled(why.into()))
}
