//! Labs in folders of the user.

use std::fs;
use std::io;
use std::path::Path;

use sim_text::encoding;
use sim_text::input::diagnostic::{Diagnostic, Kind};
use sim_text::whole_file::{self, Created, WriteError};

use super::embedded::LabFiles;
use super::schema::Lab;
use super::views::own_scenario;
use super::views::{LabError, Plays};
use crate::bugs::{FileText, parse};
use crate::builtin;

/// The files of a new lab.
const TEMPLATE: [(&str, &str); 2] = [
    ("lab.ron", include_str!("template/lab.ron")),
    ("scenario.ron", include_str!("template/scenario.ron")),
];
/// The file with the expected tables.
const TABLES_FILE: &str = "tables.txt";

impl LabFiles {
    /// Reads a lab from a folder. Its texts stay in memory until the program ends.
    ///
    /// # Errors
    /// Returns the problems of `lab.ron` and of its scenarios.
    pub fn read(folder: &str) -> Result<&'static LabFiles, Vec<Diagnostic>> {
        let path = Path::new(folder);
        let file = FileText::on_disk(&path.join("lab.ron"));
        let lab: Lab = parse(&file, "lab").map_err(|problem| vec![*problem])?;
        for playing in &lab.plays {
            if builtin::find(&playing.scenario).is_none() {
                own_scenario(folder, &playing.scenario)?;
            }
        }
        let text = file.text().map_err(|problem| vec![*problem])?;
        let text = encoding::ron(&file.file, Kind::Scenario, text).map_err(|problem| vec![*problem])?;
        // `sim lab check` quotes this file, and `--write` replaces it.
        let tables = path.join(TABLES_FILE);
        if tables.is_symlink() {
            let message = format!("{} is a link, and must be a file of the lab", tables.display());
            return Err(vec![Diagnostic::error(Kind::Io, message)]);
        }
        let kept = |text: String| &*Box::leak(text.into_boxed_str());
        Ok(Box::leak(Box::new(LabFiles {
            folder: kept(folder.to_owned()),
            // Labs from before 0.7.0 tell the learner to type `--preset`.
            text: kept(text.replace("--preset", "--release")),
            tables: kept(fs::read_to_string(tables).unwrap_or_default()),
        })))
    }

    /// Writes the tables of the model as the expected ones.
    ///
    /// # Errors
    /// Fails if the lab cannot be played, or if the file cannot be written.
    pub fn write_tables(&self) -> Result<(), LabError> {
        let lab = self.lab();
        let plays = Plays::of_shelf(self)?;
        let mut text = String::new();
        for see in lab.tables() {
            text += &format!("== {see}\n{}", plays.show(see)?);
        }
        let path = Path::new(self.folder).join(TABLES_FILE);
        whole_file::write(&path, text, |earlier| earlier.starts_with("== "))
            .map_err(|error| LabError(error.to_string()))
    }
}

/// Writes a template into a new or empty folder. Its files are removed again unless the caller keeps them.
///
/// # Errors
/// Fails if the folder has other files, or cannot be written.
pub fn begin(folder: &str) -> Result<Created, WriteError> {
    if fs::read_dir(folder).is_ok_and(|mut entries| entries.next().is_some()) {
        return Err(WriteError::Folder(
            folder.into(),
            io::ErrorKind::DirectoryNotEmpty.into(),
        ));
    }
    let mut created = Created::default();
    created.folder(Path::new(folder))?;
    for (name, text) in TEMPLATE {
        let path = Path::new(folder).join(name);
        whole_file::write(&path, text.replace("FOLDER", folder), whole_file::nothing)?;
        created.file(path);
    }
    Ok(created)
}
