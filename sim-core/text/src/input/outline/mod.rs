//! The outline of a RON text: the position of each value.
//! The outline needs no schema, so it also reads texts that the parser refuses, and reports the wrong bracket or comma.

mod reader;
mod tree;

use std::collections::BTreeSet;
use std::ops::Range;

use reader::Reader;
pub(crate) use reader::quoted_or_comment;

use crate::input::path::{Path, Segment};
pub use tree::{Bracket, DEPTH_MAX, Flaw, Item, Node, Shape};

/// The position of each value in a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outline {
    /// The whole value. `None` if a flaw ended the reading too early.
    pub root: Option<Node>,
    /// Flaws in the order of the text: missing commas, then at most one flaw that ended the reading.
    pub flaws: Vec<Flaw>,
}

impl Outline {
    /// Reads the outline of any text. Reports each part that it cannot read as a flaw.
    pub fn of(text: &str) -> Outline {
        let mut reader = Reader::new(text);
        let read = reader.document();
        let mut flaws = reader.commas;
        let (root, end) = match read {
            Ok((root, trailing)) => (Some(root), trailing),
            Err(flaw) => (None, Some(flaw)),
        };
        flaws.extend(end);
        Outline { root, flaws }
    }

    /// Returns the items around a byte offset with their paths, the outermost first.
    pub fn trail<'o>(&'o self, text: &str, offset: usize) -> Vec<(Path, &'o Item)> {
        let mut trail = Vec::new();
        let mut path = Path::root();
        let mut node = self.root.as_ref();
        while let Some(Node {
            shape: Shape::Group { items, .. },
            ..
        }) = node
        {
            let inside = |item: &&Item| (item.span().start..=item.span().end).contains(&offset);
            let Some(item) = items.iter().rev().find(inside) else {
                break;
            };
            path = path.then(segment_of(text, items, item));
            trail.push((path.clone(), item));
            node = Some(&item.value);
        }
        trail
    }

    /// Returns the values in brackets around a byte offset, with their paths. A closing bracket belongs to its value.
    pub fn groups<'o>(&'o self, text: &str, offset: usize) -> Vec<(Path, &'o Item)> {
        let mut trail = self.trail(text, offset);
        trail.retain(|(_, Item { value, .. })| {
            matches!(value.shape, Shape::Group { .. }) && value.span.contains(&offset)
        });
        trail
    }

    /// Returns the value at this path, or the nearest value around it that exists.
    pub fn find(&self, text: &str, path: &Path) -> Option<&Node> {
        let mut node = self.root.as_ref()?;
        for segment in path.segments() {
            match child(text, node, segment) {
                Some(item) => node = &item.value,
                None => break,
            }
        }
        Some(node)
    }

    /// Returns true if the whole value has all of these fields.
    pub fn has_fields(&self, text: &str, names: &[&'static str]) -> bool {
        let has = |name: &&'static str| {
            let root = self.root.as_ref();
            root.is_some_and(|root| child(text, root, &Segment::Field(name)).is_some())
        };
        names.iter().all(has)
    }

    /// Returns the key of the value at this path, if it has one.
    pub fn find_key(&self, text: &str, path: &Path) -> Option<Range<usize>> {
        let mut node = self.root.as_ref()?;
        let mut key = None;
        for segment in path.segments() {
            let item = child(text, node, segment)?;
            (node, key) = (&item.value, item.key.clone());
        }
        key
    }
}

/// Returns the names of the outermost fields of a RON text, also if the text is damaged.
pub fn outer_fields(text: &str) -> Vec<&str> {
    let (mut names, mut depth, mut rest) = (Vec::new(), 0_usize, text);
    while let Some(letter) = rest.chars().next() {
        let word = rest.len()
            - rest
                .trim_start_matches(|c: char| c.is_ascii_alphanumeric() || c == '_')
                .len();
        match letter {
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' => depth = depth.saturating_sub(1),
            _ if depth == 1 && word > 0 && rest[word..].trim_start().starts_with(':') => names.push(&rest[..word]),
            _ => {}
        }
        rest = &rest[quoted_or_comment(rest).unwrap_or(word.max(letter.len_utf8()))..];
    }
    names
}

/// Returns the map entries that repeat the key of an earlier entry. The parser would use the last entry without an error.
pub fn repeated_keys<'o>(text: &str, root: &'o Node) -> Vec<&'o Item> {
    let mut repeated = Vec::new();
    let mut nodes = vec![root];
    while let Some(node) = nodes.pop() {
        let Shape::Group { items, bracket, .. } = &node.shape else {
            continue;
        };
        nodes.extend(items.iter().map(|item| &item.value));
        let mut seen = BTreeSet::new();
        let again = |item: &&Item| *bracket == Bracket::Curly && !seen.insert(key_of(text, item));
        repeated.extend(items.iter().filter(again));
    }
    repeated
}

