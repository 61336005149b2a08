//! Plans for `kafka-reassign-partitions`: the file, or the output of `--generate`.

use sim_text::input::diagnostic::{Diagnostic, Place};
use sim_text::input::given::Document;
use sim_tools::command::tools::values::Plan;
use sim_tools::ids::{NodeId, TopicPartition};

use crate::lines::line_start;

/// The heading of the current assignment in the output of the tool.
const CURRENT: &str = "Current partition replica assignment";

/// The heading of the plan in the output of `--generate`.
const PROPOSED: &str = "Proposed partition reassignment configuration";

/// Returns true for a plan, also for one with an error of its syntax.
pub(super) fn is_plan(text: &str) -> bool {
    let text = text.trim_start();
    let has = |name: &str| text.contains(name);
    let is_json = text.starts_with('{') && has("\"partitions\"") && has("\"replicas\"") && !has("\"apiVersion\"");
    is_json || has(PROPOSED) || has(CURRENT)
}

/// Returns the new replicas of each partition.
///
/// # Errors
/// If the text is no JSON, or no plan.
pub(super) fn parse(document: &Document) -> Result<Vec<(TopicPartition, Vec<NodeId>)>, Box<Diagnostic>> {
    let text = &document.text;
    let place = |at: usize| {
        let line = text[..at].matches('\n').count();
        u32::try_from(line + 1).unwrap_or(u32::MAX)
    };
    let start = match text.find(PROPOSED) {
        Some(at) => at + PROPOSED.len(),
        None => match text.find(CURRENT) {
            None => 0,
            Some(at) => {
                let message = "this is the current assignment, and no plan";
                let problem = document.refuse(line_start(place(at)), CURRENT.len(), message);
                return Err(Box::new(
                    problem.help("`kafka-reassign-partitions --generate` prints a plan below it"),
                ));
            }
        },
    };
    let json = text[start..].trim_start();
    let start = text.len() - json.len();
    // The next prompt may follow the output of the tool.
    let json = if start > 0 && text[..start].contains(PROPOSED) {
        json.lines().next().unwrap_or_default()
    } else {
        json
    };
    if let Err(problem) = serde_json::from_str::<serde_json::Value>(json) {
        let line = place(start) + u32::try_from(problem.line()).unwrap_or(1).max(1) - 1;
        let column = u32::try_from(problem.column()).unwrap_or(1).max(1);
        let message = problem.to_string();
        let message = message.split(" at line ").next().unwrap_or_default();
        return Err(document.refuse(Place { line, column }, 1, format!("JSON: {message}")));
    }
    let targets = Plan::parse(json)
        .ok()
        .map(|plan| plan.targets)
        .filter(|targets| !targets.is_empty())
        .ok_or_else(|| {
            let example = r#"{"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 2]}]}"#;
            let problem = document.refuse(line_start(place(start)), 1, "this has no partition with its replicas");
            Box::new(problem.help(format!("a plan has this form: {example}")))
        })?;
    Ok(targets)
}

#[cfg(test)]
mod tests {
    use super::*;

    const PLAN: &str =
        r#"{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[3,2,1],"log_dirs":["any","any","any"]}]}"#;

    fn read(text: &str) -> Result<Vec<Vec<u32>>, String> {
        assert!(is_plan(text), "{text}");
        let targets = parse(&Document::new("plan.json", text));
        let targets = targets.map_err(|problem| format!("{:?} {}", problem.place, problem.message))?;
        Ok(targets
            .into_iter()
            .map(|(_, to)| to.into_iter().map(|id| id.0).collect())
            .collect())
    }

    #[test]
    fn the_proposed_plan_counts() {
        let current = PLAN.replace("3,2,1", "1,2,3");
        let output = format!("{CURRENT}\n{current}\n\n{PROPOSED}\n{PLAN}\n$ ");
        assert_eq!(read(&output), Ok(vec![vec![3, 2, 1]]));
        assert_eq!(read(PLAN), Ok(vec![vec![3, 2, 1]]));
        assert!(
            read(&format!("{CURRENT}\n{current}\n"))
                .unwrap_err()
                .contains("no plan")
        );
    }

    #[test]
    fn an_error_of_the_syntax_has_its_place() {
        let wrong = PLAN.replace("}]}", "},\n]}");
        let error = read(&wrong).unwrap_err();
        assert!(
            error.contains("line: 2, column: 1") && error.contains("trailing comma"),
            "{error}"
        );
        let output = format!("{CURRENT}\n{PLAN}\n\n{PROPOSED}\n{}\n", PLAN.replace("]}]}", "],}]}"));
        assert!(read(&output).unwrap_err().contains("line: 5,"));
    }
}
