//! The leader's side of a consumer's requests. [`Reader`] responds, as it does to the consumers of the world.

use models::coordinator::group::assignor::Library;
use models::library::consumer::{Found, Query, Question, Record, ResetPolicy};
use models::replication::Reader;
use models::terms::Code;
use sim_tools::command::steps::Isolation;
use sim_tools::command::tools::admin::Position;

use super::context::CoordinatorContext;
use crate::files::fetch_as;
use crate::state::Place;

/// Returns the response of a replica.
pub(crate) fn serve_read(
    context: &dyn CoordinatorContext<'_>,
    place: Place,
    question: Question,
    (isolation, library): (Isolation, Library),
) -> Found {
    let core = context.core();
    let files = context.files();
    let Some(reader) = Reader::of(core.world(), place.0, place.1) else {
        return Found::Error(Code::NotLeaderOrFollower, None);
    };
    let current = question.current;
    let end = || reader.end_offset(current).map(|_| core.visible_end(place, isolation));
    let found = match question.query {
        Query::Offset(ResetPolicy::Earliest) => reader.start_offset(current).map(Found::Offset),
        Query::Offset(ResetPolicy::Latest | ResetPolicy::Fail) => end().map(Found::Offset),
        Query::Offset(ResetPolicy::Age(age)) => {
            let since = core.time_of_day() - (age.as_us() / 1_000).cast_signed();
            let recent = files.offset_in(reader.log, Position::Time(since));
            end().map(|end| Found::Offset(recent.map_or(end, |recent| recent.min(end))))
        }
        Query::EpochEnd(asked) => reader.epoch_end(current, asked).map(Found::EpochEnd),
        Query::Records(from) => match fetch_as(&reader, current, from, library) {
            Ok(visible) => {
                let epoch = |offset| visible.last_epoch.and(reader.log.at(offset)).map(|(_, epoch)| epoch);
                let shown = files
                    .visible_records(core, place, &visible.records, isolation)
                    .into_iter();
                let records = shown.map(|one| Record {
                    epoch: epoch(one.offset),
                    ..one
                });
                Ok(Found::Records(records.collect()))
            }
            Err(error) => return Found::Error(error, reader.successor(error)),
        },
    };
    found.unwrap_or_else(|error| Found::Error(error, None))
}
