"""Reads the JSON that rustdoc writes for several crates, and finds each public path across their re-exports."""

import json
import os
import shutil
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

# The format is unstable, and has no types for Python. This version is that of Rust 1.95.
FORMAT_VERSION = 57
Json = Any
# The libraries at the top of the repository. Their paths are promised, and those of `crates/` are not.
TOP_CRATES = ("sim_core", "models", "checker", "scenarios", "autopsy", "wire", "real", "page", "kafka_sim_test")
REPOSITORY = Path(__file__).resolve().parent.parent.parent


@dataclass(frozen=True)
class Item:
    """An item in the crate that defines it."""

    crate: str
    id: int
    json: Json = field(compare=False, repr=False)

    @property
    def name(self) -> str:
        return str(self.json["name"])

    @property
    def kind(self) -> str:
        return str(next(iter(self.json["inner"])))

    @property
    def inner(self) -> Json:
        return self.json["inner"][self.kind]

    @property
    def is_public(self) -> bool:
        return bool(self.json["visibility"] == "public")

    @property
    def is_non_exhaustive(self) -> bool:
        return "non_exhaustive" in self.json["attrs"]


@dataclass(frozen=True)
class Export:
    """A name in a module. `item` is None if a dependency defines it."""

    module: str
    name: str
    item: Item | None

    @property
    def path(self) -> str:
        return f"{self.module}::{self.name}"


def document(release: str, work: Path) -> list[Path]:
    """Returns the JSON file of each library of a release. Runs rustdoc on its source, unless `work` has the files already."""
    kept = work / "json" / release
    if not kept.exists():
        source = work / release
        source.mkdir(parents=True, exist_ok=True)
        archive = subprocess.check_output(["git", "archive", release], cwd=REPOSITORY)
        # With the times of the commit, Cargo would take the crates of the release before for up to date.
        subprocess.run(["tar", "-xm"], cwd=source, input=archive, check=True)
        packages = [name.replace("_", "-") for name in TOP_CRATES if (source / name.replace("_", "-")).is_dir()]
        packages += [f"sim-{folder.name}" for folder in source.glob("crates/*")]
        # Private items are needed to follow a re-export out of a private module.
        flags = "-Z unstable-options --output-format json --document-hidden-items --document-private-items --cap-lints allow"
        environment = {**os.environ, "RUSTC_BOOTSTRAP": "1", "RUSTDOCFLAGS": flags, "CARGO_TARGET_DIR": str(work / "target")}
        command = ["cargo", "doc", "--locked", "--no-deps", "--lib", "--all-features"]
        subprocess.run(command + [f"--package={package}" for package in packages], cwd=source, env=environment, check=True)
        kept.parent.mkdir(exist_ok=True)
        shutil.move(work / "target" / "doc", kept)
    return sorted(kept.glob("*.json"))


def definition_key(summary: Json) -> tuple[str, ...]:
    """Identifies an item across crates, each of which has its own number for it."""
    return (summary["kind"], *summary["path"])


