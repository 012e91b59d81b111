"""Draws the weeks of a cluster. It knows nothing about callboard."""

import gzip
import json
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from functools import cache
from pathlib import Path
from random import Random
from typing import Any

LIVED_IN = Path(__file__).resolve().parents[2] / "tables" / "lived-in"
WEEKS = 8
CLUSTERS = ("az", "dwh", "erp", "fci", "shop", "std")

WEIGHTS = {
    "suspended": 10, "suspect": 3, "lag": 8, "disconnected": 6, "stopped": 5, "suspect-primary": 3,
    "manual": 8, "no-login": 7, "disabled-login": 2, "other-sid": 5, "no-job": 9, "held-log": 4, "full-log": 3,
    "paused": 7, "down": 4, "witness": 7, "disk": 3, "address": 2, "no-tempdb": 4, "restart": 9,
    "unread": 5, "no-remoting": 3, "no-job-list": 3,
}  # fmt: skip
"""How often each kind of fault is drawn, where it can happen. These are estimates."""
OF_DATABASE = ("suspended", "suspect")
OF_LOGIN = ("no-login", "disabled-login", "other-sid")
OF_LOG = ("held-log", "full-log")
GAPS = ("unread", "no-remoting", "no-job-list")

Row = dict[str, str]


@dataclass(frozen=True, order=True)
class Fault:
    kind: str
    role: str = ""
    server: str = ""
    """An instance or a node."""
    item: str = ""
    """A database, login, job or resource."""

    @property
    def slot(self) -> tuple[object, ...]:
        """Faults with one slot are states of one object, so one replaces the other."""
        family = next((kinds for kinds in (OF_DATABASE, OF_LOGIN, OF_LOG) if self.kind in kinds), self.kind)
        return family, self.role, self.server, self.item

    def __str__(self) -> str:
        return f"{self.kind}({', '.join(filter(None, [self.role, self.server, self.item]))})"


@dataclass(frozen=True)
class Role:
    """An availability group, or a clustered instance if it has no `group_id`."""

    name: str
    pair: list[str]
    """The node that has it in the stored export, and its automatic partner."""
    instances: dict[str, str]
    """The instance on each node."""
    group_id: str = ""
    databases: list[str] = field(default_factory=list)
    logins: list[str] = field(default_factory=list)
    jobs: list[str] = field(default_factory=list)
    resources: list[Row] = field(default_factory=list)
    has_db_failover: bool = True


@dataclass(frozen=True)
class Cluster:
    name: str
    nodes: list[str]
    roles: dict[str, Role]
    witness: str


def select(rows: list[Row], **wanted: str) -> list[Row]:
    return [row for row in rows if wanted.items() <= row.items()]


def stored(name: str) -> dict[str, Any]:
    document: dict[str, Any] = json.loads(gzip.decompress((LIVED_IN / f"{name}.json.gz").read_bytes()))
    return document


def by_instance(rows: list[Row]) -> dict[str, list[Row]]:
    """Splits the results of the query. Each instance's facts follow its row with `server_name`."""
    blocks: list[list[Row]] = [[]]
    for row in rows:
        if "fact" not in row and any("server_name" in earlier for earlier in blocks[-1]):
            blocks.append([])
        blocks[-1].append(row)
    return {next(row["server_name"] for row in block if "server_name" in row): block for block in blocks}


@cache
def read_cluster(name: str) -> Cluster:
    export = stored(name)
    nodes = [row["Name"] for row in export["nodes"]]
    results = by_instance(export["sql_server"])
    roles = {}
    for group in export["groups"][2:]:
        title, home = group["Name"], group["OwnerNode"]
        pair = [home, next(node for node in nodes if node != home)]
        resources = select(export["resources"], OwnerGroup=title)
        replicas = select(export["sql_server"], name=title)
        if not replicas:
            instance = select(export["sql_server"], computer_name=home)[0]["server_name"]
            roles[title] = Role(title, pair, dict.fromkeys(nodes, instance), resources=resources)
            continue
        instances = {row["replica_server_name"].partition("\\")[0]: row["replica_server_name"] for row in replicas}
        group_id, facts = replicas[0]["group_id"].upper(), results[instances[home]]
        sessions, users = (
            {row["fact_name"] for row in select(facts, fact=fact, fact_state=group_id)}
            for fact in ("HAS_SESSION", "HAS_USER")
        )
        roles[title] = Role(
            title,
            pair,
            instances,
            group_id,
            databases=sorted({row["database_name"] for row in replicas}),
            logins=sorted(sessions & users),
            jobs=[row["fact_name"] for row in select(facts, fact="HAS_JOB", fact_detail=group_id)],
            resources=resources,
            has_db_failover=replicas[0]["db_failover"] == "True",
        )
    return Cluster(name, nodes, roles, export["quorum"][0]["QuorumResource"])


