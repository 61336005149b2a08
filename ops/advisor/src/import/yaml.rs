//! Parses YAML into a tree with positions. Anchors are shared, merge keys are resolved, and values stay the text of the file.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::rc::Rc;

use saphyr_parser::{Event, Marker, Parser, ScalarStyle};
use sim_text::input::diagnostic::{Diagnostic, Place};
use sim_text::input::given::{Document, Given};

/// Maximum depth of a document.
const DEPTH_MAX: usize = 64;

/// Maximum entries that all merge keys of a file may add.
const MERGED_MAX: usize = 100_000;

/// Maximum nodes of which [`Yaml::words`] returns the texts.
const WORDS_MAX: usize = 10_000;

/// A node of a document.
#[derive(Debug)]
pub(super) struct Yaml {
    value: Value,
    /// Levels below this one, with those of aliases.
    depth: usize,
    place: Place,
    document: Rc<Document>,
}

#[derive(Debug)]
enum Value {
    /// No value, `~` or `null`.
    Null,
    Text(String),
    List(Vec<Rc<Yaml>>),
    Map(Vec<(Rc<Yaml>, Rc<Yaml>)>),
}

impl Yaml {
    /// Returns the value of a key.
    pub(super) fn get(&self, key: &str) -> Option<&Rc<Yaml>> {
        let Value::Map(entries) = &self.value else { return None };
        let found = entries.iter().find(|(name, _)| name.is(key));
        found.map(|(_, value)| value)
    }

    /// Returns the value below a list of keys.
    pub(super) fn at(&self, keys: &[&str]) -> Option<&Yaml> {
        keys.iter().try_fold(self, |yaml, key| yaml.get(key).map(Rc::as_ref))
    }

    /// Returns the text below a list of keys.
    pub(super) fn text(&self, keys: &[&str]) -> Option<Given> {
        self.at(keys)?.given()
    }

    /// Like [`Self::text`], without the position.
    pub(super) fn string(&self, keys: &[&str]) -> Option<String> {
        Some(self.text(keys)?.text)
    }

    /// Returns true if a key has this text as its value.
    pub(super) fn has(&self, key: &str, text: &str) -> bool {
        self.get(key).is_some_and(|value| value.is(text))
    }

    /// Returns the elements of the list below a list of keys.
    pub(super) fn list_at(&self, keys: &[&str]) -> &[Rc<Yaml>] {
        self.at(keys).map_or(&[], Yaml::list)
    }

    /// Returns the entries of the map below a list of keys.
    pub(super) fn entries_at(&self, keys: &[&str]) -> impl Iterator<Item = (Given, &Rc<Yaml>)> + use<'_> {
        self.at(keys).into_iter().flat_map(Yaml::entries)
    }

    /// Returns the texts of the map below a list of keys.
    pub(super) fn texts(&self, keys: &[&str]) -> Vec<(String, Given)> {
        self.entries_at(keys)
            .filter_map(|(name, value)| Some((name.text, value.given()?)))
            .collect()
    }

    /// Joins the program of a container and its arguments. Returns `None` if both keys are missing.
    pub(super) fn command(&self, keys: [&str; 2]) -> Option<String> {
        let parts = keys.iter().filter_map(|key| Some(self.get(key)?.words().join(" ")));
        parts.reduce(|program, arguments| format!("{program} {arguments}"))
    }

    /// Returns a text with its position.
    pub(super) fn given(&self) -> Option<Given> {
        let Value::Text(text) = &self.value else { return None };
        Some(Given {
            text: text.clone(),
            place: self.place,
            document: Rc::clone(&self.document),
        })
    }

    /// Returns the elements of a list.
    pub(super) fn list(&self) -> &[Rc<Yaml>] {
        match &self.value {
            Value::List(items) => items,
            Value::Null | Value::Text(_) | Value::Map(_) => &[],
        }
    }

    /// Returns the entries of a map that have a text as their key.
    pub(super) fn entries(&self) -> impl Iterator<Item = (Given, &Rc<Yaml>)> {
        let entries: &[_] = match &self.value {
            Value::Map(entries) => entries,
            Value::Null | Value::Text(_) | Value::List(_) => &[],
        };
        entries
            .iter()
            .filter_map(|(name, value)| name.given().map(|name| (name, value)))
    }

    pub(super) fn is_map(&self) -> bool {
        matches!(self.value, Value::Map(_))
    }

    pub(super) fn is_null(&self) -> bool {
        matches!(self.value, Value::Null)
    }

    /// Returns the texts of the tree, such as the words of a command. Aliases can repeat them without end, so there is a limit.
    pub(super) fn words(&self) -> Vec<&str> {
        let (mut words, mut open) = (Vec::new(), vec![self]);
        for _ in 0..WORDS_MAX {
            let Some(yaml) = open.pop() else { break };
            match &yaml.value {
                Value::Null => {}
                Value::Text(text) => words.push(text.as_str()),
                Value::List(items) => open.extend(items.iter().rev().map(Rc::as_ref)),
                Value::Map(entries) => open.extend(entries.iter().rev().map(|(_, value)| value.as_ref())),
            }
        }
        words
    }

    pub(super) fn refuse(&self, message: impl Into<String>) -> Box<Diagnostic> {
        self.document.refuse(self.place, 1, message)
    }

    fn is(&self, key: &str) -> bool {
        matches!(&self.value, Value::Text(text) if text == key)
    }
}

