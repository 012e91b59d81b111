"""Draws a change request, as edits of a copy of an imported estate. See ../README.md."""

import copy
import json
import re
from collections.abc import Callable
from dataclasses import dataclass, field
from random import Random
from typing import Any, TypeVar

Table = dict[str, Any]
Choice = TypeVar("Choice")

CLUSTERS = {"erp": 5, "shop": 5, "dwh": 3, "az": 2, "std": 2, "fci": 4}
BUILDS = {"2014": "12.0.6449.1", "2016": "13.3.6300.2", "2017": "14.0.3465.1", "2019": "15.0.4385.2",
          "2022": "16.0.4165.4", "2025": "17.0.1000.7"}
WINDOWS = ["2012 R2", "2016", "2019", "2022", "2025"]
SYNCHRONOUS, ASYNCHRONOUS = "SYNCHRONOUS_COMMIT", "ASYNCHRONOUS_COMMIT"
MODES = {"automatic": (SYNCHRONOUS, "AUTOMATIC"), "synchronous": (SYNCHRONOUS, "MANUAL"), "asynchronous": (ASYNCHRONOUS, "MANUAL")}
REQUIRED = "required-synchronized-secondaries-to-commit"
GROUP, INSTANCE = "SQL Server Availability Group", "SQL Server"
DIFFERENCES = ("missing-on", "disabled-on")


class NotHere(Exception):
    """The change makes no sense in this estate, so that another is drawn."""


def inline(value: object) -> str:
    if isinstance(value, list):
        return "[" + ", ".join(map(inline, value)) + "]"
    return f"'{value}'" if isinstance(value, str) and "\\" in value else json.dumps(value)


def to_toml(table: Table, prefix: str = "") -> str:
    keys, tables = "", ""
    for key, value in table.items():
        if isinstance(value, dict):
            tables += f"\n[{prefix}{key}]\n" + to_toml(value, f"{prefix}{key}.")
        elif isinstance(value, list) and value and isinstance(value[0], dict):
            tables += "".join(f"\n[[{prefix}{key}]]\n" + to_toml(one, f"{prefix}{key}.") for one in value)
        else:
            keys += f"{key} = {inline(value)}\n"
    return keys + tables


def host(server: str) -> str:
    return server.partition("\\")[0]


def names_in(dependency: str) -> list[str]:
    return re.findall(r"\[([^]]+)\]", dependency)


def later(releases: list[str], release: str, steps: int) -> str:
    if not 0 <= (at := releases.index(release) + steps) < len(releases):
        raise NotHere
    return releases[at]


@dataclass
class Estate:
    """Finds the tables of an estate file."""

    table: Table

    def all(self, kind: str) -> list[Table]:
        tables: list[Table] = self.table.get(kind, [])
        return tables

    def get(self, kind: str, name: str) -> Table:
        return next(one for one in self.all(kind) if one["name"] == name)

    def resources(self, kind: str, role: str = "") -> list[Table]:
        return [one for one in self.all("resource") if one["type"] == kind and role in ("", one["group"])]

    def replicas(self, group: Table) -> list[Table]:
        return [one for one in self.all("replica") if one["availability-group"] == group["name"]]

    def owner(self, resource: Table) -> str:
        return str(self.get("group", resource["group"])["owner-node"])

    def secondaries(self, group: Table) -> list[Table]:
        return [one for one in self.replicas(group) if host(one["replica-server-name"]) != self.owner(group)]

    def replicas_on(self, node: str) -> list[Table]:
        return [one for one in self.all("replica") if host(one["replica-server-name"]) == node]

    @property
    def nodes(self) -> list[str]:
        return [node["name"] for node in self.all("node")]

    @property
    def accounts(self) -> list[Table]:
        accounts: list[Table] = self.table["directory"]["account"]
        return accounts


