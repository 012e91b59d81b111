#!/usr/bin/env python3
"""Makes mechanical mistakes in clusters that work, and checks callboard's verdicts and advice. See ../README.md."""

import argparse
import json
import random
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from difflib import SequenceMatcher
from functools import cached_property
from itertools import count, product
from pathlib import Path
from typing import Any

sys.dont_write_bytecode = True
from mistakes import Files, Mistake, enumerations, make, mistakes_in, read  # noqa: E402

ESTATE = "estate.toml"
REPORT, VALIDATE, FIX = ("report", ESTATE), ("validate", ESTATE), ("plan", ESTATE, "--change", "fix")
EXCUSES = "unread", "no-recovery", "no-cmdlets"  # reasons to block a plan that say nothing about the advice
Json = dict[str, Any]
Miss = tuple[str, str]  # a law, and what breaks it
Claim = tuple[str, ...]  # (role,) works, or (client, store, request) is allowed
Result = tuple[str, Claim]  # the node that is lost, or "" for now


def save(files: Files, folder: Path) -> Path:
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(text.encode())
    return folder


class Cluster:
    """A cluster that works, and each state that a mistake or a fix has made of it."""

    def __init__(self, program: str, source: Path, scratch: Path) -> None:
        self.program, self.name, self.folders = program, source.name, (scratch / source.name / str(n) for n in count())
        self.files = {path.name: path.read_text() for path in sorted(source.iterdir()) if path.suffix in (".toml", ".xml", ".reg")}
        self.states: dict[str, State] = {}
        estate = read(ESTATE, self.files[ESTATE])
        clients = [client["name"] for client in estate.get("client", [])]
        self.claims: list[Claim] = [(group["name"],) for group in estate["group"] if group["name"] != "Cluster Group"]
        self.claims += product(clients, ("msdb", "file-system"), ("list", "save"))
        failed = {claim for _, claim in State(self, self.files).failed}  # such as a double hop
        self.claims = [claim for claim in self.claims if claim not in failed]
        self.original = self.state(make(self.files, []))
        if not self.original.held or any(len(claim) == 1 for claim in failed):
            sys.exit(f"{source} does not work before any mistake")

    def state(self, files: Files) -> "State":
        key = json.dumps(files, sort_keys=True)
        return self.states.get(key) or self.states.setdefault(key, State(self, files))

    def call(self, folder: Path, *words: str) -> subprocess.CompletedProcess[str]:
        try:
            done = subprocess.run([self.program, *words], cwd=folder, capture_output=True, encoding="utf-8", stdin=subprocess.DEVNULL, timeout=120)
        except subprocess.TimeoutExpired:
            raise RuntimeError(f"`{shlex.join(words)}` does not end") from None
        if done.returncode not in (0, 1, 2, 3, 4) or "panicked at" in done.stderr:
            raise RuntimeError(f"`{shlex.join(words)}` exits with {done.returncode}: {done.stderr.strip()[:200]!r}")
        return done