/// Parses all documents of a file.
///
/// # Errors
/// The first error of the syntax, or a key that a map has twice.
pub(super) fn parse(document: &Rc<Document>) -> Result<Vec<Rc<Yaml>>, Box<Diagnostic>> {
    let mut tree = Tree {
        document: Rc::clone(document),
        open: Vec::new(),
        anchors: Vec::new(),
        done: Vec::new(),
        merged: 0,
    };
    let mut parser = Parser::new_from_str(&document.text);
    while let Some(event) = parser.next_event() {
        let (event, span) = event.map_err(|problem| {
            let refused = document.refuse(place(problem.marker()), 1, format!("YAML: {}", problem.info()));
            if document.text.contains("{{") {
                Box::new(refused.help("a template of Helm needs its values first: `helm template` writes the result"))
            } else {
                refused
            }
        })?;
        tree.add(event, place(&span.start))?;
    }
    Ok(tree.done)
}

fn place(marker: &Marker) -> Place {
    let small = |number: usize| u32::try_from(number).unwrap_or(u32::MAX);
    Place {
        line: small(marker.line().max(1)),
        column: small(marker.col() + 1),
    }
}

/// A list or a map that has not ended yet.
struct OpenCollection {
    items: Vec<Rc<Yaml>>,
    is_map: bool,
    anchor: usize,
    place: Place,
}

/// The documents so far.
struct Tree {
    document: Rc<Document>,
    open: Vec<OpenCollection>,
    /// Nodes by the number of their anchor. An anchor whose node has not ended is missing.
    anchors: Vec<Option<Rc<Yaml>>>,
    done: Vec<Rc<Yaml>>,
    merged: usize,
}

/// The keys of a map with their values.
type Entries = Vec<(Rc<Yaml>, Rc<Yaml>)>;

impl Tree {
    fn add(&mut self, event: Event<'_>, place: Place) -> Result<(), Box<Diagnostic>> {
        match event {
            Event::Scalar(text, style, anchor, _) => self.put(scalar(text, style), anchor, place)?,
            Event::Alias(anchor) => {
                let Some(node) = self.anchors.get(anchor).cloned().flatten() else {
                    return Err(self.document.refuse(place, 1, "this value contains itself"));
                };
                self.push(node);
            }
            Event::SequenceStart(anchor, _) => self.begin(false, anchor, place)?,
            Event::MappingStart(anchor, _) => self.begin(true, anchor, place)?,
            Event::SequenceEnd | Event::MappingEnd => {
                let open = self.open.pop().expect("the parser reports an end only after its start");
                let value = if open.is_map {
                    Value::Map(self.map(open.items)?)
                } else {
                    Value::List(open.items)
                };
                self.put(value, open.anchor, open.place)?;
            }
            Event::Nothing | Event::StreamStart | Event::StreamEnd => {}
            Event::DocumentStart(_) | Event::DocumentEnd => {}
        }
        Ok(())
    }

    fn too_deep(&self, place: Place) -> Box<Diagnostic> {
        let message = format!("this is nested deeper than {DEPTH_MAX} levels");
        self.document.refuse(place, 1, message)
    }

    fn begin(&mut self, is_map: bool, anchor: usize, place: Place) -> Result<(), Box<Diagnostic>> {
        if self.open.len() >= DEPTH_MAX {
            return Err(self.too_deep(place));
        }
        self.open.push(OpenCollection {
            items: Vec::new(),
            is_map,
            anchor,
            place,
        });
        Ok(())
    }

    fn put(&mut self, value: Value, anchor: usize, place: Place) -> Result<(), Box<Diagnostic>> {
        let depth = match &value {
            Value::Null | Value::Text(_) => 0,
            Value::List(items) => items.iter().map(|item| item.depth + 1).max().unwrap_or(1),
            Value::Map(entries) => entries
                .iter()
                .map(|(key, value)| key.depth.max(value.depth) + 1)
                .max()
                .unwrap_or(1),
        };
        if depth > DEPTH_MAX {
            return Err(self.too_deep(place));
        }
        let document = Rc::clone(&self.document);
        let node = Rc::new(Yaml {
            value,
            depth,
            place,
            document,
        });
        if anchor > 0 {
            self.anchors.resize(self.anchors.len().max(anchor + 1), None);
            self.anchors[anchor] = Some(Rc::clone(&node));
        }
        self.push(node);
        Ok(())
    }

