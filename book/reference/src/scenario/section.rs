//! Writes the section of one struct or enum.

use super::comment::Comment;
use super::headings::{WITH_SUBSECTIONS, heading};
use super::words::{default_words, spelling, type_words};
use crate::markdown::{labelled, table};
use crate::types::definition::{Definition, Field, Variant};
use crate::types::modules::Modules;
use crate::types::shape::Shape;

const FIELD_COLUMNS: [&str; 4] = ["field", "type", "default", "meaning"];

pub struct Section<'s> {
    pub modules: &'s Modules<'s>,
    pub definition: &'s Definition,
}

impl Section<'_> {
    pub fn markdown(&self) -> Result<String, String> {
        let Definition {
            name,
            doc,
            fields,
            variants,
            ..
        } = self.definition;
        let mut text = format!("\n## {}\n{}", heading(name), paragraphs(doc));
        if variants.is_empty() {
            text += &self.field_table(fields)?;
        } else if WITH_SUBSECTIONS.contains(&name.as_str()) {
            for Variant { name, doc, fields, .. } in variants {
                text += &format!("\n### {name}\n{}{}", paragraphs(doc), self.field_table(fields)?);
            }
        } else {
            let rows: Vec<_> = variants
                .iter()
                .map(|one| self.variant_row(one))
                .collect::<Result<_, _>>()?;
            text += &table(["value", "meaning", "fields"], &rows);
        }
        Ok(text)
    }

    fn field_table(&self, fields: &[Field]) -> Result<String, String> {
        let rows: Vec<_> = fields.iter().map(|one| self.field_row(one)).collect::<Result<_, _>>()?;
        Ok(table(FIELD_COLUMNS, &rows))
    }

    fn field_row(&self, field: &Field) -> Result<[String; 4], String> {
        let (name, comment) = (&field.name, Comment::new(&field.doc));
        let shape = Shape::of(self.modules, &self.definition.module, &field.rust_type);
        let default = comment
            .default
            .clone()
            .or_else(|| default_words(&shape, field.if_absent));
        let owner = &self.definition.name;
        let default =
            default.ok_or_else(|| format!("the comment of `{owner}::{name}` needs a sentence `Default: ...`"))?;
        let type_words = type_words(&shape)?;
        let meaning = comment.line() + &choices(shape);
        let label = comment.example.unwrap_or_else(|| format!("`{name}`"));
        Ok([label, type_words, default, meaning])
    }

    fn variant_row(&self, variant: &Variant) -> Result<[String; 3], String> {
        let mut fields = Vec::new();
        // The comment of `Event` describes the field `at` once for all events.
        for field in variant.fields.iter().filter(|field| field.name != "at") {
            let [label, type_words, default, meaning] = self.field_row(field)?;
            let head = match (field.name.as_str(), default.as_str()) {
                ("", _) => type_words,
                (_, "required") => format!("{label} ({type_words})"),
                _ => format!("{label} ({type_words}; default: {default})"),
            };
            fields.push(labelled(&head, &meaning));
        }
        let comment = Comment::new(&variant.doc);
        let label = comment.example.clone().unwrap_or_else(|| format!("`{}`", variant.name));
        Ok([label, comment.line(), fields.join("<br>")])
    }
}

/// Returns the comment of a type or a variant as paragraphs.
fn paragraphs(doc: &str) -> String {
    let comment = Comment::new(doc);
    let example = comment.example.map(|example| format!("Example: {example}"));
    let default = comment.default.map(|default| format!("Default: {default}."));
    let all = comment.paragraphs.into_iter().chain(default).chain(example);
    all.map(|paragraph| format!("\n{paragraph}\n")).collect()
}

/// Returns a line for each described value of an enum without a section.
fn choices(shape: Shape) -> String {
    let choices = shape.into_definitions().into_iter().filter(Definition::is_choice);
    let described = choices
        .flat_map(|choice| choice.variants)
        .filter(|one| !one.doc.is_empty());
    let line = |one: Variant| format!("<br>- {}: {}", spelling(&one), Comment::new(&one.doc).line());
    described.map(line).collect()
}
