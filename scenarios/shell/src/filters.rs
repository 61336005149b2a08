//! Text tools that people put behind commands: `grep`, `head`, `wc`, `awk` and others, as functions of their input.

use std::collections::BTreeMap;
use std::fmt::{self, Write};

use serde_json::Value;

use super::awk::awk;
use super::budget::Budget;
use super::pattern::Pattern;
use super::text_tool::to_extended_regex;
use super::text_tool::{Call, FilterOutput, Read, input};

/// Runs a text tool. Returns `None` if this program is none.
pub(super) fn run(
    program: &str,
    args: &[String],
    read: &Read<'_>,
    budget: &Budget,
) -> Option<Result<FilterOutput, String>> {
    Some(match program {
        "grep" | "egrep" | "fgrep" | "findstr" => grep(program, args, read, budget),
        "head" | "tail" => head_or_tail(program, args, read),
        "wc" => count(args, read),
        "sort" => sort(args, read),
        "uniq" => unique(args, read),
        "cut" => cut(args, read, budget),
        "tr" => translate(args, read, budget),
        "awk" | "gawk" => awk(args, read, budget),
        "jq" => jq(args, read, budget),
        "sed" => sed(args, read, budget),
        "less" | "more" | "column" | "tac" | "rev" => pages(program, args, read),
        _ => return None,
    })
}

/// Returns true if a program is a text tool.
pub(super) fn is_tool(program: &str) -> bool {
    run(program, &[], &|_| Ok(String::new()), &Budget::default()).is_some()
}

fn pages(program: &str, args: &[String], read: &Read<'_>) -> Result<FilterOutput, String> {
    let call = Call::of(program, args, "tRSFXN", "s")?;
    let text = input(&call.others, read)?;
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    match program {
        "tac" => lines.reverse(),
        "rev" => lines.iter_mut().for_each(|line| *line = line.chars().rev().collect()),
        _ => {}
    }
    Ok(FilterOutput::lines(lines))
}

fn grep(program: &str, args: &[String], read: &Read<'_>, budget: &Budget) -> Result<FilterOutput, String> {
    let call = Call::of(program, args, "ivcnoqEFwhHsPr", "emABC")?;
    let mut others = call.others.iter().copied();
    let given: Vec<&str> = call
        .flags
        .iter()
        .filter_map(|(flag, value)| value.filter(|_| *flag == 'e'))
        .collect();
    let patterns = if given.is_empty() {
        vec![others.next().ok_or_else(|| format!("{program} needs a pattern"))?]
    } else {
        given
    };
    let is_extended = program == "egrep" || call.has('E') || call.has('P');
    let form = |pattern: &&str| match (program == "fgrep" || call.has('F'), is_extended) {
        (true, _) => regex_lite::escape(pattern),
        (false, true) => (*pattern).to_owned(),
        (false, false) => to_extended_regex(pattern),
    };
    let all = patterns.iter().map(form).collect::<Vec<_>>().join("|");
    let all = if call.has('w') { format!(r"\b(?:{all})\b") } else { all };
    let pattern = Pattern::regex(&all, call.has('i'), budget)?;
    let text = input(&others.collect::<Vec<_>>(), read)?;
    let lines: Vec<&str> = text.lines().collect();
    let (most, is_inverted) = (call.number('m', usize::MAX)?, call.has('v'));
    let mut found = Vec::new();
    for (at, line) in lines.iter().enumerate() {
        if found.len() < most && pattern.is_match(line)? != is_inverted {
            found.push(at);
        }
    }
    Ok(FilterOutput {
        status: u8::from(found.is_empty()),
        ..grep_output(&call, &pattern, &lines, &found)?
    })
}