class State:
    """A set of files, and what callboard says about it. Each command runs at most once."""

    def __init__(self, cluster: Cluster, files: Files) -> None:
        self.cluster, self.files, self.folder = cluster, files, save(files, next(cluster.folders))
        self.answers: dict[tuple[str, ...], Json] = {}
        self.oracle = self.run_oracle()
        self.held, self.failed = self.results(True), self.results(False)

    def ask(self, *words: str) -> Json:
        """The JSON of a command, or nothing if it could not do its job."""
        if words not in self.answers:
            done = self.cluster.call(self.folder, *words, "--format", "json", *(("--threads", "1") if words == REPORT else ()))
            try:
                whole = json.loads(done.stdout) if done.returncode < 2 else {}
            except ValueError:
                raise RuntimeError(f"`{shlex.join(words)}` prints no JSON") from None
            self.answers[words] = {key: whole[key] for key in ("answer", "clusters", "findings", "gate", "hops", "origin", "runs", "steps") if key in whole}
        return self.answers[words]

    def names(self, table: str) -> list[str]:
        with suppress(ValueError):  # a fix may have broken the syntax
            return [str(item.get("name")) for item in read(ESTATE, self.files[ESTATE]).get(table, [])]
        return []

    def is_in_use(self, role: str) -> bool:
        """A role is retired if it has no resource, or if each is stated as Offline."""
        resources = read(ESTATE, self.files[ESTATE]).get("resource", [])
        return any(item.get("group") == role and item.get("state") != "Offline" for item in resources)

    @property
    def errors(self) -> list[Json]:
        return [finding for finding in self.ask(*VALIDATE).get("findings", []) if finding["severity"] == "error"]

    def run_oracle(self) -> dict[str, tuple[Json, dict[Claim, Json]]]:
        """For now and for each lost node: the final state, and the result of each claim. Empty if the files do not load."""
        roles = [claim for claim in self.cluster.claims if len(claim) == 1 and claim[0] in self.names("group") and self.is_in_use(claim[0])]
        requests = [claim for claim in self.cluster.claims if len(claim) == 3 and claim[0] in self.names("client")]
        clients = ", ".join(f'{{ client = "{c}", store = "{s}", request = "{r}", verdict = "allowed" }}' for c, s, r in requests)
        expect = f"[expect]\nworks = {json.dumps([f'role:{role}' for role, in roles])}\nclient = [{clients}]\n"
        for n, node in enumerate(["", *self.names("node")]):
            script = f'script = [{{ do = "lose", target = "{node}" }}]\n' if node else ""
            save({f"oracle/{n}.toml": f'title = "{"Without " + node if node else "Now"}"\nestate = "../{ESTATE}"\n{script}{expect}'}, self.folder)
        found: dict[str, tuple[Json, dict[Claim, Json]]] = {}
        for run in (run for run in self.ask("run", "oracle").get("runs", []) if run["played"]):
            results = [e for word in ("works", "client") for e in run["expectations"] if e["text"].startswith(word)]
            found[run["title"].partition(" ")[2]] = run["final"], dict(zip(roles + requests, results, strict=True))
        self.answers["run", "oracle"].pop("runs", None)  # traces are large
        return found

    def results(self, held: bool) -> set[Result]:
        """A request with the verdict `unknown`, as to a server outside the estate, neither holds nor fails."""
        every = [((node, claim), result) for node, (_, claims) in self.oracle.items() for claim, result in claims.items()]
        return {key for key, result in every if result["held"] == held and not result["detail"].startswith("unknown")}

    def show(self, results: set[Result]) -> str:
        node, claim = min(results)
        result = self.oracle[node][1][claim]
        return f"`{' '.join(claim)}` fails {f'without {node}' if node else 'now'} ({result.get('cause') or result['detail']})"

    def stores(self, refused: bool = False) -> set[tuple[str, str]]:
        """Each store with a verdict of `hop` for a client. If none is refused, it says WORKS."""
        hops = self.ask("hop", ESTATE).get("hops", []) if (clients := self.names("client")) else []
        return {(hop["target"], hop["verdict"]) for hop in hops if hop["client"] in clients and not (refused and hop["verdict"] == "allowed")}

    @property
    def all_clear(self) -> bool:
        return any(cluster["status"] == "nothing-to-fix" for cluster in self.ask(*REPORT).get("clusters", []))

    def next_steps(self, words: tuple[str, ...]) -> list[tuple[str, ...]]:
        step = self.ask(*words).get("answer", {}).get("parts", {}).get("next") or {}
        return [tuple(shlex.split(c["text"].replace("\\", "\\\\"))[1:]) for c in step.get("commands", []) if c["is_callboard"]]

    @cached_property
    def suggest(self) -> "State | None":
        """The files after `validate --suggest --write`, if it changes them."""
        if not any(finding["has_suggestion"] for finding in self.ask(*VALIDATE).get("findings", [])):
            return None
        folder = save(self.files, next(self.cluster.folders))
        self.cluster.call(folder, *VALIDATE, "--suggest", "--write")
        files = {path.relative_to(folder).as_posix(): path.read_bytes().decode() for path in folder.rglob("*") if path.is_file()}
        return self.cluster.state(files) if files != self.files else None

    @cached_property
    def plan(self) -> "State | None":
        """The desired estate of a READY fix plan, or else of the plan that it names as the next step."""
        for words in [FIX, *(step for step in self.next_steps(FIX) if step[0] == "plan" and "-o" not in step)]:
            plan = self.ask(*words)
            if plan.get("steps") and plan["gate"]["open"] and plan["answer"]["verdict"] in ("yes", "yes-if"):
                return self.cluster.state(plan["origin"]["desired"])
        return None


