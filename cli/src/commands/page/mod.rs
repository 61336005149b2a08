//! `sim page`: writes one HTML file with a cluster that visitors can break, and with the simulator inside.

mod module;

use std::io::Write;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use flate2::Compression;
use flate2::write::GzEncoder;
use page::Simulator;
use page::document::Page;
use scenarios::diagnosis::answer::Exit;
use sim_core::words::grouped;

use super::Call;
use crate::exit::{CallError, CommandResult};
use crate::pages::{can_write, first_lesson, first_session, has_own_cluster, language, write_page};
use crate::{labs, shell};

/// Writes the page.
pub fn run(call: &mut Call<'_>, args: &crate::args::Page) -> CommandResult {
    call.text_only("sim page")?;
    can_write(&args.out)?;
    let course = args.lab.as_deref().map(labs::course).transpose()?;
    let scenario = shell::scenario(call, args.scenario.as_deref(), args.brokers.as_ref())?;
    call.out.gaps.extend(sim_cluster::switch_gaps(&scenario));
    call.out.warn_of_gaps();
    let session = first_session(call, scenario, args.scenario.is_none(), args.seed)?;
    let show = Simulator::default().play(&session).map_err(CallError::io)?;
    let mut packed = GzEncoder::new(Vec::new(), Compression::best());
    let written = packed.write_all(&module::without_custom_sections(&module::find(
        call.out,
        args.wasm.as_deref(),
    )?));
    let packed = written.and_then(|()| packed.finish()).expect("memory takes all bytes");
    let encoded = STANDARD.encode(packed);
    let is_own = has_own_cluster(call, args.scenario.is_some() || args.brokers.is_some());
    let lesson = (!is_own && course.is_none()).then(first_lesson);
    let page = Page {
        lesson: lesson.as_ref(),
        lang: language(call),
        session: Some(&session),
        show: Some(&show),
        course: course.as_ref(),
        module: Some(&encoded),
        plain: "This page needs JavaScript. It loads nothing from the network.",
        live: None,
    };
    let html = page.html();
    let kilobytes = grouped(html.len() as u64 / 1_000);
    write_page(&args.out, &html)?;
    writeln!(call.out, "{}   {kilobytes} kB", args.out);
    call.out.hint("open the file in a browser, or put it on any web server");
    Ok(Exit::Expected)
}
