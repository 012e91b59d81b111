"""Writes the estate of one row: a sound cluster, except for the facts that the row states. See ../README.md."""

import json
from pathlib import Path
from typing import Any

Table = dict[str, Any]

KEY = r"SOFTWARE\Microsoft\Microsoft SQL Server\{}\SSIS\ServiceConfigFile"
SHARED = r"P:\MsDtsSrvr.ini.xml"
DEFAULT = r"C:\Program Files\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml"
USERS = r"CORP\Operators"
# For each layout: the role that moves, and the resource that must work.
LAYOUTS = {"same-role": ("Sales", "SSIS"), "own-role": ("ETL", "SSIS"),
           "instance": ("Sales", "SQL Server"), "group": ("Sales", "Sales AG")}
# The procedure, done right. A fact of a node is one value for all, or a list that begins with the active node.
SOUND: Table = {
    "installed": True, "start": "Manual", "entry": SHARED, "entry-release": 130, "dcom": True,  # facts of a node
    "type": "Generic Service", "service-name": "MsDtsServer130", "owners": [], "depends-on": None, "state": "",
    "checkpoint": KEY.format(130), "saved": "", "file": SHARED, "server": "SALESSQL", "store": r"P:\Packages",
    "typo": ["", ""], "folder": r"P:\Packages", "rights": ["List Folders", "Read", "Write"], "has-name": True,
    "disk-role": "",
    "engine": {}, "agent": {}, "replica": {},  # facts of a node, in the layouts without SSIS
    "login": {}, "sql-owners": [],
}
CONFIGURATION = """<?xml version="1.0" encoding="utf-8"?>
<DtsServiceConfiguration xmlns:xsd="http://www.w3.org/2001/XMLSchema" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
  <StopExecutingPackagesOnShutdown>true</StopExecutingPackagesOnShutdown>
  <TopLevelFolders>
    <Folder xsi:type="SqlServerFolder">
      <Name>MSDB</Name>
      <ServerName>{server}</ServerName>
    </Folder>
    <Folder xsi:type="FileSystemFolder">
      <Name>File System</Name>
      <StorePath>{store}</StorePath>
    </Folder>
  </TopLevelFolders>
</DtsServiceConfiguration>
"""


def toml(value: Any) -> str:
    if isinstance(value, list):
        return "[" + ", ".join(map(toml, value)) + "]"
    return f"'{value}'" if isinstance(value, str) and "\\" in value else json.dumps(value)


def nodes_of(row: Table) -> list[str]:
    return [f"NODE{number + 1}" for number in range(row.get("nodes", 2))]


