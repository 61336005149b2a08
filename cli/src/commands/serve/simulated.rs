//! Answers the requests of a page whose cluster is simulated here. The page holds its session, so the server keeps none.

use std::time::Duration;

use page::document::Page;
use page::{PathLesson, Session, Simulator, Step};

use super::form::Form;
use super::{plain, refused};
use crate::http::{JSON, PendingRequest, Request, Response};

/// The path of the requests to the simulator.
pub const API: &str = "/api";

/// The first page, and the simulator of all pages.
pub struct SimulatedPage {
    pub simulator: Simulator,
    /// The session of a new page.
    pub first: Session,
    /// The session that the commands of a form begin with. It has no orders.
    pub bare: Session,
    /// The lesson that a new page opens with.
    pub lesson: Option<[PathLesson; 2]>,
    pub lang: Option<&'static str>,
}

impl SimulatedPage {
    pub fn answer(&mut self, waiting: PendingRequest) {
        let Request { method, path, body, .. } = &waiting.request;
        let answer = match (method.as_str(), path.split('?').next().unwrap_or_default()) {
            ("POST", API) => return answer_api(&mut self.simulator, waiting),
            ("GET", "/") => self.page(None),
            ("POST", "/") => self.page(Some(Form::read(body))),
            (_, "/") => Ok(refused(405, "This page knows only GET and POST.")),
            _ => Ok(refused(404, "There is no such page.")),
        };
        waiting.respond(answer.unwrap_or_else(|why| refused(200, &why)));
    }

    /// Returns the first page, or the page after the commands of a form.
    fn page(&mut self, form: Option<Form>) -> Result<Response, String> {
        let Form { lines, preset } = form.clone().unwrap_or_default();
        let typed = Session {
            steps: (!lines.is_empty()).then(|| Step::new(0, &lines)).into_iter().collect(),
            preset,
            ..self.bare.clone()
        };
        let plain = plain::form(&Simulator::default().play(&typed)?, &lines);
        let session = if form.is_some() { &typed } else { &self.first };
        let show = self.simulator.play(session)?;
        let page = Page {
            lang: self.lang,
            session: Some(session),
            show: Some(&show),
            lesson: self.lesson.as_ref().filter(|_| form.is_none()),
            plain: &plain,
            ..Page::default()
        };
        let body = page.html();
        Ok(Response { status: 200, body })
    }
}

/// Answers a request to the simulator.
pub fn answer_api(simulator: &mut Simulator, waiting: PendingRequest) {
    let body = simulator.answer(&waiting.request.body);
    waiting.respond_as(JSON, Response { status: 200, body });
}

/// The interval at which the server looks for Ctrl-C.
pub(super) const PATIENCE: Duration = Duration::from_millis(100);
