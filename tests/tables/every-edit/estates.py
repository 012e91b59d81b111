"""Reads, edits and writes the estates of every-edit. See ../README.md for the edits."""

import copy
import gzip
import json
import re
import subprocess
import tomllib
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

Table = dict[str, Any]

READ_AT = datetime(2026, 6, 1, 12, tzinfo=UTC)
"""When the exports of lived-in were read. All times are moved from then to now, so that no export is stale."""
NAMING_KEYS = ("name", "replica-server-name", "database-name")


def create(program: str, source: str, exports: Path, folder: Path) -> Table:
    """Imports an export into the folder, or copies an example there, and returns the estate."""
    folder.mkdir(parents=True, exist_ok=True)
    if not source.startswith("shipped:"):
        age = datetime.now(UTC) - READ_AT
        text = gzip.decompress((exports / f"{source}.json.gz").read_bytes()).decode()
        text = re.sub(r"20\d\d-\d\d-\d\dT\d\d:\d\d:\d\d",
                      lambda time: (datetime.fromisoformat(time[0]) + age).isoformat(timespec="seconds"), text)
        source = "collected.json"
        (folder / source).write_text(text, encoding="utf-8")
    words = ["import", source, "-o", "."] if source.endswith(".json") else ["example", source, "-o", "estate.toml"]
    subprocess.run([program, *words], cwd=folder, stdin=subprocess.DEVNULL, capture_output=True, timeout=60, check=True)
    return tomllib.loads((folder / "estate.toml").read_text(encoding="utf-8"))


def inline(value: object) -> str:
    if isinstance(value, dict):
        return "{ " + ", ".join(pair(key, one) for key, one in value.items()) + " }"
    if isinstance(value, list):
        return "[" + ", ".join(map(inline, value)) + "]"
    return f"'{value}'" if isinstance(value, str) and "\\" in value and "'" not in value else json.dumps(value)


def pair(key: str, value: object) -> str:
    return f"{json.dumps(key) if ' ' in key else key} = {inline(value)}"


def to_toml(table: Table, prefix: str = "") -> str:
    keys, tables = "", ""
    for key, value in table.items():
        if isinstance(value, dict):
            tables += f"\n[{prefix}{key}]\n" + to_toml(value, f"{prefix}{key}.")
        elif isinstance(value, list) and value and isinstance(value[0], dict):
            tables += "".join(f"\n[[{prefix}{key}]]\n" + to_toml(one, f"{prefix}{key}.") for one in value)
        else:
            keys += pair(key, value) + "\n"
    return keys + tables


def find(estate: Table, path: str) -> list[Table]:
    """Returns the tables at a path such as `node:*/service:SQLBrowser` or `call:1`."""
    found = [estate]
    for part in filter(None, path.split("/")):
        key, _, name = part.partition(":")
        if name:
            found = [one for table in found for at, one in enumerate(table.get(key, []))
                     if name in ("*", str(at), *map(one.get, NAMING_KEYS))]
        else:
            found = [table.setdefault(key, {}) for table in found]
    if not found:
        raise LookupError(f"the estate has no {path}")
    return found


def delete(estate: Table, path: str) -> None:
    parent, _, last = path.rpartition("/")
    key, _, name = last.partition(":")
    for table in find(estate, parent):
        gone = find(table, last) if name else []
        table[key] = [one for one in table[key] if one not in gone] if name else []
        if not table[key]:
            del table[key]


def purged(value: Any, word: str) -> Any:
    """Leaves out each list item that has the word, and each table that is named after it."""
    def is_hit(item: Any) -> bool:
        return word in str([item.get(key) for key in NAMING_KEYS] if isinstance(item, dict) else item)

    if isinstance(value, dict):
        return {key: purged(one, word) for key, one in value.items()}
    return [purged(one, word) for one in value if not is_hit(one)] if isinstance(value, list) else value


def edited(estate: Table, edits: list[Table]) -> Table:
    estate = copy.deepcopy(estate)
    for edit in copy.deepcopy(edits):
        if "replace" in edit:
            estate = tomllib.loads(to_toml(estate).replace(edit["replace"], edit["by"]))
        elif "purge" in edit:
            estate = purged(estate, edit["purge"])
        elif "delete" in edit:
            delete(estate, edit["delete"])
        else:
            for table in find(estate, edit.get("at", "")):
                table.update(edit.get("put", {}))
                for key, new in edit.get("add", {}).items():
                    table[key] = [*table.get(key, []), new]
    return estate
