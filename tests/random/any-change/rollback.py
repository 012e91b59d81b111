"""Law i: from each step, the rollback obeys laws b to e, and leads to the cluster as it was."""

import copy
import json
import re
from collections.abc import Iterator
from dataclasses import dataclass

from changes import Table
from cluster import SPN, Cluster, short
from seeds import has
from verdicts import Miss, word
from walk import Walk


def reverse_change(change: Table) -> Table:
    return change | {"do": change["undo"], "sql": change.get("undo_sql", []), "from": change.get("to"), "to": change.get("from")}


def reverse_step(step: Table) -> Table:
    return step | {"changes": [reverse_change(change) for change in reversed(step["changes"]) if change.get("undo")]}


@dataclass
class Rollback(Walk):
    """Follows reversed steps. `new` is the cluster before the step that is being rolled back."""

    def run_by_hand(self, task: str) -> None:
        now, before = self.now, self.new
        for spn in re.findall(SPN, task):
            now.spns.pop(spn, None)
            if spn in before.spns and has(word(before.spns[spn]), task):
                now.spns[spn] = before.spns[spn]
        if found := re.match(r"If you created (\S+)", task):
            self.directory.discard(found[1])
            now.spns = {spn: holder for spn, holder in now.spns.items() if holder != found[1]}

        if found := re.search(r"(?:the instance|owns) (.+?),? (?:and let its service )?log on as (\S+?)[,.] ", task):
            server = now.instances[found[1]].network_name if found[1] in now.instances else found[1]
            now.accounts[server] = short(found[2])

        # A person puts the files back, and the model takes their word for it.
        now.letters |= {disk: letter for disk, letter in before.letters.items() if has(word(disk), task)}
        for name, instance in now.instances.items():
            instance.letters = set(before.instances[name].letters)

    def run_command(self, change: Table, task: str) -> None:
        super().run_command(change, task)
        if change["read"]["command"] == "Read-Resource":
            name = change["read"]["parameters"]["Name"]
            self.now.letters |= {name: self.new.letters[name]} if name in self.new.letters else {}

    def follow(self, step: Table) -> None:
        super().follow(step)
        # Before SQL Server 2025, only the cluster can take an address from a listener.
        for change in (change for change in step["changes"] if change["do"]["command"] == "Remove-ClusterResource"):
            # The desired estate can give the resource a name with another address.
            added = re.match(r"Addition of (\S+) to the listener", change["what"])
            for group in self.now.groups.values():
                group.addresses.discard(added[1] if added else change["do"]["input"]["parameters"]["Name"].rpartition("_")[2])

    def judge_spns(self) -> None:
        """In this direction, SPNs move right before their restart."""
        if "log on as" not in json.dumps(self.step["changes"]):
            super().judge_spns()

    def judge_outages(self) -> None:
        """The JSON has the outages of a rollback only as sentences."""


def judge_rollback(walk: Walk, states: list[Cluster]) -> Iterator[Miss]:
    """Rolls back the steps that the walk has followed, as far as the plan promises. `states` has the cluster before each."""
    if walk.is_announced:
        return

    back = Rollback(walk.plan, walk.old, walk.now, copy.deepcopy(walk.now), copy.deepcopy(walk.holders), set(walk.directory),
                    walk.ends_with_right_spns, filled=set(walk.filled))
    for step, before in reversed(list(zip(walk.plan.document["steps"], states, strict=False))):
        if step.get("no_way_back"):
            break
        back.new = before
        back.follow(reverse_step(step))

    yield from (("i-rollback", f"from step {len(states)}, {law} at {why}") for law, why in back.misses)
    reached, wanted = back.now.facts(), back.new.facts()
    for name, key in sorted(reached | wanted):
        if reached.get((name, key)) != wanted.get((name, key)):
            yield "i-not-restored", f"from step {len(states)}, {key} of {name} ends as {reached.get((name, key))}"
