"""Measures how many bids a second a Python function makes, from its first bid to its last, in stored runs."""

import tempfile
import time
from pathlib import Path

import taskswarm

# Each has 200,000 bids. A model's own bid is a sum; a robot tries each place in its queue.
MODELS = "task," + ",".join(f"model-{m}" for m in range(50)) + "\n"
MODELS += "".join(f"t{t}," + ",".join(str((t + m) % 2) for m in range(50)) + "\n" for t in range(5000))
ROBOTS = """
taskswarm: 1
kind: assignment
name: robots
duration: 1d
allocation: { directory: { first: 200 } }
agents: [{ name: robot, count: 200, area: [[0, 0], [1km, 1km]], speed: 1m/s }]
tasks: [{ name: task, count: 1000, area: [[0, 0], [1km, 1km]], duration: 10s }]
"""


def measure(name: str, text: str) -> None:
    times: list[float] = []

    def bid(call: taskswarm.Call) -> float | None:
        times.append(time.perf_counter())
        return call.cost

    with tempfile.TemporaryDirectory() as folder:
        scenario = Path(folder, name)
        scenario.write_text(text)
        taskswarm.run(scenario, bid=bid, store=Path(folder, "runs.db"))
    print(f"{name}: {len(times):,} bids, {len(times) / (times[-1] - times[0]):,.0f} a second")


if __name__ == "__main__":
    measure("models.csv", MODELS)
    measure("robots.yaml", ROBOTS)
