//! The page that shows a simulated cluster, and the simulator behind it. The same code answers in `sim serve` and, as
//! WebAssembly, in a browser. It decides and words everything; the JavaScript in `assets/` only draws.
//!
//! | module | job |
//! |---|---|
//! | `api`, `wasm` | requests and responses in JSON, and their way into WebAssembly |
//! | `session` | a cluster, a seed, and commands with their times |
//! | [`link`] | the version of links, and the revision of their rules |
//! | `run`, `orders`, `player` | plays a session, from the latest state that an earlier one has in common with it |
//! | `show`, `marks` | a film with the results of the commands |
//! | `verdict`, `history`, `loss` | the sentence on top, and its causes |
//! | `search` | finds the fewest faults that lose a record |
//! | `remedies` | tries changes that may save the lost records |
//! | `paste` | makes a session from a table, a scenario or an autopsy |
//! | `viewer` | draws a stream of steps as pictures |
//! | `excerpts` | plays a session, a lab or a bug for the viewer |
//! | `bugs` | the list of bugs and findings, and the page of each |
//! | `path` | the lessons |
//! | `subjects` | finds the lessons and labs for a question |
//! | [`lesson`] | labs with their tables |
//! | `words` | sentences in English and Korean |
//! | [`document`], `html` | puts HTML files together |
//! | `report` | the pages of `sim report`: traces with their pictures, and labs |

mod api;
mod bugs;
pub mod document;
mod excerpts;
mod history;
mod html;
pub mod lesson;
pub mod link;
mod loss;
mod marks;
mod orders;
mod paste;
mod path;
mod player;
mod remedies;
// The simulator in a browser writes no reports, and its module must stay small.
#[cfg(not(target_arch = "wasm32"))]
pub mod report;
mod run;
mod search;
mod session;
mod show;
pub mod subjects;
mod verdict;
mod viewer;
#[cfg(target_arch = "wasm32")]
mod wasm;
mod words;

pub use api::Simulator;
pub use excerpts::live_excerpt;
pub use path::PathLesson;
pub use path::{LESSON_COUNT, Script, script};
pub use run::StepResult;
pub use session::{Session, Step, orders_topic};
pub use show::Show;
pub use viewer::{Film, Size};
