//! Checks each folder of the catalogue: its story runs on a release that had the bug, ends with the damage, and needs the bug.

use std::collections::BTreeSet;

use checker::properties::Harm;
use models::rules::{plane, releases};
use scenarios::bugs::record::Record;
use scenarios::builtin;
use scenarios::diagnosis::answer::{Outcome, timed};
use scenarios::diagnosis::known::Status;
use sim_cluster::compare::follow_and_settle;
use sim_formats::scenario::changes::{changed, is_switch, switch_in};
use sim_formats::scenario::names::switch_value;
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::TraceFile;
use sim_steps::Steps;

use super::{UPDATE, in_repository, read};

/// A violation of one of these is only the way to a damage.
const INVARIANTS: [&str; 5] = [
    "isr-complete",
    "leader-complete",
    "quorum-superset",
    "no-cut-below-hw",
    "isr-active",
];

pub(super) type Checked = Result<(), String>;

pub(super) fn require(holds: bool, problem: impl Into<String>) -> Checked {
    holds.then_some(()).ok_or_else(|| problem.into())
}

pub(super) fn check_each(check: impl Fn(&Record) -> Checked) {
    let problem = |record: &Record| Some(format!("{}: {}", record.name, check(record).err()?));
    let problems = Vec::from_iter(Record::all().iter().filter_map(problem));
    assert!(problems.is_empty(), "\n{}", problems.join("\n"));
}

pub(super) fn path(record: &Record, file: &str) -> String {
    format!("scenarios/bugs/{}/{file}", record.name)
}

pub(super) fn steps(record: &Record, text: &str) -> Result<Steps, String> {
    Steps::parse(record.name, text, &builtin::scenario).map_err(|problems| problems[0].to_string())
}

#[test]
fn each_folder_is_sound() {
    check_each(|record| {
        check_facts(record)?;
        check_presets(record)?;
        let Some((text, trace)) = record.story() else {
            require(
                read(&path(record, "story.steps")).is_empty(),
                format!("`{UPDATE}` writes its story.trace.ron"),
            )?;
            let needs_story = record.is_real() && record.regression().is_some();
            return require(
                !needs_story || record.no_story_because.is_some(),
                "it needs a story.steps",
            );
        };
        let trace = TraceFile::parse(record.name, trace).map_err(|problem| problem.to_string())?;
        check_lines(&steps(record, text)?, &trace)?;
        let is_unchanged = check_release(record, &trace.scenario)?;
        let damage = check_damage(record, &trace, is_unchanged)?;
        check_fix(record, &trace, &damage)
    });
}

fn check_facts(record: &Record) -> Checked {
    require(
        read(&path(record, "story.md")).starts_with("# "),
        "it needs a story.md that begins with a title",
    )?;
    require(
        !record.opening().is_empty(),
        "its story.md needs a paragraph below the title",
    )?;
    let has_releases = !record.affects.is_empty() || record.client.is_some();
    require(has_releases == record.is_real(), "`affects` does not fit its status")?;
    let has_fixed_range = record.affects.last().is_some_and(|range| !range.fixed.is_empty());
    require(
        has_fixed_range == (record.status == Status::Fixed),
        "`fixed` does not fit its status",
    )?;
    let needs_ticket = matches!(record.status, Status::Fixed | Status::Reported);
    require(!needs_ticket || !record.tickets.is_empty(), "it needs its ticket")?;
    let has_scenario = in_repository(&path(record, "scenario.ron")).exists();
    require(
        has_scenario == record.card().is_some(),
        "a scenario.ron goes with `layer` and `property`",
    )?;
    let is_unique = |name| Record::named(name).is_some_and(|found| found.name == record.name);
    require(record.names().all(is_unique), "another bug has one of its names")?;
    let is_open = matches!(record.status, Status::Reported | Status::Unreported);
    let is_recognised = record.signature.is_some() || record.regression().is_none() && record.story().is_none();
    require(
        !is_open || is_recognised,
        "an open bug that the model has needs a signature",
    )?;
    require(
        record.harm != Harm::Lost || record.no_story_because.is_none(),
        "each loss needs a story",
    )
}

/// The switch of the fix must have a faulty value in each affected release, and another value in the first release with the fix.
fn check_presets(record: &Record) -> Checked {
    let Some((switch, fixed)) = record.fix.first().filter(|(key, _)| is_switch(key)) else {
        return Ok(());
    };
    let (fixed, affected) = (switch_value(fixed), record.presets());
    require(
        switch_in("kraft-4.4", switch).is_some(),
        format!("there is no switch {switch}"),
    )?;
    let presets = Vec::from_iter(releases().map(|preset| preset.name));
    let lacks_bug = affected
        .iter()
        .find(|preset| switch_in(preset, switch).as_ref() == Some(&fixed));
    let keeps_bug = presets.windows(2).find(|pair| {
        let ends = affected.contains(&pair[0]) && !affected.contains(&pair[1]) && plane(pair[0]) == plane(pair[1]);
        ends && switch_in(pair[0], switch) == switch_in(pair[1], switch)
    });
    match lacks_bug.or(keeps_bug.map(|pair| &pair[1])) {
        Some(preset) if record.remark.is_none() && !record.others_unchecked => Err(format!(
            "{switch} in {preset} contradicts `affects`, and no `remark` says why"
        )),
        Some(_) | None => Ok(()),
    }
}

