//! Unpacks the recorded incidents, and makes changed copies of them.

use std::collections::BTreeMap;
use std::io::Read;
use std::path::PathBuf;
use std::sync::LazyLock;

use autopsy::{Answer, History, Options, Time};
use serde_json::Value;
use tempfile::TempDir;

/// The files of an incident by their paths.
pub type Files = BTreeMap<String, Vec<u8>>;

/// The files of each incident, and the truth about it.
pub type Incidents = BTreeMap<String, (Files, Value)>;

/// Incidents of partitions. `AUTOPSY_INCIDENTS` names another archive of them.
pub static INCIDENTS: LazyLock<Incidents> = LazyLock::new(|| match std::env::var_os("AUTOPSY_INCIDENTS") {
    Some(archive) => incidents(&std::fs::read(archive).unwrap()),
    None => incidents(include_bytes!("incidents.tar.gz")),
});
/// Incidents of quorums, processes and disks. Their files include those of the log directories.
pub static OUTAGES: LazyLock<Incidents> = LazyLock::new(|| incidents(include_bytes!("outages.tar.gz")));
/// Incidents with damaged disks, on which advice was carried out.
pub static FOLLOWED: LazyLock<Incidents> = LazyLock::new(|| incidents(include_bytes!("followed.tar.gz")));
/// Outages of all brokers, before and during their recovery. They have no `what.json`.
pub static BLACKOUTS: LazyLock<Incidents> = LazyLock::new(|| incidents(include_bytes!("blackouts.tar.gz")));
/// Folders and single files without a `what.json`.
pub static CASES: LazyLock<Files> = LazyLock::new(|| unpack(include_bytes!("cases.tar.gz")));

fn unpack(bytes: &[u8]) -> Files {
    let mut archive = tar::Archive::new(flate2::read::GzDecoder::new(bytes));
    let mut files = Files::new();
    for entry in archive.entries().unwrap() {
        let (mut entry, mut bytes) = (entry.unwrap(), Vec::new());
        entry.read_to_end(&mut bytes).unwrap();
        files.insert(entry.path().unwrap().to_str().unwrap().to_owned(), bytes);
    }
    files
}

fn incidents(archive: &[u8]) -> Incidents {
    let mut all = Incidents::new();
    for (path, bytes) in unpack(archive) {
        let (name, file) = path.split_once('/').unwrap();
        let (files, truth) = all.entry(name.to_owned()).or_default();
        match file {
            "what.json" => *truth = serde_json::from_slice(&bytes).unwrap(),
            _ => drop(files.insert(file.to_owned(), bytes)),
        }
    }
    all
}

/// Returns the files of one folder of the cases.
pub fn case(folder: &str) -> Files {
    let below = |(path, bytes): (&String, &Vec<u8>)| {
        Some((path.strip_prefix(folder)?.strip_prefix('/')?.to_owned(), bytes.clone()))
    };
    CASES.iter().filter_map(below).collect()
}

/// Returns the dump and the logs of an incident as they were at a time of its day, such as `11:06:20`.
pub fn until(files: &Files, clock: &str) -> Files {
    let mut all = files.clone();
    all.retain(|path, _| {
        ["metadata-dump", "state-change", "server.log"]
            .iter()
            .any(|word| path.contains(word))
    });
    edit(&mut all, "", |text| {
        let mut is_early = true;
        let is_kept = |line: &&str| {
            match line
                .split_once("CreateTime: ")
                .and_then(|(_, rest)| rest.get(..13)?.parse().ok())
            {
                Some(millis) => is_early = *Time(millis).clock() <= *clock,
                None if line.starts_with("[20") => is_early = line[12..20] <= *clock,
                None => {}
            }
            is_early
        };
        text.split_inclusive('\n').filter(is_kept).collect()
    });
    all
}

/// Returns the files of the incident with this number whose paths have one of the words.
pub fn files(number: &str, words: &[&str]) -> Files {
    let (_, (all, _)) = INCIDENTS
        .iter()
        .find(|(name, _)| name.starts_with(&number[..2]))
        .unwrap();
    let wanted = all
        .iter()
        .filter(|(path, _)| words.iter().any(|word| path.contains(word)));
    wanted.map(|(path, bytes)| (path.clone(), bytes.clone())).collect()
}

/// Changes the text of the files whose paths have this word.
pub fn edit(files: &mut Files, word: &str, change: impl Fn(&str) -> String) {
    for (_, bytes) in files.iter_mut().filter(|(path, _)| path.contains(word)) {
        *bytes = change(std::str::from_utf8(bytes).unwrap()).into_bytes();
    }
}

pub fn write(files: &Files) -> (TempDir, Vec<PathBuf>) {
    let folder = TempDir::new().unwrap();
    for (path, bytes) in files {
        let path = folder.path().join(path);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, bytes).unwrap();
    }
    let paths = vec![folder.path().to_owned()];
    (folder, paths)
}

pub fn read(files: &Files) -> Result<History, autopsy::Error> {
    History::read(&write(files).1, &Options::default())
}

pub fn answer(files: &Files) -> Answer {
    Answer::of(&read(files).unwrap())
}

pub fn text(files: &Files) -> String {
    answer(files).text(20)
}
