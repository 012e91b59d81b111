#!/usr/bin/env python3
"""Measure how CPU time grows with clusters, groups, faults, logins and registry keys, and beside crm_simulate.

Every answer is checked. Without --program, the release build is made first.
"""

import argparse
import json
import os
import shutil
import statistics
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

import faulty
import fleet
import ordinary

ROOT = Path(__file__).resolve().parent.parent
GAVE_UP = "the search for fixes reached its limit"
# `gate` refuses an old export, so the clock stands at the time of the fleet's.
ENVIRONMENT = os.environ | {"CALLBOARD_NOW": f"{fleet.FIRST_MONDAY:%Y-%m-%dT%H:%MZ}"}

PAIR = """windows-server = "2022"
sql-server = "2019"
cluster.name = "CLU1"
quorum.quorum-resource = "Witness"
node = [{ name = "OLD1" }, { name = "OLD2" }]
[[group]]
name = "Cluster Group"
owner-node = "OLD1"
[[resource]]
name = "Witness"
type = "File Share Witness"
group = "Cluster Group"
"""
GROUP = """[[group]]
name = "AG{number}"
owner-node = "OLD1"
[[resource]]
name = "AG{number}"
type = "SQL Server Availability Group"
group = "AG{number}"
databases = ["Data{number}"]
""" + "".join(
    f"""[[replica]]
availability-group = "AG{{number}}"
replica-server-name = "{node}"
availability-mode = "SYNCHRONOUS_COMMIT"
failover-mode = "AUTOMATIC"
"""
    for node in ("OLD1", "OLD2")
)
# SSIS has neither a shared configuration file nor a checkpoint.
SSIS = """windows-server = "2019"
sql-server = "2019"
node = [{ name = "N1", registry = "wide.reg" }, { name = "N2", registry = "wide.reg" }]
group = [{ name = "Sales", owner-node = "N1" }]
resource = [
    { name = "Disk", type = "Physical Disk", group = "Sales", volumes = ["P:"] },
    { name = "Address", type = "IP Address", group = "Sales", address = "192.0.2.30" },
    { name = "SALESSQL", type = "Network Name", group = "Sales", depends-on = ["Address"] },
    { name = "SQL Server", type = "SQL Server", group = "Sales", depends-on = ["SALESSQL", "Disk"] },
    { name = "SSIS", type = "Generic Service", group = "Sales", service-name = "MsDtsServer150" },
]
"""
SSIS_KEY = r"""Windows Registry Editor Version 5.00

[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile]
@="C:\\Program Files\\Microsoft SQL Server\\150\\DTS\\Binn\\MsDtsSrvr.ini.xml"
"""
UNUSED_KEY = r"""
[HKEY_LOCAL_MACHINE\SOFTWARE\Classes\CLSID\{number:08X}\InprocServer32]
@="lib{number}.dll"
"ThreadingModel"="Both"
"""


@dataclass(frozen=True)
class Call:
    line: str
    expected: str
    program: str | None = None


@dataclass(frozen=True)
class Cost:
    seconds: float
    megabytes: float


class ClusterWithoutLogins(fleet.Cluster):
    """A pair of replicas whose secondary lacks some logins that are in use."""

    def __init__(self, count: int) -> None:
        super().__init__(number=1, week=1, seed=1, groups=1, replicas=2)
        self.lost = {f"lost{number}" for number in range(count)}
        self.logins += sorted(self.lost)

    def objects(self, server: str) -> list[fleet.Row]:
        return [row for row in super().objects(server) if server == self.primary or row[3] not in self.lost]


class ClusterWithDisabledLogins(ClusterWithoutLogins):
    """The secondary has those logins, but they are disabled."""

    def objects(self, server: str) -> list[fleet.Row]:
        rows = fleet.Cluster.objects(self, server)
        for row in rows:
            if server != self.primary and row[3] in self.lost:
                row[1] = "disabled"
        return rows


