//! Describes the steps of a plan, the files that it waits for, and the cost of each choice where no step is harmless.

use std::collections::{BTreeMap, BTreeSet};

use models::terms::ids::{BrokerId, Brokers};
use sim_core::words::{labelled_list, plural, prose_list};

use super::plan::{Plan, Refusal, Step};
use super::rehearsal::{Action, Harm};
use super::situation::{Need, Situation, Subject};
use super::stage::SHAPES_MAX;
use crate::answer::commands::{self, Call, DESCRIBE_QUORUM, DESCRIBE_TOPICS, LIST_BROKERS, Target, with_commands};
use crate::answer::quorum::controllers;
use crate::answer::words::{brokers, capital, some};
use crate::history::EmptyLogCause;
use crate::judge::brokers_where;

/// Partitions in one command that dumps segments.
const DUMPED_MAX: usize = 10;

/// Returns the entries of the advice.
pub(super) fn advice(situation: &Situation<'_>, plan: &Plan) -> Vec<String> {
    let words = Wording { situation, plan };
    let mut advice = words.questions();
    advice.extend(words.copies());
    advice.extend(plan.steps.iter().enumerate().map(|(at, step)| words.step(at, step)));
    advice.extend(words.cancellation());
    advice.extend(words.dead_ends());
    advice
}

struct Wording<'w> {
    situation: &'w Situation<'w>,
    plan: &'w Plan,
}

fn names<'s>(subjects: impl IntoIterator<Item = &'s Subject<'s>>) -> String {
    let mut labels: Vec<String> = subjects.into_iter().map(|subject| subject.entry.label()).collect();
    labels.sort_by_cached_key(|label| (label.starts_with("__"), label.clone()));
    some(&labels)
}

/// Returns the partitions of each broker among the replicas that `of` selects.
fn by_broker(subjects: &[&Subject<'_>], of: impl Fn(&Subject<'_>) -> Brokers) -> BTreeMap<BrokerId, Vec<String>> {
    let mut partitions: BTreeMap<BrokerId, Vec<String>> = BTreeMap::new();
    for subject in subjects {
        for id in of(subject) {
            partitions.entry(id).or_default().push(subject.entry.label());
        }
    }
    partitions
}

/// What the files must show before a leader can be chosen.
impl<'w> Wording<'w> {
    fn questions(&self) -> Vec<String> {
        let subjects = &self.situation.subjects;
        let undecided: Vec<&Subject<'_>> = subjects.iter().filter(|subject| subject.is_undecided()).collect();
        let mut advice = Vec::new();
        if !undecided.is_empty() {
            advice.push(format!(
                "Start no replica of {} yet, and force no election: the others cut their logs to that of the first leader, and only the segments show which log is the best one. A clean stop does not prove that.",
                names(undecided.iter().copied())
            ));
            advice.extend(self.dumps(&undecided));
        }
        let unknown = by_broker(&undecided, |subject| match &subject.need {
            Need::Processes(unknown) => unknown.clone(),
            Need::Nothing | Need::Logs(_) | Need::Leader(_) => Brokers::new(),
        });
        if !unknown.is_empty() {
            let ids: Brokers = unknown.into_keys().collect();
            advice.push(format!(
                "Ask again with the output of {LIST_BROKERS}: an election takes the first replica that runs, and the files do not show whether {} {}.",
                brokers(&ids),
                plural(ids.len(), "does", "do")
            ));
        }
        let unexplored: Brokers = (&self.situation.unexplored() - &self.situation.undecided())
            .into_iter()
            .collect();
        if !unexplored.is_empty() {
            let metadata = self
                .situation
                .quorum
                .map_or("", |_| "a new copy of the folder __cluster_metadata-0 or ");
            advice.push(format!(
                "Ask again with {metadata}the output of {DESCRIBE_TOPICS} before any start of {}: a start can elect a damaged log, and these files do not show all partitions.",
                labelled_list("node", unexplored)
            ));
        }
        advice
    }

