//! Tests command lines as people type them.

use super::*;
use crate::command::files::Directory;
use crate::command::process::{Process, ProcessChange, ProcessCommand};
use crate::command::tools::Tool;
use crate::scenario::schema::Control;
use crate::tools::TopicPartition;

/// A machine that notes commands, and prints the lines of `output`.
#[derive(Default)]
struct Notes {
    acts: Vec<Command>,
    output: Vec<String>,
}

impl Machine for Notes {
    fn execute(&mut self, command: &Command) -> Result<ToolOutput, String> {
        self.acts.push(command.clone());
        Ok(ToolOutput::success(self.output.clone()))
    }

    fn own(&mut self, words: &[String]) -> Result<ToolOutput, String> {
        Ok(ToolOutput::success(words.to_vec()))
    }

    fn runs(&self, _: NodeId) -> bool {
        true
    }

    fn time(&self) -> i64 {
        1_600_000_000_000
    }

    fn background(&mut self) -> Vec<String> {
        Vec::new()
    }
}

/// Runs all lines on the brokers 1, 2 and 3. Returns the machine and everything that was printed.
fn run(text: &str, output: &[&str]) -> (Notes, Vec<String>) {
    let scenario = Scenario::new("typed", Control::kraft([101]), 1..=3);
    let mut shell = Shell::new(&scenario, |_| None);
    let mut machine = Notes {
        output: output.iter().map(|line| (*line).to_owned()).collect(),
        ..Notes::default()
    };
    let mut printed = Vec::new();
    for entered in commands(text, false) {
        printed.extend(shell.run(&entered, &mut machine).lines);
    }
    (machine, printed)
}

/// Returns the last command for the cluster, or the reason why there is none.
fn last(text: &str) -> Result<Command, String> {
    let (machine, printed) = run(text, &[]);
    match (
        printed.last().and_then(|line| line.strip_prefix("sim: ")),
        machine.acts.last(),
    ) {
        (Some(why), _) => Err(why.to_owned()),
        (None, Some(act)) => Ok(act.clone()),
        (None, None) => panic!("`{text}` runs nothing on the cluster"),
    }
}

/// Checks everything that a shell prints without the cluster.
#[track_caller]
fn check_printed(text: &str, expected: &[&str]) {
    assert_eq!(run(text, &[]).1, expected, "{text}");
}

/// Checks the tool, its arguments, and the brokers that it asks.
#[track_caller]
fn check_tool(text: &str, expected: &str, servers: &[u32]) {
    let Ok(Command::Tool(call)) = last(text) else {
        panic!("{text}\n{:?}", last(text));
    };
    assert_eq!(call.words.line().replace("=", " "), expected, "{text}");
    assert_eq!(
        call.servers,
        servers.iter().copied().map(NodeId).collect::<Vec<_>>(),
        "{text}"
    );
}

#[test]
fn tools_are_found_behind_folders_prompts_and_containers() {
    for (text, address, server) in [
        (
            "./bin/kafka-topics.sh --list --bootstrap-server localhost:9093",
            "localhost:9093",
            2,
        ),
        (
            r"C:\kafka> .\bin\windows\kafka-topics.bat --list --bootstrap-server=localhost:9092",
            "localhost:9092",
            1,
        ),
        (
            "$ sudo kafka-topics --list --bootstrap-server kafka3:29094",
            "kafka3:29094",
            3,
        ),
        (
            "docker exec -it kafka2 kafka-topics --list --bootstrap-server localhost:9092",
            "localhost:9092",
            2,
        ),
        (
            "kubectl exec -it kafka-3 -- kafka-topics.sh --list --bootstrap-server localhost:9092",
            "localhost:9092",
            3,
        ),
        (
            "docker exec kafka1 bash -c 'kafka-topics --list --bootstrap-server kafka2:9092'",
            "kafka2:9092",
            2,
        ),
        (
            "docker exec -it kafka2 bash\nkafka-topics --list --bootstrap-server localhost:9092",
            "localhost:9092",
            2,
        ),
    ] {
        check_tool(
            text,
            &format!("kafka-topics --list --bootstrap-server {address}"),
            &[server],
        );
    }
}

