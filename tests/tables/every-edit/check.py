#!/usr/bin/env python3
"""Checks that no edit of an estate meets silence in `plan`, `diff` or `what-if set`. See ../README.md."""

import json
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Literal

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[1]))
import estates  # noqa: E402
from estates import Table  # noqa: E402
from table import NoAnswer, check_rows, command_line, has  # noqa: E402

LIVED_IN = Path(__file__).resolve().parents[1] / "lived-in"
HARMLESS_EDIT: list[Table] = [{"at": "cluster", "put": {"quarantine-duration": 5400}}]
DOUBT = r"restart|next start|not (simulated|model|checked)|left out|no effect"


@dataclass(frozen=True)
class Row:
    name: str
    on: str
    kind: Literal["setting", "misplaced", "state", "input", "reading"]
    edit: list[Table]
    given: list[Table] = field(default_factory=list)
    set: list[str] = field(default_factory=list)
    named: str = ""
    says: list[str] = field(default_factory=list)
    never: str = ""
    order: list[str] = field(default_factory=list)
    outage: bool | None = None
    planned: bool = False
    may_refuse: bool = False


@dataclass(frozen=True)
class Plan:
    text: str
    document: Table

    @property
    def headline(self) -> str:
        return self.text.partition("\n")[0]

    @property
    def is_refused(self) -> bool:
        return not self.document or not self.document["gate"]["open"]

    @property
    def steps(self) -> list[str]:
        """What each step tells a person to do, without its rollback."""
        return [" ".join([step["title"], *(json.dumps([one.get("do"), one.get("by_hand")]) for one in step["changes"])])
                for step in self.document.get("steps", [])]

    def lines_beyond(self, other: "Plan") -> list[str]:
        known = other.text.splitlines()
        return [line for line in self.text.splitlines() if line.strip() and line not in known]


@dataclass
class Desk:
    """A folder with the files of one estate."""

    program: str
    folder: Path
    estate: Table
    plans: dict[str, Plan] = field(default_factory=dict)

    def write(self, old: Table, new: Table) -> None:
        for name, estate in (("old", old), ("new", new)):
            (self.folder / f"{name}.toml").write_text(estates.to_toml(estate), encoding="utf-8")

    def run(self, *words: str) -> subprocess.CompletedProcess[str]:
        done = subprocess.run([self.program, *words], cwd=self.folder, stdin=subprocess.DEVNULL, capture_output=True,
                              encoding="utf-8", timeout=120, check=False)
        if done.returncode not in (0, 1, 2, 3):
            raise NoAnswer(f"exits with {done.returncode}: {done.stderr.strip()[:200]}")
        return done

    def ask(self, *words: str) -> Table:
        """Returns the result, which is empty if the question is refused."""
        done = self.run(*words, "--format", "json")
        result: Table = {} if done.returncode > 1 or not done.stdout else json.loads(done.stdout)
        return result

    def plan(self, old: Table, new: Table) -> Plan:
        if (key := json.dumps([old, new])) not in self.plans:
            self.write(old, new)
            stored = self.folder / "plan.json"
            stored.unlink(missing_ok=True)
            done = self.run("plan", "old.toml", "new.toml", "--show", "steps", "-o", stored.name)
            document = json.loads(stored.read_text(encoding="utf-8")) if stored.exists() else {}
            self.plans[key] = Plan(re.sub(r"[0-9a-f]{64}|(?<=\.toml):\d+", "", done.stdout + done.stderr), document)
        return self.plans[key]


