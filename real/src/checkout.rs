//! Finds the jars in a checkout of Kafka that Gradle has built, and gathers them as a release has them.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::hash::BuildHasher;
use std::path::{Path, PathBuf};

use rustc_hash::FxBuildHasher;
use sim_classes::version::Version;

use crate::Error;
use crate::cache::{cache, entries, is_whole, is_whole_jar, name_of, publish, stamp, temp_dir_next_to};

/// Gradle also builds jars with these classifiers.
const OTHER_JARS: [&str; 5] = ["-test", "-test-fixtures", "-sources", "-javadoc", "-scaladoc"];
const BUILD: &str = "run `./gradlew jar` there";

/// Returns true for the top folder of Kafka's sources.
pub(crate) fn is_one(folder: &Path) -> bool {
    folder.join("core").is_dir() && folder.join("build.gradle").is_file()
}

/// Returns true for the broker's module of a checkout, and for the folder of its jar unless someone has put the others there.
pub(crate) fn is_core_of_one(folder: &Path) -> bool {
    let is_core = |folder: &Path| folder.ends_with("core") && folder.parent().is_some_and(is_one);
    let has_clients = entries(folder).any(|jar| name_of(&jar).starts_with("kafka-clients"));
    is_core(folder) || folder.ends_with("core/build/libs") && folder.is_dir() && !has_clients
}

/// Returns a folder of the cache with the broker's jar and those that it depends on, as they are now.
pub(crate) fn libs(checkout: &Path) -> Result<PathBuf, Error> {
    let jars = jars(checkout)?;
    if let Some(jar) = jars.values().find(|jar| !is_whole_jar(jar)) {
        return Err(Error::new(format!("{} is not a whole jar", jar.display())).help(BUILD));
    }
    let stamps: Vec<_> = jars.values().map(|jar| (jar, stamp(jar))).collect();
    let builds = cache()?.join(format!(
        "checkout-{:016x}",
        FxBuildHasher.hash_one(std::path::absolute(checkout).ok())
    ));
    let libs = builds.join(format!("libs-{:016x}", FxBuildHasher.hash_one(stamps)));
    if is_whole(&libs) != Some(true) {
        // Each build would leave another copy.
        for earlier in entries(&builds).filter(|folder| *folder != libs && name_of(folder).starts_with("libs-")) {
            let _ = fs::remove_dir_all(earlier);
        }
        let work = temp_dir_next_to(&libs)?;
        let copies = work.path().join("libs");
        fs::create_dir(&copies).map_err(Error::at(&copies))?;
        for jar in jars.values() {
            fs::copy(jar, copies.join(name_of(jar))).map_err(Error::at(jar))?;
        }
        publish(&copies, &libs)?;
    }
    Ok(libs)
}

/// Returns the version in a name such as `kafka_2.13-4.4.0.jar`.
pub(crate) fn broker_version(file: &str) -> Option<String> {
    let (_, version) = file.strip_prefix("kafka_")?.strip_suffix(".jar")?.split_once('-')?;
    let is_main = !OTHER_JARS.iter().any(|ending| version.ends_with(ending));
    (is_main && Version::parse(version).is_some()).then(|| version.to_owned())
}

