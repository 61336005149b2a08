//! Imports each public path of `scenarios`. Generated.

use scenarios::{arbitrary as _, audit as _, bugs as _, build as _, builtin as _, cause as _, cluster as _, command as _,
    compare as _, conform as _, encoding as _, expect as _, groups as _, ids as _, import as _, input as _, lab as _,
    losses as _, plan as _, play as _, player as _, recording as _, replay_all as _, scenario as _, segments as _,
    shell as _, sim_test as _, testing as _, tools as _, trace as _, view as _, whence as _, whole_file as _};
use scenarios::arbitrary::{Size as _, faults as _, presets as _, scenarios as _, workload as _};
use scenarios::audit::{ALL_ORDERS_MAX as _, Answer as _, Awaited as _, Change as _, Condition as _, Effects as _,
    Failure as _, Fault as _, FaultKind as _, Group as _, Harm as _, Large as _, Limits as _, Question as _,
    Release as _, SingleFailures as _, Unit as _, Weakness as _, answers as _, audit as _, groups as _, is_large as _,
    large as _, single_failures as _, warnings as _};
use scenarios::audit::Answer::{Fewest as _, Survives as _, Never as _, NotTried as _};
use scenarios::audit::Change::{MinIsr as _, Replicas as _, Unclean as _};
use scenarios::audit::FaultKind::{Stop as _, Kill as _, Power as _, Wipe as _};
use scenarios::audit::Harm::{Writes as _, Leader as _, Loss as _};
use scenarios::audit::Question::{Writes as _, Leader as _, Loss as _, LossOfDisks as _, LossDuringStops as _};
use scenarios::audit::Unit::{Broker as _, Rack as _};
use scenarios::bugs::{BUDGETS as _, BUDGETS_FILE as _, Bug as _, Catalogue as _, FOLDER as _, budget_problems as _,
    card as _, card_problems as _, control as _, draft as _, releases as _, saved as _, scenarios as _, search as _,
    small as _, trial as _};
use scenarios::bugs::card::{Budgets as _, Card as _, Kind as _, Layer as _, Releases as _, Sampling as _, Tier as _};
use scenarios::bugs::card::Kind::{Entry as _, Mutation as _, Accepted as _};
use scenarios::bugs::card::Layer::{Replication as _, Disk as _, Controller as _, Consumer as _, History as _,
    Quorum as _, ZooKeeper as _, Reassign as _, Coordinator as _};
use scenarios::bugs::card::Tier::{A as _, B as _, C as _};
use scenarios::bugs::draft::{Draft as _, Given as _, draft as _, draft_with as _};
use scenarios::bugs::releases::{LONGER as _, Under as _, Verdict as _, named as _, plane as _, presets as _,
    under as _};
use scenarios::bugs::releases::Verdict::{Found as _, Clean as _, Unnamed as _, Missed as _, Other as _};
use scenarios::bugs::saved::{SavedCell as _, SavedTrial as _};
use scenarios::bugs::search::{first_steps as _, search as _};
use scenarios::bugs::small::{Small as _};
use scenarios::bugs::trial::{Checked as _, Controlled as _, Effort as _, Explored as _, Reduction as _, Tried as _,
    Unfinished as _, Watching as _, explored as _, trial as _};
use scenarios::bugs::trial::Reduction::{None as _, Eager as _, First as _};
use scenarios::bugs::trial::Unfinished::{Interrupted as _, Refused as _, Trouble as _};
use scenarios::build::{Built as _, CONSUMER_FAULTS as _, FRESH as _, Refusal as _, Roster as _, Stillness as _,
    altered as _, build as _, build_session as _, client_properties as _, corrected as _, liveness as _, names as _,
    not_applicable as _, properties as _, step_properties as _, uncounted_losses as _};
use scenarios::builtin::{ALL as _, Builtin as _, RECORDINGS as _, Recorded as _, RuleSet as _, find as _,
    recording as _, tour as _};
use scenarios::cause::{Cause as _, Causes as _, Parting as _, causes as _};
use scenarios::cluster::{About as _, After as _, AfterFault as _, AfterViolation as _, Cluster as _, Effect as _,
    Ended as _, Entry as _, Exchange as _, Journal as _, LogFile as _, Moment as _, NotModelled as _, Outage as _,
    ProcessChange as _, RequestKind as _, Responded as _, Saved as _, Watched as _, admin as _, applications as _,
    build as _, film as _, groups as _, outside as _, sentences as _, timed_out as _, typed as _, view as _};
use scenarios::cluster::About::{Act as _, Cluster as _, ControlPlane as _};
use scenarios::cluster::After::{Fault as _, Other as _};
use scenarios::cluster::AfterViolation::{GoOn as _, Stop as _};
use scenarios::cluster::Ended::{Quiet as _, Bound as _, TooLong as _, Violated as _, Restless as _};
use scenarios::cluster::Entry::{Line as _, Label as _};
use scenarios::cluster::ProcessChange::{Start as _, Stop as _, Kill as _, PowerLoss as _, Pause as _, Resume as _,
    Wipe as _};
use scenarios::cluster::RequestKind::{Heartbeat as _, Commit as _, Fetch as _, Other as _};
use scenarios::cluster::admin::{Admin as _, AdminError as _, NOT_MODELLED as _};
use scenarios::cluster::admin::Admin::{CreateTopic as _, CreateOffsetsTopic as _, CreateTransactionsTopic as _,
    AddPartitions as _, DeleteTopic as _, AlterConfigs as _, Elect as _, Reassign as _, DeleteRecords as _};
use scenarios::cluster::applications::{ConsumerChange as _, ConsumerSettings as _, Received as _};
use scenarios::cluster::applications::ConsumerChange::{Close as _, Kill as _, Pause as _, Resume as _};
use scenarios::cluster::build::{Built as _, CONSUMER_FAULTS as _, FRESH as _, Refusal as _, Roster as _, Stillness as _,
    altered as _, build as _, build_session as _, client_properties as _, corrected as _, liveness as _, names as _,
    not_applicable as _, properties as _, step_properties as _, uncounted_losses as _};
use scenarios::cluster::film::{Election as _, Film as _, Gone as _, Group as _, LOGS_MAX as _, Link as _, LogEnd as _,
    NodeState as _, PartitionFilm as _, PartitionState as _, Process as _, RECORDS_MAX as _, Track as _,
    Transaction as _, shortened as _};
use scenarios::cluster::film::Election::{Clean as _, LastKnown as _, Unclean as _};
use scenarios::cluster::film::Process::{Up as _, Starting as _, Stopping as _, Paused as _, Stopped as _, Killed as _,
    PoweredOff as _, Wiped as _, Down as _};
use scenarios::cluster::groups::{ConsumerChange as _, ConsumerSettings as _, Received as _};
use scenarios::cluster::groups::ConsumerChange::{Close as _, Kill as _, Pause as _, Resume as _};
use scenarios::cluster::outside::{BATCH_RECORDS_MAX as _, OFFSETS_TOPIC as _, RECORDS_END as _, RELAY as _,
    TRANSACTIONS_TOPIC as _, TransactionRules as _, is_internal as _, with_relay as _};
