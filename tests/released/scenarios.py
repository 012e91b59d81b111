#!/usr/bin/env python3
"""Run the scenarios of earlier releases against today's example estates: scenarios.py CALLBOARD"""

import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

PROJECT = Path(__file__).resolve().parents[2]
FOLDERS = ["availability-groups", "delegation", "failures-and-recovery", "observed", "ssis", "validation", "windows-clustering"]

# Each release, with its scenarios that set `service = []`. The README says why they are left out.
RELEASES: dict[str, list[str]] = {
    "98b900d8": [
        "failures-and-recovery/ssis-missing-on-the-survivor.toml",
        "ssis/installation/s04-not-installed-and-affecting-the-group.toml",
        "ssis/installation/s04-not-installed-on-the-passive-node.toml",
    ],
    "2f286231": [],
    "3ca6dbec": [],
    "5ac4eea7": [],
    "29c1f981": [],
}


def passes(program: Path, commit: str, left_out: list[str]) -> bool:
    archive = subprocess.check_output(["git", "archive", f"{commit}:scenarios"], cwd=PROJECT)
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        subprocess.run(["tar", "x"], input=archive, cwd=folder, check=True)
        shutil.rmtree(folder / "estates")
        shutil.copytree(PROJECT / "scenarios/estates", folder / "estates")
        for scenario in left_out:
            (folder / scenario).unlink()

        result = subprocess.run([str(program), "run", *FOLDERS], cwd=folder, capture_output=True, text=True)

    print(commit, result.stdout + result.stderr if result.returncode else result.stdout.splitlines()[0])
    return result.returncode == 0


if __name__ == "__main__":
    results = [passes(Path(sys.argv[1]).resolve(), *release) for release in RELEASES.items()]
    sys.exit(not all(results))
