//! Reads the structs and enums of the sources as serde sees them.

pub mod attributes;
pub mod definition;
pub mod modules;
pub mod shape;
