//! `sim serve --kafka`: a cluster for real clients, with a page and an HTTP interface for its faults.

mod live;

use std::net::{Ipv4Addr, TcpListener};
use std::sync::mpsc::{RecvTimeoutError, Sender, SyncSender, channel, sync_channel};
use std::sync::{Arc, OnceLock};
use std::thread;

use page::Simulator;
use scenarios::diagnosis::answer::Exit;
use serde::Serialize;
use sim_formats::scenario::schema::Scenario;
use sim_text::input::diagnostic::Kind;
use wire::judge::evidence::{Claims, Flow};
use wire::judge::verdict::Verdict;
use wire::{Cluster, Listener, Options};

use super::simulated::{API, answer_api};
use super::{PATIENCE, foreign, http};
use crate::answers::clients;
use crate::args::Serve;
use crate::call::Call;
use crate::exit::{CallError, CommandResult};
use crate::http::{HTML, JSON, PendingRequest, Request, Response};
use crate::input;
use crate::pages::language;
use crate::process::interrupt;
use live::LivePage;

/// Maximum number of lines that wait for standard output. The cluster drops further ones, and so never waits for a reader.
const LINES_MAX: usize = 10_000;
/// Maximum size of a plan in bytes.
const PLAN_BYTES_MAX: u64 = 1 << 20;
/// The same for the file of `--confirmed`.
const CONFIRMED_BYTES_MAX: u64 = 256 << 20;

const TEXT: &str = "text/plain; charset=utf-8";

/// A message to the thread that prints.
enum PrinterMessage {
    Line(String),
    /// A command has ended the server.
    End,
}

/// Judges a cluster and stops it, once. Any thread may ask for that.
struct Ending {
    is_checked: bool,
    shows_values: bool,
    flows: Vec<Flow>,
    /// The file of `--confirmed`.
    confirmed: Option<String>,
    verdict: OnceLock<Option<Verdict>>,
}

impl Ending {
    fn finish(&self, cluster: &Cluster) -> Option<&Verdict> {
        let judge_and_stop = || {
            // A file that is missing has no confirmations, which the judge calls inconclusive.
            let lines = |file: &String| {
                let text = input::text(file, Kind::Io, CONFIRMED_BYTES_MAX).unwrap_or_default();
                let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
                lines.map(|line| (line.to_owned(), 0)).collect()
            };
            let claims = Claims {
                flows: self.flows.clone(),
                confirmed: self.confirmed.as_ref().map(lines),
                running_since_ms: None,
                shows_values: self.shows_values,
            };
            let verdict = self.is_checked.then(|| cluster.verdict(&claims).ok()).flatten();
            cluster.stop();
            verdict
        };
        self.verdict.get_or_init(judge_and_stop).as_ref()
    }
}

/// Serves clients until Ctrl-C, SIGTERM or `.exit`. With `--check`, the exit code is that of the verdict.
pub fn run(call: &mut Call<'_>, args: &Serve, listeners: &str, scenario: Scenario) -> CommandResult {
    let (printer, printed) = sync_channel(LINES_MAX);
    let ending = Arc::new(Ending {
        is_checked: args.kafka.check,
        shows_values: args.kafka.show_values,
        flows: clients::flows(&args.kafka.flow)?,
        confirmed: args.kafka.confirmed.clone(),
        verdict: OnceLock::new(),
    });
    let live = Arc::new(LivePage::new(scenario.clone(), language(call)));
    let options = options(args, listeners, scenario, printer.clone())?;
    // Without --port, the page has the port below that of the first broker.
    let wanted = if args.port == 0 {
        options.listeners[0].port.saturating_sub(1)
    } else {
        args.port
    };
    let (listener, port) = http::bind(wanted)?;
    let cluster = Arc::new(
        Cluster::start_on(args.kafka.listen.unwrap_or(Ipv4Addr::LOCALHOST), options)
            .map_err(|why| CallError::io(why.0))?,
    );
    writeln!(call.out, "http://127.0.0.1:{port}/");
    writeln!(call.out, "bootstrap.servers={}", cluster.bootstrap());
    call.out.flush();
    call.out.hint(format_args!(
        "`sim ctl --port {port} .help` lists the faults; Ctrl-C ends the cluster"
    ));
    serve_http(listener, port, &cluster, &live, &ending, &printer);
    // This thread may wait for a reader of its output, so another one completes the session after a signal.
    let (watched, on_signal) = (Arc::clone(&cluster), Arc::clone(&ending));
    thread::spawn(move || {
        while !interrupt::is_requested() {
            thread::park_timeout(PATIENCE);
        }
        on_signal.finish(&watched);
    });
    while !interrupt::is_requested() {
        match printed.recv_timeout(PATIENCE) {
            Ok(PrinterMessage::Line(line)) => {
                call.out.verbatim(line + "\n");
                call.out.flush();
            }
            Ok(PrinterMessage::End) | Err(RecvTimeoutError::Disconnected) => break,
            Err(RecvTimeoutError::Timeout) if cluster.has_failed() => return Ok(Exit::Defect),
            Err(RecvTimeoutError::Timeout) => {}
        }
    }
    let Some(verdict) = ending.finish(&cluster) else {
        return Ok(if args.kafka.check { Exit::Defect } else { Exit::Expected });
    };
    call.out.verbatim(clients::verdict_text(verdict, ToString::to_string));
    Ok(clients::word(verdict).exit())
}

