//! Finds or fetches the jars of a release of Kafka, and compiles Java sources against them.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs;
use std::hash::{BuildHasher, Hash};
use std::path::{Path, PathBuf};
use std::process::Command;

use rustc_hash::FxBuildHasher;
use sim_classes::untrusted::is_version;
use sim_classes::version::Version;

pub use crate::cache::cache;
use crate::cache::{is_whole, publish, remove_old, stamp, temp_dir_next_to};
use crate::checkout::broker_version;
use crate::maven::{self, Artifact};
use crate::programs::{class_path, collector, finish, jdk, jdk_version};
use crate::{Error, checkout};

/// Flags with which a short-lived JVM needs the least CPU time.
pub(crate) const QUICK: [&str; 3] = ["-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Xshare:auto"];

/// The jars of one release.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Kafka {
    version: String,
    libs: PathBuf,
}

impl Kafka {
    /// Finds the Kafka that `--kafka` names: an unpacked release, a folder of jars, a built checkout, or a version such as `4.4.0`.
    ///
    /// A version never means a folder of that name, because files name versions, and can come with such a folder.
    /// Maven fetches a version that is not in the `cache`. Before that, `progress` gets a line for the user.
    ///
    /// # Errors
    /// If there is no such Kafka, or the JDK or Maven is missing.
    pub fn find(name: &str, progress: &mut dyn FnMut(&str)) -> Result<Self, Error> {
        let kafka = match Path::new(name) {
            folder if is_version(name) => {
                if folder.is_dir() {
                    progress(&format!("{name} means the release, and not the folder ./{name}"));
                }
                Self::of_version(&full_version(name), progress)?
            }
            folder if checkout::is_one(folder) => Self::in_folder(&checkout::libs(folder)?)?,
            folder if checkout::is_core_of_one(folder) => {
                let error = Error::new(format!("{name} has only a part of the jars of its checkout"));
                return Err(error.help("name the top folder of the checkout"));
            }
            folder if folder.is_dir() => Self::in_folder(folder)?,
            _ => {
                let error = Error::new(format!("`{name}` is neither a folder nor a version of Kafka"));
                return Err(error.help(
                    "name a built checkout, an unpacked release, a folder of its jars, or a version such as 4.4.0",
                ));
            }
        };
        jdk("java")?;
        Ok(kafka)
    }

    /// Returns the Kafka in an unpacked release or in a folder of jars.
    ///
    /// # Errors
    /// If the jars of a broker are not there.
    pub fn in_folder(folder: &Path) -> Result<Self, Error> {
        let inner = folder.join("libs");
        let libs = if inner.is_dir() { &inner } else { folder };
        let entries = fs::read_dir(libs).map_err(Error::at(libs))?.flatten();
        let mut versions: Vec<String> = entries
            .filter_map(|entry| broker_version(&entry.file_name().to_string_lossy()))
            .collect();
        versions.sort();
        match &versions[..] {
            [version] => Ok(Self {
                version: version.clone(),
                libs: std::path::absolute(libs).map_err(Error::at(libs))?,
            }),
            [] => Err(Error::new(format!("{} has no jar of a broker", libs.display()))
                .help("a binary release has one, such as libs/kafka_2.13-4.4.0.jar")),
            several => Err(Error::new(format!(
                "{} has the jars of several releases: {}",
                libs.display(),
                several.join(", ")
            ))),
        }
    }

    /// Returns the version, such as `4.4.0`.
    pub fn version(&self) -> &str {
        &self.version
    }

    /// Returns the first two numbers of the version. For Confluent's fork, they are those of Apache's release.
    pub fn release(&self) -> (u32, u32) {
        Version::parse(&self.version).map_or((0, 0), Version::release)
    }

    /// Returns the folder of the jars.
    pub(crate) fn libs(&self) -> &Path {
        &self.libs
    }

    /// Returns a `java` command with Kafka's jars and `classes` on its class path. Add further flags and the main class.
    ///
    /// # Errors
    /// If there is no JDK.
    pub(crate) fn java(&self, classes: Option<&Path>) -> Result<Command, Error> {
        let mut command = Command::new(jdk("java")?);
        command
            .args(QUICK)
            .args(collector())
            .arg("-cp")
            .arg(self.class_path(classes.map(Path::to_owned).as_slice()));
        Ok(command)
    }

    /// Compiles Java sources, each a file name with its text, and returns the folder of their classes.
    ///
    /// The [`cache`] keeps the result for these sources and these jars.
    ///
    /// # Errors
    /// If there is no JDK, or the sources do not compile against this release.
    pub(crate) fn compile(&self, name: &str, sources: &[(&str, &str)]) -> Result<PathBuf, Error> {
        self.compile_with(name, sources, &[], &|_| false)
    }

