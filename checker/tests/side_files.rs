//! State that a broker finds on its disk when it starts. Each rule about it is tested off, with a failure, and on.

use models::config::{Config, MessageFormat};
use models::message::Command;
use models::rules::{Features, LongerFollower, Switch, Truncation};
use models::terms::faults::Faults;
use models::terms::ids::{BrokerId, Node, Offset};
use models::terms::{Election, Event};
use sim_core::Action;

use crate::manual_run::{P, Run};

const ONE: BrokerId = BrokerId(1);
const TWO: BrokerId = BrokerId(2);

fn config(features: Features, brokers: u8) -> Config {
    let mut config = Config::small(features, brokers, 2);
    config.faults = Faults::unlimited();
    config
}

/// Broker 1 is alone in the ISR, loses the only record in a power failure, and leads again. Broker 2 still has the
/// record.
fn after_a_lossy_leader_is_back(longer_follower: LongerFollower, check: impl Fn(&Run<'_>)) {
    let features = Features {
        longer_follower,
        ..Features::HW_TRUNCATION
    };
    let config = config(features, 2);
    let mut run = Run::new(&config);
    run.writes();
    run.happens(Event::Kill(TWO));
    run.rests();
    // The high watermark file is up to date. One batch is lost, and it is not torn.
    run.performs(&Action::Environment(Event::Power(ONE)), &[0, 1, 0]);
    run.rests();
    run.happens(Event::Start(ONE));
    run.rests();
    assert_eq!((run.log(ONE).end(), run.log(TWO).end()), (Offset(0), Offset(1)));
    run.happens(Event::Start(TWO));
    run.rests();
    check(&run);
}

#[test]
fn a_follower_longer_than_its_leader_halts_its_broker_up_to_2_0_0() {
    after_a_lossy_leader_is_back(LongerFollower::Halt, |run| {
        assert!(!run.is_up(TWO));
        assert_eq!(run.log(TWO).end(), Offset(1));
        let reason = "broker 1 leads p0, but broker 2 has ended its own process and will not come back into the ISR";
        assert_eq!(run.judged("isr-recovers"), Err(reason.to_owned()));
    });
}

#[test]
fn a_follower_longer_than_its_leader_cuts_its_log_since_2_0_1() {
    after_a_lossy_leader_is_back(LongerFollower::Truncate, |run| {
        assert!(run.is_up(TWO));
        assert_eq!(run.log(TWO).end(), Offset(0));
        assert_eq!(run.judged("isr-recovers"), Ok(()));
        assert_eq!(run.broken, [""; 0]);
    });
}

/// Broker 2 starts while there is no leader, is killed, and starts again under a leader.
fn broken_by_a_start_without_a_leader(hw_file_complete: Switch) -> Vec<&'static str> {
    let features = Features {
        hw_file_complete,
        ..Features::HW_TRUNCATION
    };
    let config = config(features, 2);
    let mut run = Run::new(&config);
    run.writes();
    run.happens(Event::Kill(TWO));
    run.rests();
    run.happens(Event::Kill(ONE));
    run.rests();
    run.happens(Event::Start(TWO));
    run.rests();
    run.happens(Event::Kill(TWO));
    run.happens(Event::Start(ONE));
    run.rests();
    run.happens(Event::Start(TWO));
    run.rests();
    assert_eq!(run.log(TWO).end(), Offset(1), "what it cut it has fetched again");
    run.broken
}

#[test]
fn a_high_watermark_that_is_missing_in_its_file_empties_the_replica() {
    assert_eq!(broken_by_a_start_without_a_leader(Switch::Off), ["no-cut-below-hw"]);
    assert_eq!(broken_by_a_start_without_a_leader(Switch::On), [""; 0]);
}

/// Broker 1 writes a record, broker 2 leads for a while and writes another one, then broker 1 leads again. The records
/// have the format of 0.10.2.
fn broken_by_two_elections(epoch_by_format: Switch) -> Vec<&'static str> {
    let features = Features {
        truncation: Truncation::EpochAndEnd,
        epoch_by_format,
        ..Features::KRAFT_3_9
    };
    let mut config = config(features, 3);
    config.topics[0].format = MessageFormat::WithoutEpochs;
    let mut run = Run::new(&config);
    run.writes();
    run.happens(Event::Kill(ONE));
    run.rests();
    run.writes();
    run.happens(Event::Start(ONE));
    run.rests();
    let elect = Command::Elect(P, Election::Preferred);
    run.performs(&Action::Command(Node::Controller, elect), &[]);
    run.rests();
    assert_eq!(run.log(TWO).end(), Offset(2), "what it cut it has fetched again");
    run.broken
}

#[test]
fn epochs_noted_for_records_that_have_none_cut_what_is_committed() {
    assert_eq!(broken_by_two_elections(Switch::Off), ["no-cut-below-hw"]);
    assert_eq!(broken_by_two_elections(Switch::On), [""; 0]);
}

#[test]
fn a_marker_left_before_loading_hides_a_torn_batch_and_all_that_is_written_behind_it() {
    let features = Features {
        marker_after_loading: Switch::Off,
        ..Features::KRAFT_4_3
    };
    let config = config(features, 3);
    let mut run = Run::new(&config);
    run.writes();
    run.performs(&Action::Environment(Event::Power(TWO)), &[0, 1, 1]);
    run.rests();
    run.happens(Event::Start(TWO));
    run.happens(Event::Stop(TWO));
    assert!(!run.is_up(TWO));
    run.rests();
    run.happens(Event::Start(TWO));
    run.rests();
    assert_eq!(
        (run.log(TWO).end(), run.log(TWO).readable_end()),
        (Offset(1), Offset(0))
    );
    let reason = "m1 was committed in e0 at offset 0, but electable broker 2 cannot read what stands there";
    assert_eq!(run.judged("isr-complete"), Err(reason.to_owned()));

    // The next start without a clean shutdown marker scans the log, and truncates it at the torn batch.
    run.happens(Event::Kill(TWO));
    run.rests();
    run.happens(Event::Start(TWO));
    run.rests();
    assert_eq!(
        (run.log(TWO).end(), run.log(TWO).readable_end()),
        (Offset(1), Offset(1))
    );
}

#[test]
fn a_broker_that_has_not_loaded_its_logs_is_not_stopped_politely_since_3_6() {
    let config = config(Features::KRAFT_4_3, 3);
    let mut run = Run::new(&config);
    run.happens(Event::Kill(TWO));
    run.rests();
    run.happens(Event::Start(TWO));
    assert!(run.world.find(&Action::Environment(Event::Stop(TWO))).is_none());
}
