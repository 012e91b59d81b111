#!/usr/bin/python3
"""Runs the script of `hop --collector` against the lab's domain controller, and tries each fix on it.

    KDCLAB_LDAP=1 ./up.sh && ./collector.py CALLBOARD

For each fault: put it into the directory, collect as an ordinary user, import, and ask `hop`. The KDC must
refuse what `hop` says is broken. Then make the `edits` of the first fix in the directory: the KDC must let
the user through, and a second import into the same folder must say so too.
"""
import copy
import json
import os
import pathlib
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True
import directory
import hop

WEB, SQL = "HTTP/NODE1.corp.example", "MSSQLSvc/SQLNODE1.corp.example:1433"
# Both accounts and the port are stated, because no SPN is moved or called missing on a guess.
CHAIN = r"""
directory.domain = "corp.example"
client = [{ name = "Alice", user = 'CORP\alice' }]
service = [
    { name = "Shop", kind = "iis", computer = "NODE1", account = "NetworkService" },
    { name = "Orders", kind = "sql-server", computer = "SQLNODE1", account = 'CORP\svc-sql', port = 1433 },
]

[[call]]
from = "Alice"
to = "Shop"

[[call]]
from = "Shop"
to = "Orders"
"""
HOP = {"user": "alice", "front_account": "NODE1$", "front_spn": WEB, "back_account": "svc-sql", "back_spn": SQL}
WORKING = {
    "NODE1$": {"spns": ["HOST/NODE1", "HOST/NODE1.corp.example"], "allowed_to_delegate_to": [SQL]},
    "SQLNODE1$": {"spns": ["HOST/SQLNODE1", "HOST/SQLNODE1.corp.example"]},
    "svc-sql": {"spns": [SQL]},
}
# The change to the working directory, the verdict, and the words that the causes must have.
FAULTS = {
    "nothing": ({}, "as-user", []),
    "duplicate SPN": ({"svc-other": {"duplicate_spns": [SQL]}}, "anonymous", [SQL, "svc-other", "svc-sql"]),
    "missing SPN": ({"svc-sql": {"spns": []}}, "anonymous", ["no account has the SPN " + SQL]),
    "wrong list": ({"NODE1$": {"allowed_to_delegate_to": ["MSSQLSvc/SQLNODE1.corp.example:50001"]}},
                   "anonymous", ["NODE1$", SQL]),
    "SPN of the site on a stranger": ({"svc-other": {"spns": [WEB]}}, "refused", [WEB, "svc-other"]),
    "sensitive user": ({"alice": {"flags": ["NOT_DELEGATED"]}}, "anonymous", ["sensitive"]),
}
# The account settings of directory.py for the keys of an estate.
SETTINGS = {"service-principal-name": "spns", "ms-ds-allowed-to-delegate-to": "allowed_to_delegate_to",
            "ms-ds-allowed-to-act-on-behalf-of-other-identity": "allowed_to_act", "user-account-control": "flags"}


def run(*command, **options):
    done = subprocess.run(command, capture_output=True, text=True, **options)
    if done.returncode:
        sys.exit("%s failed:\n%s%s" % (" ".join(command), done.stdout, done.stderr))
    return done.stdout


def expect(holds, what, shown):
    if not holds:
        sys.exit("expected %s, but got:\n%s" % (what, json.dumps(shown, indent=1)))


