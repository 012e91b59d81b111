#!/usr/bin/env python3
"""Measure `callboard explain` on a ZIP with 30 MB of error logs, and on one with 300 MB.

    logs.py target/release/callboard [--stored]

The target for the large one is under 150 MB of memory, and at most 12 times the CPU time of the small one.
"""

import argparse
import os
import subprocess
import sys
import tempfile
import zipfile
from datetime import datetime, timedelta
from pathlib import Path

LEASE = "The lease between availability group 'Sales' and the Windows Server Failover Cluster has expired."


def write_archive(path: Path, megabytes: int, method: int) -> None:
    """Write one ERRORLOG of log backups, which ends with a lease timeout."""
    time = datetime(2026, 1, 5)
    with zipfile.ZipFile(path, "w", method, compresslevel=1) as archive, archive.open("N1/ERRORLOG", "w") as log:
        size = log.write(f"{time}.00 Server      Server name is 'N1'.\r\n".encode("utf-16"))
        while size < megabytes * 1_000_000:
            time += timedelta(seconds=5)
            line = (
                f"{time}.00 Backup      Log was backed up. Database: Sales, first LSN: 41:{size}:1, "
                "number of dump devices: 1. This is an informational message only. No user action is required.\r\n"
            )
            size += log.write(line.encode("utf-16-le"))
        log.write(f"{time}.00 Server      {LEASE}\r\n".encode("utf-16-le"))


def measure(program: str, archive: Path) -> tuple[float, float]:
    """Return the CPU seconds and the peak memory in MB."""
    answer = archive.with_suffix(".txt")
    with answer.open("w") as out:
        process = subprocess.Popen([program, "explain", archive], stdout=out)
        _, _, usage = os.wait4(process.pid, 0)
    if not answer.read_text().startswith("1 INCIDENT  the lease"):
        sys.exit(f"the last line of {archive.name} was not read")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024 / 1e6


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--stored", action="store_true", help="do not compress the logs")
    args = parser.parse_args()
    results = []
    with tempfile.TemporaryDirectory() as folder:
        for megabytes in 30, 300:
            archive = Path(folder, f"{megabytes}.zip")
            write_archive(archive, megabytes, zipfile.ZIP_STORED if args.stored else zipfile.ZIP_DEFLATED)
            seconds, memory = measure(args.program, archive)
            print(f"{megabytes} MB of logs: {seconds:.2f} s, {memory:.0f} MB of memory")
            results.append((seconds, memory))
    (small, _), (large, _) = results
    print(f"ratio {large / small:.1f}")


if __name__ == "__main__":
    main()
