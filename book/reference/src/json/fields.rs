//! Lists the keys of a struct that serde writes, with those of the structs inside it.

use crate::markdown::{blocks, labelled, prose, table};
use crate::types::definition::{Definition, Variant};
use crate::types::modules::Modules;
use crate::types::shape::Shape;

/// Returns a table with a row for each key. A nested key has its path, such as `lost[].cause`.
pub fn key_table(modules: &Modules<'_>, definition: &Definition) -> String {
    let mut keys = Keys {
        modules,
        rows: Vec::new(),
        first_paths: Vec::new(),
    };
    keys.add_fields(definition, "");
    // Neighbours without a description share a row.
    let groups = keys
        .rows
        .chunk_by(|[_, one], [_, next]| one.is_empty() && next.is_empty());
    let joined = |group: &[[String; 2]]| {
        let names: Vec<&str> = group.iter().map(|[key, _]| key.as_str()).collect();
        [names.join(", "), group[0][1].clone()]
    };
    table(["key", "meaning"], &groups.map(joined).collect::<Vec<_>>())
}

struct Keys<'k> {
    modules: &'k Modules<'k>,
    rows: Vec<[String; 2]>,
    /// The name of each struct or enum that is described already, and the path of that description.
    first_paths: Vec<(String, String)>,
}

impl Keys<'_> {
    fn add_fields(&mut self, definition: &Definition, prefix: &str) {
        for field in definition.fields.iter().filter(|field| !field.is_only_read) {
            let path = format!("{prefix}{}", field.name);
            let shape = Shape::of(self.modules, &definition.module, &field.rust_type);
            let inner = innermost(shape, path.clone()).filter(|_| !field.has_own_form);
            match inner {
                Some((inner, _)) if field.is_flattened && inner.variants.is_empty() => self.add_fields(&inner, prefix),
                // Each variant of a flattened enum is a key.
                Some((inner, _)) if field.is_flattened => {
                    inner
                        .variants
                        .iter()
                        .for_each(|variant| self.add_variant(&inner, variant, prefix));
                }
                Some((inner, inner_path)) => self.add_nested(&path, line(&field.doc), &inner, inner_path),
                None => self.rows.push([format!("`{path}`"), line(&field.doc)]),
            }
        }
    }

    fn add_variant(&mut self, owner: &Definition, variant: &Variant, prefix: &str) {
        let path = format!("{prefix}{}", variant.name);
        let content = variant
            .fields
            .first()
            .map(|field| Shape::of(self.modules, &owner.module, &field.rust_type));
        match content.and_then(|shape| innermost(shape, path.clone())) {
            Some((inner, inner_path)) => self.add_nested(&path, line(&variant.doc), &inner, inner_path),
            None => self.rows.push([format!("`{path}`"), line(&variant.doc)]),
        }
    }

    fn add_nested(&mut self, path: &str, meaning: String, inner: &Definition, inner_path: String) {
        let key = format!("`{path}`");
        let name = format!("{}::{}", inner.module.join("::"), inner.name);
        if let Some((_, first)) = self.first_paths.iter().find(|(described, _)| *described == name) {
            return self.rows.push([
                key,
                format!("{meaning} It has the form of `{first}`.").trim().to_owned(),
            ]);
        }
        let meaning = if meaning.is_empty() { line(&inner.doc) } else { meaning };
        let values: String = inner.variants.iter().map(value_line).collect();
        let tag = inner.tag.as_ref().map(|tag| format!(" Its key `{tag}` is one of:"));
        self.rows.push([key, meaning + &tag.unwrap_or_default() + &values]);
        let prefix = format!("{inner_path}.");
        self.first_paths.push((name, inner_path));
        self.add_fields(inner, &prefix);
    }
}

/// Returns the struct or enum inside lists and maps, with the path of its values.
fn innermost(shape: Shape, path: String) -> Option<(Definition, String)> {
    match shape {
        Shape::Defined(definition) => Some((definition, path)),
        Shape::Optional(inner) => innermost(*inner, path),
        Shape::List(item) => innermost(*item, path + "[]"),
        Shape::Map(_, value) => innermost(*value, path + ".*"),
        Shape::Opaque(_) | Shape::Tuple(_) => None,
    }
}

fn value_line(variant: &Variant) -> String {
    let named = variant.fields.iter().filter(|field| !field.name.is_empty());
    let keys: Vec<String> = named.map(|field| format!("`{}`", field.name)).collect();
    let label = match keys.as_slice() {
        [] => format!("<br>- `{}`", variant.name),
        _ => format!("<br>- `{}`, with {}", variant.name, keys.join(", ")),
    };
    labelled(&label, &line(&variant.doc))
}

/// Returns the first paragraph of a comment. Later ones are for readers of the code.
fn line(doc: &str) -> String {
    let first = blocks(doc).first().map(|first| prose(first)).unwrap_or_default();
    first.replace("`None`", "`null`")
}
