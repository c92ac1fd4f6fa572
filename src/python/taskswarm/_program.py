"""Finds the program, and runs its commands."""

import contextlib
import json
import os
import select
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from importlib import metadata
from pathlib import Path
from typing import IO
from urllib.parse import urlparse
from urllib.request import url2pathname

from ._errors import ProgramNotFoundError
from ._rules import Rules

_VARIABLE = "TASKSWARM_PROGRAM"
_LINGER_SECONDS = 0.0002
_STORING_SECONDS = 10
_BUILT = Path("src", "TaskSwarm.Cli", "bin", "Release", "net11.0", "TaskSwarm.Cli.dll")
_HOW_TO_GET_IT = (
    "Install the .NET 11 SDK (https://dotnet.microsoft.com/download), and in a clone of TaskSwarm run\n"
    "    dotnet build -c Release src/TaskSwarm.Cli\n"
    f"If this package was not installed from that clone, also set {_VARIABLE} to the clone's\n"
    f"    {_BUILT}"
)


@dataclass(frozen=True)
class Ended:
    """The exit code of a command, its standard output without the questions, and its standard error."""

    code: int
    output: str
    notes: str


def find() -> list[str]:
    """The start of a command line: the variable's program, else an installed tool, else the build in a clone."""
    if named := os.environ.get(_VARIABLE):
        if not Path(named).is_file():
            raise ProgramNotFoundError(f"{_VARIABLE} is {named}, which is no file. {_HOW_TO_GET_IT}")
        return _launcher(Path(named).resolve())
    if tool := shutil.which("taskswarm") or shutil.which("taskswarm", path=Path.home() / ".dotnet" / "tools"):
        return [str(Path(tool).absolute())]
    for clone in _clones():
        if (clone / _BUILT).is_file():
            return _launcher(clone / _BUILT)
    raise ProgramNotFoundError(f"The program taskswarm is not found. {_HOW_TO_GET_IT}")


def call(arguments: Sequence[str], rules: Rules | None = None, folder: Path | None = None) -> Ended:
    """Runs a command to its end, and answers its questions. Ctrl-C lets it store what it has first."""
    command = [*find(), *arguments]
    pipe = subprocess.PIPE
    with (
        tempfile.TemporaryFile() as notes,
        # In a process group of its own, the program is not interrupted twice, which would make it quit at once.
        subprocess.Popen(command, cwd=folder, stdin=pipe, stdout=pipe, stderr=notes, process_group=0) as child,
    ):
        assert child.stdout is not None
        assert child.stdin is not None
        try:
            output = _converse(child.stdout, child.stdin, rules)
        except BaseException:
            _stop(child)
            raise
        code = child.wait()
        notes.seek(0)
        return Ended(code, output.decode(), notes.read().decode(errors="replace").strip())


def _stop(child: subprocess.Popen[bytes]) -> None:
    if sys.platform == "win32":
        # Here terminate() kills. The console has passed Ctrl-C on, so the program gets time to store its run.
        with contextlib.suppress(subprocess.TimeoutExpired):
            child.communicate(timeout=_STORING_SECONDS)
    child.terminate()
    child.communicate()


def _converse(lines: IO[bytes], answers: IO[bytes], rules: Rules | None) -> bytes:
    output = []
    linger = _lingering(lines)

    def say(line: bytes) -> None:
        # The exit code will say why the program has ended. Windows calls a broken pipe an invalid argument.
        with contextlib.suppress(OSError):
            while line:
                line = line[os.write(answers.fileno(), line) :]
            linger()

    def exchange(request: bytes) -> bytes:
        say(request)
        return lines.readline()

    for line in lines:
        if rules is not None and line.startswith((b"?bid {", b"?award {", b"?protocol {")):
            say(rules.answer(line, exchange))
        else:
            output.append(line)
    return b"".join(output)


def _lingering(lines: IO[bytes]) -> Callable[[], None]:
    """A short wait for the next question without sleeping, since waking up takes longer than a bid."""
    if sys.platform == "win32":
        return lambda: None
    pipe = select.poll()
    pipe.register(lines, select.POLLIN)

    def linger() -> None:
        until = time.perf_counter() + _LINGER_SECONDS
        while not pipe.poll(0) and time.perf_counter() < until:
            os.sched_yield()

    return linger


def _launcher(program: Path) -> list[str]:
    if program.suffix != ".dll":
        return [str(program)]
    if dotnet := shutil.which("dotnet"):
        return [str(Path(dotnet).absolute()), str(program)]
    raise ProgramNotFoundError(f"{program} needs dotnet, which is not on the PATH. {_HOW_TO_GET_IT}")


def _clones() -> Iterator[Path]:
    """The folders above this file, and above the folder from which pip has installed it (PEP 610)."""
    yield from Path(__file__).resolve().parents
    with contextlib.suppress(metadata.PackageNotFoundError):
        origin = json.loads(metadata.distribution("taskswarm").read_text("direct_url.json") or "{}")
        if "dir_info" in origin:
            yield from Path(url2pathname(urlparse(origin["url"]).path)).parents
