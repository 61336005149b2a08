//! Draws the faults of a run. They come in rounds, because most losses need several faults that overlap, and liveness needs a calm.

use checker::sample::strategy::Planned;
use models::terms::faults::{Fault, FaultTarget};
use sim_core::{Purpose, Span, Stream};
use sim_formats::scenario::event::Traffic;

use super::aims::{Aim, Role};
use super::offers::{FaultKind, Menu};

const CRASH: FaultKind = FaultKind::OfCluster(Fault::Kill);
const STOP: FaultKind = FaultKind::OfCluster(Fault::Stop);
const LATE: FaultKind = FaultKind::OfCluster(Fault::Late);
const TIMEOUT: FaultKind = FaultKind::OfCluster(Fault::Expiry);
const ADMIN: FaultKind = FaultKind::OfCluster(Fault::Admin);

/// The most faults of a round, at Kafka's usual timeouts.
const ROUND_MAX: u64 = 7;

/// A mean time between faults from which on a round need not be hurried.
const LEISURELY: Span = Span::from_s(20);

/// The longest times between two faults of a round, and the longest faults, in milliseconds. They lie on both sides of Kafka's timeouts.
const PAUSES_MS: [u64; 5] = [10, 1_000, 3_000, 12_000, 20_000];
const LASTS_MS: [u64; 5] = [500, 3_000, 12_000, 25_000, 50_000];
const DELAYS_MS: [u64; 4] = [50, 500, 4_000, 20_000];

/// The longest delays of messages that no budget counts. They are below the usual timeouts, and the longer one can outlast a restart.
const FREE_DELAY_MAX: Span = Span::from_ms(500);
const RARE_FREE_DELAY_MAX: Span = Span::from_s(3);

const AIMS: [Aim; 6] = [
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

/// How often faults come in a long run, and which.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultRates {
    /// The mean time between two faults.
    pub every: Span,
    pub limits: Vec<FaultLimit>,
    /// Whether each round spares all copies but one: a fault that destroys data then has no other one and no crash beside it.
    pub is_survivable: bool,
    /// Whether messages may be a little late around a fault, and producers may pause, in addition to the faults in `limits`.
    pub varies_timing: bool,
}

/// The limits of one kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FaultLimit {
    pub kind: FaultKind,
    /// How many may be in effect together.
    pub at_once: u8,
    /// How many a run may have.
    pub total: Option<u8>,
}

/// Faults that come close together. The cluster can recover before the next round.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Round {
    /// The earliest time of its beginning.
    pub(crate) begins: Span,
    /// Selects the partition that the roles refer to, until a moment names another one.
    pub(super) partition: u32,
    pub(crate) strikes: Vec<Strike>,
}

/// A planned fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Strike {
    /// `None` for a delay of messages or a pause of the writes, which no budget counts.
    pub(super) kind: Option<FaultKind>,
    pub(super) effect: StrikeEffect,
    /// The time since the previous one. Its aim can add to that.
    pub(crate) pause: Span,
    pub(super) aim: Option<Aim>,
    pub(super) role: Role,
    /// Selects among the faults that fit the role.
    pub(super) choice: u32,
    pub(super) lasts: Span,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StrikeEffect {
    /// One of the faults that its kind offers.
    Offered,
    /// These messages are late by this time.
    Delay(Traffic, Span),
    PauseWrites,
}

impl Round {
    pub(crate) fn beginning_at(&self, begins: Span) -> Self {
        Self { begins, ..self.clone() }
    }
}

impl Strike {
    pub(crate) fn after(&self, pause: Span) -> Self {
        Self { pause, ..self.clone() }
    }
}

impl FaultKind {
    /// Whether a fault of this kind can take records from a disk.
    pub fn destroys_data(self) -> bool {
        matches!(self, Self::OfCluster(fault) if fault.target() == FaultTarget::Disk && fault != Fault::SlowDisk)
    }

