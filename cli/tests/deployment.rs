//! Tests that commands find their nodes by the names, ports and files of a deployment, and that any release is a preset.

use std::io::{BufRead, BufReader};
use std::net::TcpListener;
use std::process::Stdio;

use sim_formats::scenario::schema::{Control, Scenario};
use sim_tools::command::{Command, Contained, Context};
use sim_tools::deployment::{Instance, Process};
use sim_tools::ids::NodeId;

use crate::folder::{Folder, Ran, ran, root};

/// Two brokers with ids that differ from their names, ZooKeeper, and two other containers.
const SHOP: &str = "\
name: shop
x-broker: &broker
  image: bitnami/kafka:3.5
x-settings: &settings
  KAFKA_CFG_ZOOKEEPER_CONNECT: keeper:2181
  KAFKA_CFG_NUM_IO_THREADS: 1
services:
  x-template: {image: bitnami/kafka}
  keeper:
    image: zookeeper:3.8
    volumes: ['keeper:/data']
  kafka1:
    <<: *broker
    ports: ['127.0.0.1:9093:9092']
    volumes: ['one:/bitnami/kafka']
    environment: {<<: *settings, KAFKA_CFG_BROKER_ID: 0}
  kafka2:
    <<: *broker
    container_name: second
    ports: [{published: 9094, target: 9092}, '9999']
    volumes: ['two:/bitnami/kafka']
    environment: {<<: *settings, KAFKA_CFG_BROKER_ID: 1}
  ui:
    image: provectuslabs/kafka-ui
    env_file: [{path: secret.env, required: false}]
    ports: ['8080:8080']
";

const CREATE: &str = "kafka-topics --bootstrap-server localhost:9093 --create --topic pots --replica-assignment 0:1\n";
const STATES: &str = "docker ps -a --format '{{.Names}}={{.State}}' | xargs echo\n";

fn folder() -> Folder {
    let folder = Folder::new();
    for name in [
        "six.yaml",
        "six.sh",
        "named.yaml",
        "named.sh",
        "named.md",
        "zookeeper.properties",
        "places.sh",
    ] {
        folder.write(name, std::fs::read(root().join("cli/tests/notes").join(name)).unwrap());
    }
    folder.write("shop/compose.yaml", SHOP);
    folder
}

fn run(folder: &Folder, flags: &str, commands: &str) -> Ran {
    folder.write("commands.sh", commands);
    folder.line(&format!("run commands.sh {flags}"))
}

/// Checks the exit code, and that the output has these parts in this order. All white space counts as one space.
#[track_caller]
fn check(ran: &Ran, code: i32, parts: &[&str]) {
    let all = format!("{}{}", ran.stdout, ran.stderr);
    assert_eq!(ran.code, code, "{all}");
    let words = all.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut rest = words.as_str();
    for part in parts {
        rest = rest
            .split_once(part)
            .unwrap_or_else(|| panic!("no `{part}` in\n{all}"))
            .1;
    }
}

#[test]
fn a_scenario_keeps_the_names_of_its_compose_file() {
    let folder = folder();
    assert_eq!(folder.line("new scenario x --from six.yaml").code, 0);
    let commands = std::fs::File::open(folder.path().join("six.sh")).unwrap();
    let shell = ran(folder.command(&["shell", "x.ron"]).stdin(commands).output().unwrap());
    check(
        &shell,
        0,
        &[
            "Leader: 5 Replicas: 4,5,6 Isr: 5,6",
            "controller-1 apache/kafka:4.1.0 Up",
            "broker-2",
        ],
    );
    assert!(!shell.stdout.contains("broker-1   "), "{}", shell.stdout);
}

#[test]
fn an_unknown_name_is_refused_with_the_names_of_the_deployment() {
    let ran = run(
        &folder(),
        "--from six.yaml",
        "docker stop kafka-ui-1\ndocker stop lab_broker-3_1\ndocker ps -q -f status=exited\n",
    );
    check(
        &ran,
        1,
        &[
            "No such container: kafka-ui-1. The containers are controller-1,",
            "status=exited",
            "changing broker-3",
        ],
    );
}

#[test]
fn a_guess_never_takes_a_controller_for_a_broker() {
    let folder = folder();
    folder.write(
        "x.ron",
        "(name: \"x\", control: Kraft(controllers: [1, 2, 3]), brokers: [4, 5, 6])",
    );
    let commands = "docker stop broker-1\ndocker stop controller-4\ndocker stop broker-4 controller-1\ndocker ps -q\n";
    let parts = [
        "is called broker-1",
        "is called controller-4",
        "changing kafka5 kafka6 kafka2 kafka3",
    ];
    check(&run(&folder, "--from x.ron", commands), 1, &parts);
}

