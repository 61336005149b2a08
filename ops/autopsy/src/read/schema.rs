//! Decodes a binary metadata record by Kafka's own definition of its type, into the JSON that `kafka-dump-log` prints.

use std::sync::LazyLock;

use serde_json::{Map, Value};
use sim_formats::names::error_name;
use sim_tools::ids::TopicId;

macro_rules! definitions {
    ($($name:literal),*) => { [$(include_str!(concat!("../../schemas/", $name, "Record.json"))),*] };
}

static SCHEMAS: LazyLock<Vec<Schema>> = LazyLock::new(|| {
    let texts = definitions![
        "BrokerRegistrationChange",
        "ClearElr",
        "Config",
        "FeatureLevel",
        "FenceBroker",
        "Partition",
        "PartitionChange",
        "RegisterBroker",
        "RegisterController",
        "RemoveTopic",
        "Topic",
        "UnfenceBroker",
        "UnregisterBroker"
    ];
    let read = |text: &&str| Schema::of(text).expect("the definitions are part of the program");
    texts.iter().map(read).collect()
});

/// The records around a transaction, by their keys. Their fields are of no use here.
const MARKERS: [(u64, &str); 3] = [
    (23, "BEGIN_TRANSACTION_RECORD"),
    (24, "END_TRANSACTION_RECORD"),
    (25, "ABORT_TRANSACTION_RECORD"),
];

struct Schema {
    key: u64,
    /// The name as a dump has it, such as `TOPIC_RECORD`.
    kind: String,
    fields: Vec<Field>,
}

struct Field {
    /// The name as a dump has it, such as `topicId`.
    name: String,
    /// The type, or that of the elements of a list.
    kind: String,
    is_list: bool,
    first_version: u64,
    last_version: u64,
    tag: Option<u64>,
    /// The fields of a structure.
    fields: Vec<Field>,
}

/// The bytes are no metadata record.
#[derive(Debug)]
pub(super) struct Malformed;

/// Returns the type and the data of a record, or `None` for a type without a definition here.
///
/// A version newer than the definition is read as far as its fields are the same.
pub(super) fn decode(value: &[u8]) -> Result<Option<(&'static str, Value)>, Malformed> {
    // Kafka: `AbstractApiMessageSerde.read`.
    let mut bytes = Reader(value);
    let (frame, key, version) = (bytes.varint()?, bytes.varint()?, bytes.varint()?);
    if frame != 1 {
        return Err(Malformed);
    }
    let Some(schema) = SCHEMAS.iter().find(|schema| schema.key == key) else {
        let marker = MARKERS.iter().find(|(other, _)| *other == key);
        return Ok(marker.map(|(_, kind)| (*kind, Value::Null)));
    };
    Ok(Some((&schema.kind, bytes.structure(&schema.fields, version)?)))
}

/// Returns the type and the data of a metadata record about brokers, topics or settings, as `kafka-dump-log` prints them.
pub fn decode_record(value: &[u8]) -> Option<(&'static str, Value)> {
    decode(value).ok().flatten().filter(|(_, data)| !data.is_null())
}

impl Schema {
    fn of(text: &str) -> Option<Self> {
        let lines = text.lines().filter(|line| !line.trim_start().starts_with("//"));
        let json: Value = serde_json::from_str(&lines.collect::<String>()).ok()?;
        // Kafka spells the kind of a record like the name of an error: `TOPIC_RECORD` for `TopicRecord`.
        let kind = error_name(format_args!("{}", json["name"].as_str()?));
        Some(Self {
            key: json["apiKey"].as_u64()?,
            kind,
            fields: Field::all(&json)?,
        })
    }
}

impl Field {
    fn all(parent: &Value) -> Option<Vec<Self>> {
        parent["fields"]
            .as_array()
            .into_iter()
            .flatten()
            .map(Self::of)
            .collect()
    }

    fn of(json: &Value) -> Option<Self> {
        let (name, kind, versions) = (
            json["name"].as_str()?,
            json["type"].as_str()?,
            json["versions"].as_str()?,
        );
        let (first_version, last_version) = match (versions.strip_suffix('+'), versions.split_once('-')) {
            (Some(first), _) => (first.parse().ok()?, u64::MAX),
            (None, Some((first, last))) => (first.parse().ok()?, last.parse().ok()?),
            (None, None) => (versions.parse().ok()?, versions.parse().ok()?),
        };
        Some(Self {
            name: name[..1].to_lowercase() + &name[1..],
            kind: kind.trim_start_matches("[]").to_owned(),
            is_list: kind.starts_with("[]"),
            first_version,
            last_version,
            tag: json["tag"].as_u64().or_else(|| json["tag"].as_str()?.parse().ok()),
            fields: Self::all(json)?,
        })
    }
}

