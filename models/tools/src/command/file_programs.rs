//! Parses the programs that change the files of a broker: `rm`, `truncate`, `dd`, `chmod` and `fallocate`.
//!
//! # Programs that change files
//!
//! | Example | Effect |
//! |---|---|
//! | `rm kafka-1/t-0/*0.log` | removes segments, indexes or small files; `rm -rf` removes a folder, a log directory, or all of `kafka-1` |
//! | `truncate -s -100 FILE` | ends a segment before or inside the batch with that byte |
//! | `dd if=/dev/zero of=FILE bs=1 seek=70 count=1 conv=notrunc` | damages the batches with these bytes |
//! | `cp -a kafka-1 snap; rm -rf kafka-1; mv snap kafka-1` | takes and restores the copy of a log directory |
//! | `chmod 000 kafka-1/d2` | fails a log directory, until `chmod 755` and a restart |
//! | `fallocate -l 10G kafka-1/filler` | fills a log directory, until that file is removed; `df -h` shows it |
//! | `kafka-storage format --ignore-formatted -c server-1.properties` | formats a log directory that was removed |
//!
//! A running broker notices damage at once, but a removed or shortened file only after its end. Other programs, such as `sed -i`,
//! `tar` and `>`, are refused for the files of a broker.

use std::fmt;

use models::terms::disks::BackupId;
use sim_text::input::quote::quoted;

use super::data_paths::DataPath;
use super::{Context, Words};

/// The size that `df` shows for the disk of each log directory. A file of this size fills it.
pub const DISK_BYTES: u64 = 10 << 30;

/// A program that changes files in the log directories of brokers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileCommand {
    pub operation: Operation,
    pub paths: Vec<DataPath>,
}

/// What a program does to each of its files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    /// `rm`
    Remove { is_recursive: bool, is_forced: bool },
    /// `truncate -s 100`
    ShortenTo(u64),
    /// `truncate -s -100`
    ShortenBy(u64),
    /// `dd conv=notrunc`
    Overwrite { from: u64, bytes: u64, is_zeroed: bool },
    /// `fallocate`, or `dd` without an end.
    Fill,
    /// `chmod` takes the owner's access away.
    Deny,
    /// `chmod` gives the owner all access.
    Allow,
    /// `cp -a` of an earlier copy, which only a shell knows by its name.
    Restore(BackupId),
}

/// Parses a program that changes files. Returns `None` for other programs.
pub(super) fn parse(words: &Words, context: &Context<'_>) -> Option<Result<FileCommand, String>> {
    let args: Vec<&str> = words.args.iter().map(String::as_str).collect();
    let parsed = match (words.program.as_str(), &args[..]) {
        ("rm", _) => Ok(remove(&args)),
        ("truncate", _) => truncate(&args),
        ("dd", _) => dd(&args, words),
        ("fallocate", _) => fallocate(&args),
        ("chmod", _) => chmod(&args),
        ("cp", ["-a", copy, path]) => {
            let copy = BackupId(copy.strip_prefix("copy:")?.parse().ok()?);
            Ok((Operation::Restore(copy), vec![*path]))
        }
        _ => return None,
    };
    Some(parsed.and_then(|(operation, paths)| {
        let paths: Option<Vec<DataPath>> = paths.iter().map(|path| DataPath::parse(path, context)).collect();
        let paths = paths.filter(|all| !all.is_empty()).ok_or_else(|| {
            let program = &words.program;
            format!(
                "{program} is modelled only for the log directories of brokers, such as kafka-2/data, and their files"
            )
        })?;
        paths.iter().try_for_each(|path| path.owner().map(drop))?;
        Ok(FileCommand { operation, paths })
    }))
}

/// An operation with the typed paths.
type Parsed<'a> = (Operation, Vec<&'a str>);

fn remove<'a>(args: &[&'a str]) -> Parsed<'a> {
    let (flags, paths): (Vec<&str>, Vec<&str>) = args.iter().partition(|word| word.starts_with('-'));
    let has = |long: &str, short: &[char]| {
        let is_it = |flag: &&str| *flag == long || !flag.starts_with("--") && flag.contains(short);
        flags.iter().any(is_it)
    };
    let operation = Operation::Remove {
        is_recursive: has("--recursive", &['r', 'R']),
        is_forced: has("--force", &['f']),
    };
    (operation, paths)
}

