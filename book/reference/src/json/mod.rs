//! Collects the descriptions of the JSON schemas from the functions that write them, for `docs/json.md`.
//!
//! Such a function has the heading `# JSON: sim.NAME/1` in its doc comment, and below it a list of the keys in its code.
//! A paragraph that ends with "the fields of" and a link to a struct becomes a table of the keys of that struct.

mod emitters;
mod fields;
mod keys;

use std::collections::{BTreeMap, BTreeSet};

use crate::markdown::prose;
use crate::sources::Sources;
use crate::types::modules::{Modules, module_of};
use crate::types::shape::Shape;
use emitters::{Emitter, HEADING, emitters, schemas};

/// Returns a section for each title. The shared parts come first, because their titles have capitals.
///
/// # Errors
/// Names a schema without a description, or a key that only the code or only its description has.
pub fn page(sources: &Sources) -> Result<String, String> {
    let modules = Modules::new(sources);
    let (mut sections, mut declared) = (BTreeMap::<String, String>::new(), BTreeSet::new());
    let is_relevant = |text: &str| text.contains(HEADING) || text.contains("const SCHEMA");
    for (path, _) in sources.iter().filter(|(_, text)| is_relevant(text)) {
        let module = module_of(path);
        let items = modules.items(&module);
        declared.extend(schemas(&items));
        for emitter in emitters(&items) {
            let text = description(&modules, &module, &emitter);
            let text = text.map_err(|problem| format!("{path}, the function of {}: {problem}", emitter.title))?;
            sections.entry(emitter.title).or_default().push_str(&text);
        }
    }
    if let Some(schema) = declared.iter().find(|schema| !sections.contains_key(*schema)) {
        return Err(format!(
            "no function has the heading `{HEADING}{schema}` in its doc comment"
        ));
    }
    if let Some(title) = sections
        .keys()
        .find(|title| title.starts_with("sim.") && !declared.contains(*title))
    {
        return Err(format!("a comment describes {title}, but no report has this schema"));
    }
    Ok(sections
        .iter()
        .map(|(title, text)| format!("\n## {title}\n{text}"))
        .collect())
}

fn description(modules: &Modules<'_>, module: &[String], emitter: &Emitter) -> Result<String, String> {
    keys::check(&emitter.keys, &emitter.blocks)?;
    let mut text = String::new();
    for group in emitter
        .blocks
        .chunk_by(|one, next| one.starts_with("- ") && next.starts_with("- "))
    {
        text += "\n";
        for block in group {
            text += &match block.split_once("the fields of [`") {
                Some((before, link)) => {
                    format!("{}these keys:\n{}", prose(before), linked_keys(modules, module, link)?)
                }
                None => prose(block) + "\n",
            };
        }
    }
    Ok(text)
}

/// Returns the table of a struct. `link` is the rest of an intra-doc link after its first backtick.
fn linked_keys(modules: &Modules<'_>, module: &[String], link: &str) -> Result<String, String> {
    let target = link.split_once("](").map_or(link, |(_, target)| target);
    let target = target.split(['`', ')']).next().unwrap_or(target);
    let path: Vec<String> = target.split("::").map(str::to_owned).collect();
    match Shape::named(modules, module, &path) {
        Shape::Defined(definition) => Ok(fields::key_table(modules, &definition)),
        _ => Err(format!("`{target}` is no struct that derives `Serialize`")),
    }
}

#[cfg(test)]
mod tests {
    use super::{Sources, page};

    fn generated(comment: &str) -> Result<String, String> {
        let source = format!(
            "impl Report for A {{
                const SCHEMA: &str = \"sim.a/1\";
                {comment}
                fn json(&self) -> Value {{ let mut json = json!({{ \"a\": 1 }}); json[\"b\"] = json!(self.b); json }}
            }}
            #[derive(Serialize)]
            struct B {{ #[serde(rename = \"how\")] c: Vec<C>, #[serde(skip)] d: u8 }}
            #[derive(Serialize)]
            #[serde(rename_all = \"kebab-case\")]
            enum C {{ NotSeen }}"
        );
        page(&Sources::from([("cli/src/a.rs".to_owned(), source)]))
    }

    #[test]
    fn a_linked_struct_becomes_a_table() {
        let page = generated("/// # JSON: sim.a/1\n/// - `a`: One.\n///\n/// `b` has the fields of [`B`].");
        let table = "| key | meaning |\n|---|---|\n| `how` | - `not-seen` |\n";
        assert_eq!(
            page,
            Ok(format!("\n## sim.a/1\n\n- `a`: One.\n\n`b` has these keys:\n\n{table}"))
        );
    }

    #[test]
    fn a_description_that_differs_from_the_code_is_an_error() {
        for (comment, problem) in [
            ("", "no function has the heading `# JSON: sim.a/1`"),
            ("/// # JSON: sim.a/1\n/// - `a`: One.", "lacks the key `b`"),
            ("/// # JSON: sim.a/1\n/// - `a`, `b`, `c`: One.", "has the key `c`"),
        ] {
            assert!(generated(comment).unwrap_err().contains(problem), "{problem}");
        }
    }
}
