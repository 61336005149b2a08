//! Expands the words of a command: braces, variables, arithmetic, the output of commands, and quotes.

use brush_parser::ParserOptions;
use brush_parser::ast::UnexpandedArithmeticExpr;
use brush_parser::pattern::pattern_to_regex_str;
use brush_parser::word::{
    BraceExpressionMember, BraceExpressionOrText, Parameter, ParameterExpr, ParameterTestType, SpecialParameter,
    SubstringMatchKind, TildeExpr, WordPiece, WordPieceWithSource, parse, parse_brace_expansions, parse_heredoc,
};
use regex_lite::Regex;

use super::arithmetic::evaluate;
use super::script::UnsetExpansion;
use super::script::{Flow, Script, refused};

/// Maximum number of words that braces such as `{1..600}` expand to.
const WORDS_MAX: usize = 100_000;

/// Letters that a backslash escapes. Before other letters it belongs to a path of Windows.
const ESCAPED: &str = " \t\n\"'\\$|&;<>()#`!*?[]{}~=%,";

/// The words that the pieces of one word expand to.
#[derive(Default)]
struct Fields {
    done: Vec<String>,
    open: Option<String>,
}

impl Fields {
    fn push(&mut self, text: &str) {
        self.open.get_or_insert_default().push_str(text);
    }

    /// Adds text that spaces divide into words.
    fn split(&mut self, text: &str) {
        if text.starts_with(char::is_whitespace) {
            self.done.extend(self.open.take());
        }
        for (at, word) in text.split_whitespace().enumerate() {
            if at > 0 {
                self.done.extend(self.open.take());
            }
            self.push(word);
        }
        if text.ends_with(char::is_whitespace) {
            self.done.extend(self.open.take());
        }
    }

    fn finish(mut self) -> Vec<String> {
        self.done.extend(self.open);
        self.done
    }
}

/// Expands braces: `a{1,2}` to `a1 a2`, and `{1..3}` to `1 2 3`.
fn braces(word: &str) -> Result<Vec<String>, String> {
    let refusal = || format!("`{word}` is not modelled");
    match parse_brace_expansions(word, &ParserOptions::default()) {
        Ok(Some(parts)) => joined(&parts).ok_or_else(refusal),
        Ok(None) | Err(_) => Ok(vec![word.to_owned()]),
    }
}

/// Returns all combinations of the parts. Returns `None` if there are too many.
fn joined(parts: &[BraceExpressionOrText]) -> Option<Vec<String>> {
    let mut words = vec![String::new()];
    for part in parts {
        let choices = match part {
            BraceExpressionOrText::Text(text) => vec![text.clone()],
            BraceExpressionOrText::Expr(members) => {
                let mut choices = Vec::new();
                for member in members {
                    choices.extend(choices_of(member)?);
                }
                choices
            }
        };
        if words.len().saturating_mul(choices.len()) > WORDS_MAX {
            return None;
        }
        let longer = words
            .iter()
            .flat_map(|word| choices.iter().map(move |choice| format!("{word}{choice}")));
        words = longer.collect();
    }
    Some(words)
}

fn choices_of(member: &BraceExpressionMember) -> Option<Vec<String>> {
    let steps = |start: i64, end: i64, increment: i64| {
        let step = increment.unsigned_abs().max(1);
        let count = (start.abs_diff(end) / step + 1) as usize;
        let at = move |turn: usize| match start <= end {
            true => start + turn as i64 * step as i64,
            false => start - turn as i64 * step as i64,
        };
        (count <= WORDS_MAX).then(|| (0..count).map(at))
    };
    Some(match member {
        BraceExpressionMember::NumberSequence { start, end, increment } => steps(*start, *end, *increment)?
            .map(|number| number.to_string())
            .collect(),
        BraceExpressionMember::CharSequence { start, end, increment } => {
            let letters = steps(i64::from(u32::from(*start)), i64::from(u32::from(*end)), *increment)?;
            letters
                .filter_map(|letter| char::from_u32(letter as u32))
                .map(String::from)
                .collect()
        }
        BraceExpressionMember::Child(parts) => joined(parts)?,
    })
}

/// Returns the letter behind a backslash. Where it needs no escape, the backslash stays.
fn unescape(sequence: &str, escaped: &str) -> String {
    match sequence.strip_prefix('\\') {
        Some("\n") => String::new(),
        Some(letter) if letter.chars().all(|letter| escaped.contains(letter)) => letter.to_owned(),
        _ => sequence.to_owned(),
    }
}

