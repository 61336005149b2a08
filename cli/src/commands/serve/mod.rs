//! `sim serve`: a page on this machine that shows a simulated cluster, and runs commands on it.

mod form;
mod http;
mod kafka;
mod plain;
mod simulated;

use std::net::TcpListener;
use std::sync::mpsc::RecvTimeoutError;
use std::time::Duration;

use page::{Session, Simulator};

use super::page::{first_session, language};
use super::{Call, shell};
use crate::args::Serve;
use crate::exit::{CallError, Ended, Exit};
use crate::interrupt;
use http::{Answer, Request};
use simulated::Simulated;

/// The interval at which the server looks for Ctrl-C.
const PATIENCE: Duration = Duration::from_millis(100);
/// The headers of each answer. The page loads nothing, and asks only this server.
const HEADERS: &str = "\
Content-Security-Policy: default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; connect-src 'self'; \
form-action 'self'; base-uri 'none';     frame-ancestors 'none'\r
X-Content-Type-Options: nosniff\r
Cache-Control: no-store\r
";

/// Serves the page until Ctrl-C.
pub fn run(call: &mut Call<'_>, args: &Serve) -> Ended {
    call.text_only("sim serve")?;
    let scenario = shell::scenario(call, args.scenario.as_deref(), args.brokers.as_ref())?;
    if let Some(listeners) = &args.kafka.listeners {
        return kafka::run(call, args, listeners, scenario);
    }
    let mut simulated = Simulated {
        simulator: Simulator::default(),
        bare: Session {
            orders: None,
            until: 0,
            ..Session::new(&scenario, args.seed)
        },
        first: first_session(call, scenario, args.scenario.is_none(), args.seed)?,
        lang: language(call),
    };
    let refused = |why: std::io::Error| {
        let refusal = CallError::io(format!("cannot open port {}: {why}", args.port));
        refusal.help("choose another one with --port")
    };
    let listener = TcpListener::bind(("127.0.0.1", args.port)).map_err(refused)?;
    let port = listener.local_addr().map_err(refused)?.port();
    call.out.line(format_args!("http://127.0.0.1:{port}/"));
    call.out.flush();
    if call.out.failure().is_some() {
        return Ok(Exit::Unusable);
    }
    call.out.hint("open this address in a browser; Ctrl-C ends it");
    let requests = http::listen(listener, HEADERS);
    while !interrupt::asked() {
        match requests.recv_timeout(PATIENCE) {
            Ok(waiting) => match foreign(&waiting.request, port) {
                Some(refusal) => waiting.answer(refusal),
                None => simulated.answer(waiting),
            },
            Err(RecvTimeoutError::Timeout) => {}
            Err(RecvTimeoutError::Disconnected) => return Err(CallError::io("the server has ended")),
        }
    }
    Ok(Exit::Expected)
}

fn refused(status: u16, why: &str) -> Answer {
    Answer {
        status,
        body: plain::message(why),
    }
}

/// Refuses a request that a page of another site sends.
fn foreign(request: &Request, port: u16) -> Option<Answer> {
    let own = [format!("127.0.0.1:{port}"), format!("localhost:{port}")];
    let is_own = |host: &str| own.iter().any(|known| known == host);
    if !request.header("Host").is_some_and(is_own) {
        return Some(refused(403, "This page can only be opened at its own address."));
    }
    let origin = request.header("Origin");
    let is_foreign = origin.is_some_and(|origin| !origin.strip_prefix("http://").is_some_and(is_own));
    is_foreign.then(|| refused(403, "Another site has sent this request."))
}