/// Returns the jars of this branch, from the folders that `bin/kafka-run-class.sh` reads. Gradle leaves the jars of other branches there.
fn jars(checkout: &Path) -> Result<BTreeMap<String, PathBuf>, Error> {
    let ending = format!("-{}.jar", built_version(checkout)?);
    let is_current = |jar: &PathBuf| {
        let name = name_of(jar);
        name.ends_with(if name.starts_with("kafka") { &ending } else { ".jar" })
    };
    let scala = property(checkout, "scalaVersion").unwrap_or_default();
    let mut all: Vec<PathBuf> = Vec::new();
    // The broker's dependencies lack the jar of the clients (KAFKA-1280).
    for build in ["tools", "clients", "core"].map(|module| checkout.join(module).join("build")) {
        let folders = entries(&build).filter(|folder| name_of(folder).starts_with("dependant-libs"));
        let dependencies = folders.max_by_key(|folder| (name_of(folder).ends_with(&scala), changed(folder)));
        let folders = dependencies.into_iter().chain([build.join("libs")]);
        all.extend(folders.flat_map(|folder| entries(&folder)).filter(is_current));
    }
    let named = fs::read_to_string(checkout.join("gradle/dependencies.gradle")).unwrap_or_default();
    let is_named = |jar: &Path| named.contains(&format!("\"{}\"", library(jar).version));
    let with_named_version: BTreeSet<String> = all
        .iter()
        .filter(|jar| is_named(jar))
        .map(|jar| library(jar).name)
        .collect();
    all.retain(|jar| is_named(jar) || !with_named_version.contains(&library(jar).name));
    // Each version that the branch names stays, because two libraries can have one name, as `metrics-core` in Kafka 3.9.
    // Of any other library, the one that was copied last stays.
    let key = |jar: &Path| if is_named(jar) { name_of(jar) } else { library(jar).name };
    all.sort_by_cached_key(|jar| changed(jar));
    let mut jars: BTreeMap<String, PathBuf> = all.into_iter().map(|jar| (key(&jar), jar)).collect();
    // A module's own jar replaces its copy among the dependencies, which can be older.
    let modules = entries(checkout).flat_map(|module| entries(&module).chain([module]));
    let mut built: Vec<PathBuf> = modules
        .flat_map(|module| entries(&module.join("build/libs")))
        .filter(is_current)
        .collect();
    built.sort_by_cached_key(|jar| changed(jar));
    for jar in built {
        jars.entry(key(&jar)).and_modify(|copy| *copy = jar);
    }
    match ["kafka-clients", "kafka-metadata"]
        .into_iter()
        .find(|name| !jars.keys().any(|key| key.starts_with(name)))
    {
        Some(name) => Err(Error::new(format!("the checkout {} has no {name}{ending}", checkout.display())).help(BUILD)),
        None => Ok(jars),
    }
}

/// Returns the version of the current branch, if the broker has a jar of it.
fn built_version(checkout: &Path) -> Result<String, Error> {
    let jars = entries(&checkout.join("core/build/libs"));
    let built: Vec<String> = jars.filter_map(|jar| broker_version(&name_of(&jar))).collect();
    let (problem, help) = match (property(checkout, "version"), &built[..]) {
        (Some(version), _) if built.contains(&version) => return Ok(version),
        (None, [version]) => return Ok(version.clone()),
        (Some(version), _) if Version::parse(&version).is_none() => (
            format!("has the version `{version}`, which does not begin with that of a release"),
            "set `version` in gradle.properties to one such as 4.4.0-mine, and build again",
        ),
        (_, []) => ("is not built".to_owned(), BUILD),
        (Some(version), _) => (
            format!("is at {version}, but has only the jars of {}", built.join(" and ")),
            BUILD,
        ),
        (None, _) => (
            format!("has the jars of {}", built.join(" and ")),
            "run `./gradlew clean jar` there",
        ),
    };
    Err(Error::new(format!("the checkout {} {problem}", checkout.display())).help(help))
}

fn property(checkout: &Path, name: &str) -> Option<String> {
    let bytes = fs::read(checkout.join("gradle.properties")).ok()?;
    let text = String::from_utf8_lossy(&bytes);
    let mut pairs = text
        .trim_start_matches('\u{feff}')
        .lines()
        .filter_map(|line| line.split_once('='));
    pairs
        .rfind(|(key, _)| key.trim() == name)
        .map(|(_, value)| value.trim().to_owned())
}

fn changed(file: &Path) -> Option<std::time::SystemTime> {
    stamp(file).map(|(_, time)| time)
}

/// The parts of the name of a jar, such as `zstd-jni` and `1.5.6-10`.
struct Library {
    name: String,
    version: String,
}