use scenarios::cluster::typed::{Entered as _, Lines as _, Machine as _, Shell as _, Shown as _, commands as _,
    terminal as _};
use scenarios::cluster::typed::terminal::{Pause as _, Saved as _, Terminal as _, examples as _, is_quick as _};
use scenarios::cluster::typed::terminal::Pause::{No as _, UntilSettled as _};
use scenarios::cluster::view::{Seen as _, View as _, controlled as _, dialect as _, edition as _, log as _, name as _,
    proposal as _, quorum as _, quorum_status as _, quorum_text as _};
use scenarios::cluster::view::Seen::{ByController as _, ByBroker as _};
use scenarios::cluster::view::proposal::{Wish as _, answering as _, proposal as _, usable as _};
use scenarios::command::{Command as _, Context as _, Input as _, Nodes as _, ProduceResult as _, ReadFile as _,
    Words as _, client as _, files as _, ids as _, inspect as _, is_for_cluster as _, process as _, tools as _};
use scenarios::command::Command::{Tool as _, Process as _, Client as _, Ls as _, Inspect as _, Wait as _};
use scenarios::command::Input::{File as _, Line as _};
use scenarios::command::ProduceResult::{At as _, Error as _, NoAnswer as _};
use scenarios::command::client::{ACTIONS as _, ClientCommand as _, Produce as _, Properties as _};
use scenarios::command::client::ClientCommand::{Produce as _, Consume as _, Join as _, Change as _, Poll as _,
    Jobs as _, Begin as _, Transact as _};
use scenarios::command::files::{Directory as _, LogFile as _, Ls as _, SegmentPath as _};
use scenarios::command::ids::{BrokerId as _, DirectoryId as _, Leader as _, LeaderEpoch as _, NodeId as _,
    NotATopicId as _, Offset as _, PartitionIndex as _, TopicId as _, TopicPartition as _};
use scenarios::command::inspect::{Containers as _, DataFile as _, Inspect as _, Target as _};
use scenarios::command::inspect::DataFile::{LeaderEpochs as _, PartitionMetadata as _, HighWatermarks as _,
    MetaProperties as _};
use scenarios::command::inspect::Target::{Containers as _, File as _, Children as _, Data as _, Version as _};
use scenarios::command::process::{DiskChange as _, FAULTS as _, LinkChange as _, Process as _, ProcessChange as _,
    ProcessCommand as _};
use scenarios::command::process::DiskChange::{Fail as _, Full as _, Stall as _, Resume as _};
use scenarios::command::process::LinkChange::{Cut as _, CutOneWay as _, Heal as _, Reset as _, Slow as _};
use scenarios::command::process::Process::{Node as _, ZooKeeper as _};
use scenarios::command::process::ProcessChange::{Start as _, Stop as _, Kill as _, PowerLoss as _, Pause as _,
    Resume as _, Wipe as _};
use scenarios::command::process::ProcessCommand::{Change as _, Restart as _, PowerAll as _, Disk as _, Link as _,
    Links as _, HealAll as _, Snapshot as _};
use scenarios::command::tools::{Tool as _, ToolCall as _, admin as _, clients as _, flags_of as _, groups as _,
    names as _, nodes as _, values as _};
use scenarios::command::tools::Tool::{Topics as _, Configs as _, LeaderElection as _, ReassignPartitions as _,
    DeleteRecords as _, GetOffsets as _, ConsumerGroups as _, Transactions as _, ConsoleProducer as _,
    ConsoleConsumer as _, VerifiableProducer as _, VerifiableConsumer as _, LogDirs as _, MetadataQuorum as _,
    Features as _, Storage as _, DumpLog as _, Help as _};
use scenarios::command::tools::admin::{Configs as _, DeleteRecords as _, GetOffsets as _, LeaderElection as _,
    Position as _, ReassignPartitions as _, Topics as _};
use scenarios::command::tools::admin::Position::{Start as _, End as _, Newest as _, Time as _};
use scenarios::command::tools::clients::{ClientProperties as _, ConsoleConsumer as _, ConsoleProducer as _, First as _,
    RECORDS_MAX as _, VerifiableConsumer as _, VerifiableProducer as _};
use scenarios::command::tools::clients::First::{At as _, Offset as _};
use scenarios::command::tools::groups::{ConsumerGroups as _, ResetTarget as _, TransactionVerb as _, Transactions as _};
use scenarios::command::tools::groups::TransactionVerb::{List as _, Describe as _, DescribeProducers as _,
    FindHanging as _, Abort as _, ForceTerminate as _};
use scenarios::command::tools::nodes::{DumpLog as _, Features as _, Format as _, LogDirs as _, MetadataQuorum as _,
    QuorumVerb as _, Storage as _, StorageVerb as _};
use scenarios::command::tools::nodes::QuorumVerb::{Describe as _, AddController as _, RemoveController as _};
use scenarios::command::tools::nodes::StorageVerb::{RandomUuid as _, Format as _};
use scenarios::command::tools::values::{FolderMove as _, List as _, PartitionPattern as _, Pattern as _, Plan as _,
    Properties as _, Scope as _};
use scenarios::compare::{Account as _, Counted as _, Difference as _, Plane as _, Row as _, Side as _, Unserved as _,
    acts_apart as _, follow as _, played as _, steps_apart as _, under_preset as _};
use scenarios::compare::Counted::{All as _, Served as _};
use scenarios::compare::Plane::{ZooKeeper as _, Kraft as _, KraftQuorum as _, KraftCombined as _};
use scenarios::conform::{Blueprint as _, Copying as _, Difference as _, FileReport as _, Hints as _, Kind as _,
    Kinds as _, NotModelled as _, NotUnderstood as _, Preset as _, RecordingGuide as _, Report as _,
    SimulatedCluster as _, StateChange as _, Thing as _, ToolOutcome as _, TurnedBack as _, cells as _, conform as _,
    not_modelled as _};
use scenarios::conform::Copying::{Until as _, UpTo as _};
use scenarios::conform::Kind::{Table as _, Tool as _, Answer as _, Change as _, Log as _, Metadata as _, Znode as _,
    Quorum as _, Group as _, Cut as _};
use scenarios::conform::Thing::{Topic as _, Group as _, Node as _, Client as _};
use scenarios::conform::ToolOutcome::{Completed as _, ReassignmentsTimedOut as _, NoController as _, Killed as _};
use scenarios::conform::TurnedBack::{SpeaksWithoutEpochs as _, AnswersWithoutEpoch as _};
use scenarios::encoding::{decode as _, plain as _, ron as _};
use scenarios::expect::{Meeting as _, Verdict as _, meets as _};
use scenarios::expect::Meeting::{AsExpected as _, Unexpected as _, Open as _};
use scenarios::expect::Verdict::{Holds as _, NoneFound as _, Violated as _, Inconclusive as _};
use scenarios::groups::{Assignor as _, Library as _, Protocol as _, Times as _, assignor as _, coordinator as _,
    lag as _, pasted as _};
