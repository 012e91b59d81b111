#!/usr/bin/env python3
"""Exports the end of a random bad night through `serve`, and follows the way back that `report` gives for it."""

import hashlib
import json
import os
import random
import shutil
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path += [str(HERE.parent), str(HERE.parent / "any-outage")]

from following import follow  # noqa: E402
from laws import Miss, reasons, spelled  # noqa: E402
from nights import GROUP, Event, Night, Step, draw_cluster  # noqa: E402
from runs import ESTATE, Run, Trial, host_of  # noqa: E402
from seeds import Json, NoAnswer, Outcome, check_seeds, has  # noqa: E402

FIRST_CORRECT = "no simulated repair or restart brings|so no recovery is known|check again before you bring it online"
MAX_EXPORTS = 3
"""How often a reader collects in all, if the last step keeps telling them to."""


class WideNight(Night):
    """Also has failed disks, stopped instances and lost databases. No fault ends by itself."""

    steps: list[Step]
    repairs: list[Step]

    def faults(self, kind: str) -> Iterator[Event]:
        yield from super().faults(kind)
        if kind == "disk":
            for disk in self.resources("Physical Disk"):
                yield Event(("disk-corrupt", disk["name"]), (("repair", disk["name"], "fault=disk-corrupt"),))
            for group in self.resources(GROUP):
                if self.owner(group["group"]) in self.powered:
                    yield from (Event(("database-loss", name)) for name in group.get("databases", [])[:1])
        elif kind == "service":
            for node in (one for one in self.estate["node"] if one["name"] in self.powered):
                for one in node.get("service", []):
                    if has(r"^MSSQL(SERVER|\$)", one["name"]) and node["name"] in self.replica_hosts():
                        yield Event(("service-kill", one["name"], f"node={node['name']}"))

    def replica_hosts(self) -> list[str]:
        return [node for group in self.resources(GROUP) for node in self.replica_nodes(group)]

    def add_event(self, chance: random.Random) -> None:
        event = self.draw_event(chance)
        self.repairs = [repair for repair in self.repairs if repair != event.step]
        self.repairs += [repair for repair in event.repairs if repair not in self.repairs]
        self.steps = [*self.steps, event.step]


def broken_roles(run: Run) -> set[str]:
    return run.offline - {"Available Storage"} | {one["role"] for one in reasons(run, "not-working") if one["detail"] == "database-lost"}


def survivors(night: Night, run: Run) -> list[str]:
    """The nodes on which somebody can log on: the members, if there are any."""
    hung = [step[1] for step in night.repairs if "fault=node-hang" in step]
    cut = [step[1] for step in night.steps if step[0] == "network-cut" and ("network-heal",) in night.repairs]
    if not run.up and any(one["name"] in cut for one in night.estate.get("network", [])):
        return []
    return [node for node in run.up if node not in hung] if run.up else [node for node in night.powered if node not in hung + cut]


def draw_outage(chance: random.Random, trial: Trial) -> tuple[Night, Run] | None:
    for _ in range(8):
        night = WideNight(trial.estate)
        for _ in range(chance.choices((1, 2, 3, 4), (2, 3, 4, 5))[0]):
            night.add_event(chance)
            night.run = trial.simulate(night.steps)
        run = trial.simulate(night.steps)
        if broken_roles(run) and not run.is_split and survivors(night, run):
            return night, run
    return None


def run_mock(trial: Trial, night: Night, survivor: str, folder: str, instances: str = "") -> None:
    (trial.folder / folder).mkdir()
    steps = json.dumps([{"words": step} for step in night.steps])
    done = subprocess.run(
        [os.environ.get("PWSH", "pwsh"), "-NoProfile", "-File", HERE / "export.ps1", steps, survivor, folder, instances],
        cwd=trial.folder,
        env=os.environ | {"CALLBOARD_CLUSTER": ESTATE},
        capture_output=True,
        timeout=300,
        check=False,
    )
    (trial.folder / f"{folder}.log").write_bytes(done.stdout + done.stderr)
    if not any((trial.folder / folder).iterdir()):
        raise NoAnswer(f"the collector has written nothing: {done.stderr[-300:]!r}")


def export(trial: Trial, night: Night, survivor: str) -> list[str]:
    """Returns the folders with an export of the outage, each alone and beside the export from before."""
    trial.start("serve", "--module", "modules")
    trial.start("import", "--collector", "-o", "collect.ps1")
    trial.start("import", "--query", "-o", "replicas.sql")
    (trial.folder / "query").mkdir()
    servers = {one["replica-server-name"] for one in trial.estate.get("replica", [])}
    run_mock(trial, night, survivor, "collector", ",".join(sorted(one for one in servers if host_of(one) == survivor)))

    folders = [name for name in ("collector", "query") if any((trial.folder / name).iterdir())]
    for name in folders:
        for source in ("before", name):
            shutil.copytree(trial.folder / source, trial.folder / f"{name}-and-before", dirs_exist_ok=True)
    return [one for name in folders for one in (name, f"{name}-and-before")]


