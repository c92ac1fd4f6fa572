"""Protocols by which peers share out tasks, and how the program's calls reach them.

Tasks and peers go by their names. Times are simulated seconds since the start of the run, and places are metres.
"""

import difflib
import json
import math
import re
import warnings
from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple

from ._errors import TaskSwarmWarning
from ._tasks import Task

Exchange = Callable[[bytes], bytes]
"""Sends a line to the program, and returns its reply."""


class PathBid(NamedTuple):
    """The best place for a task in a path."""

    cost: float
    """What the task adds to the scenario's objective there. Of a makespan, it has the robot's whole time."""
    place: int
    """How many tasks of the path come before it."""


class Peer:
    """What a protocol can know and do in one call.

    A path is a list of tasks that the robot would do in that order, after those that it has begun.
    """

    def __init__(self, fields: dict[str, Any], lists: dict[str, list[Any]], exchange: Exchange) -> None:
        self.name: str = fields["agent"]
        self.now: float = fields["now"]
        self.idle: bool = fields["idle"]
        """Whether it holds no task, begun or not."""
        self.next_round: float = fields["next_round"]
        """The next instant of a common beat at which the radio has had time for a broadcast of each peer."""
        self.hops: int = fields["hops"]
        """The most rounds that news can need to reach all others if nothing is lost."""
        self._exchange: Exchange | None = exchange
        self._lists = lists.copy()
        self._wake_at: float | None = None
        self._least_delay = 1e-6 if fields["call"] == "timer" else 0

    @property
    def open(self) -> list[str]:
        """The tasks that it believes to be ready and without a holder, the most urgent first."""
        return self._list("open")

    @property
    def path(self) -> list[str]:
        """Its present path: the tasks that it holds and has not begun."""
        return self._list("path")

    @property
    def others(self) -> list[str]:
        """The other peers of which it has heard lately, also through third ones."""
        return self._list("others")

    @property
    def position(self) -> list[float]:
        """Where the robot is, as x, y and z."""
        return self._list("position")

    def task(self, name: str) -> Task:
        """A task of which it has heard."""
        return Task(**self._request("task", name))

    def cost(self, path: Iterable[str]) -> float | None:
        """The robot's share of the scenario's objective if it followed a path; None if it cannot."""
        cost: float | None = self._request("cost", _names(path))
        return cost

    def bids(self, tasks: Iterable[str], path: Iterable[str]) -> dict[str, PathBid]:
        """Its bid for adding each of some tasks to a path. Those that it could not do are left out."""
        return {task: PathBid(*bid) for task, bid in self._request("bids", _names(tasks), _names(path)).items()}

    def random(self) -> float:
        """A number from 0 to below 1, from the robot's own seeded stream."""
        return float(self._request("random"))

    def follow(self, path: Iterable[str]) -> None:
        """Takes the open tasks of a path that it can do, and gives up those of its former path that are missing."""
        self.idle = self._request("follow", _names(path))
        self._lists.clear()

    def send(self, to: str, message: object) -> None:
        """Sends a message to one peer. It travels as JSON, so tuples arrive as lists, and keys as texts."""
        self._request("send", to, message)

    def broadcast(self, message: object) -> None:
        """Sends it to all peers in reach."""
        self.next_round = self._request("broadcast", message)

    def wake_at(self, instant: float | None) -> None:
        """Sets the protocol's one timer, in place of any earlier setting; None stops it."""
        if instant is not None and round(instant - self.now, 6) < self._least_delay:
            raise ValueError(f"wake_at: {instant} is not in the future; for a delay, write peer.now + {instant}")
        # The usual setting goes with the end of the call, which saves a request.
        if self._exchange is not None and isinstance(instant, float) and math.isfinite(instant):
            self._wake_at = instant
        else:
            self._wake_at = self._request("wake_at", instant)

    def _list(self, name: str) -> list[Any]:
        if name not in self._lists:
            self._lists[name] = self._request(name)
        return self._lists[name].copy()

    def _request(self, name: str, *arguments: object) -> Any:
        if self._exchange is None:
            raise RuntimeError("this peer belongs to an earlier call; use the one that the method is given")
        try:
            line = _encode([name, *arguments])
        except (TypeError, ValueError) as error:
            remedy = "use finite numbers, texts, None, lists and dictionaries"
            raise TypeError(f"{name}: this cannot be sent ({error}); {remedy}") from None
        reply = self._exchange(line.encode() + b"\n").decode()
        if reply.startswith("!"):
            raise ValueError(f"{name}: {reply[1:].strip()}")
        return json.loads(reply)