#[test]
fn flags_of_old_releases_are_converted() {
    let offsets = "kafka-run-class.sh kafka.tools.GetOffsetShell --broker-list localhost:9092 --topic t";
    check_tool(
        offsets,
        "kafka-get-offsets --broker-list localhost:9092 --topic t",
        &[1],
    );
    let refused = last("kafka-topics --zookeeper localhost:2181 --list");
    assert!(refused.is_err_and(|why| why.contains("needs a cluster with ZooKeeper")));
}

#[test]
fn aliases_and_services_stand_for_commands() {
    let alias = "alias kt='kafka-topics.sh --bootstrap-server localhost:9093'\nkt --describe --topic 'a.*'";
    check_tool(
        alias,
        "kafka-topics --bootstrap-server localhost:9093 --describe --topic 'a.*'",
        &[2],
    );
    check_printed("alias echo='echo a'\necho b | cat\necho c", &["a b", "a c"]);
    check_printed("echo a > f\ncp f g\ncat g", &["a"]);
    let line = |text| last(text).map(|command| command.to_string());
    assert_eq!(
        line("sudo systemctl stop kafka-2.service").as_deref(),
        Ok("docker compose stop kafka2")
    );
    assert_eq!(
        line("docker exec kafka3 service kafka restart").as_deref(),
        Ok("docker compose restart kafka3")
    );
    assert!(line("systemctl restart kafka").is_err_and(|why| why.contains("write `systemctl restart kafka1`")));
    check_printed("systemctl enable kafka\nsystemctl start docker", &[]);
}

#[test]
fn files_of_here_documents_reach_the_tool() {
    let text = "cat <<EOF > ~/plan.json\n{\"partitions\": []}\nEOF\n\
                kafka-reassign-partitions --reassignment-json-file ~/plan.json --execute";
    let Ok(Command::Tool(call)) = last(text) else {
        panic!("it is a tool")
    };
    assert_eq!(call.words.file("~/plan.json"), Some("{\"partitions\": []}\n"));
    let missing = last("kafka-reassign-partitions --reassignment-json-file a.json --execute");
    assert_eq!(missing, Err("there is no file a.json".to_owned()));
}

#[test]
fn processes_start_and_stop() {
    for (text, change, nodes, printed) in [
        (
            "docker stop -t 5 kafka1 kafka3",
            ProcessChange::Stop,
            vec![1, 3],
            vec!["kafka1", "kafka3"],
        ),
        ("docker compose start kafka2", ProcessChange::Start, vec![2], vec![]),
        ("docker kill broker-2", ProcessChange::Kill, vec![2], vec!["broker-2"]),
        (
            "kill -9 $(pgrep -f server-3.properties)",
            ProcessChange::Kill,
            vec![3],
            vec![],
        ),
        ("kill -STOP 4711 # broker 1", ProcessChange::Pause, vec![1], vec![]),
        (
            "./bin/kafka-server-stop.sh   # server/kafka-server2",
            ProcessChange::Stop,
            vec![2],
            vec![],
        ),
        (
            "kafka-server-start.sh server/kafka-server2/config/server.properties",
            ProcessChange::Start,
            vec![2],
            vec![],
        ),
        (
            "rm -rf ~/kafka_2.13-3.8.0/server/kafka-server2/data",
            ProcessChange::Wipe,
            vec![2],
            vec![],
        ),
    ] {
        let nodes = nodes.into_iter().map(NodeId).map(Process::Node).collect();
        let printed = printed.into_iter().map(str::to_owned).collect();
        assert_eq!(
            last(text),
            Ok(Command::Process(ProcessCommand::Change(change, nodes, printed))),
            "{text}"
        );
    }
}

#[test]
fn records_come_from_a_pipe() {
    let text = "echo \"order 1\" | docker exec -i kafka1 kafka-console-producer --topic t --producer-property acks=all";
    let expected = "kafka-console-producer --topic t --producer-property acks=all\norder 1";
    assert_eq!(last(text).map(|command| command.to_string()).as_deref(), Ok(expected));
}

#[test]
fn a_tool_in_a_loop_leaves_the_input_of_the_loop_alone() {
    let text = "while read name; do kafka-topics --create --topic $name; done <<EOF\na\nb\nEOF";
    assert_eq!(run(text, &[]).0.acts.len(), 2);
}

