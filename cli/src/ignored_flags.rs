//! Reports global flags that a command ignores: a warning for `--release` and `--set`, and a hint for `--lang ko`.

use models::rules::plane;

use crate::args::{Lang, ListKind, Verb};
use crate::call::Call;
use crate::idle_settings::{is_idle_in_audit, is_unread};
use crate::settings::Source;

/// A flag that changes the rules, as the user typed it.
#[derive(Clone, Copy)]
enum Rules<'f> {
    Preset(&'f str),
    Set(&'f str),
}

/// Warns about `--release` and `--set` if the command ignores them. A preset of a variable or of sim.ron is only a default, and
/// gets a hint.
pub fn warn(verb: &Verb, call: &mut Call<'_>) {
    let settings = &call.settings;
    let preset = settings.preset_flag().map(Rules::Preset);
    let sets = settings.overrides.iter().map(|word| Rules::Set(word));
    let mut ignored = Vec::new();
    for flag in preset.into_iter().chain(sets) {
        if let Some(why) = reason_to_ignore(verb, flag) {
            let typed = match flag {
                Rules::Preset(name) => format!("--release {name}"),
                Rules::Set(word) => format!("--set {word}"),
            };
            ignored.push((
                format!("{typed} has no effect here: {why}"),
                suggest_command(verb, flag, &typed),
            ));
        }
    }
    for (message, help) in ignored {
        call.ignores(message, help);
    }
    let settings = &call.settings;
    if let (Some(name), Source::Variable(variable)) = (settings.preset(), settings.source("preset"))
        && reason_to_ignore(verb, Rules::Preset(name)).is_some()
    {
        call.out.hint(format_args!("{variable}={name} has no effect here"));
    }
}

/// Prints a hint if the user asks for Korean and the command has only English texts.
pub fn english_only(verb: &Verb, call: &mut Call<'_>) {
    let has_korean = matches!(
        verb,
        Verb::Lab(_) | Verb::List(_) | Verb::Serve(_) | Verb::Page(_) | Verb::Report(_)
    );
    let asked = *call.settings.source("lang") == Source::Flag && call.settings.lang() == Lang::Ko;
    if asked && !has_korean {
        call.out.hint(
            "--lang ko has no effect here: only the lessons, the web UI, HTML reports and `sim list` have Korean texts",
        );
    }
}

/// Returns why a command ignores a flag. Returns `None` if the command uses the flag, or prints its own warning.
fn reason_to_ignore(verb: &Verb, flag: Rules<'_>) -> Option<&'static str> {
    let (key, value) = match flag {
        Rules::Set(word) => word.split_once('=').unwrap_or_default(),
        Rules::Preset(_) => ("", ""),
    };
    match (verb, flag) {
        (Verb::Confirm(_) | Verb::Record(_), _) => None,
        _ if is_unread(key, value) && !runs_kafka(verb) => Some("the model has nothing that depends on it"),
        (Verb::Audit(_) | Verb::Plan(_) | Verb::Whence(_), _) if is_idle_in_audit(key, value) => {
            Some("this command only tries faults, with a few small records")
        }
        (Verb::Plan(_) | Verb::Whence(_), _) if key == "acks" => Some("this command is about writes with acks=all"),
        (Verb::Ctl(_), _) => Some("the cluster keeps the release and the settings that `sim serve` has given it"),
        (
            Verb::Run(_)
            | Verb::Test(_)
            | Verb::Shell(_)
            | Verb::Serve(_)
            | Verb::Page(_)
            | Verb::Audit(_)
            | Verb::Plan(_)
            | Verb::Whence(_)
            | Verb::Lag(_)
            | Verb::Explore(_)
            | Verb::Check(_)
            | Verb::Sweep(_)
            | Verb::Graph(_),
            _,
        ) => None,
        // These commands warn about the flag themselves if their input is a trace.
        (Verb::Replay(_) | Verb::Shrink(_) | Verb::Explain(_) | Verb::Report(_) | Verb::Describe(_), _) => None,
        (Verb::Branch(_) | Verb::Export(_), _) => None,
        (Verb::Compare(_) | Verb::New(_), _) => None,
        (Verb::Matrix(_) | Verb::Autopsy(_), Rules::Preset(_)) => None,
        (Verb::Autopsy(_), Rules::Set(_)) => Some("the files have the settings of their cluster"),
        (Verb::List(args), Rules::Preset(_)) if matches!(args.what, Some(ListKind::Switches | ListKind::Settings)) => {
            None
        }
        (Verb::List(_), Rules::Preset(_)) => Some("this list is the same for all releases"),
        (Verb::List(_), Rules::Set(_)) => Some("a list has no scenario to change"),
        (Verb::Conform(_), _) => Some("a recording names its release and its settings"),
        (Verb::Validate(_), _) => Some("files are checked as they are"),
        (Verb::Selfcheck(_), _) => Some("the same scenarios run on every machine"),
        (Verb::Merge(_), _) => Some("the parts have their own release and settings"),
        (Verb::Completions(_) | Verb::Man(_), _) => Some("no scenario is run"),
        (Verb::Spec(_), _) => Some("a specification has rules of its own"),
        (Verb::Mutants(_) | Verb::Matrix(_), _) => Some("each bug has its own release and settings"),
        (Verb::Lab(_), _) => Some("each lab has its own release and settings"),
    }
}

fn runs_kafka(verb: &Verb) -> bool {
    match verb {
        Verb::Explore(args) => args.kafka.is_some(),
        Verb::Run(args) => args.kafka.is_some(),
        Verb::Replay(args) => args.kafka.is_some(),
        _ => false,
    }
}

/// Suggests a command that uses the flag.
fn suggest_command(verb: &Verb, flag: Rules<'_>, typed: &str) -> String {
    match (verb, flag) {
        (_, Rules::Set(word)) if word.split_once('=').is_some_and(|(key, value)| is_unread(key, value)) => {
            "`sim list settings --release 4.4` says which settings are modelled".to_owned()
        }
        (Verb::List(_), Rules::Preset(name)) => format!("`sim list releases {name}` shows the release"),
        (Verb::Mutants(args), Rules::Preset(name)) if plane(name).is_some() => {
            let names: String = args.names.iter().map(|name| format!(" {name}")).collect();
            format!("`sim matrix{names} {typed}` tries the bugs under it")
        }
        (_, Rules::Preset(name)) if plane(name) == Some("zk") => {
            format!("`sim run 23-zookeeper {typed}` plays a scenario under it")
        }
        _ => format!("`sim run tour {typed}` plays a scenario with it"),
    }
}
