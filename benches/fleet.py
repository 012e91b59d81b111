#!/usr/bin/env python3
"""Write results of `callboard import --query` for N made-up clusters.

    fleet.py 30 week1
    fleet.py 30 week2 --week 2
    fleet.py 1 slow --groups 30 --replicas 3

The truth goes to standard output as JSON, so that FOLDER holds only results. The same arguments give the
same bytes, and a cluster does not depend on N. No SQL Server wrote these files: they follow the query's columns.

    cluster  week 1                            week 2
    CLU02    a login in use is missing         the same
    CLU03    a database is suspended           cured
    CLU04    healthy                           new: a login in use has another SID
    CLU05    a needed job is missing           no result, which is no cure
    CLU06    the third replica is 40 min late  55 min: the same problem in other words
    CLU07    two nodes without a witness       the same; the primary and the only vote have moved
    CLU08    healthy                           healthy, after a planned failover
    others   healthy                           healthy

In week 2 all clusters have other lags, redo times, backup ages, sessions and orders of rows, a newer
build, and one more login on every replica.
"""

from __future__ import annotations

import argparse
import hashlib
import json
import os
import random
import uuid
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from enum import Enum
from pathlib import Path

Cell = str | int | None
Row = list[Cell]


class Defect(Enum):
    MISSING_LOGIN = "missing-login"
    SUSPENDED = "suspended-database"
    OTHER_SID = "other-sid"
    MISSING_JOB = "missing-job"
    LAG = "lag"
    NO_WITNESS = "no-witness"


# By the number of the cluster: its defect in week 1 and in week 2.
DEFECTS: dict[int, tuple[Defect | None, Defect | None]] = {
    2: (Defect.MISSING_LOGIN, Defect.MISSING_LOGIN),
    3: (Defect.SUSPENDED, None),
    4: (None, Defect.OTHER_SID),
    5: (Defect.MISSING_JOB, Defect.MISSING_JOB),
    6: (Defect.LAG, Defect.LAG),
    7: (Defect.NO_WITNESS, Defect.NO_WITNESS),
}
MISSING_IN_WEEK_2 = 5
FAILED_OVER_IN_WEEK_2 = (7, 8)
FIRST_MONDAY = datetime(2026, 12, 21, 6, tzinfo=UTC)
LOGIN = "shop_app"
JOB = "Nightly load"
SYSTEM_SID = "0x010100000000000512000000"
SERVICE_ACCOUNT = "CORP\\svc-sql"
# Clusters share these names on purpose: only servers and ids tell them apart.
APPLICATIONS = ("Sales", "Billing", "Stock", "Payroll", "Portal")
REPLICA_COLUMNS = """replica_server_name availability_mode_desc failover_mode_desc session_timeout role_desc
    database_name is_failover_ready synchronization_state_desc last_commit endpoint_url backup_priority
    secondary_role_allow_connections_desc seeding_mode_desc connected_state_desc is_suspended is_database_joined
    group_id name resource_id resource_group_id failure_condition_level health_check_timeout
    automated_backup_preference automated_backup_preference_desc version basic_features dtc_support db_failover
    is_distributed cluster_type cluster_type_desc required_synchronized_secondaries_to_commit sequence_number
    is_contained read_at"""


@dataclass(frozen=True)
class Table:
    columns: str
    rows: list[Row]
    is_merged: bool = False

    def text(self) -> str:
        """Lay the table out as sqlcmd does, but with columns only as wide as their values."""
        names = (["Server Name"] if self.is_merged else []) + self.columns.split()
        rows = [["NULL" if cell is None else str(cell) for cell in row] for row in self.rows]
        widths = [max(map(len, column)) for column in zip(names, *rows, strict=True)]
        lines = [names, ["-" * width for width in widths], *rows]
        body = [" ".join(map(str.ljust, line, widths)).rstrip() for line in lines]
        return "\r\n".join([*body, "", f"({len(rows)} rows affected)", ""])


@dataclass(frozen=True)
class Group:
    name: str
    id: str
    databases: list[str]


def digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:32].upper()


def guid(text: str) -> str:
    return str(uuid.UUID(digest(text), version=4))


def sid(login: str, created_on: str) -> str:
    if "\\" in login:
        return f"0x010500000000000515000000{digest('CORP')[:24]}{digest(login)[:8]}"
    return f"0x{digest(login + created_on)}"


