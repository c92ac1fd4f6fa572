"""What functions and protocols are told of a task."""

from collections.abc import Sequence
from typing import NamedTuple


class Task(NamedTuple):
    """A task as it is announced."""

    name: str
    release: float = 0
    """The time from which it may begin."""
    duration: float | None = None
    """The time that it takes whoever does it. Most kinds do not announce one: see `Call.start` and `Call.end`."""
    work: float | None = None
    """Its size in the kind's own unit, if that is announced."""
    due: float | None = None
    """The time after which it is late."""
    deadline: float | None = None
    """The time after which it is given up."""
    priority: int = 0
    value: float = 1
    skills: Sequence[str] = ()
    locations: Sequence[Sequence[float]] = ()
    """Its places in order, as x, y and z."""
