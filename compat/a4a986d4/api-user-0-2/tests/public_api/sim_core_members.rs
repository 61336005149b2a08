//! Uses each public member of `sim_core` with its types. Generated.

const _: () = { fn _implemented_traits() where sim_core::Access: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_deliver<M: sim_core::Model>(v: &sim_core::Action<M>) { if let Some(sim_core::Action::Deliver { 0: f0, .. }) = Some(v) { let _: &M::Slot = f0; } }
    fn _fields_of_deliveroverdue<M: sim_core::Model>(v: &sim_core::Action<M>) { if let Some(sim_core::Action::DeliverOverdue { 0: f0, .. }) = Some(v) { let _: &M::Slot = f0; } }
    fn _fields_of_fire<M: sim_core::Model>(v: &sim_core::Action<M>) { if let Some(sim_core::Action::Fire { 0: f0, 1: f1, .. }) = Some(v) { let _: &M::Node = f0; let _: &M::Timer = f1; } }
    fn _fields_of_command<M: sim_core::Model>(v: &sim_core::Action<M>) { if let Some(sim_core::Action::Command { 0: f0, 1: f1, .. }) = Some(v) { let _: &M::Node = f0; let _: &M::Command = f1; } }
    fn _fields_of_environment<M: sim_core::Model>(v: &sim_core::Action<M>) { if let Some(sim_core::Action::Environment { 0: f0, .. }) = Some(v) { let _: &M::Event = f0; } }
};
const _: () = { fn _implemented_traits() where sim_core::Arrival: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where sim_core::Broken: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_left(v: &sim_core::Budget) { if let Some(sim_core::Budget::Left { 0: f0, .. }) = Some(v) { let _: &u8 = f0; } }
    fn _allows(a0: sim_core::Budget) { let _: bool = <sim_core::Budget>::allows(a0); }
    fn _spend(a0: &mut sim_core::Budget) { let _: () = <sim_core::Budget>::spend(a0); }
    fn _implemented_traits() where sim_core::Budget: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _fields_of_candidate<M: sim_core::Model>(v: &sim_core::Candidate<M>) { let _: &sim_core::Action<M> = &v.action; let _: &Option<M::Fault> = &v.spends; } };
