//! Reads the simulator's own Kafka server, directly and through a proxy that adds TLS, SASL and refusals.

mod clusters;
mod proxy;
mod security;
#[path = "../../../scenarios/tests/slowdown.rs"]
mod slowdown;
mod visibility;
