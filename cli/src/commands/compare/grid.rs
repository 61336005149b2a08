//! `sim compare --runs`: turns its flags into a grid, saves the plot, and prints the table.

use std::path::Path;

use scenarios::ask::grid::{Grid, GridFindings, RUNS_MAX, RandomFaults, add_producers};
use scenarios::diagnosis::answer::Exit;
use sim_core::words::{counted, grouped};
use sim_formats::scenario::schema::Scenario;
use sim_formats::workload;
use sim_text::whole_file;

use super::grid_report::GridReport;
use super::plot;
use super::variants::{Axes, Base};
use crate::args::{Compare, Format};
use crate::call::Call;
use crate::exit::{CallError, CommandResult};
use crate::process::{crash, interrupt};
use crate::search_host::SearchHost;
use crate::settings::Source;
use crate::{input, overrides};

/// The number of seeds unless the user names one.
const RUNS: u64 = 20;

/// Reads the scenario without the producer settings of `--set`, which would be refused before it has got its producers.
/// Each variant applies them later.
pub fn scenario(call: &mut Call<'_>, args: &Compare) -> Result<Scenario, CallError> {
    let all = call.settings.overrides.clone();
    let is_of_producers = |key: &str| {
        workload::KEYS.contains(&key) && key != workload::REPLICATION || overrides::producer_property(key).is_some()
    };
    let words = &mut call.settings.overrides;
    words.retain(|word| !word.split_once('=').is_some_and(|(key, _)| is_of_producers(key)));

    let change = |scenario: &mut Scenario| overrides::faults(scenario, &args.faults);
    let scenario = input::scenario(&args.input, &call.settings, change, call.out);
    call.settings.overrides = all;
    scenario
}

pub fn run(call: &mut Call<'_>, args: &Compare, axes: &Axes, scenario: Scenario) -> CommandResult {
    let grid = question(call, args, axes, scenario)?;
    if let Some(file) = &args.plot {
        check_plot_file(file)?;
    }

    crash::working_on(format!("the grid of {}", args.input));
    let host = SearchHost::new(call, args.budget, &args.input, "");
    let findings = grid
        .run(&host)
        .map_err(|problem| input::with_position(*problem, &args.input))?;
    drop(host);

    let exit = findings.exit().unless_interrupted(interrupt::is_requested());
    let report = GridReport {
        args,
        findings: &findings,
        plot: args.plot.as_deref().filter(|file| save_plot(call, file, &findings)),
        is_interrupted: exit == Exit::Interrupted,
    };
    if call.out.format == Format::Csv {
        report.print_csv(call.out);
        return Ok(exit);
    }
    call.answer(&report, exit)
}

fn question(call: &mut Call<'_>, args: &Compare, axes: &Axes, mut scenario: Scenario) -> Result<Grid, CallError> {
    let has_added_producers = add_producers(&mut scenario, args.lasts.is_some() || args.rate.is_some());
    let variants = axes.variants(call, args, &scenario, Base::Script)?;
    for variant in &variants {
        call.out.gaps.extend(sim_cluster::switch_gaps(&variant.scenario));
    }

    let at_once = args.at_once.iter().map(|word| overrides::at_once(word));
    let at_once = at_once.collect::<Result<_, _>>()?;
    Ok(Grid {
        seeds: seeds(call, args, variants.len() as u64)?,
        variants,
        has_added_producers,
        rate: args.rate,
        random_faults: args.lasts.map(|lasts| RandomFaults {
            lasts,
            every: args.every,
            at_once,
        }),
        first_seed: args.seed.unwrap_or(0),
        jobs: call.settings.jobs(),
    })
}

fn seeds(call: &mut Call<'_>, args: &Compare, rows: u64) -> Result<u64, CallError> {
    call.settings.flag("runs", args.runs);
    let seeds_max = RUNS_MAX / rows;
    let seeds = match (args.budget, call.settings.source("runs")) {
        (Some(_), _) => seeds_max,
        (None, Source::Default) => RUNS,
        (None, _) => call.settings.number("runs"),
    };
    if seeds > seeds_max {
        let asked = format!("{} of {}", counted(rows, "row"), counted(seeds, "run"));
        let message = format!(
            "a table can have {} runs in all, and this one has {asked}",
            grouped(RUNS_MAX)
        );
        return Err(CallError::usage(message).help(format!("give at most --runs {seeds_max}")));
    }
    Ok(seeds)
}

fn check_plot_file(file: &str) -> Result<(), CallError> {
    let path = Path::new(file);
    whole_file::check(path, plot::is_plot)?;
    if path
        .extension()
        .is_some_and(|ending| !ending.eq_ignore_ascii_case("svg"))
    {
        let refusal = CallError::usage(format!("--plot writes SVG, but `{file}` has another ending"));
        return Err(refusal.help(format!("write `--plot {}`", path.with_extension("svg").display())));
    }
    Ok(())
}

/// Returns true if the file is written.
fn save_plot(call: &mut Call<'_>, file: &str, findings: &GridFindings<'_>) -> bool {
    if findings.seeds == 0 {
        return false;
    }
    let written = whole_file::write(Path::new(file), plot::svg(findings), plot::is_plot);
    call.out.files.named(written).is_some()
}
