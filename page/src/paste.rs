//! Makes a session from pasted text: a table of topics, a scenario, the JSON of an autopsy, or a file of a cluster.

use scenarios::lab::Words;
use serde::Serialize;
use sim_advisor::import::{Files, Form, ImportResult, assumption_of_renumbering};
use sim_formats::scenario::schema::Scenario;
use sim_tools::ids::PartitionIndex;
use sim_tools::tools::pasted;
use sim_tools::tools::view::{PartitionView, TopicView};

use crate::link;
use crate::session::{Session, orders_topic, parse_scenario, refusal};
use crate::words::{say, verbatim};

/// Maximum number of partitions that the page takes from a table. Each one slows down each run.
const PARTITIONS_MAX: usize = 60;

/// A session, and the parts of it that the text does not determine.
#[derive(Clone, Debug, Serialize)]
pub struct PasteResult {
    pub session: Session,
    pub notes: Vec<Words>,
}

/// Reads a text.
pub fn paste(text: &str) -> Result<PasteResult, Words> {
    let text = text.trim_start_matches('\u{feff}');
    let of_scenario = |text: &str| Ok(without_notes(Session::new(&parse_scenario(text)?, 0)));
    if let Ok(json @ serde_json::Value::Object(_)) = serde_json::from_str(text) {
        let scenario = json.get("scenario").and_then(|value| value.as_str());
        match (json.get("schema").and_then(|value| value.as_str()), scenario) {
            (Some("sim.autopsy/1"), Some(scenario)) => return of_scenario(scenario),
            (Some("sim.autopsy/1"), None) => return Err(no_incident()),
            (None, Some(_)) => {
                let session = serde_json::from_str(text).map_err(verbatim)?;
                let notes = Vec::from_iter(link::other_rules(&json));
                return Ok(PasteResult { session, notes });
            }
            _ => {}
        }
    }
    let is_remark = |line: &&str| line.is_empty() || line.starts_with("//") || line.starts_with("#!");
    let first = text.lines().map(str::trim).find(|line| !is_remark(line));
    if first.is_some_and(|line| line.starts_with('(') || line.starts_with("Scenario(")) {
        return of_scenario(text);
    }
    let (mut files, mut notes) = (Files::default(), Vec::new());
    let topics = add_table(&mut files, text, &mut notes)?;
    if topics.is_empty() {
        let form = Form::of("pasted", text).ok_or_else(|| unknown_format(text))?;
        files
            .add(form, "pasted", text, &|_| None, &|_| None)
            .map_err(|problem| refusal(&[*problem]))?;
    }
    let mut imported = files.scenario("pasted").map_err(|_| unknown_format(text))?;
    topics.iter().for_each(|topic| keep_numbers(&mut imported, topic));
    let assumed = imported.assumed.join("; ");
    notes.extend((!assumed.is_empty()).then(|| say!("Assumed: {assumed}.", "가정한 것: {assumed}.")));
    let session = Session::new(&with_topic(imported.scenario), 0);
    Ok(PasteResult { session, notes })
}

/// Gives the partitions of a topic the numbers of its table, if they have no gaps. An import numbers them from 0.
fn keep_numbers(imported: &mut ImportResult, topic: &TopicView) {
    let numbers = || topic.partitions.iter().map(|partition| partition.partition.0);
    let (first, last) = (numbers().min().unwrap_or(0), numbers().max().unwrap_or(0));
    if first == 0 || (last - first) as usize + 1 != topic.partitions.len() {
        return;
    }
    let (name, scenario) = (&topic.name, &mut imported.scenario);
    scenario.first_partition.insert(name.clone(), first);
    if let Some(states) = scenario.state.partitions.get_mut(name) {
        let moved = std::mem::take(states).into_iter();
        *states = moved
            .map(|(number, state)| (PartitionIndex(first + number.0), state))
            .collect();
    }
    imported.assumed.retain(|text| *text != assumption_of_renumbering(name));
}

fn without_notes(session: Session) -> PasteResult {
    let notes = Vec::new();
    PasteResult { session, notes }
}

fn with_topic(mut scenario: Scenario) -> Scenario {
    if scenario.topics.is_empty() {
        scenario.topics.push(orders_topic(&scenario));
    }
    scenario
}

/// Adds the output of `kafka-topics --describe`. Returns its topics, or none for another text.
fn add_table(files: &mut Files, text: &str, notes: &mut Vec<Words>) -> Result<Vec<TopicView>, Words> {
    let table = pasted::parse(text);
    if table.understood == 0 {
        return Ok(Vec::new());
    }
    if let Some(unread) = table.unread.first() {
        let (line, message, text) = (unread.line, &unread.message, unread.text.trim());
        return Err(say!(
            "Line {line}: {message}\n{text}",
            "{line}번째 줄: {message}\n{text}"
        ));
    }
    let mut topics: Vec<_> = table.topics.into_iter().map(|topic| topic.view).collect();
    let all: usize = topics.iter().map(|topic| topic.partitions.len()).sum();
    if all <= PARTITIONS_MAX {
        files.add_topics(text);
        return Ok(topics);
    }
    // A scenario can have a range of the partitions of each topic. It begins at the worst one.
    let health = |partition: &PartitionView| {
        let is_whole = partition.isr.len() >= partition.replicas.len();
        (partition.leader.is_some(), is_whole, partition.isr.len())
    };
    topics.sort_by_key(|topic| topic.partitions.iter().map(health).min());
    topics.truncate(PARTITIONS_MAX);
    let share = PARTITIONS_MAX / topics.len();
    for topic in &mut topics {
        topic.partitions.sort_by_key(|partition| partition.partition);
        let worst = (0..topic.partitions.len()).min_by_key(|at| health(&topic.partitions[*at]));
        topic
            .partitions
            .drain(..worst.unwrap_or(0).min(topic.partitions.len().saturating_sub(share)));
        topic.partitions.truncate(share);
    }
    let kept: usize = topics.iter().map(|topic| topic.partitions.len()).sum();
    notes.push(say!(
        "The page simulates {kept} of the {all} partitions, with the worst one of each topic. `sim audit` takes all.",
        "파티션 {all}개 중 {kept}개만 시뮬레이션하며, 토픽마다 상태가 가장 나쁜 파티션을 포함합니다. 전체는 `sim audit`으로 보세요."
    ));
    files.add_views(&topics);
    Ok(topics)
}

fn no_incident() -> Words {
    say!(
        "This autopsy shows no partition that can be simulated. Paste the output of `kafka-topics --describe`.",
        "이 분석 결과에는 시뮬레이션할 파티션이 없습니다. `kafka-topics --describe`의 출력을 붙여 넣으세요."
    )
}

fn unknown_format(text: &str) -> Words {
    if text.contains("What happened") || text.contains("What to do now") {
        say!(
            "The sentences of an autopsy do not list the replicas. Paste the output of `sim autopsy FOLDER --format json`.",
            "분석 문장에는 복제본 목록이 없습니다. `sim autopsy FOLDER --format json`의 출력을 붙여 넣으세요."
        )
    } else {
        say!(
            "This text names no broker. Paste the output of `kafka-topics --describe`: its rows have Topic, Partition, Leader, Replicas and Isr.",
            "브로커를 찾지 못했습니다. `kafka-topics --describe`의 출력을 붙여 넣으세요. 각 줄에 Topic, Partition, Leader, Replicas, Isr가 있어야 합니다."
        )
    }
}
