//! The cells of a sweep: a cluster with at most two commands and at most two faults.

use models::rules::plane;
use models::terms::faults::Fault;
use sim_formats::scenario::event::AdminCommand;
use sim_formats::scenario::schema::{Control, Faults, Scenario};

/// The text of the built-in clusters. Their budgets list the commands and the kinds of faults.
const CLUSTERS: &str = include_str!("clusters.ron");

/// One combination of commands and faults in a cluster.
#[derive(Clone, Debug)]
pub struct Cell {
    /// The position of its cluster.
    pub cluster: usize,
    pub faults: Faults,
}

impl Cell {
    /// Whether it has at most one command and one fault, so that the symbolic search is likely to finish.
    pub fn is_small(&self) -> bool {
        let faults = self.faults.listed().filter(|(fault, _)| *fault != Fault::Admin);
        self.faults.admin.len() <= 1 && faults.map(|(_, number)| number).sum::<u8>() <= 1
    }
}

/// Returns the built-in clusters, with the control plane of a preset.
///
/// # Panics
/// If their file is not valid, which a test rules out.
pub fn clusters(preset: &str) -> Vec<Scenario> {
    let mut clusters: Vec<Scenario> = ron::from_str(CLUSTERS).expect("a test reads the same file");
    for cluster in clusters.iter_mut().filter(|_| plane(preset) == Some("zk")) {
        preset.clone_into(&mut cluster.preset);
        cluster.control = Control::ZooKeeper {
            ensemble: 1,
            protocol: None,
            session: None,
        };
    }
    clusters
}

/// Returns the cells of these clusters. Those with fewer commands and faults come first.
pub fn cells(clusters: &[Scenario]) -> Vec<Cell> {
    let mut cells = Vec::new();
    for (cluster, scenario) in clusters.iter().enumerate() {
        let budgets = budgets(&scenario.faults);
        for admin in command_lists(&scenario.faults.admin) {
            let with_commands = |budget: &Faults| Faults {
                admin: admin.clone(),
                ..budget.clone()
            };
            cells.extend(budgets.iter().map(with_commands).map(|faults| Cell { cluster, faults }));
        }
    }
    cells.sort_by_key(|cell| cell.faults.listed().map(|(_, number)| number).sum::<u8>());
    cells
}

/// Returns no command, each command, and each pair of them.
fn command_lists(commands: &[AdminCommand]) -> Vec<Vec<AdminCommand>> {
    let mut lists = vec![Vec::new()];
    for (position, first) in commands.iter().enumerate() {
        lists.push(vec![first.clone()]);
        let later = commands[position + 1..].iter();
        lists.extend(later.map(|second| vec![first.clone(), second.clone()]));
    }
    lists
}

/// Returns each kind of a budget alone, twice, and with each other kind. A budget without faults stays as it is.
fn budgets(budget: &Faults) -> Vec<Faults> {
    let kinds = budget.listed().map(|(fault, _)| fault);
    let kinds: Vec<Fault> = kinds.filter(|fault| *fault != Fault::Admin).collect();
    let with = |chosen: &[Fault]| {
        let mut faults = Faults::default();
        for fault in chosen {
            *faults.number_mut(*fault).expect("only commands have no number") += 1;
        }
        faults
    };
    let mut budgets = Vec::new();
    for (position, first) in kinds.iter().enumerate() {
        budgets.push(with(&[*first]));
        budgets.extend(kinds[position..].iter().map(|second| with(&[*first, *second])));
    }
    budgets.extend(kinds.is_empty().then(Faults::default));
    budgets
}
