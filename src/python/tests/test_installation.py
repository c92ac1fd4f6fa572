import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

PACKAGE = Path(__file__).resolve().parents[1]
PROGRAM = PACKAGE.parent / "TaskSwarm.Cli" / "bin" / "Release" / "net11.0" / "TaskSwarm.Cli.dll"
SCRIPT = "import taskswarm; print(taskswarm.__file__, taskswarm.run('three-tasks', store='none'))"
OFFLINE = ["--quiet", "--no-index", "--no-deps", "--no-build-isolation"]


def pip(*arguments):
    subprocess.run([sys.executable, "-m", "pip", *arguments, *OFFLINE], check=True)


@pytest.fixture
def python(tmp_path):
    """Runs a command of Python with only the package in `site`, and without an installed tool."""

    def run(*arguments, **variables):
        path = str(Path(shutil.which("dotnet")).parent)
        clean = {key: value for key, value in os.environ.items() if key != "TASKSWARM_PROGRAM"}
        environment = clean | {"PYTHONPATH": str(tmp_path / "site"), "HOME": str(tmp_path), "PATH": path} | variables
        return subprocess.run([sys.executable, *arguments], env=environment, capture_output=True, text=True)

    return run


def test_the_wheel_says_how_to_get_the_program_and_runs_a_scenario_with_it(python, tmp_path):
    pip("wheel", PACKAGE, "--wheel-dir", tmp_path)
    pip("install", *tmp_path.glob("*.whl"), "--target", tmp_path / "site")

    alone = python("-c", SCRIPT)
    told = python("-c", SCRIPT, TASKSWARM_PROGRAM=str(PROGRAM))

    assert "dotnet build -c Release src/TaskSwarm.Cli" in alone.stderr
    assert told.stdout.startswith(str(tmp_path / "site")), told.stderr
    assert "3 of 3 tasks done" in told.stdout
    assert (tmp_path / "site" / "taskswarm" / "py.typed").exists()


def test_installed_from_a_clone_it_finds_the_program_there_and_runs_the_notebook(python, tmp_path):
    pip("install", PACKAGE, "--target", tmp_path / "site")
    shutil.copy(PACKAGE / "tour.ipynb", tmp_path)

    ended = python("-m", "nbconvert", "--execute", "--to", "notebook", "--stdout", "tour.ipynb")

    assert ended.returncode == 0, ended.stderr
    assert "srcdoc=" in ended.stdout
