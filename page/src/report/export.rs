//! Exports a trace for tools that draw diagrams: CSV, Mermaid, ShiViz, and Chrome's trace events, which Perfetto reads.

use serde_json::json;

use super::data::{Arrow, Step, Trace};

/// The time between two steps in a drawing, in microseconds.
const STEP_US: usize = 1_000;

/// Returns the text of a cell. A `'` before a text that begins like a formula keeps spreadsheets from calculating it.
fn cell(text: &str) -> String {
    let is_formula = text.starts_with(['=', '+', '-', '@', '\t', '\r', '\n', '＝', '＋', '－', '＠']);
    let sign = if is_formula { "'" } else { "" };
    if is_formula || text.contains([',', '"', '\n', '\r']) {
        format!("\"{sign}{}\"", text.replace('"', "\"\""))
    } else {
        text.to_owned()
    }
}

fn changes(step: &Step) -> Vec<String> {
    let changes = step.changes.iter();
    changes.map(|[who, what, _]| format!("{who}: {what}")).collect()
}

/// Returns a table with one row for each step.
pub fn csv(trace: &Trace) -> String {
    let mut text = "step,node,event,decision,changes\n".to_owned();
    for (at, step) in trace.steps.iter().enumerate() {
        let node = step.lane.map_or("", |lane| trace.lanes[lane].name.as_str());
        let decision = step.decision.as_deref().unwrap_or_default();
        let cells = [node, &step.text, decision, &changes(step).join("; ")].map(cell);
        text.push_str(&format!("{},{}\n", at + 1, cells.join(",")));
    }
    text
}

/// Returns a sequence diagram. A message stands at the step in which it arrives.
pub fn mermaid(trace: &Trace) -> String {
    // Mermaid ends a text at `;` and `#`.
    let plain = |text: &str| text.replace(';', ",").replace('#', " ");
    let mut text = "sequenceDiagram\n".to_owned();
    for (at, lane) in trace.lanes.iter().enumerate() {
        text.push_str(&format!("    participant n{at} as {}\n", plain(&lane.name)));
    }
    let arriving = arriving(trace);
    for (at, step) in trace.steps.iter().enumerate() {
        let number = at + 1;
        let mut has_arrow = false;
        for arrow @ Arrow { from, to, lost, .. } in &arriving[number] {
            let head = if *lost { "--x" } else { "->>" };
            text.push_str(&format!("    n{from}{head}n{to}: {number} {}\n", plain(&arrow.text)));
            has_arrow |= !lost;
        }
        let lane = step.lane.unwrap_or(0);
        if !has_arrow || step.fault {
            text.push_str(&format!("    Note over n{lane}: {number} {}\n", plain(&step.text)));
        }
    }
    if let Some(violated) = &trace.violated {
        let lane = violated.lane.unwrap_or(0);
        text.push_str(&format!("    Note over n{lane}: VIOLATED {}\n", violated.property));
    }
    text
}

/// Returns the messages that end in each step, by its number.
fn arriving(trace: &Trace) -> Vec<Vec<&Arrow>> {
    let mut arriving = vec![Vec::new(); trace.steps.len() + 1];
    for arrow in &trace.arrows {
        arrow.end.into_iter().for_each(|end| arriving[end].push(arrow));
    }
    arriving
}

/// Returns a log with vector clocks. The first line is the expression that ShiViz parses it with.
pub fn shiviz(trace: &Trace) -> String {
    let count = trace.lanes.len();
    let mut text = "(?<host>.+) (?<clock>\\{.+\\})\\n(?<event>.+)\n\n".to_owned();
    let host = |lane: usize| trace.lanes[lane].name.replace(' ', "-");
    // The clock of the acting node after each step.
    let mut clocks: Vec<Vec<usize>> = vec![vec![0; count]];
    let mut now = vec![vec![0; count]; count];
    let arriving = arriving(trace);
    for (at, step) in trace.steps.iter().enumerate() {
        let lane = step.lane.unwrap_or(0);
        for arrow in arriving[at + 1].iter().filter(|arrow| !arrow.lost && arrow.to == lane) {
            for (own, other) in now[lane].iter_mut().zip(&clocks[arrow.sent]) {
                *own = (*own).max(*other);
            }
        }
        now[lane][lane] += 1;
        clocks.push(now[lane].clone());
        let clock: serde_json::Map<String, serde_json::Value> = (0..count)
            .filter(|other| now[lane][*other] > 0)
            .map(|other| (host(other), json!(now[lane][other])))
            .collect();
        let clock = serde_json::Value::Object(clock);
        text.push_str(&format!("{} {clock}\n{}\n", host(lane), step.text));
    }
    text
}

/// Returns trace events: a track for each node, and an arrow for each message that arrives.
pub fn perfetto(trace: &Trace) -> String {
    let mut events = Vec::new();
    for (at, lane) in trace.lanes.iter().enumerate() {
        events.push(json!({"ph": "M", "name": "process_name", "pid": at, "args": {"name": lane.name}}));
    }
    let time = |step: usize| step * STEP_US;
    for (at, step) in trace.steps.iter().enumerate() {
        events.push(json!({
            "ph": "X", "name": step.text, "cat": if step.fault { "fault" } else { "step" },
            "pid": step.lane.unwrap_or(0), "tid": 0, "ts": time(at + 1), "dur": STEP_US / 2,
            "args": {"step": at + 1, "changes": changes(step)},
        }));
    }
    for (id, arrow) in trace.arrows.iter().enumerate().filter(|(_, arrow)| !arrow.lost) {
        let Some(end) = arrow.end else { continue };
        let point = |kind: &str, lane: usize, step: usize| json!({"ph": kind, "bp": "e", "id": id, "name": arrow.text, "cat": arrow.kind, "pid": lane, "tid": 0, "ts": time(step)});
        events.extend([point("s", arrow.from, arrow.sent), point("f", arrow.to, end)]);
    }
    format!("{}\n", json!({"traceEvents": events}))
}

#[cfg(test)]
mod tests {
    use super::cell;

    #[test]
    fn no_cell_is_a_formula() {
        let check = |text: &str, expected: &str| assert_eq!(cell(text), expected);
        check("broker 1", "broker 1");
        check("a, \"b\"", "\"a, \"\"b\"\"\"");
        check("=1+1", "\"'=1+1\"");
        check("@SUM(1,2)", "\"'@SUM(1,2)\"");
        check("-2", "\"'-2\"");
        check("+x", "\"'+x\"");
        check("\t=1", "\"'\t=1\"");
        check("a=1", "a=1");
    }
}