#[test]
fn notes_run_on_the_file_that_they_come_with() {
    for notes in ["named.sh", "named.md"] {
        let ran = folder().line(&format!("run {notes} --from named.yaml"));
        check(&ran, 0, &["Leader: 2 Replicas: 1,2,3 Isr: 2,3"]);
    }
    check(&folder().line("run named.md"), 1, &["--from named.yaml"]);
}

#[test]
fn notes_run_on_the_compose_file_that_they_show() {
    let folder = folder();
    let (compose, notes) = (folder.read("named.yaml"), folder.read("named.md"));
    folder.write(
        "all.md",
        format!(
            "```yaml\n{SHOP}```\n```yaml\n{}```\n```yaml\n{compose}```\n\n{notes}",
            folder.read("six.yaml")
        ),
    );
    check(
        &folder.line("run all.md"),
        0,
        &["Isr: 2,3", "the compose file in all.md"],
    );
    check(&folder.line("run all.md --brokers 3"), 1, &["is called north"]);
}

#[test]
fn notes_find_the_files_beside_them() {
    let folder = folder();
    folder.write("shop/notes.sh", "./greet.sh\n");
    folder.write("shop/greet.sh", "cat greeting.txt\n");
    folder.write("shop/greeting.txt", "hello\n");
    check(&folder.line("run shop/notes.sh --from shop"), 0, &["hello"]);
}

#[test]
fn a_port_that_no_broker_has_is_refused() {
    let commands = "\
kafka-topics --bootstrap-server localhost:9192 --list
docker exec south kafka-topics --bootstrap-server localhost:9092 --create --topic pots --replication-factor 1
docker exec south kafka-topics --bootstrap-server localhost:19092 --list
docker exec south kafka-metadata-quorum --bootstrap-server south:9092 describe --status
docker exec south kafka-log-dirs --bootstrap-server south:9092 --describe
docker stop north
netstat -ln
";
    let parts = [
        "localhost:9192 reaches no broker: the brokers are at localhost:19092,localhost:29092,localhost:39092",
        "Created topic pots.",
        "localhost:19092 reaches no broker from south",
        "CONTROLLER://west:9093",
        "\"/var/lib/kafka/data\"",
        "so far tcp6 0 0 :::29092 :::* LISTEN 4002/java tcp6 0 0 :::39092",
    ];
    check(&run(&folder(), "--from named.yaml --release 3.9", commands), 1, &parts);
}

#[test]
fn a_group_has_the_address_of_the_listener_that_the_tool_uses() {
    let commands = "\
echo cup | kafka-console-producer --bootstrap-server localhost:19092 --topic pots
kafka-console-consumer --bootstrap-server localhost:19092 --topic pots --group g --from-beginning --max-messages 1
kafka-consumer-groups --bootstrap-server localhost:19092 --describe --group g --state
kafka-consumer-groups --bootstrap-server north:9092 --describe --group g --state
";
    check(
        &run(&folder(), "--from named.yaml", commands),
        0,
        &["#MEMBERS g localhost:", "#MEMBERS g", ":9092 ("],
    );
}

#[test]
fn other_containers_stop_and_start_without_the_cluster() {
    let commands = format!(
        "docker compose ps\ndocker compose stop ui\n{STATES}docker start shop-ui-1\ndocker stop kafka1 keeper\n{STATES}"
    );
    let parts = [
        "shop-kafka1-1 bitnami/kafka:3.5 kafka1 Up 0.0.0.0:9093->9092/tcp second",
        "shop-kafka1-1=running second=running shop-keeper-1=running shop-ui-1=exited",
        "shop-kafka1-1=exited second=running shop-keeper-1=exited shop-ui-1=running",
    ];
    check(&run(&folder(), "--from shop", &commands), 0, &parts);
}

#[test]
fn down_keeps_the_data_of_volumes_unless_it_removes_them() {
    let again =
        "docker compose up -d\nsleep 60\necho topics: $(kafka-topics --bootstrap-server localhost:9094 --list) .\n";
    let commands =
        format!("{CREATE}docker compose down\ndocker start second\n{again}docker compose down -v\n{again}{CREATE}");
    let parts = [
        "No such container: second",
        "topics: pots .",
        "topics: .",
        "Created topic pots.",
    ];
    check(&run(&folder(), "--from shop", &commands), 0, &parts);
}

