//! The sentence on top of the page for each moment of a film, with its causes.

use std::collections::BTreeSet;

use models::terms::Acks;
use scenarios::lab::Words;
use serde::Serialize;
use sim_cluster::timeline::{Gone, NodeState, PartitionState, Process, Timeline, Track};
use sim_core::words::plural;
use sim_explain::stream::availability::{Obstacle, Stall};

use crate::history::{self, Cause, link_name, node_name};
use crate::loss;
use crate::words::{brokers, join, listed, say, subject};

/// Maximum number of causes.
const CAUSES_MAX: usize = 4;

/// The worst thing that is true.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Level {
    Well,
    /// A node, a link or a replica is missing, and all partitions accept writes.
    Degraded,
    /// The leader of a partition accepts writes with `acks=all`, but cannot commit them.
    Stalled,
    /// A partition refuses writes with `acks=all`.
    Refused,
    /// A partition has no working leader.
    Offline,
    Lost,
}

/// The state of a cluster in words.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Verdict {
    pub level: Level,
    /// The page replaces `{time}` by the time since `since`.
    pub headline: Words,
    pub since: Option<u64>,
    pub detail: Words,
    pub why: Vec<Cause>,
}

/// Returns the verdict for each moment.
pub fn verdicts(film: &Timeline, has_migration: bool, lacks_server: &Track<bool>, acks: Acks) -> Track<Verdict> {
    fn times<T: PartialEq>(track: &Track<T>) -> impl Iterator<Item = u64> + '_ {
        track.changes().iter().map(|(at, _)| *at)
    }
    let mut all: BTreeSet<u64> = times(&film.cuts).chain(times(&film.losses)).collect();
    all.extend(times(&film.has_majority).chain(times(lacks_server)));
    all.extend(film.nodes.values().flat_map(times));
    all.extend(film.partitions.iter().flat_map(|partition| times(&partition.state)));
    let of_nodes = film.nodes.keys().flat_map(|id| history::of_node(film, *id));
    let of_servers = lacks_server.changes().iter().skip(1).map(|(at, is_down)| {
        if *is_down {
            Cause::new(*at, say!("a ZooKeeper server goes down", "ZooKeeper 서버가 꺼집니다"))
        } else {
            Cause::new(
                *at,
                say!(
                    "all ZooKeeper servers run again",
                    "ZooKeeper 서버가 모두 다시 실행됩니다"
                ),
            )
        }
    });
    let faults: Vec<Cause> = of_nodes.chain(history::of_links(film)).chain(of_servers).collect();
    let (mut verdicts, mut trouble) = (Track::<Verdict>::default(), 0);
    for time in all {
        if verdicts.last().is_some_and(|last| last.level == Level::Well) {
            trouble = time;
        }
        let faults = &faults;
        verdicts.set(
            time,
            Moment {
                film,
                has_migration,
                acks,
                lacks_server: lacks_server.at(time) == Some(&true),
                faults,
                time,
                trouble,
            }
            .verdict(),
        );
    }
    verdicts
}

/// A partition by its place in the film, with its state.
type IndexedPartition<'f> = (usize, &'f PartitionState);

struct Moment<'f> {
    film: &'f Timeline,
    has_migration: bool,
    /// The setting of the page's producer.
    acks: Acks,
    /// Whether a ZooKeeper server is down.
    lacks_server: bool,
    /// The changes of all nodes and links.
    faults: &'f [Cause],
    time: u64,
    /// The end of the last time in which all was well. Earlier changes are no causes.
    trouble: u64,
}

impl<'f> Moment<'f> {
    fn verdict(&self) -> Verdict {
        let mut outage = self.refused().or_else(|| self.stalled());
        // A leader that stalls or refuses writes with `acks=all` still acknowledges those with `acks=1`.
        if let (Some(outage), Acks::Leader) = (&mut outage, self.acks) {
            outage.level = Level::Degraded;
            outage.headline = say!("Writes with acks=1 still succeed.", "acks=1 쓰기는 계속 성공합니다.");
        }
        let outage = self.offline().or(outage);
        let outage = match self.film.has_majority.at(self.time) {
            Some(false) => Some(self.without_majority(outage)),
            Some(true) | None => outage,
        };
        match self.film.losses.at(self.time).map(Vec::as_slice) {
            Some(all @ [_, ..]) => self.lost(all, outage.map(|outage| outage.level)),
            _ => outage.or_else(|| self.degraded()).unwrap_or_else(|| self.healthy()),
        }
    }

    fn partitions(&self) -> impl Iterator<Item = IndexedPartition<'f>> + '_ {
        let all = self.film.partitions.iter().enumerate();
        all.filter_map(|(place, partition)| Some((place, partition.state.at(self.time)?.as_ref()?)))
    }