use scenarios::groups::Assignor::{Range as _, RoundRobin as _, Sticky as _, CooperativeSticky as _, Uniform as _};
use scenarios::groups::Library::{Java as _, Librdkafka as _};
use scenarios::groups::Protocol::{Classic as _, Consumer as _};
use scenarios::groups::assignor::{Assignment as _, Assignor as _, Library as _, Subscriber as _};
use scenarios::groups::assignor::Assignor::{Range as _, RoundRobin as _, Sticky as _, CooperativeSticky as _,
    Uniform as _};
use scenarios::groups::assignor::Library::{Java as _, Librdkafka as _};
use scenarios::groups::coordinator::{Protocol as _, Times as _};
use scenarios::groups::coordinator::Protocol::{Classic as _, Consumer as _};
use scenarios::groups::lag::{Commit as _, Status as _, evaluate as _};
use scenarios::groups::lag::Status::{Ok as _, Warn as _, Stop as _, Stall as _, Rewind as _};
use scenarios::groups::pasted::{Pasted as _, Row as _, Snapshot as _, parse as _, read as _};
use scenarios::ids::{BrokerId as _, DirectoryId as _, Leader as _, LeaderEpoch as _, NodeId as _, NotATopicId as _,
    Offset as _, PartitionIndex as _, TopicId as _, TopicPartition as _};
use scenarios::import::{Files as _, Form as _, Imported as _, Neighbours as _};
use scenarios::import::Form::{Properties as _, Client as _, Environment as _, Dockerfile as _, Script as _, Yaml as _,
    Configs as _, Plan as _};
use scenarios::input::{diagnostic as _, messages as _, numbers as _, outer_fields as _, path as _, quote as _,
    render as _, source as _, spelling as _, text as _, time_span as _, wrap as _};
use scenarios::input::diagnostic::{Diagnostic as _, JsonDiagnostic as _, Kind as _, Mark as _, MarkStyle as _,
    Place as _, Severity as _, SourceLine as _, reason as _};
use scenarios::input::diagnostic::Kind::{Usage as _, Scenario as _, Layout as _, Trace as _, Token as _, Recording as _,
    Replay as _, Lab as _, Io as _, Internal as _};
use scenarios::input::diagnostic::MarkStyle::{Caret as _, Dash as _};
use scenarios::input::diagnostic::Severity::{Error as _, Warning as _};
use scenarios::input::messages::{ACKS_DIFFER as _, ALL as _, ASSIGNMENT_AND_COUNT as _, ASSIGNMENT_EMPTY as _,
    ASSIGNMENT_TWICE as _, ASSIGNMENT_UNEVEN as _, AT_BACKWARDS as _, BATCH_EMPTY as _, BATCH_NONE as _,
    BOUND_NONE as _, BROKERS_NONE as _, BROKER_IS as _, BROKER_UNKNOWN as _, BURST_NONE as _, CLIENT_ID_EMPTY as _,
    CLIENT_NO_PRODUCER as _, CLIENT_TOO_NEW as _, CLIENT_TWICE as _, CLIENT_UNKNOWN as _, CLIENT_WITH_TIME as _,
    CLOCK_OFF as _, COMMA_AFTER as _, COMMA_MISSING as _, CONSUMER_UNKNOWN as _, CONTROLLERS_NONE as _,
    CONTROLLER_UNKNOWN as _, FAULT_WITHOUT_TIME as _, FIELD_MISSING as _, FIELD_TWICE as _, FIELD_UNKNOWN as _,
    FILE_BINARY as _, FILE_EMPTY as _, FILE_IS_TRACE as _, FILE_NOT_UTF8 as _, FILE_TOO_LARGE as _,
    FILE_UNREADABLE as _, FILE_UTF16 as _, GROUP_ID_EMPTY as _, HELP_BROKER_SETTING as _, HELP_CLIENT_SETTING as _,
    HELP_CLIENT_WITH_TIME as _, HELP_COMBINED as _, HELP_CONTROL as _, HELP_FIELDS as _, HELP_INITIAL as _,
    HELP_LIST as _, HELP_MEANT as _, HELP_MEANT_FIELDS as _, HELP_MEANT_LIST as _, HELP_MEANT_ONE_OF as _,
    HELP_MEANWHILE as _, HELP_MEANWHILE_TIME as _, HELP_NAME as _, HELP_NAMES as _, HELP_NEWER as _, HELP_ONE_OF as _,
    HELP_PARENTHESES as _, HELP_RACKS as _, HELP_REPLAY as _, HELP_SAVE_UTF8 as _, HELP_SELECTOR as _, HELP_SIGN as _,
    HELP_STATE_UNPLACED as _, HELP_TIME as _, HELP_TOPIC_NAME as _, HELP_TOPIC_NAMED as _, HELP_WHERE_SCENARIOS as _,
    IDEMPOTENT_ACKS as _, IDEMPOTENT_RETRIES as _, INITIAL_ALONE as _, IN_FLIGHT as _, JOIN_VERSION as _,
    LABEL_EMPTY as _, LABEL_TWICE as _, LISTED_TWICE as _, MEANWHILE_ALONE as _, MEANWHILE_EVENT as _,
    MEANWHILE_TIME as _, MIN_ISR_EQUAL as _, MIN_ISR_LARGER as _, MISMATCH as _, MOVES_NOTHING as _,
    NAME_CHARACTERS as _, NAME_CONTROL as _, NAME_EMPTY as _, NAME_UNKNOWN as _, NODE_BOTH as _, NODE_ID as _,
    NODE_TWICE as _, NODE_UNKNOWN as _, NOTE_ASSIGNMENT as _, NOTE_BROKERS_AT as _, NOTE_BROKER_IS as _,
    NOTE_IDEMPOTENT as _, NOTE_MIN_ISR_EQUAL as _, NOTE_MIN_ISR_LARGER as _, NOTE_MORE as _, NOTE_NOTHING_READ as _,
    NOTE_OPEN as _, NOTE_REPLICATION as _, NOTE_SETTING as _, NOTE_SIGNS as _, NOT_A_COMMAND as _, NO_ASSIGNOR as _,
    NO_ENSEMBLE as _, NO_METADATA_LOG as _, NO_VALUE as _, OPENED_HERE as _, PARENTHESES_MISSING as _,
    PARTITIONS_NONE as _, PARTITIONS_NO_INCREASE as _, PARTITION_UNKNOWN as _, PRESET_NEEDS as _, PROPERTY_IGNORED as _,
    PROPERTY_NOT_CHECKED as _, PROPERTY_OMITTED as _, PROPERTY_REFUSED as _, RACK_UNKNOWN as _,
    RACK_WITHOUT_SELECTOR as _, REASON_EMPTY as _, REPLICATION_NONE as _, REPLICATION_TOO_LARGE as _, ROWS_WRONG as _,
    SAME_NODE as _, SETTINGS_NO_START as _, SETTING_IGNORED as _, SETTING_NOT_IN_RELEASE as _,
    SETTING_NOT_MODELLED as _, SETTING_NOT_NODE as _, SETTING_NOT_TOPIC as _, SETTING_TWICE as _, SETTING_VALUE as _,
    SIGN_LOOKALIKE as _, STATE_COLD as _, STATE_DOWN as _, STATE_LEADER as _, STATE_NO_TOPICS as _, STATE_REPLICA as _,
    STATE_UNPLACED as _, SWITCH_VALUE as _, TIME_WRONG as _, TOO_DEEP as _, TOO_MANY as _, TOPIC_NAME as _,
    TOPIC_NONE as _, TOPIC_TWICE as _, TOPIC_UNKNOWN as _, TRAILING as _, TRANSACTION_EMPTY as _, UNCLOSED as _,
    UNCLOSED_COMMENT as _, UNCLOSED_TEXT as _, UNREADABLE as _, VALUE_OUT_OF_BOUNDS as _, VALUE_WRONG as _,
    VARIANT_UNKNOWN as _, VERSION_UNKNOWN as _, VOTERS_LISTED as _};