#[test]
fn a_removed_container_returns_without_its_data() {
    let commands = "\
kafka-topics --bootstrap-server localhost:19092 --create --topic pots --replica-assignment 1
echo cup | kafka-console-producer --bootstrap-server localhost:19092 --topic pots
docker rm north
docker rm -f north
docker compose up -d
";
    check(
        &run(&folder(), "--from named.yaml", commands),
        1,
        &["container is running", "record is gone: cup"],
    );
}

#[test]
fn properties_files_name_their_nodes_ports_and_directories() {
    let folder = folder();
    for (name, id, port) in [("east-2", 1, 7001), ("west-1", 2, 7002)] {
        let text = format!(
            "broker.id={id}\nlisteners=PLAINTEXT://:{port}\nlog.dirs=/srv/{name}\nzookeeper.connect=localhost:2181\n"
        );
        folder.write(&format!("lab/config/{name}.properties"), text);
    }
    let commands = "\
kafka-topics --bootstrap-server localhost:7002 --create --topic pots --replica-assignment 1:2
ls /srv/west-1
pkill -f west-1.properties
kafka-topics --bootstrap-server localhost:7001 --describe
rm -rf /srv/west-1/pots-1
kafka-server-start.sh config/west-1.properties
jps -m
";
    let parts = [
        "pots-0",
        "Replicas: 1,2 Isr: 1 ",
        "broker 2 has no pots-1",
        "4002 kafka.Kafka lab/config/west-1.properties",
    ];
    check(&run(&folder, "--from lab", commands), 0, &parts);
}

#[test]
fn the_pods_of_strimzi_are_its_nodes() {
    let folder = folder();
    let pool = |name: &str, count: u32| {
        format!(
            "---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaNodePool\nmetadata: {{name: {name}}}\nspec: {{replicas: {count}, roles: [{name}]}}\n"
        )
    };
    let cluster =
        "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: mine}\nspec: {kafka: {version: 4.0.0}}\n";
    folder.write(
        "kafka.yaml",
        format!("{cluster}{}{}", pool("broker", 2), pool("controller", 1)),
    );
    let commands = "\
kafka-topics --bootstrap-server mine-kafka-bootstrap.kafka.svc:9092 --create --topic pots --replica-assignment 0:1
.power mine-broker-0
kafka-topics --bootstrap-server mine-kafka-bootstrap:9092 --describe
.power mine-controller-2
";
    check(
        &run(&folder, "--from kafka.yaml", commands),
        0,
        &["Leader: 1 Replicas: 0,1 Isr: 1"],
    );
}

#[test]
fn the_file_of_zookeeper_is_no_broker() {
    let ran = folder().line("new scenario z --from zookeeper.properties");
    check(
        &ran,
        4,
        &["zookeeper.properties describes ZooKeeper, and the files name no broker"],
    );
}

#[test]
fn a_stored_command_means_the_same_nodes_without_the_deployment() {
    let mut scenario = Scenario::new("x", Control::kraft([101]), [0, 1]);
    let row = |process, name: &str| Instance {
        process,
        names: vec![name.to_owned()],
        ..Instance::default()
    };
    let node = |id| Some(Process::Node(NodeId(id)));
    scenario.deployment = vec![row(node(0), "kafka1"), row(node(1), "north"), row(None, "ui")];
    let nodes = scenario.nodes();
    assert_eq!(nodes.container("kafka1"), Some(Contained::Node(NodeId(0))));
    assert_eq!(nodes.container("ui"), Some(Contained::Other("ui".to_owned())));
    for (typed, stored) in [
        ("docker stop kafka1 north", "docker stop kafka0 kafka1"),
        (".cut north kafka1", ".cut kafka1 kafka0"),
        (
            "kafka-topics --bootstrap-server kafka1:9092 --list",
            "kafka-topics --bootstrap-server kafka0:9092 --list",
        ),
    ] {
        let command = Command::parse(typed.parse().unwrap(), &Context::of(&nodes)).unwrap();
        assert_eq!(command.stored(), stored);
    }
}

