//! Reads the properties file of a Kafka client: the protocol, the login, the stores and the timeouts.
//!
//! # Logins
//!
//! No message of `sim` contains a password or a key.
//!
//! | In the file of `--command-config` | Supported |
//! |---|---|
//! | `security.protocol` | `PLAINTEXT`, `SSL`, `SASL_PLAINTEXT`, `SASL_SSL` |
//! | `sasl.mechanism`, `sasl.jaas.config` | `PLAIN`, `SCRAM-SHA-256`, `SCRAM-SHA-512`. Kerberos, OAuth and IAM are not supported |
//! | `ssl.truststore.*` | PEM, PKCS12 and JKS. The default is the system's certificates. A broker's certificate must be X.509 version 3 |
//! | `ssl.keystore.*`, `ssl.key.password` | The same formats, for mutual TLS. The first key of the store is used |
//! | `ssl.endpoint.identification.algorithm` | An empty value accepts a trusted certificate of any host |
//! | `request.timeout.ms`, `default.api.timeout.ms` | The time for one request (10 seconds) and for all (60 seconds, or three times the first), each at most 10 minutes |
//! | `config.providers` | Placeholders are refused |

use std::collections::BTreeMap;
use std::fs::File;
use std::io::Read;
use std::sync::Arc;
use std::time::Duration;

use rustls::pki_types::CertificateDer;
use sim_text::input::diagnostic::reason;
use sim_text::input::properties;

use crate::error::{Error, printable};
use crate::jaas;
use crate::sasl::{Login, Mechanism};
use crate::stores::{self, Identity, Store};
use crate::tls::{self, HostCheck};

/// Maximum value of each timeout.
const TIMEOUT_MS_MAX: u64 = 600_000;
/// Maximum size of a key store or trust store.
const STORE_BYTES_MAX: u64 = 16 << 20;

/// The way to connect to a cluster. The default has neither TLS nor a login. It has no `Debug`, because it holds secrets.
#[derive(Clone)]
pub struct ClientConfig {
    pub(crate) tls: Option<Arc<rustls::ClientConfig>>,
    pub(crate) login: Option<Login>,
    pub(crate) client_id: String,
    /// `request.timeout.ms`: the time for one connection or one request.
    pub(crate) request_timeout: Duration,
    /// `default.api.timeout.ms`: the time for all requests together.
    pub(crate) total_timeout: Duration,
}

impl Default for ClientConfig {
    fn default() -> Self {
        Self {
            tls: None,
            login: None,
            client_id: "sim".to_owned(),
            request_timeout: Duration::from_secs(10),
            total_timeout: Duration::from_secs(60),
        }
    }
}

impl ClientConfig {
    /// Parses the text of a properties file, and reads the stores that it names.
    ///
    /// # Errors
    /// If a setting is wrong or not supported, or if a store cannot be opened.
    pub fn parse(text: &str) -> Result<Self, Error> {
        let pairs = properties::pairs(text).map_err(|why| Error::new(why, "write a backslash as `\\\\`"))?;
        let properties = Properties(pairs.into_iter().collect());
        properties.check_providers()?;
        let protocol = properties.get("security.protocol").unwrap_or("PLAINTEXT");
        let (has_tls, has_login) = match protocol.to_uppercase().as_str() {
            "PLAINTEXT" => (false, false),
            "SSL" => (true, false),
            "SASL_PLAINTEXT" => (false, true),
            "SASL_SSL" => (true, true),
            _ => {
                let help = "use PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL";
                return Err(Error::new("security.protocol has an unknown value", help));
            }
        };
        let default = Self::default();
        let request_timeout = properties.timeout("request.timeout.ms", default.request_timeout)?;
        Ok(Self {
            login: has_login.then(|| properties.login()).transpose()?,
            tls: has_tls.then(|| properties.tls()).transpose()?,
            client_id: properties.get("client.id").map_or(default.client_id, str::to_owned),
            total_timeout: properties
                .timeout("default.api.timeout.ms", default.total_timeout.max(3 * request_timeout))?,
            request_timeout,
        })
    }
}

struct Properties(BTreeMap<String, String>);

impl Properties {
    /// Returns a value that is not empty. Kafka trims all values, passwords included.
    fn get(&self, name: &str) -> Option<&str> {
        self.0
            .get(name)
            .map(|value| value.trim())
            .filter(|value| !value.is_empty())
    }

    /// Refuses placeholders, which would otherwise be sent as passwords.
    fn check_providers(&self) -> Result<(), Error> {
        let is_used = |name: &str| name.starts_with("ssl.") || name.starts_with("sasl.");
        let found = self
            .0
            .iter()
            .find(|(name, value)| is_used(name) && value.contains("${"));
        match found.filter(|_| self.get("config.providers").is_some()) {
            None => Ok(()),
            Some((name, _)) => Err(Error::new(
                format!(
                    "{} takes its value from config.providers, which is not supported",
                    printable(name)
                ),
                "write the value into the file",
            )),
        }
    }