    /// Like [`Kafka::compile`], with further entries of the class path. An optional source with an error is left out.
    pub(crate) fn compile_with(
        &self,
        name: &str,
        sources: &[(&str, &str)],
        libraries: &[PathBuf],
        is_optional: &dyn Fn(&str) -> bool,
    ) -> Result<PathBuf, Error> {
        let classes = self.cached(name, sources)?;
        if is_whole(&classes) == Some(true) {
            return Ok(classes);
        }
        let work = temp_dir_next_to(&classes)?;
        write_sources(work.path(), sources)?;
        let mut files: Vec<&str> = sources.iter().map(|(file, _)| *file).collect();
        while let Err(printed) = finish(self.javac(work.path(), &files, libraries)?) {
            let printed = printed.replace('\\', "/");
            let count = files.len();
            files.retain(|file| !(is_optional(file) && printed.lines().any(|line| line.starts_with(file))));
            if files.len() == count {
                let why = first_error(&printed);
                return Err(Error::new(format!(
                    "the {name} does not compile against Kafka {}: {why}",
                    self.version
                )));
            }
        }
        if !is_version(&self.version) {
            // Each build of a branch leaves its own classes.
            remove_old(&classes, name);
        }
        publish(&work.path().join("classes"), &classes)?;
        Ok(classes)
    }

    /// Returns the path in the [`cache`] of something that this JDK makes from these jars and from `inputs`.
    ///
    /// # Errors
    /// If the cache has no place.
    pub(crate) fn cached(&self, name: &str, inputs: impl Hash) -> Result<PathBuf, Error> {
        // A committer replaces the jars in a folder with each build.
        let jars = fs::read_dir(&self.libs).map_err(Error::at(&self.libs))?.flatten();
        let stamps: BTreeMap<_, _> = jars.map(|jar| (jar.file_name(), stamp(&jar.path()))).collect();
        let digest = FxBuildHasher.hash_one((&self.libs, stamps, jdk_version(), inputs));
        let name = format!("{}-{digest:016x}", name.replace(' ', "-"));
        Ok(cache()?.join(&self.version).join(name))
    }

    fn javac(&self, folder: &Path, files: &[&str], libraries: &[PathBuf]) -> Result<Command, Error> {
        let mut javac = Command::new(jdk("javac")?);
        javac.args(QUICK.into_iter().chain(collector()).map(|flag| format!("-J{flag}")));
        javac.args(["-nowarn", "-proc:none", "-encoding", "UTF-8", "-d", "classes", "-cp"]);
        javac.arg(self.class_path(libraries)).args(files).current_dir(folder);
        Ok(javac)
    }

    fn class_path(&self, further: &[PathBuf]) -> OsString {
        class_path(&[&[self.libs.join("*")], further].concat())
    }

    fn of_version(version: &str, progress: &mut dyn FnMut(&str)) -> Result<Self, Error> {
        let libs = cache()?.join(version).join("libs");
        let name = format!("Kafka {version}");
        let alternative = "name an unpacked release: --kafka FOLDER";
        maven::fetch(&name, &artifacts(version), &libs, alternative, progress)?;
        Self::in_folder(&libs)
    }
}

pub(crate) fn write_sources(folder: &Path, sources: &[(&str, &str)]) -> Result<(), Error> {
    for (file, text) in sources {
        let path = folder.join(file);
        let written = fs::create_dir_all(path.parent().unwrap_or(folder)).and_then(|()| fs::write(&path, text));
        written.map_err(Error::at(&path))?;
    }
    Ok(())
}

/// Returns the first error of `javac` as one line, with the lines that name the missing symbol and its class.
pub(crate) fn first_error(printed: &str) -> String {
    let lines = printed.lines().map(str::trim);
    let Some(start) = lines.clone().position(|line| line.contains("error: ")) else {
        // The compiler's own JVM has not started.
        return lines.take(3).collect::<Vec<_>>().join(" / ");
    };
    let mut lines = lines.skip(start);
    let first = lines.next().unwrap_or_default();
    // The next two lines are the source and a mark below it.
    let details = lines.skip(2).take_while(|line| !line.contains("error"));
    let words = std::iter::once(first).chain(details).flat_map(str::split_whitespace);
    words.collect::<Vec<_>>().join(" ")
}

/// Completes `4.4` to `4.4.0`.
fn full_version(name: &str) -> String {
    match name.split('.').count() {
        2 => format!("{name}.0"),
        _ => name.to_owned(),
    }
}

/// Returns the broker, its tools, and the logging of its release.
fn artifacts(version: &str) -> Vec<Artifact<'_>> {
    let logging: &[Artifact<'_>] = match version.split('.').next() {
        Some("2") => &[("org.slf4j", "slf4j-log4j12", "1.7.30")],
        Some("3") => &[("org.slf4j", "slf4j-reload4j", "1.7.36")],
        _ => &[
            ("org.apache.logging.log4j", "log4j-slf4j-impl", "2.24.3"),
            ("org.apache.logging.log4j", "log4j-core", "2.24.3"),
        ],
    };
    let kafka = ["kafka_2.13", "kafka-tools"].map(|name| ("org.apache.kafka", name, version));
    [&kafka[..], logging].concat()
}