/// Parses a size such as `100`, `4K`, `4KiB` or `10GB`.
fn size(text: &str) -> Result<u64, String> {
    let unit = text.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let mut letters = unit.chars();
    let power = letters.next().map(|letter| "KMGT".find(letter.to_ascii_uppercase()));
    let factor = match (power, letters.as_str()) {
        (None, _) => Some(1),
        (Some(Some(power)), "" | "iB") => Some(1024_u64.pow(power as u32 + 1)),
        (Some(Some(power)), "B") => Some(1000_u64.pow(power as u32 + 1)),
        _ => None,
    };
    let number = text[..text.len() - unit.len()].parse::<u64>().ok();
    let bytes = number
        .zip(factor)
        .and_then(|(number, factor)| number.checked_mul(factor));
    bytes.ok_or_else(|| format!("`{text}` is no size such as 100, 4K or 10G"))
}

/// Returns the value of the only flag that a program may have, and its other arguments.
fn with_value<'a>(
    args: &[&'a str],
    (short, long): (&str, &str),
    usage: &str,
) -> Result<(&'a str, Vec<&'a str>), String> {
    let (mut value, mut paths, mut args) = (None, Vec::new(), args.iter().copied());
    while let Some(word) = args.next() {
        let attached = word.strip_prefix(long).and_then(|rest| rest.strip_prefix('='));
        match attached.or_else(|| word.strip_prefix(short)) {
            _ if word == short || word == long => value = args.next(),
            Some(attached) => value = Some(attached),
            None if word.starts_with('-') => return Err(format!("`{word}` is not modelled: write `{usage}`")),
            None => paths.push(word),
        }
    }
    Ok((
        value.ok_or_else(|| format!("the size is missing: write `{usage}`"))?,
        paths,
    ))
}

fn truncate<'a>(args: &[&'a str]) -> Result<Parsed<'a>, String> {
    let (value, paths) = with_value(args, ("-s", "--size"), "truncate -s -100 FILE")?;
    let operation = match value.strip_prefix('-') {
        Some(less) => Operation::ShortenBy(size(less)?),
        None if value.starts_with('+') => return Err("truncate can only shorten a file here".to_owned()),
        None => Operation::ShortenTo(size(value)?),
    };
    Ok((operation, paths))
}

fn fallocate<'a>(args: &[&'a str]) -> Result<Parsed<'a>, String> {
    let (value, paths) = with_value(args, ("-l", "--length"), "fallocate -l 10G kafka-1/filler")?;
    Ok((filling(size(value)?)?, paths))
}

fn filling(bytes: u64) -> Result<Operation, String> {
    if bytes >= DISK_BYTES {
        Ok(Operation::Fill)
    } else {
        Err(format!(
            "a disk that is partly full is not modelled: a file of {}G fills it",
            DISK_BYTES >> 30
        ))
    }
}

fn dd<'a>(args: &[&'a str], words: &Words) -> Result<Parsed<'a>, String> {
    let value = |name: &str| {
        args.iter()
            .rev()
            .find_map(|word| word.strip_prefix(name)?.strip_prefix('='))
    };
    let is_known = |word: &&&str| {
        let name = word.split_once('=').map_or("", |(name, _)| name);
        ["if", "of", "bs", "seek", "count", "conv", "status"].contains(&name)
    };
    if let Some(other) = args.iter().find(|word| !is_known(word)) {
        return Err(format!(
            "dd {other} is not modelled: it has if, of, bs, seek, count and conv here"
        ));
    }
    let block = value("bs").map_or(Ok(512), size)?;
    let blocks = |name| value(name).map(|count| size(count).map(|count| count.saturating_mul(block)));
    let available = match value("if") {
        Some("/dev/zero" | "/dev/urandom" | "/dev/random") => u64::MAX,
        Some(_) => return Err("dd reads only /dev/zero, /dev/urandom or its standard input here".to_owned()),
        None => words.lines().map(|text| text.chars().count() as u64).sum(),
    };
    let bytes = blocks("count").transpose()?.unwrap_or(u64::MAX).min(available);
    let path = value("of").unwrap_or_default();
    let keeps_rest = value("conv").is_some_and(|all| all.split(',').any(|one| one == "notrunc"));
    let name = path.rsplit('/').next().unwrap_or(path);
    let operation = match (keeps_rest, super::data_paths::is_data_file(name) || name.contains('*')) {
        (true, true) => Operation::Overwrite {
            from: blocks("seek").transpose()?.unwrap_or(0),
            bytes,
            is_zeroed: value("if") == Some("/dev/zero"),
        },
        (false, true) => {
            return Err("dd changes a file of Kafka only with conv=notrunc: `truncate` shortens it".to_owned());
        }
        (_, false) => filling(bytes)?,
    };
    Ok((operation, vec![path]))
}

