"""Draws a cluster and a bad night from a seed."""

import gzip
import json
import random
import re
import tomllib
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from runs import ESTATE, Run, Step, Trial, host_of, untimed
from seeds import Json

LIVED_IN = Path(__file__).resolve().parents[2] / "tables" / "lived-in"
READ_AT = datetime(2026, 6, 1, 12, tzinfo=UTC)
SOUND = "sound.toml"
"""The estate without its latent fault."""
GROUP = "SQL Server Availability Group"
FORCE = "allow-data-loss=true"

EXAMPLES = {"contoso": 6, "two-data-centers": 6, "clustered-replica": 4, "two-subnets": 3, "dr3": 3, "replica-pair": 2,
            "ssis-same-role": 2, "ssis-own-role": 2, "second-node": 1, "other-side": 1}
EXPORTS = {"shop": 4, "az": 3, "fci": 3, "dwh": 2, "std": 2, "erp": 1}
FAULTS = {"node": 6, "site": 8, "partition": 7, "network": 3, "witness": 2, "disk": 2, "service": 3, "maintenance": 6}
ACTIONS = {"bring back": 3, "start": 2, "move": 1, "failover": 2, "force failover": 12, "force quorum": 9, "resume": 3}
LENGTHS = ("", "", "", "", "", "", "", "45s", "10min", "2h")
PAUSES_IN_MINUTES = (0, 0, 0, 5, 20, 90)


# The cluster


def pick(chance: random.Random, weights: dict[str, int]) -> str:
    return chance.choices(list(weights), list(weights.values()))[0]


def as_toml(value: Any) -> str:
    if isinstance(value, dict):
        return "{ " + ", ".join(f"{json.dumps(key)} = {as_toml(one)}" for key, one in value.items()) + " }"
    if isinstance(value, list):
        return "[" + ", ".join(map(as_toml, value)) + "]"
    return json.dumps(value)


def fresh_export(name: str) -> str:
    age = datetime.now(UTC) - READ_AT

    def move(time: re.Match[str]) -> str:
        return (datetime.fromisoformat(time[0]) + age).isoformat(timespec="seconds")

    text = gzip.decompress((LIVED_IN / f"{name}.json.gz").read_bytes()).decode()
    return re.sub(r"20\d\d-\d\d-\d\dT\d\d:\d\d:\d\d", move, text)


def running_services(estate: Json) -> Iterator[tuple[str, str, bool]]:
    """The service of each role: its node, its name, and whether the cluster starts it."""
    owners = {group["name"]: group.get("owner-node") for group in estate["group"]}
    for one in estate["resource"]:
        node = owners[one["group"]]
        if one["type"] == "Generic Service":
            yield node, one["service-name"], True
        elif one["type"] == "SQL Server":
            yield node, service_of(one.get("instance-name", "")), True
        for replica in estate.get("replica", []):
            host, _, instance = replica["replica-server-name"].partition("\\")
            if (replica["availability-group"], host) == (one["name"], node):
                yield node, service_of(instance), False


def service_of(instance: str) -> str:
    return "MSSQLSERVER" if instance in ("", "MSSQLSERVER") else f"MSSQL${instance}"


def add_latent_fault(chance: random.Random, estate: Json) -> str:
    """Spoils something that does no harm until a failover, and says what."""
    running = set(running_services(estate))
    options: list[tuple[str, Json, Json]] = []
    for node in estate["node"]:
        for service in node.get("service", []):
            users = [(host, is_clustered) for host, name, is_clustered in running if name == service["name"]]
            if users and "TELEMETRY" not in service["name"] and all(host != node["name"] for host, _ in users):
                options += [(kind, node, service) for kind in ["disabled", "missing"][: 1 + users[0][1]]]
    options += [("manual", one, {}) for one in estate.get("replica", []) if one["failover-mode"] == "AUTOMATIC"]
    if not options:
        return ""
    kind, holder, service = chance.choice(options)
    if kind == "manual":
        holder["failover-mode"] = "MANUAL"
        return f"manual failover on {holder['replica-server-name']}"
    if kind == "missing":
        holder["service"].remove(service)
    else:
        service["start-type"] = "Disabled"
    return f"{service['name']} {kind} on {holder['name']}"


