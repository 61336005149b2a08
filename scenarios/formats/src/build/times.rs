//! Builds the times of a cluster from the defaults of the preset's release and the settings of the scenario.

use checker::settling::NEVER;
use models::config::{Backoff, Balance, TimeModel, Times};
use models::rules::release_named;
use sim_core::{Latency, Ratio, Span};
use sim_text::input::path::Path;
use sim_text::input::time_span::TimeSpan;

use super::{Refusal, refuse};
use crate::fixes::version::{has_fix, line_of};
use crate::scenario::schema::{Client, Control, Load, Scenario};
use crate::scenario::settings::{Release, client_setting};

/// A message takes this long where the script is played, in microseconds.
const LATENCY_US: u32 = 500;

/// The maximum of each part of a scenario's own latency, in microseconds.
const LATENCY_US_MAX: u32 = 100_000;

/// `zookeeper.session.timeout.ms` from 2.5 on.
const ZK_SESSION: Span = Span::from_ms(18_000);

/// The pings of an idle client in one session timeout. ZooKeeper: `ClientCnxn.SendThread.run`.
const PINGS: u64 = 3;

/// Maximum virtual time to wait for the cluster to settle.
pub const SETTLE_MAX: Span = Span::from_s(3_600);

const SESSION: &str = "broker.session.timeout.ms";
const HEARTBEAT: &str = "broker.heartbeat.interval.ms";
const FETCH_WAIT: &str = "replica.fetch.wait.max.ms";

/// Converts a time of a scenario.
pub fn span(time: TimeSpan) -> Span {
    Span::from_us(time.micros()).min(NEVER)
}

/// Refuses times with which a cluster cannot settle.
pub(super) fn check(scenario: &Scenario, pace: TimeModel, times: &Times) -> Result<(), Refusal> {
    check_latency_and_load(scenario)?;
    super::costs::check(scenario.costs)?;
    let ms = |span: Span| span.as_us() / 1_000;
    let (session, heartbeat) = (ms(times.session), ms(times.heartbeat));
    let has_zookeeper = matches!(scenario.control, Control::ZooKeeper { .. });
    if has_zookeeper && session == 0 {
        let sentence = "the cluster does not settle: a session with ZooKeeper lasts less than 1 ms";
        return Err(refuse("control.session", sentence));
    }
    // Session requests pass all members of an ensemble.
    let answer = latency(scenario).span_max() * 8;
    let has_ensemble = matches!(scenario.control, Control::ZooKeeper { protocol: Some(_), .. });
    if has_ensemble && pace == TimeModel::Clock && times.session < answer {
        let sentence = format!(
            "the cluster does not settle: a session with ZooKeeper lasts {session} ms, and the ensemble responds within {} ms",
            ms(answer)
        );
        let problem = refuse("control.session", sentence);
        return Err(Box::new(problem.help("make the session longer")));
    }
    let round_trip = ms(latency(scenario).span_max() * 2);
    if !has_zookeeper && session <= heartbeat + round_trip {
        let sentence = format!("the cluster does not settle: `{SESSION}` is {session}, `{HEARTBEAT}` is {heartbeat}");
        let problem = refuse(path_of(scenario, &[SESSION, HEARTBEAT]), sentence);
        let problem = problem.note("the session of a broker ends before its next heartbeat arrives");
        return Err(Box::new(
            problem.help("make the session longer than the heartbeat interval"),
        ));
    }
    // The cluster has settled if nothing changes for two periods.
    let is_slow = |period: Span| 2 * period.as_us() >= SETTLE_MAX.as_us();
    let period = match (is_slow(times.heartbeat), is_slow(times.fetch_wait)) {
        _ if pace == TimeModel::Free => return Ok(()),
        (false, false) => return Ok(()),
        (true, _) if has_zookeeper => format!("a session with ZooKeeper lasts {session} ms"),
        (true, _) => format!("`{HEARTBEAT}` is {heartbeat}"),
        (false, true) => format!("`{FETCH_WAIT}` is {}", ms(times.fetch_wait)),
    };
    let sentence = format!("the cluster does not settle within an hour: {period}");
    let path = match scenario.control {
        Control::ZooKeeper { session: Some(_), .. } => "control.session".to_owned(),
        _ => path_of(scenario, &[HEARTBEAT, FETCH_WAIT, "zookeeper.session.timeout.ms"]),
    };
    Err(refuse(path, sentence))
}

