//! A lab with its tables, as pages and `sim lab show --format json` have it.

use std::collections::BTreeMap;

use scenarios::lab::{ALL, Claim, Lab, LabError, LabFiles, Level, Passage, Playing, Plays, Question, See, Step, Words};
use serde::Serialize;
use sim_core::words::joined;
use sim_formats::scenario::schema::Scenario;

use crate::path::script;
use crate::session::Session;
use crate::viewer::captions::duration;
use crate::words::{join, release, say, verbatim};

/// A lab with the tables of the model.
#[derive(Clone, Debug, Serialize)]
pub struct Lesson {
    schema: &'static str,
    number: u16,
    /// The number of the lesson whose exercise it is.
    lesson: Option<u16>,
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
    /// The plays that the viewer shows, each with its labels before the questions and after them.
    passages: Vec<[String; 3]>,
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
    /// A description of each play for learners.
    captions: BTreeMap<String, Words>,
    /// The title of the lesson whose exercise it is.
    lesson_title: Option<Words>,
}

/// A row of the list of labs.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct LabSummary {
    number: u16,
    /// The number of the lesson whose exercise it is.
    lesson: Option<u16>,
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
        lesson: lab.lesson,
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
        let plays = Plays::of_shelf(shelf)?;
        Self::of_played(shelf, shelf.lab().with_shell_commands(&plays), &plays)
    }

    /// Like [`of`](Self::of), for a caller that has the plays, and the lab with its commands.
    ///
    /// # Errors
    /// If the lab names a table that its plays do not have.
    pub fn of_played(shelf: &LabFiles, lab: Lab, plays: &Plays) -> Result<Self, LabError> {
        let scenarios = Plays::scenarios(shelf)?;
        let (passages, captions) = (lab.passages(&scenarios), captions(&lab, &scenarios));
        let mut orders = lab.option_orders();
        if !ALL.contains(shelf) {
            orders.iter_mut().flatten().for_each(|order| order.sort_unstable());
        }
        let table = |see: &See| {
            let place = scenarios.get(see.play()).map(|scenario| match scenarios.len() {
                1 => vec![verbatim(release(&scenario.preset))],
                _ => vec![verbatim(release(&scenario.preset)), captions[see.play()].clone()],
            });
            Ok(Table {
                title: see.to_string(),
                text: plays.show_to_learner(see)?,
                heading: heading(see, plays, place.unwrap_or_default()),
                moment: see.label().map(|label| (see.play().to_owned(), label.to_owned())),
            })
        };
        let tables = |tables: &[See]| tables.iter().map(table).collect::<Result<Vec<_>, LabError>>();
        let step = |((step, order), passages): ((Step, Vec<Vec<usize>>), Vec<Passage>)| {
            let passages = passages
                .into_iter()
                .map(|passage| [passage.play, passage.given, passage.to]);
            Ok(LessonStep {
                see: tables(&step.see)?,
                given: tables(&step.given)?,
                action: step.action,
                commands: step.commands,
                predict: step.predict,
                why: step.why,
                order,
                passages: passages.collect(),
            })
        };
        Ok(Self {
            schema: "sim.lab/1",
            number: lab.number,
            lesson: lab.lesson,
            title: lab.title,
            level: level(lab.level).en,
            minutes: lab.minutes,
            story: lab.story,
            steps: lab
                .steps
                .into_iter()
                .zip(orders)
                .zip(passages)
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
        let scenarios = Plays::scenarios(shelf)?;
        let captions = captions(&shelf.lab(), &scenarios);
        let plays = scenarios.into_iter();
        let title_of = |lesson: u16| Some(script(lesson.into())?.title);
        Ok(Self {
            captions,
            lesson_title: shelf.lab().lesson.and_then(title_of),
            lab: Lesson::of(shelf)?,
            plays: plays.map(|(id, scenario)| (id, Session::new(&scenario, 0))).collect(),
            first: shelf.lab().plays.first().map(|playing| playing.id.clone()),
        })
    }
}

/// Describes each play by its scenario, and by the changes that the lab makes to it.
fn captions(lab: &Lab, scenarios: &BTreeMap<String, Scenario>) -> BTreeMap<String, Words> {
    let caption = |playing: &Playing| {
        let about = scenarios.get(&playing.id).and_then(|scenario| scenario.about.as_ref());
        let en = about.map_or(&playing.id, |about| &about.en);
        let ko = about.and_then(|about| about.ko.as_ref()).unwrap_or(en);
        let settings = playing.config.iter().map(|(name, value)| format!(", {name}={value}"));
        let settings = joined(settings, "");
        (playing.id.clone(), say!("{en}{settings}", "{ko}{settings}"))
    };
    lab.plays.iter().map(caption).collect()
}

/// Returns `Topics · at 12.4 s · Kafka 3.9`.
fn heading(see: &See, plays: &Plays, place: Vec<Words>) -> Words {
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
    let moment = see.label().and_then(|at| plays.time(see.play(), at)).map(|time| {
        let Words { en, ko } = duration(time.as_us());
        match see {
            See::Events { .. } => say!("up to {en}", "{ko}까지"),
            _ => say!("at {en}", "{ko} 시점"),
        }
    });
    join([content].into_iter().chain(moment).chain(place), " · ")
}
