//! One connection to a broker: TCP, TLS, the versions of requests, and frames with a deadline.

use std::fmt;
use std::io::{self, ErrorKind, Read, Write};
use std::net::{SocketAddr, TcpStream, ToSocketAddrs};
use std::sync::{Arc, mpsc};
use std::time::{Duration, Instant};

use bytes::{BufMut, Bytes, BytesMut};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::{ApiKey, ApiVersionsRequest, ApiVersionsResponse, RequestHeader, ResponseHeader};
use kafka_protocol::protocol::{Encodable, HeaderVersion, Request, StrBytes};
use rustls::ClientConnection;
use rustls::pki_types::ServerName;

use crate::error::Failure;
use crate::tls;

/// The requests for the login and for the state of a cluster. Only these and [`ALLOWED_CHECKS`] are sent, and none changes a cluster.
pub const ALLOWED_REQUESTS: [ApiKey; 9] = [
    ApiKey::ApiVersions,
    ApiKey::SaslHandshake,
    ApiKey::SaslAuthenticate,
    ApiKey::Metadata,
    ApiKey::DescribeCluster,
    ApiKey::DescribeTopicPartitions,
    ApiKey::DescribeConfigs,
    ApiKey::DescribeQuorum,
    ApiKey::ListPartitionReassignments,
];

/// The requests that show whether the list of topics is whole.
pub const ALLOWED_CHECKS: [ApiKey; 2] = [ApiKey::DescribeLogDirs, ApiKey::DescribeAcls];

/// Maximum size of a response. The metadata of a million partitions has less than half of it.
const RESPONSE_BYTES_MAX: u32 = 128 << 20;
/// The first bytes of an alert of TLS.
const TLS_ALERT: [u8; 2] = [0x15, 0x03];

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Address {
    pub(crate) host: String,
    pub(crate) port: u16,
}

impl Address {
    /// Parses `HOST:PORT`. As in Kafka, a protocol may precede it, and an address of IPv6 has brackets.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let text = text.split_once("://").map_or(text, |(_, rest)| rest);
        let (host, port) = text.rsplit_once(':')?;
        let host = host.trim_start_matches('[').trim_end_matches(']').to_owned();
        let port = port.parse().ok().filter(|_| !host.is_empty())?;
        Some(Self { host, port })
    }

    /// Looks the host up in another thread, because the resolver of the system has no timeout.
    fn resolve(&self, deadline: Instant) -> Result<Vec<SocketAddr>, Failure> {
        let (sender, receiver) = mpsc::channel();
        let target = (self.host.clone(), self.port);
        std::thread::spawn(move || sender.send(target.to_socket_addrs().map(Vec::from_iter)));
        let found = receiver
            .recv_timeout(time_left(deadline)?)
            .map_err(|_| Failure::TimedOut)?;
        found.map_err(|_| Failure::Unreachable("the name of the host is not known".to_owned()))
    }

    fn connect(&self, deadline: Instant) -> Result<TcpStream, Failure> {
        let candidates = self.resolve(deadline)?;
        let mut failure = Failure::Unreachable("the host has no address".to_owned());
        for (tried, candidate) in candidates.iter().enumerate() {
            // An address that drops packets must leave time for the others.
            let share = time_left(deadline)? / (candidates.len() - tried) as u32;
            match TcpStream::connect_timeout(candidate, share) {
                Ok(stream) => return Ok(stream),
                Err(why) => failure = why.into(),
            }
        }
        Err(failure)
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.host.contains(':') {
            write!(f, "[{}]:{}", self.host, self.port)
        } else {
            write!(f, "{}:{}", self.host, self.port)
        }
    }
}

pub(crate) struct Connection {
    socket: Socket,
    tls: Option<ClientConnection>,
    client_id: StrBytes,
    correlation_id: i32,
    /// The requests and the features of the broker.
    pub(crate) offered: ApiVersionsResponse,
}

impl Connection {
    /// Connects, and asks for the versions of the broker.
    pub(crate) fn open(
        address: &Address,
        tls: Option<&Arc<rustls::ClientConfig>>,
        client_id: &str,
        deadline: Instant,
    ) -> Result<Self, Failure> {
        let secure = |config: &Arc<rustls::ClientConfig>| {
            let host = ServerName::try_from(address.host.clone());
            let host = host.map_err(|_| Failure::Tls("no certificate can have the name of this host".to_owned()))?;
            ClientConnection::new(Arc::clone(config), host).map_err(|why| Failure::Tls(tls::reason(&why)))
        };
        let stream = address.connect(deadline)?;
        stream.set_nodelay(true)?;
        let mut connection = Self {
            socket: Socket { stream, deadline },
            tls: tls.map(secure).transpose()?,
            client_id: StrBytes::from_string(client_id.to_owned()),
            correlation_id: 0,
            offered: ApiVersionsResponse::default(),
        };
        connection.offered = connection.versions()?;
        Ok(connection)
    }

    /// Sets the time by which all further requests must have their responses.
    pub(crate) fn set_deadline(&mut self, deadline: Instant) {
        self.socket.deadline = deadline;
    }

    /// Returns the highest version of a request that both sides have.
    pub(crate) fn version<Q: Request>(&self) -> Option<i16> {
        let offered = self.offered.api_keys.iter().find(|api| api.api_key == Q::KEY)?;
        let version = offered.max_version.min(Q::VERSIONS.max);
        (version >= offered.min_version.max(Q::VERSIONS.min)).then_some(version)
    }

