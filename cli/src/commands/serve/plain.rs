//! The form for browsers without JavaScript and for scripts: a line for commands, their output, and the partitions.

use std::fmt::Write;

use page::Show;
use page::document::escaped;
use sim_formats::build::names;

/// Returns a page with one sentence.
pub fn message(text: &str) -> String {
    format!(
        "<!DOCTYPE html><html lang=\"en\"><title>sim serve</title><p>{}</p></html>\n",
        escaped(text)
    )
}

/// Returns the form after these commands.
pub fn form(show: &Show, lines: &str) -> String {
    let mut out = format!(
        "<form method=\"post\" action=\"/\"><h1>{}</h1><pre>",
        escaped(&show.last_words())
    );
    for (command, output) in show.outcomes.iter().flat_map(|outcome| &outcome.transcript) {
        let _ = writeln!(out, "<b>$ {}</b>\n{}", escaped(command), escaped(&output.join("\n")));
    }
    out.push_str("</pre><p><label>Command <input name=\"add\"></label> <label>Release <select name=\"preset\">");
    for preset in names().presets {
        let selected = if *preset == show.preset() { " selected" } else { "" };
        let _ = write!(out, "<option{selected}>{preset}</option>");
    }
    let _ = write!(
        out,
        "</select></label> <button>Run</button> <button name=\"undo\" value=\"1\">Undo</button></p>\n\
         <label>All commands <textarea name=\"lines\" rows=\"6\">\n{}</textarea></label>\n\
         <table><tr><th>Partition</th><th>Leader</th><th>Replicas</th><th>In sync</th></tr>\n",
        escaped(lines)
    );
    let list = |ids: &[u32]| ids.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
    let class = |is_bad: bool| if is_bad { " class=\"bad\"" } else { "" };
    for partition in &show.film.partitions {
        let Some(Some(state)) = partition.state.last() else {
            continue;
        };
        let _ = writeln!(
            out,
            "<tr><th>{}</th><td{}>{}</td><td>{}</td><td{}>{}</td></tr>",
            escaped(&partition.name),
            class(state.leader.is_none()),
            state
                .leader
                .map_or_else(|| "none".to_owned(), |leader| leader.to_string()),
            list(&state.replicas),
            class(state.isr.len() < state.replicas.len()),
            list(&state.isr)
        );
    }
    out + "</table></form>"
}
