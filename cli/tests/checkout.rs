//! Tests that Git checks out the same bytes on each system.

use std::fs;
use std::process::Command;

use crate::folder::{Folder, ran, root};
use crate::needs::{has, succeeds};

#[test]
fn the_default_of_git_for_windows_changes_no_line_end() {
    const FILES: [&str; 7] = [
        ".gitattributes",
        ".ci/nightly",
        "README.md",
        "cli/tests/browser/player.js",
        "cli/tests/notes/loud.bat",
        "scenarios/tests/cases/input/expect-crlf.txt",
        "cli/example-outage/__cluster_metadata-0/00000000000000000000.log",
    ];
    if !has("Git", succeeds("git", &["--version"])) {
        return;
    }
    // The test has a repository of its own, because the sources may come from an archive.
    let folder = Folder::new();
    let original = |name| fs::read(root().join(name)).unwrap();
    for name in FILES {
        folder.write(name, original(name));
    }
    for line in ["init", "add --force .", "checkout-index --all --prefix=copy/"] {
        let mut git = Command::new("git");
        // In a hook, these variables would lead to the caller's repository.
        git.env_remove("GIT_DIR")
            .env_remove("GIT_INDEX_FILE")
            .env_remove("GIT_WORK_TREE");
        git.args(["-c", "core.autocrlf=true"]).args(line.split(' '));
        let ended = ran(git.current_dir(folder.path()).output().unwrap());
        assert_eq!(ended.code, 0, "{ended:?}");
    }
    for name in FILES {
        let copy = fs::read(folder.path().join("copy").join(name)).unwrap();
        assert!(copy == original(name), "{name} has changed");
    }
    assert!(!folder.read("copy/.ci/nightly").contains('\r'));
}
