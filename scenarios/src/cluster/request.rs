//! Requests of clients to a cluster, and the responses to all requests.

use crate::command::ProduceResult;
use crate::tools::ToolOutput;

/// The reason why the simulator cannot do or show something, as one sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NotModelled(pub String);

/// A submitted request. Its response may be pending.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ticket(pub usize);

/// The response to a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reply {
    /// The output of a tool.
    Tool(ToolOutput),
    /// The result for one record.
    Produced(ProduceResult),
}
