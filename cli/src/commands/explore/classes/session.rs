//! What the command does while Kafka's classes are searched: it shows the progress, saves each finding, and starts the control.

use std::ops::ControlFlow;

use real::Kafka;
use real::classes::{Classes, Duration};
use sim_classes::finding::{Control, Finding};
use sim_classes::harness::Harness;
use sim_classes::observed::ObservedRun;
use sim_classes::search::{Caller, Outcome};
use sim_classes::untrusted::is_version;
use sim_classes::version::Version;
use sim_classes::{Error, steps};
use sim_core::words::grouped;

use crate::args::Explore;
use crate::call::Call;
use crate::exit::CallError;
use crate::process::interrupt;
use crate::process::progress::Progress;

/// A finding with the file of its steps.
pub struct Saved {
    pub finding: Finding,
    pub file: Option<String>,
    /// A step that never ends has none.
    pub run: Option<ObservedRun>,
}

/// The release with which a build is compared.
pub struct Release {
    pub version: String,
    /// It starts when the first finding needs it.
    pub harness: Option<Result<Harness, real::Error>>,
}

/// What a search leaves behind.
pub struct Results {
    /// The unexplained ones come first.
    pub saved: Vec<Saved>,
    pub release: Option<Release>,
    /// The steps of a run whose JVM has failed, although another JVM takes them.
    pub last_steps: Option<String>,
    pub elapsed: std::time::Duration,
}

pub struct Session<'s, 'c> {
    call: &'s mut Call<'c>,
    args: &'s Explore,
    version: &'s str,
    progress: Progress,
    release: Option<Release>,
}

impl<'s, 'c> Session<'s, 'c> {
    pub fn new(call: &'s mut Call<'c>, args: &'s Explore, version: &'s str) -> Self {
        let is_build = !args.kafka.as_deref().is_some_and(is_version);
        let nearest = Version::parse(version)
            .filter(|_| is_build)
            .map(Version::nearest_release);
        Self {
            progress: Progress::new(call.settings.verbosity),
            call,
            args,
            version,
            release: nearest.map(|version| Release { version, harness: None }),
        }
    }

    /// Saves the findings. A step without a response becomes one, too, if it has none in another JVM.
    pub fn finish(mut self, outcome: &mut Outcome, harness: &mut Harness) -> Result<Results, CallError> {
        let elapsed = self.progress.elapsed();
        let mut saved = Vec::new();
        for finding in std::mem::take(&mut outcome.findings) {
            let written = steps::write(&finding, self.version, harness)?;
            let file = self.keep(&written.text, &finding.setup.scenario().name, finding.name());
            saved.push(Saved {
                finding,
                file,
                run: Some(written.run),
            });
        }
        let mut last_steps = None;
        if let Some(Error::Jvm(failure, Some(run))) = &outcome.failure
            && failure.is_of_step()
        {
            self.call
                .out
                .hint(format_args!("{}; another JVM takes the same steps", failure.reason));
            let repeated = steps::repeat(run, outcome.runs + 1, self.version, harness)?;
            let name = repeated.finding.as_ref().map_or("last-steps", Finding::name);
            let file = self.keep(&repeated.text, &run.scenario.name, name);
            match repeated.finding {
                Some(mut finding) => {
                    let compared = self.release().map(|release| finding.compare(release));
                    if matches!(compared, Some(Err(Error::Jvm(failure, Some(_)))) if failure.is_of_step()) {
                        finding.control = Some(Control::HasItToo);
                    }
                    saved.push(Saved {
                        finding,
                        file,
                        run: None,
                    });
                }
                None => last_steps = file,
            }
        }
        saved.sort_by_key(|saved| (!saved.finding.is_unexplained(), saved.finding.known.is_some()));
        Ok(Results {
            saved,
            release: self.release,
            last_steps,
            elapsed,
        })
    }

    fn keep(&mut self, text: &str, scenario: &str, finding: &str) -> Option<String> {
        let name = format!("{scenario}-{}-{finding}", self.args.seed);
        self.call.keep(&name, sim_steps::ENDING, text)
    }
}

impl Caller for Session<'_, '_> {
    fn progress(&mut self, outcome: &Outcome) -> ControlFlow<()> {
        let [runs, steps] = [outcome.runs, outcome.steps].map(grouped);
        self.progress
            .tick(|_| format!("{runs} runs, {steps} steps, {} findings", outcome.findings.len()));
        match self.args.budget {
            Some(budget) if self.progress.elapsed() >= budget => ControlFlow::Break(()),
            Some(_) | None => ControlFlow::Continue(()),
        }
    }

    fn found(&mut self, finding: &Finding, harness: &mut Harness) -> Result<(), Error> {
        let written = steps::write(finding, self.version, harness)?;
        let name = format!(
            "{}-{}-{}",
            finding.setup.scenario().name,
            self.args.seed,
            finding.name()
        );
        let Call { out, settings } = &mut *self.call;
        let saved = out
            .files
            .keep_until_end(settings.out(), &name, sim_steps::ENDING, &written.text);
        out.note(format_args!("found so far: {}\n{saved}", finding.name()));
        Ok(())
    }

    fn release(&mut self) -> Option<&mut Harness> {
        let release = self.release.as_mut()?;
        let started = release.harness.get_or_insert_with(|| {
            let mut hint = |line: &str| self.call.out.hint(line);
            let kafka = Kafka::find(&release.version, &mut hint)?;
            let harness = Classes::prepare(&kafka, &mut hint)?.start(Duration::Seconds)?;
            Ok(harness.until(interrupt::is_requested))
        });
        started.as_mut().ok()
    }
}
