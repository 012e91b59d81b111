"""Laws b to f: follows the steps of a plan in the model."""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from changes import SYNCHRONOUS, Table, host
from cluster import SPN, Cluster, Group, Instance, server_of, short, subnet
from seeds import has
from verdicts import Miss, Plan, word


@dataclass
class Walk:
    """The cluster while a plan runs. A step that the model does not know changes nothing."""

    plan: Plan
    old: Cluster
    new: Cluster
    now: Cluster
    holders: dict[str, set[str]]
    directory: set[str]
    """The accounts that exist."""
    ends_with_right_spns: bool
    step: Table = field(default_factory=dict)
    misses: list[Miss] = field(default_factory=list)
    cut: set[str] = field(default_factory=set)
    """The roles whose clients this step cuts off."""
    stopped: set[str] = field(default_factory=set)
    """The servers that this step restarts."""
    filled: set[str] = field(default_factory=set)
    started: set[str] = field(default_factory=set)
    """The disks that a step has moved files from or to."""
    is_announced: bool = False
    """Whether the plan has said by now that there is no way back."""

    def miss(self, law: str, why: str) -> None:
        self.misses.append((law, f"step {self.step['id']}, {self.step['title']}: {why}"))

    def require_announcement(self, why: str) -> None:
        if not self.is_announced or has("can be rolled back", self.plan.headline):
            self.miss("e-rollback", f"{why}, but: {self.plan.headline}")

    def set_modes(self, group: Group, statement: str) -> None:
        for server, options in re.findall(r"N'([^']+)' WITH \((.*?)(?=N'[^']+' WITH \(|$)", statement):
            if "AVAILABILITY_MODE" in options:
                group.synchronous[server] = f"= {SYNCHRONOUS}" in options
            if "FAILOVER_MODE" in options:
                (group.automatic.add if "FAILOVER_MODE = AUTOMATIC" in options else group.automatic.discard)(server)
            if "ROUTING_LIST" in options:
                group.routing[server] = re.findall(r"N'([^']+)'", options.partition("ROUTING_LIST")[2])
            if host(server) not in self.now.windows:
                self.miss("c-node", f"{host(server)} is not in the cluster")
        group.routing = {server: targets for server, targets in group.routing.items() if targets}

    def add_database(self, role: str, name: str) -> None:
        """A database that is newer than the export is on today's primary, unless the plan asks for it elsewhere."""
        group = self.now.groups[role]
        holders = self.holders.get(name) or {self.old.groups[role].primary}
        is_asked_for = self.plan.says(word(name), word(host(group.primary)), r"restore\b|create\b|must")
        if group.primary not in holders and not is_asked_for:
            self.miss("c-database", f"runs on {group.primary}, but {name} is online only on {min(holders)}")
        group.databases.add(name)

    def fail_over(self, name: str, server: str) -> None:
        group, releases = self.now.groups[name], self.now.releases
        if releases[server] < releases[group.primary]:
            self.miss("b-older", f"{server} has {releases[server]}, and the databases have {releases[group.primary]}")
        elif releases[server] > releases[group.primary]:
            self.require_announcement("this upgrades the databases")
        if server not in group.partners:
            self.miss("c-synchronized", f"{server} is no synchronous secondary")
        if group.listener and self.now.subnets[host(server)] not in map(subnet, group.addresses):
            self.miss("c-address", f"{group.listener} has no address for {server}")
        for item in sorted(item for one, item in self.now.lacks if one == server and not self.plan.says(word(item), word(server))):
            self.miss("c-login", f"{server} lacks {item}")
        if server not in self.old.releases and not self.plan.says("login"):
            self.miss("c-login", f"nothing says that {server} needs the logins")
        group.primary = server
        self.cut.add(name)

    def run_sql(self, server: str, statement: str) -> None:
        if found := re.match(r"DROP AVAILABILITY GROUP \[(.+?)\]", statement):
            dropped = self.now.groups.pop(found[1], Group())
            self.holders |= {database: {dropped.primary} for database in dropped.databases}
        if not (found := re.match(r"(CREATE|ALTER) AVAILABILITY GROUP \[(.+?)\] (.*)", statement)):
            return
        name, rest = found[2], found[3]
        group = self.now.groups.setdefault(name, Group(server))
        databases, texts = re.findall(r"\[(.+?)\]", rest), re.findall(r"N'([^']+)'", rest)
        if server != group.primary and not re.match("FAILOVER|JOIN|GRANT|DENY", rest):
            self.miss("c-primary", f"runs on {server}, but the primary is {group.primary}")
        if rest == "FAILOVER":
            self.fail_over(name, server)
        elif rest.startswith("REMOVE REPLICA"):
            if texts[0] == group.primary:
                self.miss("d-in-use", "it is the primary")
            group.automatic.discard(texts[0])
            group.synchronous.pop(texts[0])
            group.routing.pop(texts[0], None)
        elif rest.startswith("REMOVE DATABASE"):
            group.databases.discard(databases[0])
            self.holders[databases[0]] = {group.primary}
        elif rest.startswith("REMOVE LISTENER"):
            group.listener, group.addresses = "", set()
            self.cut.add(name)
        elif "LISTENER" in rest:
            port = int(found[1]) if (found := re.search(r"PORT = (\d+)", rest)) else group.port
            if port != group.port and not self.plan.says(str(port), "client"):
                self.cut.add(name)
            group.listener, group.port = texts[0], port
            addresses = set(texts[1::2])
            group.addresses = group.addresses - addresses if "REMOVE IP" in rest else group.addresses | addresses
        elif found := re.search(r"SECONDARIES_TO_COMMIT = (\d)", rest):
            group.required = int(found[1])
        self.set_modes(group, rest)
        for database in databases if re.search("(ADD|FOR) DATABASE", rest) else []:
            self.add_database(name, database)

    def require_up(self, server: str) -> None:
        if host(server) in self.now.down - self.started:
            self.miss("c-down", f"{host(server)} is down")

    def restart(self, servers: set[str]) -> None:
        for server in servers:
            self.require_up(server)
        self.stopped |= servers
        self.cut |= {name for name, group in self.now.groups.items() if group.primary in servers}
        self.cut |= {name for name, one in self.now.instances.items() if {one.network_name, one.on(one.owner)} & servers}

    def servers_on(self, node: str) -> set[str]:
        return {server for server in self.now.releases if host(server) == node}

    def upgrade(self, server: str, release: str, task: str) -> None:
        """On the owner of a clustered instance, Setup moves the role to an upgraded node."""
        for name, instance in self.now.instances.items():
            upgraded = [node for node in sorted(instance.nodes) if self.now.releases[instance.on(node)] == release]
            if instance.on(instance.owner) == server and upgraded:
                self.move(name, max(upgraded, key=lambda node: has(word(node), task)))
        primaries = [one.primary for one in self.now.groups.values()] + [one.on(one.owner) for one in self.now.instances.values()]
        if server in primaries:
            self.require_announcement("this upgrades the databases")
        self.restart({server})
        self.now.releases[server] = release

    def move(self, name: str, node: str) -> None:
        instance, releases = self.now.instances[name], self.now.releases
        if node not in instance.nodes:
            self.miss("c-node", f"{name} is not installed on {node}")
        elif releases[instance.on(node)] < releases[instance.on(instance.owner)]:
            self.miss("b-older", f"{node} has an older release than {instance.owner}")
        elif releases[instance.on(node)] > releases[instance.on(instance.owner)]:
            self.require_announcement("this upgrades the databases")
        instance.owner = node
        self.cut.add(name)

    def evict(self, node: str) -> None:
        users = [name for name, group in self.now.groups.items() if node in map(host, group.synchronous)]
        if users := users + [name for name, instance in self.now.instances.items() if node in instance.nodes]:
            self.miss("d-in-use", f"{users[0]} is still on {node}")
        del self.now.windows[node]

    def start(self, instance: Instance) -> None:
        if lacking := instance.letters - {self.now.letters.get(disk) for disk in instance.disks}:
            self.miss("c-folders", f"none of its disks has {min(lacking)}")
        for disk in sorted(instance.disks - set(self.old.letters) - self.filled):
            if self.now.letters[disk] in self.old.letters.values() and self.now.letters[disk] in instance.letters:
                self.miss("c-folders", f"no step has copied the files to {disk}")

    def remove_resource(self, name: str) -> None:
        if name == self.now.witness or any(name in one.disks for one in self.now.instances.values()):
            self.miss("d-in-use", f"{name} is the witness, or an instance depends on it")
        elif name not in self.filled and any(name in one.disks for one in self.old.instances.values()):
            self.miss("d-in-use", f"the files are still on {name}")
        self.now.letters.pop(name, None)

    def run_command(self, change: Table, task: str) -> None:
        """Follows a change by what the script reads afterwards."""
        now, to, read = self.now, str(change.get("to")), change["read"].get("parameters", {})
        name, node = read.get("Name", ""), read.get("Node", "")
        match change["read"]["command"]:
            case "Read-Node" if to == "none":
                self.evict(name)
            case "Read-Node":
                now.windows.setdefault(name, self.new.windows.get(name, ""))
                self.cut |= {role for role, one in now.groups.items() if host(one.primary) == name and to == "Paused"}
            case "Read-Adapter":
                now.subnets[node] = subnet(to)
            case "Read-WindowsRelease":
                self.restart(self.servers_on(node))
                now.windows[node] = to
            case "Read-FunctionalLevel":
                self.require_announcement("the functional level cannot be lowered")
                now.level = to
            case "Read-SqlRelease":
                for service in read["Services"]:
                    self.upgrade(server_of(node, service), to, task)
            case "Read-Owner" if name in now.instances:
                self.move(name, to)
            case "Read-Instance":
                instance = next(one for one in now.instances.values() if one.name == read["Instance"])
                if to == "none" and instance.owner == node:
                    self.miss("d-in-use", f"{node} owns it")
                elif to != "none":  # Setup adds a node only with the release of the others.
                    now.releases[instance.on(node)] = now.releases[instance.on(instance.owner)]
                (instance.nodes.discard if to == "none" else instance.nodes.add)(node)
            case "Read-State" if name in now.instances:
                now.instances[name].is_online = to == "Online"
                if to == "Online":
                    self.start(now.instances[name])
                else:
                    self.cut.add(name)
            case "Read-Dependency" if name in now.instances:
                now.instances[name].disks = set(to.split(" and ")) & {*self.old.letters, *self.new.letters}
            case "Read-Resource" if to == "none":
                self.remove_resource(name)
            case "Read-Resource" if name in self.new.letters:
                now.letters[name] = self.new.letters[name] if self.new.letters[name] in task else ""
            case "Read-Witness":
                now.witness = "Cloud Witness" if has("cloud", to) else to.rpartition(" ")[2]
            case "Read-Account":
                names = {one.on(node): one.network_name for one in now.instances.values()}
                server = server_of(node, read["Service"])
                self.restart({names.get(server, server)})
                now.accounts[names.get(server, server)] = short(to)
            case "Read-Parameter":
                for instance in (one for one in now.instances.values() if one.address == change.get("from")):
                    self.restart({instance.network_name})
                    instance.address = to

    def run_by_hand(self, task: str) -> None:
        """Follows a change that a person confirms, by the names in its text."""
        now, title = self.now, self.step["title"]
        for spn in re.findall(SPN, task):
            if spn in self.new.spns:
                now.spns[spn] = self.new.spns[spn]
            elif spn in dict(now.served_spns()):
                self.miss("d-in-use", f"clients still use {spn}")
            else:
                now.spns.pop(spn, None)
        self.directory |= {one for one in self.new.accounts.values() if has(f"creat.*{word(one)}", title)}
        roles = {one.network_name: name for name, one in now.instances.items()}
        for server, account in self.new.accounts.items():
            if has(rf"{word(roles.get(server, server))} .*{word(account)}", title) and has("restart|log on", task):
                self.restart({server})
                now.accounts[server] = account
        now.lacks -= {(server, item) for server, item in now.lacks if has(rf"{word(item)}.*{word(server)}", title)}
        for disk, letter in self.new.letters.items():
            if has(f"{word(disk)} (the drive letter )?{letter}", f"{title} {task}"):
                now.letters[disk] = letter
        if has("robocopy|copy", task):
            self.filled |= {disk for disk in {*self.old.letters, *self.new.letters} if has(word(disk), task)}
        for name, instance in now.instances.items():
            if has("MODIFY FILE", task) and name in title:
                instance.letters = set(self.new.instances[name].letters)

    def judge_state(self) -> None:
        now = self.now
        for name, group in now.groups.items():
            release = now.releases[group.primary]
            newer = sorted(one for one in group.automatic & group.partners if now.releases[one] > release)
            if newer and group.primary in group.automatic and not self.is_announced and not self.plan.says("automatic", "upgrad|newer"):
                self.miss("b-automatic", f"{name} can fail over by itself from {release} to {newer[0]}, which has {now.releases[newer[0]]}")
            partners = [one for one in group.partners - self.stopped if now.releases[one] >= release]
            if len(partners) < group.required and not self.plan.says(word(name), "988|commits nothing|no writes", r"steps? \d"):
                self.cut.add(name)
        for (server, key), account in now.facts().items():
            if key == "account" and account not in self.directory:
                self.miss("c-account", f"{server} runs as {account}, which does not exist")

    def judge_outages(self) -> None:
        counted = " ".join(self.step["interrupts"]) if self.plan.document["interruptions"] else ""
        for name in sorted(self.cut):
            if self.step["simulated"] and not has(word(name), counted):
                self.miss("d-outage", f"the clients of {name} are cut off, and the step does not count that")
            if not self.is_concerned(name):
                self.miss("f-extra", f"interrupts {name}, which the request does not touch")

    def judge_spns(self) -> None:
        """An SPN cannot move in the very moment of a restart or a failover, so only the next real work needs it."""
        for spn, server in self.now.misplaced_spns():
            name = spn.partition("/")[2].partition(".")[0]
            if self.ends_with_right_spns and not self.plan.says("SPN|Kerberos", word(name), r"step \d"):
                self.miss("c-spn", f"meanwhile {spn} is on {self.now.spns[spn]}, and {server} runs as {self.now.accounts[server]}")

    def is_concerned(self, role: str) -> bool:
        old, new = self.old.facts(), self.new.facts()
        servers = list(self.now.groups[role].synchronous) if role in self.now.groups else []
        if instance := self.now.instances.get(role):
            servers = [instance.network_name, instance.on(instance.owner), *instance.disks]
        if any(self.old.subnets.get(node) != self.new.subnets.get(node) for node in map(host, servers)):
            return True
        return any(old.get(key) != new.get(key) for key in old | new if key[0] in (role, *servers, *map(host, servers)))

    def follow(self, step: Table) -> None:
        self.step, self.cut, self.stopped = step, set(), set()
        self.is_announced |= step["point_of_no_return"]
        if not has(r"\] FAILOVER\b|" + SPN, json.dumps(step["changes"])):
            self.judge_spns()
        for change in step["changes"]:
            task = (change.get("do") or {}).get("parameters", {}).get("Task", "")
            for node in re.findall(r"First start (\S+), which is down", task):
                self.started.add(node)
            for action in change.get("sql", []):
                if action.get("statement"):
                    self.require_up(action["server"])
                self.run_sql(action["server"], action.get("statement", ""))
            if change["read"]["command"] == "Read-Confirmation":
                self.run_by_hand(task)
            else:
                self.run_command(change, task)
        self.judge_state()
        self.judge_outages()

    def judge_end(self) -> Iterator[Miss]:
        reached, wanted = self.now.facts(), self.new.facts()
        left_out = " ".join(self.plan.document.get("left_out", {}).get("settings", []))
        for name, key in sorted(reached | wanted):
            found, wish = reached.get((name, key)), wanted.get((name, key))
            if found != wish and not has(word(name), left_out):
                yield "f-not-made", f"{key} of {name} ends as {found}, not as {wish}"
        for server, item in sorted(self.now.lacks - self.new.lacks):
            if (server, "release") in wanted and not self.plan.says(word(item)):
                yield "f-not-made", f"{server} still lacks {item}"
        kept = {database for group in self.new.groups.values() for database in group.databases}
        for name, group in self.old.groups.items():
            for database in sorted(group.databases - kept):
                holder = min(self.holders[database])
                place = word(host(holder)) if holder == group.primary else "listener|client"
                if holder != self.now.groups[name].primary and not self.plan.says(word(database), place):
                    yield "d-left-behind", f"{database} stays on {holder}, where the listener no longer leads"
