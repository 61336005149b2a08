//! The state that all parts of a cluster share, and the trait through which they reach it.

use std::cell::RefMut;

use checker::clients::Ledger;
use models::terms::ids::{BrokerId, Offset, RecordId};
use models::{Kafka, World};
use sim_core::{Instant, Span, Timed};
use sim_tools::command::steps::Isolation;
use sim_tools::tools::configs::ClusterConfigs;
use sim_tools::tools::dump_log::TIME;

use crate::guide::{Choices, Observer};
use crate::notes::Notes;
use crate::peers::Peers;
use crate::records::Records;
use crate::records::producer_state::{ProducerStateManager, ProducerStates};
use crate::settings::ClusterSettings;
use crate::state::{Place, replica_log};

/// The world under its clock, and the data that describes it. Only the event loop changes the world.
#[derive(Clone)]
pub(crate) struct Core<'c> {
    pub(crate) timed: Timed<'c, Kafka>,
    pub(crate) settings: ClusterSettings,
    pub(crate) records: Records,
    /// The promises to consumers and transactional producers, for the properties of clients.
    pub(crate) ledger: Ledger,
    pub(crate) notes: Notes,
    pub(crate) peers: Peers,
    /// `None` unless commands can ask for the logs of processes.
    pub(crate) logs: Option<Box<crate::server_logs::Recorder>>,
    producers: ProducerStates,
    begin: Instant,
}

impl<'c> Core<'c> {
    pub(crate) fn new(timed: Timed<'c, Kafka>, settings: ClusterSettings) -> Self {
        Self {
            begin: timed.now(),
            timed,
            settings,
            records: Records::default(),
            ledger: Ledger::default(),
            notes: Notes::default(),
            peers: Peers::default(),
            logs: None,
            producers: ProducerStates::default(),
        }
    }

    pub(crate) fn world(&self) -> &World<'c> {
        &self.timed.world
    }

    pub(crate) fn now(&self) -> Instant {
        self.timed.now()
    }

    /// Returns the state of the producers of a replica. The caller must drop it before it asks again.
    pub(crate) fn producers(&self, place: Place) -> RefMut<'_, ProducerStateManager> {
        self.producers.of(self.world(), &self.records, place)
    }

    /// Returns the high watermark of a replica, or its last stable offset.
    pub(crate) fn visible_end(&self, place: Place, isolation: Isolation) -> Offset {
        if isolation == Isolation::ReadCommitted && self.settings.rules().last_stable_offset.is_on() {
            return self.producers(place).last_stable_offset();
        }
        replica_log(self.world(), place.0, place.1).map_or(Offset::ZERO, |log| log.high_watermark())
    }

    /// Returns the virtual time at which the run began.
    pub(crate) fn begin(&self) -> Instant {
        self.begin
    }

    /// Returns a time in milliseconds since the start of the run, as batches have it.
    pub(crate) fn milliseconds(&self, time: Instant) -> i64 {
        (time.saturating_since(self.begin).as_us() / 1_000).cast_signed()
    }

    /// Returns the time that a clock in the cluster shows, in milliseconds since 1970.
    pub(crate) fn time_of_day(&self) -> i64 {
        TIME.saturating_add(self.milliseconds(self.now()))
    }
}

/// The least that a part gets from its cluster. A part that needs more declares that in a trait of its own, which extends this one.
pub(crate) trait Context<'c> {
    fn core(&self) -> &Core<'c>;

    fn core_mut(&mut self) -> &mut Core<'c>;

    fn choices(&self) -> &dyn Choices<'c>;

    /// Returns both at once, for a choice that depends on the state.
    fn choices_and_core(&mut self) -> (&mut dyn Choices<'c>, &Core<'c>);

    fn observer(&self) -> &dyn Observer<'c>;

    fn observer_mut(&mut self) -> &mut dyn Observer<'c>;

    /// Returns the extra latency of a slow link between two brokers.
    fn link_delay(&self, one: BrokerId, other: BrokerId) -> Span;

    fn choices_mut(&mut self) -> &mut dyn Choices<'c> {
        self.choices_and_core().0
    }

    fn world(&self) -> &World<'c> {
        self.core().world()
    }

    fn now(&self) -> Instant {
        self.core().now()
    }

    fn settings<'s>(&'s self) -> &'s ClusterSettings
    where
        'c: 's,
    {
        &self.core().settings
    }

    fn configs_mut<'s>(&'s mut self) -> &'s mut ClusterConfigs
    where
        'c: 's,
    {
        self.core_mut().settings.configs_mut()
    }

    fn records<'s>(&'s self) -> &'s Records
    where
        'c: 's,
    {
        &self.core().records
    }

    fn records_mut<'s>(&'s mut self) -> &'s mut Records
    where
        'c: 's,
    {
        &mut self.core_mut().records
    }

    fn ledger_mut<'s>(&'s mut self) -> &'s mut Ledger
    where
        'c: 's,
    {
        &mut self.core_mut().ledger
    }

    fn notes_mut<'s>(&'s mut self) -> &'s mut Notes
    where
        'c: 's,
    {
        &mut self.core_mut().notes
    }

    /// Reports something that happens between the steps to the observer.
    fn note(&mut self, text: String) {
        let now = self.now();
        self.observer_mut().on_event(now, text);
    }

    /// Returns the value of a record, also of one that the workload or the script has written.
    fn record_value(&self, record: RecordId) -> String {
        match self.core().records.value(record) {
            Some(value) => value.to_owned(),
            None => self.observer().record_value(record),
        }
    }
}

/// Returns the address of a broker: the one that it advertises to the latest tool, or else that of the owner of the cluster.
pub(crate) fn address<'c>(context: &(impl Context<'c> + ?Sized), id: BrokerId) -> String {
    let declared = context.settings().nodes.advertised(id, &context.settings().bootstrap);
    declared.unwrap_or_else(|| context.choices().address(id))
}
