//! The part of `awk` that notes use: it prints fields of some lines, and adds them up.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use regex_lite::Regex;

use super::budget::Budget;
use super::pattern::Pattern;
use super::text_tool::{Call, FilterOutput, Read, input};

const REFUSAL: &str = "awk is modelled for `{print $1, $2}` and `{sum += $3} END {print sum}`, also after `/word/`, `NR>1` or `$2==\"word\"`";

/// A pattern and its action.
static RULE: LazyLock<Regex> = LazyLock::new(|| pattern(r"\A\s*((?:/[^/]*/|[^{}/])*)(?:\{([^{}]*)\}|\z)[\s;]*"));
static COMPARISON: LazyLock<Regex> = LazyLock::new(|| pattern(r"\A(\S+?)\s*(==|!=|>=|<=|>|<)\s*(.+)\z"));
/// A text in quotes, a word, or a comma.
static ITEM: LazyLock<Regex> = LazyLock::new(|| pattern(r#""[^"]*"|[^\s",]+|,"#));

fn pattern(text: &str) -> Regex {
    Regex::new(text).expect("the pattern is a constant")
}

/// The current line, and the variables of the program.
struct Awk<'t> {
    line: &'t str,
    number: usize,
    fields: Vec<&'t str>,
    sums: BTreeMap<String, i64>,
    printed: Vec<String>,
    budget: &'t Budget,
}

pub(super) fn awk(args: &[String], read: &Read<'_>, budget: &Budget) -> Result<FilterOutput, String> {
    let call = Call::of("awk", args, "", "Fv")?;
    let (program, files) = call.others.split_first().ok_or(REFUSAL)?;
    budget.spend(program.len() * 64)?;
    let (mut rules, mut rest) = (Vec::new(), *program);
    while !rest.is_empty() {
        let rule = RULE.captures(rest).ok_or(REFUSAL)?;
        let part = |at| rule.get(at).map(|part| part.as_str().trim());
        rules.push((part(1).unwrap_or_default(), part(2).unwrap_or("print")));
        rest = &rest[rule[0].len()..];
    }
    let text = input(files, read)?;
    let mut awk = Awk {
        line: "",
        number: 0,
        fields: Vec::new(),
        sums: BTreeMap::new(),
        printed: Vec::new(),
        budget,
    };
    let of = |when: &'static str| rules.iter().filter(move |(condition, _)| *condition == when);
    of("BEGIN").try_for_each(|(_, action)| awk.run(action))?;
    for line in text.lines() {
        (awk.line, awk.number) = (line, awk.number + 1);
        budget.spend(program.len() * 8 + call.value('F').map_or(0, str::len))?;
        awk.fields = match call.value('F') {
            Some(separator) => line.split(&separator.replace(r"\t", "\t")).collect(),
            None => line.split_whitespace().collect(),
        };
        for (condition, action) in &rules {
            if awk.holds(condition)? {
                awk.run(action)?;
            }
        }
    }
    of("END").try_for_each(|(_, action)| awk.run(action))?;
    Ok(FilterOutput::lines(awk.printed))
}

impl Awk<'_> {
    fn holds(&self, condition: &str) -> Result<bool, String> {
        if let Some(word) = condition.strip_prefix('/').and_then(|rest| rest.strip_suffix('/')) {
            return Pattern::regex(word, false, self.budget)?.is_match(self.line);
        }
        if ["", "BEGIN", "END"].contains(&condition) {
            return Ok(condition.is_empty());
        }
        let parts = COMPARISON.captures(condition).ok_or(REFUSAL)?;
        let (one, other) = (self.value(&parts[1])?, self.value(&parts[3])?);
        let order = match (one.parse::<i64>(), other.parse::<i64>()) {
            (Ok(one), Ok(other)) => one.cmp(&other),
            _ => one.cmp(&other),
        };
        Ok(match &parts[2] {
            "==" => order.is_eq(),
            "!=" => order.is_ne(),
            ">=" => order.is_ge(),
            "<=" => order.is_le(),
            ">" => order.is_gt(),
            _ => order.is_lt(),
        })
    }

    fn run(&mut self, action: &str) -> Result<(), String> {
        for statement in action.split(';').map(str::trim).filter(|text| !text.is_empty()) {
            if let Some(items) = statement.strip_prefix("print").filter(|rest| !rest.starts_with('f')) {
                let items = if items.is_empty() { "$0" } else { items };
                let values = ITEM.find_iter(items).map(|item| self.value(item.as_str()));
                let line = values.collect::<Result<String, String>>()?;
                self.printed.push(line);
                continue;
            }
            let counted = statement.strip_suffix("++").map(|name| (name, "1"));
            let (name, term) = counted.or_else(|| statement.split_once("+=")).ok_or(REFUSAL)?;
            let term: i64 = self.value(term.trim())?.trim().parse().unwrap_or(0);
            let sum = self.sums.entry(name.trim().to_owned()).or_default();
            *sum = sum.saturating_add(term);
        }
        Ok(())
    }

    fn value(&self, item: &str) -> Result<String, String> {
        let value = self.item(item)?;
        self.budget.spend(value.len())?;
        Ok(value)
    }

    fn item(&self, item: &str) -> Result<String, String> {
        if let Some(text) = item.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')) {
            return Ok(text.replace(r"\t", "\t"));
        }
        let field = |at: Option<usize>| {
            at.and_then(|at| self.fields.get(at))
                .copied()
                .unwrap_or_default()
                .to_owned()
        };
        Ok(match (item, item.strip_prefix('$').map(str::parse::<usize>)) {
            (",", _) => " ".to_owned(),
            ("$0", _) => self.line.to_owned(),
            ("NR", _) => self.number.to_string(),
            ("NF", _) => self.fields.len().to_string(),
            ("$NF", _) => field(self.fields.len().checked_sub(1)),
            (_, Some(Ok(number))) => field(number.checked_sub(1)),
            _ if item.parse::<i64>().is_ok() => item.to_owned(),
            _ if item.chars().all(|letter| letter.is_alphanumeric() || letter == '_') => {
                self.sums.get(item).map(ToString::to_string).unwrap_or_default()
            }
            _ => return Err(REFUSAL.to_owned()),
        })
    }
}
