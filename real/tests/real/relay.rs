//! Tests the relay between sockets that stand in for two nodes.

use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::time::Duration;

use real::WaitLimit;
use real::cluster::Listener;
use real::cluster::relay::{Admission, Lane, Relay, Reply};
use sim_tools::ids::NodeId;

const BROKER: NodeId = NodeId(2);
const CONTROLLER: NodeId = NodeId(10);
const ROUTE: (Lane, NodeId, NodeId) = (Lane::Alter, BROKER, CONTROLLER);
const ALTER_PARTITION: u8 = 56;
const HEARTBEAT: u8 = 63;
const RESPONSE: [u8; 5] = [0, 0, 0, 1, 7];
const PATIENCE: WaitLimit = WaitLimit {
    limit: Duration::from_secs(60),
    is_interrupted: || false,
};

/// Returns a relay that holds requests, and both ends of a connection through it.
fn connected() -> (Relay, TcpStream, TcpStream) {
    let [front, back] = [(); 2].map(|()| TcpListener::bind("127.0.0.1:0").unwrap());
    let (mut relay, address) = (Relay::default(), front.local_addr().unwrap());
    relay
        .serve(front, Listener::Controller(CONTROLLER), back.local_addr().unwrap())
        .unwrap();
    relay.hold();
    let client = TcpStream::connect(address).unwrap();
    (relay, client, back.accept().unwrap().0)
}

fn send(mut socket: &TcpStream, key: u8, client: &str) -> Vec<u8> {
    let length = client.len() as u8;
    let frame = [
        &[0, 0, 0, 10 + length, 0, key, 0, 0, 0, 0, 0, 1, 0, length],
        client.as_bytes(),
    ]
    .concat();
    socket.write_all(&frame).unwrap();
    frame
}

/// Returns the next bytes, or none if the connection ends.
fn receive(socket: &TcpStream, length: usize) -> Vec<u8> {
    socket.set_read_timeout(Some(PATIENCE.limit)).unwrap();
    let mut bytes = Vec::new();
    socket.take(length as u64).read_to_end(&mut bytes).unwrap();
    bytes
}

fn is_silent(socket: &TcpStream) -> bool {
    socket.set_read_timeout(Some(Duration::from_millis(50))).unwrap();
    socket.peek(&mut [0]).is_err()
}

#[test]
fn a_request_and_its_response_wait_until_they_are_passed() {
    let (relay, client, mut server) = connected();
    let request = send(&client, ALTER_PARTITION, "2");
    assert!(is_silent(&server));
    assert_eq!(PATIENCE.holds(|| relay.pass(ROUTE, Reply::Hold, |_| true)), Ok(true));
    assert_eq!(receive(&server, request.len()), request);
    assert!(!relay.is_still());
    server.write_all(&RESPONSE).unwrap();
    assert_eq!(PATIENCE.holds(|| relay.is_still()), Ok(true));
    assert!(is_silent(&client));
    assert!(relay.deliver(ROUTE));
    assert_eq!(receive(&client, 5), RESPONSE);
}

#[test]
fn a_request_arrives_after_its_sender_has_closed_the_connection() {
    let (relay, client, server) = connected();
    let request = send(&client, ALTER_PARTITION, "2");
    drop(client);
    assert_eq!(PATIENCE.holds(|| relay.pass(ROUTE, Reply::Lose, |_| true)), Ok(true));
    assert_eq!(receive(&server, request.len()), request);
}

#[test]
fn a_refused_heartbeat_ends_its_connection() {
    let (relay, client, server) = connected();
    relay.admit(BROKER, Admission::Registration);
    send(&client, HEARTBEAT, "2");
    assert!(receive(&client, 1).is_empty());
    assert!(receive(&server, 1).is_empty());
}

#[test]
fn a_link_that_is_cut_one_way_delivers_the_other_way_and_all_after_it_heals() {
    let (relay, client, mut server) = connected();
    relay.delay(CONTROLLER, BROKER, Duration::MAX);
    let request = send(&client, HEARTBEAT, "2");
    assert_eq!(receive(&server, request.len()), request);
    server.write_all(&RESPONSE).unwrap();
    assert!(is_silent(&client));
    assert_eq!(relay.heal(|_, _| true), [(BROKER, CONTROLLER)].into());
    assert_eq!(receive(&client, 5), RESPONSE);
}

#[test]
fn requests_of_tools_are_never_held() {
    let (relay, client, server) = connected();
    relay.delay(BROKER, CONTROLLER, Duration::MAX);
    let request = send(&client, ALTER_PARTITION, "adminclient-2");
    assert_eq!(receive(&server, request.len()), request);
}