def export_again(trial: Trial, night: Night, node: str, earlier: str) -> str:
    """Returns the folder with the collector's files of a later moment. It has the export from before if `earlier` has."""
    folder = f"again-{hashlib.sha256(repr((night.steps, node)).encode()).hexdigest()[:8]}"
    if not (trial.folder / folder).exists():
        run_mock(trial, night, node, folder)
    if not earlier.endswith("-and-before"):
        return folder
    for source in ("before", folder):
        shutil.copytree(trial.folder / source, trial.folder / f"{folder}-and-before", dirs_exist_ok=True)
    return f"{folder}-and-before"


def ask(trial: Trial, *words: str) -> Json:
    document = json.loads(trial.start(*words, "--format", "json"))
    return dict(document.get("answer", document))


def ways_of(answer: Json) -> list[Json]:
    return [one for one in answer["advice"] if one["kind"] == "recovery" and one["commands"]]


def first_steps(answer: Json) -> list[Json]:
    """The look at the present state, and the step after it."""
    lines = [line for block in answer["parts"]["blocks"] for line in block.get("lines", [])]
    return list(next((line["steps"][:2] for line in lines if line.get("steps")), []))


def visible_roles(night: Night, run: Run, folder: str, survivor: str) -> set[str]:
    """The query tells only of the groups of its instance."""
    own = {one["group"] for one in night.resources(GROUP) if survivor in night.replica_nodes(one)}
    return broken_roles(run) & own if folder.startswith("query") and run.up else broken_roles(run)


def roles_of(night: Night, way: Json) -> set[str]:
    """The query does not have the name of a role, so there it is called like its group."""
    return {one["group"] for one in night.resources(GROUP) if one["name"] in way["restores"]} | set(way["restores"])


def roles_to_query(night: Night, text: str) -> set[str]:
    """The roles for whose primary an answer asks. `text` is JSON."""
    replicas = night.estate.get("replica", [])
    asked = [one for one in replicas if json.dumps(f"on the primary, `{one['replica-server-name']}`")[1:-1] in text]
    return {one["group"] for one in night.resources(GROUP) if any(own["availability-group"] == one["name"] for own in asked)}


def foresees(way: Json, after: Run) -> bool:
    """Whether the steps tell the reader what to do about the very thing for which they fail."""
    steps = " ".join(one["text"] for one in way["commands"])
    return (
        "41125" in after.text and "41125" in steps
        or has("does not start on|is not running on", after.text) and has("find out why .* failed", steps)
    )


@dataclass(frozen=True)
class Reading:
    """An export in `folder` of the end of `night`. `history` has the folders that have led to it."""

    night: Night
    folder: str
    history: tuple[str, ...] = ()

    def __str__(self) -> str:
        return ", then ".join((*self.history, self.folder))


def follow_ways(trial: Trial, reading: Reading, answer: Json, broken: set[str]) -> Iterator[Miss]:
    """Follows each way to its last step, which may be to collect again."""
    night = reading.night
    lost_before = losses(trial.simulate(night.steps))
    for number, way in enumerate(ways_of(answer), 1):
        steps = follow(night, way)
        after = trial.simulate(night.steps + steps)
        if len(losses(after)) > len(lost_before) and not way["loses_data"]:
            yield "b-loss", f"{reading}: way {number} loses data in {losses(after)[-1]['role']}, and does not say so"

        failed = promised_roles(night, way, broken) & broken_roles(after)
        if not failed or foresees(way, after):
            continue
        last = way["commands"][-1]
        if has("if not, run the collector", last["text"]) and len(reading.history) + 1 < MAX_EXPORTS:
            later = continued(night, steps)
            again = Reading(later, export_again(trial, later, last["server"], reading.folder), (*reading.history, reading.folder))
            yield from judge_again(trial, again, failed)
        else:
            yield "c-works", f"{reading}: way {number} leaves {sorted(failed)} broken: {spelled(steps)}"


def losses(run: Run) -> list[Json]:
    return [one for one in run.listed("data_loss") if one["done"] and one["loss"] == "possible"]


def promised_roles(night: Night, way: Json, broken: set[str]) -> set[str]:
    """Steps without simulation name no roles, so they stand for all."""
    return broken & roles_of(night, way) if way["simulated"] else broken


