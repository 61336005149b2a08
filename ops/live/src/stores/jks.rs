//! Reads a store in Java's format JKS: a list of entries, and a SHA-1 hash over the password and this list.

use bytes::{Buf, TryGetError};
use der::Decode;
use pkcs12::pbe_params::EncryptedPrivateKeyInfo;
use sha1::{Digest, Sha1};

use super::content::{Key, Problem, Store};

pub(super) const MAGIC: [u8; 4] = [0xfe, 0xed, 0xfe, 0xed];
const VERSION: u32 = 2;
/// The tags of entries.
const PRIVATE_KEY: u32 = 1;
const TRUSTED_CERTIFICATE: u32 = 2;
const HASH_BYTES: usize = 20;
/// The format puts these words between the password and the list.
const SEPARATOR: &[u8] = b"Mighty Aphrodite";

impl From<TryGetError> for Problem {
    fn from(_: TryGetError) -> Self {
        Self::Damaged
    }
}

/// Reads a store. As in Java, the hash is checked only with a password.
pub(super) fn read(bytes: &[u8], password: Option<&str>) -> Result<Store, Problem> {
    let mut rest = bytes;
    take(&mut rest, MAGIC.len())?;
    if rest.try_get_u32()? != VERSION {
        return Err(Problem::Damaged);
    }
    let mut content = Store::default();
    for _ in 0..rest.try_get_u32()? {
        let tag = rest.try_get_u32()?;
        let (_alias, _created) = (name(&mut rest)?, rest.try_get_u64()?);
        match tag {
            TRUSTED_CERTIFICATE => content.certificates.push(certificate(&mut rest)?),
            PRIVATE_KEY => {
                let key = Key::OfJks(data(&mut rest)?);
                let chain = (0..rest.try_get_u32()?).map(|_| certificate(&mut rest));
                content.key.get_or_insert((key, chain.collect::<Result<_, _>>()?));
            }
            _ => return Err(Problem::Damaged),
        }
    }
    let list = &bytes[..bytes.len() - rest.len()];
    let stored = take(&mut rest, HASH_BYTES)?;
    match password {
        Some(password) if hash(password, &[SEPARATOR, list]) != stored => Err(Problem::WrongPassword),
        Some(_) | None => Ok(content),
    }
}

/// Returns a key in PKCS #8. The stored bytes are a salt, the key masked by a chain of hashes, and a hash of the key.
pub(super) fn decrypt_key(bytes: &[u8], password: &str) -> Result<Vec<u8>, Problem> {
    let info = EncryptedPrivateKeyInfo::from_der(bytes)?;
    let mut rest = info.encrypted_data.as_bytes();
    let mut mask = take(&mut rest, HASH_BYTES)?.to_vec();
    let (masked, check) = rest.split_last_chunk::<HASH_BYTES>().ok_or(Problem::Damaged)?;
    let mut key = Vec::new();
    for block in masked.chunks(HASH_BYTES) {
        mask = hash(password, &[&mask]);
        key.extend(block.iter().zip(&mask).map(|(byte, mask)| byte ^ mask));
    }
    if hash(password, &[&key]) == check {
        Ok(key)
    } else {
        Err(Problem::WrongPassword)
    }
}

fn hash(password: &str, parts: &[&[u8]]) -> Vec<u8> {
    let mut hash = Sha1::new();
    password.encode_utf16().for_each(|unit| hash.update(unit.to_be_bytes()));
    parts.iter().for_each(|part| hash.update(part));
    hash.finalize().to_vec()
}

fn certificate(rest: &mut &[u8]) -> Result<Vec<u8>, Problem> {
    let _kind = name(rest)?;
    data(rest)
}

fn name<'b>(rest: &mut &'b [u8]) -> Result<&'b [u8], Problem> {
    let length = rest.try_get_u16()?;
    take(rest, length.into())
}

fn data(rest: &mut &[u8]) -> Result<Vec<u8>, Problem> {
    let length = rest.try_get_u32()?;
    take(rest, length as usize).map(<[u8]>::to_vec)
}

fn take<'b>(rest: &mut &'b [u8], count: usize) -> Result<&'b [u8], Problem> {
    rest.split_off(..count).ok_or(Problem::Damaged)
}
