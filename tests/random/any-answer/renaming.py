"""Renames the servers of a cluster, and has the law that its answers change in nothing else."""

import codecs
import re
import string
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import zip_longest
from pathlib import Path

from printed import Miss

HASH = re.compile(r"\b[0-9a-f]{64}\b")
# In JSON, a name can follow an escaped line break or tab.
WORD_START = r"(?:(?<![a-z0-9])|(?<=\\[nrt]))"


@dataclass(frozen=True)
class Renaming:
    """Turns the servers that are numbered like `node` into ones with letters: SQL1 and SQL2 become SQLQ and SQLR.

    The names keep their length and their order, because those decide what fits a console and what is listed first.
    """

    node: str

    def apply(self, text: str) -> str:
        """A shipped file keeps its name."""
        stem = re.escape(self.node.rstrip(string.digits))
        pattern = rf"shipped:[\w./-]+|{WORD_START}({stem})(\d)(?![a-z0-9])"
        return re.sub(pattern, with_letter, text, flags=re.IGNORECASE)

    def copy(self, source: Path, target: Path) -> None:
        for file in [file for file in source.rglob("*") if file.is_file()]:
            copy = target / self.apply(file.relative_to(source).as_posix())
            copy.parent.mkdir(parents=True, exist_ok=True)

            content = file.read_bytes()
            encoding = "utf-16" if content.startswith(codecs.BOM_UTF16_LE) else "utf-8"
            copy.write_bytes(self.apply(content.decode(encoding)).encode(encoding))

    def judge(self, answer: str, renamed_answer: str) -> Iterator[Miss]:
        """The hash of a plan covers the names, so it may differ."""
        expected, found = (HASH.sub("HASH", text).splitlines() for text in (self.apply(answer), renamed_answer))
        for wanted, line in zip_longest(expected, found):
            if wanted != line:
                yield "f-rename", f"prints {line!r} with other names, and not {wanted!r}"
                return


def with_letter(name: re.Match[str]) -> str:
    if not name[1]:
        return name[0]
    letter = chr(ord("P") + int(name[2]))
    return name[1] + (letter.lower() if name[1].islower() else letter)
