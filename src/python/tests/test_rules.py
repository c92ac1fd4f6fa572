import math
import subprocess
import traceback

import pytest

import taskswarm
from taskswarm import _program


def winners(run):
    return dict(zip(run.tasks.task_name, run.tasks.agent, strict=True))


def test_a_bid_function_is_told_what_its_agent_has_worked_out_and_the_lowest_bid_wins(line):
    calls = []

    def nearest(call):
        calls.append(call)
        return call.metres

    run = taskswarm.run(line, bid=nearest)

    assert winners(run) == {"007": "west", "NA": "middle", "last": "east"}
    first = {call.agent: call for call in calls if call.task.name == "007"}
    assert {agent: call.metres for agent, call in first.items()} == {"west": 10, "middle": 90, "east": 190}
    assert first["east"].end - first["east"].task.release == 195
    assert first["east"].task.locations == [[10, 0, 0]]


def test_an_award_rule_chooses_among_those_that_have_not_declined(line):
    run = taskswarm.run(
        line,
        bid=lambda call: None if call.agent == "east" else call.metres,
        award=lambda round: max(round.bids, key=lambda bid: bid.cost),
    )

    # After the first task, middle is at 10 m; then it is at 110 m.
    assert winners(run) == {"007": "middle", "NA": "west", "last": "middle"}


def test_an_agent_that_hears_no_call_is_not_asked_to_bid(line):
    asked = set()

    cut = {"faults": [{"at": "0s", "cut": {"between": "east"}}]}
    taskswarm.run(line, set=cut, bid=lambda call: asked.add(call.agent) or 1, store="none")

    assert asked == {"west", "middle"}


def test_a_run_has_one_digest_in_every_layout_and_verifies_without_python(line):
    run = taskswarm.run(line, bid=lambda call: -call.metres, regions=3)
    plain = taskswarm.run(line, bid=lambda call: -call.metres, host="sequential", store="none")

    verified = subprocess.run([*_program.find(), "replay", run.id, "--verify"], capture_output=True, check=True)

    assert run.digest == plain.digest
    assert run.digest in verified.stdout.decode()


def test_an_exception_shows_its_traceback_and_the_run_resumes_without_asking_again(line):
    def faulty(call):
        return call.metres / (call.task.name != "last")

    with pytest.raises(taskswarm.RunStoppedError) as stopped:
        taskswarm.run(line, bid=faulty)
    asked = set()
    run = taskswarm.resume(stopped.value.run, bid=lambda call: asked.add(call.task.name) or call.metres)

    told = "".join(traceback.format_exception(stopped.value))
    assert "return call.metres / (call.task.name" in told
    assert "ZeroDivisionError" in told
    assert asked == {"last"}
    assert run.digest == taskswarm.run(line, bid=lambda call: call.metres, store="none").digest


@pytest.mark.parametrize(
    "rules",
    [{"bid": lambda call: math.nan}, {"bid": lambda call: "3"}, {"award": lambda round: 0}],
    ids=["nan", "text", "index"],
)
def test_a_senseless_answer_stops_the_run(line, rules):
    with pytest.raises(taskswarm.RunStoppedError, match="expected"):
        taskswarm.run(line, store="none", **rules)


@pytest.mark.filterwarnings("ignore::taskswarm.TaskSwarmWarning")
@pytest.mark.parametrize(
    ("scenario", "duration"),
    [
        ("v-formation", "20s"),
        ("city-couriers", "30min"),
        ("map-reduce-stragglers", "30s"),
        ("factory-day", "1h"),
        ("twenty-targets", "20s"),
        ("clinic", "6min"),
        ("edge-caches", "1min"),
        ("two-players", "1min"),
        ("cheap-or-good", "5s"),
        ("help-desk", "10s"),
        ("grid-4x4", "2min"),
    ],
)
def test_a_bid_function_takes_part_in_every_kind(scenario, duration):
    agents = set()

    def own(call):
        agents.add(call.agent)
        return call.cost

    run = taskswarm.run(scenario, duration=duration, bid=own, store="none", host="sequential")

    assert len(agents) > 1
    assert run.report["audit"]["findings"] == []


def test_an_award_rule_leaves_loads_that_need_a_team_to_the_team():
    with pytest.warns(taskswarm.TaskSwarmWarning, match="the award function was never called"):
        run = taskswarm.run("two-players", award=lambda round: round.bids[0], store="none")

    assert run.report["tasks"]["done"] == 40
