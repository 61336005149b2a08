//! The files of nodes as a shell sees them: the current folder, relative paths, and patterns in `ls`.

use sim_tools::command::inspect::DataFile;
use sim_tools::command::logs::LogName;
use sim_tools::command::{Words, data_paths};
use sim_tools::tools::output::ToolOutput;

use super::budget::STEP;
use super::pattern::Pattern;
use super::processes::Manager;
use super::script::{Flow, Script, refused};
use crate::routes::Stream;

/// The steps of a command for the cluster.
pub(super) const CLUSTER_STEPS: usize = 29;
/// The folder in which a shell begins.
const HOME: &str = "/home/user";
/// `PATH_MAX`
const PATH_BYTES_MAX: usize = 4_096;
/// The folders in which the usual images and packages have `server.log`.
const LOG_FOLDERS: [&str; 3] = ["/opt/kafka/logs", "/opt/bitnami/kafka/logs", "/var/log/kafka"];
/// The folders of the programs and the settings of Kafka.
const INSTALLATIONS: [&str; 4] = ["/opt/kafka", "/opt/bitnami/kafka", "/usr/local/kafka", "/etc/kafka"];
/// The last names of folders that are no log directory.
const OTHER_FOLDERS: [&str; 12] = [
    "", "user", "opt", "usr", "etc", "var", "lib", "libs", "bin", "config", "tmp", "windows",
];

/// Returns a path without `.` and `..`, which begins at the root.
fn joined(folder: &str, path: &str) -> String {
    let whole = match path.strip_prefix('~') {
        Some(rest) => format!("{HOME}/{rest}"),
        None if is_absolute(path) => path.to_owned(),
        None => format!("{folder}/{path}"),
    };
    let mut parts = Vec::new();
    for part in whole.split(['/', '\\']) {
        match part {
            "" | "." => {}
            ".." => drop(parts.pop()),
            name => parts.push(name),
        }
    }
    format!("/{}", parts.join("/"))
}

fn is_absolute(path: &str) -> bool {
    path.starts_with(['/', '\\', '~']) || path.get(1..2) == Some(":")
}

/// Splits a path into its folder and its last name.
fn split(path: &str) -> (&str, &str) {
    path.rsplit_once(['/', '\\']).unwrap_or(("", path))
}

/// Returns true for a name such as `00000000000000000000.index`.
fn is_segment_file(path: &str) -> bool {
    data_paths::is_segment_file(split(path).1)
}

pub(super) fn is_text_file(path: &str) -> bool {
    DataFile::at(path).is_some() || LogName::at(path).is_some()
}