class Bench:
    def __init__(self, program):
        self.program, self.directory = program, directory.Directory()
        pathlib.Path("my.toml").write_text(CHAIN)
        run(program, "hop", "my.toml", "--collector", "-o", "collect-chain.ps1")

    def ask(self, accounts, folder):
        """Returns what the KDC does with these accounts, and the chain as `hop` has it after collect and import."""
        observed = hop.play({"accounts": accounts, "hop": HOP}, self.directory)
        run("kinit", "svc-ssis", input=directory.password("svc-ssis") + "\n")
        output = tempfile.mkdtemp(dir=".")
        said = run("pwsh", "-NoProfile", "-File", "collect-chain.ps1", "-Folder", output)
        expect("Not read" not in said, "the script to read everything", said)
        run(self.program, "import", "my.toml", output, "-o", folder)
        result = json.loads(run(self.program, "hop", folder + "/estate.toml", "--format", "json"))
        return observed, result["chains"][0]

    def try_question(self, message: str, words: list[str]) -> None:
        """Runs the directory question of `hop --error`. Its output must make the fault the first cause."""
        call = [self.program, "hop", "my.toml", "--error", message, "--format", "json"]
        question = json.loads(run(*call))["chains"][0]["next_question"]
        pathlib.Path("answer.txt").write_text(run("pwsh", "-NoProfile", "-Command", question["command"]))
        first = json.loads(run(*call, "--answer", "answer.txt"))["chains"][0]["error"]["causes"][0]
        is_named = all(word.lower() in first["text"].lower() for word in words)
        expect(first["stated"] and is_named, "the answer to lead to %s" % words, first)

    def try_resource_based(self):
        """Samba 4.17 never grants it, so the recorded answer of 4.22 to the same settings counts."""
        accounts = copy.deepcopy(WORKING)
        accounts["NODE1$"]["allowed_to_delegate_to"] = []
        accounts["svc-sql"]["allowed_to_act"] = ["NODE1$"]
        _, chain = self.ask(accounts, "resource-based")
        cases = json.loads(pathlib.Path(hop.HERE, "truth.json").read_text())["cases"]
        recorded = next(case for case in cases if case["id"] == "rbcd-exact")["observed"]["samba-4.22"]
        expect((chain["verdict"], recorded["outcome"]) == ("as-user", "ok"), "both to let alice through", chain)
        return "works, as recorded of Samba 4.22"

    def try_fault(self, name, change, verdict, words):
        accounts = copy.deepcopy(WORKING)
        for account, settings in change.items():
            accounts.setdefault(account, {}).update(settings)
        observed, chain = self.ask(accounts, name)
        causes = " ".join(chain["causes"]).lower()
        expect(chain["verdict"] == verdict, "%s for %s" % (verdict, name), chain)
        expect(all(word.lower() in causes for word in words), "causes with %s" % words, chain["causes"])
        expect((observed["outcome"] == "ok") == (verdict == "as-user"), "the KDC to agree", observed)
        if verdict == "as-user":
            return "works"
        self.try_question(chain["message"], words)
        # The safest fix for a sensitive user leaves the directory alone.
        fix = next(fix for fix in chain["fixes"] if fix["verdict"] == "as-user")
        expect(fix is chain["fixes"][0] or name == "sensitive user", "the first fix to bring the user", chain)
        for edit in fix["edits"]:
            expect(edit["table"] == "directory.account", "an edit of the directory", edit)
            settings = accounts.setdefault(edit["name"], {})
            settings[SETTINGS[edit["key"]]] = edit["value"]
            if edit["key"] == "service-principal-name":
                settings.pop("duplicate_spns", None)
        repaired, chain = self.ask(accounts, name)
        expect(repaired.get("sql_sees") == "alice", "the KDC to let alice through after the fix", repaired)
        expect(chain["verdict"] == "as-user", "the second import to see the fix", chain)
        return "%s, KDC %s; after the fix SQL Server sees alice" % (verdict, observed["error"]["name"])


def main():
    if len(sys.argv) != 2:
        sys.exit("usage: collector.py CALLBOARD")
    program = os.path.abspath(sys.argv[1])
    if "KDCLAB_INSIDE" not in os.environ:
        # The namespace has only its loopback, so the script can reach nothing but the lab. `ip netns exec`
        # also makes the mounts private, so only these processes see the other hosts file.
        os.execvpe("ip", ["ip", "netns", "exec", hop.NETNS, sys.executable, os.path.abspath(__file__), program],
                   {**os.environ, "KDCLAB_INSIDE": "1"})
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        hosts = pathlib.Path(hop.STATE, "hosts")
        hosts.write_text("%s dc1.corp.example corp.example localhost %s\n" % (hop.ADDR, os.uname().nodename))
        run("mount", "--bind", str(hosts), "/etc/hosts")
        os.environ.update(KRB5_CONFIG=hop.STATE + "/krb5.conf", KRB5CCNAME="FILE:%s/tickets" % folder)
        bench = Bench(program)
        for name, fault in FAULTS.items():
            print("%s: %s" % (name, bench.try_fault(name, *fault)), flush=True)
        print("resource-based delegation: " + bench.try_resource_based())
        bench.directory.reset()


if __name__ == "__main__":
    main()
