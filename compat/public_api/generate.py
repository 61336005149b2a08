#!/usr/bin/env python3
"""Writes a Rust test that compiles only while the public API of a release exists.

    generate.py CHECKOUT OUT PACKAGE...

CHECKOUT is a clone at the release, and OUT the folder of the test. The test imports each public path of the packages,
calls each function and method with the types of the release, reads each field, and asks for each implemented trait.
`cargo semver-checks` cannot do this job, because it does not follow re-exports between crates.
"""

import argparse
import shutil
import subprocess
import sys
import textwrap
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from itertools import groupby
from pathlib import Path

from rustdoc import Item, Json, Workspace, document
from syntax import Syntax, UnnameableError, parameter_names

# The tidy test allows 900 lines in a file.
FILE_LINES_MAX = 850
# A user can rely on these traits, although the compiler implements them.
AUTO_TRAITS = ("Send", "Sync")
# Stable Rust cannot name the first two, which come with a `derive`. A bound on `Drop` is of no use to a caller.
IGNORED_TRAITS = ("StructuralPartialEq", "TrivialClone", "Drop")

MAIN = """\
//! Compiles only while each public path, signature, field and trait implementation of release {release} exists.
//!
//! `compat/public_api/generate.py` has written this folder from that release. Do not edit it: restore what is missing.
//! The functions are never called, so the compiler checks their types and generates no code.

#![expect(unused_imports)]
#![allow(deprecated, clippy::all)]

{modules}
#[test]
fn the_public_api_of_the_release_compiles() {{}}
"""


def angled(words: list[str]) -> str:
    return f"<{', '.join(words)}>" if words else ""


def imports(workspace: Workspace, crate: str) -> Iterator[str]:
    """Yields `use` declarations for each public path of a crate."""
    for module, exports in groupby(workspace.exports[crate], key=lambda export: export.module):
        # A no-break space keeps `Name as _` on one line.
        names = ", ".join(dict.fromkeys(f"{export.name}\xa0as\xa0_" for export in exports))
        lines = textwrap.wrap(f"use {module}::{{{names}}};", 120, subsequent_indent="    ", break_long_words=False)
        yield "\n".join(lines).replace("\xa0", " ")


