//! Ends any command that exceeds its memory limit.

use scenarios::diagnosis::answer::Verdict;
use serde_json::{Value, json};
use sim_core::words::grouped;

use crate::args::Verb;
use crate::process::memory;
use crate::process::output::Output;
use crate::report::{self, Report};
use crate::settings::{Settings, Source};

/// Starts to watch the process, if `--max-mem` is set, or if the command stores states whose size it cannot estimate.
pub fn watch(settings: &Settings, verb: Option<&Verb>) {
    if *settings.source("max-mem") == Source::Default && !matches!(verb, Some(Verb::Spec(_) | Verb::Graph(_))) {
        return;
    }
    let bytes = settings.memory();
    let (format, color, characters) = (settings.format(), settings.color(), settings.characters());
    let verbosity = settings.verbosity;
    memory::watch(bytes, move || {
        let mut out = Output::new(format, color, characters, verbosity);
        let exit = Verdict::Inconclusive.exit();
        report::print(&mut out, &OutOfMemory { bytes }, Some(exit));
        out.flush();
        std::process::exit(exit.code().into());
    });
}

struct OutOfMemory {
    bytes: u64,
}

impl Report for OutOfMemory {
    const SCHEMA: &'static str = "sim.memory/1";

    fn verdict(&self) -> Option<Verdict> {
        Some(Verdict::Inconclusive)
    }

    fn text(&self, out: &mut Output) {
        let mebibytes = grouped(self.bytes >> 20);
        writeln!(
            out,
            "verdict    INCONCLUSIVE: this needs more than the {mebibytes} MiB of --max-mem"
        );
    }

    /// # JSON: sim.memory/1
    ///
    /// The answer of any command that has exceeded `--max-mem` before it had a result.
    ///
    /// - `max_mem`: The limit in bytes.
    fn json(&self) -> Value {
        json!({ "max_mem": self.bytes })
    }
}