@dataclass
class Editor(Estate):
    """Edits an estate as a person would. Readings of the export stay in the copy."""

    dice: Random
    old_nodes: list[str] = field(default_factory=list)
    """The nodes of the current estate. Empty while that estate itself is edited."""

    def chance(self, share: float) -> bool:
        return self.dice.random() < share

    def pick(self, choices: list[Choice]) -> Choice:
        if not choices:
            raise NotHere
        return self.dice.choice(choices)

    def weighted(self, weights: dict[Choice, int]) -> Choice:
        return self.dice.choices(list(weights), list(weights.values()))[0]

    def group(self, databases: int = 1) -> Table:
        return self.pick([one for one in self.resources(GROUP) if len(one["databases"]) >= databases])

    def drop(self, kind: str, is_gone: Callable[[Table], bool]) -> None:
        if kind in self.table:
            self.table[kind] = [one for one in self.all(kind) if not is_gone(one)]

    def edit_spns(self, name: str, edit: Callable[[str], list[str]]) -> None:
        for account in self.accounts:
            account["service-principal-name"] = [new for spn in account["service-principal-name"]
                                                 for new in (edit(spn) if spn.startswith(f"MSSQLSvc/{name}.") else [spn])]

    def set_modes(self, replica: Table, modes: str) -> None:
        replica["availability-mode"], replica["failover-mode"] = MODES[modes]

    def new_node(self, like: str, is_remote: bool = False) -> Table:
        """In Azure, each node has a subnet of its own."""
        number = max(node["node-id"] for node in self.all("node")) + 1
        node = copy.deepcopy(self.get("node", like)) | {"name": f"NEW{number}" if self.old_nodes else "DR1", "node-id": number}
        self.table["node"].append(node)
        if is_remote or self.table.get("platform") == "azure":
            self.new_subnet(node)
        else:
            for network in self.all("network"):
                network["nodes"] += [node["name"]] * (like in network["nodes"])
        self.edit_spns(like, lambda spn: [spn, spn.replace(like, node["name"])])
        return node

    def new_subnet(self, node: Table) -> None:
        prefix, name = f"10.0.{node['node-id']}", f"Cluster Network {node['node-id']}"
        node["subnet"] = f"{prefix}.0/24"
        self.table["network"].append({"name": name, "address": f"{prefix}.0", "address-mask": "255.255.255.0",
                                      "nodes": [node["name"]], "role": 3})
        for number, listener in enumerate(self.resources("Network Name"), 50):
            address = f"{prefix}.{number}"
            resource = {"name": f"{listener['group']}_{address}", "address": address, "network": name}
            resource |= {} if self.old_nodes else {"state": "Offline"}
            self.table["resource"].append(self.resources("IP Address", listener["group"])[0] | resource)
            listener["depends-on"] = f"{listener['depends-on'][:-1]} or [{resource['name']}])"

    def new_replicas(self, like: str, node: str, modes: str = "") -> None:
        """Gives the node a replica of each group that `like` has: a copy of the table, or only its settings."""
        is_brief = self.chance(0.5) or not self.old_nodes
        for old in self.replicas_on(like):
            new = {key: value.replace(like, node) if isinstance(value, str) else copy.deepcopy(value) for key, value in old.items()
                   if not is_brief or re.search(r"group|name|mode|url|allow|routing", key)}
            new.pop("readers", None)
            if modes:
                self.set_modes(new, modes)
            self.table["replica"].append(new)

    def set_build(self, node: Table, build: str) -> None:
        for table in node["service"] + self.replicas_on(node["name"]):
            if "product-version" in table:
                table["product-version"] = build

    def drop_replicas(self, node: str) -> None:
        gone = [one["replica-server-name"] for one in self.replicas_on(node)]
        self.drop("replica", lambda one: one["replica-server-name"] in gone)
        self.drop("direct-client", lambda one: one["connects-to"] in gone)
        for table in self.all("replica") + self.all("server-object"):
            for key in {"read-only-routing-list", *DIFFERENCES} & set(table):
                table[key] = [server for server in table[key] if server not in gone]
        servers = {one["replica-server-name"] for one in self.all("replica")}
        self.drop("server-object", lambda one: not any(map(one.get, DIFFERENCES))
                  or not one.get("needed", True) and set(self.old_nodes) & servers <= set(one["missing-on"]))

    def hand_over(self, node: str, heir: str) -> None:
        for role in self.all("group"):
            if role["owner-node"] == node:
                role["owner-node"] = heir
            if "preferred-owners" in role:
                role["preferred-owners"] = list(dict.fromkeys(heir if one == node else one for one in role["preferred-owners"]))

    def drop_node(self, node: str) -> None:
        self.drop("node", lambda one: one["name"] == node)
        for network in self.all("network"):
            network["nodes"] = [one for one in network["nodes"] if one != node]
        empty = [network["name"] for network in self.all("network") if not network["nodes"]]
        self.drop("network", lambda one: one["name"] in empty)
        self.drop("resource", lambda one: one.get("network") in empty)
        for listener in self.resources("Network Name"):
            addresses = [f"[{one['name']}]" for one in self.resources("IP Address", listener["group"])]
            listener["depends-on"] = f"({' or '.join(addresses)})"
        if self.chance(0.6):
            self.edit_spns(node, lambda spn: [])

    def succeed(self, node: str, is_evicted: bool = True) -> Table:
        new = self.new_node(node)
        self.new_replicas(node, new["name"])
        for replica in self.all("replica"):
            if "read-only-routing-list" in replica:
                replica["read-only-routing-list"] = [new["name"] if one == node else one for one in replica["read-only-routing-list"]]
        self.hand_over(node, new["name"])
        self.drop_replicas(node)
        if is_evicted:
            self.drop_node(node)
        return new

    def new_disk(self, like: Table, name: str, letter: str) -> None:
        self.table["resource"].append(like | {"name": name, "volumes": [letter]})

    def disk_of(self, instance: Table) -> Table:
        return self.pick([one for one in self.resources("Physical Disk") if one["name"] in names_in(instance["depends-on"])])


