//! Checks that the files and the layers of each crate have no import circles.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::sync::LazyLock;

use crate::folder::root;
use crate::repository::{files, positions};

/// Names from the root of the crate to a module.
type Module = Vec<String>;

/// The source of one module.
#[derive(Default)]
struct Source {
    /// Imported names with their paths as written. Includes re-exports.
    imports: BTreeMap<String, Vec<String>>,
    /// Paths in the code, with imported names as paths of length one.
    paths: Vec<Vec<String>>,
}

#[derive(Default)]
struct Sources(BTreeMap<Module, Source>);

/// The modules that each module needs.
pub type Graph = BTreeMap<String, BTreeSet<String>>;

/// The folder of each crate, and the imports between its files.
static GRAPHS: LazyLock<Vec<(String, Graph)>> =
    LazyLock::new(|| crates().iter().map(|name| (name.clone(), graph_of(name))).collect());

/// The only circle that is allowed. The methods of the trait `Model` take offers, a stage and a context, and each of these types
/// is generic over a model. A stage lends the slots of a world, so the parts of `World` belong to the circle, too.
const AROUND_MODEL: [&str; 10] = [
    "context",
    "directory",
    "fingerprint",
    "footprint",
    "model",
    "offer",
    "offers",
    "outcome",
    "property",
    "world",
];

#[test]
fn files_have_no_import_circles() {
    assert_no_circles("files", |file| file);
}

#[test]
fn layers_have_no_import_circles() {
    assert_no_circles("layers", layer);
}

/// Returns the folders of all crates of the product, so that a new crate is checked without a change here.
fn crates() -> Vec<String> {
    let manifests = files("toml");
    let folders = manifests.iter().filter_map(|path| path.strip_suffix("/Cargo.toml"));
    let product = folders.filter(|folder| root().join(folder).join("src").is_dir());
    product.map(String::from).collect()
}

fn layer(file: &str) -> &str {
    file.split("::").next().unwrap_or(file)
}

/// Returns the imports between the units that the files of a crate belong to.
fn grouped(files: &Graph, unit: fn(&str) -> &str) -> Graph {
    let mut units = Graph::new();
    for (file, needs) in files {
        let importer = unit(file);
        let imported = needs
            .iter()
            .map(|needed| unit(needed))
            .filter(|needed| *needed != importer);
        units
            .entry(importer.to_owned())
            .or_default()
            .extend(imported.map(String::from));
    }
    units
}

/// Returns the imports between the files of the crate in this folder.
pub fn files_of(folder: &str) -> &'static Graph {
    let (_, graph) = GRAPHS.iter().find(|(name, _)| name == folder).expect("it is a crate");
    graph
}

/// Returns the imports between modules with these paths and texts.
pub fn graph_of_texts(files: &[(&str, &str)]) -> Graph {
    let mut sources = Sources::default();
    sources.0.insert(Module::new(), Source::default());
    for (module, text) in files {
        let module = module.split("::").map(String::from).collect();
        sources.0.insert(module, Source::new(text));
    }
    sources.graph()
}

fn graph_of(name: &str) -> Graph {
    let mut sources = Sources::default();
    sources.read(&root().join(name).join("src"), &Module::new());
    sources.graph()
}

/// Fails with all circles, and the imports that form them.
#[track_caller]
fn assert_no_circles(what: &str, unit: fn(&str) -> &str) {
    let mut text = String::new();
    for (name, files) in GRAPHS.iter() {
        let graph = grouped(files, unit);
        for circle in circles(&graph) {
            if name == "sim-core" && circle.iter().eq(AROUND_MODEL) {
                continue;
            }
            text += &format!("\n{} {what} of {name} import each other:\n", circle.len());
            for one in &circle {
                let needs: Vec<&str> = graph[one].intersection(&circle).map(String::as_str).collect();
                text += &format!("  {one} needs {}\n", needs.join(", "));
            }
        }
    }
    assert!(text.is_empty(), "{text}");
}

