//! Words what a cluster survives.

use scenarios::diagnosis::answer::text::{Line, under};
use scenarios::diagnosis::answer::{Cause, Outcome, phrases};
use sim_core::words::{counted, joined, labelled_list, plural, prose_list};
use sim_formats::build::model_acks;
use sim_formats::scenario::schema::{Acks, Control};
use sim_text::input::wrap;

use super::bugs::needs_one_broker;
use super::failures::fewest_necessary;
use super::tables::{Concern, worst};
use super::{Advice, Cluster, Effect, Failure, Reassignment, Row, Survival, Table, Writes};
use crate::audit::{Condition, FailureDomain, FaultKind};

const NAMES_MAX: usize = 3;
/// The condition of each all-clear for brokers and racks. Once followers have left the ISR, fewer failures can lose a record.
pub const WHILE_IN_SYNC: &str = "while the followers are in sync";
/// The widths of the three columns, which fill 100 with their margins.
const WIDTHS: [usize; 3] = [30, 13, 51];

impl Failure {
    fn label(self, cluster: &Cluster, condition: &Condition) -> String {
        let noun = if matches!(cluster.base.control, Control::ZooKeeper { .. }) {
            "ZooKeeper"
        } else {
            "controller"
        };
        let label = match (self, &cluster.voters) {
            (Self::Broker, _) => "one broker, or its disk",
            (Self::TwoBrokers, _) if (2..cluster.brokers().len()).contains(&condition.replicas.len()) => {
                "two brokers of one partition"
            }
            (Self::TwoBrokers, _) => "two brokers at once",
            (Self::LagThenLeader, _) => "followers lag, then the leader",
            (Self::Rack, _) => "one rack",
            (Self::LinkThenRack, _) => "a rack's link, then that rack",
            (Self::Minority | Self::Controllers, Some(voters)) if voters.all.len() > 1 => {
                let count = fewest_necessary(voters) - usize::from(self == Self::Minority);
                if voters.running().count() < voters.all.len() {
                    return format!("{}, disks kept", counted(count, &format!("more {noun}")));
                }
                &format!("{count} of {} {noun}s, disks kept", voters.all.len())
            }
            (Self::Minority | Self::Controllers, Some(_)) => &format!("the only {noun}, disk kept"),
            (Self::Minority | Self::Controllers, None) => &format!("most {noun}s, disks kept"),
            (Self::Blackout, _) => "the power everywhere",
            (Self::Restart, _) => "a rolling restart",
            (Self::HastyRestart, _) => "  without waiting for the ISR",
        };
        label.to_owned()
    }

    /// Returns it as the subject of a sentence.
    fn subject(self) -> &'static str {
        match self {
            Self::Broker => "the loss of one broker",
            Self::TwoBrokers => "the loss of two brokers",
            Self::LagThenLeader => "the loss of a leader whose followers lag",
            Self::Rack => "the loss of one rack",
            Self::LinkThenRack => "a cut between the racks, and then the loss of one rack,",
            Self::Minority | Self::Controllers => "the loss of controllers",
            Self::Blackout => "a power loss everywhere",
            Self::Restart => "a rolling restart",
            Self::HastyRestart => "a rolling restart that does not wait for the ISR",
        }
    }
}

impl std::fmt::Display for Writes {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::GoOn => f.write_str("go on"),
            Self::Wait { seconds } => write!(f, "wait for {seconds} s"),
            Self::Stop => f.write_str("stop"),
        }
    }
}

impl Effect {
    /// Returns the seconds for which writes wait after a crash, if they wait longer after a power loss.
    fn shorter_wait(&self) -> Option<u64> {
        match self.writes_after_crash {
            Writes::Wait { seconds } if self.writes_after_crash < self.writes => Some(seconds),
            Writes::GoOn | Writes::Wait { .. } | Writes::Stop => None,
        }
    }

    fn loses(&self) -> bool {
        self.records.are_only_there || self.records.lost_by.is_some()
    }

    pub fn cause(&self) -> Option<&Cause> {
        self.loss.as_ref()?.cause()
    }

