//! `sim serve`: a page on this machine that shows a simulated cluster, and runs commands on it.

mod form;
mod http;
mod kafka;
mod plain;
mod simulated;

use std::sync::mpsc::RecvTimeoutError;

use page::{Session, Simulator};
use scenarios::diagnosis::answer::Exit;

use super::Call;
use crate::args::Serve;
use crate::exit::{CallError, CommandResult};
use crate::pages::{first_lesson, first_session, has_own_cluster, language};
use crate::process::interrupt;
use crate::shell;
use http::{foreign, refused};
use simulated::{PATIENCE, SimulatedPage};

/// Serves the page until Ctrl-C.
pub fn run(call: &mut Call<'_>, args: &Serve) -> CommandResult {
    call.text_only("sim serve")?;
    let scenario = shell::scenario(call, args.scenario.as_deref(), args.brokers.as_ref())?;
    call.out.gaps.extend(sim_cluster::switch_gaps(&scenario));
    call.out.warn_of_gaps();
    if let Some(listeners) = &args.kafka.listeners {
        return kafka::run(call, args, listeners, scenario);
    }
    let mut simulated = SimulatedPage {
        simulator: Simulator::default(),
        bare: Session {
            orders: None,
            until: 0,
            ..Session::new(&scenario, args.seed)
        },
        first: first_session(call, scenario, args.scenario.is_none(), args.seed)?,
        lesson: (!has_own_cluster(call, args.scenario.is_some() || args.brokers.is_some())).then(first_lesson),
        lang: language(call),
    };
    let (listener, port) = http::bind(args.port)?;
    let fragment = args.lesson.map(|number| format!("#lesson={number}"));
    writeln!(call.out, "http://127.0.0.1:{port}/{}", fragment.unwrap_or_default());
    call.out.flush();
    if call.out.failure().is_some() {
        return Ok(Exit::UnusableInput);
    }
    call.out.hint("open this address in a browser; Ctrl-C ends it");
    let requests = http::listen(listener);
    while !interrupt::is_requested() {
        match requests.recv_timeout(PATIENCE) {
            Ok(waiting) => match foreign(&waiting.request, port) {
                Some(refusal) => waiting.respond(refusal),
                None => simulated.answer(waiting),
            },
            Err(RecvTimeoutError::Timeout) => {}
            Err(RecvTimeoutError::Disconnected) => return Err(CallError::io("the server has ended")),
        }
    }
    Ok(Exit::Expected)
}
