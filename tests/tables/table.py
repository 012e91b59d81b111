"""The command line and the loop over rows that the tables share. See README.md."""

import argparse
import re
import shutil
import tempfile
import tomllib
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

Json = dict[str, Any]


class NoAnswer(Exception):
    """The program ended without the output that was asked for."""


def has(pattern: str, text: str) -> bool:
    return re.search(pattern, text, re.IGNORECASE) is not None


def command_line(script: str, description: str | None) -> argparse.ArgumentParser:
    """Defines the common options. The rows are beside `script`, unless the command line names others."""
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("callboard", type=lambda text: str(Path(shutil.which(text) or text).resolve()))
    parser.add_argument("rows", nargs="?", type=Path, default=Path(script).resolve().with_name("rows.toml"))
    parser.add_argument("--only", default="", metavar="TEXT", help="only the rows whose name contains this")
    parser.add_argument("--every", type=int, default=1, metavar="N", help="only every Nth row")
    parser.add_argument("--keep", type=Path, metavar="FOLDER", help="keep the files of each row below this new folder")
    return parser


def select_rows(options: argparse.Namespace, key: str = "row") -> list[Json]:
    rows = tomllib.loads(options.rows.read_text(encoding="utf-8"))[key]
    return [row for row in rows if options.only in row["name"]][:: options.every]


def check_rows(options: argparse.Namespace, find_misses: Callable[[Json, Path], Iterable[str]]) -> int:
    """Prints the misses of each row, and returns the exit code. Each row gets the path of a folder to create."""
    rows = select_rows(options)
    held = 0
    with tempfile.TemporaryDirectory() as scratch:
        for row in rows:
            folder = (options.keep or Path(scratch)) / re.sub(r"\W+", "-", row["name"]).strip("-")
            misses = list(find_misses(row, folder))
            held += not misses
            if misses:
                print(row["name"], *misses, sep="\n    ", flush=True)
    return conclude(held, len(rows))


def conclude(held: int, total: int) -> int:
    """Prints the closing line, and returns the exit code."""
    print(f"{held} of {total} hold")
    return 0 if held == total > 0 else 1
