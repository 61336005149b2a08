"""Copies the rustdoc examples that import a crate of `crates/`, because no other check holds those paths."""

import re
from collections.abc import Iterator

from rustdoc import TOP_CRATES, Workspace

FENCED = re.compile(r"^```(.*)\n((?:.*\n)*?)```$", re.MULTILINE)
RUST = ("", "rust", "no_run")


def examples(workspace: Workspace) -> Iterator[str]:
    """Yields each example in a closure, which may end with a `Result` as an example may."""
    internal = [crate for crate in workspace.crates if crate not in TOP_CRATES]
    for crate, json in workspace.crates.items():
        documents = sorted({item["docs"] for item in json["index"].values() if item["crate_id"] == 0 and item["docs"]})
        for language, code in (block for text in documents for block in FENCED.findall(text)):
            if language in RUST and any(re.search(rf"\b{name}::", code) for name in internal):
                # rustdoc compiles the lines that begin with `#`, and does not show them.
                lines = [f"    {re.sub('^ *#( |$)', '', line)}".rstrip() for line in code.splitlines()]
                yield "\n".join([f"// From `{crate}`.", "const _: () = { fn _example() { let _ = || {", *lines, "}; } };"])
