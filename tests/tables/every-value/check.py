#!/usr/bin/env python3
"""Alters healthy exports one value at a time, and checks what `callboard report` says. See README.md."""

import argparse
import json
import re
import subprocess
import sys
import tempfile
import tomllib
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from enum import Enum
from functools import cache
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
NODE_PARTS = ("computer", "services", "ssis_registry", "ssis_files", "ssis_dcom", "not_read")
QUERY_PARTS = {
    "replica": "replica_server_name",
    "sql_cluster": "cluster_name",
    "member": "member_type",
    "subnet": "network_subnet_ip",
    "listener": "group_name",
    "instance": "instance_name",
    "server": "server_name",
    "fact": "fact",
}
"""The results of the query in their order, each with a column that only it has."""
ALARMS = ("BROKEN NOW", "FIX NEEDED")
ALL_WELL = "NOTHING TO FIX"

Fields = dict[str, str]


class Expect(Enum):
    PROBLEM = "problem"
    MENTION = "mention"
    HARMLESS = "harmless"
    MISSING = "missing"


class Outcome(Enum):
    """From worst to best. The last two hold."""

    REFUSED = "no report"
    SILENT = "silent"
    FALSE_ALARM = "false alarm"
    UNNAMED = "another verdict, but not named"
    VERBOSE_ONLY = "named only with -v"
    TOO_MILD = "named, but not as a problem"
    NEEDLESS_UNKNOWN = "needless UNKNOWN"
    NAMED = "named"
    KEPT = "no alarm"

    @property
    def holds(self) -> bool:
        return self in (Outcome.NAMED, Outcome.KEPT)


@dataclass
class Record:
    """One row of an export, and the node on which it was read."""

    part: str
    node: str
    fields: Fields


@dataclass(frozen=True)
class Edit:
    part: str = ""
    on: list[str] = field(default_factory=list)
    where: dict[str, str | list[str]] = field(default_factory=dict)
    set: Fields = field(default_factory=dict)
    add: Fields = field(default_factory=dict)
    replace: Fields = field(default_factory=dict)
    drop: list[str] = field(default_factory=list)
    remove: bool = False

    def selects(self, record: Record) -> bool:
        return (
            self.part in ("", record.part, "sql_server" if record.part in QUERY_PARTS else "")
            and (not self.on or record.node in self.on)
            and all(
                record.fields.get(name) in ([wanted] if isinstance(wanted, str) else wanted)
                for name, wanted in self.where.items()
            )
        )


@dataclass(frozen=True)
class Value:
    name: str
    exports: list[str]
    expect: Expect
    edits: list[Edit]
    words: list[str]


class Export:
    """A collector's file as a flat list of records."""

    def __init__(self, path: Path) -> None:
        document = json.loads(path.read_bytes())
        self.schema: str = document.pop("schema")
        self.parts: list[str] = list(document)
        self.nodes: list[str] = []
        self.records: list[Record] = []
        results = document.pop("sql_server")
        for parts in [document, *document.pop("other_nodes")]:
            self.nodes.append(parts["computer"][0]["Name"])
            self.records += [Record(part, self.nodes[-1], row) for part, rows in parts.items() for row in rows]
        for index, row in enumerate(results):
            part = next(part for part, column in QUERY_PARTS.items() if column in row)
            node = row.get("read_on") or next(r["computer_name"] for r in results[index:] if "computer_name" in r)
            self.records.append(Record(part, node, row))

    def apply(self, edit: Edit) -> None:
        if edit.add and not edit.where:
            for node in edit.on or self.nodes[:1]:
                blank = {"read_on": node} | dict.fromkeys(("fact", "fact_state", "fact_detail", "fact_name"), "-")
                self.records.append(Record(edit.part, node, (blank if edit.part == "fact" else {}) | edit.add))
            return
        selected = [record for record in self.records if edit.selects(record)]
        if not selected or any(edit.set.keys() - record.fields.keys() for record in selected):
            raise ValueError(f"the export has no such row or field: {edit}")
        for record in selected:
            record.fields.update(edit.set)
            for name in edit.drop:
                del record.fields[name]
            for old, new in edit.replace.items():
                record.fields = {name: text.replace(old, new) for name, text in record.fields.items()}
            if edit.add:
                self.records.append(Record(record.part, record.node, record.fields | edit.add))
            if edit.remove:
                self.records.remove(record)

    def rows(self, part: str, node: str) -> list[Fields]:
        rows = [record.fields for record in self.records if record.part == part and record.node == node]
        return sorted(rows, key=lambda row: row.get("fact", ""))

    def collected_part(self, part: str, node: str) -> list[Any] | None:
        """As in collect.ps1, a part that failed and has no rows is null."""
        rows: list[Any] = self.rows(part, node)
        if part == "sql_server":
            rows = [row for each in self.nodes for result in QUERY_PARTS for row in self.rows(result, each)]
        elif part == "other_nodes":
            reached = [each for each in self.nodes[1:] if any(self.rows(name, each) for name in NODE_PARTS)]
            rows = [{name: self.collected_part(name, each) for name in NODE_PARTS} for each in reached]
        has_failed = any(row["Part"] == part for row in self.rows("not_read", node))
        return None if has_failed and not rows else rows

    def as_collected(self) -> dict[str, str]:
        parts = {part: self.collected_part(part, self.nodes[0]) for part in self.parts}
        return {"collected.json": json.dumps({"schema": self.schema} | parts).replace('"}, {"', '"},\n{"')}

    def as_query_results(self) -> dict[str, str]:
        files = {
            f"{node}.txt": "".join(sqlcmd_table(rows) for part in QUERY_PARTS if (rows := self.rows(part, node)))
            for node in self.nodes
        }
        return {name: text for name, text in files.items() if text}


