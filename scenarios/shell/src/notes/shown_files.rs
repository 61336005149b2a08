//! Finds the files that notes only show, such as the JSON below `vi plan.json`, and turns them into here-documents.

use sim_text::input::quote::quoted;

use super::entered::NoteLine;

/// The number of lines above a content in which the name of its file may stand. Empty lines do not count.
const NAME_DISTANCE_MAX: usize = 4;
/// Maximum lines of a shown file.
const LINES_MAX: usize = 2_000;
/// Maximum number of lines that all searches read together. Each content searches the rest of the notes for its name.
const SEARCHED_MAX: usize = 1_000_000;
/// Programs that show or edit the file behind them.
const VIEWERS: [&str; 6] = ["cat", "vi", "vim", "nano", "type", "notepad"];

/// Returns the lines of a text. Each shown file that a later flag names is replaced by the command that writes it.
pub(super) fn with_here_documents(text: &str) -> Vec<NoteLine> {
    let lines: Vec<&str> = text.lines().collect();
    let line = |at: usize, text: &str| NoteLine {
        number: at + 1,
        text: text.replace('\u{a0}', " "),
    };
    let (mut out, mut at): (Vec<NoteLine>, usize) = (Vec::new(), 0);
    let mut searched = 0;
    while at < lines.len() {
        let Some((path, count)) = shown_file(&lines, at, &mut searched) else {
            out.push(line(at, lines[at]));
            at += 1;
            continue;
        };
        out.pop_if(|last| viewed_file(&last.text).is_some());
        let indent = &lines[at][..lines[at].len() - lines[at].trim_start().len()];
        out.push(line(at, &format!("{indent}cat > {} <<'EOF'", quoted(path))));
        out.extend((at..at + count).map(|at| line(at, lines[at])));
        at += count;
        out.push(line(at - 1, &format!("{indent}EOF")));
    }
    out
}

/// Returns true for the first line of a command that writes a shown file.
pub(super) fn writes_file(line: &str) -> bool {
    line.trim_start().starts_with("cat > ") && line.ends_with("<<'EOF'")
}

/// Returns the path and the number of lines of the file whose content begins at this line.
fn shown_file<'t>(lines: &[&'t str], at: usize, searched: &mut usize) -> Option<(&'t str, usize)> {
    let before = lines[at.checked_sub(1)?].trim_start();
    let is_introduced = is_fence(before) || (before.starts_with(['#', '/']) && file_name(before).is_some());
    if !is_introduced && viewed_file(before).is_none() {
        return None;
    }
    let above = lines[..at].iter().rev().filter(|line| !line.trim().is_empty());
    let name = above.take(NAME_DISTANCE_MAX).find_map(|line| file_name(line))?;
    *searched = searched.saturating_add(lines.len() - at);
    if *searched > SEARCHED_MAX {
        return None;
    }
    let rest = &lines[at..lines.len().min(at + LINES_MAX)];
    let count = if name.ends_with(".json") {
        json_lines(rest)?
    } else {
        properties_lines(rest)?
    };
    let path = lines[at + count..]
        .iter()
        .filter(|line| line.contains(name))
        .find_map(|line| path_after_flag(line, name))?;
    Some((path, count))
}

fn is_fence(line: &str) -> bool {
    line.starts_with("```") || line.starts_with("~~~")
}

/// Returns the file of a line such as `$ vi plan.json`.
fn viewed_file(line: &str) -> Option<&str> {
    let mut words = line.split_whitespace().rev();
    let (file, program) = (words.next()?, words.next()?);
    file_name(file).filter(|_| VIEWERS.contains(&program))
}

/// Returns the last name of a JSON or properties file in a line, without its folder. The value of a flag does not count.
fn file_name(line: &str) -> Option<&str> {
    let is_part = |letter: char| letter.is_ascii_alphanumeric() || "._-".contains(letter);
    let mut names = line
        .split(|letter| !is_part(letter))
        .map(|word| word.trim_end_matches('.'));
    let name = names.rfind(|word| word.ends_with(".json") || word.ends_with(".properties"))?;
    path_after_flag(line, name).is_none().then_some(name)
}

/// Returns the path with this name behind a flag of a tool that reads a file.
fn path_after_flag<'t>(line: &'t str, name: &str) -> Option<&'t str> {
    let words: Vec<&str> = line.split([' ', '\t', '=']).filter(|word| !word.is_empty()).collect();
    let reads_file = |flag: &str| {
        flag.starts_with("--") && (flag.ends_with("-file") || flag.ends_with("config") && flag != "--config")
    };
    let is_meant = |path: &str| path.rsplit(['/', '\\']).next() == Some(name);
    let pair = words.windows(2).find(|pair| reads_file(pair[0]) && is_meant(pair[1]))?;
    Some(pair[1])
}

/// Returns the number of lines of the JSON object that begins in the first line.
fn json_lines(lines: &[&str]) -> Option<usize> {
    let mut depth = 0_usize;
    lines.first().filter(|line| line.trim_start().starts_with('{'))?;
    let mut inside = lines.iter().take_while(|line| !is_fence(line.trim_start()));
    let last = inside.position(|line| {
        depth = (depth + line.matches('{').count()).saturating_sub(line.matches('}').count());
        depth == 0
    })?;
    Some(last + 1)
}

/// Returns the number of lines up to the last property of those at the beginning.
fn properties_lines(lines: &[&str]) -> Option<usize> {
    let is_property = |line: &str| {
        line.split_once('=')
            .is_some_and(|(name, _)| !name.trim().contains([' ', '$']))
    };
    let is_remark = |line: &str| line.trim().is_empty() || line.starts_with('#');
    let count = lines
        .iter()
        .take_while(|line| is_property(line) || is_remark(line))
        .count();
    Some(lines[..count].iter().rposition(|line| is_property(line))? + 1)
}
