//! Puts pages together: each is one HTML file with its style, its program and its data.

use models::rules::PRESETS;
use serde::Serialize;
use sim_formats::trace::RULES_REVISION;

pub use crate::html::escaped;
use crate::lesson::Course;
use crate::path::PathLesson;
use crate::session::Session;
use crate::show::Show;
use crate::words::release;

/// Marks a file as a page of this program.
const GENERATOR: &str = r#"<meta name="generator" content="sim report">"#;

/// The policy of a page with a simulator. It makes no request.
const OFFLINE: &str = "script-src 'unsafe-inline' 'wasm-unsafe-eval'; worker-src blob:; form-action 'none'";
/// The policy of a page that asks its server.
const SERVED: &str = "script-src 'unsafe-inline'; connect-src 'self'; form-action 'self'";

/// The colours and controls of all pages.
pub const THEME: &str = include_str!("../assets/shared/theme.css");
/// The module that creates elements.
pub(crate) const DOM: &str = include_str!("../assets/shared/dom.js");
/// The style and the module of a lab.
pub(crate) const LAB: [&str; 2] = [
    include_str!("../assets/shared/lab.css"),
    concat!(
        include_str!("../assets/shared/lab-tables.js"),
        include_str!("../assets/shared/lab.js")
    ),
];

/// The styles and the module that show the pictures of the viewer.
pub(crate) const VIEWER: [&str; 3] = [
    include_str!("../assets/viewer/picture.css"),
    include_str!("../assets/viewer/stage.css"),
    include_str!("../assets/viewer/stage.js"),
];

macro_rules! assets {
    ($($name:literal),*) => {
        [$(include_str!(concat!("../assets/page/", $name))),*]
    };
}

/// The parts of a file.
#[derive(Clone, Copy)]
pub(crate) struct Document<'d> {
    pub title: &'d str,
    /// The directives of the content security policy for programs, forms and requests.
    pub policy: &'d str,
    /// The style sheets.
    pub styles: &'d [&'d str],
    /// The content of `body`.
    pub body: &'d str,
    /// The modules of the program. Each one imports only earlier ones, and exported names are unique.
    pub modules: &'d [&'d str],
}

impl Document<'_> {
    /// Returns the file. Its program finds the data in the element `data`.
    pub fn html(&self, data: &impl Serialize) -> String {
        let data = serde_json::to_string(data).expect("numbers, texts and lists are always JSON");
        [
            "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n",
            "<meta http-equiv=\"Content-Security-Policy\" content=\"",
            "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; ",
            self.policy,
            "\">\n",
            GENERATOR,
            "\n<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>",
            &escaped(self.title),
            "</title>\n<style>\n",
            &self.styles.concat(),
            "</style>\n</head>\n<body>\n",
            self.body,
            "<script type=\"application/json\" id=\"data\">",
            &escape_for_script(&data),
            "</script>\n<script type=\"module\">\n",
            &program(self.modules),
            "</script>\n</body>\n</html>\n",
        ]
        .concat()
    }
}

/// The content of the page with a cluster.
#[derive(Clone, Copy, Default, Serialize)]
pub struct Page<'p> {
    /// `en` or `ko`. Default: the language of the browser.
    pub lang: Option<&'p str>,
    /// The first session.
    pub session: Option<&'p Session>,
    /// Its run, so that the first picture needs no simulator.
    pub show: Option<&'p Show>,
    /// The first lesson in both sizes, if the page opens on its picture.
    pub lesson: Option<&'p [PathLesson; 2]>,
    /// The lab that the page opens with.
    pub course: Option<&'p Course>,
    /// `bootstrap.servers` of a live cluster, which the page shows in place of a session.
    pub live: Option<&'p str>,
    /// The simulator as WebAssembly, gzipped, in base64. Without it, the page asks its server.
    #[serde(skip)]
    pub module: Option<&'p str>,
    /// The HTML for a browser without JavaScript.
    #[serde(skip)]
    pub plain: &'p str,
}

