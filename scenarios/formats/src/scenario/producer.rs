//! Reads the properties of a producer on top of the defaults of its library. Kafka: `ProducerConfig`; librdkafka: `rd_kafka_conf_finalize`.

use models::config::sender::{Library, Settings, Stickiness};
use models::terms::Acks;
use sim_core::Span;
use sim_tools::tools::KafkaRelease;
use sim_tools::tools::partitioner::KeyHash;

/// Kafka's default of `max.in.flight.requests.per.connection`, and its maximum with idempotence.
pub const IN_FLIGHT_MAX: u32 = 5;

/// The longest timeout of a producer. Kafka allows 24 days.
const TIMEOUT_MAX: Span = Span::from_s(3_600);

/// The effect of a producer's properties.
#[derive(Clone, Debug)]
pub struct Configured {
    pub settings: Settings,
    /// `None` treats a record with a key like any other.
    pub keys: Option<KeyHash>,
    /// The names of the properties without an effect.
    pub ignored: Vec<String>,
}

/// Applies properties to a client of the release of a preset. A later property replaces an earlier one.
///
/// # Errors
/// If the library refuses a value, or if the value is not modelled.
pub fn configured(preset: &str, properties: &[(String, String)]) -> Result<Configured, String> {
    let release = KafkaRelease::version_of_preset(preset).unwrap_or((3, 9));
    let given = |names: &[&str]| {
        let found = properties.iter().rfind(|(name, _)| names.contains(&name.as_str()));
        found.map(|(_, value)| value.trim().to_lowercase())
    };
    let (settings, keys) = match given(&["library"]).as_deref() {
        None | Some("java") => (Settings::java(release), KeyHash::Murmur2),
        Some("librdkafka") => (Settings::librdkafka(), KeyHash::Crc32),
        Some(other) => {
            return Err(format!(
                "the producer property library={other} is not modelled: java and librdkafka are"
            ));
        }
    };
    let mut own = Configured {
        settings,
        keys: Some(keys),
        ignored: Vec::new(),
    };
    let idempotence = match given(&["enable.idempotence"]).as_deref() {
        None | Some("default") => None,
        Some("false") => Some(false),
        Some("true") => Some(true),
        Some(other) => return Err(format!("enable.idempotence is true or false, not `{other}`")),
    };
    if idempotence == Some(true) {
        (own.settings.acks, own.settings.retries, own.settings.in_flight) = (Acks::All, u8::MAX, IN_FLIGHT_MAX);
    }
    for (name, value) in properties {
        let refusal = |why: &str| format!("the producer property {name}={value} {why}");
        own.set(name, value.trim()).map_err(refusal)?;
    }
    let settings = &mut own.settings;
    settings.idempotent = is_idempotent(settings, idempotence, release)?;
    if given(&["delivery.timeout.ms", "message.timeout.ms"]).is_none() {
        settings.delivery = settings.delivery.max(settings.linger + settings.request);
    }
    // Kafka: `CommonClientConfigs.postProcessReconnectBackoffConfigs`.
    if given(&["reconnect.backoff.ms"]).is_some() && given(&["reconnect.backoff.max.ms"]).is_none() {
        settings.reconnect.max = settings.reconnect.first;
    }
    Ok(own)
}

/// Applies `enable.idempotence`. Other properties switch the default off. Kafka: `postProcessAndValidateIdempotenceConfigs`.
fn is_idempotent(settings: &Settings, given: Option<bool>, release: (u32, u32)) -> Result<bool, String> {
    let is_possible = settings.acks == Acks::All && settings.retries > 0;
    match given {
        Some(true) if !is_possible => Err("enable.idempotence=true needs acks=all and retries above 0".to_owned()),
        _ if !given.unwrap_or(settings.idempotent) || !is_possible => Ok(false),
        _ if settings.in_flight <= IN_FLIGHT_MAX => Ok(true),
        None if release < (4, 0) => Ok(false),
        _ => Err(format!(
            "an idempotent producer needs max.in.flight.requests.per.connection of at most {IN_FLIGHT_MAX}"
        )),
    }
}

impl Configured {
    /// Applies one property. The error ends a sentence about it.
    fn set(&mut self, name: &str, value: &str) -> Result<(), &'static str> {
        let own = &mut self.settings;
        let is_java = own.library == Library::Java;
        let number = || value.parse::<u64>().map_err(|_| "needs a number");
        let count = || number().map(|count| u32::try_from(count).unwrap_or(u32::MAX));
        let positive = || count().and_then(|count| (count > 0).then_some(count).ok_or("needs a number above 0"));
        let time = || number().map(|ms| Span::from_us(ms.saturating_mul(1_000)).min(TIMEOUT_MAX));
        let timeout = || time().map(|span| span.max(Span::from_ms(1)));
        match (name, value) {
            ("acks", "all" | "-1") => own.acks = Acks::All,
            ("acks", "1") => own.acks = Acks::Leader,
            ("acks", "0") => own.acks = Acks::None,
            ("acks", _) => return Err("needs all, -1, 1 or 0"),
            ("retries", _) => own.retries = u8::try_from(number()?).unwrap_or(u8::MAX),
            ("max.in.flight.requests.per.connection", _) => own.in_flight = positive()?,
            ("batch.size", _) => own.batch_bytes = count()?,
            ("batch.num.messages", _) => own.batch_records = positive()?,
            ("linger.ms", _) => own.linger = time()?,
            ("request.timeout.ms", _) => own.request = timeout()?,
            ("message.timeout.ms", "0") => own.delivery = TIMEOUT_MAX,
            ("delivery.timeout.ms" | "message.timeout.ms", _) => own.delivery = timeout()?,
            ("retry.backoff.ms", _) => own.backoff = timeout()?,
            ("retry.backoff.max.ms", _) => own.backoff_max = timeout()?,
            ("reconnect.backoff.ms", _) => own.reconnect.first = time()?,
            ("reconnect.backoff.max.ms", _) => own.reconnect.max = time()?,
            ("metadata.max.age.ms", _) if is_java => own.metadata_age = Span::from_ms(count()?.into()),
            ("max.block.ms", _) if is_java => own.block = Some(timeout()?),
            ("partitioner.class", _) if value.ends_with(".RoundRobinPartitioner") => {
                (self.keys, own.stickiness) = (None, Stickiness::RoundRobin);
            }
            ("partitioner.class", _) => return Err("is not modelled: RoundRobinPartitioner and the default are"),
            ("partitioner.ignore.keys", "true") if own.stickiness == Stickiness::Bytes => self.keys = None,
            ("max.in.flight", _) if !is_java => own.in_flight = positive()?,
            ("queue.buffering.max.ms", _) if !is_java => own.linger = time()?,
            ("topic.metadata.refresh.interval.ms", _) if !is_java => own.metadata_age = time()?,
            ("sticky.partitioning.linger.ms", _) if !is_java => own.stickiness = Stickiness::Time(time()?),
            ("partitioner", "consistent_random") if !is_java => self.keys = Some(KeyHash::Crc32),
            ("partitioner", "murmur2_random") if !is_java => self.keys = Some(KeyHash::Murmur2),
            ("partitioner", "random") if !is_java => (self.keys, own.stickiness) = (None, Stickiness::Time(Span::ZERO)),
            ("partitioner", _) if !is_java => {
                return Err("is not modelled: consistent_random, murmur2_random and random are");
            }
            ("transactional.id", _) => return Err("is not modelled: use `.transaction`"),
            ("library" | "enable.idempotence" | "bootstrap.servers" | "client.id", _) => {}
            _ => self.ignored.push(name.to_owned()),
        }
        Ok(())
    }
}