class Checks:
    """Writes one function for each public member. It compiles only if the member has the types of the release."""

    def __init__(self, workspace: Workspace) -> None:
        self.workspace = workspace
        self.counts: Counter[str] = Counter()
        self.left_out: list[str] = []

    def of_item(self, item: Item, path: str) -> Iterator[str]:
        """Yields a block with the checks of an item, so that the names of their functions are unique."""
        syntax = Syntax(self.workspace, item.crate)
        checks: list[str] = []
        if item.kind in ("function", "constant", "static"):
            checks += self.member(syntax, item, path, [], [])
        elif item.kind in ("struct", "enum"):
            checks += self.fields(item, path)
            checks += self.implementations(item, path)
        elif item.kind == "trait":
            checks += self.trait_members(item, path)
        if len(checks) == 1:
            yield f"const _: () = {{ {checks[0]} }};"
        elif checks:
            yield "\n".join(["const _: () = {", *(f"    {check}" for check in checks), "};"])

    @staticmethod
    def function(name: str, parameters: list[str], predicates: list[str], inputs: list[str], body: str) -> str:
        lifetimes_first = sorted(parameters, key=lambda parameter: not parameter.startswith("'"))
        where = f" where {', '.join(predicates)}" if predicates else ""
        return f"fn _{name.lower()}{angled(lifetimes_first)}({', '.join(inputs)}){where} {{ {body} }}"

    @staticmethod
    def annotation(syntax: Syntax, node: Json) -> str:
        """Returns a type for a `let`, or `_` where Rust has no way to write it."""
        try:
            written = syntax.type(node) if node else "()"
        except UnnameableError:
            return "_"
        return "_" if "impl " in written or written == "!" else written

    def member(self, syntax: Syntax, item: Item, path: str, parameters: list[str], predicates: list[str]) -> list[str]:
        """Returns the check of a function or a constant. The generics are those of its `impl` block or trait."""
        if item.kind != "function":
            self.counts["constants"] += 1
            body = f"let _: &{self.annotation(syntax, item.inner['type'])} = &{path};"
            return [self.function(f"constant_{item.name}", parameters, predicates, [], body)]
        generics = item.inner["generics"]
        signature = item.inner["sig"]
        explicit = parameter_names(generics, with_lifetimes=False)
        try:
            inputs = [f"a{at}: {syntax.type(node)}" for at, (_, node) in enumerate(signature["inputs"])]
            parameters = parameters + syntax.parameters(generics)
            predicates = predicates + syntax.predicates(generics)
        except UnnameableError as error:
            if any("lifetime" not in parameter["kind"] for parameter in generics["params"]):
                self.left_out.append(f"{path} ({error})")
                return []
            self.counts["functions without their signature"] += 1
            return [self.function(item.name, parameters, predicates, [], f"let _ = {path};")]
        self.counts["functions"] += 1
        arguments = ", ".join(f"a{at}" for at in range(len(inputs)))
        call = f"{path}{'::' if explicit else ''}{angled(explicit)}({arguments})"
        body = f"let _: {self.annotation(syntax, signature['output'])} = {call};"
        # The lifetimes of a type have implied bounds, which a function gets only from the types of its arguments.
        if syntax.self_type.count("'") > 1 and not any(syntax.self_type in written for written in inputs):
            inputs.append(f"_: &{syntax.self_type}")
        return [self.function(item.name, parameters, predicates, inputs, body)]

    def public_fields(self, owner: Item) -> list[Item]:
        """Returns the public fields of a struct or a variant."""
        shape = owner.inner["kind"]
        if isinstance(shape, str):
            return []
        inner = next(iter(shape.values()))
        fields = self.workspace.children(owner, inner if isinstance(inner, list) else inner["fields"])
        return [field for field in fields if field.is_public or owner.kind == "variant"]

    def fields(self, item: Item, path: str) -> Iterator[str]:
        generics = item.inner["generics"]
        self_type = path + angled(parameter_names(generics, with_lifetimes=True))
        syntax = Syntax(self.workspace, item.crate, self_type)
        owners = self.workspace.children(item, item.inner["variants"]) if item.kind == "enum" else [item]
        for owner in owners:
            fields = self.public_fields(owner)
            if not fields:
                continue
            self.counts["fields"] += len(fields)
            types = [self.annotation(syntax, field.inner) for field in fields]
            types = [f"&({written})" if written.startswith("dyn ") else f"&{written}" for written in types]
            if owner.kind == "variant":
                bindings = ", ".join(f"{field.name}: f{at}" for at, field in enumerate(fields))
                reads = " ".join(f"let _: {written} = f{at};" for at, written in enumerate(types))
                body = f"if let Some({path}::{owner.name} {{ {bindings}, .. }}) = Some(v) {{ {reads} }}"
            else:
                body = " ".join(f"let _: {written} = &v.{field.name};" for field, written in zip(fields, types, strict=True))
            parameters = syntax.parameters(generics)
            predicates = syntax.predicates(generics)
            yield self.function(f"fields_of_{owner.name}", parameters, predicates, [f"v: &{self_type}"], body)

    def implementations(self, item: Item, path: str) -> Iterator[str]:
        """Yields the checks of inherent members, and of the traits that a type without generics implements."""
        traits: list[str] = []
        seen: set[str] = set()
        for block in self.workspace.children(item, item.inner["impls"]):
            if block.inner["blanket_impl"] or block.inner["is_negative"]:
                continue
            if block.inner["trait"]:
                with suppress(UnnameableError):
                    traits += self.implemented_trait(block, path)
                continue
            members = [member for member in self.workspace.children(block, block.inner["items"]) if member.is_public]
            if not members:
                continue
            syntax, parameters, predicates = self.header(item, block, path)
            for member in members:
                for check in self.member(syntax, member, f"<{syntax.self_type}>::{member.name}", parameters, predicates):
                    # Blocks for different type arguments can have members with the same name.
                    yield f"const _: () = {{ {check} }};" if member.name in seen else check
                    seen.add(member.name)
        if traits:
            self.counts["trait implementations"] += len(traits)
            yield f"fn _implemented_traits() where {path}: {' + '.join(sorted(traits))} {{}}"

    def header(self, item: Item, block: Item, path: str) -> tuple[Syntax, list[str], list[str]]:
        """Returns the syntax, the generic parameters and the `where` clause for the members of an `impl` block."""
        generics = block.inner["generics"]
        try:
            syntax = Syntax(self.workspace, item.crate, Syntax(self.workspace, item.crate).type(block.inner["for"]))
            return syntax, syntax.parameters(generics), syntax.predicates(generics)
        except UnnameableError:
            # The block has a private bound, as in `impl<G: Private> Cluster<G>`. A user has the type with its defaults.
            lifetimes = [name for name in parameter_names(item.inner["generics"], with_lifetimes=True) if name[0] == "'"]
            hidden = frozenset(parameter_names(generics, with_lifetimes=False))
            declared = [name for name in parameter_names(generics, with_lifetimes=True) if name not in hidden]
            return Syntax(self.workspace, item.crate, path + angled(lifetimes), hidden), declared, []

    def implemented_trait(self, block: Item, path: str) -> list[str]:
        syntax = Syntax(self.workspace, block.crate, path)
        name = self.workspace.definition_path(block.crate, block.inner["trait"]["id"])[-1]
        if name in IGNORED_TRAITS or (block.inner["is_synthetic"] and name not in AUTO_TRAITS):
            return []
        parameters = block.inner["generics"]["params"]
        if syntax.type(block.inner["for"]) != path or any("lifetime" not in parameter["kind"] for parameter in parameters):
            return []
        written = syntax.path(block.inner["trait"])
        # A `where` clause cannot leave out a lifetime.
        if "'_" in written or "&" in written.replace("&'", ""):
            return []
        return [syntax.binder(parameters) + written]

    def trait_members(self, item: Item, path: str) -> Iterator[str]:
        generics = item.inner["generics"]
        trait = path + angled(parameter_names(generics, with_lifetimes=True))
        syntax = Syntax(self.workspace, item.crate, "This")
        parameters = [f"This: {trait}", *syntax.parameters(generics)]
        predicates = syntax.predicates(generics)
        for member in self.workspace.children(item, item.inner["items"]):
            member_path = f"<This as {trait}>::{member.name}"
            if member.kind != "assoc_type":
                yield from self.member(syntax, member, member_path, parameters, predicates)
            elif not member.inner["generics"]["params"]:
                yield self.function(f"type_{member.name}", parameters, predicates, [f"_: &{member_path}"], "")