/// Returns the output of `grep` for the ascending numbers of the lines that it has found.
fn grep_output(
    call: &Call<'_>,
    pattern: &Pattern<'_>,
    lines: &[&str],
    found: &[usize],
) -> Result<FilterOutput, String> {
    if call.has('q') {
        return Ok(FilterOutput::lines([""; 0]));
    }
    if call.has('c') {
        return Ok(FilterOutput::lines([found.len().to_string()]));
    }
    if call.has('o') {
        let mut matches = Vec::new();
        for at in found {
            pattern.each(lines[*at], usize::MAX, |whole, _| {
                matches.push(whole.as_str());
                Ok(())
            })?;
        }
        return Ok(FilterOutput::lines(matches));
    }
    let around = call.number('C', 0)?;
    let (before, after) = (call.number('B', around)?, call.number('A', around)?);
    let is_near = |at: &usize| {
        let next = found.get(found.partition_point(|hit| hit.saturating_add(after) < *at));
        next.is_some_and(|hit| *hit <= at.saturating_add(before))
    };
    let line = |at: usize| {
        if call.has('n') {
            format!("{}:{}", at + 1, lines[at])
        } else {
            lines[at].to_owned()
        }
    };
    Ok(match (before, after) {
        (0, 0) => FilterOutput::lines(found.iter().copied().map(line)),
        _ => FilterOutput::lines((0..lines.len()).filter(is_near).map(line)),
    })
}

fn head_or_tail(program: &str, args: &[String], read: &Read<'_>) -> Result<FilterOutput, String> {
    let call = Call::of(program, args, "fFq", "nc")?;
    let text = input(&call.others, read)?;
    if let Some(bytes) = call.value('c') {
        let most: usize = bytes.parse().map_err(|_| format!("{program} -c needs a number"))?;
        let text = match program {
            "head" => text.chars().take(most).collect(),
            _ => text.chars().skip(text.chars().count().saturating_sub(most)).collect(),
        };
        return Ok(FilterOutput { text, status: 0 });
    }
    let lines: Vec<&str> = text.lines().collect();
    let most = call.number('n', 10)?;
    let is_rest = call.value('n').is_some_and(|value| value.starts_with('+'));
    let shown = match program {
        "head" => &lines[..most.min(lines.len())],
        _ if is_rest => &lines[most.saturating_sub(1).min(lines.len())..],
        _ => &lines[lines.len().saturating_sub(most)..],
    };
    Ok(FilterOutput::lines(shown))
}

fn count(args: &[String], read: &Read<'_>) -> Result<FilterOutput, String> {
    let call = Call::of("wc", args, "lwcm", "")?;
    let text = input(&call.others, read)?;
    let all = [
        ('l', text.matches('\n').count()),
        ('w', text.split_whitespace().count()),
        ('c', text.len()),
    ];
    let wanted = all
        .iter()
        .filter(|(letter, _)| call.flags.is_empty() || call.has(*letter));
    let numbers: Vec<String> = wanted.map(|(_, number)| number.to_string()).collect();
    let name = call.others.first().map(|name| format!(" {name}")).unwrap_or_default();
    Ok(FilterOutput::lines([numbers.join(" ") + &name]))
}

fn sort(args: &[String], read: &Read<'_>) -> Result<FilterOutput, String> {
    let call = Call::of("sort", args, "nruVhb", "kt")?;
    let text = input(&call.others, read)?;
    let field = call
        .value('k')
        .and_then(|key| key.split([',', '.']).next()?.trim_end_matches(['n', 'r']).parse().ok());
    let separator = call.value('t');
    let key = |line: &str| -> String {
        let Some(number) = field else { return line.to_owned() };
        let parts: Vec<&str> = match separator {
            Some(separator) => line.split(separator).collect(),
            None => line.split_whitespace().collect(),
        };
        parts.get(usize::max(number, 1) - 1..).unwrap_or_default().join(" ")
    };
    let is_numeric =
        call.has('n') || call.has('V') || call.has('h') || call.value('k').is_some_and(|key| key.contains('n'));
    let number = |text: &str| -> i64 {
        let text = text.trim_start();
        let end = text
            .char_indices()
            .find(|(at, letter)| !(letter.is_ascii_digit() || (*at == 0 && *letter == '-')));
        text[..end.map_or(text.len(), |(at, _)| at)].parse().unwrap_or(0)
    };
    let mut lines: Vec<&str> = text.lines().collect();
    lines.sort_by_cached_key(|line| {
        let key = key(line);
        (is_numeric.then(|| number(&key)), key, *line)
    });
    if call.has('r') {
        lines.reverse();
    }
    if call.has('u') {
        lines.dedup();
    }
    Ok(FilterOutput::lines(lines))
}

