//! The content of a store of any format, and the reasons why a store cannot be used.

use std::fmt;

/// An opened store. Its key is still encrypted.
#[derive(Default)]
pub(crate) struct Store {
    /// The certificates to trust, in DER.
    pub(super) certificates: Vec<Vec<u8>>,
    /// The first key, with its own certificate and then those of its issuers.
    pub(super) key: Option<(Key, Vec<Vec<u8>>)>,
}

/// A private key in DER.
pub(super) enum Key {
    Plain(Vec<u8>),
    /// An `EncryptedPrivateKeyInfo` of PKCS #8.
    Encrypted(Vec<u8>),
    /// The same structure with the scheme of JKS.
    OfJks(Vec<u8>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Problem {
    Damaged,
    WrongPassword,
    UnknownEncryption,
    NoCertificate,
}

impl From<der::Error> for Problem {
    fn from(_: der::Error) -> Self {
        Self::Damaged
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Damaged => "it is damaged, or neither PEM, PKCS12 nor JKS",
            Self::WrongPassword => "the password is wrong or missing",
            Self::UnknownEncryption => "its encryption is not supported; AES and triple DES in PKCS #8 or PKCS12 are",
            Self::NoCertificate => "it has no certificate",
        })
    }
}
