//! Draws one picture for each numbered step of a ranked finding, beside the same moment with its fix.

use scenarios::findings::Finding;
use scenarios::lab::Words;
use serde::Serialize;
use sim_cluster::play::play_recorded;
use sim_cluster::{AfterViolation, Entry as Logged};
use sim_core::words::joined;
use sim_explain::stream::Party;
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::event::{AdminCommand, Event};
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::TraceFile;

use super::entry::Entry;
use super::fix::Fix;
use super::runs;
use crate::session::parse_scenario;
use crate::viewer::browse::{Beat, Excerpt, cameras, first_lost};
use crate::viewer::captions::{self, Mood};
use crate::viewer::draw::{Axis, Framing, Layer, Size};
use crate::viewer::film::{Film, TitledRun};
use crate::viewer::footage::Footage;
use crate::viewer::scene::Position;
use crate::words::{release, say, verbatim};

/// A script cannot let a response overtake the metadata, so this finding has a trace, with the action that ends each step but the last.
const TRACED: (&str, &str, [usize; 5]) = (
    "forgotten-proposal",
    scenarios::findings::PLAIN_MOVE_TRACE,
    [4, 7, 11, 16, 19],
);

/// The text of one picture.
#[derive(Clone, Debug, Serialize)]
pub(super) struct Chapter {
    headline: Words,
    text: Words,
    commands: Vec<String>,
}

/// The run with the bug and the one with its fix.
pub(super) struct Tour {
    pub(super) chapters: Vec<Chapter>,
    pub(super) preset: String,
    runs: [TitledRun; 2],
    stops: [Stops; 2],
}

/// For each chapter, the number of steps of a run up to its picture, and the position on the strip of time.
type Stops = Vec<(usize, Position)>;

/// The scenario, both runs, and the operator's commands by chapter.
struct Material {
    scenario: Scenario,
    runs: [(Footage, Stops); 2],
    commands: Vec<Vec<String>>,
}

impl Tour {
    /// Returns `None` if the finding has no pictures of its own.
    pub(super) fn of(entry: &Entry, finding: &Finding, fix: &Fix) -> Result<Option<Self>, Words> {
        let material = match finding.script() {
            Some(script) => scripted(parse_scenario(script)?, fix)?,
            None if entry.record.name == TRACED.0 => {
                traced(entry).ok_or_else(|| verbatim("its trace does not replay"))?
            }
            None => return Ok(None),
        };
        let [(broken, broken_stops), (fixed, fixed_stops)] = material.runs;
        let english = finding.account();
        let steps = english
            .steps
            .iter()
            .zip(finding.korean_account().unwrap_or(english).steps);
        let mut commands = material.commands.into_iter();
        let chapters = steps.map(|((headline, text), (ko_headline, ko_text))| Chapter {
            headline: say!("{headline}", "{ko_headline}"),
            text: say!("{text}", "{ko_text}"),
            commands: commands.next().unwrap_or_default(),
        });
        let preset = material.scenario.preset;
        let runs = [
            TitledRun {
                title: verbatim(release(&preset)),
                subtitle: say!("with the bug", "버그가 있는 상태"),
                footage: broken,
            },
            TitledRun {
                title: fix.title(),
                subtitle: fix.subtitle(),
                footage: fixed,
            },
        ];
        Ok(Some(Self {
            chapters: chapters.collect(),
            preset,
            runs,
            stops: [broken_stops, fixed_stops],
        }))
    }