fn unique(args: &[String], read: &Read<'_>) -> Result<FilterOutput, String> {
    let call = Call::of("uniq", args, "cdu", "")?;
    let text = input(&call.others, read)?;
    let lines: Vec<&str> = text.lines().collect();
    let runs = lines.chunk_by(|one, next| one == next).map(|run| (run[0], run.len()));
    let is_wanted = |(_, count): &(&str, usize)| (!call.has('d') || *count > 1) && (!call.has('u') || *count == 1);
    let line = |(line, count): (&str, usize)| {
        if call.has('c') {
            format!("{count:>7} {line}")
        } else {
            line.to_owned()
        }
    };
    Ok(FilterOutput::lines(runs.filter(is_wanted).map(line)))
}

/// Returns true if a list such as `1,3-5` or `2-` contains a number.
fn lists(list: &str, number: usize) -> bool {
    list.split(',').any(|part| match part.split_once('-') {
        Some((first, last)) => first.parse().unwrap_or(1) <= number && number <= last.parse().unwrap_or(usize::MAX),
        None => part.parse() == Ok(number),
    })
}

fn cut(args: &[String], read: &Read<'_>, budget: &Budget) -> Result<FilterOutput, String> {
    let call = Call::of("cut", args, "s", "dfc")?;
    let text = input(&call.others, read)?;
    let separator = call.value('d').unwrap_or("\t");
    let list = call.value('f').or(call.value('c')).unwrap_or_default();
    let items = if call.has('f') {
        text.matches(separator).count() + text.lines().count()
    } else {
        text.len()
    };
    budget.spend(items.saturating_mul(list.len()).saturating_mul(2))?;
    let line = |line: &str| match (call.value('f'), call.value('c')) {
        (Some(list), _) => {
            let parts = line.split(separator).enumerate().filter(|(at, _)| lists(list, at + 1));
            parts.map(|(_, part)| part).collect::<Vec<_>>().join(separator)
        }
        (None, Some(list)) => {
            let letters = line.chars().enumerate().filter(|(at, _)| lists(list, at + 1));
            letters.map(|(_, letter)| letter).collect()
        }
        (None, None) => line.to_owned(),
    };
    Ok(FilterOutput::lines(text.lines().map(line)))
}

/// Returns the letters of a set such as `a-z`, `\n` or `[:upper:]`.
fn letters(set: &str, budget: &Budget) -> Result<Vec<char>, String> {
    budget.spend(set.len() * 64)?;
    let set = set
        .replace("[:upper:]", "A-Z")
        .replace("[:lower:]", "a-z")
        .replace("[:digit:]", "0-9")
        .replace("[:space:]", " \t\n")
        .replace("\\n", "\n")
        .replace("\\t", "\t");
    let all: Vec<char> = set.chars().collect();
    let (mut found, mut at) = (Vec::new(), 0);
    while at < all.len() {
        match all.get(at + 1..at + 3) {
            Some(['-', last]) => {
                budget.spend((*last as usize).saturating_sub(all[at] as usize) * 64)?;
                found.extend(all[at]..=*last);
                at += 3;
            }
            _ => {
                found.push(all[at]);
                at += 1;
            }
        }
    }
    Ok(found)
}

fn translate(args: &[String], read: &Read<'_>, budget: &Budget) -> Result<FilterOutput, String> {
    let call = Call::of("tr", args, "ds", "")?;
    let text = read(None)?;
    let from = letters(call.others.first().copied().unwrap_or_default(), budget)?;
    let to = letters(call.others.get(1).copied().unwrap_or_default(), budget)?;
    let places: BTreeMap<char, usize> = from
        .iter()
        .enumerate()
        .rev()
        .map(|(at, letter)| (*letter, at))
        .collect();
    budget.spend(text.len() * 8)?;
    let mut translated = String::new();
    for letter in text.chars() {
        match places.get(&letter).copied() {
            Some(_) if call.has('d') => {}
            Some(_) if call.has('s') && translated.ends_with(*to.last().unwrap_or(&letter)) => {}
            Some(at) => translated.push(to.get(at).or(to.last()).copied().unwrap_or(letter)),
            None => translated.push(letter),
        }
    }
    Ok(FilterOutput {
        text: translated,
        status: 0,
    })
}

