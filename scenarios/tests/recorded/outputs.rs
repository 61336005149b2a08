//! Reproduces every recorded output of the tools that print more than tables.

use models::terms::ids::BrokerId;
use sim_tools::ids::{PartitionIndex, TopicPartition};
use sim_tools::tools::configs::{self, DescribedConfig, Entity, Listing};
use sim_tools::tools::election::{ElectionResult, ElectionType, Scope, leader_election};
use sim_tools::tools::features;
use sim_tools::tools::output::ToolOutput;
use sim_tools::tools::storage::{self, AlreadyFormatted, DirectoryKind, LogDirectory};
use sim_tools::tools::topics::{self, AdminCall, Failure, Timeout, TimeoutPhase, TopicRefusal};

use super::recording::{Command, commands};

fn check(command: &Command, output: &ToolOutput) {
    assert_eq!(output.stdout, command.stdout, "{}", command.place);
    assert_eq!(output.stderr, command.stderr_without_warnings(), "{}", command.place);
    assert_eq!(Some(output.exit_code), command.exit_code, "{}", command.place);
}

/// Returns the text between two others.
fn between<'a>(text: &'a str, before: &str, after: &str) -> Option<&'a str> {
    let (_, rest) = text.split_once(before)?;
    if after.is_empty() {
        Some(rest)
    } else {
        rest.split_once(after).map(|(found, _)| found)
    }
}

fn number<T: std::str::FromStr>(text: &str, before: &str, after: &str) -> Option<T> {
    between(text, before, after)?.parse().ok()
}

#[test]
fn recorded_elections_are_answered_with_the_same_lines() {
    let recorded = commands("kafka-leader-election");
    assert_eq!(recorded.len(), 109);
    for command in recorded {
        let election_type = match command.option("--election-type") {
            Some("preferred") => ElectionType::Preferred,
            Some("unclean") => ElectionType::Unclean,
            other => panic!("{other:?}"),
        };
        let scope = if command.has("--all-topic-partitions") {
            Scope::AllTopicPartitions
        } else {
            Scope::Named
        };
        let mut answers: Vec<(TopicPartition, ElectionResult)> =
            command.stdout.iter().flat_map(|line| answers(line)).collect();
        answers.sort();
        check(
            &command,
            &leader_election(command.edition, election_type, scope, &answers),
        );
    }
}

fn answers(line: &str) -> Vec<(TopicPartition, ElectionResult)> {
    let (answer, list) = if line.starts_with("Successfully") {
        (ElectionResult::Elected, between(line, "partitions ", ""))
    } else if line.starts_with("Valid replica") {
        (ElectionResult::NotNeeded, between(line, "partitions ", ""))
    } else {
        (ElectionResult::NotAvailable, between(line, "for partition: ", ": "))
    };
    let partition = |name: &str| {
        // Up to 2.8 the tool names the wrong partitions as already led, and often none.
        let (topic, partition) = name.rsplit_once('-').unwrap_or(("unnamed", "0"));
        TopicPartition::new(topic, PartitionIndex(partition.parse().expect("a number")))
    };
    list.expect("partitions")
        .split(", ")
        .map(|name| (partition(name), answer))
        .collect()
}

#[test]
fn recorded_directories_are_formatted_with_the_same_lines() {
    let recorded = commands("kafka-storage");
    assert_eq!(recorded.len(), 166);
    for command in recorded {
        let mut directories: Vec<LogDirectory> = command.stdout.iter().filter_map(|line| formatted(line)).collect();
        if command.has("--standalone") {
            directories[0].kind = DirectoryKind::DynamicVoter;
        }
        check(
            &command,
            &storage::format(command.edition, &directories, AlreadyFormatted::Refuse),
        );
    }
}

/// Returns the directory that a line of `kafka-storage format` names.
fn formatted(line: &str) -> Option<LogDirectory> {
    let path = line.strip_prefix("Formatting ")?.split_once(" with ")?.0;
    let mut directory = LogDirectory::empty(path.rsplit(' ').next()?);
    if path.starts_with("data directory ") {
        directory.kind = DirectoryKind::Data;
    }
    Some(directory)
}

#[test]
fn recorded_features_are_described_with_the_same_lines() {
    let recorded = commands("kafka-features");
    assert_eq!(recorded.len(), 1);
    for command in recorded {
        let epoch = number(&command.stdout[0], "Epoch: ", "").expect("an epoch");
        check(&command, &features::describe(command.edition, epoch, 0));
    }
}

