"""Writes one drawn week as the collector would."""

import json
import re
from datetime import datetime, timedelta

from history import (
    OF_DATABASE,
    OF_LOG,
    OF_LOGIN,
    Fault,
    Role,
    Row,
    Week,
    by_instance,
    select,
    stored,
)

READ_AT = datetime(2026, 6, 1, 12)
"""When the stored exports were read."""
SESSIONS = ("HAS_SESSION", "HAS_ADMIN_SESSION", "HAS_DIRECT_CLIENT")
FOLLOWS_THE_PRIMARY = (
    *SESSIONS, "HAS_USER", "HAS_CLOSED_DATABASE", "HAS_ASSEMBLY", "HAS_MASTER_KEY",
    "HAS_LOG_BACKUP", "HAS_LOG_RATE", "HAS_REDO", "HAS_SEND_QUEUE", "HAS_JOB",
)  # fmt: skip
"""The facts of a group that the old and the new primary exchange in a failover."""
REFUSED = "Login failed for user 'CORP\\svc-check'."
NOT_FOUND = "The server was not found or was not accessible."
SEEN_BY_THE_PRIMARY = ("role_desc", "connected_state_desc", "synchronization_state_desc", "last_commit", "is_suspended")
NODE_PARTS = ("computer", "services", "ssis_registry", "ssis_files", "ssis_dcom", "not_read")


def change(rows: list[Row], **values: str) -> None:
    for row in rows:
        row.update(values)


def remove(rows: list[Row], **wanted: str) -> None:
    rows[:] = [row for row in rows if not wanted.items() <= row.items()]


