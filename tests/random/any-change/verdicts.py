"""Law a: the verdict of a plan fits what its request means."""

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass

from changes import WINDOWS, Request, Table
from cluster import Cluster, Group, read_holders, subnet
from seeds import has

SUPPORTED = {"2014": ("2012", "2019"), "2016": ("2012", "2019"), "2017": ("2012", "2022"), "2019": ("2016", "2025"),
             "2022": ("2016", "2025"), "2025": ("2019", "2025")}
"""The oldest and the newest Windows for each release of SQL Server."""

Miss = tuple[str, str]
"""A law, and how it is broken."""


def word(name: str) -> str:
    return rf"(?<![^\W_]){re.escape(name)}(?![^\W_])"


def flaws(request: Request, old: Cluster, new: Cluster) -> Iterator[tuple[str, str]]:
    """Why the desired estate cannot work, each with a pattern for a warning that names it."""
    if WINDOWS.index(new.level) > WINDOWS.index(old.level) + 1:
        yield "skips a version of Windows", new.level
    for release in set(new.releases.values()):
        if not SUPPORTED[release][0] <= new.level <= SUPPORTED[release][1]:
            yield f"SQL Server {release} is not supported on Windows {new.level}", "support"
    if any(new.releases.get(server, release) < release for server, release in old.releases.items()):
        yield "is a downgrade", "older|downgrad"
    addresses = [one["address"] for one in request.desired.resources("IP Address")]
    yield from ((f"{one} is taken or in no subnet", word(one)) for one in addresses
                if addresses.count(one) > 1 or subnet(one) not in new.subnets.values())
    yield from ((f"{letter} is taken", letter) for letter, count in Counter(new.letters.values()).items() if count > 1)
    if any(new.witness.startswith(f"\\\\{node}\\") for node in [*new.windows, *old.windows]):
        yield "the witness is on a node", "witness"
    if new.misplaced_spns():
        yield "the SPNs are on another account", "SPN"
    holders = read_holders(request.current)
    for name, group in new.groups.items():
        before, release = old.groups.get(name, Group()), new.releases[group.primary]
        if group.required > len(group.partners):
            yield f"{name} has too few synchronous secondaries", "988|commit"
        if group.is_basic and (len(group.synchronous) > 2 or len(group.databases) > 1):
            yield f"{name} is too much for a basic group", "basic"
        if sum(group.synchronous.values()) > (5 if release >= "2019" else 3):
            yield f"{name} has too many synchronous replicas", "synchronous"
        if group.listener in new.windows | old.windows:
            yield f"{group.listener} is the name of a node", f"{group.listener}.*(twice|already|taken|both)"
        if any(new.releases[one] < max(release, old.releases.get(before.primary, "")) for one in group.synchronous):
            yield f"a replica of {name} is older than its databases", r"older|old version|receives? no"
        yield from ((f"{server} lacks {item}", word(item)) for server, item in new.lacks if server == group.primary)
        for database in (group.databases - before.databases) & set(holders):
            sources = [new.groups[other].synchronous for other, one in old.groups.items() if database in one.databases]
            if len(holders[database]) > 1 or not holders[database].union(*sources) & {before.primary, *group.synchronous}:
                yield f"{database} is on a secondary, or on no replica", rf"{database}.*(restor|already|exist)|restor.*{database}"


def doubts(request: Request, old: Cluster, new: Cluster) -> Iterator[str]:
    """Patterns for true reasons against a request that can work. A plan need not give them."""
    yield from (word(item) for _, item in old.lacks)
    yield from (f"{word(node)}|is lost|fails|loss of|loses quorum" for node in old.down)
    yield from (word(node) for node in new.down - old.down)  # A copy of a node that is down.
    if len(request.changes) > 1:
        yield "two plans|second plan|separate plan"
    if len({one.get("product-version") for node in request.desired.all("node") for one in node["service"]} - {None}) > 1:
        yield r"\bbuild\b|product-version"
    holders = read_holders(request.current)
    for name, group in new.groups.items():
        before = old.groups.get(name, Group(group.primary))
        is_replaced_in_place = group.is_basic and set(group.synchronous) != set(before.synchronous)
        if len(group.partners) <= group.required or len(group.automatic & {group.primary, *group.partners}) < 2 or is_replaced_in_place:
            yield rf"(is lost|fails|loss of).*{word(name)}|{word(name)}.*(take over|fail over|no secondary)"
        if len({new.releases[one] for one in group.synchronous}) > 1:
            yield "newer|older|version|upgrad"
        added = group.databases - before.databases if name in old.groups else set()
        yield from (word(one) for one in added if holders.get(one, {before.primary}) != {before.primary})
    if len(new.windows) == 1:
        yield "is lost|fails|loss of|one node"


@dataclass(frozen=True)
class Plan:
    text: str
    document: Table
    """Empty if the files were refused."""

    @property
    def headline(self) -> str:
        return self.text.partition("\n")[0]

    @property
    def is_blocked(self) -> bool:
        return not self.document or not self.document["gate"]["open"]

    @property
    def reasons(self) -> list[str]:
        return [one["text"] for one in self.document["gate"]["reasons"]] if self.document else [" ".join(self.text.split())]

    @property
    def warnings(self) -> list[str]:
        sentences = [one for one in self.document["answer"]["sentences"][1:] if not one.startswith("Change:")]
        return sentences + [one["text"] for one in self.document["warnings"]]

    @property
    def notes(self) -> list[str]:
        return [*self.warnings, *self.document["preparations"], *self.document["not_included"]]

    def says(self, *patterns: str) -> bool:
        """Whether one warning or note has all of these."""
        return any(all(has(pattern, note) for pattern in patterns) for note in self.notes)


def judge_verdict(request: Request, plan: Plan, old: Cluster, new: Cluster) -> Iterator[Miss]:
    found = list(flaws(request, old, new))
    if plan.is_blocked:
        if not found and not any(has(pattern, reason) for pattern in doubts(request, old, new) for reason in plan.reasons):
            yield "a-blocked", plan.reasons[0]
    elif plan.document["answer"]["verdict"] == "unknown":
        if not found and all(step["simulated"] for step in plan.document["steps"]):
            yield "a-unknown", f"every step is simulated, but: {plan.headline}"
    else:
        for why, pattern in found:
            if not any(has(pattern, warning) for warning in plan.warnings):
                yield "a-ready", f"{why}, but: {plan.headline}"
