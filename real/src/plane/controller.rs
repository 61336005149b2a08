//! Repeats each step of the model's controller with Kafka's, from the same metadata, and compares result and next metadata.
//!
//! A run goes on with the model's metadata, so one difference does not cause others.

use std::collections::BTreeSet;

use models::config::Config;
use models::fact::Fact;
use models::message::{Msg, Standing};
use models::state::kraft::Controller;
use models::state::slots::{Slot, Value};
use models::terms::ids::Node;
use models::terms::{Code, Control};
use models::{Kafka, World};
use serde::{Deserialize, Serialize};
use sim_core::trace::Decision;
use sim_core::{Op, Recorded, Scratch};

use super::request::{Request, Step};
use super::snapshot::Snapshot;
use super::{ControlPlane, Difference, Field, Part, RunComparison, ask, differing, shrink};
use crate::Error;

const NONE: &str = "NONE";

#[derive(Serialize)]
struct JsonRequest<'q> {
    /// Whether the cluster has eligible leader replicas.
    elr: bool,
    state: &'q Snapshot,
    request: &'q Request,
}

#[derive(Deserialize)]
struct Response {
    result: String,
    state: Snapshot,
}

/// The runs of one cluster.
pub struct Runs<'c> {
    pub(super) config: &'c Config,
    pub(super) initial: Vec<Value>,
}

impl<'c> Runs<'c> {
    /// Prepares runs from the settled cluster.
    ///
    /// # Errors
    /// If the cluster has ZooKeeper, or several controllers.
    pub fn of(config: &'c Config) -> Result<Self, Error> {
        if config.control != Control::Kraft {
            let error =
                Error::new("the control plane stands for a single KRaft controller, and this scenario has none");
            return Err(error.help("write `control: Kraft(controllers: [101])`, or leave out the scenario"));
        }
        let initial = models::world::settle::settled(config).into_values();
        Ok(Self { config, initial })
    }

    /// Compares all decisions of the controller in a run.
    ///
    /// # Errors
    /// If the plane does not respond.
    pub fn compare(&self, plane: &mut dyn ControlPlane, run: &[Decision<Kafka>]) -> Result<RunComparison, Error> {
        Ok(self.replay(plane, run, 0)?.1)
    }

    /// Compares the last step of a run.
    ///
    /// # Errors
    /// If the plane does not respond.
    pub fn compare_last(&self, plane: &mut dyn ControlPlane, run: &[Decision<Kafka>]) -> Result<RunComparison, Error> {
        Ok(self.replay(plane, run, run.len())?.1)
    }

    /// Returns a shorter run that ends with a difference of the same kind.
    ///
    /// # Errors
    /// If the plane does not respond.
    pub fn shrink(
        &self,
        plane: &mut dyn ControlPlane,
        run: &[Decision<Kafka>],
        found: &(usize, Difference),
    ) -> Result<(Vec<Decision<Kafka>>, Difference), Error> {
        shrink(run, found, |shorter| self.replay(plane, shorter, 0))
    }

    /// Skips the steps that are not possible, and returns the others. Compares from step number `first` on.
    fn replay(
        &self,
        plane: &mut dyn ControlPlane,
        run: &[Decision<Kafka>],
        first: usize,
    ) -> Result<(Vec<Decision<Kafka>>, RunComparison), Error> {
        let mut world = World::new(self.config);
        world.set_values(self.initial.clone());
        let (mut scratch, mut performed, mut compared) = (Scratch::default(), Vec::new(), RunComparison::default());
        for decision in run {
            let Some(offer) = world.find(&decision.action) else {
                continue;
            };
            renew_elr_index(&mut world);
            let input = offer.steps.iter().find(|(node, _)| *node == Node::Controller);
            let input = input.map(|(_, input)| (input, controller(&world).clone()));
            world.apply(&offer, &mut Recorded::new(&decision.choices), &mut scratch);
            performed.push(Decision::performed(&decision.action, &scratch));
            let Some((input, before)) = input.as_ref().filter(|_| performed.len() >= first) else {
                continue;
            };
            let step = Step {
                config: self.config,
                before,
                after: &controller(&world).cluster,
            };
            if let Some(request) = step.request(input) {
                let difference = decide(plane, &step, &request, result(&scratch))?;
                compared.decisions += 1;
                compared
                    .differences
                    .extend(difference.map(|one| (performed.len(), one)));
            }
        }
        Ok((performed, compared))
    }
}

