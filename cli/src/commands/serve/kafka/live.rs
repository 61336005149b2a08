//! The page of a cluster with real clients. It asks for the film of the last minutes, and sends its commands to `/ctl`.

use std::sync::{Mutex, PoisonError};

use page::document::Page;
use page::{Show, Size};
use serde::{Deserialize, Serialize};
use sim_cluster::timeline::{Group, Track};
use sim_formats::scenario::schema::Scenario;
use wire::{Cluster, Error};

/// The state that the requests of pages share.
pub struct LivePage {
    scenario: Scenario,
    lang: Option<&'static str>,
    /// The groups of real clients, as earlier requests have seen them.
    groups: Mutex<Track<Vec<Group>>>,
}

impl LivePage {
    pub fn new(scenario: Scenario, lang: Option<&'static str>) -> Self {
        let groups = Mutex::default();
        Self { scenario, lang, groups }
    }

    /// Returns the page.
    pub fn html(&self, cluster: &Cluster) -> Result<String, Error> {
        let show = self.show(cluster)?;
        let page = Page {
            lang: self.lang,
            live: Some(cluster.bootstrap()),
            show: Some(&show),
            plain: "This page needs JavaScript. <a href=\"/status\">/status</a> has the state as JSON.",
            ..Page::default()
        };
        Ok(page.html())
    }

    /// Returns the viewer's pictures for a request such as `{"partition": "t-0", "at": null, "size": "wide"}`.
    pub fn excerpt(&self, cluster: &Cluster, request: &str) -> Result<impl Serialize + use<>, Error> {
        #[derive(Deserialize)]
        struct Request {
            partition: String,
            at: Option<u64>,
            size: Size,
        }
        let Request { partition, at, size } = serde_json::from_str(request).map_err(|why| Error(why.to_string()))?;
        let stream = cluster.stream(&partition)?;
        Ok(page::live_excerpt(stream, &partition, &self.scenario.preset, at, size))
    }

    /// Returns the last minutes of the cluster.
    pub fn show(&self, cluster: &Cluster) -> Result<Show, Error> {
        let mut groups = self.groups.lock().unwrap_or_else(PoisonError::into_inner);
        let mut film = cluster.film()?;
        // The time of a new cluster begins at 0 again.
        if groups.changes().last().is_some_and(|(at, _)| *at > film.end) {
            *groups = Track::default();
        }
        groups.set(film.end, film.groups.last().cloned().unwrap_or_default());
        groups.forget_before(film.begin);
        film.groups = groups.clone();
        Ok(Show::of_film(film, &self.scenario))
    }
}
