//! Parses `exec` and `run` of `kubectl`, and executes its commands for the pods of a cluster.
//!
//! A deleted pod shuts down and restarts with its disk, and `--force` kills it.

use sim_tools::command::Nodes;

use super::call::{Destination, Wrapped, command_of, line, only_waits};
use super::options::Options;
use crate::routes::Stream;
use crate::script::{Flow, Script, refused};

/// The options without a value. `-f` is one for `logs`, and names a file otherwise.
const SWITCHES: &str = "-i -t -q -w -A --stdin --tty --quiet --rm --command --attach --force --now --wait --watch --all \
    --all-namespaces --no-headers --ignore-not-found --show-labels --follow --previous --timestamps";
const PODS: [&str; 3] = ["pod", "pods", "po"];
const STATEFUL_SETS: [&str; 3] = ["sts", "statefulset", "statefulsets"];

/// Returns the name of a resource without its kind, as in `pod/kafka-1`.
fn without_kind(word: &str) -> &str {
    word.rsplit('/').next().unwrap_or(word)
}

/// Returns the command behind `exec` or `run`. Returns `None` for other verbs.
pub(super) fn unwrap(args: &[String]) -> Option<Result<Wrapped, String>> {
    let mut options = Options::default();
    let (verb, rest) = options.read(args, SWITCHES).split_first()?;
    if verb != "exec" && verb != "run" {
        return None;
    }
    let Some((pod, rest)) = options.read(rest, SWITCHES).split_first() else {
        return Some(Err(format!("kubectl {verb} names no pod")));
    };
    let command = options.read(rest, SWITCHES);
    let command = command.strip_prefix(&line(&["--"])[..]).unwrap_or(command);
    Some(match verb.as_str() {
        "exec" if command.is_empty() => Err("kubectl exec runs no command".to_owned()),
        "exec" => Ok(Wrapped::new(
            Destination::Container(without_kind(pod).to_owned()),
            command,
        )),
        _ => command_of(options.value(&["--image"]).unwrap_or(pod), None, command).map(|mut words| {
            let is_attached = options.has_letter('i') || options.has("--stdin");
            if !is_attached && only_waits(&words) {
                words.clear();
            }
            Wrapped {
                variables: line(&options.values(&["--env"])),
                ..Wrapped::new(Destination::NewContainer(pod.clone()), &words)
            }
        }),
    })
}

