#!/usr/bin/env python3
"""A first guess after `what-if` is answered, or its one error shows the way. See ../README.md."""

import gzip
import re
import shlex
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from table import Json, check_rows, command_line, has  # noqa: E402

EXPORTS = Path(__file__).resolve().parents[1] / "lived-in"
MAX_LINES = 8
REFUSED = 2


def find_misses(program: str, row: Json, folder: Path) -> Iterator[str]:
    def run(line: str) -> tuple[int, str]:
        done = subprocess.run([program, *shlex.split(line)], cwd=folder, encoding="utf-8", capture_output=True)
        return done.returncode, done.stdout + done.stderr

    export = row["on"] + ".json"
    folder.mkdir(parents=True, exist_ok=True)
    (folder / export).write_bytes(gzip.decompress((EXPORTS / f"{export}.gz").read_bytes()))
    code, said = run(f"what-if {export} {row['name']}")

    if "same" in row:
        if code != 0 or (code, said) != run(f"what-if {export} {row['same']}"):
            yield f"is not the answer of `{row['same']}`: {said}"
        return

    if code != REFUSED or said.count("error:") != 1 or len(said.splitlines()) > MAX_LINES:
        yield f"is not one short error: {said}"
    if not has(row["hint"], said):
        yield f"does not show the way: {said}"
    for command in re.findall(r"^\s*callboard (what-if [^<\n]*)$", said, re.MULTILINE):
        if run(command)[0] == REFUSED:
            yield f"suggests a command that is refused: {command}"


def main() -> int:
    options = command_line(__file__, __doc__).parse_args()
    return check_rows(options, lambda row, folder: find_misses(options.callboard, row, folder))


if __name__ == "__main__":
    sys.exit(main())
