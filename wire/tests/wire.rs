//! Tests that speak Kafka's protocol to a cluster, as one program. Real clients are in `wire/clients/`.

#[path = "wire/admin.rs"]
mod admin;
#[path = "wire/cleaner.rs"]
mod cleaner;
#[path = "wire/client.rs"]
mod client;
#[path = "wire/faults.rs"]
mod faults;
#[path = "wire/groups.rs"]
mod groups;
#[path = "wire/protocol.rs"]
mod protocol;
#[path = "wire/records.rs"]
mod records;
#[path = "wire/responses.rs"]
mod responses;
#[path = "wire/sessions.rs"]
mod sessions;
#[path = "../../scenarios/tests/slowdown.rs"]
mod slowdown;
#[path = "wire/transactions.rs"]
mod transactions;
#[path = "wire/verdicts.rs"]
mod verdicts;
