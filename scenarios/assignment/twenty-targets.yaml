# Five robots visit 20 targets in a square of 100 m. The seed draws all places, so each seed is another layout. All
# robots know all targets, but a robot learns that a target was visited only by a message. As more messages get lost,
# peers and robots that elect leaders visit more targets twice, while a dispatcher alone gets fewer visited:
#   taskswarm sweep twenty-targets --vary network.loss=0%..100% --points 11 --set allocation.initiator=centre,peers \
#       --set supervision.succession=none,election --metric tasks.success.rate --metric tasks.redundant --plot visits.png
taskswarm: 1
kind: assignment
name: twenty-targets
description: Five robots without a centre visit 20 targets that all of them know, at places drawn from the seed.
seed: 1
duration: 30min

allocation: { initiator: peers, knownTo: all, heartbeat: 20s }

agents:
  - { name: robot, count: 5, area: [[0m, 0m], [100m, 100m]], speed: 1m/s }
tasks:
  - { name: target, count: 20, area: [[0m, 0m], [100m, 100m]], duration: 1s }