# What happened before the export. Most lived-in clusters are plain pairs, which would leave little to combine.


def grow(edit: Editor) -> list[str]:
    past: list[str] = []
    groups = [group for group in edit.resources(GROUP) if not group.get("basic")]
    if groups and len(edit.nodes) == 2 and edit.chance(0.35):
        edit.new_node(edit.nodes[1], is_remote=edit.chance(0.5))["node-weight"] = 0
        edit.new_replicas(edit.nodes[1], "DR1", "asynchronous")
        for replica in edit.replicas_on("DR1"):
            replica |= {"synchronization-state": "SYNCHRONIZING", "compared": edit.all("replica")[0]["compared"],
                        "other-databases": ["DBA"], "product-version": BUILDS[edit.table["sql-server"]]}
        past.append("a DR replica")
    if groups and edit.chance(0.15):
        groups[0][REQUIRED] = 1
        past.append("1 required secondary")
    if groups and edit.chance(0.1):
        server = edit.secondaries(groups[0])[0]["replica-server-name"]
        login = {"name": "web_app", "kind": "login", "availability-group": groups[0]["name"], "missing-on": [server]}
        edit.table.setdefault("server-object", []).append(login)
        past.append(f"no login web_app on {server}")
    if edit.resources(INSTANCE) and edit.chance(0.4):
        cluster_ssis(edit)
        past.append("clustered SSIS")
    idle = [node for node in edit.nodes if all(role["owner-node"] != node for role in edit.all("group"))]
    if idle and edit.chance(0.15):
        edit.get("node", idle[-1])["state"] = "Down"
        for replica in edit.replicas_on(idle[-1]):
            replica["synchronization-state"] = "NOT SYNCHRONIZING"
        past.append(f"{idle[-1]} down")
    return past


