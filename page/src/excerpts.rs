//! Answers the viewer's requests: plays a session, a lesson, a lab or a bug with its stream, and returns some of its moments.

use scenarios::lab::Words;
use serde::{Deserialize, Serialize};
use sim_cluster::play::{Played, play_recorded};
use sim_cluster::{AfterViolation, Entry, Intervention};
use sim_core::words::joined;
use sim_explain::stream::Stream;

use crate::bugs::BugPage;
use crate::path::lesson_runs;
use crate::player::Player;
use crate::run::Run;
use crate::session::{Session, parse_scenario};
use crate::viewer::browse::{self, Excerpt};
use crate::viewer::film::TitledRun;
use crate::viewer::footage::{Footage, busiest_partition};
use crate::viewer::{Size, still};
use crate::words::{release, verbatim};

/// The runs to show.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase")]
enum Source {
    /// One partition of a session. Beside it, the same commands can run under another preset.
    Session {
        session: Box<Session>,
        partition: String,
        beside: Option<String>,
    },
    /// The runs of an act of a lesson, in which the learner holds or drops messages.
    Lesson {
        number: usize,
        act: usize,
        interventions: Vec<Intervention>,
    },
    /// The trace of a bug or a finding, beside the same steps with its fix.
    Bug(String),
}

#[derive(Deserialize)]
pub struct ExcerptRequest {
    source: Source,
    /// The position on the time axis that the learner looks at.
    at: u64,
    size: Size,
    /// The end of the strip of time, if only the picture at that position is wanted.
    #[serde(default, rename = "stillUntil")]
    still_until: Option<u64>,
    /// Whether that picture shows the causes of a loss.
    #[serde(default)]
    explains: bool,
}

/// A part of a lab's play, between two labels of its script.
#[derive(Deserialize)]
struct PlayRange {
    scenario: String,
    caption: Words,
    from: String,
    to: String,
}

#[derive(Deserialize)]
pub struct LabRequest {
    plays: Vec<PlayRange>,
    size: Size,
}

/// The runs of the last request. A learner asks for many moments of the same runs.
#[derive(Default)]
pub struct Excerpts {
    last: Option<(Source, Vec<TitledRun>)>,
    /// The players of a session, and of the one beside it.
    players: [Player; 2],
    bug: Option<BugPage>,
}

impl Excerpts {
    pub fn around(&mut self, request: ExcerptRequest) -> Result<Excerpt, Words> {
        if let Source::Bug(name) = &request.source {
            let bug = self.bug(name)?;
            return Ok(bug.around(request.at, size_for(&bug.runs, request.size)));
        }
        let runs = match self.last.take() {
            Some((source, runs)) if source == request.source => runs,
            Some(_) | None => self.runs(&request.source)?,
        };
        let size = size_for(&runs, request.size);
        let excerpt = match request.still_until {
            Some(end) => still::at(&runs, request.at, end, size, request.explains),
            None => browse::around(&runs, Some(request.at), size),
        };
        self.last = Some((request.source, runs));
        Ok(excerpt)
    }

    pub(crate) fn bug(&mut self, name: &str) -> Result<&BugPage, Words> {
        let bug = match self.bug.take() {
            Some(bug) if bug.story.row.name == name => bug,
            Some(_) | None => BugPage::of(name)?,
        };
        Ok(self.bug.insert(bug))
    }

    fn runs(&mut self, source: &Source) -> Result<Vec<TitledRun>, Words> {
        match source {
            Source::Session {
                session,
                partition,
                beside,
            } => {
                let other = beside.clone().map(|preset| Session {
                    preset: Some(preset),
                    ..Session::clone(session)
                });
                [&**session]
                    .into_iter()
                    .chain(&other)
                    .zip(&mut self.players)
                    .map(|(session, player)| session_run(player, session, partition))
                    .collect()
            }
            Source::Lesson {
                number,
                act,
                interventions,
            } => lesson_runs(*number, *act, interventions),
            Source::Bug(name) => Ok(self.bug(name)?.runs.clone()),
        }
    }
}

