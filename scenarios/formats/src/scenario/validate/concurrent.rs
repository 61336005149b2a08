//! Validates the events that happen while the script goes on.

use sim_text::input::messages as say;
use sim_text::input::path::Path;

use super::{Finding, Judge, error, script};
use crate::scenario::event::{Disk, Event};

pub(super) fn check(judge: &Judge<'_>, findings: &mut Vec<Finding>) {
    let scenario = judge.scenario;
    for (index, event) in scenario.meanwhile.iter().enumerate() {
        let path = judge.element("meanwhile", index);
        if !is_possible(event) {
            let message = say::MEANWHILE_EVENT.with(&[("event", &path)]);
            findings.push(error(path, message).help(&say::HELP_MEANWHILE));
            continue;
        }
        if event.at().is_none() && judge.gaps.is_complete("meanwhile") {
            let message = say::MEANWHILE_TIME.with(&[("event", &path)]);
            findings.push(error(path.clone(), message).help(&say::HELP_MEANWHILE_TIME));
        }
        script::references(judge, event, &path, findings);
    }
    if scenario.script.is_empty() && judge.gaps.is_complete("script") {
        if !scenario.meanwhile.is_empty() {
            findings.push(error(Path::field("meanwhile"), &say::MEANWHILE_ALONE));
        }
        for (field, is_given) in [
            ("load", scenario.load.is_some()),
            ("latency", scenario.latency.is_some() && !scenario.has_time()),
        ] {
            if is_given {
                findings.push(error(
                    Path::field(field),
                    say::FIELD_WITHOUT_SCRIPT.with(&[("field", &field)]),
                ));
            }
        }
        let faults = &scenario.faults;
        for (kind, number) in [
            ("consumer_kill", faults.consumer_kill),
            ("consumer_pause", faults.consumer_pause),
        ] {
            if number > 0 {
                let path = Path::field("faults").child(kind);
                findings.push(error(path, say::FAULT_WITHOUT_TIME.with(&[("kind", &kind)])));
            }
        }
    }
}

/// Returns true if the script need not wait for an event.
fn is_possible(event: &Event) -> bool {
    match event {
        Event::Consume { .. } | Event::ChangeConsumer { .. } => true,
        Event::SlowMessages { .. } | Event::PauseWrites { .. } => true,
        Event::Start {
            disk: Disk::OtherCluster,
            ..
        }
        | Event::SlowDisk { delay: Some(_), .. }
        | Event::StopZooKeeper { .. }
        | Event::StartZooKeeper { .. }
        | Event::Snapshot { .. } => false,
        _ => !event.faults().is_empty() || event.admin_command().is_some(),
    }
}
