//! The files of a real outage on Kafka 4.4.0, with which `sim autopsy` can be tried in any folder.

use std::path::{Path, PathBuf};

use sim_text::whole_file;

use crate::call::Call;
use crate::exit::CallError;

/// The word that stands for these files.
const NAME: &str = "example-outage";

macro_rules! files {
    ($($path:literal,)*) => {
        &[$(($path, include_bytes!(concat!("../example-outage/", $path))),)*]
    };
}

const FILES: &[(&str, &[u8])] = files![
    "__cluster_metadata-0/00000000000000000000.log",
    "broker-1/server.log.gz",
    "broker-1/state-change.log.gz",
    "broker-2/server.log.gz",
    "broker-2/state-change.log.gz",
    "broker-3/server.log.gz",
    "broker-3/state-change.log.gz",
];

/// Returns the paths to read. For the name of the example, it first writes the files, so that the user can look at them, too.
pub fn paths(call: &mut Call<'_>, given: &[PathBuf]) -> Result<Vec<PathBuf>, CallError> {
    if given != [Path::new(NAME)] || Path::new(NAME).exists() {
        return Ok(given.to_vec());
    }
    let folder = Path::new(call.settings.out()).join(NAME);
    let files = Vec::from_iter(FILES.iter().map(|(name, bytes)| (folder.join(name), bytes)));
    whole_file::write_all(&files, whole_file::nothing)?;
    call.out
        .hint(format_args!("the files of this outage are in {}", folder.display()));
    Ok(vec![folder])
}
