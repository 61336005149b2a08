//! `sim serve --kafka`: a cluster for real clients, with a page and an HTTP interface for its faults.

mod live;

use std::net::TcpListener;
use std::sync::Arc;
use std::sync::mpsc::{RecvTimeoutError, Sender, SyncSender, channel, sync_channel};
use std::thread;

use page::Simulator;
use serde::Serialize;
use sim_args::Serve;
use sim_formats::scenario::schema::Scenario;
use sim_text::input::diagnostic::Kind;
use wire::{Cluster, Listener, Options};

use super::http::{self, JSON, PendingRequest, Request, Response};
use super::simulated::{API, answer_api};
use super::{PATIENCE, foreign};
use crate::commands::Call;
use crate::commands::page::language;
use crate::exit::{CallError, CommandResult, Exit};
use crate::{input, interrupt};
use live::LivePage;

/// Maximum number of lines that wait for standard output. The cluster drops further ones, and so never waits for a reader.
const LINES_MAX: usize = 10_000;
/// Maximum size of a plan in bytes.
const PLAN_BYTES_MAX: u64 = 1 << 20;

const TEXT: &str = "text/plain; charset=utf-8";

/// A message to the thread that prints.
enum PrinterMessage {
    Line(String),
    /// A command has ended the server.
    End,
}

/// Serves clients until Ctrl-C or `.exit`. Ends with 1 after a violation.
pub fn run(call: &mut Call<'_>, args: &Serve, listeners: &str, scenario: Scenario) -> CommandResult {
    let (printer, printed) = sync_channel(LINES_MAX);
    let live = Arc::new(LivePage::new(scenario.clone(), language(call)));
    let options = options(args, listeners, scenario, printer.clone())?;
    // Without --port, the page has the port below that of the first broker.
    let wanted = if args.port == 0 {
        options.listeners[0].port.saturating_sub(1)
    } else {
        args.port
    };
    let refused = |why: std::io::Error| {
        CallError::io(format!("cannot open port {wanted}: {why}")).help("choose another one with --port")
    };
    let listener = TcpListener::bind(("127.0.0.1", wanted)).map_err(refused)?;
    let port = listener.local_addr().map_err(refused)?.port();
    let cluster = Arc::new(Cluster::start_with(options).map_err(|why| CallError::io(why.0))?);
    writeln!(call.out, "http://127.0.0.1:{port}/");
    writeln!(call.out, "bootstrap.servers={}", cluster.bootstrap());
    call.out.flush();
    call.out.hint(format_args!(
        "`sim ctl --port {port} .help` lists the faults; Ctrl-C ends the cluster"
    ));
    let (requests, shared) = (http::listen(listener), Arc::downgrade(&cluster));
    thread::spawn(move || {
        let simulator = simulator();
        for waiting in requests {
            let (Some(cluster), printer) = (shared.upgrade(), printer.clone()) else {
                return;
            };
            let live = Arc::clone(&live);
            match foreign(&waiting.request, port) {
                Some(refusal) => waiting.respond(refusal),
                None if waiting.request.path == API => drop(simulator.send(waiting)),
                None => drop(thread::spawn(move || answer(&cluster, &live, waiting, &printer))),
            }
        }
    });
    let mut exit = Exit::Expected;
    let mut print = |line: String| {
        if line.contains("s  VIOLATED ") {
            exit = Exit::Unexpected;
        }
        call.out.verbatim(line + "\n");
        call.out.flush();
    };
    while !interrupt::is_requested() {
        match printed.recv_timeout(PATIENCE) {
            Ok(PrinterMessage::Line(line)) => print(line),
            Ok(PrinterMessage::End) | Err(RecvTimeoutError::Disconnected) => break,
            Err(RecvTimeoutError::Timeout) if cluster.has_failed() => return Ok(Exit::Defect),
            Err(RecvTimeoutError::Timeout) => {}
        }
    }
    cluster.stop();
    Ok(exit)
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
fn answer(cluster: &Cluster, live: &LivePage, waiting: PendingRequest, printer: &SyncSender<PrinterMessage>) {
    let Request { method, path, body, .. } = &waiting.request;
    let (kind, result) = match (method.as_str(), path.as_str()) {
        ("POST", "/ctl") if body.trim() == ".exit" => {
            cluster.stop();
            waiting.respond_and_wait(
                TEXT,
                Response {
                    status: 200,
                    body: String::new(),
                },
            );
            return drop(printer.send(PrinterMessage::End));
        }
        ("POST", "/ctl") => (TEXT, cluster.run(body)),
        ("GET", "/status") => (JSON, cluster.status().map(json)),
        ("GET", "/lost") => (JSON, cluster.lost().map(json)),
        ("GET", "/") => (http::HTML, live.html(cluster)),
        ("POST", "/excerpt") => (JSON, live.excerpt(cluster, body).map(json)),
        ("POST", "/live") => (JSON, live.show(cluster).map(json)),
        _ => {
            let body = "There are GET /, GET /status, GET /lost and POST /ctl.\n".to_owned();
            return waiting.respond_and_wait(TEXT, Response { status: 404, body });
        }
    };
    match result {
        Ok(body) => waiting.respond_and_wait(kind, Response { status: 200, body }),
        Err(why) => waiting.respond_and_wait(
            TEXT,
            Response {
                status: 422,
                body: format!("{}\n", why.0.trim_end()),
            },
        ),
    }
}

fn json(value: impl Serialize) -> String {
    serde_json::to_string(&value).expect("plain data can be written") + "\n"
}
