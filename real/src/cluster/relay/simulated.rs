//! Applies the rules of the relay to a simulated network, which holds each message until it gets an order.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use serde_json::{Value, json};

use super::{Connection, Relay, Shared, Stage};
use crate::cluster::layout::Listener;
use crate::cluster::simulation::{Event, Simulation, bytes_of, text_of};

/// A message that waits in the network.
enum Held {
    Request(Vec<u8>),
    Response(Vec<u8>),
}

impl Relay {
    /// Relays the requests of nodes to these ports.
    pub(in crate::cluster) fn serve_simulated(&self, simulation: &Simulation, listeners: BTreeMap<u16, Listener>) {
        simulation.order(&json!({"op": "relay", "ports": listeners.keys().collect::<Vec<_>>()}));
        let shared = self.shared.clone();
        let connections = Mutex::new(BTreeMap::new());
        simulation.set_relay(Arc::new(move |events| {
            let mut connections = connections.lock().unwrap_or_else(PoisonError::into_inner);
            for event in events {
                shared.take(event, &listeners, &mut connections);
            }
            shared.orders(&mut connections)
        }));
    }
}

impl Shared {
    fn take(&self, event: Event, listeners: &BTreeMap<u16, Listener>, connections: &mut BTreeMap<u64, Option<Held>>) {
        let (id, held) = match event {
            Event::Request(id, port, text) => {
                let listener @ (Listener::Broker(to) | Listener::Controller(to)) = listeners[&port] else {
                    unreachable!("the connections to ZooKeeper are not relayed");
                };
                let frame = bytes_of(&text);
                self.lock().connections.insert(id, Connection::new(to, Vec::new()));
                let is_admitted = self.record_request(id, listener, &frame) == Some(false);
                (id, is_admitted.then_some(Held::Request(frame)))
            }
            Event::Response(id, text) => (id, self.record_response(id, bytes_of(&text)).map(Held::Response)),
            Event::Closed(id) => (id, None),
            Event::Abandoned(id) => {
                self.lock()
                    .connections
                    .entry(id)
                    .and_modify(|known| known.is_orphan = true);
                return;
            }
            Event::Done(..) => return,
        };
        if held.is_none() {
            self.lock().connections.remove(&id);
        }
        connections.insert(id, held);
    }

    /// Returns the orders for the messages that may go on, and for the connections that the relay has closed.
    fn orders(&self, connections: &mut BTreeMap<u64, Option<Held>>) -> Vec<Value> {
        let mut state = self.lock();
        let mut orders = Vec::new();
        connections.retain(|&id, held| {
            let Some(known) = state.connections.get(&id) else {
                orders.push(json!({"op": "close", "id": id}));
                return false;
            };
            let (frame, is_request) = match held {
                Some(Held::Request(frame)) if !state.holds_request(known) => (frame, true),
                Some(Held::Response(frame)) if !state.holds_response(known) => (frame, false),
                Some(_) | None => return true,
            };
            orders.push(json!({"op": "forward", "id": id, "is_request": is_request, "bytes": text_of(frame)}));
            if is_request {
                state.note_passed(id);
            } else {
                state.set(id, Stage::Idle);
            }
            *held = None;
            true
        });
        orders
    }
}
