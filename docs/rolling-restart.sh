#!/usr/bin/env bash
# Restarts the brokers of a real cluster as `sim plan restart` says, and one by one, with continuous writes.
# Prints the time, the refused writes and the smallest ISR of both. See your-cluster.md.
#   KAFKA_HOME=/path/to/kafka_2.13-4.4.0 SIM=sim docs/rolling-restart.sh      (some minutes; uses 127.0.0.1:39100 to 39105)
set -euo pipefail
bin="${KAFKA_HOME:?set KAFKA_HOME to an unpacked Kafka download}/bin" sim=${SIM:-sim}
dir=$(mktemp -d) controller=127.0.0.1:39100 servers=127.0.0.1:39101,127.0.0.1:39102,127.0.0.1:39103,127.0.0.1:39104,127.0.0.1:39105
export LOG_DIR="$dir/logs" KAFKA_HEAP_OPTS="-Xmx256m"
# Each process lives for a short time: the optimizing compiler would only compete with the brokers for the processors.
export KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
declare -A pid=()
cleanup() { kill -9 "${pid[@]}" 2>/dev/null || true; wait 2>/dev/null || true; rm -rf "$dir"; }
trap cleanup EXIT
say() { printf '\n== %s\n' "$*"; }
config() { # node role listener: stock settings, except for what several nodes on one host need
  cat > "$dir/$1.properties" <<END
node.id=$1
process.roles=$2
listeners=$3
controller.listener.names=CONTROLLER
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
controller.quorum.voters=100@$controller
log.dirs=$dir/data-$1
END
  "$bin/kafka-storage.sh" format -t 4L6g3nShT-eMCtK--X86sw -c "$dir/$1.properties" > /dev/null
}
start() { for n in "$@"; do LOG_DIR="$dir/logs-$n" "$bin/kafka-server-start.sh" "$dir/$n.properties" >> "$dir/$n.log" 2>&1 & pid[$n]=$!; done; }
topics() { "$bin/kafka-topics.sh" --bootstrap-server "$servers" "$@"; }
listens() { # brokers: waits for their ports. Each call of a tool starts a JVM, which would slow down the starting brokers
  local end=$((SECONDS + 300)) n
  for n in "$@"; do
    until (: < "/dev/tcp/127.0.0.1/$((39100 + n))") 2> /dev/null; do
      ((SECONDS < end)) || { echo "broker $n has not started after 5 minutes:"; tail "$dir/$n.log"; exit 1; }
      sleep 0.2
    done
  done
}
in_sync() { # waits until no partition is under-replicated, as the plan asks
  local end=$((SECONDS + 300)) missing
  until missing=$(topics --describe --under-replicated-partitions 2> /dev/null) && [ -z "$missing" ]; do
    ((SECONDS < end)) || { echo "not in sync after 5 minutes:"; echo "$missing"; exit 1; }
  done
}
write() { # topic: writes until it is stopped; refused writes are warnings of the producer
  "$bin/kafka-producer-perf-test.sh" --topic "$1" --num-records 1000000000 --record-size 100 --throughput 200 \
    --producer-props "bootstrap.servers=$servers" acks=all partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner \
    > "$dir/writes" 2>&1 & pid[producer]=$!
}
restart() { # topic name round...: a round has brokers such as 1,4
  local topic=$1 name=$2 begin round n; shift 2
  rm -f "$dir/writes"
  write "$topic"
  until grep -qs 'records sent,' "$dir/writes"; do kill -0 "${pid[producer]}" || { cat "$dir/writes"; exit 1; }; sleep 0.2; done
  begin=$SECONDS
  for round in "$@"; do
    echo "restart $round"
    for n in ${round//,/ }; do kill "${pid[$n]}"; done
    for n in ${round//,/ }; do wait "${pid[$n]}" || true; start "$n"; done
    listens ${round//,/ }
    in_sync
  done
  # The election comes once, at the end: a stop right after it can lose a record (findings/missed-deposition.md).
  "$bin/kafka-leader-election.sh" --bootstrap-server "$servers" --election-type preferred --all-topic-partitions > /dev/null 2>&1 || true
  local seconds=$((SECONDS - begin)) written refused failed isr
  # The brokers learn of the election before the next restart begins.
  sleep 10; kill "${pid[producer]}"; wait "${pid[producer]}" 2> /dev/null || true; unset 'pid[producer]'
  written=$(awk '/records sent,/ { sum += $1 } END { print sum + 0 }' "$dir/writes")
  refused=$(grep -c NOT_ENOUGH_REPLICAS "$dir/writes" || true)
  failed=$(grep -c '^org.apache.kafka.*Exception' "$dir/writes" || true)
  # The metadata log has each change of an ISR.
  isr=$(for log in "$dir"/data-100/__cluster_metadata-0/*.log; do "$bin/kafka-dump-log.sh" --cluster-metadata-decoder --files "$log"; done 2> /dev/null |
    grep PARTITION_CHANGE_RECORD | grep -o '"isr":\[[0-9,]*\]' | tail -n "+$((changes + 1))" | tee "$dir/changes" | tr -dc '0-9,\n' | awk -F, 'NR == 1 || NF < min { min = NF } END { print min }')
  changes=$((changes + $(wc -l < "$dir/changes")))
  printf '%-28s %6s %8s %9s %8s %7s %13s\n' "$name" "$#" "$seconds" "$written" "$refused" "$failed" "$isr" | tee -a "$dir/results"
}
planned() { # topic: the rounds of the plan
  topics --describe --topic "$1" > "$dir/table"
  "$sim" plan restart "$dir/table" >&2 || return
  "$sim" plan restart "$dir/table" --format json | grep -o '"restart":\[[0-9,]*\]' | tr -dc '0-9,\n'
}

say "start a controller and brokers 1 to 5"
changes=0
config 100 controller "CONTROLLER://$controller"
for n in 1 2 3 4 5; do config "$n" broker "PLAINTEXT://127.0.0.1:$((39100 + n))"; done
start 100 1 2 3 4 5
listens 1 2 3 4 5
# Brokers 1 and 4 are one rack, 2 and 5 another, 3 the last: 40 partitions with a replica in each.
placed=$(for _ in 1 2 3 4 5 6 7 8 9 10; do printf '%s,' 1:2:3 5:3:4 3:4:2 1:5:3; done)
until topics --create --if-not-exists --topic racks --replica-assignment "${placed%,}" --config min.insync.replicas=2 2> /dev/null; do sleep 1; done
in_sync
say "40 partitions in three racks, as planned"
plan=$(planned racks) # The script ends here if there is no safe plan.
mapfile -t rounds <<< "$plan"
restart racks "three racks, planned" "${rounds[@]}"
say "the same, one broker at a time"
restart racks "three racks, one by one" 1 2 3 4 5
say "results"
printf '%-28s %6s %8s %9s %8s %7s %13s\n' "" rounds seconds writes refused failed "smallest ISR"
cat "$dir/results"
