//! Decides which properties have an instance in a world, and why the others have none.

use super::find;

/// A requirement of a property. A world without it has no instance of the property.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Need {
    /// KRaft's control plane.
    Kraft,
    /// ZooKeeper's control plane.
    ZooKeeper,
    /// A quorum of KRaft controllers.
    Quorum,
    /// ZooKeeper servers that run the Zab protocol.
    Servers,
    /// A producer.
    Writes,
    /// A producer that waits for a response.
    Answers,
    /// A producer with `acks=all`.
    AcksAll,
    /// An idempotent producer.
    Idempotent,
    /// A consumer, or a client that asks for end offsets.
    Reads,
    /// A consumer of records.
    Consumer,
    /// A partition with more than one replica.
    Followers,
    Reassignment,
    /// A controlled shutdown.
    Shutdown,
    /// A run without a clock.
    NoClock,
    /// A run with a clock.
    Clock,
    /// A consumer group.
    Groups,
    /// A transactional producer.
    Transactions,
    /// Coordinators that run: in a play, or in the slots of a world without a script.
    Coordinators,
    /// A producer whose batches have sequence numbers.
    Numbering,
    /// An idempotent producer, or one with the rules of a library.
    Order,
}

impl Need {
    /// Returns the reason that is printed if the requirement is missing.
    pub fn reason(self) -> &'static str {
        match self {
            Self::Kraft => "needs KRaft, and this is ZooKeeper",
            Self::ZooKeeper => "needs ZooKeeper, and this is KRaft",
            Self::Quorum => "no quorum of controllers",
            Self::Servers => "no ensemble with `protocol: Zab`",
            Self::Writes => "no producer",
            Self::Answers => "no producer that waits for an answer",
            Self::AcksAll => "no producer with acks=all",
            Self::Idempotent => "no idempotent producer",
            Self::Order => "no idempotent producer and no `KafkaProducer`",
            Self::Reads => "no client that reads",
            Self::Consumer => "no consumer",
            Self::Followers => "no partition with two replicas",
            Self::Reassignment => "no reassignment",
            Self::Shutdown => "no clean shutdown",
            Self::NoClock => "judged without a clock only",
            Self::Clock | Self::Coordinators => "judged with a clock only",
            Self::Groups => "no consumer group",
            Self::Transactions => "no transactional producer",
            Self::Numbering => "no producer that numbers its batches",
        }
    }
}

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
