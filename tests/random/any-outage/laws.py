"""The laws that the answer about a night must obey. README.md in the folder above lists them."""

import json
import re
import shlex
from collections.abc import Iterator
from contextlib import suppress
from itertools import islice

from nights import FORCE, SOUND, Night
from runs import ESTATE, Rejected, Run, Step, Trial, question, untimed
from seeds import Json

Miss = tuple[str, str]
"""A law, and how it is broken."""

GREEN = ("yes", "yes-if")
NAMES_A_SPLIT = r"(?i)(second|two|another|separate|own) (clusters?|primar)|split.brain|both sides"
NAMES_AN_INTERRUPTION = r"(?i)interrupt|restart|outage|downtime|offline for|down for|goes offline|fails? (over|back)"
CURES = {"manual": "automatic failover", "disabled": "startup type"}
UNITS = {"s": 1_000, "min": 60_000, "h": 3_600_000, "d": 86_400_000}
LENGTH = r"(?:about )?((?:\d+(?:\.\d+)? (?:s|min|h|d)\b ?)+)"
PROMISE_OF_A_FIX = rf'(?i)with this fix, "([^"]+)" recovers automatically in {LENGTH}\(simulated'


def milliseconds(length: str) -> int:
    return int(sum(float(number) * UNITS[unit] for number, unit in re.findall(r"([\d.]+) (\w+)", length)))


def is_near(stated: int, recorded: int) -> bool:
    """Stated times are rounded up, and may start at the fault or when it is noticed."""
    return 0.9 * recorded - 30_000 <= stated <= 1.25 * recorded + 60_000


def names(text: str, name: str) -> bool:
    return bool(re.search(rf"(?<!\w){re.escape(name)}(?!\w)", text))


def spelled(steps: list[Step]) -> str:
    return " then ".join(map(shlex.join, steps))


def reasons(run: Run, kind: str) -> list[Json]:
    return [reason for reason in run.answer.get("reasons", []) if reason["kind"] == kind]


def recoveries(run: Run) -> list[Json]:
    return [advice for advice in run.answer.get("advice", []) if advice["kind"] == "recovery" and advice["actions"]]


def actions(way: Json) -> list[Step]:
    return [tuple(action) for action in way.get("actions", [])]


def refusals(replay: Run, after: Run) -> list[Json]:
    return replay.records("refused")[len(after.records("refused")):]


# (a) The verdict


def judge_split(run: Run) -> Iterator[Miss]:
    if not run.is_split:
        return
    if "two clusters" not in run.answer["sentences"][0]:
        yield "a-line-1", "the run ends with two clusters, and line 1 does not name them"
    if not any(re.search("gives? way", way["text"]) for way in recoveries(run)):
        yield "b-reunion", "the run ends with two clusters, and no recovery says which gives way"


def judge_verdict(run: Run) -> Iterator[Miss]:
    verdict = run.answer["verdict"]
    if verdict not in GREEN:
        return
    for harm, roles in {"offline": run.offline, "wrong": run.wrong, "data": run.lost_data}.items():
        if roles:
            yield f"a-{harm}", f"{verdict}, although the record shows this harm for {sorted(roles)}"
    has_two_owners = any(overlap["to_ms"] is None for overlap in run.listed("overlaps"))
    if (run.is_split or has_two_owners) and (verdict == "yes" or not re.search(NAMES_A_SPLIT, run.text)):
        yield "a-split", f"{verdict}, although the run ends with two clusters, or two owners of a role"


# (b) and (c) The advice


def judge_recovery(trial: Trial, run: Run, way: Json) -> Iterator[Miss]:
    steps = actions(way)
    replay = trial.simulate(run.steps + steps)
    advice = f"after `{spelled(steps)}`"
    if refused := refusals(replay, run):
        yield "b-refused", f"{advice}: {refused[0]['reason']}"
    if down := (replay.offline & set(way["restores"])) | (replay.offline - run.offline):
        yield "b-offline", f"{advice}, {sorted(down)} is offline"
    if (wrong := replay.wrong - run.wrong) and not re.search("(?i)wrong|configuration", way["text"]):
        yield "b-wrong", f"{advice}, {sorted(wrong)} has the wrong configuration"
    lost = {role for role in way["restores"] if replay.missing_writes(role) > run.missing_writes(role) + 30_000}
    if not any(FORCE in step for step in run.steps):
        lost |= replay.lost_data
    if lost and not way["loses_data"]:
        yield "b-data", f"{advice}, {sorted(lost)} has lost data"
    if replay.is_split:
        yield "b-split", f"{advice}, there are two clusters"
    if back := actions(way.get("way_back") or {}):
        home = trial.simulate(replay.steps + back)
        if home.offline - replay.offline or refusals(home, replay) or home.is_split:
            yield "b-failback", f"{advice}, the failback `{spelled(back)}` does not end well"


