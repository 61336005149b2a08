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
              zk                5.997s  zookeeper: the session of broker 2 is over
                                5.997s  zookeeper: the session of broker 3 is over
                                5.999s  critical-data-0  epoch 0 -> 2   isr 1,2,3 -> 1
                                5.999s  critical-data-1  leader 2 -> 1   epoch 0 -> 1   isr 2,3,1 -> 1
              kraft             5.004s  controller: broker 2 is fenced
                                5.004s  critical-data-0  isr 1,2,3 -> 1,3
                                5.004s  critical-data-1  leader 2 -> 3   epoch 0 -> 1   isr 2,3,1 -> 3,1
                                5.005s  controller: broker 3 is fenced
                                5.005s  critical-data-0  isr 1,3 -> 1
                                5.005s  critical-data-1  leader 3 -> 1   epoch 1 -> 2   isr 3,1 -> 1
              kraft-combined  nothing more

            after: impatient-0 writes two to critical-data-0 (acks=all)
              zk                8.001s  impatient-0: two given up (NOT_ENOUGH_REPLICAS)
              kraft             7.006s  impatient-0: two given up (NOT_ENOUGH_REPLICAS)
              kraft-combined   36.634s  impatient-0: two given up (REQUEST_TIMED_OUT)

            after: fresh client writes three to critical-data-0 (acks=1)
              zk                8.103s  fresh client: three acknowledged at critical-data-0 offset 1 (acks=1)
              kraft             7.108s  fresh client: three acknowledged at critical-data-0 offset 1 (acks=1)
              kraft-combined   36.636s  fresh client: three acknowledged at critical-data-0 offset 2 (acks=1)

            after: fresh client writes four to critical-data-1 (acks=1)
              zk                8.205s  fresh client: four acknowledged at critical-data-1 offset 0 (acks=1)
              kraft             7.210s  fresh client: four acknowledged at critical-data-1 offset 0 (acks=1)
              kraft-combined  156.636s  fresh client: four given up (delivery timeout, last error REQUEST_TIMED_OUT)

            after: start broker 3
              zk                9.706s  zookeeper: broker 2 registers (broker epoch 2)
                                9.706s  zookeeper: broker 3 registers (broker epoch 2)
              kraft             8.712s  controller: broker 2 registers (broker epoch 2)
                                8.713s  controller: broker 3 registers (broker epoch 2)
                                8.715s  controller: broker 2 serves
                                8.716s  controller: broker 3 serves
              kraft-combined  156.653s  critical-data-0  isr 1,2,3 -> 1
                              162.641s  controller: broker 2 is fenced
                              162.641s  critical-data-1  leader 2 -> 3   epoch 0 -> 1   isr 2,3,1 -> 3,1
                              162.642s  controller: broker 3 is fenced
                              162.642s  critical-data-1  leader 3 -> 1   epoch 1 -> 2   isr 3,1 -> 1
                              162.644s  controller: broker 2 registers (broker epoch 2)
                              162.644s  controller: broker 3 registers (broker epoch 2)
                              162.646s  controller: broker 2 serves
                              and 1 more row

            after: fresh client writes five to critical-data-0 (acks=all)
              zk               12.228s  fresh client: five acknowledged at critical-data-0 offset 2 (acks=all)
              kraft            11.723s  fresh client: five acknowledged at critical-data-0 offset 2 (acks=all)
              kraft-combined  165.654s  fresh client: five acknowledged at critical-data-0 offset 3 (acks=all)

            control         steps  messages  time
            zk              289    207       14.728s
            kraft           781    664       14.223s
            kraft-combined  4536   3139      168.154s

            without a working leader
            zk              critical-data-1  5.997s    0.003s to 6.000s
            kraft           critical-data-1  5.002s    0.003s to 5.005s
            kraft-combined  critical-data-1  162.639s  0.003s to 162.642s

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
              kraft            19.512s  controller: broker 1 registers (broker epoch 2)
                               19.513s  controller: broker 1 serves
              kraft-combined   16.035s  controller: broker 3 enters controlled shutdown
                               16.035s  everybody-0  leader 3 -> none   epoch 2 -> 3
                               17.518s  controller: broker 3 is fenced
                               17.518s  broker 3 has stopped

            after: start broker 3
              kraft            30.520s  everybody-0  isr 3 -> 3,1
                               31.021s  everybody-0  isr 3,1 -> 3,1,2
              kraft-combined   29.534s  everybody-0  isr 3 -> 3,2
                               30.535s  everybody-0  isr 3,2 -> 3,2,1

            control         steps  messages  time
            kraft           314    222       35.022s
            kraft-combined  722    570       34.535s

            without a working leader
            kraft           everybody-0   0.000s   0.006s to 0.007s
            kraft           two-copies-0  0.000s   0.006s to 0.007s
            kraft           everybody-0   0.000s   6.008s to 6.009s
            kraft           two-copies-0  19.007s  6.008s to 25.016s
            kraft           everybody-0   18.509s  12.010s to 30.519s
            kraft-combined  everybody-0   0.000s   0.007s to 0.007s
            kraft-combined  two-copies-0  0.000s   0.007s to 0.007s
            kraft-combined  everybody-0   0.000s   6.013s to 6.013s
            kraft-combined  two-copies-0  17.011s  6.013s to 23.024s
            kraft-combined  everybody-0   13.497s  16.035s to 29.532s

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
