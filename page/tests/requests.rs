//! Tests the simulator of the page through its requests.

use page::Simulator;
use serde_json::{Value, json};

/// Returns the response to a request, or its error in English.
fn try_ask(simulator: &mut Simulator, request: Value) -> Result<Value, String> {
    let mut response: Value = serde_json::from_str(&simulator.answer(&request.to_string())).unwrap();
    match response["error"]["en"].as_str() {
        Some(why) => Err(why.to_owned()),
        None => Ok(response["ok"].take()),
    }
}

fn ask(request: Value) -> Value {
    try_ask(&mut Simulator::default(), request).unwrap()
}

/// Returns the first session of the page with these steps.
fn session(steps: &[(u64, &str)]) -> Value {
    let mut session = ask(json!({"brokers": 3}));
    session["steps"] = steps.iter().map(|(at, line)| json!({"at": at, "line": line})).collect();
    session["until"] = json!(0);
    session
}

fn verdict(show: &Value, time: u64) -> &Value {
    let all = show["verdicts"].as_array().unwrap();
    &all.iter().rfind(|change| change[0].as_u64().unwrap() <= time).unwrap()[1]
}

fn headline(show: &Value, time: u64) -> &str {
    verdict(show, time)["headline"]["en"].as_str().unwrap()
}

/// Returns the response with the picture of `orders-0` at a time.
fn picture(session: &Value, time: u64) -> String {
    let source = json!({"session": {"session": session, "partition": "orders-0", "beside": null}});
    ask(json!({"excerpt": {"source": source, "at": time * 1_000, "size": "wide", "stillUntil": 0}})).to_string()
}

#[test]
fn the_sentence_changes_in_the_millisecond_of_a_fault() {
    let steps = [
        (3_000, "docker kill kafka1"),
        (15_000, "docker stop kafka2"),
        (20_000, "docker start kafka1 kafka2"),
    ];
    let show = ask(json!({"play": session(&steps)}));
    for (time, expected) in [
        (2_999, "All is well."),
        (3_000, "orders-0 has had no leader for {time}."),
        (14_000, "Broker 1 is down."),
        (
            19_000,
            "orders-0, orders-1 and orders-2 have refused writes with acks=all for {time}.",
        ),
        (40_000, "All is well."),
    ] {
        assert_eq!(headline(&show, time), expected, "at {time}");
    }
    assert_eq!(verdict(&show, 5_000)["since"], 3_000);
}

#[test]
fn the_sentence_about_a_cut_link_fits_the_producer() {
    let mut session = session(&[(3_000, ".cut kafka1 kafka2")]);
    let show = ask(json!({"play": session}));
    assert!(headline(&show, 5_000).contains("have stalled"));
    session["acksOne"] = json!(true);
    let show = ask(json!({"play": session}));
    assert_eq!(headline(&show, 5_000), "Writes with acks=1 still succeed.");
    let picture = picture(&session, 5_000);
    assert!(picture.contains("acks=1 works") && !picture.contains("Writes stall"));
}

#[test]
fn the_copy_of_a_former_leader_is_explained_until_it_is_truncated() {
    let mut session = session(&[
        (3_000, ".cut kafka1 kafka2; .cut kafka1 kafka3"),
        (6_000, "docker kill kafka1"),
        (25_000, ".heal; docker start kafka1"),
    ]);
    session["acksOne"] = json!(true);
    let show = ask(json!({"play": session}));
    let detail = |time| verdict(&show, time)["detail"]["en"].to_string();
    assert!(
        detail(24_000).contains("The copy on broker 1 does not count"),
        "{}",
        detail(24_000)
    );
    assert!(!detail(u64::MAX).contains("does not count"), "{}", detail(u64::MAX));
}

#[test]
fn the_lag_of_a_silent_follower_counts_down_only_while_it_lacks_a_record() {
    let steps = [
        (500, ".send orders-0 m1"),
        (6_000, ".cut kafka1 kafka2"),
        (20_000, ".send orders-0 m2"),
    ];
    let mut session = session(&steps);
    (session["orders"], session["until"]) = (Value::Null, json!(45_000));
    assert!(!picture(&session, 9_800).contains("of lag left"));
    assert!(picture(&session, 21_000).contains("15 s of lag left"));
    assert!(picture(&session, 38_000).contains("out at the next check"));
}

#[test]
fn a_response_does_not_depend_on_earlier_requests() {
    let mut simulator = Simulator::default();
    for at in [12_300, 5_000, 10_000, 4_900] {
        let request = json!({"play": session(&[(2_000, "docker kill kafka1"), (at, ".power kafka2 kafka3")])});
        assert!(
            try_ask(&mut simulator, request.clone()).unwrap() == ask(request),
            "{at}"
        );
    }
}

