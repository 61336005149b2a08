//! Chooses the brokers and placements that Kafka's tools chose in a recording.

use std::cmp::Reverse;

use models::World;
use models::terms::ids::BrokerId;
use sim_cluster::state::{has_ended, image, is_working, live};
use sim_cluster::view::View;
use sim_formats::preset::edition;
use sim_tools::ids::{NodeId, TopicPartition};
use sim_tools::tools::configs::ClusterConfigs;
use sim_tools::tools::output::comma_list;
use sim_tools::tools::topics::connection_warning;

use super::RecordingGuide;
use super::placement::proposed_as;

impl RecordingGuide {
    /// Returns the broker whose metadata a table shows. The tool may choose any broker that `asked` considers alive, even one
    /// with old metadata. The recorded table shows which.
    pub(super) fn choose_metadata_source(&mut self, world: &World<'_>, line: usize, asked: BrokerId) -> BrokerId {
        let blueprint = &self.blueprint;
        let matching_rows = |id: BrokerId| {
            let view = View::of_broker(world, id);
            let shows = |name: &TopicPartition| {
                let row = view.partition(blueprint.partition(name)?)?;
                let leader = row
                    .leader
                    .map_or_else(|| "none".to_owned(), |leader| leader.to_string());
                Some([leader, comma_list(&row.replicas), comma_list(&row.isr)])
            };
            self.delays.hints.matching_rows(line, shows)
        };
        let known = image(world, asked);
        let others = blueprint.config().broker_ids();
        let others = others.filter(|id| known.is_live(*id) && is_working(world, *id));
        let candidates = [asked].into_iter().chain(others);
        let best = candidates.min_by_key(|id| Reverse(matching_rows(*id))).unwrap_or(asked);
        if best != asked {
            self.delays.hints.count();
        }
        best
    }

    /// Returns the broker that responds with the settings of the topics: any live one. The choice matters if one has settings
    /// of its own.
    pub(super) fn choose_settings_source(
        &mut self,
        world: &World<'_>,
        given: &ClusterConfigs,
        line: usize,
        asked: BrokerId,
    ) -> BrokerId {
        if !given.is_uneven() {
            return asked;
        }
        let fits = |id: &BrokerId| {
            let shows = |topic: &str| {
                let entries = given.shown(topic, *id).into_iter();
                let mut listed: Vec<String> = entries.map(|(name, value)| format!("{name}={value}")).collect();
                listed.sort_unstable();
                listed.join(",")
            };
            self.delays.hints.has_settings(line, shows)
        };
        let working = self.blueprint.config().broker_ids().filter(|id| is_working(world, *id));
        let told = [asked].into_iter().chain(working).find(fits).unwrap_or(asked);
        if told != asked {
            self.delays.hints.count();
        }
        told
    }

    /// Returns the warnings about brokers that `asked` considers alive, and that refused the connection of the tool.
    pub(super) fn refused_connections(&mut self, world: &World<'_>, line: usize, asked: BrokerId) -> Vec<String> {
        let alive = live(image(world, asked));
        let gone: Vec<NodeId> = alive.filter(|id| has_ended(world, *id)).collect();
        let tried = self.delays.hints.refused_connections(line, &gone);
        let warning = |id: NodeId| connection_warning(id, &self.blueprint.head.address_of(id));
        tried.into_iter().map(warning).collect()
    }

    /// Returns the choices of `--generate` for one topic that lead to the recorded proposal.
    pub(super) fn recorded_placement(&mut self, line: usize, topic: &str, usable: &[BrokerId]) -> Vec<usize> {
        let recorded = self.delays.hints.proposal(line, topic);
        proposed_as(edition(&self.blueprint.head), usable, &recorded)
    }
}
