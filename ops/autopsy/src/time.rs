//! Clock times of a real cluster, and their forms in log lines.

use std::fmt;

use jiff::SignedDuration;
use jiff::civil::Date;
use serde::{Serialize, Serializer};

/// A second in milliseconds.
pub(crate) const SECOND: i64 = 1000;
/// A minute in milliseconds.
pub(crate) const MINUTE: i64 = 60 * SECOND;
const DAY: i64 = 24 * 60 * MINUTE;
const FIRST_DAY: Date = Date::constant(1970, 1, 1);
/// The end of the year 9999.
const LAST: i64 = 253_402_300_799_999;
const MONTHS: [&str; 12] = [
    "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
];

/// Milliseconds since 1970 in UTC.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Time(pub i64);

impl Time {
    /// Limits a number from a file to the years 1970 to 9999, so that differences cannot overflow.
    pub(crate) fn of(millis: i64) -> Self {
        Self(millis.clamp(0, LAST))
    }

    /// Returns the time of day, such as `11:08:30`.
    pub fn clock(self) -> String {
        let seconds = self.0.rem_euclid(DAY) / SECOND;
        format!("{:02}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60)
    }

    /// Returns the date, such as `2026-12-22`.
    pub fn date(self) -> String {
        let since_1970 = SignedDuration::from_millis(Self::of(self.0).0);
        FIRST_DAY.saturating_add(since_1970).to_string()
    }

    /// Returns the time of day, with the date if `today` is another day.
    pub fn seen_from(self, today: Time) -> String {
        if self.0.div_euclid(DAY) == today.0.div_euclid(DAY) {
            self.clock()
        } else {
            format!("{} {}", self.date(), self.clock())
        }
    }

    /// Returns the milliseconds since an earlier time.
    pub(crate) fn since(self, earlier: Time) -> i64 {
        self.0 - earlier.0
    }
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}T{}.{:03}Z", self.date(), self.clock(), self.0.rem_euclid(SECOND))
    }
}

impl Serialize for Time {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// The time stamp of a log line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Timestamp {
    /// In UTC if the stamp has a zone, else as the clock of the host shows it.
    pub time: Time,
    pub has_zone: bool,
    /// The position in the line.
    pub at: usize,
}

impl Timestamp {
    /// Finds the first time stamp of a line, in a form that Log4j, Logback or a container runtime writes.
    pub(crate) fn find(line: &str) -> Option<Self> {
        let bytes = line.as_bytes();
        let begins_number = |at: &usize| bytes[*at].is_ascii_digit() && (*at == 0 || !bytes[at - 1].is_ascii_digit());
        let written = (0..bytes.len()).filter(begins_number).find_map(|at| {
            let (time, has_zone) = Cursor(&bytes[at..]).stamp()?;
            Some(Self { time, has_zone, at })
        });
        written.or_else(|| Self::of_json(line))
    }

    fn of_json(line: &str) -> Option<Self> {
        let keys = [
            ("\"timeMillis\":", 1),
            ("\"epochSecond\":", SECOND),
            ("\"timestamp\":", 1),
        ];
        keys.into_iter().find_map(|(key, unit)| {
            let digits = line.split_once(key)?.1.trim_start();
            let number: i64 = digits.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()?;
            Some(Self {
                time: Time::of(number.saturating_mul(unit)),
                has_zone: true,
                at: 0,
            })
        })
    }
}

#[derive(Clone, Copy)]
struct Cursor<'t>(&'t [u8]);

/// Reads year, month and day.
type DateForm<'t> = fn(&mut Cursor<'t>) -> Option<[i64; 3]>;

impl<'t> Cursor<'t> {
    fn stamp(self) -> Option<(Time, bool)> {
        let forms: [DateForm<'t>; 3] = [
            |text| text.numeric_date(4),
            |text| text.numeric_date(2),
            Self::named_date,
        ];
        forms.into_iter().find_map(|form| {
            let mut text = self;
            let day = midnight(form(&mut text)?)?;
            text.skip(b" T_:")?;
            let millis = text.time_of_day()?;
            let zone = text.zone();
            Some((Time::of(day + millis - zone.unwrap_or(0)), zone.is_some()))
        })
    }