def next_steps_run(state: State) -> Iterator[Miss]:
    """Law a. The commands of one Next line run in order, and the first bad result ends them."""
    for steps in dict.fromkeys(tuple(state.next_steps(words)) for words in list(state.answers) if words[0] != "run"):
        folder = None
        for words in steps:
            if state.answers.get(words) or words[0] == "serve" or "powershell" in words:
                continue
            done = state.cluster.call(folder := folder or save(state.files, next(state.cluster.folders)), *words)
            if done.returncode == 2:
                yield "a", f"the next step `{shlex.join(words)}` exits with 2: {done.stderr.strip()[:160]!r}"
            if done.returncode and words[0] == "plan":
                break


def one_verdict(state: State) -> Iterator[Miss]:
    """Law b. For `report`, a new double hop is another design."""
    refused, usual = state.stores(refused=True), state.cluster.original.stores(refused=True)
    if state.all_clear and state.failed and {verdict for _, verdict in refused - usual} != {"denied-double-hop"}:
        yield "b", f"report has nothing to fix, but {state.show(state.failed)}"
    clients: set[Result] = set()
    for lost, (final, claims) in state.oracle.items():
        failed = {(node, claim) for node, claim in state.failed if node == lost}
        verdict = state.ask("what-if", ESTATE, "lose", lost).get("answer", {}).get("verdict") if lost and failed else None
        # A role that is already down on another node is not left so by this loss.
        owners = {role: group["owner"] for role, group in state.oracle[""][0]["groups"].items()}
        roles: set[Result] = {(lost, claim) for _, claim in failed if len(claim) == 1 and (("", claim) in state.held or owners[claim[0]] == lost)}
        if roles and verdict in ("yes", "yes-if"):
            yield "b", f"what-if says yes, but {state.show(roles)}"
        # hop is about the nodes that a role can reach, and not about quorum or a random choice.
        tried = all(final["groups"][claim[0]]["state"] != "Offline" for claim in claims if len(claim) == 1)
        if not lost or tried and final["quorum"]["held"] and verdict != "unknown":
            clients |= {(lost, claim) for _, claim in failed if len(claim) == 3}
    if clients and state.stores() and refused == usual:
        yield "b", f"hop refuses no more than in the original, but {state.show(clients)}"


def no_harm(before: State, after: State, route: str) -> Iterator[Miss]:
    """Law c."""
    new = ", ".join(sorted({error["rule"] for error in after.errors} - {error["rule"] for error in before.errors}))
    if new or not after.oracle:
        yield "c", f"after {route} the files {'have a new error' if after.oracle else 'do not load'}: {new}"
    elif before.held & after.failed:
        yield "c", f"after {route}, {after.show(before.held & after.failed)}, which held before"
    else:
        gate = before.ask("plan", ESTATE, f"../{after.folder.name}/{ESTATE}").get("gate")
        reasons = [reason["text"] for reason in gate["reasons"] if reason["kind"] not in EXCUSES] if gate else ["exit code 2"]
        yield from (("c", f"plan refuses the result of {route}: {reason}") for reason in reasons[:1])


def follow(state: State, route: str) -> Iterator[Miss]:
    """Laws c and d, along one route: `suggest` or `plan`."""
    seen = [state]
    while after := getattr(state, route):
        if after in seen or len(seen) > 3:
            yield "d", f"{route} {'goes in a circle' if after in seen else 'still offers a fix after three rounds'}"
            return
        yield from no_harm(state, after, route)
        if not after.oracle:
            return
        seen.append(state := after)
    if len(seen) > 1 and not seen[0].all_clear:
        stores = state.cluster.original.stores()  # a refused store with nearly such a name is a typo, not another design
        typos = sorted(new for new, _ in state.stores(refused=True) for old, _ in stores if 0.9 < SequenceMatcher(None, new, old).ratio() < 1)
        # If the estate has that very folder, the fix has rightly followed it there.
        typos = [store for store in typos if f"'{store.partition(' ')[2]}'" not in state.files[ESTATE]]
        if (state.failed or typos) and state.all_clear:
            yield "d", f"after {route} report has nothing to fix, but {state.show(state.failed) if state.failed else typos[0] + ' is refused'}"


def judge(state: State) -> list[Miss]:
    if not state.oracle:
        return [] if any(error["path"] and error["line"] for error in state.errors) else [("a", "run refuses it, but validate shows no place")]
    return list(dict.fromkeys([*one_verdict(state), *follow(state, "suggest"), *follow(state, "plan"), *next_steps_run(state)]))


