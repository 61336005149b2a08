//! The cluster of a driver, as the calls of its user have described it.

use std::path::Path;

use scenarios::diagnosis::known::{self, KnownKind};
use sim_formats::build::names;
use sim_formats::scenario::load::{check, load_file};
use sim_formats::scenario::schema::{Control, Faults, Scenario, Topic};
use sim_formats::scenario::settings::{SETTINGS, client_setting};
use sim_formats::workload;
use sim_text::input::diagnostic::{Diagnostic, Severity};
use sim_text::input::spelling::did_you_mean;

use crate::outcome::Cause;
use crate::script::TOPIC;

/// A scenario with the first mistake in its description. A driver reports that when it plays a script.
#[derive(Clone, Debug)]
pub(crate) struct Setup {
    scenario: Scenario,
    /// The names of the bugs that the user has allowed.
    allowed: Vec<&'static str>,
    mistake: Option<String>,
}

impl Setup {
    /// Returns three brokers of the newest release.
    pub(crate) fn new() -> Self {
        let mut scenario = Scenario::new("script", Control::kraft([103]), [1, 2, 3]);
        scenario.topics = vec![Topic::new(TOPIC, [[1, 2, 3]]).with("min.insync.replicas", 2)];
        Self {
            scenario,
            allowed: Vec::new(),
            mistake: None,
        }
    }

    /// Takes the cluster of a scenario file, without its clients, its script and its faults.
    pub(crate) fn of_file(path: &Path) -> Self {
        let mut setup = Self::new();
        match load_file(path, &names()) {
            Ok(loaded) => {
                let default_topics = std::mem::replace(&mut setup.scenario, loaded.scenario).topics;
                let scenario = &mut setup.scenario;
                (scenario.clients, scenario.script, scenario.meanwhile) = (Vec::new(), Vec::new(), Vec::new());
                (scenario.faults, scenario.properties) = (Faults::default(), Vec::new());
                (scenario.clock, scenario.witnesses, scenario.expect) = Default::default();
                if scenario.topics.is_empty() {
                    let replicas: Vec<u32> = scenario.brokers.iter().take(3).map(|id| id.0).collect();
                    scenario.topics = vec![Topic::new(&default_topics[0].name, [replicas])];
                }
            }
            Err(problems) => setup.refuse(format!(
                "{}: {}",
                path.display(),
                first_error(problems).unwrap_or_default()
            )),
        }
        setup
    }

    /// Takes the name of a preset or of a release, and the control plane that it needs.
    pub(crate) fn set_release(&mut self, name: &str) {
        let preset = match sim_formats::preset::of_release(name, None) {
            Ok(of_release) => of_release.unwrap_or(name),
            Err(why) => return self.refuse(why),
        };
        preset.clone_into(&mut self.scenario.preset);
        if preset.starts_with("zk-") && !matches!(self.scenario.control, Control::ZooKeeper { .. }) {
            self.scenario.control = Control::ZooKeeper {
                ensemble: 1,
                protocol: None,
                session: None,
            };
        }
        if name != preset {
            self.scenario.set_release(name);
            preset.clone_into(&mut self.scenario.preset);
        }
    }

    /// Gives the cluster so many brokers, and the topic a replica on each.
    pub(crate) fn set_replicas(&mut self, count: u32) {
        // The id of the controller is above these.
        if !(1..=9).contains(&count) {
            return self.refuse(format!("a partition has 1 to 9 replicas, and not {count}"));
        }
        let replicas: Vec<u32> = (1..=count).collect();
        let resized = Scenario::new("", self.scenario.control.clone(), replicas.clone());
        self.scenario.brokers = resized.brokers;
        let topic = &mut self.scenario.topics[0];
        *topic = Topic {
            config: topic.config.clone(),
            ..Topic::new(&topic.name, [replicas])
        };
    }

    /// Changes a setting of the topics or of the brokers, or a switch, as `--set` does.
    pub(crate) fn set(&mut self, name: &str, value: &str) {
        let gaps = self.scenario.gaps();
        if name == workload::REPLICATION {
            if let Err(why) = workload::set(&mut self.scenario, &[(name, value)]) {
                self.refuse(why);
            }
        } else if !self.scenario.set(name, value) {
            if client_setting(name).is_some() {
                return self.refuse(format!(
                    "`{name}` is a setting of a client: give it to your own client in a live test"
                ));
            }
            let similar = did_you_mean(name, SETTINGS.iter().map(|setting| setting.name).chain(workload::KEYS));
            let help = similar.map_or(String::new(), |similar| format!("; did you mean `{similar}`?"));
            self.refuse(format!("there is no setting `{name}`{help}"));
        } else if let Some(gap) = self.scenario.gaps().difference(&gaps).next() {
            self.refuse(format!("{} is not modelled: {}", gap.name, gap.reason));
        }
    }

    /// Takes the name of a bug, in the spelling of `sim list bugs` or of a verdict.
    pub(crate) fn allow(&mut self, bug: &str) {
        let Some(known) = known::named(&bug.to_lowercase()) else {
            let similar = did_you_mean(bug, known::catalogue().iter().map(|known| known.name.as_str()));
            let help = similar.map_or("`sim list bugs` has the names".to_owned(), |similar| {
                format!("did you mean `{similar}`?")
            });
            return self.refuse(format!("there is no bug `{bug}`; {help}"));
        };
        if known.kind != KnownKind::Defect {
            return self.refuse(format!(
                "`{bug}` is not a bug, but a risk that Kafka accepts: see `sim list bugs {bug}`"
            ));
        }
        self.allowed.push(&known.name);
    }

    /// Returns true if there is a cause, and each one is a bug that the user has allowed.
    pub(crate) fn allows(&self, causes: &[Cause]) -> bool {
        let is_allowed = |cause: &Cause| matches!(cause, Cause::Bug(name) if self.allowed.contains(name));
        !causes.is_empty() && causes.iter().all(is_allowed)
    }

    /// Returns the scenario, or the reason why it cannot be played.
    pub(crate) fn scenario(&self) -> Result<&Scenario, String> {
        let mistake = self
            .mistake
            .clone()
            .or_else(|| first_error(check(&self.scenario, &names())));
        mistake.map_or(Ok(&self.scenario), Err)
    }

    fn refuse(&mut self, why: String) {
        self.mistake.get_or_insert(why);
    }
}

fn first_error(problems: Vec<Diagnostic>) -> Option<String> {
    let mut errors = problems
        .into_iter()
        .filter(|problem| problem.severity == Severity::Error);
    errors.next().map(|problem| problem.message.to_string())
}
