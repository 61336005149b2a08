//! Passes the programs that change the files of a broker to the cluster, or refuses them, so that none succeeds without effect.

use sim_tools::command::data_paths::{DataPath, is_data_file, number_of};
use sim_tools::command::file_programs::{Operation, access, mode_and_files};
use sim_tools::command::{Context, Words};

use super::script::{Flow, Script, refused};
use super::wrappers::line;
use crate::routes::Stream;

/// Programs that would change a file that they name, and that the shell accepts for the files of an installation.
const WRITERS: &str = "mkdir touch ln scp tar unzip wget curl git vi vim nano tee chown";

/// The commands that do change the files of a broker.
const INSTEAD: &str =
    "use rm, truncate, dd, chmod, or a command such as `.disk spoil kafka1 t-0 leader-epoch-checkpoint`";

/// The commands for the cluster that stand for a program, each as its words. `None` leaves the program to the shell.
type Replacement = Option<Vec<Vec<String>>>;

fn operands(args: &[String]) -> Vec<&str> {
    args.iter()
        .map(String::as_str)
        .filter(|word| !word.starts_with('-'))
        .collect()
}

fn has_flag(args: &[String], letters: &[char], long: &[&str]) -> bool {
    let is_it = |word: &String| match word.strip_prefix("--") {
        Some(name) => long.contains(&name),
        None => word.starts_with('-') && word.contains(letters),
    };
    args.iter().any(is_it)
}

fn last_name(path: &str) -> &str {
    path.trim_end_matches('/').rsplit('/').next().unwrap_or(path)
}