    fn weight(self) -> u32 {
        match self {
            Self::OfCluster(Fault::Kill | Fault::Late) => 3,
            Self::OfCluster(Fault::Stop | Fault::Power | Fault::Expiry | Fault::Admin) => 2,
            Self::OfCluster(_) | Self::ConsumerCrash | Self::ConsumerPause => 1,
        }
    }
}

/// Draws the rounds of a run of this length, in a cluster with so many brokers.
pub(crate) fn rounds(rates: &FaultRates, brokers: usize, lasts: Span, seed: u64) -> Vec<Round> {
    let mut dice = Dice(Stream::new(seed, Purpose::Schedule));
    let mut of_commands = rates.limits.iter().filter(|limit| limit.kind == ADMIN);
    let mut drawing = Drawing {
        commands: dice.order_of_commands(of_commands.find_map(|limit| limit.total).unwrap_or(0)),
        dice,
        rates,
        limits: rates.limits.clone(),
    };
    let mut rounds = Vec::new();
    let mut begins = drawing.dice.up_to(rates.every.min(Span::from_us(lasts.as_us() / 2)));
    while begins < lasts {
        let strikes = drawing.strikes(brokers);
        let faults = strikes.iter().filter(|strike| strike.kind.is_some()).count() as u64;
        if faults == 0 {
            break;
        }
        let partition = drawing.dice.number();
        rounds.push(Round {
            begins,
            partition,
            strikes,
        });

        let share = rates.every * faults;
        begins = begins + Span::from_us(share.as_us() / 2) + drawing.dice.up_to(share);
    }
    rounds
}

/// Aims the faults that a seed has planned for a script, given how long its producers write and how long it lasts. A fault then waits for
/// its moment, from some time before its own.
pub(crate) fn aimed_round(
    menu: &Menu,
    mut planned: Vec<Planned>,
    (writes_last, lasts): (Span, Span),
    seed: u64,
) -> Round {
    let mut dice = Dice(Stream::new(seed, Purpose::Schedule));
    planned.sort_by_key(|fault| fault.begin);

    let (mut strikes, mut previous) = (Vec::new(), Span::ZERO);
    let is_dense = dice.is_one_in(2);
    for fault in planned {
        let mut pause = dice.up_to(fault.begin.saturating_sub(previous));
        let mut fault_lasts = fault.end.saturating_sub(fault.begin);
        // Most losses need faults that overlap, and processes that return before their sessions end.
        if is_dense {
            fault_lasts = dice.time(&LASTS_MS[..3]);
            if !strikes.is_empty() {
                pause = dice.time(&PAUSES_MS[..3]);
            }
        }
        previous = fault.begin;
        // The other moments come only after a fault.
        let is_first = strikes.is_empty();
        if is_first && writes_last > Span::ZERO {
            pause = pause.min(dice.up_to(Span::from_us(writes_last.as_us() / 2)));
        }
        let aim = if is_first || dice.is_one_in(2) {
            Aim::Acknowledgement
        } else {
            dice.one_of(&AIMS)
        };
        let kind = menu.kinds[fault.kind].0;
        let mut strike = Strike {
            lasts: fault_lasts,
            pause,
            choice: fault.fault as u32,
            ..dice.strike(kind, Some(aim))
        };
        if is_first || !dice.is_one_in(4) {
            strikes.push(Strike {
                lasts,
                ..dice.lead_in(&mut strike, FREE_DELAY_MAX)
            });
        }
        strikes.push(strike);
    }
    Round {
        begins: Span::ZERO,
        partition: dice.number(),
        strikes,
    }
}

/// The plan of a long run, as far as it is drawn.
struct Drawing<'r> {
    dice: Dice,
    rates: &'r FaultRates,
    /// With the totals that are left.
    limits: Vec<FaultLimit>,
    /// The positions of the operator's commands in the scenario's list. Each happens at most once, and the last comes first.
    commands: Vec<u32>,
}