    fn names(&self, partitions: &[IndexedPartition<'_>]) -> Words {
        let names = partitions.iter().map(|(place, _)| &self.film.partitions[*place].name);
        let count = partitions.len();
        match count {
            ..=3 => listed(&names.collect::<Vec<_>>()),
            _ => say!("{count} partitions", "파티션 {count}개"),
        }
    }

    /// Returns the partitions in a bad state, and the time from which all of them are in it.
    fn unhealthy_partitions(
        &self,
        is_bad: impl Fn(&PartitionState) -> bool,
    ) -> Option<(Vec<IndexedPartition<'f>>, u64)> {
        let bad: Vec<IndexedPartition<'f>> = self.partitions().filter(|(_, state)| is_bad(state)).collect();
        let since = bad.iter().filter_map(|(place, _)| {
            let states = self.film.partitions[*place].state.until(self.time).iter().rev();
            let states = states.take_while(|(_, state)| state.as_ref().is_some_and(&is_bad));
            states.last().map(|(at, _)| *at)
        });
        let since = since.max()?;
        Some((bad, since))
    }

    /// Returns the latest changes of nodes, of links and of one partition, then the sentence about the present.
    fn causes(&self, partition: Option<usize>, present: Option<Words>) -> Vec<Cause> {
        let own = partition.map(|place| history::of_partition(&self.film.partitions[place]));
        let all = self.faults.iter().chain(own.iter().flatten());
        let mut causes: Vec<Cause> = all
            .filter(|cause| (Some(self.trouble)..=Some(self.time)).contains(&cause.at))
            .cloned()
            .collect();
        causes.sort_by_key(|cause| cause.at);
        causes.extend(present.map(|text| Cause { at: None, text }));
        causes.split_off(causes.len().saturating_sub(CAUSES_MAX))
    }

    /// Returns the partition that has changed last.
    fn latest_changed(&self) -> Option<usize> {
        let changed = |(place, _): &IndexedPartition<'_>| self.film.partitions[*place].state.until(self.time).len();
        self.partitions().max_by_key(changed).map(|(place, _)| place)
    }

    fn node(&self, id: u32) -> Option<&'f NodeState> {
        self.film.nodes.get(&id)?.at(self.time)
    }

    fn lost(&self, all: &[Gone], outage: Option<Level>) -> Verdict {
        let count: usize = all.iter().map(|gone| gone.count).sum();
        let records = plural(count, "record is", "records are");
        let parts = all
            .iter()
            .map(|gone| format!("{} ({})", loss::values(gone), gone.partition));
        let Words { en, ko } = listed(&parts.collect::<Vec<_>>());
        let now = match outage {
            Some(Level::Offline) => Some(say!(
                "A partition has no leader now.",
                "지금 리더가 없는 파티션이 있습니다."
            )),
            Some(Level::Stalled) => Some(say!("Writes stall now.", "지금 쓰기가 멈춰 있습니다.")),
            Some(Level::Refused) => Some(say!(
                "A partition refuses writes now.",
                "지금 쓰기를 거부하는 파티션이 있습니다."
            )),
            Some(Level::Well | Level::Degraded | Level::Lost) | None => None,
        };
        let detail = [say!("{en}.", "{ko}."), loss::promise(all)];
        // The causes are those of the partition that lost its last record first.
        let begin = |gone: &Gone| {
            let has = |other: &Gone| other.partition == gone.partition && other.records.last() == gone.records.last();
            let changes = self.film.losses.until(self.time).iter().rev();
            let changes = changes.take_while(|(_, all)| all.iter().any(has));
            changes.last().map_or(self.time, |(at, _)| *at)
        };
        let first = all.iter().min_by_key(|gone| begin(gone));
        Verdict {
            level: Level::Lost,
            headline: say!(
                "{count} acknowledged {records} gone.",
                "확인 응답을 받은 레코드 {count}개가 사라졌습니다."
            ),
            since: None,
            detail: join(detail.into_iter().chain(loss::stranded_copy(all)).chain(now), " "),
            why: first.map_or_else(Vec::new, |gone| loss::causes(self.film, gone, begin(gone))),
        }
    }

    fn offline(&self) -> Option<Verdict> {
        let (bad, since) = self.unhealthy_partitions(|state| state.leader.is_none())?;
        let (Words { en, ko }, have) = (self.names(&bad), plural(bad.len(), "has", "have"));
        Some(Verdict {
            level: Level::Offline,
            headline: say!(
                "{en} {have} had no leader for {{time}}.",
                "{ko}에 {{time}}째 리더가 없습니다."
            ),
            since: Some(since),
            detail: say!(
                "Without a working leader, a partition takes no writes and no reads.",
                "동작하는 리더가 없는 파티션은 쓸 수도 읽을 수도 없습니다."
            ),
            why: self.causes(Some(bad[0].0), Some(self.waits_for(bad[0]))),
        })
    }

