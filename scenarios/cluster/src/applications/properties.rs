//! The properties of Kafka's consumer that have an effect here.

use checker::settling::NEVER;
use models::coordinator::group::assignor::{Assignor, Library};
use sim_core::Span;
use sim_tools::command::steps::Isolation;
use sim_tools::command::tools::values::Properties;
use sim_tools::groups::Protocol;

use super::settings::ConsumerSettings;

/// The default of `auto.commit.interval.ms`.
const COMMIT_INTERVAL: Span = Span::from_s(5);

impl ConsumerSettings {
    /// Applies properties in their order, and returns the names of those without an effect.
    ///
    /// # Errors
    /// If Kafka refuses a value.
    pub fn set_all<'p>(&mut self, properties: &'p Properties) -> Result<Vec<&'p str>, String> {
        let mut ignored = Vec::new();
        // The library comes first, because it decides which property is the interval of metadata requests.
        let (library, others): (Vec<_>, Vec<_>) = properties.iter().partition(|(name, _)| name == "library");
        for (name, value) in library.into_iter().chain(others) {
            let has_effect = self.set(name, value.trim());
            if !has_effect.map_err(|valid| format!("the consumer property {name} is {valid}, not `{value}`"))? {
                ignored.push(name.as_str());
            }
        }
        let last = |wanted: &str| Some(&properties.iter().rfind(|(name, _)| name == wanted)?.1);
        if self.protocol == Protocol::Consumer && last("group.remote.assignor").is_none() {
            self.assignor = Assignor::Uniform;
        }
        if last("enable.auto.commit").is_some_and(|value| value.eq_ignore_ascii_case("false")) {
            self.auto_commit = None;
        }
        Ok(ignored)
    }

    /// Applies one property. Returns false if it has no effect. The error describes the valid values.
    fn set(&mut self, name: &str, value: &str) -> Result<bool, &'static str> {
        let time = || {
            let ms: u64 = value.parse().map_err(|_| "a number of milliseconds")?;
            Ok::<_, &str>(Span::from_us(ms.saturating_mul(1_000)).min(NEVER))
        };
        let is_java = self.library == Library::Java;
        match (name, value.to_lowercase().as_str()) {
            ("group.id", _) => value.clone_into(&mut self.group),
            ("client.id", _) => value.clone_into(&mut self.client),
            ("group.instance.id", _) => self.instance = Some(value.to_owned()),
            ("group.protocol", "classic") => self.protocol = Protocol::Classic,
            ("group.protocol", "consumer") => self.protocol = Protocol::Consumer,
            ("group.protocol", _) => return Err("classic or consumer"),
            ("group.remote.assignor", _) => {
                let known = Assignor::named(value).filter(|known| Assignor::REMOTE.contains(known));
                self.assignor = known.ok_or("uniform or range")?;
            }
            ("partition.assignment.strategy", _) => {
                let named = |name: &str| Assignor::named(name.trim()).filter(|known| Assignor::ALL.contains(known));
                let all: Option<Vec<Assignor>> = value.split(',').map(named).collect();
                self.fallbacks = all.ok_or("a list of Kafka's own assignors")?;
                self.assignor = self.fallbacks.remove(0);
            }
            ("auto.offset.reset", policy @ ("earliest" | "latest" | "none")) => {
                (self.from_beginning, self.requires_offset) = (policy == "earliest", policy == "none");
                self.reset_age = None;
            }
            ("auto.offset.reset", policy) => {
                let age = policy.strip_prefix("by_duration:").and_then(duration);
                self.reset_age = Some(age.ok_or("earliest, latest, none, or a duration such as by_duration:PT1H")?);
                self.from_beginning = false;
                self.requires_offset = false;
            }
            ("isolation.level", "read_committed") => self.isolation = Isolation::ReadCommitted,
            ("isolation.level", "read_uncommitted") => self.isolation = Isolation::ReadUncommitted,
            ("isolation.level", _) => return Err("read_committed or read_uncommitted"),
            ("enable.auto.commit", "true" | "false") => self.auto_commit = self.auto_commit.or(Some(COMMIT_INTERVAL)),
            ("enable.auto.commit", _) => return Err("true or false"),
            ("auto.commit.interval.ms", _) => self.auto_commit = Some(time()?),
            ("session.timeout.ms", _) => (self.times.session, self.follows_release) = (time()?, false),
            ("heartbeat.interval.ms", _) => self.times.heartbeat = time()?,
            ("max.poll.interval.ms", _) => self.times.rebalance = time()?,
            // In librdkafka, `metadata.max.age.ms` only limits the age of a cache. Its interval turns the refresh off with -1 or 0.
            ("metadata.max.age.ms", _) if is_java => self.metadata_age = time()?,
            ("topic.metadata.refresh.interval.ms", "-1" | "0") if !is_java => self.metadata_age = NEVER,
            ("topic.metadata.refresh.interval.ms", _) if !is_java => self.metadata_age = time()?,
            // `library` and `commit` are no properties of Kafka. They describe the program around the consumer.
            ("library", "java") => self.library = Library::Java,
            ("library", "librdkafka") => self.library = Library::Librdkafka,
            ("library", _) => return Err("java or librdkafka"),
            ("commit", "each") => (self.commits_records, self.auto_commit) = (true, None),
            ("commit", _) => return Err("each"),
            ("bootstrap.servers", _) => {}
            _ => return Ok(false),
        }
        Ok(true)
    }
}

/// Parses a duration of ISO 8601 in lower case, with whole numbers: `p1dt2h30m`.
fn duration(text: &str) -> Option<Span> {
    let text = text
        .strip_prefix('p')
        .filter(|rest| !rest.is_empty() && !rest.ends_with('t'))?;
    let (days, time) = text.split_once('t').unwrap_or((text, ""));
    let mut seconds = 0;
    for (mut rest, units) in [
        (days, &[('d', 86_400)][..]),
        (time, &[('h', 3_600), ('m', 60), ('s', 1)]),
    ] {
        for (unit, length) in units {
            if let Some((number, after)) = rest.split_once(*unit) {
                seconds += u64::from(number.parse::<u32>().ok()?) * length;
                rest = after;
            }
        }
        rest.is_empty().then_some(())?;
    }
    seconds.checked_mul(1_000_000).map(Span::from_us)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_duration_has_days_hours_minutes_and_seconds_in_this_order() {
        assert_eq!(duration("p1dt2h3m4s"), Some(Span::from_s(93_784)));
        assert_eq!(duration("pt8s"), Some(Span::from_s(8)));
        for wrong in ["p", "pt", "8s", "p8s", "pt1s1m", "pt-1s", "pth", "p4294967295d"] {
            assert_eq!(duration(wrong), None, "{wrong}");
        }
    }
}
