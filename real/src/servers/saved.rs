//! The file `NAME.storms.ron`, in which a search saves a run of storms.

use serde::Deserialize;
use sim_formats::scenario::load::to_ron;
use sim_formats::scenario::schema::Scenario;

use super::{Outcome, Played, Storms};

/// The format that this build writes. Files of format 1 have no header, and name their release and seed in a comment.
pub const FORMAT: u32 = 2;

/// A saved run.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SavedStorms {
    pub format: Option<u32>,
    /// The release, such as `4.4.0`.
    pub kafka: Option<String>,
    pub seed: Option<u64>,
    /// What the run has shown, as [`Outcome::identity`] names it. A run that only has an exception has none.
    finding: Option<String>,
    /// A hash of all messages. The user removes it from an edited file, which then need not show its finding.
    digest: Option<String>,
    pub(super) workload: String,
    #[serde(default)]
    pub(super) features: Vec<String>,
    /// One line for each fault, as the harness reads it.
    pub faults: Vec<String>,
    pub scenario: Scenario,
}

/// How a replay compares with the header of its file.
#[derive(Debug, PartialEq, Eq)]
pub enum Reproduction {
    /// The replay agrees with everything that the header records.
    Same,
    /// The finding has returned, but the messages or their times differ.
    OtherDetails,
    /// The replay lacks this finding.
    FindingGone(String),
    /// The replay lacks this finding, but the file has no digest, so the user has edited it.
    FindingGoneAfterEdit(String),
}

impl SavedStorms {
    /// Returns the text of the file for a run, which was saved for the outcome `finding`.
    pub fn text(
        version: &str,
        scenario: &Scenario,
        run: &Played,
        storms: &Storms,
        finding: Option<&Outcome>,
    ) -> String {
        let mut fields = vec![
            format!("format: {FORMAT}"),
            format!("kafka: {version:?}"),
            format!("seed: {}", run.journal.seed),
        ];
        fields.extend(finding.map(|outcome| format!("finding: {:?}", outcome.identity())));
        fields.extend([
            format!("digest: {:?}", run.journal.digest),
            format!("workload: {:?}", storms.workload),
            format!("features: {:?}", storms.features),
            format!("faults: {:#?}", storms.faults),
            format!("scenario: {}", to_ron(scenario).trim_end()),
        ]);
        format!("(\n{},", fields.join(",\n")).replace('\n', "\n    ") + "\n)\n"
    }

    /// Compares a replay that has the same release, seed and scenario with the header.
    pub fn compare(&self, replay: &Played) -> Reproduction {
        if let Some(finding) = &self.finding
            && !shows(replay, finding)
        {
            return match self.digest {
                Some(_) => Reproduction::FindingGone(finding.clone()),
                None => Reproduction::FindingGoneAfterEdit(finding.clone()),
            };
        }

        match &self.digest {
            Some(digest) if *digest != replay.journal.digest => Reproduction::OtherDetails,
            _ => Reproduction::Same,
        }
    }
}

/// A finding that was new when it was saved may have got the name of a bug since, so the harm alone also matches.
fn shows(run: &Played, finding: &str) -> bool {
    let mut outcomes = run.outcomes.iter();
    outcomes.any(|outcome| outcome.identity() == finding || outcome.harm.word() == finding)
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use sim_formats::build::names;
    use sim_formats::scenario::load::load;
    use sim_formats::scenario::ron_options;

    use super::*;

    fn run(digest: &str, harm: &str) -> Played {
        let storms = json!({"workload": "groups", "features": ["compaction"], "faults": ["a fault"], "remarks": [], "pauses": [], "removable": []});
        let mut run = Played::deserialize(json!({"storms": storms})).unwrap();
        run.journal.seed = 48;
        run.journal.digest = digest.to_owned();
        run.outcomes.push(Outcome::read(&json!({"harm": harm, "text": ""})));
        run
    }

    fn saved() -> SavedStorms {
        let (file, text) = crate::servers::storms::SCENARIO;
        let scenario = load(file, text.as_bytes(), &names()).unwrap().scenario;
        let run = run("aa", "Lost");
        let text = SavedStorms::text(
            "4.4.0",
            &scenario,
            &run,
            run.storms.as_ref().unwrap(),
            run.outcomes.first(),
        );
        ron_options().from_str(&text).unwrap()
    }

    #[test]
    fn a_saved_run_has_its_release_seed_features_and_faults() {
        let saved = saved();
        assert_eq!(
            (saved.format, saved.kafka.as_deref(), saved.seed),
            (Some(FORMAT), Some("4.4.0"), Some(48))
        );
        assert_eq!([saved.features, saved.faults], [["compaction"], ["a fault"]]);
    }

    #[test]
    fn the_finding_decides_whether_a_run_reproduces() {
        let saved = saved();
        assert_eq!(saved.compare(&run("aa", "Lost")), Reproduction::Same);
        assert_eq!(saved.compare(&run("bb", "Lost")), Reproduction::OtherDetails);
        for digest in ["aa", "bb"] {
            let gone = Reproduction::FindingGone("lost".to_owned());
            assert_eq!(saved.compare(&run(digest, "Stuck")), gone);
        }
    }

    #[test]
    fn a_new_finding_reproduces_after_it_has_got_a_name() {
        let mut recognised = run("aa", "Lost");
        recognised.outcomes[0].bug = scenarios::diagnosis::known::named("full-disk");
        assert_eq!(recognised.outcomes[0].identity(), "lost: full-disk");
        assert_eq!(saved().compare(&recognised), Reproduction::Same);
    }

    #[test]
    fn an_edited_run_need_not_show_its_finding() {
        let edited = SavedStorms {
            digest: None,
            ..saved()
        };
        assert_eq!(edited.compare(&run("bb", "Lost")), Reproduction::Same);
        let gone = Reproduction::FindingGoneAfterEdit("lost".to_owned());
        assert_eq!(edited.compare(&run("bb", "Stuck")), gone);
    }
}
