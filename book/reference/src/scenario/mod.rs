//! Describes the types that a scenario file can contain, for `docs/scenarios.md`.
//!
//! The doc comment of a field or a variant is its text on the page. Its sentences `Default: ...` and `Example: ...` get own columns.

mod comment;
mod faults;
mod headings;
mod section;
mod words;

use crate::sources::Sources;
use crate::types::definition::Definition;
use crate::types::modules::{Modules, module_of};
use crate::types::shape::Shape;
use section::Section;

const SCHEMA: &str = "scenarios/formats/src/scenario/schema.rs";

/// Returns a section for `Scenario`, and for each type with fields that it can contain.
///
/// # Errors
/// Names a field whose type or default the page cannot describe.
pub fn page(sources: &Sources) -> Result<String, String> {
    let sources = faults::expanded(sources)?;
    let modules = &Modules::new(&sources);
    let root = Shape::named(modules, &module_of(SCHEMA), &["Scenario".to_owned()]);
    let mut definitions = reachable(modules, root);
    if definitions.is_empty() {
        return Err(format!("{SCHEMA} has no struct `Scenario`"));
    }
    definitions.retain(|definition| !definition.is_choice());
    definitions.sort_by_key(|definition| headings::position(&definition.name));
    let section = |definition| Section { modules, definition }.markdown();
    definitions.iter().map(section).collect()
}

fn reachable(modules: &Modules<'_>, root: Shape) -> Vec<Definition> {
    let (mut open, mut reached) = (root.into_definitions(), Vec::<Definition>::new());
    while let Some(next) = open.pop() {
        if reached
            .iter()
            .any(|old| old.name == next.name && old.module == next.module)
        {
            continue;
        }
        let shapes = next
            .all_fields()
            .map(|field| Shape::of(modules, &next.module, &field.rust_type));
        open.extend(shapes.flat_map(Shape::into_definitions));
        reached.push(next);
    }
    reached
}
