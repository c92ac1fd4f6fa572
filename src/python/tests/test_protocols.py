import pytest

import taskswarm

SHARED = {"allocation.knownTo": "all", "allocation.heartbeat": "60s"}


class Turns(taskswarm.Protocol):
    """West deals the tasks out in turn, so each award depends on its state."""

    def __init__(self):
        self.dealt = []

    def on_tasks(self, peer):
        for task in peer.open:
            if peer.name == "west" and task not in self.dealt:
                self.deal(peer, task, ["east", "west", "middle"][len(self.dealt)])
                self.dealt.append(task)

    def deal(self, peer, task, robot):
        peer.send(robot, {"take": task})

    def on_message(self, peer, sender, message):
        peer.follow([*peer.path, message["take"]])


def winners(run):
    return dict(zip(run.tasks.task_name, run.tasks.agent, strict=True))


def test_a_protocol_decides_who_does_what_and_its_run_is_verified_without_it(line):
    told = []

    class Watching(Turns):
        def on_message(self, peer, sender, message):
            told.append((peer.name, sender, peer.cost([message["take"]])))
            super().on_message(peer, sender, message)

        def on_arrival(self, peer, task):
            told.append((task, peer.now, peer.position))

    run = taskswarm.run(line, protocol=Watching, set={**SHARED, "allocation.objective.distance": 1})

    assert winners(run) == {"007": "east", "NA": "west", "last": "middle"}
    assert told[:2] == [("east", "west", 190), ("007", 10 + 190, [10, 0, 0])]
    assert run.metrics["distance.km"] == pytest.approx(0.190 + 0.110 + 0.090)
    assert run.verify()


def test_a_mistake_is_named_and_the_corrected_protocol_goes_on_with_its_state(line):
    class Faulty(Turns):
        def deal(self, peer, task, robot):
            with pytest.raises(ValueError, match='"north" is not the name of a peer'):
                peer.send("north", 1)
            with pytest.raises(ValueError, match="is not in the future"):
                peer.wake_at(peer.now - 1)
            super().deal(peer, {task} if task == "last" else task, robot)

    with pytest.raises(taskswarm.RunStoppedError, match=r"west at 12.*cannot be sent .JSON has no set") as stop:
        taskswarm.run(line, protocol=Faulty, set=SHARED)

    assert winners(taskswarm.resume(stop.value.run, protocol=Turns))["last"] == "middle"


def test_a_fork_rebuilds_the_state_and_refuses_a_protocol_with_another_past(line):
    run = taskswarm.run(line, protocol=Turns, set=SHARED)
    slower = {"network.latency": "0.2s"}

    fork = taskswarm.fork(run.id, "15min", protocol=Turns, set=slower)

    assert winners(fork) == winners(run)
    assert fork.digest != run.digest
    assert fork.verify()
    with pytest.raises(taskswarm.TaskSwarmError, match="west"):
        taskswarm.fork(run.id, "15min", protocol=taskswarm.Protocol, set=slower)


def test_a_protocol_is_compared_with_a_shipped_one_and_each_run_has_its_own_state(line):
    runs = taskswarm.compare(line, ["cbaa"], seeds=[1, 2], protocol=Turns, set=SHARED).runs

    assert sorted(runs["distance.km"]) == pytest.approx([0.03, 0.03, 0.39, 0.39])


def test_protocols_have_their_names_and_share_a_sweep_with_a_shipped_one(line):
    class Alone(Turns):
        def deal(self, peer, task, robot):
            super().deal(peer, task, "west")

    values = {"allocation.strategy": ["Alone", "cbaa"]}
    runs = taskswarm.sweep(line, values, seeds=[1], protocol=[Turns, Alone], set=SHARED).runs

    distances = dict(zip(runs["allocation.strategy"], runs["distance.km"], strict=True))
    assert distances == pytest.approx({"outside:Turns": 0.39, "outside:Alone": 0.19, "cbaa": 0.03})
    with pytest.raises(ValueError, match="two protocols are named Turns"):
        taskswarm.compare(line, protocol=[Turns, Turns])


def test_storms_find_that_a_protocol_deals_no_task_out_again(line):
    report = taskswarm.stress(line, storms=8, protocol=Turns, set=SHARED)

    assert report["storms"] == 8
    assert "liveness" in {group["verdict"] for group in report["groups"]}
    assert report["price"]["unfinishedStorms"] >= 1


def test_a_misspelt_handler_gets_a_warning():
    with pytest.warns(taskswarm.TaskSwarmWarning, match="Typo.on_task is never called; did you mean on_tasks"):
        type("Typo", (taskswarm.Protocol,), {"on_task": print})
