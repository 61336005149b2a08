//! Plays a lesson, and returns the pictures, the text and the commands of each of its steps.

use std::collections::BTreeMap;

use scenarios::lab::{ALL, LabFiles};
use serde::Serialize;
use sim_cluster::play::{Played, play_recorded};
use sim_cluster::{AfterViolation, Entry, Intervention};
use sim_formats::scenario::schema::Client;

use super::goal::{Goal, Moment, Searched};
use super::schema::{Act, Prediction, ScriptStep, SurvivalRow, script};
#[cfg(not(target_arch = "wasm32"))]
use crate::viewer::animation;
use scenarios::lab::Words;

use crate::viewer::browse::{Beat, cameras};
use crate::viewer::captions::duration;
use crate::viewer::draw::{Axis, Framing, Layer, Size};
use crate::viewer::film::{Camera, Film, TitledRun};
use crate::viewer::footage::{Footage, Hue};
use crate::viewer::scene::Position;
use crate::words::{say, verbatim};

/// Steps of two runs that are closer than this happen in one beat, in microseconds.
const SAME_TIME_US: u64 = 20_000;

/// A lesson of the path with its pictures.
#[derive(Clone, Debug, Serialize)]
pub struct PathLesson {
    pub(crate) number: usize,
    /// The titles of all lessons.
    titles: Vec<Words>,
    films: Vec<Film>,
    chapters: Vec<Chapter>,
    exercises: Vec<Exercise>,
}

/// A lab that belongs to a lesson.
#[derive(Clone, Debug, Serialize)]
struct Exercise {
    number: u16,
    title: Words,
    minutes: u16,
}

/// One step of a lesson.
#[derive(Clone, Debug, Serialize)]
struct Chapter {
    /// The place of its film.
    act: usize,
    headline: Words,
    text: BTreeMap<&'static str, Vec<Piece>>,
    /// The lines that lead to its still picture in a terminal.
    commands: Vec<String>,
    /// Its moments. The last one is the still picture.
    beats: Vec<Beat>,
    side: usize,
    ask: Option<Question>,
    survives: Vec<SurvivalRow>,
}

/// A part of a text.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "lowercase")]
enum Piece {
    Plain(String),
    Term(String),
    /// A record with the colour of its leader epoch, if it has one yet.
    Record(String, Option<Hue>),
}

#[derive(Clone, Debug, Serialize)]
struct Question {
    question: Words,
    options: Vec<Choice>,
}

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct Choice {
    text: Words,
    because: Words,
    is_right: bool,
}

fn exercises(lesson: usize) -> Vec<Exercise> {
    let labs = ALL.iter().map(LabFiles::lab);
    labs.filter(|lab| lab.lesson.map(usize::from) == Some(lesson))
        .map(|lab| Exercise {
            number: lab.number,
            title: lab.title,
            minutes: lab.minutes,
        })
        .collect()
}

fn no_lesson(number: usize) -> Words {
    say!("There is no lesson {number}.", "{number}번 수업은 없습니다.")
}

/// Returns the runs of an act, with a learner's interventions.
pub(crate) fn lesson_runs(number: usize, act: usize, interventions: &[Intervention]) -> Result<Vec<TitledRun>, Words> {
    let script = script(number).ok_or_else(|| no_lesson(number))?;
    let act = script.acts.get(act).ok_or_else(|| no_lesson(number))?;
    Ok(play(act, interventions)?.0)
}