/// Reads the flexible encoding (KIP-482), which all versions of metadata records have.
struct Reader<'b>(&'b [u8]);

impl<'b> Reader<'b> {
    fn structure(&mut self, fields: &[Field], version: u64) -> Result<Value, Malformed> {
        let present = || {
            let all = fields.iter();
            all.filter(|field| (field.first_version..=field.last_version).contains(&version))
        };
        let mut data = Map::new();
        for field in present().filter(|field| field.tag.is_none()) {
            data.insert(field.name.clone(), self.field(field, version)?);
        }
        for _ in 0..self.varint()? {
            let (tag, size) = (self.varint()?, self.varint()?);
            let mut tagged = Reader(self.take(size)?);
            if let Some(field) = present().find(|field| field.tag == Some(tag)) {
                data.insert(field.name.clone(), tagged.field(field, version)?);
            }
        }
        Ok(Value::Object(data))
    }

    fn field(&mut self, field: &Field, version: u64) -> Result<Value, Malformed> {
        if !field.is_list {
            return self.element(field, version);
        }
        match self.varint()?.checked_sub(1) {
            None => Ok(Value::Null),
            Some(count) => (0..count).map(|_| self.element(field, version)).collect(),
        }
    }

    fn element(&mut self, field: &Field, version: u64) -> Result<Value, Malformed> {
        Ok(match field.kind.as_str() {
            "bool" => (self.array::<1>()? != [0]).into(),
            "int8" => i8::from_be_bytes(self.array()?).into(),
            "int16" => i16::from_be_bytes(self.array()?).into(),
            "uint16" => u16::from_be_bytes(self.array()?).into(),
            "int32" => i32::from_be_bytes(self.array()?).into(),
            "int64" => i64::from_be_bytes(self.array()?).into(),
            "uuid" => TopicId(u128::from_be_bytes(self.array()?)).to_string().into(),
            "string" => match self.varint()?.checked_sub(1) {
                None => Value::Null,
                Some(length) => String::from_utf8_lossy(self.take(length)?).into(),
            },
            _ => self.structure(&field.fields, version)?,
        })
    }

    fn varint(&mut self) -> Result<u64, Malformed> {
        let mut number = 0;
        for shift in (0..35).step_by(7) {
            let [byte] = self.array()?;
            number |= u64::from(byte & 0x7f) << shift;
            if byte < 0x80 {
                return Ok(number);
            }
        }
        Err(Malformed)
    }

    fn array<const N: usize>(&mut self) -> Result<[u8; N], Malformed> {
        self.take(N as u64)?.try_into().map_err(|_| Malformed)
    }

    fn take(&mut self, length: u64) -> Result<&'b [u8], Malformed> {
        let length = usize::try_from(length).map_err(|_| Malformed)?;
        self.0.split_off(..length).ok_or(Malformed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_field_has_a_type_that_the_reader_has() {
        fn check(field: &Field) {
            let simple = ["bool", "int8", "int16", "uint16", "int32", "int64", "uuid", "string"];
            assert_eq!(
                simple.contains(&field.kind.as_str()),
                field.fields.is_empty(),
                "{}",
                field.name
            );
            field.fields.iter().for_each(check);
        }
        SCHEMAS.iter().flat_map(|schema| &schema.fields).for_each(check);
    }

    /// Damage to a file fails the checksum of its batch, so the fuzz of whole files does not reach this reader.
    #[test]
    fn random_bytes_of_each_type_and_version_give_a_record_or_an_error() {
        use rand_chacha::rand_core::{Rng, SeedableRng};
        let (mut rng, mut records) = (rand_chacha::ChaCha8Rng::seed_from_u64(0), 0);
        for round in 0..20_000 {
            let head = [1, SCHEMAS[round % SCHEMAS.len()].key as u8, (round % 6) as u8];
            // Small numbers make lengths that fit.
            let byte = |number: u32| (number >> 8) as u8 & if number.is_multiple_of(8) { 0xff } else { 3 };
            let bytes: Vec<u8> = head
                .into_iter()
                .chain((0..round % 97).map(|_| byte(rng.next_u32())))
                .collect();
            if let Ok(Some((kind, data))) = decode(&bytes) {
                records += usize::from(crate::record::Record::of_json(kind, &data).is_some());
            }
        }
        assert!(records > 500, "{records}");
    }
}
