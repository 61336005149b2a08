//! The writes to ZooKeeper with which an operator rolls back a migration to KRaft.

use std::fmt;

use super::{Context, Words};

/// A change of a node in ZooKeeper.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ZnodeChange {
    DeleteController,
    DeleteMigration,
    SetControllerEpoch(u32),
}

impl ZnodeChange {
    pub const fn path(self) -> &'static str {
        match self {
            Self::DeleteController => "/controller",
            Self::DeleteMigration => "/migration",
            Self::SetControllerEpoch(_) => "/controller_epoch",
        }
    }
}

impl fmt::Display for ZnodeChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("zookeeper-shell localhost:2181 ")?;
        match self {
            Self::DeleteController | Self::DeleteMigration => write!(f, "delete {}", self.path()),
            Self::SetControllerEpoch(epoch) => write!(f, "set {} {epoch}", self.path()),
        }
    }
}

/// Parses a `delete` or a `set` of ZooKeeper's shell. Returns `None` for other commands.
pub(super) fn parse(words: &Words, context: &Context<'_>) -> Option<Result<ZnodeChange, String>> {
    if !matches!(words.program.as_str(), "zookeeper-shell" | "zkCli") {
        return None;
    }
    let args: Vec<&str> = words.args.iter().map(String::as_str).collect();
    let change = match args[..] {
        [.., "delete" | "deleteall", "/controller"] => Ok(ZnodeChange::DeleteController),
        [.., "delete" | "deleteall", "/migration"] => Ok(ZnodeChange::DeleteMigration),
        [.., "set", "/controller_epoch", epoch] => epoch
            .parse()
            .map(ZnodeChange::SetControllerEpoch)
            .map_err(|_| format!("`{epoch}` is not a controller epoch")),
        [.., "delete" | "deleteall", _] => Err("delete is modelled for /controller and /migration".to_owned()),
        [.., "set", _, _] => Err("set is modelled for /controller_epoch".to_owned()),
        _ => return None,
    };
    Some(context.nodes.server(&words.program).and(change))
}
