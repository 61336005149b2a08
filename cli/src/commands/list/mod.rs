//! `sim list`: lists what exists, with a short description of each item. With a name, prints all details of one item.

mod bugs;
mod item;
mod lessons;

use checker::explore::SAMPLERS;
use checker::{properties, witness};
use models::consensus::raft::rules::Rules;
use models::consensus::zab;
use models::levels::gates::follows;
use models::rules::{Features, PRESETS, Preset, coordination};
use scenarios::builtin::{self, Builtin};
use scenarios::diagnosis::answer::Exit;
use serde_json::{Value, json};
use sim_core::words::joined;
use sim_formats::scenario::event_list::EVENTS;
use sim_formats::scenario::settings::{SETTINGS, Setting, Support};
use sim_steps::vocabulary::CHAPTERS;
use sim_text::renamed::{current_name, released_name};

use super::Call;
use crate::answers::search_report::print_wrapped;
use crate::args::help::USUAL_SETTINGS;
use crate::args::{Lang, List, ListKind};
use crate::exit::{CommandResult, known};
use crate::process::output::{Format, Output, Verbosity};
use crate::report::Report;
use crate::{overrides, settings, specs};
use item::{Form, Item};

/// The columns that a list shows only with `-v`. The details of an item and the JSON always have them.
const MINOR_COLUMNS: [&str; 4] = ["file", "page", "question", "manual"];

/// The items of a list.
struct Listing<'w> {
    what: &'w str,
    items: Vec<Item>,
    form: Form,
}

/// Prints a list, or one item of it.
pub fn run(call: &mut Call<'_>, args: &List) -> CommandResult {
    let Some(what) = args.what else { return overview(call) };
    let word = &settings::name_of(what);
    let items = items(call, what);
    let Some(name) = args.name.as_deref() else {
        if what == ListKind::Settings && call.settings.preset().is_none() && call.out.format == Format::Human {
            print_wrapped(call.out, "Kafka's settings for --set: ", USUAL_SETTINGS);
            call.out
                .line("`sim list settings --release 4.4` has all of them. These are the settings of sim itself:\n");
        }
        let form = if what == ListKind::Bugs { Form::Bugs } else { Form::Rows };
        return print(call, word, items, form);
    };
    if matches!(what, ListKind::Bugs | ListKind::Findings) {
        let (items, form) = bugs::matching(what, name, call.settings.lang())?;
        return print(call, word, items, form);
    }
    if what == ListKind::Lessons {
        let found = lessons::matching(name, call.settings.lang())?;
        return print(call, word, found, Form::Paragraphs);
    }
    let names: Vec<&str> = items.iter().map(|item| current_name(&item.name)).collect();
    known(&singular(word), word, current_name(name), &names)?;
    let item = items
        .into_iter()
        .find(|item| current_name(&item.name) == current_name(name));
    print_item(call, what, word, item.expect("its name was looked up"))
}

fn overview(call: &mut Call<'_>) -> CommandResult {
    use clap::ValueEnum;
    let lists = ListKind::value_variants()
        .iter()
        .filter_map(ValueEnum::to_possible_value);
    let about = |list: &clap::builder::PossibleValue| list.get_help().map(ToString::to_string).unwrap_or_default();
    let items: Vec<Item> = lists.map(|list| Item::new(list.get_name(), about(&list))).collect();
    print(call, "lists", items, Form::Rows)
}

/// Returns `property` for `properties`.
fn singular(list: &str) -> String {
    match list.strip_suffix("ies") {
        Some(stem) => format!("{stem}y"),
        None if list.ends_with("sses") || list.ends_with("ches") => list.trim_end_matches("es").to_owned(),
        None => list.trim_end_matches('s').to_owned(),
    }
}

fn print(call: &mut Call<'_>, what: &str, items: Vec<Item>, form: Form) -> CommandResult {
    call.answer(&Listing { what, items, form }, Exit::Expected)
}

impl Listing<'_> {
    /// Returns the header, and a row for each item.
    fn rows(&self, verbosity: Verbosity) -> Vec<Vec<String>> {
        let all = self
            .items
            .iter()
            .take(1)
            .flat_map(|item| item.columns.keys().map(String::as_str));
        let columns =
            Vec::from_iter(all.filter(|column| verbosity == Verbosity::Verbose || !MINOR_COLUMNS.contains(column)));
        let header = [&["name"], &columns[..], &["description"]].concat();
        let mut rows = vec![header.iter().map(|word| word.to_uppercase()).collect()];
        rows.extend(self.items.iter().map(|item| item.row(&columns)));
        rows
    }
}

