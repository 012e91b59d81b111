#!/usr/bin/env python3
"""Asks the everyday questions about the clusters of the other generators, and checks how the answers read."""

import json
import random
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

sys.dont_write_bytecode = True
RANDOM = Path(__file__).resolve().parents[1]
sys.path += [str(RANDOM / folder) for folder in (".", "any-ssis", "any-outage", "any-week")]
import clusters  # noqa: E402
import history  # noqa: E402
import nights  # noqa: E402
import runs  # noqa: E402
from export import Export  # noqa: E402
from printed import (  # noqa: E402
    Miss,
    Printed,
    judge_advice,
    judge_causes,
    judge_codes,
    judge_counts,
    judge_size,
)
from renaming import Renaming  # noqa: E402
from seeds import Json, NoAnswer, Outcome, check_seeds  # noqa: E402


@dataclass(frozen=True)
class Case:
    """A cluster in a file, with a busy node and the further questions that were drawn for it."""

    description: str
    file: str
    node: str
    questions: tuple[list[str], ...] = ()


def draw_ssis(program: Path, seed: int, folder: Path) -> Case:
    recipe = clusters.draw(seed)
    shop = clusters.Shop(recipe)
    shop.write(folder)
    return Case(str(recipe), "estate.toml", shop.active.name)


def draw_week(program: Path, seed: int, folder: Path) -> Case:
    chance = random.Random(seed)
    week = chance.choice(history.draw_history(seed))
    now = datetime.now(UTC).replace(tzinfo=None, microsecond=0)
    (folder / "export.json").write_text(Export(week).text(now), encoding="utf-8")
    return Case(f"{week.cluster.name}: {week}", "export.json", week.owner(chance.choice(week.roles)))


def draw_night(program: Path, seed: int, folder: Path) -> Case:
    chance = random.Random(seed)
    trial = runs.Trial(program, folder)
    cluster = nights.draw_cluster(chance, trial)

    night = nights.Night(trial.estate)
    for _ in range(chance.randint(1, 3)):
        night.add_event(chance)
        night.run = trial.simulate(night.steps)
    return Case(cluster, runs.ESTATE, chance.choice(night.nodes), (runs.question(night.steps),))


def start(program: Path, folder: Path, words: list[str]) -> str:
    done = subprocess.run(
        [program, *words],
        cwd=folder,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        encoding="utf-8",
        timeout=120,
        check=False,
    )
    if done.returncode not in (0, 1, 2) or "panicked" in done.stderr:
        raise NoAnswer(f"`{' '.join(words)}` exits with {done.returncode}: {done.stderr[:200]!r}")
    return done.stdout


def list_questions(case: Case, folder: Path) -> list[list[str]]:
    scenario = f'title = "The cluster survives"\nestate = "{case.file}"\nexpect.verdict = "yes"\n'
    scenario += f'script = [{{ do = "lose", target = "{case.node}" }}]\n'
    (folder / "lose.toml").write_text(scenario, encoding="utf-8")

    return [
        ["validate", case.file],
        ["report", case.file],
        ["what-if", case.file, "lose", case.node],
        ["what-if", case.file, "patch", case.node],
        ["run", "lose.toml"],
        ["plan", case.file, "--change", "fix"],
        ["plan", case.file, "--change", "patch"],
        *case.questions,
    ]


def list_problems(result: Json) -> list[Json]:
    problems = result["answer"].get("problems") or {"broken_now": [], "mistakes": []}
    return [one for one in problems["broken_now"] + problems["mistakes"] if not one.get("is_repetition")]


def judge(program: Path, case: Case, folder: Path) -> Iterator[Miss]:
    validation: Json = json.loads(start(program, folder, ["validate", case.file, "--format", "json"]))
    # A report also has the problems that show only once the others are fixed.
    report: Json = json.loads(start(program, folder, ["report", case.file, "--format", "json"]))

    questions = list_questions(case, folder)
    renaming = Renaming(case.node)
    renamed = folder / "renamed"
    renaming.copy(folder, renamed)

    for words in questions:
        text = start(program, folder, words)
        with (folder / "answers.txt").open("a", encoding="utf-8") as log:
            log.write(f"$ callboard {' '.join(words)}\n{text}\n")

        printed = Printed(words[0], text)
        misses = list(judge_codes(printed, validation["findings"]))
        misses += judge_causes(printed, list_problems(report), validation["findings"])
        misses += judge_advice(printed)
        misses += renaming.judge(text, start(program, renamed, [renaming.apply(word) for word in words]))
        counted = list_problems(report if words[0] == "report" else validation)
        if words[0] in ("validate", "report"):
            misses += judge_counts(printed, counted, validation["findings"])
        if len(counted) <= 1 and words[0] != "run" and words not in case.questions:
            misses += judge_size(printed)
        yield from ((law, f"`{' '.join(words)}` {reason}") for law, reason in misses)


def play(program: Path, seed: int, folder: Path) -> Outcome:
    draw = (draw_ssis, draw_week, draw_night)[seed % 3]
    case = draw(program, seed, folder)

    try:
        misses = list(judge(program, case, folder))
    except (NoAnswer, subprocess.TimeoutExpired) as error:
        misses = [("e-answer", str(error))]
    return Outcome(case.description, seed % 3, misses)


if __name__ == "__main__":
    sys.exit(check_seeds(__doc__, "the source (0: any-ssis, 1: any-week, 2: any-outage)", play))
