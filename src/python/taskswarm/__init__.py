"""Runs TaskSwarm from Python, and lets Python code bid, award and negotiate in its runs.

>>> import taskswarm
>>> result = taskswarm.run("three-tasks", bid=lambda call: call.end)
>>> result.tasks
"""

from ._commands import compare, fork, resume, run, stress, sweep
from ._errors import ProgramNotFoundError, RunStoppedError, TaskSwarmError, TaskSwarmWarning
from ._protocols import PathBid, Peer, Protocol
from ._results import Comparison, Run
from ._rules import AwardRule, Bid, BidFunction, Call, Round
from ._tasks import Task
from ._team_rule import TeamRule

__all__ = [
    "AwardRule",
    "Bid",
    "BidFunction",
    "Call",
    "Comparison",
    "PathBid",
    "Peer",
    "ProgramNotFoundError",
    "Protocol",
    "Round",
    "Run",
    "RunStoppedError",
    "Task",
    "TaskSwarmError",
    "TaskSwarmWarning",
    "TeamRule",
    "compare",
    "fork",
    "resume",
    "run",
    "stress",
    "sweep",
]
