"""Writes Python's values as the options of a command."""

import json
import os
import tempfile
from collections.abc import Iterable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from pathlib import Path

import pandas as pd

Location = str | os.PathLike[str]
"""A file, a folder, or the name of a shipped scenario."""

Scenario = Location | pd.DataFrame | Mapping[str, object]
"""That, a table of outcomes or of orders, or the fields of a scenario file."""


@contextmanager
def command_line(scenario: Scenario | list[Location] | None, values: Mapping[str, object]) -> Iterator[list[str]]:
    """A scenario and options as arguments. Tables and dictionaries get files for the time being.

    `budget` and `prices`, which only the command `run` has, become the settings that they stand for.
    """
    with tempfile.TemporaryDirectory() as folder, ExitStack() as cleanup:
        chosen = {name: _filed(value, Path(folder), name) for name, value in values.items()}
        if isinstance(fleets := values.get("vehicles"), Mapping):
            chosen["vehicles"] = [_filed(table, Path(folder), str(name)) for name, table in fleets.items()]
        budget = chosen.pop("budget", None)
        prices = chosen.pop("prices", None)
        taken = [] if budget is None else [f"outcomes.budget={str(budget).lstrip('$')}"]
        taken += [] if prices is None else [f"outcomes.prices={_json(Path(str(prices)).resolve())}"]
        source = _filed(scenario, Path(folder), "table")
        if isinstance(source, Mapping):
            # The paths in a scenario count from its file.
            home = "." if os.access(".", os.W_OK) else folder
            file = Path(home, f".scenario-{Path(folder).name}.yaml")
            cleanup.callback(file.unlink, missing_ok=True)
            file.write_text(_json({"taskswarm": 1, **source}), encoding="utf-8")
            source = file
        yield [*_operands(source), *options({"set": taken}), *options(chosen)]


def _operands(scenario: object) -> list[str]:
    """The name of a scenario, such that it cannot be taken for an option."""
    if scenario is None:
        return []
    if isinstance(scenario, list):
        return [name for each in scenario for name in _operands(each)]
    name = str(os.fspath(scenario) if isinstance(scenario, os.PathLike) else scenario)
    return [f"./{name}" if name.startswith(("-", "@")) else name]


def _filed(value: object, folder: Path, name: str) -> object:
    """A value with the path of a file in place of each table."""
    if isinstance(value, Mapping):
        return {key: _filed(each, folder, f"{name}-{place}") for place, (key, each) in enumerate(value.items())}
    if isinstance(value, list | tuple):
        return [_filed(each, folder, f"{name}-{place}") for place, each in enumerate(value, start=1)]
    if not isinstance(value, pd.DataFrame):
        return value
    if value.columns.nlevels > 1:
        value = value.set_axis([" ".join(map(str, titles)) for titles in value.columns], axis="columns")
    has_models = name == "prices" and not pd.api.types.is_numeric_dtype(value.index)
    file = folder / f"{name}.csv"
    value.to_csv(file, index=has_models or any(value.index.names), index_label="model" if has_models else None)
    return file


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
    return _json(value)


def seeds(numbers: Iterable[int] | str | None) -> str | None:
    """The value of `--seeds`."""
    if isinstance(numbers, int):
        raise TypeError(f"seeds={numbers}: expected several, such as range(1, {numbers + 1}), or [{numbers}]")
    if isinstance(numbers, range) and numbers.step == 1:
        return f"{numbers.start}..{numbers.stop - 1}"
    return numbers if numbers is None or isinstance(numbers, str) else ",".join(map(str, numbers))


def _json(value: object) -> str:
    return json.dumps(value, default=_plain, ensure_ascii=False)


def _plain(value: object) -> object:
    """NumPy's numbers and arrays, and paths."""
    return value.tolist() if hasattr(value, "tolist") else str(value)
