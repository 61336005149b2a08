//! Gives the response of a broker to the handler of its kind.

use super::consumer::{on_fetch_response, on_list_offsets_response, on_validation_response};
use super::producer::on_produce_response;
use super::{ClientSide, on_metadata_response};
use crate::Context;
use crate::message::Msg;
use crate::state::client::Work;
use crate::terms::ids::BrokerId;

/// Handles a broker's response.
///
/// # Panics
/// If the message is not for clients.
pub fn on_response(at: ClientSide<'_>, cx: &mut Context<'_>, from: BrokerId, msg: &Msg) {
    if let Work::Relay(relay) = &mut at.client.work {
        return relay.receive(cx, from, msg);
    }
    match msg {
        Msg::Produced {
            first, result, leader, ..
        } => on_produce_response(at, cx, from, *first, *result, *leader),
        Msg::ReadAnswer {
            from: offset,
            result,
            leader,
            ..
        } => on_fetch_response(at, cx, from, *offset, result, *leader),
        Msg::Leader {
            partition,
            leader,
            topic,
        } => on_metadata_response(at, cx, from, *partition, *topic, *leader),
        Msg::Validated { asked, result, .. } => on_validation_response(at, cx, from, *asked, *result),
        Msg::End { result, .. } => on_list_offsets_response(at, cx, from, *result),
        other => panic!("a client has no handler for {other:?}"),
    }
}