use scenarios::input::numbers::{counted as _, grouped as _, seconds as _};
use scenarios::input::path::{Path as _, Segment as _};
use scenarios::input::path::Segment::{Field as _, Index as _, Key as _};
use scenarios::input::quote::{quoted as _};
use scenarios::input::render::{Color as _, render_all as _};
use scenarios::input::render::Color::{Plain as _, Ansi as _};
use scenarios::input::source::{Source as _};
use scenarios::input::spelling::{Listing as _, UnknownName as _, did_you_mean as _, listed as _, unknown_name as _};
use scenarios::input::spelling::Listing::{Command as _, Here as _};
use scenarios::input::text::{Message as _, Text as _, fill as _, placeholders as _};
use scenarios::input::text::Text::{Plain as _, Keyed as _};
use scenarios::input::time_span::{TimeSpan as _, TimeSpanError as _};
use scenarios::input::time_span::TimeSpanError::{NoNumber as _, NoUnit as _, UnknownUnit as _, TooFine as _,
    TooLong as _};
use scenarios::input::wrap::{columns as _, lines as _};
use scenarios::lab::{ALL as _, Cell as _, CellDifference as _, Choosable as _, Claim as _, Found as _, Lab as _,
    LabReport as _, Level as _, OnShelf as _, Playing as _, Plays as _, Question as _, See as _, Step as _, Style as _,
    Unplayable as _, Words as _, begin as _, cells as _, check as _, differences as _, find as _};
use scenarios::lab::Level::{FirstSteps as _, Operator as _, Protocol as _};
use scenarios::lab::Question::{Cell as _, Choice as _, Number as _, Set as _, Order as _};
use scenarios::lab::See::{Describe as _, Broker as _, Partitions as _, Logs as _, Events as _, Quorum as _, Group as _,
    Missing as _, Commits as _};
use scenarios::lab::Style::{Table as _, Columns as _, Events as _};
use scenarios::losses::{Loss as _, LostRecord as _, State as _, gone as _, names as _};
use scenarios::losses::State::{Gone as _, Unreadable as _};
use scenarios::plan::{Layout as _, Partition as _, recover as _, restart as _};
use scenarios::plan::recover::{Case as _, Ended as _, Leaderless as _, Recovery as _, Start as _, recover as _};
use scenarios::plan::recover::Ended::{Clean as _, Crash as _};
use scenarios::plan::restart::{Advice as _, Change as _, Plan as _, Proof as _, Reason as _, Request as _, Round as _,
    defects as _, fewest_in_sync as _, plan as _, prove as _};
use scenarios::plan::restart::Change::{BringBack as _, AddReplicas as _};
use scenarios::plan::restart::Reason::{First as _, OutOfSync as _, Partition as _, Quorum as _, Controller as _,
    Rack as _, Size as _};
use scenarios::play::{About as _, AfterFault as _, AfterViolation as _, ClientLog as _, Ended as _, Entry as _,
    FailingPlay as _, Options as _, Outage as _, Played as _, Removable as _, Script as _, Show as _, Table as _,
    Until as _, Watched as _, event_lines as _, has_word as _, play as _, play_and as _, table as _};
use scenarios::play::About::{Act as _, Cluster as _, ControlPlane as _};
use scenarios::play::AfterViolation::{GoOn as _, Stop as _};
use scenarios::play::Ended::{Quiet as _, Bound as _, TooLong as _, Violated as _, Restless as _};
use scenarios::play::Entry::{Line as _, Label as _};
use scenarios::play::Removable::{Faults as _, All as _};
use scenarios::play::Table::{Describe as _, Logs as _, Quorum as _, Groups as _};
use scenarios::play::Until::{Quiet as _, Time as _, Step as _};
use scenarios::player::{About as _, AfterFault as _, AfterViolation as _, ClientLog as _, Ended as _, Entry as _,
    FailingPlay as _, Options as _, Outage as _, Played as _, Removable as _, Script as _, Show as _, Table as _,
    Until as _, Watched as _, event_lines as _, has_word as _, play as _, play_and as _, table as _};
use scenarios::player::About::{Act as _, Cluster as _, ControlPlane as _};
use scenarios::player::AfterViolation::{GoOn as _, Stop as _};
use scenarios::player::Ended::{Quiet as _, Bound as _, TooLong as _, Violated as _, Restless as _};
use scenarios::player::Entry::{Line as _, Label as _};
use scenarios::player::Removable::{Faults as _, All as _};
use scenarios::player::Table::{Describe as _, Logs as _, Quorum as _, Groups as _};
use scenarios::player::Until::{Quiet as _, Time as _, Step as _};
use scenarios::recording::{Acks as _, Answer as _, Batch as _, BatchKind as _, Block as _, Checkpoint as _,
    ClientRun as _, Command as _, Content as _, Disk as _, EpochEntry as _, Exit as _, Fields as _, Head as _,
    Input as _, Isolation as _, Leader as _, LeaderEpoch as _, LogRecord as _, MetadataRecord as _, Micros as _,
    Mode as _, NodeId as _, Observed as _, Offset as _, Part as _, PartitionState as _, Problem as _, Process as _,
    ProduceResult as _, RecordKey as _, Recording as _, RecordingError as _, ToolRun as _, TopicPartition as _,
    Version as _, expand as _, shorten as _};
use scenarios::recording::Acks::{None as _, Leader as _, All as _};
use scenarios::recording::Answer::{At as _, Error as _, NoAnswer as _};
use scenarios::recording::BatchKind::{Plain as _, Transactional as _, Control as _};
use scenarios::recording::Checkpoint::{ReplicationOffset as _, RecoveryPoint as _, LogStartOffset as _,
    CleanerOffset as _};
use scenarios::recording::Content::{Process as _, Relabel as _, End as _, Command as _, Client as _, Observed as _,
    Disk as _, LogLine as _, Remark as _, Unparsed as _};
use scenarios::recording::Disk::{Checkpoint as _, LeaderEpochs as _, Log as _, Files as _, QuorumState as _,
    Metadata as _, Znode as _, Assignment as _, Read as _, Committed as _, Placement as _};