/// Converts the escapes of `echo -e`, `printf` and `$'...'`.
pub(super) fn with_escapes(text: &str) -> String {
    let (mut converted, mut letters) = (String::new(), text.chars());
    while let Some(letter) = letters.next() {
        match (letter, letter == '\\') {
            (_, true) => match letters.next() {
                Some('n') => converted.push('\n'),
                Some('t') => converted.push('\t'),
                Some('r') => converted.push('\r'),
                Some('0') => converted.push('\0'),
                Some(next @ ('\\' | '"' | '\'')) => converted.push(next),
                Some(next) => converted.extend(['\\', next]),
                None => converted.push('\\'),
            },
            (letter, false) => converted.push(letter),
        }
    }
    converted
}

/// Removes the shortest or longest beginning or end that a shell pattern matches.
fn strip_pattern(text: &str, pattern: &str, is_suffix: bool, is_longest: bool) -> Result<String, String> {
    let refusal = || format!("the pattern `{pattern}` is not modelled");
    let pattern = pattern_to_regex_str(pattern, true).map_err(|_| refusal())?;
    let pattern = Regex::new(&format!("^(?s:{pattern})$")).map_err(|_| refusal())?;
    let mut places: Vec<usize> = text.char_indices().map(|(at, _)| at).chain([text.len()]).collect();
    if is_suffix != is_longest {
        places.reverse();
    }
    let fits = |at: &usize| pattern.is_match(if is_suffix { &text[*at..] } else { &text[..*at] });
    Ok(match places.into_iter().find(fits) {
        Some(at) if is_suffix => text[..at].to_owned(),
        Some(at) => text[at..].to_owned(),
        None => text.to_owned(),
    })
}

