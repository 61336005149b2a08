//! A grid of settings over many timed runs, as `sim compare --runs` makes it: how long outages last, and how many records are lost.
//!
//! | module | job |
//! |---|---|
//! | `question` | the choices of the user |
//! | `setup` | the producers, the load and the latencies that a row runs with |
//! | `runs` | plays the same seeds in each row |
//! | `summary` | the quantiles and the totals of a row |
//! | `table`, `text` | the rows in 100 columns, and the sentences around them |

mod question;
mod runs;
mod setup;
mod summary;
mod table;
mod text;

pub use question::{Grid, ROWS_MAX, RUNS_MAX, RandomFaults, Variant};
pub use runs::{GridFindings, MeasuredRow};
pub use setup::add_producers;
pub use summary::{Count, Metric, RowSummary, Spread};
pub use table::{short_time, single_run_table};
