//! Prints an answer for a person.

use std::fmt::Write;

use sim_core::words::plural;

use super::{Answer, Certainty, Restart, Verdict};

impl Answer {
    /// Returns the answer as text, with at most `most` lines in each part.
    pub fn text(&self, most: usize) -> String {
        let mut text = String::new();
        let troubles: Vec<String> = self.partitions.iter().map(|trouble| trouble.sentence.clone()).collect();
        lines(&mut text, "", &troubles, most);
        lines(&mut text, "", self.others().as_slice(), 1);
        let mut advice = self.advice.clone();
        // The advice for a partition at risk names the restart already.
        let restarts = self
            .restarts
            .iter()
            .filter(|restart| restart.offline.len() + restart.refuses_writes.len() > 0);
        advice.extend(restarts.map(Restart::sentence));
        if advice.is_empty() && self.verdict == Verdict::Healthy {
            advice.push("Nothing. Any one broker may be restarted.".to_owned());
        }
        let mut lost: Vec<String> = self.lost.iter().map(|lost| lost.sentence.clone()).collect();
        if self.lost.iter().all(|lost| lost.certainty == Certainty::Uncommitted) && self.verdict != Verdict::Unknown {
            lost.insert(0, "No committed record, as far as these files show.".to_owned());
        }
        lost.extend(self.harmless.iter().cloned());
        let mut decisions: Vec<String> = self
            .decisions
            .iter()
            .map(|decision| decision.sentence.clone())
            .collect();
        if let Some(preset) = self.preset.filter(|_| decisions.is_empty() && self.judged > 0) {
            let changes = plural(self.judged as usize, "change", "changes");
            decisions.push(format!(
                "None in {} {changes} of partitions, by the rules of {preset}.",
                self.judged
            ));
        }
        let today = self.time.unwrap_or_default();
        let story: Vec<String> = self
            .story
            .iter()
            .map(|line| format!("{}  {}", line.time.seen_from(today), line.text))
            .collect();
        let parts = [
            ("What to do now".to_owned(), &advice),
            ("What is lost".to_owned(), &lost),
            (format!("What happened ({}, UTC)", today.date()), &story),
            ("Wrong decisions of the controller".to_owned(), &decisions),
            ("What is not known".to_owned(), &self.not_known),
        ];
        for (heading, part) in parts.iter().filter(|(_, part)| !part.is_empty()) {
            let _ = writeln!(text, "\n{heading}");
            lines(&mut text, "  ", part, most);
        }
        text
    }

    /// Returns the sentence about the partitions that are not in trouble.
    fn others(&self) -> Option<String> {
        let rest = self.partition_count - self.partitions.len();
        let partitions = plural(rest, "partition has", "partitions have");
        match (self.partitions.is_empty(), self.verdict) {
            (true, Verdict::Unknown) => Some("These files do not show the state of any partition.".to_owned()),
            (true, _) if rest == 0 => Some("The cluster has no partition.".to_owned()),
            (true, _) => Some(format!(
                "No partition is in trouble: {rest} {partitions} a leader, and no replica has fallen behind."
            )),
            (false, _) if rest == 0 || self.partitions.iter().all(|trouble| trouble.replicas.is_empty()) => None,
            (false, _) => Some(format!("{rest} other {partitions} no trouble.")),
        }
    }
}

fn lines(text: &mut String, indent: &str, all: &[String], most: usize) {
    for line in all.iter().take(most) {
        let _ = writeln!(text, "{indent}{line}");
    }
    if all.len() > most {
        let _ = writeln!(text, "{indent}{} more lines: --all prints them.", all.len() - most);
    }
}
