#!/usr/bin/env python3
"""Follows each printed `Next` command from every shipped example, as a newcomer would. See ../README.md.

A walk misses if callboard refuses a command that it printed itself, if a plan that it suggested is NOT READY, or if it
goes in a circle.
"""
import os
import re
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[1]))
from table import command_line, conclude  # noqa: E402

MOST_COMMANDS = 5
NEEDS_A_PERSON = re.compile(r"^callboard new |\b(NAME|FILE|FOLDER|NODE|REASON)\b|<|\*")


def call(program: str, words: list[str], folder: str) -> tuple[int, str]:
    done = subprocess.run([program, *words], cwd=folder, env=dict(os.environ, NO_COLOR="1"), text=True, timeout=120,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    return done.returncode, done.stdout


def next_commands(answer: str) -> list[list[str]]:
    """The callboard commands below the label Next, if none of them has a placeholder or asks questions."""
    block = re.search(r"^Next .*\n((?: {2,}.*\n)*)", answer, re.MULTILINE)
    lines = [line.strip() for line in block.group(1).splitlines()] if block else []
    if not lines or any(not line.startswith("callboard ") or NEEDS_A_PERSON.search(line) for line in lines):
        return []
    return [shlex.split(line, comments=True)[1:] for line in lines]


def walk(program: str, start: list[str]) -> str | None:
    """What goes wrong on the way from this command, or None."""
    with tempfile.TemporaryDirectory() as folder:
        _, answer = call(program, start, folder)
        seen = [start]
        while (commands := next_commands(answer)) and len(seen) <= MOST_COMMANDS:
            for words in commands:
                shown = shlex.join(words)
                if words in seen:
                    return f"leads back to `{shown}`"
                seen.append(words)
                code, answer = call(program, words, folder)
                if code not in (0, 1) or answer.startswith("NOT READY"):
                    return f"leads to `{shown}`: {answer.splitlines()[0][:90]}"
    return None


def starts(program: str) -> list[list[str]]:
    """Each everyday command on each example that it fits."""
    _, listing = call(program, ["example", "--all"], ".")
    found, heading = [], ""
    for line in listing.splitlines():
        if line.isupper():
            heading = line
        elif example := re.match(r"([a-z][\w./-]+) {2,}\S", line):
            name = f"shipped:{example.group(1)}"
            found += [["validate", name], ["hop", name]]
            if heading != "DOUBLE HOPS":
                found += [["report", name], ["compare", name], ["sweep", name]]
                found += [["plan", name, "--change", change] for change in ("fix", "patch", "dr-test")]
    return found


def main() -> int:
    options = command_line(__file__, __doc__).parse_args()
    program = options.callboard
    commands = [start for start in starts(program) if options.only in shlex.join(start)][:: options.every]
    misses = [(start, miss) for start in commands if (miss := walk(program, start))]
    for start, miss in misses:
        print(f"`{shlex.join(start)}` {miss}")
    return conclude(len(commands) - len(misses), len(commands))


if __name__ == "__main__":
    sys.exit(main())
