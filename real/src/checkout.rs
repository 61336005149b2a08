//! Finds the jars in a checkout of Kafka that Gradle has built, and gathers them as a release has them.

use std::collections::BTreeMap;
use std::fs;
use std::hash::BuildHasher;
use std::path::{Path, PathBuf};

use rustc_hash::FxBuildHasher;

use crate::Error;
use crate::cache::{cache, publish, stamp, temp_dir_next_to};

/// Gradle also builds jars with these classifiers.
const OTHER_JARS: [&str; 5] = ["-test", "-test-fixtures", "-sources", "-javadoc", "-scaladoc"];

/// Returns true for the top folder of Kafka's sources.
pub(crate) fn is_one(folder: &Path) -> bool {
    folder.join("core").is_dir() && folder.join("build.gradle").is_file()
}

/// Returns a folder of the cache with the broker's jar and those that it depends on, as they are now.
pub(crate) fn libs(checkout: &Path) -> Result<PathBuf, Error> {
    let jars = jars(checkout);
    if !jars.keys().any(|name| name.starts_with("kafka_")) || jars.len() == 1 {
        let error = Error::new(format!("the checkout {} is not built", checkout.display()));
        return Err(error.help("run `./gradlew jar` there"));
    }
    let stamps: Vec<_> = jars.values().map(|jar| (jar, stamp(jar))).collect();
    let own = cache()?.join(format!(
        "checkout-{:016x}",
        FxBuildHasher.hash_one(std::path::absolute(checkout).ok())
    ));
    let libs = own.join(format!("libs-{:016x}", FxBuildHasher.hash_one(stamps)));
    if !libs.is_dir() {
        // Each build would leave another copy.
        let _ = fs::remove_dir_all(&own);
        let work = temp_dir_next_to(&libs)?;
        let copies = work.path().join("libs");
        fs::create_dir(&copies).map_err(Error::at(&copies))?;
        for (name, jar) in &jars {
            fs::copy(jar, copies.join(name)).map_err(Error::at(jar))?;
        }
        publish(&copies, &libs)?;
    }
    Ok(libs)
}

/// Returns the jars by their names. A module's own jar replaces its copy among the dependencies, which can be older.
fn jars(checkout: &Path) -> BTreeMap<String, PathBuf> {
    let name = |path: &Path| path.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let is_main_jar = |path: &PathBuf| {
        let stem = name(path).strip_suffix(".jar").map(str::to_owned);
        stem.is_some_and(|stem| !OTHER_JARS.iter().any(|ending| stem.ends_with(ending)))
    };
    let build = checkout.join("core").join("build");
    let dependencies = entries(&build).filter(|folder| name(folder).starts_with("dependant-libs"));
    let folders = dependencies.chain([build.join("libs")]);
    let all = folders.flat_map(|folder| entries(&folder)).filter(is_main_jar);
    let mut jars: BTreeMap<String, PathBuf> = all.map(|jar| (name(&jar), jar)).collect();
    let modules = entries(checkout).flat_map(|module| entries(&module).chain([module]));
    for jar in modules.flat_map(|module| entries(&module.join("build").join("libs"))) {
        jars.entry(name(&jar)).and_modify(|known| *known = jar);
    }
    jars
}

/// Returns the paths in a folder, sorted. A file or a missing folder has none.
fn entries(folder: &Path) -> std::vec::IntoIter<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.path()).collect();
    paths.sort();
    paths.into_iter()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_checkout_gives_the_newest_jar_of_each_module_that_a_broker_needs() {
        let checkout = tempfile::tempdir().unwrap();
        for file in [
            "core/build/libs/kafka_2.13-4.5.0-SNAPSHOT.jar",
            "core/build/libs/kafka_2.13-4.5.0-SNAPSHOT-test.jar",
            "core/build/dependant-libs-2.13.18/scala-library-2.13.18.jar",
            "core/build/dependant-libs-2.13.18/kafka-storage-api-4.5.0-SNAPSHOT.jar",
            "storage/api/build/libs/kafka-storage-api-4.5.0-SNAPSHOT.jar",
            "streams/build/libs/kafka-streams-4.5.0-SNAPSHOT.jar",
        ] {
            let path = checkout.path().join(file);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, "").unwrap();
        }
        let found = jars(checkout.path());
        let found: Vec<&Path> = found
            .values()
            .map(|jar| jar.strip_prefix(checkout.path()).unwrap())
            .collect();
        let expected = [
            "storage/api/build/libs/kafka-storage-api-4.5.0-SNAPSHOT.jar",
            "core/build/libs/kafka_2.13-4.5.0-SNAPSHOT.jar",
            "core/build/dependant-libs-2.13.18/scala-library-2.13.18.jar",
        ];
        assert_eq!(found, expected.map(Path::new));
    }
}