@dataclass
class Trial:
    desk: Desk
    row: Row
    old: Table
    new: Table

    def plan(self) -> Iterator[str]:
        row, plan, idle = self.row, self.desk.plan(self.old, self.new), self.desk.plan(self.old, self.old)
        is_wish = row.kind in ("setting", "misplaced")
        if not idle.document:
            raise NoAnswer(f"refuses the estate before the edit: {idle.headline}")
        news = plan.lines_beyond(idle)
        if row.planned and (plan.is_refused or not plan.steps):
            yield f"no longer plans this: {plan.headline}"
        elif plan.is_refused:
            if not is_wish and not row.may_refuse:
                yield f"refuses what changes no server: {plan.headline}"
        elif is_wish:
            yield from self.steps(plan, "\n".join(news)) if plan.steps else self.left_out(plan, "\n".join(news))
        elif plan.steps:
            yield f"has a step that nobody asked for: {plan.document['steps'][0]['title']}"
        elif row.kind != "reading":
            if not news:
                yield "neither names nor counts the edit"
        elif len(news) > 1 or plan.headline.split()[0] != idle.headline.split()[0]:
            yield f"is noisy: {news[0]}"

    def left_out(self, plan: Plan, news: str) -> Iterator[str]:
        if not has(self.row.named, news):
            yield f"is silent: {plan.headline}"
            return
        alone, both = (self.desk.plan(self.old, estates.edited(one, HARMLESS_EDIT)) for one in (self.old, self.new))
        if not has(self.row.named, "\n".join(both.lines_beyond(alone))):
            yield f"is silent beside another edit: {both.headline}"

    def steps(self, plan: Plan, news: str) -> Iterator[str]:
        row, interrupts = self.row, bool(plan.document["interruptions"])
        yield from (f"says nothing of `{pattern}`" for pattern in row.says if not has(pattern, news))
        if row.never and (unwanted := [step for step in plan.steps if has(row.never, step)]):
            yield f"has `{row.never}` in {len(unwanted)} of its steps"
        if row.order:
            first, then = ([at for at, step in enumerate(plan.steps, 1) if has(one, step)] for one in row.order)
            if then and (not first or then[0] < first[0]):
                yield f"has `{row.order[1]}` in step {then[0]}, before `{row.order[0]}`"
        if row.outage is not None and row.outage != interrupts and plan.document["answer"].get("verdict") != "unknown":
            yield f"is wrong about the outage: {plan.headline}"

    def diff(self) -> Iterator[str]:
        self.desk.write(self.old, self.new)
        result = self.desk.ask("diff", "old.toml", "new.toml")
        if not result:
            if self.desk.plan(self.old, self.new).document:
                yield "refuses files that `plan` accepts"
        elif bool(result.get("settings")) == (self.row.kind == "reading"):
            yield "calls a reading a setting" if self.row.kind == "reading" else "lists no change"

    def what_if(self) -> Iterator[str]:
        if not self.row.set:
            return
        self.desk.write(self.old, self.new)
        [(key, value)] = self.row.edit[0]["put"].items()
        text = value if isinstance(value, str) else estates.inline(value)
        answer = self.desk.ask("what-if", "old.toml", "set", *self.row.set, f"property={key}", f"value={text}").get("answer", {})
        is_calm = answer.get("verdict") in ("yes", "yes-if") and not any(one.get("offline_ms") for one in answer.get("roles", []))
        if self.row.outage or self.row.kind == "misplaced":
            if is_calm and not has(DOUBT, " ".join(answer["sentences"] + answer["unknown"])):
                yield f"reassures: {answer['sentences'][0]}"
        elif self.row.outage is False and not is_calm:
            yield "no longer says that this interrupts nothing"

    def misses(self) -> Iterator[str]:
        for name, law in {"plan": self.plan, "diff": self.diff, "what-if": self.what_if}.items():
            try:
                yield from (f"{name} {miss}" for miss in law())
            except (NoAnswer, json.JSONDecodeError, subprocess.TimeoutExpired) as error:
                yield f"{name} {error}"


def main() -> int:
    options = command_line(__file__, __doc__).parse_args()
    desks: dict[str, Desk] = {}

    def find_misses(table: Table, kept: Path) -> Iterator[str]:
        row = Row(**table)
        if row.on not in desks:
            folder = Path(scratch, str(len(desks)))
            desks[row.on] = Desk(options.callboard, folder, estates.create(options.callboard, row.on, LIVED_IN, folder))

        desk = desks[row.on]
        old = estates.edited(desk.estate, row.given)
        yield from Trial(desk, row, old, estates.edited(old, row.edit)).misses()
        if options.keep:
            shutil.copytree(desk.folder, kept, dirs_exist_ok=True, ignore=shutil.ignore_patterns("*.json"))

    with tempfile.TemporaryDirectory() as scratch:
        return check_rows(options, find_misses)


if __name__ == "__main__":
    sys.exit(main())
