//! The versions of Kafka's builds, and the release to which each is compared.

use models::rules::NEWEST;

/// Confluent's 8.0 is a fork of Apache's 4.0.
const CONFLUENT_MAJORS_AHEAD: u32 = 4;

/// A version such as `4.4.0`, `4.5.0-SNAPSHOT` or `8.5.0-0-ccs`, in Apache's numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Version {
    major: u32,
    minor: u32,
    patch: u32,
    is_snapshot: bool,
}

impl Version {
    /// Returns `None` unless the text begins with two numbers, and is a single word in a file of steps.
    pub fn parse(text: &str) -> Option<Self> {
        if !text
            .chars()
            .all(|sign| sign.is_ascii_alphanumeric() || ".-_+".contains(sign))
        {
            return None;
        }
        let mut numbers = text
            .split(['-', '_', '+'])
            .next()?
            .split('.')
            .map(|number| number.parse::<u32>().ok());
        let mut version = Self {
            major: numbers.next()??,
            minor: numbers.next()??,
            patch: numbers.next().flatten().unwrap_or(0),
            is_snapshot: text.contains("-SNAPSHOT"),
        };
        if text.split('-').any(|part| part == "ccs" || part == "ce") {
            version.major = version.major.saturating_sub(CONFLUENT_MAJORS_AHEAD);
            // Confluent counts its own patch releases.
            version.patch = 0;
        }
        Some(version)
    }

    pub fn release(self) -> (u32, u32) {
        (self.major, self.minor)
    }

    /// Returns the nearest version that Apache has published, as far as this program knows.
    pub fn nearest_release(self) -> String {
        let newest = Self::parse(NEWEST.trim_start_matches("kraft-")).expect("the rules are named after their release");
        let (major, minor, patch) = match self {
            _ if self.release() <= newest.release() || self.patch > 0 && self.major == newest.major => (
                self.major,
                self.minor,
                self.patch.saturating_sub(self.is_snapshot.into()),
            ),
            // Trunk has the number of the next release.
            _ if self.major == newest.major => (self.major, self.minor - 1, 0),
            _ => (newest.major, newest.minor, 0),
        };
        format!("{major}.{minor}.{patch}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_build_is_compared_with_the_release_before_it() {
        for (build, release) in [
            ("4.4.0", "4.4.0"),
            ("4.1.1-acme", "4.1.1"),
            ("4.1.2-SNAPSHOT", "4.1.1"),
            ("4.2.0-SNAPSHOT", "4.2.0"),
            ("4.5.0-SNAPSHOT", "4.4.0"),
            ("8.5.0-0-ccs", "4.4.0"),
            ("8.1.3-7-ccs", "4.1.0"),
            ("5.0.0-SNAPSHOT", "4.4.0"),
        ] {
            assert_eq!(Version::parse(build).unwrap().nearest_release(), release);
        }
        for text in ["", "4", "trunk", "4.4.0, with", "4.4.0/.."] {
            assert_eq!(Version::parse(text), None);
        }
    }
}
