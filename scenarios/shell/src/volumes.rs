//! Runs `docker volume` on the named volumes of nodes.

use sim_tools::deployment::Storage;
use sim_tools::tools::output::ToolOutput;

use super::containers::daemon_error;
use super::script::Script;

/// A volume with the data of a node.
struct Volume {
    name: String,
    container: String,
}

impl Volume {
    /// Returns true for its name, also behind the name of a project, which Compose takes from the folder of the author.
    fn is_called(&self, name: &str) -> bool {
        let project = name.strip_suffix(&self.name);
        project.is_some_and(|project| project.is_empty() || project.ends_with('_'))
    }
}

impl Script<'_> {
    /// Runs the words behind `docker volume`. `takes_named` is the `--all` of `prune`.
    pub(super) fn volume_command(&mut self, words: &[&str], takes_named: bool) -> Result<ToolOutput, String> {
        let volumes = self.volumes();
        match words {
            ["ls" | "list"] => {
                let rows = volumes.iter().map(|volume| format!("local     {}", volume.name));
                let title = "DRIVER    VOLUME NAME".to_owned();
                Ok(ToolOutput::success([title].into_iter().chain(rows).collect()))
            }
            ["create", name] => Ok(ToolOutput::success(vec![(*name).to_owned()])),
            ["rm" | "remove", names @ ..] if !names.is_empty() => self.remove_volumes(&volumes, names),
            // Anonymous volumes are gone with their containers.
            ["prune"] => {
                let containers = &mut self.shell.containers;
                let unused = volumes
                    .into_iter()
                    .filter(|one| containers.removed.contains(&one.container));
                let pruned: Vec<Volume> = unused.filter(|_| takes_named).collect();
                containers
                    .emptied
                    .extend(pruned.iter().map(|one| one.container.clone()));
                let title = (!pruned.is_empty()).then(|| "Deleted Volumes:".to_owned());
                let names = pruned.into_iter().map(|one| one.name);
                Ok(ToolOutput::success(title.into_iter().chain(names).collect()))
            }
            _ => Err("docker volume has only ls, create, rm NAME and prune here".to_owned()),
        }
    }

    /// `docker volume ls -q`
    pub(super) fn volume_names(&self) -> ToolOutput {
        ToolOutput::success(self.volumes().into_iter().map(|volume| volume.name).collect())
    }

    /// Returns the volumes that exist now.
    fn volumes(&self) -> Vec<Volume> {
        let rows = self.shell.nodes.containers().into_iter();
        let rows = rows.filter(|row| !self.shell.containers.emptied.contains(&row.name()));
        rows.filter_map(|row| match &row.storage {
            Storage::Volume(name) if !name.is_empty() => Some(Volume {
                name: name.clone(),
                container: row.name(),
            }),
            Storage::Volume(_) | Storage::Container | Storage::Folder(_) => None,
        })
        .collect()
    }

    fn remove_volumes(&mut self, volumes: &[Volume], names: &[&str]) -> Result<ToolOutput, String> {
        let mut emptied = Vec::new();
        for name in names {
            let named = volumes.iter().filter(|volume| volume.is_called(name));
            let Some(volume) = named.max_by_key(|volume| volume.name.len()) else {
                return Err(format!("{name} is no volume of a node: `docker volume ls` lists them"));
            };
            if !self.shell.containers.removed.contains(&volume.container) {
                return Ok(daemon_error(&format!("remove {name}: volume is in use")));
            }
            emptied.push(volume.container.clone());
        }
        self.shell.containers.emptied.extend(emptied);
        Ok(ToolOutput::success(
            names.iter().map(|name| (*name).to_owned()).collect(),
        ))
    }
}