    /// Says what happens to the records, and which ones are lost. `safe` is the word for no loss, with its condition.
    fn fate(&self, failure: Failure, condition: &Condition, safe: &str) -> String {
        let records = self.records;
        let fate = match (records.lost_by, failure) {
            (Some(_), Failure::Blackout) if !condition.is_flushed => "LOST: those that were not yet flushed",
            (Some(FaultKind::Stop | FaultKind::Kill), _) | (Some(_), Failure::Blackout) => match condition.acks {
                Acks::One | Acks::None if records.are_only_there => "LOST: the newest, and older ones with the disks",
                Acks::One => "LOST: those that only the leader had",
                Acks::None => "LOST: the newest, and all sent to a dead leader",
                Acks::All if condition.is_unclean => "LOST: the newest, in an unclean election",
                Acks::All => "LOST: the newest",
            },
            (Some(_), Failure::Restart | Failure::HastyRestart) => {
                return "safe with persistent disks, LOST with ephemeral".to_owned();
            }
            (None, Failure::Restart | Failure::HastyRestart) => "safe, even if the brokers' disks are ephemeral",
            (Some(FaultKind::Power), _) if records.are_only_there => {
                "unavailable, and LOST if the disks do not return. A power loss takes those not yet flushed"
            }
            _ if records.are_only_there => "unavailable, and LOST if the disks do not return",
            (Some(_), _) => "unavailable; LOST if the leader returns without its data",
            (None, _) if records.are_unavailable => &format!("{safe}, but unavailable meanwhile"),
            (None, _) if records.lack_quorum => &format!("{safe}, but no leader can be replaced"),
            (None, _) if self.writes == Writes::Stop => &format!("{safe}, and readable"),
            (None, _) => safe,
        };
        match self.cause() {
            Some(cause) if !cause.is_allowed() => format!("{fate} ({cause})"),
            Some(_) | None => fate.to_owned(),
        }
    }
}

fn named(partitions: &[impl std::fmt::Display]) -> String {
    match partitions {
        [first, _, _, _, ..] => format!("{first} and {}", counted(partitions.len() - 1, "other partition")),
        few => prose_list(few, "and"),
    }
}

fn domains(domains: &[FailureDomain]) -> String {
    let noun = if matches!(domains, [FailureDomain::Broker(_), ..]) {
        "broker"
    } else {
        "rack"
    };
    if domains.len() > NAMES_MAX {
        return format!("one of {} {noun}s", domains.len());
    }
    format!("{noun} {}", prose_list(domains.iter().map(FailureDomain::id), "or"))
}

fn sentence(text: &str) -> String {
    let (first, rest) = text.split_at(1);
    format!("{}{}.", first.to_uppercase(), rest.trim_end_matches('.'))
}

impl Table {
    /// Returns `3 replicas, acks=all, min.insync.replicas=2`.
    pub fn settings(&self) -> String {
        let condition = &self.condition;
        let mut parts = vec![counted(condition.replicas.len(), "replica")];
        parts.extend((condition.in_sync < condition.replicas.len()).then(|| format!("{} in sync", condition.in_sync)));
        parts.push(format!(
            "acks={}, min.insync.replicas={}",
            model_acks(condition.acks).text(),
            condition.min_isr
        ));
        parts.extend(
            condition
                .is_unclean
                .then(|| "unclean.leader.election.enable=true".to_owned()),
        );
        parts.extend(condition.is_flushed.then(|| "flush.messages=1".to_owned()));
        parts.join(", ")
    }