def sqlcmd_table(rows: list[Fields]) -> str:
    spelling = {"": "NULL", "True": "1", "False": "0"}
    lines = [list(rows[0]), *([spelling.get(text, text) for text in row.values()] for row in rows)]
    widths = [max(map(len, column)) for column in zip(*lines, strict=True)]
    lines.insert(1, ["-" * width for width in widths])
    table = "\n".join(" ".join(map(str.ljust, line, widths)) for line in lines)
    return f"{table}\n\n({len(rows)} rows affected)\n"


def write_export(kind: str, edits: list[Edit], folder: Path) -> None:
    export = Export(HERE / ("instance.json" if kind == "instance" else "group.json"))
    for edit in edits:
        export.apply(edit)
    folder.mkdir(parents=True, exist_ok=True)
    for name, text in (export.as_query_results() if kind == "query" else export.as_collected()).items():
        (folder / name).write_text(text, encoding="utf-8")


def report(program: Path, kind: str, edits: list[Edit], *options: str) -> str:
    with tempfile.TemporaryDirectory() as folder:
        write_export(kind, edits, Path(folder, "x"))
        command = [str(program), "report", "x", *options]
        done = subprocess.run(command, cwd=folder, capture_output=True, encoding="utf-8", timeout=60, check=False)
    return done.stdout or done.stderr


@cache
def healthy_report(program: Path, kind: str, *options: str) -> str:
    text = report(program, kind, [], *options)
    if not text.startswith(ALL_WELL):
        sys.exit(f"{text}\nThe healthy export `{kind}` is not {ALL_WELL}, so nothing can be judged.")
    return text


def news(text: str, healthy: str) -> str:
    """The sentences that the healthy export does not get, without labels and without the table of failures."""

    def sentences(output: str) -> list[str]:
        prose = re.sub(r"(?m)^FAILURE .*\n(.+\n)*|; review \d+ warnings?", "", output)
        return [re.split(r" {2,}", line, maxsplit=1)[-1] for line in prose.splitlines()]

    known = sentences(healthy)
    return "\n".join(sentence for sentence in sentences(text) if sentence not in known)


def judge(program: Path, kind: str, value: Value) -> tuple[Outcome, str]:
    def is_named(output: str, *options: str) -> bool:
        new = news(output, healthy_report(program, kind, *options))
        return all(re.search(pattern, new, re.IGNORECASE) for pattern in value.words)

    healthy_report(program, kind)
    text = report(program, kind, value.edits)
    is_alarm, is_well = text.startswith(ALARMS), text.startswith(ALL_WELL)
    if not (is_alarm or is_well or text.startswith("UNKNOWN")):
        return Outcome.REFUSED, text
    if value.expect in (Expect.HARMLESS, Expect.MISSING):
        if is_alarm:
            return Outcome.FALSE_ALARM, text
        return Outcome.KEPT if is_well or value.expect is Expect.MISSING else Outcome.NEEDLESS_UNKNOWN, text
    if is_named(text):
        return Outcome.NAMED if is_alarm or value.expect is Expect.MENTION else Outcome.TOO_MILD, text
    if is_named(report(program, kind, value.edits, "-v"), "-v"):
        return Outcome.VERBOSE_ONLY, text
    return Outcome.SILENT if is_well else Outcome.UNNAMED, text


def read_values() -> Iterator[Value]:
    def read(path: Path) -> dict[str, Any]:
        return tomllib.loads(path.read_text(encoding="utf-8"))

    states = read(HERE / "states.toml")["states"]

    def expand(edits: list[Any]) -> Iterator[Edit]:
        for edit in edits:
            yield from expand(states[edit]) if isinstance(edit, str) else [Edit(**edit)]

    for row in (row for path in sorted(HERE.glob("rows/*.toml")) for row in read(path)["value"]):
        yield Value(row["name"], row["exports"], Expect(row["expect"]), [*expand(row["edits"])], row.get("words", []))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("callboard", type=lambda text: Path(text).resolve())
    parser.add_argument("--every", type=int, default=1, metavar="N", help="run only every Nth row")
    parser.add_argument("--only", default="", metavar="TEXT", help="run the rows with this in their name, and show all")
    parser.add_argument("--keep", type=Path, metavar="FOLDER", help="also write the altered exports there")
    arguments = parser.parse_args()

    counts: Counter[tuple[Expect, Outcome]] = Counter()
    for value in list(read_values())[:: arguments.every]:
        if arguments.only not in value.name:
            continue
        results = {kind: judge(arguments.callboard, kind, value) for kind in value.exports}
        worst = min((outcome for outcome, _ in results.values()), key=list(Outcome).index)
        counts[value.expect, worst] += 1
        if misses := [kind for kind, (outcome, _) in results.items() if not outcome.holds]:
            print(f"{worst.value}: {value.name} [{', '.join(misses)}]")
        for kind, (_, text) in results.items():
            if arguments.only:
                print(f"--- {value.name} [{kind}]\n{text}")
            if arguments.keep:
                write_export(kind, value.edits, arguments.keep / re.sub(r"\W+", "-", value.name) / kind)

    print()
    for expect in Expect:
        if tally := [f"{counts[expect, each]} {each.value}" for each in reversed(Outcome) if counts[expect, each]]:
            print(f"{expect.value}: {'; '.join(tally)}")
    held = sum(count for (_, outcome), count in counts.items() if outcome.holds)
    print(f"{held} of {counts.total()} hold")
    return 0 if held == counts.total() > 0 else 1


if __name__ == "__main__":
    sys.exit(main())