class Workspace:
    """The library crates of one release."""

    def __init__(self, files: list[Path]) -> None:
        self.crates: dict[str, Json] = {file.stem: json.loads(file.read_text(encoding="utf-8")) for file in files}
        self.definitions: dict[tuple[str, ...], Item] = {}
        for name, crate in self.crates.items():
            if crate["format_version"] != FORMAT_VERSION:
                raise SystemExit(f"{name}.json has format {crate['format_version']}, not {FORMAT_VERSION}")
            for number, summary in crate["paths"].items():
                if summary["crate_id"] == 0 and number in crate["index"]:
                    self.definitions[definition_key(summary)] = self.item(name, int(number))
        self.exports = {name: list(self.walk(name, self.root(name), ())) for name in TOP_CRATES if name in self.crates}
        self.items = {export.path: export.item for exports in self.exports.values() for export in exports if export.item}
        self.public_paths = self.shortest_paths()

    def root(self, crate: str) -> Item:
        return self.item(crate, self.crates[crate]["root"])

    def item(self, crate: str, number: int) -> Item:
        return Item(crate, number, self.crates[crate]["index"][str(number)])

    def children(self, parent: Item, numbers: list[int]) -> list[Item]:
        return [self.item(parent.crate, number) for number in numbers]

    def fields(self, owner: Item) -> list[Item]:
        """Returns all fields of a struct or a variant."""
        shape = owner.inner["kind"]
        if isinstance(shape, str):
            return []
        inner = next(iter(shape.values()))
        return self.children(owner, inner if isinstance(inner, list) else inner["fields"])

    def item_at(self, path: str) -> Item | None:
        """Returns the item with a public path. For a type alias, that is the type behind it, as after a type is renamed."""
        item = self.items.get(path)
        while item and item.kind == "type_alias" and (target := item.inner["type"].get("resolved_path")):
            item = self.resolve(item.crate, target["id"])
        return item

    def definition_path(self, crate: str, number: int) -> list[str]:
        return list(self.crates[crate]["paths"][str(number)]["path"])

    def resolve(self, crate: str, number: int | None) -> Item | None:
        """Returns the item that a crate refers to, or None if it is not from this workspace."""
        local = self.crates[crate]["index"].get(str(number))
        if local is not None and local["crate_id"] == 0:
            return self.item(crate, local["id"])
        summary = self.crates[crate]["paths"].get(str(number))
        if summary is None or summary["path"][0] not in self.crates:
            return None
        return self.definitions[definition_key(summary)]

    def names(self, parent: Item) -> list[tuple[str, Item | None]]:
        """Returns the public names of a module, or the variants of an enum."""
        if parent.kind == "enum":
            return [(variant.name, variant) for variant in self.children(parent, parent.inner["variants"])]
        explicit: list[tuple[str, Item | None]] = []
        from_globs: list[tuple[str, Item | None]] = []
        for child in self.children(parent, parent.inner["items"]):
            if not child.is_public or child.kind == "impl":
                continue
            if child.kind == "extern_crate":
                crate = child.inner["name"]
                explicit.append((child.name, self.root(crate) if crate in self.crates else None))
            elif child.kind != "use":
                explicit.append((child.name, child))
            elif not child.inner["is_glob"]:
                explicit.append((child.inner["name"], self.resolve(child.crate, child.inner["id"])))
            elif source := self.resolve(child.crate, child.inner["id"]):
                from_globs += self.names(source)
            elif child.inner["source"] != "proptest::prelude":
                raise SystemExit(f"cannot list `pub use {child.inner['source']}::*`, which is not from this workspace")
        # `pub use Trait as _` has no name to import.
        taken = {name for name, _ in explicit}
        found = explicit + [(name, item) for name, item in from_globs if name not in taken]
        return sorted(((name, item) for name, item in found if name != "_"), key=lambda entry: entry[0])

    def walk(self, path: str, parent: Item, ancestors: tuple[Item, ...]) -> Iterator[Export]:
        """Yields each public name below a module or an enum."""
        # A module can re-export one of its ancestors, which gives paths without end.
        if parent in ancestors:
            return
        names = self.names(parent)
        for name, item in names:
            yield Export(path, name, item)
        for name, item in names:
            if item is not None and item.kind in ("module", "enum"):
                yield from self.walk(f"{path}::{name}", item, (*ancestors, parent))

    def shortest_paths(self) -> dict[Item, str]:
        """Returns one path for each public item: the shortest, in the crate that defines it if that one is at the top."""
        paths: dict[Item, str] = {}
        for path, item in sorted(self.items.items(), key=lambda entry: entry[0].count("::")):
            if item.crate not in TOP_CRATES or path.startswith(f"{item.crate}::"):
                paths.setdefault(item, path)
        return paths

    def prefer_paths_of(self, previous: "Workspace") -> None:
        """Gives each item its path of the previous release, so that an unchanged member gets the same check in both."""
        for earlier, path in previous.public_paths.items():
            item = self.items[path] if earlier.kind == "type_alias" else self.item_at(path)
            if item:
                self.public_paths[item] = path

    def documented_paths(self) -> dict[Item, str]:
        """Returns the path that a reader knows for each public item. It has the item's own name and module, not an older alias."""

        def rank(entry: tuple[str, Item]) -> tuple[bool, bool, int, int]:
            path, item = entry
            crate, *rest = path.split("::")
            defined = self.crates[item.crate]["paths"].get(str(item.id), {"path": []})["path"]
            is_foreign = item.crate in TOP_CRATES and crate != item.crate
            return (rest[-1] != item.name, is_foreign, sum(name not in defined for name in rest), len(rest))

        paths: dict[Item, str] = {}
        for path, item in sorted(self.items.items(), key=rank):
            paths.setdefault(item, path)
        return paths