pub(super) fn controller<'w>(world: &'w World<'_>) -> &'w Controller {
    match world.get(Slot::Controller) {
        Value::Controller(controller) => controller,
        other => unreachable!("the slot of the controller holds {other:?}"),
    }
}

/// Removes the stale entries of the model's index of the ELR, because Kafka's controller builds a new index from each snapshot.
/// The lock step of the brokers compares their effect.
fn renew_elr_index(world: &mut World<'_>) {
    if controller(world).stale_elr_index.is_empty() {
        return;
    }
    let mut values = world.values().to_vec();
    for value in &mut values {
        if let Value::Controller(controller) = value {
            controller.stale_elr_index.clear();
        }
    }
    world.set_values(values);
}

/// Returns the result of the model's last step in Kafka's words. A request from a closed connection has none.
fn result(scratch: &Scratch<Kafka>) -> Option<&'static str> {
    let named = |error: Option<Code>| error.map_or(NONE, Code::name);
    scratch.ops.iter().find_map(|(_, op)| match op {
        Op::Record(_, Fact::Ordered(result)) => Some(named(result.err())),
        Op::Record(_, Fact::Registered(..)) => Some(NONE),
        Op::Push(Msg::DuplicateRegistration) => Some("DUPLICATE_BROKER_REGISTRATION"),
        Op::Push(Msg::Altered(altered)) => Some(named(altered.result.as_ref().err().copied())),
        Op::Push(Msg::HeartbeatAnswer(_, standing)) => Some(match standing {
            Standing::Fenced => "fenced",
            Standing::Unfenced => "unfenced",
            Standing::ShuttingDown => "shutting down",
            Standing::ShutDownNow => "shut down now",
            Standing::Stale => Code::StaleBrokerEpoch.name(),
        }),
        _ => None,
    })
}

/// Returns true for the results that the model writes in another way on purpose.
///
/// Its response to a proposal has no leader epoch, so a new epoch is an error. It also has fewer error codes.
fn is_equivalent(request: &Request, model: &str, kafka: &str) -> bool {
    matches!(
        (request, model, kafka),
        (Request::AlterPartition(_), "NEW_LEADER_ELECTED", NONE)
            | (
                Request::AlterPartition(_),
                "UNKNOWN_TOPIC_OR_PARTITION",
                "UNKNOWN_TOPIC_ID"
            )
            | (Request::CreateTopic { .. }, "INVALID_REQUEST", "TOPIC_ALREADY_EXISTS")
    )
}

fn decide(
    plane: &mut dyn ControlPlane,
    step: &Step<'_>,
    request: &Request,
    result: Option<&str>,
) -> Result<Option<Difference>, Error> {
    let (before, after) = (
        Snapshot::of(step.config, &step.before.cluster),
        Snapshot::of(step.config, step.after),
    );
    let question = JsonRequest {
        elr: step.config.controller_rules().elr().is_on(),
        state: &before,
        request,
    };
    let response: Response = ask(plane, Part::Controller, &question)?;
    // An unexpected exception of Kafka follows its error.
    let error = response.result.split("; ").next().unwrap_or_default();
    let (kind, fields) =
        match result.filter(|model_error| *model_error != error && !is_equivalent(request, model_error, error)) {
            Some(model_error) => {
                let field = Field {
                    name: "result".to_owned(),
                    model: model_error.to_owned(),
                    kafka: response.result.clone(),
                };
                (format!("{model_error} instead of {error}"), vec![field])
            }
            None if after == response.state => return Ok(None),
            None => {
                let fields = differing(&after.values(), &response.state.values());
                let names: BTreeSet<&str> = fields
                    .iter()
                    .filter_map(|field| field.name.rsplit(' ').next())
                    .collect();
                let is_no_leader = fields.iter().all(|field| field.kafka == "[-1]");
                (
                    Vec::from_iter(names).join(", ") + if is_no_leader { " -1" } else { "" },
                    fields,
                )
            }
        };
    Ok(Some(Difference {
        part: Part::Controller,
        kind: format!("{}: {kind}", request.kind()),
        before: before.lines(),
        request: request.to_string(),
        fields,
    }))
}
