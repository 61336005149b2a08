//! The items of `sim list bugs`. `sim list findings` has some of the same records, with other keys.

use scenarios::bugs::record::Record;
use scenarios::builtin::RENAMED;
use scenarios::diagnosis::known::{self, Status};
use scenarios::findings::Finding;
use sim_core::words::joined;
use sim_text::input::wrap;

use super::item::{Form, Item, SERVERS_KEY};
use crate::args::{Lang, ListKind};
use crate::exit::CallError;
use crate::named_runs;
use crate::process::output::Output;

const TITLE_WIDTH: usize = 96;
const HEADINGS: [&str; 3] = [
    "Bugs of Kafka. `sim list bugs NAME` describes one, and `sim replay NAME` shows it.",
    "Risks that Kafka accepts, and its limits after silent damage of a disk.",
    "No release had these: bugs that were fixed in time, safeguards that only tests remove, and our own mistakes.",
];

pub(super) fn items(list: ListKind) -> Vec<Item> {
    if list == ListKind::Findings {
        let defect = |known: &known::Known| {
            let item = Item::new(&known.name, &known.title);
            item.with("kind", known::kind_text(known)).with("page", &known.page)
        };
        return known::all().map(defect).collect();
    }
    let earlier = RENAMED.iter().filter_map(|(earlier, name)| {
        Some(Item {
            name: (*earlier).to_owned(),
            about: format!("the earlier name of {name}"),
            ..row(Record::named(name)?)
        })
    });
    Record::all().iter().map(row).chain(earlier).collect()
}

/// Returns the details of the bug with this name, alias or ticket, or the rows of all that share the ticket.
pub(super) fn matching(list: ListKind, word: &str, lang: Lang) -> Result<(Vec<Item>, Form), CallError> {
    let records = Record::matching(word.strip_prefix("bugs/").unwrap_or(word));
    if let [record] = records[..] {
        let mut item = details(record, lang);
        if (list == ListKind::Findings || record.layer.is_none())
            && let Some(known) = known::named(record.name)
        {
            item = item.with("kind", known::kind_text(known));
        }
        if record.short_name.as_deref() == Some(word) {
            word.clone_into(&mut item.name);
        }
        return Ok((vec![item], Form::Details));
    }
    if records.is_empty() {
        let names = Vec::from_iter(Record::all().iter().flat_map(Record::names));
        crate::exit::known("bug", "bugs", word, &names)?;
    }
    Ok((records.into_iter().map(row).collect(), Form::Bugs))
}

/// Prints a table for each heading.
pub(super) fn print(out: &mut Output, items: &[Item]) {
    let heading_of = |item: &Item| match Record::named(&item.name) {
        Some(record) if !record.is_real() => HEADINGS[2],
        Some(record) if matches!(record.status, Status::ByDesign | Status::Limit) => HEADINGS[1],
        Some(_) | None => HEADINGS[0],
    };
    let mut gap = "";
    for heading in HEADINGS {
        let group = items.iter().filter(|item| heading_of(item) == heading);
        let mut rows = Vec::from_iter(group.map(|item| item.row(&["harm", "affects", "status"])));
        if rows.is_empty() {
            continue;
        }
        rows.insert(
            0,
            ["NAME", "DAMAGE", "RELEASES", "STATUS", ""].map(str::to_owned).into(),
        );
        out.text(std::mem::replace(&mut gap, "\n"));
        crate::answers::search_report::print_wrapped(out, "", heading);
        // The titles are too long for a fifth column.
        let [name, damage, releases] = [0, 1, 2].map(|at| rows.iter().map(|row| row[at].len() + 2).max().unwrap_or(0));
        for row in rows {
            writeln!(out, "{:name$}{:damage$}{:releases$}{}", row[0], row[1], row[2], row[3]);
            for line in wrap::lines(&row[4], TITLE_WIDTH).iter().filter(|line| !line.is_empty()) {
                writeln!(out, "    {line}");
            }
        }
    }
}

fn row(record: &Record) -> Item {
    let card = record.card();
    let of_card = |text: fn(&scenarios::bugs::card::Card) -> String| card.as_ref().map(text).unwrap_or_default();
    let releases = record.releases_in_short().or_else(|| record.client.clone());
    Item::new(record.name, &record.title)
        .with("entry", of_card(|card| card.entry.to_string()))
        .with("layer", of_card(|card| card.layer.to_string()))
        .with("kind", of_card(|card| card.kind.name().to_owned()))
        .with("property", of_card(|card| card.property.clone()))
        .with("tickets", record.tickets.join(", "))
        .with("harm", record.harm.word())
        .with("affects", releases.unwrap_or_else(|| "none".to_owned()))
        .with("status", record.status_text())
}

fn details(record: &Record, lang: Lang) -> Item {
    let mut item = row(record).with("story", record.opening());
    item.minor = &["entry", "layer", "kind", "property", "affects", "affected"];
    if let Some(finding) = Finding::named(record.name) {
        item = with_finding(item, finding, lang);
    }
    let fix = record
        .fix
        .iter()
        .map(|(switch, value)| format!("--set {switch}={value}"));
    let replay = named_runs::embedded(record.name).map(|_| format!("sim replay {}", record.name));
    item.with("releases", record.releases_with_remarks())
        .with("affected", record.releases_with_remarks())
        .with("accepted_because", record.accepted_because.clone().unwrap_or_default())
        .with("fix_in_the_model", joined(fix, " "))
        .with("replay", replay.unwrap_or_default())
        .with("page", record.page())
}

/// Adds what happens, what to do, and the evidence.
fn with_finding(mut item: Item, finding: &Finding, lang: Lang) -> Item {
    let korean = finding.korean_account().filter(|_| lang == Lang::Ko);
    let account = korean.unwrap_or(finding.account());
    item = item.with("story", account.summary);
    let steps = (1..)
        .zip(account.steps)
        .map(|(number, (headline, text))| match *headline {
            "" => format!("{number}. {text}"),
            _ => format!("{number}. {headline}. {text}"),
        });
    let lines: Vec<String> = account.setup.map(str::to_owned).into_iter().chain(steps).collect();
    item = item
        .with("steps", lines.join("\n"))
        .with("what_to_do", account.advice.unwrap_or_default());
    for (label, text) in finding.facts() {
        item = item.with(
            &label
                .to_lowercase()
                .replace(' ', "_")
                .replace("real_kafka_servers", SERVERS_KEY),
            text,
        );
    }
    if let Some(translation) = korean.and(finding.korean.as_ref()) {
        item = item
            .with("conditions", &translation.conditions)
            .with("seen", &translation.seen);
    }
    item
}
