//! Refuses the flags of `sim spec` that belong to another specification.

use crate::exit::CallError;

/// Returns an error for the first of these flags that has a value.
pub fn refuse_foreign<T>(variant: &str, foreign: &[(&str, Option<T>)]) -> Result<(), CallError> {
    match foreign.iter().find(|(_, value)| value.is_some()) {
        Some((flag, _)) => Err(CallError::usage(format!("{variant} has no bound {flag}"))),
        None => Ok(()),
    }
}
