//! The levels, releases and rules according to the metadata that a node has applied.

use crate::config::Config;
use crate::levels::gates::open_gates;
use crate::levels::{Feature, Levels, Members, Release, metadata_version};
use crate::metadata::Cluster;
use crate::rules::Rules;
use crate::terms::ids::{BrokerEpoch, BrokerId, ControllerId};

impl Cluster {
    /// Returns the finalized levels.
    pub fn levels(&self, config: &Config) -> Levels {
        let changed = self.versions().into_iter().flat_map(|versions| &versions.levels);
        changed.fold(config.releases.levels, |levels, (feature, level)| {
            levels.with(*feature, *level)
        })
    }

    /// Returns the release in the last registration of a broker.
    pub fn release_of(&self, config: &Config, id: BrokerId) -> Release {
        let changed = self.versions().and_then(|versions| versions.brokers.get(&id));
        changed.copied().unwrap_or_else(|| config.releases.of_broker(id))
    }

    /// Returns the release of the active controller.
    pub fn active_release(&self, config: &Config) -> Release {
        self.versions()
            .and_then(|versions| versions.active)
            .unwrap_or(config.releases.release)
    }

    /// Returns the release in the registration of a controller, if it has one.
    pub(crate) fn controller_registration(&self, config: &Config, id: ControllerId) -> Option<Release> {
        let first = &config.releases;
        let was_registered = first.levels.get(Feature::Metadata) >= metadata_version::CONTROLLER_REGISTRATION;
        let changed = self.versions().and_then(|versions| versions.controllers.get(&id));
        changed.copied().unwrap_or(was_registered.then_some(first.release))
    }

    /// Returns the epoch of a broker's last registration. An unregistered broker still sends it.
    #[inline]
    pub(crate) fn last_broker_epoch(&self, id: BrokerId) -> Option<BrokerEpoch> {
        let removed = || self.versions()?.unregistered.get(&id).map(|(epoch, _)| *epoch);
        self.broker(id).map(|registration| registration.epoch).or_else(removed)
    }

    /// Returns true if an operator has removed the registration of this process, or of a later one.
    pub fn is_unregistered(&self, id: BrokerId, epoch: BrokerEpoch) -> bool {
        let removed = self.versions().and_then(|versions| versions.unregistered.get(&id));
        removed.is_some_and(|(last, _)| epoch <= *last)
    }

    /// Returns true if the level asks for directories, and the broker has registered below that level.
    pub(crate) fn lacks_directories(&self, config: &Config, id: BrokerId) -> bool {
        let has_directories = |levels: Levels| levels.get(Feature::Metadata) >= metadata_version::DIRECTORIES;
        self.versions()
            .is_some_and(|versions| !versions.with_directories.contains(&id))
            && !has_directories(config.releases.levels)
            && has_directories(self.levels(config))
    }

    /// Returns the nodes that have to support a new level.
    pub fn members(&self, config: &Config, active: ControllerId) -> Members {
        let controllers = || {
            config
                .quorum
                .iter()
                .flat_map(|roster| roster.controllers())
                .map(|(_, id)| id)
        };
        let are_listed = self.levels(config).get(Feature::Kraft) == 0;
        Members {
            active: (active, self.active_release(config)),
            brokers: self
                .brokers()
                .iter()
                .map(|(id, _)| (*id, self.release_of(config, *id)))
                .collect(),
            controllers: controllers()
                .filter_map(|id| Some((id, self.controller_registration(config, id)?)))
                .collect(),
            listed_voters: controllers().filter(|_| are_listed).collect(),
        }
    }

    /// Returns the rules of a broker that has applied this metadata. Its first metadata has its own registration.
    #[inline]
    pub fn rules<'c>(&self, config: &'c Config, id: BrokerId) -> Rules<'c> {
        let changed = self.versions().and_then(|_| self.changed_rules(config, Some(id)));
        changed.unwrap_or_else(|| config.rules(id))
    }

    /// Returns the rules of the active controller.
    #[inline]
    pub fn controller_rules<'c>(&self, config: &'c Config) -> Rules<'c> {
        let changed = self.versions().and_then(|_| self.changed_rules(config, None));
        changed.unwrap_or_else(|| config.controller_rules())
    }

    /// Returns `None` while a broker, or else the controller, has its first rules. These need not be those of a release.
    #[cold]
    fn changed_rules<'c>(&self, config: &'c Config, broker: Option<BrokerId>) -> Option<Rules<'c>> {
        let first = &config.releases;
        let (release, first_release) = match broker {
            Some(id) => (self.release_of(config, id), first.of_broker(id)),
            None => (self.active_release(config), first.release),
        };
        let levels = self.levels(config);
        let has_changed = release != first_release || open_gates(&levels) != open_gates(&first.levels);
        has_changed.then(|| Rules::new(first.rules(release, &levels), &config.reads))
    }
}
