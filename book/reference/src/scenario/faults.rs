//! Expands the macro that declares the struct `Faults`, because `syn` does not look into macros.

use crate::sources::{Sources, between};

const BUDGET: &str = "scenarios/formats/src/scenario/faults.rs";
const KINDS: &str = "models/src/terms/faults.rs";

/// Returns the sources with the struct written out. Each field has the description that `sim list faults` prints.
pub fn expanded(sources: &Sources) -> Result<Sources, String> {
    let declaration = declaration(sources).ok_or_else(|| format!("a macro in {BUDGET} or {KINDS} has a new form"))?;
    let mut sources = sources.clone();
    sources.entry(BUDGET.to_owned()).or_default().push_str(&declaration);
    Ok(sources)
}

fn declaration(sources: &Sources) -> Option<String> {
    let (budget, kinds) = (sources.get(BUDGET)?, between(sources.get(KINDS)?, "\nkinds! {", "\n}")?);
    let template = between(budget, "=> {", "impl Faults")?;
    let (before, repeated) = template.split_once("$(")?;
    let (_, after) = repeated.split_once(")*")?;
    let mut fields = String::new();
    for row in between(budget, "\nbudget! {\n", "\n}")?.lines() {
        let (field, kind) = row.trim().trim_end_matches(',').split_once(": ")?;
        let field = field.rsplit(' ').next()?.trim_matches('"');
        let about = between(kinds, &format!(" {kind} \""), "\";")?.rsplit('"').next()?;
        fields += &format!("/// {about}\n{field}: u8,\n");
    }
    Some(format!("{before}{fields}{after}"))
}