def is_cured(state: State) -> bool:
    """Whether following one route of fixes ends with a cluster that works. Silence would satisfy every law."""
    for route in ("suggest", "plan"):
        end = state
        for _ in range(3):
            end = getattr(end, route) or end
        if end is not state and end.oracle and not end.failed and end.all_clear and not state.all_clear:
            return True
    return False


def choose(options: argparse.Namespace, singles: list[tuple[Cluster, Mistake]]) -> Iterator[tuple[str, Cluster, list[Mistake]]]:
    if options.only:
        name, _, ids = options.only.partition("/")
        found = [(cluster, mistake) for cluster, mistake in singles if cluster.name == name and mistake.name in ids.split(",")]
        if len(found) != len(ids.split(",")):
            sys.exit(f"no mutant has the ID {options.only}")
        yield options.only, found[0][0], [mistake for _, mistake in found]
    elif options.seeds:
        first, _, last = options.seeds.partition("-")
        for seed in range(int(first), int(last or first) + 1):
            drawn = random.Random(seed).sample(singles, len(singles))
            loading = ((cluster, m) for cluster, m in drawn if cluster.state(make(cluster.files, [m])).oracle)
            cluster, one = next(loading)
            other = next(m for c, m in loading if c is cluster and not {p for p, _ in m.edits} & {p for p, _ in one.edits})
            yield f"{cluster.name}/{one.name},{other.name}", cluster, [one, other]
    else:
        part, parts = map(int, options.part.split("/"))
        yield from ((f"{cluster.name}/{mistake.name}", cluster, [mistake]) for cluster, mistake in singles[part - 1 :: parts])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("callboard")
    parser.add_argument("--clusters", type=Path, default=Path(__file__).parent / "clusters", metavar="DIR", help="start from the clusters in this folder")
    parser.add_argument("--part", default="1/1", metavar="K/N", help="every Nth single mistake, from the Kth")
    parser.add_argument("--seeds", metavar="A-B", help="two mistakes for each seed")
    parser.add_argument("--only", metavar="ID", help="one mutant, as a miss names it")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="keep the files and the oracle of each miss, or of --only")
    options = parser.parse_args()
    program = str(Path(shutil.which(options.callboard) or options.callboard).resolve())
    words = enumerations(json.loads(subprocess.check_output([program, "schema", "estate"])))
    tally: dict[str, Counter[str]] = {}
    with tempfile.TemporaryDirectory() as scratch:
        clusters = [Cluster(program, path.parent, Path(scratch)) for path in sorted(options.clusters.glob(f"*/{ESTATE}"))]
        singles = [(c, m) for c in clusters for m in mistakes_in({name: read(name, text) for name, text in c.files.items()}, words)]
        for name, cluster, mistakes in choose(options, singles):
            files, counts = make(cluster.files, mistakes), tally.setdefault(cluster.name, Counter())
            try:
                misses = judge(state := cluster.state(files))
                counts.update(unloadable=int(not state.oracle), broken=int(bool(state.failed)), cured=int(bool(state.oracle) and is_cured(state)))
                files = files | {path.relative_to(state.folder).as_posix(): path.read_text() for path in state.folder.glob("oracle/*")}
            except RuntimeError as crash:  # a panic, a signal, a hang, or an answer that is not JSON
                misses = [("a", str(crash))]
            counts.update({"mutants", "miss" if misses else "hold", *(law for law, _ in misses)})
            for law, text in misses:
                print(f"{law}  {name}  {text}", flush=True)
            if options.keep and (misses or options.only):
                save(files, options.keep / name.replace("/", "_").replace(":", "_")[:200])
    total = sum(tally.values(), Counter[str]())
    for name, counts in [*tally.items(), ("all", total)]:
        laws = ", ".join(f"{law} {counts[law]}" for law in "abcd")
        print(f"{name}: {counts['mutants']} mutants, {counts['unloadable']} do not load, {counts['broken']} fail the oracle, {counts['cured']} cured, {counts['miss']} miss ({laws})")
    print(f"{total['hold']} of {total['mutants']} hold")
    return 0 if 0 < total["hold"] == total["mutants"] else 1


if __name__ == "__main__":
    sys.exit(main())
