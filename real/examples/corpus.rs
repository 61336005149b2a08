//! Searches the default scenario of `sim explore --kafka`, and prints a new corpus for `real/classes/src/search/corpus.ron`.
//!
//! ```sh
//! cargo run --release --package real --example corpus -- 4.4.0 SEED RUNS > corpus.new
//! ```
//!
//! It begins with the stored ways. Kafka gets the fixes of all known defects, so that the ways can lead past them.

use std::error::Error;

use real::Kafka;
use real::classes::{Classes, Duration};
use sim_classes::search::{Corpus, Plan, search_for_corpus};
use sim_classes::setup::Setup;
use sim_formats::build::names;
use sim_formats::scenario::load::load;

const SCENARIO: &str = "scenarios/worlds/kafka-classes.ron";
/// A search with one core takes about a minute for these.
const WAYS_MAX: usize = 1_200;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [release, seed, runs] = &arguments[..] else {
        return Err("the arguments are a release of Kafka, a seed and a number of runs".into());
    };
    let mut show = |line: &str| eprintln!("{line}");
    let classes = Classes::prepare(&Kafka::find(release, &mut show)?, &mut show)?;
    let mut harnesses = [classes.start(Duration::Minutes)?];
    let loaded = load(SCENARIO, &std::fs::read(SCENARIO)?, &names()).map_err(|_| "the scenario is not valid")?;
    let setup = Setup::new(&loaded.scenario, &[])?;
    let setup = setup.with_fixes(Classes::fixable().iter().map(ToString::to_string).collect());

    let mut plan = Plan::default();
    (plan.seed, plan.runs, plan.keeps_going) = (seed.parse()?, runs.parse()?, true);
    plan.asks_model = true;
    plan.stored = Corpus::stored().ways_for(&setup);
    let (outcome, corpus) = search_for_corpus(&setup, &mut harnesses, &plan, WAYS_MAX)?;
    for finding in &outcome.findings {
        eprintln!(
            "run {}: {}: {}",
            finding.run,
            finding.name(),
            finding.violation.failure.reason
        );
    }
    eprintln!("{} features, {} ways", outcome.features, corpus.count());
    print!("{corpus}");
    Ok(())
}
