//! A port in front of one simulated broker. It adds TLS and a login, and lets a test change the responses.

use std::io::{self, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex};

use bytes::{Buf, Bytes, BytesMut};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::api_versions_response::ApiVersion;
use kafka_protocol::messages::{
    ApiKey, ApiVersionsResponse, DescribeAclsResponse, MetadataResponse, RequestHeader, ResponseHeader,
    SaslAuthenticateRequest, SaslAuthenticateResponse, SaslHandshakeRequest, SaslHandshakeResponse,
};
use kafka_protocol::protocol::{Decodable, Encodable, StrBytes};
use rustls::{ServerConfig, ServerConnection, StreamOwned};
use sim_formats::scenario::schema::{Control, Scenario};
use wire::{Cluster, Options};

/// A request with the body of the broker's response.
#[derive(Clone)]
pub struct Exchange {
    pub key: ApiKey,
    pub version: i16,
    pub request: Bytes,
    /// `None` withholds the response.
    pub response: Option<Bytes>,
}

impl Exchange {
    pub fn request<Q: Decodable>(&self) -> Q {
        Q::decode(&mut self.request.clone(), self.version).unwrap()
    }

    /// Changes the response, if the request has this key.
    pub fn edit<R: Decodable + Encodable>(&mut self, key: ApiKey, change: impl FnOnce(&mut R)) {
        if self.key == key {
            let mut response = R::decode(self.response.as_mut().unwrap(), self.version).unwrap();
            change(&mut response);
            self.response = Some(encode(&response, self.version));
        }
    }
}

#[derive(Default)]
pub struct Listener {
    pub tls: Option<Arc<ServerConfig>>,
    /// The message of PLAIN that a client must send first.
    pub login: Option<&'static str>,
    pub change: Option<fn(&mut Exchange)>,
}

pub struct Proxy {
    pub port: u16,
    pub exchanges: Arc<Mutex<Vec<Exchange>>>,
}

/// Starts a cluster of one broker, with the topics `orders` and `pay`.
pub fn one_broker() -> Cluster {
    let scenario = Scenario::new("live", Control::kraft([101]), [1]);
    let cluster = Cluster::start_with(Options {
        scenario,
        speed: 50,
        ..Options::default()
    })
    .unwrap();
    cluster
        .run("kafka-topics --create --topic orders --partitions 3 --replication-factor 1")
        .unwrap();
    cluster
        .run("kafka-topics --create --topic pay --partitions 1 --replication-factor 1")
        .unwrap();
    cluster.wait_until("pay-0 has leader 1").unwrap();
    cluster
}

impl Proxy {
    pub fn start(cluster: &Cluster, listener: Listener) -> Self {
        let socket = TcpListener::bind("127.0.0.1:0").unwrap();
        let (port, exchanges) = (socket.local_addr().unwrap().port(), Arc::default());
        let shared = Arc::new((
            listener,
            Self {
                port,
                exchanges: Arc::clone(&exchanges),
            },
        ));
        let broker = cluster.bootstrap().to_owned();
        std::thread::spawn(move || {
            for mut client in socket.incoming().flatten() {
                let (shared, broker) = (Arc::clone(&shared), TcpStream::connect(&broker).unwrap());
                client.set_nodelay(true).unwrap();
                std::thread::spawn(move || {
                    let (listener, proxy) = &*shared;
                    let Some(tls) = &listener.tls else {
                        return proxy.serve(listener, &mut client, broker);
                    };
                    let mut stream = StreamOwned::new(ServerConnection::new(Arc::clone(tls)).unwrap(), client);
                    let _ = proxy.serve(listener, &mut stream, broker);
                    // Unread bytes would turn the close into a reset, which can overtake the alert.
                    io::copy(&mut stream.sock, &mut io::sink()).map(drop)
                });
            }
        });
        Self { port, exchanges }
    }

    pub fn address(&self) -> String {
        format!("localhost:{}", self.port)
    }

