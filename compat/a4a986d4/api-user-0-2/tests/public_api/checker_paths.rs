//! Imports each public path of `checker`. Generated.

use checker::{Findings as _, Report as _, Sampled as _, Sampling as _, Search as _, Steps as _, System as _,
    Verdict as _, Violating as _, at_once as _, causality as _, clients as _, cluster as _, compact as _, engine as _,
    explore as _, history as _, interned as _, losses as _, narrate as _, properties as _, quiescence as _, quorum as _,
    rest as _, sample as _, sampling as _, search as _, shrink as _, spec as _, stillness as _, system as _, watch as _,
    witness as _};
use checker::Verdict::{Holds as _, Violated as _, Inconclusive as _};
use checker::at_once::{Class as _, FirstSteps as _, Leftovers as _, Obstacle as _, Steps as _, Uncovered as _,
    Unsupported as _, shortened as _};
use checker::at_once::Class::{Unfenced as _, BeforeSnapshot as _, ToFollower as _, ToLeaderOfFenced as _, KnownIsr as _,
    ProposedIsr as _, OldProposal as _, OldFetch as _, Registration as _, RefusedFetch as _, EmptyFetch as _,
    ToIdleProducer as _};
use checker::at_once::Obstacle::{Property as _, Switch as _, Fault as _, ReadReplicas as _, Partitions as _};
use checker::at_once::Uncovered::{World as _, Slot as _, Property as _, Command as _, ReadReplicas as _,
    Applications as _};
use checker::at_once::Unsupported::{ZooKeeper as _, Quorum as _, Clock as _};
use checker::causality::{Branch as _, Causality as _, Cause as _, Committed as _, Counterfactual as _, Explanation as _,
    Finding as _, Gone as _, Judge as _, Loss as _, LostMessage as _, Outcome as _, Paragraph as _, PassedBy as _,
    PathError as _, Rival as _, Sealed as _, Stranded as _, TraceChange as _, Unaware as _, Unfolding as _,
    Vanished as _, Why as _, counterfactuals as _, explain as _, first_failure as _, loss_of as _, paragraph as _,
    principal as _, table as _, under as _, why as _};
use checker::causality::Cause::{Message as _, Break as _, Release as _, Timer as _, Slot as _};
use checker::causality::Outcome::{Same as _, Other as _, Holds as _, NeverPromised as _, Unsettled as _};
use checker::causality::TraceChange::{ArrivesBefore as _, Delivered as _, Without as _, Under as _};
use checker::causality::Vanished::{OwnHighWatermark as _, Divergence as _, Power as _, Wipe as _, Otherwise as _};
use checker::clients::{ClientProperty as _, Clients as _, Group as _, GroupOffset as _, Ledger as _, Observed as _,
    Readable as _, TransactionResult as _, TransactionalRecord as _};
use checker::clients::TransactionResult::{Committed as _, Aborted as _};
use checker::cluster::{Cluster as _, Decided as _, Shared as _, answers_a_fetch as _, at_rest as _, check_in_order as _,
    graph as _, in_a_circle as _, interned as _, observe as _, search as _, search_in_order as _};
use checker::compact::{Change as _, Checkpointing as _, Compact as _, CompactReport as _, CompactVerdict as _,
    Counted as _, Marks as _, Processes as _, Space as _, Stopped as _, Trouble as _, search as _};
use checker::compact::CompactVerdict::{Holds as _, Violated as _, Inconclusive as _};
use checker::compact::Stopped::{MaxStates as _, MaxDepth as _, MaxMemory as _, Interrupted as _};
use checker::compact::Trouble::{Io as _, Damaged as _, OtherSubject as _, Process as _};
use checker::engine::{Change as _, Checkpointing as _, Compact as _, CompactReport as _, CompactVerdict as _,
    Counted as _, Marks as _, Processes as _, Space as _, Stopped as _, Trouble as _, search as _};
use checker::engine::CompactVerdict::{Holds as _, Violated as _, Inconclusive as _};
use checker::engine::Stopped::{MaxStates as _, MaxDepth as _, MaxMemory as _, Interrupted as _};
use checker::engine::Trouble::{Io as _, Damaged as _, OtherSubject as _, Process as _};
use checker::explore::{Found as _, FromState as _, OnViolation as _, Outcome as _, Part as _, Plan as _, Run as _,
    RunOutcome as _, Runner as _, SAMPLERS as _, SamplerKind as _, SeedRunner as _, Series as _, Source as _,
    Thoroughness as _, Tried as _, Watching as _, explore as _, explore_from as _, explore_part as _,
    explore_source as _, median as _, seed_under_way as _, series as _};
