//! Reads a file of steps: its header, its lines, and what it expects.

use std::cell::RefCell;
use std::path::Path;

use models::terms::faults::Fault;
use sim_formats::build::names;
use sim_formats::scenario::event::AdminCommand;
use sim_formats::scenario::load;
use sim_formats::scenario::schema::{NodeId, Scenario};
use sim_text::input::diagnostic::{Diagnostic, Kind, Place, Severity, SourceLine};

use crate::grammar::{Cast, Story, Word, words};
use crate::header::{Cluster, Header, PHRASES};
use crate::nearest::nearest;
use crate::pattern::{Clause, Condition, Event, Pattern};

/// The ending of the name of such a file.
pub const ENDING: &str = ".steps";
/// The length of the beginning that shows the kind of a file.
const START_BYTES: usize = 4096;
const LINES_MAX: usize = 200;
const HEADER_LINES_MAX: usize = 200;
/// A file with more unknown lines is probably no file of steps, and each one costs a search for similar sentences.
const UNKNOWN_LINES_MAX: usize = 20;
const WORDS_MAX: usize = 60;
/// The limit for a file without gaps, which needs no search.
pub const EXACT_LINES_MAX: usize = 2_000;
const CLAUSES_PER_LINE: usize = 2;

/// Returns the built-in scenario with a name.
pub type Scenarios<'s> = &'s dyn Fn(&str) -> Option<Scenario>;

/// A file of steps.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Steps {
    /// The cluster of the header. Its fault budget is for a search that continues the steps, and does not limit them.
    pub scenario: Scenario,
    /// The release as the header names it.
    pub release: Option<String>,
    /// The version of Kafka whose own classes take these steps. With one, the lines have no gaps.
    pub classes: Option<String>,
    /// The known defects whose fixes those classes get.
    pub fixes: Vec<String>,
    /// Whether the header describes the cluster itself, and not by a scenario.
    pub is_plain: bool,
    /// The names of nodes, such as A and B, with their ids.
    pub node_names: Vec<(String, NodeId)>,
    /// The steps, and then the expectations that are searched for like steps.
    pub lines: Vec<Line>,
    pub(crate) file: String,
    pub(crate) clauses: Vec<Clause>,
    /// The records that only a gap before a lag timeout may write.
    pub(crate) spare_records: Vec<String>,
    pub(crate) denial: Option<Denial>,
}

/// A step or an expectation.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Line {
    /// Its number in the list, or its place if the list has no numbers. An expectation has none.
    pub number: Option<u32>,
    /// Its sentence.
    pub text: String,
    /// Its line in the file, from 1.
    pub row: u32,
}

/// The expectation that a line cannot happen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Denial {
    /// The index of that line.
    pub(crate) line: usize,
    /// Whether its request must get an error.
    pub(crate) is_refusal: bool,
    pub(crate) error: Option<String>,
    pub(crate) text: String,
}

impl Line {
    /// Returns `line 6`, or `the expectation`.
    pub fn name(&self) -> String {
        self.number
            .map_or_else(|| "the expectation".to_owned(), |number| format!("line {number}"))
    }
}

impl Steps {
    /// Returns true if a file is meant as steps: by its name, or because a header is followed by a numbered line or an expectation.
    pub fn is_one(file: &str, text: &str) -> bool {
        let start = (0..=START_BYTES).rev().find_map(|length| text.get(..length));
        let rows = rows(start.unwrap_or_default());
        let is_header = |row: &Row| match row.text.to_lowercase().split_once(' ') {
            Some(("scenario", rest)) if rest.starts_with('(') => true,
            // Notes can begin with "Kafka notes".
            Some(("kafka", release)) if !release.contains(char::is_numeric) => false,
            Some(("kafka" | "scenario", _)) => Header::default().with(&words(&row.text)).is_some(),
            Some(_) | None => Header::default()
                .with(&words(&row.text))
                .is_some_and(|own| own.classes.is_some()),
        };
        let is_step = |row: &Row| label(&row.text).0.is_some() || expectation(&row.text).is_some();
        file.to_lowercase().ends_with(ENDING) || rows.first().is_some_and(is_header) && rows.iter().any(is_step)
    }

