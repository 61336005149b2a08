//! Follows a path through modules and imports to the item that it names.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use syn::{Item, ItemUse, UseTree};

use crate::sources::Sources;

/// The folder of a crate, followed by the names of nested modules.
pub type Module = Vec<String>;

/// The modules of all crates. A file is parsed when a path first leads to it.
pub struct Modules<'s> {
    sources: &'s Sources,
    parsed: RefCell<BTreeMap<Module, Rc<[Item]>>>,
}

/// Returns the module of a source file.
pub fn module_of(path: &str) -> Module {
    let (folder, file) = path.split_once("/src/").unwrap_or((path, ""));
    let names = file.trim_end_matches(".rs").split('/');
    let names = names.filter(|name| !["lib", "main", "mod"].contains(name));
    [folder].into_iter().chain(names).map(str::to_owned).collect()
}

impl<'s> Modules<'s> {
    pub fn new(sources: &'s Sources) -> Self {
        let parsed = RefCell::default();
        Self { sources, parsed }
    }

    /// Returns the struct, enum or alias that a path in this module names, with the module that defines it.
    pub fn find(&self, module: &[String], path: &[String]) -> Option<(Module, Item)> {
        let (first, rest) = path.split_first()?;
        match first.as_str() {
            "crate" => return self.find(&module[..1], rest),
            "self" => return self.find(module, rest),
            "super" => return self.find(module.split_last()?.1, rest),
            _ => {}
        }
        for item in self.items(module).iter() {
            let found = match item {
                Item::Mod(inner) if inner.ident == first => self.find(&[module, &path[..1]].concat(), rest),
                Item::Use(import) => imported(&import.tree, first)
                    .filter(|import| import[0] != *first)
                    .and_then(|import| self.find(module, &[&import, rest].concat())),
                _ => type_name(item)
                    .filter(|name| *name == first)
                    .map(|_| (module.to_vec(), item.clone())),
            };
            if found.is_some() {
                return found;
            }
        }
        if let Some(folder) = self.crate_folder(first) {
            return self.find(&[folder], rest);
        }
        let items = self.items(module);
        let mut whole_crates = items.iter().filter_map(|item| self.crate_folder(&glob_source(item)?));
        whole_crates.find_map(|folder| self.find(&[folder], path))
    }

    /// Returns the items of a module. They are empty if it does not exist.
    pub fn items(&self, module: &[String]) -> Rc<[Item]> {
        if let Some(items) = self.parsed.borrow().get(module) {
            return Rc::clone(items);
        }
        let items = self.parse_file(module).or_else(|| self.inline_items(module));
        let items: Rc<[Item]> = items.unwrap_or_default().into();
        self.parsed.borrow_mut().insert(module.to_vec(), Rc::clone(&items));
        items
    }

    fn parse_file(&self, module: &[String]) -> Option<Vec<Item>> {
        let (path, text) = self.sources.iter().find(|(path, _)| module_of(path) == module)?;
        let file = syn::parse_file(text).unwrap_or_else(|error| panic!("{path}: {error}"));
        Some(file.items)
    }

    fn inline_items(&self, module: &[String]) -> Option<Vec<Item>> {
        let (name, parent) = module.split_last()?;
        self.items(parent).iter().find_map(|item| match item {
            Item::Mod(inner) if inner.ident == name => inner.content.clone().map(|(_, items)| items),
            _ => None,
        })
    }

    /// Returns the folder of a crate of the workspace, such as `models/tools` for `sim_tools`.
    fn crate_folder(&self, name: &str) -> Option<String> {
        let package = name.replace('_', "-");
        let nested = format!("/{}", package.trim_start_matches("sim-"));
        let is_its_folder = |folder: &&str| *folder == package || folder.ends_with(&nested);
        let mut folders = self.sources.keys().filter_map(|path| path.strip_suffix("/src/lib.rs"));
        folders.find(is_its_folder).map(str::to_owned)
    }
}

fn type_name(item: &Item) -> Option<&syn::Ident> {
    match item {
        Item::Struct(item) => Some(&item.ident),
        Item::Enum(item) => Some(&item.ident),
        Item::Type(item) => Some(&item.ident),
        _ => None,
    }
}

/// Returns `name` for `use name::*`.
fn glob_source(item: &Item) -> Option<String> {
    let Item::Use(ItemUse {
        tree: UseTree::Path(path),
        ..
    }) = item
    else {
        return None;
    };
    matches!(*path.tree, UseTree::Glob(_)).then(|| path.ident.to_string())
}

/// Returns the path that a `use` imports under this name.
fn imported(tree: &UseTree, name: &str) -> Option<Vec<String>> {
    match tree {
        UseTree::Path(path) => {
            let itself = || imported(&path.tree, "self").filter(|rest| rest.len() == 1 && path.ident == name);
            let rest = imported(&path.tree, name).or_else(itself)?;
            Some([vec![path.ident.to_string()], rest].concat())
        }
        UseTree::Name(leaf) => (leaf.ident == name).then(|| vec![name.to_owned()]),
        UseTree::Rename(leaf) => (leaf.rename == name).then(|| vec![leaf.ident.to_string()]),
        UseTree::Group(group) => group.items.iter().find_map(|tree| imported(tree, name)),
        UseTree::Glob(_) => None,
    }
}
