//! Checks the sequence numbers of an idempotent producer (KIP-98). Kafka: `ProducerAppendInfo`, `ProducerStateEntry`.

use crate::message::Sequence;

/// `ProducerStateEntry.NUM_BATCHES_TO_RETAIN`
pub const BATCHES_RETAINED: usize = 5;

/// The numbers that an idempotent producer gives a batch.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Numbered {
    /// The producer epoch.
    pub epoch: i16,
    /// The sequence number of the first record.
    pub first: i32,
    /// The sequence number of the last record.
    pub last: i32,
}

/// Returns the place of a batch. `stored` has the batches of its producer in the leader's log, the newest one first.
///
/// A leader without a batch of the producer accepts any sequence number (KIP-360).
pub fn place(batch: Numbered, stored: impl IntoIterator<Item = Numbered>) -> Sequence {
    let mut stored = stored.into_iter();
    let Some(newest) = stored.next() else {
        return Sequence::Next;
    };
    if batch.epoch < newest.epoch {
        return Sequence::Fenced;
    }
    let expected = if batch.epoch == newest.epoch {
        newest.last.checked_add(1).unwrap_or(0)
    } else {
        0
    };
    if batch.first == expected {
        Sequence::Next
    } else if batch == newest || stored.take(BATCHES_RETAINED - 1).any(|known| known == batch) {
        Sequence::Repeated
    } else {
        Sequence::OutOfOrder
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn one(epoch: i16, sequence: i32) -> Numbered {
        Numbered {
            epoch,
            first: sequence,
            last: sequence,
        }
    }

    #[test]
    fn a_leader_knows_the_last_five_batches_of_a_producer() {
        let placed = |batch| place(batch, (0..=6).rev().map(|sequence| one(1, sequence)));
        assert_eq!(placed(one(1, 7)), Sequence::Next);
        assert_eq!(placed(one(1, 8)), Sequence::OutOfOrder);
        assert_eq!([placed(one(1, 6)), placed(one(1, 2))], [Sequence::Repeated; 2]);
        assert_eq!(placed(one(1, 1)), Sequence::OutOfOrder);
        assert_eq!(placed(one(0, 7)), Sequence::Fenced);
    }

    #[test]
    fn a_new_epoch_begins_at_zero_and_a_new_producer_anywhere() {
        assert_eq!(place(one(2, 0), [one(1, 6)]), Sequence::Next);
        assert_eq!(place(one(2, 7), [one(1, 6)]), Sequence::OutOfOrder);
        assert_eq!(place(one(0, 9), []), Sequence::Next);
        assert_eq!(place(one(1, 0), [one(1, i32::MAX)]), Sequence::Next);
    }
}
