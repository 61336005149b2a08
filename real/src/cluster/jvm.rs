//! Starts the JVMs of a cluster, and signals them.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, OnceLock};

use serde_json::{Value, json};
use sim_tools::deployment::Process;

use super::host::Host;
use super::simulation::Simulation;
use super::store;
use crate::programs::{finish, jdk};
use crate::{Error, Kafka};

const SOURCES: [(&str, &str); 3] = [
    ("Agent.java", include_str!("../../agent/Agent.java")),
    ("Applications.java", include_str!("../../agent/Applications.java")),
    ("Node.java", include_str!("../../agent/Node.java")),
];
const STORE: (&str, &str) = ("FolderStore.java", include_str!("../../agent/FolderStore.java"));
const ZNODES: (&str, &str) = ("Znodes.java", include_str!("../../agent/Znodes.java"));
/// The settings of Log4j 1, which Kafka uses up to 3.9, and of Log4j 2.
const LOGGING: [(&str, &str, &str); 2] = [
    (
        "log4j.configuration",
        "log4j",
        "log4j.rootLogger=LEVEL, a\nlog4j.appender.a=org.apache.log4j.ConsoleAppender\n\
         log4j.appender.a.target=System.err\nlog4j.appender.a.layout=org.apache.log4j.PatternLayout\n\
         log4j.appender.a.layout.ConversionPattern=[%d] %p %m (%c)%n\nlog4j.logger.org.apache.zookeeper=WARN\n",
    ),
    (
        "log4j2.configurationFile",
        "log4j2",
        "rootLogger.level=LEVEL\nrootLogger.appenderRef.a.ref=A\nappender.a.type=Console\nappender.a.name=A\n\
         appender.a.target=SYSTEM_ERR\nappender.a.layout.type=PatternLayout\n\
         appender.a.layout.pattern=[%d] %p %m (%c)%n\n",
    ),
];

/// Returns those sources of the agent that a release can use.
pub(crate) fn agent_sources(kafka: &Kafka) -> Vec<(&'static str, &'static str)> {
    let mut sources = SOURCES.to_vec();
    sources.extend((kafka.release() >= store::SINCE).then_some(STORE));
    sources.extend((kafka.release() < (4, 0)).then_some(ZNODES));
    sources
}

/// A release of Kafka with the compiled agent.
#[derive(Clone, Debug)]
pub struct Runtime {
    pub(super) kafka: Kafka,
    jar: PathBuf,
    /// The flag that reads or writes Kafka's classes in the form of the JVM. They halve the time of a start.
    pub(super) sharing: Option<String>,
    /// The host of its clusters, unless they are real processes.
    pub(super) host: Option<Host>,
}

impl Runtime {
    /// Compiles the agent, unless the cache has it.
    pub(super) fn compile(kafka: &Kafka) -> Result<Self, Error> {
        let classes = kafka.compile("agent", &agent_sources(kafka))?;
        // The JVM shares classes only from jars.
        let jar = classes.with_extension("jar");
        if !jar.is_file() {
            let made = classes.with_extension(format!("{}.jar", std::process::id()));
            let mut command = Command::new(jdk("jar")?);
            command.arg("cf").arg(&made).arg("-C").arg(&classes).arg(".");
            finish(command).map_err(|why| Error::new(format!("cannot pack the agent: {why}")))?;
            fs::rename(&made, &jar).map_err(Error::at(&jar))?;
        }
        Ok(Self {
            kafka: kafka.clone(),
            jar,
            sharing: None,
            host: None,
        })
    }

    /// Returns the runtime for one cluster in a simulation, which has its own agent.
    pub(crate) fn simulated(kafka: &Kafka, simulation: &Simulation) -> Self {
        Self {
            kafka: kafka.clone(),
            jar: PathBuf::new(),
            sharing: None,
            host: Some(Host::Simulated(simulation.clone())),
        }
    }

    pub fn kafka(&self) -> &Kafka {
        &self.kafka
    }

