//! Reads PEM. In a properties file a block is one line, which the usual parsers refuse.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use super::content::{Key, Problem, Store};

pub(super) const BEGIN: &str = "-----BEGIN ";

pub(super) fn read(text: &str) -> Result<Store, Problem> {
    let (mut certificates, mut key) = (Vec::new(), None);
    for block in text.split(BEGIN).skip(1) {
        let (label, rest) = block.split_once("-----").ok_or(Problem::Damaged)?;
        let (body, _) = rest.split_once("-----END ").ok_or(Problem::Damaged)?;
        if body.contains("DEK-Info:") {
            return Err(Problem::UnknownEncryption);
        }
        let letters: String = body.split_whitespace().collect();
        let bytes = STANDARD.decode(letters).map_err(|_| Problem::Damaged)?;
        match label {
            "CERTIFICATE" => certificates.push(bytes),
            "ENCRYPTED PRIVATE KEY" => key = key.or(Some(Key::Encrypted(bytes))),
            "PRIVATE KEY" | "RSA PRIVATE KEY" | "EC PRIVATE KEY" => key = key.or(Some(Key::Plain(bytes))),
            _ => {}
        }
    }
    Ok(Store {
        key: key.map(|key| (key, certificates.clone())),
        certificates,
    })
}