    pub(crate) fn send<Q: Request>(&mut self, request: &Q) -> Result<Q::Response, Failure> {
        let version = self.version::<Q>().ok_or_else(not_offered::<Q>)?;
        let mut body = self.exchange(request, version)?;
        wire::decode(&mut body, version).map_err(|_| Failure::Malformed)
    }

    fn versions(&mut self) -> Result<ApiVersionsResponse, Failure> {
        let named = ApiVersionsRequest::default()
            .with_client_software_name(StrBytes::from_static_str("sim"))
            .with_client_software_version(StrBytes::from_static_str(env!("CARGO_PKG_VERSION")));
        let (mut body, mut version) = (self.exchange(&named, 3)?, 3);
        // Version 3 has the features. Brokers before 2.4 refuse it, in the format of version 0.
        if body.starts_with(&ResponseError::UnsupportedVersion.code().to_be_bytes()) {
            (body, version) = (self.exchange(&ApiVersionsRequest::default(), 0)?, 0);
        }
        let response: ApiVersionsResponse = wire::decode(&mut body, version).map_err(|_| Failure::Malformed)?;
        Failure::check(response.error_code).map(|()| response)
    }

    /// Sends a request, and returns the body of its response. All requests pass through here.
    fn exchange<Q: Request>(&mut self, request: &Q, version: i16) -> Result<Bytes, Failure> {
        let is_allowed = ALLOWED_REQUESTS
            .iter()
            .chain(&ALLOWED_CHECKS)
            .any(|key| *key as i16 == Q::KEY);
        assert!(is_allowed, "the request {} may change the cluster", Q::KEY);
        self.correlation_id += 1;
        let header = RequestHeader::default()
            .with_request_api_key(Q::KEY)
            .with_request_api_version(version)
            .with_correlation_id(self.correlation_id)
            .with_client_id(Some(self.client_id.clone()));
        let mut frame = BytesMut::new();
        frame.put_u32(0);
        let encoded = header.encode(&mut frame, Q::header_version(version));
        // An old version cannot express each request, such as `Metadata` that creates no topic.
        encoded
            .and_then(|()| request.encode(&mut frame, version))
            .map_err(|_| not_offered::<Q>())?;
        let length = frame.len() as u32 - 4;
        frame[..4].copy_from_slice(&length.to_be_bytes());
        let mut response = match &mut self.tls {
            Some(tls) => round_trip(&mut rustls::Stream::new(tls, &mut self.socket), &frame)?,
            None => round_trip(&mut self.socket, &frame)?,
        };
        match wire::decode::<ResponseHeader>(&mut response, Q::Response::header_version(version)) {
            Ok(header) if header.correlation_id == self.correlation_id => Ok(response),
            Ok(_) | Err(_) => Err(Failure::Malformed),
        }
    }
}

fn not_offered<Q: Request>() -> Failure {
    Failure::NotOffered(ApiKey::try_from(Q::KEY).map_or_else(|()| Q::KEY.to_string(), |key| format!("{key:?}")))
}

fn round_trip(stream: &mut (impl Read + Write), frame: &[u8]) -> Result<Bytes, Failure> {
    // A broker that refuses the handshake sends its reason and closes. The read finds that reason, even if the write fails.
    let written = stream
        .write_all(frame)
        .and_then(|()| stream.flush())
        .map_err(Failure::from);
    if written != Err(Failure::Closed) {
        written?;
    }
    let mut head = [0; 4];
    stream.read_exact(&mut head)?;
    let length = match u32::from_be_bytes(head) {
        _ if head.starts_with(&TLS_ALERT) => return Err(Failure::ExpectsTls),
        length @ ..=RESPONSE_BYTES_MAX => u64::from(length),
        _ => return Err(Failure::Malformed),
    };
    let mut body = Vec::new();
    if stream.take(length).read_to_end(&mut body)? as u64 == length {
        Ok(body.into())
    } else {
        Err(Failure::Closed)
    }
}

impl From<io::Error> for Failure {
    fn from(why: io::Error) -> Self {
        if let Some(error) = why.get_ref().and_then(|inner| inner.downcast_ref()) {
            return Self::Tls(tls::reason(error));
        }
        match why.kind() {
            ErrorKind::TimedOut | ErrorKind::WouldBlock => Self::TimedOut,
            ErrorKind::UnexpectedEof | ErrorKind::ConnectionReset => Self::Closed,
            ErrorKind::ConnectionAborted | ErrorKind::BrokenPipe => Self::Closed,
            other => Self::Unreachable(other.to_string()),
        }
    }
}

/// A socket with one deadline for all reads and writes, so that a response that trickles in cannot extend it.
struct Socket {
    stream: TcpStream,
    deadline: Instant,
}

fn time_left(deadline: Instant) -> io::Result<Duration> {
    let left = deadline.saturating_duration_since(Instant::now());
    if left.is_zero() {
        Err(ErrorKind::TimedOut.into())
    } else {
        Ok(left)
    }
}

impl Read for Socket {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.stream.set_read_timeout(Some(time_left(self.deadline)?))?;
        self.stream.read(buffer)
    }
}

impl Write for Socket {
    fn write(&mut self, buffer: &[u8]) -> io::Result<usize> {
        self.stream.set_write_timeout(Some(time_left(self.deadline)?))?;
        self.stream.write(buffer)
    }

    // The default writes only the first buffer, which would leave a part of a handshake unsent for a moment.
    fn write_vectored(&mut self, buffers: &[io::IoSlice<'_>]) -> io::Result<usize> {
        self.stream.set_write_timeout(Some(time_left(self.deadline)?))?;
        self.stream.write_vectored(buffers)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.stream.flush()
    }
}