    fn records(&self) -> &'static str {
        if self.condition.acks == Acks::None {
            "sent records"
        } else {
            "acknowledged records"
        }
    }

    pub fn line(label: &str, writes: &str, fate: &str) -> Line {
        let [first, second, third] = WIDTHS;
        let fate = wrap::lines(fate, third).join(&format!("\n  {:first$}  {:second$}  ", "", ""));
        Line::Bare(format!("  {label:first$}  {writes:second$}  {fate}"))
    }

    /// Says what a failure does to the records, with each condition on which they are safe.
    pub fn fate(&self, cluster: &Cluster, survival: &Survival, failure: Failure, effect: &Effect) -> String {
        let is_kept = effect.records.lost_by.is_none();
        if failure.is_restart() && is_kept && cluster.has_combined_nodes() {
            // The trial of a restart keeps the metadata log, which a combined node has on the same disk.
            return "safe with persistent disks; not tried with ephemeral".to_owned();
        }

        let safe = match failure {
            Failure::Broker | Failure::TwoBrokers | Failure::Rack => &format!("safe {WHILE_IN_SYNC}"),
            // In these trials, the followers keep their sessions, and no message is late.
            Failure::LagThenLeader | Failure::LinkThenRack if self.condition.is_unclean => {
                "safe unless the followers are fenced, too"
            }
            Failure::LagThenLeader | Failure::LinkThenRack if !survival.races.is_empty() => "safe except in a race",
            _ => "safe",
        };
        let fate = effect.fate(failure, &self.condition, safe);

        let is_enough_for = |bug| failure == Failure::TwoBrokers || failure.faults().is_some() && needs_one_broker(bug);
        if is_kept && survival.bugs.iter().any(is_enough_for) {
            return format!("{fate}, except for the bug below");
        }
        fate
    }

    pub fn lines(&self, cluster: &Cluster, survival: &Survival) -> Vec<Line> {
        let [first, ..] = WIDTHS;
        let mut lines = vec![Self::line("what fails", "writes", self.records())];
        for row in &self.rows {
            let of = |label: &str, effect: &Effect| {
                let fate = self.fate(cluster, survival, row.failure, effect);
                // With `acks=0`, a producer gets no error, so it does not retry.
                let verb = if self.condition.acks == Acks::None {
                    "lost"
                } else {
                    "wait"
                };
                let writes = match (effect.writes, effect.shorter_wait()) {
                    (Writes::Wait { seconds }, Some(least)) => format!("{verb} {least}-{seconds} s"),
                    (Writes::Wait { seconds }, None) => format!("{verb} for {seconds} s"),
                    (writes, _) => writes.to_string(),
                };
                Self::line(label, &writes, &fate)
            };
            let culprits = row.culprits.as_ref();
            lines.push(of(
                &culprits.map_or(row.failure.label(cluster, &self.condition), |(culprits, _)| {
                    domains(culprits)
                }),
                &row.effect,
            ));
            if !row.partitions.is_empty() {
                lines.push(Line::Bare(format!("  {:first$}  for {}", "", named(&row.partitions))));
            }
            lines.extend(culprits.map(|(_, effect)| {
                of(
                    if row.failure == Failure::Rack {
                        "another rack, at worst"
                    } else {
                        "another broker, at worst"
                    },
                    effect,
                )
            }));
            if row.failure == Failure::Minority {
                let fate = "safe only if the others have all committed metadata";
                lines.push(Self::line("  with one disk lost", "not tried", fate));
            }
            if row.failure == Failure::Controllers {
                lines.push(Self::line(
                    "  with the disks lost",
                    "not tried",
                    "at risk, because the metadata can be lost",
                ));
            }
        }
        lines
    }
}

impl Survival {
    /// Answers for the records and for the writes. A loss by one broker or rack comes first, and else the all-clear for them.
    pub fn verdict(&self) -> Vec<String> {
        self.sentences(&format!("{WHILE_IN_SYNC}, "))
    }

    /// Like [`Self::verdict`], for a text that has stated [`WHILE_IN_SYNC`] already.
    pub fn verdict_without_condition(&self) -> Vec<String> {
        self.sentences("with acks=all, ")
    }

    /// `condition` opens the sentence about the failures that lose no record.
    fn sentences(&self, condition: &str) -> Vec<String> {
        let decisive = self.weakest_of(Row::is_decisive);
        let bug = self.bug_of_one_broker();
        let mut sentences = Vec::from_iter(match decisive {
            Some((table, row)) => Some(self.loss_sentence(table, row)),
            None => bug.map(quick_return),
        });
        // Mending the loss by one failure may leave that after an everyday event.
        if let Some((table, row)) = self.weakest_of(|row| row.concern() == Some(Concern::LossAfterCut))
            && decisive.is_some_and(|(_, first)| first.failure == Failure::Rack)
        {
            sentences.push(self.loss_sentence(table, row));
        }

        let stop = self
            .single_failures()
            .filter(|row| row.effect.writes == Writes::Stop)
            .min_by_key(|row| row.failure);
        let safe = self.safe_domains();
        let writes = resuming(&worst(self.single_failures().map(|row| &row.effect)));
        if !safe.is_empty() {
            let how = if bug.is_some() {
                "crashes or stays down"
            } else {
                "fails"
            };
            let mut text = format!(
                "{condition}no record is lost if one {} {how}",
                prose_list(&safe, "or one")
            );
            if stop.is_none() {
                text += &format!(", and writes {writes}");
            }
            sentences.push(text);
        }
        if let Some(row) = stop {
            let mut subject = self.subject(row, |effect| effect.writes == Writes::Stop);
            if safe.is_empty() && decisive.is_some_and(|(_, losing)| self.subject(losing, Effect::loses) == subject) {
                "it also".clone_into(&mut subject);
            }
            let mut whose = self.whose(row.failure, |effect| effect.writes == Writes::Stop);
            if whose.is_empty() && self.tables.iter().flat_map(|table| &table.partitions).count() > 1 {
                whose += " of the partitions that depend on it";
            }
            sentences.push(format!("{subject} stops the writes{whose}"));
        } else if safe.is_empty() && decisive.is_some() {
            sentences.push(format!("writes {writes}"));
        }

        if let (None, Some((table, row))) = (decisive, self.weakest_of(Row::is_loss)) {
            sentences.push(self.loss_sentence(table, row));
        }
        if let Some(table) = self.only_unclean() {
            sentences.push(format!(
                "an unclean election can lose records of {} if all in-sync replicas are down",
                named(&table.partitions)
            ));
        }
        if let Some(row) = self.single_failures().find(|row| row.effect.records.lack_quorum) {
            sentences.push(format!(
                "after {}, the quorum has no majority, so no leader is elected. If those disks do not return, the metadata can be lost, which was not tried", self.subject(row, |effect| effect.records.lack_quorum)
            ));
        }
        sentences.extend(decisive.and(bug).map(quick_return));
        sentences.iter().map(|text| sentence(text)).collect()
    }