use checker::explore::OnViolation::{Stop as _, KeepGoing as _};
use checker::explore::SamplerKind::{Swarm as _, Uniform as _, Timed as _, ClassUniform as _, Pos as _, Pct as _,
    Guided as _};
use checker::history::{Anomaly as _, ClientEvent as _, Event as _, Kind as _, What as _, history_of as _, judge as _};
use checker::history::Kind::{Lost as _, Unseen as _, Duplicate as _, InconsistentOffset as _, PollSkip as _,
    NonmonotonicPoll as _};
use checker::history::What::{Sent as _, Ok as _, Failed as _, Unknown as _, Polled as _, Reset as _, Deleted as _,
    Purged as _};
use checker::interned::{Answers as _, AtOnce as _, AtRest as _, DeadParts as _, GoFirst as _, Graph as _, Ids as _,
    Interned as _, InternedSystem as _, Lasso as _, Mirror as _, Missed as _, Numbered as _, Observed as _,
    Renamed as _, Resting as _, Shareable as _, Successors as _, Told as _, TooLarge as _, Witnessing as _, Worker as _,
    at_once as _, dead as _, first as _};
use checker::interned::at_once::{AtOnce as _, READS_MAX as _};
use checker::interned::dead::{DeadParts as _, Resets as _};
use checker::interned::first::{GoFirst as _, Unobserved as _};
use checker::losses::{Acknowledged as _, DiskLoss as _, Fate as _, Missing as _, Reason as _};
use checker::losses::DiskLoss::{Power as _, Wipe as _};
use checker::losses::Fate::{Gone as _, Unreadable as _};
use checker::losses::Reason::{LeaderOnly as _, Unclean as _, Disks as _, Protocol as _};
use checker::narrate::{Change as _, Diff as _, Entry as _, Glyphs as _, Layout as _, Line as _, LogsView as _,
    Mark as _, Messages as _, Note as _, PartitionLogs as _, ReplicaLog as _, SlotChange as _, Step as _, Stuck as _,
    Subject as _, Tale as _, changes as _, decision as _, decisions as _, entry as _, messages as _,
    metadata_change as _, notes as _, page as _, sentence as _, short as _, stage as _, violated as _};
use checker::narrate::Diff::{Hidden as _, Shown as _};
use checker::narrate::Glyphs::{Ascii as _, Unicode as _};
use checker::narrate::Mark::{Leader as _, Follower as _, Offline as _};
use checker::narrate::Messages::{Hidden as _, Shown as _};
use checker::narrate::Subject::{Broker as _, Replica as _, Controller as _, ZooKeeper as _, Server as _, Client as _};
use checker::properties::{ALL as _, About as _, Checked as _, Entry as _, Hosted as _, LIVENESS as _, Liveness as _,
    Losses as _, OF_AN_ENSEMBLE as _, OF_A_QUORUM as _, PROPERTIES as _, REGISTERED as _, STEP as _, UNPROMISED as _,
    UNPROMISED_ENDS as _, UNPROMISED_STEP as _, about as _, acks_respect_min_isr as _, applies as _,
    complete_replica_leads as _, controller_agreement as _, controller_fenced as _, end_offset_monotone as _,
    ensemble_agreement as _, exactly_once as _, find as _, group_owns_once as _, isr_active as _, isr_complete as _,
    isr_recovers as _, lag_adds_up as _, leader_complete as _, leader_in_isr as _, leader_returns as _,
    log_agreement as _, metadata_agreement as _, metadata_complete as _, no_acked_loss as _, no_committed_loss as _,
    no_cut_below_hw as _, no_duplicate_idempotent as _, no_needless_reset as _, no_sequence_gap as _,
    no_silent_skip as _, nothing_skipped as _, offsets_kept as _, one_controller_per_epoch as _,
    one_leader_per_epoch as _, one_view as _, order_per_key as _, partition_recovers as _, quorum_superset as _,
    reads_below_hw as _, reads_catch_up as _, reads_stable as _, reassignment_completes as _,
    reassignment_keeps_copies as _, rebalance_ends as _, shared as _, shutdown_ends as _, transaction_ends as _,
    write_answered as _, writes_end_with_leadership as _};
use checker::properties::Checked::{ByDefault as _, IfNamed as _};
use checker::properties::Losses::{NotCovered as _, OfElectable as _, OfLeader as _};
use checker::properties::acks_respect_min_isr::{ABOUT as _};
use checker::properties::applies::{Need as _, NotApplicable as _, not_applicable as _, summary as _};
use checker::properties::applies::Need::{Kraft as _, ZooKeeper as _, Quorum as _, Servers as _, Writes as _,
    Answers as _, AcksAll as _, Idempotent as _, Reads as _, Consumer as _, Followers as _, Reassignment as _,
    Shutdown as _, NoClock as _, Clock as _, Groups as _, Transactions as _, Coordinators as _, Numbering as _,
    Order as _};
