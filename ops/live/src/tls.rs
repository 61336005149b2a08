//! Configures TLS so that it accepts the certificates that Kafka's Java client accepts.

use std::sync::Arc;

use der::Decode;
use der::oid::ObjectIdentifier;
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use rustls::crypto::{WebPkiSupportedAlgorithms, verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use rustls::{AlertDescription, CertificateError, DigitallySignedStruct, RootCertStore, SignatureScheme};
use x509_cert::Certificate;
use x509_cert::ext::pkix::SubjectAltName;
use x509_cert::ext::pkix::name::GeneralName;

use crate::error::Error;
use crate::stores::Identity;

const COMMON_NAME: ObjectIdentifier = ObjectIdentifier::new_unwrap("2.5.4.3");

/// Whether the certificate of a broker must have its host. An empty `ssl.endpoint.identification.algorithm` turns it off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum HostCheck {
    On,
    Off,
}

pub(crate) fn config(
    trusted: Vec<CertificateDer<'static>>,
    identity: Option<Identity>,
    host_check: HostCheck,
) -> Result<Arc<rustls::ClientConfig>, Error> {
    // The other provider of `rustls` needs the C library AWS-LC.
    #[allow(deprecated)]
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(trusted.iter().cloned());
    if roots.is_empty() {
        let help = "set ssl.truststore.location to a store with the issuer of the brokers' certificates";
        return Err(Error::new("there is no certificate to trust", help));
    }
    let verifier = Verifier {
        trusted,
        roots,
        host_check,
        algorithms: provider.signature_verification_algorithms,
    };
    let builder = rustls::ClientConfig::builder_with_provider(Arc::clone(&provider))
        .with_safe_default_protocol_versions()
        .expect("the provider has the default versions")
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(verifier));
    let Some(Identity { chain, key }) = identity else {
        return Ok(Arc::new(builder.with_no_client_auth()));
    };
    let key = provider.key_provider.load_private_key(key).map_err(|_| {
        let help = "use RSA with 2048 to 4096 bits, the curve P-256 or P-384, or Ed25519";
        Error::new("the kind of the key in the key store is not supported", help)
    })?;
    // `with_client_auth_cert` would refuse certificates of X.509 version 1, which brokers accept.
    let resolver = SingleCertAndKey::from(CertifiedKey::new(chain, key));
    Ok(Arc::new(builder.with_client_cert_resolver(Arc::new(resolver))))
}

/// Checks chains and signatures with `rustls`, and the host as Java does.
#[derive(Debug)]
struct Verifier {
    trusted: Vec<CertificateDer<'static>>,
    roots: RootCertStore,
    host_check: HostCheck,
    algorithms: WebPkiSupportedAlgorithms,
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        own: &CertificateDer<'_>,
        issuers: &[CertificateDer<'_>],
        host: &ServerName<'_>,
        _ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        let parsed = ParsedCertificate::try_from(own)?;
        // A trust store may have the broker's own certificate instead of its issuer.
        if !self.trusted.iter().any(|trusted| trusted.as_ref() == own.as_ref()) {
            verify_server_cert_signed_by_trust_anchor(&parsed, &self.roots, issuers, now, self.algorithms.all)?;
        }
        if self.host_check == HostCheck::On && !has_as_common_name(own, host) {
            verify_server_name(&parsed, host)?;
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        verify_tls12_signature(message, certificate, signature, &self.algorithms)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        verify_tls13_signature(message, certificate, signature, &self.algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}

/// Returns true if a certificate has no alternative DNS name, and the host as its common name (RFC 2818).
fn has_as_common_name(certificate: &[u8], host: &ServerName<'_>) -> bool {
    let (ServerName::DnsName(host), Ok(certificate)) = (host, Certificate::from_der(certificate)) else {
        return false;
    };
    let fields = certificate.tbs_certificate;
    let has_dns_name = match fields.get::<SubjectAltName>() {
        Ok(None) => false,
        Ok(Some((_, names))) => names.0.iter().any(|name| matches!(name, GeneralName::DnsName(_))),
        Err(_) => true,
    };
    let mut attributes = fields.subject.0.iter().flat_map(|part| part.0.iter());
    let name = attributes.rfind(|attribute| attribute.oid == COMMON_NAME);
    let host = host.as_ref();
    let wildcard = host.split_once('.').map(|(_, domain)| format!("*.{domain}"));
    let mut accepted = [Some(host), wildcard.as_deref()].into_iter().flatten();
    !has_dns_name
        && name.is_some_and(|name| accepted.any(|one| name.value.value().eq_ignore_ascii_case(one.as_bytes())))
}

/// Describes a failure without the names of hosts.
pub(crate) fn reason(error: &rustls::Error) -> String {
    let sentence = match error {
        rustls::Error::InvalidCertificate(problem) => match problem {
            CertificateError::UnknownIssuer | CertificateError::BadSignature => {
                "the trust store does not have the issuer of the broker's certificate"
            }
            CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. } => {
                "the broker's certificate is for another host; an empty ssl.endpoint.identification.algorithm accepts it"
            }
            CertificateError::Expired | CertificateError::ExpiredContext { .. } => {
                "the broker's certificate has expired"
            }
            CertificateError::NotValidYet | CertificateError::NotValidYetContext { .. } => {
                "the broker's certificate is not valid yet"
            }
            CertificateError::Other(other) if other.to_string() == "UnsupportedCertVersion" => {
                "the broker's certificate has X.509 version 1, which is not supported"
            }
            CertificateError::Other(other) if other.to_string() == "CaUsedAsEndEntity" => {
                "the broker's certificate has CA:TRUE, which is accepted only if the trust store has that very certificate"
            }
            CertificateError::UnsupportedSignatureAlgorithmContext { .. }
            | CertificateError::UnsupportedSignatureAlgorithmForPublicKeyContext { .. } => {
                "the broker's certificate is signed in a way that is not supported, such as with SHA-1 or the curve P-521"
            }
            _ => return format!("the broker's certificate is refused ({problem})"),
        },
        rustls::Error::AlertReceived(AlertDescription::HandshakeFailure) => {
            "the broker has refused the handshake: either its key has the curve P-521, which is not supported, or it has no \
             cipher of TLS 1.2 or 1.3 in common, or it needs another client certificate than that of the first key in the key store"
        }
        rustls::Error::AlertReceived(
            AlertDescription::CertificateRequired
            | AlertDescription::BadCertificate
            | AlertDescription::CertificateUnknown
            | AlertDescription::UnknownCA,
        ) => {
            "the broker needs a client certificate that it trusts; of several keys in a key store, only the first is used"
        }
        rustls::Error::InvalidMessage(_) => "the listener does not speak TLS",
        _ => return error.to_string(),
    };
    sentence.to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_refused_handshake_names_its_usual_causes() {
        let sentence = reason(&rustls::Error::AlertReceived(AlertDescription::HandshakeFailure));
        assert!(
            sentence.contains("P-521") && sentence.contains("first key"),
            "{sentence}"
        );
    }
}
