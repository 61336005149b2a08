//! Chooses between the two languages of a lab.

use super::schema::Words;

/// A language in which each text of a lab exists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Language {
    English,
    Korean,
}

impl Words {
    /// Returns the English or the Korean text.
    pub fn in_language(&self, language: Language) -> &str {
        match language {
            Language::English => &self.en,
            Language::Korean => &self.ko,
        }
    }
}