#[test]
fn recorded_settings_are_changed_and_described_with_the_same_lines() {
    // Commands about brokers, alone or with a topic (`settings-*`), are compared with the simulated cluster instead.
    let alone = |command: &Command| {
        let name = command.option("--entity-name").filter(|name| *name != "own");
        command.option("--entity-type") == Some("topics") && name.is_some()
    };
    let recorded: Vec<Command> = commands("kafka-configs").into_iter().filter(alone).collect();
    assert_eq!(recorded.len(), 76);
    for command in recorded {
        let entity = Entity::Topic(command.option("--entity-name").expect("a topic").to_owned());
        let output = if command.has("--alter") {
            let result = match command.option("--add-config").and_then(|config| config.split_once('=')) {
                Some((name @ "no.such", _)) => Err(configs::ConfigRefusal::UnknownTopicConfig {
                    name: name.to_owned(),
                    arguments: command.arguments.clone(),
                }),
                Some(_) | None => Ok(()),
            };
            configs::alter(&entity, result)
        } else {
            let mut listed: Vec<DescribedConfig> = command.stdout[1..].iter().map(|line| described(line)).collect();
            listed.reverse();
            configs::describe(&entity, Listing::Dynamic, &listed)
        };
        check(&command, &output);
    }
}

fn described(line: &str) -> DescribedConfig {
    let setting = line.trim_start().split(' ').next().expect("a setting");
    let (name, value) = setting.split_once('=').expect("name=value");
    DescribedConfig::of_topic(name, value)
}

#[test]
fn recorded_commands_about_topics_print_the_same_lines() {
    let (mut done, mut failed) = (0, 0);
    for command in commands("kafka-topics") {
        let failure = failure(&command);
        let topic = command.option("--topic").unwrap_or_default();
        let result = failure.clone().map_or(Ok(()), Err);
        let output = if command.has("--create") {
            topics::create(command.edition, topic, result)
        } else if command.has("--list") {
            let mut names = command.stdout.clone();
            names.reverse();
            topics::list(&names)
        } else if command.has("--describe") {
            match failure {
                None => continue,
                Some(Failure::Refused(_)) => topics::describe_unknown(command.edition, topic),
                Some(failure) => topics::failed(command.edition, &failure),
            }
        } else {
            topics::change(command.edition, result)
        };
        check(&command, &output);
        done += 1;
        failed += usize::from(output.exit_code != 0);
    }
    assert_eq!((done, failed), (319, 38));
}

/// Returns the error of a failed command as data. Returns `None` if the command succeeded or was interrupted.
fn failure(command: &Command) -> Option<Failure> {
    let message = command
        .stdout
        .last()?
        .strip_prefix("Error while executing topic command : ")?;
    let topic = command.option("--topic").expect("a topic").to_owned();
    let refused = |refusal| Some(Failure::Refused(refusal));
    if message.contains("already exists") {
        refused(TopicRefusal::AlreadyExists { topic })
    } else if message.contains("does not exist") {
        refused(TopicRefusal::DoesNotExist { topic })
    } else if message.contains("would not be an increase") || message.contains("which is higher than") {
        let current = number(message, "currently has ", " ").expect("partitions");
        refused(TopicRefusal::NotAnIncrease {
            topic,
            current,
            requested: 4,
        })
    } else if message.contains("eplication factor") {
        refused(TopicRefusal::TooFewBrokers {
            replication_factor: 4,
            brokers: 3,
        })
    } else {
        Some(Failure::TimedOut(timeout(message, &command.stderr.join("\n"))))
    }
}

fn timeout(message: &str, stderr: &str) -> Timeout {
    let name = between(message, "callName=", ",")
        .or_else(|| between(message, "Call: ", ""))
        .expect("a call");
    let waited = if let Some(correlation_id) = number(stderr, "correlation id ", " ") {
        TimeoutPhase::ForAnswer {
            correlation_id,
            node: BrokerId(number(stderr, "due to node ", " ").expect("a node")),
            next_allowed_try_ms: number(message, "nextAllowedTryMs=", ")").unwrap_or(0),
        }
    } else if stderr.contains("waiting to send") {
        TimeoutPhase::ToSend
    } else {
        TimeoutPhase::ForNode
    };
    let deadline = number(message, "deadlineMs=", ",").or_else(|| number(message, "deadlineMs=", ")"));
    Timeout {
        call: AdminCall::ALL
            .into_iter()
            .find(|call| call.name() == name)
            .expect("a known call"),
        waited,
        deadline_ms: deadline.unwrap_or(0),
        timed_out_at_ms: number(message, "timed out at ", " ").unwrap_or(0),
    }
}

#[test]
fn recorded_warnings_about_refused_connections_have_the_same_form() {
    let mut warnings = 0;
    for command in commands("kafka-topics") {
        for line in command.stderr.iter().filter(|line| line.starts_with("WARN ")) {
            let node = BrokerId(number(line, "to node ", " ").expect("a node"));
            let address = between(line, "(", ")").expect("an address");
            assert_eq!(&topics::connection_warning(node, address), line, "{}", command.place);
            warnings += 1;
        }
    }
    assert!(warnings > 10);
}