class ClusterWithDatabases(fleet.Cluster):
    """1,000 databases on three replicas, with or without the rows about files, volumes and rates."""

    def __init__(self, groups: int, has_space: bool) -> None:
        super().__init__(number=1, week=1, seed=9, groups=groups, replicas=3)
        self.has_space = has_space
        for group in self.groups:
            group.databases[:] = [f"{group.name}Data{number}" for number in range(1000 // groups)]

    def result(self, server: str) -> list[fleet.Table]:
        tables = super().result(server)
        if not self.has_space:
            return tables
        space: list[fleet.Row] = [["HAS_VOLUME", f"{n}:", "4000000:900000:", f"{d}:\\"] for n, d in enumerate("DL")]
        rates: list[fleet.Row] = []
        for n, name in enumerate((name for group in self.groups for name in group.databases), 1000):
            space.append(["HAS_FILE", f"1:0:{n * 256}:-1:8192:0:", "0:", name])
            space.append(["HAS_FILE", f"2:1:{n * 128}:268435456:8192:0:", "1:", name])
            space.append(["HAS_LOG_USE", f"{n * 100}:", f"{n << 21}:10080:", name])
            if server == self.primary:
                rates.append(["HAS_LOG_RATE", "168:168:", f"{n << 22}:{n << 17}:", name])
        parts = [space + self.was_read("space"), rates + self.was_read("log-rate")]
        tables[-2:-2] = [fleet.Table(tables[-1].columns, [[server, *row] for row in rows]) for rows in parts]
        return tables


@dataclass(frozen=True)
class Bench:
    program: Path
    folder: Path
    rounds: int

    def measure(self, call: Call) -> Cost:
        with tempfile.TemporaryFile("w+") as out:
            command = [call.program or str(self.program), *call.line.split()]
            process = subprocess.Popen(command, cwd=self.folder, env=ENVIRONMENT, stdout=out, stderr=out)
            _, status, used = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
            out.seek(0)
            printed = out.read()
        if process.returncode or call.expected not in printed or GAVE_UP in printed:
            sys.exit(f"{call.line}: expected {call.expected!r}, but got:\n{printed}")
        return Cost(used.ru_utime + used.ru_stime, used.ru_maxrss * 1024 / 1e6)

    def compare(self, title: str, call: Call, base: Call, target: float) -> None:
        # The two take turns, so that a slow phase of the machine affects both.
        rounds = [(self.measure(call), self.measure(base)) for _ in range(self.rounds)]
        seconds = statistics.median(cost.seconds for cost, _ in rounds)
        base_seconds = statistics.median(cost.seconds for _, cost in rounds)
        ratios = [cost.seconds / base_cost.seconds for cost, base_cost in rounds]
        megabytes = max(cost.megabytes for cost, _ in rounds)
        ratio = f"{seconds:6.2f} s / {base_seconds:5.2f} s = {seconds / base_seconds:.3g}"
        spread = f"{min(ratios):.3g} to {max(ratios):.3g}"
        print(f"{title:30} {ratio} ({spread}), {megabytes:.0f} MB (target: at most {target})", flush=True)

    def clusters(self, count: int, layout: str) -> Call:
        name = f"{layout}{count}"
        # In a process of its own, because a child's peak memory starts at that of its parent.
        command = [sys.executable, str(ROOT / "benches/fleet.py"), str(count), name, "--layout", layout]
        subprocess.run(command, cwd=self.folder, check=True, stdout=subprocess.DEVNULL)
        return Call(f"report {name}", f"of {count} clusters, 2 are broken now and 3 need a fix")

    def groups(self, count: int) -> dict[str, Call]:
        name = f"groups{count}"
        fleet.write([fleet.Cluster(number=1, week=1, seed=9, groups=count, replicas=3)], self.folder / name, "folders")
        return {
            "report": Call(f"report {name}", "NOTHING TO FIX"),
            "patch": Call(f"plan {name} --change patch", "READY"),
            "DR test": Call(f"plan {name} --change dr-test", "READY"),
        }

    def faults(self, count: int) -> None:
        healthy = self.groups(count)["report"]
        kinds = [("two", [faulty.Fault.MANUAL], "FIX NEEDED"), ("mixed", list(faulty.Fault), "BROKEN NOW")]
        for name, faults, word in kinds:
            fleet.write([faulty.Cluster(count, faults, has_grant=False)], self.folder / name, "folders")
            self.compare(f"report, {name} faults / none", Call(f"report {name} -v", word), healthy, 3)
            self.compare(f"fix plan, {name} faults / none", Call(f"plan {name} --change fix", "READY"), healthy, 3)

    def logins(self, count: int) -> Call:
        fleet.write([ClusterWithoutLogins(count)], self.folder / f"logins{count}", "flat")
        return Call(f"plan logins{count} --change fix", f"READY  {count} steps")

    def disabled_logins(self, count: int) -> dict[str, Call]:
        name = f"disabled{count}"
        fleet.write([ClusterWithDisabledLogins(count)], self.folder / name, "flat")
        plan = Call(f"plan {name} --change fix -o {name}.json", f"READY  {count} steps")
        self.measure(plan)
        approved = json.loads((self.folder / f"{name}.json").read_bytes())["hash"]
        gate = Call(f"gate {name}.json --current {name} --approved {approved}", "GO  the export matches")
        script = Call(f"apply {name}.json --backend script -o {name}-script", "WRITTEN")
        return {"plan": plan, "gate": gate, "script": script}

    def migration(self, count: int) -> Call:
        estate = PAIR + "".join(GROUP.format(number=number) for number in range(count))
        (self.folder / f"old{count}.toml").write_text(estate)
        (self.folder / f"new{count}.toml").write_text(estate.replace("OLD", "NEW").replace('"2019"', '"2022"'))
        return Call(f"plan old{count}.toml new{count}.toml", f"READY  {7 * count + 5} steps")

    def registry(self, keys: int) -> None:
        """Compare the report on an SSIS that needs a fix with reading its registry export once."""
        unused = "".join(UNUSED_KEY.format(number=number) for number in range(keys))
        (self.folder / "wide.reg").write_text(SSIS_KEY + unused, encoding="utf-16", newline="\r\n")
        (self.folder / "wide.toml").write_text(SSIS)
        reading = Call("validate wide.reg", "NO ERRORS")
        self.compare("wide registry / reading it", Call("report wide.toml", "SSIS"), reading, 3)

    def space(self, groups: int) -> None:
        calls = []
        for has_space in (True, False):
            expected = "writes on the primary stop after about" if has_space else "free space was not checked"
            name = f"space{groups}{has_space}"
            fleet.write([ClusterWithDatabases(groups, has_space)], self.folder / name, "folders")
            calls.append(Call(f"report {name}", expected))
        self.compare(f"sizes / none, {groups} x {1000 // groups}", calls[0], calls[1], 1.2)

    def patch(self) -> None:
        problem = self.program.parent / "examples" / "problem"
        if not shutil.which("crm_simulate") or not problem.exists():
            print(f"skipped: the rolling patch: it needs crm_simulate (pacemaker-cli-utils) and {problem}")
            return
        subprocess.run([problem, "16x100", self.folder / "peer"], check=True, capture_output=True)
        (self.folder / "ordinary.toml").write_text(ordinary.estate(16, 100))
        peer = Call("--simulate --node-fail N0 --xml-file peer/cib.xml", "* Start", "crm_simulate")
        self.compare("patch plan / crm_simulate", Call("plan ordinary.toml --change patch", "READY"), peer, 0.1)
        self.compare("what-if patch / crm_simulate", Call("what-if ordinary.toml patch", "YES"), peer, 0.1)
        for title, call in self.groups(30).items():
            self.compare(f"{title}, 30 / crm_simulate", call, peer, 0.33)


def main() -> None:
    works = ["folders", "merged", "groups", "faults", "logins", "migration", "registry", "space", "patch", "earlier"]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--program", type=Path, help="a callboard that is built already")
    parser.add_argument("--earlier", type=Path, help="an earlier release of callboard, to compare a report with")
    parser.add_argument("--rounds", type=int, default=9, help="the clusters get at most three")
    parser.add_argument("--only", nargs="+", choices=works, default=works)
    args = parser.parse_args()
    if not args.program:
        build = "cargo build --release -q --workspace --bin callboard --example problem"
        subprocess.run(build.split(), cwd=ROOT, check=True)
    program = (args.program or ROOT / "target/release/callboard").resolve()
    with tempfile.TemporaryDirectory() as folder:
        bench = Bench(program, Path(folder), args.rounds)
        for work in args.only:
            if work == "groups":
                few = bench.groups(10)
                for title, call in bench.groups(100).items():
                    bench.compare(f"{title}, 100 groups / 10", call, few[title], 12)
            elif work == "faults":
                bench.faults(100)
            elif work == "earlier":
                if args.earlier:
                    call = bench.clusters(30, "flat")
                    earlier = Call(call.line, "of 30 clusters", str(args.earlier.resolve()))
                    bench.compare("30 clusters / earlier release", call, earlier, 0.5)
            elif work == "logins":
                bench.compare("500 logins / 50", bench.logins(500), bench.logins(50), 15)
                few = bench.disabled_logins(30)
                for title, call in bench.disabled_logins(300).items():
                    bench.compare(f"{title}, 300 disabled / 30", call, few[title], 12)
            elif work == "migration":
                bench.compare("migration, 40 groups / 4", bench.migration(40), bench.migration(4), 12)
            elif work == "registry":
                bench.registry(100_000)
            elif work == "space":
                bench.space(1)
                bench.space(10)
            elif work == "patch":
                bench.patch()
            else:
                short = Bench(program, Path(folder), min(args.rounds, 3))
                short.compare(f"300 clusters / 30, {work}", bench.clusters(300, work), bench.clusters(30, work), 12)


if __name__ == "__main__":
    main()