#[test]
fn an_import_counts_for_the_file_that_defines_the_name() {
    #[track_caller]
    fn check(files: &[(&str, &str)], expected: &[&str]) {
        let circles = circles(&graph_of_texts(files));
        let found: Vec<Vec<&str>> = circles
            .iter()
            .map(|files| files.iter().map(String::as_str).collect())
            .collect();
        let found: Vec<String> = found.iter().map(|files| files.join(" ")).collect();
        assert_eq!(found, expected, "{files:?}");
    }
    let b = ("b", "use crate::a::A; struct B(A);");
    check(&[("a", "use crate::b::{C, B as D}; struct A(D);"), b], &["a b"]);
    check(&[("a", "use crate::b; fn a() { b::f() }"), b], &["a b"]);
    check(&[("a", "fn a() { super::b::f() }"), b], &["a b"]);
    check(
        &[
            (
                "a",
                "// crate::b::f()\nstruct A;\n#[cfg(test)]\nmod tests { use crate::b::B; }",
            ),
            b,
        ],
        &[],
    );
    let facade = ("a", "mod c; pub use c::C; pub struct A;");
    check(&[facade, ("a::c", "use super::A; pub struct C(A);")], &[]);
    check(&[facade, ("a::c", "use crate::b::B; pub struct C(B);"), b], &[]);
    check(
        &[
            facade,
            ("a::c", "use crate::b::B; pub struct C(B);"),
            ("b", "fn b() { crate::a::C }"),
        ],
        &["a::c b"],
    );
    check(
        &[
            ("a", "pub use c::C; pub struct A(C);"),
            ("a::c", "use super::A; pub struct C(A);"),
        ],
        &["a a::c"],
    );
}

impl Sources {
    /// Adds all files of a folder.
    fn read(&mut self, folder: &Path, module: &Module) {
        for entry in fs::read_dir(folder).expect("the folder of a module can be read") {
            let path = entry.expect("an entry of a folder can be read").path();
            let name = path
                .file_stem()
                .expect("an entry has a name")
                .to_string_lossy()
                .into_owned();
            let inner = join(module, std::slice::from_ref(&name));
            if name == "tests" {
                continue;
            }
            if path.is_dir() {
                self.read(&path, &inner);
                continue;
            }
            let own = if ["lib", "main", "mod"].contains(&name.as_str()) {
                module.clone()
            } else {
                inner
            };
            let text = fs::read_to_string(&path).expect("a source is a text");
            self.0.insert(own, Source::new(&text));
        }
    }

    fn graph(&self) -> Graph {
        let name = |module: &Module| {
            if module.is_empty() {
                "lib".to_string()
            } else {
                module.join("::")
            }
        };
        let needs = |(module, source): (&Module, &Source)| {
            let needed = source.paths.iter().filter_map(|path| self.definer(module, path, 0));
            let others = needed
                .filter(|needed| needed != module)
                .map(|needed| name(&needed))
                .collect();
            (name(module), others)
        };
        self.0.iter().map(needs).collect()
    }

    /// The module that defines what a path in this module names. `None` for other crates, and for modules.
    fn definer(&self, module: &Module, path: &[String], depth: usize) -> Option<Module> {
        let (first, rest) = path.split_first()?;
        match (first.as_str(), self.0[module].imports.get(first)) {
            ("crate", _) => self.item(&Module::new(), rest, depth),
            ("self", _) => self.item(module, rest, depth),
            ("super", _) => self.definer(
                &module[..module.len() - 1].to_vec(),
                &join(&["self".into()], rest),
                depth,
            ),
            (_, Some(import)) if import != path && depth < 9 => self.definer(module, &join(import, rest), depth + 1),
            _ => self
                .0
                .contains_key(&join(module, &path[..1]))
                .then(|| self.item(module, path, depth))?,
        }
    }

    /// The module that defines the item at this path, seen from a module that contains it.
    fn item(&self, module: &Module, path: &[String], depth: usize) -> Option<Module> {
        let (first, rest) = path.split_first()?;
        let inner = join(module, &path[..1]);
        if first == "super" {
            self.item(&module[..module.len() - 1].to_vec(), rest, depth)
        } else if self.0.contains_key(&inner) {
            self.item(&inner, rest, depth)
        } else if self.0[module].imports.contains_key(first) {
            self.definer(module, path, depth)
        } else {
            Some(module.clone())
        }
    }
}

impl Source {
    /// Splits a text into imports and other paths. Ignores comments, and the tests at the end.
    fn new(text: &str) -> Self {
        // A file of tests may be declared at the top, and the imports below that declaration count.
        let mut tests = positions(text, "#[cfg(test)]\nmod ").into_iter();
        let end = tests.find(|at| !text[*at..].starts_with("#[cfg(test)]\nmod tests;"));
        let code = without_comments(&text[..end.unwrap_or(text.len())]);
        let mut source = Self::default();
        let mut outside_imports = String::new();
        for statement in code.split(';') {
            let tree = |at: usize| &statement[at + "use ".len()..];
            let import = positions(statement, "use ").pop().filter(|at| is_import(tree(*at)));
            outside_imports += &statement[..import.unwrap_or(statement.len())];
            outside_imports += ";";
            if let Some(at) = import {
                source.add_import(&[], tree(at).trim());
            }
        }
        source.read_paths(&outside_imports);
        source
    }

