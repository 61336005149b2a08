//! The flags of the tools for disks, files, features and the quorum.

use clap::{Args, Subcommand};

use super::admin::one_of;
use crate::command::Context;
use crate::command::files::SegmentPath;
use crate::ids::NodeId;

/// `kafka-log-dirs`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
pub struct LogDirs {
    /// Prints the size of each replica, which is the default.
    #[arg(long)]
    describe: bool,
    /// The ids of brokers. Default: all.
    #[arg(long, value_delimiter = ',')]
    pub broker_list: Vec<NodeId>,
    /// The names of topics. Default: all.
    #[arg(long, value_delimiter = ',')]
    pub topic_list: Vec<String>,
}

/// `kafka-cluster`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
pub struct Cluster {
    /// The first word that is no flag.
    #[command(subcommand)]
    pub verb: ClusterVerb,
}

/// A verb of `kafka-cluster`.
#[derive(Clone, Debug, PartialEq, Eq, Subcommand)]
pub enum ClusterVerb {
    /// Prints the id of the cluster.
    ClusterId,
    /// Lists the brokers.
    ListEndpoints {
        /// Lists fenced brokers, too.
        #[arg(long)]
        include_fenced_brokers: bool,
    },
    /// Removes the registration of a broker.
    Unregister {
        /// The id of the broker.
        #[arg(long, short = 'i')]
        id: NodeId,
    },
    /// Removes the registration of a controller.
    UnregisterController {
        /// The id of the controller.
        #[arg(long, short = 'i', alias = "controller-id")]
        id: NodeId,
    },
}

/// `kafka-metadata-quorum`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
pub struct MetadataQuorum {
    /// For add-controller, the properties file of the controller. Its name has the id, as in node-4.properties.
    #[arg(long, global = true)]
    command_config: Option<String>,
    /// For remove-controller, the directory id of the voter, as describe prints it.
    #[arg(long, global = true, allow_hyphen_values = true)]
    pub controller_directory_id: Option<String>,
    /// The first word that is no flag.
    #[command(subcommand)]
    pub verb: QuorumVerb,
}

/// A verb of `kafka-metadata-quorum`.
#[derive(Clone, Debug, PartialEq, Eq, Subcommand)]
pub enum QuorumVerb {
    /// Prints the state of the quorum.
    #[command(group = one_of("table", ["status", "replication"]))]
    Describe {
        /// Prints the leader, the voters and the observers.
        #[arg(long)]
        status: bool,
        /// Prints the progress of each node.
        #[arg(long)]
        replication: bool,
    },
    /// Makes a controller a voter.
    AddController {
        /// The node that the file names.
        #[arg(skip)]
        controller: NodeId,
    },
    /// Removes a voter.
    RemoveController {
        /// The id of the voter.
        #[arg(long, short = 'i')]
        controller_id: NodeId,
    },
}

impl MetadataQuorum {
    /// Finds the controller that the command adds.
    pub(super) fn locate(&mut self, context: &Context<'_>) -> Result<(), String> {
        if let QuorumVerb::AddController { controller } = &mut self.verb {
            let named = self.command_config.as_ref().and_then(|file| context.nodes.node(file));
            *controller = named.ok_or(
                "kafka-metadata-quorum add-controller needs a file such as --command-config node-4.properties",
            )?;
        }
        Ok(())
    }
}

/// `kafka-storage`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
pub struct Storage {
    /// The first word that is no flag.
    #[command(subcommand)]
    pub verb: StorageVerb,
}

/// A verb of `kafka-storage`.
#[derive(Clone, Debug, PartialEq, Eq, Subcommand)]
pub enum StorageVerb {
    /// Prints a cluster id.
    RandomUuid,
    /// Formats the log directory of a node.
    Format(Format),
}

/// `kafka-storage format`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
pub struct Format {
    /// The id of the cluster.
    #[arg(long, short = 't', allow_hyphen_values = true)]
    pub cluster_id: Option<String>,
    /// The properties file of the node. Its name has the id, as in server-2.properties.
    #[arg(long, short = 'c')]
    config: Option<String>,
    /// Succeeds if the directory is formatted already.
    #[arg(long, short = 'g')]
    pub ignore_formatted: bool,
    /// Makes the node the first voter of a quorum that can change.
    #[arg(long, short = 's')]
    pub standalone: bool,
    /// The first voters of a quorum that can change.
    #[arg(long, short = 'I')]
    pub initial_controllers: Option<String>,
    /// Makes a controller an observer, until it is added to the voters.
    #[arg(long, short = 'N', conflicts_with_all = ["standalone", "initial_controllers"])]
    pub no_initial_controllers: bool,
    /// The metadata.version of a new cluster. A node that joins a cluster takes the levels of that one.
    #[arg(long, short = 'r')]
    pub release_version: Option<String>,
    /// The node that the file or the comment names.
    #[arg(skip)]
    pub node: NodeId,
}

impl Storage {
    /// Finds the node whose disk the command formats.
    pub(super) fn locate(&mut self, context: &Context<'_>) -> Result<(), String> {
        if let StorageVerb::Format(format) = &mut self.verb {
            let nodes = context.nodes;
            let named = format.config.as_ref().and_then(|file| nodes.node(file));
            let node = named.or_else(|| nodes.commented(context.comment));
            let node = node.or(context.container).or_else(|| nodes.implied(""));
            format.node = node.ok_or("kafka-storage names no broker: write `# broker 1` behind it")?;
        }
        Ok(())
    }
}

/// `kafka-dump-log`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
pub struct DumpLog {
    /// Paths such as kafka-1/t-0/00000000000000000000.log.
    #[arg(long, value_delimiter = ',', required = true)]
    pub(super) files: Vec<String>,
    /// Prints keys and values.
    #[arg(long)]
    pub print_data_log: bool,
    /// The files that the paths mean.
    #[arg(skip)]
    pub segments: Vec<SegmentPath>,
}