fn check_latency_and_load(scenario: &Scenario) -> Result<(), Refusal> {
    let Latency { base_us, jitter_us, .. } = latency(scenario);
    if base_us == 0 || base_us.max(jitter_us) > LATENCY_US_MAX {
        let problem = refuse(
            "latency",
            "`base` must be from 1 us to 100 ms, and `jitter` at most 100 ms",
        );
        return Err(Box::new(
            problem.help("the event `SlowLink` makes a single link slower"),
        ));
    }
    match &scenario.load {
        Some(load) if !(1..=Load::RATE_MAX).contains(&load.rate) => Err(refuse(
            "load.rate",
            format!("the rate must be from 1 to {} records a second", Load::RATE_MAX),
        )),
        Some(_) | None => Ok(()),
    }
}

/// The path of the first of these settings that the scenario has.
fn path_of(scenario: &Scenario, names: &[&str]) -> String {
    let given = names.iter().find(|name| scenario.settings.contains_key(**name));
    let settings = Path::field("settings");
    given.map_or(settings.clone(), |name| settings.key(name)).to_string()
}

/// Returns all times. Times without a setting keep the model's default.
pub(super) fn of(scenario: &Scenario, pace: TimeModel) -> Times {
    let ms = |name: &str, default: Span| millis(scenario, name).map_or(default, |ms| long(ms, 1_000));
    let own = Times::default();
    let (session, heartbeat) = match &scenario.control {
        Control::Kraft { .. } | Control::KraftCombined { .. } => {
            (ms(SESSION, own.session), ms(HEARTBEAT, own.heartbeat))
        }
        Control::ZooKeeper { session, .. } => {
            let session = session.map(span);
            let session = session.unwrap_or_else(|| ms("zookeeper.session.timeout.ms", ZK_SESSION));
            (session, Span::from_us(session.as_us() / PINGS))
        }
    };
    let release = release_of(scenario);
    let lag = ms("replica.lag.time.max.ms", own.lag);
    let controller_request = ms("controller.socket.timeout.ms", own.controller_request);
    let (heartbeat_timeout, heartbeat_backoff) =
        heartbeat_failure(release, ms(SESSION, own.session), ms(HEARTBEAT, own.heartbeat));
    Times {
        session,
        heartbeat,
        heartbeat_timeout: heartbeat_timeout.min(controller_request),
        heartbeat_backoff,
        controller_request,
        // A server grants no session of less than two ticks.
        zookeeper_tick: own.zookeeper_tick.min(Span::from_us(session.as_us().div_ceil(2))),
        quorum_fetch: ms("controller.quorum.fetch.timeout.ms", own.quorum_fetch),
        quorum_election: ms("controller.quorum.election.timeout.ms", own.quorum_election),
        announces_commits: has_fix(&["4.1.0"], release),
        lag,
        // Kafka: `ReplicaManager.startup`, `isr-expiration`.
        isr_check: if has_fix(&["0.10.2.0"], release) {
            Span::from_us(lag.as_us() / 2)
        } else {
            lag
        },
        unclean_scan: ms("unclean.leader.election.interval.ms", own.unclean_scan),
        fetch_wait: ms(FETCH_WAIT, own.fetch_wait),
        fetch_backoff: ms("replica.fetch.backoff.ms", own.fetch_backoff),
        checkpoint: ms("replica.high.watermark.checkpoint.interval.ms", own.checkpoint),
        request: of_client(scenario, "request.timeout.ms", own.request),
        delivery: delivery(scenario, own.delivery),
        retry: of_client(scenario, "retry.backoff.ms", own.retry),
        retry_max: of_client(scenario, "retry.backoff.max.ms", own.retry_max),
        metadata_age: of_client(scenario, "metadata.max.age.ms", own.metadata_age),
        balance: seconds(scenario, "leader.imbalance.check.interval.seconds", own.balance),
        shutdown_retry: ms("controlled.shutdown.retry.backoff.ms", own.shutdown_retry),
        isr_notice: own.isr_notice,
        remote_tasks: ms("remote.log.manager.task.interval.ms", own.remote_tasks),
        costs: super::costs::of(scenario),
        latency: match pace {
            TimeModel::Clock => latency(scenario),
            // A sampler with a clock wants messages to overtake each other now and then.
            TimeModel::Free => Latency {
                base_us: 300,
                jitter_us: 700,
                tail: one_in_fifty(),
                tail_us: 100_000,
            },
        },
        producers: own.producers,
    }
}