#[test]
fn only_a_command_that_prints_to_the_terminal_stays_in_the_background() {
    let is_background = |text: &str| last(text).is_ok_and(|command| command.to_string().ends_with(" &"));
    assert!(is_background("kafka-console-consumer --topic t 2>/dev/null &"));
    assert!(!is_background(
        "kafka-console-consumer --topic t --from-beginning > all.txt &"
    ));
}

#[test]
fn faults_and_commands_of_the_session_run_inside_of_loops() {
    let (machine, printed) = run("for i in 2 3; do .cut kafka1 kafka$i; .events; done", &[]);
    let faults: Vec<String> = machine.acts.iter().map(ToString::to_string).collect();
    assert_eq!(faults, [".cut kafka1 kafka2", ".cut kafka1 kafka3"]);
    assert_eq!(printed, [".events", ".events"]);
}

#[test]
fn several_commands_may_share_a_line() {
    let (machine, _) = run("docker stop kafka1; sleep 2m && kafka-topics --list || sleep 1", &[]);
    assert_eq!(machine.acts.len(), 3);
    assert_eq!(machine.acts[1].to_string(), "sleep 120");
}

#[test]
fn the_output_of_a_command_goes_through_pipes_into_files_and_variables() {
    let topics = ["orders", "events-a", "events-b"];
    let text = "kafka-topics --list | grep events | tail -1\nkafka-topics --list > x\nwc -l < x\n\
                first=$(kafka-topics --list | head -1); echo \"<$first>\"";
    assert_eq!(run(text, &topics).1, ["events-b", "3", "<orders>"]);
}

#[test]
fn lines_without_an_effect_print_nothing() {
    for text in ["cd ~/kafka", "export ID=1", "ID=1", "", "# 중지", "mkdir -p x && cd x"] {
        assert_eq!(run(text, &[]).1, [""; 0], "{text}");
    }
}

#[test]
fn loops_conditions_and_functions_work_as_in_a_shell() {
    check_printed(
        "for i in {1..4}; do echo \"k$((i % 2))\"; done | sort | uniq -c",
        &["      2 k0", "      2 k1"],
    );
    check_printed(
        "i=0\nwhile [ $i -lt 3 ]; do i=$((i+1)); if [[ $i == 2 ]]; then continue; fi; echo $i; done",
        &["1", "3"],
    );
    check_printed("greet() {\n  echo \"hello $1\"\n}\ngreet world", &["hello world"]);
    check_printed("case kafka-3 in kafka-*) echo yes;; *) echo no;; esac", &["yes"]);
    check_printed("printf '%s:%03d\\n' a 7 b 8", &["a:007", "b:008"]);
    check_printed(
        "while read key value; do echo $value; done <<EOF\na 1\nb 2 3\nEOF",
        &["1", "2 3"],
    );
}

#[test]
fn files_grow_and_are_read_again() {
    check_printed(
        "echo one > a.txt\necho two >> a.txt\necho three > b.txt\ncat a.txt b.txt",
        &["one", "two", "three"],
    );
}

#[test]
fn a_script_that_was_written_runs_with_its_arguments() {
    let text = "cat > create.sh <<'EOF'\nkafka-topics --create --topic $1 --partitions ${2:-1}\nexit 0\nEOF\n\
                chmod +x create.sh\n./create.sh orders 3\nbash create.sh events";
    let (machine, printed) = run(text, &[]);
    let words = |at: usize| match &machine.acts[at] {
        Command::Tool(call) => call.words.args.join(" "),
        other => panic!("{other:?}"),
    };
    assert_eq!(words(0), "--create --topic orders --partitions 3", "{printed:?}");
    assert_eq!(words(1), "--create --topic events --partitions 1");
}

#[test]
fn a_loop_without_an_end_is_ended() {
    let (machine, printed) = run("while true; do ls kafka-1; sleep 10; done", &[]);
    assert_eq!(machine.acts.len(), 10);
    assert_eq!(printed, ["sim: the loop ended after 5 rounds, as with Ctrl-C"]);
}