    fn serve(&self, listener: &Listener, client: &mut (impl Read + Write), mut broker: TcpStream) -> io::Result<()> {
        let mut is_admitted = listener.login.is_none();
        loop {
            let frame = read_frame(client)?;
            let mut request = frame.clone();
            let (key, version) = (
                ApiKey::try_from((&frame[..]).get_i16()).unwrap(),
                (&frame[2..]).get_i16(),
            );
            let header = RequestHeader::decode(&mut request, key.request_header_version(version)).unwrap();
            let header_version = key.response_header_version(version);
            let mut exchange = Exchange {
                key,
                version,
                request,
                response: None,
            };
            exchange.response = Some(match key {
                ApiKey::SaslHandshake => encode(&handshake(&exchange.request()), version),
                ApiKey::SaslAuthenticate => {
                    let sent = exchange.request::<SaslAuthenticateRequest>().auth_bytes;
                    is_admitted = listener.login.is_some_and(|login| login == sent);
                    let code = if is_admitted {
                        0
                    } else {
                        ResponseError::SaslAuthenticationFailed.code()
                    };
                    let echo = StrBytes::from_utf8(sent).ok();
                    encode(
                        &SaslAuthenticateResponse::default()
                            .with_error_code(code)
                            .with_error_message(echo),
                        version,
                    )
                }
                // The simulated broker has no authorizer.
                ApiKey::DescribeAcls => encode(&DescribeAclsResponse::default(), version),
                _ if key != ApiKey::ApiVersions && !is_admitted => return Ok(()),
                _ => {
                    write_frame(&mut broker, &frame)?;
                    let mut response = read_frame(&mut broker)?;
                    ResponseHeader::decode(&mut response, header_version).unwrap();
                    response
                }
            });
            self.advertise(&mut exchange);
            listener.change.iter().for_each(|change| change(&mut exchange));
            self.exchanges.lock().unwrap().push(exchange.clone());
            if let Some(body) = exchange.response {
                let header = ResponseHeader::default().with_correlation_id(header.correlation_id);
                write_frame(client, &[encode(&header, header_version), body].concat())?;
            }
        }
    }

    /// Makes the responses name this port, and the requests of SASL.
    fn advertise(&self, exchange: &mut Exchange) {
        exchange.edit(ApiKey::Metadata, |response: &mut MetadataResponse| {
            (response.brokers[0].host, response.brokers[0].port) = ("localhost".into(), self.port.into());
        });
        exchange.edit(ApiKey::ApiVersions, |response: &mut ApiVersionsResponse| {
            let offer = |key: ApiKey| ApiVersion::default().with_api_key(key as i16).with_max_version(1);
            response
                .api_keys
                .extend([ApiKey::SaslHandshake, ApiKey::SaslAuthenticate].map(offer));
        });
    }
}

fn handshake(request: &SaslHandshakeRequest) -> SaslHandshakeResponse {
    let response = SaslHandshakeResponse::default().with_mechanisms(vec!["PLAIN".into()]);
    match request.mechanism.as_str() {
        "PLAIN" => response,
        _ => response.with_error_code(ResponseError::UnsupportedSaslMechanism.code()),
    }
}

fn encode(message: &impl Encodable, version: i16) -> Bytes {
    let mut bytes = BytesMut::new();
    message.encode(&mut bytes, version).unwrap();
    bytes.freeze()
}

fn read_frame(stream: &mut impl Read) -> io::Result<Bytes> {
    let mut length = [0; 4];
    stream.read_exact(&mut length)?;
    let mut frame = vec![0; u32::from_be_bytes(length) as usize];
    stream.read_exact(&mut frame)?;
    Ok(frame.into())
}

fn write_frame(stream: &mut impl Write, frame: &[u8]) -> io::Result<()> {
    stream.write_all(&[&(frame.len() as u32).to_be_bytes(), frame].concat())
}
