//! Tests the programs that only run another command, such as `docker run` and `kubectl exec`, and those for pods and units.

use crate::folder::{Folder, Ran};

const CREATE: &str = "kafka-topics --create --topic pots --replica-assignment 1:2:3\n";
const DESCRIBE: &str = "kafka-topics --describe --topic pots | grep Isr:\n";

fn run(notes: &str, flags: &str) -> Ran {
    let folder = Folder::new();
    folder.write("notes.sh", notes);
    folder.line(&format!("run notes.sh {flags}"))
}

/// Returns the output of notes that are not refused, without the commands and the remarks of the shell.
#[track_caller]
fn output(notes: &str, flags: &str) -> String {
    let ran = run(notes, flags);
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
    let lines = ran.stdout.lines().filter(|line| !line.starts_with(['$', '#', '>']));
    lines.map(|line| format!("{line}\n")).collect()
}

#[test]
fn docker_run_and_kubectl_run_the_tool_behind_them() {
    let printed = output(&[include_str!("notes/wrappers.sh"), DESCRIBE].concat(), "");
    for part in [
        "Created topic pots.\n",
        "Leader: 1\tReplicas: 1,2,3\tIsr: 1,2,3",
        "\npots\npod \"shop-kafka-1\" deleted\nNAME ",
        "Leader: 2\tReplicas: 1,2,3",
    ] {
        assert!(printed.contains(part), "{part}\n{printed}");
    }
    let is_back = |line: &str| line.starts_with("kafka1 ") && line.ends_with("Running");
    assert!(printed.lines().any(is_back), "{printed}");
}

#[test]
fn options_of_wrappers_are_skipped_at_each_place() {
    for wrapper in [
        "docker container exec -ti -u0 -e A=b --workdir /opt kafka2",
        "docker compose -f lab.yml --profile all exec -T kafka2",
        "sudo -E -u kafka docker-compose -p lab exec --no-TTY kafka2 env KAFKA_OPTS=",
        "docker run -it --rm --net=host -v /a:/b --platform linux/amd64 apache/kafka:4.1.0",
        "docker compose run --rm tools",
        "podman exec kafka2 bash",
        "kubectl --context lab -n shop exec -it pod/shop-kafka-2 -c kafka --",
        "oc exec shop-kafka-2",
        "kubectl run tool --image apache/kafka --rm -it --command --",
        "ssh -i key -t admin@kafka2 sudo",
        "timeout -s KILL 5s",
    ] {
        let printed = output(&format!("{CREATE}{wrapper} bin/kafka-topics.sh --list\n"), "");
        assert_eq!(printed, "Created topic pots.\npots\n", "{wrapper}");
    }
    let notes = format!("{CREATE}docker run --entrypoint kafka-topics apache/kafka --list\n");
    assert_eq!(output(&notes, ""), "Created topic pots.\npots\n");
}

#[test]
fn a_new_container_sees_its_volumes_and_variables() {
    let notes = "echo cup > a.txt\ndocker run -v ./:/data -e FILE=a.txt busybox sh -c 'cat /data/$FILE'\n";
    assert_eq!(output(notes, ""), "cup\n");
}

#[test]
fn a_new_container_is_no_broker() {
    let ran = run(
        "docker run -d --name kafka4 -e KAFKA_NODE_ID=4 apache/kafka:4.1.0\n",
        "",
    );
    assert_eq!(ran.code, 1);
    assert!(
        ran.stdout.contains("the nodes of the cluster are those of"),
        "{}",
        ran.stdout
    );
}

#[test]
fn a_client_pod_comes_and_goes_without_a_change_of_the_cluster() {
    let notes = format!(
        "{CREATE}kubectl run kafka-client --image bitnami/kafka --command -- sleep infinity\n\
         kubectl exec kafka-client -- kafka-topics.sh --list\nkubectl delete pod kafka-client\n{DESCRIBE}"
    );
    let printed = output(&notes, "");
    assert!(printed.contains("\npots\npod \"kafka-client\" deleted\n"), "{printed}");
    assert!(printed.contains("Leader: 1\t"), "{printed}");
}

#[test]
fn a_stateful_set_loses_its_last_pods_first() {
    let notes = format!(
        "kafka-topics --create --topic pots --replica-assignment 2:1:0\n\
         kubectl scale sts kafka --replicas=2\n{DESCRIBE}kubectl scale statefulset/kafka --replicas 3\n{DESCRIBE}"
    );
    let printed = output(&notes, "--brokers 0,1,2");
    assert!(printed.contains("Leader: 1\tReplicas: 2,1,0\tIsr: 1,0\t"), "{printed}");
    assert!(
        printed.contains("Isr: 0,1,2") || printed.contains("Isr: 1,0,2"),
        "{printed}"
    );
    assert_eq!(run("kubectl scale sts kafka --replicas=4\n", "--brokers 0,1,2").code, 1);
}

#[test]
fn the_shell_of_a_container_ends_with_the_container() {
    let ran = run(include_str!("notes/inside.sh"), "");
    assert_eq!(ran.code, 0, "{}", ran.stdout);
    assert!(!ran.stdout.contains("is not running"), "{}", ran.stdout);
    let (_, after) = ran
        .stdout
        .split_once("the shell in kafka1 has ended")
        .expect(&ran.stdout);
    let is_up = |line: &str| line.contains("kafka1") && line.contains("Up");
    assert!(after.lines().any(is_up), "{after}");
}

#[test]
fn nothing_runs_in_a_container_that_has_stopped() {
    let printed = output("docker stop kafka1\ndocker exec kafka1 echo hello || echo failed\n", "");
    assert!(
        printed.ends_with("container kafka1 is not running\nfailed\n"),
        "{printed}"
    );
}

#[test]
fn the_unit_of_zookeeper_stops_and_starts_it() {
    let again = "systemctl start zookeeper.service\nzookeeper-shell localhost:2181 ls /brokers/ids\n";
    let printed = output(&[include_str!("notes/unit.sh"), again].concat(), "--release zk-3.9");
    let (_, after) = printed.split_once("ConnectionLoss").expect(&printed);
    assert!(after.contains("[1, 2, 3]"), "{printed}");
}

#[test]
fn the_unit_of_another_program_is_not_the_broker_of_its_host() {
    let notes = "ssh kafka1 systemctl stop kafka-connect\nsystemctl is-active kafka1\n\
                 ssh kafka1 systemctl stop confluent-server\nsystemctl is-active kafka1; echo $?\n";
    assert_eq!(output(notes, ""), "active\ninactive\n3\n");
}
