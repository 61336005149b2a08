//! Replaces aliases and `xargs` by the commands that they stand for.

use sim_text::input::quote::quoted;

use super::budget::STEP;
use super::script::{Flow, Script, refused};

impl Script<'_> {
    /// Runs an alias with these arguments. Returns false if the name is none. Within its own text, the name is no alias.
    pub(super) fn call_alias(&mut self, name: &str, args: &[String]) -> Flow<bool> {
        let Some(text) = self.shell.aliases.remove(name) else {
            return Ok(false);
        };
        let args: Vec<String> = args.iter().map(|word| quoted(word)).collect();
        let result = self.run(&format!("{text} {}", args.join(" ")));
        self.shell.aliases.insert(name.to_owned(), text);
        result.map(|()| true)
    }

    /// Runs a program that runs other commands. Returns false if it is none.
    pub(super) fn launch(&mut self, name: &str, args: &[String], comment: &str) -> Flow<bool> {
        match name {
            "xargs" => self.xargs(args, comment)?,
            "pkill" | "killall" => self.signal_matching(args)?,
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// `xargs COMMAND` appends the words of its input. `-n 1` and `-I {}` run the command for each word or line.
    fn xargs(&mut self, mut args: &[String], comment: &str) -> Flow<()> {
        let (mut mark, mut most) = (None, usize::MAX);
        while let [flag, rest @ ..] = args
            && flag.starts_with('-')
        {
            args = rest;
            if flag == "-r" {
                continue;
            }
            let (name, mut value) = flag.split_at_checked(2).unwrap_or_default();
            if let ("", [next, rest @ ..]) = (value, args) {
                (value, args) = (next, rest);
            }
            match (name, value.parse()) {
                ("-I", _) => mark = Some(value),
                ("-n", Ok(count @ 1..)) => most = count,
                _ => return Err(refused(format!("xargs {flag} is not modelled: -n and -I are"))),
            }
        }
        let text = self.read_all().unwrap_or_default();
        let program = if args.is_empty() { &["echo".to_owned()] } else { args };
        self.budget.scan(&text)?;
        if let Some(mark) = mark {
            return text.lines().try_for_each(|line| {
                self.budget.spend(STEP)?;
                let with_line = |word: &String| self.budget.replace(word, mark, line.trim(), usize::MAX);
                let words: Result<Vec<String>, String> = program.iter().map(with_line).collect();
                self.program(words?, comment)
            });
        }
        let count = text.split_whitespace().count();
        self.budget.words(count)?;
        self.budget.spend(count * 32)?;
        let words: Vec<String> = text.split_whitespace().map(str::to_owned).collect();
        words.chunks(most).try_for_each(|more| {
            self.budget.spend(STEP)?;
            self.program([program, more].concat(), comment)
        })
    }
}