def continued(night: Night, steps: list[Step]) -> Night:
    repairs = [one for one in night.repairs if one not in steps]
    repairs += [("node-start", step[1]) for step in steps if step[0] == "node-power-off"]
    return replace(night, steps=night.steps + steps, repairs=repairs)


def find_unanswered(trial: Trial, reading: Reading, answer: Json, broken: set[str]) -> Iterator[Miss]:
    """Each role without a way must be named, and one that is offline needs a reason why it has none."""
    open_roles = broken.difference(*(promised_roles(reading.night, way, broken) for way in ways_of(answer)))
    told = " ".join(one["text"] for one in answer["problems"]["broken_now"])
    stranded = open_roles & trial.simulate(reading.night.steps).offline
    if untold := [role for role in open_roles if role not in told and not has("has no quorum|have no quorum", told)]:
        yield "c-works", f"{reading}: nothing is said of {untold}"
    elif stranded and not has(FIRST_CORRECT, json.dumps(answer["parts"])):
        yield "c-works", f"{reading}: there are no steps for {sorted(stranded)}"


def judge_again(trial: Trial, reading: Reading, broken: set[str]) -> Iterator[Miss]:
    answer = ask(trial, "report", reading.folder)
    if answer["parts"]["word"] != "BROKEN NOW":
        yield "a-no-problem", f"{reading}: {answer['sentences'][0]}"
        return
    yield from follow_ways(trial, reading, answer, broken)
    yield from find_unanswered(trial, reading, answer, broken)


def judge(trial: Trial, night: Night, run: Run, folder: str, survivor: str) -> Iterator[Miss]:
    broken = visible_roles(night, run, folder, survivor)
    if not broken:
        return
    answer = ask(trial, "report", folder)
    # A secondary cannot see the databases of its primary, and a stopped instance answers no query.
    text = json.dumps(answer["parts"])
    asks_for_primary = folder.startswith("query") and has("run the query on the primary", text)
    asks_for_instance = folder == "query" and has("its availability groups were not read; run the query there too", text)
    if answer["parts"]["word"] != "BROKEN NOW":
        if answer["parts"]["word"] == "NOTHING TO FIX" or not (asks_for_primary or asks_for_instance):
            yield "a-no-problem", f"{folder}: {answer['sentences'][0]}"
        return

    reading = Reading(night, folder)
    yield from follow_ways(trial, reading, answer, broken)
    if asks_for_primary:
        broken -= roles_to_query(night, text)
    if asks_for_instance:
        broken &= {one["name"] for one in night.resources(GROUP) if one["name"] in text}
    yield from find_unanswered(trial, reading, answer, broken)

    # Setting the clock changes no state.
    for words in (("what-if", folder, "clock", "time-of-day=12:00"), ("explain", "cluster-down", folder)):
        other = first_steps(ask(trial, *words))
        # A run can outlast a failure, and then says that it assumes the recovery.
        if first_steps(answer) != other and (other or words[0] == "explain"):
            yield "d-agree", f"{folder}: {words[0]} begins with other steps than report"


def ends_alike(trial: Trial, night: Night, run: Run) -> bool:
    """In the mock more time passes, in which a retry can end an outage, or a lost witness can be noticed. And where chance
    decides, the mock takes the typical outcome and `what-if` the worst, so a group can end on another primary.
    """
    state = json.loads((trial.folder / "collector.state.json").read_text(encoding="utf-8"))
    roles = {one["name"]: one for one in filter(None, state["roles"])}
    running = {one["group"] for one in night.resources(GROUP)} & set(roles) - run.offline
    return (
        set(filter(None, state["members"])) == set(run.up)
        and all(roles[name]["state"] != "Online" for name in run.offline & set(roles))
        and all(roles[name]["state"].endswith("Online") and roles[name]["owner"] == run.owner(name) for name in running)
    )


def play(program: Path, seed: int, folder: Path) -> Outcome:
    chance = random.Random(seed)
    while True:
        shutil.rmtree(folder)
        folder.mkdir()
        trial = Trial(program, folder)
        cluster = draw_cluster(chance, trial)
        if not (drawn := draw_outage(chance, trial)):
            continue

        night, run = drawn
        survivor = chance.choice(survivors(night, run))
        try:
            exports = export(trial, night, survivor)
            if not ends_alike(trial, night, run):
                continue
            misses = [miss for name in exports for miss in judge(trial, night, run, name, survivor)]
        except (NoAnswer, NotImplementedError, subprocess.TimeoutExpired) as error:
            misses = [("e-answer", str(error))]
        return Outcome(f"{cluster}: {spelled(night.steps)}; read on {survivor}", len(night.steps), misses)


if __name__ == "__main__":
    sys.exit(check_seeds(__doc__, "events", play))