class Estate:
    def __init__(self, row: Table) -> None:
        if unknown := set(row.get("facts", {})) - set(SOUND):
            raise ValueError(f"{row['name']}: unknown facts {unknown}")
        self.layout: str = row["layout"]
        self.nodes = nodes_of(row)
        self.omitted = set(row.get("omit", []))
        self.facts: Table = SOUND | row.get("facts", {})
        self.lines = ['windows-server = "2019"', 'sql-server = "2016"', "", "[cluster]", 'name = "CLU1"', "",
                      "[quorum]", 'quorum-resource = "Witness"']
        self.files: dict[str, str] = {}

    def add(self, table: str, /, **keys: Any) -> None:
        """Adds a table. Keys that are `None` or "", and what the row omits, are left out."""
        if table not in self.omitted:
            keys = {key.strip("_").replace("_", "-"): value for key, value in keys.items() if value not in (None, "")}
            self.lines += ["", f"[[{table}]]", *(f"{key} = {toml(value)}" for key, value in keys.items() if key not in self.omitted)]

    def on(self, node: str, fact: str) -> Any:
        value = self.facts[fact]
        return value[self.nodes.index(node)] if isinstance(value, list) else value

    def registry(self, name: str, entry: str, release: int) -> str:
        entries = {130: DEFAULT} | {release: DEFAULT if entry == "default" else entry}
        keys = [f"[HKEY_LOCAL_MACHINE\\{KEY.format(number)}]\n" + ("" if path == "none" else f"@={json.dumps(path)}\n")
                for number, path in entries.items()]
        if "registry" not in self.omitted:
            self.files[f"{name}.reg"] = "\n".join(["Windows Registry Editor Version 5.00\n", *keys])
        return f"{name}.reg"

    def name(self, role: str, name: str, host: int) -> None:
        self.add("resource", name=f"{role} IP", type="IP Address", group=role, address=f"192.0.2.{host}")
        self.add("resource", name=name, type="Network Name", group=role, depends_on=[f"{role} IP"])

    def contents(self, table: str, drive: str) -> None:
        if self.facts["file"].startswith(drive):
            self.add(f"{table}.file", path=self.facts["file"], from_="MsDtsSrvr.ini.xml")
        if self.facts["folder"].startswith(drive) and "resource.folder" not in self.omitted:
            self.add(f"{table}.folder", path=self.facts["folder"], packages=["Load"])
            self.add(f"{table}.folder.grant", to=r"BUILTIN\Administrators", rights=["Full Control"])
            self.add(f"{table}.folder.grant", to=r"NT SERVICE\MsDtsServer130", rights=["Modify"])
            if self.facts["rights"]:
                self.add(f"{table}.folder.grant", to=USERS, rights=self.facts["rights"])

    def ssis_node(self, node: str) -> None:
        is_installed = self.on(node, "installed")
        entry = self.on(node, "entry") if is_installed else "none"
        self.add("node", name=node, registry=self.registry(node, entry, self.on(node, "entry-release")),
                 dcom_access=[USERS] if self.on(node, "dcom") else [])
        self.add("node.service", name="MSSQLSERVER", start_type="Manual")
        if is_installed:
            self.add("node.service", name="MsDtsServer130", start_type=self.on(node, "start"))
        self.contents("node", "C:")

    def sql_node(self, node: str) -> None:
        self.add("node", name=node)
        both = {"start-type": "Automatic" if self.layout == "group" else "Manual", "account": r"CORP\svc-sql"}
        engine = both | {"product-version": "13.0.6300.2", "certificate": "present", "missing-folders": []}
        self.add("node.service", name="MSSQLSERVER", **engine | self.on(node, "engine"))
        self.add("node.service", name="SQLSERVERAGENT", **both | self.on(node, "agent"))

    def instance(self) -> None:
        self.add("resource", name="Data Disk", type="Physical Disk", group="Sales", volumes=["S:"])
        self.contents("resource", "S:")
        self.add("resource", name="SQL Server", type="SQL Server", group="Sales", depends_on=["SALESSQL", "Data Disk"],
                 possible_owners=self.facts["sql-owners"] or None, tempdb_folders=[r"T:\TempDB"] if self.layout == "instance" else None)
        if self.layout == "instance":
            self.add("resource", name="Agent", type="SQL Server Agent", group="Sales", depends_on=["SQL Server"], restart_action=1)

    def group(self) -> None:
        self.add("resource", name="Sales AG", type="SQL Server Availability Group", group="Sales", depends_on=["SALESSQL"], databases=["Orders"])
        sound = {"availability-mode": "SYNCHRONOUS_COMMIT", "failover-mode": "AUTOMATIC", "compared": ["login", "job"]}
        for node in self.nodes:
            self.add("replica", availability_group="Sales AG", replica_server_name=node, **sound | self.on(node, "replica"))
        if self.facts["login"]:
            self.add("server-object", availability_group="Sales AG", **{"name": "shop_app", "kind": "login"} | self.facts["login"])

    def ssis(self) -> None:
        facts, role = self.facts, LAYOUTS[self.layout][0]
        if role == "ETL":
            self.add("group", name=role, owner_node="NODE1")
            if facts["has-name"]:
                self.name(role, "ETLSRV", 40)
        if facts["disk-role"] == "Available Storage":
            self.add("group", name="Available Storage", owner_node="NODE1")
        self.add("resource", name="Package Disk", type="Physical Disk", group=facts["disk-role"] or role, volumes=["P:"])
        self.contents("resource", "P:")
        # With one folder listed, those that are not listed do not exist.
        self.add("resource.folder", path=r"P:\Logs")
        providers = ["ETLSRV" if role == "ETL" else "SQL Server", "Package Disk"]
        self.add("resource", name="SSIS", type=facts["type"], group=role, service_name=facts["service-name"],
                 depends_on=providers if facts["depends-on"] is None else facts["depends-on"],
                 possible_owners=facts["owners"] or None, state=facts["state"])
        if facts["checkpoint"]:
            key = KEY.format(facts["checkpoint"]) if isinstance(facts["checkpoint"], int) else facts["checkpoint"]
            self.add("checkpoint", resource="SSIS", key=key, copy=facts["saved"] and self.registry("saved", facts["saved"], 130))
        self.add("client", name="PC", computer="PC", user=r"CORP\pat", groups=[USERS])
        self.files["MsDtsSrvr.ini.xml"] = CONFIGURATION.format(**facts).replace(*facts["typo"])

    def write(self, place: Path) -> None:
        has_ssis = LAYOUTS[self.layout][1] == "SSIS"
        for node in self.nodes:
            (self.ssis_node if has_ssis else self.sql_node)(node)
        self.add("group", name="Cluster Group", owner_node="NODE1")
        self.add("resource", name="Witness", type="File Share Witness", group="Cluster Group", share_path=r"\\FS1\witness")
        self.add("group", name="Sales", owner_node="NODE2" if self.layout == "own-role" else "NODE1")
        self.name("Sales", "SALESSQL", 30)
        (self.group if self.layout == "group" else self.instance)()
        if has_ssis:
            self.ssis()
        place.mkdir(parents=True)
        for name, text in (self.files | {"estate.toml": "\n".join(self.lines) + "\n"}).items():
            (place / name).write_text(text, encoding="utf-8")
