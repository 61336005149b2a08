//! The group coordinator with members that respond at once, under virtual time.

use std::collections::BTreeMap;

use models::coordinator::group::assignor::{Assignor, Library};
use models::coordinator::group::member::{Member, Settings, Stage, Strategy};
use models::coordinator::group::{
    Client, Commit, Committed, Config, Context, Effect, Entry, Expiry, Group, Input, Membership, Migration, Phase,
    Request, Response, Sender, Timer,
};
use models::coordinator::{CoordinatorError, RequestId, TopicPartition, TxnResult};
use sim_core::{Instant, Span};

const WEEK: u64 = 7 * 24 * 3_600;

struct Process {
    settings: Settings,
    member: Member,
    waits: bool,
    runs: bool,
}

/// A coordinator whose appends are replicated at once. Each topic has four partitions, and members send a heartbeat each second.
#[derive(Default)]
struct Host {
    config: Config,
    group: Group,
    log: Vec<Entry>,
    timers: BTreeMap<Timer, Instant>,
    now: Instant,
    processes: Vec<Process>,
    /// The last response to a client outside the group.
    response: Option<Response>,
}

impl Host {
    fn input(&mut self, input: Input) {
        let (config, now) = (self.config, self.now);
        let context = Context {
            config: &config,
            now,
            partition_count: &|_| 4,
        };
        let effects = self.group.handle(input, &context);
        self.apply(effects);
    }

    fn apply(&mut self, effects: Vec<Effect>) {
        let mut appends = 0;
        for effect in effects {
            match effect {
                Effect::SetTimer(timer, span) => drop(self.timers.insert(timer, self.now + span)),
                Effect::CancelTimer(timer) => drop(self.timers.remove(&timer)),
                Effect::Append(entries) => {
                    self.log.extend(entries);
                    appends += 1;
                }
                Effect::Respond(id, response) => match self.processes.get_mut(id.0 as usize) {
                    Some(process) => {
                        assert!(std::mem::take(&mut process.waits), "a request has one response");
                        process.member.receive(response, &process.settings, &mut |_| 4);
                    }
                    None => self.response = Some(response),
                },
            }
        }
        (0..appends).for_each(|_| self.input(Input::Appended));
    }

    fn ask(&mut self, request: Request) -> Response {
        self.input(Input::Request(RequestId(99), request));
        self.response.take().expect("the request does not wait")
    }

    fn send(&mut self, at: usize) {
        let process = &mut self.processes[at];
        if let Some(request) = process.member.request(&process.settings, || at.to_string()) {
            process.waits = true;
            self.input(Input::Request(RequestId(at as u64), request));
        }
    }

    fn hurry(&mut self) {
        let is_due =
            |one: &Process| one.runs && !one.waits && !matches!(one.member.stage, Stage::Stable | Stage::Failed(_));
        while let Some(at) = self.processes.iter().position(is_due) {
            self.send(at);
        }
    }

    fn start(&mut self, strategy: Strategy, instance: Option<&str>) {
        let settings = Settings {
            client: Client {
                id: "c".into(),
                host: String::new(),
                instance: instance.map(Into::into),
            },
            topics: ["t".to_owned()].into(),
            strategy,
            library: Library::Java,
            session: Span::from_s(10),
            rebalance: Span::from_s(60),
            join_version: 9,
        };
        self.processes.push(Process {
            settings,
            member: Member::default(),
            waits: false,
            runs: true,
        });
        self.hurry();
    }

    fn close(&mut self, at: usize) {
        let process = &mut self.processes[at];
        process.runs = false;
        if let Some(request) = process.member.leave(&process.settings) {
            self.ask(request);
        }
    }

    /// Lets seconds pass, and returns the partitions of the running members: `01 23`.
    fn wait(&mut self, seconds: u64) -> String {
        for _ in 0..seconds {
            self.now += Span::from_s(1);
            while let Some(timer) = self
                .timers
                .iter()
                .find(|(_, at)| **at <= self.now)
                .map(|(timer, _)| timer.clone())
            {
                self.timers.remove(&timer);
                self.input(Input::Fired(timer));
            }
            for at in 0..self.processes.len() {
                self.hurry();
                if self.processes[at].runs && !self.processes[at].waits {
                    self.send(at);
                }
            }
            self.hurry();
        }
        let owned = |one: &Process| {
            one.member
                .owned
                .iter()
                .map(|owned| owned.partition.to_string())
                .collect()
        };
        let all: Vec<String> = self.processes.iter().filter(|one| one.runs).map(owned).collect();
        all.join(" ")
    }

    fn fail_over(&mut self) {
        self.input(Input::Resigned);
        self.timers.clear();
        let context = Context {
            config: &self.config,
            now: self.now,
            partition_count: &|_| 4,
        };
        let (group, effects) = Group::load(&self.log, &context);
        self.group = group;
        self.apply(effects);
    }

