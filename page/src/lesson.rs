//! A lab with its tables, as pages and `sim lab show --format json` have it.

use std::collections::BTreeMap;

use scenarios::lab::{ALL, Claim, Lab, LabError, LabFiles, Level, Plays, Question, See, Step};
use serde::Serialize;

use crate::session::Session;
use crate::words::{Words, release, say, verbatim};

/// A lab with the tables of the model.
#[derive(Clone, Debug, Serialize)]
pub struct Lesson {
    schema: &'static str,
    number: u16,
    title: Words,
    level: String,
    minutes: u16,
    story: Words,
    steps: Vec<LessonStep>,
    what_if: Words,
    property: Claim,
    recorded: Vec<String>,
}

#[derive(Clone, Debug, Serialize)]
struct LessonStep {
    #[serde(rename = "do")]
    action: Words,
    commands: Vec<String>,
    predict: Vec<Question>,
    see: Vec<Table>,
    why: Words,
    /// Tables to show before the questions.
    given: Vec<Table>,
    /// For each question the order in which its options are shown, as indexes into its options.
    order: Vec<Vec<usize>>,
}

#[derive(Clone, Debug, Serialize)]
struct Table {
    title: String,
    text: String,
    /// The title for learners.
    heading: Words,
    /// The play and the label of the moment.
    moment: Option<(String, String)>,
}

/// A lesson with the clusters that learners can break.
#[derive(Clone, Debug, Serialize)]
pub struct Course {
    lab: Lesson,
    /// The session of each play.
    plays: BTreeMap<String, Session>,
    /// The play that the lab begins with.
    first: Option<String>,
}

/// A row of the list of labs.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct LabSummary {
    number: u16,
    title: Words,
    level: Words,
    minutes: u16,
}

/// Returns the name of a level.
pub fn level(level: Level) -> Words {
    match level {
        Level::FirstSteps => say!("first steps", "기초"),
        Level::Operator => say!("operator", "운영"),
        Level::Protocol => say!("protocol", "심화"),
    }
}

/// Returns the labs of the program.
pub(crate) fn list() -> Vec<LabSummary> {
    let row = |lab: Lab| LabSummary {
        number: lab.number,
        title: lab.title,
        level: level(lab.level),
        minutes: lab.minutes,
    };
    ALL.iter().map(LabFiles::lab).map(row).collect()
}

impl Lesson {
    /// Plays a lab. The labs of the user keep the order of their options.
    ///
    /// # Errors
    /// If a play fails, or if the lab names a table that its plays do not have.
    pub fn of(shelf: &LabFiles) -> Result<Self, LabError> {
        let (lab, plays, scenarios) = (shelf.lab(), Plays::of_shelf(shelf)?, Plays::scenarios(shelf)?);
        let mut orders = lab.option_orders();
        if !ALL.contains(shelf) {
            orders.iter_mut().flatten().for_each(|order| order.sort_unstable());
        }
        let table = |see: &See| {
            let place = scenarios.get(see.play()).map(|scenario| match scenarios.len() {
                1 => release(&scenario.preset),
                _ => format!("{}, {}", see.play(), release(&scenario.preset)),
            });
            Ok(Table {
                title: see.to_string(),
                text: plays.show(see)?,
                heading: heading(see, place),
                moment: label(see).map(|label| (see.play().to_owned(), label.to_owned())),
            })
        };
        let tables = |tables: &[See]| tables.iter().map(table).collect::<Result<Vec<_>, LabError>>();
        let step = |(step, order): (Step, Vec<Vec<usize>>)| {
            Ok(LessonStep {
                see: tables(&step.see)?,
                given: tables(&step.given)?,
                action: step.action,
                commands: step.commands,
                predict: step.predict,
                why: step.why,
                order,
            })
        };
        Ok(Self {
            schema: "sim.lab/1",
            number: lab.number,
            title: lab.title,
            level: level(lab.level).en,
            minutes: lab.minutes,
            story: lab.story,
            steps: lab
                .steps
                .into_iter()
                .zip(orders)
                .map(step)
                .collect::<Result<_, LabError>>()?,
            what_if: lab.what_if,
            property: lab.property,
            recorded: lab.recorded,
        })
    }
}

impl Course {
    /// Plays a lab, and adds its clusters.
    ///
    /// # Errors
    /// As [`Lesson::of`].
    pub fn of(shelf: &LabFiles) -> Result<Self, LabError> {
        let plays = Plays::scenarios(shelf)?.into_iter();
        Ok(Self {
            lab: Lesson::of(shelf)?,
            plays: plays.map(|(id, scenario)| (id, Session::new(&scenario, 0))).collect(),
            first: shelf.lab().plays.first().map(|playing| playing.id.clone()),
        })
    }
}

/// Returns the label of the moment that a table shows.
fn label(see: &See) -> Option<&str> {
    match see {
        See::Describe { at, .. } | See::Broker { at, .. } | See::Partitions { at, .. } | See::Logs { at, .. } => {
            Some(at)
        }
        See::Quorum { at, .. } | See::Group { at, .. } | See::Missing { at, .. } | See::Events { to: at, .. } => {
            Some(at)
        }
        See::Commits { .. } => None,
    }
}

/// Returns `Topics · moment “after-stop” · Kafka 3.9`.
fn heading(see: &See, place: Option<String>) -> Words {
    let content = match see {
        See::Describe { topic: Some(topic), .. } => say!("Topic {topic}", "토픽 {topic}"),
        See::Describe { .. } => say!("Topics", "토픽"),
        See::Broker { broker, .. } => say!("Topics as broker {broker} has them", "브로커 {broker}에서 본 토픽"),
        See::Partitions { .. } => say!("Partitions with their epochs", "파티션과 에포크"),
        See::Logs { .. } => say!("Logs of the replicas", "복제본의 로그"),
        See::Events { .. } => say!("Events", "일어난 일"),
        See::Quorum { .. } => say!("Quorum of the controllers", "컨트롤러 쿼럼"),
        See::Group { group, .. } => say!("Consumer group {group}", "컨슈머 그룹 {group}"),
        See::Missing { .. } => say!(
            "Acknowledged and missing records",
            "확인 응답을 받은 레코드와 사라진 레코드"
        ),
        See::Commits { name, .. } => say!("Commits: {name}", "커밋: {name}"),
    };
    let moment = label(see).map(|at| match (see, at) {
        (See::Events { from, .. }, _) => say!("from “{from}” to “{at}”", "“{from}”부터 “{at}”까지"),
        (_, "end") => say!("in the end", "마지막 시점"),
        _ => say!("at “{at}”", "“{at}” 시점"),
    });
    let parts = [content].into_iter().chain(moment).chain(place.map(verbatim));
    let (en, ko): (Vec<String>, Vec<String>) = parts.map(|part| (part.en, part.ko)).unzip();
    Words {
        en: en.join(" · "),
        ko: ko.join(" · "),
    }
}
