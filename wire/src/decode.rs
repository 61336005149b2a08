//! Decodes untrusted bytes with `kafka-protocol`, which reserves memory for each length that it reads.

use std::ops::Range;

use bytes::{Buf, Bytes, TryGetError};
use kafka_protocol::protocol::Decodable;
use kafka_protocol::protocol::buf::ByteBuf;

/// Decodes a message from the start of `bytes`, and removes it there.
pub fn decode<M: Decodable>(bytes: &mut Bytes, version: i16) -> Result<M, String> {
    let attempt = |pass| {
        let mut buffer = BoundedBuf {
            bytes: bytes.clone(),
            pass,
            varint: (0, 0),
        };
        let message = M::decode(&mut buffer, version).map_err(|why| why.to_string().trim().to_owned())?;
        Ok::<_, String>((message, buffer.bytes))
    };
    attempt(Pass::Clamped)?;
    let (message, rest) = attempt(Pass::Exact)?;
    *bytes = rest;
    Ok(message)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Pass {
    /// Each 32-bit number is at most one more than the remaining bytes. A length that is too large still fails, but cheaply.
    Clamped,
    Exact,
}

/// A buffer that refuses lengths above its own.
struct BoundedBuf {
    bytes: Bytes,
    pass: Pass,
    /// The value and the number of bits of an incomplete variable-length number.
    varint: (usize, u32),
}

impl Buf for BoundedBuf {
    fn remaining(&self) -> usize {
        self.bytes.len()
    }

    fn chunk(&self) -> &[u8] {
        &self.bytes
    }

    fn advance(&mut self, count: usize) {
        self.varint = (0, 0);
        self.bytes.advance(count);
    }

    fn try_get_i32(&mut self) -> Result<i32, TryGetError> {
        self.varint = (0, 0);
        let number = self.bytes.try_get_i32()?;
        Ok(match self.pass {
            Pass::Clamped => number.min(i32::try_from(self.bytes.len() + 1).unwrap_or(i32::MAX)),
            Pass::Exact => number,
        })
    }

    /// In a message, each variable-length number of several bytes is a length.
    fn try_get_u8(&mut self) -> Result<u8, TryGetError> {
        let byte = self.bytes.try_get_u8()?;
        let (low, bits) = self.varint;
        let (requested, available) = (low | usize::from(byte & 0x7f) << bits, self.bytes.len());
        if bits > 0 && (bits >= 28 || requested > available + 1) {
            return Err(TryGetError { requested, available });
        }
        self.varint = if byte < 0x80 { (0, 0) } else { (requested, bits + 7) };
        Ok(byte)
    }
}

impl ByteBuf for BoundedBuf {
    fn peek_bytes(&mut self, range: Range<usize>) -> Bytes {
        self.bytes.slice(range)
    }

    fn get_bytes(&mut self, size: usize) -> Bytes {
        self.bytes.split_to(size)
    }
}
