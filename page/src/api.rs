//! The requests of a page and their responses, in JSON.

use scenarios::lab::{Words, find};
use serde::{Deserialize, Serialize};

use crate::excerpts::{self, ExcerptRequest, Excerpts, LabRequest};
use crate::lesson::{self, Course};
use crate::paste::paste;
use crate::path::{PathLesson, Script, script};
use crate::player::Player;
use crate::remedies::remedies;
use crate::search::search;
use crate::session::Session;
use crate::show::Show;
use crate::viewer::Size;
use crate::words::{say, verbatim};
use crate::{bugs, subjects};

/// A request, such as `{"play": SESSION}`.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
enum Request {
    Play(Session),
    /// Searches faults from a time on.
    Break(Session, u64),
    Remedies(Session),
    Paste(String),
    /// Returns the session of a new cluster with so many brokers.
    Brokers(u32),
    /// Returns the session with a quorum of three controllers in place of its only one.
    Quorum(Session),
    Labs(()),
    Lab(u16),
    /// Returns the title of each lesson, with the `question` that it answers.
    Path(()),
    Lesson(usize, Size),
    /// Returns the lessons and labs for a word or a question.
    Find(String),
    Bugs(()),
    /// Returns the text of a bug's page.
    Bug(String),
    /// Returns pictures of the moments around a time.
    Excerpt(ExcerptRequest),
    /// Returns pictures of one step of a lab.
    LabExcerpt(LabRequest),
}

/// `{"ok": ...}`, or `{"error": {"en": ..., "ko": ...}}`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
enum Response<T> {
    Ok(T),
    Error(Words),
}

/// Answers requests. A response depends only on its request; earlier requests only make it faster.
#[derive(Default)]
pub struct Simulator {
    player: Player,
    excerpts: Excerpts,
}

impl Simulator {
    /// Returns the response to a request.
    pub fn answer(&mut self, request: &str) -> String {
        let outline = |it: Script| serde_json::json!({ "en": it.title.en, "ko": it.title.ko, "question": it.question });
        match serde_json::from_str(request) {
            Ok(Request::Play(session)) => json(self.player.play(&session).map(Show::of_run)),
            Ok(Request::Break(session, time)) => json(search(&mut self.player, &session, time.min(u64::MAX / 2))),
            Ok(Request::Remedies(session)) => json(remedies(&mut self.player, &session)),
            Ok(Request::Paste(text)) => json(paste(&text)),
            Ok(Request::Brokers(count)) => json(Ok(Session::of_brokers(count))),
            Ok(Request::Quorum(session)) => json(session.with_quorum()),
            Ok(Request::Labs(())) => json(Ok(lesson::list())),
            Ok(Request::Lab(number)) => json(match find(number) {
                Some(shelf) => Course::of(shelf).map_err(verbatim),
                None => Err(say!("There is no lab {number}.", "{number}번 실습은 없습니다.")),
            }),
            Ok(Request::Path(())) => json(Ok(Vec::from_iter((1..).map_while(script).map(outline)))),
            Ok(Request::Lesson(number, size)) => json(PathLesson::of(number, size)),
            Ok(Request::Find(question)) => json(Ok(subjects::find(&question))),
            Ok(Request::Bugs(())) => json(Ok(bugs::list())),
            Ok(Request::Bug(name)) => json(self.excerpts.bug(&name).map(|bug| &bug.story)),
            Ok(Request::Excerpt(request)) => json(self.excerpts.around(request)),
            Ok(Request::LabExcerpt(request)) => json(excerpts::of_lab(&request)),
            Err(why) => json::<()>(Err(say!(
                "The simulator cannot read this session: {why}",
                "시뮬레이터가 이 세션을 읽을 수 없습니다: {why}"
            ))),
        }
    }

    /// Plays a session.
    ///
    /// # Errors
    /// If the session cannot be simulated, with the reason in English.
    pub fn play(&mut self, session: &Session) -> Result<Show, String> {
        self.player.play(session).map(Show::of_run).map_err(|why| why.en)
    }
}

fn json<T: Serialize>(result: Result<T, Words>) -> String {
    let response = result.map_or_else(Response::Error, Response::Ok);
    serde_json::to_string(&response).expect("numbers, texts and lists are always JSON")
}
