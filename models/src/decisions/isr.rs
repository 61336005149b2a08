//! Conditions under which a replica may enter the ISR, each with its source.

use crate::metadata::{BrokerState, Registration};
use crate::rules::{IsrEligible, Rules};
use crate::terms::ids::{BrokerEpoch, Offset};

/// A replica that may enter the ISR, with the state that its leader or the controller has.
pub struct Candidate<'a> {
    /// The registration of its broker.
    pub registration: Option<&'a Registration>,
    /// The broker epoch of its last fetch, if fetches carry one.
    pub broker_epoch: Option<BrokerEpoch>,
    /// Its progress in the log. `None` in the controller, which checks only the registration.
    pub progress: Option<Progress>,
}

/// The log end offset of a follower, and the offsets of the leader that it has to reach.
#[derive(Clone, Copy)]
pub struct Progress {
    /// The follower's log end offset.
    pub end: Offset,
    /// The leader's log end offset when its leadership began.
    pub epoch_start: Offset,
    /// The leader's high watermark.
    pub high_watermark: Offset,
}

impl Candidate<'_> {
    /// Whether the replica may enter the ISR under these rules.
    pub fn may_enter(&self, rules: Rules<'_>) -> bool {
        let Self {
            registration,
            broker_epoch,
            progress,
        } = self;
        let reached = |of: fn(&Progress) -> Offset| progress.as_ref().is_none_or(|known| known.end >= of(known));
        // KAFKA-7128: it has the log up to the start of the leader epoch.
        let has_epoch_start = reached(|leader| leader.epoch_start) || !rules.isr_epoch_start().is_on();
        // `Partition.isFollowerInSync`: it has the log up to the high watermark.
        let has_high_watermark = reached(|leader| leader.high_watermark) || !rules.isr_high_watermark().is_on();
        // KIP-841: its broker is neither fenced nor in controlled shutdown.
        let is_eligible = || rules.isr_eligible().admits(registration.map(|known| known.state));
        // KIP-903: its broker has not restarted since the fetch.
        let is_same_life = || broker_epoch.is_none() || registration.map(|known| known.epoch) == *broker_epoch;
        has_epoch_start && has_high_watermark && is_eligible() && (is_same_life() || !rules.isr_broker_epoch().is_on())
    }
}

impl IsrEligible {
    /// Whether a broker in this state may be in a proposed ISR.
    pub fn admits(self, state: Option<BrokerState>) -> bool {
        match (self, state) {
            (Self::Off, _) => true,
            (Self::Unfenced, Some(state)) => state != BrokerState::Fenced,
            (Self::NotStopping, Some(state)) => state != BrokerState::ShuttingDown,
            (Self::On, Some(state)) => matches!(state, BrokerState::Unfenced | BrokerState::Controlling),
            (Self::Unfenced | Self::NotStopping | Self::On, None) => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::{Features, Reads};
    use crate::terms::ids::Directory;

    const UNFENCED: Registration = Registration {
        epoch: BrokerEpoch(2),
        state: BrokerState::Unfenced,
        directory: Directory(0),
    };
    const FENCED: Registration = Registration {
        state: BrokerState::Fenced,
        ..UNFENCED
    };

    fn may_enter(
        features: &Features,
        registration: &Registration,
        epoch: u32,
        [end, start, committed]: [u32; 3],
    ) -> bool {
        let candidate = Candidate {
            registration: Some(registration),
            broker_epoch: Some(BrokerEpoch(epoch)),
            progress: Some(Progress {
                end: Offset(end),
                epoch_start: Offset(start),
                high_watermark: Offset(committed),
            }),
        };
        candidate.may_enter(Rules::new(features, &Reads::default()))
    }

    #[test]
    fn a_replica_enters_the_isr_only_if_it_meets_each_condition_whose_switch_is_on() {
        assert!(may_enter(&Features::KRAFT_4_3, &UNFENCED, 2, [5, 5, 5]));
        for (switch, registration, epoch, offsets) in [
            ("isr_epoch_start", &UNFENCED, 2, [4, 5, 4]),
            ("isr_high_watermark", &UNFENCED, 2, [4, 4, 5]),
            ("isr_eligible", &FENCED, 2, [5, 5, 5]),
            ("isr_broker_epoch", &UNFENCED, 1, [5, 5, 5]),
        ] {
            let mut features = Features::KRAFT_4_3;
            assert!(!may_enter(&features, registration, epoch, offsets), "{switch}");
            features.set(switch, "off").expect("it is a switch");
            assert!(may_enter(&features, registration, epoch, offsets), "{switch} is off");
        }
    }
}