    pub(super) fn bug_of_one_broker(&self) -> Option<&Outcome> {
        self.bugs.iter().find(|bug| needs_one_broker(bug))
    }

    pub(super) fn single_failures(&self) -> impl Iterator<Item = &Row> {
        self.rows()
            .map(|(_, row)| row)
            .filter(|row| row.failure.faults() == Some(1))
    }

    /// Returns `broker` and `rack`, each if the cluster has them and the failure of one loses no record.
    fn safe_domains(&self) -> Vec<&'static str> {
        let mut safe = Vec::new();
        for (failure, noun) in [(Failure::Broker, "broker"), (Failure::Rack, "rack")] {
            let mut rows = self.single_failures().filter(|row| row.failure == failure).peekable();
            if rows.peek().is_some() && !rows.any(Row::is_loss) {
                safe.push(noun);
            }
        }
        safe
    }

    /// Names the brokers or racks of a row, unless another one has such an effect, too, in any table.
    fn culprits(&self, row: &Row, has_it: fn(&Effect) -> bool) -> Option<String> {
        let (culprits, _) = row.culprits.as_ref()?;
        let mut alike = self
            .single_failures()
            .filter(|other| other.failure == row.failure && has_it(&other.effect));
        let has_no_other = |(named, rest): &(Vec<FailureDomain>, Effect)| named == culprits && !has_it(rest);
        alike
            .all(|other| other.culprits.as_ref().is_some_and(has_no_other))
            .then(|| domains(culprits))
    }

    fn subject(&self, row: &Row, has_it: fn(&Effect) -> bool) -> String {
        let named = self.culprits(row, has_it).map(|names| format!("the loss of {names}"));
        named.unwrap_or_else(|| row.failure.subject().to_owned())
    }

    fn loss_sentence(&self, table: &Table, row: &Row) -> String {
        let is_single = row.failure.faults() == Some(1);
        let is_by_crash = row.failure == Failure::Broker && row.effect.records.lost_by == Some(FaultKind::Kill);
        let subject = if is_by_crash {
            let culprits = self.culprits(row, |effect| effect.records.lost_by == Some(FaultKind::Kill));
            format!("the crash of {}", culprits.as_deref().unwrap_or("one broker"))
        } else {
            self.subject(row, Effect::loses)
        };
        let mut text = format!(
            "{subject} can lose {}{}",
            table.records(),
            self.whose(row.failure, |effect| effect.records.are_at_risk()
                || is_single && effect.loses())
        );
        if row.effect.records.lost_by.is_none_or(FaultKind::is_hard) && table.condition.in_sync == 1 {
            text += ", if its disk loses the only copy";
        } else if table.condition.acks != Acks::All {
            text += &format!(" with acks={}", model_acks(table.condition.acks).text());
        }
        text
    }

    /// Returns ` of orders-0, orders-1` for the partitions on which a failure has such an effect, unless these are all.
    fn whose(&self, failure: Failure, has_it: impl Fn(&Effect) -> bool) -> String {
        let mut names = Vec::new();
        for (table, row) in self.rows().filter(|(_, row)| row.failure == failure) {
            let affected = row.by_partition.iter().filter(|(_, effect)| has_it(effect));
            names.extend(affected.map(|(place, _)| &table.partitions[*place]));
        }
        if names.len() == self.tables.iter().map(|table| table.partitions.len()).sum::<usize>() {
            return String::new();
        }
        format!(" of {}", named(&names))
    }

    /// Returns `model of Kafka 4.4 (KRaft), 3 brokers in 3 racks`, with the settings if all partitions have the same.
    pub fn description(&self, cluster: &Cluster) -> String {
        let mut parts = vec![
            format!("model of {}", phrases::release(&cluster.base)),
            counted(cluster.brokers().len(), "broker"),
        ];
        if cluster.rack_count() > 0 {
            parts[1] += &format!(" in {}", counted(cluster.rack_count(), "rack"));
        }
        let partitions = cluster.conditions().count();
        parts.extend((partitions > 1).then(|| counted(partitions, "partition")));
        if let [only] = &self.tables[..] {
            parts.push(only.settings());
        }
        parts.join(", ")
    }

    /// Returns the reason for the weakest row.
    pub fn why(&self, cluster: &Cluster) -> Option<String> {
        let (table, row) = self.weakest()?;
        let records = row.effect.records;
        let condition = &table.condition;
        let min_isr = format!("min.insync.replicas={}", condition.min_isr);
        let is_by_crash = records.lost_by.is_some_and(|kind| !kind.is_hard());
        Some(match row.concern()? {
            Concern::NoWrites if condition.min_isr > condition.replicas.len() => {
                format!("{min_isr} is more than the number of replicas")
            }
            Concern::LossInBlackout => return None,

            Concern::NoWrites if records.lack_quorum => format!(
                "the other {}s are no majority, so no leader and no ISR can change",
                cluster.voters.as_ref()?.noun()
            ),
            Concern::NoWrites if condition.in_sync < condition.replicas.len() => {
                format!("replicas are out of sync, so the others cannot meet {min_isr}. Bring those back first")
            }
            Concern::NoWrites => format!("the other replicas are fewer than {min_isr}"),
            _ if is_by_crash || !records.are_only_there => match row.effect.cause()? {
                Cause::Allowed { why, .. } => why.clone(),
                Cause::Bug { known, .. } => known.title.clone(),
                Cause::New => return None,
            },
            Concern::LossAfterCut if row.failure == Failure::LinkThenRack => {
                format!("one rack alone satisfies {min_isr}, so it can acknowledge a record that the others lack")
            }
            Concern::LossAfterCut => {
                format!("the leader alone satisfies {min_isr}, so it can acknowledge a record that no follower has")
            }
            Concern::LossByOneFailure | Concern::LossByTwoFailures | Concern::LossInRestart => {
                "no replica elsewhere is in sync".to_owned()
            }
        })
    }
}

