//! The catalogue of bugs. Each folder has the record of one bug, and its story. Most also have a scenario with the safeguard off
//! and a regression trace: the checker must find the violation with the safeguard off, and none with it on.
//!
//! | module | job |
//! |---|---|
//! | `record`, `affected`, `evidence` | the facts about a bug, the releases that have it, and what we have seen of it |
//! | `story` | the stored trace of a story |
//! | [`card`] | the part of a record that a trial needs |
//! | `read` | parses cards, budgets, scenarios and traces |
//! | `validate` | checks that a card fits its scenario and its budget |
//! | [`trial`] | tests one entry: by sampling, by search, and with its safeguard on |
//! | [`quorum_trials`], [`guard_trials`] | test the rules that no entry can show, on the model of the quorum and on small models |
//! | [`search`] | the exhaustive search of a trial |
//! | [`small`] | the small world of an entry, for exhaustive searches |
//! | [`releases`] | compares the affected releases on a card with the results of the model |
//! | [`saved`] | the results of a trial as JSON |
//! | [`draft`] | the files of a new entry, made from a trace |

pub mod affected;
mod bug;
pub mod card;
pub mod draft;
pub(crate) mod evidence;
pub mod guard_trials;
mod limits;
mod presets;
pub mod quorum_trials;
mod read;
pub mod record;
pub mod releases;
pub mod saved;
pub mod search;
pub mod small;
pub mod story;
pub mod trial;
mod validate;

use std::fs;
use std::path::Path;

use sim_text::input::diagnostic::{Diagnostic, Kind, reason};

use crate::builtin::{Builtin, FOLDERS};

pub use bug::Bug;
use card::Budgets;
#[cfg(feature = "labs")]
pub(crate) use read::parse;
pub(crate) use read::{FileText, scenario};
use read::{budgets, card, regression};
use record::{FOLDER, Record};
pub use validate::control;
use validate::validate_entry;

/// The file with the budgets of all layers.
pub const BUDGETS_FILE: &str = "budgets.ron";
/// The files of an entry.
const CARD_FILE: &str = "bug.ron";
const SCENARIO_FILE: &str = "scenario.ron";
const REGRESSION_FILE: &str = "regression.trace.ron";

/// Embedded budgets.
pub const BUDGETS: &str = include_str!("../../bugs/budgets.ron");

/// All entries, ordered by number and then by name.
#[derive(Clone, Debug)]
pub struct Catalogue {
    /// The budget of each layer.
    pub budgets: Budgets,
    /// The entries.
    pub bugs: Vec<Bug>,
}

/// Returns the card of one embedded bug. This is much quicker than loading the catalogue.
pub fn embedded_card(name: &str) -> Option<card::Card> {
    Record::all().iter().find(|record| record.name == name)?.card()
}

/// Returns one embedded bug. The whole catalogue takes half a second to load, because that replays its traces.
pub fn embedded_bug(name: &str) -> Option<Bug> {
    let current = crate::builtin::current_name(name);
    let catalogue = Catalogue::embedded_where(|folder| folder == name || folder == current).ok()?;
    catalogue.find(name).cloned()
}

/// The files of one folder, not parsed yet.
struct Folder {
    name: String,
    card: FileText,
    scenario: FileText,
    regression: Option<FileText>,
}

impl Catalogue {
    /// Loads the embedded catalogue.
    ///
    /// # Errors
    /// Returns all problems of the catalogue. A test ensures that there are none.
    pub fn embedded() -> Result<Catalogue, Vec<Diagnostic>> {
        Catalogue::embedded_where(|_| true)
    }

    fn embedded_where(is_wanted: impl Fn(&str) -> bool) -> Result<Catalogue, Vec<Diagnostic>> {
        let budgets = FileText::given(format!("{FOLDER}/{BUDGETS_FILE}"), BUDGETS);
        let tested = FOLDERS.iter().filter(|folder| folder.scenario.is_some());
        let folders = tested.filter(|folder| is_wanted(folder.name)).map(|folder| {
            let path = |file: &str| format!("{FOLDER}/{}/{file}", folder.name);
            Folder {
                name: folder.name.to_owned(),
                card: FileText::given(path(CARD_FILE), folder.record),
                scenario: FileText::embedded(path(SCENARIO_FILE), folder.scenario.map(|scenario| scenario.text)),
                regression: folder
                    .regression
                    .map(|text| FileText::given(path(REGRESSION_FILE), text)),
            }
        });
        Catalogue::of(&budgets, folders.collect())
    }