use checker::properties::complete_replica_leads::{ABOUT as _};
use checker::properties::controller_agreement::{ABOUT as _, ControllerAgreement as _, Standby as _};
use checker::properties::controller_fenced::{ABOUT as _};
use checker::properties::end_offset_monotone::{ABOUT as _, EndOffsetMonotone as _};
use checker::properties::ensemble_agreement::{ABOUT as _, EnsembleAgreement as _, Server as _};
use checker::properties::exactly_once::{ABOUT as _, ExactlyOnce as _};
use checker::properties::group_owns_once::{ABOUT as _, GroupOwnsOnce as _, TwoMembers as _};
use checker::properties::isr_active::{ABOUT as _, Decided as _, IsrActive as _};
use checker::properties::isr_complete::{ABOUT as _, IsrComplete as _};
use checker::properties::isr_recovers::{ABOUT as _};
use checker::properties::lag_adds_up::{ABOUT as _};
use checker::properties::leader_complete::{ABOUT as _, LeaderComplete as _};
use checker::properties::leader_in_isr::{ABOUT as _};
use checker::properties::leader_returns::{ABOUT as _};
use checker::properties::log_agreement::{ABOUT as _, LogAgreement as _};
use checker::properties::metadata_agreement::{ABOUT as _, Copy as _, MetadataAgreement as _};
use checker::properties::metadata_complete::{ABOUT as _, MetadataComplete as _};
use checker::properties::no_acked_loss::{ABOUT as _, NoAckedLoss as _};
use checker::properties::no_committed_loss::{ABOUT as _, NoCommittedLoss as _};
use checker::properties::no_cut_below_hw::{ABOUT as _};
use checker::properties::no_duplicate_idempotent::{ABOUT as _, NoDuplicateIdempotent as _};
use checker::properties::no_needless_reset::{ABOUT as _};
use checker::properties::no_sequence_gap::{ABOUT as _, NoSequenceGap as _};
use checker::properties::no_silent_skip::{ABOUT as _};
use checker::properties::nothing_skipped::{ABOUT as _, NothingSkipped as _};
use checker::properties::offsets_kept::{ABOUT as _, OffsetsKept as _, OneCoordinator as _};
use checker::properties::one_controller_per_epoch::{ABOUT as _, OneControllerPerEpoch as _, Quorum as _};
use checker::properties::one_leader_per_epoch::{ABOUT as _};
use checker::properties::one_view::{ABOUT as _};
use checker::properties::order_per_key::{ABOUT as _, OrderPerKey as _};
use checker::properties::partition_recovers::{ABOUT as _};
use checker::properties::quorum_superset::{ABOUT as _};
use checker::properties::reads_below_hw::{ABOUT as _};
use checker::properties::reads_catch_up::{ABOUT as _};
use checker::properties::reads_stable::{ABOUT as _, ReadsStable as _};
use checker::properties::reassignment_completes::{ABOUT as _};
use checker::properties::reassignment_keeps_copies::{ABOUT as _};
use checker::properties::rebalance_ends::{ABOUT as _};
use checker::properties::shared::{OneReplica as _, Quiet as _, TwoReplicas as _, elections_were_clean as _, found as _,
    is_governed as _, is_intact as _, ledger as _, of_idempotent as _, pairs as _, partitions as _, replicas as _,
    subscriber as _, was_made_again as _};
use checker::properties::shutdown_ends::{ABOUT as _};
use checker::properties::transaction_ends::{ABOUT as _};
use checker::properties::write_answered::{ABOUT as _};
use checker::properties::writes_end_with_leadership::{ABOUT as _};
use checker::quiescence::{Alone as _, Ending as _, Order as _, is_at_rest as _, is_for_good as _, let_alone as _};
use checker::quiescence::Alone::{GoesOn as _, Ends as _};
use checker::quiescence::Ending::{Rest as _, Circle as _, Open as _};
use checker::quiescence::Order::{Canonical as _, UnderFaults as _, Random as _};
use checker::quorum::{Draw as _, Grain as _, QuorumModel as _, Reduced as _, Sampled as _, Searched as _, Step as _,
    Subject as _, Voters as _, liveness as _, model as _, needs as _, raft as _, rule_tests as _, sampling as _,
    subject as _, zab as _};
