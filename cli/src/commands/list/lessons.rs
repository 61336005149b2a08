//! Lists the lessons, and prints the lessons and labs for a word or a question.

use page::script;
use page::subjects::{SubjectKind, SubjectMatch, find, is_korean};
use scenarios::lab::{ALL, Words};
use sim_text::input::spelling::did_you_mean;

use super::item::Item;
use crate::args::{Lang, command};
use crate::exit::CallError;
use crate::labs::localized;

pub fn items(lang: Lang) -> Vec<Item> {
    let lessons = (1..).zip((1..).map_while(script));
    let listed =
        lessons.map(|(number, lesson)| item(SubjectKind::Lesson, number, &lesson.title, &lesson.question, lang));
    listed.collect()
}

fn item(kind: SubjectKind, number: usize, title: &Words, question: &Words, lang: Lang) -> Item {
    let (noun, verb, lesson) = match kind {
        SubjectKind::Lesson => ("lesson", "serve --lesson", script(number)),
        SubjectKind::Lab => ("lab", "lab play", None),
    };
    let flag = if lang == Lang::Ko { " --lang ko" } else { "" };
    let item = Item::new(format!("{noun} {number}"), localized(title, lang))
        .with("open", format!("sim {verb} {number}{flag}"))
        .with("question", localized(question, lang));
    let Some(lesson) = lesson else { return item };
    item.with("manual", lesson.manual.join(" "))
}

/// Returns the best lessons and labs for a question. A question in Korean is answered in Korean.
pub fn matching(question: &str, lang: Lang) -> Result<Vec<Item>, CallError> {
    let lang = if is_korean(question) { Lang::Ko } else { lang };
    let numbered = question.trim_start_matches("lesson ").parse().ok().and_then(script);
    let found = find(numbered.as_ref().map_or(question, |lesson| &lesson.title.en));
    if found.is_empty() {
        return Err(unknown(question));
    }
    let listed = |it: &SubjectMatch| item(it.kind, it.number, &it.title, &it.question, lang);
    Ok(found.iter().map(listed).collect())
}

fn unknown(question: &str) -> CallError {
    let verbs = String::from_iter(command().get_subcommands().map(|verb| format!("{} ", verb.get_name())));
    let lessons = (1..).map_while(script).map(|lesson| lesson.title);
    let titles = lessons.chain(ALL.iter().map(|files| files.lab().title));
    let concept = |title: String| title.split(':').next().unwrap_or_default().to_lowercase() + " ";
    let names = verbs + &String::from_iter(titles.flat_map(|title| [title.en, title.ko]).map(concept));
    let near = did_you_mean(&question.to_lowercase(), names.split([' ', '(', ')'])).filter(|name| *name != question);
    let meant = near.map_or_else(String::new, |name| format!("did you mean `sim help {name}`? "));
    let help = meant + "`sim list lessons` lists the lessons, and `sim help --all` the commands";
    CallError::usage(format!("there is no command, lesson or lab for `{question}`")).help(help)
}