    fn dumps(&self, undecided: &[&Subject<'_>]) -> Vec<String> {
        let unread = |subject: &Subject<'_>| match &subject.need {
            Need::Logs(unread) => unread.clone(),
            Need::Nothing | Need::Processes(_) | Need::Leader(_) => Brokers::new(),
        };
        let subjects: Vec<&Subject<'_>> = undecided
            .iter()
            .copied()
            .filter(|subject| !unread(subject).is_empty())
            .collect();
        if subjects.is_empty() {
            return Vec::new();
        }
        let dumped = &subjects[..subjects.len().min(DUMPED_MAX)];
        let partitions = by_broker(dumped, unread);
        let ids: Brokers = by_broker(&subjects, unread).into_keys().collect();
        let share = match dumped.len() < subjects.len() {
            true => format!(", which has the first {DUMPED_MAX} of {} partitions", subjects.len()),
            false => String::new(),
        };
        let ask = format!(
            "Ask again with the folders of these partitions on {}, or with this output{share}. For a log that is gone, give an empty file as its segment.",
            brokers(&ids)
        );
        let dumps = partitions
            .iter()
            .map(|(id, partitions)| commands::dump(*id, partitions));
        let by_hand = "To compare the logs by hand, take from each the last batch before the first `isvalid: false`. The highest partitionLeaderEpoch wins, and then the highest lastOffset. Copy the folders of all replicas before you act on that.";
        vec![with_commands(ask, dumps), by_hand.to_owned()]
    }

    /// Returns the step before all elections, which makes a mistake reversible.
    fn copies(&self) -> Option<String> {
        let is_elected =
            |subject: &&Subject<'_>| matches!(subject.need, Need::Leader(_)) && subject.state.replicas.len() > 1;
        let subjects: Vec<&Subject<'_>> = self.situation.subjects.iter().filter(is_elected).collect();
        let with_folder = |subject: &Subject<'_>| {
            brokers_where(&subject.state.replicas, |id| {
                subject.entry.partition.lack(*id) != Some(EmptyLogCause::NewDisk)
            })
        };
        let partitions = by_broker(&subjects, with_folder);
        let sentence = format!(
            "Copy the folder of {} on each replica to a place outside of log.dirs. After an election, the followers delete the records that the leader lacks, and only a copy brings them back.",
            names(subjects.iter().copied())
        );
        let copies = partitions
            .iter()
            .map(|(id, partitions)| commands::copy(*id, partitions));
        (!partitions.is_empty()).then(|| with_commands(sentence, copies))
    }
}

