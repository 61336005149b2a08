//! The responses to the requests of tools and producers, each under its ticket.

use sim_tools::command::ProduceResult;
use sim_tools::tools::output::ToolOutput;

/// A submitted request. Its response may be pending.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ticket(pub usize);

/// The response to a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reply {
    Tool(ToolOutput),
    /// The result for one record.
    Produced(ProduceResult),
}

/// The response to each submitted request.
#[derive(Clone, Debug, Default)]
pub struct Replies {
    by_ticket: Vec<Option<Reply>>,
}

impl Replies {
    /// Returns the ticket of a new request.
    pub fn new_ticket(&mut self) -> Ticket {
        self.by_ticket.push(None);
        Ticket(self.by_ticket.len() - 1)
    }

    /// Returns the response to a request, if it has arrived.
    pub fn get(&self, ticket: Ticket) -> Option<&Reply> {
        self.by_ticket[ticket.0].as_ref()
    }

    /// Returns the result of a record so far.
    pub fn produce_result(&self, ticket: Ticket) -> ProduceResult {
        match self.get(ticket) {
            Some(Reply::Produced(result)) => result.clone(),
            Some(Reply::Tool(_)) | None => ProduceResult::NoAnswer,
        }
    }

    /// Ends a request with this response.
    pub(crate) fn complete(&mut self, ticket: Ticket, reply: Reply) {
        self.by_ticket[ticket.0] = Some(reply);
    }

    /// Ends the request of a record that its producer does not send.
    pub(crate) fn refuse(&mut self, ticket: Ticket, error: &str) {
        self.complete(ticket, Reply::Produced(ProduceResult::Error(error.to_owned())));
    }
}
