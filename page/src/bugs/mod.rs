//! The list of bugs and findings, and the page of each: its story, and its trace beside the same steps with a fix.
//!
//! | module | job |
//! |---|---|
//! | `entry` | the rows of the list |
//! | `fix` | chooses the fix, and says whether Kafka has made it |
//! | `runs` | plays the story of the bug, and the same steps with the fix |
//! | `steps` | lists the steps of the story that a verdict tells |
//! | `tour` | draws the numbered steps of a ranked finding |

mod entry;
mod fix;
mod runs;
mod steps;
mod tour;

use models::rules::plane;
use scenarios::diagnosis::known::Status;
use scenarios::findings::Finding;
use scenarios::lab::Words;
use serde::Serialize;
use sim_explain::causality::Outcome;

use crate::viewer::Size;
use crate::viewer::browse::{self, Conclusion, Excerpt};
use crate::viewer::captions::Mood;
use crate::viewer::film::TitledRun;
use crate::viewer::scene::Position;
use crate::words::{release, say};
use entry::{Entry, Group, Row};
use fix::{Fix, Origin, is_withdrawn, listed_changes};
use runs::{Comparison, FixedRun, compare, differences, is_altered};
use steps::KeyStep;
use tour::{Chapter, Tour};

/// Number of switches that a subtitle names although they are not about the bug.
const CHANGES_NAMED_MAX: usize = 4;

/// The text of a bug's page.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Story {
    #[serde(flatten)]
    pub(crate) row: Row,
    summary: Option<&'static str>,
    /// What an operator can do about a finding today.
    advice: Option<&'static str>,
    korean: Option<Korean>,
    /// The cluster and the numbered steps of a finding, in words.
    setup: Option<&'static str>,
    outline: Vec<&'static str>,
    status: Words,
    /// Why Kafka accepts the risk.
    reason: Option<String>,
    /// What a finding needs, and how often it was seen on real Kafka.
    conditions: Option<&'static str>,
    seen: Option<&'static str>,
    /// The text of each picture, if the pictures are those of a tour.
    chapters: Vec<Chapter>,
    #[serde(flatten)]
    traced: Option<Traced>,
}

/// The fields of a story that a ranked finding has in Korean, too.
#[derive(Clone, Debug, Serialize)]
struct Korean {
    summary: &'static str,
    advice: Option<&'static str>,
    setup: Option<&'static str>,
    conditions: &'static str,
    seen: &'static str,
    affected: String,
}

/// The part of a story that comes from its trace.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct Traced {
    property: String,
    korean_claim: Option<&'static str>,
    violation: String,
    steps: Vec<KeyStep>,
    /// The preset of the picture, and whether a rule was changed to give it the bug.
    preset: String,
    is_altered: bool,
    fix: Option<Fix>,
    /// What the pictures show beyond the steps.
    ending: Option<Words>,
}

/// A bug with its runs.
pub(crate) struct BugPage {
    pub(crate) story: Story,
    pub(crate) runs: Vec<TitledRun>,
    conclusions: Vec<Conclusion>,
    tour: Option<Tour>,
}

/// Returns a row for each bug.
pub(crate) fn list() -> Vec<Row> {
    Entry::all().map(|entry| entry.row()).collect()
}

impl BugPage {
    pub(crate) fn of(name: &str) -> Result<Self, Words> {
        let entry =
            Entry::named(name).ok_or_else(|| say!("No bug has the name `{name}`.", "`{name}` 버그는 없습니다."))?;
        if !entry.has_trace() {
            return Ok(Self {
                story: story(&entry, None),
                runs: Vec::new(),
                conclusions: Vec::new(),
                tour: None,
            });
        }
        let comparison = compare(&entry)?;
        let mut story = story(&entry, Some(traced(&entry, &comparison)));
        let tour = match entry.finding.zip(comparison.fixed.as_ref()) {
            Some((finding, fixed)) => Tour::of(&entry, finding, &fixed.fix)?,
            None => None,
        };
        if let Some((tour, traced)) = tour.as_ref().zip(story.traced.as_mut()) {
            story.chapters.clone_from(&tour.chapters);
            traced.preset.clone_from(&tour.preset);
        }
        let (title, subtitle) = heading(&entry, &comparison);
        // The picture can end with a copy of the lost record, such as an unreadable one. The run has still violated its property.
        let end = comparison.broken.scene(comparison.broken.steps().len());
        let looks_healthy = comparison.lost.is_some() && end.lost().next().is_none();
        let mut runs = vec![TitledRun {
            title,
            subtitle,
            footage: comparison.broken,
        }];
        let mut conclusions = vec![Conclusion {
            followed: comparison.lost.clone(),
            verdict: looks_healthy.then(|| (Mood::Bad, say!("Violated", "속성 위반"))),
        }];
        if let Some(fixed) = comparison.fixed {
            conclusions.push(conclusion(&fixed, comparison.lost));
            runs.push(TitledRun {
                title: fixed.fix.title(),
                subtitle: fixed.fix.subtitle(),
                footage: fixed.footage,
            });
        }
        Ok(Self {
            story,
            runs,
            conclusions,
            tour,
        })
    }