@dataclass(frozen=True)
class Week:
    """The truth about a cluster on one day."""

    cluster: Cluster
    moved: frozenset[str] = frozenset()
    """The roles that are on the second node of their pair."""
    faults: frozenset[Fault] = frozenset()
    grown: frozenset[str] = frozenset()
    """The groups that have got a new database."""
    load: float = 1.0
    """The factor for counters and lags."""
    accepts: Fault | None = None
    """What the DBA accepts after reading this week's report."""

    def __str__(self) -> str:
        words = [*map(str, sorted(self.faults)), *(f"{name} failed over" for name in sorted(self.moved))]
        words += [f"{name} has a new database" for name in sorted(self.grown)]
        words += ["nobody is connected"] * self.is_idle
        return ", ".join(words + [f"then accepts {self.accepts}"] * bool(self.accepts)) or "healthy"

    @property
    def is_idle(self) -> bool:
        """Whether nobody is connected while the collector runs."""
        return self.load < 0.8

    @property
    def roles(self) -> list[Role]:
        return list(self.cluster.roles.values())

    def find(self, *kinds: str, **wanted: str) -> list[Fault]:
        return [one for one in sorted(self.faults) if one.kind in kinds and wanted.items() <= vars(one).items()]

    def owner(self, role: Role) -> str:
        return role.pair[role.name in self.moved]

    def partner(self, role: Role) -> str:
        return role.pair[role.name not in self.moved]

    def secondaries(self, role: Role) -> list[str]:
        return [node for node in role.instances if role.group_id and node != self.owner(role)]

    def is_offline(self, role: Role) -> bool:
        return bool(self.find("disk", "address", role=role.name))

    def runs(self, role: Role, node: str) -> bool:
        if not role.group_id:
            return not self.is_offline(role)
        return not (self.find("down", server=node) or self.find("stopped", server=role.instances[node]))

    def answers(self, role: Role, node: str) -> bool:
        return self.runs(role, node) and not self.find("unread", server=role.instances[node])

    def is_connected(self, role: Role, node: str) -> bool:
        ends = role.instances[node], role.instances[self.owner(role)]
        is_cut = any(self.find("disconnected", server=end) for end in ends)
        return self.runs(role, node) and not is_cut and not self.is_offline(role)

    def gets_data(self, role: Role, node: str, **database: str) -> bool:
        own = self.find(*OF_DATABASE, role=role.name, server=role.instances[node], **database)
        return self.is_connected(role, node) and not (own or self.find("suspect-primary", role=role.name, **database))

    def can_move(self, role: Role) -> bool:
        """Whether the role would come online on its partner. It need not work there."""
        node = self.partner(role)
        if self.find("down", "paused", server=node) or self.is_offline(role):
            return False
        return self.gets_data(role, node) if role.group_id else not self.find("no-tempdb", role=role.name, server=node)

    def votes(self) -> list[str]:
        """Who has a vote under dynamic quorum. A pair with a witness keeps all three when a node goes down."""
        up = [node for node in self.cluster.nodes if not self.find("down", server=node)]
        if self.find("witness"):
            return up if len(up) % 2 else up[:-1]
        nodes = up if len(up) > 1 else self.cluster.nodes
        return nodes if len(nodes) % 2 else [*nodes, self.cluster.witness]

    def collector(self) -> str | None:
        return next((node for node in self.cluster.nodes if not self.find("down", "no-remoting", server=node)), None)