/// Returns the version whose timers a scenario has. The presets of single KIPs have those of the last release with ZooKeeper.
fn release_of(scenario: &Scenario) -> &str {
    let of_preset = release_named(&scenario.preset).and(line_of(&scenario.preset));
    scenario.exact_version().or(of_preset).unwrap_or("3.9")
}

/// Returns the timeout of a heartbeat or a registration, and the pause after its failure. Kafka: `BrokerServer.startup`,
/// `BrokerLifecycleManager.scheduleNextCommunicationAfterFailure`.
fn heartbeat_failure(release: &str, session: Span, interval: Span) -> (Span, Backoff) {
    // KAFKA-19294
    if has_fix(&["3.9.2", "4.0.1"], release) {
        return (interval, Backoff::fixed(interval));
    }
    let half_session = Span::from_us(session.as_us() / 2);
    // KAFKA-14392
    let timeout = if has_fix(&["3.3.2"], release) {
        half_session
    } else {
        NEVER
    };
    let backoff = Backoff {
        first: Span::from_ms(100),
        max: if has_fix(&["4.0.0"], release) {
            half_session
        } else {
            session
        },
    };
    (timeout, backoff)
}

/// Returns the latency of a timed run.
fn latency(scenario: &Scenario) -> Latency {
    let micros = |time: TimeSpan| u32::try_from(time.micros()).unwrap_or(u32::MAX);
    scenario.latency.map_or(Latency::fixed(LATENCY_US), |given| Latency {
        jitter_us: given.jitter.map_or(0, micros),
        ..Latency::fixed(micros(given.base))
    })
}

fn one_in_fifty() -> Ratio {
    Ratio::new(1, 50).expect("one is less than fifty")
}

/// `auto.leader.rebalance.enable`.
pub(super) fn balance(scenario: &Scenario) -> Balance {
    match scenario.in_force("auto.leader.rebalance.enable").as_deref() {
        Some("true") => Balance::Automatic,
        _ => Balance::Manual,
    }
}

fn millis(scenario: &Scenario, name: &str) -> Option<u64> {
    scenario.in_force(name)?.parse().ok()
}

fn seconds(scenario: &Scenario, name: &str, default: Span) -> Span {
    millis(scenario, name).map_or(default, |seconds| long(seconds, 1_000_000))
}

/// A number of units of so many microseconds, at most [`NEVER`].
fn long(number: u64, unit_us: u64) -> Span {
    Span::from_us(number.saturating_mul(unit_us)).min(NEVER)
}

/// A setting of clients in its default.
fn of_client(scenario: &Scenario, name: &str, default: Span) -> Span {
    let release = Release::of_preset(&scenario.preset);
    let value = client_setting(name).and_then(|setting| setting.default_in(release));
    value
        .and_then(|value| value.parse().ok())
        .map_or(default, Span::from_ms)
}

/// Differs from Kafka: each plain `Producer` has the longest `delivery.timeout.ms` of the scenario. In Kafka, each
/// producer has its own.
fn delivery(scenario: &Scenario, default: Span) -> Span {
    let given = scenario.clients.iter().filter_map(|client| match client {
        Client::Producer { timeout, .. } => timeout.map(span),
        Client::Consumer { .. } | Client::Group { .. } | Client::Member { .. } => None,
        Client::KafkaProducer { .. } | Client::Idempotent { .. } | Client::Transactional { .. } => None,
    });
    given
        .max()
        .unwrap_or_else(|| of_client(scenario, "delivery.timeout.ms", default))
}