fn play(act: &Act, interventions: &[Intervention]) -> Result<(Vec<TitledRun>, Vec<Played>), Words> {
    let mut runs = (Vec::new(), Vec::new());
    for run in &act.runs {
        let mut scenario = run.play.scenario().map_err(verbatim)?;
        scenario.script.extend_from_slice(&act.then);
        for client in &mut scenario.clients {
            if let (Client::Producer { acks, .. }, Some(wanted)) = (client, run.acks) {
                *acks = wanted;
            }
        }
        let recorded = play_recorded(AfterViolation::GoOn, &scenario, interventions, None);
        let (played, stream) = recorded.map_err(|refusal| verbatim(&refusal.message))?;
        let mut footage = Footage::of_scenario(stream, &scenario);
        if act.hides_brokers {
            footage.hide_brokers();
        }
        runs.0.push(TitledRun {
            title: run.title.clone(),
            subtitle: run.subtitle.clone(),
            footage,
        });
        runs.1.push(played);
    }
    Ok(runs)
}

impl PathLesson {
    /// Plays the lesson with this number, from 1. Two runs are always narrow.
    ///
    /// # Errors
    /// If there is no such lesson, or if its run does not bear out its script.
    pub fn of(number: usize, size: Size) -> Result<Self, Words> {
        let mut lesson = Self {
            number,
            titles: (1..).map_while(script).map(|script| script.title).collect(),
            films: Vec::new(),
            chapters: Vec::new(),
            exercises: exercises(number),
        };
        for act in &script(number).ok_or_else(|| no_lesson(number))?.acts {
            lesson.add_act(act, if act.runs.len() > 1 { Size::Narrow } else { size })?;
        }
        Ok(lesson)
    }

    /// Returns an SVG file in English that plays the still pictures of some steps, which count from 1. It opens on the last one.
    ///
    /// Returns `None` unless the lesson has these steps, and they all show the same runs.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn animated_svg(&self, steps: std::ops::RangeInclusive<usize>) -> Option<String> {
        let chapters = self.chapters.get(steps.start().checked_sub(1)?..*steps.end())?;
        let act = chapters.first()?.act;
        let mut slides = Vec::new();
        for chapter in chapters {
            let still = chapter.beats.last().filter(|_| chapter.act == act)?;
            slides.push((chapter.headline.en.as_str(), still.shots.as_slice()));
        }
        let script = script(self.number)?;
        let subtitles: Vec<Words> = script.acts[act].runs.iter().map(|run| run.subtitle.clone()).collect();
        Some(animation::side_by_side(
            &self.films[act],
            &script.title.en,
            &subtitles,
            &slides,
        ))
    }

    fn add_act(&mut self, act: &Act, size: Size) -> Result<(), Words> {
        let (runs, played) = play(act, &[])?;
        let searched = runs.iter().zip(&played).map(|(run, played)| Searched {
            footage: &run.footage,
            labels: labels(&run.footage, played),
        });
        let searched: Vec<Searched<'_>> = searched.collect();
        let start = vec![Moment { index: 0, position: 0 }; runs.len()];
        let mut stops = vec![stop(&searched, &[Goal::Label(act.begin.clone())], &start)?];
        for step in &act.steps {
            stops.push(stop(&searched, &step.until, &stops[stops.len() - 1])?);
        }
        let durations = durations(act, &searched, &stops[0])?;
        let (axis, mut film) = (axis(act, &stops), Film::default());
        let has_bars = act
            .steps
            .iter()
            .flat_map(|step| &step.adds)
            .chain(&act.layers)
            .any(|layer| *layer == Layer::Bars);
        let mut director = Director {
            cameras: cameras(&mut film, &runs, &axis, size, has_bars),
            film: &mut film,
            layers: act.layers.clone(),
            followed: None,
            earliest: *axis.range.start(),
        };
        for (step, range) in act.steps.iter().zip(stops.windows(2)) {
            let beats = director.shoot(step, &range[0], &range[1]);
            let camera = &director.cameras[step.side];
            let Words { en, ko } = one_line(&step.text);
            let text = [("en", &en), ("ko", &ko)];
            let ask = step
                .ask
                .as_ref()
                .map(|ask| question(ask, &searched[ask.run], range[1][ask.run]));
            self.chapters.push(Chapter {
                act: self.films.len(),
                headline: step.headline.clone(),
                text: text
                    .map(|(language, text)| (language, pieces(text, language, &durations, camera)))
                    .into(),
                commands: step.commands.clone(),
                beats,
                side: step.side,
                ask: ask.transpose()?,
                survives: step.survives.clone(),
            });
        }
        self.films.push(film);
        Ok(())
    }
}

