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
    /// The user removes it from an edited file, whose replay is then not compared with the header.
    digest: Option<String>,
    pub(super) workload: String,
    #[serde(default)]
    pub(super) features: Vec<String>,
    /// One line for each fault, as the harness reads it.
    pub faults: Vec<String>,
    pub scenario: Scenario,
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

    /// Returns how a replay with the same release, seed and scenario differs from the header.
    pub fn misfit(&self, replay: &Played) -> Option<String> {
        let digest = self.digest.as_ref()?;
        // A finding that was new when it was saved may have got the name of a bug since.
        let names = |outcome: &Outcome| [outcome.identity(), outcome.harm.word().to_owned()];
        let is_missing = |finding: &&String| !replay.outcomes.iter().flat_map(names).any(|name| name == **finding);
        let missing = self.finding.as_ref().filter(is_missing);
        let missing = missing.map(|finding| format!("this run lacks the saved finding: {finding}"));
        if *digest == replay.journal.digest {
            return missing;
        }
        let other = format!("the digest is {}, and the file has {digest}", replay.journal.digest);
        Some(missing.map_or_else(|| other.clone(), |missing| format!("{other}; {missing}")))
    }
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
    fn a_replay_fits_only_with_the_saved_digest_and_finding() {
        let mut saved = saved();
        assert_eq!(saved.misfit(&run("aa", "Lost")), None);
        assert_eq!(
            saved.misfit(&run("bb", "Lost")).unwrap(),
            "the digest is bb, and the file has aa"
        );
        assert_eq!(
            saved.misfit(&run("aa", "Stuck")).unwrap(),
            "this run lacks the saved finding: lost"
        );
        let mut recognised = run("aa", "Lost");
        recognised.outcomes[0].bug = sim_diagnosis::known::named("full-disk");
        assert_eq!(recognised.outcomes[0].identity(), "lost: full-disk");
        assert_eq!(saved.misfit(&recognised), None);
        saved.digest = None;
        assert_eq!(saved.misfit(&run("bb", "Stuck")), None);
    }
}