/// What sets one round apart from the others. A loss mostly needs several faults of a few kinds, and other faults get in its way.
struct Mood {
    /// The kinds that it leaves out.
    muted: Vec<FaultKind>,
    /// The moment that most of its aimed faults wait for.
    favourite: Option<Aim>,
    /// Whether each fault that waits for a moment hits the leader.
    chases_leader: bool,
    /// One of so many faults has late messages around it, and one of so many follows a pause of the writes. 0 stands for none.
    delays_one_in: u64,
    pauses_one_in: u64,
    delay_max: Span,
}

impl Drawing<'_> {
    /// Draws the faults of one round. There are none if all totals are spent.
    fn strikes(&mut self, brokers: usize) -> Vec<Strike> {
        let has_endless_stops = self
            .limits
            .iter()
            .any(|limit| limit.kind == STOP && limit.total.is_none());
        if has_endless_stops && self.dice.is_one_in(20) {
            return self.rolling_restart(brokers);
        }

        // Each round ends with a calm, so frequent faults need larger rounds.
        let haste = LEISURELY.as_us().div_ceil(self.rates.every.as_us()).min(8);
        let mood = self.mood();
        let mut strikes: Vec<Strike> = Vec::new();
        for position in 0..self.size(haste) {
            let Some((kind, left)) = self.kind(&strikes, &mood) else {
                break;
            };
            let aim = self.aim(position, &mood);
            let mut strike = self.dice.strike(kind, aim);
            if mood.chases_leader && aim.is_some() {
                strike.role = Role::Leader;
            }
            strike.pause = Span::from_us(strike.pause.as_us() / haste);
            strike.lasts = strike.lasts.min(self.rates.every * 5);
            if let (ADMIN, Some(left)) = (kind, left) {
                strike.choice = self.commands[usize::from(left)];
            }

            if self.dice.is_one_in(mood.pauses_one_in) {
                strikes.push(self.dice.pause_of_writes(&mut strike, self.rates.every * 5));
            }
            if aim.is_some() && self.dice.is_one_in(mood.delays_one_in) {
                strikes.push(self.dice.lead_in(&mut strike, mood.delay_max));
            }
            if self.dice.is_one_in(2 * mood.delays_one_in) {
                strikes.push(self.dice.delay_of_victim(&mut strike, mood.delay_max));
            }
            strikes.push(strike);
        }
        strikes
    }

    /// Draws the number of faults in a round.
    fn size(&mut self, haste: u64) -> u64 {
        // A single round could spend all totals, and its later faults would repair what the first ones have broken.
        let has_totals = self.limits.iter().all(|limit| limit.total.is_some());
        let haste = if has_totals {
            self.dice.0.range(1..=haste.min(2))
        } else {
            haste
        };
        self.dice.0.range(1..=ROUND_MAX * haste)
    }

    /// Draws the moment for the fault at this position of a round.
    fn aim(&mut self, position: u64, mood: &Mood) -> Option<Aim> {
        if position == 0 {
            // The other moments come only after a fault.
            return self.dice.is_one_in(2).then_some(Aim::Acknowledgement);
        }
        if mood.favourite.is_some() && self.dice.is_one_in(2) {
            return mood.favourite;
        }
        let any = self.dice.one_of(&AIMS);
        self.dice.one_of(&[None, Some(any)])
    }

    fn mood(&mut self) -> Mood {
        let kept_one_in = self.dice.one_of(&[1, 1, 2, 3]);
        let left = self.limits.iter().filter(|limit| limit.total != Some(0));
        let mut muted: Vec<FaultKind> = left.map(|limit| limit.kind).collect();
        let kinds = muted.len();
        muted.retain(|_| !self.dice.is_one_in(kept_one_in));
        if muted.len() == kinds {
            muted.clear();
        }

        let (delays_one_in, pauses_one_in) = if self.rates.varies_timing {
            (self.dice.one_of(&[1, 2, 4]), self.dice.one_of(&[0, 0, 6]))
        } else {
            (0, 0)
        };
        let any = self.dice.one_of(&AIMS);
        Mood {
            muted,
            favourite: self.dice.one_of(&[None, Some(any), Some(Aim::AllInSync)]),
            chases_leader: self.dice.is_one_in(3),
            delays_one_in,
            pauses_one_in,
            delay_max: self.dice.one_of(&[FREE_DELAY_MAX, FREE_DELAY_MAX, RARE_FREE_DELAY_MAX]),
        }
    }

    /// Draws the kind of the next fault of a round. Also returns how many of its total are left after it.
    fn kind(&mut self, earlier: &[Strike], mood: &Mood) -> Option<(FaultKind, Option<u8>)> {
        let is_unclean = |kind: FaultKind| kind.destroys_data() || kind == CRASH;
        let is_too_much = |kind: FaultKind| {
            let mut kinds = earlier.iter().filter_map(|strike| strike.kind);
            kinds.any(|other| is_unclean(kind) && is_unclean(other) && (kind.destroys_data() || other.destroys_data()))
        };
        let weight = |limit: &FaultLimit| match limit.total {
            Some(0) => 0,
            _ if mood.muted.contains(&limit.kind) => 0,
            _ if self.rates.is_survivable && is_too_much(limit.kind) => 0,
            _ => limit.kind.weight(),
        };
        let weights: Vec<u32> = self.limits.iter().map(weight).collect();

        let limit = &mut self.limits[self.dice.0.weighted(&weights)?];
        // An operator leaves out some commands of a list, so that others follow each other.
        let skipped = u8::from(limit.kind == ADMIN && limit.total > Some(2) && self.dice.is_one_in(3));
        limit.total = limit.total.map(|total| total - 1 - skipped);
        Some((limit.kind, limit.total))
    }

    /// Stops and starts each broker in turn, as soon as the previous one is back in sync.
    fn rolling_restart(&mut self, brokers: usize) -> Vec<Strike> {
        let of_broker = |position: u8| Strike {
            pause: Span::ZERO,
            role: Role::Broker(position),
            lasts: self.dice.up_to(Span::from_s(10)),
            ..self.dice.strike(STOP, (position > 0).then_some(Aim::AllInSync))
        };
        (0..u8::try_from(brokers).unwrap_or(u8::MAX)).map(of_broker).collect()
    }
}

