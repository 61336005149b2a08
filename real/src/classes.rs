//! Starts the JVMs in which Kafka's own broker and controller classes run under the scheduler of `sim-classes`.

use std::path::PathBuf;
use std::process::Command;
use std::sync::LazyLock;

use regex_lite::Regex;
use sim_classes::harness::{Harness, Jvm};

use crate::harness::{FIXES, Program, SOURCES};
use crate::maven::{self, Artifact};
use crate::programs::{class_path, collector, jdk};
use crate::supervisor::Supervisor;
use crate::{Error, Kafka};

const BROKERS: Program = Program {
    name: "harness",
    class: "harness.cluster.Commands",
    sources: &["harness/"],
    // A step takes less than a millisecond.
    deadline: std::time::Duration::from_secs(20),
};
/// The first release that has the classes which the harness connects.
pub const OLDEST: (u32, u32) = (4, 0);
const ASM_VERSION: &str = "9.9.1";
const ASM: [Artifact<'_>; 3] = [
    ("org.ow2.asm", "asm", ASM_VERSION),
    ("org.ow2.asm", "asm-tree", ASM_VERSION),
    ("org.ow2.asm", "asm-commons", ASM_VERSION),
];
/// A folder in memory. The brokers' files are written and deleted thousands of times a second.
pub(crate) const MEMORY_FOLDER: &str = "/dev/shm";

/// How long the JVMs are going to run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Duration {
    /// Up to a minute and a half. The optimising compiler would cost more than it saves.
    Seconds,
    Minutes,
}

impl Duration {
    fn flags(self) -> &'static [&'static str] {
        match self {
            Self::Seconds => &["-XX:TieredStopAtLevel=1"],
            // No code of a run is hot, so the compiler has thousands of methods. With its usual inlining, that takes it several minutes.
            Self::Minutes => &[
                "-XX:MaxInlineLevel=4",
                "-XX:FreqInlineSize=60",
                "-XX:InlineSmallCode=600",
            ],
        }
    }
}

/// The harness, compiled for one release.
pub struct Classes {
    kafka: Kafka,
    compiled: PathBuf,
    asm: PathBuf,
}

impl Classes {
    /// Fetches ASM and compiles the harness, unless the cache has both. Before a fetch, `progress` gets a line for the user.
    ///
    /// # Errors
    /// If the release is too old, if its classes do not fit, or if the JDK or Maven is missing.
    pub fn prepare(kafka: &Kafka, progress: &mut dyn FnMut(&str)) -> Result<Self, Error> {
        if kafka.release() < OLDEST {
            let (major, minor) = OLDEST;
            let message = format!(
                "the classes of Kafka {} do not run in the simulator, which needs {major}.{minor} or later",
                kafka.version()
            );
            return Err(Error::new(message).help("`sim confirm` plays a trace on a real cluster of that release"));
        }
        let asm = crate::cache::cache()?.join(format!("asm-{ASM_VERSION}"));
        let jars = maven::main_jars(&ASM).join(", ");
        let alternative = format!("put these jars of org.ow2.asm into {}: {jars}", asm.display());
        maven::fetch(&format!("ASM {ASM_VERSION}"), &ASM, &asm, &alternative, progress)?;
        Ok(Self {
            kafka: kafka.clone(),
            compiled: BROKERS.compile(kafka, &[asm.join("*")])?,
            asm,
        })
    }

    /// Returns the names of the known defects for which the harness has a fix.
    pub fn fixable() -> &'static [&'static str] {
        static NAMES: LazyLock<Vec<&str>> = LazyLock::new(|| {
            let call = Regex::new(r#"Fixes\.applies\("([a-z0-9-]+)"\)"#).expect("a test uses this pattern");
            let calls = SOURCES.iter().flat_map(|(_, text)| call.captures_iter(text));
            let mut names: Vec<&str> = calls.filter_map(|found| Some(found.get(1)?.as_str())).collect();
            names.sort_unstable();
            names.dedup();
            names
        });
        &NAMES
    }

    /// Starts a JVM. It ends with the harness, and its files are removed then.
    ///
    /// # Errors
    /// If it cannot be started.
    pub fn start(&self, duration: Duration) -> Result<Harness, Error> {
        let mut folder = tempfile::Builder::new();
        let folder = folder.prefix("sim-classes-");
        let disks = folder.tempdir_in(MEMORY_FOLDER).or_else(|_| folder.tempdir());

        // The JVM creates the folder itself, because a signal can end both processes before it is able to remove one.
        let disks = Disks(disks.map_err(Error::at(&std::env::temp_dir()))?.path().to_owned());
        let loader = [
            "harness.boot.Boot".as_ref(),
            self.compiled.as_os_str(),
            self.kafka.libs().as_os_str(),
        ];
        let process = BROKERS.start(self.command(duration)?, &loader, disks.0.as_os_str())?;
        Ok(Harness::new(Box::new(Running { process, _disks: disks })))
    }

    fn command(&self, duration: Duration) -> Result<Command, Error> {
        let mut java = Command::new(jdk("java")?);
        java.args(collector()).args(["-XX:-UsePerfData", "-Xms256m", "-Xmx1g"]);
        // Kafka throws an exception for each error in a response, and nobody reads most of its stack.
        java.args(["-XX:MaxJavaStackTraceDepth=32", "-XX:-OmitStackTraceInFastThrow"]);
        java.args(duration.flags())
            .arg(format!("-Dharness.unfit={}", self.uncompiled_fixes()));
        java.arg("-cp")
            .arg(class_path(&[self.compiled.clone(), self.asm.join("*")]));
        Ok(java)
    }

    /// Returns the fixes that do not compile against this Kafka, as `Hook.UNFIT_FIXES` lists them.
    fn uncompiled_fixes(&self) -> String {
        let fixes = SOURCES.iter().filter(|(_, text)| text.contains("Fixes.applies("));
        let missing = fixes.filter(|(path, _)| !self.compiled.join(path).with_extension("class").is_file());
        let names = missing.filter_map(|(path, _)| path.strip_prefix(FIXES)?.strip_suffix(".java"));
        names
            .map(|name| format!("{name}=a public member that the fix uses has changed;"))
            .collect()
    }
}

/// The process has to end before its files are removed, so it is the first field.
struct Running {
    process: Supervisor,
    _disks: Disks,
}

/// The folder of the brokers' files, which a JVM that is killed leaves behind.
struct Disks(PathBuf);

impl Drop for Disks {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0);
    }
}

impl Jvm for Running {
    fn send(&mut self, orders: &str) -> Result<(), sim_classes::Error> {
        self.process.send(orders);
        Ok(())
    }

    fn receive(&mut self, line: &mut String) -> Result<(), sim_classes::Error> {
        self.process
            .receive(line)
            .map_err(|failure| sim_classes::Error::Jvm(failure, None))
    }
}