class Cluster:
    """Two synchronous replicas with automatic failover, and perhaps an asynchronous one without a vote."""

    def __init__(self, number: int, week: int, seed: int, groups: int | None, replicas: int | None) -> None:
        shape = random.Random(f"{seed}/{number}")
        self.jitter = random.Random(f"{seed}/{number}/{week}")
        self.number = number
        self.week = week
        self.name = f"CLU{number:02}"
        self.defect = DEFECTS.get(number, (None, None))[week - 1]
        self.is_missing = week == 2 and number == MISSING_IN_WEEK_2
        count = replicas or shape.choice((2, 2, 3))
        if self.defect in (Defect.LAG, Defect.NO_WITNESS):
            count = 3 if self.defect is Defect.LAG else 2
        self.servers = [f"SQL{number:02}{letter}" for letter in "ABC"[:count]]
        self.voters = self.servers[:2]
        self.primary, self.partner = self.voters
        if week == 2 and number in FAILED_OVER_IN_WEEK_2:
            self.partner, self.primary = self.voters
        application = shape.choice(APPLICATIONS)
        names = [f"{application}{i + 1}" for i in range(groups or shape.choice((1, 1, 2, 3)))]
        self.groups = [Group(n, guid(self.name + n).upper(), [f"{n}Data", f"{n}Audit"]) for n in names]
        self.logins = [LOGIN, *(f"CORP\\team{i}" if i % 2 else f"app{i}" for i in range(shape.randint(20, 60)))]
        self.jobs = [JOB, *(f"Export {i}" for i in range(shape.randint(4, 12)))]
        if week == 2:
            self.logins.append("new_app")
        self.read_at = FIRST_MONDAY + timedelta(weeks=week - 1, seconds=self.jitter.randrange(600))
        self.lag = self.jitter.randint(1, 20)
        if self.defect is Defect.LAG:
            self.lag = (40 if week == 1 else 55) * 60
        self.redo = self.jitter.randint(0, 5)

    def now(self) -> str:
        return f"{self.read_at:%Y-%m-%dT%H:%M:%SZ}"

    def was_read(self, *parts: str) -> list[Row]:
        return [["WAS_READ", "-", self.now(), part] for part in parts]

    def has(self, defect: Defect, server: str) -> bool:
        return self.defect is defect and server == self.partner

    def result(self, server: str) -> list[Table]:
        """Return the query's results on one server."""
        unordered = self.cluster_tables(server)
        for table in unordered:
            self.jitter.shuffle(table.rows)
        parts = [self.objects(server), self.agent_jobs(server), self.log_backups(server), *self.sound_settings()]
        parts += [self.users(server) + self.was_read("user"), self.sessions(server)]
        facts = [sorted(part, key=lambda row: (str(row[0]), str(row[3]).lower())) for part in parts]
        columns = "read_on fact fact_state fact_detail fact_name"
        return unordered + [Table(columns, [[server, *row] for row in rows]) for rows in facts]

    def replica_row(self, asked: str, group: Group, replica: str, database: str) -> Row:
        def seen(value: Cell) -> Cell:
            # A secondary knows only its own state.
            return value if asked in (self.primary, replica) else None

        synchronous = replica in self.voters
        suspended = self.has(Defect.SUSPENDED, replica) and database == self.groups[0].databases[0]
        state = "NOT SYNCHRONIZING" if suspended else "SYNCHRONIZED" if synchronous else "SYNCHRONIZING"
        commit = self.read_at - timedelta(seconds=300 if suspended else 0 if synchronous else self.lag)
        modes = ["SYNCHRONOUS_COMMIT", "AUTOMATIC"] if synchronous else ["ASYNCHRONOUS_COMMIT", "MANUAL"]
        return [
            replica, *modes, 10, seen("PRIMARY" if replica == self.primary else "SECONDARY"), database,
            int(state == "SYNCHRONIZED"), seen(state), seen(f"{commit:%Y-%m-%dT%H:%M:%S}"),
            f"TCP://{replica.lower()}.corp.example:5022", 50, "NO", "AUTOMATIC", seen("CONNECTED"),
            seen(int(suspended)), 1, group.id, group.name, guid(group.id + "resource"), guid(group.id + "role"),
            3, 30000, 0, "primary", 1, 0, 0, 1, 0, 0, "wsfc", 0, 4294967300 + self.week, 0, self.now(),
        ]

    def cluster_tables(self, server: str) -> list[Table]:
        subnet = f"10.{self.number // 256}.{self.number % 256}"
        mask = "255.255.255.0"
        witness = self.defect is not Defect.NO_WITNESS
        # Without a witness, dynamic quorum leaves one of two votes.
        current = self.voters if witness else [self.primary]
        members: list[Row] = [
            [s, 0, "CLUSTER_NODE", 1, "UP", int(s in self.voters), int(s in current)] for s in self.servers
        ]
        if witness:
            members.append(["File Share Witness", 2, "FILE_SHARE_WITNESS", 1, "UP", 1, 1])
        return [
            Table(
                REPLICA_COLUMNS,
                [self.replica_row(server, g, s, d) for g in self.groups for s in self.servers for d in g.databases],
            ),
            Table(
                "cluster_name quorum_type_desc quorum_state_desc",
                [[self.name, "NODE_AND_FILE_SHARE_MAJORITY" if witness else "NODE_MAJORITY", "NORMAL_QUORUM"]],
            ),
            Table(
                "member_name member_type member_type_desc member_state member_state_desc "
                "number_of_quorum_votes number_of_current_votes",
                members,
            ),
            Table(
                "member_name network_subnet_ip network_subnet_ipv4_mask network_subnet_prefix_length is_public is_ipv4",
                [[s, f"{subnet}.0", mask, 24, 1, 1] for s in self.servers],
            ),
            Table(
                "group_name primary_replica dns_name port ip_address ip_subnet_mask state_desc",
                [
                    [g.name, self.primary, f"lsn{self.number:02}-{i + 1}", 1433, f"{subnet}.{20 + i}", mask, "ONLINE"]
                    for i, g in enumerate(self.groups)
                ],
            ),
            Table("instance_name possible_node current_node", [[s, s, s] for _ in self.groups for s in self.servers]),
            Table(
                "server_name computer_name product_version windows_build",
                [[server, server, "16.0.4135.4" if self.week == 1 else "16.0.4145.4", 20348]],
            ),
        ]

    def objects(self, server: str) -> list[Row]:
        rows: list[Row] = [
            ["HAS_LOGIN", "disabled", "0x01", "sa"],
            ["HAS_LOGIN", "enabled", SYSTEM_SID, "NT AUTHORITY\\SYSTEM"],
            ["HAS_LINKED_SERVER", "-", "erp.corp.example/", "ERP"],
        ]
        for login in [SERVICE_ACCOUNT, *self.logins]:
            if login == LOGIN and self.has(Defect.MISSING_LOGIN, server):
                continue
            created_on = server if login == LOGIN and self.has(Defect.OTHER_SID, server) else self.name
            rows.append(["HAS_LOGIN", "enabled", sid(login, created_on), login])
        rows += [["HAS_PRIMARY_ROLE", s, "ALL", g.name] for g in self.groups for s in self.servers]
        return rows + self.was_read("login", "credential", "routing", "database", "linked-server")

    def group_of(self, index: int) -> str:
        return self.groups[index % len(self.groups)].id

    def agent_jobs(self, server: str) -> list[Row]:
        rows: list[Row] = [["HAS_JOB", "enabled", "-", job] for job in ("Log backup", "syspolicy_purge_history")]
        for i, job in enumerate(self.jobs):
            if not (job == JOB and self.has(Defect.MISSING_JOB, server)):
                rows.append(["HAS_JOB", "enabled", self.group_of(i), job])
        return rows + self.was_read("job")

    def log_backups(self, server: str) -> list[Row]:
        databases = [d for g in self.groups for d in g.databases if server == self.primary]
        rows: list[Row] = [["HAS_LOG_BACKUP", "-", self.jitter.randint(0, 14), d] for d in databases]
        return rows + self.was_read("log-backup")

    def sound_settings(self) -> list[list[Row]]:
        owners: list[Row] = [["HAS_OWNER", "-", "0x01", d] for g in self.groups for d in g.databases]
        rights = ("ALTER ANY AVAILABILITY GROUP", "CONNECT SQL", "VIEW SERVER STATE")
        permissions: list[Row] = [["HAS_PERMISSION", "G", SYSTEM_SID, right] for right in rights]
        return [
            owners + self.was_read("setting"),
            permissions + self.was_read("permission"),
            [["HAS_ENDPOINT", "STARTED", "0x01", "NEGOTIATE"], *self.was_read("endpoint")],
            self.was_read("health"),
            self.was_read("transaction"),
        ]

    def users(self, server: str) -> list[Row]:
        if server != self.primary:
            return [["HAS_CLOSED_DATABASE", g.id, "-", d] for g in self.groups for d in g.databases]
        rows: list[Row] = [["HAS_USER", g.id, "0x01", "dbo"] for g in self.groups]
        rows += [["HAS_USER", self.group_of(i), sid(user, self.name), user] for i, user in enumerate(self.logins)]
        return rows

    def sessions(self, server: str) -> list[Row]:
        rows: list[Row] = [["HAS_SERVICE_ACCOUNT", "engine", "-", SERVICE_ACCOUNT]]
        if server in self.voters and self.defect is not Defect.SUSPENDED:
            rows += [["HAS_REDO", self.partner, self.redo, g.name] for g in self.groups]
        for i, login in enumerate(self.logins):
            if server == self.primary and (login == LOGIN or self.jitter.random() < 0.3):
                rows.append(["HAS_SESSION", self.group_of(i), sid(login, self.name), login])
        return rows + self.was_read("session")

    def truth(self) -> dict[str, object]:
        if self.is_missing:
            return {"cluster": self.name, "word": None, "defect": None, "names": [], "since": "missing"}
        before, after = DEFECTS.get(self.number, (None, None))
        since = "same" if before is after else "new" if after else "cured"
        word, names = {
            None: ("NOTHING TO FIX", []),
            Defect.MISSING_LOGIN: ("FIX NEEDED", [LOGIN, self.partner]),
            Defect.OTHER_SID: ("FIX NEEDED", [LOGIN, self.partner]),
            Defect.MISSING_JOB: ("FIX NEEDED", [JOB, self.partner]),
            Defect.NO_WITNESS: ("FIX NEEDED", ["witness"]),
            Defect.SUSPENDED: ("BROKEN NOW", [self.partner]),
            Defect.LAG: ("BROKEN NOW", [self.servers[-1]]),
        }[self.defect]
        return {
            "cluster": self.name,
            "word": word,
            "defect": self.defect.value if self.defect else None,
            "names": names,
            "since": since if self.week == 2 else None,
        }