struct Dice(Stream);

impl Dice {
    /// Returns false for 0.
    fn is_one_in(&mut self, count: u64) -> bool {
        count > 0 && self.0.below(count) == 0
    }

    /// Draws the order of a list of commands, with the first one at the end. An operator follows the list from some point on, or does not.
    fn order_of_commands(&mut self, count: u8) -> Vec<u32> {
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
    fn pause_of_writes(&mut self, strike: &mut Strike, longest: Span) -> Strike {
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
    fn delay_of_victim(&mut self, strike: &mut Strike, longest: Span) -> Strike {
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

    fn one_of<T: Copy>(&mut self, items: &[T]) -> T {
        *self.0.pick(items).expect("a table is not empty")
    }

    fn number(&mut self) -> u32 {
        self.0.word() as u32
    }

    /// Draws whole milliseconds, at least one.
    fn up_to(&mut self, longest: Span) -> Span {
        Span::from_ms(self.0.range(1..=(longest.as_us() / 1_000).max(1)))
    }

    /// Draws the order of magnitude first, so that short times are not rare.
    fn time(&mut self, longest_ms: &[u64]) -> Span {
        let longest = Span::from_ms(self.one_of(longest_ms));
        self.up_to(longest)
    }

    fn strike(&mut self, kind: FaultKind, aim: Option<Aim>) -> Strike {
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
    fn lead_in(&mut self, strike: &mut Strike, longest: Span) -> Strike {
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
