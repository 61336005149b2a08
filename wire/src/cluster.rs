//! A guard that starts a cluster, and ends it with a test.

use std::net::Ipv4Addr;
use std::sync::mpsc::channel;
use std::sync::{Mutex, PoisonError};
use std::thread::{self, JoinHandle};

use sim_cluster::losses::Loss;
use sim_cluster::timeline::Timeline;
use sim_tools::deployment::Process;
use sim_tools::ids::NodeId;

use crate::Error;
use crate::control::{Control, Source, chaos};
use crate::judge::evidence::Claims;
use crate::judge::verdict::Verdict;
use crate::network::{Aim, Release};
use crate::observer::Traffic;
use crate::options::Options;
use crate::server::Server;
use crate::status::{self, Status};

/// A running cluster. Its ports close when this value is dropped. Several threads may use it at once.
pub struct Cluster {
    control: Control,
    bootstrap: String,
    /// The thread of the server, then those of plans.
    threads: Mutex<Vec<JoinHandle<()>>>,
}

impl Cluster {
    /// Starts three brokers of the newest release, at ports that the system chooses.
    ///
    /// # Panics
    /// If the system has no port or no thread for them.
    pub fn start() -> Self {
        Self::start_with(Options::default()).unwrap_or_else(|why| panic!("{why}"))
    }

    /// Starts a cluster. It accepts connections when this function returns.
    ///
    /// # Errors
    /// If a port is in use, the session cannot be written, or the scenario cannot be simulated.
    pub fn start_with(options: Options) -> Result<Self, Error> {
        Self::start_on(Ipv4Addr::LOCALHOST, options)
    }

    /// Starts a cluster whose ports listen on this address. Any machine that reaches them can read and write all records.
    ///
    /// # Errors
    /// As [`Cluster::start_with`].
    pub fn start_on(address: Ipv4Addr, mut options: Options) -> Result<Self, Error> {
        let (events, inbox) = channel();
        let control = Control::new(events.clone(), &options.scenario);
        let plan = std::mem::take(&mut options.plan);
        let faults = options.chaos.map(|seed| chaos::faults(seed, &options.scenario));
        let (opened, has_opened) = channel();
        let server = thread::spawn(move || match Server::open(options, address, events) {
            Ok(server) => {
                let _ = opened.send(Ok(server.endpoints().bootstrap_servers()));
                server.run(&inbox);
            }
            Err(why) => drop(opened.send(Err(Error(why)))),
        });
        let bootstrap = has_opened
            .recv()
            .map_err(|_| Error("the cluster has not started".to_owned()))??;
        let mut threads = vec![server];
        threads.extend((plan != Default::default()).then(|| control.schedule(plan.into_iter(), Source::Plan)));
        threads.extend(faults.map(|faults| control.schedule(faults, Source::Chaos)));
        Ok(Self {
            control,
            bootstrap,
            threads: Mutex::new(threads),
        })
    }

    /// Returns the addresses of all brokers on the first listener, for `bootstrap.servers`.
    pub fn bootstrap(&self) -> &str {
        &self.bootstrap
    }

    /// Returns the name by which commands call a node, such as `kafka1`.
    pub fn name(&self, node: u32) -> String {
        self.control.nodes.name(Process::Node(NodeId(node)))
    }

    /// Runs lines in the words of `sim shell`, such as `docker kill kafka1`, and returns their output.
    ///
    /// # Errors
    /// If a command is not understood or fails. The error has the output up to there.
    pub fn run(&self, lines: &str) -> Result<String, Error> {
        self.control.run(lines)
    }

    /// Waits for a condition, such as `orders-0 has another leader` or `kafka2 is up within 5s`.
    ///
    /// # Errors
    /// If the condition is not understood, or does not hold in time: by default, 2 minutes of virtual time.
    pub fn wait_until(&self, condition: &str) -> Result<(), Error> {
        self.control.wait_until(condition)
    }

    /// Returns the acknowledged records that consumers cannot read now, by reason.
    ///
    /// # Errors
    /// If the cluster has ended.
    pub fn lost(&self) -> Result<Vec<Loss>, Error> {
        self.call(|server| status::losses(server.simulation(), server.store()))
    }

    /// Returns brokers, partitions, groups, violations and the latest lines of the log.
    ///
    /// # Errors
    /// If the cluster has ended.
    pub fn status(&self) -> Result<Status, Error> {
        self.call(Status::of)
    }

    /// Returns the last two minutes, for a page. The first call starts the recording.
    ///
    /// # Errors
    /// If the cluster has ended.
    pub fn film(&self) -> Result<Timeline, Error> {
        self.call(crate::timeline::of)
    }

    /// Returns the last steps of a partition. The recording begins with the first call for this partition, and replaces any other one.
    ///
    /// # Errors
    /// If the cluster has ended.
    pub fn stream(&self, partition: &str) -> Result<sim_explain::stream::Stream, Error> {
        let partition = partition.to_owned();
        self.call(move |server| crate::timeline::stream(server, &partition))
    }

    /// Returns true if a defect of the simulator has ended the cluster.
    pub fn has_failed(&self) -> bool {
        let threads = self.threads.lock().unwrap_or_else(PoisonError::into_inner);
        threads.first().is_some_and(JoinHandle::is_finished)
    }

    /// Closes the ports, and completes the file of the session. Commands that wait in other threads fail.
    pub fn stop(&self) {
        self.control.stop();
        for thread in self.threads.lock().unwrap_or_else(PoisonError::into_inner).drain(..) {
            // A thread that has panicked has printed the reason.
            let _ = thread.join();
        }
    }
}

/// Aimed faults and judges. They need [`Options::check`], and fail only if the cluster has ended.
impl Cluster {
    /// Judges the clients by their history and by the logs as they are now.
    pub fn verdict(&self, claims: &Claims) -> Result<Verdict, Error> {
        let claims = claims.clone();
        self.call(move |server| server.verdict(&claims, &Default::default()))
    }

    /// Returns the latest traffic of all clients.
    pub(crate) fn traffic(&self) -> Result<Traffic, Error> {
        self.call(|server| server.traffic())
    }

    /// Holds the next message of this kind until [`Cluster::release`].
    pub fn aim_at(&self, aim: Aim) -> Result<(), Error> {
        self.call(move |server| server.network.aim = Some(aim))
    }

    /// Returns the id of the broker of the held message, if there is one by now.
    pub fn held(&self) -> Result<Option<u32>, Error> {
        self.call(|server| server.held())
    }

    /// Ends the wait for a message, and lets the held one go on.
    pub fn release(&self, release: Release) -> Result<(), Error> {
        self.call(move |server| server.release(release))
    }

    /// Calls a function on the server's thread.
    pub(crate) fn call<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut Server) -> T + Send + 'static,
    ) -> Result<T, Error> {
        self.control.call(work)
    }

    /// Lets the speed also shorten the outages that clients see. This suits only clients without timeouts, such as those of our tests.
    #[doc(hidden)]
    pub fn ignore_clients(&self) -> Result<(), Error> {
        self.call(|server| server.ignores_clients = true)
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        self.stop();
    }
}
