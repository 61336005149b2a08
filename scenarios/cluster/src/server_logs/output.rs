//! Selects the lines that `docker logs` prints, or those of one file.

use std::collections::BTreeMap;

use models::terms::ids::BrokerId;
use sim_tools::command::logs::LogQuery;
use sim_tools::tools::files::calendar_time;

use crate::server_logs::event::Event;
use crate::server_logs::recorder::Recorder;
use crate::server_logs::wording::{Deployment, lines};

/// Returns the lines of a query at a time in milliseconds since 1970, and notes about the lines that it cannot show.
pub fn print(recorder: &Recorder, cluster: &Deployment<'_>, query: &LogQuery, now: i64) -> (Vec<String>, Vec<String>) {
    let since = query.since.map_or(i64::MIN, |moment| moment.at(now));
    let until = query.until.map_or(i64::MAX, |moment| moment.at(now));
    let mut counts: BTreeMap<Option<BrokerId>, usize> = BTreeMap::new();
    let mut newest_first = Vec::new();
    let recent = recorder.entries.iter().rev().take_while(|entry| entry.time >= since);
    for entry in recent.filter(|entry| entry.time <= until) {
        let is_of_server = matches!(entry.event, Event::Server(_));
        let typed = if is_of_server {
            query.server.as_ref()
        } else {
            query.nodes.get(&entry.node)
        };
        let takes_all = query.nodes.is_empty() && query.server.is_none() && !is_of_server;
        let count = counts.entry((!is_of_server).then_some(entry.node)).or_default();
        let left = query.tail.unwrap_or(usize::MAX) - *count;
        if left == 0 || typed.is_none() && !takes_all {
            continue;
        }
        let mut prefix = String::new();
        if query.has_names {
            prefix = format!(
                "{}  | ",
                typed.cloned().unwrap_or_else(|| format!("kafka{}", entry.node))
            );
        }
        if query.has_timestamps {
            prefix += &format!("{}000000Z ", calendar_time(entry.time, 'T', '.'));
        }
        for line in lines(entry, cluster, query.file).into_iter().rev().take(left) {
            *count += 1;
            newest_first.push(format!("{prefix}{line}"));
        }
    }
    newest_first.reverse();
    let dropped = recorder.entries.kept_since().filter(|oldest| *oldest >= since);
    let notes = [
        dropped.map(|oldest| format!("the lines before {} are not kept", calendar_time(oldest, ' ', ','))),
        (query.follows).then(|| "these are the lines up to now: run the command again for later ones".to_owned()),
    ];
    (newest_first, notes.into_iter().flatten().collect())
}