fn labels(footage: &Footage, played: &Played) -> BTreeMap<String, Moment> {
    let labels = played.entries.iter().filter_map(|entry| match entry {
        Entry::Label { step, time, name, .. } => {
            let (index, position) = (footage.index_after_action(*step), time.as_us());
            Some((name.clone(), Moment { index, position }))
        }
        Entry::Line { .. } => None,
    });
    labels.collect()
}

/// Returns the moment at which each run stops.
fn stop(runs: &[Searched<'_>], goals: &[Goal], from: &[Moment]) -> Result<Vec<Moment>, Words> {
    let goal = |run: usize| &goals[run.min(goals.len() - 1)];
    let find = |run: usize| {
        let missed = || verbatim(format!("run {run} of the lesson never reaches {:?}", goal(run)));
        runs[run].find(goal(run), from[run]).ok_or_else(missed)
    };
    let mut moments: Vec<Moment> = (0..runs.len()).map(find).collect::<Result<_, _>>()?;
    for run in (0..runs.len()).filter(|run| matches!(goal(*run), Goal::OtherRun)) {
        moments[run] = runs[run].at(moments[1 - run].position).max(from[run]);
    }
    Ok(moments)
}

fn axis(act: &Act, stops: &[Vec<Moment>]) -> Axis {
    let origin = stops[0][0].position + act.zero_after_ms * 1_000;
    let end = stops[stops.len() - 1]
        .iter()
        .map(|moment| moment.position)
        .max()
        .unwrap_or(origin);
    let length = end.saturating_sub(origin);
    Axis {
        range: origin.saturating_sub(length / 6)..=end + length / 16,
        origin,
    }
}

fn durations(act: &Act, runs: &[Searched<'_>], begin: &[Moment]) -> Result<BTreeMap<String, Words>, Words> {
    let measure = |(name, (run, first, second)): (&String, &(usize, Goal, Goal))| {
        let us = runs[*run].duration(first, second, begin[*run]);
        let us = us.ok_or_else(|| verbatim(format!("the run of the lesson has no duration `{name}`")))?;
        Ok((name.clone(), duration(us)))
    };
    act.durations.iter().map(measure).collect()
}

fn question(ask: &Prediction, run: &Searched<'_>, from: Moment) -> Result<Question, Words> {
    let options = ask.options.iter().map(|option| Choice {
        text: option.text.clone(),
        because: one_line(&option.because),
        is_right: run.bears_out(&option.claims, from),
    });
    let (question, options): (_, Vec<Choice>) = (one_line(&ask.question), options.collect());
    match options.iter().filter(|option| option.is_right).count() {
        1 => Ok(Question { question, options }),
        count => Err(verbatim(format!(
            "the run bears out {count} options of `{}`",
            question.en
        ))),
    }
}

/// Joins the lines of a text in a file.
fn one_line(words: &Words) -> Words {
    let [en, ko] = [&words.en, &words.ko].map(|text| text.split_whitespace().collect::<Vec<_>>().join(" "));
    Words { en, ko }
}

/// Splits a text at its terms, records and durations.
fn pieces(text: &str, language: &str, durations: &BTreeMap<String, Words>, camera: &Camera<'_>) -> Vec<Piece> {
    let hue = |name| Some(camera.footage.hue(camera.scene.epoch_of(name)?));
    let mut pieces = Vec::new();
    for (at, part) in text.split('*').enumerate() {
        if at % 2 == 1 {
            pieces.push(Piece::Term(part.to_owned()));
            continue;
        }
        for (at, name) in part.split(['{', '}']).enumerate() {
            pieces.push(match durations.get(name) {
                _ if at % 2 == 0 => Piece::Plain(name.to_owned()),
                Some(time) => Piece::Plain(if language == "ko" {
                    time.ko.clone()
                } else {
                    time.en.clone()
                }),
                None => Piece::Record(name.to_owned(), hue(name)),
            });
        }
    }
    pieces
}

/// Takes the pictures of an act.
struct Director<'d, 'r> {
    cameras: Vec<Camera<'r>>,
    film: &'d mut Film,
    layers: Vec<Layer>,
    followed: Option<String>,
    /// The left end of the strip. The first picture may be earlier.
    earliest: Position,
}

impl Director<'_, '_> {
    /// Returns the beats of a step: one for each event, and then the still picture.
    fn shoot(&mut self, step: &ScriptStep, from: &[Moment], to: &[Moment]) -> Vec<Beat> {
        self.layers.extend(&step.adds);
        let awaited = |run: usize| match &step.until[run.min(step.until.len() - 1)] {
            Goal::Request(api, _) => Some(api.as_str()),
            _ => None,
        };
        let mut beats = Vec::new();
        let mut newest_from: Vec<usize> = from.iter().map(|moment| moment.index).collect();
        for (camera, from) in self.cameras.iter_mut().zip(from) {
            camera.advance(from.index);
        }
        loop {
            let next: Vec<Option<usize>> = self
                .cameras
                .iter()
                .zip(to)
                .map(|(camera, to)| next_event(camera, *to))
                .collect();
            let times = self
                .cameras
                .iter()
                .zip(&next)
                .map(|(camera, next)| next.map(|index| camera.footage.position(index)));
            let times: Vec<Option<Position>> = times.collect();
            let now = times.iter().flatten().min().copied();
            let mut shots = Vec::new();
            for (run, camera) in self.cameras.iter_mut().enumerate() {
                let is_due = times[run]
                    .zip(now)
                    .is_some_and(|(time, now)| time <= now + SAME_TIME_US);
                if let Some(index) = next[run].filter(|_| is_due) {
                    newest_from[run] = camera.scene.index;
                    camera.advance(index);
                } else if now.is_none() {
                    camera.advance(to[run].index);
                }
                let is_still = now.is_none();
                let followed = step.follow.as_deref().filter(|_| is_still).or(self.followed.as_deref());
                let time = now.map_or(to[run].position, |now| now.min(to[run].position));
                let framing = Framing {
                    now: time.max(camera.scene.position).max(self.earliest),
                    arrows_from: from[run].index,
                    newest_from: newest_from[run],
                    shows_flying: is_still && step.flying,
                    layers: &self.layers,
                    followed,
                    shows_causes: is_still && step.causes,
                    also: awaited(run),
                };
                let shot = camera.shoot(self.film, framing);
                if let Some(badge) = step.badges.get(run).or(step.badges.last()) {
                    badge.replace_verdict(camera, self.film, shot);
                }
                shots.push(shot);
            }
            beats.push(Beat { shots, run: None });
            if now.is_none() {
                self.followed = step.follow.clone().or(self.followed.take());
                return beats;
            }
        }
    }
}

/// Returns the index after the next event up to a moment. Equal messages to several followers arrive together.
fn next_event(camera: &Camera<'_>, to: Moment) -> Option<usize> {
    let footage = camera.footage;
    let mut events = (camera.scene.index..to.index).filter(|at| footage.is_eventful(*at));
    let first = events.next()?;
    let name = |at: usize| {
        footage
            .ended_in(at..at + 1)
            .next()
            .map(|flight| (&flight.message.api, flight.message.response))
    };
    let is_near = |at: usize| footage.position(at + 1) <= footage.position(first + 1) + SAME_TIME_US;
    let together = events.take_while(|at| name(*at).is_some() && name(*at) == name(first) && is_near(*at));
    Some(together.last().unwrap_or(first) + 1)
}