    /// Returns one moment for each chapter.
    pub(super) fn pictures(&self) -> Excerpt {
        let positions = self.stops.iter().flatten().map(|(_, position)| *position);
        let axis = Axis {
            range: 0..=positions.max().unwrap_or(1),
            origin: 0,
        };
        let lost = first_lost(self.runs[0].footage.steps());
        let mut film = Film::default();
        for (mut camera, stops) in cameras(&mut film, &self.runs, &axis, Size::Narrow, false)
            .into_iter()
            .zip(&self.stops)
        {
            for (at, (index, position)) in stops.iter().enumerate() {
                camera.advance(*index);
                let is_last = at + 1 == stops.len();
                let is_acknowledged = !camera.scene.acknowledged.is_empty();
                let mut framing = Framing {
                    now: *position,
                    layers: &[Layer::Isr, Layer::Elr, Layer::Watermark],
                    followed: lost.filter(|_| is_acknowledged && is_last),
                    ..Framing::still(&camera.scene)
                };
                // A race is about single messages, whereas a step of a script spans seconds.
                if !camera.footage.has_clock() && !is_last {
                    framing.shows_flying = true;
                    framing.newest_from = index.saturating_sub(1);
                    framing.arrows_from = framing.newest_from;
                }
                let place = camera.shoot(&mut film, framing);
                if is_last {
                    let (mood, Words { en, ko }) = if is_acknowledged {
                        captions::verdict(camera.footage, &camera.scene, framing.followed, true)
                    } else {
                        (Mood::Good, say!("Not acknowledged", "확인 응답 없음"))
                    };
                    let shot = &mut film.reels[camera.reel()].shots[place];
                    (shot.mood, shot.verdict) = (mood, film.texts.values.len());
                    film.texts.values.push((en, ko));
                }
            }
        }
        let beats = (0..self.stops[0].len()).map(|at| Beat {
            shots: vec![at, at],
            run: Some(0),
        });
        Excerpt {
            film,
            beats: beats.collect(),
            has_earlier: false,
            has_later: false,
        }
    }
}

/// Plays a script in which each label ends a chapter.
fn scripted(scenario: Scenario, fix: &Fix) -> Result<Material, Words> {
    let play = |scenario: &Scenario| -> Result<_, Words> {
        let recorded = play_recorded(AfterViolation::GoOn, scenario, &[], None);
        let (played, stream) = recorded.map_err(|refusal| verbatim(&refusal.message))?;
        let footage = Footage::new(stream);
        let stops = played.entries.iter().filter_map(|entry| match entry {
            Logged::Label { step, time, .. } => Some((footage.index_after_action(*step), time.as_us())),
            Logged::Line { .. } => None,
        });
        let stops = stops.collect();
        Ok((footage, stops))
    };
    let chapters = scenario.script.split(|event| matches!(event, Event::Label(..)));
    Ok(Material {
        runs: [play(&scenario)?, play(&changed(&scenario, &fix.changes))?],
        commands: chapters.map(commands).collect(),
        scenario,
    })
}

fn traced(entry: &Entry) -> Option<Material> {
    let (name, text, actions) = TRACED;
    let trace = TraceFile::parse(name, text).ok()?;
    let comparison = runs::play(entry, &trace)?;
    let fixed = comparison.fixed?;
    let moves = trace.scenario.faults.admin.iter().filter_map(|command| match command {
        AdminCommand::Reassign { to, .. } => Some(reassignment(to.values().flatten())),
        _ => None,
    });
    let with_stops = |mut footage: Footage, last_action: usize| {
        // The race is between the leader and the controller, and the messages of followers would hide it.
        let leader = footage.scene(0).working_leader().map(|(id, _)| Party::Broker(id));
        let is_follower = |party: &Party| matches!(party, Party::Broker(_)) && Some(party) != leader.as_ref();
        for flight in footage.flights.values_mut() {
            flight.is_visible &= !is_follower(&flight.message.from) && !is_follower(&flight.message.to);
        }
        let indexes = actions.map(|action| footage.index_after_action(action.min(last_action)));
        let indexes = indexes.into_iter().chain([footage.steps().len()]);
        let stops = indexes.map(|index| (index, footage.position(index))).collect();
        (footage, stops)
    };
    Some(Material {
        runs: [
            with_stops(comparison.broken, usize::MAX),
            with_stops(fixed.footage, fixed.shared_steps),
        ],
        commands: vec![moves.collect()],
        scenario: trace.scenario,
    })
}

/// Returns the commands of Kafka's tools among some events, without the flags for addresses and files.
fn commands(events: &[Event]) -> Vec<String> {
    let commands = events.iter().filter_map(|event| match event {
        Event::Reassign { to, .. } => Some(reassignment(to.values().flatten())),
        Event::CancelReassignment { .. } => Some("kafka-reassign-partitions --cancel".to_owned()),
        Event::Elect { kind, .. } => Some(format!("kafka-leader-election --election-type {kind:?}").to_lowercase()),
        Event::Start { broker, .. } => Some(format!("kafka-server-start broker-{broker}.properties")),
        Event::Run { command, .. } if command.starts_with("kafka-") => Some(command.clone()),
        _ => None,
    });
    commands.collect()
}

fn reassignment(replicas: impl Iterator<Item = impl std::fmt::Display>) -> String {
    format!("kafka-reassign-partitions --execute # to {}", joined(replicas, ","))
}
