//! The output of `docker ps` and `docker inspect`.

use sim_core::words::joined;

use super::output::ToolOutput;
use crate::deployment::Instance;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ContainerState {
    Running,
    Paused,
    Exited,
}

impl ContainerState {
    pub const ALL: [Self; 3] = [Self::Running, Self::Paused, Self::Exited];

    /// Returns Docker's word for the state.
    pub fn word(self) -> &'static str {
        ["running", "paused", "exited"][self as usize]
    }
}

/// A container in its current state.
pub struct Container {
    pub row: Instance,
    /// The image of the row, or else one with the release of the cluster.
    pub image: String,
    pub state: ContainerState,
}

impl Container {
    /// Returns the heading and the value of a field of a template.
    ///
    /// Differs from Docker: the id is the name, and a status has no time and no exit code.
    fn field(&self, name: &str) -> Result<(&'static str, String), String> {
        let by_state = |words: [&str; 3]| words[self.state as usize].to_owned();
        Ok(match name {
            ".ID" | ".Id" => ("CONTAINER ID", self.row.name()),
            ".Names" => ("NAMES", self.row.name()),
            ".Name" => ("NAME", self.row.name()),
            ".Service" => ("SERVICE", self.row.service.clone().unwrap_or_else(|| self.row.name())),
            ".Image" | ".Config.Image" => ("IMAGE", self.image.clone()),
            ".Ports" => ("PORTS", self.ports()),
            ".Status" => ("STATUS", by_state(["Up", "Up (Paused)", "Exited"])),
            ".State" | ".State.Status" => ("STATE", self.state.word().to_owned()),
            ".State.Running" => ("RUNNING", by_state(["true", "true", "false"])),
            ".State.Paused" => ("PAUSED", by_state(["false", "true", "false"])),
            _ => {
                let known = ".Names, .Image, .Ports, .Status, .State.Status and .State.Running are";
                return Err(format!("the field {name} of a container is not modelled: {known}"));
            }
        })
    }

    /// Returns the published ports. A container that has exited has none.
    fn ports(&self) -> String {
        let open = self.row.ports.iter().filter(|_| self.state != ContainerState::Exited);
        joined(open.map(|(outer, inner)| format!("0.0.0.0:{outer}->{inner}/tcp")), ", ")
    }

    /// Fills a template. Returns the line of the headings and the line of the values.
    fn fill_template(&self, template: &str) -> Result<(String, String), String> {
        let (mut headings, mut values, mut rest) = (String::new(), String::new(), template);
        while let Some((before, inside)) = rest.split_once("{{") {
            let (name, after) = inside.split_once("}}").ok_or("a `{{` of the template is not closed")?;
            let (heading, value) = self.field(name.trim())?;
            headings.extend([before, heading]);
            values.extend([before, &value]);
            rest = after;
        }
        Ok((headings + rest, values + rest))
    }
}

/// Returns a line for each container. A template that begins with `table` gets headings and aligned columns.
pub(crate) fn list(containers: &[Container], template: &str) -> Result<ToolOutput, String> {
    let template = template.replace(r"\t", "\t");
    let columns = template.strip_prefix("table ");
    let template = columns.unwrap_or(&template);
    let rows = containers
        .iter()
        .map(|container| Ok(container.fill_template(template)?.1));
    let mut rows = rows.collect::<Result<Vec<String>, String>>()?;
    if columns.is_none() {
        return Ok(ToolOutput::success(rows));
    }
    let any = Container {
        row: Instance::default(),
        image: String::new(),
        state: ContainerState::Running,
    };
    rows.insert(0, any.fill_template(template)?.0);
    let width = |at: usize| {
        rows.iter()
            .filter_map(|row| row.split('\t').nth(at))
            .map(str::len)
            .max()
    };
    let aligned = |row: &String| {
        let cell = |(at, cell)| format!("{cell:<0$}   ", width(at).unwrap_or(0));
        let line: String = row.split('\t').enumerate().map(cell).collect();
        line.trim_end().to_owned()
    };
    Ok(ToolOutput::success(rows.iter().map(aligned).collect()))
}