impl Report for Listing<'_> {
    const SCHEMA: &'static str = "sim.list/1";

    fn text(&self, out: &mut Output) {
        match self.form {
            Form::Rows => out.narrow_list(&self.rows(out.verbosity)),
            Form::Details => out.columns(&self.items[0].details(out.verbosity)),
            Form::Paragraphs => {
                let items = Vec::from_iter(self.items.iter().map(|item| item.paragraph(out.verbosity)));
                out.columns(&items.join(&Vec::new()));
            }
            Form::Bugs => bugs::print(out, &self.items),
            Form::File => out.verbatim(self.items[0].columns["text"].as_str().unwrap_or_default()),
        }
    }

    /// # JSON: sim.list/1
    ///
    /// The answer of `sim list`.
    ///
    /// - `what`: The name of the list.
    /// - `items`: Each has `name` and `about`, and a key for each further column of the text.
    fn json(&self) -> Value {
        json!({ "what": released_name(self.what), "items": self.items })
    }
}

fn items(call: &Call<'_>, what: ListKind) -> Vec<Item> {
    match what {
        ListKind::Lessons => lessons::items(call.settings.lang()),
        ListKind::Scenarios => scenarios(call.settings.lang()),
        ListKind::Recordings => described(builtin::recordings().iter().map(|one| (one.name, one.about()))),
        ListKind::Presets => PRESETS.iter().map(preset_item).collect(),
        ListKind::Switches => switches(call),
        ListKind::Properties => property_items(call.settings.lang()),
        ListKind::Witnesses => described(witness::ALL.iter().copied()),
        ListKind::Faults => described(overrides::fault_kinds()),
        ListKind::Events => EVENTS
            .iter()
            .map(|(name, example, about)| Item::new(*name, *about).with("example", *example))
            .collect(),
        ListKind::Sentences => {
            let sentences = CHAPTERS.iter().flat_map(|chapter| chapter.sentences);
            Vec::from_iter(sentences.map(|it| Item::new(it.example, it.template)))
        }
        ListKind::Samplers => {
            let samplers = SAMPLERS.iter().map(|(name, _, about)| (*name, *about));
            described(samplers.chain([(sim_explorer::NAME, sim_explorer::ABOUT)]))
        }
        ListKind::Settings => settings_items(call),
        ListKind::Bugs | ListKind::Findings => bugs::items(what),
        ListKind::Specs => described(specs::all()),
    }
}