use checker::quorum::Draw::{Uniform as _, Swarm as _};
use checker::quorum::Grain::{Fine as _, RoundTrips as _};
use checker::quorum::QuorumModel::{Raft as _, Zab as _};
use checker::quorum::Subject::{Raft as _, Zab as _};
use checker::quorum::Voters::{Apart as _, Alike as _};
use checker::quorum::liveness::{LEADER_RETURNS as _, LEADER_RETURNS_CLAIM as _, Round as _, of_raft as _};
use checker::quorum::model::{QuorumModel as _, Searched as _, Step as _, Subject as _};
use checker::quorum::model::QuorumModel::{Raft as _, Zab as _};
use checker::quorum::model::Subject::{Raft as _, Zab as _};
use checker::quorum::needs::{ALL as _, Answer as _, Need as _, RuleTest as _};
use checker::quorum::raft::{ABOUT as _, Promised as _, Told as _, TwoLogs as _, WITNESSES as _};
use checker::quorum::rule_tests::{ALL as _, Answer as _, Need as _, RuleTest as _};
use checker::quorum::sampling::{Draw as _, Sampled as _};
use checker::quorum::sampling::Draw::{Uniform as _, Swarm as _};
use checker::quorum::subject::{QuorumModel as _, Searched as _, Step as _, Subject as _};
use checker::quorum::subject::QuorumModel::{Raft as _, Zab as _};
use checker::quorum::subject::Subject::{Raft as _, Zab as _};
use checker::quorum::zab::{ABOUT as _, OF_CLIENT as _, Promised as _, TwoLogs as _, WITNESSES as _};
use checker::rest::{Alone as _, Ending as _, Order as _, is_at_rest as _, is_for_good as _, let_alone as _};
use checker::rest::Alone::{GoesOn as _, Ends as _};
use checker::rest::Ending::{Rest as _, Circle as _, Open as _};
use checker::rest::Order::{Canonical as _, UnderFaults as _, Random as _};
use checker::sample::{Run as _, WorldRun as _, cluster as _, quorum as _, sample as _, strategy as _, system as _};
use checker::sample::cluster::{Found as _, FromState as _, OnViolation as _, Outcome as _, Part as _, Plan as _,
    Run as _, RunOutcome as _, Runner as _, SAMPLERS as _, SamplerKind as _, SeedRunner as _, Series as _, Source as _,
    Thoroughness as _, Tried as _, Watching as _, explore as _, explore_from as _, explore_part as _,
    explore_source as _, median as _, seed_under_way as _, series as _};
use checker::sample::cluster::OnViolation::{Stop as _, KeepGoing as _};
use checker::sample::cluster::SamplerKind::{Swarm as _, Uniform as _, Timed as _, ClassUniform as _, Pos as _, Pct as _,
    Guided as _};
use checker::sample::quorum::{Draw as _, Sampled as _};
use checker::sample::quorum::Draw::{Uniform as _, Swarm as _};
use checker::sample::strategy::{ClassUniform as _, Pct as _, Planned as _, Pos as _, QuorumSwarm as _, Swarm as _,
    Uniform as _, plan_in_time as _};
use checker::sample::system::{Sampled as _, Sampling as _, Violating as _};
use checker::sampling::{Sampled as _, Sampling as _, Violating as _};
use checker::search::{Deadlocks as _, Extent as _, Judged as _, NO_DEADLOCK as _, OnViolation as _, Order as _,
    Progress as _, Reached as _, Report as _, Search as _, Trace as _, Traces as _, Unfinished as _, Verdict as _,
    Why as _, drawing as _, fairness as _, liveness as _};
use checker::search::Deadlocks::{Allowed as _, Reported as _};
use checker::search::Extent::{Whole as _, ToViolation as _, Partial as _};
use checker::search::OnViolation::{Stop as _, CountAll as _};
use checker::search::Order::{BreadthFirst as _, DepthFirst as _, Iterative as _};
use checker::search::Traces::{Shortest as _, AsFound as _};
use checker::search::Verdict::{Holds as _, Violated as _, Inconclusive as _};
use checker::search::Why::{MaxStates as _, MaxDepth as _, Interrupted as _};
use checker::search::drawing::{Drawing as _, Edge as _, Node as _};
use checker::search::fairness::{Arc as _, Arcs as _, Edge as _};
use checker::search::liveness::{Goal as _, Graph as _, Lasso as _, TooLarge as _};
use checker::search::liveness::Goal::{Eventually as _, AlwaysEventually as _, LeadsTo as _};
use checker::shrink::{Experiment as _, Minimal as _, Pass as _, Shrinker as _, Shrunk as _, shrink as _};
use checker::shrink::Minimal::{Proved as _, Unknown as _};
use checker::spec::{BoundsError as _, Guard as _, Invariant as _, MAX_REPLICAS as _, Replica as _, ReplicaSet as _,
    SpecReport as _, Specification as _, Symmetry as _, cleaner as _, directories as _, groups as _, handover as _,
    idempotence as _, isr_negotiation as _, packed as _, recovery as _, replication as _, run_spec as _,
    run_spec_on as _, run_spec_watched as _, tiered as _, timestamps as _, transactions as _, two_phase_commit as _};
