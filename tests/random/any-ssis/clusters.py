"""Draws a cluster from a seed, and writes it as an estate. See ../README.md."""

import json
import random
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

Table = dict[str, Any]
Folders = dict[str, str]  # For each display name: a ServerName, or a StorePath.

KEY = r"SOFTWARE\Microsoft\Microsoft SQL Server\{}\SSIS\ServiceConfigFile"
DTS = r"C:\Program Files\Microsoft SQL Server\{}\DTS"
FILE = "MsDtsSrvr.ini.xml"
RELATIVE = r"..\Packages"
OF_SETUP: Folders = {"MSDB": ".", "File System": RELATIVE}
SHARE = r"\\NAS1\etl\Live"
# For each release of SQL Server: its number, its Windows, and its weight.
RELEASES = {"2012": (110, "2012 R2", 1), "2014": (120, "2012 R2", 2), "2016": (130, "2016", 5),
            "2017": (140, "2016", 3), "2019": (150, "2019", 6), "2022": (160, "2022", 3)}
LAYOUTS = {"same-role": 5, "own-role": 2.5, "not-clustered": 2.5}
STORES = {"msdb": 30, "shared": 20, "default": 4, "archive": 2, "share": 3, "other-server": 3}
# Harmless differences between shops, and their chances.
TRAITS = {"named": .4, "disk-witness": .5, "client": .5, "second-instance": .2, "older-ssis": .1, "on-data-disk": .3,
          "file-in-root": .3, "other-folder-name": .25, "empty-packages": .3, "lower-case": .1, "full-name": .1,
          "affects-role": .6, "after-agent": .3, "local-file-edited": .4, "never-failed-over": .3,
          "default-used": .5, "default-used-on-passive": .2, "collected": .5}
SAME, OWN, NOT = ("same-role",), ("own-role",), ("not-clustered",)
# For each slip: its topic, its weight and its layouts. A cluster has at most one slip of a topic.
SLIPS = {
    "automatic": ("start", 10, SAME + OWN), "automatic-on-passive": ("start", 4, SAME + OWN),
    "automatic-on-active": ("start", 2, SAME + OWN), "disabled-on-passive": ("start", 2, SAME + OWN + NOT),
    "not-installed-on-passive": ("install", 4, SAME + OWN + NOT),
    "service-name-of-page": ("service", 3, SAME + OWN), "leftover-resource": ("service", 1, SAME + OWN),
    "no-checkpoint": ("checkpoint", 7, SAME + OWN), "checkpoint-of-100": ("checkpoint", 4, SAME + OWN),
    "stale-checkpoint": ("checkpoint", 2, SAME + OWN),
    "entry-unchanged": ("entry", 5, SAME + OWN), "entry-below-100": ("entry", 3, SAME + OWN),
    "entry-only-on-active": ("entry", 5, SAME + OWN), "entry-only-on-passive": ("entry", 1, SAME + OWN),
    "entry-is-folder": ("entry", 1, SAME + OWN), "shared-file-without-resource": ("entry", 1, NOT),
    "file-not-copied": ("file", 1, SAME + OWN), "wrong-end-tag": ("file", 1, SAME + OWN + NOT),
    "passive-file-unedited": ("file", 8, NOT), "passive-file-outdated": ("file", 3, NOT),
    "dot": ("server", 6, SAME + OWN + NOT), "node-name": ("server", 1.5, SAME + OWN + NOT),
    "wrong-instance-part": ("server", 2, SAME + OWN + NOT), "name-of-ssis": ("server", 2, OWN),
    "relative-store": ("store", 5, SAME + OWN + NOT), "local-store": ("store", 2, SAME + OWN + NOT),
    "folder-not-made": ("store", 1, SAME + OWN + NOT), "store-of-other-role": ("store", 2, OWN),
    "extra-local-folder": ("extra", 2, SAME + OWN + NOT), "default-folder-used": ("default", 20, SAME + OWN + NOT),
    "no-disk-dependency": ("dependency", 4, SAME + OWN), "no-dependencies": ("dependency", 3, SAME + OWN),
    "one-owner": ("owners", 2, SAME + OWN), "offline": ("state", 5, SAME + OWN), "core-group": ("role", 1, OWN),
}
# The manual leaves these slips to a person (docs/reference/fix-plans.md), and plans all others.
FOR_A_PERSON = {"not-installed-on-passive", "leftover-resource", "file-not-copied", "wrong-end-tag", "folder-not-made",
                "store-of-other-role", "extra-local-folder", "default-folder-used", "core-group"}
