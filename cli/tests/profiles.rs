//! Checks that the levels which shorten the first build do not reach the program of a release.

use std::collections::BTreeMap;

use crate::repository::read;

#[test]
fn the_profile_dist_optimises_each_package_fully() {
    let manifest = read("Cargo.toml");
    let lowered = levels(&manifest, "release");
    let raised = levels(&manifest, "dist");
    assert!(lowered.contains_key("sim-cli"), "the table of levels has another form");
    for package in lowered.keys() {
        assert_eq!(raised.get(package), Some(&"3"), "{package} in [profile.dist.package]");
    }
}

/// Returns the `opt-level` of each package that a profile names.
fn levels<'m>(manifest: &'m str, profile: &str) -> BTreeMap<&'m str, &'m str> {
    let heading = format!("[profile.{profile}.package]");
    let from_heading = manifest.lines().skip_while(|line| *line != heading);
    let table = from_heading.skip(1).take_while(|line| !line.starts_with('['));
    table.filter_map(|line| line.split_once(".opt-level = ")).collect()
}