#[test]
fn the_search_finds_fewer_faults_under_weaker_rules_and_its_session_loses_records() {
    for (change, value, faults, remedy) in [
        ("preset", json!("kraft-4.4"), 3, "stop broker 3 cleanly"),
        ("preset", json!("kraft-3.9"), 2, "Kafka 4.4"),
        ("acksOne", json!(true), 1, "acks=all"),
    ] {
        let mut session = session(&[]);
        session[change] = value;
        let found = ask(json!({"break": [session, 6_000]}));
        assert_eq!(found["faults"], faults, "{}", found["session"]["steps"]);
        let show = ask(json!({"play": found["session"]}));
        let last = verdict(&show, u64::MAX);
        assert_eq!(last["level"], "lost");
        assert!((2..=6).contains(&last["why"].as_array().unwrap().len()), "{last}");
        let remedies = ask(json!({"remedies": found["session"]}));
        assert!(
            remedies.to_string().contains(&format!("{remedy}: nothing is lost")),
            "{remedies}"
        );
        assert!(
            !remedies.to_string().contains("Kafka 3.9:"),
            "an older release is no remedy"
        );
    }
}

#[test]
fn the_search_has_the_zones_and_the_flushing_of_the_session() {
    for (change, value, faults, command) in [("zones", json!(2), 2, ".cut"), ("flush", json!(true), 3, ".disk wipe")] {
        let mut session = session(&[]);
        session[change] = value;
        let found = ask(json!({"break": [session, 6_000]}));
        assert_eq!(
            found["headline"]["en"],
            format!("It takes {faults} faults to lose a record here.")
        );
        assert!(found["session"]["steps"].to_string().contains(command), "{found}");
    }
}

#[test]
fn a_search_without_a_loss_says_what_it_tried() {
    let table = "Topic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2,3,4,5\tIsr: 1,2,3,4,5";
    let found = ask(json!({"break": [ask(json!({"paste": table}))["session"], 0]}));
    let text = found["text"]["en"].as_str().unwrap();
    assert!(text.contains("brokers and zones on t-0"), "{text}");
}

#[test]
fn a_pasted_outage_is_shown_as_one() {
    let table = "\u{feff}\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 1,2\tIsr: 2\r\n\
                 \tTopic: t\tPartition: 1\tLeader: 3\tReplicas: 3,1\tIsr: 3\r\n";
    let show = ask(json!({"play": ask(json!({"paste": table}))["session"]}));
    assert_eq!(headline(&show, 0), "t-0 has had no leader for {time}.");
    let advice = verdict(&show, 0)["why"][0]["text"]["en"].as_str().unwrap();
    assert!(advice.ends_with("Start broker 2."), "{advice}");
}

#[test]
fn a_large_table_keeps_its_worst_partition() {
    let row = |number| {
        let isr = if number == 150 { "1" } else { "1,2" };
        format!("Topic: t\tPartition: {number}\tLeader: 1\tReplicas: 1,2\tIsr: {isr}\n")
    };
    let pasted = ask(json!({"paste": (0..300).map(row).collect::<String>()}));
    assert!(pasted["notes"][0]["en"].as_str().unwrap().contains("60 of the 300"));
    let mut session = pasted["session"].clone();
    session["until"] = json!(0);
    let worst = &ask(json!({"play": session}))["film"]["partitions"][0];
    assert_eq!(
        (&worst["name"], &worst["state"][0][1]["isr"]),
        (&json!("t-150"), &json!([1]))
    );
}

#[test]
fn groups_lag_and_transactions_are_in_the_film() {
    let steps = [
        (1_000, ".join reader orders group.id=shop auto.offset.reset=earliest"),
        (12_000, "kill -9 %reader"),
        (
            13_000,
            ".transaction p init payments; .transaction p write orders-0 paid",
        ),
    ];
    let film = &ask(json!({"play": session(&steps)}))["film"];
    let last = |track: &str| film[track].as_array().unwrap().last().unwrap()[1][0].clone();
    assert!(
        last("groups")["partitions"][1][2].as_i64().unwrap() > 5,
        "{}",
        last("groups")
    );
    assert_eq!(last("transactions")["state"], "Ongoing");
}

#[test]
fn bad_requests_get_a_sentence() {
    let with = |key: &str, value: Value| {
        let mut session = session(&[]);
        session[key] = value;
        json!({"play": session})
    };
    for (request, part) in [
        (json!({"play": 1}), "cannot read this session"),
        (with("seed", json!("x")), "is no number"),
        (with("until", json!(u64::MAX)), "at most"),
        (with("preset", json!("kraft-9")), "kraft-9"),
        (with("scenario", json!("(")), "error"),
        (json!({"paste": "hello"}), "names no broker"),
        (json!({"lab": 999}), "no lab 999"),
    ] {
        let why = try_ask(&mut Simulator::default(), request).unwrap_err();
        assert!(why.contains(part), "{why}");
    }
}

#[test]
fn each_lab_belongs_to_a_lesson_and_each_lesson_has_a_lab() {
    let (labs, lessons) = (ask(json!({"labs": null})), ask(json!({"path": null})));
    let lesson = |lab: &Value| lab["lesson"].as_u64().expect("a built-in lab has a lesson");
    let mut numbers: Vec<u64> = labs.as_array().unwrap().iter().map(lesson).collect();
    assert_eq!(numbers[13], 4, "lab 14 is about KIP-101");
    numbers.sort_unstable();
    numbers.dedup();
    assert_eq!(numbers, Vec::from_iter(1..=lessons.as_array().unwrap().len() as u64));
}

