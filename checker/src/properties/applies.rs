//! Decides which properties have an instance in a world, and why the others have none.

use super::find;

pub use super::need::Need;

/// A requested property without an instance in this world.
#[derive(Clone, Copy, PartialEq, Eq, Debug, serde::Serialize)]
pub struct NotApplicable {
    /// Property name.
    pub name: &'static str,
    /// Reason for the missing instance.
    pub reason: &'static str,
}

/// Returns the reason why the property has no instance if `has` rejects one of its requirements. Otherwise returns
/// `None`.
pub fn not_applicable(name: &str, has: impl Fn(Need) -> bool) -> Option<NotApplicable> {
    let property = find(name)?;
    let missing = property.needs.iter().find(|need| !has(**need))?;
    Some(NotApplicable {
        name: property.about.name,
        reason: missing.reason(),
    })
}

/// Summarizes properties without an instance: each with its reason, or the count per reason if there are many.
pub fn summary(without: &[NotApplicable]) -> String {
    const NAMED_MAX: usize = 3;
    if without.len() <= NAMED_MAX {
        let each = without.iter().map(|none| format!("{} ({})", none.name, none.reason));
        return format!("not applicable: {}", each.collect::<Vec<String>>().join(", "));
    }
    let mut reasons: Vec<(&str, usize)> = Vec::new();
    for none in without {
        match reasons.iter_mut().find(|(reason, _)| *reason == none.reason) {
            Some((_, count)) => *count += 1,
            None => reasons.push((none.reason, 1)),
        }
    }
    let each = reasons.iter().map(|(reason, count)| format!("{reason} ({count})"));
    let each = each.collect::<Vec<String>>().join("; ");
    format!("{} not applicable: {each}", without.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_missing_need_is_the_reason() {
        let why = |name: &str, missing: Need| not_applicable(name, |need| need != missing).map(|why| why.reason);
        assert_eq!(why("isr-active", Need::Kraft), Some(Need::Kraft.reason()));
        assert_eq!(why("isr-active", Need::ZooKeeper), None);
        assert_eq!(
            why("controller-fenced", Need::ZooKeeper),
            Some(Need::ZooKeeper.reason())
        );
        assert_eq!(why("leader-returns", Need::Writes), None);
    }
}
