//! Runs random scripts of faults in two ways that must give the same result.
//!
//! Each step is followed by a sleep in which all timeouts end. The two runs draw other latencies, so only the state after each
//! sleep is compared, and neither the times nor the order of an ISR.

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

use super::{config, printed, run};

/// Longer than the session of a consumer followed by a rebalance, and than the lag of a follower followed by an ISR check.
const SLEEP_S: usize = 80;

/// Idle time is skipped only in a wait of 10 seconds or more.
const SHORT_SLEEP_S: usize = 8;

/// Broker 4 has no replica of `t` and no faults, so that tools and the group always get responses.
const START: &str = "\
kafka-topics --create --topic __consumer_offsets --replica-assignment 4 --config cleanup.policy=compact
kafka-topics --create --topic t --replica-assignment 1:2:3,2:3:1
.join c1 t group.id=g auto.offset.reset=earliest max.poll.interval.ms=30000
.join c2 t group.id=g auto.offset.reset=earliest max.poll.interval.ms=30000
";

/// The periodic election would move leaders at a time that depends on the duration of all commands before it.
const FLAGS: &str = "--brokers 4 --set auto.leader.rebalance.enable=false --set offsets.topic.num.partitions=1 \
                     --set offsets.topic.replication.factor=1";

/// The commands whose output is the result of a step.
const STATE: &str = "\
echo state
kafka-topics --bootstrap-server kafka4:9092 --describe --topic t | grep Leader: | cut -f 3,4,6
kafka-consumer-groups --bootstrap-server kafka4:9092 --describe --group g --state | grep -v GROUP
echo end
";

/// Faults and their repairs. `N` is a broker with replicas, `M` another one, and `CONTROL` the controller or ZooKeeper.
///
/// A link that is slower than the permitted lag is left out, because the ISR then never stops changing.
const STEPS: [&str; 22] = [
    "docker pause kafkaN",
    "docker unpause kafkaN",
    "docker kill kafkaN",
    "docker stop kafkaN",
    "docker start kafkaN",
    ".cut kafkaN kafkaM",
    ".cut kafkaN kafkaM one-way",
    ".cut kafkaN CONTROL",
    ".cut kafkaN CONTROL one-way",
    ".cut CONTROL kafkaN one-way",
    ".heal",
    ".reset kafkaN kafkaM",
    ".slow kafkaN kafkaM 300ms",
    ".slow kafkaN kafkaM 5s",
    ".disk stall kafkaN",
    ".disk resume kafkaN",
    "kill -STOP %c1",
    "kill -CONT %c1",
    "kill -9 %c2",
    ".poll c1 0",
    ".poll c1 all",
    ".produce t-0 --with acks=1 --with delivery.timeout.ms=3000 --with request.timeout.ms=1000 a",
];

const LOOKS: [&str; 17] = [
    "kafka-topics --bootstrap-server kafka4:9092 --list",
    "kafka-topics --describe",
    "kafka-configs --describe --all --topic t",
    "kafka-get-offsets --topic t",
    "kafka-consumer-groups --list",
    "kafka-consumer-groups --describe --group g",
    "kafka-consumer-groups --describe --group unknown",
    "kafka-reassign-partitions --list",
    "kafka-broker-api-versions",
    "kcat -b kafka4:9092 -L",
    "docker ps",
    "docker logs kafka1",
    "jobs",
    ".consume t-0",
    ".logs",
    ".events",
    ".why controller.t-0.leader",
];

/// A script on a cluster with a preset.
#[derive(Clone, Debug)]
struct Script {
    preset: &'static str,
    steps: Vec<String>,
}

impl Script {
    /// Returns the states after all steps. `after_step` returns the commands between a step and the look at its result.
    fn states(&self, after_step: impl Fn(usize) -> String) -> Vec<String> {
        let mut notes = START.to_owned();
        for (number, step) in ["true".to_owned()].iter().chain(&self.steps).enumerate() {
            notes += &format!("{step}\n{}{STATE}", after_step(number));
        }
        notes += "echo state\n.consume t-0\necho end\n";
        let ran = run(&notes, &format!("{FLAGS} --release {}", self.preset));
        let lines = printed(&ran.stdout);
        let parts = lines.split(|line| *line == "state").skip(1);
        let state = |part: &[&str]| {
            let own = part.iter().take_while(|line| **line != "end");
            // The records of a consumer appear below whichever command runs.
            let own = own.filter(|line| !line.starts_with('['));
            own.map(|line| with_sorted_isr(line)).collect::<Vec<_>>().join("; ")
        };
        let states: Vec<String> = parts.map(state).collect();
        assert_eq!(states.len(), self.steps.len() + 2, "{ran:?}");
        assert!(
            states[0].contains("Isr: 1,2,3") && states[0].contains("Stable"),
            "{ran:?}"
        );
        states
    }
}

fn with_sorted_isr(line: &str) -> String {
    let Some((head, isr)) = line.split_once("Isr: ") else {
        return line.to_owned();
    };
    let mut members: Vec<&str> = isr.split(',').collect();
    members.sort_unstable();
    format!("{head}Isr: {}", members.join(","))
}

fn scripts() -> impl Strategy<Value = Script> {
    let step = (select(&STEPS[..]), 1..=3_u32, 1..=2_u32).prop_map(|(step, broker, distance)| {
        let other = (broker - 1 + distance) % 3 + 1;
        let step = step.replace("kafkaN", &format!("kafka{broker}"));
        step.replace("kafkaM", &format!("kafka{other}"))
    });
    let presets = select(&["kraft-4.4", "kraft-3.9", "zk-3.9"][..]);
    (presets, vec(step, 1..=3)).prop_map(|(preset, steps)| {
        let control = if preset.starts_with("zk") { "zookeeper" } else { "104" };
        let steps = steps.iter().map(|step| step.replace("CONTROL", control)).collect();
        Script { preset, steps }
    })
}

proptest! {
    #![proptest_config(config(4))]

    #[test]
    fn skipped_idle_time_gives_the_same_result_as_simulated_time(script in scripts()) {
        let skipped = script.states(|_| format!("sleep {SLEEP_S}\n"));
        let simulated = script.states(|_| format!("sleep {SHORT_SLEEP_S}\n").repeat(SLEEP_S / SHORT_SLEEP_S));
        prop_assert_eq!(skipped, simulated);
    }

    #[test]
    fn commands_that_only_look_change_no_result(script in scripts(), looks in vec(select(&LOOKS[..]), 8)) {
        let plain = script.states(|_| format!("sleep {SLEEP_S}\n"));
        let watched = script.states(|step| format!("{}\nsleep {SLEEP_S}\n{}\n", looks[2 * step], looks[2 * step + 1]));
        prop_assert_eq!(plain, watched);
    }
}
