"""The commands `run`, `resume`, `fork`, `compare`, `sweep` and `stress` as functions.

Further keywords are the options of the command: `budget=0.15` is `--budget 0.15`, and `strict=True` is `--strict`.
"""

import json
import tempfile
import warnings
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

from . import _arguments, _program
from ._arguments import Location, Scenario
from ._errors import RunStoppedError, TaskSwarmError, TaskSwarmWarning
from ._protocols import ProtocolClass, Protocols
from ._results import Comparison, Run
from ._rules import AwardRule, BidFunction, Rules

# From `_warn` up to the user's code.
_CALLER = 4

_FAILED = 1
_STRATEGY = "allocation.strategy"


def run(
    scenario: Scenario | None,
    *,
    seed: int | None = None,
    set: Mapping[str, object] | None = None,
    bid: BidFunction | None = None,
    award: AwardRule | None = None,
    protocol: ProtocolClass | None = None,
    store: Location | None = None,
    **options: object,
) -> Run:
    """Runs a scenario file or dictionary, a shipped scenario, or a table of orders or of outcomes, and stores the run.

    A program of your own that has its swarm built in takes None.
    `set` overrides values of the scenario by their paths, as in `{"network.loss": "1%"}`.
    Raises `RunStoppedError` if the run stops early, and `TaskSwarmError` if it is refused or fails.
    """
    rules = Rules(bid, award, protocol)
    chosen = {"seed": seed, "set": _settings(set, rules) + _strategy(rules), **options}
    with _arguments.command_line(scenario, chosen) as given:
        return _run(["run", *given], rules, store)


def resume(
    run: str,
    *,
    bid: BidFunction | None = None,
    award: AwardRule | None = None,
    protocol: ProtocolClass | None = None,
    store: Location | None = None,
    **options: object,
) -> Run:
    """Continues a run that has stopped. The answers that functions have given so far stand."""
    return _run(["resume", run, *_arguments.options(options)], Rules(bid, award, protocol), store)


def fork(
    run: str,
    at: str,
    *,
    set: Mapping[str, object] | None = None,
    bid: BidFunction | None = None,
    award: AwardRule | None = None,
    protocol: ProtocolClass | None = None,
    store: Location | None = None,
    **options: object,
) -> Run:
    """Makes a run that shares the past of another up to an instant, such as `"5min"`, and goes on with changes."""
    chosen = {"at": at, "set": _arguments.settings(set or {}), **options}
    return _run(["fork", run, *_arguments.options(chosen)], Rules(bid, award, protocol), store)


def compare(
    scenario: Scenario | list[Location],
    strategies: Iterable[str] | str | None = None,
    *,
    seeds: Iterable[int] | str | None = None,
    set: Mapping[str, object] | None = None,
    bid: BidFunction | None = None,
    award: AwardRule | None = None,
    protocol: Protocols | None = None,
    **options: object,
) -> Comparison:
    """Runs a scenario with each strategy and each seed; by default with the seeds 1 to 10.

    A list of scenario files is compared too, and so are `vehicles`: a list of tables, or a dictionary of data frames.
    With `days=30`, fleets are compared over many days; see `Comparison.fleets`.
    Warns if some runs fail, and raises `TaskSwarmError` if none has a result.
    `protocol` adds a class, a list of them, or a dictionary by name. Results list each as in `outside:Nearest`.
    """
    rules = Rules(bid, award, protocol)
    names = strategies if strategies is None or isinstance(strategies, str) else ",".join(strategies)
    if rules.protocols is not None:
        names = rules.protocols.among(names or "contract-net")
    fixed = _settings(set, rules)
    chosen = {"strategies": names, "seeds": _arguments.seeds(seeds), "set": fixed, **options}
    return _compare("compare", scenario, chosen, rules)


def sweep(
    scenario: Scenario,
    values: Mapping[str, Iterable[object]] | None = None,
    *,
    seeds: Iterable[int] | str | None = None,
    set: Mapping[str, object] | None = None,
    bid: BidFunction | None = None,
    award: AwardRule | None = None,
    protocol: Protocols | None = None,
    **options: object,
) -> Comparison:
    """Runs a scenario with each combination of values, as in `{"network.loss": ["0%", "5%"]}`, and each seed.

    `protocol` is as in `compare`, and adds to the values of `allocation.strategy`.
    """
    rules = Rules(bid, award, protocol)
    if rules.protocols is not None:
        values = dict(values or {})
        values[_STRATEGY] = rules.protocols.among(values.get(_STRATEGY, []))
    varied = [
        f"{path}={each if isinstance(each, str) else ','.join(map(_arguments.yaml, each))}"
        for path, each in (values or {}).items()
    ]
    fixed = _settings(set, rules)
    chosen = {"seeds": _arguments.seeds(seeds), "set": varied + fixed, **options}
    return _compare("sweep", scenario, chosen, rules)


