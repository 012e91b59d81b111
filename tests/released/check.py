#!/usr/bin/env python3
"""Plays the calls recorded in `calls/` with the callboard given as the first argument, and compares what programs rely on.

    check.py CALLBOARD [WORD...]     WORD: only blocks whose file name or text contains one of them
"""

import csv
import fnmatch
import gzip
import io
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import tomllib
import xml.etree.ElementTree as xml
from concurrent.futures import ThreadPoolExecutor

HERE = pathlib.Path(__file__).resolve().parent
FORMS = json.loads((HERE / "forms.json").read_text(encoding="utf-8"))
TYPES = {
    "any": lambda value: True,
    "text": lambda value: isinstance(value, str),
    "digits": lambda value: isinstance(value, str) and value.isdigit(),
    "whole": lambda value: isinstance(value, int) and not isinstance(value, bool),
    "number": lambda value: isinstance(value, (int, float)) and not isinstance(value, bool),
    "yes-no": lambda value: isinstance(value, bool),
}

NEW_WORDS: set[str] = set()  # allowed, and worth a look: was an old word renamed?

# The lines of `--format lines`: of a history (what-if, sample --run), and of a sweep. Further keys may follow.
QUOTED = r'"(?:[^"\\]|\\.)*"'
VALUE = rf'(?:[^\s"\\=]+|{QUOTED})'
THING = "cluster|node|network|between|group|resource|service|checkpoint|file|entry|client|package"
LINES = {
    "history-lines": rf"t=\d+ (?:{THING})={VALUE}(?: (?:node|by)={VALUE})? action=[a-z-]+(?: verb=[a-z-]+)?"
    rf"(?: from={VALUE})?(?: to={VALUE})?(?: rule=[^\s,]+(?:,[^\s,]+)*)?",
    "sweep-lines": rf"promise={QUOTED} held=(?:true|false|unknown) tried=\d+|t=\d+ fault={QUOTED} rule=\S* breaks={QUOTED}"
    rf"|point={QUOTED} resource={QUOTED} outage=(?:\d+|never-ends) wrong=[a-z-]+ rule=\S*"
    r"|states=\d+ sequences=\d+ memory=\d+ complete=(?:true|false)",
}


class Broken(Exception):
    """A difference that leaves nothing to compare."""


def read_lines(text, grammar):
    things = []
    for line in text.splitlines():
        if not re.fullmatch(rf"(?:{grammar})(?: [a-z-]+={VALUE})*", line):
            raise Broken(f"another kind of line: {line[:100]}")
        words = re.findall(rf"([a-z-]+)=({QUOTED}|\S*)", line)
        things.append({key: re.sub(r"\\(.)", r"\1", value[1:-1]) if value.startswith('"') else value for key, value in words})
    return things


def read_github(text):
    things = []
    for line in text.splitlines():
        command = re.fullmatch(r"::([a-z]+)(?: ([^:]*))?::(.*)", line)
        if not command:
            raise Broken(f"no workflow command: {line[:100]}")
        properties = dict(one.split("=", 1) for one in (command[2] or "").split(",") if one)
        things.append({"command": command[1], **properties, "text": command[3]})
    return things


def read_csv(text):
    rows = list(csv.reader(io.StringIO(text)))
    released = list(FORMS["csv"][0])
    if rows[0][: len(released)] != released:
        raise Broken(f"other columns: {','.join(rows[0])}")
    return [dict(zip(rows[0], row, strict=False)) for row in rows[1:]]


def read_xml(element):
    thing = dict(element.attrib)
    for child in element:
        thing.setdefault(child.tag, []).append(read_xml(child))
    return {**thing, "text": element.text} if (element.text or "").strip() else thing


def read(form, text):
    """What a call has written, as values with names."""
    if not text.strip():
        raise Broken("nothing is written")
    match form:
        case "text":
            if "\x1b" in text:
                raise Broken("codes for a terminal, where none is")
            return text
        case "patch" | "mermaid":
            if not text.startswith({"patch": "--- ", "mermaid": "sequenceDiagram\n"}[form]):
                raise Broken(f"no {form}: {text.splitlines()[0][:100]}")
            return text
        case "brief":
            if len(text.splitlines()) > 30 or len(text) > 2000:
                raise Broken(f"{len(text.splitlines())} lines and {len(text)} characters are not brief")
            return read("text", text)
        case "marked":
            if not text.startswith("\ufeff"):
                raise Broken("no byte order mark")
            return text
        case "toml":
            return tomllib.loads(text)
        case "replies":
            return [json.loads(line) for line in text.splitlines()]
        case "history-lines" | "sweep-lines":
            return read_lines(text, LINES[form])
        case "github":
            return read_github(text)
        case "csv":
            return read_csv(text)
        case "junit":
            return read_xml(xml.fromstring(text))
        case _:
            return json.loads(text)


