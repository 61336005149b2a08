//! Runs a script or a trace once on each side of a comparison.

use scenarios::diagnosis::answer::Exit;
use sim_cluster::compare::{Counted, acts_apart, steps_apart};

use super::experiment::Experiment;
use super::searched;
use super::sides_report::CompareReport;
use super::variants::{Axes, Base};
use crate::args::{Compare, Format};
use crate::call::Call;
use crate::exit::CommandResult;
use crate::process::crash;

pub fn run(
    call: &mut Call<'_>,
    args: &Compare,
    axes: &Axes,
    experiment: &Experiment,
    search: searched::SearchSide,
) -> CommandResult {
    let base = match experiment {
        Experiment::Script(_) => Base::Script,
        Experiment::Trace(_) => Base::Trace,
    };
    let variants = axes.sides(call, args, experiment.scenario(), base)?;

    let answers = match experiment {
        Experiment::Script(_) => searched::answers(call, args, &variants, search)?,
        Experiment::Trace(_) => Vec::new(),
    };
    if answers.is_empty() {
        searched::refuse_faults(args)?;
    }
    let exit = Exit::Expected.unless_interrupted(answers.iter().any(|side| side.answer.is_interrupted));
    if call.settings.format() == Format::Csv {
        call.out.verbatim(searched::csv(&answers));
        return Ok(exit);
    }

    let has_one_plane = !axes.has_control() && variants.windows(2).all(|pair| pair[0].1.control == pair[1].1.control);
    let mut sides = Vec::new();
    let mut outcomes = Vec::new();
    let mut measured = Vec::new();
    for (name, scenario) in variants {
        crash::working_on(format!("{} with {name}", scenario.name));
        let run = experiment.side(&name, &scenario, args.seed.unwrap_or(0))?;
        sides.push(run.side);
        outcomes.push(run.outcomes);
        measured.extend(run.measured);
    }

    let differ = match experiment {
        Experiment::Trace(_) => steps_apart(&sides),
        Experiment::Script(_) if has_one_plane => acts_apart(&sides, Counted::All),
        Experiment::Script(_) => acts_apart(&sides, Counted::Served),
    };
    let sides = &sides;
    call.answer(
        &CompareReport {
            args,
            axes,
            measured,
            experiment,
            sides,
            outcomes,
            differ,
            answers,
        },
        exit,
    )
}
