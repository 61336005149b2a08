//! Assigns the sources to the headings of `docs/differences.md`.

/// The headings in the order of the page, each with the prefixes of its paths in the order of their entries.
/// A file belongs to its longest prefix.
pub const HEADINGS: &[(&str, &[&str])] = &[
    (
        "Replication and logs",
        &[
            "models/src/world/step/",
            "models/src/replication/",
            "models/src/message/replication.rs",
            "models/src/broker/",
            "models/src/world/offers/broker.rs",
            "models/src/state/log.rs",
            "models/src/state/slots.rs",
            "models/src/decisions/producers.rs",
            "models/src/terms/",
            "models/src/config",
            "scenarios/cluster/src/files/",
            "scenarios/cluster/src/processes/programs.rs",
        ],
    ),
    ("Disks", &["models/src/disks/", "models/src/state/log/"]),
    ("Bytes and throttles", &["scenarios/cluster/src/throttles/"]),
    (
        "Tiered storage",
        &[
            "models/src/replication/tiered",
            "models/src/state/tiered",
            "models/src/replication/reader.rs",
            "models/src/replication/segments/retention.rs",
            "scenarios/cluster/src/files/tiers.rs",
        ],
    ),
    (
        "Controller and placement",
        &[
            "models/src/control/kraft/",
            "models/src/decisions/",
            "models/src/message/controller.rs",
            "models/src/state/kraft.rs",
            "models/src/state/controlled_shutdowns.rs",
            "scenarios/formats/src/build/topics.rs",
        ],
    ),
    (
        "Metadata quorum",
        &[
            "models/src/consensus/",
            "models/src/message/raft.rs",
            "models/src/control/raft_host/",
            "models/src/config/roster.rs",
        ],
    ),
    (
        "Upgrades",
        &[
            "models/src/upgrade/",
            "models/src/levels/",
            "models/src/metadata/versions.rs",
        ],
    ),
    (
        "ZooKeeper",
        &[
            "models/src/control/zk/",
            "models/src/control/zookeeper/",
            "models/src/consensus/zab/",
            "models/src/broker/zookeeper.rs",
            "models/src/message/zk_control.rs",
            "models/src/message/zookeeper.rs",
            "models/src/message/zab.rs",
            "models/src/replication/ordered.rs",
            "models/src/state/zookeeper.rs",
            "scenarios/cluster/src/processes/pings.rs",
        ],
    ),
    (
        "Migration to KRaft",
        &["models/src/migration/", "models/src/message/migration.rs"],
    ),
    (
        "Producers and consumers",
        &[
            "models/src/library/",
            "models/src/client/",
            "models/src/state/client.rs",
            "models/src/replication/reads.rs",
            "scenarios/cluster/src/clients/",
            "scenarios/cluster/src/play/",
            "scenarios/cluster/src/processes/power.rs",
            "scenarios/steps/",
            "scenarios/formats/src/build/",
        ],
    ),
    (
        "Groups and transactions",
        &[
            "models/src/coordinator/",
            "models/src/hosting/",
            "scenarios/cluster/src/cluster/load.rs",
            "scenarios/cluster/src/coordinators/",
            "scenarios/cluster/src/applications/",
        ],
    ),
    (
        "Tools and the shell",
        &[
            "models/tools/",
            "scenarios/shell/",
            "scenarios/cluster/src/state.rs",
            "scenarios/cluster/src/view/",
            "scenarios/cluster/src/server_logs/",
            "scenarios/cluster/src/admin.rs",
            "scenarios/cluster/src/growth.rs",
            "scenarios/cluster/src/operator/",
            "scenarios/cluster/src/clients/consumer_tools.rs",
            "scenarios/cluster/src/files/listing.rs",
        ],
    ),
    ("Real clients", &["wire/"]),
    ("Searches", &["models/src/world/", "models/src/application/"]),
];