    /// Says what a partition without a working leader waits for.
    fn waits_for(&self, (place, state): IndexedPartition<'_>) -> Words {
        let name = &self.film.partitions[place].name;
        let process = |id: u32| self.node(id).map_or(Process::Down, |node| node.process);
        let candidates: Vec<u32> = state.isr.iter().chain(&state.elr).copied().collect();
        let needed = if candidates.is_empty() {
            &state.replicas
        } else {
            &candidates
        };
        let down: Vec<u32> = needed.iter().copied().filter(|id| process(*id).has_ended()).collect();
        let Words { en, ko } = brokers(&down);
        match state.elected {
            Some(id) if matches!(process(id), Process::Up | Process::Stopping) => say!(
                "Broker {id} is elected for {name}, and does not lead yet.",
                "{name}의 리더로 선출된 브로커 {id}에 아직 소식이 닿지 않았습니다."
            ),
            Some(id) => say!(
                "Broker {id} stays the leader on paper until the controller ends its session.",
                "컨트롤러가 세션을 끝낼 때까지 브로커 {id}의 리더 자리는 그대로입니다."
            ),
            None if down.len() == needed.len() => say!(
                "{name} waits for a replica that may lead. Start {en}.",
                "{name}: 리더가 될 수 있는 복제본을 기다립니다. 시작할 대상은 {ko}입니다."
            ),
            None => {
                let Words { en, ko } = brokers(needed);
                say!(
                    "{name} waits until the controller can elect one of these: {en}.",
                    "{name}: 컨트롤러가 {ko} 가운데서 리더를 뽑을 수 있을 때까지 기다립니다."
                )
            }
        }
    }

    fn refused(&self) -> Option<Verdict> {
        let (bad, since) = self.unhealthy_partitions(|state| !state.is_writable)?;
        let (Words { en, ko }, have) = (self.names(&bad), plural(bad.len(), "has", "have"));
        let (ko, in_sync, needed) = (subject(ko), bad[0].1.isr.len(), bad[0].1.min_isr);
        let (name, replicas) = (
            &self.film.partitions[bad[0].0].name,
            plural(in_sync, "replica", "replicas"),
        );
        Some(Verdict {
            level: Level::Refused,
            headline: say!(
                "{en} {have} refused writes with acks=all for {{time}}.",
                "{ko} {{time}}째 acks=all 쓰기를 거부하고 있습니다."
            ),
            since: Some(since),
            detail: say!(
                "{name} has {in_sync} {replicas} in sync, and min.insync.replicas is {needed}.",
                "{name}의 동기화된 복제본은 {in_sync}개이고, min.insync.replicas는 {needed}입니다."
            ),
            why: self.causes(Some(bad[0].0), None),
        })
    }

    fn stalled(&self) -> Option<Verdict> {
        let (bad, since) = self.unhealthy_partitions(|state| state.stall.is_some())?;
        let (Words { en, ko }, Stall { broker, obstacle }) = (self.names(&bad), bad[0].1.stall?);
        let ko_broker = subject(format!("브로커 {broker}"));
        let Words {
            en: state,
            ko: ko_state,
        } = match obstacle {
            Obstacle::Down => say!("is down", "꺼져 있지만"),
            Obstacle::Paused => say!("is paused", "일시 정지되었지만"),
            Obstacle::StalledDisk => say!("has a stalled disk", "디스크가 멈췄지만"),
            Obstacle::Cut => say!("is cut off from the leader", "리더와 끊겼지만"),
            Obstacle::OtherLeader => say!("does not follow the leader", "리더를 따르지 않지만"),
        };
        let Words { en, ko } = match self.film.partitions.len() {
            1 => say!("", ""),
            _ => say!(" to {en}", "{ko}의 "),
        };
        Some(Verdict {
            level: Level::Stalled,
            headline: say!(
                "Writes with acks=all{en} have stalled for {{time}}.",
                "{ko}acks=all 쓰기가 {{time}}째 멈춰 있습니다."
            ),
            since: Some(since),
            detail: say!(
                "Broker {broker} {state}, but is still in the ISR, so a write with acks=all waits for it.",
                "{ko_broker} {ko_state} 아직 ISR에 있어서 acks=all 쓰기는 이 브로커를 기다립니다."
            ),
            why: self.causes(Some(bad[0].0), None),
        })
    }

