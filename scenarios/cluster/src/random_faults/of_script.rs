//! Aims the faults that a seed has planned for a script.

use checker::sample::strategy::Planned;
use sim_core::Span;

use super::aims::Aim;
use super::dice::{AIMS, Dice, FREE_DELAY_MAX, LASTS_MS, PAUSES_MS};
use super::offers::Menu;
use super::plan::{Round, Strike};

/// Aims the faults that a seed has planned for a script, given how long its producers write and how long it lasts. A fault then waits for
/// its moment, from some time before its own.
pub(crate) fn aimed_round(
    menu: &Menu,
    mut planned: Vec<Planned>,
    (writes_last, lasts): (Span, Span),
    seed: u64,
) -> Round {
    let mut dice = Dice::new(seed);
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
