//! Dispatches the inputs of tiered partitions that need the remote store.

use sim_core::Input;

use crate::config::Config;
use crate::message::{Command, Msg};
use crate::replication::tiered::{self, TieredSide};
use crate::terms::ids::Node;
use crate::terms::{End, Local, Timer};
use crate::{Kafka, Stage};

/// Returns false if the input has its usual handler.
#[inline(never)]
pub(super) fn step(config: &Config, node: Node, input: &Input<Kafka>, stage: &mut Stage<'_>) -> bool {
    let Node::Broker(me) = node else { return false };
    let is_tiered = |partition| config.tier_settings(partition).is_some();
    match *input {
        Input::Fired(Timer::Tier(partition, timer)) => {
            stage.run::<TieredSide>((me, partition), |at, cx| tiered::on_timer(at, cx, timer));
        }
        Input::Fired(Timer::Continue(partition, thread, peer)) if is_tiered(partition) => {
            stage.run::<TieredSide>((me, partition), |at, cx| tiered::on_continue(at, cx, thread, peer));
        }
        Input::Commanded(Command::Tier(partition, ref command)) => {
            stage.run::<TieredSide>((me, partition), |at, cx| tiered::on_command(at, cx, command));
        }
        Input::Commanded(Command::Relay(relay, _, partition, request)) if is_tiered(partition) => {
            stage.run::<TieredSide>((me, partition), |at, cx| tiered::on_relayed(at, cx, relay, request));
        }
        Input::Local(Local::EndReplica(End::Clean, partition)) if is_tiered(partition) => {
            stage.run::<TieredSide>((me, partition), tiered::on_clean_end);
        }
        Input::Received {
            from: Node::Client(client),
            msg: Msg::Read { partition, epoch, from },
            ..
        } if is_tiered(partition) => stage.run::<TieredSide>((me, partition), |at, cx| {
            tiered::on_consumer_fetch(at, cx, client, epoch, from);
        }),
        _ => return false,
    }
    true
}
