//! Records each attempt of a request with its response, for the trace of a play.

use models::coordinator::{group, txn};
use models::library::consumer::{Found, Query};
use models::message::coordination::{Call as Message, Turn};
use models::terms::ids::{GroupIndex, TransactionIndex};
use sim_formats::names;

use super::calls::{Call, Reply, Sender};
use crate::context::Context;
use crate::exchanges::{Exchange, RequestKind, Responded};
use crate::state::Place;

/// Records an attempt, if the observer collects them. `names` has the name and the subject of a client. Returns its index.
pub(super) fn record_request(
    context: &mut dyn Context<'_>,
    sender: &Sender,
    names: Option<&(String, String)>,
    (broker, partition): Place,
    call: &Call,
) -> Option<usize> {
    let now = context.now();
    let (_, sent) = context.observer_mut().exchanges(now)?;
    let place = names::name(context.world().config(), partition);
    let (client, default_subject) = match (sender, names) {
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
        Call::CommitOffsets(offsets) => (&offsets.group, "TxnOffsetCommit".to_owned()),
        Call::Verify(asked) => {
            let message = Message::Transaction(TransactionIndex(0), Turn(0), asked.request.clone());
            (&default_subject, message.to_string())
        }
        Call::Read(_, question, _) => match question.query {
            Query::Offset(_) => (&default_subject, format!("ListOffsets {place}")),
            Query::EpochEnd(epoch) => (&default_subject, format!("OffsetsForLeaderEpoch {place} {epoch}")),
            Query::Records(from) => (&default_subject, format!("Fetch {place} from {from}")),
        },
        Call::Produce(batch) => (
            &default_subject,
            format!("Produce {} to {place}", context.record_value(batch.record)),
        ),
        Call::Mark(marker, _) => (
            &default_subject,
            format!("WriteTxnMarkers {} to {place}", marker.outcome.marker()),
        ),
    };
    let (all, _) = context.observer_mut().exchanges(now)?;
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

pub(super) fn record_response(context: &mut dyn Context<'_>, index: usize, reply: &Reply) {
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
        Reply::Relayed(_) => ("appended".to_owned(), true),
        Reply::Loading => ("COORDINATOR_LOAD_IN_PROGRESS".to_owned(), false),
        Reply::Missing => ("no response".to_owned(), false),
    };
    let now = context.now();
    if let Some((all, at)) = context.observer_mut().exchanges(now) {
        all[index].response.get_or_insert(Responded { at, text, is_success });
    }
}

fn kind(call: &Call) -> RequestKind {
    match call {
        Call::Group(_, group::Request::Heartbeat(_) | group::Request::ConsumerHeartbeat(_)) => RequestKind::Heartbeat,
        Call::Group(_, group::Request::Commit(_)) | Call::Transaction(_, txn::Request::End(..)) => RequestKind::Commit,
        Call::Group(_, group::Request::Fetch { .. }) => RequestKind::Fetch,
        Call::Group(..) | Call::Transaction(..) | Call::Read(..) => RequestKind::Other,
        Call::Produce(_) | Call::CommitOffsets(_) | Call::Verify(_) | Call::Mark(..) => RequestKind::Other,
    }
}
