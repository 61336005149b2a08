//! The changes in a film as short sentences.

use scenarios::lab::Words;
use serde::Serialize;
use sim_cluster::timeline::{Election, Link, NodeState, PartitionFilm, PartitionState, Process, Timeline};
use sim_core::words::plural;
use sim_tools::command::process::ProcessChange;

use crate::marks::change;
use crate::words::{brokers, say, subject};

/// A sentence about a moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Cause {
    /// `None` for a sentence about the present.
    pub at: Option<u64>,
    pub text: Words,
}

impl Cause {
    pub fn new(at: u64, text: Words) -> Self {
        Self { at: Some(at), text }
    }
}

pub fn node_name(film: &Timeline, id: u32) -> Words {
    match film.nodes.get(&id).and_then(|node| node.last()) {
        Some(NodeState { is_broker: true, .. }) => brokers(&[id]),
        _ => say!("controller {id}", "컨트롤러 {id}"),
    }
}

/// Returns `broker 1 and broker 2`.
pub fn link_name(film: &Timeline, (one, other): Link) -> Words {
    let other = other.map_or_else(|| say!("the controller", "컨트롤러"), |id| node_name(film, id));
    let (Words { en, ko }, Words { en: to, ko: ko_to }) = (node_name(film, one), other);
    say!("{en} and {to}", "{ko}–{ko_to}")
}

/// Returns the changes of a node.
pub fn of_node(film: &Timeline, id: u32) -> Vec<Cause> {
    let Words { en, ko } = node_name(film, id);
    let ko_subject = subject(&ko);
    let sentence = |before: NodeState, after: NodeState| match change(before.process, after.process) {
        Some(ProcessChange::Start) => Some(say!("{en} starts", "{ko_subject} 시작됩니다")),
        Some(ProcessChange::Stop) => Some(say!("{en} shuts down cleanly", "{ko_subject} 정상 종료됩니다")),
        Some(ProcessChange::Kill) => Some(say!("{en} crashes", "{ko_subject} 비정상 종료됩니다")),
        Some(ProcessChange::PowerLoss) => Some(say!("{en} loses power", "{ko}의 전원이 나갑니다")),
        Some(ProcessChange::Pause) => Some(say!("{en} is paused", "{ko_subject} 일시 정지됩니다")),
        Some(ProcessChange::Resume) => Some(say!("{en} continues", "{ko_subject} 재개됩니다")),
        Some(ProcessChange::Wipe) => Some(say!("{en} gets an empty disk", "{ko}의 디스크가 비워집니다")),
        None if after.is_stalled && !before.is_stalled => {
            Some(say!("the disk of {en} stalls", "{ko}의 디스크가 멈춥니다"))
        }
        None if after.process == Process::Down && !before.process.has_ended() => {
            Some(say!("{en} ends by itself", "{ko_subject} 스스로 종료됩니다"))
        }
        None => None,
    };
    let pairs = film
        .nodes
        .get(&id)
        .into_iter()
        .flat_map(|node| node.changes().windows(2));
    let causes = pairs.filter_map(|pair| Some(Cause::new(pair[1].0, sentence(pair[0].1, pair[1].1)?)));
    causes.collect()
}

/// Returns the cuts of links, and their ends.
pub fn of_links(film: &Timeline) -> Vec<Cause> {
    let mut causes = Vec::new();
    for pair in film.cuts.changes().windows(2) {
        let ((_, before), (at, after)) = (&pair[0], &pair[1]);
        for link in before.iter().chain(after) {
            let Words { en, ko } = link_name(film, *link);
            causes.push(Cause::new(
                *at,
                match (before.contains(link), after.contains(link)) {
                    (false, _) => say!("the link between {en} is cut", "{ko} 연결이 끊깁니다"),
                    (_, false) => say!("the link between {en} is healed", "{ko} 연결이 복구됩니다"),
                    (true, true) => continue,
                },
            ));
        }
    }
    causes
}

/// Returns the changes of the leader and the ISR of a partition.
pub fn of_partition(partition: &PartitionFilm) -> Vec<Cause> {
    let pairs = partition.state.changes().windows(2);
    let sentence = |before: &Option<PartitionState>, after: &Option<PartitionState>| {
        let (before, after) = (before.as_ref()?, after.as_ref()?);
        match after.elected.filter(|_| after.elected != before.elected) {
            Some(leader) => Some(election(&partition.name, leader, after.election)),
            None => isr_change(&partition.name, before, after),
        }
    };
    let causes = pairs.filter_map(|pair| Some(Cause::new(pair[1].0, sentence(&pair[0].1, &pair[1].1)?)));
    causes.collect()
}

fn election(name: &str, leader: u32, kind: Election) -> Words {
    let ko = subject(leader);
    match kind {
        Election::Clean => say!(
            "the controller elects broker {leader} for {name}",
            "브로커 {ko} {name}의 리더로 선출됩니다"
        ),
        Election::LastKnown => say!(
            "no replica of {name} is known to have all records, so its last leader, broker {leader}, is elected",
            "{name}에 온전하다고 확인된 복제본이 없어 마지막 리더인 브로커 {ko} 선출됩니다"
        ),
        Election::Unclean => say!(
            "an unclean election makes broker {leader} the leader of {name}",
            "언클린 선출로 브로커 {ko} {name}의 리더가 됩니다"
        ),
    }
}

fn isr_change(name: &str, before: &PartitionState, after: &PartitionState) -> Option<Words> {
    let only_in =
        |one: &[u32], other: &[u32]| -> Vec<u32> { one.iter().filter(|id| !other.contains(id)).copied().collect() };
    let (left, joined) = (only_in(&before.isr, &after.isr), only_in(&after.isr, &before.isr));
    let ids = if left.is_empty() { &joined } else { &left };
    let Words { en, ko } = brokers(ids);
    let (ko, ending) = (subject(ko), plural(ids.len(), "s", ""));
    match (ids.is_empty(), left.is_empty()) {
        (true, _) => None,
        (false, true) => Some(say!(
            "{en} join{ending} the ISR of {name}",
            "{ko} {name}의 ISR에 들어옵니다"
        )),
        (false, false) => Some(say!(
            "{en} leave{ending} the ISR of {name}",
            "{ko} {name}의 ISR에서 빠집니다"
        )),
    }
}
