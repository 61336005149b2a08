//! Describes the steps of a plan, the files that it waits for, and the cost of each choice where no step is harmless.

use std::collections::{BTreeMap, BTreeSet};

use models::terms::Choice;
use models::terms::ids::{BrokerId, Brokers};
use sim_core::words::{labelled_list, plural, prose_list};

use super::plan::{Plan, Refusal, Step};
use super::rehearsal::{Action, Channel, Harm};
use super::situation::{Need, Presence, Situation, Subject};
use crate::answer::commands::{self, DESCRIBE_QUORUM, DESCRIBE_TOPICS, LIST_BROKERS, Target, with_commands};
use crate::answer::nodes::is_taken_for_leader;
use crate::answer::quorum::controllers;
use crate::answer::words::{brokers, capital, some};
use crate::history::UNCLEAN;
use crate::judge::brokers_where;
use crate::offsets::kept_log;

/// Partitions in one command that dumps segments.
const DUMPED_MAX: usize = 10;
/// Harms that are listed for one refused step.
const HARMS_MAX: usize = 6;

/// Returns the entries of the advice.
pub(super) fn advice(situation: &Situation<'_>, plan: &Plan, blockers: Vec<String>) -> Vec<String> {
    let words = Wording { situation, plan };
    let mut advice = words.questions();
    advice.extend(words.missing_facts());
    advice.extend(words.copies());
    if !blockers.is_empty() {
        advice.extend(blockers);
        advice.push("Then collect the files and ask again. Until then, start no node and elect no leader.".to_owned());
        return advice;
    }
    advice.extend(words.rescues());
    for (at, subject) in situation.subjects.iter().enumerate() {
        advice.extend(subject.state.replicas.iter().flat_map(|id| words.repairs(at, *id)));
    }
    advice.extend(words.unseen_elections());
    advice.extend(words.waiting_processes());
    advice.extend(words.zookeeper());
    advice.extend(plan.steps.iter().enumerate().map(|(at, step)| words.step(at, step)));
    advice.extend(words.replacements());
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
        let undecided = self.situation.select(Subject::is_undecided);
        let mut advice = Vec::new();
        if !undecided.is_empty() {
            advice.push(format!(
                "Start no replica of {} yet, and force no election: the others cut their logs to that of the first leader, and only the segments show which log is the best one. A clean stop does not prove that.",
                names(undecided.iter().copied())
            ));
            advice.extend(self.dumps(&undecided));
        }
        let damaged = by_broker(&undecided, |subject| match &subject.need {
            Need::RecoveryPoints(ids) => ids.clone(),
            Need::Nothing | Need::Logs(_) | Need::Processes(_) | Need::Leader(_) => Brokers::new(),
        });
        advice.extend(damaged.iter().map(|(id, partitions)| format!(
"Ask again with the whole folder of {} on broker {id}, and beside it recovery-point-offset-checkpoint (an empty file if it is gone) and any .kafka_cleanshutdown: they decide whether a start cuts the log at its damaged batch, and show which records follow that.",
some(partitions)
)));
        let unknown = by_broker(&undecided, |subject| match &subject.need {
            Need::Processes(unknown) => unknown.clone(),
            Need::Logs(_) if self.situation.history.control.has_table => brokers_where(&subject.state.replicas, |id| {
                self.situation.presence.get(id) == Some(&Presence::Unknown)
            }),
            Need::Nothing | Need::Logs(_) | Need::RecoveryPoints(_) | Need::Leader(_) => Brokers::new(),
        });
        if !unknown.is_empty() {
            let ids: Brokers = unknown.into_keys().collect();
            advice.push(format!(
                "Ask again with the output of {LIST_BROKERS}: an election takes the first replica that runs, and the files do not show whether {} {}.",
                brokers(&ids),
                plural(ids.len(), "does", "do")
            ));
        }
        let unexplored = &self.situation.unexplored() - &self.situation.undecided();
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

    /// Asks for the facts for lack of which a step was refused.
    fn missing_facts(&self) -> BTreeSet<String> {
        let question = |refusal: &Refusal| match refusal.harms[0] {
            Harm::MayEndQuorum => Some(format!(
                "Ask again with the output of {DESCRIBE_QUORUM}: a broker has to stop, and the files do not show whether the quorum needs it."
            )),
            Harm::Elects(at, _, Choice::Unclean)
                if !self.situation.has_quorum() && self.subject(at).unclean.is_none() =>
            {
                Some(format!(
                    "Ask again with the folder __cluster_metadata-0 and each server.log of the controllers since their last starts: they show whether {UNCLEAN} is on."
                ))
            }
            Harm::Elects(at, ..)
                if self.situation.has_quorum()
                    && !self.subject(at).entry.partition.is_in_table
                    && self.subject(at).need == Need::Nothing =>
            {
                Some(format!(
                    "Ask again with the output of {DESCRIBE_TOPICS}: the files do not show that the leaders still run."
                ))
            }
            _ => None,
        };
        self.plan.refusals.iter().filter_map(question).collect()
    }

    fn dumps(&self, undecided: &[&Subject<'_>]) -> Vec<String> {
        let unread = |subject: &Subject<'_>| match &subject.need {
            Need::Logs(unread) => unread.clone(),
            Need::Nothing | Need::Processes(_) | Need::RecoveryPoints(_) | Need::Leader(_) => Brokers::new(),
        };
        let mut subjects = undecided.to_vec();
        subjects.retain(|subject| !unread(subject).is_empty());
        if subjects.is_empty() {
            return Vec::new();
        }
        let dumped = &subjects[..subjects.len().min(DUMPED_MAX)];
        let partitions = by_broker(dumped, unread);
        let ids: Brokers = by_broker(&subjects, unread).into_keys().collect();
        let share = if dumped.len() < subjects.len() {
            format!(", which has the first {DUMPED_MAX} of {} partitions", subjects.len())
        } else {
            String::new()
        };
        let ask = format!(
            "Ask again with the folders of these partitions on {}, or with this output{share}. Add any of their folders that end in -stray, -delete or -future. For a log that is gone, give an empty file as its segment: broker-ID/TOPIC-PARTITION/00000000000000000000.log.",
            brokers(&ids)
        );
        let dumps = partitions
            .iter()
            .map(|(id, partitions)| commands::dump(*id, partitions));
        let by_hand = "To compare the logs by hand, take from each the last batch before the first `isvalid: false`. The highest partitionLeaderEpoch wins, and then the highest lastOffset. Copy the folders of all replicas before you act on that.";
        vec![with_commands(ask, dumps), by_hand.to_owned()]
    }

    /// Makes sure of what the steps suppose. Without a quorum, no file need show that a broker was started again.
    fn waiting_processes(&self) -> Option<String> {
        let started = self.plan.steps.iter().find(|step| step.brings_quorum)?.started();
        let leaderless = self.situation.select(|subject| subject.need != Need::Nothing);
        let at_stake = leaderless
            .iter()
            .filter(|subject| subject.best.len() < subject.state.replicas.len());
        let replicas: BTreeSet<BrokerId> = at_stake.flat_map(|subject| &subject.state.replicas).copied().collect();
        let down: Brokers = replicas
            .into_iter()
            .filter(|id| !self.situation.runs(*id) && !started.contains(id))
            .collect();
        (!down.is_empty()).then(|| format!(
"End any process of {}, and let nothing restart it: a broker that waits for the quorum registers as soon as that is back, out of turn.",
brokers(&down)
))
    }

    /// No file shows whether ZooKeeper runs, unless a broker has answered.
    fn zookeeper(&self) -> Option<String> {
        let control = &self.situation.history.control;
        let sentence = "Start ZooKeeper if it is down, and only with its data. Wait until its node /brokers/ids lists no stopped broker, because old sessions survive its restart. If its data is from a backup, later topics get no leader.";
        (control.has_zookeeper && !control.has_table && !self.plan.steps.is_empty()).then(|| sentence.to_owned())
    }

    /// Warns that a follower can have the only copy of records, if the files would not show the election that has replaced them.
    fn unseen_elections(&self) -> Option<String> {
        let history = self.situation.history;
        if history.log.is_whole && !history.is_log_behind() {
            return None;
        }
        let served = self.situation.select(|subject| subject.need == Need::Nothing);
        let unseen = served.iter().filter(|subject| !subject.entry.has_all_roles());
        let behind: BTreeSet<BrokerId> = unseen
            .flat_map(|Subject { state, .. }| {
                brokers_where(&state.replicas, |id| {
                    !state.isr.contains(id) && !state.adding.contains(id)
                })
            })
            .collect();
        let started: BTreeSet<BrokerId> = self.plan.steps.iter().flat_map(Step::started).copied().collect();
        let followers: Brokers = started.intersection(&behind).copied().collect();
        (!followers.is_empty()).then(|| format!(
"Unless you know that no election was unclean, copy the log directories of {} before a start: a follower deletes the records that its leader lacks, and these files do not show the elections.",
brokers(&followers)
))
    }

    /// Returns the steps that save the intact records which the leader will lack.
    fn rescues(&self) -> Vec<String> {
        let mut steps = Vec::new();
        for subject in &self.situation.subjects {
            let label = subject.entry.label();
            for rescue in &subject.left_behind {
                let (holder, folder, records) = (rescue.holder, &rescue.folder, &rescue.records);
                let sentence = format!(
                    "Save {records} of {label} before any start: the folder {folder} on broker {holder} has them intact, but the leader will lack them. Check that this output has them; an offset that it has twice is one record. {}",
                    commands::resending(subject.entry)
                );
                let mut lines = commands::print_records(holder, folder, rescue.log);
                // The first step copies only the current folders of the partitions without a leader.
                if *folder != label || subject.need == Need::Nothing || !subject.state.replicas.contains(&holder) {
                    lines.push(commands::copy(holder, std::slice::from_ref(folder)));
                }
                steps.push(with_commands(sentence, lines));
            }
        }
        steps
    }

    /// Returns the steps that remove the damage which a replica would keep through its start.
    fn repairs(&self, at: usize, id: BrokerId) -> Vec<String> {
        let subject = self.subject(at);
        let Some(stored) = subject.entry.partition.stored_log(id) else {
            return Vec::new();
        };
        let (label, is_flawed) = (subject.entry.label(), subject.flawed.contains(&id));
        if self.situation.runs(id) && is_flawed && !subject.wanted().is_empty() {
            let remedy = if subject.best.contains(&id) {
                "ask again after the last step"
            } else {
                "right after the last step, before a preferred election, stop it, move that folder out of log.dirs, and start it again"
            };
            return vec![format!(
                "Broker {id} runs with a hole or a damaged batch in {label}, which consumers meet whenever it leads. Keep the copies, and {remedy}."
            )];
        }
        let is_started = self.plan.steps.iter().any(|step| step.started().contains(&id));
        if !is_started || self.situation.runs(id) {
            return Vec::new();
        }
        let mut led = self.plan.steps.iter().flat_map(|step| &step.led);
        let is_led = led.any(|(other, _)| *other == at);
        let has_whole_source = match subject.need {
            Need::Nothing => subject
                .state
                .leader
                .is_some_and(|leader| self.situation.runs(leader) && !subject.flawed.contains(&leader)),
            _ => is_led && !subject.best.contains(&id),
        };
        if is_flawed && has_whole_source {
            return vec![format!(
                "Move the damaged log of {label} away on broker {id}, so that it fetches a whole one: it would join the ISR with its damage, and could lead later.\nmv LOG_DIR/{label} BACKUP_DIR/{label}-of-{id}  # broker {id}"
            )];
        }
        let mut steps = Vec::new();
        let flaws = kept_log(subject.entry, id).unwrap_or_default().flaws;
        if !flaws.is_empty() && subject.wanted().contains(&id) {
            let sentence = format!(
                "Remove the damaged batches of {label} on broker {id}, as the user of Kafka: a start can keep them, and consumers and followers would stop there."
            );
            let lines = flaws.iter().filter_map(|(base, flaws)| {
                let size = stored.segments[base].size?;
                Some(commands::remove_flaws(id, &format!("{label}/{base:020}"), size, flaws))
            });
            steps.push(with_commands(sentence, lines));
        }
        if stored.has_malformed_epochs {
            steps.push(format!("Remove the malformed leader-epoch-checkpoint of {label}: broker {id} cannot start with it.\nrm LOG_DIR/{label}/leader-epoch-checkpoint  # broker {id}"));
        }
        steps
    }

    /// Returns the step before all elections, which makes a mistake reversible.
    fn copies(&self) -> Option<String> {
        let subjects = self.situation.select(|subject| !subject.wanted().is_empty());
        let with_folder =
            |subject: &Subject<'_>| brokers_where(&subject.state.replicas, |id| !subject.entry.has_empty_disk(*id));
        let partitions = by_broker(&subjects, with_folder);
        let sentence = format!(
            "Copy the folder of {} on each replica to a place outside of log.dirs. A start can cut a damaged log, and followers delete the records that their leader lacks. Only a copy brings them back. A start also applies retention, with the values in the file of that broker: if the outage has outlasted it, or those values are wrong, raise it first, or send the expired records again from the copy.",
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
    fn subject(&self, at: usize) -> &'w Subject<'w> {
        &self.situation.subjects[at]
    }

    fn names<'a>(&self, subjects: impl IntoIterator<Item = &'a usize>) -> String {
        names(subjects.into_iter().map(|at| self.subject(*at)))
    }

    fn target(&self, at: usize, replicas: &Brokers) -> Target {
        let entry = self.subject(at).entry;
        Target {
            topic: entry.topic_label(),
            index: entry.index,
            replicas: replicas.clone(),
        }
    }

    fn as_assigned(&self, subjects: &[usize]) -> Vec<Target> {
        subjects
            .iter()
            .map(|at| self.target(*at, &self.subject(*at).state.replicas))
            .collect()
    }

    fn step(&self, number: usize, step: &Step) -> String {
        let before = number.checked_sub(1).map(|at| &self.plan.steps[at]);
        let opening = match before {
            None => "",
            Some(before) if step.is_repair && !before.is_repair && !matches!(before.action, Action::TurnOff(..)) => {
                "when these partitions have their leaders, "
            }
            Some(_) => "then ",
        };
        let (mut sentence, lines) = match &step.action {
            Action::TurnOff(subjects, channel) => self.turn_off(subjects, *channel),
            Action::Start(nodes) => (self.start(nodes, number), Vec::new()),
            Action::Stop(id) => {
                let follows_start = self.plan.steps[..number]
                    .iter()
                    .any(|earlier| !earlier.started().is_empty());
                let when = if follows_start {
                    " once the started brokers have caught up"
                } else {
                    ""
                };
                let why = "because its shorter log would be elected otherwise";
                (
                    format!("stop broker {id}{when}, {why}. Wait until its process has ended."),
                    Vec::new(),
                )
            }
            Action::Reassign(orders) => {
                let targets: Vec<Target> = orders.iter().map(|(at, replicas)| self.target(*at, replicas)).collect();
                (self.reassignment(orders, step), commands::reassign(&targets))
            }
            Action::Elect(subjects) => {
                let leaders: BTreeSet<BrokerId> = step.led.iter().flat_map(|(_, leaders)| leaders).copied().collect();
                let leaders = brokers(&leaders.into_iter().collect::<Brokers>());
                let mut sentence = format!("elect {leaders} uncleanly: that {}.", self.leaders(step));
                if step.may_be_needless {
                    sentence += " The command leaves a partition alone that has a leader by then.";
                }
                (sentence, commands::elect(&self.as_assigned(subjects)))
            }
            Action::Cancel(subjects) => (
                format!(
                    "cancel the reassignment of {}. No record is lost by that.",
                    self.names(subjects)
                ),
                commands::cancel(&self.as_assigned(subjects)),
            ),
        };
        // A dead broker stays the leader until its session ends, and an election before that succeeds without any effect.
        if matches!(step.action, Action::Elect(_)) {
            sentence += " Before it, wait until no stopped broker is listed as a leader.";
        }
        let is_last_to_lead = self.plan.steps.get(number + 1).is_some_and(|next| next.is_repair) && !step.is_repair;
        if is_last_to_lead && !matches!(step.action, Action::TurnOff(..)) {
            sentence += &format!(
                " Go on only when {DESCRIBE_TOPICS} shows a running broker as each leader. If it does not after a minute, ask again."
            );
        }
        // An election takes whichever replica runs, so it chooses a shorter log if an earlier step has failed.
        let precedes_election = self.plan.steps.get(number + 1).is_some_and(|next| !next.is_repair);
        if precedes_election || matches!(step.action, Action::TurnOff(..)) {
            sentence += " Go on only if this has succeeded.";
        }
        with_commands(capital(&format!("{opening}{sentence}")), lines)
    }

    fn turn_off(&self, subjects: &[usize], channel: Channel) -> (String, Vec<String>) {
        let topics: BTreeSet<String> = subjects
            .iter()
            .map(|at| self.subject(*at).entry.topic_label())
            .collect();
        let why = if subjects.iter().all(|at| self.subject(*at).unclean == Some(true)) {
            "it is on for the topic or for a node that can be the controller, so the controller can elect"
        } else {
            "only the value that the controller uses counts, and the files do not show it (a table can have that of a broker). If it is on, the controller can elect"
        };
        let each = |command: fn(&str) -> String| topics.iter().map(|topic| command(topic)).collect();
        let (how, lines) = match channel {
            Channel::Broker => ("", each(|topic| commands::turn_off("server", topic))),
            Channel::Controller => (
                " No broker runs, so give the address of a controller.",
                each(|topic| commands::turn_off("controller", topic)),
            ),
            Channel::ZooKeeper => (
                r#" No broker runs, so change it in ZooKeeper: read each node below, give its "config" this setting with the value "false", and write it back with `set` in the place of `get`."#,
                each(commands::topic_in_zookeeper),
            ),
            Channel::Files => (
                " No tool works without the quorum, so set it to false in the configuration file of each controller. One that already runs with `true` needs a restart.",
                Vec::new(),
            ),
        };
        let sentence = format!(
            "turn {UNCLEAN} off for {}: {why} a replica that lacks records.{how}",
            self.names(subjects)
        );
        (sentence, lines)
    }

    fn reassignment(&self, orders: &BTreeMap<usize, Brokers>, step: &Step) -> String {
        let partitions = self.names(orders.keys());
        if step.is_repair {
            return format!("give {partitions} the earlier replicas again.");
        }
        let is_shorter = |(at, replicas): (&usize, &Brokers)| replicas.len() < self.subject(*at).state.replicas.len();
        let left_out = if orders.iter().any(is_shorter) {
            " The tool refuses brokers that are down, so these lose their replicas until you assign them again."
        } else {
            ""
        };
        format!(
            "put the best replica of {partitions} first, because an unclean election takes the first one that runs.{left_out}"
        )
    }

    /// Returns the order to start nodes, or to remove what keeps them out.
    fn order(&self, nodes: &[BrokerId]) -> String {
        let (situation, history) = (self.situation, self.situation.history);
        let is_for_vote =
            |id: &BrokerId| situation.voters().contains(id) && !(situation.has_quorum() && situation.has_replica(*id));
        let who = if nodes.iter().any(is_for_vote) {
            controllers(nodes)
        } else {
            brokers(nodes)
        };
        let has_failed_directory = |id: &BrokerId| {
            let mut hosted = situation
                .subjects
                .iter()
                .filter(|subject| subject.state.replicas.contains(id));
            hosted.any(|subject| subject.has_failed_directory(*id))
        };
        let is_first_start = |id: &BrokerId| !self.plan.steps.iter().any(|step| step.action == Action::Stop(*id));
        let has_failed = nodes
            .iter()
            .any(|id| history.has_failed(*id) && !is_taken_for_leader(history, *id));
        match nodes {
            _ if has_failed => format!("remove the cause of the error on {who}, and start {who}"),
            [id] if has_failed_directory(id) && situation.runs(*id) && is_first_start(id) => {
                format!("repair the failed log directory with its data, keep a copy of that, and restart {who}")
            }
            [id] if has_failed_directory(id) => {
                format!("repair the failed log directory with its data, keep a copy of that, and start {who}")
            }
            [id] if situation.is_cut_off(*id) => format!("reconnect {who}"),
            [id] if situation.presence.get(id) == Some(&Presence::Unknown) => format!("start {who} (if it is down)"),
            [id] if is_for_vote(id) && !history.is_down(*id) => format!("start {who} (if it is down)"),
            _ => format!("start {who}"),
        }
    }

    fn start(&self, nodes: &[BrokerId], number: usize) -> String {
        let step = &self.plan.steps[number];
        let order = self.order(nodes);
        let first = if number == 0 && !step.is_repair { " first" } else { "" };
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
        let is_best = |subject: &&Subject<'_>| nodes.iter().any(|id| subject.wanted().contains(id));
        let gains = if !gains.is_empty() {
            format!(": that {}", prose_list(&gains, "and"))
        } else if step.is_repair {
            String::new()
        } else {
            format!(
                ": it has the best log of {}",
                names(self.situation.subjects.iter().filter(is_best))
            )
        };
        // The next step was played only after this one had ended.
        let is_awaited = self
            .plan
            .steps
            .get(number + 1)
            .is_some_and(|next| !next.is_repair || next.started().is_empty());
        let wait = if is_awaited {
            plural(
                nodes.len(),
                " Wait until its log says that it has started.",
                " Wait until their logs say that they have started.",
            )
        } else {
            ""
        };
        format!("{order}{first}{gains}.{wait}")
    }

    /// Returns the words for the partitions that a step gives a leader.
    fn leaders(&self, step: &Step) -> String {
        let mut by_quality: BTreeMap<&str, Vec<&Subject<'_>>> = BTreeMap::new();
        for (at, leaders) in &step.led {
            let subject = self.subject(*at);
            let quality = match leaders.iter().all(|id| subject.whole.contains(id)) {
                _ if subject.entry.is_unlisted() => "only if ZooKeeper has the topic",
                _ if subject.need == Need::Nothing => "that runs",
                _ if subject.state.replicas.len() == 1 => "with the only copy",
                true => "without a loss",
                false => "with the most complete log that is left",
            };
            by_quality.entry(quality).or_default().push(subject);
        }
        let gains = by_quality
            .into_iter()
            .map(|(quality, subjects)| format!("{} a leader {quality}", names(subjects)));
        format!("gives {}", gains.collect::<Vec<_>>().join(", and "))
    }

    fn replacements(&self) -> Option<String> {
        let mut lines = Vec::new();
        for (at, shorter) in &self.plan.replacements {
            let (source, label) = (*self.subject(*at).best.first()?, self.subject(*at).entry.label());
            lines.extend(shorter.iter().map(|id| commands::replace(*id, source, &label)));
        }
        let sentence = format!(
            "Replace the shorter logs of {} by the best one while their brokers are stopped, because no order of starts was found that keeps all records. Run this as the user of Kafka, and ask again with the new folders before any start.",
            self.names(self.plan.replacements.keys())
        );
        (!lines.is_empty()).then(|| with_commands(sentence, lines))
    }

    fn cancellation(&self) -> Option<String> {
        let subjects = Some(&self.plan.cancellable).filter(|subjects| !subjects.is_empty())?;
        let sentence = format!(
            "If the new replica cannot come back, cancel the reassignment of {} instead.",
            self.names(subjects)
        );
        Some(with_commands(sentence, commands::cancel(&self.as_assigned(subjects))))
    }
}

/// The steps that are no advice.
impl Wording<'_> {
    fn dead_ends(&self) -> Vec<String> {
        let (plan, situation) = (self.plan, self.situation);
        let mut advice = Vec::new();
        let has_quorum = plan.ends_with_quorum(situation);
        let withheld = &situation.undecided() | &situation.unexplored();
        let needed = brokers_where(situation.voters(), |id| withheld.contains(id));
        if !has_quorum && !needed.is_empty() {
            advice.push(format!(
                "The quorum waits for these answers, too, because it lacks {}.",
                controllers(&needed)
            ));
        } else if !has_quorum
            && !situation.subjects.is_empty()
            && plan.refusals.is_empty()
            && plan.replacements.is_empty()
        {
            advice.push("Start no node yet: a further voter may have ended a moment ago, or be cut off. Check which processes run and reach each other, and ask again with new files.".to_owned());
        }
        if plan.refusals.is_empty() {
            if !plan.stuck.is_empty() {
                advice.push(format!(
                    "The leader of {} waits for these answers, too, because its broker has other partitions.",
                    self.names(&plan.stuck)
                ));
            }
        } else if !plan.replacements.is_empty() {
            advice.push(format!(
                "Without that replacement, these are the choices. With {UNCLEAN} on, they can cost more."
            ));
        } else if !plan.stuck.is_empty() {
            advice.push(format!(
                "No harmless way gives {} a leader. These are the choices.",
                self.names(&plan.stuck)
            ));
            let mut by_best: BTreeMap<&[BrokerId], Vec<usize>> = BTreeMap::new();
            for at in &plan.stuck {
                by_best.entry(self.subject(*at).wanted()).or_default().push(*at);
            }
            advice.extend(by_best.values().map(|subjects| self.best_logs(subjects)));
        } else if !has_quorum {
            advice.push("No harmless way gives the quorum an active controller. These are the choices.".to_owned());
        }
        advice.extend(plan.refusals.iter().map(|refusal| self.refusal(refusal)));
        if has_quorum && !situation.has_quorum() && !plan.refusals.is_empty() {
            advice.push("Before you choose, ask again with new files when the quorum is back: only then do they show which brokers run.".to_owned());
        }
        advice
    }

    /// Returns the best replicas that these partitions share, and the cost of the others in the first one.
    fn best_logs(&self, subjects: &[usize]) -> String {
        let first = self.subject(subjects[0]);
        let best = brokers(first.wanted());
        let cost = |(id, loses): (&BrokerId, &String)| {
            format!(
                " Broker {id} as the leader of {} would lose {loses}.",
                first.entry.label()
            )
        };
        let costs: String = first.unfit.iter().map(cost).collect();
        format!("The most complete log of {} is on {best}.{costs}", self.names(subjects))
    }

    fn refusal(&self, Refusal { action, harms }: &Refusal) -> String {
        let choice = match action {
            Action::TurnOff(..) => format!("A change of {UNCLEAN}"),
            Action::Start(nodes) if nodes.iter().all(|id| self.situation.runs(*id)) => {
                format!("A restart of {}", brokers(nodes))
            }
            Action::Start(nodes) => format!("A start of {}", labelled_list("node", nodes)),
            Action::Stop(id) => format!("A stop of broker {id}"),
            Action::Reassign(orders) => format!("A reassignment of {}", self.names(orders.keys())),
            Action::Elect(subjects) => format!("An unclean election of {}", self.names(subjects)),
            Action::Cancel(subjects) => format!("A cancellation of the reassignment of {}", self.names(subjects)),
        };
        let (losses, others): (Vec<&Harm>, Vec<&Harm>) = harms
            .iter()
            .partition(|harm| matches!(harm, Harm::Elects(..) | Harm::Fails(_)));
        let costs: Vec<String> = losses
            .iter()
            .chain(&others)
            .take(HARMS_MAX)
            .map(|harm| self.cost(action, harm))
            .collect();
        let mut sentence = format!("{choice} {}.", costs.join(". It also "));
        if harms.len() > HARMS_MAX {
            sentence += &format!(" These are {HARMS_MAX} of its {} effects.", harms.len());
        }
        if losses.is_empty() && matches!(action, Action::Stop(_)) {
            sentence += " It loses no record, so if you can bear that downtime, choose it and ask again.";
        }
        sentence
    }

    fn cost(&self, action: &Action, harm: &Harm) -> String {
        match harm {
            Harm::EndsQuorum => "would end the quorum".to_owned(),
            Harm::MayEndQuorum => format!("may end the quorum, which {DESCRIBE_QUORUM} would show"),
            Harm::TakesOffline(at) => format!("would leave {} without a leader while it is down", self.names(&[*at])),
            Harm::RefusesWrites(at) => format!("would make {} refuse writes with acks=all", self.names(&[*at])),
            Harm::Elects(at, id, election) => {
                let label = self.subject(*at).entry.label();
                let how = match election {
                    Choice::LastKnown => " as its last known leader".to_owned(),
                    Choice::Unclean if !matches!(action, Action::Elect(_)) => format!(" if {UNCLEAN} is on"),
                    Choice::Clean | Choice::Unclean | Choice::BestLog => String::new(),
                };
                let loss = match self.subject(*at).unfit.get(id) {
                    Some(records) => format!("{label} would lose {records}"),
                    None => "only the folders of all its replicas would show what that loses".to_owned(),
                };
                format!("can elect broker {id} for {label}{how}, and {loss}")
            }
            Harm::Fails(at) => format!("could not be shown to work for {}", self.names(&[*at])),
        }
    }
}