const _: () = {
    fn _fields_of_choice(v: &sim_core::Choice) { let _: &&'static str = &v.what; let _: &u32 = &v.taken; let _: &u32 = &v.of; }
    fn _implemented_traits() where sim_core::Choice: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _choose<This: sim_core::Chooser>(a0: &mut This, a1: &'static str, a2: u32) { let _: u32 = <This as sim_core::Chooser>::choose(a0, a1, a2); } };
const _: () = {
    fn _new<'s, M: sim_core::Model>(a0: M::Node, a1: &'s M::Config, a2: sim_core::Arrival, a3: &'s mut dyn sim_core::Chooser, a4: &'s mut sim_core::Effects<M>) { let _: sim_core::Context<'s, M> = <sim_core::Context<'s, M>>::new(a0, a1, a2, a3, a4); }
    fn _me<'s, M: sim_core::Model>(a0: &sim_core::Context<'s, M>) { let _: M::Node = <sim_core::Context<'s, M>>::me(a0); }
    fn _config<'s, M: sim_core::Model>(a0: &sim_core::Context<'s, M>) { let _: &'s M::Config = <sim_core::Context<'s, M>>::config(a0); }
    fn _send<'s, M: sim_core::Model>(a0: &mut sim_core::Context<'s, M>, a1: M::Node, a2: M::Msg) { let _: () = <sim_core::Context<'s, M>>::send(a0, a1, a2); }
    fn _reply<'s, M: sim_core::Model>(a0: &mut sim_core::Context<'s, M>, a1: M::Node, a2: M::Msg) { let _: () = <sim_core::Context<'s, M>>::reply(a0, a1, a2); }
    fn _arrival<'s, M: sim_core::Model>(a0: &sim_core::Context<'s, M>) { let _: sim_core::Arrival = <sim_core::Context<'s, M>>::arrival(a0); }
    fn _announce<'s, M: sim_core::Model>(a0: &mut sim_core::Context<'s, M>, a1: M::Fact) { let _: () = <sim_core::Context<'s, M>>::announce(a0, a1); }
    fn _mark<'s, M: sim_core::Model>(a0: &mut sim_core::Context<'s, M>, a1: M::Slot, a2: M::Mark) { let _: () = <sim_core::Context<'s, M>>::mark(a0, a1, a2); }
    fn _order<'s, M: sim_core::Model>(a0: &mut sim_core::Context<'s, M>, a1: M::Slot, a2: sim_core::Op<M>) { let _: () = <sim_core::Context<'s, M>>::order(a0, a1, a2); }
    fn _choose<'s, M: sim_core::Model>(a0: &mut sim_core::Context<'s, M>, a1: &'static str, a2: u32) { let _: u32 = <sim_core::Context<'s, M>>::choose(a0, a1, a2); }
    fn _arm<'s, M: sim_core::Model>(a0: &mut sim_core::Context<'s, M>, a1: &mut sim_core::Timers<M::Timer>, a2: M::Timer, a3: sim_core::Since<M>) { let _: () = <sim_core::Context<'s, M>>::arm(a0, a1, a2, a3); }
    fn _stamp<'s, M: sim_core::Model>(a0: &mut sim_core::Context<'s, M>, a1: M::Moment) { let _: () = <sim_core::Context<'s, M>>::stamp(a0, a1); }
    fn _within<'s, M: sim_core::Model, N: sim_core::Model>(a0: &mut sim_core::Context<'s, M>, a1: N::Node, a2: &N::Config, a3: impl std::ops::FnOnce(&mut sim_core::Context<'_, N>)) { let _: sim_core::Effects<N> = <sim_core::Context<'s, M>>::within::<N>(a0, a1, a2, a3); }
    fn _within_as<'s, M: sim_core::Model, N: sim_core::Model>(a0: &mut sim_core::Context<'s, M>, a1: sim_core::Arrival, a2: N::Node, a3: &N::Config, a4: impl std::ops::FnOnce(&mut sim_core::Context<'_, N>)) { let _: sim_core::Effects<N> = <sim_core::Context<'s, M>>::within_as::<N>(a0, a1, a2, a3, a4); }
    fn _adopt<'s, M: sim_core::Model>(a0: &mut sim_core::Context<'s, M>, a1: Vec<(M::Node, M::Timer, sim_core::Since<M>)>) { let _: () = <sim_core::Context<'s, M>>::adopt(a0, a1); }
    fn _stamp_as<'s, M: sim_core::Model>(a0: &mut sim_core::Context<'s, M>, a1: M::Moment, a2: M::Moment) { let _: () = <sim_core::Context<'s, M>>::stamp_as(a0, a1, a2); }
};
const _: () = {
    fn _fields_of_digest(v: &sim_core::Digest) { let _: &u64 = &v.0; }
    fn _of_bytes(a0: &[u8]) { let _: sim_core::Digest = <sim_core::Digest>::of_bytes(a0); }
    fn _implemented_traits() where sim_core::Digest: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<String> + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::str::FromStr {}
};
const _: () = {
    fn _fields_of_effects<M: sim_core::Model>(v: &sim_core::Effects<M>) { let _: &Vec<(M::Slot, sim_core::Op<M>)> = &v.ops; let _: &Vec<(M::Node, M::Timer, sim_core::Since<M>)> = &v.armed; let _: &Vec<(M::Node, M::Moment, sim_core::Since<M>)> = &v.stamped; let _: &Vec<sim_core::Choice> = &v.choices; }
    fn _clear<M: sim_core::Model>(a0: &mut sim_core::Effects<M>) { let _: () = <sim_core::Effects<M>>::clear(a0); }
};
const _: () = {
    fn _new<M: sim_core::Model>(a0: &sim_core::World<'_, M>) { let _: sim_core::Enabled<M> = <sim_core::Enabled<M>>::new(a0); }
    fn _update<M: sim_core::Model>(a0: &mut sim_core::Enabled<M>, a1: &sim_core::World<'_, M>, a2: &[usize]) { let _: () = <sim_core::Enabled<M>>::update(a0, a1, a2); }
    fn _slots<M: sim_core::Model>(a0: &sim_core::Enabled<M>) { let _: usize = <sim_core::Enabled<M>>::slots(a0); }
    fn _renewed<M: sim_core::Model>(a0: &sim_core::Enabled<M>) { let _: &[usize] = <sim_core::Enabled<M>>::renewed(a0); }
    fn _busy<M: sim_core::Model>(a0: &sim_core::Enabled<M>) { let _: _ = <sim_core::Enabled<M>>::busy(a0); }
    fn _of<M: sim_core::Model>(a0: &sim_core::Enabled<M>, a1: usize) { let _: &[sim_core::Candidate<M>] = <sim_core::Enabled<M>>::of(a0, a1); }
    fn _candidates<M: sim_core::Model>(a0: &sim_core::Enabled<M>) { let _: _ = <sim_core::Enabled<M>>::candidates(a0); }
    fn _nth<M: sim_core::Model>(a0: &sim_core::Enabled<M>, a1: usize) { let _: Option<sim_core::Selected<'_, M>> = <sim_core::Enabled<M>>::nth(a0, a1); }
    fn _affordable<'e, M: sim_core::Model>(a0: &'e sim_core::Enabled<M>, a1: &sim_core::World<'_, M>, a2: &mut Vec<&'e sim_core::Candidate<M>>) { let _: () = <sim_core::Enabled<M>>::affordable(a0, a1, a2); }
};
const _: () = {
    fn _fields_of_failure(v: &sim_core::Failure) { let _: &String = &v.about; let _: &String = &v.reason; }
    fn _new(a0: impl std::convert::Into<String>, a1: impl std::convert::Into<String>) { let _: sim_core::Failure = <sim_core::Failure>::new(a0, a1); }
    fn _implemented_traits() where sim_core::Failure: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where sim_core::Fate: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _new<T: std::clone::Clone + std::cmp::PartialEq>(a0: T) { let _: sim_core::File<T> = <sim_core::File<T>>::new(a0); }
    fn _read<T: std::clone::Clone + std::cmp::PartialEq>(a0: &sim_core::File<T>) { let _: &T = <sim_core::File<T>>::read(a0); }
    fn _write<T: std::clone::Clone + std::cmp::PartialEq>(a0: &mut sim_core::File<T>, a1: T) { let _: () = <sim_core::File<T>>::write(a0, a1); }
    fn _flush<T: std::clone::Clone + std::cmp::PartialEq>(a0: &mut sim_core::File<T>) { let _: () = <sim_core::File<T>>::flush(a0); }
    fn _map<T: std::clone::Clone + std::cmp::PartialEq>(a0: &sim_core::File<T>, a1: impl std::ops::Fn(&T) -> T) { let _: sim_core::File<T> = <sim_core::File<T>>::map(a0, a1); }
    fn _is_at_risk<T: std::clone::Clone + std::cmp::PartialEq>(a0: &sim_core::File<T>) { let _: bool = <sim_core::File<T>>::is_at_risk(a0); }
    fn _lose_power<T: std::clone::Clone + std::cmp::PartialEq>(a0: &mut sim_core::File<T>, a1: sim_core::Fate) { let _: () = <sim_core::File<T>>::lose_power(a0, a1); }
};
const _: () = {
    fn _of<M: sim_core::Model>(a0: &sim_core::World<'_, M>) { let _: sim_core::Fingerprint = <sim_core::Fingerprint>::of::<M>(a0); }
    fn _after<M: sim_core::Model>(a0: &mut sim_core::Fingerprint, a1: &sim_core::World<'_, M>, a2: &[usize]) { let _: u64 = <sim_core::Fingerprint>::after::<M>(a0, a1, a2); }
    fn _latest<M: sim_core::Model>(a0: &mut Option<sim_core::Fingerprint>, a1: &sim_core::World<'_, M>, a2: &[usize]) { let _: u64 = <sim_core::Fingerprint>::latest::<M>(a0, a1, a2); }
    fn _value(a0: &sim_core::Fingerprint) { let _: u64 = <sim_core::Fingerprint>::value(a0); }
    fn _implemented_traits() where sim_core::Fingerprint: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _type_key<This: sim_core::Footprint<M>, M: sim_core::Model>(_: &<This as sim_core::Footprint<M>>::Key) {  }
    fn _slots<This: sim_core::Footprint<M>, M: sim_core::Model>(a0: This::Key, a1: &mut Vec<M::Slot>) { let _: () = <This as sim_core::Footprint<M>>::slots(a0, a1); }
    fn _bind<'a, This: sim_core::Footprint<M>, M: sim_core::Model>(a0: This::Key, a1: &'a mut [M::Value]) { let _: This::At<'a> = <This as sim_core::Footprint<M>>::bind(a0, a1); }
    fn _visit<This: sim_core::Footprint<M>, M: sim_core::Model>(a0: This::Key, a1: impl std::ops::FnMut(M::Slot, sim_core::Access)) { let _: () = <This as sim_core::Footprint<M>>::visit(a0, a1); }
    fn _lend<This: sim_core::Footprint<M>, M: sim_core::Model>(a0: This::Key, a1: &mut [M::Value], a2: &[usize], a3: impl std::ops::FnOnce(This::At<'_>)) { let _: () = <This as sim_core::Footprint<M>>::lend(a0, a1, a2, a3); }
};
const _: () = {
    fn _added<This: sim_core::Grow>(a0: &sim_core::World<'_, This>, a1: &This::Config) { let _: Vec<(This::Slot, This::Value)> = <This as sim_core::Grow>::added(a0, a1); }
    fn _widen<This: sim_core::Grow>(a0: &This::Config, a1: This::Slot, a2: &mut This::Value) { let _: () = <This as sim_core::Grow>::widen(a0, a1, a2); }
};
const _: () = { fn _implemented_traits() where sim_core::Harmless: sim_core::Chooser + std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = { fn _implemented_traits() where sim_core::Hold: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_received<M: sim_core::Model>(v: &sim_core::Input<M>) { if let Some(sim_core::Input::Received { from: f0, msg: f1, arrival: f2, .. }) = Some(v) { let _: &M::Node = f0; let _: &M::Msg = f1; let _: &sim_core::Arrival = f2; } }
    fn _fields_of_disconnected<M: sim_core::Model>(v: &sim_core::Input<M>) { if let Some(sim_core::Input::Disconnected { 0: f0, .. }) = Some(v) { let _: &M::Slot = f0; } }
    fn _fields_of_fired<M: sim_core::Model>(v: &sim_core::Input<M>) { if let Some(sim_core::Input::Fired { 0: f0, .. }) = Some(v) { let _: &M::Timer = f0; } }
    fn _fields_of_commanded<M: sim_core::Model>(v: &sim_core::Input<M>) { if let Some(sim_core::Input::Commanded { 0: f0, .. }) = Some(v) { let _: &M::Command = f0; } }
    fn _fields_of_local<M: sim_core::Model>(v: &sim_core::Input<M>) { if let Some(sim_core::Input::Local { 0: f0, .. }) = Some(v) { let _: &M::Local = f0; } }
};
const _: () = { fn _fields_of_instance<M: sim_core::Model>(v: &sim_core::Instance<M>) { let _: &&'static str = &v.name; let _: &Vec<M::Slot> = &v.slots; let _: &Box<dyn std::ops::Fn(&<M as sim_core::Model>::Config, &[&<M as sim_core::Model>::Value]) -> Result<(), sim_core::Failure> + std::marker::Send + std::marker::Sync> = &v.check; } };
const _: () = {
    fn _constant_zero() { let _: &sim_core::Instant = &<sim_core::Instant>::ZERO; }
    fn _from_us(a0: u64) { let _: sim_core::Instant = <sim_core::Instant>::from_us(a0); }
    fn _as_us(a0: sim_core::Instant) { let _: u64 = <sim_core::Instant>::as_us(a0); }
    fn _checked_add(a0: sim_core::Instant, a1: sim_core::Span) { let _: Option<sim_core::Instant> = <sim_core::Instant>::checked_add(a0, a1); }
    fn _checked_since(a0: sim_core::Instant, a1: sim_core::Instant) { let _: Option<sim_core::Span> = <sim_core::Instant>::checked_since(a0, a1); }
    fn _saturating_since(a0: sim_core::Instant, a1: sim_core::Instant) { let _: sim_core::Span = <sim_core::Instant>::saturating_since(a0, a1); }
    fn _implemented_traits() where sim_core::Instant: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::ops::Add<sim_core::Span> + std::ops::AddAssign<sim_core::Span> + std::str::FromStr {}
};
const _: () = {
    fn _entries<T>(a0: &sim_core::Journal<T>) { let _: &[T] = <sim_core::Journal<T>>::entries(a0); }
    fn _readable<T>(a0: &sim_core::Journal<T>) { let _: &[T] = <sim_core::Journal<T>>::readable(a0); }
    fn _map<T>(a0: &sim_core::Journal<T>, a1: impl std::ops::Fn(&T) -> T) { let _: sim_core::Journal<T> = <sim_core::Journal<T>>::map(a0, a1); }
    fn _append<T>(a0: &mut sim_core::Journal<T>, a1: T) { let _: () = <sim_core::Journal<T>>::append(a0, a1); }
    fn _truncate<T>(a0: &mut sim_core::Journal<T>, a1: usize) { let _: () = <sim_core::Journal<T>>::truncate(a0, a1); }
    fn _flush<T>(a0: &mut sim_core::Journal<T>) { let _: () = <sim_core::Journal<T>>::flush(a0); }
    fn _forget_first<T>(a0: &mut sim_core::Journal<T>, a1: usize) { let _: () = <sim_core::Journal<T>>::forget_first(a0, a1); }
    fn _flush_first<T>(a0: &mut sim_core::Journal<T>, a1: usize) { let _: () = <sim_core::Journal<T>>::flush_first(a0, a1); }
    fn _durable<T>(a0: &sim_core::Journal<T>) { let _: usize = <sim_core::Journal<T>>::durable(a0); }
    fn _at_risk<T>(a0: &sim_core::Journal<T>) { let _: usize = <sim_core::Journal<T>>::at_risk(a0); }
    fn _lose_power<T>(a0: &mut sim_core::Journal<T>, a1: usize, a2: sim_core::Tear) { let _: () = <sim_core::Journal<T>>::lose_power(a0, a1, a2); }
    fn _is_torn<T>(a0: &sim_core::Journal<T>) { let _: bool = <sim_core::Journal<T>>::is_torn(a0); }
    fn _cut_tear<T>(a0: &mut sim_core::Journal<T>) { let _: () = <sim_core::Journal<T>>::cut_tear(a0); }
    fn _trust<T>(a0: &mut sim_core::Journal<T>, a1: sim_core::Trust) { let _: () = <sim_core::Journal<T>>::trust(a0, a1); }
    fn _is_trusted<T>(a0: &sim_core::Journal<T>) { let _: bool = <sim_core::Journal<T>>::is_trusted(a0); }
};
const _: () = {
    fn _fields_of_latency(v: &sim_core::Latency) { let _: &u32 = &v.base_us; let _: &u32 = &v.jitter_us; let _: &sim_core::Ratio = &v.tail; let _: &u32 = &v.tail_us; }
    fn _fixed(a0: u32) { let _: sim_core::Latency = <sim_core::Latency>::fixed(a0); }
    fn _span_max(a0: sim_core::Latency) { let _: sim_core::Span = <sim_core::Latency>::span_max(a0); }
    fn _sample(a0: sim_core::Latency, a1: &mut sim_core::Stream) { let _: sim_core::Span = <sim_core::Latency>::sample(a0, a1); }
    fn _implemented_traits() where sim_core::Latency: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _type_config<This: sim_core::Model>(_: &<This as sim_core::Model>::Config) {  }
    fn _type_node<This: sim_core::Model>(_: &<This as sim_core::Model>::Node) {  }
    fn _type_slot<This: sim_core::Model>(_: &<This as sim_core::Model>::Slot) {  }
    fn _type_value<This: sim_core::Model>(_: &<This as sim_core::Model>::Value) {  }
    fn _type_msg<This: sim_core::Model>(_: &<This as sim_core::Model>::Msg) {  }
    fn _type_fact<This: sim_core::Model>(_: &<This as sim_core::Model>::Fact) {  }
    fn _type_command<This: sim_core::Model>(_: &<This as sim_core::Model>::Command) {  }
    fn _type_event<This: sim_core::Model>(_: &<This as sim_core::Model>::Event) {  }
    fn _type_timer<This: sim_core::Model>(_: &<This as sim_core::Model>::Timer) {  }
    fn _type_moment<This: sim_core::Model>(_: &<This as sim_core::Model>::Moment) {  }
    fn _type_fault<This: sim_core::Model>(_: &<This as sim_core::Model>::Fault) {  }
    fn _type_local<This: sim_core::Model>(_: &<This as sim_core::Model>::Local) {  }
    fn _type_mark<This: sim_core::Model>(_: &<This as sim_core::Model>::Mark) {  }
    fn _layout<This: sim_core::Model>(a0: &This::Config) { let _: Vec<(This::Slot, This::Value)> = <This as sim_core::Model>::layout(a0); }
    fn _key<This: sim_core::Model>(a0: This::Slot) { let _: u64 = <This as sim_core::Model>::key(a0); }
    fn _offers<This: sim_core::Model>(a0: &This::Config, a1: This::Slot, a2: &This::Value, a3: &mut sim_core::Offers<'_, This>) { let _: () = <This as sim_core::Model>::offers(a0, a1, a2, a3); }
    fn _can_offer<This: sim_core::Model>(a0: This::Slot) { let _: bool = <This as sim_core::Model>::can_offer(a0); }
    fn _offered_by<This: sim_core::Model>(a0: &This::Config, a1: &sim_core::Action<This>) { let _: This::Slot = <This as sim_core::Model>::offered_by(a0, a1); }
    fn _scripted<This: sim_core::Model>(a0: &This::Config, a1: &sim_core::Action<This>) { let _: Option<sim_core::Offer<This>> = <This as sim_core::Model>::scripted(a0, a1); }
    fn _step<This: sim_core::Model>(a0: &This::Config, a1: This::Node, a2: &sim_core::Input<This>, a3: &mut sim_core::Stage<'_, This>) { let _: () = <This as sim_core::Model>::step(a0, a1, a2, a3); }
    fn _operate<This: sim_core::Model>(a0: &mut This::Value, a1: &sim_core::Op<This>) { let _: () = <This as sim_core::Model>::operate(a0, a1); }
    fn _faults<This: sim_core::Model>() { let _: This::Slot = <This as sim_core::Model>::faults(); }
    fn _allows<This: sim_core::Model>(a0: &This::Value, a1: This::Fault) { let _: bool = <This as sim_core::Model>::allows(a0, a1); }
    fn _ledger<This: sim_core::Model>() { let _: This::Slot = <This as sim_core::Model>::ledger(); }
    fn _queue<This: sim_core::Model>(a0: This::Node, a1: This::Node, a2: &This::Msg) { let _: This::Slot = <This as sim_core::Model>::queue(a0, a1, a2); }
    fn _span<This: sim_core::Model>(a0: &This::Config, a1: This::Node, a2: This::Timer) { let _: sim_core::Span = <This as sim_core::Model>::span(a0, a1, a2); }
    fn _suspended<This: sim_core::Model>(a0: &This::Value) { let _: bool = <This as sim_core::Model>::suspended(a0); }
    fn _busy<This: sim_core::Model>(a0: &This::Value) { let _: bool = <This as sim_core::Model>::busy(a0); }
};
const _: () = { fn _implemented_traits() where sim_core::Never: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_offer<M: sim_core::Model>(v: &sim_core::Offer<M>) { let _: &sim_core::Action<M> = &v.action; let _: &Option<M::Fault> = &v.spends; let _: &_ = &v.ops; let _: &_ = &v.steps; }
    fn _new<M: sim_core::Model>(a0: sim_core::Action<M>) { let _: sim_core::Offer<M> = <sim_core::Offer<M>>::new(a0); }
    fn _spending<M: sim_core::Model>(a0: sim_core::Offer<M>, a1: M::Fault) { let _: sim_core::Offer<M> = <sim_core::Offer<M>>::spending(a0, a1); }
    fn _op<M: sim_core::Model>(a0: sim_core::Offer<M>, a1: M::Slot, a2: sim_core::Op<M>) { let _: sim_core::Offer<M> = <sim_core::Offer<M>>::op(a0, a1, a2); }
    fn _change<M: sim_core::Model>(a0: &mut sim_core::Offer<M>, a1: impl std::ops::FnOnce(sim_core::Offer<M>) -> sim_core::Offer<M>) { let _: () = <sim_core::Offer<M>>::change(a0, a1); }
    fn _step<M: sim_core::Model>(a0: sim_core::Offer<M>, a1: M::Node, a2: sim_core::Input<M>) { let _: sim_core::Offer<M> = <sim_core::Offer<M>>::step(a0, a1, a2); }
};
const _: () = {
    fn _whole<'a, M: sim_core::Model>(a0: &'a mut Vec<sim_core::Offer<M>>) { let _: sim_core::Offers<'a, M> = <sim_core::Offers<'a, M>>::whole(a0); }
    fn _names<'a, M: sim_core::Model>(a0: &'a mut Vec<sim_core::Candidate<M>>) { let _: sim_core::Offers<'a, M> = <sim_core::Offers<'a, M>>::names(a0); }
    fn _find<'a, M: sim_core::Model>(a0: &M::Config, a1: M::Slot, a2: &M::Value, a3: &sim_core::Action<M>) { let _: Option<sim_core::Offer<M>> = <sim_core::Offers<'a, M>>::find(a0, a1, a2, a3); }
    fn _takes<'a, M: sim_core::Model>(a0: &mut sim_core::Offers<'a, M>, a1: M::Fault) { let _: bool = <sim_core::Offers<'a, M>>::takes(a0, a1); }
    fn _push<'a, M: sim_core::Model>(a0: &mut sim_core::Offers<'a, M>, a1: sim_core::Offer<M>) { let _: () = <sim_core::Offers<'a, M>>::push(a0, a1); }
    fn _add<'a, M: sim_core::Model>(a0: &mut sim_core::Offers<'a, M>, a1: sim_core::Action<M>, a2: Option<M::Fault>, a3: impl std::ops::FnOnce(sim_core::Offer<M>) -> sim_core::Offer<M>) { let _: () = <sim_core::Offers<'a, M>>::add(a0, a1, a2, a3); }
    fn _add_in_place<'a, M: sim_core::Model>(a0: &mut sim_core::Offers<'a, M>, a1: sim_core::Action<M>, a2: Option<M::Fault>, a3: impl std::ops::FnOnce(&mut sim_core::Offer<M>)) { let _: () = <sim_core::Offers<'a, M>>::add_in_place(a0, a1, a2, a3); }
};
const _: () = {
    fn _fields_of_push<M: sim_core::Model>(v: &sim_core::Op<M>) { if let Some(sim_core::Op::Push { 0: f0, .. }) = Some(v) { let _: &M::Msg = f0; } }
    fn _fields_of_hold<M: sim_core::Model>(v: &sim_core::Op<M>) { if let Some(sim_core::Op::Hold { 0: f0, .. }) = Some(v) { let _: &sim_core::Hold = f0; } }
    fn _fields_of_release<M: sim_core::Model>(v: &sim_core::Op<M>) { if let Some(sim_core::Op::Release { 0: f0, .. }) = Some(v) { let _: &sim_core::Hold = f0; } }
    fn _fields_of_spend<M: sim_core::Model>(v: &sim_core::Op<M>) { if let Some(sim_core::Op::Spend { 0: f0, .. }) = Some(v) { let _: &M::Fault = f0; } }
    fn _fields_of_record<M: sim_core::Model>(v: &sim_core::Op<M>) { if let Some(sim_core::Op::Record { 0: f0, 1: f1, .. }) = Some(v) { let _: &M::Node = f0; let _: &M::Fact = f1; } }
    fn _fields_of_mark<M: sim_core::Model>(v: &sim_core::Op<M>) { if let Some(sim_core::Op::Mark { 0: f0, .. }) = Some(v) { let _: &M::Mark = f0; } }
};
const _: () = {
    fn _type_view<This: sim_core::Property<M>, M: sim_core::Model>(_: &<This as sim_core::Property<M>>::View) {  }
    fn _constant_name<This: sim_core::Property<M>, M: sim_core::Model>() { let _: &&'static str = &<This as sim_core::Property<M>>::NAME; }
    fn _constant_claim<This: sim_core::Property<M>, M: sim_core::Model>() { let _: &&'static str = &<This as sim_core::Property<M>>::CLAIM; }
    fn _keys<This: sim_core::Property<M>, M: sim_core::Model>(a0: &M::Config) { let _: Vec<<This::View as sim_core::View<M>>::Key> = <This as sim_core::Property<M>>::keys(a0); }
    fn _check<This: sim_core::Property<M>, M: sim_core::Model>(a0: &M::Config, a1: <This::View as sim_core::View<M>>::At<'_>) { let _: Result<(), sim_core::Failure> = <This as sim_core::Property<M>>::check(a0, a1); }
};
const _: () = {
    fn _constant_all() { let _: &[sim_core::Purpose; 7] = &<sim_core::Purpose>::ALL; }
    fn _name(a0: sim_core::Purpose) { let _: &'static str = <sim_core::Purpose>::name(a0); }
    fn _implemented_traits() where sim_core::Purpose: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _unattended<Msg>() { let _: sim_core::Queue<Msg> = <sim_core::Queue<Msg>>::unattended(); }
    fn _patient<Msg>() { let _: sim_core::Queue<Msg> = <sim_core::Queue<Msg>>::patient(); }
    fn _map<Msg>(a0: &sim_core::Queue<Msg>, a1: impl std::ops::Fn(&Msg) -> Msg) { let _: sim_core::Queue<Msg> = <sim_core::Queue<Msg>>::map(a0, a1); }
    fn _to_same_receiver<Msg>(a0: &sim_core::Queue<Msg>) { let _: sim_core::Queue<Msg> = <sim_core::Queue<Msg>>::to_same_receiver(a0); }
    fn _contents_mut<Msg>(a0: &mut sim_core::Queue<Msg>) { let _: _ = <sim_core::Queue<Msg>>::contents_mut(a0); }
    fn _unbreak<Msg>(a0: &mut sim_core::Queue<Msg>) { let _: () = <sim_core::Queue<Msg>>::unbreak(a0); }
    fn _head<Msg>(a0: &sim_core::Queue<Msg>) { let _: Option<Result<&Msg, sim_core::Broken>> = <sim_core::Queue<Msg>>::head(a0); }
    fn _overdue<Msg>(a0: &sim_core::Queue<Msg>) { let _: Option<&Msg> = <sim_core::Queue<Msg>>::overdue(a0); }
    fn _len<Msg>(a0: &sim_core::Queue<Msg>) { let _: usize = <sim_core::Queue<Msg>>::len(a0); }
    fn _is_idle<Msg>(a0: &sim_core::Queue<Msg>) { let _: bool = <sim_core::Queue<Msg>>::is_idle(a0); }
    fn _is_empty<Msg>(a0: &sim_core::Queue<Msg>) { let _: bool = <sim_core::Queue<Msg>>::is_empty(a0); }
    fn _messages<Msg>(a0: &sim_core::Queue<Msg>) { let _: &[Msg] = <sim_core::Queue<Msg>>::messages(a0); }
    fn _is_attended<Msg>(a0: &sim_core::Queue<Msg>) { let _: bool = <sim_core::Queue<Msg>>::is_attended(a0); }
    fn _is_held<Msg>(a0: &sim_core::Queue<Msg>) { let _: bool = <sim_core::Queue<Msg>>::is_held(a0); }
    fn _is_busy<Msg>(a0: &sim_core::Queue<Msg>) { let _: bool = <sim_core::Queue<Msg>>::is_busy(a0); }
    fn _is_obstructed<Msg>(a0: &sim_core::Queue<Msg>) { let _: bool = <sim_core::Queue<Msg>>::is_obstructed(a0); }
    fn _push<Msg>(a0: &mut sim_core::Queue<Msg>, a1: Msg) { let _: () = <sim_core::Queue<Msg>>::push(a0, a1); }
    fn _ask<Msg>(a0: &mut sim_core::Queue<Msg>, a1: Msg) { let _: () = <sim_core::Queue<Msg>>::ask(a0, a1); }
    fn _is_bounced<Msg>(a0: &sim_core::Queue<Msg>) { let _: bool = <sim_core::Queue<Msg>>::is_bounced(a0); }
    fn _learn<Msg>(a0: &mut sim_core::Queue<Msg>) { let _: () = <sim_core::Queue<Msg>>::learn(a0); }
    fn _pop<Msg>(a0: &mut sim_core::Queue<Msg>) { let _: () = <sim_core::Queue<Msg>>::pop(a0); }
    fn _pop_overdue<Msg>(a0: &mut sim_core::Queue<Msg>) { let _: () = <sim_core::Queue<Msg>>::pop_overdue(a0); }
    fn _acknowledge<Msg>(a0: &mut sim_core::Queue<Msg>) { let _: () = <sim_core::Queue<Msg>>::acknowledge(a0); }
    fn _open<Msg>(a0: &mut sim_core::Queue<Msg>) { let _: () = <sim_core::Queue<Msg>>::open(a0); }
    fn _forget<Msg>(a0: &mut sim_core::Queue<Msg>, a1: impl std::ops::FnMut(&Msg) -> bool) { let _: () = <sim_core::Queue<Msg>>::forget(a0, a1); }
    fn _refuse<Msg>(a0: &mut sim_core::Queue<Msg>) { let _: () = <sim_core::Queue<Msg>>::refuse(a0); }
    fn _keep<Msg>(a0: &mut sim_core::Queue<Msg>) { let _: () = <sim_core::Queue<Msg>>::keep(a0); }
    fn _listen<Msg>(a0: &mut sim_core::Queue<Msg>) { let _: () = <sim_core::Queue<Msg>>::listen(a0); }
    fn _break_off<Msg>(a0: &mut sim_core::Queue<Msg>) { let _: () = <sim_core::Queue<Msg>>::break_off(a0); }
    fn _drop_content<Msg>(a0: &mut sim_core::Queue<Msg>) { let _: () = <sim_core::Queue<Msg>>::drop_content(a0); }
    fn _reset<Msg>(a0: &mut sim_core::Queue<Msg>) { let _: () = <sim_core::Queue<Msg>>::reset(a0); }
    fn _outlive<Msg>(a0: &mut sim_core::Queue<Msg>) { let _: () = <sim_core::Queue<Msg>>::outlive(a0); }
    fn _repeat<Msg>(a0: &mut sim_core::Queue<Msg>) where Msg: std::clone::Clone { let _: () = <sim_core::Queue<Msg>>::repeat(a0); }
    fn _hold<Msg>(a0: &mut sim_core::Queue<Msg>, a1: sim_core::Hold) { let _: () = <sim_core::Queue<Msg>>::hold(a0, a1); }
    fn _release<Msg>(a0: &mut sim_core::Queue<Msg>, a1: sim_core::Hold) { let _: () = <sim_core::Queue<Msg>>::release(a0, a1); }
};
const _: () = {
    fn _constant_never() { let _: &sim_core::Ratio = &<sim_core::Ratio>::NEVER; }
    fn _constant_always() { let _: &sim_core::Ratio = &<sim_core::Ratio>::ALWAYS; }
    fn _new(a0: u32, a1: u32) { let _: Option<sim_core::Ratio> = <sim_core::Ratio>::new(a0, a1); }
    fn _num(a0: sim_core::Ratio) { let _: u32 = <sim_core::Ratio>::num(a0); }
    fn _den(a0: sim_core::Ratio) { let _: u32 = <sim_core::Ratio>::den(a0); }
    fn _implemented_traits() where sim_core::Ratio: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<(u32, u32)> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _new<'r>(a0: &'r [u32]) { let _: sim_core::Recorded<'r> = <sim_core::Recorded<'r>>::new(a0); }
    fn _fits<'r>(a0: &sim_core::Recorded<'r>) { let _: bool = <sim_core::Recorded<'r>>::fits(a0); }
};
const _: () = { fn _fields_of_registered<M: sim_core::Model>(v: &sim_core::Registered<M>) { let _: &&'static str = &v.name; let _: &&'static str = &v.claim; let _: &fn(&M::Config) -> Vec<sim_core::Instance<M>> = &v.instances; } };
const _: () = {
    fn _pick<This: sim_core::Sampler<M>, M: sim_core::Model>(a0: &mut This, a1: &[&sim_core::Candidate<M>], a2: &mut sim_core::Stream) { let _: Option<usize> = <This as sim_core::Sampler<M>>::pick(a0, a1, a2); }
    fn _select<'e, This: sim_core::Sampler<M>, M: sim_core::Model>(a0: &mut This, a1: &'e sim_core::Enabled<M>, a2: &mut sim_core::Stream) { let _: Option<sim_core::Selected<'e, M>> = <This as sim_core::Sampler<M>>::select(a0, a1, a2); }
};
const _: () = {
    fn _fields_of_scratch<M: sim_core::Model>(v: &sim_core::Scratch<M>) { let _: &Vec<(M::Slot, sim_core::Op<M>)> = &v.ops; let _: &Vec<usize> = &v.touched; let _: &Vec<usize> = &v.written; let _: &Vec<(M::Node, M::Timer, sim_core::Since<M>)> = &v.armed; let _: &Vec<(M::Node, M::Moment, sim_core::Since<M>)> = &v.stamped; let _: &Vec<sim_core::Choice> = &v.choices; let _: &Vec<(&'static str, sim_core::Failure)> = &v.failures; let _: &Vec<sim_core::StepProperty<M>> = &v.step_properties; }
    fn _watching<M: sim_core::Model>(a0: Vec<sim_core::StepProperty<M>>) { let _: sim_core::Scratch<M> = <sim_core::Scratch<M>>::watching(a0); }
};
const _: () = { fn _fields_of_seeded<'r>(v: &sim_core::Seeded<'r>) { let _: &&'r mut sim_core::Stream = &v.0; } };
const _: () = {
    fn _fields_of_borrowed<'a, T>(v: &sim_core::Shared<'a, T>) { if let Some(sim_core::Shared::Borrowed { 0: f0, .. }) = Some(v) { let _: &&'a T = f0; } }
    fn _fields_of_counted<'a, T>(v: &sim_core::Shared<'a, T>) { if let Some(sim_core::Shared::Counted { 0: f0, .. }) = Some(v) { let _: &std::sync::Arc<T> = f0; } }
    fn _new<T>(a0: T) { let _: sim_core::Shared<'_, T> = <sim_core::Shared<'_, T>>::new(a0); }
    fn _make_mut<T>(a0: &mut sim_core::Shared<'_, T>) where T: std::clone::Clone { let _: &mut T = <sim_core::Shared<'_, T>>::make_mut(a0); }
};
const _: () = {
    fn _fields_of_moment<M: sim_core::Model>(v: &sim_core::Since<M>) { if let Some(sim_core::Since::Moment { 0: f0, .. }) = Some(v) { let _: &M::Moment = f0; } }
    fn _fields_of_beat<M: sim_core::Model>(v: &sim_core::Since<M>) { if let Some(sim_core::Since::Beat { 0: f0, 1: f1, .. }) = Some(v) { let _: &M::Moment = f0; let _: &sim_core::Span = f1; } }
};
const _: () = {
    fn _constant_zero() { let _: &sim_core::Span = &<sim_core::Span>::ZERO; }
    fn _from_us(a0: u64) { let _: sim_core::Span = <sim_core::Span>::from_us(a0); }
    fn _from_ms(a0: u64) { let _: sim_core::Span = <sim_core::Span>::from_ms(a0); }
    fn _from_s(a0: u64) { let _: sim_core::Span = <sim_core::Span>::from_s(a0); }
    fn _as_us(a0: sim_core::Span) { let _: u64 = <sim_core::Span>::as_us(a0); }
    fn _checked_add(a0: sim_core::Span, a1: sim_core::Span) { let _: Option<sim_core::Span> = <sim_core::Span>::checked_add(a0, a1); }
    fn _saturating_sub(a0: sim_core::Span, a1: sim_core::Span) { let _: sim_core::Span = <sim_core::Span>::saturating_sub(a0, a1); }
    fn _implemented_traits() where sim_core::Span: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::ops::Add + std::ops::AddAssign + std::ops::Mul<u64> + std::str::FromStr {}
};
const _: () = {
    fn _fields_of_describe<'s, M: sim_core::Model>(v: &sim_core::Stage<'s, M>) { if let Some(sim_core::Stage::Describe { 0: f0, .. }) = Some(v) { let _: &&'s mut Vec<M::Slot> = f0; } }
    fn _fields_of_run<'s, M: sim_core::Model>(v: &sim_core::Stage<'s, M>) { if let Some(sim_core::Stage::Run { 0: f0, 1: f1, .. }) = Some(v) { let _: &&'s mut [M::Value] = f0; let _: &&'s mut sim_core::Context<'s, M> = f1; } }
    fn _fields_of_lend<'s, M: sim_core::Model>(v: &sim_core::Stage<'s, M>) { if let Some(sim_core::Stage::Lend { 0: f0, 1: f1, .. }) = Some(v) { let _: &sim_core::Lender<'s, M> = f0; let _: &&'s mut sim_core::Context<'s, M> = f1; } }
    fn _run<'s, M: sim_core::Model, F: sim_core::Footprint<M>>(a0: &mut sim_core::Stage<'s, M>, a1: F::Key, a2: impl std::ops::FnOnce(F::At<'_>, &mut sim_core::Context<'s, M>)) { let _: () = <sim_core::Stage<'s, M>>::run::<F>(a0, a1, a2); }
};
const _: () = { fn _fields_of_stepproperty<M: sim_core::Model>(v: &sim_core::StepProperty<M>) { let _: &&'static str = &v.name; let _: &&'static str = &v.claim; let _: &sim_core::StepCheck<M> = &v.check; } };
const _: () = {
    fn _new(a0: u64, a1: sim_core::Purpose) { let _: sim_core::Stream = <sim_core::Stream>::new(a0, a1); }
    fn _word(a0: &mut sim_core::Stream) { let _: u64 = <sim_core::Stream>::word(a0); }
    fn _below(a0: &mut sim_core::Stream, a1: u64) { let _: u64 = <sim_core::Stream>::below(a0, a1); }
    fn _range(a0: &mut sim_core::Stream, a1: std::ops::RangeInclusive<u64>) { let _: u64 = <sim_core::Stream>::range(a0, a1); }
    fn _chance(a0: &mut sim_core::Stream, a1: sim_core::Ratio) { let _: bool = <sim_core::Stream>::chance(a0, a1); }
    fn _weighted(a0: &mut sim_core::Stream, a1: &[u32]) { let _: Option<usize> = <sim_core::Stream>::weighted(a0, a1); }
    fn _pick<'a, T>(a0: &mut sim_core::Stream, a1: &'a [T]) { let _: Option<&'a T> = <sim_core::Stream>::pick::<T>(a0, a1); }
    fn _implemented_traits() where sim_core::Stream: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _implemented_traits() where sim_core::Tear: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _fields_of_timed<'m, M: sim_core::Model>(v: &sim_core::Timed<'m, M>) { let _: &sim_core::World<'m, M> = &v.world; let _: &sim_core::Scratch<M> = &v.scratch; }
    fn _skip<M: sim_core::Model>(a0: &mut sim_core::Timed<'_, M>, a1: sim_core::Span, a2: &dyn std::ops::Fn(M::Timer) -> bool, a3: &dyn std::ops::Fn(M::Moment) -> bool) { let _: () = <sim_core::Timed<'_, M>>::skip(a0, a1, a2, a3); }
    fn _withhold<M: sim_core::Model>(a0: &mut sim_core::Timed<'_, M>, a1: M::Node, a2: M::Timer) { let _: () = <sim_core::Timed<'_, M>>::withhold(a0, a1, a2); }
    fn _restart<M: sim_core::Model>(a0: &mut sim_core::Timed<'_, M>, a1: M::Node, a2: M::Timer) { let _: () = <sim_core::Timed<'_, M>>::restart(a0, a1, a2); }
    fn _new<'m, M: sim_core::Model>(a0: sim_core::World<'m, M>, a1: u64, a2: fn(&M::Config, M::Slot) -> sim_core::Latency) { let _: sim_core::Timed<'m, M> = <sim_core::Timed<'m, M>>::new(a0, a1, a2); }
    fn _grow<'m, M: sim_core::Model>(a0: &mut sim_core::Timed<'m, M>, a1: sim_core::Shared<'m, M::Config>) where M: sim_core::Grow { let _: () = <sim_core::Timed<'m, M>>::grow(a0, a1); }
    fn _stamp<'m, M: sim_core::Model>(a0: &mut sim_core::Timed<'m, M>, a1: M::Node, a2: M::Moment) { let _: () = <sim_core::Timed<'m, M>>::stamp(a0, a1, a2); }
    fn _now<'m, M: sim_core::Model>(a0: &sim_core::Timed<'m, M>) { let _: sim_core::Instant = <sim_core::Timed<'m, M>>::now(a0); }
    fn _next_due<'m, M: sim_core::Model>(a0: &sim_core::Timed<'m, M>) { let _: Option<sim_core::Instant> = <sim_core::Timed<'m, M>>::next_due(a0); }
    fn _deadlines<'m, M: sim_core::Model>(a0: &sim_core::Timed<'m, M>) { let _: _ = <sim_core::Timed<'m, M>>::deadlines(a0); }
    fn _deadline<'m, M: sim_core::Model>(a0: &sim_core::Timed<'m, M>, a1: M::Node, a2: M::Timer) { let _: Option<sim_core::Instant> = <sim_core::Timed<'m, M>>::deadline(a0, a1, a2); }
    fn _running<'m, M: sim_core::Model>(a0: &sim_core::Timed<'m, M>) { let _: _ = <sim_core::Timed<'m, M>>::running(a0); }
    fn _moments<'m, M: sim_core::Model>(a0: &sim_core::Timed<'m, M>) { let _: _ = <sim_core::Timed<'m, M>>::moments(a0); }
    fn _wait_until<'m, M: sim_core::Model>(a0: &mut sim_core::Timed<'m, M>, a1: sim_core::Instant) { let _: () = <sim_core::Timed<'m, M>>::wait_until(a0, a1); }
    fn _slow_down<'m, M: sim_core::Model>(a0: &mut sim_core::Timed<'m, M>, a1: M::Slot, a2: sim_core::Span) { let _: () = <sim_core::Timed<'m, M>>::slow_down(a0, a1, a2); }
    fn _detour<'m, M: sim_core::Model>(a0: &sim_core::Timed<'m, M>, a1: M::Slot) { let _: sim_core::Span = <sim_core::Timed<'m, M>>::detour(a0, a1); }
    fn _detour_max<'m, M: sim_core::Model>(a0: &sim_core::Timed<'m, M>) { let _: sim_core::Span = <sim_core::Timed<'m, M>>::detour_max(a0); }
    fn _last_arrival<'m, M: sim_core::Model>(a0: &sim_core::Timed<'m, M>, a1: M::Slot) { let _: Option<sim_core::Instant> = <sim_core::Timed<'m, M>>::last_arrival(a0, a1); }
    fn _advance<'m, M: sim_core::Model>(a0: &mut sim_core::Timed<'m, M>, a1: sim_core::Instant, a2: &mut dyn sim_core::Chooser) { let _: Option<sim_core::Action<M>> = <sim_core::Timed<'m, M>>::advance(a0, a1, a2); }
    fn _advance_unless<'m, M: sim_core::Model>(a0: &mut sim_core::Timed<'m, M>, a1: sim_core::Instant, a2: &mut dyn sim_core::Chooser, a3: &mut dyn std::ops::FnMut(&sim_core::Timed<'m, M>, &sim_core::Action<M>) -> Option<sim_core::Span>) { let _: Option<sim_core::Action<M>> = <sim_core::Timed<'m, M>>::advance_unless(a0, a1, a2, a3); }
    fn _perform<'m, M: sim_core::Model>(a0: &mut sim_core::Timed<'m, M>, a1: &sim_core::Offer<M>, a2: &mut dyn sim_core::Chooser) { let _: () = <sim_core::Timed<'m, M>>::perform(a0, a1, a2); }
};
const _: () = {
    fn _cancel<T: std::marker::Copy + std::cmp::Ord>(a0: &mut sim_core::Timers<T>, a1: T) { let _: () = <sim_core::Timers<T>>::cancel(a0, a1); }
    fn _cancel_where<T: std::marker::Copy + std::cmp::Ord>(a0: &mut sim_core::Timers<T>, a1: impl std::ops::FnMut(T) -> bool) { let _: () = <sim_core::Timers<T>>::cancel_where(a0, a1); }
    fn _is_armed<T: std::marker::Copy + std::cmp::Ord>(a0: &sim_core::Timers<T>, a1: T) { let _: bool = <sim_core::Timers<T>>::is_armed(a0, a1); }
    fn _ready<T: std::marker::Copy + std::cmp::Ord>(a0: &sim_core::Timers<T>) { let _: &[T] = <sim_core::Timers<T>>::ready(a0); }
    fn _freeze<T: std::marker::Copy + std::cmp::Ord>(a0: &mut sim_core::Timers<T>) { let _: () = <sim_core::Timers<T>>::freeze(a0); }
    fn _thaw<T: std::marker::Copy + std::cmp::Ord>(a0: &mut sim_core::Timers<T>) { let _: () = <sim_core::Timers<T>>::thaw(a0); }
    fn _is_frozen<T: std::marker::Copy + std::cmp::Ord>(a0: &sim_core::Timers<T>) { let _: bool = <sim_core::Timers<T>>::is_frozen(a0); }
};
const _: () = { fn _implemented_traits() where sim_core::Trust: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync {} };
const _: () = {
    fn _type_key<This: sim_core::View<M>, M: sim_core::Model>(_: &<This as sim_core::View<M>>::Key) {  }
    fn _slots<This: sim_core::View<M>, M: sim_core::Model>(a0: This::Key, a1: &mut Vec<M::Slot>) { let _: () = <This as sim_core::View<M>>::slots(a0, a1); }
    fn _bind<'a, This: sim_core::View<M>, M: sim_core::Model>(a0: This::Key, a1: &[&'a M::Value]) { let _: This::At<'a> = <This as sim_core::View<M>>::bind(a0, a1); }
};
const _: () = {
    fn _moved_to<'m, 'l, M: sim_core::Grow>(a0: &sim_core::World<'m, M>, a1: &'l M::Config) { let _: sim_core::World<'l, M> = <sim_core::World<'m, M>>::moved_to(a0, a1); }
    fn _grow<'m, M: sim_core::Grow>(a0: &mut sim_core::World<'m, M>, a1: sim_core::Shared<'m, M::Config>) { let _: () = <sim_core::World<'m, M>>::grow(a0, a1); }
    fn _new<'m, M: sim_core::Model>(a0: &'m M::Config) { let _: sim_core::World<'m, M> = <sim_core::World<'m, M>>::new(a0); }
    fn _sharing<'m, M: sim_core::Model>(a0: sim_core::Shared<'m, M::Config>) { let _: sim_core::World<'m, M> = <sim_core::World<'m, M>>::sharing(a0); }
    fn _config<'m, M: sim_core::Model>(a0: &sim_core::World<'m, M>) { let _: &M::Config = <sim_core::World<'m, M>>::config(a0); }
    fn _shared_config<'m, M: sim_core::Model>(a0: &sim_core::World<'m, M>) { let _: sim_core::Shared<'m, M::Config> = <sim_core::World<'m, M>>::shared_config(a0); }
    fn _slots<'m, M: sim_core::Model>(a0: &sim_core::World<'m, M>) { let _: &[M::Slot] = <sim_core::World<'m, M>>::slots(a0); }
    fn _values<'m, M: sim_core::Model>(a0: &sim_core::World<'m, M>) { let _: &[M::Value] = <sim_core::World<'m, M>>::values(a0); }
    fn _set_values<'m, M: sim_core::Model>(a0: &mut sim_core::World<'m, M>, a1: Vec<M::Value>) { let _: () = <sim_core::World<'m, M>>::set_values(a0, a1); }
    fn _set<'m, M: sim_core::Model>(a0: &mut sim_core::World<'m, M>, a1: usize, a2: M::Value) { let _: () = <sim_core::World<'m, M>>::set(a0, a1, a2); }
    fn _into_values<'m, M: sim_core::Model>(a0: sim_core::World<'m, M>) { let _: Vec<M::Value> = <sim_core::World<'m, M>>::into_values(a0); }
    fn _index<'m, M: sim_core::Model>(a0: &sim_core::World<'m, M>, a1: M::Slot) { let _: usize = <sim_core::World<'m, M>>::index(a0, a1); }
    fn _has<'m, M: sim_core::Model>(a0: &sim_core::World<'m, M>, a1: M::Slot) { let _: bool = <sim_core::World<'m, M>>::has(a0, a1); }
    fn _get<'m, M: sim_core::Model>(a0: &sim_core::World<'m, M>, a1: M::Slot) { let _: &M::Value = <sim_core::World<'m, M>>::get(a0, a1); }
    fn _enabled<'m, M: sim_core::Model>(a0: &sim_core::World<'m, M>, a1: &mut Vec<sim_core::Offer<M>>) { let _: () = <sim_core::World<'m, M>>::enabled(a0, a1); }
    fn _affords<'m, M: sim_core::Model>(a0: &sim_core::World<'m, M>, a1: Option<M::Fault>) { let _: bool = <sim_core::World<'m, M>>::affords(a0, a1); }
    fn _find<'m, M: sim_core::Model>(a0: &sim_core::World<'m, M>, a1: &sim_core::Action<M>) { let _: Option<sim_core::Offer<M>> = <sim_core::World<'m, M>>::find(a0, a1); }
    fn _find_in<'m, 'b, M: sim_core::Model>(a0: &sim_core::World<'m, M>, a1: &sim_core::Action<M>, a2: &'b mut Option<sim_core::Offer<M>>) { let _: Option<&'b sim_core::Offer<M>> = <sim_core::World<'m, M>>::find_in(a0, a1, a2); }
    fn _listed<'m, 'b, M: sim_core::Model>(a0: &sim_core::World<'m, M>, a1: usize, a2: &sim_core::Action<M>, a3: &'b mut Option<sim_core::Offer<M>>) { let _: &'b sim_core::Offer<M> = <sim_core::World<'m, M>>::listed(a0, a1, a2, a3); }
    fn _apply<'m, M: sim_core::Model>(a0: &mut sim_core::World<'m, M>, a1: &sim_core::Offer<M>, a2: &mut dyn sim_core::Chooser, a3: &mut sim_core::Scratch<M>) { let _: () = <sim_core::World<'m, M>>::apply(a0, a1, a2, a3); }
    fn _apply_default<'m, M: sim_core::Model>(a0: &mut sim_core::World<'m, M>, a1: &sim_core::Offer<M>, a2: &mut sim_core::Scratch<M>) { let _: () = <sim_core::World<'m, M>>::apply_default(a0, a1, a2); }
    fn _digests<'m, M: sim_core::Model>(a0: &sim_core::World<'m, M>) { let _: Vec<sim_core::Digest> = <sim_core::World<'m, M>>::digests(a0); }
    fn _fingerprint<'m, M: sim_core::Model>(a0: &sim_core::World<'m, M>) { let _: u64 = <sim_core::World<'m, M>>::fingerprint(a0); }
};
const _: () = {
    fn _advance(a0: &mut sim_core::chooser::Odometer) { let _: bool = <sim_core::chooser::Odometer>::advance(a0); }
    fn _implemented_traits() where sim_core::chooser::Odometer: sim_core::Chooser + std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _content<T: serde::ser::Serialize>(a0: &T, a1: &mut Vec<u8>) { let _: sim_core::Digest = sim_core::content::<T>(a0, a1); } };
const _: () = {
    fn _fields_of_parsedigesterror(v: &sim_core::digest::ParseDigestError) { let _: &String = &v.0; }
    fn _implemented_traits() where sim_core::digest::ParseDigestError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _disjoint<'v, V, const N: usize>(a0: &'v mut [V], a1: &[usize], a2: [&str; N]) { let _: [&'v mut V; N] = sim_core::disjoint::<V, N>(a0, a1, a2); } };
const _: () = { fn _fields_of_outcome<M: sim_core::Model>(v: &sim_core::outcome::Outcome<M>) { let _: &Vec<M::Value> = &v.values; let _: &Vec<(M::Slot, sim_core::Op<M>)> = &v.ops; let _: &Vec<sim_core::Choice> = &v.choices; } };
const _: () = { fn _footprint<M: sim_core::Model>(a0: &M::Config, a1: M::Node, a2: &sim_core::Input<M>, a3: &mut Vec<M::Slot>) { let _: () = sim_core::outcome::footprint::<M>(a0, a1, a2, a3); } };
const _: () = { fn _outcomes<M: sim_core::Model>(a0: &M::Config, a1: M::Node, a2: &sim_core::Input<M>, a3: &[M::Value]) { let _: Vec<sim_core::outcome::Outcome<M>> = sim_core::outcome::outcomes::<M>(a0, a1, a2, a3); } };
const _: () = { fn _run<M: sim_core::Model>(a0: &M::Config, a1: M::Node, a2: &sim_core::Input<M>, a3: &mut [M::Value], a4: &mut dyn sim_core::Chooser, a5: &mut sim_core::Effects<M>) { let _: () = sim_core::outcome::run::<M>(a0, a1, a2, a3, a4, a5); } };
const _: () = { fn _register<M: sim_core::Model, P: sim_core::Property<M> + 'static>() { let _: sim_core::Registered<M> = sim_core::register::<M, P>(); } };
const _: () = {
    fn _fields_of_ratioerror(v: &sim_core::rng::RatioError) { let _: &u32 = &v.num; let _: &u32 = &v.den; }
    fn _implemented_traits() where sim_core::rng::RatioError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _slot_mix(a0: usize, a1: sim_core::Digest) { let _: u64 = sim_core::slot_mix(a0, a1); } };
const _: () = {
    fn _fields_of_nonumber(v: &sim_core::time::ParseTimeError) { if let Some(sim_core::time::ParseTimeError::NoNumber { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_nounit(v: &sim_core::time::ParseTimeError) { if let Some(sim_core::time::ParseTimeError::NoUnit { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_unknownunit(v: &sim_core::time::ParseTimeError) { if let Some(sim_core::time::ParseTimeError::UnknownUnit { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_toofine(v: &sim_core::time::ParseTimeError) { if let Some(sim_core::time::ParseTimeError::TooFine { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _fields_of_toolong(v: &sim_core::time::ParseTimeError) { if let Some(sim_core::time::ParseTimeError::TooLong { 0: f0, .. }) = Some(v) { let _: &String = f0; } }
    fn _implemented_traits() where sim_core::time::ParseTimeError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_decision<M: sim_core::Model>(v: &sim_core::trace::Decision<M>) { let _: &sim_core::Action<M> = &v.action; let _: &Vec<u32> = &v.choices; }
    fn _performed<M: sim_core::Model>(a0: &sim_core::Action<M>, a1: &sim_core::Scratch<M>) { let _: sim_core::trace::Decision<M> = <sim_core::trace::Decision<M>>::performed(a0, a1); }
};
const _: () = {
    fn _fields_of_deed(v: &sim_core::trace::Deed) { let _: &Vec<String> = &v.effects; let _: &sim_core::Digest = &v.digest; }
    fn _implemented_traits() where sim_core::trace::Deed: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_notenabled(v: &sim_core::trace::Misfit) { if let Some(sim_core::trace::Misfit::NotEnabled { action: f0, instead: f1, .. }) = Some(v) { let _: &String = f0; let _: &Vec<String> = f1; } }
    fn _fields_of_otherchoices(v: &sim_core::trace::Misfit) { if let Some(sim_core::trace::Misfit::OtherChoices { asked: f0, .. }) = Some(v) { let _: &Vec<(String, u32)> = f0; } }
    fn _fields_of_otherdigest(v: &sim_core::trace::Misfit) { if let Some(sim_core::trace::Misfit::OtherDigest { recorded: f0, now: f1, effects: f2, .. }) = Some(v) { let _: &sim_core::Digest = f0; let _: &sim_core::Digest = f1; let _: &Vec<String> = f2; } }
    fn _implemented_traits() where sim_core::trace::Misfit: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _deed<M: sim_core::Model>(a0: &sim_core::Scratch<M>) { let _: sim_core::trace::Deed = sim_core::trace::deed::<M>(a0); } };
const _: () = { fn _perform<M: sim_core::Model>(a0: &mut sim_core::World<'_, M>, a1: &sim_core::trace::Decision<M>, a2: &mut sim_core::Scratch<M>) { let _: Result<(), sim_core::trace::Misfit> = sim_core::trace::perform::<M>(a0, a1, a2); } };