#[test]
fn processes_are_found_by_their_number() {
    let table = "$ ps aux | grep server-1\n7564 ttys002    0:15.91 java -Xmx1G kafka.Kafka config/server-1.properties\n$ kill -9 7564";
    let kill = |id| {
        Ok(Command::Process(ProcessCommand::change(
            ProcessChange::Kill,
            NodeId(id),
        )))
    };
    assert_eq!(last(table), kill(1));
    assert_eq!(
        last("kill -9 $(ps aux | grep server-2.properties | grep -v grep | awk '{print $2}')"),
        kill(2)
    );
    assert_eq!(last("kill -9 $(jps -lm | grep server-3 | cut -d' ' -f1)"), kill(3));
}

#[test]
fn placeholders_and_dashes_of_word_processors_are_named() {
    for (text, why) in [
        (
            "kafka-consumer-groups --describe --group <group>",
            "`<group>` is a placeholder: put your own name there",
        ),
        (
            "kafka-topics \u{2014}list",
            "`\u{2014}list` begins with a dash of a word processor: write `--list`",
        ),
        (
            "docker stop orders-2",
            "no node of the cluster is called orders-2: the nodes are 1, 2, 3, 101",
        ),
        ("kill my-group-1", "kill names no broker: write `# broker 1` behind it"),
    ] {
        assert_eq!(last(text), Err(why.to_owned()), "{text}");
    }
}

#[test]
fn commands_that_are_not_modelled_are_named() {
    for (text, why) in [
        (
            "javac x",
            "javac is not modelled: leave it out, or see `.help` for the commands that work",
        ),
        (
            "docker ps",
            "docker ps is not modelled: `kafka-topics --describe` shows which brokers lead and which are in sync",
        ),
        (
            "docker stop zookeeper",
            "no node of the cluster is called zookeeper: the nodes are 1, 2, 3, 101",
        ),
        (
            "kafka-server-stop.sh",
            "kafka-server-stop names no broker: write `# broker 1` behind it",
        ),
        (
            "kafka-topics --list | awk '{x}'",
            "awk is modelled for `{print $1, $2}` with `/word/` or `NR>1` before it",
        ),
        ("kafka-console-producer --topic t < x", "there is no file x"),
        ("echo 'a", "a quote in `echo 'a` is not closed"),
        (
            "echo a | kafka-console-producer --topic t --line-reader x",
            "kafka-console-producer --line-reader is not modelled: each line is a record, and --property parse.key=true gives it a key",
        ),
    ] {
        assert_eq!(last(text), Err(why.to_owned()), "{text}");
    }
}

#[test]
fn files_belong_to_a_broker_and_a_partition() {
    for (text, broker, partition) in [
        ("ls -lh /var/lib/kafka-2/orders-0", 2, Some(("orders", 0))),
        ("ls /tmp/kafka-logs-3/", 3, None),
        (
            "docker exec kafka1 ls -l /var/lib/kafka/data/orders-2",
            1,
            Some(("orders", 2)),
        ),
        ("ll kafka-1/kafka-1  # its own topic", 1, Some(("kafka", 1))),
    ] {
        let expected = partition.map(|(topic, number)| TopicPartition::new(topic, number));
        match last(text) {
            Ok(Command::Ls(ls)) => {
                let (broker, partition) = (NodeId(broker), expected);
                assert_eq!(ls.directory, Directory { broker, partition }, "{text}");
            }
            other => panic!("{text}: {other:?}"),
        }
    }
    assert!(last("ls /tmp/orders-0").is_err_and(|why| why.contains("names no broker")));
    let dump = "kafka-dump-log --files kafka-1/t-0/00000000000000000000.log,kafka-1/t-0/00000000000000000006.index";
    let Ok(Command::Tool(call)) = last(dump) else {
        panic!("{:?}", last(dump));
    };
    let Tool::DumpLog(flags) = call.tool else {
        panic!("{call:?}")
    };
    assert_eq!(
        flags.segments.iter().map(|one| one.file.base).collect::<Vec<_>>(),
        [0, 6]
    );
}

#[test]
fn loops_repeat_commands_or_write_text() {
    assert_eq!(run("for i in 1 2; do docker stop kafka$i; done", &[]).0.acts.len(), 2);
    let written = last("for i in {1..3}; do\n  echo \"line $i\"\ndone | kafka-console-producer --topic t");
    let expected = "kafka-console-producer --topic t\nline 1\nline 2\nline 3";
    assert_eq!(written.map(|command| command.to_string()).as_deref(), Ok(expected));
    assert!(last("seq 200000 | kafka-console-producer --topic t").is_err());
}