SSIS_KEY = r"SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile"
SSIS_FILES = {
    "ssis.reg": f'Windows Registry Editor Version 5.00\n\n[HKEY_LOCAL_MACHINE\\{SSIS_KEY}]\n@="E:\\\\SSIS\\\\MsDtsSrvr.ini.xml"\n',
    "ssis.xml": '<DtsServiceConfiguration xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"><TopLevelFolders>'
                '<Folder xsi:type="SqlServerFolder"><Name>MSDB</Name><ServerName>SQLFIN\\FIN</ServerName></Folder>'
                '<Folder xsi:type="FileSystemFolder"><Name>File System</Name><StorePath>E:\\Packages</StorePath></Folder>'
                "</TopLevelFolders></DtsServiceConfiguration>",
}


def cluster_ssis(edit: Editor) -> None:
    """In the role of the instance FIN, with its file and packages on E:."""
    instance = edit.resources(INSTANCE)[0]
    disk = next(one for one in edit.resources("Physical Disk") if one["volumes"] == ["E:"])
    disk["file"] = [{"path": r"E:\SSIS\MsDtsSrvr.ini.xml", "from": "ssis.xml"}]
    disk["folder"] = [{"path": r"E:\SSIS"}, {"path": r"E:\Packages", "packages": ["Load"]}]
    edit.table["resource"].append({"name": "SSIS", "type": "Generic Service", "group": instance["group"], "restart-action": 1,
                                   "service-name": "MsDtsServer130", "depends-on": f"([{instance['name']}]) and ([{disk['name']}])"})
    edit.table.setdefault("checkpoint", []).append({"resource": "SSIS", "key": SSIS_KEY})
    for node in edit.all("node"):
        node["registry"] = "ssis.reg"
        node["service"].append({"name": "MsDtsServer130", "start-type": "Manual"})


# The changes. Each returns its description. Whether the result can work is decided from the two estates, in verdicts.py.


def upgrade_sql(edit: Editor) -> str:
    edit.table["sql-server"] = later(list(BUILDS), edit.table["sql-server"], edit.weighted({1: 14, 2: 5, -1: 1}))
    return f"upgrade to SQL Server {edit.table['sql-server']}"


def upgrade_windows(edit: Editor) -> str:
    edit.table["windows-server"] = later(WINDOWS, edit.table["windows-server"], edit.weighted({1: 7, 2: 1}))
    return f"upgrade to Windows {edit.table['windows-server']}"


def migrate(edit: Editor) -> str:
    """Side by side. A clustered instance keeps its version, because its nodes cannot differ."""
    has_groups = bool(edit.resources(GROUP))
    is_evicted = not has_groups or edit.chance(0.7)
    release = later(list(BUILDS), edit.table["sql-server"], has_groups and edit.chance(0.7))
    windows = later(WINDOWS, edit.table["windows-server"], is_evicted and edit.chance(0.5))
    for node in edit.nodes:
        new = edit.succeed(node, is_evicted)
        edit.set_build(new, BUILDS[release])
        (edit.table if is_evicted else new)["sql-server"] = release
    edit.table["windows-server"] = windows
    return f"migrate to new servers with SQL Server {release} on Windows {windows}" + ", without evicting" * (not is_evicted)


def replace_node(edit: Editor) -> str:
    node = edit.pick([one for one in edit.nodes if one in edit.old_nodes])
    new = edit.succeed(node)
    edit.set_build(new, BUILDS[edit.table["sql-server"]])
    return f"replace {node} by {new['name']}"


def add_node(edit: Editor) -> str:
    if not edit.resources(INSTANCE):
        raise NotHere
    new = edit.new_node(edit.nodes[-1])
    edit.set_build(new, BUILDS[edit.table["sql-server"]])
    return f"add the node {new['name']}"