    /// Returns the path of the shared classes.
    pub(super) fn archive(&self) -> PathBuf {
        self.jar.with_extension("jsa")
    }

    /// Returns a `java` command that runs in `root` and logs at this level. It halts when its standard input ends.
    pub(super) fn java(&self, root: &Path, level: &str) -> Result<Command, Error> {
        let mut command = self.kafka.java(Some(&self.jar))?;
        command.args(["-Xms32m", "-Xmx400m", "-Xlog:disable", "-Dlog4j2.disableJmx=true"]);
        command.args(&self.sharing);
        if self.kafka.release().0 < 3 {
            let packages = ["java.nio", "sun.nio.ch", "java.lang", "java.util"];
            command.args(packages.map(|package| format!("--add-opens=java.base/{package}=ALL-UNNAMED")));
        }
        for (property, library, text) in LOGGING {
            let name = format!("{library}-{level}.properties");
            let path = root.join(&name);
            if !path.is_file() {
                fs::write(&path, text.replace("LEVEL", level)).map_err(Error::at(&path))?;
            }
            command.arg(format!("-D{property}=file:{name}"));
        }
        // Ctrl-C in the terminal reaches only `sim`, which ends the servers itself.
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        command.current_dir(root).stdin(Stdio::piped());
        Ok(command)
    }

    /// Starts a server. Its output goes to the end of `log`.
    pub(super) fn server(&self, process: Process, root: &Path, args: [&str; 2], log: &Path) -> Result<Server, Error> {
        if let Some(Host::Simulated(simulation)) = &self.host {
            let order = json!({"op": "start", "host": process.to_string(), "main": args[0], "file": args[1], "log": log.display().to_string()});
            return Ok(Server::Simulated {
                status: simulation.promise(order),
                simulation: simulation.clone(),
                process,
            });
        }
        let open = || {
            File::options()
                .create(true)
                .append(true)
                .open(log)
                .map_err(Error::at(log))
        };
        let mut command = self.java(root, "INFO")?;
        command.arg("Node").args(args).stdout(open()?).stderr(open()?);
        Jvm::spawn(command).map(Server::Real)
    }
}

/// The process of a broker, a controller or a ZooKeeper server.
pub(super) enum Server {
    Real(Jvm),
    Simulated {
        simulation: Simulation,
        process: Process,
        status: Arc<OnceLock<Value>>,
    },
}

impl Server {
    pub(crate) fn runs(&mut self) -> bool {
        match self {
            Self::Real(jvm) => matches!(jvm.0.try_wait(), Ok(None)),
            Self::Simulated { status, .. } => status.get().is_none(),
        }
    }

    /// Sends a signal such as `TERM`, unless the process has ended.
    pub(crate) fn signal(&mut self, name: &str) -> Result<(), Error> {
        let sent = match (self.runs(), self) {
            (false, _) => Ok(()),
            (
                true,
                Self::Simulated {
                    simulation, process, ..
                },
            ) => {
                simulation.order(&json!({"op": "signal", "host": process.to_string(), "name": name}));
                Ok(())
            }
            (true, Self::Real(jvm)) if name == "KILL" => jvm.0.kill().map_err(|why| why.to_string()),
            (true, Self::Real(jvm)) => {
                let mut command = Command::new("sh");
                command.args(["-c", &format!("kill -s {name} {}", jvm.0.id())]);
                finish(command)
            }
        };
        sent.map_err(|why| Error::new(format!("cannot send SIG{name}: {why}")))
    }
}

/// A process that is killed when this value is dropped.
pub(super) struct Jvm(pub Child);

impl Jvm {
    pub(crate) fn spawn(mut command: Command) -> Result<Self, Error> {
        let child = command.spawn();
        child
            .map(Self)
            .map_err(|why| Error::new(format!("cannot start java: {why}")))
    }
}

impl Drop for Jvm {
    fn drop(&mut self) {
        // Both fail only if the process has ended.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}
