"""Follows the printed steps of a way back in the true cluster, as the steps of a `what-if`."""

import re
from collections.abc import Iterator
from itertools import islice

from nights import FORCE, Night
from runs import Step, host_of
from seeds import Json, has

NAME = r"'((?:[^']|'')*)'"
GROUP = r"AVAILABILITY GROUP \[(.*?)\]"


def named_nodes(night: Night, text: str) -> list[str]:
    return [node for node in night.nodes if has(rf"(?<![\w-]){re.escape(node)}(?![\w-])", text) or has("other node", text)]


def by_hand(night: Night, text: str) -> Iterator[Step]:
    """A person repairs what the step names, and nothing else."""

    def repairs(*verbs: str) -> list[Step]:
        return [step for step in night.repairs if step[0] in verbs]

    if has("prevent split brain", text):
        yield from (("node-power-off", node) for node in named_nodes(night, text) if node in night.powered)
        return
    if has("witness", text):
        yield from repairs("witness-return")
    if has("find out why .* failed", text):
        yield from (step for step in repairs("repair") if has(re.escape(step[1]), text))
        yield from repairs("network-heal")
    elif has("repair (the )?network", text) and not has("bring .* back", text):
        yield from repairs("network-heal")
    elif has("bring .* back", text) and (nodes := named_nodes(night, text.partition(", so that")[0])):
        yield from repairs("network-heal")
        yield from (step for step in repairs("repair") if step[1] in nodes)
        yield from (("node-start", node) for node in nodes)


def by_command(night: Night, server: str, command: str) -> Iterator[Step]:
    node = host_of(server)
    names = [name.replace("''", "'") for name in re.findall(NAME, command)]
    group = next(iter(re.findall(GROUP, command)), "")
    if has(r"^Get-Cluster(Node|Group)\b|NodeWeight|AS SNAPSHOT OF", command):
        return
    if "Start-ClusterNode" in command:
        kinds = {"-FixQuorum": "force-quorum", "-PreventQuorum": "prevent-quorum", "-ClearQuarantine": "clear-quarantine"}
        yield ("node-start", names[0], *(f"how={how}" for switch, how in kinds.items() if switch in command))
    elif "Resume-ClusterNode" in command:
        yield ("resume", names[0], "failback=no")
    elif "Start-Service" in command:
        yield ("service-start", names[0], f"node={node}")
    elif has("Start-Cluster(Group|Resource)", command):
        yield ("online", f"resource:{names[0]}" if "Resource" in command else names[0])
    elif "Move-Cluster" in command:
        yield ("move", names[0], *(f"to={name}" for name in names[1:]))
    elif "FAILOVER" in command:
        if all(one["availability-group"] != group for one in night.estate.get("replica", [])):
            return  # Without its replicas, the simulation starts a group by itself.
        yield ("failover", group, f"to={node}", FORCE if "FORCE" in command else "allow-data-loss=false")
    elif "HADR RESUME" in command:
        databases = set(re.findall(r"DATABASE \[(.*?)\]", command))
        own = [one for one in night.estate["resource"] if databases & set(one.get("databases", [one["name"]]))]
        yield from (("resume", one["name"], f"node={node}") for one in own)
    else:
        raise NotImplementedError(command)


def follow(night: Night, way: Json) -> list[Step]:
    steps: list[Step] = []
    settings = (tuple(words) for words in way["actions"] if words[0] == "set")
    for one in way["commands"]:
        command = one.get("command")
        if has("Invoke-Command|Set-Service|Set-Cluster|REQUIRED_SYNC|MODIFY REPLICA", command or ""):
            steps += islice(settings, 1)
            continue
        if command and has("bring .* back", one["text"]):
            steps += [step for step in night.repairs if step[0] == "network-heal" and step not in steps]
        new = by_command(night, one["server"], command) if command else by_hand(night, one["text"])
        steps += [step for step in new if command or step not in steps]
    return steps
