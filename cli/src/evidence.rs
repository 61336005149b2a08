//! Lets the commands for tables take the files of `sim autopsy`: a folder, a metadata log, or a log of a process.

use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};

use autopsy::world::{Moment, table};
use autopsy::{Error, History, Options};
use sim_args::Verb;

use crate::exit::CallError;
use crate::settings::Settings;

/// The histories that were read, by their paths. A command opens its input several times.
static READ: Mutex<Vec<(String, Arc<History>)>> = Mutex::new(Vec::new());

fn history(given: &str) -> Result<Option<Arc<History>>, Error> {
    let mut read = READ.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((_, history)) = read.iter().find(|(path, _)| path == given) {
        return Ok(Some(Arc::clone(history)));
    }
    // A folder does not hide the built-in scenario of its name.
    if scenarios::builtin::find(given).is_some() || !autopsy::is_history(Path::new(given)) {
        return Ok(None);
    }
    let history = Arc::new(History::read(&[given.into()], &Options::default())?);
    if !history.has_logs() {
        return Ok(None);
    }
    read.push((given.to_owned(), Arc::clone(&history)));
    Ok(Some(history))
}

/// Returns the table of topics that such files show, or `None` for any other input.
pub fn topics(given: &str, moment: Moment) -> Result<Option<String>, CallError> {
    match history(given) {
        Ok(history) => Ok(history.and_then(|history| table(&history, moment).ok())),
        Err(why @ Error::TwoClusters(..)) => Err(why.into()),
        // The reader of tables has its own words for such input.
        Err(_) => Ok(None),
    }
}

/// Makes the release of such files the preset of the command, unless the user has named one.
pub fn adopt_release(verb: &Verb, settings: &mut Settings) {
    let inputs = match verb {
        Verb::Audit(args) => vec![&args.layout],
        Verb::Whence(args) => vec![&args.before],
        Verb::New(args) => args.from.iter().collect(),
        Verb::Page(args) => args.scenario.iter().collect(),
        Verb::Serve(args) => args.scenario.iter().collect(),
        _ => return,
    };
    if settings.preset().is_none() {
        let preset = inputs.iter().find_map(|given| history(given).ok()??.preset());
        settings.flag("preset", preset.map(str::to_owned));
    }
}