    /// Reads the text of a file. A scenario that the header names by a path is relative to `file`.
    ///
    /// # Errors
    /// Returns the lines that are not understood, or the problems of the cluster.
    pub fn parse(file: &str, text: &str, scenarios: Scenarios<'_>) -> Result<Self, Vec<Diagnostic>> {
        let reader = Reader { file, scenarios };
        let rows = rows(text);
        let (header, given, count) = reader.header(&rows)?;
        let cluster = header.cluster(&stem(file), given);
        let mut cluster = cluster.map_err(|why| reader.problem(rows.first(), why))?;
        let lines_max = if header.classes.is_some() {
            EXACT_LINES_MAX
        } else {
            LINES_MAX
        };
        let mut unknown = Vec::new();
        let read = reader.lines(&cluster, &rows[count..], lines_max, &mut unknown);
        if !unknown.is_empty() {
            return Err([unknown, read.err().unwrap_or_default()].concat());
        }
        let (story, lines, denial) = read?;
        let spare_records = cluster.add_clients(&story.clauses, story.last_record);
        let mut steps = Self {
            release: header.release.clone(),
            classes: header.classes.clone(),
            fixes: header.fixes.clone(),
            is_plain: header.scenario.is_none(),
            node_names: cluster.named_nodes(&header),
            scenario: cluster.scenario,
            lines,
            file: file.to_owned(),
            clauses: story.clauses,
            spare_records,
            denial,
        };
        steps.let_expectations_observe();
        // Each command of the scenario's list happens at most once.
        for command in steps.commands() {
            let listed = &mut steps.scenario.faults.admin;
            if let Some(at) = listed.iter().position(|own| *own == command) {
                listed.remove(at);
            }
        }
        steps.check(&steps.scenario)?;
        Ok(steps)
    }

    /// Returns the sentences of the expectations.
    pub fn expectations(&self) -> Vec<&str> {
        let searched = self.lines.iter().filter(|line| line.number.is_none());
        let denial = self.denial.iter().map(|denial| denial.text.as_str());
        searched.map(|line| line.text.as_str()).chain(denial).collect()
    }

    /// Returns the meaning of the lines, for a caller that takes the steps itself.
    pub fn clauses(&self) -> &[Clause] {
        &self.clauses
    }

    /// Returns the commands of operators in the lines.
    pub fn commands(&self) -> Vec<AdminCommand> {
        let commands = self.clauses.iter().filter_map(|clause| match clause.event()? {
            Event::Command(command) => Some(command.clone()),
            _ => None,
        });
        commands.collect()
    }

    /// Returns the kinds of faults that the lines give to single files and log directories, and their rolls of segments.
    pub fn disk_faults(&self) -> Vec<Fault> {
        let faults = self.clauses.iter().filter_map(Clause::event).flat_map(Event::faults);
        let is_of_disk = |fault: &Fault| Fault::OF_FILES.contains(fault) || *fault == Fault::Roll;
        faults.copied().filter(is_of_disk).collect()
    }

    /// Returns the properties that a line expects to be violated.
    pub fn properties(&self) -> Vec<String> {
        let mut names = Vec::new();
        for clause in &self.clauses {
            if let Pattern::Condition(Condition::IsViolated(name)) = clause.pattern
                && !names.iter().any(|known| known == name)
            {
                names.push(name.to_owned());
            }
        }
        names
    }

    /// Checks a scenario together with the commands of the lines.
    ///
    /// # Errors
    /// Returns the errors of that scenario.
    pub fn check(&self, scenario: &Scenario) -> Result<(), Vec<Diagnostic>> {
        let mut whole = scenario.clone();
        whole.faults.admin.extend(self.commands());
        let problems = load::check(&whole, &names()).into_iter();
        let errors: Vec<Diagnostic> = problems.filter(|problem| problem.severity == Severity::Error).collect();
        match errors.is_empty() {
            true => Ok(()),
            false => Err(errors.into_iter().map(|problem| problem.in_file(&self.file)).collect()),
        }
    }