fn library(jar: &Path) -> Library {
    let file = name_of(jar);
    let parts = file.trim_end_matches(".jar").split('-');
    let (numbers, words): (Vec<_>, Vec<_>) =
        parts.partition(|part| part.starts_with(|first: char| first.is_ascii_digit()));
    // `log4j-1.2-api` is another library than `log4j-api`.
    let (name, version) = match file.strip_prefix("log4j-1.2-api-") {
        Some(_) => ("log4j-1.2-api".to_owned(), numbers[1..].join("-")),
        None => (words.join("-"), numbers.join("-")),
    };
    Library { name, version }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NEEDED: [&str; 9] = [
        "core/build/dependant-libs-2.13.18/jackson-core-2.19.0.jar",
        "clients/build/libs/kafka-clients-V.jar",
        "core/build/dependant-libs-2.13.18/kafka-metadata-V.jar",
        "storage/api/build/libs/kafka-storage-api-V.jar",
        "core/build/libs/kafka_2.13-V.jar",
        "core/build/dependant-libs-2.13.18/log4j-1.2-api-2.25.1.jar",
        "core/build/dependant-libs-2.13.18/log4j-api-2.25.1.jar",
        // Kafka needs Yammer's library, and ZooKeeper needs Dropwizard's.
        "core/build/dependant-libs-2.13.18/metrics-core-2.2.0.jar",
        "core/build/dependant-libs-2.13.18/metrics-core-4.1.12.1.jar",
    ];
    const OTHERS: [&str; 7] = [
        "core/build/libs/kafka_2.13-V-test.jar",
        "clients/build/libs/kafka-clients-V-original.jar",
        "core/build/dependant-libs-2.13.18/kafka-storage-api-V.jar",
        "core/build/dependant-libs-2.13.18/jackson-core-2.21.0.jar",
        "core/build/dependant-libs-2.13.18/metrics-core-3.2.5.jar",
        "core/build/dependant-libs-2.13.19/scala-library-2.13.19.jar",
        "streams/build/libs/kafka-streams-V.jar",
    ];

    /// Returns the jars of a checkout of one version in which these versions were built.
    fn found(version: &str, built: &[&str]) -> Result<Vec<PathBuf>, Error> {
        let checkout = tempfile::tempdir().unwrap();
        let write = |file: &str, text: &str| {
            let path = checkout.path().join(file);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        };
        write(
            "gradle.properties",
            &format!("\u{feff}version = {version}\r\n#version=1.0.0\r\nscalaVersion=2.13.18"),
        );
        write(
            "gradle/dependencies.gradle",
            r#"jackson: "2.19.0", dropwizardMetrics: "4.1.12.1", metrics: "2.2.0","#,
        );
        for version in built {
            NEEDED
                .iter()
                .chain(&OTHERS)
                .for_each(|file| write(&file.replace('V', version), ""));
        }
        let relative = |jar: &PathBuf| jar.strip_prefix(checkout.path()).unwrap().to_owned();
        Ok(jars(checkout.path())?.values().map(relative).collect())
    }

    #[test]
    fn a_checkout_gives_the_jars_of_its_branch_that_a_broker_needs() {
        let built = ["4.5.0-SNAPSHOT", "4.4.1-SNAPSHOT", "4.4.1", "8.5.0-0-ccs", "4.4.0.12"];
        for version in built {
            assert_eq!(
                found(version, &built).unwrap(),
                NEEDED.map(|file| PathBuf::from(file.replace('V', version)))
            );
        }
    }

    #[test]
    fn the_jars_of_another_branch_are_not_tested_in_place_of_this_one() {
        let message = found("4.4.1-SNAPSHOT", &["4.5.0-SNAPSHOT"]).unwrap_err().message;
        assert!(
            message.ends_with("is at 4.4.1-SNAPSHOT, but has only the jars of 4.5.0-SNAPSHOT"),
            "{message}"
        );
    }
}