#[test]
fn real_clients_get_the_ports_and_faults_the_names_of_the_file() {
    let (folder, mut compose) = (folder(), folder().read("named.yaml"));
    let free = [(); 3].map(|()| TcpListener::bind("127.0.0.1:0").unwrap());
    let page = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port();
    let ports = free.map(|socket| socket.local_addr().unwrap().port());
    for (own, port) in ["19092", "29092", "39092"].iter().zip(ports) {
        compose = compose.replace(&format!("\"{own}:"), &format!("\"{port}:"));
    }
    folder.write("free.yaml", compose);
    assert_eq!(folder.line("new scenario x --from free.yaml").code, 0);
    let mut serve = folder.command(&[
        "serve",
        "x.ron",
        "--kafka",
        &ports[0].to_string(),
        "--port",
        &page.to_string(),
    ]);
    let mut server = serve.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
    let mut lines = BufReader::new(server.stdout.take().unwrap()).lines();
    let bootstrap = lines.nth(1).unwrap().unwrap();
    let commands = "docker kill west; .wait until west is down; docker ps -q";
    let killed = folder.sim(&["ctl", "--port", &page.to_string(), commands]);
    server.kill().unwrap();
    server.wait().unwrap();
    let addresses = ports.map(|port| format!("127.0.0.1:{port}")).join(",");
    assert_eq!(bootstrap, format!("bootstrap.servers={addresses}"));
    check(&killed, 0, &["west", "north south"]);
}

#[test]
fn any_release_is_a_preset() {
    let folder = folder();
    check(
        &folder.line("run places.sh --release zk-3.5"),
        0,
        &["Created topic", "zk-3.5 is modelled as zk-3.9"],
    );
    for (name, version) in [
        ("3.6", "3.6.0"),
        ("2.7.1", "2.8.0"),
        ("zk-2.7", "2.8.0"),
        ("kraft-4.4.0", "4.4.0"),
    ] {
        check(
            &run(&folder, &format!("--release {name}"), "kafka-topics --version"),
            0,
            &[version],
        );
    }
    check(
        &run(&folder, "--from shop --release 3.6", "kafka-topics --version"),
        0,
        &["3.9.0"],
    );
    for (name, reason) in [
        ("zk-4.0", "has no ZooKeeper"),
        ("kraft-2.7", "has no KRaft"),
        ("2.9", "no Kafka 2.9"),
    ] {
        check(&folder.line(&format!("run tour --release {name}")), 2, &[reason]);
    }
}

#[test]
fn a_built_in_scenario_takes_the_control_plane_of_the_preset() {
    let folder = Folder::new();
    check(&folder.line("run tour --release zk-2.7"), 0, &["zk-2.8"]);
    check(
        &folder.line("explore --release zk-3.9 --sampler swarm --runs 3 --expect any --no-shrink"),
        0,
        &["Kafka 3.9 (ZooKeeper)"],
    );
}

#[test]
fn a_removed_volume_takes_the_data_of_its_broker() {
    let commands = "\
docker volume rm shop_two
docker compose rm -fs kafka2
docker volume prune -f
docker volume ls
docker volume rm shop_two
docker volume rm two
docker compose up -d kafka2
docker logs second | grep -c 'Created log for partition pots-0'
";
    let parts = [
        "remove shop_two: volume is in use",
        "local one local two local keeper",
        "rm shop_two shop_two",
        "two is no volume of a node",
        "all replicas were in sync after 5.7 s 2",
    ];
    check(
        &run(&folder(), "--from shop", &format!("{CREATE}{commands}")),
        1,
        &parts,
    );
}

#[test]
fn a_service_has_the_replicas_that_the_notes_ask_for() {
    let folder = folder();
    let compose = "services:\n  zk: {image: zookeeper}\n  kafka:\n    image: wurstmeister/kafka\n    ports: ['9092']\n    \
                   environment: {KAFKA_ZOOKEEPER_CONNECT: 'zk:2181'}\n";
    folder.write("scaled.yaml", compose);
    let commands = format!(
        "docker-compose up -d --scale=kafka=3\ndocker stop lab_kafka_2\n{STATES}docker-compose scale kafka=2\n{STATES}\
         docker exec lab_kafka_1 kafka-configs --bootstrap-server localhost:9092 --broker 1001 --describe --all \
         | grep offsets.topic.replication\nN=4; docker compose up -d --scale kafka=$N\n"
    );
    let parts = [
        "kafka-1=running kafka-2=exited kafka-3=running zk=running",
        "kafka-1=running kafka-2=running zk=running",
        "offsets.topic.replication.factor=1",
        "kafka has at most 3 containers here",
    ];
    check(&run(&folder, "--from scaled.yaml", &commands), 1, &parts);
}

#[test]
fn any_name_of_the_host_reaches_the_published_ports() {
    let commands = "\
kafka-topics --bootstrap-server workshop:19092 --create --topic pots --replication-factor 1
docker exec south kafka-topics --bootstrap-server workshop:19092 --list
";
    let parts = ["Created topic pots.", "workshop:19092 reaches no broker from south"];
    check(&run(&folder(), "--from named.yaml", commands), 1, &parts);
}

