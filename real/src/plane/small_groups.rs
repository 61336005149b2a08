//! All histories of a group with two members, up to a number of steps. A history that ends in a known state of the model is not continued.

use std::collections::{BTreeSet, VecDeque};
use std::hash::BuildHasher;

use models::coordinator::TopicPartition;
use models::coordinator::group::assignor::{Assignor, Library};
use models::coordinator::group::member::{Member, Settings, Stage, Strategy};
use models::coordinator::group::{Client, Commit, Committed, Request};
use rustc_hash::{FxBuildHasher, FxHashSet};
use sim_core::Span;

use super::groups::Histories;
use super::host::{Host, Step, partition_count};
use super::members::new_id;

/// The protocol of a member, and whether it is static.
#[derive(Clone, Copy, Hash, Default)]
struct Kind {
    is_classic: bool,
    is_static: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum Move {
    Sends,
    /// It sends its next request, and the response is lost.
    MissesResponse,
    Commits,
    Leaves,
    /// A new process takes its place, and joins. This happens once.
    Restarts,
    /// The same with the other protocol.
    Migrates,
    /// It adds the second topic. This happens once.
    Subscribes,
}

#[derive(Clone, Default, Hash)]
struct Process {
    kind: Kind,
    member: Member,
    has_restarted: bool,
    has_both_topics: bool,
    /// The number of ids that it has drawn.
    ids: usize,
}

#[derive(Clone)]
struct State<'h> {
    host: Host<'h>,
    processes: [Process; 2],
    /// The step of the request whose response each member waits for.
    awaited: [Option<usize>; 2],
    steps: Vec<Step>,
}

/// A breadth-first search. It begins with each pair of protocols, once without members and once after the first member has its partitions.
pub struct SmallGroups<'h> {
    /// Each state with the number of steps that may follow.
    frontier: VecDeque<(State<'h>, usize)>,
    seen: FxHashSet<u64>,
}

impl<'h> SmallGroups<'h> {
    pub fn new(histories: &'h Histories, steps_max: usize) -> Self {
        let kinds = [0, 1, 2, 3].map(|bits| Kind {
            is_classic: bits & 1 == 0,
            is_static: bits & 2 > 0,
        });
        let mut search = Self {
            frontier: VecDeque::new(),
            seen: FxHashSet::default(),
        };
        for pair in kinds.into_iter().flat_map(|first| kinds.map(|second| [first, second])) {
            let mut state = State {
                host: Host::new(&histories.config),
                processes: pair.map(Process::new),
                awaited: [None; 2],
                steps: Vec::new(),
            };
            search.reach(state.clone(), steps_max);
            while state.processes[0].member.stage != Stage::Stable {
                state = state
                    .moved(0, Move::Sends)
                    .or_else(|| state.timed_out())
                    .expect("a member that waits has a timer");
            }
            search.reach(state, steps_max);
        }
        search
    }

    /// Returns the number of different states so far.
    pub fn states(&self) -> u64 {
        self.seen.len() as u64
    }

    /// Returns the histories that are one step longer than that of the next state. `None` at the end of the search.
    pub fn expand(&mut self) -> Option<Vec<Vec<Step>>> {
        use Move::{Commits, Leaves, Migrates, MissesResponse, Restarts, Sends, Subscribes};
        let (state, left) = self.frontier.pop_front()?;
        let moves = [Sends, MissesResponse, Commits, Leaves, Restarts, Migrates, Subscribes];
        let of_members = moves
            .into_iter()
            .flat_map(|one| [0, 1].map(|at| state.moved(at, one).map(|next| (next, one != MissesResponse))));
        let others = [Step::Failover, Step::Request(Box::new(Request::Delete))].map(|step| state.clone().played(step));
        let others = others.into_iter().chain(state.timed_out()).map(|next| (next, true));
        let mut histories = Vec::new();
        // A lost response changes only the member, so its history is that of a delivered one.
        for (next, is_new_history) in of_members.flatten().chain(others) {
            histories.extend(is_new_history.then(|| next.steps.clone()));
            self.reach(next, left - 1);
        }
        Some(histories)
    }

