//! Tests that `sim compare` reports a real difference first, and names the preset of each control plane.

use expect_test::{Expect, expect};

use crate::folder::Folder;

#[track_caller]
fn check(line: &str, expected: Expect) {
    let ran = Folder::new().line(&format!("compare {line}"));
    let text = format!("{}{}exit {}\n", ran.stdout, ran.stderr, ran.code);
    expected.assert_eq(&text);
}

#[test]
fn three_control_planes_lose_two_brokers_in_three_ways() {
    check(
        "23-separate --control zk,kraft,kraft-combined",
        expect![[r#"
            23-separate, seed 0, under 3 control planes
              zk              release zk-3.9
              kraft           release kraft-3.9
              kraft-combined  release kraft-3.9

            after: kill broker 3
              zk                6.496s  zookeeper: the session of broker 2 is over
                                6.496s  zookeeper: the session of broker 3 is over
                                6.498s  critical-data-0  epoch 0 -> 2   isr 1,2,3 -> 1
                                6.498s  critical-data-1  leader 2 -> 1   epoch 0 -> 1   isr 2,3,1 -> 1
              kraft             5.004s  controller: broker 2 is fenced
                                5.004s  critical-data-0  isr 1,2,3 -> 1,3
                                5.004s  critical-data-1  leader 2 -> 3   epoch 0 -> 1   isr 2,3,1 -> 3,1
                                5.005s  controller: broker 3 is fenced
                                5.005s  critical-data-0  isr 1,3 -> 1
                                5.005s  critical-data-1  leader 3 -> 1   epoch 1 -> 2   isr 3,1 -> 1
              kraft-combined  nothing more

            after: impatient-0 writes two to critical-data-0 (acks=all)
              zk                8.687s  impatient-0: two given up (NOT_ENOUGH_REPLICAS)
              kraft             7.209s  impatient-0: two given up (NOT_ENOUGH_REPLICAS)
              kraft-combined   36.634s  impatient-0: two given up (REQUEST_TIMED_OUT)

            after: fresh client writes three to critical-data-0 (acks=1)
              zk                8.789s  fresh client: three acknowledged at critical-data-0 offset 1 (acks=1)
              kraft             7.311s  fresh client: three acknowledged at critical-data-0 offset 1 (acks=1)
              kraft-combined   36.636s  fresh client: three acknowledged at critical-data-0 offset 2 (acks=1)

            after: fresh client writes four to critical-data-1 (acks=1)
              zk                8.891s  fresh client: four acknowledged at critical-data-1 offset 0 (acks=1)
              kraft             7.413s  fresh client: four acknowledged at critical-data-1 offset 0 (acks=1)
              kraft-combined  156.636s  fresh client: four given up (delivery timeout, last error REQUEST_TIMED_OUT)

            after: start broker 3
              zk               15.041s  zookeeper: broker 2 registers (broker epoch 2)
                               15.041s  zookeeper: broker 3 registers (broker epoch 2)
              kraft            13.484s  controller: broker 2 registers (broker epoch 2)
                               13.485s  controller: broker 3 registers (broker epoch 2)
                               13.501s  controller: broker 2 serves
                               13.503s  controller: broker 3 serves
              kraft-combined  162.880s  critical-data-0  isr 1,2,3 -> 1
                              168.880s  controller: broker 2 is fenced
                              168.880s  critical-data-1  leader 2 -> 3   epoch 0 -> 1   isr 2,3,1 -> 3,1
                              168.881s  controller: broker 3 is fenced
                              168.881s  critical-data-1  leader 3 -> 1   epoch 1 -> 2   isr 3,1 -> 1
                              168.887s  controller: broker 2 registers (broker epoch 2)
                              168.888s  controller: broker 3 registers (broker epoch 2)
                              168.904s  controller: broker 2 serves
                              and 1 more row

            after: fresh client writes five to critical-data-0 (acks=all)
              zk               17.566s  fresh client: five acknowledged at critical-data-0 offset 2 (acks=all)
              kraft            16.510s  fresh client: five acknowledged at critical-data-0 offset 2 (acks=all)
              kraft-combined  172.411s  fresh client: five acknowledged at critical-data-0 offset 3 (acks=all)

            control         steps  messages  time
            zk              269    197       20.066s
            kraft           858    728       19.010s
            kraft-combined  4643   3218      174.911s

            without a working leader
            zk              critical-data-1  6.678s    0.003s to 6.681s
            kraft           critical-data-1  5.205s    0.003s to 5.208s
            kraft-combined  critical-data-1  169.079s  0.003s to 169.082s

                                without   without     until    failed      lost   duplicated
                               a leader    writes   in sync   records   records      records
              zk                  6.68s     6.37s     6.67s         1         0            0
              kraft               5.21s     6.80s     7.09s         1         0            0
              kraft-combined       169s      163s     13.8s         2         0            0

            counts     timeouts, network latency, and the work of starts, shutdowns, elections and copies, in
                       one run. --runs 100 shows the spread

            zk              no violation
            kraft           no violation
            kraft-combined  no violation
            exit 0
        "#]],
    );
}

#[test]
fn the_last_broker_to_stop_waits_where_the_majority_went_with_the_others() {
    check(
        "19-last-one-first --control kraft,kraft-combined",
        expect![[r#"
            19-last-one-first, seed 0, under 2 control planes
              kraft           release kraft-3.9
              kraft-combined  release kraft-3.9

            after: stop broker 3 (clean)
              kraft            12.010s  controller: broker 3 enters controlled shutdown
                               12.010s  everybody-0  leader 3 -> none   epoch 2 -> 3
                               14.011s  controller: broker 3 is fenced
                               14.012s  broker 3 has stopped
              kraft-combined  nothing more

            after: start broker 1
              kraft            24.091s  controller: broker 1 serves
              kraft-combined   22.447s  controller: broker 3 enters controlled shutdown
                               22.447s  everybody-0  leader 3 -> none   epoch 2 -> 3
                               22.448s  controller: broker 3 is fenced
                               22.458s  broker 3 has stopped

            control         steps  messages  time
            kraft           364    254       48.954s
            kraft-combined  823    638       49.140s

            without a working leader
            kraft           everybody-0   0.102s   0.006s to 0.108s
            kraft           two-copies-0  0.102s   0.006s to 0.108s
            kraft           everybody-0   0.101s   6.008s to 6.109s
            kraft           two-copies-0  28.265s  6.008s to 34.273s
            kraft           everybody-0   32.441s  12.010s to 44.452s
            kraft-combined  everybody-0   0.102s   0.007s to 0.109s
            kraft-combined  two-copies-0  0.102s   0.007s to 0.109s
            kraft-combined  everybody-0   0.101s   6.192s to 6.293s
            kraft-combined  two-copies-0  26.711s  6.192s to 32.903s
            kraft-combined  everybody-0   22.189s  22.447s to 44.637s

                                without   without     until    failed      lost   duplicated
                               a leader    writes   in sync   records   records      records
              kraft               32.4s     3.0ms     6.68s         0         0            0
              kraft-combined      26.7s     3.0ms     6.68s         0         0            0

            counts     timeouts, network latency, and the work of starts, shutdowns, elections and copies, in
                       one run. --runs 100 shows the spread

            kraft           no violation
            kraft-combined  no violation
            exit 0
        "#]],
    );
}

#[test]
fn a_release_that_does_the_same_later_does_the_same() {
    check(
        "09-polite --releases kraft-3.9,kraft-4.3",
        expect![[r#"
            09-polite, seed 0, under 2 releases

            No difference in this one run, in which no fault was injected beyond the events of the script.

            kraft-3.9  no violation
            kraft-4.3  no violation
            exit 0
        "#]],
    );
}
