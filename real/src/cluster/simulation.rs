//! Talks to the JVM in which all servers and clients of a cluster run under a seeded scheduler (`servers/Run.java`).

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;

use serde::Deserialize;
use serde_json::{Value, json};

use crate::Error;
use crate::supervisor::Supervisor;

/// The period of the observer. It also bounds the work of one order, so that Ctrl-C and the deadline work.
const TICK: Duration = Duration::from_millis(250);

type Callback = Box<dyn FnOnce(Value) + Send>;
type RelayHandler = Arc<dyn Fn(Vec<Event>) -> Vec<Value> + Send + Sync>;
type Observer = Arc<dyn Fn() + Send + Sync>;

/// Something that has happened in the JVM. The first number is the id of an order, or else of a connection.
#[derive(Deserialize)]
pub(super) enum Event {
    Done(u64, Value),
    /// A request to this port waits for the relay.
    Request(u64, u16, String),
    Response(u64, String),
    /// The sender of a request that waits has closed its connection.
    Abandoned(u64),
    Closed(u64),
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Response {
    ns: u64,
    digest: i64,
    events: Vec<Event>,
    log: Vec<(u64, String)>,
    notes: Vec<(u64, String)>,
    failure: Option<String>,
}

/// The JVM, which has one cluster at a time. It ends with the last clone of this value.
#[derive(Clone)]
pub(crate) struct Simulation(Arc<Mutex<State>>);

struct State {
    // The process has to end before its folder is removed.
    jvm: Supervisor,
    root: tempfile::TempDir,
    /// After a failure, no order has an effect, and each wait returns this error.
    failure: Option<Error>,
    run: Run,
}

#[derive(Default)]
struct Run {
    now: Duration,
    next_tick: Duration,
    digest: i64,
    orders: u64,
    callbacks: BTreeMap<u64, Callback>,
    relay: Option<RelayHandler>,
    relay_events: Vec<Event>,
    observer: Option<Observer>,
    log: Vec<(Duration, String)>,
    notes: Vec<(Duration, String)>,
}

impl Simulation {
    pub(crate) fn new(jvm: Supervisor, root: tempfile::TempDir) -> Self {
        Self(Arc::new(Mutex::new(State {
            jvm,
            root,
            failure: None,
            run: Run::default(),
        })))
    }

    /// Removes the last cluster with its files, and sets the clock to zero. `log_level` is one such as `info`.
    pub(crate) fn begin(&self, seed: u64, log_level: Option<&str>) {
        self.forget_run();
        self.order(&json!({"op": "begin", "seed": seed as i64, "level": log_level.map(str::to_uppercase)}));
    }

    /// Drops the callbacks of a cluster, which have clones of this value, and would keep the JVM alive.
    pub(super) fn forget_run(&self) {
        let run = std::mem::take(&mut self.lock().run);
        drop(run);
    }

    pub(super) fn root(&self) -> PathBuf {
        Path::to_owned(self.lock().root.path())
    }

    pub(crate) fn now(&self) -> Duration {
        self.lock().run.now
    }

    /// Returns a hash of the bytes and the arrival time of each message so far.
    pub(crate) fn digest(&self) -> String {
        format!("{:016x}", self.lock().run.digest)
    }

    /// Returns Kafka's log since the last call.
    pub(crate) fn take_log(&self) -> Vec<(Duration, String)> {
        std::mem::take(&mut self.lock().run.log)
    }

    /// Returns what has happened without an order since the last call, such as the restart of a client.
    pub(crate) fn take_notes(&self) -> Vec<(Duration, String)> {
        std::mem::take(&mut self.lock().run.notes)
    }

    pub(crate) fn check(&self) -> Result<(), Error> {
        self.lock().failure.clone().map_or(Ok(()), Err)
    }

    /// Sets the function that turns the events of connections into orders.
    pub(super) fn set_relay(&self, handler: RelayHandler) {
        self.lock().run.relay = Some(handler);
    }

    /// Sets a function that runs at fixed times, whichever way the time passes.
    pub(crate) fn set_observer(&self, observer: Observer) {
        self.lock().run.observer = Some(observer);
    }

