//! Opens a trace, or a window of the session of `sim serve --kafka`.

use sim_core::Span;
use sim_core::words::grouped;
use sim_text::input::time_span::TimeSpan;
use wire::{Extent, Purpose, Session, Window};

use super::trace::{self, LoadedTrace};
use crate::args::WindowFlags;
use crate::call::Call;
use crate::exit::CallError;
use crate::traces;

/// Opens a trace, or as much of a session as the purpose allows.
pub fn open_window(
    call: &mut Call<'_>,
    given: &str,
    flags: &WindowFlags,
    purpose: Purpose,
) -> Result<LoadedTrace, CallError> {
    if !traces::is_session(given) {
        if flags.from.is_some() || flags.to.is_some() || flags.record.is_some() {
            let refusal = CallError::usage(format!("{given} is no session file, so it has no window"));
            return Err(refusal.help("--from, --to and --record select a part of a file of `sim serve --session`"));
        }
        return trace::open(call, given);
    }
    let session = traces::session(given)?;
    let place = |flag, word: &Option<String>| word.as_ref().map(|word| time(&session, flag, word)).transpose();
    let window = Window {
        from: place("--from", &flags.from)?,
        to: place("--to", &flags.to)?,
        record: flags.record.clone(),
        purpose,
    };
    let excerpt = session
        .excerpt(&window)
        .map_err(|why| traces::of_session(given, &why))?;
    traces::warn_about_rule_flags(call, &excerpt.trace, given);
    let (extent, steps) = (&excerpt.extent, excerpt.trace.steps.len());
    if extent.skipped > 0 || extent.to.is_some() {
        call.out.hint(format_args!(
            "the window{} has steps {} to {} of the session; here they count from 1",
            selection(extent),
            grouped(extent.skipped as u64 + 1),
            grouped((extent.skipped + steps) as u64)
        ));
    }
    call.out
        .hint("a session repeats the cluster's side of a run; its clients do not run again");
    trace::of_excerpt(excerpt, given)
}

/// Returns true if a place is a virtual time, such as `12.5s`.
pub fn is_time(word: &str) -> bool {
    word.ends_with(['s', 'm', 'h']) && word.parse::<TimeSpan>().is_ok()
}

/// Returns the virtual time of a place in a session.
pub fn time(session: &Session, flag: &str, word: &str) -> Result<Span, CallError> {
    let refusal = |message| CallError::usage(message).help(format!("the session lasts {}", seconds(session.length())));
    match (word.parse::<usize>(), word.parse::<TimeSpan>()) {
        _ if word == "end" => Ok(session.length()),
        (Ok(step), _) => {
            let found = session.time_of(step).map_err(|why| CallError::usage(why.0))?;
            found.ok_or_else(|| refusal(format!("{flag} {word} is after the last step")))
        }
        (_, Ok(time)) => Ok(Span::from_us(time.micros())),
        _ => Err(refusal(format!(
            "{flag} expects a virtual time such as 12.5s, or a step, got `{word}`"
        ))),
    }
}

/// Returns the flags of `sim replay` for a window, each behind a space.
pub fn selection(extent: &Extent) -> String {
    let from = (extent.from > Span::ZERO || extent.to.is_some()).then(|| format!(" --from {}", seconds(extent.from)));
    let to = extent.to.map(|to| format!(" --to {}", seconds(to)));
    from.into_iter().chain(to).collect()
}

/// Returns a time with all its digits: `12.000351s`.
pub fn seconds(time: Span) -> String {
    let digits = format!("{}.{:06}", time.as_us() / 1_000_000, time.as_us() % 1_000_000);
    format!("{}s", digits.trim_end_matches('0').trim_end_matches('.'))
}
