//! Uses each public member of `autopsy` with its types. Generated.

const _: () = {
    fn _fields_of_answer(v: &autopsy::Answer) { let _: &autopsy::Verdict = &v.verdict; let _: &Option<&'static str> = &v.preset; let _: &Option<autopsy::Time> = &v.time; let _: &usize = &v.partition_count; let _: &u64 = &v.judged; let _: &Vec<autopsy::Trouble> = &v.partitions; let _: &Vec<models::ids::BrokerId> = &v.start_first; let _: &Vec<String> = &v.advice; let _: &Vec<autopsy::Restart> = &v.restarts; let _: &Vec<autopsy::Lost> = &v.lost; let _: &Vec<String> = &v.harmless; let _: &Vec<autopsy::Decision> = &v.decisions; let _: &Vec<autopsy::StoryLine> = &v.story; let _: &Vec<String> = &v.not_known; }
    fn _text(a0: &autopsy::Answer, a1: usize) { let _: String = <autopsy::Answer>::text(a0, a1); }
    fn _of(a0: &autopsy::History) { let _: autopsy::Answer = <autopsy::Answer>::of(a0); }
    fn _implemented_traits() where autopsy::Answer: serde::ser::Serialize + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _defect(a0: autopsy::Cause) { let _: Option<&'static str> = <autopsy::Cause>::defect(a0); }
    fn _implemented_traits() where autopsy::Cause: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where autopsy::Certainty: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_decision(v: &autopsy::Decision) { let _: &String = &v.partition; let _: &Option<i64> = &v.record; let _: &autopsy::Time = &v.time; let _: &Option<&'static str> = &v.defect; let _: &usize = &v.faults_to_loss; let _: &String = &v.sentence; }
    fn _implemented_traits() where autopsy::Decision: serde::ser::Serialize + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_election(v: &autopsy::Election) { let _: &models::ids::BrokerId = &v.broker; let _: &Option<u64> = &v.first; let _: &Option<u64> = &v.last; let _: &bool = &v.exact; let _: &String = &v.loses; }
    fn _implemented_traits() where autopsy::Election: serde::ser::Serialize + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_unreadable(v: &autopsy::Error) { if let Some(autopsy::Error::Unreadable { 0: f0, 1: f1, .. }) = Some(v) { let _: &std::path::PathBuf = f0; let _: &std::io::Error = f1; } }
    fn _fields_of_noknownfile(v: &autopsy::Error) { if let Some(autopsy::Error::NoKnownFile { 0: f0, 1: f1, .. }) = Some(v) { let _: &usize = f0; let _: &Option<std::path::PathBuf> = f1; } }
    fn _fields_of_twoclusters(v: &autopsy::Error) { if let Some(autopsy::Error::TwoClusters { 0: f0, 1: f1, .. }) = Some(v) { let _: &std::path::PathBuf = f0; let _: &std::path::PathBuf = f1; } }
    fn _help(a0: &autopsy::Error) { let _: &'static str = <autopsy::Error>::help(a0); }
    fn _implemented_traits() where autopsy::Error: std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _end(a0: &autopsy::History) { let _: autopsy::Time = <autopsy::History>::end(a0); }
    fn _preset(a0: &autopsy::History) { let _: Option<&'static str> = <autopsy::History>::preset(a0); }
    fn _has_logs(a0: &autopsy::History) { let _: bool = <autopsy::History>::has_logs(a0); }
    fn _read(a0: &[std::path::PathBuf], a1: &autopsy::Options) { let _: Result<autopsy::History, autopsy::Error> = <autopsy::History>::read(a0, a1); }
    fn _implemented_traits() where autopsy::History: std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_lost(v: &autopsy::Lost) { let _: &String = &v.partition; let _: &autopsy::Certainty = &v.certainty; let _: &Option<u64> = &v.first; let _: &Option<u64> = &v.last; let _: &bool = &v.exact; let _: &Option<autopsy::Time> = &v.written_after; let _: &Option<autopsy::Time> = &v.written_before; let _: &autopsy::Cause = &v.cause; let _: &Option<&'static str> = &v.defect; let _: &Option<i64> = &v.record; let _: &Vec<(models::ids::BrokerId, u64)> = &v.had_them; let _: &String = &v.sentence; }
    fn _implemented_traits() where autopsy::Lost: serde::ser::Serialize + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_options(v: &autopsy::Options) { let _: &Option<&'static models::features::Preset> = &v.preset; let _: &bool = &v.is_anonymous; }
    fn _implemented_traits() where autopsy::Options: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_restart(v: &autopsy::Restart) { let _: &models::ids::BrokerId = &v.broker; let _: &Vec<String> = &v.loses; let _: &Vec<String> = &v.offline; let _: &Vec<String> = &v.refuses_writes; }
    fn _sentence(a0: &autopsy::Restart) { let _: String = <autopsy::Restart>::sentence(a0); }
    fn _implemented_traits() where autopsy::Restart: serde::ser::Serialize + std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_storyline(v: &autopsy::StoryLine) { let _: &autopsy::Time = &v.time; let _: &String = &v.text; }
    fn _implemented_traits() where autopsy::StoryLine: serde::ser::Serialize + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_time(v: &autopsy::Time) { let _: &i64 = &v.0; }
    fn _clock(a0: autopsy::Time) { let _: String = <autopsy::Time>::clock(a0); }
    fn _date(a0: autopsy::Time) { let _: String = <autopsy::Time>::date(a0); }
    fn _seen_from(a0: autopsy::Time, a1: autopsy::Time) { let _: String = <autopsy::Time>::seen_from(a0, a1); }
    fn _implemented_traits() where autopsy::Time: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_trouble(v: &autopsy::Trouble) { let _: &String = &v.partition; let _: &autopsy::Verdict = &v.verdict; let _: &String = &v.sentence; let _: &Option<models::ids::BrokerId> = &v.leader; let _: &models::ids::Brokers = &v.replicas; let _: &models::ids::Brokers = &v.isr; let _: &models::ids::Brokers = &v.elr; let _: &Option<usize> = &v.faults_to_loss; let _: &Vec<autopsy::Election> = &v.elections; }
    fn _implemented_traits() where autopsy::Trouble: serde::ser::Serialize + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where autopsy::Verdict: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _decode_record(a0: &[u8]) { let _: _ = autopsy::decode_record(a0); } };
const _: () = { fn _is_history(a0: &std::path::Path) { let _: bool = autopsy::is_history(a0); } };
const _: () = {
    fn _bind(a0: std::net::SocketAddr) { let _: std::io::Result<autopsy::metrics::Server> = <autopsy::metrics::Server>::bind(a0); }
    fn _address(a0: &autopsy::metrics::Server) { let _: std::net::SocketAddr = <autopsy::metrics::Server>::address(a0); }
    fn _serve(a0: &autopsy::metrics::Server, a1: &autopsy::History, a2: std::time::Duration) { let _: () = <autopsy::metrics::Server>::serve(a0, a1, a2); }
    fn _implemented_traits() where autopsy::metrics::Server: std::marker::Send {}
};
const _: () = { fn _text(a0: &autopsy::History) { let _: String = autopsy::metrics::text(a0); } };
const _: () = {
    fn _fields_of_danger(v: &autopsy::watch::Danger) { let _: &autopsy::Time = &v.time; let _: &Option<i64> = &v.record; let _: &String = &v.partition; let _: &autopsy::Verdict = &v.verdict; let _: &Option<&'static str> = &v.defect; let _: &usize = &v.faults_to_loss; let _: &String = &v.sentence; }
    fn _implemented_traits() where autopsy::watch::Danger: serde::ser::Serialize + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _start(a0: &[std::path::PathBuf], a1: &autopsy::Options) { let _: Result<(autopsy::watch::Watch, Vec<autopsy::watch::Danger>), autopsy::Error> = <autopsy::watch::Watch>::start(a0, a1); }
    fn _history(a0: &autopsy::watch::Watch) { let _: &autopsy::History = <autopsy::watch::Watch>::history(a0); }
    fn _poll(a0: &mut autopsy::watch::Watch) { let _: Vec<autopsy::watch::Danger> = <autopsy::watch::Watch>::poll(a0); }
    fn _implemented_traits() where autopsy::watch::Watch: std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_incident(v: &autopsy::world::Incident) { let _: &String = &v.partition; let _: &scenarios::scenario::schema::Scenario = &v.before; let _: &scenarios::scenario::schema::Scenario = &v.scenario; }
    fn _of(a0: &autopsy::History, a1: &autopsy::Answer, a2: Option<&str>) { let _: Result<autopsy::world::Incident, autopsy::Error> = <autopsy::world::Incident>::of(a0, a1, a2); }
    fn _play(a0: &autopsy::world::Incident) { let _: Result<(scenarios::play::Played, Option<String>), Box<scenarios::input::diagnostic::Diagnostic>> = <autopsy::world::Incident>::play(a0); }
    fn _implemented_traits() where autopsy::world::Incident: std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where autopsy::world::Moment: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _table(a0: &autopsy::History, a1: autopsy::world::Moment) { let _: Result<String, autopsy::Error> = autopsy::world::table(a0, a1); } };
