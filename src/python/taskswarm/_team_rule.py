"""Follows the rule that a team of models has learnt, without the program."""

import hashlib
import json
import math
import os
import re
from collections.abc import Mapping
from functools import cached_property
from pathlib import Path
from typing import Any

_FORMAT = 1
_DRAWS = 1000
_WORD = re.compile(r"[0-9A-Za-z\u00c0-\u1fff]+|[\u3040-\ud7a3]")


class TeamRule:
    """What `taskswarm export RUN --format rule` writes: whom to ask for a task."""

    def __init__(self, path: str | os.PathLike[str]) -> None:
        rule = json.loads(Path(path).read_bytes())
        if not isinstance(rule, dict) or rule.get("taskswarmRule") != _FORMAT:
            raise ValueError(f'{path} is no rule that "taskswarm export --format rule" of this version writes')
        self._choices: list[dict[str, Any]] = rule["choices"]
        self._terms: list[dict[str, Any]] = rule["terms"]
        self.fields: list[str] = list(dict.fromkeys(term["field"] for term in self._terms))
        """The fields of a task's description that the rule reads, by the titles of their columns."""

    def models_for(self, name: object, description: Mapping[str, object]) -> list[str]:
        """The models to ask, in order. Ask the next if an answer fails its check, and stop after the last.

        `name` is the task's name or id. `description` has a value for each of `fields`, and may be a row of a table.
        """
        missing = [field for field in self.fields if field not in description]
        if missing:
            raise KeyError(f"the rule needs these fields of a task: {', '.join(missing)}")
        values = {field: _Value(description[field]) for field in self.fields}
        met = [term["points"] for term in self._terms if values[term["field"]].meets(term)]
        draw = int.from_bytes(hashlib.sha256(str(name).encode()).digest()[:4], "big") % _DRAWS
        points = [
            choice["points"] + draw * choice["perDraw"] + sum(each[place] for each in met)
            for place, choice in enumerate(self._choices)
        ]
        return list(self._choices[points.index(max(points))]["ask"])


class _Value:
    """A field of a description. pandas turns a table's `3` into 3.0, `true` into True, and a gap into NaN."""

    def __init__(self, value: object) -> None:
        self.is_text = isinstance(value, str)
        is_gap = not self.is_text and str(value) in ("None", "nan", "<NA>")
        self.text = "" if is_gap else str(value).strip()

    @cached_property
    def words(self) -> list[str]:
        # Bytes have capitals only from A to Z.
        return _WORD.findall(self.text.encode().lower().decode())

    def meets(self, term: Mapping[str, Any]) -> bool:
        if "hasWord" in term:
            return term["hasWord"] in self.words
        if "wordsAtLeast" in term:
            return len(self.words) >= float(term["wordsAtLeast"])
        if "atLeast" in term:
            return _number(self.text) >= float(term["atLeast"])
        wanted: str = term["is"]
        if self.is_text:
            return self.text == wanted
        return self.text.lower() == wanted.lower() or _number(self.text) == _number(wanted)


def _number(text: str) -> float:
    """NaN if it is no finite number."""
    try:
        number = float(text.replace(",", "."))
    except ValueError:
        return math.nan
    return number if math.isfinite(number) else math.nan