    /// Reads `2026-12-22` or `26/12/22`.
    fn numeric_date(&mut self, year_digits: usize) -> Option<[i64; 3]> {
        let year = self.number(year_digits)? + if year_digits == 2 { 2000 } else { 0 };
        self.skip(b"-/.")?;
        let month = self.number(2)?;
        self.skip(b"-/.")?;
        Some([year, month, self.number(2)?])
    }

    /// Reads `22 Dec 2026`.
    fn named_date(&mut self) -> Option<[i64; 3]> {
        let day = self.number(2)?;
        self.skip(b" -/")?;
        let month = MONTHS.iter().position(|name| self.0.starts_with(name.as_bytes()))?;
        self.0 = &self.0[3..];
        self.skip(b" -/")?;
        Some([self.number(4)?, month as i64 + 1, day])
    }

    fn time_of_day(&mut self) -> Option<i64> {
        let hour = self.number(2)?;
        self.skip(b":")?;
        let minute = self.number(2)?;
        self.skip(b":")?;
        let whole = (hour * 60 + minute) * MINUTE + self.number(2)? * SECOND;
        let millis = self.skip(b",.").and_then(|()| self.number(3));
        while self.number(1).is_some() {}
        Some(whole + millis.unwrap_or(0))
    }

    /// Reads `Z`, `+09:00`, `-0500` or `+01`. Returns the milliseconds ahead of UTC.
    fn zone(&mut self) -> Option<i64> {
        if self.skip(b"Z").is_some() {
            return Some(0);
        }
        self.skip(b" ");
        let sign = if self.0.starts_with(b"-") { -1 } else { 1 };
        self.skip(b"+-")?;
        let hours = self.number(2)?;
        self.skip(b":");
        Some(sign * (hours * 60 + self.number(2).unwrap_or(0)) * MINUTE)
    }

    fn number(&mut self, digits: usize) -> Option<i64> {
        let (number, rest) = self.0.split_at_checked(digits)?;
        let digit = |sum: i64, byte: &u8| byte.is_ascii_digit().then(|| sum * 10 + i64::from(byte - b'0'));
        let number = number.iter().try_fold(0, digit)?;
        self.0 = rest;
        Some(number)
    }

    fn skip(&mut self, one_of: &[u8]) -> Option<()> {
        let (_, rest) = self.0.split_first().filter(|(first, _)| one_of.contains(first))?;
        self.0 = rest;
        Some(())
    }
}

/// Returns the start of a day in milliseconds since 1970, if there is such a day.
fn midnight([year, month, day]: [i64; 3]) -> Option<i64> {
    let date = Date::new(year.try_into().ok()?, month.try_into().ok()?, day.try_into().ok()?).ok()?;
    date.duration_since(FIRST_DAY).as_millis().try_into().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_usual_log_patterns_give_the_same_time() {
        for (line, has_zone) in [
            ("[2026-12-22 11:08:30,774] INFO 1", false),
            ("kafka-1  | 2026-12-22T11:08:30.774 INFO", false),
            ("INFO [main] 22 Dec 2026 11:08:30,774 x", false),
            ("26/12/22 11:08:30.774 INFO", false),
            ("2026-12-22T20:08:30.774123+09:00 x", true),
            ("2026-12-22 06:08:30,774 -0500 x", true),
            ("{\"level\":\"INFO\",\"@timestamp\":\"2026-12-22T11:08:30.774Z\"}", true),
            ("{\"timeMillis\":1797937710774}", true),
        ] {
            let stamp = Timestamp::find(line).expect(line);
            assert_eq!(
                (stamp.time, stamp.has_zone),
                (Time(1_797_937_710_774), has_zone),
                "{line}"
            );
        }
        assert_eq!(Time(1_797_937_710_774).to_string(), "2026-12-22T11:08:30.774Z");
        assert_eq!(Time(midnight([2028, 2, 29]).unwrap() + DAY - 1).date(), "2028-02-29");
        assert_eq!(Timestamp::find("\tat kafka.Kafka.main(Kafka.scala:112)"), None);
    }
}
