//! Explains a run of a simulated Kafka cluster: as values, in words, and by its causes.
//!
//! | module | job |
//! |---|---|
//! | [`steps`] | the changes of a step to processes, replicas and logs, as values |
//! | [`stream`] | a run as a stream of steps with Kafka's names, which the web UI draws |
//! | [`narrate`] | a trace in words, step by step |
//! | [`causality`] | the causes of each step, and of the loss of a record |
//! | [`history`] | anomalies in what the clients saw |

pub mod causality;
pub mod history;
pub mod narrate;
pub mod steps;
pub mod stream;