/// Returns the mode and the files among the arguments of `chmod`. A mode such as `-w` looks like a flag.
pub fn mode_and_files<'a>(args: &[&'a str]) -> Option<(&'a str, Vec<&'a str>)> {
    let is_flag = |word: &&str| word.starts_with("--") || word.starts_with('-') && word.contains(['R', 'v', 'c', 'f']);
    let mut operands = args.iter().copied().filter(|word| !is_flag(word));
    Some((operands.next()?, operands.collect()))
}

/// Returns the effect of a mode on the owner's access to a directory, or to a file. `None` if that stays as it is.
pub fn access(mode: &str, is_directory: bool) -> Option<Operation> {
    let (bits, needed) = if is_directory { (0o700, "rwx") } else { (0o600, "rw") };
    let of = |is_allowed| if is_allowed { Operation::Allow } else { Operation::Deny };
    if let Ok(number) = u32::from_str_radix(mode, 8) {
        return Some(of(number & bits == bits));
    }
    mode.rsplit(',').find_map(|clause| {
        let (who, change) = clause.split_at(clause.find(['+', '-', '='])?);
        let names = |letter: char| change.to_ascii_lowercase().contains(letter);
        match &change[..1] {
            _ if !who.is_empty() && !who.contains(['u', 'a']) => None,
            "-" => needed.chars().any(names).then_some(Operation::Deny),
            "+" => names('w').then_some(Operation::Allow),
            _ => Some(of(needed.chars().all(names))),
        }
    })
}

fn chmod<'a>(args: &[&'a str]) -> Result<Parsed<'a>, String> {
    let found = mode_and_files(args).and_then(|(mode, paths)| Some((access(mode, true)?, paths)));
    found.ok_or_else(|| "write chmod as in `chmod 000 kafka-1/d2` or `chmod 755 kafka-1/d2`".to_owned())
}

impl fmt::Display for FileCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.operation {
            Operation::Remove {
                is_recursive,
                is_forced,
            } => {
                let recursive = if is_recursive { " -r" } else { "" };
                write!(f, "rm{recursive}{}", if is_forced { " -f" } else { "" })
            }
            Operation::ShortenTo(bytes) => write!(f, "truncate -s {bytes}"),
            Operation::ShortenBy(bytes) => write!(f, "truncate -s -{bytes}"),
            Operation::Overwrite { from, bytes, is_zeroed } => {
                let source = if is_zeroed { "zero" } else { "urandom" };
                write!(f, "dd if=/dev/{source} bs=1 seek={from} count={bytes} conv=notrunc")
            }
            Operation::Fill => write!(f, "fallocate -l {}G", DISK_BYTES >> 30),
            Operation::Deny => f.write_str("chmod 000"),
            Operation::Allow => f.write_str("chmod 755"),
            Operation::Restore(copy) => write!(f, "cp -a copy:{}", copy.0),
        }?;
        let key = if matches!(self.operation, Operation::Overwrite { .. }) {
            "of="
        } else {
            ""
        };
        (self.paths.iter()).try_for_each(|path| write!(f, " {}", quoted(&format!("{key}{path}"))))
    }
}
