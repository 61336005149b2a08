"""Writes the checks of public paths and members: imports, calls with the released types, reads of fields, and traits."""

import textwrap
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from itertools import groupby

from rustdoc import Export, Item, Json, Workspace
from syntax import Syntax, UnnameableError, angled, function, parameter_names

# A user can rely on these traits, although the compiler implements them.
AUTO_TRAITS = ("Send", "Sync")
# Stable Rust cannot name the first two, which come with a `derive`. A bound on `Drop` is of no use to a caller.
IGNORED_TRAITS = ("StructuralPartialEq", "TrivialClone", "Drop")


def imports(exports: list[Export]) -> Iterator[str]:
    """Yields `use` declarations for these public paths."""
    for module, siblings in groupby(exports, key=lambda export: export.module):
        # A no-break space keeps `Name as _` on one line.
        names = ", ".join(dict.fromkeys(f"{export.name}\xa0as\xa0_" for export in siblings))
        lines = textwrap.wrap(f"use {module}::{{{names}}};", 120, subsequent_indent="    ", break_long_words=False)
        yield "\n".join(lines).replace("\xa0", " ")


class Checks:
    """Writes one function for each public member. It compiles only if the member has the types of the release."""

    def __init__(self, workspace: Workspace, held: frozenset[str] = frozenset()) -> None:
        """`held` is `written` of the previous release, whose checks are not repeated."""
        self.workspace = workspace
        self.held = held
        self.written: set[str] = set()
        self.counts: Counter[str] = Counter()
        self.left_out: list[str] = []

    def is_new(self, kind: str, check: str) -> bool:
        """Returns true, and counts the check, unless the test of the previous release has it."""
        self.written.add(check)
        if check in self.held:
            return False
        self.counts[kind] += 1
        return True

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
            body = f"let _: &{self.annotation(syntax, item.inner['type'])} = &{path};"
            check = function(f"constant_{item.name}", parameters, predicates, [], body)
            return [check] if self.is_new("constants", check) else []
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
            check = function(item.name, parameters, predicates, [], f"let _ = {path};")
            return [check] if self.is_new("functions without their signature", check) else []
        arguments = ", ".join(f"a{at}" for at in range(len(inputs)))
        call = f"{path}{'::' if explicit else ''}{angled(explicit)}({arguments})"
        body = f"let _: {self.annotation(syntax, signature['output'])} = {call};"
        # The lifetimes of a type have implied bounds, which a function gets only from the types of its arguments.
        if syntax.self_type.count("'") > 1 and not any(syntax.self_type in written for written in inputs):
            inputs.append(f"_: &{syntax.self_type}")
        check = function(item.name, parameters, predicates, inputs, body)
        return [check] if self.is_new("functions", check) else []

    def fields(self, item: Item, path: str) -> Iterator[str]:
        generics = item.inner["generics"]
        self_type = path + angled(parameter_names(generics, with_lifetimes=True))
        syntax = Syntax(self.workspace, item.crate, self_type)
        owners = self.workspace.children(item, item.inner["variants"]) if item.kind == "enum" else [item]
        for owner in owners:
            place = f"{path}::{owner.name}" if owner.kind == "variant" else path
            fields = [field for field in self.workspace.fields(owner) if field.is_public or owner.kind == "variant"]
            fields = [field for field in fields if self.is_new("fields", f"{place}.{field.name}: {self.annotation(syntax, field.inner)}")]
            if not fields:
                continue
            types = [self.annotation(syntax, field.inner) for field in fields]
            types = [f"&({written})" if written.startswith("dyn ") else f"&{written}" for written in types]
            if owner.kind == "variant":
                bindings = ", ".join(f"{field.name}: f{at}" for at, field in enumerate(fields))
                reads = " ".join(f"let _: {written} = f{at};" for at, written in enumerate(types))
                body = f"if let Some({place} {{ {bindings}, .. }}) = Some(v) {{ {reads} }}"
            else:
                body = " ".join(f"let _: {written} = &v.{field.name};" for field, written in zip(fields, types, strict=True))
            parameters = syntax.parameters(generics)
            predicates = syntax.predicates(generics)
            yield function(f"fields_of_{owner.name}", parameters, predicates, [f"v: &{self_type}"], body)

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
        traits = [trait for trait in traits if self.is_new("trait implementations", f"{path}: {trait}")]
        if traits:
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
                check = function(f"type_{member.name}", parameters, predicates, [f"_: &{member_path}"], "")
                if self.is_new("associated types", check):
                    yield check