impl Script<'_> {
    /// Executes a command of `kubectl` that runs no other program.
    pub(super) fn kubectl(&mut self, args: &[String]) -> Flow<()> {
        let switches = if args.iter().any(|word| word == "logs") {
            format!("{SWITCHES} -f -p")
        } else {
            SWITCHES.to_owned()
        };
        let mut options = Options::default();
        let (words, _) = options.read_all(args, &switches);
        if let ["logs", pod, ..] = words[..] {
            let tail = options.value(&["--tail"]).map(|lines| ["--tail", lines]);
            let flags = tail.as_ref().map_or(&[][..], |tail| tail);
            return self.program(line(&[&["docker", "logs"], flags, &[without_kind(pod)]].concat()), "");
        }
        // `pod/kafka-1` is the same as `pod kafka-1`.
        let words: Vec<&str> = words.iter().flat_map(|word| word.split('/')).collect();
        self.shell.status = 0;
        match &words[..] {
            ["delete", kind, pods @ ..] if PODS.contains(kind) => self.delete_pods(pods, &options),
            ["get", kind, pods @ ..] if PODS.contains(kind) => self.get_pods(pods, &options),
            ["scale", kind, set] if STATEFUL_SETS.contains(kind) => self.scale(set, &options),
            ["rollout", "restart", kind, set] if STATEFUL_SETS.contains(kind) => {
                for pod in self.pods_of(set)?.iter().rev() {
                    self.compose("restart", pod)?;
                }
                self.print(Stream::Output, format!("statefulset.apps/{set} restarted\n"));
                Ok(())
            }
            ["wait", ..] | ["rollout", "status", ..] => self.program(line(&[".settle"]), ""),
            ["create", "namespace" | "ns", _] | ["config" | "port-forward", ..] => Ok(()),
            [verb @ ("apply" | "create"), ..] => Err(refused(format!(
                "kubectl {verb} is not modelled: `--from FILE` reads the cluster and its topics from manifests"
            ))),
            _ => Err(refused(format!(
                "kubectl {} is not modelled: it has exec, run, logs, get pods, delete pod, scale and rollout here",
                words.iter().take(2).copied().collect::<Vec<_>>().join(" ")
            ))),
        }
    }

    fn compose(&mut self, verb: &str, pod: &str) -> Flow<()> {
        self.program(line(&["docker", "compose", verb, pod]), "")
    }

    /// A deleted pod of the cluster stops, and its controller creates it again with the same volume.
    fn delete_pods(&mut self, pods: &[&str], options: &Options<'_>) -> Flow<()> {
        let pods: Vec<&str> = pods.iter().copied().filter(|word| !PODS.contains(word)).collect();
        if pods.is_empty() {
            return Err(refused("kubectl delete pod needs the names of pods here".to_owned()));
        }
        let is_killed =
            options.has("--force") || options.has("--now") || options.value(&["--grace-period"]) == Some("0");
        let is_node = |pod: &&str| self.shell.own_containers.remove(pod).is_none();
        let nodes: Vec<&str> = pods.iter().copied().filter(is_node).collect();
        let verbs: &[&str] = if is_killed { &["kill", "start"] } else { &["restart"] };
        for verb in verbs.iter().filter(|_| !nodes.is_empty()) {
            self.program(line(&[&["docker", "compose", verb], &nodes[..]].concat()), "")?;
            if self.shell.status != 0 {
                return Ok(());
            }
        }
        let how = if options.has("--force") {
            "force deleted"
        } else {
            "deleted"
        };
        for pod in pods {
            self.print(Stream::Output, format!("pod \"{pod}\" {how}\n"));
        }
        Ok(())
    }

    /// Prints the pods that run. Differs from Kubernetes: the table has no restarts and no ages.
    fn get_pods(&mut self, wanted: &[&str], options: &Options<'_>) -> Flow<()> {
        let format = options.value(&["-o", "--output"]);
        if let Some(format) = format.filter(|format| !["name", "wide"].contains(format)) {
            return Err(refused(format!(
                "kubectl get pods -o {format} is not modelled: name and wide are"
            )));
        }
        if options.value(&["-l", "--selector"]).is_some() {
            self.print(Stream::Terminal, "# labels are not modelled, so these are all pods\n");
        }
        let running = self.output_of("docker ps --format '{{.Names}}'")?;
        let nodes: &Nodes = &self.shell.nodes;
        let is_same =
            |one: &str, other: &str| one == other || nodes.node(one).is_some_and(|id| nodes.node(other) == Some(id));
        let mut pods: Vec<&str> = running.lines().collect();
        pods.retain(|pod| wanted.is_empty() || wanted.iter().any(|name| is_same(name, pod)));
        let width = pods.iter().map(|pod| pod.len()).max().unwrap_or(0).max(4);
        let has_heading = format != Some("name") && !options.has("--no-headers") && !pods.is_empty();
        let heading = has_heading.then(|| format!("{:width$}   READY   STATUS\n", "NAME"));
        let rows = pods.iter().map(|pod| match format {
            Some("name") => format!("pod/{pod}\n"),
            _ => format!("{pod:width$}   1/1     Running\n"),
        });
        let text: String = heading.into_iter().chain(rows).collect();
        if pods.is_empty() {
            self.print(Stream::Errors, "No resources found\n");
            self.shell.status = u8::from(!wanted.is_empty());
        }
        self.print(Stream::Output, text);
        Ok(())
    }

    /// Returns the pods of a stateful set that are nodes of the cluster, in their order.
    fn pods_of(&self, set: &str) -> Flow<Vec<String>> {
        let pods = (0..).map(|ordinal| format!("{set}-{ordinal}"));
        let nodes = &self.shell.nodes;
        // Behind the last pod of a deployment, the next ordinal could be the id of one of its nodes.
        let exists =
            |pod: &String| nodes.node(pod).is_some() && (!nodes.has_containers() || nodes.called(pod).is_some());
        let pods: Vec<String> = pods.take_while(exists).collect();
        if pods.is_empty() {
            Err(refused(format!(
                "no node of the cluster is called {set}-0: give the manifests with `--from`, or `--brokers 0,1,2`"
            )))
        } else {
            Ok(pods)
        }
    }

    /// Stops the pods whose ordinal is too high, the last one first, and starts the others.
    fn scale(&mut self, set: &str, options: &Options<'_>) -> Flow<()> {
        let pods = self.pods_of(set)?;
        let replicas = options.value(&["--replicas"]).and_then(|count| count.parse().ok());
        let Some(replicas) = replicas.filter(|replicas| *replicas <= pods.len()) else {
            let most = pods.len();
            return Err(refused(format!("kubectl scale needs --replicas from 0 to {most} here")));
        };
        let runs = |script: &Self, pod: &str| script.shell.nodes.node(pod).is_some_and(|id| script.machine.runs(id));
        for pod in pods[replicas..].iter().rev() {
            if runs(self, pod) {
                self.compose("stop", pod)?;
            }
        }
        for pod in &pods[..replicas] {
            if !runs(self, pod) {
                self.compose("start", pod)?;
            }
        }
        self.print(Stream::Output, format!("statefulset.apps/{set} scaled\n"));
        Ok(())
    }
}
