//! Draws a single fault with its moment, its victim and its times, and the late messages around it.

use models::terms::faults::Fault;
use sim_core::{Purpose, Span, Stream};
use sim_formats::scenario::event::Traffic;

use super::aims::{Aim, Role};
use super::offers::FaultKind;
use super::plan::{Strike, StrikeEffect};

const LATE: FaultKind = FaultKind::OfCluster(Fault::Late);
const TIMEOUT: FaultKind = FaultKind::OfCluster(Fault::Expiry);

/// The longest times between two faults of a round, and the longest faults, in milliseconds. They lie on both sides of Kafka's timeouts.
pub(super) const PAUSES_MS: [u64; 5] = [10, 1_000, 3_000, 12_000, 20_000];
pub(super) const LASTS_MS: [u64; 5] = [500, 3_000, 12_000, 25_000, 50_000];
const DELAYS_MS: [u64; 4] = [50, 500, 4_000, 20_000];

/// The longest delays of messages that no budget counts. They are below the usual timeouts, and the longer one can outlast a restart.
pub(super) const FREE_DELAY_MAX: Span = Span::from_ms(500);
pub(super) const RARE_FREE_DELAY_MAX: Span = Span::from_s(3);

pub(super) const AIMS: [Aim; 6] = [
    Aim::Acknowledgement,
    Aim::IsrProposal,
    Aim::Decision,
    Aim::Leadership,
    Aim::Truncation,
    Aim::Registration,
];

const TRAFFICS: [Traffic; 5] = [
    Traffic::Fetches,
    Traffic::Metadata,
    Traffic::IsrChanges,
    Traffic::Heartbeats,
    Traffic::Requests,
];

pub(super) struct Dice(pub(super) Stream);

impl Dice {
    pub(super) fn new(seed: u64) -> Self {
        Self(Stream::new(seed, Purpose::Schedule))
    }

    /// Returns false for 0.
    pub(super) fn is_one_in(&mut self, count: u64) -> bool {
        count > 0 && self.0.below(count) == 0
    }

    /// Draws the order of a list of commands, with the first one at the end. An operator follows the list from some point on, or does not.
    pub(super) fn order_of_commands(&mut self, count: u8) -> Vec<u32> {
        let mut order: Vec<u32> = (0..count.into()).rev().collect();
        order.rotate_left(self.0.below(u64::from(count).max(1)) as usize);
        if self.is_one_in(2) {
            for last in 1..order.len() {
                order.swap(last, self.0.below(last as u64 + 1) as usize);
            }
        }
        order
    }

    /// Returns a pause of the writes before a fault. It takes over the pause of that fault.
    ///
    /// Steady writes hide what goes wrong only in an idle partition, such as an epoch without records, or a wait that only the next write ends.
    pub(super) fn pause_of_writes(&mut self, strike: &mut Strike, longest: Span) -> Strike {
        let aim = strike.aim.take_if(|aim| *aim == Aim::Acknowledgement);
        Strike {
            kind: None,
            effect: StrikeEffect::PauseWrites,
            pause: std::mem::replace(&mut strike.pause, Span::from_ms(1)),
            aim,
            role: Role::Any,
            choice: self.number(),
            lasts: self.time(&LASTS_MS[1..]).min(longest),
        }
    }

    /// Returns a short delay of one kind of messages of the node that a fault hits, which then acts on outdated knowledge. It takes over
    /// the pause of that fault.
    pub(super) fn delay_of_victim(&mut self, strike: &mut Strike, longest: Span) -> Strike {
        Strike {
            kind: None,
            effect: StrikeEffect::Delay(self.one_of(&TRAFFICS[..4]), self.up_to(longest)),
            pause: std::mem::replace(&mut strike.pause, Span::from_ms(1)),
            aim: None,
            role: strike.role,
            choice: 0,
            lasts: strike.lasts + Span::from_s(2),
        }
    }

    pub(super) fn one_of<T: Copy>(&mut self, items: &[T]) -> T {
        *self.0.pick(items).expect("a table is not empty")
    }

    pub(super) fn number(&mut self) -> u32 {
        self.0.word() as u32
    }

    /// Draws whole milliseconds, at least one.
    pub(super) fn up_to(&mut self, longest: Span) -> Span {
        Span::from_ms(self.0.range(1..=(longest.as_us() / 1_000).max(1)))
    }

    /// Draws the order of magnitude first, so that short times are not rare.
    pub(super) fn time(&mut self, longest_ms: &[u64]) -> Span {
        let longest = Span::from_ms(self.one_of(longest_ms));
        self.up_to(longest)
    }

    pub(super) fn strike(&mut self, kind: FaultKind, aim: Option<Aim>) -> Strike {
        let follower = Role::Follower(self.0.below(4) as u8);
        let roles = match aim {
            Some(Aim::Acknowledgement) => [
                Role::Leader,
                Role::Leader,
                Role::Leader,
                follower,
                follower,
                Role::Leader,
            ],
            Some(_) => [
                Role::Leader,
                Role::Leader,
                Role::Actor,
                Role::Actor,
                follower,
                Role::Controller,
            ],
            None => [
                Role::Leader,
                Role::Leader,
                follower,
                follower,
                Role::Controller,
                Role::Any,
            ],
        };
        let mut strike = Strike {
            kind: Some(kind),
            effect: StrikeEffect::Offered,
            pause: self.time(&PAUSES_MS),
            aim,
            role: self.one_of(&roles),
            choice: self.number(),
            lasts: self.time(&LASTS_MS),
        };

        if kind == LATE && !self.is_one_in(4) {
            strike.effect = StrikeEffect::Delay(self.one_of(&TRAFFICS), self.time(&DELAYS_MS));
        } else if kind == TIMEOUT {
            strike.lasts = Span::from_s(self.0.range(10..=40));
            strike.effect = StrikeEffect::Delay(self.one_of(&[Traffic::Fetches, Traffic::Heartbeats]), strike.lasts);
        }
        strike
    }

    /// Returns a short delay of the messages that are in flight at the moment of an aimed fault. It takes over the pause of that fault.
    ///
    /// Otherwise all messages are about equally fast, and so the followers have a record as soon as its producer has the response.
    pub(super) fn lead_in(&mut self, strike: &mut Strike, longest: Span) -> Strike {
        let traffic = match strike.aim {
            Some(Aim::Acknowledgement | Aim::Truncation) => Traffic::Fetches,
            Some(Aim::IsrProposal) => self.one_of(&[Traffic::IsrChanges, Traffic::Metadata]),
            _ => self.one_of(&[Traffic::Fetches, Traffic::Metadata, Traffic::IsrChanges]),
        };
        let delay = self.up_to(longest);
        Strike {
            kind: None,
            effect: StrikeEffect::Delay(traffic, delay),
            pause: std::mem::replace(&mut strike.pause, Span::from_ms(1)),
            aim: None,
            role: if strike.aim == Some(Aim::Acknowledgement) {
                Role::Any
            } else {
                self.one_of(&[Role::Any, Role::Leader, Role::Follower(0)])
            },
            choice: 0,
            lasts: if strike.aim == Some(Aim::Acknowledgement) {
                Span::from_s(1)
            } else {
                Span::from_s(15)
            },
        }
    }
}
