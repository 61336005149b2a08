"""Writes the types, bounds and generics of rustdoc's JSON as Rust, with paths that a user of the crates can write."""

from dataclasses import dataclass

from rustdoc import Json, Workspace

# The dependencies whose types appear in public signatures. The crate with the generated test depends on them.
DEPENDENCIES = {
    "serde_core": "serde",
    "serde": "serde",
}
# rustdoc names the module that defines an item, which is often private. These modules are public, and nested.
NESTED_MODULES = ("sync::atomic", "sync::mpsc", "de", "ser")


class UnnameableError(Exception):
    """A user cannot write this type, because it is private or comes from another dependency."""


@dataclass(frozen=True)
class Syntax:
    """Writes what one crate declares. `self_type` replaces `Self`, and `hidden` has the parameters that are not declared."""

    workspace: Workspace
    crate: str
    self_type: str = "Self"
    hidden: frozenset[str] = frozenset()

    def type(self, node: Json) -> str:
        if node == "infer":
            return "_"
        kind, inner = next(iter(node.items()))
        match kind:
            case "resolved_path":
                return self.path(inner)
            case "generic" if inner not in self.hidden:
                return self.self_type if inner == "Self" else str(inner)
            case "primitive":
                return "!" if inner == "never" else str(inner)
            case "tuple":
                return f"({self.types(inner)}{',' if len(inner) == 1 else ''})"
            case "slice":
                return f"[{self.type(inner)}]"
            case "array":
                return f"[{self.type(inner['type'])}; {inner['len']}]"
            case "borrowed_ref":
                return self.reference(inner)
            case "impl_trait":
                return f"impl {self.bounds(inner)}"
            case "dyn_trait":
                traits = [self.binder(entry["generic_params"]) + self.path(entry["trait"]) for entry in inner["traits"]]
                return "dyn " + " + ".join(traits + ([inner["lifetime"]] if inner["lifetime"] else []))
            case "function_pointer":
                inputs = self.types([parameter for _, parameter in inner["sig"]["inputs"]])
                return f"{self.binder(inner['generic_params'])}fn({inputs}){self.arrow(inner['sig']['output'])}"
            case "qualified_path":
                return self.associated_type(inner)
        raise UnnameableError(kind)

    def types(self, nodes: list[Json]) -> str:
        return ", ".join(self.type(node) for node in nodes)

    def arrow(self, output: Json) -> str:
        return f" -> {self.type(output)}" if output else ""

    def reference(self, node: Json) -> str:
        target = self.type(node["type"])
        if target.startswith(("dyn ", "impl ")) and " + " in target:
            target = f"({target})"
        lifetime = f"{node['lifetime']} " if node["lifetime"] else ""
        return f"&{lifetime}{'mut ' if node['is_mutable'] else ''}{target}"

    def associated_type(self, node: Json) -> str:
        owner = self.type(node["self_type"])
        # The trait has no path where the source has the short form `T::Item`.
        if node["trait"] and node["trait"]["path"]:
            owner = f"<{owner} as {self.path(node['trait'])}>"
        return f"{owner}::{node['name']}{self.arguments(node['args'])}"

    def path(self, node: Json) -> str:
        item = self.workspace.resolve(self.crate, node["id"])
        if item is None:
            return self.foreign_path(node["id"]) + self.arguments(node["args"])
        if item in self.workspace.public_paths:
            return self.workspace.public_paths[item] + self.arguments(node["args"])
        if item.kind == "type_alias" and not item.inner["generics"]["params"]:
            return Syntax(self.workspace, item.crate).type(item.inner["type"])
        raise UnnameableError(item.name)

    def foreign_path(self, number: int) -> str:
        crate, *modules, name = self.workspace.definition_path(self.crate, number)
        nested = [module for module in NESTED_MODULES if f"{'::'.join(modules)}::".startswith(f"{module}::")]
        if crate in ("core", "alloc", "std"):
            if modules[0] in ("option", "vec", "string", "boxed", "result") and name.lower()[:3] == modules[0][:3]:
                return name
            return f"std::{nested[0] if nested else modules[0]}::{name}"
        if crate == "proptest":
            return f"proptest::{modules[0]}::{name}"
        if crate in DEPENDENCIES:
            return "::".join([DEPENDENCIES[crate], *nested, name])
        raise UnnameableError(f"{crate}::{name}")

    def arguments(self, node: Json) -> str:
        if not node:
            return ""
        if "parenthesized" in node:
            return f"({self.types(node['parenthesized']['inputs'])}){self.arrow(node['parenthesized']['output'])}"
        words = [self.argument(argument) for argument in node["angle_bracketed"]["args"]]
        for constraint in node["angle_bracketed"]["constraints"]:
            binding = constraint["binding"]
            if "equality" in binding:
                words.append(f"{constraint['name']} = {self.type(binding['equality']['type'])}")
            else:
                words.append(f"{constraint['name']}: {self.bounds(binding['constraint'])}")
        return f"<{', '.join(words)}>" if words else ""

    def argument(self, node: Json) -> str:
        if "lifetime" in node:
            return str(node["lifetime"])
        if "const" in node:
            return str(node["const"]["expr"])
        return self.type(node["type"])

    def binder(self, parameters: list[Json]) -> str:
        return f"for<{', '.join(parameter['name'] for parameter in parameters)}> " if parameters else ""

    def bounds(self, nodes: list[Json]) -> str:
        words = []
        for node in nodes:
            if "outlives" in node:
                words.append(node["outlives"])
            elif bound := node.get("trait_bound"):
                maybe = "?" if bound["modifier"] == "maybe" else ""
                words.append(self.binder(bound["generic_params"]) + maybe + self.path(bound["trait"]))
        return " + ".join(words)

    def parameters(self, generics: Json) -> list[str]:
        """Returns the generic parameters with their bounds, without those that stand for `impl Trait`."""
        declared = []
        for parameter in generics["params"]:
            kind, inner = next(iter(parameter["kind"].items()))
            if kind == "const":
                declared.append(f"const {parameter['name']}: {self.type(inner['type'])}")
            elif not inner.get("is_synthetic"):
                bounds = " + ".join(inner["outlives"]) if kind == "lifetime" else self.bounds(inner["bounds"])
                declared.append(f"{parameter['name']}: {bounds}" if bounds else parameter["name"])
        return declared

    def predicates(self, generics: Json) -> list[str]:
        """Returns the parts of the `where` clause."""
        words = []
        for node in generics["where_predicates"]:
            if bound := node.get("bound_predicate"):
                subject = self.binder(bound["generic_params"]) + self.type(bound["type"])
                words.append(f"{subject}: {self.bounds(bound['bounds'])}")
            elif outlives := node.get("lifetime_predicate"):
                words.append(f"{outlives['lifetime']}: {' + '.join(outlives['outlives'])}")
        return words


def parameter_names(generics: Json, *, with_lifetimes: bool) -> list[str]:
    """Returns the names of the generic parameters that a caller can pass."""
    return [
        parameter["name"]
        for parameter in generics["params"]
        if (with_lifetimes if "lifetime" in parameter["kind"] else not parameter["kind"].get("type", {}).get("is_synthetic"))
    ]


def angled(words: list[str]) -> str:
    return f"<{', '.join(words)}>" if words else ""


def function(name: str, parameters: list[str], predicates: list[str], inputs: list[str], body: str) -> str:
    """Returns a function in one line. Nothing calls it, so the compiler checks its types and generates no code."""
    lifetimes_first = sorted(parameters, key=lambda parameter: not parameter.startswith("'"))
    where = f" where {', '.join(predicates)}" if predicates else ""
    return f"fn _{name.lower()}{angled(lifetimes_first)}({', '.join(inputs)}){where} {{ {body} }}"
