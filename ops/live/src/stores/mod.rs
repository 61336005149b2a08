//! Reads key stores and trust stores as PEM, PKCS12 or JKS. The content shows the format.

mod content;
mod encryption;
mod jks;
mod pem;
mod pfx;

use der::asn1::{AnyRef, OctetStringRef};
use der::{Decode, Encode, Tag, TagNumber};
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use x509_cert::Certificate;

use content::Key;
pub(crate) use content::{Problem, Store};

/// The certificate of a client with those of its issuers, and its key.
pub(crate) struct Identity {
    pub(crate) chain: Vec<CertificateDer<'static>>,
    pub(crate) key: PrivateKeyDer<'static>,
}

impl Store {
    pub(crate) fn open(bytes: &[u8], password: Option<&str>) -> Result<Self, Problem> {
        match std::str::from_utf8(bytes) {
            Ok(text) if text.contains(pem::BEGIN) => pem::read(text),
            _ if bytes.starts_with(&jks::MAGIC) => jks::read(bytes, password),
            _ => pfx::read(bytes, password.unwrap_or_default()),
        }
    }

    /// Returns the certificates to trust. As in Java, the certificate of a key is among them.
    pub(crate) fn trusted(self) -> Result<Vec<CertificateDer<'static>>, Problem> {
        let Self { certificates, key } = self;
        let own = key.and_then(|(_, chain)| chain.into_iter().next());
        let all: Vec<_> = certificates.into_iter().chain(own).map(CertificateDer::from).collect();
        if all.is_empty() {
            Err(Problem::NoCertificate)
        } else {
            Ok(all)
        }
    }

    /// Returns the first key. As in Java, a store without one gives a client without a certificate.
    pub(crate) fn identity(self, password: &str) -> Result<Option<Identity>, Problem> {
        let Some((key, chain)) = self.key else {
            return Ok(None);
        };
        let key = match key {
            Key::Plain(bytes) => bytes,
            Key::Encrypted(bytes) => encryption::decrypt_key(&bytes, password)?,
            Key::OfJks(bytes) => jks::decrypt_key(&bytes, password)?,
        };
        let own = chain.first().ok_or(Problem::NoCertificate)?;
        let key = with_public_point(&key, own).unwrap_or(key);
        Ok(Some(Identity {
            key: PrivateKeyDer::try_from(key).map_err(|_| Problem::WrongPassword)?,
            chain: chain.into_iter().map(CertificateDer::from).collect(),
        }))
    }
}

/// Returns an elliptic-curve key in the form of SEC 1, with the public point of its certificate. Java leaves the point out,
/// and `ring` needs it. Returns `None` for other keys.
fn with_public_point(pkcs8: &[u8], certificate: &[u8]) -> Option<Vec<u8>> {
    const ELLIPTIC_CURVE: der::oid::ObjectIdentifier = der::oid::ObjectIdentifier::new_unwrap("1.2.840.10045.2.1");
    let public = Certificate::from_der(certificate)
        .ok()?
        .tbs_certificate
        .subject_public_key_info;
    let fields = Vec::<AnyRef<'_>>::from_der(pkcs8)
        .ok()
        .filter(|_| public.algorithm.oid == ELLIPTIC_CURVE)?;
    let inner: OctetStringRef<'_> = fields.get(2)?.decode_as().ok()?;
    let inner = Vec::<AnyRef<'_>>::from_der(inner.as_bytes()).ok()?;
    let point = public.subject_public_key.to_der().ok()?;
    let tag = Tag::ContextSpecific {
        constructed: true,
        number: TagNumber::N1,
    };
    vec![*inner.first()?, *inner.get(1)?, AnyRef::new(tag, &point).ok()?]
        .to_der()
        .ok()
}
