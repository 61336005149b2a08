//! Arguments of `sim page`.

use clap::Args;

use crate::args::parse;

/// `sim page`
#[derive(Args, Debug)]
#[command(after_long_help = "\
The file has the simulator inside. It opens by a double click or from any web server, and needs no network.

Examples:
  $ sim page --out kafka.html
  $ sim page tour --release kraft-3.9 --out tour.html
  $ sim page --lab 7 --lang ko --out lab.html

Unless `sim` has it built in, the first call compiles the simulator to WebAssembly, in several minutes. That needs the \
sources of `sim`, and `rustup target add wasm32-unknown-unknown`. `sim serve` shows the same page without that.

For a machine without them, pass the compiled module with --wasm, or build it into `sim`:
  PAGE_WASM=$PWD/target/wasm32-unknown-unknown/page/page.wasm cargo build --release --features embedded-page")]
pub struct Page {
    /// Scenario, table of topics, or files of a cluster. Default: a cluster with the topic orders.
    pub scenario: Option<String>,
    /// Output file.
    #[arg(long, value_name = "FILE", default_value = "kafka.html")]
    pub out: String,
    /// Brokers of the cluster: a number, or ids such as 0,1,2. Default: 3.
    #[arg(long, value_name = "N", value_parser = parse::brokers)]
    pub brokers: Option<parse::Brokers>,
    /// Seed of the run.
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = parse::seed, default_value = "0")]
    pub seed: u64,
    /// Open with this lab: a number, or the folder of your own.
    #[arg(long, value_name = "N", conflicts_with_all = ["scenario", "brokers", "seed"])]
    pub lab: Option<String>,
    /// Use this WebAssembly module of the same version, and do not compile one.
    #[arg(long, value_name = "FILE")]
    pub wasm: Option<String>,
}
