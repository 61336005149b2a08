//! Plays a procedure of `sim confirm` several times in one JVM of whole servers, so that `benches/servers.py` can time a warm run.
//!
//! ```sh
//! cargo run --release --package real --example repeat -- 4.4.0 real/findings/half-commit.plan.ron 3
//! ```

use std::error::Error;

use real::Kafka;
use real::confirm::Confirmation;
use real::confirm::plan::Plan;
use real::servers::Servers;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [version, file, runs] = &arguments[..] else {
        return Err("usage: repeat VERSION PROCEDURE RUNS".into());
    };
    let plan = Plan::parse(&std::fs::read_to_string(file)?)?;
    let servers = Servers::start(&Kafka::find(version, &mut |_| {})?, || false, &mut |_| {})?;
    for _ in 0..runs.parse::<u32>()? {
        let (Confirmation::Seen(symptom), _) = servers.confirm(&plan, 0)? else {
            return Err(format!("{file} is not seen").into());
        };
        println!("seen: {symptom}");
    }
    Ok(())
}
