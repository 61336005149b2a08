//! A program with its arguments and its input, after a shell has split the line.

use std::fmt;
use std::str::FromStr;

use sim_core::Span;
use sim_text::input::quote::quoted;

/// A program with its arguments and its input.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Words {
    /// The program without its folder and without `.sh` or `.bat`, such as `kafka-topics`.
    pub program: String,
    /// The arguments without quotes.
    pub args: Vec<String>,
    /// Files and lines of standard input.
    pub inputs: Vec<Input>,
    /// Whether `&` follows the command.
    pub is_background: bool,
}

/// Input of a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// A file that the arguments name.
    File {
        /// The name in the arguments.
        name: String,
        /// The text of the file.
        content: String,
    },
    /// A line of its standard input.
    Line(String),
}

/// Returns the name of a program without its folder and without `.sh` or `.bat`.
pub fn program_name(path: &str) -> &str {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    let scripts = [".sh", ".bat", ".cmd"].iter().find_map(|end| name.strip_suffix(end));
    scripts.unwrap_or(name)
}

impl Words {
    /// Returns a command without input.
    pub fn new(program: &str, args: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self {
            program: program_name(program).to_owned(),
            args: args.into_iter().map(Into::into).collect(),
            ..Self::default()
        }
    }

    /// Adds a flag with its value.
    #[must_use]
    pub fn with(self, flag: &str, value: impl ToString) -> Self {
        self.with_some(flag, Some(value))
    }

    /// Adds a flag, if it has a value.
    #[must_use]
    pub fn with_some(mut self, flag: &str, value: Option<impl ToString>) -> Self {
        self.args
            .extend(value.into_iter().flat_map(|value| [flag.to_owned(), value.to_string()]));
        self
    }

    /// Adds a flag that names a file, with the content of that file.
    #[must_use]
    pub fn with_file(mut self, flag: &str, name: &str, content: String) -> Self {
        self.args.extend([flag.to_owned(), name.to_owned()]);
        let name = name.to_owned();
        self.inputs.push(Input::File { name, content });
        self
    }

    /// Returns the value after a flag, such as `--topic`.
    pub fn flag(&self, name: &str) -> Option<&str> {
        self.flags(name).first().copied()
    }

    /// Returns all values of a flag that may be repeated.
    pub fn flags(&self, name: &str) -> Vec<&str> {
        let pairs = self.args.windows(2).filter(|pair| pair[0] == name);
        pairs.map(|pair| pair[1].as_str()).collect()
    }

    /// Returns true if a word is among the arguments.
    pub fn has(&self, word: &str) -> bool {
        self.args.iter().any(|arg| arg == word)
    }

    /// Returns the content of a file among the inputs.
    pub fn file(&self, wanted: &str) -> Option<&str> {
        self.inputs.iter().find_map(|input| match input {
            Input::File { name, content } if name == wanted => Some(content.as_str()),
            Input::File { .. } | Input::Line(_) => None,
        })
    }

    /// Returns the lines of standard input.
    pub fn lines(&self) -> impl Iterator<Item = &str> {
        self.inputs.iter().filter_map(|input| match input {
            Input::Line(line) => Some(line.as_str()),
            Input::File { .. } => None,
        })
    }

    /// Adds a line of input. It belongs to a file if it begins with a name among the arguments, as in `plan.json: {}`.
    pub fn read(&mut self, line: &str) {
        let is_file = |(name, _): &(&str, &str)| name.contains('.') && self.has(name);
        match (line.split_once(": ").filter(is_file), self.inputs.last_mut()) {
            (Some((file, text)), Some(Input::File { name, content })) if name == file => {
                content.extend(["\n", text]);
            }
            (Some((name, text)), _) => self.inputs.push(Input::File {
                name: name.to_owned(),
                content: text.to_owned(),
            }),
            (None, _) => self.inputs.push(Input::Line(line.to_owned())),
        }
    }

    /// Returns the line without its input.
    pub fn line(&self) -> String {
        let args = self.args.iter().map(|arg| quoted(arg));
        let end = self.is_background.then(|| "&".to_owned());
        let words: Vec<String> = [self.program.clone()].into_iter().chain(args).chain(end).collect();
        words.join(" ")
    }

    /// Returns the lines for a real shell: they write the files of a tool, and send its input through a pipe.
    /// `servers` is a word of that shell, such as `"$BOOT"`.
    pub fn script(&self, servers: &str) -> String {
        let files = self.inputs.iter().filter_map(|input| match input {
            Input::File { name, content } => Some(format!("echo {} > {}\n", quoted(content), quoted(name))),
            Input::Line(_) => None,
        });
        let lines: Vec<String> = self.lines().map(quoted).collect();
        let pipe = (!lines.is_empty()).then(|| format!("printf '%s\\n' {} | ", lines.join(" ")));
        let line = self.line().replacen(
            &self.program,
            &format!("{}.sh --bootstrap-server {servers}", self.program),
            1,
        );
        files.chain(pipe).chain([line]).collect()
    }
}

impl FromStr for Words {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let joined = text.trim_start().replace("\\\n", " ");
        let mut lines = joined.lines();
        let first = lines.next().unwrap_or_default();
        let mut split = shlex::split(first).ok_or_else(|| format!("a quote in `{first}` is not closed"))?;
        let is_background = split.pop_if(|last| last == "&").is_some();
        let is_operator = |word: &&String| ["|", "||", "&&", ";", ">", ">>", "<"].contains(&word.as_str());
        if let Some(operator) = split.iter().find(is_operator)
            && first.contains(&format!(" {operator} "))
        {
            return Err(format!("`{operator}` in `{first}` is not modelled"));
        }
        let (program, args) = split.split_first().ok_or("there is no command")?;
        let mut words = Self {
            is_background,
            ..Self::new(program, args)
        };
        lines.for_each(|line| words.read(line));
        Ok(words)
    }
}

impl fmt::Display for Words {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.line())?;
        self.inputs.iter().try_for_each(|input| match input {
            Input::File { name, content } => content.split('\n').try_for_each(|line| write!(f, "\n{name}: {line}")),
            Input::Line(line) => write!(f, "\n{line}"),
        })
    }
}

/// Returns the sentence with the example of a program, if it is among these examples.
pub(super) fn usage(examples: &[(&str, &str)], program: &str) -> Option<String> {
    let is_named = |(example, _): &&(&str, &str)| example.split(' ').next() == Some(program);
    let (example, effect) = examples.iter().find(is_named)?;
    Some(format!("write {program} as in `{example}`: {effect}"))
}

/// Parses a time with the units of `sleep` or of scenario files. The default unit is seconds.
pub(super) fn time(word: &str) -> Option<Span> {
    let text = match word.chars().last()? {
        'm' => format!("{word}in"),
        digit if digit.is_ascii_digit() => format!("{word}s"),
        _ => word.to_owned(),
    };
    let time: sim_text::input::time_span::TimeSpan = text.parse().ok()?;
    Some(Span::from_us(time.micros()))
}
