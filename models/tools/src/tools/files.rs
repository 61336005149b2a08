//! The output of `ls` for the directories of a broker.

use super::dump_log::TIME;
use super::output::ToolOutput;

/// A file or a directory.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct File {
    name: String,
    size: u64,
    is_folder: bool,
}

impl File {
    /// Returns a file with this size in bytes.
    pub fn new(name: String, size: u64) -> Self {
        Self {
            name,
            size,
            is_folder: false,
        }
    }

    /// Returns a directory.
    pub fn folder(name: String) -> Self {
        Self {
            is_folder: true,
            ..Self::new(name, 4096)
        }
    }
}

/// The form of a listing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ListFormat {
    /// `-l`
    pub long: bool,
    /// `-h`
    pub human: bool,
    /// `-a` or `-A`
    pub all: bool,
}

/// Returns the output of `ls` at a time in milliseconds since the beginning.
pub fn list(mut files: Vec<File>, form: ListFormat, now: i64) -> ToolOutput {
    files.retain(|file| form.all || !file.name.starts_with('.'));
    files.sort_by(|one, other| one.name.cmp(&other.name));
    if !form.long {
        return ToolOutput::success(files.into_iter().map(|file| file.name).collect());
    }
    let size = |file: &File| {
        if form.human {
            human_size(file.size)
        } else {
            file.size.to_string()
        }
    };
    let width = files.iter().map(|file| size(file).len()).max().unwrap_or(0);
    let date = date(TIME + now);
    let line = |file: &File| {
        let rights = if file.is_folder { "drwxr-xr-x" } else { "-rw-r--r--" };
        format!("{rights} 1 kafka kafka {:>width$} {date} {}", size(file), file.name)
    };
    ToolOutput::success(files.iter().map(line).collect())
}

/// Returns a size as `ls -h` does: rounded up, with one digit after the point below 10.
fn human_size(bytes: u64) -> String {
    const UNITS: [&str; 5] = ["", "K", "M", "G", "T"];
    let (mut unit, mut size) = (0, 1_u64);
    while bytes / size >= 1024 && unit + 1 < UNITS.len() {
        (unit, size) = (unit + 1, size * 1024);
    }
    let tenths = (bytes * 10).div_ceil(size);
    match unit {
        0 => bytes.to_string(),
        _ if tenths < 100 => format!("{}.{}{}", tenths / 10, tenths % 10, UNITS[unit]),
        _ => format!("{}{}", bytes.div_ceil(size), UNITS[unit]),
    }
}

/// Returns a time in milliseconds since 1970 as `Sep 13 12:26`.
fn date(time: i64) -> String {
    in_utc(time).strftime("%b %e %H:%M").to_string()
}

fn in_utc(time: i64) -> jiff::civil::DateTime {
    let moment = jiff::Timestamp::from_millisecond(time).unwrap_or(jiff::Timestamp::MAX);
    jiff::tz::Offset::UTC.to_datetime(moment)
}

/// Returns a time in milliseconds since 1970 as `2020-09-13 12:26:40,000`, with these letters before the hour and the fraction.
pub fn calendar_time(time: i64, before_hour: char, before_fraction: char) -> String {
    let at = in_utc(time);
    let (day, second) = (at.strftime("%Y-%m-%d"), at.strftime("%H:%M:%S"));
    format!("{day}{before_hour}{second}{before_fraction}{:03}", at.millisecond())
}

/// Returns the output of `date` at a time in milliseconds since 1970. `+%s` prints seconds, and other formats the date and the time.
pub fn clock(time: i64, format: Option<&str>) -> String {
    if format.is_some_and(|format| format.starts_with("+%s")) {
        return (time / 1_000).to_string();
    }
    if let Some(format) = format.and_then(|format| format.strip_prefix('+')) {
        let whole = calendar_time(time, ' ', '.');
        let fields = [
            ("%Y", 0..4),
            ("%m", 5..7),
            ("%d", 8..10),
            ("%F", 0..10),
            ("%H", 11..13),
            ("%M", 14..16),
            ("%S", 17..19),
            ("%T", 11..19),
        ];
        let fill = |text: String, (field, range)| text.replace(field, &whole[range]);
        return fields.into_iter().fold(format.to_owned(), fill);
    }
    in_utc(time).strftime("%a %b %e %H:%M:%S UTC %Y").to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_and_dates_look_like_those_of_ls() {
        for (bytes, text) in [
            (340, "340"),
            (1_020, "1020"),
            (9_591, "9.4K"),
            (10_485_760, "10M"),
            (63_988, "63K"),
        ] {
            assert_eq!(human_size(bytes), text);
        }
        assert_eq!(date(TIME), "Sep 13 12:26");
        assert_eq!(date(1_709_251_140_000), "Feb 29 23:59");
        assert_eq!(clock(1_709_251_140_000, None), "Thu Feb 29 23:59:00 UTC 2024");
        assert_eq!(clock(0, None), "Thu Jan  1 00:00:00 UTC 1970");
        assert_eq!(clock(1_709_251_140_000, Some("+%s")), "1709251140");
    }
}