class Protocol:
    """How peers agree on who does which task. Each robot has its own instance, which outlives a restart.

    Let it depend only on what it is told: a run is resumed or forked by making all its calls again.
    """

    def __init_subclass__(cls) -> None:
        handlers = [name for name in vars(Protocol) if name.startswith("on_")]
        for name in vars(cls):
            for meant in difflib.get_close_matches(name.lower(), handlers, n=1, cutoff=0.85):
                if getattr(cls, meant) is getattr(Protocol, meant):
                    warning = f"{cls.__name__}.{name} is never called; did you mean {meant}?"
                    warnings.warn(warning, TaskSwarmWarning, stacklevel=2)

    def on_tasks(self, peer: Peer) -> None:
        """Called first, and then whenever a task has appeared, changed hands, begun or ended.

        For an idle drone, it is also called with each heartbeat while tasks are open.
        """

    def on_message(self, peer: Peer, sender: str, message: Any) -> None:
        """Handles a message of another peer's protocol."""

    def on_timer(self, peer: Peer) -> None:
        """Called at the instant of the last `Peer.wake_at`, or as soon as the robot is up again."""

    def on_arrival(self, peer: Peer, task: str) -> None:
        """Called when the robot has arrived at a task and begun it."""

    def on_heartbeat(self, peer: Peer) -> None:
        """Called with each heartbeat, when silent peers have left `Peer.others`."""


ProtocolClass = Callable[[], Protocol]
"""Makes one robot's protocol."""

Protocols = ProtocolClass | Iterable[ProtocolClass] | Mapping[str, ProtocolClass]
"""One protocol or several, which have the names of their classes, or their keys."""

OUTSIDE = "outside"
"""The program's strategy for a protocol in Python. With a name, it is as in `outside:Nearest`."""


class Instances:
    """The protocols of all robots in the runs of one command."""

    def __init__(self, protocols: Protocols) -> None:
        self._classes: dict[str, ProtocolClass] = {}
        self._protocols: dict[tuple[int, str], tuple[Protocol, dict[str, list[Any]]]] = {}
        for name, create in _named(protocols):
            if not callable(create):
                raise TypeError("protocol= needs the class, not an instance: each robot gets its own")
            if not re.fullmatch(r"[\w.-]+", name):
                raise ValueError(f"a protocol is named {name!r}; expected letters, digits, dots and dashes")
            if f"{OUTSIDE}:{name}" in self._classes:
                raise ValueError(f"two protocols are named {name}; pass a dictionary with a name for each")
            self._classes[f"{OUTSIDE}:{name}"] = create
        if not self._classes:
            raise ValueError("protocol= is empty; expected a class, or several")

    def among(self, strategies: Iterable[object] | str) -> str:
        """Some strategies as the program names them, after the protocols that they leave out."""
        given = strategies.split(",") if isinstance(strategies, str) else map(str, strategies)
        names = [f"{OUTSIDE}:{name}" if f"{OUTSIDE}:{name}" in self._classes else name for name in given]
        missing = [] if OUTSIDE in names else [name for name in self._classes if name not in names]
        return ",".join(missing + names)

    def call(self, fields: dict[str, Any], exchange: Exchange) -> bytes:
        """Makes the call that a question describes, and returns the line that ends it."""
        robot = (fields["run"], fields["agent"])
        if fields["number"] == 0:
            self._protocols[robot] = (self._class_of(fields.get("strategy", OUTSIDE))(), {"open": [], "others": []})
        protocol, lists = self._protocols[robot]
        lists.update((name, fields[name]) for name in lists.keys() & fields.keys())
        peer = Peer(fields, lists, exchange)
        match fields["call"]:
            case "messages":
                for sender, message in fields["messages"]:
                    protocol.on_message(peer, sender, message)
            case "tasks":
                protocol.on_tasks(peer)
            case "timer":
                protocol.on_timer(peer)
            case "arrival":
                protocol.on_arrival(peer, fields["task"])
            case "heartbeat":
                protocol.on_heartbeat(peer)
        peer._exchange = None
        return _encode(peer._wake_at).encode() + b"\n"

    def _class_of(self, strategy: str) -> ProtocolClass:
        """A single protocol answers to any name, so a run can go on with a corrected class."""
        if len(self._classes) == 1:
            return next(iter(self._classes.values()))
        if strategy not in self._classes:
            raise ValueError(f"{strategy} is none of the protocols {', '.join(self._classes)}")
        return self._classes[strategy]


def _named(protocols: Protocols) -> list[tuple[str, ProtocolClass]]:
    if isinstance(protocols, Mapping):
        return list(protocols.items())
    classes = protocols if isinstance(protocols, Iterable) else [protocols]
    return [(getattr(each, "__name__", "protocol").strip("<>"), each) for each in classes]


def _names(tasks: Iterable[str]) -> list[str]:
    if isinstance(tasks, str):
        raise TypeError(f"expected a list of tasks, such as [{tasks!r}]")
    return list(tasks)


def _plain(value: object) -> object:
    """NumPy's numbers and arrays."""
    if hasattr(value, "tolist"):
        return value.tolist()
    raise TypeError(f"JSON has no {type(value).__name__}")


_encode = json.JSONEncoder(allow_nan=False, separators=(",", ":"), default=_plain).encode
