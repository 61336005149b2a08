#!/usr/bin/env python3
"""Writes a Rust test that compiles only while the public API of a release exists.

    generate.py OUT RELEASE...

OUT is the folder of the test, and the releases are commits, the oldest first. The test is for the last one. It imports each public
path, calls each function and method with the types of the release, reads each field, and asks for each implemented trait, unless
the test of the previous release does so. It also has an exhaustive pattern for each type, and a literal for each struct.
`cargo semver-checks` cannot do this job, because it does not follow re-exports between crates.
"""

import argparse
import gc
import shutil
import sys
from pathlib import Path

import shapes
from examples import examples
from members import Checks, imports
from rustdoc import REPOSITORY, Workspace, document

# The tidy test allows 900 lines in a file.
FILE_LINES_MAX = 850

MAIN = """\
//! Compiles only while the public API of release {release} exists: see `compat/README.md`.
//!
//! `compat/public_api/generate.py` has written this folder from that release. Do not edit it: restore what is missing.
//! The functions are never called, so the compiler checks their types and generates no code.

#![expect(unused_imports)]
#![allow(deprecated, clippy::all)]

{modules}
// The build script makes this file of `growing_types*.rs`. Its name is a hint in the message of the compiler.
include!(concat!(env!("OUT_DIR"), "/each_addition_needs_a_changelog_line.rs"));

#[test]
fn the_public_api_of_the_release_compiles() {{}}
"""


def write_files(out: Path, stem: str, summary: str, blocks: list[str]) -> list[str]:
    """Writes the blocks into as many files as the limit of lines requires. Returns the names of the modules."""
    files: list[list[str]] = []
    for block in blocks:
        lines = block.splitlines()
        if not files or len(files[-1]) + len(lines) > FILE_LINES_MAX:
            files.append([])
        files[-1] += lines
    names = [stem if len(files) == 1 else f"{stem}_{number}" for number in range(1, len(files) + 1)]
    for name, lines in zip(names, files, strict=True):
        (out / f"{name}.rs").write_text("\n".join([f"//! {summary} Generated.", "", *lines, ""]), encoding="utf-8")
    return names


def member_blocks(checks: Checks, crate: str) -> list[str]:
    """Returns the checks of the items whose path is in this crate."""
    items = sorted((path, item) for item, path in checks.workspace.public_paths.items() if path.startswith(f"{crate}::"))
    return [block for path, item in items for block in checks.of_item(item, path)]


def write_new_items(out: Path, workspace: Workspace, previous: Workspace) -> list[str]:
    """Writes the checks of the paths and members that the previous release did not have. Returns the names of the modules."""
    held = Checks(previous)
    for crate in previous.exports:
        member_blocks(held, crate)
    held_paths = {export.path for exports in previous.exports.values() for export in exports}
    workspace.prefer_paths_of(previous)
    checks = Checks(workspace, frozenset(held.written))
    modules = []
    for crate, exports in workspace.exports.items():
        new = [export for export in exports if export.path not in held_paths]
        checks.counts["paths"] += len({export.path for export in new})
        modules += write_files(out, f"{crate}_paths", f"Imports each new public path of `{crate}`.", list(imports(new)))
        summary = f"Uses each new public member of `{crate}` with its types."
        modules += write_files(out, f"{crate}_members", summary, member_blocks(checks, crate))
    print(", ".join(f"{count} {name}" for name, count in checks.counts.items()))
    for member in checks.left_out:
        print(f"left out, because a user cannot name a type: {member}", file=sys.stderr)
    return modules


def write_shapes(out: Path, workspace: Workspace, earlier: list[Workspace]) -> list[str]:
    """Writes the patterns, the literals and the list of types. Returns the names of the modules."""
    types = shapes.types(workspace)
    closed = shapes.closed_types(workspace)
    transparent = shapes.transparent_types(workspace, earlier)
    patterns = {item: shapes.pattern(workspace, item, path) for path, item in transparent}
    of_closed = [pattern for item, pattern in patterns.items() if item in closed]
    of_growing = [pattern for item, pattern in patterns.items() if item not in closed]
    literals = [shapes.literal(workspace, item, path) for path, item in transparent if item.kind == "struct"]
    print(f"{len(types)} types: {len(of_closed)} closed patterns, {len(of_growing)} that may grow, {len(literals)} literals")

    # No pattern can hold a closed type that is `non_exhaustive`, so its row has its members.
    rows = [[path, *(shapes.members(workspace, item) if item in closed and item.is_non_exhaustive else [])] for path, item in types]
    (out / "types.txt").write_text("".join(f"{' '.join(row)}\n" for row in rows), encoding="utf-8")
    write_files(out, "growing_types", "Matches each type that may grow. The build script adds what the changelog lists.", of_growing)
    modules = write_files(out, "closed_types", "Matches each type that must gain no field and no variant.", of_closed)
    return modules + write_files(out, "literals", "Builds each struct that a release let its users build, from a base.", literals)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("out", type=Path)
    parser.add_argument("releases", nargs="+")
    parser.add_argument("--work", type=Path, default=REPOSITORY / "target" / "public_api", help="keeps the sources and their JSON")
    arguments = parser.parse_args()
    out: Path = arguments.out
    if out.exists() and not (out / "types.txt").exists():
        parser.error(f"{out} would be replaced, but this script has not written it")
    if len(arguments.releases) < 2:
        parser.error("name the earlier releases too")

    # The JSON has millions of objects and no garbage, and the collector would visit them again and again.
    gc.disable()
    *earlier, workspace = (Workspace(document(release, arguments.work.resolve())) for release in arguments.releases)
    shutil.rmtree(out, ignore_errors=True)
    out.mkdir(parents=True)
    modules = write_shapes(out, workspace, earlier)
    modules += write_files(out, "rustdoc_examples", "The examples that import a crate of `crates/`.", list(examples(workspace)))
    modules += write_new_items(out, workspace, earlier[-1])
    # One line for each member keeps the test short, and makes the compiler's message show the whole check.
    declarations = "".join(f"#[rustfmt::skip]\nmod {module};\n" for module in sorted(modules))
    (out / "mod.rs").write_text(MAIN.format(release=arguments.releases[-1], modules=declarations), encoding="utf-8")


if __name__ == "__main__":
    main()
