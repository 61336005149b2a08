//! Warns if a scenario file gets other replicas than it got in release a4a986d4, whose placement ignored racks and had a fixed order.
//!
//! A scenario file does not name the release that it was written for. It ends the warning by naming its rules of placement.

use sim_formats::build::topic_placed_differently;
use sim_formats::scenario::schema::Scenario;
use sim_text::input::diagnostic::{Diagnostic, Kind};
use sim_text::input::outline::Outline;

/// Returns the warning about the scenario of a file, if it needs one. Flags and commands may have changed the scenario since.
pub fn warning(file: &str, text: &str, scenario: &Scenario) -> Option<Diagnostic> {
    let outline = Outline::of(text);
    let has_field = |name| outline.has_fields(text, &[name]);
    let mut earlier = scenario.clone();
    if !has_field("placement") {
        earlier.ignore_racks_in_placement();
    }
    if !has_field("placement_order") {
        earlier.keep_fixed_placement(0);
    }
    // A pasted table has no fields, so it could not follow the advice.
    if earlier == *scenario || !has_field("brokers") {
        return None;
    }
    let topic = topic_placed_differently(scenario, &earlier)?;
    let fields = |rules: &Scenario| {
        let racks = (earlier.placement != scenario.placement).then(|| format!("placement: {:?}", rules.placement));
        let order = (earlier.placement_order != scenario.placement_order)
            .then(|| format!("placement_order: {:?}", rules.placement_order));
        racks.into_iter().chain(order).collect::<Vec<_>>().join(", ")
    };
    let message = format!(
        "topic `{topic}` gets other replicas than in release a4a986d4 (0.2.0), because they are now placed as in Kafka"
    );
    let help = format!(
        "write `{}` into the scenario to keep the earlier replicas, or `{}` to accept the new ones",
        fields(&earlier),
        fields(scenario)
    );
    Some(Diagnostic::warning(Kind::Scenario, message).in_file(file).help(help))
}