    /// Returns the moments around a step. The last one of all is the decisive picture.
    pub(crate) fn around(&self, step: Position, size: Size) -> Excerpt {
        match &self.tour {
            Some(tour) => tour.pictures(),
            None => browse::concluded(&self.runs, &self.conclusions, Some(step), size),
        }
    }
}

fn story(entry: &Entry, traced: Option<Traced>) -> Story {
    let account = entry.finding.map(Finding::account);
    Story {
        row: entry.row(),
        summary: Some(account.map_or(entry.record.opening(), |account| account.summary)),
        advice: account.and_then(|account| account.advice),
        korean: entry.finding.and_then(korean),
        setup: account.and_then(|account| account.setup),
        outline: account
            .iter()
            .flat_map(|account| account.steps)
            .map(|(_, text)| *text)
            .collect(),
        status: status(entry, traced.as_ref().and_then(|traced| traced.fix.as_ref())),
        reason: entry.record.accepted_because.clone(),
        conditions: entry.finding.map(|finding| finding.conditions.as_str()),
        seen: entry.finding.map(|finding| finding.seen.as_str()),
        chapters: Vec::new(),
        traced,
    }
}

fn korean(finding: &'static Finding) -> Option<Korean> {
    let (account, evidence) = finding.korean_account().zip(finding.korean.as_ref())?;
    Some(Korean {
        summary: account.summary,
        advice: account.advice,
        setup: account.setup,
        conditions: &evidence.conditions,
        seen: &evidence.seen,
        affected: finding.releases_text().replace(" to ", "~").replace(" with ", ", "),
    })
}

fn traced(entry: &Entry, comparison: &Comparison) -> Traced {
    let fix = comparison.fixed.as_ref().map(|fixed| fixed.fix.clone());
    let ending = match (comparison.is_continued, &fix) {
        (true, _) => Some(say!(
            "After these steps, the brokers come back, and the partition still gets no leader.",
            "이 단계들 뒤에 브로커가 돌아와도 파티션에는 리더가 생기지 않습니다."
        )),
        (false, Some(_)) => Some(say!(
            "The second run takes the same steps where they are possible, and then starts the brokers that are down.",
            "두 번째 실행은 가능한 한 같은 단계를 밟은 뒤, 꺼져 있는 브로커를 시작합니다."
        )),
        (false, None) => None,
    };
    Traced {
        korean_claim: checker::properties::about(&comparison.violated.property).map(|about| about.korean),
        property: comparison.violated.property.clone(),
        violation: comparison.violated.reason.clone(),
        steps: comparison.steps.clone(),
        preset: comparison.scenario.preset.clone(),
        is_altered: is_altered(entry, &comparison.scenario),
        fix,
        ending,
    }
}