def write_files(out: Path, stem: str, summary: str, blocks: list[str]) -> list[str]:
    """Writes the blocks into as many files as the limit of lines requires. Returns the names of the modules."""
    files: list[list[str]] = [[]]
    for block in blocks:
        lines = block.splitlines()
        if len(files[-1]) + len(lines) > FILE_LINES_MAX:
            files.append([])
        files[-1] += lines
    names = [stem if len(files) == 1 else f"{stem}_{number}" for number in range(1, len(files) + 1)]
    for name, lines in zip(names, files, strict=True):
        (out / f"{name}.rs").write_text("\n".join([f"//! {summary} Generated.", "", *lines, ""]), encoding="utf-8")
    return names


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("checkout", type=Path)
    parser.add_argument("out", type=Path)
    parser.add_argument("packages", nargs="+")
    arguments = parser.parse_args()
    checkout: Path = arguments.checkout.resolve()
    out: Path = arguments.out
    if out.exists() and not (out / "main.rs").exists():
        parser.error(f"{out} would be replaced, but it is not a generated test")

    release = subprocess.check_output(["git", "rev-parse", "--short=8", "HEAD"], cwd=checkout, text=True).strip()
    workspace = Workspace(document(checkout, arguments.packages))
    checks = Checks(workspace)
    shutil.rmtree(out, ignore_errors=True)
    out.mkdir(parents=True)
    modules = []
    for crate, exports in workspace.exports.items():
        checks.counts["paths"] += len({(export.module, export.name) for export in exports})
        modules += write_files(out, f"{crate}_paths", f"Imports each public path of `{crate}`.", list(imports(workspace, crate)))
        items = sorted((entry for entry in workspace.public_paths.items() if entry[0].crate == crate), key=lambda entry: entry[1])
        blocks = [block for item, path in items for block in checks.of_item(item, path)]
        modules += write_files(out, f"{crate}_members", f"Uses each public member of `{crate}` with its types.", blocks)
    # One line for each member keeps the test short, and makes the compiler's message show the whole check.
    declarations = "".join(f"#[rustfmt::skip]\nmod {module};\n" for module in sorted(modules))
    (out / "main.rs").write_text(MAIN.format(release=release, modules=declarations), encoding="utf-8")

    print(", ".join(f"{count} {name}" for name, count in checks.counts.items()))
    for member in checks.left_out:
        print(f"left out, because a user cannot name a type: {member}", file=sys.stderr)


if __name__ == "__main__":
    main()
