//! Compiles only while each public path, signature, field and trait implementation of release a4a986d4 exists.
//!
//! `compat/public_api/generate.py` has written this folder from that release. Do not edit it: restore what is missing.
//! The functions are never called, so the compiler checks their types and generates no code.

#![expect(unused_imports)]
#![allow(deprecated, clippy::all)]

#[rustfmt::skip]
mod autopsy_members;
#[rustfmt::skip]
mod autopsy_paths;
#[rustfmt::skip]
mod checker_members_1;
#[rustfmt::skip]
mod checker_members_2;
#[rustfmt::skip]
mod checker_paths;
#[rustfmt::skip]
mod models_members_1;
#[rustfmt::skip]
mod models_members_2;
#[rustfmt::skip]
mod models_members_3;
#[rustfmt::skip]
mod models_members_4;
#[rustfmt::skip]
mod models_paths_1;
#[rustfmt::skip]
mod models_paths_2;
#[rustfmt::skip]
mod page_members;
#[rustfmt::skip]
mod page_paths;
#[rustfmt::skip]
mod real_members;
#[rustfmt::skip]
mod real_paths;
#[rustfmt::skip]
mod scenarios_members_1;
#[rustfmt::skip]
mod scenarios_members_2;
#[rustfmt::skip]
mod scenarios_members_3;
#[rustfmt::skip]
mod scenarios_paths;
#[rustfmt::skip]
mod sim_core_members;
#[rustfmt::skip]
mod sim_core_paths;
#[rustfmt::skip]
mod wire_members;
#[rustfmt::skip]
mod wire_paths;

#[test]
fn the_public_api_of_the_release_compiles() {}
