//! The values of an outline, and the flaws of its brackets.

use std::ops::Range;

/// Maximum nesting of brackets. A scenario needs seven levels.
pub const DEPTH_MAX: usize = 64;

/// A value with its place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// All bytes of the value, including a name before its bracket.
    pub span: Range<usize>,
    /// The kind of value.
    pub shape: Shape,
}

/// The kind of value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shape {
    /// A word, number or text.
    Scalar,
    /// A bracket with its elements, possibly with a name before it.
    Group {
        /// The name. May be empty.
        name: Range<usize>,
        /// The kind of bracket.
        bracket: Bracket,
        /// The elements of the bracket.
        items: Vec<Item>,
    },
}

/// Kinds of brackets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bracket {
    /// `(` `)`
    Round,
    /// `[` `]`
    Square,
    /// `{` `}`
    Curly,
}

impl Bracket {
    pub(super) fn opened_by(byte: u8) -> Option<Bracket> {
        match byte {
            b'(' => Some(Bracket::Round),
            b'[' => Some(Bracket::Square),
            b'{' => Some(Bracket::Curly),
            _ => None,
        }
    }

    pub(super) fn closed_by(byte: u8) -> Option<Bracket> {
        match byte {
            b')' => Some(Bracket::Round),
            b']' => Some(Bracket::Square),
            b'}' => Some(Bracket::Curly),
            _ => None,
        }
    }
}

/// An element of a bracket: a value, or a value with its key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    /// Bytes of the key, quotes included.
    pub key: Option<Range<usize>>,
    pub value: Node,
    /// Offset of the comma after the element.
    pub comma: Option<usize>,
}

impl Node {
    /// Returns the bytes to mark for a value: its name if it has one, otherwise the whole value.
    pub fn head(&self) -> Range<usize> {
        match &self.shape {
            Shape::Group { name, .. } if !name.is_empty() => name.clone(),
            Shape::Group { .. } | Shape::Scalar => self.span.clone(),
        }
    }
}

impl Item {
    /// Returns all bytes of the element without its comma.
    pub fn span(&self) -> Range<usize> {
        self.key.as_ref().map_or(self.value.span.start, |key| key.start)..self.value.span.end
    }
}

/// Reasons why brackets, commas or quotes do not match.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Flaw {
    /// The comma between two values is missing. The text can still be understood.
    MissingComma {
        /// Bytes of the first value.
        after: Range<usize>,
        /// Bytes of the word after the missing comma.
        before: Range<usize>,
    },
    /// The text ends inside a bracket.
    Unclosed {
        /// Offset of the innermost open bracket.
        open: usize,
        /// Number of brackets that are open at the end.
        count: usize,
    },
    /// A bracket is closed by one of another kind.
    Mismatch {
        /// Offset of the opening bracket.
        open: usize,
        /// Offset of the closing one.
        close: usize,
    },
    /// The text ends inside quotes.
    UnclosedText {
        /// Offset of the opening quote.
        open: usize,
    },
    /// The text ends inside `/* */`.
    UnclosedComment {
        /// Offset of the `/*`.
        open: usize,
    },
    /// Something follows after the end of the value.
    Trailing {
        /// Bytes of the first word that follows.
        span: Range<usize>,
    },
    /// A value was expected.
    NoValue {
        /// Bytes that are there instead.
        span: Range<usize>,
    },
    /// Brackets are nested too deeply.
    TooDeep {
        /// Offset of the first bracket beyond the limit.
        open: usize,
    },
}
