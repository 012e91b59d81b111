#!/usr/bin/env python3
"""Removes one object from a lived-in cluster, and checks that no comparison calls that a repair. See ../README.md."""

import gzip
import json
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[1]))
from table import Json, check_rows, command_line, has  # noqa: E402

LIVED_IN = Path(__file__).resolve().parents[1] / "lived-in"
NAME_COLUMNS = ("Name", "ClusterObject", "Resource")
SUSPENDED = {"synchronization_state_desc": "NOT SYNCHRONIZING", "is_suspended": "True", "is_failover_ready": "False"}


def resources_of(export: Json, row: Json) -> list[Json]:
    """Lists the cluster resources that go with the object of a row."""
    own = [one for one in export["resources"] if one["OwnerGroup"] == row["role"]]
    if row["kind"] == "listener":
        return [one for one in own if one["ResourceType"] in ("Network Name", "IP Address")]
    return own if row["kind"] in ("group", "role") else []


def is_copy_in(result: Json, row: Json) -> bool:
    """Says whether a result of the query is a copy of a database in the object of a row."""
    column = {"database": "database_name", "replica": "replica_server_name", "group": "name"}.get(row["kind"])
    return column is not None and result.get("name") == row["role"] and result.get(column) == row["object"]


def damage(export: Json, row: Json) -> None:
    if row["kind"] in ("listener", "role"):
        for resource in export["resources"]:
            if resource["OwnerGroup"] == row["role"]:
                resource["State"] = "Failed" if resource["ResourceType"] == "Network Name" else "Offline"
    for result in export["sql_server"]:
        if is_copy_in(result, row) and result["role_desc"] == "SECONDARY":
            result.update(SUSPENDED)


def without_results_of(results: list[Json], server: str) -> list[Json]:
    """The results of one instance begin with its replicas, and end with its facts."""
    blocks: list[list[Json]] = [[]]
    for result in results:
        if blocks[-1] and "fact" in blocks[-1][-1] and "fact" not in result:
            blocks.append([])
        blocks[-1].append(result)
    return [result for block in blocks if block[-1]["read_on"] != server for result in block]


def remove(export: Json, row: Json) -> None:
    names = {one["Name"] for one in resources_of(export, row)}
    if row["kind"] in ("group", "role"):
        names.add(row["role"])
    for part, records in export.items():
        if isinstance(records, list):
            export[part] = [one for one in records if names.isdisjoint(map(one.get, NAME_COLUMNS))]
    for dependency in export["dependencies"]:
        if any(f"[{name}]" in dependency["DependencyExpression"] for name in names):
            dependency["DependencyExpression"] = ""

    results = [one for one in export["sql_server"] if not is_copy_in(one, row)]
    if row["kind"] == "replica":
        results = without_results_of(results, row["object"])
        results = [one for one in results if one.get("instance_name") != row["object"]]
    elif row["kind"] == "group":
        results = [one for one in results if one.get("group_name") != row["role"]]
        hosts = {None, *(one.get("replica_server_name") for one in results)}
        results = [one for one in results if hosts.issuperset(map(one.get, ("instance_name", "read_on")))]
    elif row["kind"] == "listener":
        for result in results:
            if result.get("group_name") == row["role"]:
                result.update(dict.fromkeys(("dns_name", "port", "ip_address", "ip_subnet_mask", "state_desc"), ""))
    export["sql_server"] = results


def find_misses(program: str, row: Json, folder: Path) -> Iterator[str]:
    def run(command: str) -> str:
        return subprocess.run([program, *command.split()], cwd=folder, capture_output=True, encoding="utf-8").stdout

    text = gzip.decompress((LIVED_IN / f"{row['cluster']}.json.gz").read_bytes()).decode()
    exports = {"healthy": json.loads(text), "faulty": json.loads(text)}
    exports["removed"] = json.loads(text.replace("2026-06-01T12:00:0", "2026-06-01T12:00:1"))
    damage(exports["faulty"], row)
    remove(exports["removed"], row)
    folder.mkdir(parents=True)
    for name, export in exports.items():
        (folder / f"{name}.json").write_text(json.dumps(export), encoding="utf-8")

    for name in ("healthy", "faulty"):
        report = run(f"report {name}.json --format json")
        (folder / f"{name}-report.json").write_text(report, encoding="utf-8")
        if (json.loads(report)["clusters"][0]["status"] == "broken-now") != (name == "faulty"):
            yield f"the cluster is not {name}"

        comparisons = {
            f"diff {name}.json removed.json": ("BETTER", "SAME"),
            f"report removed.json --since {name}-report.json": ("BETTER", "WORSE"),
        }
        for command, wrong_verdicts in comparisons.items():
            answer = run(command)
            is_named = has(re.escape(row["object"]) + '"? is gone', answer)
            if answer.startswith(wrong_verdicts) or has("is fixed|has improved", answer) or not is_named:
                yield f"{command}: {answer}"


if __name__ == "__main__":
    options = command_line(__file__, __doc__).parse_args()
    sys.exit(check_rows(options, lambda row, folder: find_misses(options.callboard, row, folder)))
