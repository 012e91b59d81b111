"""Reads a printed answer as a person does, and has the laws about it."""

import math
import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property

from seeds import Json

COLUMNS, ROWS = 120, 30
LABEL = re.compile(r"([A-Z][a-z]+(?: [a-z]+)?) +(.*)")
# An error that a plan introduces is another finding than those of today.
RULE_CODE = re.compile(r"(?<!acknowledge )(?<!introduces the error )\b(?:SSIS|CLU|DEL|SYN|EXP)\d{3}\b")
TABLE_HEADER = re.compile(r"(#|[A-Z]{2,}( [A-Z]+)*)  ")
CITATION = re.compile(r" \([A-Z]{3,4}\d{3}[^()]*\)$")
NUMBERED_STEP = re.compile(r"\d+\.? ")
STATING = ("Problem", "Cause", "Error", "Warning", "Caution", "Fixes")
"""The labels of the lines that say what is wrong."""

Miss = tuple[str, str]
"""A law, and how it is broken."""


@dataclass(frozen=True)
class Line:
    label: str
    text: str
    """Without the label. A command keeps its indent."""

    @property
    def is_command(self) -> bool:
        return self.text.startswith(" ")


@dataclass(frozen=True)
class Printed:
    command: str
    text: str

    @property
    def headline(self) -> str:
        return self.text.partition("\n")[0]

    @cached_property
    def lines(self) -> list[Line]:
        """The labeled lines, without line 1, the tables and the closing line."""
        lines = []
        for block in self.text.split("\n\n")[1:]:
            if TABLE_HEADER.match(block):
                continue
            label, width = "", 0
            for row in block.splitlines():
                if row.startswith(" ") and label:
                    lines.append(Line(label, row[width:]))
                elif (start := LABEL.fullmatch(row)) and start.start(2) >= len("Unknown  ") and not is_closing(row):
                    label, width = start[1], start.start(2)
                    lines.append(Line(label, start[2]))
                else:
                    label = ""
        return lines

    @property
    def prose(self) -> list[str]:
        return [self.headline.partition("  ")[2], *(line.text for line in self.lines if not line.is_command)]

    def under(self, label: str) -> list[str]:
        return [line.text for line in self.lines if line.label == label and not line.is_command]


def is_closing(row: str) -> bool:
    return row.endswith("More: -v")


def judge_codes(printed: Printed, findings: list[Json]) -> Iterator[Miss]:
    for code, count in Counter(RULE_CODE.findall("\n".join(printed.prose))).items():
        # A finding's `object` can be a file, in which each wrong folder is an object of its own. Each node can have its own file.
        objects = {(one["path"], one["object"], one["message"]) for one in findings if one["rule"] == code}
        if count > max(len(objects), 1):
            yield "a-code", f"prints {code} {count} times, for {len(objects)} findings"


def without_quotes(text: str) -> str:
    return re.sub('["`]', "", text)


def judge_causes(printed: Printed, problems: list[Json], findings: list[Json]) -> Iterator[Miss]:
    """A line states the cause of a problem if it ends with it. Two causes, as in two files, can have the same words."""
    lines = [without_quotes(CITATION.sub("", line)) for label in STATING for line in printed.under(label)]
    causes = Counter(without_quotes(CITATION.sub("", one.get("cause") or one["summary"])) for one in problems)
    further = Counter(
        without_quotes(cause) for one in problems for cause in set(one.get("further_causes", [])) - {one.get("cause")}
    )
    messages = Counter(without_quotes(one["message"]) for one in findings)

    for cause, problem_count in causes.items():
        count = sum(line.removesuffix(".").endswith(cause) for line in lines)
        if count > max(problem_count + further[cause], messages[cause]):
            yield "b-cause", f"states {count} times: {cause}"


def judge_advice(printed: Printed) -> Iterator[Miss]:
    """Findings may each have the same fix, but no task repeats one."""
    fixes = printed.under("Fix") + printed.under("Try")
    for task in printed.under("To do"):
        if any(fix.startswith(task.removesuffix(":")) for fix in fixes):
            yield "b-cause", f"has a task that repeats a fix: {task}"


def count_hidden(lines: list[str]) -> int:
    return sum(int(more[1]) for line in lines if (more := re.search(r"\b(\d+) more\b.*-v", line)))


def judge_counts(printed: Printed, problems: list[Json], findings: list[Json]) -> Iterator[Miss]:
    errors = [one for one in findings if one["severity"] == "error"]
    if printed.command == "validate" and errors:
        if not printed.headline.startswith(f"{len(errors)} ERROR"):
            yield "c-count", f"has {len(errors)} errors: {printed.headline}"
        unnamed = [one["rule"] for one in errors if one["rule"] not in "\n".join(printed.under("Error"))]
        if len(unnamed) > count_hidden(printed.under("Error")):
            yield "c-shown", f"counts {unnamed}, but does not show them as errors"
        return

    stated = sum(map(int, re.findall(r"\b(\d+) (?:active problem|problem|more in its)", printed.headline)))
    if stated != len(problems) and (stated or len(problems) > 1):
        yield "c-count", f"has {len(problems)} problems: {printed.headline}"

    # One line can stand for several groups, and then names them.
    lines = printed.under("Problem")
    shown = len(lines) + count_hidden(lines) + sum(line.startswith("also: ") for line in printed.under("Cause"))
    named = sum(bool(one["role"]) and any(one["role"] in line for line in lines) for one in problems)
    if shown < len(problems) and shown + max(named - 1, 0) < len(problems):
        yield "c-shown", f"counts {len(problems)} problems, but shows {shown}"


def judge_size(printed: Printed) -> Iterator[Miss]:
    """Numbered steps, also in the table of a plan, and the scripts to paste do not count."""
    free = [line.text for line in printed.lines if NUMBERED_STEP.match(line.text)]
    free += [line.text for line in printed.lines if line.is_command and not line.text.lstrip().startswith("callboard ")]

    rows = [row for row in printed.text.splitlines() if not any(row.endswith(text) for text in free)]
    rows = [row for row in rows if not (printed.command == "plan" and re.match(r"\d+(-\d+)? | +wait until ", row))]
    height = sum(math.ceil(len(row) / COLUMNS) or 1 for row in rows)
    if height > ROWS:
        yield "d-size", f"takes {height} rows"
