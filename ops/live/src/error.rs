//! The errors that end the reading of a cluster, and the failures of single requests.

use std::fmt;

use kafka_protocol::ResponseError;
use sim_formats::names::error_name;

/// The reason why a cluster gives no snapshot. It never has a password or a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    pub message: String,
    /// A sentence about the way out.
    pub help: String,
}

impl Error {
    pub(crate) fn new(message: impl Into<String>, help: impl Into<String>) -> Self {
        Self {
            message: message.into(),
            help: help.into(),
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for Error {}

/// The reason why a request has no usable response. It names no host, because answers may be anonymous.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Failure {
    TimedOut,
    /// There is no connection, for this reason.
    Unreachable(String),
    Closed,
    /// The broker speaks TLS, and the client does not.
    ExpectsTls,
    Tls(String),
    Login(String),
    /// The broker has no usable version of this request.
    NotOffered(String),
    /// The response has this error code.
    Refused(i16),
    Malformed,
    /// The response lacks something, in these words.
    Incomplete(&'static str),
}

impl Failure {
    /// Converts the error code of a response.
    pub(crate) fn check(code: i16) -> Result<(), Self> {
        match ResponseError::try_from_code(code) {
            None => Ok(()),
            Some(ResponseError::RequestTimedOut) => Err(Self::TimedOut),
            Some(_) => Err(Self::Refused(code)),
        }
    }

    pub(crate) fn help(&self) -> &'static str {
        match self {
            Self::TimedOut | Self::Unreachable(_) => {
                "check the address, and name more brokers; if none runs, `sim autopsy` reads their files"
            }
            Self::Closed | Self::ExpectsTls | Self::Malformed => {
                "the port must be a listener of a broker, and security.protocol in the file of --command-config must match it"
            }
            Self::Tls(_) => "check security.protocol and the settings ssl.* in the file of --command-config",
            Self::Login(_) => "check sasl.mechanism and sasl.jaas.config in the file of --command-config",
            Self::NotOffered(_) => "give the port of a broker of Kafka 1.0 or later, not that of a controller",
            Self::Incomplete(_) => "ask again, or ask another broker",
            Self::Refused(_) => {
                "the user needs the operations Describe and DescribeConfigs on the cluster and its topics"
            }
        }
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TimedOut => f.write_str("no response in time"),
            Self::Unreachable(why) => f.write_str(why),
            Self::Closed => f.write_str("the broker has closed the connection"),
            Self::ExpectsTls => f.write_str("the listener expects TLS"),
            Self::Tls(why) => write!(f, "TLS has failed: {why}"),
            Self::Login(why) => write!(f, "the login has failed: {why}"),
            Self::NotOffered(request) => write!(f, "the broker does not offer {request}"),
            Self::Refused(code) => write!(f, "refused with {}", code_name(*code)),
            Self::Incomplete(what) => f.write_str(what),
            Self::Malformed => f.write_str("the response is not in Kafka's protocol"),
        }
    }
}

/// Returns the name of an error in Kafka's documentation, such as `CLUSTER_AUTHORIZATION_FAILED`.
fn code_name(code: i16) -> String {
    let Some(error) = ResponseError::try_from_code(code).filter(|error| !matches!(error, ResponseError::Unknown(_)))
    else {
        return format!("error {code}");
    };
    error_name(error)
}

/// Replaces control characters in a text from a broker, so that it can neither add a line nor steer a terminal.
pub(crate) fn printable(text: &str) -> String {
    text.replace(char::is_control, "?")
}
