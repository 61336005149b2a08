//! Regular expressions and patterns of the shell, whose work is taken from the budget.

use brush_parser::pattern::pattern_to_regex_str;
use regex_lite::{Captures, Regex};

use super::budget::{Budget, DEPTH_MAX};

/// Maximum size of a pattern, with its repetitions written out.
const SIZE_MAX: usize = 10_000;
/// Maximum groups such as `+(a|b)` in a pattern of the shell. Each open one doubles the work of the parser.
const GLOB_GROUPS_MAX: usize = 6;

/// A compiled pattern.
pub(super) struct Pattern<'b> {
    regex: Regex,
    /// The work for each byte of a text.
    work: usize,
    /// Whether the search for one match may read the whole rest of the text, as `a(.*b)?` does.
    reads_ahead: bool,
    budget: &'b Budget,
}

impl<'b> Pattern<'b> {
    pub(super) fn regex(pattern: &str, ignores_case: bool, budget: &'b Budget) -> Result<Self, String> {
        let (size, groups) = (size(pattern), pattern.matches('(').count());
        budget.limit(size, SIZE_MAX, "letters in a pattern, with its repetitions")?;
        budget.limit(groups, 2 * DEPTH_MAX, "groups in a pattern")?;
        budget.spend(size * 16)?;
        let prefix = if ignores_case { "(?i)" } else { "" };
        Ok(Self {
            regex: Regex::new(&format!("{prefix}{pattern}")).map_err(|_| refusal(pattern))?,
            work: 2 + size / 4 + groups,
            reads_ahead: pattern.contains(['*', '+', '{']) && pattern.contains(['|', '(', '?']),
            budget,
        })
    }

    /// Compiles a pattern of the shell, such as `*.log`. It matches whole texts.
    pub(super) fn glob(pattern: &str, budget: &'b Budget) -> Result<Self, String> {
        budget.limit(pattern.len(), SIZE_MAX, "letters in a pattern")?;
        let groups = pattern.matches('(').count();
        budget.limit(groups, GLOB_GROUPS_MAX, "groups in a pattern")?;
        let passes = (1 + pattern.matches('[').count()) << groups;
        budget.spend(passes.saturating_mul(pattern.len() * 16))?;
        let regex = pattern_to_regex_str(pattern, true).map_err(|_| refusal(pattern))?;
        let compiled = Self::regex(&format!("^(?s:{regex})$"), false, budget);
        compiled.map_err(|_| budget.check().err().unwrap_or_else(|| refusal(pattern)))
    }

    pub(super) fn is_match(&self, text: &str) -> Result<bool, String> {
        self.pass(text.len())?;
        Ok(self.regex.is_match(text))
    }

    /// Calls a function for each of the first matches.
    pub(super) fn each<'t>(
        &self,
        text: &'t str,
        most: usize,
        mut visit: impl FnMut(regex_lite::Match<'t>, &Captures<'t>) -> Result<(), String>,
    ) -> Result<(), String> {
        self.pass(text.len())?;
        for groups in self.regex.captures_iter(text).take(most) {
            let whole = groups.get(0).expect("group 0 is the match");
            self.budget.spend(32)?;
            if self.reads_ahead && most > 1 {
                self.pass(text.len() - whole.end())?;
            }
            visit(whole, &groups)?;
        }
        Ok(())
    }

    fn pass(&self, bytes: usize) -> Result<(), String> {
        self.budget.spend((bytes + 1).saturating_mul(self.work))
    }
}

fn refusal(pattern: &str) -> String {
    format!("the pattern `{pattern}` is not modelled")
}

/// Returns an upper bound on the length of a regular expression whose repetitions, such as `{3}`, are written out.
fn size(pattern: &str) -> usize {
    let (mut size, mut before) = (0_usize, "");
    for part in pattern.split('{') {
        let counts = part.split_once('}').map_or("", |(counts, _)| counts);
        let count = counts
            .split(',')
            .filter_map(|count| count.trim().parse::<usize>().ok())
            .max();
        size = match (count, before.trim_end().ends_with([')', '}', '*', '+', '?'])) {
            (Some(count), true) => size.saturating_mul(count.max(1)),
            (Some(count), false) => size.saturating_add(count),
            (None, _) => size,
        };
        (size, before) = (size.saturating_add(part.len() + 1), part);
    }
    size
}
