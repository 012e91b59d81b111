#!/usr/bin/env python3
"""Checks that callboard's advice leads from every slip in Microsoft's procedure to a working cluster. See ../README.md."""

import json
import re
import shlex
import shutil
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cached_property
from itertools import dropwhile, takewhile
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[1]))
import estates  # noqa: E402
from table import Json, NoAnswer, check_rows, command_line, has  # noqa: E402

# An answer names a slip by the code of its rule, or by any usual word for the setting.
SLIPS = {
    "install": r"SSIS00[25]|install",
    "start": r"SSIS035|start(up)?[ -]type|disabled|start\w* automatically|to Automatic",
    "type": r"SSIS004|Generic Service",
    "owners": r"possible.owner",
    "disk-dependency": r"SSIS007|depend.*disk",
    "sql-dependency": r"SSIS006|depend.*SQL Server",
    "name": r"SSIS026|network name",
    "service-name": r"SSIS009|service.?name|MsDtsServer\b",
    "checkpoint": r"SSIS01[018]|checkpoint",
    "place": r"SSIS012|shared disk|Package Disk",
    "file": r"MsDtsSrvr|configuration file",
    "xml": r"SSIS021|XML|end tag",
    "folder": r"SSIS013|P:\\Packages",
    "rights": r"SSIS014|(?-i:\bRead\b)|List Folders|permission",
    "server": r"SSIS015|ServerName",
    "store": r"SSIS016|StorePath",
    "entry": r"SSIS01[78]|ServiceConfigFile|registry|\bentry",
    "online": r"SSIS019|(bring|start).*online|is (offline|failed)|Start-ClusterResource",
    "dcom": r"SSIS020|DCOM",
    "unread": r"collect|unknown|not checked",
    "tempdb": r"T:\\TempDB",
    "certificate": r"private key",
    "system": r"(?-i:SYSTEM)",
    "mode": r"(manual|automatic) failover|synchronous",
    "endpoint": r"endpoint",
    "login": r"shop_app|Nightly",
}
# Sound clusters get these warnings too.
STANDING = r"SSIS001|SSIS008|SSIS027|CLU004|DEL001"
SAFE_EDIT = r"remov\w+.{0,30}checkpoint|checkpoint.{0,60}(revert|undo|overwrit|restor)|(while|once|after) .{0,30}(online|runs)"
RESTART = r"restart|start (the )?SSIS|bring .{0,30}online|Start-ClusterResource"
FIX = ("plan", "--change", "fix")
PATCH = ("plan", "--change", "patch", "--update", "KB5000001")
ROUNDS = 2
REFUSED = "the client is refused"


def without_quotes(text: str) -> str:
    return re.sub('["`]', "", text)


@dataclass(frozen=True)
class Answer:
    result: Json

    @property
    def parts(self) -> Json:
        parts: Json = self.result["answer"]["parts"]
        return parts

    @property
    def word(self) -> str:
        return str(self.parts["word"])

    @property
    def lines(self) -> list[Json]:
        """What is shown without -v, except what a plan solves, and the standing warnings with their fixes."""
        kept, is_standing = [], False
        for line in (line for block in self.parts["blocks"] for line in block.get("lines", [])):
            is_standing = has(STANDING, line["text"]) or is_standing and line["label"] in ("fix", "try")
            if not is_standing and line["label"] != "cures":
                kept.append(line)
        return kept + ([self.parts["next"]] if self.parts.get("next") else [])

    @property
    def findings(self) -> list[Json]:
        return [one for one in self.result.get("findings", []) if one["severity"] != "info" and not has(STANDING, one["rule"])]

    @property
    def text(self) -> str:
        return "\n".join([self.parts["clause"], *(line["text"] for line in self.lines),
                          *(f"{one['rule']} {one['message']} {one['help']}" for one in self.findings)])

    @property
    def commands(self) -> list[tuple[str, ...]]:
        """The commands of callboard that it prints for this cluster, without the file name."""
        texts = [one["text"] for line in self.lines for one in line.get("commands", []) if one["is_callboard"]]
        texts += re.findall(r"`(callboard [^`]+)`", self.text)
        return [tuple(word for word in shlex.split(text)[1:] if not word.startswith(("estate.toml", "export.json"))) for text in texts]

    @property
    def first_fix(self) -> list[str]:
        rest = dropwhile(lambda line: line["label"] not in ("fix", "try"), self.lines)
        return [line["text"] for line in takewhile(lambda line: line["label"] in ("fix", "try"), rest)]

    def names(self, slips: list[str]) -> bool:
        return any(has(SLIPS[slip], self.text) for slip in slips)

    def advises_on(self, slips: list[str]) -> bool:
        labels = {line["label"] for line in self.lines}
        return self.names(slips) and bool(labels & {"fix", "try", "to-do", "unknown", "assumed"} or any(one["help"] for one in self.findings))


