//! Receives requests of browsers, one thread for each connection, so that a slow or silent one delays no other.

use std::io::{self, Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::mpsc::{Receiver, Sender, SyncSender, channel, sync_channel};
use std::thread;
use std::time::{Duration, Instant};

use super::plain;

/// Maximum size of the line and the headers of a request in bytes.
const HEAD_BYTES_MAX: usize = 64 << 10;
/// Maximum size of the body of a request in bytes.
const BODY_BYTES_MAX: usize = 1 << 20;
/// Maximum number of headers.
const HEADERS_MAX: usize = 100;
/// Maximum number of connections at the same time. Others wait.
const CONNECTIONS_MAX: usize = 256;
/// Maximum time until a request is complete, and until its answer is read.
const PATIENCE: Duration = Duration::from_secs(5);
/// Maximum time for which a connection stays open after its answer.
const LINGER: Duration = Duration::from_millis(500);

/// The type of a page.
pub const HTML: &str = "text/html; charset=utf-8";
/// The type of data.
pub const JSON: &str = "application/json";

/// A complete request.
pub struct Request {
    pub method: String,
    pub path: String,
    headers: Vec<(String, String)>,
    pub body: String,
}

impl Request {
    /// Returns the value of a header.
    pub fn header(&self, name: &str) -> Option<&str> {
        let mut headers = self.headers.iter();
        let found = headers.find(|(known, _)| known.eq_ignore_ascii_case(name));
        found.map(|(_, value)| value.as_str())
    }
}

/// An answer with its HTTP status.
pub struct Answer {
    pub status: u16,
    pub body: String,
}

/// A request that waits for its answer.
pub struct Waiting {
    pub request: Request,
    /// Takes the answer with its type.
    answer: SyncSender<(&'static str, Answer)>,
    /// Disconnects when the answer is written.
    written: Receiver<()>,
}

impl Waiting {
    /// Sends a page. A browser that is gone needs none.
    pub fn answer(self, answer: Answer) {
        self.answer_as(HTML, answer);
    }

    /// Sends an answer of this type.
    pub fn answer_as(self, kind: &'static str, answer: Answer) {
        let _ = self.answer.send((kind, answer));
    }

    /// Sends an answer of this type, and waits until it is written.
    pub fn answer_and_wait(self, kind: &'static str, answer: Answer) {
        let _ = self.answer.send((kind, answer));
        let _ = self.written.recv();
    }
}

/// Accepts connections until the program ends. `headers` belong to each answer, each with its line end.
pub fn listen(listener: TcpListener, headers: &'static str) -> Receiver<Waiting> {
    let (requests, received) = channel();
    let (released, places) = channel();
    for _ in 0..CONNECTIONS_MAX {
        let _ = released.send(());
    }
    thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            if places.recv().is_err() {
                return;
            }
            let (requests, released) = (requests.clone(), released.clone());
            thread::spawn(move || {
                // A browser that breaks its connection needs no answer.
                let _ = serve(stream, &requests, headers);
                let _ = released.send(());
            });
        }
    });
    received
}

/// Reads a request, waits for its answer, and sends it.
fn serve(mut stream: TcpStream, requests: &Sender<Waiting>, headers: &str) -> io::Result<()> {
    let (writing, written) = channel();
    let (kind, answer) = match read(&mut stream, Instant::now() + PATIENCE) {
        Ok(request) => {
            let (answer, answered) = sync_channel(1);
            let _ = requests.send(Waiting {
                request,
                answer,
                written,
            });
            let Ok(answer) = answered.recv() else { return Ok(()) };
            answer
        }
        Err(Trouble::Connection(why)) => return Err(why),
        Err(Trouble::Refused(status, why)) => (HTML, super::refused(status, why)),
    };
    let (status, length) = (answer.status, answer.body.len());
    let head = format!(
        "HTTP/1.1 {status} {}\r\nContent-Type: {kind}\r\n{headers}Content-Length: {length}\r\n",
        reason(status)
    );
    stream.set_write_timeout(Some(PATIENCE))?;
    stream.write_all(format!("{head}Connection: close\r\n\r\n{}", answer.body).as_bytes())?;
    stream.shutdown(Shutdown::Write)?;
    drop(writing);
    // A browser that is still sending would lose the answer if the connection was closed at once.
    stream.set_read_timeout(Some(LINGER))?;
    let mut rest = stream.take(BODY_BYTES_MAX as u64);
    io::copy(&mut rest, &mut io::sink()).map(drop)
}

/// The phrase behind a status.
fn reason(status: u16) -> &'static str {
    match status {
        200 => "OK",
        403 => "Forbidden",
        404 => "Not Found",
        405 => "Method Not Allowed",
        408 => "Request Timeout",
        411 => "Length Required",
        413 => "Content Too Large",
        422 => "Unprocessable Content",
        431 => "Request Header Fields Too Large",
        _ => "Bad Request",
    }
}

