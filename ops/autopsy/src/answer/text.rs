//! Prints an answer for a person.

use std::collections::BTreeMap;
use std::fmt::Write;

use sim_core::words::plural;
use sim_tools::coverage;

use super::words::some;
use super::{Answer, Restart, Verdict};
use crate::offsets::Certainty;

impl Answer {
    /// Returns the answer as text, with at most `most` lines in each part.
    pub fn text(&self, most: usize) -> String {
        let mut text = String::new();
        lines(&mut text, "", coverage::first_line(&self.not_modelled).as_slice(), 1);
        lines(&mut text, "", &self.cluster, most);
        lines(&mut text, "", self.doubt().as_slice(), 1);
        lines(&mut text, "", &self.causes(), most);
        lines(&mut text, "", self.others().as_slice(), 1);
        let (advice, lost) = (self.steps(), self.losses());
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
        let today = self
            .time
            .or(self.story.last().map(|line| line.time))
            .unwrap_or_default();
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
            (
                "What is not known".to_owned(),
                &[&self.unproven[..], &self.not_known].concat(),
            ),
        ];
        for (heading, part) in parts.iter().filter(|(_, part)| !part.is_empty()) {
            let _ = writeln!(text, "\n{heading}");
            lines(&mut text, "  ", part, most);
        }
        text
    }

    /// Returns the first line of an answer that has found no trouble, and lacks the evidence to rule it out.
    fn doubt(&self) -> Option<String> {
        let sentence = match self.verdict {
            Verdict::HealthyNow => {
                "All partitions have a leader and all replicas now. A table does not show whether records were lost before."
            }
            Verdict::Unknown if self.unknown_count == self.partition_count => {
                "These files do not show the state of any partition."
            }
            Verdict::Unknown => "These files are not enough to rule out trouble. The last part says what is missing.",
            _ => return None,
        };
        Some(sentence.to_owned())
    }

    /// Returns one sentence for all partitions with the same trouble.
    fn causes(&self) -> Vec<String> {
        let mut positions: BTreeMap<&str, usize> = BTreeMap::new();
        let mut groups: Vec<(&str, Vec<String>)> = Vec::new();
        for trouble in &self.partitions {
            let cause = trouble
                .sentence
                .strip_prefix(&trouble.partition)
                .unwrap_or(&trouble.sentence);
            let position = *positions.entry(cause).or_insert_with(|| {
                groups.push((cause, Vec::new()));
                groups.len() - 1
            });
            groups[position].1.push(trouble.partition.clone());
        }
        let sentence = |(cause, partitions): &(&str, Vec<String>)| match &partitions[..] {
            [one] => format!("{one}{cause}"),
            several => format!("Each of {}{cause}", some(several)),
        };
        groups.iter().map(sentence).collect()
    }

    fn steps(&self) -> Vec<String> {
        let mut advice = self.advice.clone();
        // The advice for a partition at risk names the restart already.
        let is_new = |restart: &&Restart| restart.offline.len() + restart.refuses_writes.len() > 0;
        if self.verdict == Verdict::Unknown {
            advice.push(
                "Get the files and outputs that the last part names, and ask again. Restart no broker and force no election before."
                    .to_owned(),
            );
        } else if !self.quorum.as_ref().is_some_and(super::Quorum::is_down) && !self.is_zookeeper_silent {
            advice.extend(self.restarts.iter().filter(is_new).map(Restart::sentence));
        }
        let voters = self.quorum.as_ref().and_then(|quorum| quorum.voters.as_deref());
        match (self.verdict, voters) {
            _ if !advice.is_empty() => {}
            // One or two voters have no majority without one of them.
            (Verdict::Healthy, Some(voters @ ([_] | [_, _]))) => advice.push(format!(
                "Nothing. Any one broker may be restarted, but the quorum stops without {}.",
                sim_core::words::labelled_list("node", voters.to_vec()).replace(" and ", " or ")
            )),
            (Verdict::Healthy, _) => advice.push("Nothing. Any one broker may be restarted.".to_owned()),
            _ => {}
        }
        advice
    }

    fn losses(&self) -> Vec<String> {
        let mut lost: Vec<String> = self.lost.iter().map(|lost| lost.sentence.clone()).collect();
        let is_clean = self.lost.iter().all(|lost| lost.certainty == Certainty::Uncommitted);
        let is_clean = is_clean && self.stranded.is_empty() && !self.has_lost_metadata;
        if is_clean
            && !matches!(self.verdict, Verdict::HealthyNow | Verdict::Unknown | Verdict::Lost)
            && self.unknown_count == 0
        {
            let cause = if self.removed.is_empty() { "" } else { " by a fault" };
            lost.insert(0, format!("No committed record{cause}, as far as these files show."));
        }
        lost.extend(self.stranded.iter().chain(&self.harmless).chain(&self.removed).cloned());
        lost
    }

    /// Returns the sentence about the partitions that are not in trouble.
    fn others(&self) -> Option<String> {
        let known = self
            .partitions
            .iter()
            .filter(|trouble| !trouble.replicas.is_empty())
            .count();
        let rest = (self.partition_count - self.unknown_count).saturating_sub(known);
        let partitions = plural(rest, "partition has", "partitions have");
        let is_down = self.quorum.as_ref().is_some_and(super::Quorum::is_down);
        match (self.partitions.is_empty(), self.verdict) {
            (_, Verdict::Healthy) if rest == 0 => Some("The cluster has no partition.".to_owned()),
            (_, Verdict::HealthyNow) => None,
            _ if rest == 0 => None,
            (true, Verdict::Healthy) => Some(format!(
                "No partition is in trouble: {rest} {partitions} a leader, and no replica has fallen behind."
            )),
            (is_empty, _) if is_down || is_empty || !self.unproven.is_empty() => {
                let other = if is_empty { "" } else { " other" };
                Some(format!(
                    "{rest}{other} {partitions} a leader and all replicas in the last state that the files have."
                ))
            }
            _ => Some(format!("{rest} other {partitions} no trouble.")),
        }
    }
}

fn lines(text: &mut String, indent: &str, all: &[String], most: usize) {
    for line in all.iter().take(most) {
        let _ = writeln!(text, "{indent}{}", line.replace('\n', &format!("\n{indent}    ")));
    }
    if all.len() > most {
        let _ = writeln!(text, "{indent}{} more lines: --all prints them.", all.len() - most);
    }
}