/// Runs `jq` with a path such as `.` or `.brokers[0].logDirs[]`.
fn jq(args: &[String], read: &Read<'_>, budget: &Budget) -> Result<FilterOutput, String> {
    let call = Call::of("jq", args, "rcM", "")?;
    let (path, files) = call.others.split_first().unwrap_or((&".", &[]));
    let is_plain = |letter: char| letter.is_alphanumeric() || "._[]".contains(letter);
    if !path.starts_with('.') || !path.chars().all(is_plain) {
        return Err("jq is modelled for paths such as `.` and `.brokers[0].logDirs[]`".to_owned());
    }
    let text = input(files, read)?;
    // A parsed value takes far more memory than its text.
    budget.spend(text.len().saturating_mul(32))?;
    let parsed: Result<Vec<Value>, _> = serde_json::Deserializer::from_str(&text).into_iter().collect();
    let parsed = parsed.map_err(|why| format!("jq gets no JSON: {why}"))?;
    let mut values: Vec<&Value> = parsed.iter().collect();
    for step in path.split(['.', '[']).filter(|step| !step.is_empty()) {
        budget.spend(values.len().saturating_mul(16 + step.len()))?;
        values = values.into_iter().flat_map(|value| json_step(value, step)).collect();
    }
    let mut output = BoundedText(String::new(), budget);
    let written = values.iter().try_for_each(|value| match value {
        Value::String(text) if call.has('r') => writeln!(output, "{text}"),
        _ if call.has('c') => writeln!(output, "{value}"),
        _ => writeln!(output, "{value:#}"),
    });
    written.or_else(|fmt::Error| budget.check())?;
    Ok(FilterOutput {
        text: output.0,
        status: 0,
    })
}

/// Returns the values that one step of a path selects: `name`, `0]` or `]`.
fn json_step<'v>(value: &'v Value, step: &str) -> Vec<&'v Value> {
    match (step.strip_suffix(']').map(str::parse::<usize>), value) {
        (None, value) => vec![&value[step]],
        (Some(Ok(at)), value) => vec![&value[at]],
        (Some(Err(_)), Value::Array(items)) => items.iter().collect(),
        (Some(Err(_)), Value::Object(fields)) => fields.values().collect(),
        (Some(Err(_)), _) => Vec::new(),
    }
}

/// A text that takes no more than the budget allows.
struct BoundedText<'b>(String, &'b Budget);

impl Write for BoundedText<'_> {
    fn write_str(&mut self, part: &str) -> fmt::Result {
        self.1.add(8);
        self.1.append(&mut self.0, part).map_err(|_| fmt::Error)
    }
}

/// Replaces the first matches in each line. `\1` in the replacement is the first group.
fn substitute(text: &str, pattern: &Pattern<'_>, to: &str, most: usize, budget: &Budget) -> Result<String, String> {
    let to = (1..=9).fold(to.to_owned(), |to, group| {
        to.replace(&format!("\\{group}"), &format!("${{{group}}}"))
    });
    let (mut replaced, references) = (String::new(), to.matches('$').count());
    for line in text.lines() {
        let mut end = 0;
        pattern.each(line, most, |whole, groups| {
            budget.append(&mut replaced, &line[end..whole.start()])?;
            budget.fits(references.saturating_mul(whole.len()))?;
            budget.spend(to.len())?;
            groups.expand(&to, &mut replaced);
            end = whole.end();
            Ok(())
        })?;
        budget.append(&mut replaced, &line[end..])?;
        replaced.push('\n');
    }
    Ok(replaced)
}