    fn timeout(&self, name: &str, default: Duration) -> Result<Duration, Error> {
        match self.get(name).map(str::parse::<u64>) {
            None => Ok(default),
            Some(Ok(ms @ 1..)) => Ok(Duration::from_millis(ms.min(TIMEOUT_MS_MAX))),
            Some(_) => Err(Error::new(
                format!("{name} is not a positive number"),
                "give the milliseconds, such as 30000",
            )),
        }
    }

    fn login(&self) -> Result<Login, Error> {
        let name = self.get("sasl.mechanism").unwrap_or("GSSAPI");
        let Some(mechanism) = Mechanism::ALL
            .into_iter()
            .find(|one| one.name().eq_ignore_ascii_case(name))
        else {
            // A broken line end can join the next setting, with its password, to this value.
            let name = name
                .split(|letter: char| !letter.is_ascii_alphanumeric() && !"-_".contains(letter))
                .next();
            return Err(Error::new(
                format!("the SASL mechanism {} is not supported", name.unwrap_or_default()),
                "set sasl.mechanism to PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512, or give the output of `kafka-topics --describe`",
            ));
        };
        let help = "write sasl.jaas.config=MODULE required username=\"NAME\" password=\"PASSWORD\";";
        let refuse = |problem: &str| Error::new(format!("sasl.jaas.config {problem}"), help);
        let text = self.get("sasl.jaas.config").ok_or_else(|| refuse("is missing"))?;
        let mut options = jaas::options(text).ok_or_else(|| refuse("cannot be parsed"))?;
        Ok(Login {
            mechanism,
            user: options.remove("username").ok_or_else(|| refuse("has no username"))?,
            password: options.remove("password").ok_or_else(|| refuse("has no password"))?,
            is_token: options
                .get("tokenauth")
                .is_some_and(|value| value.eq_ignore_ascii_case("true")),
        })
    }

    fn tls(&self) -> Result<Arc<rustls::ClientConfig>, Error> {
        let host_check = match self.0.get("ssl.endpoint.identification.algorithm") {
            Some(value) if value.trim().is_empty() => HostCheck::Off,
            Some(_) | None => HostCheck::On,
        };
        tls::config(self.trusted()?, self.identity()?, host_check)
    }

    /// Returns the certificates of the trust store. Without one, those of the system count.
    fn trusted(&self) -> Result<Vec<CertificateDer<'static>>, Error> {
        let (name, bytes) = match self.get("ssl.truststore.certificates") {
            Some(text) => ("ssl.truststore.certificates", text.as_bytes().to_vec()),
            None => match self.file("ssl.truststore.location")? {
                Some(bytes) => ("ssl.truststore.location", bytes),
                None => return Ok(rustls_native_certs::load_native_certs().certs),
            },
        };
        let store = Store::open(&bytes, self.get("ssl.truststore.password"));
        let help = "check the trust store and ssl.truststore.password";
        store.and_then(Store::trusted).map_err(|why| unusable(name, why, help))
    }

    fn identity(&self) -> Result<Option<Identity>, Error> {
        let (name, bytes) = match self.get("ssl.keystore.key") {
            Some(key) => {
                let chain = self.get("ssl.keystore.certificate.chain").unwrap_or_default();
                ("ssl.keystore.key", format!("{key}\n{chain}").into_bytes())
            }
            None => match self.file("ssl.keystore.location")? {
                Some(bytes) => ("ssl.keystore.location", bytes),
                None => return Ok(None),
            },
        };
        let password = self.get("ssl.keystore.password");
        let key_password = self.get("ssl.key.password").or(password).unwrap_or_default();
        let identity = Store::open(&bytes, password).and_then(|store| store.identity(key_password));
        let help = "check the key store, ssl.keystore.password and ssl.key.password";
        identity.map_err(|why| unusable(name, why, help))
    }

    fn file(&self, name: &str) -> Result<Option<Vec<u8>>, Error> {
        let Some(path) = self.get(name) else { return Ok(None) };
        let mut bytes = Vec::new();
        let read = File::open(path).and_then(|file| file.take(STORE_BYTES_MAX).read_to_end(&mut bytes));
        let help = "a relative path starts at the current folder, as in Kafka's tools";
        read.map_err(|why| Error::new(format!("cannot read the file of {name}: {}", reason(&why)), help))?;
        Ok(Some(bytes))
    }
}

fn unusable(name: &str, why: stores::Problem, help: &str) -> Error {
    Error::new(format!("{name} cannot be used: {why}"), help)
}