def draw_cluster(chance: random.Random, trial: Trial) -> str:
    """Writes the estate, and returns its description."""
    name = pick(chance, EXAMPLES | EXPORTS)
    path = trial.folder / ESTATE
    if name in EXAMPLES:
        trial.start("example", name)
        (trial.folder / f"{name}.toml").rename(path)
    else:
        (trial.folder / "collected.json").write_text(fresh_export(name), encoding="utf-8")
        trial.start("import", "collected.json", "-o", ".")
    trial.estate = tomllib.loads(path.read_text(encoding="utf-8"))
    if chance.random() < 0.4 and (fault := add_latent_fault(chance, trial.estate)):
        path.rename(trial.folder / SOUND)
        path.write_text("".join(f"{key} = {as_toml(one)}\n" for key, one in trial.estate.items()), encoding="utf-8")
        return f"{name}, {fault}"
    return name


# The night


@dataclass(frozen=True)
class Event:
    step: Step
    repairs: tuple[Step, ...] = ()
    """The steps that end this fault."""
    can_end: bool = False
    """Whether the verb takes `lasts`."""


@dataclass
class Night:
    """The steps so far. Administrators see the state at the end of `run`, but not callboard's answer."""

    estate: Json
    steps: list[Step] = field(default_factory=list)
    repairs: list[Step] = field(default_factory=list)
    """The steps that would end the faults that still last."""
    run: Run | None = None

    @property
    def nodes(self) -> list[str]:
        return [node["name"] for node in self.estate["node"]]

    @property
    def powered(self) -> list[str]:
        return [node for node in self.nodes if ("node-start", node) not in self.repairs]

    def resources(self, *types: str) -> list[Json]:
        """Those that clients need."""
        needed = [one for one in self.estate["resource"] if one["group"] not in ("Cluster Group", "Available Storage")]
        return [one for one in needed if one["type"] in types and "TELEMETRY" not in one.get("service-name", "")]

    def owner(self, role: str) -> str:
        stated = next(group["owner-node"] for group in self.estate["group"] if group["name"] == role)
        return self.run.owner(role) if self.run else str(stated)

    def sites(self) -> dict[str, list[str]]:
        """The nodes of each site, or else of each subnet."""
        places: dict[str, list[str]] = {}
        for node in self.estate["node"]:
            places.setdefault(node.get("site") or node.get("subnet", ""), []).append(node["name"])
        return places

    def replica_nodes(self, group: Json) -> list[str]:
        """The nodes of a group's stand-alone replicas."""
        replicas = [one for one in self.estate.get("replica", []) if one["availability-group"] == group["name"]]
        return [node for node in self.nodes if any(host_of(one["replica-server-name"]) == node for one in replicas)]

    def faults(self, kind: str) -> Iterator[Event]:
        services = self.resources(GROUP, "SQL Server", "Generic Service")
        busy = [node for one in services if (node := self.owner(one["group"])) in self.powered]
        heal = (("network-heal",),)
        match kind:
            case "node":
                for node in self.powered + sorted(set(busy)):
                    yield from [Event(("node-power-off", node), (("node-start", node),), can_end=True)] * 4
                    yield Event(("shutdown", node), (("node-start", node),))
                    yield Event(("reboot", node))
                    yield Event(("node-hang", node), (("repair", node, "fault=node-hang"),), can_end=True)
            case "site" if len(self.sites()) > 1:
                for name, site in self.sites().items():
                    nodes = [node for node in site if node in self.powered]
                    starts = tuple(("node-start", node) for node in nodes)
                    yield from [Event(("node-power-off", *nodes), starts, can_end=True)] * len(nodes)
                    if "site" in self.estate["node"][0]:
                        yield from [Event(("site-loss", name), starts)] * len(nodes)
            case "partition":
                sites = list(self.sites().values())
                for side in sites[:1] if len(sites) > 1 else [[node] for node in self.nodes]:
                    others = [node for node in self.nodes if node not in side]
                    yield Event(("network-cut", f"between={'+'.join(side)},{'+'.join(others)}"), heal, can_end=True)
            case "network":
                for name in self.powered + [network["name"] for network in self.estate.get("network", [])]:
                    yield Event(("network-cut", name), heal, can_end=True)
            case "witness" if "quorum" in self.estate and ("witness-return",) not in self.repairs:
                yield Event(("witness-loss",), (("witness-return",),), can_end=True)
            case "disk":
                for disk in self.resources("Physical Disk"):
                    for where in [(), (f"node={self.owner(disk['group'])}",)]:
                        repair = ("repair", disk["name"], "fault=disk-path-loss", *where)
                        yield Event(("disk-path-loss", disk["name"], *where), (repair,), can_end=True)
            case "maintenance":
                for node in self.run.up if self.run else self.nodes:
                    resume = ("resume", node, "failback=no")
                    if resume not in self.repairs:
                        yield from (Event((verb, node), (resume,)) for verb in ("pause", "drain"))
            case "service" if not self.run or self.run.up:
                for one in services:
                    if self.run and one["group"] in self.run.offline:
                        continue
                    # The cluster does not restart the instance of a stand-alone replica.
                    start = (("service-start", one["name"]),) if one["type"] == GROUP else ()
                    yield from [Event(("service-kill", one["name"]), start)] * 2
                    yield Event(("service-kill", "ClusSvc", f"node={self.owner(one['group'])}"))

    def actions(self, kind: str, run: Run) -> Iterator[Step]:
        groups = self.resources(GROUP)
        forced = [step[1] for step in self.steps if "how=force-quorum" in step and step[1] in run.up]
        match kind:
            case "bring back":
                yield from (step for step in self.repairs if step[0] != "service-start" or self.powered == self.nodes)
            case "start" if run.up:
                yield from (("online", role) for role in sorted(run.offline))
            case "move":
                for one in self.resources("SQL Server", "Generic Service", "File Server"):
                    owners = [node for node in run.up if node in one.get("possible-owners", self.nodes)]
                    yield from (("move", one["group"], f"to={to}") for to in owners if to != run.owner(one["group"]))
            case "failover" | "force failover":
                for group in groups:
                    is_down = group["group"] in run.offline
                    targets = [node for node in self.replica_nodes(group) if node in run.up]
                    targets = [node for node in targets if is_down or node != run.owner(group["group"])]
                    if kind == "failover":
                        yield from (("failover", group["name"], f"to={node}") for node in targets)
                    else:  # On a side that was forced, the group looks down. Error 41142 itself suggests force.
                        refused = [one["node"] for one in run.records("refused") if one["object"] == group["name"]]
                        targets = [node for node in targets if is_down or node in forced + refused]
                        yield from (("failover", group["name"], f"to={node}", FORCE) for node in targets)
            case "force quorum" if not forced:
                unreachable = [step[1] for step in self.steps if step[0] in ("network-cut", "node-hang")]
                outside = [node for node in self.powered if node not in run.up + unreachable]
                yield from (("node-start", node, "how=force-quorum") for node in outside)
            case "resume":
                yield from (("resume", group, f"node={node}") for group, node in run.suspended if node in run.up)

    def urge(self, run: Run) -> float:
        """The chance that the next event is an administrator's action, and not another fault."""
        if run.offline or run.is_split:
            return 0.85
        return 0.6 if len(run.up) < len(self.nodes) else 0.3

    def draw_event(self, chance: random.Random) -> Event:
        if self.run and chance.random() < self.urge(self.run):
            done = [untimed(step) for step in self.steps]
            actions = {kind: [one for one in self.actions(kind, self.run) if one not in done] for kind in ACTIONS}
            if possible := {kind: weight for kind, weight in ACTIONS.items() if actions[kind]}:
                return Event(chance.choice(actions[pick(chance, possible)]))
        lasting = [step[:2] for step in self.steps if self.repairs and step[0] != "node-power-off"]
        faults = {kind: [one for one in self.faults(kind) if one.step[:2] not in lasting] for kind in FAULTS}
        return chance.choice(faults[pick(chance, {kind: weight for kind, weight in FAULTS.items() if faults[kind]})])

    def add_event(self, chance: random.Random) -> None:
        event = self.draw_event(chance)
        step = event.step
        self.repairs = [repair for repair in self.repairs if repair != step]
        if event.can_end and (length := chance.choice(LENGTHS)):
            step += (f"lasts={length}",)
        else:
            self.repairs += [repair for repair in event.repairs if repair not in self.repairs]
        if self.run and (pause := chance.choice(PAUSES_IN_MINUTES)):
            step += (f"at={self.run.end // 60_000 + pause}min",)
        self.steps = [*self.steps, step]