impl Advice {
    /// Says what it achieves, and its price.
    pub fn sentence(&self) -> String {
        let result = match self.concern {
            None => "crashes then lose nothing".to_owned(),
            Some(Concern::LossInBlackout) => "a blackout then loses nothing".to_owned(),
            Some(Concern::NoWrites) => format!("writes then {}", resuming(&self.effect)),
            _ if self.effect.records.lost_by.is_some() => {
                "another replica then has each record, but a leader that returns without its data can still lose it"
                    .to_owned()
            }
            _ if self.effect.writes == Writes::Stop => "no record is lost that way".to_owned(),
            _ => format!("no record is lost that way, and writes {}", resuming(&self.effect)),
        };
        format!(
            "{}: {}",
            self.flags,
            joined([result.as_str()].iter().chain(&self.prices), ". ")
        )
    }
}

/// Describes a bug by which one broker loses records.
fn quick_return(bug: &Outcome) -> String {
    let (has_power_loss, cause) = (bug.faults.power > 0, &bug.cause);
    let lost = if has_power_loss {
        "its power or its disk"
    } else {
        "its disk"
    };
    format!("a broker that loses {lost}, and is back within seconds, can lose records ({cause})")
}

fn resuming(effect: &Effect) -> String {
    match (effect.writes, effect.shorter_wait()) {
        (Writes::Wait { seconds }, Some(least)) => {
            format!("go on after {least} seconds, or about {seconds} after a power loss")
        }
        (Writes::Wait { seconds }, None) => format!("go on after {seconds} seconds"),
        (writes, _) => writes.to_string(),
    }
}