use scenarios::recording::Exit::{Status as _, Timeout as _};
use scenarios::recording::Input::{File as _, Line as _};
use scenarios::recording::Isolation::{ReadUncommitted as _, ReadCommitted as _};
use scenarios::recording::LogRecord::{Data as _, Marker as _};
use scenarios::recording::Mode::{Kraft as _, Combined as _, Zk as _};
use scenarios::recording::Observed::{Change as _, Member as _, Ended as _, StillRuns as _, Controller as _};
use scenarios::recording::Part::{Whole as _, Sent as _, Answered as _};
use scenarios::recording::Problem::{NotARecording as _, NoTime as _, TimeGoesBack as _, OutputWithoutCommand as _,
    NoEnd as _, AfterEnd as _};
use scenarios::recording::Process::{Node as _, ZooKeeper as _};
use scenarios::recording::ProduceResult::{At as _, Error as _, NoAnswer as _};
use scenarios::recording::RecordKey::{Partition as _, Topic as _, Broker as _, Feature as _, Other as _};
use scenarios::scenario::{CONSUMER_FAULTS as _, PROBLEMS_MAX as _, config_value as _, diagnostic as _, event as _,
    event_list as _, gaps as _, load as _, messages as _, names as _, path as _, render as _, ron_options as _,
    room as _, schema as _, settings as _, shell as _, source as _, start_state as _, text as _, time_span as _,
    validate as _};
use scenarios::scenario::config_value::{ConfigValue as _};
use scenarios::scenario::config_value::ConfigValue::{Int as _, Bool as _, Text as _};
use scenarios::scenario::diagnostic::{Diagnostic as _, JsonDiagnostic as _, Kind as _, Mark as _, MarkStyle as _,
    Place as _, Severity as _, SourceLine as _, reason as _};
use scenarios::scenario::diagnostic::Kind::{Usage as _, Scenario as _, Layout as _, Trace as _, Token as _,
    Recording as _, Replay as _, Lab as _, Io as _, Internal as _};
use scenarios::scenario::diagnostic::MarkStyle::{Caret as _, Dash as _};
use scenarios::scenario::diagnostic::Severity::{Error as _, Warning as _};
use scenarios::scenario::event::{AdminCommand as _, ConsumerChange as _, Disk as _, ElectionKind as _, Event as _,
    Isolation as _, Moves as _, StopKind as _, Transacting as _};
use scenarios::scenario::event::AdminCommand::{Elect as _, AlterConfig as _, CreateTopic as _, Reassign as _,
    CancelReassignment as _, AddPartitions as _, DeleteTopic as _, DeleteRecords as _, AddController as _,
    RemoveController as _};
use scenarios::scenario::event::ConsumerChange::{Close as _, Kill as _, Pause as _, Resume as _};
use scenarios::scenario::event::Disk::{Kept as _, Wiped as _, OtherCluster as _};
use scenarios::scenario::event::ElectionKind::{Preferred as _, Unclean as _};
use scenarios::scenario::event::Event::{Stop as _, Start as _, Pause as _, Resume as _, Cut as _, CutOneWay as _,
    Heal as _, Reset as _, SlowLink as _, Settle as _, Wait as _, Label as _, Elect as _, AlterConfig as _,
    AlterBrokerConfig as _, DescribeBrokerConfig as _, CreateTopic as _, DescribeConfig as _, ProposeReassignment as _,
    Reassign as _, VerifyReassignment as _, CancelReassignment as _, ListReassignments as _, AddPartitions as _,
    DeleteTopic as _, DeleteRecords as _, AddController as _, RemoveController as _, Produce as _, ProduceBatch as _,
    Consume as _, ChangeConsumer as _, Transaction as _, Run as _, PowerAll as _, StopZooKeeper as _,
    StartZooKeeper as _, Snapshot as _, DirFail as _, FullDisk as _, SlowDisk as _};
use scenarios::scenario::event::Isolation::{ReadUncommitted as _, ReadCommitted as _};
use scenarios::scenario::event::StopKind::{Clean as _, Kill as _, PowerLoss as _};
use scenarios::scenario::event::Transacting::{Init as _, Write as _, Offset as _, Commit as _, Abort as _};
use scenarios::scenario::event_list::{EVENTS as _};
use scenarios::scenario::gaps::{Gaps as _};
use scenarios::scenario::load::{FILE_BYTES_MAX as _, Loaded as _, check as _, event_to_ron as _, load as _,
    load_file as _, placed as _, to_ron as _};