# These slips spoil a store, so the shop must have it.
NEEDS = {"server": "msdb", "store": "shared", "default": "default"}
# The permissions of the shared folder, with their weights.
SOUND_PERMISSIONS = {"unread": 3, "domain-group": 2, "administrators-of-active": 1, "group-of-each-node": 1}
FAULTY_PERMISSIONS = {"group-of-active": 2, "group-of-passive": 1, "write-only-on-active": 1, "no-read": 1, "no-write": 1}


@dataclass(frozen=True)
class Recipe:
    layout: str
    release: str
    nodes: int
    sql_node: int
    ssis_node: int
    stores: tuple[str, ...]
    traits: tuple[str, ...]
    slips: tuple[str, ...]
    next_layout: str  # The layout that the shop also plans, or "".
    permissions: str

    def __str__(self) -> str:
        return f"{self.layout} with {', '.join(self.stores)}; slips: {', '.join(self.slips) or 'none'}; permissions: {self.permissions}"


def draw(seed: int) -> Recipe:
    dice = random.Random(seed)

    def pick(weights: dict[Any, Any]) -> Any:
        return dice.choices(list(weights), list(weights.values()))[0]

    layout, nodes = pick(LAYOUTS), pick({2: 3, 3: 1})
    release = pick({name: weight for name, (_, _, weight) in RELEASES.items()})
    sql_node = dice.randint(1, nodes)
    ssis_node = dice.randint(1, nodes) if layout == "own-role" else sql_node

    stores: list[str] = []
    for _ in range(pick({1: 1, 2: 6, 3: 3})):
        stores.append(pick({name: weight for name, weight in STORES.items() if name not in stores and (
            "shared" in stores or name != "archive") and (stores or name != "default")}))
    traits = tuple(name for name, chance in TRAITS.items() if dice.random() < chance)

    slips: list[str] = []
    for _ in range(pick({0: 3, 1: 5, 2: 5, 3: 4, 4: 3})):
        taken = {SLIPS[name][0] for name in slips}
        left = {name: weight for name, (topic, weight, layouts) in SLIPS.items()
                if layout in layouts and topic not in taken and NEEDS.get(topic, stores[0]) in stores}
        slips += [pick(left)] if left else []

    others = {name: weight for name, weight in LAYOUTS.items() if name != layout}
    next_layout = pick(others) if layout == "not-clustered" or dice.random() < .2 else ""
    permissions = pick(SOUND_PERMISSIONS | FAULTY_PERMISSIONS) if "client" in traits and "shared" in stores else "unread"

    return Recipe(layout, release, nodes, sql_node, ssis_node, tuple(sorted(stores, key=list(STORES).index)), traits,
                  tuple(sorted(slips, key=list(SLIPS).index)), next_layout, permissions)


def is_path(location: str) -> bool:
    return location.startswith(("..", "\\\\")) or location[1:2] == ":"


def xml(folders: Folders) -> str:
    kinds = {False: ("SqlServerFolder", "ServerName"), True: ("FileSystemFolder", "StorePath")}
    lines = ['    <Folder xsi:type="{0}"><Name>{2}</Name><{1}>{3}</{1}></Folder>'.format(*kinds[is_path(location)], name, location)
             for name, location in folders.items()]
    return "\n".join(['<?xml version="1.0" encoding="utf-8"?>',
                      '<DtsServiceConfiguration xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">',
                      "  <TopLevelFolders>", *lines, "  </TopLevelFolders>", "</DtsServiceConfiguration>", ""])


def reg(entries: dict[int, str]) -> str:
    return "Windows Registry Editor Version 5.00\n" + "".join(
        f"\n[HKEY_LOCAL_MACHINE\\{KEY.format(number)}]\n@={json.dumps(path)}\n" for number, path in entries.items())


def toml(value: Any) -> str:
    if isinstance(value, dict):
        return "{ " + ", ".join(f"{key} = {toml(item)}" for key, item in value.items()) + " }"
    if isinstance(value, list):
        return "[" + ", ".join(map(toml, value)) + "]"
    return f"'{value}'" if isinstance(value, str) and "\\" in value else json.dumps(value)


@dataclass
class Node:
    name: str
    start: str  # "" if SSIS is not installed.
    entries: dict[int, str]
    file: Folders
    folders: dict[str, list[str]] = field(default_factory=dict)


