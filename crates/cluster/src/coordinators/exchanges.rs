//! Records each attempt of a request with its response, for the trace of a play.

use models::coordinator::{group, txn};
use models::library::consumer::{Found, Query};
use models::message::coordination::{Call as Message, Turn};
use models::terms::ids::{BrokerId, GroupIndex, TransactionIndex};
use sim_formats::names;

use super::{Call, Place, Reply, Sender};
use crate::Cluster;
use crate::driver::{Guide, Moment};

/// One attempt of a request that travels beside the queues of the world.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exchange {
    /// The name of the sender.
    pub client: String,
    /// The receiver.
    pub broker: BrokerId,
    /// The `group.id` or the `transactional.id`.
    pub subject: String,
    pub kind: RequestKind,
    /// The request in the notation of messages.
    pub request: String,
    pub sent: Moment,
    /// `None` if the run ended before, or the sender dropped the request.
    pub response: Option<Responded>,
}

/// The meaning of a request for an explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestKind {
    Heartbeat,
    /// Its success is a promise: `OffsetCommit` or `EndTxn`.
    Commit,
    /// `OffsetFetch`
    Fetch,
    Other,
}

/// The end of an attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Responded {
    pub at: Moment,
    /// The response, or `no response` after a timeout or a broken connection.
    pub text: String,
    pub is_success: bool,
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Notes the name of a client, and its group or its `transactional.id`.
    pub(crate) fn name_sender(&mut self, sender: Sender, client: &str, subject: &str) {
        self.coordinators
            .names
            .insert(sender, (client.to_owned(), subject.to_owned()));
    }

    /// Records an attempt, if the guide collects them. Returns its index.
    pub(super) fn record_request(&mut self, sender: &Sender, (broker, partition): Place, call: &Call) -> Option<usize> {
        let (_, sent) = self.guide.exchanges(self.timed.now())?;
        let place = names::name(self.timed.world.config(), partition);
        let (client, own) = match (sender, self.coordinators.names.get(sender)) {
            (_, Some(names)) => names.clone(),
            (Sender::Broker((id, _), subject), None) => (format!("broker {id}"), subject.clone()),
            (_, None) => ("tool".to_owned(), place.to_string()),
        };
        let (subject, request) = match call {
            Call::Group(name, request) => (
                name,
                Message::Group(GroupIndex(0), Turn(0), request.clone()).to_string(),
            ),
            Call::Transaction(id, request) => {
                let message = Message::Transaction(TransactionIndex(0), Turn(0), request.clone());
                (id, message.to_string())
            }
            Call::Verify(asked) => {
                let message = Message::Transaction(TransactionIndex(0), Turn(0), asked.request.clone());
                (&own, message.to_string())
            }
            Call::Read(_, question, _) => match question.query {
                Query::Offset(_) => (&own, format!("ListOffsets {place}")),
                Query::EpochEnd(epoch) => (&own, format!("OffsetsForLeaderEpoch {place} {epoch}")),
                Query::Records(from) => (&own, format!("Fetch {place} from {from}")),
            },
            Call::Produce(batch) => (&own, format!("Produce {} to {place}", self.text(batch.record))),
            Call::Mark(marker, _) => (&own, format!("WriteTxnMarkers {} to {place}", marker.outcome.marker())),
        };
        let (all, _) = self.guide.exchanges(self.timed.now())?;
        all.push(Exchange {
            client,
            broker,
            subject: subject.clone(),
            kind: kind(call),
            request,
            sent,
            response: None,
        });
        Some(all.len() - 1)
    }

    pub(super) fn record_response(&mut self, index: usize, reply: &Reply) {
        let (text, is_success) = match reply {
            Reply::Group(response) => (
                Message::GroupResponse(Turn(0), response.clone()).to_string(),
                !matches!(response, group::Response::Refused(_)),
            ),
            Reply::Transaction(response) => (
                Message::TransactionResponse(Turn(0), *response).to_string(),
                response.is_ok(),
            ),
            Reply::Read(Found::EpochEnd(end)) => (format!("end {end}"), true),
            Reply::Read(Found::Records(records)) => match records.last() {
                Some(last) => (format!("records up to offset {}", last.offset), true),
                None => ("no records".to_owned(), true),
            },
            Reply::Appended(Ok(offset)) | Reply::Read(Found::Offset(offset)) => (format!("offset {offset}"), true),
            Reply::Appended(Err(code)) | Reply::Read(Found::Error(code, _)) => (code.to_string(), false),
            Reply::Missing => ("no response".to_owned(), false),
        };
        if let Some((all, at)) = self.guide.exchanges(self.timed.now()) {
            all[index].response.get_or_insert(Responded { at, text, is_success });
        }
    }
}

fn kind(call: &Call) -> RequestKind {
    match call {
        Call::Group(_, group::Request::Heartbeat(_) | group::Request::ConsumerHeartbeat(_)) => RequestKind::Heartbeat,
        Call::Group(_, group::Request::Commit(_)) | Call::Transaction(_, txn::Request::End(..)) => RequestKind::Commit,
        Call::Group(_, group::Request::Fetch { .. }) => RequestKind::Fetch,
        Call::Group(..) | Call::Transaction(..) | Call::Read(..) => RequestKind::Other,
        Call::Produce(_) | Call::Verify(_) | Call::Mark(..) => RequestKind::Other,
    }
}
