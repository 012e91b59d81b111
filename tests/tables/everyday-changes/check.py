#!/usr/bin/env python3
"""Each change of docs/downtime.md gets the answer that the page promises. See ../README.md."""

import re
import shlex
import subprocess
import sys
import tomllib
from collections.abc import Iterator
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from table import Json, check_rows, command_line, has  # noqa: E402

PAGE = Path(__file__).resolve().parents[3] / "docs" / "downtime.md"


def read_page() -> dict[str, str]:
    """Returns the second cell of each change."""
    rows = re.findall(r"^\| (.+?) \| (.+?) \|", PAGE.read_text(encoding="utf-8"), re.MULTILINE)
    return {name: cell for name, cell in rows if name != "Change"}


def edit(source: Path, replacements: list[list[str]], target: Path) -> None:
    text = source.read_text(encoding="utf-8")
    for pattern, new in replacements:
        text, count = re.subn(pattern, new, text)
        if not count:
            sys.exit(f"the example has no `{pattern}`")
    target.write_text(text, encoding="utf-8")


def find_misses(program: str, row: Json, cell: str, folder: Path) -> Iterator[str]:
    def run(*words: str) -> str:
        done = subprocess.run([program, *words], cwd=folder, encoding="utf-8", capture_output=True)
        return done.stdout + done.stderr

    folder.mkdir(parents=True)
    run("example", row.get("on", "two-data-centers"), "-o", "current.toml")
    edit(folder / "current.toml", row.get("given", []), folder / "current.toml")
    if "edit" in row:
        edit(folder / "current.toml", row["edit"], folder / "desired.toml")
        answer = run("plan", "current.toml", "desired.toml")
    elif "change" in row:
        answer = run("plan", "current.toml", "--change", row["change"])
    else:
        answer = run("what-if", "current.toml", *shlex.split(row.get("guess", cell.strip("`"))))

    yield from (f"lacks `{fact}`:\n{answer}" for fact in row["says"] if not has(fact, answer))


def main() -> int:
    options = command_line(__file__, __doc__).parse_args()
    page = read_page()
    tested = {row["name"] for row in tomllib.loads(options.rows.read_text(encoding="utf-8"))["row"]}
    if tested != page.keys():
        sys.exit(f"only on the page, or only in the rows: {sorted(tested ^ page.keys())}")
    return check_rows(options, lambda row, folder: find_misses(options.callboard, row, page[row["name"]], folder))


if __name__ == "__main__":
    sys.exit(main())
