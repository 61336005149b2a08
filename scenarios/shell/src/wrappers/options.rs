//! Separates the options of a wrapper from the words behind them.

/// The options at the beginning of some words.
#[derive(Default)]
pub(super) struct Options<'w>(Vec<(&'w str, &'w str)>);

impl<'w> Options<'w> {
    /// Reads options up to the first other word, and returns the words from there on.
    ///
    /// `switches` lists the options without a value. Each other option takes the next word, unless it has a `=`.
    pub(super) fn read(&mut self, mut words: &'w [String], switches: &str) -> &'w [String] {
        let is_switch = |flag: &str| switches.split(' ').any(|switch| switch == flag);
        while let [word, rest @ ..] = words
            && word.starts_with('-')
            && word != "--"
        {
            words = rest;
            // `-it` is several switches.
            let is_bundle = word.chars().skip(1).all(|letter| is_switch(&format!("-{letter}")));
            let is_attached = !word.starts_with("--") && word.len() > 2;
            match (word.split_once('='), rest) {
                (Some(pair), _) => self.0.push(pair),
                (None, [value, rest @ ..]) if !is_switch(word) && !is_bundle && !is_attached => {
                    self.0.push((word, value));
                    words = rest;
                }
                (None, _) => self.0.push((word, "true")),
            }
        }
        words
    }

    /// Reads options at any place before `--`. Returns the other words before it, and all words behind it.
    pub(super) fn read_all(&mut self, mut words: &'w [String], switches: &str) -> (Vec<&'w str>, &'w [String]) {
        let mut plain = Vec::new();
        loop {
            match self.read(words, switches) {
                [] => return (plain, &[]),
                [end, rest @ ..] if end == "--" => return (plain, rest),
                [word, rest @ ..] => {
                    plain.push(word.as_str());
                    words = rest;
                }
            }
        }
    }

    /// Returns the values of the options with one of these names.
    pub(super) fn values(&self, names: &[&str]) -> Vec<&'w str> {
        let named = self.0.iter().filter(|(name, _)| names.contains(name));
        named.map(|(_, value)| *value).collect()
    }

    /// Returns the last value of an option.
    pub(super) fn value(&self, names: &[&str]) -> Option<&'w str> {
        self.values(names).pop()
    }

    /// Returns true if a switch is on.
    pub(super) fn has(&self, name: &str) -> bool {
        self.value(&[name]) == Some("true")
    }

    /// Returns true if a switch of one letter is on, alone or as in `-itd`.
    pub(super) fn has_letter(&self, letter: char) -> bool {
        let is_short = |name: &str| !name.starts_with("--") && name.contains(letter);
        self.0.iter().any(|(name, value)| is_short(name) && *value == "true")
    }
}