def add_replica(edit: Editor) -> str:
    like = host(edit.pick(edit.secondaries(edit.group()))["replica-server-name"])
    modes = edit.weighted({"asynchronous": 4, "synchronous": 3, "automatic": 3})
    own = edit.get("node", like).get("sql-server") or edit.table["sql-server"]
    release = later(list(BUILDS), own, edit.weighted({0: 15, 1: 4, -1: 1}))
    node = edit.new_node(like, is_remote=modes == "asynchronous" and edit.chance(0.5))
    edit.new_replicas(like, node["name"], modes)
    major, minor, number, revision = BUILDS[release].split(".")
    build = f"{major}.{minor}.{int(number) + edit.weighted({0: 8, 20: 1, -20: 1})}.{revision}"
    edit.set_build(node, build)
    if release != own and edit.chance(0.75):
        node["sql-server"] = release
    return f"add {modes} replicas on {node['name']}, build {build}"


def remove_replica(edit: Editor) -> str:
    """Also evicts a node of clustered instances. Few people give up their only secondary."""
    if len(edit.nodes) < 3 and edit.chance(0.85):
        raise NotHere
    node = edit.pick([one for one in edit.nodes[1:] if one in edit.old_nodes])
    if not edit.replicas_on(node) and edit.resources(GROUP):
        raise NotHere
    edit.hand_over(node, edit.nodes[0])
    edit.drop_replicas(node)
    if edit.resources(GROUP) and edit.chance(0.3):
        return f"remove the replicas on {node}"
    edit.drop_node(node)
    return f"evict {node}"


def swap_partner(edit: Editor) -> str:
    group = edit.group()
    one = edit.pick(edit.secondaries(group))
    other = edit.pick([each for each in edit.secondaries(group) if each["failover-mode"] != one["failover-mode"]])
    for key in ("availability-mode", "failover-mode"):
        one[key], other[key] = other[key], one[key]
    return f"swap the modes of {one['replica-server-name']} and {other['replica-server-name']}"


def change_modes(edit: Editor) -> str:
    replica = edit.pick(edit.secondaries(edit.group()))
    modes = edit.pick([name for name, pair in MODES.items() if pair != (replica["availability-mode"], replica["failover-mode"])])
    edit.set_modes(replica, modes)
    return f"make {replica['replica-server-name']} {modes} in {replica['availability-group']}"


def new_primary(edit: Editor) -> str:
    resource = edit.pick(edit.resources(GROUP) + edit.resources(INSTANCE))
    nodes = [one for one in edit.nodes if one != edit.owner(resource)]
    if resource["type"] == GROUP:
        replicas = [one for one in edit.secondaries(resource) if one["availability-mode"] == SYNCHRONOUS or edit.chance(0.2)]
        nodes = [host(one["replica-server-name"]) for one in replicas]
    edit.get("group", resource["group"])["owner-node"] = edit.pick(nodes)
    return f"move {resource['name']} to {edit.owner(resource)}"


def require_secondaries(edit: Editor) -> str:
    group = edit.pick([one for one in edit.resources(GROUP) if not one.get("basic")])
    group[REQUIRED] = 0 if group[REQUIRED] else edit.weighted({1: 5, 2: 1})
    return f"require {group[REQUIRED]} secondaries in {group['name']}"


def copy_login(edit: Editor) -> str:
    login = edit.pick([one for one in edit.all("server-object") if one["name"] == "web_app"])
    login["missing-on"] = []
    return "copy the login web_app"


def add_database(edit: Editor) -> str:
    """A database that is newer than the export, or one that the export shows beside the group."""
    group = edit.group()
    others = sorted({name for one in edit.replicas(group) for name in one.get("other-databases", [])} - {"DBA"})
    name = edit.pick(others) if others and edit.chance(0.5) else "Billing"
    group["databases"].append(name)
    return f"add {name} to {group['name']}"


def take_database(edit: Editor, group: Table) -> str:
    name: str = edit.pick([one for one in group["databases"] if one not in ("SSISDB", "Billing")])
    group["databases"].remove(name)
    group["log-file"] = [one for one in group.get("log-file", []) if one["database-name"] != name]
    return name


def remove_database(edit: Editor) -> str:
    group = edit.group(databases=2)
    return f"remove {take_database(edit, group)} from {group['name']}"