    /// Names the lost majority, which is the reason why an outage does not end.
    fn without_majority(&self, outage: Option<Verdict>) -> Verdict {
        let Words { en, ko } = match self.film.has_zookeeper {
            // A migration has both, and the film does not say which one has failed.
            true if self.has_migration => say!("control plane", "컨트롤 플레인"),
            true => say!("ZooKeeper ensemble", "ZooKeeper 앙상블"),
            false => say!("controller quorum", "컨트롤러 쿼럼"),
        };
        let stuck = self.unhealthy_partitions(|state| !state.is_writable || state.stall.is_some());
        let detail = match stuck.map(|(bad, _)| self.names(&bad)) {
            Some(Words { en, ko }) => say!(
                "Writes with acks=all to {en} cannot succeed.",
                "{ko}의 acks=all 쓰기는 성공할 수 없습니다."
            ),
            None => say!(
                "The current leaders still take writes.",
                "현재 리더들은 계속 쓰기를 받습니다."
            ),
        };
        Verdict {
            level: outage.map_or(Level::Degraded, |outage| outage.level),
            headline: say!(
                "The {en} has no majority, so no leader and no ISR can change.",
                "{ko}에 과반수가 없어 리더도 ISR도 바뀔 수 없습니다."
            ),
            since: None,
            detail,
            why: self.causes(None, None),
        }
    }

    /// Describes a node that does not serve.
    fn missing_node(&self, id: u32) -> Option<Words> {
        let (node, Words { en, ko }) = (self.node(id)?, node_name(self.film, id));
        let (en, ko) = (en[..1].to_uppercase() + &en[1..], subject(ko));
        Some(match node.process {
            Process::Up if node.is_stalled => say!("{en} has a stalled disk.", "{ko} 멈춘 디스크를 기다립니다."),
            Process::Up if node.is_live => return None,
            Process::Up => say!("{en} is fenced.", "{ko} 펜싱되었습니다."),
            Process::Starting => say!("{en} is starting.", "{ko} 시작하는 중입니다."),
            Process::Stopping => say!("{en} is shutting down.", "{ko} 종료하는 중입니다."),
            Process::Paused => say!("{en} is paused.", "{ko} 일시 정지되었습니다."),
            _ => say!("{en} is down.", "{ko} 꺼져 있습니다."),
        })
    }

    fn degraded(&self) -> Option<Verdict> {
        let behind: Vec<IndexedPartition<'f>> = (self.partitions())
            .filter(|(_, state)| state.isr.len() < state.replicas.len())
            .collect();
        let (Words { en, ko }, are) = (self.names(&behind), plural(behind.len(), "is", "are"));
        let lacking = say!(
            "{en} {are} under-replicated.",
            "{ko}에 동기화되지 않은 복제본이 있습니다."
        );
        let cut = self.film.cuts.at(self.time).and_then(|cuts| cuts.first()).map(|link| {
            let Words { en, ko } = link_name(self.film, *link);
            say!("The link between {en} is cut.", "{ko} 연결이 끊겼습니다.")
        });
        let node = self.film.nodes.keys().find_map(|id| self.missing_node(*id));
        let server = self
            .lacks_server
            .then(|| say!("A ZooKeeper server is down.", "꺼진 ZooKeeper 서버가 있습니다."));
        let (headline, detail) = match (cut.or(node).or(server), behind.is_empty()) {
            (None, true) => return None,
            (Some(fault), false) => (fault, lacking),
            (Some(fault), true) => (
                fault,
                say!(
                    "All replicas are still in the ISR.",
                    "아직은 모든 복제본이 ISR에 있습니다."
                ),
            ),
            (None, false) => (
                lacking,
                say!("Each partition has a leader.", "모든 파티션에 리더가 있습니다."),
            ),
        };
        Some(Verdict {
            level: Level::Degraded,
            headline,
            since: None,
            detail,
            why: self.causes(self.latest_changed(), None),
        })
    }

    fn healthy(&self) -> Verdict {
        let detail = match self.partitions().next() {
            Some(_) => say!(
                "Each partition has a leader, all replicas are in sync, and no acknowledged record is lost.",
                "모든 파티션에 리더가 있고, 모든 복제본이 동기화되어 있으며, 잃어버린 레코드가 없습니다."
            ),
            None => say!("The cluster has no topics.", "클러스터에 토픽이 없습니다."),
        };
        Verdict {
            level: Level::Well,
            headline: say!("All is well.", "모두 정상입니다."),
            since: None,
            detail,
            why: Self { trouble: 0, ..*self }.causes(self.latest_changed(), None),
        }
    }
}
