//! Names and orders the sections of `docs/scenarios.md`.

/// The name of a type and its heading. Another type follows these, under its own name.
const HEADINGS: &[(&str, &str)] = &[
    ("Scenario", "Fields"),
    ("Control", "Control plane"),
    ("Topic", "Topics"),
    ("Client", "Clients"),
    ("Source", "Input of a transaction"),
    ("Event", "Events"),
    ("Transacting", "Steps of a transaction"),
    ("LogPosition", "Position in a log"),
    ("Faults", "Faults"),
    ("AdminCommand", "Operator commands"),
    ("Bounds", "Bounds"),
    ("StartState", "State at the start"),
    ("PartitionStart", "State of a partition"),
    ("Migration", "Migration"),
    ("Step", "Steps of a migration"),
    ("Instance", "Deployment"),
    ("About", "Description"),
    ("Omission", "Omitted property"),
    ("Extension", "Additions of a saved run"),
];

/// The enums whose variants have so many fields that each gets a section.
pub const WITH_SUBSECTIONS: [&str; 1] = ["Client"];

pub fn heading(name: &str) -> &str {
    HEADINGS.get(position(name)).map_or(name, |(_, heading)| heading)
}

pub fn position(name: &str) -> usize {
    let listed = HEADINGS.iter().position(|(listed, _)| *listed == name);
    listed.unwrap_or(HEADINGS.len())
}

/// Returns a link to the section of a type.
pub fn link(name: &str) -> String {
    let heading = heading(name).to_lowercase();
    format!("[{heading}](#{})", heading.replace(' ', "-"))
}
