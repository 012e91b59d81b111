#!/usr/bin/env python3
"""exports.py CALLBOARD PWSH: checks that some rows get the same answers from an export of `serve` as from the typed estate."""

import json
import os
import re
import subprocess
import sys
import tempfile
import tomllib
from pathlib import Path

sys.dont_write_bytecode = True
import estates  # noqa: E402
from check import Folder, Json  # noqa: E402

ROWS = [
    "same-role: virtual name",
    "same-role: IP address",
    "same-role: own instance and an outside server",
    "same-role: second folder has a near-typo",
    "same-role: second folder on a local drive",
    "own-role: both instances",
    "own-role: outside server, no instance",
    "nodes: instance and a leftover dot",
    "nodes: outside server",
    "replicas: listener",
]
COLLECT = """
$ErrorActionPreference = 'Stop'
foreach ($folder in Get-ChildItem -Directory row*) {
    $env:CALLBOARD_CLUSTER = "$folder/estate.toml"
    Import-Module ./modules/FailoverClusters -Force
    ./collect.ps1 -Folder (New-Item -ItemType Directory "$folder/export").FullName
}"""


def answers(program: str, estate: Path) -> Json:
    """Returns what each command says about the folders."""

    def ask(command: str, *more: str) -> Json:
        done = subprocess.run([program, command, estate, *more, "--format", "json"], capture_output=True, encoding="utf-8")
        result: Json = json.loads(done.stdout)
        return result

    findings = ask("validate")["findings"]
    hops = ask("hop")
    return {
        "findings on the file": {(one["rule"], one["severity"], one["line"]) for one in findings if one["path"].endswith(".xml")},
        "double hop": any("double hop" in one["message"] for one in findings),
        "hop": hops["answer"]["parts"]["word"],
        "stores": {(one["target"], one["verdict"]) for one in hops["hops"] if one["client"] == "WORKSTATION"},
        "what-if": ask("what-if", "lose", "NODE1")["answer"]["verdict"],
    }


def check(program: str, pwsh: str, scratch: Path) -> int:
    """Returns the number of rows that agree."""
    rows = {row["name"]: row for row in tomllib.loads(Path(__file__).with_name("rows.toml").read_text())["row"]}
    places = {name: scratch / f"row{number}" for number, name in enumerate(ROWS)}
    for name, place in places.items():
        folders = [Folder.read(at, table) for at, table in enumerate(rows[name]["folders"])]
        estates.write(place, rows[name]["layout"], set(rows[name].get("with", [])), [(one.tag, one.value) for one in folders])
        # No export shows the clients, so both sides use the assumed administrator, with the default DCOM permissions.
        typed_file = place / "estate.toml"
        typed_file.write_text(re.sub(r"dcom-access = .*\n", "", typed_file.read_text().split("[[client]]")[0]))

    for command in ([program, "serve", "--module", "modules"], [program, "import", "--collector", "-o", "collect.ps1"],
                    [pwsh, "-NoProfile", "-Command", COLLECT]):
        subprocess.run(command, cwd=scratch, env=dict(os.environ, COMPUTERNAME="NODE1"), check=True, stdout=subprocess.DEVNULL)

    agreeing = 0
    for name, place in places.items():
        typed, exported = answers(program, place / "estate.toml"), answers(program, place / "export")
        agreeing += typed == exported
        for key in typed:
            if typed[key] != exported[key]:
                print(f"{name}: {key}: typed {typed[key]}, exported {exported[key]}")
    return agreeing


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        count = check(str(Path(sys.argv[1]).resolve()), sys.argv[2], Path(folder))
    print(f"{count} of {len(ROWS)} agree")
    sys.exit(count != len(ROWS))
