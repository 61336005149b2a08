//! Watches one exhaustive search, and words its failures.

use std::ops::ControlFlow;

use sim_formats::build::Refusal;
use sim_search::engine::{SearchError, SearchVerdict, Stopped};
use sim_text::input::diagnostic::{Diagnostic, Kind};

use crate::ask::host::{Host, Progress, Stop};

/// Passes the progress of one exhaustive search to the host, and remembers why the host has ended it.
pub(super) struct Monitor<'m> {
    host: &'m dyn Host,
    stop: Option<Stop>,
}

impl<'m> Monitor<'m> {
    pub(crate) fn begin(host: &'m dyn Host) -> Self {
        let _ = host.progress(Progress::Begun);
        Self { host, stop: None }
    }

    pub(crate) fn tick(&mut self, progress: Progress<'_>) -> ControlFlow<()> {
        self.host.progress(progress).map_break(|stop| self.stop = Some(stop))
    }

    /// Names the memory limit in a verdict, if that has interrupted the search.
    pub(crate) fn explain<A>(&self, verdict: &mut SearchVerdict<A>) {
        if self.stop == Some(Stop::Memory) && matches!(verdict, SearchVerdict::Inconclusive(Stopped::Interrupted)) {
            *verdict = SearchVerdict::Inconclusive(Stopped::MaxMemory);
        }
    }
}

pub(super) fn refusal(trouble: SearchError) -> Refusal {
    let problem = Diagnostic::error(Kind::Io, trouble.to_string());
    Box::new(match trouble {
        SearchError::Io(..) => problem,
        SearchError::Damaged(..) => problem.help("remove it and start again without --resume"),
        SearchError::Process(_) => {
            problem.help("start all processes again; --resume continues from the last checkpoint")
        }
        SearchError::OtherSubject(_) => problem.help("scenario, release, faults and flags must match the saved search"),
    })
}