impl Script<'_> {
    /// Returns the name of the current shell: each container and each open shell has a folder of its own.
    fn place(&self) -> String {
        let node = self.container.as_ref().map(|place| place.broker);
        format!("{} {node:?}", self.shell.inside.len())
    }

    fn folder(&self) -> &str {
        self.shell.folders.get(&self.place()).map_or(HOME, String::as_str)
    }

    /// Runs a script or a subshell, whose `cd` ends with it.
    pub(super) fn in_own_folder<T>(&mut self, run: impl FnOnce(&mut Self) -> T) -> T {
        let (place, outer) = (self.place(), self.folder().to_owned());
        let result = run(self);
        self.shell.folders.insert(place, outer);
        result
    }

    /// `cd`. Any folder exists, because the installation of Kafka is not simulated.
    pub(super) fn change_folder(&mut self, args: &[String]) -> Flow<()> {
        let (place, before) = (self.place(), self.folder().to_owned());
        let previous = format!("previous {place}");
        let operand = args.iter().rfind(|word| *word == "-" || !word.starts_with('-'));
        let folder = match operand.map(String::as_str) {
            None => HOME.to_owned(),
            Some("-") => self.shell.folders.get(&previous).unwrap_or(&before).clone(),
            Some(path) => joined(&before, path),
        };
        self.budget.limit(folder.len(), PATH_BYTES_MAX, "bytes in a path")?;
        self.shell
            .folders
            .extend([(previous, before), (place, folder)].into_iter());
        Ok(())
    }

    /// `pwd`
    pub(super) fn print_folder(&mut self) {
        self.print(Stream::Output, format!("{}\n", self.folder()));
    }

    /// Returns the path that a word means in the current folder.
    pub(super) fn resolve(&self, path: &str) -> String {
        match self.folder() {
            HOME if !path.contains("..") && path != "." => path.to_owned(),
            _ if is_absolute(path) => path.to_owned(),
            folder => joined(folder, path),
        }
    }

    /// Returns the path from the root that a word means.
    pub(super) fn absolute(&self, path: &str) -> String {
        joined(self.folder(), path)
    }

    fn output_for(&mut self, words: Words, comment: &str) -> Result<ToolOutput, String> {
        let command = self.parse(words, comment)?;
        self.execute_on_deployment(&command, Manager::Signal)
    }

    /// Executes one of several commands for the cluster that a program needs.
    fn execute_part(&mut self, words: Words, comment: &str) -> Result<ToolOutput, String> {
        self.budget.spend(CLUSTER_STEPS * STEP)?;
        let output = self.output_for(words, comment)?;
        self.budget.spend(output.stdout.iter().map(String::len).sum())?;
        Ok(output)
    }

    /// Executes `ls` and `kafka-dump-log`, whose paths begin in the current folder. Returns `None` for other programs.
    pub(super) fn look_at_files(
        &mut self,
        name: &str,
        args: &[String],
        comment: &str,
    ) -> Option<Result<ToolOutput, String>> {
        let is_of_zookeeper = |word: &String| word.starts_with("/brokers") || word.starts_with("/controller");
        let dumps = name == "kafka-dump-log"
            || name == "kafka-run-class" && args.iter().any(|word| word.starts_with("--files"));
        match name {
            "ls" | "ll" | "dir" if !args.iter().any(is_of_zookeeper) => Some(self.list_files(name, args, comment)),
            _ if dumps => Some(self.dump_files(name, args, comment)),
            _ => None,
        }
    }

    fn dump_files(&mut self, name: &str, args: &[String], comment: &str) -> Result<ToolOutput, String> {
        let (mut args, mut typed) = (args.to_vec(), Vec::new());
        for at in 0..args.len() {
            let attached = args[at].strip_prefix("--files=");
            if attached.is_none() && (at == 0 || args[at - 1] != "--files") {
                continue;
            }
            let paths = attached.unwrap_or(&args[at]).split(',');
            let paths: Vec<(String, String)> = paths.map(|path| (self.resolve(path), path.to_owned())).collect();
            let whole: Vec<&str> = paths.iter().map(|(whole, _)| whole.as_str()).collect();
            self.budget.copy(whole.iter().map(|path| path.len()).sum())?;
            args[at] = format!("{}{}", attached.map_or("", |_| "--files="), whole.join(","));
            typed.extend(paths);
        }
        let mut output = self.output_for(Words::new(name, args), comment)?;
        let titles = output.stdout.iter_mut().filter(|line| line.starts_with("Dumping "));
        titles
            .zip(typed)
            .for_each(|(line, (whole, typed))| *line = line.replace(&whole, &typed));
        Ok(output)
    }

    /// `ls` of folders, of single files, and of patterns such as `*.log`.
    fn list_files(&mut self, program: &str, args: &[String], comment: &str) -> Result<ToolOutput, String> {
        let (flags, mut paths): (Vec<String>, Vec<String>) =
            args.iter().cloned().partition(|word| word.starts_with('-'));
        paths.extend(paths.is_empty().then(|| ".".to_owned()));
        let lists_folder_itself = flags.iter().any(|flag| !flag.starts_with("--") && flag.contains('d'));
        let mut output = ToolOutput::default();
        for path in &paths {
            let whole = self.resolve(path);
            let (folder, last) = split(whole.trim_end_matches('/'));
            if !lists_folder_itself && !last.contains(['*', '?']) && !is_segment_file(last) && !is_text_file(last) {
                output.stdout.extend((paths.len() > 1).then(|| format!("{path}:")));
                output
                    .stdout
                    .extend(self.list_folder(program, &flags, &whole, comment)?);
                continue;
            }
            let lines = self.list_folder(program, &flags, folder, comment)?;
            let (pattern, before) = (Pattern::glob(last, &self.budget)?, output.stdout.len());
            let typed_folder = path.trim_end_matches('/').strip_suffix(last).unwrap_or_default();
            for line in lines {
                let (details, name) = line.split_at(line.rfind(' ').map_or(0, |at| at + 1));
                let listed = pattern
                    .is_match(name)?
                    .then(|| format!("{details}{typed_folder}{name}"));
                output.stdout.extend(listed);
            }
            if output.stdout.len() == before {
                output
                    .stderr
                    .push(format!("ls: cannot access '{path}': No such file or directory"));
                output.exit_code = 2;
            }
        }
        Ok(output)
    }

    fn list_folder(
        &mut self,
        program: &str,
        flags: &[String],
        path: &str,
        comment: &str,
    ) -> Result<Vec<String>, String> {
        let folder = path.trim_end_matches('/');
        if LOG_FOLDERS.contains(&folder) {
            return Ok(LogName::ALL.iter().map(|(name, _)| (*name).to_owned()).collect());
        }
        if [HOME, "/tmp"].contains(&folder) {
            return Ok(self.list_written(folder, program == "ll" || flags.iter().any(|flag| flag.contains('l'))));
        }
        let last = split(folder).1;
        if OTHER_FOLDERS.contains(&last) || INSTALLATIONS.contains(&folder) || last.starts_with("kafka_2.") {
            return Err(format!(
                "ls {path} is not modelled: only log directories are, such as kafka-1 and kafka-1/orders-0"
            ));
        }
        let words = Words::new(program, flags.iter().map(String::as_str).chain([path]));
        Ok(self.execute_part(words, comment)?.stdout)
    }

    /// Returns true if a path is the log directory of a broker, or a file or a folder in it.
    fn is_of_broker(&self, path: &str) -> bool {
        let is_folder = !split(path).1.contains('.') && self.shell.nodes.broker(path).is_some();
        !self.shell.files.contains_key(path) && (is_folder || is_segment_file(path) || is_text_file(path))
    }

    /// `rm` of single files and of those that commands have written. Returns false if it may remove the data of a broker.
    pub(super) fn remove_files(&mut self, args: &[String]) -> bool {
        let (flags, paths): (Vec<&String>, Vec<&String>) = args.iter().partition(|word| word.starts_with('-'));
        let is_recursive = flags.iter().any(|flag| flag.contains(['r', 'R']));
        let is_single = |path: &str| !is_recursive && !path.contains(['*', '?']) && !self.is_of_broker(path);
        let is_plain = |path: &&String| self.shell.files.contains_key(path) || is_single(path);
        let are_plain = !paths.is_empty() && paths.iter().all(is_plain);
        for path in paths.into_iter().filter(|_| are_plain) {
            self.shell.files.remove(path);
        }
        are_plain
    }

    /// `mv`
    pub(super) fn move_file(&mut self, args: &[String]) -> Flow<()> {
        let [.., from, to] = args else { return Ok(()) };
        if self.is_of_broker(from) {
            return Err(refused(format!(
                "mv {from} is not modelled: `mv kafka-1 snap` takes the log directory of a broker away"
            )));
        }
        self.copy(args);
        if from != to && self.shell.files.contains_key(to) {
            self.shell.files.remove(from);
        }
        Ok(())
    }

    /// Returns the files in a folder that commands have written.
    fn list_written(&self, folder: &str, is_long: bool) -> Vec<String> {
        let line = |(path, text): (&String, &String)| {
            let whole = joined(HOME, path);
            let (own_folder, name) = split(&whole);
            (own_folder == folder).then(|| {
                if is_long {
                    format!("-rw-r--r-- 1 user user {} {name}", text.len())
                } else {
                    name.to_owned()
                }
            })
        };
        self.shell.files.iter().filter_map(line).collect()
    }

    /// Adds the text files of nodes that the arguments of a text tool name to the files of the shell. Returns their paths.
    pub(super) fn read_node_files(&mut self, program: &str, args: &[String], comment: &str) -> Flow<Vec<String>> {
        let has_pattern = program.ends_with("grep") && !args.iter().any(|word| word == "-e");
        let paths = args
            .iter()
            .filter(|word| !word.starts_with('-'))
            .skip(usize::from(has_pattern));
        let is_new = |path: &&String| (is_text_file(path) || is_segment_file(path)) && self.file(path).is_err();
        let paths: Vec<String> = paths.filter(is_new).cloned().collect();
        let mut texts = Vec::new();
        for path in &paths {
            if is_segment_file(path) {
                return Err(refused(format!(
                    "{path} is binary: `kafka-dump-log --print-data-log --files` prints a segment or an index"
                )));
            }
            let words = Words::new("cat", [self.resolve(path)]);
            texts.push(self.execute_part(words, comment)?.stdout_text());
        }
        self.shell.files.extend(paths.iter().cloned().zip(texts));
        Ok(paths)
    }
}