/// Returns items that have only a name and a description.
fn described(all: impl IntoIterator<Item = (&'static str, impl Into<String>)>) -> Vec<Item> {
    all.into_iter().map(|(name, about)| Item::new(name, about)).collect()
}

fn scenarios(lang: Lang) -> Vec<Item> {
    let about = |scenario: &sim_formats::scenario::schema::Scenario| match (&scenario.about, lang) {
        (Some(about), Lang::Ko) => about.ko.clone().unwrap_or_else(|| about.en.clone()),
        (Some(about), Lang::En | Lang::Auto) => about.en.clone(),
        (None, _) => String::new(),
    };
    let item = |builtin: &Builtin| Item::new(builtin.name(), about(&builtin.scenario())).with("file", builtin.file());
    builtin::ALL.iter().chain(builtin::EXAMPLES).map(item).collect()
}

fn property_items(lang: Lang) -> Vec<Item> {
    let claim = |about: &properties::About| match lang {
        Lang::Ko => about.korean,
        Lang::En | Lang::Auto => about.claim,
    };
    described(properties::ALL.iter().map(|about| (about.name, claim(about))))
}

/// Lists the switches of nodes, of a KRaft quorum, of ZooKeeper servers and of coordinators. With a preset, shows their values in that
/// preset.
fn switches(call: &Call<'_>) -> Vec<Item> {
    let preset = call.settings.preset().and_then(models::rules::preset);
    let of_nodes = preset.map(|preset| preset.features.words());
    let of_quorum = preset.map(|preset| Rules::of_preset(preset.name).words());
    let of_servers = preset.map(|_| zab::Rules::ALL_ON.words());
    let of_coordinators = preset.map(|preset| coordination::Rules::of_preset(preset.name).words());
    let tables = [
        rows(Features::TABLE, Features::values(), of_nodes),
        rows(Rules::TABLE, Rules::values(), of_quorum),
        rows(zab::Rules::TABLE, zab::Rules::values(), of_servers),
        rows(
            coordination::Rules::TABLE,
            coordination::Rules::values(),
            of_coordinators,
        ),
    ];
    tables.into_iter().flatten().collect()
}

type Words<T> = Vec<(&'static str, T)>;

/// Returns an item for each switch of a table (name, source, description). Shows the value in `counts`, or else all possible
/// values.
fn rows(
    table: &'static [(&str, &str, &str)],
    all: Words<Vec<&'static str>>,
    counts: Option<Words<&'static str>>,
) -> impl Iterator<Item = Item> {
    table
        .iter()
        .zip(all)
        .enumerate()
        .map(move |(at, ((name, source, about), (_, all)))| {
            let value = counts
                .as_ref()
                .map_or_else(|| all.join("|"), |words| words[at].1.to_owned());
            let about = follows(name).added_to(about.trim());
            Item::new(*name, about).with("value", value).with("source", *source)
        })
}

fn settings_items(call: &Call<'_>) -> Vec<Item> {
    if let Some(preset) = call.settings.preset() {
        let named = call.settings.named_preset().and_then(version_in);
        return SETTINGS
            .iter()
            .filter_map(|setting| kafka_setting(setting, preset, named))
            .collect();
    }
    let row = |(setting, value, source): (&settings::Setting, &str, &settings::Source)| {
        Item::new(setting.name, setting.about)
            .with("value", value)
            .with("source", source.to_string())
    };
    call.settings.all().map(row).collect()
}

/// Returns the version in a name such as `2.4.1` or `zk-2.4`.
fn version_in(name: &str) -> Option<(u32, u32)> {
    let mut numbers = name.rsplit('-').next()?.split('.').map(str::parse);
    Some((numbers.next()?.ok()?, numbers.next()?.ok()?))
}

fn kafka_setting(setting: &Setting, preset: &str, named: Option<(u32, u32)>) -> Option<Item> {
    let value = match named {
        Some(_) => setting.default_of_version(preset, named)?,
        None => setting.default_under(preset)?,
    };
    let support = match setting.support {
        Support::Modelled => "",
        Support::Ignored | Support::NotModelled => "not modelled",
    };
    let item = Item::new(setting.name, setting.meaning);
    let item = item
        .with("scope", setting.scope.name())
        .with("default", value)
        .with("unit", setting.unit.name());
    Some(item.with("support", support))
}

/// Prints all details of one item.
fn print_item(call: &mut Call<'_>, what: ListKind, word: &str, item: Item) -> CommandResult {
    let detailed = match what {
        ListKind::Properties => property(&item.name),
        ListKind::Presets => preset(&item.name),
        ListKind::Scenarios => {
            let text = builtin::find(&item.name).map_or("", |builtin| builtin.text);
            let file = Item::new(item.name, item.about).with("text", text);
            return print(call, word, vec![file], Form::File);
        }
        ListKind::Switches | ListKind::Witnesses | ListKind::Faults | ListKind::Events | ListKind::Samplers => None,
        ListKind::Settings | ListKind::Specs | ListKind::Recordings | ListKind::Sentences => None,
        ListKind::Bugs | ListKind::Findings | ListKind::Lessons => None,
    };
    print(call, word, vec![detailed.unwrap_or(item)], Form::Details)
}

fn property(name: &str) -> Option<Item> {
    let about = properties::about(name)?;
    let squeezed = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
    let item = Item::new(about.name, about.claim)
        .with("korean", about.korean)
        .with("formula", squeezed(about.formula));
    Some(
        item.with("assumptions", squeezed(about.assumptions))
            .with("source", about.source),
    )
}

fn preset_item(preset: &Preset) -> Item {
    let releases = sim_formats::preset::releases_of(preset.name);
    Item::new(preset.name, preset.about).with("releases", releases.unwrap_or_else(|| "-".to_owned()))
}

fn preset(name: &str) -> Option<Item> {
    let preset = models::rules::preset(name)?;
    let words = preset.features.words().into_iter();
    let lines = words.map(|(switch, value)| format!("{switch} = {value}"));
    Some(preset_item(preset).with("switches", joined(lines, "\n")))
}
