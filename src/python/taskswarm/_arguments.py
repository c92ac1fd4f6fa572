"""Writes Python's values as the options of a command."""

import json
import os
import tempfile
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

import pandas as pd

Location = str | os.PathLike[str]
"""A file, a folder, or the name of a shipped scenario."""

Scenario = Location | pd.DataFrame
"""That, or a table of outcomes or of orders."""


@contextmanager
def operands(scenario: Scenario | None) -> Iterator[list[str]]:
    """The name of a scenario, such that it cannot be taken for an option. A table gets a file for the time being."""
    if isinstance(scenario, pd.DataFrame):
        if scenario.columns.nlevels > 1:
            scenario = scenario.set_axis([" ".join(map(str, titles)) for titles in scenario.columns], axis="columns")
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "table.csv")
            scenario.to_csv(file, index=any(scenario.index.names))
            yield [str(file)]
    elif scenario is None:
        yield []
    else:
        name = os.fspath(scenario)
        yield [f"./{name}" if name.startswith(("-", "@")) else name]


def options(values: Mapping[str, object]) -> list[str]:
    """`max_usd=5` is `--max-usd=5`. True is a flag, a list repeats its option, and None and False are left out."""
    arguments = []
    for name, value in values.items():
        option = "--" + name.replace("_", "-")
        if isinstance(value, pd.DataFrame):
            raise TypeError(f"{name}= needs the path of a file: write the table with to_csv")
        if value is True:
            arguments.append(option)
        elif isinstance(value, list | tuple):
            arguments += [f"{option}={item}" for item in value]
        elif value is not None and value is not False:
            arguments.append(f"{option}={value}")
    return arguments


def settings(values: Mapping[str, object]) -> list[str]:
    """The values of `--set`."""
    return [f"{path}={yaml(value)}" for path, value in values.items()]


def yaml(value: object) -> str:
    """A text is written as in a scenario file, such as `5%` or `20s`. JSON is YAML too."""
    if isinstance(value, str | os.PathLike):
        return str(value)
    return json.dumps(value, default=_plain, ensure_ascii=False)


def seeds(numbers: Iterable[int] | str | None) -> str | None:
    """The value of `--seeds`."""
    if isinstance(numbers, int):
        raise TypeError(f"seeds={numbers}: expected several, such as range(1, {numbers + 1}), or [{numbers}]")
    if isinstance(numbers, range) and numbers.step == 1:
        return f"{numbers.start}..{numbers.stop - 1}"
    return numbers if numbers is None or isinstance(numbers, str) else ",".join(map(str, numbers))


def _plain(value: object) -> object:
    """NumPy's numbers and arrays, and paths."""
    return value.tolist() if hasattr(value, "tolist") else str(value)