def move_database(edit: Editor) -> str:
    """To another group, or to a new one on the same instances."""
    group = edit.group(databases=2)
    name = take_database(edit, group)
    if (others := [one for one in edit.resources(GROUP) if one is not group]) and edit.chance(0.5):
        others[0]["databases"].append(name)
        return f"move {name} to {others[0]['name']}"
    edit.table["group"].append({"name": "Split", "owner-node": edit.owner(group)})
    edit.table["resource"].append({"name": "Split", "type": GROUP, "group": "Split", "databases": [name]})
    for old in edit.replicas(group):
        settings = {key: old[key] for key in old if re.search("name|mode|endpoint-url", key)}
        edit.table["replica"].append(settings | {"availability-group": "Split"})
    return f"move {name} to the new group Split"


def change_listener(edit: Editor) -> str:
    listener = edit.pick([one for one in edit.resources("Network Name") if one["group"] != "Cluster Group"])
    name = listener["dns-name"]
    match edit.pick(["port", "name", "address"]) if edit.resources(GROUP) else "address":
        case "port":
            listener["port"] = 14330
            edit.edit_spns(name, lambda spn: [spn.replace(":1433", ":14330")])
            return f"give {name} the port 14330"
        case "name":
            listener["dns-name"] = edit.nodes[0] if edit.chance(0.1) else "APPDB"
            edit.edit_spns(name, lambda spn: [spn.replace(name, "APPDB")])
            return f"rename {name} to {listener['dns-name']}"
    resource = edit.pick(edit.resources("IP Address", listener["group"]))
    free = resource["address"].rpartition(".")[0] + ".77"
    resource["address"] = edit.weighted({free: 10, "10.9.9.77": 1, edit.resources("IP Address")[0]["address"]: 1})
    return f"give {name} the address {resource['address']}"


def change_account(edit: Editor) -> str:
    """For all instances, or for those of one name. Sometimes the SPNs are forgotten."""
    services = sorted({one["name"] for one in edit.all("node")[0]["service"] if one["name"].startswith("MSSQL")})
    chosen = services if len(services) == 1 or edit.resources(GROUP) and edit.chance(0.6) else [edit.pick(services)]
    name = edit.pick(["svc-sql2", "gmsa-sql$"])
    retired = [node for node in edit.old_nodes if edit.resources(GROUP) and not edit.replicas_on(node)]
    for service in (one for node in edit.all("node") if node["name"] not in retired for one in node["service"]):
        if service["name"] in chosen and "account" in service:
            service["account"] = f"CORP\\{name}"
    for instance in edit.resources(INSTANCE):
        if f"MSSQL${instance['instance-name']}" in chosen:
            instance["service-account"] = f"CORP\\{name}"
    marks = {"MSSQL$ETL": r"ETL|:50001", "MSSQL$OLTP": r"OLTP|:50002", "MSSQL$FIN": "FIN", "MSSQL$SAP": "SAP"}
    old = next(one for one in edit.accounts if one["name"] == "svc-sql")
    is_forgotten = edit.chance(0.1)
    moved = [spn for spn in old["service-principal-name"] if any(re.search(marks.get(one, ""), spn) for one in chosen)
             and not is_forgotten and not any(f"/{node}." in spn for node in retired)]
    edit.accounts.append(old | {"name": name, "service-principal-name": moved})
    old["service-principal-name"] = [spn for spn in old["service-principal-name"] if spn not in moved]
    return f"run {' and '.join(chosen)} as {name}" + ", without its SPNs" * is_forgotten