/// The steps.
impl<'w> Wording<'w> {
    fn subjects(&self, shape: usize) -> impl Iterator<Item = &'w Subject<'w>> + use<'w> {
        let all = &self.situation.subjects;
        self.plan.stage.shapes[shape].1.iter().map(|at| &all[*at])
    }

    fn names(&self, shapes: &[usize]) -> String {
        names(shapes.iter().flat_map(|at| self.subjects(*at)))
    }

    fn real(&self, simulated: &[BrokerId]) -> Brokers {
        simulated.iter().map(|id| self.plan.stage.real(*id)).collect()
    }

    /// Returns the real partitions of a shape, with these simulated replicas or else with their own.
    fn targets(&self, shape: usize, replicas: Option<&Brokers>) -> Vec<Target> {
        let target = |subject: &Subject<'_>| Target {
            topic: subject.entry.topic_label(),
            index: subject.entry.index,
            replicas: replicas.map_or_else(|| subject.state.replicas.clone(), |replicas| self.real(replicas)),
        };
        self.subjects(shape).map(target).collect()
    }

    fn as_assigned(&self, shapes: &[usize]) -> Vec<Target> {
        shapes.iter().flat_map(|at| self.targets(*at, None)).collect()
    }

    fn step(&self, number: usize, step: &Step) -> String {
        let before = number.checked_sub(1).map(|at| &self.plan.steps[at]);
        let opening = match before {
            None => "",
            Some(before) if step.is_repair && !before.is_repair => "when these partitions have their leaders, ",
            Some(_) => "then ",
        };
        let (sentence, call) = match &step.action {
            Action::Start(nodes) => (self.start(nodes, step, before.is_none()), None),
            Action::Stop(id) => (
                format!("stop broker {id}, because the next step would elect its shorter log."),
                None,
            ),
            Action::Reassign(orders) => {
                let shapes: Vec<usize> = orders.iter().map(|(at, _)| *at).collect();
                let targets = orders
                    .iter()
                    .flat_map(|(at, replicas)| self.targets(*at, Some(replicas)));
                let call = Call::reassign(&targets.collect::<Vec<_>>());
                (self.reassignment(&shapes, orders, step), Some(call))
            }
            Action::Elect(shapes) => {
                let leaders: BTreeSet<BrokerId> = step.led.iter().flat_map(|(_, leaders)| self.real(leaders)).collect();
                let leaders = brokers(&leaders.into_iter().collect::<Brokers>());
                let sentence = format!("elect {leaders} uncleanly: that {}.", self.leaders(step));
                (sentence, Some(Call::elect(&self.as_assigned(shapes))))
            }
            Action::Cancel(shapes) => (
                format!(
                    "cancel the reassignment of {}. No record is lost by that.",
                    self.names(shapes)
                ),
                Some(Call::cancel(&self.as_assigned(shapes))),
            ),
        };
        with_commands(
            capital(&format!("{opening}{sentence}")),
            call.iter().flat_map(Call::typed),
        )
    }

    fn reassignment(&self, shapes: &[usize], orders: &[(usize, Brokers)], step: &Step) -> String {
        let partitions = self.names(shapes);
        if step.is_repair {
            return format!("give {partitions} the earlier replicas again.");
        }
        let is_shorter =
            |(at, replicas): &(usize, Brokers)| replicas.len() < self.plan.stage.shapes[*at].0.replicas.len();
        let left_out = match orders.iter().any(is_shorter) {
            true => {
                " The tool refuses brokers that are down, so these lose their replicas until you assign them again."
            }
            false => "",
        };
        format!(
            "put the best replica of {partitions} first, because an unclean election takes the first one that runs.{left_out}"
        )
    }

    /// Returns the order to start nodes, or to remove what keeps them out.
    fn order(&self, nodes: &[BrokerId]) -> String {
        let (situation, history) = (self.situation, self.situation.history);
        let who = match situation.has_quorum() && nodes.iter().all(|id| situation.has_replica(*id)) {
            true => brokers(nodes),
            false => controllers(nodes),
        };
        let has_failed_directory = |id: &BrokerId| self.plan.stage.failed_directory(*id).is_some();
        let is_first_start = |id: &BrokerId| !self.plan.steps.iter().any(|step| step.action == Action::Stop(*id));
        match nodes {
            [id] if history.has_failed(*id) => format!("remove the cause of the error on {who}, and start {who}"),
            [id] if has_failed_directory(id) && situation.runs(*id) && is_first_start(id) => {
                format!("repair the failed log directory with its data, and restart {who}")
            }
            [id] if has_failed_directory(id) => {
                format!("repair the failed log directory with its data, and start {who}")
            }
            [id] if situation.is_cut_off(*id) => format!("reconnect {who}"),
            _ => format!("start {who}"),
        }
    }

    fn start(&self, nodes: &[BrokerId], step: &Step, is_first: bool) -> String {
        let order = self.order(nodes);
        let first = if is_first && !step.is_repair { " first" } else { "" };
        let mut gains = Vec::new();
        gains.extend(
            step.brings_quorum
                .then(|| "gives the quorum an active controller".to_owned()),
        );
        gains.extend((!step.led.is_empty()).then(|| self.leaders(step)));
        gains.extend(
            (!step.accepting.is_empty()).then(|| format!("lets {} accept writes again", self.names(&step.accepting))),
        );
        gains.extend(
            (!step.strengthened.is_empty())
                .then(|| format!("gives {} another replica in sync", self.names(&step.strengthened))),
        );
        let is_voter = nodes.iter().any(|id| self.situation.voters().contains(id));
        gains.extend((is_voter && !step.brings_quorum).then(|| "gives the quorum another voter".to_owned()));
        let gains = match gains.is_empty() {
            true => String::new(),
            false => format!(": that {}", prose_list(&gains, "and")),
        };
        let is_awaited = !step.is_repair
            && self
                .plan
                .steps
                .iter()
                .any(|later| matches!(later.action, Action::Elect(_)));
        // An election before that would take another replica.
        let wait = if is_awaited {
            " Wait until its log says that it has started."
        } else {
            ""
        };
        format!("{order}{first}{gains}.{wait}")
    }

    /// Returns the words for the partitions that a step gives a leader.
    fn leaders(&self, step: &Step) -> String {
        let mut by_quality: BTreeMap<&str, Vec<&Subject<'_>>> = BTreeMap::new();
        for (at, leaders) in &step.led {
            for subject in self.subjects(*at) {
                let quality = match self.real(leaders).iter().all(|id| subject.whole.contains(id)) {
                    _ if subject.need == Need::Nothing => "that runs",
                    _ if subject.state.replicas.len() == 1 => "with the only copy",
                    _ if !subject.is_eligibility_seen && matches!(step.action, Action::Start(_)) => "if it is eligible",
                    true => "without a loss",
                    false => "with the most complete log that is left",
                };
                by_quality.entry(quality).or_default().push(subject);
            }
        }
        let gains = by_quality
            .into_iter()
            .map(|(quality, subjects)| format!("{} a leader {quality}", names(subjects)));
        format!("gives {}", gains.collect::<Vec<_>>().join(", and "))
    }

    fn cancellation(&self) -> Option<String> {
        let shapes = Some(&self.plan.cancellable).filter(|shapes| !shapes.is_empty())?;
        let sentence = format!(
            "If the new replica cannot come back, cancel the reassignment of {} instead.",
            self.names(shapes)
        );
        Some(with_commands(sentence, Call::cancel(&self.as_assigned(shapes)).typed()))
    }
}