    /// Executes an order, and then the callbacks of the orders that are done.
    pub(crate) fn order(&self, order: &Value) {
        let done = self.lock().exchange(order);
        done.into_iter().for_each(|(callback, result)| callback(result));
    }

    /// Gives an order whose result comes later.
    pub(super) fn submit(&self, mut order: Value, callback: Callback) {
        let mut state = self.lock();
        state.run.orders += 1;
        let id = state.run.orders;
        state.run.callbacks.insert(id, callback);
        drop(state);
        order["id"] = id.into();
        self.order(&order);
    }

    /// Like [`Self::submit`], and returns the place of the result.
    pub(crate) fn promise(&self, order: Value) -> Arc<OnceLock<Value>> {
        let result = Arc::<OnceLock<Value>>::default();
        let slot = result.clone();
        self.submit(order, Box::new(move |value| drop(slot.set(value))));
        result
    }

    /// Returns the result of an order that ends by itself.
    pub(crate) fn call(&self, order: Value) -> Result<Value, Error> {
        let result = self.promise(order);
        self.advance(Duration::MAX, &|| result.get().is_some())?;
        Ok(result.get().cloned().unwrap_or_default())
    }

    /// Lets the cluster run until a time, or until a result makes a condition true.
    pub(crate) fn advance(&self, until: Duration, is_done: &dyn Fn() -> bool) -> Result<(), Error> {
        loop {
            self.run_relay();
            self.check()?;
            if self.now() >= until || is_done() {
                return Ok(());
            }
            let next_tick = self.lock().run.next_tick;
            self.order(&json!({"op": "advance", "ns": nanos(until.min(next_tick))}));
            if self.now() >= next_tick {
                self.lock().run.next_tick += TICK;
                let observer = self.lock().run.observer.clone();
                observer.inspect(|observe| observe());
            }
        }
    }

    pub(super) fn run_relay(&self) {
        let mut state = self.lock();
        let Some(handler) = state.run.relay.clone() else { return };
        let events = std::mem::take(&mut state.run.relay_events);
        drop(state);
        let orders = handler(events);
        orders.iter().for_each(|order| self.order(order));
        if !orders.is_empty() {
            self.run_relay();
        }
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl State {
    /// Returns the callbacks that are due. They may give orders, so they cannot run under the lock.
    fn exchange(&mut self, order: &Value) -> Vec<(Callback, Value)> {
        let mut done = Vec::new();
        let response = match self.failure.is_none().then(|| self.response_to(order)) {
            Some(Ok(response)) => response,
            Some(Err(why)) => {
                self.failure = Some(Error::new(format!(
                    "the simulation of real Kafka servers has failed: {why}"
                )));
                return done;
            }
            None => return done,
        };
        let run = &mut self.run;
        run.now = Duration::from_nanos(response.ns);
        run.digest = response.digest;
        for (ns, line) in response.log {
            let line = line.replace(&format!("{}/", self.root.path().display()), "");
            run.log.push((Duration::from_nanos(ns), line));
        }
        let notes = response.notes.into_iter();
        run.notes
            .extend(notes.map(|(ns, text)| (Duration::from_nanos(ns), text)));
        for event in response.events {
            match event {
                Event::Done(id, result) => done.extend(run.callbacks.remove(&id).map(|callback| (callback, result))),
                other => run.relay_events.push(other),
            }
        }
        done
    }

    fn response_to(&mut self, order: &Value) -> Result<Response, String> {
        let mut line = String::new();
        self.jvm.send(&format!("{order}\n"));
        self.jvm
            .receive(&mut line)
            .map_err(|failure| [vec![failure.reason], failure.frames].concat().join(" "))?;
        let response: Response = serde_json::from_str(&line).map_err(|why| why.to_string())?;
        response.failure.clone().map_or(Ok(response), Err)
    }
}

/// Returns a time as a `long` of Java, whose maximum means never.
pub(super) fn nanos(time: Duration) -> i64 {
    time.as_nanos().try_into().unwrap_or(i64::MAX)
}

/// In JSON, each character of a message is one of its bytes.
pub(super) fn text_of(bytes: &[u8]) -> String {
    bytes.iter().copied().map(char::from).collect()
}

pub(super) fn bytes_of(text: &str) -> Vec<u8> {
    text.chars().map(|character| character as u8).collect()
}
