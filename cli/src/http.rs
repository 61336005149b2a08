//! A small HTTP/1.1 server for the pages of `sim serve` and the metrics of `sim autopsy`.
//!
//! Each connection has one request and a thread of its own, so that a slow or silent client delays no other.

use std::io::{self, Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::mpsc::{Receiver, Sender, SyncSender, channel, sync_channel};
use std::thread;
use std::time::{Duration, Instant};

/// Maximum size of the line and the headers of a request in bytes.
const HEAD_BYTES_MAX: usize = 64 << 10;
/// Maximum size of the body of a request in bytes.
const BODY_BYTES_MAX: usize = 1 << 20;
/// Maximum number of headers.
const HEADERS_MAX: usize = 100;
/// Maximum number of connections at the same time. Others wait.
const CONNECTIONS_MAX: usize = 256;
/// Maximum time until a request is complete, and until its response is read.
const TIMEOUT: Duration = Duration::from_secs(5);
/// Maximum time for which a connection stays open after its response.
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

/// A response with its HTTP status.
pub struct Response {
    pub status: u16,
    pub body: String,
}

/// A request that waits for its response.
pub struct PendingRequest {
    pub request: Request,
    /// Takes the response with its type.
    response: SyncSender<(&'static str, Response)>,
    /// Disconnects when the response is written.
    written: Receiver<()>,
}

impl PendingRequest {
    /// Sends a page. A client that is gone needs none.
    pub fn respond(self, response: Response) {
        self.respond_as(HTML, response);
    }

    /// Sends a response of this type.
    pub fn respond_as(self, content_type: &'static str, response: Response) {
        let _ = self.response.send((content_type, response));
    }

    /// Sends a response of this type, and waits until it is written.
    pub fn respond_and_wait(self, content_type: &'static str, response: Response) {
        let _ = self.response.send((content_type, response));
        let _ = self.written.recv();
    }
}

/// The parts of responses that the server adds by itself.
#[derive(Clone, Copy)]
pub struct Options {
    /// The headers of each response, each with its line end.
    pub headers: &'static str,
    /// Makes the content type and the response for a request that cannot be read, from a status and a sentence.
    pub refuse: fn(u16, &str) -> (&'static str, Response),
}

/// Accepts connections until the program ends, and returns their requests.
pub fn listen(listener: TcpListener, options: Options) -> Receiver<PendingRequest> {
    let (requests, received) = channel();
    let (released, permits) = channel();
    for _ in 0..CONNECTIONS_MAX {
        let _ = released.send(());
    }
    thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            if permits.recv().is_err() {
                return;
            }
            let requests = requests.clone();
            let released = released.clone();
            thread::spawn(move || {
                // A client that breaks its connection needs no response.
                let _ = serve(stream, &requests, options);
                let _ = released.send(());
            });
        }
    });
    received
}

/// Reads a request, waits for its response, and sends it.
fn serve(mut stream: TcpStream, requests: &Sender<PendingRequest>, options: Options) -> io::Result<()> {
    let (writing, written) = channel();
    let (content_type, response) = match read(&mut stream, Instant::now() + TIMEOUT) {
        Ok(request) => {
            let (response, has_response) = sync_channel(1);
            let _ = requests.send(PendingRequest {
                request,
                response,
                written,
            });
            let Ok(response) = has_response.recv() else {
                return Ok(());
            };
            response
        }
        Err(ReadError::Connection(why)) => return Err(why),
        Err(ReadError::Refused(status, why)) => (options.refuse)(status, why),
    };
    let status = response.status;
    let length = response.body.len();
    let headers = options.headers;
    let head = format!(
        "HTTP/1.1 {status} {}\r\nContent-Type: {content_type}\r\n{headers}Content-Length: {length}\r\n",
        reason(status)
    );
    stream.set_write_timeout(Some(TIMEOUT))?;
    stream.write_all(format!("{head}Connection: close\r\n\r\n{}", response.body).as_bytes())?;
    stream.shutdown(Shutdown::Write)?;
    drop(writing);
    // A client that is still sending would lose the response if the connection was closed at once.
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
enum ReadError {
    Connection(io::Error),
    /// The status and the text of the response.
    Refused(u16, &'static str),
}

impl From<io::Error> for ReadError {
    fn from(why: io::Error) -> Self {
        match why.kind() {
            io::ErrorKind::WouldBlock | io::ErrorKind::TimedOut => {
                ReadError::Refused(408, "The request did not arrive in time.")
            }
            _ => ReadError::Connection(why),
        }
    }
}

fn read(stream: &mut TcpStream, deadline: Instant) -> Result<Request, ReadError> {
    let mut bytes = Vec::new();
    let (mut request, start, length) = loop {
        if let Some(head) = head(&bytes)? {
            break head;
        }
        if bytes.len() > HEAD_BYTES_MAX {
            return Err(ReadError::Refused(431, "The headers of the request are too large."));
        }
        receive(stream, deadline, &mut bytes)?;
    };
    if length > BODY_BYTES_MAX {
        return Err(ReadError::Refused(413, "The request is too large."));
    }
    if request.header("Expect").is_some() && bytes.len() == start {
        stream.write_all(b"HTTP/1.1 100 Continue\r\n\r\n")?;
    }
    while bytes.len() < start + length {
        receive(stream, deadline, &mut bytes)?;
    }
    let body = bytes[start..start + length].to_vec();
    request.body = String::from_utf8(body).map_err(|_| ReadError::Refused(400, "The request is no text."))?;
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
fn head(bytes: &[u8]) -> Result<Option<(Request, usize, usize)>, ReadError> {
    let wrong = || ReadError::Refused(400, "This is no request of a browser.");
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
        return Err(ReadError::Refused(411, "The request does not tell its length."));
    }
    let length = match request.header("Content-Length") {
        // A number that is too large for this machine is too large for this server.
        Some(length) if length.bytes().all(|byte| byte.is_ascii_digit()) => length.parse().unwrap_or(usize::MAX),
        Some(_) => return Err(wrong()),
        None => 0,
    };
    Ok(Some((request, start, length)))
}