    fn commit(&mut self, sender: Sender, producer: Option<i64>, topic: &str, offset: i64) -> Response {
        let offsets = vec![(TopicPartition::new(topic, 0), Committed::at(offset))];
        self.ask(Request::Commit(Commit {
            sender,
            producer,
            offsets,
        }))
    }

    fn sender(&self, at: usize) -> Sender {
        self.processes[at].member.sender(&self.processes[at].settings)
    }

    /// Checks the retention after this many seconds, and returns the topics that still have an offset.
    fn kept_after(&mut self, seconds: u64) -> String {
        self.now += Span::from_s(seconds);
        self.input(Input::RetentionChecked);
        self.group
            .offsets
            .committed
            .keys()
            .map(|one| one.topic.as_str())
            .collect()
    }

    fn state(&self) -> (Option<Phase>, i32) {
        (self.group.membership.phase(), self.group.membership.generation())
    }
}

fn classic(assignor: Assignor) -> Strategy {
    Strategy::Classic(vec![assignor])
}

/// Returns a stable group with two members.
fn pair(strategy: &Strategy, instances: [Option<&str>; 2]) -> Host {
    let mut host = Host::default();
    instances
        .into_iter()
        .for_each(|instance| host.start(strategy.clone(), instance));
    assert_eq!(host.wait(6).len(), "01 23".len());
    assert_eq!(host.state().0, Some(Phase::Stable));
    host
}

#[test]
fn each_new_member_starts_the_initial_delay_again() {
    let mut host = Host::default();
    for seconds in [2, 2, 4] {
        host.start(classic(Assignor::Range), None);
        assert_eq!(host.wait(seconds).trim(), "");
    }
    assert_eq!((host.wait(1).as_str(), host.state().1), ("01 2 3", 1));
    (0..3).for_each(|at| host.close(at));
    host.start(classic(Assignor::Range), None);
    assert_eq!([host.wait(2), host.wait(1)], ["", "0123"]);
}

#[test]
fn only_eager_members_stop_while_a_rebalance_waits_for_a_silent_member() {
    for (assignor, meanwhile) in [(Assignor::Range, " "), (Assignor::CooperativeSticky, "02 ")] {
        let mut host = pair(&classic(assignor), [None; 2]);
        host.processes[1].runs = false;
        host.start(classic(assignor), None);
        assert_eq!(host.wait(9), meanwhile);
        assert_eq!(host.wait(3).len(), "01 23".len());
    }
}

#[test]
fn cooperative_members_hand_a_partition_over_in_two_rebalances() {
    let mut host = pair(&classic(Assignor::CooperativeSticky), [None; 2]);
    host.start(classic(Assignor::CooperativeSticky), None);
    assert_eq!((host.wait(3).as_str(), host.state().1), ("02 1 3", 3));
}

#[test]
fn members_vote_among_the_assignors_that_all_have() {
    let mut host = pair(
        &Strategy::Classic(vec![Assignor::RoundRobin, Assignor::Range]),
        [None; 2],
    );
    host.start(classic(Assignor::Sticky), None);
    assert_eq!(
        host.processes[2].member.stage,
        Stage::Failed(CoordinatorError::InconsistentGroupProtocol)
    );
    assert_eq!(host.wait(2), "02 13 ");
    host.start(classic(Assignor::Range), None);
    assert_eq!(host.wait(2), "01 2  3");
}

#[test]
fn a_session_below_the_minimum_is_refused() {
    let mut host = Host::default();
    host.config.session_min = Span::from_s(11);
    host.start(classic(Assignor::Range), None);
    assert_eq!(
        host.processes[0].member.stage,
        Stage::Failed(CoordinatorError::InvalidSessionTimeout)
    );
    assert_eq!(host.group, Group::default());
}

#[test]
fn a_static_member_fences_its_predecessor_without_a_rebalance() {
    let mut host = pair(&classic(Assignor::Range), [Some("b"), Some("a")]);
    host.start(classic(Assignor::Range), Some("b"));
    assert_eq!((host.wait(30).as_str(), host.state().1), (" 01 23", 1));
    assert_eq!(
        host.processes[0].member.stage,
        Stage::Failed(CoordinatorError::FencedInstanceId)
    );
}

#[test]
fn a_static_member_of_a_consumer_group_must_leave_before_its_successor_joins() {
    let mut host = pair(&Strategy::Consumer(None), [Some("a"), Some("b")]);
    host.start(Strategy::Consumer(None), Some("b"));
    assert_eq!(
        host.processes[2].member.stage,
        Stage::Failed(CoordinatorError::UnreleasedInstanceId)
    );
    host.close(1);
    host.start(Strategy::Consumer(None), Some("b"));
    assert_eq!(
        (host.wait(1).as_str(), host.state()),
        ("01  23", (Some(Phase::Stable), 3))
    );
}

