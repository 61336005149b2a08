//! The outcome of a script, the cause of a loss, and the report of a property that fails.

use std::collections::BTreeSet;
use std::path::PathBuf;

use checker::properties::Harm;
use proptest::test_runner::{TestCaseError, TestCaseResult};
use scenarios::diagnosis::answer::{self, timed};
use sim_cluster::losses::Loss;
use sim_text::whole_file::Created;

use crate::player::Played;
use crate::script::{Action, Moment, Script};

/// The result of a script, after the repair of the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outcome {
    /// The values of all writes, in order.
    pub written: Vec<String>,
    /// The values whose writes succeeded for the client.
    pub acknowledged: Vec<String>,
    /// The values that a consumer reads, by offset. A retry can store a value twice.
    pub stored: Vec<String>,
    /// The values that are acknowledged but not stored.
    pub lost: Vec<String>,
    /// The first violation of each of the simulator's own properties.
    pub violations: Vec<String>,
    /// One line for each operation, and the reasons for losses.
    pub story: Vec<String>,
}

/// Why a script has lost a record: see [`Model::loss_causes`](crate::Model::loss_causes).
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Cause {
    /// Kafka does not promise to keep the record with these settings and faults. The text says why, as in `allowed: acks=1`.
    Allowed(String),
    /// A bug of this release, by the name that `sim list bugs` has for it, such as `kip-101`.
    Bug(&'static str),
    /// Neither the settings nor a bug of the catalogue explain the loss.
    New,
}

impl Cause {
    pub(crate) fn of(cause: &answer::Cause) -> Self {
        if cause.is_allowed() {
            return Self::Allowed(cause.to_string());
        }
        cause.name().map_or(Self::New, Self::Bug)
    }
}

impl Outcome {
    pub(crate) fn new(played: Played, stored: Vec<String>, losses: &[Loss], violations: Vec<String>) -> Self {
        let mut lost = played.acknowledged.clone();
        lost.retain(|value| !stored.contains(value));
        let mut story = played.story;
        story.extend(losses.iter().flat_map(Loss::sentences));
        Self {
            written: played.written,
            acknowledged: played.acknowledged,
            stored,
            lost,
            violations,
            story,
        }
    }

    /// Returns those of the diagnosed outcomes that explain [`Outcome::lost`].
    pub(crate) fn losses<'o>(&self, outcomes: &'o [answer::Outcome]) -> impl Iterator<Item = &'o answer::Outcome> {
        // A partition that stays without a leader serves no record, so all of them count as lost.
        let is_unreadable = !self.lost.is_empty() && self.stored.is_empty();
        let outcomes = outcomes.iter();
        outcomes.filter(move |found| found.harm == Harm::Lost || (found.harm == Harm::Stuck && is_unreadable))
    }

    /// Returns the causes that can have made a property fail: those of the losses, or without a loss those of the violations.
    pub(crate) fn causes(&self, outcomes: &[answer::Outcome]) -> Vec<Cause> {
        let relevant: Vec<_> = if self.lost.is_empty() {
            outcomes.iter().filter(|found| !found.cause.is_allowed()).collect()
        } else {
            let unexplained = outcomes.iter().filter(|found| found.cause == answer::Cause::New);
            self.losses(outcomes).chain(unexplained).collect()
        };
        relevant.iter().map(|found| Cause::of(&found.cause)).collect()
    }

    /// Returns the failure of a property. `saved` is the file that `sim VERB` shows, or the reason why there is none.
    /// `driver` is the Rust expression of the driver.
    pub(crate) fn failure(
        &self,
        (driver, script): (&str, &Script),
        outcomes: &[answer::Outcome],
        verb: &str,
        saved: Result<PathBuf, String>,
    ) -> TestCaseError {
        let mut verdict = timed::text::events(outcomes);
        verdict.extend(outcomes.iter().take(1).flat_map(answer::Outcome::cause_lines));
        let mut lines: Vec<String> = verdict.iter().map(ToString::to_string).collect();
        lines.extend(["the property does not hold for this script".to_owned(), String::new()]);
        lines.extend(self.story.iter().map(|line| format!("  {line}")));
        lines.push(String::new());
        lines.push(format!("  acknowledged  [{}]", self.acknowledged.join(", ")));
        lines.push(format!("  stored        [{}]", self.stored.join(", ")));
        lines.push(format!("  lost          [{}]", self.lost.join(", ")));
        lines.extend(self.violations.iter().map(|one| format!("  violated      {one}")));
        lines.extend(how_to_allow(&self.causes(outcomes)));
        lines.push(String::new());
        lines.extend(self.plain_test(driver, script).iter().map(|line| format!("  {line}")));
        lines.push(String::new());
        lines.push(match saved {
            Ok(path) => format!("  see it        sim {verb} {}\n", path.display()),
            Err(why) => format!("  not saved     {why}\n"),
        });
        TestCaseError::fail(lines.join("\n"))
    }

    /// Returns the lines of a test that plays this script without proptest, and so needs no seed.
    fn plain_test(&self, driver: &str, script: &Script) -> Vec<String> {
        // The text of the user's closure is unknown here.
        let property = match (self.lost.is_empty(), self.violations.is_empty()) {
            (false, _) => "|outcome| outcome.lost.is_empty()",
            (true, false) => "|outcome| outcome.violations.is_empty()",
            (true, true) => "your_property",
        };
        let mut body = script.to_rust();
        body.push(format!("let driver = {driver};"));
        body.push(format!("let checked = driver.check(&script, {property});"));
        // `unwrap` would print the whole story as one line.
        body.push(r#"checked.unwrap_or_else(|failure| panic!("{failure}"));"#.to_owned());
        // The attribute is split, because the check for tests that never run would take it for one.
        let head = [concat!("#[", "test]"), "fn regression() {"]
            .map(str::to_owned)
            .into_iter();
        let body = body.iter().map(|line| format!("    {line}"));
        head.chain(body).chain(["}".to_owned()]).collect()
    }
}

