"""A small model of a cluster, read from an estate without callboard."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from changes import (
    BUILDS,
    GROUP,
    INSTANCE,
    REQUIRED,
    SYNCHRONOUS,
    Estate,
    host,
    names_in,
)

PORTS = {"ETL": "ETL|50001", "OLTP": "OLTP|50002"}
"""What follows the colon in the SPNs of the named instances."""
SPN = r"MSSQLSvc/[\w.]*\w(?::\w+)?"


def subnet(address: str) -> str:
    return address.rpartition(".")[0]


def server_of(node: str, service: str) -> str:
    return node + service.removeprefix("MSSQLSERVER").replace("MSSQL$", "\\")


def short(account: str) -> str:
    return account.rpartition("\\")[2]


@dataclass
class Group:
    primary: str = ""
    synchronous: dict[str, bool] = field(default_factory=dict)
    """For each replica."""
    automatic: set[str] = field(default_factory=set)
    routing: dict[str, list[str]] = field(default_factory=dict)
    databases: set[str] = field(default_factory=set)
    required: int = 0
    listener: str = ""
    port: int = 1433
    addresses: set[str] = field(default_factory=set)
    is_basic: bool = False

    @property
    def partners(self) -> set[str]:
        """The secondaries that can be SYNCHRONIZED."""
        return {one for one, is_so in self.synchronous.items() if is_so and self.synchronous.get(self.primary)} - {self.primary}


@dataclass
class Instance:
    """A clustered instance."""

    name: str
    network_name: str
    owner: str
    nodes: set[str]
    disks: set[str]
    letters: set[str]
    """The drives of its folders."""
    address: str
    is_online: bool = True

    def on(self, node: str) -> str:
        return f"{node}\\{self.name}"


@dataclass
class Cluster:
    level: str
    windows: dict[str, str]
    subnets: dict[str, str]
    letters: dict[str, str]
    witness: str
    spns: dict[str, str]
    lacks: set[tuple[str, str]]
    """Each server that lacks a needed login or job, with its name."""
    down: set[str]
    releases: dict[str, str] = field(default_factory=dict)
    accounts: dict[str, str] = field(default_factory=dict)
    groups: dict[str, Group] = field(default_factory=dict)
    instances: dict[str, Instance] = field(default_factory=dict)

    def facts(self) -> dict[tuple[str, str], object]:
        roles: dict[str, Group | Instance] = {**self.groups, **self.instances}
        servers = {one for group in self.groups.values() for one in group.synchronous}
        servers |= {one for each in self.instances.values() for one in (each.network_name, *map(each.on, each.nodes))}
        releases, accounts = ({one: table[one] for one in servers & set(table)} for table in (self.releases, self.accounts))
        tables = {"Windows": self.windows, "letter": self.letters, "holder": self.spns, "release": releases, "account": accounts}
        return {("cluster", "witness"): self.witness, ("cluster", "level"): self.level,
                **{(name, key): value for name, role in roles.items() for key, value in vars(role).items()},
                **{(name, key): value for key, table in tables.items() for name, value in table.items()}}

    def spns_of(self, name: str, port: str = "") -> list[str]:
        return [spn for spn in self.spns if re.fullmatch(rf"MSSQLSvc/{name}\.[^:]*" + (f":({port})" if port else ".*"), spn)]

    def served_spns(self) -> Iterator[tuple[str, str]]:
        """Each SPN of a running role, with the server that answers for it."""
        for group in self.groups.values():
            node, _, instance_name = group.primary.partition("\\")
            spns = self.spns_of(node, PORTS.get(instance_name, "")) + self.spns_of(group.listener, str(group.port))
            yield from ((spn, group.primary) for spn in spns)
        for instance in self.instances.values():
            yield from ((spn, instance.network_name) for spn in self.spns_of(instance.network_name) if instance.is_online)

    def misplaced_spns(self) -> list[tuple[str, str]]:
        return [(spn, server) for spn, server in self.served_spns() if self.spns[spn] != self.accounts[server]]


def read_cluster(estate: Estate, old: Cluster | None = None) -> Cluster:
    """A new server's release is that of its build. The builds of the old ones are readings, which an upgrade leaves behind."""
    top, nodes = estate.table, {node["name"]: node for node in estate.all("node")}
    witness = estate.get("resource", top["quorum"]["quorum-resource"])
    cluster = Cluster(
        level=top["windows-server"],
        windows=dict.fromkeys(nodes, str(top["windows-server"])),
        subnets={name: subnet(node["subnet"]) for name, node in nodes.items()},
        letters={disk["name"]: disk["volumes"][0] for disk in estate.resources("Physical Disk")},
        down={name for name, node in nodes.items() if node.get("state") == "Down"},
        witness=witness.get("share-path") or witness["name"],
        spns={spn: one["name"] for one in estate.accounts for spn in one["service-principal-name"] if re.match(SPN, spn)},
        lacks={(server, one["name"]) for one in estate.all("server-object") if one.get("needed", True)
               for server in one.get("missing-on", [])})
    for name, node in nodes.items():
        for service in (one for one in node["service"] if one["name"].startswith("MSSQL")):
            server = server_of(name, service["name"])
            built = next(release for release, build in BUILDS.items() if build[:2] == service["product-version"][:2])
            cluster.releases[server] = built if old and name not in old.windows else node.get("sql-server") or top["sql-server"]
            if "account" in service:
                cluster.accounts[server] = short(service["account"])
    for resource in estate.resources(GROUP):
        group = Group(databases=set(resource["databases"]), required=resource.get(REQUIRED, 0), is_basic="basic" in resource)
        for replica in estate.replicas(resource):
            server = replica["replica-server-name"]
            group.primary = server if host(server) == estate.owner(resource) else group.primary
            group.synchronous[server] = replica["availability-mode"] == SYNCHRONOUS
            group.automatic |= {server} if replica["failover-mode"] == "AUTOMATIC" else set()
            group.routing |= {server: list(targets)} if (targets := replica.get("read-only-routing-list")) else {}
        for listener in estate.resources("Network Name", resource["group"]):
            group.listener, group.port = listener["dns-name"], listener.get("port", 1433)
            group.addresses = {one["address"] for one in estate.resources("IP Address", resource["group"])}
        cluster.groups[resource["name"]] = group
    for resource in estate.resources(INSTANCE):
        cluster.accounts[resource["virtual-server-name"]] = short(resource["service-account"])
        cluster.instances[resource["name"]] = Instance(
            resource["instance-name"], resource["virtual-server-name"], estate.owner(resource), set(nodes),
            disks=set(names_in(resource["depends-on"])) & set(cluster.letters),
            letters={folder[:2] for folder in resource["data-folders"] + resource["system-folders"]},
            address=estate.resources("IP Address", resource["group"])[0]["address"])
    return cluster


def read_holders(estate: Estate) -> dict[str, set[str]]:
    """The servers on which each database of the export is online."""
    holders: dict[str, set[str]] = {}
    for replica in estate.all("replica"):
        for name in replica.get("other-databases", []):
            holders.setdefault(name, set()).add(replica["replica-server-name"])
    for group in read_cluster(estate).groups.values():
        holders |= {name: {group.primary} for name in group.databases}
    return holders
