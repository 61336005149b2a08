//! `sim test`, and the verdict of `sim serve --check`. The program under test is this test program itself.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::Stdio;

use crate::folder::Folder;

const CREATE: &str =
    "kafka-topics --create --topic t --replica-assignment 1:2:3 --config unclean.leader.election.enable=true";

/// Sends one record without idempotence to `t-0`. Returns true if it is acknowledged.
fn write(broker: &mut TcpStream, value: &str) -> bool {
    let length = value.len() as u8;
    let record = [&[2 * (length + 6), 0, 0, 0, 1, 2 * length], value.as_bytes(), &[0]].concat();
    let checked = [&[0; 22][..], &[0xff; 14], &[0, 0, 0, 1], &record].concat();
    let mut crc = u32::MAX;
    for byte in &checked {
        crc = (0..8).fold(crc ^ u32::from(*byte), |crc, _| (crc >> 1) ^ (0x82F6_3B78 * (crc & 1)));
    }
    let sized = |bytes: &[u8]| [&(bytes.len() as u32).to_be_bytes(), bytes].concat();
    let batch = [
        &[0; 8][..],
        &sized(&[&[0, 0, 0, 0, 2][..], &(!crc).to_be_bytes(), &checked].concat()),
    ]
    .concat();
    // Produce 3 of the client `c` with `acks=all`, one topic and one partition.
    let head = b"\0\0\0\x03\0\0\0\x01\0\x01c\xff\xff\xff\xff\0\0\x75\x30\0\0\0\x01\0\x01t\0\0\0\x01\0\0\0\0";
    let mut response = [0; 45];
    let sent = broker.write_all(&sized(&[&head[..], &sized(&batch)].concat()));
    sent.and_then(|()| broker.read_exact(&mut response)).is_ok() && response[23..25] == [0, 0]
}

fn connect(bootstrap: &str) -> TcpStream {
    TcpStream::connect(bootstrap.trim().split(',').next().unwrap()).unwrap()
}

#[test]
fn a_retry_without_idempotence_is_found_with_its_fault_and_its_command() {
    const NAME: &str = "trials::a_retry_without_idempotence_is_found_with_its_fault_and_its_command";
    if std::env::args().any(|word| word == "as-program") {
        let bootstrap = std::env::var("KAFKA_BOOTSTRAP_SERVERS").unwrap();
        let mut broker = connect(&bootstrap);
        for number in 0..1_000_000 {
            while !write(&mut broker, &format!("order-{number}")) {
                broker = connect(&bootstrap);
            }
        }
    }
    let (folder, program) = (Folder::new(), std::env::current_exe().unwrap());
    let flags = [
        "test", "--setup", CREATE, "--fault", "lose-ack", "--junit", "sim.xml", "--",
    ];
    let run = folder.sim(&[&flags[..], &[program.to_str().unwrap(), "--exact", NAME, "as-program"]].concat());
    assert_eq!(run.code, 1, "{}{}", run.stdout, run.stderr);
    for part in [
        "STORED TWICE 1 record of client `c`",
        "order-",
        "enable.idempotence=false",
        "--fault lose-ack -- ",
    ] {
        assert!(run.stdout.contains(part), "{}", run.stdout);
    }
    assert!(
        std::fs::read_to_string(folder.path().join("sim.xml"))
            .unwrap()
            .contains(r#"failures="1""#)
    );
    assert_eq!(
        folder.sim(&["validate", "out/test-1/run.session"]).stdout,
        "out/test-1/run.session   session   valid\n"
    );
}

#[test]
fn a_program_without_traffic_is_inconclusive() {
    let run = Folder::new().sim(&["test", "--", env!("CARGO_BIN_EXE_sim"), "--version"]);
    assert_eq!(run.code, 3);
    assert!(
        run.stdout
            .starts_with("INCONCLUSIVE: the program has not written or read a record"),
        "{}",
        run.stdout
    );
}

#[cfg(unix)]
#[test]
fn sigterm_ends_a_server_with_its_verdict_and_a_whole_session() {
    let folder = Folder::new();
    let flags = [
        "serve",
        "--kafka",
        "0",
        "--speed",
        "200",
        "--check",
        "--session",
        "run.session",
    ];
    let mut server = folder
        .command(&flags)
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    let mut lines = BufReader::new(server.stdout.take().unwrap())
        .lines()
        .map(Result::unwrap);
    let (page, bootstrap) = (lines.next().unwrap(), lines.next().unwrap());
    let port = page.trim_end_matches('/').rsplit(':').next().unwrap();
    let ctl = |commands: &str| assert_eq!(folder.sim(&["ctl", "--port", port, commands]).code, 0);
    ctl(&format!(
        "{CREATE}; docker stop kafka2 kafka3; .wait until t-0 has 1 in sync"
    ));
    assert!(write(&mut connect(bootstrap.split('=').nth(1).unwrap()), "precious"));
    ctl("docker kill kafka1; docker start kafka2; .wait until t-0 has leader 2");
    std::process::Command::new("sh")
        .args(["-c", &format!("kill {}", server.id())])
        .status()
        .unwrap();
    let rest: Vec<String> = lines.collect();
    assert_eq!(server.wait().unwrap().code(), Some(1));
    assert!(rest.contains(&"LOST 1 record of client `c`".to_owned()), "{rest:?}");
    assert!(!folder.sim(&["replay", "run.session"]).stdout.starts_with("INCOMPLETE"));

    let whole = std::fs::read_to_string(folder.path().join("run.session")).unwrap();
    std::fs::write(
        folder.path().join("cut.session"),
        whole.lines().take(2).collect::<Vec<_>>().join("\n"),
    )
    .unwrap();
    let cut = folder.sim(&["replay", "cut.session"]);
    assert!(
        cut.code == 3 && cut.stdout.starts_with("INCOMPLETE: the session is cut short"),
        "{}",
        cut.stdout
    );
}
