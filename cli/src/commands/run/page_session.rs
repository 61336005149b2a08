//! `sim run` with a session of the page: its link, or the file that it saves.

use std::io::Read;
use std::path::Path;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use flate2::read::DeflateDecoder;
use page::{Session, Simulator, link};
use scenarios::diagnosis::answer::Exit;
use serde::Deserialize;
use serde_json::Value;
use sim_text::input::diagnostic::{Diagnostic, Kind};

use crate::commands::Call;
use crate::exit::{CallError, CommandResult};
use crate::input;

/// Maximum size of a session in bytes.
const BYTES_MAX: u64 = 4 << 20;

/// A session that the page has written.
pub struct SharedSession {
    session: Session,
    /// The warning that it was made under other rules.
    other_rules: Option<String>,
}

impl SharedSession {
    fn of(json: &Value) -> Option<Self> {
        Some(Self {
            session: Session::deserialize(json).ok()?,
            other_rules: link::other_rules(json).map(|words| words.en),
        })
    }
}

/// Returns the session of a link or a file. Returns `None` for other inputs.
pub fn read(given: &str) -> Result<Option<SharedSession>, CallError> {
    if given.ends_with(".json") && Path::new(given).is_file() {
        let json = serde_json::from_str(&input::text(given, Kind::Io, input::TABLE_BYTES_MAX)?);
        let shared = json.ok().and_then(|json| SharedSession::of(&json));
        return Ok(shared.filter(|shared| !shared.session.scenario.is_empty()));
    }
    let fragment = given.split_once('#').map_or("", |(_, fragment)| fragment);
    let part = |name: &str| fragment.split('&').find_map(|part| part.strip_prefix(name));
    let Some(packed) = part("s=") else {
        return Ok(None);
    };
    let is_known = |version: &str| {
        version
            .trim()
            .parse()
            .is_ok_and(|version: u64| version <= link::VERSION)
    };
    if let Some(version) = part("v=").filter(|version| !is_known(version)) {
        let refusal = CallError::io(format!(
            "the link has version `{}`, and this build reads links up to version {}",
            version.trim().escape_debug(),
            link::VERSION
        ));
        return Err(refusal.help("open it with the later release of `sim` that has made it"));
    }
    let unpack = || {
        let packed = URL_SAFE_NO_PAD.decode(packed).ok()?;
        SharedSession::of(&serde_json::from_reader(DeflateDecoder::new(&packed[..]).take(BYTES_MAX)).ok()?)
    };
    let refusal = || CallError::io("the link is incomplete or damaged").help("copy it again, and put it in quotes");
    unpack().map(Some).ok_or_else(refusal)
}

/// Prints each command with its time and its output, then the sentence about the end.
pub fn play(call: &mut Call<'_>, shared: SharedSession) -> CommandResult {
    call.text_only("a session of the page")?;
    let warning = shared.other_rules.map(|text| Diagnostic::warning(Kind::Replay, text));
    call.out.problems(warning.as_slice());
    let mut session = shared.session;
    session.preset = call.settings.preset_flag().map(str::to_owned).or(session.preset);
    let show = Simulator::default().play(&session).map_err(CallError::io)?;
    let time = |ms: u64| format!("{}.{} s", ms / 1_000, ms % 1_000 / 100);
    for outcome in &show.outcomes {
        call.out.verbatim(format_args!("# {}\n", time(outcome.at)));
        for (command, output) in &outcome.transcript {
            call.out.verbatim(format_args!("$ {command}\n"));
            output
                .iter()
                .for_each(|line| call.out.verbatim(format_args!("{line}\n")));
        }
    }
    call.out
        .verbatim(format_args!("# {}: {}\n", time(show.film.end), show.last_words()));
    Ok(if show.outcomes.iter().all(|outcome| outcome.is_understood) {
        Exit::Expected
    } else {
        Exit::Unexpected
    })
}