    fn push(&mut self, node: Rc<Yaml>) {
        match self.open.last_mut() {
            Some(open) => open.items.push(node),
            None => self.done.push(node),
        }
    }

    /// Makes a map of keys and values in turn. Adds the entries of merge keys that the map does not have itself.
    fn map(&mut self, items: Vec<Rc<Yaml>>) -> Result<Entries, Box<Diagnostic>> {
        let mut names = BTreeSet::new();
        let (mut entries, mut merges) = (Vec::new(), Vec::new());
        let mut items = items.into_iter();
        while let (Some(key), Some(value)) = (items.next(), items.next()) {
            if key.is("<<") {
                merges.push(value);
                continue;
            }
            if let Value::Text(name) = &key.value
                && !names.insert(name.clone())
            {
                return Err(key
                    .document
                    .refuse(key.place, name.len(), format!("`{name}` is there twice")));
            }
            entries.push((key, value));
        }
        for merge in merges {
            let maps = match &merge.value {
                Value::List(maps) => maps.clone(),
                Value::Null | Value::Text(_) | Value::Map(_) => vec![Rc::clone(&merge)],
            };
            for map in maps {
                let Value::Map(others) = &map.value else {
                    return Err(merge.refuse("`<<` takes a map, such as `<<: *name`"));
                };
                self.merged += others.len();
                if self.merged > MERGED_MAX {
                    return Err(merge.refuse(format!(
                        "the merge keys of this file add more than {MERGED_MAX} entries"
                    )));
                }
                let mut is_new = |key: &Yaml| matches!(&key.value, Value::Text(name) if names.insert(name.clone()));
                entries.extend(others.iter().filter(|(key, _)| is_new(key)).cloned());
            }
        }
        Ok(entries)
    }
}

fn scalar(text: Cow<'_, str>, style: ScalarStyle) -> Value {
    let is_null = style == ScalarStyle::Plain && matches!(&*text, "" | "~" | "null" | "Null" | "NULL");
    if is_null {
        Value::Null
    } else {
        Value::Text(text.into_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<Vec<Rc<Yaml>>, String> {
        parse(&Document::new("a.yaml", text)).map_err(|problem| {
            let place = problem.place.expect("a syntax error has a place");
            format!("{}:{} {}", place.line, place.column, problem.message)
        })
    }

    #[test]
    fn a_map_has_the_entries_of_its_merge_keys_and_overrides_them() {
        let text =
            "x-a: &a {A: 1, B: 2}\nx-b: &b\n  B: 3 # three\n  C: \"4\"\ns:\n  <<: [*a, *b]\n  A: '5'\n---\nsecond: ~\n";
        let documents = read(text).expect("it is valid");
        assert_eq!(documents.len(), 2);
        let value = |key| documents[0].string(&["s", key]);
        assert_eq!(
            ["A", "B", "C", "D"].map(value),
            [Some("5".into()), Some("2".into()), Some("4".into()), None]
        );
        assert!(documents[1].get("second").expect("it is there").is_null());
    }

    #[test]
    fn errors_have_a_line_and_a_column() {
        assert_eq!(read("a: 1\na: 2\n").unwrap_err(), "2:1 `a` is there twice");
        assert_eq!(read("a: &a [*a]").unwrap_err(), "1:8 this value contains itself");
        assert!(read("a: [1\nb: 2\n").unwrap_err().starts_with("2:"));
        assert!(read("a:\n\t- b\n").is_err());
        assert!(read(&"[".repeat(10_000)).is_err());
        assert!(read(&"- ".repeat(10_000)).is_err());
    }

    #[test]
    fn aliases_cannot_grow_without_limit() {
        let aliases = |count: usize| -> String {
            (0..count)
                .map(|at| format!("b{at}: &a{} [*a{at}, *a{at}]\n", at + 1))
                .collect()
        };
        let documents = read(&format!("a: &a0 [x]\n{}", aliases(50))).expect("it is valid");
        assert!(documents[0].words().len() < WORDS_MAX);
        assert!(
            read(&format!("a: &a0 [x]\n{}", aliases(50_000)))
                .unwrap_err()
                .contains("deeper")
        );
    }

    #[test]
    fn merge_keys_cannot_grow_without_limit() {
        let wide: String = (0..1_000).map(|key| format!("  k{key}: 1\n")).collect();
        let merges: String = (0..1_000).map(|map| format!("m{map}:\n  <<: *a\n")).collect();
        assert!(
            read(&format!("a: &a\n{wide}{merges}"))
                .unwrap_err()
                .contains("merge keys")
        );
    }
}
