//! Reads a PKCS12 store (RFC 7292). Its MAC is not checked: a wrong password shows when a part is decrypted.

use cms::content_info::ContentInfo;
use cms::encrypted_data::EncryptedData;
use der::asn1::{AnyRef, OctetString};
use der::oid::ObjectIdentifier;
use der::{Any, Decode};
use pkcs12::cert_type::CertBag;
use pkcs12::pfx::Pfx;
use pkcs12::safe_bag::{SafeBag, SafeContents};
use pkcs12::{PKCS_12_CERT_BAG_OID, PKCS_12_KEY_BAG_OID, PKCS_12_PKCS8_KEY_BAG_OID};
use x509_cert::Certificate;

use super::content::{Key, Problem, Store};
use super::encryption::decrypt;

const ENCRYPTED_DATA: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.2.840.113549.1.7.6");
/// The attribute that a key shares with its certificate.
const LOCAL_KEY_ID: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.2.840.113549.1.9.21");

pub(super) fn read(bytes: &[u8], password: &str) -> Result<Store, Problem> {
    let parts: OctetString = Pfx::from_der(bytes)?.auth_safe.content.decode_as()?;
    let mut bags = Vec::new();
    for part in Vec::<ContentInfo>::from_der(parts.as_bytes())? {
        bags.extend(bags_of(&part, password)?);
    }
    let is_key = |bag: &&SafeBag| matches!(bag.bag_id, PKCS_12_KEY_BAG_OID | PKCS_12_PKCS8_KEY_BAG_OID);
    let key_bag = bags.iter().find(is_key);
    let mut content = Store::default();
    let mut own = None;
    for bag in bags.iter().filter(|bag| bag.bag_id == PKCS_12_CERT_BAG_OID) {
        let certificate = CertBag::from_der(value(bag)?)?.cert_value.into_bytes();
        if own.is_none() && key_bag.is_some_and(|key| key_id(key) == key_id(bag)) {
            own = Some(certificate.clone());
        }
        content.certificates.push(certificate);
    }
    if let Some(bag) = key_bag {
        let key = match bag.bag_id {
            PKCS_12_KEY_BAG_OID => Key::Plain(value(bag)?.to_vec()),
            _ => Key::Encrypted(value(bag)?.to_vec()),
        };
        content.key = Some((key, chain(own, &content.certificates)));
    }
    Ok(content)
}

fn bags_of(part: &ContentInfo, password: &str) -> Result<SafeContents, Problem> {
    if part.content_type != ENCRYPTED_DATA {
        return Ok(SafeContents::from_der(
            part.content.decode_as::<OctetString>()?.as_bytes(),
        )?);
    }
    let info = part.content.decode_as::<EncryptedData>()?.enc_content_info;
    let data = info.encrypted_content.ok_or(Problem::Damaged)?;
    let plain = decrypt(&info.content_enc_alg, data.as_bytes(), password)?;
    // One wrong password in 256 gives a valid padding.
    SafeContents::from_der(&plain).map_err(|_| Problem::WrongPassword)
}

/// Returns the value of a bag without its explicit tag.
fn value(bag: &SafeBag) -> Result<&[u8], Problem> {
    Ok(AnyRef::from_der(&bag.bag_value)?.value())
}

fn key_id(bag: &SafeBag) -> Option<&Any> {
    let mut attributes = bag.bag_attributes.as_ref()?.iter();
    attributes
        .find(|attribute| attribute.oid == LOCAL_KEY_ID)?
        .values
        .get(0)
}

/// Returns a certificate and its issuers. The store has them in any order, among others.
fn chain(own: Option<Vec<u8>>, all: &[Vec<u8>]) -> Vec<Vec<u8>> {
    let fields = |bytes: &[u8]| Certificate::from_der(bytes).ok().map(|one| one.tbs_certificate);
    let mut chain = Vec::from_iter(own);
    while let Some(last) = chain.last().and_then(|last| fields(last)) {
        let is_issuer = |other: &&Vec<u8>| fields(other).is_some_and(|other| other.subject == last.issuer);
        match all.iter().find(is_issuer).filter(|issuer| !chain.contains(issuer)) {
            Some(issuer) => chain.push(issuer.clone()),
            None => break,
        }
    }
    chain
}