fn status(entry: &Entry, fix: Option<&Fix>) -> Words {
    match (entry.group(), fix.map(|fix| fix.origin)) {
        (Group::Accepted, _) => say!("Kafka accepts this risk.", "Kafka가 감수하는 위험입니다."),
        (Group::Weakened, _) if entry.record.status == Status::Withdrawn => say!(
            "We have withdrawn this finding. Kafka has this rule, and only the model lacks it.",
            "이 발견은 철회했습니다. Kafka에는 이 규칙이 있으며, 모델에만 없습니다."
        ),
        (Group::Weakened, _) => say!(
            "This shows why Kafka needs one of its rules.",
            "Kafka에 이 규칙이 왜 필요한지 보여 줍니다."
        ),
        (Group::History, _) if !entry.record.is_real() => say!(
            "Kafka fixed it before it reached a release.",
            "릴리스되기 전에 Kafka가 수정했습니다."
        ),
        (Group::History, _) if entry.record.status == Status::Fixed => {
            say!("Kafka has a fix.", "Kafka에 수정이 있습니다.")
        }
        (Group::History | Group::Finding, None) if !entry.has_trace() => say!(
            "Open. We have no trace of it in the model.",
            "미해결. 모델의 트레이스는 없습니다."
        ),
        (Group::History | Group::Finding, Some(Origin::Kafka | Origin::Rule | Origin::Setting)) => {
            say!("Kafka has a fix.", "Kafka에 수정이 있습니다.")
        }
        (Group::History | Group::Finding, Some(Origin::Proposal)) => say!(
            "Open. The proposed fix stops these steps in the model, which does not prove that it is safe.",
            "미해결. 제안은 모델에서 이 트레이스를 막지만, 안전하다는 증명은 아닙니다."
        ),
        (Group::History | Group::Finding, None) if is_withdrawn(entry) => say!(
            "Open. We have withdrawn our fix, because it causes another violation.",
            "미해결. 우리의 제안은 다른 속성을 위반하므로 철회했습니다."
        ),
        (Group::History | Group::Finding, None) if entry.record.fix.is_empty() => {
            say!("Open. The model has no fix.", "미해결. 모델에 수정이 없습니다.")
        }
        (Group::History | Group::Finding, None) => say!(
            "No fix is shown, because the same steps still violate the property with it.",
            "수정을 적용해도 같은 단계가 속성을 위반하므로 수정은 보여 주지 않습니다."
        ),
    }
}

/// Returns the title and the subtitle of the run with the bug. The title is a release only if that release has the bug.
fn heading(entry: &Entry, comparison: &Comparison) -> (Words, Words) {
    let scenario = &comparison.scenario;
    let (release, differences) = (release(&scenario.preset), differences(scenario));
    let (changes, count) = (listed_changes(&differences), differences.len());
    let property = &comparison.violated.property;
    let Words { en, ko } = if changes.is_empty() {
        say!("{release}", "{release}")
    } else {
        say!("{release} with {changes}", "{release}, {changes}")
    };
    match entry.group() {
        _ if !is_altered(entry, scenario) => {
            let subtitle = match count {
                0 => say!("violates {property}", "{property} 위반"),
                1..=CHANGES_NAMED_MAX => say!("violates {property}, with {changes}", "{property} 위반, {changes}"),
                _ => say!(
                    "violates {property}, with {count} other rules changed",
                    "{property} 위반, 다른 규칙 {count}개 변경"
                ),
            };
            (say!("{release}", "{release}"), subtitle)
        }
        Group::Weakened => (say!("A weakened rule", "약화한 규칙"), say!("in {en}", "{ko}")),
        _ if plane(&scenario.preset).is_none() => (
            say!("Old rules", "옛 규칙"),
            say!("in a new release: {en}", "새 릴리스에 적용: {ko}"),
        ),
        Group::History | Group::Accepted | Group::Finding => (
            match count {
                0 | 1 => say!("One old rule", "옛 규칙 하나"),
                _ => say!("Changed rules", "바꾼 규칙"),
            },
            say!("in a new release: {en}", "새 릴리스에 적용: {ko}"),
        ),
    }
}

/// Answers the question of the page for the run with the fix: whether the record survives, or else whether the property holds.
fn conclusion(fixed: &FixedRun, lost: Option<String>) -> Conclusion {
    let scene = fixed.footage.scene(fixed.footage.steps().len());
    let is_stored = |record: &String| scene.brokers.values().any(|broker| broker.record(record).is_some());
    let verdict = match (&fixed.outcome, lost) {
        (Outcome::Holds, Some(record)) if is_stored(&record) && scene.lost().next().is_none() => {
            return Conclusion {
                followed: Some(record),
                verdict: None,
            };
        }
        (Outcome::Holds, _) => (Mood::Good, say!("Holds", "속성 유지")),
        (Outcome::NeverPromised, _) => (Mood::Good, say!("Not acknowledged", "확인 응답 없음")),
        (Outcome::Unsettled, _) => (Mood::Open, say!("Inconclusive", "판정 불가")),
        (Outcome::Same | Outcome::Other(_), _) => (Mood::Bad, say!("Violated", "속성 위반")),
    };
    Conclusion {
        followed: None,
        verdict: Some(verdict),
    }
}
