//! Decrypts keys and certificates with a password: PBES2, and the older schemes of PKCS #12 that Java 8 writes.

use cbc::cipher::block_padding::Pkcs7;
use cbc::cipher::{BlockCipher, BlockDecryptMut, KeyInit, KeyIvInit};
use der::{Decode, Encode};
use pkcs12::kdf::{Pkcs12KeyType, derive_key_utf8};
use pkcs12::pbe_params::{EncryptedPrivateKeyInfo, Pkcs12PbeParams};
use pkcs12::{PKCS_12_PBE_WITH_SHAAND3_KEY_TRIPLE_DES_CBC, PKCS_12_PBEWITH_SHAAND40_BIT_RC2_CBC};
use x509_cert::spki::AlgorithmIdentifierOwned;

use super::content::Problem;

/// The block size of DES and of RC2.
const BLOCK_BYTES: usize = 8;

pub(super) fn decrypt_key(bytes: &[u8], password: &str) -> Result<Vec<u8>, Problem> {
    let info = EncryptedPrivateKeyInfo::from_der(bytes)?;
    decrypt(&info.encryption_algorithm, info.encrypted_data.as_bytes(), password)
}

pub(super) fn decrypt(scheme: &AlgorithmIdentifierOwned, data: &[u8], password: &str) -> Result<Vec<u8>, Problem> {
    let parameters = scheme.parameters.as_ref().ok_or(Problem::UnknownEncryption)?.to_der()?;
    match scheme.oid {
        pkcs5::pbes2::PBES2_OID => {
            let scheme = pkcs5::pbes2::Parameters::from_der(&parameters).map_err(|_| Problem::UnknownEncryption)?;
            scheme.decrypt(password, data).map_err(|_| Problem::WrongPassword)
        }
        PKCS_12_PBE_WITH_SHAAND3_KEY_TRIPLE_DES_CBC => older::<des::TdesEde3>(&parameters, 24, data, password),
        PKCS_12_PBEWITH_SHAAND40_BIT_RC2_CBC => older::<rc2::Rc2>(&parameters, 5, data, password),
        _ => Err(Problem::UnknownEncryption),
    }
}

/// RFC 7292, appendix C.
fn older<C>(parameters: &[u8], key_bytes: usize, data: &[u8], password: &str) -> Result<Vec<u8>, Problem>
where
    C: BlockCipher + BlockDecryptMut + KeyInit,
{
    let Pkcs12PbeParams { salt, iterations } = Pkcs12PbeParams::from_der(parameters)?;
    let derive = |purpose, bytes| derive_key_utf8::<sha1::Sha1>(password, salt.as_bytes(), purpose, iterations, bytes);
    let key = derive(Pkcs12KeyType::EncryptionKey, key_bytes)?;
    let start = derive(Pkcs12KeyType::Iv, BLOCK_BYTES)?;
    let cipher = cbc::Decryptor::<C>::new_from_slices(&key, &start).map_err(|_| Problem::Damaged)?;
    cipher
        .decrypt_padded_vec_mut::<Pkcs7>(data)
        .map_err(|_| Problem::WrongPassword)
}
