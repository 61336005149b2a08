//! Class-uniform sampling: picks a class of actions, then one of its actions, both with equal probability. A large
//! class therefore does not crowd out a small one.

use std::mem::{Discriminant, discriminant};

use models::Kafka;
use models::state::slots::Slot;
use models::terms::faults::Fault;
use models::terms::{Event, Lane, Timer};
use sim_core::{Action, Candidate, Sampler, Stream};

/// Picks among the enabled classes with equal probability, and then among the actions of the class.
#[derive(Default)]
pub struct ClassUniform {
    classes: Vec<Class>,
    members: Vec<usize>,
}

/// Class of an action.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Class {
    /// A fault of this kind.
    Fault(Fault),
    /// A delivery on a lane of this kind.
    Delivery(Discriminant<Lane>),
    /// A message that outlived its connection.
    Overdue,
    /// A timer of this kind.
    Timer(Discriminant<Timer>),
    /// A client's next command.
    Command,
    /// An environment event without a fault: a start, or the end of a fault.
    Environment(Discriminant<Event>),
}

fn class(candidate: &Candidate<Kafka>) -> Class {
    if let Some(fault) = candidate.spends {
        return Class::Fault(fault);
    }
    match &candidate.action {
        Action::Deliver(Slot::Queue(_, _, lane)) => Class::Delivery(discriminant(lane)),
        Action::Deliver(_) | Action::DeliverOverdue(_) => Class::Overdue,
        Action::Fire(_, timer) => Class::Timer(discriminant(timer)),
        Action::Command(..) => Class::Command,
        Action::Environment(event) => Class::Environment(discriminant(event)),
    }
}

impl Sampler<Kafka> for ClassUniform {
    fn pick(&mut self, candidates: &[&Candidate<Kafka>], stream: &mut Stream) -> Option<usize> {
        self.classes.clear();
        for candidate in candidates {
            let class = class(candidate);
            if !self.classes.contains(&class) {
                self.classes.push(class);
            }
        }
        let picked = *stream.pick(&self.classes)?;
        self.members.clear();
        let all = candidates.iter().enumerate();
        self.members.extend(
            all.filter(|(_, candidate)| class(candidate) == picked)
                .map(|(at, _)| at),
        );
        stream.pick(&self.members).copied()
    }
}
