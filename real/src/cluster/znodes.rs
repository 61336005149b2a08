//! Reads and changes nodes in ZooKeeper, as an operator does in a migration to KRaft.

use std::time::Duration;

use serde_json::json;
use sim_formats::recording::Mode;
use sim_tools::command::znodes::ZnodeChange;
use sim_tools::tools::output::ToolOutput;

use super::Cluster;
use crate::Error;

/// The session timeout of `agent/Znodes.java`.
const SESSION: Duration = Duration::from_secs(30);

impl Cluster {
    /// Adds a node to the transcript, and returns its data.
    pub(crate) fn show_znode(&mut self, path: &str) -> Result<ToolOutput, Error> {
        let Some((version, data)) = self.request_znode(&["get", path])? else {
            self.transcript.add(format!("@ znode {path}: absent"));
            return Ok(absent(path));
        };
        self.transcript.add(format!("@ znode {path} {version}: {data}"));
        Ok(ToolOutput::success(vec![data]))
    }

    /// Returns the data of a node, if it exists.
    pub(crate) fn znode(&mut self, path: &str) -> Result<Option<String>, Error> {
        Ok(self.request_znode(&["get", path])?.map(|(_, data)| data))
    }

    pub(super) fn change_znode(&mut self, change: ZnodeChange) -> Result<ToolOutput, Error> {
        let path = change.path();
        let line = match change {
            ZnodeChange::DeleteController | ZnodeChange::DeleteMigration => format!("delete {path}"),
            ZnodeChange::SetControllerEpoch(epoch) => format!("set {path} {epoch}"),
        };
        let began = self.transcript.now();
        let before = self.request_znode(&line.split(' ').collect::<Vec<_>>())?;
        self.transcript.add_at(began, format!("== {line}"));
        Ok(before.map_or_else(|| absent(path), |_| ToolOutput::default()))
    }

    /// Returns the version and the data that the node had before the request.
    fn request_znode(&mut self, words: &[&str]) -> Result<Option<(String, String)>, Error> {
        if self.head().mode != Mode::Zk {
            return Err(Error::new("the cluster has no ZooKeeper"));
        }
        let servers = self.layout.zookeepers();
        let args = [&[servers.as_str()][..], words].concat();
        let request = json!({"op": "tool", "classes": ["Znodes"], "args": args, "stdin": ""});
        let response = self.agent_response(&request, SESSION)?;
        let text = |stream: &str| self.layout.plain(response[stream].as_str().unwrap_or_default());
        if response["status"] != 0 {
            let errors = text("stderr");
            let why = errors
                .lines()
                .rfind(|line| line.contains("Exception"))
                .unwrap_or_default();
            return Err(Error::new(format!("ZooKeeper cannot {}: {why}", words.join(" "))));
        }
        let printed = text("stdout");
        let found = printed.trim_end().split_once(": ");
        Ok(found.map(|(version, data)| (version.to_owned(), data.to_owned())))
    }
}

fn absent(path: &str) -> ToolOutput {
    ToolOutput::failure(Vec::new(), vec![format!("Node does not exist: {path}")])
}
