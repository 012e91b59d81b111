"""Query results of a cluster in which every availability group has a fault."""

from enum import Enum

import fleet


class Fault(Enum):
    """What is wrong with the failover partner of one group."""

    MANUAL = "manual failover"
    ASYNCHRONOUS = "asynchronous commit"
    SUSPENDED = "a suspended database"
    NONE = "none of its own"


CELLS: dict[Fault, dict[str, fleet.Cell]] = {
    Fault.MANUAL: {"failover_mode_desc": "MANUAL"},
    Fault.ASYNCHRONOUS: {
        "availability_mode_desc": "ASYNCHRONOUS_COMMIT",
        "failover_mode_desc": "MANUAL",
        "is_failover_ready": 0,
        "synchronization_state_desc": "SYNCHRONIZING",
    },
    Fault.SUSPENDED: {"is_failover_ready": 0, "synchronization_state_desc": "NOT SYNCHRONIZING", "is_suspended": 1},
    Fault.NONE: {},
}


class Cluster(fleet.Cluster):
    """Three replicas of each group. The groups take the faults in turn."""

    def __init__(self, groups: int, faults: list[Fault], *, has_grant: bool) -> None:
        super().__init__(number=1, week=1, seed=9, groups=groups, replicas=3)
        self.faults = {group.name: faults[at % len(faults)] for at, group in enumerate(self.groups)}
        self.has_grant = has_grant

    def replica_row(self, asked: str, group: fleet.Group, replica: str, database: str) -> fleet.Row:
        cells = super().replica_row(asked, group, replica, database)
        row = dict(zip(fleet.REPLICA_COLUMNS.split(), cells, strict=True))
        if replica == self.partner:
            # What the asked server cannot see stays NULL.
            row |= {name: value for name, value in CELLS[self.faults[group.name]].items() if row[name] is not None}
        return list(row.values())

    def result(self, server: str) -> list[fleet.Table]:
        tables = super().result(server)
        if server == self.partner and not self.has_grant:
            for table in tables:
                table.rows[:] = [row for row in table.rows if "ALTER ANY AVAILABILITY GROUP" not in row]
        return tables