    /// Returns an error about one of the lines.
    pub fn problem(&self, line: usize, kind: Kind, message: String) -> Diagnostic {
        let Line { text, row, .. } = &self.lines[line];
        placed(Diagnostic::error(kind, message).in_file(&self.file), *row, text)
    }
}

/// A line of the file that is neither empty nor a comment.
#[derive(Clone, Debug)]
struct Row {
    number: u32,
    text: String,
}

fn rows(text: &str) -> Vec<Row> {
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let rows = (1..).zip(text.lines()).filter_map(|(number, line)| {
        let line = line.split(" #").next().unwrap_or(line).trim();
        let is_comment =
            line.is_empty() || line.starts_with(['#']) || line.starts_with("//") || line.starts_with("```");
        (!is_comment).then(|| Row {
            number,
            text: line.to_owned(),
        })
    });
    rows.collect()
}

/// Splits `3. text`, `3) text`, `Step 3: text`, `T3: text` or `- text` into its number and its text.
fn label(line: &str) -> (Option<u32>, &str) {
    if let Some(text) = line
        .strip_prefix(['-', '*', '•', '–'])
        .filter(|text| text.starts_with(char::is_whitespace))
    {
        return (None, text.trim());
    }
    let is_prefix = |prefix: &&str| {
        line.get(..prefix.len())
            .is_some_and(|start| start.eq_ignore_ascii_case(prefix))
    };
    let numbered = &line[["step ", "t", "("].into_iter().find(is_prefix).map_or(0, str::len)..];
    let rest = numbered.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let number = numbered[..numbered.len() - rest.len()].parse().ok();
    // `sim replay` has two spaces behind a number, and "3 records are written" has one.
    match (
        number,
        rest.strip_prefix(['.', ')', ':', '\t']).or(rest.strip_prefix("  ")),
    ) {
        (Some(number), Some(text)) => (Some(number), text.trim()),
        _ => (None, line),
    }
}

/// Returns the name of a scenario that is made of this file.
fn stem(file: &str) -> String {
    let stem = Path::new(file)
        .file_stem()
        .and_then(|stem| stem.to_str())
        .unwrap_or_default();
    let is_legal = |letter: &char| letter.is_ascii_alphanumeric() || "-_.".contains(*letter);
    let name: String = stem.to_lowercase().chars().filter(is_legal).take(60).collect();
    match name.trim_start_matches(['-', '_', '.']) {
        "" => "steps".to_owned(),
        name => name.to_owned(),
    }
}

fn placed(problem: Diagnostic, row: u32, text: &str) -> Diagnostic {
    let source = SourceLine {
        number: Some(row),
        text: text.chars().take(200).collect(),
        mark: None,
    };
    problem.at(Place { line: row, column: 1 }).show(source)
}

struct Reader<'r> {
    file: &'r str,
    scenarios: Scenarios<'r>,
}

