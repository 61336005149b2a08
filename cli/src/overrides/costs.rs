//! Applies `--set costs=none` and `--set costs.KIND.PART=TIME`.

use sim_formats::scenario::schema::{CostDefaults, Costs};

use crate::exit::CallError;

pub(super) fn set(costs: &mut Costs, key: &str, value: &str) -> Result<(), CallError> {
    let refuse = |expected: &str| CallError::usage(format!("--set {key} expects {expected}, got `{value}`"));
    let path: Vec<&str> = key.split('.').skip(1).collect();
    match path[..] {
        [] => {
            let defaults = match value {
                "none" => CostDefaults::Zero,
                "measured" => CostDefaults::Measured,
                _ => return Err(refuse("none or measured")),
            };
            *costs = Costs {
                defaults,
                ..Costs::default()
            };
        }
        ["copy_rate"] => costs.copy_rate = Some(value.parse().map_err(|_| refuse("a number of bytes a second"))?),
        [kind, part @ ("fixed" | "per_partition")] => {
            let mut all = Costs::KINDS.into_iter().zip(costs.each_mut());
            let (_, cost) = all.find(|(name, _)| *name == kind).ok_or_else(|| unknown(key))?;
            let time = Some(value.parse().map_err(|_| refuse("a time such as 3s or 1.5ms"))?);
            if part == "fixed" {
                cost.fixed = time;
            } else {
                cost.per_partition = time;
            }
        }
        _ => return Err(unknown(key)),
    }
    Ok(())
}

fn unknown(key: &str) -> CallError {
    CallError::usage(format!("--set knows no cost `{key}`")).help(format!(
        "write costs.KIND.fixed or costs.KIND.per_partition with one of {}, or costs.copy_rate",
        Costs::KINDS.join(", ")
    ))
}
