//! Finds the schemas in a source file, and the functions that describe their JSON.

use std::collections::BTreeSet;

use quote::ToTokens;
use syn::{Attribute, Block, ImplItem, Item};

use super::keys;
use crate::markdown::blocks;
use crate::types::attributes::{doc, string};

/// The start of the heading in a doc comment below which the text belongs to the page.
pub const HEADING: &str = "# JSON: ";

/// A function whose doc comment has that heading.
pub struct Emitter {
    /// The rest of the heading: a schema, or the title of a part that several schemas share.
    pub title: String,
    pub blocks: Vec<String>,
    /// The keys that its code writes.
    pub keys: BTreeSet<String>,
}

pub fn emitters(items: &[Item]) -> Vec<Emitter> {
    let mut found = Vec::new();
    for item in items {
        if let Item::Fn(function) = item {
            found.extend(emitter(&function.attrs, &function.block));
        }
        for member in members(item) {
            if let ImplItem::Fn(method) = member {
                found.extend(emitter(&method.attrs, &method.block));
            }
        }
    }
    found
}

fn emitter(attributes: &[Attribute], code: &Block) -> Option<Emitter> {
    let comment = doc(attributes);
    let (title, text) = comment.split_once(HEADING)?.1.split_once('\n')?;
    Some(Emitter {
        title: title.to_owned(),
        blocks: blocks(text),
        keys: keys::written(code.to_token_stream()),
    })
}

/// Returns the value of each `const SCHEMA` in an `impl`.
pub fn schemas(items: &[Item]) -> Vec<String> {
    let schema = |member: &ImplItem| match member {
        ImplItem::Const(constant) if constant.ident == "SCHEMA" => string(&constant.expr),
        _ => None,
    };
    items.iter().flat_map(members).filter_map(schema).collect()
}

fn members(item: &Item) -> &[ImplItem] {
    match item {
        Item::Impl(block) => &block.items,
        _ => &[],
    }
}
