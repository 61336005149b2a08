//! Honest time and honest faults, the verdict on clients, and sessions as evidence.

use std::io::Read;
use std::time::{Duration, Instant};

use wire::judge::evidence::Claims;
use wire::judge::verdict::Kind;
use wire::{Aim, Cluster, Options, Release, Session};

use super::client::{Client, batch, fetch, is_timeout, produce, quick, slowed, text, with_orders};
use crate::slowdown::with_slowdown;

/// Sends a fetch, and returns true if neither a response nor the end of the connection comes soon.
fn is_silent(client: &mut Client) -> bool {
    client.send(12, &fetch(0, 1));
    client.0.set_read_timeout(Some(Duration::from_millis(200))).unwrap();
    let result = client.0.read(&mut [0; 1_000]);
    result.is_err_and(|why| is_timeout(&why))
}

#[test]
fn an_outage_takes_real_time_while_a_client_is_connected() {
    with_slowdown(|slowdown| {
        let mut options = quick();
        for (name, value) in [
            ("broker.session.timeout.ms", 1_000 * slowdown),
            ("broker.heartbeat.interval.ms", 100 * slowdown),
        ] {
            let value = sim_formats::scenario::config_value::ConfigValue::of_text(&value.to_string());
            options.scenario.settings.insert(name.to_owned(), value);
        }
        let cluster = Cluster::start_with(options).unwrap();
        cluster
            .run("kafka-topics --create --topic orders --replica-assignment 1:2:3\n.settle")
            .unwrap();
        let mut client = Client::to(&cluster, 2);
        client.fetch(&fetch(0, 1));
        let begin = Instant::now();
        cluster
            .run("docker kill leader of orders-0\n.wait until orders-0 has leader 2")
            .unwrap();
        assert!(
            begin.elapsed() > Duration::from_millis(800) * slowdown,
            "{:?}",
            begin.elapsed()
        );
    });
}

#[test]
fn a_host_without_power_and_a_cut_link_are_silent() {
    let cluster = with_orders(quick());
    let mut client = Client::to(&cluster, 1);
    client.put(&["a"]).unwrap();
    cluster.run(".power kafka1").unwrap();
    assert!(is_silent(&mut client) && is_silent(&mut Client::to(&cluster, 1)));
    cluster.run("docker start kafka1\n.settle").unwrap();
    assert_eq!(client.read(), None);

    for cut in ["for id in 1 2 3; do .cut client kafka$id; done", ".cut client.id=test"] {
        cluster.run(cut).unwrap();
        assert!(is_silent(&mut Client::to(&cluster, 2)));
        assert!(cluster.run(".status").unwrap().contains("  cut\n"));
        cluster.run(".heal").unwrap();
        assert_eq!(Client::to(&cluster, 2).fetch(&fetch(0, 1)).partition_index, 0);
    }
}

#[test]
fn random_faults_end_with_a_healthy_cluster() {
    let cluster = Cluster::start_with(Options {
        chaos: Some(1),
        ..quick()
    })
    .unwrap();
    cluster.run("sleep 11\n.chaos off\n.settle").unwrap();
    let commands = || {
        cluster
            .status()
            .unwrap()
            .log
            .iter()
            .filter(|line| line.contains("s  $ "))
            .count()
    };
    let before = commands();
    cluster.run("sleep 30").unwrap();
    assert!(before > 0 && commands() == before);
}

#[test]
fn a_leader_sends_a_consumer_to_the_follower_in_its_rack() {
    let mut options = quick();
    options.scenario.racks = (1..=3)
        .map(|id| (models::terms::ids::BrokerId(id), format!("rack{id}")))
        .collect();
    let selector =
        sim_formats::scenario::config_value::ConfigValue::of_text(sim_formats::scenario::settings::RACK_AWARE);
    options
        .scenario
        .settings
        .insert("replica.selector.class".to_owned(), selector);
    let cluster = with_orders(options);
    let preferred = |rack| {
        Client::to(&cluster, 1)
            .fetch(&fetch(0, 1).with_rack_id(text(rack)))
            .preferred_read_replica
            .0
    };
    assert_eq!(["rack1", "rack2", ""].map(preferred), [-1, 2, -1]);
}

#[test]
fn the_verdict_names_a_retry_after_a_lost_response_and_a_loss_with_acks_1() {
    with_slowdown(|slowdown| {
        let cluster = with_orders(slowed(slowdown));
        cluster.aim_at(Aim::Acknowledgement).unwrap();
        let mut first = Client::to(&cluster, 1);
        first.send(12, &produce(batch(&["twice"], None)));
        while cluster.held().unwrap().is_none() {}
        cluster.release(Release::Drop).unwrap();
        let mut client = Client::to(&cluster, 1);
        client.put(&["twice"]).unwrap();
        cluster.run(".cut kafka1 kafka2\n.cut kafka1 kafka3").unwrap();
        client.produce(&produce(batch(&["gone"], None)).with_acks(1)).unwrap();
        cluster
        .run(".reset kafka1 kafka2\n.reset kafka1 kafka3\ndocker kill kafka1\n.wait until orders-0 has another leader")
        .unwrap();

        let unasked = format!("{:?}", cluster.verdict(&Claims::default()).unwrap());
        assert!(
            unasked.contains("(orders-0@2)") && !unasked.contains("gone"),
            "{unasked}"
        );

        let claims = Claims {
            shows_values: true,
            ..Claims::default()
        };
        let findings = cluster.verdict(&claims).unwrap().findings;
        let named: Vec<_> = findings
            .iter()
            .map(|one| (one.kind, one.subject.as_str(), one.records[0].as_str()))
            .collect();
        let expected = [
            (Kind::Lost, "client `test`", "gone (orders-0@2)"),
            (Kind::StoredTwice, "client `test`", "twice (orders-0@0 and @1)"),
        ];
        assert_eq!(named, expected);
    });
}

#[test]
fn a_session_says_if_it_is_cut_short_or_differs_and_no_start_empties_it() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("run.session");
    let options = || Options {
        session: Some(path.clone()),
        ..quick()
    };
    let cluster = with_orders(options());
    Client::to(&cluster, 1).put(&["a"]).unwrap();
    cluster.stop();
    let whole = std::fs::read_to_string(&path).unwrap();
    let doubts = |text: &str| Session::parse(text).unwrap().doubts().join("\n");
    assert_eq!(doubts(&whole), "");
    assert!(doubts(&whole[..whole.len() - 5]).contains("cut short"));
    assert!(doubts(&whole.replace("\"count\":1,", "\"count\":2,")).contains("differs from here on"));

    let taken = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let listeners = vec![wire::Listener::at(taken.local_addr().unwrap().port())];
    assert!(Cluster::start_with(Options { listeners, ..options() }).is_err());
    assert_eq!(std::fs::read_to_string(&path).unwrap(), whole);
    drop(Cluster::start_with(options()).unwrap());
    assert_eq!(
        std::fs::read_to_string(folder.path().join("run.session.1")).unwrap(),
        whole
    );
}

#[test]
fn a_wide_or_deeply_nested_command_leaves_the_cluster_running() {
    let cluster = Cluster::start();
    assert_eq!(cluster.run("printf '%100000s' x | wc -c").unwrap().trim(), "100000");
    let nested = "if true; then ".repeat(1_000) + "echo a" + &"; fi".repeat(1_000);
    assert!(cluster.run(&nested).unwrap_err().0.contains("limit of nesting"));
    assert!(cluster.status().is_ok());
}