def judge_price(trial: Trial, run: Run, way: Json) -> Iterator[Miss]:
    """A step that moves a role says enough of its interruption."""
    steps = actions(way)
    about_it = [way["text"], *re.findall(r"(?im)^.*\b(?:recovery|these steps|this step|step \d)\b.*$", run.text)]
    is_said = any(re.search(NAMES_AN_INTERRUPTION, text) for text in about_it)
    ordered = {word for step in steps if step[0] in ("move", "failover") for word in step}
    for name in [] if is_said else trial.simulate(run.steps + steps).interrupted_after(run):
        if not ordered & {name, run.role_of(name)}:
            yield "c-interrupts", f"after `{spelled(steps)}`, the working {name} goes offline"

    if way["loses_data"] and any(FORCE in step for step in steps):
        without = [step for step in steps if FORCE not in step]
        for milder in (without, [tuple(word for word in step if word != FORCE) for step in steps]):
            other = trial.simulate(run.steps + milder)
            if not other.offline & set(way["restores"]) and other.lost_data == run.lost_data and not other.is_split:
                yield "c-forces", f"it advises `{spelled(steps)}`, but `{spelled(milder)}` is enough"
                break


def judge_no_other(trial: Trial, night: Night, run: Run) -> Iterator[Miss]:
    if "no other manual recovery" not in run.text:
        return
    steps = [step for step in night.repairs if step[0] in ("node-start", "network-heal") or "fault=node-hang" in step]
    back = trial.simulate(run.steps + steps, "--horizon", "1d")
    harms = {
        "offline": sorted(back.offline),
        "wrong": sorted(back.wrong),
        "out of the cluster": [node for node in night.nodes if node not in back.up],
        "suspended": back.suspended,
        "paused": back.paused,
    }
    if left := {harm: objects for harm, objects in harms.items() if objects}:
        yield "b-no-other", f"no other manual recovery is needed, but `{spelled(steps)}` leaves {left}"


def judge_fix(trial: Trial, cluster: str, run: Run) -> Iterator[Miss]:
    """If the cure of the latent fault is said to bring a role back by itself, it does so in this night."""
    cures = [cure for fault, cure in CURES.items() if names(cluster, fault)]
    for advice in run.answer.get("advice", []):
        found = re.search(PROMISE_OF_A_FIX, advice["text"])
        if found and advice["simulated"] and any(re.search(cure, advice["text"]) for cure in cures):
            if found[1] in run.offline and found[1] in trial.simulate(run.steps, file=SOUND).offline:
                yield "b-fix", f"with the fix, {found[1]} is said to recover by itself, but it stays offline"


def judge_repair(trial: Trial, night: Night, run: Run) -> Iterator[Miss]:
    """Where it is enough to bring back all that has failed, the answer has a way without loss."""
    waiting = {role["role"] for role in run.answer.get("roles", []) if role["needs_person"]}
    if not waiting:
        return
    steps = sorted(night.repairs, key=lambda step: step[0] == "resume")  # Only a member can be resumed.
    repaired = trial.simulate(run.steps + steps)
    without_loss = {role for way in recoveries(run) if not way["loses_data"] for role in way["restores"]}
    with_loss = {role for way in recoveries(run) for role in way["restores"]} - without_loss
    for role in sorted(waiting - repaired.offline - repaired.lost_data - without_loss):
        if role in with_loss:
            yield "c-only-loss", f"each advised way for {role} loses data, but `{spelled(steps)}` is enough"
        else:
            yield "b-dead-end", f"no way is given for {role}, but `{spelled(steps)}` is enough"


# (d) The statements


