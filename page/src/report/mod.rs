//! The pages of `sim report`, which need no simulator: traces with their pictures, and labs.
//!
//! | module | job |
//! |---|---|
//! | `input` | a replayed trace, and what its caller has found out about it |
//! | [`data`] | the JSON that the page of traces shows |
//! | `trace`, `course`, `branches` | convert a trace, a range of its steps, and its counterfactuals to that data |
//! | `observed` | converts a run of Kafka's own classes to that data |
//! | `cells`, `event`, `lanes` | the tables, the action and the node of a step |
//! | `pictures` | the viewer's pictures of a trace, also as an animated SVG file |
//! | `html` | puts the files together |
//! | [`export`] | the same data as CSV, and for Mermaid, ShiViz and Perfetto |

mod branches;
mod cells;
mod course;
pub mod data;
mod event;
pub mod export;
mod html;
mod input;
mod lanes;
mod observed;
mod pictures;
mod trace;

pub use crate::viewer::footage::trace_stream;
pub use html::{lab_html, traces_html};
pub use input::{Analysis, CounterfactualInput, StepFilters, TraceInput};
pub use observed::{ObservedInput, observed_trace};
pub use pictures::animated_svg;
pub use trace::{diagram, explained_trace};
