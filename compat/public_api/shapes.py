"""Writes the checks that notice a new field or variant: exhaustive patterns, and struct literals with `..base`."""

from rustdoc import Item, Workspace
from syntax import Syntax, angled, function, parameter_names

# The types that the examples of docs/library.md build or match on, without those that the page allows to grow.
LIBRARY_PAGE = (
    "checker::engine::BfsOptions",
    "checker::explore::Plan",
    "checker::explore::SamplerKind",
    "kafka_sim_test::prelude::Acks",
    "scenarios::arbitrary::Size",
    "scenarios::player::Options",
    "scenarios::player::Show",
    "scenarios::player::Table",
    "scenarios::player::Until",
    "scenarios::scenario::schema::Client",
    "scenarios::scenario::schema::Control",
    "scenarios::scenario::schema::Topic",
)
# The types of this crate are closed unless they are `non_exhaustive`, and so is each type with one of these endings.
CLOSED_CRATE = "kafka_sim_test"
CLOSED_ENDINGS = ("Verdict", "Outcome")


def types(workspace: Workspace) -> list[tuple[str, Item]]:
    """Returns each public struct and enum with its documented path, in order."""
    return sorted((path, item) for item, path in workspace.documented_paths().items() if item.kind in ("struct", "enum"))


def closed_types(workspace: Workspace) -> set[Item]:
    """Returns the types that gain no field and no variant."""
    results = {item for _, item in types(workspace) if item.name.endswith(CLOSED_ENDINGS)}
    of_scripts = {item for _, item in types(workspace) if item.crate == CLOSED_CRATE and not item.is_non_exhaustive}
    return results | of_scripts | {workspace.items[path] for path in LIBRARY_PAGE}


def is_transparent(workspace: Workspace, item: Item) -> bool:
    """Returns true if a user can name all that a type has: in a pattern without `..` or `_`, or in a struct literal."""
    if item.kind not in ("struct", "enum") or item.is_non_exhaustive:
        return False
    return item.kind == "enum" or all(field.is_public for field in workspace.fields(item))


def members(workspace: Workspace, item: Item) -> list[str]:
    """Returns the names of the fields of a struct, or of the variants of an enum."""
    children = workspace.children(item, item.inner["variants"]) if item.kind == "enum" else workspace.fields(item)
    return [child.name for child in children]


def check(workspace: Workspace, item: Item, path: str, argument: str, body: str) -> str:
    """Returns a function with all generics of the type. `argument` is what stands before the type, such as `v: &`."""
    generics = item.inner["generics"]
    self_type = path + angled(parameter_names(generics, with_lifetimes=True))
    syntax = Syntax(workspace, item.crate, self_type)
    written = function("check", syntax.parameters(generics), syntax.predicates(generics), [argument + self_type], body)
    return f"const _: () = {{ {written} }};"


def pattern(workspace: Workspace, item: Item, path: str) -> str:
    """Returns an exhaustive `match`. Each alternative begins with `| PATH {`, which is where a build script adds to it."""
    owners = [(path, item)]
    if item.kind == "enum":
        owners = [(f"{path}::{variant.name}", variant) for variant in workspace.children(item, item.inner["variants"])]
    alternatives = []
    for place, owner in owners:
        fields = [f"{field.name}: _" for field in workspace.fields(owner)] + [".."] * owner.is_non_exhaustive
        alternatives.append(f"| {place} {{ {', '.join(fields)} }}" if fields else f"| {place} {{}}")
    body = f"match v {{ {' '.join(alternatives)} => {{}} }}" if alternatives else "match *v {}"
    return check(workspace, item, path, "v: &", body)


def literal(workspace: Workspace, item: Item, path: str) -> str:
    """Returns a literal that takes each field from a base, as `..Default::default()` does. One private field breaks it."""
    return check(workspace, item, path, "_base: ", f"let _ = {path} {{ .._base }};")


def transparent_types(workspace: Workspace, earlier: list[Workspace]) -> list[tuple[str, Item]]:
    """Returns the types that are transparent in this release, and the structs that were so in an earlier one."""
    once_buildable = {
        workspace.item_at(path)
        for release in earlier
        for path, item in release.items.items()
        if item.kind == "struct" and is_transparent(release, item)
    }
    return [(path, item) for path, item in types(workspace) if is_transparent(workspace, item) or item in once_buildable]
