//! Draws the faults of a long run. They come in rounds, because most losses need several faults that overlap, and liveness needs a calm.

use models::terms::faults::Fault;
use sim_core::Span;

use super::aims::{Aim, Role};
use super::dice::{AIMS, Dice, FREE_DELAY_MAX, RARE_FREE_DELAY_MAX};
use super::offers::FaultKind;
use super::plan::{FaultLimit, FaultRates, Round, Strike};

const CRASH: FaultKind = FaultKind::OfCluster(Fault::Kill);
const STOP: FaultKind = FaultKind::OfCluster(Fault::Stop);
const ADMIN: FaultKind = FaultKind::OfCluster(Fault::Admin);

/// The most faults of a round, at Kafka's usual timeouts.
const ROUND_MAX: u64 = 7;

/// A mean time between faults from which on a round need not be hurried.
const LEISURELY: Span = Span::from_s(20);

/// Draws the rounds of a run of this length, in a cluster with so many brokers.
pub(crate) fn rounds(rates: &FaultRates, brokers: usize, lasts: Span, seed: u64) -> Vec<Round> {
    let mut dice = Dice::new(seed);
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
struct RoundBias {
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
        let bias = self.bias();
        let mut strikes: Vec<Strike> = Vec::new();
        for position in 0..self.size(haste) {
            let Some((kind, left)) = self.kind(&strikes, &bias) else {
                break;
            };
            let aim = self.aim(position, &bias);
            let mut strike = self.dice.strike(kind, aim);
            if bias.chases_leader && aim.is_some() {
                strike.role = Role::Leader;
            }
            strike.pause = Span::from_us(strike.pause.as_us() / haste);
            strike.lasts = strike.lasts.min(self.rates.every * 5);
            if let (ADMIN, Some(left)) = (kind, left) {
                strike.choice = self.commands[usize::from(left)];
            }

            if self.dice.is_one_in(bias.pauses_one_in) {
                strikes.push(self.dice.pause_of_writes(&mut strike, self.rates.every * 5));
            }
            if aim.is_some() && self.dice.is_one_in(bias.delays_one_in) {
                strikes.push(self.dice.lead_in(&mut strike, bias.delay_max));
            }
            if self.dice.is_one_in(2 * bias.delays_one_in) {
                strikes.push(self.dice.delay_of_victim(&mut strike, bias.delay_max));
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
    fn aim(&mut self, position: u64, bias: &RoundBias) -> Option<Aim> {
        if position == 0 {
            // The other moments come only after a fault.
            return self.dice.is_one_in(2).then_some(Aim::Acknowledgement);
        }
        if bias.favourite.is_some() && self.dice.is_one_in(2) {
            return bias.favourite;
        }
        let any = self.dice.one_of(&AIMS);
        self.dice.one_of(&[None, Some(any)])
    }

    fn bias(&mut self) -> RoundBias {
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
        RoundBias {
            muted,
            favourite: self.dice.one_of(&[None, Some(any), Some(Aim::AllInSync)]),
            chases_leader: self.dice.is_one_in(3),
            delays_one_in,
            pauses_one_in,
            delay_max: self.dice.one_of(&[FREE_DELAY_MAX, FREE_DELAY_MAX, RARE_FREE_DELAY_MAX]),
        }
    }

    /// Draws the kind of the next fault of a round. Also returns how many of its total are left after it.
    fn kind(&mut self, earlier: &[Strike], bias: &RoundBias) -> Option<(FaultKind, Option<u8>)> {
        let is_unclean = |kind: FaultKind| kind.destroys_data() || kind == CRASH;
        let is_too_much = |kind: FaultKind| {
            let mut kinds = earlier.iter().filter_map(|strike| strike.kind);
            kinds.any(|other| is_unclean(kind) && is_unclean(other) && (kind.destroys_data() || other.destroys_data()))
        };
        let weight = |limit: &FaultLimit| match limit.total {
            Some(0) => 0,
            _ if bias.muted.contains(&limit.kind) => 0,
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

impl FaultKind {
    fn weight(self) -> u32 {
        match self {
            Self::OfCluster(Fault::Kill | Fault::Late) => 3,
            Self::OfCluster(Fault::Stop | Fault::Power | Fault::Expiry | Fault::Admin) => 2,
            Self::OfCluster(_) | Self::ConsumerCrash | Self::ConsumerPause => 1,
        }
    }
}
