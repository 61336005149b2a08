//! Compares Kafka's versions, such as `2.0.1` or `3.9`.

/// The last line of each major version. Before 1.0, the third number counted the feature releases.
const LAST_LINES: [(&str, &str); 6] = [
    ("0.8.2", "0.8.1"),
    ("0.11", "0.10.2"),
    ("1.0", "0.11.0"),
    ("2.0", "1.1"),
    ("3.0", "2.8"),
    ("4.0", "3.9"),
];

/// Returns the numbers of the first release that begins like this version.
pub fn first_of(version: &str) -> [u32; 4] {
    padded(version, 0)
}

/// Returns numbers that no release which begins like this version exceeds.
pub fn last_of(version: &str) -> [u32; 4] {
    padded(version, u32::MAX)
}

fn padded(version: &str, missing: u32) -> [u32; 4] {
    let mut numbers = version.split('.').filter_map(|number| number.parse().ok());
    std::array::from_fn(|_| numbers.next().unwrap_or(missing))
}

/// Returns true if a release has a fix. `fixed_in` lists the first fixed release of each line, and all later lines have the fix, too.
pub fn has_fix(fixed_in: &[impl AsRef<str>], release: &str) -> bool {
    (1..).zip(fixed_in).any(|(place, fixed)| {
        let fixed = fixed.as_ref();
        let line = fixed.rsplit_once('.').map_or(fixed, |(line, _)| line);
        first_of(fixed) <= last_of(release) && (place == fixed_in.len() || last_of(release) <= last_of(line))
    })
}

/// Returns the newest release without a fix: `2.0.0` for `2.0.1` and `2.1.0`, and `3.6` for `3.7.0`.
pub fn last_without_fix(fixed_in: &[String]) -> Option<String> {
    let (newest, earlier) = fixed_in.split_last()?;
    let numbers = first_of(newest);
    let next_line = LAST_LINES.iter().find(|(next, _)| first_of(next) == numbers);
    let before = match (next_line, numbers) {
        (Some((_, line)), _) => (*line).to_owned(),
        (None, [major, minor, 0, 0]) => format!("{major}.{}", minor.checked_sub(1)?),
        (None, [major, minor, patch, 0]) => format!("{major}.{minor}.{}", patch - 1),
        (None, [major, minor, feature, patch]) => format!("{major}.{minor}.{feature}.{}", patch - 1),
    };
    match earlier.last() {
        Some(backport) if first_of(backport) >= first_of(&before) => last_without_fix(earlier),
        Some(_) | None => Some(before),
    }
}

/// Returns the line whose last release a preset stands for.
pub fn line_of(preset: &str) -> Option<&str> {
    match preset.split_once('-')? {
        (_, "0.10") => Some("0.10.2"),
        (_, "0.11") => Some("0.11.0"),
        (_, line) => Some(line),
    }
}