/// The JavaScript modules of the page. Each stands behind those that it imports.
const MODULES: &[&str] = &assets![
    "patch.js",
    "state.js",
    "texts.js",
    "address.js",
    "source.js",
    "film.js",
    "session.js",
    "clock.js",
    "links.js",
    "cluster.js",
    "marks.js",
    "timeline.js",
    "story.js",
    "verdict.js",
    "browser.js",
    "protocol.js",
    "model-line.js",
    "path.js",
    "bugs.js",
    "terminal.js",
    "clients.js",
    "lab-viewer.js",
    "lessons.js",
    "dialogs.js",
    "settings.js",
    "actions.js",
    "toolbar.js",
    "main.js"
];

impl Page<'_> {
    /// Returns the file.
    pub fn html(&self) -> String {
        #[derive(Serialize)]
        #[serde(rename_all = "camelCase")]
        struct Data<'d> {
            #[serde(flatten)]
            page: &'d Page<'d>,
            /// Each preset with its name for people, the newest first.
            presets: Vec<(&'static str, String)>,
            worker: Option<&'static str>,
            link_version: u64,
            rules_revision: u32,
        }
        let [body, worker] = assets!["body.html", "worker.js"];
        let (policy, module) = match self.module {
            Some(module) => (
                OFFLINE,
                format!("<script type=\"application/gzip\" id=\"module\">{module}</script>\n"),
            ),
            None => (SERVED, String::new()),
        };
        let document = Document {
            title: "How Kafka keeps a record: a simulator of its replication",
            policy,
            styles: &[
                &[THEME, LAB[0]][..],
                &VIEWER[..2],
                &assets!["page.css", "timeline.css", "path.css", "cluster.css", "bugs.css"],
            ]
            .concat(),
            body: &format!("<noscript>{}</noscript>\n{body}{module}", self.plain),
            modules: &[&[DOM, LAB[1], VIEWER[2]][..], MODULES].concat(),
        };
        let presets = PRESETS.iter().rev().map(|preset| (preset.name, release(preset.name)));
        document.html(&Data {
            page: self,
            presets: presets.collect(),
            worker: self.module.map(|_| worker),
            link_version: crate::link::VERSION,
            rules_revision: RULES_REVISION,
        })
    }
}

/// Returns true if a file is a page of this program, which may be replaced.
pub fn is_page(text: &str) -> bool {
    text.contains(GENERATOR)
}

/// Joins modules. Each one keeps its own scope, and its exports become constants of the program.
fn program(modules: &[&str]) -> String {
    let mut program = String::new();
    for module in modules {
        let exports = module.lines().filter_map(|line| line.strip_prefix("export "));
        let names = exports.filter_map(|line| line.trim_start_matches("async ").split([' ', '(']).nth(1));
        let names = names.collect::<Vec<_>>().join(", ");
        let lines = module.lines().filter(|line| !line.starts_with("import "));
        let text: String = lines
            .flat_map(|line| [line.trim_start_matches("export "), "\n"])
            .collect();
        program += &if names.is_empty() {
            format!("{{\n{text}}}\n")
        } else {
            format!("const {{ {names} }} = (() => {{\n{text}return {{ {names} }};\n}})();\n")
        };
    }
    program
}

/// Replaces the characters with which JSON could end its `script` element or begin a comment.
fn escape_for_script(json: &str) -> String {
    json.replace('<', "\\u003c")
        .replace('>', "\\u003e")
        .replace('&', "\\u0026")
        .replace('\u{2028}', "\\u2028")
        .replace('\u{2029}', "\\u2029")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_text_ends_the_data_of_a_page() {
        let text = "</script><!-- & \u{2028}";
        assert_eq!(escape_for_script(text), r"\u003c/script\u003e\u003c!-- \u0026 \u2028");
        assert_eq!(escaped("<b title=\"&\">"), "&lt;b title=&quot;&amp;&quot;&gt;");
    }

    #[test]
    fn modules_share_only_their_exports() {
        let first = "const own = 1;\nexport async function one() {}\nexport const TWO = 2;\n";
        let joined = program(&[first, "import { one } from \"./first.js\";\nconst own = one();\n"]);
        let expected = "const { one, TWO } = (() => {\nconst own = 1;\nasync function one() {}\nconst TWO = 2;\n\
                        return { one, TWO };\n})();\n{\nconst own = one();\n}\n";
        assert_eq!(joined, expected);
    }
}
