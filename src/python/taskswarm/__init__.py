"""Runs TaskSwarm from Python, and lets Python functions bid and award in its runs.

>>> import taskswarm
>>> result = taskswarm.run("three-tasks", bid=lambda call: call.end)
>>> result.tasks
"""

from ._commands import compare, resume, run, sweep
from ._errors import ProgramNotFoundError, RunStoppedError, TaskSwarmError, TaskSwarmWarning
from ._results import Comparison, Run
from ._rules import AwardRule, Bid, BidFunction, Call, Round, Task

__all__ = [
    "AwardRule",
    "Bid",
    "BidFunction",
    "Call",
    "Comparison",
    "ProgramNotFoundError",
    "Round",
    "Run",
    "RunStoppedError",
    "Task",
    "TaskSwarmError",
    "TaskSwarmWarning",
    "compare",
    "resume",
    "run",
    "sweep",
]