def save(path: Path, tables: list[Table], read_at: datetime) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes("".join(table.text() for table in tables).encode())
    # A result that is cut short may lack the time, so the date of the file tells it too.
    os.utime(path, (read_at.timestamp(), read_at.timestamp()))


def write(clusters: list[Cluster], folder: Path, layout: str) -> None:
    merged: dict[int, Table] = {}
    for cluster in clusters:
        for server in cluster.servers:
            tables = cluster.result(server)
            if layout != "merged":
                parent = folder / cluster.name if layout == "folders" else folder
                save(parent / f"{server}.txt", tables, cluster.read_at)
                continue
            for i, table in enumerate(tables):
                whole = merged.setdefault(i, Table(table.columns, [], is_merged=True))
                whole.rows.extend([server, *row] for row in table.rows)
    if merged:
        save(folder / "all.rpt", list(merged.values()), max(cluster.read_at for cluster in clusters))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("count", metavar="N", type=int, help="clusters; 8 or more have every defect")
    parser.add_argument("folder", metavar="FOLDER", type=Path, help="a new or empty folder")
    parser.add_argument("--week", type=int, choices=(1, 2), default=1)
    parser.add_argument("--groups", metavar="G", type=int, help="groups in each cluster [default: 1 to 3]")
    parser.add_argument("--replicas", type=int, choices=(2, 3), help="but for CLU06 and CLU07 [default: either]")
    parser.add_argument(
        "--layout",
        choices=("folders", "flat", "merged"),
        default="folders",
        help="CLUSTER/SERVER.txt (default), SERVER.txt, or one file as from a group of registered servers",
    )
    parser.add_argument("--seed", type=int, default=1)
    args = parser.parse_args()
    if not 1 <= args.count <= 9999 or args.groups is not None and not 1 <= args.groups <= 200:
        parser.error("N is from 1 to 9999, and G from 1 to 200")
    if args.folder.exists() and (not args.folder.is_dir() or any(args.folder.iterdir())):
        parser.error(f"{args.folder} is not an empty folder; an old result would hide the missing cluster")
    clusters = [Cluster(n + 1, args.week, args.seed, args.groups, args.replicas) for n in range(args.count)]
    write([cluster for cluster in clusters if not cluster.is_missing], args.folder, args.layout)
    print("[" + ",\n ".join(json.dumps(cluster.truth()) for cluster in clusters) + "]")


if __name__ == "__main__":
    main()
