//! The contents of records. The logs of the model have only their ids, so that equal states compare equal.
//!
//! | module | job |
//! |---|---|
//! | [`producer_state`] | the epochs, sequence numbers and open transactions in each log |
//! | [`records`] | the key, the value and the size of each record |
//! | [`external_batch`] | a batch of a client outside the simulation |

pub mod external_batch;
pub mod producer_state;
pub mod records;