def judge_stop(run: Run) -> Iterator[Miss]:
    stated = reasons(run, "cluster-stops")
    if stated and not run.stops:
        yield "d-stop", "the whole cluster is said to stop, but one side keeps quorum throughout"
    elif any(reason["detail"] == "lasting" for reason in stated) and run.up:
        yield "d-stop", f"the cluster is said to stay down, but {run.up} is up"
    elif found := re.search(rf"whole cluster stops[^.;]* back after {LENGTH}", run.text):
        lengths = [end - start for start, end in run.stops]
        spans = [*lengths, sum(lengths), run.stops[-1][1] - run.stops[0][0]]
        if not any(is_near(milliseconds(found[1]), span) for span in spans):
            yield "d-stop-length", f"the cluster is said to be back after {found[1]}, not {sum(lengths) // 1000} s"


def judge_downtime(run: Run) -> Iterator[Miss]:
    stated = {role["role"]: role for role in run.answer.get("roles", [])}
    for name in sorted({outage["role"] for outage in run.listed("role_outages")}):
        role, recorded = stated.get(name), run.downtime(name)
        if role is None or (role["offline_ms"] is None) != (name in run.offline):
            yield "d-role", f"{name} is down for {recorded // 1000} s, and the answer has {role}"
        elif name not in run.offline:
            found = re.findall(rf'"{re.escape(name)}" is (?:offline|down) for {LENGTH}', run.text)
            for time in [role["offline_ms"], *map(milliseconds, found)]:
                if not is_near(time, recorded) and not is_near(time, recorded + role.get("redo_ms", 0)):
                    yield "d-downtime", f"{name} is said to be down for {time // 1000} s, not {recorded // 1000} s"
                    break


def judge_retry(trial: Trial, run: Run) -> Iterator[Miss]:
    """A role that needs no person comes back by itself, after the stated time."""
    for role in run.answer.get("roles", []):
        if role["offline_ms"] is None and not role["needs_person"]:
            name, later = role["role"], trial.simulate(run.steps, "--horizon", "1d")
            last = [outage for outage in later.listed("role_outages") if outage["role"] == name][-1]
            found = re.search(rf'"{re.escape(name)}"[^.]* until the cluster brings \w+ back after {LENGTH}', run.text)
            if last["to_ms"] is None:
                yield "d-retry", f"{name} is said to need no person, but is still offline after a day"
            elif found:
                spans = [last["to_ms"] - last["from_ms"], later.downtime(name), last["to_ms"] - run.end]
                if not any(is_near(milliseconds(found[1]), span) for span in spans):
                    yield "d-retry-length", f"{name} is said to be back after {found[1]}, not {spans[0] // 1000} s"


def judge_data_loss(trial: Trial, run: Run) -> Iterator[Miss]:
    """The stated loss is the worst one, also of a failover that is still needed if the failed servers stay down."""
    for loss in run.answer.get("data_loss", []):
        role, stated = loss["role"], 0 if loss["loss"] == "none" else loss["estimate_ms"]
        if stated is None:
            continue
        said = f"{role} is said to lose {'nothing' if loss['loss'] == 'none' else f'{stated // 1000} s'}"
        if stated < 0.9 * run.missing_writes(role) - 30_000:
            yield "d-data", f"{said}, but {run.missing_writes(role) // 1000} s of writes are missing"
            continue
        for way in recoveries(run):
            replay = trial.simulate(run.steps + actions(way))
            missing = replay.missing_writes(role)
            if role in replay.lost_data and (loss["loss"] == "none" or stated < 0.9 * missing - 30_000):
                yield "d-data-ahead", f"{said}, but `{spelled(actions(way))}` can lose more"


# (e) The risks


def moments(run: Run) -> Iterator[tuple[list[Step], Step]]:
    """The end of the night and each state on the way: the steps that lead there, and the time of one more."""
    starts = [asked["at_ms"] for asked in run.document["asked"]]
    for count in range(len(run.steps), 0, -1):
        *earlier, last = run.steps[:count]
        yield [*earlier, last], ()
        yield from (([*earlier, last], (f"at={start}ms",)) for start in starts[count : count + 1])
        lasting = tuple("shutdown" if word == "reboot" else word for word in last if not word.startswith("lasts="))
        if lasting != last:
            yield [*earlier, lasting], ()
            for length in re.findall(r"lasts=(\d+)(\w+)", " ".join(last)):
                yield [*earlier, lasting], (f"at={starts[count - 1] + milliseconds(' '.join(length))}ms",)