def resolved(form):
    while isinstance(form, str) and form.startswith("@"):
        form = FORMS[form.strip("@?")]
    return form


def differences(value, form, at=""):
    """Where a value has not the form that it had."""
    if isinstance(form, str) and form.endswith("?"):
        if value is None:
            return
        form = form[:-1]
    form = resolved(form)
    if isinstance(form, str):
        words = form.removeprefix("one of: ")
        fits = value in words.split(", ") if words != form else TYPES[form](value)
        if not fits and ", " in words and isinstance(value, str):  # a list of several words may grow
            NEW_WORDS.add(f"{at}: {value}")
            fits = True
        if not fits:
            yield f"{at} is {json.dumps(value, ensure_ascii=False)[:60]}, not {form}"
    elif type(value) is not type(form):
        yield f"{at} is {json.dumps(value)[:60]}, not a {'list' if isinstance(form, list) else 'table'}"
    elif isinstance(form, list):
        for one in value:
            yield from differences(one, form[0], at)
    else:
        for key, of in form.items():
            name = key.rstrip("?")
            if key == "*":
                for name, one in value.items():
                    yield from differences(one, of, f"{at}/{name}")
            elif name in value:
                yield from differences(value[name], of, f"{at}/{name}")
            elif name == key:
                yield f"{at}/{key} is missing"


def undescribed(schema, thing, whole, at=""):
    """Keys of a form or a file that a JSON Schema does not have."""
    thing = resolved(thing)
    if "$ref" in schema:
        return undescribed(whole["$defs"][schema["$ref"].split("/")[-1]], thing, whole, at)
    if "anyOf" in schema:
        ways = [undescribed(one, thing, whole, at) for one in schema["anyOf"] if one != {"type": "null"}]
        return min(ways, key=len)
    if isinstance(thing, list):
        return [key for one in thing for key in undescribed(schema.get("items", {}), one, whole, at)]
    if not isinstance(thing, dict) or not schema.keys() & {"properties", "additionalProperties"}:
        return []
    missing = []
    for key, one in thing.items():
        known = schema.get("properties", {}).get(key.rstrip("?"), schema.get("additionalProperties"))
        missing += undescribed(known, one, whole, f"{at}/{key}") if known else [f"{at}/{key} is not in the schema"]
    return missing


def values_at(value, path):
    """Every value at a path; a list stands for each of its elements."""
    values = value if isinstance(value, list) else [value]
    for step in filter(None, path.split("/")):
        found = [one[step] for one in values if isinstance(one, dict) and step in one]
        values = [one for each in found for one in (each if isinstance(each, list) else [each])]
    return values


def is_said(value, wanted):
    text = value if isinstance(value, str) else json.dumps(value)
    return text.startswith(wanted[:-1]) if wanted.endswith("*") else text == wanted


def lacking(value, words):
    """`has [PATH] KEY=VALUE...`: one thing there has all of them. `has PATH WORD...`: each word is there. `has PATH`: anything is."""
    path = "" if "=" in words[0] else words.pop(0)
    things = values_at(value, path)
    if not words:
        return [] if things else [f"nothing at {path}"]
    if "=" in words[0]:
        wanted = dict(word.split("=", 1) for word in words)
        def has(thing):
            return isinstance(thing, dict) and all(key in thing and is_said(thing[key], of) for key, of in wanted.items())
        return [] if any(map(has, things)) else [f"nothing at {path or 'the top'} has {' '.join(words)}"]
    return [f"{path} lacks {word}" for word in words if not any(is_said(thing, word) for thing in things)]


