//! `sim run` with a session of the page: its link, or the file that it saves.

use std::io::Read;
use std::path::Path;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use flate2::read::DeflateDecoder;
use page::{Session, Simulator};
use sim_text::input::diagnostic::Kind;

use crate::commands::Call;
use crate::exit::{CallError, CommandResult, Exit};
use crate::input;

/// Maximum size of a session in bytes.
const BYTES_MAX: u64 = 4 << 20;

/// Returns the session of a link or a file. Returns `None` for other inputs.
pub fn read(given: &str) -> Result<Option<Session>, CallError> {
    if given.ends_with(".json") && Path::new(given).is_file() {
        let session = serde_json::from_str::<Session>(&input::text(given, Kind::Io, input::TABLE_BYTES_MAX)?);
        return Ok(session.ok().filter(|session| !session.scenario.is_empty()));
    }
    let Some((_, rest)) = given.split_once("#s=") else {
        return Ok(None);
    };
    let unpack = || {
        let packed = URL_SAFE_NO_PAD.decode(rest.split('&').next()?).ok()?;
        serde_json::from_reader(DeflateDecoder::new(&packed[..]).take(BYTES_MAX)).ok()
    };
    let refusal = || CallError::io("the link is incomplete or damaged").help("copy it again, and put it in quotes");
    unpack().map(Some).ok_or_else(refusal)
}

/// Prints each command with its time and its output, then the sentence about the end.
pub fn play(call: &mut Call<'_>, mut session: Session) -> CommandResult {
    call.text_only("a session of the page")?;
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
    Ok(match show.outcomes.iter().all(|outcome| outcome.is_understood) {
        true => Exit::Expected,
        false => Exit::Unexpected,
    })
}