class Export:
    """The collector's file for one week."""

    def __init__(self, week: Week) -> None:
        self.week = week
        self.parts = stored(week.cluster.name)
        self.results = by_instance(self.parts["sql_server"])
        own = {part: self.parts[part] for part in NODE_PARTS}
        self.nodes = {node["computer"][0]["Name"]: node for node in [own, *self.parts["other_nodes"]]}
        self.show_nodes()
        for role in week.roles:
            self.show_role(role)
            if role.group_id:
                self.show_failover(role)
                self.show_new_database(role)
                self.show_replicas(role)
            else:
                self.show_clustered_instance(role)
        self.show_counters()
        for fault in sorted(week.faults):
            self.show_fault(fault)
        self.drop_unread()

    def add_fact(self, instance: str, fact: str, state: str, detail: str, name: str) -> None:
        row = {"read_on": instance, "fact": fact, "fact_state": state, "fact_detail": detail, "fact_name": name}
        if row not in self.results[instance]:
            self.results[instance].append(row)

    def everywhere(self, **wanted: str) -> list[Row]:
        return [row for rows in self.results.values() for row in select(rows, **wanted)]

    def place(self, group: str, node: str) -> None:
        change(select(self.parts["groups"], Name=group), OwnerNode=node)
        change(select(self.parts["resources"], OwnerGroup=group), OwnerNode=node)

    def show_nodes(self) -> None:
        week, witness = self.week, self.week.cluster.witness
        for voter in [*week.cluster.nodes, witness]:
            vote = str(int(voter in week.votes()))
            change(select(self.parts["nodes"], Name=voter), DynamicWeight=vote)
            change(self.everywhere(member_name=voter, number_of_quorum_votes="1"), number_of_current_votes=vote)
        change(self.parts["cluster"], WitnessDynamicWeight=str(int(witness in week.votes())))
        for fault in week.find("paused"):
            change(select(self.parts["nodes"], Name=fault.server), State="Paused")
        for fault in week.find("down", "witness"):
            members = self.everywhere(member_name=fault.server or witness, member_state="1")
            change(members, member_state="0", member_state_desc="DOWN")
        for fault in week.find("down"):
            change(select(self.parts["nodes"], Name=fault.server), State="Down")
            change(select(self.parts["network_interfaces"], Node=fault.server), State="Unavailable")
            for group in select(self.parts["groups"][:2], OwnerNode=fault.server):
                self.place(group["Name"], str(week.collector()))

    def show_role(self, role: Role) -> None:
        owner, partner = self.week.owner(role), self.week.partner(role)
        self.place(role.name, owner)
        networks = [row["Network"] for row in select(self.parts["network_interfaces"], Node=owner)]
        for row in select(self.parts["resources"], OwnerGroup=role.name, ResourceType="IP Address"):
            values = {one["Name"]: one["Value"] for one in select(self.parts["parameters"], ClusterObject=row["Name"])}
            row["State"] = "Online" if values["Network"] in networks else "Offline"
            if self.week.find("address", item=row["Name"]):
                row["State"] = "Failed"
            change(self.everywhere(ip_address=values["Address"]), state_desc=row["State"].upper())
        if role.group_id:
            owners = owner if self.week.find("manual", role=role.name) else f"{owner}\n{partner}"
            for part in ("possible_owners", "preferred_owners"):
                change(select(self.parts[part], ClusterObject=role.name), OwnerNodes=owners)
            primary = "" if self.week.is_offline(role) else role.instances[owner]
            change(self.everywhere(group_name=role.name), primary_replica=primary)
        for fault in self.week.find("disk", "address", role=role.name):
            self.fail(fault.item)

    def fail(self, resource: str, state: str = "Failed") -> None:
        """Takes a resource down, with all that depends on it."""
        row = select(self.parts["resources"], Name=resource)[0]
        row["State"] = "Failed" if row["State"] == "Failed" else state
        change(select(self.parts["groups"], Name=row["OwnerGroup"]), State="Failed")
        for one in self.parts["dependencies"]:
            if f"[{resource}]" in one["DependencyExpression"]:
                self.fail(one["Resource"], "Offline")

    def services(self, node: str, instance: str) -> list[Row]:
        name = instance.partition("\\")[2]
        rows = [row for row in self.nodes[node]["services"] if row["StartMode"] != "Disabled"]
        if name:
            return [row for row in rows if row["Name"].endswith(f"${name}")]
        return [row for row in rows if row["Name"] in ("MSSQLSERVER", "SQLSERVERAGENT")]

    def show_clustered_instance(self, role: Role) -> None:
        owner = self.week.owner(role)
        instance = role.instances[owner]
        for node in role.pair:
            runs = node == owner and self.week.runs(role, node)
            change(self.services(node, instance), State="Running" if runs else "Stopped")
        change(self.everywhere(server_name=instance), computer_name=owner)
        change(select(self.parts["sql_folders"], Instance=instance.partition("\\")[2]), Node=owner)

    def show_failover(self, role: Role) -> None:
        if role.name not in self.week.moved:
            return
        one, other = (role.instances[node] for node in role.pair)
        opposite, names = {one: other, other: one}, {role.group_id, role.name, *role.databases}
        for row in [*self.results[one], *self.results[other]]:
            if row.get("fact") in FOLLOWS_THE_PRIMARY and names & set(row.values()):
                self.results[row["read_on"]].remove(row)
                state = opposite.get(row["fact_state"], row["fact_state"])
                self.results[opposite[row["read_on"]]].append(
                    row | {"read_on": opposite[row["read_on"]], "fact_state": state}
                )

    def show_new_database(self, role: Role) -> None:
        """It is like the group's last database, but without its users, assemblies, key and log reader."""
        if role.name not in self.week.grown:
            return
        model, name = role.databases[-1], f"{role.name}Audit"
        kinds = "OWNER|FILE|LOG_USE|LOG_BACKUP|LOG_RATE|CLOSED_DATABASE"
        for rows in self.results.values():
            for row in select(rows, database_name=model):
                rows.insert(rows.index(row) + 1, row | {"database_name": name})
            rows += [
                row | {"fact_name": name}
                for row in select(rows, fact_name=model)
                if re.fullmatch(f"HAS_({kinds})", row["fact"])
            ]

    def show_replicas(self, role: Role) -> None:
        week, primary = self.week, role.instances[self.week.owner(role)]
        commits = {
            row["database_name"]: row["last_commit"] for row in self.everywhere(name=role.name, role_desc="PRIMARY")
        }
        for reader in role.instances.values():
            for row in select(self.results[reader], name=role.name):
                row.update(self.replica_state(role, row, commits[row["database_name"]]))
                if reader != row["replica_server_name"] and (reader != primary or week.is_offline(role)):
                    row.update(dict.fromkeys(SEEN_BY_THE_PRIMARY, ""))
            if week.is_offline(role):
                for fact in (*SESSIONS, "HAS_USER"):
                    remove(self.results[reader], fact=fact, fact_state=role.group_id)
                for name in commits:
                    self.add_fact(reader, "HAS_CLOSED_DATABASE", role.group_id, "-", name)
        for node in week.secondaries(role):
            self.show_queues(role, node)

    def replica_state(self, role: Role, row: Row, commit: str) -> Row:
        week, instance, database = self.week, row["replica_server_name"], row["database_name"]
        node = instance.partition("\\")[0]
        is_primary, is_synchronous = node == week.owner(role), node in role.pair
        if is_primary:
            is_connected = not week.is_offline(role)
            is_moving = is_connected and not week.find("suspect-primary", item=database)
        else:
            is_connected, is_moving = week.is_connected(role, node), week.gets_data(role, node, item=database)
        behind = timedelta(seconds=0 if is_synchronous else 20)
        if not (is_moving or is_primary):
            behind = timedelta(minutes=10)
        elif week.find("lag", role=role.name, server=instance):
            behind = timedelta(minutes=round(150 * week.load))
        synchronization = "SYNCHRONIZED" if is_synchronous else "SYNCHRONIZING"
        return {
            "role_desc": "RESOLVING" if week.is_offline(role) else "PRIMARY" if is_primary else "SECONDARY",
            "connected_state_desc": "CONNECTED" if is_connected else "DISCONNECTED",
            "synchronization_state_desc": synchronization if is_moving else "NOT SYNCHRONIZING",
            "is_failover_ready": str(is_synchronous and (is_moving or is_primary)),
            "is_suspended": str(bool(week.find(*OF_DATABASE, server=instance, item=database))),
            "last_commit": min(commit, (READ_AT - behind).isoformat()),
            "failover_mode_desc": "MANUAL" if week.find("manual", role=role.name) else row["failover_mode_desc"],
        }

    def show_queues(self, role: Role, node: str) -> None:
        """A synchronous replica lags in its redo, and an asynchronous one in its sending."""
        week, instance, primary = self.week, role.instances[node], role.instances[self.week.owner(role)]
        added = [f"{role.name}Audit"] if role.name in week.grown else []
        moving = [name for name in role.databases + added if week.gets_data(role, node, item=name)]
        lags = moving and week.find("lag", role=role.name, server=instance)
        for reader in (primary, instance):
            if lags or not moving:
                remove(self.results[reader], fact="HAS_REDO", fact_state=instance, fact_name=role.name)
                remove(self.results[reader], fact="HAS_SEND_QUEUE", fact_state=instance, fact_detail=role.group_id)
            if lags and node in role.pair:
                self.add_fact(reader, "HAS_REDO", instance, str(round(5400 * week.load)), role.name)
            elif lags:
                self.add_fact(reader, "HAS_SEND_QUEUE", instance, role.group_id, str(round(18e6 * week.load)))
        for name in role.databases:
            if (lags or name not in moving) and not week.is_offline(role):
                self.show_wait(primary, name, "AVAILABILITY_REPLICA")

    def show_wait(self, instance: str, database: str, reason: str) -> None:
        remove(self.results[instance], fact="HAS_LOG_WAIT", fact_name=database)
        self.add_fact(instance, "HAS_LOG_WAIT", reason, "-", database)

    def show_counters(self) -> None:
        def scale(row: Row, column: str) -> None:
            row[column] = re.sub(r"^\d+", lambda number: str(int(int(number[0]) * self.week.load)), row[column])

        for fact, column in [
            ("LOG_USE", "fact_state"),
            ("LOG_USE", "fact_detail"),
            ("LOG_RATE", "fact_detail"),
            ("LOG_BACKUP", "fact_detail"),
        ]:
            for row in self.everywhere(fact=f"HAS_{fact}"):
                scale(row, column)
        for rows in self.results.values() if self.week.is_idle else []:
            rows[:] = [row for row in rows if row.get("fact") not in SESSIONS]

    def show_fault(self, fault: Fault) -> None:
        role, rows = self.week.cluster.roles.get(fault.role), self.results.get(fault.server, [])
        primary = role.instances[self.week.owner(role)] if role else ""
        if role and fault.kind in OF_DATABASE:
            reason = "SUSPEND_FROM_USER" if fault.kind == "suspended" else "SUSPEND_FROM_REDO"
            for reader in [fault.server] if self.week.is_offline(role) else [fault.server, primary]:
                self.add_fact(reader, "HAS_SUSPEND_REASON", fault.server, role.group_id, reason)
        if role and fault.kind in ("suspect", "suspect-primary"):
            self.add_fact(fault.server or primary, "HAS_DATABASE_STATE", "SUSPECT", "-", fault.item)
            self.add_fact(fault.server or primary, "HAS_CLOSED_DATABASE", role.group_id, "-", fault.item)
        if role and fault.kind in OF_LOG:
            self.show_log(role, fault)
        if fault.kind in OF_LOGIN:
            remove(rows, fact="HAS_SESSION", fact_name=fault.item)
        match fault.kind:
            case "no-job":
                remove(rows, fact="HAS_JOB", fact_name=fault.item)
            case "no-login":
                sid = select(rows, fact="HAS_LOGIN", fact_name=fault.item)[0]["fact_detail"]
                for fact in ("HAS_LOGIN", "HAS_PERMISSION", "HAS_ROLE_MEMBER"):
                    remove(rows, fact=fact, fact_detail=sid)
            case "disabled-login":
                change(select(rows, fact="HAS_LOGIN", fact_name=fault.item), fact_state="disabled")
            case "other-sid":
                change(select(rows, fact="HAS_LOGIN", fact_name=fault.item), fact_detail="0x" + "7" * 32)
            case "no-job-list":
                remove(rows, fact="HAS_JOB")
                refusal = "job: The SELECT permission was denied on the object 'sysjobs'."
                change(
                    select(rows, fact="WAS_READ", fact_name="job"),
                    fact="NOT_READ",
                    fact_state="229:2",
                    fact_name=refusal,
                )
            case "stopped":
                change(self.services(fault.server.partition("\\")[0], fault.server), State="Stopped")
            case "restart":
                change(
                    self.nodes[fault.server]["computer"], RestartPending="WindowsUpdate\\Auto Update\\RebootRequired"
                )
            case "no-tempdb":
                folder = select(self.parts["sql_folders"], Instance=primary.partition("\\")[2], Kind="tempdb")[0]
                for row in select(self.parts["sql_installations"], Node=fault.server):
                    row["MissingFolders"] = f"{row['MissingFolders']}\n{folder['Path']}".strip()
            case "witness":
                self.fail(self.week.cluster.witness)

    def show_log(self, role: Role, fault: Fault) -> None:
        """The log has grown until its volume is full, on every replica that gets it. A transaction holds it."""
        primary = role.instances[self.week.owner(role)]
        self.show_wait(primary, fault.item, "ACTIVE_TRANSACTION")
        self.add_fact(primary, "HAS_TRANSACTION", "-", "4300", fault.item)
        for node, instance in role.instances.items():
            if instance != primary and not self.week.gets_data(role, node, item=fault.item):
                continue
            rows = self.results[instance]
            file = next(
                row
                for row in select(rows, fact="HAS_FILE", fact_name=fault.item)
                if row["fact_state"].startswith("2:1:")
            )
            volume = select(rows, fact="HAS_VOLUME", fact_state=file["fact_detail"])[0]
            total_mb, free_mb, _ = volume["fact_detail"].split(":")
            numbers = file["fact_state"].split(":")
            pages = int(numbers[2]) + int(free_mb) * 128
            file["fact_state"] = ":".join([*numbers[:2], str(pages), *numbers[3:]])
            volume["fact_detail"] = f"{total_mb}:0:"
            used_kb = pages * 8 * (100 if fault.kind == "full-log" else 97) // 100
            change(select(rows, fact="HAS_LOG_USE", fact_name=fault.item), fact_state=f"{used_kb}:")

    def drop_unread(self) -> None:
        week, gaps = self.week, self.nodes[str(self.week.collector())]["not_read"]

        def note(part: str, reason: str) -> None:
            gaps.append({"Part": part, "Reason": reason, "Type": "", "Line": ""})

        for role in week.roles:
            for node in role.instances if role.group_id else [week.owner(role)]:
                instance = role.instances[node]
                if not week.answers(role, node) and instance in self.results:
                    del self.results[instance]
                    note("sql_server", f"The instance {instance}: {REFUSED if week.runs(role, node) else NOT_FOUND}")
                    remove(self.parts["sql_folders"], Node=node, Instance=instance.partition("\\")[2] or "MSSQLSERVER")
            if role.group_id and not self.everywhere(group_name=role.name):
                note("sql_server", f"No instance showed the group {role.name}.")
        folders = {row["Path"] for row in self.parts["sql_folders"]}
        for row in self.parts["sql_installations"]:
            row["MissingFolders"] = "\n".join(path for path in row["MissingFolders"].split("\n") if path in folders)
        for node in sorted({fault.server for fault in week.find("down", "no-remoting")}):
            del self.nodes[node]
            remove(self.parts["sql_installations"], Node=node)
            remove(self.parts["accounts"], samaccountname=f"{node}$")
            note("other_nodes", f"The node {node}: WinRM cannot complete the operation.")

    def text(self, read_at: datetime) -> str:
        collector = str(self.week.collector())
        parts = self.parts | self.nodes[collector]
        parts["other_nodes"] = [node for name, node in self.nodes.items() if name != collector]
        parts["sql_server"] = [
            row for rows in self.results.values() for row in sorted(rows, key=lambda row: row.get("fact", ""))
        ]
        for gap in parts["not_read"]:
            parts[gap["Part"]] = parts[gap["Part"]] or None  # The collector writes null for a failed part without rows.

        def move(time: re.Match[str]) -> str:
            return (datetime.fromisoformat(time[0]) + (read_at - READ_AT)).isoformat(timespec="seconds")

        return re.sub(r"20\d\d-\d\d-\d\dT\d\d:\d\d:\d\d", move, json.dumps(parts).replace('"}, {"', '"},\n{"'))