use scenarios::scenario::messages::{ACKS_DIFFER as _, ALL as _, ASSIGNMENT_AND_COUNT as _, ASSIGNMENT_EMPTY as _,
    ASSIGNMENT_TWICE as _, ASSIGNMENT_UNEVEN as _, AT_BACKWARDS as _, BATCH_EMPTY as _, BATCH_NONE as _,
    BOUND_NONE as _, BROKERS_NONE as _, BROKER_IS as _, BROKER_UNKNOWN as _, BURST_NONE as _, CLIENT_ID_EMPTY as _,
    CLIENT_NO_PRODUCER as _, CLIENT_TOO_NEW as _, CLIENT_TWICE as _, CLIENT_UNKNOWN as _, CLIENT_WITH_TIME as _,
    CLOCK_OFF as _, COMMA_AFTER as _, COMMA_MISSING as _, CONSUMER_UNKNOWN as _, CONTROLLERS_NONE as _,
    CONTROLLER_UNKNOWN as _, FAULT_WITHOUT_TIME as _, FIELD_MISSING as _, FIELD_TWICE as _, FIELD_UNKNOWN as _,
    FILE_BINARY as _, FILE_EMPTY as _, FILE_IS_TRACE as _, FILE_NOT_UTF8 as _, FILE_TOO_LARGE as _,
    FILE_UNREADABLE as _, FILE_UTF16 as _, GROUP_ID_EMPTY as _, HELP_BROKER_SETTING as _, HELP_CLIENT_SETTING as _,
    HELP_CLIENT_WITH_TIME as _, HELP_COMBINED as _, HELP_CONTROL as _, HELP_FIELDS as _, HELP_INITIAL as _,
    HELP_LIST as _, HELP_MEANT as _, HELP_MEANT_FIELDS as _, HELP_MEANT_LIST as _, HELP_MEANT_ONE_OF as _,
    HELP_MEANWHILE as _, HELP_MEANWHILE_TIME as _, HELP_NAME as _, HELP_NAMES as _, HELP_NEWER as _, HELP_ONE_OF as _,
    HELP_PARENTHESES as _, HELP_RACKS as _, HELP_REPLAY as _, HELP_SAVE_UTF8 as _, HELP_SELECTOR as _, HELP_SIGN as _,
    HELP_STATE_UNPLACED as _, HELP_TIME as _, HELP_TOPIC_NAME as _, HELP_TOPIC_NAMED as _, HELP_WHERE_SCENARIOS as _,
    IDEMPOTENT_ACKS as _, IDEMPOTENT_RETRIES as _, INITIAL_ALONE as _, IN_FLIGHT as _, JOIN_VERSION as _,
    LABEL_EMPTY as _, LABEL_TWICE as _, LISTED_TWICE as _, MEANWHILE_ALONE as _, MEANWHILE_EVENT as _,
    MEANWHILE_TIME as _, MIN_ISR_EQUAL as _, MIN_ISR_LARGER as _, MISMATCH as _, MOVES_NOTHING as _,
    NAME_CHARACTERS as _, NAME_CONTROL as _, NAME_EMPTY as _, NAME_UNKNOWN as _, NODE_BOTH as _, NODE_ID as _,
    NODE_TWICE as _, NODE_UNKNOWN as _, NOTE_ASSIGNMENT as _, NOTE_BROKERS_AT as _, NOTE_BROKER_IS as _,
    NOTE_IDEMPOTENT as _, NOTE_MIN_ISR_EQUAL as _, NOTE_MIN_ISR_LARGER as _, NOTE_MORE as _, NOTE_NOTHING_READ as _,
    NOTE_OPEN as _, NOTE_REPLICATION as _, NOTE_SETTING as _, NOTE_SIGNS as _, NOT_A_COMMAND as _, NO_ASSIGNOR as _,
    NO_ENSEMBLE as _, NO_METADATA_LOG as _, NO_VALUE as _, OPENED_HERE as _, PARENTHESES_MISSING as _,
    PARTITIONS_NONE as _, PARTITIONS_NO_INCREASE as _, PARTITION_UNKNOWN as _, PRESET_NEEDS as _, PROPERTY_IGNORED as _,
    PROPERTY_NOT_CHECKED as _, PROPERTY_OMITTED as _, PROPERTY_REFUSED as _, RACK_UNKNOWN as _,
    RACK_WITHOUT_SELECTOR as _, REASON_EMPTY as _, REPLICATION_NONE as _, REPLICATION_TOO_LARGE as _, ROWS_WRONG as _,
    SAME_NODE as _, SETTINGS_NO_START as _, SETTING_IGNORED as _, SETTING_NOT_IN_RELEASE as _,
    SETTING_NOT_MODELLED as _, SETTING_NOT_NODE as _, SETTING_NOT_TOPIC as _, SETTING_TWICE as _, SETTING_VALUE as _,
    SIGN_LOOKALIKE as _, STATE_COLD as _, STATE_DOWN as _, STATE_LEADER as _, STATE_NO_TOPICS as _, STATE_REPLICA as _,
    STATE_UNPLACED as _, SWITCH_VALUE as _, TIME_WRONG as _, TOO_DEEP as _, TOO_MANY as _, TOPIC_NAME as _,
    TOPIC_NONE as _, TOPIC_TWICE as _, TOPIC_UNKNOWN as _, TRAILING as _, TRANSACTION_EMPTY as _, UNCLOSED as _,
    UNCLOSED_COMMENT as _, UNCLOSED_TEXT as _, UNREADABLE as _, VALUE_OUT_OF_BOUNDS as _, VALUE_WRONG as _,
    VARIANT_UNKNOWN as _, VERSION_UNKNOWN as _, VOTERS_LISTED as _};
use scenarios::scenario::names::{Listing as _, Names as _, SwitchName as _, UnknownName as _, did_you_mean as _,
    listed as _, switch_value as _, unknown_name as _};
use scenarios::scenario::names::Listing::{Command as _, Here as _};
use scenarios::scenario::path::{Path as _, Segment as _};
use scenarios::scenario::path::Segment::{Field as _, Index as _, Key as _};
use scenarios::scenario::render::{Color as _, render_all as _};
use scenarios::scenario::render::Color::{Plain as _, Ansi as _};
use scenarios::scenario::room::{Room as _};
use scenarios::scenario::room::Room::{Topic as _, Partitions as _, Replicas as _, Producer as _, KafkaProducer as _,
    Broker as _};
use scenarios::scenario::schema::{About as _, Acks as _, Bounds as _, Client as _, Clock as _, Control as _,
    Expectation as _, FORMAT_VERSION as _, Faults as _, IN_FLIGHT_MAX as _, MemberStop as _, NEWEST_PRESET as _,
    NodeId as _, Omission as _, PartitionIndex as _, Protocol as _, Reset as _, Scenario as _, Source as _, Start as _,
    Topic as _, TransactionEnd as _, Wants as _};
use scenarios::scenario::schema::Acks::{All as _, One as _, None as _};
use scenarios::scenario::schema::Client::{Producer as _, Consumer as _, Group as _, Member as _, Idempotent as _,
    Transactional as _, KafkaProducer as _};
use scenarios::scenario::schema::Clock::{On as _, Off as _};
use scenarios::scenario::schema::Control::{Kraft as _, KraftCombined as _, ZooKeeper as _};
use scenarios::scenario::schema::Expectation::{Holds as _, Violates as _, Any as _};
use scenarios::scenario::schema::MemberStop::{Exit as _, Hang as _};
use scenarios::scenario::schema::Protocol::{Zab as _};
use scenarios::scenario::schema::Reset::{Earliest as _, Latest as _, None as _};
use scenarios::scenario::schema::Start::{Settled as _, Cold as _};
use scenarios::scenario::schema::TransactionEnd::{Commit as _, Abort as _};
use scenarios::scenario::schema::Wants::{Records as _, EndOffset as _};
use scenarios::scenario::settings::{Defaults as _, RACK_AWARE as _, Release as _, SELECTOR as _, SETTINGS as _,
    Scope as _, Setting as _, Support as _, Unit as _, client_setting as _, node_setting as _, topic_setting as _};
use scenarios::scenario::settings::Defaults::{Same as _, ZooKeeper as _, Kraft as _, Each as _};
use scenarios::scenario::settings::Release::{Zk23 as _, Zk25 as _, Zk39 as _, Kraft38 as _, Kraft39 as _, Kraft43 as _,
    Kraft44 as _};
use scenarios::scenario::settings::Scope::{Topic as _, Node as _, Producer as _, Consumer as _};
use scenarios::scenario::settings::Support::{Modelled as _, Ignored as _, NotModelled as _};
use scenarios::scenario::settings::Unit::{Millis as _, Seconds as _, Minutes as _, Hours as _, Bytes as _, Count as _,
    Percent as _, Flag as _, Ratio as _, Word as _, Text as _};
use scenarios::scenario::shell::{quoted as _};
use scenarios::scenario::source::{Source as _};
use scenarios::scenario::start_state::{PartitionStart as _, StartState as _};
use scenarios::scenario::text::{Message as _, Text as _, fill as _, placeholders as _};
use scenarios::scenario::text::Text::{Plain as _, Keyed as _};
use scenarios::scenario::time_span::{TimeSpan as _, TimeSpanError as _};
use scenarios::scenario::time_span::TimeSpanError::{NoNumber as _, NoUnit as _, UnknownUnit as _, TooFine as _,
    TooLong as _};
use scenarios::scenario::validate::{BROKERS_MAX as _, CONTROLLERS_MAX as _, ELEMENTS_MAX as _, EVENTS_MAX as _,
    Finding as _, PARTITIONS_MAX as _, Point as _, RECORDS_MAX as _, REPLICAS_MAX as _, validate as _};
