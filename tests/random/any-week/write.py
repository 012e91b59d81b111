#!/usr/bin/env python3
"""Writes the export of a chosen week, for a named test: `write.py CLUSTER NUMBER [FACT ...]` makes weekNUMBER.json.

A fact is `moved:ROLE`, or a fault as `KIND:ROLE:SERVER:ITEM`. The word `then` begins the facts of the next week.
"""

import sys
from datetime import timedelta
from pathlib import Path

sys.dont_write_bytecode = True
from export import READ_AT, Export  # noqa: E402
from history import Fault, Week, read_cluster  # noqa: E402


def write_week(cluster: str, number: int, words: list[str]) -> None:
    facts = [Fault(*word.split(":")) for word in words]
    moved = frozenset(fact.role for fact in facts if fact.kind == "moved")
    week = Week(read_cluster(cluster), moved, frozenset(fact for fact in facts if fact.kind != "moved"))

    text = Export(week).text(READ_AT + timedelta(weeks=number))
    Path(f"week{number}.json").write_text(text, encoding="utf-8")


def main(cluster: str, first: str, *words: str) -> None:
    weeks: list[list[str]] = [[]]
    for word in words:
        if word == "then":
            weeks.append([])
        else:
            weeks[-1].append(word)

    for number, facts in enumerate(weeks, int(first)):
        write_week(cluster, number, facts)


if __name__ == "__main__":
    main(*sys.argv[1:])