#[test]
fn a_new_coordinator_continues_the_generation_and_the_sessions() {
    for (strategy, session) in [(classic(Assignor::Range), 10), (Strategy::Consumer(None), 45)] {
        let mut host = pair(&strategy, [None; 2]);
        assert_eq!(host.commit(host.sender(0), None, "t", 5), Response::Done);
        let before = host.group.clone();
        host.processes[1].runs = false;
        host.fail_over();
        assert_eq!(host.group, before);
        assert_eq!([host.wait(session - 1), host.wait(2)], ["01", "0123"]);
        let refused = Response::Refused(CoordinatorError::UnknownMemberId);
        assert_eq!(host.commit(host.sender(1), None, "t", 1), refused);
    }
}

#[test]
fn members_that_wait_during_a_failover_join_again() {
    let mut host = Host::default();
    host.start(classic(Assignor::Range), None);
    host.fail_over();
    assert_eq!(host.wait(5), "0123");
}

#[test]
fn a_group_converts_in_both_directions_while_its_members_read() {
    let mut host = pair(&classic(Assignor::Range), [None; 2]);
    host.start(Strategy::Consumer(Some(Assignor::Range)), None);
    assert_eq!(
        (host.wait(5).as_str(), host.state()),
        ("2 3 01", (Some(Phase::Stable), 2))
    );
    assert!(matches!(host.group.membership, Membership::Consumer(_)));
    host.close(2);
    assert_eq!(host.wait(3), "01 23");
    assert!(matches!(host.group.membership, Membership::Classic(_)));
    host.config.migration = Migration::Disabled;
    host.start(Strategy::Consumer(None), None);
    assert_eq!(
        host.processes[3].member.stage,
        Stage::Failed(CoordinatorError::GroupIdNotFound)
    );
}

#[test]
fn offsets_expire_when_no_member_subscribes_to_their_topic() {
    let mut host = pair(&classic(Assignor::Range), [None; 2]);
    for topic in ["t", "u"] {
        host.commit(host.sender(0), None, topic, 1);
    }
    assert_eq!([host.kept_after(WEEK - 1), host.kept_after(1)], ["tu", "t"]);
    (0..2).for_each(|at| host.close(at));
    assert_eq!([host.kept_after(WEEK - 1), host.kept_after(1)], ["t", ""]);
    assert_eq!(host.group, Group::default());
}

#[test]
fn before_kip_211_the_offsets_of_members_expire_too() {
    let mut host = pair(&classic(Assignor::Range), [None; 2]);
    host.config.expiry = Expiry::All;
    host.commit(host.sender(0), None, "t", 1);
    assert_eq!(host.kept_after(WEEK), "");
    assert_eq!(host.state().0, Some(Phase::Stable));
}

#[test]
fn an_offset_in_a_transaction_is_unstable_until_its_marker() {
    let fetch = |host: &mut Host| {
        let partitions = Some([TopicPartition::new("t", 0)].into());
        let Response::Fetched(mut all) = host.ask(Request::Fetch {
            partitions,
            require_stable: true,
        }) else {
            panic!("a fetch is not refused")
        };
        all.pop_first()
            .expect("one partition")
            .1
            .map(|found| found.map(|found| found.offset))
    };
    let mut host = Host::default();
    for (outcome, expected) in [(TxnResult::Abort, None), (TxnResult::Commit, Some(3))] {
        host.commit(Sender::default(), Some(7), "t", 3);
        host.fail_over();
        assert_eq!(fetch(&mut host), Err(CoordinatorError::UnstableOffsetCommit));
        host.ask(Request::EndTransaction(7, outcome));
        assert_eq!(fetch(&mut host), Ok(expected));
    }
}

#[test]
fn a_group_with_members_refuses_the_operator() {
    let mut host = pair(&classic(Assignor::Range), [None; 2]);
    let offsets = Request::DeleteOffsets([TopicPartition::new("t", 0)].into());
    let responses = [
        host.commit(Sender::default(), None, "t", 0),
        host.ask(offsets),
        host.ask(Request::Delete),
    ];
    let errors = [
        CoordinatorError::UnknownMemberId,
        CoordinatorError::GroupSubscribedToTopic,
        CoordinatorError::NonEmptyGroup,
    ];
    assert_eq!(responses, errors.map(Response::Refused));
    (0..2).for_each(|at| host.close(at));
    assert_eq!(host.ask(Request::Delete), Response::Done);
    host.fail_over();
    assert_eq!(host.group, Group::default());
}