fn check_lines(steps: &Steps, trace: &TraceFile) -> Checked {
    let numbered = Vec::from_iter(steps.lines.iter().filter(|line| line.number.is_some()));
    let is_current = steps.lines_in(trace).len() == numbered.len() && trace.header.labels.len() == numbered.len();
    require(is_current, "its story.trace.ron is outdated")?;
    let comments = numbered.iter().filter_map(|line| line.comment.as_ref());
    let marked = comments.filter(|comment| comment.starts_with("the bug: ") || comment.starts_with("the risk: "));
    require(
        marked.count() == 1,
        "exactly one line of its story must end with `# the bug: ...` or `# the risk: ...`",
    )
}

/// Returns false for a version without a preset, whose story turns the fix of this bug off.
fn check_release(record: &Record, scenario: &Scenario) -> Result<bool, String> {
    let is_shown = |preset: &&str| !record.not_shown_in.iter().any(|skipped| skipped == preset);
    if scenario.switches.len() == 1 && record.fix.keys().any(|switch| scenario.switches.contains_key(switch)) {
        let other = record.presets().into_iter().find(is_shown);
        require(
            other.is_none(),
            format!("its story turns the fix off, although {other:?} has the bug"),
        )?;
        return Ok(false);
    }
    if scenario.switches.is_empty() && scenario.predates_fix_of(record.name) {
        return Ok(true);
    }
    let range = record
        .range_of(&scenario.preset)
        .ok_or(format!("{} is not in `affects`", scenario.preset))?;
    let is_race = |switch: &String| switch.ends_with("_race") && range.with.contains_key(switch);
    require(scenario.switches.keys().all(is_race), "its story sets a switch")?;
    Ok(true)
}

fn check_damage(record: &Record, trace: &TraceFile, is_unchanged: bool) -> Result<Outcome, String> {
    // The attribution must find the bug without the help of the scenario's name.
    let mut anonymous = trace.clone();
    if is_unchanged {
        "story".clone_into(&mut anonymous.scenario.name);
    }
    let outcomes = timed::of_trace(&anonymous);
    // A defect can need an unclean election, whose allowed loss then comes first.
    let is_of_defect = |outcome: &&Outcome| record.status == Status::Unreported && !outcome.cause.is_allowed();
    let of_defect = outcomes.iter().find(is_of_defect);
    let damage = of_defect
        .or(outcomes.first())
        .ok_or("nothing goes wrong in its story")?;
    require(
        damage.harm == record.harm,
        format!("its story ends with the harm {:?}", damage.harm),
    )?;
    require(
        !INVARIANTS.contains(&damage.property.as_str()),
        "its story stops at an invariant",
    )?;
    let is_this = |name: &str| {
        record
            .names()
            .chain(record.story_also_shows.as_deref())
            .any(|known| known == name)
    };
    let is_named = |outcome: &Outcome| outcome.cause.name().is_some_and(is_this);
    // The verdict of a risk can name the setting or the fault that allows it, and leave the risk to a further row.
    let is_risk = matches!(record.status, Status::ByDesign | Status::Limit) && damage.cause.is_allowed();
    let is_attributed = is_named(damage) || is_risk && outcomes.iter().any(is_named);
    require(is_attributed, format!("its story is attributed to {}", damage.cause))?;
    Ok(damage.clone())
}

fn check_fix(record: &Record, trace: &TraceFile, damage: &Outcome) -> Checked {
    let fixed = changed(&trace.scenario, &record.fix.clone().into_iter().collect());
    if record.fix.is_empty() {
        return Ok(());
    }
    let side = follow_and_settle("fixed", &fixed, trace.pace(), &trace.decisions()).map_err(|why| why.to_string())?;
    let is_same = |other: &Outcome| {
        other.harm == damage.harm
            && other.subject == damage.subject
            && other.cause.is_allowed() == damage.cause.is_allowed()
    };
    let same = timed::of_side(&side, &fixed, trace).into_iter().find(is_same);
    same.map_or(Ok(()), |same| {
        Err(format!("with its fix, the same steps end with: {}", same.reason))
    })
}

#[test]
fn each_bug_of_the_harness_and_of_the_plans_has_a_folder() {
    let source = read("real/harness/src/servers/storms/KnownBugs.java");
    let is_name = |text: &&str| {
        text.contains('-')
            && text
                .chars()
                .all(|it| it.is_ascii_lowercase() || it.is_ascii_digit() || it == '-')
    };
    let mut names = BTreeSet::from_iter(source.split('"').skip(1).step_by(2).filter(is_name).map(str::to_owned));
    assert!(names.contains("hung-leader"));
    for folder in ["real/findings", "real/fixed"] {
        let files = std::fs::read_dir(in_repository(folder)).unwrap();
        let files = files.map(|file| file.unwrap().file_name().into_string().unwrap());
        names.extend(files.filter_map(|file| file.strip_suffix(".plan.ron").map(str::to_owned)));
    }
    // A control or a variant has a further word after the name of its bug.
    let has_folder = |name: &String| {
        let ends = name.match_indices('-').map(|(at, _)| at).chain([name.len()]);
        ends.into_iter().any(|end| Record::named(&name[..end]).is_some())
    };
    names.retain(|name| !has_folder(name));
    assert_eq!(names, BTreeSet::new());
}
