//! All messages about scenarios, by id. A second language is a second column of this table.

use crate::input::text::Message;

/// Declares the messages and a list of all of them.
macro_rules! messages {
    ($($name:ident $id:literal $en:literal;)*) => {
        $(#[doc = $en] pub static $name: Message = Message { id: $id, en: $en };)*

        /// All messages.
        pub static ALL: &[&Message] = &[$(&$name),*];
    };
}

messages! {
    // Reading the file.
    FILE_TOO_LARGE "file-too-large" "the file is larger than 1 MiB";
    FILE_UNREADABLE "file-unreadable" "cannot read {file}: {why}";
    FILE_EMPTY "file-empty" "there is no scenario in this file";
    FILE_BINARY "file-binary" "this is a binary file, not a text";
    FILE_IS_TRACE "file-is-trace" "this is a trace, not a scenario";
    HELP_REPLAY "help-replay" "`sim replay {file}` runs it again";
    FILE_UTF16 "file-utf16" "a character of this UTF-16 text is broken";
    FILE_NOT_UTF8 "file-not-utf8" "the byte {byte} is not UTF-8 text";
    HELP_SAVE_UTF8 "help-save-utf8" "save the file as UTF-8";
    SIGN_LOOKALIKE "sign-lookalike" "`{sign}` is {name}";
    HELP_SIGN "help-sign" "write `{sign}`";
    NOTE_SIGNS "note-signs" "the file has {count} such signs";
    NAME_CONTROL "name-control" "{what} has the control character {character}";
    HELP_CONTROL "help-control" "remove the control character";
    HELP_WHERE_SCENARIOS "help-where-scenarios" "write `sim list scenarios` for those that come with it";
    NOTE_NOTHING_READ "note-nothing-read" "nothing was read";
    NOTE_MORE "note-more" "there may be more; only the first {count} problems are listed";

    // Brackets and commas.
    COMMA_MISSING "comma-missing" "a comma is missing before this";
    COMMA_AFTER "comma-after" "after this value";
    UNCLOSED "unclosed" "the file ends too early: this `{bracket}` is never closed";
    NOTE_OPEN "note-open" "{count} brackets are open at the end";
    MISMATCH "mismatch" "`{close}` does not close `{open}`";
    OPENED_HERE "opened-here" "opened here";
    UNCLOSED_TEXT "unclosed-text" "the file ends too early: this text has no closing quote";
    UNCLOSED_COMMENT "unclosed-comment" "the file ends too early: this comment is never closed by `*/`";
    TRAILING "trailing" "something follows after the end of the scenario";
    NO_VALUE "no-value" "a value was expected here";
    TOO_DEEP "too-deep" "brackets are nested more than {max} deep";

    // Names and values of fields.
    FIELD_UNKNOWN "field-unknown" "there is no field `{word}` here";
    FIELD_TWICE "field-twice" "the field `{word}` is given twice";
    FIELD_MISSING "field-missing" "{owner} needs the field `{word}`";
    VARIANT_UNKNOWN "variant-unknown" "`{word}` is not {noun}";
    VALUE_WRONG "value-wrong" "expected {expected}, got `{word}`";
    VALUE_OUT_OF_BOUNDS "value-out-of-bounds" "`{word}` is out of bounds: expected {expected}";
    HELP_FIELDS "help-fields" "fields: {fields}";
    HELP_MEANT "help-meant" "did you mean `{name}`?";
    HELP_MEANT_FIELDS "help-meant-fields" "did you mean `{name}`? fields: {fields}";
    HELP_ONE_OF "help-one-of" "one of {names}";
    HELP_MEANT_ONE_OF "help-meant-one-of" "did you mean `{name}`? one of {names}";
    HELP_NAMES "help-names" "{what}: {names}";
    HELP_LIST "help-list" "write `sim list {list}` for all {what}";
    HELP_MEANT_LIST "help-meant-list" "did you mean `{name}`? write `sim list {list}` for all {what}";
    PARENTHESES_MISSING "parentheses-missing" "`{word}` needs ( ) behind it";
    HELP_PARENTHESES "help-parentheses" "write `{name}(...)`, or `{name}()` where no field is needed";
    TIME_WRONG "time-wrong" "{word} is not a time: {why}";
    HELP_TIME "help-time" "write a number with its unit, one of us, ms, s, min, h, d: \"1.5s\"";
    UNREADABLE "unreadable" "this cannot be understood: {why}";
    VERSION_UNKNOWN "version-unknown" "written by format {version}, this build reads {known}";
    HELP_NEWER "help-newer" "use the newer sim";

    // The cluster.
    NAME_EMPTY "name-empty" "the scenario needs a name";
    NAME_CHARACTERS "name-characters" "`{name}` cannot be the name of a scenario";
    HELP_NAME "help-name" "it becomes part of file names: up to 80 of a-z, 0-9, `-`, `_` and `.`, the first a \
        letter or digit";
    NAME_UNKNOWN "name-unknown" "there is no {what} `{word}`";
    PRESET_NEEDS "preset-needs" "the release `{preset}` needs `control: {control}(...)`";
    BROKERS_NONE "brokers-none" "a cluster needs at least one broker";
    CONTROLLERS_NONE "controllers-none" "a cluster needs at least one controller";
    NODE_TWICE "node-twice" "node {node} is listed twice";
    NODE_ID "node-id" "{node} is no id of a node: Kafka has 0 to {max}";
    NODE_BOTH "node-both" "node {node} is a broker and a controller";
    HELP_COMBINED "help-combined" "give the controllers ids of their own, such as 101, or use `KraftCombined(nodes: [...])`";
    BATCH_EMPTY "batch-empty" "{event} writes a batch without records";
    TOO_MANY "too-many" "{count} {what} are more than the {max} that can be simulated";
    BROKER_UNKNOWN "broker-unknown" "{what} broker {node}, but the cluster has {brokers}";
    NODE_UNKNOWN "node-unknown" "{what} node {node}, but the cluster has {brokers} and {controllers}";
    NOTE_BROKERS_AT "note-brokers-at" "brokers are declared at {place}";

    // Topics.
    TOPIC_NAME "topic-name" "`{name}` cannot be the name of a topic";
    HELP_TOPIC_NAME "help-topic-name" "up to 249 of a-z, A-Z, 0-9, `.`, `_` and `-`, but neither `.` nor `..`";
    TOPIC_TWICE "topic-twice" "there are two topics `{topic}`";
    TOPIC_UNKNOWN "topic-unknown" "{what} topic `{topic}`, but the cluster has {topics}";
    TOPIC_NONE "topic-none" "{what} topic `{topic}`, but the cluster has no topics";
    PARTITION_UNKNOWN "partition-unknown" "{what} partition {partition} of topic `{topic}`, which has {partitions}";
    ASSIGNMENT_AND_COUNT "assignment-and-count" "topic `{topic}` has an assignment, which already says its `{field}`";
    PARTITIONS_NONE "partitions-none" "topic `{topic}` has no partitions";
    REPLICATION_NONE "replication-none" "topic `{topic}` asks for replication 0";
    REPLICATION_TOO_LARGE "replication-too-large" "topic `{topic}` asks for replication {replication} with {brokers}";
    NOTE_REPLICATION "note-replication" "a real cluster answers InvalidReplicationFactorException (\"Replication \
        factor: {replication} larger than available brokers: {brokers}.\" with ZooKeeper); set `allow_invalid: \
        true` to simulate that answer";
    ASSIGNMENT_EMPTY "assignment-empty" "partition {partition} of topic `{topic}` has no replicas";
    ASSIGNMENT_TWICE "assignment-twice" "partition {partition} of topic `{topic}` has two replicas on broker {node}";
    ASSIGNMENT_UNEVEN "assignment-uneven" "partition {partition} of topic `{topic}` has {count} replicas, the first \
        partition has {first}";
    NOTE_ASSIGNMENT "note-assignment" "a real cluster answers InvalidReplicaAssignmentException; set \
        `allow_invalid: true` to simulate that answer";
    MIN_ISR_EQUAL "min-isr-equal" "min.insync.replicas ({min}) equals the replication factor ({replication})";
    NOTE_MIN_ISR_EQUAL "note-min-isr-equal" "one stopped broker will refuse every acks=all write";
    MIN_ISR_LARGER "min-isr-larger" "min.insync.replicas ({min}) is larger than the replication factor \
        ({replication})";
    NOTE_MIN_ISR_LARGER "note-min-isr-larger" "before Kafka 3.7 every acks=all write is refused; since then \
        {replication} are enough";

    // The state at the start.
    STATE_COLD "state-cold" "`state` describes a running cluster, but with `start: Cold` no node runs";
    STATE_NO_TOPICS "state-no-topics" "`state` needs a topic that exists at the start";
    STATE_UNPLACED "state-unplaced" "`state` names replicas of topic `{topic}`, which the cluster places itself";
    HELP_STATE_UNPLACED "help-state-unplaced" "write the `assignment` of the topic";
    STATE_REPLICA "state-replica" "`{field}` of {partition} has broker {node}, but its replicas are on {replicas}";
    STATE_LEADER "state-leader" "broker {node} leads {partition}, but is not in its `isr`";
    STATE_DOWN "state-down" "broker {node} is down, but {does} {partition}";

    // Settings and switches.
    SETTING_NOT_TOPIC "setting-not-topic" "`{word}` is not a topic setting";
    SETTING_NOT_NODE "setting-not-node" "`{word}` is not a broker setting";
    HELP_BROKER_SETTING "help-broker-setting" "it is a broker's: write it into `settings` of the scenario";
    HELP_TOPIC_NAMED "help-topic-named" "the topic setting is called `{name}`";
    HELP_CLIENT_SETTING "help-client-setting" "it is a client's: say it in `clients`";
    SETTING_NOT_MODELLED "setting-not-modelled" "`{word}` is a Kafka setting that is not modelled yet";
    SETTING_IGNORED "setting-ignored" "`{word}` is not modelled yet: the cluster behaves as with its default, {default}";
    SETTING_NOT_IN_RELEASE "setting-not-in-release" "`{word}` does not exist in {release} and has no effect";
    SETTING_VALUE "setting-value" "`{word}` expects {expected}, got `{value}`";
    SETTINGS_NO_START "settings-no-start" "a real broker does not start: `{wait}` is {waits}, longer than `{lag}`, {lags}";
    SETTING_TWICE "setting-twice" "`{word}` and `{other}` are the same setting";
    NOTE_SETTING "note-setting" "{name}: {meaning}";
    SWITCH_VALUE "switch-value" "the switch `{word}` cannot be `{value}`";

    // Clients.
    CLIENT_ID_EMPTY "client-id-empty" "a client needs an id";
    CLIENT_TWICE "client-twice" "there are two clients `{id}`";
    RACK_UNKNOWN "rack-unknown" "no broker is in rack `{rack}`";
    HELP_RACKS "help-racks" "set the racks of brokers in `racks`: `1: \"a\"`";
    HELP_SERVER_RACKS "help-server-racks" "the racks of ZooKeeper servers are in `zookeeper_racks`";
    SERVER_UNKNOWN "server-unknown" "zookeeper_racks names server {number}, but the servers are 1 to {count}";
    RACK_WITHOUT_SELECTOR "rack-without-selector" "`rack` has no effect: without `replica.selector.class` consumers read from \
        the leader";
    HELP_SELECTOR "help-selector" "write `\"replica.selector.class\": \"{class}\"` in `settings`";
    CLIENT_UNKNOWN "client-unknown" "{what} client `{id}`, but the scenario has {clients}";
    CONSUMER_UNKNOWN "consumer-unknown" "{what} consumer `{id}`, which nothing starts";
    CLIENT_NO_PRODUCER "client-no-producer" "{what} client `{id}`, which is no producer";
    CLIENT_WITH_TIME "client-with-time" "client `{id}` runs only in a scenario without a script and without a clock";
    CLIENT_TOO_NEW "client-too-new" "{feature} needs Kafka {since}, so a verdict says nothing about a real {preset}";
    JOIN_VERSION "join-version" "`JoinGroup` has the versions 0 to 9, not {given}";
    IN_FLIGHT "in-flight" "an idempotent producer has 1 to {most} requests in flight, not {given}";
    BURST_NONE "burst-none" "a producer sends at least one record at once";
    PROPERTY_REFUSED "producer-property" "{why}";
    PROPERTY_IGNORED "producer-property-ignored" "the producer property `{name}` has no effect in a simulation";
    TRANSACTION_EMPTY "transaction-empty" "a transactional producer needs at least one transaction, with at least one record";
    GROUP_ID_EMPTY "group-id-empty" "the id of a group or of a transaction is empty";
    FAULT_WITHOUT_TIME "fault-without-time" "`{kind}` needs virtual time, and this scenario has no script";
    DIRECTORY_UNKNOWN "directory-unknown" "{event} names log directory {number}, but each broker has {count}";
    HELP_DIRECTORIES "help-directories" "directories count from 1, and the setting `\"log.dirs\": \"/d1,/d2\"` gives each broker two";
    MEANWHILE_ALONE "meanwhile-alone" "`meanwhile` needs a script, and this scenario has none";
    FIELD_WITHOUT_SCRIPT "field-without-script" "`{field}` needs a script, and this scenario has none";
    MEANWHILE_EVENT "meanwhile-event" "{event} cannot happen while the script goes on";
    HELP_MEANWHILE "help-meanwhile" "`meanwhile` has faults, and the commands that change the cluster; write others into `script`";
    MEANWHILE_TIME "meanwhile-time" "{event} needs a time";
    HELP_MEANWHILE_TIME "help-meanwhile-time" "write `at: \"20s\"`, counted from the beginning";
    HELP_CLIENT_WITH_TIME "help-client-with-time" "a script has the clients `Producer`, `Idempotent` and `Group`, and the events `Consume` and `Transaction`";
    IDEMPOTENT_ACKS "idempotent-acks" "an idempotent producer needs `acks: All`, not `{acks}`";
    IDEMPOTENT_RETRIES "idempotent-retries" "an idempotent producer needs at least one retry";
    NOTE_IDEMPOTENT "note-idempotent" "Kafka's producer answers ConfigException and does not start";
    ACKS_DIFFER "acks-differ" "client `{id}` writes with `acks: {client}`, this event with `acks: {event}`";
    BATCH_NONE "batch-none" "a batch holds at least one record";

    // The script, the budget, the bounds.
    AT_BACKWARDS "at-backwards" "{event} is at {at}, before the event above it at {before}";
    CLOCK_OFF "clock-off" "{event} names a time, but `clock: Off` has none";
    LABEL_TWICE "label-twice" "there are two labels `{label}`";
    LABEL_EMPTY "label-empty" "a label needs a name";
    SAME_NODE "same-node" "{event} needs two different nodes, got {node} twice";
    BROKER_IS "broker-is" "{what} broker {node}, which is {state} at that point";
    NOTE_BROKER_IS "note-broker-is" "it changes nothing";
    MOVES_NOTHING "moves-nothing" "{event} names no partition";
    NO_ENSEMBLE "no-ensemble" "{event} is about a ZooKeeper server, and this cluster has none";
    NO_ASSIGNOR "no-assignor" "there is no assignor `{name}`; assignors: {known}";
    NOT_A_COMMAND "not-a-command" "{event}: {why}";
    NO_METADATA_LOG "no-metadata-log" "{event} is about the metadata log of a quorum of controllers, and this cluster has none";
    VOTERS_LISTED "voters-listed" "{event} changes the voters, but the controllers of this cluster are listed in their configuration";
    HELP_INITIAL "help-initial" "name those that vote first: `initial_controllers: [{controller}]`";
    INITIAL_ALONE "initial-alone" "`initial_controllers` needs several controllers, of which some vote";
    CONTROLLER_UNKNOWN "controller-unknown" "{what} controller {node}, but the cluster has {controllers}";
    PARTITIONS_NO_INCREASE "partitions-no-increase" "topic `{topic}` has {have} partitions; {count} would not be an \
        increase";
    ROWS_WRONG "rows-wrong" "topic `{topic}` gets {new} new partitions, but {rows} rows of replicas";
    BOUND_NONE "bound-none" "`{bound}` is 0: nothing would be run";
    PROPERTY_OMITTED "property-omitted" "the property `{property}` is omitted and {where}";
    PROPERTY_NOT_CHECKED "property-not-checked" "the property `{property}` is expected to be violated, but is not \
        among `properties`";
    REASON_EMPTY "reason-empty" "leaving out `{property}` needs a reason";
    LISTED_TWICE "listed-twice" "`{word}` is listed twice";
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::input::text::placeholders;

    #[test]
    fn ids_are_unique() {
        let mut ids: Vec<&str> = ALL.iter().map(|message| message.id).collect();
        ids.sort_unstable();
        let count = ids.len();
        ids.dedup();
        assert_eq!(ids.len(), count);
    }

    #[test]
    fn every_brace_belongs_to_a_placeholder() {
        for message in ALL {
            let braces = message.en.matches(['{', '}']).count();
            assert_eq!(braces, 2 * placeholders(message.en).len(), "{}", message.id);
        }
    }
}