    /// Loads the catalogue in this folder.
    ///
    /// # Errors
    /// Returns all problems of the catalogue: of kind io if a file cannot be read, otherwise of kind scenario or trace.
    pub fn read(folder: &Path) -> Result<Catalogue, Vec<Diagnostic>> {
        let unreadable = |why: std::io::Error| {
            let sentence = format!("cannot read the folder {}: {}", folder.display(), reason(&why));
            vec![Diagnostic::error(Kind::Io, sentence).help("a catalogue has a folder for each bug, and budgets.ron")]
        };
        let mut names: Vec<String> = Vec::new();
        for entry in fs::read_dir(folder).map_err(unreadable)? {
            let entry = entry.map_err(unreadable)?;
            if entry.path().is_dir() {
                names.push(entry.file_name().to_string_lossy().into_owned());
            }
        }
        names.sort();
        let folders = names.into_iter().map(|name| {
            let file = |file: &str| FileText::on_disk(&folder.join(&name).join(file));
            Folder {
                card: file(CARD_FILE),
                scenario: file(SCENARIO_FILE),
                regression: Some(file(REGRESSION_FILE)).filter(|file| file.text.is_ok()),
                name,
            }
        });
        let tested = folders.filter(|folder| folder.scenario.text.is_ok() || !matches!(card(&folder.card), Ok(None)));
        Catalogue::of(&FileText::on_disk(&folder.join(BUDGETS_FILE)), tested.collect())
    }

    fn of(budgets_file: &FileText, folders: Vec<Folder>) -> Result<Catalogue, Vec<Diagnostic>> {
        let budgets = budgets(budgets_file).map_err(|problem| vec![*problem])?;
        let (mut bugs, mut problems): (Vec<Bug>, Vec<Diagnostic>) = (Vec::new(), Vec::new());
        for folder in folders {
            match entry(folder, &budgets) {
                Err(found) => problems.extend(found),
                Ok((bug, file)) => match bugs.iter().find(|other| other.card.title == bug.card.title) {
                    Some(other) => problems.push(validate::same_title(&file, &bug, other)),
                    None => bugs.push(bug),
                },
            }
        }
        bugs.sort_by(|a, b| (a.card.entry, &a.name).cmp(&(b.card.entry, &b.name)));
        if problems.is_empty() {
            Ok(Catalogue { budgets, bugs })
        } else {
            Err(problems)
        }
    }

    /// Returns the entry with this name.
    pub fn find(&self, name: &str) -> Option<&Bug> {
        let named = |name: &str| self.bugs.iter().find(|bug| bug.name == name);
        named(name).or_else(|| named(crate::builtin::current_name(name)))
    }
}

/// Returns all problems of the card in this file. The check uses the other files of its folder, if they exist, and the
/// budgets of its catalogue.
pub fn card_problems(path: &Path) -> Vec<Diagnostic> {
    let folder = path.parent().unwrap_or(Path::new(""));
    let file = |name: &str| FileText::on_disk(&folder.join(name));
    let (card_file, scenario) = (FileText::on_disk(path), file(SCENARIO_FILE));
    if scenario.text.is_err() {
        return card(&card_file).err().map(|problem| *problem).into_iter().collect();
    }
    let whole = fs::canonicalize(folder.join(SCENARIO_FILE)).unwrap_or_default();
    let name = whole.parent().and_then(Path::file_name).unwrap_or_default();
    let catalogue = whole.parent().and_then(Path::parent).unwrap_or(folder);
    let own = catalogue.join(BUDGETS_FILE);
    let known = if own.exists() {
        budgets(&FileText::on_disk(&own))
    } else {
        budgets(&FileText::given(format!("{FOLDER}/{BUDGETS_FILE}"), BUDGETS))
    };
    let entry = known.map_err(|problem| vec![*problem]).and_then(|budgets| {
        let folder = Folder {
            name: name.to_string_lossy().into_owned(),
            card: card_file,
            scenario,
            regression: Some(file(REGRESSION_FILE)).filter(|file| file.text.is_ok()),
        };
        entry(folder, &budgets)
    });
    entry.err().unwrap_or_default()
}

/// Returns all problems of the budget list in this file.
pub fn budget_problems(path: &Path) -> Vec<Diagnostic> {
    let problem = budgets(&FileText::on_disk(path)).err();
    problem.map(|problem| *problem).into_iter().collect()
}

/// Parses the files of one folder and checks them against each other.
fn entry(folder: Folder, budgets: &Budgets) -> Result<(Bug, FileText), Vec<Diagnostic>> {
    let card = card(&folder.card).and_then(|card| card.ok_or_else(|| read::without_layer(&folder.card)));
    let scenario = scenario(&folder.scenario);
    let regression = folder.regression.as_ref().map(regression).transpose();
    let (card, scenario, regression) = match (card, scenario, regression) {
        (Ok(card), Ok(scenario), Ok(regression)) => (card, scenario, regression),
        (card, scenario, regression) => {
            let problems = card.err().map(|problem| *problem).into_iter();
            let problems = problems.chain(scenario.err().into_iter().flatten());
            return Err(problems.chain(regression.err().map(|problem| *problem)).collect());
        }
    };
    let bug = Bug {
        name: folder.name,
        card,
        scenario,
        regression,
    };
    let problems = validate_entry(&bug, budgets, &folder.card, &folder.scenario);
    if problems.is_empty() {
        Ok((bug, folder.card))
    } else {
        Err(problems)
    }
}

/// Returns the embedded scenarios of the catalogue, ordered by folder.
pub fn scenarios() -> impl Iterator<Item = &'static Builtin> {
    FOLDERS.iter().filter_map(|folder| folder.scenario.as_ref())
}
