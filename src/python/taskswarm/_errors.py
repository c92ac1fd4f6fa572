"""What can go wrong."""


class TaskSwarmError(Exception):
    """The program has refused its input, or has failed."""


class ProgramNotFoundError(TaskSwarmError):
    """The program is not installed, or not built."""


class RunStoppedError(TaskSwarmError):
    """A run has stopped early. If a bid function or an award rule has raised an exception, that is the cause."""

    def __init__(self, message: str, run: str | None = None) -> None:
        super().__init__(message)
        self.run = run
        """The id for `resume`; None if the run is not stored."""


class TaskSwarmWarning(UserWarning):
    """The program has ignored or guessed something."""
