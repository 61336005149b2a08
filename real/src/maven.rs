//! Fetches Java libraries with Maven into folders of the cache.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::Error;
use crate::cache::{entries, is_whole, is_whole_jar, name_of, publish, temp_dir_next_to};
use crate::programs::{finish, jdk, on_path};

/// The group, the name and the version of a library.
pub(crate) type Artifact<'a> = (&'a str, &'a str, &'a str);

/// Fills a folder with the jars of some libraries and of their dependencies, unless it has them. `name` stands for them in messages.
/// `alternative` tells the user how to do without Maven.
pub(crate) fn fetch(
    name: &str,
    artifacts: &[Artifact<'_>],
    libs: &Path,
    alternative: &str,
    progress: &mut dyn FnMut(&str),
) -> Result<(), Error> {
    if is_whole(libs).unwrap_or_else(|| has_jars(libs, artifacts)) {
        return Ok(());
    }
    let java = jdk("java")?;
    let maven = on_path(if cfg!(windows) { "mvn.cmd" } else { "mvn" });
    let missing = || Error::new(format!("{name} must be fetched, and there is no `mvn`"));
    let maven = maven.ok_or_else(|| missing().help(format!("install Maven, or {alternative}")))?;
    progress(&format!("Maven fetches {name} into {}", libs.display()));
    let work = temp_dir_next_to(libs)?;
    let file = work.path().join("pom.xml");
    fs::write(&file, pom(artifacts)).map_err(Error::at(&file))?;
    let mut command = Command::new(maven);
    command.args(["--quiet", "--batch-mode", "dependency:copy-dependencies"]);
    command.args(["-DoutputDirectory=libs", "-DincludeScope=runtime"]);
    command.current_dir(work.path());
    if on_path(&name_of(&java)).is_none() {
        // Maven does not know `JAVA25_HOME`.
        let java = std::path::absolute(&java).map_err(Error::at(&java))?;
        command.envs(java.ancestors().nth(2).map(|home| ("JAVA_HOME", home)));
    }
    if let Err(why) = finish(command) {
        drop(work);
        // The folder around it goes only if it is empty.
        let _ = libs.parent().map(fs::remove_dir);
        let line = why.lines().next().unwrap_or_default();
        // Some builds of Maven begin with a colour code, even in batch mode.
        let first = line.split_once("[ERROR] ").map_or(line, |(_, message)| message);
        return Err(Error::new(format!("Maven cannot fetch {name}: {first}"))
            .help(format!("check the version and the network, or {alternative}")));
    }
    publish(&work.path().join("libs"), libs)
}

/// Returns the names of the jars of those libraries that are in the group of the first one.
pub(crate) fn main_jars(artifacts: &[Artifact<'_>]) -> Vec<String> {
    let main = artifacts.iter().filter(|(group, ..)| *group == artifacts[0].0);
    main.map(|(_, name, version)| format!("{name}-{version}.jar")).collect()
}

/// Judges a folder that a user or an earlier release has filled.
fn has_jars(libs: &Path, artifacts: &[Artifact<'_>]) -> bool {
    let present = entries(libs).filter(|file| name_of(file).ends_with(".jar"));
    let needed = main_jars(artifacts).into_iter().map(|name| libs.join(name));
    needed.chain(present).all(|jar| is_whole_jar(&jar))
}

/// Returns a Maven project that depends on these libraries.
fn pom(artifacts: &[Artifact<'_>]) -> String {
    let dependencies = artifacts.iter().map(|(group, name, version)| {
        format!(
            "<dependency><groupId>{group}</groupId><artifactId>{name}</artifactId>\
             <version>{version}</version></dependency>\n"
        )
    });
    format!(
        "<project xmlns=\"http://maven.apache.org/POM/4.0.0\"><modelVersion>4.0.0</modelVersion>\n\
         <groupId>real</groupId><artifactId>kafka</artifactId><version>1</version>\n\
         <dependencies>\n{}</dependencies></project>\n",
        dependencies.collect::<String>()
    )
}