impl Reader<'_> {
    /// Returns the header, the scenario that it names, and the number of its rows.
    fn header(&self, rows: &[Row]) -> Result<(Header, Option<Scenario>, usize), Vec<Diagnostic>> {
        let (mut header, mut given, mut count) = (Header::default(), None, 0);
        let mut phrase_rows = 0;
        while let Some(row) = rows.get(count) {
            let (first, rest) = row.text.split_once([' ', ':']).unwrap_or((&row.text, ""));
            let first = first.to_lowercase();
            if first == "scenario" && rest.trim_start().starts_with('(') {
                let (scenario, length) = self.inline_scenario(&rows[count..])?;
                (header.scenario, given) = (Some(scenario.name.clone()), Some(scenario));
                count += length;
                continue;
            }
            match header.with(&self.words(row, &row.text)?) {
                Some(longer) => header = longer,
                None if ["kafka", "scenario"].contains(&first.as_str()) => {
                    let known: Vec<&str> = PHRASES.iter().map(|phrase| phrase.example).collect();
                    let help = format!(
                        "a header has these parts, with commas between them: `{}`",
                        known.join("`, `")
                    );
                    return Err(vec![
                        self.problem(Some(row), "this header is not understood")
                            .remove(0)
                            .help(help),
                    ]);
                }
                None => break,
            }
            count += 1;
            phrase_rows += 1;
            if phrase_rows > HEADER_LINES_MAX {
                return Err(self.problem(Some(row), format!("a header can have at most {HEADER_LINES_MAX} lines")));
            }
        }
        if let (Some(name), None) = (&header.scenario, &given) {
            given = Some(self.named_scenario(name, rows.first())?);
        }
        Ok((header, given, count))
    }

    /// Reads `scenario (...)`, and returns the number of its rows.
    fn inline_scenario(&self, rows: &[Row]) -> Result<(Scenario, usize), Vec<Diagnostic>> {
        let (mut text, mut depth, mut last) = (String::new(), 0_i64, 1);
        for (count, row) in rows.iter().enumerate() {
            // Empty lines keep the positions in the errors of the scenario right.
            text += &"\n".repeat((row.number - last) as usize);
            last = row.number;
            let start = row.text.find('(').filter(|_| count == 0).unwrap_or(0);
            text += &(" ".repeat(start) + &row.text[start..]);
            let code = row.text.split('"').step_by(2).flat_map(str::chars);
            depth += code
                .map(|letter| i64::from(letter == '(') - i64::from(letter == ')'))
                .sum::<i64>();
            if depth <= 0 {
                return Ok((load::load(self.file, text.as_bytes(), &names())?.scenario, count + 1));
            }
        }
        Err(self.problem(rows.first(), "the parenthesis of this scenario is never closed"))
    }

    fn named_scenario(&self, name: &str, row: Option<&Row>) -> Result<Scenario, Vec<Diagnostic>> {
        let path = Path::new(self.file).with_file_name(name);
        if path.is_file() {
            return Ok(load::load_file(&path, &names())?.scenario);
        }
        let builtin = (self.scenarios)(&name.to_lowercase());
        builtin.ok_or_else(|| self.problem(row, format!("there is no file and no scenario `{name}`")))
    }

    /// Reads the steps and expectations. It goes on past a line that no sentence fits, and adds that to `unknown`.
    fn lines(
        &self,
        cluster: &Cluster,
        rows: &[Row],
        lines_max: usize,
        unknown: &mut Vec<Diagnostic>,
    ) -> Result<(Story, Vec<Line>, Option<Denial>), Vec<Diagnostic>> {
        let mut cast = Cast {
            scenario: &cluster.scenario,
            aliases: &cluster.aliases,
            labels: Vec::new(),
            hint: RefCell::default(),
        };
        let (mut story, mut lines, mut denial) = (Story::default(), Vec::<Line>::new(), None);
        for row in rows {
            let (label, text) = label(&row.text);
            let expectation = expectation(text);
            let text = expectation.unwrap_or(text);
            let words = self.words(row, text)?;
            let has_expectation = lines.last().is_some_and(|line| line.number.is_none());
            if denial.is_some() || has_expectation && expectation.is_none() {
                return Err(self.problem(Some(row), "this line stands behind the last expectation"));
            }
            if expectation.is_some() && words.first().is_some_and(|word| word.is("line") || word.is("step")) {
                denial = Some(self.denial(row, (text, &words), &lines)?);
                continue;
            }
            unknown.extend(self.clauses(row, &words, &cast, &mut story).err().unwrap_or_default());
            if unknown.len() >= UNKNOWN_LINES_MAX {
                return Err(self.problem(
                    None,
                    format!("reading has stopped after {UNKNOWN_LINES_MAX} unknown lines"),
                ));
            }
            // Markdown numbers a list by itself, so all its items may have the same number.
            let next = lines
                .last()
                .and_then(|line| line.number)
                .map_or(1, |last| last.saturating_add(1));
            let number = label.filter(|label| lines.is_empty() || *label >= next).unwrap_or(next);
            let number = expectation.is_none().then_some(number);
            cast.labels.push(number);
            lines.push(Line {
                number,
                text: text.to_owned(),
                row: row.number,
            });
            let clauses_max = CLAUSES_PER_LINE * lines_max;
            if lines.len() > lines_max || story.clauses.len() > clauses_max {
                let message = format!(
                    "a file can have at most {lines_max} lines, with {clauses_max} events and conditions in all"
                );
                return Err(self.problem(Some(row), message));
            }
        }
        match lines.is_empty() {
            true => Err(self.problem(None, "this file has no steps")),
            false => Ok((story, lines, denial)),
        }
    }

    fn clauses(&self, row: &Row, words: &[Word], cast: &Cast<'_>, story: &mut Story) -> Result<(), Vec<Diagnostic>> {
        cast.hint.take();
        let Err(position) = story.read(cast, words) else {
            return Ok(());
        };
        if let Some(hint) = cast.hint.take() {
            return Err(self.problem(Some(row), hint));
        }
        let unknown = &words[position..];
        let message = match unknown.first() {
            Some(first) if position > 0 => format!("no known sentence fits this line from `{}` on", first.text),
            Some(_) | None => "no known sentence fits this line".to_owned(),
        };
        let help = format!("the nearest ones are `{}`", nearest(unknown, 3).join("`, `"));
        let problem = self.problem(Some(row), message).remove(0).help(help);
        Err(vec![problem.note("docs/sentences.md lists all sentences")])
    }

    /// Reads `line 6 is refused with INELIGIBLE_REPLICA` or `line 6 is impossible`.
    fn denial(&self, row: &Row, (text, words): (&str, &[Word]), lines: &[Line]) -> Result<Denial, Vec<Diagnostic>> {
        let words: Vec<&str> = words
            .iter()
            .map(|word| word.lower.as_str())
            .filter(|word| *word != ".")
            .collect();
        let (number, is_refusal, error) = match words[1..] {
            [number, "is", "impossible"] => (number, false, None),
            [number, "is", "refused" | "rejected"] => (number, true, None),
            [number, "is", "refused" | "rejected", "with" | ":", error] => (number, true, Some(error.to_uppercase())),
            _ => {
                return Err(self.problem(
                    Some(row),
                    "write `expect: line 6 is refused`, or `expect: line 6 is impossible`",
                ));
            }
        };
        if lines.iter().any(|line| line.number.is_none()) {
            return Err(self.problem(Some(row), "no other expectation can be met if a line does not happen"));
        }
        let line = lines
            .iter()
            .position(|line| line.number.is_some() && line.number == number.parse().ok());
        let line = line.ok_or_else(|| self.problem(Some(row), format!("there is no line {number}")))?;
        Ok(Denial {
            line,
            is_refusal,
            error,
            text: text.to_owned(),
        })
    }

    fn words(&self, row: &Row, text: &str) -> Result<Vec<Word>, Vec<Diagnostic>> {
        let words = words(text);
        match words.len() {
            0 => Err(self.problem(Some(row), "this line has no sentence")),
            1..=WORDS_MAX if words.iter().all(|word| word.text.len() < 1000) => Ok(words),
            _ => Err(self.problem(
                Some(row),
                format!("a line can have at most {WORDS_MAX} words of a usual length"),
            )),
        }
    }

    fn problem(&self, row: Option<&Row>, message: impl Into<String>) -> Vec<Diagnostic> {
        let problem = Diagnostic::error(Kind::Trace, message.into()).in_file(self.file);
        vec![match row {
            Some(row) => placed(problem, row.number, &row.text),
            None => problem,
        }]
    }
}

/// Returns the sentence behind `expect:`.
fn expectation(text: &str) -> Option<&str> {
    let (first, rest) = text.split_once([':', ' '])?;
    let is_expectation = ["expect", "expected"]
        .iter()
        .any(|word| first.eq_ignore_ascii_case(word));
    is_expectation.then(|| rest.trim_start_matches([':', ' ']).trim())
}
