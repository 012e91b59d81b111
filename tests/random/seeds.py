"""The command line and the loop over seeds that the generators share. See README.md."""

import argparse
import re
import shutil
import tempfile
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

Json = dict[str, Any]


class NoAnswer(Exception):
    """The program ended without the output that was asked for."""


@dataclass(frozen=True)
class Outcome:
    """The result of one seed. `size` counts its slips, changes or events, and a miss is a law with its reason."""

    description: str
    size: int
    misses: list[tuple[str, str]]


def has(pattern: str, text: str) -> bool:
    return re.search(pattern, text, re.IGNORECASE) is not None


def parse_seeds(text: str) -> list[int]:
    ranges = [part.partition("-") for part in text.split(",")]
    return [seed for first, _, last in ranges for seed in range(int(first), int(last or first) + 1)]


def check_seeds(description: str | None, unit: str, play: Callable[[Path, int, Path], Outcome]) -> int:
    """Prints the misses of each seed, and returns the exit code. `play` gets the program, a seed and an empty folder."""
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("callboard", type=lambda text: Path(shutil.which(text) or text).resolve())
    parser.add_argument("--seeds", type=parse_seeds, default="1-200", help="such as 1-200 or 7,31")
    parser.add_argument("--keep", type=Path, metavar="FOLDER", help="keep the files of each seed below this new folder")
    options = parser.parse_args()

    drawn: Counter[int] = Counter()
    held: Counter[int] = Counter()
    for seed in options.seeds:
        with tempfile.TemporaryDirectory() as scratch:
            folder = (options.keep or Path(scratch)) / str(seed)
            folder.mkdir(parents=True)
            outcome = play(options.callboard, seed, folder)

        drawn[outcome.size] += 1
        held[outcome.size] += not outcome.misses
        if outcome.misses:
            lines = [f"law {law}: {reason}" for law, reason in outcome.misses]
            print(f"seed {seed}: {outcome.description}", *lines, sep="\n    ", flush=True)

    print(f"By number of {unit}:", ", ".join(f"{size}: {held[size]} of {drawn[size]}" for size in sorted(drawn)))
    print(f"{held.total()} of {drawn.total()} hold")
    return 0 if held.total() == drawn.total() > 0 else 1
