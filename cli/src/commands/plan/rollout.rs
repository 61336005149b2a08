//! `sim plan upgrade` and `sim plan migration`: the next step, and whether there is a way back.

use std::path::Path;

use scenarios::diagnosis::answer::Verdict;
use serde_json::Value;
use sim_advisor::import::{Files, Form, beside_notes};
use sim_advisor::plan::rollout::{self, Evidence, Procedure, parse_release};
use sim_text::input::diagnostic::Kind;
use sim_tools::coverage::Condition;
use sim_tools::tools::pasted::has_topics;

use crate::args::{ClusterFiles, Upgrade};
use crate::cluster_files::{add_with_neighbours, text};
use crate::commands::Call;
use crate::exit::{CallError, CommandResult};
use crate::file_kind::File;
use crate::process::output::Output;
use crate::report::Report;
use crate::{input, pasted};

pub fn upgrade(call: &mut Call<'_>, args: &Upgrade) -> CommandResult {
    let mut plan = rollout::upgrade(&read(call, &args.cluster)?, args.to);
    ask_about_gaps(call, &mut plan);
    call.answer(&UpgradePlan(&plan), plan.verdict().exit())
}

pub fn migration(call: &mut Call<'_>, args: &ClusterFiles) -> CommandResult {
    let mut plan = rollout::migration(&read(call, args)?);
    ask_about_gaps(call, &mut plan);
    call.answer(&MigrationPlan(&plan), plan.verdict().exit())
}

/// Both procedures restart each broker, so a setting that can make a clean shutdown worse leaves them open.
fn ask_about_gaps(call: &Call<'_>, plan: &mut Procedure) {
    let gaps = call.out.gaps.iter();
    let within_reach = gaps.filter(|gap| gap.is_within_reach(|condition| condition == Condition::CleanStop));
    plan.unknown.extend(within_reach.map(|gap| rollout::Unknown {
        question: format!("the effect of {gap}, which is not modelled"),
        input: "a scenario without it, if it does not matter".to_owned(),
    }));
}

fn read(call: &mut Call<'_>, args: &ClusterFiles) -> Result<Evidence, CallError> {
    let mut evidence = Evidence::default();
    let mut files = Files::default();
    for given in &args.files {
        if input::is_scenario(given) && args.files.len() > 1 {
            return Err(CallError::usage(format!(
                "{given} is a whole scenario, and takes no other file"
            )));
        } else if input::is_scenario(given) {
            let scenario = input::scenario(given, &call.settings, |_| Ok(()), call.out)?;
            evidence
                .add_scenario(&scenario)
                .map_err(|problem| input::with_position(*problem, given))?;
        } else if Path::new(given).is_dir() {
            let names = beside_notes::cluster_files(Path::new(given), "", &|name| text(name).ok());
            for name in names.map_err(CallError::io)? {
                add_file(&mut evidence, &mut files, &name)?;
            }
        } else {
            add_file(&mut evidence, &mut files, given)?;
        }
    }
    evidence.add_files(&files);
    if !call.settings.overrides.is_empty() && !args.files.iter().any(|given| input::is_scenario(given)) {
        call.ignores(
            "--set has no effect here: each node has the settings of its file",
            "edit a copy of the file",
        );
    }
    let preset = call.settings.named_preset().and_then(|name| parse_release(name).ok());
    for (id, release) in preset.map(|release| (None, release)).iter().chain(&args.running) {
        match id {
            None => evidence.set_usual_release(*release),
            Some(id) if evidence.set_release(*id, *release) => {}
            Some(id) => return Err(CallError::usage(format!("--running: no input has node {id}")).help("add its file")),
        }
    }
    Ok(evidence)
}

fn add_file(evidence: &mut Evidence, files: &mut Files, name: &str) -> Result<(), CallError> {
    let content = text(name)?;
    let has_table = has_topics(&content, usize::MAX);
    if has_table {
        pasted::topics(name, &content)?
            .topics
            .iter()
            .for_each(|topic| evidence.add_topic(&topic.view));
    }
    let form = Form::of(name, &content).filter(|form| ![Form::Client, Form::Plan].contains(form));
    let is_output = form != Some(Form::Yaml) && evidence.add_output(name, &content)? || has_table;
    if let Some(form) = form.filter(|form| !is_output || *form == Form::Configs) {
        add_with_neighbours(files, form, name, &content)?;
    } else if !is_output {
        return Err(match File::of(&content) {
            Some(other) => other.refusal(name, Kind::Layout, "an input of this plan"),
            None => CallError::io(format!(
                "{name} has neither the settings of a node nor the output of a tool"
            ))
            .help("`--help` lists the inputs"),
        });
    }
    Ok(())
}

struct UpgradePlan<'p>(&'p Procedure);

impl Report for UpgradePlan<'_> {
    const SCHEMA: &'static str = "sim.plan.upgrade/1";

    fn verdict(&self) -> Option<Verdict> {
        Some(self.0.verdict())
    }

    fn text(&self, out: &mut Output) {
        out.text(self.0);
    }

    /// # JSON: sim.plan.upgrade/1
    ///
    /// The answer of `sim plan upgrade` has the keys of `docs/json.md#upgrade-plans`.
    fn json(&self) -> Value {
        self.0.json()
    }
}

struct MigrationPlan<'p>(&'p Procedure);

impl Report for MigrationPlan<'_> {
    const SCHEMA: &'static str = "sim.plan.migration/1";

    fn verdict(&self) -> Option<Verdict> {
        Some(self.0.verdict())
    }

    fn text(&self, out: &mut Output) {
        out.text(self.0);
    }

    /// # JSON: sim.plan.migration/1
    ///
    /// The answer of `sim plan migration` has the keys of `docs/json.md#upgrade-plans`.
    fn json(&self) -> Value {
        self.0.json()
    }
}
