"""Works out what SSIS serves and permits on each node, without asking callboard. See ../README.md."""

import json
import re
import tomllib
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

from clusters import DTS, FILE, KEY, OF_SETUP, RELEASES, Table, is_path

ALL_RIGHTS = {"List Folders", "Read", "Write"}


@dataclass(frozen=True)
class Fault:
    kind: str
    text: str


class Model:
    """What SSIS serves on each node, worked out from the files of an estate alone. A store is a name in lower case."""

    def __init__(self, place: Path) -> None:
        self.place = place
        self.estate = tomllib.loads((place / "estate.toml").read_text(encoding="utf-8"))
        self.number = RELEASES[self.estate["sql-server"]][0]
        self.nodes: dict[str, Table] = {node["name"]: node for node in self.estate["node"]}
        self.resources: dict[str, Table] = {one["name"]: one for one in self.estate["resource"]}
        services = [one for one in self.resources.values() if one["type"] == "Generic Service" and one["name"] != "SSIS old"]
        self.ssis: Table = services[0] if services else {}
        self.role: str = self.ssis.get("group", "Sales")
        self.owner: str = next(group["owner-node"] for group in self.estate["group"] if group["name"] == self.role)
        owners: list[str] = self.ssis.get("possible-owners", [])
        self.hosts = owners if len(owners) > 1 else list(self.nodes)  # Two possible owners are enough.
        self.is_online = self.ssis.get("state", "Online") == "Online"

    def disk_of(self, path: str) -> Table:
        return next((one for one in self.resources.values() if path[:2].upper() in one.get("volumes", [])), {})

    def providers(self, resource: Table) -> set[str]:
        stated = resource.get("depends-on", [])
        names = re.findall(r"\[(.*?)\]", stated) if isinstance(stated, str) else stated
        return set(names).union(*(self.providers(self.resources[name]) for name in names))

    def start_type(self, node: str) -> str:
        return next((str(one.get("start-type", "Automatic")) for one in self.nodes[node].get("service", [])
                     if one["name"] == f"MsDtsServer{self.number}"), "")

    def entry(self, node: str) -> str:
        """A checkpoint of the right key replaces the entry of a node before SSIS comes online there."""
        key, export = KEY.format(self.number), self.nodes[node]["registry"]
        for checkpoint in self.estate.get("checkpoint", []):
            if checkpoint["resource"] == self.ssis.get("name") and key.startswith(checkpoint["key"]):
                export = checkpoint.get("copy", self.nodes[self.owner]["registry"])
        found = re.search(re.escape(key) + r'\]\s*@=(".*")', (self.place / export).read_text(encoding="utf-8"), re.IGNORECASE)
        return str(json.loads(found[1])) if found else rf"{DTS.format(self.number)}\Binn\{FILE}"

    def read(self, file: Table) -> list[str]:
        """The ServerName or StorePath of each folder. SSIS rejects a file that is not XML."""
        try:
            root = ElementTree.fromstring((self.place / file["from"]).read_bytes())
        except ElementTree.ParseError:
            return list(OF_SETUP.values())
        return [one.findtext("ServerName") or one.findtext("StorePath") or "" for one in root.iter("Folder")]

    def locations(self, node: str, at_worst: bool) -> list[str]:
        """At worst, the service starts at boot, or before a disk that it does not depend on."""
        path = self.entry(node)
        disk = self.disk_of(path)
        is_early = self.start_type(node) == "Automatic" or disk.get("name") not in self.providers(self.ssis)
        if not (disk and (disk["group"] != self.role or at_worst and is_early)):
            for file in (disk or self.nodes[node]).get("file", []):
                if file["path"].lower() == path.lower():
                    return self.read(file)
        return list(OF_SETUP.values())

    def store(self, location: str, node: str) -> str:
        """The store that a location names on a node, or "" if there is none."""
        location = location.lower().replace(".corp.example", "").replace("..", DTS.format(self.number).lower())
        if not is_path(location):
            instance = self.resources["SQL Server"].get("instance-name", "MSSQLSERVER")
            sales = "salessql" if instance == "MSSQLSERVER" else rf"salessql\{instance.lower()}"
            return {sales: "msdb of salessql", r"stocksql\dw": "msdb of stocksql", "dwhost": "msdb of dwhost"}.get(location, "")
        if disk := self.disk_of(location):
            folders = [folder["path"].lower() for folder in disk.get("folder", [])]
            exists = location in folders or not folders and "looked-for" not in disk
            return location if exists else ""
        return location if location.startswith("\\\\") else f"{location} on {node.lower()}"

    def obstacle(self, node: str) -> str:
        """The kind of fault that keeps SSIS from running on a node, or ""."""
        obstacles = {"install": not self.start_type(node), "start": self.start_type(node) == "Disabled",
                     "service": self.ssis and self.ssis["service-name"] != f"MsDtsServer{self.number}",
                     "owners": node not in (self.ssis.get("possible-owners") or self.nodes), "online": not self.is_online}
        return next((kind for kind, is_there in obstacles.items() if is_there), "")

    def served(self, node: str, at_worst: bool) -> set[str]:
        """The disk of another role can be on another node. Unless a client is stated, users of unclustered SSIS follow it."""
        is_followed = not self.ssis and "client" not in self.estate
        return {self.store(one, node) for one in self.locations(node, at_worst)
                if is_followed or self.disk_of(one).get("group", self.role) == self.role}

    def listed(self) -> set[str]:
        """The stores of the files that the nodes name, and of those that are ready on a disk of the role."""
        files = [file for one in self.resources.values() if one["group"] == self.role and self.ssis for file in one.get("file", [])]
        shared = [location for file in files for location in self.read(file)]
        return {self.store(location, node) for node in self.nodes for location in shared + self.locations(node, False)}

    def runs_as_meant(self) -> bool:
        """Whether clustered SSIS runs now with a shared file, all of whose folders lead to stores that fail over."""
        stores = {self.store(one, self.owner) for one in self.locations(self.owner, False)}
        return bool(self.ssis) and not self.obstacle(self.owner) and stores == self.served(self.owner, False) and all(
            store and " on node" not in store for store in stores) and (self.role != "Sales" or "msdb of salessql" in stores)

    def faults(self, needed: set[str], at_worst: bool = True) -> list[Fault]:
        """A cluster works if SSIS runs on every host, and serves every needed store there."""
        faults = []
        for node in self.hosts:
            if obstacle := self.obstacle(node):
                faults.append(Fault(obstacle, f"SSIS does not run on {node} ({obstacle})"))
            for store in sorted(needed - self.served(node, at_worst)):
                kind = "server" if store.startswith("msdb") else "local" if " on node" in store else "store"
                if kind == "local" or not obstacle:
                    faults.append(Fault(kind, f"SSIS on {node} does not serve {store}"))
        return faults

    def missing_rights(self, node: str) -> set[str]:
        """The rights that the client lacks in any served folder. A folder without grants denies nothing."""
        groups = {account_on(node, group) for client in self.estate.get("client", []) for group in client["groups"]} - {""}
        folders = [folder for resource in self.resources.values() for folder in resource.get("folder", [])]
        missing: set[str] = set()
        for folder in folders:
            if groups and "grant" in folder and folder["path"].lower() in self.served(node, at_worst=False):
                held = {right for grant in folder["grant"] if account_on(node, grant["to"]) in groups for right in grant["rights"]}
                missing |= set() if "Modify" in held else ALL_RIGHTS - held
        return missing


def account_on(node: str, account: str) -> str:
    """The account that a node takes a name for, or "" for the local group of another node."""
    home, _, name = account.partition("\\")
    if name == "Administrators":
        return name
    return "" if home.startswith("NODE") and home != node else account