#[test]
fn the_events_of_a_lab_count_from_the_start_of_the_run_as_its_picture_does() {
    let course = ask(json!({"lab": 14}));
    let events = &course["lab"]["steps"][1]["see"][0];
    assert!(events["heading"]["en"].as_str().unwrap().contains("up to 16"));
    assert!(events["text"].as_str().unwrap().ends_with(" 16.681s  kill broker 3\n"));
    assert_eq!(course["lab"]["lesson"], 4);
    let lesson = &ask(json!({"path": null}))[3];
    assert_eq!(course["lesson_title"], json!({"en": lesson["en"], "ko": lesson["ko"]}));
    assert!(lesson["question"]["en"].as_str().unwrap().ends_with('?'), "{lesson}");
}

#[test]
fn a_lab_has_titles_on_its_tables_and_its_moments_in_the_cluster() {
    let course = ask(json!({"lab": 7}));
    let table = &course["lab"]["steps"][4]["see"][1];
    assert!(
        table["heading"]["en"]
            .as_str()
            .unwrap()
            .contains("Kafka 4.3 · Broker 1 is restarted"),
        "{table}"
    );
    let show = ask(json!({"play": course["plays"]["college"]}));
    assert_eq!(show["labels"][1][0], "after-stop");
    assert_eq!(
        headline(&show, show["labels"][1][1].as_u64().unwrap()),
        "Broker 2 is down."
    );
}

#[test]
fn a_silent_follower_stalls_writes() {
    let show = ask(json!({"play": session(&[(3_000, ".cut kafka1 kafka2")])}));
    assert_eq!(verdict(&show, 8_000)["level"], "stalled", "{}", verdict(&show, 8_000));
}

#[test]
fn a_loss_names_the_deleted_copy_and_the_rule() {
    let found = ask(json!({"break": [session(&[]), 6_000]}));
    let last = verdict(&ask(json!({"play": found["session"]})), u64::MAX).to_string();
    for text in ["must delete it", "after a crash", "Kafka allows this loss, because"] {
        assert!(last.contains(text), "{last}");
    }
}

#[test]
fn a_lost_majority_is_named() {
    let scenario = r#"(name: "c", control: KraftCombined(nodes: [1, 2, 3]), brokers: [1, 2, 3],
        topics: [(name: "t", assignment: [[1, 2, 3]])])"#;
    let mut session = ask(json!({"paste": scenario}))["session"].take();
    session["steps"] = json!([{"at": 3_000, "line": "docker kill kafka2 kafka3"}]);
    let show = ask(json!({"play": session}));
    assert!(!verdict(&show, 2_000).to_string().contains("majority"));
    let later = verdict(&show, 20_000).to_string();
    assert!(later.contains("no majority"), "{later}");
}

#[test]
fn all_is_not_well_while_a_zookeeper_server_is_down() {
    let mut session = session(&[(3_000, "docker kill zookeeper"), (5_000, "docker start zookeeper")]);
    session["preset"] = json!("zk-3.9");
    let show = ask(json!({"play": session}));
    let headlines = [2_999, 3_000, 5_000].map(|time| headline(&show, time));
    assert_eq!(
        headlines,
        ["All is well.", "A ZooKeeper server is down.", "All is well."]
    );
    assert_eq!(
        verdict(&show, 3_000)["why"][0]["text"]["en"],
        "a ZooKeeper server goes down"
    );
}

#[test]
fn a_sent_record_does_not_wait_for_its_response() {
    let steps = [
        (1_000, ".cut kafka1 kafka2"),
        (2_000, ".send orders-0 m1"),
        (2_000, ".send orders-0 m2"),
    ];
    let mut session = session(&steps);
    session["orders"] = Value::Null;
    let show = ask(json!({"play": session}));
    let last = &show["outcomes"][2];
    assert_eq!((&last["end"], &last["isUnderstood"]), (&json!(2_000), &json!(true)));
    assert_eq!(last["mark"]["text"]["en"], "write m2");
    let log = show["film"]["partitions"][0]["logs"]["1"].to_string();
    assert!(log.contains("\"m1\"") && log.contains("\"m2\""), "{log}");
}

#[test]
fn a_record_that_cannot_be_sent_is_refused_with_the_reason() {
    let stalled = [(1_000, "docker kill kafka1")].into_iter();
    let many: Vec<_> = stalled.chain([(2_000, ".send orders-0 m"); 9]).collect();
    for (steps, reason) in [
        (&[(0, ".send orders-0")][..], "needs a partition and a value"),
        (&[(0, ".send orders-7 m1")], "there is no partition orders-7"),
        (&many, "8 records still wait"),
    ] {
        let show = ask(json!({"play": session(steps)}));
        let last = &show["outcomes"][steps.len() - 1];
        assert_eq!(last["isUnderstood"], false);
        assert!(last["transcript"].to_string().contains(reason), "{last}");
    }
}