#[test]
fn zookeeper_logs_the_session_of_a_killed_broker_and_not_that_of_a_stopped_one() {
    let commands = "docker stop kafka1\ndocker kill kafka2\nsleep 30\ndocker logs zookeeper | cut -d' ' -f4-9\n";
    let ran = run(&folder(), "--release zk-3.9", commands);
    check(
        &ran,
        0,
        &[
            "binding to port",
            "Expiring session 0x1000000000200",
            "timeout of 18000ms",
        ],
    );
    assert_eq!(ran.stdout.matches("Expiring").count(), 1, "{}", ran.stdout);
}

#[test]
fn without_a_deployment_the_shipped_file_and_the_unit_mean_the_first_broker() {
    let commands = format!(
        "systemctl stop kafka\nsystemctl stop kafka # broker 3\n{STATES}bin/kafka-server-start.sh config/server.properties &\n{STATES}"
    );
    let parts = [
        "`kafka` is broker 1, the first one",
        "kafka1=exited kafka2=running kafka3=exited",
        "kafka1=running kafka2=running kafka3=exited",
    ];
    check(&run(&folder(), "", &commands), 0, &parts);
}

#[test]
fn a_broker_halts_if_its_log_directory_is_removed() {
    let commands = format!("rm -rf /var/lib/kafka-2\n{STATES}echo cup > pots.txt\nls -l\n.disk wipe kafka1\n{STATES}");
    let parts = [
        "node 2 halts, because its log directory is gone",
        "kafka1=running kafka2=exited",
        "user 4 pots.txt",
        "kafka1=exited kafka2=exited",
    ];
    check(&run(&folder(), "", &commands), 0, &parts);
}

#[test]
fn notes_that_need_zookeeper_get_it_unless_they_name_a_preset() {
    let commands = "zookeeper-shell localhost:2181 ls /brokers/ids\n";
    check(
        &run(&folder(), "", commands),
        0,
        &["[1, 2, 3]", "so the cluster is zk-3.9"],
    );
    check(
        &run(&folder(), "--release 4.1", commands),
        1,
        &["needs a cluster with ZooKeeper"],
    );
    let mixed = format!("{commands}kafka-storage random-uuid\n");
    check(&run(&folder(), "", &mixed), 1, &["needs a cluster with ZooKeeper"]);
}

#[test]
fn a_prune_removes_the_containers_that_have_exited() {
    let commands = format!(
        "docker --version\ndocker port second\ndocker kill --signal=KILL second\ndocker stop --time=5 ui\n\
         docker system prune -f\n{STATES}"
    );
    let parts = [
        "9092/tcp -> 0.0.0.0:9094",
        "Deleted Containers: second shop-ui-1",
        "shop-kafka1-1=running shop-keeper-1=running",
    ];
    check(&run(&folder(), "--from shop", &commands), 0, &parts);
}

#[test]
fn rm_and_mv_change_written_files_and_log_directories() {
    let commands = "echo cup > a; echo jug > b; rm a kafka.tgz; mv b c; ls; cat c\nmv /var/lib/kafka-3 old\n";
    let parts = ["cat c c jug $", "node 3 halts, because its log directory is gone"];
    check(&run(&folder(), "", commands), 0, &parts);
}

#[test]
fn kcat_lists_the_addresses_that_the_brokers_advertise() {
    let ran = run(
        &folder(),
        "--from named.yaml",
        "kcat -b north:9092 -L\nkcat -b localhost:19092 -L\n",
    );
    check(&ran, 0, &["broker 2 at south:9092", "broker 2 at localhost:29092"]);
}

#[test]
fn a_prune_of_all_volumes_takes_only_those_of_removed_containers() {
    let commands = "docker compose rm -fs kafka2\ndocker volume prune -af\ndocker volume ls\n";
    let parts = ["Deleted Volumes: two $", "local one local keeper"];
    check(&run(&folder(), "--from shop", commands), 0, &parts);
}

#[test]
fn a_prune_with_a_filter_is_refused_and_removes_nothing() {
    for prune in [
        "container prune -f --filter until=24h",
        "system prune --filter=label=a",
        "volume prune -a --filter=label=a",
    ] {
        let commands = format!("docker stop second\ndocker {prune}\ndocker start second\ndocker volume ls -q\n");
        let parts = ["is not modelled", "docker start second second", "one two keeper"];
        check(&run(&folder(), "--from shop", &commands), 1, &parts);
    }
}