impl Reassignment {
    fn lasting_risks(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        if !self.blocked.is_empty() {
            let obstacles = prose_list(&self.obstacles, "or");
            sentences.push(format!(
                "the move of {} cannot complete: {obstacles}. Meanwhile it stays as it is",
                named(&self.blocked)
            ));
        }
        if !self.unwritable.is_empty() {
            sentences.push(format!("this reassignment stops the writes with acks=all of {}: fewer replicas are left than min.insync.replicas", named(&self.unwritable)));
        }
        for (harm, by_failure) in [
            ("can lose acknowledged records", &self.losing),
            ("stops the writes", &self.stopping),
        ] {
            sentences.extend(by_failure.iter().map(|(failure, names)| {
                format!(
                    "after this reassignment, {} {harm} of {}",
                    failure.subject(),
                    named(names)
                )
            }));
        }
        let shrinking = self
            .moves
            .iter()
            .filter(|one| one.target.len() < one.condition.replicas.len());
        let smaller: Vec<&String> = shrinking.flat_map(|one| &one.partitions).collect();
        sentences.extend(
            (!smaller.is_empty()).then(|| format!("this reassignment leaves fewer replicas of {}", named(&smaller))),
        );
        sentences
    }

    /// Names the partitions at risk, the lasting risks first.
    pub fn verdict(&self) -> Vec<String> {
        let mut sentences = self.lasting_risks();
        let is_weaker = !sentences.is_empty();
        let with_loss = |crashes| {
            self.moves
                .iter()
                .filter(move |one| one.loss.as_ref().is_some_and(|loss| loss.faults.kill == crashes))
        };
        for (crashes, needs) in [(0, "even without a fault"), (1, "if a broker crashes")] {
            let names: Vec<&String> = with_loss(crashes).flat_map(|one| &one.partitions).collect();
            let race = if with_loss(crashes).flat_map(|one| &one.loss).all(Outcome::is_narrow) {
                " in a narrow race"
            } else {
                ""
            };
            sentences.extend((!names.is_empty()).then(|| {
                format!(
                    "while the reassignment runs, {} can lose a record{race}, {needs}",
                    named(&names)
                )
            }));
        }
        if !is_weaker && self.moves.is_empty() {
            sentences.push(
                "this reassignment moves no replica to another broker. Moves between log directories are NOT CHECKED"
                    .to_owned(),
            );
        } else if !is_weaker {
            sentences.push("the reassignment can complete, and then no partition is weaker".to_owned());
        }
        if !self.waiting.is_empty() {
            sentences.push(format!(
                "writes with acks=all to {} fail until min.insync.replicas replicas are in sync",
                named(&self.waiting)
            ));
        } else if !self.moves.is_empty() && self.unwritable.is_empty() {
            sentences.push("writes go on meanwhile, and producers retry if a leader changes".to_owned());
        }
        if !self.moves.is_empty() && self.moves.iter().all(|one| one.is_searched && one.loss.is_none()) {
            let cancelled = if self.can_cancel {
                "or is cancelled"
            } else {
                "(this release cannot cancel it)"
            };
            sentences.push(format!(
                "no loss was found while it runs {cancelled}, even with one crash. That is no proof"
            ));
        }
        if !self.unplaced_brokers.is_empty() {
            sentences.push(format!(
                "racks are NOT CHECKED for {}, which `--racks` lacks",
                labelled_list("broker", &self.unplaced_brokers)
            ));
        }
        sentences.iter().map(|text| sentence(text)).collect()
    }

    pub fn lines(&self) -> Vec<Line> {
        let moves = self.moves.iter().map(|one| {
            let result = one.loss.as_ref().map_or(
                if one.is_searched {
                    "no loss found"
                } else {
                    "not searched"
                }
                .to_owned(),
                Outcome::possibility,
            );
            let like = plural(one.partitions.len(), "", "as ");
            format!(
                "{} ({like}from {} to {}): {result}",
                named(&one.partitions),
                joined(&one.condition.replicas, ","),
                joined(&one.target, ",")
            )
        });
        let mut lines: Vec<Line> = under("moves", moves, Line::Prose).collect();
        let has_race = self
            .moves
            .iter()
            .flat_map(|one| &one.loss)
            .any(|loss| loss.faults.kill == 0 && loss.cause.name() == Some("forgotten-proposal"));
        let advice =
            "add one replica per reassignment, while the ISR is complete. `sim list bugs forgotten-proposal` has more";
        lines.extend(has_race.then(|| Line::Prose("advice", advice.to_owned())));
        let searched = "each move, and its cancellation if the release has that, with up to one crash: runs with few delays, and a short search for races";
        lines.extend((!self.moves.is_empty()).then(|| Line::Prose("searched", searched.to_owned())));
        lines
    }
}