impl Script<'_> {
    /// Returns the words that a word of a command expands to.
    pub(super) fn words(&mut self, word: &str) -> Flow<Vec<String>> {
        let mut fields = Fields::default();
        for word in braces(word).map_err(refused)? {
            let pieces = parse(&word, &ParserOptions::default());
            let pieces = pieces.map_err(|_| refused(format!("`{word}` is not modelled")))?;
            for piece in &pieces {
                self.add(piece, &mut fields)?;
            }
            fields.done.extend(fields.open.take());
        }
        Ok(fields.finish())
    }

    fn add(&mut self, piece: &WordPieceWithSource, fields: &mut Fields) -> Flow<()> {
        match &piece.piece {
            WordPiece::ParameterExpansion(_)
            | WordPiece::CommandSubstitution(_)
            | WordPiece::BackquotedCommandSubstitution(_) => {
                let text = self.piece(&piece.piece, UnsetExpansion::Name)?;
                fields.split(&text);
            }
            WordPiece::DoubleQuotedSequence(inner) if is_all_arguments(inner) => {
                let arguments = self.shell.arguments.clone();
                for (at, argument) in arguments.iter().enumerate() {
                    if at > 0 {
                        fields.done.extend(fields.open.take());
                    }
                    fields.push(argument);
                }
            }
            other => {
                let text = self.piece(other, UnsetExpansion::Name)?;
                fields.push(&text);
            }
        }
        Ok(())
    }

    /// Returns the text of a word that spaces do not divide, such as the value of a variable.
    pub(super) fn text(&mut self, word: &str, unset: UnsetExpansion) -> Flow<String> {
        let pieces = parse(word, &ParserOptions::default());
        let pieces = pieces.map_err(|_| refused(format!("`{word}` is not modelled")))?;
        self.joined(&pieces, unset)
    }

    /// Returns the text of a here-document.
    pub(super) fn document(&mut self, text: &str) -> Flow<String> {
        let pieces = parse_heredoc(text, &ParserOptions::default());
        let pieces = pieces.map_err(|_| refused("the here-document is not modelled".to_owned()))?;
        self.joined(&pieces, UnsetExpansion::Name)
    }

    fn joined(&mut self, pieces: &[WordPieceWithSource], unset: UnsetExpansion) -> Flow<String> {
        let mut text = String::new();
        for piece in pieces {
            text += &self.piece(&piece.piece, unset)?;
        }
        Ok(text)
    }

    fn piece(&mut self, piece: &WordPiece, unset: UnsetExpansion) -> Flow<String> {
        Ok(match piece {
            WordPiece::Text(text) | WordPiece::SingleQuotedText(text) => text.clone(),
            WordPiece::AnsiCQuotedText(text) => with_escapes(text),
            WordPiece::DoubleQuotedSequence(inner) | WordPiece::GettextDoubleQuotedSequence(inner) => {
                let mut text = String::new();
                for piece in inner {
                    text += &match &piece.piece {
                        WordPiece::EscapeSequence(sequence) => unescape(sequence, "\"\\$`\n"),
                        piece => self.piece(piece, unset)?,
                    };
                }
                text
            }
            WordPiece::TildeExpansion(TildeExpr::UserHome(user)) => format!("~{user}"),
            WordPiece::TildeExpansion(_) => "~".to_owned(),
            WordPiece::EscapeSequence(sequence) => unescape(sequence, ESCAPED),
            WordPiece::ArithmeticExpression(expression) => self.number(expression)?.to_string(),
            WordPiece::CommandSubstitution(command) | WordPiece::BackquotedCommandSubstitution(command) => {
                self.output_of(command)?.trim_end_matches('\n').to_owned()
            }
            WordPiece::ParameterExpansion(expression) => self.parameter(expression, unset)?,
        })
    }

    /// Returns the value of an arithmetic expression.
    pub(super) fn number(&mut self, expression: &UnexpandedArithmeticExpr) -> Flow<i64> {
        let text = self.text(&expression.value, UnsetExpansion::Nothing)?;
        evaluate(&text, &mut self.shell.variables).map_err(refused)
    }

    /// Returns the value of a variable or an argument, if it has one.
    fn value(&self, parameter: &Parameter) -> Option<String> {
        let shell = &self.shell;
        match parameter {
            Parameter::Named(name) => shell.variables.get(name).cloned(),
            Parameter::Positional(0) | Parameter::Special(SpecialParameter::ShellName) => Some("bash".to_owned()),
            Parameter::Positional(number) => shell.arguments.get(*number as usize - 1).cloned(),
            Parameter::Special(special) => Some(match special {
                SpecialParameter::AllPositionalParameters { .. } => shell.arguments.join(" "),
                SpecialParameter::PositionalParameterCount => shell.arguments.len().to_string(),
                SpecialParameter::LastExitStatus => shell.status.to_string(),
                SpecialParameter::ProcessId | SpecialParameter::LastBackgroundProcessId => "1000".to_owned(),
                SpecialParameter::CurrentOptionFlags | SpecialParameter::ShellName => String::new(),
            }),
            Parameter::NamedWithIndex { name, .. } | Parameter::NamedWithAllIndices { name, .. } => {
                shell.variables.get(name).cloned()
            }
        }
    }

    fn parameter(&mut self, expression: &ParameterExpr, unset: UnsetExpansion) -> Flow<String> {
        use ParameterExpr as Expr;
        match expression {
            Expr::Parameter { .. } | Expr::ParameterLength { .. } => {}
            Expr::UseDefaultValues { .. }
            | Expr::AssignDefaultValues { .. }
            | Expr::IndicateErrorIfNullOrUnset { .. }
            | Expr::UseAlternativeValue { .. } => return self.expand_default(expression, unset),
            other => return self.expand_substitution(other),
        }
        Ok(match expression {
            Expr::Parameter { parameter, .. } => match self.value(parameter) {
                Some(value) => value,
                None if unset == UnsetExpansion::Nothing => String::new(),
                None => match parameter {
                    Parameter::Named(name) => format!("${name}"),
                    _ => String::new(),
                },
            },
            Expr::ParameterLength { parameter, .. } => match parameter {
                Parameter::Special(SpecialParameter::AllPositionalParameters { .. }) => {
                    self.shell.arguments.len().to_string()
                }
                _ => self.value(parameter).unwrap_or_default().chars().count().to_string(),
            },
            _ => String::new(),
        })
    }

    /// Returns the value of an expression with a default, such as `${NAME:-text}`.
    fn expand_default(&mut self, expression: &ParameterExpr, unset: UnsetExpansion) -> Flow<String> {
        use ParameterExpr as Expr;
        let is_missing = |value: &Option<String>, test: &ParameterTestType| match test {
            ParameterTestType::Unset => value.is_none(),
            ParameterTestType::UnsetOrNull => value.as_deref().is_none_or(str::is_empty),
        };
        Ok(match expression {
            Expr::UseDefaultValues {
                parameter,
                test_type,
                default_value,
                ..
            } => {
                let value = self.value(parameter);
                match is_missing(&value, test_type) {
                    true => self.text(default_value.as_deref().unwrap_or_default(), unset)?,
                    false => value.unwrap_or_default(),
                }
            }
            Expr::AssignDefaultValues {
                parameter,
                test_type,
                default_value,
                ..
            } => {
                let value = self.value(parameter);
                if !is_missing(&value, test_type) {
                    return Ok(value.unwrap_or_default());
                }
                let value = self.text(default_value.as_deref().unwrap_or_default(), unset)?;
                if let Parameter::Named(name) = parameter {
                    self.shell.variables.insert(name.clone(), value.clone());
                }
                value
            }
            Expr::IndicateErrorIfNullOrUnset {
                parameter,
                test_type,
                error_message,
                ..
            } => {
                let value = self.value(parameter);
                if is_missing(&value, test_type) {
                    let message = error_message.as_deref().unwrap_or("it has no value");
                    return Err(refused(format!("{parameter}: {message}")));
                }
                value.unwrap_or_default()
            }
            Expr::UseAlternativeValue {
                parameter,
                test_type,
                alternative_value,
                ..
            } => match is_missing(&self.value(parameter), test_type) {
                true => String::new(),
                false => self.text(alternative_value.as_deref().unwrap_or_default(), unset)?,
            },
            _ => String::new(),
        })
    }

    /// Returns the value of an expression that cuts or replaces a part of a variable.
    fn expand_substitution(&mut self, expression: &ParameterExpr) -> Flow<String> {
        use ParameterExpr as Expr;
        let (parameter, pattern, is_suffix, is_longest) = match expression {
            Expr::RemoveSmallestSuffixPattern { parameter, pattern, .. } => (parameter, pattern, true, false),
            Expr::RemoveLargestSuffixPattern { parameter, pattern, .. } => (parameter, pattern, true, true),
            Expr::RemoveSmallestPrefixPattern { parameter, pattern, .. } => (parameter, pattern, false, false),
            Expr::RemoveLargestPrefixPattern { parameter, pattern, .. } => (parameter, pattern, false, true),
            Expr::Substring {
                parameter,
                offset,
                length,
                ..
            } => {
                let letters: Vec<char> = self.value(parameter).unwrap_or_default().chars().collect();
                let (first, count) = (self.number(offset)?, length.as_ref().map(|length| self.number(length)));
                let first = match usize::try_from(first) {
                    Ok(first) => first.min(letters.len()),
                    Err(_) => letters.len().saturating_sub(first.unsigned_abs() as usize),
                };
                let count = count.transpose()?.map_or(usize::MAX, |count| count.max(0) as usize);
                return Ok(letters[first..].iter().take(count).collect());
            }
            Expr::ReplaceSubstring {
                parameter,
                pattern,
                replacement,
                match_kind,
                ..
            } => {
                let value = self.value(parameter).unwrap_or_default();
                let pattern = self.text(pattern, UnsetExpansion::Nothing)?;
                let replacement = self.text(replacement.as_deref().unwrap_or_default(), UnsetExpansion::Nothing)?;
                return Ok(match match_kind {
                    SubstringMatchKind::Anywhere => value.replace(&pattern, &replacement),
                    _ => value.replacen(&pattern, &replacement, 1),
                });
            }
            _ => return Err(refused("this form of `${...}` is not modelled".to_owned())),
        };
        let value = self.value(parameter).unwrap_or_default();
        let pattern = self.text(pattern.as_deref().unwrap_or_default(), UnsetExpansion::Nothing)?;
        strip_pattern(&value, &pattern, is_suffix, is_longest).map_err(refused)
    }
}