def fault_of(risk: Json) -> Step:
    verb, _, target = risk["fault"].partition(" ")
    return (verb, target.strip("\"'")) if target else (verb,)


def outcomes(trial: Trial, run: Run, risk: Json) -> Iterator[Run]:
    """The runs with the further fault, at each moment at which the named nodes are away, and for several choices."""
    for options in [(), *[("--seed", str(seed)) for seed in range(1, 7)]]:
        for steps, time in moments(run):
            with suppress(Rejected):
                state = trial.simulate(steps, *options)
                if state.up and (state.is_split or not set(risk["while_away"]) & (set(state.up) - set(state.paused))):
                    yield trial.simulate([*steps, fault_of(risk) + time], *options)


def is_never(claims: Iterator[bool]) -> bool:
    """Whether a claim was tried, and no try bears it out."""
    first = next(claims, True)
    return not first and not any(claims)


def judge_risks(trial: Trial, run: Run) -> Iterator[Miss]:
    lines = re.findall(r"(?m)^Risk: (.*), the whole cluster would stop if (.*) failed", run.text)
    for risk in run.answer.get("risks", []):
        # A risk can rest on a finding whose harm the simulation does not show.
        is_doubted = any(reasons(one, "not-simulated") for one in islice(outcomes(trial, run, risk), 1))
        for role in sorted({*risk["offline"], *map(run.role_of, risk["wrong"])}):
            if not is_doubted and is_never(role in one.offline | one.wrong for one in outcomes(trial, run, risk)):
                yield "e-role", f"{role} is said to be at risk, but works after `{risk['fault']}`"
        part = (*fault_of(risk), "witness")[1]
        for when, parts in lines:
            away = [node for node in run.document["after"]["nodes"] if names(when, node)]
            is_named = set(away) == set(risk["while_away"]) and names(parts, part)
            if is_named and is_never(not one.up for one in outcomes(trial, run, risk)):
                yield "e-cluster", f"{when}, the whole cluster is said to stop, but runs after `{risk['fault']}`"


def judge_no_risk(trial: Trial, run: Run) -> Iterator[Miss]:
    """After a plain YES, the loss of a node that was harmless before the night is still harmless."""
    if run.answer["verdict"] != "yes" or run.is_split:
        return
    for node in run.up:
        fault = ("node-power-off", node)
        if down := trial.simulate([*run.steps, fault]).offline - run.offline:
            if trial.simulate([fault]).answer["verdict"] in GREEN:
                yield "e-unsaid", f"a plain YES, but the loss of {node} now leaves {sorted(down)} offline"


# (f) The errors


def judge_errors(trial: Trial, run: Run) -> Iterator[Miss]:
    """`explain` cannot know the night, so the refused step must get the same error on the untouched cluster."""
    numbers = {reason.get("sql_error") for reason in reasons(run, "order-failed")} - {None}
    for step in run.steps if numbers else []:
        if step[0] != "failover":
            continue
        alone = trial.simulate([untimed(step)])
        for number in numbers & {reason.get("sql_error") for reason in reasons(alone, "order-failed")}:
            causes = json.loads(trial.start("explain", f"Msg {number}", ESTATE, "--format", "json")).get("causes")
            if causes and all(cause["state"] == "ruled-out" for cause in causes):
                yield "f-ruled-out", f"`{spelled(alone.steps)}` gets {number}, but `explain` rules out every cause"
                return


def judge(trial: Trial, cluster: str, night: Night) -> Iterator[Miss]:
    run = trial.simulate(night.steps)
    words = question(night.steps)
    text = f"$ callboard {shlex.join(words)}\n{trial.start(*words)}"
    (trial.folder / "answer.txt").write_text(text, encoding="utf-8")
    (trial.folder / "answer.json").write_text(json.dumps(run.document, indent=1), encoding="utf-8")
    yield from judge_verdict(run)
    yield from judge_split(run)
    for way in recoveries(run):
        yield from judge_recovery(trial, run, way)
        yield from judge_price(trial, run, way)
    yield from judge_no_other(trial, night, run)
    yield from judge_fix(trial, cluster, run)
    yield from judge_repair(trial, night, run)
    yield from judge_stop(run)
    yield from judge_downtime(run)
    yield from judge_retry(trial, run)
    yield from judge_data_loss(trial, run)
    yield from judge_risks(trial, run)
    yield from judge_no_risk(trial, run)
    yield from judge_errors(trial, run)