def play(program, command, expected, place):
    """Plays one call in a folder; what differs from what was recorded."""
    words = shlex.split(command)
    environment = dict(os.environ, LC_ALL="C.UTF-8")
    for name in ("SLURM_ARRAY_TASK_ID", "JOB_COMPLETION_INDEX", "CLICOLOR_FORCE"):
        environment.pop(name, None)
    while words[0] != "callboard":
        name, value = words.pop(0).split("=", 1)
        environment[name] = value
    for at, word in enumerate(words):
        if field := re.fullmatch(r"@(.+\.json):(\w+)", word):
            words[at] = json.loads((place / field[1]).read_text(encoding="utf-8"))[field[2]]
        elif word.endswith(".json") and (packed := place / f"{word}.gz").is_file():  # a large stored file
            (place / word).write_bytes(gzip.decompress(packed.read_bytes()))
    files = {}
    for sign in "<>":
        if sign in words:
            at = words.index(sign)
            files[sign] = place / words[at + 1]
            del words[at : at + 2]
    given = files["<"].read_bytes() if "<" in files else b""
    call = subprocess.run([program, *words[1:]], cwd=place, env=environment, input=given, capture_output=True, timeout=60)
    text, complaint = call.stdout.decode("utf-8"), call.stderr.decode("utf-8", "replace").strip()
    if ">" in files:
        files[">"].write_bytes(call.stdout)
    code = next((int(line.split()[1]) for line in expected if line.startswith("exit ")), 0)
    if call.returncode != code:
        raise Broken(f"exit {call.returncode}, not {code}" + (f": {complaint.splitlines()[0][:160]}" if complaint else ""))
    if code in (2, 4) and not complaint:
        raise Broken("nothing on standard error says why")
    found, value = [], None
    for keyword, *rest in (shlex.split(line) for line in expected):
        match keyword:
            case "exit":
                pass
            case "gives":
                value = read(rest[0], text)
                found += [] if rest[0] in LINES else differences(value, FORMS[rest[0]])
            case "wrote":
                text = (place / rest[0]).read_bytes().decode("utf-8")
                value = read(rest[1], text)
                found += [] if rest[1] in LINES else differences(value, FORMS[rest[1]])
            case "absent":
                found += [f"{name} is written" for name in rest if (place / name).exists()]
            case "begins":
                found += [] if text.startswith(rest[0]) else [f"does not begin with {rest[0]}"]
            case "names":
                found += [f"{word} is not named" for word in rest if word not in text]
            case "omits":
                found += [f"{word} is named" for word in rest if word.lower() in text.lower()]
            case "complains":
                found += [] if fnmatch.filter(complaint.splitlines(), rest[0]) else [f"no line of standard error is like {rest[0]}"]
            case "has":
                found += lacking(value, rest)
            case "describes":
                of = FORMS[rest[0]] if rest[0] in FORMS else tomllib.loads((place / rest[0]).read_text(encoding="utf-8"))
                found += undescribed(value, of, value)
            case _:
                raise Broken(f"the calls have no line `{keyword}`")
    return list({line.split(" is ")[0]: line for line in found}.values())  # once for each place


def blocks(folder, words):
    """The calls of a folder. Those of one block follow each other in one scratch folder."""
    for file in sorted((folder / "calls").glob("*.txt")):
        for text in re.split(r"\n\s*\n", file.read_text(encoding="utf-8")):
            lines = [line for line in text.splitlines() if line.strip() and not line.startswith("#")]
            if not lines or words and not any(word in file.stem or word in text for word in words):
                continue
            each = shlex.split(lines.pop(0))[1:] if lines[0].startswith("each ") else [""]
            for word in each:
                calls = []
                for line in (line.replace("{}", word) for line in lines):
                    if line.startswith("$ "):
                        calls.append((line[2:], []))
                    else:
                        calls[-1][1].append(line)
                yield calls


def main(*folders):
    if len(sys.argv) < 2:
        raise SystemExit(__doc__)
    program = pathlib.Path(sys.argv[1]).resolve()
    if not program.is_file():
        raise SystemExit(f"there is no program {program}")
    for folder in folders:
        FORMS.update(json.loads((folder / "forms.json").read_text(encoding="utf-8")))

    def play_block(calls):
        lines = []
        def unused(_: str, names: list[str]) -> list[str]:
            return [name for name in names if name.startswith("written-") and name not in str(calls)]
        with tempfile.TemporaryDirectory(prefix="released-") as scratch:
            place = pathlib.Path(scratch)
            for folder in (HERE, *folders):
                shutil.copytree(folder / "files", place, ignore=unused, dirs_exist_ok=True)
                subprocess.run(["chmod", "-R", "u+w", place], check=True)
            for command, expected in calls:
                try:
                    found = play(program, command, expected, place)
                except (Broken, KeyError, ValueError, OSError, xml.ParseError, subprocess.TimeoutExpired) as why:
                    found = [str(why) if isinstance(why, Broken) else repr(why)]
                more = f"; {len(found) - 3} more" if len(found) > 3 else ""
                lines.append(f"{command}: {'; '.join(found[:3])}{more}" if found else None)
        return lines

    with ThreadPoolExecutor(os.cpu_count()) as pool:
        results = []
        for lines in pool.map(play_block, blocks(folders[0] if folders else HERE, sys.argv[2:])):
            results += lines
            for line in filter(None, lines):
                print(line, flush=True)
    for word in sorted(NEW_WORDS):
        print(f"a new word, is it beside the old ones? {word}")
    held = results.count(None)
    print(f"{held} of {len(results)} hold")
    sys.exit(0 if results and held == len(results) else 1)


if __name__ == "__main__":
    main()
