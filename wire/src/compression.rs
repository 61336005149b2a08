//! Packs and unpacks the records of a compressed batch. Kafka: `Compression`.

use std::io::{Read, Write};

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

/// Returns the codec that a value of `compression.type` asks for. `producer` asks for none.
pub(crate) fn codec_of(name: &str) -> Option<i16> {
    let place = ["uncompressed", "gzip", "snappy", "lz4", "zstd"]
        .iter()
        .position(|known| *known == name)?;
    Some(place as i16)
}

/// Compresses records with a codec.
pub(crate) fn compress(codec: i16, records: &[u8]) -> Vec<u8> {
    const IN_MEMORY: &str = "a buffer in memory takes all bytes";
    match codec {
        1 => {
            let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
            encoder
                .write_all(records)
                .and_then(|()| encoder.finish())
                .expect(IN_MEMORY)
        }
        2 => snap::raw::Encoder::new().compress_vec(records).expect(IN_MEMORY),
        3 => {
            let mut encoder = lz4_flex::frame::FrameEncoder::new(Vec::new());
            encoder.write_all(records).expect(IN_MEMORY);
            encoder.finish().expect(IN_MEMORY)
        }
        4 => ruzstd::encoding::compress_to_vec(records, ruzstd::encoding::CompressionLevel::Fastest),
        _ => records.to_vec(),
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
