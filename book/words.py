"""Counts the words of each part of the manual. With `--pages`, it also lists each page.

Written words are those outside code fences and above the line that marks the generated rest of a page. Tables count.
"""

import re
import sys
from pathlib import Path

DOCS = Path(__file__).resolve().parent.parent / "docs"
MARKER = re.compile(r"^<!-- The test `[\w-]+` writes the rest of this page\. -->$", re.MULTILINE)
FENCE = re.compile(r"^ *(```+).*?^ *\1", re.MULTILINE | re.DOTALL)
LINK_TARGET = re.compile(r"\]\(([^)\s]+)\)")


def count(text: str) -> int:
    prose = LINK_TARGET.sub("]", FENCE.sub("", text))
    return sum(any(sign.isalnum() for sign in word) for word in prose.split())


def written_and_generated(page: str) -> tuple[int, int]:
    written, *generated = MARKER.split((DOCS / page).read_text(encoding="utf-8"), maxsplit=1)
    return count(written), count("".join(generated))


def parts() -> dict[str, list[str]]:
    """Returns the pages below each heading of the table of contents."""
    sections = re.split(r"^# ", (DOCS / "SUMMARY.md").read_text(encoding="utf-8"), flags=re.MULTILINE)[1:]
    titles = ["Introduction"] + [section.partition("\n")[0] for section in sections[1:]]
    return {title: LINK_TARGET.findall(section) for title, section in zip(titles, sections, strict=True)}


def row(label: str, pages: list[str]) -> str:
    counts = [written_and_generated(page) for page in pages]
    return f"{label:<40}{sum(written for written, _ in counts):>9,}{sum(generated for _, generated in counts):>11,}"


def report(with_pages: bool = False) -> str:
    rows = [f"{'words':<40}{'written':>9}{'generated':>11}"]
    everything = []
    for title, pages in parts().items():
        rows.append(row(title, pages))
        rows += [row(f"  {page}", [page]) for page in pages if with_pages]
        everything += pages
    return "\n".join([*rows, row("all", everything)])


if __name__ == "__main__":
    print(report(with_pages="--pages" in sys.argv[1:]))