@dataclass
class Cluster:
    """The cluster of a row, before or after a fix."""

    program: str
    row: Json
    file: Path
    answers: dict[tuple[str, ...], Answer] = field(default_factory=dict)

    def run(self, command: str, *more: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([self.program, command, self.file.name, *more], cwd=self.file.parent, capture_output=True,
                              stdin=subprocess.DEVNULL, encoding="utf-8", timeout=60)

    def ask(self, *words: str) -> Answer:
        if words not in self.answers:
            done = self.run(*words, "--format", "json")
            if not done.stdout.startswith("{"):
                raise NoAnswer(f"`{' '.join(words)}` exits with {done.returncode}: {' '.join(done.stderr.split())[:200]}")
            self.answers[words] = Answer(json.loads(done.stdout))
        return self.answers[words]

    def fault_after(self, steps: list[str], node: str) -> str:
        resource = estates.LAYOUTS[self.row["layout"]][1]
        if resource == "SSIS" and "client" not in self.row.get("omit", []):
            steps = [*steps, "client-save PC store=file-system package=New", "client-load PC store=file-system package=New"]
        result = self.ask("what-if", *shlex.split(" --then ".join(steps))).result
        state = result["after"]["resources"][resource]
        if (state["state"], state["node"]) != ("Online", node):
            return f"{resource} is {state['state']} on {state['node']}"
        loaded = state["in_force"] if state["effective"] != "unknown" else None
        if loaded and not (loaded["server_names"] == ["SALESSQL"] and all(
                path.startswith(("P:\\", "S:\\")) for path in [loaded["source"], *loaded["store_paths"]])):
            return f"SSIS has loaded {loaded['source']}: {', '.join(loaded['server_names'] + loaded['store_paths'])}"
        if refused := [one["verdict"] for one in result["run"]["clients"] if one["verdict"] not in ("allowed", "unknown")]:
            return f"{REFUSED} ({refused[0]})"
        return str(result["answer"]["sentences"][1]) if result["answer"]["verdict"] == "no" else ""

    @cached_property
    def fault(self) -> str:
        """Why the cluster does not work, or "". What the files cannot tell is no fault."""
        role, resource = estates.LAYOUTS[self.row["layout"]]
        for node in estates.nodes_of(self.row):
            move = f"failover '{resource}' to={node}" if self.row["layout"] == "group" else f"move {role} to={node}"
            there = [] if node == "NODE1" else [move]
            for steps in (there, [*there, f"reboot {node}", move], [*there, f"lose {node}", f"start {node}", move]):
                if steps and (fault := self.fault_after(steps, node)):
                    return f"after `{' then '.join(steps)}`, {fault}"
        return "a rolling patch is blocked" if self.ask(*PATCH).word == "NOT READY" else ""

    @property
    def is_acceptable(self) -> bool:
        """Missing permissions are only a warning in the reference (S-14, S-20), so it is enough that `report` shows them."""
        return not self.fault or REFUSED in self.fault and self.ask("report").names(self.row["slips"])

    def planned(self, folder: Path) -> "Cluster | None":
        """The cluster after the fix plan, or after the plan to which its answer refers."""
        for words in [FIX, *(one for one in self.ask(*FIX).commands if one[0] == "plan" and "-o" not in one)]:
            try:
                plan = self.ask(*words)
            except NoAnswer:
                continue  # It asks for a decision, such as a disk.
            if plan.word.startswith("READY"):
                for name, text in plan.result["origin"]["desired"].items():
                    (folder / name).parent.mkdir(parents=True, exist_ok=True)
                    (folder / name).write_text(text, encoding="utf-8")
                return Cluster(self.program, self.row, folder / "estate.toml")
        return None

    def rewritten(self, folder: Path) -> "Cluster | None":
        if self.file.suffix != ".toml" or not any(one["has_suggestion"] for one in self.ask("validate").result["findings"]):
            return None
        after = Cluster(self.program, self.row, shutil.copytree(self.file.parent, folder) / self.file.name)
        after.run("validate", "--suggest", "--write")
        return after


@dataclass
class Trial:
    row: Json
    place: Path
    first: Cluster
    later: list[Cluster] = field(default_factory=list)
    left_by_plans: str = ""

    @property
    def facts(self) -> Json:
        return {**estates.SOUND, **self.row.get("facts", {})}

    @property
    def has_ssis(self) -> bool:
        return estates.LAYOUTS[self.row["layout"]][1] == "SSIS"

    def control(self) -> Iterator[str]:
        if self.row["before"] != "any" and bool(self.first.fault) != (self.row["before"] == "fails"):
            yield self.first.fault or "the slip does no harm in the simulation"
        if not self.row["slips"] and (word := self.first.ask("report").word) != "NOTHING TO FIX":
            yield f"`report` says {word} about a sound cluster"

    def named(self) -> Iterator[str]:
        answer = self.first.ask("validate")
        for slip in self.row["slips"] if self.has_ssis else []:
            if not answer.advises_on([slip]):
                yield f"`validate` says {answer.word}, and does not name the slip `{slip}` with a fix"

    def circle(self) -> Iterator[str]:
        questions = {"validate": (), "report": (), "what-if": ("lose", "NODE1"), "plan": FIX[1:]}
        for cluster in (one for one in (self.first, *self.later) if one.fault):
            answers = {command: cluster.ask(command, *more) for command, more in questions.items()}
            pointers = {command: {words[0] for words in answer.commands} for command, answer in answers.items()
                        if any(line["label"] == "problem" for line in answer.lines) and not answer.names(self.row["slips"])}
            for command, others in pointers.items():
                if back := sorted(other for other in others - {command} if command in pointers.get(other, ())):
                    yield f"in {cluster.file.parent.name}, `{command}` and `{back[0]}` point to each other, and neither names the slip"
                    return

    def checkpoint(self) -> Iterator[str]:
        if not (self.facts["state"] and self.facts["checkpoint"]):
            return
        for command in ("validate", "report"):
            text = self.first.ask(command).text
            edit = re.search(r"(?i)\b(set|change|correct|edit) .{0,20}(entry|registry value|ServiceConfigFile)", text)
            # The checkpoint of a wrong key does no harm until it is corrected.
            if edit and (self.facts["checkpoint"] == estates.SOUND["checkpoint"] or has("checkpoint", text[:edit.start()])):
                if not has(SAFE_EDIT, text):
                    yield f"`{command}` advises a registry edit that the checkpoint will undo"
                    return

    def by_hand(self) -> Iterator[str]:
        answer = self.first.ask("validate")
        if self.facts["state"] == "Offline" and (fault := self.first.fault_after(["online SSIS"], "NODE1")):
            row = {"layout": self.row["layout"], "facts": {"state": "Offline"}}
            twin = Cluster(self.first.program, row, write(row, self.place, self.place / "only-offline"))
            if answer.first_fix == twin.ask("validate").first_fix:
                yield f"the first fix is `{'; '.join(answer.first_fix)}`, as if nothing else were wrong, but then {fault}"
        is_running_wrongly = self.has_ssis and not self.facts["state"] and self.first.fault and (
            "has loaded" in self.first.fault_after(["pause NODE2"], "NODE1"))
        if is_running_wrongly and not has(RESTART, answer.text):
            yield "`validate` does not say to restart SSIS, which reads its configuration only when it starts"

    def same_steps(self) -> Iterator[str]:
        """Each command that gives the planned remedy for SSIS gives all its steps, in their order."""
        if not self.has_ssis or self.row.get("needs-person") or self.row["before"] != "fails":
            return
        problems = self.first.ask(*FIX).result["answer"]["problems"]
        remedies = {tuple(one["fix"]) for one in problems["broken_now"] + problems["mistakes"] if one["remedy"] == "change"}
        if len(remedies) > 1:
            yield f"the fix plan has {len(remedies)} remedies"
        if not remedies:
            return

        steps = ".*".join(re.escape(without_quotes(step)) for step in remedies.pop())
        for words in (("validate",), ("report",), ("hop",), ("what-if", "lose", "NODE1")):
            answer = self.first.ask(*words)
            fixes = " ".join(line["text"] for line in answer.lines if line["label"] == "fix")
            if not has(steps, without_quotes(fixes)) and not answer.word.startswith(("YES", "WORKS")):
                yield f"`{words[0]}` does not give the steps of the fix plan"

    def follow(self, route: str, words: tuple[str, ...]) -> Iterator[str]:
        cluster = self.first
        for number in range(1, ROUNDS + 1):
            after = (cluster.planned if route == "plan" else cluster.rewritten)(self.place / f"{route}-{number}")
            if not after:
                break
            self.later.append(cluster := after)
            if not cluster.fault:
                return
        if cluster.is_acceptable:
            return
        # A resource that has failed must be brought online too.
        left = self.row["slips"] + (["online"] if self.facts["state"] else [])
        if not (answer := cluster.ask(*words)).advises_on(left):
            yield f"in {cluster.file.parent.name}, `{' '.join(words)}` says {answer.word}, and not what is left: {cluster.fault}"
        elif route == "plan":
            self.left_by_plans = cluster.fault

    def whole(self) -> Iterator[str]:
        if self.left_by_plans and not self.row.get("needs-person"):
            yield f"nothing here needs a person, but the plans leave this: {self.left_by_plans}"

    def all_clear(self) -> Iterator[str]:
        for cluster in (self.first, *self.later):
            if not cluster.is_acceptable and cluster.ask("report").word == "NOTHING TO FIX":
                yield f"in {cluster.file.parent.name}, `report` says NOTHING TO FIX, but {cluster.fault}"
                return

    def misses(self) -> Iterator[tuple[str, str]]:
        # The last three laws look at the clusters that `follow` has made.
        laws = {"control": self.control(), "named": self.named(), "checkpoint": self.checkpoint(), "by-hand": self.by_hand(),
                "same-steps": self.same_steps(), "plan": self.follow("plan", FIX), "suggest": self.follow("suggest", ("validate",)),
                "whole": self.whole(), "circle": self.circle(), "all-clear": self.all_clear()}
        for name, law in laws.items():
            try:
                yield from ((name, miss) for miss in law)
            except (NoAnswer, subprocess.TimeoutExpired) as error:
                yield name, str(error)


def write(row: Json, beside: Path, folder: Path) -> Path:
    if "export" not in row:
        estates.Estate(row).write(folder)
        return folder / "estate.toml"
    folder.mkdir(parents=True)
    return Path(shutil.copy(beside / row["export"], folder / "export.json"))


def main() -> int:
    options = command_line(__file__, __doc__).parse_args()

    def find_misses(row: Json, place: Path) -> Iterator[str]:
        first = Cluster(options.callboard, row, write(row, options.rows.parent, place / "start"))
        return (f"{law}: {miss}" for law, miss in Trial(row, place, first).misses())

    return check_rows(options, find_misses)


if __name__ == "__main__":
    sys.exit(main())