/// Returns true for the content of `"$@"`.
fn is_all_arguments(pieces: &[WordPieceWithSource]) -> bool {
    let all = Parameter::Special(SpecialParameter::AllPositionalParameters { concatenate: false }).to_string();
    match pieces {
        [only] => match &only.piece {
            WordPiece::ParameterExpansion(ParameterExpr::Parameter { parameter, .. }) => parameter.to_string() == all,
            _ => false,
        },
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn braces_expand_to_words() {
        assert_eq!(braces("a{1..3}"), Ok(["a1", "a2", "a3"].map(str::to_owned).to_vec()));
        assert_eq!(braces("{x,y}{1,2}").map(|words| words.len()), Ok(4));
        assert_eq!(braces("{\"a\": 1}"), Ok(vec!["{\"a\": 1}".to_owned()]));
        assert!(braces("{1..900000}").is_err());
    }

    #[test]
    fn patterns_remove_ends_of_values() {
        assert_eq!(strip_pattern("a.b.c", ".*", true, false), Ok("a.b".to_owned()));
        assert_eq!(strip_pattern("a.b.c", ".*", true, true), Ok("a".to_owned()));
        assert_eq!(strip_pattern("a/b/c", "*/", false, true), Ok("c".to_owned()));
        assert_eq!(strip_pattern("a/b/c", "*/", false, false), Ok("b/c".to_owned()));
    }
}