use scenarios::scenario::validate::Point::{Value as _, Key as _};
use scenarios::segments::{BATCH_BYTES as _, Bounds as _, Cleaned as _, Intervals as _, LogFiles as _, LogSettings as _,
    MARKER as _, Needs as _, NewStart as _, Segment as _, Standing as _, StoredBatch as _, StoredRecord as _, Task as _,
    Upkeep as _, WHOLE as _, record_bytes as _};
use scenarios::segments::Cleaned::{StartsAt as _, Removed as _};
use scenarios::segments::Task::{Compaction as _, Retention as _};
use scenarios::shell::{Entered as _, Lines as _, Machine as _, Shell as _, Shown as _, commands as _, terminal as _};
use scenarios::shell::terminal::{Pause as _, Saved as _, Terminal as _, examples as _, is_quick as _};
use scenarios::shell::terminal::Pause::{No as _, UntilSettled as _};
use scenarios::testing::{Failed as _, Finding as _, Folder as _, Passed as _, Shrinking as _, Subject as _, Unfit as _,
    Unusable as _, Why as _, check_seeds as _, check_trace as _, replay_all as _, replay_folder as _, try_seeds as _};
use scenarios::testing::Shrinking::{From as _, Whole as _};
use scenarios::testing::Why::{Unusable as _, Violated as _, NotFound as _, Hollow as _};
use scenarios::tools::{BrokerId as _, ControlPlane as _, Dialect as _, DirectoryId as _, Edition as _, LeaderEpoch as _,
    Offset as _, PartitionId as _, PartitionIndex as _, Release as _, ToolOutput as _, TopicId as _,
    TopicPartition as _, configs as _, describe as _, dump_log as _, edition as _, election as _, features as _,
    files as _, group_offsets as _, groups as _, ids as _, java_hash as _, log_dirs as _, logs as _, output as _,
    partitioner as _, pasted as _, quorum as _, reassign as _, records as _, storage as _, topics as _,
    transactions as _, usage as _, verifiable as _, view as _};
use scenarios::tools::ControlPlane::{ZooKeeper as _, Kraft as _};
use scenarios::tools::Dialect::{Zk2_5 as _, Zk3_9 as _, Kraft3_7 as _, Kraft3_9 as _, Kraft4_3 as _};
use scenarios::tools::Edition::{Zk2_5 as _, Zk2_8 as _, Zk3_9 as _, Kraft3_3 as _, Kraft3_4 as _, Kraft3_5 as _,
    Kraft3_6 as _, Kraft3_7 as _, Kraft3_8 as _, Kraft3_9 as _, Kraft4_0 as _, Kraft4_1 as _, Kraft4_2 as _,
    Kraft4_3 as _, Kraft4_4 as _};
use scenarios::tools::Release::{V2_5 as _, V2_8 as _, V3_3 as _, V3_4 as _, V3_5 as _, V3_6 as _, V3_7 as _, V3_8 as _,
    V3_9 as _, V4_0 as _, V4_1 as _, V4_2 as _, V4_3 as _, V4_4 as _};
use scenarios::tools::configs::{ConfigRefusal as _, ConfigSource as _, DescribedConfig as _, Entity as _, Given as _,
    Listing as _, Move as _, Refusal as _, Settings as _, Synonym as _, alter as _, broker_default as _, describe as _,
    is_dynamic as _, is_topic_setting as _, type_number as _, unknown_broker as _, unknown_topic as _};
use scenarios::tools::configs::ConfigRefusal::{UnknownTopicConfig as _, NotSet as _, Rejected as _};
use scenarios::tools::configs::ConfigSource::{DynamicTopicConfig as _, DynamicBrokerConfig as _,
    DynamicDefaultBrokerConfig as _, StaticBrokerConfig as _, DefaultConfig as _};
use scenarios::tools::configs::Entity::{Topic as _, Broker as _, BrokerDefault as _};
use scenarios::tools::configs::Listing::{Dynamic as _, All as _};
use scenarios::tools::describe::{Filter as _, config_order as _, describe as _};
use scenarios::tools::describe::Filter::{None as _, UnderReplicated as _, Unavailable as _, UnderMinIsr as _,
    AtMinIsr as _};
use scenarios::tools::dump_log::{Index as _, TIME as _, dump as _, dump_index as _, without_horizons as _};
use scenarios::tools::dump_log::Index::{Offsets as _, Times as _};
use scenarios::tools::edition::{ControlPlane as _, Dialect as _, Edition as _, Release as _};
use scenarios::tools::edition::ControlPlane::{ZooKeeper as _, Kraft as _};
use scenarios::tools::edition::Dialect::{Zk2_5 as _, Zk3_9 as _, Kraft3_7 as _, Kraft3_9 as _, Kraft4_3 as _};
use scenarios::tools::edition::Edition::{Zk2_5 as _, Zk2_8 as _, Zk3_9 as _, Kraft3_3 as _, Kraft3_4 as _,
    Kraft3_5 as _, Kraft3_6 as _, Kraft3_7 as _, Kraft3_8 as _, Kraft3_9 as _, Kraft4_0 as _, Kraft4_1 as _,
    Kraft4_2 as _, Kraft4_3 as _, Kraft4_4 as _};
use scenarios::tools::edition::Release::{V2_5 as _, V2_8 as _, V3_3 as _, V3_4 as _, V3_5 as _, V3_6 as _, V3_7 as _,
    V3_8 as _, V3_9 as _, V4_0 as _, V4_1 as _, V4_2 as _, V4_3 as _, V4_4 as _};
use scenarios::tools::election::{Answer as _, ElectionResult as _, ElectionType as _, Scope as _, leader_election as _,
    timed_out as _};
use scenarios::tools::election::ElectionResult::{Elected as _, NotNeeded as _, NotAvailable as _, UnknownTopic as _,
    UnknownPartition as _};
use scenarios::tools::election::ElectionType::{Preferred as _, Unclean as _};
use scenarios::tools::election::Scope::{AllTopicPartitions as _, Named as _};
use scenarios::tools::features::{Feature as _, METADATA_VERSION as _, bootstrap_levels as _, describe as _,
    metadata_version_name as _, supported_features as _};
use scenarios::tools::files::{File as _, Listed as _, list as _};
use scenarios::tools::group_offsets::{DeletedOffset as _, GroupOffsets as _, Undeletable as _, Undeleted as _,
    Unreset as _, adjusted as _, export as _, falls_back as _, groups_deleted as _, in_admin_order as _,
    in_tool_order as _, not_inactive as _, not_planned as _, not_reset as _, offsets_deleted as _, reset as _,
    reset_unsaid as _};
use scenarios::tools::group_offsets::Undeletable::{UnknownGroup as _, UnknownPartition as _, Subscribed as _};
use scenarios::tools::group_offsets::Undeleted::{NotEmpty as _, NotFound as _};
use scenarios::tools::group_offsets::Unreset::{NoTarget as _, NoScope as _, NotCommitted as _, DateWithoutTime as _,
    Date as _, Duration as _, File as _, UnknownTopic as _, UnknownPartitions as _, Leaderless as _};
