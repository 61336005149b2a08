//! Arguments of `sim test`.

use clap::Args;

use crate::args::parse;

/// `sim test`
#[derive(Args, Debug)]
#[command(after_long_help = "\
`test` starts a cluster and your program, injects each fault at the moment at which it hurts most, and checks what the program has written and read. The program finds the \
brokers in KAFKA_BOOTSTRAP_SERVERS, or where an argument has {bootstrap}. `test` writes records to the topics that the program only reads.

The faults: lose-ack, refuse-write, isolate-leader, move-coordinator, pause-member, kill-after-commit, kill-before-commit, \
kill-during-write, deploy, second-instance, zombie, abort-transaction, abort-input, too-few-replicas and outage. With --kafka, there are also \
lose-disk and unclean-election.

Examples:
  $ sim test -- ./my-service
  $ sim test --flow orders:shipments --junit sim.xml -- java -jar shipping.jar
  $ sim test --confirmed - --fault isolate-leader -- python3 shop.py {bootstrap}
  $ sim test --kafka 4.4.0 --flow orders:shipments -- java -jar shipping.jar
  $ sim test --processed 'cmd:sqlite3 shop.db \"select id from orders\"' -- ./billing

`test` restarts a program that exits, and stops it with SIGTERM at the end. It saves the output of the program in out/test-N. \
Faults that do not apply, such as those at a commit for a pure producer, are listed as `not played`. --junit writes one test \
case for each fault.

Two instances of the program run at once for some seconds. KAFKA_TEST_INSTANCE, and {instance} in an argument, are 0 for one and \
1 for the other, so that each can have its own port. If they collide, `test` says so, and goes on with one.

In a file of --input, `n` in braces is a new number for each record. Topics are created when the program asks for them. To create one with other settings, add \
`--setup 'kafka-topics --create --topic orders --partitions 3'`.

With --flow or --processed, a second output after a crash is only a note, because at-least-once delivery allows it. With \
transactions, :once or --once, it is a failure. A short session.timeout.ms makes the test of a consumer quicker, because two \
faults wait until a session expires.

With --kafka, a Java program runs inside real Kafka servers, in simulated time, and a failure repeats with its seed. \
docs/testing-your-program.md has what differs there.

The exit code is 0 if no mistake was found, 1 for a mistake, and 3 if the test is inconclusive, for example without traffic.")]
pub struct Test {
    /// Scenario file, or name of a built-in scenario. Default: three brokers with min.insync.replicas=2.
    pub scenario: Option<String>,
    /// Run a Java program inside real Kafka servers of this release, in simulated time. It needs JDK 25.
    #[arg(long, value_name = "KAFKA")]
    pub kafka: Option<String>,
    /// Number of seeds with --kafka. Default: 12.
    #[arg(long, value_name = "N", requires = "kafka", value_parser = parse::count, hide_short_help = true)]
    pub runs: Option<u64>,
    /// Seed of the cluster; with --kafka, the first one.
    #[arg(long, value_name = "N", allow_negative_numbers = true, value_parser = parse::seed, default_value = "0", hide_short_help = true)]
    pub seed: u64,
    /// Inject only this fault, several times. Repeatable.
    #[arg(long, value_name = "NAME")]
    pub fault: Vec<String>,
    /// Length of the faults outage and too-few-replicas. Default: 45s.
    #[arg(long, value_name = "TIME", value_parser = parse::time, hide_short_help = true)]
    pub outage: Option<std::time::Duration>,
    /// Each record of IN must lead to one in OUT; with :once to exactly one. Repeatable.
    #[arg(long, value_name = "IN:OUT")]
    pub flow: Vec<String>,
    /// File to which the program adds each value that it has promised to store; - is its standard output.
    #[arg(long, value_name = "FILE")]
    pub confirmed: Option<String>,
    /// File that lists each processed input; - is the standard output of the program, and cmd:COMMAND prints the list.
    #[arg(long, value_name = "FILE")]
    pub processed: Option<String>,
    /// --processed must list each input exactly once.
    #[arg(long, requires = "processed", hide_short_help = true)]
    pub once: bool,
    /// Accept a kind of mistake, such as stored-twice. Repeatable.
    #[arg(long, value_name = "FINDING", hide_short_help = true)]
    pub allow: Vec<String>,
    /// Feed a topic with the lines of a file, or with the records that cmd:COMMAND produces. Repeatable.
    #[arg(long, value_name = "TOPIC=FILE", hide_short_help = true)]
    pub input: Vec<String>,
    /// Commands of `sim ctl` that run first, such as kafka-topics --create. Repeatable.
    #[arg(long, value_name = "COMMANDS", hide_short_help = true)]
    pub setup: Vec<String>,
    /// Name records by the first 48 characters of their values, also in the file of --junit.
    #[arg(long, hide_short_help = true)]
    pub show_values: bool,
    /// Write the result as JUnit XML.
    #[arg(long, value_name = "FILE")]
    pub junit: Option<String>,
    /// The program and its arguments.
    #[arg(last = true, required = true, value_name = "PROGRAM")]
    pub program: Vec<String>,
}