    fn reach(&mut self, state: State<'h>, left: usize) {
        let key = (
            state.host.state(),
            &state.processes,
            state.awaited.map(|step| step.is_some()),
        );
        let hash = FxBuildHasher.hash_one(key);
        if self.seen.insert(hash) && left > 0 {
            self.frontier.push_back((state, left));
        }
    }
}

impl State<'_> {
    fn played(mut self, step: Step) -> Self {
        for (request, response) in self.host.play(&step) {
            if let Some(at) = self.awaited.iter().position(|awaited| *awaited == Some(request)) {
                let settings = self.processes[at].settings(at);
                self.processes[at]
                    .member
                    .receive(response, &settings, &mut partition_count);
                self.awaited[at] = None;
            }
        }
        self.steps.push(step);
        self
    }

    fn timed_out(&self) -> Option<Self> {
        Some(self.clone().played(Step::Wait(self.host.next_timeout()?)))
    }

    /// Returns `None` if the member cannot make this move.
    fn moved(&self, at: usize, one: Move) -> Option<Self> {
        if self.awaited[at].is_some() && !matches!(one, Move::Restarts | Move::Migrates | Move::Leaves) {
            return None;
        }
        let mut next = self.clone();
        let request = next.processes[at].request(at, one)?;
        next.awaited[at] =
            matches!(one, Move::Sends | Move::Restarts | Move::Migrates | Move::Subscribes).then_some(self.steps.len());
        Some(next.played(Step::Request(Box::new(request))))
    }
}

impl Process {
    fn new(kind: Kind) -> Self {
        Self {
            kind,
            ..Self::default()
        }
    }

    fn settings(&self, at: usize) -> Settings {
        let (id, topics) = (format!("c{at}"), &["a", "b"][..=usize::from(self.has_both_topics)]);
        Settings {
            client: Client {
                instance: self.kind.is_static.then(|| id.clone()),
                id,
                host: String::new(),
            },
            topics: topics.iter().map(|name| (*name).to_owned()).collect::<BTreeSet<_>>(),
            strategy: if self.kind.is_classic {
                Strategy::Classic(vec![Assignor::CooperativeSticky])
            } else {
                Strategy::Consumer(None)
            },
            library: Library::Java,
            session: Span::from_s(30),
            rebalance: Span::from_s(20),
            join_version: 9,
        }
    }

    fn request(&mut self, at: usize, one: Move) -> Option<Request> {
        match one {
            Move::Sends | Move::MissesResponse => {}
            Move::Commits => {
                let offsets = vec![(TopicPartition::new("a", 2 * at as i32), Committed::at(1))];
                let sender = self.member.sender(&self.settings(at));
                return self.member.generation.map(|_| {
                    Request::Commit(Commit {
                        sender,
                        producer: None,
                        offsets,
                    })
                });
            }
            Move::Leaves => return self.member.leave(&self.settings(at)),
            Move::Restarts | Move::Migrates if self.has_restarted || self.ids == 0 => return None,
            Move::Restarts | Move::Migrates => {
                (self.member, self.has_restarted) = (Member::default(), true);
                self.kind.is_classic ^= one == Move::Migrates;
            }
            Move::Subscribes if self.has_both_topics || self.member.stage != Stage::Stable => return None,
            Move::Subscribes => (self.member.stage, self.has_both_topics) = (Stage::Joining, true),
        }
        let (settings, is_classic, ids) = (self.settings(at), self.kind.is_classic, &mut self.ids);
        self.member.request(&settings, || {
            *ids += 1;
            let id = new_id(at, *ids);
            if is_classic { id[id.len() - 36..].to_owned() } else { id }
        })
    }
}
