//! Decides from committed offsets whether a consumer works, as Burrow does.

/// A committed offset with its time and the lag at that time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Commit {
    pub offset: i64,
    /// Seconds since any moment.
    pub at: i64,
    /// The lag when it was committed. `None` if it is not known.
    pub lag: Option<i64>,
}

/// The state of a partition of a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Status {
    /// The consumer works.
    Ok,
    /// The consumer works, but the lag grows.
    Warn,
    /// The consumer has stopped committing.
    Stop,
    /// The consumer commits the same offset again and again.
    Stall,
    /// The consumer has gone back.
    Rewind,
}

impl Status {
    /// Returns the name that Burrow prints.
    pub fn name(self) -> &'static str {
        match self {
            Self::Ok => "OK",
            Self::Warn => "WARN",
            Self::Stop => "STOP",
            Self::Stall => "STALL",
            Self::Rewind => "REWIND",
        }
    }

    /// Returns the status of a group with a partition in this state.
    pub fn of_group(self) -> &'static str {
        match self {
            Self::Ok => "OK",
            Self::Warn => "WARN",
            Self::Stop | Self::Stall | Self::Rewind => "ERR",
        }
    }
}

/// Evaluates the last commits of a partition, the oldest first. `lag` is the current lag, and `now` the time of the evaluation.
///
/// Burrow: `evaluatePartitionStatus`, with `allowed-lag` 0. The end offsets that Burrow also stores are not an input, so a
/// consumer at an old end of the log counts as stopped.
pub fn evaluate(commits: &[Commit], lag: i64, now: i64) -> Status {
    let (Some(first), Some(last)) = (commits.first(), commits.last()) else {
        return Status::Ok;
    };
    if lag <= 0 {
        return Status::Ok;
    }
    if now - last.at > last.at - first.at {
        return Status::Stop;
    }
    let back = commits.windows(2).position(|pair| pair[1].offset < pair[0].offset);
    if let Some(at) = back
        && commits[at + 1..]
            .iter()
            .all(|commit| commit.offset < commits[at].offset)
    {
        return Status::Rewind;
    }
    let lags: Vec<i64> = commits.iter().filter_map(|commit| commit.lag).collect();
    if lags.iter().any(|lag| *lag <= 0) {
        return Status::Ok;
    }
    if commits.iter().all(|commit| commit.offset == first.offset) {
        return Status::Stall;
    }
    // Differs from Burrow: a constant lag is no warning, because the consumer is as fast as the producers.
    let grows = lags.last() > lags.first() && lags.windows(2).all(|pair| pair[1] >= pair[0]);
    if grows { Status::Warn } else { Status::Ok }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Evaluates ten commits, one a minute. `after` is the time since the first one.
    fn status(offsets: impl Fn(i64) -> i64, lags: [i64; 10], after: i64) -> Status {
        let commit = |(at, lag): (i64, &i64)| Commit {
            offset: offsets(at),
            at: at * 60,
            lag: Some(*lag),
        };
        let commits: Vec<Commit> = (0..).zip(&lags).map(commit).collect();
        evaluate(&commits, lags[9], after)
    }

    #[test]
    fn windows_of_burrows_guide_have_its_statuses() {
        let moves = |at: i64| (at + 1) * 10;
        let (zero, growing) = ([0, 0, 0, 0, 0, 0, 1, 3, 5, 5], [1, 1, 1, 1, 1, 2, 2, 2, 3, 3]);
        assert_eq!(status(moves, zero, 540), Status::Ok);
        assert_eq!(status(|_| 10, growing, 540), Status::Stall);
        assert_eq!(status(moves, growing, 540), Status::Warn);
        let changing = [5, 3, 5, 2, 1, 1, 2, 1, 4, 6];
        assert_eq!(status(moves, changing, 1_200), Status::Stop);
        assert_eq!(status(moves, changing, 1_080), Status::Ok);
    }

    #[test]
    fn a_consumer_that_went_back_is_reported() {
        let back = |at: i64| if at < 5 { 100 + at } else { at };
        assert_eq!(status(back, [9; 10], 540), Status::Rewind);
    }

    #[test]
    fn a_consumer_that_keeps_a_constant_lag_works() {
        assert_eq!(status(|at| at * 10, [5; 10], 540), Status::Ok);
    }

    #[test]
    fn without_commits_or_lag_nothing_is_wrong() {
        assert_eq!(evaluate(&[], 7, 0), Status::Ok);
        assert_eq!(status(|_| 10, [0; 10], 99_999), Status::Ok);
    }
}