def change_witness(edit: Editor) -> str:
    old = edit.get("resource", edit.table["quorum"]["quorum-resource"])
    new = {"name": "Cloud Witness", "type": "Cloud Witness", "group": "Cluster Group"}
    if old["type"] == new["type"] or edit.chance(0.7):
        server = edit.nodes[0] if edit.chance(0.12) else "FS2"
        new |= {"name": "File Share Witness", "type": "File Share Witness", "share-path": f"\\\\{server}\\Quorum"}
    if old["type"] == new["type"]:
        old.update(new)
    else:
        edit.drop("resource", lambda one: one is old)
        edit.table["resource"].append(new)
        edit.table["quorum"]["quorum-resource"] = new["name"]
    return f"make {new.get('share-path', 'the cloud')} the witness"


def swap_disk(edit: Editor) -> str:
    disk = edit.disk_of(edit.pick(edit.resources(INSTANCE)))
    old, disk["name"] = disk["name"], f"{disk['name']} 2"
    for resource in edit.all("resource"):
        if "depends-on" in resource:
            resource["depends-on"] = resource["depends-on"].replace(f"[{old}]", f"[{disk['name']}]")
    return f"swap the disk {old}"


def add_disk(edit: Editor) -> str:
    instance = edit.pick(edit.resources(INSTANCE))
    name, letter = f"{instance['instance-name']} Archive", edit.weighted({"N:": 7, "X:": 1})
    edit.new_disk(edit.disk_of(instance), name, letter)
    instance["depends-on"] += f" and ([{name}])"
    return f"add the disk {name} as {letter}"


def change_letter(edit: Editor) -> str:
    instance = edit.pick(edit.resources(INSTANCE))
    disk = edit.disk_of(instance)
    [old], letter = disk["volumes"], edit.weighted({"M:": 7, "X:": 1})
    if "file" in disk:
        raise NotHere  # Its registry entry and its file would have to be edited too.
    disk["volumes"] = [letter]
    for key in ("data-folders", "system-folders"):
        instance[key] = [folder.replace(old, letter) for folder in instance[key]]
    return f"give {disk['name']} the letter {letter}"


def move_subnet(edit: Editor) -> str:
    """Replaces the prefix of the first node everywhere, as docs/downtime.md says."""
    old, new = edit.all("node")[0]["subnet"].rpartition(".")[0], "10.20.30"
    if edit.table.get("platform") == "azure":
        raise NotHere
    for table in edit.all("node") + edit.all("network") + edit.resources("IP Address"):
        for key in {"subnet", "address"} & set(table):
            table[key] = table[key].replace(f"{old}.", f"{new}.")
    return f"move the subnet {old} to {new}"


WEIGHTS: dict[Callable[[Editor], str], int] = {
    upgrade_sql: 7, upgrade_windows: 4, migrate: 5, replace_node: 8, add_node: 8, add_replica: 12, remove_replica: 10,
    swap_partner: 9, change_modes: 5, new_primary: 13, require_secondaries: 5, copy_login: 20, add_database: 9, remove_database: 6,
    move_database: 5, change_listener: 9, change_account: 10, change_witness: 6, swap_disk: 12, add_disk: 7, change_letter: 7,
    move_subnet: 9,
}
"""In the order in which the edits are made, so that a new node also gets a new account. Many fit only some estates."""
EXCLUSIVE = ({migrate, upgrade_sql}, {migrate, upgrade_windows}, {swap_partner, change_modes}, {add_database, remove_database},
             {add_database, move_database})
"""Pairs of which one could take the other back, or do it twice."""


@dataclass(frozen=True)
class Request:
    current: Estate
    desired: Estate
    past: list[str]
    changes: list[str]


def draw_request(dice: Random, imported: Table) -> Request:
    current = Editor(imported, dice)
    past = grow(current)
    count = current.weighted({1: 3, 2: 4, 3: 3})
    while True:
        drawn = set(dice.choices(list(WEIGHTS), list(WEIGHTS.values()), k=count))
        if len(drawn) < count or any(pair <= drawn for pair in EXCLUSIVE):
            continue
        desired = Editor(copy.deepcopy(imported), dice, current.nodes)
        try:
            return Request(current, desired, past, [change(desired) for change in WEIGHTS if change in drawn])
        except NotHere:
            continue
