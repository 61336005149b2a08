//! Plays sessions. It keeps states of the last one, so that a change computes only the time behind it.

use scenarios::lab::Words;

use crate::run::{Run, SECOND};
use crate::session::Session;

/// The interval between two kept states.
const INTERVAL: u64 = 5 * SECOND;
/// Maximum number of kept states.
const KEPT_MAX: usize = 24;
/// The same number while a stream is recorded. Each state has a copy of the stream, so it covers only the last minute.
const RECORDING_KEPT_MAX: usize = 12;
/// The time for which a run continues after its last step.
pub const AFTERMATH: u64 = 20 * SECOND;

/// The states of the last session.
#[derive(Clone, Default)]
pub struct Player {
    session: Session,
    /// In the order of time. The first one has no steps.
    kept: Vec<Run>,
    /// The partition whose steps a run records.
    recorded: Option<String>,
}

impl Player {
    /// Gives the following runs the stream of a partition.
    pub fn record(&mut self, partition: &str) {
        if self.recorded.as_deref() != Some(partition) {
            self.recorded = Some(partition.to_owned());
            self.kept.clear();
        }
    }

    /// Plays a session to its end.
    pub fn play(&mut self, session: &Session) -> Result<Run, Words> {
        let mut run = self.play_steps(session, session.until)?;
        let last = run.outcomes.last().map(|outcome| outcome.end);
        let last = last.or(Some(run.script_end).filter(|end| *end > 0));
        let end = last.map_or(0, |last| (last + AFTERMATH).next_multiple_of(INTERVAL));
        self.advance(&mut run, end.max(session.until));
        Ok(run)
    }

    /// Plays the steps of a session. Returns a run that has not gone beyond its last step and this time.
    pub fn play_steps(&mut self, session: &Session, limit: u64) -> Result<Run, Words> {
        session.check()?;
        let mut run = self.latest(session, limit)?;
        for step in &session.steps[run.steps.len()..] {
            self.advance(&mut run, step.at);
            run.step(step);
        }
        Ok(run)
    }

    /// Returns the latest kept state from which this session continues, and drops the later ones.
    fn latest(&mut self, session: &Session, limit: u64) -> Result<Run, Words> {
        if self.kept.is_empty() || !self.session.begins_like(session) {
            self.kept = vec![Run::open(session, self.recorded.as_deref())?];
            self.session = session.clone();
        }
        let fits = |run: &Run| {
            let next = session.steps.get(run.steps.len()).map_or(limit, |step| step.at);
            session.steps.starts_with(&run.steps) && run.stage.now() <= next
        };
        let latest = self.kept.iter().rposition(fits).unwrap_or(0);
        self.kept.truncate(latest + 1);
        Ok(self.kept[latest].clone())
    }

    /// Lets the time pass. Keeps states only while orders arrive: a run without them may skip idle time.
    fn advance(&mut self, run: &mut Run, to: u64) {
        while let Some(second) = run.stage.next_orders() {
            let stop = second.max(run.stage.now() + 1).next_multiple_of(INTERVAL);
            if stop > to {
                break;
            }
            run.stage.advance(stop);
            let kept_max = if self.recorded.is_some() {
                RECORDING_KEPT_MAX
            } else {
                KEPT_MAX
            };
            if self.kept.len() == kept_max {
                self.kept.remove(1);
            }
            self.kept.push(run.clone());
        }
        run.stage.advance(to);
    }
}