class Shop:
    """The facts of a recipe: first a sound cluster, then its slips, then the packages that users have saved."""

    def __init__(self, recipe: Recipe) -> None:
        self.recipe, has = recipe, recipe.traits.__contains__
        self.number = RELEASES[recipe.release][0]
        self.is_clustered = recipe.layout != "not-clustered"
        self.role = "ETL" if recipe.layout == "own-role" else "Sales"
        self.drive = "S:" if has("on-data-disk") and self.role == "Sales" else "P:"
        self.disk = "Sales Disk" if self.drive == "S:" else "Package Disk"
        self.instance = r"\GL" if has("named") else ""
        self.local_path = rf"{DTS.format(self.number)}\Binn\{FILE}"
        self.shared_path = rf"{self.drive}\{FILE}" if has("file-in-root") else rf"{self.drive}\SSIS\{FILE}"
        self.main = self.drive + (r"\SSIS\Store" if has("other-folder-name") else r"\Packages")
        self.folders: dict[str, list[str]] = {}  # Those on the disks of the cluster.
        self.file = self.sound_file()
        self.has_shared_file = self.is_clustered
        self.nodes = [Node(f"NODE{at + 1}", "Manual" if self.is_clustered else "Automatic",
                           {self.number: self.shared_path if self.is_clustered else self.local_path},
                           OF_SETUP if self.is_clustered else self.file) for at in range(recipe.nodes)]
        self.active = self.nodes[recipe.ssis_node - 1]
        self.passive = [node for node in self.nodes if node is not self.active]
        engine = "SQL Agent" if has("after-agent") else "SQL Server"
        self.ssis: Table = {"name": "SSIS", "type": "Generic Service", "service-name": f"MsDtsServer{self.number}",
                            "depends-on": [engine if self.role == "Sales" else "ETLSRV", self.disk],
                            "restart-action": 2 if has("affects-role") else 1}
        self.checkpoint: Table = {"resource": "SSIS", "key": KEY.format(self.number)}
        self.tables: list[tuple[str, Table]] = []
        self.texts: dict[str, str] = {}
        if self.is_clustered and has("local-file-edited"):  # It served before SSIS was clustered.
            self.active.file = OF_SETUP | {name: location for name, location in self.file.items() if not is_path(location)}
        if self.is_clustered and has("never-failed-over") and not {"no-checkpoint", "checkpoint-of-100"} & set(recipe.slips):
            self.set_entry(self.passive, self.local_path)
        for slip in recipe.slips:
            self.make(slip)
        if "file-not-copied" in recipe.slips:  # Nobody can have used a folder that only this file lists.
            for holder in (self.folders, self.active.folders):
                holder.update({path: [] for path in holder})
        self.save_locally()

    def sound_file(self) -> Folders:
        stores, has = self.recipe.stores, self.recipe.traits.__contains__
        server = "SALESSQL" + (".corp.example" if has("full-name") else "") + self.instance
        places = {"msdb": ("MSDB", server), "shared": ("Packages" if "default" in stores else "File System", self.main),
                  "default": ("File System", RELATIVE), "archive": ("Archive", rf"{self.drive}\Archive"), "share": ("Live", SHARE),
                  "other-server": ("Warehouse", r"STOCKSQL\DW" if has("second-instance") else "DWHOST")}
        file = dict(places[store] for store in stores)
        self.folders = {path: [f"Load{at}"] for at, path in enumerate(file.values()) if path.startswith(self.drive)}
        if has("empty-packages") and "shared" not in stores:
            self.folders[rf"{self.drive}\Packages"] = []
        return {name: location.lower() if has("lower-case") else location for name, location in file.items()}

    def set_entry(self, nodes: list[Node], path: str) -> None:
        for node in nodes:
            node.entries[self.number] = path

    def set_start(self, nodes: list[Node], start: str) -> None:
        for node in nodes:
            node.start = start

    def set_store(self, path: str) -> None:
        """Users have saved their packages in another folder than the shared one."""
        self.file[next(name for name, location in self.file.items() if location.lower() == self.main.lower())] = path
        self.folders[self.main] = []
        if not self.is_clustered:
            del self.folders[self.main]

    def make(self, slip: str) -> None:
        last = self.passive[-1:]
        match slip:
            case "automatic":
                self.set_start(self.nodes, "Automatic")
            case "automatic-on-passive":
                self.set_start(self.passive, "Automatic")
            case "automatic-on-active":
                self.set_start([self.active], "Automatic")
            case "disabled-on-passive":
                self.set_start(self.passive[:1], "Disabled")
            case "not-installed-on-passive":
                self.set_start(last, "")
            case "service-name-of-page":
                self.ssis |= {"service-name": "MsDtsServer", "state": "Failed"}
            case "no-checkpoint":
                self.checkpoint = {}
            case "checkpoint-of-100":
                self.checkpoint["key"] = KEY.format(100)
            case "stale-checkpoint":  # Only while SSIS is not online can the saved entry differ from the owner's.
                self.checkpoint["copy"] = self.text("saved.reg", reg({self.number: self.local_path}))
                self.ssis.setdefault("state", "Offline")
            case "entry-unchanged":
                self.set_entry(self.nodes, self.local_path)
            case "entry-below-100":
                for node in self.nodes:
                    node.entries = {self.number: self.local_path, 100: self.shared_path}
            case "entry-only-on-active":
                self.set_entry(self.passive, self.local_path)
            case "entry-only-on-passive":
                self.set_entry(self.passive, self.shared_path)
                self.set_entry([self.active], self.local_path)
            case "entry-is-folder":
                self.set_entry(self.nodes, self.shared_path.removesuffix(FILE))
            case "shared-file-without-resource":
                self.has_shared_file = True
                self.set_entry(self.nodes, self.shared_path)
                for node in self.nodes:
                    node.file = OF_SETUP
            case "file-not-copied":
                self.has_shared_file = False
            case "passive-file-unedited":
                last[0].file = OF_SETUP
            case "passive-file-outdated":
                last[0].file = dict(list(self.file.items())[:-1]) or OF_SETUP
            case "dot":
                self.file["MSDB"] = "." + self.instance
            case "node-name":
                self.file["MSDB"] = self.active.name + self.instance
            case "wrong-instance-part":
                self.file["MSDB"] = "SALESSQL" if self.instance else r"SALESSQL\MSSQLSERVER"
            case "name-of-ssis":
                self.file["MSDB"] = "ETLSRV" + self.instance
            case "relative-store" if "default" in self.recipe.stores:  # The shared folder was never added.
                self.set_store("")
                del self.file["Packages"]
            case "relative-store":
                self.set_store(RELATIVE)
            case "local-store":
                self.set_store(r"D:\Packages")
                self.active.folders[r"D:\Packages"] = ["Daily"]
            case "folder-not-made":
                del self.folders[self.main]
            case "store-of-other-role":
                self.set_store(r"S:\Etl")
                self.folders[r"S:\Etl"] = ["Daily"]
            case "extra-local-folder":
                self.file["Finance"] = r"D:\Finance"
                self.active.folders[r"D:\Finance"] = ["Ledger"]
            case "no-disk-dependency":
                self.ssis["depends-on"].remove(self.disk)
            case "no-dependencies":
                self.ssis["depends-on"] = []
            case "one-owner":
                self.ssis["possible-owners"] = [self.active.name]
            case "offline":
                self.ssis.setdefault("state", "Offline")
            case "core-group":
                self.role = "Cluster Group"
            case "wrong-end-tag" | "leftover-resource" | "default-folder-used":
                pass  # They are made later.
            case _:
                raise ValueError(slip)

    def save_locally(self) -> None:
        """Setup's folder can hold packages only through a slip, and on a node whose SSIS has shown it."""
        slips, has = set(self.recipe.slips), self.recipe.traits.__contains__
        is_used = has("default-used") or "default-folder-used" in slips
        users = [self.active] + self.passive[:has("default-used-on-passive") and not has("never-failed-over")]
        follows_owner = self.is_clustered and self.checkpoint.get("key") == KEY.format(self.number)
        for node in self.nodes:
            entry = (self.active if follows_owner else node).entries[self.number]
            file = node.file if entry == self.local_path else self.file if self.has_shared_file else OF_SETUP
            is_shown = RELATIVE.lower() in map(str.lower, file.values()) and (
                file is not self.file or bool(slips & {"default-folder-used", "relative-store"}))
            packages = [f"On{node.name}"] if is_used and is_shown and node in users else []
            node.folders[rf"{DTS.format(self.number)}\Packages"] = packages

    def needed(self) -> set[str]:
        """The stores that hold packages, named as in `Model`, except those of which the files show nothing."""
        recipe = self.recipe
        has_two = "second-instance" in recipe.traits
        names = {"msdb": "msdb of salessql", "other-server": f"msdb of {'stocksql' if has_two else 'dwhost'}", "share": SHARE}
        if "file-not-copied" in recipe.slips:
            del names["other-server"], names["share"]
        if has_two and recipe.layout != "same-role" and {"dot", "node-name", "name-of-ssis"} & set(recipe.slips):
            del names["msdb"]
        stores = [names[store] for store in recipe.stores if store in names]
        stores += [path for path, packages in self.folders.items() if packages]
        stores += [f"{path} on {node.name}" for node in self.nodes if node.start for path, packages in node.folders.items() if packages]
        return set(map(str.lower, stores))

    def text(self, name: str, content: str) -> str:
        self.texts[name] = content
        return name

    def configuration(self, name: str, path: str, folders: Folders) -> list[Table]:
        is_spoilt = "wrong-end-tag" in self.recipe.slips and folders is self.file
        content = xml(folders).replace("</Name>", "</name>", int(is_spoilt))
        return [{"path": path, "from": self.text(f"{name}.xml", content)}]

    def add(self, kind: str, **keys: Any) -> None:
        self.tables.append((kind, {key.replace("_", "-"): value for key, value in keys.items() if value is not None}))

    def add_role(self, role: str, owner: str, name: str, host: int) -> None:
        self.add("group", name=role, owner_node=owner)
        self.add("resource", name=f"{role} IP", type="IP Address", group=role, address=f"192.0.2.{host}")
        self.add("resource", name=name, type="Network Name", group=role, depends_on=[f"{role} IP"])

    def contents(self, files: list[Table], folders: dict[str, list[str]], sought: list[str]) -> Table:
        """A person types the names of packages. The collector counts them, and says where it has looked."""
        if "collected" not in self.recipe.traits:
            return {"file": files, "folder": [{"path": path, "packages": names} for path, names in folders.items()] or None}
        homes = [{"path": home} for file in files if len(home := file["path"].rpartition("\\")[0]) > 2]
        listed = homes + [{"path": path, "package-count": len(names)} for path, names in folders.items()]
        return {"file": files, "folder": listed or None, "looked-for": sorted({*sought, *(one["path"] for one in files + listed)})}

    def add_disk(self, name: str, role: str, drive: str) -> None:
        folders = {path: packages for path, packages in self.folders.items() if path.startswith(drive)}
        sought = [rf"{drive}\SSIS", rf"{drive}\SSIS\{FILE}", rf"{drive}\Packages", *(
            path for path in (self.shared_path, self.main) if path.startswith(drive))]
        if "folder-not-made" in self.recipe.slips and "collected" not in self.recipe.traits:
            folders |= {rf"{drive}\Logs": [], rf"{drive}\Backup": []}  # Only then does a folder that is not listed not exist.
        files = self.configuration("shared", self.shared_path, self.file) if self.has_shared_file and drive == self.drive else []

        contents = self.contents(files, folders, sought)
        for folder in contents["folder"] or []:
            if folder["path"] == self.main and self.recipe.permissions != "unread":
                folder["grant"] = [{"to": account, "rights": rights} for account, rights in self.grants().items()]
        self.add("resource", name=name, type="Physical Disk", group=role, volumes=[drive], **contents)

    def grants(self) -> dict[str, list[str]]:
        active = self.active.name
        return {
            "domain-group": {r"CORP\Etl": ["Modify"]},
            "administrators-of-active": {rf"{active}\Administrators": ["Modify"]},
            "group-of-each-node": {rf"{node.name}\Etl": ["Modify"] for node in self.nodes},
            "group-of-active": {rf"{active}\Etl": ["Modify"]},
            "group-of-passive": {rf"{self.passive[0].name}\Etl": ["Modify"]},
            "write-only-on-active": {r"CORP\Etl": ["List Folders", "Read"], rf"{active}\Etl": ["Write"]},
            "no-read": {r"CORP\Etl": ["List Folders", "Write"]},
            "no-write": {r"CORP\Etl": ["List Folders", "Read"]},
        }[self.recipe.permissions]

    def add_node(self, node: Node) -> None:
        has = self.recipe.traits.__contains__
        services = {f"MsDtsServer{self.number}": node.start} if node.start else {}
        entries = dict(node.entries) if node.start else {}
        files = self.configuration(node.name, self.local_path, node.file) if node.start else []
        if has("older-ssis") and self.number > 110 and node.start:  # An upgrade leaves the old service in place.
            older = self.number - 10
            services = {f"MsDtsServer{older}": "Automatic"} | services
            entries[older] = rf"{DTS.format(older)}\Binn\{FILE}"
            files += self.configuration("older", entries[older], OF_SETUP)
        self.add("node", name=node.name, registry=self.text(f"{node.name}.reg", reg(entries)),
                 read_at=f"{datetime.now(UTC):%Y-%m-%dT%H:%M:00Z}" if has("collected") else None,
                 service=[{"name": name, "start-type": start} for name, start in services.items()],
                 **self.contents(files, node.folders if node.start else {}, [r"D:\Packages", r"D:\Finance"]))

    def add_instance(self, role: str, owner: str, name: str, instance: str, drive: str, host: int) -> None:
        self.add_role(role, owner, name, host)
        self.add_disk(f"{role} Disk", role, drive)
        engine, agent = ("SQL Server", "SQL Agent") if role == "Sales" else (f"{role} SQL", f"{role} Agent")
        self.add("resource", name=engine, type="SQL Server", group=role, depends_on=[name, f"{role} Disk"],
                 instance_name=instance or "MSSQLSERVER")
        self.add("resource", name=agent, type="SQL Server Agent", group=role, depends_on=[engine], restart_action=1)

    def write(self, place: Path) -> None:
        recipe, has = self.recipe, self.recipe.traits.__contains__
        for node in self.nodes:
            self.add_node(node)
        self.add_role("Cluster Group", self.active.name, "CLU1", 10)
        witness = {"type": "Physical Disk", "volumes": ["Q:"]} if has("disk-witness") else {
            "type": "File Share Witness", "share_path": r"\\FS1\witness"}
        self.add("resource", name="Witness", group="Cluster Group", **witness)
        self.add_instance("Sales", f"NODE{recipe.sql_node}", "SALESSQL", self.instance[1:], "S:", 30)
        if has("second-instance"):
            self.add_instance("Stock", self.passive[0].name, "STOCKSQL", "DW", "W:", 50)
        if self.role == "ETL":
            self.add_role("ETL", self.active.name, "ETLSRV", 40)
        if self.drive == "P:":
            self.add_disk("Package Disk", self.role, "P:")
        if recipe.next_layout == "own-role":
            self.add("group", name="Available Storage", owner_node=self.active.name)
            self.add_disk("Spare Disk", "Available Storage", "R:")
        if self.is_clustered:
            needs = ["CLU1" if name == "ETLSRV" and self.role != "ETL" else name for name in self.ssis["depends-on"]]
            self.tables.append(("resource", self.ssis | {"group": self.role, "depends-on": needs}))
            self.tables += [("checkpoint", self.checkpoint)] if self.checkpoint else []
        if "leftover-resource" in recipe.slips:  # A first attempt, which nobody has deleted.
            self.add("resource", name="SSIS old", type="Generic Service", group=self.role, service_name="MsDtsServer", state="Offline")
        if "share" in recipe.stores and not has("collected"):
            self.add("share", path=r"\\NAS1\etl", folder=[{"path": SHARE, "packages": ["OnShare"]}])
        if has("client"):
            name = {"Sales": "SALESSQL", "ETL": "ETLSRV", "Cluster Group": "CLU1"}[self.role]
            groups = [r"BUILTIN\Administrators", r"CORP\Etl", *(rf"{node.name}\Etl" for node in self.nodes)]
            self.add("client", name="PC", user=r"CORP\operator", groups=groups, connects_to=name)
        head = (f'windows-server = "{RELEASES[recipe.release][1]}"\nsql-server = "{recipe.release}"\ncluster.name = "CLU1"\n'
                'directory.domain = "corp.example"\nquorum.quorum-resource = "Witness"\n')
        self.text("estate.toml", head + "".join(
            f"\n[[{kind}]]\n" + "".join(f"{key} = {toml(value)}\n" for key, value in table.items()) for kind, table in self.tables))
        write_files(place, self.texts)


def write_files(place: Path, texts: dict[str, str]) -> None:
    for name, text in texts.items():
        (place / name).parent.mkdir(parents=True, exist_ok=True)
        (place / name).write_text(text, encoding="utf-8")
