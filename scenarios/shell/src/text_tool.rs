//! The arguments, the input and the output of a text tool.

/// Maximum flags of a call.
const FLAGS_MAX: usize = 100;

/// The output of a text tool.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct FilterOutput {
    pub(super) text: String,
    pub(super) status: u8,
}

impl FilterOutput {
    pub(super) fn lines<T: AsRef<str>>(lines: impl IntoIterator<Item = T>) -> Self {
        Self {
            text: text_of(lines),
            status: 0,
        }
    }
}

/// Returns a text in which each line ends with a line feed.
pub(super) fn text_of<T: AsRef<str>>(lines: impl IntoIterator<Item = T>) -> String {
    lines.into_iter().map(|line| line.as_ref().to_owned() + "\n").collect()
}

/// The words of a call: flags with their values, and the others.
pub(super) struct Call<'a> {
    pub(super) program: &'a str,
    pub(super) flags: Vec<(char, Option<&'a str>)>,
    pub(super) others: Vec<&'a str>,
}

impl<'a> Call<'a> {
    /// Splits the arguments. The letters of `with_value` are flags with a value, those of `alone` have none.
    pub(super) fn of(program: &'a str, args: &'a [String], alone: &str, with_value: &str) -> Result<Self, String> {
        let (mut flags, mut others) = (Vec::new(), Vec::new());
        let mut args = args.iter().map(String::as_str);
        while let Some(word) = args.next() {
            let Some(letters) = word.strip_prefix('-').filter(|letters| !letters.is_empty()) else {
                others.push(word);
                continue;
            };
            if letters.starts_with("-color") {
                continue;
            }
            if letters.chars().all(|letter| letter.is_ascii_digit()) && with_value.contains('n') {
                flags.push(('n', Some(letters)));
                continue;
            }
            for (at, letter) in letters.char_indices() {
                if alone.contains(letter) {
                    flags.push((letter, None));
                } else if with_value.contains(letter) {
                    let rest = &letters[at + letter.len_utf8()..];
                    let value = if rest.is_empty() { args.next() } else { Some(rest) };
                    flags.push((letter, value));
                    break;
                } else {
                    return Err(format!("{program} {word} is not modelled"));
                }
            }
        }
        // The tools look up their flags for each line.
        if flags.len() > FLAGS_MAX {
            return Err(format!("{program} takes at most {FLAGS_MAX} flags"));
        }
        Ok(Self { program, flags, others })
    }

    pub(super) fn has(&self, letter: char) -> bool {
        self.flags.iter().any(|(flag, _)| *flag == letter)
    }

    pub(super) fn value(&self, letter: char) -> Option<&'a str> {
        self.flags
            .iter()
            .find_map(|(flag, value)| value.filter(|_| *flag == letter))
    }

    pub(super) fn number(&self, letter: char, default: usize) -> Result<usize, String> {
        let value = self.value(letter).map(|value| value.trim_start_matches('+').parse());
        let number = value
            .transpose()
            .map_err(|_| format!("{} -{letter} needs a number", self.program))?;
        Ok(number.unwrap_or(default))
    }
}

/// Reads a file, or the standard input for `None`.
pub(super) type Read<'r> = dyn Fn(Option<&str>) -> Result<String, String> + 'r;

/// Returns the content of all files, or the standard input.
pub(super) fn input(files: &[&str], read: &Read<'_>) -> Result<String, String> {
    match files {
        [] => read(None),
        files => files.iter().map(|file| read(Some(file))).collect(),
    }
}

/// Converts a basic regular expression of `grep` and `sed`, in which `\|`, `\(` and `\+` are operators, to an extended one.
pub(super) fn to_extended_regex(pattern: &str) -> String {
    let (mut converted, mut letters) = (String::new(), pattern.chars());
    while let Some(letter) = letters.next() {
        match letter {
            '\\' => match letters.next() {
                Some(next @ ('|' | '(' | ')' | '+' | '?' | '{' | '}')) => converted.push(next),
                Some(next) => converted.extend(['\\', next]),
                None => converted.push_str("\\\\"),
            },
            '|' | '(' | ')' | '+' | '?' | '{' | '}' => converted.extend(['\\', letter]),
            _ => converted.push(letter),
        }
    }
    converted
}
