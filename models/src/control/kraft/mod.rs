//! KRaft control plane: decisions of the active controller. It is either a single node that never fails, or part of a [quorum](super::raft_host).

mod controller;
mod directories;
mod heartbeat;
mod operator;
mod unclean_recovery;
mod unclean_scan;

use crate::Context;
use crate::message::Msg;
use crate::state::controlled_shutdowns::Read;
use crate::terms::ids::BrokerId;
pub(crate) use controller::{Batch, Leaving, on_early_metadata_fetch, register, until_looked_for};
pub use controller::{ControllerSide, on_alter_partition, on_assign, on_balance, on_register, on_session_end};
pub use heartbeat::on_heartbeat;
pub use operator::on_command;
pub(crate) use unclean_recovery::{on_log_info, on_log_info_lost, on_recovery_timeout};
pub(crate) use unclean_scan::on_unclean_scan;

/// Passes a request of a broker to its handler. `read` is how far the broker has read the metadata log.
pub(crate) fn on_request(at: ControllerSide<'_>, cx: &mut Context<'_>, from: BrokerId, msg: &Msg, read: Read) {
    match msg {
        Msg::Register {
            epoch,
            previous,
            directory,
        } => on_register(at, cx, from, *epoch, *previous, *directory),
        Msg::Heartbeat(epoch, requested_state) => on_heartbeat(at, cx, from, *epoch, *requested_state, read),
        Msg::AlterPartition(alter) => on_alter_partition(at, cx, from, alter),
        Msg::AssignDirectory {
            epoch,
            partition,
            directory,
        } => on_assign(at, cx, from, *epoch, *partition, *directory),
        Msg::OnlineDirectories(epoch, online) => directories::on_online_directories(at, cx, from, *epoch, online),
        Msg::Upgrade(request) => at.on_upgrade_request(cx, from, *request),
        msg => panic!("a broker does not ask a controller: {msg}"),
    }
}
