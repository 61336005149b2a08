//! A search of several processes finds the same as one process. Threads with connections of their own stand for processes.

use std::io::{self, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::ops::ControlFlow;
use std::panic::resume_unwind;
use std::path::Path;
use std::thread;
use std::time::Duration;

use checker::cluster::{interned, search};
use checker::properties::{REGISTERED, STEP};
use checker::reduction::Steps;
use models::Kafka;
use models::config::Config;
use models::rules::{Features, Switch};
use models::terms::faults::{Fault, Faults};
use sim_core::trace::Decision;
use sim_search::engine::{BfsOptions, Checkpointing, Processes, SearchError, SearchReport, SearchVerdict, Stopped};
use sim_search::search::OnViolation;

use crate::slowdown::with_slowdown;

type Found = SearchReport<Decision<Kafka>>;

/// Returns free addresses of this machine.
fn addresses(count: usize) -> Vec<String> {
    let listeners: Vec<TcpListener> = (0..count)
        .map(|_| TcpListener::bind("127.0.0.1:0").expect("there is a free port"))
        .collect();
    let address = |listener: &TcpListener| listener.local_addr().expect("it listens").to_string();
    listeners.iter().map(address).collect()
}

fn process(addresses: &[String], own: usize) -> Processes {
    Processes {
        addresses: addresses.to_vec(),
        own,
        search: "test".to_owned(),
        password: "secret".to_owned(),
        patience: Duration::from_secs(20),
        silence_max: Duration::from_secs(20),
        shared_min: 1_000,
    }
}

fn world(features: Features, records: u16, faults: &[(Fault, u8)]) -> Config {
    let mut config = Config::small(features, 2, records);
    let faults = faults.iter();
    config.faults = faults.fold(Faults::default(), |all, (fault, times)| all.with(*fault, *times));
    config
}

/// Runs one of several processes. It ends after this many states.
fn run(config: &Config, bounds: &BfsOptions, states: usize) -> Result<(Found, usize), SearchError> {
    let steps = Steps::new(config, REGISTERED).expect("a KRaft cluster without a clock");
    let space = interned(config, REGISTERED, STEP).with_steps_at_once(Box::new(steps));
    let report = search(bounds, &space, &mut |come| {
        if come.states < states {
            ControlFlow::Continue(())
        } else {
            ControlFlow::Break(())
        }
    })?;
    let values = space.values_per_slot().iter().map(|(_, count)| count).sum();
    Ok((SearchReport { memory: 0, ..report }, values))
}

/// Runs all processes. `bounds` returns those of one of them, and its number of states.
fn together(
    config: &Config,
    count: usize,
    bounds: impl Fn(usize) -> (BfsOptions, usize) + Sync,
) -> Vec<Result<(Found, usize), SearchError>> {
    let addresses = addresses(count);
    thread::scope(|scope| {
        let start = |own: usize| {
            let (addresses, bounds) = (addresses.clone(), &bounds);
            scope.spawn(move || {
                let (mut bounds, states) = bounds(own);
                bounds.processes = Some(process(&addresses, own));
                run(config, &bounds, states)
            })
        };
        let running: Vec<_> = (0..count).map(start).collect();
        let ended = running
            .into_iter()
            .map(|process| process.join().expect("it does not panic"));
        ended.collect()
    })
}

#[test]
fn several_processes_find_the_same_as_one() {
    let all = BfsOptions {
        on_violation: OnViolation::CountAll,
        ..BfsOptions::default()
    };
    let safe = world(Features::KRAFT_4_3, 2, &[(Fault::Kill, 2)]);
    let features = Features {
        diverging_fetch: Switch::Off,
        ..Features::KRAFT_4_3
    };
    let unsafe_world = world(features, 2, &[(Fault::Kill, 2)]);
    let expected = run(&safe, &all, usize::MAX).expect("it writes no file");
    for found in together(&safe, 3, |_| (all.clone(), usize::MAX)) {
        let found = found.expect("all processes run to the end");
        assert!(found == expected, "{found:?}\n{expected:?}");
    }
    let (expected, _) = run(&unsafe_world, &BfsOptions::default(), usize::MAX).expect("it writes no file");
    assert!(matches!(expected.verdict, SearchVerdict::Violated { .. }));
    for found in together(&unsafe_world, 3, |_| (BfsOptions::default(), usize::MAX)) {
        assert_eq!(found.expect("all processes run to the end").0.verdict, expected.verdict);
    }
}

#[test]
fn the_search_goes_on_after_a_process_has_ended() {
    let folder = tempfile::tempdir().expect("there is a temporary folder");
    let config = world(Features::KRAFT_4_3, 1, &[(Fault::Kill, 1), (Fault::Reset, 1)]);
    let expected = run(&config, &BfsOptions::default(), usize::MAX).expect("it writes no file");
    let saved = |own: usize, resume| BfsOptions {
        checkpoint: Some(Checkpointing {
            path: Path::join(folder.path(), format!("process-{own}")),
            every: Duration::from_secs(3_600),
            world: "test".to_owned(),
            resume,
        }),
        ..BfsOptions::default()
    };
    let states = |own| if own == 1 { 30_000 } else { usize::MAX };
    for found in together(&config, 2, |own| (saved(own, false), states(own))) {
        let verdict = found.expect("all processes stop together").0.verdict;
        assert_eq!(verdict, SearchVerdict::Inconclusive(Stopped::Interrupted));
    }
    for found in together(&config, 2, |own| (saved(own, true), usize::MAX)) {
        assert!(found.expect("all processes run to the end") == expected);
    }
}

#[test]
fn a_process_that_ends_is_named() {
    let config = world(Features::KRAFT_4_3, 2, &[(Fault::Kill, 2)]);
    let addresses = addresses(2);
    let run = |own| {
        let bounds = BfsOptions {
            processes: Some(process(&addresses, own)),
            ..BfsOptions::default()
        };
        let space = interned(&config, REGISTERED, STEP);
        search(&bounds, &space, &mut |come| {
            if own == 1 && come.states > 50_000 {
                resume_unwind(Box::new("this process ends"));
            }
            ControlFlow::Continue(())
        })
    };
    thread::scope(|scope| {
        let second = scope.spawn(|| run(1));
        let why = run(0).expect_err("it cannot go on alone").to_string();
        assert_eq!(why, format!("process 1 ({}): it has ended", addresses[1]));
        assert!(second.join().is_err());
    });
}

/// Searches a small world as this process. Returns the number of states, or the error.
fn as_process(processes: Processes) -> Result<u64, String> {
    let bounds = BfsOptions {
        processes: Some(processes),
        ..BfsOptions::default()
    };
    let found = run(&world(Features::KRAFT_4_3, 1, &[(Fault::Kill, 2)]), &bounds, 30_000);
    found
        .map(|(report, _)| report.states)
        .map_err(|error| error.to_string())
}

/// Connects to a process that is about to listen.
fn call(address: &str) -> TcpStream {
    let attempt = |_| {
        thread::park_timeout(Duration::from_millis(10));
        TcpStream::connect(address).ok()
    };
    (0..2_000).find_map(attempt).expect("the process listens")
}

#[test]
fn silent_callers_and_a_wrong_password_do_not_delay_the_start() {
    let addresses = addresses(2);
    thread::scope(|scope| {
        let first = scope.spawn(|| as_process(process(&addresses, 0)));
        // One after the other, they would take longer than the first process waits.
        let _silent: Vec<TcpStream> = (0..8).map(|_| call(&addresses[0])).collect();
        let password = "guess".to_owned();
        let refused = as_process(Processes {
            password,
            ..process(&addresses, 1)
        });
        assert_eq!(
            refused,
            Err(format!("process 0 ({}): it has another password", addresses[0]))
        );
        let second = as_process(process(&addresses, 1));
        assert!(second.is_ok(), "{second:?}");
        assert_eq!(first.join().expect("it does not panic"), second);
    });
}

#[test]
fn another_program_is_named_as_a_listener_and_as_a_caller() {
    with_slowdown(|slowdown| {
        const REQUEST: &[u8] = b"GET / HTTP/1.1\r\nHost: localhost\r\n\r\n";
        let addresses = addresses(2);
        thread::scope(|scope| {
            let patience = Duration::from_secs(2) * slowdown;
            let alone = Processes {
                patience,
                ..process(&addresses, 0)
            };
            let first = scope.spawn(|| as_process(alone));
            let mut stranger = call(&addresses[0]);
            stranger.write_all(REQUEST).expect("it is connected");
            let expected = format!(
                "process 1 ({}): it has not connected; a caller from {} was refused: it is another program than sim",
                addresses[1],
                stranger.local_addr().expect("it is connected")
            );
            assert_eq!(first.join().expect("it does not panic"), Err(expected));
        });
        let server = TcpListener::bind("127.0.0.1:0").expect("there is a free port");
        let addresses = [
            server.local_addr().expect("it listens").to_string(),
            addresses[1].clone(),
        ];
        thread::scope(|scope| {
            let second = scope.spawn(|| as_process(process(&addresses, 1)));
            let (mut stream, _) = server.accept().expect("the process calls");
            stream.write_all(REQUEST).expect("it is connected");
            let expected = format!("process 0 ({}): it is another program than sim", addresses[0]);
            assert_eq!(second.join().expect("it does not panic"), Err(expected));
        });
    });
}

#[test]
#[ignore = "slow"]
fn a_process_that_falls_silent_within_a_message_is_named() {
    with_slowdown(|slowdown| {
        let addresses = addresses(2);
        let relay = TcpListener::bind("127.0.0.1:0").expect("there is a free port");
        let by_relay = [
            relay.local_addr().expect("it listens").to_string(),
            addresses[1].clone(),
        ];
        let silence_max = Duration::from_secs(2) * slowdown;
        thread::scope(|scope| {
            let first = scope.spawn(|| {
                as_process(Processes {
                    silence_max,
                    ..process(&addresses, 0)
                })
            });
            let to_first = call(&addresses[0]);
            let second = scope.spawn(|| {
                as_process(Processes {
                    silence_max,
                    ..process(&by_relay, 1)
                })
            });
            let (to_second, _) = relay.accept().expect("the second process calls");
            thread::scope(|relays| {
                // The greeting and the start of the search arrive, and nothing else.
                relays.spawn(|| io::copy(&mut (&to_second).take(1_000), &mut &to_first));
                relays.spawn(|| io::copy(&mut &to_first, &mut &to_second));
            });
            let why = format!("it has sent nothing for {silence_max:?}: it is paused, or the network has failed");
            let expected = format!("process 1 ({}): {why}", addresses[1]);
            assert_eq!(first.join().expect("it does not panic"), Err(expected));
            assert!(second.join().expect("it does not panic").is_err());
        });
    });
}