/// Returns the element that a path segment names.
fn child<'o>(text: &str, node: &'o Node, segment: &Segment) -> Option<&'o Item> {
    let Shape::Group { items, .. } = &node.shape else {
        return None;
    };
    let named = |name: &str| items.iter().find(|item| key_of(text, item) == Some(name));
    let in_either_spelling = |name: &str| named(name).or_else(|| named(crate::renamed::current_name(name)));
    match segment {
        Segment::Index(index) => items.get(*index),
        Segment::Field(name) => in_either_spelling(name),
        Segment::Key(key) => in_either_spelling(key),
    }
}

fn segment_of(text: &str, items: &[Item], item: &Item) -> Segment {
    match key_of(text, item) {
        Some(key) => Segment::Key(key.to_owned()),
        None => Segment::Index(items.iter().position(|other| std::ptr::eq(other, item)).unwrap_or(0)),
    }
}

/// Returns the key of an element without its quotes.
pub fn key_of<'t>(text: &'t str, item: &Item) -> Option<&'t str> {
    item.key.clone().map(|key| text[key].trim_matches('"'))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check_flaws(text: &str, expected: &[Flaw]) {
        assert_eq!(Outline::of(text).flaws, expected, "{text}");
    }

    #[test]
    fn what_the_parser_accepts_has_no_flaw() {
        for text in [
            "(a: 1, b: [2, 3,], c: {\"x\": 1})",
            "// comment with ( and \"\n(a: \"( , \\\" \", /* [ /* { */ */ b: 'x', c: '(', d: '\\'')",
            "#![enable(implicit_some)]\n(a: r#\"raw \" ( text\"#, b: r\"\\\")",
            "Scenario(name: \"x\", e: Violates(\"p\"), n: -1, t: (), u: ((1, 2), X))",
        ] {
            check_flaws(text, &[]);
        }
    }

    #[test]
    fn every_missing_comma_is_found() {
        check_flaws(
            "(a: 1 b: 2, c: [X(1) Y])",
            &[
                Flaw::MissingComma {
                    after: 1..5,
                    before: 6..7,
                },
                Flaw::MissingComma {
                    after: 16..20,
                    before: 21..22,
                },
            ],
        );
    }

    #[test]
    fn brackets_that_do_not_fit_are_told_apart() {
        check_flaws("(a: [1, 2)", &[Flaw::Mismatch { open: 4, close: 9 }]);
        check_flaws("(a: [1, 2", &[Flaw::Unclosed { open: 4, count: 2 }]);
        check_flaws("(a:", &[Flaw::Unclosed { open: 0, count: 1 }]);
        check_flaws("(a: 1) )", &[Flaw::Trailing { span: 7..8 }]);
        check_flaws("(a: \"x)", &[Flaw::UnclosedText { open: 4 }]);
        check_flaws("(a: 1 /* )", &[Flaw::UnclosedComment { open: 6 }]);
        check_flaws("(a: , b: 1)", &[Flaw::NoValue { span: 4..5 }]);
        check_flaws("", &[Flaw::NoValue { span: 0..0 }]);
        check_flaws(&"[".repeat(100), &[Flaw::TooDeep { open: DEPTH_MAX }]);
    }

    #[test]
    fn a_path_finds_its_value_and_an_offset_its_path() {
        let text = "(script: [Settle(), Stop(broker: 4)], config: {\"a.b\": 1}, between: (1, 2))";
        let outline = Outline::of(text);
        let check = |path: Path, value: &str| {
            let node = outline.find(text, &path).expect("the text has an outline");
            assert_eq!(&text[node.span.clone()], value);
            let trail = outline.trail(text, node.span.start);
            let (found, _) = trail.last().expect("the value is in a bracket");
            assert_eq!(found.to_string(), path.to_string());
        };
        check(Path::field("script").index(1).child("broker"), "4");
        check(Path::field("config").key("a.b"), "1");
        check(Path::field("between").index(1), "2");
    }

    #[test]
    fn a_path_that_leads_nowhere_ends_at_the_nearest_value_around_it() {
        let text = "(script: [Stop(broker: 4)])";
        let outline = Outline::of(text);
        let node = outline.find(text, &Path::field("script").index(0).child("disk"));
        assert_eq!(node.map(|node| &text[node.span.clone()]), Some("Stop(broker: 4)"));
    }
}