    /// Adds the names of an import, such as `a::{b, c::{self, d as e}}`.
    fn add_import(&mut self, before: &[String], tree: &str) {
        let (path, inner) = tree
            .split_once('{')
            .map_or((tree, None), |(path, inner)| (path, Some(inner)));
        let (path, alias) = path.split_once(" as ").unwrap_or((path, ""));
        let names = path.split("::").map(|name| name.trim().to_string());
        let mut path = join(before, &names.filter(|name| !name.is_empty()).collect::<Vec<String>>());
        if let Some(inner) = inner {
            let (mut depth, inner) = (0, inner.trim_end().trim_end_matches('}'));
            let parts = inner.split(|c| {
                depth += i32::from(c == '{') - i32::from(c == '}');
                c == ',' && depth == 0
            });
            return parts
                .filter(|part| !part.trim().is_empty())
                .for_each(|part| self.add_import(&path, part.trim()));
        }
        if path.last().is_some_and(|name| name == "self") && path.len() > 1 {
            path.pop();
        }
        let name = if alias.is_empty() {
            path.last().cloned()
        } else {
            Some(alias.to_string())
        };
        self.imports.insert(name.unwrap_or_default(), path);
    }

    /// Adds the paths in code that ends with a `;`. A single name can only lead to another file if it is imported.
    fn read_paths(&mut self, code: &str) {
        let mut is_initial = [false; 256];
        for initial in self.imports.keys().filter_map(|name| name.bytes().next()) {
            is_initial[usize::from(initial)] = true;
        }
        let bytes = code.as_bytes();
        let mut paths = BTreeSet::new();
        let mut end = 0;
        while end < bytes.len() {
            let start = end;
            let mut has_parts = false;
            while matches!(bytes[end], b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'_' | b':' | 128..) {
                has_parts |= bytes[end] == b':' && bytes[end + 1] == b':';
                end += 1;
            }
            if has_parts
                || is_initial[bytes[start] as usize]
                    && self.imports.contains_key(code[start..end].trim_end_matches(':'))
            {
                paths.insert(&code[start..end]);
            }
            end += 1;
        }
        let names = |path: &str| {
            path.split("::")
                .map(|name| name.trim_matches(':').to_string())
                .collect()
        };
        self.paths = paths.into_iter().map(names).collect();
    }
}

fn without_comments(text: &str) -> String {
    let mut code = String::new();
    let mut done = 0;
    for at in positions(text, "//") {
        if at >= done {
            code += &text[done..at];
            done = text[at..].find('\n').map_or(text.len(), |length| at + length);
        }
    }
    code + &text[done..]
}

/// Returns true for the text between `use` and `;`, such as `a::{b, c as d}`.
fn is_import(text: &str) -> bool {
    text.chars()
        .all(|c| c.is_alphanumeric() || c.is_whitespace() || "_:{},".contains(c))
}

fn join(one: &[String], other: &[String]) -> Module {
    [one, other].concat()
}

/// Returns the sets of files that need each other, directly or through other files.
fn circles(graph: &Graph) -> BTreeSet<BTreeSet<String>> {
    // A file that needs none of the remaining files is in no circle. Usually, no file remains.
    let mut graph = graph.clone();
    loop {
        let remaining: BTreeSet<String> = graph.keys().cloned().collect();
        graph.retain(|_, needs| {
            needs.retain(|needed| remaining.contains(needed));
            !needs.is_empty()
        });
        if graph.len() == remaining.len() {
            break;
        }
    }
    let reached = |from: &String| {
        let (mut reached, mut open) = (BTreeSet::new(), vec![from]);
        while let Some(file) = open.pop() {
            open.extend(graph[file].iter().filter(|next| reached.insert((*next).clone())));
        }
        (from.clone(), reached)
    };
    let reached: Graph = graph.keys().map(reached).collect();
    let circle = |file: &String| {
        reached[file]
            .iter()
            .filter(|other| reached[*other].contains(file))
            .cloned()
            .collect()
    };
    let circles = graph.keys().map(circle);
    circles.filter(|circle: &BTreeSet<String>| !circle.is_empty()).collect()
}
