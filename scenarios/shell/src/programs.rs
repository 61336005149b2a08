//! The names of programs that notes contain.
//!
//! # Other programs
//!
//! | Purpose | Commands |
//! |---|---|
//! | a broker's files, such as `kafka-1/orders-0` | `ls`, `cat`, `df`, `rm`, `truncate`, `dd` and `fallocate`; `chmod`, `cp -a` and `mv` of a log directory |
//! | ZooKeeper | `zookeeper-shell` and `zkCli`, to list brokers and topics, and to read the controller and the state of a partition; `kafka-preferred-replica-election` |
//! | processes | `kafka-server-start`, `kafka-server-stop`, `kill`, `pkill`, `ps`, `jps`, `pgrep`, `netstat`, `ss`, `lsof`, `systemctl`, `service`, `journalctl` |
//! | containers | `docker` with `ps`, `logs`, `inspect -f`, `start`, `stop`, `restart`, `kill`, `pause`, `unpause`, `rm`, `cp`, `port`, `volume`, `system prune`, `network connect` and `disconnect`; `docker compose`, also with `up`, `down` and `scale`; `kubectl` and `oc` with `get pods`, `logs`, `delete pod`, `scale` and `rollout restart` |
//! | wrappers | `exec` and `run` of Docker and Kubernetes, which can start tools but no new broker; `ssh`, `sudo`, `timeout`, `watch` (once) |
//! | Bash | pipes, redirections, variables, loops, functions, aliases, here-documents, jobs, and the common flags of `grep`, `head`, `tail`, `wc`, `sort`, `uniq`, `cut`, `tr`, `awk`, `sed`, `jq` and `xargs` |

/// Commands that change nothing in a cluster: those that prepare a machine, and settings of the shell.
const WITHOUT_EFFECT: &str = "\
    cd pushd popd mkdir clear cls set setlocal shopt rem :: pwd wait trap umask ulimit alias hash chmod chown \
    touch ln cp mv scp tar unzip wget apt apt-get yum dnf brew pip pip3 vi vim nano systemctl service history \
    useradd groupadd firewall-cmd ufw git";
/// Verbs of Docker that prepare a machine, or that describe its installation.
const DOCKER_WITHOUT_EFFECT: &str = "pull build login tag image images rmi info version --version -v config";

/// The scripts of Kafka besides the tools that are modelled. Other names with `kafka-` are often containers or topics.
const KAFKA_SCRIPTS: &str = "\
    kafka-server-start kafka-server-stop kafka-run-class kafka-acls kafka-cluster kafka-broker-api-versions \
    kafka-producer-perf-test kafka-consumer-perf-test kafka-preferred-replica-election kafka-metadata-shell \
    kafka-replica-verification zookeeper-server-start zookeeper-server-stop zookeeper-shell zkServer zkCli";
/// Programs that act on a cluster, and that need arguments.
const CLUSTER_PROGRAMS: &str = "docker docker-compose podman podman-compose nerdctl kubectl oc systemctl kcat kafkacat";

/// Other programs that a line may begin with. They need not be modelled: a refusal is better than silence.
const KNOWN: &str = "\
    sudo nohup time exec env command watch timeout winpty echo printf cat tee seq sleep date ls ll dir rm rmdir kill \
    pkill killall ps jps pgrep jobs fg bg exit logout export unset source . eval read test [ [[ true false for while \
    until if case function grep egrep head tail wc sort awk sed bash sh zsh let type curl ssh xargs jq netstat ss lsof \
    nc telnet python python3 java javac node go cargo mvn gradle npm npx yarn dotnet make helm minikube kind vagrant \
    terraform ansible-playbook confluent rpk kafkactl iptables tc ping su which find tree du df less more open \
    declare local readonly journalctl taskkill xxd hexdump strings openssl keytool";
/// Programs whose names are also ordinary words, with which records and sentences begin.
const ORDINARY_WORDS: &str = "\
    time exec env command watch timeout sleep date kill jobs exit export source . eval read test true false for while \
    until if case function head tail sort let type python java node go kind confluent ping which find tree less more \
    open declare local strings set wait trap alias hash touch service history clear rem seq";
/// Programs that are complete commands without arguments.
const WITHOUT_ARGUMENTS: &str =
    "ls ll dir ps jps pwd jobs fg bg exit logout date clear cls wait bash sh popd make quit";
/// Programs whose arguments are any text.
const WITH_TEXT: &str = "echo printf grep egrep cat vi vim nano less which alias pgrep pkill";

pub(crate) fn is_among(names: &str, name: &str) -> bool {
    names.split(' ').any(|known| known == name)
}

/// Returns true if a command changes nothing in a cluster. `curl` with a file downloads something; otherwise it asks a server.
pub(super) fn has_no_effect(name: &str, args: &[String]) -> bool {
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    match (name, &args[..]) {
        ("curl", _) => args
            .iter()
            .any(|word| word.starts_with('-') && (word.ends_with(['o', 'O']) || *word == "--output")),
        ("python" | "python3", ["-m", "venv" | "pip", ..]) | ("quit", []) => true,
        ("docker", ["network", "create" | "ls" | "rm" | "prune", ..]) | ("java", ["-version" | "--version"]) => true,
        ("docker", ["compose", verb, ..]) | ("docker" | "docker-compose", [verb, ..]) => {
            is_among(DOCKER_WITHOUT_EFFECT, verb)
        }
        _ => WITHOUT_EFFECT.split(' ').any(|known| known.eq_ignore_ascii_case(name)),
    }
}

/// Returns true for a script in the folder `bin` of Kafka or ZooKeeper.
pub(super) fn is_kafka_script(name: &str) -> bool {
    is_among(KAFKA_SCRIPTS, name)
        || (name.starts_with("kafka-") && sim_tools::command::tools::names().any(|tool| tool == name))
}

/// Returns true for a program besides Kafka's scripts that acts on a cluster, such as `docker`.
pub(super) fn is_cluster_program(name: &str) -> bool {
    is_among(CLUSTER_PROGRAMS, name)
}

/// Returns true for any program that notes often contain.
pub(super) fn is_known(name: &str) -> bool {
    is_among(KNOWN, name) || is_among(WITHOUT_EFFECT, name) || is_cluster_program(name) || is_kafka_script(name)
}

/// Returns true for the path of a script that an author has written. The scripts of a real installation are modelled instead.
pub(super) fn is_own_script(path: &str) -> bool {
    let name = sim_tools::command::program_name(path);
    let is_installed = is_kafka_script(name) || path.split('/').any(|folder| folder == "bin");
    path.contains('/') && path.ends_with(".sh") && !is_installed
}

/// Returns true if the name of a program may also begin a record or a sentence, such as `test`.
pub(super) fn is_ordinary_word(name: &str) -> bool {
    is_among(ORDINARY_WORDS, name)
}

/// Returns true if the name alone is a complete command.
pub(super) fn needs_no_arguments(name: &str) -> bool {
    is_among(WITHOUT_ARGUMENTS, name) || is_kafka_script(name)
}

/// Returns true if the arguments of a program may be any text, such as a sentence or the name of another program.
pub(super) fn takes_text(name: &str) -> bool {
    is_among(WITH_TEXT, name)
}

/// Returns true for a command of the simulator, such as `.events`. `.profile.sh` and `./script` are files.
pub(super) fn is_simulator_command(program: &str) -> bool {
    let name = program.strip_prefix('.').unwrap_or_default();
    name.starts_with(|letter: char| letter.is_ascii_lowercase()) && !name.contains(['/', '.'])
}
