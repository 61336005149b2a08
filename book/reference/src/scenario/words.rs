//! Describes the type and the default of a field in the words of a user.

use super::headings;
use crate::markdown::alternatives;
use crate::types::definition::{IfAbsent, Variant};
use crate::types::shape::Shape;

/// Returns the words for a type, such as "list of node ids".
pub fn type_words(shape: &Shape) -> Result<String, String> {
    words(shape).map(|(singular, _)| singular)
}

/// Returns the singular and the plural.
fn words(shape: &Shape) -> Result<(String, String), String> {
    let container = |name: &str, content: String| (format!("{name} {content}"), format!("{name}s {content}"));
    let invariable = |text: String| (text.clone(), text);
    Ok(match shape {
        Shape::Opaque(name) => noun(name).map(|noun| (noun.to_owned(), format!("{noun}s")))?,
        Shape::Optional(inner) => words(inner)?,
        Shape::List(item) => container("list", format!("of {}", words(item)?.1)),
        Shape::Map(key, value) => container("map", format!("from {} to {}", words(key)?.1, words(value)?.1)),
        Shape::Tuple(parts) => {
            let parts: Vec<String> = parts.iter().map(type_words).collect::<Result<_, _>>()?;
            invariable(format!("({})", parts.join(", ")))
        }
        Shape::Defined(choice) if choice.is_choice() => {
            invariable(alternatives(&choice.variants.iter().map(spelling).collect::<Vec<_>>()))
        }
        Shape::Defined(definition) => invariable(headings::link(&definition.name)),
    })
}

fn noun(name: &str) -> Result<&'static str, String> {
    Ok(match name {
        "String" => "string",
        "bool" => "boolean",
        "u8" | "u16" | "u32" | "u64" | "PartitionIndex" => "number",
        "NodeId" | "BrokerId" => "node id",
        "TimeSpan" => "duration",
        "ConfigValue" => "value",
        _ => return Err(format!("the type `{name}` has no noun in scenario/words.rs")),
    })
}

/// Returns `Kill` or `Violates(...)`, in backticks.
pub fn spelling(variant: &Variant) -> String {
    let content = if variant.fields.is_empty() { "" } else { "(...)" };
    format!("`{}{content}`", variant.name)
}

/// Returns the value of a missing field, if its type shows it.
pub fn default_words(shape: &Shape, if_absent: IfAbsent) -> Option<String> {
    let words = match (if_absent, shape) {
        (IfAbsent::Computed, _) => return None,
        (_, Shape::Optional(_)) => "none",
        (IfAbsent::Error, _) => "required",
        (_, Shape::Defined(choice)) if !choice.variants.is_empty() => {
            return choice.variants.iter().find(|variant| variant.is_default).map(spelling);
        }
        (_, Shape::Opaque(name)) => match noun(name).ok()? {
            "boolean" => "`false`",
            "number" => "0",
            "string" => "empty",
            _ => return None,
        },
        (_, Shape::Tuple(_)) => return None,
        (_, Shape::List(_) | Shape::Map(..) | Shape::Defined(_)) => "empty",
    };
    Some(words.to_owned())
}
