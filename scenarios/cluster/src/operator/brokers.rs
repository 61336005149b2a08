//! The tools that ask a broker for metadata: `kafka-cluster`, `kafka-broker-api-versions`, `kcat -L` and `kcat -Q`.

use models::message::upgrade::UpgradeCommand;
use models::terms::ids::{BrokerId, ControllerId};
use sim_tools::command::tools::admin::Position;
use sim_tools::command::tools::kcat::{Kcat, Mode};
use sim_tools::command::tools::nodes::ClusterVerb;
use sim_tools::ids::TopicPartition;
use sim_tools::tools::endpoints::{self, Endpoint};
use sim_tools::tools::kcat::{self, Metadata};
use sim_tools::tools::output::ToolOutput;

use super::session::OperatorContext;
use super::upgrade::unregister;
use crate::context::{Context, address};
use crate::execution::{Executed, NotModelled};
use crate::files::Files;
use crate::state::image;
use crate::view::{CLUSTER_ID, View};

fn endpoint(context: &dyn Context<'_>, id: BrokerId, is_fenced: bool) -> Endpoint {
    let rack = context.world().config().racks.get(&id).cloned();
    Endpoint::at(id, &address(context, id), rack, is_fenced)
}

/// Returns the brokers in the metadata of one broker.
fn brokers(context: &dyn Context<'_>, asked: BrokerId, has_fenced: bool) -> Vec<Endpoint> {
    let registered = image(context.world(), asked).brokers().iter();
    let listed = registered.filter(|(_, one)| has_fenced || !one.is_fenced());
    listed
        .map(|(id, one)| endpoint(context, *id, one.is_fenced()))
        .collect()
}

/// `kafka-cluster`
pub(crate) fn run_cluster(context: &mut dyn OperatorContext<'_>, verb: &ClusterVerb, asked: BrokerId) -> Executed {
    let text = match verb {
        ClusterVerb::Unregister { id } => return unregister(context, *id, UpgradeCommand::UnregisterBroker(*id)),
        ClusterVerb::UnregisterController { id } => {
            return unregister(context, *id, UpgradeCommand::UnregisterController(ControllerId(id.0)));
        }
        ClusterVerb::ClusterId => format!("Cluster ID: {CLUSTER_ID}"),
        ClusterVerb::ListEndpoints { include_fenced_brokers } => {
            endpoints::table(&brokers(context, asked, *include_fenced_brokers))
        }
    };
    Ok(ToolOutput::success(text.lines().map(str::to_owned).collect()))
}

/// `kafka-broker-api-versions`
pub(crate) fn run_api_versions(context: &mut dyn Context<'_>, asked: BrokerId) -> ToolOutput {
    (context.notes_mut())
        .note_once("kafka-broker-api-versions lists the brokers here, without the versions of their requests");
    endpoints::api_versions(&brokers(context, asked, false), context.settings().version())
}

/// `kcat -L` and `kcat -Q`
pub(crate) fn run_kcat(
    context: &dyn Context<'_>,
    files: &Files,
    flags: &Kcat,
    asked: BrokerId,
) -> Result<ToolOutput, NotModelled> {
    let (world, wanted) = (context.world(), flags.topics().pop());
    if flags.mode(false) == Mode::Query {
        let find = |(name, time): (TopicPartition, Position)| {
            let offset_at = |position| files.offset_at(world, &name, position);
            let offset = offset_at(Position::End).map(|_| offset_at(time));
            (name, offset)
        };
        return Ok(kcat::offsets(
            flags.queries().map_err(NotModelled)?.into_iter().map(find),
        ));
    }
    let view = View::of_broker(world, asked).with_settings_of(context.settings().configs(), asked);
    let metadata = Metadata {
        origin: endpoint(context, asked, false),
        // With KRaft, a broker names any live broker as the controller.
        controller: image(world, asked)
            .controller()
            .or((!world.config().has_zookeeper()).then_some(asked)),
        brokers: brokers(context, asked, false),
        topics: view
            .only(wanted.as_deref())
            .topics(context.settings().release().dialect()),
    };
    Ok(metadata.list(wanted.as_deref(), flags.is_json))
}
