"""Measures how many bids a second a Python function makes, from its first bid to its last, in a stored run."""

import tempfile
import time
from pathlib import Path

import taskswarm

ROBOTS = 200
TASKS = 1000
SCENARIO = f"""
taskswarm: 1
kind: assignment
name: bids
duration: 1d
allocation: {{ directory: {{ first: {ROBOTS} }} }}
agents: [{{ name: robot, count: {ROBOTS}, area: [[0, 0], [1km, 1km]], speed: 1m/s }}]
tasks: [{{ name: task, count: {TASKS}, area: [[0, 0], [1km, 1km]], duration: 10s }}]
"""


def main() -> None:
    times: list[float] = []

    def bid(call: taskswarm.Call) -> float | None:
        times.append(time.perf_counter())
        return call.end

    with tempfile.TemporaryDirectory() as folder:
        scenario = Path(folder, "bids.yaml")
        scenario.write_text(SCENARIO)
        taskswarm.run(scenario, bid=bid, store=Path(folder, "runs.db"))
    print(f"{len(times):,} bids, {len(times) / (times[-1] - times[0]):,.0f} a second")


if __name__ == "__main__":
    main()
