//! Carries out the printed advice to the letter: its orders to start and to stop brokers, and its command lines.

use sim_tools::command::process::ProcessChange;

use super::incident::{Site, TOPICS};

/// The words that can come before an order.
const OPENINGS: [&str; 2] = ["then ", "when these partitions have their leaders, "];

/// Fails if the shell refuses a command, or if a step ends the quorum or takes a partition offline.
pub fn carry_out(site: &mut Site, answer: &str) -> Result<(), String> {
    let part = answer.lines().skip_while(|line| *line != "What to do now").skip(1);
    for line in part.take_while(|line| !line.is_empty()) {
        let served: Vec<usize> = (0..TOPICS.len())
            .filter(|topic| site.leader(*topic).is_some())
            .collect();
        let had_controller = site.has_controller();
        let sentence = line.trim().to_lowercase();
        let order = OPENINGS
            .iter()
            .fold(sentence.as_str(), |rest, opening| rest.trim_start_matches(opening));
        if order.starts_with("check that the offsets") {
            // No record expires here, so the check fails, and the model cannot send saved records again.
            return Ok(());
        } else if order.starts_with("replace the shorter logs") {
            // The model cannot copy files between brokers, so recordings of real clusters test this step.
            return Ok(());
        } else if order.contains("tail -c") {
            // The files of the model have no bytes, and these lines change no intact batch.
        } else if line.starts_with("      ") {
            let result = site.try_line(&line.trim().replace("HOST:PORT", "kafka4:9092"));
            // A dump also shows that `partition.metadata` is missing, where the shell of the model refuses to go on.
            if let Err(why) = result
                && !(line.contains("grep -H topic_id") && why.contains("has no such file"))
            {
                return Err(why);
            }
            if line.contains("HOST:PORT") {
                site.settle();
            }
        } else if let Some(id) = broker_after(order, "stop broker ") {
            site.change(id, ProcessChange::Stop);
        } else if let Some(id) = broker_after(order, "start broker ") {
            site.start(id);
        } else if let Some(ids) = nodes_after(order, "end any process of ") {
            ids.into_iter().for_each(|id| site.change(id, ProcessChange::Kill));
        } else if let Some(ids) = nodes_after(order, "start controller") {
            site.start_together(&ids);
            site.settle();
        }
        // A leader whose shutdown has waited for the quorum ends when that is back, which is no fault of the step.
        if had_controller && (!site.has_controller() || served.iter().any(|topic| site.leader(*topic).is_none())) {
            return Err(format!("this step has ended the quorum or a leadership: {line}"));
        }
    }
    Ok(())
}

fn broker_after(order: &str, verb: &str) -> Option<u32> {
    let rest = order
        .strip_prefix(verb)
        .or_else(|| Some(order.split_once(&format!(", and {verb}"))?.1))?;
    rest.split(|letter: char| !letter.is_ascii_digit()).next()?.parse().ok()
}

fn nodes_after(order: &str, verb: &str) -> Option<Vec<u32>> {
    let nodes = order.strip_prefix(verb)?.split([':', '.']).next()?;
    Some(nodes.split([' ', ',']).filter_map(|word| word.parse().ok()).collect())
}
