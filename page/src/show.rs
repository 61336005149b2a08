//! Everything that a page draws of a run.

use std::collections::BTreeMap;

use models::terms::Acks;
use serde::Serialize;
use sim_cluster::timeline::{Timeline, Track};
use sim_cluster::{About, Entry};
use sim_formats::build::{MIN_ISR, UNCLEAN};
use sim_formats::scenario::nodes::has_quorum;
use sim_formats::scenario::schema::{Control, Scenario};

use crate::marks::Mark;
use crate::run::{Run, StepResult};
use crate::session::FLUSH;
use crate::verdict::{Verdict, verdicts};

/// A film with its sentences, and with the results of its steps.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Show {
    /// The states of the cluster.
    pub film: Timeline,
    /// The result of each step.
    pub outcomes: Vec<StepResult>,
    pub(crate) verdicts: Track<Verdict>,
    /// Faults that are no steps, and so cannot be moved.
    marks: Vec<(u64, Mark)>,
    pub(crate) setup: Setup,
    /// The time at which each event of the script began.
    events: Vec<u64>,
    /// The time at which the script has ended.
    script_end: u64,
    /// The moments that the script names.
    labels: Vec<(String, u64)>,
}

/// The parts of a scenario that the page shows.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Setup {
    name: String,
    pub preset: String,
    /// The settings of the first topic.
    pub min_isr: u16,
    pub unclean: bool,
    pub flush: bool,
    /// The rack of each node that has one.
    racks: BTreeMap<u32, String>,
    /// The id of the only controller, by which commands name it.
    controller: Option<u32>,
    /// The names of the nodes that have a container in the deployment.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    names: BTreeMap<u32, String>,
}

impl Setup {
    fn of(scenario: &Scenario) -> Self {
        let setting = |name: &str| {
            let own = scenario.topics.first().and_then(|topic| topic.config.get(name));
            own.or(scenario.settings.get(name)).map(ToString::to_string)
        };
        Self {
            names: scenario
                .deployment
                .iter()
                .filter(|row| row.is_container())
                .filter_map(|row| Some((row.node()?.0, row.name())))
                .collect(),
            name: scenario.name.clone(),
            preset: scenario.preset.clone(),
            min_isr: setting(MIN_ISR).and_then(|text| text.parse().ok()).unwrap_or(1),
            unclean: setting(UNCLEAN).map_or(scenario.is_unclean_by_default(), |text| text == "true"),
            flush: setting(FLUSH).is_some_and(|text| text == "1"),
            racks: scenario.racks.iter().map(|(id, rack)| (id.0, rack.clone())).collect(),
            controller: match &scenario.control {
                Control::Kraft { controllers } if !has_quorum(scenario) => controllers.first().map(|id| id.0),
                Control::Kraft { .. } | Control::KraftCombined { .. } | Control::ZooKeeper { .. } => None,
            },
        }
    }
}

impl Show {
    /// Returns the show of a cluster that runs elsewhere.
    pub fn of_film(film: Timeline, scenario: &Scenario) -> Self {
        Self::new(film, scenario, &Track::default(), Acks::All)
    }

    fn new(film: Timeline, scenario: &Scenario, lacks_server: &Track<bool>, acks: Acks) -> Self {
        Self {
            outcomes: Vec::new(),
            verdicts: verdicts(&film, scenario.migration.is_some(), lacks_server, acks),
            marks: Mark::of_film(&film, film.end),
            setup: Setup::of(scenario),
            events: Vec::new(),
            script_end: 0,
            labels: Vec::new(),
            film,
        }
    }

    pub(crate) fn of_run(mut run: Run) -> Self {
        let film = std::mem::take(run.stage.cluster_mut().film());
        let acks = run.stage.orders.acks;
        let mut show = Self::new(film, run.stage.cluster().scenario(), &run.lacks_server, acks);
        show.marks.retain(|(at, _)| *at < run.script_end);
        for entry in run.stage.cluster().entries() {
            match entry {
                Entry::Line {
                    time,
                    about: About::Act(event),
                    ..
                } if *event >= show.events.len() => show.events.resize(event + 1, time.as_us() / 1_000),
                Entry::Label { time, name, .. } => show.labels.push((name.clone(), time.as_us() / 1_000)),
                Entry::Line { .. } => {}
            }
        }
        Self {
            outcomes: run.outcomes,
            script_end: run.script_end,
            ..show
        }
    }

    /// Returns the sentence about the last moment, in English.
    pub fn last_words(&self) -> String {
        let sentence = |verdict: &Verdict| {
            let seconds = (self.film.end - verdict.since.unwrap_or(0)) / 1_000;
            let headline = verdict.headline.en.replace("{time}", &format!("{seconds} s"));
            format!("{headline} {}", verdict.detail.en)
        };
        self.verdicts.last().map(sentence).unwrap_or_default()
    }

    /// Returns the name of the preset.
    pub fn preset(&self) -> &str {
        &self.setup.preset
    }
}
