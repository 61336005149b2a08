//! The description of a protocol: its slots, messages and handlers. It is independent of drivers and clocks.

use alloc::vec::Vec;
use core::fmt::{self, Debug, Display};
use core::hash::Hash;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::footprint::Stage;
use crate::offer::{Action, Offer, Op};
use crate::offers::Offers;
use crate::time::Span;

/// A part of a state. It can be compared, ordered, hashed, printed, and written as canonical bytes.
pub trait State: Clone + Eq + Ord + Hash + Debug + Serialize {}
impl<T: Clone + Eq + Ord + Hash + Debug + Serialize> State for T {}

/// A small name of a node, slot or timer. Names are copied, printed, and written into traces.
pub trait Name: Copy + State + Display + DeserializeOwned {}
impl<T: Copy + State + Display + DeserializeOwned> Name for T {}

/// An empty type, for models without commands, named moments or the like.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Never {}

impl Display for Never {
    fn fmt(&self, _f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {}
    }
}

/// A protocol: closed sets of names and values, and pure functions over them.
///
/// A world is an array of slots that the configuration determines. Handlers change the slots of one node and emit
/// effects. All other changes of slots are small pure operations ([`Op`]). The crate's README has the contract.
pub trait Model: Copy + Clone + Eq + Ord + Hash + Debug + Serialize + DeserializeOwned + 'static {
    /// The static configuration. It is shared by all states of a world, and not part of any state.
    type Config;
    /// The participants that handle inputs, such as brokers, controllers and clients.
    type Node: Name;
    /// The names of slots. Their order is the canonical order of the world.
    type Slot: Name;
    /// The contents of slots, with one variant per kind of slot. The default value is a placeholder while a handler has
    /// borrowed the content.
    type Value: State + Default;
    /// The messages between nodes.
    type Msg: State + Display;
    /// The facts that handlers announce to the ledger.
    type Fact: State + Display;
    /// The commands of clients and operators.
    type Command: State + Display + DeserializeOwned;
    /// The events of the environment, such as starts, stops and network faults.
    type Event: Name;
    type Timer: Name;
    /// The names of moments from which a timer may run. Drivers with a clock store their times.
    type Moment: Name;
    /// The kinds of faults that the budget counts.
    type Fault: Name;
    /// The inputs that a node receives from the environment, or from an earlier step of the same action.
    type Local: Copy + State + Display;
    /// The model-specific changes of a slot, in addition to the generic operations of [`Op`].
    type Mark: Copy + State + Display;

    /// Returns all slots with their initial values, in ascending order of their names.
    fn layout(config: &Self::Config) -> Vec<(Self::Slot, Self::Value)>;
    /// Returns a unique number for each slot. The world finds slots by this number.
    fn key(slot: Self::Slot) -> u64;
    /// Adds all actions that this slot makes possible. They depend only on the value of this slot; the caller checks
    /// the fault budget.
    fn offers(config: &Self::Config, slot: Self::Slot, value: &Self::Value, out: &mut Offers<'_, Self>);
    /// Whether this slot can ever offer an action. Samplers do not ask the others after a change.
    fn can_offer(_slot: Self::Slot) -> bool {
        true
    }
    /// Returns the slot that determines whether this action is possible.
    fn offered_by(config: &Self::Config, action: &Action<Self>) -> Self::Slot;
    /// Returns an action that no slot offers, but that a script may perform, such as a command at any time.
    fn scripted(config: &Self::Config, action: &Action<Self>) -> Option<Offer<Self>>;
    /// Dispatches an input to its handler. The body is a single `match`, in which each arm calls
    /// `stage.run::<Footprint>(key, handler)`.
    fn step(config: &Self::Config, node: Self::Node, input: &Input<Self>, stage: &mut Stage<'_, Self>);
    /// Applies an operation to the value of a slot. It cannot access other slots.
    fn operate(value: &mut Self::Value, op: &Op<Self>);
    /// Returns the slot with the remaining fault budget.
    fn faults() -> Self::Slot;
    /// Whether the remaining budget allows a fault of this kind.
    fn allows(faults: &Self::Value, fault: Self::Fault) -> bool;
    /// Returns the slot of the ledger, which records all facts.
    fn ledger() -> Self::Slot;
    /// Returns the queue that carries this message.
    fn queue(from: Self::Node, to: Self::Node, msg: &Self::Msg) -> Self::Slot;
    /// Returns the time between the start of a timer and its expiry. Only drivers with a clock call it.
    fn span(config: &Self::Config, node: Self::Node, timer: Self::Timer) -> Span;
    /// Whether the slot temporarily cannot offer its actions, as with a cut link or the timers of a suspended process.
    fn suspended(value: &Self::Value) -> bool;
    /// Whether the slot is a queue with [`Hold::Busy`](crate::Hold::Busy). Its next message arrives at the release.
    fn busy(_value: &Self::Value) -> bool {
        false
    }
}

/// An event at a node.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
#[serde(bound = "")]
pub enum Input<M: Model> {
    /// A message arrived.
    Received {
        /// The sender.
        from: M::Node,
        /// The message.
        msg: M::Msg,
        /// Whether the message arrived on its own connection or after it.
        arrival: Arrival,
    },
    /// The connection of this queue is closed, or was refused.
    Disconnected(M::Slot),
    /// A timer expired.
    Fired(M::Timer),
    /// A client or an operator issued a command.
    Commanded(M::Command),
    /// The environment, or an earlier step of the same action, triggers this input.
    Local(M::Local),
}

/// Whether a message arrived in order on its connection, or after the connection was closed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub enum Arrival {
    /// In order, on an open connection.
    InOrder,
    /// After its connection was reset. The message was read from the socket before, but is handled later. Replies to it
    /// are dropped.
    Overdue,
}