/// Runs `sed s/one/two/g`, `sed -n 2,5p` and `sed 1d`.
fn sed(args: &[String], read: &Read<'_>, budget: &Budget) -> Result<FilterOutput, String> {
    let call = Call::of("sed", args, "nEr", "e")?;
    let refusal = || "sed is modelled for `s/one/two/g`, `-n 2,5p` and `1d`".to_owned();
    let mut others = call.others.iter().copied();
    let script = call.value('e').or_else(|| others.next()).ok_or_else(refusal)?;
    let text = input(&others.collect::<Vec<_>>(), read)?;
    if let Some(rest) = script.strip_prefix('s') {
        let separator = rest.chars().next().ok_or_else(refusal)?;
        let parts: Vec<&str> = rest[separator.len_utf8()..].split(separator).collect();
        let [from, to, flags] = parts[..] else {
            return Err(refusal());
        };
        let is_extended = call.has('E') || call.has('r');
        let from = if is_extended {
            from.to_owned()
        } else {
            to_extended_regex(from)
        };
        let pattern = Pattern::regex(&from, flags.contains('i') || flags.contains('I'), budget)?;
        let most = if flags.contains('g') { usize::MAX } else { 1 };
        let text = substitute(&text, &pattern, to, most, budget)?;
        return Ok(FilterOutput { text, status: 0 });
    }
    let (lines, action) = script
        .split_at_checked(script.len().saturating_sub(1))
        .ok_or_else(refusal)?;
    let last = text.lines().count();
    let list = lines.replace('$', &last.to_string()).replace(',', "-");
    budget.spend(last.saturating_mul(list.len()))?;
    let is_listed = |(at, _): &(usize, &str)| lists(&list, at + 1);
    let numbered = text.lines().enumerate();
    let shown: Vec<&str> = match action {
        "p" if call.has('n') => numbered.filter(is_listed).map(|(_, line)| line).collect(),
        "d" => numbered.filter(|line| !is_listed(line)).map(|(_, line)| line).collect(),
        _ => return Err(refusal()),
    };
    Ok(FilterOutput::lines(shown))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(command: &str, text: &str, expected: &str) {
        let mut words = command.split(' ').map(|word| word.replace('_', " "));
        let program = words.next().unwrap_or_default();
        let args: Vec<String> = words.collect();
        let filtered = run(&program, &args, &|_| Ok(text.to_owned()), &Budget::default()).expect("it is a text tool");
        assert_eq!(
            filtered.map(|filtered| filtered.text),
            Ok(expected.to_owned()),
            "{command}"
        );
    }

    #[test]
    fn text_tools_print_what_their_originals_print() {
        let table = "a 3\nb 20\na 3\n";
        check("grep a", table, "a 3\na 3\n");
        check("grep -v a\\|x", table, "b 20\n");
        check("grep -E (b|x)_2+", table, "b 20\n");
        check("grep -c a", table, "2\n");
        check("grep -A1 b", table, "b 20\na 3\n");
        check("head -1", table, "a 3\n");
        check("tail -n +3", table, "a 3\n");
        check("wc -l", table, "3\n");
        check("sort -k2 -n -r", table, "b 20\na 3\na 3\n");
        check("sort -u", table, "a 3\nb 20\n");
        check("uniq -c", "x\nx\ny\n", "      2 x\n      1 y\n");
        check("cut -d_ -f2", table, "3\n20\n3\n");
        check("tr a-z A-Z", table, "A 3\nB 20\nA 3\n");
        check("tr -d \\n", table, "a 3b 20a 3");
        check("awk NR>1{print_$2,\"of\",$1}", table, "20 of b\n3 of a\n");
        check("awk {sum_+=_$2}_END_{print_\"all:_\"_sum}", table, "all: 26\n");
        check("awk $2>3", table, "b 20\n");
        check("awk $1==\"a\"{n++}END{print_n}", table, "2\n");
        check("awk -F: /t/{print_$NF}", "t:0:7\nu:0:1\n", "7\n");
        check("jq -r .a[].b", r#"{"a":[{"b":"x"},{"b":2}]}"#, "x\n2\n");
        check("jq .", r#"{"a":1}"#, "{\n  \"a\": 1\n}\n");
        check("sed s/\\(.\\)_3/<\\1>/", table, "<a>\nb 20\n<a>\n");
        check("sed -n 2,3p", table, "b 20\na 3\n");
        check("sed 1d", table, "b 20\na 3\n");
    }

    #[test]
    fn grep_fails_if_it_finds_nothing() {
        let found = run(
            "grep",
            &["-q".to_owned(), "x".to_owned()],
            &|_| Ok("a\n".to_owned()),
            &Budget::default(),
        );
        let nothing = FilterOutput {
            text: String::new(),
            status: 1,
        };
        assert_eq!(found, Some(Ok(nothing)));
        assert!(
            run("grep", &["-z".to_owned()], &|_| Ok(String::new()), &Budget::default())
                .is_some_and(|refused| refused.is_err())
        );
        assert_eq!(
            run("kafka-topics", &[], &|_| Ok(String::new()), &Budget::default()),
            None
        );
    }
}
