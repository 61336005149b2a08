//! The lines of a ZooKeeper server.
//!
//! Differs from Kafka: all ZooKeeper servers of an ensemble log the same lines, and none about their elections.

use super::writer::Writer;
use crate::server_logs::event::ServerEvent;

impl Writer<'_> {
    pub(super) fn server(&mut self, event: &ServerEvent) {
        match event {
            ServerEvent::Started => {
                let logger = "org.apache.zookeeper.server.NIOServerCnxnFactory";
                self.info(logger, "binding to port 0.0.0.0/0.0.0.0:2181");
            }
            ServerEvent::SessionExpired(epoch) => {
                let session = 1 << 56 | u64::from(self.node.0) << 16 | u64::from(epoch.0);
                let timeout = self.cluster.config.times.session.as_us() / 1_000;
                let logger = "org.apache.zookeeper.server.ZooKeeperServer";
                let message = format!("Expiring session {session:#x}, timeout of {timeout}ms exceeded");
                self.info(logger, &message);
            }
        }
    }
}