def candidates(week: Week) -> Iterator[Fault]:
    yield Fault("witness")
    for node in week.cluster.nodes:
        yield from (Fault(kind, server=node) for kind in ("paused", "down", "restart", "no-remoting"))
    for role in week.roles:
        yield from (Fault("unread", server=instance) for instance in role.instances.values())
        for row in select(role.resources, ResourceType="IP Address"):
            has_changed_subnet = week.cluster.name == "az" and role.name in week.moved
            if (row["State"] == "Online") != has_changed_subnet:
                yield Fault("address", role.name, item=row["Name"])
        if not role.group_id:
            disks = [row["Name"] for row in role.resources if row["Name"].endswith(("Data", "Log"))]
            yield from (Fault("disk", role.name, item=disk) for disk in disks)
            yield Fault("no-tempdb", role.name, week.partner(role))
            continue
        yield Fault("manual", role.name)
        yield from (Fault(kind, server=one) for kind in ("stopped", "no-job-list") for one in role.instances.values())
        kinds = OF_LOG if role.has_db_failover else (*OF_LOG, "suspect-primary")
        yield from (Fault(kind, role.name, item=name) for kind in kinds for name in role.databases)
        yield from (Fault("no-job", role.name, role.instances[week.partner(role)], job) for job in role.jobs)
        for instance in (role.instances[node] for node in week.secondaries(role)):
            yield from (Fault("disconnected", server=instance), Fault("lag", role.name, instance))
            yield from (Fault(kind, role.name, instance, name) for kind in OF_DATABASE for name in role.databases)
            for login in role.logins if role.name != "HrDocs" else []:  # HrDocs shares the login of Hr.
                kinds = OF_LOGIN[:2] if "\\" in login else OF_LOGIN  # A Windows login has one SID everywhere.
                yield from (Fault(kind, role.name, instance, login) for kind in kinds)


def fail_over(week: Week, roles: list[Role]) -> Week | None:
    """Moves all these roles, or none. Nobody moves a group in the midst of a lag or of trouble with its log."""
    if all(week.can_move(role) and not week.find("lag", *OF_LOG, role=role.name) for role in roles):
        return replace(week, moved=week.moved ^ {role.name for role in roles})
    return None


def hosted(week: Week, server: str) -> list[Role]:
    return [role for role in week.roles if server in (week.owner(role), role.instances[week.owner(role)])]


def add(week: Week, fault: Fault) -> Week | None:
    """Returns the week after the fault and its failovers, or None if the generator does not cover that."""
    others = frozenset(one for one in week.faults if one.slot != fault.slot)
    after = replace(week, faults=others | {fault})
    absent = {one.server for one in after.find("paused", "down")}
    is_uncovered = (
        fault in week.faults
        or len(absent) > 1
        or len(after.find(*OF_LOG)) > 1
        or len(after.find("disconnected")) > 1
        or (fault.kind in (*OF_LOGIN, "no-job") and any(one.item == fault.item for one in others))
        or (len(week.cluster.nodes) == 2 and after.find("witness") and after.find("down"))
        or not after.collector()
    )
    if is_uncovered:
        return None
    if fault.kind not in ("stopped", "down", "paused"):
        return after
    if drained := fail_over(week, hosted(week, fault.server)):
        return replace(after, moved=drained.moved)
    return after if fault.kind == "paused" else None


def draw_fault(week: Week, random: Random) -> Week:
    """Trouble gathers: a server or role that has a fault is twice as likely to get the next."""
    troubled = {name for one in week.faults for name in (one.role, one.server) if name}
    options = {one: after for one in candidates(week) if (after := add(week, one))}
    kinds = sorted({one.kind for one in options})
    kind = random.choices(kinds, [WEIGHTS[kind] for kind in kinds])[0]
    faults = sorted(one for one in options if one.kind == kind)
    return options[random.choices(faults, [2 if {one.role, one.server} & troubled else 1 for one in faults])[0]]


def draw_week(last: Week, random: Random) -> Week:
    kept = frozenset(one for one in sorted(last.faults) if random.random() < (0.9 if one == last.accepts else 0.55))
    week = replace(last, faults=kept, load=random.uniform(0.7, 1.3), accepts=None)
    role = random.choice(week.roles)
    if random.random() < 0.3:
        week = fail_over(week, hosted(week, role.instances[week.owner(role)])) or week
    can_grow = role.group_id and week.cluster.name != "std"  # A basic group has one database.
    if random.random() < 0.12 and can_grow and all(week.gets_data(role, node) for node in week.secondaries(role)):
        week = replace(week, grown=week.grown | {role.name})
    for _ in range(random.choices([0, 1, 2, 3], [28, 44, 21, 7])[0]):
        week = draw_fault(week, random)
    faults = sorted(one for one in week.faults if one.kind not in (*GAPS, "restart"))
    return replace(week, accepts=random.choice(faults)) if faults and random.random() < 0.35 else week


def draw_history(seed: int) -> list[Week]:
    random = Random(seed)
    weeks = [Week(read_cluster(random.choice(CLUSTERS)))]
    for _ in range(WEEKS):
        weeks.append(draw_week(weeks[-1], random))
    return weeks[1:]