fn size_for(runs: &[TitledRun], wanted: Size) -> Size {
    if runs.len() > 1 { Size::Narrow } else { wanted }
}

fn session_run(player: &mut Player, session: &Session, partition: &str) -> Result<TitledRun, Words> {
    player.record(partition);
    let mut run = player.play(session)?;
    let cluster = run.stage.cluster_mut();
    let stream = std::mem::take(cluster.stream(Some(partition)));
    let mut footage = Footage::of_scenario(stream, cluster.scenario());
    footage.has_buttons = true;
    footage.has_acks_one = session.acks_one;
    footage.add_groups(&cluster.film().groups, partition, &[]);
    // The picture must keep its size when the learner causes the first fault.
    footage.has_faults = true;
    Ok(TitledRun {
        title: verbatim(release(&cluster.scenario().preset)),
        subtitle: verbatim(partition),
        footage,
    })
}

/// Returns the JSON of the moments of a live cluster around a time in microseconds, or else of the last ones.
pub fn live_excerpt(
    stream: Stream,
    partition: &str,
    preset: &str,
    at: Option<u64>,
    size: Size,
) -> impl Serialize + use<> {
    let mut run = TitledRun {
        title: verbatim(release(preset)),
        subtitle: verbatim(partition),
        footage: Footage::new(stream),
    };
    run.footage.has_buttons = true;
    browse::around(&[run], at, size)
}

/// Returns the moments of one step of a lab. The plays are those of its tables, so they stop at a violation, too.
pub fn of_lab(request: &LabRequest) -> Result<Excerpt, Words> {
    let (mut runs, mut ranges) = (Vec::new(), Vec::new());
    for play in request.plays.iter().take(2) {
        let scenario = parse_scenario(&play.scenario)?;
        let record = |partition| {
            play_recorded(AfterViolation::Stop, &scenario, &[], partition).map_err(|refusal| verbatim(&refusal.message))
        };
        let (played, mut stream) = record(None)?;
        let (from, to) = (action_at(&played, &play.from), action_at(&played, &play.to));
        let partition = busiest_partition(&stream, from + 1..to + 1);
        if played.built.config.partitions.len() > 1 {
            stream = record(Some(partition.as_deref().unwrap_or_default()))?.1;
        }
        let mut footage = Footage::of_scenario(stream, &scenario);
        add_groups(&mut footage, &played, partition.as_deref().unwrap_or_default())?;
        ranges.push(footage.index_after_action(from.min(to))..footage.index_after_action(to));
        runs.push(TitledRun {
            title: verbatim(joined([release(&scenario.preset)].into_iter().chain(partition), " · ")),
            subtitle: play.caption.clone(),
            footage,
        });
    }
    Ok(browse::between(&runs, &ranges, size_for(&runs, request.size)))
}

/// Gives the footage of a play its consumer groups. Only a timeline has them, so the script is played again for one.
fn add_groups(footage: &mut Footage, played: &Played, partition: &str) -> Result<(), Words> {
    let has_groups = |entry: &Entry| matches!(entry, Entry::Label { groups, .. } if !groups.is_empty());
    if !played.entries.iter().any(has_groups) {
        return Ok(());
    }
    let mut run = Run::open(&Session::new(&played.scenario, played.seed), None)?;
    let labels = played.entries.iter().filter_map(|entry| match entry {
        Entry::Label { time, step, .. } => Some((time.as_us(), *step)),
        Entry::Line { .. } => None,
    });
    let labels: Vec<(u64, usize)> = labels.collect();
    footage.add_groups(&run.stage.cluster_mut().film().groups, partition, &labels);
    Ok(())
}

/// Returns the number of the last action before a label. A play that has stopped earlier stays at its end.
fn action_at(played: &Played, label: &str) -> usize {
    match played.labels.get(label) {
        Some(step) => *step,
        None if label == "start" => 0,
        None => played.decisions.len(),
    }
}