/// Starts the thread that takes the requests to the port of the page.
fn serve_http(
    listener: TcpListener,
    port: u16,
    cluster: &Arc<Cluster>,
    live: &Arc<LivePage>,
    ending: &Arc<Ending>,
    printer: &SyncSender<PrinterMessage>,
) {
    let (requests, shared) = (http::listen(listener), Arc::downgrade(cluster));
    let (live, ending, printer) = (Arc::clone(live), Arc::clone(ending), printer.clone());
    thread::spawn(move || {
        let simulator = simulator();
        for waiting in requests {
            let Some(cluster) = shared.upgrade() else {
                return;
            };
            let (live, ending, printer) = (Arc::clone(&live), Arc::clone(&ending), printer.clone());
            match foreign(&waiting.request, port) {
                Some(refusal) => waiting.respond(refusal),
                None if waiting.request.path == API => drop(simulator.send(waiting)),
                None => drop(thread::spawn(move || {
                    answer(&cluster, &live, &ending, waiting, &printer)
                })),
            }
        }
    });
}

fn options(
    args: &Serve,
    listeners: &str,
    scenario: Scenario,
    printer: SyncSender<PrinterMessage>,
) -> Result<Options, CallError> {
    let (flags, usual) = (&args.kafka, Options::default());
    let mut listeners = Listener::parse(listeners).map_err(|why| CallError::usage(format!("--kafka: {why}")))?;
    for list in &flags.advertise {
        Listener::advertise(&mut listeners, list).map_err(|why| CallError::usage(format!("--advertise: {why}")))?;
    }
    let plan = flags.plan.as_ref().map(|file| {
        let text = input::text(file, Kind::Io, PLAN_BYTES_MAX)?;
        text.parse()
            .map_err(|why| CallError::io(format!("{file}: {why}")).help("a line of a plan is `10s docker kill kafka1`"))
    });
    Ok(Options {
        scenario,
        seed: args.seed,
        speed: flags.speed.unwrap_or(usual.speed),
        listeners,
        check: flags.check,
        session: flags.session.as_ref().map(Into::into),
        memory: flags
            .memory
            .map_or(usual.memory, |mib| (mib as usize).saturating_mul(1 << 20)),
        plan: plan.transpose()?.unwrap_or_default(),
        chaos: flags.chaos,
        log: Box::new(move |line| drop(printer.try_send(PrinterMessage::Line(line.to_owned())))),
    })
}

/// Starts the thread that simulates copies of the cluster for pages.
fn simulator() -> Sender<PendingRequest> {
    let (requests, received) = channel();
    thread::spawn(move || {
        let mut simulator = Simulator::default();
        received.iter().for_each(|waiting| answer_api(&mut simulator, waiting));
    });
    requests
}

/// Answers a request. A command that waits keeps only its own thread.
fn answer(
    cluster: &Cluster,
    live: &LivePage,
    ending: &Ending,
    waiting: PendingRequest,
    printer: &SyncSender<PrinterMessage>,
) {
    let Request { method, path, body, .. } = &waiting.request;
    let (kind, result) = match (method.as_str(), path.as_str()) {
        ("POST", "/ctl") if body.trim() == ".exit" => {
            ending.finish(cluster);
            let body = String::new();
            waiting.respond_and_wait(TEXT, Response { status: 200, body });
            return drop(printer.send(PrinterMessage::End));
        }
        ("POST", "/ctl") => (TEXT, cluster.run(body)),
        ("GET", "/status") => (JSON, cluster.status().map(json)),
        ("GET", "/lost") => (JSON, cluster.lost().map(json)),
        ("GET", "/") => (HTML, live.html(cluster)),
        ("POST", "/excerpt") => (JSON, live.excerpt(cluster, body).map(json)),
        ("POST", "/live") => (JSON, live.show(cluster).map(json)),
        _ => {
            let body = "There are GET /, GET /status, GET /lost and POST /ctl.\n".to_owned();
            return waiting.respond_and_wait(TEXT, Response { status: 404, body });
        }
    };
    let (kind, status, body) = match result {
        Ok(body) => (kind, 200, body),
        Err(why) => (TEXT, 422, format!("{}\n", why.0.trim_end())),
    };
    waiting.respond_and_wait(kind, Response { status, body });
}

fn json(value: impl Serialize) -> String {
    serde_json::to_string(&value).expect("plain data can be written") + "\n"
}