use checker::spec::Guard::{On as _, Off as _};
use checker::spec::Specification::{Replication as _, IsrNegotiation as _};
use checker::spec::Symmetry::{Off as _, On as _};
use checker::spec::cleaner::{Action as _, Cleaner as _, KEEPS_NEWEST as _, Policy as _, READS_NEWEST as _,
    SKIPS_NOTHING as _, START_COMMITTED as _, State as _};
use checker::spec::cleaner::Action::{Write as _, Fetch as _, Shrink as _, Elect as _, Clean as _, Read as _};
use checker::spec::cleaner::Policy::{Compact as _, Delete as _};
use checker::spec::directories::{Action as _, Directories as _, KEPT as _, State as _};
use checker::spec::directories::Action::{Write as _, Fetch as _, Shrink as _, Move as _, Copy as _, Assign as _,
    Swap as _, Fail as _, Recreate as _, Crash as _, Start as _};
use checker::spec::groups::{Action as _, COMMITS_ADVANCE as _, COMMITS_STAY as _, Delivery as _, Failover as _,
    Groups as _, NOTHING_SKIPPED as _, OWNS_ONCE as _, State as _};
use checker::spec::groups::Delivery::{AtLeastOnce as _, AtMostOnce as _};
use checker::spec::handover::{Action as _, COMMITS_ONCE as _, ENDS as _, Handover as _, OWNS_ONCE as _, State as _};
use checker::spec::idempotence::{Action as _, IN_ORDER as _, Idempotence as _, ONCE as _, State as _};
use checker::spec::isr_negotiation::{Action as _, Bounds as _, IsrNegotiation as _, State as _};
use checker::spec::isr_negotiation::Action::{ControllerShrinks as _, ControllerAccepts as _, AsksToShrink as _,
    AsksToExpand as _, Writes as _, Replicates as _, Applies as _};
use checker::spec::packed::{Packed as _, PackedSpace as _};
use checker::spec::recovery::{Action as _, CHECKED as _, DURABLE as _, Recovery as _, State as _};
use checker::spec::recovery::Action::{Append as _, Roll as _, Flush as _, Stop as _, Start as _, Load as _, Crash as _,
    PowerLoss as _};
use checker::spec::replication::{Action as _, Bounds as _, LeaderEpoch as _, MAX_LEADER_EPOCH as _, MAX_LOG_SIZE as _,
    MAX_RECORDS as _, Replication as _, State as _, Variant as _};
use checker::spec::replication::Action::{ControllerRemoves as _, ControllerElects as _, BecomesLeader as _, Writes as _,
    ShrinksIsr as _, ExpandsIsr as _, AdvancesHighWatermark as _, BecomesFollower as _, Truncates as _,
    Replicates as _};
use checker::spec::replication::Variant::{TruncHw as _, Kip101 as _, Kip279 as _, Kip320First as _, Kip320 as _};
use checker::spec::tiered::{Action as _, READABLE as _, State as _, Tiered as _};
use checker::spec::tiered::Action::{Write as _, Fetch as _, Elect as _, Upload as _, Delete as _};
use checker::spec::timestamps::{Action as _, DELETES_OLD as _, KEEPS_YOUNG as _, State as _, Timestamps as _};
use checker::spec::timestamps::Action::{Write as _, Tick as _};
use checker::spec::transactions::{ATOMIC as _, Action as _, ENDS as _, Faults as _, State as _, Transactions as _};
use checker::spec::two_phase_commit::{Action as _, State as _, TwoPhaseCommit as _};
use checker::spec::two_phase_commit::Action::{Commits as _, Aborts as _, HearsPrepared as _, Prepares as _,
    ChoosesToAbort as _, HearsCommit as _, HearsAbort as _};
use checker::stillness::{NEVER as _, Stillness as _, window as _};
use checker::system::{Findings as _, Step as _, Steps as _, System as _};
use checker::watch::{Checked as _, Violation as _, Watch as _};
use checker::witness::{ALL as _, Reached as _, of_op as _};
