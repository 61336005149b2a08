//! Election timeouts of the servers. The [`crate::consensus::zab`] model has no clock, so this module derives them from the server's role.

use sim_core::{Since, Span};

use super::ServerSide;
use crate::Context;
use crate::consensus::zab::member::{Role, Stage};
use crate::terms::Timer;
use crate::terms::ids::Node;

/// Base timeout of a server without a leader, or of a leader without a quorum of followers.
const WAIT: Span = Span::from_ms(200);

/// Returns the duration of a server's timers. Higher ids have shorter timeouts, so that elections do not collide.
pub(crate) fn span(node: Node) -> Span {
    let place = match node {
        Node::Server(id) => u64::from(id.0),
        Node::Broker(_) | Node::Controller | Node::Client(_) | Node::ZooKeeper | Node::Voter(_) => 0,
    };
    Span::from_us(WAIT.as_us() + 50_000 * (8 - place.min(8)))
}

impl ServerSide<'_> {
    /// Returns true if the server needs no election timeout: it is stopped, follows a leader, or leads with a quorum. Followers receive a
    /// disconnect when their leader ends.
    fn is_settled(&self, cx: &Context<'_>) -> bool {
        match &self.server.member.role {
            Role::Down | Role::Following { .. } => true,
            Role::Looking { .. } => false,
            Role::Leading(leading) => {
                let having = leading.infos.len() + 1;
                leading.stage == Stage::Established && 2 * having > cx.config().ensemble().nodes().len()
            }
        }
    }

    /// Arms or cancels the election timeout according to the server's role.
    pub(super) fn keep_time(&mut self, cx: &mut Context<'_>) {
        let timer = Timer::Election(0);
        match (self.is_settled(cx), self.server.timers.is_armed(timer)) {
            (true, _) => self.server.timers.cancel(timer),
            (false, true) => {}
            (false, false) => cx.arm(&mut self.server.timers, timer, Since::Now),
        }
    }
}
