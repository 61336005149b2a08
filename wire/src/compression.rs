//! Unpacks the records of a compressed batch. Kafka: `Compression.wrapForInput`.

use std::io::Read;

use bytes::Buf;

/// Maximum size of the records of a batch without compression.
const BYTES_MAX: usize = 64 << 20;
/// The start of the framing that the Java client puts around blocks of Snappy. Two versions of four bytes follow.
const XERIAL: &[u8] = b"\x82SNAPPY\0";

/// Decompresses records with the codec from the attributes of their batch. Returns `None` if they are broken or too large.
pub(crate) fn decompress(codec: i16, packed: &[u8]) -> Option<Vec<u8>> {
    match codec {
        1 => read(flate2::read::MultiGzDecoder::new(packed)),
        2 => snappy(packed),
        3 => read(lz4_flex::frame::FrameDecoder::new(packed)),
        4 => read(ruzstd::decoding::StreamingDecoder::new(packed).ok()?),
        _ => None,
    }
}

fn read(decoder: impl Read) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    let count = decoder.take(BYTES_MAX as u64 + 1).read_to_end(&mut bytes).ok()?;
    (count <= BYTES_MAX).then_some(bytes)
}

fn snappy(packed: &[u8]) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    let mut add = |block: &[u8]| {
        let fits = bytes.len() + snap::raw::decompress_len(block).ok()? <= BYTES_MAX;
        bytes.extend(fits.then(|| snap::raw::Decoder::new().decompress_vec(block))?.ok()?);
        Some(())
    };
    match packed.strip_prefix(XERIAL) {
        None => add(packed)?,
        Some(framed) => {
            let mut rest = framed.get(8..)?;
            while !rest.is_empty() {
                let length = rest.try_get_u32().ok()?;
                let (block, after) = rest.split_at_checked(length as usize)?;
                add(block)?;
                rest = after;
            }
        }
    }
    Some(bytes)
}
