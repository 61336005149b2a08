"""Assembles the project's site: the web UI is its front page, and the manual is below `manual/`. Each links to the other.

    publish.py PAGE BOOK SITE

PAGE is the file of `sim page`, BOOK the folder that mdBook has built, and SITE a new folder.
"""

import os
import re
import shutil
import sys
from pathlib import Path

# The links are added here, because a page or a book that is opened alone has nothing to link to.
PAGE_ANCHOR = "<title>"
# The page draws its links to the manual if it finds this element.
PAGE_LINK = '<link rel="help" href="manual/index.html">\n'
BOOK_ANCHOR = '<div class="right-buttons">'
# In the repository, a link whose text is an address of the web UI can only lead to the manual's page about that UI.
ADDRESS_LINK = re.compile(r'<a href="(?:\.\./)*page\.html[^"]*">(<code>(#(?:bug|lab|lesson)=[^<"]+)</code>)')


def main() -> int:
    if len(sys.argv) != 4:
        print(__doc__, file=sys.stderr)
        return 2
    page, book, site = (Path(argument) for argument in sys.argv[1:])
    front_page = page.read_text(encoding="utf-8")
    if PAGE_ANCHOR not in front_page:
        sys.exit(f"{page} has no {PAGE_ANCHOR} to put the link before")
    if BOOK_ANCHOR not in (book / "index.html").read_text(encoding="utf-8"):
        sys.exit(f"{book}/index.html has no {BOOK_ANCHOR} to put the link into")
    if site.exists():
        sys.exit(f"{site} exists already")
    shutil.copytree(book, site / "manual")
    (site / "index.html").write_text(front_page.replace(PAGE_ANCHOR, PAGE_LINK + PAGE_ANCHOR, 1), encoding="utf-8")
    for file in (site / "manual").rglob("*.html"):
        target = Path(os.path.relpath(site / "index.html", file.parent)).as_posix()
        link = f'<a href="{target}" style="line-height: var(--menu-bar-height); white-space: nowrap">Web UI</a>'
        text = ADDRESS_LINK.sub(rf'<a href="{target}\2">\1', file.read_text(encoding="utf-8"))
        file.write_text(text.replace(BOOK_ANCHOR, BOOK_ANCHOR + link, 1), encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main())
