//! Tests what the build of a plain `cargo run` says about itself. The program knows that build by its path.
#![cfg(unix)]

use std::os::unix::process::CommandExt;

use crate::folder::{Folder, ran};

#[test]
#[ignore = "slow"]
fn a_long_search_suggests_the_release_build_once() {
    let folder = Folder::new();
    let mut command = folder.command(&["explore", "tour", "--release", "4.4", "--budget", "12s", "--jobs", "1"]);
    let ran = ran(command.arg0("target/debug/sim").output().unwrap());
    // The build of a plain `cargo test` has the same path, but is optimised.
    let expected = usize::from(!cfg!(debug_assertions));
    assert_eq!(ran.stderr.matches("ten times faster").count(), expected, "{ran:?}");
}
