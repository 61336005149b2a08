//! Serves HTTP to browsers: the headers of each response, the page for a refusal, and the check of a request's origin.

use std::net::TcpListener;
use std::sync::mpsc::Receiver;

use super::plain;
use crate::exit::CallError;
use crate::http::{HTML, PendingRequest, Request, Response};

/// The headers of each response. The page loads nothing, and asks only this server.
const HEADERS: &str = "\
Content-Security-Policy: default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; connect-src 'self'; \
form-action 'self'; base-uri 'none';     frame-ancestors 'none'\r
X-Content-Type-Options: nosniff\r
Cache-Control: no-store\r
";

/// Opens a port on this machine, and returns it with its number. Port 0 is any free one.
pub(super) fn bind(wanted: u16) -> Result<(TcpListener, u16), CallError> {
    let refusal =
        |why| CallError::io(format!("cannot open port {wanted}: {why}")).help("choose another one with --port");
    let listener = TcpListener::bind(("127.0.0.1", wanted)).map_err(refusal)?;
    let port = listener.local_addr().map_err(refusal)?.port();
    Ok((listener, port))
}

/// Accepts connections until the program ends, and returns their requests.
pub(super) fn listen(listener: TcpListener) -> Receiver<PendingRequest> {
    let options = crate::http::Options {
        headers: HEADERS,
        refuse: |status, why| (HTML, refused(status, why)),
    };
    crate::http::listen(listener, options)
}

pub(super) fn refused(status: u16, why: &str) -> Response {
    Response {
        status,
        body: plain::message(why),
    }
}

/// Refuses a request that a page of another site sends.
pub(super) fn foreign(request: &Request, port: u16) -> Option<Response> {
    let addresses = [format!("127.0.0.1:{port}"), format!("localhost:{port}")];
    let is_own = |host: &str| addresses.iter().any(|known| known == host);
    if !request.header("Host").is_some_and(is_own) {
        return Some(refused(403, "This page can only be opened at its own address."));
    }
    let origin = request.header("Origin");
    let is_foreign = origin.is_some_and(|origin| !origin.strip_prefix("http://").is_some_and(is_own));
    is_foreign.then(|| refused(403, "Another site has sent this request."))
}
