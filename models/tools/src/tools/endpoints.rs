//! Prints and parses the brokers of `kafka-cluster list-endpoints`.

use models::terms::ids::BrokerId;

use super::output::ToolOutput;

const COLUMNS: [&str; 6] = ["ID", "HOST", "PORT", "RACK", "STATE", "ENDPOINT_TYPE"];

/// A registered broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Endpoint {
    pub id: BrokerId,
    pub host: String,
    pub port: u16,
    pub rack: Option<String>,
    /// Only `--include-fenced-brokers` lists fenced brokers.
    pub is_fenced: bool,
}

impl Endpoint {
    /// Returns the broker at an address such as `localhost:9092`.
    pub fn at(id: BrokerId, address: &str, rack: Option<String>, is_fenced: bool) -> Self {
        let (host, port) = address.rsplit_once(':').unwrap_or((address, ""));
        Self {
            id,
            host: host.to_owned(),
            port: port.parse().unwrap_or(9_092),
            rack,
            is_fenced,
        }
    }
}

/// Returns the output of `kafka-broker-api-versions` of a release.
///
/// Differs from Kafka: `kafka-broker-api-versions` lists only the brokers, without the versions of their requests.
pub fn api_versions(brokers: &[Endpoint], version: (u32, u32)) -> ToolOutput {
    let fenced = if version >= (4, 0) { " isFenced: false" } else { "" };
    let lines = |Endpoint {
                     id, host, port, rack, ..
                 }: &Endpoint| {
        let rack = rack.as_deref().unwrap_or("null");
        [
            format!("{host}:{port} (id: {id} rack: {rack}{fenced}) -> ("),
            ")".to_owned(),
        ]
    };
    ToolOutput::success(brokers.iter().flat_map(lines).collect())
}

/// Returns the table of these brokers.
pub fn table(brokers: &[Endpoint]) -> String {
    let hosts = brokers.iter().map(|broker| broker.host.len()).max().unwrap_or(100);
    let racks = brokers.iter().filter_map(|broker| broker.rack.as_ref());
    let racks = racks.map(String::len).max().unwrap_or(10);
    let line = |[id, host, port, rack, state, kind]: [&str; 6]| {
        format!("{id:<10} {host:<hosts$} {port:<10} {rack:<racks$} {state:<10} {kind:<15}\n")
    };
    let rows = brokers.iter().map(|broker| {
        let (id, port) = (broker.id.to_string(), broker.port.to_string());
        let rack = broker.rack.as_deref().unwrap_or("null");
        let state = if broker.is_fenced { "fenced" } else { "unfenced" };
        line([&id, &broker.host, &port, rack, state, "broker"])
    });
    [line(COLUMNS)].into_iter().chain(rows).collect()
}

/// Returns the brokers of such a table. Returns `None` for a text without one, and for a table with a damaged row.
pub fn parse(text: &str) -> Option<Vec<Endpoint>> {
    let mut lines = text.lines().map(|line| line.split_whitespace().collect::<Vec<_>>());
    lines.find(|words| *words == COLUMNS)?;
    let rows = lines.take_while(|words| words.first().is_some_and(|id| id.parse::<u32>().is_ok()));
    rows.map(|words| row(&words)).collect()
}

fn row(words: &[&str]) -> Option<Endpoint> {
    // The name of a rack may have spaces.
    let [id, host, port, rack @ .., state @ ("fenced" | "unfenced"), "broker"] = words else {
        return None;
    };
    Some(Endpoint {
        id: BrokerId(id.parse().ok()?),
        host: (*host).to_owned(),
        port: port.parse().ok()?,
        rack: Some(rack.join(" ")).filter(|rack| !rack.is_empty() && rack != "null"),
        is_fenced: *state == "fenced",
    })
}