/// The reason why there is no complete request.
enum Trouble {
    Connection(io::Error),
    /// The status and the text of the answer.
    Refused(u16, &'static str),
}

impl From<io::Error> for Trouble {
    fn from(why: io::Error) -> Self {
        match why.kind() {
            io::ErrorKind::WouldBlock | io::ErrorKind::TimedOut => {
                Trouble::Refused(408, "The request did not arrive in time.")
            }
            _ => Trouble::Connection(why),
        }
    }
}

fn read(stream: &mut TcpStream, deadline: Instant) -> Result<Request, Trouble> {
    let mut bytes = Vec::new();
    let (mut request, start, length) = loop {
        if let Some(head) = head(&bytes)? {
            break head;
        }
        if bytes.len() > HEAD_BYTES_MAX {
            return Err(Trouble::Refused(431, "The headers of the request are too large."));
        }
        receive(stream, deadline, &mut bytes)?;
    };
    if length > BODY_BYTES_MAX {
        return Err(Trouble::Refused(413, "The request is too large."));
    }
    if request.header("Expect").is_some() && bytes.len() == start {
        stream.write_all(b"HTTP/1.1 100 Continue\r\n\r\n")?;
    }
    while bytes.len() < start + length {
        receive(stream, deadline, &mut bytes)?;
    }
    let body = bytes[start..start + length].to_vec();
    request.body = String::from_utf8(body).map_err(|_| Trouble::Refused(400, "The request is no text."))?;
    Ok(request)
}

/// Appends the next bytes of a connection.
fn receive(stream: &mut TcpStream, deadline: Instant, bytes: &mut Vec<u8>) -> io::Result<()> {
    let left = deadline.saturating_duration_since(Instant::now());
    stream.set_read_timeout(Some(left.max(Duration::from_millis(1))))?;
    if left.is_zero() {
        return Err(io::ErrorKind::TimedOut.into());
    }
    let mut part = [0; 4096];
    match stream.read(&mut part)? {
        0 => Err(io::ErrorKind::UnexpectedEof.into()),
        count => {
            bytes.extend_from_slice(&part[..count]);
            Ok(())
        }
    }
}

/// Parses the line and the headers of a request. Returns it with the start and the length of its body, or `None` if bytes are
/// missing.
fn head(bytes: &[u8]) -> Result<Option<(Request, usize, usize)>, Trouble> {
    let wrong = || Trouble::Refused(400, "This is no request of a browser.");
    let mut headers = [httparse::EMPTY_HEADER; HEADERS_MAX];
    let mut parsed = httparse::Request::new(&mut headers);
    let start = match parsed.parse(bytes).map_err(|_| wrong())? {
        httparse::Status::Complete(start) => start,
        httparse::Status::Partial => return Ok(None),
    };
    let text = |value: &[u8]| String::from_utf8_lossy(value).into_owned();
    let headers = parsed.headers.iter();
    let request = Request {
        method: parsed.method.unwrap_or_default().to_owned(),
        path: parsed.path.unwrap_or_default().to_owned(),
        headers: headers
            .map(|header| (header.name.to_owned(), text(header.value)))
            .collect(),
        body: String::new(),
    };
    if request.header("Transfer-Encoding").is_some() {
        return Err(Trouble::Refused(411, "The request does not tell its length."));
    }
    let length = match request.header("Content-Length") {
        // A number that is too large for this machine is too large for this page.
        Some(length) if length.bytes().all(|byte| byte.is_ascii_digit()) => length.parse().unwrap_or(usize::MAX),
        Some(_) => return Err(wrong()),
        None => 0,
    };
    Ok(Some((request, start, length)))
}

/// The headers of each answer. The page loads nothing, and asks only this server.
pub(super) const HEADERS: &str = "\
Content-Security-Policy: default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; connect-src 'self'; \
form-action 'self'; base-uri 'none';     frame-ancestors 'none'\r
X-Content-Type-Options: nosniff\r
Cache-Control: no-store\r
";

pub(super) fn refused(status: u16, why: &str) -> Answer {
    Answer {
        status,
        body: plain::message(why),
    }
}

/// Refuses a request that a page of another site sends.
pub(super) fn foreign(request: &Request, port: u16) -> Option<Answer> {
    let own = [format!("127.0.0.1:{port}"), format!("localhost:{port}")];
    let is_own = |host: &str| own.iter().any(|known| known == host);
    if !request.header("Host").is_some_and(is_own) {
        return Some(refused(403, "This page can only be opened at its own address."));
    }
    let origin = request.header("Origin");
    let is_foreign = origin.is_some_and(|origin| !origin.strip_prefix("http://").is_some_and(is_own));
    is_foreign.then(|| refused(403, "Another site has sent this request."))
}