impl Script<'_> {
    /// Returns the commands for the cluster that stand for a program which names a file of a broker.
    pub(super) fn node_changes(&mut self, name: &str, args: &[String], comment: &str) -> Flow<Replacement> {
        let is_copy = ["docker", "podman", "docker-compose", "kubectl"].contains(&name)
            && args.iter().take(2).any(|verb| verb == "cp");
        let is_edit = name == "sed" && has_flag(args, &['i'], &["in-place"]);
        match name {
            "rm" => self.removal(args, comment),
            "truncate" | "fallocate" | "dd" | "df" => self.with_whole_paths(name, args),
            "chmod" => self.mode_change(args, comment),
            "cp" | "mv" => self.copy_or_move(name, args, comment),
            _ if is_copy || is_edit || WRITERS.split(' ').any(|known| known == name) => {
                let skipped = usize::from(is_edit || name == "chown");
                let mut paths = operands(args).split_off(skipped.min(operands(args).len()));
                if is_copy || name == "scp" {
                    let from = paths.len().checked_sub(2).map(|at| paths[at]);
                    return self
                        .check_target(name, from.as_slice(), paths.pop(), comment)
                        .map(|()| None);
                }
                self.check_unchanged(name, &paths, comment).map(|()| None)
            }
            _ => Ok(None),
        }
    }

    /// Returns the file or folder of a broker that a word means. `kafka1:PATH` is a path in a container or on a host.
    fn data_path(&self, word: &str, comment: &str) -> Option<DataPath> {
        let remote = word.split_once(':');
        let remote = remote.and_then(|(host, path)| Some((self.shell.nodes.broker(host)?, path)));
        let context = Context {
            container: remote.map(|(id, _)| id).or(self.local_broker()),
            comment,
            ..Context::of(&self.shell.nodes)
        };
        let is_own = self.shell.files.contains_key(word) || self.copy_around(word).is_some();
        let path = remote.map_or_else(|| self.resolve(word), |(_, path)| path.to_owned());
        DataPath::parse(&path, &context).filter(|_| !is_own && !word.contains("://"))
    }

    /// Returns the name of the copy of a log directory that has this path, and whether the path is that whole copy.
    fn copy_around(&self, word: &str) -> Option<(String, bool)> {
        let path = self.absolute(word);
        self.shell
            .copies
            .keys()
            .find_map(|name| match path.strip_prefix(name)? {
                "" => Some((name.clone(), true)),
                rest => rest.starts_with('/').then(|| (name.clone(), false)),
            })
    }

    fn check_not_in_copy(&self, name: &str, paths: &[&str]) -> Flow<()> {
        match paths.iter().find(|path| self.copy_around(path).is_some()) {
            Some(path) => Err(refused(format!(
                "{name} {path} is not modelled: the copy of a log directory can only be restored or removed as a whole"
            ))),
            None => Ok(()),
        }
    }

    /// Refuses a program that would change the data of a broker. Before there is any, notes only prepare their folders.
    fn check_unchanged(&mut self, name: &str, paths: &[&str], comment: &str) -> Flow<()> {
        self.check_not_in_copy(name, paths)?;
        let has_data = self.shell.containers.has_data || self.shell.starts_with_topics;
        let brings_data_file = name != "mkdir" && name != "chown";
        let is_changed = |path: &DataPath| path.is_of_kafka() || path.is_whole() && has_data && brings_data_file;
        let found = |path: &&&str| self.data_path(path, comment).is_some_and(|own| is_changed(&own));
        if name == "chown" {
            if has_data && paths.iter().any(|path| self.data_path(path, comment).is_some()) {
                let remark =
                    "# chown has no effect, because owners are not modelled: `chmod 000` takes a directory away\n";
                self.print(Stream::Terminal, remark);
            }
            return Ok(());
        }
        match paths.iter().find(found) {
            Some(path) => Err(refused(format!("{name} cannot change {path} here: {INSTEAD}"))),
            None => Ok(()),
        }
    }

    /// Refuses a copy over the data of a broker. Another file, such as `plan.json`, may lie beside that data.
    fn check_target(&mut self, name: &str, sources: &[&str], to: Option<&str>, comment: &str) -> Flow<()> {
        let is_other_file = |from: &&str| {
            let end = last_name(from).rsplit_once('.').map_or("", |(_, end)| end);
            end.starts_with(char::is_alphabetic) && !is_data_file(last_name(from)) && !["bak", "old"].contains(&end)
        };
        let is_hit = |to: &&str| {
            !sources.iter().all(is_other_file) || self.data_path(to, comment).is_some_and(|path| path.is_of_kafka())
        };
        let hit = to.filter(is_hit);
        self.check_unchanged(name, hit.as_slice(), comment)
    }

    /// Refuses the redirection of output into a file of a broker.
    pub(super) fn check_redirection(&self, file: &str) -> Flow<()> {
        self.check_not_in_copy(">", &[file])?;
        let is_data = |path: DataPath| path.is_of_kafka() && is_data_file(last_name(file));
        if self.data_path(file, "").is_some_and(is_data) {
            Err(refused(format!("> cannot change {file} here: {INSTEAD}")))
        } else {
            Ok(())
        }
    }

    /// Remarks that a broker does not follow another number of log directories in a file that the session has written.
    pub(super) fn check_log_dirs(&mut self, words: &Words) {
        let has_other_count = |path: &String| {
            let listed = self
                .shell
                .files
                .get(path)?
                .lines()
                .rev()
                .find_map(|line| line.strip_prefix("log.dirs="))?;
            let known = self.shell.nodes.log_dirs(self.shell.nodes.broker(path)?);
            Some(listed.split(',').count() != known.len().max(1))
        };
        if words.program == "kafka-server-start" && words.args.iter().any(|path| has_other_count(path) == Some(true)) {
            let remark = "# log.dirs in this file has no effect: `.disk drop kafka1 d2` drops a directory, and `--set` adds some\n";
            self.print(Stream::Terminal, remark);
        }
    }

    /// Returns a program with paths that do not depend on the current folder. The cluster refuses those of no broker.
    fn with_whole_paths(&self, name: &str, args: &[String]) -> Flow<Replacement> {
        let mut words = vec![name.to_owned()];
        for word in args {
            let has_value = words
                .last()
                .is_some_and(|flag| ["-s", "--size", "-l", "--length"].contains(&flag.as_str()));
            let (key, path) = match word.strip_prefix("of=") {
                Some(path) => ("of=", path),
                None if name == "dd" || has_value || word.starts_with('-') => {
                    words.push(word.clone());
                    continue;
                }
                None => ("", word.as_str()),
            };
            self.check_not_in_copy(name, &[path])?;
            words.push(format!("{key}{}", self.resolve(path)));
        }
        Ok(Some(vec![words]))
    }

    /// `rm`. Each whole broker gets a command of its own, because that is a wipe.
    fn removal(&mut self, args: &[String], comment: &str) -> Flow<Replacement> {
        let flags = args.iter().filter(|word| word.starts_with('-')).cloned();
        let program: Vec<String> = ["rm".to_owned()].into_iter().chain(flags).collect();
        let is_recursive = has_flag(args, &['r', 'R'], &["recursive"]);
        let (mut wiped, mut removed, mut others, mut copies) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
        for word in operands(args) {
            match (self.copy_around(word), self.data_path(word, comment)) {
                (Some((name, true)), _) if is_recursive => copies.push(name),
                (Some(_), _) => self.check_not_in_copy("rm", &[word])?,
                (_, Some(path)) if path.is_whole() && path.directory.is_none() => wiped.push(self.resolve(word)),
                (_, Some(path)) if is_recursive || path.below.len() < 2 || path.is_of_kafka() => {
                    removed.push(self.resolve(word))
                }
                _ => others.push(word.to_owned()),
            }
        }
        if wiped.is_empty() && removed.is_empty() && copies.is_empty() {
            return Ok(None);
        }
        let with = |paths: Vec<String>| (!paths.is_empty()).then(|| [program.clone(), paths].concat());
        if let Some(others) = with(others).filter(|words| !self.remove_files(&words[1..])) {
            return Ok(Some(vec![others]));
        }
        self.shell.copies.retain(|name, _| !copies.contains(name));
        Ok(Some([removed, wiped].into_iter().filter_map(with).collect()))
    }

    /// `chmod`. A mode that leaves the owner its access changes nothing, unless it repairs a log directory.
    fn mode_change(&self, args: &[String], comment: &str) -> Flow<Replacement> {
        let args: Vec<&str> = args.iter().map(String::as_str).collect();
        let (mode, paths) = mode_and_files(&args).unwrap_or_default();
        let has_data = self.shell.containers.has_data || self.shell.starts_with_topics;
        let mut commands = Vec::new();
        for word in paths {
            let Some(path) = self
                .data_path(word, comment)
                .filter(|own| own.is_whole() || own.is_of_kafka())
            else {
                continue;
            };
            let is_file = is_data_file(last_name(word)) || path.below.len() > 1;
            let acts = match access(mode, !is_file) {
                Some(Operation::Allow) => path.is_whole() && (path.broker.is_some() || has_data),
                other => other.is_some(),
            };
            commands.extend(acts.then(|| line(&["chmod", mode, &self.resolve(word)])));
        }
        Ok((!commands.is_empty()).then_some(commands))
    }

    /// `cp` and `mv`: takes or restores the copy of a log directory, or moves a file out of one.
    fn copy_or_move(&mut self, name: &str, args: &[String], comment: &str) -> Flow<Replacement> {
        let paths = operands(args);
        let takes_folders = name == "mv" || has_flag(args, &['a', 'r', 'R'], &["archive", "recursive"]);
        let Some((to, sources)) = paths.split_last() else {
            return Ok(None);
        };
        if let ([from], true) = (sources, takes_folders && !has_flag(args, &['t'], &[])) {
            if let Some((copy, true)) = self.copy_around(from) {
                return self.use_copy(name, (from, &copy), to, comment).map(Some);
            }
            let target = self
                .data_path(to, comment)
                .filter(|own| own.is_whole() || own.is_of_kafka());
            let source = self.data_path(from, comment).filter(|own| own.below.is_empty());
            // `kafka-1-old` and `/backup/kafka-1` look like the directory itself.
            if let Some(source) = source.filter(|own| target.as_ref().is_none_or(|target| target == own)) {
                return self.take_copy(name, (from, source), to).map(Some);
            }
        }
        self.check_not_in_copy(name, &paths)?;
        self.check_target(name, sources, Some(to), comment)?;
        let is_data = |from: &&&str| self.data_path(from, comment).is_some_and(|path| path.is_of_kafka());
        let moved: Vec<String> = sources.iter().filter(is_data).map(|from| self.resolve(from)).collect();
        if name == "cp" && !moved.is_empty() {
            let remark =
                "# this copy is not kept: only a whole log directory can be restored, as in `cp -a kafka-1 snap`\n";
            self.print(Stream::Terminal, remark);
        }
        Ok((name == "mv" && !moved.is_empty()).then(|| vec![[line(&["rm", "-r"]), moved].concat()]))
    }

    /// Returns the path that a copy gets. A target that is certainly a folder gets the name of the source in it.
    fn destination(&self, from: &str, to: &str) -> String {
        let is_folder = to.ends_with('/') || [".", "..", "~", "/tmp"].contains(&to);
        if is_folder && !from.ends_with("/.") {
            format!("{}/{}", to.trim_end_matches('/'), last_name(from))
        } else {
            to.to_owned()
        }
    }

    fn take_copy(&mut self, name: &str, (from, source): (&str, DataPath), to: &str) -> Flow<Vec<Vec<String>>> {
        let (broker, to) = (source.owner()?, self.destination(from, to));
        self.check_not_in_copy(name, &[&to])?;
        if self.absolute(&to) == self.absolute(from) {
            return Err(refused(format!("{name} needs another name for the copy of {from}")));
        }
        let number = self.shell.copies.values().map(|(_, number)| *number).max();
        let number = number.unwrap_or(0).checked_add(1);
        let number = number.ok_or_else(|| refused("there are too many copies of log directories".to_owned()))?;
        let directory = source
            .directory
            .map_or("all".to_owned(), |index| number_of(index).to_string());
        let copy = line(&[".disk", "copy", &broker.to_string(), &directory, &number.to_string()]);
        let removal = (name == "mv").then(|| line(&["rm", "-r", &source.to_string()]));
        self.shell.copies.insert(self.absolute(&to), (source, number));
        Ok([copy].into_iter().chain(removal).collect())
    }

    /// Restores a copy, or gives it another name.
    fn use_copy(&mut self, name: &str, (from, copy): (&str, &str), to: &str, comment: &str) -> Flow<Vec<Vec<String>>> {
        let (source, number) = self.shell.copies[copy].clone();
        let inside = self.destination(from, to);
        let target = self.data_path(to, comment).or_else(|| self.data_path(&inside, comment));
        match target {
            Some(target) if target == source => {
                let restoration = line(&["cp", "-a", &format!("copy:{number}"), &source.to_string()]);
                self.cluster_program(restoration, comment)?;
            }
            Some(_) => {
                let why = "a copy can only replace the directory from which it was taken";
                return Err(refused(format!("{name} {from} {to} is not modelled: {why}")));
            }
            None => drop(self.shell.copies.insert(self.absolute(&inside), (source, number))),
        }
        if name == "mv" && self.absolute(&inside) != copy {
            self.shell.copies.remove(copy);
        }
        Ok(Vec::new())
    }
}
