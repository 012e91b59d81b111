"""Asks `what-if`, and reads the record of its run."""

import json
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path

from seeds import Json, NoAnswer

Step = tuple[str, ...]
"""The words of one fault or action."""

ESTATE = "estate.toml"
UP = ("Up", "Paused")
LEAVES = ("quorum-lost", "cluster-service-stopped", "forced-partition-met", "forming-failed")


class Rejected(NoAnswer):
    """The program does not accept the question, such as a step whose time comes before the cluster is stable."""


def host_of(server: str | None) -> str:
    return (server or "").partition("\\")[0]


@dataclass
class Run:
    """The JSON of one `what-if`. Only `answer` and `text` are the short answer; all else is read from the record."""

    estate: Json
    steps: list[Step]
    document: Json

    @property
    def answer(self) -> Json:
        return dict(self.document["answer"])

    @cached_property
    def text(self) -> str:
        return "\n".join([*self.answer["sentences"], *self.answer["to_do"]])

    @property
    def end(self) -> int:
        return int(self.document["end"]["at_ms"])

    @property
    def up(self) -> list[str]:
        return [name for name, node in self.document["after"]["nodes"].items() if node["state"] in UP]

    @property
    def paused(self) -> list[str]:
        return [name for name, node in self.document["after"]["nodes"].items() if node["state"] == "Paused"]

    def listed(self, key: str) -> list[Json]:
        return list(self.document["run"].get(key, []))

    def records(self, *kinds: str) -> list[Json]:
        return [record for record in self.listed("trace") if record["kind"] in kinds]

    def owner(self, role: str) -> str:
        return str(self.document["after"]["groups"][role]["owner"])

    def role_of(self, resource: str) -> str:
        return str(next(one["group"] for one in self.estate["resource"] if one["name"] == resource))

    @cached_property
    def offline(self) -> set[str]:
        """The roles with a service that clients cannot use at the end."""
        return {outage["role"] for outage in self.listed("role_outages") if outage["to_ms"] is None}

    @cached_property
    def wrong(self) -> set[str]:
        """The roles whose SSIS ends with a wrong configuration that it did not have before."""
        before, after = (self.document[moment]["resources"] for moment in ("before", "after"))
        harmless = {name: (None, "as-intended", one["effective"]) for name, one in before.items()}
        return {self.role_of(name) for name, one in after.items() if one["effective"] not in harmless[name]}

    @cached_property
    def lost_data(self) -> set[str]:
        return {loss["role"] for loss in self.listed("data_loss") if loss["done"] and loss["loss"] == "possible"}

    def downtime(self, role: str) -> int:
        outages = [outage for outage in self.listed("role_outages") if outage["role"] == role]
        return sum((outage["to_ms"] or self.end) - outage["from_ms"] for outage in outages)

    def interrupted_after(self, night: "Run") -> list[str]:
        """The services that work at the end of `night`, and go offline in this continuation of it."""
        outages = [one for one in self.listed("role_outages") if one["role"] != "Available Storage"]
        services = {name for one in outages for name in one["resources"]}
        later = {one["object"] for one in self.listed("outages") if one["from_ms"] >= night.end}
        states = night.document["after"]["resources"]
        return sorted(name for name in services & later if states[name]["state"] == "Online")

    def memberships(self) -> Iterator[tuple[Json, set[str]]]:
        """Each record, with the nodes that are up in any cluster after it."""
        up = {name for name, node in self.document["before"]["nodes"].items() if node["state"] in UP}
        for record in self.listed("trace"):
            if record["kind"] == "node-state-changed":
                up = up | {record["object"]} if record["to"] in UP else up - {record["object"]}
            elif record["kind"] in LEAVES or (record["kind"], record["to"]) == ("injected", "node-power-off"):
                up = up - {record["node"]}
            yield record, up

    @cached_property
    def stops(self) -> list[tuple[int, int]]:
        """The periods in which no node was up."""
        periods: list[tuple[int, int]] = []
        was_running = True
        for record, up in self.memberships():
            if was_running and not up:
                periods.append((record["t_ms"], self.end))
            elif up and not was_running:
                periods[-1] = (periods[-1][0], record["t_ms"])
            was_running = bool(up)
        return periods

    @cached_property
    def is_split(self) -> bool:
        """Whether a node has formed a cluster beside a running one, and members of both have stayed up since."""
        pairs: list[tuple[str, set[str]]] = []
        for record, up in self.memberships():
            if record["kind"] == "cluster-formed":
                pairs.append((record["node"], up - {record["node"]}))
            elif record["kind"] != "node-state-changed" or record["to"] not in UP:
                pairs = [(founder, others & up) for founder, others in pairs if founder in up]
        return any(others for _, others in pairs)

    @cached_property
    def suspended(self) -> list[tuple[str, str]]:
        """The groups and nodes whose data movement is suspended at the end."""
        last = {}
        for record in self.records("replica-suspended", "replica-resumed", "primary-changed"):
            last[record["object"], host_of(record["to"])] = record["kind"]
        return [replica for replica, kind in last.items() if kind == "replica-suspended"]

    def writes_without(self, group: str, node: str, until: int) -> int:
        """For how long a primary has accepted writes that the replica on `node` lacks, if that takes over at `until`.

        An old primary that goes on in another cluster counts until it stops.
        """
        cut: dict[str, int] = {}
        for record, up in self.memberships():
            if record["t_ms"] >= until or record["object"] != group:
                continue
            if record["to"] == "Online" and node in up:  # A primary that starts records no new sessions.
                cut.pop("replica-disconnected", None)
            elif record["kind"] == "primary-changed" and host_of(record["from"]) == node != record["node"]:
                cut.setdefault("replica-disconnected", record["t_ms"])
            elif host_of(record["to"]) == node:
                match record["kind"]:
                    case "replica-disconnected" | "replica-suspended":
                        cut.setdefault(record["kind"], record["t_ms"])
                    case "replica-connected":
                        cut.pop("replica-disconnected", None)
                    case "replica-resumed":
                        cut.pop("replica-suspended", None)
                    case "primary-changed" | "replica-synchronized":
                        cut.clear()
        if not cut:
            return 0
        own = [one for one in self.listed("outages") if one["object"] == group]
        outages = [(one["from_ms"], one["to_ms"] or self.end) for one in own]
        first = min(cut.values())
        last = min([max(start, until) for start, end in outages if end >= until], default=self.end)
        return last - first - sum(max(0, min(end, last) - max(start, first)) for start, end in outages)

    def missing_writes(self, role: str) -> int:
        """The longest time of writes that a new primary of this role lacks."""
        changes = [one for one in self.records("primary-changed") if self.role_of(one["object"]) == role]
        return max((self.writes_without(one["object"], one["node"], one["t_ms"]) for one in changes), default=0)


@dataclass
class Trial:
    """One cluster in its scratch folder."""

    program: Path
    folder: Path
    estate: Json = field(default_factory=dict)
    runs: dict[tuple[str, ...], Run] = field(default_factory=dict)

    def start(self, *words: str) -> str:
        done = subprocess.run(
            [self.program, *words],
            cwd=self.folder,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            encoding="utf-8",
            timeout=120,
            check=False,
        )
        if done.returncode != 0 or "panicked" in done.stderr:
            error = Rejected if done.returncode == 2 else NoAnswer
            raise error(f"`{' '.join(words)}` exits with {done.returncode}: {done.stderr[:200]!r}")
        return done.stdout

    def simulate(self, steps: list[Step], *options: str, file: str = ESTATE) -> Run:
        words = (*question(steps, file), *options)
        if words not in self.runs:
            self.runs[words] = Run(self.estate, steps, json.loads(self.start(*words, "--format", "json")))
        return self.runs[words]


def untimed(step: Step) -> Step:
    return tuple(word for word in step if not word.startswith("at="))


def question(steps: list[Step], file: str = ESTATE) -> list[str]:
    return ["what-if", file, *[word for step in steps for word in ("--then", *step)][1:]]
