//! Arguments that name a running cluster.

use clap::Args;

/// The flags of Kafka's own tools.
#[derive(Args, Debug, Default)]
pub struct Live {
    /// Read the running cluster of these brokers. No request changes it.
    #[arg(long, value_name = "HOST:PORT,..")]
    pub bootstrap_server: Option<String>,
    /// Properties file of a Kafka client, for TLS, SASL and timeouts.
    #[arg(long, value_name = "FILE", requires = "bootstrap_server", hide_short_help = true)]
    pub command_config: Option<String>,
}