def stress(
    scenario: Scenario,
    *,
    storms: int | None = None,
    seed: int | None = None,
    set: Mapping[str, object] | None = None,
    bid: BidFunction | None = None,
    award: AwardRule | None = None,
    protocol: ProtocolClass | None = None,
    **options: object,
) -> dict[str, Any]:
    """Finds the faults that cost a scenario most, or judges a number of random storms.

    Returns all that `--format json` prints. For storms, its `price` has the median and worst loss in the scenario's
    objective and in discarded work, and the `costliest` storm. Warns if work is undone even without a storm.
    """
    rules = Rules(bid, award, protocol)
    chosen = {"storms": storms, "seed": seed, "set": _settings(set, rules) + _strategy(rules), **options}
    with _arguments.command_line(scenario, chosen) as given:
        arguments = ["stress", *given, *_asking(rules), "--format=json"]
        ended = _program.call(arguments, rules)
    _warn(ended, _CALLER - 1)
    return _report(ended, rules)


def _settings(values: Mapping[str, object] | None, rules: Rules) -> list[str]:
    outside = [f"allocation.outside=[{','.join(rules.names)}]"] if rules.names else []
    return _arguments.settings(values or {}) + outside


def _strategy(rules: Rules) -> list[str]:
    return [] if rules.protocols is None else [f"{_STRATEGY}={rules.protocols.among([])}"]


def _run(arguments: list[str], rules: Rules, store: Location | None) -> Run:
    where = _arguments.options({"store": store})
    ended = _program.call([*arguments, *where, *_asking(rules), "--format=json"], rules)
    _warn(ended)
    report: dict[str, Any] = json.loads(ended.output) if ended.output.startswith("{") else {}
    stored = report.get("run") if store != "none" else None
    if report.get("outcome") == "interrupted":
        remedy = f"taskswarm.resume({stored!r}, ...) continues it" if stored else "it is not stored"
        raise RunStoppedError(f"The run has stopped: {report['reason']}; {remedy}.", stored) from rules.failure
    if ended.code != 0:
        reason = report.get("reason", "") if report.get("outcome") == "failed" else ""
        causes: list[str] = [ended.notes, report.get("shortfall", ""), reason]
        raise TaskSwarmError("\n".join(filter(None, causes)) or f"The program has exited with {ended.code}.")
    return Run(report, ended.notes, None if store is None else str(store))


def _compare(command: str, scenario: Scenario | list[Location], options: dict[str, object], rules: Rules) -> Comparison:
    """The second call only prints the runs that the first has saved."""
    if rules.are_given and options.get("results"):
        raise TypeError("results= cannot tell whether its runs were made with the same functions and protocol")
    with tempfile.TemporaryDirectory() as folder, _arguments.command_line(scenario, options) as given:
        results = [] if options.get("results") else [f"--results={Path(folder, 'results.jsonl')}"]
        arguments = [command, *given, *results, *_asking(rules)]
        summary = _program.call([*arguments, "--format=json"], rules)
        _warn(summary)
        report = _with_failed_runs(summary, rules) or _report(summary, rules)
        runs = _program.call([*arguments, "--format=csv"], rules)
    if runs.code not in (0, summary.code) or not runs.output:
        raise TaskSwarmError(runs.notes)
    return Comparison(report, runs.output, summary.notes)


def _with_failed_runs(ended: _program.Ended, rules: Rules) -> dict[str, Any] | None:
    """The JSON of a comparison that has means although runs have failed, after a warning; else None."""
    if rules.failure is not None or ended.code != _FAILED or not ended.output.startswith("{"):
        return None
    report: dict[str, Any] = json.loads(ended.output)
    failed = sum(each["outcome"] == "failed" for each in report["runs"])
    if not failed or not any(row["runs"] for metric in report["metrics"] for row in metric["results"]):
        return None
    message = f"{failed} of {len(report['runs'])} runs failed:\n{ended.notes}"
    warnings.warn(message, TaskSwarmWarning, stacklevel=_CALLER)
    return report


def _report(ended: _program.Ended, rules: Rules) -> dict[str, Any]:
    """The JSON of a command that makes many runs."""
    if rules.failure is not None:
        raise RunStoppedError(ended.notes) from rules.failure
    if ended.code != 0:
        raise TaskSwarmError(ended.notes or ended.output)
    report: dict[str, Any] = json.loads(ended.output)
    return report


def _asking(rules: Rules) -> list[str]:
    return ["--ask-stdio"] if rules.are_given else []


def _warn(ended: _program.Ended, caller: int = _CALLER) -> None:
    for line in ended.notes.splitlines():
        if "warning:" in line:
            warnings.warn(line, TaskSwarmWarning, stacklevel=caller)