/// The steps that are no advice.
impl Wording<'_> {
    fn dead_ends(&self) -> Vec<String> {
        let (plan, situation) = (self.plan, self.situation);
        let mut advice = Vec::new();
        if !plan.is_played {
            let why = match plan.stage.shapes.len() > SHAPES_MAX {
                true => format!("this cluster has more than {SHAPES_MAX} kinds of affected partitions"),
                false => "the simulated cluster does not stay in the state of these files".to_owned(),
            };
            advice.push(format!(
                "No start and no election is advised, because it could not be tried: {why}."
            ));
            let leaderless = (0..plan.stage.shapes.len()).filter(|at| !plan.stage.shapes[*at].0.best.is_empty());
            advice.extend(leaderless.map(|at| self.best_logs(at)));
        }
        let has_quorum = situation.has_quorum() || plan.steps.iter().any(|step| step.brings_quorum);
        let withheld = &situation.undecided() | &situation.unexplored();
        let needed = brokers_where(situation.voters(), |id| withheld.contains(id));
        if !has_quorum && !needed.is_empty() {
            advice.push(format!(
                "The quorum waits for these answers, too, because it lacks {}.",
                controllers(&needed)
            ));
        }
        if !plan.stuck.is_empty() {
            advice.push(format!(
                "No harmless way gives {} a leader. These are the choices.",
                self.names(&plan.stuck)
            ));
            advice.extend(plan.stuck.iter().map(|at| self.best_logs(*at)));
        } else if !has_quorum && !plan.refusals.is_empty() {
            advice.push("No harmless way gives the quorum an active controller. These are the choices.".to_owned());
        }
        advice.extend(plan.refusals.iter().map(|refusal| self.refusal(refusal)));
        advice
    }

    /// Returns the best replicas of a shape, and the cost of the others in its first partition.
    fn best_logs(&self, shape: usize) -> String {
        let best = brokers(&self.real(&self.plan.stage.shapes[shape].0.best));
        let first = self.subjects(shape).next().expect("a shape has a subject");
        let cost = |(id, loses): (&BrokerId, &String)| {
            format!(
                " Broker {id} as the leader of {} would lose {loses}.",
                first.entry.label()
            )
        };
        let costs: String = first.unfit.iter().map(cost).collect();
        format!("The most complete log of {} is on {best}.{costs}", self.names(&[shape]))
    }

    fn refusal(&self, Refusal { action, harm }: &Refusal) -> String {
        let choice = match action {
            Action::Start(nodes) if nodes.iter().all(|id| self.situation.runs(*id)) => {
                format!("A restart of {}", brokers(nodes))
            }
            Action::Start(nodes) => format!("A start of {}", labelled_list("node", nodes)),
            Action::Stop(id) => format!("A stop of broker {id}"),
            Action::Reassign(orders) => format!(
                "A reassignment of {}",
                self.names(&orders.iter().map(|(at, _)| *at).collect::<Vec<_>>())
            ),
            Action::Elect(shapes) => format!("An unclean election of {}", self.names(shapes)),
            Action::Cancel(shapes) => format!("A cancellation of the reassignment of {}", self.names(shapes)),
        };
        let cost = match harm {
            Harm::EndsQuorum => "would end the quorum".to_owned(),
            Harm::MayEndQuorum => format!("may end the quorum, which {DESCRIBE_QUORUM} would show"),
            Harm::TakesOffline(at) => format!("would leave {} without a leader while it is down", self.names(&[*at])),
            Harm::RefusesWrites(at) => format!("would make {} refuse writes with acks=all", self.names(&[*at])),
            Harm::Elects(at, id) => {
                let (id, first) = (
                    self.plan.stage.real(*id),
                    self.subjects(*at).next().expect("a shape has a subject"),
                );
                format!(
                    "can elect broker {id} for {}, and {} would lose {}",
                    self.names(&[*at]),
                    first.entry.label(),
                    first.unfit[&id]
                )
            }
            Harm::Fails => "fails on the simulated cluster".to_owned(),
        };
        format!("{choice} {cost}.")
    }
}