/// Returns the line with the calls that accept a failure, if only known bugs have caused it.
fn how_to_allow(causes: &[Cause]) -> Option<String> {
    let call = |cause: &Cause| match cause {
        Cause::Bug(name) => Some(format!(".allow({name:?})")),
        Cause::Allowed(_) | Cause::New => None,
    };
    let calls: BTreeSet<String> = causes.iter().map(call).collect::<Option<_>>()?;
    let calls = String::from_iter(calls);
    (!calls.is_empty()).then(|| format!("  known bug     to accept it, add {calls} to the driver"))
}

/// Returns a path in the folder `out` of the package under test, with the name of the test.
///
/// Each failure of a test replaces the file. The last failure during shrinking is the smallest, so its file remains.
pub(crate) fn out_path(extension: &str) -> Result<PathBuf, String> {
    let folder = PathBuf::from(std::env::var_os("CARGO_MANIFEST_DIR").unwrap_or_default()).join("out");
    let mut created = Created::default();
    created.folder(&folder).map_err(|why| why.to_string())?;
    created.keep();

    let thread = std::thread::current();
    let test = thread.name().unwrap_or("script");
    let name = test.replace(|letter: char| !letter.is_alphanumeric() && letter != '_', "-");
    Ok(folder.join(format!("{name}.{extension}")))
}

/// Fails if a cluster acknowledges no write even without faults, because no property about its records could then fail.
///
/// A single script may well have no acknowledged write, so `play` then plays one that has only a write.
pub(crate) fn require_writes(
    outcome: &Outcome,
    play: impl FnOnce(&Script) -> Result<Outcome, TestCaseError>,
) -> TestCaseResult {
    if !outcome.acknowledged.is_empty() {
        return Ok(());
    }
    let healthy = play(&Script::of([(Moment::Settled, Action::Write)]))?;
    if !healthy.acknowledged.is_empty() {
        return Ok(());
    }
    Err(TestCaseError::fail(format!(
        "INCONCLUSIVE: no write is acknowledged, even without faults, so this test checks nothing\n\n  {}\n\n  \
         compare min.insync.replicas with the number of replicas\n",
        healthy.story.join("\n  ")
    )))
}

/// Returns the failure of a script that could not be played, and so has no outcome.
pub(crate) fn not_played(why: String) -> TestCaseError {
    TestCaseError::fail(format!("the script could not be played: {why}"))
}
