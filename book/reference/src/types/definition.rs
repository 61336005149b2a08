//! A struct or an enum with the names, defaults and doc comments that its serialised form has.

use syn::{Attribute, Fields, ItemEnum, ItemStruct};

use super::attributes::{doc, serde, serde_name};
use super::modules::Module;

/// A struct, which has only `fields`, or an enum, which has only `variants`.
pub struct Definition {
    /// The module in which the types of its fields are resolved.
    pub module: Module,
    pub name: String,
    pub doc: String,
    pub fields: Vec<Field>,
    pub variants: Vec<Variant>,
    /// The key that has the name of the variant, if the enum is internally tagged.
    pub tag: Option<String>,
}

pub struct Variant {
    pub name: String,
    pub doc: String,
    pub is_default: bool,
    /// The fields of a tuple variant have empty names.
    pub fields: Vec<Field>,
}

pub struct Field {
    pub name: String,
    pub doc: String,
    pub rust_type: syn::Type,
    pub if_absent: IfAbsent,
    /// Whether its fields stand among those of its container.
    pub is_flattened: bool,
    /// Whether a function serialises it, so that its type does not show its form.
    pub has_own_form: bool,
    /// Whether serde reads it, but never writes it.
    pub is_only_read: bool,
}

/// The reaction of the parser to a missing field.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum IfAbsent {
    Error,
    DefaultOfType,
    /// A function returns the value.
    Computed,
}

impl Definition {
    pub fn of_struct(module: Module, item: &ItemStruct) -> Self {
        Self {
            module,
            name: item.ident.to_string(),
            doc: doc(&item.attrs),
            fields: fields(&item.fields, &item.attrs),
            variants: Vec::new(),
            tag: None,
        }
    }

    pub fn of_enum(module: Module, item: &ItemEnum) -> Self {
        let variant = |variant: &syn::Variant| Variant {
            name: serde_name(&variant.ident.to_string(), &variant.attrs, &item.attrs),
            doc: doc(&variant.attrs),
            is_default: variant.attrs.iter().any(|one| one.path().is_ident("default")),
            fields: fields(&variant.fields, &variant.attrs),
        };
        let serialised = item.variants.iter().filter(|variant| !is_skipped(&variant.attrs));
        Self {
            module,
            name: item.ident.to_string(),
            doc: doc(&item.attrs),
            fields: Vec::new(),
            variants: serialised.map(variant).collect(),
            tag: serde(&item.attrs, "tag"),
        }
    }

    /// Returns true for an enum whose variants have no named fields.
    pub fn is_choice(&self) -> bool {
        !self.variants.is_empty() && self.all_fields().all(|field| field.name.is_empty())
    }

    /// Returns its own fields, or those of all its variants.
    pub fn all_fields(&self) -> impl Iterator<Item = &Field> {
        let of_variants = self.variants.iter().flat_map(|variant| &variant.fields);
        self.fields.iter().chain(of_variants)
    }
}

fn fields(fields: &Fields, container: &[Attribute]) -> Vec<Field> {
    let field = |field: &syn::Field| {
        let name = field.ident.as_ref().map(ToString::to_string).unwrap_or_default();
        Field {
            name: serde_name(name.trim_start_matches("r#"), &field.attrs, container),
            doc: doc(&field.attrs),
            rust_type: field.ty.clone(),
            if_absent: match serde(&field.attrs, "default").or_else(|| serde(container, "default")) {
                None => IfAbsent::Error,
                Some(function) if function.is_empty() => IfAbsent::DefaultOfType,
                Some(_) => IfAbsent::Computed,
            },
            is_flattened: serde(&field.attrs, "flatten").is_some(),
            has_own_form: serde(&field.attrs, "serialize_with").is_some(),
            is_only_read: serde(&field.attrs, "skip_serializing").is_some(),
        }
    };
    let serialised = fields.iter().filter(|field| !is_skipped(&field.attrs));
    serialised.map(field).collect()
}

fn is_skipped(attributes: &[Attribute]) -> bool {
    serde(attributes, "skip").is_some()
}