use scenarios::tools::groups::{GroupState as _, GroupTable as _, GroupView as _, MemberView as _, Progress as _,
    Undeleted as _, adjusted as _, describe as _, describe_all as _, list as _, reset_unsaid as _,
    without_coordinator as _};
use scenarios::tools::groups::GroupState::{Empty as _, PreparingRebalance as _, CompletingRebalance as _,
    Assigning as _, Reconciling as _, Stable as _};
use scenarios::tools::groups::GroupTable::{Offsets as _, OffsetsWithEpochs as _, Members as _, Assignments as _,
    State as _, Epochs as _};
use scenarios::tools::groups::Undeleted::{NotEmpty as _, NotFound as _};
use scenarios::tools::ids::{BrokerId as _, DirectoryId as _, Leader as _, LeaderEpoch as _, NodeId as _,
    NotATopicId as _, Offset as _, PartitionIndex as _, TopicId as _, TopicPartition as _};
use scenarios::tools::java_hash::{InitialTable as _, IsrChange as _, IsrSet as _, bucket as _, hash_map_order as _,
    propose_isr_order as _, scala_map_order as _, string_hash as _, topic_partition_hash as _};
use scenarios::tools::java_hash::InitialTable::{Default as _, SizedFor as _};
use scenarios::tools::java_hash::IsrChange::{Expand as _, Shrink as _};
use scenarios::tools::java_hash::IsrSet::{Immutable as _, Mutable as _};
use scenarios::tools::log_dirs::{Directory as _, ReplicaSize as _, describe as _, moved as _, not_moved as _,
    unknown_brokers as _};
use scenarios::tools::logs::{LogRecord as _, PartitionLogs as _, ReplicaLog as _, Role as _, logs as _};
use scenarios::tools::logs::Role::{Leader as _, Follower as _, Stopped as _};
use scenarios::tools::output::{ToolOutput as _};
use scenarios::tools::partitioner::{murmur2 as _, partition_of_key as _};
use scenarios::tools::pasted::{Fault as _, Pasted as _, PastedTopic as _, Table as _, TopicHead as _, UnreadLine as _,
    cells as _, differences as _, has_table as _, has_topics as _, parse as _};
use scenarios::tools::pasted::Fault::{Unreadable as _, Incomplete as _};
use scenarios::tools::pasted::Table::{Topics as _, Logs as _, Quorum as _};
use scenarios::tools::quorum::{FetchTimes as _, Member as _, Quorum as _, Unchanged as _, VoterChange as _};
use scenarios::tools::quorum::Unchanged::{Duplicate as _, NotFound as _};
use scenarios::tools::quorum::VoterChange::{Add as _, Remove as _};
use scenarios::tools::reassign::{FolderOf as _, Limits as _, Progress as _, Row as _, Throttles as _, cancel as _,
    cancel_and_clear as _, execute as _, existing as _, generate as _, limited as _, list as _, not_cancelled as _,
    too_few_brokers as _, unknown_broker as _, unknown_topic as _, verify as _};
use scenarios::tools::reassign::Throttles::{Clear as _, Preserve as _};
use scenarios::tools::records::{Deleted as _, RecordForm as _, consumer_timeout as _, delete_records as _,
    not_sent as _, produce_exception as _, protocol_notice as _, renamed_flags as _, unknown_topic as _};
use scenarios::tools::records::Deleted::{LowWatermark as _, Refused as _, CompactedTopic as _};
use scenarios::tools::storage::{AlreadyFormatted as _, DirectoryKind as _, DirectoryState as _, LogDirectory as _,
    format as _, inconsistent_cluster_id as _};
use scenarios::tools::storage::AlreadyFormatted::{Refuse as _, Ignore as _};
use scenarios::tools::storage::DirectoryKind::{Metadata as _, Data as _, DynamicVoter as _, DynamicObserver as _};
use scenarios::tools::storage::DirectoryState::{Empty as _, Formatted as _};
use scenarios::tools::topics::{AdminCall as _, Failure as _, Refusal as _, Timeout as _, TopicRefusal as _, Waited as _,
    change as _, connection_warning as _, create as _, describe_unknown as _, failed as _, list as _,
    not_an_increase as _};
use scenarios::tools::topics::AdminCall::{CreateTopics as _, CreatePartitions as _, DeleteTopics as _, ListTopics as _,
    DescribeTopics as _, DescribeConfigs as _, ListPartitionReassignments as _};
use scenarios::tools::topics::Failure::{Refused as _, TimedOut as _};
use scenarios::tools::topics::TopicRefusal::{AlreadyExists as _, Collides as _, TooFewBrokers as _,
    AllBrokersFenced as _, AllReplicasDown as _, ReplicationFactorOutOfRange as _, NoPartitions as _, WrongSetting as _,
    NotAnIncrease as _, ReassignmentInProgress as _, DoesNotExist as _};
use scenarios::tools::topics::Waited::{ForAnswer as _, ToSend as _, ForNode as _};
use scenarios::tools::transactions::{Answer as _, Described as _, Hanging as _, Listed as _, Outcome as _,
    ProducerState as _, TransactionState as _, TxnResult as _, describe as _, describe_producers as _, hanging as _,
    list as _, nothing_to_abort as _, unknown as _, unscoped as _};
use scenarios::tools::transactions::Answer::{Done as _, Fenced as _, TimedOut as _, NoTransaction as _, Unfinished as _,
    Unknown as _, MustAbort as _, InvalidTimeout as _, InTransaction as _, OtherResult as _};
use scenarios::tools::transactions::TransactionState::{Empty as _, Ongoing as _, Prepared as _, Complete as _};
use scenarios::tools::transactions::TxnResult::{Commit as _, Abort as _};
use scenarios::tools::usage::{CONSUMER_GROUPS as _, misused as _};
use scenarios::tools::verifiable::{Events as _, Exception as _, Record as _};
use scenarios::tools::view::{ConfigEntry as _, MIN_INSYNC_REPLICAS as _, PartitionView as _, Reassignment as _,
    TopicView as _, config_order as _};
use scenarios::trace::{BUILD as _, Difference as _, Divergence as _, FORMAT_VERSION as _, Header as _, Parting as _,
    RULES_REVISION as _, Reach as _, Replay as _, Replayed as _, Run as _, Stepped as _, TraceFile as _, TraceStep as _,
    Violated as _, what as _, what_is_spent as _, write_whole as _};
use scenarios::trace::Difference::{NotPossible as _, OtherChoices as _, OtherEffects as _, OtherMessage as _};
use scenarios::trace::Parting::{Step as _, Verdict as _};
use scenarios::view::{Seen as _, View as _, controlled as _, dialect as _, edition as _, log as _, name as _,
    proposal as _, quorum as _, quorum_status as _, quorum_text as _};
use scenarios::view::Seen::{ByController as _, ByBroker as _};
use scenarios::view::proposal::{Wish as _, answering as _, proposal as _, usable as _};
use scenarios::whence::{Cause as _, Explained as _, explain as _, whence as _, words as _};
use scenarios::whence::Cause::{Stop as _, Start as _, ElectPreferred as _, ElectUnclean as _, Reassign as _};
use scenarios::whole_file::{write as _};
