//! Plans: commands with the virtual times at which they run.

use std::str::FromStr;

use sim_core::Span;

use crate::Error;
use crate::arguments::parse_span;

/// Commands in the order of their times. Each line of its text has a time since the start, and a command.
///
/// ```
/// let plan: wire::Plan = "10s docker kill kafka1\n# a comment\n25s docker start kafka1".parse()?;
/// assert_eq!(plan.into_iter().count(), 2);
/// # Ok::<(), wire::Error>(())
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Plan(Vec<(Span, String)>);

impl FromStr for Plan {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self, Error> {
        let lines = (1..).zip(text.lines().map(str::trim));
        let commands = lines.filter(|(_, line)| !line.is_empty() && !line.starts_with('#'));
        let parsed = commands.map(|(number, line)| {
            let parts = line.split_once(char::is_whitespace);
            let (time, command) = parts.ok_or_else(|| Error(format!("line {number} needs a time and a command")))?;
            let time = parse_span(time).map_err(|why| Error(format!("line {number}: {why}")))?;
            Ok((time, command.trim().to_owned()))
        });
        let mut commands = parsed.collect::<Result<Vec<(Span, String)>, Error>>()?;
        commands.sort_by_key(|(time, _)| *time);
        Ok(Self(commands))
    }
}

impl IntoIterator for Plan {
    type Item = (Span, String);
    type IntoIter = std::vec::IntoIter<Self::Item>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_iter()
    }
}
